// node_modules/preact/dist/preact.mjs
var n$1;
var t$13;
var r$2;
var i$2;
var f$3;
var u$2;
var o$3;
var e$2;
var l$2;
var c$2;
var a$4;
var s$1;
var h$3 = Symbol.for("pv");
var p$2 = {};
var y$3 = [];
var v$3 = /^m(i|n|o|s|text|space)$/;
var w$3 = Array.isArray;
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
		__v: o || ++t$13,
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
	for (w$3(t) || (t = [t]), l = H(r, t, b, l, g = t.length), s = 0; s < g; s++) null != (v = r.__k[s]) && (h = ~v.__i && b[v.__i] || p$2, v.__i = s, k = N(n, v, h, f, u, o, e, l, c, a), d = v.__e, (h.ref != v.ref || 8 & h.__u) && (h.ref && E(h.ref, null, v, h), v.ref && a.push(v.ref, v.__c || d, v)), _ = _ || d, !(4 & v.__u) || v.__v && l && l == h.__e && "function" == typeof v.type ? "function" == typeof v.type && void 0 !== k ? l = k : d && (l = d.nextSibling) : l = I(v, l, n, !h.__v), h.__ && (h.__ = h.__e = null), v.__u &= -21);
	return r.__e = _, l;
}
function H(n, t, r, i, f) {
	var u, o, e, l, c, a, s, p, y, v = r.length, d = v, _ = 0, g = 0, k = n.__k = Array(f);
	for (u = 0; u < f; u++) null != (o = t[u]) && "boolean" != typeof o && "function" != typeof o ? ("object" != typeof o || o.constructor === String ? o = k[u] = m$3(null, o) : w$3(o) ? o = k[u] = m$3($, { children: o }) : o.constructor === h$3 && o.__b ? o = k[u] = m$3(o.type, o.props, o.key, o.ref, o.__v) : k[u] = o, l = u + _, o.__ = n, o.__b = n.__b + 1, e = null, ~(c = o.__i = A$2(o, r, l, d)) && (d--, (e = r[c]) && (e.__u |= 2)), e && e.__v ? (o.__u |= 16, c == l - 1 ? _-- : c == l + 1 ? _++ : c != l && (c > l ? _-- : _++, g = 1)) : (~c || (f > v ? _-- : f < v && _++), "function" != typeof o.type && (o.__u |= 4))) : k[u] = null;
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
	else if ("o" == t[0] && "n" == t[1]) "function" != typeof r && (r = null), (n.__e || (n.__e = {}))[t] = r, r && "function" == typeof i || (o = a$4[t] || (a$4[t] = T$1(t)), (n.__a || (n.__a = {}))[t] = c$2, u = t != (t = t.replace(l$2, "$1")), (t = t.slice(2))[0] < "a" && (t = t.toLowerCase()), r ? n.addEventListener(t, o, u) : n.removeEventListener(t, o, u));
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
		h ? (l || y && (h.__html == y.__html || h.__html == t.innerHTML) || (t.innerHTML = h.__html), r.__k = []) : (y && (t.textContent = ""), ("foreignObject" == x || "http://www.w3.org/1998/Math/MathML" == u && v$3.test(x)) && (u = "http://www.w3.org/1999/xhtml"), L(a, w, r, i, f, u, o, e, o ? o[0] : i.__k && S$1(i, 0), l, c), o && o.some(g$3)), l && "textarea" != x || (s = "value", "progress" == x && null == k ? t.removeAttribute(s) : null == k || k === t[s] && ("progress" != x || k) || P$1(t, s, k, M[s], u), s = "checked", null != b && b != t[s] && P$1(t, s, b, M[s], u));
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
} }, t$13 = 0, r$2 = function(n) {
	return null != n && n.constructor === h$3;
}, x$2.prototype.setState = function(n, t) {
	var r = this.__s;
	r && r != this.state || (r = this.__s = _$2({}, this.state)), "function" == typeof n && (n = n(_$2({}, r), this.props)), n && (_$2(r, n), this.__v && (t && this.__k.push(t), C$1(this)));
}, x$2.prototype.forceUpdate = function(n) {
	this.__v && (this.__g |= 4, n && this.__h.push(n), C$1(this));
}, x$2.prototype.render = $, i$2 = [], u$2 = 0, o$3 = function(n, t) {
	return n.__v.__b - t.__v.__b;
}, e$2 = Symbol(), l$2 = /(PointerCapture)$|Capture$/i, c$2 = 0, a$4 = {}, s$1 = 0;
// node_modules/preact/hooks/dist/hooks.mjs
var t$12;
var r$1;
var u$1;
var o$2 = Object.is;
var i$1 = 0;
var f$2 = [];
var c$1 = [];
var e$1 = n$1;
var a$3 = e$1.__r;
var v$2 = e$1.diffed;
var l$1 = e$1.__c;
var h$2 = e$1.unmount;
function m$2(n) {
	var u = t$12++;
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
	a$3 && a$3(n);
	var u = n.__c, o = u.__H;
	o && (r$1 == u ? u.__h = [] : (o.__h.some(z), o.__h.some(B)), o.__h = [], o.__.some(function(n) {
		n.__N && (n.__ = n.__N), n.u = n.__N = void 0;
	})), r$1 = u, t$12 = 0;
}, e$1.diffed = function(n) {
	v$2 && v$2(n);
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
function t$11() {
	if (!(v$1 > 1)) {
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
				if (!(8 & r.f) && w$2(r)) try {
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
		v$1--;
		if (t) throw i;
	} else v$1--;
}
function r(i) {
	if (v$1 > 0) return i();
	u = ++e;
	v$1++;
	try {
		return i();
	} finally {
		t$11();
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
var v$1 = 0;
var s = 0;
var e = 0;
var u = 0;
var c = void 0;
var a$2 = 0;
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
				if (0 !== v$1 && 0 === s) {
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
			a$2++;
			v$1++;
			try {
				for (var r = this.t; void 0 !== r; r = r.x) r.t.N();
			} finally {
				t$11();
			}
		}
	}
});
function y$1(i, t) {
	return new l(i, t);
}
function w$2(i) {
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
	this.g = a$2 - 1;
	this.f = 4;
}
j.prototype = new l();
j.prototype.h = function() {
	this.f &= -3;
	if (1 & this.f) return !1;
	if (32 == (36 & this.f)) return !0;
	this.f &= -5;
	if (this.g === a$2) return !0;
	this.g = a$2;
	this.f |= 1;
	if (this.i > 0 && !w$2(this)) {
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
		v$1++;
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
			t$11();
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
		t$11();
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
	v$1++;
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
function w$1(i) {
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
w$1.displayName = "ReactiveTextNode";
Object.defineProperties(l.prototype, {
	constructor: {
		configurable: !0,
		value: k$2($, null).constructor
	},
	type: {
		configurable: !0,
		value: w$1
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
var openCity$1 = y$1();
var hasCities = () => cities.value.length > 1;
var findCity = (name) => cities.value.find(({ slug, number }) => slug === name || `${number}` === `${name}`);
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
var opened$1 = new Map();
var open = (name) => new Promise((resolve, reject) => {
	const request = indexedDB.open(name, 1);
	request.onupgradeneeded = () => {
		for (const shelf of SHELVES) request.result.createObjectStore(shelf);
	};
	request.onerror = () => reject(request.error);
	request.onsuccess = () => {
		request.result.onversionchange = () => request.result.close();
		request.result.onclose = () => opened$1.delete(name);
		resolve(request.result);
	};
});
var database = (city) => {
	const name = `fd-${appIn(city)}`;
	const database = opened$1.get(name) ?? open(name);
	opened$1.set(name, database);
	database.catch(() => opened$1.delete(name));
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
var PAUSE_LONGEST_MS$2 = 1e3;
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
var here$1 = typeof location === "undefined" ? [] : [location.origin];
var nodes = [...new Set([...here$1, ...small.read("nodes") ?? []])];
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
	nodes = [...new Set([...here$1, ...urls.map((url) => url.replace(/\/$/, ""))])];
	preferred = Math.max(0, nodes.indexOf(before ?? ""));
	city$1 = slug ?? city$1;
	small.write("nodes", urls);
};
var speakFor = (who) => {
	identity = who;
};
var addressOf$1 = (path) => (nodes[preferred] ?? "") + inCity(path);
var call = async (route, ...options) => (await ask$1(route, options)).value;
var answer = async (route, ...options) => await ask$1(route, options);
var ask$1 = async (route, options) => {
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
	const onSilent = () => sent.city ?? missed$1();
	const how = {
		ask,
		isWanted,
		silent_ms,
		onSilent,
		until: until - 500
	};
	let tainted = false;
	for (let pause = 20;; pause = Math.min(pause * 2, PAUSE_LONGEST_MS$2)) {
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
		if (!sent.city) missed$1();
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
	if (slug && (node === here$1[0] || hasCities())) headers["Fd-City"] = slug;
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
var NAME$5 = "code";
var KEEP_MS$1 = 9e5;
var awaited = y$1();
var awaitedCode = awaited;
var recallCode = () => {
	const kept = small.read(NAME$5);
	if (kept && kept.sent_at > now() - KEEP_MS$1) awaited.value = kept;
	else forgetCode();
	return awaited.peek() !== void 0;
};
var forgetCode = () => {
	awaited.value = void 0;
	small.forget(NAME$5);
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
	small.write(NAME$5, awaited.value);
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
	if (held && held.ends_at - now() < SOON_MS) await atMost(city ? OTHER_CITY_MS : REFRESH_MS, refresh$2(held, city));
	return headerOf(loginIn(city));
};
var refresh$2 = (old, city) => alone(keptAs("refresh", city), async () => {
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
var turns$1 = new Map();
var alone = (name, act) => {
	const locks = typeof navigator === "undefined" ? void 0 : navigator.locks;
	if (locks) return locks.request(name, act);
	const result = Promise.resolve(turns$1.get(name)).then(act, act);
	turns$1.set(name, result);
	return result;
};
// src/core/login/session.ts
var person = y$1();
var asked = y$1();
var personal = ["me", "last"];
var clearers = new Set();
var account = O(() => login.value?.account_id);
var me = O(() => person.value?.account_id === account.value ? person.value : void 0);
var owner = O(() => account.value ?? person.value?.account_id);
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
	if (held && await refresh$2(held, city)) return true;
	if (city) return false;
	const before = held?.account_id ?? small.read("last");
	return await askLogin("ended") && account.peek() === before;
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
		forgetCode();
	});
	return asking$1;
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
var count$1 = (value, digits = 0) => once((tag) => new Intl.NumberFormat(tag, { maximumFractionDigits: digits }), "count", `${digits}`).format(value);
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
var RETRY_MS$1 = 2e3;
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
	} else setTimeout(load, RETRY_MS$1, script, wanted, done, attempt + 1);
};
var loadTexts = async (script) => {
	if (!script.startsWith("courier")) return;
	const follow = (done) => x(() => void load(script, language.value, done));
	if (!scripts.has(script)) scripts.set(script, new Promise(follow));
	await scripts.get(script);
};
// src/core/texts/courier/index.ts
var t$10 = speakLoaded("courier");
// src/core/texts/payouts/index.ts
var t$9 = speakLoaded("payouts");
// src/core/texts/shared/index.ts
var shared = speakLoaded("shared");
// src/core/texts/tracker/index.ts
var t$8 = speakLoaded("tracker");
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
			this.#tiles.set(key, read$4(await this.#source.load(level, x, y) ?? {}));
			const [oldest] = this.#tiles.keys();
			if (this.#tiles.size > MOST_TILES && oldest) this.#tiles.delete(oldest);
		} catch {
			this.#tiles.delete(key);
		}
		for (const onTile of this.#listeners) onTile();
	}
};
var read$4 = ({ l: labels = [], ...paths }) => {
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
var link$1 = (rel) => document.querySelector(`link[rel=${rel}]`);
var applyBrand = ({ company, slug }) => {
	if (!company) return;
	const { style } = document.documentElement;
	for (const name of coloured) style.removeProperty(name);
	const palette = company.colour ? paletteOf(company.colour) : {};
	coloured = Object.keys(palette);
	for (const name of coloured) style.setProperty(name, `light-dark(${palette[name]})`);
	const logo = company.logo?.urls[0]?.url;
	if (logo) for (const rel of ["icon", "apple-touch-icon"]) {
		link$1(rel)?.removeAttribute("type");
		link$1(rel)?.setAttribute("href", addressOf$1(logo));
	}
	const manifest = link$1("manifest");
	manifest?.setAttribute("href", `${manifest.getAttribute("href")?.split("?")[0]}?city=${slug}`);
};
// src/screens/city.ts
var known$1 = new Content("city");
var city = () => known$1;
var read$3 = () => answer("GET /v1/city");
var loadCity = () => city().load(read$3);
var followCity = () => {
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
	return city().loadUntilAnswered(read$3);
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
// src/core/texts/cities/index.ts
var t$7 = speakLoaded("cities");
// node_modules/preact/jsx-runtime/dist/jsxRuntime.mjs
var f = Symbol.for("pv");
var o = 0;
function a$1(t, e, n, u, a, i) {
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
var Icon = ({ name, filled }) => a$1("svg", {
	class: filled ? "icon filled" : "icon",
	viewBox: "0 0 24 24",
	"aria-hidden": "true",
	children: a$1("path", { d: LINES[name] })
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
	return a$1("button", {
		type: "button",
		class: classOf(props),
		disabled: props.disabled,
		"aria-disabled": isBusy.value || void 0,
		"aria-pressed": props.pressed,
		"aria-label": props.label,
		onClick: press,
		children: [isBusy.value ? a$1(Busy, {}) : props.icon && a$1(Icon, { name: props.icon }), props.children]
	});
};
var Busy = () => a$1("span", {
	class: "busy",
	role: "status",
	children: a$1("span", {
		class: "heard",
		children: shared("sending")
	})
});
var Submit = (props) => a$1("button", {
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
	children: [props.busy ? a$1(Busy, {}) : props.icon && a$1(Icon, { name: props.icon }), props.children]
});
var ButtonLink = (props) => a$1("a", {
	class: classOf(props),
	href: props.href,
	"aria-label": props.label,
	children: [props.icon && a$1(Icon, { name: props.icon }), props.children]
});
// src/ui/badge.tsx
var Badge = ({ kind = "plain", icon, children }) => a$1("span", {
	class: `badge ${kind}`,
	children: [icon && a$1(Icon, { name: icon }), children]
});
var Count = ({ value }) => a$1("span", {
	class: "count number",
	children: count$1(value)
});
// src/ui/layout/connection-bar.tsx
var ConnectionBar = ({ state, detail }) => a$1("div", {
	class: "connection",
	role: "status",
	children: state !== "on" && a$1("p", {
		class: state,
		children: [
			state === "off" ? a$1(Icon, { name: "wifi_off" }) : a$1("span", { class: "busy" }),
			shared(state === "off" ? "offline" : "connecting"),
			detail && a$1("span", {
				class: "soft",
				children: detail
			})
		]
	})
});
// src/ui/layout/toast.tsx
var SHOWN_MS$1 = 5e3;
var WITH_ACTION_MS = 1e4;
var SIGNS$1 = {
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
	return a$1($, { children: [a$1("div", {
		ref: box,
		class: "toasts",
		popover: "manual",
		role: "status",
		"aria-live": "off",
		children: shown$1.value.map(({ id, text, kind, action }) => a$1("p", {
			class: kind ? `toast ${kind}` : "toast",
			children: [
				kind && a$1(Icon, { name: SIGNS$1[kind] }),
				a$1("span", {
					class: "grow",
					children: text
				}),
				action && a$1("button", {
					type: "button",
					onClick: () => {
						remove(id);
						action.onPress();
					},
					children: action.text
				})
			]
		}, id))
	}), a$1("p", {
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
	return a$1("div", {
		class: `shell menu-${menu === "step" ? "side menu-step" : menu}${full ? " full" : ""}`,
		children: [
			a$1("a", {
				class: "skip",
				href: "#content",
				children: shared("to_content")
			}),
			a$1("div", {
				class: "top",
				children: [a$1(ConnectionBar, {
					state: props.connection,
					detail: props.connectionDetail
				}), a$1("header", {
					class: "side",
					children: [
						back && a$1("a", {
							class: "back",
							href: back.href,
							"aria-label": shared("back"),
							children: a$1(Icon, { name: "back" })
						}),
						a$1("h1", {
							ref: heading,
							tabIndex: -1,
							class: head ? "heard" : "grow",
							children: title
						}),
						head && a$1("div", {
							class: "grow",
							children: head
						}),
						tools
					]
				})]
			}),
			menu !== "none" && ways.length > 0 && a$1("nav", {
				"aria-label": shared("main_menu"),
				children: [(menu === "side" || menu === "step") && a$1("b", {
					class: "name",
					children: app
				}), ways.map(({ text, href, icon, open, count }) => a$1("a", {
					href,
					"aria-current": open ? "page" : void 0,
					children: [a$1("span", {
						class: "sign",
						children: [a$1(Icon, { name: icon }), count ? a$1(Count, { value: count }) : null]
					}), text]
				}, href))]
			}),
			a$1("main", {
				id: "content",
				children: props.children
			}),
			a$1(Toasts, {}),
			props.over
		]
	});
};
// src/ui/row.tsx
var Rows = ({ children, apart }) => a$1("ul", {
	class: apart ? "rows apart" : "rows card",
	children
});
var Row$1 = ({ title, detail, picture, end, href, onPress, pale }) => {
	const inside = a$1($, { children: [
		picture,
		a$1("span", {
			class: "grow",
			children: [a$1("span", {
				class: "title",
				children: title
			}), detail && a$1("span", {
				class: "soft detail",
				children: detail
			})]
		}),
		end,
		(href ?? onPress) && !end ? a$1(Icon, { name: "next" }) : null
	] });
	const look = pale ? "row pale" : "row";
	return a$1("li", { children: href !== void 0 ? a$1("a", {
		class: look,
		href,
		children: inside
	}) : onPress ? a$1("button", {
		type: "button",
		class: look,
		onClick: onPress,
		children: inside
	}) : a$1("div", {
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
var visit$1 = (address, how) => {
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
		visit$1(inCity(location.pathname + location.search) + location.hash, "replace");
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
	return a$1(Shell, {
		title: t$7("choose"),
		app: t$7("choose"),
		menu: "none",
		connection: "on",
		...back,
		children: a$1("div", {
			class: "city-list stack",
			children: [
				Boolean(linkedCity(location.href)) && a$1("p", {
					role: "alert",
					children: t$7("unknown")
				}),
				a$1(Button, {
					icon: "map",
					onPress: locate,
					children: t$7("locate")
				}),
				isLost.value && a$1("p", {
					role: "alert",
					children: t$7("not_located")
				}),
				a$1(Rows, { children: cities.value.toSorted((a, b) => a.name.localeCompare(b.name)).map((city) => a$1(Row$1, {
					picture: a$1(Icon, { name: "city" }),
					title: a$1("bdi", { children: city.name }),
					href: addressIn(city)
				}, city.slug)) })
			]
		})
	});
};
var CitySwitch = ({ href = startIn() }) => {
	const city = openCity$1.value?.name;
	return hasCities() && city ? a$1("div", {
		class: "city-switch",
		children: a$1(ButtonLink, {
			icon: "city",
			href,
			label: t$7("change", { city }),
			children: [a$1("bdi", { children: city }), a$1(Icon, { name: "down" })]
		})
	}) : null;
};
// src/ui/empty.tsx
var Empty = ({ icon, title, children, action }) => a$1("div", {
	class: "empty",
	children: [
		a$1("span", {
			class: "sign",
			children: a$1(Icon, { name: icon })
		}),
		a$1("h2", { children: title }),
		children && a$1("p", {
			class: "soft",
			children
		}),
		action
	]
});
// src/screens/lost.tsx
var Lost = ({ start }) => a$1(Empty, {
	icon: "map",
	title: shared("page_unknown"),
	action: a$1(ButtonLink, {
		href: start,
		children: shared("to_start")
	})
});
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
		if (isLoginRefused(error)) await atMost(OTHER_CITY_MS, refresh$2(held, from));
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
var link = async (body) => adopt(await call("POST /v1/me/link", {
	body,
	loginOf: guest.value?.city
}));
// src/screens/version.ts
var LOOK_MS$2 = 36e5;
var SETTLE_MS$1 = 3e5;
var waiting = y$1();
O(() => waiting.value !== void 0);
var changeOver = (worker) => {
	if (!worker || Math.abs(Date.now() - (small.read("changed") ?? 0)) < SETTLE_MS$1) return;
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
	setInterval(() => registration.update().catch(() => void 0), LOOK_MS$2);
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
var LOOK_MS$1 = 5e3;
var isRecent = () => "any" in AbortSignal && "popover" in document.body && CSS.supports("color:light-dark(red,red)");
var startApp = async ({ name, path, touch, page: Page, onStart }) => {
	nameDevice(name);
	if (touch) document.documentElement.dataset.touch = touch;
	findLanguage();
	const root = document.getElementById("app");
	if (!root) throw new Error("index.html has no <div id=\"app\">");
	const texts = loadTexts(name);
	if (!isRecent()) return texts.then(() => J(a$1("p", {
		class: "card",
		children: shared("too_old")
	}), root));
	if (!await enterCity()) return texts.then(() => J(a$1(CityList, {}), root));
	startSession();
	if (account.peek() && !me.peek()) learnMe();
	if (name !== "customer" && guest.peek()) needLogin();
	followCity();
	onStart();
	window.addEventListener("pageshow", ({ persisted }) => persisted && hasCities() && location.reload());
	texts.then(() => J(a$1(Page, {}), root));
	setInterval(() => {
		if (connection.value !== "on" && !document.hidden) loadCity();
	}, LOOK_MS$1);
	document.addEventListener("visibilitychange", () => document.hidden || loadCity());
	const later = () => {
		forgetOldContent();
		keepApp(path).catch(() => void 0);
	};
	if (document.readyState === "complete") later();
	else window.addEventListener("load", later, { once: true });
};
// src/ui/skeleton.tsx
var Skeleton = ({ rows = 4, plain }) => a$1("div", {
	class: "skeleton",
	role: "status",
	children: [a$1("span", {
		class: "heard",
		children: shared("loading")
	}), Array.from({ length: rows }, (_, row) => a$1("div", { class: plain ? "grey text" : "grey entry" }, row))]
});
// src/core/texts/problems/index.ts
var problem$1 = speakLoaded("problems");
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
	noteForSupport(problem);
	const fields = (problem.errors ?? []).map(({ pointer }) => [pointer, fieldText(pointer)]);
	return {
		text: textOf$1(problem),
		fields: Object.fromEntries(fields)
	};
};
var textOf$1 = (problem) => {
	const code = SAME[problem.code] ?? problem.code;
	const text = WITH_VALUES[code]?.(problem) ?? problem$1.find(code);
	if (text) return text;
	if (problem.status === 404) return problem$1("gone");
	return problem.detail ?? problem.title;
};
var fieldText = (pointer) => {
	const last = FIELDS.find((name) => pointer.replace("support_", "").endsWith(`/${name}`));
	return last ? problem$1(`field_${last}`) : problem$1("field");
};
// src/core/device/awake.ts
var OCCASIONS = [
	"visibilitychange",
	"pointerup",
	"click",
	"keyup"
];
var refused$1 = y$1(false);
var isLockRefused = refused$1;
var canStayAwake = () => {
	const { wakeLock, standalone, userAgent } = navigator;
	const [, major, minor] = /OS (\d+)_(\d+)[_\d]* like Mac/.exec(userAgent) ?? [];
	return wakeLock !== void 0 && !(standalone && Number(major) * 100 + Number(minor) < 1804);
};
var stayAwake = (signal) => {
	if (!canStayAwake()) return;
	let held;
	const hold = async () => {
		if (held || document.hidden) return;
		const lock = await navigator.wakeLock.request("screen").catch(() => void 0);
		if (held || signal.aborted) return lock?.release();
		held = lock;
		refused$1.value = !lock;
		lock?.addEventListener("release", () => {
			held = void 0;
			refused$1.value = !(signal.aborted || document.hidden);
		});
	};
	for (const kind of OCCASIONS) document.addEventListener(kind, hold, { signal });
	signal.addEventListener("abort", () => {
		refused$1.value = false;
		held?.release();
	});
	hold();
};
// src/ui/loaded.tsx
var FRESH_MS$1 = 6e4;
var Loaded = ({ value, at, problem, onRetry, waiting, children }) => {
	const retry = a$1(Button, {
		onPress: onRetry,
		children: shared("try_again")
	});
	if (value === void 0 || lacksRegion.value) {
		if (!problem) return a$1($, { children: waiting ?? a$1(Skeleton, {}) });
		return a$1(Empty, {
			icon: "alert",
			title: problem,
			action: retry
		});
	}
	return a$1($, { children: [problem !== void 0 && at !== void 0 && now() - at > FRESH_MS$1 && a$1("p", {
		class: "aged",
		role: "status",
		children: [a$1("span", {
			class: "grow",
			children: shared("as_of", { ago: ago(at) })
		}), retry]
	}), children(value)] });
};
// src/screens/shown.tsx
var Shown = ({ name, read, waiting, children }) => {
	const content = useContent(name, read);
	const { value, at, error } = content;
	return a$1(Loaded, {
		value,
		at,
		problem: error === void 0 ? void 0 : explain(error).text,
		onRetry: () => content.load(read),
		waiting,
		children
	});
};
// src/ui/forms/pin-pad.tsx
var KEYS$1 = [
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
	return a$1("div", {
		class: "pin-pad",
		role: "group",
		"aria-label": label,
		children: [
			a$1("p", {
				class: problem ? "digits wrong" : "digits",
				"aria-live": "polite",
				children: [a$1("span", {
					class: "heard",
					children: shared("digits_entered", {
						count: value.length,
						length
					})
				}), Array.from({ length }, (_, at) => a$1("span", {
					class: "number",
					"aria-hidden": "true",
					children: value[at] ?? ""
				}, at))]
			}),
			problem && a$1("p", {
				class: "problem",
				role: "alert",
				children: [a$1(Icon, { name: "alert" }), problem]
			}),
			a$1("div", {
				class: "keys",
				children: KEYS$1.map((key) => key === "" ? a$1("span", {}, "none") : a$1("button", {
					type: "button",
					class: "number",
					"aria-label": key === "delete" ? shared("delete_digit") : void 0,
					onClick: () => press(key),
					children: key === "delete" ? a$1(Icon, { name: "erase" }) : key
				}, key))
			})
		]
	});
};
// src/ui/layout/sheet-end.ts
var SheetEnd = Q(null);
// src/ui/layout/sheet.tsx
var FIELD = "textarea, input:not([type=radio], [type=checkbox], [type=file], [type=date])";
var Sheet = ({ title, onClose, children, foot, head, aside }) => {
	const dialog = _$1(null);
	const id = j$1();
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
	return a$1("dialog", {
		ref: dialog,
		class: aside ? "sheet aside" : "sheet",
		"aria-labelledby": id,
		onClick: closeOutside,
		onCancel: (event) => {
			if (event.target !== dialog.current) return;
			event.preventDefault();
			onClose();
		},
		children: a$1("div", {
			class: "inside",
			children: [
				head,
				a$1("header", {
					class: "side",
					children: [a$1("h2", {
						id,
						class: "grow",
						tabIndex: -1,
						children: title
					}), a$1("button", {
						type: "button",
						class: "shut",
						"aria-label": shared("close"),
						onClick: onClose,
						children: a$1(Icon, { name: "close" })
					})]
				}),
				a$1("div", {
					class: "body stack",
					children: [children, end]
				}),
				foot && a$1("footer", {
					class: "side",
					children: foot
				})
			]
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
var KEYS = {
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
	return a$1("section", {
		class: still ? "map still" : "map",
		"aria-label": label,
		children: [
			a$1("div", {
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
				children: [around && a$1("svg", {
					class: "areas",
					"aria-hidden": "true",
					children: a$1("g", {
						ref: cover,
						children: areas.map(({ name, corners, chosen }) => a$1("polygon", {
							points: pointsOf(corners, around),
							class: chosen ? "chosen" : void 0
						}, name))
					})
				}), pins.map((pin) => a$1(PinSign, {
					...pin,
					placeAt
				}, pin.name))]
			}),
			a$1("p", {
				class: "scale number",
				"aria-hidden": "true",
				style: { width: `${scale.value.width}px` },
				children: distance(scale.value.metres)
			}),
			own && a$1("p", {
				class: "credit",
				children: own.attribution
			}),
			!still && a$1("div", {
				class: "zoom",
				children: [a$1("button", {
					type: "button",
					"aria-label": shared("zoom_in"),
					onClick: zoom(1),
					children: a$1(Icon, { name: "add" })
				}), a$1("button", {
					type: "button",
					"aria-label": shared("zoom_out"),
					onClick: zoom(-1),
					children: a$1(Icon, { name: "less" })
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
	const sign = mark ?? (icon && !kind.startsWith("dot") ? a$1(Icon, { name: icon }) : null);
	return a$1("div", {
		class: "pin",
		children: onPress || onMove ? a$1("button", {
			type: "button",
			class: `sign ${kind}`,
			"aria-label": label,
			title: label,
			tabIndex: inList ? -1 : void 0,
			onClick: onPress,
			...moves(pin),
			children: sign
		}) : a$1("span", {
			class: `sign ${kind}`,
			role: "img",
			"aria-label": label,
			children: sign
		})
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
// src/courier/route/guidance.ts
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
// src/courier/route/voice.ts
var NAME$4 = "voice";
var isOn = y$1(false);
var canSpeak = () => "speechSynthesis" in globalThis;
var isSpeaking = isOn;
var startVoice = () => {
	isOn.value = canSpeak() && small.read(NAME$4) === true;
};
var chooseVoice = (on) => {
	small.write(NAME$4, on);
	if (!on) speechSynthesis.cancel();
	isOn.value = on;
};
var speak$1 = (text) => {
	if (!isOn.peek()) return;
	if (speechSynthesis.pending) speechSynthesis.cancel();
	const sentence = new SpeechSynthesisUtterance(text);
	sentence.lang = language.peek();
	speechSynthesis.speak(sentence);
};
// src/courier/route/route-view.tsx
var WayMap = ({ label, stops, here, line = [] }) => {
	const pins = stopPins(stops);
	if (here) pins.push({
		name: "me",
		at: here,
		label: t$10("you_are_here"),
		icon: "bike",
		kind: "warm"
	});
	return a$1(MapView, {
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
var visitText = ({ kind, number }) => t$10(`visit_${kind}`, { number });
var RouteMap = ({ label, task: { guide, here } }) => {
	return a$1(WayMap, {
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
	return a$1("svg", {
		class: turn.type !== "roundabout" && turn.modifier?.endsWith("left") ? "icon mirrored" : "icon",
		viewBox: "0 0 24 24",
		"aria-hidden": "true",
		children: a$1("path", { d: arrowOf(turn) })
	});
};
var NextTurn = ({ task: { guide, here } }) => {
	const progress = guide?.progress;
	if (!progress?.turn) return here ? a$1("p", {
		class: "soft small",
		children: t$10("straight_line")
	}) : null;
	const { turn, isOff } = progress;
	return a$1("section", {
		class: isOff ? "next-turn off" : "next-turn",
		"aria-label": t$10("next_turn"),
		children: [
			!isOff && a$1(Arrow, { turn }),
			a$1("p", {
				class: "grow",
				children: [!isOff && a$1("b", {
					class: "number",
					children: distance(metresToTurn(progress))
				}), a$1("span", {
					"aria-live": isSpeaking.value ? "off" : "polite",
					children: isOff ? t$10("off_route") : a$1("bdi", { children: turn.instruction })
				})]
			}),
			canSpeak() && a$1(Button, {
				icon: "sound",
				label: t$10("speak_turns"),
				pressed: isSpeaking.value,
				onPress: () => chooseVoice(!isSpeaking.value)
			})
		]
	});
};
var LaterStops = ({ task: { guide, delivery } }) => {
	const [, ...later] = guide?.visits ?? [];
	if (later.every(({ order_id }) => order_id === delivery.order_id)) return null;
	return a$1("ol", {
		class: "later-stops",
		"aria-label": t$10("later_stops"),
		start: 2,
		children: later.map((visit, at) => a$1("li", {
			class: "side",
			children: [
				a$1("b", {
					class: "mark number",
					children: at + 2
				}),
				a$1("span", {
					class: "grow",
					children: [
						a$1("b", { children: visitText(visit) }),
						" ",
						a$1("bdi", {
							class: "soft",
							children: visit.label
						})
					]
				}),
				visit.at && a$1("span", {
					class: "number",
					children: time(visit.at)
				})
			]
		}, `${visit.key} ${visit.kind}`))
	});
};
// src/courier/delivery/next-step.tsx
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
	return a$1("button", {
		type: "button",
		class: "button main large wide",
		disabled,
		"aria-disabled": !isSettled.value || isBusy.value || void 0,
		onClick: press,
		children: [isBusy.value ? a$1("span", { class: "busy" }) : icon && a$1(Icon, { name: icon }), text]
	});
};
// src/core/texts/courier-waiting/index.ts
var w = speakLoaded("courier-waiting");
// src/core/phone.ts
var NUMBER = /^\+([17]|2[07]|3[0-469]|4[013-9]|5[1-8]|6[0-6]|8[1246]|9[0-58]|\d{3})(\d+)$/;
var spacedPhone = (text) => text.replace(NUMBER, (_, country, rest) => `+${country} ${rest.replace(/\d{3}(?=\d\d)/g, "$& ")}`);
// src/core/texts/company/index.ts
var t$6 = speakLoaded("company");
// src/screens/company.tsx
var company = () => city().value?.company;
var hasSupport = () => Boolean(company()?.support_phone || company()?.support_email);
var SupportContact = () => {
	if (!hasSupport()) return null;
	const { support_phone: phone, support_email: mail } = company() ?? {};
	return a$1("p", {
		class: "company-links support-contact",
		children: [
			a$1("b", { children: t$6("support") }),
			phone && a$1("a", {
				href: `tel:${phone}`,
				children: [a$1(Icon, { name: "phone" }), a$1("bdi", { children: spacedPhone(phone) })]
			}),
			mail && a$1("a", {
				href: `mailto:${mail.split("@").map(encodeURIComponent).join("@")}`,
				children: [a$1(Icon, { name: "note" }), mail]
			})
		]
	});
};
var SupportAfterError = () => {
	if (!(needsSupport.value && hasSupport())) return null;
	const close = () => {
		needsSupport.value = false;
	};
	return a$1("div", {
		class: "support-after-error side",
		role: "status",
		children: [a$1(SupportContact, {}), a$1(Button, {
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
	return a$1("a", {
		href: pathOf("GET /legal/{page}", { page }, query),
		target: "_blank",
		rel: "noopener",
		children: t$6(page)
	});
};
var LegalLinks = () => {
	const pages = company()?.legal ?? [];
	if (pages.length === 0) return null;
	return a$1("p", {
		class: "company-links small",
		children: pages.map((page) => a$1(LegalLink, { page }, page))
	});
};
var LegalConsent = () => {
	const pages = ["terms", "privacy"].filter((it) => company()?.legal.includes(it));
	if (pages.length === 0) return null;
	return a$1("p", {
		class: "soft small",
		children: pages.map((page) => [t$6.parts(`consent_${page}`, { link: a$1(LegalLink, { page }) }), " "])
	});
};
// src/ui/forms/choice.tsx
var OneOf = (props) => a$1(Options, {
	...props,
	type: "radio",
	isChosen: (value) => value === props.value,
	onToggle: (value) => props.onChange(value)
});
var AnyOf = (props) => {
	const { values, most, onChange } = props;
	const toggle = (value) => onChange(values.includes(value) ? values.filter((v) => v !== value) : [...values, value]);
	const isFull = most !== void 0 && values.length >= most;
	return a$1(Options, {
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
	return a$1("fieldset", {
		class: chips ? "options chips" : "options",
		"aria-describedby": hint || problem ? id : void 0,
		children: [
			a$1("legend", {
				class: bare ? "heard" : "strong",
				children: label
			}),
			(hint || problem) && a$1("p", {
				id,
				class: problem ? "problem" : "soft small",
				children: problem ?? hint
			}),
			a$1("div", {
				class: "all",
				children: options.map(({ value, text, detail, end, disabled }) => a$1("label", {
					class: "option",
					children: [
						a$1("input", {
							type,
							name: id,
							checked: isChosen(value),
							disabled: disabled || isFull && !isChosen(value),
							onChange: () => onToggle(value)
						}),
						a$1("span", {
							class: "grow",
							children: [text, detail && a$1("span", {
								class: "soft small detail",
								children: detail
							})]
						}),
						end && a$1("span", {
							class: "number soft",
							children: end
						})
					]
				}, value))
			})
		]
	});
};
var Switch = (props) => a$1("label", {
	class: "switch",
	children: [a$1("span", {
		class: "grow",
		children: [a$1("span", {
			class: "strong",
			children: props.label
		}), props.detail && a$1("span", {
			class: "soft small detail",
			children: props.detail
		})]
	}), a$1("input", {
		type: "checkbox",
		role: "switch",
		"aria-checked": props.on,
		checked: props.on,
		disabled: props.disabled,
		onChange: ({ currentTarget }) => props.onChange(currentTarget.checked)
	})]
});
// src/core/api/queue.ts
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
// src/courier/work/memory.ts
var NAME$3 = "deliveries";
var NOTHING = {
	attempts: [],
	needed: []
};
var kept = y$1({});
var openMemory = () => {
	kept.value = small.read(NAME$3) ?? {};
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
var isKitchen = ({ kind, from_courier }) => kind === "pickup" && !from_courier;
var write = (memories) => {
	if (JSON.stringify(memories) === JSON.stringify(kept.peek())) return;
	kept.value = memories;
	small.write(NAME$3, memories);
};
// src/courier/work/steps.ts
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
// src/courier/work/assignments.ts
var assignments = () => contentOf("work");
var since = [];
var asking;
var isOutdated$1 = false;
var read$2 = async () => {
	since = [];
	const done = await answer("GET /v1/delivery/assignments");
	rememberOnly(done.value.deliveries);
	return {
		...done,
		value: moved(done.value, since)
	};
};
var refresh$1 = () => {
	isOutdated$1 = true;
	asking ??= ask().finally(() => {
		asking = void 0;
	});
	return asking;
};
var ask = async () => {
	while (isOutdated$1) {
		isOutdated$1 = false;
		await assignments().load(read$2);
	}
};
var taken = (steps) => {
	since.push(...steps);
	const { value, at } = assignments();
	if (value) assignments().set(moved(value, steps), at);
};
// src/courier/shift/turns.ts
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
		await refresh$1();
		return [];
	}
});
var turning = O(() => turns.waiting.value.findLast((entry) => entry.owner === owner.value)?.work.online);
var isOnShift = () => turning.value !== false && (assignments().value?.online ?? false);
// src/core/texts/courier-meeting/index.ts
var meeting = speakLoaded("courier-meeting");
// src/courier/delivery/task.ts
var PROOFS = [
	"age_check",
	"cash",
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
	if (order?.payment_state === "cash_due") asked.add("cash");
	return PROOFS.filter((proof) => asked.has(proof));
};
var kitchenOf = ({ delivery, memory }) => delivery.stops.find(({ kind }) => kind === "pickup") ?? memory.kitchen;
var doorOf = ({ delivery }) => delivery.stops.find(({ kind }) => kind === "drop");
var nameOf = ({ delivery }) => delivery.number || numberOf(delivery.order_id);
var signOf = (stop, order) => {
	if (stop?.from_courier) return [stop.label ?? meeting("other_courier"), meeting("take_over")];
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
var callTo = (phone) => phone ? [{
	text: t$10("call"),
	icon: "phone",
	href: `tel:${phone}`
}] : [];
// src/courier/delivery/problem-sheet.tsx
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
	return a$1(Sheet, {
		title: t$10("what_is_wrong"),
		onClose,
		foot: a$1("div", {
			class: "report",
			children: [reason.value && a$1(Then, {
				reason: reason.value,
				kitchen
			}), a$1(Button, {
				kind: "main",
				large: true,
				wide: true,
				disabled: !reason.value,
				onPress: report,
				children: t$10("report")
			})]
		}),
		children: [a$1(Calls, { task }), a$1(OneOf, {
			bare: true,
			label: t$10("what_is_wrong"),
			value: reason.value,
			options: REASONS.map((value) => ({
				value,
				text: value === "vehicle" ? t$10("vehicle_broken") : t$10(value)
			})),
			onChange: (value) => {
				reason.value = value;
			}
		})]
	});
};
var Calls = ({ task: { memory } }) => a$1($, { children: [memory.kitchen_phone && a$1(ButtonLink, {
	wide: true,
	icon: "phone",
	href: `tel:${memory.kitchen_phone}`,
	children: t$10("call_kitchen")
}), a$1(SupportContact, {})] });
var Then = ({ reason, kitchen }) => {
	const isTheirs = reason === "refused" || reason === "wrong_address";
	return a$1("div", {
		class: "then",
		role: "status",
		children: [
			isTheirs && a$1("p", { children: t$10("paid_and_back", { kitchen }) }),
			reason === "unsafe" && a$1("p", { children: t$10("then_unsafe") }),
			reason === "accident" && a$1("p", {
				class: "side wrap",
				children: [a$1("span", {
					class: "grow",
					children: t$10("then_accident")
				}), a$1("a", {
					class: "button bad large",
					href: "tel:112",
					children: [a$1(Icon, { name: "phone" }), t$10("call_emergency")]
				})]
			}),
			!isTheirs && reason !== "unsafe" && a$1("p", { children: t$10("then_unpaid") })
		]
	});
};
var GiveBack = (props) => a$1(Sheet, {
	title: t$10("problem"),
	onClose: props.onClose,
	foot: a$1($, { children: [a$1(Button, {
		large: true,
		wide: true,
		onPress: props.onClose,
		children: shared("cancel")
	}), a$1(Button, {
		kind: "bad",
		large: true,
		wide: true,
		onPress: props.onGiveBack,
		children: t$10("give_back")
	})] }),
	children: [
		a$1(SupportContact, {}),
		a$1("h3", { children: t$10("give_back") }),
		a$1("p", { children: t$10("give_back_detail") }),
		isOnShift() && a$1($, { children: [a$1("p", {
			class: "soft",
			children: w("end_shift_detail")
		}), a$1(Button, {
			wide: true,
			onPress: () => turns.add(owner.value ?? "", { online: false }).then(props.onClose),
			children: w("end_shift")
		})] })
	]
});
// src/courier/delivery/stage.tsx
var Stage = ({ map, ways, foot, children }) => a$1("div", {
	class: map ? "stage" : "stage bare",
	children: [map, a$1("div", {
		class: "panel",
		children: [
			a$1("div", {
				class: "stack",
				children
			}),
			ways,
			foot && a$1("div", {
				class: "foot",
				children: foot
			})
		]
	})]
});
// src/core/device/way-to.ts
var wayTo = ({ point: { lat, lng }, label }, agent) => {
	const place = `${lat},${lng}`;
	if (/iPhone|iPad|Macintosh/.test(agent)) return `maps:?daddr=${place}`;
	return `geo:${place}?q=${place}(${encodeURIComponent(label ?? "")})`;
};
// src/courier/delivery/stop-head.tsx
var StopHead = ({ what, small, far, aside, name, address, bell, note }) => a$1("div", {
	class: small ? "stop-head small-head" : "stop-head",
	children: [
		what && a$1("p", {
			class: "side wrap",
			children: [a$1("span", {
				class: "what grow",
				children: [what, far !== void 0 && a$1("span", {
					class: "number far",
					children: distance(far)
				})]
			}), aside]
		}),
		a$1("h2", { children: a$1("bdi", { children: name }) }),
		address && a$1("p", {
			class: "address",
			children: a$1("bdi", { children: address })
		}),
		bell && a$1("p", {
			class: "address side strong",
			children: [a$1(Icon, { name: "bell" }), a$1("bdi", {
				class: "grow",
				children: bell
			})]
		}),
		note && a$1("p", {
			class: "note",
			children: [a$1(Icon, { name: "note" }), a$1("bdi", { children: note })]
		})
	]
});
var Ways = ({ ways }) => a$1("div", {
	class: "ways",
	children: ways.map((way) => {
		const inside = a$1($, { children: [a$1(Icon, { name: way.icon }), way.text] });
		return "href" in way ? a$1("a", {
			href: way.href,
			children: inside
		}, way.text) : a$1("button", {
			type: "button",
			onClick: way.onPress,
			children: inside
		}, way.text);
	})
});
var navigationTo = (stop) => ({
	text: t$10("navigate"),
	icon: "way",
	href: wayTo(stop, navigator.userAgent)
});
// src/courier/delivery/back-stop.tsx
var BackStop = ({ task, says }) => task.delivery.state === "failed" ? a$1(Failed, {
	task,
	says
}) : a$1(Returning, {
	task,
	says
});
var BackWays = ({ task }) => {
	const stop = kitchenOf(task);
	const isOpen = useSignal(false);
	const open = (is) => () => {
		isOpen.value = is;
	};
	return a$1($, { children: [a$1(Ways, { ways: [
		...stop ? [navigationTo(stop)] : [],
		...callTo(doorOf(task)?.phone).map((way) => ({
			...way,
			text: t$10("customer")
		})),
		{
			text: t$10("problem"),
			icon: "help",
			onPress: open(true)
		}
	] }), isOpen.value && a$1(Sheet, {
		title: t$10("problem"),
		onClose: open(false),
		children: a$1(Calls, { task })
	})] });
};
var Failed = ({ task, says }) => {
	const { order } = task;
	const stop = kitchenOf(task);
	const [name, address] = signOf(stop, order);
	return a$1(Stage, {
		map: a$1(RouteMap, {
			label: t$10("bring_back"),
			task
		}),
		ways: a$1(BackWays, { task }),
		foot: a$1(NextStep, {
			text: t$10("riding_back"),
			onPress: () => says.step("returning")
		}),
		children: [
			a$1(NextTurn, { task }),
			a$1(StopHead, {
				what: t$10("bring_back"),
				far: metresTo(stop, task),
				name: name || (order?.restaurant_name ?? ""),
				address
			}),
			a$1("p", { children: t$10("bring_back_detail") }),
			a$1(LaterStops, { task })
		]
	});
};
var Returning = ({ task, says }) => {
	const [name, address] = signOf(kitchenOf(task), task.order);
	const code = useSignal("");
	const problem = useSignal();
	const give = async () => {
		const wrong = await says.number("returned", { proof: { code: code.value } });
		problem.value = wrong && explainProblem(wrong).text;
		code.value = "";
	};
	return a$1(Stage, {
		ways: a$1(BackWays, { task }),
		foot: a$1(NextStep, {
			text: t$10("has_given_back"),
			icon: "check",
			disabled: code.value.length < 4,
			onPress: give
		}),
		children: [
			task.guide?.progress && a$1(NextTurn, { task }),
			a$1(StopHead, {
				small: true,
				what: t$10("bring_back"),
				name,
				address
			}),
			a$1("p", { children: t$10("ask_return_number") }),
			a$1(PinPad, {
				label: t$10("kitchen_number"),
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
// src/core/router.ts
var router = (base, pages) => {
	const now = y$1(placeAt(base, pages, location.href));
	const look = () => {
		now.value = placeAt(base, pages, location.href);
	};
	const go = (address, how) => {
		if (leavesCity(address)) return location[how ?? "assign"](address);
		visit$1(inCity(address), how);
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
// src/courier/pages.ts
var pages = router("/courier/", {
	shift: "",
	pay: "pay",
	payouts: "pay/payouts",
	messages: "messages",
	me: "me",
	tracker: "me/tracker",
	apply: "apply"
});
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
	return a$1(SheetEnd.Provider, {
		value: a$1(SupportAfterError, {}),
		children: a$1(Shell, {
			...shell,
			app: branded(shell.app),
			connection: connection.value,
			over: a$1($, { children: [over, loginAsked.value && a$1(Login, { asked: loginAsked.value })] }),
			children: [a$1("div", {
				class: "page",
				children
			}, contentRevision.value), a$1(SupportAfterError, {})]
		})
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
// src/core/texts/visits/index.ts
var t$5 = speakLoaded("visits");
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
	return a$1("div", {
		class: problem ? "field wrong" : "field",
		children: [
			a$1("label", {
				for: id,
				class: bare ? "heard" : "name",
				children: [label, optional && a$1("span", {
					class: "soft",
					children: [
						" (",
						shared("optional"),
						")"
					]
				})]
			}),
			a$1("div", {
				class: "box",
				children: [icon && a$1(Icon, { name: icon }), lines ? a$1("textarea", {
					...own,
					rows: lines
				}) : a$1("input", {
					...own,
					type: field.type ?? "text",
					autocomplete: field.autocomplete,
					inputMode: field.inputMode
				})]
			}),
			(problem || hint) && a$1("p", {
				id: `${id}-more`,
				class: problem ? "problem" : "soft small",
				children: [problem ? a$1(Icon, { name: "alert" }) : null, problem ?? hint]
			})
		]
	});
};
var useText = (first = "") => useSignal(first);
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
	return a$1("form", {
		ref: form,
		class: "stack",
		onSubmit: submit,
		children: [
			children(problems.value),
			problems.value[""] && a$1("p", {
				class: "problem",
				role: "alert",
				children: problems.value[""]
			}),
			a$1(Submit, {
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
	const passwordField = (problem) => a$1(Field, {
		label: shared(isReset ? "new_password" : "password"),
		type: "password",
		autocomplete: isReset ? "new-password" : "current-password",
		value: password,
		hint: shared("password_hint"),
		problem
	});
	if (step.value === "name") return a$1(AccountForm, {
		action: shared("create_account"),
		onSend: send,
		children: (problems) => a$1($, { children: [
			a$1("p", { children: shared("welcome") }),
			a$1(Field, {
				label: shared("your_name"),
				value: name,
				autocomplete: "name",
				maxLength: 200,
				problem: problems["/name"]
			}),
			a$1(LegalConsent, {})
		] })
	}, "name");
	if (step.value === "password") return a$1(AccountForm, {
		action: shared("save_password"),
		onSend: send,
		children: (problems) => a$1($, { children: [a$1("p", { children: shared("keep_password") }), passwordField(problems["/password"])] })
	}, "password");
	const hint = isReset && !account.value ? "reset_hint" : "code_hint";
	return a$1($, { children: [
		a$1(AccountForm, {
			action: shared(isReset ? "save_password" : "log_in"),
			onSend: send,
			children: (problems) => a$1($, { children: [
				a$1(Field, {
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
				isResent.value && a$1("p", {
					role: "status",
					children: shared("sent_again")
				}),
				isReset && passwordField(problems["/password"])
			] })
		}),
		a$1(Button, {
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
			await link(isByCode.value ? { code } : { password: secret.value });
		} catch (error) {
			if (isRefused(error, "credentials_wrong")) return { "": t$5("link_wrong", { city }) };
			throw error;
		}
		asked.answer(true);
	};
	return a$1(Sheet, {
		title: t$5("link_title"),
		onClose: () => asked.answer(false),
		children: [
			a$1("p", { children: t$5("link_why", {
				city,
				contact
			}) }),
			a$1(AccountForm, {
				action: t$5("link"),
				onSend: send,
				children: (problems) => isByCode.value ? a$1(Field, {
					label: shared("code", { contact }),
					hint: shared(channels.test_mode ? "test_codes" : "code_hint"),
					value: secret,
					inputMode: "numeric",
					autocomplete: "one-time-code",
					problem: problems["/code"]
				}) : a$1(Field, {
					label: t$5("link_password", { city }),
					type: "password",
					value: secret,
					autocomplete: "current-password",
					problem: problems["/password"]
				})
			}, `${isByCode.value}`),
			unsent.value && a$1("p", {
				class: "problem",
				role: "alert",
				children: unsent.value
			}),
			!whyNoCode(channels, contact) && a$1(Button, {
				kind: "quiet",
				onPress: sendCode,
				children: shared(isByCode.value ? "send_again" : "send_code")
			}),
			isByCode.value && a$1(Button, {
				kind: "quiet",
				onPress: () => choose(false),
				children: shared("with_password")
			}),
			a$1(Button, {
				kind: "quiet",
				onPress: onOther,
				children: t$5("link_not")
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
	y$2(() => void (isTrying.value && tryVisit()), []);
	if (isTrying.value) return null;
	const error = failure.value;
	if (isRefused(error, "link_needed") && guest.value) {
		const contact = guest.value.me?.contact ?? "";
		const skip = () => {
			failure.value = void 0;
		};
		return a$1(LinkSheet, {
			asked,
			contact,
			onOther: skip
		});
	}
	const isSilent = isHomeSilent(error);
	return a$1(LoginSteps, {
		asked,
		first: isSilent ? void 0 : first,
		children: (isSilent || error !== void 0 && !isLoginRefused(error)) && a$1($, { children: [a$1("p", {
			role: "alert",
			children: isSilent ? t$5("home_silent") : explain(error).text
		}), a$1(Button, {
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
	const link = (to, text) => a$1(Button, {
		kind: "quiet",
		onPress: () => {
			forgetCode();
			way.value = to;
		},
		children: text
	});
	return a$1(Sheet, {
		title: shared(way.value === "reset" ? "set_password" : "log_in"),
		onClose: () => asked.answer(false),
		children: [
			asked.why === "ended" && a$1("p", {
				class: "soft",
				children: shared("login_ended")
			}),
			asked.why === "fresh" && a$1("p", { children: t$5("login_fresh") }),
			!awaited && children,
			awaited ? a$1(CodeSteps, {
				awaited,
				isTest: channels.test_mode,
				children: (!account.value || asked.why === "fresh") && link(way.value, shared("other_contact"))
			}) : way.value === "password" ? a$1($, { children: [
				a$1(PasswordStep, { contact }),
				link("reset", shared("forgot_password")),
				link("login", shared("with_code"))
			] }) : a$1($, { children: [a$1(ContactStep, {
				contact,
				purpose: way.value,
				channels
			}), link("password", shared("with_password"))] })
		]
	});
};
var ContactStep = ({ contact, purpose, channels }) => {
	const { sms, email } = channels;
	if (!(sms || email)) return a$1($, { children: [a$1("p", { children: limitOf(channels) }), a$1(SupportContact, {})] });
	const send = async () => {
		const why = whyNoCode(channels, contact.value);
		if (!why) await sendCode(contact.value, purpose);
		return { "/login": why };
	};
	return a$1(AccountForm, {
		action: shared("send_code"),
		onSend: send,
		children: (problems) => a$1($, { children: [purpose === "login" && a$1("p", {
			class: "soft",
			children: shared("login_hint")
		}), a$1(Field, {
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
	return a$1(AccountForm, {
		action: shared("log_in"),
		onSend: send,
		children: (problems) => a$1($, { children: [a$1(Field, {
			label: shared("contact"),
			value: contact,
			inputMode: "email",
			autocomplete: "username",
			problem: problems["/login"]
		}), a$1(Field, {
			label: shared("password"),
			type: "password",
			value: password,
			autocomplete: "current-password",
			problem: problems["/password"]
		})] })
	});
};
// src/courier/news/messages.tsx
var SIGNS = {
	approved: "check",
	banned: "alert",
	unbanned: "check",
	measured: "chart",
	disposed: "bag",
	lost: "bag",
	hand_over: "people",
	handed_over: "check",
	not_needed: "bag",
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
		case "tipped": return t$10("news_tipped", {
			number,
			amount: amount ? money(amount) : ""
		});
		case "paid_out":
			if (!amount || amount.amount <= 0) return t$10("news_settled");
			return t$10("news_paid_out", { amount: money(amount) });
		case "delayed": return t$10("news_delayed", {
			number,
			time: until ? time(until) : ""
		});
		case "joined":
		case "swapped": return t$10(`news_${kind}`, {
			number,
			other
		});
		case "hand_over":
		case "handed_over":
		case "not_needed": return meeting(`news_${kind}`, { number });
		case "approved":
		case "banned":
		case "unbanned":
		case "measured": return t$10(`news_${kind}`);
		default: return t$10(`news_${kind}`, { number });
	}
};
var Messages = ({ items }) => items.length === 0 ? a$1(Empty, {
	icon: "bell",
	title: t$10("no_messages"),
	children: t$10("no_messages_detail")
}) : a$1(Rows, { children: items.map((item) => a$1(Row$1, {
	picture: a$1(Icon, { name: SIGNS[item.kind] }),
	title: newsText(item),
	detail: [ago(item.at), item.kind === "banned" && a$1(SupportContact, {}, "support")]
}, item.id)) });
// src/courier/news/news.ts
var KINDS$1 = {
	"courier.approved": "approved",
	"courier.banned": "banned",
	"courier.unbanned": "unbanned",
	"courier.measured": "measured",
	"delivery.disposed": "disposed",
	"delivery.hand_over_began": "hand_over",
	"delivery.hand_over_ended": "handed_over",
	"delivery.lost": "lost",
	"delivery.resumed": "resumed",
	"delivery.unassigned": "unassigned",
	"offer.withdrawn": "withdrawn",
	"order.courier_tipped": "tipped",
	"order.delayed": "delayed",
	"order.ready": "ready",
	"order.remake_ordered": "not_needed",
	"payout.made_to_courier": "paid_out"
};
var FATE_SHOWN_MS = 72e5;
var MOST$2 = 60;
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
	const items = isNew ? [item, ...before.items].slice(0, MOST$2) : before.items;
	news().set({
		...before,
		last: event.id,
		items
	});
	return isNew ? item : void 0;
};
var noteMissed = (events, currency) => {
	const before = known();
	const missed = events.filter(({ id }) => !before.items.some((item) => item.id === id)).flatMap((event) => itemOf(event, currency) ?? []).reverse();
	if (missed.length === 0) return;
	const items = [...before.items, ...missed].sort((a, b) => Date.parse(b.at) - Date.parse(a.at));
	news().set({
		...before,
		items: items.slice(0, MOST$2)
	}, news().at);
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
		items: [item, ...others].slice(0, MOST$2)
	}, news().at);
	return item;
};
var itemOf = (event, currency) => {
	const kind = KINDS$1[event.type];
	if (!kind) return void 0;
	const data = event.data;
	const { order_id, amount } = data;
	const until = data.ready_at ?? data.until;
	return {
		id: event.id,
		kind: data.collected === false ? "not_needed" : kind,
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
// src/courier/news/missed-news.ts
var TYPES = "delivery.hand_over_began,delivery.hand_over_ended,order.remake_ordered";
var ENTRIES = 3e3;
var readMissedNews = async (currency, signal) => {
	const read = (after) => call("GET /v1/events", {
		query: {
			after,
			types: TYPES
		},
		signal
	});
	const { events } = await read(String(Math.max(knownIndex() - ENTRIES, 0))).catch((error) => {
		if (isRefused(error, "cursor_expired")) return read();
		throw error;
	});
	noteMissed(events.filter(({ data }) => data.courier_id === me.peek()?.courier_id).filter(({ at }) => now() - Date.parse(at) < FATE_SHOWN_MS), currency);
};
// src/courier/route/track.ts
var MOST$1 = 100;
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
		if (this.#points.length <= MOST$1) return;
		this.#points = this.#points.filter((_, at) => at >= MOST$1 / 2 || at % 2 === 0);
	}
	forget(sent) {
		this.#points = this.#points.filter((point) => !sent.includes(point));
	}
};
// src/courier/route/riding.ts
var EVERY_MS$1 = 5e3;
var FRESH_MS = 4e3;
var PATIENCE_MS = 4500;
var CHECK_MS = 3e4;
var STILL_MPS = 1;
var SEND_MS = 1e4;
var LOST_MS = 6e4;
var COARSE_M = 200;
var NAME$2 = "track";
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
	return last && (last.isStill || Date.now() - last.at <= EVERY_MS$1) ? last.place : void 0;
};
var learnReported = async (signal) => {
	const hasOwn = () => fix.peek() !== void 0 && problem.peek() === void 0;
	const asked = {
		path: { id: "me" },
		signal,
		within_ms: EVERY_MS$1
	};
	const known = hasOwn() ? void 0 : await call("GET /v1/delivery/{id}", asked).catch(() => void 0);
	reported.value = (known?.age_ms ?? Number.POSITIVE_INFINITY) < CHECK_MS && !hasOwn() && known?.position || void 0;
};
var found$1 = ({ coords }) => {
	const round = (degrees) => Math.round(degrees * 1e5) / 1e5;
	const place = {
		lat: round(coords.latitude),
		lng: round(coords.longitude)
	};
	const isStill = !document.hidden && (coords.speed ?? 0) < STILL_MPS;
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
	navigator.geolocation.getCurrentPosition((position) => resolve(found$1(position)), (error) => resolve(missed(error)), options);
});
var askForPlace = () => look$1(false);
var ride = (isCarrying, signal) => {
	const track = new Track(small.read(NAME$2));
	small.forget(NAME$2);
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
		await send$1(track, signal);
		isSending = false;
	};
	const keep = () => {
		if (document.hidden && track.points.length > 0) small.write(NAME$2, track.points);
		else small.forget(NAME$2);
	};
	const isExact = O(() => isCarrying.value || isCoarse.value);
	const end = x(() => {
		const options = {
			enableHighAccuracy: isExact.value,
			maximumAge: FRESH_MS
		};
		const watch = navigator.geolocation.watchPosition(found$1, missed, options);
		return () => navigator.geolocation.clearWatch(watch);
	});
	const timer = setInterval(tell, EVERY_MS$1);
	tell();
	const doubt = () => {
		const last = fix.peek();
		if (!document.hidden) look$1(isExact.peek());
		else if (last) fix.value = {
			...last,
			isStill: false
		};
	};
	document.addEventListener("visibilitychange", keep, { signal });
	document.addEventListener("visibilitychange", doubt, { signal });
	signal.addEventListener("abort", () => {
		clearInterval(timer);
		reported.value = void 0;
		const last = fix.peek();
		if (last) fix.value = {
			...last,
			isStill: false
		};
		end();
	});
};
var send$1 = async (track, signal) => {
	const positions = track.points;
	const isNow = ({ occurred_at }) => now() - Date.parse(occurred_at ?? "") < EVERY_MS$1;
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
// src/courier/work/outbox.ts
var MOST_STEPS = 100;
var LAST_STEP = "last_step";
var together = (waiting) => {
	const other = waiting.findIndex(({ work }) => work.kind !== "step");
	return Math.min(other < 0 ? waiting.length : other, MOST_STEPS);
};
var send = async (entries, signal) => {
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
	refresh$1();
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
	send
});
var momentOfStep = () => {
	const at = Math.max(now(), (small.read(LAST_STEP) ?? 0) + 1);
	small.write(LAST_STEP, at);
	return new Date(at).toISOString();
};
// src/courier/work/unasked.ts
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
// src/courier/work/work.ts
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
	await content.load(async () => {
		const done = await answer("GET /v1/order/{order_id}", { path: { order_id } });
		return {
			...done,
			value: {
				...done.value,
				phone: null,
				recipient: null,
				address: null
			}
		};
	});
	if (!content.value || memoryOf(order_id).kitchen_phone !== void 0) return;
	const { name, address, position, phone } = await call("GET /v1/restaurants/{id}", { path: { id: content.value.restaurant_id } });
	const kitchen = {
		kind: "pickup",
		point: position,
		label: `${name}, ${address}`
	};
	remember(order_id, {
		kitchen: memoryOf(order_id).kitchen ?? kitchen,
		kitchen_phone: phone ?? null
	});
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
			text: t$10("nothing_kept"),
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
var listen$1 = async (whileHidden, onNews, signal) => {
	const onEvent = (event) => {
		const item = hear(event, city().value?.currency ?? "EUR");
		const { order_id } = event.data;
		if (order_id && event.type.startsWith("order.")) readQuietly(order_id);
		if (event.type.startsWith("courier.")) contentOf("courier").load(readCourier);
		if (item) onNews(item);
		refresh$1();
	};
	const asked = {
		path: { id: "me" },
		query: { after: lastHeard() },
		signal
	};
	const catchUp = async () => {
		if (asked.query.after || isOnShift()) return;
		await readMissedNews(city().value?.currency ?? "EUR", signal);
	};
	const onOpen = () => {
		const courier = contentOf("courier");
		if (!courier.value?.approved) courier.refresh(readCourier);
		refresh$1().then(catchUp).catch(() => void 0);
	};
	await follow("GET /v1/delivery/{id}/stream", asked, {
		onEvent,
		onOpen,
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
		readMe().catch(() => void 0);
	});
	const listener = O(() => me.value?.courier_id && `${me.value.courier_id} ${isAtWork.value}`);
	during(() => listener.value, (signal) => void listen$1(isAtWork.peek(), onNews, signal));
	during(() => isAtWork.value, (signal) => {
		ride(isCarrying, signal);
		stayAwake(signal);
	});
	const carried = O(() => work.value?.deliveries.map((it) => it.order_id).join());
	during(() => carried.value, () => {
		for (const { order_id } of work.peek()?.deliveries ?? []) readQuietly(order_id);
	});
	const isIdle = O(() => isOnShift() && !isCarrying.value);
	during(() => isIdle.value, (signal) => {
		const timer = setInterval(() => document.hidden || refresh$1(), WAITING_MS);
		signal.addEventListener("abort", () => clearInterval(timer));
	});
	tellUnasked(onNews);
	window.addEventListener("online", () => void refresh$1());
};
// src/courier/delivery/giving.tsx
var KINDS = [
	"hand_over",
	"handed_over",
	"not_needed"
];
var fateOf = (order_id) => news().value?.items.find((item) => item.order_id === order_id && KINDS.includes(item.kind));
var Giving = () => {
	const items = (news().value?.items ?? []).filter((item, at) => item === fateOf(item.order_id) && now() - Date.parse(item.at) < 72e5 && (item.kind === "hand_over" || item.kind === "not_needed" && at < unread()));
	const isOutdated = work.value?.deliveries.some(({ order_id, stops }) => stops.length > 1 && items.some((item) => item.order_id === order_id));
	y$2(() => {
		if (isOutdated) markRead();
	}, [isOutdated]);
	if (items.length === 0 || isOutdated) return null;
	return a$1("div", {
		class: "refusals",
		children: items.map((item) => a$1("section", {
			class: "refusal",
			children: [a$1("p", {
				class: "strong",
				children: newsText(item)
			}), item.kind === "hand_over" ? a$1(SupportContact, {}) : a$1(Button, {
				large: true,
				wide: true,
				onPress: markRead,
				children: t$10("ok")
			})]
		}, item.id))
	});
};
// src/courier/work/taking.ts
var EXPLAINED = [
	"silent",
	"no_progress",
	"kitchen_late",
	"removed",
	"shift_ended"
];
var SHOWN_MS = 18e5;
var MOST = 2;
var NAME$1 = "losses read";
var found = y$1([]);
var dismissed = y$1([]);
var heldOf = (order_id) => assigned.value?.deliveries.find((one) => one.order_id === order_id);
var losses = O(() => found.value.filter(({ id, order_id }) => !dismissed.value.includes(id) && !heldOf(order_id)));
var dismissLoss = ({ id }) => {
	dismissed.value = [...dismissed.value.slice(-20), id];
	small.write(NAME$1, dismissed.value);
};
var take = async (order_id) => {
	try {
		await call("POST /v1/delivery/{id}/order/{order_id}/take", { path: {
			id: "me",
			order_id
		} });
	} catch (error) {
		toast({
			text: isRefused(error, "offer_closed") ? w("gone") : explain(error).text,
			kind: "bad"
		});
	}
	await refresh$1();
	await resume(order_id);
};
var resume = async (order_id) => {
	const fence = heldOf(order_id)?.fence;
	if (fence === void 0) return;
	for (const { key, owner, work } of outbox.refused.peek()) {
		if (work.order_id !== order_id) continue;
		if (!(work.kind === "step" && work.status === "dropped")) await outbox.add(owner, {
			...work,
			fence
		});
		await outbox.dismiss(key);
	}
};
var read$1 = async ({ id, order_id = "", number = "" }, signal) => {
	try {
		const loss = await call("GET /v1/delivery/{id}/order/{order_id}/loss", {
			path: {
				id: "me",
				order_id
			},
			signal
		});
		const reason = EXPLAINED.find((one) => one === loss.reason);
		return reason ? [{
			id,
			order_id,
			number,
			reason,
			may_take: loss.may_take
		}] : [];
	} catch (error) {
		if (isRefused(error, "order_unknown")) dismissLoss({ id });
		return found.peek().filter((known) => known.id === id);
	}
};
var watchLosses = () => {
	dismissed.value = small.read(NAME$1) ?? [];
	const look = async (signal) => {
		const all = news().value?.items.filter(({ kind }) => kind === "unassigned") ?? [];
		const lost = all.filter((item) => item === all.find(({ order_id }) => order_id === item.order_id)).filter(({ id, at }) => now() - Date.parse(at) < SHOWN_MS && !dismissed.value.includes(id));
		const answers = await Promise.all(lost.slice(0, MOST).map((item) => read$1(item, signal)));
		if (!signal.aborted) found.value = answers.flat();
	};
	during(() => assigned.value ?? "nobody", (signal) => void look(signal));
};
// src/courier/delivery/loss.tsx
var LossCard = ({ loss }) => a$1("div", {
	class: "refusals",
	role: "alert",
	children: a$1("section", {
		class: "card stack",
		children: [
			a$1("h2", { children: t$10("news_unassigned", { number: loss.number }) }),
			a$1("p", { children: w(loss.reason) }),
			a$1("div", {
				class: "side",
				children: [loss.may_take && loss.reason !== "kitchen_late" && a$1(Button, {
					kind: "main",
					wide: true,
					onPress: () => take(loss.order_id),
					children: w("take_back")
				}), a$1(Button, {
					onPress: () => dismissLoss(loss),
					children: t$10("ok")
				})]
			})
		]
	})
});
// src/courier/delivery/refused.tsx
var Refused = ({ entries, onAgain, onDismiss }) => {
	const orders = [...new Set(entries.map(({ work }) => work.order_id))];
	if (orders.length === 0) return null;
	return a$1("div", {
		class: "refusals",
		role: "alert",
		children: orders.map((order_id) => {
			const first = entries.find(({ work }) => work.order_id === order_id);
			if (!first?.refused) return null;
			const { text, canRepeat } = adviceFor(first.refused, first.work);
			return a$1("section", {
				class: "refusal",
				children: [
					a$1("h2", { children: [
						a$1(Icon, { name: "alert" }),
						a$1("span", {
							class: "grow",
							children: titleOf$1(first.work)
						}),
						a$1("span", {
							class: "number",
							children: first.work.number
						})
					] }),
					a$1("p", { children: text }),
					!canRepeat && a$1(SupportContact, {}),
					a$1("div", {
						class: "side",
						children: [canRepeat && a$1(Button, {
							large: true,
							wide: true,
							onPress: () => onAgain(order_id),
							children: t$10("send_again")
						}), a$1(Button, {
							large: true,
							wide: true,
							onPress: () => onDismiss(order_id),
							children: t$10("ok")
						})]
					})
				]
			}, order_id);
		})
	});
};
var titleOf$1 = (said) => {
	if (said.kind !== "step") return t$10(said.kind === "picture" ? "step_picture" : "step_attempt");
	const { status } = said;
	return status === "accepted" || status === "declined" ? status : t$10(`step_${status}`);
};
var adviceFor = (problem, { number, order_id }) => {
	const { code, errors = [] } = problem;
	const isAbout = (field) => errors.some(({ pointer }) => pointer.endsWith(field));
	const once = (text) => ({
		text,
		canRepeat: false
	});
	if (code === "not_yours" && fateOf(order_id)) return once(t$10("news_unassigned", { number }));
	if (code === "not_yours" || code === "order_unknown") return once(t$10("do_bring_back"));
	if (code === "proof_missing") return once(t$10("do_show"));
	if (code === "pin_wrong") return once(t$10("do_pin"));
	if (isAbout("/reason")) return once(t$10("do_wait"));
	if (isAbout("/occurred_at")) return once(t$10("do_support", { number }));
	if (code === "out_of_order" && problem.state !== "delivered") return {
		text: t$10("do_ask_kitchen"),
		canRepeat: true
	};
	return {
		text: explainProblem(problem).text,
		canRepeat: code !== "out_of_order"
	};
};
// src/core/device/audio-session.ts
var ignoreSilentMode = () => {
	const { audioSession } = navigator;
	if (audioSession) audioSession.type = "playback";
};
// src/courier/offers/alarm.ts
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
	ignoreSilentMode();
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
var testSound = () => {
	unlock().catch(() => void 0);
	ringOnce();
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
	return a$1("time", {
		class: left.value <= urgent_s ? "countdown number urgent" : "countdown number",
		dateTime: new Date(end).toISOString(),
		title: time(end),
		children: countdown(left.value)
	});
};
// src/core/texts/vehicles/index.ts
var v = speakLoaded("vehicles");
// src/courier/offers/load.tsx
var LARGE = 10;
var OrderSize = ({ size }) => size ? a$1(Badge, {
	kind: size >= LARGE ? "warm" : void 0,
	icon: "bag",
	children: size >= LARGE ? v("large_order", { count: size }) : v("portions", { count: size })
}) : null;
var read = () => answer("GET /v1/delivery/{id}/vehicles", { path: { id: "me" } });
var VehicleFacts = ({ vehicle }) => {
	const limits = (useContent("vehicles", read).value?.data)?.find((one) => one.vehicle === vehicle)?.limits;
	if (!limits) return null;
	const { orders, portions, to_restaurant_m, to_door_m } = limits;
	return a$1("p", {
		class: "soft",
		"aria-live": "polite",
		children: [
			v("load", {
				count: orders,
				portions: v("portions", { count: portions })
			}),
			" ",
			v("range", {
				kitchen: distance(to_restaurant_m),
				door: distance(to_door_m)
			}),
			" ",
			v("portion")
		]
	});
};
// src/courier/offers/offer.tsx
var wholeWay = (offer, here) => (wayToKitchen(offer, here) ?? 0) + wayToDoor(offer);
var wayToKitchen = (offer, here) => offer.road_to_pickup_m ?? (here && metresBetween(here, offer.pickup.point));
var wayToDoor = ({ pickup, drop, distance_m, road_distance_m }) => road_distance_m ?? (distance_m || metresBetween(pickup.point, drop.point));
var Offer = ({ offer, here, carried, loss, onTake, onDecline, onEnd }) => {
	const { pickup, drop, expires_at, ready_at, pay } = offer;
	const [name, address] = signOf(pickup);
	const toKitchen = wayToKitchen(offer, here);
	const isReady = Date.parse(ready_at) <= now();
	const stops = [{
		point: pickup.point,
		label: t$10("kitchen"),
		isDoor: false
	}, {
		point: drop.point,
		label: t$10("customer"),
		isDoor: true
	}];
	return a$1(Stage, {
		map: a$1(WayMap, {
			label: t$10("new_delivery"),
			stops,
			here
		}),
		foot: a$1($, { children: [a$1(Button, {
			large: true,
			onPress: onDecline,
			children: t$10("decline")
		}), a$1(NextStep, {
			text: t$10("take"),
			onPress: onTake
		})] }),
		children: a$1("div", {
			class: "offer",
			children: [
				loss && a$1("p", {
					class: "small",
					role: "status",
					children: [
						a$1("b", { children: t$10("news_unassigned", { number: loss.number }) }),
						" ",
						w(loss.reason)
					]
				}),
				a$1("p", {
					class: "side",
					children: [a$1("span", {
						class: "grow",
						children: a$1(Badge, {
							kind: "warm",
							icon: "bell",
							children: t$10("new_delivery")
						})
					}), a$1(Countdown, {
						until: expires_at,
						urgent_s: 10,
						onEnd
					})]
				}),
				a$1("p", {
					class: "side wrap",
					children: [pay && a$1("b", {
						class: "pay number",
						children: money(pay)
					}), a$1("span", {
						class: "facts",
						children: [a$1("b", { children: t$10("in_all", { distance: distance(wholeWay(offer, here)) }) }), a$1("span", { children: isReady ? t$10("ready") : t$10("ready_at", { time: time(ready_at) }) })]
					})]
				}),
				a$1("p", {
					class: "side wrap",
					children: [a$1(OrderSize, { size: offer.size }), offer.cash && a$1(Badge, {
						kind: "warm",
						icon: "card",
						children: t$10("take_cash", { amount: money(offer.cash) })
					})]
				}),
				a$1("ol", {
					class: "stops",
					children: [a$1(Leg, {
						icon: "pot",
						name,
						more: address,
						children: toKitchen === void 0 ? void 0 : t$10("from_here", { distance: distance(toKitchen) })
					}), a$1(Leg, {
						icon: "home",
						name: t$10("customer"),
						children: t$10("further", { distance: distance(wayToDoor(offer)) })
					})]
				}),
				a$1(Carried, {
					offer,
					carried
				})
			]
		})
	});
};
var Carried = ({ offer, carried }) => {
	const together = carried.filter((one) => restaurantOf(one) === offer.pickup.restaurant_id);
	if (together.length > 0) return a$1("p", { children: a$1(Badge, {
		kind: "good",
		icon: "bag",
		children: t$10("same_kitchen", { numbers: list(together.map(({ number }) => number)) })
	}) });
	const count = carried.length;
	if (count === 0) return null;
	return a$1("p", {
		class: "soft",
		children: count === 1 ? t$10("you_carry_one") : t$10("you_carry_some", { count })
	});
};
var Leg = ({ icon, name, more, children }) => a$1("li", {
	class: "side",
	children: [
		a$1("span", {
			class: "sign",
			children: a$1(Icon, { name: icon })
		}),
		a$1("span", {
			class: "grow",
			children: [a$1("bdi", {
				class: "strong",
				children: name
			}), more && a$1("span", {
				class: "soft more",
				children: a$1("bdi", { children: more })
			})]
		}),
		a$1("span", {
			class: "number",
			children
		})
	]
});
// src/courier/offers/offers.ts
var over = y$1([]);
var GRACE_MS = 2e3;
var offered = O(() => work.value?.offers.find(({ offer_id }) => !over.value.includes(offer_id)));
var close = ({ offer_id, order_id }) => {
	closeNotifications((one) => one.kind === "courier_offer" && one.order_id === order_id);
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
		const text = isRefused(error, "offer_closed", "not_offerable") ? t$10("offer_gone") : explain(error).text;
		if (status === "accepted") toast({
			text,
			kind: "bad"
		});
	}
	await refresh$1();
	close(offer);
	await resume(order_id);
};
var ringForOffers = () => {
	const id = O(() => offered.value?.offer_id);
	x(() => {
		if (!id.value) return void 0;
		const stop = new AbortController();
		f$1(() => {
			const offer = offered.peek();
			if (!offer) return;
			const { pay, expires_at } = offer;
			announce(t$10("offer_heard", {
				pay: pay ? money(pay) : "",
				distance: t$10("in_all", { distance: distance(wholeWay(offer, here.peek())) })
			}));
			ring((Date.parse(expires_at) - now()) / 1e3, stop.signal);
		});
		return () => stop.abort();
	});
};
// src/core/texts/shifts/index.ts
var t$4 = speakLoaded("shifts");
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
// src/core/time/shifts.ts
var MINUTE_MS = 6e4;
var HOUR_MS = 60 * MINUTE_MS;
var DAY_MS$1 = 24 * HOUR_MS;
var iso = (at) => new Date(at).toISOString();
var firstAfter = (start, time, zone) => {
	const [date] = localOf(iso(start), zone);
	const sameDay = momentOf(date, time, zone);
	if (Date.parse(sameDay) > start) return sameDay;
	return momentOf(iso(Date.parse(date) + DAY_MS$1).slice(0, 10), time, zone);
};
var nextFullHour = (at, zone) => {
	const minute = Number(localOf(iso(at), zone)[1].slice(3));
	return at - at % MINUTE_MS + (60 - minute) * MINUTE_MS;
};
// src/screens/shift-times.tsx
var USUAL_MS = 4 * HOUR_MS;
var AHEAD_MS = 14 * DAY_MS$1;
var JUST_PASSED_MS = 10 * MINUTE_MS;
var period = ({ from, until }) => `${day(from)}, ${time(from)} – ${time(until)}`;
var setEnd = (id, until) => call("PUT /v1/delivery/{id}/shift/end", {
	path: { id },
	body: { until }
});
var EndLine = ({ of: { shift_until: at }, onPress }) => a$1(TimeLine, {
	name: t$4("end"),
	text: at ? `${day(at)}, ${time(at)}` : t$4("no_end"),
	onPress
});
var NextLine = ({ of: { next_shift: next }, onPress }) => a$1(TimeLine, {
	name: t$4("next"),
	text: next ? period(next) : t$4("not_announced"),
	onPress
});
var TimeLine = ({ name, text, onPress }) => {
	const words = a$1("span", {
		class: "grow",
		children: [
			a$1("span", {
				class: "soft",
				children: name
			}),
			" ",
			a$1("b", {
				class: "number",
				children: text
			})
		]
	});
	if (!onPress) return a$1("p", {
		class: "shift-line",
		children: words
	});
	return a$1("button", {
		type: "button",
		class: "shift-line",
		onClick: onPress,
		children: [words, a$1(Icon, { name: "next" })]
	});
};
var Form$1 = ({ of, title, hint, save, removal, remove, onSaved, onClose, children }) => {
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
	return a$1(Sheet, {
		title,
		onClose,
		foot: a$1(Button, {
			kind: "main",
			wide: true,
			onPress: send(save),
			children: t$4("save")
		}),
		children: [
			of.name && a$1("bdi", {
				class: "strong",
				children: of.name
			}),
			children,
			a$1("p", {
				class: "soft",
				children: hint
			}),
			removal && a$1(Button, {
				onPress: send(remove),
				children: removal
			}),
			problem.value && a$1("p", {
				class: "problem",
				role: "alert",
				children: problem.value
			})
		]
	});
};
var Until = ({ value, from }) => a$1(Field, {
	type: "time",
	label: t$4("until"),
	value,
	hint: value.value && value.value <= from ? t$4("next_day") : void 0,
	invalid: value.value ? void 0 : t$4("enter_time")
});
var EndSheet = (dialog) => {
	const { courier_id: id, shift_until } = dialog.of;
	const zone = timeZone();
	const until = useSignal(localOf(shift_until ?? iso(nextFullHour(now(), zone) + USUAL_MS), zone)[1]);
	return a$1(Form$1, {
		...dialog,
		title: t$4("end"),
		hint: t$4("end_hint"),
		save: () => setEnd(id, firstAfter(now(), until.value, zone)),
		removal: shift_until ? t$4("no_end") : void 0,
		remove: () => call("DELETE /v1/delivery/{id}/shift/end", { path: { id } }),
		children: a$1(Until, {
			value: until,
			from: localOf(iso(now()), zone)[1]
		})
	});
};
var NextSheet = (dialog) => {
	const { courier_id: id, next_shift, online } = dialog.of;
	const zone = timeZone();
	const soon = nextFullHour(now() + (online ? DAY_MS$1 - HOUR_MS : 0), zone);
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
	const passed = start <= now() - JUST_PASSED_MS ? t$4("has_passed") : void 0;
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
	return a$1(Form$1, {
		...dialog,
		title: t$4("next"),
		hint: t$4("next_hint"),
		save,
		removal: next_shift ? t$4("withdraw") : void 0,
		remove: () => call("DELETE /v1/delivery/{id}/shift/next", { path: { id } }),
		children: [a$1(Field, {
			type: "date",
			label: t$4("day"),
			value: date,
			hint: day(start),
			invalid: isDay ? void 0 : t$4("bad_day")
		}), a$1("div", {
			class: "shift-span",
			children: [a$1(Field, {
				type: "time",
				label: t$4("from"),
				value: from,
				invalid: from.value ? passed : t$4("enter_time")
			}), a$1(Until, {
				value: until,
				from: from.value
			})]
		})]
	});
};
// src/courier/shift/shift-times.tsx
var WARN_MS = 10 * MINUTE_MS;
var TICK_MS = 1e4;
var SUGGESTED = [
	0,
	1,
	2,
	3,
	4,
	5
];
var EXTENSIONS_MINUTES = [30, 60];
var clock = y$1(now());
var confirmed = y$1(void 0);
var nearEnd = O(() => {
	const { shift_until: end, next_shift: next } = assignments().value ?? {};
	if (!end || !isOnShift() || next && next.from <= end && next.until > end) return void 0;
	const left = Date.parse(end) - clock.value;
	return left <= WARN_MS && left > -6e4 ? end : void 0;
});
var watchShift = () => {
	setInterval(() => {
		clock.value = now();
	}, TICK_MS);
	let wasNear = false;
	nearEnd.subscribe((end) => {
		if (end) ringOnce();
		const work = assignments().value;
		if (wasNear && work && !work.online) {
			const rest = work.deliveries.length > 0 ? ` ${t$4("finish_work")}` : "";
			toast({ text: t$4("has_ended") + rest });
		}
		wasNear = end !== void 0;
	});
};
var workUntil = async (at) => {
	try {
		await setEnd("me", iso(at));
	} catch (error) {
		toast({
			text: explain(error).text,
			kind: "bad"
		});
	}
	await refresh$1();
};
var EndWarning = ({ end = nearEnd.value }) => {
	if (!end || confirmed.value === end) return null;
	const confirm = () => {
		confirmed.value = end;
	};
	return a$1("section", {
		class: "refusals shift-ends",
		children: [a$1("b", {
			role: "alert",
			children: t$4("ends_soon", { time: time(end) })
		}), a$1("div", {
			class: "side",
			children: [EXTENSIONS_MINUTES.map((more) => a$1(Button, {
				label: t$4("extend_by", { time: minutes(more) }),
				onPress: () => workUntil(Date.parse(end) + more * MINUTE_MS),
				children: ["+", minutes(more)]
			}, more)), a$1(Button, {
				onPress: confirm,
				children: t$4("keep_end")
			})]
		})]
	});
};
var ShiftTimes = ({ of: times, isOn }) => {
	const sheet = useSignal();
	const open = (name) => () => {
		sheet.value = name;
	};
	const at = clock.value;
	const next = times.next_shift && Date.parse(times.next_shift.until) > at ? times.next_shift : void 0;
	const of = {
		...times,
		next_shift: next
	};
	const first = nextFullHour(at + HOUR_MS / 2, timeZone());
	return a$1("div", {
		class: "shift-times",
		children: [
			isOn && of.shift_until && a$1(EndLine, {
				of,
				onPress: open("end")
			}),
			isOn && !of.shift_until && a$1("fieldset", { children: [
				a$1("legend", {
					class: "strong",
					children: t$4("until_when")
				}),
				SUGGESTED.map((hours) => first + hours * 36e5).map((end) => a$1(Button, {
					label: t$4("until_time", { time: time(end) }),
					onPress: () => workUntil(end),
					children: time(end)
				}, end)),
				a$1(Button, {
					onPress: open("end"),
					children: t$4("other_time")
				})
			] }),
			a$1(NextLine, {
				of,
				onPress: open("next")
			}),
			!isOn && next && Date.parse(next.from) <= at && a$1("p", {
				role: "status",
				class: "strong",
				children: t$4("is_due")
			}),
			sheet.value === "end" && a$1(EndSheet, {
				of,
				onSaved: refresh$1,
				onClose: open()
			}),
			sheet.value === "next" && a$1(NextSheet, {
				of,
				onSaved: refresh$1,
				onClose: open()
			})
		]
	});
};
// src/courier/screen.tsx
var Pending = () => {
	const own = outbox.refused.value.filter((entry) => entry.owner === owner.value);
	const dismiss = async (order_id) => {
		const entries = own.filter(({ work: said }) => said.order_id === order_id);
		await Promise.all(entries.map(({ key }) => outbox.dismiss(key)));
	};
	const final = own.filter(({ work: said }) => !losses.value.some((it) => it.may_take && it.order_id === said.order_id));
	return a$1($, { children: [
		owner.value && !account.value && a$1("section", {
			class: "refusals",
			children: [a$1("p", {
				class: "refusal",
				children: t$10("steps_wait_login")
			}), a$1(Button, {
				kind: "main",
				large: true,
				wide: true,
				onPress: needLogin,
				children: shared("log_in")
			})]
		}),
		!offered.value && losses.value.map((loss) => a$1(LossCard, { loss }, loss.id)),
		!offered.value && a$1(Giving, {}),
		a$1(Refused, {
			entries: final,
			onAgain: sayAgain,
			onDismiss: dismiss
		})
	] });
};
var Screen = ({ children, ...screen }) => {
	const { name } = pages.now.value;
	const ways = [
		{
			text: t$10("shift"),
			href: pages.to("shift"),
			icon: "bike",
			open: name === "shift",
			count: work.value?.deliveries.length
		},
		{
			text: t$10("pay"),
			href: pages.to("pay"),
			icon: "card",
			open: name === "pay" || name === "payouts"
		},
		{
			text: t$10("messages"),
			href: pages.to("messages"),
			icon: "bell",
			open: name === "messages",
			count: unread()
		},
		{
			text: t$10("me"),
			href: pages.to("me"),
			icon: "person",
			open: name === "me" || name === "tracker"
		}
	];
	const waiting = outbox.waiting.value.filter((entry) => entry.owner === owner.value).length;
	return a$1(Frame, {
		login: LoginSheet,
		app: city().value?.name ?? t$10("app"),
		ways,
		connectionDetail: waiting > 0 ? t$10("steps_wait", { count: waiting }) : void 0,
		...screen,
		children: [
			a$1(Pending, {}),
			!offered.value && a$1(EndWarning, {}),
			children
		]
	});
};
// src/courier/delivery/door-stop.tsx
var ToDoor = ({ task, says }) => {
	const { order } = task;
	const stop = doorOf(task);
	const cash = cashOf(task);
	const isWrong = useSignal(false);
	const open = (is) => () => {
		isWrong.value = is;
	};
	return a$1(Stage, {
		map: a$1(RouteMap, {
			label: t$10("bring_to"),
			task
		}),
		ways: a$1(Ways, { ways: [
			...stop ? [navigationTo(stop)] : [],
			...callTo(stop?.phone),
			{
				text: t$10("problem"),
				icon: "help",
				onPress: open(true)
			}
		] }),
		foot: a$1(NextStep, {
			text: t$10("at_door"),
			onPress: () => says.step("at_door")
		}),
		children: [
			a$1(NextTurn, { task }),
			a$1(StopHead, {
				what: t$10("bring_to"),
				far: metresTo(stop, task),
				aside: order && a$1("span", {
					class: "number",
					children: t$10("promised", { span: span(order.promised.from, order.promised.to) })
				}),
				name: stop?.label ?? t$10("customer"),
				bell: stop?.recipient,
				note: stop?.door_note
			}),
			cash && a$1("p", { children: a$1(Badge, {
				kind: "warm",
				icon: "card",
				children: t$10("take_cash", { amount: money(cash) })
			}) }),
			a$1(LaterStops, { task }),
			isWrong.value && a$1(ProblemSheet, {
				task,
				says,
				onClose: open(false)
			})
		]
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
	return a$1("div", {
		class: "photo",
		children: [
			shown.value && a$1("img", {
				src: shown.value,
				alt: label ?? shared("other_photo")
			}),
			a$1("label", {
				class: value ? "button" : "take",
				children: [
					a$1("input", {
						type: "file",
						accept: "image/*",
						capture: camera ? "environment" : void 0,
						onChange: ({ currentTarget }) => take(currentTarget)
					}),
					a$1(Icon, { name: "camera" }),
					value ? shared("other_photo") : label ?? shared("add_photo")
				]
			}),
			value && a$1("button", {
				type: "button",
				class: "button quiet",
				onClick: () => onChange(void 0),
				children: shared("remove_photo")
			}),
			problem.value && a$1("p", {
				class: "problem",
				role: "alert",
				children: [a$1(Icon, { name: "alert" }), problem.value]
			})
		]
	});
};
// src/courier/delivery/nobody-sheet.tsx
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
	return a$1(Sheet, {
		title: t$10("nobody_opens"),
		onClose,
		foot: a$1(Button, {
			kind: "main",
			large: true,
			wide: true,
			disabled: !isPossible,
			onPress: report,
			children: t$10("nobody_came")
		}),
		children: [a$1("ol", {
			class: "nobody",
			children: [
				a$1(Part, {
					isDone: attempts.length >= ATTEMPTS,
					title: t$10("try_twice"),
					children: [
						a$1("p", {
							class: "soft",
							children: t$10("attempt_tells")
						}),
						attempts.length > 0 && a$1("p", {
							class: "soft number",
							children: t$10("tried_at", { times: list(attempts.map((at) => time(at))) })
						}),
						a$1(Ways, { ways: [...callTo(doorOf(task)?.phone), {
							text: t$10("tried"),
							icon: "bell",
							onPress: () => void says.attempt()
						}] })
					]
				}),
				a$1(Part, {
					isDone: isOver.value,
					title: t$10("wait_until", { time: time(until) }),
					children: !isOver.value && a$1(Countdown, {
						until,
						urgent_s: 0,
						onEnd: () => {
							isOver.value = true;
						}
					})
				}),
				a$1(Part, {
					title: t$10("what_then"),
					children: a$1("p", { children: t$10("paid_and_back", { kitchen }) })
				})
			]
		}), !isPossible && a$1("p", {
			class: "soft small",
			children: t$10("not_yet")
		})]
	});
};
var Part = ({ title, isDone, children }) => a$1("li", {
	class: isDone ? "done" : void 0,
	children: [a$1("h3", { children: [isDone && a$1(Icon, { name: "check" }), title] }), children]
});
// src/courier/delivery/signature-field.tsx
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
		if (canvas.current) listen(canvas.current, line.current, onChange, stop.signal);
		return () => stop.abort();
	}, []);
	return a$1("div", {
		class: "signature",
		children: [a$1("canvas", {
			ref: canvas,
			width: WIDTH,
			height: HEIGHT,
			role: "img",
			"aria-label": t$10("sign_field")
		}), a$1(Button, {
			kind: "quiet",
			onPress: clear,
			children: t$10("clear")
		})]
	});
};
var listen = (canvas, line, onChange, signal) => {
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
// src/courier/delivery/hand-over.tsx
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
	if (task.memory.is_with_support) return a$1(WithSupport, { ...step });
	if (need === "cash") return a$1(Cash, { ...step });
	if (need === "age_check") return a$1(Age, { ...step });
	if (need === "pin") return a$1(Pin, {
		...step,
		problem: problem.value
	});
	if (need === "signature") return a$1(Signature, { ...step });
	if (need === "photo") return a$1(Photo, { ...step });
	return a$1(AtDoor, {
		...step,
		foot: a$1(NextStep, {
			text: t$10("delivered"),
			icon: "check",
			onPress: () => go()
		}),
		children: a$1("h2", { children: t$10("hand_over") })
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
	return a$1(Stage, {
		ways: a$1(Ways, { ways: [
			...callTo(stop?.phone),
			{
				text: t$10("nobody_opens"),
				icon: "bell",
				onPress: turn("nobody")
			},
			{
				text: t$10("problem"),
				icon: "help",
				onPress: turn("problem")
			}
		] }),
		foot,
		children: [
			a$1(StopHead, {
				small: true,
				name: stop?.label ?? t$10("customer"),
				bell: stop?.recipient,
				note: stop?.door_note
			}),
			a$1("section", {
				class: "proof",
				children
			}),
			sheet.value === "nobody" && a$1(NobodySheet, { ...sheetProps }),
			sheet.value === "problem" && a$1(ProblemSheet, { ...sheetProps })
		]
	});
};
var Cash = (step) => {
	const cash = cashOf(step.task);
	return a$1(AtDoor, {
		...step,
		foot: a$1(NextStep, {
			text: t$10("has_cash"),
			icon: "check",
			onPress: () => step.onDone()
		}),
		children: [a$1("h2", {
			class: "amount",
			children: cash && t$10("take_cash", { amount: money(cash) })
		}), a$1("p", {
			class: "soft",
			children: t$10("take_cash_detail")
		})]
	});
};
var Age = (step) => {
	const isRefused = useSignal(false);
	const open = (is) => () => {
		isRefused.value = is;
	};
	return a$1(AtDoor, {
		...step,
		foot: a$1($, { children: [a$1(Button, {
			large: true,
			onPress: open(true),
			children: t$10("is_too_young")
		}), a$1(NextStep, {
			text: t$10("is_old_enough"),
			onPress: () => step.onDone()
		})] }),
		children: [
			a$1("h2", { children: t$10("check_age") }),
			a$1("p", { children: t$10("check_age_detail") }),
			isRefused.value && a$1(ProblemSheet, {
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
	return a$1(AtDoor, {
		...step,
		foot: a$1(NextStep, {
			text: t$10("delivered"),
			icon: "check",
			disabled: !isFull,
			onPress: send
		}),
		children: [
			a$1("h2", { children: t$10("ask_pin") }),
			a$1("p", {
				class: "soft aside",
				children: t$10("ask_pin_detail")
			}),
			a$1(PinPad, {
				label: t$10("ask_pin"),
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
	return a$1(AtDoor, {
		...step,
		foot: a$1(NextStep, {
			text: t$10("delivered"),
			icon: "check",
			disabled: !image.value,
			onPress: send
		}),
		children: [a$1("h2", { children: t$10("let_sign") }), a$1(SignatureField, { onChange: (signature) => {
			image.value = signature;
		} })]
	});
};
var Photo = (step) => {
	const { delivery, memory } = step.task;
	const image = useSignal();
	const isForSupport = memory.tries_left === 0;
	const isAsked = delivery.proof?.includes("photo");
	const asked = step.task.order?.payment_state === "cash_due" ? "photo_in_person" : "photo_at_door";
	const why = isForSupport ? "photo_for_support" : isAsked ? asked : "photo_far";
	const text = t$10(isForSupport ? "send_photo" : "delivered");
	const send = () => step.onDone(void 0, image.value);
	return a$1(AtDoor, {
		...step,
		foot: a$1(NextStep, {
			text,
			icon: "check",
			disabled: !image.value,
			onPress: send
		}),
		children: [
			a$1("h2", { children: t$10("take_photo") }),
			a$1("p", { children: t$10(why) }),
			a$1(PhotoInput, {
				camera: true,
				label: t$10("take_photo"),
				value: image.value,
				onChange: (photo) => {
					image.value = photo;
				}
			})
		]
	});
};
var WithSupport = (step) => a$1(AtDoor, {
	...step,
	children: [
		a$1("h2", { children: t$10("with_support") }),
		a$1("p", { children: t$10("with_support_detail") }),
		a$1(SupportContact, {})
	]
});
// src/courier/delivery/kitchen-stop.tsx
var phoneAt = (task) => {
	const stop = kitchenOf(task);
	return stop?.from_courier ? stop.phone : task.memory.kitchen_phone;
};
var Readiness = ({ task }) => task.order && !isCooking(task) ? a$1(Badge, {
	kind: "good",
	icon: "check",
	children: t$10("ready")
}) : a$1(Badge, {
	kind: "warm",
	icon: "clock",
	children: t$10("ready_at", { time: time(task.delivery.ready_at) })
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
	return a$1(Stage, {
		map: a$1(RouteMap, {
			label: t$10("pick_up"),
			task
		}),
		ways: a$1(Ways, { ways: [
			...stop ? [navigationTo(stop)] : [],
			...callTo(phoneAt(task)),
			{
				text: t$10("problem"),
				icon: "help",
				onPress: open(true)
			}
		] }),
		foot: a$1(NextStep, {
			text: stop?.from_courier ? meeting("arrived") : t$10("at_kitchen"),
			onPress: () => says.step("at_store")
		}),
		children: [
			a$1(NextTurn, { task }),
			a$1(StopHead, {
				what: t$10("pick_up"),
				far,
				aside: a$1(Readiness, { task }),
				name,
				address,
				note: stop?.door_note
			}),
			a$1("p", { children: a$1(OrderSize, { size: task.delivery.size }) }),
			a$1(LaterStops, { task }),
			isGivingBack.value && a$1(GiveBack, {
				onClose: open(false),
				onGiveBack: () => says.step("dropped")
			})
		]
	});
};
var AtKitchen = ({ task, says }) => {
	const stop = kitchenOf(task);
	const [name] = signOf(stop, task.order);
	const isAsking = useSignal(false);
	const isGivingBack = useSignal(false);
	const open = (is) => () => {
		isGivingBack.value = is;
	};
	if (isAsking.value) {
		const back = () => {
			isAsking.value = false;
		};
		return a$1(TakeEarly, {
			says,
			onBack: back
		});
	}
	const take = () => {
		if (!isCooking(task)) return says.step("picked_up");
		isAsking.value = true;
	};
	return a$1(Stage, {
		ways: a$1(Ways, { ways: [...callTo(phoneAt(task)), {
			text: t$10("problem"),
			icon: "help",
			onPress: open(true)
		}] }),
		foot: a$1(NextStep, {
			text: t$10("has_food"),
			icon: "bag",
			onPress: take
		}),
		children: [
			a$1("div", {
				class: "ask-for",
				children: [
					a$1("p", {
						class: "side",
						children: [a$1("span", {
							class: "grow",
							children: t$10("ask_for")
						}), a$1(Readiness, { task })]
					}),
					a$1("p", {
						class: "order-number number",
						children: nameOf(task)
					}),
					a$1("p", { children: [
						a$1("bdi", { children: name }),
						" ",
						a$1(OrderSize, { size: task.delivery.size })
					] }),
					stop?.door_note && a$1("bdi", { children: stop.door_note })
				]
			}),
			task.order && a$1(Bag, { order: task.order }),
			a$1(LaterStops, { task }),
			isGivingBack.value && a$1(GiveBack, {
				onClose: open(false),
				onGiveBack: () => says.step("dropped")
			})
		]
	});
};
var Bag = ({ order }) => a$1("section", {
	class: "bag",
	children: [a$1("h2", { children: t$10("check_bag") }), a$1("ul", { children: order.receipt.lines.map(({ quantity, title, options }, at) => a$1("li", { children: [a$1("b", {
		class: "number",
		children: [count$1(quantity), "×"]
	}), a$1("span", { children: [a$1("bdi", { children: title }), options.length > 0 && a$1("span", {
		class: "soft detail",
		children: a$1("bdi", { children: options.map((option) => option.title).join(" · ") })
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
	return a$1(Stage, {
		foot: a$1($, { children: [a$1(Button, {
			large: true,
			onPress: onBack,
			children: shared("back")
		}), a$1(NextStep, {
			text: t$10("has_food"),
			disabled: code.value.length < 4,
			onPress: take
		})] }),
		children: [
			a$1("h2", { children: t$10("ask_kitchen_number") }),
			a$1("p", {
				class: "soft",
				children: t$10("ask_kitchen_number_detail")
			}),
			a$1(PinPad, {
				label: t$10("kitchen_number"),
				value: code.value,
				problem: problem.value,
				onChange: (value) => {
					code.value = value;
					if (value) problem.value = void 0;
				}
			}),
			a$1(Button, {
				kind: "quiet",
				large: true,
				wide: true,
				onPress: () => says.step("picked_up"),
				children: t$10("is_ready_there")
			})
		]
	});
};
// src/courier/delivery/delivery.tsx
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
	return a$1(Screen, {
		full: true,
		menu: "none",
		title: `${nameOf(task)} · ${t$10(title)}`,
		head: a$1(Numbers, {
			all,
			open: order_id,
			onChoose
		}),
		tools: a$1(ButtonLink, {
			icon: "list",
			label: t$10("menu"),
			href: pages.to("messages")
		}),
		children: a$1(Page, {
			task,
			says
		}, `${order_id} ${state}`)
	});
};
var Numbers = ({ all, open, onChoose }) => a$1("p", {
	class: "numbers",
	children: all.map(({ order_id, number = numberOf(order_id) }) => all.length === 1 ? a$1("b", {
		class: "number",
		children: number
	}, order_id) : a$1("button", {
		type: "button",
		class: "number",
		"aria-pressed": order_id === open,
		onClick: () => onChoose(order_id),
		children: number
	}, order_id))
});
// src/core/texts/applying/index.ts
var a = speakLoaded("applying");
// src/core/texts/account/index.ts
var t$3 = speakLoaded("account");
// src/core/texts/push/index.ts
var t$2 = speakLoaded("push");
// src/screens/push/card.tsx
var DISMISSED = "push-dismissed";
var DISMISSED_MS = 2592e6;
var textOf = (error) => error instanceof CallError ? explain(error).text : t$2("failed");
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
			text: t$2(sent ? "test_sent" : "test_failed"),
			isBad: !sent,
			reason
		};
	};
	const { text, isBad, reason } = outcome.value ?? {};
	return a$1("section", {
		class: "card stack push-card",
		children: [
			a$1("div", {
				class: "side wrap",
				children: [a$1("h2", {
					class: "grow",
					children: t$2("title")
				}), state === "on" ? a$1(Badge, {
					kind: "good",
					icon: "check",
					children: t$2("on")
				}) : a$1(Badge, {
					kind: state === "blocked" ? "warm" : "plain",
					children: t$2(state === "blocked" ? "blocked" : "off")
				})]
			}),
			a$1("p", {
				class: "soft",
				children: t$2(`${state}_about`)
			}),
			state === "off" && a$1(Button, {
				icon: "bell",
				onPress: run(turnPushOn),
				children: t$2("turn_on")
			}),
			state === "on" && a$1("div", {
				class: "side wrap",
				children: [a$1(Button, {
					icon: "bell",
					onPress: run(test),
					children: t$2("test")
				}), a$1(Button, {
					kind: "quiet",
					onPress: run(turnPushOff),
					children: t$2("turn_off")
				})]
			}),
			text && a$1("div", {
				role: isBad ? "alert" : "status",
				children: [a$1("p", {
					class: isBad ? "problem" : void 0,
					children: text
				}), reason && a$1("p", {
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
			text: textOf(error),
			kind: "bad"
		});
	}
};
var Invitation = ({ app, state, onDismiss }) => a$1("div", {
	class: "push-invitation stack",
	children: [a$1("div", {
		class: "side",
		children: [a$1("p", {
			class: "grow strong",
			children: t$2(`why_${app}`)
		}), a$1(Button, {
			kind: "quiet",
			icon: "close",
			label: t$2("not_now"),
			onPress: onDismiss
		})]
	}), state === "off" ? a$1(Button, {
		icon: "bell",
		onPress: turnOn,
		children: t$2("turn_on")
	}) : a$1("p", { children: t$2("needs_install_about") })]
});
var PushInvitation = ({ app }) => {
	const dismissed = useSignal(small.read(DISMISSED) ?? 0);
	const state = pushState();
	if (!((state === "off" || state === "needs_install") && !isPushSettled() && account.value) || Date.now() - dismissed.value < DISMISSED_MS) return null;
	const dismiss = () => {
		dismissed.value = Date.now();
		small.write(DISMISSED, dismissed.value);
	};
	return a$1(Invitation, {
		app,
		state,
		onDismiss: dismiss
	});
};
// src/screens/account.tsx
var AccountSettings = ({ onLogOut = () => logOut(), children }) => a$1("div", {
	class: "stack",
	children: [
		a$1(CitySwitch, {}),
		isLoggedIn() && a$1(Person, {}),
		children,
		isLoggedIn() && a$1(PushCard, {}),
		a$1("section", {
			class: "card",
			children: a$1(OneOf, {
				label: shared("language"),
				value: language.value,
				options: LANGUAGES.map((value) => ({
					value,
					text: a$1("span", {
						lang: value,
						children: NAMES[value]
					})
				})),
				onChange: speak
			})
		}),
		isLoggedIn() && a$1(Button, {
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
var complain$2 = (error) => toast({
	text: explain(error).text,
	kind: "bad"
});
var speak = (chosen) => {
	chooseLanguage(chosen);
	const save = async () => isLoggedIn() && call("PATCH /v1/me", {
		body: { locale: language.peek() },
		city: guest.value?.city
	});
	untilAnswered(save).catch(complain$2);
};
var Person = () => {
	const open = useSignal();
	const channels = useChannels();
	y$2(() => void untilAnswered(readUser).then(learnHome, () => void 0), []);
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
		else await sendCode(contact, "reset").then(askForCode, complain$2);
	};
	const hasPassword = userHasPassword();
	return a$1("section", {
		class: "card stack",
		children: [
			a$1("div", {
				class: "side",
				children: [a$1("div", {
					class: "grow",
					children: [a$1("p", {
						class: "strong",
						children: a$1("bdi", { children: user()?.name })
					}), a$1("p", {
						class: "soft small",
						children: a$1("bdi", { children: contact })
					})]
				}), a$1(Button, {
					icon: "edit",
					label: t$3("change_name"),
					onPress: show("name")
				})]
			}),
			a$1(Button, {
				icon: "lock",
				onPress: hasPassword ? show("password") : setByCode,
				children: hasPassword ? t$3("change_password") : shared("set_password")
			}),
			open.value === "name" && a$1(NameSheet, { onClose: show() }),
			open.value === "password" && a$1(PasswordSheet, {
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
	return a$1(Sheet, {
		title: t$3("change_name"),
		onClose,
		children: a$1(AccountForm, {
			action: t$3("save"),
			onSend: save,
			children: (problems) => a$1(Field, {
				label: shared("your_name"),
				autocomplete: "name",
				maxLength: 200,
				value: name,
				invalid: name.value.trim() ? void 0 : problem$1("field_name"),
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
			if (isRefused(error, "credentials_wrong")) return { "/old": t$3("old_wrong") };
			throw error;
		}
		toast({
			text: shared("password_saved"),
			kind: "good"
		});
		onClose();
	};
	return a$1(Sheet, {
		title: t$3("change_password"),
		onClose,
		children: [a$1(AccountForm, {
			action: shared("save_password"),
			onSend: save,
			children: (problems) => a$1($, { children: [a$1(Field, {
				label: t$3("old_password"),
				type: "password",
				autocomplete: "current-password",
				value: old,
				problem: problems["/old"]
			}), a$1(Field, {
				label: shared("new_password"),
				type: "password",
				autocomplete: "new-password",
				value: password,
				hint: shared("password_hint"),
				problem: problems["/new"] && problem$1("field_password")
			})] })
		}), a$1(Button, {
			kind: "quiet",
			onPress: onForgot,
			children: shared("forgot_password")
		})]
	});
};
// src/screens/applicant.tsx
var useUnconfirmed = () => {
	const channels = useChannels();
	const { contact, verified } = me.value ?? {};
	return contact && verified === false && !whyNoCode(channels, contact) ? contact : void 0;
};
var ConfirmContact = () => {
	const contact = useUnconfirmed();
	if (!contact) return null;
	const confirm = () => sendCode(contact, "login").then(askForCode, (error) => toast({
		text: explain(error).text,
		kind: "bad"
	}));
	return a$1("div", {
		class: "stack applicant-note",
		children: [a$1("p", { children: a("unconfirmed", { contact }) }), a$1(Button, {
			onPress: confirm,
			children: a("confirm")
		})]
	});
};
var Rejection = ({ reason }) => a$1($, { children: [
	a$1("h2", { children: a("rejected") }),
	a$1("blockquote", {
		class: "applicant-note",
		dir: "auto",
		children: reason
	}),
	a$1("p", {
		class: "soft",
		children: a("mend")
	})
] });
// src/courier/offers/sound-test.ts
var trySound = () => {
	testSound();
	toast({ text: t$10("test_sound_hint") });
};
// src/courier/tracker/links.ts
var TRACKERS = {
	traccar: {
		name: "Traccar Client",
		android: "org.traccar.client",
		ios: "id843156974"
	},
	owntracks: {
		name: "OwnTracks",
		android: "org.owntracks.android",
		ios: "id692424691"
	}
};
var TRACCAR_START = "org.traccar.client://action/start";
var TRACCAR_STOP = "org.traccar.client://action/stop";
var OWNTRACKS_USER = "courier";
var TRACCAR_EVERY_S = 5;
var OWNTRACKS_EVERY_S = 10;
var storesOf = (app) => ({
	"Google Play": `https://play.google.com/store/apps/details?id=${TRACKERS[app].android}`,
	"App Store": `https://apps.apple.com/app/${TRACKERS[app].ios}`
});
var serverOf = (app, origin, city) => `${origin}/v1/track/${app === "traccar" ? "osmand" : app}?${new URLSearchParams({ city })}`;
var setupLink = (app, url, key) => {
	if (app === "traccar") return `org.traccar.client://config?${new URLSearchParams({
		url,
		id: key,
		accuracy: "highest",
		distance: "0",
		interval: `${TRACCAR_EVERY_S}`,
		stop_detection: "false"
	})}`;
	return `owntracks:///config?inline=${encodeURIComponent(btoa(JSON.stringify({
		_type: "configuration",
		mode: 3,
		monitoring: 2,
		url,
		auth: true,
		username: OWNTRACKS_USER,
		password: key,
		deviceId: "phone",
		tid: "fd",
		locatorInterval: OWNTRACKS_EVERY_S,
		moveModeLocatorInterval: OWNTRACKS_EVERY_S
	})))}`;
};
// src/courier/shift/shift.tsx
var VEHICLES = [
	"foot",
	"bicycle",
	"scooter",
	"car"
];
var Shift = (shift) => {
	const { isOn, city, here, today, vehicle, payHref, trouble, onVehicle } = shift;
	const at = isOn && here || city.centre;
	const me = {
		name: "me",
		at,
		label: t$10("you_are_here"),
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
	return a$1(Stage, {
		map: a$1(MapView, {
			label: city.name,
			pins,
			fit: waitAt ? [at, waitAt.point] : [at]
		}),
		ways: waitAt && a$1(Ways, { ways: [navigationTo(waitAt)] }),
		foot: a$1(ShiftSwitch, {
			isOn,
			onTurn: shift.onTurn
		}),
		children: [
			isOn && a$1("p", {
				class: "looking",
				role: "status",
				children: t$10("waiting")
			}),
			isOn && shift.waiting,
			a$1("a", {
				class: "today",
				href: payHref,
				children: [
					a$1("span", {
						class: "grow",
						children: [a$1("span", {
							class: "soft",
							children: t$10("today")
						}), a$1("b", {
							class: "number",
							children: today ? money(today.earned) : "–"
						})]
					}),
					a$1("span", {
						class: "number",
						children: today && t$10("deliveries", { count: today.deliveries })
					}),
					a$1(Icon, { name: "next" })
				]
			}),
			trouble && a$1(Hint, {
				icon: "place",
				isBad: true,
				title: t$10(`place_${trouble}`, { city: city.name }),
				children: t$10(`place_${trouble}_detail`)
			}),
			a$1("div", {
				"aria-live": "polite",
				children: waitAt && a$1(Hint, {
					icon: "place",
					title: t$10("wait_near", { name: waitAt.label }),
					children: [here && a$1("span", {
						class: "number",
						"aria-live": "off",
						children: [
							t$10("from_here", { distance: distance(metresBetween(here, waitAt.point)) }),
							".",
							" "
						]
					}), t$10("wait_near_detail")]
				})
			}),
			shift.times && a$1(ShiftTimes, {
				of: shift.times,
				isOn
			}),
			a$1(PushInvitation, { app: "courier" }),
			a$1(Hints, { ...shift }),
			!isOn && vehicle && a$1(OneOf, {
				chips: true,
				label: t$10("vehicle"),
				value: vehicle,
				options: VEHICLES.map((value) => ({
					value,
					text: t$10(value)
				})),
				onChange: onVehicle
			}),
			!isOn && vehicle && a$1(VehicleFacts, { vehicle }),
			!isOn && a$1(Button, {
				kind: "quiet",
				icon: "sound",
				onPress: trySound,
				children: t$10("test_sound")
			})
		]
	});
};
var Hints = ({ isOn, trouble, isAwake, needsTap, isSilent, phone, tracker }) => a$1($, { children: [
	tracker && a$1(TrackerHint, {
		isOn,
		...tracker
	}),
	!isOn && phone && a$1(Hint, {
		icon: "phone",
		children: [phone.number && `${t$10("own_phone_seen")} `, a$1("a", {
			href: phone.href,
			children: a$1("bdi", { children: phone.number ?? t$10("own_phone_missing") })
		})]
	}),
	isOn && isSilent && a$1(Hint, {
		icon: "bell",
		children: t$10("is_silent")
	}),
	isOn && !trouble && a$1(Hint, {
		icon: "sun",
		children: [
			t$10(isAwake ? "stays_on" : "goes_dark"),
			" ",
			needsTap && t$10("tap_for_screen")
		]
	})
] });
var TrackerHint = ({ isOn, app, href }) => {
	if (app !== "traccar") {
		const invitation = a$1("a", {
			href,
			children: t$8("invite")
		});
		return a$1(Hint, {
			icon: "place",
			children: app ? t$8("owntracks_modes") : invitation
		});
	}
	const step = isOn ? "start" : "stop";
	return a$1("div", {
		class: "side wrap",
		children: [a$1(ButtonLink, {
			icon: isOn ? "play" : "pause",
			href: isOn ? TRACCAR_START : TRACCAR_STOP,
			children: t$8(step)
		}), a$1("p", {
			class: "tracker-hint soft small",
			children: t$8(`${step}_about`)
		})]
	});
};
var Hint = ({ icon, title, isBad, children }) => a$1("p", {
	class: isBad ? "hint bad" : "hint",
	role: isBad ? "alert" : void 0,
	children: [a$1(Icon, { name: icon }), a$1("span", { children: [title && a$1("b", { children: title }), children] })]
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
	const busy = turned.value === void 0 ? void 0 : t$10(turned.value ? "starting" : "ending");
	return a$1("button", {
		type: "button",
		role: "switch",
		class: "shift-switch",
		"aria-checked": isOn,
		"aria-disabled": busy !== void 0 || void 0,
		onClick: turn,
		children: [a$1("span", {
			class: "grow",
			children: [a$1("b", { children: busy ?? t$10(isOn ? "on_shift" : "off_shift") }), a$1("span", { children: t$10(isOn ? "on_detail" : "off_detail") })]
		}), a$1("span", {
			class: "track",
			children: busy ? a$1("span", { class: "busy" }) : null
		})]
	});
};
// src/courier/join/welcome.tsx
var Welcome = ({ city, centre, applyHref, onLogIn }) => a$1(Stage, {
	map: centre && a$1(MapView, {
		still: true,
		label: city,
		pins: [],
		fit: [centre]
	}),
	ways: a$1(ButtonLink, {
		large: true,
		wide: true,
		href: applyHref,
		children: t$10("apply")
	}),
	foot: a$1(Button, {
		kind: "main",
		large: true,
		wide: true,
		onPress: onLogIn,
		children: shared("log_in")
	}),
	children: a$1("div", {
		class: "welcome",
		children: [a$1("h2", { children: city ? t$10("welcome", { city }) : t$10("app") }), a$1("ul", { children: [
			a$1(Point, {
				icon: "map",
				text: t$10("promise_pay")
			}),
			a$1(Point, {
				icon: "heart",
				text: t$10("promise_no")
			}),
			a$1(Point, {
				icon: "wifi_off",
				text: t$10("promise_offline")
			})
		] })]
	})
});
var Point = ({ icon, text }) => a$1("li", { children: [a$1(Icon, { name: icon }), text] });
var InReview = () => a$1(Stage, { children: a$1("div", {
	class: "welcome alone",
	children: [
		a$1("span", {
			class: "sign",
			children: a$1(Icon, { name: "clock" })
		}),
		a$1("h2", { children: t$10("in_review") }),
		a$1("p", {
			class: "soft",
			children: t$10("in_review_detail")
		})
	]
}) });
// src/courier/join/apply.tsx
var apply$1 = async (vehicle) => {
	if (!account.peek()) {
		if (!await needLogin() || me.peek()?.verified === false) return;
	}
	await call("POST /v1/delivery/signup", { body: { vehicle } });
	await readMe();
	pages.go(pages.to("shift"), "replace");
};
var reapply = async (vehicle) => {
	await call("POST /v1/delivery/{id}/reapply", {
		path: { id: "me" },
		body: { vehicle }
	});
	await contentOf("courier").refresh(readCourier);
};
var Apply = () => {
	y$2(() => {
		if (account.peek()) learnMe();
	}, []);
	return a$1("div", {
		class: "stack apply",
		children: [
			a$1("p", {
				class: "soft",
				children: t$10("apply_detail")
			}),
			a$1(Form, {
				action: t$10("send_application"),
				onSend: apply$1
			}),
			account.value ? a$1(AccountSettings, {}) : a$1("p", {
				class: "soft",
				children: a("code_next")
			})
		]
	});
};
var Applied = ({ courier }) => courier.rejection == null ? a$1(InReview, {}) : a$1(Stage, { children: a$1("div", {
	class: "stack apply",
	children: [
		a$1(Rejection, { reason: courier.rejection }),
		a$1(Form, {
			first: courier.vehicle,
			action: a("again"),
			onSend: reapply
		}),
		a$1(SupportContact, {})
	]
}) });
var Form = ({ first, action, onSend }) => {
	const vehicle = useSignal(first ?? small.read("vehicle") ?? "bicycle");
	const isUnconfirmed = useUnconfirmed() !== void 0;
	const send = () => onSend(vehicle.value).catch((error) => toast({
		text: explain(error).text,
		kind: "bad"
	}));
	return a$1($, { children: [
		a$1(OneOf, {
			label: t$10("vehicle"),
			value: vehicle.value,
			options: VEHICLES.map((value) => ({
				value,
				text: t$10(value)
			})),
			onChange: (value) => {
				vehicle.value = value;
				small.write("vehicle", value);
			}
		}),
		a$1(ConfirmContact, {}),
		a$1(Button, {
			kind: "main",
			wide: true,
			large: true,
			disabled: isUnconfirmed,
			onPress: send,
			children: action
		})
	] });
};
// src/courier/offers/waiting.tsx
var EVERY_MS = 1e4;
var LiveWaiting = ({ here }) => {
	const list = useSignal([]);
	y$2(() => {
		const stop = new AbortController();
		const asked = {
			path: { id: "me" },
			signal: stop.signal,
			within_ms: EVERY_MS
		};
		const read = async () => {
			const found = await call("GET /v1/delivery/{id}/waiting", asked).catch(() => void 0);
			if (!stop.signal.aborted) list.value = found?.data ?? [];
		};
		read();
		const timer = setInterval(() => document.hidden || read(), EVERY_MS);
		return () => {
			clearInterval(timer);
			stop.abort();
		};
	}, [assigned.value]);
	return a$1(WaitingList, {
		list: list.value,
		here
	});
};
var WaitingList = ({ list, here }) => list.length === 0 ? null : a$1("section", {
	class: "stack",
	"aria-label": w("title"),
	children: [a$1("h2", { children: w("title") }), list.map((offer) => a$1(Row, {
		offer,
		here
	}, offer.order_id))]
});
var Row = ({ offer, here }) => {
	const { order_id, pickup, ready_at, pay, cash, size } = offer;
	const [name, address] = signOf(pickup);
	return a$1("article", {
		class: "waiting-delivery",
		"aria-label": name,
		children: [
			a$1("p", {
				class: "side",
				children: [a$1("b", {
					class: "grow",
					children: a$1("bdi", { children: name })
				}), pay && a$1("b", {
					class: "number",
					children: money(pay)
				})]
			}),
			a$1("p", {
				class: "soft",
				children: [
					a$1("bdi", { children: address }),
					a$1("br", {}),
					t$10("in_all", { distance: distance(wholeWay(offer, here)) }),
					" · ",
					Date.parse(ready_at) <= now() ? t$10("ready") : t$10("ready_at", { time: time(ready_at) })
				]
			}),
			a$1("p", {
				class: "side wrap",
				children: [a$1(OrderSize, { size }), cash && a$1(Badge, {
					kind: "warm",
					icon: "card",
					children: t$10("take_cash", { amount: money(cash) })
				})]
			}),
			a$1(Button, {
				kind: "main",
				wide: true,
				onPress: () => take(order_id),
				children: w("take")
			})
		]
	});
};
// src/courier/pay/days.ts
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
// src/courier/pay/earned.ts
var PARTS = [
	"delivery_base",
	"distance",
	"tip",
	"call_out"
];
var isPayout = ({ what }) => what === "paid_out" || what === "payout_failed";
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
// src/courier/route/itinerary.ts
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
// src/courier/route/route.ts
var AGAIN_MS = 5e3;
var RETRY_MS = 2e4;
var PLAN_MS = 6e4;
var stored = (name) => contentRevision.value >= 0 ? contentOf(name).value : void 0;
var plan = () => contentOf("plan");
var route = () => contentOf("route");
var chosen$2 = y$1();
var itinerary = O(() => itineraryOf({
	deliveries: work.value?.deliveries ?? [],
	plan: stored("plan") ?? [],
	here: here.value,
	chosen: chosen$2.value,
	kitchenOf: (order_id) => memoryOf(order_id).kitchen
}));
var choose = (order_id) => {
	chosen$2.value = itinerary.peek().visits.find((visit) => visit.order_id === order_id)?.key;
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
		if (now?.isOff && !before?.isOff) speak$1(t$10("off_route"));
	});
	const tell = x(() => {
		const due = isSpeaking.value && progress.value && callOf(progress.value);
		if (!due || spoken.has(due)) return;
		spoken.add(due);
		speak$1(due.text);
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
// src/courier/tracker/state.ts
var TRACKER = "tracker";
var ownPath = () => ({ id: me.value?.courier_id ?? "me" });
var readTracker = () => answer("GET /v1/delivery/{id}/tracker", { path: ownPath() });
var chosen$1 = y$1();
var trackerApp = () => chosen$1.value ?? small.read("tracker-app") ?? "traccar";
var chooseTrackerApp = (app) => {
	chosen$1.value = app;
	small.write("tracker-app", app);
};
// src/courier/at-work.tsx
var says = (delivery) => {
	const { order_id } = delivery;
	const praise = (status) => {
		const isOver = !work.peek()?.deliveries.some((one) => one.order_id === order_id);
		const number = delivery.number ?? numberOf(order_id);
		if (status === "delivered" && isOver) toast({
			text: t$10("was_delivered", { number }),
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
	return a$1(Screen, {
		title: t$10("new_delivery"),
		full: true,
		menu: "none",
		children: a$1(Offer, {
			offer,
			here: here.value,
			carried: work.value?.deliveries ?? [],
			loss: losses.value.find(({ order_id }) => order_id !== offer.order_id),
			onTake: () => reply(offer, "accepted"),
			onDecline: () => reply(offer, "declined"),
			onEnd: () => close(offer)
		}, offer.offer_id)
	});
};
var AtWork = () => {
	const deliveries = work.value?.deliveries ?? [];
	const { next } = itinerary.value;
	if (!next) return a$1(Screen, {
		title: t$10("shift"),
		full: true,
		children: a$1(OnOrOff, {})
	});
	return a$1(Delivery, {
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
var OnOrOff = () => a$1(Shown, {
	name: "courier",
	read: readCourier,
	children: (courier) => {
		const known = city().value;
		if (!courier.approved) return a$1(Applied, { courier });
		return known ? a$1(LiveShift, {
			courier,
			city: known
		}) : a$1(Skeleton, {});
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
		today.refresh(() => answer("GET /v1/delivery/{id}/earnings", asked));
	}, [from, assigned.value]);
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
	const tracker = useContent(TRACKER, readTracker).value;
	const earned = today.value && earnedIn(today.value);
	const place = work.value?.wait_at;
	return a$1(Shift, {
		isOn: isOnShift(),
		times: work.value,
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
		waiting: a$1(LiveWaiting, { here: here.value }),
		trouble: trouble.value,
		isAwake: canStayAwake() && !isLockRefused.value,
		needsTap: isLockRefused.value,
		tracker: tracker && {
			app: tracker.active ? trackerApp() : void 0,
			href: pages.to("tracker")
		},
		isSilent: isSilent.value,
		phone: me.value && {
			number: me.value.phone,
			href: pages.to("me")
		},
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
// src/courier/me/look.ts
var LOOKS = [
	"auto",
	"light",
	"dark"
];
var NAME = "look";
var chosen = y$1("auto");
var look = chosen;
var apply = (next) => {
	chosen.value = next;
	if (next === "auto") delete document.documentElement.dataset.scheme;
	else document.documentElement.dataset.scheme = next;
};
var startLook = () => apply(small.read(NAME) ?? "auto");
var chooseLook = (next) => {
	small.write(NAME, next);
	apply(next);
};
// src/courier/me/own-phone.tsx
var OwnPhone = () => {
	const saved = me.value?.phone ?? "";
	const phone = useText(saved);
	const problem = useSignal();
	const isBusy = useSignal(false);
	y$2(() => {
		phone.value = saved;
	}, [saved]);
	const save = async (event) => {
		event.preventDefault();
		if (isBusy.value) return;
		isBusy.value = true;
		problem.value = void 0;
		try {
			phone.value = (await call("PATCH /v1/me", { body: { phone: phone.value } })).phone ?? "";
			await readMe();
			toast({
				text: t$10("saved"),
				kind: "good"
			});
		} catch (error) {
			const { text, fields } = explain(error);
			problem.value = fields["/phone"] ? t$10("own_phone_wrong") : text;
		} finally {
			isBusy.value = false;
		}
	};
	return a$1("form", {
		class: "card stack",
		onSubmit: save,
		children: [a$1(Field, {
			label: t$10("own_phone"),
			type: "tel",
			autocomplete: "tel",
			value: phone,
			hint: t$10("own_phone_seen"),
			problem: problem.value
		}), a$1(Submit, {
			kind: "plain",
			busy: isBusy.value,
			children: t$10("save_phone")
		})]
	});
};
// src/courier/me/me.tsx
var Me = (props) => {
	const { quality, notifications, onNotifications, onLogOut } = props;
	return a$1("div", {
		class: "me-page",
		children: [
			a$1(AccountSettings, {
				onLogOut: () => onLogOut("here"),
				children: [
					a$1(OwnPhone, {}),
					quality && a$1(Score, { of: quality }),
					a$1(Riding, { ...props }),
					a$1(Rows, { children: [a$1(Row$1, {
						picture: a$1(Icon, { name: "place" }),
						title: t$8("title"),
						detail: t$8("invite"),
						href: pages.to("tracker")
					}), a$1(Row$1, {
						picture: a$1(Icon, { name: "sound" }),
						title: t$10("test_sound"),
						onPress: trySound
					})] }),
					notifications && a$1(Reach, {
						notifications,
						onChange: onNotifications
					}),
					a$1("section", {
						class: "card",
						children: a$1(OneOf, {
							label: t$10("look"),
							value: look.value,
							options: LOOKS.map((value) => ({
								value,
								text: t$10(`look_${value}`)
							})),
							onChange: chooseLook
						})
					})
				]
			}),
			a$1(Button, {
				kind: "quiet",
				onPress: () => onLogOut("everywhere"),
				children: t$10("log_out_everywhere")
			}),
			a$1(SupportContact, {}),
			a$1(LegalLinks, {})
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
	return a$1("section", {
		class: "card stack",
		children: [
			a$1(Switch, {
				label: t$10("auto_accept"),
				detail: t$10("auto_accept_detail"),
				on: autoAccept ?? false,
				disabled: autoAccept === void 0,
				onChange: (isOn) => isSending.value || change(isOn)
			}),
			isSending.value && a$1("p", {
				class: "soft small",
				role: "status",
				children: shared("sending")
			}),
			canSpeak() && a$1(Switch, {
				label: t$10("speak_turns"),
				on: isSpeaking.value,
				onChange: chooseVoice
			})
		]
	});
};
var LOST = [
	"failed",
	"given_back",
	"late",
	"stars"
];
var lostText = (part) => t$10(`lost_${LOST.find((known) => known === part) ?? "other"}`);
var Score = ({ of: { score, window_days, parts, measure } }) => a$1("section", {
	class: "card score",
	children: [
		a$1("h2", { children: t$10("quality") }),
		typeof score === "number" ? a$1($, { children: [
			a$1("p", {
				class: "points number",
				children: count$1(score)
			}),
			a$1("p", {
				class: "soft",
				children: t$10("quality_detail", { count: window_days })
			}),
			a$1("ul", { children: parts.filter(({ lost }) => lost > 0).map(({ part, lost }) => a$1("li", {
				class: "side",
				children: [a$1("span", {
					class: "grow",
					children: lostText(part)
				}), a$1("b", {
					class: "number",
					children: t$10("points", { count: lost })
				})]
			}, part)) })
		] }) : a$1("p", {
			class: "soft",
			children: t$10("quality_none")
		}),
		measure && a$1(Holds, { measure })
	]
});
var MEASURES = [
	"warn",
	"limit",
	"pause",
	"hide"
];
var Holds = ({ measure: { action, until, reason } }) => a$1("div", {
	class: "measure",
	children: [a$1(Icon, { name: "alert" }), a$1("p", { children: [
		a$1("b", { children: t$10(`measure_${MEASURES.find((known) => known === action) ?? "warn"}`) }),
		" ",
		until && t$10("measure_until", { time: `${day(until)} ${time(until)}` }),
		reason && a$1("span", {
			class: "detail",
			children: a$1("bdi", { children: reason })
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
	return a$1("section", {
		class: "card",
		children: a$1(AnyOf, {
			label: t$10("reach_me"),
			values: chosen.value,
			options: CHANNELS.map((value) => ({
				value,
				text: t$10(value)
			})),
			onChange: change
		})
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
	return a$1(Button, {
		icon: "download",
		...look,
		onPress: save
	});
};
// src/ui/money.tsx
var Money = ({ of }) => a$1("span", {
	class: "number money",
	children: money(of)
});
var Receipt = ({ lines }) => a$1("dl", {
	class: "receipt",
	children: lines.map(({ text, detail, amount, total }, at) => a$1("div", {
		class: total ? "total" : void 0,
		children: [a$1("dt", { children: [text, detail && a$1("span", {
			class: "soft small detail",
			children: detail
		})] }), a$1("dd", { children: a$1(Money, { of: amount }) })]
	}, at))
});
// src/courier/pay/pay.tsx
var Pay = ({ earnings, lacksAccount, table }) => {
	const { total, deliveries, parts, rows } = earnedIn(earnings);
	const lines = parts.map(({ name, amount }) => ({
		text: t$10(`part_${name}`),
		amount
	}));
	return a$1("div", {
		class: "pay-page",
		children: [
			a$1("p", {
				class: "total",
				children: [a$1("b", {
					class: "number",
					children: money(total)
				}), a$1("span", {
					class: "number",
					children: t$10("deliveries", { count: deliveries })
				})]
			}),
			rows.length === 0 ? a$1(Empty, {
				icon: "bike",
				title: t$10("nothing_earned"),
				children: t$10("nothing_earned_detail")
			}) : a$1("section", {
				class: "card",
				children: a$1(Receipt, { lines })
			}),
			a$1(Next, { earnings }),
			a$1(Rows, { children: a$1(Row$1, {
				picture: a$1(Icon, { name: lacksAccount ? "alert" : "card" }),
				title: t$9("payouts_and_account"),
				detail: lacksAccount && t$9("no_account"),
				href: pages.to("payouts")
			}) }),
			rows.length > 0 && a$1($, { children: [a$1(Rows, { children: rows.map((row, at) => a$1(Row$1, {
				title: titleOf(row),
				detail: `${day(row.at)} ${time(row.at)}`,
				end: a$1(Money, { of: row.amount })
			}, at)) }), a$1(Download, {
				large: true,
				wide: true,
				...table,
				children: t$10("save_table")
			})] })
		]
	});
};
var titleOf = ({ what, order_id }) => {
	if (what === "paid_out") return t$10("row_payout");
	if (what === "payout_failed") return t$10("row_payout_failed");
	return order_id ? t$10("row_order", { number: numberOf(order_id) }) : t$10("row_other");
};
var Next = ({ earnings }) => {
	const next = payoutOf(earnings);
	const { cash } = earnings;
	return a$1("section", {
		class: "card next",
		children: [
			a$1("p", {
				class: "side",
				children: [a$1("b", {
					class: "grow",
					children: t$10("next_payout")
				}), a$1("b", { children: a$1(Money, { of: {
					...next,
					amount: Math.max(next.amount, 0)
				} }) })]
			}),
			cash && cash.amount > 0 && a$1("p", {
				class: "side",
				children: [a$1("span", {
					class: "grow",
					children: [t$10("cash_in_hand"), a$1("span", {
						class: "soft small detail",
						children: t$10("cash_detail")
					})]
				}), a$1(Money, { of: cash })]
			}),
			next.amount < 0 && a$1("p", { children: t$10("you_owe", { amount: money({
				...next,
				amount: -next.amount
			}) }) })
		]
	});
};
var PeriodBar = ({ unit, back, name, onTurn }) => a$1("div", {
	class: "period",
	children: [a$1("fieldset", {
		class: "side",
		"aria-label": name,
		children: ["day", "week"].map((one) => a$1(Button, {
			pressed: one === unit,
			onPress: () => onTurn(one, 0),
			children: t$10(one)
		}, one))
	}), a$1("div", {
		class: "side",
		children: [
			a$1(Button, {
				icon: "back",
				label: t$10("earlier"),
				onPress: () => onTurn(unit, back + 1)
			}),
			a$1("b", {
				class: "grow",
				"aria-live": "polite",
				children: name
			}),
			a$1(Button, {
				icon: "next",
				label: t$10("later"),
				disabled: back === 0,
				onPress: () => onTurn(unit, back - 1)
			})
		]
	})]
});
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
	return code === "login_not_fresh" || code === "gateway_silent" ? t$9(code) : explain(error).text;
};
var ibanProblem = (iban) => {
	const found = ibanFault(iban);
	if (found?.fault === "length") return t$9("iban_length", found);
	return found && t$9(`iban_${found.fault}`);
};
var REFUSED = {
	"/holder": "holder_refused",
	"/iban": "iban_refused",
	"/bic": "bic_wrong"
};
var BankSheet = ({ of, title = t$9("account"), save, onClose }) => {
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
			"/holder": body.holder ? void 0 : t$9("holder_missing"),
			"/iban": ibanProblem(body.iban)
		};
		if (Object.values(typed).some(Boolean)) return typed;
		try {
			await withFreshLogin(() => save(body));
		} catch (error) {
			const { fields } = explain(error);
			const found = Object.entries(REFUSED).find(([pointer]) => pointer in fields);
			return found ? { [found[0]]: t$9(found[1]) } : { "": explainAccount(error) };
		}
		toast({
			text: t$9("saved"),
			kind: "good"
		});
		onClose();
	};
	return a$1(Sheet, {
		title,
		onClose,
		children: a$1(AccountForm, {
			action: t$9("save"),
			onSend: send,
			children: (problems) => a$1($, { children: [
				a$1(Field, {
					label: t$9("holder"),
					value: holder,
					hint: t$9("holder_hint"),
					maxLength: HOLDER_LETTERS,
					problem: problems["/holder"]
				}),
				a$1(Field, {
					label: "IBAN",
					value: iban,
					autocomplete: "off",
					problem: problems["/iban"]
				}),
				a$1(Field, {
					optional: true,
					label: "BIC",
					value: bic,
					autocomplete: "off",
					hint: t$9("bic_hint"),
					problem: problems["/bic"]
				}),
				of.way && of.owner !== "company" && a$1("p", {
					class: "money-note",
					children: t$9("will_hold")
				})
			] })
		})
	});
};
var BankCard = ({ of, title = t$9("account"), save, children }) => {
	const isOpen = useSignal(false);
	const show = (on) => () => {
		isOpen.value = on;
	};
	const { way, bank, held_until: held } = of;
	return a$1("section", {
		class: "card stack",
		children: [
			a$1("h2", { children: title }),
			way === "connect" ? a$1("p", { children: t$9("connected") }) : bank ? a$1("p", { children: [a$1("bdi", {
				class: "strong money-below",
				children: bank.holder
			}), a$1("bdi", {
				class: "number",
				children: bank.iban
			})] }) : a$1("p", {
				class: "soft",
				children: t$9("no_account")
			}),
			held && a$1("p", {
				class: "money-note",
				children: t$9("held", {
					date: date(held),
					time: time(held)
				})
			}),
			save && a$1(Button, {
				wide: true,
				icon: way ? "edit" : "add",
				onPress: show(true),
				children: t$9(bank && way !== "connect" ? "change_account" : "add_account")
			}),
			children,
			save && isOpen.value && a$1(BankSheet, {
				of,
				title,
				save,
				onClose: show(false)
			})
		]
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
// src/core/texts/paged/index.ts
var t$1 = speakLoaded("paged");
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
	return a$1(Shown, {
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
			return a$1($, { children: [(rows.length > 0 || !next) && children(rows, first), next && a$1(Button, {
				onPress: load,
				children: t$1("show_more")
			})] });
		}
	}, name);
};
speakLoaded("papers");
// src/screens/money/papers.tsx
var readPdf = (id) => () => call("GET /v1/papers/{id}/pdf", {
	path: { id },
	slow: true
});
// src/screens/money/parts.ts
var negative = ({ amount, currency }) => ({
	amount: 0 - amount,
	currency
});
var lineOf = ({ kind, amount }) => ({
	text: t$9.find(`part_${kind}`) ?? kind,
	amount
});
var linesOf = (parts) => parts.toSorted(({ amount: { amount: a } }, { amount: { amount: b } }) => a < 0 && b < 0 ? a - b : b - a).map(lineOf);
// src/screens/money/payouts.tsx
var wayOf = (way) => t$9.find(`way_${way ?? "by_hand"}`) ?? `${way}`;
var PayoutState = ({ of }) => {
	const state = of.state ?? "paid";
	return a$1(Badge, {
		kind: state === "paid" ? "good" : state === "failed" ? "bad" : "warm",
		children: t$9.find(state) ?? state
	});
};
var periodOf = ({ through }, style) => through && t$9("through", { date: calendar(through, style) });
var Statement = ({ of }) => of.statement_id ? a$1(Download, {
	wide: true,
	name: `statement-${of.made_at.slice(0, 10)}.pdf`,
	read: readPdf(of.statement_id),
	children: t$9("get_statement")
}) : null;
var PayoutSheet = ({ of, onClose, title, children }) => {
	const { parts = [], other, cash, amount, state, reason } = of;
	const lines = [
		...linesOf(parts),
		{
			text: t$9("carried"),
			amount: other ?? {
				...amount,
				amount: 0
			}
		},
		{
			text: t$9("cash_kept"),
			amount: negative(cash)
		}
	].filter((line) => line.amount.amount !== 0);
	return a$1(Sheet, {
		title: title ?? t$9("payout_of", { date: date(of.made_at) }),
		onClose,
		children: [
			a$1("p", { children: [
				a$1(PayoutState, { of }),
				" ",
				wayOf(of.way),
				a$1("span", {
					class: "soft money-below",
					children: periodOf(of)
				}),
				a$1("bdi", {
					class: "soft money-below",
					children: reason
				})
			] }),
			state === "failed" && a$1("p", {
				class: "money-note",
				children: [
					t$9("failed_about"),
					" ",
					of.problem && a$1("bdi", {
						class: "money-below",
						children: [
							"(",
							of.problem,
							")"
						]
					})
				]
			}),
			a$1(Receipt, { lines: [...lines, {
				text: t$9("payout"),
				amount,
				total: true
			}] }),
			a$1(Statement, { of }),
			(state === "in_transit" || state === "refused") && a$1("p", {
				class: "soft small",
				children: t$9("statement_later")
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
	return a$1("section", {
		class: "stack",
		children: [a$1("h2", { children: t$9("payouts") }), a$1(Paged, {
			name: `payouts/${payee}`,
			read,
			children: (rows) => {
				if (rows.length === 0) return a$1("p", {
					class: "soft",
					children: t$9("no_payouts")
				});
				const shown = rows.find(({ payout_id }) => payout_id === opened.value);
				return a$1($, { children: [a$1(Rows, { children: rows.map((payout) => a$1(Row$1, {
					title: date(payout.made_at),
					detail: periodOf(payout, "short"),
					end: a$1("span", {
						class: "money-end",
						children: [a$1("b", {
							class: "number",
							children: money(payout.amount)
						}), a$1(PayoutState, { of: payout })]
					}),
					onPress: open(payout.payout_id)
				}, payout.payout_id)) }), shown && a$1(PayoutSheet, {
					of: shown,
					onClose: open()
				})] });
			}
		}, payee)]
	});
};
// src/courier/pay/payouts.tsx
var path$1 = { id: "me" };
var ACCOUNT = "payout-account";
var readAccount = () => answer("GET /v1/delivery/{id}/payout-account", { path: path$1 });
var save = async (body) => contentOf(ACCOUNT).set(await call("PUT /v1/delivery/{id}/payout-account", {
	path: path$1,
	body
}));
var PayoutsPage = () => a$1("div", {
	class: "money-page",
	children: [a$1(Shown, {
		name: ACCOUNT,
		read: readAccount,
		children: (account) => a$1(BankCard, {
			of: account,
			save
		})
	}), a$1(Payouts, {
		payee: "me",
		read: (cursor) => answer("GET /v1/delivery/{id}/payouts", {
			path: path$1,
			query: { cursor }
		})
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
	const name = `earned/${query.from}/${unit.value}`;
	const read = () => answer("GET /v1/delivery/{id}/earnings", {
		path,
		query
	});
	y$2(() => void contentOf(name).load(read), [assigned.value]);
	const account = useContent(ACCOUNT, readAccount).value;
	const table = {
		name: `earnings-${localOf(query.from, zone)[0]}.csv`,
		read: () => call("GET /v1/delivery/{id}/earnings", {
			path,
			query: {
				...query,
				format: "csv"
			}
		})
	};
	return a$1($, { children: [a$1(PeriodBar, {
		unit: unit.value,
		back: back.value,
		name: unit.value === "day" ? day(from) : `${day(from)} – ${day(to - 1)}`,
		onTurn: (next, weeks) => {
			unit.value = next;
			back.value = weeks;
		}
	}), a$1(Shown, {
		name,
		read,
		children: (earnings) => a$1(Pay, {
			earnings,
			lacksAccount: account && !account.way,
			table
		})
	}, name)] });
};
var complain$1 = (error) => toast({
	text: explain(error).text,
	kind: "bad"
});
var MessagesPage = () => {
	y$2(() => markRead, []);
	return a$1(Messages, { items: news().value?.items ?? [] });
};
var MePage = () => {
	const quality = useContent("quality", () => answer("GET /v1/delivery/{id}/quality", { path }));
	const notifications = useContent("notifications", () => answer("GET /v1/me/notifications"));
	const change = async (next) => {
		try {
			await call("PUT /v1/me/notifications", { body: next });
			contentOf("notifications").set(next);
			toast({
				text: t$10("saved"),
				kind: "good"
			});
		} catch (error) {
			complain$1(error);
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
				text: t$10("saved"),
				kind: "good"
			});
		} catch (error) {
			complain$1(error);
		}
	};
	return a$1(Me, {
		quality: quality.value,
		notifications: notifications.value,
		onNotifications: change,
		autoAccept: courier.value && (courier.value.auto_accept ?? false),
		onAutoAccept: accept,
		onLogOut: (where) => logOut(where).catch(complain$1)
	});
};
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
// src/courier/tracker/page.tsx
var LOOK_MS = 5e3;
var APPS = ["traccar", "owntracks"];
var refresh = () => contentOf(TRACKER).refresh(readTracker);
var complain = (error) => toast({
	text: explain(error).text,
	kind: "bad"
});
var shownKey = y$1();
onForget(() => {
	shownKey.value = void 0;
});
var TrackerPage = () => {
	y$2(() => {
		const timer = setInterval(() => document.hidden || refresh(), LOOK_MS);
		return () => clearInterval(timer);
	}, []);
	const make = async () => {
		shownKey.value = (await call("POST /v1/delivery/{id}/tracker", { path: ownPath() })).key;
		await refresh();
	};
	const end = async () => {
		await call("DELETE /v1/delivery/{id}/tracker", { path: ownPath() });
		shownKey.value = void 0;
		await refresh();
	};
	return a$1(Shown, {
		name: TRACKER,
		read: readTracker,
		children: (tracker) => a$1(TrackerSetup, {
			tracker,
			app: trackerApp(),
			secret: tracker.active ? shownKey.value : void 0,
			onMake: () => make().catch(complain),
			onEnd: () => end().catch(complain)
		})
	});
};
var TrackerSetup = ({ tracker, app, secret, onMake, onEnd }) => a$1("div", {
	class: "tracker-page stack",
	children: [
		a$1("p", { children: t$8("about") }),
		a$1("p", {
			class: "soft",
			children: t$8("off_shift")
		}),
		tracker.active && !secret && a$1(Heard, {
			of: tracker,
			onEnd
		}),
		a$1("section", {
			class: "card stack",
			children: [
				a$1("h2", { children: t$8("install") }),
				a$1(OneOf, {
					bare: true,
					label: t$8("which"),
					value: app,
					options: APPS.map((value) => ({
						value,
						text: TRACKERS[value].name,
						detail: t$8(`${value}_about`)
					})),
					onChange: chooseTrackerApp
				}),
				a$1("div", {
					class: "pair",
					children: Object.entries(storesOf(app)).map(([store, href]) => a$1("a", {
						class: "button plain",
						href,
						target: "_blank",
						rel: "noreferrer",
						children: store
					}, store))
				})
			]
		}),
		a$1("section", {
			class: "card stack",
			children: [a$1("h2", { children: t$8("connect") }), secret ? a$1(Connect, {
				app,
				secret
			}) : a$1($, { children: [a$1("p", {
				class: "soft",
				children: t$8(tracker.active ? "replaces" : "key_about")
			}), a$1(Button, {
				kind: tracker.active ? "plain" : "main",
				icon: "lock",
				onPress: onMake,
				children: t$8(tracker.active ? "make_new" : "make")
			})] })]
		}),
		a$1("section", {
			class: "card stack",
			children: [
				a$1("h2", { children: t$8("run") }),
				a$1("p", {
					class: "soft",
					children: t$8("allow")
				}),
				app === "owntracks" && a$1("p", {
					class: "soft",
					children: t$8("owntracks_modes")
				}),
				app === "traccar" && tracker.active && a$1("div", {
					class: "pair",
					children: [a$1(ButtonLink, {
						href: "org.traccar.client://action/start",
						children: t$8("start")
					}), a$1(ButtonLink, {
						href: "org.traccar.client://action/stop",
						children: t$8("stop")
					})]
				})
			]
		}),
		secret && a$1(Heard, {
			of: tracker,
			onEnd
		})
	]
});
var Heard = ({ of: { heard_at }, onEnd }) => a$1("section", {
	class: "card stack",
	children: [
		a$1("div", {
			class: "side wrap",
			children: [a$1("h2", {
				class: "grow",
				children: t$8("yours")
			}), a$1(Badge, {
				kind: "good",
				icon: "check",
				children: t$8("active")
			})]
		}),
		a$1("p", { children: heard_at ? t$8("heard", {
			day: day(heard_at),
			time: time(heard_at)
		}) : t$8("not_heard") }),
		a$1(Button, {
			onPress: onEnd,
			children: t$8("end")
		})
	]
});
var Connect = ({ app, secret }) => {
	const url = serverOf(app, location.origin, city().value?.slug ?? "");
	return a$1($, { children: [
		app === "owntracks" && a$1("p", { children: t$8("owntracks_links") }),
		a$1(ButtonLink, {
			kind: "main",
			href: setupLink(app, url, secret),
			children: t$8("set_up", { app: TRACKERS[app].name })
		}),
		a$1("p", {
			class: "soft",
			children: t$8("key_once")
		}),
		a$1("details", { children: [a$1("summary", { children: t$8("by_hand") }), a$1("div", {
			class: "stack",
			children: [
				a$1(Value, {
					name: t$8("server"),
					text: url
				}),
				app === "owntracks" && a$1(Value, {
					name: t$8("user"),
					text: "courier"
				}),
				a$1(Value, {
					name: t$8(app === "traccar" ? "identifier" : "password"),
					text: secret
				}),
				a$1("p", {
					class: "soft",
					children: t$8(`${app}_settings`)
				})
			]
		})] })
	] });
};
var Value = ({ name, text }) => {
	const shown = _$1(null);
	const copy = async () => toast({ text: t$8(await copyFrom(shown.current) ? "copied" : "selected") });
	return a$1("div", {
		class: "side",
		children: [a$1("p", {
			class: "grow",
			children: [a$1("span", {
				class: "soft small",
				children: name
			}), a$1("code", {
				ref: shown,
				dir: "ltr",
				children: text
			})]
		}), a$1(Button, {
			label: `${t$8("copy")}: ${name}`,
			onPress: copy,
			children: t$8("copy")
		})]
	});
};
// src/courier/main.tsx
var NEW_MS = 6e4;
var Stranger = () => {
	if (!(pages.now.value.name === "apply" || account.value !== void 0)) {
		const { name = "", centre } = city().value ?? {};
		return a$1(Screen, {
			title: t$10("app"),
			full: true,
			menu: "none",
			tools: a$1(CitySwitch, {}),
			children: a$1(Welcome, {
				city: name,
				centre,
				applyHref: pages.to("apply"),
				onLogIn: needLogin
			})
		});
	}
	const back = account.value ? void 0 : { href: pages.to("shift") };
	return a$1(Screen, {
		title: t$10("apply"),
		menu: "none",
		back,
		tools: a$1(CitySwitch, {}),
		children: a$1(Apply, {})
	});
};
var Page = () => {
	if (!isOpen.value) return a$1(Skeleton, {});
	const isCourier = me.value?.courier_id || work.value;
	const isApplying = pages.now.value.name === "apply";
	if (account.value && !me.value && !isCourier && !isApplying) return a$1(Screen, {
		title: t$10("app"),
		menu: "none",
		children: a$1(Skeleton, {})
	});
	if (!owner.value || !isCourier) return a$1(Stranger, {});
	if (offered.value) return a$1(OfferPage, {});
	switch (pages.now.value.name) {
		case "pay": return a$1(Screen, {
			title: t$10("pay"),
			children: a$1(PayPage, {})
		});
		case "payouts": return a$1(Screen, {
			title: t$9("payouts"),
			back: { href: pages.to("pay") },
			children: a$1(PayoutsPage, {})
		});
		case "messages": return a$1(Screen, {
			title: t$10("messages"),
			children: a$1(MessagesPage, {})
		});
		case "me": return a$1(Screen, {
			title: t$10("me"),
			children: a$1(MePage, {})
		});
		case "tracker": return a$1(Screen, {
			title: t$8("title"),
			back: { href: pages.to("me") },
			children: a$1(TrackerPage, {})
		});
		case "lost": return a$1(Screen, {
			title: shared("page_unknown"),
			children: a$1(Lost, { start: pages.to("shift") })
		});
		default: return a$1(AtWork, {});
	}
};
var tell = (item) => {
	if (now() - Date.parse(item.at) >= NEW_MS) return;
	const text = newsText(item);
	toast({ text });
	if (![
		"joined",
		"swapped",
		"hand_over",
		"not_needed"
	].includes(item.kind)) return;
	ringOnce();
	speak$1(text);
};
var onStart = () => {
	startLook();
	prepareSound();
	ringForOffers();
	startVoice();
	startPush("courier", "/courier/", pages.go);
	startWork(tell).then(watchLosses).then(watchShift).then(startRoute);
};
startApp({
	name: "courier",
	path: "/courier/",
	touch: "large",
	page: Page,
	onStart
});
