/** Derives the action colours of `ui/tokens.css` from a brand's colour, so that text is readable. */

/** WCAG asks for 4.5. The rest is for surfaces that are slightly tinted. */
const CONTRAST = 5;
const [BLACK, WHITE] = ["#000000", "#ffffff"];

const channels = (colour: string) =>
  [1, 3, 5].map((at) => Number.parseInt(colour.slice(at, at + 2), 16));

const mix = (colour: string, other: string, share: number): string => {
  const to = channels(other);
  const mixed = channels(colour).map((it, at) => Math.round(it + ((to[at] ?? 0) - it) * share));
  return `#${mixed.map((it) => it.toString(16).padStart(2, "0")).join("")}`;
};

const luminance = (colour: string): number => {
  const [red = 0, green = 0, blue = 0] = channels(colour)
    .map((it) => it / 255)
    .map((it) => (it <= 0.04045 ? it / 12.92 : ((it + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
};

/** Contrast ratio of two colours such as `#0b6650`, from 1 to 21. */
export const contrast = (one: string, other: string): number => {
  const ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);
  return Math.max(ratio, 1 / ratio);
};

/** Moves a colour towards black or white until it can be read on all these surfaces. */
const readable = (colour: string, towards: string, surfaces: string[]): string => {
  for (let share = 0; share < 1; share += 0.02) {
    const tried = mix(colour, towards, share);
    if (surfaces.every((surface) => contrast(tried, surface) >= CONTRAST)) return tried;
  }
  return towards;
};

/** Returns the light and the dark value of each token. */
export const paletteOf = (brand: string): Record<string, [light: string, dark: string]> => {
  const soft: [string, string] = [mix(brand, WHITE, 0.88), mix(brand, "#121518", 0.84)];
  // `--sunk` is the darkest light surface, and `--raised` the lightest dark one.
  const light = readable(brand, BLACK, ["#efeae1", soft[0]]);
  const dark = readable(brand, WHITE, ["#232a2f", soft[1]]);
  return {
    "--act": [light, dark],
    "--act-deep": [mix(light, BLACK, 0.25), mix(dark, WHITE, 0.25)],
    "--on-act": [WHITE, mix(brand, BLACK, 0.9)],
    "--act-soft": soft,
  };
};
