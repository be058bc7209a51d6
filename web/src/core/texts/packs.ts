/**
 * Lays a city's language pack over the built-in texts. This is a script of its own, which only
 * cities with packs load. The pack in use stays on the device, for the next start.
 */

import { loadFile } from "../api/nodes.ts";
import { pathOf } from "../api/requests.ts";
import { untilAnswered } from "../api/until-answered.ts";
import { large, small } from "../device/device.ts";
import { LANGUAGES, type Pack, preferred, setLanguage } from "../language.ts";
import type { City, LanguagePack, PackTexts } from "../schema.ts";

export type Offered = Pick<City, "language" | "packs">;
type Kept = { tag: string; texts: PackTexts };

/** Name on the device. The pack lies on the shelf `work`, because a logout clears the other one. */
const KEPT = "language-pack";

export const packOf =
  ({ areas, plurals }: PackTexts): Pack =>
  (area, name, count = Number.NaN) => {
    const texts = areas[area] ?? {};
    if (!Object.hasOwn(texts, name)) return undefined;
    const size = Math.abs(count);
    // A fraction has no place in the table, and so gets the last form.
    const form = Number(plurals[size < 200 ? size : 100 + (size % 100)]);
    return texts[name]?.[form] ?? texts[name]?.at(-1);
  };

/** Uses a pack, or its fallback alone while its texts are missing. */
const use = ({ tag, fallback, right_to_left }: Omit<LanguagePack, "version">, kept?: Kept) => {
  const base = LANGUAGES.find((one) => one === fallback) ?? "en";
  if (kept) setLanguage(base, tag, packOf(kept.texts));
  else setLanguage(base);
  document.documentElement.dir = kept && right_to_left ? "rtl" : "ltr";
};

let kept: Kept | undefined;
let running: AbortController | undefined;

const load = async (wanted: LanguagePack, signal: AbortSignal) => {
  const { tag, version } = wanted;
  const path = { tag, app: import.meta.env.MODE };
  const address = pathOf("GET /v1/languages/{tag}/{app}", path, { version });
  const texts = await loadFile<PackTexts>(address, signal).catch((error: unknown) => {
    if (!signal.aborted && kept?.tag !== tag) use(wanted);
    throw error;
  });
  if (!texts || signal.aborted) return;
  kept = { tag, texts };
  use(wanted, kept);
  await large.write("work", KEPT, kept);
};

/**
 * Selects among the built-in languages and the city's packs. Without the city, as at the start, it
 * uses only what the device has. It returns before a missing or newer pack is loaded.
 */
export const selectPack = async (city?: Offered): Promise<void> => {
  running?.abort();
  running = new AbortController();
  const { signal } = running;
  if (city?.packs?.length) small.write("packs", { language: city.language, packs: city.packs });
  else if (city) small.forget("packs");
  const { language, packs = [] } = city ?? small.read<Offered>("packs") ?? {};
  const tag = preferred([...LANGUAGES, ...packs.map((one) => one.tag)], language) ?? "en";
  const wanted = packs.find((one) => one.tag === tag);
  if (!wanted) return use({ tag, fallback: tag });
  const stored = kept ?? (await large.read<Kept>("work", KEPT).catch(() => undefined));
  if (signal.aborted) return;
  kept = stored;
  if (kept?.tag === tag) use(wanted, kept);
  else if (wanted.fallback === tag || !city) use(wanted);
  if (city && !(kept?.tag === tag && kept.texts.version === wanted.version)) {
    untilAnswered(() => load(wanted, signal), signal).catch(() => undefined);
  }
};
