/** Keeps the focus in view, and near its place when its element is removed. */

/** The element that got the focus last, and all elements around it. */
let around: HTMLElement[] = [];

/** Focus that came from the keyboard. WebKit does not say so for a date or a time. */
const BY_KEY =
  ":focus-visible:not([tabindex='-1']:not(button), .map .ground *), [type^=date], [type=time]";

const isCovered = (control: Element) => {
  const { left, top, bottom, width } = control.getBoundingClientRect();
  const hitAt = (y: number) => document.elementFromPoint(left + width / 2, y);
  return [top + 2, (top + bottom) / 2, bottom - 2].some((y) => !control.contains(hitAt(y)));
};

// Browsers scroll to the focus only if it is outside the window, not if a bar lies over it.
const reveal = (event: Event) => {
  around = event.composedPath().filter((one) => one instanceof HTMLElement);
  const control = around[0]?.closest("label") ?? around[0];
  const isByKey = around[0]?.matches(BY_KEY);
  if (control && isByKey && isCovered(control)) control.scrollIntoView({ block: "center" });
};
// WebKit sends no `focusin` for a date or a time.
document.addEventListener("focus", reveal, true);

// Keyboards and screen readers would otherwise begin again at the top of the page.
new MutationObserver(() => {
  if (around[0]?.isConnected !== false || document.activeElement !== document.body) return;
  const rest = around.find((one) => one.isConnected && one.checkVisibility());
  around = [];
  if (!rest?.closest("main, dialog")) return;
  if (rest.tabIndex < 0) {
    rest.tabIndex = -1;
    rest.addEventListener("blur", () => rest.removeAttribute("tabindex"), { once: true });
  }
  rest.focus({ preventScroll: true });
}).observe(document.body, { childList: true, subtree: true });
