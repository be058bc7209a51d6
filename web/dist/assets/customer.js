const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["customer-later.css"])))=>i.map(i=>d[i]);
// src/core/device/device.ts
var COMMON = [
	"cities",
	"first-city",
	"last-city",
	"language",
	"avoid",
	"look",
	"voice"
];
var app = "fd";
var openCity$1;
var firstCity$1;
var nameDevice = (name) => {
	app = name;
};
var keepForCity = (open, first) => {
	openCity$1 = open;
	firstCity$1 = first;
};
var appIn = (city = openCity$1) => city === firstCity$1 ? app : `${app}@${city}`;
var keptAs = (name, city) => `fd.${COMMON.includes(name) ? app : appIn(city)}.${name}`;
var small = {
	read(name, city) {
		try {
			const text = localStorage.getItem(keptAs(name, city));
			return text === null ? void 0 : JSON.parse(text);
		} catch {
			return;
		}
	},
	write(name, value, city) {
		try {
			localStorage.setItem(keptAs(name, city), JSON.stringify(value));
		} catch {}
	},
	forget(name, city) {
		try {
			localStorage.removeItem(keptAs(name, city));
		} catch {}
	}
};
var SHELVES = ["content", "work"];
var opened = new Map();
var open = (name) => new Promise((resolve, reject) => {
	const request = indexedDB.open(name, 1);
	request.onupgradeneeded = () => {
		for (const shelf of SHELVES) request.result.createObjectStore(shelf);
	};
	request.onerror = () => reject(request.error);
	request.onsuccess = () => {
		request.result.onversionchange = () => request.result.close();
		request.result.onclose = () => opened.delete(name);
		resolve(request.result);
	};
});
var database = (city) => {
	const name = `fd-${appIn(city)}`;
	const database = opened.get(name) ?? open(name);
	opened.set(name, database);
	database.catch(() => opened.delete(name));
	return database;
};
var within = async (shelf, mode, act, city) => {
	const transaction = (await database(city)).transaction(shelf, mode);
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
	clear: (shelf, city) => within(shelf, "readwrite", (store) => store.clear(), city)
};
// node_modules/preact/dist/preact.mjs
var n$1;
var t$6;
var r$2;
var i$2;
var f$3;
var u$2;
var o$3;
var e$2;
var l$2;
var c$2;
var a$3;
var s$1;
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
		__v: o || ++t$6,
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
	else if ("o" == t[0] && "n" == t[1]) "function" != typeof r && (r = null), (n.__e || (n.__e = {}))[t] = r, r && "function" == typeof i || (o = a$3[t] || (a$3[t] = T$1(t)), (n.__a || (n.__a = {}))[t] = c$2, u = t != (t = t.replace(l$2, "$1")), (t = t.slice(2))[0] < "a" && (t = t.toLowerCase()), r ? n.addEventListener(t, o, u) : n.removeEventListener(t, o, u));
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
function T$1(t) {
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
function Q(n) {
	function t(n) {
		var r, i;
		return this.getChildContext || (r = new Set(), (i = {})[t.__c] = this, this.getChildContext = function() {
			return i;
		}, this.shouldComponentUpdate = function(n) {
			this.props.value != n.value && r.forEach(function(n) {
				n.__g |= 4, C$1(n);
			});
		}, this.sub = function(n) {
			r.add(n);
			var t = n.componentWillUnmount;
			n.componentWillUnmount = function() {
				r.delete(n), t && t.call(n);
			};
		}), n.children;
	}
	return t.__c = "__cC" + s$1++, t.__ = n, t.Provider = (t.Consumer = function(n, t) {
		return n.children(t);
	}).contextType = t, t;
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
} }, t$6 = 0, r$2 = function(n) {
	return null != n && n.constructor === h$3;
}, x$2.prototype.setState = function(n, t) {
	var r = this.__s;
	r && r != this.state || (r = this.__s = _$2({}, this.state)), "function" == typeof n && (n = n(_$2({}, r), this.props)), n && (_$2(r, n), this.__v && (t && this.__k.push(t), C$1(this)));
}, x$2.prototype.forceUpdate = function(n) {
	this.__v && (this.__g |= 4, n && this.__h.push(n), C$1(this));
}, x$2.prototype.render = $, i$2 = [], u$2 = 0, o$3 = function(n, t) {
	return n.__v.__b - t.__v.__b;
}, e$2 = Symbol(), l$2 = /(PointerCapture)$|Capture$/i, c$2 = 0, a$3 = {}, s$1 = 0;
// node_modules/preact/hooks/dist/hooks.mjs
var t$5;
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
	var u = t$5++;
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
function T(n) {
	var t = r$1.context[n.__c], u = m$2(9);
	return u.c = n, t ? (u.__ ?? (u.__ = !0, t.sub(r$1)), t.props.value) : n.__;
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
	})), r$1 = u, t$5 = 0;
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
function t$4() {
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
		t$4();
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
				t$4();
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
			t$4();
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
		t$4();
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
// src/core/cities.ts
var cities = y$1([]);
var openCity = y$1();
var hasCities = () => cities.value.length > 1;
var findCity = (name) => cities.value.find(({ slug, number }) => slug === name || `${number}` === `${name}`);
var cityName = (number) => findCity(number)?.name ?? `#${number}`;
var otherCity = (number) => number === openCity.peek()?.number ? void 0 : number;
var BASE_32 = "0123456789abcdefghjkmnpqrstvwxyz";
var cityOfId = (text = "") => {
	const letters = /\b[a-z]{3}_([0-7]\w{3})\w{22}\b/.exec(text.toLowerCase())?.[1];
	if (!letters) return void 0;
	return [...letters].reduce((sum, letter) => sum * 32 + BASE_32.indexOf(letter), 0) >> 2;
};
var linkedCity = (address) => {
	const [path, query] = address.split(/[?#]/);
	return cityOfId(path) ?? new URLSearchParams(query).get("city")?.toLowerCase();
};
var inCity = (address) => hasCities() && openCity.value && linkedCity(address) === void 0 ? `${address}${address.includes("?") ? "&" : "?"}city=${openCity.value.slug}` : address;
var startIn = (slug = "") => `/${location.pathname.split("/")[1]}/?city=${slug}`;
var leavesCity = (address) => hasCities() && findCity(linkedCity(inCity(address)))?.number !== (openCity.value?.number ?? -1);
// src/core/time/clock.ts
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
// src/core/api/ask-in-turn.ts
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
// src/core/api/call-error.ts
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
// src/core/api/connection.ts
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
var missed = () => {
	if (!isOnline()) {
		state.value = "off";
		return;
	}
	waiting$1 ??= setTimeout(() => {
		if (state.value === "on") state.value = "searching";
	}, QUIET_MS);
};
if (typeof window !== "undefined") {
	window.addEventListener("offline", missed);
	window.addEventListener("online", () => {
		if (state.value === "off") state.value = "searching";
	});
}
// src/core/api/patience.ts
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
var AT_ONCE_MS = 6e3;
var PAUSE_LONGEST_MS = 1e3;
var atMost = (ms, promise) => new Promise((resolve) => {
	const timer = setTimeout(resolve, ms);
	promise.then(resolve, () => resolve(void 0)).finally(() => clearTimeout(timer));
});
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
var known$1 = (tag) => LANGUAGES.find((one) => tag?.toLowerCase().split("-")[0] === one);
var chooseLanguage = (chosen) => {
	small.write("language", chosen);
	speak(chosen);
};
var speak = (chosen) => {
	spoken.value = chosen;
	if (typeof document !== "undefined") document.documentElement.lang = chosen;
};
var findLanguage = (ofCity) => {
	const first = (typeof navigator === "undefined" ? [] : navigator.languages ?? []).map(known$1).find((one) => one !== void 0);
	speak(known$1(small.read("language")) ?? first ?? known$1(ofCity) ?? "en");
};
// src/core/api/requests.ts
var pathOf = (route, path = {}, query = {}) => {
	const filled = route.slice(route.indexOf(" ") + 1).replace(/\{(\w+)\}/g, (_, name) => encodeURIComponent(String(path[name])));
	const given = Object.entries(query).filter(([, value]) => value !== void 0 && value !== null);
	const text = new URLSearchParams(given.map(([name, value]) => [name, String(value)])).toString();
	return text ? `${filled}?${text}` : filled;
};
var sentOf = (route, asked = {}, after = 0) => {
	const { path, query, body, signal, within_ms, slow, anonymous } = asked;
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
		slow: slow || isFile,
		anonymous
	};
};
var drawKey = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");
// src/core/api/nodes.ts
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
var here = typeof location === "undefined" ? [] : [location.origin];
var nodes = [...new Set([...here, ...small.read("nodes") ?? []])];
var preferred = 0;
var city$1;
var indexes = new Map();
var knownIndex = (city) => indexes.get(city) ?? 0;
var identity = {
	header: async () => void 0,
	renew: async () => false
};
var knowNodes = (urls, slug) => {
	const before = nodes[preferred];
	nodes = [...new Set([...here, ...urls.map((url) => url.replace(/\/$/, ""))])];
	preferred = Math.max(0, nodes.indexOf(before ?? ""));
	city$1 = slug ?? city$1;
	small.write("nodes", urls);
};
var speakFor = (who) => {
	identity = who;
};
var addressOf$2 = (path) => (nodes[preferred] ?? "") + inCity(path);
var call = async (route, ...options) => (await ask(route, options)).value;
var answer = async (route, ...options) => await ask(route, options);
var ask = async (route, options) => {
	const asked = options[0];
	const city = otherCity(asked?.city);
	const sent = {
		...sentOf(route, asked, knownIndex(city)),
		city
	};
	for (;;) {
		const who = sent.anonymous ? void 0 : await identity.header(asked?.loginOf ?? city);
		try {
			return await atAnyNode(sent, who);
		} catch (error) {
			if (!(error instanceof CallError && LOGIN_OVER.includes(error.code ?? "") && who && !asked?.loginOf && await identity.renew(who, city))) throw error;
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
var readOnce = async (url) => {
	const signal = AbortSignal.timeout(AT_ONCE_MS);
	const response = await fetch(url, requestOf({
		method: "GET",
		path: "",
		headers: {},
		cache: "no-store"
	}, "", void 0, signal)).catch(() => void 0);
	return response && {
		status: response.status,
		value: await response.json().catch(() => {})
	};
};
var healthOf = async (node) => {
	const health = (await readOnce(`${node}/ready`))?.value;
	return typeof health?.node_id === "number" ? health : void 0;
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
	const patience = sent.slow ? FILE_PATIENCE : PATIENCE;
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
	const onSilent = () => sent.city ?? missed();
	const how = {
		ask,
		isWanted,
		silent_ms,
		onSilent,
		until: until - 500
	};
	let tainted = false;
	for (let pause = 20;; pause = Math.min(pause * 2, PAUSE_LONGEST_MS)) {
		const tries = await askInTurn([...nodes.slice(preferred), ...nodes.slice(0, preferred)], how);
		const last = tries.at(-1);
		if (!last) throw new Error("no address of a node is known");
		if ("done" in last) return last.done;
		tainted ||= sent.method !== "GET" && tries.some((it) => "happened" in it && it.happened);
		const wait = Math.max(last.after_ms ?? 0, pause);
		if (Date.now() + wait + 500 >= until || !isOnline()) {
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
		const tried = await judged(response, sent);
		if ("done" in tried) preferred = Math.max(0, nodes.indexOf(node));
		return tried;
	} catch (error) {
		sent.signal?.throwIfAborted();
		if (error instanceof CallError) throw error;
		if (!sent.city) missed();
		return {
			happened: true,
			why: String(error)
		};
	}
};
var requestOf = (sent, node, who, signal) => {
	const headers = { ...sent.headers };
	if (who) headers.Authorization = who;
	const slug = sent.city ? findCity(sent.city)?.slug ?? `${sent.city}` : city$1;
	if (slug && (node === here[0] || hasCities())) headers["Fd-City"] = slug;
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
var judged = async (response, { cache, city }) => {
	const { headers, status } = response;
	if (response.ok || status === 304) {
		const value = await contentOf$1(response);
		if (cache === "no-store") reached();
		indexes.set(city, Math.max(knownIndex(city), Number(headers.get("Fd-Index") ?? 0)));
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
	if (problem.code === "home_unreachable") throw new CallError({
		kind: "not_done",
		last: problem.code,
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
// src/core/api/until-answered.ts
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
// src/core/api/store.ts
var KEEP_MS$2 = 12096e5;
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
	const old = (await large.all("content", "").catch(() => [])).filter(({ at }) => at < now() - KEEP_MS$2);
	await Promise.all(old.map(({ name }) => large.forget("content", name))).catch(() => void 0);
};
// src/core/login/codes.ts
var NAME$3 = "code";
var KEEP_MS$1 = 9e5;
var awaited = y$1();
var awaitedCode = awaited;
var recallCode = () => {
	const kept = small.read(NAME$3);
	if (kept && kept.sent_at > now() - KEEP_MS$1) awaited.value = kept;
	else forgetCode();
	return awaited.peek() !== void 0;
};
var forgetCode = () => {
	awaited.value = void 0;
	small.forget(NAME$3);
};
var sendCode = async (typed, purpose) => {
	let login = typed.trim();
	if (purpose === "reset") await call("POST /v1/otp", {
		body: {
			login,
			purpose
		},
		anonymous: true
	});
	else ({login} = await call("POST /v1/login/otp", {
		body: { login },
		anonymous: true
	}));
	awaited.value = {
		contact: login,
		purpose,
		sent_at: now()
	};
	small.write(NAME$3, awaited.value);
};
var digitsOf = (typed) => typed.normalize("NFKC").replace(/[\s\p{Pd}\p{Cf}]/gu, "").match(/\d+/g)?.find((digits) => digits.length === 6);
// src/core/login/tokens.ts
var SOON_MS = 3e4;
var REFRESH_MS = 27e3;
var OTHER_CITY_MS = 4e3;
var login = y$1();
var elsewhere = y$1([]);
var loginIn = (city) => city ? small.read("login", city) : login.value;
var recallElsewhere = () => {
	elsewhere.value = cities.peek().filter(({ number }) => otherCity(number) && loginIn(number)).map(({ number: city }) => ({
		city,
		me: small.read("me", city)
	}));
};
var keep = (tokens, city) => {
	const held = tokens && {
		account_id: tokens.account_id,
		access: tokens.access_token,
		refresh: tokens.refresh_token,
		ends_at: now() + tokens.expires_in * 1e3
	};
	if (held) small.write("login", held, city);
	else small.forget("login", city);
	if (city) recallElsewhere();
	else login.value = held;
};
var headerOf = (held) => held && `Bearer ${held.access}`;
var header = async (city) => {
	const held = loginIn(city);
	if (held && held.ends_at - now() < SOON_MS) await atMost(city ? OTHER_CITY_MS : REFRESH_MS, refresh(held, city));
	return headerOf(loginIn(city));
};
var refresh = (old, city) => alone(keptAs("refresh", city), async () => {
	const held = small.read("login", city) ?? loginIn(city);
	if (held?.account_id !== old.account_id) return false;
	if (held.refresh !== old.refresh) {
		if (!city) login.value = held;
		return true;
	}
	const tokens = await call("POST /v1/token/refresh", {
		body: { refresh_token: held.refresh },
		city,
		anonymous: true,
		within_ms: REFRESH_MS
	}).catch((error) => {
		if (isRefused(error)) return void 0;
		throw error;
	});
	if (loginIn(city)?.account_id !== held.account_id) return false;
	keep(tokens && {
		...tokens,
		account_id: held.account_id
	}, city);
	return tokens !== void 0;
});
var turns = new Map();
var alone = (name, act) => {
	const locks = typeof navigator === "undefined" ? void 0 : navigator.locks;
	if (locks) return locks.request(name, act);
	const result = Promise.resolve(turns.get(name)).then(act, act);
	turns.set(name, result);
	return result;
};
// src/core/login/session.ts
var person = y$1();
var asked = y$1();
var personal = ["me", "last"];
var clearers = new Set();
var account = O(() => login.value?.account_id);
var me = O(() => person.value?.account_id === account.value ? person.value : void 0);
O(() => account.value ?? person.value?.account_id);
var guest = O(() => {
	const all = login.value ? [] : elsewhere.value;
	return all.find((one) => one.me && !one.me.home_city) ?? all[0];
});
var loginAsked = asked;
var startSession = () => {
	login.value = small.read("login");
	person.value = small.read("me");
	recallElsewhere();
	speakFor({
		header,
		renew
	});
	if (recallCode()) askForCode();
	if (typeof window === "undefined") return;
	window.addEventListener("storage", (event) => {
		if (event.key === keptAs("login")) login.value = small.read("login");
		if (event.key === keptAs("me")) person.value = small.read("me");
		if (/\.(login|me)$/.test(event.key ?? "")) recallElsewhere();
	});
};
var askForCode = () => void askLogin("needed");
var onForget = (clear, ...names) => {
	clearers.add(clear);
	personal.push(...names);
};
var readMe = async () => {
	person.value = await call("GET /v1/me");
	small.write("me", person.value);
};
var learnMe = () => untilAnswered(readMe).catch(() => void 0);
var needLogin = async () => login.value !== void 0 || askLogin("needed");
var forget = async (city) => {
	keep(void 0, city);
	for (const name of personal) small.forget(name, city);
	if (city) return large.clear("content", city).catch(() => void 0);
	person.value = void 0;
	for (const clear of clearers) clear();
	await forgetContent();
};
var renew = async (refused, city) => {
	const held = loginIn(city);
	if (held && headerOf(held) !== refused) return true;
	if (held && await refresh(held, city)) return true;
	if (city) return false;
	const before = held?.account_id ?? small.read("last");
	return await askLogin("ended") && account.peek() === before;
};
var asking;
var askLogin = (why) => {
	asking ??= new Promise((resolve) => {
		asked.value = {
			why,
			answer: resolve
		};
	}).finally(() => {
		asked.value = void 0;
		asking = void 0;
		forgetCode();
	});
	return asking;
};
// src/core/format.ts
var zone = y$1("UTC");
var region = y$1("");
var currency = y$1("EUR");
var decimals = y$1(2);
var otherDecimals = new Map();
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
var timeZone = () => zone.value;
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
var decimalsOf = (code) => code === currency.value ? decimals.value : otherDecimals.get(code) ?? usualDecimals(code);
var decimalOf = (text, digits) => {
	const typed = text.trim().replace(/[\s'’]/g, " ");
	const [, group, point] = /^[1-9]\d{0,2}([., ])\d{3}(?:\1\d{3})*(?:([.,])\d+)?$/.exec(typed) ?? [];
	const mayBeDecimal = /^\d+[.,]\d+$/.test(typed) && (digits >= 3 || group === count$1(1.5, 1)[1]);
	const plain = group && group !== point && !mayBeDecimal ? typed.replaceAll(group, "") : typed;
	const [, whole, rest = ""] = /^(\d{1,9})(?:[.,](\d+))?$/.exec(plain) ?? [];
	if (whole === void 0 || rest.length > digits) return void 0;
	return Number(whole + rest.padEnd(digits, "0"));
};
var amountOf = (text, currency) => {
	const digits = decimalsOf(currency);
	const sign = money({
		amount: 0,
		currency
	}).replace(/0([.,]0+)?/, "").trim();
	const typed = text.replace(currency, " ").replace(sign, " ").trim();
	const amount = decimalOf(digits < 3 && usualDecimals(currency) === 0 && /^\d+[.,]\d{3}$/.test(typed) ? typed.replace(/\D/, " ") : typed, digits);
	return amount === void 0 ? void 0 : {
		amount,
		currency
	};
};
var count$1 = (value, digits = 0) => once((tag) => new Intl.NumberFormat(tag, { maximumFractionDigits: digits }), "count", `${digits}`).format(value);
var percent = (share) => once((tag) => new Intl.NumberFormat(tag, { style: "percent" }), "percent").format(share);
var taxRate = (millionths) => once((tag) => new Intl.NumberFormat(tag, {
	style: "percent",
	maximumFractionDigits: 4
}), "tax rate").format(millionths / 1e6);
var times = (name, options, timeZone = zone.value) => once((tag) => new Intl.DateTimeFormat(tag, {
	...options,
	timeZone
}), name, timeZone);
var time = (at, timeZone) => times("clock", {
	hour: "2-digit",
	minute: "2-digit"
}, timeZone).format(new Date(at));
var span = (from, to, timeZone) => [...new Set([time(from, timeZone), time(to, timeZone)])].join(" – ");
var date = (at, timeZone) => times("date", { dateStyle: "long" }, timeZone).format(new Date(at));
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
var minutes = (value) => `${count$1(Math.round(value))}\u00a0min`;
var distance = (metres) => metres < 950 ? unit("meter", 0).format(Math.round(metres / 10) * 10) : unit("kilometer", 1).format(metres / 1e3);
var list = (names) => once((tag) => new Intl.ListFormat(tag), "list").format(names);
var countdown = (seconds) => {
	const left = Math.max(0, Math.ceil(seconds));
	return `${Math.floor(left / 60)}:${String(left % 60).padStart(2, "0")}`;
};
// src/core/texts/speak.ts
var speakWith = (lookUp) => {
	const textOf = (key, values) => {
		const text = lookUp(key) ?? key;
		if (typeof text === "string") return text;
		const tag = language.value === "pt" ? "pt-PT" : language.value;
		return text[new Intl.PluralRules(tag).select(Number(values.count))] ?? text.other;
	};
	const parts = (key, values = {}) => textOf(key, values).split(/\{(\w+)\}/).map((piece, at) => at % 2 === 0 ? piece : shown$2(values[piece])).filter((piece) => piece !== "");
	const find = (name) => {
		const text = lookUp(name);
		return typeof text === "string" && !text.includes("{") ? text : void 0;
	};
	const say = (key, values) => parts(key, values).join("");
	return Object.assign(say, {
		parts,
		find
	});
};
var RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufefc]/;
var shown$2 = (value) => {
	if (typeof value === "number") return count$1(value);
	return typeof value === "string" && RIGHT_TO_LEFT.test(value) ? `\u2068${value}\u2069` : value;
};
// src/core/texts/files.ts
var RETRY_MS = 2e3;
var areas = y$1({});
var scripts = new Map();
var speakLoaded = (...names) => speakWith((key) => {
	return names.map((name) => areas.value[name] ?? {}).find((texts) => Object.hasOwn(texts, key))?.[key];
});
var load = async (script, wanted, done, attempt = 0) => {
	const module = await import(`/assets/HASH/${script}.${wanted}.js${attempt ? `?${attempt}` : ""}`).catch(() => void 0);
	if (wanted !== language.peek()) return;
	if (module) {
		areas.value = {
			...areas.peek(),
			...module.default
		};
		done();
	} else setTimeout(load, RETRY_MS, script, wanted, done, attempt + 1);
};
var loadTexts = async (script) => {
	if (!script.startsWith("customer")) return;
	const follow = (done) => x(() => void load(script, language.value, done));
	if (!scripts.has(script)) scripts.set(script, new Promise(follow));
	await scripts.get(script);
};
// src/core/texts/shared/index.ts
var shared = speakLoaded("shared");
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
			this.#tiles.set(key, read$3(await this.#source.load(level, x, y) ?? {}));
			const [oldest] = this.#tiles.keys();
			if (this.#tiles.size > MOST_TILES && oldest) this.#tiles.delete(oldest);
		} catch {
			this.#tiles.delete(key);
		}
		for (const onTile of this.#listeners) onTile();
	}
};
var read$3 = ({ l: labels = [], ...paths }) => {
	const shapes = Object.entries(paths).map(([kind, path]) => [kind, new Path2D(path)]);
	return {
		shapes: Object.fromEntries(shapes),
		labels
	};
};
var ground = y$1();
// src/core/palette.ts
var CONTRAST = 5;
var [BLACK, WHITE] = ["#000000", "#ffffff"];
var channels = (colour) => [
	1,
	3,
	5
].map((at) => Number.parseInt(colour.slice(at, at + 2), 16));
var mix = (colour, other, share) => {
	const to = channels(other);
	return `#${channels(colour).map((it, at) => Math.round(it + ((to[at] ?? 0) - it) * share)).map((it) => it.toString(16).padStart(2, "0")).join("")}`;
};
var luminance = (colour) => {
	const [red = 0, green = 0, blue = 0] = channels(colour).map((it) => it / 255).map((it) => it <= .04045 ? it / 12.92 : ((it + .055) / 1.055) ** 2.4);
	return .2126 * red + .7152 * green + .0722 * blue;
};
var contrast = (one, other) => {
	const ratio = (luminance(one) + .05) / (luminance(other) + .05);
	return Math.max(ratio, 1 / ratio);
};
var readable = (colour, towards, surfaces) => {
	for (let share = 0; share < 1; share += .02) {
		const tried = mix(colour, towards, share);
		if (surfaces.every((surface) => contrast(tried, surface) >= CONTRAST)) return tried;
	}
	return towards;
};
var paletteOf = (brand) => {
	const soft = [mix(brand, WHITE, .88), mix(brand, "#121518", .84)];
	const light = readable(brand, BLACK, ["#efeae1", soft[0]]);
	const dark = readable(brand, WHITE, ["#232a2f", soft[1]]);
	return {
		"--act": [light, dark],
		"--act-deep": [mix(light, BLACK, .25), mix(dark, WHITE, .25)],
		"--on-act": [WHITE, mix(brand, BLACK, .9)],
		"--act-soft": soft
	};
};
// src/screens/brand.ts
var coloured = [];
var link = (rel) => document.querySelector(`link[rel=${rel}]`);
var applyBrand = ({ company, slug }) => {
	if (!company) return;
	const { style } = document.documentElement;
	for (const name of coloured) style.removeProperty(name);
	const palette = company.colour ? paletteOf(company.colour) : {};
	coloured = Object.keys(palette);
	for (const name of coloured) style.setProperty(name, `light-dark(${palette[name]})`);
	const logo = company.logo?.urls[0]?.url;
	if (logo) for (const rel of ["icon", "apple-touch-icon"]) {
		link(rel)?.removeAttribute("type");
		link(rel)?.setAttribute("href", addressOf$2(logo));
	}
	const manifest = link("manifest");
	manifest?.setAttribute("href", `${manifest.getAttribute("href")?.split("?")[0]}?city=${slug}`);
};
// src/screens/city.ts
var known = new Content("city");
var city = () => known;
var read$2 = () => answer("GET /v1/city");
var loadCity = () => city().load(read$2);
var followCity = () => {
	const named = openCity.value?.slug ?? new URLSearchParams(location.search).get("city");
	if (named) knowNodes([], named);
	lacksRegion.value = true;
	x(() => {
		const { value } = city();
		if (!value) return;
		knowNodes(!hasCities() || value.nodes.includes(location.origin) ? value.nodes : [], openCity.value?.slug ?? value.slug);
		setRegion(value.time_zone, value.country ?? void 0, value.currency, value.decimals);
		findLanguage(value.language);
		applyBrand(value);
		follow(value.map ?? void 0);
	});
	return city().loadUntilAnswered(read$2);
};
var hash;
var follow = (map) => {
	if (map?.hash === hash) return;
	hash = map?.hash;
	const load = (level, x, y) => loadFile(`/map/${hash}/${level}/${x}/${y}.json`);
	ground.value = map && new Ground({
		...map,
		load
	});
};
// src/core/texts/cities/index.ts
var t$3 = speakLoaded("cities");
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
	download: "M12 3.5V15M8 11.5l4 3.5 4-3.5M5 20h14",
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
	share: "M12 15V3.5M8 7l4-3.5L16 7M8 11H5v9.5h14V11h-3",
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
// src/ui/forms/invalid.ts
var showInvalidField = (button) => {
	const field = (button.closest("form, dialog") ?? document).querySelector("[data-invalid]:enabled, [type=date]:invalid");
	if (!field) return false;
	field.closest("details")?.setAttribute("open", "");
	field.focus();
	field.scrollIntoView({ block: "center" });
	if (field.type === "date") field.reportValidity();
	return true;
};
// src/ui/forms/button.tsx
var classOf = ({ kind = "plain", large, wide, icon, children }) => [
	"button",
	kind,
	large && "large",
	wide && "wide",
	icon && children === void 0 && "round"
].filter(Boolean).join(" ");
var Button = (props) => {
	const isBusy = useSignal(false);
	const press = async ({ currentTarget }) => {
		if (isBusy.value || props.disabled) return;
		if ((props.saves ?? props.kind === "main") && showInvalidField(currentTarget)) return;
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
	onClick: (event) => {
		if (showInvalidField(event.currentTarget)) event.preventDefault();
	},
	children: [props.busy ? a(Busy, {}) : props.icon && a(Icon, { name: props.icon }), props.children]
});
var ButtonLink = (props) => a("a", {
	class: classOf(props),
	href: props.href,
	"aria-label": props.label,
	children: [props.icon && a(Icon, { name: props.icon }), props.children]
});
// src/ui/badge.tsx
var Badge = ({ kind = "plain", icon, children }) => a("span", {
	class: `badge ${kind}`,
	children: [icon && a(Icon, { name: icon }), children]
});
var Count = ({ value }) => a("span", {
	class: "count number",
	children: count$1(value)
});
// src/ui/layout/connection-bar.tsx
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
// src/ui/layout/toast.tsx
var SHOWN_MS$1 = 5e3;
var WITH_ACTION_MS = 1e4;
var SIGNS = {
	good: "check",
	bad: "alert"
};
var shown$1 = y$1([]);
var heard = y$1("");
var count = 0;
var toast = (message) => {
	const id = ++count;
	shown$1.value = [...shown$1.value.filter(({ text }) => text !== message.text), {
		...message,
		id
	}];
	announce(message.text);
	setTimeout(() => remove(id), message.action ? WITH_ACTION_MS : SHOWN_MS$1);
};
var announce = (text) => {
	heard.value = text;
};
var remove = (id) => {
	shown$1.value = shown$1.value.filter((one) => one.id !== id);
};
var Toasts = () => {
	const box = _$1(null);
	const newest = shown$1.value.at(-1)?.id;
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
		children: shown$1.value.map(({ id, text, kind, action }) => a("p", {
			class: kind ? `toast ${kind}` : "toast",
			children: [
				kind && a(Icon, { name: SIGNS[kind] }),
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
// src/ui/layout/shell.tsx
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
// src/core/history.ts
var entry = () => history.state ?? {};
var dialogs = [];
var shown;
var remember$1 = () => {
	shown = {
		...entry(),
		address: location.href
	};
};
var addSecondEntry = () => {
	const { steps = 0, from, half } = entry();
	if (!shown || half === "second") return;
	history.replaceState({
		steps,
		from,
		half: "first"
	}, "");
	history.scrollRestoration = "manual";
	history.pushState({
		steps,
		from,
		half: "second"
	}, "");
	history.scrollRestoration = "auto";
	remember$1();
};
var closeByBack = (close) => {
	dialogs.push(close);
	addSecondEntry();
	return () => void dialogs.splice(dialogs.indexOf(close), 1);
};
var followHistory = (onPage) => {
	remember$1();
	window.addEventListener("popstate", () => {
		const { steps, half } = entry();
		if (shown?.half === "second" && half === "first" && steps === shown.steps) {
			history.replaceState(entry(), "", shown.address);
			const close = dialogs.at(-1);
			if (close) close();
			else history.back();
			setTimeout(() => {
				history.scrollRestoration = "auto";
				if (dialogs.length > 0) addSecondEntry();
			});
		} else onPage();
		remember$1();
	});
};
var visit = (address, how) => {
	if (how) history.replaceState(entry(), "", address);
	else history.pushState({
		steps: (entry().steps ?? 0) + 1,
		from: location.pathname
	}, "", address);
	remember$1();
};
var cameFrom = (address) => entry().from === new URL(address).pathname;
var goBack = () => {
	const { steps, half } = entry();
	if (steps) history.go(half === "second" ? -2 : -1);
	return Boolean(steps);
};
// src/screens/find-city.ts
var START_POSITION_MS = 2e3;
var POSITION_MS = 15e3;
var positionOfDevice = () => new Promise((resolve, reject) => {
	const found = ({ coords }) => resolve({
		lat: coords.latitude,
		lng: coords.longitude
	});
	const options = {
		enableHighAccuracy: true,
		timeout: POSITION_MS,
		maximumAge: 6e4
	};
	navigator.geolocation.getCurrentPosition(found, reject, options);
});
var cityAt = async ({ lat, lng }) => findCity((await readOnce(`/v1/route?lat=${lat}&lng=${lng}`))?.value?.slug);
var readCities = async () => {
	const isNode = cities.value.length === 0 && await healthOf("");
	const read = isNode ? void 0 : await readOnce("/v1/cities");
	const list = (isNode || read?.status === 404 ? [] : read?.value?.data)?.map(({ slug, number, name }) => ({
		slug,
		number,
		name
	}));
	if (list) small.write("cities", list);
	return list;
};
var firstCity = async () => small.read("first-city") ?? cityOfId(small.read("last")) ?? (await large.read("content", "city").catch(() => void 0))?.value.number;
var cityOfDevice = async () => {
	const { state } = await navigator.permissions.query({ name: "geolocation" });
	return state === "granted" ? cityAt(await positionOfDevice()) : void 0;
};
var update = (list) => {
	if (!list) return;
	const open = openCity.value;
	const isSame = ({ slug, number }) => slug === open?.slug && number === open.number;
	if (list.some(isSame)) cities.value = list;
	else if ((open || list[0]) && JSON.stringify(small.read("cities")) === JSON.stringify(list)) location.reload();
};
var enterCity = async () => {
	const stored = small.read("cities");
	cities.value = stored ?? [];
	const linked = linkedCity(location.href);
	const fresh = readCities();
	const isKnown = linked === void 0 || findCity(linked) || linked === cityOfId(small.read("last"));
	if (!(stored && isKnown)) cities.value = await fresh ?? cities.value;
	const [listed] = cities.value;
	if (listed) {
		const first = await firstCity();
		let city = hasCities() ? findCity(linked ?? small.read("last-city") ?? first) : listed;
		if (linked === void 0) city ??= await atMost(START_POSITION_MS, cityOfDevice());
		if (!city) return false;
		openCity.value = city;
		keepForCity(city.number, first ?? listed.number);
		small.write("first-city", first ?? listed.number);
		small.write("last-city", city.number);
		visit(inCity(location.pathname + location.search) + location.hash, "replace");
	}
	fresh.then(update);
	return true;
};
// src/screens/city-list.tsx
var addressIn = ({ slug }) => linkedCity(location.href) === void 0 ? `${location.pathname}${location.search ? `${location.search}&` : "?"}city=${slug}` : startIn(slug);
var CityList = () => {
	const isLost = useSignal(false);
	const locate = async () => {
		const city = await positionOfDevice().then(cityAt, () => void 0);
		if (city) location.assign(addressIn(city));
		isLost.value = !city;
	};
	const last = findCity(small.read("last-city"));
	const back = last && { back: { href: startIn(last.slug) } };
	return a(Shell, {
		title: t$3("choose"),
		app: t$3("choose"),
		menu: "none",
		connection: "on",
		...back,
		children: a("div", {
			class: "city-list stack",
			children: [
				Boolean(linkedCity(location.href)) && a("p", {
					role: "alert",
					children: t$3("unknown")
				}),
				a(Button, {
					icon: "map",
					onPress: locate,
					children: t$3("locate")
				}),
				isLost.value && a("p", {
					role: "alert",
					children: t$3("not_located")
				}),
				a(Rows, { children: cities.value.toSorted((a, b) => a.name.localeCompare(b.name)).map((city) => a(Row, {
					picture: a(Icon, { name: "city" }),
					title: a("bdi", { children: city.name }),
					href: addressIn(city)
				}, city.slug)) })
			]
		})
	});
};
var CitySwitch = ({ href = startIn() }) => {
	const city = openCity.value?.name;
	return hasCities() && city ? a("div", {
		class: "city-switch",
		children: a(ButtonLink, {
			icon: "city",
			href,
			label: t$3("change", { city }),
			children: [a("bdi", { children: city }), a(Icon, { name: "down" })]
		})
	}) : null;
};
// src/screens/version.ts
var LOOK_MS$1 = 36e5;
var SETTLE_MS = 3e5;
var waiting = y$1();
O(() => waiting.value !== void 0);
var changeOver = (worker) => {
	if (!worker || Math.abs(Date.now() - (small.read("changed") ?? 0)) < SETTLE_MS) return;
	small.write("changed", Date.now());
	worker.postMessage("change over");
};
var keepApp = async (path) => {
	const workers = navigator.serviceWorker;
	if (!workers) return;
	const hadOne = workers.controller !== null;
	workers.addEventListener("controllerchange", () => hadOne && location.reload());
	const registration = await registerWorker(path);
	if (hadOne) changeOver(registration.waiting);
	registration.addEventListener("updatefound", () => {
		const worker = registration.installing;
		worker?.addEventListener("statechange", () => {
			if (worker.state === "installed" && hadOne) waiting.value = worker;
		});
	});
	setInterval(() => registration.update().catch(() => void 0), LOOK_MS$1);
};
var createScriptURL = (url) => {
	if (!/^\/[a-z]+\/sw\.js$/.test(url)) throw new Error(`${url} is no service worker of ours`);
	return url;
};
var policy;
var registerWorker = (path, scope = path) => {
	const { trustedTypes } = window;
	policy ??= trustedTypes?.createPolicy("fd", { createScriptURL }) ?? { createScriptURL };
	return navigator.serviceWorker.register(policy.createScriptURL(`${path}sw.js`), { scope });
};
// src/screens/start.tsx
var LOOK_MS = 5e3;
var isRecent = () => "any" in AbortSignal && "popover" in document.body && CSS.supports("color:light-dark(red,red)");
var startApp = async ({ name, path, touch, page: Page, onStart }) => {
	nameDevice(name);
	if (touch) document.documentElement.dataset.touch = touch;
	findLanguage();
	const root = document.getElementById("app");
	if (!root) throw new Error("index.html has no <div id=\"app\">");
	const texts = loadTexts(name);
	if (!isRecent()) return texts.then(() => J(a("p", {
		class: "card",
		children: shared("too_old")
	}), root));
	if (!await enterCity()) return texts.then(() => J(a(CityList, {}), root));
	startSession();
	if (account.peek() && !me.peek()) learnMe();
	if (name !== "customer" && guest.peek()) needLogin();
	followCity();
	onStart();
	window.addEventListener("pageshow", ({ persisted }) => persisted && hasCities() && location.reload());
	texts.then(() => J(a(Page, {}), root));
	setInterval(() => {
		if (connection.value !== "on" && !document.hidden) loadCity();
	}, LOOK_MS);
	document.addEventListener("visibilitychange", () => document.hidden || loadCity());
	const later = () => {
		forgetOldContent();
		keepApp(path).catch(() => void 0);
	};
	if (document.readyState === "complete") later();
	else window.addEventListener("load", later, { once: true });
};
// src/customer/avoid.ts
var NAME$2 = "avoid";
var kept$2 = y$1({
	allergens: [],
	diets: []
});
var recallAvoided = () => {
	kept$2.value = small.read(NAME$2) ?? kept$2.value;
};
var avoided = () => kept$2.value;
var avoid = (change) => {
	kept$2.value = {
		...kept$2.value,
		...change
	};
	small.write(NAME$2, kept$2.value);
};
var countAvoided = () => kept$2.value.allergens.length + kept$2.value.diets.length;
// src/customer/baskets.ts
var UNTOUCHED = {
	note: "",
	coupon: "",
	typedCoupon: "",
	tip: 0,
	saveCard: false,
	contactless: false,
	pin: false
};
var NAME$1 = "baskets";
var KEEP_MS = 2592e5;
var kept$1 = y$1({});
var read$1 = () => {
	const young = Object.values(small.read(NAME$1) ?? {}).filter(({ changed_at: at }) => at > now() - KEEP_MS);
	kept$1.value = Object.fromEntries(young.map((basket) => [basket.restaurant_id, basket]));
};
var recallBaskets = () => {
	read$1();
	window.addEventListener("storage", ({ key }) => {
		if (key === keptAs(NAME$1)) read$1();
	});
};
var store = (all) => {
	kept$1.value = all;
	small.write(NAME$1, all);
};
onForget(() => store({}), NAME$1);
var write = (restaurant_id, change) => {
	const before = kept$1.value[restaurant_id] ?? {
		restaurant_id,
		name: "",
		lines: []
	};
	store({
		...kept$1.value,
		[restaurant_id]: {
			...before,
			...change,
			changed_at: now()
		}
	});
};
var forgetBasket = (restaurant_id) => {
	const { [restaurant_id]: _, ...others } = kept$1.value;
	store(others);
};
var checkoutOf = (restaurant_id) => ({
	...UNTOUCHED,
	...kept$1.value[restaurant_id]?.checkout
});
var putCheckout = (restaurant_id, change) => write(restaurant_id, { checkout: {
	...checkoutOf(restaurant_id),
	...change
} });
var applyCoupon = (restaurant_id, code) => putCheckout(restaurant_id, {
	coupon: code.trim(),
	typedCoupon: code.trim()
});
var couponOf = (restaurant_id) => checkoutOf(restaurant_id).coupon;
var baskets = () => Object.values(kept$1.value).filter(({ lines }) => lines.length > 0).sort((a, b) => b.changed_at - a.changed_at);
var linesOf = (restaurant_id) => kept$1.value[restaurant_id]?.lines ?? [];
var putLines = (restaurant_id, name, lines) => write(restaurant_id, {
	name,
	lines
});
var manner = ({ dish_id, options = [], note, if_unavailable }) => {
	const sorted = options.map((one) => `${one.option_id}*${one.quantity ?? 1}`).sort((a, b) => a.localeCompare(b));
	return JSON.stringify([
		dish_id,
		sorted,
		note ?? "",
		if_unavailable ?? ""
	]);
};
var putLine = (restaurant_id, name, line, place) => {
	const lines = linesOf(restaurant_id).filter((_, at) => at !== place);
	const same = lines.findIndex((one) => manner(one) === manner(line));
	const before = lines[same]?.quantity ?? 0;
	const quantity = Math.min(99, before + (line.quantity ?? 1));
	const next = {
		...line,
		quantity
	};
	if (same >= 0) lines[same] = next;
	else lines.splice(place ?? lines.length, 0, next);
	putLines(restaurant_id, name, lines);
};
var setQuantity = (restaurant_id, place, quantity) => {
	const basket = kept$1.value[restaurant_id];
	if (!basket) return;
	const lines = basket.lines.map((line, at) => at === place ? {
		...line,
		quantity
	} : line).filter((line) => (line.quantity ?? 1) > 0);
	putLines(restaurant_id, basket.name, lines);
};
var countOf = (lines) => lines.reduce((sum, { quantity }) => sum + (quantity ?? 1), 0);
// src/core/texts/customer/index.ts
var t$2 = speakLoaded("customer");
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
// src/ui/skeleton.tsx
var Skeleton = ({ rows = 4, plain }) => a("div", {
	class: "skeleton",
	role: "status",
	children: [a("span", {
		class: "heard",
		children: shared("loading")
	}), Array.from({ length: rows }, (_, row) => a("div", { class: plain ? "grey text" : "grey entry" }, row))]
});
// src/core/router.ts
var router = (base, pages) => {
	const now = y$1(placeAt(base, pages, location.href));
	const look = () => {
		now.value = placeAt(base, pages, location.href);
	};
	const go = (address, how) => {
		if (leavesCity(address)) return location[how ?? "assign"](address);
		visit(inCity(address), how);
		look();
		if (!how) scrollTo(0, 0);
	};
	followHistory(look);
	document.addEventListener("click", (event) => {
		const address = linkOf(event, base);
		if (address === void 0) return;
		event.preventDefault();
		if (event.target instanceof Element && event.target.closest("a.back") && cameFrom(address)) goBack();
		else if (address !== location.href) go(address);
	});
	return {
		now,
		go,
		to: (name, ...[values, query]) => inCity(addressOf$1(base, pages[name] ?? "", values, query)),
		back: (otherwise) => {
			if (!goBack()) go(otherwise, "replace");
		}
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
var addressOf$1 = (base, path, values = {}, query = {}) => {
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
// src/customer/pages.ts
var pages = router("/app/", {
	find: "",
	menu: "r/:id",
	pay: "r/:id/pay",
	order: "order/:id",
	help: "order/:id/help",
	rate: "order/:id/rate",
	orders: "orders",
	me: "me",
	addresses: "me/addresses",
	cards: "me/cards",
	messages: "me/messages",
	logins: "me/logins",
	data: "me/data"
});
// \0vite/preload-helper.js
var __vitePreload = async (load, files = []) => {
	const styles = files.map((file) => new Promise((resolve) => {
		const link = document.createElement("link");
		Object.assign(link, {
			rel: "stylesheet",
			href: "/assets/HASH/" + file
		});
		link.onload = link.onerror = resolve;
		document.head.append(link);
	}));
	const [page] = await Promise.all([load(), ...styles]);
	return page;
};
// src/customer/from-later.tsx
var later = y$1();
var isMissing = y$1(false);
var loadLater = async () => {
	if (later.peek()) return later.peek();
	isMissing.value = false;
	try {
		[later.value] = await Promise.all([__vitePreload(() => import("./customer-later.js"), __vite__mapDeps([0])), loadTexts("customer-later")]);
		later.peek()?.startPush("customer", "/app/", pages.go);
	} catch {
		isMissing.value = true;
	}
	return later.peek();
};
var FromLater = ({ children }) => {
	y$2(() => {
		loadLater();
	}, []);
	if (later.value) return a($, { children: children(later.value) });
	if (!isMissing.value) return a(Skeleton, {});
	const again = a(Button, {
		onPress: () => location.reload(),
		children: shared("try_again")
	});
	return a(Empty, {
		icon: "wifi_off",
		title: t$2("page_missing"),
		action: again
	});
};
// src/core/api/support.ts
var CODES = [
	"banned",
	"order_declined",
	"internal"
];
var noted = new WeakSet();
var needsSupport = y$1(false);
var noteForSupport = (problem) => {
	if (!CODES.includes(problem.code) || noted.has(problem)) return;
	noted.add(problem);
	needsSupport.value = true;
};
// src/ui/layout/sheet-end.ts
var SheetEnd = Q(null);
// src/core/phone.ts
var NUMBER = /^\+([17]|2[07]|3[0-469]|4[013-9]|5[1-8]|6[0-6]|8[1246]|9[0-58]|\d{3})(\d+)$/;
var spacedPhone = (text) => text.replace(NUMBER, (_, country, rest) => `+${country} ${rest.replace(/\d{3}(?=\d\d)/g, "$& ")}`);
// src/core/texts/company/index.ts
var t$1 = speakLoaded("company");
// src/screens/company.tsx
var company = () => city().value?.company;
var hasSupport = () => Boolean(company()?.support_phone || company()?.support_email);
var Brand = () => {
	const { brand, logo } = company() ?? {};
	const source = logo?.urls[0]?.url;
	if (!brand && !source) return null;
	return a("span", {
		class: "company-brand",
		children: [source && a("img", {
			src: addressOf$2(source),
			alt: ""
		}), a("bdi", { children: brand })]
	});
};
var SupportContact = () => {
	if (!hasSupport()) return null;
	const { support_phone: phone, support_email: mail } = company() ?? {};
	return a("p", {
		class: "company-links support-contact",
		children: [
			a("b", { children: t$1("support") }),
			phone && a("a", {
				href: `tel:${phone}`,
				children: [a(Icon, { name: "phone" }), a("bdi", { children: spacedPhone(phone) })]
			}),
			mail && a("a", {
				href: `mailto:${mail.split("@").map(encodeURIComponent).join("@")}`,
				children: [a(Icon, { name: "note" }), mail]
			})
		]
	});
};
var SupportAfterError = () => {
	if (!(needsSupport.value && hasSupport())) return null;
	const close = () => {
		needsSupport.value = false;
	};
	return a("div", {
		class: "support-after-error side",
		role: "status",
		children: [a(SupportContact, {}), a(Button, {
			kind: "quiet",
			icon: "close",
			label: shared("close"),
			onPress: close
		})]
	});
};
var LegalLink = ({ page, version }) => {
	const query = {
		city: city().value?.slug,
		lang: language.value,
		version
	};
	return a("a", {
		href: pathOf("GET /legal/{page}", { page }, query),
		target: "_blank",
		rel: "noopener",
		children: t$1(page)
	});
};
var LegalLinks = () => {
	const pages = company()?.legal ?? [];
	if (pages.length === 0) return null;
	return a("p", {
		class: "company-links small",
		children: pages.map((page) => a(LegalLink, { page }, page))
	});
};
var LegalConsent = () => {
	const pages = ["terms", "privacy"].filter((it) => company()?.legal.includes(it));
	if (pages.length === 0) return null;
	return a("p", {
		class: "soft small",
		children: pages.map((page) => [t$1.parts(`consent_${page}`, { link: a(LegalLink, { page }) }), " "])
	});
};
// src/screens/frame.tsx
var branded = (app) => {
	const { name, company } = city().value ?? {};
	if (!company?.brand || app === company.brand) return app;
	return app === name ? company.brand : `${app} · ${company.brand}`;
};
var Frame = ({ login: Login, over, children, ...shell }) => {
	y$2(() => {
		needsSupport.value = false;
	}, [shell.title]);
	return a(SheetEnd.Provider, {
		value: a(SupportAfterError, {}),
		children: a(Shell, {
			...shell,
			app: branded(shell.app),
			connection: connection.value,
			over: a($, { children: [over, loginAsked.value && a(Login, { asked: loginAsked.value })] }),
			children: [a("div", {
				class: "page",
				children
			}, contentRevision.value), a(SupportAfterError, {})]
		})
	});
};
// src/customer/favourites.ts
var favourites = () => contentOf("favourites");
var loadFavourites = async () => {
	if (account.peek()) await favourites().refresh(() => answer("GET /v1/me/favourites"));
};
var isLiked = (restaurant_id) => account.value !== void 0 && (favourites().value?.restaurant_ids.includes(restaurant_id) ?? false);
var like = async (restaurant_id, on) => {
	if (!await needLogin()) return;
	const path = { id: restaurant_id };
	if (on) await call("PUT /v1/me/favourites/restaurants/{id}", { path });
	else await call("DELETE /v1/me/favourites/restaurants/{id}", { path });
	await loadFavourites();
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
	const ref = _$1(null);
	const wasSeen = useSignal(false);
	const isWanted = isPageUsed.value || wasSeen.value;
	y$2(() => {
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
// src/ui/pictures/scenes.ts
var TABLES = `vegan vegetarian organic: vegetables salad mezze: soup fruit juice bread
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
var ANY = [
	[],
	[
		"cloche",
		"soup",
		"salad",
		"rice",
		"stew",
		"vegetables"
	],
	[
		"bread",
		"lemonade",
		"pudding"
	]
];
var tableOf = (cuisine) => TABLES.find(([cuisines]) => cuisines?.includes(cuisine));
var hashOf = (text) => {
	let hash = 0;
	for (const letter of text) hash = Math.imul(hash ^ hash >>> 15 ^ letter.charCodeAt(0), 0x9e3779b1);
	return hash >>> 12;
};
var signOf = (cuisine) => tableOf(cuisine)?.[1]?.[0] ?? "cloche";
var sceneOf = (cuisines, seed) => {
	const tables = cuisines.map(tableOf);
	const [, mains = [], sides = []] = (tables.includes(TABLES[0]) ? TABLES[0] : tables.find(Boolean)) ?? ANY;
	const shuffled = (names) => names.toSorted((a, b) => hashOf(a + seed) - hashOf(b + seed));
	const [main = "cloche", ...others] = shuffled(mains);
	return {
		drawings: [main, ...shuffled([...others.slice(0, 1), ...sides]).slice(0, 2)],
		seed
	};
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
// src/customer/wish.ts
var NAME = "wish";
var DOORS = "doors";
var MOST_DOORS = 5;
var kept = y$1({ fulfilment: "delivery" });
var doors = y$1([]);
var recallWish = () => {
	read();
	window.addEventListener("storage", ({ key }) => {
		if (key === keptAs(NAME) || key === keptAs(DOORS)) read();
	});
};
var read = () => {
	kept.value = small.read(NAME) ?? { fulfilment: "delivery" };
	doors.value = small.read(DOORS) ?? [];
};
var wish = () => {
	const { at, ...rest } = kept.value;
	return at && Date.parse(at) > now() ? {
		...rest,
		at
	} : rest;
};
var missedTime = () => wish().at ? void 0 : kept.value.at;
var wantedAt = () => {
	const { at } = wish();
	return at ? Date.parse(at) : now();
};
var wishFor = (change) => {
	kept.value = {
		...kept.value,
		...change
	};
	small.write(NAME, kept.value);
	if (change.door) remember(change.door);
};
var recentDoors = () => doors.value;
onForget(() => {
	doors.value = [];
	wishFor({
		door: void 0,
		at: void 0,
		fulfilment: "delivery"
	});
}, NAME, DOORS);
var remember = (door) => {
	doors.value = [door, ...doors.value.filter(({ street }) => street !== door.street)].slice(0, MOST_DOORS);
	small.write(DOORS, doors.value);
};
var doorLines = ({ street, unit }) => [street, unit?.trim()].filter(Boolean).join(", ");
var addressOf = (door) => ({
	lines: doorLines(door),
	point: door.point,
	door_note: door.note?.trim() || void 0
});
var doorOf = (saved) => ({
	street: saved.lines,
	point: saved.point,
	note: saved.door_note ?? void 0,
	label: saved.label ?? void 0,
	address_id: saved.address_id
});
var whenOf = ({ at }) => at ? { slot: at } : "asap";
// src/customer/order/order-state.ts
var STEPS = [
	"taken",
	"cooking",
	"way",
	"door"
];
var PICKUP_STEPS = [
	"taken",
	"cooking",
	"counter"
];
var ENDED = {
	rejected: "rejected",
	expired: "expired",
	cancelled: "cancelled",
	no_show: "no_show"
};
var CARRIED = {
	picked_up: "on_the_way",
	at_door: "at_door",
	failed: "stuck",
	returning: "coming_back",
	returned: "coming_back",
	disposed: "coming_back",
	lost: "stuck",
	delivered: "delivered"
};
var isOver = ({ state }) => state === "completed" || state in ENDED;
var happeningOf = (order) => {
	const { state, payment_state: payment, delivery_state: delivery, fulfilment } = order;
	const isPickup = fulfilment === "pickup";
	if (state === "completed") return isPickup ? "picked_up" : "delivered";
	const ended = ENDED[state];
	if (ended) return ended;
	if (state === "pending") {
		if (payment === "action_required") return "confirm";
		return payment === "failed" ? "declined" : "paying";
	}
	if (state === "placed") return "asked";
	if (state === "ready" && isPickup) return "to_pick_up";
	if (state === "handed_off") return CARRIED[delivery ?? ""] ?? "on_the_way";
	if (delivery === "at_store" && state === "ready") return "at_kitchen";
	if (state === "ready") return "ready";
	return state === "preparing" ? "cooking" : "accepted";
};
var PLACE = {
	accepted: 0,
	cooking: 1,
	ready: 1,
	at_kitchen: 1,
	to_pick_up: 2,
	on_the_way: 2,
	stuck: 2,
	at_door: 3,
	delivered: 4,
	picked_up: 3
};
var stepOf = (happening) => PLACE[happening];
var isCarried = (order) => [
	"assigned",
	"at_store",
	"picked_up",
	"at_door"
].includes(order.delivery_state ?? "");
var isCancellable = ({ state }) => [
	"pending",
	"placed",
	"accepted",
	"preparing",
	"ready"
].includes(state);
var CLAIM_MS = 1728e5;
var TIP_MS = 864e5;
var RATE_MS = 2592e6;
var endedAt = (order) => {
	if (!isOver(order)) return void 0;
	const last = order.timeline.findLast(({ what }) => what === `order.${order.state}`);
	return Date.parse((last ?? order.timeline.at(-1))?.at ?? "") || void 0;
};
var openUntil = (order) => {
	const ended = endedAt(order);
	const within = (ms, at) => ended !== void 0 && at < ended + ms;
	return {
		claims: (at) => within(CLAIM_MS, at),
		tips: (at) => order.state === "completed" && within(TIP_MS, at),
		rating: (at) => order.state === "completed" && within(RATE_MS, at)
	};
};
var hasFailed = (happening) => happening === "stuck" || happening === "coming_back";
// src/customer/order/orders.ts
var LIMIT$3 = 20;
var ownOrders = () => contentOf("orders");
var loadOrders = async () => {
	if (!account.peek()) return;
	await ownOrders().refresh(() => answer("GET /v1/orders", { query: { limit: LIMIT$3 } }));
};
var openOrders = () => (account.value ? ownOrders().value?.data : void 0)?.filter((order) => !isOver(order)) ?? [];
var lastOrder = () => account.value ? ownOrders().value?.data.find(({ state }) => state === "completed") : void 0;
var stateOf = (order) => t$2(`is_${happeningOf(order)}`);
var summaryOf = ({ receipt }) => receipt.lines.map(({ title, quantity }) => quantity > 1 ? `${quantity} × ${title}` : title).join(", ");
var openPlaced = (restaurant_id, order_id) => {
	forgetBasket(restaurant_id);
	wishFor({ at: void 0 });
	loadOrders();
	pages.go(pages.to("order", { id: order_id }), "replace");
};
var changed = y$1();
var SHOWN_MS = 6e5;
var changesAt = (restaurant_id) => {
	const { value } = changed;
	return value?.restaurant_id === restaurant_id && now() - value.at < SHOWN_MS ? value : { changes: [] };
};
var orderAgain = async (order) => {
	const { restaurant_id } = order;
	const { changes, allergen_warnings } = await whatChanged(order.order_id);
	const gone = changes.filter(({ what }) => what !== "price").map(({ dish_id }) => dish_id);
	const lines = (order.first_receipt ?? order.receipt).lines.filter(({ dish_id }) => !gone.includes(dish_id)).map((line) => ({
		dish_id: line.dish_id,
		quantity: line.quantity,
		options: line.options.map(({ option_id, quantity }) => ({
			option_id,
			quantity
		})),
		note: line.note ?? void 0,
		if_unavailable: line.if_unavailable
	}));
	putLines(restaurant_id, order.restaurant_name ?? "", lines);
	changed.value = {
		restaurant_id,
		at: now(),
		changes,
		allergen_warnings
	};
	pages.go(pages.to(lines.length > 0 ? "pay" : "menu", { id: restaurant_id }));
};
var whatChanged = async (order_id) => {
	try {
		return await call("POST /v1/order/{order_id}/reorder", { path: { order_id } });
	} catch (error) {
		if (!(error instanceof CallError && error.failure.kind === "refused")) throw error;
		const { changes } = error.failure.problem;
		return { changes: Array.isArray(changes) ? changes : [] };
	}
};
// src/customer/recommended/for-you.tsx
var WAIT_MS = 700;
var Awaited = () => {
	const isLate = useSignal(false);
	y$2(() => {
		const timer = setTimeout(() => {
			isLate.value = true;
		}, WAIT_MS);
		return () => clearTimeout(timer);
	}, []);
	return isLate.value ? null : a("div", {
		class: "shelf-awaited",
		hidden: true
	});
};
var dishQuery = () => {
	const { allergens, diets } = avoided();
	const { fulfilment, at } = wish();
	return {
		fulfilment,
		at,
		without: allergens.join() || void 0,
		diet: diets.join() || void 0
	};
};
var ForYou = ({ point }) => {
	const query = {
		...point,
		...dishQuery()
	};
	const { value, error } = useContent(`for-you/${JSON.stringify(query)}`, () => answer("GET /v1/recommendations", { query }));
	if (!value) return error ? null : a(Awaited, {});
	if (value.data.length === 0) return null;
	return a("div", {
		class: "shelf-room",
		children: a(FromLater, { children: ({ HomeShelf }) => a(HomeShelf, { dishes: value.data }) })
	});
};
// src/core/texts/problems/index.ts
var problem = speakLoaded("problems");
// src/core/api/problems.ts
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
	restaurant_closed: ({ next_open: at }) => isText(at) ? problem("restaurant_closed_until", {
		day: day(at),
		time: time(at)
	}) : void 0,
	restaurant_paused: ({ until }) => isText(until) ? problem("restaurant_paused_until", { time: time(until) }) : void 0,
	too_early: ({ from }) => isText(from) ? problem("too_early", { time: time(from) }) : void 0,
	cash_barred: ({ debt }) => withAmount(debt, (amount) => problem("cash_barred", { amount })),
	over_captured: ({ left }) => withAmount(left, (amount) => problem("over_captured", { amount })),
	below_minimum: ({ minimum }) => withAmount(minimum, (amount) => problem("below_minimum", { amount })),
	tip_too_high: ({ at_most }) => withAmount(at_most, (amount) => problem("tip_too_high", { amount })),
	pin_wrong: ({ tries_left: left }) => problem("pin_wrong", { count: Number(left ?? 0) }),
	limit_reached: ({ at_most: most }) => problem("limit_reached", { count: Number(most ?? 0) }),
	internal: ({ request_id: request }) => problem("internal", { request: request ?? "–" }),
	rate_limited: ({ retry_after_ms: wait }) => wait && wait > 6e4 ? problem("rate_limited_until", { time: time(now() + wait) }) : void 0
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
		text: problem("unreadable"),
		fields: {}
	};
	const { failure } = error;
	if (failure.kind === "unknown") return {
		text: problem("outcome_unknown"),
		fields: {}
	};
	if (failure.kind === "unreadable") return {
		text: problem("unreadable"),
		fields: {}
	};
	if (failure.kind === "refused") return explainProblem(failure.problem);
	if (failure.problem) return explainProblem(failure.problem);
	return {
		text: problem(failure.last === "no network" ? "offline" : "no_node"),
		fields: {}
	};
};
var explainProblem = (problem) => {
	noteForSupport(problem);
	const fields = (problem.errors ?? []).map(({ pointer }) => [pointer, fieldText(pointer)]);
	return {
		text: textOf(problem),
		fields: Object.fromEntries(fields)
	};
};
var textOf = (problem$1) => {
	const code = SAME[problem$1.code] ?? problem$1.code;
	const text = WITH_VALUES[code]?.(problem$1) ?? problem.find(code);
	if (text) return text;
	if (problem$1.status === 404) return problem("gone");
	return problem$1.detail ?? problem$1.title;
};
var fieldText = (pointer) => {
	const last = FIELDS.find((name) => pointer.replace("support_", "").endsWith(`/${name}`));
	return last ? problem(`field_${last}`) : problem("field");
};
// src/ui/loaded.tsx
var FRESH_MS = 6e4;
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
	return a($, { children: [problem !== void 0 && at !== void 0 && now() - at > FRESH_MS && a("p", {
		class: "aged",
		role: "status",
		children: [a("span", {
			class: "grow",
			children: shared("as_of", { ago: ago(at) })
		}), retry]
	}), children(value)] });
};
// src/screens/shown.tsx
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
// src/customer/order/arrival.ts
var WINDOW_MIN = 10;
var STEP_MIN = 5;
var SOON_MIN = 90;
var minutesRange = ({ minutes, minutes_from, minutes_to }) => {
	const from = minutes_from ?? Math.ceil((minutes ?? 0) / STEP_MIN) * STEP_MIN;
	return t$2("minutes", {
		from,
		to: minutes_to ?? from + WINDOW_MIN
	});
};
var minutesLeft = (arrival, now) => {
	const left = Math.ceil((Date.parse(arrival?.likely ?? "") - now) / 6e4);
	return left > 0 && left <= SOON_MIN ? left : void 0;
};
var lacksCourier = (of) => (of.courier_shortage?.why ?? "busy") !== "busy";
// src/customer/find/sample.ts
var blocksSamples = () => city().value?.samples_blocked ?? false;
var isOrderable = (of) => !(of?.sample && blocksSamples());
var onlyOrderable = () => ({ sample: blocksSamples() ? false : void 0 });
// src/customer/find/chosen.ts
var LIKED = "liked";
var chosen = y$1({});
var choose = (change) => {
	chosen.value = {
		...chosen.value,
		...change
	};
};
var clearFilters = () => {
	chosen.value = {};
};
var countChosen = () => {
	const { cuisine: _, ...others } = chosen.value;
	return Object.values(others).flat().filter(Boolean).length + avoided().allergens.length;
};
var isFiltered = () => Object.values(chosen.value).flat().some(Boolean);
var queryAt = (point) => {
	const { cuisine, sort, open, free, offers, ...others } = chosen.value;
	const { max_price, max_minutes, min_rating, ...lists } = others;
	const { fulfilment, at } = wish();
	const joined = (values) => values?.join(",") || void 0;
	return {
		...point,
		...onlyOrderable(),
		fulfilment,
		at,
		cuisine: cuisine === "liked" ? void 0 : cuisine,
		sort,
		open_now: open || void 0,
		max_fee: free ? 0 : void 0,
		offers: offers || void 0,
		max_price,
		max_minutes,
		min_rating,
		price_level: joined(lists.levels),
		diet: joined(lists.diets),
		without: joined(avoided().allergens)
	};
};
// src/core/texts/cuisines/index.ts
var t = speakLoaded("cuisines");
// src/core/food/cuisines.ts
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
	return [key, key.replace(/s$/, "")].map((form) => MAIN_KEYS.get(form) ?? form).find((form) => t.find(form)) ?? key;
};
var cuisineName = (cuisine) => t.find(cuisineKey(cuisine)) ?? spaced(cuisine).replace(/^./u, (first) => first.toUpperCase());
var cuisineNames = (cuisines) => [...new Set(cuisines.map(cuisineName))].filter(Boolean).join(" · ");
// src/ui/forms/stars.tsx
var Rating = ({ value, people }) => a("span", {
	class: "rating number",
	children: [a("span", {
		class: "heard",
		children: shared("rated", {
			stars: count$1(value, 1),
			count: people
		})
	}), a("span", {
		"aria-hidden": "true",
		children: [
			a(Icon, {
				name: "star",
				filled: true
			}),
			" ",
			a("b", { children: count$1(value, 1) }),
			" ",
			a("span", {
				class: "soft",
				children: [
					"(",
					count$1(people),
					")"
				]
			})
		]
	})]
});
var Stars = ({ label, value = 0, onChange }) => {
	const id = j$1();
	return a("fieldset", {
		class: "stars",
		children: [a("legend", {
			class: "strong",
			children: label
		}), a("div", {
			class: "all",
			children: [
				1,
				2,
				3,
				4,
				5
			].map((star) => a("label", {
				class: star <= value ? "given" : void 0,
				children: [
					a("input", {
						type: "radio",
						name: id,
						checked: star === value,
						onChange: () => onChange(star)
					}),
					a(Icon, {
						name: "star",
						filled: star <= value
					}),
					a("span", {
						class: "heard",
						children: shared("stars", { count: star })
					})
				]
			}, star))
		})]
	});
};
// src/customer/pictures.ts
var photoOf = (picture) => ({
	src: picture?.urls[0] && addressOf$2(picture.urls[0].url),
	srcset: picture?.urls.map(({ url, width }) => `${addressOf$2(url)} ${width}w`).join(", ")
});
// src/customer/cover.tsx
var REGIONAL = {
	AT: "austrian",
	BR: "brazilian",
	DE: "german",
	ES: "spanish",
	FR: "french",
	IT: "italian",
	MX: "mexican",
	PT: "portuguese"
};
var Cover = ({ of, size = "card" }) => {
	const regional = REGIONAL[city().value?.country ?? ""];
	const drawing = sceneOf([...of.cuisines, ...of.name.split(" ")].map(cuisineKey).map((key) => key === "regional" && regional || key), of.restaurant_id);
	return a(Picture, {
		...photoOf(of.picture ?? of.dish_picture),
		drawing,
		size
	});
};
// src/customer/find/offer.ts
var offersOf = (restaurant) => (restaurant?.offers ?? []).filter(({ gives }) => gives !== "free_delivery" || wish().fulfilment === "delivery");
var discountOf = ({ gives }) => {
	if (gives === "free_delivery") return t$2("free_delivery");
	if ("fixed" in gives) return `−${money(inCurrency(gives.fixed.amount))}`;
	const { millionths, up_to: most } = gives.percent;
	const share = `−${percent(millionths / 1e6)}`;
	return most ? `${share} ${t$2("offer_up_to", { amount: money(inCurrency(most)) })}` : share;
};
var conditionsOf = ({ minimum, first_order }) => [...minimum > 0 ? [t$2("offer_from", { amount: money(inCurrency(minimum)) })] : [], ...first_order ? [t$2("offer_first")] : []];
var offerWords = (offer) => {
	const discount = discountOf(offer);
	return [offer.gives === "free_delivery" ? t$2("offer", {
		discount,
		code: offer.code
	}) : discount, ...conditionsOf(offer)].join(" · ");
};
// src/customer/find/restaurant-row.tsx
var opening = (at) => {
	if (!at) return t$2("closed");
	return day(at) === day(Date.now()) ? t$2("opens_at", { time: time(at) }) : t$2("opens_on", {
		day: day(at),
		time: time(at)
	});
};
var Trip = ({ of }) => {
	const { door, fulfilment, at } = wish();
	if (!door) return null;
	const isPickup = fulfilment === "pickup";
	if (!isPickup && of.delivers_there === false) return a(Badge, {
		kind: "warm",
		children: t$2("too_far")
	});
	const isCurrent = !(at && "delivers_there" in of);
	const isUnserved = !isPickup && isCurrent && lacksCourier(of);
	const fee = of.delivery_fee.amount === 0 && !of.delivery_fee_is_lowest ? a(Badge, {
		kind: "good",
		children: t$2("free_delivery")
	}) : a("span", {
		class: "soft",
		children: t$2(of.delivery_fee_is_lowest ? "lowest_fee" : "delivery_fee", { amount: money(of.delivery_fee) })
	});
	return a($, { children: [
		isUnserved && a(Badge, {
			kind: "warm",
			children: t$2("no_courier")
		}),
		of.minutes && of.open && !at && !isUnserved ? a("b", {
			class: "number",
			children: minutesRange(of)
		}) : null,
		isPickup ? of.distance_m != null && a("span", {
			class: "soft",
			children: distance(of.distance_m)
		}) : fee
	] });
};
var Facts = ({ of }) => a("span", {
	class: "facts",
	children: [
		isOrderable(of) && (of.open ? a(Trip, { of }) : a(Badge, {
			icon: "clock",
			children: opening(of.next_open)
		})),
		of.sample && a(Badge, {
			kind: "warm",
			children: t$2("sample")
		}),
		of.sample_hours && a(Badge, { children: t$2("sample_hours") })
	]
});
var RestaurantList = ({ of, title, onOpen }) => of.length === 0 ? null : a("section", {
	class: "stack",
	"aria-label": title,
	children: [title && a("h2", { children: title }), a("ul", {
		class: "restaurants",
		children: of.map((one) => a(RestaurantRow, {
			of: one,
			onOpen
		}, one.restaurant_id))
	})]
});
var RestaurantRow = ({ of, onOpen }) => a("li", { children: a("a", {
	class: of.open && isOrderable(of) ? "restaurant" : "restaurant shut",
	href: pages.to("menu", { id: of.restaurant_id }),
	onClick: onOpen,
	onAuxClick: onOpen,
	children: [
		a(Cover, { of }),
		a("span", {
			class: "grow",
			children: [
				a("span", {
					class: "side",
					children: [a("bdi", {
						class: "grow title",
						children: of.name
					}), of.rating ? a(Rating, {
						value: of.rating,
						people: of.rating_count
					}) : null]
				}),
				a("span", {
					class: "said soft",
					children: a("bdi", { children: [cuisineNames(of.cuisines), of.description].filter(Boolean).join(" · ") || of.address })
				}),
				a(Facts, { of })
			]
		}),
		of.offer && isOrderable(of) && a("span", {
			class: "badge deal",
			children: offerWords(of.offer)
		})
	]
}) });
// src/customer/find/browse.tsx
var LIMIT$2 = 30;
var questionOf = ({ point, samples }, cursor) => ({
	...queryAt(point),
	...samples && { sample: true },
	limit: LIMIT$2,
	cursor
});
var listOf = (props) => {
	const query = questionOf(props);
	const read = () => answer("GET /v1/restaurants", { query });
	return {
		name: `restaurants/${JSON.stringify(query)}`,
		read
	};
};
var Browse = (props) => {
	if (chosen.value.cuisine === "liked") return a(FromLater, { children: ({ Liked }) => a(Liked, { point: props.point }) });
	const list = listOf(props);
	return a(Shown, {
		...list,
		children: (page) => a(Restaurants, {
			first: page,
			...props
		}, `${page.data.some(lacksCourier)}`)
	}, list.name);
};
var BrowseShortage = (props) => {
	const list = listOf(props);
	const all = contentOf(list.name).value?.data;
	if (!all?.some((one) => one.courier_shortage)) return null;
	return a(FromLater, { children: ({ ListShortage }) => a(ListShortage, {
		of: all,
		...list
	}) });
};
var Restaurants = ({ first, point, samples }) => {
	const more = useSignal([]);
	const all = [first, ...more.value];
	const restaurants = all.flatMap(({ data }) => data);
	const last = all.at(-1);
	const load = async () => {
		const query = questionOf({
			point,
			samples
		}, last?.next_cursor ?? void 0);
		more.value = [...more.value, await call("GET /v1/restaurants", { query })];
	};
	const next = last?.has_more && a(Button, {
		onPress: load,
		children: t$2("more_restaurants")
	});
	if (samples) return a($, { children: [a(RestaurantList, {
		title: t$2("no_orders_yet"),
		of: restaurants
	}), next] });
	const open = restaurants.filter((one) => one.open);
	const shut = restaurants.filter((one) => !one.open);
	return a($, { children: [
		open.length === 0 && a(FromLater, { children: ({ NobodyOpen }) => a(NobodyOpen, {
			point,
			closed: shut
		}) }),
		a(RestaurantList, {
			title: headingOf(open, shut.length > 0 || !next),
			of: open
		}),
		a(RestaurantList, {
			title: t$2("closed_now"),
			of: shut
		}),
		next || blocksSamples() && a(Browse, {
			point,
			samples: true
		})
	] });
};
var headingOf = (open, isAll) => {
	const { door, fulfilment, at } = wish();
	if (at) return t$2("bring_then");
	if (!door || open.some(lacksCourier)) return t$2("open_now");
	if (fulfilment === "pickup") return t$2("for_pickup");
	return isAll ? t$2("bring_now", { count: open.length }) : t$2("bring_now_many");
};
// src/customer/find/doors.tsx
var useDoors = () => {
	const saved = contentOf("addresses");
	y$2(() => {
		if (account.value) saved.load(() => answer("GET /v1/me/addresses"));
	}, [account.value, saved]);
	const own = account.value ? (saved.value?.addresses ?? []).map(doorOf) : [];
	const others = recentDoors().filter(({ street }) => street && !own.some((door) => door.street === street));
	return [...own, ...others];
};
var Doors = ({ onChoose, takesOnly }) => {
	const doors = useDoors();
	const only = takesOnly && doors.length === 1 ? doors[0] : void 0;
	y$2(() => {
		if (only?.address_id) onChoose(only);
	}, [only?.address_id]);
	if (doors.length === 0) return null;
	return a(Rows, { children: doors.map((door) => a(Row, {
		picture: a(Icon, { name: door.label ? "home" : "clock" }),
		title: a("bdi", { children: door.label ?? doorLines(door) }),
		detail: door.label && a("bdi", { children: doorLines(door) }),
		onPress: () => onChoose(door)
	}, `${door.address_id}${door.street}`)) });
};
// src/ui/forms/choice.tsx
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
// src/customer/find/filters.tsx
var ALL = "";
var MOST_CUISINES = 24;
var merged = (near) => {
	const spellings = new Map();
	for (const { cuisine } of near?.cuisines ?? []) {
		const key = cuisineKey(cuisine);
		spellings.set(key, [...spellings.get(key) ?? [], cuisine]);
	}
	return [...spellings.values()].slice(0, MOST_CUISINES).map((all) => all.join());
};
var optionOf = (value) => {
	const [cuisine = ""] = value.split(",");
	return {
		value,
		text: a($, { children: [a(Picture, { drawing: signOf(cuisineKey(cuisine)) }), a("bdi", { children: cuisineName(cuisine) })] })
	};
};
var iconOption = (value, icon, name) => ({
	value,
	text: a($, { children: [a("span", {
		class: "picture",
		children: a(Icon, { name: icon })
	}), name] })
});
var Filters = ({ point, words }) => {
	const isOpen = useSignal(false);
	const open = (value) => () => {
		isOpen.value = value;
	};
	const query = {
		...point,
		...onlyOrderable(),
		fulfilment: wish().fulfilment,
		q: words || void 0
	};
	const near = useContent(`cuisines/${JSON.stringify(query)}`, () => answer("GET /v1/cuisines", { query })).value;
	const { cuisine } = chosen.value;
	const names = merged(near);
	if (cuisine && cuisine !== "liked" && !names.includes(cuisine)) names.unshift(cuisine);
	const liked = account.value && !words ? [iconOption(LIKED, "heart", t$2("liked"))] : [];
	const hasChoice = !near || cuisine || names.length + liked.length > 1;
	const count = countChosen();
	return a($, { children: [
		a(Button, {
			icon: "settings",
			label: count > 0 ? t$2("filters_chosen", { count }) : t$2("filters"),
			pressed: count > 0,
			onPress: open(true)
		}),
		hasChoice && a("div", {
			class: "cuisines",
			children: a(OneOf, {
				chips: true,
				bare: true,
				label: t$2("cuisine"),
				value: cuisine ?? ALL,
				options: [
					iconOption(ALL, "pot", t$2("all")),
					...liked,
					...names.map(optionOf)
				],
				onChange: (value) => choose({ cuisine: value || void 0 })
			})
		}),
		isOpen.value && a(FromLater, { children: ({ FilterSheet }) => a(FilterSheet, {
			isSearch: words !== "",
			hasLevels: near?.price_levels.some(Boolean) ?? false,
			withOffers: near?.offers ?? 0,
			onClose: open(false)
		}) })
	] });
};
// src/ui/forms/field.tsx
var Field = (field) => {
	const id = j$1();
	const { label, value, hint, invalid, icon, lines, bare, optional } = field;
	const problem = invalid || field.problem;
	const onInput = ({ currentTarget }) => {
		const text = lines || field.type === "password" ? currentTarget.value : currentTarget.value.replaceAll("	", " ");
		value.value = text;
		field.onInput?.(text);
	};
	const own = {
		id,
		onInput,
		placeholder: field.placeholder,
		maxLength: field.maxLength,
		disabled: field.disabled,
		value: value.value,
		"data-invalid": invalid ? "" : void 0,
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
// src/customer/find/typed-rest.ts
var plain = (word) => word.toLowerCase().replace(/ß/g, "ss").normalize("NFD").replace(/[^\p{L}\d]|[ºª]/gu, "");
var wordsOf = (text) => text.split(/\s+/).filter(plain);
var typedRest = (typed, place) => {
	const [label, town] = [wordsOf(place.label).map(plain), wordsOf(place.detail).map(plain)];
	const name = plain(place.label);
	let lacksNumber = place.kind === "street";
	const isNew = (word) => {
		const own = plain(word);
		if (label.includes(own)) {
			label.splice(label.indexOf(own), 1);
			return false;
		}
		if (town.includes(own) && own.length > 1 || /^\d{4,5}-\d{3,4}$/.test(word)) return false;
		if (/\d/.test(own)) return lacksNumber || !/^\d{5}/.test(own);
		const isShort = (whole) => whole[0] === own[0] && [...whole].reduce((at, letter) => at + Number(own[at] === letter), 0) === own.length;
		return own.length < 2 || !(label.some(isShort) || own.length > 3 && name.includes(own));
	};
	const parts = typed.replace(/(\p{L}{3}\.?|\bn\.?[º°])(?=\d)/giu, "$1 ").split(",");
	const rests = parts.map((part) => {
		const words = wordsOf(part);
		const kept = words.map((word) => isNew(word) ? word : "");
		const number = words.findIndex((word) => /\d/.test(word));
		const start = kept.slice(0, number < 0 ? void 0 : number + 1).includes("") || parts.length === 1 ? number : 0;
		const rest = start < 0 ? "" : kept.slice(start).filter(Boolean).join(" ");
		lacksNumber &&= !/^(n\S* |#)?\d+[a-z]?($|[ /-])/i.test(rest);
		return rest;
	});
	return lacksNumber ? "" : rests.filter(Boolean).join(", ");
};
// src/customer/find/place-search.tsx
var REST_MS$1 = 200;
var LEAST_LETTERS = 3;
var LIMIT$1 = 6;
var doorAt = (place, typed) => ({
	street: place.label,
	point: place.position,
	lacksNumber: place.kind === "street" || void 0,
	unit: typedRest(typed, place) || void 0
});
var usePlaces = () => {
	const found = useSignal();
	const problem = useSignal();
	const asked = _$1(void 0);
	const ask = async (places) => {
		asked.current?.abort();
		const asking = new AbortController();
		asked.current = asking;
		const { signal } = asking;
		problem.value = void 0;
		try {
			const answer = await places(signal);
			if (!signal.aborted) found.value = answer;
		} catch (error) {
			if (signal.aborted) return;
			found.value = void 0;
			problem.value = error instanceof CallError ? explain(error).text : t$2("position_unknown");
		}
	};
	return {
		found,
		problem,
		ask
	};
};
var PlaceSearch = ({ onChoose }) => {
	const text = useText();
	const { found, problem, ask } = usePlaces();
	const typed = _$1("");
	const hasMap = Boolean(city().value?.map);
	const street = text.value.trim();
	const search = (q) => {
		typed.current = q;
		if (!hasMap || q.trim().length < LEAST_LETTERS) {
			found.value = void 0;
			return;
		}
		const near = city().value?.centre;
		ask(async (signal) => {
			await new Promise((resolve) => setTimeout(resolve, REST_MS$1));
			signal.throwIfAborted();
			return (await call("GET /v1/places", {
				query: {
					q: q.trim(),
					limit: LIMIT$1,
					...near
				},
				signal
			})).data;
		});
	};
	const locate = () => ask(async (signal) => {
		typed.current = "";
		const query = await positionOfDevice();
		const there = hasCities() && await cityAt(query);
		if (there && otherCity(there.number)) {
			location.assign(startIn(there.slug));
			return;
		}
		const { data } = await call("GET /v1/places/near", {
			query,
			signal
		});
		if (data.length === 0) onChoose({
			street,
			point: query,
			lacksNumber: !/\d/.test(street)
		});
		return data.slice(0, 3);
	});
	const places = found.value;
	return a("div", {
		class: "stack",
		children: [
			a(Field, {
				label: t$2("address"),
				icon: "place",
				type: "search",
				autocomplete: "street-address",
				placeholder: t$2("address_example"),
				value: text,
				onInput: search,
				problem: problem.value
			}),
			places && a("div", {
				role: "status",
				class: "stack",
				children: places.length === 0 && a("p", {
					class: "soft",
					children: t$2("address_unknown")
				})
			}),
			places && places.length > 0 && a(Rows, { children: places.map((place) => a(Row, {
				picture: a(Icon, { name: "place" }),
				title: a("bdi", { children: place.label }),
				detail: place.detail && a("bdi", { children: place.detail }),
				onPress: () => onChoose(doorAt(place, typed.current))
			}, `${place.label}${place.detail}${place.position.lat}`)) }),
			!places?.length && a(Button, {
				icon: "map",
				onPress: locate,
				children: t$2("use_position")
			}),
			!hasMap && street.length >= LEAST_LETTERS && a(FromLater, { children: ({ WithoutMap }) => a(WithoutMap, {
				street,
				onChoose
			}) })
		]
	});
};
// src/customer/find/search.tsx
var REST_MS = 120;
var LIMIT = 6;
var useSuggestions = (point) => {
	const found = useSignal([]);
	const asked = _$1(void 0);
	const clear = () => {
		asked.current?.abort();
		found.value = [];
	};
	const ask = async (q) => {
		asked.current?.abort();
		if (!q.trim()) return clear();
		const asking = new AbortController();
		asked.current = asking;
		await new Promise((resolve) => setTimeout(resolve, REST_MS));
		if (asking.signal.aborted) return;
		const query = {
			q,
			...point,
			limit: LIMIT
		};
		const { signal } = asking;
		const answered = await call("GET /v1/autocomplete", {
			query,
			signal
		}).catch(() => void 0);
		if (!signal.aborted) found.value = answered?.suggestions ?? [];
	};
	return {
		found,
		ask,
		clear
	};
};
var SearchBox = ({ words, point }) => {
	const text = useText(words);
	const { found, ask, clear } = useSuggestions(point);
	const list = _$1(null);
	y$2(() => {
		text.value = words;
	}, [words, text]);
	const search = (q) => {
		clear();
		choose({ cuisine: void 0 });
		if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
		pages.go(pages.to("find", {}, q.trim() ? { q: q.trim() } : {}));
	};
	const move = (event) => {
		const step = {
			ArrowDown: 1,
			ArrowUp: -1
		}[event.key];
		const stops = [...list.current?.querySelectorAll("input, .suggested") ?? []];
		const next = stops[stops.indexOf(document.activeElement) + (step ?? 0)];
		if (!step || !next) return;
		event.preventDefault();
		next.focus();
	};
	return a("form", {
		ref: list,
		class: "search",
		role: "search",
		onKeyDown: move,
		onSubmit: (event) => {
			event.preventDefault();
			search(text.value);
		},
		children: [a(Field, {
			bare: true,
			label: t$2("search"),
			placeholder: t$2("search"),
			icon: "search",
			type: "search",
			autocomplete: "off",
			value: text,
			onInput: ask
		}), found.value.length > 0 && a("ul", {
			class: "suggestions",
			children: found.value.map((words) => a("li", { children: a("button", {
				type: "button",
				class: "suggested",
				onClick: () => search(words),
				children: [a(Icon, { name: "search" }), a("bdi", { children: words })]
			}) }, words))
		})]
	});
};
// src/customer/find/find.tsx
var FindHead = () => {
	const isOpen = useSignal(false);
	const { door, fulfilment, at } = wish();
	const when = at ? time(at) : t$2("now");
	const open = (value) => () => {
		isOpen.value = value;
	};
	return a($, { children: [a("div", {
		class: "find-head side",
		children: [a(Brand, {}), a("button", {
			type: "button",
			class: "where",
			"aria-haspopup": "dialog",
			onClick: open(true),
			children: [
				a(Icon, { name: fulfilment === "pickup" ? "bag" : "place" }),
				a("span", {
					class: "grow",
					children: [
						a("bdi", {
							class: "strong",
							children: door ? door.label || door.street || t$2("here") : t$2("choose_address")
						}),
						" ",
						a("span", {
							class: "soft small",
							children: [
								hasCities() && `${openCity.value?.name} · `,
								t$2(fulfilment),
								" · ",
								when
							]
						})
					]
				}),
				a(Icon, { name: "down" })
			]
		})]
	}), isOpen.value && a(FromLater, { children: ({ Where }) => a(Where, {
		done: t$2("show_restaurants"),
		onClose: open(false)
	}) })] });
};
var Find = () => {
	const words = pages.now.value.query.get("q") ?? "";
	const { door } = wish();
	const point = door?.point ?? city().value?.centre;
	y$2(() => {
		loadOrders();
	}, [account.value]);
	if (!point) return a($, { children: [a(CitySwitch, {}), a(Skeleton, {})] });
	return a("div", {
		class: "find",
		children: [
			!door && a(CitySwitch, {}),
			!door && a(Welcome, {}),
			a("div", {
				class: "filters",
				children: [a(SearchBox, {
					words,
					point
				}), a(Filters, {
					point,
					words
				})]
			}),
			!words && a(UnderWay, {}),
			!words && a(BrowseShortage, { point }),
			!(words || isFiltered()) && a(ForYou, { point }),
			words ? a(FromLater, { children: ({ Found }) => a(Found, {
				words,
				point
			}) }) : a(Browse, { point }),
			a("footer", { children: [a(SupportContact, {}), a(LegalLinks, {})] })
		]
	});
};
var Welcome = () => a("section", {
	class: "welcome card stack",
	children: [
		a("h2", { children: t$2("welcome", { city: city().value?.name ?? "" }) }),
		a(PlaceSearch, { onChoose: (door) => wishFor({ door }) }),
		a(Doors, {
			takesOnly: true,
			onChoose: (door) => wishFor({ door })
		})
	]
});
var UnderWay = () => {
	const open = openOrders();
	const last = lastOrder();
	const waiting = baskets().slice(0, 2);
	const isNew = open.length === 0 && waiting.length === 0;
	return a("div", {
		class: "under-way",
		children: [
			open.map((order) => a(OpenOrder, { order }, order.order_id)),
			waiting.map(({ restaurant_id: id, name, lines }) => a("a", {
				class: "tile",
				href: pages.to("pay", { id }),
				children: [
					a(Icon, { name: "bag" }),
					a("span", {
						class: "grow",
						children: [a("b", { children: a("bdi", { children: name }) }), a("span", {
							class: "soft small",
							children: t$2("basket_waits", { count: countOf(lines) })
						})]
					}),
					a(Icon, { name: "next" })
				]
			}, id)),
			isNew && last && a(Again, { order: last })
		]
	});
};
var OpenOrder = ({ order }) => a("a", {
	class: "tile moving",
	href: pages.to("order", { id: order.order_id }),
	children: [
		a(Icon, { name: order.delivery_state === "picked_up" ? "bike" : "pot" }),
		a("span", {
			class: "grow",
			children: [a("b", { children: stateOf(order) }), a("span", {
				class: "small",
				children: [
					a("bdi", { children: order.restaurant_name }),
					" ·",
					" ",
					t$2("promised", { span: span(order.promised.from, order.promised.to) })
				]
			})]
		}),
		a(Icon, { name: "next" })
	]
});
var Again = ({ order }) => a("section", {
	class: "tile again",
	"aria-label": t$2("same_again"),
	children: [
		a(Picture, {
			size: "small",
			drawing: "cloche"
		}),
		a("span", {
			class: "grow",
			children: [a("b", { children: t$2("same_again") }), a("span", {
				class: "soft small",
				children: [
					a("bdi", { children: order.restaurant_name }),
					" · ",
					money(order.receipt.total),
					" · ",
					summaryOf(order)
				]
			})]
		}),
		a(Button, {
			kind: "main",
			label: t$2("order_again"),
			onPress: () => orderAgain(order),
			children: t$2("order")
		})
	]
});
// src/customer/restaurant.ts
var restaurantName = (id) => {
	const point = wish().door?.point;
	return `restaurant/${id}/${point ? `${point.lat},${point.lng}` : ""}`;
};
var readRestaurant = (id) => () => answer("GET /v1/restaurants/{id}", {
	path: { id },
	query: wish().door?.point ?? {}
});
var restaurantOf = (id) => contentOf(restaurantName(id));
var menuName = (id) => `menu/${id}`;
var readMenu = (id) => (known) => answer("GET /v1/restaurants/{id}/menu", {
	path: { id },
	headers: known
});
var menuOf = (id) => contentOf(menuName(id));
// src/customer/heads.tsx
var Heart = ({ id }) => {
	const isOn = isLiked(id);
	return a("button", {
		type: "button",
		class: isOn ? "heart on" : "heart",
		"aria-pressed": isOn,
		"aria-label": t$2("like"),
		onClick: () => like(id, !isOn),
		children: a(Icon, {
			name: "heart",
			filled: isOn
		})
	});
};
var MINE = {
	addresses: "addresses",
	cards: "cards",
	messages: "messages",
	logins: "logins",
	data: "my_data"
};
var ofOrder = (id, title) => {
	const { value } = contentOf(`order/${id}`);
	return {
		title: value?.restaurant_name ?? title,
		back: { href: pages.to("orders") },
		isStep: true
	};
};
var headOf = (place) => {
	const { name } = place;
	switch (name) {
		case "find": return {
			title: t$2("find"),
			head: a(FindHead, {})
		};
		case "orders": return { title: t$2("orders") };
		case "me": return { title: t$2("me") };
		case "lost": return { title: shared("page_unknown") };
		case "menu": {
			const { id } = place.values;
			return {
				title: restaurantOf(id).value?.name ?? t$2("menu"),
				tools: a(Heart, { id }),
				back: { href: pages.to("find") },
				isStep: true
			};
		}
		case "pay": {
			const { id } = place.values;
			return {
				title: restaurantOf(id).value?.name ?? t$2("basket"),
				back: { href: pages.to("menu", { id }) },
				isStep: true
			};
		}
		case "order": return {
			...ofOrder(place.values.id, t$2("order")),
			full: true
		};
		case "help":
		case "rate": {
			const { id } = place.values;
			return {
				title: name === "help" ? t$2("help") : t$2("how_was_it"),
				back: { href: pages.to("order", { id }) },
				isStep: true
			};
		}
		default: return {
			title: t$2(MINE[name]),
			back: { href: pages.to("me") }
		};
	}
};
// src/screens/lost.tsx
var Lost = ({ start }) => a(Empty, {
	icon: "map",
	title: shared("page_unknown"),
	action: a(ButtonLink, {
		href: start,
		children: shared("to_start")
	})
});
// src/customer/screen.tsx
var Screen = () => {
	const { name } = pages.now.value;
	if (name === "find") return a(Find, {});
	if (name === "lost") return a(Lost, { start: pages.to("find") });
	return a(FromLater, { children: ({ OtherPage }) => a(OtherPage, {}) });
};
// src/customer/page.tsx
var Login = ({ asked }) => a(FromLater, { children: ({ LoginSheet }) => a(LoginSheet, { asked }) });
var Page = () => {
	const place = pages.now.value;
	const { name } = place;
	const { isStep, ...head } = headOf(place);
	const open = openOrders().length;
	const ways = [
		{
			text: t$2("find"),
			href: pages.to("find"),
			icon: "search",
			open: name === "find"
		},
		{
			text: t$2("orders"),
			href: pages.to("orders"),
			icon: "bag",
			open: name === "orders",
			count: open
		},
		{
			text: t$2("me"),
			href: pages.to("me"),
			icon: "person",
			open: name === "me"
		}
	];
	y$2(() => {
		if (!account.value) return;
		loadOrders();
		loadFavourites();
	}, [account.value]);
	return a(Frame, {
		...head,
		login: Login,
		app: city().value?.name ?? t$2("app"),
		ways,
		menu: isStep ? "step" : "side",
		children: a(Screen, {})
	});
};
// src/customer/main.tsx
var onStart = () => {
	recallWish();
	recallBaskets();
	recallAvoided();
	if (small.read("attempt")) loadLater().then((later) => later?.resumeOrder());
	if (guest.value) loadLater().then((later) => later?.returnToCity());
};
startApp({
	name: "customer",
	path: "/app/",
	page: Page,
	onStart
});
var LATER_MS = 1e3;
window.addEventListener("load", () => setTimeout(loadLater, LATER_MS), { once: true });
export { $, AnyOf, Awaited, Badge, Button, ButtonLink, CallError, CitySwitch, Count, Cover, Doors, Empty, Facts, Field, Icon, LANGUAGES, LegalConsent, LegalLink, LegalLinks, Loaded, O, OTHER_CITY_MS, OneOf, PICKUP_STEPS, Picture, PlaceSearch, Rating, RestaurantList, Row, Rows, STEPS, SheetEnd, Shown, Skeleton, Stars, Submit, SupportContact, Switch, T, Trip, UNITS, _$1 as _, a, account, addressOf, ago, alone, amountOf, announce, answer, applyCoupon, askForCode, atMost, avoid, avoided, awaitedCode, blocksSamples, call, changesAt, checkoutOf, choose, chooseLanguage, chosen, cities, city, cityName, cityOfId, clearFilters, closeByBack, conditionsOf, contentOf, count$1 as count, countAvoided, countChosen, countOf, countdown, couponOf, cuisineName, cuisineNames, d$2 as d, date, day, decimalsOf, digitsOf, discountOf, dishQuery, distance, doorLines, doorOf, drawKey, elsewhere, endedAt, explain, explainProblem, f$1 as f, favourites, findCity, forget, forgetCode, ground, guest, happeningOf, hasCities, hasFailed, header, inCity, inCurrency, isCancellable, isCarried, isFiltered, isOrderable, isOver, isRefused, j$1 as j, keep, keptAs, lacksCourier, language, learnMe, leaveNode, linesOf, list, loadCity, loadFavourites, loadOrders, login, loginAsked, loginIn, me, menuName, menuOf, minutes, minutesLeft, missed, missedTime, money, needLogin, now, offersOf, onForget, onlyOrderable, openCity, openOrders, openPlaced, openStream, openUntil, opening, orderAgain, otherCity, otherDecimals, ownOrders, pages, pathOf, pauseFor, personal, photoOf, problem, putCheckout, putLine, putLines, queryAt, reached, readMe, readMenu, readRestaurant, recallElsewhere, refresh, registerWorker, renewed, restaurantName, restaurantOf, sendCode, setQuantity, shared, showInvalidField, small, spacedPhone, span, speakLoaded, stateOf, stepOf, summaryOf, t$1 as t, t$2 as t$1, taxRate, time, timeZone, times, toast, untilAnswered, useContent, useSignal, useText, wantedAt, weekday, whenOf, wish, wishFor, x, y$1 as y, y$2 as y$1 };
