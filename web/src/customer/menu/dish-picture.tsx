/** Photo of a dish, or else a drawing of its kind. */

import type { Picture as Photo } from "../../core/schema.ts";
import { type DishHints, drawingOf } from "../../ui/pictures/dishes.ts";
import { Picture, type PictureSize } from "../../ui/pictures/picture.tsx";
import { photoOf } from "../pictures.ts";

type DishPicture = DishHints & {
  photo?: Photo | null;
  title: string;
  size?: PictureSize;
  /** Shows a neutral drawing instead of nothing if the kind of the dish is unknown. */
  always?: boolean;
};

export const DishPicture = ({ photo, title, size, always, ...hints }: DishPicture) => {
  const drawing = drawingOf(title, hints) ?? (always ? "cloche" : undefined);
  return <Picture {...photoOf(photo)} drawing={drawing} size={size} />;
};
