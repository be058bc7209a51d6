import { $, A, AccountForm, AnyOf, Badge, Button, ButtonLink, CallError, Cards, Choose as Choose$1, CitySwitch, Decide as Decide$2, Deed, Empty, Facts, Field, Icon, LANGUAGES, Later, LegalLinks, Listed, Loaded, Lost, MapView, NumberField, OneOf, OrdersOf, PERIODS as PERIODS$1, Parts, PersonContact, PushCard, Reason as Reason$1, Receipt, Row, Rows, SIGNS, Sheet, ShowContact, Shown, Skeleton, Submit, Switch, Table, Tabled, Until as Until$1, _, a, account, addressOf, ago, answer, askForCode, beginningOf, calendar, call, callIn, changePassword, checklist, chooseLanguage, cities, city, cityName, closeOver, contentOf as contentOf$2, count, countOwed, countdown, courierName, couriers, date, day, dayOf, daysBefore, daysOf, distance, drawKey, endOf, explain, faultOfDay, guest, hasCities, healthOf, inCity, inCurrency, instantsOf, isDay, isHomeSilent, isIn, isLoggedIn, isLoginRefused, isOptional, isRefused, j as j$1, j$1 as j, knownRestaurants, language, lastDayOf, learnHome, lengthOf, like, list, load as load$1, localOf, logInAgain, logOut, may, mayJudge, metresBetween, minutes, momentOf, money, nameOf as nameOf$5, now, numberIn, openOver, openingPage, otherCity, owedCount, pageOf as pageOf$1, pages, percent, placeOf, plusDays, problem, readApplications, readChecklist, readCouriers, readMe, readOwed, readUser, restaurant, restaurants, said, say as say$1, sayWith, sendAgain, sendCode, shared, shortOf, showInvalidField, spacedPhone, speakLoaded, spotOf, t as t$20, t$1 as t$18, t$2 as t$19, taxRate, time, timeZone, toast, today, typedOf, unitOf, untilAnswered, useChannels, useComputed, useContent, useNow, usePeople, useRestaurants, useRows, useSignal, useText, useTold, user, userHasPassword, whyNoCode, y as y$1, y$1 as y } from "./desk.js";
// src/core/texts/account/index.ts
var t$17 = speakLoaded("account");
// src/screens/account.tsx
var AccountSettings = ({ onLogOut = () => logOut(), children }) => a("div", {
	class: "stack",
	children: [
		a(CitySwitch, {}),
		isLoggedIn() && a(Person$1, {}),
		children,
		isLoggedIn() && a(PushCard, {}),
		a("section", {
			class: "card",
			children: a(OneOf, {
				label: shared("language"),
				value: language.value,
				options: LANGUAGES.map((value) => ({
					value,
					text: a("span", {
						lang: value,
						children: NAMES$6[value]
					})
				})),
				onChange: speak
			})
		}),
		isLoggedIn() && a(Button, {
			wide: true,
			onPress: onLogOut,
			children: shared("log_out")
		})
	]
});
var NAMES$6 = {
	en: "English",
	de: "Deutsch",
	es: "Español",
	pt: "Português",
	fr: "Français"
};
var complain$1 = (error) => toast({
	text: explain(error).text,
	kind: "bad"
});
var speak = (chosen) => {
	chooseLanguage(chosen);
	const save = async () => isLoggedIn() && call("PATCH /v1/me", {
		body: { locale: language.peek() },
		city: guest.value?.city
	});
	untilAnswered(save).catch(complain$1);
};
var Person$1 = () => {
	const open = useSignal();
	const channels = useChannels();
	y(() => void untilAnswered(readUser).then(learnHome, () => void 0), []);
	const show = (sheet) => () => {
		open.value = sheet;
	};
	const contact = user()?.contact ?? "";
	const setByCode = async () => {
		open.value = void 0;
		const why = whyNoCode(channels, contact);
		if (why) toast({
			text: why,
			kind: "bad"
		});
		else await sendCode(contact, "reset").then(askForCode, complain$1);
	};
	const hasPassword = userHasPassword();
	return a("section", {
		class: "card stack",
		children: [
			a("div", {
				class: "side",
				children: [a("div", {
					class: "grow",
					children: [a("p", {
						class: "strong",
						children: a("bdi", { children: user()?.name })
					}), a("p", {
						class: "soft small",
						children: a("bdi", { children: contact })
					})]
				}), a(Button, {
					icon: "edit",
					label: t$17("change_name"),
					onPress: show("name")
				})]
			}),
			a(Button, {
				icon: "lock",
				onPress: hasPassword ? show("password") : setByCode,
				children: hasPassword ? t$17("change_password") : shared("set_password")
			}),
			open.value === "name" && a(NameSheet, { onClose: show() }),
			open.value === "password" && a(PasswordSheet, {
				onClose: show(),
				onForgot: setByCode
			})
		]
	});
};
var NameSheet = ({ onClose }) => {
	const name = useText(user()?.name ?? "");
	const save = async () => {
		await call("PATCH /v1/me", {
			body: { name: name.value.trim() },
			city: guest.value?.city
		});
		await readUser();
		onClose();
	};
	return a(Sheet, {
		title: t$17("change_name"),
		onClose,
		children: a(AccountForm, {
			action: t$17("save"),
			onSend: save,
			children: (problems) => a(Field, {
				label: shared("your_name"),
				autocomplete: "name",
				maxLength: 200,
				value: name,
				invalid: name.value.trim() ? void 0 : problem("field_name"),
				problem: problems["/name"]
			})
		})
	});
};
var PasswordSheet = ({ onClose, onForgot }) => {
	const old = useText();
	const password = useText();
	const save = async () => {
		try {
			await changePassword(old.value, password.value);
		} catch (error) {
			if (isRefused(error, "credentials_wrong")) return { "/old": t$17("old_wrong") };
			throw error;
		}
		toast({
			text: shared("password_saved"),
			kind: "good"
		});
		onClose();
	};
	return a(Sheet, {
		title: t$17("change_password"),
		onClose,
		children: [a(AccountForm, {
			action: shared("save_password"),
			onSend: save,
			children: (problems) => a($, { children: [a(Field, {
				label: t$17("old_password"),
				type: "password",
				autocomplete: "current-password",
				value: old,
				problem: problems["/old"]
			}), a(Field, {
				label: shared("new_password"),
				type: "password",
				autocomplete: "new-password",
				value: password,
				hint: shared("password_hint"),
				problem: problems["/new"] && problem("field_password")
			})] })
		}), a(Button, {
			kind: "quiet",
			onPress: onForgot,
			children: shared("forgot_password")
		})]
	});
};
// src/core/texts/desk-city/index.ts
var t$16 = speakLoaded("desk-city", "desk");
// src/core/texts/integrations/index.ts
var t$15 = speakLoaded("integrations");
// src/ui/copy.ts
var copyFrom = async (element) => {
	if (!element) return false;
	try {
		await navigator.clipboard.writeText(element.textContent ?? "");
		return true;
	} catch {
		getSelection()?.selectAllChildren(element);
		return document.execCommand("copy");
	}
};
// src/screens/integrations/action.tsx
var textOf = (error) => {
	const { text, fields } = explain(error);
	return t$15.find(`wrong_${Object.keys(fields)[0]?.split("/")[1]}`) ?? text;
};
var Action = ({ title, show, bad, waits, onDo, onDone, children }) => {
	const problem = useSignal("");
	const secret = useSignal(void 0);
	const isBusy = useSignal(false);
	const key = _(drawKey());
	const submit = async (event) => {
		event.preventDefault();
		if (isBusy.value || waits) return;
		isBusy.value = true;
		try {
			const result = await onDo(key.current);
			onDone();
			if (typeof result === "string" || result === null) secret.value = result;
			else show(null);
		} catch (error) {
			if (error instanceof CallError && error.failure.kind === "refused") key.current = drawKey();
			problem.value = textOf(error);
		} finally {
			isBusy.value = false;
		}
	};
	return a(Sheet, {
		title,
		onClose: () => show(null),
		children: secret.value === void 0 ? a("form", {
			class: "stack",
			onSubmit: submit,
			children: [
				children,
				problem.value && a("p", {
					class: "problem",
					role: "alert",
					children: problem.value
				}),
				a(Submit, {
					kind: bad ? "bad" : "main",
					busy: isBusy.value,
					disabled: waits,
					children: title
				})
			]
		}) : a(Secret, { text: secret.value })
	});
};
var Secret = ({ text }) => {
	const isCopied = useSignal(false);
	const shown = _(null);
	if (text === null) return a("p", {
		role: "alert",
		children: t$15("secret_lost")
	});
	const copy = async () => {
		isCopied.value = await copyFrom(shown.current);
		if (!isCopied.value) toast({
			text: t$15("copy_by_hand"),
			kind: "bad"
		});
	};
	return a($, { children: [
		a("p", {
			role: "status",
			children: t$15("secret_once")
		}),
		a("code", {
			ref: shown,
			class: "card",
			children: text
		}),
		a(Button, {
			kind: "main",
			onPress: copy,
			children: t$15(isCopied.value ? "copied" : "copy")
		})
	] });
};
// src/screens/integrations/keys.tsx
var SCOPES = [
	"orders",
	"menu",
	"stock",
	"events",
	"webhooks"
];
var rightsOf = ({ scopes, fleet }) => fleet ? [...scopes, "fleet"] : scopes;
var Keys = ({ restaurant_id, show }) => {
	const name = `keys/${restaurant_id ?? "city"}`;
	const query = { restaurant_id };
	const read = () => answer("GET /v1/keys", { query });
	const dialog = {
		show,
		onDone: () => contentOf$2(name).refresh(read)
	};
	const make = (old) => show(a(NewKey, {
		...dialog,
		...query,
		old
	}));
	const revoke = ({ key_id: id, label }) => show(a(Action, {
		...dialog,
		bad: true,
		title: t$15("revoke"),
		onDo: () => call("DELETE /v1/keys/{id}", {
			path: { id },
			query
		}),
		children: a("p", { children: t$15("revoke_what", { label }) })
	}));
	return a("section", {
		class: "stack",
		children: [
			a("h2", { children: t$15("keys") }),
			a("p", {
				class: "soft",
				children: t$15("keys_about")
			}),
			a(Shown, {
				name,
				read,
				children: ({ data }) => data.map((key) => a("article", {
					class: "card stack",
					children: [
						a("h3", { children: a("bdi", { children: key.label }) }),
						a("p", { children: list(rightsOf(key).map((right) => t$15(`may_${right}`))) }),
						a("p", {
							class: "soft small",
							children: key.expires_at ? t$15("ends", {
								date: date(key.expires_at),
								time: time(key.expires_at)
							}) : t$15("made", { date: date(key.made_at) })
						}),
						a("div", {
							class: "side wrap",
							children: [a(Button, {
								onPress: () => make(key),
								children: t$15("renew")
							}), a(Button, {
								kind: "bad",
								onPress: () => revoke(key),
								children: t$15("revoke")
							})]
						})
					]
				}, key.key_id))
			}),
			a("div", { children: a(Button, {
				icon: "add",
				onPress: () => make(),
				children: t$15("add_key")
			}) })
		]
	});
};
var NewKey = ({ restaurant_id, old, ...dialog }) => {
	const label = useText(old?.label);
	const rights = useSignal(old ? rightsOf(old) : []);
	const make = async (key) => {
		const body = {
			restaurant_id,
			label: label.value.trim(),
			scopes: SCOPES.filter((scope) => rights.value.includes(scope)),
			fleet: rights.value.includes("fleet"),
			replaces: old?.key_id
		};
		return (await call("POST /v1/keys", {
			body,
			key
		})).bearer ?? null;
	};
	const offered = restaurant_id ? SCOPES : [...SCOPES, "fleet"];
	return a(Action, {
		...dialog,
		title: t$15(old ? "renew" : "add_key"),
		waits: !label.value.trim() || rights.value.length === 0,
		onDo: make,
		children: [
			old && a("p", { children: t$15("renew_what") }),
			a(Field, {
				label: t$15("label"),
				value: label,
				maxLength: 100,
				autocomplete: "off"
			}),
			a(AnyOf, {
				label: t$15("rights"),
				values: rights.value,
				options: offered.map((value) => ({
					value,
					text: t$15(`may_${value}`)
				})),
				onChange: (values) => {
					rights.value = values;
				}
			})
		]
	});
};
// src/screens/integrations/attempts.tsx
var resultOf = ({ taken, status, problem }) => {
	if (taken) return t$15("taken");
	if (status) return t$15("refused", { status });
	return t$15(problem === "address_refused" ? "wrong_url" : "no_answer");
};
var Attempts = ({ id, show }) => {
	const path = { id };
	const result = useSignal("");
	const report = async (act) => {
		result.value = "";
		result.value = await act.catch((error) => explain(error).text);
	};
	const test = () => report(call("POST /v1/webhooks/{id}/test", { path }).then(resultOf));
	const replay = (event) => report(call("POST /v1/webhooks/{id}/replay", {
		path,
		body: { event }
	}).then(() => t$15("queued")));
	const foot = a($, { children: [a("p", {
		class: "grow",
		role: "status",
		children: result.value
	}), a(Button, {
		onPress: test,
		children: t$15("test")
	})] });
	return a(Sheet, {
		title: t$15("attempts"),
		onClose: () => show(null),
		foot,
		children: a(Shown, {
			name: `attempts/${id}`,
			read: () => answer("GET /v1/webhooks/{id}/attempts", { path }),
			children: ({ data }) => data.length === 0 ? a("p", {
				class: "soft",
				children: t$15("no_attempts")
			}) : a(Rows, { children: data.map((one) => a(Row, {
				title: resultOf(one),
				detail: `${day(one.at)}, ${time(one.at)}`,
				end: one.event && a(Button, {
					onPress: () => replay(one.event),
					children: t$15("replay")
				})
			}, one.at + one.event)) })
		})
	});
};
// src/screens/integrations/webhooks.tsx
var Webhooks = (owned) => {
	const { restaurant_id, show } = owned;
	const name = `webhooks/${restaurant_id ?? "city"}`;
	const read = () => answer("GET /v1/webhooks", { query: { restaurant_id } });
	const edited = {
		...owned,
		onDone: () => contentOf$2(name).refresh(read)
	};
	return a("section", {
		class: "stack",
		children: [
			a("h2", { children: t$15("webhooks") }),
			a("p", {
				class: "soft",
				children: t$15("webhooks_about")
			}),
			a(Shown, {
				name,
				read,
				children: ({ data }) => data.map((hook) => a(Card$1, {
					...edited,
					hook
				}, hook.webhook_id))
			}),
			a("div", { children: a(Button, {
				icon: "add",
				onPress: () => show(a(Form$2, { ...edited })),
				children: t$15("add_webhook")
			}) })
		]
	});
};
var Card$1 = ({ hook, ...edited }) => {
	const { url, types, state, off, failing, delivered, failed } = hook;
	const { show } = edited;
	const path = { id: hook.webhook_id };
	const button = (name, onDo) => {
		const bad = name === "remove";
		const sheet = a(Action, {
			...edited,
			title: t$15(name),
			bad,
			onDo,
			children: a("p", { children: t$15(`${name}_what`) })
		});
		return a(Button, {
			kind: bad ? "bad" : "plain",
			onPress: () => show(sheet),
			children: t$15(name)
		});
	};
	const isOn = state === "on";
	const turn = () => call("PATCH /v1/webhooks/{id}", {
		path,
		body: { state: isOn ? "off" : "on" }
	});
	const renew = async (key) => (await call("POST /v1/webhooks/{id}/rotate", {
		path,
		key
	})).secret;
	const health = isOn && failing ? "failing" : state;
	return a("article", {
		class: "card stack",
		children: [
			a("h3", { children: url }),
			a("p", { children: [
				a(Badge, {
					kind: health === "on" ? "good" : "warm",
					children: t$15(`is_${health}`)
				}),
				" ",
				off && t$15.find(`off_${off.why}`)
			] }),
			a("p", {
				class: "soft small",
				children: [
					types.join(", ") || t$15("all_events"),
					" · ",
					t$15("counts", {
						delivered,
						failed
					})
				]
			}),
			a("div", {
				class: "side wrap",
				children: [
					a(Button, {
						onPress: () => show(a(Attempts, {
							id: path.id,
							show
						})),
						children: t$15("attempts")
					}),
					a(Button, {
						onPress: () => show(a(Form$2, {
							...edited,
							old: hook
						})),
						children: t$15("edit")
					}),
					button(isOn ? "pause" : "resume", turn),
					button("renew", renew),
					button("remove", () => call("DELETE /v1/webhooks/{id}", { path }))
				]
			})
		]
	});
};
var Form$2 = ({ restaurant_id, old, ...dialog }) => {
	const url = useText(old?.url);
	const types = useText(old?.types.join(", ") ?? "order.*");
	const save = async (key) => {
		const body = {
			url: url.value.trim(),
			types: types.value.split(/[,;\s]+/).filter(Boolean)
		};
		if (!old) return (await call("POST /v1/webhooks", {
			body: {
				...body,
				restaurant_id
			},
			key
		})).secret;
		const headers = { "If-Match": `"${old.version}"` };
		return call("PATCH /v1/webhooks/{id}", {
			path: { id: old.webhook_id },
			body,
			headers
		}).finally(dialog.onDone);
	};
	return a(Action, {
		...dialog,
		title: t$15(old ? "save" : "add_webhook"),
		waits: !url.value.trim(),
		onDo: save,
		children: [a(Field, {
			label: t$15("url"),
			value: url,
			placeholder: "https://",
			autocomplete: "off"
		}), a(Field, {
			label: t$15("types"),
			value: types,
			hint: t$15("types_hint"),
			autocomplete: "off"
		})]
	});
};
// src/screens/integrations/page.tsx
var Integrations = ({ restaurantId }) => {
	const sheet = useSignal(null);
	const show = (next) => {
		sheet.value = next;
	};
	return a("div", {
		class: "stack",
		children: [
			a("p", {
				class: "soft",
				children: t$15("about")
			}),
			a(Keys, {
				restaurant_id: restaurantId,
				show
			}),
			a(Webhooks, {
				restaurant_id: restaurantId,
				show
			}),
			sheet.value
		]
	});
};
// src/core/texts/desk-opening/index.ts
var t$14 = speakLoaded("desk-opening");
// src/core/texts/desk-channels/index.ts
var t$13 = speakLoaded("desk-channels");
// src/desk/parts/fresh.tsx
var Fresh = ({ read, every_ms, revision, children }) => {
	const state = useSignal({});
	const turn = _(0);
	const load = async () => {
		const own = ++turn.current;
		const next = await read().then((value) => ({
			value,
			at: now()
		}), (error) => ({
			...state.peek(),
			problem: explain(error).text
		}));
		if (own === turn.current) state.value = next;
	};
	y(() => void load(), [revision]);
	y(() => {
		const timer = every_ms && setTimeout(load, every_ms);
		return () => clearTimeout(timer);
	}, [state.value]);
	const { value, at, problem } = state.value;
	return a(Loaded, {
		value,
		at,
		problem,
		onRetry: load,
		children
	});
};
// src/desk/opening/channels.tsx
var LOOK_MS$9 = 1e4;
var providerName = (provider) => t$13.find(`by_${provider}`) ?? provider;
var ChannelsLink = () => a("a", {
	href: openingPage("channels"),
	children: t$13("link")
});
var ChannelsPage = () => a(Fresh, {
	read: () => call("GET /v1/admin/notices/channels"),
	every_ms: LOOK_MS$9,
	children: (channels) => a(ChannelList, { of: channels })
});
var ChannelList = ({ of: { channels, twilio } }) => a($, { children: [
	a("section", {
		class: "card stack",
		children: [
			a("h2", { children: t$13("title") }),
			a("p", {
				class: "soft",
				children: t$13("about")
			}),
			a("a", {
				href: openingPage("messages"),
				children: t$13("configure")
			})
		]
	}),
	channels.map((one) => a(ChannelCard, { of: one }, one.channel)),
	twilio && a("section", {
		class: "card stack",
		children: [
			a("h3", { children: "Twilio" }),
			a("label", { children: [t$13("sent_today", {
				sent: twilio.sent_today,
				limit: twilio.daily_limit
			}), a("progress", {
				value: twilio.sent_today,
				max: twilio.daily_limit
			})] }),
			twilio.sent_today >= twilio.daily_limit && a("p", {
				class: "problem",
				children: t$13("limit_reached")
			}),
			twilio.countries.length > 0 && a("p", {
				class: "soft",
				children: t$13("countries", { countries: list(twilio.countries) })
			})
		]
	})
] });
var State$1 = ({ of: { providers, problem } }) => {
	if (providers.length === 0) return a(Badge, { children: t$13("off") });
	if (problem) return a(Badge, {
		kind: "bad",
		icon: "alert",
		children: t$13("fails")
	});
	return providers.every((provider) => provider === "unsent") ? a(Badge, {
		kind: "warm",
		icon: "alert",
		children: t$13("stored_only")
	}) : a(Badge, {
		kind: "good",
		icon: "check",
		children: t$13("on")
	});
};
var Reason = ({ text }) => text ? a("pre", {
	lang: "en",
	dir: "ltr",
	children: text
}) : null;
var ChannelCard = ({ of }) => {
	const { channel, providers, problem } = of;
	const name = t$13.find(channel) ?? channel;
	return a("section", {
		class: "card stack",
		"aria-label": name,
		children: [
			a("div", {
				class: "side wrap",
				children: [a("h3", {
					class: "grow",
					children: name
				}), a(State$1, { of })]
			}),
			a("p", {
				class: "soft",
				children: providers.length > 0 ? t$13("provider", { names: list(providers.map(providerName)) }) : t$13("off_about")
			}),
			a(Reason, { text: problem }),
			providers.length > 0 && may("operator") && a(TestForm, { channel })
		]
	});
};
var TestForm = ({ channel }) => {
	const to = useText();
	const isBusy = useSignal(false);
	const result = useSignal({});
	const send = async (event) => {
		event.preventDefault();
		if (isBusy.value) return;
		const body = channel === "push" ? { channel } : {
			channel,
			to: to.value.trim()
		};
		result.value = body.to === "" ? { field: t$13("to_missing") } : {};
		if (body.to === "") return;
		isBusy.value = true;
		try {
			result.value = { tested: await call("POST /v1/admin/notices/test", {
				body,
				slow: true
			}) };
		} catch (error) {
			const { text, fields } = explain(error);
			const isField = fields["/to"] && channel !== "push";
			result.value = isField ? { field: t$13(`${channel === "email" ? "email" : "phone"}_wrong`) } : { refusal: text };
		} finally {
			isBusy.value = false;
		}
	};
	const { tested, field, refusal } = result.value;
	return a("form", {
		class: "stack",
		noValidate: true,
		onSubmit: send,
		children: [
			channel === "push" ? a("p", { children: t$13.parts("to_own", { account: a("a", {
				href: pages.to("account"),
				children: t$13("account")
			}) }) }) : a(Field, {
				label: t$13(channel === "email" ? "to_email" : "to_phone"),
				type: channel === "email" ? "email" : "tel",
				value: to,
				problem: field
			}),
			a("div", { children: a(Submit, {
				kind: "plain",
				busy: isBusy.value,
				children: t$13("send")
			}) }),
			refusal && a("p", {
				class: "problem",
				role: "alert",
				children: refusal
			}),
			tested && a(TestResult, { of: tested })
		]
	});
};
var TestResult = ({ of: { sent, provider, reason } }) => a("div", {
	class: "stack",
	role: sent ? "status" : "alert",
	children: [provider === "unsent" ? a("a", {
		href: openingPage("codes"),
		children: t$13("was_stored")
	}) : a("p", {
		class: sent ? "strong" : "problem",
		children: t$13(sent ? "was_sent" : "not_sent", { name: providerName(provider) })
	}), a(Reason, { text: reason })]
});
// src/desk/opening/codes.tsx
var LOOK_MS$8 = 3e3;
var Codes = () => a($, { children: [
	a("h2", { children: t$14("codes") }),
	a("p", {
		class: "soft",
		children: t$14("codes_about")
	}),
	a(Fresh, {
		read: () => call("GET /v1/admin/notices/unsent"),
		every_ms: LOOK_MS$8,
		children: ({ messages }) => a("ul", {
			class: "stack",
			children: [messages.length === 0 && a("li", { children: t$14("no_codes") }), messages.map(({ at, hint, title, text }) => a("li", {
				class: "opening-message",
				children: [a("b", { children: [
					time(at),
					hint,
					title
				].filter(Boolean).join(" · ") }), a("p", { children: text })]
			}, `${at} ${hint} ${text}`))]
		})
	})
] });
var CodesLink = ({ steps = checklist().value?.steps }) => may("operator") && steps?.some(({ step, test_only }) => step === "messages" && test_only) ? a("a", {
	href: openingPage("codes"),
	children: t$14("codes")
}) : null;
// src/desk/opening/copyable.tsx
var appLink = (publicUrl, app) => inCity(`${publicUrl}/${app}/`);
var Copyable = ({ text }) => {
	const shown = _(null);
	const copy = async () => {
		if (await copyFrom(shown.current)) toast({
			text: t$14("copied"),
			kind: "good"
		});
		else toast({
			text: t$14("copy_by_hand"),
			kind: "bad"
		});
	};
	return a("div", {
		class: "side wrap",
		children: [a("pre", {
			ref: shown,
			class: "grow",
			dir: "ltr",
			children: text
		}), a(Button, {
			onPress: copy,
			children: t$14("copy")
		})]
	});
};
// src/core/texts/desk-money/index.ts
var t$12 = speakLoaded("desk-money");
// src/core/texts/desk-terms/index.ts
var say = sayWith(speakLoaded("desk-terms", "desk-words"));
// src/desk/parts/merge.ts
var isMembers = (value) => typeof value === "object" && value !== null && !Array.isArray(value);
var same = (a, b) => {
	if (a === b || (a ?? null) === (b ?? null)) return true;
	if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((one, at) => same(one, b[at]));
	if (!(isMembers(a) && isMembers(b))) return false;
	return [...new Set([...Object.keys(a), ...Object.keys(b)])].every((name) => same(a[name], b[name]));
};
var idOf = (value) => {
	const id = isMembers(value) ? value.zone_id ?? value.signal ?? value.name : void 0;
	return typeof id === "string" ? `${id}${isMembers(value) ? value.at_least ?? "" : ""}` : void 0;
};
var byId = (list) => {
	if (!Array.isArray(list)) return void 0;
	const named = new Map(list.map((one) => [idOf(one) ?? "", one]));
	return named.size === list.length && !named.has("") ? named : void 0;
};
var merge = (base, ours, theirs) => {
	const changes = [];
	const each = (was, own, is, path) => {
		if (same(was, is)) return own;
		if (isMembers(own) && isMembers(is) && isMembers(was)) {
			const parts = [...new Set([...Object.keys(is), ...Object.keys(own)])].map((name) => [name, each(was[name], own[name], is[name], [...path, name])]);
			return Object.fromEntries(parts.filter(([, value]) => value !== void 0));
		}
		const lists = [
			byId(was),
			byId(own),
			byId(is)
		];
		if (lists[0] && lists[1] && lists[2]) {
			const [before, mine, other] = lists;
			return [...new Set([...mine.keys(), ...other.keys()])].flatMap((id) => {
				const there = other.get(id) ?? before.get(id) ?? mine.get(id);
				const name = typeof there.name === "string" ? there.name : id;
				const one = each(before.get(id), mine.get(id), other.get(id), [...path, name]);
				return one === void 0 ? [] : [one];
			});
		}
		const isOurs = !same(was, own);
		if (!same(own, is)) changes.push({
			path,
			was,
			is,
			isOurs
		});
		return isOurs ? own : is;
	};
	return {
		merged: each(base, ours, theirs, []),
		changes
	};
};
// src/desk/parts/draft.ts
var Draft = class {
	value;
	others = y$1([]);
	resets = y$1(0);
	version;
	#base;
	constructor(value, version) {
		this.value = y$1(value);
		this.#base = y$1(value);
		this.version = version;
	}
	get base() {
		return this.#base.value;
	}
	get isChanged() {
		return !same(this.#base.value, this.value.value);
	}
	arrive(theirs, version) {
		this.version = version;
		if (same(this.#base.peek(), theirs)) return false;
		const { merged, changes } = merge(this.#base.peek(), this.value.peek(), theirs);
		if (!same(this.#base.peek(), this.value.peek())) this.others.value = [...this.others.peek(), ...changes];
		this.#base.value = theirs;
		this.value.value = merged;
		return changes.length > 0;
	}
	reset() {
		this.value.value = this.#base.peek();
		this.others.value = [];
		this.resets.value++;
	}
	set(members) {
		this.value.value = {
			...this.value.peek(),
			...members
		};
	}
};
// src/desk/parts/fields.tsx
var SETTING_WORDS = {
	name: (field) => say.find("field", field),
	number: (field, value) => {
		const { currency } = inCurrency(0);
		const unit = unitOf(field);
		const sign = unit === "money" ? currency : SIGNS[unit] ?? "";
		return `${typedOf(value, unit, currency)} ${sign}`.trim();
	}
};
var Fields = ({ of, names, onChange, disabled }) => a($, { children: names.map((name) => a(NumberField, {
	label: say("field", name),
	unit: unitOf(name),
	value: of[name] ?? (isOptional(name) ? null : 0),
	empty: isOptional(name) ? say.find("empty", name) ?? t$16("none") : void 0,
	hint: say.find("hint", name),
	disabled,
	onChange: (value) => onChange({ [name]: value ?? void 0 })
}, name)) });
// src/desk/city/others.tsx
var shown = (value, field = "") => {
	if (value === void 0 || value === null) return "–";
	if (typeof value === "number") return SETTING_WORDS.number(field, value);
	if (typeof value === "boolean") return value ? "✓" : "–";
	if (typeof value !== "object") return `${value}`;
	const { name } = value;
	return typeof name === "string" ? name : "…";
};
var Others = ({ of }) => of.length === 0 ? null : a("section", {
	class: "others",
	role: "alert",
	children: [a("h2", {
		class: "side",
		children: [
			a(Icon, { name: "alert" }),
			" ",
			t$16("others_changed")
		]
	}), a("ul", { children: of.map(({ path, was, is, isOurs }) => a("li", { children: [
		a("bdi", { children: path.map((name) => say("field", name)).join(" › ") }),
		":",
		" ",
		shown(was, path.at(-1)),
		" → ",
		a("b", { children: shown(is, path.at(-1)) }),
		" ",
		isOurs && a("span", {
			class: "soft",
			children: [
				"(",
				t$16("yours_stays"),
				")"
			]
		})
	] }, path.join())) })]
});
// src/desk/city/terms.tsx
var contentOf$1 = ({ now, next }) => {
	const { effective_from: _, ...content } = next ?? now;
	return content;
};
var Terms = ({ read, put, about, children }) => {
	const section = useSignal(void 0);
	const problem = useSignal(void 0);
	const draft = useSignal(void 0);
	const load = async () => {
		try {
			const found = await read();
			section.value = found;
			if (draft.value) draft.value.arrive(contentOf$1(found), found.version);
			else draft.value = new Draft(contentOf$1(found), found.version);
			problem.value = void 0;
		} catch (error) {
			problem.value = said(error);
		}
	};
	y(() => void load(), []);
	useTold({ types: ["city.terms_changed"] }, load);
	if (!(draft.value && section.value)) {
		if (!problem.value) return a(Skeleton, {
			plain: true,
			rows: 6
		});
		const retry = a(Button, {
			onPress: load,
			children: shared("try_again")
		});
		return a(Empty, {
			icon: "alert",
			title: problem.value,
			action: retry
		});
	}
	const isFixed = !may("operator");
	const from = section.value.next?.effective_from;
	return a("div", {
		class: "terms",
		children: [
			about && a("p", {
				class: "soft",
				children: about
			}),
			from && a("p", {
				class: "note",
				children: t$16("planned_from", {
					date: date(from),
					time: time(from)
				})
			}),
			isFixed && a("p", {
				class: "note",
				children: t$16("only_operators")
			}),
			a(Others, { of: draft.value.others.value }),
			children(draft.value, isFixed),
			!isFixed && a(Foot, {
				draft: draft.value,
				put,
				onOld: load,
				planned: from
			})
		]
	}, draft.value.resets.value);
};
var ask = async ({ draft, put, onOld }, from, dry_run) => {
	const headers = { "If-Match": `"${draft.version}"` };
	const body = {
		...draft.value.peek(),
		effective_from: from
	};
	try {
		return await put({
			body,
			headers,
			query: { dry_run }
		});
	} catch (error) {
		if (isRefused(error, "version_changed")) await onOld();
		throw error;
	}
};
var Foot = (props) => {
	const { draft } = props;
	const tried = useSignal(void 0);
	A(() => {
		tried.value = void 0;
	}, [draft.value.value]);
	if (!draft.isChanged) return null;
	const test = async () => {
		try {
			tried.value = (await ask(props, void 0, true)).dry_run ?? void 0;
		} catch (error) {
			tried.value = said(error, SETTING_WORDS);
		}
	};
	const { value } = tried;
	return a("footer", {
		class: "foot side wrap",
		children: [
			a("div", {
				class: "grow",
				role: "status",
				children: typeof value === "string" ? a("p", {
					class: "problem",
					children: value
				}) : value ? a(Effect, { of: value }) : a("p", { children: t$16("not_saved") })
			}),
			a(Button, {
				kind: "quiet",
				onPress: () => draft.reset(),
				children: t$16("take_back")
			}),
			a(Button, {
				saves: true,
				onPress: test,
				children: t$16("try_out")
			}),
			a(Button, {
				kind: "main",
				onPress: () => openOver(a(PutDeed, { ...props })),
				children: t$16("put_in_force")
			})
		]
	});
};
var Effect = ({ of }) => of.orders === 0 ? a("p", { children: t$16("put_what") }) : a("p", { children: [
	t$16("would_have", {
		count: of.orders,
		dearer: count(of.dearer),
		cheaper: count(of.cheaper)
	}),
	" ",
	of.not_deliverable > 0 && a("b", { children: [t$16("would_not_deliver", { count: of.not_deliverable }), " "] }),
	t$16("totals", {
		before: money(of.before),
		after: money(of.after)
	})
] });
var PutDeed = (props) => {
	const from = useText(dayOf(props.planned));
	const effect = useSignal(void 0);
	y(() => {
		ask(props, void 0, true).then(({ dry_run }) => {
			effect.value = dry_run ?? void 0;
		}, () => void 0);
	}, []);
	const save = async () => {
		await ask(props, beginningOf(from.value));
		await props.onOld();
		props.draft.reset();
	};
	return a(Deed, {
		title: t$16("put_in_force"),
		what: effect.value ? a(Effect, { of: effect.value }) : t$16("put_what"),
		act: t$16("put_in_force"),
		done: t$16("in_force"),
		words: SETTING_WORDS,
		onDo: save,
		children: a(Until$1, {
			value: from,
			label: t$16("from_day"),
			hint: t$16("at_once")
		})
	});
};
// src/desk/city/selling.tsx
var SELLERS = ["restaurant", "platform"];
var INVOICES = {
	auto: void 0,
	true: true,
	false: false
};
var read$2 = () => call("GET /v1/admin/selling");
var SellerFields = ({ of, onChange, disabled }) => {
	const taxes = useContent("taxes", () => answer("GET /v1/admin/taxes")).value?.now;
	return a($, { children: [a(OneOf, {
		label: say("field", "seller"),
		hint: t$12(of.seller ? "seller_hint" : "seller_open"),
		value: of.seller ?? void 0,
		options: SELLERS.map((value) => ({
			value,
			text: t$12.find(`seller_${value}`),
			detail: t$12.find(`seller_${value}_about`),
			disabled
		})),
		onChange: (seller) => onChange({ seller })
	}), of.seller === "restaurant" && taxes && a(OneOf, {
		label: say("field", "commission_class"),
		hint: t$12("class_hint"),
		value: of.commission_class ?? "standard",
		options: Object.entries(taxes.classes).map(([value, rate]) => ({
			value,
			text: value === "standard" ? t$14("standard_rate") : value,
			end: taxRate(rate),
			disabled
		})),
		onChange: (name) => onChange({ commission_class: name === "standard" ? void 0 : name })
	})] });
};
var SellingFields = (edits) => {
	const { of, onChange, disabled } = edits;
	const lacksCards = city().value?.payment.gateway === "none";
	return a("div", {
		class: "money-pair",
		children: [a("div", {
			class: "card stack apart",
			children: a(SellerFields, { ...edits })
		}), a("div", {
			class: "card stack apart",
			children: [a(Switch, {
				label: say("field", "cash"),
				detail: lacksCards ? t$12("no_cards") : void 0,
				on: of.cash,
				disabled: disabled || lacksCards && of.cash,
				onChange: (cash) => onChange({ cash })
			}), a(OneOf, {
				label: say("field", "tax_invoices"),
				value: `${of.tax_invoices ?? "auto"}`,
				options: [
					"auto",
					"true",
					"false"
				].map((value) => ({
					value,
					text: t$12(`invoices_${value}`),
					detail: t$12.find(`invoices_${value}_about`),
					disabled
				})),
				onChange: (value) => onChange({ tax_invoices: INVOICES[value] })
			})]
		})]
	});
};
var SellingPage = () => a(Terms, {
	read: read$2,
	put: async (asked) => (await answer("PUT /v1/admin/selling", asked)).value,
	children: (draft, isFixed) => a(SellingFields, {
		of: draft.value.value,
		disabled: isFixed,
		onChange: (members) => draft.set(members)
	})
});
var SellerStep = () => {
	const chosen = useSignal({});
	const merged = ({ effective_from: _, ...now }) => ({
		...now,
		seller: now.seller ?? "restaurant",
		...chosen.value
	});
	const save = async () => {
		try {
			const { version, now } = await read$2();
			const headers = { "If-Match": `"${version}"` };
			await call("PUT /v1/admin/selling", {
				body: merged(now),
				headers
			});
			await checklist().refresh(readChecklist);
			pages.go(openingPage());
		} catch (error) {
			toast({
				text: said(error),
				kind: "bad"
			});
		}
	};
	return a(Fresh, {
		read: read$2,
		children: ({ now }) => a("div", {
			class: "stack apart",
			children: [a(SellerFields, {
				of: may("operator") ? merged(now) : now,
				disabled: !may("operator"),
				onChange: (members) => {
					chosen.value = {
						...chosen.value,
						...members
					};
				}
			}), may("operator") && a("div", { children: a(Button, {
				kind: "main",
				onPress: save,
				children: t$14("save")
			}) })]
		})
	});
};
// src/desk/opening/availability.tsx
var CHOICES$1 = ["refuse", "accept"];
var putSetting = async (refuse_without_courier) => {
	let { version, now, next } = await call("GET /v1/admin/dispatch");
	if (now.refuse_without_courier === refuse_without_courier) return;
	for (const terms of next ? [now, next] : [now]) {
		const headers = { "If-Match": `"${version}"` };
		const body = {
			...terms,
			refuse_without_courier
		};
		({version} = await call("PUT /v1/admin/dispatch", {
			headers,
			body
		}));
	}
};
var Choose = ({ first }) => {
	const choice = useSignal(first);
	const save = async () => {
		try {
			await putSetting(choice.value === "refuse");
			checklist().set(await call("POST /v1/admin/opening/confirm", { body: { step: "availability" } }));
			pages.go(openingPage());
		} catch (error) {
			toast({
				text: explain(error).text,
				kind: "bad"
			});
		}
	};
	return a("div", {
		class: "stack",
		children: [a(OneOf, {
			bare: true,
			label: t$14("availability"),
			value: choice.value,
			options: CHOICES$1.map((value) => ({
				value,
				text: t$14(value),
				detail: t$14(`${value}_about`)
			})),
			onChange: (value) => {
				choice.value = value;
			}
		}), a(Button, {
			kind: "main",
			onPress: save,
			children: t$14("save")
		})]
	});
};
var AvailabilityStep = ({ step }) => may("operator") ? a(Fresh, {
	read: () => call("GET /v1/admin/dispatch"),
	children: ({ now }) => a(Choose, { first: step.done && !now.refuse_without_courier ? "accept" : "refuse" })
}) : a("p", {
	class: "soft",
	children: t$14("only_operators")
});
// src/desk/opening/draft.ts
var savedText = ({ company, legal }, pointer) => {
	const [, name, page, language = ""] = pointer.split("/");
	if (page) return legal[page]?.[language] ?? "";
	return name === "logo" ? company.logo?.hash ?? "" : String(company[name]);
};
var CompanyDraft = class {
	#saved;
	#fields = new Map();
	problems = y$1({});
	constructor(saved) {
		this.#saved = saved;
	}
	get version() {
		return this.#saved.company.version;
	}
	field(pointer) {
		const field = this.#fields.get(pointer) ?? y$1(savedText(this.#saved, pointer));
		this.#fields.set(pointer, field);
		return field;
	}
	change() {
		const details = {};
		const legal = {};
		for (const [pointer, { value }] of this.#fields) {
			if (value === savedText(this.#saved, pointer)) continue;
			const [, name = "", page, language = ""] = pointer.split("/");
			if (page) legal[page] = {
				...legal[page],
				[language]: value
			};
			else details[name] = value;
		}
		return {
			...details,
			legal
		};
	}
	rebase(newer) {
		const conflicts = [];
		for (const [pointer, field] of this.#fields) {
			const [before, theirs] = [savedText(this.#saved, pointer), savedText(newer, pointer)];
			if (field.value === before) field.value = theirs;
			else if (theirs !== before) conflicts.push([pointer, theirs]);
		}
		this.#saved = newer;
		return conflicts;
	}
};
// src/desk/opening/form.tsx
var QUOTED = 300;
var drafts = new Map();
var openDraft = async () => {
	const key = `${account.peek()} ${pages.now.peek().query.get("step")}`;
	const saved = await call("GET /v1/company");
	const draft = drafts.get(key) ?? new CompanyDraft(saved);
	draft.problems.value = rebase(draft, saved);
	drafts.set(key, draft);
	return draft;
};
var rebase = (draft, newer) => Object.fromEntries(draft.rebase(newer).map(([pointer, theirs]) => [pointer, t$14("theirs", { text: theirs.slice(0, QUOTED) })]));
var save = async (draft) => {
	const headers = { "If-Match": `"${draft.version}"` };
	const { company } = await call("PATCH /v1/admin/company", {
		headers,
		body: draft.change()
	});
	for (const [key, kept] of drafts) if (kept === draft) drafts.delete(key);
	const known = city().value;
	if (known) city().set({
		...known,
		company
	});
	await checklist().refresh(readChecklist);
	toast({
		text: t$14("saved"),
		kind: "good"
	});
	pages.go(openingPage());
};
var markFields = async (draft, error) => {
	const { text, fields } = explain(error);
	if (isRefused(error, "version_changed")) {
		const newer = await call("GET /v1/company").catch(() => void 0);
		if (newer) Object.assign(fields, rebase(draft, newer));
	}
	draft.problems.value = fields;
	return fields["/legal"] ? t$14("all_too_long") : text;
};
var Form$1 = ({ draft, children }) => {
	const isBusy = useSignal(false);
	const problem = useSignal("");
	const submit = async (event) => {
		event.preventDefault();
		if (isBusy.value) return;
		isBusy.value = true;
		problem.value = await save(draft).then(() => "", (error) => markFields(draft, error));
		isBusy.value = false;
	};
	return a("form", {
		class: "stack",
		onSubmit: submit,
		noValidate: true,
		children: [
			a("fieldset", {
				class: "stack",
				disabled: !may("operator"),
				children
			}),
			problem.value && a("p", {
				class: "opening-error",
				role: "alert",
				children: problem.value
			}),
			may("operator") ? a(Submit, {
				busy: isBusy.value,
				children: t$14("save")
			}) : a("p", {
				class: "soft",
				children: t$14("only_operators")
			})
		]
	});
};
var CompanyForm = (props) => a(Fresh, {
	read: openDraft,
	children: (draft) => a(Form$1, {
		draft,
		children: props.children(draft)
	})
});
var DraftField = ({ draft, at, most = 300, ...field }) => {
	const value = draft.field(at);
	const { [at]: problem, ...others } = draft.problems.value;
	const clear = () => {
		if (problem) draft.problems.value = others;
	};
	const invalid = [...value.value].length > most ? t$14("too_long", { most }) : field.invalid;
	return a(Field, {
		...field,
		value,
		problem,
		invalid,
		onInput: clear
	});
};
// src/ui/forms/smaller-photo.ts
var LONGEST_SIDE = 1600;
var QUALITY = .82;
var smallerPhoto = async (file) => {
	const picture = await createImageBitmap(file).catch(() => void 0);
	if (!picture) return void 0;
	const scale = Math.min(1, LONGEST_SIDE / Math.max(picture.width, picture.height));
	const canvas = document.createElement("canvas");
	canvas.width = Math.round(picture.width * scale);
	canvas.height = Math.round(picture.height * scale);
	const context = canvas.getContext("2d");
	if (!context) return void 0;
	context.fillStyle = "#fff";
	context.fillRect(0, 0, canvas.width, canvas.height);
	context.drawImage(picture, 0, 0, canvas.width, canvas.height);
	picture.close();
	return new Promise((resolve) => {
		canvas.toBlob((photo) => resolve(photo ?? void 0), "image/jpeg", QUALITY);
	});
};
// src/ui/forms/photo-input.tsx
var PhotoInput = ({ label, value, onChange, camera }) => {
	const problem = useSignal();
	const shown = useSignal();
	y(() => {
		const address = value && URL.createObjectURL(value);
		shown.value = address;
		return () => address && URL.revokeObjectURL(address);
	}, [value, shown]);
	const take = async (input) => {
		const [file] = input.files ?? [];
		if (!file) return;
		const photo = await smallerPhoto(file);
		problem.value = photo ? void 0 : shared("photo_unreadable");
		if (photo) onChange(photo);
		input.value = "";
	};
	return a("div", {
		class: "photo",
		children: [
			shown.value && a("img", {
				src: shown.value,
				alt: label ?? shared("other_photo")
			}),
			a("label", {
				class: value ? "button" : "take",
				children: [
					a("input", {
						type: "file",
						accept: "image/*",
						capture: camera ? "environment" : void 0,
						onChange: ({ currentTarget }) => take(currentTarget)
					}),
					a(Icon, { name: "camera" }),
					value ? shared("other_photo") : label ?? shared("add_photo")
				]
			}),
			value && a("button", {
				type: "button",
				class: "button quiet",
				onClick: () => onChange(void 0),
				children: shared("remove_photo")
			}),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: [a(Icon, { name: "alert" }), problem.value]
			})
		]
	});
};
// src/desk/opening/logo.tsx
var SIDE = 640;
var squared = async (file) => {
	const picture = await createImageBitmap(file);
	const canvas = new OffscreenCanvas(SIDE, SIDE);
	const context = canvas.getContext("2d");
	if (!context) return file;
	const scale = SIDE / Math.max(picture.width, picture.height);
	const [width, height] = [picture.width * scale, picture.height * scale];
	context.fillStyle = "#fff";
	context.fillRect(0, 0, SIDE, SIDE);
	context.drawImage(picture, (SIDE - width) / 2, (SIDE - height) / 2, width, height);
	return canvas.convertToBlob();
};
var LogoField = ({ hash }) => {
	const isSending = useSignal(false);
	const choose = async (file) => {
		isSending.value = true;
		try {
			hash.value = file ? (await call("POST /v1/images", { body: await squared(file) })).hash : "";
		} catch (error) {
			toast({
				text: explain(error).text,
				kind: "bad"
			});
		}
		isSending.value = false;
	};
	if (isSending.value) return a("button", {
		type: "button",
		class: "button",
		"data-invalid": "",
		children: shared("sending")
	});
	if (!hash.value) return a(PhotoInput, {
		label: t$14("choose_logo"),
		value: void 0,
		onChange: choose
	});
	return a("div", {
		class: "side",
		children: [a("img", {
			class: "opening-logo",
			src: addressOf(`/img/${hash.value}-320.jpg`),
			alt: t$14("logo")
		}), a(Button, {
			onPress: () => choose(),
			children: t$14("remove_logo")
		})]
	});
};
// src/desk/opening/company.tsx
var USUAL_COLOUR = "#0b6650";
var PAGES = [
	"terms",
	"privacy",
	"imprint"
];
var ColourField = ({ draft }) => {
	const colour = draft.field("/colour");
	const typed = colour.value.trim();
	const isColour = /^#[\da-f]{6}$/i.test(typed);
	return a($, { children: [a(DraftField, {
		draft,
		at: "/colour",
		label: t$14("colour"),
		hint: t$14("colour_hint"),
		placeholder: USUAL_COLOUR,
		invalid: typed && !isColour ? t$14("colour_invalid") : void 0,
		optional: true
	}), a("label", {
		class: "side",
		children: [a("input", {
			type: "color",
			value: isColour ? typed : USUAL_COLOUR,
			onInput: ({ currentTarget }) => {
				colour.value = currentTarget.value;
			}
		}), t$14("pick_colour")]
	})] });
};
var CompanyStep = () => a(CompanyForm, { children: (draft) => a($, { children: [
	a(DraftField, {
		draft,
		at: "/brand",
		label: t$14("brand"),
		most: 60
	}),
	a(DraftField, {
		draft,
		at: "/legal_name",
		label: t$14("legal_name")
	}),
	a(DraftField, {
		draft,
		at: "/address",
		label: t$14("address"),
		lines: 3
	}),
	a(DraftField, {
		draft,
		at: "/vat_id",
		label: t$18("vat_id"),
		most: 60
	}),
	a(ColourField, { draft }),
	a(LogoField, { hash: draft.field("/logo") })
] }) });
var SupportStep = () => a(CompanyForm, { children: (draft) => a($, { children: [a(DraftField, {
	draft,
	at: "/support_phone",
	label: t$14("support_phone"),
	type: "tel"
}), a(DraftField, {
	draft,
	at: "/support_email",
	label: t$14("support_email"),
	type: "email"
})] }) });
var LegalFields = ({ draft }) => {
	const ofCity = city().value?.language.split("-")[0] ?? language.value;
	const chosen = useSignal(ofCity);
	const names = new Intl.DisplayNames([language.value], { type: "language" });
	const options = [...new Set([ofCity, ...LANGUAGES])].map((tag) => {
		const written = PAGES.filter((page) => draft.field(`/legal/${page}/${tag}`).value.trim());
		return {
			value: tag,
			text: `${names.of(tag)} (${written.length}/${PAGES.length})`
		};
	});
	return a($, { children: [
		a(Choose$1, {
			label: t$14("language"),
			value: chosen,
			options
		}),
		a("p", {
			class: "soft small",
			children: t$14("legal_hint")
		}),
		PAGES.map((page) => {
			const at = `/legal/${page}/${chosen.value}`;
			return a(DraftField, {
				draft,
				at,
				label: t$18(page),
				lines: 8,
				most: 1e5
			}, at);
		}),
		a(LegalLinks, {})
	] });
};
var LegalStep = () => a(CompanyForm, { children: (draft) => a(LegalFields, { draft }) });
// src/desk/opening/configuration.tsx
var MAP_REACH = .15;
var recipes = ({ slug, centre }, publicUrl) => {
	const extract = `region.osm.pbf --bbox ${[-.15, MAP_REACH].flatMap((by) => [centre.lng + by, centre.lat + by]).map((it) => it.toFixed(2)).join(",")}`;
	const url = publicUrl.startsWith("https:") ? publicUrl : `https://${slug}.example.net`;
	return {
		payments: {
			first: [inCity(`${url}/v1/gateway/stripe`)],
			lines: [
				"[payments]",
				"gateway = \"stripe\"",
				"public_key = \"pk_live_YOURS\"",
				"key_file = \"secrets/stripe-key\"",
				"webhook_secret_file = \"secrets/stripe-webhook\""
			],
			manual: "payments"
		},
		messages: {
			lines: [
				"[notices]",
				"adapter = \"http\"",
				"email_url = \"smtps://user@mail.example.net\"",
				"mail_from = \"orders@example.net\"",
				"mail_password_file = \"secrets/mail-password\"",
				...url === publicUrl ? [] : [
					"",
					"[http]",
					`public_urls = ["${url}"]`
				]
			],
			manual: "messages"
		},
		map: {
			first: [`fdctl map make ${extract} --out ${slug}.map`, `fdctl map roads ${extract} --out ${slug}.roads`],
			lines: [
				"[map]",
				`file = "${slug}.map"`,
				`roads = "${slug}.roads"`
			],
			manual: "map"
		},
		backup: {
			first: ["fdctl backup status"],
			lines: [
				"[backup]",
				`to = "s3://fd-backup/${slug}"`,
				"credentials_file = \"secrets/backup-credentials\"",
				`vault = { to = "s3://fd-vault/${slug}", credentials_file = "secrets/vault-credentials" }`
			],
			manual: "backup"
		},
		webhooks: {
			lines: ["[webhooks]", "plain_on_loopback = false"],
			manual: "configuration"
		}
	};
};
var ConfigurationStep = ({ step: { step, test_only }, publicUrl }) => {
	const known = city().value;
	const recipe = known && recipes(known, publicUrl)[step];
	if (!recipe) return null;
	const how = t$14.find(`${step}_how`);
	return a($, { children: [
		step === "messages" && test_only && may("operator") && a("a", {
			href: openingPage("codes"),
			children: t$14("codes")
		}),
		step === "messages" && a(ChannelsLink, {}),
		how && a("p", { children: how }),
		recipe.first && a(Copyable, { text: recipe.first.join("\n") }),
		a("p", { children: t$14("configure") }),
		a(Copyable, { text: recipe.lines.join("\n") }),
		step === "payments" && a($, { children: [a("p", { children: t$14("without_cards") }), a(Copyable, { text: "[payments]\ngateway = \"none\"" })] }),
		a("p", {
			class: "soft small",
			children: t$14("manual", { page: `docs/operate/${recipe.manual}.md` })
		})
	] });
};
// src/desk/opening/joining.tsx
var JoiningStep = ({ step, publicUrl }) => {
	const isCourier = step.step === "courier";
	return a($, { children: [
		a("p", { children: t$14(isCourier ? "courier_how" : "restaurant_how") }),
		a(Copyable, { text: appLink(publicUrl, isCourier ? "courier" : "kitchen") }),
		a("div", {
			class: "side wrap",
			children: [a(ButtonLink, {
				kind: "main",
				href: pages.to("queue", { part: "approvals" }),
				children: t$14("applications")
			}), !isCourier && a(ButtonLink, {
				href: pages.to("list", { part: "restaurants" }),
				children: t$14("add_yourself")
			})]
		})
	] });
};
// src/desk/opening/prices.tsx
var Decide$1 = ({ step, links }) => {
	const keep = async () => {
		try {
			checklist().set(await call("POST /v1/admin/opening/confirm", { body: { step: step.step } }));
			pages.go(openingPage());
		} catch (error) {
			toast({
				text: explain(error).text,
				kind: "bad"
			});
		}
	};
	if (!may("operator")) return null;
	return a("div", {
		class: "side wrap",
		children: [!step.done && a(Button, {
			kind: "main",
			onPress: keep,
			children: t$14("keep")
		}), Object.entries(links).map(([part, text]) => a(ButtonLink, {
			href: pages.to("part", { part }),
			children: text
		}, part))]
	});
};
var TaxesStep = ({ step }) => a(Fresh, {
	read: () => call("GET /v1/admin/taxes"),
	children: ({ now }) => a("div", {
		class: "stack",
		children: [
			a(Facts, { of: Object.entries(now.classes).map(([name, rate]) => [name === "standard" ? t$14("standard_rate") : name, taxRate(rate)]) }),
			a("p", { children: t$14(now.included ? "tax_included" : "tax_added") }),
			a(Decide$1, {
				step,
				links: { taxes: t$14("change_taxes") }
			})
		]
	})
});
var amount$2 = (value) => money(inCurrency(value ?? 0));
var plusShare = (millionths) => millionths ? ` + ${taxRate(millionths)}` : "";
var FeesStep = ({ step }) => a(Fresh, {
	read: () => Promise.all([call("GET /v1/admin/fees"), call("GET /v1/admin/settings")]),
	children: ([{ now: fees }, { now: rules }]) => a("div", {
		class: "stack",
		children: [a(Facts, { of: [
			[t$14("delivery_fee"), fees.delivery?.base == null ? t$14("by_restaurant") : amount$2(fees.delivery.base)],
			[t$14("service_fee"), amount$2(fees.service) + plusShare(fees.service_millionths)],
			[t$14("commission"), taxRate(rules.commission_millionths ?? 0)],
			[t$14("courier_pay"), `${amount$2(rules.courier_base)} + ${amount$2(rules.courier_per_km)}/km`]
		] }), a(Decide$1, {
			step,
			links: {
				fees: t$14("change_fees"),
				settings: t$14("change_pay")
			}
		})]
	})
});
// src/desk/opening/steps.ts
var STEPS = {
	company: CompanyStep,
	support: SupportStep,
	legal: LegalStep,
	taxes: TaxesStep,
	seller: SellerStep,
	cash: SellingPage,
	fees: FeesStep,
	availability: AvailabilityStep,
	payments: ConfigurationStep,
	messages: ConfigurationStep,
	map: ConfigurationStep,
	backup: ConfigurationStep,
	webhooks: ConfigurationStep,
	restaurant: JoiningStep,
	courier: JoiningStep
};
// src/desk/opening/page.tsx
var LOOK_MS$7 = 1e4;
var nameOf$4 = (name) => t$14.find(name) ?? t$18.find(name) ?? name;
var aboutOf = ({ step, advice }) => t$14.find(`${step}_about`) ?? advice;
var State = ({ step }) => {
	if (step.test_only) return a(Badge, {
		kind: "warm",
		icon: "alert",
		children: t$14("test_only")
	});
	return step.done ? a(Badge, {
		kind: "good",
		icon: "check",
		children: t$14("done")
	}) : a(Badge, { children: t$14("to_do") });
};
var StepRow = ({ step, number }) => {
	const parts = step.lacks.map(nameOf$4).join(", ");
	const left = parts ? t$14("lacks", { parts }) : aboutOf(step);
	return a(Row, {
		href: openingPage(step.step),
		picture: a("span", {
			class: step.done ? "opening-mark is-done" : "opening-mark",
			"aria-hidden": "true",
			children: step.done ? a(Icon, { name: "check" }) : number
		}),
		title: a($, { children: [
			nameOf$4(step.step),
			" ",
			step.test_only && a(State, { step })
		] }),
		detail: step.done ? t$14("done") : left
	});
};
var Steps$1 = ({ steps, public_url }) => {
	const done = steps.filter((step) => step.done).length;
	return a($, { children: [
		a("section", {
			class: "card stack",
			children: [
				a("h2", { children: t$14(done === steps.length ? "all_done" : "title") }),
				a("label", { children: [t$14("progress", {
					done,
					all: steps.length
				}), a("progress", {
					value: done,
					max: steps.length
				})] }),
				steps.some((step) => step.test_only) && a("p", {
					class: "soft",
					children: t$14("still_testing")
				}),
				a(CodesLink, { steps }),
				a(ChannelsLink, {})
			]
		}),
		a(Rows, { children: steps.map((step, at) => a(StepRow, {
			step,
			number: at + 1
		}, step.step)) }),
		a("section", {
			class: "card stack",
			children: [a("h2", { children: t$14("customers_link") }), a(Copyable, { text: appLink(public_url, "app") })]
		})
	] });
};
var Back = () => a("div", { children: a(ButtonLink, {
	kind: "quiet",
	icon: "back",
	href: openingPage(),
	children: t$14("all_steps")
}) });
var Detail = ({ children }) => a($, { children: [a(Back, {}), a("section", {
	class: "card stack",
	children
})] });
var contentOf = (list, open) => {
	if (open === "codes") return a(Detail, { children: a(Codes, {}) });
	if (open === "channels") return a($, { children: [a(Back, {}), a(ChannelsPage, {})] });
	const step = list.steps.find((it) => it.step === open);
	if (!step) return a(Steps$1, { ...list });
	const Screen = STEPS[step.step];
	return a(Detail, { children: [
		a("div", {
			class: "side wrap",
			children: [a("h2", { children: nameOf$4(step.step) }), a(State, { step })]
		}),
		!step.done && a("p", {
			class: "soft",
			children: aboutOf(step)
		}),
		Screen && a(Screen, {
			step,
			publicUrl: list.public_url
		})
	] });
};
var OpeningView = ({ list, open }) => a("div", {
	class: "opening stack",
	children: contentOf(list, open)
});
var OpeningPage = () => {
	const open = pages.now.value.query.get("step");
	y(() => {
		const timer = setInterval(() => document.hidden || checklist().load(readChecklist), LOOK_MS$7);
		return () => clearInterval(timer);
	}, []);
	return a(Shown, {
		name: "opening",
		read: readChecklist,
		children: (list) => a(OpeningView, {
			list,
			open
		})
	}, open);
};
// src/core/texts/desk-actions/en.ts
var en$1 = {
	accept_order: "Order: accept",
	cancel_order: "Order: cancel",
	delay_order: "Order: delay",
	hand_over_order: "Order: hand over",
	no_show_order: "Order: not collected",
	place_order: "Order: create",
	ready_order: "Order: ready",
	refund_order: "Order: refund",
	reject_order: "Order: reject",
	seen_order: "Order: view",
	start_order: "Order: prepare",
	add_address: "Address: add",
	change_address: "Address: change",
	drop_address: "Address: remove",
	add_node: "Node: add",
	remove_node: "Node: remove",
	add_payment_method: "Card: add",
	drop_payment_method: "Card: remove",
	prefer_payment_method: "Card: prefer",
	advance_delivery: "Delivery: advance",
	rescue_delivery: "Delivery: hand over or cook again",
	direct_delivery: "Delivery: decide",
	drop_delivery: "Delivery: give back",
	fail_delivery: "Delivery: failed",
	join_delivery: "Delivery: combine",
	take_delivery: "Delivery: take",
	release_courier: "Delivery: free the courier",
	extend_pickup_deadline: "Delivery: allow more time",
	ask_courier_again: "Delivery: ask again",
	report_missing_courier: "Delivery: no courier left",
	swap_deliveries: "Delivery: swap",
	unassign_delivery: "Delivery: unassign",
	answer_claim: "Complaint: answer",
	make_claim: "Complaint: create",
	settle_claim: "Complaint: decide",
	answer_substitution: "Replacement: answer",
	propose_substitution: "Replacement: send",
	approve_courier: "Courier: approve",
	set_courier_shift: "Courier: times of shifts",
	set_courier_rules: "Courier: settings",
	sign_up_courier: "Courier: create",
	approve_restaurant: "Restaurant: approve",
	put_restaurant: "Restaurant: save",
	ask_gateway: "Payment: check",
	compare_payments: "Payment: compare",
	retry_payment: "Payment: repeat",
	ban_account: "Account: ban",
	unban_account: "Account: unban",
	change_profile: "Account: change",
	erase_again: "Account: erase again",
	erase_person: "Account: erase",
	export_person: "Account: export",
	find_people: "Account: search",
	sign_up: "Account: create",
	change_webhook: "Webhook: change",
	drop_webhook: "Webhook: remove",
	end_webhook: "Webhook: end",
	put_webhook: "Webhook: save",
	record_deliveries: "Webhook: send",
	replay_webhook: "Webhook: repeat",
	rotate_webhook: "Webhook: renew",
	clear_debt: "Debt: remove",
	decide_fraud_case: "Fraud case: decide",
	put_fraud_rules: "Fraud rules: save",
	decline_offer: "Offer: reject",
	offer_delivery: "Offer: send",
	offer_planned_delivery: "Offer: send as planned",
	take_offer: "Offer: accept",
	withdraw_offer: "Offer: cancel",
	drop_dated_hours: "Special hours: remove",
	put_dated_hours: "Special hours: save",
	set_hours: "Opening hours: change",
	drop_device: "Device: remove",
	put_device: "Device: save",
	edit_menu: "Menu: change",
	put_menu: "Menu: save",
	fire_deadline: "Deadline: end",
	found_city: "City: create",
	open_city: "City: open",
	restore_city: "City: restore",
	set_terms: "City: settings",
	grant_role: "Role: add",
	take_role: "Role: remove",
	grant_staff: "Staff: change",
	hold_level: "Level: hold",
	raise_level: "Level: raise",
	release_level: "Level: approve",
	impose_ban: "Ban: add",
	lift_ban: "Ban: remove",
	make_key: "API key: create",
	revoke_key: "API key: remove",
	replace_lost_key: "Lost key: renew",
	make_payout: "Payout: record",
	make_quote: "Price quote: create",
	make_snapshot: "Snapshot: create",
	note_appeal: "Appeal: record",
	put_coupon: "Coupon: save",
	put_image: "Picture: save",
	attach_proof: "Photo at the door: add",
	rate_order: "Review: save",
	reply_rating: "Review: answer",
	read_trail: "Trail: view",
	store_trail: "Trail: save",
	rebuild_search: "Search index: renew",
	record_arrival: "Arrival: record",
	record_difference: "Payment difference: record",
	record_gateway_answer: "Gateway answer: record",
	record_gateway_event: "Gateway event: record",
	record_notices: "Message: record",
	begin_sending: "Message: begin sending",
	store_certificates: "HTTPS: save certificates",
	set_tracker_key: "Courier: tracker key",
	retry_notice: "Message: repeat",
	log_contact: "Contact: record",
	recover_contact: "Contact: restore",
	close_session: "Login: end",
	open_session: "Login: open",
	rotate_session: "Login: renew",
	close_all_sessions: "All logins: end",
	send_code: "Code: send",
	use_code: "Code: use",
	set_alert_phone: "Alert phone: change",
	set_availability: "Availability: change",
	set_capacity: "Capacity: change",
	set_courier_online: "Shift: change",
	set_favourite: "Favourite: change",
	set_password: "Password: change",
	count_wrong_password: "Wrong password: record",
	set_preferences: "Notifications: change",
	set_quarantine: "Quarantine: change",
	set_stock: "Stock: change",
	take_measure: "Restriction: change",
	tip_order: "Tip: add",
	transfer_leader: "Leader: change",
	trim_feed: "Old events: remove",
	accept_invitation: "Invitation: accept",
	invite_staff: "Invitation: create",
	withdraw_invitation: "Invitation: remove",
	confirm_menu: "Menu: confirm",
	confirm_opening_step: "Opening checklist: confirm",
	moderate_review: "Review: decide",
	report_review: "Review: report",
	reapply_courier: "Courier: apply again",
	reject_courier: "Courier: reject",
	reapply_restaurant: "Restaurant: apply again",
	reject_restaurant: "Restaurant: reject",
	set_company: "Company: change",
	confirm_revocation: "Other city: confirm change",
	follow_home: "Visitor: follow home city",
	log_out_at_home: "Login: end from another city",
	read_all_visitors: "Visitors: check in all cities",
	read_visitors: "Visitors: check with home city",
	record_visit: "Visit: record",
	admit_visitor: "Visitor: admit",
	exchange_token: "Login: take from another city",
	release_contact: "Contact: return to its owner",
	show_contact: "Contact: view",
	confirm_connect_account: "Stripe account: confirm",
	set_connect_account: "Stripe account: connect",
	set_bank_account: "Bank account: change",
	set_commission: "Restaurant: set commission",
	count_past: "Reports: count earlier orders",
	issue_invoices: "Commission invoices: issue",
	hand_in_cash: "Cash: hand in",
	hand_over_refund: "Cash refund: mark as paid",
	pay_tax: "Tax: record a payment",
	make_payout_run: "Payout run: create",
	release_payout_run: "Payout run: release",
	download_payout_file: "Payout run: download file",
	settle_payout_run: "Payout run: close",
	settle_payout: "Payout: close",
	record_transfer: "Payout: answer of the gateway",
	retry_transfer: "Payout: try again",
	request_cold_run: "Cold storage: request a run",
	begin_cold_batch: "Cold storage: begin",
	record_cold_batch: "Cold storage: record files",
	move_cold_block: "Cold storage: move",
	abandon_cold_batch: "Cold storage: begin again",
	pass_cold_window: "Cold storage: finish a period",
	recall_cold_record: "Cold storage: bring back",
	forget_cold_block: "Cold storage: forget",
	note_cold_storage: "Cold storage: note status",
	date_pictures: "Pictures: add dates",
	drop_pictures: "Pictures: delete old ones"
};
// src/core/texts/desk-actions/index.ts
var t$11 = speakLoaded("desk-actions");
// src/desk/city/audit.tsx
var VERDICTS = ["yes", "repeat"];
var OTHER = "other";
var linkOf = (id, team) => {
	const name = team.find((one) => one.account_id === id)?.name ?? restaurant(id)?.name;
	const page = pageOf$1(id);
	return page ? a("a", {
		href: page,
		children: [name ?? shortOf(id), " "]
	}, id) : t$16.find(`actor_${id}`) ?? a("code", { children: [id, " "] }, id);
};
var orderCalled = async (number, to) => {
	for (let cursor;;) {
		const page = await call("GET /v1/admin/orders", { query: {
			number,
			to,
			cursor,
			limit: 1
		} });
		if (page.data[0] || !page.next_cursor) return page.data[0]?.order_id;
		cursor = page.next_cursor;
	}
};
var searchOf = (filter) => {
	let { subject } = filter;
	return async (cursor) => {
		const number = numberIn(subject ?? "");
		const id = number && await orderCalled(number, filter.to);
		if (number && !id) return { data: [] };
		subject = id ?? subject;
		const query = {
			...filter,
			subject,
			cursor,
			limit: 100,
			newest_first: true
		};
		return call("GET /v1/admin/audit/find", { query });
	};
};
var Filters = ({ team, onFind }) => {
	const [actor, other, subject, command] = [
		useText(),
		useText(),
		useText(),
		useText()
	];
	const [from, until] = [useText(), useText()];
	const find = (event) => {
		event.preventDefault();
		onFind({
			actor: (actor.value === OTHER ? other.value.trim() : actor.value) || void 0,
			subject: subject.value.trim() || void 0,
			command: command.value || void 0,
			from: beginningOf(from.value),
			to: endOf(until.value)
		});
	};
	const all = {
		value: "",
		text: t$16("only_all")
	};
	const actors = [...team.map(({ account_id: value, name }) => ({
		value,
		text: name ?? shortOf(value)
	})), ...[
		"system",
		"anyone",
		OTHER
	].map((value) => ({
		value,
		text: t$16(`actor_${value}`)
	}))];
	const commands = Object.keys(en$1).map((value) => ({
		value,
		text: commandName(value)
	})).sort((a, b) => a.text.localeCompare(b.text));
	return a("form", {
		class: "fields audit",
		onSubmit: find,
		children: [
			a(Until$1, {
				value: from,
				label: t$16("period_from"),
				least: ""
			}),
			a(Until$1, {
				value: until,
				least: from.value
			}),
			a(Choose$1, {
				label: t$16("actor"),
				value: actor,
				options: [all, ...actors]
			}),
			actor.value === OTHER && a(Field, {
				label: t$16("id"),
				value: other,
				placeholder: "acc_…"
			}),
			a(Choose$1, {
				label: t$16("command"),
				value: command,
				options: [all, ...commands]
			}),
			a(Field, {
				label: t$16("number_or_id"),
				value: subject,
				autocomplete: "off"
			}),
			a(Submit, {
				kind: "plain",
				icon: "search",
				children: t$16("find")
			})
		]
	});
};
var commandName = (name) => t$11.find(name) ?? name.replaceAll("_", " ");
var verdictOf = ({ verdict }) => {
	const known = VERDICTS.find((one) => one === verdict);
	if (known) return a(Badge, {
		kind: known === "yes" ? "good" : "plain",
		children: t$16(`verdict_${known}`)
	});
	return a($, { children: [
		a(Badge, {
			kind: "bad",
			children: t$16("verdict_no")
		}),
		" ",
		a("code", { children: verdict })
	] });
};
var Audit = () => {
	const asked = useSignal({
		turn: 0,
		filter: {}
	});
	const rows = useRows(`${asked.value.turn}`, searchOf(asked.value.filter));
	const team = useRows("roles", () => call("GET /v1/admin/roles")).all?.filter(({ holds }) => holds) ?? [];
	useRestaurants();
	const find = (filter) => {
		asked.value = {
			turn: asked.value.turn + 1,
			filter
		};
	};
	return a("div", {
		class: "stack",
		children: [
			a(Shown, {
				name: "audit",
				read: () => answer("GET /v1/admin/audit/head"),
				children: ({ index, at, hash }) => a("details", {
					class: "card",
					children: [
						a("summary", { children: t$16("last_entry") }),
						a(Facts, { of: [[t$16("entry"), `${index} · ${date(at)}, ${time(at)}`], [t$16("seal"), a("code", { children: hash }, "seal")]] }),
						a("p", {
							class: "soft small",
							children: t$16("audit_more")
						})
					]
				})
			}),
			a(Filters, {
				team,
				onFind: find
			}),
			a(Tabled, {
				label: t$16("audit"),
				of: rows,
				keyOf: ({ index }) => `${index}`,
				empty: {
					icon: "shield",
					title: t$16("no_entries"),
					text: t$16("widen_search")
				},
				columns: [
					{
						text: t$16("command"),
						width: 1.8,
						show: ({ command }) => a("b", { children: commandName(command) })
					},
					{
						text: t$16("when"),
						width: 1.6,
						show: ({ at }) => `${date(at)}, ${time(at)}`
					},
					{
						text: t$16("actor"),
						show: ({ actor }) => linkOf(actor, team)
					},
					{
						text: t$16("subject"),
						show: ({ subject }) => subject?.split(" ").map((id) => linkOf(id, team))
					},
					{
						text: t$16("reason"),
						width: 1.5,
						show: ({ reason }) => reason && a("bdi", { children: reason })
					},
					{
						text: t$16("verdict"),
						show: verdictOf
					},
					{
						text: t$16("entry"),
						width: "6rem",
						number: true,
						show: ({ index }) => index
					}
				]
			})
		]
	});
};
// src/desk/city/restaurant-choice.tsx
var OFFERED = 12;
var RestaurantChoice = ({ chosen, ...group }) => {
	const words = useText();
	const rows = useRows("restaurants", async () => ({ data: await restaurants("fresh") }));
	return a(Listed, {
		of: rows,
		empty: {
			icon: "pot",
			title: t$19("no_restaurants"),
			text: group.problem
		},
		children: (all) => {
			const found = all.filter((one) => like(`${one.name} ${one.address}`, words.value));
			const offered = found.slice(0, OFFERED);
			const options = all.filter((one) => offered.includes(one) || chosen.includes(one.restaurant_id)).map(({ restaurant_id: value, name, address }) => ({
				value,
				text: a("bdi", { children: name }),
				detail: address
			}));
			return a($, { children: [
				all.length > OFFERED && a(Field, {
					label: t$19("find_restaurant"),
					icon: "search",
					type: "search",
					value: words
				}),
				a(AnyOf, {
					...group,
					label: t$19("restaurants"),
					values: chosen,
					options
				}),
				found.length === 0 && a("p", {
					class: "soft",
					children: t$19("nothing_found", { text: words.value })
				})
			] });
		}
	});
};
// src/desk/city/coupon.tsx
var LIMITS$2 = [
	"minimum",
	"per_person",
	"total",
	"budget"
];
var NEW = {
	code: "",
	gives: { percent: { millionths: 1e5 } },
	per_person: 1
};
var termsOf = (coupon) => {
	const { coupon_id, spent, used, version, restaurant_id, locked, ...terms } = coupon;
	return terms;
};
var kindOf$1 = ({ gives }) => gives === "free_delivery" ? gives : "fixed" in gives ? "fixed" : "percent";
var FIRST$1 = {
	percent: { percent: { millionths: 1e5 } },
	fixed: { fixed: { amount: 500 } },
	free_delivery: "free_delivery"
};
var lacksPayer = ({ payer, restaurants = [], disabled }) => payer === "restaurant" && restaurants.length === 0 && !disabled;
var CouponDeed = ({ coupon, onDone }) => {
	const { value: draft } = useSignal(new Draft(coupon ? termsOf(coupon) : NEW, coupon?.version ?? 0));
	const change = async (id, body) => {
		const headers = { "If-Match": `"${draft.version}"` };
		try {
			await call("PATCH /v1/admin/coupons/{id}", {
				path: { id },
				body,
				headers
			});
		} catch (error) {
			if (isRefused(error, "version_changed")) {
				const now = await call("GET /v1/admin/coupons/{id}", { path: { id } });
				draft.arrive(termsOf(now), now.version);
			}
			throw error;
		}
	};
	const save = async (key) => {
		const body = draft.value.peek();
		if (coupon) await change(coupon.coupon_id, body);
		else await call("POST /v1/admin/coupons", {
			body,
			key
		});
		await onDone();
	};
	return a(Deed, {
		title: coupon ? coupon.code : t$16("add_coupon"),
		act: coupon ? t$16("change") : t$16("add_coupon"),
		done: t$16("coupon_saved"),
		words: SETTING_WORDS,
		waits: draft.value.value.code.length < 3 || lacksPayer(draft.value.value),
		onDo: save,
		children: [
			a(Others, { of: draft.others.value }),
			a(Named, { draft }),
			a(Fields, {
				of: draft.value.value,
				names: LIMITS$2,
				onChange: (members) => draft.set(members)
			}),
			a(Bounds, {
				draft,
				isOld: coupon !== void 0
			})
		]
	});
};
var Named = ({ draft }) => {
	const terms = draft.value.value;
	const code = useText();
	const from = useText();
	const until = useText();
	y(() => {
		code.value = terms.code;
		from.value = dayOf(terms.from);
		until.value = lastDayOf(terms.until);
	}, [draft.others.value]);
	const read = () => draft.set({ code: code.value.trim() });
	return a($, { children: [
		a(Field, {
			label: t$16("code"),
			value: code,
			hint: t$16("code_hint"),
			maxLength: 40,
			invalid: /[^\p{L}\p{N}_-]/u.test(code.value.trim()) ? t$16("code_hint") : void 0,
			onInput: read
		}),
		a(OneOf, {
			chips: true,
			label: t$16("gives"),
			value: kindOf$1(terms),
			options: [
				"percent",
				"fixed",
				"free_delivery"
			].map((value) => ({
				value,
				text: say("gives", value)
			})),
			onChange: (kind) => draft.set({ gives: FIRST$1[kind] })
		}),
		a(Worth, {
			terms,
			onChange: (gives) => draft.set({ gives })
		}),
		a(Until$1, {
			value: from,
			label: t$16("from_day"),
			least: "",
			onInput: () => draft.set({ from: beginningOf(from.value) })
		}),
		a(Until$1, {
			value: until,
			least: from.value,
			onInput: () => draft.set({ until: endOf(until.value) })
		})
	] });
};
var Bounds = ({ draft, isOld }) => {
	const { first_order: isFirst, payer, disabled: isOff } = draft.value.value;
	return a($, { children: [
		a(Switch, {
			label: t$16("first_order"),
			on: isFirst ?? false,
			onChange: (first_order) => draft.set({ first_order })
		}),
		a(Switch, {
			label: t$16("public_coupon"),
			on: draft.value.value.public ?? false,
			onChange: (on) => draft.set({ public: on })
		}),
		a(OneOf, {
			chips: true,
			label: t$16("payer"),
			value: payer ?? "platform",
			options: ["platform", "restaurant"].map((value) => ({
				value,
				text: say("fault", value)
			})),
			onChange: (who) => draft.set({ payer: who })
		}),
		a(RestaurantChoice, {
			chosen: draft.value.value.restaurants ?? [],
			hint: t$16(payer === "restaurant" ? "paying_restaurants" : "any_restaurant"),
			problem: lacksPayer(draft.value.value) ? t$16("paying_restaurants") : void 0,
			onChange: (restaurants) => draft.set({ restaurants })
		}),
		isOld && a(Switch, {
			label: t$16("switched_off"),
			on: isOff ?? false,
			onChange: (disabled) => draft.set({ disabled })
		})
	] });
};
var Worth = ({ terms: { gives }, onChange }) => {
	if (gives === "free_delivery") return null;
	if ("fixed" in gives) return a(Fields, {
		of: gives.fixed,
		names: ["amount"],
		onChange: ({ amount = 0 }) => onChange({ fixed: { amount } })
	});
	return a(Fields, {
		of: gives.percent,
		names: ["millionths", "up_to"],
		onChange: (members) => onChange({ percent: {
			...gives.percent,
			...members
		} })
	});
};
// src/desk/city/coupons.tsx
var amount$1 = (value) => money({
	amount: value,
	currency: city().value?.currency ?? "EUR"
});
var givesOf = ({ gives }) => {
	if (gives === "free_delivery") return t$16("free_delivery");
	if ("fixed" in gives) return amount$1(gives.fixed.amount);
	const { millionths, up_to: most } = gives.percent;
	const share = taxRate(millionths);
	return most ? t$16("up_to", {
		share,
		amount: amount$1(most)
	}) : share;
};
var stateOf$2 = ({ disabled, until, from }) => {
	const now = Date.now();
	if (disabled) return a(Badge, { children: t$16("is_off") });
	if (until && Date.parse(until) < now) return a(Badge, { children: t$16("is_over") });
	if (from && Date.parse(from) > now) return a(Badge, {
		kind: "warm",
		children: date(from)
	});
	return a(Badge, {
		kind: "good",
		children: t$16("is_good")
	});
};
var placesOf = ({ restaurants: ids = [] }) => ids.length > 3 ? count(ids.length) : ids.map((id) => nameOf$5(id)).join(", ") || t$16("only_all");
var Coupons = () => {
	useRestaurants();
	const rows = useRows("coupons", (cursor) => call("GET /v1/admin/coupons", { query: {
		cursor,
		limit: 100
	} }));
	const again = () => rows.again();
	useTold({ types: ["coupon.put"] }, again);
	const columns = [
		{
			text: t$16("code"),
			show: ({ code }) => a("b", { children: code })
		},
		{
			text: t$16("gives"),
			width: 1.5,
			show: givesOf
		},
		{
			text: t$16("restaurants"),
			width: 1.5,
			show: placesOf
		},
		{
			text: t$16("payer"),
			show: ({ payer }) => say("fault", payer ?? "platform")
		},
		{
			text: t$16("state"),
			show: stateOf$2
		},
		{
			text: t$16("used"),
			number: true,
			show: ({ used, total }) => total ? `${count(used)} / ${count(total)}` : count(used)
		},
		{
			text: t$16("cost"),
			number: true,
			show: ({ spent }) => money(spent)
		}
	];
	if (may("operator")) columns.push({
		text: t$16("change"),
		acts: true,
		show: (coupon) => a(Button, {
			label: `${t$16("change")}: ${coupon.code}`,
			onPress: () => openOver(a(CouponDeed, {
				coupon,
				onDone: again
			})),
			children: t$16("change")
		})
	});
	const add = may("operator") && a(Button, {
		icon: "add",
		onPress: () => openOver(a(CouponDeed, { onDone: again })),
		children: t$16("add_coupon")
	});
	return a("div", {
		class: "stack",
		children: [add && a("div", { children: add }), a(Tabled, {
			label: t$16("coupons"),
			of: rows,
			columns,
			keyOf: ({ coupon_id }) => coupon_id,
			empty: {
				icon: "receipt",
				title: t$16("no_coupons"),
				text: t$16("no_coupons_more")
			}
		})]
	});
};
// src/core/texts/vehicles/index.ts
var v = speakLoaded("vehicles");
// src/desk/city/dispatch.tsx
var SWITCHES = ["refuse_without_courier", "road_fees"];
var VEHICLES = [
	"foot",
	"bicycle",
	"scooter",
	"car"
];
var LIMITS$1 = [
	[
		"orders",
		1,
		4
	],
	[
		"portions",
		1,
		1e4
	],
	[
		"to_restaurant_m",
		100,
		5e4
	],
	[
		"to_door_m",
		100,
		5e4
	]
];
var DispatchPage = () => a(Terms, {
	read: () => call("GET /v1/admin/dispatch"),
	put: (asked) => call("PUT /v1/admin/dispatch", asked),
	children: (draft, isFixed) => a($, { children: [
		a("div", {
			class: "card stack",
			children: SWITCHES.map((name) => a(Switch, {
				label: say("field", name),
				detail: say("hint", name),
				on: draft.value.value[name],
				disabled: isFixed,
				onChange: (on) => draft.set({ [name]: on })
			}, name))
		}),
		a("p", {
			class: "soft",
			children: [
				v("portion"),
				" ",
				say("hint", "vehicles")
			]
		}),
		VEHICLES.map((vehicle) => a("section", {
			class: "card fields",
			"aria-label": say("field", vehicle),
			children: [a("h2", {
				class: "all",
				children: say("field", vehicle)
			}), LIMITS$1.map(([name, least, most]) => a(NumberField, {
				label: say("field", name),
				unit: unitOf(name),
				value: draft.value.value[vehicle][name],
				least,
				most,
				disabled: isFixed,
				onChange: (value) => draft.set({ [vehicle]: {
					...draft.value.peek()[vehicle],
					[name]: value
				} })
			}, name))]
		}, vehicle))
	] })
});
// src/core/time/week.ts
var DAYS = [
	"monday",
	"tuesday",
	"wednesday",
	"thursday",
	"friday",
	"saturday",
	"sunday"
];
var dayName = (day, language) => {
	const date = new Date(Date.UTC(2024, 0, 1 + DAYS.indexOf(day)));
	return new Intl.DateTimeFormat(language, {
		weekday: "long",
		timeZone: "UTC"
	}).format(date);
};
// src/desk/city/week.tsx
var FIRST = Date.UTC(2024, 0, 1, 12);
var RANGE = /^([01]?\d|2[0-3]):[0-5]\d-(([01]?\d|2[0-3]):[0-5]\d|24:00)$/;
var Week = ({ value, onChange }) => a("div", {
	class: "weekdays",
	children: DAYS.map((day, at) => a(Day, {
		name: new Intl.DateTimeFormat(language.value, {
			weekday: "short",
			timeZone: "UTC"
		}).format(FIRST + at * 864e5),
		ranges: value[day] ?? [],
		onChange: (ranges) => onChange({
			...value,
			[day]: ranges.length > 0 ? ranges : void 0
		})
	}, day))
});
var rangesIn = (text) => text.replace(/\s*[–-]\s*/g, "-").replace(/\b\d:/g, "0$&").split(/[,;\s]+/).filter(Boolean);
var isValid = (text) => rangesIn(text).every((range) => RANGE.test(range));
var Day = ({ name, ranges, onChange }) => {
	const typed = useSignal(ranges.join(", "));
	const there = ranges.join();
	y(() => {
		if (rangesIn(typed.peek()).join() !== there) typed.value = there.replaceAll(",", ", ");
	}, [there]);
	return a(Field, {
		label: name,
		value: typed,
		placeholder: "18:00-22:00",
		autocomplete: "off",
		invalid: !isValid(typed.value) ? t$16("no_hours") : void 0,
		onInput: (text) => {
			if (isValid(text)) onChange(rangesIn(text));
		}
	});
};
// src/desk/city/fees.tsx
var WAY = [
	"base",
	"included_m",
	"per_100m",
	"free_from"
];
var FeesPage = () => a(Terms, {
	about: t$16("fees_about"),
	read: () => call("GET /v1/admin/fees"),
	put: async (asked) => (await answer("PUT /v1/admin/fees", asked)).value,
	children: (draft, isFixed) => {
		const { delivery = {}, peaks = [], ...fees } = draft.value.value;
		return a("div", {
			class: "card fields",
			children: [
				a("h3", { children: t$16("way_fee") }),
				a("p", {
					class: "all soft small",
					children: t$16("zones_have_fees")
				}),
				a(Fields, {
					of: delivery,
					names: WAY,
					disabled: isFixed,
					onChange: (members) => draft.set({ delivery: {
						...delivery,
						...members
					} })
				}),
				a("h3", { children: t$16("platform_fee") }),
				a(Fields, {
					of: fees,
					names: [
						"service",
						"service_millionths",
						"service_at_most",
						"small_below",
						"small_fee",
						"bag"
					],
					disabled: isFixed,
					onChange: (members) => draft.set(members)
				}),
				a("h3", { children: t$16("peaks") }),
				a(Peaks, {
					peaks,
					isFixed,
					onChange: (peaks) => draft.set({ peaks })
				})
			]
		});
	}
});
var Peaks = ({ peaks, isFixed, onChange }) => {
	const { current: keys } = _([]);
	while (keys.length < peaks.length) keys.push((keys.at(-1) ?? 0) + 1);
	const remove = (at) => {
		keys.splice(at, 1);
		onChange(peaks.toSpliced(at, 1));
	};
	return a($, { children: [peaks.map((peak, at) => a("fieldset", {
		class: "all peak",
		disabled: isFixed,
		children: [
			a("legend", {
				class: "heard",
				children: t$16("peaks")
			}),
			a(NumberField, {
				label: say("field", "factor_millionths"),
				unit: "factor",
				value: peak.factor_millionths,
				onChange: (factor) => onChange(peaks.with(at, {
					...peak,
					factor_millionths: factor ?? 1e6
				}))
			}),
			a(Week, {
				value: peak.hours,
				onChange: (hours) => onChange(peaks.with(at, {
					...peak,
					hours
				}))
			}),
			!isFixed && a(Button, {
				kind: "quiet",
				onPress: () => remove(at),
				children: t$16("remove")
			})
		]
	}, keys[at])), !isFixed && a(Button, {
		icon: "add",
		onPress: () => onChange([...peaks, {
			hours: {},
			factor_millionths: 125e4
		}]),
		children: t$16("add_peak")
	})] });
};
// src/desk/city/holidays.tsx
var HolidaysPage = () => a(Terms, {
	read: () => call("GET /v1/admin/holidays"),
	put: async (asked) => (await answer("PUT /v1/admin/holidays", asked)).value,
	children: (draft, isFixed) => {
		const { holidays } = draft.value.value;
		const put = (days) => draft.set({ holidays: [...new Set(days)].sort((a, b) => a.localeCompare(b)) });
		return a($, { children: [!isFixed && a(Add, { onAdd: (day) => put([...holidays, day]) }), holidays.length === 0 ? a("p", {
			class: "soft",
			children: t$16("no_holidays")
		}) : a(Rows, { children: holidays.map((day) => a(Row, {
			title: date(beginningOf(day) ?? day),
			end: !isFixed && a(Button, {
				kind: "quiet",
				label: `${t$16("remove")}: ${day}`,
				onPress: () => put(holidays.filter((one) => one !== day)),
				children: t$16("remove")
			})
		}, day)) })] });
	}
});
var Add = ({ onAdd }) => {
	const day = useText();
	const add = () => {
		if (day.value) onAdd(day.value);
		day.value = "";
	};
	return a("div", {
		class: "side wrap end",
		children: [a(Field, {
			label: t$16("day"),
			type: "date",
			value: day,
			invalid: faultOfDay(day.value)
		}), a(Button, {
			saves: true,
			icon: "add",
			onPress: add,
			disabled: !day.value,
			children: t$16("add")
		})]
	});
};
// src/core/texts/desk-cities/index.ts
var t$10 = speakLoaded("desk-cities");
// src/desk/parts/server-text.tsx
var ServerText = ({ of }) => {
	const lines = of.flatMap((text) => text ? a("p", {
		lang: "en",
		children: text
	}, text) : []);
	if (lines.length === 0 || language.value === "en") return a($, { children: lines });
	return a("details", { children: [a("summary", { children: t$19("server_text") }), lines] });
};
// src/desk/city/cold.tsx
var ColdStorage = ({ of }) => {
	const problems = [of.problem, of.node_problem];
	const holds = t$16("cold_holds", {
		days: count(of.after_days),
		orders: count(of.stored.orders),
		size: count(of.bytes / 1e6, 1)
	});
	return a("section", {
		class: "card side wrap",
		children: [a("div", {
			class: "grow",
			children: [
				a("h2", { children: t$16("cold") }),
				a("p", {
					class: "soft",
					children: [of.places.length > 0 ? holds : t$16("cold_none"), of.moved_at && ` ${t$16("cold_moved_at", { date: date(of.moved_at) })}`]
				}),
				a(ServerText, { of: problems })
			]
		}), problems.some(Boolean) && a(Badge, {
			kind: "bad",
			children: t$16("cold_fails")
		})]
	});
};
// src/desk/city/nodes.tsx
var LOOK_MS$6 = 5e3;
var settled = (promise) => promise.catch(() => void 0);
var look = async () => {
	const first = await call("GET /v1/admin/cluster");
	const level = await call("GET /v1/admin/cluster/level");
	const ask = (node) => settled(call("GET /v1/admin/cluster", {
		query: { node },
		within_ms: 3e3
	}));
	const statuses = await Promise.all(first.members.map(({ id }) => id === first.node_id ? first : ask(id)));
	const urls = [...new Set([location.origin, ...!hasCities() && city().value?.nodes || []])];
	const healths = await Promise.all(urls.map(healthOf));
	const leader = statuses.find((status) => status?.role === "leader");
	return {
		nodes: first.members.map((member, at) => {
			const own = statuses[at];
			const atLeader = leader?.members.find(({ id }) => id === member.id);
			const unseen = member.id === first.leader_id ? "leader" : member.voter ? "follower" : "learner";
			return {
				id: member.id,
				address: member.http_addr,
				role: own?.role ?? unseen,
				lag: atLeader?.lag,
				region: member.region,
				round_trip_ms: atLeader?.round_trip_ms,
				own,
				health: healths.find((health) => health?.node_id === member.id),
				level: level.members.find(({ id }) => id === member.id)
			};
		}),
		level,
		cold: await settled(call("GET /v1/admin/cold"))
	};
};
var Nodes = () => {
	const seen = useSignal(void 0);
	const problem = useSignal(void 0);
	const load = async () => {
		try {
			seen.value = await look();
			problem.value = void 0;
		} catch (error) {
			problem.value = said(error);
		}
	};
	y(() => void load(), []);
	useNow(LOOK_MS$6, load);
	if (!seen.value) return problem.value ? a(Empty, {
		icon: "alert",
		title: problem.value
	}) : a(Skeleton, {});
	return a($, { children: [problem.value && a("p", {
		class: "problem",
		children: problem.value
	}), a(NodesView, {
		of: seen.value,
		onDone: load
	})] });
};
var NodesView = ({ of, onDone }) => {
	const { nodes, level, cold } = of;
	return a("div", {
		class: "stack apart",
		children: [
			a("section", {
				class: "card side wrap",
				children: [a("div", {
					class: "grow",
					children: [
						a("h2", { children: t$16("level", { level: `${level.level}` }) }),
						a("p", {
							class: "soft",
							children: [level.held && `${t$16("held")} `, level.rises_at ? t$16("rises_at", {
								date: date(level.rises_at),
								time: time(level.rises_at)
							}) : level.waits_for && t$16("waits_for")]
						}),
						a(ServerText, { of: [level.waits_for] })
					]
				}), may("operator") && a($, { children: [a(Button, {
					onPress: () => openOver(a(HoldDeed, {
						hold: !level.held,
						onDone
					})),
					children: t$16(level.held ? "release" : "hold")
				}), a(Button, {
					onPress: () => openOver(a(LeadDeed, {
						nodes,
						onDone
					})),
					children: t$16("transfer")
				})] })]
			}),
			a("ul", {
				class: "columns",
				children: nodes.map((node) => a("li", { children: a(Node, { of: node }) }, node.id))
			}),
			cold && a(ColdStorage, { of: cold })
		]
	});
};
var missingAt = (health) => health?.standby && health.missing?.length === 1 ? [] : health?.missing ?? [];
var stateOf$1 = ({ own, health, level }) => {
	if (!own && !health && !level?.answers) return a(Badge, {
		kind: "bad",
		children: t$16("no_answer")
	});
	if (health && !health.ready && (!health.standby || missingAt(health).length > 0)) return a(Badge, {
		kind: "bad",
		children: t$16("not_ready")
	});
	if (health?.warnings?.length) return a(Badge, {
		kind: "warm",
		children: t$16("ready_but")
	});
	return a(Badge, {
		kind: "good",
		children: t$16("ready")
	});
};
var Node = ({ of }) => {
	const { id, address, role, region, round_trip_ms: trip, lag, own, health, level } = of;
	const complaints = [...missingAt(health), ...health?.warnings ?? []];
	return a("article", {
		class: "card stack",
		children: [
			a("header", {
				class: "side wrap",
				children: [
					a("h3", {
						class: "grow",
						children: t$16("node", { id: `${id}` })
					}),
					a(Badge, {
						kind: role === "leader" ? "good" : "plain",
						children: role === "learner" ? t$10("standby") : say("node", role)
					}),
					stateOf$1(of)
				]
			}),
			role === "learner" && a("p", {
				class: "soft",
				children: t$10("standby_hint")
			}),
			complaints.length > 0 && a("div", {
				class: "note",
				children: a(ServerText, { of: complaints })
			}),
			a(Facts, { of: [
				[t$16("address"), address],
				[t$10("region"), region],
				[t$10("round_trip"), region && trip != null && `${count(trip)} ms`],
				[t$16("release_name"), level?.release],
				[t$16("supports"), level?.supported_level],
				[t$16("lag"), lag != null && count(lag)],
				[t$16("applied"), own && count(own.applied)],
				[t$16("index_at"), own && count(own.derived)],
				[t$16("test_only"), health?.test_only?.[0] && a(ServerText, { of: health.test_only }, "tests")]
			] })
		]
	});
};
var HoldDeed = ({ hold, onDone }) => a(Deed, {
	title: t$16(hold ? "hold" : "release"),
	what: t$16(hold ? "hold_what" : "release_what"),
	act: t$16(hold ? "hold" : "release"),
	done: t$16("decided"),
	onDo: async () => {
		await call("PUT /v1/admin/cluster/level/hold", { body: { hold } });
		await onDone();
	}
});
var LeadDeed = ({ nodes, onDone }) => {
	const next = nodes.filter(({ role, own }) => role === "follower" && own).toSorted((a, b) => (a.lag ?? 0) - (b.lag ?? 0))[0];
	return a(Deed, {
		title: t$16("transfer"),
		what: next ? t$16("transfer_what", { id: `${next.id}` }) : t$16("transfer_none"),
		act: t$16("transfer"),
		done: t$16("decided"),
		waits: !next,
		onDo: async () => {
			await call("POST /v1/admin/cluster/transfer", { body: { to: next?.id } });
			await onDone();
		}
	});
};
// src/desk/city/policy.tsx
var NAMES$5 = [
	"late_cancel_ms",
	"no_courier_cancel_ms",
	"commission_back_millionths",
	"courier_loss_millionths",
	"tip_limit_millionths"
];
var PolicyPage = () => a(Terms, {
	read: () => call("GET /v1/admin/policy"),
	put: async (asked) => (await answer("PUT /v1/admin/policy", asked)).value,
	children: (draft, isFixed) => a("div", {
		class: "card fields",
		children: a(Fields, {
			of: draft.value.value,
			names: NAMES$5,
			disabled: isFixed,
			onChange: (members) => draft.set(members)
		})
	})
});
// src/desk/city/ranking.tsx
var NAMES$4 = [
	"rating_millionths",
	"half_score_m",
	"name_millionths",
	"cuisine_millionths",
	"restaurant_name_millionths",
	"description_millionths",
	"area_millionths",
	"concept_millionths",
	"prefix_millionths",
	"joined_millionths",
	"one_typo_millionths",
	"two_typos_millionths"
];
var RankingPage = () => a(Terms, {
	about: t$16("ranking_about"),
	read: () => call("GET /v1/admin/search/weights"),
	put: (asked) => call("PUT /v1/admin/search/weights", asked),
	children: (draft, isFixed) => a("div", {
		class: "card fields",
		children: a(Fields, {
			of: draft.value.value,
			names: NAMES$4,
			disabled: isFixed,
			onChange: (members) => draft.set(members)
		})
	})
});
// src/desk/city/rules.tsx
var LIMITS = [
	"review_from",
	"deny_from",
	"review_s"
];
var Rules = () => {
	const draft = useSignal(void 0);
	const problem = useSignal(void 0);
	const load = async () => {
		try {
			const { set, version } = await call("GET /v1/admin/fraud/rules");
			if (draft.value) draft.value.arrive(set, version);
			else draft.value = new Draft(set, version);
		} catch (error) {
			problem.value = said(error);
		}
	};
	y(() => void load(), []);
	useTold({ types: ["fraud.rules_changed"] }, load);
	if (!draft.value) return problem.value ? a("p", {
		class: "problem",
		children: problem.value
	}) : a(Skeleton, {});
	return a(RulesView, {
		draft: draft.value,
		onOld: load
	});
};
var RulesView = ({ draft, onOld }) => {
	const { value: set } = draft.value;
	const isFixed = !may("operator");
	return a("div", {
		class: "terms",
		children: [
			a(Others, { of: draft.others.value }),
			a("section", {
				class: "card fields",
				children: [
					a(OneOf, {
						label: t$16("mode"),
						value: set.mode,
						options: ["shadow", "enforce"].map((value) => ({
							value,
							text: say("mode", value),
							detail: say("mode_more", value),
							disabled: isFixed
						})),
						onChange: (mode) => draft.set({ mode })
					}),
					a(OneOf, {
						label: t$16("unreviewed"),
						value: set.unreviewed,
						options: ["cancel", "release"].map((value) => ({
							value,
							text: say("unreviewed", value),
							disabled: isFixed
						})),
						onChange: (unreviewed) => draft.set({ unreviewed })
					}),
					a(Fields, {
						of: set,
						names: LIMITS,
						disabled: isFixed,
						onChange: (members) => draft.set(members)
					})
				]
			}),
			a(RuleList, {
				rules: set.rules,
				isFixed,
				onChange: (rules) => draft.set({ rules })
			}),
			draft.isChanged && a("footer", {
				class: "foot side wrap",
				children: [
					a("p", {
						class: "grow",
						children: t$16("not_saved")
					}),
					a(Button, {
						kind: "quiet",
						onPress: () => draft.reset(),
						children: t$16("take_back")
					}),
					a(Button, {
						kind: "main",
						onPress: () => openOver(a(RulesDeed, {
							draft,
							onOld
						})),
						children: t$16("put_in_force")
					})
				]
			})
		]
	}, draft.resets.value);
};
var RuleList = ({ rules, isFixed, onChange }) => {
	const change = (rule, members) => onChange(rules.map((one) => one === rule ? {
		...one,
		...members
	} : one));
	return a("div", {
		class: "cards",
		children: rules.map((rule, at) => a("fieldset", {
			class: "card rule",
			disabled: isFixed,
			children: [
				a("legend", {
					class: "strong",
					children: [say("signal", rule.signal), rule.signal.endsWith("permille") && " (‰)"]
				}),
				a(NumberField, {
					label: say("field", "at_least"),
					unit: rule.signal === "new_account_total" ? "money" : "count",
					value: rule.at_least,
					least: 1,
					onChange: (value) => change(rule, { at_least: value ?? 1 })
				}),
				a(NumberField, {
					label: say("field", "points"),
					unit: "count",
					value: rule.points,
					least: 1,
					onChange: (value) => change(rule, { points: value ?? 1 })
				})
			]
		}, `${rule.signal}${at}`))
	});
};
var RulesDeed = ({ draft, onOld }) => {
	const reason = useText();
	const effect = useSignal(t$16("put_what"));
	const ask = async (dry_run) => {
		const headers = { "If-Match": `"${draft.version}"` };
		const query = {
			dry_run,
			reason: reason.value || void 0
		};
		const body = draft.value.peek();
		try {
			return await call("PUT /v1/admin/fraud/rules", {
				headers,
				query,
				body
			});
		} catch (error) {
			if (isRefused(error, "version_changed")) await onOld();
			throw error;
		}
	};
	y(() => {
		ask(true).then(({ dry_run: tried }) => {
			if (!tried) return;
			const { orders, now, then } = tried;
			effect.value = t$16("rules_would", {
				count: orders,
				review: count(now.review),
				deny: count(now.deny),
				reviewed: count(then.review),
				denied: count(then.deny)
			});
		}, (error) => {
			effect.value = said(error, SETTING_WORDS);
		});
	}, []);
	return a(Deed, {
		title: t$16("put_in_force"),
		what: effect.value,
		act: t$16("put_in_force"),
		done: t$16("in_force"),
		words: SETTING_WORDS,
		waits: !reason.value.trim(),
		onDo: async () => {
			await ask(false);
			draft.others.value = [];
			await onOld();
		},
		children: a(Reason$1, { value: reason })
	});
};
// src/desk/city/settings.tsx
var GROUPS = {
	money: [
		"commission_millionths",
		"claim_answer_ms",
		"claim_limit",
		"tip_ms"
	],
	couriers: [
		"courier_base",
		"courier_per_km",
		"callout_fee",
		"offer_ms"
	],
	orders: [
		"quote_ms",
		"pay_by_ms",
		"accept_ms",
		"substitution_ms",
		"no_courier_ms",
		"pin_from"
	],
	alerts: [
		"alert_push_ms",
		"alert_sms_ms",
		"alert_call_ms",
		"alert_operators_ms"
	]
};
var SettingsPage = () => a(Terms, {
	read: () => call("GET /v1/admin/settings"),
	put: async (asked) => (await answer("PUT /v1/admin/settings", asked)).value,
	children: (draft, isFixed) => a("div", {
		class: "card fields",
		children: Object.entries(GROUPS).map(([name, names]) => [a("h3", { children: say("group", name) }, name), a(Fields, {
			of: draft.value.value,
			names,
			disabled: isFixed,
			onChange: (members) => draft.set(members)
		}, `${name}s`)])
	})
});
// src/desk/city/taxes.tsx
var STANDARD = "standard";
var ALL$1 = 1e6;
var nameOf$3 = (name) => name === STANDARD ? t$16("standard_class") : name;
var TaxesPage = () => a(Terms, {
	about: t$16("taxes_about"),
	read: () => call("GET /v1/admin/taxes"),
	put: async (asked) => (await answer("PUT /v1/admin/taxes", asked)).value,
	children: (draft, isFixed) => {
		const { included, classes, fees_class: ofFees = STANDARD } = draft.value.value;
		const names = [...new Set([STANDARD, ...Object.keys(classes)])];
		const setRate = (name, rate) => draft.set({ classes: {
			...draft.value.peek().classes,
			[name]: rate
		} });
		const remove = (name) => {
			const { [name]: _, ...rest } = classes;
			draft.set({
				classes: rest,
				fees_class: ofFees === name ? STANDARD : ofFees
			});
		};
		return a("div", {
			class: "card fields",
			children: [
				a("div", {
					class: "all",
					children: a(Switch, {
						label: t$16("tax_included"),
						detail: t$16("tax_included_more"),
						on: included,
						disabled: isFixed,
						onChange: (on) => draft.set({ included: on })
					})
				}),
				names.map((name) => a("div", {
					class: "side rate",
					children: [a("div", {
						class: "grow",
						children: a(NumberField, {
							label: nameOf$3(name),
							most: ALL$1,
							hint: t$16(name === STANDARD ? "standard_hint" : "class_hint"),
							unit: "percent",
							value: classes[name],
							disabled: isFixed,
							onChange: (rate) => setRate(name, rate ?? 0)
						})
					}), !isFixed && name !== STANDARD && a(Button, {
						icon: "close",
						label: `${t$16("remove")}: ${name}`,
						onPress: () => remove(name)
					})]
				}, name)),
				!isFixed && a("div", {
					class: "all",
					children: a(Button, {
						icon: "add",
						onPress: () => openOver(a(AddRate, {
							taken: names,
							onAdd: setRate
						})),
						children: t$16("new_class")
					})
				}),
				a("div", {
					class: "all",
					children: a(OneOf, {
						chips: true,
						label: t$16("fees_class"),
						hint: t$16("fees_class_hint"),
						value: ofFees,
						options: names.map((name) => ({
							value: name,
							text: `${nameOf$3(name)} · ${taxRate(classes[name] ?? 0)}`,
							disabled: isFixed
						})),
						onChange: (name) => draft.set({ fees_class: name })
					})
				})
			]
		});
	}
});
var AddRate = ({ taken, onAdd }) => {
	const name = useText(taken.length === 1 ? t$16("drinks") : "");
	const rate = useSignal(null);
	const isTaken = taken.some((one) => one.toLowerCase() === name.value.trim().toLowerCase());
	return a(Deed, {
		title: t$16("new_class"),
		act: t$16("add"),
		waits: !name.value.trim() || rate.value === null,
		onDo: async () => onAdd(name.value.trim(), rate.value ?? 0),
		children: [a(Field, {
			label: t$16("name"),
			value: name,
			hint: t$16("class_hint"),
			invalid: isTaken ? t$16("own_name") : void 0,
			maxLength: 40,
			autocomplete: "off"
		}), a(NumberField, {
			label: t$16("tax"),
			unit: "percent",
			value: rate.value,
			most: ALL$1,
			onChange: (value) => {
				rate.value = value;
			}
		})]
	});
};
// src/desk/city/corners.ts
var withCorner = (corners, added) => {
	const detours = corners.map((a, at) => {
		const b = corners[(at + 1) % corners.length] ?? a;
		return metresBetween(a, added) + metresBetween(added, b) - metresBetween(a, b);
	});
	const at = detours.indexOf(Math.min(...detours)) + 1;
	return [
		...corners.slice(0, at),
		rounded(added),
		...corners.slice(at)
	];
};
var withMiddle = (corners) => {
	const sides = corners.map((a, at) => metresBetween(a, corners[(at + 1) % corners.length] ?? a));
	const at = sides.indexOf(Math.max(...sides));
	const [a, b] = [corners[at], corners[(at + 1) % corners.length]];
	if (!(a && b)) return corners;
	const [from, to] = [spotOf(a), spotOf(b)];
	const middle = placeOf([(from[0] + to[0]) / 2, (from[1] + to[1]) / 2]);
	return [
		...corners.slice(0, at + 1),
		rounded(middle),
		...corners.slice(at + 1)
	];
};
var square = ({ lat, lng }) => {
	const [high, wide] = [.005, .005 / Math.cos(lat * Math.PI / 180)];
	return [
		{
			lat: lat + high,
			lng: lng - wide
		},
		{
			lat: lat + high,
			lng: lng + wide
		},
		{
			lat: lat - high,
			lng: lng + wide
		},
		{
			lat: lat - high,
			lng: lng - wide
		}
	].map(rounded);
};
var rounded = ({ lat, lng }) => ({
	lat: Number(lat.toFixed(7)),
	lng: Number(lng.toFixed(7))
});
// src/desk/city/zones.tsx
var LEAST = 3;
var ZonesPage = () => {
	const chosen = useSignal(0);
	return a(Terms, {
		about: t$16("zones_about"),
		read: () => call("GET /v1/admin/zones"),
		put: async (asked) => (await answer("PUT /v1/admin/zones", asked)).value,
		children: (draft, isFixed) => a(Editor$1, {
			draft,
			chosen,
			isFixed
		})
	});
};
var Editor$1 = ({ draft, chosen, isFixed }) => {
	const { zones } = draft.value.value;
	const at = Math.min(chosen.value, zones.length - 1);
	const zone = zones[at];
	const put = (changed) => draft.set({ zones: zones.flatMap((one, place) => place === at ? changed ?? [] : one) });
	const fees = useContent("fees", () => answer("GET /v1/admin/fees"));
	const add = () => {
		const area = square(centreOf(zones));
		const name = [t$16("new_zone"), ...zones.map((_, place) => `${t$16("new_zone")} ${place + 2}`)].find((free) => zones.every((one) => one.name !== free)) ?? "";
		draft.set({ zones: [...zones, {
			name,
			area,
			fee: fees.value?.now.delivery ?? {}
		}] });
		chosen.value = zones.length;
		scrollTo(0, 0);
	};
	const choose = (place) => {
		if (!showInvalidField(document.body)) chosen.value = place;
	};
	const taken = zones.filter((one) => one !== zone).map(({ name }) => name);
	return a("div", {
		class: "zones",
		children: [a(ZoneMap, {
			zones,
			at,
			isFixed,
			onChoose: choose,
			onChange: put
		}, zones.length), a("div", {
			class: "stack",
			children: [
				zones.length > 0 && a("ol", {
					class: "rows card",
					children: zones.map(({ name, zone_id }, place) => a("li", { children: a("button", {
						type: "button",
						class: "row",
						"aria-pressed": place === at,
						onClick: () => choose(place),
						children: a("bdi", {
							class: "grow",
							children: name
						})
					}) }, zone_id ?? place))
				}),
				zones.length === 0 && a("p", {
					class: "soft",
					children: t$16("no_zones")
				}),
				!isFixed && a(Button, {
					saves: true,
					icon: "add",
					onPress: add,
					children: t$16("add_zone")
				}),
				zone && a("section", {
					class: "card stack",
					children: [a(ZoneFields, {
						zone,
						taken,
						isFixed,
						onChange: put
					}), !isFixed && a(Button, {
						kind: "bad",
						onPress: () => put(),
						children: t$16("remove_zone")
					})]
				}, `${at}of${zones.length}`)
			]
		})]
	});
};
var centreOf = (zones) => city().value?.centre ?? zones[0]?.area[0] ?? {
	lat: 0,
	lng: 0
};
var ZoneMap = ({ zones, at, isFixed, onChoose, onChange }) => {
	const corner = useSignal(void 0);
	const fit = useSignal(zones.length > 0 ? zones.flatMap(({ area }) => area) : square(centreOf(zones)));
	y(() => {
		corner.value = void 0;
	}, [at]);
	const zone = zones[at];
	const area = zone?.area ?? [];
	const shape = (changed) => zone && onChange({
		...zone,
		area: changed
	});
	const mayRemove = corner.value !== void 0 && area.length > LEAST;
	const remove = () => {
		if (mayRemove) shape(area.filter((_, place) => place !== corner.value));
		corner.value = void 0;
	};
	const press = (place) => {
		const found = zones.findIndex((one) => isIn(place, one.area));
		if (found >= 0 && !isIn(place, area)) onChoose(found);
		else if (!isFixed) shape(withCorner(area, place));
	};
	const pins = area.map((place, number) => ({
		name: `${number}`,
		at: place,
		label: t$16("corner", { number: `${number + 1}` }),
		kind: number === corner.value ? "bad" : "dot",
		onPress: () => {
			corner.value = number;
		},
		onMove: (to) => shape(area.map((one, which) => which === number ? rounded(to) : one))
	}));
	const areas = zones.map((one, place) => ({
		name: `${one.zone_id ?? place}`,
		corners: one.area,
		chosen: place === at
	}));
	return a("div", {
		class: "stack",
		onKeyDown: ({ key }) => key === "Delete" && remove(),
		children: [zone && !isFixed && a("div", {
			class: "side",
			children: [a(Button, {
				onPress: () => shape(withMiddle(area)),
				children: t$16("add_corner")
			}), a(Button, {
				disabled: !mayRemove,
				onPress: remove,
				children: t$16("remove_corner")
			})]
		}), a(MapView, {
			label: t$16("zones"),
			fit: fit.value,
			areas,
			onPlace: press,
			pins: isFixed ? [] : pins
		})]
	});
};
var ZoneFields = ({ zone, taken, isFixed, onChange }) => {
	const name = useSignal(zone.name);
	return a($, { children: [a(Field, {
		label: t$16("name"),
		value: name,
		disabled: isFixed,
		maxLength: 80,
		invalid: ["", ...taken].includes(name.value.trim()) ? t$16("own_name") : void 0,
		onInput: (text) => onChange({
			...zone,
			name: text.trim()
		})
	}), a(Fields, {
		of: zone.fee ?? {},
		names: WAY,
		disabled: isFixed,
		onChange: (members) => onChange({
			...zone,
			fee: {
				...zone.fee,
				...members
			}
		})
	})] });
};
// src/desk/city/page.tsx
var PARTS$1 = {
	opening: OpeningPage,
	zones: ZonesPage,
	fees: FeesPage,
	settings: SettingsPage,
	dispatch: DispatchPage,
	policy: PolicyPage,
	taxes: TaxesPage,
	selling: SellingPage,
	holidays: HolidaysPage,
	coupons: Coupons,
	rules: Rules,
	ranking: RankingPage,
	audit: Audit,
	integrations: () => may("operator") ? a(Integrations, {}) : a("p", {
		class: "note",
		children: t$16("only_operators")
	}),
	nodes: Nodes
};
var NAMES$3 = Object.keys(PARTS$1);
var CityPage = ({ part = "zones" }) => {
	const open = NAMES$3.find((name) => name === part);
	if (!open) return a(Lost, { start: pages.to("city") });
	const Page = PARTS$1[open];
	const parts = NAMES$3.map((name) => ({
		name,
		text: t$16(name),
		href: pages.to("part", { part: name })
	}));
	return a(Parts, {
		label: t$16("city"),
		parts,
		open,
		children: a(Page, {}, open)
	});
};
// src/core/texts/desk-hours/index.ts
var t$9 = speakLoaded("desk-hours");
// src/core/texts/shifts/index.ts
var t$8 = speakLoaded("shifts");
// src/core/time/shifts.ts
var MINUTE_MS = 6e4;
var HOUR_MS = 60 * MINUTE_MS;
var DAY_MS = 24 * HOUR_MS;
var iso = (at) => new Date(at).toISOString();
var firstAfter = (start, time, zone) => {
	const [date] = localOf(iso(start), zone);
	const sameDay = momentOf(date, time, zone);
	if (Date.parse(sameDay) > start) return sameDay;
	return momentOf(iso(Date.parse(date) + DAY_MS).slice(0, 10), time, zone);
};
var nextFullHour = (at, zone) => {
	const minute = Number(localOf(iso(at), zone)[1].slice(3));
	return at - at % MINUTE_MS + (60 - minute) * MINUTE_MS;
};
// src/screens/shift-times.tsx
var USUAL_MS = 4 * HOUR_MS;
var AHEAD_MS = 14 * DAY_MS;
var JUST_PASSED_MS = 10 * MINUTE_MS;
var period = ({ from, until }) => `${day(from)}, ${time(from)} – ${time(until)}`;
var setEnd = (id, until) => call("PUT /v1/delivery/{id}/shift/end", {
	path: { id },
	body: { until }
});
var EndLine = ({ of: { shift_until: at }, onPress }) => a(TimeLine, {
	name: t$8("end"),
	text: at ? `${day(at)}, ${time(at)}` : t$8("no_end"),
	onPress
});
var NextLine = ({ of: { next_shift: next }, onPress }) => a(TimeLine, {
	name: t$8("next"),
	text: next ? period(next) : t$8("not_announced"),
	onPress
});
var TimeLine = ({ name, text, onPress }) => {
	const words = a("span", {
		class: "grow",
		children: [
			a("span", {
				class: "soft",
				children: name
			}),
			" ",
			a("b", {
				class: "number",
				children: text
			})
		]
	});
	if (!onPress) return a("p", {
		class: "shift-line",
		children: words
	});
	return a("button", {
		type: "button",
		class: "shift-line",
		onClick: onPress,
		children: [words, a(Icon, { name: "next" })]
	});
};
var Form = ({ of, title, hint, save, removal, remove, onSaved, onClose, children }) => {
	const problem = useSignal();
	const send = (request) => async () => {
		try {
			await request();
			await onSaved();
			onClose();
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	const foot = a(Button, {
		kind: "main",
		wide: true,
		onPress: send(save),
		children: t$8("save")
	});
	return a(Sheet, {
		title,
		onClose,
		foot,
		children: [
			of.name && a("bdi", {
				class: "strong",
				children: of.name
			}),
			children,
			a("p", {
				class: "soft",
				children: hint
			}),
			removal && a(Button, {
				onPress: send(remove),
				children: removal
			}),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: problem.value
			})
		]
	});
};
var Until = ({ value, from }) => a(Field, {
	type: "time",
	label: t$8("until"),
	value,
	hint: value.value && value.value <= from ? t$8("next_day") : void 0,
	invalid: value.value ? void 0 : t$8("enter_time")
});
var EndSheet = (dialog) => {
	const { courier_id: id, shift_until } = dialog.of;
	const zone = timeZone();
	const until = useSignal(localOf(shift_until ?? iso(nextFullHour(now(), zone) + USUAL_MS), zone)[1]);
	return a(Form, {
		...dialog,
		title: t$8("end"),
		hint: t$8("end_hint"),
		save: () => setEnd(id, firstAfter(now(), until.value, zone)),
		removal: shift_until ? t$8("no_end") : void 0,
		remove: () => call("DELETE /v1/delivery/{id}/shift/end", { path: { id } }),
		children: a(Until, {
			value: until,
			from: localOf(iso(now()), zone)[1]
		})
	});
};
var NextSheet = (dialog) => {
	const { courier_id: id, next_shift, online } = dialog.of;
	const zone = timeZone();
	const soon = nextFullHour(now() + (online ? DAY_MS - HOUR_MS : 0), zone);
	const first = next_shift ?? dialog.suggested ?? {
		from: iso(soon),
		until: iso(soon + USUAL_MS)
	};
	const [firstDate, firstTime] = localOf(iso(Math.max(Date.parse(first.from), now())), zone);
	const date = useSignal(firstDate);
	const from = useSignal(firstTime);
	const until = useSignal(localOf(first.until, zone)[1]);
	const ahead = Date.parse(date.value) - Date.parse(localOf(iso(now()), zone)[0]);
	const isDay = ahead >= 0 && ahead < AHEAD_MS;
	const start = isDay && from.value ? Date.parse(momentOf(date.value, from.value, zone)) : now();
	const passed = start <= now() - JUST_PASSED_MS ? t$8("has_passed") : void 0;
	const save = () => {
		const body = {
			from: iso(start),
			until: firstAfter(start, until.value, zone)
		};
		return call("PUT /v1/delivery/{id}/shift/next", {
			path: { id },
			body
		});
	};
	return a(Form, {
		...dialog,
		title: t$8("next"),
		hint: t$8("next_hint"),
		save,
		removal: next_shift ? t$8("withdraw") : void 0,
		remove: () => call("DELETE /v1/delivery/{id}/shift/next", { path: { id } }),
		children: [a(Field, {
			type: "date",
			label: t$8("day"),
			value: date,
			hint: day(start),
			invalid: isDay ? void 0 : t$8("bad_day")
		}), a("div", {
			class: "shift-span",
			children: [a(Field, {
				type: "time",
				label: t$8("from"),
				value: from,
				invalid: from.value ? passed : t$8("enter_time")
			}), a(Until, {
				value: until,
				from: from.value
			})]
		})]
	});
};
// src/desk/hours/couriers.tsx
var ShiftLines = (dialog) => {
	const open = (Form) => may("operator") ? () => openOver(a(Form, {
		...dialog,
		onClose: closeOver
	})) : void 0;
	return a("div", { children: [dialog.of.online && a(EndLine, {
		of: dialog.of,
		onPress: open(EndSheet)
	}), a(NextLine, {
		of: dialog.of,
		onPress: open(NextSheet)
	})] });
};
var KINDS$3 = {
	working: "good",
	absent: "bad",
	silent: "warm"
};
var CourierCard = ({ of, ...editing }) => {
	const { courier_id, state } = of;
	const name = of.name ?? courierName(courier_id);
	const isLeftOut = state === "absent" || state === "silent" && !of.shift_until;
	return a("article", {
		class: "card",
		"aria-label": name,
		children: [
			a("header", {
				class: "side wrap",
				children: [
					a("h3", { children: a("a", {
						href: pageOf$1(courier_id),
						children: a("bdi", { children: name })
					}) }),
					a("span", {
						class: "soft",
						children: say$1("vehicle", of.vehicle)
					}),
					a(Badge, {
						kind: KINDS$3[state],
						children: t$9.find(`is_${state}`) ?? state
					})
				]
			}),
			isLeftOut && a("p", {
				class: "soft small",
				children: t$9("not_counted")
			}),
			a(ShiftLines, {
				of: {
					...of,
					online: state === "working" || state === "silent"
				},
				...editing
			}),
			a(ShowContact, { account: of.account_id })
		]
	});
};
// src/core/texts/desk-plans/index.ts
var t$7 = speakLoaded("desk-plans");
// src/ui/stop-pins.ts
var stopPins = (stops) => {
	const isNumbered = stops.filter(({ isDoor }) => isDoor).length > 1 || stops.length > 2;
	const pins = new Map();
	for (const [index, { point, label, isDoor }] of stops.entries()) {
		const name = `${point.lat},${point.lng}`;
		const known = pins.get(name);
		const mark = isNumbered ? `${index + 1}` : void 0;
		const own = mark ? `${mark}. ${label}` : label;
		pins.set(name, {
			name,
			at: point,
			label: known ? `${known.label}, ${own}` : own,
			mark: known?.mark ? `${known.mark.split("·")[0]}·${mark}` : mark,
			icon: isDoor ? "home" : "pot",
			kind: isDoor ? "good" : "plain"
		});
	}
	return [...pins.values()];
};
// src/desk/plans/page.tsx
var LOOK_MS$5 = 8e3;
var PlansPage = () => {
	const summary = useSignal();
	const rows = useRows("plans", async (cursor) => {
		const page = await call("GET /v1/admin/plans", { query: {
			limit: 100,
			cursor
		} });
		summary.value = page;
		return page;
	});
	useRestaurants();
	const load = () => rows.isLoading.peek() ? void 0 : rows.again();
	useTold({ types: ["delivery.", "offer."] }, load);
	useNow(LOOK_MS$5, load);
	const { available = true, note, planned_at, unplanned = [] } = summary.value ?? {};
	const empty = available ? {
		icon: "map",
		title: t$7("no_plans"),
		text: t$7("no_plans_detail")
	} : {
		icon: "alert",
		title: t$7("unavailable"),
		action: a(ServerText, { of: [note] })
	};
	return a("div", {
		class: "stack",
		children: [a("p", {
			class: "side wrap",
			children: [planned_at && a("span", {
				class: "soft",
				children: t$7("planned_ago", { ago: ago(planned_at) })
			}), unplanned.length > 0 && a("a", {
				href: pages.to("orders"),
				children: t$7("unplanned", { count: unplanned.length })
			})]
		}), a(Listed, {
			of: rows,
			empty,
			children: (plans) => a(PlansView, { plans })
		})]
	});
};
var stopText = ({ kind, number }) => t$7(`stop_${kind}`, { number });
var PlansView = ({ plans }) => {
	const chosen = useSignal();
	const shown = plans.find(({ courier_id }) => courier_id === chosen.value) ?? plans[0];
	return a("div", {
		class: "plans",
		children: [shown && a(PlanMap, { plan: shown }, shown.courier_id), a("div", {
			class: "stack",
			children: plans.map((plan) => a(PlanCard, {
				plan,
				isShown: plan === shown,
				onShow: () => {
					chosen.value = plan.courier_id;
				}
			}, plan.courier_id))
		})]
	});
};
var PlanMap = ({ plan: { courier_id, position, stops, wait_at } }) => {
	const name = courierName(courier_id);
	const pins = stopPins(stops.map((stop) => ({
		point: stop.point,
		label: stopText(stop),
		isDoor: stop.kind === "drop"
	})));
	if (wait_at) pins.push({
		name: "wait",
		at: wait_at.point,
		label: wait_at.label,
		icon: "clock"
	});
	if (position) pins.push({
		name: "me",
		at: position,
		label: name,
		icon: "bike",
		kind: "warm"
	});
	const line = [
		position ?? [],
		stops.map(({ point }) => point),
		wait_at?.point ?? []
	].flat();
	return a(MapView, {
		label: t$7("map_of_plan", { name }),
		pins,
		line
	});
};
var COMMITMENTS = {
	accepted: "good",
	offered: "warm",
	planned: "plain"
};
var PlanCard = ({ plan: { courier_id, vehicle, stops, wait_at }, isShown, onShow }) => {
	const name = courierName(courier_id);
	return a("article", {
		class: "card stack",
		children: [
			a("header", {
				class: "side",
				children: [
					a("h2", { children: a("a", {
						href: pageOf$1(courier_id),
						children: name
					}) }),
					a("span", {
						class: "grow soft",
						children: say$1("vehicle", vehicle)
					}),
					a(Button, {
						icon: "map",
						label: t$7("show_plan", { name }),
						pressed: isShown,
						onPress: onShow
					})
				]
			}),
			stops.length > 0 && a("ol", { children: stops.map((stop, at) => a("li", {
				class: "side",
				children: [
					a("span", {
						class: "number soft",
						children: at + 1
					}),
					a("b", {
						class: "number",
						children: time(stop.at)
					}),
					a("span", {
						class: "grow",
						children: [
							a("a", {
								href: pageOf$1(stop.order_id),
								children: stopText(stop)
							}),
							" ",
							stop.kind === "pickup" && a("bdi", {
								class: "soft",
								children: nameOf$5(stop.restaurant_id)
							})
						]
					}),
					a(Badge, {
						kind: COMMITMENTS[stop.commitment],
						children: t$7.find(`is_${stop.commitment}`) ?? stop.commitment
					})
				]
			}, `${stop.delivery_id} ${stop.kind}`)) }),
			wait_at && a("p", { children: t$7.parts("waits_at", {
				name: a("bdi", { children: wait_at.label }),
				time: time(wait_at.until)
			}) })
		]
	});
};
// src/desk/hours/gaps.ts
var missingIn = (hour) => Math.max(0, hour.couriers_needed - hour.couriers_there);
var gapsOf = (hours) => {
	const gaps = [];
	for (const hour of hours.filter(missingIn)) {
		const before = gaps.at(-1)?.until === hour.from ? gaps.pop() : void 0;
		gaps.push({
			from: before?.from ?? hour.from,
			until: iso(Date.parse(hour.from) + HOUR_MS),
			missing: Math.max(before?.missing ?? 0, missingIn(hour))
		});
	}
	return gaps;
};
// src/desk/hours/chart.tsx
var Bar = ({ kind, share }) => share > 0 ? a("span", {
	class: kind,
	style: { width: `${share * 100}%` }
}) : null;
var Chart$1 = ({ hours }) => {
	const orders = Math.max(4, ...hours.map((it) => it.orders_expected));
	const couriers = Math.max(3, ...hours.flatMap((it) => [it.couriers_needed, it.couriers_there]));
	return a("table", {
		class: "hours-chart",
		"aria-label": t$9("hours"),
		children: [a("thead", { children: a("tr", { children: [
			a("th", {
				scope: "col",
				children: t$9("hour")
			}),
			a("th", {
				scope: "col",
				children: t$9("orders")
			}),
			a("th", {
				scope: "col",
				children: t$9("couriers")
			})
		] }) }), a("tbody", { children: hours.map((hour, at) => {
			const { from, orders_expected: expected, orders_scheduled: scheduled } = hour;
			const { couriers_there: there, couriers_needed: needed } = hour;
			const missing = missingIn(hour);
			const isUnknown = hour.basis === "nothing" && expected === 0 && needed > 0;
			return a("tr", {
				class: missing > 0 ? "lacking" : void 0,
				children: [
					a("th", {
						scope: "row",
						class: "number",
						children: [
							time(from),
							" ",
							day(from) !== day(hours[at - 1]?.from ?? from) && a("small", { children: day(from) })
						]
					}),
					a("td", {
						title: list(hour.busiest.map(({ name }) => name)),
						children: [
							isUnknown ? a("small", { children: t$9("unknown") }) : a("b", {
								class: "number",
								children: count(expected)
							}),
							" ",
							scheduled > 0 && a("small", { children: [
								"(",
								t$9("scheduled", { count: scheduled }),
								")"
							] }),
							a("div", {
								class: "hour-bars",
								children: [a(Bar, {
									kind: "is-booked",
									share: scheduled / orders
								}), a(Bar, {
									kind: "is-usual",
									share: (expected - scheduled) / orders
								})]
							})
						]
					}),
					a("td", { children: [
						a("b", {
							class: "number",
							children: [
								count(there),
								" / ",
								count(needed)
							]
						}),
						" ",
						missing > 0 && a("strong", { children: t$9("missing", { count: missing }) }),
						a("div", {
							class: "hour-bars",
							children: [a(Bar, {
								kind: "is-there",
								share: there / couriers
							}), a(Bar, {
								kind: "is-missing",
								share: missing / couriers
							})]
						})
					] })
				]
			}, from);
		}) })]
	});
};
// src/desk/hours/page.tsx
var LOOK_MS$4 = 3e4;
var PERIODS = [
	12,
	24,
	48
];
var SHIFT_MS = 6 * HOUR_MS;
var NAME = "couriers/hours";
var PlanTabs = ({ open }) => {
	const parts = [{
		name: "plans",
		text: t$9("stops"),
		href: pages.to("plans")
	}, {
		name: "hours",
		text: t$9("hours"),
		href: pages.to("hours")
	}];
	return a(Parts, {
		label: t$19("plans"),
		parts,
		open,
		children: open === "hours" ? a(HoursPage, {}) : a(PlansPage, {})
	});
};
var read$1 = () => answer("GET /v1/admin/coming-hours", { query: { hours: Math.max(...PERIODS) } });
var load = () => contentOf$2(NAME).refresh(read$1);
var HoursPage = () => {
	useTold({ types: ["courier."] }, load);
	useNow(LOOK_MS$4, load);
	return a(Shown, {
		name: NAME,
		read: read$1,
		children: (coming) => a(HoursView, { of: coming })
	});
};
var gapText = (gap) => {
	const { from, until, missing } = gap;
	return t$9("gap", {
		when: Date.parse(until) - Date.parse(from) > 432e5 ? [from, until].map((at) => `${day(at)}, ${time(at)}`).join(" – ") : period(gap),
		count: missing
	});
};
var shiftFor = ({ from, until }) => ({
	from,
	until: iso(Math.min(Date.parse(until), Date.parse(from) + SHIFT_MS))
});
var HoursView = ({ of }) => {
	const shown = useSignal(`${PERIODS[0]}`);
	const hours = of.hours.slice(0, Number(shown.value));
	const gaps = gapsOf(hours);
	const bases = [...new Set(hours.map(({ basis }) => t$9.find(`basis_${basis}`)))];
	const pace = t$9(of.deliveries_measured > 0 ? "measured" : "assumed", { time: minutes(of.delivery_minutes) });
	const isAway = ({ state }) => state === "off" || state === "absent";
	const cards = (couriers, nobody) => couriers.length === 0 ? a("p", {
		class: "soft",
		children: nobody
	}) : couriers.map((it) => a(CourierCard, {
		of: it,
		suggested: gaps[0] && shiftFor(gaps[0]),
		onSaved: load
	}, it.courier_id));
	return a("div", {
		class: "coming-hours",
		children: [a("section", {
			class: "stack",
			children: [
				a(OneOf, {
					chips: true,
					bare: true,
					label: t$9("period"),
					value: shown.value,
					options: PERIODS.map((count) => ({
						value: `${count}`,
						text: t$9("next_hours", { count })
					})),
					onChange: (value) => {
						shown.value = value;
					}
				}),
				gaps.map((gap) => a("p", {
					class: "side staffing lacking",
					children: [a(Icon, { name: "alert" }), a("b", { children: gapText(gap) })]
				}, gap.from)),
				gaps.length === 0 && hours.some((hour) => hour.couriers_needed > 0) && a("p", {
					class: "side staffing",
					children: [a(Icon, { name: "check" }), a("b", { children: t$9("no_gap") })]
				}),
				a(Chart$1, { hours }),
				a("p", {
					class: "soft small",
					children: [
						...bases,
						pace,
						t$9("counting")
					].join(" ")
				})
			]
		}), a("section", {
			class: "stack",
			children: [
				a("h2", { children: t$9("who_works") }),
				cards(of.couriers.filter((it) => !isAway(it)), t$9("nobody_works")),
				a("h2", { children: t$9("whom_to_call") }),
				cards(of.couriers.filter(isAway), t$9("nobody_to_call")),
				of.more_couriers > 0 && a("a", {
					href: pages.to("list", { part: "couriers" }),
					children: t$9("more", { count: of.more_couriers })
				})
			]
		})]
	});
};
// src/core/texts/papers/index.ts
var t$6 = speakLoaded("papers");
// src/core/iban.ts
var LENGTHS = new Map(Object.entries({
	15: "NO",
	16: "BE",
	18: "DK FI NL",
	19: "MK SI",
	20: "AT EE LT LU",
	21: "CH HR LI LV",
	22: "BG DE GB IE ME RS VA",
	23: "GI",
	24: "AD CZ ES MD RO SE SK",
	25: "PT",
	26: "IS",
	27: "FR GR IT MC SM",
	28: "AL CY HU PL",
	31: "MT"
}).flatMap(([length, countries]) => countries.split(" ").map((it) => [it, Number(length)])));
var compact = (text) => text.replace(/[\s\p{Cf}\p{Pd}]/gu, "").toUpperCase();
var ibanFault = (text) => {
	const iban = compact(text).replace(/^IBAN:?/, "");
	if (!/^[A-Z]{2}\d\d[A-Z\d]*$/.test(iban)) return { fault: "shape" };
	const country = iban.slice(0, 2);
	const wanted = LENGTHS.get(country) ?? iban.length;
	if (wanted !== iban.length) return {
		fault: "length",
		country,
		wanted,
		typed: iban.length
	};
	const digits = [...iban.slice(4), ...iban.slice(0, 4)].map((it) => Number.parseInt(it, 36));
	return BigInt(digits.join("")) % 97n === 1n ? void 0 : { fault: "check" };
};
// src/core/texts/payouts/index.ts
var t$5 = speakLoaded("payouts");
// src/screens/money/bank-account.tsx
var HOLDER_LETTERS = 70;
var withFreshLogin = async (send) => {
	const before = account.peek();
	try {
		return await send();
	} catch (error) {
		if (!(isRefused(error, "login_not_fresh") && await logInAgain()) || account.peek() !== before) throw error;
		return send();
	}
};
var explainAccount = (error) => {
	const code = error instanceof CallError ? error.code : void 0;
	return code === "login_not_fresh" || code === "gateway_silent" ? t$5(code) : explain(error).text;
};
var ibanProblem = (iban) => {
	const found = ibanFault(iban);
	if (found?.fault === "length") return t$5("iban_length", found);
	return found && t$5(`iban_${found.fault}`);
};
var REFUSED = {
	"/holder": "holder_refused",
	"/iban": "iban_refused",
	"/bic": "bic_wrong"
};
var BankSheet = ({ of, title = t$5("account"), save, onClose }) => {
	const [holder, iban, bic] = [
		useText(of.bank?.holder),
		useText(),
		useText()
	];
	const send = async () => {
		const body = {
			holder: holder.value.trim(),
			iban: compact(iban.value),
			bic: compact(bic.value) || void 0
		};
		const typed = {
			"/holder": body.holder ? void 0 : t$5("holder_missing"),
			"/iban": ibanProblem(body.iban)
		};
		if (Object.values(typed).some(Boolean)) return typed;
		try {
			await withFreshLogin(() => save(body));
		} catch (error) {
			const { fields } = explain(error);
			const found = Object.entries(REFUSED).find(([pointer]) => pointer in fields);
			return found ? { [found[0]]: t$5(found[1]) } : { "": explainAccount(error) };
		}
		toast({
			text: t$5("saved"),
			kind: "good"
		});
		onClose();
	};
	return a(Sheet, {
		title,
		onClose,
		children: a(AccountForm, {
			action: t$5("save"),
			onSend: send,
			children: (problems) => a($, { children: [
				a(Field, {
					label: t$5("holder"),
					value: holder,
					hint: t$5("holder_hint"),
					maxLength: HOLDER_LETTERS,
					problem: problems["/holder"]
				}),
				a(Field, {
					label: "IBAN",
					value: iban,
					autocomplete: "off",
					problem: problems["/iban"]
				}),
				a(Field, {
					optional: true,
					label: "BIC",
					value: bic,
					autocomplete: "off",
					hint: t$5("bic_hint"),
					problem: problems["/bic"]
				}),
				of.way && of.owner !== "company" && a("p", {
					class: "money-note",
					children: t$5("will_hold")
				})
			] })
		})
	});
};
var BankCard = ({ of, title = t$5("account"), save, children }) => {
	const isOpen = useSignal(false);
	const show = (on) => () => {
		isOpen.value = on;
	};
	const { way, bank, held_until: held } = of;
	return a("section", {
		class: "card stack",
		children: [
			a("h2", { children: title }),
			way === "connect" ? a("p", { children: t$5("connected") }) : bank ? a("p", { children: [a("bdi", {
				class: "strong money-below",
				children: bank.holder
			}), a("bdi", {
				class: "number",
				children: bank.iban
			})] }) : a("p", {
				class: "soft",
				children: t$5("no_account")
			}),
			held && a("p", {
				class: "money-note",
				children: t$5("held", {
					date: date(held),
					time: time(held)
				})
			}),
			save && a(Button, {
				wide: true,
				icon: way ? "edit" : "add",
				onPress: show(true),
				children: t$5(bank && way !== "connect" ? "change_account" : "add_account")
			}),
			children,
			save && isOpen.value && a(BankSheet, {
				of,
				title,
				save,
				onClose: show(false)
			})
		]
	});
};
// src/core/device/save.ts
var KEEP_MS = 6e4;
var BYTE_ORDER_MARK = "﻿";
var saveFile = (name, content) => {
	const mark = typeof content === "string" && name.endsWith(".csv") ? BYTE_ORDER_MARK : "";
	const file = content instanceof Blob ? content : new Blob([mark, content]);
	const link = document.createElement("a");
	link.href = URL.createObjectURL(file);
	link.download = name;
	link.click();
	setTimeout(URL.revokeObjectURL, KEEP_MS, link.href);
};
// src/screens/money/download.tsx
var Download = ({ name, read, ...look }) => {
	const save = async () => {
		try {
			const content = await read();
			saveFile(name, content instanceof Blob ? content : String(content));
		} catch (error) {
			toast({
				text: explain(error).text,
				kind: "bad"
			});
		}
	};
	return a(Button, {
		icon: "download",
		...look,
		onPress: save
	});
};
// src/screens/money/papers.tsx
var readPdf = (id) => () => call("GET /v1/papers/{id}/pdf", {
	path: { id },
	slow: true
});
var titleOf$1 = ({ kind, number }) => `${t$6.find(kind) ?? kind} ${number}`;
var detailsOf = ({ date, month, corrects, no_invoice }) => [
	month ? calendar(month, "month") : calendar(date),
	corrects && t$6("corrects", { number: corrects }),
	no_invoice && t$6("no_invoice")
].filter(Boolean);
var PaperList = ({ of, partyOf = ({ issuer }) => issuer }) => a("ul", {
	class: "paper-list",
	children: of.map((paper) => a("li", {
		class: "side",
		children: [a("span", {
			class: "grow",
			children: [a("span", {
				class: "paper-title",
				children: [a("b", { children: [
					t$6.find(paper.kind) ?? paper.kind,
					" ",
					a("span", {
						class: "paper-number",
						children: paper.number
					})
				] }), a("span", {
					class: "number",
					children: money(paper.total)
				})]
			}), a("span", {
				class: "soft small",
				children: [partyOf(paper) && a($, { children: [
					a("bdi", { children: partyOf(paper) }),
					" ·",
					" "
				] }), detailsOf(paper).join(" · ")]
			})]
		}), a(Download, {
			label: t$6("download", { name: titleOf$1(paper) }),
			name: `${paper.number}.pdf`,
			read: readPdf(paper.paper_id)
		})]
	}, paper.paper_id))
});
// src/screens/money/parts.ts
var negative = ({ amount, currency }) => ({
	amount: 0 - amount,
	currency
});
var lineOf = ({ kind, amount }) => ({
	text: t$5.find(`part_${kind}`) ?? kind,
	amount
});
var linesOf = (parts) => parts.toSorted(({ amount: { amount: a } }, { amount: { amount: b } }) => a < 0 && b < 0 ? a - b : b - a).map(lineOf);
// src/core/texts/paged/index.ts
var t$4 = speakLoaded("paged");
// src/screens/paged.tsx
var EMPTY_PAGES = 20;
var Paged = ({ name, read, children }) => {
	const more = useSignal([]);
	const cursor = useSignal();
	const readFilled = async (from, left = EMPTY_PAGES) => {
		const page = await read(from);
		const { data, next_cursor: next } = page.value;
		return data.length === 0 && next && left > 0 ? readFilled(next, left - 1) : page;
	};
	return a(Shown, {
		name,
		read: () => readFilled(),
		children: (first) => {
			const next = cursor.value ?? first.next_cursor ?? "";
			const rows = [...first.data, ...more.value];
			const load = async () => {
				try {
					const { value } = await readFilled(next);
					more.value = [...more.value, ...value.data];
					cursor.value = value.next_cursor ?? "";
				} catch (error) {
					toast({
						text: explain(error).text,
						kind: "bad"
					});
				}
			};
			return a($, { children: [(rows.length > 0 || !next) && children(rows, first), next && a(Button, {
				onPress: load,
				children: t$4("show_more")
			})] });
		}
	}, name);
};
// src/screens/money/payouts.tsx
var wayOf = (way) => t$5.find(`way_${way ?? "by_hand"}`) ?? `${way}`;
var PayoutState = ({ of }) => {
	const state = of.state ?? "paid";
	return a(Badge, {
		kind: state === "paid" ? "good" : state === "failed" ? "bad" : "warm",
		children: t$5.find(state) ?? state
	});
};
var periodOf$2 = ({ through }, style) => through && t$5("through", { date: calendar(through, style) });
var Statement = ({ of }) => of.statement_id ? a(Download, {
	wide: true,
	name: `statement-${of.made_at.slice(0, 10)}.pdf`,
	read: readPdf(of.statement_id),
	children: t$5("get_statement")
}) : null;
var PayoutSheet = ({ of, onClose, title, children }) => {
	const { parts = [], other, cash, amount, state, reason } = of;
	const lines = [
		...linesOf(parts),
		{
			text: t$5("carried"),
			amount: other ?? {
				...amount,
				amount: 0
			}
		},
		{
			text: t$5("cash_kept"),
			amount: negative(cash)
		}
	].filter((line) => line.amount.amount !== 0);
	return a(Sheet, {
		title: title ?? t$5("payout_of", { date: date(of.made_at) }),
		onClose,
		children: [
			a("p", { children: [
				a(PayoutState, { of }),
				" ",
				wayOf(of.way),
				a("span", {
					class: "soft money-below",
					children: periodOf$2(of)
				}),
				a("bdi", {
					class: "soft money-below",
					children: reason
				})
			] }),
			state === "failed" && a("p", {
				class: "money-note",
				children: [
					t$5("failed_about"),
					" ",
					of.problem && a("bdi", {
						class: "money-below",
						children: [
							"(",
							of.problem,
							")"
						]
					})
				]
			}),
			a(Receipt, { lines: [...lines, {
				text: t$5("payout"),
				amount,
				total: true
			}] }),
			a(Statement, { of }),
			(state === "in_transit" || state === "refused") && a("p", {
				class: "soft small",
				children: t$5("statement_later")
			}),
			children
		]
	});
};
var Payouts = ({ payee, read }) => {
	const opened = useSignal();
	const open = (id) => () => {
		opened.value = id;
	};
	return a("section", {
		class: "stack",
		children: [a("h2", { children: t$5("payouts") }), a(Paged, {
			name: `payouts/${payee}`,
			read,
			children: (rows) => {
				if (rows.length === 0) return a("p", {
					class: "soft",
					children: t$5("no_payouts")
				});
				const shown = rows.find(({ payout_id }) => payout_id === opened.value);
				return a($, { children: [a(Rows, { children: rows.map((payout) => a(Row, {
					title: date(payout.made_at),
					detail: periodOf$2(payout, "short"),
					end: a("span", {
						class: "money-end",
						children: [a("b", {
							class: "number",
							children: money(payout.amount)
						}), a(PayoutState, { of: payout })]
					}),
					onPress: open(payout.payout_id)
				}, payout.payout_id)) }), shown && a(PayoutSheet, {
					of: shown,
					onClose: open()
				})] });
			}
		}, payee)]
	});
};
// src/desk/money/accounts.ts
var accountOf = (owner) => {
	const [name, path] = [`payout-account/${owner}`, { owner }];
	const kept = contentOf$2(name);
	return {
		name,
		kept,
		read: () => answer("GET /v1/admin/payout-accounts/{owner}", { path }),
		save: async (body) => kept.set(await call("PUT /v1/admin/payout-accounts/{owner}", {
			path,
			body
		}))
	};
};
// src/desk/money/payable.ts
var CASH = "cash:";
var OWN = [
	"platform",
	"tax",
	"gateway",
	"till",
	"bank",
	"in_transit",
	"refunds_owed",
	"disputed"
];
var payeeOf = (holder) => holder.replace(CASH, "");
var readBalances = async (kind) => {
	const rows = [];
	for (let cursor;;) {
		const page = await call("GET /v1/admin/balances", { query: {
			kind,
			cursor,
			limit: 100
		} });
		rows.push(...page.data);
		if (!page.next_cursor) return rows;
		cursor = page.next_cursor;
	}
};
var payables = (rows) => {
	const amounts = new Map(rows.map(({ holder, amount }) => [holder, amount.amount]));
	const found = new Map();
	for (const { holder, amount, name } of rows) {
		const payee = payeeOf(holder);
		if (!/^(res|cou)_/.test(payee) || found.has(payee)) continue;
		const { currency } = amount;
		const earned = 0 - (amounts.get(payee) ?? 0);
		const cash = amounts.get(CASH + payee) ?? 0;
		if (earned === cash) continue;
		found.set(payee, {
			payee,
			...name ? { name } : {},
			earned: {
				amount: earned,
				currency
			},
			cash: {
				amount: cash,
				currency
			},
			left: {
				amount: earned - cash,
				currency
			}
		});
	}
	return found;
};
// src/desk/money/cash.tsx
var nameIn$1 = ({ name, holder }) => name ?? nameOf$5(payeeOf(holder));
var CashPage = () => {
	const owed = useRows("owed", readOwed);
	const held = useRows("cash", async () => ({ data: (await readBalances("cash")).filter(({ amount }) => amount.amount > 0) }));
	useRestaurants();
	useTold({ types: ["refund."] }, () => owed.again());
	useTold({ types: ["payout."] }, () => held.again());
	return a("div", {
		class: "money-page",
		children: [
			a("h2", { children: t$12("owed") }),
			!owed.isEmpty && a("p", {
				class: "soft",
				children: t$12("owed_about")
			}),
			a(Tabled, {
				label: t$12("owed"),
				of: owed,
				keyOf: ({ refund_id }) => refund_id,
				href: ({ order_id }) => pageOf$1(order_id),
				empty: {
					icon: "check",
					title: t$12("nothing_owed")
				},
				columns: [
					{
						text: t$19("order"),
						width: 1.5,
						show: ({ order_id, restaurant_id }) => a($, { children: [
							shortOf(order_id),
							" · ",
							a("bdi", { children: nameOf$5(restaurant_id) })
						] })
					},
					{
						text: t$19("when"),
						show: ({ made_at: at }) => `${day(at)}, ${time(at)}`
					},
					{
						text: t$19("reason"),
						width: 1.5,
						show: ({ reason }) => a("bdi", { children: reason })
					},
					{
						text: t$12("amount"),
						number: true,
						show: ({ amount }) => a("b", { children: money(amount) })
					},
					{
						text: t$12("actions"),
						acts: true,
						width: "16rem",
						show: (refund) => mayJudge("support", { account_id: refund.customer_id }) && a(OwedButton, {
							of: refund,
							number: shortOf(refund.order_id),
							onDone: () => owed.again()
						})
					}
				]
			}),
			a("h2", { children: t$12("held") }),
			a(Tabled, {
				label: t$12("held"),
				of: held,
				keyOf: ({ holder }) => holder,
				href: ({ holder }) => pageOf$1(payeeOf(holder)),
				empty: {
					icon: "check",
					title: t$12("nothing_held")
				},
				columns: [
					{
						text: t$19("courier"),
						width: 4,
						show: (row) => a("bdi", { children: nameIn$1(row) })
					},
					{
						text: t$12("amount"),
						number: true,
						show: ({ amount }) => a("b", { children: money(amount) })
					},
					{
						text: t$12("actions"),
						acts: true,
						width: "16rem",
						show: (row) => a(HandInButton, {
							id: payeeOf(row.holder),
							name: nameIn$1(row),
							held: row.amount,
							onDone: () => held.again()
						})
					}
				]
			})
		]
	});
};
var OwedButton = (owed) => a(Button, {
	label: `${t$12("mark_paid")}: ${owed.number}`,
	onPress: () => openOver(a(OwedDeed, { ...owed })),
	children: t$12("mark_paid")
});
var OwedDeed = ({ of, number, onDone }) => {
	const way = useSignal("from_till");
	const markPaid = async () => {
		const body = { by_bank: way.value === "by_bank" };
		await call("POST /v1/admin/refunds/{id}/paid", {
			path: { id: of.refund_id },
			body
		});
		await Promise.all([onDone(), countOwed()]);
	};
	return a(Deed, {
		title: t$19("refund_of", { number }),
		what: t$12("owed_what", { amount: money(of.amount) }),
		act: t$12("mark_paid"),
		done: t$12("booked"),
		onDo: markPaid,
		children: a(OneOf, {
			bare: true,
			label: t$12("way"),
			value: way.value,
			options: ["from_till", "by_bank"].map((value) => ({
				value,
				text: t$12(value)
			})),
			onChange: (value) => {
				way.value = value;
			}
		})
	});
};
var HandInButton = (cash) => mayJudge("support", { courier_id: cash.id }) ? a(Button, {
	label: `${t$12("hand_in")}: ${cash.name}`,
	onPress: () => openOver(a(HandInDeed, { ...cash })),
	children: t$12("hand_in")
}) : null;
var HandInDeed = ({ id, name, held, onDone }) => {
	const amount = useSignal(held.amount);
	const book = async (key) => {
		const asked = {
			path: { id },
			body: { amount: amount.value },
			key
		};
		const { left } = await call("POST /v1/admin/courier/{id}/cash", asked);
		await onDone();
		return t$12("handed_in", { amount: money(left) });
	};
	return a(Deed, {
		title: name,
		what: t$12("hand_in_what", { amount: money(held) }),
		act: t$12("hand_in"),
		onDo: book,
		children: a(NumberField, {
			label: t$12("amount"),
			unit: "money",
			value: amount.value,
			least: 1,
			most: held.amount,
			onChange: (value) => {
				amount.value = value ?? 0;
			}
		})
	});
};
// src/desk/money/cards.tsx
var FIRST_PAYOUTS = 5;
var ALL = 1e6;
var PayeeMoney = ({ id }) => {
	const { name, kept, read, save } = accountOf(id);
	useTold({
		types: ["payout.", "restaurant.commission"],
		id
	}, () => kept.refresh(read));
	const isCourier = id.startsWith("cou_");
	return a("div", {
		class: "columns",
		children: [a(Shown, {
			name,
			read,
			children: (account) => a($, { children: [isCourier ? a(CourierCash, { id }) : a(Commission, { of: account }), a(BankCard, {
				of: account,
				save: may("operator") ? save : void 0
			})] })
		}), a(Payouts, {
			payee: id,
			read: (cursor) => answer("GET /v1/admin/payouts", { query: {
				payee: id,
				cursor,
				limit: FIRST_PAYOUTS
			} })
		})]
	});
};
var CourierCash = ({ id }) => {
	const revision = useSignal(0);
	const again = () => void revision.value++;
	useTold({
		types: ["payout.", "delivery.delivered"],
		id
	}, again);
	const read = async () => {
		const rows = await Promise.all([readBalances("couriers"), readBalances("cash")]);
		const of = (holder) => rows.flat().find((row) => row.holder === holder)?.amount;
		return {
			earned: negative(of(id) ?? inCurrency(0)),
			cash: of(`cash:${id}`) ?? inCurrency(0)
		};
	};
	return a("section", {
		class: "card stack",
		children: [a("h2", { children: t$12("balances") }), a(Fresh, {
			revision: revision.value,
			read,
			children: ({ earned, cash }) => a($, { children: [a(Receipt, { lines: [{
				text: t$12("earned"),
				amount: earned
			}, {
				text: t$12("cash_held"),
				amount: cash
			}] }), cash.amount > 0 && a(HandInButton, {
				id,
				name: nameOf$5(id),
				held: cash,
				onDone: again
			})] })
		})]
	});
};
var Commission = ({ of }) => {
	const { owner: restaurant, has_own_commission: isOwn, commission_millionths: rate } = of;
	return a("section", {
		class: "card stack",
		children: [
			a("h2", { children: t$12("commission") }),
			a("p", { children: t$12(isOwn ? "commission_own" : "commission_city", { rate: taxRate(rate ?? 0) }) }),
			mayJudge("operator", { restaurant_id: restaurant }) && a(Button, {
				icon: "edit",
				onPress: () => openOver(a(CommissionDeed, { of })),
				children: t$12("change_commission")
			}),
			a("div", {
				class: "side wrap",
				children: [a(ButtonLink, {
					kind: "quiet",
					icon: "chart",
					href: pages.to("money", {}, { restaurant }),
					children: t$12("reports")
				}), a(ButtonLink, {
					kind: "quiet",
					icon: "receipt",
					href: pages.to("finance", { part: "papers" }, { restaurant }),
					children: t$6("papers")
				})]
			})
		]
	});
};
var CommissionDeed = ({ of }) => {
	const rate = useSignal(of.has_own_commission ? of.commission_millionths : null);
	const change = async () => {
		const asked = {
			path: { id: of.owner },
			body: { commission_millionths: rate.value }
		};
		accountOf(of.owner).kept.set(await call("PUT /v1/admin/restaurant/{id}/commission", asked));
	};
	return a(Deed, {
		title: nameOf$5(of.owner),
		what: t$12("commission_what"),
		act: t$12("change_commission"),
		onDo: change,
		children: a(NumberField, {
			label: t$12("commission"),
			unit: "percent",
			value: rate.value,
			most: ALL,
			empty: t$12("commission_empty"),
			hint: t$12("commission_empty"),
			onChange: (value) => {
				rate.value = value;
			}
		})
	});
};
var OrderPapers = ({ order }) => {
	const { order_id, number, state, refunds = [] } = order;
	const path = { order_id };
	const name = `papers/${order_id}/${state}/${refunds.map((refund) => refund.state)}`;
	const read = () => answer("GET /v1/order/{order_id}/papers", { path });
	const papers = useContent(name, read).value?.data;
	if (!papers || papers.length === 0 && state !== "completed") return null;
	return a("section", {
		class: "card stack",
		children: [a("h2", { children: t$6("papers") }), papers.length > 0 ? a(PaperList, { of: papers }) : a(Download, {
			name: `receipt-${number}.pdf`,
			read: () => call("GET /v1/order/{order_id}/receipt.pdf", {
				path,
				slow: true
			}),
			children: t$6("get_receipt")
		})]
	});
};
// src/core/texts/reports/index.ts
var t$3 = speakLoaded("reports");
// src/core/texts/periods/index.ts
var t$2 = speakLoaded("periods");
// src/ui/forms/select.tsx
var Select = ({ label, value, options, onChange }) => {
	const id = j();
	return a("div", {
		class: "field",
		children: [a("label", {
			for: id,
			class: "name",
			children: label
		}), a("div", {
			class: "box",
			children: a("select", {
				id,
				value,
				onChange: ({ currentTarget }) => onChange(currentTarget.value),
				children: options.map((option) => a("option", {
					value: option.value,
					children: option.text
				}, option.value))
			})
		})]
	});
};
// src/screens/money/period.tsx
var CHOICES = [
	"always",
	...PERIODS$1,
	"other"
];
var MOST_DAYS$1 = 1100;
var filtersOf = (pages) => ({
	get: (name) => pages.now.value.query.get(name) || void 0,
	set: (values) => {
		const address = new URL(location.href);
		for (const [name, value] of Object.entries(values)) if (value) address.searchParams.set(name, value);
		else address.searchParams.delete(name);
		pages.go(address.pathname + address.search, "replace");
	}
});
var faultOf = (days) => {
	if (days.to < days.from) return t$2("reversed");
	return lengthOf(days) > MOST_DAYS$1 ? t$2("too_long", { count: MOST_DAYS$1 }) : void 0;
};
var isUsable = (days) => isDay(days.from) && isDay(days.to) && !faultOf(days);
var periodOf$1 = (filters, usual) => {
	const own = {
		from: filters.get("from") ?? "",
		to: filters.get("to") ?? ""
	};
	const named = PERIODS$1.find((name) => name === filters.get("period")) ?? usual;
	const choice = isUsable(own) ? "other" : named;
	return {
		filters,
		usual,
		choice,
		days: choice === "always" ? void 0 : choice === "other" ? own : daysOf(choice)
	};
};
var fileDays = (days) => days ? [...new Set([days.from, days.to])].join("_") : "all";
var PeriodChoice = ({ of: { filters, usual, choice, days } }) => {
	const choose = (next) => filters.set(next === "other" ? {
		period: "",
		...days ?? daysOf("month")
	} : {
		period: next === usual ? "" : next,
		from: "",
		to: ""
	});
	const options = CHOICES.filter((value) => value !== "always" || usual === "always").map((value) => ({
		value,
		text: t$2(value)
	}));
	const both = {
		label: t$2("period"),
		value: choice,
		options,
		onChange: choose
	};
	return a($, { children: [a("div", {
		class: "period-choice",
		children: [a(OneOf, {
			chips: true,
			bare: true,
			...both
		}), a(Select, { ...both })]
	}), choice === "other" && days && a(OwnDays, {
		days,
		onChange: filters.set
	})] });
};
var OwnDays = ({ days, onChange }) => {
	const [from, to] = [useSignal(days.from), useSignal(days.to)];
	const typed = () => ({
		from: from.value,
		to: to.value
	});
	const take = () => isUsable(typed()) && onChange(typed());
	const fault = isDay(from.value) && isDay(to.value) ? faultOf(typed()) : void 0;
	return a("div", {
		class: "money-filters",
		children: [a(Field, {
			type: "date",
			label: t$2("from"),
			value: from,
			onInput: take
		}), a(Field, {
			type: "date",
			label: t$2("to"),
			value: to,
			onInput: take,
			invalid: fault
		})]
	});
};
// src/screens/money/paper-search.tsx
var KINDS$2 = [
	"receipt",
	"credit_note",
	"commission_invoice",
	"statement"
];
var PAGE = 50;
var PaperSearch = ({ subject, filters, read, partyOf, children }) => {
	const period = periodOf$1(filters, "always");
	const kind = KINDS$2.find((one) => one === filters.get("kind"));
	const query = {
		...period.days,
		kind
	};
	const name = `papers/${subject}/${kind}/${fileDays(period.days)}`;
	const kinds = KINDS$2.map((value) => ({
		value,
		text: t$6(value)
	}));
	return a("div", {
		class: "money-page",
		children: [
			a(PeriodChoice, { of: period }),
			a("div", {
				class: "money-filters",
				children: [
					a(Select, {
						label: t$6("kind"),
						value: kind ?? "",
						options: [{
							value: "",
							text: t$6("all_kinds")
						}, ...kinds],
						onChange: (value) => filters.set({ kind: value })
					}),
					children,
					a(Download, {
						name: `${kind ?? "documents"}-${fileDays(period.days)}.csv`,
						read: async () => (await read({
							...query,
							format: "csv"
						})).value,
						children: t$2("csv")
					})
				]
			}),
			a(Paged, {
				name,
				read: (cursor) => read({
					...query,
					cursor,
					limit: PAGE
				}),
				children: (rows) => rows.length === 0 ? a(Empty, {
					icon: "receipt",
					title: t$6("nothing"),
					children: t$6("nothing_more")
				}) : a($, { children: [rows.some(({ no_invoice }) => no_invoice === "details_missing") && a("p", {
					class: "money-note",
					children: t$6("details_missing")
				}), a("div", {
					class: "card",
					children: a(PaperList, {
						of: rows,
						partyOf
					})
				})] })
			}, name)
		]
	});
};
// src/ui/figures.tsx
var KeyFigures = ({ of }) => a("dl", {
	class: "key-figures",
	children: of.map(({ name, value, about, isBad }) => a("div", {
		class: "card",
		children: [
			a("dt", {
				class: "soft",
				children: name
			}),
			a("dd", {
				class: isBad ? "number value is-bad" : "number value",
				children: value
			}),
			about && a("dd", {
				class: "soft small",
				children: about
			})
		]
	}, name))
});
var cellsOf$2 = ([name, ...numbers], key = 0) => a("tr", { children: [a("th", {
	scope: "row",
	children: name
}), numbers.map((number, at) => a("td", { children: number }, at))] }, key);
var FigureTable = ({ label, heads, rows, sum }) => a("section", {
	class: "figure-table",
	"aria-label": label,
	tabIndex: 0,
	children: a("table", {
		class: "number",
		children: [
			a("thead", { children: a("tr", { children: heads.map((head) => a("th", {
				scope: "col",
				children: head
			}, head)) }) }),
			a("tbody", { children: rows.map(cellsOf$2) }),
			sum && a("tfoot", { children: cellsOf$2(sum) })
		]
	})
});
// src/ui/chart.tsx
var [TOP, BOTTOM] = [8, 88];
var NAMES$2 = 4;
var SHORT_NAMES = 7;
var stepFor = (range) => {
	const power = 10 ** Math.floor(Math.log10(Math.max(range / 4, 1)));
	return power * ([
		1,
		2,
		5
	].find((factor) => factor * power * 4 >= range) ?? 10);
};
var BarChart = ({ label, bars, show }) => {
	const values = bars.map(({ value }) => value);
	const [least, most] = [Math.min(0, ...values), Math.max(1, ...values)];
	const step = stepFor(most - least);
	const [low, high] = [Math.floor(least / step) * step, Math.ceil(most / step) * step];
	const lines = Array.from({ length: (high - low) / step + 1 }, (_, at) => low + at * step);
	const y = (value) => TOP + (high - value) / (high - low) * (BOTTOM - TOP);
	const slot = 100 / bars.length;
	const width = Math.min(slot * .7, 14);
	const isShort = bars.every(({ name }) => name.length <= 5);
	const every = Math.ceil(bars.length / (isShort ? SHORT_NAMES : NAMES$2));
	const margin = `${Math.max(...lines.map((value) => show(value).length)) + 1}ch`;
	return a("div", {
		class: "bar-chart",
		style: { "--scale": margin },
		children: a("svg", {
			role: "img",
			"aria-label": label,
			children: [lines.map((value) => a("g", { children: [a("line", {
				class: value === 0 ? "zero" : void 0,
				x2: "100%",
				y1: `${y(value)}%`,
				y2: `${y(value)}%`
			}), a("text", {
				x: "-6",
				y: `${y(value)}%`,
				dy: "0.35em",
				"text-anchor": "end",
				children: show(value)
			})] }, value)), bars.map(({ name, value }, at) => a("g", { children: [a("rect", {
				class: value < 0 ? "below" : void 0,
				x: `${(at + .5) * slot - width / 2}%`,
				width: `${width}%`,
				y: `${y(Math.max(value, 0))}%`,
				height: `${Math.abs(y(value) - y(0))}%`,
				rx: "2",
				children: a("title", { children: `${name}: ${show(value)}` })
			}), at % every === Math.floor((every - 1) / 2) && a("text", {
				x: `${(at + .5) * slot}%`,
				y: "97%",
				"text-anchor": "middle",
				children: name
			})] }, at))]
		})
	});
};
// src/screens/money/report-cards.tsx
var MOST_DAYS = 62;
var FIRST_ROWS = 6;
var Card = ({ title, tools, children }) => a("section", {
	class: "card stack",
	children: [a("div", {
		class: "money-head",
		children: [a("h3", { children: title }), tools]
	}), children]
});
var amount = (value) => money(inCurrency(value));
var sumOf$1 = (all, of) => all.reduce((sum, it) => sum + of(it), 0);
var Chart = ({ name, bars, show }) => {
	const top = bars.reduce((best, bar) => bar.value > best.value ? bar : best);
	const label = t$3("chart", {
		name,
		value: show(top.value),
		at: top.name
	});
	return a(BarChart, {
		label,
		bars,
		show
	});
};
var MEASURES = {
	orders: ({ orders }) => orders,
	sales: ({ sales }) => sales.amount,
	refunds: ({ refunds }) => refunds.amount,
	commission: ({ commission }) => commission.amount,
	earned: ({ restaurant_earnings }) => restaurant_earnings.amount,
	profit: ({ platform }) => platform?.margin.amount ?? 0
};
var formatOf = (measure) => measure === "orders" ? (it) => count(it) : amount;
var cellsOf$1 = (measures, figures) => measures.map((measure) => formatOf(measure)(sumOf$1(figures, MEASURES[measure])));
var ByDay = ({ of: { days, total }, tools }) => {
	const chosen = useSignal("sales");
	const measures = [
		"sales",
		total.platform ? "profit" : "earned",
		"orders",
		"refunds"
	];
	const unit = days.length > MOST_DAYS ? "month" : "day";
	const groups = new Map();
	for (const { date, figures } of days) {
		const first = unit === "day" ? date : `${date.slice(0, 8)}01`;
		groups.set(first, [...groups.get(first) ?? [], figures]);
	}
	const bars = [...groups].map(([date, figures]) => ({
		name: calendar(date, unit === "day" ? "short" : "month"),
		value: sumOf$1(figures, MEASURES[chosen.value])
	}));
	return a(Card, {
		title: t$3(`by_${unit}`),
		tools,
		children: a("div", {
			class: "money-pair",
			children: [bars.length > 1 && a("div", {
				class: "stack",
				children: [a(OneOf, {
					chips: true,
					bare: true,
					label: t$3("measure"),
					value: chosen.value,
					options: measures.filter((value) => value !== "refunds").map((value) => ({
						value,
						text: t$3(value)
					})),
					onChange: (value) => {
						chosen.value = value;
					}
				}), a(Chart, {
					name: t$3(chosen.value),
					bars,
					show: formatOf(chosen.value)
				})]
			}), a(FigureTable, {
				label: t$3(`by_${unit}`),
				heads: [t$3(unit), ...measures.map((measure) => t$3(measure))],
				rows: [...groups].map(([date, figures]) => [calendar(date, unit === "day" ? "weekday" : "month"), ...cellsOf$1(measures, figures)]),
				sum: bars.length > 1 ? [t$3("sum"), ...cellsOf$1(measures, [total])] : void 0
			})]
		})
	});
};
var Ranking = ({ tools, ...table }) => {
	const isWhole = useSignal(false);
	const { label, rows } = table;
	const showAll = () => {
		isWhole.value = true;
	};
	return a(Card, {
		title: label,
		tools,
		children: [a(FigureTable, {
			...table,
			rows: isWhole.value ? rows : rows.slice(0, FIRST_ROWS)
		}), !isWhole.value && rows.length > FIRST_ROWS && a(Button, {
			kind: "quiet",
			onPress: showAll,
			children: t$3("show_all", { count: rows.length })
		})]
	});
};
var Restaurants$1 = ({ of, tools, pageOf }) => {
	const measures = [
		"sales",
		"profit",
		"orders",
		"refunds",
		"commission",
		"earned"
	];
	return a(Ranking, {
		label: t$3("restaurants"),
		tools,
		heads: [t$3("restaurant"), ...measures.map((measure) => t$3(measure))],
		rows: of.restaurants.map(({ restaurant_id: id, name, figures }) => [a("a", {
			href: pageOf?.(id),
			children: a("bdi", { children: name })
		}, id), ...cellsOf$1(measures, [figures])])
	});
};
var Dishes$1 = ({ of: { dishes, restaurants }, tools }) => dishes.length === 0 ? null : a(Ranking, {
	label: t$3("dishes"),
	tools,
	heads: [
		t$3("dish"),
		t$3("portions"),
		t$3("sales")
	],
	rows: dishes.map(({ title, restaurant, portions, sales }) => [
		a($, { children: [a("bdi", { children: title }), restaurants.length > 1 && a("bdi", {
			class: "soft small money-below",
			children: restaurant
		})] }),
		count(portions),
		money(sales)
	])
});
var taxCells = (rows) => [
	"net",
	"tax",
	"gross"
].map((name) => amount(sumOf$1(rows, (row) => row[name].amount)));
var Taxes = ({ of: { taxes }, tools }) => taxes.length === 0 ? null : a(Card, {
	title: t$3("taxes"),
	tools,
	children: [["platform", "restaurant"].map((seller) => {
		const rows = taxes.filter((row) => row.seller === seller);
		return rows.length > 0 && a("div", { children: [a("h4", { children: t$3(`owed_${seller}`) }), a(FigureTable, {
			label: t$3(`owed_${seller}`),
			heads: [
				t$3("sold"),
				t$3("net"),
				t$3("tax"),
				t$3("gross")
			],
			rows: rows.map((row) => [`${t$3.find(`item_${row.item}`) ?? row.item}, ${taxRate(row.millionths)}`, ...taxCells([row])]),
			sum: rows.length > 1 ? [t$3("sum"), ...taxCells(rows)] : void 0
		})] }, seller);
	}), a("p", {
		class: "soft small",
		children: t$3("taxes_about")
	})]
});
var Ways = ({ of: { total } }) => a(Card, {
	title: t$3("ways"),
	children: a(FigureTable, {
		label: t$3("ways"),
		heads: [
			t$3("way"),
			t$3("orders"),
			t$3("sales")
		],
		rows: [[
			t$3("card"),
			count(total.orders - total.cash_orders),
			amount(total.sales.amount - total.cash_sales.amount)
		], [
			t$3("cash"),
			count(total.cash_orders),
			money(total.cash_sales)
		]]
	})
});
var Profit = ({ of: { total } }) => {
	if (!total.platform) return null;
	const { fees, courier_pay, disputes, tips, margin } = total.platform;
	const known = [
		{
			text: t$3("commission_net"),
			amount: total.commission
		},
		{
			text: t$3("fees"),
			amount: fees
		},
		{
			text: t$3("courier_pay"),
			amount: negative(courier_pay)
		},
		{
			text: t$3("disputes"),
			amount: negative(disputes)
		}
	];
	const rest = inCurrency(margin.amount - sumOf$1(known, (line) => line.amount.amount));
	const lines = [...known, {
		text: t$3("rest"),
		amount: rest
	}].filter((it) => it.amount.amount !== 0);
	const sum = {
		text: t$3(margin.amount < 0 ? "loss" : "profit"),
		amount: margin,
		total: true
	};
	return a(Card, {
		title: t$3("platform"),
		children: [a(Receipt, { lines: [...lines, sum] }), tips.amount > 0 && a("p", {
			class: "soft small",
			children: t$3("tips", { amount: money(tips) })
		})]
	});
};
var Earned = ({ of: { total, earnings } }) => {
	const { platform, discounts, restaurant_earnings: earned } = total;
	return a(Card, {
		title: t$3(platform ? "earnings_all" : "earned"),
		children: [a(Receipt, { lines: [...linesOf(earnings), {
			text: t$3("sum"),
			amount: earned,
			total: true
		}] }), discounts.amount > 0 && a("p", {
			class: "soft small",
			children: t$3("discounts", { amount: money(discounts) })
		})]
	});
};
var rangeOf = ({ from_minutes: from, to_minutes: to }) => to == null ? `${from}+` : `${from}–${to}`;
var Times = ({ of: { total, delivery_times: all } }) => {
	const isUsed = ({ deliveries }) => deliveries > 0;
	if (!all.some(isUsed)) return null;
	const bars = all.slice(all.findIndex(isUsed), all.findLastIndex(isUsed) + 1).map((range) => ({
		name: rangeOf(range),
		value: range.deliveries
	}));
	const { average_delivery_s: average, late, delivered } = total;
	return a(Card, {
		title: t$3("times"),
		children: [a("p", { children: [
			average != null && t$3("times_about", { time: minutes(average / 60) }),
			" ",
			t$3("late", {
				late,
				all: delivered
			})
		] }), a("div", {
			class: "money-pair",
			children: [bars.length > 1 && a(Chart, {
				name: t$3("times"),
				bars,
				show: formatOf("orders")
			}), a(FigureTable, {
				label: t$3("times"),
				heads: [t$3("minutes"), t$3("deliveries")],
				rows: bars.map(({ name, value }) => [name, count(value)])
			})]
		})]
	});
};
// src/screens/money/report.tsx
var nameOf$2 = (subject, days) => `report/${subject}/${fileDays(days)}`;
var reader$1 = (read, days) => () => read(days);
var SalesReport = (props) => {
	const { subject, days, read, pageOf } = props;
	const name = nameOf$2(subject, days);
	const csv = (table, title) => a(Download, {
		kind: "quiet",
		label: `${t$2("csv")}: ${title}`,
		name: `sales-${table}-${fileDays(days)}.csv`,
		read: async () => (await read({
			...days,
			format: "csv",
			table
		})).value,
		children: "CSV"
	});
	return a(Shown, {
		name,
		read: reader$1(read, days),
		children: (report) => a($, { children: [
			a("h2", { children: calendar(report.from, "long", report.to) }),
			!report.is_complete && a("p", {
				class: "money-note",
				children: t$3("incomplete")
			}),
			isEmpty(report) ? a(Empty, {
				icon: "chart",
				title: t$3("nothing"),
				children: t$3("counted")
			}) : a($, { children: [
				a(KeyFigures, { of: keyFiguresOf(report.total, props) }),
				a(ByDay, {
					of: report,
					tools: csv("days", t$3("by_day"))
				}),
				report.restaurants.length > 0 && a(Restaurants$1, {
					of: report,
					pageOf,
					tools: csv("restaurants", t$3("restaurants"))
				}),
				a("div", {
					class: "money-pair",
					children: [a("div", {
						class: "money-page",
						children: [
							a(Profit, { of: report }),
							a(Earned, { of: report }),
							a(Ways, { of: report })
						]
					}), a("div", {
						class: "money-page",
						children: [a(Taxes, {
							of: report,
							tools: csv("taxes", t$3("taxes"))
						}), a(Dishes$1, {
							of: report,
							tools: csv("dishes", t$3("dishes"))
						})]
					})]
				}),
				a(Times, { of: report }),
				a("p", {
					class: "soft small",
					children: t$3("counted")
				})
			] })
		] })
	}, name);
};
var isEmpty = ({ total, taxes }) => taxes.length === 0 && [
	total.orders,
	total.cancelled,
	total.restaurant_earnings.amount,
	total.platform?.margin.amount
].map(Boolean).every((isSet) => !isSet);
var Change = ({ subject, days, read, sales }) => {
	const earlier = useContent(nameOf$2(subject, days), reader$1(read, days)).value;
	const before = earlier?.is_complete ? earlier.total.sales.amount : 0;
	if (before <= 0) return null;
	const change = `${sales < before ? "−" : "+"}${percent(Math.abs(sales / before - 1))}`;
	const style = days.from === days.to ? "weekday" : lengthOf(days) > 31 ? "long" : "short";
	const period = calendar(days.from, style, days.to);
	return a("span", {
		class: "money-below",
		children: t$3("change", {
			change,
			period
		})
	});
};
var keyFiguresOf = (total, asked) => {
	const { sales, orders, cancelled, refunds, platform } = total;
	const before = daysBefore(asked.days);
	const isLoss = platform != null && platform.margin.amount < 0;
	return [
		{
			name: t$3("sales"),
			value: money(sales),
			about: a($, { children: [t$3("sales_about"), before && a(Change, {
				...asked,
				days: before,
				sales: sales.amount
			})] })
		},
		platform ? {
			name: t$3(isLoss ? "loss" : "profit"),
			value: money(isLoss ? negative(platform.margin) : platform.margin),
			about: t$3("profit_about"),
			isBad: isLoss
		} : {
			name: t$3("earned"),
			value: money(total.restaurant_earnings),
			about: t$3("earned_about")
		},
		{
			name: t$3("orders"),
			value: count(orders),
			about: cancelled > 0 && t$3("cancelled", { count: cancelled })
		},
		{
			name: t$3("average"),
			value: orders > 0 ? money({
				...sales,
				amount: Math.round(sales.amount / orders)
			}) : "–"
		},
		{
			name: t$3("refunds"),
			value: money(refunds),
			about: t$3("refunds_about")
		}
	];
};
// src/desk/money/payout.tsx
var isOpen = ({ state }) => state === "in_transit" || state === "refused";
var isManual = ({ way }) => way === "sepa" || way === "by_hand";
var CAUSES = [
	"balance_insufficient",
	"unknown_transfer",
	"restored"
];
var causeOf = ({ problem, state }) => {
	if (!problem) return void 0;
	const known = state === "refused" && CAUSES.find((cause) => cause === problem);
	return known ? t$12(known) : t$12("cause", { cause: problem });
};
var payoutColumns = (onChange) => [
	{
		text: t$12("recipient"),
		width: 2,
		show: ({ name }) => a("bdi", {
			class: "strong",
			children: name
		})
	},
	{
		text: t$12("way"),
		width: 1.3,
		show: ({ way }) => wayOf(way)
	},
	{
		text: t$12("state"),
		width: 2,
		show: (payout) => a($, { children: [a(PayoutState, { of: payout }), a("span", {
			class: "soft small money-below",
			children: causeOf(payout)
		})] })
	},
	{
		text: t$12("amount"),
		number: true,
		show: ({ amount }) => a("b", { children: money(amount) })
	},
	{
		text: t$12("actions"),
		acts: true,
		width: "7rem",
		show: (payout) => a(Button, {
			label: `${t$12("details")}: ${payout.name}`,
			onPress: () => openOver(a(PayoutDetails, {
				of: payout,
				onChange
			})),
			children: t$12("details")
		})
	}
];
var PayoutDetails = ({ of, onChange }) => {
	const { payout_id: id, run_id, payee, name = payee, state } = of;
	const [path, amount] = [{ id }, money(of.amount)];
	const isManaged = run_id != null && isManual(of);
	const canFail = state === "refused" || isManaged && state !== "failed";
	const failing = t$12(state === "paid" ? "returned" : "mark_failed");
	const markPaid = async () => {
		await call("POST /v1/admin/payouts/{id}/paid", { path });
		await onChange();
	};
	const confirm = () => openOver(a(Deed, {
		title: name,
		what: t$12("paid_what", { amount }),
		act: t$12("mark_paid"),
		done: t$12("booked"),
		onDo: markPaid
	}));
	const fail = () => openOver(a(FailDeed, {
		title: failing,
		amount,
		send: (body) => call("POST /v1/admin/payouts/{id}/fail", {
			path,
			body
		}),
		onDone: onChange
	}));
	const retry = async () => {
		try {
			await call("POST /v1/admin/payouts/{id}/retry", { path });
			closeOver();
		} catch (error) {
			toast({
				text: said(error),
				kind: "bad"
			});
		}
		await onChange();
	};
	return a(PayoutSheet, {
		of,
		title: name,
		onClose: closeOver,
		children: [state === "refused" && a("p", {
			class: "money-note",
			children: causeOf(of)
		}), a("div", {
			class: "side wrap",
			children: [
				state === "refused" && may("operator") && a(Button, {
					onPress: retry,
					children: t$12("retry")
				}),
				(isManaged || state === "refused") && isOpen(of) && may("operator") && a(Button, {
					onPress: confirm,
					children: t$12("mark_paid")
				}),
				canFail && mayJudge("operator", {
					restaurant_id: payee,
					courier_id: payee
				}) && a(Button, {
					onPress: fail,
					children: failing
				}),
				a(ButtonLink, {
					kind: "quiet",
					href: pageOf$1(payee) ?? "",
					children: t$12("recipient")
				}),
				run_id && pages.now.value.name !== "run" && a(ButtonLink, {
					kind: "quiet",
					href: pages.to("run", { id: run_id }),
					children: t$12("run")
				})
			]
		})]
	});
};
var FailDeed = ({ title, amount, send, onDone }) => {
	const reason = useText();
	const fail = async () => {
		await send({ reason: reason.value.trim() });
		await onDone();
	};
	return a(Deed, {
		bad: true,
		title,
		what: t$12("fail_what", { amount }),
		act: title,
		waits: !reason.value.trim(),
		onDo: fail,
		children: a(Reason$1, {
			value: reason,
			hint: t$12("fail_hint")
		})
	});
};
// src/desk/money/balances.tsx
var CREDITS = [
	"platform",
	"tax",
	"bank",
	"in_transit",
	"refunds_owed"
];
var ALWAYS = ["platform", "tax"];
var amountOf = (rows, holder) => {
	const amount = rows.find((row) => row.holder === holder)?.amount ?? inCurrency(0);
	return CREDITS.includes(holder) ? negative(amount) : amount;
};
var figuresOf$1 = (rows) => OWN.flatMap((holder) => {
	const amount = amountOf(rows, holder);
	if (holder === "platform" && amount.amount < 0) return {
		name: t$12("own_loss"),
		value: money(negative(amount)),
		isBad: true
	};
	const name = t$12.find(`own_${holder}`) ?? say("holder", holder);
	return amount.amount !== 0 || ALWAYS.includes(holder) ? {
		name,
		value: money(amount)
	} : [];
});
var readPayables = async () => {
	return { data: [...payables((await Promise.all([
		"restaurants",
		"couriers",
		"cash"
	].map(readBalances))).flat()).values()] };
};
var nameIn = ({ name, payee }) => name ?? nameOf$5(payee);
var Balances = () => {
	const revision = useSignal(0);
	const open = useRows("payables", readPayables);
	const paid = useRows("payouts", (cursor) => call("GET /v1/admin/payouts", { query: { cursor } }));
	const again = () => {
		revision.value++;
		return Promise.all([open.again(), paid.again()]);
	};
	useTold({ types: ["payout."] }, again);
	const single = (of) => mayJudge("operator", {
		restaurant_id: of.payee,
		courier_id: of.payee
	}) && a(Button, {
		label: `${t$12("single")}: ${nameIn(of)}`,
		onPress: () => openOver(a(PayDeed, {
			of,
			onDone: again
		})),
		children: t$12("single")
	});
	return a("div", {
		class: "money-page",
		children: [
			a(Fresh, {
				revision: revision.value,
				read: () => readBalances("own"),
				children: (rows) => a($, { children: [a(KeyFigures, { of: figuresOf$1(rows) }), may("operator") && a("div", { children: a(Button, {
					onPress: () => openOver(a(TaxDeed, {
						owed: amountOf(rows, "tax"),
						onDone: again
					})),
					children: t$12("pay_tax")
				}) })] })
			}),
			a("div", { children: [a("h2", { children: t$12("open_balances") }), a("p", {
				class: "soft",
				children: t$12("open_about")
			})] }),
			a(Tabled, {
				label: t$12("open_balances"),
				of: open,
				keyOf: ({ payee }) => payee,
				href: ({ payee }) => pageOf$1(payee),
				empty: {
					icon: "check",
					title: t$12("all_settled")
				},
				columns: [
					{
						text: t$12("recipient"),
						width: 2,
						show: (row) => a("bdi", { children: nameIn(row) })
					},
					{
						text: t$12("earned"),
						number: true,
						show: ({ earned }) => money(earned)
					},
					{
						text: t$12("cash_held"),
						number: true,
						show: ({ cash }) => cash.amount !== 0 && money(cash)
					},
					{
						text: t$12("to_pay"),
						number: true,
						show: ({ left }) => a("b", { children: money(left) })
					},
					{
						text: t$12("actions"),
						acts: true,
						width: "13rem",
						show: single
					}
				]
			}),
			a("h2", { children: t$12("all_payouts") }),
			a(Tabled, {
				label: t$12("all_payouts"),
				of: paid,
				keyOf: ({ payout_id }) => payout_id,
				empty: {
					icon: "card",
					title: t$5("no_payouts")
				},
				columns: payoutColumns(again).toSpliced(1, 0, {
					text: t$19("when"),
					show: ({ made_at }) => day(made_at)
				})
			})
		]
	});
};
var PayDeed = ({ of, onDone }) => {
	const reason = useText();
	const pay = async (key) => {
		const body = {
			payee: of.payee,
			amount: of.left.amount,
			reason: reason.value
		};
		await call("POST /v1/admin/payouts", {
			body,
			key
		});
		await onDone();
	};
	const isDebt = of.left.amount < 0;
	const amount = money(isDebt ? negative(of.left) : of.left);
	return a(Deed, {
		title: nameIn(of),
		what: t$12(isDebt ? "pay_in_what" : "pay_what", { amount }),
		act: t$12("book"),
		done: t$12("booked"),
		onDo: pay,
		children: a(Reason$1, {
			value: reason,
			hint: t$12("on_statement")
		})
	});
};
var TaxDeed = ({ owed, onDone }) => {
	const amount = useSignal(Math.abs(owed.amount));
	const isBack = useSignal(owed.amount < 0);
	const reason = useText();
	const book = async (key) => {
		const body = {
			amount: isBack.value ? -amount.value : amount.value,
			reason: reason.value
		};
		const { left } = await call("POST /v1/admin/tax-payments", {
			body,
			key
		});
		await onDone();
		return t$12("tax_paid", { amount: money(left) });
	};
	return a(Deed, {
		title: t$12("pay_tax"),
		what: t$12("pay_tax_what"),
		act: t$12("book"),
		waits: amount.value === 0,
		onDo: book,
		children: [
			a(NumberField, {
				label: t$12("amount"),
				unit: "money",
				value: amount.value,
				least: 1,
				onChange: (value) => {
					amount.value = value ?? 0;
				}
			}),
			a(Switch, {
				label: t$12("tax_back"),
				on: isBack.value,
				onChange: (on) => {
					isBack.value = on;
				}
			}),
			a(Field, {
				optional: true,
				label: t$12("reference"),
				value: reason
			})
		]
	});
};
// src/desk/money/books.tsx
var about$1 = (text) => {
	if (text === "") return {};
	return text.startsWith("ord_") ? { order_id: text } : { holder: text };
};
var holderOf = (holder) => {
	const page = pageOf$1(holder.replace("cash:", ""));
	return page ? a("a", {
		href: page,
		children: nameOf$5(holder.replace("cash:", ""))
	}) : say("holder", holder);
};
var Books = () => {
	const [typed, account, id] = [
		useText(),
		useText(),
		useText()
	];
	const wanted = useComputed(() => account.value || id.value);
	const accounts = OWN.map((value) => ({
		value,
		text: say("holder", value)
	}));
	useRestaurants();
	const period = periodOf$1(filtersOf(pages), "today");
	const subject = about$1(wanted.value);
	const query = subject.order_id ? subject : {
		...subject,
		...instantsOf(period.days)
	};
	const rows = useRows(JSON.stringify(query), (cursor) => call("GET /v1/admin/ledger", { query: {
		...query,
		cursor,
		limit: 100
	} }));
	const readTable = () => call("GET /v1/admin/ledger", {
		query: {
			...query,
			format: "csv"
		},
		slow: true
	});
	return a("div", {
		class: "money-page",
		children: [
			!subject.order_id && a(PeriodChoice, { of: period }),
			a("form", {
				class: "side wrap end",
				onSubmit: (event) => {
					event.preventDefault();
					id.value = typed.value.trim();
					account.value = "";
				},
				children: [
					a(Choose$1, {
						label: t$16("account"),
						value: account,
						options: [{
							value: "",
							text: t$16("only_all")
						}, ...accounts]
					}),
					a("div", {
						class: "grow",
						children: a(Field, {
							label: t$16("books_of"),
							value: typed,
							placeholder: "ord_…, res_…, cou_…",
							autocomplete: "off"
						})
					}),
					a(Download, {
						name: `ledger-${fileDays(period.days)}.csv`,
						read: readTable,
						children: t$2("csv")
					})
				]
			}),
			a(Tabled, {
				label: t$16("books"),
				of: rows,
				keyOf: ({ place }) => place,
				empty: {
					icon: "list",
					title: t$16("no_entries"),
					text: t$16("books_empty")
				},
				columns: [
					{
						text: t$16("when"),
						show: ({ at }) => `${day(at)}, ${time(at)}`
					},
					{
						text: t$16("what"),
						width: 1.3,
						show: ({ what }) => say("ledger", what)
					},
					{
						text: t$16("order"),
						width: "4.5rem",
						show: ({ order_id: id }) => id && a("a", {
							href: pageOf$1(id),
							children: shortOf(id)
						})
					},
					{
						text: t$16("postings"),
						width: 3,
						show: ({ postings }) => a("ul", {
							class: "postings",
							children: postings.map(({ holder, kind, amount }) => a("li", {
								class: "side",
								children: [a("span", {
									class: "grow",
									children: [
										holderOf(holder),
										" ",
										a("span", {
											class: "soft",
											children: say("posting", kind)
										})
									]
								}), a("span", {
									class: "number",
									children: money(amount)
								})]
							}, `${holder}${kind}${amount.amount}`))
						})
					}
				]
			})
		]
	});
};
// src/desk/money/preview.tsx
var REFERENCE_LETTERS = 100;
var WAYS = [
	"connect",
	"sepa",
	"by_hand",
	"set_off"
];
var filters$1 = filtersOf(pages);
var NextRun = () => {
	const typed = useText(filters$1.get("through") ?? today());
	const revision = useSignal(0);
	const isChanged = useSignal(false);
	const again = () => void revision.value++;
	useTold({ types: ["payout."] }, again);
	const isUsable = isDay(typed.value) && typed.value <= today();
	const choices = {
		keep_cash: !!filters$1.get("keep_cash"),
		by_hand: !!filters$1.get("by_hand")
	};
	const query = {
		through: typed.value,
		...choices
	};
	const choose = (through) => {
		typed.value = through;
		filters$1.set({ through });
	};
	const sunday = daysOf("last_week").to;
	const days = new Map([
		[sunday, t$12("last_sunday")],
		[plusDays(today(), -1), t$2("yesterday")],
		[today(), t$2("today")]
	]);
	const onOld = () => {
		isChanged.value = true;
		again();
	};
	return a("section", {
		class: "card stack apart",
		children: [
			a("h2", { children: t$12("next_run") }),
			a("div", {
				class: "money-pair",
				children: [a("div", {
					class: "stack",
					children: [a(Field, {
						type: "date",
						label: t$12("through"),
						value: typed,
						onInput: choose,
						invalid: isUsable ? void 0 : t$12("through_future")
					}), a(OneOf, {
						chips: true,
						bare: true,
						label: t$2("to"),
						value: typed.value,
						options: [...days].map(([value, text]) => ({
							value,
							text
						})),
						onChange: choose
					})]
				}), a("div", {
					class: "stack",
					children: ["keep_cash", "by_hand"].map((name) => a(Switch, {
						label: t$12(name),
						detail: t$12(`${name}_about`),
						on: choices[name],
						onChange: (on) => filters$1.set({ [name]: on ? "true" : "" })
					}, name))
				})]
			}),
			isChanged.value && a("p", {
				class: "money-note",
				role: "alert",
				children: t$12("changed")
			}),
			isUsable && a(Fresh, {
				revision: revision.value,
				read: () => call("GET /v1/admin/payout-preview", {
					query,
					slow: true
				}),
				children: (preview) => a(Preview, {
					of: preview,
					choices,
					onOld,
					onMended: again
				})
			}, JSON.stringify(query))
		]
	});
};
var paidOf = ({ lines }) => lines.filter(({ obstacle }) => !obstacle);
var Payee = ({ of, children }) => a($, { children: [a("a", {
	href: pageOf$1(of.payee),
	children: a("bdi", { children: of.name })
}), a("span", {
	class: "soft small money-below",
	children
})] });
var Preview = ({ onMended, ...run }) => {
	const { lines, total, follows_restore } = run.of;
	const paid = paidOf(run.of);
	const obstacles = [...new Set(lines.flatMap(({ obstacle }) => obstacle ?? []))];
	return a($, { children: [
		follows_restore && a("p", {
			class: "money-note",
			children: t$12("follows_restore")
		}),
		lines.length === 0 && a("p", {
			class: "soft",
			children: t$12("nothing_to_pay")
		}),
		paid.length > 0 && a(FigureTable, {
			label: t$12("next_run"),
			heads: [t$12("recipient"), t$5("payout")],
			rows: paid.map(cellsOf),
			sum: [t$12("recipients", { count: paid.length }), money(total)]
		}),
		paid.length > 0 && may("operator") && a("div", {
			class: "side ends",
			children: a(Button, {
				kind: "main",
				large: true,
				onPress: () => openOver(a(RunDeed, { ...run })),
				children: t$12("pay_out", { amount: money(total) })
			})
		}),
		obstacles.length > 0 && a("div", { children: [a("h3", { children: t$12("left_out") }), a("p", {
			class: "soft small",
			children: t$12("left_out_about")
		})] }),
		obstacles.map((obstacle) => a("div", { children: [a("div", {
			class: "money-note side wrap",
			children: [a("p", {
				class: "grow",
				children: t$12.find(obstacle) ?? obstacle
			}), may("operator") && a(Mend, {
				obstacle,
				onDone: onMended
			})]
		}), a(Receipt, { lines: lines.filter((line) => line.obstacle === obstacle).map(leftOut) })] }, obstacle))
	] });
};
var cellsOf = (line) => {
	const { way, earned, cash, amount, failed_before: cause } = line;
	const less = cash.amount > 0 && t$12("less_cash", {
		earned: money(earned),
		cash: money(cash)
	});
	return [a(Payee, {
		of: line,
		children: [
			wayOf(way),
			less,
			cause && t$12("failed_before", { cause })
		].filter(Boolean).join(" · ")
	}, "name"), a("b", { children: money(amount) }, "amount")];
};
var leftOut = (line) => {
	const { held_until: until, amount } = line;
	const wait = until && t$12("waits_until", {
		date: date(until),
		time: time(until)
	});
	return {
		text: a(Payee, {
			of: line,
			children: wait
		}),
		amount
	};
};
var Mend = ({ obstacle, onDone }) => {
	if (obstacle === "no_account" || obstacle === "not_euro") return a(Button, {
		onPress: () => filters$1.set({ by_hand: "true" }),
		children: t$12("pay_myself")
	});
	if (obstacle === "negative") return a(ButtonLink, {
		href: pages.to("finance", { part: "balances" }),
		children: t$12("balances")
	});
	const { kept, save } = accountOf("company");
	const account = kept.value;
	if (obstacle !== "no_company_account" || !account) return null;
	const open = () => openOver(a(BankSheet, {
		of: account,
		title: t$12("company_account"),
		save: (body) => save(body).then(onDone),
		onClose: closeOver
	}));
	return a(Button, {
		onPress: open,
		children: t$12("add_company_account")
	});
};
var RunDeed = ({ of, choices, onOld }) => {
	const reason = useText();
	const { through, upto, total, follows_restore } = of;
	const make = async (key) => {
		const body = {
			through,
			upto,
			total: total.amount,
			...choices,
			reason: reason.value.trim()
		};
		try {
			const { run_id: id } = await call("POST /v1/admin/payout-runs", {
				body,
				key,
				slow: true
			});
			pages.go(pages.to("run", { id }));
		} catch (error) {
			if (!isRefused(error, "version_changed")) throw error;
			onOld();
		}
	};
	const ways = WAYS.flatMap((way) => {
		const lines = paidOf(of).filter((line) => line.way === way);
		const amount = inCurrency(lines.reduce((sum, line) => sum + line.amount.amount, 0));
		const text = `${wayOf(way)} · ${t$12("recipients", { count: lines.length })}`;
		const detail = a("span", {
			class: "money-below",
			children: t$12(`then_${way}`)
		});
		return lines.length > 0 ? [{
			text,
			detail,
			amount
		}] : [];
	});
	return a(Deed, {
		title: t$5("through", { date: calendar(through) }),
		what: follows_restore && t$12("follows_restore"),
		act: t$12("pay_out", { amount: money(total) }),
		onDo: make,
		children: [a(Receipt, { lines: ways }), a(Field, {
			optional: true,
			label: t$12("reference"),
			value: reason,
			hint: t$12("on_statement"),
			maxLength: REFERENCE_LETTERS
		})]
	});
};
// src/desk/money/run.tsx
var sumOf = (payouts) => money(inCurrency(payouts.reduce((sum, { amount }) => sum + amount.amount, 0)));
var fileOf = ({ through, run_id }) => `payouts-${through}-${shortOf(run_id)}`;
var RunState = ({ of: { open, failed, count } }) => a($, { children: [
	open > 0 && a(Badge, {
		kind: "warm",
		children: t$12("open", { count: open })
	}),
	open === 0 && failed < count && a(Badge, {
		kind: "good",
		children: t$5("paid")
	}),
	failed > 0 && a($, { children: [" ", a(Badge, {
		kind: "bad",
		children: t$12("some_failed", { count: failed })
	})] })
] });
var RunPage = ({ id }) => {
	const name = `run/${id}`;
	const read = () => answer("GET /v1/admin/payout-runs/{id}", { path: { id } });
	const again = () => contentOf$2(name).refresh(read);
	useTold({ types: ["payout."] }, again);
	return a(Shown, {
		name,
		read,
		children: (run) => a(Run, {
			of: run,
			onChange: again
		})
	});
};
var Run = ({ of, onChange }) => {
	const path = { id: of.run_id };
	const cancellable = of.payouts.filter((it) => it.state === "refused" || isWaiting(it) || !of.is_released && isOpen(it));
	const cancel = () => openOver(a(FailDeed, {
		title: t$12("cancel_run"),
		amount: sumOf(cancellable),
		send: (body) => call("POST /v1/admin/payout-runs/{id}/cancel", {
			path,
			body
		}),
		onDone: onChange
	}));
	return a("div", {
		class: "money-page",
		children: [
			a("header", {
				class: "money-head",
				children: [a("div", { children: [a("h2", { children: [
					t$5("through", { date: calendar(of.through) }),
					" · ",
					money(of.total)
				] }), a("p", {
					class: "soft",
					children: [
						a(RunState, { of }),
						" ",
						date(of.made_at),
						", ",
						time(of.made_at),
						of.reason && " · ",
						a("bdi", { children: of.reason })
					]
				})] }), a(Download, {
					name: `${fileOf(of)}.csv`,
					read: () => call("GET /v1/admin/payout-runs/{id}", {
						path,
						query: { format: "csv" }
					}),
					children: t$2("csv")
				})]
			}),
			of.open > 0 && !of.is_released && a("p", {
				class: "money-note",
				role: "status",
				children: t$12("not_released")
			}),
			of.payouts.some(isWaiting) && a(Steps, {
				of,
				onChange
			}),
			of.payouts.some((it) => it.way === "connect" && isOpen(it)) && a("p", { children: t$12("transfers_open") }),
			a(Table, {
				label: t$5("payouts"),
				rows: of.payouts,
				keyOf: ({ payout_id }) => payout_id,
				columns: payoutColumns(onChange)
			}),
			may("operator") && a("div", {
				class: "side wrap ends",
				children: [of.has_file && !of.payouts.some(isWaiting) && !isOutdated(of) && a(FileButton, {
					of,
					onChange
				}), cancellable.length > 0 && a(Button, {
					onPress: cancel,
					children: t$12("cancel_run")
				})]
			})
		]
	});
};
var isWaiting = (payout) => isManual(payout) && isOpen(payout);
var isOutdated = ({ payouts }) => payouts.some(({ way, state }) => way === "sepa" && state === "failed");
var Steps = ({ of, onChange }) => {
	const waiting = of.payouts.filter(isWaiting);
	const byHand = waiting.filter(({ way }) => way === "by_hand");
	const needsFile = byHand.length < waiting.length;
	const isFileNext = needsFile && of.downloads === 0;
	const at = of.downloaded_at;
	const markPaid = async () => {
		await call("POST /v1/admin/payout-runs/{id}/paid", {
			path: { id: of.run_id },
			slow: true
		});
		await onChange();
	};
	const confirm = () => openOver(a(Deed, {
		title: t$12("mark_paid"),
		what: t$12("paid_what", { amount: sumOf(waiting) }),
		act: t$12("mark_paid"),
		done: t$12("booked"),
		onDo: markPaid,
		children: isFileNext && a("p", {
			class: "money-note",
			children: t$12("never_downloaded")
		})
	}));
	return a("ol", {
		class: "card run-steps",
		children: [
			needsFile && a("li", { children: [a("p", { children: [t$12(isOutdated(of) ? "file_outdated" : "step_file"), at && a("span", {
				class: "soft small money-below",
				children: t$12("downloaded", {
					date: date(at),
					time: time(at)
				})
			})] }), may("operator") && !isOutdated(of) && a(FileButton, {
				of,
				onChange
			})] }),
			byHand.length > 0 && a("li", { children: a("p", { children: t$12("step_by_hand", { amount: sumOf(byHand) }) }) }),
			a("li", { children: [a("p", { children: t$12("step_paid") }), may("operator") && a(Button, {
				kind: isFileNext ? "plain" : "main",
				icon: "check",
				disabled: !of.is_released,
				onPress: confirm,
				children: t$12("mark_paid")
			})] })
		]
	});
};
var FileButton = ({ of, onChange }) => {
	const first = _(drawKey());
	const download = async (key, again) => {
		const asked = {
			path: { id: of.run_id },
			body: { again },
			key,
			slow: true
		};
		saveFile(`${fileOf(of)}.xml`, await call("POST /v1/admin/payout-runs/{id}/file", asked));
		first.current = drawKey();
		await onChange();
	};
	const press = () => download(first.current, false).catch((error) => {
		if (!isRefused(error, "file_downloaded")) return toast({
			text: said(error),
			kind: "bad"
		});
		return openOver(a(Deed, {
			bad: true,
			title: t$12("get_file"),
			what: t$12("again_what"),
			act: t$12("again"),
			onDo: (key) => download(key, true)
		}));
	});
	return a(Button, {
		kind: of.downloads === 0 && of.open > 0 ? "main" : "plain",
		icon: "download",
		disabled: !of.is_released,
		onPress: press,
		children: t$12("get_file")
	});
};
// src/desk/money/payouts.tsx
var pageOf = ({ run_id: id }) => pages.to("run", { id });
var periodOf = ({ through }) => t$5("through", { date: calendar(through, "weekday") });
var PayoutsPage = () => {
	const runs = useRows("runs", (cursor) => call("GET /v1/admin/payout-runs", { query: { cursor } }));
	useTold({ types: ["payout."] }, () => runs.again());
	const unfinished = (runs.all ?? []).filter(({ open }) => open > 0);
	const company = accountOf("company");
	return a("div", {
		class: "money-page",
		children: [
			unfinished.length > 0 && a(Rows, { children: unfinished.map((run) => a(Row, {
				href: pageOf(run),
				picture: a(Icon, { name: "alert" }),
				title: t$12("unfinished"),
				detail: `${periodOf(run)} · ${money(run.total)} · ${t$12("open", { count: run.open })}`
			}, run.run_id)) }),
			a(NextRun, {}),
			a("div", {
				class: "cards",
				children: a(Shown, {
					name: company.name,
					read: company.read,
					children: (account) => a(BankCard, {
						of: account,
						title: t$12("company_account"),
						save: may("operator") ? company.save : void 0
					})
				})
			}),
			a("h2", { children: t$12("runs") }),
			a(Tabled, {
				label: t$12("runs"),
				of: runs,
				keyOf: ({ run_id }) => run_id,
				href: pageOf,
				empty: {
					icon: "card",
					title: t$12("no_runs")
				},
				columns: [
					{
						text: t$12("run"),
						width: 2,
						show: periodOf
					},
					{
						text: t$12("made"),
						width: 1.3,
						show: ({ made_at }) => date(made_at)
					},
					{
						text: t$12("reference"),
						width: 1.5,
						show: ({ reason }) => reason && a("bdi", { children: reason })
					},
					{
						text: t$12("state"),
						width: 1.2,
						show: (run) => a(RunState, { of: run })
					},
					{
						text: t$5("payouts"),
						number: true,
						show: (run) => count(run.count)
					},
					{
						text: t$12("amount"),
						number: true,
						show: ({ total }) => a("b", { children: money(total) })
					}
				]
			})
		]
	});
};
// src/desk/money/page.tsx
var filters = filtersOf(pages);
var RestaurantFilter = () => {
	useRestaurants();
	const all = knownRestaurants().map(({ restaurant_id: value, name: text }) => ({
		value,
		text
	}));
	return a(Select, {
		label: t$3("restaurant"),
		value: filters.get("restaurant") ?? "",
		options: [{
			value: "",
			text: t$3("all_restaurants")
		}, ...all],
		onChange: (restaurant) => filters.set({ restaurant })
	});
};
var Reports = () => {
	const period = periodOf$1(filters, "week");
	const restaurant_id = filters.get("restaurant");
	const kept = Object.fromEntries(pages.now.value.query);
	return a("div", {
		class: "money-page",
		children: [
			a(PeriodChoice, { of: period }),
			a("div", {
				class: "money-filters",
				children: a(RestaurantFilter, {})
			}),
			a(SalesReport, {
				subject: restaurant_id ?? "city",
				days: period.days,
				read: (query) => answer("GET /v1/admin/report", { query: {
					...query,
					restaurant_id
				} }),
				pageOf: (restaurant) => pages.to("money", {}, {
					...kept,
					restaurant
				})
			})
		]
	});
};
var partyOf = ({ issuer, recipient, seller, restaurant_id: id }) => {
	const restaurant = id && (seller === "platform" || !issuer) && nameOf$5(id);
	return [issuer, recipient || restaurant].filter(Boolean).join(" · ");
};
var Papers = () => {
	const restaurant_id = filters.get("restaurant");
	return a(PaperSearch, {
		subject: restaurant_id ?? "city",
		filters,
		partyOf,
		read: (query) => answer("GET /v1/admin/papers", {
			query: {
				...query,
				restaurant_id
			},
			slow: true
		}),
		children: a(RestaurantFilter, {})
	});
};
var PARTS = {
	reports: {
		page: Reports,
		text: () => t$12("reports")
	},
	payouts: {
		page: PayoutsPage,
		text: () => t$5("payouts")
	},
	cash: {
		page: CashPage,
		text: () => t$12("cash")
	},
	papers: {
		page: Papers,
		text: () => t$6("papers")
	},
	balances: {
		page: Balances,
		text: () => t$12("balances")
	},
	books: {
		page: Books,
		text: () => t$16("books")
	}
};
var NAMES$1 = Object.keys(PARTS);
var MoneyPage = ({ part = "reports" }) => {
	const open = NAMES$1.find((name) => name === part);
	if (!open) return a(Lost, { start: pages.to("money") });
	const Page = PARTS[open].page;
	const parts = NAMES$1.map((name) => ({
		name,
		text: PARTS[name].text(),
		href: pages.to("finance", { part: name }),
		count: name === "cash" ? owedCount.value : void 0
	}));
	return a(Parts, {
		label: t$16("money"),
		parts,
		open,
		children: a(Page, {}, open)
	});
};
// src/desk/now/cities.tsx
var LOOK_MS$3 = 15e3;
var CitiesPage = () => a(Rows, { children: cities.value.map((city) => a(AskedCity, { city }, city.number)) });
var AskedCity = ({ city }) => {
	const state = useSignal({});
	const isAsking = _(false);
	const look = async () => {
		if (isAsking.current || isRefused(state.value.error)) return;
		isAsking.current = true;
		state.value = await callIn(city.number, "GET /v1/admin/overview").then((overview) => ({ overview }), (error) => ({ error }));
		isAsking.current = false;
	};
	y(() => void look(), []);
	useNow(LOOK_MS$3, look);
	return a(CityRow, {
		city,
		...state.value
	});
};
var reasonOf = (error) => {
	if (isRefused(error, "forbidden")) return t$10("no_role");
	if (isHomeSilent(error)) return t$10("home_silent");
	if (isRefused(error, "link_needed") || isLoginRefused(error)) return t$10("log_in_there");
	return isRefused(error) ? said(error) : t$10("silent");
};
var figuresOf = ({ counts: of }) => {
	const free = of.couriers_free - (of.couriers_free_unreachable ?? 0);
	return [
		`${count(of.open_orders)} ${t$19("under_way", { count: of.open_orders })}`,
		`${count(of.late_orders)} ${t$19("late")}`,
		`${count(of.couriers_online)} ${t$19("couriers_free", {
			count: of.couriers_online,
			free
		})}`,
		`${count(of.restaurants_open)} ${t$19("kitchens_open", { count: of.restaurants_open })}`
	].join(" · ");
};
var CityRow = ({ city, overview, error }) => a(Row, {
	href: pages.to("now", {}, { city: city.slug }),
	picture: a(Icon, { name: error ? isRefused(error) ? "lock" : "wifi_off" : "city" }),
	title: a("span", {
		class: "side wrap",
		children: [
			a("bdi", { children: city.name }),
			!otherCity(city.number) && a(Badge, { children: t$10("this_city") }),
			overview?.needs[0] && a(Badge, {
				kind: "warm",
				children: t$10("needs", { count: overview.needs.length })
			})
		]
	}),
	detail: overview ? figuresOf(overview) : error ? a("span", {
		class: "problem",
		children: reasonOf(error)
	}) : t$10("asking")
});
// src/desk/people/ban.tsx
var KINDS$1 = {
	acc: "account",
	res: "restaurant",
	cou: "courier",
	dmk: "device",
	cmk: "card"
};
var kindOf = (subject) => KINDS$1[subject.slice(0, 3)] ?? "account";
var about = (subject) => {
	const kind = kindOf(subject);
	return { [kind === "device" || kind === "card" ? kind : `${kind}_id`]: subject };
};
var BanDeed = ({ subject, onDone }) => {
	const kind = kindOf(subject);
	const reason = useText();
	const until = useText();
	const cancel_open = useSignal(false);
	const everywhere = useSignal(false);
	const person = contentOf$2(`person/${subject}`).value?.accounts[0];
	const ban = async () => {
		const body = {
			...about(subject),
			reason: reason.value,
			expires_at: endOf(until.value),
			cancel_open: cancel_open.value,
			everywhere: everywhere.value || void 0
		};
		await call("POST /v1/admin/bans", { body });
		await onDone();
	};
	return a(Deed, {
		bad: true,
		title: t$19("ban_title", { who: /^(cou|res)_/.test(subject) ? nameOf$5(subject) : `${say$1("kind", kind)} ${shortOf(subject)}` }),
		what: person?.home_city && !everywhere.value ? t$10("ban_here") : say$1("banned", kind),
		act: t$19("ban"),
		done: t$19("banned"),
		waits: !reason.value.trim(),
		onDo: ban,
		children: [
			a(Reason$1, { value: reason }),
			a(Until$1, {
				value: until,
				hint: t$19("for_good")
			}),
			(kind === "account" || kind === "restaurant") && a(Switch, {
				label: t$19("cancel_open"),
				on: cancel_open.value,
				onChange: (on) => {
					cancel_open.value = on;
				}
			}),
			kind === "account" && hasCities() && (person && !person.home_city ? a("p", {
				class: "soft",
				children: t$10("ban_at_home")
			}) : a(Switch, {
				label: t$10("ban_everywhere"),
				detail: t$10("ban_everywhere_hint"),
				on: everywhere.value,
				onChange: (on) => {
					everywhere.value = on;
				}
			}))
		]
	});
};
var UnbanDeed = ({ subject, home, onDone }) => {
	const reason = useText();
	const lift = async () => {
		const body = {
			...about(subject),
			reason: reason.value,
			everywhere: home ? true : void 0
		};
		await call("DELETE /v1/admin/bans", { body });
		await onDone();
	};
	return a(Deed, {
		title: t$19("unban"),
		what: home ? t$10("unban_everywhere", { city: cityName(home) }) : t$19("unban_what"),
		act: t$19("unban"),
		done: t$19("unbanned"),
		waits: !reason.value.trim(),
		onDo: lift,
		children: a(Reason$1, { value: reason })
	});
};
var AppealDeed = ({ subject, onDone }) => {
	const note = useText();
	const write = async () => {
		await call("PATCH /v1/admin/bans", { body: {
			subject,
			note: note.value
		} });
		await onDone();
	};
	return a(Deed, {
		title: t$19("appeal"),
		what: t$19("appeal_note"),
		act: t$19("write_down"),
		done: t$19("written"),
		waits: !note.value.trim(),
		onDo: write,
		children: a(Reason$1, {
			value: note,
			hint: t$19("last_note")
		})
	});
};
var find = async (subject) => {
	for (let cursor;;) {
		const query = {
			kind: kindOf(subject),
			limit: 100,
			cursor
		};
		const { data, next_cursor: next } = await call("GET /v1/admin/bans", { query });
		const found = data.find((ban) => ban.subject === subject);
		if (found || !next) return found;
		cursor = next;
	}
};
var BanState = ({ subject }) => {
	const ban = useSignal("unknown");
	const look = () => find(subject).then((found) => {
		ban.value = found;
	}, () => void 0);
	y(() => void look(), [subject]);
	useTold({ id: subject }, look);
	const { value } = ban;
	if (value === "unknown") return null;
	if (!value) {
		if (!may("operator")) return null;
		const open = () => openOver(a(BanDeed, {
			subject,
			onDone: look
		}));
		return a(Button, {
			kind: "bad",
			onPress: open,
			children: t$19("ban")
		});
	}
	return a($, { children: [a(Badge, {
		kind: "bad",
		icon: "lock",
		children: [
			value.expires_at ? t$19("banned_until", { date: date(value.expires_at) }) : t$19("banned"),
			":",
			" ",
			a("bdi", { children: value.reason })
		]
	}), a(BanActs, {
		ban: value,
		onDone: look
	})] });
};
var BanActs = ({ ban: { subject, home_city }, onDone }) => a($, { children: [may("support") && a(Button, {
	onPress: () => openOver(a(AppealDeed, {
		subject,
		onDone
	})),
	children: t$19("appeal")
}), may("operator") && a(Button, {
	onPress: () => openOver(a(UnbanDeed, {
		subject,
		home: home_city,
		onDone
	})),
	children: t$19("unban")
})] });
// src/desk/people/bans.tsx
var KINDS = [
	"account",
	"restaurant",
	"courier",
	"device",
	"card"
];
var Bans = () => {
	const kind = useSignal("account");
	const rows = useRows(kind.value, (cursor) => call("GET /v1/admin/bans", { query: {
		kind: kind.value,
		cursor,
		limit: 100
	} }));
	const again = () => rows.again();
	useTold({ types: [
		"account.",
		"restaurant.",
		"courier.",
		"mark."
	] }, again);
	const columns = [
		{
			text: say$1("kind", kind.value),
			show: ({ subject }) => nameOf$5(subject)
		},
		{
			text: t$19("reason"),
			width: 2.5,
			show: ({ reason }) => a("bdi", { children: reason })
		},
		{
			text: t$19("since_when"),
			width: "9.5rem",
			show: ({ banned_at: at }) => date(at)
		},
		{
			text: t$19("until"),
			width: "9.5rem",
			show: ({ expires_at: at }) => at ? date(at) : t$19("for_good_short")
		},
		{
			text: t$19("appeal"),
			width: 2,
			show: ({ appeal }) => appeal && a("bdi", { children: appeal })
		}
	];
	if (may("support")) columns.push({
		text: t$19("decide"),
		width: "19rem",
		acts: true,
		show: (ban) => a(BanActs, {
			ban,
			onDone: again
		})
	});
	return a("div", {
		class: "stack",
		children: [a(OneOf, {
			chips: true,
			bare: true,
			label: t$19("which"),
			value: kind.value,
			options: KINDS.map((value) => ({
				value,
				text: say$1("kind", value)
			})),
			onChange: (value) => {
				kind.value = value;
			}
		}), a(Tabled, {
			label: t$19("bans"),
			of: rows,
			columns,
			keyOf: ({ subject }) => subject,
			href: ({ subject }) => pageOf$1(subject),
			empty: {
				icon: "shield",
				title: t$19("nobody_banned"),
				text: t$19("nobody_banned_more")
			}
		})]
	});
};
// src/desk/people/directory.tsx
var Restaurants = () => {
	const words = useText();
	const rows = useRows("all", async () => ({ data: await restaurants("fresh") }));
	const applications = useContent("applications/all", readApplications).value?.data;
	const state = ({ restaurant_id: id, open, sample }) => {
		const applied = applications?.find(({ restaurant_id }) => restaurant_id === id);
		if (applied) return a(Unapproved, { rejection: applied.rejection });
		if (sample) return a(Badge, { children: j$1("invented") });
		return a(Badge, {
			kind: open ? "good" : "plain",
			children: t$19(open ? "is_open" : "is_closed")
		});
	};
	return a("div", {
		class: "stack",
		children: [
			may("operator") && a("div", {
				class: "side",
				children: a(Button, {
					icon: "add",
					onPress: () => openOver(a(Later, { page: "NewRestaurantSheet" })),
					children: j$1("new_restaurant")
				})
			}),
			a(Field, {
				bare: true,
				icon: "search",
				label: t$19("narrow"),
				placeholder: t$19("narrow"),
				value: words
			}),
			a(Tabled, {
				label: t$19("restaurants"),
				of: rows,
				where: ({ name, address }) => like(`${name} ${address}`, words.value),
				empty: {
					icon: "pot",
					title: t$19("no_restaurants")
				},
				keyOf: ({ restaurant_id }) => restaurant_id,
				href: ({ restaurant_id: id }) => pageOf$1(id),
				columns: [
					{
						text: t$19("name"),
						width: 2,
						show: ({ name }) => a("bdi", { children: name })
					},
					{
						text: t$19("address"),
						width: 2,
						show: ({ address }) => a("bdi", { children: address })
					},
					{
						text: t$19("state"),
						width: 1.5,
						show: state
					},
					{
						text: t$19("stars"),
						width: "7rem",
						number: true,
						show: ({ rating, rating_count: of }) => rating ? `${count(rating, 1)} (${count(of)})` : "–"
					}
				]
			})
		]
	});
};
var Unapproved = ({ rejection }) => rejection == null ? a(Badge, {
	kind: "warm",
	children: t$19("is_new")
}) : a(Badge, {
	kind: "bad",
	children: j$1("rejected")
});
var stateOf = (of) => {
	const { approved, awaits_approval, rejection, online, carrying, offered } = of;
	if (awaits_approval || rejection != null) return a(Unapproved, { rejection });
	if (!approved) return a(Badge, { children: j$1("erased") });
	if (of.quarantined) return a(Badge, {
		kind: "bad",
		children: t$19("quarantined")
	});
	if (!online) return a(Badge, { children: t$19("off_shift") });
	if ((of.age_ms ?? 18e4) >= 18e4) return a(Badge, {
		kind: "bad",
		children: t$19("unreachable")
	});
	if (carrying.length > 0) return a(Badge, {
		kind: "warm",
		children: t$19("carries", { count: carrying.length })
	});
	return a(Badge, {
		kind: "good",
		children: t$19(offered ? "is_asked" : "free")
	});
};
var read = async () => {
	const { data } = (await readCouriers()).value;
	return { data: data.toSorted((a, b) => Number(b.online) - Number(a.online)) };
};
var Couriers = () => {
	const words = useText();
	const rows = useRows("all", read);
	useTold({ types: ["courier.", "delivery."] }, () => rows.again());
	return a("div", {
		class: "stack",
		children: [a(Field, {
			bare: true,
			icon: "search",
			label: t$19("narrow"),
			placeholder: t$19("narrow"),
			value: words
		}), a(Tabled, {
			label: t$19("couriers"),
			of: rows,
			where: ({ courier_id: id, name, vehicle }) => like(`${name ?? ""} ${id} ${say$1("vehicle", vehicle)}`, words.value),
			empty: {
				icon: "bike",
				title: t$19("no_couriers")
			},
			keyOf: ({ courier_id }) => courier_id,
			href: ({ courier_id: id }) => pageOf$1(id),
			columns: [
				{
					text: t$19("courier"),
					width: 2,
					show: ({ courier_id: id, name }) => a("bdi", { children: name ?? courierName(id) })
				},
				{
					text: t$19("vehicle"),
					show: ({ vehicle }) => say$1("vehicle", vehicle)
				},
				{
					text: t$19("state"),
					width: 1.5,
					show: stateOf
				}
			]
		})]
	});
};
// src/desk/people/quality.tsx
var Score = ({ of }) => {
	if (of == null) return a("span", {
		class: "soft",
		children: "–"
	});
	return a(Badge, {
		kind: of < 450 ? "bad" : of < 600 ? "warm" : "good",
		children: count(of)
	});
};
var Held = ({ of: { measure } }) => measure ? a(Badge, {
	kind: "bad",
	children: [say$1("measure", measure.action), measure.until && `, ${t$19("until")} ${date(measure.until)}`]
}) : null;
var worst = ({ parts }) => parts.filter(({ lost }) => lost > 0).toSorted((a, b) => b.lost - a.lost).map(({ part, lost }) => `${say$1("flaw", part)} −${lost}`).join(", ");
var QualityList = () => {
	useRestaurants();
	const kind = useSignal("restaurant");
	const rows = useRows(kind.value, (cursor) => call("GET /v1/admin/quality", { query: {
		kind: kind.value,
		cursor,
		limit: 100
	} }));
	return a("div", {
		class: "stack",
		children: [a(OneOf, {
			chips: true,
			bare: true,
			label: t$19("which"),
			value: kind.value,
			options: ["restaurant", "courier"].map((value) => ({
				value,
				text: t$19(`${value}s`)
			})),
			onChange: (value) => {
				kind.value = value;
			}
		}), a(Tabled, {
			label: t$19("quality"),
			of: rows,
			empty: {
				icon: "chart",
				title: t$19("no_quality"),
				text: t$19("no_score")
			},
			keyOf: ({ subject }) => subject,
			href: ({ subject }) => pageOf$1(subject),
			columns: [
				{
					text: t$19("name"),
					width: 1.5,
					show: ({ subject }) => a("bdi", { children: nameOf$5(subject) })
				},
				{
					text: t$19("score"),
					width: "5rem",
					show: ({ score }) => a(Score, { of: score })
				},
				{
					text: t$19("lost_for"),
					width: 2.5,
					show: worst
				},
				{
					text: t$19("measure"),
					show: (of) => a(Held, { of })
				},
				{
					text: t$19("orders"),
					width: "5rem",
					number: true,
					show: ({ orders }) => count(orders)
				}
			]
		})]
	});
};
var QualityCard = ({ of, onDone }) => {
	const { score, orders, parts, window_days: days, measure, subject } = of;
	const concerned = {
		restaurant_id: subject,
		courier_id: subject
	};
	return a("section", {
		class: "card stack",
		children: [
			a("header", {
				class: "side wrap",
				children: [
					a("h2", {
						class: "grow",
						children: [
							t$19("quality"),
							" ",
							a(Score, { of: score })
						]
					}),
					a(Held, { of }),
					mayJudge("operator", concerned) && a(Button, {
						onPress: () => openOver(a(MeasureDeed, {
							of,
							onDone
						})),
						children: t$19("take_measure")
					})
				]
			}),
			measure?.reason && a("bdi", { children: measure.reason }),
			a("p", {
				class: "soft small",
				children: score == null ? t$19("no_score") : t$19("orders_in_days", {
					count: orders,
					days
				})
			}),
			a("ul", {
				class: "flaws",
				children: parts.map(({ part, count: flawed, lost, at_most: most }) => a("li", { children: [a("span", {
					class: "side",
					children: [
						a("span", {
							class: "grow",
							children: say$1("flaw", part)
						}),
						a("span", {
							class: "soft small",
							children: count(flawed)
						}),
						a("b", {
							class: "number",
							children: ["−", count(lost)]
						})
					]
				}), a("meter", {
					min: 0,
					max: most,
					value: lost,
					"aria-label": say$1("flaw", part)
				})] }, part))
			})
		]
	});
};
var ACTIONS = [
	"warn",
	"limit",
	"pause",
	"hide",
	"clear"
];
var MeasureDeed = ({ of, onDone }) => {
	const action = useSignal(void 0);
	const reason = useText();
	const until = useText();
	const { value } = action;
	const isCourier = of.kind === "courier";
	const options = ACTIONS.filter((one) => !(isCourier && one === "hide"));
	const act = async () => {
		const body = {
			action: value ?? "warn",
			reason: reason.value,
			until: value === "clear" ? void 0 : endOf(until.value)
		};
		await call("POST /v1/admin/quality/{id}/action", {
			path: { id: of.subject },
			body
		});
		await onDone();
	};
	return a(Deed, {
		title: t$19("take_measure"),
		what: value ? say$1(isCourier ? "courier" : "kitchen", value) : t$19("measure_what"),
		act: value ? say$1("do", value) : t$19("take_measure"),
		bad: value === "pause" || value === "hide",
		done: t$19("decided"),
		waits: !(value && reason.value.trim()),
		onDo: act,
		children: [
			a(OneOf, {
				chips: true,
				label: t$19("measure"),
				value,
				options: options.map((one) => ({
					value: one,
					text: say$1("do", one)
				})),
				onChange: (one) => {
					action.value = one;
				}
			}),
			value !== "clear" && a(Until$1, {
				value: until,
				hint: t$19("until_taken_back")
			}),
			a(Reason$1, {
				value: reason,
				hint: t$19("reason_for_them")
			})
		]
	});
};
// src/desk/people/colleague.tsx
var FindColleague = ({ onFound }) => {
	const [typed, asked] = [useText(), useText()];
	const people = usePeople(asked.value);
	const find = (event) => {
		event.preventDefault();
		if (asked.value === typed.value.trim()) people.again();
		asked.value = typed.value.trim();
	};
	const link = a("code", { children: location.origin + pages.to("now") });
	return a(Sheet, {
		title: t$19("add_colleague"),
		onClose: closeOver,
		children: [
			a("p", { children: t$19.parts("colleague_steps", { link }) }),
			a("form", {
				class: "stack",
				onSubmit: find,
				children: [a(Field, {
					label: t$19("colleague_contact"),
					value: typed,
					autocomplete: "off"
				}), a(Submit, {
					icon: "search",
					children: t$19("find")
				})]
			}),
			asked.value && a(Listed, {
				of: people,
				empty: {
					icon: "person",
					title: t$19("nothing_found", { text: asked.value })
				},
				children: (found) => a(Rows, { children: found.map((one) => a(Row, {
					title: a("bdi", { children: one.name }),
					detail: t$19("compare_id", { id: shortOf(one.account_id) }),
					onPress: () => onFound(one)
				}, one.account_id)) })
			})
		]
	});
};
// src/desk/people/roles.tsx
var FOUNDED = "founded the city";
var ROLES$1 = [
	"auditor",
	"support",
	"operator"
];
var Roles = () => {
	const rows = useRows("roles", () => call("GET /v1/admin/roles"));
	const again = () => rows.again();
	useTold({ types: ["role."] }, again);
	const give = ({ account_id, name }) => openOver(a(RoleDeed, {
		id: account_id,
		name,
		onDone: again
	}));
	const nameOf = (id) => rows.all?.find((one) => one.account_id === id)?.name ?? shortOf(id);
	const columns = [
		{
			text: t$19("name"),
			width: 1.5,
			show: ({ account_id: id }) => a("bdi", { children: nameOf(id) })
		},
		{
			text: t$19("role"),
			width: 1.5,
			show: ({ role, holds }) => a($, { children: [
				say$1("role", role),
				" ",
				!holds && a(Badge, {
					kind: "warm",
					children: t$19("second_missing")
				})
			] })
		},
		{
			text: t$19("reason"),
			width: 2,
			show: ({ reason }) => a("bdi", { children: reason === FOUNDED ? t$19("founded") : reason })
		},
		{
			text: t$19("given_by"),
			show: ({ by }) => a("a", {
				href: pageOf$1(by),
				children: nameOf(by)
			})
		},
		{
			text: t$19("until"),
			width: "9.5rem",
			show: ({ until }) => until ? date(until) : t$19("for_good_short")
		}
	];
	if (may("operator")) columns.push({
		text: t$19("decide"),
		width: "18rem",
		acts: true,
		show: (role) => a(RoleActs, {
			of: role,
			onDone: again
		})
	});
	return a("div", {
		class: "stack",
		children: [may("operator") && a("div", { children: a(Button, {
			icon: "add",
			onPress: () => openOver(a(FindColleague, { onFound: give })),
			children: t$19("add_colleague")
		}) }), a(Tabled, {
			label: t$19("roles"),
			of: rows,
			columns,
			keyOf: ({ account_id, holds }) => `${account_id}${holds}`,
			href: ({ account_id: id }) => pageOf$1(id),
			empty: {
				icon: "people",
				title: t$19("no_roles")
			}
		})]
	});
};
var RoleActs = ({ of, onDone }) => {
	const { account_id: id, name, by, holds } = of;
	return a($, { children: [!holds && by !== account.value && a(Button, {
		onPress: () => openOver(a(RoleDeed, {
			id,
			name,
			asked: of,
			onDone
		})),
		children: t$19("agree")
	}), a(Button, {
		kind: "bad",
		onPress: () => openOver(a(EndRoleDeed, {
			id,
			name,
			onDone
		})),
		children: t$19("end_role")
	})] });
};
var RoleDeed = ({ id, name, asked, onDone }) => {
	const role = useSignal(asked?.role);
	const reason = useText(asked?.reason ?? t$19("joins_team"));
	const until = useText(lastDayOf(asked?.until));
	const give = async () => {
		const end = until.value === lastDayOf(asked?.until) ? asked?.until : endOf(until.value);
		const body = {
			role: role.value ?? "auditor",
			reason: reason.value,
			until: end
		};
		const { holds } = await call("PUT /v1/admin/roles/{account_id}", {
			path: { account_id: id },
			body
		});
		await onDone();
		return holds ? void 0 : t$19("second_needed");
	};
	return a(Deed, {
		title: t$19("role_of", { who: name ?? shortOf(id) }),
		act: t$19("give_role"),
		done: t$19("role_given"),
		waits: !(role.value && reason.value.trim()),
		onDo: give,
		children: [
			a(OneOf, {
				label: t$19("role"),
				value: role.value,
				options: ROLES$1.map((value) => ({
					value,
					text: say$1("role", value),
					detail: say$1("can", value)
				})),
				onChange: (value) => {
					role.value = value;
				}
			}),
			a(Until$1, {
				value: until,
				hint: t$19("until_taken_back")
			}),
			a(Reason$1, { value: reason })
		]
	});
};
var EndRoleDeed = ({ id, name, onDone }) => {
	const reason = useText();
	const end = async () => {
		const body = { reason: reason.value };
		await call("DELETE /v1/admin/roles/{account_id}", {
			path: { account_id: id },
			body
		});
		await onDone();
	};
	return a(Deed, {
		bad: true,
		title: t$19("role_of", { who: name ?? shortOf(id) }),
		what: t$19("end_role_what"),
		act: t$19("end_role"),
		done: t$19("role_ended"),
		waits: !reason.value.trim(),
		onDo: end,
		children: a(Reason$1, { value: reason })
	});
};
// src/desk/people/page.tsx
var LISTS = {
	restaurants: Restaurants,
	couriers: Couriers,
	quality: QualityList,
	bans: Bans,
	roles: Roles
};
var NAMES = Object.keys(LISTS);
var PeoplePage = ({ part = "restaurants" }) => {
	const open = NAMES.find((name) => name === part);
	if (!open) return a(Lost, { start: pages.to("people") });
	const parts = NAMES.map((name) => ({
		name,
		text: t$19(name),
		href: pages.to("list", { part: name })
	}));
	const Page = LISTS[open];
	return a(Parts, {
		label: t$19("people"),
		parts,
		open,
		children: [a("p", {
			class: "soft hint",
			children: t$19("find_people")
		}), a(Page, {})]
	});
};
// src/screens/city-names.ts
var cityNames = (cities) => list(cities.map(({ number }) => cityName(number)));
// src/desk/people/person.tsx
var Person = ({ id }) => a(Shown, {
	name: `person/${id}`,
	read: () => answer("GET /v1/admin/accounts", { query: { q: id } }),
	children: ({ accounts: [found] }) => found ? a(PersonView, {
		id,
		of: found
	}) : a(Empty, {
		icon: "person",
		title: t$19("person_gone"),
		children: t$19("person_gone_more")
	})
});
var PersonView = ({ id, of }) => {
	const { name, created_at: since, home_city: home } = of;
	const tab = useRows(id, async () => ({ data: [await call("GET /v1/admin/accounts/{id}/tab", { path: { id } })] }));
	const roles = useRows(id, () => call("GET /v1/admin/roles"));
	const riders = couriers();
	useRows(id, async () => {
		await riders.load(readCouriers);
		return { data: [] };
	});
	useTold({ id }, () => Promise.all([tab.again(), roles.again()]));
	const role = roles.all?.find(({ account_id, holds }) => account_id === id && holds);
	const rider = riders.value?.data.find(({ account_id }) => account_id === id);
	const owed = tab.all?.[0];
	return a("div", {
		class: "stack apart",
		children: [
			a("section", {
				class: "card side wrap top",
				children: [
					a(Facts, { of: [
						[t$19("since_when"), date(since)],
						[t$10("home"), home ? cityName(home) : void 0],
						[t$19("id"), a("code", { children: id }, "id")],
						[t$19("role"), role && say$1("role", role.role)],
						[t$19("courier"), rider && a("a", {
							href: pageOf$1(rider.courier_id),
							children: courierName(rider.courier_id)
						})],
						[t$19("charged_orders"), owed && count(owed.charged_orders)],
						[t$19("debt"), owed && money(owed.debt)]
					] }),
					a(ShowContact, { account: id }),
					a("div", {
						class: "side wrap grow ends",
						children: [
							may("support") && owed && owed.debt.amount > 0 && a(Button, {
								onPress: () => openOver(a(DebtDeed, {
									of: owed,
									onDone: () => tab.again()
								})),
								children: t$19("clear_debt")
							}),
							may("operator") && a(Button, {
								onPress: () => openOver(a(RoleDeed, {
									id,
									onDone: () => roles.again()
								})),
								children: t$19("give_role")
							}),
							may("operator") && role && a(Button, {
								kind: "bad",
								onPress: () => openOver(a(EndRoleDeed, {
									id,
									onDone: () => roles.again()
								})),
								children: t$19("end_role")
							}),
							may("operator") && a(Data, {
								id,
								name
							}),
							a(BanState, { subject: id })
						]
					})
				]
			}),
			a("h2", { children: t$19("orders") }),
			a(OrdersOf, { account_id: id })
		]
	});
};
var DebtDeed = ({ of, onDone }) => {
	const how = useSignal("paid");
	const reason = useText();
	const clear = async () => {
		const body = {
			debt: of.debt.amount,
			how: how.value,
			reason: reason.value
		};
		await call("POST /v1/admin/accounts/{id}/clear-debt", {
			path: { id: of.account_id },
			body
		});
		await onDone();
	};
	const amount = money(of.debt);
	return a(Deed, {
		title: t$19("clear_debt"),
		what: how.value === "paid" ? t$19("debt_paid_what", { amount }) : t$19("debt_gone_what", { amount }),
		act: t$19("clear_debt"),
		done: t$19("debt_cleared"),
		waits: !reason.value.trim(),
		onDo: clear,
		children: [a(OneOf, {
			chips: true,
			bare: true,
			label: t$19("clear_debt"),
			value: how.value,
			options: ["paid", "forgiven"].map((value) => ({
				value,
				text: say$1("debt", value)
			})),
			onChange: (value) => {
				how.value = value;
			}
		}), a(Reason$1, { value: reason })]
	});
};
var Data = ({ id, name }) => a($, { children: [a(Button, {
	onPress: () => openOver(a(ExportDeed, { id })),
	children: t$19("export")
}), a(Button, {
	kind: "bad",
	onPress: () => openOver(a(EraseDeed, {
		id,
		name
	})),
	children: t$19("erase")
})] });
var Unfinished = ({ title, text }) => a(Sheet, {
	title,
	onClose: closeOver,
	children: a("p", {
		role: "alert",
		children: text
	})
});
var ExportDeed = ({ id }) => {
	const reason = useText();
	const read = async () => {
		const body = { reason: reason.value };
		const archive = await call("POST /v1/admin/people/{account_id}/export", {
			path: { account_id: id },
			body
		});
		saveFile(`${id}.json`, JSON.stringify(archive, null, 2));
		if (!archive.missing?.length) return void 0;
		return a(Unfinished, {
			title: t$19("export"),
			text: t$20("export_missing", { cities: cityNames(archive.missing) })
		});
	};
	return a(Deed, {
		title: t$19("export"),
		what: t$19("export_what"),
		act: t$19("export_act"),
		done: t$19("exported"),
		waits: !reason.value.trim(),
		onDo: read,
		children: a(Reason$1, {
			value: reason,
			hint: t$19("letter")
		})
	});
};
var EraseDeed = ({ id, name }) => {
	const reason = useText();
	const again = useText();
	const end = shortOf(id);
	const erase = async () => {
		const body = { reason: reason.value };
		const { index, pending } = await call("POST /v1/admin/people/{account_id}/erase", {
			path: { account_id: id },
			body
		});
		const done = t$19("erased", { index: `${index}` });
		if (!pending?.length) return done;
		const rest = t$20("erasure_pending", { cities: cityNames(pending) });
		return a(Unfinished, {
			title: t$19("erase"),
			text: `${done} ${rest}`
		});
	};
	return a(Deed, {
		bad: true,
		title: t$19("erase_title", { name }),
		what: a($, { children: [
			t$19("erase_what"),
			" ",
			hasCities() && t$20("in_all_cities")
		] }),
		act: t$19("erase_act"),
		done: t$19("decided"),
		waits: !reason.value.trim() || again.value.trim().toUpperCase() !== end,
		onDo: erase,
		children: [a(Reason$1, {
			value: reason,
			hint: t$19("letter")
		}), a(Field, {
			label: t$19("type_again", { end }),
			value: again,
			autocomplete: "off",
			maxLength: 4
		})]
	});
};
// src/core/texts/cuisines/en.ts
var en = {
	afghan: "Afghan",
	african: "African",
	albanian: "Albanian",
	algerian: "Algerian",
	american: "American",
	andalusian: "Andalusian",
	angolan: "Angolan",
	arab: "Arab",
	argentinian: "Argentinian",
	armenian: "Armenian",
	asian: "Asian",
	asturian: "Asturian",
	australian: "Australian",
	austrian: "Austrian",
	azerbaijani: "Azerbaijani",
	azorean: "Azorean",
	bagel: "Bagels",
	bakery: "Bakery",
	balkan: "Balkan",
	bangladeshi: "Bangladeshi",
	basque: "Basque",
	bavarian: "Bavarian",
	belgian: "Belgian",
	bistro: "Bistro",
	brazilian: "Brazilian",
	breakfast: "Breakfast",
	british: "British",
	brunch: "Brunch",
	bubble_tea: "Bubble tea",
	buffet: "Buffet",
	bulgarian: "Bulgarian",
	burger: "Burgers",
	cafe: "Café",
	cake: "Cakes",
	cape_verdean: "Cape Verdean",
	caribbean: "Caribbean",
	catalan: "Catalan",
	chicken: "Chicken",
	chilean: "Chilean",
	chinese: "Chinese",
	chocolate: "Chocolate",
	colombian: "Colombian",
	crepe: "Crêpes",
	croatian: "Croatian",
	cuban: "Cuban",
	curry: "Curry",
	czech: "Czech",
	deli: "Deli",
	dessert: "Desserts",
	donut: "Doughnuts",
	drinks: "Drinks",
	dumplings: "Dumplings",
	dutch: "Dutch",
	eastern_european: "Eastern European",
	egyptian: "Egyptian",
	eritrean: "Eritrean",
	ethiopian: "Ethiopian",
	european: "European",
	falafel: "Falafel",
	fast_food: "Fast food",
	filipino: "Filipino",
	fine_dining: "Fine dining",
	fish: "Fish",
	fish_and_chips: "Fish and chips",
	francesinha: "Francesinhas",
	french: "French",
	fries: "Fries",
	fusion: "Fusion",
	galician: "Galician",
	georgian: "Georgian",
	german: "German",
	greek: "Greek",
	grill: "Grill",
	hawaiian: "Hawaiian",
	healthy: "Healthy",
	hot_dog: "Hot dogs",
	hungarian: "Hungarian",
	ice_cream: "Ice cream",
	indian: "Indian",
	indonesian: "Indonesian",
	international: "International",
	irish: "Irish",
	israeli: "Israeli",
	italian: "Italian",
	japanese: "Japanese",
	jewish: "Jewish",
	juice: "Juices",
	kebab: "Kebab",
	korean: "Korean",
	latin_american: "Latin American",
	lebanese: "Lebanese",
	madeiran: "Madeiran",
	malaysian: "Malaysian",
	mediterranean: "Mediterranean",
	mexican: "Mexican",
	middle_eastern: "Middle Eastern",
	moroccan: "Moroccan",
	mozambican: "Mozambican",
	nepalese: "Nepalese",
	noodle: "Noodles",
	north_african: "North African",
	organic: "Organic",
	pakistani: "Pakistani",
	pancake: "Pancakes",
	pasta: "Pasta",
	pastry: "Pastries",
	persian: "Persian",
	peruvian: "Peruvian",
	pizza: "Pizza",
	poke: "Poke",
	polish: "Polish",
	portuguese: "Portuguese",
	pub: "Pub",
	ramen: "Ramen",
	regional: "Regional",
	romanian: "Romanian",
	russian: "Russian",
	salad: "Salads",
	sandwich: "Sandwiches",
	sausage: "Sausages",
	scandinavian: "Nordic",
	seafood: "Seafood",
	slovak: "Slovak",
	snack: "Snacks",
	soup: "Soups",
	spanish: "Spanish",
	srilankan: "Sri Lankan",
	steak_house: "Steakhouse",
	sushi: "Sushi",
	swiss: "Swiss",
	syrian: "Syrian",
	taiwanese: "Taiwanese",
	tapas: "Tapas",
	tea: "Tea",
	tex_mex: "Tex-Mex",
	thai: "Thai",
	tibetan: "Tibetan",
	traditional: "Traditional",
	tunisian: "Tunisian",
	turkish: "Turkish",
	ukrainian: "Ukrainian",
	uzbek: "Uzbek",
	vegan: "Vegan",
	vegetarian: "Vegetarian",
	venezuelan: "Venezuelan",
	vietnamese: "Vietnamese",
	waffle: "Waffles",
	wine_bar: "Wine bar"
};
// src/core/texts/cuisines/index.ts
var t$1 = speakLoaded("cuisines");
// src/core/food/cuisines.ts
var CUISINES = Object.keys(en);
var MAIN_KEYS = new Map(`african west_african nigerian senegalese ghanaian south_african
american diner southern soul_food cajun californian
arab arabic yemeni iraqi
argentinian argentine
asian asia pan_asian singaporean burmese cambodian laotian wok
austrian heuriger tyrolean viennese
bakery bread padaria panaderia boulangerie backerei
balkan serbian bosnian macedonian slovenian kosovan
bistro bistrot brasserie
brazilian brasilian rodizio
british english scottish welsh
burger hamburger
cafe coffee_shop coffee cafeteria
caribbean jamaican dominican creole puerto_rican
chicken fried_chicken wings piri_piri
chinese cantonese sichuan szechuan hotpot
czech bohemian
dessert sweets
dumplings dumpling dim_sum
eastern_european moldovan
european western continental
french alsatian breton provencal
fries friture chips
german swabian franconian saxon westphalian
greek gyros souvlaki
grill barbecue bbq churrascaria churrasqueira asador meat
healthy bowls
ice_cream gelato frozen_yogurt
indian punjabi south_indian north_indian goan tandoori
international internacional
italian sicilian neapolitan roman trattoria
japanese izakaya teppanyaki yakitori okonomiyaki beef_bowl tonkatsu
juice smoothie
kebab doner shawarma
latin_american latin south_american uruguayan ecuadorian bolivian
malaysian malay
mediterranean cypriot
mexican taqueria tacos
middle_eastern near_east near_eastern middle_east levantine oriental
mozambican mozambique
nepalese nepali
noodle udon soba
north_african maghreb couscous
pastry pastel patisserie confectionery pastelaria confeitaria pasteleria konditorei
persian iranian
peruvian nikkei
pizza italian_pizza pizzeria pizzaria
portuguese portuguesa tradicional_portuguesa
pub gastropub brewery beer
regional local
sandwich sub toast
scandinavian danish swedish norwegian finnish nordic icelandic
seafood sea_food oyster marisqueira marisqueria
spanish valencian navarrese canarian
srilankan sri_lankan
steak_house steak steakhouse
tea teahouse
traditional home_cooking
wine_bar wine`.split("\n").flatMap((line) => {
	const [main = "", ...others] = line.split(" ");
	return others.map((other) => [other, main]);
}));
var spaced = (cuisine) => cuisine.replace(/[\s_]+/g, " ").trim();
var cuisineKey = (cuisine) => {
	const key = spaced(cuisine).toLowerCase().normalize("NFD").replace(/[\u0300-\u036f]/g, "").replace(/[ -]/g, "_");
	return [key, key.replace(/s$/, "")].map((form) => MAIN_KEYS.get(form) ?? form).find((form) => t$1.find(form)) ?? key;
};
var cuisineName = (cuisine) => t$1.find(cuisineKey(cuisine)) ?? spaced(cuisine).replace(/^./u, (first) => first.toUpperCase());
var cuisineNames = (cuisines) => [...new Set(cuisines.map(cuisineName))].filter(Boolean).join(" · ");
// src/core/texts/restaurant/index.ts
var r = speakLoaded("restaurant");
// src/screens/restaurant/alert-phone.tsx
var AlertPhoneCard = ({ id, canChange = true }) => {
	const path = { id };
	const content = useContent(`alert-phone/${id}`, () => answer("GET /v1/restaurant/{id}/alert-phone", { path }));
	const isOpen = useSignal(false);
	const phone = useText();
	const toggle = () => {
		isOpen.value = !isOpen.value;
		phone.value = "";
	};
	const save = async () => {
		const body = { phone: phone.value.trim() || null };
		content.set(await call("PUT /v1/restaurant/{id}/alert-phone", {
			path,
			body
		}));
		toggle();
	};
	const digits = content.value?.phone_ends;
	return a("section", {
		class: "card stack",
		children: [
			a("h2", { children: r("alert_phone") }),
			content.value && a("p", { children: digits ? r("alert_ends", { digits }) : r("alert_owners") }),
			canChange && a(Button, {
				onPress: toggle,
				children: r("change_number")
			}),
			isOpen.value && a(Sheet, {
				title: r("alert_phone"),
				onClose: toggle,
				children: a(AccountForm, {
					action: r("change_number"),
					onSend: save,
					children: (problems) => a(Field, {
						type: "tel",
						label: r("new_number"),
						hint: digits ? r("alert_owners") : void 0,
						value: phone,
						problem: problems["/phone"]
					})
				})
			})
		]
	});
};
// src/screens/restaurant/profile.ts
var profileOf = (place) => ({
	name: place.name,
	address: place.address,
	position: place.position,
	cuisines: place.cuisines,
	hours: place.hours,
	delivery_radius_m: place.delivery_radius_m,
	delivery_area: place.delivery_area,
	delivery_fee: place.delivery_fee.amount,
	minimum: place.minimum.amount,
	preparation_minutes: place.preparation_minutes,
	auto_accept: place.auto_accept,
	sample: place.sample,
	sample_hours: place.sample_hours
});
var pointOf = (typed) => {
	const [lat, lng] = (/(-?\d+[.,]\d+)[\s,;/]+(-?\d+[.,]\d+)/.exec(typed.replaceAll("−", "-")) ?? []).slice(1).map((text) => Number(text.replace(",", ".")));
	if (lat === void 0 || lng === void 0) return void 0;
	return Math.abs(lat) <= 90 && Math.abs(lng) <= 180 ? {
		lat,
		lng
	} : void 0;
};
var pointText = ({ lat, lng }) => `${lat.toFixed(5)}, ${lng.toFixed(5)}`;
var withNumber = (street, typed) => {
	const words = street.split(/[\s,]+/);
	const isNumber = (word) => /^\d{1,4}[a-z]?$/i.test(word) && !words.includes(word);
	const number = typed.split(/[\s,]+/).find(isNumber);
	return number ? `${street} ${number}` : street;
};
// src/ui/pictures/in-view.ts
var isPageUsed = y$1(false);
for (const type of [
	"scroll",
	"pointerdown",
	"keydown"
]) {
	const note = () => {
		isPageUsed.value = true;
	};
	globalThis.addEventListener?.(type, note, {
		capture: true,
		once: true,
		passive: true
	});
}
var useInView = () => {
	const ref = _(null);
	const wasSeen = useSignal(false);
	const isWanted = isPageUsed.value || wasSeen.value;
	y(() => {
		if (isWanted || !ref.current) return;
		const observer = new IntersectionObserver((entries) => {
			if (entries.some((entry) => entry.isIntersecting)) wasSeen.value = true;
		});
		observer.observe(ref.current);
		return () => observer.disconnect();
	}, [isWanted]);
	return {
		ref,
		isWanted
	};
};
`vegan vegetarian organic: vegetables salad mezze: soup fruit juice bread
salad healthy: salad poke: juice fruit soup
portuguese madeiran azorean: sardines cod caldo chicken francesinha: nata olives bread croquettes
francesinha: francesinha: fries olives croquettes
spanish andalusian catalan: paella omelette prawns: olives croquettes cheese
tapas basque: croquettes omelette prawns: olives cheese bread
galician: octopus mussels: pasties bread cheese
seafood: prawns mussels octopus: fish bread salad
fish scandinavian: fish sardines: salad bread soup
fish_and_chips: fish: fries lemonade
peruvian: fish skewers: rice lemonade salad
mediterranean greek: salad skewers fish: olives bread cheese
pizza: pizza: salad olives cola lemonade
italian: pasta pizza: salad olives cheese bread
pasta: pasta: salad cheese bread
french bistro: cheese steak mussels: bread croissant soup
swiss dutch: cheese: bread soup chocolate
belgian: mussels waffle: fries chocolate
german bavarian sausage: sausage: schnitzel bread salad
austrian: schnitzel: chocolate salad soup
british irish: stew eggs: tea fries pasties
eastern_european polish russian ukrainian czech slovak hungarian romanian georgian asturian: stew soup: bread pasties salad
burger: burger: fries cola shake salad
american australian: hotdog burger: fries shake donut
fast_food snack fries: fries burger sandwich: cola lemonade
hot_dog: hotdog: fries cola
sandwich deli bagel: sandwich: juice salad latte soup
chicken: chicken: fries rice salad
steak_house argentinian: steak: fries salad pasties
grill: skewers steak chicken: fries salad bread
brazilian: steak stew skewers: rice pasties lemonade
mexican tex_mex: tacos wrap: rice lemonade salad
latin_american chilean colombian venezuelan cuban caribbean: pasties stew: rice fruit juice
kebab: wrap skewers: fries salad mezze
turkish persian afghan balkan albanian bulgarian croatian armenian azerbaijani uzbek: skewers: rice salad tea bread
middle_eastern arab lebanese syrian israeli jewish egyptian falafel: mezze wrap: olives salad tea
moroccan algerian tunisian north_african: tagine: olives tea bread
african angolan cape_verdean mozambican ethiopian eritrean: stew chicken: rice vegetables fruit
indian pakistani nepalese bangladeshi srilankan curry: curry: rice pasties tea vegetables
sushi: sushi: dumplings tea poke rolls
japanese: ramen sushi: dumplings tea rice
ramen: ramen: dumplings tea rice
chinese taiwanese tibetan dumplings: dumplings noodles: rolls rice tea
asian noodle korean filipino: noodles rice: dumplings rolls tea
thai indonesian malaysian: noodles curry: rolls rice skewers
vietnamese: rolls noodles: rice tea salad
poke hawaiian: poke: fruit juice lemonade
soup: soup: bread salad
cafe: latte coffee croissant cake sandwich: cookies juice tea chocolate
tea: tea: cookies cake croissant
breakfast brunch: eggs pancakes: latte juice croissant fruit
bakery: bread croissant: cookies latte
pastry: croissant nata cake: coffee cookies
cake dessert: cake chocolate pudding: latte cookies
chocolate: chocolate: cookies latte
donut: donut: latte shake
pancake crepe: pancakes: fruit latte ice
waffle: waffle: fruit latte ice
ice_cream: ice: waffle shake fruit
juice drinks bubble_tea: juice lemonade shake: fruit
pub: beer: fries burger olives
wine_bar: wine: cheese olives bread
regional traditional: stew soup: bread salad cheese`.split("\n").map((line) => line.split(": ").map((part) => part.split(" ")));
var hashOf = (text) => {
	let hash = 0;
	for (const letter of text) hash = Math.imul(hash ^ hash >>> 15 ^ letter.charCodeAt(0), 0x9e3779b1);
	return hash >>> 12;
};
// src/ui/pictures/picture.tsx
var DRAWINGS = "/assets/HASH/drawn-";
var [TINTS, CLOTHS, LAYOUTS] = [
	8,
	4,
	3
];
var WIDTHS = {
	small: "3rem",
	plain: "4.75rem",
	large: "9rem",
	card: "20rem",
	wide: "min(100vw, 48rem)"
};
var Picture = ({ src, srcset, drawing, alt = "", size = "plain" }) => {
	const lost = useSignal();
	if (src && src !== lost.value) {
		const lose = () => {
			lost.value = src;
		};
		return a("img", {
			class: `picture size-${size}`,
			loading: "lazy",
			decoding: "async",
			sizes: WIDTHS[size],
			srcset,
			src,
			alt,
			onError: lose
		});
	}
	return drawing ? a(Drawing, {
		drawing,
		size
	}) : null;
};
var Drawing = ({ drawing, size }) => {
	const { ref, isWanted } = useInView();
	const { drawings, seed } = typeof drawing === "string" ? {
		drawings: [drawing],
		seed: drawing
	} : drawing;
	const one = (kind, count) => `${kind}-${hashOf(kind + seed) % count}`;
	const table = drawings.length > 1 ? `laid ${one("cloth", CLOTHS)} ${one("laid", LAYOUTS)}` : "";
	return a("span", {
		ref,
		class: `picture drawn size-${size} ${one("tint", TINTS)} ${table}`,
		children: isWanted && drawings.map((name) => a("img", {
			loading: "lazy",
			src: `${DRAWINGS}${name}.svg`,
			alt: "",
			onError: hide
		}, name))
	});
};
var hide = ({ currentTarget }) => {
	currentTarget.hidden = true;
};
// src/screens/restaurant/cuisine-field.tsx
var COMMON = [
	"regional",
	"pizza",
	"burger",
	"sushi",
	"indian",
	"chinese"
];
var MOST$1 = 12;
var plain = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
var CuisineField = (props) => {
	const search = useText();
	const typed = search.value.trim().toLowerCase();
	const found = CUISINES.filter((key) => plain(cuisineName(key)).includes(plain(typed)));
	const matches = found.length > 0 ? found.slice(0, MOST$1) : [typed];
	const offered = new Set([...typed ? matches : COMMON, ...props.values]);
	return a($, { children: [a(AnyOf, {
		...props,
		chips: true,
		label: r("cuisines"),
		most: MOST$1,
		options: [...offered].map((value) => ({
			value,
			text: cuisineName(value)
		}))
	}), a(Field, {
		bare: true,
		icon: "search",
		maxLength: 40,
		label: r("find_cuisine"),
		placeholder: r("find_cuisine"),
		value: search
	})] });
};
// src/screens/restaurant/place-field.tsx
var REST_MS = 200;
var LEAST_LETTERS = 3;
var LIMIT = 5;
var POSITION_MS = 15e3;
var useSuggestions = (q) => {
	const found = useSignal([]);
	y(() => {
		if (q.length < LEAST_LETTERS) {
			found.value = [];
			return;
		}
		const end = new AbortController();
		const timer = setTimeout(async () => {
			const asked = {
				query: {
					q,
					limit: LIMIT,
					...city().value?.centre
				},
				signal: end.signal
			};
			const places = await call("GET /v1/places", asked).catch(() => void 0);
			if (!end.signal.aborted) found.value = places?.data ?? [];
		}, REST_MS);
		return () => {
			clearTimeout(timer);
			end.abort();
		};
	}, [q]);
	return found.value;
};
var positionOfDevice = () => new Promise((resolve, reject) => {
	const found = ({ coords }) => resolve({
		lat: coords.latitude,
		lng: coords.longitude
	});
	navigator.geolocation.getCurrentPosition(found, reject, {
		enableHighAccuracy: true,
		timeout: POSITION_MS
	});
});
var PlaceField = ({ address, position, isChecked, problem, onChange }) => {
	const { map, centre = {
		lat: 0,
		lng: 0
	} } = city().value ?? {};
	const street = useText(address);
	const searched = useText();
	const coordinates = useText(position && pointText(position));
	const middle = useSignal(position);
	const suggestions = useSuggestions(map ? searched.value : "");
	const move = (to) => onChange({ position: to });
	const jump = (to) => {
		middle.value = to;
		coordinates.value = pointText(to);
		searched.value = "";
		move(to);
	};
	const choose = ({ kind, label, position: at }) => {
		street.value = kind === "street" ? withNumber(label, street.value) : label;
		onChange({ address: street.value });
		jump(at);
	};
	const locate = () => positionOfDevice().then(jump, () => toast({
		text: r("no_position"),
		kind: "bad"
	}));
	const lacksPin = map && !position ? r("pin_missing") : void 0;
	const lacking = address ? lacksPin : r("required");
	const example = r("coordinates_hint", { example: pointText(centre) });
	const pin = {
		name: "entrance",
		label: r("entrance"),
		icon: "pot",
		onMove: move
	};
	return a($, { children: [
		a(Field, {
			label: r("address"),
			icon: "place",
			autocomplete: "off",
			maxLength: 200,
			value: street,
			invalid: isChecked ? lacking : void 0,
			problem,
			onInput: (text) => {
				searched.value = text.trim();
				onChange({ address: text.trim() });
			}
		}),
		suggestions.length > 0 && a(Rows, { children: suggestions.map((place) => a(Row, {
			title: a("bdi", { children: place.label }),
			detail: a("bdi", { children: place.detail }),
			onPress: () => choose(place)
		}, `${place.label}${pointText(place.position)}`)) }),
		map ? a($, { children: [a(MapView, {
			label: r("entrance"),
			fit: [middle.value ?? centre],
			pins: position ? [{
				...pin,
				at: position
			}] : [],
			onPlace: move
		}, pointText(middle.value ?? centre)), a("p", {
			class: "soft small",
			children: r("pin_hint")
		})] }) : a(Field, {
			label: r("coordinates"),
			value: coordinates,
			hint: example,
			invalid: isChecked && !position ? example : void 0,
			onInput: (text) => move(pointOf(text))
		}),
		a(Button, {
			icon: "map",
			onPress: locate,
			children: r("use_position")
		})
	] });
};
// src/screens/restaurant/profile-form.tsx
var DEFAULTS = {
	minimum: 0,
	delivery_fee: 0,
	delivery_radius_m: 5e3,
	preparation_minutes: 20
};
var MOST = 1e5;
var ProfileForm = ({ place, capacity, action, onSave, children }) => {
	const changes = useSignal({});
	const photo = useSignal();
	const wrong = useSignal();
	const failures = useSignal(0);
	const form = _(null);
	y(() => form.current?.querySelector("[aria-invalid]")?.focus(), [failures.value]);
	const draft = {
		...place ? profileOf(place) : DEFAULTS,
		...changes.value
	};
	const change = (more) => {
		changes.value = {
			...changes.value,
			...more
		};
		wrong.value = void 0;
	};
	const save = async () => {
		const { name, address, position } = draft;
		if (!(name && address && position)) {
			failures.value++;
			return;
		}
		try {
			const taken = photo.value && await call("POST /v1/images", { body: photo.value });
			const changed = {
				...changes.value,
				...taken && { picture: taken.hash }
			};
			await onSave(changed, {
				hours: {},
				...draft,
				...changed,
				name,
				address,
				position
			});
		} catch (error) {
			wrong.value = explain(error);
			failures.value++;
		}
	};
	const problems = wrong.value?.fields ?? {};
	const isChecked = failures.value > 0;
	const text = (field) => ({
		label: r(field),
		first: place?.[field] ?? "",
		problem: problems[`/${field}`],
		onInput: (typed) => change({ [field]: typed.trim() })
	});
	const number = (field) => ({
		label: r(field),
		value: draft[field],
		problem: problems[`/${field}`],
		onChange: (value) => change({ [field]: value })
	});
	const cover = draft.picture === "" ? void 0 : place?.picture?.urls.at(-1)?.url;
	return a("div", {
		class: "stack profile-form",
		ref: form,
		children: [
			a("section", {
				class: "card stack",
				children: [
					a("h2", { children: r("about") }),
					a(TextField, {
						...text("name"),
						invalid: isChecked && !draft.name ? r("required") : void 0
					}),
					a(PlaceField, {
						address: draft.address,
						position: draft.position,
						isChecked,
						problem: problems["/position"] ? r("outside") : problems["/address"],
						onChange: change
					}),
					a(CuisineField, {
						values: draft.cuisines ?? [],
						onChange: (cuisines) => change({ cuisines })
					}),
					a(TextField, {
						...text("description"),
						optional: true,
						lines: 3,
						maxLength: 500
					}),
					a(Cover, {
						url: cover,
						photo,
						onRemove: () => change({ picture: "" })
					})
				]
			}),
			a("section", {
				class: "card stack",
				children: [
					a("h2", { children: r("business") }),
					a("p", {
						class: "soft",
						children: r("business_hint")
					}),
					a(TextField, {
						...text("phone"),
						type: "tel"
					}),
					a(TextField, { ...text("legal_name") }),
					a(TextField, { ...text("vat_id") })
				]
			}),
			a("section", {
				class: "card stack",
				children: [
					a("h2", { children: r("orders") }),
					a(NumberField, {
						...number("minimum"),
						unit: "money"
					}),
					a(NumberField, {
						...number("delivery_fee"),
						unit: "money",
						hint: r("fee_hint")
					}),
					a(NumberField, {
						...number("delivery_radius_m"),
						unit: "metres",
						least: 100,
						most: 5e4
					}),
					a(NumberField, {
						...number("preparation_minutes"),
						unit: "count",
						least: 1,
						most: 180
					}),
					capacity && a(CapacityFields, { capacity }),
					a(Switch, {
						label: r("auto_accept"),
						detail: r("auto_accept_hint"),
						on: draft.auto_accept ?? false,
						onChange: (auto_accept) => change({ auto_accept })
					})
				]
			}),
			wrong.value && a("p", {
				class: "problem",
				role: "alert",
				children: wrong.value.text
			}),
			a(Button, {
				kind: "main",
				large: true,
				wide: true,
				onPress: save,
				children: action
			}),
			children
		]
	});
};
var TextField = ({ first, ...field }) => a(Field, {
	maxLength: 200,
	...field,
	value: useText(first)
});
var Cover = ({ url, photo, onRemove }) => a($, { children: [url && !photo.value && a("div", {
	class: "side wrap",
	children: [a(Picture, {
		size: "large",
		src: addressOf(url),
		alt: r("cover")
	}), a(Button, {
		kind: "quiet",
		onPress: onRemove,
		children: shared("remove_photo")
	})]
}), a(PhotoInput, {
	label: r("cover"),
	value: photo.value,
	onChange: (chosen) => {
		photo.value = chosen;
	}
})] });
var CapacityFields = ({ capacity }) => {
	const limit = (field) => ({
		label: r(`capacity_${field}`),
		value: capacity.value[field],
		empty: r("no_limit"),
		least: 1,
		onChange: (value) => {
			capacity.value = {
				...capacity.value,
				[field]: value
			};
		}
	});
	return a($, { children: [
		a(NumberField, {
			...limit("orders"),
			unit: "count",
			most: MOST
		}),
		a(NumberField, {
			...limit("dishes"),
			unit: "count",
			most: MOST
		}),
		a(NumberField, {
			...limit("money"),
			unit: "money"
		})
	] });
};
// src/screens/restaurant/editor.tsx
var NewRestaurant = (props) => {
	const key = _(drawKey()).current;
	const create = async (_, body) => props.onDone((await call("POST /v1/restaurant", {
		body,
		key
	})).restaurant_id);
	return a(ProfileForm, {
		action: props.action,
		onSave: create
	});
};
var ProfileEditor = ({ id, onDone }) => {
	const name = `profile/${id}`;
	const read = async () => {
		const [done, { capacity }] = await Promise.all([answer("GET /v1/restaurants/{id}", { path: { id } }), call("GET /v1/restaurant/{id}/setup", { path: { id } })]);
		return {
			...done,
			value: {
				place: done.value,
				capacity
			}
		};
	};
	const saved = async () => {
		await contentOf$2(name).refresh(read);
		await onDone();
		toast({
			text: r("saved"),
			kind: "good"
		});
	};
	return a(Shown, {
		name,
		read,
		children: (stored) => a(Editor, {
			...stored,
			onDone: saved
		}, JSON.stringify(stored))
	});
};
var Editor = ({ place, capacity, onDone }) => {
	const path = { id: place.restaurant_id };
	const limits = useSignal(capacity);
	const save = async (changes) => {
		const body = {
			...profileOf(await call("GET /v1/restaurants/{id}", { path })),
			...changes
		};
		await call("PUT /v1/restaurant/{id}", {
			path,
			body
		});
		if (JSON.stringify(limits.value) !== JSON.stringify(capacity)) await call("PUT /v1/restaurant/{id}/capacity", {
			path,
			body: limits.value
		});
		await onDone();
	};
	return a(ProfileForm, {
		place,
		capacity: limits,
		action: r("save"),
		onSave: save,
		children: a(AlertPhoneCard, { id: path.id })
	});
};
// src/screens/restaurant/staff.tsx
var ROLES = [
	"kitchen",
	"manager",
	"owner"
];
var INVITATIONS = 20;
var LOOK_MS$2 = 1e4;
var reader = (id) => async () => {
	const [done, { invitations }] = await Promise.all([answer("GET /v1/restaurant/{id}/staff", { path: { id } }), call("GET /v1/restaurant/{id}/setup", { path: { id } })]);
	return {
		...done,
		value: {
			members: done.value.data,
			invitations
		}
	};
};
var refresh = (id) => contentOf$2(`team/${id}`).refresh(reader(id));
var complain = (error) => toast({
	text: explain(error).text,
	kind: "bad"
});
var nameOf$1 = ({ name }) => name ?? r("no_name");
var StaffList = (props) => a(Shown, {
	name: `team/${props.id}`,
	read: reader(props.id),
	children: (people) => a(Team, {
		...props,
		...people
	})
});
var Team = ({ id, canChange, show, members, invitations }) => {
	const opened = useSignal();
	const unsent = useSignal();
	const open = (what) => () => {
		opened.value = what;
	};
	y(() => {
		if (invitations.length === 0) return void 0;
		const timer = setInterval(() => document.hidden || refresh(id), LOOK_MS$2);
		return () => clearInterval(timer);
	}, [id, invitations.length]);
	const withdraw = async (number) => {
		const path = {
			id,
			number: `${number}`
		};
		await call("DELETE /v1/restaurant/{id}/invitations/{number}", { path }).catch(complain);
		unsent.value = void 0;
		await refresh(id);
	};
	const invited = ({ sent, link }) => {
		opened.value = void 0;
		unsent.value = sent ? void 0 : link;
		if (sent) toast({
			text: r("invited"),
			kind: "good"
		});
	};
	const owners = members.filter(({ role }) => role === "owner");
	const hasOwner = owners.length > 0;
	const isFixed = (member) => member.account_id === account.value && owners.every((owner) => owner === member) && hasOwner;
	const add = r(hasOwner ? "add_person" : "add_owner");
	const isFull = invitations.length >= INVITATIONS;
	return a("div", {
		class: "stack staff",
		children: [
			!hasOwner && a("p", {
				class: "soft",
				children: r("no_owner")
			}),
			members.map((member) => a("div", {
				class: "side",
				children: [a("div", {
					class: "grow",
					children: [a("p", {
						class: "soft small",
						children: r(`role_${member.role}`)
					}), show?.(member) ?? a("bdi", {
						class: "strong",
						children: nameOf$1(member)
					})]
				}), canChange && !isFixed(member) && a(Button, {
					icon: "edit",
					label: r("edit_person", { name: nameOf$1(member) }),
					onPress: open(member)
				})]
			}, member.account_id)),
			invitations.map(({ number, hint, role, expires_at }) => a("div", { children: [
				a("p", {
					class: "soft small",
					children: r("invited_until", {
						role: r(`role_${role}`),
						date: date(expires_at)
					})
				}),
				a("p", {
					class: "strong",
					children: a("bdi", {
						dir: "ltr",
						children: hint
					})
				}),
				canChange && a(Button, {
					label: `${r("withdraw")}: ${hint}`,
					onPress: () => withdraw(number),
					children: r("withdraw")
				})
			] }, number)),
			unsent.value && a("p", {
				role: "alert",
				children: r("not_sent", { link: unsent.value })
			}),
			isFull && a("p", {
				class: "soft",
				children: r("too_many")
			}),
			canChange && a(Button, {
				icon: "add",
				disabled: isFull,
				onPress: open("new"),
				children: add
			}),
			opened.value === "new" && a(Sheet, {
				title: add,
				onClose: open(),
				children: a(Invite, {
					id,
					first: hasOwner ? "kitchen" : "owner",
					onDone: invited
				})
			}),
			typeof opened.value === "object" && a(MemberSheet, {
				id,
				member: opened.value,
				onClose: open()
			})
		]
	});
};
var RoleChoice = ({ role }) => a(OneOf, {
	label: r("role"),
	value: role.value,
	options: ROLES.map((value) => ({
		value,
		text: r(`role_${value}`),
		detail: r(`role_${value}_hint`)
	})),
	onChange: (chosen) => {
		role.value = chosen;
	}
});
var Invite = ({ id, first, onDone }) => {
	const contact = useText();
	const role = useSignal(first);
	const send = async () => {
		const body = {
			contact: contact.value.trim(),
			role: role.value
		};
		const result = await call("POST /v1/restaurant/{id}/invitations", {
			path: { id },
			body
		});
		await refresh(id);
		onDone(result);
	};
	return a(AccountForm, {
		action: r("invite"),
		onSend: send,
		children: (problems) => a($, { children: [a(Field, {
			label: shared("contact"),
			inputMode: "email",
			autocomplete: "off",
			hint: r("invite_hint"),
			value: contact,
			problem: problems["/contact"] && problem("field_login")
		}), a(RoleChoice, { role })] })
	});
};
var MemberSheet = ({ id, member, onClose }) => {
	const { account_id } = member;
	const role = useSignal(member.role);
	const give = async (to) => {
		await call("POST /v1/restaurant/{id}/staff", {
			path: { id },
			body: {
				account_id,
				role: to
			}
		});
		if (account_id === account.value) await readMe();
		await refresh(id);
		onClose();
	};
	return a(Sheet, {
		title: nameOf$1(member),
		onClose,
		children: [a(AccountForm, {
			action: r("save"),
			onSend: () => give(role.value),
			children: () => a(RoleChoice, { role })
		}), a(Button, {
			kind: "bad",
			onPress: () => give(null).catch(complain),
			children: r("remove_person")
		})]
	});
};
// src/desk/people/restaurant.tsx
var NewRestaurantSheet = () => {
	const created = async (id) => {
		await restaurants("fresh");
		pages.go(pages.to("work", { id }));
	};
	return a(Sheet, {
		title: j$1("new_restaurant"),
		onClose: closeOver,
		children: [a("p", {
			class: "soft",
			children: j$1("new_hint")
		}), a(NewRestaurant, {
			action: j$1("create"),
			onDone: created
		})]
	});
};
var Missing = () => a(Badge, {
	kind: "warm",
	children: j$1("missing")
});
var Invented = () => a(Badge, {
	kind: "warm",
	children: j$1("invented")
});
var given = (text) => text ? a("bdi", { children: text }) : a(Missing, {});
var RestaurantCards = ({ place, onChange }) => a("div", {
	class: "columns",
	children: [a("div", {
		class: "stack",
		children: [may("support") && a(StaffCard, { id: place.restaurant_id }), a(ProfileCard, {
			place,
			onChange
		})]
	}), a("div", {
		class: "stack",
		children: [a(HoursCard, { place }), a(MenuCard, { place })]
	})]
});
var ProfileCard = ({ place, onChange }) => {
	const id = place.restaurant_id;
	const cover = place.picture?.urls.at(-1)?.url;
	const saved = async () => {
		await Promise.all([onChange(), restaurants("fresh")]);
		closeOver();
	};
	const edit = () => openOver(a(Sheet, {
		title: j$1("edit_profile"),
		onClose: closeOver,
		children: a(ProfileEditor, {
			id,
			onDone: saved
		})
	}));
	return a("section", {
		class: "card stack",
		children: [
			cover && a(Picture, {
				size: "wide",
				src: addressOf(cover),
				alt: r("cover")
			}),
			place.description && a("p", {
				dir: "auto",
				children: place.description
			}),
			a(MapView, {
				still: true,
				label: t$19("address"),
				pins: [{
					name: id,
					at: place.position,
					label: place.name,
					icon: "pot"
				}]
			}),
			a(Facts, { of: [
				[t$19("state"), t$19(place.open ? "is_open" : "is_closed")],
				[t$19("why"), place.delivery.reason && say$1("closed", place.delivery.reason)],
				[t$19("address"), given(place.address)],
				[r("cuisines"), given(cuisineNames(place.cuisines))],
				[r("phone"), place.phone ? a("a", {
					href: `tel:${place.phone}`,
					children: spacedPhone(place.phone)
				}) : a(Missing, {})],
				[r("legal_name"), given(place.legal_name)],
				[r("vat_id"), given(place.vat_id)],
				[r("minimum"), money(place.minimum)],
				[r("delivery_fee"), money(place.delivery_fee)],
				[r("delivery_radius_m"), distance(place.delivery_radius_m)],
				[r("preparation_minutes"), place.preparation_minutes],
				[t$19("id"), a("code", { children: id }, "id")]
			] }),
			may("operator") && a(Button, {
				icon: "edit",
				onPress: edit,
				children: j$1("edit_profile")
			})
		]
	});
};
var StaffCard = ({ id }) => a("section", {
	class: "card stack",
	children: [a("h2", { children: r("staff") }), a(StaffList, {
		id,
		canChange: may("operator"),
		show: (member) => a(PersonContact, { of: member })
	})]
});
var HoursCard = ({ place: { hours, sample_hours } }) => a("section", {
	class: "card stack",
	children: [a("h2", { children: [
		j$1("hours"),
		" ",
		sample_hours && a(Invented, {})
	] }), DAYS.some((day) => hours[day]?.length) ? a(Facts, { of: DAYS.map((day) => [dayName(day, language.value), hours[day]?.join(", ") || t$19("is_closed")]) }) : a("p", { children: a(Missing, {}) })]
});
var MenuCard = ({ place }) => a("section", {
	class: "card stack",
	children: [a("h2", { children: [
		t$19("menu"),
		" ",
		place.sample && a(Invented, {})
	] }), place.dish_count > 0 && may("support") ? a("details", {
		open: !place.approved,
		children: [a("summary", { children: t$19("dishes", { count: place.dish_count }) }), a(Dishes, { id: place.restaurant_id }, place.menu_version)]
	}) : a("p", { children: place.dish_count > 0 ? t$19("dishes", { count: place.dish_count }) : a(Missing, {}) })]
});
var named = (words) => words[language.value] ?? Object.values(words)[0];
var Dishes = ({ id }) => {
	const path = { id };
	const taxes = useContent("dish-taxes", () => answer("GET /v1/restaurant/{id}/taxes", { path })).value;
	const rateOf = ({ tax_class }) => {
		const rate = taxes?.classes[tax_class ?? "standard"];
		return rate === void 0 ? void 0 : taxRate(rate);
	};
	return a(Shown, {
		name: `menu/${id}`,
		read: () => answer("GET /v1/restaurant/{id}/menu", { path }),
		children: ({ dishes }) => a("div", {
			class: "stack",
			children: dishes.map((dish) => a("div", {
				class: "side",
				children: [
					a("div", {
						class: "grow",
						children: [a("bdi", { children: named(dish.title) }), a("p", {
							class: "soft small",
							dir: "auto",
							children: named(dish.description)
						})]
					}),
					a("span", {
						class: "number",
						children: money(dish.price)
					}),
					a("span", {
						class: "number soft small",
						children: rateOf(dish)
					})
				]
			}, dish.dish_id))
		})
	});
};
// src/desk/people/work.tsx
var Work = ({ id }) => id.startsWith("cou_") ? a(CourierPage, { id }) : a(RestaurantPage, { id });
var Marks = ({ id }) => {
	const name = `quality/${id}`;
	const read = () => answer("GET /v1/admin/quality/{id}", { path: { id } });
	const again = () => contentOf$2(name).load(read);
	useTold({ id }, again);
	return a(Shown, {
		name,
		read,
		children: (quality) => a(QualityCard, {
			of: quality,
			onDone: again
		})
	});
};
var Application = ({ place, onDone }) => {
	const id = place.restaurant_id;
	const all = useContent("applications/all", readApplications);
	const again = () => all.refresh(readApplications);
	useTold({
		types: ["restaurant."],
		id
	}, again);
	const { rejection } = all.value?.data.find(({ restaurant_id }) => restaurant_id === id) ?? {};
	return a(Decide$2, {
		id,
		name: place.name,
		rejection,
		onDone: () => Promise.all([onDone(), again()])
	});
};
var RestaurantPage = ({ id }) => {
	const name = `restaurant/${id}`;
	const read = () => answer("GET /v1/restaurants/{id}", { path: { id } });
	const again = () => contentOf$2(name).refresh(read);
	useTold({
		types: ["restaurant."],
		id
	}, again);
	return a(Shown, {
		name,
		read,
		children: (place) => a("div", {
			class: "stack apart",
			children: [
				a("header", {
					class: "side wrap ends",
					children: [!place.approved && a(Application, {
						place,
						onDone: again
					}), a(BanState, { subject: id })]
				}),
				a(Later, {
					page: "RestaurantCards",
					place,
					onChange: again
				}),
				place.approved && a(PayeeMoney, { id }),
				place.approved && a(Marks, { id }),
				a("h2", { children: t$19("orders") }),
				a(OrdersOf, { restaurant_id: id })
			]
		})
	});
};
var CourierPage = ({ id }) => {
	const again = () => couriers().refresh(readCouriers);
	useTold({
		types: ["courier.", "delivery."],
		id
	}, again);
	return a(Shown, {
		name: "couriers",
		read: readCouriers,
		children: ({ data }) => {
			const courier = data.find(({ courier_id }) => courier_id === id);
			if (!courier) return a("p", { children: t$19("courier_gone") });
			const { online, position, vehicle, carrying } = courier;
			return a("div", {
				class: "stack apart",
				children: [
					a("header", {
						class: "side wrap ends",
						children: [(courier.awaits_approval || courier.rejection != null) && a(Decide$2, {
							id,
							name: courierName(id),
							rejection: courier.rejection,
							onDone: again
						}), a(BanState, { subject: id })]
					}),
					a("div", {
						class: "columns",
						children: [a("section", {
							class: "card stack",
							children: [
								a(PersonContact, { of: courier }),
								position && a(MapView, {
									still: true,
									label: t$19("courier"),
									pins: [{
										name: id,
										at: position,
										label: t$19("courier"),
										icon: "bike"
									}]
								}),
								a(Facts, { of: [
									[t$19("state"), t$19(online ? "on_shift" : "off_shift")],
									[t$19("vehicle"), say$1("vehicle", vehicle)],
									[t$19("carries_now"), carrying.length],
									[t$19("id"), a("code", { children: id }, "id")]
								] }),
								courier.approved && a(Later, {
									page: "ShiftLines",
									of: courier,
									onSaved: again
								})
							]
						}), a(Marks, { id })]
					}),
					a(PayeeMoney, { id })
				]
			});
		}
	});
};
// src/desk/plans/why.tsx
var LOOK_MS$1 = 15e3;
var Why = ({ deliveryId: id }) => {
	const name = `why/${id}`;
	const read = () => answer("GET /v1/admin/delivery/{id}/why", { path: { id } });
	const reasons = contentOf$2(name);
	useTold({ id }, () => reasons.refresh(read));
	useNow(LOOK_MS$1, () => reasons.value?.state === "unassigned" && reasons.load(read));
	return a("section", {
		class: "card stack why",
		children: [a("h2", { children: t$7("why") }), a(Shown, {
			name,
			read,
			children: (of) => a(Reasons, { of })
		})]
	});
};
var SOURCES = [
	"offer",
	"join",
	"swap",
	"plan"
];
var WITHOUT = {
	waiting: "not_asked",
	unassigned: "not_planned"
};
var Reasons = ({ of }) => {
	const { source, at, state, size, unfit = [] } = of;
	const others = unfit.filter((one) => one.courier_id !== of.courier_id);
	const candidates = of.candidates.filter(({ courier_id: id }) => !others.some((one) => one.courier_id === id));
	const known = SOURCES.find((one) => one === source);
	return a("div", {
		class: "stack",
		children: [
			(known || state !== "unassigned" || others.length === 0) && a("p", { children: known && at ? t$7(`from_${known}`, { time: time(at) }) : t$7(WITHOUT[state] ?? "no_reasons") }),
			size && a("p", {
				class: "strong",
				children: v("size", { portions: v("portions", { count: size }) })
			}),
			candidates.length + others.length > 0 && a("ol", { children: [candidates.map((candidate) => a(Candidate, { of: candidate }, candidate.courier_id)), others.map((one) => a(Unfit, { of: one }, one.courier_id))] })
		]
	});
};
var Unfit = ({ of: { courier_id, vehicle, reason, limits } }) => a("li", { children: [a("p", {
	class: "side wrap",
	children: [a("a", {
		class: "grow strong",
		href: pageOf$1(courier_id),
		children: courierName(courier_id)
	}), a("span", { children: say$1("vehicle", vehicle) })]
}), a("p", {
	class: "soft",
	children: [
		v.find(reason),
		" ",
		reason === "too_far" ? v("range", {
			kitchen: distance(limits.to_restaurant_m),
			door: distance(limits.to_door_m)
		}) : v("load", {
			count: limits.orders,
			portions: v("portions", { count: limits.portions })
		})
	]
})] });
var Candidate = ({ of }) => {
	const { courier_id, door_at, verdict, dearer_by_s: seconds } = of;
	const reason = verdict === "dearer" ? t$7("verdict_dearer", { time: `${countdown(seconds ?? 0)}\u00a0min` }) : t$7.find(`verdict_${verdict}`) ?? verdict;
	return a("li", { children: [a("p", {
		class: "side wrap",
		children: [a("a", {
			class: "grow strong",
			href: pageOf$1(courier_id),
			children: courierName(courier_id)
		}), a("span", {
			class: "number",
			children: t$7("at_door", { time: time(door_at) })
		})]
	}), verdict === "chosen" ? a(Badge, {
		kind: "good",
		icon: "check",
		children: reason
	}) : a("p", {
		class: "soft",
		children: reason
	})] });
};
// src/ui/countdown.tsx
var Countdown = ({ until, urgent_s = 30, onEnd }) => {
	const end = new Date(until).getTime();
	const left = useSignal((end - now()) / 1e3);
	y(() => {
		let timer;
		const tick = () => {
			left.value = (end - now()) / 1e3;
			if (left.value <= 0) return onEnd?.();
			timer = setTimeout(tick, left.value * 1e3 % 1e3 || 1e3);
		};
		tick();
		return () => clearTimeout(timer);
	}, [end]);
	return a("time", {
		class: left.value <= urgent_s ? "countdown number urgent" : "countdown number",
		dateTime: new Date(end).toISOString(),
		title: time(end),
		children: countdown(left.value)
	});
};
// src/desk/queues/fraud.tsx
var Fraud = () => {
	const state = useSignal("open");
	const rows = useRows(state.value, (cursor) => call("GET /v1/admin/fraud/cases", { query: {
		state: state.value,
		cursor,
		limit: 50
	} }));
	const again = () => rows.again();
	useTold({ types: ["fraud."] }, again);
	return a("div", {
		class: "stack",
		children: [a("div", {
			class: "side wrap",
			children: [a(OneOf, {
				chips: true,
				bare: true,
				label: t$16("which"),
				value: state.value,
				options: [
					"open",
					"allowed",
					"denied",
					"moot"
				].map((value) => ({
					value,
					text: say("case", value)
				})),
				onChange: (value) => {
					state.value = value;
				}
			}), a(ButtonLink, {
				kind: "quiet",
				icon: "settings",
				href: pages.to("part", { part: "rules" }),
				children: t$16("rules")
			})]
		}), a(Cards, {
			of: rows,
			empty: {
				icon: "shield",
				title: t$16("no_fraud"),
				text: t$16("no_fraud_more")
			},
			children: (one) => a(FraudCase, {
				of: one,
				onDone: again
			}, one.case_id)
		})]
	});
};
var figureOf = ({ signal, value }, currency) => {
	if (signal === "new_account_total") return money({
		amount: value,
		currency
	});
	if (signal.endsWith("permille")) return `${count(value / 10, 1)} %`;
	return signal.includes("percent") ? `${value} %` : `${value}`;
};
var FraudCase = ({ of, onDone }) => {
	const { order_id, account_id, total, points, hits, state, decide_by, reason, device, card } = of;
	return a("article", {
		class: "card stack",
		children: [
			a("header", {
				class: "side wrap",
				children: [
					a("h2", {
						class: "grow",
						children: [
							shortOf(order_id),
							" · ",
							money(total)
						]
					}),
					a(Badge, {
						kind: state === "open" ? "warm" : "plain",
						children: say("case", state)
					}),
					a(Badge, {
						kind: points >= 80 ? "bad" : "warm",
						children: t$16("points", { count: points })
					})
				]
			}),
			a("ul", {
				class: "hits",
				children: hits.map((hit) => a("li", {
					class: "side",
					children: [
						a("b", {
							class: "number",
							children: ["+", hit.points]
						}),
						a("span", {
							class: "grow",
							children: say.find("signal", hit.signal) ?? hit.what
						}),
						a("span", {
							class: "number",
							children: figureOf(hit, total.currency)
						})
					]
				}, `${hit.signal}${hit.at_least}`))
			}),
			state === "open" && decide_by && a("p", {
				class: "soft",
				children: [
					t$16("decide_by"),
					" ",
					a(Countdown, {
						until: decide_by,
						urgent_s: 120
					})
				]
			}),
			reason && a("p", { children: [
				a("span", {
					class: "soft",
					children: [t$16("reason"), ":"]
				}),
				" ",
				a("bdi", { children: reason })
			] }),
			a("footer", {
				class: "side wrap",
				children: [
					mayJudge("operator", of) && (state === "open" || state === "denied") && a($, { children: [a(Decide, {
						of,
						decision: "allow",
						onDone
					}), state === "open" && a(Decide, {
						of,
						decision: "deny",
						onDone
					})] }),
					state !== "denied" && a("a", {
						href: pageOf$1(order_id),
						children: t$16("order")
					}),
					a("a", {
						href: pageOf$1(account_id),
						children: t$16("customer")
					}),
					may("operator") && [device, card].map((mark) => mark && a("button", {
						type: "button",
						class: "link",
						onClick: () => openOver(a(BanDeed, {
							subject: mark,
							onDone
						})),
						children: t$16(mark === device ? "ban_device" : "ban_card")
					}, mark))
				]
			})
		]
	});
};
var Decide = ({ of, decision, onDone }) => {
	const text = say("fraud", decision);
	return a(Button, {
		kind: decision === "deny" ? "bad" : "plain",
		label: `${text}: ${shortOf(of.order_id)}`,
		onPress: () => openOver(a(DecideDeed, {
			of,
			decision,
			onDone
		})),
		children: text
	});
};
var DecideDeed = ({ of, decision, onDone }) => {
	const reason = useText();
	const decide = async () => {
		const body = {
			decision,
			reason: reason.value
		};
		await call("POST /v1/admin/fraud/cases/{id}/decide", {
			path: { id: of.case_id },
			body
		});
		await onDone();
	};
	const isOver = of.state === "denied";
	return a(Deed, {
		title: `${say("fraud", decision)}: ${shortOf(of.order_id)}`,
		what: t$16(decision === "deny" ? "deny_what" : isOver ? "appeal_what" : "allow_what"),
		act: say("fraud", decision),
		bad: decision === "deny",
		done: t$16("decided"),
		waits: !reason.value.trim(),
		onDo: decide,
		children: a(Reason$1, { value: reason })
	});
};
// src/desk/queues/messages.tsx
var nameOf = (kind) => {
	const name = say("notice", kind);
	if (language.value === "en" || name !== kind.replaceAll("_", " ")) return name;
	return say("notice", kind.split("_")[0] ?? kind);
};
var Messages = () => {
	const state = useSignal("failed");
	const rows = useRows(state.value, (cursor) => call("GET /v1/admin/notices", { query: {
		state: state.value,
		cursor,
		limit: 100
	} }));
	const retry = async (id) => {
		await sendAgain(id);
		await rows.again();
	};
	const columns = [
		{
			text: t$19("message"),
			width: 1.4,
			show: ({ kind }) => nameOf(kind)
		},
		{
			text: t$19("by_way"),
			show: ({ channel }) => say("channel", channel)
		},
		{
			text: t$19("recipient"),
			show: ({ recipient }) => a("a", {
				href: pageOf$1(recipient),
				children: shortOf(recipient)
			})
		},
		{
			text: t$19("order"),
			show: ({ order_id: id }) => id && a("a", {
				href: pageOf$1(id),
				children: shortOf(id)
			})
		},
		{
			text: t$19("when"),
			show: ({ at }) => ago(at)
		},
		{
			text: t$19("tries"),
			width: "5rem",
			number: true,
			show: ({ tries }) => count(tries)
		},
		{
			text: t$19("problem"),
			width: 2,
			show: ({ error }) => a(ServerText, { of: [error] })
		}
	];
	if (may("support")) columns.push({
		text: t$19("send_again"),
		width: "10rem",
		acts: true,
		show: ({ notice_id: id }) => a(Button, {
			onPress: () => retry(id),
			children: t$19("send_again")
		})
	});
	return a("div", {
		class: "stack",
		children: [
			a(CodesLink, {}),
			a(OneOf, {
				chips: true,
				bare: true,
				label: t$19("which"),
				value: state.value,
				options: ["failed", "waiting"].map((value) => ({
					value,
					text: say("notices", value)
				})),
				onChange: (value) => {
					state.value = value;
				}
			}),
			a(Tabled, {
				label: t$19("messages"),
				columns,
				keyOf: ({ notice_id }) => notice_id,
				of: rows,
				empty: {
					icon: "check",
					title: t$19("no_messages"),
					text: t$19("no_messages_more")
				}
			})
		]
	});
};
// src/core/texts/desk-rescue/index.ts
var t = speakLoaded("desk-rescue");
// src/desk/rescue/actions.ts
var withFood = ({ data }) => data.find(({ fit }) => fit === "has_food");
var actionsFor = (known) => {
	const { state } = known;
	const last = withFood(known) ? ["remake", "cancel"] : ["cancel"];
	if (state === "waiting") return last;
	if (state === "unassigned" || state === "offering") return ["offer", ...last];
	if (state === "assigned" || state === "at_store") return ["unassign", ...last];
	return withFood(known) ? [
		"hand_over",
		"remake",
		"lost"
	] : [];
};
var send = (action, form) => {
	const { deliveryId, orderId, from, to, place, note, pay_courier, reason } = form;
	const path = { id: deliveryId };
	const body = {
		from,
		pay_courier,
		reason
	};
	switch (action) {
		case "offer": return call("POST /v1/admin/delivery/{id}/offer", {
			path,
			body: { courier_id: to ?? "" }
		});
		case "unassign": return call("POST /v1/admin/delivery/{id}/unassign", {
			path,
			body: { reason }
		});
		case "hand_over": return call("POST /v1/admin/delivery/{id}/hand-over", {
			path,
			body: {
				...body,
				to,
				place,
				note
			}
		});
		case "remake": return call("POST /v1/admin/delivery/{id}/remake", {
			path,
			body
		});
		case "lost": return call("POST /v1/admin/delivery/{id}/direct", {
			path,
			body: {
				to: "lost",
				reason
			}
		});
		case "cancel": return call("POST /v1/admin/order/{id}/cancel", {
			path: { id: orderId },
			body: {
				reason: "no_courier",
				fault: "platform"
			}
		});
	}
};
// src/desk/rescue/couriers.tsx
var ASKABLE = [
	"asked",
	"free",
	"busy",
	"unreachable",
	"too_far",
	"too_large"
];
var canBeAsked = ({ fit }) => ASKABLE.includes(fit);
var isInvolved = ({ fit }) => fit === "has_food" || fit === "assigned";
var titleOf = ({ name, courier_id, vehicle }) => `${name ?? shortOf(courier_id)} · ${say$1("vehicle", vehicle)}`;
var detailOf = ({ fit, passed, age_ms: age }) => [
	t.find(`fit_${fit}`),
	passed && t("passed"),
	age && age >= 18e4 && t$19("courier_seen", { ago: ago(now() - age) })
].filter(Boolean).join(" · ");
var CallList = ({ of }) => a($, { children: of.map((courier) => a("div", {
	class: "to-call",
	children: [a("p", { children: [a("bdi", {
		class: "strong",
		children: titleOf(courier)
	}), a("span", {
		class: "soft small",
		children: detailOf(courier)
	})] }), a(ShowContact, { account: courier.account_id })]
}, courier.courier_id)) });
var CourierChoice = (props) => {
	const { of, value, orAnybody } = props;
	if (of.length === 0) return a("p", {
		class: "problem",
		children: t$19("nobody_free")
	});
	const options = of.map((courier) => ({
		value: courier.courier_id,
		text: titleOf(courier),
		detail: detailOf(courier),
		end: courier.distance_m == null ? t$19("no_position") : distance(courier.distance_m)
	}));
	return a(OneOf, {
		label: t$19("couriers"),
		value: value.value,
		options: orAnybody ? [{
			value: "",
			text: t("anybody")
		}, ...options] : options,
		onChange: (id) => {
			value.value = id;
		}
	});
};
// src/desk/rescue/meeting-place.tsx
var MeetingPlace = ({ last, place, note }) => {
	const { map, centre = {
		lat: 0,
		lng: 0
	} } = city().value ?? {};
	const at = place.value ?? last;
	const middle = useSignal(at ?? centre);
	const searched = useText();
	const found = useSuggestions(map ? searched.value : "");
	const move = (to) => {
		place.value = to;
	};
	return a($, { children: [
		a("h3", { children: t("place") }),
		a(MapView, {
			label: t("place"),
			fit: [middle.value],
			pins: at ? [{
				name: "food",
				at,
				label: t("place"),
				icon: "bag",
				onMove: move
			}] : [],
			onPlace: move
		}, middle.value),
		a("p", {
			class: at ? "soft small" : "problem",
			children: t(last ? "place_hint" : "place_unknown")
		}),
		a(Field, {
			label: t("note"),
			autocomplete: "off",
			maxLength: 200,
			value: note,
			onInput: (text) => {
				searched.value = text.trim();
			}
		}),
		found.length > 0 && a(Rows, { children: found.map(({ kind, label, detail, position }) => a(Row, {
			title: a("bdi", { children: label }),
			detail: a("bdi", { children: detail }),
			onPress: () => {
				note.value = kind === "street" ? withNumber(label, note.value) : label;
				[searched.value, middle.value] = ["", position];
				move(position);
			}
		}, `${label}${position.lat}`)) })
	] });
};
// src/desk/rescue/sheet.tsx
var LOOK_MS = 5e3;
var Rescue = (props) => {
	const known = useSignal(void 0);
	const read = async () => {
		try {
			const path = { id: props.deliveryId };
			known.value = await call("GET /v1/admin/delivery/{id}/couriers", { path });
		} catch (error) {
			if (known.value) return;
			toast({
				text: said(error),
				kind: "bad"
			});
			closeOver();
		}
	};
	y(() => void read(), []);
	useNow(LOOK_MS, read);
	return known.value ? a(RescueDeed, {
		...props,
		known: known.value
	}) : null;
};
var wordsOf = (action) => {
	if (action === "offer" || action === "unassign") return {
		text: t$19(action),
		detail: t$19(`${action}_what`),
		done: t$19(`${action}ed`)
	};
	const detail = t(`${action}_what`);
	return action === "cancel" || action === "lost" ? {
		text: t("cancel"),
		detail,
		done: t$19("cancelled"),
		bad: true
	} : {
		text: t(action),
		detail,
		done: t(`${action}_done`)
	};
};
var RescueDeed = (props) => {
	const { deliveryId, orderId, known, first, onDone = load$1 } = props;
	const actions = actionsFor(known);
	const chosen = useSignal(first ?? "offer");
	const action = actions.find((one) => one === chosen.value);
	const [to, note, reason] = [
		useText(),
		useText(),
		useText()
	];
	const place = useSignal(void 0);
	const isPaid = useSignal(true);
	const last = known.food_at ?? void 0;
	const words = action && wordsOf(action);
	const isRescue = action === "hand_over" || action === "remake";
	const act = async () => {
		if (!(action && words)) return;
		await send(action, {
			deliveryId,
			orderId,
			from: withFood(known)?.courier_id,
			to: to.value || void 0,
			place: place.value ?? last,
			note: note.value,
			pay_courier: isPaid.value,
			reason: reason.value.trim() || words.text
		});
		await onDone();
	};
	const askable = known.data.filter(canBeAsked);
	const others = known.data.filter((one) => !isInvolved(one));
	const lacks = action === "offer" ? !to.value : action === "hand_over" && !(place.value ?? last);
	return a(Deed, {
		title: action === "offer" || action === "unassign" ? t$19(`${action}_title`) : t("title"),
		act: words?.text ?? t$19("decide"),
		done: words?.done,
		bad: words?.bad,
		waits: !action || lacks,
		onDo: act,
		children: [
			a("p", {
				class: "soft",
				children: known.state === "waiting" ? t("waiting") : say$1("delivery", known.state)
			}),
			a(CallList, { of: known.data.filter(isInvolved) }),
			a(OneOf, {
				label: t$19("what_now"),
				value: action,
				options: actions.map((value) => ({
					value,
					...wordsOf(value)
				})),
				onChange: (value) => {
					chosen.value = value;
				}
			}),
			action === "hand_over" && a(MeetingPlace, {
				last,
				place,
				note
			}),
			(action === "offer" || action === "hand_over") && a(CourierChoice, {
				of: askable,
				value: to,
				orAnybody: action === "hand_over"
			}),
			action === "remake" && a("div", {
				class: "to-call",
				children: [a("p", { children: t("call_kitchen") }), a(ShowContact, {
					order: orderId,
					party: "restaurant"
				})]
			}),
			isRescue && actions[0] !== "offer" && known.callout.amount > 0 && a(Switch, {
				label: t("pay", { amount: money(known.callout) }),
				on: isPaid.value,
				onChange: (on) => {
					isPaid.value = on;
				}
			}),
			action && action !== "offer" && action !== "cancel" && a(Reason$1, { value: reason }),
			others.length > 0 && a("details", {
				class: "calls",
				open: !withFood(known) || askable.length === 0,
				children: [a("summary", { children: t("call") }), a(CallList, { of: others })]
			})
		]
	});
};
export { AccountSettings, CitiesPage, CityPage, Fraud, Messages, MoneyPage, NewRestaurantSheet, OrderPapers, OwedButton, PeoplePage, Person, PlanTabs, Rescue, RestaurantCards, RunPage, ShiftLines, Why, Work };
