const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["desk-later.css"])))=>i.map(i=>d[i]);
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
var d$2 = y$3.slice;
var _$2 = Object.assign;
function g$3(n) {
	n && n.parentNode && n.remove();
}
function k$2(n, t, r) {
	var i, f, u, o = {}, e = arguments.length;
	for (u in t) "key" == u ? i = t[u] : "ref" == u && "function" != typeof n ? f = t[u] : o[u] = t[u];
	return e > 2 && (o.children = e > 3 ? d$2.call(arguments, 2) : r), m$3(n, o, i, f, null);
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
		if (a = "template" == x && t.content || t, o = "textarea" == x && null != $.defaultValue ? null : o && d$2.call(a.childNodes), !l && o) for (M = {}, s = 0; s < t.attributes.length; s++) M[(_ = t.attributes[s]).name] = _.value;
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
	n$1.__ && n$1.__(t, r), 9 == r.nodeType && (r = r.documentElement), f = (i = t && 32 & t.__u) ? null : r.__k, r.__k = m$3($, { children: [t] }), u = [], o = [], N(r, r.__k, f || p$2, p$2, r.namespaceURI, f ? null : r.firstChild ? d$2.call(r.childNodes) : null, u, f ? f.__e : r.firstChild, i, o), B$1(u, r.__k, o), r.__k.props.children = null;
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
var opened;
var open = (name) => new Promise((resolve, reject) => {
	const request = indexedDB.open(name, 1);
	request.onupgradeneeded = () => {
		for (const shelf of SHELVES) request.result.createObjectStore(shelf);
	};
	request.onerror = () => reject(request.error);
	request.onsuccess = () => {
		request.result.onversionchange = () => request.result.close();
		request.result.onclose = () => {
			opened = void 0;
		};
		resolve(request.result);
	};
});
var database = () => {
	const name = `fd-${app}`;
	if (opened?.name !== name) {
		opened = {
			name,
			database: open(name)
		};
		opened.database.catch(() => {
			opened = void 0;
		});
	}
	return opened.database;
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
var known$1 = (tag) => LANGUAGES.find((one) => tag?.toLowerCase().split("-")[0] === one);
var speak$1 = (chosen) => {
	spoken.value = chosen;
	if (typeof document !== "undefined") document.documentElement.lang = chosen;
};
var findLanguage = (ofCity) => {
	const first = (typeof navigator === "undefined" ? [] : navigator.languages ?? []).map(known$1).find((one) => one !== void 0);
	speak$1(known$1(small.read("language")) ?? first ?? known$1(ofCity) ?? "en");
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
// src/core/connection.ts
var QUIET_MS = 3e3;
var state = y$1("on");
var waiting$2;
var connection = state;
var isOnline = () => typeof navigator === "undefined" || navigator.onLine !== false;
var reached = () => {
	clearTimeout(waiting$2);
	waiting$2 = void 0;
	state.value = "on";
};
var missed = () => {
	if (!isOnline()) {
		state.value = "off";
		return;
	}
	waiting$2 ??= setTimeout(() => {
		if (state.value === "on") state.value = "searching";
	}, QUIET_MS);
};
if (typeof window !== "undefined") {
	window.addEventListener("offline", missed);
	window.addEventListener("online", () => {
		if (state.value === "off") state.value = "searching";
	});
}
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
var HEALTH_MS = 6e3;
var PAUSE_FIRST_MS$1 = 20;
var PAUSE_LONGEST_MS$1 = 1e3;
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
var index = 0;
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
var call = async (route, ...options) => (await ask(route, options)).value;
var answer = async (route, ...options) => await ask(route, options);
var ask = async (route, options) => {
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
var healthOf = async (node) => {
	const signal = AbortSignal.timeout(HEALTH_MS);
	const sent = {
		method: "GET",
		path: "/ready",
		headers: {},
		cache: "no-store"
	};
	try {
		const health = await (await fetch(node + sent.path, requestOf(sent, node, void 0, signal))).json();
		return typeof health?.node_id === "number" ? health : void 0;
	} catch {
		return;
	}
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
		onSilent: missed,
		until: until - LEAST_MS
	};
	let tainted = false;
	for (let pause = PAUSE_FIRST_MS$1;; pause = Math.min(pause * 2, PAUSE_LONGEST_MS$1)) {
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
		missed();
		return {
			happened: true,
			why: String(error)
		};
	}
};
var requestOf = (sent, node, who, signal) => {
	const headers = { ...sent.headers };
	if (who) headers.Authorization = who;
	if (city$1 && node === here[0]) headers["Fd-City"] = city$1;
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
var Content$1 = class {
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
	const found = contents.get(name) ?? new Content$1(name);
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
O(() => account.value ?? person.value?.account_id);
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
	if (held && held.ends_at - now() < SOON_MS) await refresh(held).catch(() => void 0);
	return headerOf(login.value);
};
var renew = async (refused) => {
	const held = login.value;
	if (held && headerOf(held) !== refused) return true;
	if (held && await refresh(held)) return true;
	const before = held?.account_id ?? small.read("last");
	return await askLogin("ended") && account.peek() === before;
};
var refresh = (old) => alone(async () => {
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
	});
	return asking;
};
// src/core/format.ts
var zone$1 = y$1("UTC");
var region = y$1("");
var currency = y$1("EUR");
var decimals = y$1(2);
var lacksRegion = y$1(false);
var setRegion = (timeZone, country = "", money = currency.peek(), digits = decimals.peek()) => {
	zone$1.value = timeZone;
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
var amountOf = (text, currency) => {
	const digits = decimalsOf(currency);
	const isGrouped = digits < 3 && usualDecimals(currency) === 0 && /^[1-9]\d{0,2}([.,\s]\d{3})+$/.test(text.trim());
	const [, whole, rest = ""] = /^\s*(\d{1,9})(?:[.,](\d+))?\s*$/.exec(isGrouped ? text.replace(/\D/g, "") : text) ?? [];
	if (whole === void 0 || rest.length > digits) return void 0;
	return {
		amount: Number(whole + rest.padEnd(digits, "0")),
		currency
	};
};
var count$1 = (value, digits = 0) => once((tag) => new Intl.NumberFormat(tag, { maximumFractionDigits: digits }), "count", `${digits}`).format(value);
var percent = (share) => once((tag) => new Intl.NumberFormat(tag, { style: "percent" }), "percent").format(share);
var times = (name, options) => once((tag) => new Intl.DateTimeFormat(tag, {
	...options,
	timeZone: zone$1.value
}), name, zone$1.value);
var clock = () => times("clock", {
	hour: "2-digit",
	minute: "2-digit"
});
var time = (at) => clock().format(new Date(at));
var span = (from, to) => [...new Set([time(from), time(to)])].join(" – ");
var date = (at) => times("date", { dateStyle: "long" }).format(new Date(at));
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
	const plain = once(() => new Intl.DateTimeFormat("en-CA", { timeZone: zone$1.value }), "plain", zone$1.value);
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
var countdown = (seconds) => {
	const left = Math.max(0, Math.ceil(seconds));
	return `${Math.floor(left / 60)}:${String(left % 60).padStart(2, "0")}`;
};
// src/core/texts/speak.ts
var speak = (all) => {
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
// src/core/texts/desk/de.ts
var de$3 = {
	app: "Leitstelle",
	now: "Übersicht",
	orders: "Bestellungen",
	plans: "Pläne",
	queues: "Entscheidungen",
	people: "Personen",
	city: "Stadt",
	for_operators: "Die Leitstelle ist nur für das Team der Plattform",
	no_role: "Dieses Konto hat keinen Zugang zur Leitstelle",
	ask_for_role: "Bitte die Leitung um Zugang, oder melde dich mit einem anderen Konto an.",
	find: "Suche",
	find_label: "Bestellung oder Person suchen",
	find_hint: "Nummer, Telefon, E-Mail, Name oder ID",
	find_help: "Personen findest du über die ganze Telefonnummer, die ganze E-Mail-Adresse oder den Namen, Bestellungen über ihre Nummer, zum Beispiel K7P2.",
	find_people: "Kundinnen und Kunden findest du mit dem Feld oben auf der Seite.",
	nothing_found: "Keine Ergebnisse für „{text}“",
	narrow: "Name oder Adresse",
	needs_you: "Zu erledigen",
	all_well: "Keine offenen Probleme",
	all_well_more: "Neue Probleme erscheinen hier automatisch.",
	under_way: {
		one: "laufende Bestellung",
		other: "laufende Bestellungen"
	},
	late: "verspätet",
	couriers_free: {
		one: "Kurier, {free} frei",
		other: "Kuriere, {free} frei"
	},
	kitchens_open: {
		one: "Küche offen",
		other: "Küchen offen"
	},
	map_of_city: "Karte der Kuriere und offenen Probleme",
	free: "frei",
	carries: {
		one: "hat eine Bestellung",
		other: "hat {count} Bestellungen"
	},
	hours: "{count} Std.",
	look: "Ansehen",
	decide: "Entscheiden",
	answer: "Für die Küche antworten",
	answer_short: "Antworten",
	carrying: "unterwegs",
	find_courier: "Kurier suchen",
	send_again: "Neu senden",
	sent_again: "Die Nachricht wird neu gesendet.",
	more: "Mehr zeigen",
	which: "Filter",
	only_open: "Laufend",
	only_late: "Verspätet",
	only_unanswered: "Küche antwortet nicht",
	only_all: "Alle",
	day: "Tag",
	no_orders: "Keine Bestellungen gefunden",
	number: "Nummer",
	state: "Status",
	restaurant: "Restaurant",
	placed: "Bestellt",
	promised: "Zugesagt",
	total: "Summe",
	order: "Bestellung",
	order_title: "Bestellung {number}",
	promised_at: "zugesagt für {span}",
	happened: "Verlauf",
	told_at: "(gemeldet um {time})",
	reason: "Grund",
	receipt: "Beleg",
	delivery_fee: "Lieferung",
	service_fee: "Servicegebühr",
	small_fee: "Kleine Bestellung",
	bag: "Tüte",
	coupon: "Gutschein",
	tax: "Steuer",
	tip: "Trinkgeld",
	payment: "Zahlung",
	amount: "Betrag",
	taken: "Eingezogen",
	given_back: "Erstattet",
	disputed: "Angefochten",
	id: "ID",
	ours: "Bei uns",
	theirs: "Zahlungsanbieter",
	no_gateway: "Beim Zahlungsanbieter gibt es diese Zahlung nicht.",
	ask_gateway: "Beim Anbieter erneut prüfen",
	nothing_open: "Nichts ist offen.",
	way: "Lieferung",
	courier: "Kurier",
	courier_name: "Kurier {id}",
	courier_seen: "{ago} gesehen",
	customer: "Kunde",
	address: "Adresse",
	proof: "Foto an der Tür",
	door_note: "Hinweis für den Kurier",
	reason_for: "Der Grund steht im Protokoll.",
	reason_for_all: "Kunde und Restaurant können ihn auch lesen.",
	reason_for_them: "Der Grund wird ihnen mitgeteilt.",
	choose: "Bitte wählen …",
	fault: "Wer zahlt",
	borne_by: "zahlt: {who}",
	refund: "Erstatten",
	refund_of: "Erstattung für {number}",
	refund_what: "Das Geld geht auf das ursprüngliche Zahlungsmittel zurück. Höchstens {most} können noch erstattet werden.",
	refund_amount: "{amount} erstatten",
	refund_done: "Die Erstattung ist unterwegs.",
	by_lines: "Gerichte",
	by_fees: "Gebühren",
	tip_back: "Der Empfänger gibt das Trinkgeld zurück.",
	by_amount: "Ein Betrag",
	at_most: "Höchstens {amount} können noch erstattet werden.",
	cancel_order: "Bestellung stornieren",
	cancel_of: "Bestellung {number} stornieren",
	cancel_what: "Wähle einen Grund, um zu sehen, wer was zahlt.",
	cancelled: "Die Bestellung wurde storniert.",
	customer_pays: "Der Kunde zahlt {amount}.",
	customer_free: "Der Kunde zahlt nichts.",
	kitchen_paid: "Das Restaurant bekommt die Gerichte bezahlt.",
	kitchen_unpaid: "Das Restaurant bekommt nichts.",
	courier_paid: "Der Kurier bekommt den Weg bezahlt.",
	callout: "Der Kurier bekommt {amount} für die Fahrt ohne Zustellung.",
	offer_title: "Lieferung einem Kurier anbieten",
	offer_what: "Der Kurier hat die übliche Zeit für die Antwort. Ein laufendes Angebot an einen anderen Kurier wird ersetzt.",
	offer: "Angebot senden",
	offered: "Das Angebot wurde gesendet.",
	nobody_free: "Kein Kurier verfügbar",
	couriers: "Kuriere",
	no_position: "Standort unbekannt",
	unassign: "Kurier entfernen",
	unassign_title: "Kurier von dieser Lieferung entfernen",
	unassign_what: "Der Kurier verliert die Lieferung sofort, und ein anderer wird gesucht.",
	unassigned: "Ein anderer Kurier wird gesucht.",
	direct_title: "Was soll mit dem Essen geschehen?",
	direct_what: "Der Kurier wird sofort informiert, der Kunde, wenn es ihn betrifft.",
	what_now: "Nächster Schritt",
	decided: "Die Entscheidung wurde gespeichert.",
	answer_title: "Für die Küche antworten",
	answer_what: "Nur nach einem Gespräch mit der Küche. Es gilt als Antwort der Küche.",
	answered: "Die Antwort wurde gespeichert.",
	ready_in: "Fertig in",
	complaints: "Beschwerden",
	fraud: "Betrug",
	messages: "Nachrichten",
	approvals: "Freigaben",
	unsettled: "Zahlungen",
	to_decide: "Offen",
	done_ones: "Entschieden",
	with_kitchen: "Wartet auf die Küche",
	no_complaints: "Keine Beschwerden",
	asks_for: "möchte {amount}",
	photo_of: "Foto zur Beschwerde über {number}",
	kitchen_says: "Die Küche sagt",
	answer_by: "Die Küche hat bis {time} Zeit für die Antwort. Danach gilt die Beschwerde als angenommen.",
	decision: "Entscheidung",
	to_order: "Bestellung {number}",
	refuse: "Ablehnen",
	settle_what: "Der Kunde möchte {amount}. Der Betrag, den du eingibst, wird sofort erstattet.",
	settle_no: "Der Kunde bekommt keine Erstattung und kann deinen Grund lesen.",
	zero_refuses: "Gib 0 ein, um die Beschwerde abzulehnen.",
	no_fraud: "Keine verdächtigen Bestellungen",
	points: {
		one: "ein Punkt",
		other: "{count} Punkte"
	},
	decide_by: "Automatische Entscheidung in",
	ban_device: "Gerät sperren",
	ban_card: "Karte sperren",
	allow_what: "Die Bestellung geht weiter. Der Kunde gilt einen Tag lang als vertrauenswürdig.",
	deny_what: "Die Bestellung wird storniert. Es wird nichts abgebucht.",
	appeal_what: "Der Kunde kann wieder bestellen. Die abgelehnte Bestellung wird nicht wiederhergestellt.",
	message: "Nachricht",
	by_way: "Kanal",
	recipient: "Empfänger",
	when: "Zeit",
	tries: "Versuche",
	problem: "Problem",
	no_messages: "Keine Nachrichten gefunden",
	nobody_new: "Keine offenen Freigaben",
	dishes: {
		one: "ein Gericht",
		other: "{count} Gerichte"
	},
	approve: "Freigeben",
	approved: "Freigegeben.",
	all_settled: "Keine offenen Zahlungen",
	since_when: "Seit",
	compare_what: "Vergleicht die letzte Stunde beim Zahlungsanbieter mit unseren Daten.",
	compare: "Jetzt vergleichen",
	repair: "Fehlende Einträge hinzufügen",
	checked: "Verglichen",
	missed: "Fehlen hier",
	differs: "bei uns: {ours}, dort: {theirs}",
	restaurants: "Restaurants",
	quality: "Qualität",
	bans: "Sperren",
	roles: "Rollen",
	name: "Name",
	stars: "Sterne",
	is_open: "Offen",
	is_closed: "Geschlossen",
	is_new: "Wartet auf Freigabe",
	is_asked: "Hat ein Angebot",
	on_shift: "Im Dienst",
	off_shift: "Nicht im Dienst",
	no_restaurants: "Noch keine Restaurants",
	no_couriers: "Noch keine Kuriere",
	vehicle: "Fahrzeug",
	account: "Konto",
	since: "seit {date}",
	person_gone: "Keine Person mit dieser ID",
	person_gone_more: "Das Konto wurde gelöscht, oder es gab es nie.",
	courier_gone: "Diesen Kurier gibt es nicht mehr.",
	carries_now: "Aktuelle Lieferungen",
	menu: "Karte",
	why: "Grund",
	role: "Rolle",
	debt: "Schuldet",
	charged_orders: "Bezahlte Bestellungen",
	clear_debt: "Schuld ausgleichen",
	debt_paid_what: "{amount} wurden bezahlt. Barzahlung ist wieder möglich.",
	debt_gone_what: "Die Plattform zahlt {amount}. Barzahlung ist wieder möglich.",
	debt_cleared: "Die Schuld ist ausgeglichen.",
	until: "Bis",
	for_good: "Leer lassen für eine dauerhafte Sperre.",
	for_good_short: "dauerhaft",
	ban: "Sperren",
	ban_title: "Sperren: {who}",
	banned: "Gesperrt",
	banned_until: "Gesperrt bis {date}",
	cancel_open: "Auch offene Bestellungen stornieren",
	unban: "Sperre aufheben",
	unban_what: "Die Plattform kann sofort wieder genutzt werden.",
	unbanned: "Die Sperre ist aufgehoben.",
	appeal: "Einspruch notieren",
	appeal_note: "Der Einspruch gegen die Sperre. Sie gilt, bis jemand sie aufhebt.",
	last_note: "Nur die letzte Notiz bleibt gespeichert.",
	write_down: "Notiz speichern",
	written: "Die Notiz wurde gespeichert.",
	nobody_banned: "Keine Sperren",
	no_roles: "Niemand hat eine Rolle",
	given_by: "Von",
	agree: "Zustimmen",
	second_missing: "wartet auf eine zweite Stimme",
	second_needed: "Eine zweite Person aus der Leitung muss innerhalb eines Tages zustimmen.",
	role_of: "Rolle von {who}",
	give_role: "Rolle geben",
	role_given: "Die Rolle wurde gespeichert.",
	end_role: "Rolle entfernen",
	end_role_what: "Der Zugang zur Leitstelle endet sofort.",
	role_ended: "Die Rolle wurde entfernt.",
	score: "Wertung",
	no_score: "Die Wertung erscheint nach 20 Bestellungen.",
	orders_in_days: {
		one: "Eine Bestellung in {days} Tagen",
		other: "{count} Bestellungen in {days} Tagen"
	},
	lost_for: "Punktabzug für",
	no_quality: "Noch keine Wertungen",
	measure: "Maßnahme",
	take_measure: "Maßnahme ergreifen",
	measure_what: "Das ersetzt die aktuelle Maßnahme und wird mitgeteilt.",
	until_taken_back: "Leer lassen, damit sie bis zur Aufhebung gilt.",
	export: "Daten exportieren",
	export_what: "Alle gespeicherten Daten dieser Person werden in einer Datei auf diesem Rechner gespeichert.",
	export_act: "Datei speichern",
	exported: "Die Datei ist gespeichert.",
	letter: "Der Antrag dazu, zum Beispiel „Brief vom 1. März“.",
	erase: "Löschen",
	erase_title: "{name} löschen",
	erase_what: "Name, Kontakte, Adressen und Nachrichten werden endgültig gelöscht, auch in Sicherungen. Beträge und Daten bleiben für das Finanzamt gespeichert. Das lässt sich nicht rückgängig machen.",
	erase_act: "Endgültig löschen",
	erased: "Gelöscht. Der Nachweis ist Eintrag {index} im Protokoll.",
	type_again: "Tippe {end} zur Bestätigung"
};
// src/core/texts/desk/en.ts
var en$3 = {
	app: "Desk",
	now: "Overview",
	orders: "Orders",
	plans: "Plans",
	queues: "Decisions",
	people: "People",
	city: "City",
	for_operators: "The desk is only for staff of the platform",
	no_role: "This account has no access to the desk",
	ask_for_role: "Ask an operator for access, or log in with another account.",
	find: "Search",
	find_label: "Search for an order or a person",
	find_hint: "Number, phone, e-mail, name or ID",
	find_help: "Search for people by full phone number, full e-mail address or name. Search for orders by number, for example K7P2.",
	find_people: "Search for customers with the field at the top of the page.",
	nothing_found: "No results for “{text}”",
	narrow: "Name or address",
	needs_you: "Needs attention",
	all_well: "No open problems",
	all_well_more: "New problems appear here automatically.",
	under_way: {
		one: "open order",
		other: "open orders"
	},
	late: "late",
	couriers_free: {
		one: "courier, {free} free",
		other: "couriers, {free} free"
	},
	kitchens_open: {
		one: "kitchen open",
		other: "kitchens open"
	},
	map_of_city: "Map of couriers and open problems",
	free: "free",
	carries: {
		one: "carries one order",
		other: "carries {count} orders"
	},
	hours: "{count} h",
	look: "View",
	decide: "Decide",
	answer: "Answer for the kitchen",
	answer_short: "Answer",
	carrying: "delivering",
	find_courier: "Find a courier",
	send_again: "Send again",
	sent_again: "The message is sent again.",
	more: "Show more",
	which: "Filter",
	only_open: "Open",
	only_late: "Late",
	only_unanswered: "No answer from kitchen",
	only_all: "All",
	day: "Day",
	no_orders: "No orders found",
	number: "Number",
	state: "Status",
	restaurant: "Restaurant",
	placed: "Placed",
	promised: "Promised",
	total: "Total",
	order: "Order",
	order_title: "Order {number}",
	promised_at: "promised for {span}",
	happened: "History",
	told_at: "(reported at {time})",
	reason: "Reason",
	receipt: "Receipt",
	delivery_fee: "Delivery",
	service_fee: "Service fee",
	small_fee: "Small order",
	bag: "Bag",
	coupon: "Coupon",
	tax: "Tax",
	tip: "Tip",
	payment: "Payment",
	amount: "Amount",
	taken: "Charged",
	given_back: "Refunded",
	disputed: "Disputed",
	id: "ID",
	ours: "Our records",
	theirs: "Payment gateway",
	no_gateway: "The payment gateway has no record of this payment.",
	ask_gateway: "Check with the gateway again",
	nothing_open: "Nothing is pending.",
	way: "Delivery",
	courier: "Courier",
	courier_name: "Courier {id}",
	courier_seen: "seen {ago}",
	customer: "Customer",
	address: "Address",
	proof: "Photo at the door",
	door_note: "Note for the courier",
	reason_for: "The reason is recorded in the audit log.",
	reason_for_all: "The customer and the restaurant can read it too.",
	reason_for_them: "They can read the reason.",
	choose: "Choose …",
	fault: "Who pays",
	borne_by: "paid by: {who}",
	refund: "Refund",
	refund_of: "Refund for {number}",
	refund_what: "The money goes back to the original way of payment. At most {most} can still be refunded.",
	refund_amount: "Refund {amount}",
	refund_done: "The refund is on its way.",
	by_lines: "Dishes",
	by_fees: "Fees",
	tip_back: "The recipient of the tip gives it back.",
	by_amount: "An amount",
	at_most: "At most {amount} can still be refunded.",
	cancel_order: "Cancel the order",
	cancel_of: "Cancel order {number}",
	cancel_what: "Choose a reason to see who pays what.",
	cancelled: "The order was cancelled.",
	customer_pays: "The customer pays {amount}.",
	customer_free: "The customer pays nothing.",
	kitchen_paid: "The restaurant is paid for the dishes.",
	kitchen_unpaid: "The restaurant is not paid.",
	courier_paid: "The courier is paid for the trip.",
	callout: "The courier gets {amount} for the trip without delivery.",
	offer_title: "Offer the delivery to a courier",
	offer_what: "The courier has the usual time to answer. This replaces any current offer to another courier.",
	offer: "Send the offer",
	offered: "The offer was sent.",
	nobody_free: "No courier is available",
	couriers: "Couriers",
	no_position: "location unknown",
	unassign: "Remove the courier",
	unassign_title: "Remove the courier from this delivery",
	unassign_what: "The courier loses this delivery at once, and we look for another one.",
	unassigned: "Looking for another courier.",
	direct_title: "What should happen to the food?",
	direct_what: "The courier is informed at once, and the customer if it affects them.",
	what_now: "Next step",
	decided: "The decision was saved.",
	answer_title: "Answer for the kitchen",
	answer_what: "Do this only after you have talked to the kitchen. It counts as the kitchen’s own answer.",
	answered: "The answer was saved.",
	ready_in: "Ready in",
	complaints: "Complaints",
	fraud: "Fraud",
	messages: "Messages",
	approvals: "Approvals",
	unsettled: "Payments",
	to_decide: "To decide",
	done_ones: "Decided",
	with_kitchen: "Waiting for the kitchen",
	no_complaints: "No complaints",
	asks_for: "asks for {amount}",
	photo_of: "Photo of the complaint about {number}",
	kitchen_says: "The kitchen says",
	answer_by: "The kitchen has until {time} to answer. After that, the complaint is accepted.",
	decision: "Decision",
	to_order: "Order {number}",
	refuse: "Reject",
	settle_what: "The customer asks for {amount}. The amount that you enter is refunded at once.",
	settle_no: "The customer gets no refund and can read your reason.",
	zero_refuses: "Enter 0 to reject the complaint.",
	no_fraud: "No suspicious orders",
	points: {
		one: "one point",
		other: "{count} points"
	},
	decide_by: "Decided automatically in",
	ban_device: "Ban the device",
	ban_card: "Ban the card",
	allow_what: "The order continues. The customer is trusted for a day.",
	deny_what: "The order is cancelled. Nothing is charged.",
	appeal_what: "The customer can order again. The rejected order is not restored.",
	message: "Message",
	by_way: "Channel",
	recipient: "Recipient",
	when: "Time",
	tries: "Attempts",
	problem: "Problem",
	no_messages: "No messages found",
	nobody_new: "No approvals pending",
	dishes: {
		one: "one dish",
		other: "{count} dishes"
	},
	approve: "Approve",
	approved: "Approved.",
	all_settled: "No payments pending",
	since_when: "Since",
	compare_what: "Compares the gateway’s records of the last hour with ours.",
	compare: "Compare now",
	repair: "Add the missing entries",
	checked: "Compared",
	missed: "Missing here",
	differs: "ours: {ours}, theirs: {theirs}",
	restaurants: "Restaurants",
	quality: "Quality",
	bans: "Bans",
	roles: "Roles",
	name: "Name",
	stars: "Stars",
	is_open: "Open",
	is_closed: "Closed",
	is_new: "Waiting for approval",
	is_asked: "Has an offer",
	on_shift: "On shift",
	off_shift: "Off shift",
	no_restaurants: "No restaurants yet",
	no_couriers: "No couriers yet",
	vehicle: "Vehicle",
	account: "Account",
	since: "since {date}",
	person_gone: "No person with this ID",
	person_gone_more: "The account was deleted or never existed.",
	courier_gone: "This courier no longer exists.",
	carries_now: "Current deliveries",
	menu: "Menu",
	why: "Reason",
	role: "Role",
	debt: "Owes",
	charged_orders: "Paid orders",
	clear_debt: "Clear the debt",
	debt_paid_what: "{amount} was paid. The customer can pay in cash again.",
	debt_gone_what: "The platform pays {amount}. The customer can pay in cash again.",
	debt_cleared: "The debt is cleared.",
	until: "Until",
	for_good: "Leave empty for a permanent ban.",
	for_good_short: "permanently",
	ban: "Ban",
	ban_title: "Ban: {who}",
	banned: "Banned",
	banned_until: "Banned until {date}",
	cancel_open: "Also cancel their open orders",
	unban: "Lift the ban",
	unban_what: "They can use the platform again at once.",
	unbanned: "The ban is lifted.",
	appeal: "Record an appeal",
	appeal_note: "Their objection to the ban. The ban stays until somebody lifts it.",
	last_note: "Only the last note is kept.",
	write_down: "Save the note",
	written: "The note was saved.",
	nobody_banned: "No bans",
	no_roles: "Nobody has a role",
	given_by: "Given by",
	agree: "Approve",
	second_missing: "waits for a second operator",
	second_needed: "A second operator has to approve this within a day.",
	role_of: "Role of {who}",
	give_role: "Give a role",
	role_given: "The role was saved.",
	end_role: "Remove the role",
	end_role_what: "They lose their access to the desk at once.",
	role_ended: "The role was removed.",
	score: "Score",
	no_score: "The score appears after 20 orders.",
	orders_in_days: {
		one: "One order in {days} days",
		other: "{count} orders in {days} days"
	},
	lost_for: "Points lost for",
	no_quality: "No scores yet",
	measure: "Restriction",
	take_measure: "Set a restriction",
	measure_what: "This replaces the current restriction. They are informed.",
	until_taken_back: "Leave empty to keep it until it is removed.",
	export: "Export their data",
	export_what: "All data stored about this person is saved to a file on this computer.",
	export_act: "Save the file",
	exported: "The file is saved.",
	letter: "The request behind this, for example “letter of 1 March”.",
	erase: "Delete",
	erase_title: "Delete {name}",
	erase_what: "Name, contacts, addresses and messages are permanently deleted, in backups too. Amounts and dates are kept for tax purposes. This cannot be undone.",
	erase_act: "Delete permanently",
	erased: "Deleted. The proof is entry {index} of the audit log.",
	type_again: "Type {end} to confirm"
};
// src/core/texts/desk/es.ts
var es$3 = {
	app: "Central",
	now: "Resumen",
	orders: "Pedidos",
	plans: "Planes",
	queues: "Decisiones",
	people: "Personas",
	city: "Ciudad",
	for_operators: "La central es solo para el equipo de la plataforma",
	no_role: "Esta cuenta no tiene acceso a la central",
	ask_for_role: "Pide acceso a dirección o entra con otra cuenta.",
	find: "Buscar",
	find_label: "Buscar un pedido o a una persona",
	find_hint: "Número, teléfono, correo, nombre o id",
	find_help: "Busca personas por su teléfono completo, su correo completo o su nombre, y pedidos por su número, por ejemplo K7P2.",
	find_people: "Los clientes se buscan con el campo de arriba.",
	nothing_found: "No hay resultados para «{text}»",
	narrow: "Nombre o dirección",
	needs_you: "Requiere atención",
	all_well: "No hay problemas pendientes",
	all_well_more: "Los problemas nuevos aparecen aquí automáticamente.",
	under_way: {
		one: "pedido en curso",
		other: "pedidos en curso"
	},
	late: "con retraso",
	couriers_free: {
		one: "repartidor, {free} libre",
		other: "repartidores, {free} libres"
	},
	kitchens_open: {
		one: "cocina abierta",
		other: "cocinas abiertas"
	},
	map_of_city: "Mapa de repartidores y problemas pendientes",
	free: "libre",
	carries: {
		one: "lleva un pedido",
		other: "lleva {count} pedidos"
	},
	hours: "{count} h",
	look: "Ver",
	decide: "Decidir",
	answer: "Responder por la cocina",
	answer_short: "Responder",
	carrying: "en reparto",
	find_courier: "Buscar repartidor",
	send_again: "Reenviar",
	sent_again: "El mensaje se envía de nuevo.",
	more: "Mostrar más",
	which: "Filtro",
	only_open: "En curso",
	only_late: "Con retraso",
	only_unanswered: "Cocina sin respuesta",
	only_all: "Todos",
	day: "Día",
	no_orders: "No se han encontrado pedidos",
	number: "Número",
	state: "Estado",
	restaurant: "Restaurante",
	placed: "Pedido",
	promised: "Prometido",
	total: "Total",
	order: "Pedido",
	order_title: "Pedido {number}",
	promised_at: "prometido para {span}",
	happened: "Historial",
	told_at: "(comunicado a las {time})",
	reason: "Motivo",
	receipt: "Recibo",
	delivery_fee: "Envío",
	service_fee: "Servicio",
	small_fee: "Pedido pequeño",
	bag: "Bolsa",
	coupon: "Cupón",
	tax: "Impuestos",
	tip: "Propina",
	payment: "Pago",
	amount: "Importe",
	taken: "Cobrado",
	given_back: "Reembolsado",
	disputed: "En disputa",
	id: "ID",
	ours: "Nuestros registros",
	theirs: "Pasarela de pago",
	no_gateway: "La pasarela no tiene este pago.",
	ask_gateway: "Volver a comprobar en la pasarela",
	nothing_open: "No hay nada pendiente.",
	way: "Entrega",
	courier: "Repartidor",
	courier_name: "Repartidor {id}",
	courier_seen: "visto {ago}",
	customer: "Cliente",
	address: "Dirección",
	proof: "Foto en la puerta",
	door_note: "Nota para el repartidor",
	reason_for: "El motivo queda en el registro.",
	reason_for_all: "El cliente y el restaurante también pueden leerlo.",
	reason_for_them: "Se les comunica el motivo.",
	choose: "Elige …",
	fault: "Quién paga",
	borne_by: "paga: {who}",
	refund: "Reembolsar",
	refund_of: "Reembolso de {number}",
	refund_what: "El dinero se devuelve por el medio de pago original. Aún se pueden reembolsar {most} como máximo.",
	refund_amount: "Reembolsar {amount}",
	refund_done: "El reembolso está en curso.",
	by_lines: "Platos",
	by_fees: "Tarifas",
	tip_back: "Quien recibió la propina la devuelve.",
	by_amount: "Un importe",
	at_most: "Aún se pueden reembolsar {amount} como máximo.",
	cancel_order: "Cancelar el pedido",
	cancel_of: "Cancelar el pedido {number}",
	cancel_what: "Elige un motivo para ver quién paga qué.",
	cancelled: "El pedido se ha cancelado.",
	customer_pays: "El cliente paga {amount}.",
	customer_free: "El cliente no paga nada.",
	kitchen_paid: "El restaurante cobra los platos.",
	kitchen_unpaid: "El restaurante no cobra.",
	courier_paid: "El repartidor cobra el trayecto.",
	callout: "El repartidor recibe {amount} por el viaje sin entrega.",
	offer_title: "Ofrecer la entrega a un repartidor",
	offer_what: "El repartidor tiene el tiempo habitual para responder. Sustituye la oferta actual a otro repartidor.",
	offer: "Enviar la oferta",
	offered: "La oferta se ha enviado.",
	nobody_free: "No hay repartidores disponibles",
	couriers: "Repartidores",
	no_position: "ubicación desconocida",
	unassign: "Quitar al repartidor",
	unassign_title: "Quitar al repartidor de esta entrega",
	unassign_what: "El repartidor pierde la entrega al momento y se busca a otro.",
	unassigned: "Se busca a otro repartidor.",
	direct_title: "¿Qué hacer con la comida?",
	direct_what: "Se avisa al momento al repartidor, y al cliente si le afecta.",
	what_now: "Siguiente paso",
	decided: "La decisión se ha guardado.",
	answer_title: "Responder por la cocina",
	answer_what: "Solo después de hablar con la cocina. Cuenta como respuesta de la cocina.",
	answered: "La respuesta se ha guardado.",
	ready_in: "Listo en",
	complaints: "Quejas",
	fraud: "Fraude",
	messages: "Mensajes",
	approvals: "Aprobaciones",
	unsettled: "Pagos",
	to_decide: "Por decidir",
	done_ones: "Decididas",
	with_kitchen: "Espera a la cocina",
	no_complaints: "No hay quejas",
	asks_for: "pide {amount}",
	photo_of: "Foto de la queja sobre {number}",
	kitchen_says: "La cocina dice",
	answer_by: "La cocina puede responder hasta las {time}. Después se acepta la queja.",
	decision: "Decisión",
	to_order: "Pedido {number}",
	refuse: "Rechazar",
	settle_what: "El cliente pide {amount}. El importe que indiques se reembolsa al momento.",
	settle_no: "El cliente no recibe reembolso y puede leer tu motivo.",
	zero_refuses: "Escribe 0 para rechazar la queja.",
	no_fraud: "No hay pedidos sospechosos",
	points: {
		one: "un punto",
		other: "{count} puntos"
	},
	decide_by: "Decisión automática en",
	ban_device: "Bloquear el dispositivo",
	ban_card: "Bloquear la tarjeta",
	allow_what: "El pedido sigue. Se confía en el cliente durante un día.",
	deny_what: "El pedido se cancela. No se cobra nada.",
	appeal_what: "El cliente puede volver a pedir. El pedido rechazado no se recupera.",
	message: "Mensaje",
	by_way: "Canal",
	recipient: "Destinatario",
	when: "Hora",
	tries: "Intentos",
	problem: "Problema",
	no_messages: "No se han encontrado mensajes",
	nobody_new: "No hay aprobaciones pendientes",
	dishes: {
		one: "un plato",
		other: "{count} platos"
	},
	approve: "Aprobar",
	approved: "Aprobado.",
	all_settled: "No hay pagos pendientes",
	since_when: "Desde",
	compare_what: "Compara la última hora de la pasarela con nuestros registros.",
	compare: "Comparar ahora",
	repair: "Añadir lo que falta",
	checked: "Comparados",
	missed: "Faltan aquí",
	differs: "aquí: {ours}, allí: {theirs}",
	restaurants: "Restaurantes",
	quality: "Calidad",
	bans: "Bloqueos",
	roles: "Roles",
	name: "Nombre",
	stars: "Estrellas",
	is_open: "Abierto",
	is_closed: "Cerrado",
	is_new: "Pendiente de aprobación",
	is_asked: "Tiene una oferta",
	on_shift: "De turno",
	off_shift: "Fuera de turno",
	no_restaurants: "Aún no hay restaurantes",
	no_couriers: "Aún no hay repartidores",
	vehicle: "Vehículo",
	account: "Cuenta",
	since: "desde el {date}",
	person_gone: "No hay nadie con este ID",
	person_gone_more: "La cuenta se borró o nunca existió.",
	courier_gone: "Este repartidor ya no existe.",
	carries_now: "Entregas actuales",
	menu: "Carta",
	why: "Motivo",
	role: "Rol",
	debt: "Debe",
	charged_orders: "Pedidos pagados",
	clear_debt: "Saldar la deuda",
	debt_paid_what: "Se han pagado {amount}. El cliente puede volver a pagar en efectivo.",
	debt_gone_what: "La plataforma paga {amount}. El cliente puede volver a pagar en efectivo.",
	debt_cleared: "La deuda está saldada.",
	until: "Hasta",
	for_good: "Déjalo vacío para un bloqueo permanente.",
	for_good_short: "de forma permanente",
	ban: "Bloquear",
	ban_title: "Bloquear: {who}",
	banned: "Bloqueado",
	banned_until: "Bloqueado hasta el {date}",
	cancel_open: "Cancelar también sus pedidos en curso",
	unban: "Levantar el bloqueo",
	unban_what: "Puede volver a usar la plataforma al momento.",
	unbanned: "El bloqueo está levantado.",
	appeal: "Anotar un recurso",
	appeal_note: "Lo que alegan contra el bloqueo. Sigue hasta que alguien lo levante.",
	last_note: "Solo se guarda la última nota.",
	write_down: "Guardar la nota",
	written: "La nota se ha guardado.",
	nobody_banned: "No hay bloqueos",
	no_roles: "Nadie tiene un rol",
	given_by: "Dado por",
	agree: "Aprobar",
	second_missing: "falta una segunda persona",
	second_needed: "Otra persona de dirección tiene que aprobarlo en un día.",
	role_of: "Rol de {who}",
	give_role: "Dar un rol",
	role_given: "El rol se ha guardado.",
	end_role: "Quitar el rol",
	end_role_what: "Pierde el acceso a la central al momento.",
	role_ended: "El rol se ha quitado.",
	score: "Puntuación",
	no_score: "La puntuación aparece después de 20 pedidos.",
	orders_in_days: {
		one: "Un pedido en {days} días",
		other: "{count} pedidos en {days} días"
	},
	lost_for: "Pierde puntos por",
	no_quality: "Aún no hay puntuaciones",
	measure: "Medida",
	take_measure: "Tomar una medida",
	measure_what: "Sustituye la medida actual y se les comunica.",
	until_taken_back: "Déjalo vacío para que dure hasta que se retire.",
	export: "Exportar sus datos",
	export_what: "Todos los datos de esta persona se guardan en un archivo en este ordenador.",
	export_act: "Guardar el archivo",
	exported: "El archivo está guardado.",
	letter: "La solicitud correspondiente, por ejemplo «carta del 1 de marzo».",
	erase: "Eliminar",
	erase_title: "Eliminar a {name}",
	erase_what: "Nombre, contactos, direcciones y mensajes se eliminan definitivamente, también en las copias de seguridad. Importes y fechas se conservan para Hacienda. Esta acción no se puede deshacer.",
	erase_act: "Eliminar definitivamente",
	erased: "Eliminado. La prueba es la entrada {index} del registro.",
	type_again: "Escribe {end} para confirmar"
};
// src/core/texts/desk/fr.ts
var fr$3 = {
	app: "Central",
	now: "Aperçu",
	orders: "Commandes",
	plans: "Tournées",
	queues: "Décisions",
	people: "Personnes",
	city: "Ville",
	for_operators: "Le central est réservé à l’équipe de la plateforme",
	no_role: "Ce compte n’a pas accès au central",
	ask_for_role: "Demandez l’accès à la direction ou connectez-vous avec un autre compte.",
	find: "Chercher",
	find_label: "Chercher une commande ou une personne",
	find_hint: "Numéro, téléphone, e-mail, nom ou id",
	find_help: "Cherchez les personnes par téléphone complet, e-mail complet ou nom, et les commandes par numéro, par exemple K7P2.",
	find_people: "Les clients se cherchent avec le champ en haut de la page.",
	nothing_found: "Aucun résultat pour « {text} »",
	narrow: "Nom ou adresse",
	needs_you: "À traiter",
	all_well: "Aucun problème en cours",
	all_well_more: "Les nouveaux problèmes apparaissent ici automatiquement.",
	under_way: {
		one: "commande en cours",
		other: "commandes en cours"
	},
	late: "en retard",
	couriers_free: {
		one: "livreur, {free} libre",
		other: "livreurs, {free} libres"
	},
	kitchens_open: {
		one: "cuisine ouverte",
		other: "cuisines ouvertes"
	},
	map_of_city: "Carte des livreurs et des problèmes en cours",
	free: "libre",
	carries: {
		one: "porte une commande",
		other: "porte {count} commandes"
	},
	hours: "{count} h",
	look: "Voir",
	decide: "Décider",
	answer: "Répondre pour la cuisine",
	answer_short: "Répondre",
	carrying: "en livraison",
	find_courier: "Chercher un livreur",
	send_again: "Renvoyer",
	sent_again: "Le message est renvoyé.",
	more: "Afficher plus",
	which: "Filtre",
	only_open: "En cours",
	only_late: "En retard",
	only_unanswered: "Cuisine sans réponse",
	only_all: "Toutes",
	day: "Jour",
	no_orders: "Aucune commande trouvée",
	number: "Numéro",
	state: "Statut",
	restaurant: "Restaurant",
	placed: "Passée",
	promised: "Promise",
	total: "Total",
	order: "Commande",
	order_title: "Commande {number}",
	promised_at: "promise pour {span}",
	happened: "Historique",
	told_at: "(signalé à {time})",
	reason: "Motif",
	receipt: "Reçu",
	delivery_fee: "Livraison",
	service_fee: "Frais de service",
	small_fee: "Petite commande",
	bag: "Sac",
	coupon: "Code promo",
	tax: "Taxes",
	tip: "Pourboire",
	payment: "Paiement",
	amount: "Montant",
	taken: "Encaissé",
	given_back: "Remboursé",
	disputed: "Contesté",
	id: "ID",
	ours: "Nos enregistrements",
	theirs: "Le prestataire de paiement",
	no_gateway: "Le prestataire n’a pas ce paiement.",
	ask_gateway: "Vérifier à nouveau chez le prestataire",
	nothing_open: "Rien n’est en attente.",
	way: "Livraison",
	courier: "Livreur",
	courier_name: "Livreur {id}",
	courier_seen: "vu {ago}",
	customer: "Client",
	address: "Adresse",
	proof: "Photo à la porte",
	door_note: "Mot pour le livreur",
	reason_for: "Le motif figure au registre.",
	reason_for_all: "Le client et le restaurant peuvent aussi le lire.",
	reason_for_them: "Le motif leur est communiqué.",
	choose: "Choisir …",
	fault: "Qui paie",
	borne_by: "payé par : {who}",
	refund: "Rembourser",
	refund_of: "Remboursement de {number}",
	refund_what: "L’argent est rendu sur le moyen de paiement d’origine. Au plus {most} peuvent encore être remboursés.",
	refund_amount: "Rembourser {amount}",
	refund_done: "Le remboursement est en cours.",
	by_lines: "Des plats",
	by_fees: "Frais",
	tip_back: "Le bénéficiaire rend le pourboire.",
	by_amount: "Un montant",
	at_most: "Au plus {amount} peuvent encore être remboursés.",
	cancel_order: "Annuler la commande",
	cancel_of: "Annuler la commande {number}",
	cancel_what: "Choisissez un motif pour voir qui paie quoi.",
	cancelled: "La commande a été annulée.",
	customer_pays: "Le client paie {amount}.",
	customer_free: "Le client ne paie rien.",
	kitchen_paid: "Le restaurant est payé pour les plats.",
	kitchen_unpaid: "Le restaurant n’est pas payé.",
	courier_paid: "Le livreur est payé pour le trajet.",
	callout: "Le livreur reçoit {amount} pour le trajet sans livraison.",
	offer_title: "Proposer la livraison à un livreur",
	offer_what: "Le livreur a le délai habituel pour répondre. Cela remplace l’offre en cours à un autre livreur.",
	offer: "Envoyer l’offre",
	offered: "L’offre a été envoyée.",
	nobody_free: "Aucun livreur disponible",
	couriers: "Livreurs",
	no_position: "position inconnue",
	unassign: "Retirer le livreur",
	unassign_title: "Retirer le livreur de cette livraison",
	unassign_what: "Le livreur perd aussitôt la livraison, et on en cherche un autre.",
	unassigned: "On cherche un autre livreur.",
	direct_title: "Que faire du repas ?",
	direct_what: "Le livreur est prévenu aussitôt, et le client si cela le concerne.",
	what_now: "Étape suivante",
	decided: "La décision est enregistrée.",
	answer_title: "Répondre pour la cuisine",
	answer_what: "Seulement après avoir parlé à la cuisine. Cela compte comme la réponse de la cuisine.",
	answered: "La réponse est enregistrée.",
	ready_in: "Prêt dans",
	complaints: "Réclamations",
	fraud: "Fraude",
	messages: "Messages",
	approvals: "Approbations",
	unsettled: "Paiements",
	to_decide: "À décider",
	done_ones: "Décidées",
	with_kitchen: "En attente de la cuisine",
	no_complaints: "Aucune réclamation",
	asks_for: "demande {amount}",
	photo_of: "Photo de la réclamation sur {number}",
	kitchen_says: "La cuisine dit",
	answer_by: "La cuisine a jusqu’à {time} pour répondre. Ensuite, la réclamation est acceptée.",
	decision: "Décision",
	to_order: "Commande {number}",
	refuse: "Refuser",
	settle_what: "Le client demande {amount}. Le montant que vous saisissez est remboursé aussitôt.",
	settle_no: "Le client n’est pas remboursé et peut lire votre motif.",
	zero_refuses: "Saisissez 0 pour refuser la réclamation.",
	no_fraud: "Aucune commande suspecte",
	points: {
		one: "un point",
		other: "{count} points"
	},
	decide_by: "Décision automatique dans",
	ban_device: "Bloquer l’appareil",
	ban_card: "Bloquer la carte",
	allow_what: "La commande continue. Le client est considéré comme fiable pendant un jour.",
	deny_what: "La commande est annulée. Rien n’est débité.",
	appeal_what: "Le client peut de nouveau commander. La commande refusée n’est pas rétablie.",
	message: "Message",
	by_way: "Canal",
	recipient: "Destinataire",
	when: "Heure",
	tries: "Essais",
	problem: "Problème",
	no_messages: "Aucun message trouvé",
	nobody_new: "Aucune approbation en attente",
	dishes: {
		one: "un plat",
		other: "{count} plats"
	},
	approve: "Approuver",
	approved: "Approuvé.",
	all_settled: "Aucun paiement en attente",
	since_when: "Depuis",
	compare_what: "Compare la dernière heure du prestataire avec nos enregistrements.",
	compare: "Comparer",
	repair: "Ajouter les entrées manquantes",
	checked: "Comparés",
	missed: "Manquants ici",
	differs: "chez nous : {ours}, chez eux : {theirs}",
	restaurants: "Restaurants",
	quality: "Qualité",
	bans: "Blocages",
	roles: "Rôles",
	name: "Nom",
	stars: "Étoiles",
	is_open: "Ouvert",
	is_closed: "Fermé",
	is_new: "En attente d’approbation",
	is_asked: "A une offre",
	on_shift: "En service",
	off_shift: "Hors service",
	no_restaurants: "Pas encore de restaurants",
	no_couriers: "Pas encore de livreurs",
	vehicle: "Véhicule",
	account: "Compte",
	since: "depuis le {date}",
	person_gone: "Personne avec cet ID",
	person_gone_more: "Le compte a été effacé ou n’a jamais existé.",
	courier_gone: "Ce livreur n’existe plus.",
	carries_now: "Livraisons en cours",
	menu: "Carte",
	why: "Motif",
	role: "Rôle",
	debt: "Doit",
	charged_orders: "Commandes payées",
	clear_debt: "Solder la dette",
	debt_paid_what: "{amount} ont été payés. Le client peut de nouveau payer en espèces.",
	debt_gone_what: "La plateforme paie {amount}. Le client peut de nouveau payer en espèces.",
	debt_cleared: "La dette est soldée.",
	until: "Jusqu’au",
	for_good: "Laissez vide pour un blocage définitif.",
	for_good_short: "définitivement",
	ban: "Bloquer",
	ban_title: "Bloquer : {who}",
	banned: "Bloqué",
	banned_until: "Bloqué jusqu’au {date}",
	cancel_open: "Annuler aussi leurs commandes en cours",
	unban: "Lever le blocage",
	unban_what: "La plateforme est de nouveau accessible aussitôt.",
	unbanned: "Le blocage est levé.",
	appeal: "Noter un recours",
	appeal_note: "Ce qui est dit contre le blocage. Il tient jusqu’à ce que quelqu’un le lève.",
	last_note: "Seule la dernière note est conservée.",
	write_down: "Enregistrer la note",
	written: "La note est enregistrée.",
	nobody_banned: "Aucun blocage",
	no_roles: "Personne n’a de rôle",
	given_by: "Donné par",
	agree: "Approuver",
	second_missing: "attend une deuxième personne",
	second_needed: "Une autre personne de la direction doit l’approuver dans la journée.",
	role_of: "Rôle de {who}",
	give_role: "Donner un rôle",
	role_given: "Le rôle est enregistré.",
	end_role: "Retirer le rôle",
	end_role_what: "L’accès au central prend fin aussitôt.",
	role_ended: "Le rôle a été retiré.",
	score: "Note",
	no_score: "La note apparaît après 20 commandes.",
	orders_in_days: {
		one: "Une commande en {days} jours",
		other: "{count} commandes en {days} jours"
	},
	lost_for: "Perd des points pour",
	no_quality: "Pas encore de notes",
	measure: "Mesure",
	take_measure: "Prendre une mesure",
	measure_what: "Cela remplace la mesure actuelle et leur est communiqué.",
	until_taken_back: "Laissez vide pour la garder jusqu’à son retrait.",
	export: "Exporter les données",
	export_what: "Toutes les données de cette personne sont enregistrées dans un fichier sur cet ordinateur.",
	export_act: "Enregistrer le fichier",
	exported: "Le fichier est enregistré.",
	letter: "La demande correspondante, par exemple « lettre du 1er mars ».",
	erase: "Supprimer",
	erase_title: "Supprimer {name}",
	erase_what: "Nom, contacts, adresses et messages sont supprimés définitivement, aussi dans les sauvegardes. Montants et dates sont conservés pour les impôts. Cette action est irréversible.",
	erase_act: "Supprimer définitivement",
	erased: "Supprimé. La preuve est l’entrée {index} du registre.",
	type_again: "Tapez {end} pour confirmer"
};
// src/core/texts/desk/pt.ts
var pt$3 = {
	app: "Central",
	now: "Resumo",
	orders: "Encomendas",
	plans: "Planos",
	queues: "Decisões",
	people: "Pessoas",
	city: "Cidade",
	for_operators: "A central é só para a equipa da plataforma",
	no_role: "Esta conta não tem acesso à central",
	ask_for_role: "Peça acesso à direção ou entre com outra conta.",
	find: "Procurar",
	find_label: "Procurar uma encomenda ou uma pessoa",
	find_hint: "Número, telefone, e-mail, nome ou id",
	find_help: "Procure pessoas pelo telefone completo, pelo e-mail completo ou pelo nome, e encomendas pelo número, por exemplo K7P2.",
	find_people: "Os clientes procuram-se no campo de cima.",
	nothing_found: "Sem resultados para “{text}”",
	narrow: "Nome ou morada",
	needs_you: "Requer atenção",
	all_well: "Sem problemas pendentes",
	all_well_more: "Os novos problemas aparecem aqui automaticamente.",
	under_way: {
		one: "encomenda em curso",
		other: "encomendas em curso"
	},
	late: "atrasadas",
	couriers_free: {
		one: "estafeta, {free} livre",
		other: "estafetas, {free} livres"
	},
	kitchens_open: {
		one: "cozinha aberta",
		other: "cozinhas abertas"
	},
	map_of_city: "Mapa de estafetas e problemas pendentes",
	free: "livre",
	carries: {
		one: "leva uma encomenda",
		other: "leva {count} encomendas"
	},
	hours: "{count} h",
	look: "Ver",
	decide: "Decidir",
	answer: "Responder pela cozinha",
	answer_short: "Responder",
	carrying: "em entrega",
	find_courier: "Procurar estafeta",
	send_again: "Reenviar",
	sent_again: "A mensagem é enviada de novo.",
	more: "Mostrar mais",
	which: "Filtro",
	only_open: "Em curso",
	only_late: "Atrasadas",
	only_unanswered: "Cozinha sem resposta",
	only_all: "Todas",
	day: "Dia",
	no_orders: "Nenhuma encomenda encontrada",
	number: "Número",
	state: "Estado",
	restaurant: "Restaurante",
	placed: "Feita",
	promised: "Prometida",
	total: "Total",
	order: "Encomenda",
	order_title: "Encomenda {number}",
	promised_at: "prometida para {span}",
	happened: "Histórico",
	told_at: "(comunicado às {time})",
	reason: "Motivo",
	receipt: "Recibo",
	delivery_fee: "Entrega",
	service_fee: "Serviço",
	small_fee: "Encomenda pequena",
	bag: "Saco",
	coupon: "Cupão",
	tax: "Impostos",
	tip: "Gorjeta",
	payment: "Pagamento",
	amount: "Valor",
	taken: "Cobrado",
	given_back: "Reembolsado",
	disputed: "Contestado",
	id: "ID",
	ours: "Os nossos registos",
	theirs: "Gateway de pagamento",
	no_gateway: "O gateway não tem este pagamento.",
	ask_gateway: "Verificar de novo no gateway",
	nothing_open: "Não há nada pendente.",
	way: "Entrega",
	courier: "Estafeta",
	courier_name: "Estafeta {id}",
	courier_seen: "visto {ago}",
	customer: "Cliente",
	address: "Morada",
	proof: "Foto à porta",
	door_note: "Nota para o estafeta",
	reason_for: "O motivo fica no registo.",
	reason_for_all: "O cliente e o restaurante também o podem ler.",
	reason_for_them: "O motivo é-lhes comunicado.",
	choose: "Escolha …",
	fault: "Quem paga",
	borne_by: "paga: {who}",
	refund: "Reembolsar",
	refund_of: "Reembolso de {number}",
	refund_what: "O dinheiro é devolvido pelo meio de pagamento original. Ainda se pode reembolsar até {most}.",
	refund_amount: "Reembolsar {amount}",
	refund_done: "O reembolso está em curso.",
	by_lines: "Pratos",
	by_fees: "Taxas",
	tip_back: "Quem recebeu a gorjeta devolve-a.",
	by_amount: "Um valor",
	at_most: "Ainda se pode reembolsar até {amount}.",
	cancel_order: "Cancelar a encomenda",
	cancel_of: "Cancelar a encomenda {number}",
	cancel_what: "Escolha um motivo para ver quem paga o quê.",
	cancelled: "A encomenda foi cancelada.",
	customer_pays: "O cliente paga {amount}.",
	customer_free: "O cliente não paga nada.",
	kitchen_paid: "O restaurante recebe pelos pratos.",
	kitchen_unpaid: "O restaurante não recebe.",
	courier_paid: "O estafeta recebe pelo caminho.",
	callout: "O estafeta recebe {amount} pela viagem sem entrega.",
	offer_title: "Oferecer a entrega a um estafeta",
	offer_what: "O estafeta tem o tempo habitual para responder. Substitui a oferta atual a outro estafeta.",
	offer: "Enviar a oferta",
	offered: "A oferta foi enviada.",
	nobody_free: "Nenhum estafeta disponível",
	couriers: "Estafetas",
	no_position: "localização desconhecida",
	unassign: "Retirar o estafeta",
	unassign_title: "Retirar o estafeta desta entrega",
	unassign_what: "O estafeta perde a entrega de imediato e procura-se outro.",
	unassigned: "Procura-se outro estafeta.",
	direct_title: "O que fazer com a comida?",
	direct_what: "O estafeta é avisado de imediato, e o cliente se lhe disser respeito.",
	what_now: "Próximo passo",
	decided: "A decisão foi guardada.",
	answer_title: "Responder pela cozinha",
	answer_what: "Só depois de falar com a cozinha. Conta como resposta da cozinha.",
	answered: "A resposta foi guardada.",
	ready_in: "Pronto em",
	complaints: "Reclamações",
	fraud: "Fraude",
	messages: "Mensagens",
	approvals: "Aprovações",
	unsettled: "Pagamentos",
	to_decide: "Por decidir",
	done_ones: "Decididas",
	with_kitchen: "À espera da cozinha",
	no_complaints: "Sem reclamações",
	asks_for: "pede {amount}",
	photo_of: "Foto da reclamação sobre {number}",
	kitchen_says: "A cozinha diz",
	answer_by: "A cozinha pode responder até às {time}. Depois a reclamação é aceite.",
	decision: "Decisão",
	to_order: "Encomenda {number}",
	refuse: "Recusar",
	settle_what: "O cliente pede {amount}. O valor que indicar é reembolsado de imediato.",
	settle_no: "O cliente não recebe reembolso e pode ler o seu motivo.",
	zero_refuses: "Escreva 0 para recusar a reclamação.",
	no_fraud: "Sem encomendas suspeitas",
	points: {
		one: "um ponto",
		other: "{count} pontos"
	},
	decide_by: "Decisão automática em",
	ban_device: "Bloquear o dispositivo",
	ban_card: "Bloquear o cartão",
	allow_what: "A encomenda continua. Confia-se no cliente durante um dia.",
	deny_what: "A encomenda é cancelada. Nada é cobrado.",
	appeal_what: "O cliente pode voltar a encomendar. A encomenda recusada não é recuperada.",
	message: "Mensagem",
	by_way: "Canal",
	recipient: "Destinatário",
	when: "Hora",
	tries: "Tentativas",
	problem: "Problema",
	no_messages: "Nenhuma mensagem encontrada",
	nobody_new: "Sem aprovações pendentes",
	dishes: {
		one: "um prato",
		other: "{count} pratos"
	},
	approve: "Aprovar",
	approved: "Aprovado.",
	all_settled: "Sem pagamentos pendentes",
	since_when: "Desde",
	compare_what: "Compara a última hora do gateway com os nossos registos.",
	compare: "Comparar agora",
	repair: "Acrescentar o que falta",
	checked: "Comparados",
	missed: "Em falta aqui",
	differs: "aqui: {ours}, lá: {theirs}",
	restaurants: "Restaurantes",
	quality: "Qualidade",
	bans: "Bloqueios",
	roles: "Funções",
	name: "Nome",
	stars: "Estrelas",
	is_open: "Aberto",
	is_closed: "Fechado",
	is_new: "À espera de aprovação",
	is_asked: "Tem uma oferta",
	on_shift: "De turno",
	off_shift: "Fora de turno",
	no_restaurants: "Ainda não há restaurantes",
	no_couriers: "Ainda não há estafetas",
	vehicle: "Veículo",
	account: "Conta",
	since: "desde {date}",
	person_gone: "Ninguém com este ID",
	person_gone_more: "A conta foi apagada ou nunca existiu.",
	courier_gone: "Este estafeta já não existe.",
	carries_now: "Entregas atuais",
	menu: "Ementa",
	why: "Motivo",
	role: "Função",
	debt: "Deve",
	charged_orders: "Encomendas pagas",
	clear_debt: "Saldar a dívida",
	debt_paid_what: "{amount} foram pagos. O cliente pode voltar a pagar em dinheiro.",
	debt_gone_what: "A plataforma paga {amount}. O cliente pode voltar a pagar em dinheiro.",
	debt_cleared: "A dívida está saldada.",
	until: "Até",
	for_good: "Deixe vazio para um bloqueio permanente.",
	for_good_short: "permanentemente",
	ban: "Bloquear",
	ban_title: "Bloquear: {who}",
	banned: "Bloqueado",
	banned_until: "Bloqueado até {date}",
	cancel_open: "Cancelar também as encomendas em curso",
	unban: "Levantar o bloqueio",
	unban_what: "Pode voltar a usar a plataforma de imediato.",
	unbanned: "O bloqueio está levantado.",
	appeal: "Anotar um recurso",
	appeal_note: "O que dizem contra o bloqueio. Mantém-se até alguém o levantar.",
	last_note: "Só se guarda a última nota.",
	write_down: "Guardar a nota",
	written: "A nota foi guardada.",
	nobody_banned: "Sem bloqueios",
	no_roles: "Ninguém tem uma função",
	given_by: "Dada por",
	agree: "Aprovar",
	second_missing: "falta uma segunda pessoa",
	second_needed: "Outra pessoa da direção tem de o aprovar dentro de um dia.",
	role_of: "Função de {who}",
	give_role: "Dar uma função",
	role_given: "A função foi guardada.",
	end_role: "Retirar a função",
	end_role_what: "Perde de imediato o acesso à central.",
	role_ended: "A função foi retirada.",
	score: "Pontuação",
	no_score: "A pontuação aparece depois de 20 encomendas.",
	orders_in_days: {
		one: "Uma encomenda em {days} dias",
		other: "{count} encomendas em {days} dias"
	},
	lost_for: "Perde pontos por",
	no_quality: "Ainda sem pontuações",
	measure: "Medida",
	take_measure: "Tomar uma medida",
	measure_what: "Substitui a medida atual e é-lhes comunicada.",
	until_taken_back: "Deixe vazio para durar até ser retirada.",
	export: "Exportar os dados",
	export_what: "Todos os dados desta pessoa são guardados num ficheiro neste computador.",
	export_act: "Guardar o ficheiro",
	exported: "O ficheiro está guardado.",
	letter: "O pedido correspondente, por exemplo “carta de 1 de março”.",
	erase: "Eliminar",
	erase_title: "Eliminar {name}",
	erase_what: "Nome, contactos, moradas e mensagens são eliminados definitivamente, também nas cópias de segurança. Valores e datas ficam para as Finanças. Esta ação não pode ser anulada.",
	erase_act: "Eliminar definitivamente",
	erased: "Eliminado. A prova é a entrada {index} do registo.",
	type_again: "Escreva {end} para confirmar"
};
// src/core/texts/desk/index.ts
var t = speak({
	de: de$3,
	en: en$3,
	es: es$3,
	fr: fr$3,
	pt: pt$3
});
// src/core/texts/shared/index.ts
var shared = speak({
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
// src/start/city.ts
var known = new Content$1("city");
var city = () => known;
var read$2 = () => answer("GET /v1/city");
var loadCity = () => city().load(read$2);
var followCity$1 = () => {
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
	return city().loadUntilAnswered(read$2);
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
// src/core/texts/problems/index.ts
var problem = speak({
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
var FIELDS$1 = [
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
	const fields = (problem.errors ?? []).map(({ pointer }) => [pointer, fieldText(pointer)]);
	return {
		text: textOf$1(problem),
		fields: Object.fromEntries(fields)
	};
};
var textOf$1 = (problem$1) => {
	const code = SAME[problem$1.code] ?? problem$1.code;
	const text = WITH_VALUES[code]?.(problem$1) ?? problem.find(code);
	if (text) return text;
	if (problem$1.status === 404) return problem("gone");
	return problem$1.detail ?? problem$1.title;
};
var fieldText = (pointer) => {
	const last = FIELDS$1.find((name) => pointer.endsWith(`/${name}`));
	return last ? problem(`field_${last}`) : problem("field");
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
// src/ui/choice.tsx
var OneOf = (props) => a(Options, {
	...props,
	type: "radio",
	isChosen: (value) => value === props.value,
	onToggle: (value) => props.onChange(value)
});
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
// src/ui/badge.tsx
var Badge = ({ kind = "plain", icon, children }) => a("span", {
	class: `badge ${kind}`,
	children: [icon && a(Icon, { name: icon }), children]
});
var Count = ({ value }) => a("span", {
	class: "count number",
	children: count$1(value)
});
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
// src/ui/toast.tsx
var SHOWN_MS = 5e3;
var WITH_ACTION_MS = 1e4;
var SIGNS$2 = {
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
				kind && a(Icon, { name: SIGNS$2[kind] }),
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
var said$1 = async (act) => {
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
		onSendCode: (contact, isNew) => said$1(sendCode(contact, isNew ? "sign_up" : "log_in")),
		onCode: (contact, code, name) => said$1(enterCode(contact, code, name)),
		onPassword: (contact, password) => said$1(logIn(contact, password)),
		onClose: () => asked.answer(false)
	});
};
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
var LOOK_MS$2 = 36e5;
var waiting$1 = y$1();
O(() => waiting$1.value !== void 0);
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
			if (worker.state === "installed" && hadOne) waiting$1.value = worker;
		});
	});
	setInterval(() => registration.update().catch(() => void 0), LOOK_MS$2);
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
var LOOK_MS$1 = 5e3;
var startApp = ({ name, path, touch, page: Page }) => {
	nameDevice(name);
	if (touch) document.documentElement.dataset.touch = touch;
	findLanguage();
	startSession();
	if (account.peek() && !me.peek()) learnMe();
	const root = document.getElementById("app");
	if (!root) throw new Error("index.html has no <div id=\"app\">");
	followCity$1();
	J(a(Page, {}), root);
	setInterval(() => {
		if (connection.value !== "on" && !document.hidden) loadCity();
	}, LOOK_MS$1);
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
// src/desk/pages.ts
var pages = router("/desk/", {
	now: "",
	find: "find",
	orders: "orders",
	order: "orders/:id",
	plans: "plans",
	queues: "queues",
	queue: "queues/:part",
	people: "people",
	list: "people/:part",
	person: "people/account/:id",
	work: "people/work/:id",
	city: "city",
	part: "city/:part"
});
var pageOf = (id) => {
	if (id.startsWith("ord_")) return pages.to("order", { id });
	if (id.startsWith("acc_")) return pages.to("person", { id });
	if (id.startsWith("res_") || id.startsWith("cou_")) return pages.to("work", { id });
};
// src/desk/find/wanted.ts
var LETTERS = /^[0-9A-HJKMNP-TV-Z]{4}$/;
var ID = /^([a-z]{3})_[0-9a-z]+$/;
var numberIn = (text) => {
	const number = text.replace(/^#/, "").toUpperCase().replace(/O/g, "0").replace(/[IL]/g, "1");
	return LETTERS.test(number) ? number : void 0;
};
var wanted = (typed) => {
	const text = typed.trim();
	if (text === "") return {};
	if (ID.test(text)) return { id: text };
	const number = numberIn(text);
	const isWord = /^\p{L}+$/u.test(text);
	return number && !isWord ? { number } : {
		number,
		person: text
	};
};
// src/desk/find/field.tsx
var FindField = ({ text }) => {
	const typed = useText(text);
	const form = _$1(null);
	y$2(() => {
		const jump = (event) => {
			if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== "k") return;
			event.preventDefault();
			form.current?.querySelector("input")?.select();
		};
		document.addEventListener("keydown", jump);
		return () => document.removeEventListener("keydown", jump);
	}, []);
	const submit = (event) => {
		event.preventDefault();
		const { id } = wanted(typed.value);
		const page = id && pageOf(id);
		if (typed.value.trim()) pages.go(page ?? pages.to("find", {}, { q: typed.value.trim() }));
	};
	return a("form", {
		ref: form,
		class: "find",
		role: "search",
		onSubmit: submit,
		children: [a(Field, {
			bare: true,
			icon: "search",
			type: "search",
			label: t("find_label"),
			placeholder: t("find_hint"),
			value: typed,
			autocomplete: "off"
		}), a("kbd", { children: "Ctrl K" })]
	});
};
// src/ui/row.tsx
var Rows$1 = ({ children, apart }) => a("ul", {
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
// src/core/texts/desk-words/de.ts
var de = {
	customer: "Kunde",
	restaurant: "Restaurant",
	courier: "Kurier",
	platform: "Plattform",
	kind_account: "Person",
	kind_device: "Gerät",
	kind_card: "Karte",
	role_auditor: "Prüfung",
	role_support: "Support",
	role_operator: "Leitung",
	can_auditor: "Die Prüfung kann alles sehen, aber nichts ändern.",
	can_support: "Der Support hilft bei Bestellungen: Erstattungen, Kuriere, Beschwerden.",
	can_operator: "Die Leitung kann alles ändern, auch Personen und Einstellungen der Stadt.",
	staff_kitchen: "Küche",
	staff_manager: "Betriebsleitung",
	staff_owner: "Inhaber",
	vehicle_foot: "Zu Fuß",
	vehicle_bicycle: "Fahrrad",
	vehicle_scooter: "Roller",
	vehicle_car: "Auto",
	need_delivery_failed: "Zustellung fehlgeschlagen",
	need_pin_locked: "PIN zu oft falsch",
	need_courier_missing: "Essen fertig, kein Kurier",
	need_kitchen_silent: "Die Küche reagiert nicht",
	need_order_late: "Verspätet",
	need_fraud_case: "Betrugsverdacht",
	need_claim: "Offene Beschwerde",
	need_failed_notice: "Nachricht nicht gesendet",
	order_pending: "Wartet auf Zahlung",
	order_placed: "Wartet auf die Küche",
	order_accepted: "Angenommen",
	order_preparing: "In Zubereitung",
	order_ready: "Fertig",
	order_handed_off: "Unterwegs",
	order_completed: "Abgeschlossen",
	order_rejected: "Von der Küche abgelehnt",
	order_expired: "Küche hat nicht geantwortet",
	order_cancelled: "Storniert",
	order_no_show: "Nicht abgeholt",
	order_delayed: "Küche verspätet sich",
	order_kitchen_due: "Zubereitung beginnt",
	order_refunded: "Erstattet",
	substitution_proposed: "Küche schlug eine Änderung vor",
	substitution_answered: "Kunde hat auf den Vorschlag geantwortet",
	fulfilment_delivery: "Lieferung",
	fulfilment_pickup: "Abholung",
	delivery_waiting: "Noch kein Kurier nötig",
	delivery_unassigned: "Kurier wird gesucht",
	delivery_offering: "Einem Kurier angeboten",
	delivery_assigned: "Kurier auf dem Weg zur Küche",
	delivery_at_store: "Kurier in der Küche",
	delivery_picked_up: "Abgeholt",
	delivery_at_door: "An der Tür",
	delivery_delivered: "Zugestellt",
	delivery_failed: "Zustellung fehlgeschlagen",
	delivery_returning: "Auf dem Rückweg",
	delivery_returned: "Zurück in der Küche",
	delivery_disposed: "Weggeworfen",
	delivery_cancelled: "Lieferung storniert",
	delivery_lost: "Verloren",
	payment_none: "Nichts zu zahlen",
	payment_cash_due: "Bar an der Tür",
	payment_cash_collected: "Bar bezahlt",
	payment_authorizing: "Wartet auf die Bank",
	payment_action_required: "Kunde muss bestätigen",
	payment_authorized: "Reserviert",
	payment_failed: "Abgelehnt",
	payment_declined: "Abgelehnt",
	payment_capturing: "Wird eingezogen",
	payment_captured: "Bezahlt",
	payment_voiding: "Wird freigegeben",
	payment_voided: "Freigegeben",
	payment_disputed: "Angefochten",
	payment_lost: "Anfechtung verloren",
	refund_pending: "Erstattung läuft",
	refund_done: "Erstattet",
	refund_failed: "Erstattung fehlgeschlagen",
	refund_by_hand: "Bar zu erstatten",
	refunded_partially_refunded: "Teilweise erstattet",
	refunded_refunded: "Vollständig erstattet",
	tip_courier: "Trinkgeld für den Kurier",
	tip_kitchen: "Trinkgeld für die Küche",
	debt_paid: "Bezahlt",
	debt_forgiven: "Erlassen",
	differs_only_theirs: "Nur beim Anbieter",
	differs_only_ours: "Nur bei uns",
	customer_changed_mind: "Kunde hat es sich anders überlegt",
	wrong_address: "Falsche Adresse",
	too_slow: "Dauert zu lange",
	out_of_stock: "Ausverkauft",
	restaurant_closed: "Restaurant ist geschlossen",
	no_courier: "Kein Kurier",
	reason_fraud: "Betrug",
	undeliverable: "Nicht zustellbar",
	duplicate: "Doppelte Bestellung",
	reason_operator: "Anderer Grund",
	closing_early: "Schließt früher",
	busy: "Zu viel los",
	too_far: "Zu weit",
	equipment: "Technisches Problem",
	reason_other: "Anderer Grund",
	customer_absent: "Kunde nicht da",
	fail_refused: "Annahme verweigert",
	unsafe: "nicht sicher",
	damaged: "beschädigt",
	accident: "Unfall",
	fail_vehicle: "Fahrzeug defekt",
	to_resumed: "Zustellung erneut versuchen",
	to_returning: "Zur Küche zurückbringen",
	to_returned: "Schon in der Küche zurück",
	to_disposed: "Wegwerfen",
	to_lost: "Essen und Kurier nicht auffindbar",
	to_delivered: "Als zugestellt markieren",
	then_resumed: "Der Kurier versucht die Zustellung noch einmal.",
	then_returning: "Der Kurier bringt es zurück.",
	then_returned: "Die Bestellung endet. Kein Code ist nötig.",
	then_disposed: "Die Bestellung endet. Der Kurier ist frei für andere Lieferungen.",
	then_lost: "Die Bestellung endet. Den Fall musst du weiter verfolgen.",
	then_delivered: "Die PIN war fünfmal falsch. Prüfe das Foto, bevor du bestätigst.",
	kitchen_accepted: "Annehmen",
	kitchen_rejected: "Ablehnen",
	kitchen_ready: "Essen ist fertig",
	kitchen_handed_over: "Übergeben",
	kitchen_no_show: "Nicht abgeholt",
	claim_missing: "Etwas fehlte",
	claim_wrong: "Falsches Gericht",
	claim_quality: "Schlechte Qualität",
	claim_late: "Zu spät",
	claim_never_came: "Kam nie an",
	claim_allergy: "Allergen",
	claim_state_contested: "Bestritten",
	claim_state_open: "Wartet auf die Küche",
	claim_state_settled: "Geregelt",
	claim_state_refused: "Abgelehnt",
	notices_failed: "Nicht gesendet",
	notices_waiting: "Wartet",
	channel_push: "App",
	channel_sms: "SMS",
	channel_email: "E-Mail",
	channel_voice: "Anruf",
	banned_account: "Sofort überall abgemeldet. Die Plattform kann nicht mehr genutzt werden.",
	banned_restaurant: "Kunden können es nicht finden und dort nicht bestellen. Nicht angenommene Bestellungen werden abgelehnt.",
	banned_courier: "Der Dienst endet sofort. Über die aktuellen Lieferungen musst du entscheiden.",
	banned_device: "Bestellungen von diesem Gerät werden abgelehnt.",
	banned_card: "Bestellungen mit dieser Karte werden abgelehnt.",
	flaw_unfulfilled: "Abgelehnt oder storniert",
	flaw_late: "Verspätet",
	flaw_inaccurate: "Falsch oder unvollständig",
	flaw_poor: "Schlechte Qualität",
	flaw_failed: "Kam nie an",
	flaw_given_back: "Vom Kurier zurückgegeben",
	flaw_stars: "Bewertungen",
	measure_warn: "Verwarnt",
	measure_limit: "Begrenzt",
	measure_pause: "Pausiert",
	measure_hide: "Ausgeblendet",
	do_warn: "Verwarnen",
	do_limit: "Begrenzen",
	do_pause: "Pausieren",
	do_hide: "Ausblenden",
	do_clear: "Maßnahme aufheben",
	kitchen_warn: "Eine Verwarnung. Bestellungen sind weiter möglich.",
	kitchen_limit: "Nur noch halb so viele Bestellungen auf einmal.",
	kitchen_pause: "Keine neuen Bestellungen möglich.",
	kitchen_hide: "Kunden können das Restaurant nicht finden.",
	kitchen_clear: "Die Maßnahme endet. 7 Tage lang löst die Wertung keine neue aus.",
	courier_warn: "Eine Verwarnung. Lieferungen sind weiter möglich.",
	courier_limit: "Nur noch eine Lieferung auf einmal.",
	courier_pause: "Aktuelle Lieferungen werden beendet. Danach endet der Dienst.",
	courier_clear: "Die Maßnahme endet. 7 Tage lang löst die Wertung keine neue aus.",
	closed_closed: "außerhalb der Öffnungszeiten",
	closed_closing: "an diesem Tag geschlossen",
	closed_special: "besondere Zeiten",
	closed_holiday: "Feiertag",
	closed_paused: "pausiert",
	closed_off: "gerade keine Lieferung",
	closed_not_approved: "wartet auf Freigabe"
};
// src/core/texts/desk-words/en.ts
var en = {
	customer: "customer",
	restaurant: "restaurant",
	courier: "courier",
	platform: "platform",
	kind_account: "person",
	kind_device: "device",
	kind_card: "card",
	role_auditor: "Auditor",
	role_support: "Support",
	role_operator: "Operator",
	can_auditor: "Auditors can see everything but change nothing.",
	can_support: "Support can help with orders: refunds, couriers, complaints.",
	can_operator: "Operators can change everything, including people and city settings.",
	staff_kitchen: "Kitchen",
	staff_manager: "Manager",
	staff_owner: "Owner",
	vehicle_foot: "On foot",
	vehicle_bicycle: "Bicycle",
	vehicle_scooter: "Scooter",
	vehicle_car: "Car",
	need_delivery_failed: "Delivery failed",
	need_pin_locked: "Wrong PIN too often",
	need_courier_missing: "Food is ready, no courier",
	need_kitchen_silent: "The kitchen does not respond",
	need_order_late: "Late",
	need_fraud_case: "Suspected fraud",
	need_claim: "Complaint to decide",
	need_failed_notice: "Message not sent",
	order_pending: "Waiting for payment",
	order_placed: "Waiting for the kitchen",
	order_accepted: "Accepted",
	order_preparing: "Preparing",
	order_ready: "Ready",
	order_handed_off: "On the way",
	order_completed: "Completed",
	order_rejected: "Declined by the kitchen",
	order_expired: "Kitchen did not answer",
	order_cancelled: "Cancelled",
	order_no_show: "Not picked up",
	order_delayed: "Delayed by the kitchen",
	order_kitchen_due: "Preparation starts",
	order_refunded: "Refunded",
	substitution_proposed: "Kitchen suggested a change",
	substitution_answered: "Customer answered the suggestion",
	fulfilment_delivery: "Delivery",
	fulfilment_pickup: "Pickup",
	delivery_waiting: "No courier needed yet",
	delivery_unassigned: "Looking for a courier",
	delivery_offering: "Offered to a courier",
	delivery_assigned: "Courier on the way to the kitchen",
	delivery_at_store: "Courier at the kitchen",
	delivery_picked_up: "Picked up",
	delivery_at_door: "At the door",
	delivery_delivered: "Delivered",
	delivery_failed: "Delivery failed",
	delivery_returning: "Being returned",
	delivery_returned: "Returned to the kitchen",
	delivery_disposed: "Thrown away",
	delivery_cancelled: "Delivery cancelled",
	delivery_lost: "Lost",
	payment_none: "Nothing to pay",
	payment_cash_due: "Cash at the door",
	payment_cash_collected: "Paid in cash",
	payment_authorizing: "Waiting for the bank",
	payment_action_required: "Customer has to confirm",
	payment_authorized: "Reserved",
	payment_failed: "Declined",
	payment_declined: "Declined",
	payment_capturing: "Being charged",
	payment_captured: "Paid",
	payment_voiding: "Being released",
	payment_voided: "Released",
	payment_disputed: "Disputed",
	payment_lost: "Lost in a dispute",
	refund_pending: "Refund in progress",
	refund_done: "Refunded",
	refund_failed: "Refund failed",
	refund_by_hand: "To refund in cash",
	refunded_partially_refunded: "Partly refunded",
	refunded_refunded: "Fully refunded",
	tip_courier: "tip for the courier",
	tip_kitchen: "tip for the kitchen",
	debt_paid: "Paid",
	debt_forgiven: "Forgiven",
	differs_only_theirs: "Only at the gateway",
	differs_only_ours: "Only here",
	customer_changed_mind: "Customer changed their mind",
	wrong_address: "Wrong address",
	too_slow: "Takes too long",
	out_of_stock: "Sold out",
	restaurant_closed: "Restaurant is closed",
	no_courier: "No courier",
	reason_fraud: "Fraud",
	undeliverable: "Cannot be delivered",
	duplicate: "Duplicate order",
	reason_operator: "Another reason",
	closing_early: "Closes early",
	busy: "Too busy",
	too_far: "Too far",
	equipment: "Technical problem",
	reason_other: "Another reason",
	customer_absent: "customer not there",
	fail_refused: "customer refused it",
	unsafe: "not safe",
	damaged: "damaged",
	accident: "accident",
	fail_vehicle: "vehicle broke down",
	to_resumed: "Try to deliver again",
	to_returning: "Return to the kitchen",
	to_returned: "Already returned to the kitchen",
	to_disposed: "Throw it away",
	to_lost: "Food and courier cannot be found",
	to_delivered: "Mark as delivered",
	then_resumed: "The courier tries to deliver it again.",
	then_returning: "The courier brings it back.",
	then_returned: "The order ends. No code is needed.",
	then_disposed: "The order ends. The courier is free for other deliveries.",
	then_lost: "The order ends. You have to follow up the case.",
	then_delivered: "The PIN was wrong five times. Check the photo before you confirm.",
	kitchen_accepted: "Accept",
	kitchen_rejected: "Decline",
	kitchen_ready: "Food is ready",
	kitchen_handed_over: "Handed over",
	kitchen_no_show: "Not collected",
	claim_missing: "Something was missing",
	claim_wrong: "Wrong dish",
	claim_quality: "Bad quality",
	claim_late: "Too late",
	claim_never_came: "Never arrived",
	claim_allergy: "Allergen",
	claim_state_contested: "Contested",
	claim_state_open: "Waiting for the kitchen",
	claim_state_settled: "Settled",
	claim_state_refused: "Rejected",
	notices_failed: "Not sent",
	notices_waiting: "Waiting",
	channel_push: "App",
	channel_sms: "SMS",
	channel_email: "E-mail",
	channel_voice: "Call",
	banned_account: "They are logged out everywhere at once and cannot use the platform.",
	banned_restaurant: "Customers cannot find it or order there. Orders that it has not accepted are declined.",
	banned_courier: "Their shift ends at once. You have to decide about their current deliveries.",
	banned_device: "Orders from this device are rejected.",
	banned_card: "Orders with this card are rejected.",
	flaw_unfulfilled: "Declined or cancelled",
	flaw_late: "Late",
	flaw_inaccurate: "Wrong or missing",
	flaw_poor: "Bad quality",
	flaw_failed: "Never arrived",
	flaw_given_back: "Given back by the courier",
	flaw_stars: "Ratings",
	measure_warn: "Warned",
	measure_limit: "Limited",
	measure_pause: "Paused",
	measure_hide: "Hidden",
	do_warn: "Warn",
	do_limit: "Limit",
	do_pause: "Pause",
	do_hide: "Hide",
	do_clear: "Remove restriction",
	kitchen_warn: "They get a warning. They can still take orders.",
	kitchen_limit: "They can take only half as many orders at a time.",
	kitchen_pause: "They cannot take orders.",
	kitchen_hide: "Customers cannot find the restaurant.",
	kitchen_clear: "The restriction ends. The score sets no new one for 7 days.",
	courier_warn: "They get a warning. They can still deliver.",
	courier_limit: "They get one delivery at a time.",
	courier_pause: "They finish their current deliveries. Then their shift ends.",
	courier_clear: "The restriction ends. The score sets no new one for 7 days.",
	closed_closed: "outside its hours",
	closed_closing: "closed on this day",
	closed_special: "special hours",
	closed_holiday: "holiday",
	closed_paused: "paused",
	closed_off: "no delivery at the moment",
	closed_not_approved: "waiting for approval"
};
// src/core/texts/desk-words/es.ts
var es = {
	customer: "cliente",
	restaurant: "restaurante",
	courier: "repartidor",
	platform: "plataforma",
	kind_account: "persona",
	kind_device: "dispositivo",
	kind_card: "tarjeta",
	role_auditor: "Auditoría",
	role_support: "Soporte",
	role_operator: "Dirección",
	can_auditor: "Auditoría puede verlo todo, pero no cambiar nada.",
	can_support: "Soporte ayuda con los pedidos: devoluciones, repartidores, quejas.",
	can_operator: "Dirección puede cambiarlo todo, también personas y ajustes de la ciudad.",
	staff_kitchen: "Cocina",
	staff_manager: "Encargado",
	staff_owner: "Dueño",
	vehicle_foot: "A pie",
	vehicle_bicycle: "Bicicleta",
	vehicle_scooter: "Moto",
	vehicle_car: "Coche",
	need_delivery_failed: "Entrega fallida",
	need_pin_locked: "Demasiados PIN incorrectos",
	need_courier_missing: "Comida lista, sin repartidor",
	need_kitchen_silent: "La cocina no responde",
	need_order_late: "Con retraso",
	need_fraud_case: "Posible fraude",
	need_claim: "Queja por decidir",
	need_failed_notice: "Mensaje no enviado",
	order_pending: "Espera el pago",
	order_placed: "Espera a la cocina",
	order_accepted: "Aceptado",
	order_preparing: "En preparación",
	order_ready: "Listo",
	order_handed_off: "En camino",
	order_completed: "Terminado",
	order_rejected: "Rechazado por la cocina",
	order_expired: "La cocina no respondió",
	order_cancelled: "Cancelado",
	order_no_show: "No recogido",
	order_delayed: "La cocina se retrasa",
	order_kitchen_due: "Empieza la preparación",
	order_refunded: "Reembolsado",
	substitution_proposed: "La cocina propuso un cambio",
	substitution_answered: "El cliente respondió a la propuesta",
	fulfilment_delivery: "A domicilio",
	fulfilment_pickup: "Para recoger",
	delivery_waiting: "Aún no hace falta repartidor",
	delivery_unassigned: "Buscando repartidor",
	delivery_offering: "Ofrecida a un repartidor",
	delivery_assigned: "Repartidor de camino a la cocina",
	delivery_at_store: "Repartidor en la cocina",
	delivery_picked_up: "Recogido",
	delivery_at_door: "En la puerta",
	delivery_delivered: "Entregado",
	delivery_failed: "Entrega fallida",
	delivery_returning: "De vuelta",
	delivery_returned: "De nuevo en la cocina",
	delivery_disposed: "Tirado",
	delivery_cancelled: "Entrega cancelada",
	delivery_lost: "Perdido",
	payment_none: "Nada que pagar",
	payment_cash_due: "En efectivo en la puerta",
	payment_cash_collected: "Pagado en efectivo",
	payment_authorizing: "Esperando al banco",
	payment_action_required: "El cliente debe confirmar",
	payment_authorized: "Reservado",
	payment_failed: "Rechazado",
	payment_declined: "Rechazado",
	payment_capturing: "Cobrándose",
	payment_captured: "Pagado",
	payment_voiding: "Liberándose",
	payment_voided: "Liberado",
	payment_disputed: "En disputa",
	payment_lost: "Perdido en una disputa",
	refund_pending: "Reembolso en curso",
	refund_done: "Reembolsado",
	refund_failed: "Reembolso fallido",
	refund_by_hand: "Por reembolsar en efectivo",
	refunded_partially_refunded: "Reembolsado en parte",
	refunded_refunded: "Reembolsado por completo",
	tip_courier: "propina para el repartidor",
	tip_kitchen: "propina para la cocina",
	debt_paid: "Pagada",
	debt_forgiven: "Perdonada",
	differs_only_theirs: "Solo en la pasarela",
	differs_only_ours: "Solo aquí",
	customer_changed_mind: "El cliente cambió de idea",
	wrong_address: "Dirección equivocada",
	too_slow: "Tarda demasiado",
	out_of_stock: "Agotado",
	restaurant_closed: "El restaurante está cerrado",
	no_courier: "Sin repartidor",
	reason_fraud: "Fraude",
	undeliverable: "No se puede entregar",
	duplicate: "Pedido duplicado",
	reason_operator: "Otro motivo",
	closing_early: "Cierra antes",
	busy: "Demasiado trabajo",
	too_far: "Demasiado lejos",
	equipment: "Problema técnico",
	reason_other: "Otro motivo",
	customer_absent: "el cliente no está",
	fail_refused: "el cliente lo rechazó",
	unsafe: "no es seguro",
	damaged: "dañado",
	accident: "accidente",
	fail_vehicle: "vehículo averiado",
	to_resumed: "Intentar la entrega otra vez",
	to_returning: "Devolver a la cocina",
	to_returned: "Ya devuelto a la cocina",
	to_disposed: "Tirarlo",
	to_lost: "No se encuentran la comida ni el repartidor",
	to_delivered: "Marcar como entregado",
	then_resumed: "El repartidor intenta entregarlo otra vez.",
	then_returning: "El repartidor lo devuelve.",
	then_returned: "El pedido termina. No hace falta código.",
	then_disposed: "El pedido termina. El repartidor queda libre para otras entregas.",
	then_lost: "El pedido termina. Tienes que seguir el caso.",
	then_delivered: "El PIN ha fallado cinco veces. Revisa la foto antes de confirmar.",
	kitchen_accepted: "Aceptarlo",
	kitchen_rejected: "Rechazarlo",
	kitchen_ready: "La comida está lista",
	kitchen_handed_over: "Entregado",
	kitchen_no_show: "No recogido",
	claim_missing: "Faltaba algo",
	claim_wrong: "Plato equivocado",
	claim_quality: "Mala calidad",
	claim_late: "Demasiado tarde",
	claim_never_came: "No llegó",
	claim_allergy: "Alérgeno",
	claim_state_contested: "Discutida",
	claim_state_open: "Espera a la cocina",
	claim_state_settled: "Resuelta",
	claim_state_refused: "Rechazada",
	notices_failed: "No enviados",
	notices_waiting: "En espera",
	channel_push: "App",
	channel_sms: "SMS",
	channel_email: "Correo",
	channel_voice: "Llamada",
	banned_account: "Se cierra su sesión en todas partes y no puede usar la plataforma.",
	banned_restaurant: "Los clientes no lo encuentran ni pueden pedir. Los pedidos sin aceptar se rechazan.",
	banned_courier: "Su turno termina al momento. Tienes que decidir sobre sus entregas actuales.",
	banned_device: "Se rechazan los pedidos desde este dispositivo.",
	banned_card: "Se rechazan los pedidos con esta tarjeta.",
	flaw_unfulfilled: "Rechazados o cancelados",
	flaw_late: "Retrasos",
	flaw_inaccurate: "Errores o faltas",
	flaw_poor: "Mala calidad",
	flaw_failed: "No llegaron",
	flaw_given_back: "Devueltos por el repartidor",
	flaw_stars: "Valoraciones",
	measure_warn: "Avisado",
	measure_limit: "Limitado",
	measure_pause: "En pausa",
	measure_hide: "Oculto",
	do_warn: "Avisar",
	do_limit: "Limitar",
	do_pause: "Pausar",
	do_hide: "Ocultar",
	do_clear: "Retirar la medida",
	kitchen_warn: "Recibe un aviso. Puede seguir aceptando pedidos.",
	kitchen_limit: "Aceptan la mitad de pedidos a la vez.",
	kitchen_pause: "No puede aceptar pedidos.",
	kitchen_hide: "Los clientes no encuentran el restaurante.",
	kitchen_clear: "La medida termina. Durante 7 días la puntuación no activa otra.",
	courier_warn: "Recibe un aviso. Puede seguir repartiendo.",
	courier_limit: "Recibe las entregas de una en una.",
	courier_pause: "Termina sus entregas actuales. Después acaba su turno.",
	courier_clear: "La medida termina. Durante 7 días la puntuación no activa otra.",
	closed_closed: "fuera de su horario",
	closed_closing: "cerrado este día",
	closed_special: "horario especial",
	closed_holiday: "festivo",
	closed_paused: "en una pausa",
	closed_off: "ahora sin envíos",
	closed_not_approved: "pendiente de aprobación"
};
// src/core/texts/desk-words/fr.ts
var fr = {
	customer: "client",
	restaurant: "restaurant",
	courier: "livreur",
	platform: "plateforme",
	kind_account: "personne",
	kind_device: "appareil",
	kind_card: "carte",
	role_auditor: "Audit",
	role_support: "Assistance",
	role_operator: "Direction",
	can_auditor: "L’audit peut tout voir, mais rien modifier.",
	can_support: "L’assistance aide pour les commandes : remboursements, livreurs, réclamations.",
	can_operator: "La direction peut tout modifier, y compris les personnes et les réglages de la ville.",
	staff_kitchen: "Cuisine",
	staff_manager: "Responsable",
	staff_owner: "Propriétaire",
	vehicle_foot: "À pied",
	vehicle_bicycle: "Vélo",
	vehicle_scooter: "Scooter",
	vehicle_car: "Voiture",
	need_delivery_failed: "Livraison échouée",
	need_pin_locked: "Trop de codes PIN faux",
	need_courier_missing: "Repas prêt, pas de livreur",
	need_kitchen_silent: "La cuisine ne répond pas",
	need_order_late: "En retard",
	need_fraud_case: "Fraude suspectée",
	need_claim: "Réclamation à décider",
	need_failed_notice: "Message non envoyé",
	order_pending: "Attend le paiement",
	order_placed: "Attend la cuisine",
	order_accepted: "Acceptée",
	order_preparing: "En préparation",
	order_ready: "Prête",
	order_handed_off: "En route",
	order_completed: "Terminée",
	order_rejected: "Refusée par la cuisine",
	order_expired: "La cuisine n’a pas répondu",
	order_cancelled: "Annulée",
	order_no_show: "Non retirée",
	order_delayed: "La cuisine a du retard",
	order_kitchen_due: "La préparation commence",
	order_refunded: "Remboursée",
	substitution_proposed: "La cuisine a proposé un changement",
	substitution_answered: "Le client a répondu à la proposition",
	fulfilment_delivery: "Livraison",
	fulfilment_pickup: "À emporter",
	delivery_waiting: "Pas encore besoin d’un livreur",
	delivery_unassigned: "Recherche d’un livreur",
	delivery_offering: "Proposée à un livreur",
	delivery_assigned: "Livreur en route vers la cuisine",
	delivery_at_store: "Livreur à la cuisine",
	delivery_picked_up: "Emportée",
	delivery_at_door: "À la porte",
	delivery_delivered: "Livrée",
	delivery_failed: "Livraison échouée",
	delivery_returning: "Sur le retour",
	delivery_returned: "De retour à la cuisine",
	delivery_disposed: "Jetée",
	delivery_cancelled: "Livraison annulée",
	delivery_lost: "Perdue",
	payment_none: "Rien à payer",
	payment_cash_due: "En espèces à la porte",
	payment_cash_collected: "Payé en espèces",
	payment_authorizing: "En attente de la banque",
	payment_action_required: "Le client doit confirmer",
	payment_authorized: "Réservé",
	payment_failed: "Refusé",
	payment_declined: "Refusé",
	payment_capturing: "En cours d’encaissement",
	payment_captured: "Payé",
	payment_voiding: "En cours de libération",
	payment_voided: "Libéré",
	payment_disputed: "Contesté",
	payment_lost: "Perdu dans une contestation",
	refund_pending: "Remboursement en cours",
	refund_done: "Remboursé",
	refund_failed: "Remboursement échoué",
	refund_by_hand: "À rembourser en espèces",
	refunded_partially_refunded: "Remboursée en partie",
	refunded_refunded: "Entièrement remboursée",
	tip_courier: "pourboire du livreur",
	tip_kitchen: "pourboire de la cuisine",
	debt_paid: "Payée",
	debt_forgiven: "Remise",
	differs_only_theirs: "Seulement chez le prestataire",
	differs_only_ours: "Seulement chez nous",
	customer_changed_mind: "Le client a changé d’avis",
	wrong_address: "Mauvaise adresse",
	too_slow: "Trop long",
	out_of_stock: "Épuisé",
	restaurant_closed: "Le restaurant est fermé",
	no_courier: "Pas de livreur",
	reason_fraud: "Fraude",
	undeliverable: "Impossible à livrer",
	duplicate: "Commande en double",
	reason_operator: "Autre motif",
	closing_early: "Ferme plus tôt",
	busy: "Trop de travail",
	too_far: "Trop loin",
	equipment: "Problème technique",
	reason_other: "Autre motif",
	customer_absent: "client absent",
	fail_refused: "refusée par le client",
	unsafe: "dangereux",
	damaged: "abîmée",
	accident: "accident",
	fail_vehicle: "véhicule en panne",
	to_resumed: "Réessayer la livraison",
	to_returning: "Rapporter à la cuisine",
	to_returned: "Déjà rendue à la cuisine",
	to_disposed: "La jeter",
	to_lost: "Repas et livreur introuvables",
	to_delivered: "Marquer comme livrée",
	then_resumed: "Le livreur réessaie la livraison.",
	then_returning: "Le livreur la rapporte.",
	then_returned: "La commande se termine. Aucun code n’est nécessaire.",
	then_disposed: "La commande se termine. Le livreur est libre pour d’autres livraisons.",
	then_lost: "La commande se termine. Vous devez suivre le dossier.",
	then_delivered: "Le code PIN était faux cinq fois. Vérifiez la photo avant de confirmer.",
	kitchen_accepted: "L’accepter",
	kitchen_rejected: "La refuser",
	kitchen_ready: "Le repas est prêt",
	kitchen_handed_over: "Remise",
	kitchen_no_show: "Non récupérée",
	claim_missing: "Il manquait quelque chose",
	claim_wrong: "Mauvais plat",
	claim_quality: "Mauvaise qualité",
	claim_late: "Trop tard",
	claim_never_came: "Jamais arrivée",
	claim_allergy: "Allergène",
	claim_state_contested: "Contestée",
	claim_state_open: "En attente de la cuisine",
	claim_state_settled: "Réglée",
	claim_state_refused: "Refusée",
	notices_failed: "Non envoyés",
	notices_waiting: "En attente",
	channel_push: "App",
	channel_sms: "SMS",
	channel_email: "E-mail",
	channel_voice: "Appel",
	banned_account: "Déconnexion immédiate partout. La plateforme n’est plus accessible.",
	banned_restaurant: "Les clients ne le trouvent plus et ne peuvent pas y commander. Les commandes non acceptées sont refusées.",
	banned_courier: "Le service s’arrête aussitôt. Vous devez décider des livraisons en cours.",
	banned_device: "Les commandes de cet appareil sont refusées.",
	banned_card: "Les commandes avec cette carte sont refusées.",
	flaw_unfulfilled: "Refusées ou annulées",
	flaw_late: "Retards",
	flaw_inaccurate: "Erreurs ou oublis",
	flaw_poor: "Mauvaise qualité",
	flaw_failed: "Jamais arrivées",
	flaw_given_back: "Rendues par le livreur",
	flaw_stars: "Notes",
	measure_warn: "Averti",
	measure_limit: "Limité",
	measure_pause: "En pause",
	measure_hide: "Masqué",
	do_warn: "Avertir",
	do_limit: "Limiter",
	do_pause: "Mettre en pause",
	do_hide: "Masquer",
	do_clear: "Retirer la mesure",
	kitchen_warn: "Un avertissement. Les commandes restent possibles.",
	kitchen_limit: "Moitié moins de commandes à la fois.",
	kitchen_pause: "Aucune commande possible.",
	kitchen_hide: "Les clients ne trouvent pas le restaurant.",
	kitchen_clear: "La mesure prend fin. Pendant 7 jours, la note n’en déclenche pas d’autre.",
	courier_warn: "Un avertissement. Les livraisons restent possibles.",
	courier_limit: "Une seule livraison à la fois.",
	courier_pause: "Les livraisons en cours sont terminées, puis le service s’arrête.",
	courier_clear: "La mesure prend fin. Pendant 7 jours, la note n’en déclenche pas d’autre.",
	closed_closed: "hors de ses heures",
	closed_closing: "fermé ce jour-là",
	closed_special: "horaires spéciaux",
	closed_holiday: "jour férié",
	closed_paused: "en pause",
	closed_off: "pas de livraison en ce moment",
	closed_not_approved: "en attente d’approbation"
};
// src/core/texts/desk-words/pt.ts
var pt = {
	customer: "cliente",
	restaurant: "restaurante",
	courier: "estafeta",
	platform: "plataforma",
	kind_account: "pessoa",
	kind_device: "dispositivo",
	kind_card: "cartão",
	role_auditor: "Auditoria",
	role_support: "Apoio",
	role_operator: "Direção",
	can_auditor: "A auditoria pode ver tudo, mas não alterar nada.",
	can_support: "O apoio ajuda com as encomendas: devoluções, estafetas, reclamações.",
	can_operator: "A direção pode alterar tudo, também pessoas e definições da cidade.",
	staff_kitchen: "Cozinha",
	staff_manager: "Gerente",
	staff_owner: "Dono",
	vehicle_foot: "A pé",
	vehicle_bicycle: "Bicicleta",
	vehicle_scooter: "Scooter",
	vehicle_car: "Carro",
	need_delivery_failed: "Entrega falhada",
	need_pin_locked: "Demasiados PIN errados",
	need_courier_missing: "Comida pronta, sem estafeta",
	need_kitchen_silent: "A cozinha não responde",
	need_order_late: "Atrasada",
	need_fraud_case: "Suspeita de fraude",
	need_claim: "Reclamação por decidir",
	need_failed_notice: "Mensagem não enviada",
	order_pending: "Espera o pagamento",
	order_placed: "Espera a cozinha",
	order_accepted: "Aceite",
	order_preparing: "Em preparação",
	order_ready: "Pronta",
	order_handed_off: "A caminho",
	order_completed: "Concluída",
	order_rejected: "Recusada pela cozinha",
	order_expired: "A cozinha não respondeu",
	order_cancelled: "Cancelada",
	order_no_show: "Não levantada",
	order_delayed: "A cozinha está atrasada",
	order_kitchen_due: "Começa a preparação",
	order_refunded: "Reembolsada",
	substitution_proposed: "A cozinha propôs uma troca",
	substitution_answered: "O cliente respondeu à proposta",
	fulfilment_delivery: "Entrega",
	fulfilment_pickup: "Para levantar",
	delivery_waiting: "Ainda não precisa de estafeta",
	delivery_unassigned: "À procura de estafeta",
	delivery_offering: "Oferecida a um estafeta",
	delivery_assigned: "Estafeta a caminho da cozinha",
	delivery_at_store: "Estafeta na cozinha",
	delivery_picked_up: "Recolhida",
	delivery_at_door: "À porta",
	delivery_delivered: "Entregue",
	delivery_failed: "Entrega falhada",
	delivery_returning: "De volta",
	delivery_returned: "De novo na cozinha",
	delivery_disposed: "Deitada fora",
	delivery_cancelled: "Entrega cancelada",
	delivery_lost: "Perdida",
	payment_none: "Nada a pagar",
	payment_cash_due: "Em dinheiro à porta",
	payment_cash_collected: "Pago em dinheiro",
	payment_authorizing: "À espera do banco",
	payment_action_required: "O cliente tem de confirmar",
	payment_authorized: "Reservado",
	payment_failed: "Recusado",
	payment_declined: "Recusado",
	payment_capturing: "A ser cobrado",
	payment_captured: "Pago",
	payment_voiding: "A ser libertado",
	payment_voided: "Libertado",
	payment_disputed: "Contestado",
	payment_lost: "Perdido numa contestação",
	refund_pending: "Reembolso em curso",
	refund_done: "Reembolsado",
	refund_failed: "Reembolso falhado",
	refund_by_hand: "A reembolsar em dinheiro",
	refunded_partially_refunded: "Reembolsada em parte",
	refunded_refunded: "Totalmente reembolsada",
	tip_courier: "gorjeta para o estafeta",
	tip_kitchen: "gorjeta para a cozinha",
	debt_paid: "Paga",
	debt_forgiven: "Perdoada",
	differs_only_theirs: "Só no gateway",
	differs_only_ours: "Só aqui",
	customer_changed_mind: "O cliente mudou de ideias",
	wrong_address: "Morada errada",
	too_slow: "Demora demais",
	out_of_stock: "Esgotado",
	restaurant_closed: "O restaurante está fechado",
	no_courier: "Sem estafeta",
	reason_fraud: "Fraude",
	undeliverable: "Não se pode entregar",
	duplicate: "Encomenda duplicada",
	reason_operator: "Outro motivo",
	closing_early: "Fecha mais cedo",
	busy: "Demasiado trabalho",
	too_far: "Longe demais",
	equipment: "Problema técnico",
	reason_other: "Outro motivo",
	customer_absent: "cliente ausente",
	fail_refused: "o cliente recusou",
	unsafe: "não é seguro",
	damaged: "danificada",
	accident: "acidente",
	fail_vehicle: "veículo avariado",
	to_resumed: "Tentar a entrega de novo",
	to_returning: "Devolver à cozinha",
	to_returned: "Já devolvida à cozinha",
	to_disposed: "Deitar fora",
	to_lost: "Comida e estafeta não encontrados",
	to_delivered: "Marcar como entregue",
	then_resumed: "O estafeta tenta entregá-la mais uma vez.",
	then_returning: "O estafeta leva-a de volta.",
	then_returned: "A encomenda termina. Não é preciso código.",
	then_disposed: "A encomenda termina. O estafeta fica livre para outras entregas.",
	then_lost: "A encomenda termina. Tem de acompanhar o caso.",
	then_delivered: "O PIN falhou cinco vezes. Verifique a foto antes de confirmar.",
	kitchen_accepted: "Aceitar",
	kitchen_rejected: "Recusar",
	kitchen_ready: "A comida está pronta",
	kitchen_handed_over: "Entregue",
	kitchen_no_show: "Não levantada",
	claim_missing: "Faltava algo",
	claim_wrong: "Prato errado",
	claim_quality: "Má qualidade",
	claim_late: "Tarde demais",
	claim_never_came: "Não chegou",
	claim_allergy: "Alergénio",
	claim_state_contested: "Contestada",
	claim_state_open: "À espera da cozinha",
	claim_state_settled: "Resolvida",
	claim_state_refused: "Recusada",
	notices_failed: "Não enviadas",
	notices_waiting: "À espera",
	channel_push: "App",
	channel_sms: "SMS",
	channel_email: "E-mail",
	channel_voice: "Chamada",
	banned_account: "A sessão termina em todo o lado e não pode usar a plataforma.",
	banned_restaurant: "Os clientes não o encontram nem podem encomendar. As encomendas por aceitar são recusadas.",
	banned_courier: "O turno termina de imediato. Tem de decidir sobre as entregas atuais.",
	banned_device: "As encomendas deste dispositivo são recusadas.",
	banned_card: "As encomendas com este cartão são recusadas.",
	flaw_unfulfilled: "Recusadas ou canceladas",
	flaw_late: "Atrasos",
	flaw_inaccurate: "Erros ou faltas",
	flaw_poor: "Má qualidade",
	flaw_failed: "Não chegaram",
	flaw_given_back: "Devolvidas pelo estafeta",
	flaw_stars: "Avaliações",
	measure_warn: "Avisado",
	measure_limit: "Limitado",
	measure_pause: "Em pausa",
	measure_hide: "Oculto",
	do_warn: "Avisar",
	do_limit: "Limitar",
	do_pause: "Pausar",
	do_hide: "Ocultar",
	do_clear: "Retirar a medida",
	kitchen_warn: "Recebe um aviso. Pode continuar a aceitar encomendas.",
	kitchen_limit: "Aceitam metade das encomendas de cada vez.",
	kitchen_pause: "Não pode aceitar encomendas.",
	kitchen_hide: "Os clientes não encontram o restaurante.",
	kitchen_clear: "A medida termina. Durante 7 dias a pontuação não ativa outra.",
	courier_warn: "Recebe um aviso. Pode continuar a fazer entregas.",
	courier_limit: "Recebe uma entrega de cada vez.",
	courier_pause: "Termina as entregas atuais. Depois acaba o turno.",
	courier_clear: "A medida termina. Durante 7 dias a pontuação não ativa outra.",
	closed_closed: "fora do horário",
	closed_closing: "fechado neste dia",
	closed_special: "horário especial",
	closed_holiday: "feriado",
	closed_paused: "em pausa",
	closed_off: "agora sem entregas",
	closed_not_approved: "à espera de aprovação"
};
// src/core/texts/desk-words/say.ts
var sayWith = (words) => {
	const find = (kind, word) => words.find(`${kind}_${word}`);
	const say = (kind, word) => find(kind, word) ?? words.find(word) ?? word.replaceAll("_", " ");
	return Object.assign(say, { find });
};
// src/core/texts/desk-words/index.ts
var say = sayWith(speak({
	de,
	en,
	es,
	fr,
	pt
}));
// src/desk/parts/clock.ts
var useNow = (every_ms = 15e3, act) => {
	const at = useSignal(now());
	y$2(() => {
		const timer = setInterval(() => {
			if (document.hidden) return;
			at.value = now();
			act?.();
		}, every_ms);
		return () => clearInterval(timer);
	}, [every_ms]);
	return at.value;
};
var minutesSince = (at, to = now()) => Math.floor((to - Date.parse(at)) / 6e4);
// src/desk/parts/table.tsx
var widthOf = ({ width = 1 }) => typeof width === "number" ? `minmax(0, ${width}fr)` : width;
var Table = ({ label, columns, keyOf, href, rows }) => {
	return a("table", {
		class: "table",
		"aria-label": label,
		onKeyDown: step,
		style: { "--columns": columns.map(widthOf).join(" ") },
		children: [a("thead", { children: a("tr", { children: columns.map(({ text, number, acts }) => a("th", {
			scope: "col",
			class: number ? "number" : void 0,
			children: acts ? a("span", {
				class: "heard",
				children: text
			}) : text
		}, text)) }) }), a("tbody", { children: rows.map((row) => a("tr", { children: columns.map((column, at) => a("td", {
			"data-name": column.acts || at === 0 ? void 0 : column.text,
			class: column.acts ? "acts" : column.number ? "number" : void 0,
			children: at === 0 && href?.(row) ? a("a", {
				href: href(row),
				children: column.show(row)
			}) : column.show(row)
		}, column.text)) }, keyOf(row))) })]
	});
};
var step = (event) => {
	const by = {
		ArrowDown: 1,
		ArrowUp: -1
	}[event.key];
	const { target } = event;
	if (!by || !(target instanceof HTMLElement) || !target.matches("a, button")) return;
	const row = target.closest("tr, li");
	const next = by > 0 ? row?.nextElementSibling : row?.previousElementSibling;
	const place = [...row?.querySelectorAll("a, button") ?? []].indexOf(target);
	const there = next?.querySelectorAll("a, button") ?? [];
	(there[place] ?? there[0])?.focus();
	event.preventDefault();
};
// src/desk/parts/listed.tsx
var Listed = ({ of, empty, children }) => {
	const { all, problem, hasMore } = of;
	const retry = a(Button, {
		onPress: () => of.again(),
		children: shared("try_again")
	});
	if (all === void 0) return problem ? a(Empty, {
		icon: "alert",
		title: problem,
		action: retry
	}) : a(Skeleton, { rows: 8 });
	if (all.length === 0 && !problem) {
		const { icon, title, text, action } = empty;
		return a(Empty, {
			icon,
			title,
			action,
			children: text
		});
	}
	return a($, { children: [
		children(all),
		problem && a("p", {
			class: "side problem",
			role: "alert",
			children: [a("span", {
				class: "grow",
				children: problem
			}), retry]
		}),
		hasMore && !problem && a(More, { onPress: () => of.more() }, all.length)
	] });
};
var Tabled = (props) => {
	const { of, empty, where, ...table } = props;
	return a(Listed, {
		of,
		empty,
		children: (rows) => {
			const shown = where ? rows.filter(where) : rows;
			if (shown.length > 0 || of.hasMore) return a(Table, {
				...table,
				rows: shown
			});
			return a(Empty, {
				icon: empty.icon,
				title: empty.title
			});
		}
	});
};
var More = ({ onPress }) => {
	const end = _$1(null);
	y$2(() => {
		if (!end.current) return;
		const watch = new IntersectionObserver(([seen]) => seen?.isIntersecting && onPress(), { rootMargin: "600px" });
		watch.observe(end.current);
		return () => watch.disconnect();
	}, []);
	return a("div", {
		ref: end,
		class: "more",
		children: a(Button, {
			onPress,
			children: t("more")
		})
	});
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
		missed();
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
// src/desk/parts/live.ts
var TYPES$1 = [
	"order.*",
	"delivery.*",
	"offer.*",
	"payment.*",
	"refund.*",
	"claim.*",
	"fraud.*",
	"courier.*",
	"restaurant.*",
	"account.*",
	"mark.*",
	"role.*",
	"coupon.put",
	"payout.*",
	"city.terms_changed"
];
var REST_MS$1 = 3e3;
var listeners = new Set();
var followCity = (signal) => follow("GET /v1/events/stream", {
	query: { types: TYPES$1.join() },
	signal
}, {
	onEvent: (event) => {
		for (const { wants, look } of listeners) if (wants(event)) look();
	},
	onOpen: () => {
		for (const { look } of listeners) look();
	}
});
var seldom = (act, rest = REST_MS$1) => {
	let timer;
	let isWanted = false;
	const go = () => {
		if (timer !== void 0) {
			isWanted = true;
			return;
		}
		isWanted = false;
		act();
		timer = setTimeout(() => {
			timer = void 0;
			if (isWanted) go();
		}, rest);
	};
	return {
		go,
		stop: () => clearTimeout(timer)
	};
};
var useTold = (about, look) => {
	const { types = [""], id } = about;
	y$2(() => {
		const { go, stop } = seldom(look);
		const wants = ({ type, subject, data }) => types.some((beginning) => type.startsWith(beginning)) && (id === void 0 || subject === id || Object.values(data ?? {}).includes(id));
		const listener = {
			wants,
			look: go
		};
		listeners.add(listener);
		return () => {
			stop();
			listeners.delete(listener);
		};
	}, [types.join(), id]);
};
// src/desk/parts/said.ts
var said = (error) => {
	const { text } = explain(error);
	if (!(error instanceof CallError && error.failure.kind === "refused")) return text;
	const rules = (error.failure.problem.errors ?? []).map(({ pointer, detail }) => {
		return [pointer.split("/").filter((part) => !/^\d*$/.test(part)).at(-1)?.replaceAll("_", " "), detail].filter(Boolean).join(" ");
	});
	return rules.length > 0 ? rules.join("; ") : text;
};
// src/desk/parts/rows.ts
var EMPTY_PAGES = 20;
var Rows = class {
	#ask;
	#all = y$1();
	#problem = y$1();
	#hasMore = y$1(false);
	#isLoading = y$1(false);
	#cursor;
	#turn = 0;
	constructor(ask) {
		this.#ask = ask;
	}
	get all() {
		return this.#all.value;
	}
	get problem() {
		return this.#problem.value;
	}
	get hasMore() {
		return this.#hasMore.value;
	}
	get isLoading() {
		return this.#isLoading;
	}
	async again() {
		const turn = ++this.#turn;
		const wanted = this.#all.peek()?.length ?? 0;
		this.#cursor = void 0;
		await this.#read(turn, [], wanted);
	}
	async more() {
		if (this.#isLoading.peek()) return;
		const all = this.#all.peek() ?? [];
		await this.#read(++this.#turn, all, all.length + 1);
	}
	async #read(turn, before, wanted) {
		this.#isLoading.value = true;
		this.#problem.value = void 0;
		try {
			let all = before;
			for (let page = 0;; page++) {
				const { data, next_cursor: next, has_more: hasMore } = await this.#ask(this.#cursor);
				if (turn !== this.#turn) return;
				all = [...all, ...data];
				this.#cursor = next ?? void 0;
				const isOver = !hasMore || this.#cursor === void 0;
				if (!isOver && all.length < Math.max(wanted, 1) && page < EMPTY_PAGES) continue;
				this.#all.value = all;
				this.#hasMore.value = !isOver;
				return;
			}
		} catch (error) {
			if (turn === this.#turn) this.#problem.value = said(error);
		} finally {
			if (turn === this.#turn) this.#isLoading.value = false;
		}
	}
};
var useRows = (name, ask) => {
	const rows = A$1(() => new Rows(ask), [name]);
	y$2(() => void rows.again(), [rows]);
	return rows;
};
// src/core/refunds.ts
var refundsOfReceipt = ({ refunds = [], payments = [] }) => refunds.filter(({ state, payment_id: id }) => state !== "failed" && !payments.some((one) => one.tip_for && one.payment_id === id));
// src/desk/order/worth.ts
var TAKEN$1 = [
	"capturing",
	"captured",
	"cash_collected"
];
var refundable = (order) => {
	const { receipt, bill, payment_state: state } = order;
	const { currency, amount: total } = bill?.customer_pays ?? receipt.total;
	const left = refundsOfReceipt(order).reduce((rest, refund) => rest - refund.amount.amount, total);
	return {
		currency,
		amount: TAKEN$1.includes(state) ? Math.max(left, 0) : 0
	};
};
var feesLeft = (order) => {
	const { receipt, bill } = order;
	const all = receipt.lines.map(({ quantity }, line) => ({
		line,
		quantity
	}));
	const paid = Math.min(bill?.customer_pays.amount ?? 0, receipt.total.amount - receipt.tip.amount);
	const gone = refundsOfReceipt(order).reduce((sum, { fees }) => sum + (fees?.amount ?? 0), 0);
	const most = refundable(order);
	return {
		...most,
		amount: Math.min(paid - worthOf(receipt, all).amount - gone, most.amount)
	};
};
var tipsLeft = (order) => {
	const { receipt, payments = [], refunds = [] } = order;
	return payments.flatMap(({ payment_id: id, state, amount, tip_for: isLater }) => {
		const given = isLater ? amount : receipt.tip;
		const left = refunds.filter((one) => one.payment_id === id && one.state !== "failed").reduce((rest, { tip }) => rest - (tip?.amount ?? 0), given.amount);
		return order.state === "completed" && TAKEN$1.includes(state) && left > 0 ? [{
			id,
			left: {
				...given,
				amount: left
			}
		}] : [];
	});
};
var worthOf = (receipt, lines) => {
	const isOnTop = receipt.tax_added.amount > 0;
	const parts = lines.map(({ line, quantity }) => {
		const of = receipt.lines[line];
		if (!of) return 0;
		const whole = of.total.amount - of.discount.amount + (isOnTop ? of.tax.amount : 0);
		return Math.floor(whole * quantity / of.quantity);
	});
	return {
		currency: receipt.total.currency,
		amount: parts.reduce((sum, part) => sum + part, 0)
	};
};
var ENDED = [
	"completed",
	"rejected",
	"expired",
	"cancelled",
	"no_show"
];
var isOver = ({ state }) => ENDED.includes(state);
var isLate$1 = (order, now) => {
	const { state, fulfilment, promised } = order;
	const waitsAtCounter = fulfilment === "pickup" && state === "ready";
	return !isOver(order) && state !== "pending" && !waitsAtCounter && now > Date.parse(promised.to);
};
// src/desk/order/orders.tsx
var UNDER_WAY = [
	"placed",
	"accepted",
	"preparing",
	"ready",
	"handed_off"
];
var OrderState = ({ of }) => {
	const late = isLate$1(of, now());
	const isStuck = of.delivery_state === "failed";
	return a("span", {
		class: "side wrap tight",
		children: [a(Badge, {
			kind: late || isStuck ? "bad" : isOver(of) ? "plain" : "good",
			children: isStuck ? say("delivery", "failed") : say("order", of.state)
		}), late && a(Badge, {
			kind: "bad",
			children: ["+", minutes(minutesSince(of.promised.to))]
		})]
	});
};
var COLUMNS = () => [
	{
		text: t("number"),
		width: "4.5rem",
		show: ({ number }) => a("span", {
			class: "number",
			children: number
		})
	},
	{
		text: t("state"),
		width: 1.6,
		show: (order) => a(OrderState, { of: order })
	},
	{
		text: t("restaurant"),
		width: 1.8,
		show: (order) => a("bdi", { children: order.restaurant_name })
	},
	{
		text: t("placed"),
		width: 1.2,
		show: ({ placed_at: at }) => `${day(at)}, ${time(at)}`
	},
	{
		text: t("promised"),
		width: 1,
		show: ({ promised }) => span(promised.from, promised.to)
	},
	{
		text: t("total"),
		width: "6rem",
		number: true,
		show: ({ receipt }) => money(receipt.total)
	}
];
var table = () => ({
	label: t("orders"),
	columns: COLUMNS(),
	keyOf: ({ order_id }) => order_id,
	href: ({ order_id }) => pageOf(order_id)
});
var OrderTable = ({ rows }) => a(Table, {
	...table(),
	rows
});
var OrdersOf = (query) => {
	const rows = useRows(JSON.stringify(query), (cursor) => call("GET /v1/admin/orders", { query: {
		...query,
		cursor,
		limit: 20
	} }));
	const columns = COLUMNS().filter(({ text }) => !query.restaurant_id || text !== t("restaurant"));
	return a(Tabled, {
		...table(),
		columns,
		of: rows,
		empty: {
			icon: "bag",
			title: t("no_orders")
		}
	});
};
var Orders = ({ query }) => {
	const only = query.get("only") ?? "open";
	const date = useText(query.get("date") ?? "");
	const rows = useRows(`${only}${date.value}`, (cursor) => {
		const page = {
			cursor,
			limit: 100,
			date: date.value || void 0
		};
		const which = {
			open: { state: UNDER_WAY },
			late: { state: UNDER_WAY },
			unanswered: { unanswered: true },
			all: {}
		}[only];
		return call("GET /v1/admin/orders", { query: {
			...page,
			...which
		} });
	});
	useTold({ types: ["order."] }, () => rows.again());
	const options = [
		"open",
		"late",
		"unanswered",
		"all"
	].map((value) => ({
		value,
		text: t(`only_${value}`)
	}));
	return a("div", {
		class: "stack",
		children: [a("div", {
			class: "side wrap filters",
			children: [a(OneOf, {
				chips: true,
				bare: true,
				label: t("which"),
				options,
				value: only,
				onChange: (value) => pages.go(pages.to("orders", {}, { only: value }), "replace")
			}), a(Field, {
				bare: true,
				label: t("day"),
				type: "date",
				value: date
			})]
		}), a(Tabled, {
			...table(),
			of: rows,
			where: only === "late" ? (order) => isLate$1(order, now()) : void 0,
			empty: {
				icon: "receipt",
				title: t("no_orders")
			}
		})]
	});
};
// src/desk/parts/short.ts
var shortOf = (id) => id.slice(-4).toUpperCase();
// src/desk/people/restaurants.ts
var FRESH_MS$1 = 6e5;
var kept = () => contentOf("restaurants");
var readAll = async () => {
	const all = [];
	for (let cursor;;) {
		const { data, next_cursor: next } = await call("GET /v1/admin/restaurants", { query: {
			limit: 100,
			cursor
		} });
		all.push(...data);
		if (!next) return all.sort((one, other) => one.name.localeCompare(other.name));
		cursor = next;
	}
};
var restaurants = async (fresh) => {
	const content = kept();
	const isOld = content.at === void 0 || now() - content.at > FRESH_MS$1;
	if (fresh || isOld) await content.load(async () => ({
		value: await readAll(),
		status: 200,
		replayed: false
	}));
	if (content.value === void 0) throw content.error;
	return content.value;
};
var restaurant = (id) => kept().value?.find(({ restaurant_id }) => restaurant_id === id);
var useRestaurants = () => y$2(() => void restaurants().catch(() => void 0), []);
var nameOf$1 = (id) => restaurant(id)?.name ?? `${say("kind", id.startsWith("cou_") ? "courier" : "restaurant")} ${shortOf(id)}`;
var plain = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
var like = (name, words) => plain(words).split(/\s+/).every((word) => plain(name).includes(word));
// src/desk/find/found.tsx
var idOf = async (id) => {
	if (!id.startsWith("pay_")) return pageOf(id);
	const { ours } = await call("GET /v1/admin/payments/{id}", { path: { id } });
	return pageOf(ours.order_id);
};
var look = async (text) => {
	const { id, number, person } = wanted(text);
	const page = id && await idOf(id);
	if (page) return page;
	const [orders, people, kitchens] = await Promise.all([
		number ? call("GET /v1/admin/orders", { query: {
			number,
			limit: 50
		} }) : void 0,
		person ? call("GET /v1/admin/accounts", { query: {
			q: person,
			limit: 50
		} }) : void 0,
		person ? restaurants().then((all) => all.filter(({ name }) => like(name, person))) : []
	]);
	const hits = {
		orders: orders?.data ?? [],
		people: people?.accounts ?? [],
		restaurants: kitchens
	};
	const ids = [
		...hits.orders.map(({ order_id }) => order_id),
		...hits.people.map(({ account_id }) => account_id),
		...hits.restaurants.map(({ restaurant_id }) => restaurant_id)
	];
	return ids.length === 1 && ids[0] && pageOf(ids[0]) || hits;
};
var Found = ({ text }) => {
	const hits = useSignal(void 0);
	const problem = useSignal(void 0);
	const find = async () => {
		problem.value = void 0;
		try {
			const found = await look(text);
			if (typeof found === "string") pages.go(found, "replace");
			else hits.value = found;
		} catch (error) {
			problem.value = said(error);
		}
	};
	y$2(() => void find(), []);
	if (problem.value) {
		const retry = a(Button, {
			onPress: find,
			children: shared("try_again")
		});
		return a(Empty, {
			icon: "alert",
			title: problem.value,
			action: retry
		});
	}
	return hits.value ? a(All, {
		of: hits.value,
		text
	}) : a(Skeleton, {});
};
var All = ({ of, text }) => {
	const { orders, people, restaurants: kitchens } = of;
	if (orders.length + people.length + kitchens.length === 0) return a(Empty, {
		icon: "search",
		title: t("nothing_found", { text }),
		children: t("find_help")
	});
	return a("div", {
		class: "stack parts",
		children: [
			orders.length > 0 && a("section", {
				class: "stack",
				children: [a("h2", { children: t("orders") }), a(OrderTable, { rows: orders })]
			}),
			people.length > 0 && a("section", {
				class: "stack",
				children: [a("h2", { children: t("people") }), a(Rows$1, { children: people.map(({ account_id: id, name, created_at: since }) => a(Row, {
					href: pageOf(id),
					title: a("bdi", { children: name }),
					detail: t("since", { date: date(since) })
				}, id)) })]
			}),
			kitchens.length > 0 && a("section", {
				class: "stack",
				children: [a("h2", { children: t("restaurants") }), a(Rows$1, { children: kitchens.map(({ restaurant_id: id, name, address }) => a(Row, {
					href: pageOf(id),
					title: a("bdi", { children: name }),
					detail: address
				}, id)) })]
			})
		]
	});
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
var EARTH_M = 40075017;
var spotOf = ({ lat, lng }) => {
	const sine = Math.sin(lat * Math.PI / 180);
	return [(lng + 180) / 360, .5 - Math.log((1 + sine) / (1 - sine)) / (4 * Math.PI)];
};
var placeOf$1 = ([x, y]) => {
	return {
		lat: Math.atan(Math.sinh((.5 - y) * 2 * Math.PI)) * 180 / Math.PI,
		lng: x * 360 - 180
	};
};
var metresPerPixel = (y, zoom) => {
	const { lat } = placeOf$1([0, y]);
	return EARTH_M * Math.cos(lat * Math.PI / 180) / (256 * 2 ** zoom);
};
var metresBetween = (a, b) => {
	const [from, to] = [spotOf(a), spotOf(b)];
	const metres = metresPerPixel((from[1] + to[1]) / 2, 0) * 256;
	return Math.hypot(from[0] - to[0], from[1] - to[1]) * metres;
};
var scaleOf$1 = (y, zoom, widest = 110) => {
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
var isIn = ({ lat, lng }, corners) => {
	let isInside = false;
	for (const [at, a] of corners.entries()) {
		const b = corners.at(at - 1) ?? a;
		if (a.lat > lat !== b.lat > lat && lng < (b.lng - a.lng) * (lat - a.lat) / (b.lat - a.lat) + a.lng) isInside = !isInside;
	}
	return isInside;
};
// src/map/gestures.ts
var STEP = 80;
var KEYS = {
	ArrowLeft: [STEP, 0],
	ArrowRight: [-80, 0],
	ArrowUp: [0, STEP],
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
			onMove?.(placeOf$1([this.#x, this.#y]));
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
		return placeOf$1([this.#x + (x - this.#width / 2) / world, this.#y + (y - this.#height / 2) / world]);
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
		const { metres, width: line } = scaleOf$1(this.#y, this.#zoom);
		this.#onScale(metres, line);
	}
	#rule(context, width, height) {
		const step = scaleOf$1(this.#y, this.#zoom).metres / metresPerPixel(this.#y, this.#zoom);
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
var ROOM = {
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
			...ROOM,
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
// src/desk/now/overview.ts
var overview = () => contentOf("overview");
var readOverview = () => answer("GET /v1/admin/overview");
var couriers = () => contentOf("couriers");
var readCouriers = () => answer("GET /v1/admin/couriers", { query: { all: true } });
var load = () => overview().load(readOverview);
// src/desk/parts/choose.tsx
var Choose = ({ label, value, options }) => {
	const id = j$1();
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
				value: value.value ?? "",
				onChange: ({ currentTarget }) => {
					value.value = currentTarget.value;
				},
				children: [value.value === void 0 && a("option", {
					value: "",
					children: t("choose")
				}), options.map((option) => a("option", {
					value: option.value,
					children: option.text
				}, option.value))]
			})
		})]
	});
};
// src/desk/parts/over.ts
var over = y$1(null);
var openOver = (sheet) => {
	over.value = sheet;
};
var closeOver = () => {
	over.value = null;
};
// src/desk/parts/deed.tsx
var Deed = ({ title, what, act, bad, done, onDo, waits, children }) => {
	const problem = useSignal();
	const isBusy = useSignal(false);
	const key = _$1(drawKey());
	const submit = async (event) => {
		event.preventDefault();
		if (isBusy.value || waits) return;
		isBusy.value = true;
		problem.value = void 0;
		try {
			const more = await onDo(key.current);
			closeOver();
			toast({
				text: typeof more === "string" ? more : done,
				kind: "good"
			});
		} catch (error) {
			if (!(error instanceof CallError && error.failure.kind === "unknown")) key.current = drawKey();
			problem.value = said(error);
		} finally {
			isBusy.value = false;
		}
	};
	return a(Sheet, {
		title,
		onClose: closeOver,
		children: a("form", {
			class: "stack deed",
			onSubmit: submit,
			children: [
				what && a("div", {
					class: bad ? "what bad" : "what",
					children: what
				}),
				children,
				problem.value && a("p", {
					class: "problem",
					role: "alert",
					children: problem.value
				}),
				a("div", {
					class: "side",
					children: [a(Submit, {
						kind: bad ? "bad" : "main",
						busy: isBusy.value,
						disabled: waits,
						children: act
					}), a(Button, {
						kind: "quiet",
						onPress: closeOver,
						children: shared("back")
					})]
				})
			]
		})
	});
};
var Reason = ({ value, hint }) => a(Field, {
	label: t("reason"),
	value,
	lines: 2,
	maxLength: 500,
	hint: hint ?? t("reason_for")
});
// src/desk/order/answer.tsx
var MINUTES = [
	"10",
	"15",
	"20",
	"30",
	"45"
];
var REASONS$1 = [
	"busy",
	"closing_early",
	"out_of_stock",
	"equipment",
	"too_far",
	"other"
];
var NEXT = {
	placed: ["accepted", "rejected"],
	accepted: ["ready"],
	preparing: ["ready"]
};
var AT_COUNTER = ["handed_over", "no_show"];
var nextOf = (state, fulfilment) => state === "ready" && fulfilment === "pickup" ? AT_COUNTER : NEXT[state] ?? [];
var AnswerDeed = (props) => {
	const { orderId, restaurantId, next = nextOf("placed", ""), onDone = load } = props;
	const status = useSignal(next[0]);
	const ready = useSignal("20");
	const reason = useSignal(void 0);
	const answer = async () => {
		const body = { status: status.value ?? "accepted" };
		if (body.status === "accepted") body.ready_in_minutes = Number(ready.value);
		if (body.status === "rejected") body.reason = reason.value;
		await call("PATCH /v1/restaurant/{id}/order/{order_id}/status", {
			path: {
				id: restaurantId,
				order_id: orderId
			},
			body
		});
		await onDone();
	};
	const said = status.value;
	return a(Deed, {
		title: t("answer_title"),
		what: t("answer_what"),
		act: said ? say("kitchen", said) : t("answer"),
		bad: said === "rejected" || said === "no_show",
		done: t("answered"),
		waits: !said || said === "rejected" && !reason.value,
		onDo: answer,
		children: [
			a(OneOf, {
				chips: true,
				bare: true,
				label: t("what_now"),
				value: said,
				options: next.map((value) => ({
					value,
					text: say("kitchen", value)
				})),
				onChange: (value) => {
					status.value = value;
				}
			}),
			said === "accepted" && a(OneOf, {
				chips: true,
				label: t("ready_in"),
				value: ready.value,
				options: MINUTES.map((value) => ({
					value,
					text: minutes(Number(value))
				})),
				onChange: (value) => {
					ready.value = value;
				}
			}),
			said === "rejected" && a(Choose, {
				label: t("reason"),
				value: reason,
				options: REASONS$1.map((value) => ({
					value,
					text: say("reason", value)
				}))
			})
		]
	});
};
// src/desk/order/carrying.tsx
var NEAR = 12;
var MOST_CARRIED = 2;
var candidates = (all, from) => all.filter(({ online, offered, carrying }) => online && !offered && carrying.length < MOST_CARRIED).map((courier) => ({
	courier,
	metres: from && courier.position ? metresBetween(from, courier.position) : void 0
})).sort((a, b) => (a.metres ?? 1e9) - (b.metres ?? 1e9)).slice(0, NEAR);
var OfferDeed = (props) => {
	const { deliveryId: id, from, onDone = load } = props;
	const chosen = useSignal(void 0);
	y$2(() => void couriers().load(readCouriers), []);
	const near = candidates(couriers().value?.data ?? [], restaurant(from)?.position);
	const offer = async () => {
		await call("POST /v1/admin/delivery/{id}/offer", {
			path: { id },
			body: { courier_id: chosen.value ?? "" }
		});
		await onDone();
	};
	return a(Deed, {
		title: t("offer_title"),
		what: t("offer_what"),
		act: t("offer"),
		done: t("offered"),
		waits: !chosen.value,
		onDo: offer,
		children: near.length === 0 ? a(Empty, {
			icon: "bike",
			title: t("nobody_free")
		}) : a(OneOf, {
			label: t("couriers"),
			value: chosen.value,
			options: near.map(({ courier, metres }) => ({
				value: courier.courier_id,
				text: `${say("vehicle", courier.vehicle)} ${shortOf(courier.courier_id)}`,
				detail: courier.carrying.length === 0 ? t("free") : t("carries", { count: courier.carrying.length }),
				end: metres === void 0 ? t("no_position") : distance(metres)
			})),
			onChange: (value) => {
				chosen.value = value;
			}
		})
	});
};
var UnassignDeed = ({ deliveryId: id, onDone = load }) => {
	const reason = useText();
	const take = async () => {
		const body = { reason: reason.value };
		await call("POST /v1/admin/delivery/{id}/unassign", {
			path: { id },
			body
		});
		await onDone();
	};
	return a(Deed, {
		bad: true,
		title: t("unassign_title"),
		what: t("unassign_what"),
		act: t("unassign"),
		done: t("unassigned"),
		waits: !reason.value.trim(),
		onDo: take,
		children: a(Reason, { value: reason })
	});
};
var WAYS = {
	failed: [
		"resumed",
		"returning",
		"returned",
		"disposed",
		"lost"
	],
	returning: [
		"returned",
		"resumed",
		"disposed",
		"lost"
	],
	picked_up: ["lost"],
	at_door: ["delivered", "lost"]
};
var canBeDirected = (state) => (state ?? "") in WAYS;
var DirectDeed = (props) => {
	const { deliveryId: id, state, onDone = load } = props;
	const to = useSignal(void 0);
	const reason = useText();
	const direct = async () => {
		const body = {
			to: to.value ?? "resumed",
			reason: reason.value
		};
		await call("POST /v1/admin/delivery/{id}/direct", {
			path: { id },
			body
		});
		await onDone();
	};
	return a(Deed, {
		title: t("direct_title"),
		what: t("direct_what"),
		act: to.value ? say("to", to.value) : t("decide"),
		bad: to.value === "lost" || to.value === "disposed",
		done: t("decided"),
		waits: !(to.value && reason.value.trim()),
		onDo: direct,
		children: [a(OneOf, {
			label: t("what_now"),
			value: to.value,
			options: (WAYS[state] ?? []).map((way) => ({
				value: way,
				text: say("to", way),
				detail: say("then", way)
			})),
			onChange: (value) => {
				to.value = value;
			}
		}), a(Reason, { value: reason })]
	});
};
// src/desk/rights.ts
var ROLES$1 = [
	"auditor",
	"support",
	"operator"
];
var may = (least) => ROLES$1.indexOf(me.value?.operator ?? "") >= ROLES$1.indexOf(least);
var isOwn = ({ account_id, restaurant_id, courier_id }) => {
	const own = me.value;
	if (!own) return false;
	return own.account_id === account_id || courier_id != null && own.courier_id === courier_id || own.restaurants.some((place) => place.restaurant_id === restaurant_id);
};
var mayJudge = (least, concerned) => may(least) && !isOwn(concerned);
// src/desk/now/needs.tsx
var placeOf = ({ kind, order_id, case_id, claim_id }) => {
	if (kind === "failed_notice") return pages.to("queue", { part: "messages" });
	if (case_id) return pages.to("queue", { part: "fraud" });
	if (claim_id) return pages.to("queue", { part: "complaints" });
	return pageOf(order_id ?? "") ?? pages.to("orders");
};
var Needs = ({ needs, at }) => a("section", {
	class: "needs",
	"aria-labelledby": "needs",
	children: [a("h2", {
		id: "needs",
		children: t("needs_you")
	}), needs.length === 0 ? a(Empty, {
		icon: "check",
		title: t("all_well"),
		children: t("all_well_more")
	}) : a("ul", {
		class: "rows card",
		onKeyDown: step,
		children: needs.map((need) => a(One, {
			need,
			at
		}, `${need.kind}${need.order_id}${need.notice_id}`))
	})]
});
var URGENT = [
	"delivery_failed",
	"pin_locked",
	"courier_missing",
	"kitchen_silent",
	"order_late"
];
var One = ({ need, at }) => {
	const { kind, number, restaurant_name: kitchen, detail, since, title } = need;
	const passed = minutesSince(since, at);
	const isUrgent = URGENT.includes(kind);
	const more = detail && say("fail", detail);
	return a("li", {
		class: "need",
		children: [
			a("span", { children: [a("a", {
				class: "title",
				href: placeOf(need),
				children: say.find("need", kind) ?? title
			}), a("span", {
				class: "soft small detail",
				children: [
					number && a("b", {
						class: "number",
						children: number
					}),
					" ",
					kitchen && a("bdi", { children: kitchen }),
					" ",
					more && a("span", { children: [
						"(",
						more,
						")"
					] })
				]
			})] }),
			a(Badge, {
				kind: isUrgent ? "bad" : "warm",
				children: a("time", {
					class: "number",
					dateTime: since,
					children: passed < 100 ? minutes(passed) : t("hours", { count: Math.round(passed / 60) })
				})
			}),
			a(Act, { need })
		]
	});
};
var Act = ({ need }) => {
	const { kind, order_id, delivery_id, restaurant_id, notice_id } = need;
	const look = a(ButtonLink, {
		href: placeOf(need),
		label: `${t("look")}: ${need.number ?? ""}`,
		children: t("look")
	});
	if (!may("support")) return look;
	const button = (text, sheet) => a(Button, {
		label: `${text}: ${need.number ?? ""}`,
		onPress: () => openOver(sheet),
		children: text
	});
	if (kind === "courier_missing" && delivery_id && restaurant_id) return button(t("find_courier"), a(OfferDeed, {
		deliveryId: delivery_id,
		from: restaurant_id
	}));
	if (kind === "delivery_failed" && delivery_id) return button(t("decide"), a(DirectDeed, {
		deliveryId: delivery_id,
		state: "failed"
	}));
	if (kind === "pin_locked" && delivery_id) return button(t("decide"), a(DirectDeed, {
		deliveryId: delivery_id,
		state: "at_door"
	}));
	if (kind === "kitchen_silent" && order_id && restaurant_id) {
		const sheet = a(AnswerDeed, {
			orderId: order_id,
			restaurantId: restaurant_id
		});
		return button(t("answer_short"), sheet);
	}
	if (kind === "failed_notice" && notice_id) return a(Button, {
		onPress: () => sendAgain(notice_id),
		children: t("send_again")
	});
	return look;
};
var sendAgain = async (id) => {
	try {
		await call("POST /v1/admin/notices/{id}/retry", { path: { id } });
		toast({
			text: t("sent_again"),
			kind: "good"
		});
		await load();
	} catch (error) {
		toast({
			text: said(error),
			kind: "bad"
		});
	}
};
// src/desk/now/city-view.tsx
var SIGNS$1 = {
	courier_missing: "bike",
	kitchen_silent: "pot",
	order_late: "clock",
	pin_locked: "lock"
};
var OLD_MS = 6e5;
var POSITIONS_MS = 8e3;
var courierPin = (courier) => {
	const { courier_id: id, position, online, carrying, offered, vehicle, age_ms: age } = courier;
	if (!(online && position) || (age ?? 0) > OLD_MS) return [];
	const isFree = carrying.length === 0 && !offered;
	const load = isFree ? t("free") : t("carries", { count: carrying.length });
	return [{
		name: id,
		at: position,
		label: `${say("vehicle", vehicle)}, ${load}`,
		kind: isFree ? "dot free" : "dot",
		inList: true,
		onPress: () => pages.go(pageOf(id) ?? "")
	}];
};
var placeIn = (need, couriers) => couriers.find(({ courier_id: id }) => id === need.courier_id)?.position ?? restaurant(need.restaurant_id)?.position;
var CityView = ({ needs }) => {
	const riders = useContent("couriers", readCouriers);
	const couriers = riders.value?.data ?? [];
	useRestaurants();
	useNow(POSITIONS_MS, () => riders.load(readCouriers));
	const first = _$1([]);
	const late = needs.flatMap((need) => {
		const at = need.order_id ? placeIn(need, couriers) : void 0;
		if (!at || !(need.kind in SIGNS$1 || need.kind === "delivery_failed")) return [];
		const what = say.find("need", need.kind) ?? need.title;
		return [{
			name: need.order_id ?? "",
			at,
			label: `${need.number}: ${what}`,
			icon: SIGNS$1[need.kind] ?? "alert",
			kind: "bad",
			inList: true,
			onPress: () => pages.go(placeOf(need))
		}];
	});
	const pins = [...couriers.flatMap(courierPin), ...late];
	if (first.current.length < 2) first.current = pins.map(({ at }) => at);
	const centre = city().value?.centre;
	const fit = first.current.length > 0 ? first.current : centre ? [centre] : [];
	return a(MapView, {
		label: t("map_of_city"),
		pins,
		fit,
		children: a("p", {
			class: "legend",
			children: [a("span", {
				class: "free",
				children: t("free")
			}), a("span", { children: t("carrying") })]
		})
	});
};
// src/desk/now/now.tsx
var TYPES = [
	"order.",
	"delivery.",
	"claim.",
	"fraud.",
	"courier.",
	"payment."
];
var LOOK_MS = 15e3;
var Now = () => {
	const seen = useContent("overview", readOverview);
	const load = () => seen.load(readOverview);
	useTold({ types: TYPES }, load);
	const at = useNow(LOOK_MS, load);
	const problem = seen.error === void 0 ? void 0 : explain(seen.error).text;
	return a(Loaded, {
		value: seen.value,
		at: seen.at,
		problem,
		onRetry: load,
		children: (overview) => a(NowView, {
			of: overview,
			at
		})
	});
};
var NowView = ({ of: { counts, needs }, at }) => {
	const hasTime = useSignal(false);
	y$2(() => {
		const show = () => {
			hasTime.value = true;
		};
		const frame = requestAnimationFrame(() => setTimeout(show));
		return () => cancelAnimationFrame(frame);
	}, []);
	return a("div", {
		class: "now",
		children: [
			a(Strip, { of: counts }),
			hasTime.value ? a(CityView, { needs }) : a("div", { class: "map" }),
			a(Needs, {
				needs,
				at
			})
		]
	});
};
var Strip = ({ of }) => {
	return a("ul", {
		class: "strip",
		children: [
			[
				of.open_orders,
				t("under_way", { count: of.open_orders }),
				pages.to("orders")
			],
			[
				of.late_orders,
				t("late"),
				pages.to("orders", {}, { only: "late" }),
				of.late_orders > 0
			],
			[
				of.couriers_online,
				t("couriers_free", {
					count: of.couriers_online,
					free: of.couriers_free
				}),
				pages.to("list", { part: "couriers" }),
				of.couriers_free === 0 && of.couriers_online > 0
			],
			[
				of.restaurants_open,
				t("kitchens_open", { count: of.restaurants_open }),
				pages.to("list", { part: "restaurants" })
			]
		].map(([count, text, href, isBad]) => a("li", { children: a("a", {
			href,
			class: isBad ? "bad" : void 0,
			children: [
				a("b", {
					class: "number",
					children: count
				}),
				" ",
				text
			]
		}) }, href))
	});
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
// src/desk/parts/later.tsx
var script = y$1(void 0);
var isLost = y$1(false);
var loadLater = async () => {
	isLost.value = false;
	try {
		script.value = await __vitePreload(() => import("./desk-later.js"), __vite__mapDeps([0]));
	} catch {
		isLost.value = true;
	}
};
var Later = ({ page, ...props }) => {
	y$2(() => {
		if (!script.peek()) loadLater();
	}, []);
	if (script.value) return k$2(script.value[page], props);
	if (!isLost.value) return a(Skeleton, { rows: 6 });
	const retry = a(Button, {
		onPress: loadLater,
		children: shared("try_again")
	});
	return a(Empty, {
		icon: "alert",
		title: problem("no_node"),
		action: retry
	});
};
// src/desk/order/fault.tsx
var FAULTS = [
	"restaurant",
	"courier",
	"platform",
	"customer"
];
var useFault = () => useSignal(void 0);
var FaultChoice = ({ value }) => a(OneOf, {
	chips: true,
	label: t("fault"),
	value: value.value,
	options: FAULTS.map((fault) => ({
		value: fault,
		text: say("fault", fault)
	})),
	onChange: (fault) => {
		value.value = fault;
	}
});
// src/desk/order/cancel.tsx
var REASONS = [
	"customer_changed_mind",
	"wrong_address",
	"too_slow",
	"out_of_stock",
	"restaurant_closed",
	"no_courier",
	"undeliverable",
	"duplicate",
	"fraud",
	"operator"
];
var OPEN = [
	"pending",
	"placed",
	"accepted",
	"preparing",
	"ready"
];
var canBeCancelled = ({ state }) => OPEN.includes(state);
var CancelDeed = ({ order, onDone }) => {
	const { order_id: id, number } = order;
	const reason = useSignal(void 0);
	const fault = useFault();
	const bill = useSignal(void 0);
	const ask = (dry_run) => {
		const body = {
			reason: reason.value ?? "operator",
			fault: fault.value
		};
		return call("POST /v1/admin/order/{id}/cancel", {
			path: { id },
			query: { dry_run },
			body
		});
	};
	const [why, who] = [reason.value, fault.value];
	y$2(() => {
		if (!why) return;
		let isOld = false;
		ask(true).then((answer) => answer, said).then((answer) => {
			if (!isOld) bill.value = answer;
		});
		return () => {
			isOld = true;
		};
	}, [why, who]);
	return a(Deed, {
		bad: true,
		title: t("cancel_of", { number }),
		act: t("cancel_order"),
		done: t("cancelled"),
		what: a(Cost, { of: bill.value }),
		waits: !(why && typeof bill.value === "object"),
		onDo: async () => {
			await ask(false);
			await onDone();
		},
		children: [a(Choose, {
			label: t("reason"),
			value: reason,
			options: REASONS.map((one) => ({
				value: one,
				text: say("reason", one)
			}))
		}), a(FaultChoice, { value: fault })]
	});
};
var Cost = ({ of }) => {
	if (of === void 0) return a("p", { children: t("cancel_what") });
	if (typeof of === "string") return a("p", {
		class: "problem",
		children: of
	});
	const { customer_pays: pays, restaurant_paid, courier_paid, callout, fault } = of;
	return a("ul", { children: [
		a("li", { children: pays.amount > 0 ? t("customer_pays", { amount: money(pays) }) : t("customer_free") }),
		a("li", { children: t(restaurant_paid ? "kitchen_paid" : "kitchen_unpaid") }),
		courier_paid && a("li", { children: t("courier_paid") }),
		callout.amount > 0 && a("li", { children: t("callout", { amount: money(callout) }) }),
		fault && a("li", { children: t("borne_by", { who: say("fault", fault) }) })
	] });
};
// src/desk/parts/amount.tsx
var Amount = (field) => a(Field, {
	...field,
	inputMode: "decimal",
	maxLength: 14,
	autocomplete: "off"
});
var textOfAmount = ({ amount, currency }) => {
	const decimals = decimalsOf(currency);
	return (amount / 10 ** decimals).toFixed(decimals);
};
// src/desk/parts/photo.tsx
var Photo = ({ name, label, read }) => {
	const url = useSignal(void 0);
	y$2(() => {
		let made;
		let isGone = false;
		read().then((picture) => {
			if (isGone) return;
			made = URL.createObjectURL(picture);
			url.value = made;
		}).catch(() => void 0);
		return () => {
			isGone = true;
			if (made) URL.revokeObjectURL(made);
		};
	}, [name]);
	if (!url.value) return null;
	return a("a", {
		href: url.value,
		target: "_blank",
		rel: "noreferrer",
		children: a("img", {
			class: "photo",
			src: url.value,
			alt: label
		})
	});
};
// src/desk/queues/claim.tsx
var isOpen = ({ state }) => state === "open" || state === "contested";
var ClaimCard = ({ claim, onDone }) => {
	const { claim_id, order_id, kind, text, answer, decision, amount, fault, photos } = claim;
	return a("article", {
		class: "card stack",
		children: [
			a("header", {
				class: "side wrap",
				children: [a("h2", {
					class: "grow",
					children: [
						say("claim", kind),
						" · ",
						t("asks_for", { amount: money(claim.asked) })
					]
				}), a(Badge, {
					kind: claim.state === "contested" ? "warm" : "plain",
					children: say("claim_state", claim.state)
				})]
			}),
			text && a("blockquote", { children: a("bdi", { children: text }) }),
			may("support") && photos.length > 0 && a("div", {
				class: "side wrap",
				children: photos.map((hash) => a(Photo, {
					name: hash,
					label: t("photo_of", { number: shortOf(order_id) }),
					read: () => call("GET /v1/images/{hash}", {
						path: { hash },
						query: { width: 640 }
					})
				}, hash))
			}),
			answer && a("p", { children: [
				a("span", {
					class: "soft",
					children: [t("kitchen_says"), ":"]
				}),
				" ",
				a("bdi", { children: answer })
			] }),
			claim.answer_by && isOpen(claim) && a("p", {
				class: "soft small",
				children: t("answer_by", { time: time(claim.answer_by) })
			}),
			amount && fault && a("p", { children: [
				a("b", { children: money(amount) }),
				" · ",
				t("borne_by", { who: say("fault", fault) })
			] }),
			decision && a("p", { children: [
				a("span", {
					class: "soft",
					children: [t("decision"), ":"]
				}),
				" ",
				a("bdi", { children: decision })
			] }),
			a("footer", {
				class: "side wrap",
				children: [isOpen(claim) && mayJudge("support", claim) && a(Button, {
					label: `${t("decide")}: ${shortOf(order_id)}`,
					onPress: () => openOver(a(SettleDeed, {
						claim,
						onDone
					}, claim_id)),
					children: t("decide")
				}), a("a", {
					href: pageOf(order_id),
					children: t("to_order", { number: shortOf(order_id) })
				})]
			})
		]
	});
};
var SettleDeed = ({ claim, onDone }) => {
	const { claim_id: id, asked } = claim;
	const typed = useText(textOfAmount(asked));
	const fault = useFault();
	const reason = useText();
	const amount = amountOf(typed.value, asked.currency);
	const who = fault.value;
	const settle = async (key) => {
		const body = {
			amount: amount?.amount ?? 0,
			fault: who ?? "platform",
			reason: reason.value
		};
		await call("POST /v1/admin/claims/{id}/settle", {
			path: { id },
			body,
			key
		});
		await onDone();
	};
	const isNo = amount?.amount === 0;
	return a(Deed, {
		title: say("claim", claim.kind),
		what: isNo ? t("settle_no") : t("settle_what", { amount: money(asked) }),
		act: amount && !isNo ? t("refund_amount", { amount: money(amount) }) : t("refuse"),
		bad: isNo,
		done: t("decided"),
		waits: !(amount && who && reason.value.trim()),
		onDo: settle,
		children: [
			a(Amount, {
				label: t("amount"),
				value: typed,
				hint: t("zero_refuses")
			}),
			a(FaultChoice, { value: fault }),
			a(Reason, {
				value: reason,
				hint: t("reason_for_all")
			})
		]
	});
};
// src/desk/order/claims.tsx
var Claims = ({ order: { order_id } }) => {
	const name = `claims/${order_id}`;
	const read = () => answer("GET /v1/order/{order_id}/claims", { path: { order_id } });
	const again = () => contentOf(name).load(read);
	useTold({
		types: ["claim."],
		id: order_id
	}, again);
	return a("section", {
		class: "stack",
		children: a(Shown, {
			name,
			read,
			children: (claims) => a($, { children: claims.map((claim) => a(ClaimCard, {
				claim,
				onDone: again
			}, claim.claim_id)) })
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
// src/desk/parts/facts.tsx
var Facts = ({ of }) => a("dl", {
	class: "facts",
	children: of.filter(([, value]) => value !== void 0 && value !== null && value !== false).map(([name, value]) => a("div", { children: [a("dt", { children: name }), a("dd", { children: value })] }, name))
});
// src/desk/order/payment.tsx
var PaymentSheet = ({ id }) => a(Sheet, {
	title: t("payment"),
	onClose: closeOver,
	children: [a(Shown, {
		name: `payment/${id}`,
		read: () => answer("GET /v1/admin/payments/{id}", { path: { id } }),
		children: (found) => a(Sides, { of: found })
	}), may("support") && a(AskAgain, { id })]
});
var Sides = ({ of: { ours, theirs, silence } }) => a($, { children: [
	a("h3", { children: t("ours") }),
	a(Facts, { of: [
		[t("state"), say("payment", ours.state)],
		[t("amount"), money(ours.amount)],
		[t("taken"), money(ours.to_capture)],
		[t("given_back"), money(ours.refunded)],
		[t("id"), a("code", { children: ours.payment_id }, "id")]
	] }),
	a("h3", { children: t("theirs") }),
	theirs.length === 0 && a("p", {
		class: "soft",
		children: silence ?? t("no_gateway")
	}),
	theirs.map((view) => a(Facts, { of: [
		[t("state"), say("payment", view.state)],
		[t("amount"), money(view.amount)],
		[t("taken"), money(view.captured)],
		[t("given_back"), money(view.refunded)],
		[t("disputed"), view.disputed && money(view.disputed)],
		[t("id"), a("code", { children: view.gateway_ref }, "id")]
	] }, view.gateway_ref))
] });
var AskAgain = ({ id }) => {
	const heard = useSignal(void 0);
	y$2(() => {
		heard.value = void 0;
	}, [id]);
	const ask = async () => {
		try {
			const { asked } = await call("POST /v1/admin/payments/{id}/retry", { path: { id } });
			heard.value = asked.length > 0 ? asked.join("; ") : t("nothing_open");
		} catch (error) {
			heard.value = said(error);
		}
	};
	return a("div", {
		class: "side wrap",
		children: [a(Button, {
			onPress: ask,
			children: t("ask_gateway")
		}), a("span", {
			role: "status",
			children: heard.value
		})]
	});
};
// src/desk/order/paid.tsx
var optionsOf = ({ options, note }) => [...options.map(({ title, quantity }) => quantity > 1 ? `${quantity} × ${title}` : title), note].filter(Boolean).join(" · ");
var feesOf = (receipt) => {
	const { discount, delivery_discount: way, coupon, ...fees } = receipt;
	const less = {
		...discount,
		amount: -(discount.amount + way.amount)
	};
	return [
		{
			text: t("delivery_fee"),
			amount: fees.delivery_fee
		},
		{
			text: t("service_fee"),
			amount: fees.service_fee
		},
		{
			text: t("small_fee"),
			amount: fees.small_order_fee
		},
		{
			text: t("bag"),
			amount: fees.bag_fee
		},
		{
			text: t("coupon"),
			amount: coupon ? less : {
				...discount,
				amount: 0
			}
		},
		{
			text: t("tax"),
			amount: fees.tax_added
		},
		{
			text: t("tip"),
			amount: fees.tip
		}
	].filter(({ amount }) => amount.amount !== 0);
};
var Priced = ({ order: { receipt, note } }) => a("section", {
	class: "card stack",
	children: [
		a("h2", { children: t("receipt") }),
		note && a("p", {
			class: "note",
			children: a("bdi", { children: note })
		}),
		a(Receipt, { lines: [
			...receipt.lines.map((line) => ({
				text: a($, { children: [
					line.quantity,
					" × ",
					a("bdi", { children: line.title })
				] }),
				detail: optionsOf(line) || void 0,
				amount: line.total
			})),
			...feesOf(receipt),
			{
				text: t("total"),
				amount: receipt.total,
				total: true
			}
		] })
	]
});
var BAD = [
	"failed",
	"disputed",
	"lost"
];
var Paid = ({ order }) => {
	const { payments = [], refunds = [], payment_state: state } = order;
	return a("section", {
		class: "card stack",
		children: [
			a("h2", { children: t("payment") }),
			payments.length === 0 && a("p", { children: say("payment", state) }),
			a("ul", {
				class: "stack",
				children: [payments.map(({ payment_id: id, amount, state: how, decline, tip_for: tip }) => a("li", {
					class: "side wrap",
					children: [a("span", {
						class: "grow",
						children: [
							a("b", {
								class: "number",
								children: money(amount)
							}),
							" ",
							tip && say("tip", tip),
							" ",
							a(Badge, {
								kind: BAD.includes(how) ? "bad" : "plain",
								children: say("payment", how)
							}),
							decline && a("small", {
								class: "soft",
								children: [" ", say("decline", decline)]
							})
						]
					}), a(Button, {
						kind: "quiet",
						onPress: () => openOver(a(PaymentSheet, { id })),
						children: t("look")
					})]
				}, id)), refunds.map(({ refund_id: id, amount, state: how, fault, tip, made_at: at }) => a("li", { children: [
					a("b", {
						class: "number",
						children: ["−", money(amount)]
					}),
					" ",
					a(Badge, {
						kind: how === "failed" ? "bad" : "good",
						children: say("refund", how)
					}),
					" ",
					a("small", {
						class: "soft",
						children: [
							time(at),
							" ·",
							" ",
							tip?.amount === amount.amount ? t("tip") : t("borne_by", { who: say("fault", fault) })
						]
					})
				] }, id))]
			})
		]
	});
};
// src/ui/stepper.tsx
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
			children: count$1(value)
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
// src/desk/parts/number.ts
var SCALES = {
	percent: {
		by: 1e4,
		digits: 4
	},
	factor: {
		by: 1e4,
		digits: 4
	},
	minutes: {
		by: 6e4,
		digits: 2
	},
	seconds: {
		by: 1e3,
		digits: 0
	},
	metres: {
		by: 1,
		digits: 0
	},
	count: {
		by: 1,
		digits: 0
	}
};
var scaleOf = (unit, currency) => {
	if (unit !== "money") return SCALES[unit];
	const digits = decimalsOf(currency);
	return {
		by: 10 ** digits,
		digits
	};
};
var FIELDS = [
	["money", `base per_100m free_from service service_at_most small_below small_fee bag minimum budget amount
      up_to pin_from callout_fee courier_base courier_per_km claim_limit`],
	["percent", "millionths service_millionths commission_millionths"],
	["percent", "commission_back_millionths courier_loss_millionths tip_limit_millionths"],
	["minutes", "late_cancel_ms no_courier_cancel_ms"],
	["factor", "factor_millionths"],
	["minutes", "quote_ms pay_by_ms accept_ms substitution_ms no_courier_ms claim_answer_ms tip_ms"],
	["seconds", "offer_ms alert_push_ms alert_sms_ms alert_call_ms alert_operators_ms"],
	["metres", "included_m"]
];
var unitOf = (field) => FIELDS.find(([, names]) => names.split(/\s+/).includes(field))?.[0] ?? "count";
var OPTIONAL = "base free_from service_at_most pin_from per_person total budget up_to".split(" ");
var isOptional = (field) => OPTIONAL.includes(field);
var SIGNS = {
	percent: "%",
	factor: "%",
	minutes: "min",
	seconds: "s",
	metres: "m"
};
var ONE = 1e6;
var typedOf = (value, unit, currency) => {
	if (value == null) return "";
	const { by, digits } = scaleOf(unit, currency);
	const number = (unit === "factor" ? value - ONE : value) / by;
	return unit === "money" ? number.toFixed(digits) : `${Number(number.toFixed(digits))}`;
};
var numberOf = (typed, unit, currency) => {
	if (unit === "money") return amountOf(typed, currency)?.amount;
	const text = typed.trim().replace(",", ".");
	const { by, digits } = scaleOf(unit, currency);
	const [, rest = ""] = /^\d{1,9}(?:\.(\d*))?$/.exec(text) ?? [void 0];
	if (!/^\d{1,9}(?:\.\d+)?$/.test(text) || rest.length > digits) return void 0;
	const value = Math.round(Number(text) * by);
	return unit === "factor" ? value + ONE : value;
};
// src/desk/order/refund.tsx
var extrasOf = (order) => [{
	value: "fees",
	text: t("by_fees"),
	left: feesLeft(order),
	what: { fees: true }
}, ...tipsLeft(order).map(({ id, left }) => ({
	value: id,
	text: `${t("tip")} ${money(left)}`,
	left,
	what: { tip: id }
}))].filter(({ left }) => left.amount > 0);
var RefundDeed = ({ order, onDone }) => {
	const { receipt, order_id: id, number } = order;
	const by = useSignal("lines");
	const counts = useSignal({});
	const typed = useText();
	const fault = useFault();
	const reason = useText();
	const extras = extrasOf(order);
	const extra = extras.find(({ value }) => value === by.value);
	const isTip = extra && "tip" in extra.what;
	const most = extra?.left ?? refundable(order);
	const lines = Object.entries(counts.value).filter(([, quantity]) => quantity > 0).map(([line, quantity]) => ({
		line: Number(line),
		quantity
	}));
	const isByLines = by.value === "lines";
	const amount = isByLines ? worthOf(receipt, lines) : amountOf(typed.value, most.currency) ?? {
		...most,
		amount: 0
	};
	const isTooMuch = amount.amount > most.amount;
	const who = isTip ? "customer" : fault.value;
	const give = async (key) => {
		const body = {
			...isByLines ? { lines } : {
				...extra?.what,
				amount: amount.amount
			},
			fault: who ?? "platform",
			reason: reason.value
		};
		await call("POST /v1/admin/order/{id}/refund", {
			path: { id },
			body,
			key
		});
		await onDone();
	};
	return a(Deed, {
		title: t("refund_of", { number }),
		act: amount.amount > 0 ? t("refund_amount", { amount: money(amount) }) : t("refund"),
		done: t("refund_done"),
		waits: amount.amount === 0 || isTooMuch || !who || !reason.value.trim(),
		what: t("refund_what", { most: money(most) }),
		onDo: give,
		children: [
			a(OneOf, {
				chips: true,
				bare: true,
				label: t("refund"),
				value: by.value,
				options: [
					{
						value: "lines",
						text: t("by_lines")
					},
					{
						value: "amount",
						text: t("by_amount")
					},
					...extras
				],
				onChange: (value) => {
					by.value = value;
					const left = extras.find((one) => one.value === value)?.left;
					typed.value = typedOf(left?.amount, "money", most.currency);
				}
			}),
			isByLines ? a(Lines, {
				of: receipt.lines,
				counts
			}) : a(Field, {
				label: t("amount"),
				value: typed,
				inputMode: "decimal"
			}),
			isTooMuch && a("p", {
				class: "problem",
				children: t("at_most", { amount: money(most) })
			}),
			isTip ? a("p", { children: t("tip_back") }) : a(FaultChoice, { value: fault }),
			a(Reason, { value: reason })
		]
	});
};
var Lines = ({ of, counts }) => a("ul", {
	class: "rows",
	children: of.map(({ title, quantity }, at) => a("li", {
		class: "side",
		children: [a("span", {
			class: "grow",
			children: [
				quantity,
				" × ",
				a("bdi", { children: title })
			]
		}), a(Stepper, {
			name: title,
			value: counts.value[at] ?? 0,
			most: quantity,
			onChange: (value) => {
				counts.value = {
					...counts.value,
					[at]: value
				};
			}
		})]
	}, `${at}${title}`))
});
// src/desk/order/timeline.tsx
var textOf = (what) => {
	const [kind = "", word = ""] = what.split(".");
	return say(kind, word);
};
var LATE_MS = 6e4;
var isLate = (at, occurred) => Date.parse(at) - Date.parse(occurred ?? at) >= LATE_MS;
var Timeline = ({ order }) => {
	const { timeline, reject_reason, cancel_reason, fault } = order;
	const why = reject_reason ?? cancel_reason;
	return a("section", {
		class: "card stack",
		children: [
			a("h2", { children: t("happened") }),
			a("ol", {
				class: "timeline",
				children: timeline.map(({ at, occurred_at: occurred, what }, place) => a("li", { children: [a("time", {
					class: "number soft",
					dateTime: at,
					children: time(occurred ?? at)
				}), a("span", { children: [textOf(what), isLate(at, occurred) && a("small", {
					class: "soft",
					children: [" ", t("told_at", { time: time(at) })]
				})] })] }, `${place}${what}`))
			}),
			why && a("p", { children: [
				a("span", {
					class: "soft",
					children: [t("reason"), ":"]
				}),
				" ",
				say("reason", why),
				fault && `, ${t("borne_by", { who: say("fault", fault) })}`
			] })
		]
	});
};
// src/desk/order/way.tsx
var useCourier = (order) => {
	const told = useSignal(void 0);
	const { order_id: id, courier_id: courier } = order;
	const isRiding = Boolean(courier) && !isOver(order);
	y$2(() => {
		if (!isRiding) return;
		couriers().load(readCouriers);
		const end = new AbortController();
		const onPosition = (found) => {
			told.value = {
				...found,
				seen: Date.now() - (found.age_ms ?? 0)
			};
		};
		const listener = {
			onEvent: () => void 0,
			onPosition
		};
		follow("GET /v1/order/{order_id}/stream", {
			path: { order_id: id },
			signal: end.signal
		}, listener).catch(() => void 0);
		return () => end.abort();
	}, [id, isRiding]);
	if (!isRiding) return void 0;
	if (told.value?.courier_id === courier) return {
		at: told.value?.position,
		seen: told.value?.seen
	};
	const known = couriers().value?.data.find(({ courier_id }) => courier_id === courier);
	const seen = (couriers().at ?? 0) - (known?.age_ms ?? 0);
	return known?.position ? {
		at: known.position,
		seen
	} : void 0;
};
var Way = ({ order, onDone }) => {
	const rider = useCourier(order);
	useRestaurants();
	const { address, restaurant_id: kitchen, courier_id: courier, delivery_state: state } = order;
	const pins = [];
	const start = restaurant(kitchen)?.position;
	if (start) pins.push({
		name: "kitchen",
		at: start,
		label: order.restaurant_name,
		icon: "pot"
	});
	if (address) pins.push({
		name: "door",
		at: address.point,
		label: address.lines,
		icon: "home",
		kind: "good"
	});
	if (rider?.at) {
		const label = t("courier_seen", { ago: ago(rider.seen ?? 0) });
		pins.push({
			name: "courier",
			at: rider.at,
			label,
			icon: "bike",
			kind: "warm"
		});
	}
	return a("section", {
		class: "card stack",
		children: [
			a("h2", { children: t("way") }),
			pins.length > 0 && a(MapView, {
				label: t("way"),
				pins
			}),
			state && a("p", { children: [a("b", { children: say("delivery", state) }), rider?.seen && a("span", {
				class: "soft",
				children: [" · ", t("courier_seen", { ago: ago(rider.seen) })]
			})] }),
			a(Carrying, {
				order,
				onDone
			}),
			state === "delivered" && may("support") && a(Photo, {
				name: order.order_id,
				label: t("proof"),
				read: () => call("GET /v1/order/{order_id}/proof/{kind}", { path: {
					order_id: order.order_id,
					kind: "photo"
				} })
			}),
			a(Facts, { of: [
				[t("courier"), courier && a("a", {
					href: pageOf(courier),
					children: shortOf(courier)
				})],
				[t("customer"), order.account_id && a("a", {
					href: pageOf(order.account_id),
					children: shortOf(order.account_id)
				})],
				[t("address"), address && a("bdi", { children: address.lines })],
				[t("door_note"), address?.door_note && a("bdi", { children: address.door_note })],
				[t("restaurant"), a("a", {
					href: pageOf(kitchen),
					children: a("bdi", { children: order.restaurant_name })
				}, "kitchen")],
				[t("id"), a("code", { children: order.order_id }, "id")]
			] })
		]
	});
};
var TAKEN = ["assigned", "at_store"];
var FREE = ["unassigned", "offering"];
var Carrying = ({ order, onDone }) => {
	const { delivery_id: id, delivery_state: state, restaurant_id: from } = order;
	if (!(id && state && mayJudge("support", order))) return null;
	if (TAKEN.includes(state)) {
		const open = () => openOver(a(UnassignDeed, {
			deliveryId: id,
			onDone
		}));
		return a(Button, {
			onPress: open,
			children: t("unassign")
		});
	}
	if (FREE.includes(state)) {
		const open = () => openOver(a(OfferDeed, {
			deliveryId: id,
			from,
			onDone
		}));
		return a(Button, {
			onPress: open,
			children: t("find_courier")
		});
	}
	if (!canBeDirected(state)) return null;
	const open = () => openOver(a(DirectDeed, {
		deliveryId: id,
		state,
		onDone
	}));
	return a(Button, {
		onPress: open,
		children: t("decide")
	});
};
// src/desk/order/page.tsx
var nameOf = (id) => `order/${id}`;
var read$1 = (id) => () => answer("GET /v1/order/{order_id}", { path: { order_id: id } });
var orderTitle = (id) => {
	const order = contentOf(nameOf(id)).value;
	return order ? t("order_title", { number: order.number }) : t("order");
};
var OrderPage = ({ id }) => {
	const load = () => contentOf(nameOf(id)).load(read$1(id));
	useTold({ id }, load);
	return a(Shown, {
		name: nameOf(id),
		read: read$1(id),
		children: (order) => a(OrderView, {
			order,
			onChange: load
		})
	});
};
var OrderView = ({ order, onChange }) => {
	useNow();
	const { state } = order;
	y$2(() => announce(say("order", state)), [state]);
	return a("div", {
		class: "order",
		children: [a("header", {
			class: "side wrap",
			children: [
				a(OrderState, { of: order }),
				order.refund_state && a(Badge, { children: say("refunded", order.refund_state) }),
				a("span", {
					class: "grow soft",
					children: [
						say("fulfilment", order.fulfilment),
						" · ",
						date(order.placed_at),
						" ·",
						" ",
						t("promised_at", { span: span(order.promised.from, order.promised.to) })
					]
				}),
				a(Acts, {
					order,
					onDone: onChange
				})
			]
		}), a("div", {
			class: "columns",
			children: [
				a("div", {
					class: "stack apart",
					children: [a(Timeline, { order }), order.delivery_id && a(Later, {
						page: "Why",
						deliveryId: order.delivery_id
					})]
				}),
				a("div", {
					class: "stack apart",
					children: [
						a(Priced, { order }),
						a(Paid, { order }),
						order.claim_ids && order.claim_ids.length > 0 && a(Claims, { order })
					]
				}),
				a(Way, {
					order,
					onDone: onChange
				})
			]
		})]
	});
};
var Acts = ({ order, onDone }) => {
	if (!mayJudge("support", order)) return null;
	const next = nextOf(order.state, order.fulfilment);
	return a($, { children: [
		next.length > 0 && a(Button, {
			icon: "pot",
			onPress: () => openOver(a(AnswerDeed, {
				orderId: order.order_id,
				restaurantId: order.restaurant_id,
				next,
				onDone
			})),
			children: t("answer")
		}),
		(refundable(order).amount > 0 || tipsLeft(order).length > 0) && a(Button, {
			icon: "turn",
			onPress: () => openOver(a(RefundDeed, {
				order,
				onDone
			})),
			children: t("refund")
		}),
		canBeCancelled(order) && a(Button, {
			kind: "bad",
			onPress: () => openOver(a(CancelDeed, {
				order,
				onDone
			})),
			children: t("cancel_order")
		})
	] });
};
// src/desk/parts/forget.ts
var forgetPeople = async () => {
	const own = (await large.all("content", "").catch(() => [])).filter(({ name }) => name.includes("/"));
	await Promise.all(own.map(({ name }) => large.forget("content", name))).catch(() => void 0);
};
// src/desk/parts/parts.tsx
var Parts = ({ label, parts, open, children }) => a("div", {
	class: "parted",
	children: [a("nav", {
		class: "parts",
		"aria-label": label,
		children: parts.map(({ name, text, href, count }) => a("a", {
			href,
			"aria-current": name === open ? "page" : void 0,
			children: [
				text,
				" ",
				count ? a(Count, { value: count }) : null
			]
		}, name))
	}), children]
});
// src/desk/parts/local.ts
var DAY_MS = 864e5;
var ahead = (at, timeZone) => {
	const shown = new Intl.DateTimeFormat("en-CA", {
		timeZone,
		hourCycle: "h23",
		dateStyle: "short",
		timeStyle: "medium"
	}).format(at).replace(", ", "T");
	return Date.parse(`${shown}Z`) - Math.floor(at / 1e3) * 1e3;
};
var momentOf = (date, time, timeZone) => {
	const wanted = Date.parse(`${date}T${time}:00Z`);
	const near = wanted - ahead(wanted, timeZone);
	return new Date(wanted - ahead(near, timeZone)).toISOString();
};
var localOf = (at, timeZone) => {
	const moment = Date.parse(at);
	const shown = new Date(moment + ahead(moment, timeZone)).toISOString();
	return [shown.slice(0, 10), shown.slice(11, 16)];
};
var zone = () => city().value?.time_zone ?? "UTC";
var endOf = (date) => {
	if (!date) return void 0;
	return momentOf(new Date(Date.parse(`${date}T00:00:00Z`) + DAY_MS).toISOString().slice(0, 10), "00:00", zone());
};
var beginningOf = (date) => date ? momentOf(date, "00:00", zone()) : void 0;
var dayOf = (at) => at ? localOf(at, zone())[0] : "";
var lastDayOf = (end) => end ? dayOf(new Date(Date.parse(end) - 1).toISOString()) : "";
// src/desk/parts/until.tsx
var Until = ({ value, hint, label = t("until"), onInput }) => a(Field, {
	optional: true,
	label,
	type: "date",
	value,
	hint,
	onInput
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
	const ban = async () => {
		await call("POST /v1/admin/bans", { body: {
			...about(subject),
			reason: reason.value,
			expires_at: endOf(until.value),
			cancel_open: cancel_open.value
		} });
		await onDone();
	};
	return a(Deed, {
		bad: true,
		title: t("ban_title", { who: `${say("kind", kind)} ${shortOf(subject)}` }),
		what: say("banned", kind),
		act: t("ban"),
		done: t("banned"),
		waits: !reason.value.trim(),
		onDo: ban,
		children: [
			a(Reason, { value: reason }),
			a(Until, {
				value: until,
				hint: t("for_good")
			}),
			(kind === "account" || kind === "restaurant") && a(Switch, {
				label: t("cancel_open"),
				on: cancel_open.value,
				onChange: (on) => {
					cancel_open.value = on;
				}
			})
		]
	});
};
var UnbanDeed = ({ subject, onDone }) => {
	const reason = useText();
	const lift = async () => {
		await call("DELETE /v1/admin/bans", { body: {
			...about(subject),
			reason: reason.value
		} });
		await onDone();
	};
	return a(Deed, {
		title: t("unban"),
		what: t("unban_what"),
		act: t("unban"),
		done: t("unbanned"),
		waits: !reason.value.trim(),
		onDo: lift,
		children: a(Reason, { value: reason })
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
		title: t("appeal"),
		what: t("appeal_note"),
		act: t("write_down"),
		done: t("written"),
		waits: !note.value.trim(),
		onDo: write,
		children: a(Reason, {
			value: note,
			hint: t("last_note")
		})
	});
};
var find = async (subject) => {
	for (let cursor;;) {
		const { data, next_cursor: next } = await call("GET /v1/admin/bans", { query: {
			kind: kindOf(subject),
			limit: 100,
			cursor
		} });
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
	y$2(() => void look(), [subject]);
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
			children: t("ban")
		});
	}
	return a($, { children: [a(Badge, {
		kind: "bad",
		icon: "lock",
		children: [
			value.expires_at ? t("banned_until", { date: date(value.expires_at) }) : t("banned"),
			":",
			" ",
			a("bdi", { children: value.reason })
		]
	}), a(BanActs, {
		ban: value,
		onDone: look
	})] });
};
var BanActs = ({ ban: { subject }, onDone }) => a($, { children: [may("support") && a(Button, {
	onPress: () => openOver(a(AppealDeed, {
		subject,
		onDone
	})),
	children: t("appeal")
}), may("operator") && a(Button, {
	onPress: () => openOver(a(UnbanDeed, {
		subject,
		onDone
	})),
	children: t("unban")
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
			text: say("kind", kind.value),
			show: ({ subject }) => shortOf(subject)
		},
		{
			text: t("reason"),
			width: 2.5,
			show: ({ reason }) => a("bdi", { children: reason })
		},
		{
			text: t("since_when"),
			width: "9.5rem",
			show: ({ banned_at: at }) => date(at)
		},
		{
			text: t("until"),
			width: "9.5rem",
			show: ({ expires_at: at }) => at ? date(at) : t("for_good_short")
		},
		{
			text: t("appeal"),
			width: 2,
			show: ({ appeal }) => appeal && a("bdi", { children: appeal })
		}
	];
	if (may("support")) columns.push({
		text: t("decide"),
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
			label: t("which"),
			value: kind.value,
			options: KINDS.map((value) => ({
				value,
				text: say("kind", value)
			})),
			onChange: (value) => {
				kind.value = value;
			}
		}), a(Tabled, {
			label: t("bans"),
			of: rows,
			columns,
			keyOf: ({ subject }) => subject,
			href: ({ subject }) => pageOf(subject),
			empty: {
				icon: "shield",
				title: t("nobody_banned")
			}
		})]
	});
};
// src/desk/people/directory.tsx
var Restaurants = () => {
	const words = useText();
	const rows = useRows("all", async () => ({ data: await restaurants() }));
	return a("div", {
		class: "stack",
		children: [a(Field, {
			bare: true,
			icon: "search",
			label: t("narrow"),
			placeholder: t("narrow"),
			value: words
		}), a(Tabled, {
			label: t("restaurants"),
			of: rows,
			where: ({ name, address }) => like(`${name} ${address}`, words.value),
			empty: {
				icon: "pot",
				title: t("no_restaurants")
			},
			keyOf: ({ restaurant_id }) => restaurant_id,
			href: ({ restaurant_id: id }) => pageOf(id),
			columns: [
				{
					text: t("name"),
					width: 2,
					show: ({ name }) => a("bdi", { children: name })
				},
				{
					text: t("address"),
					width: 2,
					show: ({ address }) => a("bdi", { children: address })
				},
				{
					text: t("state"),
					show: ({ open }) => a(Badge, {
						kind: open ? "good" : "plain",
						children: t(open ? "is_open" : "is_closed")
					})
				},
				{
					text: t("stars"),
					width: "7rem",
					number: true,
					show: ({ rating, rating_count: of }) => rating ? `${count$1(rating, 1)} (${count$1(of)})` : "–"
				}
			]
		})]
	});
};
var stateOf = ({ approved, online, carrying, offered }) => {
	if (!approved) return a(Badge, {
		kind: "warm",
		children: t("is_new")
	});
	if (!online) return a(Badge, { children: t("off_shift") });
	if (carrying.length > 0) return a(Badge, {
		kind: "warm",
		children: t("carries", { count: carrying.length })
	});
	return a(Badge, {
		kind: "good",
		children: t(offered ? "is_asked" : "free")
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
			label: t("narrow"),
			placeholder: t("narrow"),
			value: words
		}), a(Tabled, {
			label: t("couriers"),
			of: rows,
			where: ({ courier_id: id, vehicle }) => like(`${id} ${say("vehicle", vehicle)}`, words.value),
			empty: {
				icon: "bike",
				title: t("no_couriers")
			},
			keyOf: ({ courier_id }) => courier_id,
			href: ({ courier_id: id }) => pageOf(id),
			columns: [
				{
					text: t("courier"),
					show: ({ courier_id: id }) => shortOf(id)
				},
				{
					text: t("vehicle"),
					show: ({ vehicle }) => say("vehicle", vehicle)
				},
				{
					text: t("state"),
					width: 1.5,
					show: stateOf
				},
				{
					text: t("account"),
					show: ({ account_id: id }) => a("a", {
						href: pageOf(id),
						children: shortOf(id)
					})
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
		children: count$1(of)
	});
};
var Held = ({ of: { measure } }) => measure ? a(Badge, {
	kind: "bad",
	children: [say("measure", measure.action), measure.until && `, ${t("until")} ${date(measure.until)}`]
}) : null;
var worst = ({ parts }) => parts.filter(({ lost }) => lost > 0).toSorted((a, b) => b.lost - a.lost).map(({ part, lost }) => `${say("flaw", part)} −${lost}`).join(", ");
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
			label: t("which"),
			value: kind.value,
			options: ["restaurant", "courier"].map((value) => ({
				value,
				text: t(`${value}s`)
			})),
			onChange: (value) => {
				kind.value = value;
			}
		}), a(Tabled, {
			label: t("quality"),
			of: rows,
			empty: {
				icon: "chart",
				title: t("no_quality")
			},
			keyOf: ({ subject }) => subject,
			href: ({ subject }) => pageOf(subject),
			columns: [
				{
					text: t("name"),
					width: 1.5,
					show: ({ subject }) => a("bdi", { children: nameOf$1(subject) })
				},
				{
					text: t("score"),
					width: "5rem",
					show: ({ score }) => a(Score, { of: score })
				},
				{
					text: t("lost_for"),
					width: 2.5,
					show: worst
				},
				{
					text: t("measure"),
					show: (of) => a(Held, { of })
				},
				{
					text: t("orders"),
					width: "5rem",
					number: true,
					show: ({ orders }) => count$1(orders)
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
							t("quality"),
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
						children: t("take_measure")
					})
				]
			}),
			measure?.reason && a("bdi", { children: measure.reason }),
			a("p", {
				class: "soft small",
				children: score == null ? t("no_score") : t("orders_in_days", {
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
							children: say("flaw", part)
						}),
						a("span", {
							class: "soft small",
							children: count$1(flawed)
						}),
						a("b", {
							class: "number",
							children: ["−", count$1(lost)]
						})
					]
				}), a("meter", {
					min: 0,
					max: most,
					value: lost,
					"aria-label": say("flaw", part)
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
		title: t("take_measure"),
		what: value ? say(isCourier ? "courier" : "kitchen", value) : t("measure_what"),
		act: value ? say("do", value) : t("take_measure"),
		bad: value === "pause" || value === "hide",
		done: t("decided"),
		waits: !(value && reason.value.trim()),
		onDo: act,
		children: [
			a(OneOf, {
				chips: true,
				label: t("measure"),
				value,
				options: options.map((one) => ({
					value: one,
					text: say("do", one)
				})),
				onChange: (one) => {
					action.value = one;
				}
			}),
			value !== "clear" && a(Until, {
				value: until,
				hint: t("until_taken_back")
			}),
			a(Reason, {
				value: reason,
				hint: t("reason_for_them")
			})
		]
	});
};
// src/desk/people/roles.tsx
var ROLES = [
	"auditor",
	"support",
	"operator"
];
var Roles = () => {
	const rows = useRows("roles", () => call("GET /v1/admin/roles"));
	const again = () => rows.again();
	useTold({ types: ["role."] }, again);
	const columns = [
		{
			text: t("account"),
			show: ({ account_id: id }) => shortOf(id)
		},
		{
			text: t("role"),
			width: 1.5,
			show: ({ role, holds }) => a($, { children: [
				say("role", role),
				" ",
				!holds && a(Badge, {
					kind: "warm",
					children: t("second_missing")
				})
			] })
		},
		{
			text: t("reason"),
			width: 2,
			show: ({ reason }) => a("bdi", { children: reason })
		},
		{
			text: t("given_by"),
			show: ({ by }) => a("a", {
				href: pageOf(by),
				children: shortOf(by)
			})
		},
		{
			text: t("until"),
			width: "9.5rem",
			show: ({ until }) => until ? date(until) : t("for_good_short")
		}
	];
	if (may("operator")) columns.push({
		text: t("decide"),
		width: "13rem",
		acts: true,
		show: (role) => a(RoleActs, {
			of: role,
			onDone: again
		})
	});
	return a(Tabled, {
		label: t("roles"),
		of: rows,
		columns,
		keyOf: ({ account_id, holds }) => `${account_id}${holds}`,
		href: ({ account_id: id }) => pageOf(id),
		empty: {
			icon: "people",
			title: t("no_roles")
		}
	});
};
var RoleActs = ({ of, onDone }) => {
	const { account_id: id, role, holds } = of;
	return a($, { children: [!holds && a(Button, {
		onPress: () => openOver(a(RoleDeed, {
			id,
			first: role,
			onDone
		})),
		children: t("agree")
	}), a(Button, {
		kind: "bad",
		onPress: () => openOver(a(EndRoleDeed, {
			id,
			onDone
		})),
		children: t("end_role")
	})] });
};
var RoleDeed = ({ id, first, onDone }) => {
	const role = useSignal(first);
	const reason = useText();
	const until = useText();
	const give = async () => {
		const body = {
			role: role.value ?? "auditor",
			reason: reason.value,
			until: endOf(until.value)
		};
		const { holds } = await call("PUT /v1/admin/roles/{account_id}", {
			path: { account_id: id },
			body
		});
		await onDone();
		return holds ? void 0 : t("second_needed");
	};
	return a(Deed, {
		title: t("role_of", { who: shortOf(id) }),
		what: say("can", role.value ?? "auditor"),
		act: t("give_role"),
		done: t("role_given"),
		waits: !(role.value && reason.value.trim()),
		onDo: give,
		children: [
			a(OneOf, {
				chips: true,
				label: t("role"),
				value: role.value,
				options: ROLES.map((value) => ({
					value,
					text: say("role", value)
				})),
				onChange: (value) => {
					role.value = value;
				}
			}),
			a(Until, {
				value: until,
				hint: t("for_good")
			}),
			a(Reason, { value: reason })
		]
	});
};
var EndRoleDeed = ({ id, onDone }) => {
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
		title: t("role_of", { who: shortOf(id) }),
		what: t("end_role_what"),
		act: t("end_role"),
		done: t("role_ended"),
		waits: !reason.value.trim(),
		onDo: end,
		children: a(Reason, { value: reason })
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
var NAMES$1 = Object.keys(LISTS);
var PeoplePage = ({ part = "restaurants" }) => {
	const open = NAMES$1.find((name) => name === part);
	if (!open) return a(Lost, { start: pages.to("people") });
	const parts = NAMES$1.map((name) => ({
		name,
		text: t(name),
		href: pages.to("list", { part: name })
	}));
	const Page = LISTS[open];
	return a(Parts, {
		label: t("people"),
		parts,
		open,
		children: [a("p", {
			class: "soft hint",
			children: t("find_people")
		}), a(Page, {})]
	});
};
// src/desk/parts/save.ts
var saveFile = (name, text, type) => {
	const link = document.createElement("a");
	link.href = URL.createObjectURL(new Blob([text], { type }));
	link.download = name;
	link.click();
	URL.revokeObjectURL(link.href);
};
// src/desk/people/person.tsx
var personName = (id) => contentOf(`person/${id}`).value?.accounts[0]?.name ?? t("account");
var Person = ({ id }) => a(Shown, {
	name: `person/${id}`,
	read: () => answer("GET /v1/admin/accounts", { query: { q: id } }),
	children: ({ accounts: [found] }) => found ? a(PersonView, {
		id,
		name: found.name,
		since: found.created_at
	}) : a(Empty, {
		icon: "person",
		title: t("person_gone"),
		children: t("person_gone_more")
	})
});
var PersonView = ({ id, name, since }) => {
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
				children: [a(Facts, { of: [
					[t("since_when"), date(since)],
					[t("id"), a("code", { children: id }, "id")],
					[t("role"), role && say("role", role.role)],
					[t("courier"), rider && a("a", {
						href: pageOf(rider.courier_id),
						children: shortOf(rider.courier_id)
					})],
					[t("charged_orders"), owed && count$1(owed.charged_orders)],
					[t("debt"), owed && money(owed.debt)]
				] }), a("div", {
					class: "side wrap grow ends",
					children: [
						may("support") && owed && owed.debt.amount > 0 && a(Button, {
							onPress: () => openOver(a(DebtDeed, {
								of: owed,
								onDone: () => tab.again()
							})),
							children: t("clear_debt")
						}),
						may("operator") && a(Button, {
							onPress: () => openOver(a(RoleDeed, {
								id,
								onDone: () => roles.again()
							})),
							children: t("give_role")
						}),
						may("operator") && role && a(Button, {
							kind: "bad",
							onPress: () => openOver(a(EndRoleDeed, {
								id,
								onDone: () => roles.again()
							})),
							children: t("end_role")
						}),
						may("operator") && a(Data, {
							id,
							name
						}),
						a(BanState, { subject: id })
					]
				})]
			}),
			a("h2", { children: t("orders") }),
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
		title: t("clear_debt"),
		what: how.value === "paid" ? t("debt_paid_what", { amount }) : t("debt_gone_what", { amount }),
		act: t("clear_debt"),
		done: t("debt_cleared"),
		waits: !reason.value.trim(),
		onDo: clear,
		children: [a(OneOf, {
			chips: true,
			bare: true,
			label: t("clear_debt"),
			value: how.value,
			options: ["paid", "forgiven"].map((value) => ({
				value,
				text: say("debt", value)
			})),
			onChange: (value) => {
				how.value = value;
			}
		}), a(Reason, { value: reason })]
	});
};
var Data = ({ id, name }) => a($, { children: [a(Button, {
	onPress: () => openOver(a(ExportDeed, { id })),
	children: t("export")
}), a(Button, {
	kind: "bad",
	onPress: () => openOver(a(EraseDeed, {
		id,
		name
	})),
	children: t("erase")
})] });
var ExportDeed = ({ id }) => {
	const reason = useText();
	const read = async () => {
		const body = { reason: reason.value };
		const archive = await call("POST /v1/admin/people/{account_id}/export", {
			path: { account_id: id },
			body
		});
		saveFile(`${id}.json`, JSON.stringify(archive, null, 2), "application/json");
	};
	return a(Deed, {
		title: t("export"),
		what: t("export_what"),
		act: t("export_act"),
		done: t("exported"),
		waits: !reason.value.trim(),
		onDo: read,
		children: a(Reason, {
			value: reason,
			hint: t("letter")
		})
	});
};
var EraseDeed = ({ id, name }) => {
	const reason = useText();
	const again = useText();
	const end = shortOf(id);
	const erase = async () => {
		const body = { reason: reason.value };
		const { index } = await call("POST /v1/admin/people/{account_id}/erase", {
			path: { account_id: id },
			body
		});
		return t("erased", { index: `${index}` });
	};
	return a(Deed, {
		bad: true,
		title: t("erase_title", { name }),
		what: t("erase_what"),
		act: t("erase_act"),
		done: t("decided"),
		waits: !reason.value.trim() || again.value.trim().toUpperCase() !== end,
		onDo: erase,
		children: [a(Reason, {
			value: reason,
			hint: t("letter")
		}), a(Field, {
			label: t("type_again", { end }),
			value: again,
			autocomplete: "off",
			maxLength: 4
		})]
	});
};
// src/desk/queues/approvals.tsx
var AT_ONCE = 8;
var kitchens = async () => {
	const closed = (await restaurants("fresh")).filter(({ open, next_open: next }) => !open && !next);
	const found = [];
	for (let at = 0; at < closed.length; at += AT_ONCE) {
		const some = closed.slice(at, at + AT_ONCE);
		const ask = ({ restaurant_id: id }) => call("GET /v1/restaurants/{id}", { path: { id } });
		found.push(...await Promise.all(some.map(ask)));
	}
	return found.filter(({ approved }) => !approved).map(({ restaurant_id: id, name, address, dish_count: count }) => ({
		id,
		name,
		detail: `${address} · ${t("dishes", { count })}`
	}));
};
var riders = async () => {
	const { value } = await readCouriers();
	const isNew = ({ approved }) => !approved;
	return value.data.filter(isNew).map(({ courier_id: id, vehicle }) => ({
		id,
		name: t("courier_name", { id: shortOf(id) }),
		detail: say("vehicle", vehicle)
	}));
};
var approve = async (id) => {
	try {
		if (id.startsWith("res_")) await call("POST /v1/admin/restaurant/{id}/approve", { path: { id } });
		else await call("POST /v1/admin/courier/{id}/approve", { path: { id } });
		toast({
			text: t("approved"),
			kind: "good"
		});
		await load();
	} catch (error) {
		toast({
			text: said(error),
			kind: "bad"
		});
	}
};
var Approvals = () => {
	const rows = useRows("new", async () => ({ data: [...await riders(), ...await kitchens()] }));
	const again = () => rows.again();
	useTold({ types: ["restaurant.put", "courier.signed_up"] }, again);
	return a(Listed, {
		of: rows,
		empty: {
			icon: "check",
			title: t("nobody_new")
		},
		children: (all) => a(Rows$1, { children: all.map(({ id, name, detail }) => a(Row, {
			title: a("a", {
				href: pageOf(id),
				children: a("bdi", { children: name })
			}),
			detail,
			end: may("operator") && a(Button, {
				label: `${t("approve")}: ${name}`,
				onPress: async () => {
					await approve(id);
					await again();
				},
				children: t("approve")
			})
		}, id)) })
	});
};
// src/desk/people/work.tsx
var workName = (id) => {
	if (id.startsWith("cou_")) return t("courier_name", { id: shortOf(id) });
	return contentOf(`restaurant/${id}`).value?.name ?? t("restaurant");
};
var Work = ({ id }) => id.startsWith("cou_") ? a(CourierPage, { id }) : a(RestaurantPage, { id });
var Marks = ({ id }) => {
	const name = `quality/${id}`;
	const read = () => answer("GET /v1/admin/quality/{id}", { path: { id } });
	const again = () => contentOf(name).load(read);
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
var Approve = ({ id, onDone }) => {
	if (!may("operator")) return a(Badge, {
		kind: "warm",
		children: t("is_new")
	});
	return a(Button, {
		kind: "main",
		onPress: async () => {
			await approve(id);
			await onDone();
		},
		children: t("approve")
	});
};
var RestaurantPage = ({ id }) => {
	const name = `restaurant/${id}`;
	const read = () => answer("GET /v1/restaurants/{id}", { path: { id } });
	const again = () => contentOf(name).load(read);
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
					children: [!place.approved && a(Approve, {
						id,
						onDone: again
					}), a(BanState, { subject: id })]
				}),
				a("div", {
					class: "columns",
					children: [a("section", {
						class: "card stack",
						children: [
							a(MapView, {
								still: true,
								label: t("address"),
								pins: [{
									name: id,
									at: place.position,
									label: place.name,
									icon: "pot"
								}]
							}),
							a(Facts, { of: [
								[t("state"), t(place.open ? "is_open" : "is_closed")],
								[t("why"), place.delivery.reason && say("closed", place.delivery.reason)],
								[t("address"), a("bdi", { children: place.address }, "address")],
								[t("menu"), t("dishes", { count: place.dish_count })],
								[t("id"), a("code", { children: id }, "id")]
							] }),
							may("support") && a(Staff, { id })
						]
					}), a(Marks, { id })]
				}),
				a("h2", { children: t("orders") }),
				a(OrdersOf, { restaurant_id: id })
			]
		})
	});
};
var Staff = ({ id }) => a(Shown, {
	name: `staff/${id}`,
	read: () => answer("GET /v1/restaurant/{id}/staff", { path: { id } }),
	children: ({ data }) => a(Facts, { of: data.map(({ account_id: who, name, role }) => [say("staff", role), a("a", {
		href: pageOf(who),
		children: a("bdi", { children: name ?? shortOf(who) })
	}, who)]) })
});
var CourierPage = ({ id }) => {
	const again = () => couriers().load(readCouriers);
	useTold({
		types: ["courier.", "delivery."],
		id
	}, again);
	return a(Shown, {
		name: "couriers",
		read: readCouriers,
		children: ({ data }) => {
			const courier = data.find(({ courier_id }) => courier_id === id);
			if (!courier) return a("p", { children: t("courier_gone") });
			const { account_id, approved, online, position, vehicle, carrying } = courier;
			return a("div", {
				class: "stack apart",
				children: [a("header", {
					class: "side wrap ends",
					children: [!approved && a(Approve, {
						id,
						onDone: again
					}), a(BanState, { subject: id })]
				}), a("div", {
					class: "columns",
					children: [a("section", {
						class: "card stack",
						children: [position && a(MapView, {
							still: true,
							label: t("courier"),
							pins: [{
								name: id,
								at: position,
								label: t("courier"),
								icon: "bike"
							}]
						}), a(Facts, { of: [
							[t("state"), t(online ? "on_shift" : "off_shift")],
							[t("vehicle"), say("vehicle", vehicle)],
							[t("carries_now"), carrying.length],
							[t("account"), a("a", {
								href: pageOf(account_id),
								children: shortOf(account_id)
							}, "account")],
							[t("id"), a("code", { children: id }, "id")]
						] })]
					}), a(Marks, { id })]
				})]
			});
		}
	});
};
// src/desk/parts/cards.tsx
var Cards = ({ of, empty, children }) => a(Listed, {
	of,
	empty,
	children: (rows) => a("div", {
		class: "cards",
		children: rows.map(children)
	})
});
// src/desk/queues/complaints.tsx
var STATES = {
	contested: ["contested"],
	open: ["open"],
	settled: ["settled", "refused"]
};
var Complaints = () => {
	const state = useSignal("contested");
	const rows = useRows(state.value, (cursor) => call("GET /v1/admin/claims", { query: {
		state: STATES[state.value],
		cursor,
		limit: 50
	} }));
	const again = () => rows.again();
	useTold({ types: ["claim."] }, again);
	return a("div", {
		class: "stack",
		children: [a(OneOf, {
			chips: true,
			bare: true,
			label: t("which"),
			value: state.value,
			options: [
				{
					value: "contested",
					text: t("to_decide")
				},
				{
					value: "open",
					text: t("with_kitchen")
				},
				{
					value: "settled",
					text: t("done_ones")
				}
			],
			onChange: (value) => {
				state.value = value;
			}
		}), a(Cards, {
			of: rows,
			empty: {
				icon: "check",
				title: t("no_complaints")
			},
			children: (claim) => a(ClaimCard, {
				claim,
				onDone: again
			}, claim.claim_id)
		})]
	});
};
// src/desk/queues/messages.tsx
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
			text: t("message"),
			width: 1.4,
			show: ({ kind }) => say("notice", kind)
		},
		{
			text: t("by_way"),
			show: ({ channel }) => say("channel", channel)
		},
		{
			text: t("recipient"),
			show: ({ recipient }) => a("a", {
				href: pageOf(recipient),
				children: shortOf(recipient)
			})
		},
		{
			text: t("order"),
			show: ({ order_id: id }) => id && a("a", {
				href: pageOf(id),
				children: shortOf(id)
			})
		},
		{
			text: t("when"),
			show: ({ at }) => ago(at)
		},
		{
			text: t("tries"),
			width: "4rem",
			number: true,
			show: ({ tries }) => count$1(tries)
		},
		{
			text: t("problem"),
			width: 2,
			show: ({ error }) => error
		}
	];
	if (may("support")) columns.push({
		text: t("send_again"),
		width: "10rem",
		acts: true,
		show: ({ notice_id: id }) => a(Button, {
			onPress: () => retry(id),
			children: t("send_again")
		})
	});
	return a("div", {
		class: "stack",
		children: [a(OneOf, {
			chips: true,
			bare: true,
			label: t("which"),
			value: state.value,
			options: ["failed", "waiting"].map((value) => ({
				value,
				text: say("notices", value)
			})),
			onChange: (value) => {
				state.value = value;
			}
		}), a(Tabled, {
			label: t("messages"),
			columns,
			keyOf: ({ notice_id }) => notice_id,
			of: rows,
			empty: {
				icon: "check",
				title: t("no_messages")
			}
		})]
	});
};
// src/desk/queues/unsettled.tsx
var Unsettled = () => {
	const rows = useRows("unsettled", () => call("GET /v1/admin/payments/unsettled"));
	return a("div", {
		class: "stack",
		children: [a(Compare, { onDone: () => rows.again() }), a(Tabled, {
			label: t("unsettled"),
			of: rows,
			empty: {
				icon: "check",
				title: t("all_settled")
			},
			keyOf: ({ payment_id }) => payment_id,
			columns: [
				{
					text: t("order"),
					width: "5rem",
					show: ({ order_id: id }) => a("a", {
						href: pageOf(id),
						children: shortOf(id)
					})
				},
				{
					text: t("state"),
					width: 1.5,
					show: ({ state }) => say("payment", state)
				},
				{
					text: t("since_when"),
					show: ({ created_at: at }) => ago(at)
				},
				{
					text: t("amount"),
					number: true,
					show: ({ amount }) => money(amount)
				},
				{
					text: t("look"),
					acts: true,
					show: ({ payment_id: id }) => a(Button, {
						onPress: () => openOver(a(PaymentSheet, { id })),
						children: t("look")
					})
				}
			]
		})]
	});
};
var Compare = ({ onDone }) => {
	const report = useSignal(void 0);
	const compare = async (dry_run) => {
		try {
			report.value = await call("POST /v1/admin/payments/reconcile", { body: { dry_run } });
			if (!dry_run) await onDone();
		} catch (error) {
			report.value = said(error);
		}
	};
	const { value } = report;
	return a("section", {
		class: "card stack",
		children: [a("div", {
			class: "side wrap",
			children: [
				a("p", {
					class: "grow",
					children: t("compare_what")
				}),
				a(Button, {
					onPress: () => compare(true),
					children: t("compare")
				}),
				may("support") && typeof value === "object" && value.repaired.length > 0 && a(Button, {
					onPress: () => compare(false),
					children: t("repair")
				})
			]
		}), a("div", {
			role: "status",
			children: [typeof value === "string" && a("p", {
				class: "problem",
				children: value
			}), typeof value === "object" && a(Facts, { of: [
				[t("checked"), value.checked],
				[t("missed"), value.repaired.length],
				...value.differences.map((one) => [`${say("differs", one.kind)} ${one.gateway_ref}`, t("differs", {
					ours: one.ours,
					theirs: one.theirs
				})])
			] })]
		})]
	});
};
// src/desk/queues/page.tsx
var QUEUES = {
	complaints: {
		page: Complaints,
		count: ({ claims }) => claims
	},
	fraud: {
		page: () => a(Later, { page: "Fraud" }),
		count: ({ fraud_cases }) => fraud_cases
	},
	messages: {
		page: Messages,
		count: ({ failed_notices }) => failed_notices
	},
	approvals: {
		page: Approvals,
		count: (of) => of.couriers_unapproved + of.restaurants_unapproved
	},
	unsettled: {
		page: Unsettled,
		count: () => 0
	}
};
var NAMES = Object.keys(QUEUES);
var waiting = (counts) => counts ? NAMES.reduce((sum, name) => sum + QUEUES[name].count(counts), 0) : 0;
var QueuesPage = ({ part = "complaints" }) => {
	useTold({ types: [
		"claim.",
		"fraud.",
		"courier.",
		"restaurant."
	] }, () => overview().load(readOverview));
	const open = NAMES.find((name) => name === part);
	if (!open) return a(Lost, { start: pages.to("queues") });
	const { counts } = overview().value ?? {};
	const parts = NAMES.map((name) => ({
		name,
		text: t(name),
		href: pages.to("queue", { part: name }),
		count: counts && QUEUES[name].count(counts)
	}));
	const { page: Page } = QUEUES[open];
	return a(Parts, {
		label: t("queues"),
		parts,
		open,
		children: a(Page, {})
	});
};
// src/desk/main.tsx
var wayOf = ({ name }) => {
	if (name === "order") return "orders";
	if (name === "queue") return "queues";
	if (name === "part") return "city";
	return name === "list" || name === "person" || name === "work" ? "people" : name;
};
var titleOf = (place, ways) => {
	if (place.name === "order") return orderTitle(place.values.id);
	if (place.name === "person") return personName(place.values.id);
	if (place.name === "work") return workName(place.values.id);
	if (place.name === "find") return t("find");
	return ways.find(({ open }) => open)?.text ?? shared("page_unknown");
};
var backOf = ({ name, values }) => {
	if (name === "order") return { href: pages.to("orders") };
	if (name === "person") return { href: pages.to("people") };
	if (name !== "work") return void 0;
	const part = values.id.startsWith("cou_") ? "couriers" : "restaurants";
	return { href: pages.to("list", { part }) };
};
var Content = ({ place }) => {
	switch (place.name) {
		case "now": return a(Now, {});
		case "find": return a(Found, { text: place.query.get("q") ?? "" }, place.query.get("q"));
		case "orders": return a(Orders, { query: place.query });
		case "order": return a(OrderPage, { id: place.values.id }, place.values.id);
		case "plans": return a(Later, { page: "PlansPage" });
		case "queues": return a(QueuesPage, {});
		case "queue": return a(QueuesPage, { part: place.values.part });
		case "people": return a(PeoplePage, {});
		case "list": return a(PeoplePage, { part: place.values.part });
		case "person": return a(Person, { id: place.values.id }, place.values.id);
		case "work": return a(Work, { id: place.values.id }, place.values.id);
		case "city": return a(Later, { page: "CityPage" });
		case "part": return a(Later, {
			page: "CityPage",
			part: place.values.part
		});
		default: return a(Lost, { start: pages.to("now") });
	}
};
var Door = () => {
	y$2(() => {
		if (account.value === void 0) needLogin();
	}, []);
	const button = a(Button, {
		onPress: needLogin,
		children: shared("log_in")
	});
	if (account.value === void 0) return a(Empty, {
		icon: "lock",
		title: t("for_operators"),
		action: button
	});
	if (me.value === void 0) return a(Skeleton, {});
	return a(Empty, {
		icon: "lock",
		title: t("no_role"),
		action: button,
		children: t("ask_for_role")
	});
};
var Page = () => {
	const place = pages.now.value;
	const isAtWork = me.value?.operator != null;
	y$2(() => {
		if (!isAtWork) return;
		const end = new AbortController();
		followCity(end.signal).catch(() => void 0);
		return () => end.abort();
	}, [isAtWork]);
	y$2(() => {
		if (account.value !== void 0) readMe().catch(() => void 0);
	}, []);
	useTold({ types: ["role."] }, () => readMe().catch(() => void 0));
	y$2(closeOver, [place]);
	const open = wayOf(place);
	const { needs = [], counts } = overview().value ?? {};
	const way = (name, icon) => ({
		text: t(name),
		href: pages.to(name),
		icon,
		open: name === open
	});
	const ways = [
		{
			...way("now", "clock"),
			count: needs.length
		},
		way("orders", "receipt"),
		way("plans", "map"),
		{
			...way("queues", "list"),
			count: waiting(counts)
		},
		way("people", "people"),
		way("city", "city")
	];
	return a(Frame, {
		title: titleOf(place, ways),
		app: city().value?.name ?? t("app"),
		ways: isAtWork ? ways : [],
		menu: "side",
		back: isAtWork ? backOf(place) : void 0,
		full: place.name === "now",
		tools: isAtWork && a(FindField, { text: place.query.get("q") ?? "" }),
		login: { first: "password" },
		over: over.value,
		children: isAtWork ? a(Content, { place }) : a(Door, {})
	});
};
startApp({
	name: "desk",
	path: "/desk/",
	page: Page
});
forgetPeople();
export { $, A$1 as A, Badge, BanDeed, Button, ButtonLink, Cards, Deed, Empty, Facts, Field, Icon, Listed, Lost, MapView, OneOf, Parts, Reason, Row, Rows$1 as Rows, SIGNS, Shown, Skeleton, Submit, Switch, Table, Tabled, Until, a, ago, answer, beginningOf, call, city, contentOf, count$1 as count, countdown, date, day, dayOf, de, de$3 as de$1, decimalsOf, en, en$3 as en$1, endOf, es, es$3 as es$1, fr, fr$3 as fr$1, healthOf, inCurrency, isIn, isOptional, isRefused, language, lastDayOf, may, mayJudge, metresBetween, money, nameOf$1 as nameOf, now, numberOf, openOver, pageOf, pages, percent, placeOf$1 as placeOf, pt, pt$3 as pt$1, said, saveFile, say, sayWith, shared, shortOf, speak, spotOf, t, time, toast, typedOf, unitOf, useNow, useRestaurants, useRows, useSignal, useText, useTold, y$1 as y, y$2 as y$1 };
