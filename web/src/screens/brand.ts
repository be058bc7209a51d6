/** Applies the company's colour, logo and manifest. A page that the device has kept lacks them. */

import { addressOf } from "../core/api/nodes.ts";
import { paletteOf } from "../core/palette.ts";
import type { City } from "../core/schema.ts";

let coloured: string[] = [];

const link = (rel: string) => document.querySelector(`link[rel=${rel}]`);

export const applyBrand = ({ company, slug }: City) => {
  if (!company) return;
  const { style } = document.documentElement;
  for (const name of coloured) style.removeProperty(name);
  const palette = company.colour ? paletteOf(company.colour) : {};
  coloured = Object.keys(palette);
  for (const name of coloured) style.setProperty(name, `light-dark(${palette[name]})`);
  const logo = company.logo?.urls[0]?.url;
  if (logo) {
    for (const rel of ["icon", "apple-touch-icon"]) {
      link(rel)?.removeAttribute("type");
      link(rel)?.setAttribute("href", addressOf(logo));
    }
  }
  // With a query, the request passes the service worker's copy and finds its city at a directory.
  const manifest = link("manifest");
  manifest?.setAttribute("href", `${manifest.getAttribute("href")?.split("?")[0]}?city=${slug}`);
};
