// src/core/clock.ts
var difference = 0;
var range = {
	from: Number.NEGATIVE_INFINITY,
	to: Number.POSITIVE_INFINITY
};
var now = () => Date.now() + difference;
var learnTime = (date, asked, came) => {
	const said = date ? Date.parse(date) : NaN;
	if (Number.isNaN(said)) return;
	const told = {
		from: said - came,
		to: said + 1e3 - asked
	};
	const both = {
		from: Math.max(range.from, told.from),
		to: Math.min(range.to, told.to)
	};
	range = both.from <= both.to ? both : told;
	if (difference < range.from || difference > range.to) difference = (range.from + range.to) / 2;
};
// src/core/ask-in-turn.ts
var askInTurn = (all, how) => {
	const answers = [];
	const stop = new AbortController();
	let asked = 0;
	return new Promise((resolve, reject) => {
		const askNext = () => {
			const isLate = asked > 0 && Date.now() >= how.until;
			if (stop.signal.aborted || asked >= all.length || isLate) return;
			const one = all[asked++];
			const silence = setTimeout(() => {
				isSilent = true;
				how.onSilent();
				askNext();
			}, how.silent_ms);
			let isSilent = false;
			const hear = (answer) => {
				answers.push(answer);
				if (how.isWanted(answer)) return resolve(answers);
				if (!isSilent) askNext();
				if (answers.length === asked) resolve(answers);
			};
			how.ask(one, stop.signal).finally(() => clearTimeout(silence)).then(hear).catch(reject);
		};
		askNext();
	}).finally(() => stop.abort());
};
// src/core/call-error.ts
var CallError = class extends Error {
	name = "CallError";
	failure;
	constructor(failure) {
		super(failure.kind === "refused" ? failure.problem.code : `${failure.kind}: ${failure.last}`);
		this.failure = failure;
	}
	get code() {
		return "problem" in this.failure ? this.failure.problem?.code : void 0;
	}
	get key() {
		return this.failure.kind === "unknown" ? this.failure.key : void 0;
	}
};
var isRefused = (error, ...codes) => error instanceof CallError && error.failure.kind === "refused" && (codes.length === 0 || codes.includes(error.failure.problem.code));
// node_modules/preact/dist/preact.mjs
var n$1;
var t$3;
var r$2;
var i$2;
var f$3;
var u$2;
var o$3;
var e$2;
var l$2;
var c$2;
var a$3;
var h$3 = Symbol.for("pv");
var p$2 = {};
var y$3 = [];
var v$2 = /^m(i|n|o|s|text|space)$/;
var w$2 = Array.isArray;
var d$3 = y$3.slice;
var _$2 = Object.assign;
function g$3(n) {
	n && n.parentNode && n.remove();
}
function k$2(n, t, r) {
	var i, f, u, o = {}, e = arguments.length;
	for (u in t) "key" == u ? i = t[u] : "ref" == u && "function" != typeof n ? f = t[u] : o[u] = t[u];
	return e > 2 && (o.children = e > 3 ? d$3.call(arguments, 2) : r), m$3(n, o, i, f, null);
}
function m$3(r, i, f, u, o) {
	var e = {
		type: r,
		props: i,
		key: f,
		ref: u,
		__k: null,
		__: null,
		__b: 0,
		__e: null,
		__c: null,
		constructor: h$3,
		__v: o || ++t$3,
		__i: -1,
		__u: 0
	};
	return !o && n$1.vnode && n$1.vnode(e), e;
}
function $(n) {
	return n.children;
}
function x$2(n, t) {
	this.props = n, this.context = t, this.__g = 0;
}
function S$1(n, t) {
	if (null != t) {
		for (var r; t < n.__k.length; t++) if ((r = n.__k[t]) && r.__e) return r.__e;
		if ("function" != typeof n.type || n.props.__P) return null;
	}
	return n.__ && S$1(n.__, n.__i + 1);
}
function C$1(t) {
	(8 & t.__g || (t.__g |= 8, i$2.push(t), u$2++)) && f$3 == n$1.debounceRendering || ((f$3 = n$1.debounceRendering) || queueMicrotask)(j$2);
}
function j$2() {
	try {
		for (var t, r, e, l, c, a, s, p = 1; i$2.length;) if (n$1.__k && n$1.__k(), i$2.length > p && i$2.sort(o$3), t = i$2.shift(), p = i$2.length, t && 8 & t.__g && (c = t.__P) && (l = (r = t.__v).__e, a = [], s = [], (e = _$2({ constructor: h$3 }, r)).__v = r.__v + 1, n$1.vnode && n$1.vnode(e), N(c, e, r, t.__n, c.namespaceURI, 32 & r.__u ? [l] : null, a, l || S$1(r), 32 & r.__u, s), e.__v = r.__v, e.__.__k[e.__i] = e, B$1(a, e, s), r.__ = r.__e = null, e.__e != l)) for (; (e = e.__) && e.__c && !e.props.__P;) e.__e = null, e.__k.some(function(n) {
			return n && (e.__e = n.__e);
		});
	} finally {
		(u$2 = i$2.length) && (f$3 || queueMicrotask)(j$2);
	}
}
function L(n, t, r, i, f, u, o, e, l, c, a) {
	var s, h, v, d, _, g, k, b = i.__k || y$3;
	for (w$2(t) || (t = [t]), l = H(r, t, b, l, g = t.length), s = 0; s < g; s++) null != (v = r.__k[s]) && (h = ~v.__i && b[v.__i] || p$2, v.__i = s, k = N(n, v, h, f, u, o, e, l, c, a), d = v.__e, (h.ref != v.ref || 8 & h.__u) && (h.ref && E(h.ref, null, v, h), v.ref && a.push(v.ref, v.__c || d, v)), _ = _ || d, !(4 & v.__u) || v.__v && l && l == h.__e && "function" == typeof v.type ? "function" == typeof v.type && void 0 !== k ? l = k : d && (l = d.nextSibling) : l = I(v, l, n, !h.__v), h.__ && (h.__ = h.__e = null), v.__u &= -21);
	return r.__e = _, l;
}
function H(n, t, r, i, f) {
	var u, o, e, l, c, a, s, p, y, v = r.length, d = v, _ = 0, g = 0, k = n.__k = Array(f);
	for (u = 0; u < f; u++) null != (o = t[u]) && "boolean" != typeof o && "function" != typeof o ? ("object" != typeof o || o.constructor === String ? o = k[u] = m$3(null, o) : w$2(o) ? o = k[u] = m$3($, { children: o }) : o.constructor === h$3 && o.__b ? o = k[u] = m$3(o.type, o.props, o.key, o.ref, o.__v) : k[u] = o, l = u + _, o.__ = n, o.__b = n.__b + 1, e = null, ~(c = o.__i = A$2(o, r, l, d)) && (d--, (e = r[c]) && (e.__u |= 2)), e && e.__v ? (o.__u |= 16, c == l - 1 ? _-- : c == l + 1 ? _++ : c != l && (c > l ? _-- : _++, g = 1)) : (~c || (f > v ? _-- : f < v && _++), "function" != typeof o.type && (o.__u |= 4))) : k[u] = null;
	if (g) {
		for (a = [], s = [], u = 0; u < f; u++) if ((o = k[u]) && 16 & o.__u) {
			for (_ = 0, p = a.length; _ < p;) a[y = _ + p >> 1] < o.__i ? _ = y + 1 : p = y;
			a[_] = o.__i, s[u] = _ + 1;
		}
		for (_ = a.length; u--;) s[u] && (s[u] == _ ? _-- : k[u].__u |= 4);
	}
	if (d) for (u = 0; u < v; u++) !(e = r[u]) || 2 & e.__u || (e.__e == i && (i = S$1(e)), F$1(e, e));
	return i;
}
function I(n, t, r, i) {
	var f, u, o, e, l;
	if ("function" == typeof n.type) {
		if (n.props.__P) return t;
		if (f = n.__k) for (u = 0; u < f.length; u++) (o = f[u]) && (o.__ = n, t = I(o, t, r, !1));
		return t;
	}
	for (t && !t.parentNode && (t = S$1(n)) && !t.parentNode && (t = null), e = n.__e, l = t; l && 8 == l.nodeType;) l = l.nextSibling;
	for (e != l && (!i && r.moveBefore && e.parentNode ? r.moveBefore(e, t) : r.insertBefore(e, t || null)), t = e; (t = t && t.nextSibling) && 8 == t.nodeType && !t.data.startsWith("$s"););
	return t;
}
function A$2(n, t, r, i) {
	var f, u = n.key, o = n.type, e = t[r], l = e && !(2 & e.__u);
	if (null === e && null == u || l && u == e.key && o == e.type) return r;
	if (i > (l ? 1 : 0)) {
		for (f = r - 1; f >= 0; f--) if ((e = t[f]) && !(2 & e.__u) && u == e.key && o == e.type) return f;
		for (f = r + 1; f < t.length; f++) if ((e = t[f]) && !(2 & e.__u) && u == e.key && o == e.type) return f;
	}
	return -1;
}
function O$2(n, t, r) {
	r ??= "", "-" == t[0] ? n.setProperty(t, r) : n[t] = r;
}
function P$1(n, t, r, i, f) {
	var u, o;
	if ("style" == t) if ("string" == typeof r) n.style.cssText = r;
	else {
		if ("string" == typeof i && (n.style.cssText = i = ""), i) for (t in i) r && t in r || O$2(n.style, t);
		if (r) for (t in r) i && r[t] === i[t] || O$2(n.style, t, r[t]);
	}
	else if ("o" == t[0] && "n" == t[1]) "function" != typeof r && (r = null), (n.__e || (n.__e = {}))[t] = r, r && "function" == typeof i || (o = a$3[t] || (a$3[t] = T(t)), (n.__a || (n.__a = {}))[t] = c$2, u = t != (t = t.replace(l$2, "$1")), (t = t.slice(2))[0] < "a" && (t = t.toLowerCase()), r ? n.addEventListener(t, o, u) : n.removeEventListener(t, o, u));
	else {
		if ("http://www.w3.org/2000/svg" == f) t = t.replace(/xlink(H|:h)/, "h").replace(/sName$/, "s");
		else if ("width" != t && "height" != t && "href" != t && "list" != t && "form" != t && "tabIndex" != t && "download" != t && "rowSpan" != t && "colSpan" != t && "role" != t && "popover" != t && t in n) try {
			n[t] = null == r ? "" : r;
			return;
		} catch (n) {}
		if ("function" == typeof r) return;
		null == r || !1 === r && "-" != t[4] ? n.removeAttribute(t) : n.setAttribute(t, "popover" == t && 1 == r ? "" : r);
	}
}
function T(t) {
	return function(r) {
		var i = this.__e;
		if (i) {
			if (i = i[t], null == r[e$2]) r[e$2] = c$2++;
			else if (r[e$2] < this.__a[t]) return;
			return i(n$1.event ? n$1.event(r) : r);
		}
	};
}
function N(t, r, i, f, u, o, e, l, c, a) {
	var s, p, v, w, d, k, b, m, M, C, j, H, I, q, A, O, P, T, N = r.type;
	if (r.constructor !== h$3) return null;
	128 & i.__u && (c = 32 & i.__u, s = i.__c.__z) && (r.__u |= c, p = o = [], 8 == s.nodeType ? l = V(s, o) : o.push(s), l = o[0] || l), (s = n$1.__b) && s(r);
	n: if ("function" == typeof N) {
		v = e.length;
		try {
			if (m = r.props, M = (s = N.prototype) && s.render, C = (s = N.contextType) && f[s.__c], j = s ? C ? C.props.value : s.__ : f, (w = i.__c) ? (r.__c = w, 2 & w.__g && (w.__g |= 1)) : (M ? r.__c = w = new N(m, j) : (r.__c = w = new x$2(m, j), w.constructor = N, w.render = G), C && C.sub(w), w.state || (w.state = {}), w.__n = f, w.__g |= 8, w.__h = [], w.__k = []), M && (w.__s || (w.__s = w.state), N.getDerivedStateFromProps && (w.__s == w.state && (w.__s = _$2({}, w.__s)), _$2(w.__s, N.getDerivedStateFromProps(m, w.__s)))), d = w.props, k = w.state, w.__v = r, i.__c) {
				if (m !== d && M && !N.getDerivedStateFromProps && w.componentWillReceiveProps && w.componentWillReceiveProps(m, j), r.__v == i.__v && !(8 & w.__g) || !(4 & w.__g) && w.shouldComponentUpdate && !1 === w.shouldComponentUpdate(m, w.__s, j)) {
					r.__v != i.__v && (w.props = m, w.state = w.__s, w.__g &= -9), r.__e = i.__e, r.__k = i.__k, r.__k.some(function(n) {
						n && (n.__ = r);
					}), y$3.push.apply(w.__h, w.__k), w.__k = [], w.__h.length && e.push(w), l = S$1(i);
					break n;
				}
				w.componentWillUpdate && w.componentWillUpdate(m, w.__s, j), M && w.componentDidUpdate && w.__h.push(function() {
					w.componentDidUpdate(d, k, b);
				});
			} else M && !N.getDerivedStateFromProps && w.componentWillMount && w.componentWillMount(), M && w.componentDidMount && w.__h.push(w.componentDidMount);
			w.context = j, w.props = m, w.__P = t, w.__g &= -5, H = n$1.__r, I = M ? 1 : 25;
			do
				w.__g &= -9, H && H(r), s = w.render(w.props, w.state = w.__s, w.context);
			while (8 & w.__g && --I);
			M && (y$3.push.apply(w.__h, w.__k), w.__k = []), w.state = w.__s, w.getChildContext && (f = _$2({}, f, w.getChildContext())), M && i.__c && w.getSnapshotBeforeUpdate && (b = w.getSnapshotBeforeUpdate(d, k)), q = s && s.type === $ && null == s.key ? s.props.children : s, m.__P && (s = l, u = (t = m.__P).namespaceURI, c = o = null, i.props && i.props.__P != t && (i.__k.some(function(n) {
				n && F$1(n, n);
			}), i.__k = null), l = i.__k && S$1(i, 0)), l = L(t, q, r, i, f, u, o, e, l, c, a), m.__P && (r.__e = null, l = s), r.__u &= -161, p && p.some(g$3), w.__h.length && e.push(w), 1 & w.__g && (w.__g &= -4);
		} catch (t) {
			if (e.length = v, r.__v = null, c || o) if (t && t.then) {
				if (r.__u |= 128 | c, o) {
					for (~(P = o.indexOf(l || void 0)) || (P = o.length); (T = o[P - 1]) && 8 == T.nodeType;) P--;
					for (; P < o.length; P++) if (T = o[P]) if (o[P] = null, A) {
						if (T == O) break;
					} else {
						if (8 != T.nodeType) break;
						T.data.startsWith("$s") && (O = V(A = T));
					}
				}
				if (!A) {
					for (; l && 8 == l.nodeType && l.nextSibling;) l = l.nextSibling;
					A = l;
				}
				(s = V(A = r.__c.__z || (r.__c.__z = A))) ? (r.__e = A, l = s) : r.__e = l, l = l && l.nextSibling;
			} else o && o.some(g$3);
			else r.__e = i.__e;
			r.__k || (r.__k = i.__k || []), r.__k.some(function(n) {
				n && (n.__ = r);
			}), t && t.then || z$1(r), (s = i.__c) && s.__v != r && ((r.__c = s).__v = r), n$1.__e(t, r, i);
		}
	} else l = r.__e = D(i.__e, r, i, f, u, o, e, c, a, t);
	return (s = n$1.diffed) && s(r), l;
}
function V(n, t) {
	if (n && 8 == n.nodeType && n.data.startsWith("$s")) for (var r = 1; n = n.nextSibling;) {
		if (8 == n.nodeType) {
			if (n.data.startsWith("$s")) r++;
			else if (n.data.startsWith("/$s") && !--r) return n;
		}
		t && t.push(n);
	}
}
function z$1(n) {
	n && (n.__c && (n.__c.__g |= 4), n.__k && n.__k.some(z$1));
}
function B$1(t, r, i) {
	for (var f = 0; f < i.length;) E(i[f++], i[f++], i[f++]);
	n$1.__c && n$1.__c(r, t), t.some(function(r) {
		try {
			t = r.__h, r.__h = [], t.some(function(n) {
				n.call(r);
			});
		} catch (t) {
			n$1.__e(t, r.__v);
		}
	});
}
function D(t, r, i, f, u, o, e, l, c, a) {
	var s, h, y, w, _, k, b, m, M = i.props || p$2, $ = r.props, x = r.type;
	if ("svg" == x ? u = "http://www.w3.org/2000/svg" : "math" == x ? u = "http://www.w3.org/1998/Math/MathML" : u || (u = "http://www.w3.org/1999/xhtml"), o) {
		for (s = 0; s < o.length; s++) if ((_ = o[s]) && (x ? _.localName == x : 3 == _.nodeType)) {
			t = _, o[s] = null;
			break;
		}
	}
	if (!t) {
		if (m = a.ownerDocument || document, !x) return m.createTextNode($);
		t = m.createElementNS(u, x, $.is ? $ : a), l && (n$1.__m && n$1.__m(r, o), l = !1), o = null;
	}
	if (x) {
		if (a = "template" == x && t.content || t, o = "textarea" == x && null != $.defaultValue ? null : o && d$3.call(a.childNodes), !l && o) for (M = {}, s = 0; s < t.attributes.length; s++) M[(_ = t.attributes[s]).name] = _.value;
		for (s in M) _ = M[s], "dangerouslySetInnerHTML" == s ? y = _ : "children" == s || s in $ || "value" == s && "defaultValue" in $ || "checked" == s && "defaultChecked" in $ || P$1(t, s, null, _, u);
		for (s in $) _ = $[s], "children" == s ? w = _ : "dangerouslySetInnerHTML" == s ? h = _ : "value" == s ? k = _ : "checked" == s ? b = _ : l && "function" != typeof _ || M[s] === _ || P$1(t, s, _, M[s], u);
		h ? (l || y && (h.__html == y.__html || h.__html == t.innerHTML) || (t.innerHTML = h.__html), r.__k = []) : (y && (t.textContent = ""), ("foreignObject" == x || "http://www.w3.org/1998/Math/MathML" == u && v$2.test(x)) && (u = "http://www.w3.org/1999/xhtml"), L(a, w, r, i, f, u, o, e, o ? o[0] : i.__k && S$1(i, 0), l, c), o && o.some(g$3)), l && "textarea" != x || (s = "value", "progress" == x && null == k ? t.removeAttribute(s) : null == k || k === t[s] && ("progress" != x || k) || P$1(t, s, k, M[s], u), s = "checked", null != b && b != t[s] && P$1(t, s, b, M[s], u));
	} else M === $ || l && t.data == $ || (t.data = $);
	return t;
}
function E(t, r, i, f) {
	try {
		"function" == typeof t ? r ? r.__x = t(r) || 1 : f && (f = f.__c || f.__e) && (r = f.__x) && (f.__x = null, "function" == typeof r ? r() : t(null)) : t.current = r;
	} catch (t) {
		n$1.__e(t, i);
	}
}
function F$1(t, r, i) {
	var f, u, o, e;
	if (n$1.unmount && n$1.unmount(t), !(f = t.ref) || f.current && f.current != t.__e || E(f, null, r, t), f = t.__c) {
		if (f.componentWillUnmount) try {
			f.componentWillUnmount();
		} catch (t) {
			n$1.__e(t, r);
		}
		f.__P = f.__n = null;
	}
	if (f = t.__k) for (e = 0; e < f.length; e++) f[e] && F$1(f[e], r, "function" != typeof t.type || i && !t.props.__P);
	i || ((f = t.__c) && (f = f.__z) && (u = V(f, o = [])) && (f == t.__e && o.some(g$3), g$3(u), g$3(f)), g$3(t.__e)), t.__e = t.__c = t.__ = null;
}
function G(n, t, r) {
	return this.constructor(n, r);
}
function J(t, r) {
	var i, f, u, o;
	n$1.__ && n$1.__(t, r), 9 == r.nodeType && (r = r.documentElement), f = (i = t && 32 & t.__u) ? null : r.__k, r.__k = m$3($, { children: [t] }), u = [], o = [], N(r, r.__k, f || p$2, p$2, r.namespaceURI, f ? null : r.firstChild ? d$3.call(r.childNodes) : null, u, f ? f.__e : r.firstChild, i, o), B$1(u, r.__k, o), r.__k.props.children = null;
}
n$1 = { __e: function(n, t, r, i) {
	for (var f, o, e; t = t.__;) if ((f = t.__c) && (t = f.__v) && !(1 & f.__g)) {
		f.__g |= 4;
		try {
			if ((e = (o = f.constructor) && o.getDerivedStateFromError) && f.setState(o.getDerivedStateFromError(n)), f.componentDidCatch && (f.componentDidCatch(n, i || {}), e = 1), e && 8 & f.__g) return void (f.__g |= 2);
		} catch (t) {
			n = t;
		}
	}
	throw u$2 = 0, n;
} }, t$3 = 0, r$2 = function(n) {
	return null != n && n.constructor === h$3;
}, x$2.prototype.setState = function(n, t) {
	var r = this.__s;
	r && r != this.state || (r = this.__s = _$2({}, this.state)), "function" == typeof n && (n = n(_$2({}, r), this.props)), n && (_$2(r, n), this.__v && (t && this.__k.push(t), C$1(this)));
}, x$2.prototype.forceUpdate = function(n) {
	this.__v && (this.__g |= 4, n && this.__h.push(n), C$1(this));
}, x$2.prototype.render = $, i$2 = [], u$2 = 0, o$3 = function(n, t) {
	return n.__v.__b - t.__v.__b;
}, e$2 = Symbol(), l$2 = /(PointerCapture)$|Capture$/i, c$2 = 0, a$3 = {};
// node_modules/preact/hooks/dist/hooks.mjs
var t$2;
var r$1;
var u$1;
var o$2 = Object.is;
var i$1 = 0;
var f$2 = [];
var c$1 = [];
var e$1 = n$1;
var a$2 = e$1.__r;
var v$1 = e$1.diffed;
var l$1 = e$1.__c;
var h$2 = e$1.unmount;
function m$2(n) {
	var u = t$2++;
	e$1.__h && e$1.__h(r$1, u, i$1 || n), i$1 = 0;
	var o = r$1.__H || (r$1.__H = {
		__: [],
		__h: []
	});
	return o.__[u] || (o.__[u] = {});
}
function y$2(n, t) {
	var u = m$2(3);
	!e$1.__s && C(u.__H, t) && (u.__P = !0, u.__ = n, u.u = t, r$1.__H.__h.push(u));
}
function d$2(n, t) {
	var u = m$2(4);
	!e$1.__s && C(u.__H, t) && (u.__P = !1, u.__ = n, u.u = t, r$1.__h.push(u));
}
function _$1(n) {
	return i$1 = 5, A$1(function() {
		return { current: n };
	}, []);
}
function A$1(n, t) {
	var r = m$2(7);
	return C(r.__H, t) && (r.__ = n(), r.__H = t), r.__;
}
function j$1() {
	for (var n = m$2(11), t = r$1.__v; !n.__;) {
		var u = t.__c || t, o = u.__m || !t.__ && (u.__m = ["P0", 0]);
		o && (n.__ = o[0] + "-" + o[1]++), t = t.__;
	}
	return n.__;
}
function x$1(n) {
	for (var t, r = [], u = function() {
		try {
			z(t);
		} catch (u) {
			n ? e$1.__e(u, { __: (t = t.__P) && t.__v }) : (t.__c = function() {
				throw u;
			}, r.push(t));
		}
	}; t = c$1.shift();) u();
	c$1 = r;
}
function O$1() {
	var n;
	do
		for (x$1(1); n = f$2.shift();) {
			var t = n.__H;
			if (n.__P && t) try {
				t.__h.some(z), t.__h.some(B), t.__h = [];
			} catch (r) {
				t.__h = [], e$1.__e(r, n.__v);
			}
		}
	while (c$1.length);
}
e$1.__k = x$1, e$1.__r = function(n) {
	a$2 && a$2(n);
	var u = n.__c, o = u.__H;
	o && (r$1 == u ? u.__h = [] : (o.__h.some(z), o.__h.some(B)), o.__h = [], o.__.some(function(n) {
		n.__N && (n.__ = n.__N), n.u = n.__N = void 0;
	})), r$1 = u, t$2 = 0;
}, e$1.diffed = function(n) {
	v$1 && v$1(n);
	var t = n.__c;
	t && t.__H && (t.__H.__h.length && k$1(f$2.push(t)), t.__H.__.some(function(n) {
		n.u && (n.__H = n.u);
	})), r$1 = null;
}, e$1.__c = function(n, t) {
	t.some(function(n) {
		try {
			n.__h.some(z), n.__h = n.__h.filter(function(n) {
				return !n.__ || B(n);
			});
		} catch (t) {
			n.__h = [function() {
				throw t;
			}];
		}
	}), l$1 && l$1(n, t);
}, e$1.unmount = function(n) {
	h$2 && h$2(n);
	var t, r, u = n.__c;
	u && u.__H && (u.__H.__.some(function(u) {
		try {
			if (u.__P && u.__c) {
				if (void 0 === r) {
					for (r = n.__; r && (!r.__c || !r.__c.__P);) r = r.__;
					r = r && r.__c;
				}
				u.__P = r, k$1(c$1.push(u));
			} else z(u);
		} catch (n) {
			t = n;
		}
	}), u.__H = void 0, t && e$1.__e(t, u.__v));
};
var P = "function" == typeof requestAnimationFrame;
function g$2(n) {
	var t = function() {
		clearTimeout(r), P && cancelAnimationFrame(u), setTimeout(n);
	}, r = setTimeout(t, 35), u = P && requestAnimationFrame(t);
}
function k$1(n) {
	1 != n && u$1 == e$1.requestAnimationFrame || ((u$1 = e$1.requestAnimationFrame) || g$2)(O$1);
}
function z(n) {
	var t = n.__c;
	"function" == typeof t && (n.__c = void 0, t());
}
function B(n) {
	n.__c = n.__();
}
function C(n, t) {
	return !n || n.length != t.length || t.some(function(t, r) {
		return !o$2(t, n[r]);
	});
}
// node_modules/@preact/signals-core/dist/signals-core.module.js
var i = Symbol.for("preact-signals");
function t$1() {
	if (!(v > 1)) {
		var i, t = !1;
		(function() {
			var i = c;
			c = void 0;
			while (void 0 !== i) {
				var t = i.S;
				if (t.v === i.v) {
					for (var r = t.t; void 0 !== r; r = r.x) if (r.i === i.i) r.i = t.i;
				}
				i = i.o;
			}
		})();
		while (void 0 !== h$1) {
			var r = h$1;
			h$1 = void 0;
			s++;
			while (void 0 !== r) {
				var n = r.u;
				r.u = void 0;
				r.f &= -3;
				if (!(8 & r.f) && w$1(r)) try {
					r.c();
				} catch (r) {
					if (!t) {
						i = r;
						t = !0;
					}
				}
				r = n;
			}
		}
		s = 0;
		v--;
		if (t) throw i;
	} else v--;
}
function r(i) {
	if (v > 0) return i();
	u = ++e;
	v++;
	try {
		return i();
	} finally {
		t$1();
	}
}
var n;
var o$1 = void 0;
function f$1(i) {
	var t = o$1, r = n;
	o$1 = void 0;
	n = void 0;
	try {
		return i();
	} finally {
		o$1 = t;
		n = r;
	}
}
var h$1 = void 0;
var v = 0;
var s = 0;
var e = 0;
var u = 0;
var c = void 0;
var a$1 = 0;
function d$1(i) {
	if (void 0 !== o$1) {
		var t = i.n;
		if (void 0 === t || t.t !== o$1) {
			t = {
				i: 0,
				S: i,
				p: o$1.s,
				n: void 0,
				t: o$1,
				e: void 0,
				x: void 0,
				r: t
			};
			if (void 0 !== o$1.s) o$1.s.n = t;
			o$1.s = t;
			i.n = t;
			if (32 & o$1.f) i.S(t);
			return t;
		} else if (-1 === t.i) {
			t.i = 0;
			if (void 0 !== t.n) {
				t.n.p = t.p;
				if (void 0 !== t.p) t.p.n = t.n;
				t.p = o$1.s;
				t.n = void 0;
				o$1.s.n = t;
				o$1.s = t;
			}
			return t;
		}
	}
}
function l(i, t) {
	this.v = i;
	this.i = 0;
	this.n = void 0;
	this.t = void 0;
	this.l = 0;
	this.W = null == t ? void 0 : t.watched;
	this.Z = null == t ? void 0 : t.unwatched;
	this.name = null == t ? void 0 : t.name;
}
l.prototype.brand = i;
l.prototype.h = function() {
	return !0;
};
l.prototype.S = function(i) {
	var t = this, r = this.t;
	if (r !== i && void 0 === i.e) {
		i.x = r;
		this.t = i;
		if (void 0 !== r) r.e = i;
		else f$1(function() {
			var i;
			null == (i = t.W) || i.call(t);
		});
	}
};
l.prototype.U = function(i) {
	var t = this;
	if (void 0 !== this.t) {
		var r = i.e, n = i.x;
		if (void 0 !== r) {
			r.x = n;
			i.e = void 0;
		}
		if (void 0 !== n) {
			n.e = r;
			i.x = void 0;
		}
		if (i === this.t) {
			this.t = n;
			if (void 0 === n) f$1(function() {
				var i;
				null == (i = t.Z) || i.call(t);
			});
		}
	}
};
l.prototype.subscribe = function(i) {
	var t = this;
	return x(function() {
		var r = t.value;
		f$1(function() {
			return i(r);
		});
	}, { name: "sub" });
};
l.prototype.valueOf = function() {
	return this.value;
};
l.prototype.toString = function() {
	return this.value + "";
};
l.prototype.toJSON = function() {
	return this.value;
};
l.prototype.peek = function() {
	var i = this;
	return f$1(function() {
		return i.value;
	});
};
Object.defineProperty(l.prototype, "value", {
	get: function() {
		var i = d$1(this);
		if (void 0 !== i) i.i = this.i;
		return this.v;
	},
	set: function(i) {
		if (i !== this.v) {
			if (s > 100) throw new Error("Cycle detected");
			(function(i) {
				if (0 !== v && 0 === s) {
					if (i.l !== u) {
						i.l = u;
						c = {
							S: i,
							v: i.v,
							i: i.i,
							o: c
						};
					}
				}
			})(this);
			this.v = i;
			this.i++;
			a$1++;
			v++;
			try {
				for (var r = this.t; void 0 !== r; r = r.x) r.t.N();
			} finally {
				t$1();
			}
		}
	}
});
function y$1(i, t) {
	return new l(i, t);
}
function w$1(i) {
	for (var t = i.s; void 0 !== t; t = t.n) if (t.S.i !== t.i || !t.S.h() || t.S.i !== t.i) return !0;
	return !1;
}
function b$1(i) {
	for (var t = i.s; void 0 !== t; t = t.n) {
		var r = t.S.n;
		if (void 0 !== r) t.r = r;
		t.S.n = t;
		t.i = -1;
		if (void 0 === t.n) {
			i.s = t;
			break;
		}
	}
}
function _(i) {
	var t = i.s, r = void 0;
	while (void 0 !== t) {
		var n = t.p;
		if (-1 === t.i) {
			t.S.U(t);
			if (void 0 !== n) n.n = t.n;
			if (void 0 !== t.n) t.n.p = n;
		} else r = t;
		t.S.n = t.r;
		if (void 0 !== t.r) t.r = void 0;
		t = n;
	}
	i.s = r;
}
function j(i, t) {
	l.call(this, void 0, t);
	this.x = i;
	this.s = void 0;
	this.g = a$1 - 1;
	this.f = 4;
}
j.prototype = new l();
j.prototype.h = function() {
	this.f &= -3;
	if (1 & this.f) return !1;
	if (32 == (36 & this.f)) return !0;
	this.f &= -5;
	if (this.g === a$1) return !0;
	this.g = a$1;
	this.f |= 1;
	if (this.i > 0 && !w$1(this)) {
		this.f &= -2;
		return !0;
	}
	var i = o$1;
	try {
		b$1(this);
		o$1 = this;
		var t = this.x();
		if (16 & this.f || this.v !== t || 0 === this.i) {
			this.v = t;
			this.f &= -17;
			this.i++;
		}
	} catch (i) {
		this.v = i;
		this.f |= 16;
		this.i++;
	}
	o$1 = i;
	_(this);
	this.f &= -2;
	return !0;
};
j.prototype.S = function(i) {
	if (void 0 === this.t) {
		this.f |= 36;
		for (var t = this.s; void 0 !== t; t = t.n) t.S.S(t);
	}
	l.prototype.S.call(this, i);
};
j.prototype.U = function(i) {
	if (void 0 !== this.t) {
		l.prototype.U.call(this, i);
		if (void 0 === this.t) {
			this.f &= -33;
			for (var t = this.s; void 0 !== t; t = t.n) t.S.U(t);
		}
	}
};
j.prototype.N = function() {
	if (!(2 & this.f)) {
		this.f |= 6;
		for (var i = this.t; void 0 !== i; i = i.x) i.t.N();
	}
};
Object.defineProperty(j.prototype, "value", { get: function() {
	if (1 & this.f) throw new Error("Cycle detected");
	var i = d$1(this);
	this.h();
	if (void 0 !== i) i.i = this.i;
	if (16 & this.f) throw this.v;
	return this.v;
} });
function O(i, t) {
	return new j(i, t);
}
function p$1(i) {
	var r = i.j;
	i.j = void 0;
	if ("function" == typeof r) {
		v++;
		var n = o$1;
		o$1 = void 0;
		try {
			r();
		} catch (t) {
			i.f &= -2;
			i.f |= 8;
			g$1(i);
			throw t;
		} finally {
			o$1 = n;
			t$1();
		}
	}
}
function g$1(i) {
	for (var t = i.s; void 0 !== t; t = t.n) t.S.U(t);
	i.x = void 0;
	i.s = void 0;
	p$1(i);
}
function S(i) {
	if (o$1 !== this) throw new Error("Out-of-order effect");
	_(this);
	o$1 = i;
	this.f &= -2;
	try {
		if (8 & this.f) g$1(this);
	} finally {
		t$1();
	}
}
function m$1(i, t) {
	this.x = i;
	this.j = void 0;
	this.s = void 0;
	this.u = void 0;
	this.f = 32;
	this.name = null == t ? void 0 : t.name;
	if (n) n.push(this);
}
m$1.prototype.c = function() {
	var i = this.S();
	try {
		if (8 & this.f) return;
		if (void 0 === this.x) return;
		var t = this.x();
		if ("function" == typeof t) this.j = t;
	} finally {
		i();
	}
};
m$1.prototype.S = function() {
	if (1 & this.f) throw new Error("Cycle detected");
	this.f |= 1;
	this.f &= -9;
	p$1(this);
	b$1(this);
	v++;
	var i = o$1;
	o$1 = this;
	return S.bind(this, i);
};
m$1.prototype.N = function() {
	if (!(2 & this.f)) {
		this.f |= 2;
		this.u = h$1;
		h$1 = this;
	}
};
m$1.prototype.d = function() {
	this.f |= 8;
	if (!(1 & this.f)) g$1(this);
};
m$1.prototype.dispose = function() {
	this.d();
};
function x(i, t) {
	var r = new m$1(i, t);
	try {
		r.c();
	} catch (i) {
		r.d();
		throw i;
	}
	var n = r.d.bind(r);
	n[Symbol.dispose] = n;
	return n;
}
// node_modules/@preact/signals/dist/signals.module.js
var h;
var p;
var m = "undefined" != typeof window && !!window.__PREACT_SIGNALS_DEVTOOLS__;
var g = [];
x(function() {
	h = this.N;
})();
function b(i, n) {
	n$1[i] = n.bind(null, n$1[i] || function() {});
}
function y(i) {
	if (p) {
		var n = p;
		p = void 0;
		n();
	}
	p = i && i.S();
}
function w(i) {
	var n = this, r = i.data, t = useSignal(r);
	t.name = "ReactiveDom";
	t.value = r;
	var e = A$1(function() {
		var i = n, r = n.__v;
		while (r = r.__) if (r.__c) {
			r.__c.__$f |= 4;
			break;
		}
		var o = O(function() {
			var i = t.value.value;
			return 0 === i ? 0 : !0 === i ? "" : i || "";
		}), e = O(function() {
			return !Array.isArray(o.value) && !r$2(o.value);
		}), u = x(function() {
			this.N = M;
			if (e.value) {
				var n = o.value;
				if (i.__v && i.__v.__e && 3 === i.__v.__e.nodeType) i.__v.__e.data = n;
			}
		}), c = n.__$u.d;
		n.__$u.d = function() {
			u();
			c.call(this);
		};
		return [e, o];
	}, []), u = e[0], c = e[1];
	return u.value ? c.peek() : c.value;
}
w.displayName = "ReactiveTextNode";
Object.defineProperties(l.prototype, {
	constructor: {
		configurable: !0,
		value: k$2($, null).constructor
	},
	type: {
		configurable: !0,
		value: w
	},
	props: {
		configurable: !0,
		get: function() {
			var i = this;
			return { data: { get value() {
				return i.value;
			} } };
		}
	},
	__b: {
		configurable: !0,
		value: 1
	}
});
b("__b", function(i, n) {
	y();
	if ("string" == typeof n.type) {
		var r, t = n.props;
		for (var f in t) if ("children" !== f) {
			var o = t[f];
			if (o instanceof l) {
				if (!r) n.__np = r = {};
				r[f] = o;
				t[f] = o.peek();
			}
		}
	}
	i(n);
});
b("__r", function(i, r) {
	i(r);
	if (r.type !== $) {
		y();
		var t, f = r.__c;
		if (f) {
			f.__$f &= -2;
			if (void 0 === (t = f.__$u)) f.__$u = t = function(i, n) {
				var r;
				x(function() {
					r = this;
				}, { name: n });
				r.c = i;
				return r;
			}(function(i) {
				return function() {
					var n;
					if (m) null == (n = this.y) || n.call(this);
					i.__$f |= 1;
					i.setState({});
				};
			}(f), "function" == typeof r.type ? r.type.displayName || r.type.name : "");
		}
		y(t);
	}
});
b("__e", function(i, n, r, t) {
	y();
	i(n, r, t);
});
b("diffed", function(i, n) {
	y();
	var r;
	if ("string" == typeof n.type && (r = n.__e)) {
		var t = n.__np, f = n.props, o = r.U;
		if (o) for (var e in o) {
			var u = o[e];
			if (!(void 0 === u || t && e in t)) {
				u.d();
				o[e] = void 0;
			}
		}
		if (t) {
			if (!o) {
				o = {};
				r.U = o;
			}
			for (var a in t) {
				var c = o[a], v = t[a];
				if (void 0 === c) {
					c = k(r, a, v, f);
					o[a] = c;
				} else c.o(v, f);
			}
		}
	}
	i(n);
});
function k(i, n, r, t) {
	var f = n in i && void 0 === i.ownerSVGElement, o = y$1(r);
	return {
		o: function(i, n) {
			o.value = i;
			t = n;
		},
		d: x(function() {
			this.N = M;
			var r = o.value.value;
			if (t[n] !== r) {
				t[n] = r;
				if (f) i[n] = r;
				else if (null != r && (!1 !== r || "-" === n[4])) i.setAttribute(n, r);
				else i.removeAttribute(n);
			}
		})
	};
}
b("unmount", function(i, n) {
	if ("string" == typeof n.type) {
		var r = n.__e;
		if (r) {
			var t = r.U;
			if (t) {
				r.U = void 0;
				for (var f in t) {
					var o = t[f];
					if (o) o.d();
				}
			}
		}
		var e = n.__np;
		if (e) {
			var u = n.props;
			for (var a in e) u[a] = e[a];
		}
		n.__np = void 0;
	} else {
		var c = n.__c;
		if (c) {
			c.__$f |= 8;
			var v = c.__$u;
			if (v) {
				c.__$u = void 0;
				v.d();
			}
		}
	}
	i(n);
});
b("__h", function(i, n, r, t) {
	if (t < 3) n.__$f |= 2;
	i(n, r, t);
});
x$2.prototype.shouldComponentUpdate = function(i, n) {
	if (this.__R) return !0;
	var r = this.__$u, t = r && void 0 !== r.s;
	for (var f in n) return !0;
	if (this.__f || "boolean" == typeof this.u && !0 === this.u) {
		var o = 2 & this.__$f;
		if (!(t || o || 4 & this.__$f)) return !0;
		if (1 & this.__$f) return !0;
	} else {
		if (!(t || 4 & this.__$f)) return !0;
		if (3 & this.__$f) return !0;
	}
	for (var e in i) if ("__source" !== e && i[e] !== this.props[e]) return !0;
	for (var u in this.props) if (!(u in i)) return !0;
	return !1;
};
function useSignal(i, n) {
	return A$1(function() {
		return y$1(i, n);
	}, []);
}
var A = function(i) {
	queueMicrotask(function() {
		queueMicrotask(i);
	});
};
function F() {
	r(function() {
		var i;
		while (i = g.shift()) h.call(i);
	});
}
function M() {
	if (1 === g.push(this)) (n$1.requestAnimationFrame || A)(F);
}
// src/core/connection.ts
var QUIET_MS = 3e3;
var state = y$1("on");
var waiting$1;
var connection = state;
var isOnline = () => typeof navigator === "undefined" || navigator.onLine !== false;
var reached = () => {
	clearTimeout(waiting$1);
	waiting$1 = void 0;
	state.value = "on";
};
var missed$1 = () => {
	if (!isOnline()) {
		state.value = "off";
		return;
	}
	waiting$1 ??= setTimeout(() => {
		if (state.value === "on") state.value = "searching";
	}, QUIET_MS);
};
if (typeof window !== "undefined") {
	window.addEventListener("offline", missed$1);
	window.addEventListener("online", () => {
		if (state.value === "off") state.value = "searching";
	});
}
// src/core/device.ts
var app = "fd";
var nameDevice = (name) => {
	app = name;
};
var keptAs = (name) => `fd.${app}.${name}`;
var small = {
	read(name) {
		try {
			const text = localStorage.getItem(keptAs(name));
			return text === null ? void 0 : JSON.parse(text);
		} catch {
			return;
		}
	},
	write(name, value) {
		try {
			localStorage.setItem(keptAs(name), JSON.stringify(value));
		} catch {}
	},
	forget(name) {
		try {
			localStorage.removeItem(keptAs(name));
		} catch {}
	}
};
var SHELVES = ["content", "work"];
var opened$1;
var open = (name) => new Promise((resolve, reject) => {
	const request = indexedDB.open(name, 1);
	request.onupgradeneeded = () => {
		for (const shelf of SHELVES) request.result.createObjectStore(shelf);
	};
	request.onerror = () => reject(request.error);
	request.onsuccess = () => {
		request.result.onversionchange = () => request.result.close();
		request.result.onclose = () => {
			opened$1 = void 0;
		};
		resolve(request.result);
	};
});
var database = () => {
	const name = `fd-${app}`;
	if (opened$1?.name !== name) {
		opened$1 = {
			name,
			database: open(name)
		};
		opened$1.database.catch(() => {
			opened$1 = void 0;
		});
	}
	return opened$1.database;
};
var within = async (shelf, mode, act) => {
	const transaction = (await database()).transaction(shelf, mode);
	return new Promise((resolve, reject) => {
		const request = act(transaction.objectStore(shelf));
		transaction.oncomplete = () => resolve(request.result);
		transaction.onabort = () => reject(transaction.error ?? request.error);
	});
};
var large = {
	read: (shelf, key) => within(shelf, "readonly", (store) => store.get(key)),
	all: (shelf, beginning) => {
		const range = IDBKeyRange.bound(beginning, `${beginning}\uffff`);
		return within(shelf, "readonly", (store) => store.getAll(range));
	},
	write: async (shelf, key, value) => {
		await within(shelf, "readwrite", (store) => store.put(value, key));
	},
	forget: (shelf, key) => within(shelf, "readwrite", (store) => store.delete(key)),
	clear: (shelf) => within(shelf, "readwrite", (store) => store.clear())
};
// src/core/language.ts
var LANGUAGES = [
	"en",
	"de",
	"es",
	"pt",
	"fr"
];
var spoken = y$1("en");
var language = spoken;
var known$2 = (tag) => LANGUAGES.find((one) => tag?.toLowerCase().split("-")[0] === one);
var chooseLanguage = (chosen) => {
	small.write("language", chosen);
	speak$2(chosen);
};
var speak$2 = (chosen) => {
	spoken.value = chosen;
	if (typeof document !== "undefined") document.documentElement.lang = chosen;
};
var findLanguage = (ofCity) => {
	const first = (typeof navigator === "undefined" ? [] : navigator.languages ?? []).map(known$2).find((one) => one !== void 0);
	speak$2(known$2(small.read("language")) ?? first ?? known$2(ofCity) ?? "en");
};
// src/core/requests.ts
var pathOf = (route, path = {}, query = {}) => {
	const filled = route.slice(route.indexOf(" ") + 1).replace(/\{(\w+)\}/g, (_, name) => encodeURIComponent(String(path[name])));
	const given = Object.entries(query).filter(([, value]) => value !== void 0 && value !== null);
	const text = new URLSearchParams(given.map(([name, value]) => [name, String(value)])).toString();
	return text ? `${filled}?${text}` : filled;
};
var sentOf = (route, asked = {}, after = 0) => {
	const { path, query, body, signal, within_ms, anonymous } = asked;
	const method = route.slice(0, route.indexOf(" "));
	const key = asked.key ?? (method === "POST" ? drawKey() : void 0);
	const headers = { "Accept-Language": language.peek() };
	for (const [name, value] of Object.entries(asked.headers ?? {})) if (value !== void 0 && value !== null) headers[name] = String(value);
	if (key) headers["Idempotency-Key"] = key;
	const isFile = body instanceof Blob;
	if (isFile) headers["Content-Type"] = body.type || "application/octet-stream";
	else if (body !== void 0) headers["Content-Type"] = "application/json";
	const isFeed = route.endsWith("/events");
	return {
		method,
		path: pathOf(route, path, method === "GET" && !isFeed && after > 0 ? {
			after,
			...query
		} : query),
		headers,
		body: isFile ? body : body === void 0 ? void 0 : JSON.stringify(body),
		key,
		cache: "no-store",
		signal,
		within_ms,
		anonymous
	};
};
var drawKey = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");
// src/core/nodes.ts
var PATIENCE = {
	call_ms: 2e4,
	node_ms: 12e3,
	silent_ms: 4e3
};
var FILE_PATIENCE = {
	call_ms: 12e4,
	node_ms: 6e4,
	silent_ms: 6e4
};
var LEAST_MS = 500;
var PAUSE_FIRST_MS$2 = 20;
var PAUSE_LONGEST_MS$2 = 1e3;
var NOT_DONE = [
	"no_leader",
	"behind",
	"warming",
	"shedding",
	"rate_limited",
	"no_node"
];
var LOGIN_OVER = [
	"token_expired",
	"token_invalid",
	"token_missing"
];
var here$1 = typeof location === "undefined" ? [] : [location.origin];
var nodes = [...new Set([...here$1, ...small.read("nodes") ?? []])];
var preferred = 0;
var city$1;
var index = 0;
var identity = {
	header: async () => void 0,
	renew: async () => false
};
var knowNodes = (urls, slug) => {
	const before = nodes[preferred];
	nodes = [...new Set([...here$1, ...urls.map((url) => url.replace(/\/$/, ""))])];
	preferred = Math.max(0, nodes.indexOf(before ?? ""));
	city$1 = slug ?? city$1;
	small.write("nodes", urls);
};
var speakFor = (who) => {
	identity = who;
};
var call = async (route, ...options) => (await ask$1(route, options)).value;
var answer = async (route, ...options) => await ask$1(route, options);
var ask$1 = async (route, options) => {
	const sent = sentOf(route, options[0], index);
	for (;;) {
		const who = sent.anonymous ? void 0 : await identity.header();
		try {
			return await atAnyNode(sent, who);
		} catch (error) {
			if (!(error instanceof CallError && LOGIN_OVER.includes(error.code ?? "") && who && await identity.renew(who))) throw error;
		}
	}
};
var loadFile = async (path, signal) => {
	return (await atAnyNode({
		method: "GET",
		path,
		headers: {},
		cache: "default",
		signal
	}, void 0)).value;
};
var openStream = async (path, after, signal) => {
	const who = await identity.header();
	const headers = after ? { "Last-Event-ID": after } : {};
	const node = nodes[preferred] ?? "";
	const sent = {
		method: "GET",
		path,
		headers,
		cache: "no-store",
		signal
	};
	return {
		response: await fetch(node + path, requestOf(sent, node, who, signal)),
		who
	};
};
var leaveNode = () => {
	preferred = (preferred + 1) % Math.max(nodes.length, 1);
};
var renewed = async (who, code) => who !== void 0 && LOGIN_OVER.includes(code) && identity.renew(who);
var atAnyNode = async (sent, who) => {
	const patience = sent.body instanceof Blob ? FILE_PATIENCE : PATIENCE;
	const until = Date.now() + (sent.within_ms ?? patience.call_ms);
	const ask = (node, rest) => {
		const signal = sent.signal ? AbortSignal.any([sent.signal, rest]) : rest;
		return atNode(node, {
			...sent,
			signal
		}, who, Math.min(patience.node_ms, until - Date.now()));
	};
	const isWanted = (tried) => "done" in tried;
	const { silent_ms } = patience;
	const how = {
		ask,
		isWanted,
		silent_ms,
		onSilent: missed$1,
		until: until - LEAST_MS
	};
	let tainted = false;
	for (let pause = PAUSE_FIRST_MS$2;; pause = Math.min(pause * 2, PAUSE_LONGEST_MS$2)) {
		const tries = await askInTurn([...nodes.slice(preferred), ...nodes.slice(0, preferred)], how);
		const last = tries.at(-1);
		if (!last) throw new Error("no address of a node is known");
		if ("done" in last) return last.done;
		tainted ||= sent.method !== "GET" && tries.some((it) => "happened" in it && it.happened);
		const wait = Math.max(last.after_ms ?? 0, pause);
		if (Date.now() + wait + LEAST_MS >= until || !isOnline()) {
			const { why, problem } = last;
			if (tainted) throw new CallError({
				kind: "unknown",
				key: sent.key,
				last: why
			});
			throw new CallError({
				kind: "not_done",
				last: why,
				problem
			});
		}
		await pauseFor(wait, sent.signal);
	}
};
var atNode = async (node, sent, who, left) => {
	if (sent.method !== "GET" && !isOnline()) return {
		happened: false,
		why: "no network"
	};
	const limit = AbortSignal.timeout(Math.max(left, 1));
	const signal = sent.signal ? AbortSignal.any([sent.signal, limit]) : limit;
	const asked = Date.now();
	try {
		const response = await fetch(node + sent.path, requestOf(sent, node, who, signal));
		if (response.type === "opaqueredirect") return {
			happened: false,
			why: `${node} redirects`
		};
		if (sent.cache === "no-store") learnTime(response.headers.get("Date"), asked, Date.now());
		const tried = await judged(response, sent.cache);
		if ("done" in tried) preferred = Math.max(0, nodes.indexOf(node));
		return tried;
	} catch (error) {
		sent.signal?.throwIfAborted();
		if (error instanceof CallError) throw error;
		missed$1();
		return {
			happened: true,
			why: String(error)
		};
	}
};
var requestOf = (sent, node, who, signal) => {
	const headers = { ...sent.headers };
	if (who) headers.Authorization = who;
	if (city$1 && node === here$1[0]) headers["Fd-City"] = city$1;
	const { method, body, cache } = sent;
	return {
		method,
		headers,
		body,
		cache,
		signal,
		redirect: "manual",
		credentials: "omit"
	};
};
var judged = async (response, cache) => {
	const { headers, status } = response;
	if (response.ok || status === 304) {
		const value = await contentOf$1(response);
		if (cache === "no-store") reached();
		index = Math.max(index, Number(headers.get("Fd-Index") ?? 0));
		const age = headers.get("Fd-Age-Ms");
		const done = {
			value,
			status,
			replayed: headers.get("Idempotency-Replayed") === "true"
		};
		const etag = headers.get("ETag") ?? void 0;
		return { done: {
			...done,
			etag,
			age_ms: age === null ? void 0 : Number(age)
		} };
	}
	const problem = await response.json().catch(() => void 0);
	if (typeof problem?.code !== "string") return {
		happened: true,
		why: `status ${status}`
	};
	reached();
	if (!problem.retryable) throw new CallError({
		kind: "refused",
		problem
	});
	const seconds = Number(headers.get("Retry-After") ?? 0);
	const after_ms = problem.retry_after_ms ?? seconds * 1e3;
	return {
		happened: !NOT_DONE.includes(problem.code),
		why: problem.code,
		after_ms,
		problem
	};
};
var contentOf$1 = async (response) => {
	const type = response.headers.get("Content-Type") ?? "";
	if (response.status === 204 || response.status === 304) return void 0;
	if (!type.includes("json")) return type.startsWith("text/") ? response.text() : response.blob();
	const text = await response.text();
	if (text === "") return void 0;
	try {
		return JSON.parse(text);
	} catch (error) {
		throw new CallError({
			kind: "unreadable",
			last: String(error)
		});
	}
};
var pauseFor = (ms, signal) => new Promise((resolve, reject) => {
	const end = () => {
		clearTimeout(timer);
		reject(signal?.reason);
	};
	const timer = setTimeout(() => {
		signal?.removeEventListener("abort", end);
		resolve();
	}, ms * (.5 + Math.random() / 2));
	signal?.addEventListener("abort", end, { once: true });
});
// src/core/until-answered.ts
var FIRST_MS = 2e3;
var LONGEST_MS = 15e3;
var untilAnswered = async (ask, signal) => {
	for (let pause = FIRST_MS;; pause = Math.min(pause * 2, LONGEST_MS)) {
		try {
			return await ask();
		} catch (error) {
			if (!(error instanceof CallError && error.failure.kind === "not_done")) throw error;
		}
		await pauseFor(pause, signal);
	}
};
// src/core/store.ts
var KEEP_MS = 12096e5;
var RECALL_MS = 50;
var Content = class {
	#name;
	#value = y$1();
	#at = y$1();
	#error = y$1();
	#isLoading = y$1(false);
	#etag;
	#loading;
	#again;
	constructor(name) {
		this.#name = name;
	}
	get value() {
		return this.#value.value;
	}
	get at() {
		return this.#at.value;
	}
	get error() {
		return this.#error.value;
	}
	get isLoading() {
		return this.#isLoading.value;
	}
	load(read) {
		this.#loading ??= this.#load(read).finally(() => {
			this.#loading = void 0;
			this.#isLoading.value = false;
		});
		return this.#loading;
	}
	async loadUntilAnswered(read, signal) {
		const load = async () => {
			await this.load(read);
			const error = this.#error.peek();
			if (error !== void 0) throw error;
		};
		await untilAnswered(load, signal).catch(() => void 0);
	}
	refresh(read) {
		this.#again ??= Promise.resolve(this.#loading).then(() => {
			this.#again = void 0;
			return this.load(read);
		});
		return this.#again;
	}
	set(value, at = now(), etag) {
		this.#value.value = value;
		this.#at.value = at;
		this.#etag = etag;
		this.#error.value = void 0;
		const stored = {
			name: this.#name,
			value,
			at,
			etag
		};
		large.write("content", this.#name, stored).catch(() => void 0);
	}
	async recall() {
		const stored = await large.read("content", this.#name).catch(() => void 0);
		if (stored === void 0 || this.#value.peek() !== void 0) return;
		this.#value.value = stored.value;
		this.#at.value = stored.at;
		this.#etag = stored.etag;
	}
	async #load(read) {
		this.#isLoading.value = true;
		const recalled = this.#value.peek() === void 0 ? this.recall() : void 0;
		if (recalled) await Promise.race([recalled, new Promise((go) => setTimeout(go, RECALL_MS))]);
		try {
			const { value, status, etag, age_ms } = await read(this.#etag ? { "If-None-Match": this.#etag } : {});
			const kept = status === 304 ? this.#value.peek() : value;
			this.set(kept, now() - (age_ms ?? 0), etag ?? this.#etag);
		} catch (error) {
			await recalled;
			this.#error.value = error;
		}
	}
};
var contents = new Map();
var contentOf = (name) => {
	const found = contents.get(name) ?? new Content(name);
	contents.set(name, found);
	return found;
};
var useContent = (name, read) => {
	const content = contentOf(name);
	y$2(() => {
		const end = new AbortController();
		content.loadUntilAnswered(read, end.signal);
		return () => end.abort();
	}, [name]);
	return content;
};
var forgetContent = async () => {
	contents.clear();
	revision.value++;
	await large.clear("content").catch(() => void 0);
};
var revision = y$1(0);
var contentRevision = revision;
var forgetOldContent = async () => {
	const old = (await large.all("content", "").catch(() => [])).filter(({ at }) => at < now() - KEEP_MS);
	await Promise.all(old.map(({ name }) => large.forget("content", name))).catch(() => void 0);
};
// src/core/session.ts
var SOON_MS = 3e4;
var REFRESH_MS = 27e3;
var login = y$1();
var person = y$1();
var asked = y$1();
var account = O(() => login.value?.account_id);
var me = O(() => person.value?.account_id === account.value ? person.value : void 0);
var owner = O(() => account.value ?? person.value?.account_id);
var loginAsked = asked;
var startSession = () => {
	login.value = small.read("login");
	person.value = small.read("me");
	speakFor({
		header,
		renew
	});
	if (typeof window === "undefined") return;
	window.addEventListener("storage", (event) => {
		if (event.key === keptAs("login")) login.value = small.read("login");
		if (event.key === keptAs("me")) person.value = small.read("me");
	});
};
var logIn = async (contact, password) => enter(await call("POST /v1/login", {
	body: {
		login: contact,
		password
	},
	anonymous: true
}));
var signUp = async (name, contact, password) => {
	const to = contact.includes("@") ? { email: contact } : { phone: contact };
	await enter(await call("POST /v1/signup", {
		body: {
			name,
			password,
			locale: language.peek(),
			...to
		},
		anonymous: true
	}));
};
var sendCode = async (contact, purpose) => {
	await call("POST /v1/otp", {
		body: {
			login: contact,
			purpose
		},
		anonymous: true
	});
};
var enterCode = async (contact, code, name) => {
	await enter(await call("POST /v1/otp/verify", {
		body: {
			login: contact,
			code,
			purpose: name === void 0 ? "log_in" : "sign_up",
			name,
			locale: language.peek()
		},
		anonymous: true
	}));
};
var readMe = async () => {
	person.value = await call("GET /v1/me");
	small.write("me", person.value);
};
var learnMe = () => untilAnswered(readMe).catch(() => void 0);
var logOut = async (where = "here") => {
	if (where === "everywhere") await call("POST /v1/logout/all");
	else await call("POST /v1/logout", { within_ms: 3e3 }).catch(() => void 0);
	await forget();
};
var needLogin = async () => login.value !== void 0 || askLogin("needed");
var enter = async (entered) => {
	const before = login.value?.account_id ?? small.read("last");
	if (before && before !== entered.account_id) await forget();
	keep(entered);
	small.write("last", entered.account_id);
	await readMe().catch(() => void learnMe());
	asked.value?.answer(true);
};
var keep = (tokens) => {
	login.value = {
		account_id: tokens.account_id,
		access: tokens.access_token,
		refresh: tokens.refresh_token,
		ends_at: now() + tokens.expires_in * 1e3
	};
	small.write("login", login.value);
};
var forget = async () => {
	login.value = void 0;
	person.value = void 0;
	for (const name of [
		"login",
		"me",
		"last"
	]) small.forget(name);
	await forgetContent();
};
var headerOf = (held) => held && `Bearer ${held.access}`;
var header = async () => {
	const held = login.value;
	if (held && held.ends_at - now() < SOON_MS) await refresh$1(held).catch(() => void 0);
	return headerOf(login.value);
};
var renew = async (refused) => {
	const held = login.value;
	if (held && headerOf(held) !== refused) return true;
	if (held && await refresh$1(held)) return true;
	const before = held?.account_id ?? small.read("last");
	return await askLogin("ended") && account.peek() === before;
};
var refresh$1 = (old) => alone(async () => {
	const held = small.read("login") ?? login.value;
	if (held?.account_id !== old.account_id) return false;
	if (held.refresh !== old.refresh) {
		login.value = held;
		return true;
	}
	const body = { refresh_token: held.refresh };
	try {
		keep({
			...await call("POST /v1/token/refresh", {
				body,
				anonymous: true,
				within_ms: REFRESH_MS
			}),
			account_id: held.account_id
		});
		return true;
	} catch (error) {
		if (!(error instanceof CallError && error.failure.kind === "refused")) throw error;
		login.value = void 0;
		small.forget("login");
		return false;
	}
});
var turn = Promise.resolve();
var alone = (act) => {
	const locks = typeof navigator === "undefined" ? void 0 : navigator.locks;
	if (locks) return locks.request(keptAs("refresh"), act);
	const result = turn.then(act);
	turn = result.catch(() => void 0);
	return result;
};
var asking$1;
var askLogin = (why) => {
	asking$1 ??= new Promise((resolve) => {
		asked.value = {
			why,
			answer: resolve
		};
	}).finally(() => {
		asked.value = void 0;
		asking$1 = void 0;
	});
	return asking$1;
};
// src/core/format.ts
var zone = y$1("UTC");
var region = y$1("");
var currency = y$1("EUR");
var decimals = y$1(2);
var lacksRegion = y$1(false);
var setRegion = (timeZone, country = "", money = currency.peek(), digits = decimals.peek()) => {
	zone.value = timeZone;
	region.value = country;
	currency.value = money;
	decimals.value = digits;
	lacksRegion.value = false;
};
var inCurrency = (amount) => ({
	amount,
	currency: currency.value
});
var WITHOUT_REGION = {
	en: "en-GB",
	pt: "pt-PT"
};
var spokenThere = O(() => region.value && new Intl.Locale(`und-${region.value}`).maximize().language);
var tagOf = (spoken) => {
	return spokenThere.value === spoken ? `${spoken}-${region.value}` : WITHOUT_REGION[spoken] ?? spoken;
};
var made = new Map();
var once = (make, ...names) => {
	const key = [
		language.value,
		region.value,
		...names
	].join("|");
	let format = made.get(key);
	if (format === void 0) {
		format = make(tagOf(language.value));
		made.set(key, format);
	}
	return format;
};
var money = ({ amount, currency }) => {
	const units = amount / 10 ** decimalsOf(currency);
	const digits = Number.isInteger(units) && usualDecimals(currency) === 0 ? 0 : decimalsOf(currency);
	const options = {
		style: "currency",
		currency,
		minimumFractionDigits: digits,
		maximumFractionDigits: digits
	};
	return once((tag) => new Intl.NumberFormat(tag, options), "money", currency, `${digits}`).format(units);
};
var usualDecimals = (currency) => {
	const options = {
		style: "currency",
		currency
	};
	const find = () => new Intl.NumberFormat("en", options).resolvedOptions().maximumFractionDigits ?? 2;
	return once(find, "decimals", currency);
};
var decimalsOf = (code) => code === currency.value ? decimals.value : usualDecimals(code);
var count$1 = (value, digits = 0) => once((tag) => new Intl.NumberFormat(tag, { maximumFractionDigits: digits }), "count", `${digits}`).format(value);
var times = (name, options) => once((tag) => new Intl.DateTimeFormat(tag, {
	...options,
	timeZone: zone.value
}), name, zone.value);
var clock = () => times("clock", {
	hour: "2-digit",
	minute: "2-digit"
});
var time = (at) => clock().format(new Date(at));
var span = (from, to) => [...new Set([time(from), time(to)])].join(" – ");
var day = (at) => {
	const days = dayNumber(at) - dayNumber(now());
	if (Math.abs(days) <= 1) {
		const words = { numeric: "auto" };
		return once((tag) => new Intl.RelativeTimeFormat(tag, words), "day").format(days, "day");
	}
	if (days > 1 && days < 7) return weekday(at);
	return times("short", {
		day: "numeric",
		month: "short"
	}).format(new Date(at));
};
var weekday = (at) => times("weekday", { weekday: "long" }).format(new Date(at));
var dayNumber = (at) => {
	const plain = once(() => new Intl.DateTimeFormat("en-CA", { timeZone: zone.value }), "plain", zone.value);
	return Date.parse(plain.format(new Date(at))) / 864e5;
};
var UNITS$1 = [
	["day", 864e5],
	["hour", 36e5],
	["minute", 6e4],
	["second", 1e3]
];
var ago = (at) => {
	const ms = new Date(at).getTime() - now();
	const [unit, size] = UNITS$1.find(([, size]) => Math.abs(ms) >= size) ?? ["second", 1e3];
	const words = { numeric: "auto" };
	return once((tag) => new Intl.RelativeTimeFormat(tag, words), "ago").format(Math.round(ms / size), unit);
};
var unit = (name, digits) => {
	const options = {
		style: "unit",
		unit: name,
		maximumFractionDigits: digits
	};
	return once((tag) => new Intl.NumberFormat(tag, options), name, `${digits}`);
};
var distance = (metres) => metres < 950 ? unit("meter", 0).format(Math.round(metres / 10) * 10) : unit("kilometer", 1).format(metres / 1e3);
var list = (names) => once((tag) => new Intl.ListFormat(tag), "list").format(names);
var countdown = (seconds) => {
	const left = Math.max(0, Math.ceil(seconds));
	return `${Math.floor(left / 60)}:${String(left % 60).padStart(2, "0")}`;
};
// src/core/texts/speak.ts
var speak$1 = (all) => {
	const textOf = (key, values) => {
		const text = all[language.value][key];
		if (typeof text === "string") return text;
		return text[new Intl.PluralRules(language.value).select(Number(values.count))] ?? text.other;
	};
	const parts = (key, values = {}) => textOf(key, values).split(/\{(\w+)\}/).map((piece, at) => at % 2 === 0 ? piece : shown$1(values[piece])).filter((piece) => piece !== "");
	const find = (name) => {
		const text = Object.hasOwn(all.en, name) ? all[language.value][name] : void 0;
		return typeof text === "string" && !text.includes("{") ? text : void 0;
	};
	const say = (key, values) => parts(key, values).join("");
	return Object.assign(say, {
		parts,
		find
	});
};
var RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufefc]/;
var shown$1 = (value) => {
	if (typeof value === "number") return count$1(value);
	return typeof value === "string" && RIGHT_TO_LEFT.test(value) ? `\u2068${value}\u2069` : value;
};
// src/core/texts/courier/index.ts
var t = speak$1({
	de: {
		app: "Kurier",
		shift: "Schicht",
		pay: "Verdienst",
		messages: "Nachrichten",
		me: "Konto",
		menu: "Menü",
		steps_wait: {
			one: "Eine Meldung wird noch gesendet",
			other: "{count} Meldungen werden noch gesendet"
		},
		steps_wait_login: "Ihre Meldungen sind auf diesem Handy gespeichert. Melden Sie sich an, um sie zu senden.",
		nothing_kept: "Dieser Browser kann auf dem Handy nichts speichern. Schließen Sie das private Fenster und öffnen Sie die Seite in einem normalen.",
		welcome: "Ausliefern in {city}",
		promise_pay: "Sie sehen Lohn und Strecke, bevor Sie annehmen.",
		promise_no: "Sie können Angebote ohne Nachteile ablehnen.",
		promise_offline: "Die App funktioniert auch ohne Verbindung.",
		apply: "Kurier werden",
		apply_detail: "Wir prüfen jede Bewerbung. Sobald Sie zugelassen sind, können Sie anfangen.",
		send_application: "Bewerbung senden",
		has_account: "Ich habe ein Konto",
		phone_or_mail: "Handynummer oder E-Mail",
		vehicle: "Womit liefern Sie aus?",
		foot: "Zu Fuß",
		bicycle: "Fahrrad",
		scooter: "Roller",
		car: "Auto",
		in_review: "Wir prüfen Ihre Bewerbung",
		in_review_detail: "Diese Seite wird aktualisiert, sobald Sie anfangen können.",
		on_shift: "Im Dienst",
		off_shift: "Außer Dienst",
		on_detail: "Sie erhalten Angebote auf diesem Handy",
		off_detail: "Einschalten für Angebote",
		starting: "Schicht beginnt",
		ending: "Schicht endet",
		waiting: "Warten auf Angebote",
		today: "Heute",
		deliveries: {
			one: "Eine Lieferung",
			other: "{count} Lieferungen"
		},
		you_are_here: "Sie sind hier",
		stays_on: "Der Bildschirm bleibt an, weil Ihr Standort nur übertragen wird, solange diese Seite geöffnet ist.",
		goes_dark: "Stellen Sie Ihr Handy so ein, dass der Bildschirm anbleibt. Ist er aus, erhalten wir Ihren Standort nicht, und Sie erhalten keine Angebote.",
		is_silent: "Tippen Sie einmal auf den Bildschirm, um den Ton für Angebote einzuschalten.",
		place_denied: "Der Standortzugriff ist aus",
		place_denied_detail: "Erlauben Sie dieser Seite in den Einstellungen des Browsers den Standort. Ohne ihn erhalten Sie keine Angebote.",
		place_lost: "Ihr Handy findet seinen Standort nicht",
		place_lost_detail: "Gehen Sie ins Freie, dort ist das Signal besser. Dann erhalten Sie wieder Angebote.",
		place_outside: "Sie sind außerhalb von {city}",
		place_outside_detail: "Sie erhalten wieder Angebote, wenn Sie zurück sind.",
		wait_near: "Bei {name} werden Bestellungen erwartet",
		wait_near_detail: "Dort erhalten Sie wahrscheinlich früher ein Angebot. Sie müssen nicht hinfahren.",
		new_delivery: "Neue Lieferung",
		in_all: "{distance} insgesamt",
		ready_at: "Fertig um {time}",
		ready: "Fertig",
		kitchen: "Restaurant",
		customer: "Kunde",
		from_here: "{distance} von hier",
		further: "{distance} weiter",
		you_carry_one: "Sie haben schon eine andere Lieferung",
		same_kitchen: "Gleiches Restaurant wie {numbers}",
		you_carry_some: "Sie haben schon {count} andere Lieferungen",
		take: "Annehmen",
		decline: "Ablehnen",
		offer_heard: "Neue Lieferung: {pay}, {distance}",
		offer_gone: "Diese Lieferung ist nicht mehr verfügbar",
		pick_up: "Abholen",
		at_kitchen: "Ich bin am Restaurant",
		ask_for: "Fragen Sie nach",
		check_bag: "Ist alles in der Tüte?",
		has_food: "Ich habe das Essen",
		ask_kitchen_number: "Fragen Sie das Restaurant nach dem Code",
		ask_kitchen_number_detail: "Das Essen ist noch nicht als fertig gemeldet. Mit dem vierstelligen Code können Sie es trotzdem mitnehmen.",
		is_ready_there: "Das Restaurant hat es als fertig gemeldet",
		kitchen_number: "Code des Restaurants",
		bring_to: "Liefern an",
		expected: "Erwartet {span}",
		at_door: "Ich bin an der Tür",
		navigate: "Navigation",
		next_turn: "Nächste Abbiegung",
		speak_turns: "Weg ansagen",
		off_route: "Sie haben die Route verlassen.",
		straight_line: "Die Karte zeigt die Luftlinie, nicht den Weg.",
		later_stops: "Weitere Stopps",
		visit_pickup: "{number} abholen",
		visit_drop: "{number} liefern",
		visit_back: "{number} zurückbringen",
		call: "Anrufen",
		problem: "Problem",
		nobody_opens: "Niemand öffnet",
		hand_over: "Übergeben Sie das Essen",
		delivered: "Übergeben",
		was_delivered: "{number} ist übergeben",
		take_cash: "{amount} in bar kassieren",
		take_cash_detail: "Der Betrag wird von Ihrer nächsten Auszahlung abgezogen.",
		has_cash: "Ich habe das Geld",
		check_age: "Prüfen Sie das Alter des Kunden",
		check_age_detail: "Diese Bestellung enthält etwas nur für Erwachsene. Prüfen Sie vor der Übergabe einen Ausweis.",
		is_old_enough: "Alt genug",
		is_too_young: "Zu jung oder kein Ausweis",
		ask_pin: "Fragen Sie nach der PIN",
		ask_pin_detail: "Der Kunde hat eine vierstellige PIN in der App.",
		let_sign: "Lassen Sie den Kunden hier unterschreiben",
		sign_field: "Unterschrift",
		clear: "Löschen",
		take_photo: "Foto machen",
		photo_at_door: "Stellen Sie das Essen an die Tür und machen Sie ein Foto davon.",
		photo_far: "Ihr Handy ist weit von dieser Adresse entfernt. Machen Sie ein Foto als Nachweis.",
		photo_for_support: "Die PIN war fünfmal falsch. Machen Sie an der Tür ein Foto vom Essen. Unser Support schließt die Lieferung dann ab.",
		send_photo: "Foto senden",
		with_support: "Unser Support prüft es",
		with_support_detail: "Danach endet diese Lieferung automatisch. Sie müssen hier nicht warten.",
		try_twice: "Klingeln, klopfen oder anrufen, mindestens zweimal",
		tried: "Ich habe es versucht",
		tried_at: "Versuche: {times}",
		wait_until: "An der Tür warten bis {time}",
		what_then: "Was dann geschieht",
		paid_and_back: "Die Fahrt wird Ihnen bezahlt. Bringen Sie das Essen zurück zu {kitchen}.",
		nobody_came: "Niemand kam",
		not_yet: "Möglich nach zwei Versuchen und 8 Minuten an der Tür.",
		what_is_wrong: "Was ist los?",
		report: "Melden",
		refused: "Der Kunde nimmt die Bestellung nicht an",
		wrong_address: "Die Adresse stimmt nicht",
		unsafe: "Ich fühle mich hier nicht sicher",
		damaged: "Das Essen ist beschädigt",
		lost: "Das Essen ist verloren",
		accident: "Ich hatte einen Unfall",
		vehicle_broken: "Mein Fahrzeug ist kaputt",
		then_unsafe: "Gehen Sie zuerst an einen sicheren Ort. Ihre Fahrt wird bezahlt, und wir informieren sofort unseren Support.",
		then_accident: "Ist jemand verletzt? Rufen Sie zuerst 112 an. Wir informieren sofort unseren Support.",
		then_unpaid: "Wir informieren sofort unseren Support. Diese Lieferung wird Ihnen nicht bezahlt.",
		call_emergency: "112 anrufen",
		give_back: "Lieferung zurückgeben",
		give_back_detail: "Wir suchen einen anderen Kurier. Das senkt Ihre Qualitätspunkte, außer wenn das Restaurant Sie warten lässt.",
		bring_back: "Essen zurückbringen",
		bring_back_detail: "Unser Support ist informiert. Entscheidet er anders, wird diese Seite automatisch aktualisiert.",
		riding_back: "Ich bin auf dem Rückweg",
		has_given_back: "Ich habe das Essen zurückgegeben",
		ask_return_number: "Das Restaurant nennt Ihnen einen vierstelligen Code, wenn es das Essen zurückhat.",
		step_at_store: "„Am Restaurant“ wurde nicht angenommen",
		step_picked_up: "„Ich habe das Essen“ wurde nicht angenommen",
		step_at_door: "„An der Tür“ wurde nicht angenommen",
		step_delivered: "„Übergeben“ wurde nicht angenommen",
		step_failed: "Ihre Meldung wurde nicht angenommen",
		step_returning: "„Auf dem Rückweg“ wurde nicht angenommen",
		step_returned: "„Essen zurückgegeben“ wurde nicht angenommen",
		step_dropped: "Die Lieferung ließ sich nicht zurückgeben",
		step_picture: "Das Foto konnte nicht gesendet werden",
		step_attempt: "Ein Versuch an der Tür wurde nicht angenommen",
		do_bring_back: "Diese Lieferung hat jetzt ein anderer Kurier. Haben Sie das Essen noch, bringen Sie es zurück zum Restaurant.",
		do_ask_kitchen: "Das Restaurant hatte das Essen nicht als fertig gemeldet. Bitten Sie darum, und senden Sie es dann noch einmal.",
		do_wait: "Sie müssen 8 Minuten an der Tür warten und zweimal versuchen, den Kunden zu erreichen.",
		do_show: "Der Zustellnachweis fehlt noch. Die Seite fragt jetzt danach.",
		do_pin: "Die PIN war falsch. Fragen Sie noch einmal danach.",
		do_support: "Das ist zu lange her. Wenden Sie sich wegen {number} an unseren Support.",
		send_again: "Noch einmal senden",
		ok: "OK",
		day: "Tag",
		week: "Woche",
		earlier: "Zurück",
		later: "Weiter",
		next_payout: "Nächste Auszahlung",
		cash_in_hand: "Ihr Bargeld",
		cash_detail: "Der Betrag wird von Ihrer nächsten Auszahlung abgezogen.",
		you_owe: "Sie haben mehr Bargeld als Verdienst. Zahlen Sie bei der nächsten Abrechnung {amount} ein.",
		nothing_earned: "Keine Lieferungen in diesem Zeitraum",
		nothing_earned_detail: "Kurz nach jeder Lieferung steht Ihr Verdienst hier.",
		save_table: "CSV herunterladen",
		part_delivery_base: "Lieferungen",
		part_distance: "Strecke",
		part_tip: "Trinkgeld",
		part_call_out: "Fahrten ohne Zustellung",
		part_other: "Anderes",
		row_payout: "Auszahlung",
		row_order: "Bestellung {number}",
		row_other: "Korrektur",
		no_messages: "Keine Nachrichten",
		no_messages_detail: "Hier stehen Trinkgeld, Auszahlungen und Änderungen an Ihren Lieferungen.",
		news_approved: "Sie sind zugelassen. Sie können jetzt ausliefern.",
		news_banned: "Ihr Konto ist gesperrt. Wenden Sie sich an unseren Support.",
		news_unbanned: "Sie können wieder ausliefern.",
		news_measured: "Ihre Qualitätspunkte ändern, was Sie tun können. Einzelheiten stehen unter „Konto“.",
		news_disposed: "Sie müssen das Essen von {number} nicht zurückbringen. Die Lieferung ist beendet.",
		news_lost: "Unser Support hat {number} geschlossen.",
		news_resumed: "{number} wird fortgesetzt: Liefern Sie an die Tür.",
		news_unassigned: "{number} ist Ihnen nicht mehr zugeteilt.",
		news_withdrawn: "Das Angebot für {number} wurde zurückgezogen.",
		news_joined: "{number} ist dazugekommen. Holen Sie es zusammen mit {other} ab.",
		news_swapped: "Holen Sie im selben Restaurant {number} statt {other} ab.",
		news_tipped: "{amount} Trinkgeld für {number}",
		news_delayed: "{number} ist um {time} fertig.",
		news_ready: "{number} ist fertig.",
		news_paid_out: "{amount} sind auf dem Weg zu Ihrer Bank.",
		quality: "Ihre Qualitätspunkte",
		quality_detail: "Von 1.000 Punkten, über die letzten {count} Tage. Abgelehnte Angebote zählen nicht.",
		quality_none: "Ihre Punkte erscheinen nach 20 Lieferungen.",
		lost_failed: "Von Ihnen verursachte Fehlzustellungen",
		lost_given_back: "Zurückgegebene Lieferungen",
		lost_late: "Zu spät an der Tür",
		lost_stars: "Bewertungen",
		lost_other: "Anderes",
		points: "−{count}",
		measure_warn: "Das ist eine Warnung.",
		measure_limit: "Sie bekommen immer nur eine Lieferung.",
		measure_pause: "Sie bekommen zurzeit keine Angebote.",
		measure_hide: "Sie bekommen zurzeit keine Angebote.",
		measure_until: "Bis {time}",
		auto_accept: "Bestellungen ohne Nachfrage hinzufügen",
		auto_accept_detail: "In dem Restaurant, zu dem Sie fahren, dürfen wir eine Bestellung hinzufügen oder Ihre gegen eine andere tauschen. Die App sagt es Ihnen sofort.",
		reach_me: "Benachrichtigung bei geschlossener App per",
		sms: "SMS",
		email: "E-Mail",
		look: "Anzeige",
		look_auto: "Wie auf dem Handy eingestellt",
		look_light: "Hell, für die Sonne",
		look_dark: "Dunkel",
		log_out_everywhere: "Auf allen Geräten abmelden",
		saved: "Gespeichert"
	},
	en: {
		app: "Courier",
		shift: "Shift",
		pay: "Earnings",
		messages: "Messages",
		me: "Account",
		menu: "Menu",
		steps_wait: {
			one: "One update is waiting to be sent",
			other: "{count} updates are waiting to be sent"
		},
		steps_wait_login: "Your updates are saved on this phone. Log in to send them.",
		nothing_kept: "This browser cannot save data on the phone. Close the private window and open this page in a normal one.",
		welcome: "Deliver in {city}",
		promise_pay: "You see the pay and the distance before you accept.",
		promise_no: "You can decline offers without any disadvantage.",
		promise_offline: "The app also works without a connection.",
		apply: "Become a courier",
		apply_detail: "We review every application. You can start as soon as you are approved.",
		send_application: "Send the application",
		has_account: "I have an account",
		phone_or_mail: "Mobile number or e-mail",
		vehicle: "How do you deliver?",
		foot: "On foot",
		bicycle: "Bicycle",
		scooter: "Scooter",
		car: "Car",
		in_review: "We are reviewing your application",
		in_review_detail: "This page updates as soon as you can start.",
		on_shift: "On shift",
		off_shift: "Off shift",
		on_detail: "You get offers on this phone",
		off_detail: "Turn it on to get offers",
		starting: "Starting your shift",
		ending: "Ending your shift",
		waiting: "Waiting for offers",
		today: "Today",
		deliveries: {
			one: "One delivery",
			other: "{count} deliveries"
		},
		you_are_here: "You are here",
		stays_on: "The screen stays on, because your location is shared only while this page is open.",
		goes_dark: "Set your phone to keep the screen on. When the screen is off, we do not get your location and you get no offers.",
		is_silent: "Tap the screen once to turn on the sound for offers.",
		place_denied: "Location access is off",
		place_denied_detail: "Allow this page to use your location in the browser settings. Without it you get no offers.",
		place_lost: "Your phone cannot find its location",
		place_lost_detail: "Go outside, where the signal is better. You then get offers again.",
		place_outside: "You are outside {city}",
		place_outside_detail: "You get offers again when you are back.",
		wait_near: "Orders are expected near {name}",
		wait_near_detail: "There you will probably get an offer sooner. You do not have to go.",
		new_delivery: "New delivery",
		in_all: "{distance} in total",
		ready_at: "Ready at {time}",
		ready: "Ready",
		kitchen: "Restaurant",
		customer: "Customer",
		from_here: "{distance} from here",
		further: "{distance} further",
		you_carry_one: "You already have another delivery",
		same_kitchen: "Same restaurant as {numbers}",
		you_carry_some: "You already have {count} other deliveries",
		take: "Accept",
		decline: "Decline",
		offer_heard: "New delivery: {pay}, {distance}",
		offer_gone: "This delivery is no longer available",
		pick_up: "Pick up",
		at_kitchen: "I am at the restaurant",
		ask_for: "Ask for",
		check_bag: "Is everything in the bag?",
		has_food: "I have the food",
		ask_kitchen_number: "Ask the restaurant for the code",
		ask_kitchen_number_detail: "The food is not marked as ready yet. With the four-digit code you can still take it.",
		is_ready_there: "The restaurant has marked it as ready",
		kitchen_number: "Code from the restaurant",
		bring_to: "Deliver to",
		expected: "Expected {span}",
		at_door: "I am at the door",
		navigate: "Navigate",
		next_turn: "Next turn",
		speak_turns: "Speak the directions",
		off_route: "You have left the route.",
		straight_line: "The map shows a straight line, not the streets to take.",
		later_stops: "Stops after this one",
		visit_pickup: "Pick up {number}",
		visit_drop: "Deliver {number}",
		visit_back: "Return {number}",
		call: "Call",
		problem: "Problem",
		nobody_opens: "Nobody answers the door",
		hand_over: "Hand over the food",
		delivered: "Delivered",
		was_delivered: "{number} is delivered",
		take_cash: "Collect {amount} in cash",
		take_cash_detail: "It is deducted from your next payout.",
		has_cash: "I have the money",
		check_age: "Check the customer’s age",
		check_age_detail: "This order contains something for adults only. Check an ID before you hand it over.",
		is_old_enough: "Old enough",
		is_too_young: "Too young, or no ID",
		ask_pin: "Ask for the PIN",
		ask_pin_detail: "The customer has a four-digit PIN in the app.",
		let_sign: "Ask the customer to sign here",
		sign_field: "Signature",
		clear: "Clear",
		take_photo: "Take a photo",
		photo_at_door: "Leave the food at the door and take a photo of it.",
		photo_far: "Your phone is far from this address. Take a photo as proof of delivery.",
		photo_for_support: "The PIN was wrong five times. Take a photo of the food at the door. Our support then completes the delivery.",
		send_photo: "Send the photo",
		with_support: "Our support is checking it",
		with_support_detail: "After that, the delivery ends automatically. You do not need to wait here.",
		try_twice: "Ring, knock or call, at least twice",
		tried: "I have tried",
		tried_at: "Attempts: {times}",
		wait_until: "Wait at the door until {time}",
		what_then: "What happens next",
		paid_and_back: "You are paid for the trip. Take the food back to {kitchen}.",
		nobody_came: "Nobody came",
		not_yet: "Available after two attempts and 8 minutes at the door.",
		what_is_wrong: "What is wrong?",
		report: "Report",
		refused: "The customer refuses the order",
		wrong_address: "The address is wrong",
		unsafe: "I do not feel safe here",
		damaged: "The food is damaged",
		lost: "The food is lost",
		accident: "I had an accident",
		vehicle_broken: "My vehicle has broken down",
		then_unsafe: "Go to a safe place first. You are paid for the trip, and we inform our support at once.",
		then_accident: "Is anybody hurt? Call 112 first. We inform our support at once.",
		then_unpaid: "We inform our support at once. You are not paid for this delivery.",
		call_emergency: "Call 112",
		give_back: "Give the delivery back",
		give_back_detail: "We look for another courier. This lowers your quality score, unless the restaurant keeps you waiting.",
		bring_back: "Return the food",
		bring_back_detail: "Our support has been informed. If they decide otherwise, this page updates automatically.",
		riding_back: "I am on my way back",
		has_given_back: "I have returned the food",
		ask_return_number: "The restaurant gives you a four-digit code when it has the food back.",
		step_at_store: "“At the restaurant” was not accepted",
		step_picked_up: "“I have the food” was not accepted",
		step_at_door: "“At the door” was not accepted",
		step_delivered: "“Delivered” was not accepted",
		step_failed: "Your report was not accepted",
		step_returning: "“On my way back” was not accepted",
		step_returned: "“I have returned the food” was not accepted",
		step_dropped: "The delivery could not be given back",
		step_picture: "The photo could not be sent",
		step_attempt: "An attempt to reach the customer was not accepted",
		do_bring_back: "Another courier has this delivery now. If you still have the food, take it back to the restaurant.",
		do_ask_kitchen: "The restaurant had not marked the food as ready. Ask them to do so, then send it again.",
		do_wait: "You must wait 8 minutes at the door and try twice to reach the customer.",
		do_show: "Proof of delivery is missing. The page asks for it now.",
		do_pin: "The PIN was wrong. Ask the customer for it again.",
		do_support: "This was too long ago. Contact our support about {number}.",
		send_again: "Send again",
		ok: "OK",
		day: "Day",
		week: "Week",
		earlier: "Previous",
		later: "Next",
		next_payout: "Next payout",
		cash_in_hand: "Cash on hand",
		cash_detail: "It is deducted from your next payout.",
		you_owe: "You have more cash than earnings. Pay in {amount} at the next settlement.",
		nothing_earned: "No deliveries in this period",
		nothing_earned_detail: "Your earnings appear here shortly after each delivery.",
		save_table: "Download CSV",
		part_delivery_base: "Deliveries",
		part_distance: "Distance",
		part_tip: "Tips",
		part_call_out: "Trips without delivery",
		part_other: "Other",
		row_payout: "Payout",
		row_order: "Order {number}",
		row_other: "Correction",
		no_messages: "No messages",
		no_messages_detail: "Tips, payouts and changes to your deliveries appear here.",
		news_approved: "You are approved. You can start delivering.",
		news_banned: "Your account is blocked. Contact our support.",
		news_unbanned: "You can deliver again.",
		news_measured: "Your quality score has changed what you can do. See “Account” for details.",
		news_disposed: "You do not have to return the food of {number}. The delivery has ended.",
		news_lost: "{number} was closed by our support.",
		news_resumed: "{number} continues: deliver it to the door.",
		news_unassigned: "{number} is no longer assigned to you.",
		news_withdrawn: "The offer for {number} was withdrawn.",
		news_joined: "{number} was added. Pick it up together with {other}.",
		news_swapped: "Pick up {number} instead of {other}, at the same restaurant.",
		news_tipped: "{amount} tip for {number}",
		news_delayed: "{number} will be ready at {time}.",
		news_ready: "{number} is ready.",
		news_paid_out: "{amount} is on the way to your bank.",
		quality: "Your quality score",
		quality_detail: "Out of 1,000 points, over the last {count} days. Declined offers do not count.",
		quality_none: "Your score appears after 20 deliveries.",
		lost_failed: "Failed deliveries caused by you",
		lost_given_back: "Deliveries that you gave back",
		lost_late: "Late at the door",
		lost_stars: "Ratings",
		lost_other: "Other",
		points: "−{count}",
		measure_warn: "This is a warning.",
		measure_limit: "You get one delivery at a time.",
		measure_pause: "You get no offers at the moment.",
		measure_hide: "You get no offers at the moment.",
		measure_until: "Until {time}",
		auto_accept: "Add orders without asking",
		auto_accept_detail: "At the restaurant that you are going to, we may add an order or exchange yours for another one. The app tells you at once.",
		reach_me: "When this app is closed, notify me by",
		sms: "Text message",
		email: "E-mail",
		look: "Display",
		look_auto: "Use phone setting",
		look_light: "Light, for sunlight",
		look_dark: "Dark",
		log_out_everywhere: "Log out on all devices",
		saved: "Saved"
	},
	es: {
		app: "Repartidor",
		shift: "Turno",
		pay: "Ganancias",
		messages: "Mensajes",
		me: "Cuenta",
		menu: "Menú",
		steps_wait: {
			one: "Un aviso por enviar",
			other: "{count} avisos por enviar"
		},
		steps_wait_login: "Sus avisos están guardados en este teléfono. Inicie sesión para enviarlos.",
		nothing_kept: "Este navegador no puede guardar datos en el teléfono. Cierre la ventana privada y abra la página en una normal.",
		welcome: "Reparta en {city}",
		promise_pay: "Ve el pago y la distancia antes de aceptar.",
		promise_no: "Puede rechazar ofertas sin que le perjudique.",
		promise_offline: "La aplicación también funciona sin conexión.",
		apply: "Hacerme repartidor",
		apply_detail: "Revisamos cada solicitud. Podrá empezar en cuanto la aprobemos.",
		send_application: "Enviar la solicitud",
		has_account: "Tengo cuenta",
		phone_or_mail: "Móvil o correo electrónico",
		vehicle: "¿Cómo reparte?",
		foot: "A pie",
		bicycle: "Bicicleta",
		scooter: "Moto",
		car: "Coche",
		in_review: "Estamos revisando su solicitud",
		in_review_detail: "Esta página se actualizará en cuanto pueda empezar.",
		on_shift: "En turno",
		off_shift: "Fuera de turno",
		on_detail: "Recibe ofertas en este teléfono",
		off_detail: "Actívelo para recibir ofertas",
		starting: "Empezando el turno",
		ending: "Terminando el turno",
		waiting: "Esperando ofertas",
		today: "Hoy",
		deliveries: {
			one: "Una entrega",
			other: "{count} entregas"
		},
		you_are_here: "Usted está aquí",
		stays_on: "La pantalla sigue encendida porque su ubicación solo se comparte mientras esta página está abierta.",
		goes_dark: "Ajuste el teléfono para que la pantalla no se apague. Si se apaga, no recibimos su ubicación y usted no recibe ofertas.",
		is_silent: "Toque la pantalla una vez para activar el sonido de las ofertas.",
		place_denied: "El acceso a la ubicación está desactivado",
		place_denied_detail: "Permita la ubicación a esta página en los ajustes del navegador. Sin ella no recibe ofertas.",
		place_lost: "Su teléfono no encuentra su ubicación",
		place_lost_detail: "Salga al aire libre, donde la señal es mejor. Entonces volverá a recibir ofertas.",
		place_outside: "Está fuera de {city}",
		place_outside_detail: "Volverá a recibir ofertas cuando regrese.",
		wait_near: "Se esperan pedidos cerca de {name}",
		wait_near_detail: "Allí probablemente recibirá antes una oferta. No tiene que ir.",
		new_delivery: "Nueva entrega",
		in_all: "{distance} en total",
		ready_at: "Listo a las {time}",
		ready: "Listo",
		kitchen: "Restaurante",
		customer: "Cliente",
		from_here: "a {distance} de aquí",
		further: "{distance} más",
		you_carry_one: "Ya tiene otra entrega",
		same_kitchen: "Mismo restaurante que {numbers}",
		you_carry_some: "Ya tiene otras {count} entregas",
		take: "Aceptar",
		decline: "Rechazar",
		offer_heard: "Nueva entrega: {pay}, {distance}",
		offer_gone: "Esta entrega ya no está disponible",
		pick_up: "Recoger",
		at_kitchen: "Estoy en el restaurante",
		ask_for: "Pregunte por",
		check_bag: "¿Está todo en la bolsa?",
		has_food: "Tengo la comida",
		ask_kitchen_number: "Pida el código al restaurante",
		ask_kitchen_number_detail: "La comida aún no está marcada como lista. Con el código de cuatro cifras puede llevársela igualmente.",
		is_ready_there: "El restaurante lo ha marcado como listo",
		kitchen_number: "Código del restaurante",
		bring_to: "Entregar a",
		expected: "Se espera {span}",
		at_door: "Estoy en la puerta",
		navigate: "Cómo llegar",
		next_turn: "Próximo giro",
		speak_turns: "Leer las indicaciones en voz alta",
		off_route: "Se ha salido de la ruta.",
		straight_line: "El mapa muestra una línea recta, no el camino.",
		later_stops: "Paradas siguientes",
		visit_pickup: "Recoger {number}",
		visit_drop: "Entregar {number}",
		visit_back: "Devolver {number}",
		call: "Llamar",
		problem: "Problema",
		nobody_opens: "Nadie abre",
		hand_over: "Entregue la comida",
		delivered: "Entregado",
		was_delivered: "{number} está entregado",
		take_cash: "Cobre {amount} en efectivo",
		take_cash_detail: "Se descuenta de su próximo pago.",
		has_cash: "Tengo el dinero",
		check_age: "Compruebe la edad del cliente",
		check_age_detail: "Este pedido contiene algo solo para adultos. Compruebe un documento de identidad antes de entregarlo.",
		is_old_enough: "Es mayor de edad",
		is_too_young: "Menor o sin documento",
		ask_pin: "Pida el PIN",
		ask_pin_detail: "El cliente tiene un PIN de cuatro cifras en la aplicación.",
		let_sign: "Pida al cliente que firme aquí",
		sign_field: "Firma",
		clear: "Borrar",
		take_photo: "Haga una foto",
		photo_at_door: "Deje la comida en la puerta y hágale una foto.",
		photo_far: "Su teléfono está lejos de esta dirección. Haga una foto como prueba de la entrega.",
		photo_for_support: "El PIN ha fallado cinco veces. Haga una foto de la comida en la puerta y nuestro soporte cerrará la entrega.",
		send_photo: "Enviar la foto",
		with_support: "Nuestro soporte lo está comprobando",
		with_support_detail: "Después, esta entrega terminará automáticamente. No hace falta que espere aquí.",
		try_twice: "Llame al timbre, a la puerta o por teléfono, al menos dos veces",
		tried: "Lo he intentado",
		tried_at: "Intentos: {times}",
		wait_until: "Espere en la puerta hasta las {time}",
		what_then: "Qué pasa después",
		paid_and_back: "Le pagamos el viaje. Devuelva la comida a {kitchen}.",
		nobody_came: "No ha salido nadie",
		not_yet: "Se puede después de dos intentos y 8 minutos en la puerta.",
		what_is_wrong: "¿Qué ocurre?",
		report: "Avisar",
		refused: "El cliente rechaza el pedido",
		wrong_address: "La dirección está mal",
		unsafe: "No me siento seguro aquí",
		damaged: "La comida está dañada",
		lost: "La comida se ha perdido",
		accident: "He tenido un accidente",
		vehicle_broken: "Mi vehículo se ha averiado",
		then_unsafe: "Primero vaya a un lugar seguro. Le pagamos el desplazamiento y avisamos enseguida a nuestro soporte.",
		then_accident: "¿Hay heridos? Llame primero al 112. Avisamos enseguida a nuestro soporte.",
		then_unpaid: "Avisamos enseguida a nuestro soporte. Esta entrega no se le paga.",
		call_emergency: "Llamar al 112",
		give_back: "Devolver la entrega",
		give_back_detail: "Buscamos a otro repartidor. Esto baja su puntuación de calidad, salvo si el restaurante le hace esperar.",
		bring_back: "Devolver la comida",
		bring_back_detail: "Nuestro soporte está avisado. Si decide otra cosa, esta página se actualizará automáticamente.",
		riding_back: "Estoy de vuelta al restaurante",
		has_given_back: "He devuelto la comida",
		ask_return_number: "El restaurante le dará un código de cuatro cifras cuando tenga la comida.",
		step_at_store: "«En el restaurante» no se ha aceptado",
		step_picked_up: "«Tengo la comida» no se ha aceptado",
		step_at_door: "«En la puerta» no se ha aceptado",
		step_delivered: "«Entregado» no se ha aceptado",
		step_failed: "Su aviso no se ha aceptado",
		step_returning: "«De vuelta» no se ha aceptado",
		step_returned: "«He devuelto la comida» no se ha aceptado",
		step_dropped: "No se pudo devolver la entrega",
		step_picture: "No se ha podido enviar la foto",
		step_attempt: "Un intento de avisar al cliente no se ha aceptado",
		do_bring_back: "Otro repartidor tiene ahora esta entrega. Si aún lleva la comida, devuélvala al restaurante.",
		do_ask_kitchen: "El restaurante no había marcado la comida como lista. Pídale que lo haga y envíelo de nuevo.",
		do_wait: "Debe esperar 8 minutos en la puerta e intentar avisar al cliente dos veces.",
		do_show: "Falta la prueba de entrega. La página se la pide ahora.",
		do_pin: "El PIN no era correcto. Pídalo otra vez al cliente.",
		do_support: "Hace demasiado tiempo de esto. Contacte con nuestro soporte sobre {number}.",
		send_again: "Enviar de nuevo",
		ok: "De acuerdo",
		day: "Día",
		week: "Semana",
		earlier: "Anterior",
		later: "Siguiente",
		next_payout: "Próximo pago",
		cash_in_hand: "Efectivo que lleva",
		cash_detail: "Se descuenta de su próximo pago.",
		you_owe: "Lleva más efectivo del que ha ganado. Ingrese {amount} en la próxima liquidación.",
		nothing_earned: "Ninguna entrega en este periodo",
		nothing_earned_detail: "Lo que gana aparece aquí poco después de cada entrega.",
		save_table: "Descargar CSV",
		part_delivery_base: "Entregas",
		part_distance: "Distancia",
		part_tip: "Propinas",
		part_call_out: "Viajes sin entrega",
		part_other: "Otros",
		row_payout: "Pago",
		row_order: "Pedido {number}",
		row_other: "Corrección",
		no_messages: "No hay mensajes",
		no_messages_detail: "Aquí verá propinas, pagos y cambios en sus entregas.",
		news_approved: "Su solicitud está aprobada. Ya puede repartir.",
		news_banned: "Su cuenta está bloqueada. Contacte con nuestro soporte.",
		news_unbanned: "Puede volver a repartir.",
		news_measured: "Su puntuación de calidad cambia lo que puede hacer. Vea los detalles en «Cuenta».",
		news_disposed: "No tiene que devolver la comida de {number}. La entrega ha terminado.",
		news_lost: "Nuestro soporte ha cerrado {number}.",
		news_resumed: "{number} sigue adelante: llévelo a la puerta.",
		news_unassigned: "{number} ya no está asignado a usted.",
		news_withdrawn: "La oferta de {number} se ha retirado.",
		news_joined: "Se ha añadido {number}. Recójalo junto con {other}.",
		news_swapped: "Recoja {number} en lugar de {other}, en el mismo restaurante.",
		news_tipped: "{amount} de propina por {number}",
		news_delayed: "{number} estará listo a las {time}.",
		news_ready: "{number} está listo.",
		news_paid_out: "{amount} van camino de su banco.",
		quality: "Su puntuación de calidad",
		quality_detail: "De 1.000 puntos, en los últimos {count} días. Las ofertas rechazadas no cuentan.",
		quality_none: "Su puntuación aparece después de 20 entregas.",
		lost_failed: "Entregas fallidas por su causa",
		lost_given_back: "Entregas que devolvió",
		lost_late: "Retrasos en la puerta",
		lost_stars: "Valoraciones",
		lost_other: "Otros",
		points: "−{count}",
		measure_warn: "Esto es un aviso.",
		measure_limit: "Recibe las entregas de una en una.",
		measure_pause: "Ahora mismo no recibe ofertas.",
		measure_hide: "Ahora mismo no recibe ofertas.",
		measure_until: "Hasta {time}",
		auto_accept: "Añadir pedidos sin preguntar",
		auto_accept_detail: "En el restaurante al que va, podemos añadir un pedido o cambiar el suyo por otro. La aplicación le avisa al momento.",
		reach_me: "Con la aplicación cerrada, avísenme por",
		sms: "SMS",
		email: "Correo electrónico",
		look: "Pantalla",
		look_auto: "Según el teléfono",
		look_light: "Clara, para el sol",
		look_dark: "Oscura",
		log_out_everywhere: "Cerrar sesión en todos los dispositivos",
		saved: "Guardado"
	},
	fr: {
		app: "Coursier",
		shift: "Service",
		pay: "Gains",
		messages: "Messages",
		me: "Compte",
		menu: "Menu",
		steps_wait: {
			one: "Une mise à jour à envoyer",
			other: "{count} mises à jour à envoyer"
		},
		steps_wait_login: "Vos mises à jour sont enregistrées sur ce téléphone. Connectez-vous pour les envoyer.",
		nothing_kept: "Ce navigateur ne peut rien enregistrer sur le téléphone. Fermez la fenêtre privée et ouvrez la page dans une fenêtre normale.",
		welcome: "Livrez à {city}",
		promise_pay: "Vous voyez le gain et la distance avant d’accepter.",
		promise_no: "Vous pouvez refuser des offres sans conséquence.",
		promise_offline: "L’application fonctionne aussi sans connexion.",
		apply: "Devenir coursier",
		apply_detail: "Nous examinons chaque candidature. Vous pouvez commencer dès qu’elle est acceptée.",
		send_application: "Envoyer la candidature",
		has_account: "J’ai un compte",
		phone_or_mail: "Mobile ou e-mail",
		vehicle: "Comment livrez-vous ?",
		foot: "À pied",
		bicycle: "Vélo",
		scooter: "Scooter",
		car: "Voiture",
		in_review: "Nous examinons votre candidature",
		in_review_detail: "Cette page se met à jour dès que vous pouvez commencer.",
		on_shift: "En service",
		off_shift: "Hors service",
		on_detail: "Vous recevez des offres sur ce téléphone",
		off_detail: "Activez pour recevoir des offres",
		starting: "Début du service",
		ending: "Fin du service",
		waiting: "En attente d’offres",
		today: "Aujourd’hui",
		deliveries: {
			one: "Une livraison",
			other: "{count} livraisons"
		},
		you_are_here: "Vous êtes ici",
		stays_on: "L’écran reste allumé, car votre position n’est partagée que lorsque cette page est ouverte.",
		goes_dark: "Réglez votre téléphone pour que l’écran reste allumé. S’il est éteint, nous ne recevons pas votre position et vous ne recevez pas d’offres.",
		is_silent: "Touchez l’écran une fois pour activer le son des offres.",
		place_denied: "L’accès à la position est désactivé",
		place_denied_detail: "Autorisez la position pour cette page dans les réglages du navigateur. Sans elle, vous ne recevez pas d’offres.",
		place_lost: "Votre téléphone ne trouve pas sa position",
		place_lost_detail: "Allez à l’extérieur, où le signal est meilleur. Vous recevrez alors de nouveau des offres.",
		place_outside: "Vous êtes hors de {city}",
		place_outside_detail: "Vous recevrez de nouveau des offres à votre retour.",
		wait_near: "Des commandes sont attendues près de {name}",
		wait_near_detail: "Vous y recevrez sans doute une offre plus tôt. Rien ne vous oblige à y aller.",
		new_delivery: "Nouvelle livraison",
		in_all: "{distance} au total",
		ready_at: "Prêt à {time}",
		ready: "Prêt",
		kitchen: "Restaurant",
		customer: "Client",
		from_here: "à {distance} d’ici",
		further: "{distance} de plus",
		you_carry_one: "Vous avez déjà une autre livraison",
		same_kitchen: "Même restaurant que {numbers}",
		you_carry_some: "Vous avez déjà {count} autres livraisons",
		take: "Accepter",
		decline: "Refuser",
		offer_heard: "Nouvelle livraison : {pay}, {distance}",
		offer_gone: "Cette livraison n’est plus disponible",
		pick_up: "À récupérer",
		at_kitchen: "Je suis au restaurant",
		ask_for: "Demandez",
		check_bag: "Tout est dans le sac ?",
		has_food: "J’ai le repas",
		ask_kitchen_number: "Demandez le code au restaurant",
		ask_kitchen_number_detail: "Le repas n’est pas encore indiqué comme prêt. Avec le code à quatre chiffres, vous pouvez quand même l’emporter.",
		is_ready_there: "Le restaurant l’a indiqué comme prêt",
		kitchen_number: "Code du restaurant",
		bring_to: "Livrer à",
		expected: "Attendu {span}",
		at_door: "Je suis à la porte",
		navigate: "Itinéraire",
		next_turn: "Prochain changement de direction",
		speak_turns: "Lire l’itinéraire à voix haute",
		off_route: "Vous avez quitté l’itinéraire.",
		straight_line: "La carte montre une ligne droite, pas le chemin à suivre.",
		later_stops: "Arrêts suivants",
		visit_pickup: "Récupérer {number}",
		visit_drop: "Livrer {number}",
		visit_back: "Rapporter {number}",
		call: "Appeler",
		problem: "Problème",
		nobody_opens: "Personne n’ouvre",
		hand_over: "Remettez le repas",
		delivered: "Livré",
		was_delivered: "{number} est livrée",
		take_cash: "Encaissez {amount} en espèces",
		take_cash_detail: "C’est déduit de votre prochain versement.",
		has_cash: "J’ai l’argent",
		check_age: "Vérifiez l’âge du client",
		check_age_detail: "Cette commande contient un produit réservé aux adultes. Vérifiez une pièce d’identité avant de la remettre.",
		is_old_enough: "Majeur",
		is_too_young: "Mineur ou sans pièce",
		ask_pin: "Demandez le code PIN",
		ask_pin_detail: "Le client a un code PIN à quatre chiffres dans l’application.",
		let_sign: "Demandez au client de signer ici",
		sign_field: "Signature",
		clear: "Effacer",
		take_photo: "Prenez une photo",
		photo_at_door: "Laissez le repas à la porte et prenez-le en photo.",
		photo_far: "Votre téléphone est loin de cette adresse. Prenez une photo comme preuve de livraison.",
		photo_for_support: "Le code PIN était faux cinq fois. Prenez le repas en photo à la porte : notre assistance clôturera la livraison.",
		send_photo: "Envoyer la photo",
		with_support: "Notre assistance vérifie",
		with_support_detail: "Ensuite, cette livraison se termine automatiquement. Inutile d’attendre ici.",
		try_twice: "Sonnez, frappez ou appelez, au moins deux fois",
		tried: "J’ai essayé",
		tried_at: "Essais : {times}",
		wait_until: "Attendez à la porte jusqu’à {time}",
		what_then: "Ce qui se passe ensuite",
		paid_and_back: "Le trajet vous est payé. Rapportez le repas à {kitchen}.",
		nobody_came: "Personne n’est venu",
		not_yet: "Possible après deux essais et 8 minutes à la porte.",
		what_is_wrong: "Que se passe-t-il ?",
		report: "Signaler",
		refused: "Le client refuse la commande",
		wrong_address: "L’adresse est fausse",
		unsafe: "Je ne me sens pas en sécurité ici",
		damaged: "Le repas est abîmé",
		lost: "Le repas est perdu",
		accident: "J’ai eu un accident",
		vehicle_broken: "Mon véhicule est en panne",
		then_unsafe: "Mettez-vous d’abord en sécurité. Votre déplacement est payé et notre assistance est prévenue aussitôt.",
		then_accident: "Y a-t-il un blessé ? Appelez d’abord le 112. Notre assistance est prévenue aussitôt.",
		then_unpaid: "Notre assistance est prévenue aussitôt. Cette livraison ne vous est pas payée.",
		call_emergency: "Appeler le 112",
		give_back: "Rendre la livraison",
		give_back_detail: "Nous cherchons un autre coursier. Votre note de qualité baisse, sauf si le restaurant vous fait attendre.",
		bring_back: "Rapporter le repas",
		bring_back_detail: "Notre assistance est prévenue. Si elle en décide autrement, cette page se met à jour automatiquement.",
		riding_back: "Je suis sur le retour",
		has_given_back: "J’ai rendu le repas",
		ask_return_number: "Le restaurant vous donne un code à quatre chiffres quand il a récupéré le repas.",
		step_at_store: "« Au restaurant » n’a pas été accepté",
		step_picked_up: "« J’ai le repas » n’a pas été accepté",
		step_at_door: "« À la porte » n’a pas été accepté",
		step_delivered: "« Livré » n’a pas été accepté",
		step_failed: "Votre signalement n’a pas été accepté",
		step_returning: "« Sur le retour » n’a pas été accepté",
		step_returned: "« J’ai rendu le repas » n’a pas été accepté",
		step_dropped: "La livraison n’a pas pu être rendue",
		step_picture: "La photo n’a pas pu être envoyée",
		step_attempt: "Un essai de joindre le client n’a pas été accepté",
		do_bring_back: "Un autre coursier a maintenant cette livraison. Si vous avez encore le repas, rapportez-le au restaurant.",
		do_ask_kitchen: "Le restaurant n’avait pas indiqué que le repas était prêt. Demandez-lui de le faire, puis renvoyez.",
		do_wait: "Vous devez attendre 8 minutes à la porte et essayer deux fois de joindre le client.",
		do_show: "Il manque la preuve de livraison. La page la demande maintenant.",
		do_pin: "Le code PIN était faux. Redemandez-le au client.",
		do_support: "C’était il y a trop longtemps. Contactez notre assistance au sujet de {number}.",
		send_again: "Renvoyer",
		ok: "OK",
		day: "Jour",
		week: "Semaine",
		earlier: "Précédent",
		later: "Suivant",
		next_payout: "Prochain versement",
		cash_in_hand: "Espèces que vous avez",
		cash_detail: "C’est déduit de votre prochain versement.",
		you_owe: "Vous avez plus d’espèces que de gains. Versez {amount} au prochain décompte.",
		nothing_earned: "Aucune livraison sur cette période",
		nothing_earned_detail: "Vos gains apparaissent ici peu après chaque livraison.",
		save_table: "Télécharger en CSV",
		part_delivery_base: "Livraisons",
		part_distance: "Distance",
		part_tip: "Pourboires",
		part_call_out: "Trajets sans livraison",
		part_other: "Autres",
		row_payout: "Versement",
		row_order: "Commande {number}",
		row_other: "Correction",
		no_messages: "Aucun message",
		no_messages_detail: "Vous trouverez ici pourboires, versements et changements de vos livraisons.",
		news_approved: "Votre candidature est acceptée. Vous pouvez livrer.",
		news_banned: "Votre compte est bloqué. Contactez notre assistance.",
		news_unbanned: "Vous pouvez de nouveau livrer.",
		news_measured: "Votre note de qualité change ce que vous pouvez faire. Voir les détails dans « Compte ».",
		news_disposed: "Vous n’avez pas à rapporter le repas de {number}. La livraison est terminée.",
		news_lost: "Notre assistance a clôturé {number}.",
		news_resumed: "{number} continue : livrez-la à la porte.",
		news_unassigned: "{number} ne vous est plus attribuée.",
		news_withdrawn: "L’offre pour {number} a été retirée.",
		news_joined: "{number} a été ajoutée. Récupérez-la avec {other}.",
		news_swapped: "Récupérez {number} au lieu de {other}, au même restaurant.",
		news_tipped: "{amount} de pourboire pour {number}",
		news_delayed: "{number} sera prête à {time}.",
		news_ready: "{number} est prête.",
		news_paid_out: "{amount} sont en route vers votre banque.",
		quality: "Votre note de qualité",
		quality_detail: "Sur 1 000 points, pour les {count} derniers jours. Les offres refusées ne comptent pas.",
		quality_none: "Votre note apparaît après 20 livraisons.",
		lost_failed: "Livraisons échouées de votre fait",
		lost_given_back: "Livraisons rendues",
		lost_late: "Retards à la porte",
		lost_stars: "Notes",
		lost_other: "Autres",
		points: "−{count}",
		measure_warn: "Ceci est un avertissement.",
		measure_limit: "Vous recevez une livraison à la fois.",
		measure_pause: "Vous ne recevez pas d’offres en ce moment.",
		measure_hide: "Vous ne recevez pas d’offres en ce moment.",
		measure_until: "Jusqu’à {time}",
		auto_accept: "Ajouter des commandes sans me demander",
		auto_accept_detail: "Au restaurant où vous allez, nous pouvons ajouter une commande ou échanger la vôtre contre une autre. L’application vous prévient aussitôt.",
		reach_me: "Quand l’application est fermée, prévenez-moi par",
		sms: "SMS",
		email: "E-mail",
		look: "Affichage",
		look_auto: "Selon le téléphone",
		look_light: "Clair, pour le soleil",
		look_dark: "Sombre",
		log_out_everywhere: "Se déconnecter de tous les appareils",
		saved: "Enregistré"
	},
	pt: {
		app: "Estafeta",
		shift: "Turno",
		pay: "Ganhos",
		messages: "Mensagens",
		me: "Conta",
		menu: "Menu",
		steps_wait: {
			one: "Uma atualização por enviar",
			other: "{count} atualizações por enviar"
		},
		steps_wait_login: "As suas atualizações estão guardadas neste telemóvel. Inicie sessão para as enviar.",
		nothing_kept: "Este navegador não consegue guardar dados no telemóvel. Feche a janela privada e abra a página numa normal.",
		welcome: "Faça entregas em {city}",
		promise_pay: "Vê o pagamento e a distância antes de aceitar.",
		promise_no: "Pode recusar ofertas sem qualquer prejuízo.",
		promise_offline: "A aplicação também funciona sem ligação.",
		apply: "Ser estafeta",
		apply_detail: "Analisamos cada candidatura. Pode começar assim que for aprovado.",
		send_application: "Enviar a candidatura",
		has_account: "Tenho conta",
		phone_or_mail: "Telemóvel ou e-mail",
		vehicle: "Como faz as entregas?",
		foot: "A pé",
		bicycle: "Bicicleta",
		scooter: "Mota",
		car: "Carro",
		in_review: "Estamos a analisar a sua candidatura",
		in_review_detail: "Esta página é atualizada assim que puder começar.",
		on_shift: "De serviço",
		off_shift: "Fora de serviço",
		on_detail: "Recebe ofertas neste telemóvel",
		off_detail: "Ligue para receber ofertas",
		starting: "A começar o turno",
		ending: "A terminar o turno",
		waiting: "À espera de ofertas",
		today: "Hoje",
		deliveries: {
			one: "Uma entrega",
			other: "{count} entregas"
		},
		you_are_here: "Está aqui",
		stays_on: "O ecrã fica ligado, porque a sua localização só é partilhada enquanto esta página estiver aberta.",
		goes_dark: "Ajuste o telemóvel para o ecrã não se apagar. Com o ecrã apagado não recebemos a sua localização e não recebe ofertas.",
		is_silent: "Toque uma vez no ecrã para ativar o som das ofertas.",
		place_denied: "O acesso à localização está desativado",
		place_denied_detail: "Permita a localização a esta página nas definições do navegador. Sem ela não recebe ofertas.",
		place_lost: "O seu telemóvel não encontra a localização",
		place_lost_detail: "Vá para o exterior, onde o sinal é melhor. Depois volta a receber ofertas.",
		place_outside: "Está fora de {city}",
		place_outside_detail: "Volta a receber ofertas quando regressar.",
		wait_near: "Esperam-se encomendas perto de {name}",
		wait_near_detail: "Aí deverá receber uma oferta mais cedo. Não tem de ir.",
		new_delivery: "Nova entrega",
		in_all: "{distance} no total",
		ready_at: "Pronto às {time}",
		ready: "Pronto",
		kitchen: "Restaurante",
		customer: "Cliente",
		from_here: "a {distance} daqui",
		further: "mais {distance}",
		you_carry_one: "Já tem outra entrega",
		same_kitchen: "O mesmo restaurante que {numbers}",
		you_carry_some: "Já tem outras {count} entregas",
		take: "Aceitar",
		decline: "Recusar",
		offer_heard: "Nova entrega: {pay}, {distance}",
		offer_gone: "Esta entrega já não está disponível",
		pick_up: "Recolher",
		at_kitchen: "Estou no restaurante",
		ask_for: "Pergunte por",
		check_bag: "Está tudo no saco?",
		has_food: "Tenho a comida",
		ask_kitchen_number: "Peça o código ao restaurante",
		ask_kitchen_number_detail: "A comida ainda não está marcada como pronta. Com o código de quatro algarismos pode levá-la na mesma.",
		is_ready_there: "O restaurante marcou-a como pronta",
		kitchen_number: "Código do restaurante",
		bring_to: "Entregar a",
		expected: "Previsto {span}",
		at_door: "Estou à porta",
		navigate: "Navegar",
		next_turn: "Próxima viragem",
		speak_turns: "Ler as indicações em voz alta",
		off_route: "Saiu do percurso.",
		straight_line: "O mapa mostra uma linha reta, não o caminho.",
		later_stops: "Paragens seguintes",
		visit_pickup: "Recolher {number}",
		visit_drop: "Entregar {number}",
		visit_back: "Devolver {number}",
		call: "Ligar",
		problem: "Problema",
		nobody_opens: "Ninguém abre",
		hand_over: "Entregue a comida",
		delivered: "Entregue",
		was_delivered: "{number} está entregue",
		take_cash: "Receba {amount} em dinheiro",
		take_cash_detail: "É descontado no seu próximo pagamento.",
		has_cash: "Tenho o dinheiro",
		check_age: "Confirme a idade do cliente",
		check_age_detail: "Esta encomenda contém algo só para adultos. Verifique um documento de identificação antes de entregar.",
		is_old_enough: "É maior de idade",
		is_too_young: "Menor ou sem documento",
		ask_pin: "Peça o PIN",
		ask_pin_detail: "O cliente tem um PIN de quatro algarismos na aplicação.",
		let_sign: "Peça ao cliente que assine aqui",
		sign_field: "Assinatura",
		clear: "Limpar",
		take_photo: "Tire uma fotografia",
		photo_at_door: "Deixe a comida à porta e tire-lhe uma fotografia.",
		photo_far: "O seu telemóvel está longe desta morada. Tire uma fotografia como prova da entrega.",
		photo_for_support: "O PIN falhou cinco vezes. Tire uma fotografia da comida à porta: o nosso apoio conclui então a entrega.",
		send_photo: "Enviar a fotografia",
		with_support: "O nosso apoio está a verificar",
		with_support_detail: "Depois, esta entrega termina automaticamente. Não precisa de esperar aqui.",
		try_twice: "Toque, bata ou telefone, pelo menos duas vezes",
		tried: "Já tentei",
		tried_at: "Tentativas: {times}",
		wait_until: "Espere à porta até às {time}",
		what_then: "O que acontece depois",
		paid_and_back: "O percurso é-lhe pago. Devolva a comida a {kitchen}.",
		nobody_came: "Ninguém apareceu",
		not_yet: "Possível após duas tentativas e 8 minutos à porta.",
		what_is_wrong: "O que se passa?",
		report: "Comunicar",
		refused: "O cliente recusa a encomenda",
		wrong_address: "A morada está errada",
		unsafe: "Não me sinto seguro aqui",
		damaged: "A comida está danificada",
		lost: "A comida perdeu-se",
		accident: "Tive um acidente",
		vehicle_broken: "O meu veículo avariou",
		then_unsafe: "Vá primeiro para um lugar seguro. A deslocação é-lhe paga e o nosso apoio é avisado de imediato.",
		then_accident: "Há feridos? Ligue primeiro para o 112. O nosso apoio é avisado de imediato.",
		then_unpaid: "O nosso apoio é avisado de imediato. Esta entrega não lhe é paga.",
		call_emergency: "Ligar para o 112",
		give_back: "Devolver a entrega",
		give_back_detail: "Procuramos outro estafeta. Isto baixa a sua pontuação de qualidade, a não ser que o restaurante o faça esperar.",
		bring_back: "Devolver a comida",
		bring_back_detail: "O nosso apoio foi avisado. Se decidir de outra forma, esta página é atualizada automaticamente.",
		riding_back: "Estou a caminho de volta",
		has_given_back: "Já devolvi a comida",
		ask_return_number: "O restaurante dá-lhe um código de quatro algarismos quando tiver a comida de volta.",
		step_at_store: "«No restaurante» não foi aceite",
		step_picked_up: "«Tenho a comida» não foi aceite",
		step_at_door: "«À porta» não foi aceite",
		step_delivered: "«Entregue» não foi aceite",
		step_failed: "O seu aviso não foi aceite",
		step_returning: "«A caminho de volta» não foi aceite",
		step_returned: "«Já devolvi a comida» não foi aceite",
		step_dropped: "Não foi possível devolver a entrega",
		step_picture: "Não foi possível enviar a fotografia",
		step_attempt: "Uma tentativa de chamar o cliente não foi aceite",
		do_bring_back: "Outro estafeta tem agora esta entrega. Se ainda tem a comida, devolva-a ao restaurante.",
		do_ask_kitchen: "O restaurante não tinha marcado a comida como pronta. Peça-lhe que o faça e envie de novo.",
		do_wait: "Tem de esperar 8 minutos à porta e tentar chamar o cliente duas vezes.",
		do_show: "Falta a prova de entrega. A página pede-a agora.",
		do_pin: "O PIN estava errado. Peça-o outra vez ao cliente.",
		do_support: "Isto foi há demasiado tempo. Contacte o nosso apoio sobre {number}.",
		send_again: "Enviar de novo",
		ok: "OK",
		day: "Dia",
		week: "Semana",
		earlier: "Anterior",
		later: "Seguinte",
		next_payout: "Próximo pagamento",
		cash_in_hand: "Dinheiro que tem consigo",
		cash_detail: "É descontado no seu próximo pagamento.",
		you_owe: "Tem mais dinheiro do que ganhou. Entregue {amount} no próximo acerto de contas.",
		nothing_earned: "Nenhuma entrega neste período",
		nothing_earned_detail: "O que ganha aparece aqui pouco depois de cada entrega.",
		save_table: "Descarregar CSV",
		part_delivery_base: "Entregas",
		part_distance: "Distância",
		part_tip: "Gorjetas",
		part_call_out: "Viagens sem entrega",
		part_other: "Outros",
		row_payout: "Pagamento",
		row_order: "Encomenda {number}",
		row_other: "Correção",
		no_messages: "Sem mensagens",
		no_messages_detail: "Aqui vê gorjetas, pagamentos e alterações às suas entregas.",
		news_approved: "A sua candidatura foi aprovada. Já pode começar.",
		news_banned: "A sua conta está bloqueada. Contacte o nosso apoio.",
		news_unbanned: "Pode voltar a fazer entregas.",
		news_measured: "A sua pontuação de qualidade altera o que pode fazer. Veja os detalhes em «Conta».",
		news_disposed: "Não tem de devolver a comida de {number}. A entrega terminou.",
		news_lost: "O nosso apoio encerrou {number}.",
		news_resumed: "{number} continua: leve-a à porta.",
		news_unassigned: "{number} já não lhe está atribuída.",
		news_withdrawn: "A oferta de {number} foi retirada.",
		news_joined: "{number} foi acrescentada. Recolha-a juntamente com {other}.",
		news_swapped: "Recolha {number} em vez de {other}, no mesmo restaurante.",
		news_tipped: "{amount} de gorjeta por {number}",
		news_delayed: "{number} fica pronta às {time}.",
		news_ready: "{number} está pronta.",
		news_paid_out: "{amount} vão a caminho do seu banco.",
		quality: "A sua pontuação de qualidade",
		quality_detail: "De 1.000 pontos, nos últimos {count} dias. As ofertas recusadas não contam.",
		quality_none: "A sua pontuação aparece depois de 20 entregas.",
		lost_failed: "Entregas falhadas por sua causa",
		lost_given_back: "Entregas que devolveu",
		lost_late: "Atrasos à porta",
		lost_stars: "Avaliações",
		lost_other: "Outros",
		points: "−{count}",
		measure_warn: "Isto é um aviso.",
		measure_limit: "Recebe uma entrega de cada vez.",
		measure_pause: "De momento não recebe ofertas.",
		measure_hide: "De momento não recebe ofertas.",
		measure_until: "Até {time}",
		auto_accept: "Acrescentar encomendas sem perguntar",
		auto_accept_detail: "No restaurante para onde vai, podemos acrescentar uma encomenda ou trocar a sua por outra. A aplicação avisa de imediato.",
		reach_me: "Com a aplicação fechada, avisem-me por",
		sms: "SMS",
		email: "E-mail",
		look: "Ecrã",
		look_auto: "Segundo o telemóvel",
		look_light: "Claro, para o sol",
		look_dark: "Escuro",
		log_out_everywhere: "Terminar sessão em todos os dispositivos",
		saved: "Guardado"
	}
});
// src/core/texts/shared/index.ts
var shared = speak$1({
	de: {
		back: "Zurück",
		close: "Schließen",
		cancel: "Abbrechen",
		try_again: "Noch einmal versuchen",
		loading: "Wird geladen",
		sending: "Wird gesendet",
		main_menu: "Hauptmenü",
		to_content: "Zum Inhalt",
		connecting: "Verbindung wird gesucht",
		offline: "Sie sind offline",
		as_of: "Stand: {ago}",
		new_version: "Eine neue Version ist verfügbar.",
		load_version: "Aktualisieren",
		page_unknown: "Seite nicht gefunden",
		to_start: "Zur Startseite",
		language: "Sprache",
		log_out: "Abmelden",
		log_in: "Anmelden",
		login_ended: "Sie wurden abgemeldet. Melden Sie sich wieder an, um fortzufahren. Ihre Eingaben bleiben erhalten.",
		have_account: "Ich habe ein Konto",
		new_here: "Konto erstellen",
		contact: "Handynummer oder E-Mail",
		your_name: "Ihr Name",
		password: "Passwort",
		send_code: "Code senden",
		code: "Sechsstelliger Code, gesendet an {contact}",
		code_hint: "Kein Code? Prüfen Sie die Nummer oder E-Mail-Adresse und ob Sie ein Konto haben.",
		other_contact: "Andere Nummer oder E-Mail verwenden",
		with_password: "Mit Passwort anmelden",
		with_code: "Mit Code statt Passwort",
		one_more: "Eins hinzufügen: {name}",
		one_less: "Eins entfernen: {name}",
		optional: "optional",
		rated: {
			one: "{stars} von 5 Sternen, eine Bewertung",
			other: "{stars} von 5 Sternen, {count} Bewertungen"
		},
		stars: {
			one: "Ein Stern",
			other: "{count} Sterne"
		},
		add_photo: "Foto hinzufügen",
		other_photo: "Anderes Foto",
		remove_photo: "Foto entfernen",
		photo_unreadable: "Dieses Foto lässt sich nicht öffnen. Wählen Sie ein anderes.",
		delete_digit: "Letzte Ziffer löschen",
		digits_entered: {
			one: "Eine von {length} Ziffern",
			other: "{count} von {length} Ziffern"
		},
		zoom_in: "Vergrößern",
		zoom_out: "Verkleinern",
		map_keys: "Karte: mit den Pfeiltasten verschieben, mit + und − zoomen"
	},
	en: {
		back: "Back",
		close: "Close",
		cancel: "Cancel",
		try_again: "Try again",
		loading: "Loading",
		sending: "Sending",
		main_menu: "Main menu",
		to_content: "Skip to content",
		connecting: "Connecting",
		offline: "You are offline",
		as_of: "Last updated {ago}",
		new_version: "A new version is available.",
		load_version: "Update",
		page_unknown: "Page not found",
		to_start: "Go to the start page",
		language: "Language",
		log_out: "Log out",
		log_in: "Log in",
		login_ended: "You have been logged out. Log in again to continue. What you have entered is still here.",
		have_account: "I have an account",
		new_here: "Create an account",
		contact: "Mobile number or e-mail",
		your_name: "Your name",
		password: "Password",
		send_code: "Send code",
		code: "Six-digit code sent to {contact}",
		code_hint: "No code? Check the number or e-mail address, and whether you have an account.",
		other_contact: "Use another number or e-mail",
		with_password: "Use a password",
		with_code: "Use a code instead",
		one_more: "Add one: {name}",
		one_less: "Remove one: {name}",
		optional: "optional",
		rated: {
			one: "{stars} of 5 stars, one rating",
			other: "{stars} of 5 stars, {count} ratings"
		},
		stars: {
			one: "One star",
			other: "{count} stars"
		},
		add_photo: "Add a photo",
		other_photo: "Take another photo",
		remove_photo: "Remove the photo",
		photo_unreadable: "This photo cannot be opened. Choose another one.",
		delete_digit: "Delete the last digit",
		digits_entered: {
			one: "One of {length} digits",
			other: "{count} of {length} digits"
		},
		zoom_in: "Zoom in",
		zoom_out: "Zoom out",
		map_keys: "Map: move it with the arrow keys, zoom with + and −"
	},
	es: {
		back: "Atrás",
		close: "Cerrar",
		cancel: "Cancelar",
		try_again: "Reintentar",
		loading: "Cargando",
		sending: "Enviando",
		main_menu: "Menú principal",
		to_content: "Ir al contenido",
		connecting: "Conectando",
		offline: "Sin conexión",
		as_of: "Datos de {ago}",
		new_version: "Hay una nueva versión disponible.",
		load_version: "Actualizar",
		page_unknown: "Página no encontrada",
		to_start: "Ir a la página de inicio",
		language: "Idioma",
		log_out: "Cerrar sesión",
		log_in: "Iniciar sesión",
		login_ended: "Su sesión ha caducado. Vuelva a iniciarla para continuar. Lo que ha escrito se conserva.",
		have_account: "Tengo cuenta",
		new_here: "Crear una cuenta",
		contact: "Móvil o correo electrónico",
		your_name: "Su nombre",
		password: "Contraseña",
		send_code: "Enviar código",
		code: "Código de seis cifras enviado a {contact}",
		code_hint: "¿No ha recibido el código? Compruebe el número o el correo y si tiene cuenta.",
		other_contact: "Usar otro número o correo",
		with_password: "Usar contraseña",
		with_code: "Usar un código",
		one_more: "Añadir uno: {name}",
		one_less: "Quitar uno: {name}",
		optional: "opcional",
		rated: {
			one: "{stars} de 5 estrellas, una valoración",
			other: "{stars} de 5 estrellas, {count} valoraciones"
		},
		stars: {
			one: "Una estrella",
			other: "{count} estrellas"
		},
		add_photo: "Añadir una foto",
		other_photo: "Otra foto",
		remove_photo: "Quitar la foto",
		photo_unreadable: "No se puede abrir esta foto. Elija otra.",
		delete_digit: "Borrar la última cifra",
		digits_entered: {
			one: "Una de {length} cifras",
			other: "{count} de {length} cifras"
		},
		zoom_in: "Acercar",
		zoom_out: "Alejar",
		map_keys: "Mapa: muévalo con las flechas y amplíe con + y −"
	},
	fr: {
		back: "Retour",
		close: "Fermer",
		cancel: "Annuler",
		try_again: "Réessayer",
		loading: "Chargement",
		sending: "Envoi en cours",
		main_menu: "Menu principal",
		to_content: "Aller au contenu",
		connecting: "Connexion en cours",
		offline: "Vous êtes hors ligne",
		as_of: "Données d’{ago}",
		new_version: "Une nouvelle version est disponible.",
		load_version: "Mettre à jour",
		page_unknown: "Page introuvable",
		to_start: "Aller à l’accueil",
		language: "Langue",
		log_out: "Se déconnecter",
		log_in: "Se connecter",
		login_ended: "Votre session a expiré. Reconnectez-vous pour continuer. Votre saisie est conservée.",
		have_account: "J’ai un compte",
		new_here: "Créer un compte",
		contact: "Mobile ou e-mail",
		your_name: "Votre nom",
		password: "Mot de passe",
		send_code: "Envoyer un code",
		code: "Code à six chiffres envoyé à {contact}",
		code_hint: "Pas de code ? Vérifiez le numéro ou l’e-mail, et si vous avez un compte.",
		other_contact: "Utiliser un autre numéro ou e-mail",
		with_password: "Utiliser un mot de passe",
		with_code: "Utiliser un code",
		one_more: "En ajouter un : {name}",
		one_less: "En retirer un : {name}",
		optional: "facultatif",
		rated: {
			one: "{stars} étoiles sur 5, un avis",
			other: "{stars} étoiles sur 5, {count} avis"
		},
		stars: {
			one: "Une étoile",
			other: "{count} étoiles"
		},
		add_photo: "Ajouter une photo",
		other_photo: "Une autre photo",
		remove_photo: "Retirer la photo",
		photo_unreadable: "Impossible d’ouvrir cette photo. Choisissez-en une autre.",
		delete_digit: "Effacer le dernier chiffre",
		digits_entered: {
			one: "Un chiffre sur {length}",
			other: "{count} chiffres sur {length}"
		},
		zoom_in: "Zoomer",
		zoom_out: "Dézoomer",
		map_keys: "Carte : déplacez-la avec les flèches, zoomez avec + et −"
	},
	pt: {
		back: "Voltar",
		close: "Fechar",
		cancel: "Cancelar",
		try_again: "Tentar novamente",
		loading: "A carregar",
		sending: "A enviar",
		main_menu: "Menu principal",
		to_content: "Ir para o conteúdo",
		connecting: "A ligar",
		offline: "Sem ligação",
		as_of: "Dados de {ago}",
		new_version: "Está disponível uma nova versão.",
		load_version: "Atualizar",
		page_unknown: "Página não encontrada",
		to_start: "Ir para a página inicial",
		language: "Idioma",
		log_out: "Terminar sessão",
		log_in: "Iniciar sessão",
		login_ended: "A sua sessão expirou. Inicie-a novamente para continuar. O que escreveu mantém-se.",
		have_account: "Tenho conta",
		new_here: "Criar conta",
		contact: "Telemóvel ou e-mail",
		your_name: "O seu nome",
		password: "Palavra-passe",
		send_code: "Enviar código",
		code: "Código de seis algarismos enviado para {contact}",
		code_hint: "Não recebeu o código? Verifique o número ou o e-mail e se tem conta.",
		other_contact: "Usar outro número ou e-mail",
		with_password: "Usar palavra-passe",
		with_code: "Usar um código",
		one_more: "Adicionar um: {name}",
		one_less: "Retirar um: {name}",
		optional: "opcional",
		rated: {
			one: "{stars} de 5 estrelas, uma avaliação",
			other: "{stars} de 5 estrelas, {count} avaliações"
		},
		stars: {
			one: "Uma estrela",
			other: "{count} estrelas"
		},
		add_photo: "Adicionar uma foto",
		other_photo: "Outra foto",
		remove_photo: "Remover a foto",
		photo_unreadable: "Não é possível abrir esta foto. Escolha outra.",
		delete_digit: "Apagar o último algarismo",
		digits_entered: {
			one: "Um de {length} algarismos",
			other: "{count} de {length} algarismos"
		},
		zoom_in: "Aproximar",
		zoom_out: "Afastar",
		map_keys: "Mapa: mova com as setas, amplie com + e −"
	}
});
// src/map/tiles.ts
var UNITS = 4096;
var MOST_TILES = 96;
var Ground = class {
	attribution;
	#source;
	#tiles = new Map();
	#listeners = new Set();
	constructor(source) {
		this.#source = source;
		this.attribution = source.attribution;
	}
	listen(onTile, signal) {
		this.#listeners.add(onTile);
		signal.addEventListener("abort", () => this.#listeners.delete(onTile));
	}
	levelAt(zoom) {
		const { levels } = this.#source;
		return levels.findLast((level) => level <= zoom + .5) ?? levels[0] ?? 0;
	}
	at(level, x, y, ask = true) {
		const key = `${level}/${x}/${y}`;
		const tile = this.#tiles.get(key);
		if (tile === void 0 && ask) this.#load(key, level, x, y);
		if (tile === void 0 || tile === "loading") return void 0;
		this.#tiles.delete(key);
		this.#tiles.set(key, tile);
		return tile;
	}
	coarser(level, x, y) {
		for (const coarse of this.#source.levels.filter((one) => one < level).reverse()) {
			const by = 2 ** (level - coarse);
			const tile = this.at(coarse, Math.floor(x / by), Math.floor(y / by), false);
			if (tile) return {
				tile,
				by
			};
		}
	}
	async #load(key, level, x, y) {
		this.#tiles.set(key, "loading");
		try {
			this.#tiles.set(key, read$2(await this.#source.load(level, x, y) ?? {}));
			const [oldest] = this.#tiles.keys();
			if (this.#tiles.size > MOST_TILES && oldest) this.#tiles.delete(oldest);
		} catch {
			this.#tiles.delete(key);
		}
		for (const onTile of this.#listeners) onTile();
	}
};
var read$2 = ({ l: labels = [], ...paths }) => {
	const shapes = Object.entries(paths).map(([kind, path]) => [kind, new Path2D(path)]);
	return {
		shapes: Object.fromEntries(shapes),
		labels
	};
};
var ground = y$1();
// src/start/city.ts
var known$1 = new Content("city");
var city = () => known$1;
var read$1 = () => answer("GET /v1/city");
var loadCity = () => city().load(read$1);
var followCity = () => {
	const named = new URLSearchParams(location.search).get("city");
	if (named) knowNodes([], named);
	lacksRegion.value = true;
	x(() => {
		const { value } = city();
		if (!value) return;
		knowNodes(value.nodes, value.slug);
		setRegion(value.time_zone, value.country ?? void 0, value.currency, value.decimals);
		findLanguage(value.language);
		follow$1(value.map ?? void 0);
	});
	return city().loadUntilAnswered(read$1);
};
var hash;
var follow$1 = (map) => {
	if (map?.hash === hash) return;
	hash = map?.hash;
	const load = (level, x, y) => loadFile(`/map/${hash}/${level}/${x}/${y}.json`);
	ground.value = map && new Ground({
		...map,
		load
	});
};
// node_modules/preact/jsx-runtime/dist/jsxRuntime.mjs
var f = Symbol.for("pv");
var o = 0;
function a(t, e, n, u, a, i) {
	e || (e = {});
	var c, l, p = e;
	if ("ref" in p && "function" != typeof t) for (l in p = {}, e) "ref" == l ? c = e[l] : p[l] = e[l];
	var s = {
		type: t,
		props: p,
		key: n,
		ref: c,
		__k: null,
		__: null,
		__b: 0,
		__e: null,
		__c: null,
		constructor: f,
		__v: --o,
		__i: -1,
		__u: 0
	};
	return (a || i) && (s.__source = a, s.__self = i), n$1.vnode && n$1.vnode(s), s;
}
// src/ui/icon.tsx
var LINES = {
	add: "M12 5v14M5 12h14",
	alert: "M12 4 21 20H3zM12 10v4.5M12 17.3v.01",
	back: "M14.5 5.5 8 12l6.5 6.5",
	bag: "M5.5 8h13l1 12.500h-15zM8.8 10.500V7a3.2 3.2 0 0 1 6.4 0v3.5",
	bell: "M6 16.500V11a6 6 0 0 1 12 0v5.500l1.5 1.800h-15zM10 21h4",
	bike: "M5.5 18.500a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7M18.5 18.500a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7M5.5 15l4-6h6l3 6M9.5 9l3.5 6M15.5 9l-1-3H12",
	camera: "M4 8h3.500L9 5.500h6L16.5 8H20v11H4zM12 16.500a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7",
	card: "M3.5 6h17v12.500h-17zM3.5 10h17M7 15h3.5",
	chart: "M4 20h16M7 16.500v-5M12 16.500V6M17 16.500V9.5",
	check: "M5 12.800l4.5 4.400L19 7.2",
	city: "M4 20.500V9.500h6v11M10 20.500V4h8v16.500M3 20.500h18M13 8h2M13 12h2M13 16h2",
	clock: "M12 3.800a8.2 8.2 0 1 0 0 16.4 8.2 8.2 0 0 0 0-16.400M12 7.800v4.400l3 1.9",
	close: "M6 6l12 12M18 6L6 18",
	down: "M5.5 9.5 12 16l6.5-6.5",
	edit: "M5 19l.8-4L15.5 5.300l3.2 3.200L9 18.200zM13.5 7.300l3.2 3.2",
	erase: "M9 5.5h11.5v13H9L3.5 12zM11.8 9.5l5 5M16.8 9.5l-5 5",
	flame: "M12 3.500c.5 3.5 5.5 5.5 5.5 10.500a5.5 5.5 0 0 1-11 0c0-2.5 1.5-4 2.5-5 .3 1.5 1 2.3 1.8 2.500C10.5 9 11 6 12 3.5",
	heart: "M12 20s-8-5-8-11a4.5 4.5 0 0 1 8-2.800A4.5 4.5 0 0 1 20 9c0 6-8 11-8 11",
	help: "M12 3.800a8.2 8.2 0 1 0 0 16.4 8.2 8.2 0 0 0 0-16.400M9.6 9.600a2.5 2.5 0 1 1 3.5 2.300c-.8.3-1.1.8-1.1 1.700M12 16.600v.01",
	home: "M3.5 11.5 12 4l8.5 7.500M6 9.800v10.200h12V9.8",
	less: "M5 12h14",
	dislike: "M17 13V4h3v9zM17 13l-4 7c-1.6 0-2.4-1-2-2.600l.7-3.400H6a2 2 0 0 1-2-2.400l1.3-6A2 2 0 0 1 7.300 4H17",
	like: "M7 11v9H4v-9zM7 11l4-7c1.6 0 2.4 1 2 2.600l-.7 3.400H18a2 2 0 0 1 2 2.400l-1.3 6a2 2 0 0 1-2 1.600H7",
	list: "M8.5 6.500H20M8.5 12H20M8.5 17.500H20M4 6.500h.01M4 12h.01M4 17.500h.01",
	lock: "M6 11h12v9.500H6zM8.5 11V8a3.5 3.5 0 0 1 7 0v3",
	map: "M3.5 6.5 9 4l6 2.500L20.5 4v13.500L15 20l-6-2.500L3.5 20zM9 4v13.500M15 6.500V20",
	next: "M9.5 5.5 16 12l-6.5 6.5",
	note: "M5 4h14v12l-4.5 4.500H5zM14.5 20.500V16H19M8.5 8.500h7M8.5 12h5",
	pause: "M8.5 5.500v13M15.5 5.500v13",
	people: "M9 11.500A3.5 3.5 0 1 0 9 4.500a3.5 3.5 0 0 0 0 7M3 20c0-3.5 2.5-5.5 6-5.500s6 2 6 5.500M15.5 4.800a3.5 3.5 0 0 1 0 6.400M17.5 14.800c2.2.7 3.5 2.5 3.5 5.2",
	person: "M12 11.800a3.9 3.9 0 1 0 0-7.8 3.9 3.9 0 0 0 0 7.800M4.8 20.500c0-4 3-6 7.2-6s7.2 2 7.2 6",
	phone: "M5 4h4l1.5 4.5-2 1.500a11 11 0 0 0 5.5 5.500l1.5-2L20 15v4a1 1 0 0 1-1 1A15 15 0 0 1 4 5a1 1 0 0 1 1-1",
	place: "M12 21s7-6.5 7-12A7 7 0 0 0 5 9c0 5.5 7 12 7 12M12 11.500a2.5 2.5 0 1 0 0-5 2.5 2.5 0 0 0 0 5",
	play: "M8 5l11 7-11 7z",
	pot: "M4 10h16M5.5 10v7a3 3 0 0 0 3 3h7a3 3 0 0 0 3-3v-7M9 6.500c0-1 1-1 1-2.500M13 6.500c0-1 1-1 1-2.5",
	print: "M7 9V4h10v5M7 17H4v-6.500A1.5 1.5 0 0 1 5.5 9h13a1.5 1.5 0 0 1 1.5 1.500V17h-3M7 14h10v6H7z",
	receipt: "M6 3.500h12v17l-2-1.5-2 1.5-2-1.5-2 1.5-2-1.5-2 1.500zM9 8h6M9 12h6",
	search: "M11 4a7 7 0 1 0 0 14 7 7 0 0 0 0-14M20 20l-4-4",
	settings: "M4 7h9M17 7h3M15 9.200a2.2 2.2 0 1 0 0-4.4 2.2 2.2 0 0 0 0 4.400M4 17h3M11 17h9M9 19.200a2.2 2.2 0 1 0 0-4.4 2.2 2.2 0 0 0 0 4.4",
	shield: "M12 3.500l7.5 2.800v5.200c0 4.7-3 7.7-7.5 9.3-4.5-1.6-7.5-4.6-7.5-9.300V6.300z",
	sound: "M4 9.500h3.500L12 5.500v13l-4.500-4H4zM15.500 9a4 4 0 0 1 0 6M18 6a8 8 0 0 1 0 12",
	star: "M12 3.800l2.6 5.3 5.8.8-4.2 4.1 1 5.8-5.2-2.7-5.2 2.7 1-5.8-4.2-4.1 5.8-.8z",
	sun: "M12 8a4 4 0 1 0 0 8 4 4 0 0 0 0-8M12 2.800v1.900M12 19.300v1.900M2.8 12h1.900M19.3 12h1.900M5.5 5.500l1.3 1.300M17.2 17.200l1.3 1.300M5.5 18.500l1.3-1.300M17.2 6.800l1.3-1.300",
	turn: "M19.5 12a7.5 7.5 0 1 1-2.3-5.400M19.5 4v4.500H15",
	up: "M5.5 14.5 12 8l6.5 6.5",
	way: "M12 3.500l6.5 16L12 16l-6.5 3.500z",
	wifi_off: "M4 4l16 16M8.5 13.300a5 5 0 0 1 3-1.300M5 9.800c1-.9 2.1-1.6 3.3-2M12 7c2.7 0 5 1 7 2.800M15 12.900l.5.400M12 17.500v.01"
};
var Icon = ({ name, filled }) => a("svg", {
	class: filled ? "icon filled" : "icon",
	viewBox: "0 0 24 24",
	"aria-hidden": "true",
	children: a("path", { d: LINES[name] })
});
// src/ui/button.tsx
var classOf = ({ kind = "plain", large, wide, icon, children }) => [
	"button",
	kind,
	large && "large",
	wide && "wide",
	icon && children === void 0 && "round"
].filter(Boolean).join(" ");
var Button = (props) => {
	const isBusy = useSignal(false);
	const press = async () => {
		if (isBusy.value || props.disabled) return;
		const done = props.onPress();
		if (!(done instanceof Promise)) return;
		isBusy.value = true;
		try {
			await done;
		} finally {
			isBusy.value = false;
		}
	};
	return a("button", {
		type: "button",
		class: classOf(props),
		disabled: props.disabled,
		"aria-disabled": isBusy.value || void 0,
		"aria-pressed": props.pressed,
		"aria-label": props.label,
		onClick: press,
		children: [isBusy.value ? a(Busy, {}) : props.icon && a(Icon, { name: props.icon }), props.children]
	});
};
var Busy = () => a("span", {
	class: "busy",
	role: "status",
	children: a("span", {
		class: "heard",
		children: shared("sending")
	})
});
var Submit = (props) => a("button", {
	type: "submit",
	class: classOf({
		kind: "main",
		...props
	}),
	disabled: props.disabled,
	"aria-disabled": props.busy || void 0,
	children: [props.busy ? a(Busy, {}) : props.icon && a(Icon, { name: props.icon }), props.children]
});
var ButtonLink = (props) => a("a", {
	class: classOf(props),
	href: props.href,
	"aria-label": props.label,
	children: [props.icon && a(Icon, { name: props.icon }), props.children]
});
// src/ui/empty.tsx
var Empty = ({ icon, title, children, action }) => a("div", {
	class: "empty",
	children: [
		a("span", {
			class: "sign",
			children: a(Icon, { name: icon })
		}),
		a("h2", { children: title }),
		children && a("p", {
			class: "soft",
			children
		}),
		action
	]
});
// src/start/lost.tsx
var Lost = ({ start }) => a(Empty, {
	icon: "map",
	title: shared("page_unknown"),
	action: a(ButtonLink, {
		href: start,
		children: shared("to_start")
	})
});
// src/start/version.ts
var LOOK_MS$1 = 36e5;
var waiting = y$1();
O(() => waiting.value !== void 0);
var keepApp = async (path) => {
	const workers = navigator.serviceWorker;
	if (!workers) return;
	const hadOne = workers.controller !== null;
	workers.addEventListener("controllerchange", () => hadOne && location.reload());
	const registration = await workers.register(addressOfWorker(`${path}sw.js`), { scope: path });
	if (hadOne) registration.waiting?.postMessage("change over");
	registration.addEventListener("updatefound", () => {
		const worker = registration.installing;
		worker?.addEventListener("statechange", () => {
			if (worker.state === "installed" && hadOne) waiting.value = worker;
		});
	});
	setInterval(() => registration.update().catch(() => void 0), LOOK_MS$1);
};
var addressOfWorker = (address) => {
	const { trustedTypes } = window;
	const createScriptURL = (url) => {
		if (!/^\/[a-z]+\/sw\.js$/.test(url)) throw new Error(`${url} is no service worker of ours`);
		return url;
	};
	return trustedTypes?.createPolicy("fd", { createScriptURL }).createScriptURL(address) ?? address;
};
// src/start/start.tsx
var LOOK_MS = 5e3;
var startApp = ({ name, path, touch, page: Page }) => {
	nameDevice(name);
	if (touch) document.documentElement.dataset.touch = touch;
	findLanguage();
	startSession();
	if (account.peek() && !me.peek()) learnMe();
	const root = document.getElementById("app");
	if (!root) throw new Error("index.html has no <div id=\"app\">");
	followCity();
	J(a(Page, {}), root);
	setInterval(() => {
		if (connection.value !== "on" && !document.hidden) loadCity();
	}, LOOK_MS);
	const later = () => {
		forgetOldContent();
		keepApp(path).catch(() => void 0);
	};
	if (document.readyState === "complete") later();
	else window.addEventListener("load", later, { once: true });
};
// src/ui/skeleton.tsx
var Skeleton = ({ rows = 4, plain }) => a("div", {
	class: "skeleton",
	role: "status",
	children: [a("span", {
		class: "heard",
		children: shared("loading")
	}), Array.from({ length: rows }, (_, row) => a("div", { class: plain ? "grey text" : "grey entry" }, row))]
});
// src/ui/toast.tsx
var SHOWN_MS = 5e3;
var WITH_ACTION_MS = 1e4;
var SIGNS$1 = {
	good: "check",
	bad: "alert"
};
var shown = y$1([]);
var heard = y$1("");
var count = 0;
var toast = (message) => {
	const id = ++count;
	shown.value = [...shown.value.filter(({ text }) => text !== message.text), {
		...message,
		id
	}];
	announce(message.text);
	setTimeout(() => remove(id), message.action ? WITH_ACTION_MS : SHOWN_MS);
};
var announce = (text) => {
	heard.value = text;
};
var remove = (id) => {
	shown.value = shown.value.filter((one) => one.id !== id);
};
var Toasts = () => {
	const box = _$1(null);
	const newest = shown.value.at(-1)?.id;
	y$2(() => {
		if (box.current?.matches(":popover-open")) box.current.hidePopover();
		if (newest !== void 0) box.current?.showPopover();
	}, [newest]);
	return a($, { children: [a("div", {
		ref: box,
		class: "toasts",
		popover: "manual",
		role: "status",
		"aria-live": "off",
		children: shown.value.map(({ id, text, kind, action }) => a("p", {
			class: kind ? `toast ${kind}` : "toast",
			children: [
				kind && a(Icon, { name: SIGNS$1[kind] }),
				a("span", {
					class: "grow",
					children: text
				}),
				action && a("button", {
					type: "button",
					onClick: () => {
						remove(id);
						action.onPress();
					},
					children: action.text
				})
			]
		}, id))
	}), a("p", {
		class: "heard",
		"aria-live": "polite",
		children: heard.value
	})] });
};
// src/courier/alarm.ts
var NOTES = [
	1319,
	1760,
	2217
];
var NOTE_S = .16;
var EVERY_S = 1.8;
var ONCE_MS = 1200;
var VIBRATION = [
	250,
	100,
	250,
	100,
	400
];
var context;
var isLocked = y$1(true);
var isSilent = isLocked;
var unlock = async () => {
	context ??= new AudioContext();
	await context.resume();
	isLocked.value = context.state !== "running";
	if (ringing === 0) await context.suspend();
};
var prepareSound = () => {
	const touched = () => {
		unlock().then(() => {
			if (isLocked.value) return;
			for (const kind of TOUCHES) document.removeEventListener(kind, touched);
		}).catch(() => void 0);
	};
	for (const kind of TOUCHES) document.addEventListener(kind, touched);
};
var TOUCHES = ["pointerup", "keyup"];
var ringing = 0;
var ring = (seconds, signal) => {
	ringing++;
	const vibrate = () => navigator.vibrate?.(VIBRATION);
	vibrate();
	const timer = setInterval(vibrate, EVERY_S * 1e3);
	const loud = context?.createGain();
	if (context && loud) {
		loud.connect(context.destination);
		for (let at = 0; at < seconds; at += EVERY_S) chime(context, loud, context.currentTime + at);
		context.resume();
	}
	const end = () => {
		ringing--;
		clearInterval(timer);
		loud?.disconnect();
		if (ringing > 0) return;
		navigator.vibrate?.(0);
		context?.suspend();
	};
	signal.addEventListener("abort", end, { once: true });
};
var ringOnce = () => {
	if (ringing === 0) ring(NOTE_S, AbortSignal.timeout(ONCE_MS));
};
var chime = (on, to, from) => {
	for (const [place, pitch] of NOTES.entries()) {
		const begin = from + place * NOTE_S;
		const note = on.createOscillator();
		const volume = on.createGain();
		note.type = "triangle";
		note.frequency.value = pitch;
		volume.gain.setValueAtTime(0, begin);
		volume.gain.linearRampToValueAtTime(.9, begin + .01);
		volume.gain.exponentialRampToValueAtTime(.001, begin + 2 * NOTE_S);
		note.connect(volume).connect(to);
		note.start(begin);
		note.stop(begin + 2 * NOTE_S);
	}
};
// src/core/texts/problems/index.ts
var problem$1 = speak$1({
	de: {
		no_node: "Der Dienst ist gerade nicht erreichbar. Bitte versuchen Sie es noch einmal.",
		offline: "Sie sind offline. Es wurde nichts gesendet. Prüfen Sie Ihre Verbindung und versuchen Sie es noch einmal.",
		outcome_unknown: "Wir prüfen noch, ob das angekommen ist. Bitte warten Sie. Es wird nicht doppelt ausgeführt.",
		unreadable: "Diese Seite ist veraltet. Bitte laden Sie sie neu.",
		token_missing: "Bitte melden Sie sich zuerst an.",
		token_expired: "Sie wurden abgemeldet. Bitte melden Sie sich wieder an.",
		credentials_wrong: "Telefonnummer, E-Mail oder Passwort ist falsch. Bitte versuchen Sie es noch einmal.",
		code_wrong: "Dieser Code ist falsch oder abgelaufen. Fordern Sie einen neuen an.",
		forbidden: "Dazu haben Sie keine Berechtigung.",
		order_declined: "Wir können diese Bestellung nicht annehmen. Es wurde nichts abgebucht. Wenn Sie das für einen Fehler halten, wenden Sie sich an unseren Support.",
		banned: "Dieses Konto ist gesperrt. Wenden Sie sich an unseren Support.",
		gone: "Das gibt es nicht mehr.",
		restaurant_unknown: "Dieses Restaurant ist nicht mehr verfügbar.",
		dish_unknown: "Ein Gericht in Ihrem Warenkorb steht nicht mehr auf der Karte.",
		order_unknown: "Diese Bestellung gibt es in Ihrem Konto nicht.",
		coupon_unknown: "Gutschein nicht gefunden. Prüfen Sie den Code.",
		no_city: "Hier liefern wir noch nicht.",
		contact_taken: "Mit dieser Telefonnummer oder E-Mail gibt es schon ein Konto. Melden Sie sich damit an.",
		restaurant_closed: "Das Restaurant hat geschlossen.",
		restaurant_closed_until: "Das Restaurant hat geschlossen. Es öffnet {day} um {time}.",
		restaurant_paused: "Das Restaurant nimmt zurzeit keine Bestellungen an.",
		restaurant_paused_until: "Das Restaurant nimmt bis {time} keine Bestellungen an.",
		fulfilment_off: "Das bietet das Restaurant gerade nicht an. Wählen Sie stattdessen Lieferung oder Abholung.",
		slot_full: "Das Restaurant kann für diese Zeit keine Bestellungen mehr annehmen. Wählen Sie eine andere Zeit.",
		coupon_refused: "Dieser Gutschein gilt für diese Bestellung nicht.",
		cash_barred: "Für eine frühere Barbestellung sind noch {amount} offen. Zahlen Sie mit Karte, oder begleichen Sie den Betrag zuerst.",
		not_deliverable: "Das Restaurant liefert nicht an diese Adresse. Wählen Sie eine andere Adresse oder Abholung.",
		out_of_stock: "Etwas in Ihrem Warenkorb ist ausverkauft. Entfernen Sie es, oder wählen Sie etwas anderes.",
		price_changed: "Der Preis hat sich geändert. Bitte prüfen Sie die neue Summe.",
		quote_expired: "Dieser Preis ist abgelaufen. Bitte prüfen Sie die neue Summe.",
		quote_used: "Diese Bestellung wurde schon aufgegeben.",
		orders_open: "Sie haben noch offene Bestellungen. Versuchen Sie es wieder, wenn sie abgeschlossen sind.",
		order_moved_on: "Der Status der Bestellung hat sich geändert. Das ist nicht mehr möglich.",
		too_late: "Dafür ist es zu spät.",
		too_early: "Dafür ist es zu früh. Versuchen Sie es um {time} wieder.",
		offer_closed: "Diese Lieferung ist nicht mehr verfügbar.",
		not_yours: "Diese Lieferung hat ein anderer Kurier.",
		not_offerable: "Die Lieferung hat schon einen Kurier, oder der Kurier ist nicht verfügbar.",
		courier_not_ready: "Dieser Kurier ist noch nicht zugelassen oder gerade unterwegs.",
		courier_paused: "Sie können zurzeit keine Lieferungen annehmen. Den Grund zeigt die Qualitätsseite.",
		payment_open: "Ihre Bank hat noch nicht geantwortet. Bitte warten Sie einen Moment.",
		payment_moved_on: "Der Status der Zahlung hat sich geändert. Das ist nicht mehr möglich.",
		tip_too_high: "Das Trinkgeld darf höchstens {amount} betragen.",
		over_captured: "Höchstens {amount} können noch erstattet werden.",
		not_rateable: "Nur wer bezahlt hat, kann diese Bestellung bewerten, bis 30 Tage nach ihrem Ende.",
		pin_wrong: {
			one: "Diese PIN ist falsch. Noch ein Versuch.",
			other: "Diese PIN ist falsch. Noch {count} Versuche."
		},
		proof_missing: "Der Zustellnachweis fehlt. Bitte fügen Sie ihn hinzu.",
		proposal_open: "Der Kunde hat den letzten Vorschlag noch nicht beantwortet. Bitte warten Sie.",
		case_closed: "Das wurde schon entschieden.",
		limit_reached: {
			one: "Sie können nur eines speichern. Löschen Sie es zuerst.",
			other: "Sie können höchstens {count} speichern. Löschen Sie zuerst eines."
		},
		last_operator: "Das ist die letzte Person mit dieser Rolle. Geben Sie sie zuerst jemand anderem.",
		operator_not_banned: "Wer die Stadt betreibt, kann nicht gesperrt werden. Beenden Sie zuerst die Rolle.",
		version_changed: "Jemand anderes hat das geändert. Prüfen Sie es vor dem Speichern noch einmal.",
		too_large: "Diese Datei ist zu groß. Wählen Sie eine kleinere.",
		field_invalid: "Bitte prüfen Sie die markierten Felder.",
		basket_invalid: "Etwas in Ihrem Warenkorb kann so nicht bestellt werden. Bitte prüfen Sie das markierte Gericht.",
		below_minimum: "Der Mindestbestellwert dieses Restaurants ist {amount}.",
		rate_limited: "Zu viele Versuche. Bitte warten Sie einen Moment.",
		rate_limited_until: "Zu viele Versuche. Versuchen Sie es um {time} wieder.",
		feature_waits: "Der Dienst wird gerade aktualisiert. Bitte versuchen Sie es später noch einmal.",
		city_closed: "Wir nehmen gerade keine Bestellungen an. Bitte versuchen Sie es später noch einmal.",
		internal: "Bei uns ist etwas schiefgegangen. Bitte versuchen Sie es noch einmal. Wenn es wieder passiert, nennen Sie unserem Support diese Nummer: {request}",
		field: "Bitte prüfen Sie dieses Feld.",
		field_login: "Geben Sie eine Telefonnummer oder E-Mail-Adresse ein.",
		field_phone: "Geben Sie eine gültige Telefonnummer ein.",
		field_email: "Geben Sie eine gültige E-Mail-Adresse ein.",
		field_password: "Verwenden Sie mindestens 8 Zeichen, die schwer zu erraten sind.",
		field_name: "Bitte geben Sie einen Namen ein."
	},
	en: {
		no_node: "We cannot be reached at the moment. Please try again.",
		offline: "You are offline. Nothing was sent. Check your connection and try again.",
		outcome_unknown: "We are still checking whether this was received. Please wait. It will not be sent twice.",
		unreadable: "This page is out of date. Please reload it.",
		token_missing: "Please log in first.",
		token_expired: "You have been logged out. Please log in again.",
		credentials_wrong: "The phone number, e-mail or password is wrong. Please try again.",
		code_wrong: "This code is wrong or has expired. Request a new one.",
		forbidden: "You do not have permission to do this.",
		order_declined: "We cannot accept this order. Nothing was charged. If you think this is a mistake, contact our support.",
		banned: "This account is blocked. Contact our support.",
		gone: "This no longer exists.",
		restaurant_unknown: "This restaurant is no longer available.",
		dish_unknown: "A dish in your basket is no longer on the menu.",
		order_unknown: "We cannot find this order in your account.",
		coupon_unknown: "Coupon not found. Check the code.",
		no_city: "We do not deliver here yet.",
		contact_taken: "An account with this phone number or e-mail already exists. Log in instead.",
		restaurant_closed: "The restaurant is closed.",
		restaurant_closed_until: "The restaurant is closed. It opens {day} at {time}.",
		restaurant_paused: "The restaurant is not taking orders at the moment.",
		restaurant_paused_until: "The restaurant is not taking orders until {time}.",
		fulfilment_off: "The restaurant does not offer this at the moment. Choose delivery or pickup instead.",
		slot_full: "The restaurant cannot take more orders for this time. Choose another time.",
		coupon_refused: "This coupon is not valid for this order.",
		cash_barred: "You still owe {amount} for an earlier cash order. Pay by card, or settle it first.",
		not_deliverable: "The restaurant does not deliver to this address. Choose another address or pickup.",
		out_of_stock: "Something in your basket is sold out. Remove it or choose something else.",
		price_changed: "The price has changed. Please check the new total.",
		quote_expired: "This price has expired. Please check the new total.",
		quote_used: "This order has already been placed.",
		orders_open: "You still have open orders. Try again when they are finished.",
		order_moved_on: "The status of the order has changed, so this is no longer possible.",
		too_late: "It is too late for this.",
		too_early: "It is too early for this. Try again at {time}.",
		offer_closed: "This delivery is no longer available.",
		not_yours: "Another courier has this delivery.",
		not_offerable: "The delivery already has a courier, or the courier is not available.",
		courier_not_ready: "This courier is not approved yet, or has a delivery in progress.",
		courier_paused: "You cannot accept deliveries at the moment. Your quality page explains why.",
		payment_open: "Your bank has not answered yet. Please wait a moment.",
		payment_moved_on: "The status of the payment has changed, so this is no longer possible.",
		tip_too_high: "The tip can be at most {amount}.",
		over_captured: "At most {amount} can still be refunded.",
		not_rateable: "Only the person who paid can rate this order, up to 30 days after it ended.",
		pin_wrong: {
			one: "This PIN is wrong. One attempt left.",
			other: "This PIN is wrong. {count} attempts left."
		},
		proof_missing: "Proof of delivery is missing. Please add it.",
		proposal_open: "The customer has not answered the last suggestion yet. Please wait.",
		case_closed: "This has already been decided.",
		limit_reached: {
			one: "You can save only one. Delete it first.",
			other: "You can save up to {count}. Delete one first."
		},
		last_operator: "This is the last operator. Give somebody else that role first.",
		operator_not_banned: "An operator cannot be blocked. Remove their role first.",
		version_changed: "Somebody else has changed this. Check it again before you save.",
		too_large: "This file is too large. Choose a smaller one.",
		field_invalid: "Please check the marked fields.",
		basket_invalid: "Something in your basket cannot be ordered like this. Please check the marked dish.",
		below_minimum: "The minimum order at this restaurant is {amount}.",
		rate_limited: "Too many attempts. Please wait a moment.",
		rate_limited_until: "Too many attempts. Try again at {time}.",
		feature_waits: "The service is being updated. Please try again later.",
		city_closed: "We are not taking orders at the moment. Please try again later.",
		internal: "Something went wrong on our side. Please try again. If it happens again, give our support this number: {request}",
		field: "Please check this field.",
		field_login: "Enter a phone number or e-mail address.",
		field_phone: "Enter a valid phone number.",
		field_email: "Enter a valid e-mail address.",
		field_password: "Use at least 8 characters that are hard to guess.",
		field_name: "Please enter a name."
	},
	es: {
		no_node: "El servicio no está disponible en este momento. Inténtelo de nuevo.",
		offline: "No tiene conexión. No se ha enviado nada. Compruebe su conexión e inténtelo de nuevo.",
		outcome_unknown: "Estamos comprobando si se ha recibido. Espere. No se hará dos veces.",
		unreadable: "Esta página está desactualizada. Vuelva a cargarla.",
		token_missing: "Inicie sesión primero.",
		token_expired: "Su sesión ha caducado. Vuelva a iniciarla.",
		credentials_wrong: "El teléfono, el correo o la contraseña no son correctos. Inténtelo de nuevo.",
		code_wrong: "Este código es incorrecto o ha caducado. Pida otro.",
		forbidden: "No tiene permiso para hacerlo.",
		order_declined: "No podemos aceptar este pedido. No se ha cobrado nada. Si cree que es un error, contacte con nuestro equipo de ayuda.",
		banned: "Esta cuenta está bloqueada. Contacte con nuestro equipo de ayuda.",
		gone: "Esto ya no existe.",
		restaurant_unknown: "Este restaurante ya no está disponible.",
		dish_unknown: "Un plato de su cesta ya no está en la carta.",
		order_unknown: "No encontramos este pedido en su cuenta.",
		coupon_unknown: "Cupón no encontrado. Compruebe el código.",
		no_city: "Todavía no llegamos hasta aquí.",
		contact_taken: "Ya hay una cuenta con este teléfono o correo. Inicie sesión con ella.",
		restaurant_closed: "El restaurante está cerrado.",
		restaurant_closed_until: "El restaurante está cerrado. Abre {day} a las {time}.",
		restaurant_paused: "El restaurante no acepta pedidos en este momento.",
		restaurant_paused_until: "El restaurante no acepta pedidos hasta las {time}.",
		fulfilment_off: "El restaurante no lo ofrece en este momento. Elija entrega o recogida.",
		slot_full: "El restaurante no acepta más pedidos para esta hora. Elija otra.",
		coupon_refused: "Este cupón no vale para este pedido.",
		cash_barred: "Aún debe {amount} de un pedido en efectivo. Pague con tarjeta o liquídelo antes.",
		not_deliverable: "El restaurante no reparte en esta dirección. Elija otra o la recogida.",
		out_of_stock: "Algo de su cesta se ha agotado. Quítelo o elija otra cosa.",
		price_changed: "El precio ha cambiado. Revise el nuevo total.",
		quote_expired: "Este precio ha caducado. Revise el nuevo total.",
		quote_used: "Este pedido ya está hecho.",
		orders_open: "Aún tiene pedidos en curso. Inténtelo de nuevo cuando terminen.",
		order_moved_on: "El estado del pedido ha cambiado y esto ya no es posible.",
		too_late: "Es demasiado tarde para esto.",
		too_early: "Es demasiado pronto. Inténtelo a las {time}.",
		offer_closed: "Esta entrega ya no está disponible.",
		not_yours: "Otro repartidor tiene esta entrega.",
		not_offerable: "La entrega ya tiene repartidor, o el repartidor no está disponible.",
		courier_not_ready: "Este repartidor aún no está aprobado o tiene una entrega en curso.",
		courier_paused: "No puede aceptar entregas en este momento. La página de calidad explica por qué.",
		payment_open: "Su banco aún no ha respondido. Espere un momento.",
		payment_moved_on: "El estado del pago ha cambiado y esto ya no es posible.",
		tip_too_high: "La propina puede ser de {amount} como máximo.",
		over_captured: "Solo se pueden reembolsar {amount}.",
		not_rateable: "Solo quien pagó puede valorar este pedido, hasta 30 días después.",
		pin_wrong: {
			one: "Este PIN no es correcto. Queda un intento.",
			other: "Este PIN no es correcto. Quedan {count} intentos."
		},
		proof_missing: "Falta la prueba de entrega. Añádala.",
		proposal_open: "El cliente aún no ha respondido a la última propuesta. Espere.",
		case_closed: "Esto ya está decidido.",
		limit_reached: {
			one: "Solo se puede guardar uno. Bórrelo antes.",
			other: "Se pueden guardar {count} como máximo. Borre uno antes."
		},
		last_operator: "Es la última persona con esta función. Désela antes a otra.",
		operator_not_banned: "No se puede bloquear a un operador. Quítele antes la función.",
		version_changed: "Otra persona lo ha cambiado. Revíselo antes de guardar.",
		too_large: "Este archivo es demasiado grande. Elija uno más pequeño.",
		field_invalid: "Revise los campos marcados.",
		basket_invalid: "Algo de su cesta no se puede pedir así. Revise el plato marcado.",
		below_minimum: "El pedido mínimo de este restaurante es de {amount}.",
		rate_limited: "Demasiados intentos. Espere un momento.",
		rate_limited_until: "Demasiados intentos. Pruebe de nuevo a las {time}.",
		feature_waits: "El servicio se está actualizando. Inténtelo de nuevo más tarde.",
		city_closed: "No aceptamos pedidos en este momento. Inténtelo de nuevo más tarde.",
		internal: "Algo ha fallado por nuestra parte. Inténtelo de nuevo. Si se repite, dé este número a nuestro equipo de ayuda: {request}",
		field: "Revise este campo.",
		field_login: "Escriba un teléfono o un correo electrónico.",
		field_phone: "Escriba un número de teléfono válido.",
		field_email: "Escriba un correo electrónico válido.",
		field_password: "Use al menos 8 caracteres difíciles de adivinar.",
		field_name: "Escriba un nombre."
	},
	fr: {
		no_node: "Le service est injoignable pour le moment. Réessayez.",
		offline: "Vous êtes hors ligne. Rien n’a été envoyé. Vérifiez votre connexion et réessayez.",
		outcome_unknown: "Nous vérifions si cela a été reçu. Patientez. Rien ne sera fait deux fois.",
		unreadable: "Cette page n’est plus à jour. Rechargez-la.",
		token_missing: "Connectez-vous d’abord.",
		token_expired: "Votre session a expiré. Reconnectez-vous.",
		credentials_wrong: "Le numéro, l’e-mail ou le mot de passe est incorrect. Réessayez.",
		code_wrong: "Ce code est incorrect ou a expiré. Demandez-en un autre.",
		forbidden: "Vous n’avez pas l’autorisation de faire cela.",
		order_declined: "Nous ne pouvons pas accepter cette commande. Rien n’a été débité. Si c’est une erreur, contactez notre assistance.",
		banned: "Ce compte est bloqué. Contactez notre assistance.",
		gone: "Cela n’existe plus.",
		restaurant_unknown: "Ce restaurant n’est plus disponible.",
		dish_unknown: "Un plat de votre panier n’est plus à la carte.",
		order_unknown: "Cette commande est introuvable dans votre compte.",
		coupon_unknown: "Bon introuvable. Vérifiez le code.",
		no_city: "Nous ne livrons pas encore ici.",
		contact_taken: "Un compte existe déjà avec ce numéro ou cet e-mail. Connectez-vous.",
		restaurant_closed: "Le restaurant est fermé.",
		restaurant_closed_until: "Le restaurant est fermé. Il ouvre {day} à {time}.",
		restaurant_paused: "Le restaurant ne prend pas de commandes pour le moment.",
		restaurant_paused_until: "Le restaurant ne prend pas de commandes jusqu’à {time}.",
		fulfilment_off: "Le restaurant ne le propose pas pour le moment. Choisissez livraison ou retrait.",
		slot_full: "Le restaurant ne prend plus de commandes pour cette heure. Choisissez-en une autre.",
		coupon_refused: "Ce bon n’est pas valable pour cette commande.",
		cash_barred: "Vous devez encore {amount} pour une commande en espèces. Payez par carte ou réglez-la d’abord.",
		not_deliverable: "Le restaurant ne livre pas à cette adresse. Choisissez-en une autre ou le retrait.",
		out_of_stock: "Un article de votre panier est épuisé. Retirez-le ou choisissez autre chose.",
		price_changed: "Le prix a changé. Vérifiez le nouveau total.",
		quote_expired: "Ce prix a expiré. Vérifiez le nouveau total.",
		quote_used: "Cette commande est déjà passée.",
		orders_open: "Vous avez encore des commandes en cours. Réessayez quand elles seront terminées.",
		order_moved_on: "Le statut de la commande a changé : ce n’est plus possible.",
		too_late: "Il est trop tard pour cela.",
		too_early: "Il est trop tôt. Réessayez à {time}.",
		offer_closed: "Cette livraison n’est plus disponible.",
		not_yours: "Un autre coursier a cette livraison.",
		not_offerable: "La livraison a déjà un coursier, ou le coursier n’est pas disponible.",
		courier_not_ready: "Ce coursier n’est pas encore agréé ou a une livraison en cours.",
		courier_paused: "Vous ne pouvez pas accepter de livraisons pour le moment. La page qualité explique pourquoi.",
		payment_open: "Votre banque n’a pas encore répondu. Patientez un instant.",
		payment_moved_on: "Le statut du paiement a changé : ce n’est plus possible.",
		tip_too_high: "Le pourboire ne peut pas dépasser {amount}.",
		over_captured: "Au plus {amount} peuvent encore être remboursés.",
		not_rateable: "Seule la personne qui a payé peut noter cette commande, pendant 30 jours.",
		pin_wrong: {
			one: "Ce code PIN est faux. Il reste un essai.",
			other: "Ce code PIN est faux. Il reste {count} essais."
		},
		proof_missing: "Il manque la preuve de livraison. Ajoutez-la.",
		proposal_open: "Le client n’a pas encore répondu à la dernière proposition. Patientez.",
		case_closed: "C’est déjà décidé.",
		limit_reached: {
			one: "Vous ne pouvez en enregistrer qu’un. Supprimez-le d’abord.",
			other: "Vous pouvez en enregistrer {count} au plus. Supprimez-en un d’abord."
		},
		last_operator: "C’est la dernière personne avec ce rôle. Donnez-le d’abord à quelqu’un d’autre.",
		operator_not_banned: "Un opérateur ne peut pas être bloqué. Retirez-lui d’abord son rôle.",
		version_changed: "Quelqu’un d’autre l’a modifié. Vérifiez avant d’enregistrer.",
		too_large: "Ce fichier est trop volumineux. Choisissez-en un plus petit.",
		field_invalid: "Vérifiez les champs signalés.",
		basket_invalid: "Un article de votre panier ne peut pas être commandé ainsi. Vérifiez le plat signalé.",
		below_minimum: "Le minimum de commande de ce restaurant est de {amount}.",
		rate_limited: "Trop de tentatives. Patientez un instant.",
		rate_limited_until: "Trop de tentatives. Réessayez à {time}.",
		feature_waits: "Le service est en cours de mise à jour. Réessayez plus tard.",
		city_closed: "Nous ne prenons pas de commandes pour le moment. Réessayez plus tard.",
		internal: "Un problème est survenu chez nous. Réessayez. S’il se répète, donnez ce numéro à notre assistance : {request}",
		field: "Vérifiez ce champ.",
		field_login: "Saisissez un numéro ou une adresse e-mail.",
		field_phone: "Saisissez un numéro de téléphone valide.",
		field_email: "Saisissez une adresse e-mail valide.",
		field_password: "Utilisez au moins 8 caractères difficiles à deviner.",
		field_name: "Saisissez un nom."
	},
	pt: {
		no_node: "O serviço não está disponível de momento. Tente novamente.",
		offline: "Está sem ligação. Nada foi enviado. Verifique a ligação e tente novamente.",
		outcome_unknown: "Estamos a verificar se isto foi recebido. Aguarde. Não será feito duas vezes.",
		unreadable: "Esta página está desatualizada. Carregue-a novamente.",
		token_missing: "Inicie sessão primeiro.",
		token_expired: "A sua sessão expirou. Inicie-a novamente.",
		credentials_wrong: "O telefone, o e-mail ou a palavra-passe está errado. Tente novamente.",
		code_wrong: "Este código está errado ou expirou. Peça outro.",
		forbidden: "Não tem permissão para fazer isto.",
		order_declined: "Não podemos aceitar esta encomenda. Nada foi cobrado. Se acha que é um erro, contacte o nosso apoio.",
		banned: "Esta conta está bloqueada. Contacte o nosso apoio.",
		gone: "Isto já não existe.",
		restaurant_unknown: "Este restaurante já não está disponível.",
		dish_unknown: "Um prato do seu carrinho já não está na ementa.",
		order_unknown: "Não encontramos esta encomenda na sua conta.",
		coupon_unknown: "Cupão não encontrado. Verifique o código.",
		no_city: "Ainda não chegamos aqui.",
		contact_taken: "Já existe uma conta com este telefone ou e-mail. Inicie sessão com ela.",
		restaurant_closed: "O restaurante está fechado.",
		restaurant_closed_until: "O restaurante está fechado. Abre {day} às {time}.",
		restaurant_paused: "De momento o restaurante não aceita encomendas.",
		restaurant_paused_until: "O restaurante não aceita encomendas até às {time}.",
		fulfilment_off: "O restaurante não oferece isto de momento. Escolha entrega ou recolha.",
		slot_full: "O restaurante não aceita mais encomendas para esta hora. Escolha outra.",
		coupon_refused: "Este cupão não é válido para esta encomenda.",
		cash_barred: "Ainda deve {amount} de uma encomenda em dinheiro. Pague com cartão ou liquide-a primeiro.",
		not_deliverable: "O restaurante não entrega nesta morada. Escolha outra ou a recolha.",
		out_of_stock: "Algo no seu carrinho está esgotado. Retire-o ou escolha outra coisa.",
		price_changed: "O preço mudou. Verifique o novo total.",
		quote_expired: "Este preço expirou. Verifique o novo total.",
		quote_used: "Esta encomenda já foi feita.",
		orders_open: "Ainda tem encomendas em curso. Tente novamente quando terminarem.",
		order_moved_on: "O estado da encomenda mudou e isto já não é possível.",
		too_late: "É demasiado tarde para isto.",
		too_early: "Ainda é cedo. Tente novamente às {time}.",
		offer_closed: "Esta entrega já não está disponível.",
		not_yours: "Outro estafeta tem esta entrega.",
		not_offerable: "A entrega já tem estafeta, ou o estafeta não está disponível.",
		courier_not_ready: "Este estafeta ainda não foi aprovado ou tem uma entrega em curso.",
		courier_paused: "De momento não pode aceitar entregas. A página de qualidade explica porquê.",
		payment_open: "O seu banco ainda não respondeu. Aguarde um momento.",
		payment_moved_on: "O estado do pagamento mudou e isto já não é possível.",
		tip_too_high: "A gorjeta pode ser no máximo de {amount}.",
		over_captured: "Só podem ser reembolsados {amount}.",
		not_rateable: "Só quem pagou pode avaliar esta encomenda, até 30 dias depois.",
		pin_wrong: {
			one: "Este PIN está errado. Resta uma tentativa.",
			other: "Este PIN está errado. Restam {count} tentativas."
		},
		proof_missing: "Falta a prova de entrega. Adicione-a.",
		proposal_open: "O cliente ainda não respondeu à última proposta. Aguarde.",
		case_closed: "Isto já está decidido.",
		limit_reached: {
			one: "Só pode guardar um. Apague-o primeiro.",
			other: "Pode guardar no máximo {count}. Apague um primeiro."
		},
		last_operator: "É a última pessoa com esta função. Dê-a primeiro a outra.",
		operator_not_banned: "Não é possível bloquear um operador. Retire-lhe primeiro a função.",
		version_changed: "Outra pessoa alterou isto. Reveja antes de guardar.",
		too_large: "Este ficheiro é demasiado grande. Escolha um mais pequeno.",
		field_invalid: "Verifique os campos assinalados.",
		basket_invalid: "Algo no seu carrinho não pode ser pedido assim. Verifique o prato assinalado.",
		below_minimum: "O pedido mínimo deste restaurante é de {amount}.",
		rate_limited: "Demasiadas tentativas. Aguarde um momento.",
		rate_limited_until: "Demasiadas tentativas. Tente novamente às {time}.",
		feature_waits: "O serviço está a ser atualizado. Tente novamente mais tarde.",
		city_closed: "De momento não aceitamos encomendas. Tente novamente mais tarde.",
		internal: "Algo falhou do nosso lado. Tente novamente. Se voltar a acontecer, indique este número ao nosso apoio: {request}",
		field: "Verifique este campo.",
		field_login: "Escreva um telefone ou um e-mail.",
		field_phone: "Escreva um número de telefone válido.",
		field_email: "Escreva um endereço de e-mail válido.",
		field_password: "Use pelo menos 8 caracteres difíceis de adivinhar.",
		field_name: "Escreva um nome."
	}
});
// src/core/problems.ts
var SAME = {
	refresh_reused: "token_expired",
	session_unknown: "token_expired",
	token_invalid: "token_expired",
	quote_unknown: "quote_expired",
	out_of_order: "order_moved_on",
	proposal_closed: "order_moved_on",
	claim_closed: "case_closed",
	webhooks_too_many: "limit_reached",
	no_leader: "no_node",
	behind: "no_node",
	warming: "no_node",
	shedding: "no_node",
	verdict_unknown: "outcome_unknown"
};
var WITH_VALUES = {
	restaurant_closed: ({ next_open: at }) => isText(at) ? problem$1("restaurant_closed_until", {
		day: day(at),
		time: time(at)
	}) : void 0,
	restaurant_paused: ({ until }) => isText(until) ? problem$1("restaurant_paused_until", { time: time(until) }) : void 0,
	too_early: ({ from }) => isText(from) ? problem$1("too_early", { time: time(from) }) : void 0,
	cash_barred: ({ debt }) => withAmount(debt, (amount) => problem$1("cash_barred", { amount })),
	over_captured: ({ left }) => withAmount(left, (amount) => problem$1("over_captured", { amount })),
	below_minimum: ({ minimum }) => withAmount(minimum, (amount) => problem$1("below_minimum", { amount })),
	tip_too_high: ({ at_most }) => withAmount(at_most, (amount) => problem$1("tip_too_high", { amount })),
	pin_wrong: ({ tries_left: left }) => problem$1("pin_wrong", { count: Number(left ?? 0) }),
	limit_reached: ({ at_most: most }) => problem$1("limit_reached", { count: Number(most ?? 0) }),
	internal: ({ request_id: request }) => problem$1("internal", { request: request ?? "–" }),
	rate_limited: ({ retry_after_ms: wait }) => wait && wait > 6e4 ? problem$1("rate_limited_until", { time: time(now() + wait) }) : void 0
};
var FIELDS = [
	"login",
	"phone",
	"email",
	"password",
	"name"
];
var isText = (value) => typeof value === "string";
var isAmount = (value) => typeof value === "object" && value !== null && "amount" in value && "currency" in value;
var withAmount = (value, write) => {
	if (typeof value === "number") return write(money(inCurrency(value)));
	return isAmount(value) ? write(money(value)) : void 0;
};
var explain = (error) => {
	if (!(error instanceof CallError)) return {
		text: problem$1("unreadable"),
		fields: {}
	};
	const { failure } = error;
	if (failure.kind === "unknown") return {
		text: problem$1("outcome_unknown"),
		fields: {}
	};
	if (failure.kind === "unreadable") return {
		text: problem$1("unreadable"),
		fields: {}
	};
	if (failure.kind === "refused") return explainProblem(failure.problem);
	if (failure.problem) return explainProblem(failure.problem);
	return {
		text: problem$1(failure.last === "no network" ? "offline" : "no_node"),
		fields: {}
	};
};
var explainProblem = (problem) => {
	const fields = (problem.errors ?? []).map(({ pointer }) => [pointer, fieldText(pointer)]);
	return {
		text: textOf(problem),
		fields: Object.fromEntries(fields)
	};
};
var textOf = (problem) => {
	const code = SAME[problem.code] ?? problem.code;
	const text = WITH_VALUES[code]?.(problem) ?? problem$1.find(code);
	if (text) return text;
	if (problem.status === 404) return problem$1("gone");
	return problem.detail ?? problem.title;
};
var fieldText = (pointer) => {
	const last = FIELDS.find((name) => pointer.endsWith(`/${name}`));
	return last ? problem$1(`field_${last}`) : problem$1("field");
};
// src/ui/choice.tsx
var OneOf = (props) => a(Options, {
	...props,
	type: "radio",
	isChosen: (value) => value === props.value,
	onToggle: (value) => props.onChange(value)
});
var AnyOf = (props) => {
	const { values, most, onChange } = props;
	const toggle = (value) => onChange(values.includes(value) ? values.filter((v) => v !== value) : [...values, value]);
	const isFull = most !== void 0 && values.length >= most;
	return a(Options, {
		...props,
		type: "checkbox",
		isFull,
		isChosen: (value) => values.includes(value),
		onToggle: toggle
	});
};
var Options = (props) => {
	const id = j$1();
	const { label, hint, problem, options, chips, bare, type, isChosen, isFull, onToggle } = props;
	return a("fieldset", {
		class: chips ? "options chips" : "options",
		"aria-describedby": hint || problem ? id : void 0,
		children: [
			a("legend", {
				class: bare ? "heard" : "strong",
				children: label
			}),
			(hint || problem) && a("p", {
				id,
				class: problem ? "problem" : "soft small",
				children: problem ?? hint
			}),
			a("div", {
				class: "all",
				children: options.map(({ value, text, detail, end, disabled }) => a("label", {
					class: "option",
					children: [
						a("input", {
							type,
							name: id,
							checked: isChosen(value),
							disabled: disabled || isFull && !isChosen(value),
							onChange: () => onToggle(value)
						}),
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
						})
					]
				}, value))
			})
		]
	});
};
var Switch = (props) => a("label", {
	class: "switch",
	children: [a("span", {
		class: "grow",
		children: [a("span", {
			class: "strong",
			children: props.label
		}), props.detail && a("span", {
			class: "soft small detail",
			children: props.detail
		})]
	}), a("input", {
		type: "checkbox",
		role: "switch",
		"aria-checked": props.on,
		checked: props.on,
		disabled: props.disabled,
		onChange: ({ currentTarget }) => props.onChange(currentTarget.checked)
	})]
});
// src/ui/field.tsx
var Field = (field) => {
	const id = j$1();
	const { label, value, hint, problem, icon, lines, bare, optional } = field;
	const onInput = ({ currentTarget }) => {
		value.value = currentTarget.value;
		field.onInput?.(currentTarget.value);
	};
	const own = {
		id,
		onInput,
		placeholder: field.placeholder,
		maxLength: field.maxLength,
		disabled: field.disabled,
		value: value.value,
		"aria-invalid": problem ? true : void 0,
		"aria-describedby": hint || problem ? `${id}-more` : void 0
	};
	return a("div", {
		class: problem ? "field wrong" : "field",
		children: [
			a("label", {
				for: id,
				class: bare ? "heard" : "name",
				children: [label, optional && a("span", {
					class: "soft",
					children: [
						" (",
						shared("optional"),
						")"
					]
				})]
			}),
			a("div", {
				class: "box",
				children: [icon && a(Icon, { name: icon }), lines ? a("textarea", {
					...own,
					rows: lines
				}) : a("input", {
					...own,
					type: field.type ?? "text",
					autocomplete: field.autocomplete,
					inputMode: field.inputMode
				})]
			}),
			(problem || hint) && a("p", {
				id: `${id}-more`,
				class: problem ? "problem" : "soft small",
				children: [problem ? a(Icon, { name: "alert" }) : null, problem ?? hint]
			})
		]
	});
};
var useText = (first = "") => useSignal(first);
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
var metresBetween = (a, b) => {
	const [from, to] = [spotOf(a), spotOf(b)];
	const metres = metresPerPixel((from[1] + to[1]) / 2, 0) * 256;
	return Math.hypot(from[0] - to[0], from[1] - to[1]) * metres;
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
var STEP = 80;
var KEYS$1 = {
	ArrowLeft: [STEP, 0],
	ArrowRight: [-80, 0],
	ArrowUp: [0, STEP],
	ArrowDown: [0, -80]
};
var listen$2 = (element, { move, zoom }, signal) => {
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
		const step = KEYS$1[event.key];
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
	write$1(context, view, pieces, inks);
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
var write$1 = (context, { width, height }, pieces, inks) => {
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
var REST_MS = 90;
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
		listen$2(this.#host, {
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
		else this.#rest = setTimeout(() => this.#draw(), REST_MS);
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
	const host = _$1(null);
	const map = _$1(null);
	const isMoved = _$1(false);
	const cover = _$1(null);
	const pressed = _$1({
		x: 0,
		y: 0
	});
	const onMove = _$1(props.onMove);
	onMove.current = props.onMove;
	const scale = useSignal({
		metres: 0,
		width: 0
	});
	const own = ground.value;
	y$2(() => {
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
	y$2(() => {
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
	y$2(() => map.current?.line(JSON.parse(toDraw)), [toDraw, own]);
	y$2(() => {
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
	y$2(() => {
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
var STEPS$1 = {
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
			const step = STEPS$1[event.key];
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
// src/courier/stage.tsx
var Stage = ({ map, ways, foot, children }) => a("div", {
	class: map ? "stage" : "stage bare",
	children: [map, a("div", {
		class: "panel",
		children: [
			a("div", {
				class: "stack",
				children
			}),
			ways,
			foot && a("div", {
				class: "foot",
				children: foot
			})
		]
	})]
});
// src/courier/steps.ts
var STATES = [
	"assigned",
	"at_store",
	"picked_up",
	"at_door",
	"failed",
	"returning"
];
var LAST = [
	"delivered",
	"returned",
	"dropped"
];
var THERE = ["at_store", "at_door"];
var isAtStop = ({ state }) => THERE.includes(state);
var moved = (work, steps) => ({
	...work,
	deliveries: work.deliveries.flatMap((delivery) => {
		const own = steps.filter(({ order_id, fence }) => order_id === delivery.order_id && fence === delivery.fence);
		return own.some(({ status }) => LAST.includes(status)) ? [] : [own.reduce(further, delivery)];
	})
});
var further = (delivery, { status }) => {
	const to = STATES.indexOf(status);
	const state = STATES[to];
	if (!state || to <= STATES.indexOf(delivery.state)) return delivery;
	const isCarried = to >= STATES.indexOf("picked_up");
	const stops = delivery.stops.filter(({ kind }) => !(isCarried && kind === "pickup"));
	return {
		...delivery,
		state,
		stops
	};
};
var nextOf = (deliveries, here, chosen, planned) => {
	const own = deliveries.find(({ order_id }) => order_id === chosen);
	const far = ({ stops: [stop] }) => here && stop ? metresBetween(here, stop.point) : 0;
	const rank = (one) => planned?.indexOf(one.order_id) ?? far(one);
	const sorted = [...deliveries].sort((a, b) => rank(a) - rank(b));
	return own ?? sorted.find(isAtStop) ?? sorted[0];
};
var numberOf = (order_id) => order_id.slice(-4).toUpperCase();
// src/courier/task.ts
var PROOFS = [
	"age_check",
	"pin",
	"signature",
	"photo"
];
var NEAR_M = 150;
var needsOf = ({ delivery, order, memory, here }) => {
	const asked = new Set([...delivery.proof ?? [], ...memory.needed]);
	const [door] = delivery.stops;
	const isShown = [
		"pin",
		"signature",
		"photo"
	].some((proof) => asked.has(proof));
	const isFar = here && door && metresBetween(here, door.point) > NEAR_M;
	if (!isShown && isFar) asked.add("photo");
	if (memory.tries_left === 0 && asked.delete("pin")) asked.add("photo");
	const proofs = PROOFS.filter((proof) => asked.has(proof));
	return order?.payment_state === "cash_due" ? ["cash", ...proofs] : proofs;
};
var kitchenOf = ({ delivery, memory }) => delivery.stops.find(({ kind }) => kind === "pickup") ?? memory.kitchen;
var doorOf = ({ delivery }) => delivery.stops.find(({ kind }) => kind === "drop");
var nameOf = ({ delivery }) => delivery.number || numberOf(delivery.order_id);
var signOf = (stop, order) => {
	const name = order?.restaurant_name;
	const label = stop?.label ?? name ?? "";
	if (name && label.startsWith(`${name}, `)) return [name, label.slice(name.length + 2)];
	const comma = label.indexOf(", ");
	return comma < 0 ? [label, ""] : [label.slice(0, comma), label.slice(comma + 2)];
};
var cashOf = ({ order }) => order?.payment_state === "cash_due" ? order.receipt.total : void 0;
var arrivedAt = ({ order, memory }) => {
	const step = order?.timeline.find(({ what }) => what === "delivery.at_door");
	return memory.at_door ?? (step && Date.parse(step.occurred_at ?? step.at));
};
var isCooking = ({ order }) => order !== void 0 && ["accepted", "preparing"].includes(order.state);
var callTo = (stop) => {
	const phone = stop?.phone;
	return phone ? [{
		text: t("call"),
		icon: "phone",
		href: `tel:${phone}`
	}] : [];
};
var wayTo = ({ point: { lat, lng }, label }, agent) => {
	const place = `${lat},${lng}`;
	if (/iPhone|iPad|Macintosh/.test(agent)) return `maps:?daddr=${place}`;
	return `geo:${place}?q=${place}(${encodeURIComponent(label ?? "")})`;
};
// src/courier/stop-head.tsx
var StopHead = ({ what, small, far, aside, name, address, note }) => a("div", {
	class: small ? "stop-head small-head" : "stop-head",
	children: [
		what && a("p", {
			class: "side wrap",
			children: [a("span", {
				class: "what grow",
				children: [what, far !== void 0 && a("span", {
					class: "number far",
					children: distance(far)
				})]
			}), aside]
		}),
		a("h2", { children: a("bdi", { children: name }) }),
		address && a("p", {
			class: "address",
			children: a("bdi", { children: address })
		}),
		note && a("p", {
			class: "note",
			children: [a(Icon, { name: "note" }), a("bdi", { children: note })]
		})
	]
});
var Ways = ({ ways }) => a("div", {
	class: "ways",
	children: ways.map((way) => {
		const inside = a($, { children: [a(Icon, { name: way.icon }), way.text] });
		return "href" in way ? a("a", {
			href: way.href,
			children: inside
		}, way.text) : a("button", {
			type: "button",
			onClick: way.onPress,
			children: inside
		}, way.text);
	})
});
var navigationTo = (stop) => ({
	text: t("navigate"),
	icon: "way",
	href: wayTo(stop, navigator.userAgent)
});
// src/courier/shift.tsx
var VEHICLES = [
	"foot",
	"bicycle",
	"scooter",
	"car"
];
var Shift = (shift) => {
	const { isOn, city, here, today, vehicle, payHref, onVehicle } = shift;
	const at = isOn && here || city.centre;
	const me = {
		name: "me",
		at,
		label: t("you_are_here"),
		icon: "bike",
		kind: "warm"
	};
	const waitAt = isOn ? shift.waitAt : void 0;
	const pins = isOn && here ? [me] : [];
	if (waitAt) pins.push({
		name: "wait",
		at: waitAt.point,
		label: waitAt.label,
		icon: "pot"
	});
	return a(Stage, {
		map: a(MapView, {
			label: city.name,
			pins,
			fit: waitAt ? [at, waitAt.point] : [at]
		}),
		ways: waitAt && a(Ways, { ways: [navigationTo(waitAt)] }),
		foot: a(ShiftSwitch, {
			isOn,
			onTurn: shift.onTurn
		}),
		children: [
			isOn && a("p", {
				class: "looking",
				role: "status",
				children: t("waiting")
			}),
			a("a", {
				class: "today",
				href: payHref,
				children: [
					a("span", {
						class: "grow",
						children: [a("span", {
							class: "soft",
							children: t("today")
						}), a("b", {
							class: "number",
							children: today ? money(today.earned) : "–"
						})]
					}),
					a("span", {
						class: "number",
						children: today && t("deliveries", { count: today.deliveries })
					}),
					a(Icon, { name: "next" })
				]
			}),
			a(Hints, { ...shift }),
			a("div", {
				"aria-live": "polite",
				children: waitAt && a(Hint, {
					icon: "place",
					title: t("wait_near", { name: waitAt.label }),
					children: [here && a("span", {
						class: "number",
						"aria-live": "off",
						children: [
							t("from_here", { distance: distance(metresBetween(here, waitAt.point)) }),
							".",
							" "
						]
					}), t("wait_near_detail")]
				})
			}),
			!isOn && vehicle && a(OneOf, {
				chips: true,
				label: t("vehicle"),
				value: vehicle,
				options: VEHICLES.map((value) => ({
					value,
					text: t(value)
				})),
				onChange: onVehicle
			})
		]
	});
};
var Hints = ({ isOn, trouble, isAwake, isSilent, city }) => a($, { children: [
	trouble && a(Hint, {
		icon: "place",
		isBad: true,
		title: t(`place_${trouble}`, { city: city.name }),
		children: t(`place_${trouble}_detail`)
	}),
	isOn && isSilent && a(Hint, {
		icon: "bell",
		children: t("is_silent")
	}),
	isOn && !trouble && a(Hint, {
		icon: "sun",
		children: t(isAwake ? "stays_on" : "goes_dark")
	})
] });
var Hint = ({ icon, title, isBad, children }) => a("p", {
	class: isBad ? "hint bad" : "hint",
	role: isBad ? "alert" : void 0,
	children: [a(Icon, { name: icon }), a("span", { children: [title && a("b", { children: title }), children] })]
});
var ShiftSwitch = ({ isOn, onTurn }) => {
	const turned = useSignal();
	const turn = async () => {
		if (turned.value !== void 0) return;
		turned.value = !isOn;
		await Promise.resolve(onTurn(!isOn)).finally(() => {
			turned.value = void 0;
		});
	};
	const busy = turned.value === void 0 ? void 0 : t(turned.value ? "starting" : "ending");
	return a("button", {
		type: "button",
		role: "switch",
		class: "shift-switch",
		"aria-checked": isOn,
		"aria-disabled": busy !== void 0 || void 0,
		onClick: turn,
		children: [a("span", {
			class: "grow",
			children: [a("b", { children: busy ?? t(isOn ? "on_shift" : "off_shift") }), a("span", { children: t(isOn ? "on_detail" : "off_detail") })]
		}), a("span", {
			class: "track",
			children: busy ? a("span", { class: "busy" }) : null
		})]
	});
};
// src/courier/apply.tsx
var Apply = ({ isKnown, onApply, onLogIn }) => {
	const [name, contact, password] = [
		useText(),
		useText(),
		useText()
	];
	const vehicle = useSignal("bicycle");
	const wrong = useSignal();
	const isBusy = useSignal(false);
	const submit = async (event) => {
		event.preventDefault();
		if (isBusy.value) return;
		isBusy.value = true;
		wrong.value = void 0;
		try {
			const [who, to, secret] = [
				name.value,
				contact.value,
				password.value
			];
			await onApply({
				name: who,
				contact: to,
				password: secret,
				vehicle: vehicle.value
			});
		} catch (error) {
			wrong.value = {
				...explain(error),
				isKnown: isRefused(error, "contact_taken")
			};
		} finally {
			isBusy.value = false;
		}
	};
	const fields = wrong.value?.fields ?? {};
	const isAbout = Object.keys(fields).length > 0;
	return a("form", {
		class: "stack apply",
		onSubmit: submit,
		children: [
			a("p", {
				class: "soft",
				children: t("apply_detail")
			}),
			!isKnown && a($, { children: [
				a(Field, {
					label: shared("your_name"),
					value: name,
					autocomplete: "name",
					problem: fields["/name"]
				}),
				a(Field, {
					label: t("phone_or_mail"),
					value: contact,
					autocomplete: "username",
					problem: fields["/phone"] ?? fields["/email"]
				}),
				a(Field, {
					label: shared("password"),
					type: "password",
					value: password,
					autocomplete: "new-password",
					problem: fields["/password"]
				})
			] }),
			a(OneOf, {
				label: t("vehicle"),
				value: vehicle.value,
				options: VEHICLES.map((value) => ({
					value,
					text: t(value)
				})),
				onChange: (value) => {
					vehicle.value = value;
				}
			}),
			wrong.value && !isAbout && a("p", {
				class: "problem",
				role: "alert",
				children: [a(Icon, { name: "alert" }), wrong.value.text]
			}),
			wrong.value?.isKnown && a(Button, {
				large: true,
				wide: true,
				onPress: onLogIn,
				children: shared("log_in")
			}),
			a(Submit, {
				wide: true,
				large: true,
				busy: isBusy.value,
				children: t("send_application")
			}),
			!isKnown && a(Button, {
				kind: "quiet",
				onPress: onLogIn,
				children: t("has_account")
			})
		]
	});
};
// src/ui/loaded.tsx
var FRESH_MS$1 = 6e4;
var Loaded = ({ value, at, problem, onRetry, waiting, children }) => {
	const retry = a(Button, {
		onPress: onRetry,
		children: shared("try_again")
	});
	if (value === void 0 || lacksRegion.value) {
		if (!problem) return a($, { children: waiting ?? a(Skeleton, {}) });
		return a(Empty, {
			icon: "alert",
			title: problem,
			action: retry
		});
	}
	return a($, { children: [problem !== void 0 && at !== void 0 && now() - at > FRESH_MS$1 && a("p", {
		class: "aged",
		role: "status",
		children: [a("span", {
			class: "grow",
			children: shared("as_of", { ago: ago(at) })
		}), retry]
	}), children(value)] });
};
// src/start/shown.tsx
var Shown = ({ name, read, waiting, children }) => {
	const content = useContent(name, read);
	const { value, at, error } = content;
	return a(Loaded, {
		value,
		at,
		problem: error === void 0 ? void 0 : explain(error).text,
		onRetry: () => content.load(read),
		waiting,
		children
	});
};
// src/courier/awake.ts
var isKept = y$1(false);
var isAwake = isKept;
var keepAwake = (signal) => {
	const lock = navigator.wakeLock;
	let held;
	const hold = async () => {
		if (!lock || document.hidden || signal.aborted) return;
		held = await lock.request("screen").catch(() => void 0);
		isKept.value = held !== void 0;
		held?.addEventListener("release", () => {
			isKept.value = false;
		});
		if (signal.aborted) await held?.release();
	};
	document.addEventListener("visibilitychange", hold, { signal });
	signal.addEventListener("abort", () => void held?.release());
	hold();
};
// src/courier/days.ts
var DAY_MS = 864e5;
var aheadOf = (at, zone) => {
	const format = new Intl.DateTimeFormat("en-GB", {
		timeZone: zone,
		dateStyle: "short",
		timeStyle: "medium"
	});
	const { year = 0, month = 1, day, hour, minute, second } = Object.fromEntries(format.formatToParts(at).map(({ type, value }) => [type, +value]));
	return Date.UTC(year, month - 1, day, hour, minute, second) - Math.floor(at / 1e3) * 1e3;
};
var midnight = (at, zone, days = 0) => {
	const local = Math.floor((at + aheadOf(at, zone)) / DAY_MS) * DAY_MS + days * DAY_MS;
	return local - aheadOf(local - aheadOf(at, zone), zone);
};
var monday = (at, zone, weeks = 0) => {
	return midnight(at, zone, -((new Date(at + aheadOf(at, zone)).getUTCDay() + 6) % 7) + weeks * 7);
};
// src/ui/pin-pad.tsx
var KEYS = [
	"1",
	"2",
	"3",
	"4",
	"5",
	"6",
	"7",
	"8",
	"9",
	"",
	"0",
	"delete"
];
var PinPad = ({ label, length = 4, value, onChange, onDone, problem }) => {
	const press = (key) => {
		if (key === "delete") return onChange(value.slice(0, -1));
		if (value.length >= length) return;
		onChange(value + key);
		if (value.length + 1 === length) onDone?.(value + key);
	};
	d$2(() => {
		const type = (event) => {
			const isTyping = event.target instanceof HTMLInputElement;
			const key = event.key === "Backspace" ? "delete" : event.key;
			if (!isTyping && (key === "delete" || /^\d$/.test(key))) press(key);
		};
		document.addEventListener("keydown", type);
		return () => document.removeEventListener("keydown", type);
	});
	return a("div", {
		class: "pin-pad",
		role: "group",
		"aria-label": label,
		children: [
			a("p", {
				class: problem ? "digits wrong" : "digits",
				"aria-live": "polite",
				children: [a("span", {
					class: "heard",
					children: shared("digits_entered", {
						count: value.length,
						length
					})
				}), Array.from({ length }, (_, at) => a("span", {
					class: "number",
					"aria-hidden": "true",
					children: value[at] ?? ""
				}, at))]
			}),
			problem && a("p", {
				class: "problem",
				role: "alert",
				children: [a(Icon, { name: "alert" }), problem]
			}),
			a("div", {
				class: "keys",
				children: KEYS.map((key) => key === "" ? a("span", {}, "none") : a("button", {
					type: "button",
					class: "number",
					"aria-label": key === "delete" ? shared("delete_digit") : void 0,
					onClick: () => press(key),
					children: key === "delete" ? a(Icon, { name: "erase" }) : key
				}, key))
			})
		]
	});
};
// src/courier/next-step.tsx
var SETTLE_MS = 600;
var NextStep = ({ text, icon, disabled, onPress }) => {
	const isSettled = useSignal(false);
	const isBusy = useSignal(false);
	y$2(() => {
		isSettled.value = false;
		const timer = setTimeout(() => {
			isSettled.value = true;
		}, SETTLE_MS);
		return () => clearTimeout(timer);
	}, [text, isSettled]);
	const press = async () => {
		if (!isSettled.value || isBusy.value || disabled) return;
		isBusy.value = true;
		try {
			await onPress();
		} finally {
			isBusy.value = false;
		}
	};
	return a("button", {
		type: "button",
		class: "button main large wide",
		disabled,
		"aria-disabled": !isSettled.value || isBusy.value || void 0,
		onClick: press,
		children: [isBusy.value ? a("span", { class: "busy" }) : icon && a(Icon, { name: icon }), text]
	});
};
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
// src/courier/guidance.ts
var OFF_M = 40;
var MISSES = 3;
var FAR_M = 150;
var STAY_M = 30;
var lengthOf = (line) => line.reduce((sum, place, at) => sum + metresBetween(line[at - 1] ?? place, place), 0);
var legsOf = ({ source, routes }, points) => points.slice(1).map((to, index) => {
	const steps = source === "roads" ? routes[0]?.legs[index]?.steps ?? [] : [];
	const line = [points[index] ?? to];
	const turns = [];
	for (const [at, { geometry, maneuver }] of steps.entries()) {
		const places = placesOf(geometry);
		line.push(...places.slice(0, 1));
		const calls = steps[at - 1]?.voiceInstructions.map((it) => ({
			before_m: it.distanceAlongGeometry,
			text: it.announcement
		})).sort((a, b) => b.before_m - a.before_m);
		const { instruction, type, modifier } = maneuver;
		if (calls) turns.push({
			at_m: lengthOf(line),
			instruction,
			type,
			modifier,
			calls
		});
		line.push(...places.slice(1));
	}
	return {
		line: [...line, to],
		turns
	};
});
var placesOf = (line) => typeof line === "string" ? [] : line.coordinates.map(([lng = 0, lat = 0]) => ({
	lat,
	lng
}));
var nearestOn = (a, b, place) => {
	const [[ax, ay], [bx, by], [x, y]] = [
		spotOf(a),
		spotOf(b),
		spotOf(place)
	];
	const square = (bx - ax) ** 2 + (by - ay) ** 2;
	const along = square === 0 ? 0 : ((x - ax) * (bx - ax) + (y - ay) * (by - ay)) / square;
	const share = Math.min(1, Math.max(0, along));
	return {
		lat: a.lat + (b.lat - a.lat) * share,
		lng: a.lng + (b.lng - a.lng) * share
	};
};
var progressOn = ({ line, turns }, here, before) => {
	let best = {
		cost: Number.POSITIVE_INFINITY,
		off_m: 0,
		along_m: 0,
		on: here,
		index: 0
	};
	let length_m = 0;
	for (const [index, to] of line.entries()) {
		const from = line[index - 1] ?? to;
		const on = nearestOn(from, to, here);
		const [off_m, along_m] = [metresBetween(on, here), length_m + metresBetween(from, on)];
		const jump_m = Math.abs(along_m - (before?.along_m ?? 0));
		const cost = off_m + Math.min(jump_m / 10, STAY_M);
		if (cost < best.cost) best = {
			cost,
			off_m,
			along_m,
			on,
			index
		};
		length_m += metresBetween(from, to);
	}
	const { off_m, along_m, on, index } = best;
	const furthest_m = Math.max(before?.furthest_m ?? 0, off_m > OFF_M ? 0 : along_m);
	const misses = off_m > OFF_M || along_m < furthest_m - OFF_M ? (before?.misses ?? 0) + 1 : 0;
	return {
		along_m,
		furthest_m,
		left_m: length_m - along_m,
		misses,
		isOff: misses >= MISSES || off_m > FAR_M,
		rest: [on, ...line.slice(index)],
		turn: turns.find(({ at_m }) => at_m > along_m) ?? turns.at(-1)
	};
};
var metresToTurn = ({ turn, along_m }) => Math.max(0, (turn?.at_m ?? 0) - along_m);
var EARLY_M = 5;
var callOf = (progress) => {
	if (progress.misses > 0) return void 0;
	const metres = metresToTurn(progress);
	return progress.turn?.calls.findLast(({ before_m }) => metres <= before_m + EARLY_M);
};
// src/courier/voice.ts
var NAME$3 = "voice";
var isOn = y$1(false);
var canSpeak = () => "speechSynthesis" in globalThis;
var isSpeaking = isOn;
var startVoice = () => {
	isOn.value = canSpeak() && small.read(NAME$3) === true;
};
var chooseVoice = (on) => {
	small.write(NAME$3, on);
	if (!on) speechSynthesis.cancel();
	isOn.value = on;
};
var speak = (text) => {
	if (!isOn.peek()) return;
	if (speechSynthesis.pending) speechSynthesis.cancel();
	const sentence = new SpeechSynthesisUtterance(text);
	sentence.lang = language.peek();
	speechSynthesis.speak(sentence);
};
// src/courier/route-view.tsx
var WayMap = ({ label, stops, here, line = [] }) => {
	const pins = stopPins(stops);
	if (here) pins.push({
		name: "me",
		at: here,
		label: t("you_are_here"),
		icon: "bike",
		kind: "warm"
	});
	return a(MapView, {
		label,
		pins,
		line,
		fit: [...pins.map(({ at }) => at), ...line],
		room: ROOM
	});
};
var ROOM = {
	top: 28,
	right: 40,
	bottom: 76,
	left: 40
};
var visitText = ({ kind, number }) => t(`visit_${kind}`, { number });
var RouteMap = ({ label, task: { guide, here } }) => {
	return a(WayMap, {
		label,
		stops: (guide?.visits ?? []).map((visit) => ({
			point: visit.point,
			label: visitText(visit),
			isDoor: visit.kind === "drop"
		})),
		here,
		line: guide?.line
	});
};
var metresTo = (stop, { guide, here }) => guide?.progress && !guide.progress.isOff ? guide.progress.left_m : here && stop && metresBetween(here, stop.point);
var ARROWS = {
	straight: "M12 21V4M6.500 9.500 12 4l5.500 5.500",
	slight: "M8 21v-8l9-9M10 4h7v7",
	turn: "M6 21v-9a3 3 0 0 1 3-3h11M15 4l5 5-5 5",
	sharp: "M6 21V4l12 12M18 9v7h-7",
	uturn: "M17 21V9a5 5 0 0 0-10 0v8M3 13l4 4 4-4",
	roundabout: "M12 22v-5a4.500 4.500 0 1 0-.010 0M15.200 9.300 20 4.500M15.500 4h5v5",
	arrive: "M6 21V4h12l-3 4 3 4H6"
};
var arrowOf = ({ type, modifier }) => {
	if (type === "arrive" || type === "roundabout") return ARROWS[type];
	const [word = "straight"] = modifier?.split(" ") ?? [];
	return ARROWS[word] ?? ARROWS.turn;
};
var Arrow = ({ turn }) => {
	return a("svg", {
		class: turn.type !== "roundabout" && turn.modifier?.endsWith("left") ? "icon mirrored" : "icon",
		viewBox: "0 0 24 24",
		"aria-hidden": "true",
		children: a("path", { d: arrowOf(turn) })
	});
};
var NextTurn = ({ task: { guide, here } }) => {
	const progress = guide?.progress;
	if (!progress?.turn) return here ? a("p", {
		class: "soft small",
		children: t("straight_line")
	}) : null;
	const { turn, isOff } = progress;
	return a("section", {
		class: isOff ? "next-turn off" : "next-turn",
		"aria-label": t("next_turn"),
		children: [
			!isOff && a(Arrow, { turn }),
			a("p", {
				class: "grow",
				children: [!isOff && a("b", {
					class: "number",
					children: distance(metresToTurn(progress))
				}), a("span", {
					"aria-live": isSpeaking.value ? "off" : "polite",
					children: isOff ? t("off_route") : a("bdi", { children: turn.instruction })
				})]
			}),
			canSpeak() && a(Button, {
				icon: "sound",
				label: t("speak_turns"),
				pressed: isSpeaking.value,
				onPress: () => chooseVoice(!isSpeaking.value)
			})
		]
	});
};
var LaterStops = ({ task: { guide, delivery } }) => {
	const [, ...later] = guide?.visits ?? [];
	if (later.every(({ order_id }) => order_id === delivery.order_id)) return null;
	return a("ol", {
		class: "later-stops",
		"aria-label": t("later_stops"),
		start: 2,
		children: later.map((visit, at) => a("li", {
			class: "side",
			children: [
				a("b", {
					class: "mark number",
					children: at + 2
				}),
				a("span", {
					class: "grow",
					children: [
						a("b", { children: visitText(visit) }),
						" ",
						a("bdi", {
							class: "soft",
							children: visit.label
						})
					]
				}),
				visit.at && a("span", {
					class: "number",
					children: time(visit.at)
				})
			]
		}, `${visit.key} ${visit.kind}`))
	});
};
// src/courier/back-stop.tsx
var BackStop = ({ task, says }) => task.delivery.state === "failed" ? a(Failed, {
	task,
	says
}) : a(Returning, {
	task,
	says
});
var Failed = ({ task, says }) => {
	const { order } = task;
	const stop = kitchenOf(task);
	const [name, address] = signOf(stop, order);
	return a(Stage, {
		map: a(RouteMap, {
			label: t("bring_back"),
			task
		}),
		ways: stop && a(Ways, { ways: [navigationTo(stop)] }),
		foot: a(NextStep, {
			text: t("riding_back"),
			onPress: () => says.step("returning")
		}),
		children: [
			a(NextTurn, { task }),
			a(StopHead, {
				what: t("bring_back"),
				far: metresTo(stop, task),
				name: name || (order?.restaurant_name ?? ""),
				address
			}),
			a("p", { children: t("bring_back_detail") }),
			a(LaterStops, { task })
		]
	});
};
var Returning = ({ task, says }) => {
	const stop = kitchenOf(task);
	const [name, address] = signOf(stop, task.order);
	const code = useSignal("");
	const problem = useSignal();
	const give = async () => {
		const wrong = await says.number("returned", { proof: { code: code.value } });
		problem.value = wrong && explainProblem(wrong).text;
		code.value = "";
	};
	return a(Stage, {
		ways: stop && a(Ways, { ways: [navigationTo(stop)] }),
		foot: a(NextStep, {
			text: t("has_given_back"),
			icon: "check",
			disabled: code.value.length < 4,
			onPress: give
		}),
		children: [
			task.guide?.progress && a(NextTurn, { task }),
			a(StopHead, {
				small: true,
				what: t("bring_back"),
				name,
				address
			}),
			a("p", { children: t("ask_return_number") }),
			a(PinPad, {
				label: t("kitchen_number"),
				value: code.value,
				problem: problem.value,
				onChange: (value) => {
					code.value = value;
					if (value) problem.value = void 0;
				}
			})
		]
	});
};
// src/ui/badge.tsx
var Badge = ({ kind = "plain", icon, children }) => a("span", {
	class: `badge ${kind}`,
	children: [icon && a(Icon, { name: icon }), children]
});
var Count = ({ value }) => a("span", {
	class: "count number",
	children: count$1(value)
});
// src/ui/sheet.tsx
var FIELD = "textarea, input:not([type=radio], [type=checkbox], [type=file])";
var Sheet = ({ title, onClose, children, foot, head, aside }) => {
	const dialog = _$1(null);
	const id = j$1();
	y$2(() => {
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
					children
				}),
				foot && a("footer", {
					class: "side",
					children: foot
				})
			]
		})
	});
};
// src/courier/problem-sheet.tsx
var REASONS = [
	"refused",
	"wrong_address",
	"unsafe",
	"damaged",
	"lost",
	"accident",
	"vehicle"
];
var ProblemSheet = ({ task, says, onClose, first }) => {
	const reason = useSignal(first);
	const report = async () => {
		if (!reason.value) return;
		await says.step("failed", { reason: reason.value });
		onClose();
	};
	const [kitchen] = signOf(kitchenOf(task), task.order);
	return a(Sheet, {
		title: t("what_is_wrong"),
		onClose,
		foot: a("div", {
			class: "report",
			children: [reason.value && a(Then, {
				reason: reason.value,
				kitchen
			}), a(Button, {
				kind: "main",
				large: true,
				wide: true,
				disabled: !reason.value,
				onPress: report,
				children: t("report")
			})]
		}),
		children: a(OneOf, {
			bare: true,
			label: t("what_is_wrong"),
			value: reason.value,
			options: REASONS.map((value) => ({
				value,
				text: value === "vehicle" ? t("vehicle_broken") : t(value)
			})),
			onChange: (value) => {
				reason.value = value;
			}
		})
	});
};
var Then = ({ reason, kitchen }) => {
	const isTheirs = reason === "refused" || reason === "wrong_address";
	return a("div", {
		class: "then",
		role: "status",
		children: [
			isTheirs && a("p", { children: t("paid_and_back", { kitchen }) }),
			reason === "unsafe" && a("p", { children: t("then_unsafe") }),
			reason === "accident" && a("p", {
				class: "side wrap",
				children: [a("span", {
					class: "grow",
					children: t("then_accident")
				}), a("a", {
					class: "button bad large",
					href: "tel:112",
					children: [a(Icon, { name: "phone" }), t("call_emergency")]
				})]
			}),
			!isTheirs && reason !== "unsafe" && a("p", { children: t("then_unpaid") })
		]
	});
};
var GiveBack = (props) => a(Sheet, {
	title: t("give_back"),
	onClose: props.onClose,
	foot: a($, { children: [a(Button, {
		large: true,
		wide: true,
		onPress: props.onClose,
		children: shared("cancel")
	}), a(Button, {
		kind: "bad",
		large: true,
		wide: true,
		onPress: props.onGiveBack,
		children: t("give_back")
	})] }),
	children: a("p", { children: t("give_back_detail") })
});
// src/courier/door-stop.tsx
var ToDoor = ({ task, says }) => {
	const { order } = task;
	const stop = doorOf(task);
	const cash = cashOf(task);
	const isWrong = useSignal(false);
	const open = (is) => () => {
		isWrong.value = is;
	};
	return a(Stage, {
		map: a(RouteMap, {
			label: t("bring_to"),
			task
		}),
		ways: a(Ways, { ways: [
			...stop ? [navigationTo(stop)] : [],
			...callTo(stop),
			{
				text: t("problem"),
				icon: "help",
				onPress: open(true)
			}
		] }),
		foot: a(NextStep, {
			text: t("at_door"),
			onPress: () => says.step("at_door")
		}),
		children: [
			a(NextTurn, { task }),
			a(StopHead, {
				what: t("bring_to"),
				far: metresTo(stop, task),
				aside: order && a("span", {
					class: "number",
					children: t("expected", { span: span(order.promised.from, order.promised.to) })
				}),
				name: stop?.label ?? t("customer"),
				note: stop?.door_note
			}),
			cash && a("p", { children: a(Badge, {
				kind: "warm",
				icon: "card",
				children: t("take_cash", { amount: money(cash) })
			}) }),
			a(LaterStops, { task }),
			isWrong.value && a(ProblemSheet, {
				task,
				says,
				onClose: open(false)
			})
		]
	});
};
// src/ui/smaller-photo.ts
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
// src/ui/photo-input.tsx
var PhotoInput = ({ label, value, onChange, camera }) => {
	const problem = useSignal();
	const shown = useSignal();
	y$2(() => {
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
// src/ui/countdown.tsx
var Countdown = ({ until, urgent_s = 30, onEnd }) => {
	const end = new Date(until).getTime();
	const left = useSignal((end - now()) / 1e3);
	y$2(() => {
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
// src/courier/nobody-sheet.tsx
var WAIT_MS = 48e4;
var ATTEMPTS = 2;
var NobodySheet = (props) => {
	const { task, says, onClose } = props;
	const { attempts } = task.memory;
	const until = (arrivedAt(task) ?? now()) + WAIT_MS;
	const isOver = useSignal(now() >= until);
	const [kitchen] = signOf(kitchenOf(task), task.order);
	const isPossible = isOver.value && attempts.length >= ATTEMPTS;
	const report = async () => {
		await says.step("failed", { reason: "customer_absent" });
		onClose();
	};
	return a(Sheet, {
		title: t("nobody_opens"),
		onClose,
		foot: a(Button, {
			kind: "main",
			large: true,
			wide: true,
			disabled: !isPossible,
			onPress: report,
			children: t("nobody_came")
		}),
		children: [a("ol", {
			class: "nobody",
			children: [
				a(Part, {
					isDone: attempts.length >= ATTEMPTS,
					title: t("try_twice"),
					children: [attempts.length > 0 && a("p", {
						class: "soft number",
						children: t("tried_at", { times: list(attempts.map(time)) })
					}), a(Ways, { ways: [...callTo(doorOf(task)), {
						text: t("tried"),
						icon: "bell",
						onPress: () => void says.attempt()
					}] })]
				}),
				a(Part, {
					isDone: isOver.value,
					title: t("wait_until", { time: time(until) }),
					children: !isOver.value && a(Countdown, {
						until,
						urgent_s: 0,
						onEnd: () => {
							isOver.value = true;
						}
					})
				}),
				a(Part, {
					title: t("what_then"),
					children: a("p", { children: t("paid_and_back", { kitchen }) })
				})
			]
		}), !isPossible && a("p", {
			class: "soft small",
			children: t("not_yet")
		})]
	});
};
var Part = ({ title, isDone, children }) => a("li", {
	class: isDone ? "done" : void 0,
	children: [a("h3", { children: [isDone && a(Icon, { name: "check" }), title] }), children]
});
// src/courier/signature-field.tsx
var WIDTH = 1e3;
var HEIGHT = 400;
var PEN = 7;
var LEAST = 200;
var SignatureField = (props) => {
	const canvas = _$1(null);
	const line = _$1({ length: 0 });
	const { onChange } = props;
	const clear = () => {
		const context = canvas.current?.getContext("2d");
		if (!context) return;
		context.fillStyle = "#fff";
		context.fillRect(0, 0, WIDTH, HEIGHT);
		line.current.length = 0;
		onChange(void 0);
	};
	y$2(() => {
		clear();
		const stop = new AbortController();
		if (canvas.current) listen$1(canvas.current, line.current, onChange, stop.signal);
		return () => stop.abort();
	}, []);
	return a("div", {
		class: "signature",
		children: [a("canvas", {
			ref: canvas,
			width: WIDTH,
			height: HEIGHT,
			role: "img",
			"aria-label": t("sign_field")
		}), a(Button, {
			kind: "quiet",
			onPress: clear,
			children: t("clear")
		})]
	});
};
var listen$1 = (canvas, line, onChange, signal) => {
	const context = canvas.getContext("2d");
	if (!context) return;
	context.lineWidth = PEN;
	context.lineCap = "round";
	context.lineJoin = "round";
	let last;
	const at = ({ offsetX, offsetY }) => [offsetX / canvas.clientWidth * WIDTH, offsetY / canvas.clientHeight * HEIGHT];
	const down = (event) => {
		canvas.setPointerCapture(event.pointerId);
		last = at(event);
	};
	const move = (event) => {
		if (!last) return;
		const next = at(event);
		context.beginPath();
		context.moveTo(...last);
		context.lineTo(...next);
		context.stroke();
		line.length += Math.hypot(next[0] - last[0], next[1] - last[1]);
		last = next;
	};
	const up = () => {
		last = void 0;
		if (line.length > LEAST) canvas.toBlob((image) => onChange(image ?? void 0), "image/png");
	};
	canvas.addEventListener("pointerdown", down, { signal });
	canvas.addEventListener("pointermove", move, { signal });
	canvas.addEventListener("pointerup", up, { signal });
	canvas.addEventListener("pointercancel", up, { signal });
};
// src/courier/hand-over.tsx
var HandOver = ({ task, says }) => {
	const shown = useSignal([]);
	const problem = useSignal();
	const open = needsOf(task).filter((need) => !shown.value.includes(need));
	const [need] = open;
	const age_checked = shown.value.includes("age_check") || need === "age_check";
	const go = async (pin, image) => {
		const shows = need === "photo" || need === "signature" ? need : void 0;
		if (shows && image) await says.picture(shows, image);
		if (shows && task.memory.tries_left === 0) return says.leaveToSupport();
		if (need && open.length > 1) {
			shown.value = [...shown.value, need];
			return;
		}
		if (!pin) return says.step("delivered", age_checked ? { proof: { age_checked } } : {});
		const wrong = await says.number("delivered", { proof: {
			pin,
			age_checked
		} });
		problem.value = wrong && explainProblem(wrong).text;
	};
	const step = {
		task,
		says,
		isLast: open.length <= 1,
		onDone: go
	};
	if (task.memory.is_with_support) return a(WithSupport, { ...step });
	if (need === "cash") return a(Cash, { ...step });
	if (need === "age_check") return a(Age, { ...step });
	if (need === "pin") return a(Pin, {
		...step,
		problem: problem.value
	});
	if (need === "signature") return a(Signature, { ...step });
	if (need === "photo") return a(Photo, { ...step });
	return a(AtDoor, {
		...step,
		foot: a(NextStep, {
			text: t("delivered"),
			icon: "check",
			onPress: () => go()
		}),
		children: a("h2", { children: t("hand_over") })
	});
};
var AtDoor = (props) => {
	const { task, says, foot, children } = props;
	const stop = doorOf(task);
	const sheet = useSignal();
	const turn = (to) => () => {
		sheet.value = to;
	};
	const sheetProps = {
		task,
		says,
		onClose: turn(void 0)
	};
	return a(Stage, {
		ways: a(Ways, { ways: [
			...callTo(stop),
			{
				text: t("nobody_opens"),
				icon: "bell",
				onPress: turn("nobody")
			},
			{
				text: t("problem"),
				icon: "help",
				onPress: turn("problem")
			}
		] }),
		foot,
		children: [
			a(StopHead, {
				small: true,
				name: stop?.label ?? t("customer"),
				note: stop?.door_note
			}),
			a("section", {
				class: "proof",
				children
			}),
			sheet.value === "nobody" && a(NobodySheet, { ...sheetProps }),
			sheet.value === "problem" && a(ProblemSheet, { ...sheetProps })
		]
	});
};
var Cash = (step) => {
	const cash = cashOf(step.task);
	return a(AtDoor, {
		...step,
		foot: a(NextStep, {
			text: t("has_cash"),
			icon: "check",
			onPress: () => step.onDone()
		}),
		children: [a("h2", {
			class: "amount",
			children: cash && t("take_cash", { amount: money(cash) })
		}), a("p", {
			class: "soft",
			children: t("take_cash_detail")
		})]
	});
};
var Age = (step) => {
	const isRefused = useSignal(false);
	const open = (is) => () => {
		isRefused.value = is;
	};
	return a(AtDoor, {
		...step,
		foot: a($, { children: [a(Button, {
			large: true,
			onPress: open(true),
			children: t("is_too_young")
		}), a(NextStep, {
			text: t("is_old_enough"),
			onPress: () => step.onDone()
		})] }),
		children: [
			a("h2", { children: t("check_age") }),
			a("p", { children: t("check_age_detail") }),
			isRefused.value && a(ProblemSheet, {
				...step,
				first: "refused",
				onClose: open(false)
			})
		]
	});
};
var Pin = ({ problem, ...step }) => {
	const pin = useSignal("");
	const isNew = useSignal(false);
	const send = async () => {
		await step.onDone(pin.value);
		pin.value = "";
		isNew.value = false;
	};
	const isFull = pin.value.length === 4;
	return a(AtDoor, {
		...step,
		foot: a(NextStep, {
			text: t("delivered"),
			icon: "check",
			disabled: !isFull,
			onPress: send
		}),
		children: [
			a("h2", { children: t("ask_pin") }),
			a("p", {
				class: "soft aside",
				children: t("ask_pin_detail")
			}),
			a(PinPad, {
				label: t("ask_pin"),
				value: pin.value,
				problem: isNew.value ? void 0 : problem,
				onChange: (value) => {
					pin.value = value;
					isNew.value = true;
				}
			})
		]
	});
};
var Signature = (step) => {
	const image = useSignal();
	const send = () => step.onDone(void 0, image.value);
	return a(AtDoor, {
		...step,
		foot: a(NextStep, {
			text: t("delivered"),
			icon: "check",
			disabled: !image.value,
			onPress: send
		}),
		children: [a("h2", { children: t("let_sign") }), a(SignatureField, { onChange: (signature) => {
			image.value = signature;
		} })]
	});
};
var Photo = (step) => {
	const { delivery, memory } = step.task;
	const image = useSignal();
	const isForSupport = memory.tries_left === 0;
	const isAsked = delivery.proof?.includes("photo");
	const why = isForSupport ? "photo_for_support" : isAsked ? "photo_at_door" : "photo_far";
	const text = t(isForSupport ? "send_photo" : "delivered");
	const send = () => step.onDone(void 0, image.value);
	return a(AtDoor, {
		...step,
		foot: a(NextStep, {
			text,
			icon: "check",
			disabled: !image.value,
			onPress: send
		}),
		children: [
			a("h2", { children: t("take_photo") }),
			a("p", { children: t(why) }),
			a(PhotoInput, {
				camera: true,
				label: t("take_photo"),
				value: image.value,
				onChange: (photo) => {
					image.value = photo;
				}
			})
		]
	});
};
var WithSupport = (step) => a(AtDoor, {
	...step,
	children: [a("h2", { children: t("with_support") }), a("p", { children: t("with_support_detail") })]
});
// src/courier/kitchen-stop.tsx
var Readiness = ({ task }) => task.order && !isCooking(task) ? a(Badge, {
	kind: "good",
	icon: "check",
	children: t("ready")
}) : a(Badge, {
	kind: "warm",
	icon: "clock",
	children: t("ready_at", { time: time(task.delivery.ready_at) })
});
var ToKitchen = ({ task, says }) => {
	const { order } = task;
	const stop = kitchenOf(task);
	const [name, address] = signOf(stop, order);
	const isGivingBack = useSignal(false);
	const open = (is) => () => {
		isGivingBack.value = is;
	};
	const far = metresTo(stop, task);
	return a(Stage, {
		map: a(RouteMap, {
			label: t("pick_up"),
			task
		}),
		ways: a(Ways, { ways: [...stop ? [navigationTo(stop)] : [], {
			text: t("problem"),
			icon: "help",
			onPress: open(true)
		}] }),
		foot: a(NextStep, {
			text: t("at_kitchen"),
			onPress: () => says.step("at_store")
		}),
		children: [
			a(NextTurn, { task }),
			a(StopHead, {
				what: t("pick_up"),
				far,
				aside: a(Readiness, { task }),
				name,
				address
			}),
			a(LaterStops, { task }),
			isGivingBack.value && a(GiveBack, {
				onClose: open(false),
				onGiveBack: () => says.step("dropped")
			})
		]
	});
};
var AtKitchen = ({ task, says }) => {
	const [name] = signOf(kitchenOf(task), task.order);
	const isAsking = useSignal(false);
	const isGivingBack = useSignal(false);
	const open = (is) => () => {
		isGivingBack.value = is;
	};
	if (isAsking.value) {
		const back = () => {
			isAsking.value = false;
		};
		return a(TakeEarly, {
			says,
			onBack: back
		});
	}
	const take = () => {
		if (!isCooking(task)) return says.step("picked_up");
		isAsking.value = true;
	};
	return a(Stage, {
		ways: a(Ways, { ways: [{
			text: t("problem"),
			icon: "help",
			onPress: open(true)
		}] }),
		foot: a(NextStep, {
			text: t("has_food"),
			icon: "bag",
			onPress: take
		}),
		children: [
			a("div", {
				class: "ask-for",
				children: [
					a("p", {
						class: "side",
						children: [a("span", {
							class: "grow",
							children: t("ask_for")
						}), a(Readiness, { task })]
					}),
					a("p", {
						class: "order-number number",
						children: nameOf(task)
					}),
					a("p", { children: a("bdi", { children: name }) })
				]
			}),
			task.order && a(Bag, { order: task.order }),
			a(LaterStops, { task }),
			isGivingBack.value && a(GiveBack, {
				onClose: open(false),
				onGiveBack: () => says.step("dropped")
			})
		]
	});
};
var Bag = ({ order }) => a("section", {
	class: "bag",
	children: [a("h2", { children: t("check_bag") }), a("ul", { children: order.receipt.lines.map(({ quantity, title, options }, at) => a("li", { children: [a("b", {
		class: "number",
		children: [count$1(quantity), "×"]
	}), a("span", { children: [a("bdi", { children: title }), options.length > 0 && a("span", {
		class: "soft detail",
		children: a("bdi", { children: options.map((option) => option.title).join(" · ") })
	})] })] }, at)) })]
});
var TakeEarly = ({ says, onBack }) => {
	const code = useSignal("");
	const problem = useSignal();
	const take = async () => {
		const wrong = await says.number("picked_up", { proof: { code: code.value } });
		problem.value = wrong && explainProblem(wrong).text;
		code.value = "";
	};
	return a(Stage, {
		foot: a($, { children: [a(Button, {
			large: true,
			onPress: onBack,
			children: shared("back")
		}), a(NextStep, {
			text: t("has_food"),
			disabled: code.value.length < 4,
			onPress: take
		})] }),
		children: [
			a("h2", { children: t("ask_kitchen_number") }),
			a("p", {
				class: "soft",
				children: t("ask_kitchen_number_detail")
			}),
			a(PinPad, {
				label: t("kitchen_number"),
				value: code.value,
				problem: problem.value,
				onChange: (value) => {
					code.value = value;
					if (value) problem.value = void 0;
				}
			}),
			a(Button, {
				kind: "quiet",
				large: true,
				wide: true,
				onPress: () => says.step("picked_up"),
				children: t("is_ready_there")
			})
		]
	});
};
// src/core/router.ts
var router = (base, pages) => {
	const now = y$1(placeAt(base, pages, location.href));
	const look = () => {
		now.value = placeAt(base, pages, location.href);
	};
	const go = (address, how) => {
		const steps = Number(history.state?.steps ?? 0);
		if (how) history.replaceState({ steps }, "", address);
		else history.pushState({ steps: steps + 1 }, "", address);
		look();
		if (!how) scrollTo(0, 0);
	};
	window.addEventListener("popstate", look);
	document.addEventListener("click", (event) => {
		const address = linkOf(event, base);
		if (address === void 0) return;
		event.preventDefault();
		if (address !== location.href) go(address);
	});
	return {
		now,
		go,
		to: (name, ...[values, query]) => addressOf(base, pages[name] ?? "", values, query),
		back: (otherwise) => history.state?.steps > 0 ? history.back() : go(otherwise, "replace")
	};
};
var placeAt = (base, pages, address) => {
	const { pathname, searchParams: query } = new URL(address);
	const parts = pathname.slice(base.length).replace(/\/$/, "").split("/");
	for (const [name, path] of Object.entries(pages)) {
		const values = valuesOf(path.split("/"), parts);
		if (values) return {
			name,
			values,
			query
		};
	}
	return {
		name: "lost",
		values: {},
		query
	};
};
var valuesOf = (path, parts) => {
	if (path.length !== parts.length) return void 0;
	const values = {};
	for (const [at, wanted] of path.entries()) {
		const part = parts[at] ?? "";
		if (!wanted.startsWith(":")) {
			if (wanted !== part) return void 0;
		} else {
			if (part === "") return void 0;
			try {
				values[wanted.slice(1)] = decodeURIComponent(part);
			} catch {
				return;
			}
		}
	}
	return values;
};
var addressOf = (base, path, values = {}, query = {}) => {
	const filled = path.replace(/:(\w+)/g, (_, name) => encodeURIComponent(values[name] ?? ""));
	const search = new URLSearchParams(query).toString();
	return base + filled + (search && `?${search}`);
};
var linkOf = (event, base) => {
	const isPlain = event.button === 0 && !(event.metaKey || event.ctrlKey || event.shiftKey);
	if (event.defaultPrevented || !isPlain || !(event.target instanceof Element)) return void 0;
	const link = event.target.closest("a");
	if (!link?.href || link.target || link.hasAttribute("download")) return void 0;
	const { origin, pathname, hash } = new URL(link.href);
	return origin === location.origin && `${pathname}/`.startsWith(base) && hash === "" ? link.href : void 0;
};
// src/courier/pages.ts
var pages = router("/courier/", {
	shift: "",
	pay: "pay",
	messages: "messages",
	me: "me",
	apply: "apply"
});
// src/ui/login-sheet.tsx
var LoginSheet = (props) => {
	const step = useSignal(props.first === "password" ? "password" : "contact");
	const who = useSignal("known");
	const contact = useText();
	const name = useText();
	const secret = useText();
	const problem = useSignal();
	const isBusy = useSignal(false);
	const isNew = who.value === "new";
	const form = _$1(null);
	const isFirst = _$1(true);
	y$2(() => {
		if (!isFirst.current) form.current?.querySelector(".box input")?.focus();
		isFirst.current = false;
	}, [step.value]);
	const send = async () => {
		if (step.value === "password") return props.onPassword(contact.value, secret.value);
		if (step.value === "code") return props.onCode(contact.value, secret.value, isNew ? name.value : void 0);
		const refused = await props.onSendCode(contact.value, isNew);
		if (!refused) turn("code");
		return refused;
	};
	const submit = async (event) => {
		event.preventDefault();
		if (isBusy.value) return;
		isBusy.value = true;
		problem.value = void 0;
		problem.value = await send().finally(() => {
			isBusy.value = false;
		});
	};
	const turn = (to) => {
		step.value = to;
		secret.value = "";
		problem.value = void 0;
	};
	const wrong = problem.value;
	return a(Sheet, {
		title: shared("log_in"),
		onClose: props.onClose,
		children: [
			props.why === "ended" && a("p", {
				class: "soft",
				children: shared("login_ended")
			}),
			a("form", {
				ref: form,
				class: "stack",
				onSubmit: submit,
				children: [
					step.value === "code" ? a(Field, {
						label: shared("code", { contact: contact.value }),
						value: secret,
						problem: wrong,
						hint: shared("code_hint"),
						inputMode: "numeric",
						autocomplete: "one-time-code",
						maxLength: 6
					}) : a($, { children: [
						props.newcomers && step.value === "contact" && a(OneOf, {
							chips: true,
							bare: true,
							label: shared("log_in"),
							value: who.value,
							options: [{
								value: "known",
								text: shared("have_account")
							}, {
								value: "new",
								text: shared("new_here")
							}],
							onChange: (value) => {
								who.value = value;
							}
						}),
						isNew && a(Field, {
							label: shared("your_name"),
							value: name,
							autocomplete: "name"
						}),
						a(Field, {
							label: shared("contact"),
							value: contact,
							autocomplete: "username",
							problem: step.value === "contact" ? wrong : void 0
						})
					] }),
					step.value === "password" && a(Field, {
						label: shared("password"),
						type: "password",
						value: secret,
						problem: wrong,
						autocomplete: "current-password"
					}),
					a(Submit, {
						wide: true,
						large: true,
						busy: isBusy.value,
						children: shared(step.value === "contact" ? "send_code" : "log_in")
					})
				]
			}),
			step.value === "code" && a(Button, {
				kind: "quiet",
				onPress: () => turn("contact"),
				children: shared("other_contact")
			}),
			step.value === "contact" && !isNew && a(Button, {
				kind: "quiet",
				onPress: () => turn("password"),
				children: shared("with_password")
			}),
			step.value === "password" && a(Button, {
				kind: "quiet",
				onPress: () => turn("contact"),
				children: shared("with_code")
			})
		]
	});
};
// src/ui/connection-bar.tsx
var ConnectionBar = ({ state, detail }) => a("div", {
	class: "connection",
	role: "status",
	children: state !== "on" && a("p", {
		class: state,
		children: [
			state === "off" ? a(Icon, { name: "wifi_off" }) : a("span", { class: "busy" }),
			shared(state === "off" ? "offline" : "connecting"),
			detail && a("span", {
				class: "soft",
				children: detail
			})
		]
	})
});
// src/ui/shell.tsx
var Shell = (props) => {
	const { title, app, ways = [], menu = "foot", head, tools, back, full } = props;
	const heading = _$1(null);
	const isFirst = _$1(true);
	y$2(() => {
		document.title = title === app ? app : `${title} · ${app}`;
		if (!isFirst.current) heading.current?.focus({ preventScroll: true });
		isFirst.current = false;
	}, [title, app]);
	return a("div", {
		class: `shell menu-${menu === "step" ? "side menu-step" : menu}${full ? " full" : ""}`,
		children: [
			a("a", {
				class: "skip",
				href: "#content",
				children: shared("to_content")
			}),
			a("div", {
				class: "top",
				children: [a(ConnectionBar, {
					state: props.connection,
					detail: props.connectionDetail
				}), a("header", {
					class: "side",
					children: [
						back && a("a", {
							class: "back",
							href: back.href,
							"aria-label": shared("back"),
							children: a(Icon, { name: "back" })
						}),
						a("h1", {
							ref: heading,
							tabIndex: -1,
							class: head ? "heard" : "grow",
							children: title
						}),
						head && a("div", {
							class: "grow",
							children: head
						}),
						tools
					]
				})]
			}),
			menu !== "none" && ways.length > 0 && a("nav", {
				"aria-label": shared("main_menu"),
				children: [(menu === "side" || menu === "step") && a("b", {
					class: "name",
					children: app
				}), ways.map(({ text, href, icon, open, count }) => a("a", {
					href,
					"aria-current": open ? "page" : void 0,
					children: [a("span", {
						class: "sign",
						children: [a(Icon, { name: icon }), count ? a(Count, { value: count }) : null]
					}), text]
				}, href))]
			}),
			a("main", {
				id: "content",
				children: props.children
			}),
			a(Toasts, {}),
			props.over
		]
	});
};
// src/start/frame.tsx
var Frame = ({ login, over, children, ...shell }) => a(Shell, {
	...shell,
	connection: connection.value,
	over: a($, { children: [over, a(Login, { ...login })] }),
	children: a("div", {
		class: "page",
		children
	}, contentRevision.value)
});
var said = async (act) => {
	try {
		await act;
		return;
	} catch (error) {
		const { text, fields } = explain(error);
		return Object.values(fields)[0] ?? text;
	}
};
var Login = (look) => {
	const asked = loginAsked.value;
	if (!asked) return null;
	return a(LoginSheet, {
		...look,
		why: asked.why,
		onSendCode: (contact, isNew) => said(sendCode(contact, isNew ? "sign_up" : "log_in")),
		onCode: (contact, code, name) => said(enterCode(contact, code, name)),
		onPassword: (contact, password) => said(logIn(contact, password)),
		onClose: () => asked.answer(false)
	});
};
// src/courier/news.ts
var KINDS = {
	"courier.approved": "approved",
	"courier.banned": "banned",
	"courier.unbanned": "unbanned",
	"courier.measured": "measured",
	"delivery.disposed": "disposed",
	"delivery.lost": "lost",
	"delivery.resumed": "resumed",
	"delivery.unassigned": "unassigned",
	"offer.withdrawn": "withdrawn",
	"order.courier_tipped": "tipped",
	"order.delayed": "delayed",
	"order.ready": "ready",
	"payout.made_to_courier": "paid_out"
};
var MOST$1 = 60;
var GO_ON_MS = 864e5;
var news = () => contentOf("news");
var known = () => news().value ?? { items: [] };
var lastHeard = () => {
	const { at } = news();
	return at !== void 0 && now() - at < GO_ON_MS ? known().last : void 0;
};
var hear = (event, currency) => {
	const item = itemOf(event, currency);
	const before = known();
	const isNew = item && !before.items.some(({ id }) => id === item.id);
	const items = isNew ? [item, ...before.items].slice(0, MOST$1) : before.items;
	news().set({
		...before,
		last: event.id,
		items
	});
	return isNew ? item : void 0;
};
var noteUnasked = ({ kind, delivery, other }) => {
	const { order_id, fence, number } = delivery;
	const at = new Date(now()).toISOString();
	const item = {
		id: `${order_id} ${fence}`,
		kind,
		at,
		number,
		other: other.number,
		order_id
	};
	const before = known();
	const others = before.items.filter(({ id }) => id !== item.id);
	news().set({
		...before,
		items: [item, ...others].slice(0, MOST$1)
	}, news().at);
	return item;
};
var itemOf = (event, currency) => {
	const kind = KINDS[event.type];
	if (!kind) return void 0;
	const data = event.data;
	const { order_id, amount } = data;
	const until = data.ready_at ?? data.until;
	return {
		id: event.id,
		kind,
		at: event.at,
		order_id,
		number: order_id && numberOf(order_id),
		amount: amount === void 0 ? void 0 : {
			amount,
			currency
		},
		until: typeof until === "number" ? until : void 0
	};
};
var unread = () => {
	const { items, read } = known();
	const at = items.findIndex(({ id }) => id === read);
	return at < 0 ? items.length : at;
};
var markRead = () => {
	const before = known();
	const [newest] = before.items;
	if (newest && newest.id !== before.read) news().set({
		...before,
		read: newest.id
	});
};
// src/core/queue.ts
var PAUSE_FIRST_MS$1 = 1e3;
var PAUSE_LONGEST_MS$1 = 3e4;
var Queue = class {
	#settings;
	#waiting = y$1([]);
	#refused = y$1([]);
	#wake = () => {};
	#read;
	#newest = 0;
	constructor(settings) {
		this.#settings = settings;
	}
	get waiting() {
		return this.#waiting;
	}
	get refused() {
		return this.#refused;
	}
	open() {
		return this.#begin();
	}
	async add(owner, work) {
		await this.#begin();
		const at = Date.now();
		this.#newest = Math.max(this.#newest + 1, at);
		const entry = {
			key: `${this.#newest.toString().padStart(15, "0")}-${drawKey()}`,
			owner,
			at,
			work
		};
		await large.write("work", this.#place(entry.key), entry);
		this.#waiting.value = [...this.#waiting.value, entry];
		this.#wake();
		small.write(this.#settings.name, entry.key);
		return entry;
	}
	async dismiss(key) {
		await large.forget("work", this.#place(key));
		this.#refused.value = this.#refused.value.filter((entry) => entry.key !== key);
	}
	async run(owner, signal) {
		const wake = () => this.#wake();
		const look = ({ key }) => {
			if (key === keptAs(this.#settings.name)) this.#look().then(wake);
		};
		if (typeof window !== "undefined") {
			window.addEventListener("online", wake, { signal });
			window.addEventListener("storage", look, { signal });
		}
		signal.addEventListener("abort", wake);
		const work = () => this.#run(owner, signal);
		await ((typeof navigator === "undefined" ? void 0 : navigator.locks)?.request(keptAs(`queue.${this.#settings.name}`), { signal }, work) ?? work()).catch((error) => {
			if (!signal.aborted) throw error;
		});
	}
	async #run(owner, signal) {
		await this.#look();
		for (let pause = PAUSE_FIRST_MS$1; !signal.aborted;) {
			const mine = this.#waiting.value.filter((entry) => entry.owner === owner);
			if (mine.length === 0) {
				await this.#rest();
				continue;
			}
			try {
				const { most = 1 } = this.#settings;
				const count = typeof most === "number" ? most : most(mine);
				await this.#send(mine.slice(0, Math.max(count, 1)), signal);
				pause = PAUSE_FIRST_MS$1;
			} catch {
				if (signal.aborted) return;
				await this.#rest(pause);
				pause = Math.min(pause * 2, PAUSE_LONGEST_MS$1);
			}
		}
	}
	async #send(entries, signal) {
		const refusal = (error) => {
			if (!(error instanceof CallError && error.failure.kind === "refused")) throw error;
			const { problem } = error.failure;
			return entries.map(() => problem);
		};
		const results = await this.#settings.send(entries, signal).catch(refusal);
		for (const [place, entry] of entries.entries()) {
			const refused = results[place];
			const name = this.#place(entry.key);
			await (refused ? large.write("work", name, {
				...entry,
				refused
			}) : large.forget("work", name));
			if (refused) this.#refused.value = [...this.#refused.value, {
				...entry,
				refused
			}];
			this.#waiting.value = this.#waiting.value.filter((one) => one.key !== entry.key);
		}
	}
	async #rest(ms) {
		const woken = new AbortController();
		this.#wake = () => woken.abort();
		const forever = new Promise((resolve) => {
			woken.signal.addEventListener("abort", () => resolve());
		});
		await (ms === void 0 ? forever : pauseFor(ms, woken.signal).catch(() => void 0));
	}
	#begin() {
		this.#read ??= this.#look();
		return this.#read;
	}
	async #look() {
		const entries = await large.all("work", this.#place(""));
		this.#newest = Math.max(this.#newest, Number.parseInt(entries.at(-1)?.key ?? "0", 10));
		this.#waiting.value = entries.filter((entry) => !entry.refused);
		this.#refused.value = entries.filter((entry) => entry.refused);
	}
	#place(key) {
		return `${this.#settings.name}/${key}`;
	}
};
// src/courier/memory.ts
var NAME$2 = "deliveries";
var NOTHING = {
	attempts: [],
	needed: []
};
var kept = y$1({});
var openMemory = () => {
	kept.value = small.read(NAME$2) ?? {};
};
var memoryOf = (order_id) => kept.value[order_id] ?? NOTHING;
var remember = (order_id, more) => {
	write({
		...kept.peek(),
		[order_id]: {
			...NOTHING,
			...kept.peek()[order_id],
			...more
		}
	});
};
var rememberOnly = (deliveries) => {
	const own = deliveries.map(({ order_id, stops }) => {
		const known = kept.peek()[order_id] ?? NOTHING;
		return [order_id, {
			...known,
			kitchen: stops.find(isKitchen) ?? known.kitchen
		}];
	});
	write(Object.fromEntries(own));
};
var isKitchen = ({ kind }) => kind === "pickup";
var write = (memories) => {
	if (JSON.stringify(memories) === JSON.stringify(kept.peek())) return;
	kept.value = memories;
	small.write(NAME$2, memories);
};
// src/courier/assignments.ts
var assignments = () => contentOf("work");
var since = [];
var asking;
var isOutdated$1 = false;
var read = async () => {
	since = [];
	const done = await answer("GET /v1/delivery/assignments");
	rememberOnly(done.value.deliveries);
	return {
		...done,
		value: moved(done.value, since)
	};
};
var refresh = () => {
	isOutdated$1 = true;
	asking ??= ask().finally(() => {
		asking = void 0;
	});
	return asking;
};
var ask = async () => {
	while (isOutdated$1) {
		isOutdated$1 = false;
		await assignments().load(read);
	}
};
var taken = (steps) => {
	since.push(...steps);
	const { value, at } = assignments();
	if (value) assignments().set(moved(value, steps), at);
};
// src/courier/outbox.ts
var MOST_STEPS = 100;
var LAST_STEP = "last_step";
var together = (waiting) => {
	const other = waiting.findIndex(({ work }) => work.kind !== "step");
	return Math.min(other < 0 ? waiting.length : other, MOST_STEPS);
};
var send$1 = async (entries, signal) => {
	try {
		const [first] = entries;
		if (!first || first.work.kind === "step") return await sendSteps(entries, signal);
		await sendOne(first, signal);
		return [];
	} catch (error) {
		if (error instanceof CallError && error.failure.kind === "refused" && error.failure.problem.status === 401) throw new Error(error.code);
		throw error;
	}
};
var sendOne = async ({ key, work }, signal) => {
	const { order_id, fence } = work;
	const path = {
		id: "me",
		order_id
	};
	if (work.kind === "picture") await call("POST /v1/delivery/{id}/order/{order_id}/proof", {
		path,
		query: {
			kind: work.shows,
			fence
		},
		body: work.image,
		key,
		signal
	});
	else await call("POST /v1/delivery/{id}/order/{order_id}/contact", {
		path,
		body: {
			event_id: key,
			fence
		},
		key,
		signal
	});
};
var sendPlaces = async (entries, signal) => {
	const positions = entries.flatMap(({ work }) => work.kind === "step" && work.place ? {
		point: work.place,
		occurred_at: work.occurred_at
	} : []);
	if (positions.length === 0) return;
	await call("POST /v1/delivery/{id}/positions", {
		path: { id: "me" },
		body: { positions },
		signal
	}).catch((error) => {
		if (!(error instanceof CallError && error.failure.kind === "refused")) throw error;
	});
};
var sendSteps = async (entries, signal) => {
	await sendPlaces(entries, signal);
	const ask = async () => {
		return (await call("POST /v1/delivery/{id}/batch", {
			path: { id: "me" },
			body: { events: entries.flatMap(eventOf) },
			signal
		})).results;
	};
	let results = await ask();
	if (results.some(isAtWrongTime)) results = await ask();
	const again = results.find(({ problem }) => problem?.retryable);
	if (again) throw new Error(again.problem?.code);
	const problems = results.map(({ problem }) => problem ?? void 0);
	taken(entries.flatMap(eventOf).filter((_, at) => !problems[at]));
	for (const [at, { work }] of entries.entries()) learn(work, problems[at]);
	refresh();
	return problems;
};
var eventOf = ({ key, work }) => {
	if (work.kind !== "step") return [];
	const { order_id, fence, status, proof, reason } = work;
	return [{
		event_id: key,
		order_id,
		fence,
		status,
		occurred_at: new Date(Math.min(Date.parse(work.occurred_at), now())).toISOString(),
		proof,
		reason
	}];
};
var isAtWrongTime = ({ problem }) => problem?.errors?.some(({ pointer }) => pointer.endsWith("/occurred_at")) ?? false;
var learn = ({ order_id }, problem) => {
	if (problem?.code === "pin_wrong") remember(order_id, { tries_left: Number(problem.tries_left) });
	if (problem?.code === "proof_missing" && Array.isArray(problem.needed)) remember(order_id, { needed: [...new Set([...memoryOf(order_id).needed, ...problem.needed.map(String)])] });
};
var outbox = new Queue({
	name: "said",
	most: together,
	send: send$1
});
var momentOfStep = () => {
	const at = Math.max(now(), (small.read(LAST_STEP) ?? 0) + 1);
	small.write(LAST_STEP, at);
	return new Date(at).toISOString();
};
// src/courier/refused.tsx
var Refused = ({ entries, onAgain, onDismiss }) => {
	const orders = [...new Set(entries.map(({ work }) => work.order_id))];
	if (orders.length === 0) return null;
	return a("div", {
		class: "refusals",
		role: "alert",
		children: orders.map((order_id) => {
			const first = entries.find(({ work }) => work.order_id === order_id);
			if (!first?.refused) return null;
			const { text, canRepeat } = adviceFor(first.refused, first.work);
			return a("section", {
				class: "refusal",
				children: [
					a("h2", { children: [
						a(Icon, { name: "alert" }),
						a("span", {
							class: "grow",
							children: titleOf$1(first.work)
						}),
						a("span", {
							class: "number",
							children: first.work.number
						})
					] }),
					a("p", { children: text }),
					a("div", {
						class: "side",
						children: [canRepeat && a(Button, {
							large: true,
							wide: true,
							onPress: () => onAgain(order_id),
							children: t("send_again")
						}), a(Button, {
							large: true,
							wide: true,
							onPress: () => onDismiss(order_id),
							children: t("ok")
						})]
					})
				]
			}, order_id);
		})
	});
};
var titleOf$1 = (said) => {
	if (said.kind !== "step") return t(said.kind === "picture" ? "step_picture" : "step_attempt");
	const { status } = said;
	return status === "accepted" || status === "declined" ? status : t(`step_${status}`);
};
var adviceFor = (problem, { number }) => {
	const { code, errors = [] } = problem;
	const isAbout = (field) => errors.some(({ pointer }) => pointer.endsWith(field));
	const once = (text) => ({
		text,
		canRepeat: false
	});
	if (code === "not_yours" || code === "order_unknown") return once(t("do_bring_back"));
	if (code === "proof_missing") return once(t("do_show"));
	if (code === "pin_wrong") return once(t("do_pin"));
	if (isAbout("/reason")) return once(t("do_wait"));
	if (isAbout("/occurred_at")) return once(t("do_support", { number }));
	if (code === "out_of_order" && problem.state !== "delivered") return {
		text: t("do_ask_kitchen"),
		canRepeat: true
	};
	return {
		text: explainProblem(problem).text,
		canRepeat: code !== "out_of_order"
	};
};
// src/core/event-frames.ts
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
// src/core/follow.ts
var SILENT_MS = 15e3;
var PAUSE_FIRST_MS = 250;
var PAUSE_LONGEST_MS = 5e3;
var follow = async (route, asked, listener) => {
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
		missed$1();
		leaveNode();
		await pauseFor(Math.min(PAUSE_FIRST_MS * 2 ** misses++, PAUSE_LONGEST_MS), signal).catch(() => void 0);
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
// src/courier/track.ts
var MOST = 100;
var Track = class {
	#points;
	constructor(points = []) {
		this.#points = points;
	}
	get points() {
		return this.#points;
	}
	add(point) {
		this.#points = [...this.#points, point];
		if (this.#points.length <= MOST) return;
		this.#points = this.#points.filter((_, at) => at >= MOST / 2 || at % 2 === 0);
	}
	forget(sent) {
		this.#points = this.#points.filter((point) => !sent.includes(point));
	}
};
// src/courier/riding.ts
var EVERY_MS = 5e3;
var FRESH_MS = 4e3;
var PATIENCE_MS = 4500;
var CHECK_MS = 3e4;
var STILL_MPS = 1;
var SEND_MS = 1e4;
var LOST_MS = 6e4;
var COARSE_M = 200;
var NAME$1 = "track";
var fix = y$1();
var problem = y$1();
var isCoarse = O(() => (fix.value?.accuracy ?? 0) > COARSE_M);
var reported = y$1();
var here = O(() => {
	const own = problem.value === "outside" ? void 0 : fix.value?.place;
	return reported.value ?? own;
});
var trouble = O(() => reported.value ? void 0 : problem.value);
var measured = () => {
	const last = fix.peek();
	return last && (last.isStill || Date.now() - last.at <= EVERY_MS) ? last.place : void 0;
};
var learnReported = async (signal) => {
	const hasOwn = () => fix.peek() !== void 0 && problem.peek() === void 0;
	const asked = {
		path: { id: "me" },
		signal,
		within_ms: EVERY_MS
	};
	const known = hasOwn() ? void 0 : await call("GET /v1/delivery/{id}", asked).catch(() => void 0);
	reported.value = (known?.age_ms ?? Number.POSITIVE_INFINITY) < CHECK_MS && !hasOwn() && known?.position || void 0;
};
var found = ({ coords }) => {
	const round = (degrees) => Math.round(degrees * 1e5) / 1e5;
	const place = {
		lat: round(coords.latitude),
		lng: round(coords.longitude)
	};
	const isStill = (coords.speed ?? 0) < STILL_MPS;
	fix.value = {
		place,
		at: Date.now(),
		accuracy: coords.accuracy,
		isStill
	};
	if (problem.value !== "outside") problem.value = void 0;
};
var missed = ({ code, PERMISSION_DENIED, TIMEOUT }) => {
	const last = fix.peek();
	if (code === PERMISSION_DENIED) problem.value = "denied";
	else if (code === TIMEOUT && last?.isStill) return;
	else if (Date.now() - (last?.at ?? 0) > LOST_MS) problem.value = "lost";
	if (last) fix.value = {
		...last,
		isStill: false
	};
};
var look$1 = (enableHighAccuracy) => new Promise((resolve) => {
	const options = {
		enableHighAccuracy,
		maximumAge: FRESH_MS,
		timeout: PATIENCE_MS
	};
	navigator.geolocation.getCurrentPosition((position) => resolve(found(position)), (error) => resolve(missed(error)), options);
});
var askForPlace = () => look$1(false);
var ride = (isCarrying, signal) => {
	const track = new Track(small.read(NAME$1));
	small.forget(NAME$1);
	let isSending = false;
	let checked = 0;
	const tell = async () => {
		const isOld = (than) => Date.now() - (fix.peek()?.at ?? 0) > than;
		if (isOld(CHECK_MS) && Date.now() - checked > CHECK_MS) {
			checked = Date.now();
			await look$1(isExact.peek());
		}
		learnReported(signal);
		const point = measured();
		if (!point || signal.aborted) return;
		track.add({
			point,
			occurred_at: new Date(now()).toISOString()
		});
		if (isSending) return;
		isSending = true;
		await send(track, signal);
		isSending = false;
	};
	const keep = () => {
		if (document.hidden && track.points.length > 0) small.write(NAME$1, track.points);
		else small.forget(NAME$1);
	};
	const isExact = O(() => isCarrying.value || isCoarse.value);
	const end = x(() => {
		const options = {
			enableHighAccuracy: isExact.value,
			maximumAge: FRESH_MS
		};
		const watch = navigator.geolocation.watchPosition(found, missed, options);
		return () => navigator.geolocation.clearWatch(watch);
	});
	const timer = setInterval(tell, EVERY_MS);
	tell();
	document.addEventListener("visibilitychange", keep, { signal });
	signal.addEventListener("abort", () => {
		clearInterval(timer);
		reported.value = void 0;
		end();
	});
};
var send = async (track, signal) => {
	const positions = track.points;
	const isNow = ({ occurred_at }) => now() - Date.parse(occurred_at ?? "") < EVERY_MS;
	const body = { positions: positions.length === 1 && positions.every(isNow) ? positions.map(({ point }) => ({ point })) : positions };
	try {
		await call("POST /v1/delivery/{id}/positions", {
			path: { id: "me" },
			body,
			signal,
			within_ms: SEND_MS
		});
		problem.value = void 0;
	} catch (error) {
		if (!(error instanceof CallError && error.failure.kind === "refused") || error.failure.problem.status === 401) return;
		if (error.code === "field_invalid") problem.value = "outside";
	}
	track.forget(positions);
};
// src/courier/turns.ts
var OLD_MS = 6e5;
var turns = new Queue({
	name: "shift",
	send: async ([entry], signal) => {
		if (!entry) return [];
		const { online } = entry.work;
		if (online && Date.now() - entry.at > OLD_MS) return [];
		await call("PUT /v1/delivery/{id}/online", {
			path: { id: "me" },
			body: { online },
			signal
		});
		await refresh();
		return [];
	}
});
var turning = O(() => turns.waiting.value.findLast((entry) => entry.owner === owner.value)?.work.online);
var isOnShift = () => turning.value !== false && (assignments().value?.online ?? false);
// src/courier/unasked.ts
var restaurantOf = ({ stops }) => stops.find(({ kind }) => kind === "pickup")?.restaurant_id ?? void 0;
var has = (all, { order_id }) => all.some((one) => one.order_id === order_id);
var unaskedIn = (before, after) => after.deliveries.flatMap((delivery) => {
	const from = restaurantOf(delivery);
	if (!from || has(before.deliveries, delivery) || has(before.offers, delivery)) return [];
	const there = before.deliveries.filter((one) => restaurantOf(one) === from);
	const gone = there.find((one) => !has(after.deliveries, one));
	const other = gone ?? there[0];
	return other ? [{
		kind: gone ? "swapped" : "joined",
		delivery,
		other
	}] : [];
});
// src/courier/work.ts
var VERDICT_MS = 3e3;
var WAITING_MS = 3e4;
var checked = y$1();
var opened = y$1(false);
var isOpen = opened;
var assigned = O(() => contentRevision.value >= 0 ? assignments().value : void 0);
var work = O(() => {
	const said = assigned.value;
	const held = checked.value;
	const steps = outbox.waiting.value.flatMap(({ owner: whose, work: step }) => {
		const isHeld = step.kind === "step" && step.status === held?.status;
		return step.kind === "step" && !(isHeld && step.order_id === held?.order_id) && whose === owner.value ? [step] : [];
	});
	return said && moved(said, steps);
});
var isCarrying = O(() => (work.value?.deliveries.length ?? 0) > 0);
var isAtWork = O(() => isOnShift() || isCarrying.value);
var orderOf = (order_id) => contentOf(`order/${order_id}`);
var readOrder = async (order_id) => {
	const content = orderOf(order_id);
	await content.load(() => answer("GET /v1/order/{order_id}", { path: { order_id } }));
	if (!content.value || memoryOf(order_id).kitchen) return;
	const { name, address, position } = await call("GET /v1/restaurants/{id}", { path: { id: content.value.restaurant_id } });
	remember(order_id, { kitchen: {
		kind: "pickup",
		point: position,
		label: `${name}, ${address}`
	} });
};
var readQuietly = (order_id) => void readOrder(order_id).catch(() => void 0);
var readCourier = () => answer("GET /v1/delivery/{id}", { path: { id: "me" } });
var put = async (about, what) => {
	const { order_id, fence, number = numberOf(order_id) } = about;
	const said = {
		order_id,
		fence,
		number,
		...what
	};
	try {
		return (await outbox.add(owner.peek() ?? "", said)).key;
	} catch {
		toast({
			text: t("nothing_kept"),
			kind: "bad"
		});
		return;
	}
};
var say = async (delivery, status, more = {}) => {
	if (status === "at_door") remember(delivery.order_id, { at_door: now() });
	const place = status === "delivered" ? measured() : void 0;
	return put(delivery, {
		kind: "step",
		status,
		occurred_at: momentOfStep(),
		place,
		...more
	});
};
var sayNumber = async (delivery, status, more) => {
	if (connection.peek() === "on") checked.value = {
		order_id: delivery.order_id,
		status
	};
	try {
		const key = await say(delivery, status, more);
		if (key && checked.peek()) await answered(key);
		const entry = outbox.refused.peek().find((one) => one.key === key);
		if (!key || entry?.refused?.code !== "pin_wrong") return void 0;
		await outbox.dismiss(key);
		return entry.refused;
	} finally {
		checked.value = void 0;
	}
};
var answered = (key) => new Promise((resolve) => {
	const timer = setTimeout(resolve, VERDICT_MS);
	const end = outbox.waiting.subscribe((waiting) => {
		if (waiting.some((entry) => entry.key === key)) return;
		clearTimeout(timer);
		resolve();
		queueMicrotask(() => end());
	});
});
var show = async (delivery, shows, image) => {
	await put(delivery, {
		kind: "picture",
		shows,
		image
	});
};
var tellAttempt = async (delivery, attempts) => {
	remember(delivery.order_id, { attempts: [...attempts, now()] });
	await put(delivery, { kind: "attempt" });
};
var sayAgain = async (order_id) => {
	for (const { key, owner: whose, work: said } of outbox.refused.peek()) {
		if (said.order_id !== order_id) continue;
		await outbox.add(whose, said);
		await outbox.dismiss(key);
	}
};
var listen = async (whileHidden, onNews, signal) => {
	const onEvent = (event) => {
		const item = hear(event, city().value?.currency ?? "EUR");
		const { order_id } = event.data;
		if (order_id && event.type.startsWith("order.")) readQuietly(order_id);
		if (event.type.startsWith("courier.")) contentOf("courier").load(readCourier);
		if (item) onNews(item);
		refresh();
	};
	await follow("GET /v1/delivery/{id}/stream", {
		path: { id: "me" },
		query: { after: lastHeard() },
		signal
	}, {
		onEvent,
		onOpen: () => void refresh(),
		whileHidden
	}).catch((error) => {
		if (!(error instanceof CallError)) throw error;
	});
};
var during = (isSo, act) => x(() => {
	if (!isSo()) return void 0;
	const stop = new AbortController();
	f$1(() => act(stop.signal));
	return () => stop.abort();
});
var tellUnasked = (onNews) => {
	let before;
	assigned.subscribe((after) => {
		const changes = before && after ? unaskedIn(before, after) : [];
		before = after;
		for (const change of changes) onNews(noteUnasked(change));
	});
};
var startWork = async (onNews) => {
	openMemory();
	const kept = [
		outbox.open(),
		turns.open(),
		news().recall(),
		assignments().recall()
	];
	await Promise.all(kept).catch(() => void 0);
	opened.value = true;
	during(() => account.value, (signal) => {
		const who = account.peek() ?? "";
		outbox.run(who, signal);
		turns.run(who, signal);
		if (!me.peek()) readMe().catch(() => void 0);
	});
	const listener = O(() => me.value?.courier_id && `${me.value.courier_id} ${isAtWork.value}`);
	during(() => listener.value, (signal) => void listen(isAtWork.peek(), onNews, signal));
	during(() => isAtWork.value, (signal) => {
		ride(isCarrying, signal);
		keepAwake(signal);
	});
	const carried = O(() => work.value?.deliveries.map((it) => it.order_id).join());
	during(() => carried.value, () => {
		for (const { order_id } of work.peek()?.deliveries ?? []) readQuietly(order_id);
	});
	const isIdle = O(() => isOnShift() && !isCarrying.value);
	during(() => isIdle.value, (signal) => {
		const timer = setInterval(() => document.hidden || refresh(), WAITING_MS);
		signal.addEventListener("abort", () => clearInterval(timer));
	});
	tellUnasked(onNews);
	window.addEventListener("online", () => void refresh());
};
// src/courier/screen.tsx
var Pending = () => {
	const own = outbox.refused.value.filter((entry) => entry.owner === owner.value);
	const dismiss = async (order_id) => {
		const entries = own.filter(({ work: said }) => said.order_id === order_id);
		await Promise.all(entries.map(({ key }) => outbox.dismiss(key)));
	};
	return a($, { children: [owner.value && !account.value && a("section", {
		class: "refusals",
		children: [a("p", {
			class: "refusal",
			children: t("steps_wait_login")
		}), a(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: needLogin,
			children: shared("log_in")
		})]
	}), a(Refused, {
		entries: own,
		onAgain: sayAgain,
		onDismiss: dismiss
	})] });
};
var Screen = ({ children, ...screen }) => {
	const { name } = pages.now.value;
	const ways = [
		{
			text: t("shift"),
			href: pages.to("shift"),
			icon: "bike",
			open: name === "shift",
			count: work.value?.deliveries.length
		},
		{
			text: t("pay"),
			href: pages.to("pay"),
			icon: "card",
			open: name === "pay"
		},
		{
			text: t("messages"),
			href: pages.to("messages"),
			icon: "bell",
			open: name === "messages",
			count: unread()
		},
		{
			text: t("me"),
			href: pages.to("me"),
			icon: "person",
			open: name === "me"
		}
	];
	const waiting = outbox.waiting.value.filter((entry) => entry.owner === owner.value).length;
	return a(Frame, {
		app: city().value?.name ?? t("app"),
		ways,
		login: { first: "password" },
		connectionDetail: waiting > 0 ? t("steps_wait", { count: waiting }) : void 0,
		...screen,
		children: [a(Pending, {}), children]
	});
};
// src/courier/delivery.tsx
var STEPS = {
	assigned: {
		title: "pick_up",
		Page: ToKitchen
	},
	at_store: {
		title: "pick_up",
		Page: AtKitchen
	},
	picked_up: {
		title: "bring_to",
		Page: ToDoor
	},
	at_door: {
		title: "hand_over",
		Page: HandOver
	},
	failed: {
		title: "bring_back",
		Page: BackStop
	},
	returning: {
		title: "bring_back",
		Page: BackStop
	}
};
var Delivery = ({ task, says, all, onChoose }) => {
	const { order_id, state } = task.delivery;
	const { title, Page } = STEPS[state] ?? STEPS.picked_up;
	return a(Screen, {
		full: true,
		menu: "none",
		title: `${nameOf(task)} · ${t(title)}`,
		head: a(Numbers, {
			all,
			open: order_id,
			onChoose
		}),
		tools: a(ButtonLink, {
			icon: "list",
			label: t("menu"),
			href: pages.to("messages")
		}),
		children: a(Page, {
			task,
			says
		}, `${order_id} ${state}`)
	});
};
var Numbers = ({ all, open, onChoose }) => a("p", {
	class: "numbers",
	children: all.map(({ order_id, number = numberOf(order_id) }) => all.length === 1 ? a("b", {
		class: "number",
		children: number
	}, order_id) : a("button", {
		type: "button",
		class: "number",
		"aria-pressed": order_id === open,
		onClick: () => onChoose(order_id),
		children: number
	}, order_id))
});
// src/courier/earned.ts
var PARTS = [
	"delivery_base",
	"distance",
	"tip",
	"call_out"
];
var isPayout = ({ what }) => what === "paid_out";
var earnedIn = ({ data, balance: { currency } }) => {
	const pay = data.filter((row) => !isPayout(row));
	const sums = new Map();
	for (const { kind, amount } of pay.flatMap(({ parts }) => parts)) {
		const name = PARTS.find((known) => known === kind) ?? "other";
		sums.set(name, (sums.get(name) ?? 0) + amount.amount);
	}
	const names = [...PARTS, "other"];
	return {
		total: {
			amount: pay.reduce((sum, { amount }) => sum + amount.amount, 0),
			currency
		},
		deliveries: pay.filter(({ parts }) => parts.some(isBase)).length,
		parts: names.flatMap((name) => {
			const amount = sums.get(name) ?? 0;
			return amount === 0 ? [] : [{
				name,
				amount: {
					amount,
					currency
				}
			}];
		}),
		rows: [...data].reverse()
	};
};
var isBase = ({ kind }) => kind === "delivery_base";
var payoutOf = ({ balance, cash }) => ({
	amount: balance.amount - (cash?.amount ?? 0),
	currency: balance.currency
});
// src/courier/offer.tsx
var wholeWay = ({ pickup, drop, distance_m }, here) => (here ? metresBetween(here, pickup.point) : 0) + (distance_m || metresBetween(pickup.point, drop.point));
var Offer = ({ offer, here, carried, onTake, onDecline, onEnd }) => {
	const { pickup, drop, expires_at, ready_at, pay } = offer;
	const [name, address] = signOf(pickup);
	const toKitchen = here && metresBetween(here, pickup.point);
	const isReady = Date.parse(ready_at) <= now();
	const stops = [{
		point: pickup.point,
		label: t("kitchen"),
		isDoor: false
	}, {
		point: drop.point,
		label: t("customer"),
		isDoor: true
	}];
	return a(Stage, {
		map: a(WayMap, {
			label: t("new_delivery"),
			stops,
			here
		}),
		foot: a($, { children: [a(Button, {
			large: true,
			onPress: onDecline,
			children: t("decline")
		}), a(NextStep, {
			text: t("take"),
			onPress: onTake
		})] }),
		children: a("div", {
			class: "offer",
			children: [
				a("p", {
					class: "side",
					children: [a("span", {
						class: "grow",
						children: a(Badge, {
							kind: "warm",
							icon: "bell",
							children: t("new_delivery")
						})
					}), a(Countdown, {
						until: expires_at,
						urgent_s: 10,
						onEnd
					})]
				}),
				a("p", {
					class: "side wrap",
					children: [pay && a("b", {
						class: "pay number",
						children: money(pay)
					}), a("span", {
						class: "facts",
						children: [a("b", { children: t("in_all", { distance: distance(wholeWay(offer, here)) }) }), a("span", { children: isReady ? t("ready") : t("ready_at", { time: time(ready_at) }) })]
					})]
				}),
				a("ol", {
					class: "stops",
					children: [a(Leg, {
						icon: "pot",
						name,
						more: address,
						children: toKitchen === void 0 ? void 0 : t("from_here", { distance: distance(toKitchen) })
					}), a(Leg, {
						icon: "home",
						name: t("customer"),
						children: t("further", { distance: distance(wholeWay(offer)) })
					})]
				}),
				a(Carried, {
					offer,
					carried
				})
			]
		})
	});
};
var Carried = ({ offer, carried }) => {
	const together = carried.filter((one) => restaurantOf(one) === offer.pickup.restaurant_id);
	if (together.length > 0) return a("p", { children: a(Badge, {
		kind: "good",
		icon: "bag",
		children: t("same_kitchen", { numbers: list(together.map(({ number }) => number)) })
	}) });
	const count = carried.length;
	if (count === 0) return null;
	return a("p", {
		class: "soft",
		children: count === 1 ? t("you_carry_one") : t("you_carry_some", { count })
	});
};
var Leg = ({ icon, name, more, children }) => a("li", {
	class: "side",
	children: [
		a("span", {
			class: "sign",
			children: a(Icon, { name: icon })
		}),
		a("span", {
			class: "grow",
			children: [a("bdi", {
				class: "strong",
				children: name
			}), more && a("span", {
				class: "soft more",
				children: a("bdi", { children: more })
			})]
		}),
		a("span", {
			class: "number",
			children
		})
	]
});
// src/courier/offers.ts
var over = y$1([]);
var GRACE_MS = 2e3;
var offered = O(() => work.value?.offers.find(({ offer_id }) => !over.value.includes(offer_id)));
var close = ({ offer_id }) => {
	over.value = [...over.value.slice(-20), offer_id];
};
var reply = async (offer, status) => {
	const { order_id, fence, expires_at } = offer;
	const path = {
		id: "me",
		order_id
	};
	const within_ms = Math.max(Date.parse(expires_at) - now(), 0) + GRACE_MS;
	try {
		await call("PATCH /v1/delivery/{id}/order/{order_id}/status", {
			path,
			body: {
				status,
				fence
			},
			within_ms
		});
	} catch (error) {
		const text = isRefused(error, "offer_closed", "not_offerable") ? t("offer_gone") : explain(error).text;
		if (status === "accepted") toast({
			text,
			kind: "bad"
		});
	}
	await refresh();
	close(offer);
};
var ringForOffers = () => {
	const id = O(() => offered.value?.offer_id);
	x(() => {
		if (!id.value) return void 0;
		const stop = new AbortController();
		f$1(() => {
			const offer = offered.peek();
			if (!offer) return;
			const { pay, distance_m = 0, expires_at } = offer;
			announce(t("offer_heard", {
				pay: pay ? money(pay) : "",
				distance: distance(distance_m)
			}));
			ring((Date.parse(expires_at) - now()) / 1e3, stop.signal);
		});
		return () => stop.abort();
	});
};
// src/courier/itinerary.ts
var keyOf = ({ order_id, point }) => `${order_id} ${point.lat},${point.lng}`;
var GOING_BACK = ["failed", "returning"];
var visitsOf = (delivery, kitchen) => {
	const { order_id, number, state } = delivery;
	const isBack = GOING_BACK.includes(state);
	return (isBack ? [kitchen ?? []].flat() : delivery.stops).map(({ kind, point, label }) => ({
		key: keyOf({
			order_id,
			point
		}),
		kind: isBack ? "back" : kind,
		order_id,
		number,
		point,
		label
	}));
};
var itineraryOf = ({ deliveries, plan, here, chosen, kitchenOf }) => {
	const keys = plan.map(keyOf);
	const rank = ({ key }) => keys.includes(key) ? keys.indexOf(key) : keys.length;
	const planned = deliveries.flatMap((delivery) => visitsOf(delivery, kitchenOf(delivery.order_id))).sort((a, b) => rank(a) - rank(b));
	const isComplete = planned.every(({ key }) => keys.includes(key));
	const order = isComplete ? planned.map(({ order_id }) => order_id) : void 0;
	const next = nextOf(deliveries, here, planned.find(({ key }) => key === chosen)?.order_id, order);
	const first = planned.find(({ order_id }) => order_id === next?.order_id);
	if (isComplete && first === planned[0]) return {
		next,
		visits: planned.map((visit) => ({
			...visit,
			at: plan[rank(visit)]?.at
		}))
	};
	return {
		next,
		visits: first ? [first, ...planned.filter((one) => one !== first)] : planned
	};
};
// src/courier/route.ts
var AGAIN_MS = 5e3;
var RETRY_MS = 2e4;
var PLAN_MS = 6e4;
var stored = (name) => contentRevision.value >= 0 ? contentOf(name).value : void 0;
var plan = () => contentOf("plan");
var route = () => contentOf("route");
var chosen$1 = y$1();
var itinerary = O(() => itineraryOf({
	deliveries: work.value?.deliveries ?? [],
	plan: stored("plan") ?? [],
	here: here.value,
	chosen: chosen$1.value,
	kitchenOf: (order_id) => memoryOf(order_id).kitchen
}));
var choose = (order_id) => {
	chosen$1.value = itinerary.peek().visits.find((visit) => visit.order_id === order_id)?.key;
};
var legs = O(() => {
	const { keys = [], legs: all = [] } = stored("route") ?? {};
	const { visits } = itinerary.value;
	const from = keys.indexOf(visits[0]?.key ?? "");
	if (from < 0) return [];
	const other = visits.findIndex(({ key }, at) => key !== keys[from + at]);
	return all.slice(from, from + (other < 0 ? visits.length : other));
});
var leg = O(() => legs.value[0]);
var isRiding = O(() => {
	const { next } = itinerary.value;
	return next !== void 0 && !isAtStop(next);
});
var progress = y$1();
var guide = O(() => {
	const [{ visits }, [first, ...later], now] = [
		itinerary.value,
		legs.value,
		progress.value
	];
	const ahead = now?.rest ?? (first?.turns.length ? first.line : [here.value ?? []].flat());
	return {
		visits,
		line: visits.flatMap(({ point }, at) => at === 0 ? [...ahead, point] : later[at - 1]?.line ?? [point]),
		progress: now
	};
});
var followLeg = (signal) => {
	const own = leg.peek();
	if (!own?.turns.length) return;
	const spoken = new Set();
	const follow = x(() => {
		const [place, before] = [here.value, progress.peek()];
		const now = place && progressOn(own, place, before);
		progress.value = now;
		if (now?.isOff && !before?.isOff) speak(t("off_route"));
	});
	const tell = x(() => {
		const due = isSpeaking.value && progress.value && callOf(progress.value);
		if (!due || spoken.has(due)) return;
		spoken.add(due);
		speak(due.text);
	});
	signal.addEventListener("abort", () => {
		follow();
		tell();
		progress.value = void 0;
	});
};
var states = O(() => assigned.value?.deliveries.map((it) => `${it.order_id} ${it.fence} ${it.state}`).join());
var wanted = O(() => itinerary.value.visits.map(({ key }) => key).join());
var isOutdated = () => legs.peek().length < itinerary.peek().visits.length || route().value?.language !== language.peek();
var takeDirections = ({ from, stops, directions }, spoken) => {
	const [keys, points] = [stops.map(keyOf), stops.map(({ point }) => point)];
	const start = from ?? points[0];
	if (!(directions && start && keys.join() === wanted.peek() && isOutdated())) return;
	route().set({
		keys,
		legs: legsOf(directions, [start, ...points]),
		language: spoken
	});
};
var readPlan = async (signal) => {
	const query = { language: language.peek() };
	const found = await call("GET /v1/delivery/{id}/route", {
		path: { id: "me" },
		query,
		signal,
		within_ms: AGAIN_MS
	});
	plan().set(found.stops);
	takeDirections(found, query.language);
};
var readRoute = async (from, signal) => {
	const manner = {
		signal,
		within_ms: AGAIN_MS
	};
	const { vehicle } = await call("GET /v1/delivery/{id}", {
		path: { id: "me" },
		...manner
	});
	const { visits } = itinerary.peek();
	if (visits.length === 0) return;
	const points = [from, ...visits.map(({ point }) => point)];
	const path = {
		vehicle,
		coordinates: points.map(({ lat, lng }) => `${lng},${lat}`).join(";")
	};
	const query = {
		steps: true,
		geometries: "geojson",
		language: language.peek()
	};
	const found = await call("GET /v1/nav/route/{vehicle}/{coordinates}", {
		path,
		query,
		...manner
	});
	const keys = visits.map(({ key }) => key);
	route().set({
		keys,
		legs: legsOf(found, points),
		language: query.language
	});
};
var keepRoute = (signal) => {
	let planned = { at: 0 };
	let pause = { until: 0 };
	let isBusy = false;
	const situation = () => `${states.peek()} ${wanted.peek()} ${language.peek()}`;
	const update = async () => {
		if (planned.of !== states.peek() || Date.now() - planned.at > PLAN_MS) {
			const of = states.peek();
			await readPlan(signal);
			planned = {
				of,
				at: Date.now()
			};
		}
		const from = here.peek();
		if (!(from && (isOutdated() || progress.peek()?.isOff))) return;
		const of = situation();
		await readRoute(from, signal);
		pause = {
			of,
			until: Date.now() + AGAIN_MS
		};
	};
	const look = async () => {
		if (isBusy || signal.aborted || pause.of === situation() && Date.now() < pause.until) return;
		isBusy = true;
		const of = situation();
		await update().catch(() => {
			pause = {
				of,
				until: Date.now() + RETRY_MS
			};
		});
		isBusy = false;
		if (of !== situation()) look();
	};
	const isOff = O(() => progress.value?.isOff);
	const end = O(() => [
		states,
		wanted,
		language,
		isOff
	].map((it) => it.value).join()).subscribe(() => queueMicrotask(look));
	const timer = setInterval(look, AGAIN_MS);
	const resume = () => {
		pause = { until: 0 };
		look();
	};
	window.addEventListener("online", resume, { signal });
	signal.addEventListener("abort", () => {
		end();
		clearInterval(timer);
	});
};
var startRoute = async () => {
	await Promise.all([plan().recall(), route().recall()]);
	during(() => isCarrying.value, keepRoute);
	during(() => isRiding.value && leg.value, followLeg);
};
// src/courier/welcome.tsx
var Welcome = ({ city, centre, applyHref, onLogIn }) => a(Stage, {
	map: centre && a(MapView, {
		still: true,
		label: city,
		pins: [],
		fit: [centre]
	}),
	ways: a(ButtonLink, {
		large: true,
		wide: true,
		href: applyHref,
		children: t("apply")
	}),
	foot: a(Button, {
		kind: "main",
		large: true,
		wide: true,
		onPress: onLogIn,
		children: shared("log_in")
	}),
	children: a("div", {
		class: "welcome",
		children: [a("h2", { children: city ? t("welcome", { city }) : t("app") }), a("ul", { children: [
			a(Point, {
				icon: "map",
				text: t("promise_pay")
			}),
			a(Point, {
				icon: "heart",
				text: t("promise_no")
			}),
			a(Point, {
				icon: "wifi_off",
				text: t("promise_offline")
			})
		] })]
	})
});
var Point = ({ icon, text }) => a("li", { children: [a(Icon, { name: icon }), text] });
var InReview = () => a(Stage, { children: a("div", {
	class: "welcome alone",
	children: [
		a("span", {
			class: "sign",
			children: a(Icon, { name: "clock" })
		}),
		a("h2", { children: t("in_review") }),
		a("p", {
			class: "soft",
			children: t("in_review_detail")
		})
	]
}) });
// src/courier/at-work.tsx
var says = (delivery) => {
	const { order_id } = delivery;
	const praise = (status) => {
		const isOver = !work.peek()?.deliveries.some((one) => one.order_id === order_id);
		const number = delivery.number ?? numberOf(order_id);
		if (status === "delivered" && isOver) toast({
			text: t("was_delivered", { number }),
			kind: "good"
		});
	};
	return {
		step: async (status, more) => {
			await say(delivery, status, more);
			praise(status);
		},
		number: async (status, more) => {
			const wrong = await sayNumber(delivery, status, more);
			praise(status);
			return wrong;
		},
		picture: (shows, image) => show(delivery, shows, image),
		attempt: () => tellAttempt(delivery, memoryOf(order_id).attempts),
		leaveToSupport: () => remember(order_id, { is_with_support: true })
	};
};
var OfferPage = () => {
	const offer = offered.value;
	if (!offer) return null;
	return a(Screen, {
		title: t("new_delivery"),
		full: true,
		menu: "none",
		children: a(Offer, {
			offer,
			here: here.value,
			carried: work.value?.deliveries ?? [],
			onTake: () => reply(offer, "accepted"),
			onDecline: () => reply(offer, "declined"),
			onEnd: () => close(offer)
		}, offer.offer_id)
	});
};
var AtWork = () => {
	const deliveries = work.value?.deliveries ?? [];
	const { next } = itinerary.value;
	if (!next) return a(Screen, {
		title: t("shift"),
		full: true,
		children: a(OnOrOff, {})
	});
	return a(Delivery, {
		task: {
			delivery: next,
			order: orderOf(next.order_id).value,
			memory: memoryOf(next.order_id),
			here: here.value,
			guide: guide.value
		},
		says: says(next),
		all: deliveries,
		onChoose: choose
	});
};
var OnOrOff = () => a(Shown, {
	name: "courier",
	read: readCourier,
	children: (courier) => {
		const known = city().value;
		if (!courier.approved) return a(InReview, {});
		return known ? a(LiveShift, {
			courier,
			city: known
		}) : a(Skeleton, {});
	}
});
var LiveShift = ({ courier, city: { name, centre, time_zone } }) => {
	const from = new Date(midnight(now(), time_zone)).toISOString();
	const today = contentOf(`earned/${from}`);
	y$2(() => {
		const asked = {
			path: { id: "me" },
			query: { from }
		};
		today.load(() => answer("GET /v1/delivery/{id}/earnings", asked));
	}, [from]);
	const turn = async (online) => {
		if (online) await askForPlace();
		const { key } = await turns.add(courier.account_id, { online });
		await turned(key);
	};
	const ride = async (vehicle) => {
		try {
			await call("PUT /v1/delivery/{id}/online", {
				path: { id: "me" },
				body: {
					online: false,
					vehicle
				}
			});
			contentOf("courier").set({
				...courier,
				vehicle
			});
		} catch (error) {
			toast({
				text: explain(error).text,
				kind: "bad"
			});
		}
	};
	const earned = today.value && earnedIn(today.value);
	const place = work.value?.wait_at;
	return a(Shift, {
		isOn: isOnShift(),
		city: {
			name,
			centre
		},
		here: here.value,
		today: earned && {
			earned: earned.total,
			deliveries: earned.deliveries
		},
		vehicle: courier.vehicle,
		waitAt: place && Date.parse(place.until) > now() ? place : void 0,
		trouble: trouble.value,
		isAwake: isAwake.value,
		isSilent: isSilent.value,
		payHref: pages.to("pay"),
		onTurn: turn,
		onVehicle: ride
	});
};
var turned = (key) => new Promise((resolve) => {
	const end = turns.waiting.subscribe((waiting) => {
		if (waiting.some((entry) => entry.key === key)) return;
		const refused = turns.refused.peek().find((entry) => entry.key === key)?.refused;
		if (refused) {
			toast({
				text: explainProblem(refused).text,
				kind: "bad"
			});
			turns.dismiss(key);
		}
		queueMicrotask(() => end());
		resolve();
	});
});
// src/courier/look.ts
var LOOKS = [
	"auto",
	"light",
	"dark"
];
var NAME = "look";
var chosen = y$1("auto");
var look = chosen;
var apply$1 = (next) => {
	chosen.value = next;
	if (next === "auto") delete document.documentElement.dataset.scheme;
	else document.documentElement.dataset.scheme = next;
};
var startLook = () => apply$1(small.read(NAME) ?? "auto");
var chooseLook = (next) => {
	small.write(NAME, next);
	apply$1(next);
};
// src/ui/row.tsx
var Rows = ({ children, apart }) => a("ul", {
	class: apart ? "rows apart" : "rows card",
	children
});
var Row = ({ title, detail, picture, end, href, onPress, pale }) => {
	const inside = a($, { children: [
		picture,
		a("span", {
			class: "grow",
			children: [a("span", {
				class: "title",
				children: title
			}), detail && a("span", {
				class: "soft detail",
				children: detail
			})]
		}),
		end,
		(href ?? onPress) && !end ? a(Icon, { name: "next" }) : null
	] });
	const look = pale ? "row pale" : "row";
	return a("li", { children: href !== void 0 ? a("a", {
		class: look,
		href,
		children: inside
	}) : onPress ? a("button", {
		type: "button",
		class: look,
		onClick: onPress,
		children: inside
	}) : a("div", {
		class: look,
		children: inside
	}) });
};
// src/courier/messages.tsx
var SIGNS = {
	approved: "check",
	banned: "alert",
	unbanned: "check",
	measured: "chart",
	disposed: "bag",
	lost: "bag",
	resumed: "home",
	unassigned: "close",
	withdrawn: "close",
	joined: "add",
	swapped: "turn",
	tipped: "heart",
	delayed: "clock",
	ready: "bag",
	paid_out: "card"
};
var newsText = ({ kind, number = "", other = "", amount, until }) => {
	switch (kind) {
		case "tipped": return t("news_tipped", {
			number,
			amount: amount ? money(amount) : ""
		});
		case "paid_out": return t("news_paid_out", { amount: amount ? money(amount) : "" });
		case "delayed": return t("news_delayed", {
			number,
			time: until ? time(until) : ""
		});
		case "joined":
		case "swapped": return t(`news_${kind}`, {
			number,
			other
		});
		case "approved":
		case "banned":
		case "unbanned":
		case "measured": return t(`news_${kind}`);
		default: return t(`news_${kind}`, { number });
	}
};
var Messages = ({ items }) => items.length === 0 ? a(Empty, {
	icon: "bell",
	title: t("no_messages"),
	children: t("no_messages_detail")
}) : a(Rows, { children: items.map((item) => a(Row, {
	picture: a(Icon, { name: SIGNS[item.kind] }),
	title: newsText(item),
	detail: ago(item.at)
}, item.id)) });
// src/courier/me.tsx
var Me = (props) => {
	const { name, contact, quality, notifications, onNotifications, onLogOut } = props;
	return a("div", {
		class: "me-page",
		children: [
			a("p", { children: [a("span", {
				class: "name",
				children: a("bdi", { children: name })
			}), a("bdi", {
				class: "soft",
				children: contact
			})] }),
			quality && a(Score, { of: quality }),
			a(Riding, { ...props }),
			notifications && a(Reach, {
				notifications,
				onChange: onNotifications
			}),
			a("section", {
				class: "card",
				children: a(OneOf, {
					label: t("look"),
					value: look.value,
					options: LOOKS.map((value) => ({
						value,
						text: t(`look_${value}`)
					})),
					onChange: chooseLook
				})
			}),
			a("section", {
				class: "card",
				children: a(OneOf, {
					label: shared("language"),
					value: language.value,
					options: LANGUAGES.map((value) => ({
						value,
						text: nameOfLanguage(value)
					})),
					onChange: chooseLanguage
				})
			}),
			a(Button, {
				large: true,
				wide: true,
				onPress: () => onLogOut("here"),
				children: shared("log_out")
			}),
			a(Button, {
				kind: "quiet",
				onPress: () => onLogOut("everywhere"),
				children: t("log_out_everywhere")
			})
		]
	});
};
var Riding = ({ autoAccept, onAutoAccept }) => {
	const isSending = useSignal(false);
	const change = async (isOn) => {
		isSending.value = true;
		await onAutoAccept(isOn);
		isSending.value = false;
	};
	return a("section", {
		class: "card stack",
		children: [
			a(Switch, {
				label: t("auto_accept"),
				detail: t("auto_accept_detail"),
				on: autoAccept ?? false,
				disabled: autoAccept === void 0,
				onChange: (isOn) => isSending.value || change(isOn)
			}),
			isSending.value && a("p", {
				class: "soft small",
				role: "status",
				children: shared("sending")
			}),
			canSpeak() && a(Switch, {
				label: t("speak_turns"),
				on: isSpeaking.value,
				onChange: chooseVoice
			})
		]
	});
};
var nameOfLanguage = (tag) => {
	const name = new Intl.DisplayNames(tag, { type: "language" }).of(tag) ?? tag;
	return name.charAt(0).toLocaleUpperCase(tag) + name.slice(1);
};
var LOST = [
	"failed",
	"given_back",
	"late",
	"stars"
];
var lostText = (part) => t(`lost_${LOST.find((known) => known === part) ?? "other"}`);
var Score = ({ of: { score, window_days, parts, measure } }) => a("section", {
	class: "card score",
	children: [
		a("h2", { children: t("quality") }),
		typeof score === "number" ? a($, { children: [
			a("p", {
				class: "points number",
				children: count$1(score)
			}),
			a("p", {
				class: "soft",
				children: t("quality_detail", { count: window_days })
			}),
			a("ul", { children: parts.filter(({ lost }) => lost > 0).map(({ part, lost }) => a("li", {
				class: "side",
				children: [a("span", {
					class: "grow",
					children: lostText(part)
				}), a("b", {
					class: "number",
					children: t("points", { count: lost })
				})]
			}, part)) })
		] }) : a("p", {
			class: "soft",
			children: t("quality_none")
		}),
		measure && a(Holds, { measure })
	]
});
var MEASURES = [
	"warn",
	"limit",
	"pause",
	"hide"
];
var Holds = ({ measure: { action, until, reason } }) => a("div", {
	class: "measure",
	children: [a(Icon, { name: "alert" }), a("p", { children: [
		a("b", { children: t(`measure_${MEASURES.find((known) => known === action) ?? "warn"}`) }),
		" ",
		until && t("measure_until", { time: `${day(until)} ${time(until)}` }),
		reason && a("span", {
			class: "detail",
			children: a("bdi", { children: reason })
		})
	] })]
});
var CHANNELS = ["sms", "email"];
var USUAL = [
	"push",
	"sms",
	"email",
	"voice"
];
var Reach = (props) => {
	const { notifications, onChange } = props;
	const all = notifications.channels?.work ?? USUAL;
	const chosen = useSignal(CHANNELS.filter((channel) => all.includes(channel)));
	const change = (next) => {
		chosen.value = next;
		const others = all.filter((channel) => !CHANNELS.some((own) => own === channel));
		const channels = {
			...notifications.channels,
			work: [...others, ...next]
		};
		onChange({
			...notifications,
			channels
		});
	};
	return a("section", {
		class: "card",
		children: a(AnyOf, {
			label: t("reach_me"),
			values: chosen.value,
			options: CHANNELS.map((value) => ({
				value,
				text: t(value)
			})),
			onChange: change
		})
	});
};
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
// src/courier/pay.tsx
var Pay = ({ earnings, onSave }) => {
	const { total, deliveries, parts, rows } = earnedIn(earnings);
	const lines = parts.map(({ name, amount }) => ({
		text: t(`part_${name}`),
		amount
	}));
	return a("div", {
		class: "pay-page",
		children: [
			a("p", {
				class: "total",
				children: [a("b", {
					class: "number",
					children: money(total)
				}), a("span", {
					class: "number",
					children: t("deliveries", { count: deliveries })
				})]
			}),
			rows.length === 0 ? a(Empty, {
				icon: "bike",
				title: t("nothing_earned"),
				children: t("nothing_earned_detail")
			}) : a("section", {
				class: "card",
				children: a(Receipt, { lines })
			}),
			a(Next, { earnings }),
			rows.length > 0 && a($, { children: [a(Rows, { children: rows.map((row, at) => a(Row, {
				title: titleOf(row),
				detail: `${day(row.at)} ${time(row.at)}`,
				end: a(Money, { of: row.amount })
			}, at)) }), a(Button, {
				large: true,
				wide: true,
				icon: "list",
				onPress: onSave,
				children: t("save_table")
			})] })
		]
	});
};
var titleOf = ({ what, order_id }) => {
	if (what === "paid_out") return t("row_payout");
	return order_id ? t("row_order", { number: numberOf(order_id) }) : t("row_other");
};
var Next = ({ earnings }) => {
	const next = payoutOf(earnings);
	const { cash } = earnings;
	return a("section", {
		class: "card next",
		children: [
			a("p", {
				class: "side",
				children: [a("b", {
					class: "grow",
					children: t("next_payout")
				}), a("b", { children: a(Money, { of: {
					...next,
					amount: Math.max(next.amount, 0)
				} }) })]
			}),
			cash && cash.amount > 0 && a("p", {
				class: "side",
				children: [a("span", {
					class: "grow",
					children: [t("cash_in_hand"), a("span", {
						class: "soft small detail",
						children: t("cash_detail")
					})]
				}), a(Money, { of: cash })]
			}),
			next.amount < 0 && a("p", { children: t("you_owe", { amount: money({
				...next,
				amount: -next.amount
			}) }) })
		]
	});
};
var PeriodBar = ({ unit, back, name, onTurn }) => a("div", {
	class: "period",
	children: [a("fieldset", {
		class: "side",
		"aria-label": name,
		children: ["day", "week"].map((one) => a(Button, {
			pressed: one === unit,
			onPress: () => onTurn(one, 0),
			children: t(one)
		}, one))
	}), a("div", {
		class: "side",
		children: [
			a(Button, {
				icon: "back",
				label: t("earlier"),
				onPress: () => onTurn(unit, back + 1)
			}),
			a("b", {
				class: "grow",
				"aria-live": "polite",
				children: name
			}),
			a(Button, {
				icon: "next",
				label: t("later"),
				disabled: back === 0,
				onPress: () => onTurn(unit, back - 1)
			})
		]
	})]
});
// src/courier/other-pages.tsx
var path = { id: "me" };
var PayPage = () => {
	const unit = useSignal("day");
	const back = useSignal(0);
	const zone = city().value?.time_zone ?? "UTC";
	const begin = unit.value === "day" ? midnight : monday;
	const [from, to] = [begin(now(), zone, -back.value), begin(now(), zone, 1 - back.value)];
	const query = {
		from: new Date(from).toISOString(),
		to: new Date(to).toISOString()
	};
	const save = async () => {
		const table = await call("GET /v1/delivery/{id}/earnings", {
			path,
			query: {
				...query,
				format: "csv"
			}
		});
		const link = document.createElement("a");
		link.href = URL.createObjectURL(new Blob([String(table)], { type: "text/csv" }));
		link.download = `${query.from.slice(0, 10)}.csv`;
		link.click();
		URL.revokeObjectURL(link.href);
	};
	return a($, { children: [a(PeriodBar, {
		unit: unit.value,
		back: back.value,
		name: unit.value === "day" ? day(from) : `${day(from)} – ${day(to - 1)}`,
		onTurn: (next, weeks) => {
			unit.value = next;
			back.value = weeks;
		}
	}), a(Shown, {
		name: `earned/${query.from}/${unit.value}`,
		read: () => answer("GET /v1/delivery/{id}/earnings", {
			path,
			query
		}),
		children: (earnings) => a(Pay, {
			earnings,
			onSave: () => save().catch(complain)
		})
	}, query.from + query.to)] });
};
var complain = (error) => toast({
	text: explain(error).text,
	kind: "bad"
});
var MessagesPage = () => {
	y$2(() => markRead, []);
	return a(Messages, { items: news().value?.items ?? [] });
};
var MePage = () => {
	const quality = useContent("quality", () => answer("GET /v1/delivery/{id}/quality", { path }));
	const notifications = useContent("notifications", () => answer("GET /v1/me/notifications"));
	const change = async (next) => {
		try {
			await call("PUT /v1/me/notifications", { body: next });
			contentOf("notifications").set(next);
			toast({
				text: t("saved"),
				kind: "good"
			});
		} catch (error) {
			complain(error);
		}
	};
	const courier = useContent("courier", readCourier);
	const accept = async (auto_accept) => {
		try {
			await call("PUT /v1/delivery/{id}/rules", {
				path,
				body: { auto_accept }
			});
			await courier.refresh(readCourier);
			toast({
				text: t("saved"),
				kind: "good"
			});
		} catch (error) {
			complain(error);
		}
	};
	return a(Me, {
		name: me.value?.name ?? "",
		contact: me.value?.contact,
		quality: quality.value,
		notifications: notifications.value,
		onNotifications: change,
		autoAccept: courier.value && (courier.value.auto_accept ?? false),
		onAutoAccept: accept,
		onLogOut: (where) => logOut(where).catch(complain)
	});
};
// src/courier/main.tsx
var NEW_MS = 6e4;
var apply = async ({ name, contact, password, vehicle }) => {
	if (!account.peek()) await signUp(name, contact, password);
	await call("POST /v1/delivery/signup", { body: { vehicle } });
	await readMe();
	pages.go(pages.to("shift"), "replace");
};
var Stranger = () => {
	if (!(pages.now.value.name === "apply" || account.value !== void 0)) {
		const { name = "", centre } = city().value ?? {};
		return a(Screen, {
			title: t("app"),
			full: true,
			menu: "none",
			children: a(Welcome, {
				city: name,
				centre,
				applyHref: pages.to("apply"),
				onLogIn: needLogin
			})
		});
	}
	const back = account.value ? void 0 : { href: pages.to("shift") };
	return a(Screen, {
		title: t("apply"),
		menu: "none",
		back,
		children: a(Apply, {
			isKnown: account.value !== void 0,
			onApply: apply,
			onLogIn: needLogin
		})
	});
};
var Page = () => {
	if (!isOpen.value) return a(Skeleton, {});
	const isCourier = me.value?.courier_id || work.value;
	const isApplying = pages.now.value.name === "apply";
	if (account.value && !me.value && !isCourier && !isApplying) return a(Screen, {
		title: t("app"),
		menu: "none",
		children: a(Skeleton, {})
	});
	if (!owner.value || !isCourier) return a(Stranger, {});
	if (offered.value) return a(OfferPage, {});
	switch (pages.now.value.name) {
		case "pay": return a(Screen, {
			title: t("pay"),
			children: a(PayPage, {})
		});
		case "messages": return a(Screen, {
			title: t("messages"),
			children: a(MessagesPage, {})
		});
		case "me": return a(Screen, {
			title: t("me"),
			children: a(MePage, {})
		});
		case "lost": return a(Screen, {
			title: shared("page_unknown"),
			children: a(Lost, { start: pages.to("shift") })
		});
		default: return a(AtWork, {});
	}
};
var tell = (item) => {
	if (now() - Date.parse(item.at) >= NEW_MS) return;
	const text = newsText(item);
	toast({ text });
	if (item.kind !== "joined" && item.kind !== "swapped") return;
	ringOnce();
	speak(text);
};
startApp({
	name: "courier",
	path: "/courier/",
	touch: "large",
	page: Page
});
startLook();
prepareSound();
ringForOffers();
startVoice();
startWork(tell).then(startRoute);
