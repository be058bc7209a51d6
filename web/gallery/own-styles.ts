/**
 * Keeps the styles of the four apps apart. The gallery has them in one file, where a class of one
 * app would change the layout of another.
 */

import type { Plugin } from "vite";

/** Marks the styles of each app with a media type of its name. They still apply everywhere. */
export const markStyles: Plugin = {
  name: "fd-mark-styles",
  enforce: "pre",
  transform: (styles, file) => {
    const [, app] = /\/web\/src\/(customer|kitchen|courier|desk)\/.*\.css$/.exec(file) ?? [];
    return app && `@media all, app-${app} {\n${styles}}\n`;
  },
};

/** Turns off the marked styles of all other apps. */
export const keepStylesOf = (app: string | undefined) => {
  for (const rule of [...document.styleSheets].flatMap((sheet) => [...sheet.cssRules])) {
    if (!(rule instanceof CSSMediaRule)) continue;
    const [, owner] = /app-(\w+)/.exec(rule.media.mediaText) ?? [];
    if (owner && owner !== app) rule.media.mediaText = "not all";
  }
};
