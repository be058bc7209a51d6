/** Asks before a form with unsaved input is left. Dialogs do this by themselves. */

import { useLayoutEffect } from "preact/hooks";
import { unsaved } from "../../core/history.ts";
import { shared } from "../../core/texts/shared-later/index.ts";

export const mayDiscard = (): boolean => confirm(shared("discard"));

export const useUnsaved = (isChanged: boolean | undefined) =>
  useLayoutEffect(() => {
    if (!isChanged) return;
    const ask = () => mayDiscard();
    const warn = (event: Event) => event.preventDefault();
    unsaved.add(ask);
    window.addEventListener("beforeunload", warn);
    return () => {
      unsaved.delete(ask);
      window.removeEventListener("beforeunload", warn);
    };
  }, [isChanged]);
