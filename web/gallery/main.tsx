/**
 * Shows every component in every state, as `/gallery/?page=Buttons&scheme=dark&dir=rtl`. Without
 * `page` it lists all pages.
 */

import { render } from "preact";
import { setRegion } from "../src/core/format.ts";
import { chooseLanguage, LANGUAGES } from "../src/core/language.ts";
import { Ground, ground } from "../src/map/tiles.ts";
import { tileOf } from "../tests/stand-in/streets.ts";
import { layoutProblems } from "./layout.ts";
import { keepStylesOf } from "./own-styles.ts";
import { settled } from "./settled.ts";
import type { States } from "./states.ts";
import "../src/ui/more-icons.ts";
import "../src/ui/tokens.css";
import "../src/ui/base.css";
import "./gallery.css";
import { loadCity } from "../src/screens/city.ts";

const files = import.meta.glob<{ default: States }>("./**/*.states.tsx", { eager: true });
const all = Object.values(files).map((file) => file.default);

/** Page of the gallery with all states of a file, or with one state that needs the whole window. */
export type GalleryPage = { name: string; size?: States["size"] };
const pages: (GalleryPage & { of: States; state?: string })[] = all.flatMap((of) =>
  of.alone
    ? Object.keys(of.states).map((state) => ({
        name: `${of.title} ${state}`,
        size: of.size,
        of,
        state,
      }))
    : [{ name: of.title, size: of.size, of }],
);

const wanted = new URLSearchParams(location.search);
const root = document.documentElement;
const language = LANGUAGES.find((one) => one === wanted.get("language")) ?? "en";
chooseLanguage(language);
setRegion("Europe/Madrid", "ES");
root.dir = wanted.get("dir") ?? "ltr";
root.dataset.scheme = wanted.get("scheme") ?? "light";
ground.value = new Ground({
  levels: [11, 13, 15],
  attribution: "© OpenStreetMap contributors",
  load: async (level, x, y) => tileOf(level, x, y),
});

const page = pages.find(({ name }) => name === wanted.get("page"));
// The states of an app are in a folder with its name.
const file = Object.keys(files).find((path) => files[path]?.default === page?.of);
keepStylesOf(file?.split("/")[1]);
if (page?.of.touch) root.dataset.touch = page.of.touch;

const List = () => (
  <main class="gallery">
    <h1>Gallery</h1>
    <ul class="rows card">
      {pages.map(({ name }) => (
        <li key={name}>
          <a class="row" href={`?page=${encodeURIComponent(name)}`}>
            {name}
          </a>
        </li>
      ))}
    </ul>
  </main>
);

const Page = ({ of, state }: { of: States; state?: string }) => {
  if (state) return <>{of.states[state]?.()}</>;
  return (
    <main class="gallery">
      <h1>{of.title}</h1>
      {Object.entries(of.states).map(([name, show]) => (
        <section key={name} aria-label={name}>
          <p class="soft small">{name}</p>
          {show()}
        </section>
      ))}
    </main>
  );
};

// With `city`, components know the city's data even where no app has loaded them.
if (wanted.has("city")) await loadCity();
// List of pages that `npm run gallery` checks.
const names: GalleryPage[] = pages.map(({ name, size }) => ({ name, size }));
Object.assign(window, { gallery: names, settled, layoutProblems });
const target = document.getElementById("app");
if (target) render(page ? <Page {...page} /> : <List />, target);
