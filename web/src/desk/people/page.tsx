/** Pages about people: restaurants and couriers, bans, roles and quality. */

import { t } from "../../core/texts/desk/index.ts";
import { Lost } from "../../screens/lost.tsx";
import { pages } from "../pages.ts";
import { Parts } from "../parts/parts.tsx";
import { Bans } from "./bans.tsx";
import { Couriers, Restaurants } from "./directory.tsx";
import { QualityList } from "./quality.tsx";
import { Roles } from "./roles.tsx";

const LISTS = {
  restaurants: Restaurants,
  couriers: Couriers,
  quality: QualityList,
  bans: Bans,
  roles: Roles,
} as const;
type List = keyof typeof LISTS;
const NAMES = Object.keys(LISTS) as List[];

export const PeoplePage = ({ part = "restaurants" }: { part?: string }) => {
  const open = NAMES.find((name) => name === part);
  if (!open) return <Lost start={pages.to("people")} />;
  const parts = NAMES.map((name) => ({
    name,
    text: t(name),
    href: pages.to("list", { part: name }),
  }));
  const Page = LISTS[open];
  return (
    <Parts label={t("people")} parts={parts} open={open}>
      <p class="soft hint">{t("find_people")}</p>
      <Page />
    </Parts>
  );
};
