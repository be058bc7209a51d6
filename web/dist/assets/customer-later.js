import { $, AnyOf, Awaited, Badge, Button, ButtonLink, CallError, CitySwitch, Count, Cover, Doors, Empty, Facts as Facts$1, Field, Icon, LANGUAGES, LegalConsent, LegalLink, LegalLinks, Loaded, O, OTHER_CITY_MS, OneOf, PICKUP_STEPS, Picture, PlaceSearch, Rating, RestaurantList, Row, Rows, STEPS as STEPS$1, SheetEnd, Shown, Skeleton, Stars, Submit, SupportContact, Switch, T, Trip, UNITS, _, a, account, addressOf, ago, alone, amountOf, announce, answer, applyCoupon, askForCode, atMost, avoid, avoided, awaitedCode, blocksSamples, call, changesAt, checkoutOf, choose, chooseLanguage, chosen, cities, city, cityName, cityOfId, clearFilters, closeByBack, conditionsOf, contentOf, count, countAvoided, countChosen, countOf, countdown, couponOf, cuisineName, cuisineNames, d, date, day, decimalsOf, digitsOf, discountOf, dishQuery, distance, doorLines, doorOf, drawKey, elsewhere, endedAt, explain, explainProblem, f, favourites, findCity, forget, forgetCode, ground, guest, happeningOf, hasCities, hasFailed, header, inCity, inCurrency, isCancellable, isCarried, isFiltered, isOrderable, isOver, isRefused, j, keep, keptAs, lacksCourier, language, learnMe, leaveNode, linesOf as linesOf$1, list, loadCity, loadFavourites, loadOrders, login, loginAsked, loginIn, me, menuName, menuOf, minutes, minutesLeft, missed, missedTime, money, needLogin, now, offersOf, onForget, onlyOrderable, openCity, openOrders, openPlaced, openStream, openUntil, opening, orderAgain, otherCity, otherDecimals, ownOrders, pages, pathOf, pauseFor, personal, photoOf, problem, putCheckout, putLine, putLines, queryAt, reached, readMe, readMenu, readRestaurant, recallElsewhere, refresh, registerWorker, renewed, restaurantName, restaurantOf, sendCode, setQuantity, shared, showInvalidField, small, spacedPhone, span, speakLoaded, stateOf, stepOf, summaryOf, t as t$13, t$1 as t$12, taxRate, time, timeZone, times, toast, untilAnswered, useContent, useSignal, useText, wantedAt, weekday, whenOf, wish, wishFor, x, y, y$1 } from "./customer.js";
// src/core/login/visits.ts
var MOST_OFFERS = 3;
var EXCHANGE_MS = 8e3;
var newLogins = y(0);
var user = () => me.value ?? guest.value?.me;
var isLoggedIn = () => Boolean(login.value ?? guest.value);
var readUser = async (city = guest.value?.city) => {
	if (!city) return readMe();
	const found = await call("GET /v1/me", {
		city,
		within_ms: OTHER_CITY_MS
	});
	if (loginIn(city)) small.write("me", found, city);
	recallElsewhere();
};
var knownCities = () => {
	const named = [me.value, ...elsewhere.value.map((one) => one.me)].flatMap((one) => [one?.home_city, ...one?.visited_cities ?? []]);
	const all = [...elsewhere.value.map(({ city }) => city), ...named];
	return [...new Set(all.flatMap((number) => findCity(number)?.number ?? []))];
};
var adopt = async (entered, city) => {
	const before = loginIn(city)?.account_id ?? small.read("last", city);
	if (before && before !== entered.account_id) await forget(city);
	keep(entered, city);
	small.write("last", entered.account_id, city);
	if (!city) newLogins.value++;
	if (city) await readUser(city).catch(() => void 0);
	else await readMe().catch(() => void learnMe());
};
var isLoginRefused = (error) => isRefused(error, "token_missing", "token_invalid", "token_expired", "session_unknown");
var isHomeSilent = (error) => error instanceof CallError && "last" in error.failure && error.failure.last === "home_unreachable";
var exchange = async (from, city) => {
	await header(from);
	const held = loginIn(from);
	if (!held) return;
	if (held.ends_at < now()) throw new CallError({
		kind: "not_done",
		last: "home_unreachable"
	});
	try {
		const asked = {
			body: { subject_token: held.access },
			city,
			anonymous: true,
			within_ms: EXCHANGE_MS
		};
		const entered = await call("POST /v1/token/exchange", asked);
		if (loginIn(from)) await adopt(entered, city);
	} catch (error) {
		if (isLoginRefused(error)) await atMost(OTHER_CITY_MS, refresh(held, from));
		throw error;
	}
};
var visit = (city) => alone(keptAs("visit", city), async () => {
	const best = guest.value?.city;
	const offers = [...new Set([best, ...elsewhere.value.map((one) => one.city)])];
	let refusal;
	for (const from of offers.slice(0, MOST_OFFERS)) {
		if (loginIn(city)) break;
		await exchange(from, city).catch((error) => {
			if (!(isLoginRefused(error) || isHomeSilent(error))) throw error;
			refusal ??= error;
		});
	}
	if (refusal && !loginIn(city)) throw refusal;
	return loginIn(city) !== void 0;
});
var learnHome = async () => {
	if (!(hasCities() && isLoggedIn())) return;
	const home = otherCity(user()?.home_city ?? void 0);
	try {
		if (home) await visit(home);
		await readUser(home);
	} catch {}
};
var userHasPassword = () => {
	const { has_password, home_city } = user() ?? {};
	const atHome = elsewhere.value.find(({ city }) => city === home_city)?.me;
	return Boolean(has_password || home_city && (atHome?.has_password ?? true));
};
var returnToCity = async () => {
	const isKnown = knownCities().some((number) => number === openCity.value?.number);
	if (guest.value && isKnown) await visit().catch(() => void 0);
};
var link = async (body) => adopt(await call("POST /v1/me/link", {
	body,
	loginOf: guest.value?.city
}));
var callIn = async (number, route, ...[asked]) => {
	const city = otherCity(number);
	const send = async () => {
		await visit(city);
		return call(route, ...[{
			...asked,
			city,
			within_ms: OTHER_CITY_MS
		}]);
	};
	const hadLogin = loginIn(city) !== void 0;
	return send().catch((error) => {
		if (hadLogin && !loginIn(city)) return send();
		throw error;
	});
};
// src/core/login/logins.ts
var LOGOUT_MS = 3e3;
var logIn = async (contact, password) => enter(await call("POST /v1/login", {
	body: {
		login: contact,
		password
	},
	anonymous: true
}));
var enterCode = async (said) => {
	const body = {
		...said,
		locale: language.peek()
	};
	const answer = await call("POST /v1/login/otp/verify", {
		body,
		anonymous: true
	});
	if (!answer.session) return answer.needs_name ? "name" : "password";
	await enter(answer.session);
};
var resetPassword = async (contact, code, password) => {
	await enter(await call("POST /v1/password/reset", {
		body: {
			login: contact,
			code,
			password
		},
		anonymous: true
	}));
};
var changePassword = async (old, password) => {
	const city = guest.value?.city;
	const tokens = await call("PUT /v1/me/password", {
		body: {
			old,
			new: password
		},
		city
	});
	const held = loginIn(city);
	if (held) keep({
		...tokens,
		account_id: held.account_id
	}, city);
	if (!city) newLogins.value++;
};
var logOut = async (where = "here") => {
	if (where === "everywhere") await call("POST /v1/logout/all", { city: guest.value?.city });
	else if (login.value) await endLogin();
	await Promise.all(elsewhere.value.map(({ city }) => endLogin(city)));
	await forgetEverywhere();
};
var leaveForGood = async (password) => {
	const erased = await call("DELETE /v1/me", {
		body: { password },
		city: guest.value?.city
	});
	await forgetEverywhere();
	return erased;
};
var endLogin = (city) => atMost(LOGOUT_MS, call("POST /v1/logout", {
	within_ms: LOGOUT_MS,
	city
}));
var usedCities = () => cities.value.map(({ number }) => number).filter((city) => otherCity(city) && personal.some((name) => small.read(name, city)));
var forgetEverywhere = () => Promise.all([...usedCities(), void 0].map((city) => forget(city)));
var enter = async (entered) => {
	await adopt(entered);
	const isStranger = (city) => small.read("last", city) && !(me.value?.contact && small.read("me", city)?.contact === me.value.contact);
	const leave = async (city) => {
		if (loginIn(city)) await endLogin(city);
		await forget(city);
	};
	await Promise.all(usedCities().filter(isStranger).map(leave));
	loginAsked.value?.answer(true);
};
// src/core/texts/visits/index.ts
var t$11 = speakLoaded("visits");
// src/ui/layout/sheet.tsx
var FIELD = "textarea, input:not([type=radio], [type=checkbox], [type=file], [type=date])";
var Sheet = ({ title, onClose, children, foot, head, aside }) => {
	const dialog = _(null);
	const id = j();
	const end = T(SheetEnd);
	const close = _(onClose);
	close.current = onClose;
	d(() => closeByBack(() => close.current()), []);
	y$1(() => {
		const { current } = dialog;
		const opener = document.activeElement;
		if (!current?.open) current?.showModal();
		const field = current?.querySelector(FIELD);
		const isBelow = field?.matches("textarea") && current?.querySelector("input");
		(field && !isBelow ? field : current?.querySelector("h2"))?.focus();
		return () => {
			current?.close();
			if (opener instanceof HTMLElement) opener.focus();
		};
	}, []);
	const closeOutside = (event) => {
		if (event.target === dialog.current) onClose();
	};
	return a("dialog", {
		ref: dialog,
		class: aside ? "sheet aside" : "sheet",
		"aria-labelledby": id,
		onClick: closeOutside,
		onCancel: (event) => {
			if (event.target !== dialog.current) return;
			event.preventDefault();
			onClose();
		},
		children: a("div", {
			class: "inside",
			children: [
				head,
				a("header", {
					class: "side",
					children: [a("h2", {
						id,
						class: "grow",
						tabIndex: -1,
						children: title
					}), a("button", {
						type: "button",
						class: "shut",
						"aria-label": shared("close"),
						onClick: onClose,
						children: a(Icon, { name: "close" })
					})]
				}),
				a("div", {
					class: "body stack",
					children: [children, end]
				}),
				foot && a("footer", {
					class: "side",
					children: foot
				})
			]
		})
	});
};
// src/screens/login/channels.ts
var useChannels = () => useContent("login-channels", () => answer("GET /v1/login/channels", { anonymous: true })).value ?? {
	sms: true,
	email: true,
	test_mode: false
};
var limitOf = ({ sms, email }) => {
	if (sms) return email ? void 0 : shared("only_sms");
	return shared(email ? "only_email" : "no_codes");
};
var whyNoCode = (channels, contact) => channels[contact.includes("@") ? "email" : "sms"] ? void 0 : limitOf(channels);
// src/screens/login/form.tsx
var AccountForm = ({ action, onSend, children }) => {
	const problems = useSignal({});
	const isBusy = useSignal(false);
	const form = _(null);
	y$1(() => form.current?.querySelector("input")?.focus(), []);
	const submit = async (event) => {
		event.preventDefault();
		if (isBusy.value) return;
		isBusy.value = true;
		problems.value = {};
		try {
			problems.value = await onSend() ?? {};
		} catch (error) {
			const { text, fields } = explain(error);
			problems.value = Object.keys(fields).length > 0 ? fields : { "": text };
		} finally {
			isBusy.value = false;
		}
	};
	return a("form", {
		ref: form,
		class: "stack",
		onSubmit: submit,
		children: [
			children(problems.value),
			problems.value[""] && a("p", {
				class: "problem",
				role: "alert",
				children: problems.value[""]
			}),
			a(Submit, {
				wide: true,
				large: true,
				busy: isBusy.value,
				children: action
			})
		]
	});
};
// src/screens/login/code.tsx
var useCodeSteps = ({ contact, purpose }) => {
	const step = useSignal("code");
	const code = useText();
	const name = useText();
	const password = useText();
	const wrong = useSignal();
	const isResent = useSignal(false);
	const redeem = async (digits) => {
		if (purpose === "reset") {
			await resetPassword(contact, digits, password.value);
			toast({
				text: shared("password_saved"),
				kind: "good"
			});
			return;
		}
		const missing = await enterCode({
			login: contact,
			code: digits,
			name: step.value === "name" ? name.value.trim() : void 0,
			password: step.value === "password" ? password.value : void 0
		});
		if (missing) step.value = missing;
	};
	const send = async () => {
		const digits = digitsOf(code.value);
		wrong.value = digits ? void 0 : shared("code_short");
		try {
			if (digits) await redeem(digits);
		} catch (error) {
			if (!isRefused(error, "code_wrong")) throw error;
			step.value = "code";
			wrong.value = explain(error).text;
		}
	};
	const sendAgain = async () => {
		isResent.value = false;
		wrong.value = void 0;
		try {
			await sendCode(contact, purpose);
			code.value = "";
			isResent.value = true;
		} catch (error) {
			wrong.value = explain(error).text;
		}
	};
	return {
		step,
		code,
		name,
		password,
		wrong,
		isResent,
		send,
		sendAgain
	};
};
var CodeSteps = ({ awaited, isTest, children }) => {
	const { step, code, name, password, wrong, isResent, send, sendAgain } = useCodeSteps(awaited);
	const isReset = awaited.purpose === "reset";
	const passwordField = (problem) => a(Field, {
		label: shared(isReset ? "new_password" : "password"),
		type: "password",
		autocomplete: isReset ? "new-password" : "current-password",
		value: password,
		hint: shared("password_hint"),
		problem
	});
	if (step.value === "name") return a(AccountForm, {
		action: shared("create_account"),
		onSend: send,
		children: (problems) => a($, { children: [
			a("p", { children: shared("welcome") }),
			a(Field, {
				label: shared("your_name"),
				value: name,
				autocomplete: "name",
				maxLength: 200,
				problem: problems["/name"]
			}),
			a(LegalConsent, {})
		] })
	}, "name");
	if (step.value === "password") return a(AccountForm, {
		action: shared("save_password"),
		onSend: send,
		children: (problems) => a($, { children: [a("p", { children: shared("keep_password") }), passwordField(problems["/password"])] })
	}, "password");
	const hint = isReset && !account.value ? "reset_hint" : "code_hint";
	return a($, { children: [
		a(AccountForm, {
			action: shared(isReset ? "save_password" : "log_in"),
			onSend: send,
			children: (problems) => a($, { children: [
				a(Field, {
					label: shared("code", { contact: awaited.contact }),
					value: code,
					onInput: (typed) => {
						code.value = digitsOf(typed) ?? typed;
					},
					hint: shared(isTest ? "test_codes" : hint),
					problem: wrong.value,
					inputMode: "numeric",
					autocomplete: "one-time-code"
				}),
				isResent.value && a("p", {
					role: "status",
					children: shared("sent_again")
				}),
				isReset && passwordField(problems["/password"])
			] })
		}),
		a(Button, {
			kind: "quiet",
			onPress: sendAgain,
			children: shared("send_again")
		}),
		children
	] });
};
// src/screens/login/link.tsx
var LinkSheet = ({ asked, contact, onOther }) => {
	const city = openCity.value?.name ?? "";
	const channels = useChannels();
	const isByCode = useSignal(false);
	const unsent = useSignal();
	const secret = useText();
	const choose = (byCode) => {
		isByCode.value = byCode;
		secret.value = "";
		unsent.value = void 0;
	};
	const sendCode = () => call("POST /v1/otp", {
		body: {
			login: contact,
			purpose: "log_in"
		},
		anonymous: true
	}).then(() => choose(true), (error) => {
		unsent.value = explain(error).text;
	});
	const send = async () => {
		const code = digitsOf(secret.value);
		if (isByCode.value && !code) return { "/code": shared("code_short") };
		try {
			await link(isByCode.value ? { code } : { password: secret.value });
		} catch (error) {
			if (isRefused(error, "credentials_wrong")) return { "": t$11("link_wrong", { city }) };
			throw error;
		}
		asked.answer(true);
	};
	return a(Sheet, {
		title: t$11("link_title"),
		onClose: () => asked.answer(false),
		children: [
			a("p", { children: t$11("link_why", {
				city,
				contact
			}) }),
			a(AccountForm, {
				action: t$11("link"),
				onSend: send,
				children: (problems) => isByCode.value ? a(Field, {
					label: shared("code", { contact }),
					hint: shared(channels.test_mode ? "test_codes" : "code_hint"),
					value: secret,
					inputMode: "numeric",
					autocomplete: "one-time-code",
					problem: problems["/code"]
				}) : a(Field, {
					label: t$11("link_password", { city }),
					type: "password",
					value: secret,
					autocomplete: "current-password",
					problem: problems["/password"]
				})
			}, `${isByCode.value}`),
			unsent.value && a("p", {
				class: "problem",
				role: "alert",
				children: unsent.value
			}),
			!whyNoCode(channels, contact) && a(Button, {
				kind: "quiet",
				onPress: sendCode,
				children: shared(isByCode.value ? "send_again" : "send_code")
			}),
			isByCode.value && a(Button, {
				kind: "quiet",
				onPress: () => choose(false),
				children: shared("with_password")
			}),
			a(Button, {
				kind: "quiet",
				onPress: onOther,
				children: t$11("link_not")
			})
		]
	});
};
// src/screens/login/sheet.tsx
var LoginSheet = ({ asked, first }) => {
	const isTrying = useSignal(guest.peek() !== void 0 && !awaitedCode.peek());
	const failure = useSignal();
	const tryVisit = async () => {
		try {
			if (await visit()) return asked.answer(true);
			failure.value = void 0;
		} catch (error) {
			failure.value = error;
		}
		isTrying.value = false;
	};
	y$1(() => void (isTrying.value && tryVisit()), []);
	if (isTrying.value) return null;
	const error = failure.value;
	if (isRefused(error, "link_needed") && guest.value) {
		const contact = guest.value.me?.contact ?? "";
		const skip = () => {
			failure.value = void 0;
		};
		return a(LinkSheet, {
			asked,
			contact,
			onOther: skip
		});
	}
	const isSilent = isHomeSilent(error);
	return a(LoginSteps, {
		asked,
		first: isSilent ? void 0 : first,
		children: (isSilent || error !== void 0 && !isLoginRefused(error)) && a($, { children: [a("p", {
			role: "alert",
			children: isSilent ? t$11("home_silent") : explain(error).text
		}), a(Button, {
			onPress: tryVisit,
			children: shared("try_again")
		})] })
	});
};
var LoginSteps = ({ asked, first, children }) => {
	const awaited = awaitedCode.value;
	const way = useSignal(awaited?.purpose ?? first ?? "login");
	const known = asked.why === "fresh" ? me.peek() : guest.peek()?.me;
	const contact = useText(awaited?.contact ?? known?.contact ?? "");
	const channels = useChannels();
	const link = (to, text) => a(Button, {
		kind: "quiet",
		onPress: () => {
			forgetCode();
			way.value = to;
		},
		children: text
	});
	const title = shared(way.value === "reset" ? "set_password" : "log_in");
	return a(Sheet, {
		title,
		onClose: () => asked.answer(false),
		children: [
			asked.why === "ended" && a("p", {
				class: "soft",
				children: shared("login_ended")
			}),
			asked.why === "fresh" && a("p", { children: t$11("login_fresh") }),
			!awaited && children,
			awaited ? a(CodeSteps, {
				awaited,
				isTest: channels.test_mode,
				children: (!account.value || asked.why === "fresh") && link(way.value, shared("other_contact"))
			}) : way.value === "password" ? a($, { children: [
				a(PasswordStep, { contact }),
				link("reset", shared("forgot_password")),
				link("login", shared("with_code"))
			] }) : a($, { children: [a(ContactStep, {
				contact,
				purpose: way.value,
				channels
			}), link("password", shared("with_password"))] })
		]
	});
};
var ContactStep = ({ contact, purpose, channels }) => {
	const { sms, email } = channels;
	if (!(sms || email)) return a($, { children: [a("p", { children: limitOf(channels) }), a(SupportContact, {})] });
	const send = async () => {
		const why = whyNoCode(channels, contact.value);
		if (!why) await sendCode(contact.value, purpose);
		return { "/login": why };
	};
	return a(AccountForm, {
		action: shared("send_code"),
		onSend: send,
		children: (problems) => a($, { children: [purpose === "login" && a("p", {
			class: "soft",
			children: shared("login_hint")
		}), a(Field, {
			label: shared(sms && email ? "contact" : sms ? "contact_sms" : "contact_email"),
			value: contact,
			hint: limitOf(channels),
			inputMode: email ? "email" : "tel",
			autocomplete: "username",
			problem: problems["/login"]
		})] })
	});
};
var PasswordStep = ({ contact }) => {
	const password = useText();
	const send = () => logIn(contact.value, password.value);
	return a(AccountForm, {
		action: shared("log_in"),
		onSend: send,
		children: (problems) => a($, { children: [a(Field, {
			label: shared("contact"),
			value: contact,
			inputMode: "email",
			autocomplete: "username",
			problem: problems["/login"]
		}), a(Field, {
			label: shared("password"),
			type: "password",
			value: password,
			autocomplete: "current-password",
			problem: problems["/password"]
		})] })
	});
};
// src/screens/push/registration.ts
var bytesOf = (base64url) => Uint8Array.from(atob(base64url.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
var registrationsOf = async (path) => (await navigator.serviceWorker.getRegistrations()).filter(({ scope }) => scope.startsWith(location.origin + path));
var hasKey = ({ options }, key) => new Uint8Array(options.applicationServerKey ?? new ArrayBuffer(0)).join() === bytesOf(key).join();
var activated = (registration) => new Promise((resolve, reject) => {
	const worker = registration.installing ?? registration.waiting;
	const look = () => {
		if (registration.active) resolve();
		else if (!worker || worker.state === "redundant") reject(new Error("no service worker"));
	};
	worker?.addEventListener("statechange", look);
	look();
});
var registrationFor = async (path, city, key) => {
	const all = await registrationsOf(path);
	const at = (scope) => all.find((one) => one.scope === location.origin + scope);
	const narrow = `${path}push/${city}/`;
	const main = at(path) ?? await registerWorker(path);
	await activated(main);
	const first = await main.pushManager.getSubscription();
	if (first && hasKey(first, key)) return main;
	const isTaken = first !== null && hasCities();
	const chosen = at(narrow) ?? (isTaken ? await registerWorker(path, narrow) : main);
	await activated(chosen);
	const held = await chosen.pushManager.getSubscription();
	if (held && !hasKey(held, key)) await held.unsubscribe();
	return chosen;
};
// src/screens/push/support.ts
var obstacleOf = (browser) => {
	if (!browser.isSecure) return "needs_https";
	if (browser.hasPush) return void 0;
	return browser.standalone === false && browser.hasTouch ? "needs_install" : "unsupported";
};
var thisBrowser = () => ({
	isSecure: isSecureContext,
	hasPush: "serviceWorker" in navigator && "PushManager" in window && "Notification" in window,
	standalone: navigator.standalone,
	hasTouch: navigator.maxTouchPoints > 0
});
// src/screens/push/device.ts
var DEVICE = "push-device";
var OFF = "push-off";
var SUBSCRIBE_MS = 6e4;
var app;
var ready;
var device = y();
var permission = y("default");
var isOff = y(false);
var isRenewing = y(false);
var cityKey = O(() => city().value?.push_key ?? void 0);
var obstacle = () => obstacleOf(thisBrowser());
var pushState = () => {
	if (!cityKey.value) return "unavailable";
	if (permission.value === "granted" && device.value) return "on";
	return obstacle() ?? (permission.value === "denied" ? "blocked" : "off");
};
var isPushSettled = () => isOff.value || isRenewing.value;
var keepDevice = (id) => {
	device.value = id;
	if (id) small.write(DEVICE, id);
	else small.forget(DEVICE);
};
var keepOff = (off) => {
	isOff.value = off;
	small.write(OFF, off);
};
var recall = () => {
	permission.value = Notification.permission;
	device.value = small.read(DEVICE);
	isOff.value = small.read(OFF) ?? false;
};
var inTurn = (act) => alone(`fd.${app?.name}.push`, act);
var prepare = async () => {
	const { number, push_key } = city().value ?? {};
	if (!(app && number && push_key)) throw new Error("the city has no key for push");
	ready = await registrationFor(app.path, number, push_key);
	return ready;
};
var subscribe = async ({ pushManager }) => {
	const applicationServerKey = bytesOf(cityKey.peek() ?? "");
	const asked = pushManager.subscribe({
		userVisibleOnly: true,
		applicationServerKey
	});
	const subscription = await atMost(SUBSCRIBE_MS, asked);
	if (!subscription) throw new Error("the browser gave no subscription");
	return subscription;
};
var subscribeAnew = () => inTurn(() => prepare().then(subscribe));
var register = async (subscription) => {
	const who = account.peek();
	if (!who) return;
	const { endpoint, keys: { p256dh = "", auth = "" } = {} } = subscription.toJSON();
	const body = {
		endpoint,
		keys: {
			p256dh,
			auth
		},
		app: app?.name
	};
	const { device_id } = await call("POST /v1/me/devices", { body });
	if (account.peek() === who && !isOff.peek()) keepDevice(device_id);
};
var renew = async (signal) => {
	isRenewing.value = permission.peek() === "granted";
	const isWanted = () => permission.peek() === "granted" && !isOff.peek() && !signal?.aborted;
	try {
		const subscription = await inTurn(async () => {
			const registration = await prepare();
			return isWanted() ? subscribe(registration) : void 0;
		});
		if (subscription) await untilAnswered(async () => isWanted() && register(subscription), signal);
	} catch {
		if (!signal?.aborted) keepDevice(void 0);
	} finally {
		if (!signal?.aborted) isRenewing.value = false;
	}
};
var turnPushOn = async () => {
	try {
		const subscription = await (ready ? subscribe(ready) : Notification.requestPermission().then(subscribeAnew));
		keepOff(false);
		if (await needLogin()) await register(subscription);
	} catch (error) {
		ready = void 0;
		if (Notification.permission === "granted") throw error;
	} finally {
		permission.value = Notification.permission;
	}
};
var unsubscribe = async ({ pushManager }) => (await pushManager.getSubscription())?.unsubscribe();
var turnPushOff = async () => {
	const path = { device_id: device.peek() ?? "" };
	const deleted = call("DELETE /v1/me/devices/{device_id}", { path }).catch((error) => {
		if (!isRefused(error)) throw error;
	});
	const dropped = inTurn(() => prepare().then(unsubscribe));
	await Promise.any([deleted, dropped]).catch(() => deleted);
	keepOff(true);
	keepDevice(void 0);
};
var sendPushTest = async () => {
	const send = () => call("POST /v1/me/devices/{device_id}/test", {
		path: { device_id: device.peek() ?? "" },
		slow: true
	});
	return send().catch(async (error) => {
		if (!(isRefused(error) && "problem" in error.failure && error.failure.problem?.status === 404)) throw error;
		await register(await subscribeAnew());
		return send();
	});
};
var closeNotifications = async (isOver) => {
	if (!app || permission.peek() !== "granted") return;
	for (const registration of await registrationsOf(app.path)) {
		const shown = await registration.getNotifications().catch(() => []);
		for (const one of shown) if (isOver(one.data ?? {})) one.close();
	}
};
var leave = () => {
	keepDevice(void 0);
	const all = async () => Promise.all((await registrationsOf(app?.path ?? "")).map(unsubscribe));
	Promise.allSettled([inTurn(all), closeNotifications(() => true)]);
};
var startPush = (name, path, open) => {
	if (app || obstacle() || false) return;
	app = {
		name,
		path
	};
	recall();
	onForget(leave, DEVICE);
	navigator.serviceWorker.addEventListener("message", ({ data }) => {
		if (typeof data?.open === "string" && data.open.startsWith(path)) open(data.open);
	});
	const look = () => {
		const before = permission.peek();
		recall();
		if (account.peek() && cityKey.peek() && before !== permission.peek()) renew();
	};
	document.addEventListener("visibilitychange", look);
	window.addEventListener("focus", look);
	x(() => {
		newLogins.value;
		if (!(account.value && cityKey.value)) return void 0;
		const stop = new AbortController();
		f(() => void renew(stop.signal));
		return () => stop.abort();
	});
};
// src/core/food/contents.ts
var ALLERGENS = [
	"gluten",
	"crustaceans",
	"eggs",
	"fish",
	"peanuts",
	"soybeans",
	"milk",
	"nuts",
	"celery",
	"mustard",
	"sesame",
	"sulphites",
	"lupin",
	"molluscs"
];
var isStated = (food) => "option_group_ids" in food ? Boolean(food.no_allergens || food.allergens?.length) : Boolean(food.allergens_stated);
var contentsOf = (...parts) => {
	const declared = new Set(parts.flatMap((part) => part.allergens ?? []));
	const named = parts.flatMap((part) => "named_allergens" in part && part.named_allergens || []);
	return {
		declared: [...declared],
		named: [...new Set(named)].filter((one) => !declared.has(one)),
		isStated: parts.length > 0 && parts.every(isStated),
		age: Math.max(0, ...parts.map((part) => part.min_age ?? 0))
	};
};
var foundIn = ({ declared, named }, allergens) => [...declared, ...named].filter((one) => allergens.includes(one));
var isFreeOf = (contents, allergens) => allergens.length === 0 || contents.isStated && foundIn(contents, allergens).length === 0;
// src/core/texts/customer-menu/index.ts
var t$10 = speakLoaded("customer-menu");
// src/customer/menu/allergens.ts
var DIETS = [
	"vegan",
	"vegetarian",
	"halal",
	"kosher",
	"gluten_free",
	"lactose_free"
];
var allergenWords = (names) => names.map((name) => t$10.find(`has_${name}`) ?? name.replaceAll("_", " "));
// src/customer/find/filter-sheet.tsx
var SORTS = [
	"distance",
	"minutes",
	"rating",
	"delivery_fee",
	"minimum"
];
var LEVELS = [
	"1",
	"2",
	"3",
	"4"
];
var MINUTES = [
	20,
	30,
	45,
	60
];
var STARS = [
	3.5,
	4,
	4.5
];
var ANY = "";
var Limit = ({ label, field, values, textOf }) => a(OneOf, {
	chips: true,
	label,
	value: `${chosen.value[field] ?? ANY}`,
	options: [{
		value: ANY,
		text: t$10("any")
	}, ...values.map((value) => ({
		value: `${value}`,
		text: textOf(value)
	}))],
	onChange: (value) => choose({ [field]: Number(value) || void 0 })
});
var PriceLimit = () => {
	const { currency } = inCurrency(0);
	const { max_price: limit } = chosen.value;
	const typed = useText(limit ? `${limit / 10 ** decimalsOf(currency)}` : "");
	const read = (text) => amountOf(text, currency)?.amount || void 0;
	y$1(() => {
		if (limit === void 0 && read(typed.peek())) typed.value = "";
	});
	return a(Field, {
		label: t$10("price_limit", { currency }),
		inputMode: "decimal",
		autocomplete: "off",
		value: typed,
		onInput: (text) => choose({ max_price: read(text.replace(/[.,]$/, "")) })
	});
};
var Sort = ({ isSearch }) => {
	const usual = isSearch ? "match" : "distance";
	const sorts = isSearch ? ["match", ...SORTS] : SORTS;
	return a(OneOf, {
		chips: true,
		label: t$10("sort"),
		value: chosen.value.sort ?? usual,
		options: sorts.map((value) => ({
			value,
			text: t$10(`sort_${value}`)
		})),
		onChange: (value) => choose({ sort: value === usual ? void 0 : value })
	});
};
var FilterSheet = ({ isSearch, hasLevels, withOffers, onClose }) => {
	const { open = false, free = false, levels = [], diets = [] } = chosen.value;
	const { offers = false } = chosen.value;
	return a(Sheet, {
		title: t$12("filters"),
		onClose,
		foot: a($, { children: [a(Button, {
			onPress: clearFilters,
			children: t$12("no_filters")
		}), a(Button, {
			kind: "main",
			wide: true,
			onPress: onClose,
			children: t$10("show_results")
		})] }),
		children: a("div", {
			class: "filter-sheet stack",
			children: [
				a(Sort, { isSearch }),
				a("div", { children: [
					a(Switch, {
						label: t$10("only_open"),
						on: open,
						onChange: (on) => choose({ open: on })
					}),
					(free || wish().door && wish().fulfilment === "delivery") && a(Switch, {
						label: t$12("free_delivery"),
						on: free,
						onChange: (on) => choose({ free: on })
					}),
					(offers || withOffers > 0) && a(Switch, {
						label: t$10("only_offers", { count: withOffers }),
						on: offers,
						onChange: (on) => choose({ offers: on })
					})
				] }),
				a(PriceLimit, {}),
				a(Limit, {
					label: t$10("within"),
					field: "max_minutes",
					values: MINUTES,
					textOf: minutes
				}),
				a(Limit, {
					label: t$10("least_stars"),
					field: "min_rating",
					values: STARS,
					textOf: (stars) => `★ ${count(stars, 1)}`
				}),
				(hasLevels || levels.length > 0) && a(AnyOf, {
					chips: true,
					label: t$10("price_level"),
					values: levels,
					options: LEVELS.map((value) => ({
						value,
						text: t$10(`level_${value}`)
					})),
					onChange: (values) => choose({ levels: values })
				}),
				a(AnyOf, {
					chips: true,
					label: t$10("i_eat"),
					hint: t$10("diet_hint"),
					values: diets,
					options: DIETS.map((value) => ({
						value,
						text: t$10(value)
					})),
					onChange: (values) => choose({ diets: values })
				}),
				a(AnyOf, {
					chips: true,
					label: t$10("without"),
					hint: t$10("without_hint"),
					values: avoided().allergens,
					options: ALLERGENS.map((value) => ({
						value,
						text: t$10(`has_${value}`)
					})),
					onChange: (values) => avoid({ allergens: values })
				})
			]
		})
	});
};
// src/core/texts/storefront/index.ts
var t$9 = speakLoaded("storefront");
// src/ui/pictures/dishes.ts
var KINDS$3 = `pizza: *pizza margherita
burger: *burger ^hamburguer ^hamburguesa
francesinha: francesinha
hotdog: hot_?dog ^cachorro ^cachorrinho ^perrito
sandwich: *sandwich ^sande ^sanduiche ^bocadillo ^bocata ^bifana panini banh_mi
wrap: wrap burrito durum doner shawarma
tacos: taco
poke: poke
sushi: sushi nigiri *maki sashimi california_roll
ramen: ramen tantanmen
caldo: caldo_verde
soup: soup$ *suppe$ ^sopa ^soupe ^potage ^veloute ^canja gazpacho minestrone
fruit: fruit_salad obstsalat ^salada_de_fruta ^salade_de_fruit ^ensalada_de_fruta ^fruta ^fruit$
salad: salad$ *salat$ ^salada ^salade ^ensalada ^insalata
noodles: noodle$ udon *soba pad_thai chow_mein
pasta: pasta$ spaghetti ^esparguete ^espagueti tagliatelle linguine fettuccine penne
curry: *curry$ ^curry ^caril korma tikka_masala vindaloo rogan_josh butter_chicken
paella: paella ^arroz_de_marisco seafood_rice
rice: rice$ ^reis$ bratreis ^arroz ^riz *risotto biryani
stew: stew$ *eintopf *gulasch goulash ^feijoada ^fabada ^guiso ^estofado ^cozido ^cocido ^ragout
tagine: tagine tajine
dumplings: dumpling gyoza dim_sum momo
rolls: spring_roll fruhlingsrolle ^rollito ^nem
croquettes: croquett?e ^croqueta *krokette codfish_cake ^(bolinhos?|pasteis|pastel)_de_bacalhau
pasties: empanadilla empanada ^rissol ^rissois
mezze: falafel hummus houmous mezze
skewers: skewer *spiess ^espetada ^brocheta ^brochette souvlaki
schnitzel: *schnitzel ^cachopo
fries: fries$ ^pommes$ ^(pommes_)?frites ^[bp]atatas?_frita
omelette: omelett?e? ^tortilla$ ^tortilla_(de_patata|espanola)
nata: ^paste(l|is)_de_nata custard_tart
ice: ice_cream$ ^gelado ^helado ^glace gelato sorbet ^eis$ eisbecher (vanille|schoko|erdbeer)eis
chocolate: chocolate_cake brownie schoko*kuchen ^(bolo|tarta|gateau)_de_chocolate?
cake: cake$ cheesecake *kuchen$ *torte$ ^bolo ^tarta ^gateau
pudding: ^pudim ^flan creme_caramel
pancakes: pancake$ ^panqueca ^tortita
waffle: waffle$ *waffel$ ^gofre ^gaufre
donut: donut doughnut
cookies: cookie$ *keks$ ^bolacha ^galleta
croissant: *croissant
shake: *shake$ ^batido smoothie
lemonade: lemonade$ ^limonada *limonade$
juice: juice$ *saft$ ^sumo_(de|natural) ^sumo$ ^zumo ^jus
cola: cola$ cola_(zero|light) coke$ pepsi
water: water$ ^wasser$ (mineral|tafel|stilles_)wasser ^agua ^eau
beer: beer$ *bier$ lager$ pils$ ipa$ ^cerveja ^cerveza ^biere super_bock
whitewine: white_wine$ weisswein$ ^vinho_(branco|verde) ^vino_blanco ^vin_blanc
wine: wine$ ^wein$ (rot|haus|port)wein$ ^vinho ^vino ^vin
cocktail: ^cocktail$ mojito caipirinha negroni
latte: cappuccino$ ^latte$ latte_macchiato caffe_latte milchkaffee flat_white ^galao ^meia_de_leite
coffee: coffee$ *kaffee$ espresso$ ^cafe ^cimbalino ^americano$
tea: tea$ ^tee$ (gruner_|schwarzer_|krauter|minz)tee ^(cha|te|the)$ ^(cha|te|the)_(verde|vert|preto|negro|noir|de)`;
var FOODS = `cod: cod$ codfish$ ^bacalhau ^bacalao ^morue ^cabillaud kabeljau$
sardines: sardine$ ^sardines ^sardinha ^sardina
fish: fish$ bream$ bass$ hake$ trout$ ^fisch$ forelle$ ^peixe ^pescad[oa] ^poisson ^dou?rad[ae] ^robalo ^lubina ^merluza
octopus: octopus$ oktopus$ ^polvo ^pulpo ^poulpe
prawns: prawn$ shrimp$ *garnele$ ^gamba ^camarao ^camaroes ^crevette
mussels: mussel$ miesmuschel$ ^mexilhao ^mexilhoes ^mejillon ^moule
chicken: chicken$ wings$ *hahnchen$ ^frango ^pollo ^poulet
steak: ^steak$ (beef|rump|rinder|sirloin|fillet)_?steak rib_?eye entrecote? ^bife$ ^bitoque ^picanha ^chuleton
sausage: sausage$ (brat|curry|bock)wurst$ ^salsicha ^salchicha ^saucisse
eggs: fried_egg$ spiegelei(er)? ^ovos?_estrelado ^huevos?_frito
vegetables: vegetables$ *gemuse$ ^legumes ^verduras
olives: olive$ ^azeitona ^aceituna
cheese: ^cheese$ cheese_(board|plate) kaseplatte ^(tabua_de_)?queijo ^(tabla_de_)?queso ^fromage$
bread: bread$ *brot$ ^pao$ ^pan$ ^pain$ ^broa ^pao_de_alho ^pan_de_ajo`;
var MISLEADING = `(fish|crab|rice|potato)_cake (flamm|pfann|zwiebel|reibe|leb)kuchen bolo_do_caco
arroz_(doce|con_leche) riz_au_lait sticky_rice (ginger|root)_beer (iced?|bubble)_(tea|coffee|latte)
eau_de_vie pain_aux? (russian|potato|octopus|egg)_salad (kartoffel|wurst|nudel)salat cerveza_de_jengibre
salada_(russa|de_polvo) banana_bread kimchi_pancake burrito_bowl doner_(plate|teller) pizzabro*`;
var ANIMAL = /cod|sardines|fish|octopus|prawns|mussels|chicken|steak|sausage|paella|ramen|sushi|poke|caldo|sandwich|skewers/;
var patternOf = (words) => {
	const all = words.split(/\s/).map((word) => word.replace(/\$?$/, "(?:e?s|e|n)?\\b$&"));
	return new RegExp(`\\b(?:${all.join("|").replaceAll("*", "\\w*").replaceAll("_", " ")})`);
};
var finder = (table) => {
	const rows = table.split("\n").map((line) => {
		const [name, words = ""] = line.split(": ");
		return {
			name,
			pattern: patternOf(words)
		};
	});
	return (words) => rows.find(({ pattern }) => pattern.test(words))?.name;
};
var [kindOf, foodOf, misleading] = [
	finder(KINDS$3),
	finder(FOODS),
	patternOf(MISLEADING)
];
var wordsOf$1 = (title) => title.toLowerCase().normalize("NFD").replace(/\p{M}/gu, "").replaceAll("ß", "ss").replace(/\d[\d.,]*\s?([cm]?l\b|k?g\b|x\b|pcs\b)?/g, " ").replace(/[,(].*/, "").replace(/[&+]/g, " and ").replace(/\P{L}+/gu, " ").trim();
var EXTRAS = / (with|without|in|on|of|mit|ohne|auf|co[mn]|sem|sin|e[mn]|avec|sans|a[lou]?|aux) .*/;
var AND = / (and|und|e|y|et) /;
var CATEGORIES = /^(pizza|burger|sandwich|wrap|tacos|sushi|soup|salad|pasta|curry|ice|beer|cocktail)$/;
var drawingOf = (title, { category = "", isVegetarian } = {}) => {
	const words = wordsOf$1(title);
	const dish = words.replace(EXTRAS, "");
	if (misleading.test(words) || /\b(\w*sauce|\w*sosse|molho|salsa|dip)\b/.test(dish)) return void 0;
	const [first = "", second] = dish.split(AND);
	const group = /^\p{L}+$/u.test(category) ? kindOf(wordsOf$1(category))?.match(CATEGORIES)?.[0] : void 0;
	const last = second && kindOf(dish)?.match(/pizza|burger|sandwich|wrap|soup/)?.[0];
	const name = kindOf(first) ?? last ?? group ?? (second ? void 0 : foodOf(dish));
	return (isVegetarian || /\b(vegan|veget[ae]ri|veggie|tofu|seitan)/.test(words)) && ANIMAL.test(name ?? "") ? void 0 : name;
};
// src/customer/menu/dish-picture.tsx
var DishPicture = ({ photo, title, size, always, ...hints }) => {
	const drawing = drawingOf(title, hints) ?? (always ? "cloche" : void 0);
	return a(Picture, {
		...photoOf(photo),
		drawing,
		size
	});
};
// src/core/api/polling.ts
var POLL_MS = 15e3;
var usePolling = (isWanted, load) => {
	const newest = _(load);
	newest.current = load;
	y$1(() => {
		if (!isWanted) return;
		const poll = () => document.hidden || newest.current();
		const timer = setInterval(poll, POLL_MS);
		document.addEventListener("visibilitychange", poll);
		return () => {
			clearInterval(timer);
			document.removeEventListener("visibilitychange", poll);
		};
	}, [isWanted]);
};
// src/core/texts/availability/index.ts
var t$8 = speakLoaded("availability");
// src/customer/slots.ts
var useSlots = (id, isWanted, days) => {
	const { door, fulfilment } = wish();
	const query = {
		fulfilment,
		days,
		...fulfilment === "delivery" && door?.point
	};
	const name = `slots/${id}/${JSON.stringify(query)}`;
	const slots = contentOf(name);
	const load = () => slots.load(() => answer("GET /v1/restaurants/{id}/slots", {
		path: { id },
		query
	}));
	y$1(() => {
		if (isWanted) load();
	}, [name, isWanted]);
	usePolling(isWanted, load);
	return (slots.value?.days.flatMap((one) => one.slots.map(({ from }) => from)))?.filter((from) => Date.parse(from) > now());
};
// src/customer/shortage.tsx
var DAYS$1 = 3;
var shortageWords = ({ why }) => why === "nobody" && wish().at ? t$8("nobody_then") : t$8.find(why) ?? t$8("nobody");
var ShortageNotice = ({ id, shortage, hasPickup, slots }) => {
	const { why, refused } = shortage;
	const isLaterBetter = !slots && why !== "busy" && why !== "too_large";
	const usual = useSlots(id, isLaterBetter, DAYS$1);
	const later = (isLaterBetter ? usual : slots)?.find((from) => from > (wish().at ?? ""));
	return a("div", {
		class: "card stack notice shortage",
		role: "status",
		children: [
			a("p", {
				class: "strong",
				children: [
					a(Icon, { name: "bike" }),
					" ",
					shortageWords(shortage)
				]
			}),
			why === "too_large" && a("p", { children: t$8("split") }),
			why !== "busy" && a("p", { children: t$8(refused ? "updates" : "may_wait") }),
			a("div", {
				class: "side wrap",
				children: [hasPickup && a(Button, {
					onPress: () => wishFor({ fulfilment: "pickup" }),
					children: t$12("pick_up")
				}), later && a(Button, {
					onPress: () => wishFor({ at: later }),
					children: t$8("deliver_at", {
						day: day(later),
						time: time(later)
					})
				})]
			})
		]
	});
};
var ListShortage = ({ of, name, read }) => {
	const open = of.filter((one) => one.open);
	const short = open.filter((one) => one.courier_shortage);
	usePolling(short.length > 0, () => contentOf(name).load(read));
	const best = short.find((one) => !lacksCourier(one)) ?? short[0];
	if (!best?.courier_shortage || short.length < open.length) return null;
	return a(ShortageNotice, {
		id: best.restaurant_id,
		shortage: best.courier_shortage,
		hasPickup: true
	});
};
// src/customer/find/no-match.tsx
var NoMatch = () => a(Empty, {
	icon: "settings",
	title: t$12("nobody_like_this"),
	action: isFiltered() && a(Button, {
		onPress: clearFilters,
		children: t$12("no_filters")
	}),
	children: avoided().allergens.length > 0 && t$12("only_stated")
});
// src/customer/find/found.tsx
var LIMIT$1 = 20;
var MOST_ELSEWHERE = 3;
var Found = ({ words, point }) => {
	const query = {
		q: words,
		...queryAt(point),
		limit: LIMIT$1
	};
	const name = `search/${JSON.stringify(query)}`;
	const next = (cursor) => call("GET /v1/search", { query: {
		...query,
		cursor
	} });
	const read = () => answer("GET /v1/search", { query });
	return a(Shown, {
		name,
		read,
		children: (found) => {
			const all = [...found.restaurants, ...found.dishes.map((dish) => dish.restaurant)];
			return a($, { children: [a(ListShortage, {
				of: all,
				name,
				read
			}), a(Results, {
				words,
				point,
				found,
				next
			}, `${all.some(lacksCourier)}`)] });
		}
	}, name);
};
var Samples = ({ words, point, otherwise }) => {
	const query = {
		q: words,
		...queryAt(point),
		sample: true,
		limit: LIMIT$1
	};
	const read = () => answer("GET /v1/search", { query });
	const found = useContent(`search/${JSON.stringify(query)}`, read).value;
	if (!found?.restaurants.length) return a($, { children: otherwise });
	return a(RestaurantList, {
		title: t$12("no_orders_yet"),
		of: found.restaurants
	});
};
var keepAllergens = ({ without = [] }) => {
	const { allergens } = avoided();
	const added = without.filter((one) => !allergens.includes(one));
	if (added.length === 0) return;
	avoid({ allergens: [...allergens, ...added] });
	toast({ text: t$9("allergens_kept", { allergens: list(allergenWords(added)) }) });
};
var Results = ({ words, point, found, next }) => {
	const more = useSignal([]);
	const all = [found, ...more.value];
	const restaurants = all.flatMap((page) => page.restaurants);
	const dishes = all.flatMap((page) => page.dishes);
	const cursor = all.at(-1)?.next_cursor;
	const elsewhere = found.understood ? [] : (found.elsewhere ?? []).slice(0, MOST_ELSEWHERE);
	const nothing = restaurants.length + dishes.length === 0 && a(Nothing, {
		words,
		elsewhere,
		hasWishes: Boolean(found.understood)
	});
	const onOpen = () => keepAllergens(found);
	const load = async (from) => {
		more.value = [...more.value, await next(from)];
	};
	return a($, { children: [
		a(Hints, { found }),
		a("div", {
			class: dishes.length > 0 ? "shelf" : void 0,
			hidden: restaurants.length === 0,
			children: a(RestaurantList, {
				title: t$10("restaurants"),
				of: restaurants,
				onOpen
			})
		}),
		a(Dishes$1, {
			title: t$10("dishes"),
			of: dishes,
			onOpen
		}),
		a(Dishes$1, {
			title: t$10("similar_dishes"),
			of: all.flatMap((page) => page.similar_dishes ?? []),
			onOpen
		}),
		cursor && a(Button, {
			onPress: () => load(cursor),
			children: t$10("more_results")
		}),
		blocksSamples() ? a(Samples, {
			words,
			point,
			otherwise: nothing
		}) : nothing
	] });
};
var Hints = ({ found }) => {
	const { did_you_mean: other, understood, cuisine, left_out: left } = found;
	return a($, { children: [
		other && a("p", { children: t$10.parts("did_you_mean", { words: a("a", {
			href: pages.to("find", {}, { q: other }),
			children: a("bdi", { children: other })
		}) }) }),
		understood && a("p", {
			class: "soft",
			children: t$10("understood", { words: understood })
		}),
		cuisine && a("p", {
			class: "soft",
			children: t$10("only_cuisine", { cuisine: cuisineName(cuisine) })
		}),
		!cuisine && left.length > 0 && a("p", {
			class: "soft",
			children: t$10("left_out", { words: left.join(" ") })
		})
	] });
};
var Nothing = ({ words, elsewhere, hasWishes }) => {
	if (isFiltered() || countChosen() > 0) return a(NoMatch, {});
	if (elsewhere.length > 0 && wish().fulfilment === "delivery") {
		const pickUp = () => wishFor({ fulfilment: "pickup" });
		const action = a(Button, {
			onPress: pickUp,
			children: t$12("pick_up")
		});
		return a(Empty, {
			icon: "map",
			title: t$10("nothing_found", { words }),
			action,
			children: t$10("elsewhere", { names: list(elsewhere.map(({ name }) => name)) })
		});
	}
	const action = a(Button, {
		onPress: () => pages.go(pages.to("find")),
		children: t$10("show_all")
	});
	return a(Empty, {
		icon: "search",
		title: t$10("nothing_found", { words }),
		action,
		children: [
			t$10("nothing_found_hint"),
			" ",
			hasWishes && t$12("only_stated")
		]
	});
};
var Dishes$1 = ({ title: heading, of, onOpen }) => of.length === 0 ? null : a("section", {
	class: "stack",
	children: [a("h2", { children: heading }), a("ul", {
		class: "restaurants found",
		children: of.map(({ dish_id: dish, title, price, picture, restaurant, more }) => a("li", { children: a("a", {
			class: restaurant.open ? "restaurant" : "restaurant shut",
			href: pages.to("menu", { id: restaurant.restaurant_id }, { dish }),
			onClick: onOpen,
			onAuxClick: onOpen,
			children: [a("span", {
				class: "grow",
				children: [
					a("bdi", {
						class: "title",
						children: title
					}),
					a("b", {
						class: "number",
						children: money(price)
					}),
					" ",
					more > 0 && a("span", {
						class: "soft small",
						children: t$10("more_dishes", { count: more })
					}),
					a("bdi", {
						class: "said soft",
						children: restaurant.name
					}),
					a(Facts$1, { of: restaurant })
				]
			}), a(DishPicture, {
				photo: picture,
				title,
				size: "large"
			})]
		}) }, dish))
	})]
});
// src/customer/find/liked.tsx
var read$2 = async (ids, point) => {
	const asked = ids.map((id) => call("GET /v1/restaurants/{id}", {
		path: { id },
		query: point
	}));
	return {
		value: (await Promise.allSettled(asked)).flatMap((one) => one.status === "fulfilled" ? [one.value] : []),
		status: 200,
		replayed: false
	};
};
var Liked = ({ point }) => {
	y$1(() => {
		loadFavourites();
	}, []);
	const known = favourites().value;
	if (!known) return a(Skeleton, {});
	const ids = known.restaurant_ids.slice(-20).reverse();
	if (ids.length === 0) return a(Empty, {
		icon: "heart",
		title: t$12("none_liked"),
		children: t$12("none_liked_hint")
	});
	return a(Shown, {
		name: `liked/${point.lat},${point.lng}/${ids.join()}`,
		read: () => read$2(ids, point),
		children: (restaurants) => a(RestaurantList, { of: restaurants })
	}, ids.join());
};
// src/customer/find/nobody-open.tsx
var NobodyOpen = ({ point, closed }) => {
	if (closed.length > 0) return a(AllClosed, { of: closed });
	if (isFiltered() || countChosen() > 0) return a(NoMatch, {});
	const query = {
		...city().value?.centre ?? point,
		...onlyOrderable(),
		fulfilment: "pickup",
		limit: 1
	};
	return a(Shown, {
		name: "restaurants/any",
		read: () => answer("GET /v1/restaurants", { query }),
		children: ({ data }) => data.length > 0 ? a(OutOfReach, {}) : a(NoRestaurants, {})
	});
};
var AllClosed = ({ of }) => {
	const at = Math.min(...of.flatMap(({ next_open: next }) => next ? Date.parse(next) : []));
	return a("div", {
		class: "card notice",
		role: "status",
		children: [a("p", {
			class: "strong",
			children: t$9("all_closed")
		}), a("p", { children: Number.isFinite(at) ? t$9("all_closed_hint", {
			day: day(at),
			time: time(at)
		}) : t$9("come_back") })]
	});
};
var OutOfReach = () => {
	const { door, fulfilment } = wish();
	if (!door) return a(Empty, {
		icon: "place",
		title: t$9("address_first")
	});
	if (fulfilment === "pickup") return a(Empty, {
		icon: "map",
		title: t$9("no_pickup_here")
	});
	const pickUp = a(Button, {
		onPress: () => wishFor({ fulfilment: "pickup" }),
		children: t$12("pick_up")
	});
	return a(Empty, {
		icon: "map",
		title: t$12("nobody_here"),
		action: pickUp,
		children: t$12("nobody_here_hint")
	});
};
var NoRestaurants = () => a(Empty, {
	icon: "pot",
	title: t$9("no_restaurants"),
	action: a("a", {
		href: inCity("/kitchen/"),
		children: t$9("register")
	}),
	children: t$9("come_back")
});
// src/customer/find/times.tsx
var Times = ({ possible, value, onChange }) => {
	const id = j();
	const chosen = value && possible.includes(value) ? value : possible[0];
	const days = new Map();
	for (const at of possible) if (!days.has(date(at))) days.set(date(at), at);
	const chosenDay = chosen && date(chosen);
	return a("div", {
		class: "times stack",
		children: [a(OneOf, {
			chips: true,
			bare: true,
			label: t$12("day"),
			value: chosenDay,
			options: [...days].map(([value, first]) => ({
				value,
				text: day(first)
			})),
			onChange: (name) => onChange(days.get(name) ?? name)
		}), a("div", {
			class: "field",
			children: [a("label", {
				class: "name",
				for: id,
				children: t$12("time")
			}), a("div", {
				class: "box",
				children: [a(Icon, { name: "clock" }), a("select", {
					id,
					value: chosen,
					onChange: ({ currentTarget }) => onChange(currentTarget.value),
					children: possible.filter((at) => date(at) === chosenDay).map((at) => a("option", {
						value: at,
						children: time(at)
					}, at))
				})]
			})]
		})]
	});
};
// src/customer/find/where.tsx
var HALF_HOUR_MS = 18e5;
var DAYS_MS = 5184e5;
var halfHours = () => {
	const first = Math.ceil((now() + HALF_HOUR_MS) / HALF_HOUR_MS) * HALF_HOUR_MS;
	return Array.from({ length: Math.floor(DAYS_MS / HALF_HOUR_MS) }, (_, at) => new Date(first + at * HALF_HOUR_MS).toISOString());
};
var When = () => {
	const { at } = wish();
	const halves = useSignal(halfHours()).value;
	const possible = at && !halves.includes(at) ? [...halves, at].sort((a, b) => a.localeCompare(b)) : halves;
	return a("div", {
		class: "stack",
		children: [a(OneOf, {
			chips: true,
			label: t$12("when"),
			value: at ? "later" : "soon",
			options: [{
				value: "soon",
				text: t$12("soon")
			}, {
				value: "later",
				text: t$12("later")
			}],
			onChange: (value) => wishFor({ at: value === "soon" ? void 0 : possible[0] })
		}), at && a(Times, {
			possible,
			value: at,
			onChange: (chosen) => wishFor({ at: chosen })
		})]
	});
};
var Where = ({ done, onClose }) => {
	const choose = (door) => {
		wishFor({ door });
		onClose();
	};
	return a(Sheet, {
		title: t$12("where_and_when"),
		onClose,
		foot: a(Button, {
			kind: "main",
			wide: true,
			large: true,
			onPress: onClose,
			children: done
		}),
		children: [
			a(OneOf, {
				chips: true,
				bare: true,
				label: t$12("way"),
				value: wish().fulfilment,
				options: [{
					value: "delivery",
					text: t$12("delivery")
				}, {
					value: "pickup",
					text: t$12("pickup")
				}],
				onChange: (fulfilment) => wishFor({ fulfilment })
			}),
			a(CitySwitch, {}),
			a(PlaceSearch, { onChoose: choose }),
			a(Doors, { onChoose: choose }),
			a(When, {})
		]
	});
};
// src/customer/find/without-map.tsx
var WithoutMap = ({ street, onChoose }) => {
	const point = city().value?.centre;
	if (!point) return null;
	const door = {
		street,
		point,
		lacksNumber: !/\d/.test(street),
		note: t$9("no_position_note")
	};
	return a($, { children: [a(Button, {
		onPress: () => onChoose(door),
		children: t$9("no_position")
	}), a("p", {
		class: "soft small",
		children: t$9("no_position_hint")
	})] });
};
// src/core/texts/customer-me/index.ts
var t$7 = speakLoaded("customer-me");
// src/customer/me/addresses.tsx
var NAME$5 = "addresses";
var read$1 = () => answer("GET /v1/me/addresses");
var load$1 = () => contentOf(NAME$5).refresh(read$1);
var AddressesPage = () => {
	const open = useSignal();
	const close = () => {
		open.value = void 0;
	};
	const add = a(Button, {
		kind: "main",
		icon: "add",
		onPress: () => {
			open.value = "new";
		},
		children: t$7("add_address")
	});
	return a("div", {
		class: "column stack",
		children: [a(Shown, {
			name: NAME$5,
			read: read$1,
			children: ({ addresses }) => addresses.length === 0 ? a(Empty, {
				icon: "home",
				title: t$7("no_addresses"),
				action: add,
				children: t$7("no_addresses_hint")
			}) : a($, { children: [a(Rows, { children: addresses.map(doorOf).map((door) => a(Row, {
				picture: a(Icon, { name: "home" }),
				title: a("bdi", { children: door.label ?? door.street }),
				detail: a("bdi", { children: door.label ? door.street : door.note }),
				onPress: () => {
					open.value = door;
				}
			}, door.address_id)) }), add] })
		}), open.value && a(Edit, {
			door: open.value === "new" ? void 0 : open.value,
			onClose: close
		})]
	});
};
var Place = ({ of, unit }) => {
	const choose = (door) => {
		of.value = door;
		unit.value = door?.unit ?? "";
	};
	if (!of.value) return a(PlaceSearch, { onChoose: choose });
	return a("div", {
		class: "side",
		children: [a("p", {
			class: "grow",
			children: [
				a(Icon, { name: "place" }),
				" ",
				a("bdi", {
					class: "strong",
					children: of.value.street
				})
			]
		}), a(Button, {
			kind: "quiet",
			onPress: () => choose(void 0),
			children: t$7("change")
		})]
	});
};
var Edit = ({ door, onClose }) => {
	const place = useSignal(door);
	const label = useText(door?.label ?? "");
	const unit = useText();
	const note = useText(door?.note ?? "");
	const problem = useSignal();
	const { value } = place;
	const id = door?.address_id;
	const isWhole = value && !(value.lacksNumber && !unit.value.trim());
	const save = async () => {
		if (!value) return;
		const body = {
			label: label.value.trim() || void 0,
			lines: doorLines({
				...value,
				unit: unit.value
			}),
			point: value.point,
			door_note: note.value.trim() || void 0
		};
		await finish(id ? call("PUT /v1/me/addresses/{id}", {
			path: { id },
			body
		}) : call("POST /v1/me/addresses", { body }));
	};
	const finish = async (done) => {
		try {
			await done;
			await load$1();
			onClose();
		} catch (error) {
			problem.value = explain(error);
		}
	};
	return a(Sheet, {
		title: door ? t$7("change_address") : t$7("add_address"),
		onClose,
		foot: a($, { children: [id && a(Button, {
			kind: "bad",
			onPress: () => finish(call("DELETE /v1/me/addresses/{id}", { path: { id } })),
			children: t$7("delete")
		}), a(Button, {
			kind: "main",
			wide: true,
			disabled: !isWhole,
			onPress: save,
			children: t$7("save")
		})] }),
		children: [
			a(Place, {
				of: place,
				unit
			}),
			value && !value.address_id && a(Field, {
				label: value.lacksNumber ? t$7("number_and_floor") : t$7("floor"),
				optional: !value.lacksNumber,
				value: unit,
				problem: problem.value?.fields["/lines"]
			}),
			a(Field, {
				label: t$7("address_name"),
				optional: true,
				placeholder: t$7("address_names"),
				value: label,
				problem: problem.value?.fields["/label"]
			}),
			a(Field, {
				label: t$7("door_note"),
				optional: true,
				value: note,
				problem: problem.value?.fields["/door_note"],
				maxLength: 300
			}),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: problem.value.text
			})
		]
	});
};
// src/core/texts/customer-order/index.ts
var t$6 = speakLoaded("customer-order");
// src/customer/pay/cards.ts
var NAME$4 = "cards";
var names = () => {
	const kept = small.read(NAME$4);
	return kept && kept.account === account.peek() ? kept.of : {};
};
var saveCard = async (card, key) => {
	const saved = await call("POST /v1/me/payment-methods", {
		body: card,
		key
	});
	const of = {
		...names(),
		[saved.payment_method_id]: card.token
	};
	small.write(NAME$4, {
		account: account.peek() ?? "",
		of
	});
	return saved;
};
var LATER = "card-to-save";
var saveWhenPaid = (order_id, card) => {
	if (card) small.write(LATER, {
		order_id,
		card
	});
	else small.forget(LATER);
};
var savePaidCard = async (order_id) => {
	const later = small.read(LATER);
	if (later?.order_id !== order_id) return;
	small.forget(LATER);
	await saveCard({
		...later.card,
		default: true
	}, `card-${order_id}`).catch(() => void 0);
};
var preferCard = async ({ payment_method_id: id, default: isDefault }) => {
	if (!isDefault) await call("PUT /v1/me/payment-methods/{id}/default", { path: { id } });
};
var paymentOf = (means) => {
	if (means.kind === "cash") return { method: "cash" };
	if (means.kind === "new") {
		const { method, token } = means.card;
		return means.keep ? {
			method,
			token
		} : {
			method,
			token,
			save_card: false
		};
	}
	const token = names()[means.card.payment_method_id];
	return token ? {
		method: means.card.method,
		token
	} : void 0;
};
var TEST_CARDS = {
	accepted: {
		method: "card",
		token: "tok_visa",
		brand: "visa",
		last_four: "4242"
	},
	confirmed: {
		method: "card",
		token: "tok_3ds",
		brand: "visa",
		last_four: "3184"
	},
	declined: {
		method: "card",
		token: "tok_declined",
		brand: "visa",
		last_four: "0002"
	}
};
var testCardsOf = (gateway) => gateway === "sandbox" ? [
	"accepted",
	"confirmed",
	"declined"
] : ["accepted", "declined"];
// src/customer/pay/stripe.ts
var SCRIPT = `https://js.stripe.com/endive/stripe.js`;
var SECRET = "stripe:";
var hasPolicy = false;
var letStripeIn = ({ trustedTypes }) => {
	const createScriptURL = (url) => {
		const { origin } = new URL(url, location.href);
		if (/^https:\/\/([\w-]+\.)?js\.stripe\.com$/.test(origin)) return url;
		throw new Error(`${url} is no script of Stripe's`);
	};
	if (!hasPolicy) trustedTypes?.createPolicy("default", { createScriptURL });
	hasPolicy = true;
};
var load = async (key) => {
	const page = window;
	letStripeIn(page);
	await new Promise((resolve, reject) => {
		const script = document.createElement("script");
		script.src = SCRIPT;
		script.onload = resolve;
		script.onerror = () => reject(new Error(`${SCRIPT} cannot be loaded`));
		document.head.append(script);
	});
	if (!page.Stripe) throw new Error(`${SCRIPT} is not what it was`);
	return page.Stripe(key);
};
var loading;
var stripe = (key) => {
	loading ??= load(key).catch((error) => {
		loading = void 0;
		throw error;
	});
	return loading;
};
var showCardForm = async (key, host, locale) => {
	const { color, fontSize } = getComputedStyle(host);
	const look = {
		hidePostalCode: true,
		disableLink: true,
		style: { base: {
			color,
			fontSize,
			iconColor: color
		} }
	};
	const element = (await stripe(key)).elements({ locale }).create("card", look);
	element.mount(host);
	return element;
};
var readCard = async (key, card) => {
	const { paymentMethod, error } = await (await stripe(key)).createPaymentMethod({
		type: "card",
		card
	});
	if (!paymentMethod) return error?.message ?? "";
	const { id, card: shown } = paymentMethod;
	return {
		method: "card",
		token: id,
		brand: shown?.brand,
		last_four: shown?.last4
	};
};
var isConfirmedHere = (url) => url.startsWith(SECRET);
var confirmPayment = async (key, url) => {
	const clientSecret = url.slice(7);
	const { error } = await (await stripe(key)).handleNextAction({ clientSecret });
	return error && (error.message ?? "");
};
// src/customer/pay/means.tsx
var cards = () => contentOf("cards");
var loadCards = () => cards().refresh(() => answer("GET /v1/me/payment-methods"));
var cardName = ({ brand, last_four: four, method }) => {
	const name = brand ? brand.slice(0, 1).toUpperCase() + brand.slice(1) : t$6(method ?? "card");
	return four ? `${name} ·· ${four}` : name;
};
var takesCards = () => city().value?.payment.gateway !== "none";
var usable = ({ named }) => (cards().value?.payment_methods ?? []).filter((card) => takesCards() && (!named || paymentOf({
	kind: "saved",
	card
}) !== void 0));
var choiceOf = (wallet) => {
	const saved = usable(wallet);
	const own = saved.find((card) => card.default) ?? saved[0];
	if (wallet.choice.value) return wallet.choice.value;
	if (!takesCards()) return "cash";
	if (own) return `saved:${own.payment_method_id}`;
	return city().value?.payment.gateway === "stripe" ? "card" : "test:accepted";
};
var readMeans = async (wallet) => {
	const choice = choiceOf(wallet);
	wallet.problem.value = void 0;
	if (choice === "cash") return { kind: "cash" };
	const keep = wallet.keep.value;
	if (choice === "card") {
		const form = wallet.form.current;
		const key = city().value?.payment.public_key ?? "";
		const card = form ? await readCard(key, form) : t$6("card_form_missing");
		if (typeof card !== "string") return {
			kind: "new",
			card,
			keep
		};
		wallet.problem.value = card || t$6("card_form_missing");
		return;
	}
	const [kind, name = ""] = choice.split(":");
	if (kind === "test") return {
		kind: "new",
		card: TEST_CARDS[name],
		keep
	};
	if (!cards().value) await loadCards();
	const card = usable(wallet).find((one) => one.payment_method_id === name);
	return card && {
		kind: "saved",
		card
	};
};
var useWallet = (how = {}) => {
	const choice = useSignal();
	const keep = useSignal(false);
	const problem = useSignal();
	const form = _(null);
	y$1(() => {
		if (account.value) loadCards();
	}, [account.value]);
	const whole = {
		choice,
		keep,
		problem,
		form,
		cash: false,
		named: false,
		...how,
		ready: () => readMeans(whole)
	};
	return whole;
};
var optionsOf = (wallet) => {
	const gateway = city().value?.payment.gateway ?? "embedded";
	const options = usable(wallet).map((card) => ({
		value: `saved:${card.payment_method_id}`,
		text: cardName(card)
	}));
	if (gateway === "stripe") options.push({
		value: "card",
		text: t$6(options.length > 0 ? "new_card" : "card")
	});
	else if (takesCards()) for (const name of testCardsOf(gateway)) options.push({
		value: `test:${name}`,
		text: t$6(`test_${name}`),
		detail: cardName(TEST_CARDS[name])
	});
	if (wallet.cash && !city().value?.payment.no_cash) options.push({
		value: "cash",
		text: t$6("cash")
	});
	return options;
};
var hasNoWay = (wallet) => optionsOf(wallet).length === 0;
var isChoiceGone = (wallet) => Boolean(city().value && cards().value) && !optionsOf(wallet).some(({ value }) => value === choiceOf(wallet));
var Ways = ({ wallet }) => {
	const gateway = city().value?.payment.gateway;
	const choice = choiceOf(wallet);
	const isNew = takesCards() && (choice === "card" || choice.startsWith("test:"));
	return a("div", {
		class: "stack",
		children: [
			gateway !== "stripe" && a("p", {
				class: "soft small",
				children: t$6(takesCards() ? "test_city" : "cash_only")
			}),
			a(OneOf, {
				bare: true,
				label: t$6("pay_with"),
				value: choice,
				options: optionsOf(wallet),
				onChange: (value) => {
					wallet.choice.value = value;
					wallet.problem.value = void 0;
				}
			}),
			isNew && choice === "card" && a(CardForm, { wallet }),
			isNew && a(Switch, {
				label: t$6("keep_card"),
				on: wallet.keep.value,
				onChange: (on) => {
					wallet.keep.value = on;
				}
			}),
			a(Wrong, { words: wallet.problem })
		]
	});
};
var Wrong = ({ words }) => words.value ? a("p", {
	class: "problem",
	role: "alert",
	children: [a(Icon, { name: "alert" }), words.value]
}) : null;
var CardForm = ({ wallet }) => {
	const host = _(null);
	const key = city().value?.payment.public_key;
	y$1(() => {
		let isGone = false;
		const show = async () => {
			if (!(host.current && key)) throw new Error("the city has no public key");
			const form = await showCardForm(key, host.current, language.peek());
			if (isGone) return form.destroy();
			wallet.form.current = form;
			form.on("change", ({ error }) => {
				wallet.problem.value = error?.message;
			});
		};
		show().catch(() => {
			wallet.problem.value = t$6("card_form_missing");
		});
		return () => {
			isGone = true;
			wallet.form.current?.destroy();
			wallet.form.current = null;
		};
	}, [key]);
	return a("div", {
		ref: host,
		class: "box card-form"
	});
};
// src/customer/me/cards.tsx
var CardsPage = () => {
	const open = useSignal();
	return a("div", {
		class: "column stack",
		children: [a(Shown, {
			name: "cards",
			read: () => answer("GET /v1/me/payment-methods"),
			children: ({ payment_methods: all }) => all.length === 0 ? a(Empty, {
				icon: "card",
				title: t$7("no_cards"),
				children: t$7("no_cards_hint")
			}) : a(Rows, { children: all.map((card) => a(Row, {
				title: cardName(card),
				end: card.default ? a(Badge, {
					kind: "good",
					children: t$7("used_first")
				}) : void 0,
				onPress: () => {
					open.value = card;
				}
			}, card.payment_method_id)) })
		}), open.value && a(CardSheet, {
			card: open.value,
			onClose: () => {
				open.value = void 0;
			}
		})]
	});
};
var CardSheet = ({ card, onClose }) => {
	const problem = useSignal();
	const path = { id: card.payment_method_id };
	const change = async (done) => {
		try {
			await done;
			await loadCards();
			onClose();
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	return a(Sheet, {
		title: cardName(card),
		onClose,
		foot: a($, { children: [a(Button, {
			kind: "bad",
			wide: true,
			onPress: () => change(call("DELETE /v1/me/payment-methods/{id}", { path })),
			children: t$7("delete")
		}), !card.default && a(Button, {
			kind: "main",
			wide: true,
			onPress: () => change(call("PUT /v1/me/payment-methods/{id}/default", { path })),
			children: t$7("use_first")
		})] }),
		children: [a("p", {
			class: "soft",
			children: t$7("card_hint")
		}), problem.value && a("p", {
			class: "problem",
			role: "alert",
			children: problem.value
		})]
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
// src/screens/city-names.ts
var cityNames = (cities) => list(cities.map(({ number }) => cityName(number)));
// src/customer/me/join-pages.ts
var timeOf = (order) => order ? Date.parse(order.placed_at) : 0;
var joinPages = (lists) => {
	const endOf = (list) => timeOf(list?.orders.at(-1));
	const [shortest] = lists.filter(({ next }) => next).sort((a, b) => endOf(b) - endOf(a));
	return {
		orders: lists.flatMap((list) => list.orders).filter((order) => !isOver(order) || timeOf(order) >= endOf(shortest)).sort((a, b) => timeOf(b) - timeOf(a)),
		shortest
	};
};
// src/customer/me/city-orders.ts
var LIMIT = 20;
var ordersIn = (city) => contentOf(`orders-in/${city}`);
var loadOrdersIn = (city) => ordersIn(city).load(async () => {
	const page = await callIn(city, "GET /v1/orders", { query: { limit: LIMIT } });
	const { time_zone, currency, decimals } = await callIn(city, "GET /v1/city");
	return {
		value: {
			...page,
			time_zone,
			currency,
			decimals
		},
		status: 200,
		replayed: false
	};
});
var zoneOf = (order_id) => {
	const city = otherCity(cityOfId(order_id));
	return city ? ordersIn(city).value?.time_zone : void 0;
};
var hasOpenOrderElsewhere = async () => {
	const others = knownCities().filter((city) => otherCity(city));
	await Promise.all(others.map(loadOrdersIn));
	return others.map(ordersIn).some(({ value, error }) => !error && !value?.data.every(isOver));
};
var useAllOrders = () => {
	const others = knownCities().filter((city) => otherCity(city));
	y$1(() => void learnHome(), []);
	y$1(() => void others.map(loadOrdersIn), [others.join()]);
	const older = useSignal({});
	for (const { value } of others.map(ordersIn)) if (value) otherDecimals.set(value.currency, value.decimals);
	const { orders, shortest } = joinPages([0, ...others].map((city) => {
		const { value, error } = city ? ordersIn(city) : ownOrders();
		const pages = value ? [value, ...older.value[city] ?? []] : [];
		const next = error ? void 0 : pages.at(-1)?.next_cursor ?? void 0;
		return {
			city,
			orders: pages.flatMap(({ data }) => data),
			next
		};
	}));
	const loadOlder = async ({ city, next: cursor }) => {
		const asked = { query: {
			limit: LIMIT,
			cursor
		} };
		const page = await (city ? callIn(city, "GET /v1/orders", asked).catch(() => loadOrdersIn(city)) : call("GET /v1/orders", asked));
		if (page) older.value = {
			...older.value,
			[city]: [...older.value[city] ?? [], page]
		};
	};
	return {
		orders,
		failed: others.flatMap((city) => {
			const { error } = ordersIn(city);
			const needsLogin = isRefused(error, "link_needed") || isLoginRefused(error);
			return error ? [{
				city,
				error,
				needsLogin
			}] : [];
		}),
		isLoading: others.map(ordersIn).some(({ value, error }) => !(value || error)),
		loadOlder: shortest && (() => loadOlder(shortest))
	};
};
// src/customer/me/data.tsx
var pendingIn = y("");
var DataPage = () => {
	const isLeaving = useSignal(false);
	const problem = useSignal();
	y$1(() => void learnHome(), []);
	const take = async () => {
		problem.value = void 0;
		try {
			const archive = await call("POST /v1/me/export", { city: guest.value?.city });
			saveFile("my-data.json", JSON.stringify(archive, null, 2));
			if (archive.missing?.length) problem.value = t$11("export_missing", { cities: cityNames(archive.missing) });
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	if (pendingIn.value && !user()) return a(Empty, {
		icon: "clock",
		title: t$7("left"),
		children: t$11("erasure_pending", { cities: pendingIn.value })
	});
	return a("div", {
		class: "column stack",
		children: [
			a("section", {
				class: "card stack",
				children: [
					a("h2", { children: t$7("export") }),
					a("p", {
						class: "soft",
						children: t$7("export_hint")
					}),
					a(Button, {
						icon: "receipt",
						onPress: take,
						children: t$7("download")
					}),
					problem.value && a("p", {
						class: "problem",
						role: "alert",
						children: problem.value
					})
				]
			}),
			a("section", {
				class: "card stack",
				children: [
					a("h2", { children: t$7("leave") }),
					a("p", {
						class: "soft",
						children: t$7("leave_hint")
					}),
					a(Button, {
						kind: "bad",
						onPress: () => {
							isLeaving.value = true;
						},
						children: t$7("leave")
					})
				]
			}),
			isLeaving.value && a(Leave, { onClose: () => {
				isLeaving.value = false;
			} })
		]
	});
};
var useLeaving = () => {
	const way = useSignal("password");
	const secret = useText();
	const problem$1 = useSignal();
	const drawn = _(void 0);
	const contact = user()?.contact ?? "";
	const isByCode = way.value === "code";
	const attempt = async (act) => {
		problem$1.value = void 0;
		try {
			await act();
		} catch (error) {
			problem$1.value = isRefused(error, "credentials_wrong") ? t$7("password_wrong") : explain(error).text;
		}
	};
	const sendIt = () => attempt(async () => {
		await loadOrders();
		if (openOrders().length > 0 || await hasOpenOrderElsewhere()) {
			problem$1.value = problem("orders_open");
			return;
		}
		await call("POST /v1/otp", {
			body: {
				login: contact,
				purpose: "reset"
			},
			anonymous: true
		});
		secret.value = "";
		way.value = "code";
	});
	const forgot = () => attempt(() => sendCode(contact, "reset").then(askForCode));
	const leave = () => attempt(async () => {
		if (isByCode && !drawn.current) {
			const password = drawKey();
			await resetPassword(contact, digitsOf(secret.value) ?? secret.value, password);
			drawn.current = password;
		}
		const { pending = [] } = await leaveForGood(drawn.current ?? secret.value);
		pendingIn.value = cityNames(pending);
		if (pendingIn.value) return;
		toast({ text: t$7("left") });
		pages.go(pages.to("find"));
	});
	return {
		contact,
		isByCode,
		secret,
		problem: problem$1,
		sendIt,
		forgot,
		leave
	};
};
var Leave = ({ onClose }) => {
	const { contact, isByCode, secret, problem, sendIt, forgot, leave } = useLeaving();
	const hasPassword = userHasPassword();
	return a(Sheet, {
		title: t$7("leave"),
		onClose,
		foot: a(Button, {
			kind: "bad",
			wide: true,
			large: true,
			disabled: !secret.value,
			onPress: leave,
			children: t$7("leave_now")
		}),
		children: [
			a("p", { children: [
				a(Icon, { name: "alert" }),
				" ",
				t$7("leave_what"),
				" ",
				hasCities() && t$11("in_all_cities")
			] }),
			isByCode ? a(Field, {
				label: t$7("code_sent", { contact }),
				inputMode: "numeric",
				autocomplete: "one-time-code",
				value: secret
			}, "code") : hasPassword ? a(Field, {
				label: t$7("password"),
				type: "password",
				autocomplete: "current-password",
				value: secret
			}, "password") : a("p", { children: t$7("leave_code", { contact }) }),
			hasPassword && !isByCode ? a(Button, {
				kind: "quiet",
				onPress: forgot,
				children: shared("forgot_password")
			}) : a(Button, {
				onPress: sendIt,
				children: shared(isByCode ? "send_again" : "send_code")
			}),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: problem.value
			})
		]
	});
};
// src/customer/me/device-name.ts
var BROWSERS = [
	["Edge", /Edg(e|A|iOS)?\//],
	["Opera", /OPR\//],
	["Samsung Internet", /SamsungBrowser\//],
	["Firefox", /Firefox\/|FxiOS\//],
	["Chrome", /Chrome\/|CriOS\//],
	["Safari", /Safari\//]
];
var SYSTEMS = [
	["iPhone", /iPhone/],
	["iPad", /iPad/],
	["Android", /Android/],
	["Windows", /Windows/],
	["Mac", /Macintosh/],
	["ChromeOS", /CrOS/],
	["Linux", /Linux/]
];
var deviceName = (agent) => {
	if (!agent.startsWith("Mozilla/")) return agent;
	return [BROWSERS, SYSTEMS].flatMap((names) => names.find(([, pattern]) => pattern.test(agent))?.[0] ?? []).join(" · ") || agent;
};
// src/customer/me/logins.tsx
var NAME$3 = "sessions";
var read = () => answer("GET /v1/me/sessions", { city: guest.value?.city });
var complain$1 = (error) => toast({
	text: explain(error).text,
	kind: "bad"
});
var LoginsPage = () => a("div", {
	class: "column stack",
	children: [a(Shown, {
		name: NAME$3,
		read,
		children: ({ sessions }) => a(Rows, { children: sessions.map((session) => a(Login, { session }, session.session_id)) })
	}), a(Button, {
		kind: "bad",
		wide: true,
		onPress: () => logOut("everywhere").catch(complain$1),
		children: t$7("log_out_everywhere")
	})]
});
var Login = ({ session }) => {
	const end = async () => {
		await call("DELETE /v1/me/sessions/{session_id}", {
			path: { session_id: session.session_id },
			city: guest.value?.city
		});
		await contentOf(NAME$3).refresh(read);
	};
	const isHere = session.this_login;
	return a(Row, {
		title: a("bdi", { children: session.device ? deviceName(session.device) : t$7("some_device") }),
		detail: t$7("seen", { ago: ago(session.seen_at ?? session.opened_at) }),
		end: isHere ? a(Badge, {
			kind: "good",
			children: t$7("this_device")
		}) : a(Button, {
			onPress: () => end().catch(complain$1),
			children: t$7("log_out")
		})
	});
};
// src/core/texts/account/index.ts
var t$5 = speakLoaded("account");
// src/core/texts/push/index.ts
var t$4 = speakLoaded("push");
// src/screens/push/card.tsx
var DISMISSED = "push-dismissed";
var DISMISSED_MS = 2592e6;
var textOf = (error) => error instanceof CallError ? explain(error).text : t$4("failed");
var PushCard = ({ state = pushState(), first }) => {
	const outcome = useSignal(first);
	const run = (act) => async () => {
		outcome.value = void 0;
		await act().catch((error) => {
			outcome.value = {
				text: textOf(error),
				isBad: true
			};
		});
	};
	const test = async () => {
		const { sent, reason } = await sendPushTest();
		outcome.value = {
			text: t$4(sent ? "test_sent" : "test_failed"),
			isBad: !sent,
			reason
		};
	};
	const { text, isBad, reason } = outcome.value ?? {};
	return a("section", {
		class: "card stack push-card",
		children: [
			a("div", {
				class: "side wrap",
				children: [a("h2", {
					class: "grow",
					children: t$4("title")
				}), state === "on" ? a(Badge, {
					kind: "good",
					icon: "check",
					children: t$4("on")
				}) : a(Badge, {
					kind: state === "blocked" ? "warm" : "plain",
					children: t$4(state === "blocked" ? "blocked" : "off")
				})]
			}),
			a("p", {
				class: "soft",
				children: t$4(`${state}_about`)
			}),
			state === "off" && a(Button, {
				icon: "bell",
				onPress: run(turnPushOn),
				children: t$4("turn_on")
			}),
			state === "on" && a("div", {
				class: "side wrap",
				children: [a(Button, {
					icon: "bell",
					onPress: run(test),
					children: t$4("test")
				}), a(Button, {
					kind: "quiet",
					onPress: run(turnPushOff),
					children: t$4("turn_off")
				})]
			}),
			text && a("div", {
				role: isBad ? "alert" : "status",
				children: [a("p", {
					class: isBad ? "problem" : void 0,
					children: text
				}), reason && a("p", {
					class: "soft small",
					lang: "en",
					dir: "ltr",
					children: reason
				})]
			})
		]
	});
};
var turnOn = async () => {
	try {
		await turnPushOn();
		const state = pushState();
		if (state === "on") toast({
			text: t$4("on_about"),
			kind: "good"
		});
		if (state === "blocked") toast({
			text: t$4("blocked_about"),
			kind: "bad"
		});
	} catch (error) {
		toast({
			text: textOf(error),
			kind: "bad"
		});
	}
};
var Invitation = ({ app, state, onDismiss }) => a("div", {
	class: "push-invitation stack",
	children: [a("div", {
		class: "side",
		children: [a("p", {
			class: "grow strong",
			children: t$4(`why_${app}`)
		}), a(Button, {
			kind: "quiet",
			icon: "close",
			label: t$4("not_now"),
			onPress: onDismiss
		})]
	}), state === "off" ? a(Button, {
		icon: "bell",
		onPress: turnOn,
		children: t$4("turn_on")
	}) : a("p", { children: t$4("needs_install_about") })]
});
var PushInvitation = ({ app }) => {
	const dismissed = useSignal(small.read(DISMISSED) ?? 0);
	const state = pushState();
	if (!((state === "off" || state === "needs_install") && !isPushSettled() && account.value) || Date.now() - dismissed.value < DISMISSED_MS) return null;
	const dismiss = () => {
		dismissed.value = Date.now();
		small.write(DISMISSED, dismissed.value);
	};
	return a(Invitation, {
		app,
		state,
		onDismiss: dismiss
	});
};
// src/screens/account.tsx
var AccountSettings = ({ onLogOut = () => logOut(), children }) => a("div", {
	class: "stack",
	children: [
		a(CitySwitch, {}),
		isLoggedIn() && a(Person, {}),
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
						children: NAMES[value]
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
var NAMES = {
	en: "English",
	de: "Deutsch",
	es: "Español",
	pt: "Português",
	fr: "Français"
};
var complain = (error) => toast({
	text: explain(error).text,
	kind: "bad"
});
var speak = (chosen) => {
	chooseLanguage(chosen);
	const save = async () => isLoggedIn() && call("PATCH /v1/me", {
		body: { locale: language.peek() },
		city: guest.value?.city
	});
	untilAnswered(save).catch(complain);
};
var Person = () => {
	const open = useSignal();
	const channels = useChannels();
	y$1(() => void untilAnswered(readUser).then(learnHome, () => void 0), []);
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
		else await sendCode(contact, "reset").then(askForCode, complain);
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
					label: t$5("change_name"),
					onPress: show("name")
				})]
			}),
			a(Button, {
				icon: "lock",
				onPress: hasPassword ? show("password") : setByCode,
				children: hasPassword ? t$5("change_password") : shared("set_password")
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
		title: t$5("change_name"),
		onClose,
		children: a(AccountForm, {
			action: t$5("save"),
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
			if (isRefused(error, "credentials_wrong")) return { "/old": t$5("old_wrong") };
			throw error;
		}
		toast({
			text: shared("password_saved"),
			kind: "good"
		});
		onClose();
	};
	return a(Sheet, {
		title: t$5("change_password"),
		onClose,
		children: [a(AccountForm, {
			action: shared("save_password"),
			onSend: save,
			children: (problems) => a($, { children: [a(Field, {
				label: t$5("old_password"),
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
// src/core/food/options.ts
var isThere = (stock) => stock?.state !== "out_of_stock" && stock?.state !== "hidden" && stock?.left !== 0;
var groupsOf = (menu, dish) => dish.option_group_ids.flatMap((id) => menu.option_groups.find((group) => group.option_group_id === id) ?? []);
var dishOf = (menu, line) => menu.dishes.find(({ dish_id: id }) => id === line.dish_id);
var chosenIn = ({ options }, line) => options.filter(({ option_id: id }) => line.options?.some((one) => one.option_id === id));
var withRefusals = (menu, line) => {
	const dish = dishOf(menu, line);
	const refused = (dish ? groupsOf(menu, dish) : []).filter(({ min, options }) => min === 0 && options.some((option) => option.default)).filter((group) => chosenIn(group, line).length === 0).map((group) => group.option_group_id);
	return refused.length > 0 ? {
		...line,
		none_of: refused
	} : line;
};
var partsOf = (menu, line) => {
	const dish = dishOf(menu, line);
	if (!dish) return [];
	return [dish, ...groupsOf(menu, dish).flatMap((group) => {
		const chosen = chosenIn(group, line);
		return group.min > 0 && chosen.length === 0 ? group.options.filter((option) => option.default) : chosen;
	})];
};
var preselected = ({ options }) => options.filter((option) => option.default && isThere(option.stock));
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
// src/customer/hours.ts
var DAY_MINUTES = 1440;
var formats = new Map();
var formatOf = (zone) => {
	const known = formats.get(zone) ?? new Intl.DateTimeFormat("en", {
		weekday: "long",
		hour: "2-digit",
		minute: "2-digit",
		hourCycle: "h23",
		timeZone: zone
	});
	formats.set(zone, known);
	return known;
};
var localMinute = (at) => {
	const parts = formatOf(timeZone()).formatToParts(at);
	const part = (type) => parts.find((one) => one.type === type)?.value ?? "";
	return {
		day: DAYS.indexOf(part("weekday").toLowerCase()),
		minute: Number(part("hour")) * 60 + Number(part("minute"))
	};
};
var minuteOf = (clock = "") => {
	const [hour, minute] = clock.split(":").map(Number);
	return (hour ?? 0) * 60 + (minute ?? 0);
};
var isWithin = (hours, at) => {
	const { day, minute } = localMinute(at);
	const has = (place, now) => (hours[DAYS[place % 7] ?? "monday"] ?? []).some((range) => {
		const [from, to] = range.split("-").map(minuteOf);
		const end = (to ?? 0) <= (from ?? 0) ? (to ?? 0) + DAY_MINUTES : to ?? 0;
		return now >= (from ?? 0) && now < end;
	});
	return has(day, minute) || has(day + 6, minute + DAY_MINUTES);
};
// src/customer/menu/prices.ts
var priceOf = (dish, fulfilment, at) => {
	return (dish.prices_by?.find((price) => (!price.fulfilment || price.fulfilment === fulfilment) && (!price.windows || isWithin(price.windows, at))) ?? dish).price.amount;
};
var addedBy = (group, chosen) => {
	return group.options.flatMap((option) => {
		const quantity = chosen.find((one) => one.option_id === option.option_id)?.quantity ?? 1;
		return chosen.some((one) => one.option_id === option.option_id) ? Array.from({ length: quantity }, () => option.price.amount) : [];
	}).sort((a, b) => a - b).slice(group.free ?? 0).reduce((sum, price) => sum + price, 0);
};
var unitOf = (menu, dish, chosen, fulfilment, at) => groupsOf(menu, dish).reduce((sum, group) => sum + addedBy(group, chosen), priceOf(dish, fulfilment, at));
// src/customer/menu/menus.ts
var inWords = (words) => words?.[language.value] ?? Object.values(words ?? {})[0] ?? "";
var whyNot = (menu, dish, at) => {
	const has = groupsOf(menu, dish).every((group) => group.min === 0 || group.options.some((option) => isThere(option.stock)));
	if (!isThere(dish.stock) || !has) return "sold_out";
	const category = menu.categories.find(({ dish_ids: ids }) => ids.includes(dish.dish_id));
	return [dish.windows, category?.windows].filter((hours) => hours != null).every((hours) => isWithin(hours, at)) ? void 0 : "not_then";
};
var optionWords = (menu, chosen) => {
	const all = menu.option_groups.flatMap((group) => group.options);
	return chosen.flatMap(({ option_id, quantity = 1 }) => {
		const option = all.find((one) => one.option_id === option_id);
		if (!option) return [];
		return quantity > 1 ? `${quantity} × ${inWords(option.title)}` : inWords(option.title);
	}).join(", ");
};
var shownLines = (menu, lines, fulfilment, at) => lines.map((line) => {
	const dish = menu.dishes.find((one) => one.dish_id === line.dish_id);
	const options = line.options ?? [];
	if (!dish) return {
		line,
		title: "",
		options: ""
	};
	const total = unitOf(menu, dish, options, fulfilment, at) * (line.quantity ?? 1);
	return {
		line,
		title: inWords(dish.title),
		options: optionWords(menu, options),
		total
	};
});
var sumOf = (lines) => lines.reduce((sum, { total }) => sum + (total ?? 0), 0);
// src/customer/me/liked-dishes.tsx
var likeDish = async ({ restaurant_id: id, dish_id }, on) => {
	if (!await needLogin()) return;
	const path = {
		id,
		dish_id
	};
	try {
		if (on) await call("PUT /v1/me/favourites/restaurants/{id}/dishes/{dish_id}", { path });
		else await call("DELETE /v1/me/favourites/restaurants/{id}/dishes/{dish_id}", { path });
		await loadFavourites();
	} catch (error) {
		toast({
			text: explain(error).text,
			kind: "bad"
		});
	}
};
var LikeDish = (dish) => {
	const isOn = favourites().value?.dishes.some(({ dish_id }) => dish_id === dish.dish_id);
	return a(Button, {
		kind: "quiet",
		icon: "heart",
		onPress: () => likeDish(dish, !isOn),
		children: t$7(isOn ? "unlike_dish" : "like_dish")
	});
};
var LikedDishes = ({ onClose }) => a(Sheet, {
	title: t$7("liked_dishes"),
	onClose,
	children: a(Shown, {
		name: "favourites",
		read: () => answer("GET /v1/me/favourites"),
		children: ({ dishes }) => dishes.length === 0 ? a("p", {
			class: "soft",
			children: t$7("liked_dishes_hint")
		}) : a("ul", {
			class: "stack",
			children: dishes.map((dish) => a(LikedDish, { ...dish }, dish.dish_id))
		})
	})
});
var LikedDish = (liked) => {
	const id = liked.restaurant_id;
	const menu = useContent(menuName(id), readMenu(id));
	const restaurant = useContent(restaurantName(id), readRestaurant(id)).value;
	const dish = menu.value?.dishes.find(({ dish_id }) => dish_id === liked.dish_id);
	const unread = menu.error ? explain(menu.error).text : shared("loading");
	return a("li", {
		class: "side",
		children: [a("a", {
			class: "grow",
			href: pages.to("menu", { id }, { dish: liked.dish_id }),
			children: [a("bdi", {
				class: "strong",
				children: dish ? inWords(dish.title) : menu.value ? t$7("dish_gone") : unread
			}), a("bdi", {
				class: "soft small detail",
				children: restaurant?.name
			})]
		}), a(Button, {
			icon: "close",
			label: t$7("unlike_dish"),
			onPress: () => likeDish(liked, false)
		})]
	});
};
// src/customer/me/me.tsx
var MePage = () => a("div", {
	class: "column stack",
	children: [
		a(AccountSettings, { children: isLoggedIn() ? a(Links, {}) : a(LoggedOut, {}) }),
		a(SupportContact, {}),
		a(LegalLinks, {})
	]
});
var LoggedOut = () => a("section", {
	class: "card stack",
	children: [
		a("h2", { children: t$7("nobody") }),
		a("p", {
			class: "soft",
			children: t$7("nobody_hint")
		}),
		a(Button, {
			kind: "main",
			wide: true,
			large: true,
			icon: "person",
			onPress: needLogin,
			children: t$7("log_in")
		})
	]
});
var Links = () => {
	const isOpen = useSignal(false);
	const show = (on) => () => {
		isOpen.value = on;
	};
	return a($, { children: [a(Rows, { children: [
		a(Row, {
			picture: a(Icon, { name: "home" }),
			title: t$7("addresses"),
			href: pages.to("addresses")
		}),
		takesCards() && a(Row, {
			picture: a(Icon, { name: "card" }),
			title: t$7("cards"),
			href: pages.to("cards")
		}),
		a(Row, {
			picture: a(Icon, { name: "heart" }),
			title: t$7("liked_dishes"),
			onPress: () => void needLogin().then((isIn) => show(isIn)())
		}),
		a(Row, {
			picture: a(Icon, { name: "bell" }),
			title: t$7("messages"),
			href: pages.to("messages")
		}),
		a(Row, {
			picture: a(Icon, { name: "lock" }),
			title: t$7("logins"),
			href: pages.to("logins")
		}),
		a(Row, {
			picture: a(Icon, { name: "shield" }),
			title: t$7("my_data"),
			href: pages.to("data")
		})
	] }), isOpen.value && a(LikedDishes, { onClose: show(false) })] });
};
// src/customer/me/messages.tsx
var NAME$2 = "notifications";
var CHANNELS = [
	"push",
	"sms",
	"email"
];
var USUAL = [
	"push",
	"sms",
	"email"
];
var MessagesPage = () => a(Shown, {
	name: NAME$2,
	read: () => answer("GET /v1/me/notifications"),
	children: (known) => a(Messages, { known })
});
var channelsOf = ({ channels }, topic) => {
	const chosen = channels?.[topic];
	return chosen && CHANNELS.filter((one) => chosen.includes(one));
};
var Messages = ({ known }) => {
	const problem = useSignal();
	const from = useText(known.quiet_hours?.from ?? "22:00");
	const to = useText(known.quiet_hours?.to ?? "08:00");
	const save = async (change) => {
		problem.value = void 0;
		try {
			const body = {
				...known,
				...change
			};
			contentOf(NAME$2).set(await call("PUT /v1/me/notifications", { body }));
			toast({
				text: t$7("saved"),
				kind: "good"
			});
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	const choose = (topic, channels) => save({ channels: {
		...known.channels,
		[topic]: channels
	} });
	const quiet = known.quiet_hours;
	const missing = (text) => text ? void 0 : t$7("time_missing");
	const wrongEnd = () => missing(to.value) ?? (to.value === from.value ? t$7("same_time") : void 0);
	const setQuiet = async () => {
		if (from.value && !wrongEnd()) await save({ quiet_hours: {
			from: from.value,
			to: to.value
		} });
	};
	const endQuiet = () => {
		from.value = quiet?.from ?? from.value;
		to.value = quiet?.to ?? to.value;
		return save({ quiet_hours: null });
	};
	const options = CHANNELS.map((value) => ({
		value,
		text: t$7(`by_${value}`)
	}));
	const hasOffers = (channelsOf(known, "offers") ?? []).length > 0;
	return a("div", {
		class: "column stack",
		children: [
			a(PushCard, {}),
			a("section", {
				class: "card",
				children: a(AnyOf, {
					label: t$7("about_orders"),
					hint: t$7("about_orders_hint"),
					values: channelsOf(known, "orders") ?? USUAL,
					options,
					onChange: (values) => choose("orders", values)
				})
			}),
			a("section", {
				class: "card",
				children: a(Switch, {
					label: t$7("about_offers"),
					detail: t$7("about_offers_hint"),
					on: hasOffers,
					onChange: (on) => choose("offers", on ? ["email"] : [])
				})
			}),
			a("section", {
				class: "card stack",
				children: [a(Switch, {
					label: t$7("quiet_hours"),
					detail: t$7("quiet_hint"),
					on: quiet != null,
					onChange: (on) => on ? setQuiet() : endQuiet()
				}), quiet && a("div", {
					class: "side",
					onChange: setQuiet,
					children: [a(Field, {
						type: "time",
						label: t$7("from"),
						value: from,
						invalid: missing(from.value)
					}), a(Field, {
						type: "time",
						label: t$7("to"),
						value: to,
						invalid: wrongEnd()
					})]
				})]
			}),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: problem.value
			})
		]
	});
};
// src/customer/me/orders.tsx
var OrdersPage = () => {
	y$1(() => {
		loadOrders();
	}, [account.value]);
	y$1(() => void (pages.now.value.query.has("login") && needLogin()), []);
	if (!isLoggedIn()) {
		const log = a(Button, {
			onPress: needLogin,
			children: t$7("log_in")
		});
		return a(Empty, {
			icon: "bag",
			title: t$7("orders_of_whom"),
			action: log,
			children: t$7("orders_hint")
		});
	}
	return a(AllOrders, {});
};
var AllOrders = () => {
	const { orders, failed, isLoading, loadOlder } = useAllOrders();
	const { value, at, error } = ownOrders();
	const list = a(Orders, {
		all: orders,
		onOlder: loadOlder
	});
	const here = openCity.value?.number;
	if (!(here && knownCities().length > 0)) {
		const problem = error === void 0 ? void 0 : explain(error).text;
		return a(Loaded, {
			value,
			at,
			problem,
			onRetry: loadOrders,
			children: () => a("div", {
				class: "column",
				children: list
			})
		});
	}
	const gaps = error ? [{
		city: here,
		error,
		needsLogin: false
	}, ...failed] : failed;
	const isAwaited = isLoading || Boolean(account.value && !value && !error);
	return a("div", {
		class: "column stack",
		children: [
			gaps.map((gap) => a(MissingCity, { ...gap }, gap.city)),
			(orders.length > 0 || !(isAwaited || gaps.length > 0)) && list,
			isAwaited && a(Skeleton, { rows: 1 })
		]
	});
};
var MissingCity = ({ city: number, error, needsLogin }) => {
	const city = cityName(number);
	const why = isRefused(error) ? `${city}: ${explain(error).text}` : t$11("orders_silent", { city });
	return a("section", {
		class: "card stack",
		role: "status",
		children: [a("p", { children: needsLogin ? t$11("orders_need_login", { city }) : why }), needsLogin ? a(ButtonLink, {
			href: pages.to("orders", {}, {
				city: findCity(number)?.slug ?? "",
				login: "1"
			}),
			children: t$7("log_in")
		}) : a(Button, {
			onPress: () => otherCity(number) ? loadOrdersIn(number) : loadOrders(),
			children: shared("try_again")
		})]
	});
};
var Orders = ({ all, onOlder }) => {
	if (all.length === 0) {
		const find = a(ButtonLink, {
			kind: "main",
			href: pages.to("find"),
			children: t$7("find_something")
		});
		return a(Empty, {
			icon: "bag",
			title: t$7("no_orders"),
			action: find,
			children: t$7("orders_hint")
		});
	}
	const open = all.filter((order) => !isOver(order));
	const ended = all.filter(isOver);
	return a("div", {
		class: "stack",
		children: [
			open.length > 0 && a("section", {
				class: "stack",
				children: [a("h2", { children: t$7("under_way") }), a("ul", {
					class: "stack",
					children: open.map((order) => a(OrderCard, { order }, order.order_id))
				})]
			}),
			ended.length > 0 && a("section", {
				class: "stack",
				children: [a("h2", { children: t$7("earlier") }), a("ul", {
					class: "stack",
					children: ended.map((order) => a(OrderCard, { order }, order.order_id))
				})]
			}),
			onOlder && a(Button, {
				onPress: onOlder,
				children: t$7("older_orders")
			})
		]
	});
};
var OrderCard = ({ order }) => {
	const isEnded = isOver(order);
	const city = hasCities() ? cityOfId(order.order_id) : void 0;
	const zone = zoneOf(order.order_id);
	const kind = !isEnded ? "warm" : order.state === "completed" ? "good" : "plain";
	return a("li", {
		class: "card order-card",
		children: [a("a", {
			class: "side",
			href: pages.to("order", { id: order.order_id }),
			children: [a(DishPicture, {
				size: "small",
				title: order.receipt.lines[0]?.title ?? "",
				always: true
			}), a("span", {
				class: "grow",
				children: [
					a("bdi", {
						class: "title",
						children: order.restaurant_name
					}),
					a("bdi", {
						class: "soft small detail",
						children: summaryOf(order)
					}),
					a("span", {
						class: "small number",
						children: [
							isEnded ? date(order.placed_at, zone) : t$12("promised", { span: span(order.promised.from, order.promised.to, zone) }),
							" ",
							"· ",
							money(order.receipt.total)
						]
					})
				]
			})]
		}), a("div", {
			class: "side wrap",
			children: [a("span", {
				class: "grow",
				children: [
					a(Badge, {
						kind,
						children: stateOf(order)
					}),
					" ",
					city && a(Badge, { children: cityName(city) })
				]
			}), isEnded && !otherCity(city) && a(Button, {
				label: t$7("order_again_at", { name: order.restaurant_name ?? "" }),
				onPress: () => orderAgain(order),
				children: t$7("order_again")
			})]
		})]
	});
};
// src/core/texts/recommended/index.ts
var t$3 = speakLoaded("recommended");
// src/ui/forms/stepper.tsx
var Stepper = ({ name, value, onChange, least = 0, most = 99 }) => a("div", {
	class: "stepper",
	role: "group",
	"aria-label": name,
	children: [
		a("button", {
			type: "button",
			"aria-label": shared("one_less", { name }),
			disabled: value <= least,
			onClick: () => onChange(value - 1),
			children: a(Icon, { name: "less" })
		}),
		a("output", {
			class: "number",
			children: count(value)
		}),
		a("button", {
			type: "button",
			"aria-label": shared("one_more", { name }),
			disabled: value >= most,
			onClick: () => onChange(value + 1),
			children: a(Icon, { name: "add" })
		})
	]
});
// src/customer/menu/contents-note.tsx
var isRisky = (contents) => !isFreeOf(contents, avoided().allergens);
var wordsOf = ({ declared, named, isStated, age }, isOption = false) => [
	declared.length > 0 && t$10("contains", { allergens: list(allergenWords(declared)) }),
	!isStated && t$10(declared.length > 0 ? "partly_stated" : "not_stated"),
	named.length > 0 && t$10("text_names", { allergens: list(allergenWords(named)) }),
	isStated && declared.length + named.length === 0 && t$10(isOption ? "adds_nothing" : "contains_nothing"),
	age > 0 && t$10("from_age", { age })
].filter(Boolean).join(" ");
var Caution = ({ text }) => a("span", {
	class: "caution small detail",
	children: [
		a(Icon, { name: "alert" }),
		" ",
		text
	]
});
var ContentsNote = ({ of, isOption }) => isRisky(of) ? a(Caution, { text: wordsOf(of, isOption) }) : a("span", {
	class: "soft small detail",
	children: wordsOf(of, isOption)
});
var RiskWarning = ({ of }) => {
	if (!of.some(isRisky)) return null;
	const found = [...new Set(of.flatMap((one) => foundIn(one, avoided().allergens)))];
	return a("p", {
		class: "problem",
		role: "alert",
		children: [a(Icon, { name: "alert" }), found.length > 0 ? t$10("risk_found", { allergens: list(allergenWords(found)) }) : t$10("risk_not_stated")]
	});
};
// src/customer/menu/fit.ts
var canAvoid = ({ min, options }, allergens) => {
	if (allergens.length === 0) return true;
	return options.filter((one) => isThere(one.stock) && isFreeOf(contentsOf(one), allergens)).reduce((sum, one) => sum + (one.max_quantity ?? 1), 0) >= min;
};
var dietsOf = (dish, contents = contentsOf(dish)) => (dish.diet ?? []).filter((one) => one !== "gluten_free" || foundIn(contents, ["gluten"]).length === 0);
var isFit = (menu, dish, { allergens, diets }) => isFreeOf(contentsOf(dish), allergens) && groupsOf(menu, dish).every((group) => canAvoid(group, allergens)) && diets.every((one) => dietsOf(dish).includes(one));
var hasRiskyOptions = (menu, dish, allergens) => groupsOf(menu, dish).some((group) => !canAvoid(group, allergens) || preselected(group).some((option) => !isFreeOf(contentsOf(option), allergens)));
var contentsOfLine = (menu, line, priced) => contentsOf(...partsOf(menu, line), ...priced ? [priced] : []);
// src/customer/menu/question.tsx
var defaultsOf = (group) => preselected(group).map(({ option_id }) => ({
	option_id,
	quantity: 1
}));
var unitsOf = ({ options }, chosen) => chosen.filter(({ option_id: id }) => options.some((option) => option.option_id === id)).reduce((sum, { quantity }) => sum + (quantity ?? 1), 0);
var NONE = "";
var hasDefaults = ({ options }) => options.some((option) => option.default);
var isAnswered = (group, chosen) => {
	const units = unitsOf(group, chosen);
	return units >= group.min && units <= group.max;
};
var hintOf = ({ min, max, free = 0 }) => {
	const given = free > 0 ? ` ${t$10("free_options", { count: free })}` : "";
	if (min === max) return t$10("choose_exactly", { count: min }) + given;
	if (min > 0) return t$10("choose_range", {
		min,
		max
	}) + given;
	return t$10("choose_up_to", { count: max }) + given;
};
var shown = (option) => {
	const isGone = !isThere(option.stock);
	const { amount } = option.price;
	return {
		value: option.option_id,
		text: a("bdi", { children: inWords(option.title) }),
		detail: isGone ? t$10("sold_out") : a(ContentsNote, {
			isOption: true,
			of: contentsOf(option)
		}),
		end: amount > 0 ? `+ ${money(inCurrency(amount))}` : void 0,
		disabled: isGone
	};
};
var Question = ({ group, chosen, isAsked, onChange }) => {
	const own = new Set(group.options.map(({ option_id }) => option_id));
	const others = chosen.filter(({ option_id: id }) => !own.has(id));
	const values = chosen.filter(({ option_id: id }) => own.has(id)).map((one) => one.option_id);
	const common = {
		label: inWords(group.title),
		hint: hintOf(group),
		problem: isAsked && !isAnswered(group, chosen) ? hintOf(group) : void 0,
		options: group.options.map(shown)
	};
	const take = (ids) => onChange([...others, ...ids.map((option_id) => ({
		option_id,
		quantity: 1
	}))]);
	const refusal = group.min === 0 ? [{
		value: NONE,
		text: t$10("none_of_these")
	}] : [];
	const isCounted = group.options.some((option) => (option.max_quantity ?? 1) > 1);
	return a("div", {
		"data-group": group.option_group_id,
		class: "question",
		children: isCounted ? a(Counted, {
			group,
			chosen,
			onChange,
			problem: common.problem
		}) : group.max === 1 && (group.min === 1 || hasDefaults(group)) ? a(OneOf, {
			...common,
			options: [...common.options, ...refusal],
			value: values[0] ?? NONE,
			onChange: (id) => take(id === NONE ? [] : [id])
		}) : a(AnyOf, {
			...common,
			values,
			most: group.max,
			onChange: take
		})
	});
};
var Counted = ({ group, chosen, onChange, problem }) => {
	const units = unitsOf(group, chosen);
	const set = (option_id, quantity) => {
		const others = chosen.filter((one) => one.option_id !== option_id);
		onChange(quantity > 0 ? [...others, {
			option_id,
			quantity
		}] : others);
	};
	return a("fieldset", {
		class: "options",
		children: [
			a("legend", {
				class: "strong",
				children: inWords(group.title)
			}),
			a("p", {
				class: problem ? "problem" : "soft small",
				children: hintOf(group)
			}),
			group.options.map((option) => {
				const { text, detail, end, disabled } = shown(option);
				const now = chosen.find((one) => one.option_id === option.option_id)?.quantity ?? 0;
				const most = Math.min(option.max_quantity ?? 1, now + group.max - units);
				return a("div", {
					class: disabled ? "option soft" : "option",
					children: [
						a("span", {
							class: "grow",
							children: [text, detail && a("span", {
								class: "soft small detail",
								children: detail
							})]
						}),
						end && a("span", {
							class: "number soft",
							children: end
						}),
						!disabled && a(Stepper, {
							name: inWords(option.title),
							value: now,
							most,
							onChange: (quantity) => set(option.option_id, quantity)
						})
					]
				}, option.option_id);
			})
		]
	});
};
// src/customer/menu/dish-sheet.tsx
var NOTE_LETTERS = 200;
var Facts = ({ dish, contents }) => a($, { children: [
	inWords(dish.description) && a("p", {
		class: "soft",
		children: a("bdi", { children: inWords(dish.description) })
	}),
	a("p", {
		class: "small",
		children: [a(ContentsNote, { of: contents }), dish.calories ? t$10("calories", { count: dish.calories }) : null]
	}),
	a("p", {
		class: "side wrap badges",
		children: dietsOf(dish, contents).map((name) => a(Badge, {
			kind: "good",
			children: t$10.find(name) ?? name
		}, name))
	})
] });
var Wishes = ({ note, instead }) => a($, { children: [a(Field, {
	label: t$10("note"),
	optional: true,
	lines: 2,
	value: note,
	maxLength: NOTE_LETTERS,
	placeholder: t$10("note_example")
}), a(OneOf, {
	label: t$10("if_unavailable"),
	value: instead.value,
	options: [
		{
			value: "remove",
			text: t$10("if_remove")
		},
		{
			value: "substitute",
			text: t$10("if_substitute")
		},
		{
			value: "cancel_order",
			text: t$10("if_cancel")
		}
	],
	onChange: (value) => {
		instead.value = value;
	}
})] });
var goTo = (body, { option_group_id: id }) => {
	const question = body?.querySelector(`[data-group="${id}"]`);
	question?.scrollIntoView({
		block: "center",
		behavior: "smooth"
	});
	question?.querySelector("input:enabled, button:enabled")?.focus();
};
var DishSheet = ({ menu, dish, name, onClose, line, place }) => {
	const groups = groupsOf(menu, dish);
	const questions = [...groups].sort((a, b) => Number(b.min > 0) - Number(a.min > 0));
	const chosen = useSignal(line?.options ?? groups.flatMap(defaultsOf));
	const quantity = useSignal(line?.quantity ?? 1);
	const note = useText(line?.note ?? "");
	const instead = useSignal(line?.if_unavailable ?? "remove");
	const isAsked = useSignal(false);
	const body = _(null);
	const why = whyNot(menu, dish, wantedAt());
	const unit = unitOf(menu, dish, chosen.value, wish().fulfilment, wantedAt());
	const price = money(inCurrency(unit * quantity.value));
	const contents = contentsOfLine(menu, {
		dish_id: dish.dish_id,
		options: chosen.value
	});
	const adding = isRisky(contents) ? "add_anyway" : "add_for";
	const add = () => {
		const open = questions.find((group) => !isAnswered(group, chosen.value));
		isAsked.value = open !== void 0;
		if (open) return goTo(body.current, open);
		const wanted = {
			dish_id: dish.dish_id,
			quantity: quantity.value,
			options: chosen.value,
			note: note.value.trim() || void 0,
			if_unavailable: instead.value === "remove" ? void 0 : instead.value
		};
		putLine(menu.restaurant_id, name, wanted, place);
		onClose();
	};
	const restaurant = restaurantOf(menu.restaurant_id).value;
	const refusal = isOrderable(restaurant) ? why && t$10(why) : t$9("sample_blocked");
	const foot = refusal ? a("p", {
		class: "strong grow",
		children: refusal
	}) : a("div", {
		class: "stack grow",
		children: [a(RiskWarning, { of: [contents] }), a("div", {
			class: "side",
			children: [a(Stepper, {
				name: inWords(dish.title),
				value: quantity.value,
				least: 1,
				most: 99,
				onChange: (value) => {
					quantity.value = value;
				}
			}), a(Button, {
				kind: "main",
				wide: true,
				large: true,
				onPress: add,
				children: t$10(line ? "change_for" : adding, { price })
			})]
		})]
	});
	return a(Sheet, {
		title: inWords(dish.title),
		onClose,
		foot,
		head: dish.image && a(Picture, {
			...photoOf(dish.image),
			size: "wide"
		}),
		children: a("div", {
			ref: body,
			class: "stack dish-sheet",
			children: [
				restaurant?.sample && a("p", {
					class: "card notice small",
					children: t$9("sample_hint")
				}),
				a(Facts, {
					dish,
					contents
				}),
				isOrderable(restaurant) && questions.map((group) => a(Question, {
					group,
					chosen: chosen.value,
					isAsked: isAsked.value,
					onChange: (next) => {
						chosen.value = next;
					}
				}, group.option_group_id)),
				!refusal && a(Wishes, {
					note,
					instead
				}),
				a(LikeDish, {
					restaurant_id: menu.restaurant_id,
					dish_id: dish.dish_id
				})
			]
		})
	});
};
// src/customer/recommended/shelf.tsx
var Shelf = ({ title, dishes, onAdd, ...actions }) => {
	const section = _(null);
	const add = (dish) => {
		section.current?.focus({ preventScroll: true });
		onAdd(dish);
	};
	return a("section", {
		ref: section,
		class: "shelf",
		"aria-label": title,
		tabIndex: -1,
		children: [a("h2", { children: title }), a("ul", { children: dishes.map((dish) => a(Card, {
			dish,
			onAdd: add,
			...actions
		}, dish.dish_id)) })]
	});
};
var hintsOf = ({ restaurant_id, dish_id }) => {
	const menu = menuOf(restaurant_id).value;
	const diet = menu?.dishes.find((one) => one.dish_id === dish_id)?.diet;
	return {
		category: inWords(menu?.categories.find((one) => one.dish_ids.includes(dish_id))?.title),
		isVegetarian: diet?.some((one) => one === "vegan" || one === "vegetarian")
	};
};
var Card = ({ dish, onOpen, onAdd, namesRestaurants }) => {
	const title = inWords(dish.title);
	const count = countOf(linesOf$1(dish.restaurant_id).filter((one) => one.dish_id === dish.dish_id));
	const label = t$3("to_basket", { dish: title });
	return a("li", { children: [a("button", {
		type: "button",
		class: "shelf-card",
		onClick: () => onOpen(dish),
		children: [
			a(DishPicture, {
				photo: dish.picture,
				title,
				size: "large",
				always: true,
				...hintsOf(dish)
			}),
			a("bdi", {
				class: "strong",
				children: title
			}),
			namesRestaurants && a("bdi", {
				class: "soft small",
				children: dish.restaurant_name
			}),
			a("span", {
				class: "number",
				children: money(dish.price)
			}),
			dish.reason === "order_again" && a(Badge, {
				kind: "good",
				children: t$3("order_again")
			}),
			dish.reason === "popular" && a(Badge, { children: t$3("popular") })
		]
	}), a("button", {
		type: "button",
		class: "shelf-add",
		"aria-label": label,
		onClick: () => onAdd(dish),
		children: count > 0 ? a(Count, { value: count }) : a(Icon, { name: "add" })
	})] });
};
// src/customer/recommended/recommended.tsx
var CARDS = 6;
var SHORT_MENU = 12;
var suitable = (menu, id) => {
	const dish = menu.dishes.find((one) => one.dish_id === id);
	if (!dish || whyNot(menu, dish, wantedAt()) || contentsOf(dish).age > 0) return void 0;
	return isFit(menu, dish, avoided()) ? dish : void 0;
};
var addAtOnce = (menu, { dish_id, restaurant_name }) => {
	const dish = suitable(menu, dish_id);
	if (!dish || groupsOf(menu, dish).length > 0) return false;
	putLine(menu.restaurant_id, restaurant_name, {
		dish_id,
		quantity: 1
	});
	announce(t$10("added", { dish: inWords(dish.title) }));
	return true;
};
var has = (dishes, reason) => dishes.some((dish) => dish.reason === reason);
var HomeShelf = ({ dishes }) => {
	const isAdding = _(false);
	const open = ({ restaurant_id: id, dish_id }) => pages.go(`${pages.to("menu", { id })}?dish=${dish_id}`);
	const add = async (dish) => {
		if (isAdding.current) return;
		const id = dish.restaurant_id;
		isAdding.current = true;
		await menuOf(id).load(readMenu(id));
		isAdding.current = false;
		const menu = menuOf(id).value;
		if (menu && addAtOnce(menu, dish)) pages.go(pages.to("menu", { id }));
		else open(dish);
	};
	const title = t$3(has(dishes, "order_again") ? "for_you" : "popular_near");
	return a(Shelf, {
		title,
		dishes,
		namesRestaurants: true,
		onOpen: open,
		onAdd: add
	});
};
var useRecommended = (menu, basket) => {
	const path = { id: menu.restaurant_id };
	const query = {
		...dishQuery(),
		with: basket.join() || void 0,
		limit: CARDS
	};
	const content = contentOf(`${query.with ? "goes-well" : "popular"}/${path.id}`);
	const newest = _(query);
	newest.current = query;
	y$1(() => {
		content.refresh(() => answer("GET /v1/restaurants/{id}/recommendations", {
			path,
			query: newest.current
		}));
	}, [
		content,
		JSON.stringify(query),
		menu.version
	]);
	return content.value?.data ?? (content.error ? [] : void 0);
};
var selection = (menu, all, forBasket) => {
	if (forBasket) return {
		title: t$3(all[0]?.reason === "goes_well" ? "goes_well" : "anything_else"),
		dishes: all
	};
	const dishes = all.filter((dish) => dish.reason !== "from_menu");
	if (dishes.length > 0) return {
		title: t$3(has(dishes, "order_again") ? "for_you" : "popular_here"),
		dishes
	};
	return {
		title: t$3("from_menu"),
		dishes: menu.dishes.length > SHORT_MENU ? all : []
	};
};
var Recommended = ({ menu, forBasket = false }) => {
	const opened = useSignal();
	const basket = forBasket ? linesOf$1(menu.restaurant_id).map((line) => line.dish_id) : [];
	const all = useRecommended(menu, basket);
	if (!all) return a(Awaited, {});
	const { title, dishes } = selection(menu, all.filter(({ dish_id: id }) => !basket.includes(id) && suitable(menu, id)), forBasket);
	const open = (one) => {
		opened.value = one;
	};
	const add = (one) => addAtOnce(menu, one) || open(one);
	const dish = menu.dishes.find((one) => one.dish_id === opened.value?.dish_id);
	const name = opened.value?.restaurant_name ?? "";
	return a($, { children: [dishes.length > 0 && a("div", {
		class: "shelf-room",
		children: a(Shelf, {
			title,
			dishes,
			onOpen: open,
			onAdd: add
		})
	}), dish && a(DishSheet, {
		menu,
		dish,
		name,
		onClose: () => open()
	})] });
};
// src/core/texts/paged/index.ts
var t$2 = speakLoaded("paged");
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
				children: t$2("show_more")
			})] });
		}
	}, name);
};
// src/customer/menu/about-sheet.tsx
var MONDAY = Date.UTC(2024, 0, 1, 12);
var DAY_MS = 864e5;
var HoursTable = ({ hours }) => a("dl", {
	class: "hours",
	children: DAYS.map((name, at) => a("div", { children: [a("dt", { children: weekday(MONDAY + at * DAY_MS) }), a("dd", {
		class: "number",
		children: (hours[name] ?? []).join(", ") || t$10("closed")
	})] }, name))
});
var AboutSheet = ({ of, onClose }) => a(Sheet, {
	title: of.name,
	onClose,
	children: [
		of.address && a("p", {
			class: "side",
			children: [
				a(Icon, { name: "place" }),
				" ",
				a("bdi", {
					class: "grow",
					children: of.address
				})
			]
		}),
		of.phone && a("a", {
			class: "side",
			href: `tel:${of.phone.replace(/[^+\d]/g, "")}`,
			children: [
				a(Icon, { name: "phone" }),
				" ",
				a("bdi", {
					dir: "ltr",
					children: spacedPhone(of.phone)
				})
			]
		}),
		a("section", {
			class: "stack",
			children: [
				a("h3", { children: t$10("hours") }),
				of.sample_hours && a("p", {
					class: "soft",
					children: t$9("hours_guessed")
				}),
				a(HoursTable, { hours: of.hours }),
				(of.closings ?? []).map(({ closing_id: id, from, to, reason }) => a("p", {
					class: "small",
					children: [
						a(Badge, {
							icon: "alert",
							kind: "warm",
							children: t$10("closed_from_to", {
								from: date(`${from}T12:00Z`),
								to: date(`${to}T12:00Z`)
							})
						}),
						" ",
						a("bdi", { children: reason })
					]
				}, id))
			]
		}),
		(of.legal_name || of.vat_id) && a("section", { children: [
			a("h3", { children: t$9("run_by") }),
			a("p", { children: a("bdi", { children: of.legal_name }) }),
			of.vat_id && a("p", { children: t$9("vat_id", { id: of.vat_id }) })
		] }),
		a(ReviewList, { id: of.restaurant_id })
	]
});
var ReviewList = ({ id }) => a("section", {
	class: "stack",
	children: [a("h3", { children: t$10("reviews") }), a(Paged, {
		name: `reviews/${id}`,
		read: (cursor) => answer("GET /v1/restaurants/{id}/reviews", {
			path: { id },
			query: {
				limit: 20,
				cursor
			}
		}),
		children: (data) => a("ul", {
			class: "stack",
			children: [data.length === 0 && a("li", {
				class: "soft",
				children: t$10("no_reviews")
			}), data.map((review) => a(Said, { review }, review.rating_id))]
		})
	})]
});
var Said = ({ review: { stars, rated_at: at, text, reply } }) => a("li", {
	class: "review",
	children: [
		a("p", {
			class: "side",
			children: [a("span", {
				class: "rating number",
				children: [
					a(Icon, {
						name: "star",
						filled: true
					}),
					" ",
					a("b", { children: stars })
				]
			}), a("span", {
				class: "soft small",
				children: date(at)
			})]
		}),
		text && a("p", { children: a("bdi", { children: text }) }),
		reply && a("p", {
			class: "reply soft",
			children: [
				a("b", { children: t$10("answer") }),
				" ",
				a("bdi", { children: reply })
			]
		})
	]
});
// src/customer/menu/avoid.tsx
var Avoid = () => {
	const isOpen = useSignal(false);
	const open = (value) => () => {
		isOpen.value = value;
	};
	const count = countAvoided();
	const { allergens, diets } = avoided();
	return a($, { children: [a(Button, {
		icon: "shield",
		pressed: count > 0,
		onPress: open(true),
		children: count > 0 ? t$10("avoid_chosen", { count }) : t$10("allergens")
	}), isOpen.value && a(Sheet, {
		title: t$10("avoid"),
		onClose: open(false),
		foot: a(Button, {
			kind: "main",
			wide: true,
			large: true,
			onPress: open(false),
			children: t$10("show_menu")
		}),
		children: [
			a("p", {
				class: "soft",
				children: t$10("avoid_hint")
			}),
			a(AnyOf, {
				label: t$10("i_eat"),
				values: diets,
				options: DIETS.map((value) => ({
					value,
					text: t$10(value)
				})),
				onChange: (values) => avoid({ diets: values })
			}),
			a(AnyOf, {
				label: t$10("without"),
				values: allergens,
				options: ALLERGENS.map((value) => ({
					value,
					text: t$10(`has_${value}`)
				})),
				onChange: (values) => avoid({ allergens: values })
			})
		]
	})] });
};
// src/customer/menu/offers.tsx
var Offers$1 = ({ of }) => a("div", {
	class: "deals",
	children: offersOf(of).map((offer) => {
		const { code, until } = offer;
		const isOn = couponOf(of.restaurant_id).toUpperCase() === code.toUpperCase();
		const end = until ? [t$9("offer_until", { date: date(Date.parse(until) - 1) })] : [];
		return a("button", {
			type: "button",
			class: "side",
			"aria-pressed": isOn,
			onClick: () => applyCoupon(of.restaurant_id, isOn ? "" : code),
			children: [
				a("span", {
					class: "grow",
					children: [a("b", { children: discountOf(offer) }), a("span", {
						class: "small detail",
						children: [
							code,
							...conditionsOf(offer),
							...end
						].join(" · ")
					})]
				}),
				isOn && a(Icon, { name: "check" }),
				a("b", {
					class: "small",
					children: t$9(isOn ? "offer_kept" : "offer_use")
				})
			]
		}, code);
	})
});
// src/customer/menu/share.tsx
var share = async ({ restaurant_id: id, name: title }) => {
	const slug = city().value?.slug;
	const url = location.origin + pages.to("menu", { id }, slug ? { city: slug } : {});
	try {
		if (navigator.share) return await navigator.share({
			title,
			url
		});
		await navigator.clipboard.writeText(url);
		toast({ text: t$9("link_copied") });
	} catch (error) {
		if (!(error instanceof DOMException && error.name === "AbortError")) toast({ text: t$9("link_not_copied") });
	}
};
var ShareButton = ({ of }) => a(Button, {
	icon: "share",
	label: t$9("share"),
	onPress: () => void share(of)
});
// src/customer/menu/about.tsx
var About = ({ restaurant: of }) => {
	const sheet = useSignal();
	const show = (name) => () => {
		sheet.value = name;
	};
	const { fulfilment, at } = wish();
	const state = of[fulfilment];
	const takesOrders = isOrderable(of);
	const { restaurant_id: id, courier_shortage } = of;
	const shortage = takesOrders && fulfilment === "delivery" && !at && courier_shortage;
	usePolling(Boolean(shortage), () => restaurantOf(id).load(readRestaurant(id)));
	return a("section", {
		class: "about stack",
		"aria-label": t$10("about"),
		children: [
			a(Cover, {
				of,
				size: "wide"
			}),
			a(ShareButton, { of }),
			a("p", {
				class: "side wrap facts",
				children: [
					of.rating ? a(Rating, {
						value: of.rating,
						people: of.rating_count
					}) : null,
					a("bdi", {
						class: "strong",
						children: cuisineNames(of.cuisines)
					}),
					of.sample_hours && a(Badge, { children: t$12("sample_hours") })
				]
			}),
			of.description && a("p", {
				class: "soft",
				children: a("bdi", { children: of.description })
			}),
			takesOrders && a(Terms, { of }),
			takesOrders && a("button", {
				type: "button",
				class: "more",
				onClick: show("where"),
				children: [
					a(Icon, { name: fulfilment === "pickup" ? "bag" : "place" }),
					a("bdi", { children: whereAndWhen() }),
					a(Icon, { name: "down" })
				]
			}),
			a("div", {
				class: "side wrap actions",
				children: [a(Avoid, {}), a(Button, {
					onPress: show("about"),
					children: t$9("info")
				})]
			}),
			of.sample && a("div", {
				class: "card notice",
				children: [a("p", {
					class: "strong",
					children: t$12("sample")
				}), a("p", { children: [
					t$9("sample_hint"),
					" ",
					!takesOrders && t$9("sample_blocked")
				] })]
			}),
			takesOrders && !at && !state.open && a(Closed, {
				of,
				state
			}),
			shortage && a(ShortageNotice, {
				id,
				shortage,
				hasPickup: of.pickup.open
			}),
			takesOrders && a(Offers$1, { of }),
			sheet.value === "about" && a(AboutSheet, {
				of,
				onClose: show()
			}),
			sheet.value === "where" && a(Where, {
				done: t$10("show_menu"),
				onClose: show()
			})
		]
	});
};
var whereAndWhen = () => {
	const { door, fulfilment, at } = wish();
	const address = door ? door.street || t$12("here") : t$9("fee_unknown");
	const where = fulfilment === "pickup" ? t$12("pickup") : address;
	return at ? `${where} · ${day(at)} ${time(at)}` : where;
};
var Terms = ({ of }) => {
	if (wish().fulfilment === "pickup") return null;
	const freeFrom = of.delivery_fee.amount > 0 && of.free_delivery_from;
	return a("p", {
		class: "side wrap facts",
		children: [
			a(Trip, { of }),
			freeFrom && a("span", {
				class: "soft",
				children: t$9("free_from", { amount: money(freeFrom) })
			}),
			of.minimum.amount > 0 && a("span", {
				class: "soft",
				children: t$10("minimum", { amount: money(of.minimum) })
			})
		]
	});
};
var Closed = ({ of, state }) => {
	const { fulfilment } = wish();
	const other = fulfilment === "pickup" ? "delivery" : "pickup";
	const isOtherOpen = of[other].open;
	return a("div", {
		class: "card stack notice",
		role: "status",
		children: [a("p", {
			class: "strong",
			children: [
				a(Icon, { name: "clock" }),
				" ",
				state.reason === "off" ? t$10(`no_${fulfilment}`) : opening(state.next_open)
			]
		}), a("div", {
			class: "side wrap",
			children: [isOtherOpen && a(Button, {
				onPress: () => wishFor({ fulfilment: other }),
				children: t$10(`take_${other}`)
			}), state.next_open && a(Button, {
				onPress: () => wishFor({ at: state.next_open ?? void 0 }),
				children: t$10("order_for_later")
			})]
		})]
	});
};
// src/customer/menu/basket-bar.tsx
var BasketBar = ({ id }) => {
	const menu = menuOf(id).value;
	const lines = linesOf$1(id);
	if (!menu || !isOrderable(restaurantOf(id).value)) return null;
	const { fulfilment } = wish();
	const shown = shownLines(menu, lines, fulfilment, wantedAt());
	const sum = sumOf(shown);
	const least = restaurantOf(id).value?.minimum.amount ?? 0;
	const lacking = fulfilment === "delivery" && sum < least ? least - sum : 0;
	const count = countOf(lines);
	const href = pages.to("pay", { id });
	const lack = lacking > 0 && t$10("lacking", { amount: money(inCurrency(lacking)) });
	return a("aside", {
		class: count > 0 ? "basket" : "basket bare",
		"aria-label": t$10("basket"),
		children: [a("div", {
			class: "whole card stack",
			children: [
				a("h2", { children: t$10("basket") }),
				count === 0 && a("p", {
					class: "soft",
					children: t$10("basket_empty")
				}),
				a("ul", {
					class: "stack",
					children: shown.map(({ line, title, options, total }, place) => a("li", {
						class: "side",
						children: [a("span", {
							class: "grow",
							children: [
								a("bdi", { children: title || t$10("gone") }),
								options && a("bdi", {
									class: "soft small detail",
									children: options
								}),
								a(ContentsNote, { of: contentsOfLine(menu, line) }),
								a("span", {
									class: "number small detail",
									children: money(inCurrency(total ?? 0))
								})
							]
						}), a(Stepper, {
							name: title,
							value: line.quantity ?? 1,
							most: 99,
							onChange: (quantity) => setQuantity(id, place, quantity)
						})]
					}, `${line.dish_id}${place}`))
				}),
				lack && a("p", {
					class: "small soft",
					children: lack
				}),
				count > 0 && a(ButtonLink, {
					kind: "main",
					large: true,
					wide: true,
					href,
					children: t$10("to_pay", { amount: money(inCurrency(sum)) })
				})
			]
		}), count > 0 && a("a", {
			class: "bar",
			href,
			children: [
				a(Count, { value: count }),
				a("span", {
					class: "grow",
					children: [t$10("view_basket"), lack && a("span", {
						class: "small detail",
						children: lack
					})]
				}),
				a("span", {
					class: "number",
					children: money(inCurrency(sum))
				})
			]
		})]
	});
};
// src/customer/menu/category-bar.tsx
var sectionId = (id) => `section-${id}`;
var CategoryBar = ({ sections }) => {
	const bar = _(null);
	const read = useSignal(sections[0]?.id);
	const names = sections.map(({ id }) => id).join();
	y$1(() => {
		const seen = new Set();
		const look = (entries) => {
			for (const { target, isIntersecting } of entries) if (isIntersecting) seen.add(target.id);
			else seen.delete(target.id);
			const first = sections.find(({ id }) => seen.has(sectionId(id)));
			if (first) read.value = first.id;
		};
		const watch = new IntersectionObserver(look, { rootMargin: "-25% 0px -60% 0px" });
		for (const { id } of sections) {
			const section = document.getElementById(sectionId(id));
			if (section) watch.observe(section);
		}
		return () => watch.disconnect();
	}, [names]);
	y$1(() => {
		const current = bar.current?.querySelector("[aria-current]");
		if (!(current && bar.current)) return;
		const middle = current.offsetLeft - (bar.current.clientWidth - current.clientWidth) / 2;
		bar.current.scrollTo({
			left: middle,
			behavior: "smooth"
		});
	}, [read.value]);
	const go = (id) => () => {
		const section = document.getElementById(sectionId(id));
		section?.scrollIntoView({
			behavior: "smooth",
			block: "start"
		});
		section?.querySelector("button")?.focus({ preventScroll: true });
	};
	return a("nav", {
		class: "categories",
		"aria-label": t$10("categories"),
		children: a("div", {
			ref: bar,
			class: "bar",
			children: sections.map(({ id, title }) => a("button", {
				type: "button",
				"aria-current": read.value === id ? "true" : void 0,
				onClick: go(id),
				children: a("bdi", { children: title })
			}, id))
		})
	});
};
// src/customer/menu/dish-row.tsx
var MARKED = ["vegan", "vegetarian"];
var DishRow = ({ menu, dish, name, onOpen }) => {
	const why = whyNot(menu, dish, wantedAt());
	const title = inWords(dish.title);
	const words = inWords(dish.description);
	const mark = MARKED.find((one) => dish.diet?.includes(one));
	const category = menu.categories.find(({ dish_ids: ids }) => ids.includes(dish.dish_id));
	const lines = linesOf$1(menu.restaurant_id).filter((line) => line.dish_id === dish.dish_id);
	const count = countOf(lines);
	const contents = contentsOf(dish);
	const asks = groupsOf(menu, dish).length > 0 || contents.age > 0 || isRisky(contents);
	const add = () => {
		if (asks) return onOpen();
		putLine(menu.restaurant_id, name, {
			dish_id: dish.dish_id,
			quantity: 1
		});
		announce(t$10("added", { dish: title }));
	};
	return a("li", {
		id: `dish-${dish.dish_id}`,
		class: why ? "dish shut" : "dish",
		children: [a("button", {
			type: "button",
			class: "open",
			onClick: onOpen,
			children: [a("span", {
				class: "grow",
				children: [
					a("bdi", {
						class: "title",
						children: title
					}),
					words && a("bdi", {
						class: "words soft",
						children: words
					}),
					a(ContentsNote, { of: contents }),
					!isRisky(contents) && hasRiskyOptions(menu, dish, avoided().allergens) && a(Caution, { text: t$10("risky_options") }),
					a("span", {
						class: "facts",
						children: [
							a("span", {
								class: "number strong",
								children: money(inCurrency(priceOf(dish, wish().fulfilment, wantedAt())))
							}),
							why && a(Badge, {
								icon: "clock",
								children: t$10(why)
							}),
							!why && mark && a(Badge, {
								kind: "good",
								children: t$10(mark)
							})
						]
					})
				]
			}), a(DishPicture, {
				photo: dish.image,
				title,
				category: inWords(category?.title),
				isVegetarian: mark !== void 0,
				size: "large"
			})]
		}), !why && isOrderable(restaurantOf(menu.restaurant_id).value) && a("button", {
			type: "button",
			class: "add",
			"aria-label": count > 0 ? t$10("add_another", {
				dish: title,
				count
			}) : t$10("add_dish", { dish: title }),
			onClick: add,
			children: count > 0 ? a(Count, { value: count }) : a(Icon, { name: "add" })
		})]
	});
};
// src/customer/menu/menu.tsx
var MenuPage = ({ id }) => a("div", {
	class: "menu",
	children: [a("div", {
		class: "stack dishes",
		children: [a(Shown, {
			name: restaurantName(id),
			read: readRestaurant(id),
			waiting: null,
			children: (restaurant) => a(About, { restaurant })
		}, restaurantName(id)), a(Shown, {
			name: menuName(id),
			read: readMenu(id),
			children: (menu) => a(Dishes, { menu })
		}, id)]
	}), a(BasketBar, { id })]
});
var sectionsOf = (menu) => {
	const named = new Set(menu.categories.flatMap(({ dish_ids: ids }) => ids));
	const others = menu.dishes.filter(({ dish_id: id }) => !named.has(id));
	const sections = menu.categories.map((category) => ({
		id: category.category_id,
		title: inWords(category.title),
		dishes: category.dish_ids.flatMap((id) => menu.dishes.find((dish) => dish.dish_id === id) ?? [])
	}));
	sections.push({
		id: "more",
		title: t$10("more_to_eat"),
		dishes: others
	});
	return sections.filter(({ dishes }) => dishes.length > 0);
};
var Dishes = ({ menu }) => {
	const open = useSignal(pages.now.peek().query.get("dish") ?? void 0);
	const showAll = useSignal(false);
	const all = sectionsOf(menu);
	const shown = all.map((section) => ({
		...section,
		dishes: section.dishes.filter((one) => isFit(menu, one, avoided()))
	})).filter(({ dishes }) => dishes.length > 0);
	const sections = showAll.value ? all : shown;
	const count = (of) => of.reduce((sum, { dishes }) => sum + dishes.length, 0);
	const hidden = count(all) - count(shown);
	const lacksStatements = avoided().allergens.length > 0 && !contentsOf(...menu.dishes).isStated;
	const dish = menu.dishes.find(({ dish_id }) => dish_id === open.value);
	const name = restaurantOf(menu.restaurant_id).value?.name ?? "";
	y$1(() => {
		if (dish) document.getElementById(`dish-${dish.dish_id}`)?.scrollIntoView({ block: "center" });
	}, []);
	if (all.length === 0) return a(Empty, {
		icon: "list",
		title: t$10("menu_empty")
	});
	return a($, { children: [
		isOrderable(restaurantOf(menu.restaurant_id).value) && a(Recommended, { menu }),
		sections.length > 1 && a(CategoryBar, { sections }),
		hidden > 0 && a("p", {
			class: "side left-out",
			role: "status",
			children: [a("span", {
				class: "grow",
				children: [t$10("dishes_left_out", { count: hidden }), lacksStatements && a("span", {
					class: "small detail",
					children: t$10("not_stated_left_out")
				})]
			}), a(Button, {
				kind: "quiet",
				onPress: () => {
					showAll.value = !showAll.value;
				},
				children: showAll.value ? t$10("hide_again") : t$10("show_all")
			})]
		}),
		sections.map((section) => a("section", {
			id: sectionId(section.id),
			"aria-label": section.title,
			children: [a("h2", { children: a("bdi", { children: section.title }) }), a("ul", {
				class: "dish-rows",
				children: section.dishes.map((one) => a(DishRow, {
					menu,
					dish: one,
					name,
					onOpen: () => {
						open.value = one.dish_id;
					}
				}, one.dish_id))
			})]
		}, section.id)),
		dish && a(DishSheet, {
			menu,
			dish,
			name,
			onClose: () => {
				open.value = void 0;
			}
		}, dish.dish_id)
	] });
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
	y$1(() => {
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
// src/customer/order/delay.tsx
var moment = (at) => day(at) === day(Date.now()) ? time(at) : `${time(at)} (${day(at)})`;
var FreeFrom = ({ at }) => a("p", { children: t$8("free_from", { time: moment(at) }) });
var freeNow = ({ promised }) => t$6(now() > Date.parse(promised.to) ? "cancel_late" : "cancel_free");
var Delay = ({ order, status, onCancel }) => {
	const { arrival, overdue, overdue_at: at } = status;
	const cause = t$8.find(`waits_for_${arrival?.waits_for}`);
	if (!(cause || overdue)) return null;
	return a("div", {
		class: "card stack notice",
		role: "status",
		children: [cause && a("p", {
			class: "strong",
			children: cause
		}), overdue ? a($, { children: [a("p", { children: freeNow(order) }), a(Button, {
			onPress: onCancel,
			children: t$8("cancel_free")
		})] }) : at && a(FreeFrom, { at })]
	});
};
// src/customer/order/cancel.tsx
var REASONS = [
	"customer_changed_mind",
	"too_slow",
	"wrong_address",
	"duplicate"
];
var Cancel = ({ order, status, onClose, onChange }) => {
	const cost = useSignal();
	const problem = useSignal();
	const reason = useSignal("customer_changed_mind");
	const path = { order_id: order.order_id };
	y$1(() => {
		const body = { reason: reason.peek() };
		call("POST /v1/order/{order_id}/cancel", {
			path,
			query: { dry_run: true },
			body
		}).then((bill) => {
			cost.value = bill;
		}).catch((error) => {
			problem.value = explain(error).text;
		});
	}, [
		order.state,
		order.revision,
		status?.overdue
	]);
	const cancel = async () => {
		try {
			await call("POST /v1/order/{order_id}/cancel", {
				path,
				body: { reason: reason.value }
			});
			await onChange();
			onClose();
		} catch (error) {
			problem.value = explain(error).text;
			await onChange();
		}
	};
	const pays = cost.value?.customer_pays;
	const free = (cost.value?.fault ?? "customer") !== "customer" ? freeNow(order) : t$6("cancel_free");
	return a(Sheet, {
		title: t$6("cancel_order"),
		onClose,
		foot: a($, { children: [a(Button, {
			wide: true,
			onPress: onClose,
			children: t$6("keep_order")
		}), a(Button, {
			kind: "bad",
			wide: true,
			disabled: !pays,
			onPress: cancel,
			children: t$6("cancel_order")
		})] }),
		children: [
			pays && a("p", {
				class: "strong",
				role: "status",
				children: pays.amount === 0 ? free : t$6("cancel_costs", { amount: money(pays) })
			}),
			pays && pays.amount > 0 && status?.overdue_at && a(FreeFrom, { at: status.overdue_at }),
			!pays && !problem.value && a(Skeleton, {
				rows: 1,
				plain: true
			}),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: problem.value
			}),
			a(OneOf, {
				label: t$6("cancel_why"),
				value: reason.value,
				options: REASONS.map((value) => ({
					value,
					text: t$6(`because_${value}`)
				})),
				onChange: (value) => {
					reason.value = value;
				}
			})
		]
	});
};
// src/customer/order/claim-card.tsx
var KINDS$2 = {
	open: "warm",
	contested: "warm",
	settled: "good",
	refused: "bad"
};
var standing = ({ state, answer_by: until, asked, amount }) => {
	if (state === "open" && until) return t$6("claim_open", {
		day: day(until),
		time: time(until),
		amount: money(asked)
	});
	if (state === "settled" && amount) return t$6("claim_settled", { amount: money(amount) });
	return state === "refused" ? t$6("claim_refused") : t$6("claim_contested");
};
var ClaimCard = ({ claim, order }) => {
	const { state, kind, lines, answer, decision } = claim;
	const dishes = lines.flatMap(({ line }) => order.receipt.lines[line]?.title ?? []).join(", ");
	return a("section", {
		class: "card stack",
		children: [
			a("div", {
				class: "side",
				children: [a("h2", {
					class: "grow",
					children: t$6.find(`wrong_${kind}`) ?? kind
				}), a(Badge, {
					kind: KINDS$2[state] ?? "plain",
					children: t$6.find(`claim_is_${state}`) ?? state
				})]
			}),
			dishes && a("p", {
				class: "soft",
				children: a("bdi", { children: dishes })
			}),
			a("p", { children: standing(claim) }),
			answer && a("p", {
				class: "reply soft",
				children: [
					a("b", { children: [order.restaurant_name, ":"] }),
					" ",
					a("bdi", { children: answer })
				]
			}),
			decision && a("p", {
				class: "reply soft",
				children: a("bdi", { children: decision })
			})
		]
	});
};
// src/customer/order/claims.ts
var KINDS$1 = [
	"missing",
	"wrong",
	"quality",
	"allergy",
	"late",
	"never_came"
];
var LATE_MS = 12e5;
var isAboutLines = (kind) => kind !== "late" && kind !== "never_came";
var isLate = ({ promised, timeline }) => {
	const came = timeline.findLast(({ what }) => what === "delivery.delivered");
	return Date.parse(came?.occurred_at ?? came?.at ?? "") > Date.parse(promised.to) + LATE_MS;
};
var kindsFor = (order) => {
	if (order.state !== "completed") return ["never_came"];
	return KINDS$1.filter((kind) => kind !== "late" || isLate(order));
};
var askedFor = ({ receipt }, lines) => lines.reduce((sum, { line, quantity }) => {
	const bought = receipt.lines[line];
	if (!bought) return sum;
	const paid = bought.total.amount - bought.discount.amount;
	return sum + Math.round(paid * quantity / bought.quantity);
}, 0);
// src/core/device/way-to.ts
var wayTo = ({ point: { lat, lng }, label }, agent) => {
	const place = `${lat},${lng}`;
	if (/iPhone|iPad|Macintosh/.test(agent)) return `maps:?daddr=${place}`;
	return `geo:${place}?q=${place}(${encodeURIComponent(label ?? "")})`;
};
// src/core/api/event-frames.ts
var frameReader = () => {
	let rest = "";
	return (piece) => {
		const text = rest + piece;
		const held = text.endsWith("\r") ? "\r" : "";
		const frames = text.slice(0, text.length - held.length).replace(/\r\n?/g, "\n").split("\n\n");
		rest = (frames.pop() ?? "") + held;
		return frames.map(frame).filter((one) => one.data !== "" || one.id !== void 0);
	};
};
var frame = (text) => {
	const found = {
		type: "message",
		data: ""
	};
	const data = [];
	for (const line of text.split("\n")) {
		const colon = line.indexOf(":");
		const name = colon < 0 ? line : line.slice(0, colon);
		const value = colon < 0 ? "" : line.slice(colon + 1).replace(/^ /, "");
		if (name === "event") found.type = value;
		else if (name === "data") data.push(value);
		else if (name === "id") found.id = value;
	}
	found.data = data.join("\n");
	return found;
};
// src/core/api/follow.ts
var SILENT_MS = 15e3;
var PAUSE_FIRST_MS$1 = 250;
var PAUSE_LONGEST_MS$1 = 5e3;
var follow$1 = async (route, asked, listener) => {
	const { path, query, signal } = asked;
	const address = pathOf(route, path, query);
	let after;
	for (let misses = 0; !signal.aborted;) {
		const isOver = await readOnce(address, after, signal, listener, (id) => {
			after = id;
			misses = 0;
		});
		if (signal.aborted) return;
		if (isOver === "again") continue;
		listener.onLost?.();
		missed();
		leaveNode();
		const pause = Math.min(PAUSE_FIRST_MS$1 * 2 ** misses++, PAUSE_LONGEST_MS$1);
		await pauseFor(pause, signal).catch(() => void 0);
	}
};
var readOnce = async (address, after, signal, listener, onId) => {
	if (!listener.whileHidden) await visible(signal);
	const watch = new AbortController();
	const stop = () => watch.abort();
	const hide = () => document.hidden && stop();
	signal.addEventListener("abort", stop);
	if (!listener.whileHidden && typeof document !== "undefined") document.addEventListener("visibilitychange", hide);
	let silence = setTimeout(stop, SILENT_MS);
	try {
		const { response, who } = await openStream(address, after, watch.signal);
		if (!response.ok || !response.body) return await refused(response, who);
		reached();
		listener.onOpen?.();
		const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
		const frames = frameReader();
		for (;;) {
			const { done, value } = await reader.read();
			if (done) return "lost";
			clearTimeout(silence);
			silence = setTimeout(stop, SILENT_MS);
			listener.onAlive?.();
			for (const { type, data, id } of frames(value)) {
				if (id) onId(id);
				if (type === "end") return await ended(JSON.parse(data), who);
				if (type === "resync") return "again";
				if (type === "position") listener.onPosition?.(JSON.parse(data));
				else if (data) listener.onEvent(JSON.parse(data));
			}
		}
	} catch (error) {
		if (error instanceof CallError) throw error;
		return typeof document !== "undefined" && document.hidden && !listener.whileHidden ? "again" : "lost";
	} finally {
		clearTimeout(silence);
		signal.removeEventListener("abort", stop);
		if (typeof document !== "undefined") document.removeEventListener("visibilitychange", hide);
	}
};
var refused = async (response, who) => {
	const problem = await response.json().catch(() => void 0);
	return problem?.code ? ended(problem, who) : "lost";
};
var ended = async (problem, who) => {
	if (await renewed(who, problem.code)) return "again";
	if (problem.retryable) return "lost";
	throw new CallError({
		kind: "refused",
		problem
	});
};
var visible = (signal) => new Promise((resolve) => {
	if (typeof document === "undefined" || !document.hidden || signal.aborted) return resolve();
	const look = () => {
		if (document.hidden && !signal.aborted) return;
		document.removeEventListener("visibilitychange", look);
		signal.removeEventListener("abort", look);
		resolve();
	};
	document.addEventListener("visibilitychange", look);
	signal.addEventListener("abort", look);
});
// src/customer/order/live.ts
var ARRIVAL_MS = 3e4;
var orderOf = (id) => contentOf(`order/${id}`);
var seenOf = ({ position, age_ms: age }) => position ? {
	at: position,
	since: now() - (age ?? 0)
} : void 0;
var useRestaurantOf = ({ restaurant_id: id }) => useContent(`restaurant/${id}/`, () => answer("GET /v1/restaurants/{id}", { path: { id } })).value;
var useLiveOrder = (id) => {
	const order = orderOf(id);
	const status = contentOf(`status/${id}`);
	const seen = useSignal();
	const path = { order_id: id };
	const readStatus = () => answer("GET /v1/order/{order_id}/status", { path });
	const load = async () => {
		await Promise.all([order.refresh(() => answer("GET /v1/order/{order_id}", { path })), status.refresh(readStatus)]);
		const courier = status.value?.courier;
		seen.value = courier ? seenOf(courier) ?? seen.value : void 0;
	};
	const isEnded = order.value !== void 0 && isOver(order.value);
	y$1(() => {
		load();
		if (isEnded) {
			loadOrders();
			return;
		}
		const end = new AbortController();
		follow$1("GET /v1/order/{order_id}/stream", {
			path,
			signal: end.signal
		}, {
			onOpen: () => void load(),
			onEvent: () => void load(),
			onPosition: (courier) => {
				seen.value = seenOf(courier) ?? seen.value;
			}
		}).catch(() => void 0);
		const timer = setInterval(() => document.hidden || status.load(readStatus), ARRIVAL_MS);
		return () => {
			end.abort();
			clearInterval(timer);
		};
	}, [id, isEnded]);
	return {
		order,
		status,
		seen,
		load
	};
};
// src/customer/order/contact.tsx
var Contacts = ({ order, status }) => {
	const calls = [{
		title: t$6("call_courier"),
		phone: status?.courier_phone
	}, {
		title: t$6("call_restaurant"),
		phone: useRestaurantOf(order)?.phone
	}].filter(({ phone }) => phone);
	return a($, { children: [
		calls.length > 0 && a(Rows, { children: calls.map(({ title, phone }) => a(Row, {
			picture: a(Icon, { name: "phone" }),
			title,
			detail: a("bdi", { children: spacedPhone(phone ?? "") }),
			href: `tel:${phone}`
		}, title)) }),
		a(SupportContact, {}),
		a("p", {
			class: "soft small",
			children: t$6("name_the_order", { number: order.number })
		})
	] });
};
var PickupPlace = ({ order }) => {
	const restaurant = useRestaurantOf(order);
	if (!restaurant) return null;
	const { name, address, position: point, phone } = restaurant;
	return a($, { children: [a("p", { children: [
		t$6("collect_at"),
		" ",
		a("bdi", {
			class: "strong",
			children: name
		}),
		a("br", {}),
		a("bdi", { children: address })
	] }), a("div", {
		class: "side wrap ways",
		children: [a(ButtonLink, {
			icon: "way",
			href: wayTo({
				point,
				label: name
			}, navigator.userAgent),
			children: t$6("directions")
		}), phone && a(ButtonLink, {
			icon: "phone",
			href: `tel:${phone}`,
			children: t$6("call_restaurant")
		})]
	})] });
};
// src/customer/order/help.tsx
var HelpPage = ({ id }) => {
	const live = useLiveOrder(id);
	const { value, at, error } = live.order;
	const problem = error === void 0 ? void 0 : explain(error).text;
	return a(Loaded, {
		value,
		at,
		problem,
		onRetry: live.load,
		children: (order) => isOver(order) ? a(Complain, { order }) : a(WhileItIsOpen, {
			order,
			live
		})
	});
};
var WhileItIsOpen = ({ order, live }) => {
	const status = live.status.value;
	const isCancelling = useSignal(false);
	const open = (is) => () => {
		isCancelling.value = is;
	};
	return a("div", {
		class: "column stack",
		children: [
			a("section", {
				class: "card stack",
				children: [
					a("h2", { children: t$6(`now_${happeningOf(order)}`) }),
					a("p", { children: t$6("promised", { window: `${day(order.promised.from)}, ${span(order.promised.from, order.promised.to)}` }) }),
					order.fulfilment === "delivery" && a("p", {
						class: "soft",
						children: t$6("late_rule")
					})
				]
			}),
			a(Contacts, {
				order,
				status
			}),
			a(Rows, { children: [
				["confirm", "declined"].includes(happeningOf(order)) && a(Row, {
					picture: a(Icon, { name: "card" }),
					title: t$6("finish_paying"),
					href: pages.to("order", { id: order.order_id })
				}),
				(isCancellable(order) || status?.overdue) && a(Row, {
					picture: a(Icon, { name: "close" }),
					title: t$6("cancel_order"),
					detail: t$6("cancel_hint"),
					onPress: open(true)
				}),
				a(Row, {
					picture: a(Icon, { name: "bag" }),
					title: t$6("after_it_came"),
					detail: t$6("after_hint")
				})
			] }),
			isCancelling.value && a(Cancel, {
				order,
				status,
				onClose: open(false),
				onChange: live.load
			})
		]
	});
};
var claimsOf = (id) => contentOf(`claims/${id}`);
var loadClaims = (id) => claimsOf(id).refresh(() => answer("GET /v1/order/{order_id}/claims", { path: { order_id: id } }));
var Complain = ({ order }) => {
	const id = order.order_id;
	y$1(() => {
		loadClaims(id);
	}, [id]);
	const claims = claimsOf(id).value ?? [];
	const isInTime = openUntil(order).claims(now());
	const isCharged = order.state === "completed" || order.bill?.customer_pays.amount !== 0;
	return a("div", {
		class: "column stack",
		children: [
			claims.map((claim) => a(ClaimCard, {
				claim,
				order
			}, claim.claim_id)),
			isInTime && isCharged && a(Form, { order }, claims.length),
			!isInTime && isCharged && a("p", {
				class: "card soft",
				children: t$6("claims_over")
			}),
			!isCharged && a("p", {
				class: "card",
				children: t$6("pays_nothing")
			}),
			a(Contacts, { order })
		]
	});
};
var useClaim = (order) => {
	const problem = useSignal();
	const isBusy = useSignal(false);
	const key = _(drawKey());
	const send = async (kind, lines, text, photo) => {
		if (isBusy.value) return;
		isBusy.value = true;
		problem.value = void 0;
		try {
			const taken = photo && await call("POST /v1/images", {
				query: { private: true },
				body: photo
			});
			const photos = taken && [taken.hash];
			await call("POST /v1/order/{order_id}/claims", {
				path: { order_id: order.order_id },
				body: {
					kind,
					lines,
					photos,
					text: text.trim() || void 0
				},
				key: key.current
			});
			await loadClaims(order.order_id);
		} catch (error) {
			const { text, fields } = explain(error);
			problem.value = fields["/lines"] ? t$6("claimed_before") : text;
		} finally {
			isBusy.value = false;
		}
	};
	return {
		problem,
		isBusy,
		send
	};
};
var Form = ({ order }) => {
	const kind = useSignal();
	const counts = useSignal({});
	const photo = useSignal();
	const text = useText();
	const { problem, isBusy, send } = useClaim(order);
	const lines = Object.entries(counts.value).filter(([, quantity]) => quantity > 0).map(([line, quantity]) => ({
		line: Number(line),
		quantity
	}));
	const chosen = kind.value;
	const needsLines = chosen !== void 0 && isAboutLines(chosen);
	const submit = (event) => {
		event.preventDefault();
		if (!chosen) problem.value = t$6("choose_kind");
		else if (needsLines && lines.length === 0) problem.value = t$6("choose_lines");
		else send(chosen, needsLines ? lines : [], text.value, photo.value);
	};
	return a("form", {
		class: "card stack",
		onSubmit: submit,
		children: [
			a(OneOf, {
				label: t$6("what_is_wrong"),
				value: chosen,
				options: kindsFor(order).map((value) => ({
					value,
					text: t$6(`wrong_${value}`)
				})),
				onChange: (value) => {
					kind.value = value;
					problem.value = void 0;
				}
			}),
			chosen === "allergy" && a("p", {
				class: "problem",
				children: t$6("allergy_hint")
			}),
			needsLines && a(Which, {
				order,
				counts
			}),
			chosen && a($, { children: [
				a(Field, {
					label: t$6("in_your_words"),
					optional: true,
					lines: 3,
					value: text,
					maxLength: 2e3
				}),
				a(PhotoInput, {
					value: photo.value,
					onChange: (taken) => {
						photo.value = taken;
					}
				}),
				a("p", {
					class: "soft small",
					children: needsLines && lines.length > 0 ? t$6("claim_next_amount", { amount: money(inCurrency(askedFor(order, lines))) }) : t$6("claim_next")
				})
			] }),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: [a(Icon, { name: "alert" }), problem.value]
			}),
			a(Submit, {
				large: true,
				wide: true,
				busy: isBusy.value,
				children: t$6("send")
			})
		]
	});
};
var Which = ({ order, counts }) => a("fieldset", {
	class: "options",
	children: [a("legend", {
		class: "strong",
		children: t$6("which_dishes")
	}), order.receipt.lines.map(({ title, quantity }, line) => a("div", {
		class: "option",
		children: [a("span", {
			class: "grow",
			children: [
				quantity,
				" × ",
				a("bdi", { children: title })
			]
		}), a(Stepper, {
			name: title,
			value: counts.value[line] ?? 0,
			most: quantity,
			onChange: (count) => {
				counts.value = {
					...counts.value,
					[line]: count
				};
			}
		})]
	}, `${line}${title}`))]
});
// src/ui/money.tsx
var Money = ({ of }) => a("span", {
	class: "number money",
	children: money(of)
});
var Receipt = ({ lines }) => a("dl", {
	class: "receipt",
	children: lines.map(({ text, detail, amount, total }, at) => a("div", {
		class: total ? "total" : void 0,
		children: [a("dt", { children: [text, detail && a("span", {
			class: "soft small detail",
			children: detail
		})] }), a("dd", { children: a(Money, { of: amount }) })]
	}, at))
});
// src/core/texts/papers/index.ts
var t$1 = speakLoaded("papers");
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
// src/core/time/periods.ts
var CALENDAR = {
	long: { dateStyle: "long" },
	weekday: {
		weekday: "short",
		day: "numeric",
		month: "short"
	},
	short: {
		day: "numeric",
		month: "short"
	},
	month: {
		month: "short",
		year: "numeric"
	}
};
var calendar = (from, style = "long", to = from) => times(`calendar ${style}`, CALENDAR[style], "UTC").formatRange(new Date(from), new Date(to));
// src/screens/money/papers.tsx
var readPdf = (id) => () => call("GET /v1/papers/{id}/pdf", {
	path: { id },
	slow: true
});
var titleOf = ({ kind, number }) => `${t$1.find(kind) ?? kind} ${number}`;
var detailsOf = ({ date, month, corrects, no_invoice }) => [
	month ? calendar(month, "month") : calendar(date),
	corrects && t$1("corrects", { number: corrects }),
	no_invoice && t$1("no_invoice")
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
					t$1.find(paper.kind) ?? paper.kind,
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
			label: t$1("download", { name: titleOf(paper) }),
			name: `${paper.number}.pdf`,
			read: readPdf(paper.paper_id)
		})]
	}, paper.paper_id))
});
// src/customer/order/papers.tsx
var Papers = ({ order }) => {
	const { order_id, number, state, refunds = [] } = order;
	const path = { order_id };
	const name = `papers/${order_id}/${refunds.map((refund) => refund.state)}`;
	const read = () => answer("GET /v1/order/{order_id}/papers", { path });
	const papers = useContent(name, read).value?.data ?? [];
	const notes = papers.filter(({ kind }) => kind === "credit_note");
	return a($, { children: [(state === "completed" || papers.length > 0) && a(Download, {
		kind: "quiet",
		name: `receipt-${number}.pdf`,
		read: () => call("GET /v1/order/{order_id}/receipt.pdf", {
			path,
			slow: true
		}),
		children: t$1("get_receipt")
	}), notes.length > 0 && a(PaperList, { of: notes })] });
};
// src/customer/order/rated.ts
var NAME$1 = "rated";
var MOST = 30;
var known = y();
var all = () => {
	known.value ??= small.read(NAME$1) ?? [];
	return known.value;
};
var isRated = (order_id) => all().includes(order_id);
var rememberRated = (order_id) => {
	known.value = [order_id, ...all().filter((one) => one !== order_id)].slice(0, MOST);
	small.write(NAME$1, known.value);
};
// src/customer/order/receipt.ts
var minus = ({ amount, currency }) => ({
	amount: -amount,
	currency
});
var feesOf = (bill, tip = 0) => {
	const { currency } = bill.total;
	const lines = [
		[t$6("dishes"), bill.dishes],
		[t$6("coupon"), minus(bill.discount)],
		[t$6("delivery"), bill.delivery_fee],
		[t$6("delivery_discount"), minus(bill.delivery_discount)],
		[t$6("service_fee"), bill.service_fee],
		[t$6("small_order_fee"), bill.small_order_fee],
		[t$6("bag_fee"), bill.bag_fee],
		[t$6("tax_added"), bill.tax_added],
		[t$6("tip"), {
			amount: bill.tip.amount + tip,
			currency
		}]
	].filter(([, { amount }]) => amount !== 0).map(([text, amount]) => ({
		text,
		amount
	}));
	lines.push({
		text: t$6("total"),
		amount: {
			amount: bill.total.amount + tip,
			currency
		},
		total: true
	});
	return lines;
};
var belowDishes = (bill) => feesOf(bill).filter(({ text }) => text !== t$6("dishes"));
var taxesOf = (bill) => bill.taxes.filter(({ tax }) => tax.amount !== 0).map(({ millionths, tax }) => ({
	text: t$6("tax", { rate: taxRate(millionths) }),
	amount: tax
}));
var costOf = (order) => {
	if (!isOver(order) || order.state === "completed") return void 0;
	const pays = order.bill?.customer_pays;
	return !pays || pays.amount === 0 ? t$6("pays_nothing") : t$6("pays", { amount: money(pays) });
};
// src/core/food/refunds.ts
var refundsOfReceipt = ({ refunds = [], payments = [] }) => refunds.filter(({ state, payment_id: id }) => state !== "failed" && !payments.some((one) => one.tip_for && one.payment_id === id));
// src/screens/seller.tsx
var details = ({ legal_name, brand, address, vat_id, legal, version }) => {
	const lines = [
		legal_name || brand,
		address,
		vat_id && `${t$13("vat_id")}: ${vat_id}`
	];
	return a("div", {
		class: "small",
		children: [
			lines.some(Boolean) && a("b", { children: t$13("seller") }),
			a("p", {
				class: "company-address",
				children: lines.filter(Boolean).join("\n")
			}),
			a("p", {
				class: "company-links",
				children: legal.map((page) => a(LegalLink, {
					page,
					version
				}, page))
			})
		]
	});
};
var Seller = ({ version }) => {
	const { company, slug } = city().value ?? {};
	if (!version) return null;
	if (company?.version === version) return details(company);
	const read = () => answer("GET /v1/company", { query: { version } });
	return a(Shown, {
		name: `company/${slug}/${version}`,
		read,
		children: (old) => details(old.company)
	});
};
// src/customer/order/receipt-sheet.tsx
var Business = ({ of }) => a("p", {
	class: "soft small",
	children: [
		a("b", { children: t$6("food_from") }),
		a("br", {}),
		a("bdi", { children: [of.legal_name || of.name, of.address].filter(Boolean).join(", ") }),
		a("br", {}),
		of.vat_id && t$6("tax_number", { id: of.vat_id })
	]
});
var ReceiptSheet = ({ order, onClose }) => {
	const { receipt, placed_at: at, address } = order;
	const restaurant = useRestaurantOf(order);
	const cost = costOf(order);
	const lines = receipt.lines.map(({ title, quantity, options, total }) => ({
		text: a($, { children: [
			quantity,
			" × ",
			a("bdi", { children: title })
		] }),
		detail: options.map((one) => one.title).join(", ") || void 0,
		amount: total
	}));
	const back = refundsOfReceipt(order).map(({ amount }) => ({
		text: t$6("refunded"),
		amount: {
			...amount,
			amount: -amount.amount
		}
	}));
	return a(Sheet, {
		title: t$6("receipt"),
		onClose,
		foot: a(Button, {
			wide: true,
			icon: "print",
			onPress: () => print(),
			children: t$6("print")
		}),
		children: [
			a("p", {
				class: "soft small",
				children: [
					a("bdi", { children: order.restaurant_name }),
					" · ",
					date(at),
					", ",
					time(at),
					order.number && ` · ${t$6("order_number", { number: order.number })}`,
					address && a($, { children: [a("br", {}), a("bdi", { children: address.lines })] })
				]
			}),
			a(Receipt, { lines: cost ? lines : [...lines, ...belowDishes(receipt)] }),
			cost && a("p", {
				class: "strong",
				children: [
					t$6(`now_${happeningOf(order)}`),
					a("br", {}),
					cost
				]
			}),
			back.length > 0 && a(Receipt, { lines: back }),
			a("div", {
				class: "small soft",
				children: !cost && a(Receipt, { lines: taxesOf(receipt) })
			}),
			restaurant && a(Business, { of: restaurant }),
			a(Seller, { version: order.company_version })
		]
	});
};
// src/core/texts/checkout/index.ts
var t = speakLoaded("checkout");
// src/customer/order/pay-again.tsx
var PayAgain = ({ order, payment, onChange }) => {
	if (payment?.state === "action_required" && payment.action_url) return a(Confirm, {
		url: payment.action_url,
		hint: t$6("confirm_hint"),
		onChange
	});
	if (payment?.state !== "failed") return null;
	return a(AnotherCard, {
		order,
		payment,
		onChange
	});
};
var declineOf = ({ decline }) => t$6.find(`decline_${decline}`) ?? t$6("decline_card_declined");
var Confirm = ({ url, hint, waits = false, onChange }) => {
	const problem = useSignal();
	const isBegun = _(waits);
	const isHere = isConfirmedHere(url);
	const confirm = async () => {
		const key = city().value?.payment.public_key ?? "";
		problem.value = void 0;
		problem.value = await confirmPayment(key, url).catch(() => t$6("card_form_missing"));
		await onChange();
	};
	y$1(() => {
		if (!isHere || isBegun.current) return;
		isBegun.current = true;
		confirm();
	}, [isHere]);
	return a("section", {
		class: "card stack attention",
		"aria-label": t$6("confirm_title"),
		children: [
			a("h2", { children: t$6("confirm_title") }),
			a("p", {
				class: "soft",
				children: hint
			}),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: [a(Icon, { name: "alert" }), problem.value]
			}),
			isHere ? a(Button, {
				kind: "main",
				wide: true,
				onPress: confirm,
				children: t$6("confirm")
			}) : a("a", {
				class: "button main wide",
				href: url,
				target: "_blank",
				rel: "noopener",
				children: [a(Icon, { name: "lock" }), t$6("confirm")]
			})
		]
	});
};
var AnotherCard = ({ order, payment, onChange }) => {
	const wallet = useWallet({
		cash: !order.contactless,
		named: true
	});
	const problem = useSignal();
	const key = _(drawKey());
	const pay = async () => {
		const means = await wallet.ready();
		const body = means && paymentOf(means);
		if (!(means && body)) return;
		problem.value = void 0;
		saveWhenPaid(order.order_id, means.kind === "new" && means.keep ? means.card : void 0);
		try {
			const path = { order_id: order.order_id };
			await call("POST /v1/order/{order_id}/payment", {
				path,
				body: { payment: body },
				key: key.current
			});
			key.current = drawKey();
			await onChange();
		} catch (error) {
			const isOff = isRefused(error, "method_off");
			problem.value = isOff ? t("method_off") : explain(error).text;
			if (isOff) await loadCity();
			await onChange();
		}
	};
	return a("section", {
		class: "card stack attention",
		"aria-label": t$6("declined_title"),
		children: [
			a("h2", { children: t$6("declined_title") }),
			a("p", { children: declineOf(payment) }),
			a(Ways, { wallet }),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: [a(Icon, { name: "alert" }), problem.value]
			}),
			a(Button, {
				kind: "main",
				large: true,
				wide: true,
				disabled: hasNoWay(wallet),
				onPress: pay,
				children: t$6("pay_amount", { amount: money(payment.amount) })
			})
		]
	});
};
// src/customer/order/tips.tsx
var LOOK_MS = 2e3;
var KINDS = {
	paying: "warm",
	confirm: "warm",
	paid: "good",
	unpaid: "bad",
	disputed: "plain"
};
var STAGES = {
	action_required: "confirm",
	captured: "paid",
	failed: "unpaid",
	voiding: "unpaid",
	voided: "unpaid",
	disputed: "disputed",
	lost: "disputed"
};
var stageOf = ({ state }) => STAGES[state] ?? "paying";
var reload = ({ order_id }) => orderOf(order_id).refresh(() => answer("GET /v1/order/{order_id}", { path: { order_id } }));
var mayTip = (order) => takesCards() && openUntil(order).tips(now());
var explainTip = (error) => {
	if (error instanceof CallError && error.failure.kind === "refused") {
		const { minimum, errors } = error.failure.problem;
		if (typeof minimum === "number") return t$6("tip_at_least", { amount: money(inCurrency(minimum)) });
		if (errors?.[0]?.pointer === "/tips") return t$6("tips_used_up");
	}
	return explain(error).text;
};
var useTipping = (order) => {
	const wallet = useWallet({ named: true });
	const open = _({ key: drawKey() });
	const send = async (amount, to) => {
		open.current.means ??= await wallet.ready();
		const { key, means } = open.current;
		const payment = means && paymentOf(means);
		if (!(means && payment)) return false;
		try {
			const { payment_id } = await call("POST /v1/order/{order_id}/tip", {
				path: { order_id: order.order_id },
				body: {
					amount,
					to: to ?? (order.courier_id ? "courier" : "kitchen"),
					payment
				},
				key
			});
			if (means.kind === "new" && means.keep) saveWhenPaid(payment_id, means.card);
		} catch (error) {
			if (isRefused(error)) open.current = { key };
			throw error;
		}
		open.current = { key: drawKey() };
		await reload(order);
		return true;
	};
	return {
		wallet,
		send
	};
};
var Tips = ({ order }) => {
	const tips = (order.payments ?? []).filter(({ tip_for }) => tip_for);
	const isOpen = tips.map(stageOf).some((stage) => stage === "paying" || stage === "confirm");
	y$1(() => {
		if (!isOpen) return;
		const timer = setInterval(() => document.hidden || reload(order), LOOK_MS);
		return () => clearInterval(timer);
	}, [isOpen, order.order_id]);
	if (tips.length === 0) return null;
	return a("ul", {
		class: "card stack",
		"aria-label": t$6("tips"),
		children: tips.map((tip) => a(Tip, {
			order,
			tip,
			isLast: tip === tips.at(-1)
		}, tip.payment_id))
	});
};
var Tip = ({ order, tip, isLast }) => {
	const stage = stageOf(tip);
	y$1(() => {
		if (stage === "paid") savePaidCard(tip.payment_id);
	}, [stage]);
	return a("li", {
		class: "stack",
		children: [
			a("p", {
				class: "side wrap",
				role: "status",
				children: [a("span", {
					class: "grow",
					children: t$6("tip_of", { amount: money(tip.amount) })
				}), a(Badge, {
					kind: KINDS[stage],
					children: t$6(`tip_${stage}`)
				})]
			}),
			stage === "confirm" && tip.action_url && a(Confirm, {
				url: tip.action_url,
				hint: t$6("tip_confirm_hint"),
				waits: !isLast,
				onChange: () => reload(order)
			}),
			stage === "unpaid" && isLast && mayTip(order) && a(TipAgain, {
				order,
				tip
			})
		]
	});
};
var TipAgain = ({ order, tip }) => {
	const { wallet, send } = useTipping(order);
	const problem = useSignal();
	const pay = async () => {
		problem.value = void 0;
		await send(tip.amount.amount, tip.tip_for).catch((error) => {
			problem.value = explainTip(error);
		});
	};
	return a($, { children: [
		a("p", { children: declineOf(tip) }),
		a(Ways, { wallet }),
		problem.value && a("p", {
			class: "problem",
			role: "alert",
			children: [a(Icon, { name: "alert" }), problem.value]
		}),
		a(Button, {
			wide: true,
			onPress: pay,
			children: t$6("pay_amount", { amount: money(tip.amount) })
		})
	] });
};
// src/customer/order/ended.tsx
var SIGNS = {
	completed: "check",
	no_show: "alert"
};
var reasonOf = ({ reject_reason: rejected, cancel_reason: cancelled }) => (rejected && t$6.find(`rejected_${rejected}`)) ?? (cancelled && t$6.find(`cancelled_${cancelled}`)) ?? void 0;
var IN_VAIN = [
	"closing_early",
	"busy",
	"equipment",
	"other",
	"restaurant_closed",
	"no_courier"
];
var Next = ({ order }) => {
	const can = openUntil(order);
	const why = order.reject_reason ?? order.cancel_reason ?? "";
	const isTooFar = why === "too_far";
	const isInVain = order.state === "expired" || IN_VAIN.includes(why) || isTooFar;
	const canRate = can.rating(now()) || mayTip(order);
	const isDone = isRated(order.order_id);
	const isFirst = !isInVain && !(canRate && !isDone);
	const pickUp = () => {
		wishFor({ fulfilment: "pickup" });
		return orderAgain(order);
	};
	return a($, { children: [
		canRate && a(ButtonLink, {
			kind: isDone ? "plain" : "main",
			large: true,
			wide: true,
			icon: "star",
			href: pages.to("rate", { id: order.order_id }),
			children: isDone ? t$6("other_stars") : t$6("how_was_it")
		}),
		isInVain && a(ButtonLink, {
			kind: "main",
			large: true,
			wide: true,
			icon: "search",
			href: pages.to("find"),
			children: t$6("other_restaurants")
		}),
		isTooFar ? a(Button, {
			large: true,
			wide: true,
			icon: "bag",
			onPress: pickUp,
			children: t$6("take_pickup")
		}) : a(Button, {
			kind: isFirst ? "main" : "plain",
			large: true,
			wide: true,
			icon: "turn",
			onPress: () => orderAgain(order),
			children: t$6("same_again")
		})
	] });
};
var Ended = ({ order }) => {
	const isOpen = useSignal(false);
	const happening = happeningOf(order);
	const ended = endedAt(order);
	const path = { id: order.order_id };
	const isGood = order.state === "completed";
	const why = reasonOf(order);
	const cost = costOf(order);
	return a("div", {
		class: "column stack ended",
		children: [
			a("section", {
				class: "stack outcome",
				"aria-label": t$6("state"),
				children: [
					a("span", {
						class: isGood ? "sign good" : "sign",
						children: a(Icon, { name: SIGNS[order.state] ?? "close" })
					}),
					a("h2", { children: t$6(`now_${happening}`) }),
					a("p", {
						class: "soft",
						children: [a("bdi", { children: order.restaurant_name }), ended && ` · ${date(ended)}, ${time(ended)}`]
					}),
					why && a("p", { children: why }),
					cost && a("p", {
						class: "strong",
						children: cost
					})
				]
			}),
			a(Tips, { order }),
			a(Next, { order }),
			a("section", {
				class: "card",
				"aria-label": t$6("receipt"),
				children: [
					a(Receipt, { lines: [...linesOf(order), ...isGood ? belowDishes(order.receipt) : []] }),
					a(Refunds, { order }),
					a(Button, {
						kind: "quiet",
						icon: "receipt",
						onPress: () => {
							isOpen.value = true;
						},
						children: t$6(isGood ? "whole_receipt" : "receipt")
					}),
					a(Papers, { order })
				]
			}),
			a(Rows, { children: a(Row, {
				picture: a(Icon, { name: "help" }),
				title: t$6("something_wrong"),
				detail: order.claim_ids?.length ? t$6("claims_made") : void 0,
				href: pages.to("help", path)
			}) }),
			isOpen.value && a(ReceiptSheet, {
				order,
				onClose: () => {
					isOpen.value = false;
				}
			})
		]
	});
};
var linesOf = ({ receipt }) => receipt.lines.map(({ title, quantity, total }) => ({
	text: a($, { children: [
		quantity,
		" × ",
		a("bdi", { children: title })
	] }),
	amount: total
}));
var Refunds = ({ order: { refunds = [] } }) => a("ul", {
	class: "stack refunds",
	children: [refunds.map(({ refund_id: id, amount, state, owed }) => a("li", {
		class: "side wrap refund",
		children: [a("span", { children: t$6("refund", { amount: money(amount) }) }), a(Badge, {
			kind: state === "failed" ? "bad" : owed || state === "pending" ? "warm" : "good",
			children: t$6.find(`refund_${owed ? "owed" : state}`) ?? state
		})]
	}, id)), refunds.some(({ owed }) => owed) && a("li", {
		class: "stack",
		children: [a("p", {
			class: "soft small",
			children: t$6("refund_owed_how")
		}), a(SupportContact, {})]
	})]
});
// src/core/food/rescued.ts
var isRemade = ({ state, timeline }) => [
	"accepted",
	"preparing",
	"ready"
].includes(state) && timeline.some(({ what }) => what === "order.remake");
var changesCourier = ({ state, delivery_state }) => state === "handed_off" && [
	"unassigned",
	"offering",
	"assigned",
	"at_store"
].includes(delivery_state ?? "");
// src/core/texts/rescued/index.ts
var rescued = speakLoaded("rescued");
// src/customer/order/now.tsx
var TICK_MS = 5e3;
var Ago = ({ since }) => {
	const tick = useSignal(0);
	y$1(() => {
		const timer = setInterval(() => {
			tick.value++;
		}, TICK_MS);
		return () => clearInterval(timer);
	}, [tick]);
	return a("span", { children: t$6("seen_ago", { ago: ago(since) }) }, tick.value);
};
var sentenceOf = (happening, status) => {
	if (happening === "ready" && status?.arrival?.waits_for) return t$8("ready");
	const name = status?.courier?.first_name;
	if (name && (happening === "on_the_way" || happening === "at_door" || happening === "at_kitchen")) return t$6(`named_${happening}`, { name });
	return t$6(`now_${happening}`);
};
var Now = ({ order, status, seen }) => {
	const happening = happeningOf(order);
	const sentence = changesCourier(order) ? rescued("changes_courier") : sentenceOf(happening, status);
	const isFirst = _(true);
	y$1(() => {
		if (!isFirst.current) announce(sentence);
		isFirst.current = false;
	}, [sentence]);
	const window = status?.arrival ?? status?.eta ?? order.promised;
	const isGuess = Boolean(status?.arrival?.waits_for);
	const left = happening === "at_door" || isGuess ? void 0 : minutesLeft(status?.arrival, now());
	const isLater = day(window.from) !== day(Date.now());
	return a("section", {
		class: "now stack",
		"aria-label": t$6("state"),
		children: [
			a("p", {
				class: "soft small",
				children: [order.number && `${t$6("order_number", { number: order.number })} · `, a("bdi", { children: order.restaurant_name })]
			}),
			!hasFailed(happening) && a("p", {
				class: "window number",
				children: [
					isLater && a("span", {
						class: "day",
						children: [day(window.from), " "]
					}),
					happening === "at_door" ? t$6("step_door") : span(window.from, window.to),
					isGuess && a("span", {
						class: "left soft",
						children: [" ", t$8("uncertain")]
					}),
					left && a("span", {
						class: "left soft",
						children: [" ", t$6("in_about", { minutes: minutes(left) })]
					})
				]
			}),
			a("p", { children: [
				a("b", { children: sentence }),
				" ",
				seen && a("span", {
					class: "soft small seen",
					children: a(Ago, { since: seen.since })
				})
			] }),
			isRemade(order) && a("p", { children: rescued("new_meal") }),
			a(Steps, {
				order,
				happening
			})
		]
	});
};
var Steps = ({ order, happening }) => {
	const steps = order.fulfilment === "pickup" ? PICKUP_STEPS : STEPS$1;
	const at = stepOf(happening);
	return a("ol", {
		class: "steps",
		children: steps.map((step, place) => {
			const isDone = at !== void 0 && place < at;
			const isNow = place === at;
			return a("li", {
				class: isDone ? "done" : isNow ? "under-way" : void 0,
				"aria-current": isNow ? "step" : void 0,
				children: [t$6(`step_${step}`), isDone && a("span", {
					class: "heard",
					children: [
						" (",
						t$6("done"),
						")"
					]
				})]
			}, step);
		})
	});
};
var EARTH_M = 40075017;
var spotOf = ({ lat, lng }) => {
	const sine = Math.sin(lat * Math.PI / 180);
	return [(lng + 180) / 360, .5 - Math.log((1 + sine) / (1 - sine)) / (4 * Math.PI)];
};
var placeOf = ([x, y]) => {
	return {
		lat: Math.atan(Math.sinh((.5 - y) * 2 * Math.PI)) * 180 / Math.PI,
		lng: x * 360 - 180
	};
};
var metresPerPixel = (y, zoom) => {
	const { lat } = placeOf([0, y]);
	return EARTH_M * Math.cos(lat * Math.PI / 180) / (256 * 2 ** zoom);
};
var scaleOf = (y, zoom, widest = 110) => {
	const pixel = metresPerPixel(y, zoom);
	const zeros = 10 ** Math.floor(Math.log10(pixel * widest));
	const metres = ([
		5,
		2,
		1
	].find((step) => step * zeros <= pixel * widest) ?? 1) * zeros;
	return {
		metres,
		width: metres / pixel
	};
};
// src/map/areas.ts
var pointsOf = (corners, around) => {
	const [left, top] = spotOf(around);
	return corners.map((corner) => {
		const [x, y] = spotOf(corner);
		return `${x - left},${y - top}`;
	}).join(" ");
};
// src/map/gestures.ts
var STEP$1 = 80;
var KEYS = {
	ArrowLeft: [STEP$1, 0],
	ArrowRight: [-80, 0],
	ArrowUp: [0, STEP$1],
	ArrowDown: [0, -80]
};
var listen = (element, { move, zoom }, signal) => {
	const fingers = new Map();
	const at = (event) => {
		const { left, top } = element.getBoundingClientRect();
		return [event.clientX - left, event.clientY - top];
	};
	const spread = () => {
		const [[ax, ay], [bx, by]] = [...fingers.values()];
		return {
			wide: Math.hypot(ax - bx, ay - by),
			x: (ax + bx) / 2,
			y: (ay + by) / 2
		};
	};
	const isControl = ({ target }) => target instanceof Element && target.closest("a, button") !== null;
	const down = (event) => {
		if (isControl(event)) return;
		element.setPointerCapture(event.pointerId);
		fingers.set(event.pointerId, at(event));
	};
	const slide = (event) => {
		const before = fingers.get(event.pointerId);
		if (!before) return;
		const were = fingers.size === 2 ? spread() : void 0;
		const [x, y] = at(event);
		fingers.set(event.pointerId, [x, y]);
		if (!were) return fingers.size === 1 ? move(x - before[0], y - before[1]) : void 0;
		const are = spread();
		move(are.x - were.x, are.y - were.y);
		zoom(Math.log2(are.wide / Math.max(were.wide, 1)), are.x, are.y);
	};
	const up = (event) => {
		fingers.delete(event.pointerId);
	};
	const turn = (event) => {
		event.preventDefault();
		zoom(Math.max(-1, Math.min(1, -event.deltaY / (event.ctrlKey ? 100 : 300))), ...at(event));
	};
	const press = (event) => {
		if (event.ctrlKey || event.metaKey || event.target !== element) return;
		const step = KEYS[event.key];
		if (step) move(...step);
		else if (event.key === "+" || event.key === "=") zoom(1);
		else if (event.key === "-") zoom(-1);
		else return;
		event.preventDefault();
	};
	element.addEventListener("pointerdown", down, { signal });
	element.addEventListener("pointermove", slide, { signal });
	element.addEventListener("pointerup", up, { signal });
	element.addEventListener("pointercancel", up, { signal });
	element.addEventListener("dblclick", (event) => isControl(event) || zoom(1, ...at(event)), { signal });
	element.addEventListener("wheel", turn, {
		passive: false,
		signal
	});
	element.addEventListener("keydown", press, { signal });
};
// src/map/painter.ts
var INKS = [
	"land",
	"green",
	"sand",
	"water",
	"house",
	"road",
	"main",
	"edge",
	"path",
	"rail",
	"text",
	"halo",
	"route"
];
var ROADS = [
	[
		"r5",
		1.6,
		15,
		"path"
	],
	[
		"r4",
		7,
		13.2,
		"road"
	],
	[
		"r3",
		9.5,
		12,
		"road"
	],
	[
		"r2",
		11.5,
		0,
		"main"
	],
	[
		"r1",
		14,
		0,
		"main"
	]
];
var inksOf = (element) => {
	const style = getComputedStyle(element);
	const probe = document.createElement("i");
	element.append(probe);
	const inks = INKS.map((name) => {
		probe.style.color = style.getPropertyValue(`--map-${name}`);
		return [name, getComputedStyle(probe).color];
	});
	probe.remove();
	return Object.fromEntries(inks);
};
var paint = (context, view, ground, inks) => {
	const pieces = piecesOf(view, ground);
	const grown = 2 ** ((view.zoom - 16) * .85);
	const each = (kind, act) => {
		for (const { tile, x, y, scale, clip } of pieces) {
			const path = tile.shapes[kind];
			if (!path) continue;
			context.save();
			context.beginPath();
			context.rect(clip[0] - .3, clip[1] - .3, clip[2] + .6, clip[2] + .6);
			context.clip();
			context.translate(x, y);
			context.scale(scale, scale);
			act(path, scale);
			context.restore();
		}
	};
	const fill = (kind, ink) => {
		context.fillStyle = ink;
		each(kind, (path) => context.fill(path));
	};
	const stroke = (kind, ink, width) => {
		context.strokeStyle = ink;
		context.lineCap = "round";
		context.lineJoin = "round";
		each(kind, (path, scale) => {
			context.lineWidth = width / scale;
			context.stroke(path);
		});
	};
	fill("s", inks.sand);
	fill("g", inks.green);
	fill("w", inks.water);
	if (view.zoom > 15) fill("b", inks.house);
	stroke("t", inks.rail, Math.max(.8, 1.8 * grown));
	const roads = ROADS.filter(([, , from]) => view.zoom >= from);
	const widthOf = (width) => Math.max(width > 8 ? 1.4 : .8, width * grown);
	for (const [kind, width] of roads) if (view.zoom > 13.5 && kind !== "r5") stroke(kind, inks.edge, widthOf(width) + 1.5);
	for (const [kind, width, , ink] of roads) stroke(kind, inks[ink], widthOf(width));
	write(context, view, pieces, inks);
};
var piecesOf = ({ x, y, zoom, width, height }, ground) => {
	const level = ground.levelAt(zoom);
	const world = 256 * 2 ** zoom;
	const side = world / 2 ** level;
	const [left, top] = [x * world - width / 2, y * world - height / 2];
	const pieces = [];
	for (let i = Math.floor(left / side); i * side < left + width; i++) for (let j = Math.floor(top / side); j * side < top + height; j++) {
		const [atX, atY] = [i * side - left, j * side - top];
		const clip = [
			atX,
			atY,
			side
		];
		const tile = ground.at(level, i, j);
		if (tile) pieces.push({
			tile,
			x: atX,
			y: atY,
			scale: side / UNITS,
			clip
		});
		const up = tile ? void 0 : ground.coarser(level, i, j);
		if (up) {
			const corner = {
				x: atX - i % up.by * side,
				y: atY - j % up.by * side
			};
			pieces.push({
				tile: up.tile,
				...corner,
				scale: side * up.by / UNITS,
				clip
			});
		}
	}
	return pieces;
};
var APART = 260;
var write = (context, { width, height }, pieces, inks) => {
	const taken = [];
	const said = new Map();
	const names = pieces.flatMap(({ tile, x, y, scale }) => tile.labels.map(([text, rank, atX, atY, angle, length]) => ({
		text,
		rank,
		x: x + atX * scale,
		y: y + atY * scale,
		angle: angle * Math.PI / 180,
		room: length * scale
	})));
	context.textAlign = "center";
	context.textBaseline = "middle";
	context.lineJoin = "round";
	context.strokeStyle = inks.halo;
	context.fillStyle = inks.text;
	for (const name of names.sort((a, b) => a.rank - b.rank || b.room - a.room)) {
		if (name.x < 0 || name.y < 0 || name.x > width || name.y > height) continue;
		const size = name.rank < 1 ? 13.5 : name.rank < 3 ? 12.5 : 11.5;
		context.font = `${name.rank < 1 ? 700 : 550} ${size}px system-ui, sans-serif`;
		const long = context.measureText(name.text).width;
		if (long > name.room * 1.15) continue;
		const steps = Math.ceil(long / size);
		const places = Array.from({ length: steps + 1 }, (_, step) => {
			const along = (step / steps - .5) * long;
			return [name.x + Math.cos(name.angle) * along, name.y + Math.sin(name.angle) * along];
		});
		const isClose = ([x, y]) => taken.some(([u, v]) => Math.abs(x - u) < size * 1.4 && Math.abs(y - v) < size * 1.4);
		const before = said.get(name.text) ?? [];
		if (before.some(([x, y]) => Math.hypot(x - name.x, y - name.y) < APART) || places.some(isClose)) continue;
		taken.push(...places);
		said.set(name.text, [...before, [name.x, name.y]]);
		context.save();
		context.translate(name.x, name.y);
		context.rotate(name.angle);
		context.lineWidth = 3;
		context.strokeText(name.text, 0, 0);
		context.fillText(name.text, 0, 0);
		context.restore();
	}
};
// src/map/city-map.ts
var EDGE = .3;
var REST_MS$1 = 90;
var LEAST_ZOOM = 10;
var MOST_ZOOM = 18;
var CLOSE_ZOOM = 16;
var clamp = (value, least, most) => Math.min(most, Math.max(least, value));
var CityMap = class {
	#host;
	#ground;
	#canvas = document.createElement("canvas");
	#end = new AbortController();
	#onScale;
	#sizes;
	#inks;
	#x = 0;
	#y = 0;
	#zoom = 15;
	#width = 0;
	#height = 0;
	#edge = 0;
	#painted = {
		x: 0,
		y: 0,
		zoom: 15
	};
	#frame;
	#rest;
	#route = [];
	#pins = [];
	#cover;
	#fitted;
	constructor(host, ground, onScale) {
		this.#host = host;
		this.#onScale = onScale;
		this.#ground = ground;
		ground?.listen(() => this.#draw(), this.#end.signal);
		this.#canvas.setAttribute("aria-hidden", "true");
		host.prepend(this.#canvas);
		this.#inks = inksOf(host);
		const restyle = () => {
			this.#inks = inksOf(host);
			this.#draw();
		};
		const { signal } = this.#end;
		matchMedia("(prefers-color-scheme: dark)").addEventListener("change", restyle, { signal });
		this.#sizes = new ResizeObserver(() => this.#resize());
		this.#sizes.observe(host);
		this.#resize();
	}
	letMove(onMove) {
		const moved = () => {
			this.#fitted = void 0;
			onMove?.(placeOf([this.#x, this.#y]));
		};
		const move = (x, y) => {
			this.#move(x, y);
			moved();
		};
		const zoom = (by, x, y) => {
			this.zoomBy(by, x, y);
			moved();
		};
		listen(this.#host, {
			move,
			zoom
		}, this.#end.signal);
	}
	fit(places, room) {
		this.#fitted = {
			places,
			room
		};
		const spots = places.map(spotOf);
		if (spots.length === 0 || this.#width === 0) return;
		const xs = spots.map(([x]) => x);
		const ys = spots.map(([, y]) => y);
		const [left, right] = [Math.min(...xs), Math.max(...xs)];
		const [top, bottom] = [Math.min(...ys), Math.max(...ys)];
		const wide = Math.max(this.#width - room.left - room.right, 40) / Math.max(right - left, 1e-9);
		const high = Math.max(this.#height - room.top - room.bottom, 40) / Math.max(bottom - top, 1e-9);
		this.#zoom = clamp(Math.log2(Math.min(wide, high) / 256), LEAST_ZOOM, CLOSE_ZOOM);
		const world = 256 * 2 ** this.#zoom;
		this.#x = (left + right) / 2 + (room.right - room.left) / 2 / world;
		this.#y = (top + bottom) / 2 + (room.bottom - room.top) / 2 / world;
		this.#draw();
	}
	pin(pins) {
		const known = new Set(this.#pins.map(({ element }) => element));
		this.#pins = pins.map(({ element, at }) => ({
			element,
			spot: spotOf(at)
		}));
		for (const { element, byHand } of pins) {
			const glides = known.has(element) && !byHand;
			element.style.transition = glides ? "transform 1s linear" : "none";
		}
		this.#place();
	}
	cover(element, around) {
		this.#cover = {
			element,
			spot: spotOf(around)
		};
		this.#place();
	}
	placeAt(x, y) {
		const world = 256 * 2 ** this.#zoom;
		return placeOf([this.#x + (x - this.#width / 2) / world, this.#y + (y - this.#height / 2) / world]);
	}
	line(places) {
		this.#route = places.map(spotOf);
		this.#draw();
	}
	zoomBy(by, x = this.#width / 2, y = this.#height / 2) {
		const before = 256 * 2 ** this.#zoom;
		this.#zoom = clamp(this.#zoom + by, LEAST_ZOOM, MOST_ZOOM);
		const after = 256 * 2 ** this.#zoom;
		this.#x += (x - this.#width / 2) * (1 / before - 1 / after);
		this.#y += (y - this.#height / 2) * (1 / before - 1 / after);
		this.#shift();
	}
	close() {
		this.#end.abort();
		this.#sizes.disconnect();
		clearTimeout(this.#rest);
		if (this.#frame !== void 0) cancelAnimationFrame(this.#frame);
		this.#canvas.remove();
	}
	#move(x, y) {
		const world = 256 * 2 ** this.#zoom;
		this.#x -= x / world;
		this.#y = clamp(this.#y - y / world, 0, 1);
		this.#shift();
	}
	#resize() {
		this.#width = this.#host.clientWidth;
		this.#height = this.#host.clientHeight;
		this.#edge = Math.round(Math.min(this.#width, this.#height) * EDGE);
		if (this.#fitted) this.fit(this.#fitted.places, this.#fitted.room);
		this.#draw();
	}
	#draw() {
		this.#frame ??= requestAnimationFrame(() => {
			this.#frame = void 0;
			this.#paint();
			this.#place("none");
		});
	}
	#shift() {
		const world = 256 * 2 ** this.#zoom;
		const scale = 2 ** (this.#zoom - this.#painted.zoom);
		const x = (this.#painted.x - this.#x) * world;
		const y = (this.#painted.y - this.#y) * world;
		this.#canvas.style.transform = `translate(${x}px, ${y}px) scale(${scale})`;
		this.#place("none");
		clearTimeout(this.#rest);
		if (Math.max(Math.abs(x), Math.abs(y)) > this.#edge * .9 || scale < .8 || scale > 2.5) this.#draw();
		else this.#rest = setTimeout(() => this.#draw(), REST_MS$1);
	}
	#place(glide) {
		const world = 256 * 2 ** this.#zoom;
		for (const { element, spot } of this.#pins) {
			const x = (spot[0] - this.#x) * world + this.#width / 2;
			const y = (spot[1] - this.#y) * world + this.#height / 2;
			if (glide) element.style.transition = glide;
			element.style.transform = `translate(${x}px, ${y}px)`;
		}
		if (!this.#cover) return;
		const { element, spot } = this.#cover;
		const x = (spot[0] - this.#x) * world + this.#width / 2;
		const y = (spot[1] - this.#y) * world + this.#height / 2;
		element.style.transform = `translate(${x}px, ${y}px) scale(${world})`;
	}
	#paint() {
		const sharp = Math.min(devicePixelRatio, 2);
		const width = this.#width + 2 * this.#edge;
		const height = this.#height + 2 * this.#edge;
		const context = this.#canvas.getContext("2d", { alpha: false });
		if (!context || this.#width === 0) return;
		this.#canvas.width = width * sharp;
		this.#canvas.height = height * sharp;
		const { style } = this.#canvas;
		style.width = `${width}px`;
		style.height = `${height}px`;
		style.inset = `${-this.#edge}px auto auto ${-this.#edge}px`;
		style.transform = "";
		this.#painted = {
			x: this.#x,
			y: this.#y,
			zoom: this.#zoom
		};
		context.setTransform(sharp, 0, 0, sharp, 0, 0);
		context.fillStyle = this.#inks.land;
		context.fillRect(0, 0, width, height);
		const view = {
			...this.#painted,
			width,
			height
		};
		if (this.#x === 0 && this.#y === 0) return;
		if (this.#ground) paint(context, view, this.#ground, this.#inks);
		else this.#rule(context, width, height);
		this.#drawRoute(context, width, height);
		const { metres, width: line } = scaleOf(this.#y, this.#zoom);
		this.#onScale(metres, line);
	}
	#rule(context, width, height) {
		const step = scaleOf(this.#y, this.#zoom).metres / metresPerPixel(this.#y, this.#zoom);
		const world = 256 * 2 ** this.#zoom;
		context.strokeStyle = this.#inks.edge;
		context.lineWidth = .5;
		context.beginPath();
		for (let x = -((this.#x * world - width / 2) % step); x < width; x += step) {
			context.moveTo(x, 0);
			context.lineTo(x, height);
		}
		for (let y = -((this.#y * world - height / 2) % step); y < height; y += step) {
			context.moveTo(0, y);
			context.lineTo(width, y);
		}
		context.stroke();
	}
	#drawRoute(context, width, height) {
		const world = 256 * 2 ** this.#zoom;
		context.beginPath();
		for (const [x, y] of this.#route) context.lineTo((x - this.#x) * world + width / 2, (y - this.#y) * world + height / 2);
		context.lineCap = "round";
		context.lineJoin = "round";
		for (const [ink, wide] of [[this.#inks.halo, 8], [this.#inks.route, 5]]) {
			context.strokeStyle = ink;
			context.lineWidth = wide;
			context.stroke();
		}
	}
};
// src/ui/map-view.tsx
var STILL_PX = 5;
var ROOM$1 = {
	top: 64,
	right: 48,
	bottom: 56,
	left: 48
};
var MapView = (props) => {
	const { label, pins, line, room, still, areas = [], onPlace, children } = props;
	const host = _(null);
	const map = _(null);
	const isMoved = _(false);
	const cover = _(null);
	const pressed = _({
		x: 0,
		y: 0
	});
	const onMove = _(props.onMove);
	onMove.current = props.onMove;
	const scale = useSignal({
		metres: 0,
		width: 0
	});
	const own = ground.value;
	y$1(() => {
		if (!host.current) return;
		const showScale = (metres, width) => {
			scale.value = {
				metres,
				width
			};
		};
		const made = new CityMap(host.current, own, showScale);
		map.current = made;
		isMoved.current = false;
		if (!still) made.letMove((middle) => {
			isMoved.current = true;
			onMove.current?.(middle);
		});
		return () => made.close();
	}, [
		own,
		still,
		scale
	]);
	const fit = props.fit ?? pins.map(({ at }) => at);
	const toFit = JSON.stringify(fit);
	y$1(() => {
		if (!isMoved.current) map.current?.fit(JSON.parse(toFit), {
			...ROOM$1,
			...room
		});
	}, [
		toFit,
		own,
		room
	]);
	const toDraw = JSON.stringify(line ?? []);
	y$1(() => map.current?.line(JSON.parse(toDraw)), [toDraw, own]);
	y$1(() => {
		const elements = host.current?.querySelectorAll(".pin") ?? [];
		map.current?.pin([...elements].flatMap((element, place) => {
			const at = pins[place]?.at;
			return at ? [{
				element,
				at,
				byHand: pins[place]?.onMove !== void 0
			}] : [];
		}));
	});
	const around = areas[0]?.corners[0];
	y$1(() => {
		if (cover.current && around) map.current?.cover(cover.current, around);
	});
	const placeAt = (x, y) => {
		const corner = host.current?.getBoundingClientRect();
		return map.current?.placeAt(x - (corner?.left ?? 0), y - (corner?.top ?? 0));
	};
	const press = (event) => {
		const { x, y } = pressed.current;
		const isStill = Math.hypot(event.clientX - x, event.clientY - y) < STILL_PX;
		const at = placeAt(event.clientX, event.clientY);
		const isGround = event.target instanceof Element && !event.target.closest("button");
		if (at && isStill && isGround && event.detail < 2) onPlace?.(at);
	};
	const zoom = (by) => () => map.current?.zoomBy(by);
	return a("section", {
		class: still ? "map still" : "map",
		"aria-label": label,
		children: [
			a("div", {
				ref: host,
				class: onPlace ? "ground pressed" : "ground",
				tabIndex: still ? void 0 : 0,
				role: "group",
				"aria-label": shared("map_keys"),
				onPointerDown: ({ clientX: x, clientY: y }) => {
					pressed.current = {
						x,
						y
					};
				},
				onClick: onPlace && press,
				children: [around && a("svg", {
					class: "areas",
					"aria-hidden": "true",
					children: a("g", {
						ref: cover,
						children: areas.map(({ name, corners, chosen }) => a("polygon", {
							points: pointsOf(corners, around),
							class: chosen ? "chosen" : void 0
						}, name))
					})
				}), pins.map((pin) => a(PinSign, {
					...pin,
					placeAt
				}, pin.name))]
			}),
			a("p", {
				class: "scale number",
				"aria-hidden": "true",
				style: { width: `${scale.value.width}px` },
				children: distance(scale.value.metres)
			}),
			own && a("p", {
				class: "credit",
				children: own.attribution
			}),
			!still && a("div", {
				class: "zoom",
				children: [a("button", {
					type: "button",
					"aria-label": shared("zoom_in"),
					onClick: zoom(1),
					children: a(Icon, { name: "add" })
				}), a("button", {
					type: "button",
					"aria-label": shared("zoom_out"),
					onClick: zoom(-1),
					children: a(Icon, { name: "less" })
				})]
			}),
			children
		]
	});
};
var STEPS = {
	ArrowLeft: [-1, 0],
	ArrowRight: [1, 0],
	ArrowUp: [0, -1],
	ArrowDown: [0, 1]
};
var STEP_PX = 12;
var moves = ({ onMove, placeAt }) => {
	if (!onMove) return void 0;
	const move = (x, y) => {
		const to = placeAt(x, y);
		if (to) onMove(to);
	};
	return {
		onPointerDown: ({ currentTarget, pointerId }) => currentTarget.setPointerCapture(pointerId),
		onPointerMove: (event) => {
			if (event.currentTarget.hasPointerCapture(event.pointerId)) move(event.clientX, event.clientY);
		},
		onKeyDown: (event) => {
			const step = STEPS[event.key];
			if (!step) return;
			event.preventDefault();
			const { left, top, width, height } = event.currentTarget.getBoundingClientRect();
			const pixels = event.shiftKey ? 1 : STEP_PX;
			move(left + width / 2 + step[0] * pixels, top + height / 2 + step[1] * pixels);
		}
	};
};
var PinSign = (pin) => {
	const { label, icon, mark, kind = "plain", onPress, onMove, inList } = pin;
	const sign = mark ?? (icon && !kind.startsWith("dot") ? a(Icon, { name: icon }) : null);
	return a("div", {
		class: "pin",
		children: onPress || onMove ? a("button", {
			type: "button",
			class: `sign ${kind}`,
			"aria-label": label,
			title: label,
			tabIndex: inList ? -1 : void 0,
			onClick: onPress,
			...moves(pin),
			children: sign
		}) : a("span", {
			class: `sign ${kind}`,
			role: "img",
			"aria-label": label,
			children: sign
		})
	});
};
// src/customer/order/order-map.tsx
var OrderMap = ({ order, courier, seen }) => {
	const restaurant = useRestaurantOf(order);
	const pins = [];
	if (restaurant) pins.push({
		name: "kitchen",
		at: restaurant.position,
		label: restaurant.name,
		icon: "pot"
	});
	if (order.address) {
		const at = order.address.point;
		pins.push({
			name: "door",
			at,
			label: t$6("your_door"),
			icon: "home",
			kind: "good"
		});
	}
	if (seen) {
		const label = courier ?? t$6("courier");
		pins.push({
			name: "courier",
			at: seen.at,
			label,
			icon: "bike",
			kind: "warm"
		});
	}
	return a(MapView, {
		label: t$6("map"),
		pins,
		room: ROOM
	});
};
var ROOM = {
	top: 40,
	bottom: 80
};
// src/ui/countdown.tsx
var Countdown = ({ until, urgent_s = 30, onEnd }) => {
	const end = new Date(until).getTime();
	const left = useSignal((end - now()) / 1e3);
	y$1(() => {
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
// src/customer/order/proposal.tsx
var useContents = (id, { instead, new_allergens: added }) => {
	const menu = useContent(menuName(id), readMenu(id)).value;
	if (!instead) return void 0;
	const contents = menu ? contentsOfLine(menu, instead, instead) : contentsOf(instead);
	const named = added.filter((one) => !contents.declared.includes(one));
	return {
		...contents,
		named: [...new Set([...contents.named, ...named])]
	};
};
var Proposal = ({ order, proposal, onChange }) => {
	const problem = useSignal();
	const { line, instead, new_allergens: allergens, answer_by: until, revision } = proposal;
	const before = order.receipt.lines[line];
	const contents = useContents(order.restaurant_id, proposal);
	const isAdvised = contents && !isRisky(contents);
	const answer = (answer) => async () => {
		try {
			await call("POST /v1/order/{order_id}/substitution", {
				path: { order_id: order.order_id },
				body: {
					answer,
					revision
				}
			});
		} catch (error) {
			problem.value = explain(error).text;
		}
		await onChange();
	};
	const dish = before?.title ?? "";
	const isFewer = instead?.dish_id === before?.dish_id;
	return a("section", {
		class: "card stack attention",
		"aria-label": t$6("proposal"),
		children: [
			a("div", {
				class: "side",
				children: [a("h2", {
					class: "grow",
					children: t$6("proposal_title", { dish })
				}), a(Countdown, {
					until,
					urgent_s: 60,
					onEnd: onChange
				})]
			}),
			instead && a("p", { children: [
				isFewer ? t$6("proposal_fewer") : t$6("proposal_instead"),
				" ",
				a("b", { children: [
					instead.quantity,
					" × ",
					a("bdi", { children: instead.title })
				] }),
				" ",
				"· ",
				money(instead.total),
				a("bdi", {
					class: "small detail",
					children: instead.options.map(({ title }) => title).join(", ")
				}),
				contents && a(ContentsNote, { of: contents })
			] }),
			allergens.length > 0 && a("p", {
				class: "problem",
				children: [a(Icon, { name: "alert" }), t$6("new_allergens", { allergens: list(allergenWords(allergens)) })]
			}),
			contents && a(RiskWarning, { of: [contents] }),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: problem.value
			}),
			a("div", {
				class: "stack",
				children: [
					instead && a(Button, {
						kind: isAdvised ? "main" : "plain",
						wide: true,
						onPress: answer("accept"),
						children: t$6("take_it")
					}),
					a(Button, {
						kind: isAdvised ? "plain" : "main",
						wide: true,
						onPress: answer("cancel_line"),
						children: t$6("leave_it_out", { amount: before ? money(before.total) : "" })
					}),
					a(Button, {
						kind: "quiet",
						wide: true,
						onPress: answer("cancel_order"),
						children: t$6("cancel_all")
					})
				]
			})
		]
	});
};
// src/customer/order/order.tsx
var PAID = [
	"authorized",
	"capturing",
	"captured"
];
var OrderPage = ({ id }) => {
	const live = useLiveOrder(id);
	const { order, status, load } = live;
	const { value, error, at } = order;
	const isPaid = PAID.includes(value?.payment_state ?? "");
	y$1(() => {
		if (isPaid) savePaidCard(id);
	}, [isPaid, id]);
	return a(Loaded, {
		value,
		at,
		problem: error === void 0 ? void 0 : explain(error).text,
		onRetry: load,
		children: (known) => isOver(known) ? a(Ended, { order: known }) : a(UnderWay, {
			order: known,
			status: status.value,
			live
		})
	});
};
var UnderWay = ({ order, status, live }) => {
	const sheet = useSignal();
	const close = () => {
		sheet.value = void 0;
	};
	const cancel = () => {
		sheet.value = "cancel";
	};
	const happening = happeningOf(order);
	const seen = isCarried(order) ? live.seen.value : void 0;
	const isPaying = happening === "confirm" || happening === "declined" || happening === "paying";
	return a("div", {
		class: "follow",
		children: [a(OrderMap, {
			order,
			courier: status?.courier?.first_name,
			seen
		}), a("div", {
			class: "panel stack",
			children: [
				a(Now, {
					order,
					status,
					seen
				}),
				status && !isPaying && a(Delay, {
					order,
					status,
					onCancel: cancel
				}),
				isPaying && a(PayAgain, {
					order,
					payment: status?.payment ?? order.payments?.at(-1),
					onChange: live.load
				}, status?.payment?.payment_id),
				order.substitution && a(Proposal, {
					order,
					proposal: order.substitution,
					onChange: live.load
				}, order.substitution.revision),
				a(Pin, { order }),
				order.payment_state === "cash_due" && !hasFailed(happening) && a("p", {
					class: "pin-card strong",
					children: t$6("cash_ready", { amount: money(order.receipt.total) })
				}),
				order.fulfilment === "pickup" && a(PickupPlace, { order }),
				!(isPaying || hasFailed(happening)) && a(PushInvitation, { app: "customer" }),
				a("div", {
					class: "side wrap ways",
					children: [
						status?.courier_phone && a(ButtonLink, {
							icon: "phone",
							href: `tel:${status.courier_phone}`,
							children: t$6("call_courier")
						}),
						a(ButtonLink, {
							icon: "help",
							href: pages.to("help", { id: order.order_id }),
							children: t$6("something_wrong")
						}),
						a(Button, {
							icon: "receipt",
							onPress: () => {
								sheet.value = "receipt";
							},
							children: t$6("receipt")
						}),
						isCancellable(order) && (isPaying || !status?.overdue) && a(Button, {
							kind: "quiet",
							onPress: cancel,
							children: t$6("cancel_order")
						})
					]
				}),
				sheet.value === "receipt" && a(ReceiptSheet, {
					order,
					onClose: close
				}),
				sheet.value === "cancel" && a(Cancel, {
					order,
					status,
					onClose: close,
					onChange: live.load
				})
			]
		})]
	});
};
var Pin = ({ order: { door_pin: door, pickup_pin: counter } }) => {
	const pin = door ?? counter;
	if (!pin) return null;
	return a("p", {
		class: "pin-card",
		children: [
			a("span", {
				class: "small",
				children: door ? t$6("say_at_door") : t$6("say_at_counter")
			}),
			a("b", {
				class: "number",
				"aria-hidden": "true",
				children: pin
			}),
			a("span", {
				class: "heard",
				children: [...pin].join(" ")
			})
		]
	});
};
// src/customer/pay/entries.ts
var entriesOf = (id) => {
	const kept = checkoutOf(id);
	const last = ownOrders().value?.data.find(({ phone }) => phone);
	return {
		...kept,
		phone: kept.phone ?? last?.phone ?? me.value?.phone ?? "",
		recipient: kept.recipient ?? last?.recipient ?? me.value?.name ?? ""
	};
};
var entryOf = (id, key) => ({
	get value() {
		return entriesOf(id)[key];
	},
	set value(value) {
		putCheckout(id, { [key]: value });
	}
});
// src/customer/pay/part.tsx
var Part = ({ title, tools, problem, answers, children }) => {
	const part = _(null);
	y$1(() => {
		if (!problem) return;
		part.current?.scrollIntoView({
			block: "center",
			behavior: "smooth"
		});
	}, [problem]);
	return a("section", {
		ref: part,
		class: problem ? "part card asks" : "part card",
		"aria-label": title,
		children: [
			a("div", {
				class: "side",
				children: [a("h2", {
					class: "grow",
					children: title
				}), tools]
			}),
			problem && a("div", {
				class: "answer stack",
				children: [a("p", {
					class: "problem",
					role: "alert",
					children: [a(Icon, { name: "alert" }), problem]
				}), answers && a("div", {
					class: "side wrap",
					children: answers
				})]
			}),
			children
		]
	});
};
// src/customer/pay/tips.ts
var STEP = 50;
var SHARES = [
	.05,
	.1,
	.15
];
var tipsFor = (dishes) => {
	const step = STEP * 10 ** Math.max(0, String(dishes).length - 4);
	const amounts = [];
	for (const share of SHARES) {
		const round = Math.round(dishes * share / step) * step;
		amounts.push(Math.max(round, (amounts.at(-1) ?? 0) + step));
	}
	return amounts;
};
// src/customer/pay/extras.tsx
var CouponPart = ({ id, quote, answer, problem }) => {
	const text = entryOf(id, "typedCoupon");
	const applied = couponOf(id);
	const isOurs = answer?.about === "coupon";
	const why = isOurs && answer.why ? t$6.find(`coupon_${answer.why}`) : void 0;
	const used = quote?.receipt.coupon;
	const take = (code) => applyCoupon(id, code);
	return a(Part, {
		title: t$6("coupon"),
		problem: isOurs ? why ?? problem : void 0,
		answers: a(Button, {
			onPress: () => take(""),
			children: t$6("without_coupon")
		}),
		children: [
			a("form", {
				class: "side coupon",
				onSubmit: (event) => {
					event.preventDefault();
					take(text.value);
				},
				children: [a("div", {
					class: "grow",
					children: a(Field, {
						bare: true,
						label: t$6("coupon"),
						placeholder: t$6("coupon_code"),
						value: text
					})
				}), applied && !isOurs && [applied, ""].includes(text.value.trim()) ? a(Button, {
					onPress: () => take(""),
					children: t$6("remove")
				}) : a(Button, {
					disabled: !text.value.trim(),
					onPress: () => take(text.value),
					children: t$6("use")
				})]
			}),
			used && !isOurs && a("p", {
				class: "gain small",
				role: "status",
				children: t$6("coupon_saves", { amount: money(used.amount) })
			}),
			applied && !quote && !isOurs && a("p", {
				class: "soft small",
				children: t("coupon_later")
			}),
			a(Offers, { id })
		]
	});
};
var Offers = ({ id }) => {
	const restaurant = restaurantOf(id).value;
	const applied = couponOf(id).toUpperCase();
	const offers = (restaurant ? offersOf(restaurant) : []).filter(({ code }) => code.toUpperCase() !== applied);
	return a($, { children: offers.map((offer) => a("div", {
		class: "side coupon",
		children: [a("div", {
			class: "grow",
			children: [a("p", {
				class: "gain strong",
				children: discountOf(offer)
			}), a("p", {
				class: "soft small",
				children: [offer.code, ...conditionsOf(offer)].join(" · ")
			})]
		}), a(Button, {
			label: t("apply_offer", { code: offer.code }),
			onPress: () => applyCoupon(id, offer.code),
			children: t$6("use")
		})]
	}, offer.code)) });
};
var TipChoice = ({ tip, typed, dishes }) => {
	const own = useSignal();
	const other = typed ?? own;
	const { currency } = inCurrency(0);
	const isOther = other.value !== void 0;
	const offered = tipsFor(dishes);
	if (!isOther && tip.value > 0 && !offered.includes(tip.value)) offered.push(tip.value);
	offered.sort((a, b) => a - b);
	const value = isOther ? "other" : String(tip.value);
	return a("div", {
		class: "stack",
		children: [a(OneOf, {
			chips: true,
			bare: true,
			label: t$6("tip"),
			value,
			options: [
				{
					value: "0",
					text: t$6("no_tip")
				},
				...offered.map((amount) => ({
					value: `${amount}`,
					text: money(inCurrency(amount))
				})),
				{
					value: "other",
					text: t$6("other_amount")
				}
			],
			onChange: (chosen) => {
				other.value = chosen === "other" ? "" : void 0;
				tip.value = chosen === "other" ? 0 : Number(chosen);
			}
		}), isOther && a(Field, {
			label: t$6("other_amount"),
			value: { value: other.value ?? "" },
			inputMode: decimalsOf(currency) > 0 ? "decimal" : "numeric",
			invalid: other.value?.trim() && !amountOf(other.value, currency) ? t$6("amount_unreadable") : void 0,
			onInput: (text) => {
				other.value = text;
				tip.value = amountOf(text, currency)?.amount ?? 0;
			}
		})]
	});
};
// src/customer/pay/tip-question.tsx
var useTipQuestion = () => {
	const asked = useSignal();
	const isMeant = (tip, total) => new Promise((resolve) => {
		if (tip <= total) resolve(true);
		else asked.value = {
			amount: money(inCurrency(tip)),
			total: money(inCurrency(total)),
			resolve
		};
	});
	const answer = (yes) => () => {
		asked.value?.resolve(yes);
		asked.value = void 0;
	};
	return {
		isMeant,
		sheet: asked.value && a(Sheet, {
			title: t$6("tip_question", { amount: asked.value.amount }),
			onClose: answer(false),
			foot: a($, { children: [a(Button, {
				wide: true,
				onPress: answer(true),
				children: t$6("tip_meant")
			}), a(Button, {
				kind: "main",
				wide: true,
				onPress: answer(false),
				children: t$6("tip_change")
			})] }),
			children: a("p", { children: t$6("tip_above_order", { total: asked.value.total }) })
		})
	};
};
// src/customer/order/rate.tsx
var RatePage = ({ id }) => a(Shown, {
	name: `order/${id}`,
	read: () => answer("GET /v1/order/{order_id}", { path: { order_id: id } }),
	children: (order) => a(Rate, { order })
});
var UP = 5;
var DOWN = 1;
var sendStars = async (order, { restaurant, courier, dishes, text }) => {
	const { order_id, courier_id } = order;
	if (restaurant) {
		const body = {
			restaurant: { stars: restaurant },
			courier: courier ? { stars: courier } : void 0,
			dishes,
			text: text.trim() || void 0
		};
		await call("POST /v1/rate/order/{order_id}", {
			path: { order_id },
			body
		});
	} else if (courier && courier_id) await call("POST /v1/rate/courier/{courier_id}", {
		path: { courier_id },
		body: {
			stars: courier,
			order_id
		}
	});
};
var useRating = (order) => {
	const restaurant = useSignal();
	const courier = useSignal();
	const dishes = useSignal({});
	const tip = useSignal(0);
	const text = useText();
	const problem = useSignal();
	const { wallet, send: sendTip } = useTipping(order);
	const { isMeant, sheet } = useTipQuestion();
	const needsKitchen = !restaurant.value && (text.value.trim() || hasThumbs(dishes));
	const send = async () => {
		problem.value = needsKitchen ? t$6("stars_first") : void 0;
		if (needsKitchen) return;
		const { total, tip: before } = order.receipt;
		if (!await isMeant(tip.value, total.amount - before.amount)) return;
		try {
			await sendStars(order, {
				restaurant: restaurant.value,
				courier: courier.value,
				dishes: dishes.value,
				text: text.value
			});
			if (tip.value === 0) toast({
				text: t$6("thanks"),
				kind: "good"
			});
			else if (!await sendTip(tip.value)) return;
			rememberRated(order.order_id);
			pages.back(pages.to("order", { id: order.order_id }));
		} catch (error) {
			problem.value = explainTip(error);
		}
	};
	return {
		restaurant,
		courier,
		dishes,
		tip,
		text,
		problem,
		wallet,
		sheet,
		send
	};
};
var Given = ({ label, stars }) => a(Stars, {
	label,
	value: stars.value,
	onChange: (value) => {
		stars.value = value;
	}
});
var Rate = ({ order }) => {
	const { restaurant, courier, dishes, tip, text, problem, wallet, sheet, send } = useRating(order);
	return a("div", {
		class: "column stack",
		children: [
			a("section", {
				class: "card stack",
				children: [
					a(Given, {
						label: order.restaurant_name ?? t$6("restaurant"),
						stars: restaurant
					}),
					a(Thumbs, {
						order,
						dishes
					}),
					a(Field, {
						label: t$6("your_review"),
						optional: true,
						lines: 3,
						value: text,
						maxLength: 2e3
					})
				]
			}),
			order.courier_id && a("section", {
				class: "card stack",
				children: a(Given, {
					label: t$6("courier"),
					stars: courier
				})
			}),
			mayTip(order) && a("section", {
				class: "card stack",
				"aria-label": t$6("tip"),
				children: [
					a("h2", { children: t$6("tip") }),
					a(TipChoice, {
						tip,
						dishes: order.receipt.dishes.amount
					}),
					tip.value > 0 && a(Ways, { wallet })
				]
			}),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: [a(Icon, { name: "alert" }), problem.value]
			}),
			a(Button, {
				kind: "main",
				large: true,
				wide: true,
				onPress: send,
				children: tip.value > 0 ? t$6("send_with_tip", { amount: money(inCurrency(tip.value)) }) : t$6("send")
			}),
			sheet
		]
	});
};
var hasThumbs = (dishes) => Object.keys(dishes.value).length > 0;
var Thumbs = ({ order, dishes }) => a("ul", {
	class: "thumbs",
	children: order.receipt.lines.map(({ dish_id: id, title }, at) => {
		const given = dishes.value[id];
		const give = (stars) => () => {
			const { [id]: before, ...others } = dishes.value;
			dishes.value = before === stars ? others : {
				...others,
				[id]: stars
			};
		};
		return a("li", {
			class: "side",
			children: [
				a("bdi", {
					class: "grow",
					children: title
				}),
				a(Button, {
					icon: "like",
					pressed: given === UP,
					label: t$6("liked_it", { dish: title }),
					onPress: give(UP)
				}),
				a(Button, {
					icon: "dislike",
					pressed: given === DOWN,
					label: t$6("not_liked", { dish: title }),
					onPress: give(DOWN)
				})
			]
		}, `${id}${at}`);
	})
});
// src/customer/pay/answers.ts
var texts = (value) => Array.isArray(value) ? value.filter((one) => typeof one === "string") : [];
var text = (value) => typeof value === "string" ? value : void 0;
var soldOut = (basket, dishes, options) => {
	const lines = {};
	for (const [place, line] of basket.entries()) if (dishes.includes(line.dish_id)) lines[place] = "sold_out";
	else if (line.options?.some(({ option_id: id }) => options.includes(id))) lines[place] = "option_sold_out";
	return lines;
};
var wrongLines = (problem) => {
	const places = (problem.errors ?? []).flatMap(({ pointer }) => /^\/basket\/(\d+)/.exec(pointer)?.[1] ?? []);
	const lines = {};
	for (const place of places) lines[Number(place)] = "wrong";
	return lines;
};
var ofField = (problem) => {
	const [first] = problem.errors ?? [];
	const pointer = first?.pointer ?? "";
	if (pointer.startsWith("/basket")) return {
		about: "lines",
		lines: wrongLines(problem)
	};
	if (pointer.startsWith("/address")) return {
		about: "door",
		field: pointer.endsWith("note") ? "note" : "lines"
	};
	if (pointer.startsWith("/payment")) return { about: "means" };
	if (pointer.startsWith("/when")) return {
		about: "time",
		slots: []
	};
	if (pointer === "/phone") return {
		about: "contact",
		field: "phone"
	};
	if (pointer === "/recipient") return {
		about: "contact",
		field: "recipient"
	};
	if (pointer.startsWith("/coupon")) return {
		about: "coupon",
		why: "unknown"
	};
	if (pointer.startsWith("/tip")) return { about: "tip" };
	if (pointer.startsWith("/note")) return { about: "note" };
	if (pointer.startsWith("/invoice_to")) return {
		about: "buyer",
		field: pointer.split("/")[2] ?? "name"
	};
	return { about: "nothing" };
};
var BY_CODE = {
	restaurant_closed: ({ next_open: from }) => ({
		about: "time",
		slots: [],
		from: text(from)
	}),
	restaurant_paused: ({ until }) => ({
		about: "time",
		slots: [],
		from: text(until)
	}),
	slot_full: ({ slots }) => ({
		about: "time",
		slots: texts(slots)
	}),
	no_courier: ({ why, slots }) => ({
		about: "courier",
		why,
		slots: texts(slots)
	}),
	fulfilment_off: () => ({ about: "fulfilment" }),
	out_of_stock: ({ dishes, options }, basket) => ({
		about: "lines",
		lines: soldOut(basket, texts(dishes), texts(options))
	}),
	basket_invalid: (problem) => ({
		about: "lines",
		lines: wrongLines(problem)
	}),
	not_deliverable: () => ({ about: "door" }),
	address_unknown: () => ({ about: "door" }),
	coupon_refused: ({ why }) => ({
		about: "coupon",
		why: text(why)
	}),
	coupon_unknown: () => ({
		about: "coupon",
		why: "unknown"
	}),
	below_minimum: ({ minimum }) => ({
		about: "minimum",
		minimum: typeof minimum === "number" ? minimum : void 0
	}),
	tip_too_high: () => ({ about: "tip" }),
	cash_barred: () => ({
		about: "means",
		cashIsBarred: true
	}),
	method_off: () => ({ about: "means" }),
	payment_method_unknown: () => ({ about: "means" }),
	quote_used: ({ order_id: id }) => typeof id === "string" ? {
		about: "placed",
		order_id: id
	} : { about: "nothing" },
	price_changed: () => ({ about: "price" }),
	quote_expired: () => ({ about: "price" }),
	quote_unknown: () => ({ about: "price" }),
	field_invalid: (problem) => ofField(problem)
};
var answerTo = (problem, basket) => BY_CODE[problem.code]?.(problem, basket) ?? { about: "nothing" };
// src/customer/pay/attempt.ts
var NAME = "attempt";
var PAUSE_FIRST_MS = 1e3;
var PAUSE_LONGEST_MS = 8e3;
var QUIET_MS = 4e3;
var ABOUT_THE_LOGIN = [
	"token_missing",
	"token_invalid",
	"token_expired",
	"refresh_reused"
];
var checking = y(false);
var isChecking = checking;
var running;
var openAttempt = () => {
	const open = small.read(NAME);
	return open?.account === account.peek() ? open : void 0;
};
var placeOrder = async (wanted) => {
	const open = openAttempt();
	if (open?.restaurant_id === wanted.restaurant_id) return finish(open);
	if (open) await finish(open).catch(() => void 0);
	const attempt = {
		...wanted,
		key: drawKey(),
		account: account.peek() ?? "",
		begun_at: now()
	};
	small.write(NAME, attempt);
	return finish(attempt);
};
var finish = (attempt) => {
	if (running?.key !== attempt.key) {
		const patience = setTimeout(() => {
			checking.value = true;
		}, QUIET_MS);
		const order = repeat(attempt).finally(() => {
			clearTimeout(patience);
			running = void 0;
			checking.value = false;
		});
		running = {
			key: attempt.key,
			order
		};
	}
	return running.order;
};
var repeat = async (attempt) => {
	let mayBeThere = attempt.begun_at < now() - PAUSE_FIRST_MS;
	for (let pause = PAUSE_FIRST_MS;; pause = Math.min(pause * 2, PAUSE_LONGEST_MS)) {
		if (mayBeThere) checking.value = true;
		try {
			const placed = await call("POST /v1/order", {
				body: attempt.body,
				key: attempt.key
			});
			small.forget(NAME);
			saveWhenPaid(placed.order_id, attempt.save);
			return placed;
		} catch (error) {
			if (!(error instanceof CallError)) throw error;
			const { kind } = error.failure;
			if (kind === "refused" && ABOUT_THE_LOGIN.includes(error.code ?? "")) throw error;
			mayBeThere ||= kind === "unknown" || kind === "unreadable";
			if (kind === "refused" || !mayBeThere) {
				small.forget(NAME);
				throw error;
			}
			await pauseFor(pause);
		}
	}
};
// src/customer/pay/buyer.tsx
var LETTERS = {
	name: 200,
	address: 300,
	vat_id: 60
};
var typed = (id) => ({
	name: "",
	address: "",
	vat_id: "",
	...checkoutOf(id).buyer
});
var buyerOf = (id) => {
	const { name, address, vat_id } = typed(id);
	if (!name.trim()) return void 0;
	return {
		name: name.trim(),
		address: address.trim(),
		vat_id: vat_id.trim()
	};
};
var BuyerPart = ({ id, refused, onCorrect }) => {
	const buyer = typed(id);
	const isUsed = Object.values(buyer).some((text) => text.trim());
	const wasUsed = useSignal(isUsed);
	const field = (name) => ({
		value: { value: buyer[name] },
		maxLength: LETTERS[name],
		problem: refused?.field === name ? refused.text : void 0,
		onInput: (text) => {
			putCheckout(id, { buyer: {
				...typed(id),
				[name]: text
			} });
			wasUsed.value = true;
			if (refused) onCorrect();
		}
	});
	return a("details", {
		class: refused ? "part card asks buyer" : "part card buyer",
		open: wasUsed.value,
		children: [a("summary", {
			class: "strong",
			children: t("buyer")
		}), a("div", {
			class: "stack",
			children: [
				a("p", {
					class: "soft small",
					children: t("buyer_about")
				}),
				a(Field, {
					...field("name"),
					label: t("buyer_name"),
					invalid: isUsed && !buyer.name.trim() ? t("buyer_missing") : void 0
				}),
				a(Field, {
					...field("address"),
					optional: true,
					label: t("buyer_address"),
					lines: 2
				}),
				a(Field, {
					...field("vat_id"),
					optional: true,
					label: t$13("vat_id"),
					autocomplete: "off"
				})
			]
		})]
	});
};
// src/customer/pay/conflicts.ts
var conflictsOf = (id, wallet, contents) => {
	const { contactless } = checkoutOf(id);
	const isLeft = contactless && wish().fulfilment === "delivery";
	const isCash = choiceOf(wallet) === "cash";
	const cash = isLeft && isCash ? t(takesCards() ? "cash_at_door" : "cash_only_at_door") : void 0;
	const age = isLeft && contents.some((line) => line.age > 0) ? t("age_at_door") : void 0;
	const gone = isCash || !takesCards() ? "method_off" : "card_gone";
	const card = isChoiceGone(wallet) ? t(hasNoWay(wallet) ? "no_way_to_pay" : gone) : void 0;
	return {
		cash,
		age,
		card,
		hasAny: Boolean(cash ?? age ?? card ?? missedTime())
	};
};
// src/customer/pay/contact.tsx
var missingContact = (id) => {
	const { phone, recipient } = entriesOf(id);
	return {
		phone: phone.trim() || wish().fulfilment === "pickup" ? void 0 : t("phone_missing"),
		recipient: recipient.trim() ? void 0 : problem("field_name")
	};
};
var ContactPart = ({ id, answer, isTried, onCorrect }) => {
	const { fulfilment } = wish();
	const refused = answer?.about === "contact" ? answer.field : void 0;
	const missing = isTried ? missingContact(id) : {};
	const fields = _(null);
	y$1(() => {
		if ((isTried || refused) && fields.current) showInvalidField(fields.current);
	}, [isTried, refused]);
	return a(Part, {
		title: t("contact"),
		children: a("div", {
			ref: fields,
			class: "stack",
			children: [
				a(Field, {
					label: t(`name_${fulfilment}`),
					autocomplete: "name",
					maxLength: 200,
					value: entryOf(id, "recipient"),
					invalid: refused === "recipient" ? problem("field_name") : missing.recipient,
					onInput: refused === "recipient" ? onCorrect : void 0
				}),
				a(Field, {
					label: t("phone"),
					type: "tel",
					autocomplete: "tel",
					optional: fulfilment === "pickup",
					value: entryOf(id, "phone"),
					invalid: refused === "phone" ? t("phone_wrong") : missing.phone,
					onInput: refused === "phone" ? onCorrect : void 0
				}),
				a("p", {
					class: "soft small",
					children: t(`seen_${fulfilment}`)
				})
			]
		})
	});
};
// src/customer/pay/couriers.ts
var useShortage = (id, pricing, answer) => {
	const { fulfilment, at } = wish();
	const restaurant = restaurantOf(id);
	const quote = pricing.quote.value;
	const refusal = answer?.about === "courier" ? {
		why: answer.why,
		refused: true
	} : void 0;
	usePolling(fulfilment === "delivery", () => {
		if (refusal || quote && lacksCourier(quote)) pricing.refresh();
		restaurant.load(readRestaurant(id));
	});
	const present = at ? void 0 : restaurant.value;
	y$1(() => {
		if (pricing.isCurrent && !pricing.isAsking.peek()) pricing.refresh();
	}, [present?.courier_shortage?.why]);
	if (fulfilment === "pickup") return void 0;
	return refusal ?? (quote ?? present)?.courier_shortage ?? void 0;
};
// src/customer/pay/door.tsx
var DoorPart = (props) => {
	const { id, answer, problem, asked } = props;
	const isOpen = useSignal(false);
	const { door, fulfilment } = wish();
	const open = (value) => () => {
		isOpen.value = value;
		asked.value = 0;
	};
	const place = _(null);
	y$1(() => {
		if (asked.value > 0) place.current?.querySelector("input")?.focus();
	}, [asked.value]);
	const isOurs = answer?.about === "door" || answer?.about === "fulfilment";
	const other = fulfilment === "pickup" ? "delivery" : "pickup";
	return a(Part, {
		title: fulfilment === "pickup" ? t$6("pick_up_at") : t$6("bring_to"),
		tools: a(Button, {
			kind: "quiet",
			onPress: open(true),
			children: t$6("change")
		}),
		problem: isOurs ? problem : props.conflict,
		answers: !isOurs ? a(InPerson, { id }) : a($, { children: [a(Button, {
			onPress: () => wishFor({ fulfilment: other }),
			children: t$6(`take_${other}`)
		}), answer?.about === "door" && a($, { children: [a(Button, {
			onPress: open(true),
			children: t$6("other_address")
		}), a(ButtonLink, {
			href: pages.to("find"),
			children: t$6("other_restaurants")
		})] })] }),
		children: [fulfilment === "pickup" ? a("p", { children: [
			a(Icon, { name: "place" }),
			" ",
			a("bdi", { children: restaurantOf(id).value?.address })
		] }) : a("div", {
			ref: place,
			children: door ? a(DoorFields, {
				...props,
				door
			}, door.street) : a(Choose, {})
		}), isOpen.value && a(Where, {
			done: t("address_done"),
			onClose: open(false)
		})]
	});
};
var InPerson = ({ id }) => a(Button, {
	onPress: () => putCheckout(id, { contactless: false }),
	children: t$6("into_my_hands")
});
var Choose = () => {
	const choose = (door) => wishFor({ door });
	return a("div", {
		class: "stack",
		children: [a(PlaceSearch, { onChoose: choose }), a(Doors, {
			takesOnly: true,
			onChoose: choose
		})]
	});
};
var Spot = ({ door }) => {
	const first = _(door.point).current;
	return a("div", {
		class: "spot",
		children: [a(MapView, {
			label: t$6("your_door"),
			pins: [],
			fit: [first],
			onMove: (point) => wishFor({ door: {
				...wish().door ?? door,
				point,
				address_id: void 0
			} }),
			children: a("span", {
				class: "middle",
				"aria-hidden": "true",
				children: a(Icon, { name: "home" })
			})
		}), a("p", {
			class: "soft small",
			children: t$6("move_map")
		})]
	});
};
var DoorFields = ({ id, door, asked }) => {
	const contactless = entryOf(id, "contactless");
	const pin = entryOf(id, "pin");
	const isLacking = door.lacksNumber && !door.unit?.trim();
	const change = (words) => wishFor({ door: {
		...wish().door ?? door,
		...words,
		address_id: void 0
	} });
	return a("div", {
		class: "stack",
		children: [
			door.street && a("p", { children: [
				a(Icon, { name: "place" }),
				" ",
				a("bdi", {
					class: "strong",
					children: door.street
				})
			] }),
			door.lacksNumber && a(Spot, { door }),
			a(Field, {
				label: !door.lacksNumber ? t$6("floor") : door.street ? t$6("number_and_floor") : t$6("whole_address"),
				optional: !door.lacksNumber,
				value: { value: door.unit ?? "" },
				invalid: asked.value > 0 && isLacking ? t$6("number_missing") : void 0,
				onInput: (value) => change({ unit: value })
			}),
			a(Field, {
				label: t$6("door_note"),
				optional: true,
				value: { value: door.note ?? "" },
				maxLength: 300,
				placeholder: t$6("door_note_example"),
				onInput: (value) => change({ note: value })
			}),
			a(OneOf, {
				chips: true,
				bare: true,
				label: t$6("handing_over"),
				value: contactless.value ? "door" : "hand",
				options: [{
					value: "hand",
					text: t$6("into_my_hands")
				}, {
					value: "door",
					text: t$6("at_the_door")
				}],
				onChange: (value) => {
					contactless.value = value === "door";
				}
			}),
			!contactless.value && a(Switch, {
				label: t$6("for_a_pin"),
				detail: t$6("for_a_pin_hint"),
				on: pin.value,
				onChange: (on) => {
					pin.value = on;
				}
			})
		]
	});
};
// src/customer/pay/lines.tsx
var troubleOf = (menu, { line }, trouble) => {
	if (trouble !== "wrong") return t$6(trouble);
	const dish = menu.dishes.find(({ dish_id }) => dish_id === line.dish_id);
	if (!dish) return t$6("line_gone");
	return whyNot(menu, dish, wantedAt()) === "not_then" ? t$6("line_not_then") : t$6("line_options");
};
var Lines = ({ id, answer, problem, priced, contents }) => {
	const open = useSignal();
	const menu = menuOf(id).value;
	const name = restaurantOf(id).value?.name ?? "";
	if (!menu) return null;
	const lines = linesOf$1(id);
	const shown = shownLines(menu, lines, wish().fulfilment, wantedAt());
	const troubles = answer?.about === "lines" ? answer.lines : {};
	const isOurs = answer?.about === "lines" || answer?.about === "minimum";
	const keepOthers = () => putLines(id, name, lines.filter((_, place) => !troubles[place]));
	const more = a(ButtonLink, {
		kind: "quiet",
		icon: "add",
		href: pages.to("menu", { id }),
		children: t$6("add_more")
	});
	const hasTroubles = Object.keys(troubles).length > 0;
	const line = open.value === void 0 ? void 0 : lines[open.value];
	const dish = menu.dishes.find(({ dish_id }) => dish_id === line?.dish_id);
	return a(Part, {
		title: t$6("basket"),
		tools: more,
		problem: isOurs ? problem : void 0,
		answers: hasTroubles && a(Button, {
			onPress: keepOthers,
			children: t$6("without_these")
		}),
		children: [
			a(Changes, { id }),
			a("ul", {
				class: "lines",
				children: shown.map((one, place) => {
					const trouble = troubles[place];
					return a(Line, {
						shown: one,
						contents: contents[place],
						trouble: trouble && troubleOf(menu, one, trouble),
						total: priced?.[place]?.total ?? inCurrency(one.total ?? 0),
						onQuantity: (quantity) => setQuantity(id, place, quantity),
						onOpen: () => {
							open.value = place;
						}
					}, `${one.line.dish_id}${place}`);
				})
			}),
			line && dish && a(DishSheet, {
				menu,
				dish,
				name,
				line,
				place: open.value,
				onClose: () => {
					open.value = void 0;
				}
			})
		]
	});
};
var Line = ({ shown, contents, trouble, total, onQuantity, onOpen }) => {
	const { line, title, options } = shown;
	return a("li", {
		class: trouble ? "line asks" : "line",
		children: [
			a("button", {
				type: "button",
				class: "open",
				onClick: onOpen,
				children: [
					a("bdi", {
						class: "strong",
						children: title || t$6("line_gone")
					}),
					options && a("bdi", {
						class: "soft small detail",
						children: options
					}),
					contents && a(ContentsNote, { of: contents }),
					line.note && a("span", {
						class: "small detail",
						children: [
							a(Icon, { name: "note" }),
							" ",
							a("bdi", { children: line.note })
						]
					}),
					a("span", {
						class: "number small",
						children: money(total)
					})
				]
			}),
			a(Stepper, {
				name: title,
				value: line.quantity ?? 1,
				most: 99,
				onChange: onQuantity
			}),
			trouble && a("p", {
				class: "problem",
				children: trouble
			})
		]
	});
};
var Changes = ({ id }) => {
	const { changes, allergen_warnings: warnings = [] } = changesAt(id);
	if (changes.length + warnings.length === 0) return null;
	return a("ul", {
		class: "changes small",
		role: "status",
		children: [warnings.map(({ title: dish, new_allergens: added, allergens_stated: isStated }, place) => a("li", {
			class: "strong",
			children: [
				a(Icon, { name: "alert" }),
				" ",
				added.length > 0 && t$10("new_since", {
					dish,
					allergens: list(allergenWords(added))
				}),
				" ",
				!isStated && t$10("not_stated_now", { dish })
			]
		}, place)), changes.map(({ dish_id, title, what, was, now }) => a("li", { children: what === "price" && now ? t$6("price_was", {
			dish: title,
			was: money(was),
			now: money(now)
		}) : t$6("left_out_dish", { dish: title }) }, dish_id))]
	});
};
// src/customer/pay/pricing.ts
var REST_MS = 350;
var EARLY_MS = 2e4;
var AGAIN_MS = 5e3;
var refusalOf = (error) => error instanceof CallError && error.failure.kind === "refused" ? error.failure.problem : void 0;
var usePricing = (wanted) => {
	const quote = useSignal();
	const isAsking = useSignal(false);
	const refused = useSignal();
	const lost = useSignal();
	const was = useSignal();
	const priced = useSignal("");
	const asked = _({
		text: "",
		turn: 0
	});
	const text = account.value && wanted ? JSON.stringify(wanted) : "";
	const ask = async (isNew) => {
		if (!text) return;
		const turn = ++asked.current.turn;
		const isLast = () => turn === asked.current.turn;
		isAsking.value = true;
		try {
			const body = JSON.parse(text);
			const next = await call("POST /v1/quotes", { body });
			if (!isLast()) return;
			lost.value = void 0;
			const before = quote.value?.receipt.total;
			const isOther = before && before.amount !== next.receipt.total.amount;
			if (isNew) was.value = void 0;
			else if (isOther) was.value = before;
			quote.value = next;
			priced.value = text;
			if (isNew || refused.value?.code === "no_courier") refused.value = void 0;
		} catch (error) {
			if (!isLast()) return;
			quote.value = void 0;
			const problem = refusalOf(error);
			refused.value = problem ?? refused.value;
			lost.value = problem ? void 0 : error;
		} finally {
			if (isLast()) isAsking.value = false;
		}
	};
	y$1(() => {
		if (!text) {
			quote.value = void 0;
			return;
		}
		isAsking.value = true;
		const timer = setTimeout(() => ask(true), asked.current.text ? REST_MS : 0);
		asked.current.text = text;
		return () => clearTimeout(timer);
	}, [text]);
	const isLost = lost.value !== void 0 && !quote.value;
	y$1(() => {
		if (!isLost) return;
		const timer = setInterval(() => ask(true), AGAIN_MS);
		return () => clearInterval(timer);
	}, [isLost, text]);
	const ends = quote.value?.expires_at;
	y$1(() => {
		if (!ends) return;
		const left = Date.parse(ends) - now() - EARLY_MS;
		const timer = setTimeout(() => ask(false), Math.max(left, 1e3));
		return () => clearTimeout(timer);
	}, [ends, text]);
	return {
		quote,
		isAsking,
		isCurrent: text !== "" && priced.value === text,
		refused,
		lost,
		was,
		refresh: () => ask(false)
	};
};
// src/customer/pay/ordering.ts
var bodyOf = (id, pricing) => {
	const said = entriesOf(id);
	const quote = pricing.quote.peek();
	const isDelivery = quote?.fulfilment === "delivery";
	const tip = isDelivery ? said.tip : 0;
	const isPutDown = isDelivery && said.contactless;
	return {
		quote_id: quote?.quote_id,
		tip: tip || void 0,
		note: said.note.trim() || void 0,
		phone: said.phone.trim() || void 0,
		recipient: said.recipient.trim(),
		contactless: isPutDown || void 0,
		pin_at_door: isDelivery && !isPutDown && said.pin || void 0,
		invoice_to: buyerOf(id),
		expected_total: (quote?.receipt.total.amount ?? 0) + tip
	};
};
var paymentFor = (means) => means.kind === "saved" ? void 0 : paymentOf(means);
var follow = async (id, pricing, placed) => {
	const seen = pricing.quote.peek()?.receipt.total.amount;
	try {
		openPlaced(id, (await placed).order_id);
		return false;
	} catch (error) {
		const problem = refusalOf(error);
		if (!problem) {
			pricing.lost.value = error;
			return false;
		}
		const answer = answerTo(problem, linesOf$1(id));
		if (answer.about === "placed") {
			openPlaced(id, answer.order_id);
			return false;
		}
		if (problem.code === "method_off") await loadCity();
		const isOld = answer.about === "price";
		if (!isOld) pricing.refused.value = problem;
		await pricing.refresh();
		return isOld && seen !== void 0 && seen === pricing.quote.peek()?.receipt.total.amount;
	}
};
var sendOrder = async (id, pricing, wallet) => {
	if (!(pricing.isCurrent && pricing.quote.peek())) return pricing.refresh();
	pricing.refused.value = void 0;
	const means = await wallet.ready();
	if (!means) return;
	try {
		if (means.kind === "saved") await preferCard(means.card);
	} catch (error) {
		pricing.lost.value = error;
		return;
	}
	const send = () => {
		return follow(id, pricing, placeOrder({
			restaurant_id: id,
			body: {
				...bodyOf(id, pricing),
				payment: paymentFor(means)
			},
			save: means.kind === "new" && means.keep ? means.card : void 0
		}));
	};
	if (await send()) await send();
};
// src/customer/pay/summary.tsx
var dishesSum = (id) => {
	const menu = menuOf(id).value;
	return menu ? sumOf(shownLines(menu, linesOf$1(id), wish().fulfilment, wantedAt())) : 0;
};
var firstLines = (id) => {
	const { fulfilment } = wish();
	const fee = fulfilment === "delivery" ? restaurantOf(id).value?.delivery_fee.amount ?? 0 : 0;
	const lines = [{
		text: t$6("dishes"),
		amount: inCurrency(dishesSum(id))
	}];
	if (fee > 0) lines.push({
		text: t$6("delivery"),
		amount: inCurrency(fee)
	});
	return lines;
};
var showWhy = () => {
	const part = document.querySelector(".part.asks") ?? document.querySelector(".shortage");
	part?.scrollIntoView({
		block: "center",
		behavior: "smooth"
	});
	part?.querySelector(".answer button, .answer a, .shortage button")?.focus({ preventScroll: true });
};
var nextOf = ({ isMissingDoor, isRefused, isLost, hasTotal }) => {
	if (isMissingDoor) return "choose_address";
	if (!account.value) return "go_on";
	if (isRefused) return "look_above";
	if (hasTotal) return "order_for";
	return isLost ? "price_again" : "pricing";
};
var labelOf = (next, total = "", shortage) => {
	if (next === "order_for") return t(next, { total });
	return next === "look_above" && shortage?.refused ? t$8("other_ways") : t$6(next);
};
var Wait = ({ shortage, quote }) => {
	const promised = shortage.why === "busy" && quote?.promised;
	return a("p", {
		class: "changed strong small",
		children: promised ? t$8("arrives", { window: span(promised.from, promised.to) }) : shortageWords(shortage)
	});
};
var Summary = (props) => {
	const { id, pricing, tip, problem, lost, isMissingDoor, onOrder } = props;
	const quote = pricing.quote.value;
	const total = quote && money(inCurrency(quote.receipt.total.amount + tip));
	const was = pricing.was.value;
	const isRefused = pricing.refused.value !== void 0 && !quote || props.hasConflict === true;
	const isWaiting = !pricing.isCurrent && (pricing.isAsking.value || quote !== void 0);
	const next = nextOf({
		isMissingDoor,
		isRefused,
		isLost: lost !== void 0,
		hasTotal: total !== void 0
	});
	return a("aside", {
		class: "summary",
		"aria-label": t$6("total"),
		children: [
			a("div", {
				class: "fees card",
				children: [a(Receipt, { lines: quote ? feesOf(quote.receipt, tip) : firstLines(id) }), !account.value && a("p", {
					class: "soft small",
					children: t$6("total_later")
				})]
			}),
			a(LegalConsent, {}),
			a("div", {
				class: "act stack",
				children: [
					a(RiskWarning, { of: props.contents }),
					props.shortage && a(Wait, {
						shortage: props.shortage,
						quote
					}),
					was && quote && a("p", {
						class: "changed strong",
						role: "status",
						children: [a(Icon, { name: "alert" }), t$6("price_changed", {
							was: money(was),
							now: money(quote.receipt.total)
						})]
					}),
					(problem ?? lost) && a("p", {
						class: "problem",
						role: "alert",
						children: [a(Icon, { name: "alert" }), problem ?? lost]
					}),
					a(Button, {
						kind: "main",
						large: true,
						wide: true,
						disabled: isWaiting,
						onPress: next === "look_above" ? showWhy : onOrder,
						children: labelOf(next, total, props.shortage)
					})
				]
			})
		]
	});
};
// src/customer/pay/time.tsx
var OFFERED = 3;
var isSameTime = (a, b = "") => Date.parse(a) === Date.parse(b);
var TimePart = ({ id, quote, answer, problem }) => {
	const isOurs = answer?.about === "time";
	const isChoosing = useSignal(false);
	const at = wish().at ?? missedTime();
	const slots = useSlots(id, isOurs || isChoosing.value || at !== void 0);
	const isFree = !missedTime() && (slots?.some((one) => isSameTime(one, at)) ?? true);
	const gone = at && !isFree ? t("time_gone", {
		day: day(at),
		time: time(at)
	}) : void 0;
	const next = slots?.find((one) => at && one >= at) ?? slots?.[0];
	const offered = offeredTimes(answer, slots);
	const first = slots?.[0];
	y$1(() => {
		if (isChoosing.value && !(at ?? wish().at) && first) wishFor({ at: first });
	}, [
		isChoosing.value,
		at,
		first
	]);
	const choose = (from) => {
		wishFor({ at: from });
		isChoosing.value = false;
	};
	const canBeSoon = restaurantOf(id).value?.[wish().fulfilment].open !== false;
	return a(Part, {
		title: t$6("when"),
		problem: gone ?? (isOurs ? problem : void 0),
		answers: a($, { children: [(isOurs ? offered : next ? [next] : []).map((from) => a(Button, {
			onPress: () => choose(from),
			children: t$6("at_time", {
				day: day(from),
				time: time(from)
			})
		}, from)), at && canBeSoon && a(Button, {
			onPress: () => choose(void 0),
			children: t$6("as_soon_as_possible")
		})] }),
		children: [
			quote && !gone && !lacksCourier(quote) && a("p", {
				class: "promised number",
				children: [at && a("span", {
					class: "soft",
					children: [day(quote.promised.from), " "]
				}), span(quote.promised.from, quote.promised.to)]
			}),
			a(OneOf, {
				chips: true,
				bare: true,
				label: t$6("when"),
				value: at || isChoosing.value ? "later" : "soon",
				options: [{
					value: "soon",
					text: t$6("as_soon_as_possible")
				}, {
					value: "later",
					text: t$6("later")
				}],
				onChange: (value) => {
					isChoosing.value = value === "later";
					if (value === "soon") wishFor({ at: void 0 });
				}
			}),
			(at || isChoosing.value) && slots && slots.length > 0 && a(Times, {
				possible: slots,
				value: slots.find((one) => isSameTime(one, at)),
				onChange: (from) => wishFor({ at: from })
			}),
			(at || isChoosing.value) && slots?.length === 0 && a("p", {
				class: "soft",
				children: t$6("no_slots")
			})
		]
	});
};
var offeredTimes = (answer, slots) => {
	if (answer?.about !== "time") return [];
	if (answer.slots.length > 0) return answer.slots.slice(0, OFFERED);
	const from = answer.from ?? "";
	return (slots ?? []).filter((one) => one >= from).slice(0, OFFERED);
};
// src/customer/pay/pay.tsx
var PayPage = ({ id }) => a(Shown, {
	name: restaurantName(id),
	read: readRestaurant(id),
	children: () => a(Shown, {
		name: menuName(id),
		read: readMenu(id),
		children: (menu) => a(Pay, {
			id,
			menu
		})
	})
}, restaurantName(id));
var hasDoor = (door) => door !== void 0 && !(door.lacksNumber && !door.unit?.trim());
var questionOf = (id, menu, coupon) => {
	const now = wish();
	const { door, fulfilment } = now;
	const basket = linesOf$1(id).map((line) => withRefusals(menu, line));
	if (basket.length === 0 || fulfilment === "delivery" && !hasDoor(door)) return void 0;
	const address = fulfilment === "delivery" && door ? addressOf(door) : void 0;
	const coupon_code = coupon || void 0;
	return {
		restaurant_id: id,
		basket,
		address,
		fulfilment,
		when: whenOf(now),
		coupon_code
	};
};
var Pay = ({ id, menu }) => {
	const { coupon, tip } = checkoutOf(id);
	const asked = useSignal(0);
	const isTried = useSignal(false);
	const pricing = usePricing(questionOf(id, menu, coupon));
	const wallet = useWallet({
		cash: true,
		choice: entryOf(id, "means"),
		keep: entryOf(id, "saveCard")
	});
	const { fulfilment, door } = wish();
	const largeTip = useTipQuestion();
	const problem = pricing.refused.value;
	const answer = problem && answerTo(problem, linesOf$1(id));
	const words = problem && (t.find(problem.code) ?? explainProblem(problem).text);
	const quote = pricing.quote.value;
	const shortage = useShortage(id, pricing, answer);
	const isMissingDoor = fulfilment === "delivery" && !hasDoor(door);
	const isMenuOld = (quote?.receipt.menu_version ?? 0) > menu.version || answer?.about === "lines";
	y$1(() => {
		if (isMenuOld) menuOf(id).refresh(readMenu(id));
	}, [isMenuOld, quote]);
	if (isChecking.value) return a(Checking, {});
	if (linesOf$1(id).length === 0) return a(NothingThere, { id });
	const priced = pricing.isCurrent ? quote?.receipt.lines : void 0;
	const contents = linesOf$1(id).map((line, place) => contentsOfLine(menu, line, priced?.[place]));
	const part = {
		id,
		answer,
		problem: words,
		quote
	};
	const conflicts = conflictsOf(id, wallet, contents);
	const about = (section) => answer?.about === section ? words : void 0;
	const order = async () => {
		isTried.value = true;
		if (Object.values(missingContact(id)).some(Boolean) || takeTypedCoupon(id)) return;
		const total = fulfilment === "delivery" ? quote?.receipt.total.amount : void 0;
		if (total !== void 0 && !await largeTip.isMeant(tip, total)) return;
		await sendOrder(id, pricing, wallet);
	};
	const goOn = async () => {
		if (isMissingDoor) asked.value++;
		else await (account.value ? order() : needLogin());
	};
	const onCorrect = () => {
		pricing.refused.value = void 0;
	};
	return a("div", {
		class: "pay column",
		children: [
			a("div", {
				class: "stack",
				children: [
					a(Shortage, {
						id,
						shortage,
						answer
					}),
					a(Lines, {
						...part,
						priced: quote?.receipt.lines,
						contents
					}),
					a(Recommended, {
						menu,
						forBasket: true
					}),
					a(DoorPart, {
						...part,
						conflict: conflicts.age,
						asked
					}),
					a(TimePart, { ...part }),
					account.value ? a($, { children: [
						a(ContactPart, {
							...part,
							isTried: isTried.value,
							onCorrect
						}),
						a(Part, {
							title: t$6("pay_with"),
							problem: conflicts.cash ?? conflicts.card ?? about("means"),
							answers: conflicts.cash && a(InPerson, { id }),
							children: a(Ways, { wallet })
						}),
						a(TipPart, {
							...part,
							problem: about("tip")
						})
					] }) : a(Who, {}),
					a(CouponPart, { ...part }),
					a(NotePart, {
						id,
						problem: about("note")
					}),
					a(BuyerPart, {
						id,
						refused: answer?.about === "buyer" ? {
							field: answer.field,
							text: words
						} : void 0,
						onCorrect
					})
				]
			}),
			a(Summary, {
				id,
				pricing,
				contents,
				tip: fulfilment === "delivery" ? tip : 0,
				problem: about("nothing"),
				lost: pricing.lost.value ? explain(pricing.lost.value).text : void 0,
				isMissingDoor,
				shortage,
				hasConflict: conflicts.hasAny,
				onOrder: goOn
			}),
			largeTip.sheet
		]
	});
};
var takeTypedCoupon = (id) => {
	const { coupon, typedCoupon } = checkoutOf(id);
	if ([coupon, ""].includes(typedCoupon.trim())) return false;
	applyCoupon(id, typedCoupon);
	toast({ text: t("coupon_first") });
	return true;
};
var Shortage = ({ id, shortage, answer }) => {
	if (!shortage) return null;
	const pickup = restaurantOf(id).value?.pickup;
	const hasPickup = wish().at ? pickup?.reason !== "off" : pickup?.open === true;
	const slots = answer?.about === "courier" ? answer.slots : void 0;
	return a(ShortageNotice, {
		id,
		shortage,
		hasPickup,
		slots
	});
};
var TipPart = ({ id, quote, problem }) => {
	const tip = entryOf(id, "tip");
	if (wish().fulfilment === "pickup") return tip.value > 0 ? a("p", {
		class: "soft small",
		children: t("tip_unused")
	}) : null;
	const dishes = quote?.receipt.dishes.amount ?? dishesSum(id);
	return a(Part, {
		title: t$6("tip"),
		problem,
		children: a(TipChoice, {
			tip,
			typed: entryOf(id, "typedTip"),
			dishes
		})
	});
};
var NotePart = ({ id, problem }) => a(Part, {
	title: t$6("for_kitchen"),
	problem,
	children: a(Field, {
		bare: true,
		label: t$6("for_kitchen"),
		placeholder: t$6("kitchen_example"),
		value: entryOf(id, "note")
	})
});
var Who = () => a(Part, {
	title: t$6("who"),
	children: [a("p", {
		class: "soft",
		children: t("who_hint")
	}), a(Button, {
		icon: "person",
		onPress: needLogin,
		children: t("log_in_or_sign_up")
	})]
});
var Checking = () => a("div", {
	class: "checking card",
	role: "status",
	children: [
		a("span", { class: "busy" }),
		a("h2", { children: t$6("checking") }),
		a("p", {
			class: "soft",
			children: t$6("checking_hint")
		})
	]
});
var NothingThere = ({ id }) => {
	const name = restaurantOf(id).value?.name ?? "";
	return a(Empty, {
		icon: "bag",
		title: t$6("basket_empty"),
		action: a(ButtonLink, {
			kind: "main",
			href: pages.to("menu", { id }),
			children: t$6("to_menu", { name })
		})
	});
};
// src/customer/other-page.tsx
var WITH_ACCOUNT = [
	"pay",
	"order",
	"help",
	"rate",
	"addresses",
	"cards",
	"messages"
];
var OtherPage = () => guest.value && WITH_ACCOUNT.includes(pages.now.value.name) ? a(Admission, {}) : a(Selected, {});
var Admission = () => {
	const isOver = useSignal(false);
	y$1(() => {
		needLogin().then(() => {
			isOver.value = true;
		});
	}, []);
	return isOver.value ? a(Selected, {}) : a(Skeleton, {});
};
var Selected = () => {
	const place = pages.now.value;
	const id = "id" in place.values ? place.values.id : "";
	switch (place.name) {
		case "menu": return a(MenuPage, { id }, id);
		case "pay": return a(PayPage, { id }, id);
		case "order": return a(OrderPage, { id }, id);
		case "help": return a(HelpPage, { id }, id);
		case "rate": return a(RatePage, { id }, id);
		case "orders": return a(OrdersPage, {});
		case "me": return a(MePage, {});
		case "addresses": return a(AddressesPage, {});
		case "cards": return a(CardsPage, {});
		case "messages": return a(MessagesPage, {});
		case "logins": return a(LoginsPage, {});
		case "data": return a(DataPage, {});
		default: return null;
	}
};
// src/customer/pay/resume.ts
var resumeOrder = async () => {
	const open = openAttempt();
	if (!open) return;
	pages.go(pages.to("pay", { id: open.restaurant_id }), "replace");
	try {
		openPlaced(open.restaurant_id, (await finish(open)).order_id);
	} catch {}
};
export { FilterSheet, Found, HomeShelf, Liked, ListShortage, LoginSheet, NobodyOpen, OtherPage, Where, WithoutMap, resumeOrder, returnToCity, startPush };
