/** Titles of the pages of people, couriers and restaurants. */

import { contentOf } from "../../core/api/store.ts";
import type { PeopleFound, Restaurant } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { courierName } from "../plans/courier-name.ts";

export const personName = (id: string): string =>
  contentOf<PeopleFound>(`person/${id}`).value?.accounts[0]?.name ?? t("account");

export const workName = (id: string): string => {
  if (id.startsWith("cou_")) return courierName(id);
  return contentOf<Restaurant>(`restaurant/${id}`).value?.name ?? t("restaurant");
};
