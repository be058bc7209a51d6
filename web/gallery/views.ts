/** Screens on which the gallery checks each page, and their imitation within the open page. */

export type Size = { width: number; height: number };
export type View = Size & {
  name: string;
  /** Whether the browser's text is at 200 %. */
  isLarge?: boolean;
  isRtl?: boolean;
  /** Whether all languages are checked. Otherwise it is English. */
  translates?: boolean;
  /** Pixels that the notch and the home bar take at the top, right, bottom and left. */
  insets?: number[];
  /** Height of the keyboard. Only pages with a field in a dialog get such a view. */
  keyboard?: number;
};

export const PHONE = { width: 390, height: 844 };
const UPRIGHT = { ...PHONE, insets: [47, 0, 34, 0] };
const LARGE: View = { name: "large text", ...UPRIGHT, isLarge: true, translates: true };
const KEYBOARD: View = { name: "keyboard", ...UPRIGHT, keyboard: 336 };
const SMALL: View = { name: "small phone", width: 320, height: 640 };
const ON_ITS_SIDE: View = { name: "on its side", width: 844, height: 390, insets: [0, 47, 21, 47] };

/** Lists the views of a page that is made for `size`. The first one is that size. */
export const viewsOf = (size: Size = PHONE): View[] => {
  const own = { name: "own size", ...size, translates: true };
  const rtl = { ...SMALL, name: "small phone, right to left", isRtl: true };
  if (size.width <= PHONE.width) return [own, LARGE, KEYBOARD, SMALL, rtl, ON_ITS_SIDE];
  const tablet = { name: "tablet", width: 1024, height: 768 };
  // Scripts that ask for the width do not notice the imitated font. At this width they agree.
  const upright = { name: "tablet, large text", width: 820, height: 1180, isLarge: true };
  return [own, tablet, upright, { name: "phone", ...UPRIGHT }, LARGE, KEYBOARD, ON_ITS_SIDE];
};

const conditions = new Map<CSSMediaRule, string>();
const mediaRules = (of: CSSStyleSheet | CSSMediaRule): CSSMediaRule[] =>
  [...of.cssRules].flatMap((it) => (it instanceof CSSMediaRule ? [it, ...mediaRules(it)] : []));

/** Imitates everything of a view but its size. */
export const imitate = ({ isLarge, isRtl, insets = [], keyboard = 0 }: View) => {
  const root = document.documentElement;
  root.dir = isRtl ? "rtl" : "ltr";
  root.style.fontSize = isLarge ? "200%" : "";
  // The browser's setting also changes `rem` in media queries, which the root's font does not.
  for (const rule of [...document.styleSheets].flatMap(mediaRules)) {
    const own = conditions.get(rule) ?? rule.media.mediaText;
    conditions.set(rule, own);
    const text = isLarge ? own.replace(/[\d.]+(?=rem)/g, (rem) => `${2 * Number(rem)}`) : own;
    if (rule.media.mediaText !== text) rule.media.mediaText = text;
  }
  for (const [at, side] of ["top", "right", "bottom", "left"].entries()) {
    root.style.setProperty(`--safe-${side}`, `${insets[at] ?? 0}px`);
  }
  // A phone's keyboard shortens the visual viewport, and leaves the window as it is.
  const height = { get: () => innerHeight - keyboard, configurable: true };
  Object.defineProperty(visualViewport, "height", height);
  visualViewport?.dispatchEvent(new Event("resize"));
};
