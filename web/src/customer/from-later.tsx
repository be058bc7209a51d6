/** Shows a page or dialog of the second script, which is loaded in the background. */

import { signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { t } from "../core/texts/customer/index.ts";
import { loadTexts } from "../core/texts/files.ts";
import { shared } from "../core/texts/shared/index.ts";
import { Empty } from "../ui/empty.tsx";
import { Button } from "../ui/forms/button.tsx";
import { Skeleton } from "../ui/skeleton.tsx";
import { pages } from "./pages.ts";

export type Later = typeof import("./later.tsx");
const later = signal<Later | undefined>();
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
  if (!isMissing.value) return <Skeleton />;
  // There is no network, or the node has another version of the app. Reloading the page solves the
  // second problem.
  const again = <Button onPress={() => location.reload()}>{shared("try_again")}</Button>;
  return <Empty icon="wifi_off" title={t("page_missing")} action={again} />;
};
