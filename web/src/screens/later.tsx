/** Loads pages from the second script of an app. */

import { signal } from "@preact/signals";
import { type ComponentType, h } from "preact";
import { useEffect } from "preact/hooks";
import { loadTexts } from "../core/texts/files.ts";
import { AwaitedScript } from "./crashed.tsx";

type Needs<Page> = Page extends (props: infer Props) => unknown
  ? unknown extends Props
    ? Record<never, never>
    : Props
  : never;

/** Creates the component that shows the script's page of a name, and passes it its properties. */
export const laterPages = <Script,>(name: string, read: () => Promise<Script>) => {
  const script = signal<Script | undefined>(undefined);
  const isLost = signal(false);
  const load = async () => {
    isLost.value = false;
    try {
      [script.value] = await Promise.all([read(), loadTexts(name)]);
    } catch {
      isLost.value = true;
    }
  };
  return <Name extends keyof Script>({
    page,
    quiet,
    ...props
  }: { page: Name; quiet?: boolean } & Needs<Script[Name]>) => {
    useEffect(() => {
      if (!script.peek()) void load();
    }, []);
    if (script.value) return h(script.value[page] as ComponentType, props);
    return quiet ? null : <AwaitedScript hasFailed={isLost.value} rows={6} />;
  };
};
