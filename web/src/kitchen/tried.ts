/** Marks the empty fields of a dialog only after the user has tried to save it. */

import { useEffect, useState } from "preact/hooks";
import { showInvalidField } from "../ui/forms/invalid.ts";

/** Returns whether saving was tried, and a function that notes it and shows the first fault. */
export const useTried = (): [isTried: boolean, showFaults: () => void] => {
  const [tries, setTries] = useState(0);
  useEffect(() => {
    const topmost = [...document.querySelectorAll("dialog[open]")].at(-1);
    if (tries > 0 && topmost) showInvalidField(topmost);
  }, [tries]);
  return [tries > 0, () => setTries((before) => before + 1)];
};
