// node_modules/preact/dist/preact.mjs
var n$1;
var t$17;
var r$4;
var i$2;
var f$3;
var u$2;
var o$3;
var e$2;
var l$2;
var c$3;
var a$4;
var s$3;
var h$3 = Symbol.for("pv");
var p$3 = {};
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
		__v: o || ++t$17,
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
	for (w$2(t) || (t = [t]), l = H(r, t, b, l, g = t.length), s = 0; s < g; s++) null != (v = r.__k[s]) && (h = ~v.__i && b[v.__i] || p$3, v.__i = s, k = N(n, v, h, f, u, o, e, l, c, a), d = v.__e, (h.ref != v.ref || 8 & h.__u) && (h.ref && E(h.ref, null, v, h), v.ref && a.push(v.ref, v.__c || d, v)), _ = _ || d, !(4 & v.__u) || v.__v && l && l == h.__e && "function" == typeof v.type ? "function" == typeof v.type && void 0 !== k ? l = k : d && (l = d.nextSibling) : l = I(v, l, n, !h.__v), h.__ && (h.__ = h.__e = null), v.__u &= -21);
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
	else if ("o" == t[0] && "n" == t[1]) "function" != typeof r && (r = null), (n.__e || (n.__e = {}))[t] = r, r && "function" == typeof i || (o = a$4[t] || (a$4[t] = T$1(t)), (n.__a || (n.__a = {}))[t] = c$3, u = t != (t = t.replace(l$2, "$1")), (t = t.slice(2))[0] < "a" && (t = t.toLowerCase()), r ? n.addEventListener(t, o, u) : n.removeEventListener(t, o, u));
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
			if (i = i[t], null == r[e$2]) r[e$2] = c$3++;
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
	} else l = r.__e = D$1(i.__e, r, i, f, u, o, e, c, a, t);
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
function D$1(t, r, i, f, u, o, e, l, c, a) {
	var s, h, y, w, _, k, b, m, M = i.props || p$3, $ = r.props, x = r.type;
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
	n$1.__ && n$1.__(t, r), 9 == r.nodeType && (r = r.documentElement), f = (i = t && 32 & t.__u) ? null : r.__k, r.__k = m$4($, { children: [t] }), u = [], o = [], N(r, r.__k, f || p$3, p$3, r.namespaceURI, f ? null : r.firstChild ? d$3.call(r.childNodes) : null, u, f ? f.__e : r.firstChild, i, o), B$1(u, r.__k, o), r.__k.props.children = null;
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
	return t.__c = "__cC" + s$3++, t.__ = n, t.Provider = (t.Consumer = function(n, t) {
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
} }, t$17 = 0, r$4 = function(n) {
	return null != n && n.constructor === h$3;
}, x$2.prototype.setState = function(n, t) {
	var r = this.__s;
	r && r != this.state || (r = this.__s = _$2({}, this.state)), "function" == typeof n && (n = n(_$2({}, r), this.props)), n && (_$2(r, n), this.__v && (t && this.__k.push(t), C$1(this)));
}, x$2.prototype.forceUpdate = function(n) {
	this.__v && (this.__g |= 4, n && this.__h.push(n), C$1(this));
}, x$2.prototype.render = $, i$2 = [], u$2 = 0, o$3 = function(n, t) {
	return n.__v.__b - t.__v.__b;
}, e$2 = Symbol(), l$2 = /(PointerCapture)$|Capture$/i, c$3 = 0, a$4 = {}, s$3 = 0;
// node_modules/preact/hooks/dist/hooks.mjs
var t$16;
var r$3;
var u$1;
var o$2 = Object.is;
var i$1 = 0;
var f$2 = [];
var c$2 = [];
var e$1 = n$1;
var a$3 = e$1.__r;
var v$1 = e$1.diffed;
var l$1 = e$1.__c;
var h$2 = e$1.unmount;
function m$3(n) {
	var u = t$16++;
	e$1.__h && e$1.__h(r$3, u, i$1 || n), i$1 = 0;
	var o = r$3.__H || (r$3.__H = {
		__: [],
		__h: []
	});
	return o.__[u] || (o.__[u] = {});
}
function s$2(n) {
	return i$1 = 1, p$2(D, n);
}
function p$2(n, t, u) {
	var i, f = m$3(2);
	return f.t = n, f.__c || (f.__ = [u ? u(t) : D(void 0, t), function(n) {
		var t = (f.__N || f.__)[0], r = f.t(t, n);
		o$2(t, r) || (f.__N = [r, f.__[1]], f.__c.setState({}));
	}], f.__c = r$3, r$3.__f || (r$3.__f = !0, r$3.shouldComponentUpdate = (i = r$3.shouldComponentUpdate, function(n, t, r) {
		var u = this.__H;
		if (!u) return !0;
		var f = !1, c = this.props != n;
		if (u.__.some(function(n) {
			n.__N && (f = !0, o$2(n.__[0], n.__N[0]) || (c = !0));
		}), i) {
			var e = i.call(this, n, t, r);
			return f ? e || c : e;
		}
		return !f || c;
	}))), f.__;
}
function y$2(n, t) {
	var u = m$3(3);
	!e$1.__s && C(u.__H, t) && (u.__P = !0, u.__ = n, u.u = t, r$3.__H.__h.push(u));
}
function d$2(n, t) {
	var u = m$3(4);
	!e$1.__s && C(u.__H, t) && (u.__P = !1, u.__ = n, u.u = t, r$3.__h.push(u));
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
function T(n) {
	var t = r$3.context[n.__c], u = m$3(9);
	return u.c = n, t ? (u.__ ?? (u.__ = !0, t.sub(r$3)), t.props.value) : n.__;
}
function j$2() {
	for (var n = m$3(11), t = r$3.__v; !n.__;) {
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
	}; t = c$2.shift();) u();
	c$2 = r;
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
	while (c$2.length);
}
e$1.__k = x$1, e$1.__r = function(n) {
	a$3 && a$3(n);
	var u = n.__c, o = u.__H;
	o && (r$3 == u ? u.__h = [] : (o.__h.some(z), o.__h.some(B)), o.__h = [], o.__.some(function(n) {
		n.__N && (n.__ = n.__N), n.u = n.__N = void 0;
	})), r$3 = u, t$16 = 0;
}, e$1.diffed = function(n) {
	v$1 && v$1(n);
	var t = n.__c;
	t && t.__H && (t.__H.__h.length && k$1(f$2.push(t)), t.__H.__.some(function(n) {
		n.u && (n.__H = n.u);
	})), r$3 = null;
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
				u.__P = r, k$1(c$2.push(u));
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
function D(n, t) {
	return "function" == typeof t ? t(n) : t;
}
// node_modules/@preact/signals-core/dist/signals-core.module.js
var i = Symbol.for("preact-signals");
function t$15() {
	if (!(v > 1)) {
		var i, t = !1;
		(function() {
			var i = c$1;
			c$1 = void 0;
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
			s$1++;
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
		s$1 = 0;
		v--;
		if (t) throw i;
	} else v--;
}
function r$2(i) {
	if (v > 0) return i();
	u = ++e;
	v++;
	try {
		return i();
	} finally {
		t$15();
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
var s$1 = 0;
var e = 0;
var u = 0;
var c$1 = void 0;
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
			if (s$1 > 100) throw new Error("Cycle detected");
			(function(i) {
				if (0 !== v && 0 === s$1) {
					if (i.l !== u) {
						i.l = u;
						c$1 = {
							S: i,
							v: i.v,
							i: i.i,
							o: c$1
						};
					}
				}
			})(this);
			this.v = i;
			this.i++;
			a$2++;
			v++;
			try {
				for (var r = this.t; void 0 !== r; r = r.x) r.t.N();
			} finally {
				t$15();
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
	this.g = a$2 - 1;
	this.f = 4;
}
j$1.prototype = new l();
j$1.prototype.h = function() {
	this.f &= -3;
	if (1 & this.f) return !1;
	if (32 == (36 & this.f)) return !0;
	this.f &= -5;
	if (this.g === a$2) return !0;
	this.g = a$2;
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
			t$15();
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
		t$15();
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
			return !Array.isArray(o.value) && !r$4(o.value);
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
	r$2(function() {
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
var COMMON$1 = [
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
var keptAs = (name, city) => `fd.${COMMON$1.includes(name) ? app$1 : appIn(city)}.${name}`;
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
var NAME = "code";
var KEEP_MS$1 = 9e5;
var awaited = y$1();
var awaitedCode = awaited;
var recallCode = () => {
	const kept = small.read(NAME);
	if (kept && kept.sent_at > now() - KEEP_MS$1) awaited.value = kept;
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
	if (held && held.ends_at - now() < SOON_MS) await atMost(city ? OTHER_CITY_MS : REFRESH_MS, refresh$1(held, city));
	return headerOf(loginIn(city));
};
var refresh$1 = (old, city) => alone(keptAs("refresh", city), async () => {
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
	if (held && await refresh$1(held, city)) return true;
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
var currency$1 = y$1("EUR");
var decimals = y$1(2);
var otherDecimals = new Map();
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
var decimalsOf = (code) => code === currency$1.value ? decimals.value : otherDecimals.get(code) ?? usualDecimals(code);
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
var time$1 = (at, timeZone) => times("clock", {
	hour: "2-digit",
	minute: "2-digit"
}, timeZone).format(new Date(at));
var span = (from, to, timeZone) => [...new Set([time$1(from, timeZone), time$1(to, timeZone)])].join(" – ");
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
	if (!script.startsWith("kitchen")) return;
	const follow = (done) => x(() => void load(script, language.value, done));
	if (!scripts.has(script)) scripts.set(script, new Promise(follow));
	await scripts.get(script);
};
// src/core/texts/kitchen/index.ts
var t$14 = speakLoaded("kitchen");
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
		if (isLoginRefused(error)) await atMost(OTHER_CITY_MS, refresh$1(held, from));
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
var known$1 = new Content("city");
var city = () => known$1;
var read$5 = () => answer("GET /v1/city");
var loadCity = () => city().load(read$5);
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
var changeOverWhen = (isQuiet) => x(() => {
	if (waiting$1.value && isQuiet()) changeOver(waiting$1.value);
});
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
var leave$1 = () => {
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
	onForget(leave$1, DEVICE);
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
// src/core/texts/shared/index.ts
var shared = speakLoaded("shared");
// src/core/texts/cities/index.ts
var t$13 = speakLoaded("cities");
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
var SHOWN_MS = 5e3;
var WITH_ACTION_MS = 1e4;
var SIGNS$1 = {
	good: "check",
	bad: "alert"
};
var shown$1 = y$1([]);
var heard$1 = y$1("");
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
	heard$1.value = text;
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
		children: heard$1.value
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
var Row = ({ title, detail, picture, end, href, onPress, pale }) => {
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
var POSITION_MS$1 = 15e3;
var positionOfDevice$1 = () => new Promise((resolve, reject) => {
	const found = ({ coords }) => resolve({
		lat: coords.latitude,
		lng: coords.longitude
	});
	const options = {
		enableHighAccuracy: true,
		timeout: POSITION_MS$1,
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
	return state === "granted" ? cityAt(await positionOfDevice$1()) : void 0;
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
		const city = await positionOfDevice$1().then(cityAt, () => void 0);
		if (city) location.assign(addressIn(city));
		isLost.value = !city;
	};
	const last = findCity(small.read("last-city"));
	const back = last && { back: { href: startIn(last.slug) } };
	return a$1(Shell, {
		title: t$13("choose"),
		app: t$13("choose"),
		menu: "none",
		connection: "on",
		...back,
		children: a$1("div", {
			class: "city-list stack",
			children: [
				Boolean(linkedCity(location.href)) && a$1("p", {
					role: "alert",
					children: t$13("unknown")
				}),
				a$1(Button, {
					icon: "map",
					onPress: locate,
					children: t$13("locate")
				}),
				isLost.value && a$1("p", {
					role: "alert",
					children: t$13("not_located")
				}),
				a$1(Rows, { children: cities.value.toSorted((a, b) => a.name.localeCompare(b.name)).map((city) => a$1(Row, {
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
			label: t$13("change", { city }),
			children: [a$1("bdi", { children: city }), a$1(Icon, { name: "down" })]
		})
	}) : null;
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
	}, LOOK_MS$2);
	document.addEventListener("visibilitychange", () => document.hidden || loadCity());
	const later = () => {
		forgetOldContent();
		keepApp(path).catch(() => void 0);
	};
	if (document.readyState === "complete") later();
	else window.addEventListener("load", later, { once: true });
};
// src/core/api/polling.ts
var POLL_MS = 15e3;
var usePolling = (isWanted, load) => {
	const newest = _$1(load);
	newest.current = load;
	y$2(() => {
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
// src/core/texts/problems/index.ts
var problem = speakLoaded("problems");
// src/core/api/support.ts
var CODES = [
	"banned",
	"order_declined",
	"internal"
];
var noted$1 = new WeakSet();
var needsSupport = y$1(false);
var noteForSupport = (problem) => {
	if (!CODES.includes(problem.code) || noted$1.has(problem)) return;
	noted$1.add(problem);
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
	noteForSupport(problem);
	const fields = (problem.errors ?? []).map(({ pointer }) => [pointer, fieldText(pointer)]);
	return {
		text: textOf$3(problem),
		fields: Object.fromEntries(fields)
	};
};
var textOf$3 = (problem$1) => {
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
// src/ui/skeleton.tsx
var Skeleton = ({ rows = 4, plain }) => a$1("div", {
	class: "skeleton",
	role: "status",
	children: [a$1("span", {
		class: "heard",
		children: shared("loading")
	}), Array.from({ length: rows }, (_, row) => a$1("div", { class: plain ? "grey text" : "grey entry" }, row))]
});
// src/ui/loaded.tsx
var FRESH_MS = 6e4;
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
	return a$1($, { children: [problem !== void 0 && at !== void 0 && now() - at > FRESH_MS && a$1("p", {
		class: "aged",
		role: "status",
		children: [a$1("span", {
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
var workplace = () => {
	const places = me.value?.restaurants ?? [];
	const found = places.find(({ restaurant_id: id }) => id === chosen$1.value?.restaurant_id);
	return isOnShift() ? found : found ?? places[0];
};
var isOnShift = () => chosen$1.value?.isOn ?? false;
var here = () => ({ id: (workplace() ?? chosen$1.value)?.restaurant_id ?? "" });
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
var numberOf$1 = (order) => order.number ?? order.order_id.slice(-4).toUpperCase();
var ageToCheck = ({ fulfilment, receipt }) => fulfilment === "pickup" ? contentsOf(...receipt.lines).age : 0;
// src/kitchen/board/orders.ts
var STATES$3 = [
	"placed",
	"accepted",
	"preparing",
	"ready",
	"handed_off"
];
var PAGE$5 = 100;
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
			state: STATES$3,
			limit: PAGE$5,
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
	const changed = ({ lacks_courier, courier_expected_at }) => ({
		...order,
		lacks_courier,
		courier_expected_at
	});
	content.set((content.value ?? []).map((one) => one.order_id === order.order_id ? changed(one) : one));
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
// src/core/food/rescued.ts
var isRemade = ({ state, timeline }) => [
	"accepted",
	"preparing",
	"ready"
].includes(state) && timeline.some(({ what }) => what === "order.remake");
// src/core/texts/rescued/index.ts
var rescued = speakLoaded("rescued");
// src/core/texts/kitchen-courier/index.ts
var t$12 = speakLoaded("kitchen-courier");
// src/kitchen/board/courier-note.tsx
var CourierNote = ({ order }) => {
	const { lacks_courier, courier_expected_at: at } = order;
	if (at) return a$1("p", {
		class: "soft",
		children: t$12("expected", { time: time$1(at) })
	});
	if (!lacks_courier) return null;
	return a$1("p", {
		class: "said",
		children: [a$1(Icon, { name: "bike" }), t$12("nobody")]
	});
};
// src/kitchen/board/ticket.tsx
var Ticket = ({ order, way, end, look, place, onTouch, onOpen, children }) => {
	const number = numberOf$1(order);
	const note = order.note ?? "";
	const isUrgent = isAllergy(note);
	const age = ageToCheck(order);
	return a$1("article", {
		class: `ticket ${look ?? ""}`,
		"aria-label": t$14("order", { number }),
		"data-moved": place % 4,
		onPointerDown: onTouch,
		children: a$1("div", {
			class: "inside",
			children: [
				a$1("header", { children: [
					a$1("h3", { children: onOpen ? a$1("button", {
						type: "button",
						class: "open",
						onClick: onOpen,
						children: [
							a$1("span", {
								class: "number",
								children: number
							}),
							a$1("span", {
								class: "heard",
								children: t$14("details")
							}),
							a$1(Icon, { name: "next" })
						]
					}) : a$1("span", {
						class: "number",
						children: number
					}) }),
					a$1("p", {
						class: "way",
						children: way
					}),
					a$1("div", {
						class: "end",
						children: end
					})
				] }),
				a$1("div", {
					class: "what",
					children: [
						isRemade(order) && a$1(Note, {
							urgent: false,
							text: rescued("cook_again")
						}),
						isUrgent && a$1(Note, { text: note }),
						a$1(Dishes$2, { lines: order.receipt.lines }),
						note && !isUrgent && a$1(Note, { text: note }),
						age > 0 && a$1(Note, {
							urgent: false,
							text: t$14("check_age", { age })
						}),
						a$1(CourierNote, { order })
					]
				}),
				children && a$1("footer", { children })
			]
		})
	});
};
var Dishes$2 = ({ lines }) => a$1("ul", {
	class: "dishes",
	children: lines.map((line, place) => a$1("li", { children: [a$1("b", {
		class: line.quantity > 1 ? "times many" : "times",
		children: [line.quantity, "×"]
	}), a$1("div", {
		class: "grow",
		children: [
			a$1("bdi", {
				class: "dish",
				children: line.title
			}),
			line.options.length > 0 && a$1("p", {
				class: "options-chosen",
				children: line.options.map(({ option_id: id, title, quantity }) => a$1("span", { children: a$1("bdi", { children: quantity > 1 ? `${quantity}× ${title}` : title }) }, id))
			}),
			line.note && a$1(Note, { text: line.note })
		]
	})] }, place))
});
var Note = ({ text, urgent }) => {
	const isUrgent = urgent ?? isAllergy(text);
	return a$1("p", {
		class: isUrgent ? "said allergy" : "said",
		children: [a$1(Icon, { name: isUrgent ? "alert" : "note" }), a$1("span", { children: [isUrgent && a$1("b", { children: [t$14("allergy"), " "] }), a$1("bdi", { children: text })] })]
	});
};
var Due = ({ at }) => {
	const left = useComputed(() => minutesTo(at, second.value));
	const isLate = left.value < 0;
	return a$1("div", {
		class: isLate ? "due late" : "due",
		children: [a$1("bdi", {
			class: "left number",
			children: left.value === 0 ? t$14("now") : isLate ? `+${minutes(-left.value)}` : minutes(left.value)
		}), a$1("time", {
			class: "number",
			dateTime: at,
			children: time$1(at)
		})]
	});
};
// src/kitchen/board/columns.tsx
var URGENT_S = 60;
var Column = (props) => a$1("section", {
	class: `column ${props.class}`,
	"aria-label": props.name,
	children: [a$1("h2", { children: [
		a$1(Icon, { name: props.icon }),
		props.name,
		props.count > 0 && a$1(Count, { value: props.count })
	] }), a$1("div", {
		class: "tickets",
		children: [props.count === 0 && a$1("p", {
			class: "none",
			children: props.empty
		}), props.children]
	})]
});
var Columns = ({ places, onOpen }) => {
	const { fresh, cooking, later, ready, returning } = places;
	return a$1("div", {
		class: "board",
		children: [
			a$1(Column, {
				name: t$14("new"),
				icon: "bell",
				class: "fresh",
				count: fresh.length,
				empty: t$14("no_new"),
				children: fresh.map((order, place) => a$1(Fresh, {
					order,
					place,
					onOpen
				}, order.order_id))
			}),
			a$1(Column, {
				name: t$14("cooking"),
				icon: "pot",
				class: "cooking",
				count: cooking.length,
				empty: t$14("no_cooking"),
				children: [cooking.map((order, place) => a$1(Cooking, {
					order,
					place,
					onOpen
				}, order.order_id)), later.length > 0 && a$1(Later, {
					orders: later,
					onOpen
				})]
			}),
			a$1(Column, {
				name: t$14("ready"),
				icon: "bag",
				class: "ready",
				count: ready.length + returning.length,
				empty: t$14("no_ready"),
				children: [returning.map((order, place) => a$1(Returning, {
					order,
					place
				}, order.order_id)), ready.map((order, place) => a$1(Ready, {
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
	return a$1(Ticket, {
		order,
		place,
		look: isRinging(order) ? "new" : void 0,
		way: a$1(Way, { order }),
		end: order.accept_by && a$1(Countdown, {
			until: order.accept_by,
			urgent_s: URGENT_S
		}),
		onTouch: () => void touch(order),
		onOpen: () => onOpen("details", order),
		children: [a$1("div", {
			class: "side",
			children: [a$1("p", {
				class: "grow soft",
				"aria-hidden": "true",
				children: !slot && t$14("ready_in")
			}), a$1("button", {
				type: "button",
				class: "cannot",
				onClick: () => onOpen("reject", order),
				children: t$14("cannot")
			})]
		}), slot ? a$1(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: () => take(),
			children: t$14("accept_for", {
				day: day(slot),
				time: time$1(slot)
			})
		}) : a$1("fieldset", {
			class: "ready-in",
			disabled: isSending.value,
			children: [a$1("legend", {
				class: "heard",
				children: t$14("ready_in")
			}), READY_IN.map((answer) => a$1(Button, {
				large: true,
				kind: answer === own ? "main" : "plain",
				onPress: () => take(answer),
				children: a$1("span", {
					class: "answer number",
					children: [
						answer,
						" ",
						a$1("small", { children: "min" })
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
	return a$1(Ticket, {
		order,
		place,
		look: isRinging(order) ? "new" : isLate.value ? "late" : void 0,
		way: a$1(Way, { order }),
		end: at && a$1(Due, { at }),
		onTouch: () => void touch(order),
		onOpen: () => onOpen("details", order),
		children: substitution ? a$1("p", {
			class: "asked",
			role: "status",
			children: [a$1("span", {
				class: "grow",
				children: t$14("asked")
			}), a$1(Countdown, {
				until: substitution.answer_by,
				urgent_s: 0
			})]
		}) : a$1("div", {
			class: "steps",
			children: [isWaiting && a$1(Button, {
				kind: "main",
				large: true,
				icon: "pot",
				onPress: () => told$1(say(order, { status: "preparing" })),
				children: t$14("start")
			}), a$1(Button, {
				kind: isWaiting ? "plain" : "main",
				large: true,
				icon: "check",
				onPress: () => told$1(say(order, { status: "ready" })),
				children: t$14("is_ready")
			})]
		})
	});
};
var Later = ({ orders, onOpen }) => a$1("section", {
	class: "later",
	children: [a$1("h3", { children: t$14("later") }), a$1("ul", { children: orders.map((order) => a$1("li", { children: a$1("button", {
		type: "button",
		onClick: () => onOpen("details", order),
		children: [
			a$1("b", {
				class: "number",
				children: numberOf$1(order)
			}),
			a$1("span", {
				class: "grow",
				children: order.receipt.lines.map(({ title }) => title).join(", ")
			}),
			order.ready_at && a$1("span", {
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
var Ready = ({ order, place, onOpen }) => a$1(Ticket, {
	order,
	place,
	look: "calm",
	way: a$1(Way, { order }),
	end: order.ready_at && a$1(Waits, { since: order.ready_at }),
	onOpen: () => onOpen("details", order),
	children: order.fulfilment === "pickup" && a$1(Button, {
		kind: "main",
		large: true,
		wide: true,
		onPress: () => onOpen("hand_over", order),
		children: t$14("hand_over")
	})
});
var Waits = ({ since }) => {
	return a$1("bdi", {
		class: "waits number",
		children: t$14("waits", { minutes: minutes(useComputed(() => Math.max(0, -minutesTo(since, second.value))).value) })
	});
};
var Returning = ({ order, place }) => a$1(Ticket, {
	order,
	place,
	look: "late",
	way: t$14("comes_back"),
	end: null,
	children: order.handover_code && a$1("p", {
		class: "code",
		children: [
			t$14("say_code"),
			" ",
			a$1("b", {
				class: "number",
				children: order.handover_code
			})
		]
	})
});
var Way = ({ order }) => {
	if (order.fulfilment === "pickup") return a$1($, { children: t$14("pickup") });
	if (order.state === "placed") return a$1($, { children: t$14("delivery") });
	if (order.delivery_state === "at_store") return a$1("b", {
		class: "is-here",
		children: [a$1(Icon, { name: "bike" }), t$14("courier_here")]
	});
	return a$1($, { children: t$14(order.delivery_state === "assigned" ? "courier_coming" : "courier_sought") });
};
// src/core/phone.ts
var NUMBER = /^\+([17]|2[07]|3[0-469]|4[013-9]|5[1-8]|6[0-6]|8[1246]|9[0-58]|\d{3})(\d+)$/;
var spacedPhone = (text) => text.replace(NUMBER, (_, country, rest) => `+${country} ${rest.replace(/\d{3}(?=\d\d)/g, "$& ")}`);
// src/ui/layout/sheet-end.ts
var SheetEnd = Q(null);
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
// src/kitchen/print/paper.tsx
var Paper = ({ order }) => {
	const { receipt, note, ready_at: ready, when } = order;
	const age = ageToCheck(order);
	const isCash = order.payment_state === "cash_due" && order.fulfilment === "pickup";
	return a$1($, { children: [
		a$1("header", { children: [a$1("b", {
			class: "name",
			children: numberOf$1(order)
		}), ready && a$1("p", {
			class: "end",
			children: [when !== "asap" && a$1("small", { children: day(ready) }), time$1(ready)]
		})] }),
		a$1("p", { children: [
			t$14(order.fulfilment === "pickup" ? "pickup" : "delivery"),
			" · ",
			t$14("placed_at"),
			" ",
			time$1(order.placed_at)
		] }),
		isRemade(order) && a$1(Said, { text: rescued("cook_again") }),
		note && a$1(Said, { text: note }),
		a$1("ul", { children: receipt.lines.map((line, at) => a$1(Line$1, { line }, at)) }),
		age > 0 && a$1("p", {
			class: "framed",
			children: t$14("check_age", { age })
		}),
		isCash && a$1("p", {
			class: "cash",
			children: [
				t$14("to_pay"),
				" ",
				a$1("b", { children: money(receipt.total) })
			]
		}),
		a$1("footer", { children: order.restaurant_name })
	] });
};
var Line$1 = ({ line }) => a$1("li", { children: [a$1("b", { children: [line.quantity, "×"] }), a$1("div", { children: [
	a$1("bdi", {
		class: "strong",
		children: line.title
	}),
	line.options.map(({ option_id: id, title, quantity }) => a$1("p", { children: ["+ ", quantity > 1 ? `${quantity}× ${title}` : title] }, id)),
	line.note && a$1(Said, { text: line.note })
] })] });
var Said = ({ text }) => a$1("p", {
	class: isAllergy(text) ? "framed warning" : "framed",
	children: [isAllergy(text) && a$1("b", { children: [t$14("allergy"), " "] }), text]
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
	J(a$1(Paper, { order }), host);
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
var reveal = (message) => message?.scrollIntoView({ block: "nearest" });
var Problem = ({ text }) => a$1("div", {
	role: "alert",
	children: text && a$1("p", {
		class: "problem",
		ref: reveal,
		children: [a$1(Icon, { name: "alert" }), text]
	}, text)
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
	return a$1(Sheet, {
		aside: true,
		title: t$14("order", { number: numberOf$1(order) }),
		onClose,
		children: [
			a$1("dl", {
				class: "facts",
				children: [
					a$1(Fact, {
						name: t$14("promised"),
						children: [order.when === "asap" ? "" : `${day(promised.from)}, `, span(promised.from, promised.to)]
					}),
					order.ready_at && a$1(Fact, {
						name: t$14("ready_at"),
						children: time$1(order.ready_at)
					}),
					a$1(Fact, {
						name: t$14("total"),
						children: money(order.receipt.total)
					}),
					code && order.fulfilment === "delivery" && a$1(Fact, {
						name: t$14("courier_code"),
						children: code
					})
				]
			}),
			order.recipient && a$1("p", {
				class: "side wrap strong",
				children: [a$1("bdi", { children: order.recipient }), order.phone && a$1("a", {
					class: "button plain",
					href: `tel:${order.phone}`,
					dir: "ltr",
					children: spacedPhone(order.phone)
				})]
			}),
			note && a$1(Note, { text: note }),
			a$1(Dishes$2, { lines: order.receipt.lines }),
			substitution && a$1("p", {
				class: "asked",
				children: t$14("asked")
			}),
			isCooking && !substitution && a$1($, { children: [a$1(Delay, { order }), a$1(Button, {
				large: true,
				wide: true,
				icon: "turn",
				onPress: onReplace,
				children: t$14("something_missing")
			})] }),
			a$1(Button, {
				large: true,
				wide: true,
				icon: "print",
				onPress: () => printTicket(order),
				children: t$14("print")
			}),
			a$1(Button, {
				kind: "bad",
				large: true,
				wide: true,
				onPress: onReject,
				children: t$14(order.state === "placed" ? "cannot" : "cancel_this")
			})
		]
	});
};
var Fact = ({ name, children }) => a$1("div", { children: [a$1("dt", {
	class: "soft",
	children: name
}), a$1("dd", {
	class: "number strong",
	children
})] });
var Delay = ({ order }) => {
	const problem = useSignal();
	const needLonger = async (more) => {
		problem.value = await delay(order, more);
	};
	return a$1("fieldset", {
		class: "longer",
		children: [
			a$1("legend", { children: t$14("needs_longer") }),
			LONGER$1.map((more) => a$1(Button, {
				large: true,
				onPress: () => needLonger(more),
				children: a$1("span", {
					class: "number",
					children: ["+", minutes(more)]
				})
			}, more)),
			a$1(Problem, { text: problem.value })
		]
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
	const id = j$2();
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
	return a$1(Sheet, {
		title: t$14("hand_over_order", { number: numberOf$1(order) }),
		onClose,
		foot: a$1(Button, {
			kind: "quiet",
			wide: true,
			onPress: () => close("no_show"),
			children: t$14("nobody_came")
		}),
		children: [
			a$1(Dishes$2, { lines: order.receipt.lines }),
			order.payment_state === "cash_due" && a$1("p", {
				class: "asked",
				children: [
					t$14("to_pay"),
					" ",
					a$1("b", {
						class: "number",
						children: money(order.receipt.total)
					})
				]
			}),
			age > 0 && a$1(Switch, {
				label: t$14("age_checked", { age }),
				detail: t$14("age_hint"),
				on: isAgeChecked.value,
				onChange: into(isAgeChecked)
			}),
			age > 0 && !isAgeChecked.value ? a$1(Problem, { text: problem.value }) : a$1($, { children: [a$1("p", {
				class: "strong",
				children: t$14("ask_for_pin")
			}), a$1(PinPad, {
				label: t$14("ask_for_pin"),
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
var kindOf$1 = (tag) => tag.toLowerCase().split("-")[0] ?? "";
var wordsIn = (words, tag) => words[tag] ?? Object.entries(words).find(([one]) => kindOf$1(one) === kindOf$1(tag))?.[1];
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
	const title = t$14(isNew ? "reject" : "cancel_order", { number: numberOf$1(order) });
	if (missing.value) {
		const dishes = new Map(order.receipt.lines.map(({ dish_id: id, title }) => [id, title]));
		return a$1(Sheet, {
			title: t$14("what_is_out"),
			onClose,
			foot: a$1(Button, {
				kind: "bad",
				large: true,
				wide: true,
				onPress: endWithout,
				children: title
			}),
			children: [
				a$1(Problem, { text: problem.value }),
				a$1(AnyOf, {
					bare: true,
					label: t$14("what_is_out"),
					values: missing.value,
					options: [...dishes].map(([value, text]) => ({
						value,
						text: a$1("bdi", { children: text })
					})),
					onChange: into(missing)
				}),
				a$1("p", {
					class: "soft",
					children: t$14("out_until_morning")
				})
			]
		});
	}
	return a$1(Sheet, {
		title,
		onClose,
		children: [
			a$1("p", {
				class: "soft",
				children: t$14(isNew ? "reject_hint" : "cancel_hint")
			}),
			a$1(Problem, { text: problem.value }),
			(isNew ? REJECT : CANCEL).map((reason) => a$1(Button, {
				large: true,
				wide: true,
				onPress: () => choose(reason),
				children: t$14(`because_${reason}`)
			}, reason))
		]
	});
};
// src/core/food/options.ts
var isThere = (stock) => stock?.state !== "out_of_stock" && stock?.state !== "hidden" && stock?.left !== 0;
var groupsOf = (menu, dish) => dish.option_group_ids.flatMap((id) => menu.option_groups.find((group) => group.option_group_id === id) ?? []);
var dishOf$1 = (menu, line) => menu.dishes.find(({ dish_id: id }) => id === line.dish_id);
var chosenIn = ({ options }, line) => options.filter(({ option_id: id }) => line.options?.some((one) => one.option_id === id));
var withRefusals = (menu, line) => {
	const dish = dishOf$1(menu, line);
	const refused = (dish ? groupsOf(menu, dish) : []).filter(({ min, options }) => min === 0 && options.some((option) => option.default)).filter((group) => chosenIn(group, line).length === 0).map((group) => group.option_group_id);
	return refused.length > 0 ? {
		...line,
		none_of: refused
	} : line;
};
var partsOf = (menu, line) => {
	const dish = dishOf$1(menu, line);
	if (!dish) return [];
	return [dish, ...groupsOf(menu, dish).flatMap((group) => {
		const chosen = chosenIn(group, line);
		return group.min > 0 && chosen.length === 0 ? group.options.filter((option) => option.default) : chosen;
	})];
};
var preselected = ({ options }) => options.filter((option) => option.default && isThere(option.stock));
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
// src/core/texts/kitchen-manage/index.ts
var m = speakLoaded("kitchen-manage");
// src/kitchen/menu/allergens.ts
var allergen = (name) => t$14.find(`allergen_${name}`) ?? name;
var contentsWords = ({ declared, named, isStated, age }) => [
	declared.length > 0 && t$14("contains", { allergens: list(declared.map(allergen)) }),
	!isStated && t$14(declared.length > 0 ? "partly_stated" : "not_stated"),
	named.length > 0 && t$14("text_names", { allergens: list(named.map(allergen)) }),
	isStated && declared.length + named.length === 0 && t$14("contains_nothing"),
	age > 0 && t$14("from_age", { age })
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
	return a$1(Sheet, {
		title: line ? t$14("instead_of", { dish: line.title }) : t$14("what_is_missing"),
		onClose,
		children: [a$1(Problem, { text: problem.value }), line ? a$1(Proposals, {
			line,
			isOnly: lines.length === 1,
			onOffer: offer
		}) : a$1(Rows, { children: lines.map((one, at) => a$1(Row, {
			title: a$1("bdi", { children: `${one.quantity}× ${one.title}` }),
			onPress: () => {
				place.value = at;
			}
		}, at)) })]
	});
};
var Proposals = ({ line, isOnly, onOffer }) => {
	const menu = sold.content();
	const chosen = useSignal();
	if (chosen.value && menu.value) return a$1(Chosen, {
		menu: menu.value,
		line,
		dish: chosen.value,
		onOffer
	});
	const fewer = Array.from({ length: line.quantity - 1 }, (_, at) => line.quantity - 1 - at);
	return a$1($, { children: [
		a$1("p", {
			class: "soft",
			children: t$14("propose_hint")
		}),
		fewer.map((quantity) => a$1(Button, {
			large: true,
			wide: true,
			onPress: () => onOffer({ fewer: { quantity } }),
			children: t$14("only_so_many", { count: quantity })
		}, quantity)),
		!isOnly && a$1(Button, {
			large: true,
			wide: true,
			onPress: () => onOffer("remove"),
			children: t$14("leave_out")
		}),
		a$1(Loaded, {
			value: menu.value,
			at: menu.at,
			problem: menu.error === void 0 ? void 0 : explain(menu.error).text,
			onRetry: sold.refresh,
			children: (known) => a$1(Substitutes, {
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
	return a$1("section", {
		class: "stack",
		children: [
			a$1("h3", { children: t$14("another_dish") }),
			props.dishes.length > FEW && a$1(Field, {
				bare: true,
				type: "search",
				icon: "search",
				label: t$14("find_dish"),
				placeholder: t$14("find_dish"),
				value: wanted
			}),
			found.length === 0 && a$1("p", {
				class: "soft",
				children: t$14("no_substitute")
			}),
			a$1(Rows, { children: found.map((dish) => a$1(Row, {
				title: a$1("bdi", { children: named(dish.title) }),
				detail: contentsWords(contentsOf(dish)),
				end: a$1("span", {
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
	return a$1($, { children: [
		a$1("p", {
			class: "strong",
			children: a$1("bdi", { children: `${line.quantity}× ${named(dish.title)}` })
		}),
		a$1("p", {
			role: "status",
			children: contentsWords(contents)
		}),
		added.length > 0 && a$1(Note, {
			urgent: true,
			text: t$14("contains_new", { allergens: list(added.map(allergen)) })
		}),
		asked.map(({ option_group_id: id, title, max, options }) => a$1(AnyOf, {
			label: named(title),
			most: max,
			values: answers.value.filter((one) => options.some((option) => option.option_id === one)),
			options: options.map((option) => ({
				value: option.option_id,
				text: a$1("bdi", { children: named(option.title) }),
				detail: contentsWords(contentsOf(option)),
				disabled: option.stock?.state === "out_of_stock"
			})),
			onChange: (values) => {
				const others = answers.value.filter((one) => !options.some((option) => option.option_id === one));
				answers.value = [...others, ...values];
			}
		}, id)),
		a$1(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: () => onOffer({ replace }),
			children: t$14("propose")
		}),
		a$1("p", {
			class: "soft small",
			children: t$14("propose_hint")
		})
	] });
};
// src/kitchen/board/board.tsx
var Board = () => {
	const { value, at, error } = orders.content();
	return a$1(Loaded, {
		value,
		at,
		problem: error === void 0 ? void 0 : explain(error).text,
		onRetry: orders.refresh,
		children: (known) => a$1(Open, { orders: known })
	});
};
var Open = ({ orders: known }) => {
	const opened = useSignal();
	usePolling(known.some((one) => one.fulfilment === "delivery" && one.state !== "handed_off"), orders.refresh);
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
	return a$1($, { children: [
		a$1(Columns, {
			places,
			onOpen: open
		}),
		what === "details" && a$1(DetailSheet, {
			...sheet,
			onReject: () => open("reject", sheet.order),
			onReplace: () => open("replace", sheet.order)
		}),
		what === "reject" && a$1(RejectSheet, { ...sheet }),
		what === "hand_over" && a$1(HandOverSheet, { ...sheet }),
		what === "replace" && a$1(ReplaceSheet, { ...sheet })
	] });
};
// src/kitchen/join/access.ts
var WAITING_MS = 4e3;
var useLooking = (look, isWaiting, subject) => y$2(() => {
	const visible = () => document.hidden || look();
	look();
	const timer = isWaiting ? setInterval(visible, WAITING_MS) : void 0;
	document.addEventListener("visibilitychange", visible);
	return () => {
		clearInterval(timer);
		document.removeEventListener("visibilitychange", visible);
	};
}, [isWaiting, subject]);
var readAccess = async () => {
	if (!account.peek()) return;
	const before = me.peek()?.restaurants.map(({ restaurant_id }) => restaurant_id);
	await call("POST /v1/me/invitations/accept").catch(() => void 0);
	if (account.peek()) await readMe().catch(() => void 0);
	const added = me.peek()?.restaurants.find(({ restaurant_id: id }) => before && !before.includes(id));
	if (added && !isOnShift()) changeTablet({ restaurant_id: added.restaurant_id });
};
var useAccess = () => useLooking(readAccess, !workplace(), `${account.value} ${me.value?.verified}`);
// src/core/texts/company/index.ts
var t$11 = speakLoaded("company");
// src/screens/company.tsx
var company = () => city().value?.company;
var hasSupport = () => Boolean(company()?.support_phone || company()?.support_email);
var Brand = () => {
	const { brand, logo } = company() ?? {};
	const source = logo?.urls[0]?.url;
	if (!brand && !source) return null;
	return a$1("span", {
		class: "company-brand",
		children: [source && a$1("img", {
			src: addressOf$1(source),
			alt: ""
		}), a$1("bdi", { children: brand })]
	});
};
var SupportContact = () => {
	if (!hasSupport()) return null;
	const { support_phone: phone, support_email: mail } = company() ?? {};
	return a$1("p", {
		class: "company-links support-contact",
		children: [
			a$1("b", { children: t$11("support") }),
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
		children: t$11(page)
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
		children: pages.map((page) => [t$11.parts(`consent_${page}`, { link: a$1(LegalLink, { page }) }), " "])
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
var t$10 = speakLoaded("visits");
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
			await link$1(isByCode.value ? { code } : { password: secret.value });
		} catch (error) {
			if (isRefused(error, "credentials_wrong")) return { "": t$10("link_wrong", { city }) };
			throw error;
		}
		asked.answer(true);
	};
	return a$1(Sheet, {
		title: t$10("link_title"),
		onClose: () => asked.answer(false),
		children: [
			a$1("p", { children: t$10("link_why", {
				city,
				contact
			}) }),
			a$1(AccountForm, {
				action: t$10("link"),
				onSend: send,
				children: (problems) => isByCode.value ? a$1(Field, {
					label: shared("code", { contact }),
					hint: shared(channels.test_mode ? "test_codes" : "code_hint"),
					value: secret,
					inputMode: "numeric",
					autocomplete: "one-time-code",
					problem: problems["/code"]
				}) : a$1(Field, {
					label: t$10("link_password", { city }),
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
				children: t$10("link_not")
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
			children: isSilent ? t$10("home_silent") : explain(error).text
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
			asked.why === "fresh" && a$1("p", { children: t$10("login_fresh") }),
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
// src/kitchen/pages.ts
var pages = router("/kitchen/", {
	board: "",
	stock: "stock",
	past: "past",
	coupons: "coupons",
	manage: "manage",
	register: "register",
	setup: "setup",
	profile: "profile",
	menu: "menu",
	file: "menu/file",
	questions: "menu/questions",
	hours: "hours",
	claims: "claims",
	reviews: "reviews",
	sales: "sales",
	earnings: "earnings",
	payouts: "payouts",
	papers: "papers",
	quality: "quality",
	people: "people",
	integrations: "integrations",
	tablet: "tablet",
	account: "account"
});
// src/core/device/awake.ts
var OCCASIONS = [
	"visibilitychange",
	"pointerup",
	"click",
	"keyup"
];
var refused$2 = y$1(false);
var isLockRefused = refused$2;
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
		refused$2.value = !lock;
		lock?.addEventListener("release", () => {
			held = void 0;
			refused$2.value = !(signal.aborted || document.hidden);
		});
	};
	for (const kind of OCCASIONS) document.addEventListener(kind, hold, { signal });
	signal.addEventListener("abort", () => {
		refused$2.value = false;
		held?.release();
	});
	hold();
};
// src/kitchen/board/ended.ts
var PAGE$4 = 100;
var cancellations = followed(() => `cancellations/${here().id}`, async () => {
	const done = await answer("GET /v1/restaurant/{id}/cancellations", {
		path: here(),
		query: { limit: PAGE$4 }
	});
	return {
		...done,
		value: done.value.data
	};
});
var silenced = y$1([]);
var isCancellationRinging = () => (cancellations.content().value ?? []).some(({ order_id: id }) => !silenced.value.includes(id));
var confirmEnds = async (ended) => {
	silenced.value = [...silenced.value, ...ended.map(({ order_id: id }) => id)].slice(-100);
	for (const { order_id } of ended) await call("POST /v1/restaurant/{id}/order/{order_id}/seen", { path: {
		...here(),
		order_id
	} });
	await cancellations.refresh();
};
var endingOf = ({ state }) => t$14.find(`ended_${state}`) ?? state;
var whyEnded = ({ state, cancel_reason, reject_reason, bill }) => {
	if (state === "completed" || state === "handed_off") return "";
	const reason = cancel_reason ?? reject_reason;
	return [reason && `${t$14.find(`because_${reason}`) ?? t$14("because_operator")}.`, bill && t$14(bill.restaurant_paid ? "you_are_paid" : "you_are_not_paid")].filter(Boolean).join(" ");
};
var dishLine = ({ receipt }) => receipt.lines.map(({ quantity, title }) => `${quantity}× ${title}`).join(", ");
// src/kitchen/board/cancellations.tsx
var confirm = (ended) => confirmEnds(ended).catch((error) => toast({
	text: explain(error).text,
	kind: "bad"
}));
var Cancellations = () => {
	const ended = cancellations.content().value ?? [];
	if (ended.length === 0) return null;
	return a$1("div", {
		class: "cancellations",
		children: [ended.map((order) => a$1("div", {
			class: "bar bad",
			children: [a$1("div", {
				class: "grow",
				children: [
					a$1("p", { children: [
						t$14("order", { number: numberOf$1(order) }),
						" · ",
						endingOf(order)
					] }),
					a$1("p", {
						class: "small",
						children: a$1("bdi", { children: dishLine(order) })
					}),
					a$1("p", {
						class: "small",
						children: [
							t$14("stop_order"),
							" ",
							whyEnded(order)
						]
					})
				]
			}), a$1(Button, {
				onPress: () => confirm([order]),
				children: t$14("got_it")
			})]
		}, order.order_id)), ended.length > 1 && a$1(Button, {
			onPress: () => confirm(ended),
			children: t$14("confirm_all")
		})]
	});
};
// src/core/texts/applying/index.ts
var a = speakLoaded("applying");
// src/core/texts/kitchen-join/index.ts
var j = speakLoaded("kitchen-join");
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
// src/core/texts/restaurant/index.ts
var r$1 = speakLoaded("restaurant");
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
	return a$1("section", {
		class: "card stack",
		children: [
			a$1("h2", { children: r$1("alert_phone") }),
			content.value && a$1("p", { children: digits ? r$1("alert_ends", { digits }) : r$1("alert_owners") }),
			canChange && a$1(Button, {
				onPress: toggle,
				children: r$1("change_number")
			}),
			isOpen.value && a$1(Sheet, {
				title: r$1("alert_phone"),
				onClose: toggle,
				children: a$1(AccountForm, {
					action: r$1("change_number"),
					onSend: save,
					children: (problems) => a$1(Field, {
						type: "tel",
						label: r$1("new_number"),
						hint: digits ? r$1("alert_owners") : void 0,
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
		return a$1("img", {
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
	return drawing ? a$1(Drawing, {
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
	return a$1("span", {
		ref,
		class: `picture drawn size-${size} ${one("tint", TINTS)} ${table}`,
		children: isWanted && drawings.map((name) => a$1("img", {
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
// src/core/texts/numbers/index.ts
var t$9 = speakLoaded("numbers");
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
var scaleOf$1 = (unit, currency) => {
	if (unit !== "money") return SCALES[unit];
	const digits = decimalsOf(currency);
	return {
		by: 10 ** digits,
		digits
	};
};
"base free_from service_at_most pin_from per_person total budget up_to".split(" ");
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
	const { by, digits } = scaleOf$1(unit, currency);
	const number = (unit === "factor" ? value - ONE : value) / by;
	return (unit === "money" ? number.toFixed(digits) : `${Number(number.toFixed(digits))}`).replace(".", count$1(1.5, 1).charAt(1));
};
var numberOf = (typed, unit, currency) => {
	if (unit === "money") return amountOf(typed, currency)?.amount;
	const { by, digits } = scaleOf$1(unit, currency);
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
		if (number === void 0) return t$9("no_number", { example: shown(numberOf("12.5", unit, currency)) || "12" });
		if (least !== void 0 && number < least) return t$9("at_least", { number: shown(least) });
		return most !== void 0 && number > most ? t$9("at_most", { number: shown(most) }) : void 0;
	};
	const read = (text) => {
		isEdited.value = true;
		if (faultOf(text)) return;
		passed.value = numberOf(text, unit, currency) ?? null;
		onChange(passed.value);
	};
	const sign = unit === "money" ? currency : SIGNS[unit];
	return a$1(Field, {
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
var t$8 = speakLoaded("cuisines");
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
	return [key, key.replace(/s$/, "")].map((form) => MAIN_KEYS.get(form) ?? form).find((form) => t$8.find(form)) ?? key;
};
var cuisineName = (cuisine) => t$8.find(cuisineKey(cuisine)) ?? spaced(cuisine).replace(/^./u, (first) => first.toUpperCase());
// src/screens/restaurant/cuisine-field.tsx
var COMMON = [
	"regional",
	"pizza",
	"burger",
	"sushi",
	"indian",
	"chinese"
];
var MOST$2 = 12;
var plain = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
var CuisineField = (props) => {
	const search = useText();
	const typed = search.value.trim().toLowerCase();
	const found = CUISINES.filter((key) => plain(cuisineName(key)).includes(plain(typed)));
	const matches = found.length > 0 ? found.slice(0, MOST$2) : [typed];
	const offered = new Set([...typed ? matches : COMMON, ...props.values]);
	return a$1($, { children: [a$1(AnyOf, {
		...props,
		chips: true,
		label: r$1("cuisines"),
		most: MOST$2,
		options: [...offered].map((value) => ({
			value,
			text: cuisineName(value)
		}))
	}), a$1(Field, {
		bare: true,
		icon: "search",
		maxLength: 40,
		label: r$1("find_cuisine"),
		placeholder: r$1("find_cuisine"),
		value: search
	})] });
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
// src/screens/restaurant/place-field.tsx
var REST_MS = 200;
var LEAST_LETTERS = 3;
var LIMIT = 5;
var POSITION_MS = 15e3;
var useSuggestions = (q) => {
	const found = useSignal([]);
	y$2(() => {
		if (q.length < LEAST_LETTERS) {
			found.value = [];
			return;
		}
		const end = new AbortController();
		const timer = setTimeout(async () => {
			const places = await call("GET /v1/places", {
				query: {
					q,
					limit: LIMIT,
					...city().value?.centre
				},
				signal: end.signal
			}).catch(() => void 0);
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
		text: r$1("no_position"),
		kind: "bad"
	}));
	const lacksPin = map && !position ? r$1("pin_missing") : void 0;
	const lacking = address ? lacksPin : r$1("required");
	const example = r$1("coordinates_hint", { example: pointText(centre) });
	const pin = {
		name: "entrance",
		label: r$1("entrance"),
		icon: "pot",
		onMove: move
	};
	return a$1($, { children: [
		a$1(Field, {
			label: r$1("address"),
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
		suggestions.length > 0 && a$1(Rows, { children: suggestions.map((place) => a$1(Row, {
			title: a$1("bdi", { children: place.label }),
			detail: a$1("bdi", { children: place.detail }),
			onPress: () => choose(place)
		}, `${place.label}${pointText(place.position)}`)) }),
		map ? a$1($, { children: [a$1(MapView, {
			label: r$1("entrance"),
			fit: [middle.value ?? centre],
			pins: position ? [{
				...pin,
				at: position
			}] : [],
			onPlace: move
		}, pointText(middle.value ?? centre)), a$1("p", {
			class: "soft small",
			children: r$1("pin_hint")
		})] }) : a$1(Field, {
			label: r$1("coordinates"),
			value: coordinates,
			hint: example,
			invalid: isChecked && !position ? example : void 0,
			onInput: (text) => move(pointOf(text))
		}),
		a$1(Button, {
			icon: "map",
			onPress: locate,
			children: r$1("use_position")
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
var MOST$1 = 1e5;
var ProfileForm = ({ place, capacity, action, onSave, children }) => {
	const changes = useSignal({});
	const photo = useSignal();
	const wrong = useSignal();
	const failures = useSignal(0);
	const form = _$1(null);
	y$2(() => form.current?.querySelector("[aria-invalid]")?.focus(), [failures.value]);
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
		label: r$1(field),
		first: place?.[field] ?? "",
		problem: problems[`/${field}`],
		onInput: (typed) => change({ [field]: typed.trim() })
	});
	const number = (field) => ({
		label: r$1(field),
		value: draft[field],
		problem: problems[`/${field}`],
		onChange: (value) => change({ [field]: value })
	});
	const cover = draft.picture === "" ? void 0 : place?.picture?.urls.at(-1)?.url;
	return a$1("div", {
		class: "stack profile-form",
		ref: form,
		children: [
			a$1("section", {
				class: "card stack",
				children: [
					a$1("h2", { children: r$1("about") }),
					a$1(TextField, {
						...text("name"),
						invalid: isChecked && !draft.name ? r$1("required") : void 0
					}),
					a$1(PlaceField, {
						address: draft.address,
						position: draft.position,
						isChecked,
						problem: problems["/position"] ? r$1("outside") : problems["/address"],
						onChange: change
					}),
					a$1(CuisineField, {
						values: draft.cuisines ?? [],
						onChange: (cuisines) => change({ cuisines })
					}),
					a$1(TextField, {
						...text("description"),
						optional: true,
						lines: 3,
						maxLength: 500
					}),
					a$1(Cover, {
						url: cover,
						photo,
						onRemove: () => change({ picture: "" })
					})
				]
			}),
			a$1("section", {
				class: "card stack",
				children: [
					a$1("h2", { children: r$1("business") }),
					a$1("p", {
						class: "soft",
						children: r$1("business_hint")
					}),
					a$1(TextField, {
						...text("phone"),
						type: "tel"
					}),
					a$1(TextField, { ...text("legal_name") }),
					a$1(TextField, { ...text("vat_id") })
				]
			}),
			a$1("section", {
				class: "card stack",
				children: [
					a$1("h2", { children: r$1("orders") }),
					a$1(NumberField, {
						...number("minimum"),
						unit: "money"
					}),
					a$1(NumberField, {
						...number("delivery_fee"),
						unit: "money",
						hint: r$1("fee_hint")
					}),
					a$1(NumberField, {
						...number("delivery_radius_m"),
						unit: "metres",
						least: 100,
						most: 5e4
					}),
					a$1(NumberField, {
						...number("preparation_minutes"),
						unit: "count",
						least: 1,
						most: 180
					}),
					capacity && a$1(CapacityFields, { capacity }),
					a$1(Switch, {
						label: r$1("auto_accept"),
						detail: r$1("auto_accept_hint"),
						on: draft.auto_accept ?? false,
						onChange: (auto_accept) => change({ auto_accept })
					})
				]
			}),
			wrong.value && a$1("p", {
				class: "problem",
				role: "alert",
				children: wrong.value.text
			}),
			a$1(Button, {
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
var TextField = ({ first, ...field }) => a$1(Field, {
	maxLength: 200,
	...field,
	value: useText(first)
});
var Cover = ({ url, photo, onRemove }) => a$1($, { children: [url && !photo.value && a$1("div", {
	class: "side wrap",
	children: [a$1(Picture, {
		size: "large",
		src: addressOf$1(url),
		alt: r$1("cover")
	}), a$1(Button, {
		kind: "quiet",
		onPress: onRemove,
		children: shared("remove_photo")
	})]
}), a$1(PhotoInput, {
	label: r$1("cover"),
	value: photo.value,
	onChange: (chosen) => {
		photo.value = chosen;
	}
})] });
var CapacityFields = ({ capacity }) => {
	const limit = (field) => ({
		label: r$1(`capacity_${field}`),
		value: capacity.value[field],
		empty: r$1("no_limit"),
		least: 1,
		onChange: (value) => {
			capacity.value = {
				...capacity.value,
				[field]: value
			};
		}
	});
	return a$1($, { children: [
		a$1(NumberField, {
			...limit("orders"),
			unit: "count",
			most: MOST$1
		}),
		a$1(NumberField, {
			...limit("dishes"),
			unit: "count",
			most: MOST$1
		}),
		a$1(NumberField, {
			...limit("money"),
			unit: "money"
		})
	] });
};
// src/screens/restaurant/editor.tsx
var NewRestaurant = (props) => {
	const key = _$1(drawKey()).current;
	const create = async (_, body) => props.onDone((await call("POST /v1/restaurant", {
		body,
		key
	})).restaurant_id);
	return a$1(ProfileForm, {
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
		await contentOf(name).refresh(read);
		await onDone();
		toast({
			text: r$1("saved"),
			kind: "good"
		});
	};
	return a$1(Shown, {
		name,
		read,
		children: (stored) => a$1(Editor, {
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
	return a$1(ProfileForm, {
		place,
		capacity: limits,
		action: r$1("save"),
		onSave: save,
		children: a$1(AlertPhoneCard, { id: path.id })
	});
};
// src/kitchen/join/steps.ts
var hoursTask = ({ hours, pickup_hours, sample, sample_hours }) => {
	if (sample_hours) return "hours_invented";
	if ([hours, pickup_hours ?? {}].flatMap((week) => Object.values(week).flat()).length === 0) return "hours_missing";
	return sample ? "hours_imported" : void 0;
};
var menuTask = ({ sample, dish_count }) => {
	if (sample) return "menu_invented";
	return dish_count > 0 ? void 0 : "menu_missing";
};
var stepsOf$1 = (place) => [
	{
		page: "profile",
		icon: "home",
		task: place.phone && place.legal_name ? void 0 : "profile_missing"
	},
	{
		page: "hours",
		icon: "clock",
		task: hoursTask(place)
	},
	{
		page: "menu",
		icon: "list",
		task: menuTask(place)
	}
];
var isUnfinished = (place) => !place.approved || (hoursTask(place) ?? menuTask(place)) !== void 0;
// src/kitchen/join/setup.tsx
var setup = followed(() => `setup/${here().id}`, () => answer("GET /v1/restaurant/{id}/setup", { path: here() }));
var lacksApproval = () => house.content().value?.approved === false;
var ProfilePage = () => a$1(ProfileEditor, {
	id: here().id,
	onDone: () => Promise.all([house.refresh(), readMe()])
});
var SetupPage = () => a$1("div", {
	class: "card joining",
	children: a$1(Setup, { always: true })
});
var Setup = ({ always }) => {
	const place = house.content().value;
	const isWaiting = lacksApproval();
	const look = () => isWaiting && Promise.all([house.refresh(), manages() && setup.refresh()]);
	useLooking(look, isWaiting, here().id);
	const waiting = _$1(void 0);
	y$2(() => {
		if (place?.approved && waiting.current === here().id) toast({
			text: j("approved"),
			kind: "good"
		});
		waiting.current = isWaiting ? here().id : void 0;
	});
	if (!(place && (always || isUnfinished(place)))) return null;
	if (!manages()) return isWaiting ? a$1("p", { children: j("not_approved") }) : null;
	return a$1(Steps$1, { place });
};
var reapply = async () => {
	await call("POST /v1/restaurant/{id}/reapply", { path: here() }).catch((error) => toast({
		text: explain(error).text,
		kind: "bad"
	}));
	await setup.refresh();
};
var Steps$1 = ({ place }) => {
	const steps = stepsOf$1(place);
	const isDone = steps.every(({ task }) => !task);
	const reason = place.approved ? void 0 : setup.content().value?.rejection;
	return a$1("div", {
		class: "stack setup",
		children: [
			a$1("div", {
				class: "stack",
				role: "status",
				children: [
					place.approved && a$1("h2", { children: j(isDone ? "approved" : "unfinished") }),
					reason != null && a$1(Rejection, { reason }),
					!place.approved && reason == null && a$1($, { children: [a$1("h2", { children: j("waiting") }), a$1("p", {
						class: "soft",
						children: j(isDone ? "waiting_done" : "waiting_steps")
					})] })
				]
			}),
			!place.approved && a$1(ConfirmContact, {}),
			a$1(Rows, { children: steps.map(({ page, icon, task }) => a$1(Row, {
				href: pages.to(page),
				picture: a$1(Icon, { name: icon }),
				title: m(`way_${page}`),
				detail: task ? j(task) : a$1(Badge, {
					kind: "good",
					icon: "check",
					children: j("done")
				})
			}, page)) }),
			reason != null && a$1(Button, {
				kind: "main",
				large: true,
				onPress: reapply,
				children: a("again")
			})
		]
	});
};
var SetupBar = () => {
	const place = house.content().value;
	const { name } = pages.now.value;
	if (!(place && manages() && isUnfinished(place)) || name === "setup" || name === "register") return null;
	if (name === "board" && place.sample && !city().value?.samples_blocked) return null;
	return a$1("a", {
		class: "bar warm setup-bar",
		href: pages.to(isOnShift() ? "setup" : "board"),
		children: [a$1("span", { children: j(place.approved ? "unfinished" : "not_approved") }), a$1("span", { children: j("to_steps") })]
	});
};
// src/kitchen/shift/life.ts
var ALARM_MS = 6e4;
var ASLEEP_MS = 15e3;
var WAKING_MS = 15e3;
var heardAt = y$1(0);
var lookedAt = y$1(0);
var failedAt;
var silentSince = O(() => lookedAt.value - heardAt.value >= 6e4 ? heardAt.value : void 0);
var heard = (at = Date.now()) => {
	heardAt.value = at;
	failedAt = void 0;
};
var failed = (at = Date.now()) => {
	failedAt ??= at;
	look$1(at);
};
var look$1 = (at = Date.now()) => {
	const hasSlept = at - lookedAt.peek() > ASLEEP_MS;
	const hasFailed = failedAt !== void 0 && at - failedAt >= WAKING_MS;
	if (hasSlept && !hasFailed) heardAt.value = Math.max(heardAt.peek(), at - ALARM_MS + WAKING_MS);
	lookedAt.value = at;
};
// src/kitchen/shift/notified.ts
var choose = (restaurant_id) => {
	const place = me.value?.restaurants.find((one) => one.restaurant_id === restaurant_id);
	if (!place || tablet.value?.restaurant_id === restaurant_id) return;
	const change = () => changeTablet({ restaurant_id });
	if (!isOnShift()) change();
	else {
		const action = {
			text: t$14("switch_to"),
			onPress: change
		};
		toast({
			text: t$14("about_other", { name: place.name }),
			action
		});
	}
};
var followLinkedRestaurant = () => x(() => {
	const id = pages.now.value.query.get("restaurant");
	if (!(id && me.value)) return;
	const address = new URL(location.href);
	address.searchParams.delete("restaurant");
	f$1(() => {
		choose(id);
		pages.go(address.pathname + address.search, "replace");
	});
});
var closedFor = new Set();
var closeAnswered = () => {
	const answered = (orders.content().value ?? []).filter(({ state }) => state !== "placed");
	const isNews = answered.some(({ order_id }) => !closedFor.has(order_id));
	closedFor = new Set(answered.map(({ order_id }) => order_id));
	if (!isNews) return;
	closeNotifications(({ kind, order_id }) => (kind === "kitchen_new" || kind === "kitchen_again") && answered.some((order) => order.order_id === order_id));
};
// src/core/device/audio-session.ts
var ignoreSilentMode = () => {
	const { audioSession } = navigator;
	if (audioSession) audioSession.type = "playback";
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
	cancelled: {
		length: 2.4,
		fades: .35,
		notes: [
			1760,
			1396.9,
			1046.5
		].map((hertz, place) => ({
			at: place * .3,
			hertz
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
			ignoreSilentMode();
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
var LOOK_MS$1 = 1e3;
var REFUSED_MS = 3e4;
var refusal = y$1();
var refused = refusal;
var ABOUT = {
	order: () => Promise.all([orders.refresh(), cancellations.refresh()]),
	delivery: () => orders.refresh(),
	stock: () => stock.refresh(),
	menu: () => Promise.all([stock.refresh(), menu.content().value && menu.refresh()]),
	restaurant: () => house.refresh(),
	staff: () => readMe().catch(() => void 0)
};
var told = ({ type }) => ABOUT[type.split(".")[0] ?? ""]?.();
var heardAll = () => {
	if (orders.content().error === void 0) heard();
	else failed();
};
var readAll = async () => {
	await Promise.all([
		orders.refresh(),
		cancellations.refresh(),
		house.refresh(),
		stock.refresh()
	]);
	heardAll();
};
var watch = async (id, signal) => {
	heard();
	look$1();
	const timer = setInterval(() => look$1(), LOOK_MS$1);
	signal.addEventListener("abort", () => clearInterval(timer));
	const listener = {
		onOpen: readAll,
		onAlive: heardAll,
		onLost: () => failed(),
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
		failed();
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
	if (isCancellationRinging()) return "cancelled";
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
		x(closeAnswered),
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
	if (count > waitingBefore) announce(t$14("orders_wait", { count }));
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
var Bar = ({ look, icon, text, action }) => a$1("div", {
	class: `bar ${look}`,
	children: [
		a$1(Icon, { name: icon }),
		a$1("p", {
			class: "grow",
			children: text
		}),
		action
	]
});
var Bars = ({ board }) => a$1("div", {
	class: "bars",
	role: "status",
	children: [
		isOnShift() && a$1(Faults, {}),
		isOnShift() && a$1(Cancellations, {}),
		a$1(HowItIs, {}),
		a$1(SetupBar, {}),
		isOnShift() && !board && a$1(Waiting, {})
	]
});
var Faults = () => a$1($, { children: [
	!canRing.value && a$1(Muted, {}),
	isLockRefused.value && a$1(GoesDark, {}),
	silentSince.value !== void 0 && a$1(Silent, { since: silentSince.value }),
	refused.value && a$1(Bar, {
		look: "bad",
		icon: "lock",
		text: refused.value,
		action: a$1(Button, {
			onPress: needLogin,
			children: shared("log_in")
		})
	})
] });
var Muted = () => a$1("button", {
	type: "button",
	class: "bar bad",
	onClick: unlockSound,
	children: [a$1(Icon, { name: "bell" }), a$1("span", {
		class: "grow",
		children: t$14(hasNoSound.value ? "no_sound" : "muted")
	})]
});
var GoesDark = () => a$1("button", {
	type: "button",
	class: "bar warm",
	children: [a$1(Icon, { name: "sun" }), a$1("span", {
		class: "grow",
		children: t$14("may_go_dark")
	})]
});
var Silent = ({ since }) => a$1(Bar, {
	look: "bad",
	icon: "wifi_off",
	text: t$14("silent", { time: time$1(since) }),
	action: isAlarming() && a$1(Button, {
		onPress: noteSilence,
		children: t$14("quiet")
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
	if (paused) return a$1(Bar, {
		look: "warm",
		icon: "pause",
		text: t$14("paused_until", { time: time$1(paused) }),
		action: a$1(Button, {
			onPress: open,
			children: t$14("open_again")
		})
	});
	if (!more) return null;
	const longer = minutes(more);
	return a$1(Bar, {
		look: "warm",
		icon: "clock",
		text: until ? t$14("busy_until", {
			longer,
			time: time$1(until)
		}) : t$14("busy", { longer }),
		action: a$1(Button, {
			onPress: open,
			children: t$14("as_usual")
		})
	});
};
var Waiting = () => {
	const count = (orders.content().value ?? []).filter(({ state }) => state === "placed").length;
	if (count === 0) return null;
	const action = a$1(ButtonLink, {
		href: pages.to("board"),
		children: t$14("to_board")
	});
	return a$1(Bar, {
		look: "warm",
		icon: "bell",
		text: t$14("orders_wait", { count }),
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
	return a$1(Sheet, {
		title: t$14("busy_title"),
		onClose,
		children: [
			a$1("p", {
				class: "soft",
				children: t$14("busy_hint")
			}),
			a$1(Problem, { text: problem.value }),
			a$1(OneOf, {
				chips: true,
				label: t$14("for_how_long"),
				value: lasts.value,
				options: BUSY_FOR.map((value) => ({
					value,
					text: value ? minutes(Number(value)) : t$14("rest_of_day")
				})),
				onChange: into(lasts)
			}),
			LONGER.map((more) => a$1(Button, {
				large: true,
				wide: true,
				onPress: () => say({
					mode: "busy",
					extra_minutes: more,
					until: until()
				}),
				children: t$14("longer_by", { longer: minutes(more) })
			}, more))
		]
	});
};
var PauseSheet = ({ onClose }) => {
	const { problem, say } = useSaying(onClose);
	return a$1(Sheet, {
		title: t$14("pause_title"),
		onClose,
		children: [
			a$1("p", {
				class: "soft",
				children: t$14("pause_hint")
			}),
			a$1(Problem, { text: problem.value }),
			PAUSES.map((count) => a$1(Button, {
				large: true,
				wide: true,
				onPress: () => say({
					mode: "paused",
					until: inMinutes(count)
				}),
				children: t$14("pause_until", {
					minutes: minutes(count),
					time: time$1(inMinutes(count))
				})
			}, count)),
			a$1(Button, {
				large: true,
				wide: true,
				onPress: () => say({ mode: "paused" }),
				children: t$14("rest_of_day")
			})
		]
	});
};
// src/kitchen/kitchen.tsx
var Quiet = ({ title, children }) => a$1(Frame, {
	login: LoginSheet,
	title,
	app: t$14("app"),
	menu: "none",
	tools: a$1($, { children: [a$1(CitySwitch, {}), a$1(ButtonLink, {
		icon: "person",
		href: pages.to("account"),
		label: m("way_account")
	})] }),
	children: [children, a$1("div", {
		class: "operated-by",
		children: [
			a$1(Brand, {}),
			a$1(SupportContact, {}),
			a$1(LegalLinks, {})
		]
	})]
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
	return a$1(Frame, {
		login: LoginSheet,
		full: true,
		title: t$14("board"),
		app: workplace()?.name ?? t$14("app"),
		menu: "none",
		head: a$1(House, {}),
		tools: a$1("nav", {
			class: "tools",
			"aria-label": t$14("tools"),
			children: [
				a$1(Button, {
					icon: "clock",
					onPress: open("busy"),
					children: t$14("busy_button")
				}),
				a$1(Button, {
					icon: "pause",
					onPress: open("pause"),
					children: t$14("pause")
				}),
				a$1(ButtonLink, {
					icon: "pot",
					href: pages.to("stock"),
					children: [t$14("sold_out"), out > 0 && a$1(Count, { value: out })]
				}),
				a$1(ButtonLink, {
					icon: "settings",
					href: pages.to("manage"),
					label: t$14("manage")
				})
			]
		}),
		children: a$1("div", {
			class: "kitchen",
			children: [
				a$1(Bars, { board: true }),
				children,
				sheet.value === "busy" && a$1(BusySheet, { onClose: close }),
				sheet.value === "pause" && a$1(PauseSheet, { onClose: close })
			]
		})
	});
};
var Managed = ({ title, ways, up, children }) => a$1(Frame, {
	login: LoginSheet,
	title,
	app: workplace()?.name ?? t$14("app"),
	menu: ways ? "side" : "none",
	ways,
	back: ways ? void 0 : { href: up },
	children: a$1("div", {
		class: "managed",
		children: [a$1(Bars, {}), children]
	})
});
var House = () => {
	const { value } = house.content();
	const state = value?.delivery.open ? value.delivery : value?.pickup ?? value?.delivery;
	const change = state?.open ? state.until : state?.next_open;
	return a$1("div", {
		class: "house side",
		children: [
			a$1("bdi", {
				class: "strong name",
				children: value?.name ?? workplace()?.name
			}),
			state && a$1(Badge, {
				kind: state.open ? "good" : "warm",
				children: hours(state.open, change ?? void 0)
			}),
			a$1("time", {
				class: "clock number",
				"aria-hidden": "true",
				children: time$1(minuteNow())
			})
		]
	});
};
var hours = (isOpen, change) => {
	if (!change) return t$14(isOpen ? "open" : "closed");
	const at = {
		day: day(change),
		time: time$1(change)
	};
	if (at.day === day(now())) return t$14(isOpen ? "open_until" : "closed_until", at);
	return t$14(isOpen ? "open_until_day" : "closed_until_day", at);
};
// src/core/texts/integrations/index.ts
var t$7 = speakLoaded("integrations");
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
var textOf$2 = (error) => {
	const { text, fields } = explain(error);
	return t$7.find(`wrong_${Object.keys(fields)[0]?.split("/")[1]}`) ?? text;
};
var Action = ({ title, show, bad, waits, onDo, onDone, children }) => {
	const problem = useSignal("");
	const secret = useSignal(void 0);
	const isBusy = useSignal(false);
	const key = _$1(drawKey());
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
			problem.value = textOf$2(error);
		} finally {
			isBusy.value = false;
		}
	};
	return a$1(Sheet, {
		title,
		onClose: () => show(null),
		children: secret.value === void 0 ? a$1("form", {
			class: "stack",
			onSubmit: submit,
			children: [
				children,
				problem.value && a$1("p", {
					class: "problem",
					role: "alert",
					children: problem.value
				}),
				a$1(Submit, {
					kind: bad ? "bad" : "main",
					busy: isBusy.value,
					disabled: waits,
					children: title
				})
			]
		}) : a$1(Secret, { text: secret.value })
	});
};
var Secret = ({ text }) => {
	const isCopied = useSignal(false);
	const shown = _$1(null);
	if (text === null) return a$1("p", {
		role: "alert",
		children: t$7("secret_lost")
	});
	const copy = async () => {
		isCopied.value = await copyFrom(shown.current);
		if (!isCopied.value) toast({
			text: t$7("copy_by_hand"),
			kind: "bad"
		});
	};
	return a$1($, { children: [
		a$1("p", {
			role: "status",
			children: t$7("secret_once")
		}),
		a$1("code", {
			ref: shown,
			class: "card",
			children: text
		}),
		a$1(Button, {
			kind: "main",
			onPress: copy,
			children: t$7(isCopied.value ? "copied" : "copy")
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
		onDone: () => contentOf(name).refresh(read)
	};
	const make = (old) => show(a$1(NewKey, {
		...dialog,
		...query,
		old
	}));
	const revoke = ({ key_id: id, label }) => show(a$1(Action, {
		...dialog,
		bad: true,
		title: t$7("revoke"),
		onDo: () => call("DELETE /v1/keys/{id}", {
			path: { id },
			query
		}),
		children: a$1("p", { children: t$7("revoke_what", { label }) })
	}));
	return a$1("section", {
		class: "stack",
		children: [
			a$1("h2", { children: t$7("keys") }),
			a$1("p", {
				class: "soft",
				children: t$7("keys_about")
			}),
			a$1(Shown, {
				name,
				read,
				children: ({ data }) => data.map((key) => a$1("article", {
					class: "card stack",
					children: [
						a$1("h3", { children: a$1("bdi", { children: key.label }) }),
						a$1("p", { children: list(rightsOf(key).map((right) => t$7(`may_${right}`))) }),
						a$1("p", {
							class: "soft small",
							children: key.expires_at ? t$7("ends", {
								date: date(key.expires_at),
								time: time$1(key.expires_at)
							}) : t$7("made", { date: date(key.made_at) })
						}),
						a$1("div", {
							class: "side wrap",
							children: [a$1(Button, {
								onPress: () => make(key),
								children: t$7("renew")
							}), a$1(Button, {
								kind: "bad",
								onPress: () => revoke(key),
								children: t$7("revoke")
							})]
						})
					]
				}, key.key_id))
			}),
			a$1("div", { children: a$1(Button, {
				icon: "add",
				onPress: () => make(),
				children: t$7("add_key")
			}) })
		]
	});
};
var NewKey = ({ restaurant_id, old, ...dialog }) => {
	const label = useText(old?.label);
	const rights = useSignal(old ? rightsOf(old) : []);
	const make = async (key) => {
		return (await call("POST /v1/keys", {
			body: {
				restaurant_id,
				label: label.value.trim(),
				scopes: SCOPES.filter((scope) => rights.value.includes(scope)),
				fleet: rights.value.includes("fleet"),
				replaces: old?.key_id
			},
			key
		})).bearer ?? null;
	};
	const offered = restaurant_id ? SCOPES : [...SCOPES, "fleet"];
	return a$1(Action, {
		...dialog,
		title: t$7(old ? "renew" : "add_key"),
		waits: !label.value.trim() || rights.value.length === 0,
		onDo: make,
		children: [
			old && a$1("p", { children: t$7("renew_what") }),
			a$1(Field, {
				label: t$7("label"),
				value: label,
				maxLength: 100,
				autocomplete: "off"
			}),
			a$1(AnyOf, {
				label: t$7("rights"),
				values: rights.value,
				options: offered.map((value) => ({
					value,
					text: t$7(`may_${value}`)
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
	if (taken) return t$7("taken");
	if (status) return t$7("refused", { status });
	return t$7(problem === "address_refused" ? "wrong_url" : "no_answer");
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
	}).then(() => t$7("queued")));
	const foot = a$1($, { children: [a$1("p", {
		class: "grow",
		role: "status",
		children: result.value
	}), a$1(Button, {
		onPress: test,
		children: t$7("test")
	})] });
	return a$1(Sheet, {
		title: t$7("attempts"),
		onClose: () => show(null),
		foot,
		children: a$1(Shown, {
			name: `attempts/${id}`,
			read: () => answer("GET /v1/webhooks/{id}/attempts", { path }),
			children: ({ data }) => data.length === 0 ? a$1("p", {
				class: "soft",
				children: t$7("no_attempts")
			}) : a$1(Rows, { children: data.map((one) => a$1(Row, {
				title: resultOf(one),
				detail: `${day(one.at)}, ${time$1(one.at)}`,
				end: one.event && a$1(Button, {
					onPress: () => replay(one.event),
					children: t$7("replay")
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
		onDone: () => contentOf(name).refresh(read)
	};
	return a$1("section", {
		class: "stack",
		children: [
			a$1("h2", { children: t$7("webhooks") }),
			a$1("p", {
				class: "soft",
				children: t$7("webhooks_about")
			}),
			a$1(Shown, {
				name,
				read,
				children: ({ data }) => data.map((hook) => a$1(Card$1, {
					...edited,
					hook
				}, hook.webhook_id))
			}),
			a$1("div", { children: a$1(Button, {
				icon: "add",
				onPress: () => show(a$1(Form, { ...edited })),
				children: t$7("add_webhook")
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
		const sheet = a$1(Action, {
			...edited,
			title: t$7(name),
			bad,
			onDo,
			children: a$1("p", { children: t$7(`${name}_what`) })
		});
		return a$1(Button, {
			kind: bad ? "bad" : "plain",
			onPress: () => show(sheet),
			children: t$7(name)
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
	return a$1("article", {
		class: "card stack",
		children: [
			a$1("h3", { children: url }),
			a$1("p", { children: [
				a$1(Badge, {
					kind: health === "on" ? "good" : "warm",
					children: t$7(`is_${health}`)
				}),
				" ",
				off && t$7.find(`off_${off.why}`)
			] }),
			a$1("p", {
				class: "soft small",
				children: [
					types.join(", ") || t$7("all_events"),
					" · ",
					t$7("counts", {
						delivered,
						failed
					})
				]
			}),
			a$1("div", {
				class: "side wrap",
				children: [
					a$1(Button, {
						onPress: () => show(a$1(Attempts, {
							id: path.id,
							show
						})),
						children: t$7("attempts")
					}),
					a$1(Button, {
						onPress: () => show(a$1(Form, {
							...edited,
							old: hook
						})),
						children: t$7("edit")
					}),
					button(isOn ? "pause" : "resume", turn),
					button("renew", renew),
					button("remove", () => call("DELETE /v1/webhooks/{id}", { path }))
				]
			})
		]
	});
};
var Form = ({ restaurant_id, old, ...dialog }) => {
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
	return a$1(Action, {
		...dialog,
		title: t$7(old ? "save" : "add_webhook"),
		waits: !url.value.trim(),
		onDo: save,
		children: [a$1(Field, {
			label: t$7("url"),
			value: url,
			placeholder: "https://",
			autocomplete: "off"
		}), a$1(Field, {
			label: t$7("types"),
			value: types,
			hint: t$7("types_hint"),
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
	return a$1("div", {
		class: "stack",
		children: [
			a$1("p", {
				class: "soft",
				children: t$7("about")
			}),
			a$1(Keys, {
				restaurant_id: restaurantId,
				show
			}),
			a$1(Webhooks, {
				restaurant_id: restaurantId,
				show
			}),
			sheet.value
		]
	});
};
// src/screens/lost.tsx
var Lost = ({ start }) => a$1(Empty, {
	icon: "map",
	title: shared("page_unknown"),
	action: a$1(ButtonLink, {
		href: start,
		children: shared("to_start")
	})
});
// src/core/texts/kitchen-coupons/index.ts
var c = speakLoaded("kitchen-coupons");
// src/kitchen/manage/amount.ts
var AMOUNT_MOST = 1e8;
var currency = () => city().value?.currency ?? "EUR";
var typed = (amount) => {
	const decimals = decimalsOf(currency());
	const point = count$1(1.5, 1).replace(/\d/g, "");
	return (amount / 10 ** decimals).toFixed(decimals).replace(".", point);
};
var read$3 = (text) => {
	const amount = amountOf(text, currency());
	return amount && amount.amount <= 1e8 ? amount.amount : void 0;
};
var priceFault = (text) => read$3(text) === void 0 ? m("price_wrong", { example: typed(1250) }) : void 0;
// src/kitchen/manage/period.ts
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
var dateAt = (at, zone) => new Date(at + aheadAt(at, zone)).toISOString().slice(0, 10);
var boundsOfDate = (date, zone) => {
	const [year = 0, month = 1, day = 1] = date.split("-").map(Number);
	const at = (d) => new Date(midnight(year, month - 1, d, zone)).toISOString();
	return {
		from: at(day),
		to: at(day + 1)
	};
};
// src/kitchen/manage/last-day.ts
var lastDayFault = (first, last) => {
	if (!last) return void 0;
	if (last < first) return m("before_first");
	return last < dateAt(now(), timeZone()) ? m("day_over") : void 0;
};
// src/kitchen/tried.ts
var useTried = () => {
	const [tries, setTries] = s$2(0);
	y$2(() => {
		const topmost = [...document.querySelectorAll("dialog[open]")].at(-1);
		if (tries > 0 && topmost) showInvalidField(topmost);
	}, [tries]);
	return [tries > 0, () => setTries((before) => before + 1)];
};
// src/kitchen/coupons/coupons.ts
var coupons = followed(() => `coupons/${here().id}`, () => answer("GET /v1/restaurant/{id}/coupons", { path: here() }));
var saveCoupon = async (body, known) => {
	try {
		if (known) await call("PATCH /v1/restaurant/{id}/coupons/{coupon_id}", {
			path: {
				...here(),
				coupon_id: known.coupon_id
			},
			headers: { "If-Match": `"${known.version}"` },
			body
		});
		else await call("POST /v1/restaurant/{id}/coupons", {
			path: here(),
			body
		});
	} finally {
		await coupons.refresh();
	}
};
var whyNotSaved = (error) => isRefused(error, "limit_reached") ? c("too_many", { most: `${coupons.content().value?.running_limit}` }) : explain(error).text;
// src/kitchen/coupons/coupon-sheet.tsx
var CODE = /^[\p{L}\p{N}_-]{3,40}$/u;
var KINDS$2 = [
	"percent",
	"fixed",
	"free_delivery"
];
var TEN_PERCENT = { percent: { millionths: 1e5 } };
var WHOLE = 1e6;
var POSITIVE = {
	least: 1,
	most: AMOUNT_MOST
};
var LIMITS = [
	["per_person", "count"],
	["total", "count"],
	["budget", "money"]
];
var CouponSheet = ({ coupon, onClose }) => {
	const code = useText(coupon?.code);
	const changes = useSignal(coupon ? {} : { per_person: 1 });
	const terms = {
		gives: TEN_PERCENT,
		...coupon,
		...changes.value,
		code: code.value.trim()
	};
	const put = (changed) => {
		changes.value = {
			...changes.value,
			...changed
		};
	};
	const [isTried, showFaults] = useTried();
	const taken = useSignal();
	const problem = useSignal();
	const save = async () => {
		if (!CODE.test(terms.code)) return showFaults();
		problem.value = void 0;
		try {
			const { gives, minimum = 0 } = terms;
			await saveCoupon({
				...changes.value,
				code: terms.code,
				gives,
				minimum
			}, coupon);
			onClose();
		} catch (error) {
			if (explain(error).fields["/code"]) taken.value = terms.code;
			else problem.value = whyNotSaved(error);
			showFaults();
		}
	};
	const malformed = isTried && !CODE.test(terms.code) ? c("code_hint") : void 0;
	return a$1(Sheet, {
		aside: true,
		title: coupon?.code ?? c("add"),
		onClose,
		foot: a$1(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: save,
			children: m("save")
		}),
		children: [
			a$1(Problem, { text: problem.value }),
			a$1("p", {
				class: "soft",
				children: c("own_cost")
			}),
			!coupon && a$1(Field, {
				label: c("code"),
				hint: c("code_hint"),
				value: code,
				autocomplete: "off",
				invalid: taken.value === terms.code ? c("code_taken") : malformed
			}),
			a$1(Discount, {
				gives: terms.gives,
				onChange: (gives) => put({ gives })
			}),
			a$1(Switch, {
				label: c("public"),
				detail: c("public_hint"),
				on: terms.public ?? false,
				onChange: (on) => put({ public: on })
			}),
			a$1(Limits, {
				terms,
				onChange: put
			}),
			a$1(Days, {
				terms,
				onChange: put
			})
		]
	});
};
var Discount = (props) => {
	const { gives, onChange } = props;
	const percent = typeof gives === "object" && "percent" in gives && gives.percent;
	const fixed = typeof gives === "object" && "fixed" in gives && gives.fixed;
	const usual = {
		percent: TEN_PERCENT,
		fixed: { fixed: { amount: 2 * 10 ** decimalsOf(currency()) } },
		free_delivery: "free_delivery"
	};
	return a$1($, { children: [
		a$1("div", {
			class: "wrapped",
			children: a$1(OneOf, {
				chips: true,
				label: c("kind"),
				value: percent ? "percent" : fixed ? "fixed" : "free_delivery",
				options: KINDS$2.map((value) => ({
					value,
					text: c(value)
				})),
				onChange: (kind) => onChange(usual[kind])
			})
		}),
		percent && a$1($, { children: [a$1(NumberField, {
			label: c("discount"),
			unit: "percent",
			least: 1,
			most: WHOLE,
			value: percent.millionths,
			onChange: (share) => onChange({ percent: {
				...percent,
				millionths: share ?? 0
			} })
		}), a$1(NumberField, {
			...POSITIVE,
			label: c("up_to"),
			unit: "money",
			empty: c("no_limit"),
			value: percent.up_to,
			onChange: (up_to) => onChange({ percent: {
				...percent,
				up_to
			} })
		})] }),
		fixed && a$1(NumberField, {
			...POSITIVE,
			label: c("discount"),
			unit: "money",
			value: fixed.amount,
			onChange: (amount) => onChange({ fixed: { amount: amount ?? 0 } })
		}),
		gives === "free_delivery" && a$1("p", {
			class: "soft",
			children: c("free_hint")
		})
	] });
};
var Limits = ({ terms, onChange }) => a$1($, { children: [a$1(NumberField, {
	label: c("minimum"),
	unit: "money",
	most: AMOUNT_MOST,
	empty: c("no_limit"),
	value: terms.minimum,
	onChange: (minimum) => onChange({ minimum: minimum ?? void 0 })
}), LIMITS.map(([name, unit]) => a$1(NumberField, {
	...POSITIVE,
	label: c(name),
	unit,
	empty: c("no_limit"),
	value: terms[name],
	onChange: (limit) => onChange({ [name]: limit })
}, name))] });
var Days = ({ terms: { from, until }, onChange }) => {
	const zone = timeZone();
	const first = useText(from ? dateAt(Date.parse(from), zone) : "");
	const last = useText(until ? dateAt(Date.parse(until) - 1, zone) : "");
	return a$1($, { children: [a$1(Field, {
		optional: true,
		type: "date",
		label: m("first_day"),
		value: first,
		onInput: (day) => onChange({ from: day ? boundsOfDate(day, zone).from : null })
	}), a$1(Field, {
		optional: true,
		type: "date",
		label: m("last_day"),
		value: last,
		invalid: lastDayFault(first.value, last.value),
		onInput: (day) => onChange({ until: day ? boundsOfDate(day, zone).to : null })
	})] });
};
// src/kitchen/coupons/coupons-page.tsx
var CouponsPage = () => {
	const { value, at, error } = coupons.content();
	y$2(() => void coupons.refresh(), []);
	return a$1(Loaded, {
		value,
		at,
		problem: error === void 0 ? void 0 : explain(error).text,
		onRetry: coupons.refresh,
		children: ({ data }) => a$1(Coupons, { all: data })
	});
};
var Coupons = ({ all }) => {
	const opened = useSignal();
	const open = into(opened);
	const add = house.content().value?.approved === false ? a$1("p", { children: c("not_approved") }) : a$1(Button, {
		kind: "main",
		icon: "add",
		onPress: () => open({}),
		children: c("add")
	});
	return a$1("div", {
		class: "stack",
		children: [all.length === 0 ? a$1(Empty, {
			icon: "card",
			title: c("none"),
			action: add,
			children: c("own_cost")
		}) : a$1($, { children: [add, a$1("ul", {
			class: "cards",
			children: all.map((coupon) => a$1(CouponCard, {
				coupon,
				onChange: () => open({ coupon })
			}, coupon.coupon_id))
		})] }), opened.value && a$1(CouponSheet, {
			...opened.value,
			onClose: () => open(void 0)
		})]
	});
};
var amount$1 = (value) => money(inCurrency(value));
var discountOf = ({ gives }) => {
	if (gives === "free_delivery") return c("free_delivery");
	if ("fixed" in gives) return c("off", { amount: amount$1(gives.fixed.amount) });
	const { millionths, up_to: most } = gives.percent;
	const share = c("off", { amount: taxRate(millionths) });
	return most ? `${share}, ${c("at_most", { amount: amount$1(most) })}` : share;
};
var stateOf$1 = ({ locked, disabled, from, until, used, total, spent, budget, gives }) => {
	if (locked) return "locked";
	if (disabled || until && Date.parse(until) <= now()) return "ended";
	const next = typeof gives === "object" && "fixed" in gives ? gives.fixed.amount : 1;
	if (total && used >= total || budget && spent.amount + next > budget) return "used_up";
	return from && Date.parse(from) > now() ? "planned" : "running";
};
var CouponCard = ({ coupon, onChange }) => {
	const { code, gives, disabled, minimum, from, until, used, total, spent, budget } = coupon;
	const state = stateOf$1(coupon);
	const turn = () => saveCoupon({
		code,
		gives,
		disabled: !disabled
	}, coupon).catch((error) => toast({
		text: whyNotSaved(error),
		kind: "bad"
	}));
	return a$1("li", {
		class: "card stack",
		children: [
			a$1("div", {
				class: "side wrap",
				children: [a$1("h2", { children: a$1("bdi", { children: code }) }), a$1(Badge, {
					kind: state === "running" ? "good" : "plain",
					children: c(state)
				})]
			}),
			a$1("p", { children: [a$1("b", { children: discountOf(coupon) }), minimum ? `, ${c("from_amount", { amount: amount$1(minimum) })}` : ""] }),
			a$1("p", {
				class: "soft",
				children: c(coupon.public ? "is_public" : "by_code")
			}),
			a$1("dl", {
				class: "facts",
				children: [
					a$1(Fact, {
						name: c("uses"),
						children: total ? `${count$1(used)} / ${count$1(total)}` : count$1(used)
					}),
					a$1(Fact, {
						name: c("cost"),
						children: budget ? `${money(spent)} / ${amount$1(budget)}` : money(spent)
					}),
					from && a$1(Fact, {
						name: m("first_day"),
						children: date(from)
					}),
					until && a$1(Fact, {
						name: m("last_day"),
						children: date(Date.parse(until) - 1)
					})
				]
			}),
			state !== "locked" && a$1("div", {
				class: "side wrap",
				children: [a$1(Button, {
					onPress: onChange,
					children: c("change")
				}), (disabled || state !== "ended") && a$1(Button, {
					kind: disabled ? "plain" : "bad",
					onPress: turn,
					children: c(disabled ? "resume" : "end")
				})]
			})
		]
	});
};
// src/kitchen/join/register.tsx
var RegisterButton = () => {
	const open = async () => {
		if (await needLogin()) pages.go(pages.to("register"));
	};
	return workplace() ? a$1(Button, {
		kind: "quiet",
		icon: "add",
		onPress: open,
		children: j("register_another")
	}) : a$1(Button, {
		large: true,
		kind: me.value ? "main" : "plain",
		onPress: open,
		children: j("register")
	});
};
var registered = async (restaurant_id) => {
	await readMe();
	if (!isOnShift()) changeTablet({ restaurant_id });
	if (me.value?.operator === "operator") location.assign(`/desk/people/work/${restaurant_id}`);
	else pages.go(pages.to("board"), "replace");
};
var RegisterPage = () => a$1("div", {
	class: "stack joining",
	children: [
		!workplace() && a$1("h2", { children: j("register") }),
		a$1("p", {
			class: "soft",
			children: j("register_hint")
		}),
		a$1(NewRestaurant, {
			action: j("send"),
			onDone: registered
		}),
		a$1(ButtonLink, {
			kind: "quiet",
			href: pages.to("board"),
			children: shared("cancel")
		})
	]
});
var NoRestaurant = () => pages.now.value.name === "register" ? a$1(RegisterPage, {}) : a$1("div", {
	class: "stack joining",
	children: a$1("section", {
		class: "card stack",
		children: [
			a$1("h2", { children: j("nowhere") }),
			a$1(RegisterButton, {}),
			a$1("p", {
				class: "soft",
				children: j("nowhere_hint", { contact: me.value?.contact ?? "" })
			}),
			a$1(ConfirmContact, {})
		]
	})
});
// src/ui/forms/select.tsx
var Select = ({ label, value, options, onChange }) => {
	const id = j$2();
	return a$1("div", {
		class: "field",
		children: [a$1("label", {
			for: id,
			class: "name",
			children: label
		}), a$1("div", {
			class: "box",
			children: a$1("select", {
				id,
				value,
				onChange: ({ currentTarget }) => onChange(currentTarget.value),
				children: options.map((option) => a$1("option", {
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
	const { [tag]: before, ...others } = words;
	if (text.trim() === "") return others;
	const isForeign = wordsIn(words, writing()) === void 0 && Object.keys(others).length === 0;
	return {
		...others,
		[isForeign && text.trim() !== before ? writing() : tag]: text.trim()
	};
};
var nameFault = (before, text) => Object.keys(rewritten(before, text)).length === 0 ? m("name_missing") : void 0;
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
	return a$1("div", {
		class: "file-page",
		children: [
			a$1("p", { children: m("file_hint") }),
			a$1(Choose$1, {
				name: file.value?.name,
				onChoose: (chosen) => {
					file.value = chosen;
					return look();
				}
			}),
			a$1(Spoken, {
				language,
				currency,
				onLook: file.value && look
			}),
			a$1(Problem, { text: problem.value }),
			found.value && a$1(Preview, {
				found: found.value,
				onTake: take
			})
		]
	});
};
var Spoken = ({ language, currency, onLook }) => a$1("details", { children: [a$1("summary", { children: m("file_more") }), a$1("div", {
	class: "stack",
	children: [
		a$1(Select, {
			label: m("file_language"),
			value: language.value,
			options: languages(),
			onChange: into(language)
		}),
		a$1(Field, {
			optional: true,
			label: m("file_currency"),
			hint: m("file_currency_hint"),
			value: currency,
			maxLength: 3
		}),
		a$1(Button, {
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
	return a$1("label", {
		class: "choose-file",
		onDragOver: (event) => event.preventDefault(),
		onDrop: (event) => {
			event.preventDefault();
			choose(event.dataTransfer?.files);
		},
		children: [
			a$1("input", {
				ref: input,
				type: "file",
				accept: TYPES,
				onChange: ({ currentTarget }) => choose(currentTarget.files)
			}),
			isReading.value ? a$1("span", { class: "busy" }) : a$1(Icon, { name: "list" }),
			a$1("bdi", { children: props.name ?? m("choose_file") })
		]
	});
};
var Preview = ({ found, onTake }) => {
	const { added, changed, unchanged, kept, unpriced, problems, dishes } = found;
	const notes = found.notes.filter((note) => !note.warning);
	const count = added + changed;
	return a$1("section", {
		class: "stack",
		"aria-label": m("preview"),
		children: [
			a$1("h2", { children: m("preview") }),
			a$1("p", {
				class: "side wrap",
				children: [
					added > 0 && a$1(Badge, {
						kind: "good",
						children: m("file_added", { count: added })
					}),
					changed > 0 && a$1(Badge, {
						kind: "warm",
						children: m("file_changed", { count: changed })
					}),
					unchanged > 0 && a$1(Badge, { children: m("file_unchanged", { count: unchanged }) }),
					kept > 0 && a$1(Badge, { children: m("file_kept", { count: kept }) })
				]
			}),
			problems.length > 0 && a$1("div", {
				class: "remarks bad",
				children: [
					a$1("h3", { children: m("file_problems", { count: problems.length }) }),
					a$1("p", { children: m("file_problems_hint") }),
					a$1(Remarks, { all: problems })
				]
			}),
			a$1(Warnings, { found }),
			unpriced > 0 && a$1("p", { children: m("file_unpriced", { count: unpriced }) }),
			notes.length > 0 && a$1("details", {
				class: "remarks",
				children: [a$1("summary", { children: m("file_notes", { count: notes.length }) }), a$1(Remarks, { all: notes })]
			}),
			count === 0 ? a$1("p", {
				class: "strong",
				children: m("file_nothing")
			}) : a$1(Button, {
				kind: "main",
				large: true,
				onPress: onTake,
				children: problems.length > 0 ? m("file_take_rest", { count }) : m("file_take", { count })
			}),
			a$1(Dishes$1, { all: dishes })
		]
	});
};
var Warnings = ({ found }) => {
	const { unstated = 0, unread_columns: unread = [] } = found;
	const warnings = found.notes.filter((note) => note.warning);
	const hidden = found.dishes.filter((dish) => dish.hidden).length;
	if (unstated + unread.length + warnings.length + hidden === 0) return null;
	return a$1("div", {
		class: "remarks stack",
		children: [
			a$1("h3", { children: m("file_check") }),
			unstated > 0 && a$1("p", { children: m("file_unstated", { count: unstated }) }),
			hidden > 0 && a$1("p", { children: m("file_hidden", { count: hidden }) }),
			unread.length > 0 && a$1("p", { children: m("file_unread", { columns: unread.join(", ") }) }),
			warnings.length > 0 && a$1(Remarks, { all: warnings })
		]
	});
};
var allergensOf = ({ allergens, no_allergens: isNone }) => allergens?.map(allergen).join(", ") || (isNone ? m("file_none") : m("file_not_stated"));
var Allergens = ({ dish }) => a$1($, { children: [allergensOf(dish), dish.sizes?.filter((size) => allergensOf(size) !== allergensOf(dish)).map((size) => a$1("p", { children: [
	a$1("bdi", { children: size.name }),
	": ",
	allergensOf(size)
] }, size.name))] });
var Labels = ({ dish }) => a$1("p", {
	class: "side wrap",
	children: [
		dish.hidden && a$1(Badge, {
			kind: "warm",
			children: m("file_is_hidden")
		}),
		dish.diet?.map((name) => a$1(Badge, { children: diet(name) }, name)),
		dish.min_age && a$1(Badge, { children: m("file_age", { age: dish.min_age }) }),
		dish.tax_class && a$1(Badge, { children: m("file_tax", { name: dish.tax_class }) })
	]
});
var Remarks = ({ all }) => a$1("ul", { children: all.map(({ cell, text }, at) => a$1("li", { children: [cell && a$1("b", {
	class: "number",
	children: cell
}), a$1("bdi", { children: text })] }, at)) });
var Dishes$1 = ({ all }) => a$1("div", {
	class: "scrolls",
	children: [a$1("table", { children: [a$1("thead", { children: a$1("tr", { children: [
		a$1("th", {
			scope: "col",
			children: m("cell")
		}),
		a$1("th", {
			scope: "col",
			children: m("name")
		}),
		a$1("th", {
			scope: "col",
			children: m("category")
		}),
		a$1("th", {
			scope: "col",
			children: m("price")
		}),
		a$1("th", {
			scope: "col",
			children: m("allergens")
		}),
		a$1("th", {
			scope: "col",
			children: m("what_happens")
		})
	] }) }), a$1("tbody", { children: all.slice(0, SHOWN).map((dish) => a$1("tr", { children: [
		a$1("td", {
			class: "soft number",
			children: dish.cell
		}),
		a$1("td", { children: [
			a$1("bdi", {
				class: "strong",
				children: dish.name
			}),
			dish.sizes?.map(({ name, price }) => a$1("p", {
				class: "soft",
				children: [
					a$1("bdi", { children: name }),
					" ",
					money(price)
				]
			}, name)),
			a$1(Labels, { dish })
		] }),
		a$1("td", { children: a$1("bdi", { children: dish.category }) }),
		a$1("td", {
			class: "number",
			children: dish.price ? money(dish.price) : m("no_price")
		}),
		a$1("td", { children: a$1(Allergens, { dish }) }),
		a$1("td", { children: a$1(Badge, {
			kind: BADGES$1[dish.change],
			children: m(`file_is_${dish.change}`)
		}) })
	] }, dish.cell)) })] }), all.length > SHOWN && a$1("p", {
		class: "soft",
		children: m("and_more", { count: all.length - SHOWN })
	})]
});
// src/ui/pictures/dishes.ts
var KINDS$1 = `pizza: *pizza margherita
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
	finder(KINDS$1),
	finder(FOODS),
	patternOf(MISLEADING)
];
var wordsOf = (title) => title.toLowerCase().normalize("NFD").replace(/\p{M}/gu, "").replaceAll("ß", "ss").replace(/\d[\d.,]*\s?([cm]?l\b|k?g\b|x\b|pcs\b)?/g, " ").replace(/[,(].*/, "").replace(/[&+]/g, " and ").replace(/\P{L}+/gu, " ").trim();
var EXTRAS = / (with|without|in|on|of|mit|ohne|auf|co[mn]|sem|sin|e[mn]|avec|sans|a[lou]?|aux) .*/;
var AND = / (and|und|e|y|et) /;
var CATEGORIES = /^(pizza|burger|sandwich|wrap|tacos|sushi|soup|salad|pasta|curry|ice|beer|cocktail)$/;
var drawingOf = (title, { category = "", isVegetarian } = {}) => {
	const words = wordsOf(title);
	const dish = words.replace(EXTRAS, "");
	if (misleading.test(words) || /\b(\w*sauce|\w*sosse|molho|salsa|dip)\b/.test(dish)) return void 0;
	const [first = "", second] = dish.split(AND);
	const group = /^\p{L}+$/u.test(category) ? kindOf(wordsOf(category))?.match(CATEGORIES)?.[0] : void 0;
	const last = second && kindOf(dish)?.match(/pizza|burger|sandwich|wrap|soup/)?.[0];
	const name = kindOf(first) ?? last ?? group ?? (second ? void 0 : foodOf(dish));
	return (isVegetarian || /\b(vegan|veget[ae]ri|veggie|tofu|seitan)/.test(words)) && ANIMAL.test(name ?? "") ? void 0 : name;
};
// src/kitchen/join/sample-menu.tsx
var SampleMenu = ({ version }) => {
	const opened = useSignal();
	if (!house.content().value?.sample) return null;
	const way = opened.value;
	const open = (to) => () => {
		opened.value = to;
	};
	const act = async () => {
		const path = here();
		const headers = { "If-Match": `"${version}"` };
		try {
			if (way === "clear") await call("PUT /v1/restaurant/{id}/menu", {
				path,
				headers,
				body: {
					categories: [],
					dishes: []
				}
			});
			else await call("POST /v1/restaurant/{id}/confirm-menu", {
				path,
				body: { version }
			});
			opened.value = void 0;
		} finally {
			await Promise.all([menu.refresh(), house.refresh()]);
		}
	};
	return a$1("section", {
		class: "card stack",
		children: [
			a$1("h2", { children: j("sample") }),
			a$1("p", { children: j("menu_invented") }),
			a$1("div", {
				class: "side wrap",
				children: [a$1(Button, {
					icon: "erase",
					onPress: open("clear"),
					children: j("clear")
				}), a$1(Button, {
					icon: "check",
					onPress: open("confirm"),
					children: j("confirm")
				})]
			}),
			way && a$1(Sheet, {
				title: j(way),
				onClose: open(),
				children: a$1(AccountForm, {
					action: j(`${way}_act`),
					onSend: act,
					children: () => a$1("p", { children: j(`${way}_what`) })
				})
			})
		]
	});
};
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
	return a$1(Sheet, {
		title: category ? named(category.title) : m("add_category"),
		onClose,
		foot: a$1(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: save,
			children: m("save")
		}),
		children: [a$1(Field, {
			label: m("name"),
			hint: m("category_hint"),
			value: title,
			maxLength: 200,
			problem: problem.value
		}), category && category.dish_ids.length === 0 && a$1(Button, {
			kind: "bad",
			onPress: drop,
			children: m("remove_category")
		})]
	});
};
var strip = ({ dish_ids: _, ...category }) => category;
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
	size: useSignal()
});
var before = (menu, dish) => writtenOf(menu).dishes.find((one) => keyOf(one) === dish?.dish_id);
var dishOf = async (form, menu, dish) => {
	const title = rewritten(dish?.title, form.title.value);
	const price = read$3(form.price.value);
	if (!(Object.keys(title).length > 0) || price === void 0) return void 0;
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
		tax_class: form.taxClass.value,
		size: form.size.value
	};
};
var pictureOf = async ({ photo, keepsPicture }, known) => {
	if (photo.value) return (await call("POST /v1/images", { body: photo.value })).hash;
	return keepsPicture.value ? known?.image : null;
};
// src/ui/forms/stepper.tsx
var Stepper = ({ name, value, onChange, least = 0, most = 99 }) => a$1("div", {
	class: "stepper",
	role: "group",
	"aria-label": name,
	children: [
		a$1("button", {
			type: "button",
			"aria-label": shared("one_less", { name }),
			disabled: value <= least,
			onClick: () => onChange(value - 1),
			children: a$1(Icon, { name: "less" })
		}),
		a$1("output", {
			class: "number",
			children: count$1(value)
		}),
		a$1("button", {
			type: "button",
			"aria-label": shared("one_more", { name }),
			disabled: value >= most,
			onClick: () => onChange(value + 1),
			children: a$1(Icon, { name: "add" })
		})
	]
});
// src/kitchen/menu/statement-field.tsx
var STATES$2 = ["not_stated", "no_allergens"];
var isAllergen = (choice) => !STATES$2.some((one) => one === choice);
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
	return a$1("div", {
		class: "wrapped",
		children: a$1(AnyOf, {
			chips: true,
			label,
			hint: m("allergens_hint"),
			problem: missed.length > 0 ? m("named_not_declared", { allergens: list(missed) }) : void 0,
			values: allergens.length > 0 ? allergens : [state],
			options: [...(isAddition ? [] : STATES$2).map((one) => ({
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
	return a$1("details", {
		onToggle: ({ currentTarget }) => {
			isOpen.value = currentTarget.open;
		},
		children: [a$1("summary", { children: [
			contentsWords(contents),
			" ",
			facts.default && a$1("b", { children: m("preselected") })
		] }), isOpen.value && a$1("div", {
			class: "stack",
			children: [
				a$1(StatementField, {
					label: m(dish ? "further_allergens" : "allergens"),
					value: facts,
					named: contents.named,
					isAddition: dish !== void 0,
					onChange
				}),
				a$1(Select, {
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
				a$1("p", {
					class: "soft small",
					children: m("stands_for_hint")
				}),
				a$1(Switch, {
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
	price: ""
});
var isBlank = ({ before, name, price }) => !(before || name.trim() || price.trim());
var QuestionSheet = ({ menu: menu$1, group, onMade, onClose }) => {
	const [isTried, showFaults] = useTried();
	const title = useText(written(group?.title));
	const answers = useSignal(group ? answersOf(menu$1, group) : [nothing(), nothing()]);
	const isNeeded = useSignal((group?.min ?? 0) > 0);
	const most = useSignal(group?.max ?? 1);
	const problem = useSignal();
	const save = async () => {
		const words = rewritten(group?.title, title.value);
		const options = answers.value.filter((answer) => !isBlank(answer)).map(optionOf);
		if (!(Object.keys(words).length > 0 && options.length > 0) || options.some((option) => option === void 0)) {
			problem.value = options.length === 0 ? m("question_incomplete") : void 0;
			return showFaults();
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
		if (problem.value) return;
		const known = menu$1.option_groups.map((one) => one.option_group_id);
		const made = menu.content().value?.option_groups.findLast((one) => !known.includes(one.option_group_id));
		if (made) onMade?.(made.option_group_id);
		onClose();
	};
	const drop = async () => {
		problem.value = await change(dropGroup(group?.option_group_id ?? ""));
		if (!problem.value) onClose();
	};
	return a$1(Sheet, {
		aside: true,
		title: group ? named(group.title) : m("add_question"),
		onClose,
		foot: a$1(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: save,
			children: m("save")
		}),
		children: [
			a$1(Problem, { text: problem.value }),
			a$1(Field, {
				label: m("question"),
				hint: m("question_hint"),
				value: title,
				maxLength: 200,
				invalid: isTried ? nameFault(group?.title, title.value) : void 0
			}),
			a$1(Switch, {
				label: m("needs_answer"),
				on: isNeeded.value,
				onChange: into(isNeeded)
			}),
			a$1("div", {
				class: "side",
				children: [a$1("span", {
					class: "grow strong",
					children: m("at_most")
				}), a$1(Stepper, {
					name: m("at_most"),
					least: 1,
					value: most.value,
					onChange: into(most)
				})]
			}),
			a$1(Answers, {
				menu: menu$1,
				answers,
				isTried
			}),
			group && a$1(Button, {
				kind: "bad",
				onPress: drop,
				children: m("remove_question")
			})
		]
	});
};
var Answers = (props) => {
	const { menu, answers, isTried } = props;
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
	return a$1($, { children: [
		a$1("h3", { children: m("answers") }),
		a$1("ul", {
			class: "answers",
			children: answers.value.map((answer, place) => a$1(AnswerRow, {
				menu,
				answer,
				isChecked: isTried && !isBlank(answer),
				onChange: (changed) => put(place, changed),
				onUp: place > 0 ? up(place) : void 0,
				onDrop: drop(answer)
			}, answer.key))
		}),
		a$1(Button, {
			icon: "add",
			onPress: add,
			children: m("add_answer")
		})
	] });
};
var optionOf = ({ key, name, price, before, facts }) => {
	const title = rewritten(before?.title, name);
	const amount = read$3(price.trim() || "0");
	if (Object.keys(title).length === 0 || amount === void 0) return void 0;
	return {
		...before ? { option_id: key } : { ref: key },
		...facts,
		title,
		price: amount
	};
};
var AnswerRow = ({ menu, answer, isChecked, onChange, onUp, onDrop }) => {
	const name = useText(answer.name);
	const price = useText(answer.price);
	return a$1("li", { children: [
		a$1(Field, {
			label: m("answer"),
			value: name,
			maxLength: 200,
			invalid: isChecked ? nameFault(answer.before?.title, name.value) : void 0,
			onInput: (text) => onChange({ name: text })
		}),
		a$1(Field, {
			label: m("costs_more"),
			value: price,
			placeholder: typed(0),
			invalid: isChecked ? priceFault(price.value.trim() || "0") : void 0,
			inputMode: "decimal",
			onInput: (text) => onChange({ price: text })
		}),
		a$1(Button, {
			icon: "up",
			label: m("move_up", { name: answer.name }),
			disabled: !onUp,
			onPress: () => onUp?.()
		}),
		a$1(Button, {
			icon: "close",
			label: m("remove_answer", { name: answer.name }),
			onPress: onDrop
		}),
		a$1(OptionFacts, {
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
// src/core/texts/dish-sizes/index.ts
var s = speakLoaded("dish-sizes");
// src/kitchen/menu/size-field.tsx
var SIZES = [
	"auto",
	"tiny",
	"small",
	"half",
	"regular",
	"large",
	"tray"
];
var SizeField = ({ size, dish }) => a$1(Select, {
	label: s("size"),
	value: size.value ?? dish?.size ?? "auto",
	options: SIZES.map((value) => ({
		value,
		text: s(value)
	})),
	onChange: into(size)
});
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
	const problem = useSignal();
	const [isTried, showFaults] = useTried();
	const save = async () => {
		try {
			const changed = await dishOf(form, menu, dish);
			if (!changed) return showFaults();
			problem.value = await change(putDish(changed, place.value));
			if (!problem.value) onClose();
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	const drop = async (it) => {
		const known = before(menu, it);
		problem.value = await change(dropDish(it.dish_id));
		if (problem.value || !known) return;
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
	return a$1(Sheet, {
		aside: true,
		title: dish ? named(dish.title) : m("add_dish"),
		onClose,
		foot: a$1(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: save,
			children: m("save")
		}),
		children: [
			a$1(Problem, { text: problem.value }),
			a$1(Words, {
				isTried,
				form,
				dish
			}),
			a$1(Select, {
				label: m("category"),
				value: place.value,
				options: menu.categories.map(({ category_id: value, title }) => ({
					value,
					text: named(title)
				})),
				onChange: into(place)
			}),
			a$1(TaxClass, { form }),
			a$1(SizeField, {
				size: form.size,
				dish
			}),
			a$1(Pictured, {
				form,
				dish
			}),
			menu.option_groups.length > 0 && a$1(Questions$1, {
				menu,
				chosen: form.questions
			}),
			a$1(NewQuestion, {
				menu,
				chosen: form.questions
			}),
			a$1(Facts, {
				form,
				dish: menu.dishes.find((one) => one.dish_id === dish?.dish_id)
			}),
			usedBy.length > 0 && a$1("p", {
				class: "soft",
				children: m("dish_is_option", { names: list(usedBy) })
			}),
			dish && a$1(Button, {
				kind: "bad",
				disabled: usedBy.length > 0,
				onPress: () => drop(dish),
				children: m("remove_dish")
			})
		]
	});
};
var Words = ({ form: { title, price, description }, dish, isTried }) => a$1($, { children: [
	a$1(Field, {
		label: m("name"),
		value: title,
		maxLength: 200,
		invalid: isTried ? nameFault(dish?.title, title.value) : void 0
	}),
	a$1(Field, {
		label: m("price"),
		value: price,
		inputMode: "decimal",
		invalid: isTried ? priceFault(price.value) : void 0,
		hint: dish?.prices_by?.length ? m("other_prices") : void 0
	}),
	a$1(Field, {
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
	return a$1($, { children: [shown && keepsPicture.value && !photo.value && a$1($, { children: [a$1(Picture, {
		size: "wide",
		src: addressOf$1(shown.url),
		alt: m("picture")
	}), a$1(Button, {
		kind: "quiet",
		onPress: drop,
		children: m("remove_picture")
	})] }), a$1(PhotoInput, {
		value: photo.value,
		onChange: into(photo)
	})] });
};
var Questions$1 = ({ menu, chosen }) => a$1(AnyOf, {
	label: m("questions"),
	values: chosen.value,
	options: menu.option_groups.map(({ option_group_id: value, title, options }) => ({
		value,
		text: a$1("bdi", { children: named(title) }),
		detail: options.map((option) => named(option.title)).join(", ")
	})),
	onChange: into(chosen)
});
var NewQuestion = ({ menu, chosen }) => {
	const isOpen = useSignal(false);
	const show = into(isOpen);
	const choose = (id) => {
		chosen.value = [...chosen.value, id];
	};
	return a$1($, { children: [a$1(Button, {
		icon: "add",
		onPress: () => show(true),
		children: m("add_question")
	}), isOpen.value && a$1(QuestionSheet, {
		menu,
		onMade: choose,
		onClose: () => show(false)
	})] });
};
var TaxClass = ({ form: { taxClass } }) => {
	y$2(() => void taxes.refresh(), []);
	const classes = taxes.content().value?.classes;
	if (!classes) return null;
	return a$1(Select, {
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
	return a$1($, { children: [a$1(Switch, {
		label: m("alcohol"),
		detail: m("alcohol_hint"),
		on: hasAlcohol.value,
		onChange: (on) => {
			hasAlcohol.value = on;
			age.value = on ? age.value || ADULT : 0;
		}
	}), a$1(Select, {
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
var Facts = ({ form, dish }) => a$1($, { children: [
	a$1(StatementField, {
		label: m("allergens"),
		value: form.statement.value ?? dish ?? {},
		named: dish?.named_allergens,
		onChange: into(form.statement)
	}),
	a$1("div", {
		class: "wrapped",
		children: a$1(AnyOf, {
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
	a$1(Age, { form }),
	a$1(Switch, {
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
	return a$1("span", {
		class: "flaw",
		children: a$1(Badge, {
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
	return a$1($, { children: [FLAWS.map((flaw) => {
		const open = stepsOf(menu, flaw);
		const count = open.flatMap(({ parts }) => parts).length;
		return count === 0 ? null : a$1("div", {
			class: "card side wrap",
			children: [a$1("p", { children: m(`count_${flaw}`, { count }) }), a$1(Button, {
				icon: "shield",
				onPress: show(open),
				children: m(`review_${flaw}`)
			})]
		}, flaw);
	}), step && a$1(ReviewSheet, {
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
	return a$1(Sheet, {
		aside: true,
		title,
		onClose,
		foot: a$1($, { children: [a$1(Button, {
			large: true,
			onPress: onNext,
			children: m("review_skip")
		}), a$1(Button, {
			kind: "main",
			large: true,
			wide: true,
			disabled: isUntouched,
			onPress: save,
			children: m("save")
		})] }),
		children: [
			a$1(Problem, { text: problem.value }),
			a$1("p", {
				class: "soft small",
				children: m("review_left", { count: left })
			}),
			detail && a$1("p", { children: a$1("bdi", { children: detail }) }),
			arePlain && a$1(Button, {
				disabled: !isUntouched,
				onPress: stateNone,
				children: m("none_in_all", { names: parts.map((part) => named(part.title)).join(", ") })
			}),
			parts.map((part) => a$1(StatementField, {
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
	return a$1(Loaded, {
		value,
		at,
		problem: error === void 0 ? void 0 : explain(error).text,
		onRetry: menu.refresh,
		children: (known) => a$1(Sections, { menu: known })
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
	return a$1("div", {
		class: "menu-page",
		children: [
			a$1(SampleMenu, { version: known.version }),
			a$1("div", {
				class: "side wrap menu-tools",
				children: [
					!isEmpty && a$1($, { children: [a$1(Button, {
						kind: "main",
						icon: "add",
						onPress: open({ what: "dish" }),
						children: m("add_dish")
					}), a$1(Button, {
						pressed: isSorting.value,
						onPress: () => {
							isSorting.value = !isSorting.value;
						},
						children: m("sort")
					})] }),
					a$1(Button, {
						kind: isEmpty ? "main" : "plain",
						onPress: open({ what: "category" }),
						children: m("add_category")
					}),
					a$1(ButtonLink, {
						href: pages.to("questions"),
						children: m("questions")
					}),
					a$1(ButtonLink, {
						href: pages.to("file"),
						children: m("from_file")
					})
				]
			}),
			isEmpty && a$1(Empty, {
				icon: "list",
				title: m("menu_empty"),
				children: m("menu_empty_hint")
			}),
			a$1(Review, { menu: known }),
			languages().length > 1 && !isEmpty && a$1(Select, {
				label: m("texts_in"),
				value: writing(),
				options: languages(),
				onChange: write
			}),
			known.categories.map((category) => a$1(Section, {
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
			opened.value?.what === "dish" && a$1(DishSheet, {
				menu: known,
				...opened.value,
				onClose: close
			}),
			opened.value?.what === "category" && a$1(CategorySheet, {
				category: opened.value.category,
				onClose: close
			})
		]
	});
};
var Section = ({ category, dishes, isSorting, onOpen, onDish }) => {
	const name = named(category.title);
	return a$1("section", {
		class: "stack",
		"aria-label": name,
		children: [
			a$1("div", {
				class: "side",
				children: [a$1("h2", {
					class: "grow",
					children: a$1("bdi", { children: name })
				}), isSorting ? a$1(Moves, {
					name,
					move: (by) => moveCategory(category.category_id, by)
				}) : a$1($, { children: [a$1(Button, {
					icon: "add",
					kind: "quiet",
					label: m("dish_in", { name }),
					onPress: () => onDish()
				}), a$1(Button, {
					icon: "edit",
					kind: "quiet",
					label: m("edit_category", { name }),
					onPress: onOpen
				})] })]
			}),
			dishes.length === 0 && a$1("p", {
				class: "soft",
				children: m("category_empty")
			}),
			a$1(Rows, { children: dishes.map((dish) => a$1(DishRow, {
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
	return a$1(Row, {
		pale: dish.hidden,
		picture: a$1(Picture, {
			size: "small",
			src: smallest && addressOf$1(smallest.url),
			drawing: drawingOf(name) ?? "cloche"
		}),
		title: a$1($, { children: [
			a$1("bdi", { children: name }),
			" ",
			a$1(FlawBadge, { of: [dish] })
		] }),
		detail: a$1("bdi", { children: named(dish.description) }),
		end: isSorting ? a$1(Moves, {
			name,
			move: (by) => moveDish(dish.dish_id, by)
		}) : a$1($, { children: [dish.hidden && a$1(Badge, { children: m("hidden") }), a$1("span", {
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
	return a$1("span", {
		class: "moves",
		children: [a$1(Button, {
			icon: "up",
			label: m("move_up", { name }),
			onPress: go(-1)
		}), a$1(Button, {
			icon: "down",
			label: m("move_down", { name }),
			onPress: go(1)
		})]
	});
};
// src/kitchen/menu/questions-page.tsx
var QuestionsPage = () => {
	const { value, at, error } = menu.content();
	y$2(() => void menu.refresh(), []);
	return a$1(Loaded, {
		value,
		at,
		problem: error === void 0 ? void 0 : explain(error).text,
		onRetry: menu.refresh,
		children: (known) => a$1(Questions, { menu: known })
	});
};
var Questions = ({ menu: known }) => {
	const opened = useSignal();
	const open = (group) => () => {
		opened.value = { group };
	};
	const add = a$1(Button, {
		kind: "main",
		icon: "add",
		onPress: open(),
		children: m("add_question")
	});
	const groups = known.option_groups;
	return a$1("div", {
		class: "menu-page",
		children: [groups.length === 0 ? a$1(Empty, {
			icon: "list",
			title: m("no_questions"),
			action: add,
			children: m("no_questions_hint")
		}) : a$1($, { children: [
			a$1("div", {
				class: "side",
				children: add
			}),
			a$1(Review, { menu: known }),
			a$1(Rows, { children: groups.map((group) => a$1(Row, {
				title: a$1($, { children: [
					a$1("bdi", { children: named(group.title) }),
					" ",
					a$1(FlawBadge, { of: group.options })
				] }),
				detail: a$1("bdi", { children: group.options.map((option) => named(option.title)).join(", ") }),
				end: a$1("span", {
					class: "soft",
					children: m("dishes", { count: dishesWith(known, group) })
				}),
				onPress: open(group)
			}, group.option_group_id)) })
		] }), opened.value && a$1(QuestionSheet, {
			menu: known,
			group: opened.value.group,
			onClose: () => {
				opened.value = void 0;
			}
		})]
	});
};
var dishesWith = (known, { option_group_id: id }) => known.dishes.filter(({ option_group_ids: ids }) => ids.includes(id)).length;
// src/core/texts/papers/index.ts
var t$6 = speakLoaded("papers");
// src/core/texts/payouts/index.ts
var t$5 = speakLoaded("payouts");
// src/core/texts/reports/index.ts
var t$4 = speakLoaded("reports");
// src/core/texts/periods/index.ts
var t$3 = speakLoaded("periods");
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
				children: t$2("show_more")
			})] });
		}
	}, name);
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
var DAY_MS = 864e5;
var isDay = (date) => /^2\d{3}-\d\d-\d\d$/.test(date) && !Number.isNaN(Date.parse(date));
var today = () => localOf(new Date(now()).toISOString(), timeZone())[0];
var plusDays = (date, days) => new Date(Date.parse(date) + days * DAY_MS).toISOString().slice(0, 10);
var lengthOf = ({ from, to }) => (Date.parse(to) - Date.parse(from)) / DAY_MS + 1;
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
// src/screens/money/papers.tsx
var readPdf = (id) => () => call("GET /v1/papers/{id}/pdf", {
	path: { id },
	slow: true
});
var titleOf = ({ kind, number }) => `${t$6.find(kind) ?? kind} ${number}`;
var detailsOf = ({ date, month, corrects, no_invoice }) => [
	month ? calendar(month, "month") : calendar(date),
	corrects && t$6("corrects", { number: corrects }),
	no_invoice && t$6("no_invoice")
].filter(Boolean);
var PaperList = ({ of, partyOf = ({ issuer }) => issuer }) => a$1("ul", {
	class: "paper-list",
	children: of.map((paper) => a$1("li", {
		class: "side",
		children: [a$1("span", {
			class: "grow",
			children: [a$1("span", {
				class: "paper-title",
				children: [a$1("b", { children: [
					t$6.find(paper.kind) ?? paper.kind,
					" ",
					a$1("span", {
						class: "paper-number",
						children: paper.number
					})
				] }), a$1("span", {
					class: "number",
					children: money(paper.total)
				})]
			}), a$1("span", {
				class: "soft small",
				children: [partyOf(paper) && a$1($, { children: [
					a$1("bdi", { children: partyOf(paper) }),
					" ·",
					" "
				] }), detailsOf(paper).join(" · ")]
			})]
		}), a$1(Download, {
			label: t$6("download", { name: titleOf(paper) }),
			name: `${paper.number}.pdf`,
			read: readPdf(paper.paper_id)
		})]
	}, paper.paper_id))
});
// src/screens/money/period.tsx
var CHOICES = [
	"always",
	...PERIODS,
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
var faultOf$1 = (days) => {
	if (days.to < days.from) return t$3("reversed");
	return lengthOf(days) > MOST_DAYS$1 ? t$3("too_long", { count: MOST_DAYS$1 }) : void 0;
};
var isUsable = (days) => isDay(days.from) && isDay(days.to) && !faultOf$1(days);
var periodOf$1 = (filters, usual) => {
	const own = {
		from: filters.get("from") ?? "",
		to: filters.get("to") ?? ""
	};
	const named = PERIODS.find((name) => name === filters.get("period")) ?? usual;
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
		text: t$3(value)
	}));
	const both = {
		label: t$3("period"),
		value: choice,
		options,
		onChange: choose
	};
	return a$1($, { children: [a$1("div", {
		class: "period-choice",
		children: [a$1(OneOf, {
			chips: true,
			bare: true,
			...both
		}), a$1(Select, { ...both })]
	}), choice === "other" && days && a$1(OwnDays, {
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
	const fault = isDay(from.value) && isDay(to.value) ? faultOf$1(typed()) : void 0;
	return a$1("div", {
		class: "money-filters",
		children: [a$1(Field, {
			type: "date",
			label: t$3("from"),
			value: from,
			onInput: take
		}), a$1(Field, {
			type: "date",
			label: t$3("to"),
			value: to,
			onInput: take,
			invalid: fault
		})]
	});
};
// src/screens/money/paper-search.tsx
var KINDS = [
	"receipt",
	"credit_note",
	"commission_invoice",
	"statement"
];
var PAGE$3 = 50;
var PaperSearch = ({ subject, filters, read, partyOf, children }) => {
	const period = periodOf$1(filters, "always");
	const kind = KINDS.find((one) => one === filters.get("kind"));
	const query = {
		...period.days,
		kind
	};
	const name = `papers/${subject}/${kind}/${fileDays(period.days)}`;
	const kinds = KINDS.map((value) => ({
		value,
		text: t$6(value)
	}));
	return a$1("div", {
		class: "money-page",
		children: [
			a$1(PeriodChoice, { of: period }),
			a$1("div", {
				class: "money-filters",
				children: [
					a$1(Select, {
						label: t$6("kind"),
						value: kind ?? "",
						options: [{
							value: "",
							text: t$6("all_kinds")
						}, ...kinds],
						onChange: (value) => filters.set({ kind: value })
					}),
					children,
					a$1(Download, {
						name: `${kind ?? "documents"}-${fileDays(period.days)}.csv`,
						read: async () => (await read({
							...query,
							format: "csv"
						})).value,
						children: t$3("csv")
					})
				]
			}),
			a$1(Paged, {
				name,
				read: (cursor) => read({
					...query,
					cursor,
					limit: PAGE$3
				}),
				children: (rows) => rows.length === 0 ? a$1(Empty, {
					icon: "receipt",
					title: t$6("nothing"),
					children: t$6("nothing_more")
				}) : a$1($, { children: [rows.some(({ no_invoice }) => no_invoice === "details_missing") && a$1("p", {
					class: "money-note",
					children: t$6("details_missing")
				}), a$1("div", {
					class: "card",
					children: a$1(PaperList, {
						of: rows,
						partyOf
					})
				})] })
			}, name)
		]
	});
};
// src/ui/figures.tsx
var KeyFigures = ({ of }) => a$1("dl", {
	class: "key-figures",
	children: of.map(({ name, value, about, isBad }) => a$1("div", {
		class: "card",
		children: [
			a$1("dt", {
				class: "soft",
				children: name
			}),
			a$1("dd", {
				class: isBad ? "number value is-bad" : "number value",
				children: value
			}),
			about && a$1("dd", {
				class: "soft small",
				children: about
			})
		]
	}, name))
});
var cellsOf$1 = ([name, ...numbers], key = 0) => a$1("tr", { children: [a$1("th", {
	scope: "row",
	children: name
}), numbers.map((number, at) => a$1("td", { children: number }, at))] }, key);
var FigureTable = ({ label, heads, rows, sum }) => a$1("section", {
	class: "figure-table",
	"aria-label": label,
	tabIndex: 0,
	children: a$1("table", {
		class: "number",
		children: [
			a$1("thead", { children: a$1("tr", { children: heads.map((head) => a$1("th", {
				scope: "col",
				children: head
			}, head)) }) }),
			a$1("tbody", { children: rows.map(cellsOf$1) }),
			sum && a$1("tfoot", { children: cellsOf$1(sum) })
		]
	})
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
// src/ui/chart.tsx
var [TOP, BOTTOM] = [8, 88];
var NAMES$1 = 4;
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
	const every = Math.ceil(bars.length / (isShort ? SHORT_NAMES : NAMES$1));
	return a$1("div", {
		class: "bar-chart",
		style: { "--scale": `${Math.max(...lines.map((value) => show(value).length)) + 1}ch` },
		children: a$1("svg", {
			role: "img",
			"aria-label": label,
			children: [lines.map((value) => a$1("g", { children: [a$1("line", {
				class: value === 0 ? "zero" : void 0,
				x2: "100%",
				y1: `${y(value)}%`,
				y2: `${y(value)}%`
			}), a$1("text", {
				x: "-6",
				y: `${y(value)}%`,
				dy: "0.35em",
				"text-anchor": "end",
				children: show(value)
			})] }, value)), bars.map(({ name, value }, at) => a$1("g", { children: [a$1("rect", {
				class: value < 0 ? "below" : void 0,
				x: `${(at + .5) * slot - width / 2}%`,
				width: `${width}%`,
				y: `${y(Math.max(value, 0))}%`,
				height: `${Math.abs(y(value) - y(0))}%`,
				rx: "2",
				children: a$1("title", { children: `${name}: ${show(value)}` })
			}), at % every === Math.floor((every - 1) / 2) && a$1("text", {
				x: `${(at + .5) * slot}%`,
				y: "97%",
				"text-anchor": "middle",
				children: name
			})] }, at))]
		})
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
// src/screens/money/report-cards.tsx
var MOST_DAYS = 62;
var FIRST_ROWS = 6;
var Card = ({ title, tools, children }) => a$1("section", {
	class: "card stack",
	children: [a$1("div", {
		class: "money-head",
		children: [a$1("h3", { children: title }), tools]
	}), children]
});
var amount = (value) => money(inCurrency(value));
var sumOf = (all, of) => all.reduce((sum, it) => sum + of(it), 0);
var Chart = ({ name, bars, show }) => {
	const top = bars.reduce((best, bar) => bar.value > best.value ? bar : best);
	return a$1(BarChart, {
		label: t$4("chart", {
			name,
			value: show(top.value),
			at: top.name
		}),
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
var formatOf = (measure) => measure === "orders" ? (it) => count$1(it) : amount;
var cellsOf = (measures, figures) => measures.map((measure) => formatOf(measure)(sumOf(figures, MEASURES[measure])));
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
		value: sumOf(figures, MEASURES[chosen.value])
	}));
	return a$1(Card, {
		title: t$4(`by_${unit}`),
		tools,
		children: a$1("div", {
			class: "money-pair",
			children: [bars.length > 1 && a$1("div", {
				class: "stack",
				children: [a$1(OneOf, {
					chips: true,
					bare: true,
					label: t$4("measure"),
					value: chosen.value,
					options: measures.filter((value) => value !== "refunds").map((value) => ({
						value,
						text: t$4(value)
					})),
					onChange: (value) => {
						chosen.value = value;
					}
				}), a$1(Chart, {
					name: t$4(chosen.value),
					bars,
					show: formatOf(chosen.value)
				})]
			}), a$1(FigureTable, {
				label: t$4(`by_${unit}`),
				heads: [t$4(unit), ...measures.map((measure) => t$4(measure))],
				rows: [...groups].map(([date, figures]) => [calendar(date, unit === "day" ? "weekday" : "month"), ...cellsOf(measures, figures)]),
				sum: bars.length > 1 ? [t$4("sum"), ...cellsOf(measures, [total])] : void 0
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
	return a$1(Card, {
		title: label,
		tools,
		children: [a$1(FigureTable, {
			...table,
			rows: isWhole.value ? rows : rows.slice(0, FIRST_ROWS)
		}), !isWhole.value && rows.length > FIRST_ROWS && a$1(Button, {
			kind: "quiet",
			onPress: showAll,
			children: t$4("show_all", { count: rows.length })
		})]
	});
};
var Restaurants = ({ of, tools, pageOf }) => {
	const measures = [
		"sales",
		"profit",
		"orders",
		"refunds",
		"commission",
		"earned"
	];
	return a$1(Ranking, {
		label: t$4("restaurants"),
		tools,
		heads: [t$4("restaurant"), ...measures.map((measure) => t$4(measure))],
		rows: of.restaurants.map(({ restaurant_id: id, name, figures }) => [a$1("a", {
			href: pageOf?.(id),
			children: a$1("bdi", { children: name })
		}, id), ...cellsOf(measures, [figures])])
	});
};
var Dishes = ({ of: { dishes, restaurants }, tools }) => dishes.length === 0 ? null : a$1(Ranking, {
	label: t$4("dishes"),
	tools,
	heads: [
		t$4("dish"),
		t$4("portions"),
		t$4("sales")
	],
	rows: dishes.map(({ title, restaurant, portions, sales }) => [
		a$1($, { children: [a$1("bdi", { children: title }), restaurants.length > 1 && a$1("bdi", {
			class: "soft small money-below",
			children: restaurant
		})] }),
		count$1(portions),
		money(sales)
	])
});
var taxCells = (rows) => [
	"net",
	"tax",
	"gross"
].map((name) => amount(sumOf(rows, (row) => row[name].amount)));
var Taxes = ({ of: { taxes }, tools }) => taxes.length === 0 ? null : a$1(Card, {
	title: t$4("taxes"),
	tools,
	children: [["platform", "restaurant"].map((seller) => {
		const rows = taxes.filter((row) => row.seller === seller);
		return rows.length > 0 && a$1("div", { children: [a$1("h4", { children: t$4(`owed_${seller}`) }), a$1(FigureTable, {
			label: t$4(`owed_${seller}`),
			heads: [
				t$4("sold"),
				t$4("net"),
				t$4("tax"),
				t$4("gross")
			],
			rows: rows.map((row) => [`${t$4.find(`item_${row.item}`) ?? row.item}, ${taxRate(row.millionths)}`, ...taxCells([row])]),
			sum: rows.length > 1 ? [t$4("sum"), ...taxCells(rows)] : void 0
		})] }, seller);
	}), a$1("p", {
		class: "soft small",
		children: t$4("taxes_about")
	})]
});
var Ways = ({ of: { total } }) => a$1(Card, {
	title: t$4("ways"),
	children: a$1(FigureTable, {
		label: t$4("ways"),
		heads: [
			t$4("way"),
			t$4("orders"),
			t$4("sales")
		],
		rows: [[
			t$4("card"),
			count$1(total.orders - total.cash_orders),
			amount(total.sales.amount - total.cash_sales.amount)
		], [
			t$4("cash"),
			count$1(total.cash_orders),
			money(total.cash_sales)
		]]
	})
});
var Profit = ({ of: { total } }) => {
	if (!total.platform) return null;
	const { fees, courier_pay, disputes, tips, margin } = total.platform;
	const known = [
		{
			text: t$4("commission_net"),
			amount: total.commission
		},
		{
			text: t$4("fees"),
			amount: fees
		},
		{
			text: t$4("courier_pay"),
			amount: negative(courier_pay)
		},
		{
			text: t$4("disputes"),
			amount: negative(disputes)
		}
	];
	const rest = inCurrency(margin.amount - sumOf(known, (line) => line.amount.amount));
	const lines = [...known, {
		text: t$4("rest"),
		amount: rest
	}].filter((it) => it.amount.amount !== 0);
	const sum = {
		text: t$4(margin.amount < 0 ? "loss" : "profit"),
		amount: margin,
		total: true
	};
	return a$1(Card, {
		title: t$4("platform"),
		children: [a$1(Receipt, { lines: [...lines, sum] }), tips.amount > 0 && a$1("p", {
			class: "soft small",
			children: t$4("tips", { amount: money(tips) })
		})]
	});
};
var Earned = ({ of: { total, earnings } }) => {
	const { platform, discounts, restaurant_earnings: earned } = total;
	return a$1(Card, {
		title: t$4(platform ? "earnings_all" : "earned"),
		children: [a$1(Receipt, { lines: [...linesOf(earnings), {
			text: t$4("sum"),
			amount: earned,
			total: true
		}] }), discounts.amount > 0 && a$1("p", {
			class: "soft small",
			children: t$4("discounts", { amount: money(discounts) })
		})]
	});
};
var rangeOf$1 = ({ from_minutes: from, to_minutes: to }) => to == null ? `${from}+` : `${from}–${to}`;
var Times = ({ of: { total, delivery_times: all } }) => {
	const isUsed = ({ deliveries }) => deliveries > 0;
	if (!all.some(isUsed)) return null;
	const bars = all.slice(all.findIndex(isUsed), all.findLastIndex(isUsed) + 1).map((range) => ({
		name: rangeOf$1(range),
		value: range.deliveries
	}));
	const { average_delivery_s: average, late, delivered } = total;
	return a$1(Card, {
		title: t$4("times"),
		children: [a$1("p", { children: [
			average != null && t$4("times_about", { time: minutes(average / 60) }),
			" ",
			t$4("late", {
				late,
				all: delivered
			})
		] }), a$1("div", {
			class: "money-pair",
			children: [bars.length > 1 && a$1(Chart, {
				name: t$4("times"),
				bars,
				show: formatOf("orders")
			}), a$1(FigureTable, {
				label: t$4("times"),
				heads: [t$4("minutes"), t$4("deliveries")],
				rows: bars.map(({ name, value }) => [name, count$1(value)])
			})]
		})]
	});
};
// src/screens/money/report.tsx
var nameOf$1 = (subject, days) => `report/${subject}/${fileDays(days)}`;
var reader$1 = (read, days) => () => read(days);
var SalesReport = (props) => {
	const { subject, days, read, pageOf } = props;
	const name = nameOf$1(subject, days);
	const csv = (table, title) => a$1(Download, {
		kind: "quiet",
		label: `${t$3("csv")}: ${title}`,
		name: `sales-${table}-${fileDays(days)}.csv`,
		read: async () => (await read({
			...days,
			format: "csv",
			table
		})).value,
		children: "CSV"
	});
	return a$1(Shown, {
		name,
		read: reader$1(read, days),
		children: (report) => a$1($, { children: [
			a$1("h2", { children: calendar(report.from, "long", report.to) }),
			!report.is_complete && a$1("p", {
				class: "money-note",
				children: t$4("incomplete")
			}),
			isEmpty(report) ? a$1(Empty, {
				icon: "chart",
				title: t$4("nothing"),
				children: t$4("counted")
			}) : a$1($, { children: [
				a$1(KeyFigures, { of: keyFiguresOf(report.total, props) }),
				a$1(ByDay, {
					of: report,
					tools: csv("days", t$4("by_day"))
				}),
				report.restaurants.length > 0 && a$1(Restaurants, {
					of: report,
					pageOf,
					tools: csv("restaurants", t$4("restaurants"))
				}),
				a$1("div", {
					class: "money-pair",
					children: [a$1("div", {
						class: "money-page",
						children: [
							a$1(Profit, { of: report }),
							a$1(Earned, { of: report }),
							a$1(Ways, { of: report })
						]
					}), a$1("div", {
						class: "money-page",
						children: [a$1(Taxes, {
							of: report,
							tools: csv("taxes", t$4("taxes"))
						}), a$1(Dishes, {
							of: report,
							tools: csv("dishes", t$4("dishes"))
						})]
					})]
				}),
				a$1(Times, { of: report }),
				a$1("p", {
					class: "soft small",
					children: t$4("counted")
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
	const earlier = useContent(nameOf$1(subject, days), reader$1(read, days)).value;
	const before = earlier?.is_complete ? earlier.total.sales.amount : 0;
	if (before <= 0) return null;
	const change = `${sales < before ? "−" : "+"}${percent(Math.abs(sales / before - 1))}`;
	const style = days.from === days.to ? "weekday" : lengthOf(days) > 31 ? "long" : "short";
	return a$1("span", {
		class: "money-below",
		children: t$4("change", {
			change,
			period: calendar(days.from, style, days.to)
		})
	});
};
var keyFiguresOf = (total, asked) => {
	const { sales, orders, cancelled, refunds, platform } = total;
	const before = daysBefore(asked.days);
	const isLoss = platform != null && platform.margin.amount < 0;
	return [
		{
			name: t$4("sales"),
			value: money(sales),
			about: a$1($, { children: [t$4("sales_about"), before && a$1(Change, {
				...asked,
				days: before,
				sales: sales.amount
			})] })
		},
		platform ? {
			name: t$4(isLoss ? "loss" : "profit"),
			value: money(isLoss ? negative(platform.margin) : platform.margin),
			about: t$4("profit_about"),
			isBad: isLoss
		} : {
			name: t$4("earned"),
			value: money(total.restaurant_earnings),
			about: t$4("earned_about")
		},
		{
			name: t$4("orders"),
			value: count$1(orders),
			about: cancelled > 0 && t$4("cancelled", { count: cancelled })
		},
		{
			name: t$4("average"),
			value: orders > 0 ? money({
				...sales,
				amount: Math.round(sales.amount / orders)
			}) : "–"
		},
		{
			name: t$4("refunds"),
			value: money(refunds),
			about: t$4("refunds_about")
		}
	];
};
// src/ui/layout/tabs.tsx
var Tabs = ({ label, tabs, open, onOpen, children }) => {
	const id = j$2();
	const bar = _$1(null);
	const move = (event) => {
		const isTurned = getComputedStyle(event.currentTarget).direction === "rtl";
		const steps = {
			ArrowRight: isTurned ? -1 : 1,
			ArrowLeft: isTurned ? 1 : -1
		};
		const at = tabs.findIndex(({ name }) => name === open);
		const next = tabs[(({
			Home: 0,
			End: tabs.length - 1
		}[event.key] ?? at + (steps[event.key] ?? 0)) + tabs.length) % tabs.length];
		if (!next || next.name === open) return;
		event.preventDefault();
		onOpen(next.name);
		bar.current?.querySelector(`[data-name="${next.name}"]`)?.focus();
	};
	return a$1("div", {
		class: "tabs",
		children: [a$1("div", {
			ref: bar,
			class: "tab-bar",
			role: "tablist",
			"aria-label": label,
			onKeyDown: move,
			children: tabs.map(({ name, text, count }) => a$1("button", {
				type: "button",
				role: "tab",
				id: `${id}-${name}`,
				"data-name": name,
				"aria-selected": name === open,
				"aria-controls": `${id}-open`,
				tabIndex: name === open ? 0 : -1,
				onClick: () => onOpen(name),
				children: [
					text,
					" ",
					count ? a$1(Count, { value: count }) : null
				]
			}, name))
		}), a$1("div", {
			role: "tabpanel",
			id: `${id}-open`,
			"aria-labelledby": `${id}-${open}`,
			children
		})]
	});
};
// src/screens/money/payouts.tsx
var wayOf = (way) => t$5.find(`way_${way ?? "by_hand"}`) ?? `${way}`;
var PayoutState = ({ of }) => {
	const state = of.state ?? "paid";
	return a$1(Badge, {
		kind: state === "paid" ? "good" : state === "failed" ? "bad" : "warm",
		children: t$5.find(state) ?? state
	});
};
var periodOf = ({ through }, style) => through && t$5("through", { date: calendar(through, style) });
var Statement = ({ of }) => of.statement_id ? a$1(Download, {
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
	return a$1(Sheet, {
		title: title ?? t$5("payout_of", { date: date(of.made_at) }),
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
					t$5("failed_about"),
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
				text: t$5("payout"),
				amount,
				total: true
			}] }),
			a$1(Statement, { of }),
			(state === "in_transit" || state === "refused") && a$1("p", {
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
	return a$1("section", {
		class: "stack",
		children: [a$1("h2", { children: t$5("payouts") }), a$1(Paged, {
			name: `payouts/${payee}`,
			read,
			children: (rows) => {
				if (rows.length === 0) return a$1("p", {
					class: "soft",
					children: t$5("no_payouts")
				});
				const shown = rows.find(({ payout_id }) => payout_id === opened.value);
				return a$1($, { children: [a$1(Rows, { children: rows.map((payout) => a$1(Row, {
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
// src/kitchen/money/steps.ts
var LAST = [
	"refund",
	"commission",
	"commission_tax"
];
var arranged = (steps) => {
	const isRefunded = steps.some(({ step }) => step === "refund");
	const tax = steps.find(({ step }) => isRefunded && step === "tax");
	const withTax = ({ step, amount }) => ({
		step,
		amount: {
			...amount,
			amount: amount.amount + (tax?.amount.amount ?? 0)
		}
	});
	return steps.filter((one) => one !== tax).map((one) => one.step === "refund" ? withTax(one) : one).sort((one, other) => LAST.indexOf(one.step) - LAST.indexOf(other.step));
};
// src/kitchen/money/order-earnings.tsx
var entryName = (what) => m.find(`entry_${what}`) ?? what;
var OrderEarningsSheet = ({ id, onClose }) => {
	const path = {
		...here(),
		order_id: id
	};
	return a$1(Sheet, {
		aside: true,
		title: t$14("order", { number: numberOf$1(path) }),
		onClose,
		children: a$1(Shown, {
			name: `order-earnings/${id}`,
			read: () => answer("GET /v1/restaurant/{id}/earnings/{order_id}", { path }),
			children: (found) => a$1(Steps, { of: found })
		})
	});
};
var Steps = ({ of }) => {
	const dishes = of.receipt.lines.map(({ quantity, title }) => `${quantity} × ${title}`);
	const first = {
		text: m("menu_price"),
		detail: a$1("bdi", {
			class: "money-below",
			children: dishes.join(", ")
		}),
		amount: of.menu_price
	};
	const steps = arranged(of.steps).map(({ step, amount }) => lineOf({
		kind: step,
		amount
	}));
	return a$1($, { children: [
		a$1("h3", { children: m("to_payout") }),
		a$1(Receipt, { lines: [
			first,
			...steps,
			{
				text: m("you_get"),
				amount: of.earned,
				total: true
			}
		] }),
		a$1("p", {
			class: "soft small",
			children: m.find(`sells_${of.seller}`)
		}),
		of.entries.length > 0 && a$1("h3", { children: t$5("payout") }),
		of.entries.map((entry, at) => a$1(Entry, {
			of: entry,
			number: numberOf$1(of),
			isLastOfPayout: entry.payout?.payout_id !== of.entries[at + 1]?.payout?.payout_id
		}, at)),
		of.papers.length > 0 && a$1($, { children: [a$1("h3", { children: t$6("papers") }), a$1(PaperList, { of: of.papers })] })
	] });
};
var Entry = ({ of: { entry, payout }, number, isLastOfPayout }) => a$1($, { children: [a$1("div", { children: [a$1("p", {
	class: "side",
	children: [a$1("span", {
		class: "grow",
		children: [
			entryName(entry.what),
			" ",
			number,
			" ",
			a$1("span", {
				class: "soft small",
				children: [
					day(entry.at),
					", ",
					time$1(entry.at)
				]
			})
		]
	}), a$1(Money, { of: entry.amount })]
}), payout ? a$1("p", {
	class: "soft small",
	children: [
		a$1(PayoutState, { of: payout }),
		" ",
		t$5("payout_of", { date: date(payout.made_at) }),
		" ·",
		" ",
		money(payout.amount)
	]
}) : a$1("p", {
	class: "soft small",
	children: m("next_payout")
})] }), payout && isLastOfPayout && a$1(Statement, { of: payout })] });
// src/kitchen/money/earnings-page.tsx
var ROUTE = "GET /v1/restaurant/{id}/earnings";
var EarningsPage = () => {
	const period = periodOf$1(filtersOf(pages), "week");
	const opened = useSignal();
	const open = into(opened);
	const [path, query] = [here(), instantsOf(period.days)];
	const name = `earnings/${path.id}/${fileDays(period.days)}`;
	const rowOf = ({ at, what, order_id, amount }, place) => a$1(Row, {
		title: `${entryName(what)} ${order_id ? numberOf$1({ order_id }) : ""}`,
		detail: `${day(at)}, ${time$1(at)}`,
		end: a$1(Money, { of: amount }),
		onPress: order_id ? () => open(order_id) : void 0
	}, place);
	return a$1("div", {
		class: "money-page",
		children: [
			a$1(PeriodChoice, { of: period }),
			a$1(Paged, {
				name,
				read: (cursor) => answer(ROUTE, {
					path,
					query: {
						...query,
						cursor
					}
				}),
				children: (rows) => rows.length === 0 ? a$1(Empty, {
					icon: "chart",
					title: m("no_earnings")
				}) : a$1($, { children: [a$1("div", {
					class: "money-head",
					children: [a$1("p", {
						class: "soft",
						children: m("tap_order")
					}), a$1(Download, {
						name: `earnings-${fileDays(period.days)}.csv`,
						read: () => call(ROUTE, {
							path,
							query: {
								...query,
								format: "csv"
							},
							slow: true
						}),
						children: t$3("csv")
					})]
				}), a$1(Rows, { children: rows.toReversed().map(rowOf) })] })
			}, name),
			opened.value && a$1(OrderEarningsSheet, {
				id: opened.value,
				onClose: () => open(void 0)
			})
		]
	});
};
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
	return a$1(Sheet, {
		title,
		onClose,
		children: a$1(AccountForm, {
			action: t$5("save"),
			onSend: send,
			children: (problems) => a$1($, { children: [
				a$1(Field, {
					label: t$5("holder"),
					value: holder,
					hint: t$5("holder_hint"),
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
					hint: t$5("bic_hint"),
					problem: problems["/bic"]
				}),
				of.way && of.owner !== "company" && a$1("p", {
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
	return a$1("section", {
		class: "card stack",
		children: [
			a$1("h2", { children: title }),
			way === "connect" ? a$1("p", { children: t$5("connected") }) : bank ? a$1("p", { children: [a$1("bdi", {
				class: "strong money-below",
				children: bank.holder
			}), a$1("bdi", {
				class: "number",
				children: bank.iban
			})] }) : a$1("p", {
				class: "soft",
				children: t$5("no_account")
			}),
			held && a$1("p", {
				class: "money-note",
				children: t$5("held", {
					date: date(held),
					time: time$1(held)
				})
			}),
			save && a$1(Button, {
				wide: true,
				icon: way ? "edit" : "add",
				onPress: show(true),
				children: t$5(bank && way !== "connect" ? "change_account" : "add_account")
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
// src/kitchen/money/payouts-page.tsx
var accountName = () => `payout-account/${here().id}`;
var readAccount = () => answer("GET /v1/restaurant/{id}/payout-account", { path: here() });
var kept = () => contentOf(accountName());
var useBalance = () => useContent(`earnings-now/${here().id}`, () => answer("GET /v1/restaurant/{id}/earnings", {
	path: here(),
	query: { from: new Date(now()).toISOString() }
})).value?.balance;
var save = async (body) => kept().set(await call("PUT /v1/restaurant/{id}/payout-account", {
	path: here(),
	body
}));
var PayoutsPage = () => {
	const balance = useBalance();
	const isOwner = workplace()?.role === "owner";
	const rate = kept().value?.commission_millionths;
	const isDebt = balance !== void 0 && balance.amount < 0;
	return a$1("div", {
		class: "money-pair",
		children: [a$1("div", {
			class: "money-page",
			children: [a$1(KeyFigures, { of: [{
				name: m(isDebt ? "you_owe" : "owed_to_you"),
				value: balance ? money(isDebt ? negative(balance) : balance) : "–",
				about: rate != null && m("your_commission", { rate: taxRate(rate) })
			}] }), a$1(Shown, {
				name: accountName(),
				read: readAccount,
				children: (account) => a$1(BankCard, {
					of: account,
					save: isOwner ? save : void 0,
					children: isOwner ? account.can_connect && a$1(Connect, { of: account }) : a$1("p", {
						class: "soft small",
						children: t$5("only_owners")
					})
				})
			})]
		}), a$1(Payouts, {
			payee: here().id,
			read: (cursor) => answer("GET /v1/restaurant/{id}/payouts", {
				path: here(),
				query: { cursor }
			})
		})]
	});
};
var Connect = ({ of }) => {
	const problem = useSignal();
	const attempt = (act) => async () => {
		problem.value = void 0;
		await act().catch((error) => {
			problem.value = explainAccount(error);
		});
	};
	const asked = {
		path: here(),
		slow: true
	};
	const check = attempt(async () => {
		await call("POST /v1/restaurant/{id}/payout-account/connect/check", asked);
		await kept().refresh(readAccount);
	});
	const connect = attempt(async () => {
		const { url, account } = await withFreshLogin(() => call("POST /v1/restaurant/{id}/payout-account/connect", asked));
		kept().set(account);
		if (url) location.assign(url);
	});
	const filters = filtersOf(pages);
	const back = filters.get("connect");
	y$2(() => {
		if (!back) return;
		if (back === "done") check();
		else problem.value = t$5("connect_expired");
		filters.set({ connect: "" });
	}, [back]);
	if (of.way === "connect") return null;
	const isBegun = of.connect_ready === false;
	return a$1($, { children: [
		isBegun && a$1("p", {
			class: "money-note",
			children: t$5("connect_open")
		}),
		problem.value && a$1("p", {
			class: "problem",
			role: "alert",
			children: problem.value
		}),
		a$1(Button, {
			wide: true,
			kind: of.way ? "plain" : "main",
			icon: "lock",
			onPress: connect,
			children: t$5(isBegun ? "connect_on" : "connect")
		}),
		isBegun && a$1(Button, {
			kind: "quiet",
			onPress: check,
			children: t$5("connect_check")
		}),
		of.way && a$1("p", {
			class: "soft small",
			children: t$5("will_hold")
		})
	] });
};
// src/kitchen/money/finances.tsx
var SalesPage = () => {
	const period = periodOf$1(filtersOf(pages), "week");
	return a$1("div", {
		class: "money-page",
		children: [a$1(PeriodChoice, { of: period }), a$1(SalesReport, {
			subject: here().id,
			days: period.days,
			read: (query) => answer("GET /v1/restaurant/{id}/report", {
				path: here(),
				query
			})
		})]
	});
};
var PapersPage = () => a$1(PaperSearch, {
	subject: here().id,
	filters: filtersOf(pages),
	read: (query) => answer("GET /v1/restaurant/{id}/papers", {
		path: here(),
		query,
		slow: true
	})
});
var TABS = {
	sales: {
		page: SalesPage,
		text: () => t$4("sales")
	},
	earnings: {
		page: EarningsPage,
		text: () => m("way_earnings")
	},
	payouts: {
		page: PayoutsPage,
		text: () => t$5("payouts")
	},
	papers: {
		page: PapersPage,
		text: () => t$6("papers")
	}
};
var isFinances = (page) => Object.hasOwn(TABS, page);
var Finances = () => {
	const { name } = pages.now.value;
	const open = isFinances(name) ? name : "sales";
	const Page = TABS[open].page;
	return a$1("div", {
		class: "finances",
		children: a$1(Tabs, {
			label: m("way_sales"),
			tabs: Object.keys(TABS).map((tab) => ({
				name: tab,
				text: TABS[tab].text()
			})),
			open,
			onOpen: (tab) => pages.go(pages.to(tab), "replace"),
			children: a$1(Page, {})
		})
	});
};
// src/kitchen/stock/stock-page.tsx
var StockPage = () => {
	const { value, at, error } = stock.content();
	return a$1(Loaded, {
		value,
		at,
		problem: error === void 0 ? void 0 : explain(error).text,
		onRetry: stock.refresh,
		children: (lines) => lines.length === 0 ? a$1(Empty, {
			icon: "pot",
			title: t$14("no_dishes"),
			children: t$14("no_dishes_hint")
		}) : a$1(Lines$1, { lines })
	});
};
var Lines$1 = ({ lines }) => {
	const wanted = useText();
	const counted = useSignal();
	const word = wanted.value.trim().toLowerCase();
	const places = A$1(() => sorted(lines).map(idOf$1), [lines.length]);
	const found = lines.filter(({ title, state }) => state !== "hidden" && named(title).toLowerCase().includes(word)).sort((one, other) => places.indexOf(idOf$1(one)) - places.indexOf(idOf$1(other)));
	return a$1("div", {
		class: "stock",
		children: [
			a$1(Field, {
				bare: true,
				type: "search",
				icon: "search",
				label: t$14("find_dish"),
				placeholder: t$14("find_dish"),
				value: wanted
			}),
			a$1("p", {
				class: "soft",
				children: t$14(found.length === 0 ? "none_found" : "touch_to_take_off")
			}),
			a$1("ul", { children: found.map((line) => a$1(Line, {
				line,
				onCount: () => {
					counted.value = line;
				}
			}, idOf$1(line))) }),
			counted.value && a$1(CountSheet, {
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
	return a$1("li", {
		class: out ? "dish out" : "dish",
		children: [a$1("button", {
			type: "button",
			"aria-pressed": out,
			"aria-busy": isSending.value,
			onClick: turn,
			children: [a$1("span", {
				class: "grow",
				children: [a$1("bdi", {
					class: "name",
					children: name
				}), a$1("span", {
					class: "state",
					children: stateOf(line)
				})]
			}), isSending.value ? a$1("span", { class: "busy" }) : a$1(Icon, { name: out ? "close" : "check" })]
		}), a$1(Button, {
			label: t$14("count_dish", { dish: name }),
			onPress: onCount,
			children: t$14("count")
		})]
	});
};
var stateOf = (line) => {
	const { until, left } = line;
	if (isOut(line)) return until ? t$14("out_until", {
		day: day(until),
		time: time$1(until)
	}) : t$14("sold_out");
	return left == null ? t$14("there") : t$14("portions_left", { count: left });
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
	return a$1(Sheet, {
		title: name,
		onClose,
		foot: a$1(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: () => change("quantity"),
			children: t$14("sell_so_many", { count: count.value })
		}),
		children: [
			a$1("p", {
				class: "soft",
				children: t$14("count_hint")
			}),
			a$1(Problem, { text: problem.value }),
			a$1("div", {
				class: "portions",
				children: [a$1(Stepper, {
					name,
					value: count.value,
					most: 999,
					onChange: into(count)
				}), [
					5,
					10,
					20
				].map((portions) => a$1(Button, {
					pressed: count.value === portions,
					onPress: () => {
						count.value = portions;
					},
					children: a$1("span", {
						class: "number",
						children: portions
					})
				}, portions))]
			}),
			line.left != null && a$1(Button, {
				large: true,
				wide: true,
				onPress: () => change("in_stock"),
				children: t$14("do_not_count")
			})
		]
	});
};
// src/core/texts/account/index.ts
var t$1 = speakLoaded("account");
// src/core/texts/push/index.ts
var t = speakLoaded("push");
// src/screens/push/card.tsx
var DISMISSED = "push-dismissed";
var DISMISSED_MS = 2592e6;
var textOf$1 = (error) => error instanceof CallError ? explain(error).text : t("failed");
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
			text: t(sent ? "test_sent" : "test_failed"),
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
					children: t("title")
				}), state === "on" ? a$1(Badge, {
					kind: "good",
					icon: "check",
					children: t("on")
				}) : a$1(Badge, {
					kind: state === "blocked" ? "warm" : "plain",
					children: t(state === "blocked" ? "blocked" : "off")
				})]
			}),
			a$1("p", {
				class: "soft",
				children: t(`${state}_about`)
			}),
			state === "off" && a$1(Button, {
				icon: "bell",
				onPress: run(turnPushOn),
				children: t("turn_on")
			}),
			state === "on" && a$1("div", {
				class: "side wrap",
				children: [a$1(Button, {
					icon: "bell",
					onPress: run(test),
					children: t("test")
				}), a$1(Button, {
					kind: "quiet",
					onPress: run(turnPushOff),
					children: t("turn_off")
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
			text: t("on_about"),
			kind: "good"
		});
		if (state === "blocked") toast({
			text: t("blocked_about"),
			kind: "bad"
		});
	} catch (error) {
		toast({
			text: textOf$1(error),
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
			children: t(`why_${app}`)
		}), a$1(Button, {
			kind: "quiet",
			icon: "close",
			label: t("not_now"),
			onPress: onDismiss
		})]
	}), state === "off" ? a$1(Button, {
		icon: "bell",
		onPress: turnOn,
		children: t("turn_on")
	}) : a$1("p", { children: t("needs_install_about") })]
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
		else await sendCode(contact, "reset").then(askForCode, complain$1);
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
					label: t$1("change_name"),
					onPress: show("name")
				})]
			}),
			a$1(Button, {
				icon: "lock",
				onPress: hasPassword ? show("password") : setByCode,
				children: hasPassword ? t$1("change_password") : shared("set_password")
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
		title: t$1("change_name"),
		onClose,
		children: a$1(AccountForm, {
			action: t$1("save"),
			onSend: save,
			children: (problems) => a$1(Field, {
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
			if (isRefused(error, "credentials_wrong")) return { "/old": t$1("old_wrong") };
			throw error;
		}
		toast({
			text: shared("password_saved"),
			kind: "good"
		});
		onClose();
	};
	return a$1(Sheet, {
		title: t$1("change_password"),
		onClose,
		children: [a$1(AccountForm, {
			action: shared("save_password"),
			onSend: save,
			children: (problems) => a$1($, { children: [a$1(Field, {
				label: t$1("old_password"),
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
				problem: problems["/new"] && problem("field_password")
			})] })
		}), a$1(Button, {
			kind: "quiet",
			onPress: onForgot,
			children: shared("forgot_password")
		})]
	});
};
// src/kitchen/manage/account-page.tsx
var leave = async () => {
	endShift();
	pages.go(pages.to("board"));
	await logOut();
};
var AccountPage = () => a$1("div", {
	class: "tablet-page",
	children: [
		a$1(SupportContact, {}),
		a$1(AccountSettings, { onLogOut: leave }),
		a$1(LegalLinks, {})
	]
});
// src/kitchen/manage/claims-page.tsx
var PAGE$2 = 30;
var read$2 = (cursor) => answer("GET /v1/restaurant/{id}/claims", {
	path: here(),
	query: {
		limit: PAGE$2,
		cursor
	}
});
var claimsName = () => `claims/${here().id}`;
var refreshClaims = () => contentOf(claimsName()).load(() => read$2());
var ClaimsPage = () => a$1(Paged, {
	name: claimsName(),
	read: read$2,
	children: (claims) => claims.length === 0 ? a$1(Empty, {
		icon: "check",
		title: m("no_claims"),
		children: m("no_claims_hint")
	}) : a$1("ul", {
		class: "cards",
		children: claims.map((claim) => a$1(ClaimCard, { claim }, claim.claim_id))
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
	return a$1("li", {
		class: "card stack",
		children: [
			a$1("div", {
				class: "side wrap",
				children: [a$1("h2", {
					class: "grow",
					children: [
						m.find(`claim_${claim.kind}`) ?? claim.kind,
						" · ",
						numberOf$1(claim)
					]
				}), a$1(Badge, {
					kind: BADGES[state] ?? "plain",
					children: m.find(`claim_is_${state}`) ?? state
				})]
			}),
			a$1("p", {
				class: "soft",
				children: date(claim.made_at)
			}),
			claim.lines.length > 0 && a$1(Lines, { claim }),
			text && a$1("blockquote", { children: a$1("bdi", { children: text }) }),
			photos.length > 0 && a$1("p", {
				class: "soft",
				children: m("claim_photos", { count: photos.length })
			}),
			said && a$1("p", { children: [
				m("you_said"),
				" ",
				a$1("bdi", { children: said })
			] }),
			decision && a$1("p", { children: [
				m("support_said"),
				" ",
				a$1("bdi", { children: decision })
			] }),
			problem.value && a$1("p", {
				class: "problem",
				children: problem.value
			}),
			state === "open" && a$1("div", {
				class: "side wrap",
				children: [
					a$1(Button, {
						kind: "main",
						onPress: give,
						children: m("give_back", { amount: money(claim.asked) })
					}),
					a$1(Button, {
						onPress: () => {
							isContesting.value = true;
						},
						children: m("contest")
					}),
					claim.answer_by && a$1("span", {
						class: "soft",
						children: m("answer_by", { time: ago(claim.answer_by) })
					})
				]
			}),
			isContesting.value && a$1(ContestSheet, {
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
	return a$1("ul", {
		class: "strong",
		children: claim.lines.map(({ line, quantity }) => a$1("li", { children: [
			quantity,
			"× ",
			a$1("bdi", { children: lines[line]?.title })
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
	return a$1(Sheet, {
		title: m("contest"),
		onClose,
		foot: a$1(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: send,
			children: m("send")
		}),
		children: a$1(Field, {
			label: m("what_happened"),
			hint: m("contest_hint"),
			lines: 4,
			maxLength: 2e3,
			value: text,
			problem: problem.value
		})
	});
};
// src/kitchen/manage/ranges.tsx
var USUAL = {
	from: "12:00",
	to: "23:00"
};
var RANGES_MOST = 6;
var Ranges = ({ name, ranges, onChange }) => {
	const put = (place, changed) => onChange(ranges.map((range, at) => at === place ? {
		...range,
		...changed
	} : range));
	return a$1("div", {
		class: "ranges",
		role: "group",
		"aria-label": name,
		children: [
			ranges.length === 0 && a$1("span", {
				class: "soft",
				children: m("closed_all_day")
			}),
			ranges.map(({ from, to }, place) => a$1("span", {
				class: "range",
				children: [
					a$1("input", {
						type: "time",
						"aria-label": m("from"),
						value: from,
						...faultOf(from),
						onInput: ({ currentTarget }) => put(place, { from: currentTarget.value })
					}),
					"–",
					a$1("input", {
						type: "time",
						"aria-label": m("to"),
						value: to,
						...faultOf(to),
						onInput: ({ currentTarget }) => put(place, { to: currentTarget.value })
					}),
					a$1(Button, {
						icon: "close",
						kind: "quiet",
						label: m("remove_range", {
							from,
							to
						}),
						onPress: () => onChange(ranges.filter((_, at) => at !== place))
					}),
					a$1(RangeNote, {
						from,
						to
					})
				]
			}, place)),
			a$1(Button, {
				icon: "add",
				disabled: ranges.length >= RANGES_MOST,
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
var faultOf = (time) => time ? {} : {
	"data-invalid": "",
	"aria-invalid": true
};
var RangeNote = ({ from, to }) => {
	if (!(from && to)) return a$1("small", {
		class: "problem",
		children: m("range_incomplete")
	});
	if (from === to) return a$1("small", {
		class: "soft",
		children: m("all_day")
	});
	return to < from && to !== "00:00" ? a$1("small", {
		class: "soft",
		children: m("next_day")
	}) : null;
};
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
// src/kitchen/manage/week.ts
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
	return a$1("section", {
		class: "card stack",
		children: [
			a$1("h2", { children: m("closings") }),
			closings.length === 0 && a$1("p", {
				class: "soft",
				children: m("no_closings")
			}),
			a$1(Rows, { children: closings.map((closing) => a$1(Row, {
				title: datesOf(closing),
				detail: a$1("bdi", { children: [closing.ranges.join(", ") || m("closed_all_day"), closing.reason].filter(Boolean).join(" · ") }),
				end: a$1(Button, {
					onPress: () => reopen(closing),
					children: m("remove")
				})
			}, closing.closing_id)) }),
			a$1(Button, {
				icon: "add",
				onPress: () => {
					isAdding.value = true;
				},
				children: m("add_closing")
			}),
			isAdding.value && a$1(ClosingSheet, {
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
	return a$1(Sheet, {
		title: m("add_closing"),
		onClose: props.onClose,
		foot: a$1(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: save,
			children: m("save")
		}),
		children: [
			a$1(Problem, { text: problem.value }),
			a$1(Field, {
				type: "date",
				label: m("first_day"),
				value: from,
				invalid: to.value ? void 0 : lastDayFault("", from.value)
			}),
			a$1(Field, {
				optional: true,
				type: "date",
				label: m("last_day"),
				value: to,
				invalid: lastDayFault(from.value, to.value)
			}),
			a$1(Field, {
				optional: true,
				label: m("reason"),
				hint: m("reason_hint"),
				value: reason,
				maxLength: 200
			}),
			a$1(Switch, {
				label: m("open_differently"),
				on: ranges.value !== void 0,
				onChange: (on) => {
					ranges.value = on ? [{
						from: "12:00",
						to: "16:00"
					}] : void 0;
				}
			}),
			ranges.value && a$1(Ranges, {
				name: m("open_differently"),
				ranges: ranges.value,
				onChange: into(ranges)
			})
		]
	});
};
// src/kitchen/manage/next-days.tsx
var NextDays = ({ days }) => a$1("section", {
	class: "card stack",
	children: [a$1("h2", { children: m("next_days") }), a$1("dl", {
		class: "next-days",
		children: days.map(({ date, ranges, reason }) => a$1("div", { children: [a$1("dt", { children: day(`${date}T12:00:00Z`) }), a$1("dd", {
			class: ranges.length > 0 ? "number" : "soft",
			children: [ranges.join(", ") || m("closed_all_day"), reason && a$1("bdi", {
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
	const days = useSignal();
	return a$1(Loaded, {
		value,
		at,
		problem: error === void 0 ? void 0 : explain(error).text,
		onRetry: house.refresh,
		children: (known) => a$1("div", {
			class: "hours-page",
			children: [
				a$1(Hours, {
					restaurant: known,
					onSaved: into(days)
				}, versionOf(known)),
				a$1(Closings, {
					closings: known.closings ?? [],
					onChange: into(days)
				}),
				days.value && a$1(NextDays, { days: days.value })
			]
		})
	});
};
var versionOf = (of) => JSON.stringify([
	of.hours,
	of.pickup_hours,
	of.holiday_hours,
	of.last_order_minutes
]);
var Hours = (props) => {
	const { restaurant, onSaved } = props;
	const week = useSignal(weekOf(restaurant.hours));
	const pickup = useSignal(restaurant.pickup_hours ? weekOf(restaurant.pickup_hours) : void 0);
	const holidays = useSignal(restaurant.holiday_hours ? rangesOf(restaurant.holiday_hours) : void 0);
	const last = useSignal(`${restaurant.last_order_minutes ?? 0}`);
	const problem = useSignal();
	const typed = JSON.stringify([
		week.value,
		pickup.value,
		holidays.value,
		last.value
	]);
	const saved = useSignal(typed);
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
			saved.value = typed;
			onSaved(answer.days);
			toast({
				text: m("saved"),
				kind: "good"
			});
			await house.refresh();
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	return a$1("section", {
		class: "card stack",
		children: [
			a$1("h2", { children: m("hours_week") }),
			DAYS.every((day) => week.value[day].length === 0) && a$1("p", {
				class: "soft",
				children: m("no_hours")
			}),
			a$1(WeekFields, {
				week: week.value,
				onChange: into(week)
			}),
			a$1("div", {
				class: "wrapped",
				children: a$1(LastOrder, { minutes: last })
			}),
			a$1(Switch, {
				label: m("pickup_hours"),
				on: pickup.value !== void 0,
				onChange: (on) => {
					pickup.value = on ? week.value : void 0;
				}
			}),
			pickup.value && a$1(WeekFields, {
				week: pickup.value,
				onChange: into(pickup)
			}),
			a$1(Switch, {
				label: m("holiday_hours"),
				detail: m("holiday_hours_hint"),
				on: holidays.value !== void 0,
				onChange: (on) => {
					holidays.value = on ? [] : void 0;
				}
			}),
			holidays.value && a$1(Ranges, {
				name: m("on_holidays"),
				ranges: holidays.value,
				onChange: into(holidays)
			}),
			a$1(Problem, { text: problem.value }),
			a$1("div", {
				class: "side saving",
				children: [a$1(Button, {
					kind: "main",
					large: true,
					onPress: save,
					children: m("save")
				}), saved.value !== typed && a$1("span", {
					class: "soft",
					children: m("unsaved")
				})]
			})
		]
	});
};
var LastOrder = ({ minutes }) => a$1(OneOf, {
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
var WeekFields = ({ week, onChange }) => a$1("ul", {
	class: "week",
	children: DAYS.map((day, place) => {
		const before = DAYS[place - 1];
		const isSame = before && JSON.stringify(week[before]) === JSON.stringify(week[day]);
		const everyDay = eachDay(() => week[day]);
		const isModel = day === DAYS.find((one) => week[one].length > 0) && JSON.stringify(everyDay) !== JSON.stringify(week);
		return a$1("li", { children: [
			a$1("span", {
				class: "strong day",
				children: dayName(day, language.value)
			}),
			a$1(Ranges, {
				name: dayName(day, language.value),
				ranges: week[day],
				onChange: (ranges) => onChange({
					...week,
					[day]: ranges
				})
			}),
			isModel && a$1(Button, {
				kind: "quiet",
				onPress: () => onChange(everyDay),
				children: m("every_day")
			}),
			before && !isSame && week[before].length > 0 && a$1(Button, {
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
var Overview = ({ parts }) => a$1("div", {
	class: "stack",
	children: [!isOnShift() && a$1("p", {
		class: "soft",
		children: t$14("off_shift")
	}), a$1(Rows, { children: parts.map(({ name, icon, text, href }) => {
		const State = STATES$1[name];
		return a$1(Row, {
			picture: a$1(Icon, { name: icon }),
			title: text,
			detail: State && a$1(State, {}),
			href
		}, name);
	}) })]
});
var Claims = () => {
	const { id } = here();
	const { value } = useContent(`claims-open/${id}`, () => answer("GET /v1/restaurant/{id}/claims", {
		path: { id },
		query: { state: ["open"] }
	}));
	const [first] = value?.data ?? [];
	if (!value || !first) return m("no_claims");
	return a$1(Badge, {
		kind: "bad",
		children: m("claims_wait", {
			count: value.data.length,
			time: ago(first.answer_by ?? first.made_at)
		})
	});
};
var Owed = () => {
	const balance = useBalance();
	return balance ? m("owed", { amount: money(balance) }) : null;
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
var STATES$1 = {
	stock: () => a$1($, { children: m("out_now", { count: (stock.content().value ?? []).filter(isOut).length }) }),
	menu: of(({ dish_count: dishes }) => m("dishes", { count: dishes })),
	claims: Claims,
	reviews: of(({ rating, rating_count: people }) => rating == null ? void 0 : m("stars_of", {
		stars: count$1(rating, 1),
		count: people
	})),
	sales: Owed,
	quality: Score
};
// src/kitchen/manage/past-page.tsx
var STATES = [
	"handed_off",
	"completed",
	"cancelled",
	"rejected",
	"expired",
	"no_show"
];
var PAGE$1 = 30;
var read$1 = (cursor) => answer("GET /v1/restaurant/{id}/orders", {
	path: here(),
	query: {
		state: STATES,
		limit: PAGE$1,
		cursor
	}
});
var placedAt = ({ placed_at: at }) => `${day(at)}, ${time$1(at)}`;
var wasServed = ({ state }) => state === "completed" || state === "handed_off";
var PastPage = () => {
	const opened = useSignal();
	const open = into(opened);
	return a$1("div", {
		class: "stack",
		children: [a$1(Paged, {
			name: `past/${here().id}`,
			read: read$1,
			children: (orders) => orders.length === 0 ? a$1(Empty, {
				icon: "receipt",
				title: t$14("no_past")
			}) : a$1(Rows, { children: orders.map((order) => a$1(Row, {
				title: a$1($, { children: [
					numberOf$1(order),
					" ",
					a$1(Ending, { order })
				] }),
				detail: a$1($, { children: [
					placedAt(order),
					" · ",
					a$1("bdi", { children: dishLine(order) })
				] }),
				end: a$1("span", {
					class: "number strong",
					children: money(order.receipt.dishes)
				}),
				onPress: () => open(order)
			}, order.order_id)) })
		}), opened.value && a$1(PastSheet, {
			order: opened.value,
			onClose: () => open(void 0)
		})]
	});
};
var Ending = ({ order }) => a$1(Badge, {
	kind: wasServed(order) ? "good" : "bad",
	children: endingOf(order)
});
var PastSheet = ({ order, onClose }) => {
	const { receipt, note, state, timeline } = order;
	const isFollowed = useSignal(false);
	const follow = into(isFollowed);
	const last = timeline.findLast(({ what }) => what === `order.${state}`);
	return a$1(Sheet, {
		aside: true,
		title: t$14("order", { number: numberOf$1(order) }),
		onClose,
		children: [
			a$1("p", { children: [
				a$1(Ending, { order }),
				" ",
				a$1(Badge, { children: t$14(order.fulfilment) })
			] }),
			!wasServed(order) && a$1("p", { children: whyEnded(order) }),
			a$1("dl", {
				class: "facts",
				children: [
					a$1(Fact, {
						name: t$14("ordered"),
						children: placedAt(order)
					}),
					last && a$1(Fact, {
						name: endingOf(order),
						children: [
							day(last.at),
							", ",
							time$1(last.at)
						]
					}),
					a$1(Fact, {
						name: m("part_dishes"),
						children: money(receipt.dishes)
					}),
					receipt.coupon && a$1(Fact, {
						name: t$14("discount"),
						children: money(receipt.coupon.amount)
					}),
					a$1(Fact, {
						name: t$14("total"),
						children: money(receipt.total)
					})
				]
			}),
			note && a$1(Note, { text: note }),
			a$1(Dishes$2, { lines: receipt.lines }),
			wasServed(order) && a$1(Button, {
				wide: true,
				icon: "print",
				onPress: () => printTicket(order),
				children: t$14("print")
			}),
			manages() && state !== "handed_off" && a$1(Button, {
				wide: true,
				icon: "chart",
				onPress: () => follow(true),
				children: m("to_payout")
			}),
			isFollowed.value && a$1(OrderEarningsSheet, {
				id: order.order_id,
				onClose: () => follow(false)
			})
		]
	});
};
// src/screens/restaurant/staff.tsx
var ROLES = [
	"kitchen",
	"manager",
	"owner"
];
var INVITATIONS = 20;
var LOOK_MS = 1e4;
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
var refresh = (id) => contentOf(`team/${id}`).refresh(reader(id));
var complain = (error) => toast({
	text: explain(error).text,
	kind: "bad"
});
var nameOf = ({ name }) => name ?? r$1("no_name");
var StaffList = (props) => a$1(Shown, {
	name: `team/${props.id}`,
	read: reader(props.id),
	children: (people) => a$1(Team, {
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
	y$2(() => {
		if (invitations.length === 0) return void 0;
		const timer = setInterval(() => document.hidden || refresh(id), LOOK_MS);
		return () => clearInterval(timer);
	}, [id, invitations.length]);
	const withdraw = async (number) => {
		await call("DELETE /v1/restaurant/{id}/invitations/{number}", { path: {
			id,
			number: `${number}`
		} }).catch(complain);
		unsent.value = void 0;
		await refresh(id);
	};
	const invited = ({ sent, link }) => {
		opened.value = void 0;
		unsent.value = sent ? void 0 : link;
		if (sent) toast({
			text: r$1("invited"),
			kind: "good"
		});
	};
	const owners = members.filter(({ role }) => role === "owner");
	const hasOwner = owners.length > 0;
	const isFixed = (member) => member.account_id === account.value && owners.every((owner) => owner === member) && hasOwner;
	const add = r$1(hasOwner ? "add_person" : "add_owner");
	const isFull = invitations.length >= INVITATIONS;
	return a$1("div", {
		class: "stack staff",
		children: [
			!hasOwner && a$1("p", {
				class: "soft",
				children: r$1("no_owner")
			}),
			members.map((member) => a$1("div", {
				class: "side",
				children: [a$1("div", {
					class: "grow",
					children: [a$1("p", {
						class: "soft small",
						children: r$1(`role_${member.role}`)
					}), show?.(member) ?? a$1("bdi", {
						class: "strong",
						children: nameOf(member)
					})]
				}), canChange && !isFixed(member) && a$1(Button, {
					icon: "edit",
					label: r$1("edit_person", { name: nameOf(member) }),
					onPress: open(member)
				})]
			}, member.account_id)),
			invitations.map(({ number, hint, role, expires_at }) => a$1("div", { children: [
				a$1("p", {
					class: "soft small",
					children: r$1("invited_until", {
						role: r$1(`role_${role}`),
						date: date(expires_at)
					})
				}),
				a$1("p", {
					class: "strong",
					children: a$1("bdi", {
						dir: "ltr",
						children: hint
					})
				}),
				canChange && a$1(Button, {
					label: `${r$1("withdraw")}: ${hint}`,
					onPress: () => withdraw(number),
					children: r$1("withdraw")
				})
			] }, number)),
			unsent.value && a$1("p", {
				role: "alert",
				children: r$1("not_sent", { link: unsent.value })
			}),
			isFull && a$1("p", {
				class: "soft",
				children: r$1("too_many")
			}),
			canChange && a$1(Button, {
				icon: "add",
				disabled: isFull,
				onPress: open("new"),
				children: add
			}),
			opened.value === "new" && a$1(Sheet, {
				title: add,
				onClose: open(),
				children: a$1(Invite, {
					id,
					first: hasOwner ? "kitchen" : "owner",
					onDone: invited
				})
			}),
			typeof opened.value === "object" && a$1(MemberSheet, {
				id,
				member: opened.value,
				onClose: open()
			})
		]
	});
};
var RoleChoice = ({ role }) => a$1(OneOf, {
	label: r$1("role"),
	value: role.value,
	options: ROLES.map((value) => ({
		value,
		text: r$1(`role_${value}`),
		detail: r$1(`role_${value}_hint`)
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
	return a$1(AccountForm, {
		action: r$1("invite"),
		onSend: send,
		children: (problems) => a$1($, { children: [a$1(Field, {
			label: shared("contact"),
			inputMode: "email",
			autocomplete: "off",
			hint: r$1("invite_hint"),
			value: contact,
			problem: problems["/contact"] && problem("field_login")
		}), a$1(RoleChoice, { role })] })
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
	return a$1(Sheet, {
		title: nameOf(member),
		onClose,
		children: [a$1(AccountForm, {
			action: r$1("save"),
			onSend: () => give(role.value),
			children: () => a$1(RoleChoice, { role })
		}), a$1(Button, {
			kind: "bad",
			onPress: () => give(null).catch(complain),
			children: r$1("remove_person")
		})]
	});
};
// src/kitchen/manage/people-page.tsx
var PeoplePage = () => {
	const isOwner = workplace()?.role === "owner";
	const canChange = isOwner && !lacksApproval();
	return a$1("div", {
		class: "card stack",
		children: [a$1(StaffList, {
			id: here().id,
			canChange
		}), !canChange && a$1("p", {
			class: "soft",
			children: isOwner ? j("staff_later") : m("owners_decide")
		})]
	});
};
// src/kitchen/manage/quality-page.tsx
var MOST = 1e3;
var GOOD = 600;
var QualityPage = () => a$1(Shown, {
	name: `quality/${here().id}`,
	read: () => answer("GET /v1/restaurant/{id}/quality", { path: here() }),
	children: ({ score, orders, window_days: days, parts, measure }) => a$1("div", {
		class: "quality",
		children: [
			measure && a$1(Measured, { measure }),
			a$1("section", {
				class: "card stack",
				children: [a$1("p", {
					class: "score",
					children: score == null ? a$1("span", {
						class: "soft",
						children: m("no_score")
					}) : a$1($, { children: [a$1("b", {
						class: score < GOOD ? "number low" : "number",
						children: count$1(score)
					}), a$1("span", {
						class: "soft",
						children: m("of_points", { count: MOST })
					})] })
				}), a$1("p", {
					class: "soft",
					children: m("score_of", {
						count: orders,
						days
					})
				})]
			}),
			a$1("ul", {
				class: "cards",
				children: parts.map(({ part, count: times, permille, lost, at_most: most }) => a$1("li", {
					class: "card stack",
					children: [
						a$1("div", {
							class: "side",
							children: [a$1("h2", {
								class: "grow",
								children: m.find(`quality_${part}`) ?? part
							}), a$1("b", {
								class: "number",
								children: lost > 0 ? `−${count$1(lost)}` : "0"
							})]
						}),
						a$1("progress", {
							value: lost,
							max: most,
							"aria-label": m("points_lost")
						}),
						a$1("p", {
							class: "soft",
							children: m("quality_orders", {
								count: times,
								share: percent(permille / 1e3)
							})
						}),
						a$1("p", { children: m.find(`quality_${part}_hint`) })
					]
				}, part))
			})
		]
	})
});
var Measured = ({ measure }) => a$1("section", {
	class: "card measured",
	children: [a$1(Icon, { name: "alert" }), a$1("div", { children: [
		a$1("p", {
			class: "strong",
			children: m.find(`measure_${measure.action}`) ?? measure.action
		}),
		measure.until && a$1("p", { children: m("until_date", { date: date(measure.until) }) }),
		measure.reason && a$1("bdi", { children: measure.reason })
	] })]
});
// src/core/texts/reviews/index.ts
var r = speakLoaded("reviews");
// src/screens/review-state.tsx
var ReviewState = ({ review }) => {
	const { report, text_hidden: isHidden, reply_hidden: isReplyHidden } = review;
	if (!(report || isHidden || isReplyHidden)) return null;
	return a$1("p", {
		class: "side wrap",
		children: [
			report && !isHidden && a$1(Badge, {
				kind: report.decided ? "plain" : "warm",
				children: r(report.decided ? "kept" : "reported")
			}),
			isHidden && a$1(Badge, {
				kind: "bad",
				children: r("text_hidden")
			}),
			isReplyHidden && a$1(Badge, {
				kind: "bad",
				children: r("reply_hidden")
			}),
			report && a$1("span", {
				class: "soft small",
				children: r.find(report.reason)
			})
		]
	});
};
// src/ui/forms/stars.tsx
var Rating = ({ value, people }) => a$1("span", {
	class: "rating number",
	children: [a$1("span", {
		class: "heard",
		children: shared("rated", {
			stars: count$1(value, 1),
			count: people
		})
	}), a$1("span", {
		"aria-hidden": "true",
		children: [
			a$1(Icon, {
				name: "star",
				filled: true
			}),
			" ",
			a$1("b", { children: count$1(value, 1) }),
			" ",
			a$1("span", {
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
var REASONS = [
	"personal_data",
	"abuse",
	"spam",
	"off_topic",
	"untrue"
];
var read = (cursor) => answer("GET /v1/restaurant/{id}/reviews", {
	path: here(),
	query: {
		limit: PAGE,
		cursor
	}
});
var ReviewsPage = () => a$1(Paged, {
	name: `own-reviews/${here().id}`,
	read,
	children: (reviews) => reviews.length === 0 ? a$1(Empty, {
		icon: "star",
		title: m("no_reviews"),
		children: m("no_reviews_hint")
	}) : a$1($, { children: [a$1(Mean, {}), a$1("ul", {
		class: "cards",
		children: reviews.map((review) => a$1(ReviewCard, { review }, review.rating_id))
	})] })
});
var Mean = () => {
	const { rating, rating_count: people = 0 } = house.content().value ?? {};
	return rating == null ? null : a$1("p", {
		class: "mean",
		children: a$1(Rating, {
			value: rating,
			people
		})
	});
};
var ReviewCard = (props) => {
	const sheet = useSignal();
	const open = into(sheet);
	const sent = useSignal({});
	const review = {
		...props.review,
		...sent.value
	};
	const close = (change) => {
		sent.value = {
			...sent.value,
			...change
		};
		open(void 0);
	};
	const { stars, text, reply, rated_at: at } = review;
	return a$1("li", {
		class: "card stack",
		children: [
			a$1("div", {
				class: "side",
				children: [a$1("span", {
					class: "given-stars grow",
					children: [a$1("span", {
						class: "heard",
						children: shared("stars", { count: stars })
					}), FIVE.map((star) => a$1(Icon, {
						name: "star",
						filled: star <= stars
					}, star))]
				}), a$1("span", {
					class: "soft",
					children: date(at)
				})]
			}),
			text && a$1("bdi", { children: text }),
			reply && a$1("blockquote", { children: [
				m("you_said"),
				" ",
				a$1("bdi", { children: reply })
			] }),
			a$1(ReviewState, { review }),
			manages() && a$1("div", {
				class: "side wrap",
				children: [!reply && a$1(Button, {
					onPress: () => open("reply"),
					children: m("reply")
				}), text && !review.report && a$1(Button, {
					kind: "quiet",
					onPress: () => open("report"),
					children: r("report")
				})]
			}),
			sheet.value === "reply" && a$1(ReplySheet, {
				review,
				onClose: close
			}),
			sheet.value === "report" && a$1(ReportSheet, {
				review,
				onClose: close
			})
		]
	});
};
var ReportSheet = ({ review, onClose }) => {
	const reason = useSignal();
	const problem = useSignal();
	const send = async () => {
		if (!reason.value) return;
		try {
			const path = {
				...here(),
				rating_id: review.rating_id
			};
			const body = { reason: reason.value };
			await call("POST /v1/restaurant/{id}/reviews/{rating_id}/report", {
				path,
				body
			});
			onClose({ report: {
				...body,
				at: new Date().toISOString(),
				decided: false
			} });
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	return a$1(Sheet, {
		title: r("report"),
		onClose: () => onClose(),
		foot: a$1(Button, {
			kind: "main",
			large: true,
			wide: true,
			disabled: !reason.value,
			onPress: send,
			children: m("send")
		}),
		children: [
			a$1(Problem, { text: problem.value }),
			a$1(OneOf, {
				label: r("report_why"),
				value: reason.value,
				options: REASONS.map((value) => ({
					value,
					text: r(value)
				})),
				onChange: into(reason)
			}),
			a$1("p", {
				class: "soft",
				children: r("report_hint")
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
			onClose({ reply: said });
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	return a$1(Sheet, {
		title: m("reply"),
		onClose: () => onClose(),
		foot: a$1(Button, {
			kind: "main",
			large: true,
			wide: true,
			onPress: send,
			children: m("publish")
		}),
		children: [review.text && a$1("blockquote", { children: a$1("bdi", { children: review.text }) }), a$1(Field, {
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
var TabletPage = () => {
	const end = () => {
		endShift();
		pages.go(pages.to("board"));
	};
	return a$1("div", {
		class: "tablet-page",
		children: [
			a$1("section", {
				class: "card stack",
				children: [a$1(Switch, {
					label: t$14("prints"),
					detail: m("prints_hint"),
					on: tablet.value?.prints ?? false,
					onChange: (prints) => changeTablet({ prints })
				}), a$1(Button, {
					icon: "bell",
					onPress: () => ringOnce("order"),
					children: m("ring_test")
				})]
			}),
			a$1(AlertPhoneCard, {
				id: here().id,
				canChange: manages()
			}),
			isOnShift() && a$1("section", {
				class: "card stack",
				children: [a$1(Button, {
					onPress: end,
					children: m("end_shift")
				}), a$1("p", {
					class: "soft",
					children: m("end_shift_hint")
				})]
			})
		]
	});
};
// src/kitchen/manage/manage.tsx
var FOR_ALL = [
	"past",
	"stock",
	"reviews",
	"tablet",
	"account"
];
var ICONS = {
	past: "receipt",
	stock: "pot",
	menu: "list",
	hours: "clock",
	profile: "home",
	coupons: "card",
	claims: "alert",
	reviews: "star",
	sales: "chart",
	quality: "shield",
	people: "people",
	integrations: "print",
	tablet: "settings",
	account: "person"
};
var SCREENS = {
	manage: () => a$1(Overview, { parts: parts() }),
	past: PastPage,
	coupons: CouponsPage,
	stock: StockPage,
	menu: MenuPage,
	file: FilePage,
	questions: QuestionsPage,
	hours: HoursPage,
	profile: ProfilePage,
	register: RegisterPage,
	setup: SetupPage,
	claims: ClaimsPage,
	reviews: ReviewsPage,
	sales: Finances,
	quality: QualityPage,
	people: PeoplePage,
	integrations: () => a$1(Integrations, { restaurantId: here().id }),
	tablet: TabletPage,
	account: AccountPage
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
	const page = pages.now.value.name;
	const name = isFinances(page) ? "sales" : page;
	if (name === "board" || name === "lost") return a$1(Managed, {
		title: shared("page_unknown"),
		up: pages.to("board"),
		children: a$1(Lost, { start: pages.to("board") })
	});
	const Screen = SCREENS[name];
	const open = BELOW[name] ?? name;
	const ways = [{
		text: t$14("board"),
		href: pages.to("board"),
		icon: "bell"
	}, ...parts().map((part) => ({
		...part,
		open: part.name === open
	}))];
	const above = BELOW[name] ?? (!workplace() || name === "manage" || name === "stock" && isOnShift() ? "board" : "manage");
	return a$1(Managed, {
		title: name === "manage" ? t$14("manage") : m(`way_${name}`),
		ways: isWide.value && workplace() ? ways : void 0,
		up: pages.to(above),
		children: a$1(Screen, {}, name)
	});
};
// src/kitchen/shift/off-shift.ts
var runOffShift = () => {
	const stopClock = startClock();
	const stopReading = x(() => {
		minuteNow();
		if (pages.now.value.name === "lost") return;
		f$1(() => Promise.all([house.refresh(), stock.refresh()]));
	});
	return () => {
		stopClock();
		stopReading();
	};
};
// src/kitchen/shift/start.tsx
var Start = () => {
	if (!account.value) return a$1(Empty, {
		icon: "pot",
		title: t$14("start_title"),
		action: a$1($, { children: [a$1(Button, {
			kind: "main",
			large: true,
			onPress: needLogin,
			children: shared("log_in")
		}), a$1(RegisterButton, {})] }),
		children: t$14("log_in_hint")
	});
	const places = me.value?.restaurants;
	if (!places) return a$1(Skeleton, {});
	return places.length > 0 ? a$1(Choose, { places }) : a$1(NoRestaurant, {});
};
var Choose = ({ places }) => {
	const { id } = here();
	const prints = useSignal(tablet.value?.prints ?? false);
	const start = async () => {
		await startShift(id, prints.value);
		if (!canRing.value) return;
		toast({
			text: t$14("heard"),
			action: {
				text: t$14("once_more"),
				onPress: () => ringOnce("order")
			}
		});
	};
	return a$1("section", {
		class: "start-shift card",
		children: [
			a$1("h2", { children: places.length === 1 ? a$1("bdi", { children: places[0]?.name }) : t$14("start_title") }),
			places.length > 1 && a$1(OneOf, {
				label: t$14("where"),
				value: id,
				options: places.map(({ restaurant_id: value, name }) => ({
					value,
					text: a$1("bdi", { children: name })
				})),
				onChange: (restaurant_id) => changeTablet({ restaurant_id })
			}),
			a$1(Setup, {}),
			!lacksApproval() && a$1($, { children: [
				a$1(Switch, {
					label: t$14("prints"),
					detail: t$14("prints_hint"),
					on: prints.value,
					onChange: into(prints)
				}),
				a$1(Button, {
					kind: "main",
					large: true,
					wide: true,
					icon: "bell",
					onPress: start,
					children: t$14("start_shift")
				}),
				a$1("p", {
					class: "soft",
					children: t$14("start_hint")
				}),
				!canStayAwake() && a$1("p", {
					class: "soft",
					children: t$14("screen_hint")
				}),
				a$1(PushInvitation, { app: "kitchen" }),
				a$1(Phone, { id }, id)
			] }),
			a$1(ButtonLink, {
				large: true,
				wide: true,
				icon: "settings",
				href: pages.to("manage"),
				children: t$14("manage")
			}),
			a$1(RegisterButton, {})
		]
	});
};
var Phone = ({ id }) => {
	const read = () => answer("GET /v1/restaurant/{id}/alert-phone", { path: { id } });
	const { value } = useContent(`alert-phone/${id}`, read);
	if (!value) return null;
	return a$1("p", {
		class: "soft side",
		children: [a$1(Icon, { name: "phone" }), value.phone_ends ? t$14("we_call", { digits: value.phone_ends }) : t$14("we_call_owners")]
	});
};
// src/kitchen/main.tsx
var Page = () => {
	useAccess();
	y$2(followLinkedRestaurant, []);
	const { name } = pages.now.value;
	const isOn = isOnShift();
	const restaurant = isOn || workplace() ? here().id : void 0;
	y$2(() => {
		if (!restaurant) return void 0;
		return isOn ? runShift(restaurant) : runOffShift();
	}, [
		restaurant,
		isOn,
		account.value
	]);
	if (restaurant ? !isOn && name === "board" : name !== "account") return a$1(Quiet, {
		title: t$14("app"),
		children: a$1(Start, {})
	});
	if (name !== "board") return a$1(Manage, {}, restaurant);
	return a$1(OnBoard, { children: a$1(Board, {}) });
};
var onStart = () => {
	recallTablet();
	startPush("kitchen", "/kitchen/", pages.go);
};
startApp({
	name: "kitchen",
	path: "/kitchen/",
	touch: "large",
	page: Page,
	onStart
});
