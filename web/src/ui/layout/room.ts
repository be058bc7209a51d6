/** Tells the styles what CSS cannot measure: the room that text, keyboard and top bar leave. */

/** Width of the smallest phone, in `rem`. Only large text or zoom make a window narrower. */
const NARROW_REM = 20;

const root = document.documentElement;
const setPx = (name: string, px: number) => root.style.setProperty(name, `${px}px`);

const measure = () => {
  // A media query would miss large text that comes from a style sheet of the user.
  const rem = Number.parseFloat(getComputedStyle(root).fontSize);
  root.toggleAttribute("data-narrow", root.clientWidth < NARROW_REM * rem);
  const top = document.querySelector(".shell > .top");
  if (top) setPx("--head", top.clientHeight);
  // A phone's keyboard lies over the window. The visual viewport is the rest, unless it is zoomed.
  const seen = visualViewport?.scale === 1 ? visualViewport : undefined;
  const hidden = seen ? Math.max(0, Math.round(innerHeight - seen.height)) : 0;
  setPx("--keyboard", hidden);
  setPx("--keyboard-lift", Math.max(0, hidden - (seen?.offsetTop ?? 0)));
  root.toggleAttribute("data-keyboard", hidden > 0);
};
measure();
for (const type of ["resize", "scroll"]) visualViewport?.addEventListener(type, measure);

// A change of sizes within the observer would count as a loop.
const sizes = new ResizeObserver(() => requestAnimationFrame(measure));

/** `ref` of the bar at the top of the page. Its height also changes with the size of the text. */
export const watchTop = (top: Element | null) => {
  sizes.disconnect();
  if (!top) return;
  sizes.observe(top);
  queueMicrotask(measure);
};
