/** Loads a page from the second script of the app. */

import { signal } from "@preact/signals";
import { type ComponentType, h } from "preact";
import { useEffect } from "preact/hooks";
import { loadTexts } from "../../core/texts/files.ts";
import { AwaitedScript } from "../../screens/crashed.tsx";

type Script = typeof import("../later.ts");
type Needs<Page> = Page extends (props: infer Props) => unknown
  ? unknown extends Props
    ? Record<never, never>
    : Props
  : never;

const script = signal<Script | undefined>(undefined);
const isLost = signal(false);

export const loadLater = async (): Promise<void> => {
  isLost.value = false;
  try {
    [script.value] = await Promise.all([import("../later.ts"), loadTexts("desk-later")]);
  } catch {
    isLost.value = true;
  }
};

/** Shows the page with this name and passes it its properties. */
export const Later = <Name extends keyof Script>({
  page,
  quiet,
  ...props
}: { page: Name; quiet?: boolean } & Needs<Script[Name]>) => {
  useEffect(() => {
    if (!script.peek()) void loadLater();
  }, []);
  if (script.value) return h(script.value[page] as ComponentType, props);
  return quiet ? null : <AwaitedScript hasFailed={isLost.value} rows={6} />;
};
