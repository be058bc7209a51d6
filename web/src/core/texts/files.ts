/**
 * Loads the texts of a built app in the user's language alone. `tools/build/texts.ts` moves them out
 * of each script into a file for each language.
 */

import { effect, signal } from "@preact/signals";
import { builtIn, type Language, pack } from "../language.ts";
import { speakWith, type Text } from "./speak.ts";

/** Texts by area and name. */
type Areas = Record<string, Record<string, Text>>;

const RETRY_MS = 2_000;
/** Loaded texts. After a change of the language, the old ones stay until the new ones are there. */
const areas = signal<Areas>({});
const scripts = new Map<string, Promise<void>>();

/** Takes the place of `speak` in a built app. The first area that has a text counts. */
export const speakLoaded = (...names: string[]) =>
  speakWith((key, count) => {
    const area = names.find((name) => Object.hasOwn(areas.value[name] ?? {}, key));
    return area && (pack.value?.(area, key, count) ?? areas.value[area]?.[key]);
  });

const load = async (script: string, wanted: Language, done: () => void, attempt = 0) => {
  // Browsers remember an import that has failed, so each attempt has its own address.
  const file = `/assets/HASH/${script}.${wanted}.js${attempt ? `?${attempt}` : ""}`;
  const module: { default: Areas } | undefined = await import(/* @vite-ignore */ file).catch(
    () => undefined,
  );
  if (wanted !== builtIn.peek()) return;
  if (module) {
    areas.value = { ...areas.peek(), ...module.default };
    done();
  } else setTimeout(load, RETRY_MS, script, wanted, done, attempt + 1);
};

/** Waits for the texts of a script such as `desk-later`, and keeps them in the user's language. */
export const loadTexts = async (script: string): Promise<void> => {
  // The gallery and the server for development have the texts in their scripts.
  if (!script.startsWith(import.meta.env.MODE)) return;
  const follow = (done: () => void) => effect(() => void load(script, builtIn.value, done));
  if (!scripts.has(script)) scripts.set(script, new Promise(follow));
  await scripts.get(script);
};
