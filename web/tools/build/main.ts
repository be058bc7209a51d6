/**
 * Writes the folder `dist`, which is embedded in the node. The same sources always give the same
 * bytes. `npm run build -- kitchen` writes only one app.
 *
 * Each app has one script. Pages that most visits do not open first can be loaded with `import()`.
 * They go into a second script, which the service worker caches too.
 */

import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { build, minify, transformWithOxc } from "vite";
import type { Language } from "../../src/core/language.ts";
import { APPS, type App } from "./apps.ts";
import { DRAWINGS } from "./drawings.ts";
import { textFiles } from "./texts.ts";

/** Files that the build has written for an app, without its HTML page. */
const filesOf = (name: string): string[] =>
  readdirSync("dist/assets").filter((file) => new RegExp(`^${name}[.-]`).test(file));

/** Compiles and minifies a service worker. */
const workerScript = async (source: string): Promise<string> => {
  const script = await transformWithOxc(source, "sw.ts", { sourcemap: false });
  // Compression computes constants, and could so take apart the placeholders that the node fills in.
  const { code, errors } = await minify("sw.js", script.code, {
    compress: false,
    mangle: { toplevel: true },
  });
  if (errors.length > 0) throw new Error(`cannot minify sw.js: ${errors[0]?.message}`);
  return code;
};

/** Texts of a page whose script or texts do not load, or are too new for the browser. */
const UNSTARTED: Record<Language, [string, string]> = {
  en: ["The app has not started. Check your connection, or update your browser.", "Reload"],
  de: ["Die App startet nicht. Verbindung prüfen oder Browser aktualisieren.", "Neu laden"],
  es: ["La app no se inicia. Compruebe la conexión o actualice el navegador.", "Recargar"],
  pt: ["A app não inicia. Verifique a ligação ou atualize o navegador.", "Recarregar"],
  fr: ["L’app ne démarre pas. Vérifiez la connexion ou mettez le navigateur à jour.", "Recharger"],
};

/** Adds the notice that stays if the app does not start. `target` keeps the router off its links. */
const withNotice = (html: string): string => {
  const lines = Object.entries(UNSTARTED).map(
    ([tag, [text, reload]]) =>
      `<p lang="${tag}">${text} <a href="" target="_self">${reload}</a></p>`,
  );
  return html.replace(
    'id="app">',
    `$&<div class="crashed unstarted empty">${lines.join("")}</div>`,
  );
};

const writeApp = async ({ name, path }: App) => {
  await build({ mode: name, logLevel: "warn", plugins: [textFiles()] });
  const [from, to] = [`src/${name}`, `dist/${name}`];
  mkdirSync(to, { recursive: true });
  writeFileSync(`${to}/index.html`, withNotice(readFileSync(`${from}/index.html`, "utf8")));
  cpSync(`${from}/app.webmanifest`, `${to}/app.webmanifest`);
  for (const type of ["svg", "png"]) cpSync(`${from}/icon.${type}`, `dist/assets/${name}.${type}`);
  const later = filesOf(name).filter((file) => !/^\w+\.\w+$/.test(file));
  const worker = readFileSync("src/sw/worker.ts", "utf8");
  const { name: title } = JSON.parse(readFileSync(`${from}/app.webmanifest`, "utf8"));
  const own = worker
    .replace('"APP_TITLE"', JSON.stringify(title))
    .replace('"APP_NAME"', `"${name}"`)
    .replace('"APP_PATH"', `"${path}"`)
    .replace('"APP_LATER"', later.map((file) => `"${file}"`).join(", "));
  writeFileSync(`${to}/sw.js`, await workerScript(own));
};

const wanted = process.argv.slice(2);
if (wanted.length === 0) rmSync("dist", { recursive: true, force: true });
mkdirSync("dist/assets", { recursive: true });
// The service workers do not fetch these. Browsers keep those that they have shown.
for (const [name, source] of DRAWINGS) cpSync(source, `dist/assets/${name}`);
await build({ mode: "own-page", logLevel: "warn" });
for (const app of APPS) {
  if (wanted.length > 0 && !wanted.includes(app.name)) continue;
  for (const file of filesOf(app.name)) rmSync(`dist/assets/${file}`);
  await writeApp(app);
}
