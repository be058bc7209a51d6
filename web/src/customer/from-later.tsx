/** Shows a page or dialog of the second script, which is loaded in the background. */

import { signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { loadTexts } from "../core/texts/files.ts";
import { AwaitedScript } from "../screens/crashed.tsx";
import { pages } from "./pages.ts";

export type Later = typeof import("./later.tsx");
export const later = signal<Later | undefined>();
const isMissing = signal(false);

/** Loads the script with everything except the first page. */
export const loadLater = async (): Promise<Later | undefined> => {
  if (later.peek()) return later.peek();
  isMissing.value = false;
  try {
    const [loaded] = await Promise.all([import("./later.tsx"), loadTexts("customer-later")]);
    if (!later.peek()) loaded.keepFilter();
    later.value = loaded;
    loaded.startPush("customer", "/app/", pages.go);
  } catch {
    isMissing.value = true;
  }
  return later.peek();
};

/** Shows a part once the script is there, without hurrying its loading. */
export const OnceLoaded = ({ children }: { children: (later: Later) => ComponentChildren }) => (
  <>{later.value && children(later.value)}</>
);

export const FromLater = ({ children }: { children: (later: Later) => ComponentChildren }) => {
  useEffect(() => {
    void loadLater();
  }, []);
  if (later.value) return <>{children(later.value)}</>;
  return <AwaitedScript hasFailed={isMissing.value} />;
};
