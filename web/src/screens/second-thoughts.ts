/** Gives people five seconds to take a final step back before it is sent. */

import { noteLeaving } from "../core/api/leaving.ts";
import { t as fix } from "../core/texts/corrections/index.ts";
import { toast } from "../ui/layout/toast.tsx";

const PAUSE_MS = 5_000;

/**
 * Shows a message with "Undo", and returns whether the step still stands. A page that is hidden or
 * closed waits no longer.
 */
export const stillMeant = (text: string): Promise<boolean> =>
  new Promise((resolve) => {
    const over = new AbortController();
    const end = (isMeant: boolean) => () => {
      over.abort();
      hide();
      resolve(isMeant);
    };
    const hide = toast({ text, action: { text: fix("undo"), onPress: end(false) } });
    const leave = () => {
      noteLeaving();
      end(true)();
    };
    setTimeout(end(true), PAUSE_MS);
    document.addEventListener("visibilitychange", leave, { signal: over.signal });
    window.addEventListener("pagehide", leave, { signal: over.signal });
  });
