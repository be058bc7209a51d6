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
	return e > 2 && (o.children = e > 3 ? d$3.call(arguments, 2) : r), m$4(n, o, i, f, null);
}
function m$4(r, i, f, u, o) {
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
	for (u = 0; u < f; u++) null != (o = t[u]) && "boolean" != typeof o && "function" != typeof o ? ("object" != typeof o || o.constructor === String ? o = k[u] = m$4(null, o) : w$2(o) ? o = k[u] = m$4($, { children: o }) : o.constructor === h$3 && o.__b ? o = k[u] = m$4(o.type, o.props, o.key, o.ref, o.__v) : k[u] = o, l = u + _, o.__ = n, o.__b = n.__b + 1, e = null, ~(c = o.__i = A$2(o, r, l, d)) && (d--, (e = r[c]) && (e.__u |= 2)), e && e.__v ? (o.__u |= 16, c == l - 1 ? _-- : c == l + 1 ? _++ : c != l && (c > l ? _-- : _++, g = 1)) : (~c || (f > v ? _-- : f < v && _++), "function" != typeof o.type && (o.__u |= 4))) : k[u] = null;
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
	n$1.__ && n$1.__(t, r), 9 == r.nodeType && (r = r.documentElement), f = (i = t && 32 & t.__u) ? null : r.__k, r.__k = m$4($, { children: [t] }), u = [], o = [], N(r, r.__k, f || p$2, p$2, r.namespaceURI, f ? null : r.firstChild ? d$3.call(r.childNodes) : null, u, f ? f.__e : r.firstChild, i, o), B$1(u, r.__k, o), r.__k.props.children = null;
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
function m$3(n) {
	var u = t$2++;
	e$1.__h && e$1.__h(r$1, u, i$1 || n), i$1 = 0;
	var o = r$1.__H || (r$1.__H = {
		__: [],
		__h: []
	});
	return o.__[u] || (o.__[u] = {});
}
function y$2(n, t) {
	var u = m$3(3);
	!e$1.__s && C(u.__H, t) && (u.__P = !0, u.__ = n, u.u = t, r$1.__H.__h.push(u));
}
function d$2(n, t) {
	var u = m$3(4);
	!e$1.__s && C(u.__H, t) && (u.__P = !1, u.__ = n, u.u = t, r$1.__h.push(u));
}
function _$1(n) {
	return i$1 = 5, A$1(function() {
		return { current: n };
	}, []);
}
function A$1(n, t) {
	var r = m$3(7);
	return C(r.__H, t) && (r.__ = n(), r.__H = t), r.__;
}
function j$1() {
	for (var n = m$3(11), t = r$1.__v; !n.__;) {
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
function m$2(i, t) {
	this.x = i;
	this.j = void 0;
	this.s = void 0;
	this.u = void 0;
	this.f = 32;
	this.name = null == t ? void 0 : t.name;
	if (n) n.push(this);
}
m$2.prototype.c = function() {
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
m$2.prototype.S = function() {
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
m$2.prototype.N = function() {
	if (!(2 & this.f)) {
		this.f |= 2;
		this.u = h$1;
		h$1 = this;
	}
};
m$2.prototype.d = function() {
	this.f |= 8;
	if (!(1 & this.f)) g$1(this);
};
m$2.prototype.dispose = function() {
	this.d();
};
function x(i, t) {
	var r = new m$2(i, t);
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
var d;
var p;
var m$1 = "undefined" != typeof window && !!window.__PREACT_SIGNALS_DEVTOOLS__;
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
	d = void 0;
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
					if (m$1) null == (n = this.y) || n.call(this);
					i.__$f |= 1;
					i.setState({});
				};
			}(f), "function" == typeof r.type ? r.type.displayName || r.type.name : "");
		}
		d = f;
		y(t);
	}
});
b("__e", function(i, n, r, t) {
	y();
	d = void 0;
	i(n, r, t);
});
b("diffed", function(i, n) {
	y();
	d = void 0;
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
function useComputed(i, n) {
	var r = _$1(i);
	r.current = i;
	d.__$f |= 4;
	return A$1(function() {
		return O(function() {
			return r.current();
		}, n);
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
	speak$1(chosen);
};
var speak$1 = (chosen) => {
	spoken.value = chosen;
	if (typeof document !== "undefined") document.documentElement.lang = chosen;
};
var findLanguage = (ofCity) => {
	const first = (typeof navigator === "undefined" ? [] : navigator.languages ?? []).map(known$2).find((one) => one !== void 0);
	speak$1(known$2(small.read("language")) ?? first ?? known$2(ofCity) ?? "en");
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
var addressOf$1 = (path) => (nodes[preferred] ?? "") + path;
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
var zone = y$1("UTC");
var region = y$1("");
var currency$1 = y$1("EUR");
var decimals = y$1(2);
var lacksRegion = y$1(false);
var setRegion = (timeZone, country = "", money = currency$1.peek(), digits = decimals.peek()) => {
	zone.value = timeZone;
	region.value = country;
	currency$1.value = money;
	decimals.value = digits;
	lacksRegion.value = false;
};
var inCurrency = (amount) => ({
	amount,
	currency: currency$1.value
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
var decimalsOf = (code) => code === currency$1.value ? decimals.value : usualDecimals(code);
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
var taxRate = (millionths) => once((tag) => new Intl.NumberFormat(tag, {
	style: "percent",
	maximumFractionDigits: 4
}), "tax rate").format(millionths / 1e6);
var times = (name, options) => once((tag) => new Intl.DateTimeFormat(tag, {
	...options,
	timeZone: zone.value
}), name, zone.value);
var clock = () => times("clock", {
	hour: "2-digit",
	minute: "2-digit"
});
var time$1 = (at) => clock().format(new Date(at));
var span = (from, to) => [...new Set([time$1(from), time$1(to)])].join(" – ");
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
	const plain = once(() => new Intl.DateTimeFormat("en-CA", { timeZone: zone.value }), "plain", zone.value);
	return Date.parse(plain.format(new Date(at))) / 864e5;
};
var UNITS = [
	["day", 864e5],
	["hour", 36e5],
	["minute", 6e4],
	["second", 1e3]
];
var ago = (at) => {
	const ms = new Date(at).getTime() - now();
	const [unit, size] = UNITS.find(([, size]) => Math.abs(ms) >= size) ?? ["second", 1e3];
	const words = { numeric: "auto" };
	return once((tag) => new Intl.RelativeTimeFormat(tag, words), "ago").format(Math.round(ms / size), unit);
};
var minutes = (value) => `${count$1(Math.round(value))}\u00a0min`;
var list = (names) => once((tag) => new Intl.ListFormat(tag), "list").format(names);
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
// src/core/texts/kitchen/index.ts
var t = speak({
	de: {
		app: "Küche",
		board: "Bestellungen",
		manage: "Verwalten",
		tools: "Schnellzugriff",
		start_title: "Schicht beginnen",
		log_in_hint: "Melden Sie sich mit dem Konto an, das Zugang zu Ihrem Restaurant hat.",
		where: "Wo arbeiten Sie heute?",
		prints: "Bons auf diesem Tablet drucken",
		prints_hint: "Nur auf einem Tablet einschalten.",
		start_shift: "Schicht beginnen",
		start_hint: "Sie hören einen Testton. Danach klingelt das Tablet bei jeder neuen Bestellung.",
		screen_hint: "Dieser Browser kann den Bildschirm nicht anlassen. Schalten Sie den Ruhezustand in den Einstellungen des Tablets aus.",
		heard: "So klingt eine neue Bestellung. Zu leise? Drehen Sie die Lautstärke auf.",
		once_more: "Noch einmal abspielen",
		we_call: "Reagiert niemand auf eine Bestellung, rufen wir die Nummer an, die auf {digits} endet.",
		we_call_owners: "Reagiert niemand auf eine Bestellung, rufen wir die Inhaber an.",
		nowhere: "Sie haben noch keinen Zugang zu einem Restaurant",
		nowhere_hint: "Senden Sie diesen Link an den Inhaber Ihres Restaurants und bitten Sie um Zugang.",
		copy_link: "Link kopieren",
		link_copied: "Der Link ist kopiert.",
		muted: "Der Ton ist aus. Tippen Sie hier, um neue Bestellungen zu hören.",
		no_sound: "Dieses Tablet spielt keinen Ton ab. Prüfen Sie Lautsprecher und Lautstärke und tippen Sie dann hier. Achten Sie bis dahin auf den Bildschirm.",
		silent: "Keine Verbindung seit {time}. Neue Bestellungen kommen auf diesem Tablet nicht an. Prüfen Sie das WLAN oder nehmen Sie ein anderes Gerät.",
		quiet: "Alarm aus",
		paused_until: "Keine neuen Bestellungen bis {time}",
		open_again: "Bestellungen wieder annehmen",
		busy: "Jede Bestellung dauert {longer} länger",
		busy_until: "Jede Bestellung dauert bis {time} Uhr {longer} länger",
		as_usual: "Wieder normal",
		orders_wait: {
			one: "Eine neue Bestellung wartet",
			other: "{count} neue Bestellungen warten"
		},
		to_board: "Anzeigen",
		open: "Geöffnet",
		open_until: "Geöffnet bis {time}",
		open_until_day: "Geöffnet bis {day}, {time}",
		closed: "Geschlossen",
		closed_until: "Geschlossen bis {time}",
		closed_until_day: "Geschlossen bis {day}, {time}",
		busy_button: "Viel los",
		busy_title: "Längere Zubereitungszeit",
		busy_hint: "Kunden sehen längere Zeiten, bevor sie bestellen.",
		for_how_long: "Wie lange?",
		longer_by: "{longer} länger pro Bestellung",
		rest_of_day: "Für den Rest des Tages",
		pause: "Pause",
		pause_title: "Neue Bestellungen pausieren",
		pause_hint: "Bereits eingegangene Bestellungen sind nicht betroffen.",
		pause_until: "Für {minutes}, bis {time}",
		new: "Neu",
		no_new: "Keine neuen Bestellungen",
		cooking: "In Zubereitung",
		no_cooking: "Keine Bestellungen in Zubereitung",
		ready: "Fertig",
		no_ready: "Keine fertigen Bestellungen",
		later: "Für später",
		order: "Bestellung {number}",
		details: "Details",
		now: "jetzt",
		allergy: "Allergie:",
		ready_in: "Fertig in",
		accept_for: "Annehmen für {day}, {time}",
		cannot: "Ablehnen",
		start: "Anfangen",
		is_ready: "Fertig",
		asked: "Antwort des Kunden steht aus",
		delivery: "Lieferung",
		pickup: "Abholung",
		courier_sought: "Kurier wird gesucht",
		courier_coming: "Kurier ist unterwegs",
		courier_here: "Kurier ist da",
		comes_back: "Kommt zurück",
		say_code: "Nennen Sie dem Kurier diesen Code:",
		hand_over: "Übergeben",
		waits: "wartet {minutes}",
		promised: "Dem Kunden zugesagt",
		ready_at: "Fertig um",
		total: "Summe",
		courier_code: "Kuriercode",
		needs_longer: "Dauert länger",
		something_missing: "Etwas fehlt",
		print: "Bon drucken",
		cancel_this: "Bestellung stornieren",
		reject: "Bestellung {number} ablehnen",
		reject_hint: "Wählen Sie einen Grund. Der Kunde zahlt nichts und wird sofort informiert.",
		cancel_order: "Bestellung {number} stornieren",
		cancel_hint: "Wählen Sie einen Grund. Der Kunde bekommt den ganzen Betrag erstattet, und Ihre Qualitätspunkte sinken.",
		because_busy: "Zu viele Bestellungen",
		because_out_of_stock: "Etwas ist ausverkauft",
		because_closing_early: "Wir schließen früher",
		because_equipment: "Technisches Problem",
		because_cannot_read_note: "Wir verstehen die Notiz nicht",
		because_too_far: "Die Adresse ist zu weit weg",
		because_other: "Ein anderer Grund",
		because_too_slow: "Es würde zu lange dauern",
		because_restaurant_closed: "Wir müssen schließen",
		because_duplicate: "Doppelte Bestellung",
		what_is_out: "Was ist ausverkauft?",
		out_until_morning: "Kunden können es bis morgen früh nicht bestellen.",
		hand_over_order: "Bestellung {number} übergeben",
		ask_for_pin: "Fragen Sie den Kunden nach dem sechsstelligen Code in der App",
		check_age: "Ausweis prüfen: ab {age} Jahren",
		age_checked: "Ausweis geprüft: mindestens {age} Jahre",
		age_hint: "Geben Sie die Bestellung sonst nicht heraus.",
		nobody_came: "Nicht abgeholt",
		to_pay: "Zu zahlen:",
		what_is_missing: "Was fehlt?",
		instead_of: "Statt {dish}",
		propose_hint: "Der Kunde antwortet in wenigen Minuten und zahlt nie mehr.",
		only_so_many: {
			one: "Nur {count}",
			other: "Nur {count}"
		},
		leave_out: "Gericht entfernen",
		another_dish: "Ein anderes Gericht",
		no_substitute: "Kein Gericht zu diesem Preis oder darunter",
		contains_new: "Dieses Gericht enthält {allergens}. Der Kunde wird gefragt.",
		contains: "Enthält {allergens}.",
		contains_nothing: "Keine Allergene.",
		not_stated: "Angaben zu Allergenen fehlen.",
		partly_stated: "Weitere Allergene sind möglich.",
		text_names: "Der Text deutet auf {allergens} hin.",
		from_age: "Ab {age} Jahren.",
		propose: "Kunden fragen",
		placed_at: "bestellt um",
		sold_out: "Ausverkauft",
		find_dish: "Gericht suchen",
		touch_to_take_off: "Tippen Sie auf ein Gericht, um es bis morgen früh als ausverkauft zu markieren.",
		none_found: "Keine Gerichte gefunden. Versuchen Sie einen anderen Namen.",
		no_dishes: "Die Karte ist leer",
		no_dishes_hint: "Gerichte erscheinen hier, sobald sie auf der Karte stehen.",
		there: "Verfügbar",
		out_until: "Ausverkauft bis {day}, {time}",
		portions_left: {
			one: "Noch eine Portion",
			other: "Noch {count} Portionen"
		},
		count: "Portionen",
		count_dish: "Portionen übrig: {dish}",
		count_hint: "Nach der letzten Portion wird das Gericht als ausverkauft markiert.",
		sell_so_many: {
			one: "Eine Portion verkaufen",
			other: "{count} Portionen verkaufen"
		},
		do_not_count: "Begrenzung entfernen",
		allergen_gluten: "Gluten",
		allergen_crustaceans: "Krebstiere",
		allergen_eggs: "Eier",
		allergen_fish: "Fisch",
		allergen_peanuts: "Erdnüsse",
		allergen_soybeans: "Soja",
		allergen_milk: "Milch",
		allergen_nuts: "Schalenfrüchte",
		allergen_celery: "Sellerie",
		allergen_mustard: "Senf",
		allergen_sesame: "Sesam",
		allergen_sulphites: "Sulfite",
		allergen_lupin: "Lupinen",
		allergen_molluscs: "Weichtiere"
	},
	en: {
		app: "Kitchen",
		board: "Orders",
		manage: "Manage",
		tools: "Shortcuts",
		start_title: "Start your shift",
		log_in_hint: "Log in with the account that has access to your restaurant.",
		where: "Where are you working today?",
		prints: "Print tickets on this tablet",
		prints_hint: "Turn this on for one tablet only.",
		start_shift: "Start the shift",
		start_hint: "You will hear a test sound. After that, the tablet rings for every new order.",
		screen_hint: "This browser cannot keep the screen on. Turn off sleep mode in the settings of the tablet.",
		heard: "This is how a new order sounds. Too quiet? Turn the volume up.",
		once_more: "Play again",
		we_call: "If nobody responds to an order, we call the number ending in {digits}.",
		we_call_owners: "If nobody responds to an order, we call the owners.",
		nowhere: "You do not have access to a restaurant yet",
		nowhere_hint: "Send this link to the owner of your restaurant and ask for access.",
		copy_link: "Copy the link",
		link_copied: "The link is copied.",
		muted: "The sound is off. Tap here to hear new orders.",
		no_sound: "This tablet plays no sound. Check its speaker and volume, then tap here. Until then, watch this screen for new orders.",
		silent: "No connection since {time}. New orders do not arrive on this tablet. Check the Wi-Fi, or use another device.",
		quiet: "Stop the alarm",
		paused_until: "No new orders until {time}",
		open_again: "Resume orders",
		busy: "Each order takes {longer} longer",
		busy_until: "Each order takes {longer} longer until {time}",
		as_usual: "Back to normal",
		orders_wait: {
			one: "A new order is waiting",
			other: "{count} new orders are waiting"
		},
		to_board: "Show orders",
		open: "Open",
		open_until: "Open until {time}",
		open_until_day: "Open until {day}, {time}",
		closed: "Closed",
		closed_until: "Closed until {time}",
		closed_until_day: "Closed until {day}, {time}",
		busy_button: "Busy",
		busy_title: "Longer preparation time",
		busy_hint: "Customers see the longer time before they order.",
		for_how_long: "For how long?",
		longer_by: "{longer} longer per order",
		rest_of_day: "The rest of the day",
		pause: "Pause",
		pause_title: "Pause new orders",
		pause_hint: "Orders that you already have are not affected.",
		pause_until: "For {minutes}, until {time}",
		new: "New",
		no_new: "No new orders",
		cooking: "Preparing",
		no_cooking: "No orders in preparation",
		ready: "Ready",
		no_ready: "No orders ready",
		later: "For later",
		order: "Order {number}",
		details: "Details",
		now: "now",
		allergy: "Allergy:",
		ready_in: "Ready in",
		accept_for: "Accept for {day}, {time}",
		cannot: "Decline",
		start: "Start",
		is_ready: "Ready",
		asked: "Waiting for the customer’s answer",
		delivery: "Delivery",
		pickup: "Pickup",
		courier_sought: "Finding a courier",
		courier_coming: "Courier on the way",
		courier_here: "Courier is here",
		comes_back: "Being returned",
		say_code: "Tell the courier this code:",
		hand_over: "Hand over",
		waits: "{minutes} waiting",
		promised: "Promised to the customer",
		ready_at: "Ready at",
		total: "Total",
		courier_code: "Courier code",
		needs_longer: "Needs more time",
		something_missing: "Something is missing",
		print: "Print the ticket",
		cancel_this: "Cancel the order",
		reject: "Decline order {number}",
		reject_hint: "Choose a reason. The customer pays nothing and is informed at once.",
		cancel_order: "Cancel order {number}",
		cancel_hint: "Choose a reason. The customer gets a full refund, and your quality score goes down.",
		because_busy: "Too many orders",
		because_out_of_stock: "Something is sold out",
		because_closing_early: "We close early",
		because_equipment: "Equipment problem",
		because_cannot_read_note: "We do not understand the note",
		because_too_far: "The address is too far away",
		because_other: "Another reason",
		because_too_slow: "It would take too long",
		because_restaurant_closed: "We have to close",
		because_duplicate: "Duplicate order",
		what_is_out: "What is sold out?",
		out_until_morning: "Customers cannot order it until tomorrow morning.",
		hand_over_order: "Hand over order {number}",
		ask_for_pin: "Ask the customer for the six-digit code in their app",
		check_age: "Check ID: {age} or older",
		age_checked: "ID checked: {age} or older",
		age_hint: "Otherwise do not hand the order over.",
		nobody_came: "Not collected",
		to_pay: "To pay:",
		what_is_missing: "What is missing?",
		instead_of: "Instead of {dish}",
		propose_hint: "The customer answers within a few minutes, and never pays more.",
		only_so_many: {
			one: "Only {count}",
			other: "Only {count}"
		},
		leave_out: "Remove the dish",
		another_dish: "Another dish",
		no_substitute: "No dish at this price or less",
		contains_new: "This dish contains {allergens}. The customer will be asked.",
		contains: "Contains {allergens}.",
		contains_nothing: "No allergens.",
		not_stated: "Allergens not stated.",
		partly_stated: "There may be other allergens.",
		text_names: "The text suggests {allergens}.",
		from_age: "Ages {age} and over.",
		propose: "Ask the customer",
		placed_at: "ordered at",
		sold_out: "Sold out",
		find_dish: "Find a dish",
		touch_to_take_off: "Tap a dish to mark it as sold out until tomorrow morning.",
		none_found: "No dishes found. Try another name.",
		no_dishes: "The menu is empty",
		no_dishes_hint: "Dishes appear here as soon as they are on the menu.",
		there: "Available",
		out_until: "Sold out until {day}, {time}",
		portions_left: {
			one: "One portion left",
			other: "{count} portions left"
		},
		count: "Portions",
		count_dish: "Portions left: {dish}",
		count_hint: "The dish is marked as sold out after the last portion.",
		sell_so_many: {
			one: "Sell one portion",
			other: "Sell {count} portions"
		},
		do_not_count: "Remove the limit",
		allergen_gluten: "gluten",
		allergen_crustaceans: "crustaceans",
		allergen_eggs: "eggs",
		allergen_fish: "fish",
		allergen_peanuts: "peanuts",
		allergen_soybeans: "soybeans",
		allergen_milk: "milk",
		allergen_nuts: "nuts",
		allergen_celery: "celery",
		allergen_mustard: "mustard",
		allergen_sesame: "sesame",
		allergen_sulphites: "sulphites",
		allergen_lupin: "lupin",
		allergen_molluscs: "molluscs"
	},
	es: {
		app: "Cocina",
		board: "Pedidos",
		manage: "Gestión",
		tools: "Accesos rápidos",
		start_title: "Empiece su turno",
		log_in_hint: "Inicie sesión con la cuenta que tiene acceso a su restaurante.",
		where: "¿Dónde trabaja hoy?",
		prints: "Imprimir los tiques en esta tableta",
		prints_hint: "Actívelo en una sola tableta.",
		start_shift: "Empezar el turno",
		start_hint: "Oirá un sonido de prueba. Después, la tableta suena con cada pedido nuevo.",
		screen_hint: "Este navegador no puede mantener la pantalla encendida. Desactive la suspensión en los ajustes de la tableta.",
		heard: "Así suena un pedido nuevo. ¿Se oye poco? Suba el volumen.",
		once_more: "Escuchar otra vez",
		we_call: "Si nadie atiende un pedido, llamamos al teléfono que acaba en {digits}.",
		we_call_owners: "Si nadie atiende un pedido, llamamos a los propietarios.",
		nowhere: "Todavía no tiene acceso a ningún restaurante",
		nowhere_hint: "Envíe este enlace al propietario de su restaurante para que le dé acceso.",
		copy_link: "Copiar el enlace",
		link_copied: "Enlace copiado.",
		muted: "El sonido está desactivado. Toque aquí para oír los pedidos nuevos.",
		no_sound: "Esta tableta no emite sonido. Revise el altavoz y el volumen, y toque aquí. Mientras tanto, esté atento a la pantalla.",
		silent: "Sin conexión desde las {time}. Los pedidos nuevos no llegan a esta tableta. Compruebe el wifi o use otro dispositivo.",
		quiet: "Parar la alarma",
		paused_until: "Sin pedidos nuevos hasta las {time}",
		open_again: "Volver a aceptar pedidos",
		busy: "Cada pedido tarda {longer} más",
		busy_until: "Cada pedido tarda {longer} más hasta las {time}",
		as_usual: "Volver a lo normal",
		orders_wait: {
			one: "Hay un pedido nuevo",
			other: "Hay {count} pedidos nuevos"
		},
		to_board: "Ver pedidos",
		open: "Abierto",
		open_until: "Abierto hasta las {time}",
		open_until_day: "Abierto hasta {day}, {time}",
		closed: "Cerrado",
		closed_until: "Cerrado hasta las {time}",
		closed_until_day: "Cerrado hasta {day}, {time}",
		busy_button: "Mucho trabajo",
		busy_title: "Más tiempo de preparación",
		busy_hint: "Los clientes ven tiempos más largos antes de pedir.",
		for_how_long: "¿Durante cuánto tiempo?",
		longer_by: "{longer} más por pedido",
		rest_of_day: "El resto del día",
		pause: "Pausa",
		pause_title: "Pausar los pedidos nuevos",
		pause_hint: "No afecta a los pedidos que ya tiene.",
		pause_until: "{minutes}, hasta las {time}",
		new: "Nuevos",
		no_new: "No hay pedidos nuevos",
		cooking: "En preparación",
		no_cooking: "No hay pedidos en preparación",
		ready: "Listos",
		no_ready: "No hay pedidos listos",
		later: "Para más tarde",
		order: "Pedido {number}",
		details: "Detalles",
		now: "ahora",
		allergy: "Alergia:",
		ready_in: "Listo en",
		accept_for: "Aceptar para {day}, {time}",
		cannot: "Rechazar",
		start: "Empezar",
		is_ready: "Listo",
		asked: "Esperando la respuesta del cliente",
		delivery: "Entrega",
		pickup: "Recogida",
		courier_sought: "Buscando repartidor",
		courier_coming: "Repartidor en camino",
		courier_here: "El repartidor está aquí",
		comes_back: "Vuelve al restaurante",
		say_code: "Diga este código al repartidor:",
		hand_over: "Entregar",
		waits: "{minutes} esperando",
		promised: "Prometido al cliente",
		ready_at: "Listo a las",
		total: "Total",
		courier_code: "Código para el repartidor",
		needs_longer: "Necesita más tiempo",
		something_missing: "Falta algo",
		print: "Imprimir el tique",
		cancel_this: "Cancelar el pedido",
		reject: "Rechazar el pedido {number}",
		reject_hint: "Elija un motivo. El cliente no paga nada y se le avisa al momento.",
		cancel_order: "Cancelar el pedido {number}",
		cancel_hint: "Elija un motivo. Se reembolsa todo al cliente y baja su puntuación de calidad.",
		because_busy: "Demasiados pedidos",
		because_out_of_stock: "Se ha agotado algo",
		because_closing_early: "Cerramos antes",
		because_equipment: "Problema técnico",
		because_cannot_read_note: "No entendemos la nota",
		because_too_far: "La dirección está demasiado lejos",
		because_other: "Otro motivo",
		because_too_slow: "Tardaría demasiado",
		because_restaurant_closed: "Tenemos que cerrar",
		because_duplicate: "Pedido duplicado",
		what_is_out: "¿Qué se ha agotado?",
		out_until_morning: "Los clientes no pueden pedirlo hasta mañana por la mañana.",
		hand_over_order: "Entregar el pedido {number}",
		ask_for_pin: "Pida al cliente el código de seis cifras de su aplicación",
		check_age: "Pida un documento: {age} años o más",
		age_checked: "Documento comprobado: {age} años o más",
		age_hint: "Si no, no entregue el pedido.",
		nobody_came: "No recogido",
		to_pay: "A pagar:",
		what_is_missing: "¿Qué falta?",
		instead_of: "En lugar de {dish}",
		propose_hint: "El cliente responde en pocos minutos y nunca paga más.",
		only_so_many: {
			one: "Solo {count}",
			other: "Solo {count}"
		},
		leave_out: "Quitar el plato",
		another_dish: "Otro plato",
		no_substitute: "No hay platos de este precio o menos",
		contains_new: "Este plato contiene {allergens}. Se preguntará al cliente.",
		contains: "Contiene {allergens}.",
		contains_nothing: "Sin alérgenos.",
		not_stated: "Falta la información sobre alérgenos.",
		partly_stated: "Puede haber otros alérgenos.",
		text_names: "El texto sugiere {allergens}.",
		from_age: "A partir de {age} años.",
		propose: "Preguntar al cliente",
		placed_at: "pedido a las",
		sold_out: "Agotado",
		find_dish: "Buscar un plato",
		touch_to_take_off: "Toque un plato para marcarlo como agotado hasta mañana por la mañana.",
		none_found: "No se han encontrado platos. Pruebe con otro nombre.",
		no_dishes: "La carta está vacía",
		no_dishes_hint: "Los platos aparecen aquí en cuanto están en la carta.",
		there: "Disponible",
		out_until: "Agotado hasta {day}, {time}",
		portions_left: {
			one: "Queda una ración",
			other: "Quedan {count} raciones"
		},
		count: "Raciones",
		count_dish: "Raciones disponibles: {dish}",
		count_hint: "El plato se marca como agotado después de la última ración.",
		sell_so_many: {
			one: "Vender una ración",
			other: "Vender {count} raciones"
		},
		do_not_count: "Quitar el límite",
		allergen_gluten: "gluten",
		allergen_crustaceans: "crustáceos",
		allergen_eggs: "huevos",
		allergen_fish: "pescado",
		allergen_peanuts: "cacahuetes",
		allergen_soybeans: "soja",
		allergen_milk: "leche",
		allergen_nuts: "frutos de cáscara",
		allergen_celery: "apio",
		allergen_mustard: "mostaza",
		allergen_sesame: "sésamo",
		allergen_sulphites: "sulfitos",
		allergen_lupin: "altramuces",
		allergen_molluscs: "moluscos"
	},
	fr: {
		app: "Cuisine",
		board: "Commandes",
		manage: "Gestion",
		tools: "Raccourcis",
		start_title: "Commencez votre service",
		log_in_hint: "Connectez-vous avec le compte qui a accès à votre restaurant.",
		where: "Où travaillez-vous aujourd’hui\xA0?",
		prints: "Imprimer les tickets sur cette tablette",
		prints_hint: "À activer sur une seule tablette.",
		start_shift: "Commencer le service",
		start_hint: "Vous entendrez un son de test. Ensuite, la tablette sonne à chaque nouvelle commande.",
		screen_hint: "Ce navigateur ne peut pas garder l’écran allumé. Désactivez la veille dans les réglages de la tablette.",
		heard: "Voici le son d’une nouvelle commande. Trop faible\xA0? Montez le volume.",
		once_more: "Réécouter",
		we_call: "Si personne ne réagit à une commande, nous appelons le numéro qui se termine par {digits}.",
		we_call_owners: "Si personne ne réagit à une commande, nous appelons les propriétaires.",
		nowhere: "Vous n’avez encore accès à aucun restaurant",
		nowhere_hint: "Envoyez ce lien au propriétaire de votre restaurant pour qu’il vous donne accès.",
		copy_link: "Copier le lien",
		link_copied: "Le lien est copié.",
		muted: "Le son est désactivé. Touchez ici pour entendre les nouvelles commandes.",
		no_sound: "Cette tablette n’émet aucun son. Vérifiez le haut-parleur et le volume, puis touchez ici. En attendant, surveillez l’écran.",
		silent: "Pas de connexion depuis {time}. Les nouvelles commandes n’arrivent pas sur cette tablette. Vérifiez le Wi-Fi ou utilisez un autre appareil.",
		quiet: "Arrêter l’alarme",
		paused_until: "Pas de nouvelles commandes jusqu’à {time}",
		open_again: "Reprendre les commandes",
		busy: "Chaque commande prend {longer} de plus",
		busy_until: "Chaque commande prend {longer} de plus jusqu’à {time}",
		as_usual: "Retour à la normale",
		orders_wait: {
			one: "Une nouvelle commande attend",
			other: "{count} nouvelles commandes attendent"
		},
		to_board: "Voir les commandes",
		open: "Ouvert",
		open_until: "Ouvert jusqu’à {time}",
		open_until_day: "Ouvert jusqu’à {day}, {time}",
		closed: "Fermé",
		closed_until: "Fermé jusqu’à {time}",
		closed_until_day: "Fermé jusqu’à {day}, {time}",
		busy_button: "Coup de feu",
		busy_title: "Temps de préparation plus long",
		busy_hint: "Les clients voient des délais plus longs avant de commander.",
		for_how_long: "Pendant combien de temps\xA0?",
		longer_by: "{longer} de plus par commande",
		rest_of_day: "Le reste de la journée",
		pause: "Pause",
		pause_title: "Suspendre les nouvelles commandes",
		pause_hint: "Les commandes déjà reçues ne changent pas.",
		pause_until: "{minutes}, jusqu’à {time}",
		new: "Nouvelles",
		no_new: "Pas de nouvelle commande",
		cooking: "En préparation",
		no_cooking: "Aucune commande en préparation",
		ready: "Prêtes",
		no_ready: "Aucune commande prête",
		later: "Pour plus tard",
		order: "Commande {number}",
		details: "Détails",
		now: "maintenant",
		allergy: "Allergie\xA0:",
		ready_in: "Prête dans",
		accept_for: "Accepter pour {day}, {time}",
		cannot: "Refuser",
		start: "Commencer",
		is_ready: "Prête",
		asked: "En attente de la réponse du client",
		delivery: "Livraison",
		pickup: "À emporter",
		courier_sought: "Recherche d’un livreur",
		courier_coming: "Livreur en route",
		courier_here: "Le livreur est là",
		comes_back: "Revient au restaurant",
		say_code: "Donnez ce code au livreur\xA0:",
		hand_over: "Remettre",
		waits: "depuis {minutes}",
		promised: "Promis au client",
		ready_at: "Prête à",
		total: "Total",
		courier_code: "Code pour le livreur",
		needs_longer: "Il faut plus de temps",
		something_missing: "Il manque quelque chose",
		print: "Imprimer le ticket",
		cancel_this: "Annuler la commande",
		reject: "Refuser la commande {number}",
		reject_hint: "Choisissez une raison. Le client ne paie rien et il est prévenu tout de suite.",
		cancel_order: "Annuler la commande {number}",
		cancel_hint: "Choisissez une raison. Le client est entièrement remboursé, et votre note de qualité baisse.",
		because_busy: "Trop de commandes",
		because_out_of_stock: "Quelque chose est épuisé",
		because_closing_early: "Nous fermons plus tôt",
		because_equipment: "Problème technique",
		because_cannot_read_note: "Nous ne comprenons pas la note",
		because_too_far: "L’adresse est trop loin",
		because_other: "Une autre raison",
		because_too_slow: "Ce serait trop long",
		because_restaurant_closed: "Nous devons fermer",
		because_duplicate: "Commande en double",
		what_is_out: "Qu’est-ce qui est épuisé\xA0?",
		out_until_morning: "Les clients ne peuvent pas le commander jusqu’à demain matin.",
		hand_over_order: "Remettre la commande {number}",
		ask_for_pin: "Demandez au client le code à six chiffres de son application",
		check_age: "Vérifiez l’identité : {age} ans ou plus",
		age_checked: "Identité vérifiée : {age} ans ou plus",
		age_hint: "Sinon, ne remettez pas la commande.",
		nobody_came: "Non récupérée",
		to_pay: "À payer\xA0:",
		what_is_missing: "Que manque-t-il\xA0?",
		instead_of: "À la place de {dish}",
		propose_hint: "Le client répond en quelques minutes et ne paie jamais plus.",
		only_so_many: {
			one: "Seulement {count}",
			other: "Seulement {count}"
		},
		leave_out: "Retirer le plat",
		another_dish: "Un autre plat",
		no_substitute: "Aucun plat à ce prix ou moins",
		contains_new: "Ce plat contient\xA0: {allergens}. Le client sera consulté.",
		contains: "Contient : {allergens}.",
		contains_nothing: "Sans allergènes.",
		not_stated: "Allergènes non renseignés.",
		partly_stated: "D’autres allergènes sont possibles.",
		text_names: "Le texte évoque : {allergens}.",
		from_age: "Dès {age} ans.",
		propose: "Demander au client",
		placed_at: "commandée à",
		sold_out: "Épuisé",
		find_dish: "Chercher un plat",
		touch_to_take_off: "Touchez un plat pour l’indiquer comme épuisé jusqu’à demain matin.",
		none_found: "Aucun plat trouvé. Essayez un autre nom.",
		no_dishes: "La carte est vide",
		no_dishes_hint: "Les plats apparaissent ici dès qu’ils sont à la carte.",
		there: "Disponible",
		out_until: "Épuisé jusqu’à {day}, {time}",
		portions_left: {
			one: "Il reste une portion",
			other: "Il reste {count} portions"
		},
		count: "Portions",
		count_dish: "Portions restantes : {dish}",
		count_hint: "Le plat est indiqué comme épuisé après la dernière portion.",
		sell_so_many: {
			one: "Vendre une portion",
			other: "Vendre {count} portions"
		},
		do_not_count: "Retirer la limite",
		allergen_gluten: "gluten",
		allergen_crustaceans: "crustacés",
		allergen_eggs: "œufs",
		allergen_fish: "poisson",
		allergen_peanuts: "arachides",
		allergen_soybeans: "soja",
		allergen_milk: "lait",
		allergen_nuts: "fruits à coque",
		allergen_celery: "céleri",
		allergen_mustard: "moutarde",
		allergen_sesame: "sésame",
		allergen_sulphites: "sulfites",
		allergen_lupin: "lupin",
		allergen_molluscs: "mollusques"
	},
	pt: {
		app: "Cozinha",
		board: "Pedidos",
		manage: "Gestão",
		tools: "Atalhos",
		start_title: "Comece o seu turno",
		log_in_hint: "Inicie sessão com a conta que tem acesso ao seu restaurante.",
		where: "Onde trabalha hoje?",
		prints: "Imprimir os talões neste tablet",
		prints_hint: "Ative isto num só tablet.",
		start_shift: "Começar o turno",
		start_hint: "Ouvirá um som de teste. Depois, o tablet toca a cada novo pedido.",
		screen_hint: "Este navegador não consegue manter o ecrã ligado. Desative a suspensão nas definições do tablet.",
		heard: "É assim que soa um novo pedido. Está baixo? Aumente o volume.",
		once_more: "Ouvir outra vez",
		we_call: "Se ninguém reagir a um pedido, ligamos para o número que termina em {digits}.",
		we_call_owners: "Se ninguém reagir a um pedido, ligamos aos proprietários.",
		nowhere: "Ainda não tem acesso a nenhum restaurante",
		nowhere_hint: "Envie esta ligação ao proprietário do seu restaurante para que lhe dê acesso.",
		copy_link: "Copiar a ligação",
		link_copied: "Ligação copiada.",
		muted: "O som está desligado. Toque aqui para ouvir os novos pedidos.",
		no_sound: "Este tablet não emite som. Verifique o altifalante e o volume e toque aqui. Até lá, esteja atento ao ecrã.",
		silent: "Sem ligação desde as {time}. Os novos pedidos não chegam a este tablet. Verifique o Wi-Fi ou use outro aparelho.",
		quiet: "Parar o alarme",
		paused_until: "Sem novos pedidos até às {time}",
		open_again: "Voltar a aceitar pedidos",
		busy: "Cada pedido demora mais {longer}",
		busy_until: "Cada pedido demora mais {longer} até às {time}",
		as_usual: "Voltar ao normal",
		orders_wait: {
			one: "Há um novo pedido à espera",
			other: "Há {count} novos pedidos à espera"
		},
		to_board: "Ver pedidos",
		open: "Aberto",
		open_until: "Aberto até às {time}",
		open_until_day: "Aberto até {day}, {time}",
		closed: "Fechado",
		closed_until: "Fechado até às {time}",
		closed_until_day: "Fechado até {day}, {time}",
		busy_button: "Muito trabalho",
		busy_title: "Mais tempo de preparação",
		busy_hint: "Os clientes veem tempos mais longos antes de pedir.",
		for_how_long: "Durante quanto tempo?",
		longer_by: "Mais {longer} por pedido",
		rest_of_day: "O resto do dia",
		pause: "Pausa",
		pause_title: "Pausar novos pedidos",
		pause_hint: "Não afeta os pedidos que já tem.",
		pause_until: "{minutes}, até às {time}",
		new: "Novos",
		no_new: "Sem novos pedidos",
		cooking: "Em preparação",
		no_cooking: "Sem pedidos em preparação",
		ready: "Prontos",
		no_ready: "Sem pedidos prontos",
		later: "Para mais tarde",
		order: "Pedido {number}",
		details: "Detalhes",
		now: "agora",
		allergy: "Alergia:",
		ready_in: "Pronto em",
		accept_for: "Aceitar para {day}, {time}",
		cannot: "Recusar",
		start: "Começar",
		is_ready: "Pronto",
		asked: "À espera da resposta do cliente",
		delivery: "Entrega",
		pickup: "Levantamento",
		courier_sought: "À procura de estafeta",
		courier_coming: "Estafeta a caminho",
		courier_here: "O estafeta chegou",
		comes_back: "Volta ao restaurante",
		say_code: "Diga este código ao estafeta:",
		hand_over: "Entregar",
		waits: "{minutes} à espera",
		promised: "Prometido ao cliente",
		ready_at: "Pronto às",
		total: "Total",
		courier_code: "Código para o estafeta",
		needs_longer: "Precisa de mais tempo",
		something_missing: "Falta alguma coisa",
		print: "Imprimir o talão",
		cancel_this: "Cancelar o pedido",
		reject: "Recusar o pedido {number}",
		reject_hint: "Escolha um motivo. O cliente não paga nada e é avisado de imediato.",
		cancel_order: "Cancelar o pedido {number}",
		cancel_hint: "Escolha um motivo. O cliente é totalmente reembolsado e a sua pontuação de qualidade desce.",
		because_busy: "Demasiados pedidos",
		because_out_of_stock: "Algo esgotou",
		because_closing_early: "Fechamos mais cedo",
		because_equipment: "Problema técnico",
		because_cannot_read_note: "Não percebemos a nota",
		because_too_far: "A morada fica longe demais",
		because_other: "Outro motivo",
		because_too_slow: "Demoraria demasiado",
		because_restaurant_closed: "Temos de fechar",
		because_duplicate: "Pedido duplicado",
		what_is_out: "O que esgotou?",
		out_until_morning: "Os clientes não o podem pedir até amanhã de manhã.",
		hand_over_order: "Entregar o pedido {number}",
		ask_for_pin: "Peça ao cliente o código de seis algarismos da aplicação",
		check_age: "Peça a identificação: {age} anos ou mais",
		age_checked: "Identificação verificada: {age} anos ou mais",
		age_hint: "Caso contrário, não entregue o pedido.",
		nobody_came: "Não levantado",
		to_pay: "A pagar:",
		what_is_missing: "O que falta?",
		instead_of: "Em vez de {dish}",
		propose_hint: "O cliente responde em poucos minutos e nunca paga mais.",
		only_so_many: {
			one: "Só {count}",
			other: "Só {count}"
		},
		leave_out: "Retirar o prato",
		another_dish: "Outro prato",
		no_substitute: "Nenhum prato a este preço ou menos",
		contains_new: "Este prato contém {allergens}. Vamos perguntar ao cliente.",
		contains: "Contém {allergens}.",
		contains_nothing: "Sem alergénios.",
		not_stated: "Falta a informação sobre alergénios.",
		partly_stated: "Pode haver outros alergénios.",
		text_names: "O texto sugere {allergens}.",
		from_age: "A partir dos {age} anos.",
		propose: "Perguntar ao cliente",
		placed_at: "pedido às",
		sold_out: "Esgotado",
		find_dish: "Procurar um prato",
		touch_to_take_off: "Toque num prato para o marcar como esgotado até amanhã de manhã.",
		none_found: "Nenhum prato encontrado. Tente outro nome.",
		no_dishes: "A ementa está vazia",
		no_dishes_hint: "Os pratos aparecem aqui assim que estiverem na ementa.",
		there: "Disponível",
		out_until: "Esgotado até {day}, {time}",
		portions_left: {
			one: "Resta uma dose",
			other: "Restam {count} doses"
		},
		count: "Doses",
		count_dish: "Doses restantes: {dish}",
		count_hint: "O prato é marcado como esgotado depois da última dose.",
		sell_so_many: {
			one: "Vender uma dose",
			other: "Vender {count} doses"
		},
		do_not_count: "Retirar o limite",
		allergen_gluten: "glúten",
		allergen_crustaceans: "crustáceos",
		allergen_eggs: "ovos",
		allergen_fish: "peixe",
		allergen_peanuts: "amendoins",
		allergen_soybeans: "soja",
		allergen_milk: "leite",
		allergen_nuts: "frutos de casca rija",
		allergen_celery: "aipo",
		allergen_mustard: "mostarda",
		allergen_sesame: "sésamo",
		allergen_sulphites: "sulfitos",
		allergen_lupin: "tremoço",
		allergen_molluscs: "moluscos"
	}
});
// src/map/tiles.ts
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
			this.#tiles.set(key, read$6(await this.#source.load(level, x, y) ?? {}));
			const [oldest] = this.#tiles.keys();
			if (this.#tiles.size > MOST_TILES && oldest) this.#tiles.delete(oldest);
		} catch {
			this.#tiles.delete(key);
		}
		for (const onTile of this.#listeners) onTile();
	}
};
var read$6 = ({ l: labels = [], ...paths }) => {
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
var read$5 = () => answer("GET /v1/city");
var loadCity = () => city().load(read$5);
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
	return city().loadUntilAnswered(read$5);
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
// src/start/version.ts
var LOOK_MS$2 = 36e5;
var waiting$1 = y$1();
O(() => waiting$1.value !== void 0);
var changeOver = () => waiting$1.value?.postMessage("change over");
var changeOverWhen = (isQuiet) => x(() => {
	if (waiting$1.value && isQuiet()) changeOver();
});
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
	followCity();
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
		time: time$1(at)
	}) : void 0,
	restaurant_paused: ({ until }) => isText(until) ? problem("restaurant_paused_until", { time: time$1(until) }) : void 0,
	too_early: ({ from }) => isText(from) ? problem("too_early", { time: time$1(from) }) : void 0,
	cash_barred: ({ debt }) => withAmount(debt, (amount) => problem("cash_barred", { amount })),
	over_captured: ({ left }) => withAmount(left, (amount) => problem("over_captured", { amount })),
	below_minimum: ({ minimum }) => withAmount(minimum, (amount) => problem("below_minimum", { amount })),
	tip_too_high: ({ at_most }) => withAmount(at_most, (amount) => problem("tip_too_high", { amount })),
	pin_wrong: ({ tries_left: left }) => problem("pin_wrong", { count: Number(left ?? 0) }),
	limit_reached: ({ at_most: most }) => problem("limit_reached", { count: Number(most ?? 0) }),
	internal: ({ request_id: request }) => problem("internal", { request: request ?? "–" }),
	rate_limited: ({ retry_after_ms: wait }) => wait && wait > 6e4 ? problem("rate_limited_until", { time: time$1(now() + wait) }) : void 0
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
	const last = FIELDS.find((name) => pointer.endsWith(`/${name}`));
	return last ? problem(`field_${last}`) : problem("field");
};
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
// src/ui/skeleton.tsx
var Skeleton = ({ rows = 4, plain }) => a("div", {
	class: "skeleton",
	role: "status",
	children: [a("span", {
		class: "heard",
		children: shared("loading")
	}), Array.from({ length: rows }, (_, row) => a("div", { class: plain ? "grey text" : "grey entry" }, row))]
});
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
// src/kitchen/shift/clock.ts
var SECOND_MS = 1e3;
var time = y$1(now());
var second = time;
var minute = y$1(Math.floor(now() / 6e4));
var minuteNow = () => minute.value * 6e4;
var startClock = () => {
	const tick = () => {
		time.value = now();
		minute.value = Math.floor(time.value / 6e4);
	};
	tick();
	const timer = setInterval(tick, SECOND_MS);
	return () => clearInterval(timer);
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
		title: time$1(end),
		children: countdown(left.value)
	});
};
// src/kitchen/shift/followed.ts
var AGAIN_MS = 2e3;
var followed = (name, read) => {
	const content = () => contentOf(name());
	let isAsked = false;
	let reading;
	const readAll = async () => {
		while (isAsked) {
			isAsked = false;
			const wanted = content();
			await wanted.load(read);
			const { error } = wanted;
			if (error !== void 0 && !isRefused(error)) again(wanted);
		}
	};
	const again = async (failed) => {
		await pauseFor(AGAIN_MS);
		if (failed === content()) await refresh();
	};
	const refresh = () => {
		isAsked = true;
		reading ??= readAll().finally(() => {
			reading = void 0;
		});
		return reading;
	};
	return {
		content,
		refresh
	};
};
// src/kitchen/shift/tablet.ts
var chosen$1 = y$1();
var tablet = chosen$1;
var recallTablet = () => {
	chosen$1.value = small.read("tablet");
};
var changeTablet = (change) => {
	chosen$1.value = {
		...chosen$1.peek() ?? {
			restaurant_id: "",
			prints: false,
			isOn: false
		},
		...change
	};
	small.write("tablet", chosen$1.value);
};
var workplace = () => me.value?.restaurants?.find(({ restaurant_id: id }) => id === chosen$1.value?.restaurant_id);
var here = () => ({ id: chosen$1.value?.restaurant_id ?? "" });
var manages = () => {
	const role = workplace()?.role;
	return role === "manager" || role === "owner";
};
// src/kitchen/shift/house.ts
var house = followed(() => `restaurant/${here().id}`, () => answer("GET /v1/restaurants/{id}", { path: here() }));
var followHours = (now) => {
	const { value } = house.content();
	if (!value) return;
	const { delivery, pickup, paused_until, busy_until } = value;
	if ([
		delivery.until,
		delivery.next_open,
		pickup.until,
		paused_until,
		busy_until
	].some((end) => end != null && Date.parse(end) <= now)) house.refresh();
};
var sayHowItIs = async (said) => {
	const { value } = house.content();
	const [delivery, pickup] = [value?.delivery.reason !== "off", value?.pickup.reason !== "off"];
	const body = {
		...said,
		delivery,
		pickup
	};
	await call("PUT /v1/restaurant/{id}/availability", {
		path: here(),
		body
	});
	await house.refresh();
};
// src/ui/toast.tsx
var SHOWN_MS = 5e3;
var WITH_ACTION_MS = 1e4;
var SIGNS = {
	good: "check",
	bad: "alert"
};
var shown = y$1([]);
var heard$1 = y$1("");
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
	heard$1.value = text;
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
		children: heard$1.value
	})] });
};
// src/core/contents.ts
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
// src/kitchen/board/view.ts
var READY_IN = [
	10,
	15,
	20,
	30
];
var LATER_MS = 36e5;
var MINUTE_MS$2 = 6e4;
var lastStep = (order, what) => order.timeline.findLastIndex((step) => step.what === what);
var rings = (order) => {
	if (order.seen_at) return false;
	if (order.state === "placed") return true;
	if (order.state !== "accepted") return false;
	const [placed, accepted] = [lastStep(order, "order.placed"), lastStep(order, "order.accepted")];
	return order.timeline[placed]?.at === order.timeline[accepted]?.at || lastStep(order, "order.kitchen_due") > accepted;
};
var isLater = (order, now) => order.when !== "asap" && order.state === "accepted" && lastStep(order, "order.kitchen_due") < 0 && timeOf(order.ready_at) - now > LATER_MS;
var timeOf = (at) => at ? Date.parse(at) : 0;
var by = (at) => (one, other) => timeOf(at(one)) - timeOf(at(other)) || one.order_id.localeCompare(other.order_id);
var placesOf = (orders, now) => {
	const inState = (...states) => orders.filter(({ state }) => states.includes(state));
	const accepted = inState("accepted", "preparing").sort(by((order) => order.ready_at));
	const comesBack = ({ delivery_state: state }) => state === "failed" || state === "returning";
	return {
		fresh: inState("placed").sort(by((order) => order.accept_by)),
		cooking: accepted.filter((order) => !isLater(order, now)),
		later: accepted.filter((order) => isLater(order, now)),
		ready: inState("ready").sort(by((order) => order.ready_at)),
		returning: inState("handed_off").filter(comesBack)
	};
};
var minutesTo = (at, now) => {
	const minutes = (Date.parse(at) - now) / MINUTE_MS$2;
	return minutes > 0 ? Math.ceil(minutes) : Math.trunc(minutes) + 0;
};
var usual = (minutes) => READY_IN.find((answer) => answer >= minutes) ?? READY_IN[READY_IN.length - 1] ?? minutes;
var ALLERGY = [
	/al{1,2}[eé]rg|ana(?:ph|f)[yi]l|c(?:o?e|œ)lia[cq]|celíac|zöliak|intoler|unverträgl/i,
	/ал{1,2}ерг|αλλεργ/i,
	/حساسي|אלרגי|过敏|過敏|アレルギー|알레르기/
];
var isAllergy = (note) => ALLERGY.some((words) => words.test(note.normalize("NFC")));
var numberOf = (order) => order.number ?? order.order_id.slice(-4).toUpperCase();
var ageToCheck = ({ fulfilment, receipt }) => fulfilment === "pickup" ? contentsOf(...receipt.lines).age : 0;
// src/kitchen/board/orders.ts
var STATES$2 = [
	"placed",
	"accepted",
	"preparing",
	"ready",
	"handed_off"
];
var PAGE$2 = 100;
var PAGES_MOST = 5;
var MINUTE_MS$1 = 6e4;
var answered = new Map();
var newest = (read) => {
	const known = answered.get(read.order_id);
	if (known && known.revision > read.revision) return known;
	answered.delete(read.order_id);
	return read;
};
var readAll$1 = async () => {
	const orders = [];
	let cursor;
	for (let page = 1;; page++) {
		const query = {
			state: STATES$2,
			limit: PAGE$2,
			cursor
		};
		const done = await answer("GET /v1/restaurant/{id}/orders", {
			path: here(),
			query
		});
		orders.push(...done.value.data);
		cursor = done.value.next_cursor ?? void 0;
		if (cursor && page < PAGES_MOST) continue;
		for (const id of answered.keys()) if (!orders.some(({ order_id }) => order_id === id)) answered.delete(id);
		return {
			...done,
			value: orders.map(newest)
		};
	}
};
var orders = followed(() => `orders/${here().id}`, readAll$1);
var take = (order) => {
	answered.set(order.order_id, order);
	const content = orders.content();
	content.set((content.value ?? []).map((one) => one.order_id === order.order_id ? order : one));
};
var tried = async (act) => {
	try {
		const order = await act();
		if (order) take(order);
		return;
	} catch (error) {
		orders.refresh();
		return explain(error).text;
	}
};
var told$1 = async (saying) => {
	const text = await saying;
	if (text) toast({
		text,
		kind: "bad"
	});
};
var of$1 = (order) => ({ path: {
	...here(),
	order_id: order.order_id
} });
var say = (order, body) => tried(() => call("PATCH /v1/restaurant/{id}/order/{order_id}/status", {
	...of$1(order),
	body
}));
var accept = (order, minutes) => say(order, {
	status: "accepted",
	ready_in_minutes: minutes
});
var delay = (order, minutes) => tried(async () => {
	const from = Math.max(order.ready_at ? Date.parse(order.ready_at) : 0, now());
	const body = { ready_at: new Date(from + minutes * MINUTE_MS$1).toISOString() };
	await call("POST /v1/restaurant/{id}/order/{order_id}/delay", {
		...of$1(order),
		body
	});
	await orders.refresh();
});
var propose = (order, line, instead) => tried(() => call("POST /v1/restaurant/{id}/order/{order_id}/substitution", {
	...of$1(order),
	body: {
		line,
		instead
	}
}));
var touched = y$1({});
var isRinging = (order) => rings(order) && order.revision > (touched.value[order.order_id] ?? 0);
var touch = async (order) => {
	if (!isRinging(order)) return;
	touched.value = {
		...touched.value,
		[order.order_id]: order.revision
	};
	try {
		await call("POST /v1/restaurant/{id}/order/{order_id}/seen", of$1(order));
		await orders.refresh();
	} catch {
		const { [order.order_id]: _, ...others } = touched.value;
		touched.value = others;
	}
};
// src/kitchen/board/ticket.tsx
var Ticket = ({ order, way, end, look, place, onTouch, onOpen, children }) => {
	const number = numberOf(order);
	const note = order.note ?? "";
	const isUrgent = isAllergy(note);
	const age = ageToCheck(order);
	return a("article", {
		class: `ticket ${look ?? ""}`,
		"aria-label": t("order", { number }),
		"data-moved": place % 4,
		onPointerDown: onTouch,
		children: a("div", {
			class: "inside",
			children: [
				a("header", { children: [
					a("h3", { children: onOpen ? a("button", {
						type: "button",
						class: "open",
						onClick: onOpen,
						children: [
							a("span", {
								class: "number",
								children: number
							}),
							a("span", {
								class: "heard",
								children: t("details")
							}),
							a(Icon, { name: "next" })
						]
					}) : a("span", {
						class: "number",
						children: number
					}) }),
					a("p", {
						class: "way",
						children: way
					}),
					a("div", {
						class: "end",
						children: end
					})
				] }),
				a("div", {
					class: "what",
					children: [
						isUrgent && a(Note, { text: note }),
						a(Dishes$1, { lines: order.receipt.lines }),
						note && !isUrgent && a(Note, { text: note }),
						age > 0 && a(Note, {
							urgent: false,
							text: t("check_age", { age })
						})
					]
				}),
				children && a("footer", { children })
			]
		})
	});
};
var Dishes$1 = ({ lines }) => a("ul", {
	class: "dishes",
	children: lines.map((line, place) => a("li", { children: [a("b", {
		class: line.quantity > 1 ? "times many" : "times",
		children: [line.quantity, "×"]
	}), a("div", {
		class: "grow",
		children: [
			a("bdi", {
				class: "dish",
				children: line.title
			}),
			line.options.length > 0 && a("p", {
				class: "options-chosen",
				children: line.options.map(({ option_id: id, title, quantity }) => a("span", { children: a("bdi", { children: quantity > 1 ? `${quantity}× ${title}` : title }) }, id))
			}),
			line.note && a(Note, { text: line.note })
		]
	})] }, place))
});
var Note = ({ text, urgent }) => {
	const isUrgent = urgent ?? isAllergy(text);
	return a("p", {
		class: isUrgent ? "said allergy" : "said",
		children: [a(Icon, { name: isUrgent ? "alert" : "note" }), a("span", { children: [isUrgent && a("b", { children: [t("allergy"), " "] }), a("bdi", { children: text })] })]
	});
};
var Due = ({ at }) => {
	const left = useComputed(() => minutesTo(at, second.value));
	const isLate = left.value < 0;
	return a("div", {
		class: isLate ? "due late" : "due",
		children: [a("bdi", {
			class: "left number",
			children: left.value === 0 ? t("now") : isLate ? `+${minutes(-left.value)}` : minutes(left.value)
		}), a("time", {
			class: "number",
			dateTime: at,
			children: time$1(at)
		})]
	});
};
// src/kitchen/board/columns.tsx
var URGENT_S = 60;
var Column = (props) => a("section", {
	class: `column ${props.class}`,
	"aria-label": props.name,
	children: [a("h2", { children: [
		a(Icon, { name: props.icon }),
		props.name,
		props.count > 0 && a(Count, { value: props.count })
	] }), a("div", {
		class: "tickets",
		children: [props.count === 0 && a("p", {
			class: "none",
			children: props.empty
		}), props.children]
	})]
});
var Columns = ({ places, onOpen }) => {
	const { fresh, cooking, later, ready, returning } = places;
	return a("div", {
		class: "board",
		children: [
			a(Column, {
				name: t("new"),
				icon: "bell",
				class: "fresh",
				count: fresh.length,
				empty: t("no_new"),
				children: fresh.map((order, place) => a(Fresh, {
					order,
					place,
					onOpen
				}, order.order_id))
			}),
			a(Column, {
				name: t("cooking"),
				icon: "pot",
				class: "cooking",
				count: cooking.length,
				empty: t("no_cooking"),
				children: [cooking.map((order, place) => a(Cooking, {
					order,
					place,
					onOpen
				}, order.order_id)), later.length > 0 && a(Later, {
					orders: later,
					onOpen
				})]
			}),
			a(Column, {
				name: t("ready"),
				icon: "bag",
				class: "ready",
				count: ready.length + returning.length,
				empty: t("no_ready"),
				children: [returning.map((order, place) => a(Returning, {
					order,
					place
				}, order.order_id)), ready.map((order, place) => a(Ready, {
					order,
					place: place + returning.length,
					onOpen
				}, order.order_id))]
			})
		]
	});
};
var Fresh = ({ order, place, onOpen }) => {
	const isSending = useSignal(false);
	const own = usual(house.content().value?.preparation_minutes ?? READY_IN[1]);
	const take = async (ready) => {
		isSending.value = true;
		await told$1(accept(order, ready));
		isSending.value = false;
	};
	const slot = order.when === "asap" ? void 0 : order.when.slot;
	return a(Ticket, {
		order,
		place,
		look: isRinging(order) ? "new" : void 0,
		way: a(Way, { order }),
		end: order.accept_by && a(Countdown, {
			until: order.accept_by,
			urgent_s: URGENT_S
		}),
		onTouch: () => void touch(order),
		onOpen: () => onOpen("details", order),
		children: [a("div", {
			class: "side",
			children: [a("p", {
				class: "grow soft",
				"aria-hidden": "true",
				children: !slot && t("ready_in")
			}), a("button", {
				type: "button",
				class: "cannot",
				onClick: () => onOpen("reject", order),
				children: t("cannot")
			})]
		}), slot ? a(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: () => take(),
			children: t("accept_for", {
				day: day(slot),
				time: time$1(slot)
			})
		}) : a("fieldset", {
			class: "ready-in",
			disabled: isSending.value,
			children: [a("legend", {
				class: "heard",
				children: t("ready_in")
			}), READY_IN.map((answer) => a(Button, {
				large: true,
				kind: answer === own ? "main" : "plain",
				onPress: () => take(answer),
				children: a("span", {
					class: "answer number",
					children: [
						answer,
						" ",
						a("small", { children: "min" })
					]
				})
			}, answer))]
		})]
	});
};
var Cooking = ({ order, place, onOpen }) => {
	const { ready_at: at, substitution } = order;
	const isLate = useComputed(() => at != null && minutesTo(at, second.value) < 0);
	const isWaiting = order.state === "accepted";
	return a(Ticket, {
		order,
		place,
		look: isRinging(order) ? "new" : isLate.value ? "late" : void 0,
		way: a(Way, { order }),
		end: at && a(Due, { at }),
		onTouch: () => void touch(order),
		onOpen: () => onOpen("details", order),
		children: substitution ? a("p", {
			class: "asked",
			role: "status",
			children: [a("span", {
				class: "grow",
				children: t("asked")
			}), a(Countdown, {
				until: substitution.answer_by,
				urgent_s: 0
			})]
		}) : a("div", {
			class: "steps",
			children: [isWaiting && a(Button, {
				kind: "main",
				large: true,
				icon: "pot",
				onPress: () => told$1(say(order, { status: "preparing" })),
				children: t("start")
			}), a(Button, {
				kind: isWaiting ? "plain" : "main",
				large: true,
				icon: "check",
				onPress: () => told$1(say(order, { status: "ready" })),
				children: t("is_ready")
			})]
		})
	});
};
var Later = ({ orders, onOpen }) => a("section", {
	class: "later",
	children: [a("h3", { children: t("later") }), a("ul", { children: orders.map((order) => a("li", { children: a("button", {
		type: "button",
		onClick: () => onOpen("details", order),
		children: [
			a("b", {
				class: "number",
				children: numberOf(order)
			}),
			a("span", {
				class: "grow",
				children: order.receipt.lines.map(({ title }) => title).join(", ")
			}),
			order.ready_at && a("span", {
				class: "number",
				children: [
					day(order.ready_at),
					" ",
					time$1(order.ready_at)
				]
			})
		]
	}) }, order.order_id)) })]
});
var Ready = ({ order, place, onOpen }) => a(Ticket, {
	order,
	place,
	look: "calm",
	way: a(Way, { order }),
	end: order.ready_at && a(Waits, { since: order.ready_at }),
	onOpen: () => onOpen("details", order),
	children: order.fulfilment === "pickup" && a(Button, {
		kind: "main",
		large: true,
		wide: true,
		onPress: () => onOpen("hand_over", order),
		children: t("hand_over")
	})
});
var Waits = ({ since }) => {
	return a("bdi", {
		class: "waits number",
		children: t("waits", { minutes: minutes(useComputed(() => Math.max(0, -minutesTo(since, second.value))).value) })
	});
};
var Returning = ({ order, place }) => a(Ticket, {
	order,
	place,
	look: "late",
	way: t("comes_back"),
	end: null,
	children: order.handover_code && a("p", {
		class: "code",
		children: [
			t("say_code"),
			" ",
			a("b", {
				class: "number",
				children: order.handover_code
			})
		]
	})
});
var Way = ({ order }) => {
	if (order.fulfilment === "pickup") return a($, { children: t("pickup") });
	if (order.state === "placed") return a($, { children: t("delivery") });
	if (order.delivery_state === "at_store") return a("b", {
		class: "is-here",
		children: [a(Icon, { name: "bike" }), t("courier_here")]
	});
	return a($, { children: t(order.delivery_state === "assigned" ? "courier_coming" : "courier_sought") });
};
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
// src/kitchen/print/paper.tsx
var Paper = ({ order }) => {
	const { receipt, note, ready_at: ready, when } = order;
	const age = ageToCheck(order);
	const isCash = order.payment_state === "cash_due" && order.fulfilment === "pickup";
	return a($, { children: [
		a("header", { children: [a("b", {
			class: "name",
			children: numberOf(order)
		}), ready && a("p", {
			class: "end",
			children: [when !== "asap" && a("small", { children: day(ready) }), time$1(ready)]
		})] }),
		a("p", { children: [
			t(order.fulfilment === "pickup" ? "pickup" : "delivery"),
			" · ",
			t("placed_at"),
			" ",
			time$1(order.placed_at)
		] }),
		note && a(Said, { text: note }),
		a("ul", { children: receipt.lines.map((line, at) => a(Line$1, { line }, at)) }),
		age > 0 && a("p", {
			class: "framed",
			children: t("check_age", { age })
		}),
		isCash && a("p", {
			class: "cash",
			children: [
				t("to_pay"),
				" ",
				a("b", { children: money(receipt.total) })
			]
		}),
		a("footer", { children: order.restaurant_name })
	] });
};
var Line$1 = ({ line }) => a("li", { children: [a("b", { children: [line.quantity, "×"] }), a("div", { children: [
	a("bdi", {
		class: "strong",
		children: line.title
	}),
	line.options.map(({ option_id: id, title, quantity }) => a("p", { children: ["+ ", quantity > 1 ? `${quantity}× ${title}` : title] }, id)),
	line.note && a(Said, { text: line.note })
] })] });
var Said = ({ text }) => a("p", {
	class: isAllergy(text) ? "framed warning" : "framed",
	children: [isAllergy(text) && a("b", { children: [t("allergy"), " "] }), text]
});
// src/kitchen/print/print.tsx
var PATIENCE_MS$1 = 6e4;
var MM_PER_PX = 25.4 / 96;
var WIDTH_MM = 72;
var waiting = [];
var isPrinting = false;
var printed = () => small.read("printed") ?? [];
var printTicket = (order) => {
	waiting.push(order);
	printAll();
};
var printNew = (orders) => {
	const known = [...printed(), ...waiting.map(({ ticket_id: id }) => id)];
	for (const order of orders) if (order.ticket_id && !known.includes(order.ticket_id)) printTicket(order);
};
var printAll = async () => {
	if (isPrinting) return;
	isPrinting = true;
	for (let [next] = waiting; next; [next] = waiting) {
		await printOne(next);
		if (next.ticket_id) small.write("printed", [...printed(), next.ticket_id].slice(-500));
		waiting.shift();
	}
	isPrinting = false;
};
var printOne = async (order) => {
	const host = document.createElement("div");
	host.className = "paper";
	document.body.append(host);
	J(a(Paper, { order }), host);
	const height = Math.ceil(host.offsetHeight * MM_PER_PX) + 1;
	const page = new CSSStyleSheet();
	page.replaceSync(`@page { size: ${WIDTH_MM}mm ${height}mm; margin: 0 }`);
	const before = document.adoptedStyleSheets;
	document.adoptedStyleSheets = [...before, page];
	const stop = new AbortController();
	const done = new Promise((resolve) => {
		window.addEventListener("afterprint", resolve, { signal: stop.signal });
		setTimeout(resolve, PATIENCE_MS$1);
	});
	window.print();
	await done;
	stop.abort();
	document.adoptedStyleSheets = before;
	J(null, host);
	host.remove();
};
// src/kitchen/board/problem.tsx
var Problem = ({ text }) => a("div", {
	role: "alert",
	children: text && a("p", {
		class: "problem",
		children: [a(Icon, { name: "alert" }), text]
	})
});
// src/kitchen/board/detail-sheet.tsx
var LONGER$1 = [
	5,
	10,
	15,
	20
];
var DetailSheet = ({ order, onReject, onReplace, onClose }) => {
	const isCooking = order.state === "accepted" || order.state === "preparing";
	const { note, promised, substitution, handover_code: code } = order;
	return a(Sheet, {
		aside: true,
		title: t("order", { number: numberOf(order) }),
		onClose,
		children: [
			a("dl", {
				class: "facts",
				children: [
					a(Fact, {
						name: t("promised"),
						children: [order.when === "asap" ? "" : `${day(promised.from)}, `, span(promised.from, promised.to)]
					}),
					order.ready_at && a(Fact, {
						name: t("ready_at"),
						children: time$1(order.ready_at)
					}),
					a(Fact, {
						name: t("total"),
						children: money(order.receipt.total)
					}),
					code && order.fulfilment === "delivery" && a(Fact, {
						name: t("courier_code"),
						children: code
					})
				]
			}),
			note && a(Note, { text: note }),
			a(Dishes$1, { lines: order.receipt.lines }),
			substitution && a("p", {
				class: "asked",
				children: t("asked")
			}),
			isCooking && !substitution && a($, { children: [a(Delay, { order }), a(Button, {
				large: true,
				wide: true,
				icon: "turn",
				onPress: onReplace,
				children: t("something_missing")
			})] }),
			a(Button, {
				large: true,
				wide: true,
				icon: "print",
				onPress: () => printTicket(order),
				children: t("print")
			}),
			a(Button, {
				kind: "bad",
				large: true,
				wide: true,
				onPress: onReject,
				children: t(order.state === "placed" ? "cannot" : "cancel_this")
			})
		]
	});
};
var Fact = ({ name, children }) => a("div", { children: [a("dt", {
	class: "soft",
	children: name
}), a("dd", {
	class: "number strong",
	children
})] });
var Delay = ({ order }) => {
	const problem = useSignal();
	const needLonger = async (more) => {
		problem.value = await delay(order, more);
	};
	return a("fieldset", {
		class: "longer",
		children: [
			a("legend", { children: t("needs_longer") }),
			LONGER$1.map((more) => a(Button, {
				large: true,
				onPress: () => needLonger(more),
				children: a("span", {
					class: "number",
					children: ["+", minutes(more)]
				})
			}, more)),
			a(Problem, { text: problem.value })
		]
	});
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
// src/kitchen/into.ts
var into = (target) => (value) => {
	target.value = value;
};
// src/kitchen/board/hand-over-sheet.tsx
var DIGITS = 6;
var HandOverSheet = ({ order, onClose }) => {
	const pin = useSignal("");
	const problem = useSignal();
	const age = ageToCheck(order);
	const isAgeChecked = useSignal(false);
	const close = async (status) => {
		const said = status === "handed_over" ? {
			status,
			pin: pin.value
		} : { status };
		problem.value = await say(order, said);
		pin.value = "";
		if (!problem.value) onClose();
	};
	return a(Sheet, {
		title: t("hand_over_order", { number: numberOf(order) }),
		onClose,
		foot: a(Button, {
			kind: "quiet",
			wide: true,
			onPress: () => close("no_show"),
			children: t("nobody_came")
		}),
		children: [
			a(Dishes$1, { lines: order.receipt.lines }),
			order.payment_state === "cash_due" && a("p", {
				class: "asked",
				children: [
					t("to_pay"),
					" ",
					a("b", {
						class: "number",
						children: money(order.receipt.total)
					})
				]
			}),
			age > 0 && a(Switch, {
				label: t("age_checked", { age }),
				detail: t("age_hint"),
				on: isAgeChecked.value,
				onChange: into(isAgeChecked)
			}),
			age > 0 && !isAgeChecked.value ? a(Problem, { text: problem.value }) : a($, { children: [a("p", {
				class: "strong",
				children: t("ask_for_pin")
			}), a(PinPad, {
				label: t("ask_for_pin"),
				length: DIGITS,
				value: pin.value,
				problem: problem.value,
				onChange: (value) => {
					pin.value = value;
					problem.value = void 0;
				},
				onDone: () => void close("handed_over")
			})] })
		]
	});
};
// src/kitchen/words.ts
var kindOf = (tag) => tag.toLowerCase().split("-")[0] ?? "";
var wordsIn = (words, tag) => words[tag] ?? Object.entries(words).find(([one]) => kindOf(one) === kindOf(tag))?.[1];
var named = (words) => wordsIn(words, language.value) ?? wordsIn(words, city().value?.language ?? "") ?? Object.values(words)[0] ?? "";
// src/kitchen/stock/stock.ts
var stock = followed(() => `stock/${here().id}`, async () => {
	const done = await answer("GET /v1/restaurant/{id}/stock", { path: here() });
	return {
		...done,
		value: done.value.lines
	};
});
var UNTIL_MORNING = "next_reset";
var changeStock = async (lines) => {
	try {
		const { results } = await call("PATCH /v1/restaurant/{id}/stock", {
			path: here(),
			body: { lines }
		});
		await stock.refresh();
		const bad = results.find(({ status }) => status >= 400);
		if (!bad) return void 0;
		const { status, detail } = bad;
		const code = bad.code ?? "field_invalid";
		return explainProblem({
			type: "",
			title: detail ?? "",
			status,
			code,
			retryable: false
		}).text;
	} catch (error) {
		return explain(error).text;
	}
};
var takeOff = async (dishes) => {
	const off = {
		state: "out_of_stock",
		until: UNTIL_MORNING
	};
	return dishes.length > 0 ? changeStock(dishes.map((id) => ({
		dish_id: id,
		...off
	}))) : void 0;
};
var isOut = ({ state, left }) => state === "out_of_stock" || state === "quantity" && left === 0;
var idOf$1 = ({ dish_id: dish, option_id: option }) => dish ?? option ?? "";
var bringBack = ({ dish_id, option_id }) => ({
	dish_id: dish_id ?? void 0,
	option_id: option_id ?? void 0,
	state: "in_stock"
});
var rank = (line) => isOut(line) ? 0 : line.state === "quantity" ? 1 : 2;
var sorted = (lines) => [...lines].sort((one, other) => rank(one) - rank(other) || named(one.title).localeCompare(named(other.title)));
// src/kitchen/board/reject-sheet.tsx
var REJECT = [
	"busy",
	"out_of_stock",
	"closing_early",
	"equipment",
	"cannot_read_note",
	"too_far",
	"other"
];
var CANCEL = [
	"out_of_stock",
	"too_slow",
	"restaurant_closed",
	"duplicate"
];
var RejectSheet = ({ order, onClose }) => {
	const isNew = order.state === "placed";
	const missing = useSignal();
	const problem = useSignal();
	const end = async (reason) => {
		problem.value = await say(order, {
			status: isNew ? "rejected" : "cancelled",
			reason
		});
		if (!problem.value) onClose();
	};
	const choose = (reason) => {
		if (reason !== "out_of_stock") return end(reason);
		const { lines } = order.receipt;
		missing.value = lines.length === 1 ? lines.map(({ dish_id: id }) => id) : [];
	};
	const endWithout = async () => {
		await end("out_of_stock");
		if (!problem.value) await takeOff(missing.value ?? []);
	};
	const title = t(isNew ? "reject" : "cancel_order", { number: numberOf(order) });
	if (missing.value) {
		const dishes = new Map(order.receipt.lines.map(({ dish_id: id, title }) => [id, title]));
		return a(Sheet, {
			title: t("what_is_out"),
			onClose,
			foot: a(Button, {
				kind: "bad",
				large: true,
				wide: true,
				onPress: endWithout,
				children: title
			}),
			children: [
				a(Problem, { text: problem.value }),
				a(AnyOf, {
					bare: true,
					label: t("what_is_out"),
					values: missing.value,
					options: [...dishes].map(([value, text]) => ({
						value,
						text: a("bdi", { children: text })
					})),
					onChange: into(missing)
				}),
				a("p", {
					class: "soft",
					children: t("out_until_morning")
				})
			]
		});
	}
	return a(Sheet, {
		title,
		onClose,
		children: [
			a("p", {
				class: "soft",
				children: t(isNew ? "reject_hint" : "cancel_hint")
			}),
			a(Problem, { text: problem.value }),
			(isNew ? REJECT : CANCEL).map((reason) => a(Button, {
				large: true,
				wide: true,
				onPress: () => choose(reason),
				children: t(`because_${reason}`)
			}, reason))
		]
	});
};
// src/core/options.ts
var isThere = (stock) => stock?.state !== "out_of_stock" && stock?.state !== "hidden" && stock?.left !== 0;
var groupsOf = (menu, dish) => dish.option_group_ids.flatMap((id) => menu.option_groups.find((group) => group.option_group_id === id) ?? []);
var dishOf$2 = (menu, line) => menu.dishes.find(({ dish_id: id }) => id === line.dish_id);
var chosenIn = ({ options }, line) => options.filter(({ option_id: id }) => line.options?.some((one) => one.option_id === id));
var withRefusals = (menu, line) => {
	const dish = dishOf$2(menu, line);
	const refused = (dish ? groupsOf(menu, dish) : []).filter(({ min, options }) => min === 0 && options.some((option) => option.default)).filter((group) => chosenIn(group, line).length === 0).map((group) => group.option_group_id);
	return refused.length > 0 ? {
		...line,
		none_of: refused
	} : line;
};
var partsOf = (menu, line) => {
	const dish = dishOf$2(menu, line);
	if (!dish) return [];
	return [dish, ...groupsOf(menu, dish).flatMap((group) => {
		const chosen = chosenIn(group, line);
		return group.min > 0 && chosen.length === 0 ? group.options.filter((option) => option.default) : chosen;
	})];
};
var preselected = ({ options }) => options.filter((option) => option.default && isThere(option.stock));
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
// src/core/texts/kitchen-manage/index.ts
var m = speak({
	de: {
		way_stock: "Ausverkauft",
		way_menu: "Speisekarte",
		way_file: "Speisekarte importieren",
		way_questions: "Optionen und Extras",
		way_hours: "Öffnungszeiten",
		way_claims: "Beschwerden",
		way_reviews: "Bewertungen",
		way_earnings: "Einnahmen",
		way_quality: "Qualität",
		way_people: "Team",
		way_tablet: "Dieses Tablet",
		save: "Speichern",
		saved: "Gespeichert",
		send: "Senden",
		remove: "Entfernen",
		undo: "Rückgängig",
		name: "Name",
		name_missing: "Bitte geben Sie einen Namen ein.",
		show_more: "Mehr anzeigen",
		out_now: {
			one: "Ein Gericht oder Extra ist ausverkauft",
			other: "{count} Gerichte und Extras sind ausverkauft"
		},
		dishes: {
			one: "{count} Gericht",
			other: "{count} Gerichte"
		},
		stars_of: {
			one: "{stars} von 5 Sternen, eine Bewertung",
			other: "{stars} von 5 Sternen, {count} Bewertungen"
		},
		claims_wait: {
			one: "Eine offen, Frist {time}",
			other: "{count} offen, nächste Frist {time}"
		},
		owed: "{amount} werden ausgezahlt",
		points: "{count} von 1.000 Punkten",
		add_dish: "Gericht hinzufügen",
		add_category: "Rubrik hinzufügen",
		edit_category: "Rubrik {name} bearbeiten",
		remove_category: "Rubrik entfernen",
		category: "Rubrik",
		category_empty: "Hier gibt es noch keine Gerichte",
		sort: "Reihenfolge ändern",
		move_up: "{name} nach oben",
		move_down: "{name} nach unten",
		from_file: "Importieren",
		menu_empty: "Ihre Speisekarte ist leer",
		menu_empty_hint: "Importieren Sie eine Datei Ihrer Kasse oder eine Tabelle, oder fügen Sie eine Rubrik hinzu.",
		texts_in: "Sprache der Speisekarte",
		hidden: "Versteckt",
		price: "Preis",
		price_wrong: "Geben Sie einen Betrag ein, zum Beispiel 12,50.",
		other_prices: "Zu bestimmten Zeiten oder bei Abholung hat dieses Gericht einen anderen Preis. Er ändert sich nicht.",
		description: "Beschreibung",
		picture: "Bild des Gerichts",
		remove_picture: "Bild entfernen",
		allergens: "Allergene",
		allergens_hint: "Wählen Sie alle aus. Kunden mit Allergien verlassen sich darauf.",
		not_stated: "Keine Angabe",
		no_allergens: "Ohne Allergene",
		named_not_declared: "Der Text deutet auf {allergens} hin, daher werden Kunden gewarnt. Wählen Sie aus, was zutrifft, oder ändern Sie den Text.",
		allergens_missing: "Allergene offen",
		allergens_doubtful: "Allergene prüfen",
		count_missing: "Gerichte und Optionen ohne Angaben zu Allergenen: {count}. Kunden mit Allergien finden sie nicht.",
		count_doubtful: "Gerichte und Optionen, deren Text auf ein nicht ausgewähltes Allergen hindeutet: {count}.",
		review_missing: "Allergene angeben",
		review_doubtful: "Jetzt prüfen",
		review_left: "Noch offen: {count}",
		review_skip: "Später",
		none_in_all: "Ohne Allergene: {names}",
		diets: "Geeignet für",
		diet_vegan: "Vegan",
		diet_vegetarian: "Vegetarisch",
		diet_halal: "Halal",
		diet_kosher: "Koscher",
		diet_gluten_free: "Glutenfrei",
		diet_lactose_free: "Laktosefrei",
		diet_low_sugar: "Wenig Zucker",
		diet_organic: "Bio",
		alcohol: "Enthält Alkohol",
		alcohol_hint: "Der Kurier prüft das Alter des Kunden. Bei Abholung prüfen Sie es.",
		min_age: "Mindestalter",
		any_age: "Keines",
		tax_class: "Steuersatz",
		tax_standard: "Regelsatz",
		dish_is_option: "Dieses Gericht ist eine Option in {names}. Entfernen Sie zuerst diese Option, oder verstecken Sie das Gericht.",
		hide: "Gericht verstecken",
		hide_hint: "Kunden sehen es nicht. Nur für heute: „Ausverkauft“ verwenden.",
		remove_dish: "Von der Karte nehmen",
		dish_removed: "{name} wurde von der Karte entfernt",
		questions: "Optionsgruppen",
		question: "Optionsgruppe",
		question_hint: "Zum Beispiel „Größe“ oder „Extras“",
		add_question: "Optionsgruppe hinzufügen",
		remove_question: "Optionsgruppe entfernen",
		no_questions: "Noch keine Optionsgruppen",
		no_questions_hint: "Verwenden Sie sie für Größen, Extras und Beilagen.",
		needs_answer: "Kunden müssen wählen",
		at_most: "Maximale Auswahl",
		answers: "Optionen",
		answer: "Option",
		add_answer: "Option hinzufügen",
		remove_answer: "Option {name} entfernen",
		costs_more: "Aufpreis",
		preselected: "Vorausgewählt",
		too_many_preselected: "Wählen Sie weniger Optionen vor, oder erlauben Sie mehr.",
		stands_for: "Entspricht dem Gericht",
		no_dish: "Kein Gericht",
		stands_for_hint: "Die Option hat dann Allergene, Mindestalter, Steuersatz und Bestand dieses Gerichts. Nutzen Sie das für Alkohol.",
		further_allergens: "Allergene zusätzlich zu denen des Gerichts",
		question_incomplete: "Geben Sie einen Namen für die Gruppe und jede Option ein, und einen Preis für jede Option.",
		file_hint: "Wählen Sie eine Datei, die Ihre Kasse, Lieferplattform oder Ihr Tabellenprogramm exportiert hat. Sie sehen die Änderungen, bevor sie gespeichert werden.",
		choose_file: "CSV- oder Excel-Datei wählen",
		file_more: "Die Datei hat eine andere Sprache oder Währung",
		file_language: "Sprache der Datei",
		file_currency: "Währung in der Datei",
		file_currency_hint: "Zum Beispiel USD. Beträge werden nicht umgerechnet.",
		file_again: "Vorschau aktualisieren",
		preview: "Vorschau",
		file_added: {
			one: "Ein neues Gericht",
			other: "{count} neue Gerichte"
		},
		file_changed: {
			one: "Ein geändertes Gericht",
			other: "{count} geänderte Gerichte"
		},
		file_unchanged: "{count} unverändert",
		file_kept: "{count} nicht in der Datei, bleiben auf der Karte",
		file_check: "Vor dem Import prüfen",
		file_unstated: {
			one: "Bei einem Gericht fehlt die Allergenangabe. Allergenfilter blenden es aus.",
			other: "Bei {count} Gerichten fehlt die Allergenangabe. Allergenfilter blenden sie aus."
		},
		file_hidden: {
			one: "Ein Gericht wird ausgeblendet.",
			other: "{count} Gerichte werden ausgeblendet."
		},
		file_unread: "Diese Spalten wurden nicht gelesen: {columns}",
		file_none: "Keine",
		file_not_stated: "Nicht angegeben",
		file_is_hidden: "Ausgeblendet",
		file_age: "Ab {age} Jahren",
		file_tax: "Steuer: {name}",
		file_unpriced: {
			one: "Ein neues Gericht hat in der Datei keinen Preis. Es bleibt versteckt, bis Sie einen eingeben.",
			other: "{count} neue Gerichte haben in der Datei keinen Preis. Sie bleiben versteckt, bis Sie einen eingeben."
		},
		no_price: "kein Preis",
		file_problems: {
			one: "Eine Zelle muss korrigiert werden",
			other: "{count} Zellen müssen korrigiert werden"
		},
		file_problems_hint: "Korrigieren Sie sie in Ihrer Datei und wählen Sie die Datei noch einmal, oder importieren Sie jetzt die anderen Gerichte.",
		file_nothing: "Diese Datei enthält keine Änderungen für die Karte.",
		file_notes: {
			one: "Ein Hinweis",
			other: "{count} Hinweise"
		},
		file_take: {
			one: "Ein Gericht importieren",
			other: "{count} Gerichte importieren"
		},
		file_take_rest: {
			one: "Das eine gültige Gericht importieren",
			other: "Die {count} gültigen Gerichte importieren"
		},
		file_taken: {
			one: "Ein Gericht importiert",
			other: "{count} Gerichte importiert"
		},
		cell: "Zelle",
		what_happens: "Änderung",
		file_is_added: "Neu",
		file_is_changed: "Geändert",
		file_is_unchanged: "Unverändert",
		and_more: {
			one: "Und noch eins",
			other: "Und {count} weitere"
		},
		hours_week: "Jede Woche",
		closed_all_day: "Geschlossen",
		from: "Von",
		to: "Bis",
		add_range: "Zeit hinzufügen: {day}",
		remove_range: "{from} bis {to} entfernen",
		as_on: "Wie am {day}",
		last_order: "Letzte Bestellung",
		last_order_hint: "Ab wann die Küche nichts mehr annimmt",
		until_closing: "Bis zum Schluss",
		minutes_before: {
			one: "{count} Minute vorher",
			other: "{count} Minuten vorher"
		},
		pickup_hours: "Andere Zeiten für Abholung",
		holiday_hours: "Andere Zeiten an Feiertagen",
		holiday_hours_hint: "Ohne Zeiten ist das Restaurant an Feiertagen geschlossen.",
		on_holidays: "An Feiertagen",
		closings: "Schließtage und besondere Zeiten",
		no_closings: "Nichts geplant.",
		add_closing: "Tage hinzufügen",
		from_to: "{from} bis {to}",
		first_day: "Erster Tag",
		last_day: "Letzter Tag",
		date_missing: "Wählen Sie den ersten Tag.",
		reason: "Grund",
		reason_hint: "Kunden sehen ihn.",
		open_differently: "Zu anderen Zeiten geöffnet",
		next_days: "Die nächsten zwei Wochen",
		no_claims: "Keine Beschwerden",
		no_claims_hint: "Wenn Kunden ein Problem mit einer Bestellung melden, erscheint es hier.",
		claim_missing: "Etwas hat gefehlt",
		claim_wrong: "Falsches Gericht",
		claim_quality: "Schlechte Qualität",
		claim_late: "Es kam zu spät",
		claim_never_came: "Es kam nie an",
		claim_allergy: "Allergie",
		claim_is_open: "Antwort nötig",
		claim_is_contested: "Beim Support",
		claim_is_settled: "Erstattet",
		claim_is_refused: "Abgelehnt",
		claim_photos: {
			one: "Unser Support hat ein Foto",
			other: "Unser Support hat {count} Fotos"
		},
		give_back: "{amount} erstatten",
		contest: "Widersprechen",
		answer_by: "Wenn Sie nicht antworten, bekommt der Kunde die Erstattung {time}.",
		you_said: "Sie schrieben:",
		support_said: "Unser Support schrieb:",
		what_happened: "Was ist passiert?",
		contest_hint: "Unser Support liest Ihre Antwort und entscheidet.",
		reason_missing: "Beschreiben Sie, was passiert ist.",
		no_reviews: "Noch keine Bewertungen",
		no_reviews_hint: "Kunden können eine Bestellung 30 Tage lang bewerten.",
		reply: "Antworten",
		your_reply: "Ihre Antwort",
		reply_hint: "Alle können sie lesen, und sie lässt sich später nicht ändern.",
		publish: "Veröffentlichen",
		text_missing: "Schreiben Sie zuerst eine Antwort.",
		period: "Zeitraum",
		period_today: "Heute",
		period_yesterday: "Gestern",
		period_week: "Diese Woche",
		period_month: "Dieser Monat",
		period_last_month: "Letzter Monat",
		owed_to_you: "Wird Ihnen ausgezahlt",
		no_earnings: "Keine Einnahmen in diesem Zeitraum",
		as_table: "CSV herunterladen",
		sum: "Summe",
		part_dishes: "Gerichte",
		part_coupon: "Gutscheine auf Ihre Kosten",
		part_commission: "Provision",
		part_delivery_fee: "Lieferung",
		part_fees: "Gebühren",
		part_tax: "Steuer",
		part_tip: "Trinkgeld",
		part_loss: "Gescheiterte Bestellungen",
		part_refund: "Erstattungen an Kunden",
		part_payout: "Ausgezahlt",
		entry_order_ended: "Bestellung",
		entry_refunded: "Erstattung für Bestellung",
		entry_refunded_by_hand: "Erstattung für Bestellung",
		entry_refund_returned: "Stornierte Erstattung für Bestellung",
		entry_tip_captured: "Trinkgeld für Bestellung",
		entry_paid_out: "Ausgezahlt",
		no_score: "Ihre Punkte erscheinen nach 20 Bestellungen.",
		of_points: "von {count} Punkten",
		score_of: {
			one: "Aus einer Bestellung der letzten {days} Tage",
			other: "Aus {count} Bestellungen der letzten {days} Tage"
		},
		points_lost: "Verlorene Punkte",
		quality_orders: {
			one: "Eine Bestellung, {share} von allen",
			other: "{count} Bestellungen, {share} von allen"
		},
		quality_unfulfilled: "Abgelehnte oder stornierte Bestellungen",
		quality_unfulfilled_hint: "Auch nicht beantwortete Bestellungen zählen. Pausieren Sie neue Bestellungen, wenn zu viel los ist.",
		quality_late: "Kuriere mussten warten",
		quality_late_hint: "Wählen Sie eine Zubereitungszeit, die Sie schaffen, oder verwenden Sie „Viel los“.",
		quality_inaccurate: "Fehlende oder falsche Gerichte",
		quality_inaccurate_hint: "Vergleichen Sie jede Tüte mit ihrem Bon.",
		quality_poor: "Beschwerden über das Essen",
		quality_poor_hint: "Prüfen Sie die Beschwerden. Oft liegt es an einem Gericht oder seiner Verpackung.",
		measure_warn: "Ihre Punktzahl ist niedrig. Bitte prüfen Sie die Gründe unten.",
		measure_limit: "Sie können nur halb so viele Bestellungen gleichzeitig annehmen.",
		measure_pause: "Sie bekommen im Moment keine Bestellungen.",
		measure_hide: "Kunden finden Sie im Moment nicht.",
		until_date: "Bis {date}",
		no_name: "Kein Name",
		you: "Sie",
		add_person: "Person hinzufügen",
		remove_person: "Zugang entfernen",
		owners_decide: "Nur Inhaber können Personen hinzufügen oder entfernen.",
		their_link: "Link der Person",
		their_link_hint: "Sie findet ihn in dieser App, nachdem sie sich angemeldet hat.",
		link_wrong: "Dieser Link ist ungültig. Bitten Sie die Person, ihn noch einmal zu senden.",
		role: "Rolle",
		role_kitchen: "Küche",
		role_kitchen_hint: "Bestellungen und ausverkaufte Gerichte",
		role_manager: "Leitung",
		role_manager_hint: "Auch Speisekarte, Öffnungszeiten, Beschwerden und Einnahmen",
		role_owner: "Inhaber",
		role_owner_hint: "Alles, auch das Team",
		prints_hint: "Nur auf einem Tablet. Starten Sie Chrome mit --kiosk-printing, damit es ohne Nachfrage druckt.",
		ring_test: "Ton testen",
		alert_phone: "Wenn niemand reagiert",
		alert_phone_hint: "Nach 90 Sekunden schicken wir eine Nachricht, danach rufen wir an.",
		phone_ends: "Wir rufen die Nummer an, die auf {digits} endet.",
		owners_are_called: "Wir rufen die Inhaber an.",
		other_phone: "Andere Nummer verwenden",
		logged_in_as: "Angemeldet als",
		end_shift: "Schicht beenden",
		end_shift_hint: "Danach klingelt dieses Tablet nicht mehr bei neuen Bestellungen."
	},
	en: {
		way_stock: "Sold out",
		way_menu: "Menu",
		way_file: "Import the menu",
		way_questions: "Options and extras",
		way_hours: "Opening hours",
		way_claims: "Complaints",
		way_reviews: "Reviews",
		way_earnings: "Earnings",
		way_quality: "Quality",
		way_people: "Staff",
		way_tablet: "This tablet",
		save: "Save",
		saved: "Saved",
		send: "Send",
		remove: "Remove",
		undo: "Undo",
		name: "Name",
		name_missing: "Please enter a name.",
		show_more: "Show more",
		out_now: {
			one: "One dish or extra is sold out",
			other: "{count} dishes and extras are sold out"
		},
		dishes: {
			one: "{count} dish",
			other: "{count} dishes"
		},
		stars_of: {
			one: "{stars} of 5 stars, one review",
			other: "{stars} of 5 stars, {count} reviews"
		},
		claims_wait: {
			one: "One is open, due {time}",
			other: "{count} are open, the first is due {time}"
		},
		owed: "{amount} to be paid out",
		points: "{count} of 1,000 points",
		add_dish: "Add a dish",
		add_category: "Add a section",
		edit_category: "Edit the section {name}",
		remove_category: "Remove the section",
		category: "Section",
		category_empty: "No dishes here yet",
		sort: "Change the order",
		move_up: "Move {name} up",
		move_down: "Move {name} down",
		from_file: "Import",
		menu_empty: "Your menu is empty",
		menu_empty_hint: "Import a file from your till or a spreadsheet, or add a section.",
		texts_in: "Menu language",
		hidden: "Hidden",
		price: "Price",
		price_wrong: "Enter an amount, for example 12.50.",
		other_prices: "This dish has a different price at certain times or for pickup. That price does not change.",
		description: "Description",
		picture: "Picture of the dish",
		remove_picture: "Remove the picture",
		allergens: "Allergens",
		allergens_hint: "Select all of them. Customers with allergies rely on this.",
		not_stated: "Not stated",
		no_allergens: "No allergens",
		named_not_declared: "The text suggests {allergens}, so customers are warned. Select what applies, or change the text.",
		allergens_missing: "Allergens not stated",
		allergens_doubtful: "Check allergens",
		count_missing: "Dishes and options whose allergens are not stated: {count}. Customers with allergies do not find them.",
		count_doubtful: "Dishes and options whose text suggests an allergen that you have not selected: {count}.",
		review_missing: "State allergens",
		review_doubtful: "Check them",
		review_left: "Still to do: {count}",
		review_skip: "Later",
		none_in_all: "No allergens in: {names}",
		diets: "Suitable for",
		diet_vegan: "Vegan",
		diet_vegetarian: "Vegetarian",
		diet_halal: "Halal",
		diet_kosher: "Kosher",
		diet_gluten_free: "Gluten-free",
		diet_lactose_free: "Lactose-free",
		diet_low_sugar: "Low sugar",
		diet_organic: "Organic",
		alcohol: "Contains alcohol",
		alcohol_hint: "The courier checks the customer’s age. At a pickup, you do.",
		min_age: "Minimum age",
		any_age: "None",
		tax_class: "Tax class",
		tax_standard: "Standard",
		dish_is_option: "This dish is an option in {names}. To remove it, remove that option first. You can also hide the dish.",
		hide: "Hide the dish",
		hide_hint: "Customers cannot see it. For today only, use “Sold out”.",
		remove_dish: "Remove from the menu",
		dish_removed: "{name} was removed from the menu",
		questions: "Option groups",
		question: "Option group",
		question_hint: "For example “Size” or “Extras”",
		add_question: "Add an option group",
		remove_question: "Remove the option group",
		no_questions: "No option groups yet",
		no_questions_hint: "Use them for sizes, extras and side dishes.",
		needs_answer: "Customers must choose",
		at_most: "Maximum choices",
		answers: "Options",
		answer: "Option",
		add_answer: "Add an option",
		remove_answer: "Remove the option {name}",
		costs_more: "Extra price",
		preselected: "Preselected",
		too_many_preselected: "Preselect fewer options, or allow more choices.",
		stands_for: "Same as the dish",
		no_dish: "No dish",
		stands_for_hint: "The option then has the allergens, minimum age, tax class and stock of that dish. Use this for alcohol.",
		further_allergens: "Allergens besides those of the dish",
		question_incomplete: "Enter a name for the group and each option, and a price for each option.",
		file_hint: "Choose a file exported from your till, delivery platform or spreadsheet program. You see the changes before they are saved.",
		choose_file: "Choose a CSV or Excel file",
		file_more: "The file is in another language or currency",
		file_language: "Language of the file",
		file_currency: "Currency in the file",
		file_currency_hint: "For example USD. Amounts are not converted.",
		file_again: "Update the preview",
		preview: "Preview",
		file_added: {
			one: "One new dish",
			other: "{count} new dishes"
		},
		file_changed: {
			one: "One changed dish",
			other: "{count} changed dishes"
		},
		file_unchanged: "{count} unchanged",
		file_kept: "{count} not in the file, kept on the menu",
		file_check: "Check before you import",
		file_unstated: {
			one: "One dish has no allergen statement. Allergen filters leave it out.",
			other: "{count} dishes have no allergen statement. Allergen filters leave them out."
		},
		file_hidden: {
			one: "One dish will be hidden.",
			other: "{count} dishes will be hidden."
		},
		file_unread: "These columns were not read: {columns}",
		file_none: "None",
		file_not_stated: "Not stated",
		file_is_hidden: "Hidden",
		file_age: "From age {age}",
		file_tax: "Tax: {name}",
		file_unpriced: {
			one: "One new dish has no price in the file. It stays hidden until you enter one.",
			other: "{count} new dishes have no price in the file. They stay hidden until you enter one."
		},
		no_price: "no price",
		file_problems: {
			one: "One cell needs a correction",
			other: "{count} cells need a correction"
		},
		file_problems_hint: "Correct them in your file and choose it again, or import the other dishes now.",
		file_nothing: "This file contains no changes for the menu.",
		file_notes: {
			one: "One note",
			other: "{count} notes"
		},
		file_take: {
			one: "Import one dish",
			other: "Import {count} dishes"
		},
		file_take_rest: {
			one: "Import the one valid dish",
			other: "Import the {count} valid dishes"
		},
		file_taken: {
			one: "One dish was imported",
			other: "{count} dishes were imported"
		},
		cell: "Cell",
		what_happens: "Change",
		file_is_added: "New",
		file_is_changed: "Changed",
		file_is_unchanged: "Unchanged",
		and_more: {
			one: "And one more",
			other: "And {count} more"
		},
		hours_week: "Every week",
		closed_all_day: "Closed",
		from: "From",
		to: "To",
		add_range: "Add hours: {day}",
		remove_range: "Remove {from} to {to}",
		as_on: "Same as {day}",
		last_order: "Last order",
		last_order_hint: "When the kitchen stops taking orders",
		until_closing: "At closing time",
		minutes_before: {
			one: "{count} minute before",
			other: "{count} minutes before"
		},
		pickup_hours: "Different hours for pickup",
		holiday_hours: "Different hours on public holidays",
		holiday_hours_hint: "Without hours, the restaurant is closed on public holidays.",
		on_holidays: "On public holidays",
		closings: "Closures and special hours",
		no_closings: "None planned.",
		add_closing: "Add days",
		from_to: "{from} to {to}",
		first_day: "First day",
		last_day: "Last day",
		date_missing: "Choose the first day.",
		reason: "Reason",
		reason_hint: "Customers can see it.",
		open_differently: "Open with different hours",
		next_days: "The next two weeks",
		no_claims: "No complaints",
		no_claims_hint: "If customers report a problem with an order, it appears here.",
		claim_missing: "Something was missing",
		claim_wrong: "Wrong dish",
		claim_quality: "Bad quality",
		claim_late: "It arrived late",
		claim_never_came: "It never arrived",
		claim_allergy: "Allergy",
		claim_is_open: "Answer needed",
		claim_is_contested: "With our support",
		claim_is_settled: "Refunded",
		claim_is_refused: "Declined",
		claim_photos: {
			one: "Our support has one photo",
			other: "Our support has {count} photos"
		},
		give_back: "Refund {amount}",
		contest: "Dispute",
		answer_by: "If you do not answer, the customer gets the refund {time}.",
		you_said: "You said:",
		support_said: "Our support said:",
		what_happened: "What happened?",
		contest_hint: "Our support reads your answer and decides.",
		reason_missing: "Describe what happened.",
		no_reviews: "No reviews yet",
		no_reviews_hint: "Customers can rate an order for 30 days.",
		reply: "Reply",
		your_reply: "Your reply",
		reply_hint: "Everybody can read it. You cannot change it later.",
		publish: "Publish",
		text_missing: "Write a reply first.",
		period: "Period",
		period_today: "Today",
		period_yesterday: "Yesterday",
		period_week: "This week",
		period_month: "This month",
		period_last_month: "Last month",
		owed_to_you: "To be paid out to you",
		no_earnings: "No earnings in this period",
		as_table: "Download CSV",
		sum: "Total",
		part_dishes: "Dishes",
		part_coupon: "Coupons paid by you",
		part_commission: "Commission",
		part_delivery_fee: "Delivery",
		part_fees: "Fees",
		part_tax: "Tax",
		part_tip: "Tips",
		part_loss: "Failed orders",
		part_refund: "Refunds to customers",
		part_payout: "Paid out",
		entry_order_ended: "Order",
		entry_refunded: "Refund for order",
		entry_refunded_by_hand: "Refund for order",
		entry_refund_returned: "Cancelled refund for order",
		entry_tip_captured: "Tip for order",
		entry_paid_out: "Paid out",
		no_score: "Your score appears after 20 orders.",
		of_points: "of {count} points",
		score_of: {
			one: "From one order in the last {days} days",
			other: "From {count} orders in the last {days} days"
		},
		points_lost: "Points lost",
		quality_orders: {
			one: "One order, {share} of all",
			other: "{count} orders, {share} of all"
		},
		quality_unfulfilled: "Declined or cancelled orders",
		quality_unfulfilled_hint: "Orders that you did not answer count too. If you are too busy, pause new orders.",
		quality_late: "Couriers had to wait",
		quality_late_hint: "Choose a preparation time that you can keep, or use “Busy”.",
		quality_inaccurate: "Missing or wrong dishes",
		quality_inaccurate_hint: "Check each bag against its ticket.",
		quality_poor: "Complaints about the food",
		quality_poor_hint: "Check the complaints. Often the cause is one dish or its packaging.",
		measure_warn: "Your score is low. Please check the reasons below.",
		measure_limit: "You can take only half as many orders at a time.",
		measure_pause: "You get no orders at the moment.",
		measure_hide: "Customers cannot find you at the moment.",
		until_date: "Until {date}",
		no_name: "No name",
		you: "You",
		add_person: "Add a staff member",
		remove_person: "Remove access",
		owners_decide: "Only owners can add or remove staff.",
		their_link: "Link from the staff member",
		their_link_hint: "They see it in this app after they log in.",
		link_wrong: "This link is not valid. Ask the person to send it again.",
		role: "Role",
		role_kitchen: "Kitchen",
		role_kitchen_hint: "Orders and sold-out dishes",
		role_manager: "Manager",
		role_manager_hint: "Also menu, hours, complaints and earnings",
		role_owner: "Owner",
		role_owner_hint: "Everything, including staff",
		prints_hint: "Turn this on for one tablet only. Start Chrome with --kiosk-printing to print without a dialog.",
		ring_test: "Test the sound",
		alert_phone: "If nobody responds",
		alert_phone_hint: "After 90 seconds we send a message, and then we call.",
		phone_ends: "We call the number ending in {digits}.",
		owners_are_called: "We call the owners.",
		other_phone: "Use another number",
		logged_in_as: "Logged in as",
		end_shift: "End the shift",
		end_shift_hint: "After that this tablet does not ring for new orders."
	},
	es: {
		way_stock: "Agotado",
		way_menu: "Carta",
		way_file: "Importar la carta",
		way_questions: "Opciones y extras",
		way_hours: "Horario",
		way_claims: "Reclamaciones",
		way_reviews: "Valoraciones",
		way_earnings: "Ingresos",
		way_quality: "Calidad",
		way_people: "Equipo",
		way_tablet: "Esta tableta",
		save: "Guardar",
		saved: "Guardado",
		send: "Enviar",
		remove: "Quitar",
		undo: "Deshacer",
		name: "Nombre",
		name_missing: "Escriba un nombre.",
		show_more: "Ver más",
		out_now: {
			one: "Un plato o extra está agotado",
			other: "{count} platos y extras están agotados"
		},
		dishes: {
			one: "{count} plato",
			other: "{count} platos"
		},
		stars_of: {
			one: "{stars} de 5 estrellas, una valoración",
			other: "{stars} de 5 estrellas, {count} valoraciones"
		},
		claims_wait: {
			one: "Una pendiente, responda {time}",
			other: "{count} pendientes, responda a la primera {time}"
		},
		owed: "{amount} por cobrar",
		points: "{count} de 1000 puntos",
		add_dish: "Añadir un plato",
		add_category: "Añadir una sección",
		edit_category: "Editar la sección {name}",
		remove_category: "Quitar la sección",
		category: "Sección",
		category_empty: "Todavía no hay platos aquí",
		sort: "Cambiar el orden",
		move_up: "Subir {name}",
		move_down: "Bajar {name}",
		from_file: "Importar",
		menu_empty: "Su carta está vacía",
		menu_empty_hint: "Importe un archivo de su caja o una hoja de cálculo, o añada una sección.",
		texts_in: "Idioma de la carta",
		hidden: "Oculto",
		price: "Precio",
		price_wrong: "Escriba un importe, por ejemplo 12,50.",
		other_prices: "Este plato tiene otro precio a ciertas horas o para recoger. Ese precio no cambia.",
		description: "Descripción",
		picture: "Foto del plato",
		remove_picture: "Quitar la foto",
		allergens: "Alérgenos",
		allergens_hint: "Selecciónelos todos. Los clientes con alergias dependen de ello.",
		not_stated: "Sin indicar",
		no_allergens: "Sin alérgenos",
		named_not_declared: "El texto sugiere {allergens}, así que se avisa a los clientes. Seleccione lo que corresponda o cambie el texto.",
		allergens_missing: "Alérgenos sin indicar",
		allergens_doubtful: "Revisar alérgenos",
		count_missing: "Platos y opciones sin información sobre alérgenos: {count}. Los clientes con alergias no los encuentran.",
		count_doubtful: "Platos y opciones cuyo texto sugiere un alérgeno no seleccionado: {count}.",
		review_missing: "Indicar alérgenos",
		review_doubtful: "Revisarlos",
		review_left: "Pendientes: {count}",
		review_skip: "Después",
		none_in_all: "Sin alérgenos: {names}",
		diets: "Apto para",
		diet_vegan: "Vegano",
		diet_vegetarian: "Vegetariano",
		diet_halal: "Halal",
		diet_kosher: "Kosher",
		diet_gluten_free: "Sin gluten",
		diet_lactose_free: "Sin lactosa",
		diet_low_sugar: "Bajo en azúcar",
		diet_organic: "Ecológico",
		alcohol: "Contiene alcohol",
		alcohol_hint: "El repartidor comprueba la edad del cliente. En la recogida, lo hace usted.",
		min_age: "Edad mínima",
		any_age: "Ninguna",
		tax_class: "Tipo de impuesto",
		tax_standard: "General",
		dish_is_option: "Este plato es una opción de {names}. Quite primero esa opción u oculte el plato.",
		hide: "Ocultar el plato",
		hide_hint: "Los clientes no lo ven. Si es solo por hoy, use «Agotado».",
		remove_dish: "Quitarlo de la carta",
		dish_removed: "{name} se ha quitado de la carta",
		questions: "Grupos de opciones",
		question: "Grupo de opciones",
		question_hint: "Por ejemplo, «Tamaño» o «Extras»",
		add_question: "Añadir un grupo de opciones",
		remove_question: "Quitar el grupo de opciones",
		no_questions: "Todavía no hay grupos de opciones",
		no_questions_hint: "Úselos para tamaños, extras y guarniciones.",
		needs_answer: "El cliente tiene que elegir",
		at_most: "Máximo de opciones",
		answers: "Opciones",
		answer: "Opción",
		add_answer: "Añadir una opción",
		remove_answer: "Quitar la opción {name}",
		costs_more: "Suplemento",
		preselected: "Preseleccionada",
		too_many_preselected: "Preseleccione menos opciones o permita elegir más.",
		stands_for: "Equivale al plato",
		no_dish: "Ningún plato",
		stands_for_hint: "La opción tendrá los alérgenos, la edad mínima, el impuesto y las existencias de ese plato. Úselo para el alcohol.",
		further_allergens: "Alérgenos además de los del plato",
		question_incomplete: "Escriba un nombre para el grupo y cada opción, y un precio para cada opción.",
		file_hint: "Elija un archivo exportado de su caja, su plataforma de reparto o su hoja de cálculo. Verá los cambios antes de guardarlos.",
		choose_file: "Elegir un archivo CSV o Excel",
		file_more: "El archivo está en otro idioma u otra moneda",
		file_language: "Idioma del archivo",
		file_currency: "Moneda del archivo",
		file_currency_hint: "Por ejemplo, USD. Los importes no se convierten.",
		file_again: "Actualizar la vista previa",
		preview: "Vista previa",
		file_added: {
			one: "Un plato nuevo",
			other: "{count} platos nuevos"
		},
		file_changed: {
			one: "Un plato cambiado",
			other: "{count} platos cambiados"
		},
		file_unchanged: "{count} sin cambios",
		file_kept: "{count} no están en el archivo y siguen en la carta",
		file_check: "Revise antes de importar",
		file_unstated: {
			one: "Un plato no indica sus alérgenos. Los filtros de alérgenos lo excluyen.",
			other: "{count} platos no indican sus alérgenos. Los filtros de alérgenos los excluyen."
		},
		file_hidden: {
			one: "Un plato quedará oculto.",
			other: "{count} platos quedarán ocultos."
		},
		file_unread: "No se han leído estas columnas: {columns}",
		file_none: "Ninguno",
		file_not_stated: "Sin indicar",
		file_is_hidden: "Oculto",
		file_age: "Desde {age} años",
		file_tax: "Impuesto: {name}",
		file_unpriced: {
			one: "Un plato nuevo no tiene precio en el archivo. Queda oculto hasta que le ponga uno.",
			other: "{count} platos nuevos no tienen precio en el archivo. Quedan ocultos hasta que les ponga uno."
		},
		no_price: "sin precio",
		file_problems: {
			one: "Hay que corregir una celda",
			other: "Hay que corregir {count} celdas"
		},
		file_problems_hint: "Corríjalas en su archivo y vuelva a elegirlo, o importe ahora los demás platos.",
		file_nothing: "Este archivo no contiene cambios para la carta.",
		file_notes: {
			one: "Una observación",
			other: "{count} observaciones"
		},
		file_take: {
			one: "Importar un plato",
			other: "Importar {count} platos"
		},
		file_take_rest: {
			one: "Importar el plato correcto",
			other: "Importar los {count} platos correctos"
		},
		file_taken: {
			one: "Un plato importado",
			other: "{count} platos importados"
		},
		cell: "Celda",
		what_happens: "Cambio",
		file_is_added: "Nuevo",
		file_is_changed: "Cambiado",
		file_is_unchanged: "Sin cambios",
		and_more: {
			one: "Y uno más",
			other: "Y {count} más"
		},
		hours_week: "Cada semana",
		closed_all_day: "Cerrado",
		from: "Desde",
		to: "Hasta",
		add_range: "Añadir horas: {day}",
		remove_range: "Quitar de {from} a {to}",
		as_on: "Como el {day}",
		last_order: "Último pedido",
		last_order_hint: "Cuándo deja la cocina de aceptar pedidos",
		until_closing: "A la hora de cierre",
		minutes_before: {
			one: "{count} minuto antes",
			other: "{count} minutos antes"
		},
		pickup_hours: "Otro horario para recoger",
		holiday_hours: "Otro horario en festivos",
		holiday_hours_hint: "Sin horas, el restaurante cierra en festivos.",
		on_holidays: "En festivos",
		closings: "Cierres y horarios especiales",
		no_closings: "No hay nada previsto.",
		add_closing: "Añadir días",
		from_to: "Del {from} al {to}",
		first_day: "Primer día",
		last_day: "Último día",
		date_missing: "Elija el primer día.",
		reason: "Motivo",
		reason_hint: "Los clientes lo ven.",
		open_differently: "Abierto a otras horas",
		next_days: "Las próximas dos semanas",
		no_claims: "Sin reclamaciones",
		no_claims_hint: "Si un cliente informa de un problema con un pedido, aparece aquí.",
		claim_missing: "Faltaba algo",
		claim_wrong: "Plato equivocado",
		claim_quality: "Mala calidad",
		claim_late: "Llegó tarde",
		claim_never_came: "No llegó nunca",
		claim_allergy: "Alergia",
		claim_is_open: "Espera su respuesta",
		claim_is_contested: "Con soporte",
		claim_is_settled: "Reembolsada",
		claim_is_refused: "Rechazada",
		claim_photos: {
			one: "Nuestro soporte tiene una foto",
			other: "Nuestro soporte tiene {count} fotos"
		},
		give_back: "Reembolsar {amount}",
		contest: "No estoy de acuerdo",
		answer_by: "Si no responde, el cliente recibe el reembolso {time}.",
		you_said: "Usted escribió:",
		support_said: "Nuestro soporte escribió:",
		what_happened: "¿Qué pasó?",
		contest_hint: "Nuestro soporte lee su respuesta y decide.",
		reason_missing: "Describa qué pasó.",
		no_reviews: "Todavía no hay valoraciones",
		no_reviews_hint: "Los clientes pueden valorar un pedido durante 30 días.",
		reply: "Responder",
		your_reply: "Su respuesta",
		reply_hint: "Todo el mundo puede leerla y después no se puede cambiar.",
		publish: "Publicar",
		text_missing: "Escriba primero una respuesta.",
		period: "Periodo",
		period_today: "Hoy",
		period_yesterday: "Ayer",
		period_week: "Esta semana",
		period_month: "Este mes",
		period_last_month: "El mes pasado",
		owed_to_you: "Por cobrar",
		no_earnings: "No hay ingresos en este periodo",
		as_table: "Descargar CSV",
		sum: "Total",
		part_dishes: "Platos",
		part_coupon: "Cupones a su cargo",
		part_commission: "Comisión",
		part_delivery_fee: "Reparto",
		part_fees: "Gastos",
		part_tax: "Impuestos",
		part_tip: "Propinas",
		part_loss: "Pedidos fallidos",
		part_refund: "Reembolsos a clientes",
		part_payout: "Pagado",
		entry_order_ended: "Pedido",
		entry_refunded: "Reembolso del pedido",
		entry_refunded_by_hand: "Reembolso del pedido",
		entry_refund_returned: "Reembolso anulado del pedido",
		entry_tip_captured: "Propina del pedido",
		entry_paid_out: "Pagado",
		no_score: "Su puntuación aparece después de 20 pedidos.",
		of_points: "de {count} puntos",
		score_of: {
			one: "De un pedido de los últimos {days} días",
			other: "De {count} pedidos de los últimos {days} días"
		},
		points_lost: "Puntos perdidos",
		quality_orders: {
			one: "Un pedido, {share} del total",
			other: "{count} pedidos, {share} del total"
		},
		quality_unfulfilled: "Pedidos rechazados o cancelados",
		quality_unfulfilled_hint: "También cuentan los pedidos sin respuesta. Si hay demasiado trabajo, pause los pedidos nuevos.",
		quality_late: "Los repartidores esperaron",
		quality_late_hint: "Elija un tiempo de preparación que pueda cumplir, o use «Mucho trabajo».",
		quality_inaccurate: "Platos que faltan o equivocados",
		quality_inaccurate_hint: "Compare cada bolsa con su tique.",
		quality_poor: "Quejas sobre la comida",
		quality_poor_hint: "Revise las reclamaciones. A menudo la causa es un solo plato o su envase.",
		measure_warn: "Su puntuación es baja. Revise los motivos más abajo.",
		measure_limit: "Solo puede aceptar la mitad de pedidos a la vez.",
		measure_pause: "Ahora mismo no recibe pedidos.",
		measure_hide: "Ahora mismo los clientes no le encuentran.",
		until_date: "Hasta el {date}",
		no_name: "Sin nombre",
		you: "Usted",
		add_person: "Añadir a una persona",
		remove_person: "Quitar el acceso",
		owners_decide: "Solo los propietarios pueden añadir o quitar personas.",
		their_link: "Su enlace",
		their_link_hint: "Esa persona lo encuentra en esta aplicación después de iniciar sesión.",
		link_wrong: "Este enlace no es válido. Pida a la persona que lo envíe otra vez.",
		role: "Función",
		role_kitchen: "Cocina",
		role_kitchen_hint: "Pedidos y platos agotados",
		role_manager: "Encargado",
		role_manager_hint: "También carta, horario, reclamaciones e ingresos",
		role_owner: "Propietario",
		role_owner_hint: "Todo, también el equipo",
		prints_hint: "En una sola tableta. Inicie Chrome con --kiosk-printing para que imprima sin preguntar.",
		ring_test: "Probar el sonido",
		alert_phone: "Si nadie responde",
		alert_phone_hint: "A los 90 segundos enviamos un mensaje y después llamamos.",
		phone_ends: "Llamamos al número que acaba en {digits}.",
		owners_are_called: "Llamamos a los propietarios.",
		other_phone: "Usar otro número",
		logged_in_as: "Sesión de",
		end_shift: "Terminar el turno",
		end_shift_hint: "Después, esta tableta ya no suena con los pedidos nuevos."
	},
	fr: {
		way_stock: "Épuisé",
		way_menu: "Carte",
		way_file: "Importer la carte",
		way_questions: "Options et suppléments",
		way_hours: "Horaires",
		way_claims: "Réclamations",
		way_reviews: "Avis",
		way_earnings: "Revenus",
		way_quality: "Qualité",
		way_people: "Équipe",
		way_tablet: "Cette tablette",
		save: "Enregistrer",
		saved: "Enregistré",
		send: "Envoyer",
		remove: "Retirer",
		undo: "Annuler",
		name: "Nom",
		name_missing: "Saisissez un nom.",
		show_more: "Voir plus",
		out_now: {
			one: "{count} plat ou supplément épuisé",
			other: "{count} plats et suppléments épuisés"
		},
		dishes: {
			one: "{count} plat",
			other: "{count} plats"
		},
		stars_of: {
			one: "{stars} étoiles sur 5, un avis",
			other: "{stars} étoiles sur 5, {count} avis"
		},
		claims_wait: {
			one: "Une en attente, réponse {time}",
			other: "{count} en attente, première réponse {time}"
		},
		owed: "{amount} à recevoir",
		points: "{count} points sur 1 000",
		add_dish: "Ajouter un plat",
		add_category: "Ajouter une rubrique",
		edit_category: "Modifier la rubrique {name}",
		remove_category: "Supprimer la rubrique",
		category: "Rubrique",
		category_empty: "Pas encore de plats ici",
		sort: "Changer l’ordre",
		move_up: "Monter {name}",
		move_down: "Descendre {name}",
		from_file: "Importer",
		menu_empty: "Votre carte est vide",
		menu_empty_hint: "Importez un fichier de votre caisse ou d’un tableur, ou ajoutez une rubrique.",
		texts_in: "Langue de la carte",
		hidden: "Masqué",
		price: "Prix",
		price_wrong: "Saisissez un montant, par exemple 12,50.",
		other_prices: "Ce plat a un autre prix à certaines heures ou à emporter. Ce prix ne change pas.",
		description: "Description",
		picture: "Photo du plat",
		remove_picture: "Retirer la photo",
		allergens: "Allergènes",
		allergens_hint: "Sélectionnez-les tous. Les clients allergiques en dépendent.",
		not_stated: "Non renseigné",
		no_allergens: "Sans allergènes",
		named_not_declared: "Le texte évoque : {allergens}. Les clients sont avertis. Sélectionnez ce qui s’applique ou modifiez le texte.",
		allergens_missing: "Allergènes à renseigner",
		allergens_doubtful: "Allergènes à vérifier",
		count_missing: "Plats et options aux allergènes non renseignés : {count}. Les clients allergiques ne les trouvent pas.",
		count_doubtful: "Plats et options dont le texte évoque un allergène non sélectionné : {count}.",
		review_missing: "Renseigner les allergènes",
		review_doubtful: "Les vérifier",
		review_left: "Reste à faire : {count}",
		review_skip: "Plus tard",
		none_in_all: "Sans allergènes : {names}",
		diets: "Convient à",
		diet_vegan: "Végan",
		diet_vegetarian: "Végétarien",
		diet_halal: "Halal",
		diet_kosher: "Casher",
		diet_gluten_free: "Sans gluten",
		diet_lactose_free: "Sans lactose",
		diet_low_sugar: "Pauvre en sucre",
		diet_organic: "Bio",
		alcohol: "Contient de l’alcool",
		alcohol_hint: "Le livreur vérifie l’âge du client. Au retrait, c’est vous.",
		min_age: "Âge minimum",
		any_age: "Aucun",
		tax_class: "Taux de taxe",
		tax_standard: "Normal",
		dish_is_option: "Ce plat est une option de {names}. Retirez d’abord cette option, ou masquez le plat.",
		hide: "Masquer le plat",
		hide_hint: "Les clients ne le voient pas. Pour aujourd’hui seulement, utilisez «\xA0Épuisé\xA0».",
		remove_dish: "Retirer de la carte",
		dish_removed: "{name} a été retiré de la carte",
		questions: "Groupes d’options",
		question: "Groupe d’options",
		question_hint: "Par exemple «\xA0Taille\xA0» ou «\xA0Suppléments\xA0»",
		add_question: "Ajouter un groupe d’options",
		remove_question: "Supprimer le groupe d’options",
		no_questions: "Pas encore de groupes d’options",
		no_questions_hint: "Utilisez-les pour les tailles, les suppléments et les accompagnements.",
		needs_answer: "Le client doit choisir",
		at_most: "Nombre maximal de choix",
		answers: "Options",
		answer: "Option",
		add_answer: "Ajouter une option",
		remove_answer: "Supprimer l’option {name}",
		costs_more: "Supplément",
		preselected: "Présélectionnée",
		too_many_preselected: "Présélectionnez moins d’options, ou autorisez plus de choix.",
		stands_for: "Correspond au plat",
		no_dish: "Aucun plat",
		stands_for_hint: "L’option reprend les allergènes, l’âge minimum, la taxe et le stock de ce plat. Utilisez-le pour l’alcool.",
		further_allergens: "Allergènes en plus de ceux du plat",
		question_incomplete: "Saisissez un nom pour le groupe et chaque option, et un prix pour chaque option.",
		file_hint: "Choisissez un fichier exporté de votre caisse, de votre plateforme de livraison ou de votre tableur. Vous voyez les changements avant de les enregistrer.",
		choose_file: "Choisir un fichier CSV ou Excel",
		file_more: "Le fichier est dans une autre langue ou une autre monnaie",
		file_language: "Langue du fichier",
		file_currency: "Monnaie du fichier",
		file_currency_hint: "Par exemple USD. Les montants ne sont pas convertis.",
		file_again: "Actualiser l’aperçu",
		preview: "Aperçu",
		file_added: {
			one: "Un nouveau plat",
			other: "{count} nouveaux plats"
		},
		file_changed: {
			one: "Un plat modifié",
			other: "{count} plats modifiés"
		},
		file_unchanged: "{count} inchangés",
		file_kept: "{count} absents du fichier, conservés à la carte",
		file_check: "À vérifier avant l’import",
		file_unstated: {
			one: "Un plat n’indique pas ses allergènes. Les filtres d’allergènes l’excluent.",
			other: "{count} plats n’indiquent pas leurs allergènes. Les filtres d’allergènes les excluent."
		},
		file_hidden: {
			one: "Un plat sera masqué.",
			other: "{count} plats seront masqués."
		},
		file_unread: "Ces colonnes n’ont pas été lues\xA0: {columns}",
		file_none: "Aucun",
		file_not_stated: "Non indiqués",
		file_is_hidden: "Masqué",
		file_age: "Dès {age} ans",
		file_tax: "Taxe\xA0: {name}",
		file_unpriced: {
			one: "Un nouveau plat n’a pas de prix dans le fichier. Il reste masqué jusqu’à ce que vous lui en donniez un.",
			other: "{count} nouveaux plats n’ont pas de prix dans le fichier. Ils restent masqués jusqu’à ce que vous leur en donniez un."
		},
		no_price: "sans prix",
		file_problems: {
			one: "Une cellule est à corriger",
			other: "{count} cellules sont à corriger"
		},
		file_problems_hint: "Corrigez-les dans votre fichier et choisissez-le à nouveau, ou importez dès maintenant les autres plats.",
		file_nothing: "Ce fichier ne contient aucun changement pour la carte.",
		file_notes: {
			one: "Une remarque",
			other: "{count} remarques"
		},
		file_take: {
			one: "Importer un plat",
			other: "Importer {count} plats"
		},
		file_take_rest: {
			one: "Importer le plat correct",
			other: "Importer les {count} plats corrects"
		},
		file_taken: {
			one: "Un plat a été importé",
			other: "{count} plats ont été importés"
		},
		cell: "Cellule",
		what_happens: "Changement",
		file_is_added: "Nouveau",
		file_is_changed: "Modifié",
		file_is_unchanged: "Inchangé",
		and_more: {
			one: "Et un de plus",
			other: "Et {count} de plus"
		},
		hours_week: "Chaque semaine",
		closed_all_day: "Fermé",
		from: "De",
		to: "À",
		add_range: "Ajouter des heures\xA0: {day}",
		remove_range: "Retirer {from} à {to}",
		as_on: "Comme le {day}",
		last_order: "Dernière commande",
		last_order_hint: "Quand la cuisine ne prend plus de commandes",
		until_closing: "À la fermeture",
		minutes_before: {
			one: "{count} minute avant",
			other: "{count} minutes avant"
		},
		pickup_hours: "D’autres horaires pour emporter",
		holiday_hours: "D’autres horaires les jours fériés",
		holiday_hours_hint: "Sans horaires, le restaurant est fermé les jours fériés.",
		on_holidays: "Les jours fériés",
		closings: "Fermetures et horaires exceptionnels",
		no_closings: "Rien de prévu.",
		add_closing: "Ajouter des jours",
		from_to: "Du {from} au {to}",
		first_day: "Premier jour",
		last_day: "Dernier jour",
		date_missing: "Choisissez le premier jour.",
		reason: "Raison",
		reason_hint: "Les clients la voient.",
		open_differently: "Ouvert à d’autres heures",
		next_days: "Les deux prochaines semaines",
		no_claims: "Pas de réclamation",
		no_claims_hint: "Si un client signale un problème avec une commande, il apparaît ici.",
		claim_missing: "Il manquait quelque chose",
		claim_wrong: "Mauvais plat",
		claim_quality: "Mauvaise qualité",
		claim_late: "C’est arrivé en retard",
		claim_never_came: "Ce n’est jamais arrivé",
		claim_allergy: "Allergie",
		claim_is_open: "À vous de répondre",
		claim_is_contested: "Chez notre support",
		claim_is_settled: "Remboursée",
		claim_is_refused: "Refusée",
		claim_photos: {
			one: "Notre support dispose d’une photo",
			other: "Notre support dispose de {count} photos"
		},
		give_back: "Rembourser {amount}",
		contest: "Contester",
		answer_by: "Sans réponse, le client est remboursé {time}.",
		you_said: "Vous avez écrit\xA0:",
		support_said: "Notre support a écrit\xA0:",
		what_happened: "Que s’est-il passé\xA0?",
		contest_hint: "Notre support lit votre réponse et décide.",
		reason_missing: "Décrivez ce qui s’est passé.",
		no_reviews: "Pas encore d’avis",
		no_reviews_hint: "Les clients peuvent noter une commande pendant 30 jours.",
		reply: "Répondre",
		your_reply: "Votre réponse",
		reply_hint: "Tout le monde peut la lire, et elle ne peut plus être modifiée.",
		publish: "Publier",
		text_missing: "Écrivez d’abord une réponse.",
		period: "Période",
		period_today: "Aujourd’hui",
		period_yesterday: "Hier",
		period_week: "Cette semaine",
		period_month: "Ce mois-ci",
		period_last_month: "Le mois dernier",
		owed_to_you: "À recevoir",
		no_earnings: "Aucun revenu pour cette période",
		as_table: "Télécharger en CSV",
		sum: "Total",
		part_dishes: "Plats",
		part_coupon: "Bons à votre charge",
		part_commission: "Commission",
		part_delivery_fee: "Livraison",
		part_fees: "Frais",
		part_tax: "Taxes",
		part_tip: "Pourboires",
		part_loss: "Commandes échouées",
		part_refund: "Remboursements aux clients",
		part_payout: "Versé",
		entry_order_ended: "Commande",
		entry_refunded: "Remboursement de la commande",
		entry_refunded_by_hand: "Remboursement de la commande",
		entry_refund_returned: "Remboursement annulé de la commande",
		entry_tip_captured: "Pourboire de la commande",
		entry_paid_out: "Versé",
		no_score: "Votre note apparaît après 20 commandes.",
		of_points: "points sur {count}",
		score_of: {
			one: "Sur {count} commande des {days} derniers jours",
			other: "Sur {count} commandes des {days} derniers jours"
		},
		points_lost: "Points perdus",
		quality_orders: {
			one: "{count} commande, {share} du total",
			other: "{count} commandes, {share} du total"
		},
		quality_unfulfilled: "Commandes refusées ou annulées",
		quality_unfulfilled_hint: "Les commandes sans réponse comptent aussi. En cas de surcharge, suspendez les nouvelles commandes.",
		quality_late: "Des livreurs ont attendu",
		quality_late_hint: "Choisissez un temps de préparation que vous pouvez tenir, ou utilisez « Coup de feu ».",
		quality_inaccurate: "Plats manquants ou erronés",
		quality_inaccurate_hint: "Comparez chaque sac avec son ticket.",
		quality_poor: "Plaintes sur les plats",
		quality_poor_hint: "Consultez les réclamations. La cause est souvent un seul plat ou son emballage.",
		measure_warn: "Votre note est basse. Consultez les raisons ci-dessous.",
		measure_limit: "Vous ne pouvez prendre que la moitié des commandes à la fois.",
		measure_pause: "Vous ne recevez pas de commandes en ce moment.",
		measure_hide: "Les clients ne vous trouvent pas en ce moment.",
		until_date: "Jusqu’au {date}",
		no_name: "Sans nom",
		you: "Vous",
		add_person: "Ajouter une personne",
		remove_person: "Retirer l’accès",
		owners_decide: "Seuls les propriétaires peuvent ajouter ou retirer des personnes.",
		their_link: "Son lien",
		their_link_hint: "La personne le trouve dans cette application après s’être connectée.",
		link_wrong: "Ce lien n’est pas valable. Demandez à la personne de le renvoyer.",
		role: "Rôle",
		role_kitchen: "Cuisine",
		role_kitchen_hint: "Commandes et plats épuisés",
		role_manager: "Responsable",
		role_manager_hint: "Aussi la carte, les horaires, les réclamations et les revenus",
		role_owner: "Propriétaire",
		role_owner_hint: "Tout, y compris l’équipe",
		prints_hint: "Sur une seule tablette. Démarrez Chrome avec --kiosk-printing pour qu’il imprime sans demander.",
		ring_test: "Tester le son",
		alert_phone: "Si personne ne répond",
		alert_phone_hint: "Après 90 secondes, nous envoyons un message, puis nous appelons.",
		phone_ends: "Nous appelons le numéro qui se termine par {digits}.",
		owners_are_called: "Nous appelons les propriétaires.",
		other_phone: "Utiliser un autre numéro",
		logged_in_as: "Connecté en tant que",
		end_shift: "Terminer le service",
		end_shift_hint: "Ensuite, cette tablette ne sonne plus pour les nouvelles commandes."
	},
	pt: {
		way_stock: "Esgotado",
		way_menu: "Ementa",
		way_file: "Importar a ementa",
		way_questions: "Opções e extras",
		way_hours: "Horário",
		way_claims: "Reclamações",
		way_reviews: "Avaliações",
		way_earnings: "Receitas",
		way_quality: "Qualidade",
		way_people: "Equipa",
		way_tablet: "Este tablet",
		save: "Guardar",
		saved: "Guardado",
		send: "Enviar",
		remove: "Remover",
		undo: "Anular",
		name: "Nome",
		name_missing: "Escreva um nome.",
		show_more: "Ver mais",
		out_now: {
			one: "{count} prato ou extra esgotado",
			other: "{count} pratos e extras estão esgotados"
		},
		dishes: {
			one: "{count} prato",
			other: "{count} pratos"
		},
		stars_of: {
			one: "{stars} de 5 estrelas, uma avaliação",
			other: "{stars} de 5 estrelas, {count} avaliações"
		},
		claims_wait: {
			one: "Uma pendente, responda {time}",
			other: "{count} pendentes, responda à primeira {time}"
		},
		owed: "{amount} por receber",
		points: "{count} de 1000 pontos",
		add_dish: "Adicionar um prato",
		add_category: "Adicionar uma secção",
		edit_category: "Editar a secção {name}",
		remove_category: "Remover a secção",
		category: "Secção",
		category_empty: "Ainda não há pratos aqui",
		sort: "Alterar a ordem",
		move_up: "Subir {name}",
		move_down: "Descer {name}",
		from_file: "Importar",
		menu_empty: "A sua ementa está vazia",
		menu_empty_hint: "Importe um ficheiro da sua caixa ou uma folha de cálculo, ou adicione uma secção.",
		texts_in: "Idioma da ementa",
		hidden: "Oculto",
		price: "Preço",
		price_wrong: "Escreva um valor, por exemplo 12,50.",
		other_prices: "Este prato tem outro preço a certas horas ou para levantar. Esse preço não muda.",
		description: "Descrição",
		picture: "Imagem do prato",
		remove_picture: "Remover a imagem",
		allergens: "Alergénios",
		allergens_hint: "Selecione todos. Os clientes com alergias dependem disso.",
		not_stated: "Por indicar",
		no_allergens: "Sem alergénios",
		named_not_declared: "O texto sugere {allergens}, por isso os clientes são avisados. Selecione o que se aplica ou altere o texto.",
		allergens_missing: "Alergénios por indicar",
		allergens_doubtful: "Verificar alergénios",
		count_missing: "Pratos e opções sem informação sobre alergénios: {count}. Os clientes com alergias não os encontram.",
		count_doubtful: "Pratos e opções cujo texto sugere um alergénio não selecionado: {count}.",
		review_missing: "Indicar alergénios",
		review_doubtful: "Verificar agora",
		review_left: "Por fazer: {count}",
		review_skip: "Depois",
		none_in_all: "Sem alergénios: {names}",
		diets: "Adequado para",
		diet_vegan: "Vegano",
		diet_vegetarian: "Vegetariano",
		diet_halal: "Halal",
		diet_kosher: "Kosher",
		diet_gluten_free: "Sem glúten",
		diet_lactose_free: "Sem lactose",
		diet_low_sugar: "Baixo teor de açúcar",
		diet_organic: "Biológico",
		alcohol: "Contém álcool",
		alcohol_hint: "O estafeta verifica a idade do cliente. Na recolha, é o restaurante.",
		min_age: "Idade mínima",
		any_age: "Nenhuma",
		tax_class: "Taxa de imposto",
		tax_standard: "Normal",
		dish_is_option: "Este prato é uma opção de {names}. Remova primeiro essa opção ou oculte o prato.",
		hide: "Ocultar o prato",
		hide_hint: "Os clientes não o veem. Se for só por hoje, use «Esgotado».",
		remove_dish: "Retirar da ementa",
		dish_removed: "{name} foi retirado da ementa",
		questions: "Grupos de opções",
		question: "Grupo de opções",
		question_hint: "Por exemplo, «Tamanho» ou «Extras»",
		add_question: "Adicionar um grupo de opções",
		remove_question: "Remover o grupo de opções",
		no_questions: "Ainda não há grupos de opções",
		no_questions_hint: "Use-os para tamanhos, extras e acompanhamentos.",
		needs_answer: "O cliente tem de escolher",
		at_most: "Máximo de opções",
		answers: "Opções",
		answer: "Opção",
		add_answer: "Adicionar uma opção",
		remove_answer: "Remover a opção {name}",
		costs_more: "Acréscimo",
		preselected: "Pré-selecionada",
		too_many_preselected: "Pré-selecione menos opções ou permita mais escolhas.",
		stands_for: "Corresponde ao prato",
		no_dish: "Nenhum prato",
		stands_for_hint: "A opção passa a ter os alergénios, a idade mínima, o imposto e o stock desse prato. Use isto para o álcool.",
		further_allergens: "Alergénios além dos do prato",
		question_incomplete: "Escreva um nome para o grupo e cada opção, e um preço para cada opção.",
		file_hint: "Escolha um ficheiro exportado da sua caixa, da sua plataforma de entregas ou da sua folha de cálculo. Vê as alterações antes de as guardar.",
		choose_file: "Escolher um ficheiro CSV ou Excel",
		file_more: "O ficheiro está noutro idioma ou noutra moeda",
		file_language: "Idioma do ficheiro",
		file_currency: "Moeda do ficheiro",
		file_currency_hint: "Por exemplo, USD. Os valores não são convertidos.",
		file_again: "Atualizar a pré-visualização",
		preview: "Pré-visualização",
		file_added: {
			one: "Um prato novo",
			other: "{count} pratos novos"
		},
		file_changed: {
			one: "Um prato alterado",
			other: "{count} pratos alterados"
		},
		file_unchanged: "{count} sem alterações",
		file_kept: "{count} não estão no ficheiro e continuam na ementa",
		file_check: "Verifique antes de importar",
		file_unstated: {
			one: "Um prato não indica os alergénios. Os filtros de alergénios excluem-no.",
			other: "{count} pratos não indicam os alergénios. Os filtros de alergénios excluem-nos."
		},
		file_hidden: {
			one: "Um prato ficará oculto.",
			other: "{count} pratos ficarão ocultos."
		},
		file_unread: "Estas colunas não foram lidas: {columns}",
		file_none: "Nenhum",
		file_not_stated: "Não indicados",
		file_is_hidden: "Oculto",
		file_age: "A partir dos {age} anos",
		file_tax: "Imposto: {name}",
		file_unpriced: {
			one: "Um prato novo não tem preço no ficheiro. Fica oculto até lhe dar um.",
			other: "{count} pratos novos não têm preço no ficheiro. Ficam ocultos até lhes dar um."
		},
		no_price: "sem preço",
		file_problems: {
			one: "É preciso corrigir uma célula",
			other: "É preciso corrigir {count} células"
		},
		file_problems_hint: "Corrija-as no seu ficheiro e escolha-o outra vez, ou importe já os outros pratos.",
		file_nothing: "Este ficheiro não contém alterações para a ementa.",
		file_notes: {
			one: "Uma observação",
			other: "{count} observações"
		},
		file_take: {
			one: "Importar um prato",
			other: "Importar {count} pratos"
		},
		file_take_rest: {
			one: "Importar o prato correto",
			other: "Importar os {count} pratos corretos"
		},
		file_taken: {
			one: "Um prato importado",
			other: "{count} pratos importados"
		},
		cell: "Célula",
		what_happens: "Alteração",
		file_is_added: "Novo",
		file_is_changed: "Alterado",
		file_is_unchanged: "Sem alterações",
		and_more: {
			one: "E mais um",
			other: "E mais {count}"
		},
		hours_week: "Todas as semanas",
		closed_all_day: "Fechado",
		from: "Das",
		to: "Até às",
		add_range: "Adicionar horas: {day}",
		remove_range: "Remover das {from} às {to}",
		as_on: "Como em {day}",
		last_order: "Último pedido",
		last_order_hint: "Quando a cozinha deixa de aceitar pedidos",
		until_closing: "À hora de fecho",
		minutes_before: {
			one: "{count} minuto antes",
			other: "{count} minutos antes"
		},
		pickup_hours: "Outro horário para levantar",
		holiday_hours: "Outro horário em feriados",
		holiday_hours_hint: "Sem horas, o restaurante fecha em feriados.",
		on_holidays: "Em feriados",
		closings: "Encerramentos e horários especiais",
		no_closings: "Nada previsto.",
		add_closing: "Adicionar dias",
		from_to: "De {from} a {to}",
		first_day: "Primeiro dia",
		last_day: "Último dia",
		date_missing: "Escolha o primeiro dia.",
		reason: "Motivo",
		reason_hint: "Os clientes veem-no.",
		open_differently: "Aberto a outras horas",
		next_days: "As próximas duas semanas",
		no_claims: "Sem reclamações",
		no_claims_hint: "Se um cliente comunicar um problema com um pedido, aparece aqui.",
		claim_missing: "Faltava alguma coisa",
		claim_wrong: "Prato errado",
		claim_quality: "Má qualidade",
		claim_late: "Chegou tarde",
		claim_never_came: "Nunca chegou",
		claim_allergy: "Alergia",
		claim_is_open: "Resposta necessária",
		claim_is_contested: "Com o apoio",
		claim_is_settled: "Reembolsada",
		claim_is_refused: "Recusada",
		claim_photos: {
			one: "O nosso apoio tem uma foto",
			other: "O nosso apoio tem {count} fotos"
		},
		give_back: "Reembolsar {amount}",
		contest: "Contestar",
		answer_by: "Se não responder, o cliente recebe o reembolso {time}.",
		you_said: "Escreveu:",
		support_said: "O nosso apoio escreveu:",
		what_happened: "O que aconteceu?",
		contest_hint: "O nosso apoio lê a sua resposta e decide.",
		reason_missing: "Descreva o que aconteceu.",
		no_reviews: "Ainda não há avaliações",
		no_reviews_hint: "Os clientes podem avaliar um pedido durante 30 dias.",
		reply: "Responder",
		your_reply: "A sua resposta",
		reply_hint: "Todos a podem ler e depois não pode ser alterada.",
		publish: "Publicar",
		text_missing: "Escreva primeiro uma resposta.",
		period: "Período",
		period_today: "Hoje",
		period_yesterday: "Ontem",
		period_week: "Esta semana",
		period_month: "Este mês",
		period_last_month: "O mês passado",
		owed_to_you: "Por receber",
		no_earnings: "Sem receitas neste período",
		as_table: "Descarregar CSV",
		sum: "Total",
		part_dishes: "Pratos",
		part_coupon: "Cupões a seu cargo",
		part_commission: "Comissão",
		part_delivery_fee: "Entrega",
		part_fees: "Taxas",
		part_tax: "Impostos",
		part_tip: "Gorjetas",
		part_loss: "Pedidos falhados",
		part_refund: "Reembolsos a clientes",
		part_payout: "Pago",
		entry_order_ended: "Pedido",
		entry_refunded: "Reembolso do pedido",
		entry_refunded_by_hand: "Reembolso do pedido",
		entry_refund_returned: "Reembolso anulado do pedido",
		entry_tip_captured: "Gorjeta do pedido",
		entry_paid_out: "Pago",
		no_score: "A sua pontuação aparece depois de 20 pedidos.",
		of_points: "de {count} pontos",
		score_of: {
			one: "De {count} pedido dos últimos {days} dias",
			other: "De {count} pedidos dos últimos {days} dias"
		},
		points_lost: "Pontos perdidos",
		quality_orders: {
			one: "{count} pedido, {share} do total",
			other: "{count} pedidos, {share} do total"
		},
		quality_unfulfilled: "Pedidos recusados ou cancelados",
		quality_unfulfilled_hint: "Os pedidos sem resposta também contam. Se houver demasiado trabalho, pause os novos pedidos.",
		quality_late: "Os estafetas esperaram",
		quality_late_hint: "Escolha um tempo de preparação que consiga cumprir, ou use «Muito trabalho».",
		quality_inaccurate: "Pratos em falta ou trocados",
		quality_inaccurate_hint: "Compare cada saco com o seu talão.",
		quality_poor: "Queixas sobre a comida",
		quality_poor_hint: "Veja as reclamações. Muitas vezes a causa é um só prato ou a sua embalagem.",
		measure_warn: "A sua pontuação é baixa. Veja os motivos mais abaixo.",
		measure_limit: "Só pode aceitar metade dos pedidos de cada vez.",
		measure_pause: "De momento não recebe pedidos.",
		measure_hide: "De momento os clientes não o encontram.",
		until_date: "Até {date}",
		no_name: "Sem nome",
		you: "Você",
		add_person: "Adicionar uma pessoa",
		remove_person: "Retirar o acesso",
		owners_decide: "Só os proprietários podem adicionar ou retirar pessoas.",
		their_link: "A ligação da pessoa",
		their_link_hint: "Encontra-a nesta aplicação depois de iniciar sessão.",
		link_wrong: "Esta ligação não é válida. Peça à pessoa que a envie outra vez.",
		role: "Função",
		role_kitchen: "Cozinha",
		role_kitchen_hint: "Pedidos e pratos esgotados",
		role_manager: "Gerente",
		role_manager_hint: "Também ementa, horário, reclamações e receitas",
		role_owner: "Proprietário",
		role_owner_hint: "Tudo, também a equipa",
		prints_hint: "Num só tablet. Inicie o Chrome com --kiosk-printing para imprimir sem perguntar.",
		ring_test: "Testar o som",
		alert_phone: "Se ninguém responder",
		alert_phone_hint: "Ao fim de 90 segundos enviamos uma mensagem e depois ligamos.",
		phone_ends: "Ligamos para o número que termina em {digits}.",
		owners_are_called: "Ligamos aos proprietários.",
		other_phone: "Usar outro número",
		logged_in_as: "Sessão de",
		end_shift: "Terminar o turno",
		end_shift_hint: "Depois disso, este tablet já não toca com novos pedidos."
	}
});
// src/kitchen/menu/allergens.ts
var allergen = (name) => t.find(`allergen_${name}`) ?? name;
var contentsWords = ({ declared, named, isStated, age }) => [
	declared.length > 0 && t("contains", { allergens: list(declared.map(allergen)) }),
	!isStated && t(declared.length > 0 ? "partly_stated" : "not_stated"),
	named.length > 0 && t("text_names", { allergens: list(named.map(allergen)) }),
	isStated && declared.length + named.length === 0 && t("contains_nothing"),
	age > 0 && t("from_age", { age })
].filter(Boolean).join(" ");
var DIETS = [
	"vegan",
	"vegetarian",
	"halal",
	"kosher",
	"gluten_free",
	"lactose_free",
	"low_sugar",
	"organic"
];
var diet = (name) => m.find(`diet_${name}`) ?? name;
// src/kitchen/menu/sold.ts
var sold = followed(() => `sold/${here().id}`, (known) => answer("GET /v1/restaurants/{id}/menu", {
	path: here(),
	headers: known
}));
var substitutes = (menu, line) => {
	const most = line.total.amount / line.quantity;
	return menu.dishes.filter(({ dish_id: id, price, available_now: isSold }) => isSold && price.amount <= most && id !== line.dish_id);
};
var questions = (menu, dish) => groupsOf(menu, dish).filter(({ min, options }) => min > 0 || options.some((one) => one.default));
var firstAnswers = (groups) => groups.flatMap((group) => {
	const first = preselected(group);
	const others = group.options.filter((one) => !one.default && isThere(one.stock));
	return [...first, ...others].slice(0, Math.max(group.min, first.length)).map((one) => one.option_id);
});
var newAllergens = (line, { declared, named }) => [...declared, ...named].filter((one) => !line.allergens?.includes(one));
// src/kitchen/board/replace-sheet.tsx
var FEW = 15;
var ReplaceSheet = ({ order, onClose }) => {
	const { lines } = order.receipt;
	const place = useSignal(lines.length === 1 ? 0 : void 0);
	const problem = useSignal();
	const line = place.value === void 0 ? void 0 : lines[place.value];
	const offer = async (instead) => {
		problem.value = await propose(order, place.value ?? 0, instead);
		if (!problem.value) onClose();
	};
	y$2(() => void sold.refresh(), []);
	return a(Sheet, {
		title: line ? t("instead_of", { dish: line.title }) : t("what_is_missing"),
		onClose,
		children: [a(Problem, { text: problem.value }), line ? a(Proposals, {
			line,
			isOnly: lines.length === 1,
			onOffer: offer
		}) : a(Rows$1, { children: lines.map((one, at) => a(Row, {
			title: a("bdi", { children: `${one.quantity}× ${one.title}` }),
			onPress: () => {
				place.value = at;
			}
		}, at)) })]
	});
};
var Proposals = ({ line, isOnly, onOffer }) => {
	const menu = sold.content();
	const chosen = useSignal();
	if (chosen.value && menu.value) return a(Chosen, {
		menu: menu.value,
		line,
		dish: chosen.value,
		onOffer
	});
	const fewer = Array.from({ length: line.quantity - 1 }, (_, at) => line.quantity - 1 - at);
	return a($, { children: [
		a("p", {
			class: "soft",
			children: t("propose_hint")
		}),
		fewer.map((quantity) => a(Button, {
			large: true,
			wide: true,
			onPress: () => onOffer({ fewer: { quantity } }),
			children: t("only_so_many", { count: quantity })
		}, quantity)),
		!isOnly && a(Button, {
			large: true,
			wide: true,
			onPress: () => onOffer("remove"),
			children: t("leave_out")
		}),
		a(Loaded, {
			value: menu.value,
			at: menu.at,
			problem: menu.error === void 0 ? void 0 : explain(menu.error).text,
			onRetry: sold.refresh,
			children: (known) => a(Substitutes, {
				dishes: substitutes(known, line),
				onChoose: into(chosen)
			})
		})
	] });
};
var Substitutes = (props) => {
	const wanted = useText();
	const word = wanted.value.trim().toLowerCase();
	const found = props.dishes.filter(({ title }) => named(title).toLowerCase().includes(word)).sort((one, other) => other.price.amount - one.price.amount);
	return a("section", {
		class: "stack",
		children: [
			a("h3", { children: t("another_dish") }),
			props.dishes.length > FEW && a(Field, {
				bare: true,
				type: "search",
				icon: "search",
				label: t("find_dish"),
				placeholder: t("find_dish"),
				value: wanted
			}),
			found.length === 0 && a("p", {
				class: "soft",
				children: t("no_substitute")
			}),
			a(Rows$1, { children: found.map((dish) => a(Row, {
				title: a("bdi", { children: named(dish.title) }),
				detail: contentsWords(contentsOf(dish)),
				end: a("span", {
					class: "number",
					children: money(dish.price)
				}),
				onPress: () => props.onChoose(dish)
			}, dish.dish_id)) })
		]
	});
};
var Chosen = ({ menu, line, dish, onOffer }) => {
	const asked = questions(menu, dish);
	const answers = useSignal(firstAnswers(asked));
	const replace = withRefusals(menu, {
		dish_id: dish.dish_id,
		quantity: line.quantity,
		options: answers.value.map((option_id) => ({ option_id }))
	});
	const contents = contentsOf(...partsOf(menu, replace));
	const added = newAllergens(line, contents);
	return a($, { children: [
		a("p", {
			class: "strong",
			children: a("bdi", { children: `${line.quantity}× ${named(dish.title)}` })
		}),
		a("p", {
			role: "status",
			children: contentsWords(contents)
		}),
		added.length > 0 && a(Note, {
			urgent: true,
			text: t("contains_new", { allergens: list(added.map(allergen)) })
		}),
		asked.map(({ option_group_id: id, title, max, options }) => a(AnyOf, {
			label: named(title),
			most: max,
			values: answers.value.filter((one) => options.some((option) => option.option_id === one)),
			options: options.map((option) => ({
				value: option.option_id,
				text: a("bdi", { children: named(option.title) }),
				detail: contentsWords(contentsOf(option)),
				disabled: option.stock?.state === "out_of_stock"
			})),
			onChange: (values) => {
				const others = answers.value.filter((one) => !options.some((option) => option.option_id === one));
				answers.value = [...others, ...values];
			}
		}, id)),
		a(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: () => onOffer({ replace }),
			children: t("propose")
		}),
		a("p", {
			class: "soft small",
			children: t("propose_hint")
		})
	] });
};
// src/kitchen/board/board.tsx
var Board = () => {
	const { value, at, error } = orders.content();
	return a(Loaded, {
		value,
		at,
		problem: error === void 0 ? void 0 : explain(error).text,
		onRetry: orders.refresh,
		children: (known) => a(Open, { orders: known })
	});
};
var Open = ({ orders: known }) => {
	const opened = useSignal();
	const minute = minuteNow();
	const places = A$1(() => placesOf(known, minute), [known, minute]);
	const open = (what, order) => {
		opened.value = {
			what,
			id: order.order_id
		};
	};
	const close = () => {
		opened.value = void 0;
	};
	const order = known.find(({ order_id: id }) => id === opened.value?.id);
	const sheet = {
		order,
		onClose: close
	};
	const what = order && opened.value?.what;
	return a($, { children: [
		a(Columns, {
			places,
			onOpen: open
		}),
		what === "details" && a(DetailSheet, {
			...sheet,
			onReject: () => open("reject", sheet.order),
			onReplace: () => open("replace", sheet.order)
		}),
		what === "reject" && a(RejectSheet, { ...sheet }),
		what === "hand_over" && a(HandOverSheet, { ...sheet }),
		what === "replace" && a(ReplaceSheet, { ...sheet })
	] });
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
// src/kitchen/pages.ts
var pages = router("/kitchen/", {
	board: "",
	stock: "stock",
	manage: "manage",
	menu: "menu",
	file: "menu/file",
	questions: "menu/questions",
	hours: "hours",
	claims: "claims",
	reviews: "reviews",
	earnings: "earnings",
	quality: "quality",
	people: "people",
	tablet: "tablet"
});
// src/kitchen/shift/life.ts
var ALARM_MS = 6e4;
var ASLEEP_MS = 15e3;
var WAKING_MS = 15e3;
var heardAt = y$1(0);
var lookedAt = y$1(0);
var silentSince = O(() => lookedAt.value - heardAt.value >= 6e4 ? heardAt.value : void 0);
var heard = (at = Date.now()) => {
	heardAt.value = at;
};
var look$1 = (at = Date.now()) => {
	if (at - lookedAt.peek() > ASLEEP_MS) heardAt.value = Math.max(heardAt.peek(), at - ALARM_MS + WAKING_MS);
	lookedAt.value = at;
};
// src/kitchen/shift/awake.ts
var locks = () => navigator.wakeLock;
var canStayAwake = () => locks() !== void 0;
var stayAwake = (signal) => {
	let held;
	const hold = async () => {
		if (document.hidden || signal.aborted) return;
		held = await locks()?.request("screen").catch(() => void 0);
		if (signal.aborted) await held?.release();
	};
	document.addEventListener("visibilitychange", hold, { signal });
	signal.addEventListener("abort", () => void held?.release());
	hold();
};
// src/kitchen/shift/bells.ts
var SOUNDS = {
	order: {
		length: 2.4,
		fades: .28,
		notes: [
			{
				at: 0,
				hertz: 1318.5
			},
			{
				at: .16,
				hertz: 1046.5
			},
			{
				at: .32,
				hertz: 1318.5
			},
			{
				at: .64,
				hertz: 1568
			}
		]
	},
	alarm: {
		length: 1.6,
		fades: .6,
		notes: [
			0,
			.2,
			.4,
			.6
		].map((at, place) => ({
			at,
			hertz: place % 2 ? 932.3 : 1244.5
		}))
	},
	hurry: {
		length: 1.2,
		fades: .3,
		notes: [{
			at: 0,
			hertz: 1568
		}, {
			at: .2,
			hertz: 1568
		}]
	}
};
var PARTIALS = [
	[
		1,
		1,
		1
	],
	[
		2,
		.55,
		1.6
	],
	[
		2.99,
		.4,
		2.2
	],
	[
		4.2,
		.22,
		3.5
	]
];
var ATTACK_S = .003;
var DRIVE = 1.6;
var samplesOf = (bell, rate) => {
	const { length, notes, fades } = SOUNDS[bell];
	const samples = new Float32Array(Math.round(length * rate));
	for (const { at, hertz } of notes) {
		const from = Math.round(at * rate);
		for (let place = from; place < samples.length; place++) {
			const since = (place - from) / rate;
			const begins = Math.min(1, since / ATTACK_S);
			let sum = 0;
			for (const [times, loud, faster] of PARTIALS) {
				const level = loud * Math.exp(-since * faster / fades);
				sum += level * Math.sin(2 * Math.PI * hertz * times * since);
			}
			samples[place] = (samples[place] ?? 0) + begins * sum;
		}
	}
	const end = Math.round(.02 * rate);
	return samples.map((sample, place) => {
		const closes = Math.min(1, (samples.length - 1 - place) / end);
		return Math.tanh(sample * DRIVE) * .95 * closes;
	});
};
// src/kitchen/shift/sound.ts
var PATIENCE_MS = 1e3;
var context;
var buffers = new Map();
var ringing;
var isAudible = y$1(false);
var canRing = isAudible;
var isMissing = y$1(false);
var hasNoSound = isMissing;
var look = () => {
	isAudible.value = context?.state === "running";
	if (isAudible.value) isMissing.value = false;
};
var opened = () => {
	try {
		if (!context) {
			context = new AudioContext({ latencyHint: "interactive" });
			context.onstatechange = look;
		}
		return context;
	} catch {
		return;
	}
};
var unlockSound = async () => {
	const audio = opened();
	if (audio && audio.state !== "running") await Promise.race([audio.resume().catch(() => void 0), pauseFor(PATIENCE_MS)]);
	look();
	isMissing.value = (navigator.userActivation?.hasBeenActive ?? true) && !isAudible.value;
};
var start = (bell, loop) => {
	const audio = opened();
	if (!audio) return void 0;
	let buffer = buffers.get(bell);
	if (!buffer) {
		const samples = samplesOf(bell, audio.sampleRate);
		buffer = audio.createBuffer(1, samples.length, audio.sampleRate);
		buffer.copyToChannel(samples, 0);
		buffers.set(bell, buffer);
	}
	const source = audio.createBufferSource();
	source.buffer = buffer;
	source.loop = loop;
	source.connect(audio.destination);
	source.start();
	return source;
};
var ring = (bell) => {
	if (ringing?.bell === bell) return;
	ringing?.source?.stop();
	ringing = bell && {
		bell,
		source: start(bell, true)
	};
};
var ringOnce = (bell) => {
	start(bell, false);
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
		if (!response.ok || !response.body) return await refused$1(response, who);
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
var refused$1 = async (response, who) => {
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
// src/kitchen/menu/edit.ts
var writtenOption = (menu, option) => {
	const { stock, allergens_stated, named_allergens, min_age, dish_id: dish, ...same } = option;
	const own = {
		...same,
		price: option.price.amount
	};
	if (!dish) return own;
	const ofDish = menu.dishes.find(({ dish_id: id }) => id === dish)?.allergens ?? [];
	const allergens = option.allergens?.filter((one) => !ofDish.includes(one));
	return {
		...own,
		dish,
		allergens,
		no_allergens: false
	};
};
var writtenOf = (menu) => ({
	categories: menu.categories.map(({ dish_ids: dishes, ...category }) => ({
		...category,
		dishes
	})),
	dishes: menu.dishes.map((dish) => {
		const { available_now, stock, named_allergens, option_group_ids, image, prices_by, ...same } = dish;
		return {
			...same,
			price: dish.price.amount,
			prices_by: prices_by?.map((by) => ({
				...by,
				price: by.price.amount
			})),
			image: image?.hash,
			option_groups: option_group_ids
		};
	}),
	option_groups: menu.option_groups.map((group) => ({
		...group,
		options: group.options.map((option) => writtenOption(menu, option))
	}))
});
var dishesInOrder = ({ categories, dishes }) => {
	const byId = new Map(dishes.map((dish) => [dish.dish_id, dish]));
	const listed = categories.flatMap(({ dish_ids: ids }) => ids.flatMap((id) => byId.get(id) ?? []));
	return [...new Set([...listed, ...dishes])];
};
var keyOf = (part) => {
	if ("price" in part) return part.dish_id ?? part.ref ?? "";
	if ("dishes" in part) return part.category_id ?? part.ref ?? "";
	return ("option_group_id" in part ? part.option_group_id : void 0) ?? part.ref ?? "";
};
var replaced = (all, one) => all.some((other) => keyOf(other) === keyOf(one)) ? all.map((other) => keyOf(other) === keyOf(one) ? one : other) : [...all, one];
var putDish = (dish, category) => (menu) => {
	const key = keyOf(dish);
	const categories = menu.categories.map((one) => {
		const isIn = one.dishes.includes(key);
		if (keyOf(one) === category) return isIn ? one : {
			...one,
			dishes: [...one.dishes, key]
		};
		return isIn ? {
			...one,
			dishes: one.dishes.filter((other) => other !== key)
		} : one;
	});
	const known = menu.dishes.find((one) => keyOf(one) === key);
	return {
		...menu,
		categories,
		dishes: replaced(menu.dishes, {
			...known,
			...dish
		})
	};
};
var putStatements = (statements) => (menu) => ({
	...menu,
	dishes: menu.dishes.map((dish) => ({
		...dish,
		...statements[keyOf(dish)]
	})),
	option_groups: menu.option_groups?.map((group) => ({
		...group,
		options: group.options.map((one) => ({
			...one,
			...statements[one.option_id ?? ""]
		}))
	}))
});
var keepTaxClasses = (classes) => (menu) => ({
	...menu,
	dishes: menu.dishes.map((dish) => classes.includes(dish.tax_class ?? "") ? dish : {
		...dish,
		tax_class: void 0
	})
});
var dropDish = (key) => (menu) => ({
	...menu,
	dishes: menu.dishes.filter((dish) => keyOf(dish) !== key),
	categories: menu.categories.map((category) => ({
		...category,
		dishes: category.dishes.filter((dish) => dish !== key)
	}))
});
var putCategory = (category) => (menu) => ({
	...menu,
	categories: replaced(menu.categories, category)
});
var dropCategory = (key) => (menu) => ({
	...menu,
	categories: menu.categories.filter((one) => keyOf(one) !== key || one.dishes.length > 0)
});
var putGroup = (group) => (menu) => {
	const groups = menu.option_groups ?? [];
	const known = groups.find((one) => keyOf(one) === keyOf(group))?.options;
	const options = group.options.map((option) => ({
		...known?.find(({ option_id: id }) => id && id === option.option_id),
		...option
	}));
	return {
		...menu,
		option_groups: replaced(groups, {
			...group,
			options
		})
	};
};
var dropGroup = (key) => (menu) => ({
	...menu,
	option_groups: menu.option_groups?.filter((group) => keyOf(group) !== key),
	dishes: menu.dishes.map((dish) => ({
		...dish,
		option_groups: dish.option_groups?.filter((group) => group !== key)
	}))
});
var moved = (all, from, by) => {
	const to = from + by;
	const [one, other] = [all[from], all[to]];
	if (one === void 0 || other === void 0) return all;
	return all.with(from, other).with(to, one);
};
var moveCategory = (key, by) => (menu) => {
	const from = menu.categories.findIndex((one) => keyOf(one) === key);
	return {
		...menu,
		categories: moved(menu.categories, from, by)
	};
};
var moveDish = (key, by) => (menu) => ({
	...menu,
	categories: menu.categories.map((category) => {
		const from = category.dishes.indexOf(key);
		return from < 0 ? category : {
			...category,
			dishes: moved(category.dishes, from, by)
		};
	})
});
// src/kitchen/menu/menu.ts
var EVERY_LANGUAGE = { "Accept-Language": "*" };
var TRIES = 4;
var NOTHING = {
	version: 0,
	categories: [],
	dishes: [],
	option_groups: []
};
var read$4 = async (known) => {
	const asked = {
		path: here(),
		headers: {
			...known,
			...EVERY_LANGUAGE
		}
	};
	try {
		return await answer("GET /v1/restaurant/{id}/menu", asked);
	} catch (error) {
		if (!isRefused(error, "restaurant_unknown")) throw error;
		return {
			value: {
				...NOTHING,
				restaurant_id: here().id
			},
			status: 200,
			replayed: false
		};
	}
};
var menu = followed(() => `menu/${here().id}`, read$4);
var taxes = followed(() => "taxes", () => answer("GET /v1/restaurant/{id}/taxes", { path: here() }));
var save$1 = async (version, body) => {
	const asked = {
		path: here(),
		headers: { "If-Match": `"${version}"` }
	};
	try {
		await call("PUT /v1/restaurant/{id}/menu", {
			...asked,
			body
		});
	} catch (error) {
		if (!Object.keys(explain(error).fields).some((at) => at.endsWith("/tax_class"))) throw error;
		const { classes } = await call("GET /v1/restaurant/{id}/taxes", { path: here() });
		const mended = keepTaxClasses(Object.keys(classes))(body);
		await call("PUT /v1/restaurant/{id}/menu", {
			...asked,
			body: mended
		});
	}
};
var change = async (edit) => {
	for (let attempt = 1;; attempt++) {
		const { value, error } = menu.content();
		if (!value) return explain(error).text;
		try {
			await save$1(value.version, edit(writtenOf(value)));
			await menu.refresh();
			return;
		} catch (refused) {
			if (!isRefused(refused, "version_changed") || attempt === TRIES) return explain(refused).text;
			await menu.refresh();
		}
	}
};
// src/kitchen/shift/watch.ts
var LOOK_MS = 1e3;
var REFUSED_MS = 3e4;
var refusal = y$1();
var refused = refusal;
var ABOUT = {
	order: () => orders.refresh(),
	delivery: () => orders.refresh(),
	stock: () => stock.refresh(),
	menu: () => Promise.all([stock.refresh(), menu.content().value && menu.refresh()]),
	restaurant: () => house.refresh(),
	staff: () => readMe().catch(() => void 0)
};
var told = ({ type }) => ABOUT[type.split(".")[0] ?? ""]?.();
var heardAll = () => {
	if (orders.content().error === void 0) heard();
};
var readAll = async () => {
	await Promise.all([
		orders.refresh(),
		house.refresh(),
		stock.refresh()
	]);
	heardAll();
};
var watch = async (id, signal) => {
	heard();
	look$1();
	const timer = setInterval(() => look$1(), LOOK_MS);
	signal.addEventListener("abort", () => clearInterval(timer));
	const listener = {
		onOpen: readAll,
		onAlive: heardAll,
		onEvent: told,
		whileHidden: true
	};
	while (!signal.aborted) try {
		refusal.value = void 0;
		await follow("GET /v1/restaurant/{id}/stream", {
			path: { id },
			signal
		}, listener);
	} catch (error) {
		refusal.value = explain(error).text;
		await pauseFor(REFUSED_MS, signal).catch(() => void 0);
	}
};
// src/kitchen/shift/shift.ts
var HURRY_MS = 6e4;
var known = () => orders.content().value ?? [];
var noted = y$1();
var noteSilence = () => {
	noted.value = silentSince.value;
};
var isAlarming = () => silentSince.value !== void 0 && silentSince.value !== noted.value;
var bell = O(() => {
	if (isAlarming()) return "alarm";
	return known().some(isRinging) ? "order" : void 0;
});
var startShift = async (restaurant_id, prints) => {
	await unlockSound();
	ringOnce("order");
	changeTablet({
		restaurant_id,
		prints,
		isOn: true
	});
};
var endShift = () => changeTablet({ isOn: false });
var runShift = (restaurant) => {
	const stop = new AbortController();
	const unlock = () => void unlockSound();
	unlock();
	document.addEventListener("pointerup", unlock, { signal: stop.signal });
	document.addEventListener("keydown", unlock, { signal: stop.signal });
	stayAwake(stop.signal);
	watch(restaurant, stop.signal);
	const ends = [
		startClock(),
		x(() => ring(bell.value)),
		x(hurry),
		x(() => {
			if (tablet.value?.prints) printNew(placesOf(known(), minuteNow()).cooking);
		}),
		x(tell),
		x(() => {
			const minute = minuteNow();
			f$1(() => followHours(minute));
		}),
		x(learnWhetherItRingsAlone),
		changeOverWhen(() => ringsAlone() && known().every(({ state }) => state === "handed_off"))
	];
	return () => {
		stop.abort();
		for (const end of ends) end();
		ring(void 0);
	};
};
var waitingBefore = 0;
var tell = () => {
	const count = known().filter(({ state }) => state === "placed").length;
	if (count > waitingBefore) announce(t("orders_wait", { count }));
	waitingBefore = count;
};
var ringsAlone = () => small.read("rings_alone") ?? false;
var learnWhetherItRingsAlone = () => {
	const wasTouched = navigator.userActivation?.hasBeenActive ?? true;
	if (canRing.value) small.write("rings_alone", !wasTouched);
};
var hurried = new Set();
var hurry = () => {
	for (const order of known()) {
		const { order_id: id, state, accept_by: end } = order;
		const left = end ? Date.parse(end) - second.value : 0;
		if (!(state === "placed" && left > 0 && left < HURRY_MS) || isRinging(order) || hurried.has(id)) continue;
		hurried.add(id);
		ringOnce("hurry");
	}
};
// src/kitchen/shift/bars.tsx
var Bar = ({ look, icon, text, action }) => a("div", {
	class: `bar ${look}`,
	children: [
		a(Icon, { name: icon }),
		a("p", {
			class: "grow",
			children: text
		}),
		action
	]
});
var Bars = ({ board }) => a("div", {
	class: "bars",
	role: "status",
	children: [
		!canRing.value && a(Muted, {}),
		silentSince.value !== void 0 && a(Silent, { since: silentSince.value }),
		refused.value && a(Bar, {
			look: "bad",
			icon: "lock",
			text: refused.value,
			action: a(Button, {
				onPress: needLogin,
				children: shared("log_in")
			})
		}),
		a(HowItIs, {}),
		!board && a(Waiting, {})
	]
});
var Muted = () => a("button", {
	type: "button",
	class: "bar bad",
	onClick: unlockSound,
	children: [a(Icon, { name: "bell" }), a("span", {
		class: "grow",
		children: t(hasNoSound.value ? "no_sound" : "muted")
	})]
});
var Silent = ({ since }) => a(Bar, {
	look: "bad",
	icon: "wifi_off",
	text: t("silent", { time: time$1(since) }),
	action: isAlarming() && a(Button, {
		onPress: noteSilence,
		children: t("quiet")
	})
});
var HowItIs = () => {
	const { value } = house.content();
	if (!value) return null;
	const { paused_until: paused, busy_minutes: more, busy_until: until } = value;
	const open = async () => {
		await sayHowItIs({ mode: "open" }).catch((error) => toast({
			text: explain(error).text,
			kind: "bad"
		}));
	};
	if (paused) return a(Bar, {
		look: "warm",
		icon: "pause",
		text: t("paused_until", { time: time$1(paused) }),
		action: a(Button, {
			onPress: open,
			children: t("open_again")
		})
	});
	if (!more) return null;
	const longer = minutes(more);
	return a(Bar, {
		look: "warm",
		icon: "clock",
		text: until ? t("busy_until", {
			longer,
			time: time$1(until)
		}) : t("busy", { longer }),
		action: a(Button, {
			onPress: open,
			children: t("as_usual")
		})
	});
};
var Waiting = () => {
	const count = (orders.content().value ?? []).filter(({ state }) => state === "placed").length;
	if (count === 0) return null;
	const action = a(ButtonLink, {
		href: pages.to("board"),
		children: t("to_board")
	});
	return a(Bar, {
		look: "warm",
		icon: "bell",
		text: t("orders_wait", { count }),
		action
	});
};
// src/kitchen/shift/how-it-is-sheet.tsx
var MINUTE_MS = 6e4;
var LONGER = [
	10,
	20,
	30
];
var BUSY_FOR = [
	"30",
	"60",
	"120",
	""
];
var PAUSES = [
	15,
	30,
	60
];
var inMinutes = (count) => new Date(now() + count * MINUTE_MS).toISOString();
var useSaying = (onClose) => {
	const problem = useSignal();
	const say = async (said) => {
		try {
			await sayHowItIs(said);
			onClose();
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	return {
		problem,
		say
	};
};
var BusySheet = ({ onClose }) => {
	const { problem, say } = useSaying(onClose);
	const lasts = useSignal("60");
	const until = () => lasts.value ? inMinutes(Number(lasts.value)) : void 0;
	return a(Sheet, {
		title: t("busy_title"),
		onClose,
		children: [
			a("p", {
				class: "soft",
				children: t("busy_hint")
			}),
			a(Problem, { text: problem.value }),
			a(OneOf, {
				chips: true,
				label: t("for_how_long"),
				value: lasts.value,
				options: BUSY_FOR.map((value) => ({
					value,
					text: value ? minutes(Number(value)) : t("rest_of_day")
				})),
				onChange: into(lasts)
			}),
			LONGER.map((more) => a(Button, {
				large: true,
				wide: true,
				onPress: () => say({
					mode: "busy",
					extra_minutes: more,
					until: until()
				}),
				children: t("longer_by", { longer: minutes(more) })
			}, more))
		]
	});
};
var PauseSheet = ({ onClose }) => {
	const { problem, say } = useSaying(onClose);
	return a(Sheet, {
		title: t("pause_title"),
		onClose,
		children: [
			a("p", {
				class: "soft",
				children: t("pause_hint")
			}),
			a(Problem, { text: problem.value }),
			PAUSES.map((count) => a(Button, {
				large: true,
				wide: true,
				onPress: () => say({
					mode: "paused",
					until: inMinutes(count)
				}),
				children: t("pause_until", {
					minutes: minutes(count),
					time: time$1(inMinutes(count))
				})
			}, count)),
			a(Button, {
				large: true,
				wide: true,
				onPress: () => say({ mode: "paused" }),
				children: t("rest_of_day")
			})
		]
	});
};
// src/kitchen/kitchen.tsx
var LOGIN = { first: "password" };
var Quiet = ({ title, children }) => a(Frame, {
	title,
	app: t("app"),
	menu: "none",
	login: LOGIN,
	children
});
var OnBoard = ({ children }) => {
	const sheet = useSignal();
	const close = () => {
		sheet.value = void 0;
	};
	const open = (name) => () => {
		sheet.value = name;
	};
	const out = (stock.content().value ?? []).filter(isOut).length;
	return a(Frame, {
		full: true,
		title: t("board"),
		app: workplace()?.name ?? t("app"),
		menu: "none",
		login: LOGIN,
		head: a(House, {}),
		tools: a("nav", {
			class: "tools",
			"aria-label": t("tools"),
			children: [
				a(Button, {
					icon: "clock",
					onPress: open("busy"),
					children: t("busy_button")
				}),
				a(Button, {
					icon: "pause",
					onPress: open("pause"),
					children: t("pause")
				}),
				a(ButtonLink, {
					icon: "pot",
					href: pages.to("stock"),
					children: [t("sold_out"), out > 0 && a(Count, { value: out })]
				}),
				a(ButtonLink, {
					icon: "settings",
					href: pages.to("manage"),
					label: t("manage")
				})
			]
		}),
		children: a("div", {
			class: "kitchen",
			children: [
				a(Bars, { board: true }),
				children,
				sheet.value === "busy" && a(BusySheet, { onClose: close }),
				sheet.value === "pause" && a(PauseSheet, { onClose: close })
			]
		})
	});
};
var Managed = ({ title, ways, up, children }) => a(Frame, {
	title,
	app: workplace()?.name ?? t("app"),
	menu: ways ? "side" : "none",
	ways,
	back: ways ? void 0 : { href: up },
	login: LOGIN,
	children: a("div", {
		class: "managed",
		children: [a(Bars, {}), children]
	})
});
var House = () => {
	const { value } = house.content();
	const state = value?.delivery.open ? value.delivery : value?.pickup ?? value?.delivery;
	const change = state?.open ? state.until : state?.next_open;
	return a("div", {
		class: "house side",
		children: [
			a("bdi", {
				class: "strong name",
				children: value?.name ?? workplace()?.name
			}),
			state && a(Badge, {
				kind: state.open ? "good" : "warm",
				children: hours(state.open, change ?? void 0)
			}),
			a("time", {
				class: "clock number",
				"aria-hidden": "true",
				children: time$1(minuteNow())
			})
		]
	});
};
var hours = (isOpen, change) => {
	if (!change) return t(isOpen ? "open" : "closed");
	const at = {
		day: day(change),
		time: time$1(change)
	};
	if (at.day === day(now())) return t(isOpen ? "open_until" : "closed_until", at);
	return t(isOpen ? "open_until_day" : "closed_until_day", at);
};
// src/start/lost.tsx
var Lost = ({ start }) => a(Empty, {
	icon: "map",
	title: shared("page_unknown"),
	action: a(ButtonLink, {
		href: start,
		children: shared("to_start")
	})
});
// src/kitchen/manage/select.tsx
var Select = ({ label, value, options, onChange }) => {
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
// src/kitchen/menu/language.ts
var chosen = y$1();
var writing = () => chosen.value ?? city().value?.language ?? language.value;
var write = (tag) => {
	chosen.value = tag;
};
var languages = () => {
	const names = new Intl.DisplayNames([language.value], { type: "language" });
	return [...new Set([writing(), ...city().value?.languages ?? []])].map((value) => ({
		value,
		text: names.of(value) ?? value
	}));
};
var tagIn = (words) => {
	const tags = Object.keys(words);
	return tags.find((tag) => wordsIn({ [tag]: "it" }, writing()) !== void 0) ?? (chosen.value === void 0 ? tags[0] : void 0) ?? writing();
};
var written = (words = {}) => words[tagIn(words)] ?? "";
var rewritten = (words = {}, text) => {
	const tag = tagIn(words);
	const { [tag]: _, ...others } = words;
	return text.trim() === "" ? others : {
		...others,
		[tag]: text.trim()
	};
};
// src/kitchen/menu/file-page.tsx
var TYPES = ".csv,.tsv,.txt,.xlsx,.xls,.ods";
var BADGES$1 = {
	added: "good",
	changed: "warm",
	unchanged: "plain"
};
var SHOWN = 200;
var FilePage = () => {
	const file = useSignal();
	const found = useSignal();
	const problem = useSignal();
	const language = useSignal(writing());
	const currency = useText();
	const send = async (query) => {
		if (!file.value) return void 0;
		problem.value = void 0;
		const body = new Blob([file.value], { type: "application/octet-stream" });
		const more = {
			language: language.value,
			currency: currency.value.trim() || void 0
		};
		try {
			return await call("POST /v1/restaurant/{id}/menu/file", {
				path: here(),
				query: {
					...query,
					...more
				},
				body
			});
		} catch (error) {
			problem.value = explain(error).text;
			return;
		}
	};
	const look = async () => {
		found.value = await send({ dry_run: true });
	};
	const take = async () => {
		const taken = await send({ leave_out: (found.value?.problems.length ?? 0) > 0 });
		if (!taken) return;
		await menu.refresh();
		toast({
			text: m("file_taken", { count: taken.added + taken.changed }),
			kind: "good"
		});
		pages.go(pages.to("menu"));
	};
	return a("div", {
		class: "file-page",
		children: [
			a("p", { children: m("file_hint") }),
			a(Choose$1, {
				name: file.value?.name,
				onChoose: (chosen) => {
					file.value = chosen;
					return look();
				}
			}),
			a(Spoken, {
				language,
				currency,
				onLook: file.value && look
			}),
			a(Problem, { text: problem.value }),
			found.value && a(Preview, {
				found: found.value,
				onTake: take
			})
		]
	});
};
var Spoken = ({ language, currency, onLook }) => a("details", { children: [a("summary", { children: m("file_more") }), a("div", {
	class: "stack",
	children: [
		a(Select, {
			label: m("file_language"),
			value: language.value,
			options: languages(),
			onChange: into(language)
		}),
		a(Field, {
			optional: true,
			label: m("file_currency"),
			hint: m("file_currency_hint"),
			value: currency,
			maxLength: 3
		}),
		a(Button, {
			disabled: !onLook,
			onPress: () => onLook?.(),
			children: m("file_again")
		})
	]
})] });
var Choose$1 = (props) => {
	const input = _$1(null);
	const isReading = useSignal(false);
	const choose = async (files) => {
		const [file] = files ?? [];
		if (!file) return;
		isReading.value = true;
		await props.onChoose(file);
		isReading.value = false;
		if (input.current) input.current.value = "";
	};
	return a("label", {
		class: "choose-file",
		onDragOver: (event) => event.preventDefault(),
		onDrop: (event) => {
			event.preventDefault();
			choose(event.dataTransfer?.files);
		},
		children: [
			a("input", {
				ref: input,
				type: "file",
				accept: TYPES,
				onChange: ({ currentTarget }) => choose(currentTarget.files)
			}),
			isReading.value ? a("span", { class: "busy" }) : a(Icon, { name: "list" }),
			a("bdi", { children: props.name ?? m("choose_file") })
		]
	});
};
var Preview = ({ found, onTake }) => {
	const { added, changed, unchanged, kept, unpriced, problems, dishes } = found;
	const notes = found.notes.filter((note) => !note.warning);
	const count = added + changed;
	return a("section", {
		class: "stack",
		"aria-label": m("preview"),
		children: [
			a("h2", { children: m("preview") }),
			a("p", {
				class: "side wrap",
				children: [
					added > 0 && a(Badge, {
						kind: "good",
						children: m("file_added", { count: added })
					}),
					changed > 0 && a(Badge, {
						kind: "warm",
						children: m("file_changed", { count: changed })
					}),
					unchanged > 0 && a(Badge, { children: m("file_unchanged", { count: unchanged }) }),
					kept > 0 && a(Badge, { children: m("file_kept", { count: kept }) })
				]
			}),
			problems.length > 0 && a("div", {
				class: "remarks bad",
				children: [
					a("h3", { children: m("file_problems", { count: problems.length }) }),
					a("p", { children: m("file_problems_hint") }),
					a(Remarks, { all: problems })
				]
			}),
			a(Warnings, { found }),
			unpriced > 0 && a("p", { children: m("file_unpriced", { count: unpriced }) }),
			notes.length > 0 && a("details", {
				class: "remarks",
				children: [a("summary", { children: m("file_notes", { count: notes.length }) }), a(Remarks, { all: notes })]
			}),
			count === 0 ? a("p", {
				class: "strong",
				children: m("file_nothing")
			}) : a(Button, {
				kind: "main",
				large: true,
				onPress: onTake,
				children: problems.length > 0 ? m("file_take_rest", { count }) : m("file_take", { count })
			}),
			a(Dishes, { all: dishes })
		]
	});
};
var Warnings = ({ found }) => {
	const { unstated = 0, unread_columns: unread = [] } = found;
	const warnings = found.notes.filter((note) => note.warning);
	const hidden = found.dishes.filter((dish) => dish.hidden).length;
	if (unstated + unread.length + warnings.length + hidden === 0) return null;
	return a("div", {
		class: "remarks stack",
		children: [
			a("h3", { children: m("file_check") }),
			unstated > 0 && a("p", { children: m("file_unstated", { count: unstated }) }),
			hidden > 0 && a("p", { children: m("file_hidden", { count: hidden }) }),
			unread.length > 0 && a("p", { children: m("file_unread", { columns: unread.join(", ") }) }),
			warnings.length > 0 && a(Remarks, { all: warnings })
		]
	});
};
var allergensOf = ({ allergens, no_allergens: isNone }) => allergens?.map(allergen).join(", ") || (isNone ? m("file_none") : m("file_not_stated"));
var Allergens = ({ dish }) => a($, { children: [allergensOf(dish), dish.sizes?.filter((size) => allergensOf(size) !== allergensOf(dish)).map((size) => a("p", { children: [
	a("bdi", { children: size.name }),
	": ",
	allergensOf(size)
] }, size.name))] });
var Labels = ({ dish }) => a("p", {
	class: "side wrap",
	children: [
		dish.hidden && a(Badge, {
			kind: "warm",
			children: m("file_is_hidden")
		}),
		dish.diet?.map((name) => a(Badge, { children: diet(name) }, name)),
		dish.min_age && a(Badge, { children: m("file_age", { age: dish.min_age }) }),
		dish.tax_class && a(Badge, { children: m("file_tax", { name: dish.tax_class }) })
	]
});
var Remarks = ({ all }) => a("ul", { children: all.map(({ cell, text }, at) => a("li", { children: [cell && a("b", {
	class: "number",
	children: cell
}), a("bdi", { children: text })] }, at)) });
var Dishes = ({ all }) => a("div", {
	class: "scrolls",
	children: [a("table", { children: [a("thead", { children: a("tr", { children: [
		a("th", {
			scope: "col",
			children: m("cell")
		}),
		a("th", {
			scope: "col",
			children: m("name")
		}),
		a("th", {
			scope: "col",
			children: m("category")
		}),
		a("th", {
			scope: "col",
			children: m("price")
		}),
		a("th", {
			scope: "col",
			children: m("allergens")
		}),
		a("th", {
			scope: "col",
			children: m("what_happens")
		})
	] }) }), a("tbody", { children: all.slice(0, SHOWN).map((dish) => a("tr", { children: [
		a("td", {
			class: "soft number",
			children: dish.cell
		}),
		a("td", { children: [
			a("bdi", {
				class: "strong",
				children: dish.name
			}),
			dish.sizes?.map(({ name, price }) => a("p", {
				class: "soft",
				children: [
					a("bdi", { children: name }),
					" ",
					money(price)
				]
			}, name)),
			a(Labels, { dish })
		] }),
		a("td", { children: a("bdi", { children: dish.category }) }),
		a("td", {
			class: "number",
			children: dish.price ? money(dish.price) : m("no_price")
		}),
		a("td", { children: a(Allergens, { dish }) }),
		a("td", { children: a(Badge, {
			kind: BADGES$1[dish.change],
			children: m(`file_is_${dish.change}`)
		}) })
	] }, dish.cell)) })] }), all.length > SHOWN && a("p", {
		class: "soft",
		children: m("and_more", { count: all.length - SHOWN })
	})]
});
// src/ui/dishes.ts
var DISHES = {
	ramen: [
		["#78350f", "M35 23 53 4l2.2 1.800L39 24zM40 25 58 9l1.8 2.200L43 26z"],
		["#fff7ed", "M9 30c2-7 11-10 23-10s21 3 23 10z"],
		["#fbbf24", "M17 28a6 6 0 0 1 12 0z"],
		["#fff", "M19 28a4 4 0 0 1 8 0z"],
		["#16a34a", "M33 27l4-4 5 2-3 4z"],
		["#9a3412", "M6 30h52c0 11-5 18-12 21v4H18v-4C11 48 6 41 6 30z"],
		["#c2410c", "M6 30h52l-.6 5H6.600z"]
	],
	pizza: [
		["#b45309", "M6 17c16-10 36-10 52 0l-3 7C40 15 24 15 9 24z"],
		["#fcd34d", "M10 22c14-8 30-8 44 0L32 60z"],
		["#fde68a", "M14 23c11-6 25-6 36 0l-2 3c-10-5-22-5-32 0z"],
		["#dc2626", "M19 29a5 5 0 1 0 10 0 5 5 0 1 0-10 0M35 31a5 5 0 1 0 10 0 5 5 0 1 0-10 0M27 43a4.5 4.5 0 1 0 9 0 4.5 4.5 0 1 0-9 0"],
		["#15803d", "M31 22l6 2-5 3zM25 38l5 1-4 3z"]
	],
	burger: [
		["#d97706", "M8 28C8 14 18 8 32 8s24 6 24 20z"],
		["#fde68a", "M21 17l5-2 1 2.5-5 2zM34 13l5 1-.8 2.5-5-1zM43 20l5 1-.8 2.5-5-1z"],
		["#16a34a", "M6 30h52l-4 6-6-3-5 3-5-3-6 3-6-3-5 3-5-3-6 3z"],
		["#fbbf24", "M12 36h40l-9 5H21z"],
		["#78350f", "M8 40h48a0 0 0 0 1 0 0v3a4 4 0 0 1-4 4H12a4 4 0 0 1-4-4z"],
		["#d97706", "M9 49h46v2a7 7 0 0 1-7 7H16a7 7 0 0 1-7-7z"]
	],
	sushi: [
		["#fff", "M7 37c0-5 5-8 11-8h28c6 0 11 3 11 8v7c0 6-5 9-11 9H18C12 53 7 50 7 44z"],
		["#cbd5e1", "M7 43c9 5 41 5 50 0v1c0 6-5 9-11 9H18C12 53 7 50 7 44z"],
		["#fb923c", "M4 33c1-12 14-19 28-19s25 6 28 17c1 5-7 7-28 7S4 38 4 33z"],
		["#ffedd5", "M13 22l8 15h-4l-7-12zM24 16l9 22h-4L20 18zM36 14l9 23-4 .5-9-23zM48 19l8 15-4 2-8-18z"]
	],
	fish: [
		["#0e7490", "M4 32c9-16 31-18 43-4l13-9c-3 8-3 18 0 26l-13-9C35 50 13 48 4 32z"],
		["#67e8f9", "M21 22c5 6 5 14 0 20 6 2 13 1 18-2 4-5 4-11 0-16-5-3-12-4-18-2z"],
		["#cffafe", "M27 25c3 4 3 10 0 14M34 25c3 4 3 10 0 14"],
		["#fff", "M11 29a3.5 3.5 0 1 0 7 0 3.5 3.5 0 1 0-7 0"],
		["#083344", "M13 29a1.7 1.7 0 1 0 3.4 0 1.7 1.7 0 1 0-3.4 0"]
	],
	curry: [
		["#fff7ed", "M8 32a24 20 0 0 1 24-18v34C18 48 8 42 8 32z"],
		["#ea580c", "M32 14a24 20 0 0 1 0 36z"],
		["#fdba74", "M37 24l6 2-2 5-6-2zM40 36l6-1 1 5-6 1z"],
		["#15803d", "M35 31l5 3-4 2zM47 28l4 2-3 3z"],
		["#92400e", "M4 34h56c-2 12-13 20-28 20S6 46 4 34z"]
	],
	taco: [
		["#16a34a", "M9 40c1-5 5-4 6-9 3 1 4-4 8-5 2 2 5-3 9-2 3-1 5 3 9 3 2 4 6 3 7 7 4 1 5 4 6 7z"],
		["#dc2626", "M17 31a4 4 0 1 0 8 0 4 4 0 1 0-8 0M31 26a4 4 0 1 0 8 0 4 4 0 1 0-8 0M43 33a4 4 0 1 0 8 0 4 4 0 1 0-8 0"],
		["#f59e0b", "M4 48C4 33 16 24 32 24s28 9 28 24c0 3-2 4-5 4H9c-3 0-5-1-5-4z"],
		["#fcd34d", "M9 47c1-11 11-18 23-18 6 0 11 2 15 4-18-2-31 4-34 15z"]
	],
	chicken: [
		["#fff7ed", "M43 45l9 6a4 4 0 1 1 1 5 4 4 0 1 1-6 1l-8-8z"],
		["#c2410c", "M10 26C10 14 20 7 31 9c12 2 18 12 16 23-2 10-8 17-15 17C18 49 10 39 10 26z"],
		["#fb923c", "M15 25c1-8 8-13 15-12 5 1 9 4 10 8-8-5-19-3-22 9-2-1-3-3-3-5z"]
	],
	salad: [
		["#22c55e", "M12 31c-3-8 4-13 9-10 1-8 12-9 14-2 6-5 15 0 12 8 5 0 6 4 4 6z"],
		["#15803d", "M24 30c0-6 4-10 9-11-1 5-2 8-5 11z"],
		["#ef4444", "M36 27a5 5 0 1 0 10 0 5 5 0 1 0-10 0M15 28a4 4 0 1 0 8 0 4 4 0 1 0-8 0"],
		["#f1f5f9", "M5 32h54c0 13-10 22-27 22S5 45 5 32z"],
		["#cbd5e1", "M5 32h54l-.5 4H5.500z"]
	],
	leaf: [["#15803d", "M9 52C4 25 23 7 57 9 59 41 38 60 14 49z"], ["#86efac", "M10 55c7-15 18-26 34-35l1.5 2.200C31 32 21 43 14 56z"]],
	cake: [
		["#fde68a", "M6 34 40 16l18 14v6H6z"],
		["#f472b6", "M6 34 40 16l18 14-2 4z"],
		["#fbbf24", "M6 36h52v6H6z"],
		["#fff", "M6 42h52v4H6z"],
		["#f59e0b", "M6 46h52v8H6z"],
		["#dc2626", "M30 17a6 6 0 1 0 12 0 6 6 0 1 0-12 0"]
	],
	ice: [
		["#f59e0b", "M18 32h28L32 61z"],
		["#b45309", "M23 32l14 18-1.5 3L20 36zM41 32 27 50l1.5 3L44 36z"],
		["#fda4af", "M14 27a10 10 0 0 1 13-9 10 10 0 0 1 0 17H20a8 8 0 0 1-6-8z"],
		["#fff7ed", "M50 27a10 10 0 0 0-13-9 10 10 0 0 0 0 17h7a8 8 0 0 0 6-8z"],
		["#92400e", "M22 17a10 10 0 0 1 20 0c0 6-4 9-10 9s-10-3-10-9z"]
	],
	breakfast: [
		["#fff", "M9 33C5 22 15 15 23 17c3-8 19-8 22 1 9-1 15 8 10 16 3 10-8 17-16 13-6 7-18 5-19-3-8 0-13-5-11-11z"],
		["#f59e0b", "M21 31a11 11 0 1 0 22 0 11 11 0 1 0-22 0"],
		["#fde68a", "M25 28a7 7 0 0 1 7-5c-2 2-4 3-5 6z"]
	],
	plate: [
		["#fff", "M10 34a22 22 0 1 0 44 0 22 22 0 1 0-44 0"],
		["#f9d5dc", "M17 34a15 15 0 1 0 30 0 15 15 0 1 0-30 0"],
		["#be123c", "M27 30c2-5 9-5 11 0 5 1 5 8 0 9-2 4-9 4-11 0-5-1-5-8 0-9z"],
		["#16a34a", "M31 25l4-6 3 5-4 3z"]
	]
};
var WORDS = [
	["ramen", /ramen|noodle|nudel|fideo|massa chin|nouille|chin|korea|corea|coréen|vietnam|thai|asia|dim sum/],
	["sushi", /sushi|japan|japon/],
	["pizza", /pizz|ital|pasta/],
	["burger", /burger|hambur|americ|amerik|sandwich|sándwich|bocadill|kebab|döner/],
	["taco", /taco|mexi|tex-mex|burrito|falafel|leban|liban/],
	["curry", /curry|caril|afri|verdean|indi|nepal|pakist/],
	["fish", /fish|fisch|pescad|peixe|poisson|seafood|marisc|meeres|fruits de mer|poke|peru|portug/],
	["chicken", /chicken|wings|hähn|pollo|frango|poulet|grill|bbq|churrasc|steak/],
	["salad", /salad|greek|grie|grec|grego|salat|ensalad|bowl|healthy|gesund/],
	["leaf", /vegan|veget/],
	["ice", /ice cream|eis\b|helad|gelad|glace|gelat/],
	["cake", /cake|waffle|cr[eê]pe|kuchen|pastel|bolo|gâteau|dessert|postre|sobremesa|bak|bäck|panad|pastr/],
	["breakfast", /breakfast|frühst|desayun|pequeno|petit-déj|brunch|caf|kaff|coffee/]
];
var dishOf$1 = (cuisines) => {
	return cuisines.map((cuisine) => cuisine.toLowerCase().replaceAll("_", " ")).map((word) => WORDS.find(([, pattern]) => pattern.test(word))).find((one) => one !== void 0)?.[0] ?? "plate";
};
// src/ui/picture.tsx
var Picture = ({ src, cuisines = [], alt = "", size = "plain" }) => {
	const isLost = useSignal(false);
	if (src && !isLost.value) {
		const lose = () => {
			isLost.value = true;
		};
		return a("img", {
			class: `picture ${size}`,
			src,
			alt,
			loading: "lazy",
			decoding: "async",
			onError: lose
		});
	}
	return a(Drawn, {
		cuisine: dishOf$1(cuisines),
		size
	});
};
var Drawn = ({ cuisine, size }) => a("span", {
	class: `picture drawn ${size} ${cuisine}`,
	"aria-hidden": "true",
	children: a("svg", {
		viewBox: "0 0 64 64",
		children: [a("title", { children: cuisine }), DISHES[cuisine].map(([fill, line]) => a("path", {
			fill,
			d: line
		}, line))]
	})
});
// src/kitchen/menu/new-key.ts
var newKey = () => `new-${drawKey().slice(0, 16)}`;
// src/kitchen/menu/category-sheet.tsx
var CategorySheet = (props) => {
	const { category, onClose } = props;
	const title = useText(written(category?.title));
	const problem = useSignal();
	const save = async () => {
		const words = rewritten(category?.title, title.value);
		if (Object.keys(words).length === 0) {
			problem.value = m("name_missing");
			return;
		}
		const before = category ? {
			...strip(category),
			dishes: category.dish_ids
		} : {
			ref: newKey(),
			dishes: [],
			title: {}
		};
		problem.value = await change(putCategory({
			...before,
			title: words
		}));
		if (!problem.value) onClose();
	};
	const drop = async () => {
		problem.value = await change(dropCategory(category?.category_id ?? ""));
		if (!problem.value) onClose();
	};
	return a(Sheet, {
		title: category ? named(category.title) : m("add_category"),
		onClose,
		foot: a(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: save,
			children: m("save")
		}),
		children: [a(Field, {
			label: m("name"),
			value: title,
			maxLength: 200,
			problem: problem.value
		}), category && category.dish_ids.length === 0 && a(Button, {
			kind: "bad",
			onPress: drop,
			children: m("remove_category")
		})]
	});
};
var strip = ({ dish_ids: _, ...category }) => category;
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
// src/kitchen/manage/amount.ts
var currency = () => city().value?.currency ?? "EUR";
var typed = (amount) => {
	const decimals = decimalsOf(currency());
	const point = count$1(1.5, 1).replace(/\d/g, "");
	return (amount / 10 ** decimals).toFixed(decimals).replace(".", point);
};
var read$3 = (text) => {
	return amountOf(text, currency())?.amount;
};
// src/kitchen/menu/dish-form.ts
var useDishForm = (dish) => ({
	title: useText(written(dish?.title)),
	description: useText(written(dish?.description)),
	price: useText(dish ? typed(dish.price.amount) : ""),
	photo: useSignal(),
	keepsPicture: useSignal(Boolean(dish?.image)),
	statement: useSignal(),
	diet: useSignal(dish?.diet ?? []),
	questions: useSignal(dish?.option_group_ids ?? []),
	isHidden: useSignal(dish?.hidden ?? false),
	hasAlcohol: useSignal(dish?.alcohol ?? false),
	age: useSignal(dish?.min_age ?? 0),
	taxClass: useSignal(dish?.tax_class),
	wrong: useSignal({})
});
var before = (menu, dish) => writtenOf(menu).dishes.find((one) => keyOf(one) === dish?.dish_id);
var dishOf = async (form, menu, dish) => {
	const title = rewritten(dish?.title, form.title.value);
	const price = read$3(form.price.value);
	const hasName = Object.keys(title).length > 0;
	form.wrong.value = {
		title: hasName ? void 0 : m("name_missing"),
		price: price === void 0 ? m("price_wrong") : void 0
	};
	if (!hasName || price === void 0) return void 0;
	const known = before(menu, dish);
	return {
		...known ? { dish_id: known.dish_id } : { ref: newKey() },
		title,
		description: rewritten(dish?.description, form.description.value),
		price,
		image: await pictureOf(form, known),
		...form.statement.value,
		diet: form.diet.value,
		option_groups: form.questions.value,
		hidden: form.isHidden.value,
		alcohol: form.hasAlcohol.value,
		min_age: form.age.value,
		tax_class: form.taxClass.value
	};
};
var pictureOf = async ({ photo, keepsPicture }, known) => {
	if (photo.value) return (await call("POST /v1/images", { body: photo.value })).hash;
	return keepsPicture.value ? known?.image : null;
};
// src/kitchen/menu/statement-field.tsx
var STATES$1 = ["not_stated", "no_allergens"];
var isAllergen = (choice) => !STATES$1.some((one) => one === choice);
var statementOf = (choices) => {
	const newest = choices.at(-1) ?? "not_stated";
	return {
		allergens: isAllergen(newest) ? choices.filter(isAllergen) : [],
		no_allergens: newest === "no_allergens"
	};
};
var StatementField = ({ label, value, named = [], isAddition, onChange }) => {
	const { allergens = [] } = value;
	const state = value.no_allergens ? "no_allergens" : "not_stated";
	const missed = named.filter((one) => !allergens.includes(one)).map(allergen);
	return a("div", {
		class: "wrapped",
		children: a(AnyOf, {
			chips: true,
			label,
			hint: m("allergens_hint"),
			problem: missed.length > 0 ? m("named_not_declared", { allergens: list(missed) }) : void 0,
			values: allergens.length > 0 ? allergens : [state],
			options: [...(isAddition ? [] : STATES$1).map((one) => ({
				value: one,
				text: m(one)
			})), ...ALLERGENS.map((one) => ({
				value: one,
				text: allergen(one)
			}))],
			onChange: (choices) => onChange(statementOf(choices))
		})
	});
};
// src/kitchen/menu/dish-sheet.tsx
var STANDARD = "standard";
var ADULT = 18;
var AGES = [
	16,
	17,
	ADULT,
	19,
	20,
	21,
	25
];
var DishSheet = ({ menu, dish, category, onClose }) => {
	const form = useDishForm(dish);
	const place = useSignal(category?.category_id ?? menu.categories[0]?.category_id ?? "");
	const { wrong } = form;
	const save = async () => {
		try {
			const changed = await dishOf(form, menu, dish);
			if (!changed) return;
			wrong.value = { all: await change(putDish(changed, place.value)) };
			if (!wrong.value.all) onClose();
		} catch (error) {
			wrong.value = { all: explain(error).text };
		}
	};
	const drop = async (it) => {
		const known = before(menu, it);
		wrong.value = { all: await change(dropDish(it.dish_id)) };
		if (wrong.value.all || !known) return;
		onClose();
		const undo = () => change(putDish(known, place.value));
		toast({
			text: m("dish_removed", { name: named(it.title) }),
			action: {
				text: m("undo"),
				onPress: undo
			}
		});
	};
	const usedBy = menu.option_groups.filter(({ options }) => dish && options.some((one) => one.dish_id === dish.dish_id)).map(({ title }) => named(title));
	return a(Sheet, {
		aside: true,
		title: dish ? named(dish.title) : m("add_dish"),
		onClose,
		foot: a(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: save,
			children: m("save")
		}),
		children: [
			a(Problem, { text: wrong.value.all }),
			a(Words, {
				form,
				dish
			}),
			a(Select, {
				label: m("category"),
				value: place.value,
				options: menu.categories.map(({ category_id: value, title }) => ({
					value,
					text: named(title)
				})),
				onChange: into(place)
			}),
			a(TaxClass, { form }),
			a(Pictured, {
				form,
				dish
			}),
			menu.option_groups.length > 0 && a(Questions$1, {
				menu,
				chosen: form.questions
			}),
			a(Facts, {
				form,
				dish: menu.dishes.find((one) => one.dish_id === dish?.dish_id)
			}),
			usedBy.length > 0 && a("p", {
				class: "soft",
				children: m("dish_is_option", { names: list(usedBy) })
			}),
			dish && a(Button, {
				kind: "bad",
				disabled: usedBy.length > 0,
				onPress: () => drop(dish),
				children: m("remove_dish")
			})
		]
	});
};
var Words = ({ form: { title, price, description, wrong }, dish }) => a($, { children: [
	a(Field, {
		label: m("name"),
		value: title,
		maxLength: 200,
		problem: wrong.value.title
	}),
	a(Field, {
		label: m("price"),
		value: price,
		inputMode: "decimal",
		problem: wrong.value.price,
		hint: dish?.prices_by?.length ? m("other_prices") : void 0
	}),
	a(Field, {
		optional: true,
		label: m("description"),
		value: description,
		lines: 3,
		maxLength: 2e3
	})
] });
var Pictured = ({ form: { photo, keepsPicture }, dish }) => {
	const shown = dish?.image?.urls[1];
	const drop = () => {
		keepsPicture.value = false;
	};
	return a($, { children: [shown && keepsPicture.value && !photo.value && a($, { children: [a(Picture, {
		size: "wide",
		src: addressOf$1(shown.url),
		alt: m("picture")
	}), a(Button, {
		kind: "quiet",
		onPress: drop,
		children: m("remove_picture")
	})] }), a(PhotoInput, {
		value: photo.value,
		onChange: into(photo)
	})] });
};
var Questions$1 = ({ menu, chosen }) => a(AnyOf, {
	label: m("questions"),
	values: chosen.value,
	options: menu.option_groups.map(({ option_group_id: value, title, options }) => ({
		value,
		text: a("bdi", { children: named(title) }),
		detail: options.map((option) => named(option.title)).join(", ")
	})),
	onChange: into(chosen)
});
var TaxClass = ({ form: { taxClass } }) => {
	y$2(() => void taxes.refresh(), []);
	const classes = taxes.content().value?.classes;
	if (!classes) return null;
	return a(Select, {
		label: m("tax_class"),
		value: Object.keys(classes).find((name) => name === taxClass.value) ?? STANDARD,
		options: Object.entries(classes).map(([value, rate]) => ({
			value,
			text: `${value === STANDARD ? m("tax_standard") : value} · ${taxRate(rate)}`
		})),
		onChange: (value) => {
			taxClass.value = value;
		}
	});
};
var Age = ({ form: { hasAlcohol, age } }) => {
	const ages = [...new Set([
		...hasAlcohol.value ? [] : [0],
		...AGES,
		age.value
	])];
	return a($, { children: [a(Switch, {
		label: m("alcohol"),
		detail: m("alcohol_hint"),
		on: hasAlcohol.value,
		onChange: (on) => {
			hasAlcohol.value = on;
			age.value = on ? age.value || ADULT : 0;
		}
	}), a(Select, {
		label: m("min_age"),
		value: `${age.value}`,
		options: ages.sort((a, b) => a - b).map((years) => ({
			value: `${years}`,
			text: years > 0 ? `${years}` : m("any_age")
		})),
		onChange: (value) => {
			age.value = Number(value);
		}
	})] });
};
var Facts = ({ form, dish }) => a($, { children: [
	a(StatementField, {
		label: m("allergens"),
		value: form.statement.value ?? dish ?? {},
		named: dish?.named_allergens,
		onChange: into(form.statement)
	}),
	a("div", {
		class: "wrapped",
		children: a(AnyOf, {
			chips: true,
			label: m("diets"),
			values: form.diet.value,
			options: DIETS.map((value) => ({
				value,
				text: diet(value)
			})),
			onChange: into(form.diet)
		})
	}),
	a(Age, { form }),
	a(Switch, {
		label: m("hide"),
		detail: m("hide_hint"),
		on: form.isHidden.value,
		onChange: into(form.isHidden)
	})
] });
// src/kitchen/menu/review.tsx
var DISHES_NAMED = 5;
var idOf = (part) => "option_id" in part ? part.option_id : part.dish_id;
var flawOf = (part) => {
	const contents = contentsOf(part);
	if (!contents.isStated) return "missing";
	return contents.named.length > 0 ? "doubtful" : void 0;
};
var FLAWS = ["missing", "doubtful"];
var stepsOf = (menu, flaw) => {
	const sorted = dishesInOrder(menu);
	const used = sorted.flatMap((dish) => groupsOf(menu, dish));
	const dishes = sorted.map((dish) => ({
		title: named(dish.title),
		detail: named(dish.description),
		parts: [dish]
	}));
	const groups = [...new Set([...used, ...menu.option_groups])].map((group) => ({
		title: named(group.title),
		detail: sorted.filter((dish) => dish.option_group_ids.includes(group.option_group_id)).slice(0, DISHES_NAMED).map((dish) => named(dish.title)).join(", "),
		parts: group.options.filter((option) => !option.dish_id)
	}));
	return [...dishes, ...groups].map((step) => ({
		...step,
		parts: step.parts.filter((part) => flawOf(part) === flaw)
	})).filter(({ parts }) => parts.length > 0);
};
var FlawBadge = ({ of }) => {
	const flaw = FLAWS.find((one) => of.some((part) => flawOf(part) === one));
	if (!flaw) return null;
	return a("span", {
		class: "flaw",
		children: a(Badge, {
			kind: "warm",
			icon: "alert",
			children: m(`allergens_${flaw}`)
		})
	});
};
var Review = ({ menu }) => {
	const steps = useSignal([]);
	const show = (next) => () => {
		steps.value = next;
	};
	const [step] = steps.value;
	return a($, { children: [FLAWS.map((flaw) => {
		const open = stepsOf(menu, flaw);
		const count = open.flatMap(({ parts }) => parts).length;
		return count === 0 ? null : a("div", {
			class: "card side wrap",
			children: [a("p", { children: m(`count_${flaw}`, { count }) }), a(Button, {
				icon: "shield",
				onPress: show(open),
				children: m(`review_${flaw}`)
			})]
		}, flaw);
	}), step && a(ReviewSheet, {
		step,
		left: steps.value.length,
		onNext: () => {
			steps.value = steps.value.filter((one) => one !== step);
		},
		onClose: show([])
	}, steps.value.length)] });
};
var ReviewSheet = ({ step: { title, detail, parts }, left, onNext, onClose }) => {
	const given = useSignal({});
	const problem = useSignal();
	const state = (part, statement) => {
		given.value = {
			...given.value,
			[idOf(part)]: statement
		};
	};
	const save = async () => {
		problem.value = await change(putStatements(given.value));
		if (!problem.value) onNext();
	};
	const arePlain = parts.length > 1 && contentsOf(...parts).named.length === 0;
	const isUntouched = Object.keys(given.value).length === 0;
	const stateNone = () => {
		for (const part of parts) state(part, {
			allergens: [],
			no_allergens: true
		});
	};
	return a(Sheet, {
		aside: true,
		title,
		onClose,
		foot: a($, { children: [a(Button, {
			large: true,
			onPress: onNext,
			children: m("review_skip")
		}), a(Button, {
			kind: "main",
			large: true,
			wide: true,
			disabled: isUntouched,
			onPress: save,
			children: m("save")
		})] }),
		children: [
			a(Problem, { text: problem.value }),
			a("p", {
				class: "soft small",
				children: m("review_left", { count: left })
			}),
			detail && a("p", { children: a("bdi", { children: detail }) }),
			arePlain && a(Button, {
				disabled: !isUntouched,
				onPress: stateNone,
				children: m("none_in_all", { names: parts.map((part) => named(part.title)).join(", ") })
			}),
			parts.map((part) => a(StatementField, {
				label: "option_id" in part ? named(part.title) : m("allergens"),
				value: given.value[idOf(part)] ?? part,
				named: part.named_allergens,
				onChange: (statement) => state(part, statement)
			}, idOf(part)))
		]
	});
};
// src/kitchen/menu/menu-page.tsx
var MenuPage = () => {
	const { value, at, error } = menu.content();
	y$2(() => void menu.refresh(), []);
	return a(Loaded, {
		value,
		at,
		problem: error === void 0 ? void 0 : explain(error).text,
		onRetry: menu.refresh,
		children: (known) => a(Sections, { menu: known })
	});
};
var Sections = ({ menu: known }) => {
	const opened = useSignal();
	const isSorting = useSignal(false);
	const open = (it) => () => {
		opened.value = it;
	};
	const close = () => {
		opened.value = void 0;
	};
	const dishes = new Map(known.dishes.map((dish) => [dish.dish_id, dish]));
	const isEmpty = known.categories.length === 0;
	return a("div", {
		class: "menu-page",
		children: [
			a("div", {
				class: "side wrap",
				children: [
					!isEmpty && a($, { children: [a(Button, {
						kind: "main",
						icon: "add",
						onPress: open({ what: "dish" }),
						children: m("add_dish")
					}), a(Button, {
						pressed: isSorting.value,
						onPress: () => {
							isSorting.value = !isSorting.value;
						},
						children: m("sort")
					})] }),
					a(Button, {
						onPress: open({ what: "category" }),
						children: m("add_category")
					}),
					a(ButtonLink, {
						href: pages.to("questions"),
						children: m("questions")
					}),
					a(ButtonLink, {
						href: pages.to("file"),
						children: m("from_file")
					})
				]
			}),
			isEmpty && a(Empty, {
				icon: "list",
				title: m("menu_empty"),
				children: m("menu_empty_hint")
			}),
			a(Review, { menu: known }),
			languages().length > 1 && !isEmpty && a(Select, {
				label: m("texts_in"),
				value: writing(),
				options: languages(),
				onChange: write
			}),
			known.categories.map((category) => a(Section, {
				category,
				dishes: category.dish_ids.flatMap((id) => dishes.get(id) ?? []),
				isSorting: isSorting.value,
				onOpen: open({
					what: "category",
					category
				}),
				onDish: (dish) => open({
					what: "dish",
					dish,
					category
				})()
			}, category.category_id)),
			opened.value?.what === "dish" && a(DishSheet, {
				menu: known,
				...opened.value,
				onClose: close
			}),
			opened.value?.what === "category" && a(CategorySheet, {
				category: opened.value.category,
				onClose: close
			})
		]
	});
};
var Section = ({ category, dishes, isSorting, onOpen, onDish }) => {
	const name = named(category.title);
	return a("section", {
		class: "stack",
		"aria-label": name,
		children: [
			a("div", {
				class: "side",
				children: [a("h2", {
					class: "grow",
					children: a("bdi", { children: name })
				}), isSorting ? a(Moves, {
					name,
					move: (by) => moveCategory(category.category_id, by)
				}) : a(Button, {
					icon: "edit",
					kind: "quiet",
					label: m("edit_category", { name }),
					onPress: onOpen
				})]
			}),
			dishes.length === 0 && a("p", {
				class: "soft",
				children: m("category_empty")
			}),
			a(Rows$1, { children: dishes.map((dish) => a(DishRow, {
				dish,
				isSorting,
				onOpen: () => onDish(dish)
			}, dish.dish_id)) })
		]
	});
};
var DishRow = (props) => {
	const { dish, isSorting, onOpen } = props;
	const name = named(dish.title);
	const [smallest] = dish.image?.urls ?? [];
	return a(Row, {
		pale: dish.hidden,
		picture: a(Picture, {
			size: "small",
			src: smallest && addressOf$1(smallest.url),
			cuisines: [name, ...house.content().value?.cuisines ?? []]
		}),
		title: a($, { children: [
			a("bdi", { children: name }),
			" ",
			a(FlawBadge, { of: [dish] })
		] }),
		detail: a("bdi", { children: named(dish.description) }),
		end: isSorting ? a(Moves, {
			name,
			move: (by) => moveDish(dish.dish_id, by)
		}) : a($, { children: [dish.hidden && a(Badge, { children: m("hidden") }), a("span", {
			class: "number strong",
			children: money(dish.price)
		})] }),
		onPress: isSorting ? void 0 : onOpen
	});
};
var Moves = ({ name, move }) => {
	const go = (by) => async () => {
		const text = await change(move(by));
		if (text) toast({
			text,
			kind: "bad"
		});
	};
	return a("span", {
		class: "moves",
		children: [a(Button, {
			icon: "up",
			label: m("move_up", { name }),
			onPress: go(-1)
		}), a(Button, {
			icon: "down",
			label: m("move_down", { name }),
			onPress: go(1)
		})]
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
// src/kitchen/menu/option-facts.tsx
var preview = (facts, dish, suggested) => {
	const declared = [...new Set([...dish?.allergens ?? [], ...facts.allergens ?? []])];
	const isStated = dish ? contentsOf(dish).isStated : declared.length > 0 || Boolean(facts.no_allergens);
	return {
		declared,
		named: suggested.filter((one) => !declared.includes(one)),
		isStated,
		age: dish?.min_age ?? 0
	};
};
var OptionFacts = ({ menu, facts, suggested = [], onChange }) => {
	const isOpen = useSignal(false);
	const dish = menu.dishes.find(({ dish_id: id }) => id === facts.dish);
	const contents = preview(facts, dish, suggested);
	const link = (id) => onChange({
		dish: id || void 0,
		no_allergens: false,
		allergens: id ? facts.allergens : []
	});
	return a("details", {
		onToggle: ({ currentTarget }) => {
			isOpen.value = currentTarget.open;
		},
		children: [a("summary", { children: [
			contentsWords(contents),
			" ",
			facts.default && a("b", { children: m("preselected") })
		] }), isOpen.value && a("div", {
			class: "stack",
			children: [
				a(StatementField, {
					label: m(dish ? "further_allergens" : "allergens"),
					value: facts,
					named: contents.named,
					isAddition: dish !== void 0,
					onChange
				}),
				a(Select, {
					label: m("stands_for"),
					value: facts.dish ?? "",
					options: [{
						value: "",
						text: m("no_dish")
					}, ...dishesInOrder(menu).map(({ dish_id: value, title }) => ({
						value,
						text: named(title)
					}))],
					onChange: link
				}),
				a("p", {
					class: "soft small",
					children: m("stands_for_hint")
				}),
				a(Switch, {
					label: m("preselected"),
					on: facts.default ?? false,
					onChange: (on) => onChange({ default: on })
				})
			]
		})]
	});
};
// src/kitchen/menu/question-sheet.tsx
var answersOf = (menu, group) => group.options.map((option) => ({
	key: option.option_id,
	name: written(option.title),
	price: typed(option.price.amount),
	before: writtenOption(menu, option),
	suggested: option.named_allergens
}));
var factsOf = ({ before, facts }) => ({
	...before,
	...facts
});
var nothing = () => ({
	key: newKey(),
	name: "",
	price: typed(0)
});
var QuestionSheet = (props) => {
	const { menu, group, onClose } = props;
	const title = useText(written(group?.title));
	const answers = useSignal(group ? answersOf(menu, group) : [nothing(), nothing()]);
	const isNeeded = useSignal((group?.min ?? 0) > 0);
	const most = useSignal(group?.max ?? 1);
	const problem = useSignal();
	const save = async () => {
		const words = rewritten(group?.title, title.value);
		const options = answers.value.map(optionOf);
		if (!(Object.keys(words).length > 0 && options.length > 0) || options.some((option) => option === void 0)) {
			problem.value = m("question_incomplete");
			return;
		}
		const min = isNeeded.value ? Math.max(1, group?.min ?? 1) : 0;
		const max = Math.max(most.value, min);
		const numbers = {
			min,
			max,
			free: Math.min(group?.free ?? 0, max)
		};
		const key = group ? { option_group_id: group.option_group_id } : { ref: newKey() };
		const answered = options.flatMap((option) => option ?? []);
		if (answers.value.filter((answer) => factsOf(answer).default).length > max) {
			problem.value = m("too_many_preselected");
			return;
		}
		problem.value = await change(putGroup({
			...key,
			...numbers,
			title: words,
			options: answered
		}));
		if (!problem.value) onClose();
	};
	const drop = async () => {
		problem.value = await change(dropGroup(group?.option_group_id ?? ""));
		if (!problem.value) onClose();
	};
	return a(Sheet, {
		aside: true,
		title: group ? named(group.title) : m("add_question"),
		onClose,
		foot: a(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: save,
			children: m("save")
		}),
		children: [
			a(Problem, { text: problem.value }),
			a(Field, {
				label: m("question"),
				hint: m("question_hint"),
				value: title,
				maxLength: 200
			}),
			a(Switch, {
				label: m("needs_answer"),
				on: isNeeded.value,
				onChange: into(isNeeded)
			}),
			a("div", {
				class: "side",
				children: [a("span", {
					class: "grow strong",
					children: m("at_most")
				}), a(Stepper, {
					name: m("at_most"),
					least: 1,
					value: most.value,
					onChange: into(most)
				})]
			}),
			a(Answers, {
				menu,
				answers
			}),
			group && a(Button, {
				kind: "bad",
				onPress: drop,
				children: m("remove_question")
			})
		]
	});
};
var Answers = ({ menu, answers }) => {
	const put = (place, changed) => {
		answers.value = answers.value.map((one, at) => at === place ? {
			...one,
			...changed
		} : one);
	};
	const up = (place) => () => {
		answers.value = moved(answers.value, place, -1);
	};
	const drop = (answer) => () => {
		answers.value = answers.value.filter((one) => one !== answer);
	};
	const add = () => {
		answers.value = [...answers.value, nothing()];
	};
	return a($, { children: [
		a("h3", { children: m("answers") }),
		a("ul", {
			class: "answers",
			children: answers.value.map((answer, place) => a(AnswerRow, {
				menu,
				answer,
				onChange: (changed) => put(place, changed),
				onUp: place > 0 ? up(place) : void 0,
				onDrop: drop(answer)
			}, answer.key))
		}),
		a(Button, {
			icon: "add",
			onPress: add,
			children: m("add_answer")
		})
	] });
};
var optionOf = ({ key, name, price, before, facts }) => {
	const title = rewritten(before?.title, name);
	const amount = read$3(price);
	if (Object.keys(title).length === 0 || amount === void 0) return void 0;
	return {
		...before ? { option_id: key } : { ref: key },
		...facts,
		title,
		price: amount
	};
};
var AnswerRow = ({ menu, answer, onChange, onUp, onDrop }) => {
	const name = useText(answer.name);
	const price = useText(answer.price);
	return a("li", { children: [
		a(Field, {
			label: m("answer"),
			value: name,
			onInput: (text) => onChange({ name: text })
		}),
		a(Field, {
			label: m("costs_more"),
			value: price,
			inputMode: "decimal",
			onInput: (text) => onChange({ price: text })
		}),
		a(Button, {
			icon: "up",
			label: m("move_up", { name: answer.name }),
			disabled: !onUp,
			onPress: () => onUp?.()
		}),
		a(Button, {
			icon: "close",
			label: m("remove_answer", { name: answer.name }),
			onPress: onDrop
		}),
		a(OptionFacts, {
			menu,
			facts: factsOf(answer),
			suggested: answer.suggested,
			onChange: (facts) => onChange({ facts: {
				...answer.facts,
				...facts
			} })
		})
	] });
};
// src/kitchen/menu/questions-page.tsx
var QuestionsPage = () => {
	const { value, at, error } = menu.content();
	y$2(() => void menu.refresh(), []);
	return a(Loaded, {
		value,
		at,
		problem: error === void 0 ? void 0 : explain(error).text,
		onRetry: menu.refresh,
		children: (known) => a(Questions, { menu: known })
	});
};
var Questions = ({ menu: known }) => {
	const opened = useSignal();
	const open = (group) => () => {
		opened.value = { group };
	};
	const add = a(Button, {
		kind: "main",
		icon: "add",
		onPress: open(),
		children: m("add_question")
	});
	const groups = known.option_groups;
	return a("div", {
		class: "menu-page",
		children: [groups.length === 0 ? a(Empty, {
			icon: "list",
			title: m("no_questions"),
			action: add,
			children: m("no_questions_hint")
		}) : a($, { children: [
			a("div", {
				class: "side",
				children: add
			}),
			a(Review, { menu: known }),
			a(Rows$1, { children: groups.map((group) => a(Row, {
				title: a($, { children: [
					a("bdi", { children: named(group.title) }),
					" ",
					a(FlawBadge, { of: group.options })
				] }),
				detail: a("bdi", { children: group.options.map((option) => named(option.title)).join(", ") }),
				end: a("span", {
					class: "soft",
					children: m("dishes", { count: dishesWith(known, group) })
				}),
				onPress: open(group)
			}, group.option_group_id)) })
		] }), opened.value && a(QuestionSheet, {
			menu: known,
			group: opened.value.group,
			onClose: () => {
				opened.value = void 0;
			}
		})]
	});
};
var dishesWith = (known, { option_group_id: id }) => known.dishes.filter(({ option_group_ids: ids }) => ids.includes(id)).length;
// src/kitchen/stock/stock-page.tsx
var StockPage = () => {
	const { value, at, error } = stock.content();
	return a(Loaded, {
		value,
		at,
		problem: error === void 0 ? void 0 : explain(error).text,
		onRetry: stock.refresh,
		children: (lines) => lines.length === 0 ? a(Empty, {
			icon: "pot",
			title: t("no_dishes"),
			children: t("no_dishes_hint")
		}) : a(Lines$1, { lines })
	});
};
var Lines$1 = ({ lines }) => {
	const wanted = useText();
	const counted = useSignal();
	const word = wanted.value.trim().toLowerCase();
	const places = A$1(() => sorted(lines).map(idOf$1), [lines.length]);
	const found = lines.filter(({ title, state }) => state !== "hidden" && named(title).toLowerCase().includes(word)).sort((one, other) => places.indexOf(idOf$1(one)) - places.indexOf(idOf$1(other)));
	return a("div", {
		class: "stock",
		children: [
			a(Field, {
				bare: true,
				type: "search",
				icon: "search",
				label: t("find_dish"),
				placeholder: t("find_dish"),
				value: wanted
			}),
			a("p", {
				class: "soft",
				children: t(found.length === 0 ? "none_found" : "touch_to_take_off")
			}),
			a("ul", { children: found.map((line) => a(Line, {
				line,
				onCount: () => {
					counted.value = line;
				}
			}, idOf$1(line))) }),
			counted.value && a(CountSheet, {
				line: counted.value,
				onClose: () => {
					counted.value = void 0;
				}
			})
		]
	});
};
var Line = ({ line, onCount }) => {
	const isSending = useSignal(false);
	const out = isOut(line);
	const name = named(line.title);
	const turn = async () => {
		if (isSending.value) return;
		isSending.value = true;
		const off = {
			...bringBack(line),
			state: "out_of_stock",
			until: UNTIL_MORNING
		};
		const text = await changeStock([out ? bringBack(line) : off]);
		if (text) toast({
			text,
			kind: "bad"
		});
		isSending.value = false;
	};
	return a("li", {
		class: out ? "dish out" : "dish",
		children: [a("button", {
			type: "button",
			"aria-pressed": out,
			"aria-busy": isSending.value,
			onClick: turn,
			children: [a("span", {
				class: "grow",
				children: [a("bdi", {
					class: "name",
					children: name
				}), a("span", {
					class: "state",
					children: stateOf(line)
				})]
			}), isSending.value ? a("span", { class: "busy" }) : a(Icon, { name: out ? "close" : "check" })]
		}), a(Button, {
			label: t("count_dish", { dish: name }),
			onPress: onCount,
			children: t("count")
		})]
	});
};
var stateOf = (line) => {
	const { until, left } = line;
	if (isOut(line)) return until ? t("out_until", {
		day: day(until),
		time: time$1(until)
	}) : t("sold_out");
	return left == null ? t("there") : t("portions_left", { count: left });
};
var CountSheet = ({ line, onClose }) => {
	const count = useSignal(line.left ?? 5);
	const problem = useSignal();
	const name = named(line.title);
	const change = async (state) => {
		const quantity = state === "quantity" ? count.value : void 0;
		problem.value = await changeStock([{
			...bringBack(line),
			state,
			quantity
		}]);
		if (!problem.value) onClose();
	};
	return a(Sheet, {
		title: name,
		onClose,
		foot: a(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: () => change("quantity"),
			children: t("sell_so_many", { count: count.value })
		}),
		children: [
			a("p", {
				class: "soft",
				children: t("count_hint")
			}),
			a(Problem, { text: problem.value }),
			a("div", {
				class: "portions",
				children: [a(Stepper, {
					name,
					value: count.value,
					most: 999,
					onChange: into(count)
				}), [
					5,
					10,
					20
				].map((portions) => a(Button, {
					pressed: count.value === portions,
					onPress: () => {
						count.value = portions;
					},
					children: a("span", {
						class: "number",
						children: portions
					})
				}, portions))]
			}),
			line.left != null && a(Button, {
				large: true,
				wide: true,
				onPress: () => change("in_stock"),
				children: t("do_not_count")
			})
		]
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
// src/kitchen/manage/paged.tsx
var Paged = ({ name, read, children }) => {
	const more = useSignal([]);
	const cursor = useSignal();
	return a(Shown, {
		name,
		read: () => read(),
		children: (first) => {
			const next = cursor.value ?? first.next_cursor ?? "";
			const load = async () => {
				try {
					const { value } = await read(next);
					more.value = [...more.value, ...value.data];
					cursor.value = value.next_cursor ?? "";
				} catch (error) {
					toast({
						text: explain(error).text,
						kind: "bad"
					});
				}
			};
			return a($, { children: [children([...first.data, ...more.value], first), next && a(Button, {
				onPress: load,
				children: m("show_more")
			})] });
		}
	}, name);
};
// src/kitchen/manage/claims-page.tsx
var PAGE$1 = 30;
var read$2 = (cursor) => answer("GET /v1/restaurant/{id}/claims", {
	path: here(),
	query: {
		limit: PAGE$1,
		cursor
	}
});
var claimsName = () => `claims/${here().id}`;
var refreshClaims = () => contentOf(claimsName()).load(() => read$2());
var ClaimsPage = () => a(Paged, {
	name: claimsName(),
	read: read$2,
	children: (claims) => claims.length === 0 ? a(Empty, {
		icon: "check",
		title: m("no_claims"),
		children: m("no_claims_hint")
	}) : a("ul", {
		class: "cards",
		children: claims.map((claim) => a(ClaimCard, { claim }, claim.claim_id))
	})
});
var BADGES = {
	open: "bad",
	contested: "warm",
	settled: "good"
};
var ClaimCard = ({ claim }) => {
	const isContesting = useSignal(false);
	const problem = useSignal();
	const give = async () => {
		problem.value = await reply(claim, { accept: true });
	};
	const { state, text, photos, answer: said, decision } = claim;
	return a("li", {
		class: "card stack",
		children: [
			a("div", {
				class: "side wrap",
				children: [a("h2", {
					class: "grow",
					children: [
						m.find(`claim_${claim.kind}`) ?? claim.kind,
						" · ",
						numberOf(claim)
					]
				}), a(Badge, {
					kind: BADGES[state] ?? "plain",
					children: m.find(`claim_is_${state}`) ?? state
				})]
			}),
			a("p", {
				class: "soft",
				children: date(claim.made_at)
			}),
			claim.lines.length > 0 && a(Lines, { claim }),
			text && a("blockquote", { children: a("bdi", { children: text }) }),
			photos.length > 0 && a("p", {
				class: "soft",
				children: m("claim_photos", { count: photos.length })
			}),
			said && a("p", { children: [
				m("you_said"),
				" ",
				a("bdi", { children: said })
			] }),
			decision && a("p", { children: [
				m("support_said"),
				" ",
				a("bdi", { children: decision })
			] }),
			problem.value && a("p", {
				class: "problem",
				children: problem.value
			}),
			state === "open" && a("div", {
				class: "side wrap",
				children: [
					a(Button, {
						kind: "main",
						onPress: give,
						children: m("give_back", { amount: money(claim.asked) })
					}),
					a(Button, {
						onPress: () => {
							isContesting.value = true;
						},
						children: m("contest")
					}),
					claim.answer_by && a("span", {
						class: "soft",
						children: m("answer_by", { time: ago(claim.answer_by) })
					})
				]
			}),
			isContesting.value && a(ContestSheet, {
				claim,
				onClose: () => {
					isContesting.value = false;
				}
			})
		]
	});
};
var reply = async (claim, body) => {
	try {
		await call("POST /v1/restaurant/{id}/claims/{claim_id}/answer", {
			path: {
				...here(),
				claim_id: claim.claim_id
			},
			body
		});
		await refreshClaims();
		return;
	} catch (error) {
		return explain(error).text;
	}
};
var Lines = ({ claim }) => {
	const { order_id } = claim;
	const lines = useContent(`order/${order_id}`, () => answer("GET /v1/order/{order_id}", { path: { order_id } })).value?.receipt.lines;
	if (!lines) return null;
	return a("ul", {
		class: "strong",
		children: claim.lines.map(({ line, quantity }) => a("li", { children: [
			quantity,
			"× ",
			a("bdi", { children: lines[line]?.title })
		] }, line))
	});
};
var ContestSheet = ({ claim, onClose }) => {
	const text = useText();
	const problem = useSignal();
	const send = async () => {
		problem.value = text.value.trim() ? await reply(claim, {
			accept: false,
			text: text.value.trim()
		}) : m("reason_missing");
		if (!problem.value) onClose();
	};
	return a(Sheet, {
		title: m("contest"),
		onClose,
		foot: a(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: send,
			children: m("send")
		}),
		children: a(Field, {
			label: m("what_happened"),
			hint: m("contest_hint"),
			lines: 4,
			maxLength: 2e3,
			value: text,
			problem: problem.value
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
// src/kitchen/manage/period.ts
var PERIODS = [
	"today",
	"yesterday",
	"week",
	"month",
	"last_month"
];
var DAY_MS = 864e5;
var aheadAt = (at, zone) => {
	const format = new Intl.DateTimeFormat("en-US", {
		timeZone: zone,
		hourCycle: "h23",
		year: "numeric",
		month: "numeric",
		day: "numeric",
		hour: "numeric",
		minute: "numeric",
		second: "numeric"
	});
	const { year = 0, month = 1, day = 1, hour = 0, minute = 0, second = 0 } = Object.fromEntries(format.formatToParts(at).map(({ type, value }) => [type, Number(value)]));
	return Date.UTC(year, month - 1, day, hour, minute, second) - Math.floor(at / 1e3) * 1e3;
};
var midnight = (year, month, day, zone) => {
	const plain = Date.UTC(year, month, day);
	return plain - aheadAt(plain - aheadAt(plain, zone), zone);
};
var boundsOf = (period, now, zone) => {
	const local = new Date(now + aheadAt(now, zone));
	const [year, month, day] = [
		local.getUTCFullYear(),
		local.getUTCMonth(),
		local.getUTCDate()
	];
	const at = (m, d) => new Date(midnight(year, m, d, zone)).toISOString();
	const sinceMonday = (Math.floor(local.getTime() / DAY_MS) + 3) % 7;
	return {
		today: { from: at(month, day) },
		yesterday: {
			from: at(month, day - 1),
			to: at(month, day)
		},
		week: { from: at(month, day - sinceMonday) },
		month: { from: at(month, 1) },
		last_month: {
			from: at(month - 1, 1),
			to: at(month, 1)
		}
	}[period];
};
// src/kitchen/manage/earnings-page.tsx
var bounds = (period) => boundsOf(period, now(), city().value?.time_zone ?? "UTC");
var EarningsPage = () => {
	const period = useSignal("today");
	const read = (cursor) => answer("GET /v1/restaurant/{id}/earnings", {
		path: here(),
		query: {
			...bounds(period.value),
			cursor
		}
	});
	return a("div", {
		class: "earnings",
		children: [a(OneOf, {
			chips: true,
			bare: true,
			label: m("period"),
			value: period.value,
			options: PERIODS.map((value) => ({
				value,
				text: m(`period_${value}`)
			})),
			onChange: into(period)
		}), a(Paged, {
			name: `earnings/${here().id}/${period.value}`,
			read,
			children: (rows, { balance }) => a($, { children: [
				a("section", {
					class: "card owed",
					children: [a("h2", {
						class: "soft",
						children: m("owed_to_you")
					}), a("p", {
						class: "number",
						children: money(balance)
					})]
				}),
				rows.length === 0 ? a("p", {
					class: "soft",
					children: m("no_earnings")
				}) : a(Totals, { rows }),
				rows.length > 0 && a($, { children: [a(Button, {
					icon: "list",
					onPress: () => save(period.value),
					children: m("as_table")
				}), a(Rows, { rows })] })
			] })
		}, period.value)]
	});
};
var Totals = ({ rows }) => {
	const sums = new Map();
	for (const { kind, amount } of rows.flatMap(({ parts }) => parts)) sums.set(kind, (sums.get(kind) ?? 0) + amount.amount);
	const currency = rows[0]?.amount.currency ?? "";
	const all = [...sums.values()].reduce((sum, amount) => sum + amount, 0);
	return a("section", {
		class: "card",
		children: a(Receipt, { lines: [...[...sums].map(([kind, amount]) => ({
			text: m.find(`part_${kind}`) ?? kind,
			amount: {
				amount,
				currency
			}
		})), {
			text: m("sum"),
			amount: {
				amount: all,
				currency
			},
			total: true
		}] })
	});
};
var Rows = ({ rows }) => a("ul", {
	class: "card ledger",
	children: rows.toReversed().map(({ at, what, order_id: order, amount }, place) => a("li", { children: [
		a("span", {
			class: "number soft",
			children: [
				day(at),
				" ",
				time$1(at)
			]
		}),
		a("span", {
			class: "grow",
			children: [m.find(`entry_${what}`) ?? what, order && a("b", {
				class: "number",
				children: [" ", numberOf({ order_id: order })]
			})]
		}),
		a(Money, { of: amount })
	] }, place))
});
var save = async (period) => {
	try {
		const query = {
			...bounds(period),
			format: "csv"
		};
		const table = await call("GET /v1/restaurant/{id}/earnings", {
			path: here(),
			query
		});
		const address = URL.createObjectURL(new Blob([String(table)], { type: "text/csv" }));
		const link = document.createElement("a");
		link.href = address;
		link.download = `${period}.csv`;
		link.click();
		URL.revokeObjectURL(address);
	} catch (error) {
		toast({
			text: explain(error).text,
			kind: "bad"
		});
	}
};
// src/kitchen/manage/ranges.tsx
var USUAL = {
	from: "12:00",
	to: "23:00"
};
var Ranges = ({ name, ranges, onChange }) => {
	const put = (place, changed) => onChange(ranges.map((range, at) => at === place ? {
		...range,
		...changed
	} : range));
	return a("div", {
		class: "ranges",
		role: "group",
		"aria-label": name,
		children: [
			ranges.length === 0 && a("span", {
				class: "soft",
				children: m("closed_all_day")
			}),
			ranges.map(({ from, to }, place) => a("span", {
				class: "range",
				children: [
					a("input", {
						type: "time",
						"aria-label": m("from"),
						value: from,
						onInput: ({ currentTarget }) => put(place, { from: currentTarget.value })
					}),
					"–",
					a("input", {
						type: "time",
						"aria-label": m("to"),
						value: to,
						onInput: ({ currentTarget }) => put(place, { to: currentTarget.value })
					}),
					a(Button, {
						icon: "close",
						kind: "quiet",
						label: m("remove_range", {
							from,
							to
						}),
						onPress: () => onChange(ranges.filter((_, at) => at !== place))
					})
				]
			}, place)),
			a(Button, {
				icon: "add",
				kind: "quiet",
				label: m("add_range", { day: name }),
				onPress: () => onChange([...ranges, ranges.length > 0 ? {
					from: "",
					to: ""
				} : USUAL])
			})
		]
	});
};
// src/kitchen/manage/week.ts
var DAYS = [
	"monday",
	"tuesday",
	"wednesday",
	"thursday",
	"friday",
	"saturday",
	"sunday"
];
var rangeOf = (text) => {
	const [from = "", to = ""] = text.split("-");
	return {
		from,
		to: to === "24:00" ? "00:00" : to
	};
};
var textOf = ({ from, to }) => `${from}-${to === "00:00" ? "24:00" : to}`;
var rangesOf = (texts) => (texts ?? []).map(rangeOf);
var textsOf = (ranges) => ranges.filter(({ from, to }) => from && to).map(textOf);
var eachDay = (of) => Object.fromEntries(DAYS.map((day) => [day, of(day)]));
var weekOf = (hours) => eachDay((day) => rangesOf(hours?.[day]));
var hoursOf = (week) => eachDay((day) => textsOf(week[day]));
var dayName = (day, language) => {
	const date = new Date(Date.UTC(2024, 0, 1 + DAYS.indexOf(day)));
	return new Intl.DateTimeFormat(language, {
		weekday: "long",
		timeZone: "UTC"
	}).format(date);
};
// src/kitchen/manage/closings.tsx
var Closings = ({ closings, onChange }) => {
	const isAdding = useSignal(false);
	const reopen = async ({ closing_id }) => {
		try {
			onChange((await call("DELETE /v1/restaurant/{id}/closings/{closing_id}", { path: {
				...here(),
				closing_id
			} })).days);
			await house.refresh();
		} catch (error) {
			toast({
				text: explain(error).text,
				kind: "bad"
			});
		}
	};
	return a("section", {
		class: "card stack",
		children: [
			a("h2", { children: m("closings") }),
			closings.length === 0 && a("p", {
				class: "soft",
				children: m("no_closings")
			}),
			a(Rows$1, { children: closings.map((closing) => a(Row, {
				title: datesOf(closing),
				detail: a("bdi", { children: [closing.ranges.join(", ") || m("closed_all_day"), closing.reason].filter(Boolean).join(" · ") }),
				end: a(Button, {
					onPress: () => reopen(closing),
					children: m("remove")
				})
			}, closing.closing_id)) }),
			a(Button, {
				icon: "add",
				onPress: () => {
					isAdding.value = true;
				},
				children: m("add_closing")
			}),
			isAdding.value && a(ClosingSheet, {
				onDone: onChange,
				onClose: () => {
					isAdding.value = false;
				}
			})
		]
	});
};
var dayOf = (day) => date(`${day}T12:00:00Z`);
var datesOf = ({ from, to }) => from === to ? dayOf(from) : m("from_to", {
	from: dayOf(from),
	to: dayOf(to)
});
var ClosingSheet = (props) => {
	const [from, to, reason] = [
		useText(),
		useText(),
		useText()
	];
	const ranges = useSignal();
	const problem = useSignal();
	const save = async () => {
		if (!from.value) {
			problem.value = m("date_missing");
			return;
		}
		try {
			const body = {
				from: from.value,
				to: to.value || void 0,
				ranges: textsOf(ranges.value ?? []),
				reason: reason.value.trim() || void 0
			};
			const answer = await call("POST /v1/restaurant/{id}/closings", {
				path: here(),
				body
			});
			props.onDone(answer.days);
			await house.refresh();
			props.onClose();
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	return a(Sheet, {
		title: m("add_closing"),
		onClose: props.onClose,
		foot: a(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: save,
			children: m("save")
		}),
		children: [
			a(Problem, { text: problem.value }),
			a(Field, {
				type: "date",
				label: m("first_day"),
				value: from
			}),
			a(Field, {
				optional: true,
				type: "date",
				label: m("last_day"),
				value: to
			}),
			a(Field, {
				optional: true,
				label: m("reason"),
				hint: m("reason_hint"),
				value: reason
			}),
			a(Switch, {
				label: m("open_differently"),
				on: ranges.value !== void 0,
				onChange: (on) => {
					ranges.value = on ? [{
						from: "12:00",
						to: "16:00"
					}] : void 0;
				}
			}),
			ranges.value && a(Ranges, {
				name: m("open_differently"),
				ranges: ranges.value,
				onChange: into(ranges)
			})
		]
	});
};
// src/kitchen/manage/next-days.tsx
var NextDays = ({ days }) => a("section", {
	class: "card stack",
	children: [a("h2", { children: m("next_days") }), a("dl", {
		class: "next-days",
		children: days.map(({ date, ranges, reason }) => a("div", { children: [a("dt", { children: day(`${date}T12:00:00Z`) }), a("dd", {
			class: ranges.length > 0 ? "number" : "soft",
			children: [ranges.join(", ") || m("closed_all_day"), reason && a("bdi", {
				class: "soft",
				children: [" ", reason]
			})]
		})] }, date))
	})]
});
// src/kitchen/manage/hours-page.tsx
var LAST_ORDER = [
	"0",
	"15",
	"30",
	"45",
	"60"
];
var HoursPage = () => {
	const { value, at, error } = house.content();
	return a(Loaded, {
		value,
		at,
		problem: error === void 0 ? void 0 : explain(error).text,
		onRetry: house.refresh,
		children: (known) => a(Hours, { restaurant: known })
	});
};
var Hours = ({ restaurant }) => {
	const week = useSignal(weekOf(restaurant.hours));
	const pickup = useSignal(restaurant.pickup_hours ? weekOf(restaurant.pickup_hours) : void 0);
	const holidays = useSignal(restaurant.holiday_hours ? rangesOf(restaurant.holiday_hours) : void 0);
	const last = useSignal(`${restaurant.last_order_minutes ?? 0}`);
	const days = useSignal();
	const problem = useSignal();
	const save = async () => {
		try {
			const answer = await call("PUT /v1/restaurant/{id}/hours", {
				path: here(),
				body: {
					hours: hoursOf(week.value),
					pickup_hours: pickup.value && hoursOf(pickup.value),
					holiday_hours: holidays.value && textsOf(holidays.value),
					last_order_minutes: Number(last.value)
				}
			});
			problem.value = void 0;
			days.value = answer.days;
			toast({
				text: m("saved"),
				kind: "good"
			});
			await house.refresh();
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	return a("div", {
		class: "hours-page",
		children: [
			a("section", {
				class: "card stack",
				children: [
					a("h2", { children: m("hours_week") }),
					a(WeekFields, {
						week: week.value,
						onChange: into(week)
					}),
					a(LastOrder, { minutes: last }),
					a(Switch, {
						label: m("pickup_hours"),
						on: pickup.value !== void 0,
						onChange: (on) => {
							pickup.value = on ? week.value : void 0;
						}
					}),
					pickup.value && a(WeekFields, {
						week: pickup.value,
						onChange: into(pickup)
					}),
					a(Switch, {
						label: m("holiday_hours"),
						detail: m("holiday_hours_hint"),
						on: holidays.value !== void 0,
						onChange: (on) => {
							holidays.value = on ? [] : void 0;
						}
					}),
					holidays.value && a(Ranges, {
						name: m("on_holidays"),
						ranges: holidays.value,
						onChange: into(holidays)
					}),
					a(Problem, { text: problem.value }),
					a(Button, {
						kind: "main",
						large: true,
						onPress: save,
						children: m("save")
					})
				]
			}),
			a(Closings, {
				closings: restaurant.closings ?? [],
				onChange: into(days)
			}),
			days.value && a(NextDays, { days: days.value })
		]
	});
};
var LastOrder = ({ minutes }) => a(OneOf, {
	chips: true,
	label: m("last_order"),
	hint: m("last_order_hint"),
	value: minutes.value,
	options: [...new Set([...LAST_ORDER, minutes.value])].map((value) => ({
		value,
		text: value === "0" ? m("until_closing") : m("minutes_before", { count: Number(value) })
	})),
	onChange: into(minutes)
});
var WeekFields = ({ week, onChange }) => a("ul", {
	class: "week",
	children: DAYS.map((day, place) => {
		const before = DAYS[place - 1];
		const isSame = before && JSON.stringify(week[before]) === JSON.stringify(week[day]);
		return a("li", { children: [
			a("span", {
				class: "strong day",
				children: dayName(day, language.value)
			}),
			a(Ranges, {
				name: dayName(day, language.value),
				ranges: week[day],
				onChange: (ranges) => onChange({
					...week,
					[day]: ranges
				})
			}),
			before && !isSame && week[before].length > 0 && a(Button, {
				kind: "quiet",
				onPress: () => onChange({
					...week,
					[day]: week[before]
				}),
				children: m("as_on", { day: dayName(before, language.value) })
			})
		] }, day);
	})
});
// src/kitchen/manage/overview.tsx
var Overview = ({ parts }) => a(Rows$1, { children: parts.map(({ name, icon, text, href }) => {
	const State = STATES[name];
	return a(Row, {
		picture: a(Icon, { name: icon }),
		title: text,
		detail: State && a(State, {}),
		href
	}, name);
}) });
var Claims = () => {
	const { id } = here();
	const { value } = useContent(`claims-open/${id}`, () => answer("GET /v1/restaurant/{id}/claims", {
		path: { id },
		query: { state: ["open"] }
	}));
	const [first] = value?.data ?? [];
	if (!value || !first) return m("no_claims");
	return a(Badge, {
		kind: "bad",
		children: m("claims_wait", {
			count: value.data.length,
			time: ago(first.answer_by ?? first.made_at)
		})
	});
};
var Owed = () => {
	const { id } = here();
	const { value } = useContent(`earnings-now/${id}`, () => answer("GET /v1/restaurant/{id}/earnings", {
		path: { id },
		query: { from: new Date().toISOString() }
	}));
	return value ? m("owed", { amount: money(value.balance) }) : null;
};
var Score = () => {
	const { id } = here();
	const { value } = useContent(`quality/${id}`, () => answer("GET /v1/restaurant/{id}/quality", { path: { id } }));
	return value?.score == null ? null : m("points", { count: value.score });
};
var of = (say) => () => {
	const { value } = house.content();
	return value ? say(value) : null;
};
var STATES = {
	stock: () => a($, { children: m("out_now", { count: (stock.content().value ?? []).filter(isOut).length }) }),
	menu: of(({ dish_count: dishes }) => m("dishes", { count: dishes })),
	claims: Claims,
	reviews: of(({ rating, rating_count: people }) => rating == null ? void 0 : m("stars_of", {
		stars: count$1(rating, 1),
		count: people
	})),
	earnings: Owed,
	quality: Score
};
// src/kitchen/manage/people-page.tsx
var ROLES = [
	"kitchen",
	"manager",
	"owner"
];
var nameOf$1 = () => `people/${here().id}`;
var read$1 = () => answer("GET /v1/restaurant/{id}/staff", { path: here() });
var PeoplePage = () => {
	const invited = pages.now.value.query.get("add") ?? void 0;
	const opened = useSignal(invited ? { account_id: invited } : void 0);
	const decides = workplace()?.role === "owner";
	const open = (member) => () => {
		opened.value = member;
	};
	return a("div", {
		class: "stack",
		children: [
			a(Shown, {
				name: nameOf$1(),
				read: read$1,
				children: ({ data: people }) => a(Rows$1, { children: people.map((member) => a(Row, {
					title: a("bdi", { children: member.name ?? m("no_name") }),
					detail: member.account_id === account.value ? m("you") : void 0,
					end: a(Badge, { children: m.find(`role_${member.role}`) ?? member.role }),
					onPress: decides ? open(member) : void 0
				}, member.account_id)) })
			}),
			decides ? a(Button, {
				icon: "add",
				onPress: open({}),
				children: m("add_person")
			}) : a("p", {
				class: "soft",
				children: m("owners_decide")
			}),
			opened.value && a(PersonSheet, {
				member: opened.value,
				onClose: () => {
					opened.value = void 0;
				}
			})
		]
	});
};
var PersonSheet = (props) => {
	const { member, onClose } = props;
	const link = useText(member.account_id ?? "");
	const role = useSignal(member.role ?? "kitchen");
	const problem = useSignal();
	const give = async (to) => {
		const account_id = /acc_\w+/.exec(decodeURIComponent(link.value))?.[0];
		if (!account_id) {
			problem.value = m("link_wrong");
			return;
		}
		try {
			await call("POST /v1/restaurant/{id}/staff", {
				path: here(),
				body: {
					account_id,
					role: to
				}
			});
			await contentOf(nameOf$1()).load(read$1);
			onClose();
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	return a(Sheet, {
		title: member.name ?? m("add_person"),
		onClose,
		foot: a(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: () => give(role.value),
			children: m("save")
		}),
		children: [
			!member.role && a(Field, {
				label: m("their_link"),
				hint: m("their_link_hint"),
				value: link
			}),
			a(Problem, { text: problem.value }),
			a(OneOf, {
				label: m("role"),
				value: role.value,
				options: ROLES.map((value) => ({
					value,
					text: m(`role_${value}`),
					detail: m(`role_${value}_hint`)
				})),
				onChange: into(role)
			}),
			member.role && a(Button, {
				kind: "bad",
				onPress: () => give(null),
				children: m("remove_person")
			})
		]
	});
};
// src/kitchen/manage/quality-page.tsx
var MOST = 1e3;
var GOOD = 600;
var QualityPage = () => a(Shown, {
	name: `quality/${here().id}`,
	read: () => answer("GET /v1/restaurant/{id}/quality", { path: here() }),
	children: ({ score, orders, window_days: days, parts, measure }) => a("div", {
		class: "quality",
		children: [
			measure && a(Measured, { measure }),
			a("section", {
				class: "card stack",
				children: [a("p", {
					class: "score",
					children: score == null ? a("span", {
						class: "soft",
						children: m("no_score")
					}) : a($, { children: [a("b", {
						class: score < GOOD ? "number low" : "number",
						children: count$1(score)
					}), a("span", {
						class: "soft",
						children: m("of_points", { count: MOST })
					})] })
				}), a("p", {
					class: "soft",
					children: m("score_of", {
						count: orders,
						days
					})
				})]
			}),
			a("ul", {
				class: "cards",
				children: parts.map(({ part, count: times, permille, lost, at_most: most }) => a("li", {
					class: "card stack",
					children: [
						a("div", {
							class: "side",
							children: [a("h2", {
								class: "grow",
								children: m.find(`quality_${part}`) ?? part
							}), a("b", {
								class: "number",
								children: lost > 0 ? `−${count$1(lost)}` : "0"
							})]
						}),
						a("progress", {
							value: lost,
							max: most,
							"aria-label": m("points_lost")
						}),
						a("p", {
							class: "soft",
							children: m("quality_orders", {
								count: times,
								share: percent(permille / 1e3)
							})
						}),
						a("p", { children: m.find(`quality_${part}_hint`) })
					]
				}, part))
			})
		]
	})
});
var Measured = ({ measure }) => a("section", {
	class: "card measured",
	children: [a(Icon, { name: "alert" }), a("div", { children: [
		a("p", {
			class: "strong",
			children: m.find(`measure_${measure.action}`) ?? measure.action
		}),
		measure.until && a("p", { children: m("until_date", { date: date(measure.until) }) }),
		measure.reason && a("bdi", { children: measure.reason })
	] })]
});
// src/ui/stars.tsx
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
// src/kitchen/manage/reviews-page.tsx
var PAGE = 30;
var FIVE = [
	1,
	2,
	3,
	4,
	5
];
var read = (cursor) => answer("GET /v1/restaurants/{id}/reviews", {
	path: here(),
	query: {
		limit: PAGE,
		cursor
	}
});
var nameOf = () => `reviews/${here().id}`;
var ReviewsPage = () => a(Paged, {
	name: nameOf(),
	read,
	children: (reviews, { rating, rating_count: people }) => reviews.length === 0 ? a(Empty, {
		icon: "star",
		title: m("no_reviews"),
		children: m("no_reviews_hint")
	}) : a($, { children: [rating != null && a("p", {
		class: "mean",
		children: a(Rating, {
			value: rating,
			people
		})
	}), a("ul", {
		class: "cards",
		children: reviews.map((review) => a(ReviewCard, { review }, review.rating_id))
	})] })
});
var ReviewCard = ({ review }) => {
	const isReplying = useSignal(false);
	const { stars, text, reply, rated_at: at } = review;
	return a("li", {
		class: "card stack",
		children: [
			a("div", {
				class: "side",
				children: [a("span", {
					class: "given-stars grow",
					children: [a("span", {
						class: "heard",
						children: shared("stars", { count: stars })
					}), FIVE.map((star) => a(Icon, {
						name: "star",
						filled: star <= stars
					}, star))]
				}), a("span", {
					class: "soft",
					children: date(at)
				})]
			}),
			text && a("bdi", { children: text }),
			reply ? a("blockquote", { children: [
				m("you_said"),
				" ",
				a("bdi", { children: reply })
			] }) : manages() && a(Button, {
				kind: "quiet",
				onPress: () => {
					isReplying.value = true;
				},
				children: m("reply")
			}),
			isReplying.value && a(ReplySheet, {
				review,
				onClose: () => {
					isReplying.value = false;
				}
			})
		]
	});
};
var ReplySheet = ({ review, onClose }) => {
	const text = useText();
	const problem = useSignal();
	const send = async () => {
		const said = text.value.trim();
		if (!said) {
			problem.value = m("text_missing");
			return;
		}
		try {
			await call("POST /v1/restaurant/{id}/reviews/{rating_id}/reply", {
				path: {
					...here(),
					rating_id: review.rating_id
				},
				body: { text: said }
			});
			await contentOf(nameOf()).load(() => read());
			onClose();
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	return a(Sheet, {
		title: m("reply"),
		onClose,
		foot: a(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: send,
			children: m("publish")
		}),
		children: [review.text && a("blockquote", { children: a("bdi", { children: review.text }) }), a(Field, {
			label: m("your_reply"),
			hint: m("reply_hint"),
			lines: 4,
			maxLength: 2e3,
			value: text,
			problem: problem.value
		})]
	});
};
// src/kitchen/manage/tablet-page.tsx
var ownName = (tag) => {
	const name = new Intl.DisplayNames([tag], { type: "language" }).of(tag) ?? tag;
	return name.charAt(0).toLocaleUpperCase(tag) + name.slice(1);
};
var TabletPage = () => {
	const end = () => {
		endShift();
		pages.go(pages.to("board"));
	};
	const leave = async () => {
		end();
		await logOut();
	};
	return a("div", {
		class: "tablet-page",
		children: [
			a("section", {
				class: "card stack",
				children: [
					a(Switch, {
						label: t("prints"),
						detail: m("prints_hint"),
						on: tablet.value?.prints ?? false,
						onChange: (prints) => changeTablet({ prints })
					}),
					a(Button, {
						icon: "bell",
						onPress: () => ringOnce("order"),
						children: m("ring_test")
					}),
					a(OneOf, {
						chips: true,
						label: shared("language"),
						value: language.value,
						options: LANGUAGES.map((value) => ({
							value,
							text: a("span", {
								lang: value,
								children: ownName(value)
							})
						})),
						onChange: chooseLanguage
					})
				]
			}),
			a("section", {
				class: "card stack",
				children: [
					a("h2", { children: m("alert_phone") }),
					a("p", {
						class: "soft",
						children: m("alert_phone_hint")
					}),
					a(Phone$1, {})
				]
			}),
			a("section", {
				class: "card stack",
				children: [
					me.value && a("p", { children: [
						m("logged_in_as"),
						" ",
						a("bdi", {
							class: "strong",
							children: me.value.name ?? me.value.contact
						})
					] }),
					a(Button, {
						onPress: end,
						children: m("end_shift")
					}),
					a(Button, {
						kind: "bad",
						onPress: leave,
						children: shared("log_out")
					}),
					a("p", {
						class: "soft",
						children: m("end_shift_hint")
					})
				]
			})
		]
	});
};
var Phone$1 = () => {
	const { id } = here();
	const name = `alert-phone/${id}`;
	const phone = useText();
	const problem = useSignal();
	const save = async () => {
		try {
			const body = { phone: phone.value.trim() || null };
			const shown = await call("PUT /v1/restaurant/{id}/alert-phone", {
				path: here(),
				body
			});
			contentOf(name).set(shown);
			phone.value = "";
			problem.value = void 0;
		} catch (error) {
			const { text, fields } = explain(error);
			problem.value = Object.values(fields)[0] ?? text;
		}
	};
	const read = () => answer("GET /v1/restaurant/{id}/alert-phone", { path: here() });
	return a(Shown, {
		name,
		read,
		children: ({ phone_ends: ends }) => a($, { children: [a("p", {
			class: "strong",
			children: ends ? m("phone_ends", { digits: ends }) : m("owners_are_called")
		}), manages() && a("div", {
			class: "side bottom",
			children: [a("div", {
				class: "grow",
				children: a(Field, {
					type: "tel",
					autocomplete: "tel",
					label: m("other_phone"),
					value: phone,
					problem: problem.value
				})
			}), a(Button, {
				onPress: save,
				children: m("save")
			})]
		})] })
	});
};
// src/kitchen/manage/manage.tsx
var FOR_ALL = [
	"stock",
	"reviews",
	"tablet"
];
var ICONS = {
	stock: "pot",
	menu: "list",
	hours: "clock",
	claims: "alert",
	reviews: "star",
	earnings: "chart",
	quality: "shield",
	people: "people",
	tablet: "settings"
};
var SCREENS = {
	manage: () => a(Overview, { parts: parts() }),
	stock: StockPage,
	menu: MenuPage,
	file: FilePage,
	questions: QuestionsPage,
	hours: HoursPage,
	claims: ClaimsPage,
	reviews: ReviewsPage,
	earnings: EarningsPage,
	quality: QualityPage,
	people: PeoplePage,
	tablet: TabletPage
};
var BELOW = {
	file: "menu",
	questions: "menu"
};
var wide = matchMedia("(width >= 60rem)");
var isWide = y$1(wide.matches);
wide.addEventListener("change", ({ matches }) => {
	isWide.value = matches;
});
var parts = () => Object.keys(ICONS).filter((name) => manages() || FOR_ALL.includes(name)).map((name) => ({
	name,
	icon: ICONS[name],
	text: m(`way_${name}`),
	href: pages.to(name)
}));
var Manage = () => {
	const { name } = pages.now.value;
	if (name === "board" || name === "lost") return a(Managed, {
		title: shared("page_unknown"),
		up: pages.to("board"),
		children: a(Lost, { start: pages.to("board") })
	});
	const Screen = SCREENS[name];
	const open = BELOW[name] ?? name;
	const ways = [{
		text: t("board"),
		href: pages.to("board"),
		icon: "bell"
	}, ...parts().map((part) => ({
		...part,
		open: part.name === open
	}))];
	const above = BELOW[name] ?? (name === "manage" || name === "stock" ? "board" : "manage");
	return a(Managed, {
		title: name === "manage" ? t("manage") : m(`way_${name}`),
		ways: isWide.value ? ways : void 0,
		up: pages.to(above),
		children: a(Screen, {}, name)
	});
};
// src/kitchen/shift/start.tsx
var Start = () => {
	if (!account.value) return a(Empty, {
		icon: "pot",
		title: t("start_title"),
		action: a(Button, {
			kind: "main",
			large: true,
			onPress: needLogin,
			children: shared("log_in")
		}),
		children: t("log_in_hint")
	});
	const places = me.value?.restaurants;
	if (!places) return a(Skeleton, {});
	return places.length > 0 ? a(Choose, { places }) : a(Nowhere, { id: account.value });
};
var Choose = ({ places }) => {
	const before = tablet.value;
	const restaurant = useSignal((places.find(({ restaurant_id: id }) => id === before?.restaurant_id) ?? places[0])?.restaurant_id ?? "");
	const prints = useSignal(before?.prints ?? false);
	const start = async () => {
		await startShift(restaurant.value, prints.value);
		if (!canRing.value) return;
		toast({
			text: t("heard"),
			action: {
				text: t("once_more"),
				onPress: () => ringOnce("order")
			}
		});
	};
	return a("section", {
		class: "start-shift card",
		children: [
			a("h2", { children: places.length === 1 ? a("bdi", { children: places[0]?.name }) : t("start_title") }),
			places.length > 1 && a(OneOf, {
				label: t("where"),
				value: restaurant.value,
				options: places.map(({ restaurant_id: value, name }) => ({
					value,
					text: a("bdi", { children: name })
				})),
				onChange: into(restaurant)
			}),
			a(Switch, {
				label: t("prints"),
				detail: t("prints_hint"),
				on: prints.value,
				onChange: into(prints)
			}),
			a(Button, {
				kind: "main",
				large: true,
				wide: true,
				icon: "bell",
				onPress: start,
				children: t("start_shift")
			}),
			a("p", {
				class: "soft",
				children: t("start_hint")
			}),
			!canStayAwake() && a("p", {
				class: "soft",
				children: t("screen_hint")
			}),
			a(Phone, { id: restaurant.value }, restaurant.value)
		]
	});
};
var Phone = ({ id }) => {
	const read = () => answer("GET /v1/restaurant/{id}/alert-phone", { path: { id } });
	const { value } = useContent(`alert-phone/${id}`, read);
	if (!value) return null;
	return a("p", {
		class: "soft side",
		children: [a(Icon, { name: "phone" }), value.phone_ends ? t("we_call", { digits: value.phone_ends }) : t("we_call_owners")]
	});
};
var Nowhere = ({ id }) => {
	const link = `${location.origin}/kitchen/people?add=${encodeURIComponent(id)}`;
	const send = async () => {
		if (await navigator.clipboard.writeText(link).then(() => true, () => false)) toast({
			text: t("link_copied"),
			kind: "good"
		});
	};
	return a(Empty, {
		icon: "people",
		title: t("nowhere"),
		action: a(Button, {
			onPress: readMe,
			children: shared("try_again")
		}),
		children: [
			t("nowhere_hint"),
			a("span", {
				class: "link-to-send",
				children: link
			}),
			a(Button, {
				kind: "main",
				large: true,
				onPress: send,
				children: t("copy_link")
			})
		]
	});
};
// src/kitchen/main.tsx
var Page = () => {
	const { name } = pages.now.value;
	const restaurant = tablet.value?.isOn ? tablet.value.restaurant_id : void 0;
	y$2(() => restaurant ? runShift(restaurant) : void 0, [restaurant, account.value]);
	if (!restaurant) return a(Quiet, {
		title: t("app"),
		children: a(Start, {})
	});
	if (name !== "board") return a(Manage, {});
	return a(OnBoard, { children: a(Board, {}) });
};
nameDevice("kitchen");
recallTablet();
startApp({
	name: "kitchen",
	path: "/kitchen/",
	touch: "large",
	page: Page
});
