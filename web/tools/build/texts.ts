/**
 * Moves the texts of each script into a file for each language, such as `customer.de.js`, so that a
 * visit loads only one language. `src/core/texts/files.ts` reads them.
 */

import type { Plugin } from "vite";
import { LANGUAGES } from "../../src/core/language.ts";

const INDEX = /\/core\/texts\/([\w-]+)\/index\.ts$/;
const OTHER_AREA = /"\.\.\/([\w-]+)\/en\.ts"/g;
const TEXTS_IMPORT = new RegExp(`^import .*/(${LANGUAGES.join("|")})\\.ts";$`, "gm");

const sourceOf = async (areas: string[], language: string): Promise<string> => {
  const texts: Record<string, unknown> = {};
  for (const area of areas) {
    texts[area] = (await import(`../../src/core/texts/${area}/${language}.ts`))[language];
  }
  return `export default ${JSON.stringify(texts)};\n`;
};

export const textFiles = (): Plugin => {
  const areasOfModule = new Map<string, string[]>();
  const areasIn = (ids: string[]) => new Set(ids.flatMap((id) => areasOfModule.get(id) ?? []));
  return {
    name: "fd-text-files",
    enforce: "pre",
    transform: (code, id) => {
      const own = INDEX.exec(id)?.[1];
      if (!own) return null;
      const areas = [own, ...Array.from(code.matchAll(OTHER_AREA), ([, area = ""]) => area)];
      areasOfModule.set(id, areas);
      const call = `speakLoaded("${areas.join('", "')}")`;
      const rest = code.replace(TEXTS_IMPORT, "").replace(/speak\(\{[^()]*\}\)/, call);
      if (!rest.includes(call)) throw new Error(`${id} must call speak({ de, en, .. })`);
      return `import { speakLoaded } from "../files.ts";\n${rest}`;
    },
    async generateBundle(_, bundle) {
      const scripts = Object.values(bundle).filter((file) => file.type === "chunk");
      const first = areasIn(scripts.find(({ isEntry }) => isEntry)?.moduleIds ?? []);
      for (const { fileName, isEntry, moduleIds } of scripts) {
        const areas = [...areasIn(moduleIds)].filter((area) => isEntry || !first.has(area));
        if (areas.length === 0) continue;
        for (const language of LANGUAGES) {
          this.emitFile({
            type: "asset",
            fileName: fileName.replace(/js$/, `${language}.js`),
            source: await sourceOf(areas, language),
          });
        }
      }
    },
  };
};
