const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["desk-later.css"])))=>i.map(i=>d[i]);
// node_modules/preact/dist/preact.mjs
var n$1;
var t$10;
var r$3;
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
		__v: o || ++t$10,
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
	(8 & t.__g || (t.__g |= 8, i$2.push(t), u$2++)) && f$3 == n$1.debounceRendering || ((f$3 = n$1.debounceRendering) || queueMicrotask)(j$3);
}
function j$3() {
	try {
		for (var t, r, e, l, c, a, s, p = 1; i$2.length;) if (n$1.__k && n$1.__k(), i$2.length > p && i$2.sort(o$3), t = i$2.shift(), p = i$2.length, t && 8 & t.__g && (c = t.__P) && (l = (r = t.__v).__e, a = [], s = [], (e = _$2({ constructor: h$3 }, r)).__v = r.__v + 1, n$1.vnode && n$1.vnode(e), N(c, e, r, t.__n, c.namespaceURI, 32 & r.__u ? [l] : null, a, l || S$1(r), 32 & r.__u, s), e.__v = r.__v, e.__.__k[e.__i] = e, B$1(a, e, s), r.__ = r.__e = null, e.__e != l)) for (; (e = e.__) && e.__c && !e.props.__P;) e.__e = null, e.__k.some(function(n) {
			return n && (e.__e = n.__e);
		});
	} finally {
		(u$2 = i$2.length) && (f$3 || queueMicrotask)(j$3);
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
} }, t$10 = 0, r$3 = function(n) {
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
var t$9;
var r$2;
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
	var u = t$9++;
	e$1.__h && e$1.__h(r$2, u, i$1 || n), i$1 = 0;
	var o = r$2.__H || (r$2.__H = {
		__: [],
		__h: []
	});
	return o.__[u] || (o.__[u] = {});
}
function y$2(n, t) {
	var u = m$2(3);
	!e$1.__s && C(u.__H, t) && (u.__P = !0, u.__ = n, u.u = t, r$2.__H.__h.push(u));
}
function d$2(n, t) {
	var u = m$2(4);
	!e$1.__s && C(u.__H, t) && (u.__P = !1, u.__ = n, u.u = t, r$2.__h.push(u));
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
	var t = r$2.context[n.__c], u = m$2(9);
	return u.c = n, t ? (u.__ ?? (u.__ = !0, t.sub(r$2)), t.props.value) : n.__;
}
function j$2() {
	for (var n = m$2(11), t = r$2.__v; !n.__;) {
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
	o && (r$2 == u ? u.__h = [] : (o.__h.some(z), o.__h.some(B)), o.__h = [], o.__.some(function(n) {
		n.__N && (n.__ = n.__N), n.u = n.__N = void 0;
	})), r$2 = u, t$9 = 0;
}, e$1.diffed = function(n) {
	v$1 && v$1(n);
	var t = n.__c;
	t && t.__H && (t.__H.__h.length && k$1(f$2.push(t)), t.__H.__.some(function(n) {
		n.u && (n.__H = n.u);
	})), r$2 = null;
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
function t$8() {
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
function r$1(i) {
	if (v > 0) return i();
	u = ++e;
	v++;
	try {
		return i();
	} finally {
		t$8();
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
				t$8();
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
function j$1(i, t) {
	l.call(this, void 0, t);
	this.x = i;
	this.s = void 0;
	this.g = a$1 - 1;
	this.f = 4;
}
j$1.prototype = new l();
j$1.prototype.h = function() {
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
j$1.prototype.S = function(i) {
	if (void 0 === this.t) {
		this.f |= 36;
		for (var t = this.s; void 0 !== t; t = t.n) t.S.S(t);
	}
	l.prototype.S.call(this, i);
};
j$1.prototype.U = function(i) {
	if (void 0 !== this.t) {
		l.prototype.U.call(this, i);
		if (void 0 === this.t) {
			this.f &= -33;
			for (var t = this.s; void 0 !== t; t = t.n) t.S.U(t);
		}
	}
};
j$1.prototype.N = function() {
	if (!(2 & this.f)) {
		this.f |= 6;
		for (var i = this.t; void 0 !== i; i = i.x) i.t.N();
	}
};
Object.defineProperty(j$1.prototype, "value", { get: function() {
	if (1 & this.f) throw new Error("Cycle detected");
	var i = d$1(this);
	this.h();
	if (void 0 !== i) i.i = this.i;
	if (16 & this.f) throw this.v;
	return this.v;
} });
function O(i, t) {
	return new j$1(i, t);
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
			t$8();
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
		t$8();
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
var d;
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
			return !Array.isArray(o.value) && !r$3(o.value);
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
					if (m) null == (n = this.y) || n.call(this);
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
	r$1(function() {
		var i;
		while (i = g.shift()) h.call(i);
	});
}
function M() {
	if (1 === g.push(this)) (n$1.requestAnimationFrame || A)(F);
}
// src/core/cities.ts
var cities = y$1([]);
var openCity$1 = y$1();
var hasCities = () => cities.value.length > 1;
var findCity = (name) => cities.value.find(({ slug, number }) => slug === name || `${number}` === `${name}`);
var cityName = (number) => findCity(number)?.name ?? `#${number}`;
var otherCity = (number) => number === openCity$1.peek()?.number ? void 0 : number;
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
var inCity = (address) => hasCities() && openCity$1.value && linkedCity(address) === void 0 ? `${address}${address.includes("?") ? "&" : "?"}city=${openCity$1.value.slug}` : address;
var startIn = (slug = "") => `/${location.pathname.split("/")[1]}/?city=${slug}`;
var leavesCity = (address) => hasCities() && findCity(linkedCity(inCity(address)))?.number !== (openCity$1.value?.number ?? -1);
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
var app$1 = "fd";
var openCity;
var firstCity$1;
var nameDevice = (name) => {
	app$1 = name;
};
var keepForCity = (open, first) => {
	openCity = open;
	firstCity$1 = first;
};
var appIn = (city = openCity) => city === firstCity$1 ? app$1 : `${app$1}@${city}`;
var keptAs = (name, city) => `fd.${COMMON.includes(name) ? app$1 : appIn(city)}.${name}`;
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
var PAUSE_LONGEST_MS$1 = 1e3;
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
var pathOf$1 = (route, path = {}, query = {}) => {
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
		path: pathOf$1(route, path, method === "GET" && !isFeed && after > 0 ? {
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
var addressOf$1 = (path) => (nodes[preferred] ?? "") + inCity(path);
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
var readOnce$1 = async (url) => {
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
	const health = (await readOnce$1(`${node}/ready`))?.value;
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
	for (let pause = 20;; pause = Math.min(pause * 2, PAUSE_LONGEST_MS$1)) {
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
var KEEP_MS$1 = 12096e5;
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
	const old = (await large.all("content", "").catch(() => [])).filter(({ at }) => at < now() - KEEP_MS$1);
	await Promise.all(old.map(({ name }) => large.forget("content", name))).catch(() => void 0);
};
// src/core/login/codes.ts
var NAME = "code";
var KEEP_MS = 9e5;
var awaited = y$1();
var awaitedCode = awaited;
var recallCode = () => {
	const kept = small.read(NAME);
	if (kept && kept.sent_at > now() - KEEP_MS) awaited.value = kept;
	else forgetCode();
	return awaited.peek() !== void 0;
};
var forgetCode = () => {
	awaited.value = void 0;
	small.forget(NAME);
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
	small.write(NAME, awaited.value);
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
		renew: renew$1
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
var logInAgain = () => askLogin("fresh");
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
var renew$1 = async (refused, city) => {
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
// src/core/login/visits.ts
var MOST_OFFERS = 3;
var EXCHANGE_MS = 8e3;
var newLogins = y$1(0);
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
		const entered = await call("POST /v1/token/exchange", {
			body: { subject_token: held.access },
			city,
			anonymous: true,
			within_ms: EXCHANGE_MS
		});
		if (loginIn(from)) await adopt(entered, city);
	} catch (error) {
		if (isLoginRefused(error)) await atMost(OTHER_CITY_MS, refresh(held, from));
		throw error;
	}
};
var visit$1 = (city) => alone(keptAs("visit", city), async () => {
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
		if (home) await visit$1(home);
		await readUser(home);
	} catch {}
};
var userHasPassword = () => {
	const { has_password, home_city } = user() ?? {};
	const atHome = elsewhere.value.find(({ city }) => city === home_city)?.me;
	return Boolean(has_password || home_city && (atHome?.has_password ?? true));
};
var link$1 = async (body) => adopt(await call("POST /v1/me/link", {
	body,
	loginOf: guest.value?.city
}));
var callIn = async (number, route, ...[asked]) => {
	const city = otherCity(number);
	const send = async () => {
		await visit$1(city);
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
	const answer = await call("POST /v1/login/otp/verify", {
		body: {
			...said,
			locale: language.peek()
		},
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
// src/core/format.ts
var zone$1 = y$1("UTC");
var region = y$1("");
var currency = y$1("EUR");
var decimals = y$1(2);
var otherDecimals = new Map();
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
var timeZone = () => zone$1.value;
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
var times = (name, options, timeZone = zone$1.value) => once((tag) => new Intl.DateTimeFormat(tag, {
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
var load$1 = async (script, wanted, done, attempt = 0) => {
	const module = await import(`/assets/HASH/${script}.${wanted}.js${attempt ? `?${attempt}` : ""}`).catch(() => void 0);
	if (wanted !== language.peek()) return;
	if (module) {
		areas.value = {
			...areas.peek(),
			...module.default
		};
		done();
	} else setTimeout(load$1, RETRY_MS, script, wanted, done, attempt + 1);
};
var loadTexts = async (script) => {
	if (!script.startsWith("desk")) return;
	const follow = (done) => x(() => void load$1(script, language.value, done));
	if (!scripts.has(script)) scripts.set(script, new Promise(follow));
	await scripts.get(script);
};
// src/core/texts/cities/index.ts
var t$7 = speakLoaded("cities");
// src/core/texts/desk/index.ts
var t$6 = speakLoaded("desk");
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
			this.#tiles.set(key, read$5(await this.#source.load(level, x, y) ?? {}));
			const [oldest] = this.#tiles.keys();
			if (this.#tiles.size > MOST_TILES && oldest) this.#tiles.delete(oldest);
		} catch {
			this.#tiles.delete(key);
		}
		for (const onTile of this.#listeners) onTile();
	}
};
var read$5 = ({ l: labels = [], ...paths }) => {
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
		link(rel)?.setAttribute("href", addressOf$1(logo));
	}
	const manifest = link("manifest");
	manifest?.setAttribute("href", `${manifest.getAttribute("href")?.split("?")[0]}?city=${slug}`);
};
// src/screens/city.ts
var known = new Content$1("city");
var city = () => known;
var read$4 = () => answer("GET /v1/city");
var loadCity = () => city().load(read$4);
var followCity$1 = () => {
	const named = openCity$1.value?.slug ?? new URLSearchParams(location.search).get("city");
	if (named) knowNodes([], named);
	lacksRegion.value = true;
	x(() => {
		const { value } = city();
		if (!value) return;
		knowNodes(!hasCities() || value.nodes.includes(location.origin) ? value.nodes : [], openCity$1.value?.slug ?? value.slug);
		setRegion(value.time_zone, value.country ?? void 0, value.currency, value.decimals);
		findLanguage(value.language);
		applyBrand(value);
		follow$1(value.map ?? void 0);
	});
	return city().loadUntilAnswered(read$4);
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
var SHOWN_MS = 5e3;
var WITH_ACTION_MS = 1e4;
var SIGNS$2 = {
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
	setTimeout(() => remove(id), message.action ? WITH_ACTION_MS : SHOWN_MS);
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
// src/core/history.ts
var entry = () => history.state ?? {};
var dialogs = [];
var shown;
var remember = () => {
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
	remember();
};
var closeByBack = (close) => {
	dialogs.push(close);
	addSecondEntry();
	return () => void dialogs.splice(dialogs.indexOf(close), 1);
};
var followHistory = (onPage) => {
	remember();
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
		remember();
	});
};
var visit = (address, how) => {
	if (how) history.replaceState(entry(), "", address);
	else history.pushState({
		steps: (entry().steps ?? 0) + 1,
		from: location.pathname
	}, "", address);
	remember();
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
var cityAt = async ({ lat, lng }) => findCity((await readOnce$1(`/v1/route?lat=${lat}&lng=${lng}`))?.value?.slug);
var readCities = async () => {
	const isNode = cities.value.length === 0 && await healthOf("");
	const read = isNode ? void 0 : await readOnce$1("/v1/cities");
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
	const open = openCity$1.value;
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
		openCity$1.value = city;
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
		title: t$7("choose"),
		app: t$7("choose"),
		menu: "none",
		connection: "on",
		...back,
		children: a("div", {
			class: "city-list stack",
			children: [
				Boolean(linkedCity(location.href)) && a("p", {
					role: "alert",
					children: t$7("unknown")
				}),
				a(Button, {
					icon: "map",
					onPress: locate,
					children: t$7("locate")
				}),
				isLost.value && a("p", {
					role: "alert",
					children: t$7("not_located")
				}),
				a(Rows$1, { children: cities.value.toSorted((a, b) => a.name.localeCompare(b.name)).map((city) => a(Row, {
					picture: a(Icon, { name: "city" }),
					title: a("bdi", { children: city.name }),
					href: addressIn(city)
				}, city.slug)) })
			]
		})
	});
};
var CitySwitch = ({ href = startIn() }) => {
	const city = openCity$1.value?.name;
	return hasCities() && city ? a("div", {
		class: "city-switch",
		children: a(ButtonLink, {
			icon: "city",
			href,
			label: t$7("change", { city }),
			children: [a("bdi", { children: city }), a(Icon, { name: "down" })]
		})
	}) : null;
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
// src/core/phone.ts
var NUMBER = /^\+([17]|2[07]|3[0-469]|4[013-9]|5[1-8]|6[0-6]|8[1246]|9[0-58]|\d{3})(\d+)$/;
var spacedPhone = (text) => text.replace(NUMBER, (_, country, rest) => `+${country} ${rest.replace(/\d{3}(?=\d\d)/g, "$& ")}`);
// src/core/texts/company/index.ts
var t$5 = speakLoaded("company");
// src/screens/company.tsx
var company = () => city().value?.company;
var hasSupport = () => Boolean(company()?.support_phone || company()?.support_email);
var SupportContact = () => {
	if (!hasSupport()) return null;
	const { support_phone: phone, support_email: mail } = company() ?? {};
	return a("p", {
		class: "company-links support-contact",
		children: [
			a("b", { children: t$5("support") }),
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
		href: pathOf$1("GET /legal/{page}", { page }, query),
		target: "_blank",
		rel: "noopener",
		children: t$5(page)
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
		children: pages.map((page) => [t$5.parts(`consent_${page}`, { link: a(LegalLink, { page }) }), " "])
	});
};
// src/ui/layout/sheet-end.ts
var SheetEnd = Q(null);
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
	noteForSupport(problem);
	const fields = (problem.errors ?? []).map(({ pointer }) => [pointer, fieldText(pointer)]);
	return {
		text: textOf$2(problem),
		fields: Object.fromEntries(fields)
	};
};
var textOf$2 = (problem$1) => {
	const code = SAME[problem$1.code] ?? problem$1.code;
	const text = WITH_VALUES[code]?.(problem$1) ?? problem.find(code);
	if (text) return text;
	if (problem$1.status === 404) return problem("gone");
	return problem$1.detail ?? problem$1.title;
};
var fieldText = (pointer) => {
	const last = FIELDS$1.find((name) => pointer.replace("support_", "").endsWith(`/${name}`));
	return last ? problem(`field_${last}`) : problem("field");
};
// src/core/texts/visits/index.ts
var t$4 = speakLoaded("visits");
// src/ui/forms/field.tsx
var Field = (field) => {
	const id = j$2();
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
// src/ui/layout/sheet.tsx
var FIELD = "textarea, input:not([type=radio], [type=checkbox], [type=file], [type=date])";
var Sheet = ({ title, onClose, children, foot, head, aside }) => {
	const dialog = _$1(null);
	const id = j$2();
	const end = T(SheetEnd);
	const close = _$1(onClose);
	close.current = onClose;
	d$2(() => closeByBack(() => close.current()), []);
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
	const form = _$1(null);
	y$2(() => form.current?.querySelector("input")?.focus(), []);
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
	const city = openCity$1.value?.name ?? "";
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
			await link$1(isByCode.value ? { code } : { password: secret.value });
		} catch (error) {
			if (isRefused(error, "credentials_wrong")) return { "": t$4("link_wrong", { city }) };
			throw error;
		}
		asked.answer(true);
	};
	return a(Sheet, {
		title: t$4("link_title"),
		onClose: () => asked.answer(false),
		children: [
			a("p", { children: t$4("link_why", {
				city,
				contact
			}) }),
			a(AccountForm, {
				action: t$4("link"),
				onSend: send,
				children: (problems) => isByCode.value ? a(Field, {
					label: shared("code", { contact }),
					hint: shared(channels.test_mode ? "test_codes" : "code_hint"),
					value: secret,
					inputMode: "numeric",
					autocomplete: "one-time-code",
					problem: problems["/code"]
				}) : a(Field, {
					label: t$4("link_password", { city }),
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
				children: t$4("link_not")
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
			if (await visit$1()) return asked.answer(true);
			failure.value = void 0;
		} catch (error) {
			failure.value = error;
		}
		isTrying.value = false;
	};
	y$2(() => void (isTrying.value && tryVisit()), []);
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
			children: isSilent ? t$4("home_silent") : explain(error).text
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
	return a(Sheet, {
		title: shared(way.value === "reset" ? "set_password" : "log_in"),
		onClose: () => asked.answer(false),
		children: [
			asked.why === "ended" && a("p", {
				class: "soft",
				children: shared("login_ended")
			}),
			asked.why === "fresh" && a("p", { children: t$4("login_fresh") }),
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
// src/screens/lost.tsx
var Lost = ({ start }) => a(Empty, {
	icon: "map",
	title: shared("page_unknown"),
	action: a(ButtonLink, {
		href: start,
		children: shared("to_start")
	})
});
// src/screens/version.ts
var LOOK_MS$3 = 36e5;
var SETTLE_MS = 3e5;
var waiting$1 = y$1();
O(() => waiting$1.value !== void 0);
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
			if (worker.state === "installed" && hadOne) waiting$1.value = worker;
		});
	});
	setInterval(() => registration.update().catch(() => void 0), LOOK_MS$3);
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
var device = y$1();
var permission = y$1("default");
var isOff = y$1(false);
var isRenewing = y$1(false);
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
	const subscription = await atMost(SUBSCRIBE_MS, pushManager.subscribe({
		userVisibleOnly: true,
		applicationServerKey
	}));
	if (!subscription) throw new Error("the browser gave no subscription");
	return subscription;
};
var subscribeAnew = () => inTurn(() => prepare().then(subscribe));
var register = async (subscription) => {
	const who = account.peek();
	if (!who) return;
	const { endpoint, keys: { p256dh = "", auth = "" } = {} } = subscription.toJSON();
	const { device_id } = await call("POST /v1/me/devices", { body: {
		endpoint,
		keys: {
			p256dh,
			auth
		},
		app: app?.name
	} });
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
	const deleted = call("DELETE /v1/me/devices/{device_id}", { path: { device_id: device.peek() ?? "" } }).catch((error) => {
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
		f$1(() => void renew(stop.signal));
		return () => stop.abort();
	});
};
// src/screens/start.tsx
var LOOK_MS$2 = 5e3;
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
	followCity$1();
	onStart();
	window.addEventListener("pageshow", ({ persisted }) => persisted && hasCities() && location.reload());
	texts.then(() => J(a(Page, {}), root));
	setInterval(() => {
		if (connection.value !== "on" && !document.hidden) loadCity();
	}, LOOK_MS$2);
	document.addEventListener("visibilitychange", () => document.hidden || loadCity());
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
		to: (name, ...[values, query]) => inCity(addressOf(base, pages[name] ?? "", values, query)),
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
	account: "account",
	orders: "orders",
	order: "orders/:id",
	plans: "plans",
	hours: "plans/hours",
	queues: "queues",
	queue: "queues/:part",
	people: "people",
	list: "people/:part",
	person: "people/account/:id",
	work: "people/work/:id",
	money: "money",
	finance: "money/:part",
	run: "money/runs/:id",
	cities: "cities",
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
			label: t$6("find_label"),
			placeholder: t$6("find_hint"),
			value: typed,
			autocomplete: "off"
		}), a("kbd", { children: "Ctrl K" })]
	});
};
// src/core/texts/desk-words/say.ts
var sayWith = (words) => {
	const find = (kind, word) => words.find(`${kind}_${word}`);
	const say = (kind, word) => find(kind, word) ?? words.find(word) ?? word.replaceAll("_", " ");
	return Object.assign(say, { find });
};
// src/core/texts/desk-words/index.ts
var say = sayWith(speakLoaded("desk-words"));
// src/core/time/local.ts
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
// src/core/time/periods.ts
var PERIODS = [
	"today",
	"yesterday",
	"week",
	"last_week",
	"month",
	"last_month"
];
var DAY_MS$1 = 864e5;
var isDay = (date) => /^2\d{3}-\d\d-\d\d$/.test(date) && !Number.isNaN(Date.parse(date));
var today = () => localOf(new Date(now()).toISOString(), timeZone())[0];
var plusDays = (date, days) => new Date(Date.parse(date) + days * DAY_MS$1).toISOString().slice(0, 10);
var lengthOf = ({ from, to }) => (Date.parse(to) - Date.parse(from)) / DAY_MS$1 + 1;
var firstOfMonth = (date) => `${date.slice(0, 8)}01`;
var daysOf = (name, day = today()) => {
	const monday = plusDays(day, -((new Date(day).getUTCDay() + 6) % 7));
	const endOfLastMonth = plusDays(firstOfMonth(day), -1);
	return {
		today: {
			from: day,
			to: day
		},
		yesterday: {
			from: plusDays(day, -1),
			to: plusDays(day, -1)
		},
		week: {
			from: monday,
			to: day
		},
		last_week: {
			from: plusDays(monday, -7),
			to: plusDays(monday, -1)
		},
		month: {
			from: firstOfMonth(day),
			to: day
		},
		last_month: {
			from: firstOfMonth(endOfLastMonth),
			to: endOfLastMonth
		}
	}[name];
};
var daysBefore = (days, day = today()) => {
	const { from, to } = days;
	if (to >= day) return void 0;
	if (from === firstOfMonth(to) && plusDays(to, 1).endsWith("-01")) return daysOf("last_month", to);
	const back = -Math.max(lengthOf(days), 7);
	return {
		from: plusDays(from, back),
		to: plusDays(to, back)
	};
};
var instantsOf = ({ from, to }, zone = timeZone()) => ({
	from: momentOf(from, "00:00", zone),
	to: momentOf(plusDays(to, 1), "00:00", zone)
});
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
	const id = j$2();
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
		onPress: () => hasMore ? of.more() : of.again(),
		children: shared("try_again")
	});
	if (all === void 0) return problem ? a(Empty, {
		icon: "alert",
		title: problem,
		action: retry
	}) : a(Skeleton, { rows: 8 });
	if (of.isEmpty) {
		const { icon, title, text, action } = empty;
		return a(Empty, {
			icon,
			title,
			action,
			children: text
		});
	}
	return a($, { children: [
		all.length > 0 ? children(all) : !problem && a("p", {
			role: "status",
			children: t$6("still_searching")
		}),
		problem && a("p", {
			class: "side problem",
			role: "alert",
			children: [a("span", {
				class: "grow",
				children: problem
			}), retry]
		}),
		hasMore && !problem && a(More, { onPress: () => of.more() }, of.cursor)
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
				title: empty.title,
				children: empty.text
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
			children: t$6("more")
		})
	});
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
var SILENT_MS$1 = 15e3;
var PAUSE_FIRST_MS = 250;
var PAUSE_LONGEST_MS = 5e3;
var follow = async (route, asked, listener) => {
	const { path, query, signal } = asked;
	const address = pathOf$1(route, path, query);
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
	let silence = setTimeout(stop, SILENT_MS$1);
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
			silence = setTimeout(stop, SILENT_MS$1);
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
	"rating.*",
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
	const newest = _$1(look);
	newest.current = look;
	y$2(() => {
		const { go, stop } = seldom(() => newest.current());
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
var PLAIN = {
	name: (field) => t$6.find(field),
	number: (_, value) => count$1(value)
};
var ruleOf = (rule, show) => {
	const [, least, most, rest] = /from (\d+) to (\d+)( letters| of them)?$/.exec(rule) ?? [];
	if (least && most) {
		if (!rest) return t$6("rule_between", {
			least: show(Number(least)),
			most: show(Number(most))
		});
		return t$6(rest === " letters" ? "rule_letters" : "rule_items", {
			least,
			most
		});
	}
	if (rule.endsWith("in the future")) return t$6("rule_future");
	if (rule.endsWith("within a year")) return t$6("rule_year");
	return t$6("rule_other", { rule });
};
var said = (error, words = PLAIN) => {
	const { text, fields } = explain(error);
	if (!(error instanceof CallError && error.failure.kind === "refused")) return text;
	const own = t$6.find(`problem_${error.code}`);
	if (own) return own;
	const rules = (error.failure.problem.errors ?? []).map(({ pointer, detail }) => {
		const field = pointer.split("/").findLast((part) => !/^\d*$/.test(part)) ?? "";
		if (field === "q") return t$6("find_help");
		if (field === "area") return t$6("rule_area");
		if ([
			"login",
			"phone",
			"email"
		].includes(field)) return fields[pointer];
		const rule = ruleOf(detail, (value) => words.number(field, value));
		const name = words.name(field) ?? t$6.find(field) ?? field.replaceAll("_", " ");
		return name ? `${name}: ${rule}` : rule;
	});
	return rules.length > 0 ? rules.join(" ") : text;
};
// src/desk/parts/rows.ts
var EMPTY_PAGES = 20;
var Rows = class {
	#ask;
	#all = y$1();
	#problem = y$1();
	#isLoading = y$1(false);
	#cursor = y$1();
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
		return this.cursor !== void 0;
	}
	get cursor() {
		return this.#cursor.value;
	}
	get isEmpty() {
		return this.all?.length === 0 && !this.hasMore && !this.problem;
	}
	get isLoading() {
		return this.#isLoading;
	}
	async again() {
		const turn = ++this.#turn;
		const wanted = this.#all.peek()?.length ?? 0;
		await this.#read(turn, [], wanted);
	}
	async more() {
		if (this.#isLoading.peek() || !this.hasMore) return;
		const all = this.#all.peek() ?? [];
		await this.#read(++this.#turn, all, all.length + 1, this.cursor);
	}
	async #read(turn, before, wanted, from) {
		this.#isLoading.value = true;
		this.#problem.value = void 0;
		try {
			let all = before;
			let cursor = from;
			for (let page = 0;; page++) {
				const { data, next_cursor: next, has_more: hasMore } = await this.#ask(cursor);
				if (turn !== this.#turn) return;
				all = [...all, ...data];
				cursor = hasMore && next || void 0;
				if (cursor && all.length < Math.max(wanted, 1) && page < EMPTY_PAGES) continue;
				this.#all.value = all;
				this.#cursor.value = cursor;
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
// src/desk/parts/local.ts
var DAY_MS = 864e5;
var zone = () => city().value?.time_zone ?? "UTC";
var endOf = (date) => {
	if (!isDay(date)) return void 0;
	return momentOf(new Date(Date.parse(`${date}T00:00:00Z`) + DAY_MS).toISOString().slice(0, 10), "00:00", zone());
};
var beginningOf = (date) => isDay(date) ? momentOf(date, "00:00", zone()) : void 0;
var dayOf = (at) => at ? localOf(at, zone())[0] : "";
var lastDayOf = (end) => end ? dayOf(new Date(Date.parse(end) - 1).toISOString()) : "";
// src/desk/parts/until.tsx
var faultOfDay = (day, least = "") => {
	if (day === "") return void 0;
	if (!isDay(day)) return t$6("no_date");
	const first = beginningOf(least);
	return first && day < least ? t$6("not_before", { date: date(first) }) : void 0;
};
var Until = ({ label = t$6("until"), least, ...field }) => a(Field, {
	...field,
	optional: true,
	label,
	type: "date",
	invalid: faultOfDay(field.value.value, least ?? dayOf(new Date(now()).toISOString()))
});
// src/core/food/refunds.ts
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
var isOver$1 = ({ state }) => ENDED.includes(state);
var isLate$1 = (order, now) => {
	const { state, fulfilment, promised } = order;
	const waitsAtCounter = fulfilment === "pickup" && state === "ready";
	return !isOver$1(order) && state !== "pending" && !waitsAtCounter && now > Date.parse(promised.to);
};
// src/desk/order/orders.tsx
var UNDER_WAY = [
	"placed",
	"accepted",
	"preparing",
	"ready",
	"handed_off"
];
var RECENT_MS = 15552e6;
var OrderState = ({ of }) => {
	const late = isLate$1(of, now());
	const isStuck = of.delivery_state === "failed";
	return a("span", {
		class: "side wrap tight",
		children: [a(Badge, {
			kind: late || isStuck ? "bad" : isOver$1(of) ? "plain" : "good",
			children: isStuck ? say("delivery", "failed") : say("order", of.state)
		}), late && a(Badge, {
			kind: "bad",
			children: ["+", minutes(minutesSince(of.promised.to))]
		})]
	});
};
var COLUMNS = () => [
	{
		text: t$6("number"),
		width: "4.5rem",
		show: ({ number }) => a("span", {
			class: "number",
			children: number
		})
	},
	{
		text: t$6("state"),
		width: 1.6,
		show: (order) => a(OrderState, { of: order })
	},
	{
		text: t$6("restaurant"),
		width: 1.8,
		show: (order) => a("bdi", { children: order.restaurant_name })
	},
	{
		text: t$6("placed"),
		width: 1.2,
		show: ({ placed_at: at }) => `${now() - Date.parse(at) > RECENT_MS ? date(at) : day(at)}, ${time(at)}`
	},
	{
		text: t$6("promised"),
		width: 1,
		show: ({ promised }) => span(promised.from, promised.to)
	},
	{
		text: t$6("total"),
		width: "6rem",
		number: true,
		show: ({ receipt }) => money(receipt.total)
	}
];
var table = () => ({
	label: t$6("orders"),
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
	const columns = COLUMNS().filter(({ text }) => !query.restaurant_id || text !== t$6("restaurant"));
	return a(Tabled, {
		...table(),
		columns,
		of: rows,
		empty: {
			icon: "bag",
			title: t$6("no_orders")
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
			date: isDay(date.value) ? date.value : void 0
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
		text: t$6(`only_${value}`)
	}));
	return a("div", {
		class: "stack",
		children: [a("div", {
			class: "side wrap filters",
			children: [a(OneOf, {
				chips: true,
				bare: true,
				label: t$6("which"),
				options,
				value: only,
				onChange: (value) => pages.go(pages.to("orders", {}, { only: value }), "replace")
			}), a(Field, {
				bare: true,
				label: t$6("day"),
				type: "date",
				value: date,
				invalid: faultOfDay(date.value)
			})]
		}), a(Tabled, {
			...table(),
			of: rows,
			where: only === "late" ? (order) => isLate$1(order, now()) : void 0,
			empty: {
				icon: "receipt",
				title: t$6("no_orders"),
				text: t$6("no_orders_more")
			}
		})]
	});
};
// src/desk/parts/short.ts
var shortOf = (id) => id.slice(-4).toUpperCase();
// src/desk/now/overview.ts
var SILENT_MS = 18e4;
var STUCK = [
	"courier_silent",
	"courier_left",
	"hand_over_stuck"
];
var URGENT = [
	"delivery_failed",
	"pin_locked",
	"courier_missing",
	"kitchen_silent",
	"order_late"
];
var isUrgent = ({ kind }) => URGENT.includes(kind) || STUCK.includes(kind);
var overview = () => contentOf("overview");
var readOverview = () => answer("GET /v1/admin/overview");
var couriers = () => contentOf("couriers");
var readCouriers = () => answer("GET /v1/admin/couriers", { query: { all: true } });
var load = () => overview().load(readOverview);
// src/desk/plans/courier-name.ts
var courierName = (id) => couriers().value?.data.find(({ courier_id }) => courier_id === id)?.name ?? t$6("courier_name", { id: shortOf(id) });
var useCourierNames = (isAtWork) => {
	const load = () => couriers().refresh(readCouriers);
	y$2(() => {
		if (isAtWork) load();
	}, [isAtWork]);
	useTold({ types: [
		"courier.signed_up",
		"account.renamed",
		"account.erased"
	] }, load);
};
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
var knownRestaurants = () => kept().value ?? [];
var restaurant = (id) => kept().value?.find(({ restaurant_id }) => restaurant_id === id);
var useRestaurants = () => y$2(() => void restaurants().catch(() => void 0), []);
var nameOf$2 = (id) => {
	if (id.startsWith("cou_")) return courierName(id);
	if (!id.startsWith("res_")) return shortOf(id);
	return restaurant(id)?.name ?? `${say("kind", "restaurant")} ${shortOf(id)}`;
};
var plain = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
var like = (name, words) => plain(words).split(/\s+/).every((word) => plain(name).includes(word));
// src/desk/find/people.ts
var usePeople = (q = "") => useRows(q, async (cursor) => {
	if (!q) return { data: [] };
	const page = await call("GET /v1/admin/accounts", { query: {
		q,
		cursor,
		limit: 50
	} });
	return {
		...page,
		data: page.accounts
	};
});
// src/desk/find/found.tsx
var ordersOf = async ({ id, number }, cursor) => {
	if (number) return call("GET /v1/admin/orders", { query: {
		number,
		cursor,
		limit: 50
	} });
	if (!id?.startsWith("pay_")) return { data: [] };
	const { ours } = await call("GET /v1/admin/payments/{id}", { path: { id } });
	return { data: [await call("GET /v1/order/{order_id}", { path: { order_id: ours.order_id } })] };
};
var Found = ({ text }) => {
	const { id = "", number, person } = wanted(text);
	const orders = useRows(text, (cursor) => ordersOf({
		id,
		number
	}, cursor));
	const people = usePeople(person);
	const kitchens = useRows(text, async () => ({ data: person ? (await restaurants("fresh")).filter(({ name }) => like(name, person)) : [] }));
	const lists = [
		orders,
		people,
		kitchens
	];
	const [first, second] = [
		orders.all?.map(({ order_id }) => order_id) ?? [],
		people.all?.map(({ account_id }) => account_id) ?? [],
		kitchens.all?.map(({ restaurant_id }) => restaurant_id) ?? []
	].flat();
	const only = pageOf(lists.every(({ all }) => all) && (!orders.hasMore || !orders.all?.every((one) => isOver$1(one))) && first && !second ? first : id);
	y$2(() => {
		if (only) pages.go(only, "replace");
	}, [only]);
	if (lists.every(({ isEmpty }) => isEmpty)) return a(Empty, {
		icon: "search",
		title: t$6("nothing_found", { text }),
		children: t$6("find_help")
	});
	return a("div", {
		class: "stack apart",
		children: [
			a(Hits, {
				title: t$6("orders"),
				of: orders,
				children: (rows) => a(OrderTable, { rows })
			}),
			a(Hits, {
				title: t$6("restaurants"),
				of: kitchens,
				children: (rows) => a(Rows$1, { children: rows.map(({ restaurant_id: id, name, address }) => a(Row, {
					href: pageOf(id),
					title: a("bdi", { children: name }),
					detail: address
				}, id)) })
			}),
			a(Hits, {
				title: t$6("people"),
				of: people,
				children: (rows) => a(Rows$1, { children: rows.map(({ account_id: id, name, created_at: since }) => a(Row, {
					href: pageOf(id),
					title: a("bdi", { children: name }),
					detail: t$6("since", { date: date(since) })
				}, id)) })
			})
		]
	});
};
var Hits = ({ title, of, children }) => of.isEmpty ? null : a("section", {
	class: "stack",
	children: [a("h2", { children: title }), a(Listed, {
		of,
		empty: {
			icon: "search",
			title
		},
		children
	})]
});
// src/desk/money/owed.ts
var owedCount = y$1(0);
var readOwed = (cursor) => call("GET /v1/admin/refunds/owed", { query: {
	cursor,
	limit: 100
} });
var countOwed = async () => {
	const page = await readOwed().catch(() => void 0);
	if (page) owedCount.value = page.data.length;
};
var useOwedCount = (isWanted) => {
	const count = () => isWanted && countOwed();
	y$2(() => void count(), [isWanted]);
	useTold({ types: ["refund."] }, count);
};
// src/desk/now/attention.ts
var LOOK_MS$1 = 1e4;
var BEEP_S = .5;
var beep = () => {
	if (!navigator.userActivation?.hasBeenActive) return;
	navigator.vibrate?.(300);
	const audio = new AudioContext();
	const [note, volume] = [audio.createOscillator(), audio.createGain()];
	note.frequency.value = 880;
	volume.gain.setValueAtTime(.4, 0);
	volume.gain.exponentialRampToValueAtTime(.001, BEEP_S);
	note.connect(volume).connect(audio.destination);
	note.onended = () => void audio.close();
	note.start();
	note.stop(BEEP_S);
};
var useAttention = (isAtWork) => {
	y$2(() => {
		if (!isAtWork) return;
		const timer = setInterval(load, LOOK_MS$1);
		return () => clearInterval(timer);
	}, [isAtWork]);
	const tasks = (isAtWork ? overview().value?.needs : void 0)?.filter((need) => isUrgent(need) && need.kind !== "order_late");
	const before = _$1(tasks);
	y$2(() => {
		const fresh = tasks?.find(({ kind, order_id }) => before.current?.every((old) => old.kind !== kind || old.order_id !== order_id));
		before.current = tasks;
		const count = tasks?.length ? `(${tasks.length}) ` : "";
		document.title = document.title.replace(/^(\(\d+\) )?/, count);
		if (!fresh) return;
		const action = {
			text: t$6("look"),
			onPress: () => pages.go(pages.to("now"))
		};
		toast({
			text: `${t$6("needs_you")}: ${fresh.number}`,
			kind: "bad",
			action: pages.now.value.name === "now" ? void 0 : action
		});
		beep();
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
// src/core/texts/desk-gaps/index.ts
var t$3 = speakLoaded("desk-gaps");
// src/desk/hours/gap-link.tsx
var LOOK_MS = 6e4;
var GapLink = () => {
	const gaps = useSignal();
	const load = async () => {
		const coming = await call("GET /v1/admin/coming-hours", {}).catch(() => void 0);
		gaps.value = coming?.hours.filter((it) => it.couriers_there < it.couriers_needed).length;
	};
	y$2(() => void load(), []);
	useNow(LOOK_MS, load);
	const count = gaps.value ?? 0;
	return a("li", { children: a("a", {
		href: pages.to("hours"),
		class: count > 0 ? "bad" : void 0,
		children: [
			a("b", {
				class: "number",
				children: gaps.value ?? "–"
			}),
			" ",
			t$3("gaps", { count })
		]
	}) });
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
// src/core/texts/push/index.ts
var t$2 = speakLoaded("push");
// src/screens/push/card.tsx
var DISMISSED = "push-dismissed";
var DISMISSED_MS = 2592e6;
var textOf$1 = (error) => error instanceof CallError ? explain(error).text : t$2("failed");
var PushCard = ({ state = pushState(), first }) => {
	const outcome = useSignal(first);
	const run = (act) => async () => {
		outcome.value = void 0;
		await act().catch((error) => {
			outcome.value = {
				text: textOf$1(error),
				isBad: true
			};
		});
	};
	const test = async () => {
		const { sent, reason } = await sendPushTest();
		outcome.value = {
			text: t$2(sent ? "test_sent" : "test_failed"),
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
					children: t$2("title")
				}), state === "on" ? a(Badge, {
					kind: "good",
					icon: "check",
					children: t$2("on")
				}) : a(Badge, {
					kind: state === "blocked" ? "warm" : "plain",
					children: t$2(state === "blocked" ? "blocked" : "off")
				})]
			}),
			a("p", {
				class: "soft",
				children: t$2(`${state}_about`)
			}),
			state === "off" && a(Button, {
				icon: "bell",
				onPress: run(turnPushOn),
				children: t$2("turn_on")
			}),
			state === "on" && a("div", {
				class: "side wrap",
				children: [a(Button, {
					icon: "bell",
					onPress: run(test),
					children: t$2("test")
				}), a(Button, {
					kind: "quiet",
					onPress: run(turnPushOff),
					children: t$2("turn_off")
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
			text: t$2("on_about"),
			kind: "good"
		});
		if (state === "blocked") toast({
			text: t$2("blocked_about"),
			kind: "bad"
		});
	} catch (error) {
		toast({
			text: textOf$1(error),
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
			children: t$2(`why_${app}`)
		}), a(Button, {
			kind: "quiet",
			icon: "close",
			label: t$2("not_now"),
			onPress: onDismiss
		})]
	}), state === "off" ? a(Button, {
		icon: "bell",
		onPress: turnOn,
		children: t$2("turn_on")
	}) : a("p", { children: t$2("needs_install_about") })]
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
// src/core/texts/desk-order/index.ts
var t$1 = speakLoaded("desk-order");
// src/desk/parts/choose.tsx
var Choose = ({ label, value, options }) => {
	const id = j$2();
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
					children: t$6("choose")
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
var Deed = ({ title, what, act, bad, done, onDo, waits, words, children }) => {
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
			if (r$3(more)) return openOver(more);
			closeOver();
			const text = typeof more === "string" ? more : done;
			if (text) toast({
				text,
				kind: "good"
			});
		} catch (error) {
			if (!(error instanceof CallError && error.failure.kind === "unknown")) key.current = drawKey();
			problem.value = said(error, words);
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
					class: "side wrap",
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
	label: t$6("reason"),
	value,
	lines: 2,
	maxLength: 500,
	hint: hint ?? t$6("reason_for")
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
	accepted: ["ready", "preparing"],
	preparing: ["ready"]
};
var AT_COUNTER = ["handed_over", "no_show"];
var nextOf = (state, fulfilment) => state === "ready" && fulfilment === "pickup" ? AT_COUNTER : NEXT[state] ?? [];
var nameOf$1 = (status) => status === "preparing" ? t$1("start_cooking") : say("kitchen", status);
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
		title: t$6("answer_title"),
		what: t$6("answer_what"),
		act: said ? nameOf$1(said) : t$6("answer"),
		bad: said === "rejected" || said === "no_show",
		done: t$6("answered"),
		waits: !said || said === "rejected" && !reason.value,
		onDo: answer,
		children: [
			a(OneOf, {
				chips: true,
				bare: true,
				label: t$6("what_now"),
				value: said,
				options: next.map((value) => ({
					value,
					text: nameOf$1(value)
				})),
				onChange: (value) => {
					status.value = value;
				}
			}),
			said === "accepted" && a(OneOf, {
				chips: true,
				label: t$6("ready_in"),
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
				label: t$6("reason"),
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
	picked_up: ["delivered", "lost"],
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
		title: t$6("direct_title"),
		what: t$6("direct_what"),
		act: to.value ? say("to", to.value) : t$6("decide"),
		bad: to.value === "lost" || to.value === "disposed",
		done: t$6("decided"),
		waits: !(to.value && reason.value.trim()),
		onDo: direct,
		children: [a(OneOf, {
			label: t$6("what_now"),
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
		[script.value] = await Promise.all([__vitePreload(() => import("./desk-later.js"), __vite__mapDeps([0])), loadTexts("desk-later")]);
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
// src/desk/rights.ts
var ROLES = [
	"auditor",
	"support",
	"operator"
];
var may = (least) => ROLES.indexOf(me.value?.operator ?? "") >= ROLES.indexOf(least);
var isOwn = ({ account_id, restaurant_id, courier_id }) => {
	const own = me.value;
	if (!own) return false;
	return own.account_id === account_id || courier_id != null && own.courier_id === courier_id || own.restaurants.some((place) => place.restaurant_id === restaurant_id);
};
var mayJudge = (least, concerned) => may(least) && !isOwn(concerned);
// src/desk/now/reopen.tsx
var read$3 = () => answer("GET /v1/admin/cluster");
var Reopen = () => {
	const cluster = useContent("cluster", read$3);
	if (!cluster.value?.closed) return null;
	const open = async () => {
		await call("POST /v1/admin/cluster/open");
		await cluster.refresh(read$3);
	};
	const deed = a(Deed, {
		title: t$6("reopen"),
		what: t$6("reopen_what"),
		act: t$6("reopen"),
		done: t$6("decided"),
		onDo: open
	});
	return a("div", {
		class: "card stack",
		children: [a("p", {
			class: "problem",
			children: t$6("restored")
		}), may("operator") && a(Button, {
			onPress: () => openOver(deed),
			children: t$6("reopen")
		})]
	});
};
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
	children: [
		a("h2", {
			id: "needs",
			children: t$6("needs_you")
		}),
		a(Reopen, {}),
		a(PushInvitation, { app: "desk" }),
		needs.length === 0 ? a(Empty, {
			icon: "check",
			title: t$6("all_well"),
			children: t$6("all_well_more")
		}) : a("ul", {
			class: "rows card",
			onKeyDown: step,
			children: needs.map((need) => a(One, {
				need,
				at
			}, `${need.kind}${need.order_id}${need.notice_id}`))
		})
	]
});
var One = ({ need, at }) => {
	const { kind, number, restaurant_name: kitchen, detail, since, title } = need;
	const passed = minutesSince(since, at);
	const more = kind !== "failed_notice" && detail && (say.find("cause", detail) ?? say("fail", detail));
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
				kind: isUrgent(need) ? "bad" : "warm",
				children: a("time", {
					class: "number",
					dateTime: since,
					children: passed < 100 ? minutes(passed) : t$6("hours", { count: Math.round(passed / 60) })
				})
			}),
			a(Act, { need })
		]
	});
};
var MISHAPS = [
	"damaged",
	"lost",
	"accident",
	"vehicle"
];
var Act = ({ need }) => {
	const { kind, order_id, delivery_id, restaurant_id, notice_id } = need;
	const look = a(ButtonLink, {
		href: placeOf(need),
		label: `${t$6("look")}: ${need.number ?? ""}`,
		children: t$6("look")
	});
	if (!may("support")) return look;
	const button = (text, sheet) => a(Button, {
		label: `${text}: ${need.number ?? ""}`,
		onPress: () => openOver(sheet),
		children: text
	});
	const rescue = delivery_id && order_id && a(Later, {
		page: "Rescue",
		deliveryId: delivery_id,
		orderId: order_id
	});
	if (kind === "courier_missing") return button(t$6("find_courier"), rescue);
	if (STUCK.includes(kind)) return button(t$6("rescue"), rescue);
	if (kind === "delivery_failed" && delivery_id) return a($, { children: [button(t$6("decide"), a(DirectDeed, {
		deliveryId: delivery_id,
		state: "failed"
	})), MISHAPS.includes(need.detail ?? "") && button(t$6("rescue"), rescue)] });
	if (kind === "pin_locked" && delivery_id) return button(t$6("decide"), a(DirectDeed, {
		deliveryId: delivery_id,
		state: "at_door"
	}));
	if (kind === "kitchen_silent" && order_id && restaurant_id) {
		const sheet = a(AnswerDeed, {
			orderId: order_id,
			restaurantId: restaurant_id,
			next: nextOf(need.detail === "not_started" ? "accepted" : "placed", "")
		});
		return button(t$6("answer_short"), sheet);
	}
	if (kind === "failed_notice" && notice_id) return a(Button, {
		onPress: () => sendAgain(notice_id),
		children: t$6("send_again")
	});
	return look;
};
var sendAgain = async (id) => {
	try {
		await call("POST /v1/admin/notices/{id}/retry", { path: { id } });
		toast({
			text: t$6("sent_again"),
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
var POSITIONS_MS = 8e3;
var courierPin = (courier) => {
	const { courier_id: id, position, online, carrying, offered, vehicle, age_ms: age } = courier;
	if (!(online && position)) return [];
	const isSilent = (age ?? 0) >= SILENT_MS;
	const isFree = carrying.length === 0 && !offered;
	const load = isFree ? t$6("free") : t$6("carries", { count: carrying.length });
	return [{
		name: id,
		at: position,
		label: `${courier.name ?? t$6("courier")}, ${say("vehicle", vehicle)}, ${isSilent ? t$6("unreachable") : load}`,
		kind: isSilent ? "dot silent" : isFree ? "dot free" : "dot",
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
		if (!(at && isUrgent(need))) return [];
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
		label: t$6("map_of_city"),
		pins,
		fit,
		children: a("p", {
			class: "legend",
			children: [
				a("span", {
					class: "free",
					children: t$6("free")
				}),
				a("span", { children: t$6("carrying") }),
				a("span", {
					class: "silent",
					children: t$6("unreachable")
				})
			]
		})
	});
};
// src/desk/now/now.tsx
var TYPES = [
	"order.",
	"delivery.",
	"offer.",
	"claim.",
	"fraud.",
	"courier.",
	"payment."
];
var Now = () => {
	const seen = useContent("overview", readOverview);
	const load = () => seen.load(readOverview);
	useTold({ types: TYPES }, load);
	const at = useNow();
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
	const free = of.couriers_free - (of.couriers_free_unreachable ?? 0);
	const figures = [
		[
			of.open_orders,
			t$6("under_way", { count: of.open_orders }),
			pages.to("orders")
		],
		[
			of.late_orders,
			t$6("late"),
			pages.to("orders", {}, { only: "late" }),
			of.late_orders > 0
		],
		[
			of.couriers_online,
			t$6("couriers_free", {
				count: of.couriers_online,
				free
			}),
			pages.to("list", { part: "couriers" }),
			free === 0 && of.couriers_online > 0
		],
		[
			of.restaurants_open,
			t$6("kitchens_open", { count: of.restaurants_open }),
			pages.to("list", { part: "restaurants" })
		]
	];
	if (of.couriers_unreachable) {
		const href = pages.to("list", { part: "couriers" });
		figures.splice(3, 0, [
			of.couriers_unreachable,
			t$6("unreachable"),
			href,
			true
		]);
	}
	const owed = owedCount.value;
	if (owed > 0) {
		const href = pages.to("finance", { part: "cash" });
		figures.push([
			owed,
			t$6("refunds_owed", { count: owed }),
			href,
			true
		]);
	}
	return a("ul", {
		class: "strip",
		children: [figures.map(([count, text, href, isBad]) => a("li", { children: a("a", {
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
		}) }, text)), a(GapLink, {})]
	});
};
// src/desk/opening/checklist.ts
var checklist = () => contentOf("opening");
var readChecklist = () => answer("GET /v1/opening");
var openingPage = (step) => pages.to("part", { part: "opening" }, step ? { step } : void 0);
var stepsLeft = () => checklist().value?.steps.filter(({ done }) => !done) ?? [];
var useOpening = () => {
	const isOperator = may("operator");
	y$2(() => {
		if (!isOperator) return;
		const open = () => {
			const left = stepsLeft().map(({ step }) => step);
			if (left.includes("restaurant") && left.includes("courier") && pages.now.peek().name === "now") pages.go(openingPage(), "replace");
		};
		checklist().load(readChecklist).then(open);
	}, [isOperator]);
	const count = isOperator ? stepsLeft().length : 0;
	return count > 0 ? {
		href: openingPage(),
		count
	} : {};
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
	label: t$6("fault"),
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
var LATE_REASONS = [
	"too_slow",
	"customer_changed_mind",
	"wrong_address",
	"duplicate"
];
var OPEN = [
	"pending",
	"placed",
	"accepted",
	"preparing",
	"ready"
];
var canBeCancelled = ({ state, delivery_state }) => OPEN.includes(state) || delivery_state === "picked_up";
var isMovedOn = (error) => error instanceof CallError && error.failure.kind === "refused" && error.failure.problem.code === "order_moved_on";
var CancelDeed = ({ order, onDone }) => {
	const { order_id: id, number } = order;
	const isCarried = order.state === "handed_off";
	const reason = useSignal(isCarried ? "too_slow" : void 0);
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
		ask(true).then((answer) => answer, (error) => isCarried && isMovedOn(error) ? t$1("cancel_carried") : said(error)).then((answer) => {
			if (!isOld) bill.value = answer;
		});
		return () => {
			isOld = true;
		};
	}, [why, who]);
	return a(Deed, {
		bad: true,
		title: t$6("cancel_of", { number }),
		act: t$6("cancel_order"),
		done: t$6("cancelled"),
		what: a(Cost, { of: bill.value }),
		waits: !(why && typeof bill.value === "object"),
		onDo: async () => {
			await ask(false);
			await onDone();
		},
		children: [a(Choose, {
			label: t$6("reason"),
			value: reason,
			options: (isCarried ? LATE_REASONS : REASONS).map((one) => ({
				value: one,
				text: say("reason", one)
			}))
		}), !isCarried && a(FaultChoice, { value: fault })]
	});
};
var Cost = ({ of }) => {
	if (of === void 0) return a("p", { children: t$6("cancel_what") });
	if (typeof of === "string") return a("p", {
		class: "problem",
		children: of
	});
	const { customer_pays: pays, restaurant_paid, courier_paid, callout, fault } = of;
	return a("ul", { children: [
		a("li", { children: pays.amount > 0 ? t$6("customer_pays", { amount: money(pays) }) : t$6("customer_free") }),
		a("li", { children: t$6(restaurant_paid ? "kitchen_paid" : "kitchen_unpaid") }),
		courier_paid && a("li", { children: t$6("courier_paid") }),
		callout.amount > 0 && a("li", { children: t$6("callout", { amount: money(callout) }) }),
		fault && a("li", { children: t$6("borne_by", { who: say("fault", fault) }) })
	] });
};
// src/desk/order/changes.tsx
var DELAYS = [
	5,
	10,
	15,
	20,
	30
];
var pathOf = ({ restaurant_id: id, order_id }) => ({
	id,
	order_id
});
var delayOf = (order) => ({
	title: t$1("delay"),
	what: t$6("answer_what"),
	options: DELAYS.map((more) => ({
		text: `+${minutes(more)}`,
		send: () => {
			const from = Math.max(order.ready_at ? Date.parse(order.ready_at) : 0, now());
			const body = { ready_at: new Date(from + more * 6e4).toISOString() };
			return call("POST /v1/restaurant/{id}/order/{order_id}/delay", {
				path: pathOf(order),
				body
			});
		}
	}))
});
var soldOutOf = (order) => ({
	title: t$1("sold_out"),
	what: t$6("answer_what"),
	options: order.receipt.lines.map(({ quantity, title }, line) => ({
		text: `${quantity} × ${title}`,
		send: () => call("POST /v1/restaurant/{id}/order/{order_id}/substitution", {
			path: pathOf(order),
			body: {
				line,
				instead: "remove"
			}
		})
	}))
});
var answerOf = ({ order_id, receipt }, proposal) => {
	const { line, instead, new_allergens: added, revision } = proposal;
	const send = (answer) => () => call("POST /v1/order/{order_id}/substitution", {
		path: { order_id },
		body: {
			answer,
			revision
		}
	});
	const options = [{
		text: t$1("leave_out"),
		send: send("cancel_line")
	}, {
		text: t$6("cancel_order"),
		send: send("cancel_order")
	}];
	if (instead) {
		const names = list(added.map((one) => t$1.find(`allergen_${one}`) ?? one));
		options.unshift({
			text: t$1("take_instead", { dish: `${instead.quantity} × ${instead.title}` }),
			detail: names && t$1("new_allergens", { names }),
			send: send("accept")
		});
	}
	const what = t$1("for_customer_what", { dish: receipt.lines[line]?.title ?? "" });
	return {
		title: t$1("for_customer"),
		what,
		options
	};
};
var Changes = ({ order, onDone }) => {
	const isCooking = order.state === "accepted" || order.state === "preparing";
	const changes = isCooking ? [delayOf(order)] : [];
	if (order.substitution) changes.push(answerOf(order, order.substitution));
	else if (isCooking) changes.push(soldOutOf(order));
	return a($, { children: changes.map((change) => a(Button, {
		onPress: () => openOver(a(ChangeDeed, {
			...change,
			onDone
		})),
		children: change.title
	}, change.title)) });
};
var ChangeDeed = ({ title, what, options, onDone }) => {
	const chosen = useSignal();
	const send = async () => {
		await options[Number(chosen.value)]?.send();
		await onDone();
	};
	return a(Deed, {
		title,
		what,
		act: title,
		done: t$6("answered"),
		waits: !chosen.value,
		onDo: send,
		children: a(OneOf, {
			bare: true,
			label: title,
			value: chosen.value,
			options: options.map(({ text, detail }, at) => ({
				value: `${at}`,
				text,
				detail
			})),
			onChange: (value) => {
				chosen.value = value;
			}
		})
	});
};
// src/core/texts/numbers/index.ts
var t = speakLoaded("numbers");
// src/screens/number.ts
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
	["minutes", "late_cancel_ms no_courier_cancel_ms"],
	["factor", "factor_millionths"],
	["minutes", "quote_ms pay_by_ms accept_ms substitution_ms no_courier_ms claim_answer_ms tip_ms"],
	["seconds", "review_ms offer_ms alert_push_ms alert_sms_ms alert_call_ms alert_operators_ms"],
	["metres", "included_m half_score_m to_restaurant_m to_door_m"]
];
var unitOf = (field) => FIELDS.find(([, names]) => names.split(/\s+/).includes(field))?.[0] ?? (field.endsWith("millionths") ? "percent" : "count");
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
	return (unit === "money" ? number.toFixed(digits) : `${Number(number.toFixed(digits))}`).replace(".", count$1(1.5, 1).charAt(1));
};
var numberOf = (typed, unit, currency) => {
	if (unit === "money") return amountOf(typed, currency)?.amount;
	const { by, digits } = scaleOf(unit, currency);
	const read = decimalOf(typed.replace(new RegExp(`${SIGNS[unit] ?? ""}\\s*$`), ""), digits);
	if (read === void 0) return void 0;
	const value = Math.round(read * by / 10 ** digits);
	return unit === "factor" ? value + ONE : value;
};
// src/screens/number-field.tsx
var NumberField = (props) => {
	const { label, unit, value, onChange, empty, least, most, hint, problem, disabled } = props;
	const { currency } = inCurrency(0);
	const shown = (number) => typedOf(number, unit, currency);
	const typed = useSignal(shown(value));
	const isEdited = useSignal(false);
	const passed = useSignal(value ?? null);
	y$2(() => {
		if (isEdited.peek() && passed.peek() === (value ?? null)) return;
		passed.value = value ?? null;
		typed.value = shown(value);
		isEdited.value = false;
	}, [
		value,
		unit,
		currency
	]);
	const faultOf = (text) => {
		if (text.trim() === "" && empty !== void 0) return void 0;
		const number = numberOf(text, unit, currency);
		if (number === void 0) return t("no_number", { example: shown(numberOf("12.5", unit, currency)) || "12" });
		if (least !== void 0 && number < least) return t("at_least", { number: shown(least) });
		return most !== void 0 && number > most ? t("at_most", { number: shown(most) }) : void 0;
	};
	const read = (text) => {
		isEdited.value = true;
		if (faultOf(text)) return;
		passed.value = numberOf(text, unit, currency) ?? null;
		onChange(passed.value);
	};
	const sign = unit === "money" ? currency : SIGNS[unit];
	return a(Field, {
		label: sign ? `${label} (${sign})` : label,
		value: typed,
		onInput: read,
		inputMode: "decimal",
		autocomplete: "off",
		disabled,
		hint: typed.value.trim() === "" && empty || hint,
		invalid: isEdited.value ? faultOf(typed.value) : void 0,
		problem
	});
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
						t$6("asks_for", { amount: money(claim.asked) })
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
					label: t$6("photo_of", { number: shortOf(order_id) }),
					read: () => call("GET /v1/images/{hash}", {
						path: { hash },
						query: { width: 640 }
					})
				}, hash))
			}),
			answer && a("p", { children: [
				a("span", {
					class: "soft",
					children: [t$6("kitchen_says"), ":"]
				}),
				" ",
				a("bdi", { children: answer })
			] }),
			claim.answer_by && isOpen(claim) && a("p", {
				class: "soft small",
				children: t$6("answer_by", { time: time(claim.answer_by) })
			}),
			amount && fault && a("p", { children: [
				a("b", { children: money(amount) }),
				" · ",
				t$6("borne_by", { who: say("fault", fault) })
			] }),
			decision && a("p", { children: [
				a("span", {
					class: "soft",
					children: [t$6("decision"), ":"]
				}),
				" ",
				a("bdi", { children: decision })
			] }),
			a("footer", {
				class: "side wrap",
				children: [isOpen(claim) && mayJudge("support", claim) && a(Button, {
					label: `${t$6("decide")}: ${shortOf(order_id)}`,
					onPress: () => openOver(a(SettleDeed, {
						claim,
						onDone
					}, claim_id)),
					children: t$6("decide")
				}), a("a", {
					href: pageOf(order_id),
					children: t$6("to_order", { number: shortOf(order_id) })
				})]
			})
		]
	});
};
var SettleDeed = ({ claim, onDone }) => {
	const { claim_id: id, asked } = claim;
	const typed = useSignal(asked.amount);
	const fault = useFault();
	const reason = useText();
	const amount = {
		...asked,
		amount: typed.value
	};
	const who = fault.value;
	const settle = async (key) => {
		const body = {
			amount: amount.amount,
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
	const isNo = amount.amount === 0;
	return a(Deed, {
		title: say("claim", claim.kind),
		what: isNo ? t$6("settle_no") : t$6("settle_what", { amount: money(asked) }),
		act: !isNo ? t$6("refund_amount", { amount: money(amount) }) : t$6("refuse"),
		bad: isNo,
		done: t$6("decided"),
		waits: !(who && reason.value.trim()),
		onDo: settle,
		children: [
			a(NumberField, {
				label: t$6("amount"),
				unit: "money",
				value: typed.value,
				onChange: (value) => {
					typed.value = value ?? 0;
				},
				hint: t$6("zero_refuses")
			}),
			a(FaultChoice, { value: fault }),
			a(Reason, {
				value: reason,
				hint: t$6("reason_for_all")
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
	title: t$6("payment"),
	onClose: closeOver,
	children: [a(Shown, {
		name: `payment/${id}`,
		read: () => answer("GET /v1/admin/payments/{id}", { path: { id } }),
		children: (found) => a(Sides, { of: found })
	}), may("support") && a(AskAgain, { id })]
});
var Report = ({ title, text }) => a("details", { children: [a("summary", { children: title }), a("code", {
	lang: "en",
	children: text
})] });
var Sides = ({ of: { ours, theirs, silence } }) => a($, { children: [
	a("h3", { children: t$6("ours") }),
	a(Facts, { of: [
		[t$6("state"), say("payment", ours.state)],
		[t$6("amount"), money(ours.amount)],
		[t$6("taken"), money(ours.to_capture)],
		[t$6("given_back"), money(ours.refunded)],
		[t$6("id"), a("code", { children: ours.payment_id }, "id")]
	] }),
	a("h3", { children: t$6("theirs") }),
	theirs.length === 0 && (silence ? a(Report, {
		title: t$1("gateway_silent"),
		text: silence
	}) : a("p", {
		class: "soft",
		children: t$6("no_gateway")
	})),
	theirs.map((view) => a(Facts, { of: [
		[t$6("state"), say("payment", view.state)],
		[t$6("amount"), money(view.amount)],
		[t$6("taken"), money(view.captured)],
		[t$6("given_back"), money(view.refunded)],
		[t$6("disputed"), view.disputed && money(view.disputed)],
		[t$6("id"), a("code", { children: view.gateway_ref }, "id")]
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
			heard.value = asked.length > 0 ? a(Report, {
				title: t$1("gateway_asked"),
				text: asked.join("; ")
			}) : t$6("nothing_open");
		} catch (error) {
			heard.value = said(error);
		}
	};
	return a("div", {
		class: "side wrap",
		children: [a(Button, {
			onPress: ask,
			children: t$6("ask_gateway")
		}), a("div", {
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
			text: t$6("delivery_fee"),
			amount: fees.delivery_fee
		},
		{
			text: t$6("service_fee"),
			amount: fees.service_fee
		},
		{
			text: t$6("small_fee"),
			amount: fees.small_order_fee
		},
		{
			text: t$6("bag"),
			amount: fees.bag_fee
		},
		{
			text: t$6("coupon"),
			amount: coupon ? less : {
				...discount,
				amount: 0
			}
		},
		{
			text: t$6("tax"),
			amount: fees.tax_added
		},
		{
			text: t$6("tip"),
			amount: fees.tip
		}
	].filter(({ amount }) => amount.amount !== 0);
};
var Priced = ({ order: { receipt, note } }) => a("section", {
	class: "card stack",
	children: [
		a("h2", { children: t$6("receipt") }),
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
				text: t$6("total"),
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
var Paid = ({ order, onChange }) => {
	const { payments = [], refunds = [], payment_state: state } = order;
	return a("section", {
		class: "card stack",
		children: [
			a("h2", { children: t$6("payment") }),
			order.bill && order.state !== "completed" && a("p", {
				class: "strong",
				children: t$6("customer_pays", { amount: money(order.bill.customer_pays) })
			}),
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
						children: t$6("look")
					})]
				}, id)), refunds.map(({ refund_id: id, amount, state: how, fault, tip, made_at: at, owed }) => a("li", { children: [
					a("b", {
						class: "number",
						children: ["−", money(amount)]
					}),
					" ",
					a(Badge, {
						kind: owed ? "warm" : how === "failed" ? "bad" : "good",
						children: owed ? t$6("refund_is_owed") : say("refund", how)
					}),
					" ",
					a("small", {
						class: "soft",
						children: [
							time(at),
							" ·",
							" ",
							tip?.amount === amount.amount ? t$6("tip") : t$6("borne_by", { who: say("fault", fault) })
						]
					}),
					owed && mayJudge("support", order) && a("p", { children: a(Later, {
						page: "OwedButton",
						of: {
							refund_id: id,
							amount
						},
						number: order.number,
						onDone: onChange
					}) })
				] }, id))]
			})
		]
	});
};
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
// src/desk/order/refund.tsx
var extrasOf = (order) => [{
	value: "fees",
	text: t$6("by_fees"),
	left: feesLeft(order),
	what: { fees: true }
}, ...tipsLeft(order).map(({ id, left }) => ({
	value: id,
	text: `${t$6("tip")} ${money(left)}`,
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
	const isCash = order.payment_state.startsWith("cash_") && !isTip;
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
		title: t$6("refund_of", { number }),
		act: amount.amount > 0 ? t$6("refund_amount", { amount: money(amount) }) : t$6("refund"),
		done: t$6(isCash ? "refund_cash_done" : "refund_done"),
		waits: amount.amount === 0 || isTooMuch || !who || !reason.value.trim(),
		what: t$6(isCash ? "refund_cash_what" : "refund_what", { most: money(most) }),
		onDo: give,
		children: [
			a(OneOf, {
				chips: true,
				bare: true,
				label: t$6("refund"),
				value: by.value,
				options: [
					{
						value: "lines",
						text: t$6("by_lines")
					},
					{
						value: "amount",
						text: t$6("by_amount")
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
				label: t$6("amount"),
				value: typed,
				inputMode: "decimal"
			}),
			isTooMuch && a("p", {
				class: "problem",
				children: t$6("at_most", { amount: money(most) })
			}),
			isTip ? a("p", { children: t$6("tip_back") }) : a(FaultChoice, { value: fault }),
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
			a("h2", { children: t$6("happened") }),
			a("ol", {
				class: "timeline",
				children: timeline.map(({ at, occurred_at: occurred, what }, place) => a("li", { children: [a("time", {
					class: "number soft",
					dateTime: at,
					children: time(occurred ?? at)
				}), a("span", { children: [textOf(what), isLate(at, occurred) && a("small", {
					class: "soft",
					children: [" ", t$6("told_at", { time: time(at) })]
				})] })] }, `${place}${what}`))
			}),
			why && a("p", { children: [
				a("span", {
					class: "soft",
					children: [t$6("reason"), ":"]
				}),
				" ",
				say("reason", why),
				fault && `, ${t$6("borne_by", { who: say("fault", fault) })}`
			] })
		]
	});
};
// src/desk/people/contact.tsx
var read$2 = (of) => "account" in of ? call("POST /v1/admin/people/{account_id}/contact", { path: { account_id: of.account } }) : call("POST /v1/admin/order/{id}/contact", {
	path: { id: of.order },
	body: { party: of.party }
});
var ShowContact = (of) => may("support") ? a(Contacts, { of }, Object.values(of).join()) : null;
var Contacts = ({ of }) => {
	const cards = useSignal();
	const problem = useSignal();
	const show = async () => {
		problem.value = void 0;
		try {
			cards.value = (await read$2(of)).data;
		} catch (error) {
			problem.value = said(error);
		}
	};
	const isCustomer = "party" in of && of.party === "customer";
	return a("div", {
		class: "contacts",
		"aria-live": "polite",
		children: [
			cards.value?.map(({ account_id, name, phone, login, verified }) => a("div", { children: [
				a("bdi", {
					class: "strong",
					children: name
				}),
				phone && a(Link, {
					to: phone,
					note: isCustomer && !account_id ? t$1("for_order") : ""
				}),
				login && a(Link, {
					to: login,
					note: t$1(verified ? "confirmed" : "unconfirmed")
				})
			] }, account_id ?? phone)),
			cards.value ? a("p", {
				class: "soft small",
				children: t$1(cards.value.length > 0 ? "recorded" : "no_contact")
			}) : a(Button, {
				icon: "phone",
				onPress: show,
				children: t$1("show_contact")
			}),
			problem.value && a("p", {
				class: "problem",
				children: problem.value
			})
		]
	});
};
var Link = ({ to, note }) => {
	const mail = `mailto:${to.split("@").map(encodeURIComponent).join("@")}`;
	return a("p", { children: [
		a("a", {
			href: to.includes("@") ? mail : `tel:${to}`,
			dir: "ltr",
			children: spacedPhone(to)
		}),
		" ",
		a("small", {
			class: "soft",
			children: note
		})
	] });
};
// src/desk/order/way.tsx
var useCourier = (order) => {
	const told = useSignal(void 0);
	const { order_id: id, courier_id: courier } = order;
	const isRiding = Boolean(courier) && !isOver$1(order);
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
		const label = t$6("courier_seen", { ago: ago(rider.seen ?? 0) });
		pins.push({
			name: "courier",
			at: rider.at,
			label,
			icon: "bike",
			kind: "warm"
		});
	}
	const party = (which, id, name = shortOf(id)) => a("div", {
		class: "stack",
		children: [a("a", {
			href: pageOf(id),
			children: a("bdi", { children: name })
		}), a(ShowContact, {
			order: order.order_id,
			party: which
		})]
	}, id);
	return a("section", {
		class: "card stack",
		children: [
			a("h2", { children: t$6("way") }),
			pins.length > 0 && a(MapView, {
				label: t$6("way"),
				pins
			}),
			state && a("p", { children: [a("b", { children: say("delivery", state) }), rider?.seen && a("span", {
				class: "soft",
				children: [" · ", t$6("courier_seen", { ago: ago(rider.seen) })]
			})] }),
			a(Carrying, {
				order,
				onDone
			}),
			state === "delivered" && may("support") && a(Photo, {
				name: order.order_id,
				label: t$6("proof"),
				read: () => call("GET /v1/order/{order_id}/proof/{kind}", { path: {
					order_id: order.order_id,
					kind: "photo"
				} })
			}),
			a(Facts, { of: [
				[t$6("courier"), courier && party("courier", courier, courierName(courier))],
				[t$6("customer"), order.account_id && party("customer", order.account_id)],
				[t$6("address"), address && a("bdi", { children: address.lines })],
				[t$6("door_note"), address?.door_note && a("bdi", { children: address.door_note })],
				[t$6("restaurant"), party("restaurant", kitchen, order.restaurant_name)],
				[t$6("id"), a("code", { children: order.order_id }, "id")]
			] })
		]
	});
};
var TAKEN = ["assigned", "at_store"];
var FREE = ["unassigned", "offering"];
var Carrying = ({ order, onDone }) => {
	const { delivery_id: id, delivery_state: state, order_id: orderId } = order;
	if (!(id && state && mayJudge("support", order))) return null;
	const rescue = (text, first) => {
		const sheet = a(Later, {
			page: "Rescue",
			deliveryId: id,
			orderId,
			first,
			onDone
		});
		return a(Button, {
			onPress: () => openOver(sheet),
			children: text
		});
	};
	if (TAKEN.includes(state)) return rescue(t$6("unassign"), "unassign");
	if (FREE.includes(state)) return rescue(t$6("find_courier"));
	if (!canBeDirected(state)) return null;
	const open = () => openOver(a(DirectDeed, {
		deliveryId: id,
		state,
		onDone
	}));
	return a($, { children: [a(Button, {
		onPress: open,
		children: t$6("decide")
	}), rescue(t$6("rescue"))] });
};
// src/desk/order/page.tsx
var ENDS = [
	"completed",
	"cancelled",
	"rejected",
	"expired",
	"no_show"
];
var isOver = ({ state }) => ENDS.includes(state);
var nameOf = (id) => `order/${id}`;
var read$1 = (id) => () => answer("GET /v1/order/{order_id}", { path: { order_id: id } });
var orderTitle = (id) => {
	const order = contentOf(nameOf(id)).value;
	return order ? t$6("order_title", { number: order.number }) : t$6("order");
};
var OrderPage = ({ id }) => {
	const load = () => contentOf(nameOf(id)).refresh(read$1(id));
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
						t$6("promised_at", { span: span(order.promised.from, order.promised.to) })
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
						a(Paid, {
							order,
							onChange
						}),
						isOver(order) && a(Later, {
							page: "OrderPapers",
							order
						}),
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
			children: t$6("answer")
		}),
		a(Changes, {
			order,
			onDone
		}),
		(refundable(order).amount > 0 || tipsLeft(order).length > 0) && a(Button, {
			icon: "turn",
			onPress: () => openOver(a(RefundDeed, {
				order,
				onDone
			})),
			children: t$6("refund")
		}),
		canBeCancelled(order) && a(Button, {
			kind: "bad",
			onPress: () => openOver(a(CancelDeed, {
				order,
				onDone
			})),
			children: t$6("cancel_order")
		})
	] });
};
// src/desk/parts/forget.ts
var forgetPeople = async () => {
	const own = (await large.all("content", "").catch(() => [])).filter(({ name }) => name.includes("/") || name === "couriers");
	await Promise.all(own.map(({ name }) => large.forget("content", name))).catch(() => void 0);
};
// src/desk/people/titles.ts
var personName = (id) => contentOf(`person/${id}`).value?.accounts[0]?.name ?? t$6("account");
var workName = (id) => {
	if (id.startsWith("cou_")) return courierName(id);
	return contentOf(`restaurant/${id}`).value?.name ?? t$6("restaurant");
};
// src/core/texts/reviews/index.ts
var r = speakLoaded("reviews");
// src/desk/parts/parts.tsx
var reveal = (tab) => {
	requestAnimationFrame(() => tab?.scrollIntoView({
		block: "nearest",
		inline: "center"
	}));
};
var Parts = ({ label, parts, open, children }) => a("div", {
	class: "parted",
	children: [a("nav", {
		class: "parts",
		"aria-label": label,
		children: parts.map(({ name, text, href, count }) => a("a", {
			href,
			ref: name === open ? reveal : void 0,
			"aria-current": name === open ? "page" : void 0,
			children: [
				text,
				" ",
				count ? a(Count, { value: count }) : null
			]
		}, name))
	}), children]
});
// src/core/texts/desk-join/index.ts
var j = speakLoaded("desk-join");
// src/desk/people/application.tsx
var readApplications = () => answer("GET /v1/admin/applications");
var PersonContact = ({ of: { account_id, name, verified } }) => a("div", {
	class: "side wrap",
	children: [
		a("a", {
			href: pageOf(account_id),
			children: a("bdi", { children: name ?? shortOf(account_id) })
		}),
		a(Badge, {
			kind: verified ? "good" : "warm",
			icon: verified ? "check" : "alert",
			children: j(verified ? "confirmed" : "unconfirmed")
		}),
		a(ShowContact, { account: account_id })
	]
});
var Decide$1 = (props) => {
	const { id, name, rejection, onDone } = props;
	const approve = async () => {
		try {
			if (id.startsWith("res_")) await call("POST /v1/admin/restaurant/{id}/approve", { path: { id } });
			else await call("POST /v1/admin/courier/{id}/approve", { path: { id } });
			toast({
				text: t$6("approved"),
				kind: "good"
			});
			await onDone();
			await load();
		} catch (error) {
			toast({
				text: said(error),
				kind: "bad"
			});
		}
	};
	const reject = may("operator") ? a(Button, {
		label: `${j("reject")}: ${name}`,
		onPress: () => openOver(a(Reject, { ...props })),
		children: j("reject")
	}) : a(Badge, {
		kind: "warm",
		children: t$6("is_new")
	});
	return a("div", {
		class: "side wrap",
		children: [may("operator") && a(Button, {
			kind: "main",
			label: `${t$6("approve")}: ${name}`,
			onPress: approve,
			children: t$6("approve")
		}), rejection == null ? reject : a("p", { children: [
			a(Badge, {
				kind: "bad",
				children: j("rejected")
			}),
			" ",
			a("bdi", { children: rejection })
		] })]
	});
};
var Reject = ({ id, name, onDone }) => {
	const reason = useText();
	const reject = async () => {
		const asked = {
			path: { id },
			body: { reason: reason.value }
		};
		if (id.startsWith("res_")) await call("POST /v1/admin/restaurant/{id}/reject", asked);
		else await call("POST /v1/admin/courier/{id}/reject", asked);
		await onDone();
		await load();
	};
	return a(Deed, {
		bad: true,
		title: j("reject_title", { name }),
		act: j("reject"),
		done: j("rejected"),
		waits: reason.value.trim() === "",
		onDo: reject,
		children: a(Reason, {
			value: reason,
			hint: j("reject_hint")
		})
	});
};
// src/desk/queues/approvals.tsx
var read = async () => {
	const [couriers, restaurants] = await Promise.all([readCouriers(), readApplications()]);
	const people = couriers.value.data.filter(({ awaits_approval }) => awaits_approval).map((courier) => ({
		id: courier.courier_id,
		name: courier.name ?? courierName(courier.courier_id),
		detail: `${t$6("courier")} · ${say("vehicle", courier.vehicle)}`,
		people: [courier]
	}));
	const places = restaurants.value.data.filter(({ rejection }) => rejection == null).map(({ restaurant_id: id, name, address, dish_count: count, owners }) => ({
		id,
		name,
		detail: `${address} · ${t$6("dishes", { count })}`,
		people: owners
	}));
	return { data: [...people, ...places] };
};
var EVENTS$1 = [
	"restaurant.",
	"courier.signed_up",
	"courier.approved",
	"courier.rejected"
];
var Approvals = () => {
	const rows = useRows("new", read);
	const again = () => rows.again();
	useTold({ types: EVENTS$1 }, again);
	return a(Listed, {
		of: rows,
		empty: {
			icon: "check",
			title: t$6("nobody_new")
		},
		children: (all) => a("div", {
			class: "cards",
			children: all.map(({ id, name, detail, people }) => a("article", {
				class: "card stack",
				"aria-label": name,
				children: [
					a("h2", { children: a("bdi", { children: name }) }),
					a("p", {
						class: "soft",
						children: a("bdi", { children: detail })
					}),
					id.startsWith("res_") && a("a", {
						href: pageOf(id),
						children: j("review")
					}),
					people.map((person) => a(PersonContact, { of: person }, person.account_id)),
					a(Decide$1, {
						id,
						name,
						onDone: again
					})
				]
			}, id))
		})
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
			label: t$6("which"),
			value: state.value,
			options: [
				{
					value: "contested",
					text: t$6("to_decide")
				},
				{
					value: "open",
					text: t$6("with_kitchen")
				},
				{
					value: "settled",
					text: t$6("done_ones")
				}
			],
			onChange: (value) => {
				state.value = value;
			}
		}), a(Cards, {
			of: rows,
			empty: {
				icon: "check",
				title: t$6("no_complaints"),
				text: t$6("no_complaints_more")
			},
			children: (claim) => a(ClaimCard, {
				claim,
				onDone: again
			}, claim.claim_id)
		})]
	});
};
// src/screens/review-state.tsx
var ReviewState = ({ review }) => {
	const { report, text_hidden: isHidden, reply_hidden: isReplyHidden } = review;
	if (!(report || isHidden || isReplyHidden)) return null;
	return a("p", {
		class: "side wrap",
		children: [
			report && !isHidden && a(Badge, {
				kind: report.decided ? "plain" : "warm",
				children: r(report.decided ? "kept" : "reported")
			}),
			isHidden && a(Badge, {
				kind: "bad",
				children: r("text_hidden")
			}),
			isReplyHidden && a(Badge, {
				kind: "bad",
				children: r("reply_hidden")
			}),
			report && a("span", {
				class: "soft small",
				children: r.find(report.reason)
			})
		]
	});
};
// src/desk/queues/reviews.tsx
var DECISIONS = {
	hide_text: { text_hidden: true },
	keep_text: { text_hidden: false },
	show_text: { text_hidden: false },
	hide_reply: { reply_hidden: true },
	show_reply: { reply_hidden: false }
};
var Reviews = () => {
	const chosen = useSignal("reported");
	const places = useSignal([]);
	y$2(() => {
		restaurants().catch(() => []).then((all) => {
			places.value = all;
		});
	}, []);
	const options = [
		{
			value: "reported",
			text: r("list_reported")
		},
		{
			value: "hidden",
			text: r("list_hidden")
		},
		...places.value.map(({ restaurant_id: value, name }) => ({
			value,
			text: r("list_of", { name })
		}))
	];
	return a("div", {
		class: "stack",
		children: [a(Choose, {
			label: r("show"),
			value: chosen,
			options
		}), a(ReviewList, { list: chosen.value ?? "reported" }, chosen.value)]
	});
};
var ReviewList = ({ list }) => {
	const which = list.startsWith("res_") ? { restaurant_id: list } : { hidden: list === "hidden" };
	const rows = useRows(list, (cursor) => call("GET /v1/admin/reviews", { query: {
		...which,
		cursor,
		limit: 100
	} }));
	const again = () => Promise.all([rows.again(), load()]);
	useTold({ types: ["rating."] }, again);
	return a(Cards, {
		of: rows,
		empty: {
			icon: "check",
			title: r("none")
		},
		children: (review) => a(ReviewCard, {
			review,
			onDone: again
		}, review.rating_id)
	});
};
var decisionsOf = ({ text, reply, report, text_hidden, reply_hidden }) => {
	const possible = [];
	const waits = report?.decided === false;
	if (text_hidden) possible.push("show_text");
	else if (text || waits) possible.push("hide_text");
	if (waits) possible.push("keep_text");
	if (reply) possible.push(reply_hidden ? "show_reply" : "hide_reply");
	return possible;
};
var ReviewCard = (props) => {
	const { review } = props;
	const { text, reply, order_id: order } = review;
	return a("article", {
		class: "card stack",
		children: [
			a("h2", { children: a("a", {
				href: pageOf(review.restaurant_id),
				children: a("bdi", { children: review.restaurant_name })
			}) }),
			a("p", {
				class: "soft side wrap",
				children: [a("span", { children: [
					shared("stars", { count: review.stars }),
					" · ",
					date(review.rated_at)
				] }), order && a("a", {
					href: pageOf(order),
					children: [
						t$6("order"),
						" ",
						shortOf(order)
					]
				})]
			}),
			text && a("bdi", { children: text }),
			reply && a("p", { children: [
				a("span", {
					class: "soft",
					children: [r("reply"), ":"]
				}),
				" ",
				a("bdi", { children: reply })
			] }),
			a(ReviewState, { review }),
			isOwn(review) && a("p", {
				class: "soft",
				children: r("own_matter")
			}),
			mayJudge("support", review) && a("div", {
				class: "side wrap",
				children: decisionsOf(review).map((decision) => a(Button, {
					onPress: () => openOver(a(Decide, {
						...props,
						decision
					})),
					children: r(decision)
				}, decision))
			})
		]
	});
};
var Decide = ({ review, decision, onDone }) => {
	const reason = useText();
	const decide = async () => {
		const body = {
			...DECISIONS[decision],
			reason: reason.value.trim()
		};
		await call("POST /v1/admin/reviews/{rating_id}/moderate", {
			path: { rating_id: review.rating_id },
			body
		});
		await onDone();
	};
	return a(Deed, {
		title: r(decision),
		what: r("decision_hint"),
		act: r(decision),
		done: r("decided"),
		waits: !reason.value.trim(),
		onDo: decide,
		children: a(Reason, {
			value: reason,
			hint: r("reason_hint")
		})
	});
};
// src/desk/queues/unsettled.tsx
var Unsettled = () => {
	const rows = useRows("unsettled", () => call("GET /v1/admin/payments/unsettled"));
	return a("div", {
		class: "stack",
		children: [a(Compare, { onDone: () => rows.again() }), a(Tabled, {
			label: t$6("unsettled"),
			of: rows,
			empty: {
				icon: "check",
				title: t$6("all_settled"),
				text: t$6("all_settled_more")
			},
			keyOf: ({ payment_id }) => payment_id,
			columns: [
				{
					text: t$6("order"),
					width: "5rem",
					show: ({ order_id: id }) => a("a", {
						href: pageOf(id),
						children: shortOf(id)
					})
				},
				{
					text: t$6("state"),
					width: 1.5,
					show: ({ state }) => say("payment", state)
				},
				{
					text: t$6("since_when"),
					show: ({ created_at: at }) => ago(at)
				},
				{
					text: t$6("amount"),
					number: true,
					show: ({ amount }) => money(amount)
				},
				{
					text: t$6("look"),
					acts: true,
					show: ({ payment_id: id }) => a(Button, {
						onPress: () => openOver(a(PaymentSheet, { id })),
						children: t$6("look")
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
					children: t$6("compare_what")
				}),
				a(Button, {
					onPress: () => compare(true),
					children: t$6("compare")
				}),
				may("support") && typeof value === "object" && value.repaired.length > 0 && a(Button, {
					onPress: () => compare(false),
					children: t$6("repair")
				})
			]
		}), a("div", {
			role: "status",
			children: [typeof value === "string" && a("p", {
				class: "problem",
				children: value
			}), typeof value === "object" && a(Facts, { of: [
				[t$6("checked"), value.checked],
				[t$6("missed"), value.repaired.length],
				...value.differences.map((one) => [`${say("differs", one.kind)} ${one.gateway_ref}`, t$6("differs", {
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
	reviews: {
		page: Reviews,
		count: (of) => of.reported_reviews ?? 0
	},
	messages: {
		page: () => a(Later, { page: "Messages" }),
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
var firstWaiting = (counts) => {
	const part = counts && NAMES.find((name) => QUEUES[name].count(counts) > 0);
	return part ? pages.to("queue", { part }) : pages.to("queues");
};
var EVENTS = [
	"claim.",
	"rating.",
	"fraud.",
	"courier.",
	"restaurant."
];
var useCounts = (isWanted) => {
	const count = async () => {
		if (isWanted) await load();
	};
	y$2(() => void count(), [isWanted]);
	useTold({ types: EVENTS }, count);
};
var QueuesPage = ({ part = "complaints" }) => {
	const open = NAMES.find((name) => name === part);
	if (!open) return a(Lost, { start: pages.to("queues") });
	const { counts } = overview().value ?? {};
	const parts = NAMES.map((name) => ({
		name,
		text: name === "reviews" ? r(name) : t$6(name),
		href: pages.to("queue", { part: name }),
		count: counts && QUEUES[name].count(counts)
	}));
	const { page: Page } = QUEUES[open];
	return a(Parts, {
		label: t$6("queues"),
		parts,
		open,
		children: a(Page, {})
	});
};
// src/desk/main.tsx
var wayOf = ({ name }) => {
	if (name === "order") return "orders";
	if (name === "hours") return "plans";
	if (name === "queue") return "queues";
	if (name === "finance" || name === "run") return "money";
	if (name === "part") return "city";
	return name === "list" || name === "person" || name === "work" ? "people" : name;
};
var titleOf = (place, ways) => {
	if (place.name === "order") return orderTitle(place.values.id);
	if (place.name === "person") return personName(place.values.id);
	if (place.name === "work") return workName(place.values.id);
	if (place.name === "account") return t$6("my_account");
	if (place.name === "cities") return t$7("all");
	if (place.name === "find") return t$6("find");
	return ways.find(({ open }) => open)?.text ?? shared("page_unknown");
};
var backOf = ({ name, values }) => {
	if (name === "order") return { href: pages.to("orders") };
	if (name === "run") return { href: pages.to("finance", { part: "payouts" }) };
	if (name === "person") return { href: pages.to("people") };
	if (name !== "work") return void 0;
	const part = values.id.startsWith("cou_") ? "couriers" : "restaurants";
	return { href: pages.to("list", { part }) };
};
var Content = ({ place }) => {
	switch (place.name) {
		case "now": return a(Now, {});
		case "find": return a(Found, { text: place.query.get("q") ?? "" }, place.query.get("q"));
		case "account": return a("div", {
			class: "own-account stack",
			children: [
				a(Later, { page: "AccountSettings" }),
				a(SupportContact, {}),
				a(LegalLinks, {})
			]
		});
		case "orders": return a(Orders, { query: place.query });
		case "order": return a(OrderPage, { id: place.values.id }, place.values.id);
		case "plans":
		case "hours": return a(Later, {
			page: "PlanTabs",
			open: place.name
		});
		case "queues": return a(QueuesPage, {});
		case "queue": return a(QueuesPage, { part: place.values.part });
		case "people": return a(Later, { page: "PeoplePage" });
		case "list": return a(Later, {
			page: "PeoplePage",
			part: place.values.part
		});
		case "person": return a(Later, {
			page: "Person",
			id: place.values.id
		}, place.values.id);
		case "work": return a(Later, {
			page: "Work",
			id: place.values.id
		}, place.values.id);
		case "money": return a(Later, { page: "MoneyPage" });
		case "finance": return a(Later, {
			page: "MoneyPage",
			part: place.values.part
		});
		case "run": return a(Later, {
			page: "RunPage",
			id: place.values.id
		}, place.values.id);
		case "cities": return hasCities() ? a(Later, { page: "CitiesPage" }) : a(Lost, { start: pages.to("now") });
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
		title: t$6("for_operators"),
		action: button
	});
	if (me.value === void 0) return a(Skeleton, {});
	const actions = a($, { children: [a(Button, {
		kind: "main",
		onPress: learnMe,
		children: shared("try_again")
	}), a(Button, {
		onPress: () => logOut(),
		children: shared("log_out")
	})] });
	return a(Empty, {
		icon: "lock",
		title: t$6("no_role"),
		action: actions,
		children: t$6("ask_for_role", {
			contact: me.value.contact ?? account.value,
			id: shortOf(account.value)
		})
	});
};
var Login = ({ asked }) => a(LoginSheet, {
	asked,
	first: "password"
});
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
	useCounts(isAtWork && place.name !== "now");
	useCourierNames(isAtWork);
	useAttention(isAtWork);
	useOwedCount(isAtWork);
	useTold({ types: ["role."] }, () => readMe().catch(() => void 0));
	y$2(closeOver, [place]);
	const opening = useOpening();
	const open = wayOf(place);
	const { needs = [], counts } = overview().value ?? {};
	const way = (name, icon) => ({
		text: t$6(name),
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
			href: firstWaiting(counts),
			count: waiting(counts)
		},
		way("people", "people"),
		{
			...way("money", "chart"),
			count: owedCount.value
		},
		{
			...way("city", "city"),
			...opening
		}
	];
	return a(Frame, {
		title: titleOf(place, ways),
		app: city().value?.name ?? t$6("app"),
		ways: isAtWork ? ways : [],
		menu: "side",
		back: isAtWork ? backOf(place) : void 0,
		full: place.name === "now",
		tools: isAtWork ? a($, { children: [
			a(FindField, { text: place.query.get("q") ?? "" }),
			a(CitySwitch, { href: pages.to("cities") }),
			a(ButtonLink, {
				icon: "person",
				label: t$6("my_account"),
				href: pages.to("account")
			})
		] }) : a(CitySwitch, {}),
		login: Login,
		over: over.value,
		children: isAtWork ? a(Content, { place }) : a(Door, {})
	});
};
var onStart = () => {
	forgetPeople();
	startPush("desk", "/desk/", pages.go);
};
startApp({
	name: "desk",
	path: "/desk/",
	page: Page,
	onStart
});
export { $, A$1 as A, AccountForm, AnyOf, Badge, Button, ButtonLink, CallError, Cards, Choose, CitySwitch, Decide$1 as Decide, Deed, Empty, Facts, Field, Icon, LANGUAGES, Later, LegalLinks, Listed, Loaded, Lost, MapView, NumberField, OneOf, OrdersOf, PERIODS, Parts, PersonContact, PushCard, Reason, Receipt, Row, Rows$1 as Rows, SIGNS, SILENT_MS, Sheet, ShowContact, Shown, Skeleton, Submit, Switch, Table, Tabled, Until, _$1 as _, a, account, addressOf$1 as addressOf, ago, answer, askForCode, beginningOf, calendar, call, callIn, changePassword, checklist, chooseLanguage, cities, city, cityName, closeOver, contentOf, count$1 as count, countOwed, countdown, courierName, couriers, date, day, dayOf, daysBefore, daysOf, distance, drawKey, endOf, explain, faultOfDay, guest, hasCities, healthOf, inCity, inCurrency, instantsOf, isDay, isHomeSilent, isIn, isLoggedIn, isLoginRefused, isOptional, isRefused, j, j$2 as j$1, knownRestaurants, language, lastDayOf, learnHome, lengthOf, like, list, load, localOf, logInAgain, logOut, may, mayJudge, metresBetween, minutes, momentOf, money, nameOf$2 as nameOf, now, numberIn, openOver, openingPage, otherCity, owedCount, pageOf, pages, percent, placeOf$1 as placeOf, plusDays, problem, readApplications, readChecklist, readCouriers, readMe, readOwed, readUser, restaurant, restaurants, said, say, sayWith, sendAgain, sendCode, shared, shortOf, showInvalidField, spacedPhone, speakLoaded, spotOf, t$4 as t, t$5 as t$1, t$6 as t$2, taxRate, time, timeZone, toast, today, typedOf, unitOf, untilAnswered, useChannels, useComputed, useContent, useNow, usePeople, useRestaurants, useRows, useSignal, useText, useTold, user, userHasPassword, whyNoCode, y$1 as y, y$2 as y$1 };
