/**
 * History of the browser, in which Back closes an open dialog before it leaves the page.
 *
 * A page gets a second entry when its first dialog opens. The entry stays when the dialog is closed
 * by a button, because removing it takes a moment and would cancel a navigation that follows. Back
 * then passes over both entries.
 */

/** State of an entry. `steps` counts the pages of the app before it, and `from` is the last one. */
type Entry = { steps?: number; from?: string; half?: "first" | "second" };

const entry = (): Entry => history.state ?? {};
/** Functions that close the open dialogs, the newest last. */
const dialogs: (() => void)[] = [];
/** Entry that was shown last. `undefined` in a page without a router. */
let shown: (Entry & { address: string }) | undefined;
/** Questions of the forms on this page that have unsaved input. */
export const unsaved = new Set<() => boolean>();

/** Asks before unsaved input is lost. Returns whether the page may be left. */
export const mayLeave = (): boolean => [...unsaved][0]?.() ?? true;

const remember = () => {
  shown = { ...entry(), address: location.href };
};

const addSecondEntry = () => {
  const { steps = 0, from, half } = entry();
  if (!shown || half === "second") return;
  history.replaceState({ steps, from, half: "first" }, "");
  // The page stays where it is when Back closes a dialog.
  history.scrollRestoration = "manual";
  history.pushState({ steps, from, half: "second" }, "");
  history.scrollRestoration = "auto";
  remember();
};

/** Lets Back call `close`, until the returned function is called. */
export const closeByBack = (close: () => void): (() => void) => {
  dialogs.push(close);
  addSecondEntry();
  return () => void dialogs.splice(dialogs.indexOf(close), 1);
};

/** Calls `onPage` whenever Back or Forward leads to another page. */
export const followHistory = (onPage: () => void) => {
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
    } else if (mayLeave()) onPage();
    else if (shown) visit(shown.address);
    remember();
  });
};

/** Adds an entry for an address, or replaces the current one. */
export const visit = (address: string, how?: "replace") => {
  if (how) history.replaceState(entry(), "", address);
  else history.pushState({ steps: (entry().steps ?? 0) + 1, from: location.pathname }, "", address);
  remember();
};

/** True if the previous page has the path of this address, with any search or filter. */
export const cameFrom = (address: string): boolean => entry().from === new URL(address).pathname;

/** Returns to the previous page of the app. `false` if there is none. */
export const goBack = (): boolean => {
  const { steps, half } = entry();
  if (steps) history.go(half === "second" ? -2 : -1);
  return Boolean(steps);
};
