/** Picture of a restaurant: its own photo, or that of a dish, or drawings of its cuisine. */

import { cuisineKey } from "../core/food/cuisines.ts";
import type { RestaurantSummary } from "../core/schema.ts";
import { city } from "../screens/city.ts";
import { Picture, type PictureSize } from "../ui/pictures/picture.tsx";
import { sceneOf } from "../ui/pictures/scenes.ts";
import { photoOf } from "./pictures.ts";

export const Cover = ({ of, size = "card" }: { of: RestaurantSummary; size?: PictureSize }) => {
  const regional = city().value?.customs?.cuisine ?? undefined;
  // Many restaurants have their cuisine only in their name, such as "Pizzeria Roma".
  const keys = [...of.cuisines, ...of.name.split(" ")].map(cuisineKey);
  const cuisines = keys.map((key) => (key === "regional" && regional) || key);
  const drawing = sceneOf(cuisines, of.restaurant_id);
  return <Picture {...photoOf(of.picture ?? of.dish_picture)} drawing={drawing} size={size} />;
};
