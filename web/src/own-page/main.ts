/**
 * Styles and script of a restaurant's own page, which the node writes. The page works without the
 * script, which adds the brand's colour and the drawings that stand in for photos.
 */

import "../ui/tokens.css";
import "../ui/base.css";
import "../ui/badge.css";
import "../ui/forms/button.css";
import "../ui/pictures/picture.css";
import "./own-page.css";
import { paletteOf } from "../core/palette.ts";
import { drawingOf } from "../ui/pictures/dishes.ts";
import { drawnLook } from "../ui/pictures/look.ts";
import { type Scene, sceneOf } from "../ui/pictures/scenes.ts";

const draw = (into: Element, drawing: string | Scene | undefined, size: string) => {
  if (!drawing || into.querySelector("img")) return;
  const { look, files } = drawnLook(drawing, size);
  const frame = Object.assign(document.createElement("span"), { className: look });
  for (const src of files)
    frame.append(Object.assign(new Image(), { loading: "lazy", alt: "", src }));
  into.append(frame);
};

const { colour } = document.body.dataset;
for (const [name, pair] of Object.entries(colour ? paletteOf(colour) : {}))
  document.documentElement.style.setProperty(name, `light-dark(${pair})`);

for (const cover of document.querySelectorAll<HTMLElement>("[data-cuisines]"))
  draw(cover, sceneOf(cover.dataset.cuisines?.split(",") ?? [], cover.id), "card");

for (const dish of document.querySelectorAll<HTMLElement>(".dishes li")) {
  const category = dish.closest("section")?.querySelector("h2")?.textContent;
  const hints = { category, isVegetarian: "meatless" in dish.dataset };
  draw(dish, drawingOf(dish.querySelector("h3")?.textContent ?? "", hints), "plain");
}
