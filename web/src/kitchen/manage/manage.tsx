/** All pages except the one with current orders, and the menu between them. */

import { signal } from "@preact/signals";
import type { ComponentType } from "preact";
import { t } from "../../core/texts/kitchen/index.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { OwnDecisions } from "../../screens/decisions/own.tsx";
import { RankingRules } from "../../screens/decisions/rules.tsx";
import { Integrations } from "../../screens/integrations/page.tsx";
import { Lost } from "../../screens/lost.tsx";
import { Regulars } from "../../screens/shops/regulars.tsx";
import { Requests } from "../../screens/shops/requests.tsx";
import { ShopSettings } from "../../screens/shops/settings.tsx";
import type { IconName } from "../../ui/icon.tsx";
import type { Way } from "../../ui/layout/shell.tsx";
import { CouponsPage } from "../coupons/coupons-page.tsx";
import { RegisterPage } from "../join/register.tsx";
import { ProfilePage, SetupPage } from "../join/setup.tsx";
import { Managed } from "../kitchen.tsx";
import { FilePage } from "../menu/file-page.tsx";
import { MenuPage } from "../menu/menu-page.tsx";
import { QuestionsPage } from "../menu/questions-page.tsx";
import { Finances, isFinances } from "../money/finances.tsx";
import { pages } from "../pages.ts";
import { house } from "../shift/house.ts";
import { here, isOnShift, manages, workplace } from "../shift/tablet.ts";
import { StockPage } from "../stock/stock-page.tsx";
import { AccountPage } from "./account-page.tsx";
import { CheckPage } from "./check-page.tsx";
import { ClaimsPage } from "./claims-page.tsx";
import { HoursPage } from "./hours-page.tsx";
import { Overview } from "./overview.tsx";
import { PastPage } from "./past-page.tsx";
import { PeoplePage } from "./people-page.tsx";
import { QualityPage } from "./quality-page.tsx";
import { ReviewsPage } from "./reviews-page.tsx";
import { TabletPage } from "./tablet-page.tsx";

/** Pages that all staff can open. */
const FOR_ALL = ["past", "couriers", "stock", "reviews", "tablet", "check", "account"];
const ICONS = {
  past: "receipt",
  couriers: "bike",
  stock: "pot",
  menu: "list",
  hours: "clock",
  profile: "home",
  shop: "share",
  coupons: "card",
  claims: "alert",
  reviews: "star",
  sales: "chart",
  quality: "shield",
  decisions: "note",
  people: "people",
  integrations: "print",
  tablet: "settings",
  check: "check",
  account: "person",
} as const satisfies Record<string, IconName>;
export type Part = keyof typeof ICONS;

const SCREENS: Record<
  Part | "manage" | "file" | "questions" | "register" | "setup",
  ComponentType
> = {
  manage: () => <Overview parts={parts()} />,
  past: PastPage,
  couriers: () => (
    <div class="stack">
      <Regulars id={here().id} />
      <Requests id={here().id} />
    </div>
  ),
  shop: () => <ShopSettings id={here().id} />,
  coupons: CouponsPage,
  stock: StockPage,
  menu: MenuPage,
  file: FilePage,
  questions: QuestionsPage,
  hours: HoursPage,
  profile: ProfilePage,
  register: RegisterPage,
  setup: SetupPage,
  claims: ClaimsPage,
  reviews: ReviewsPage,
  sales: Finances,
  quality: QualityPage,
  decisions: () => (
    <div class="stack">
      <OwnDecisions />
      <RankingRules />
    </div>
  ),
  people: PeoplePage,
  integrations: () => <Integrations restaurantId={here().id} />,
  tablet: TabletPage,
  check: CheckPage,
  account: AccountPage,
};
/** Pages that belong to another menu entry. */
const BELOW: Partial<Record<string, Part>> = { file: "menu", questions: "menu" };

const wide = matchMedia("(width >= 60rem)");
const isWide = signal(wide.matches);
wide.addEventListener("change", ({ matches }) => {
  isWide.value = matches;
});

export type PartOfManage = {
  name: Part;
  icon: IconName;
  text: string;
  href: string;
  group: string;
};

const GROUPS = {
  daily: ["stock", "past", "couriers", "claims", "reviews"],
  offer: ["menu", "hours", "profile"],
  business: ["sales", "coupons", "shop", "quality", "decisions"],
  setup: ["people", "integrations", "tablet", "check", "account"],
} satisfies Record<string, Part[]>;

const parts = (): PartOfManage[] => {
  const isNew = workplace() && house.content().value?.approved === false;
  const first = isNew ? (["offer", "daily"] as const) : (["daily", "offer"] as const);
  return [...first, "business" as const, "setup" as const].flatMap((group) =>
    GROUPS[group]
      .filter((name) => manages() || FOR_ALL.includes(name))
      .map((name) => ({
        name,
        icon: ICONS[name],
        text: m(`way_${name}`),
        href: pages.to(name),
        group: m(`group_${isNew && group === "offer" ? "first" : group}`),
      })),
  );
};

export const Manage = () => {
  const page = pages.now.value.name;
  const name = isFinances(page) ? "sales" : page;
  if (name === "board" || name === "lost") {
    return (
      <Managed title={shared("page_unknown")} up={pages.to("board")}>
        <Lost start={pages.to("board")} />
      </Managed>
    );
  }
  const Screen = SCREENS[name];
  const open = BELOW[name] ?? name;
  const ways: Way[] = [
    { text: t("board"), href: pages.to("board"), icon: "bell" },
    ...parts().map((part) => ({ ...part, open: part.name === open })),
  ];
  const above =
    BELOW[name] ??
    (!workplace() || name === "manage" || (name === "stock" && isOnShift()) ? "board" : "manage");
  return (
    <Managed
      title={name === "manage" ? t("manage") : m(`way_${name}`)}
      ways={isWide.value && workplace() ? ways : undefined}
      up={pages.to(above)}
    >
      <Screen key={name} />
    </Managed>
  );
};
