/** Pages about the whole city: settings, audit log and nodes. */

import { t } from "../../core/texts/desk-city/index.ts";
import { Integrations } from "../../screens/integrations/page.tsx";
import { Lost } from "../../screens/lost.tsx";
import { OpeningPage } from "../opening/page.tsx";
import { pages } from "../pages.ts";
import { Parts } from "../parts/parts.tsx";
import { may } from "../rights.ts";
import { Audit } from "./audit.tsx";
import { CountryPage } from "./country.tsx";
import { Coupons } from "./coupons.tsx";
import { DayStartPage } from "./day-start.tsx";
import { DispatchPage } from "./dispatch.tsx";
import { FeesPage } from "./fees.tsx";
import { HolidaysPage } from "./holidays.tsx";
import { LanguagesPage } from "./languages.tsx";
import { Nodes } from "./nodes.tsx";
import { PayingPage } from "./paying.tsx";
import { PolicyPage } from "./policy.tsx";
import { RankingPage } from "./ranking.tsx";
import { Rules } from "./rules.tsx";
import { SellingPage } from "./selling.tsx";
import { SettingsPage } from "./settings.tsx";
import { TaxesPage } from "./taxes.tsx";
import { ZonesPage } from "./zones.tsx";

const PARTS = {
  opening: OpeningPage,
  zones: ZonesPage,
  fees: FeesPage,
  settings: SettingsPage,
  dispatch: DispatchPage,
  policy: PolicyPage,
  taxes: TaxesPage,
  selling: SellingPage,
  paying: PayingPage,
  holidays: HolidaysPage,
  day_start: DayStartPage,
  country: CountryPage,
  coupons: Coupons,
  rules: Rules,
  ranking: RankingPage,
  audit: Audit,
  integrations: () =>
    may("operator") ? <Integrations /> : <p class="note">{t("only_operators")}</p>,
  languages: LanguagesPage,
  nodes: Nodes,
} as const;
type Name = keyof typeof PARTS;
const GROUPS = {
  opening: ["opening"],
  group_delivery: ["zones", "dispatch", "settings", "policy", "holidays"],
  group_prices: [
    "fees",
    "taxes",
    "selling",
    "country",
    "paying",
    "coupons",
    "ranking",
    "day_start",
  ],
  group_system: ["nodes", "integrations", "languages", "rules", "audit"],
} satisfies Record<string, Name[]>;

export const CityPage = ({ part = "zones" }: { part?: string }) => {
  const groups = Object.entries(GROUPS).map(([name, names]: [string, Name[]]) => ({
    name,
    names,
    text: t(name as keyof typeof GROUPS),
    href: pages.to("part", { part: names[0] ?? "" }),
  }));
  const group = groups.find(({ names }) => names.includes(part as Name));
  const open = part as Name;
  if (!group) return <Lost start={pages.to("city")} />;
  const Page = PARTS[open];
  const parts = group.names.map((name) => ({
    name,
    text: t(name),
    href: pages.to("part", { part: name }),
  }));
  return (
    <Parts label={t("city")} parts={groups} open={group.name}>
      {parts.length > 1 ? (
        <Parts label={group.text} parts={parts} open={open}>
          <Page key={open} />
        </Parts>
      ) : (
        <Page />
      )}
    </Parts>
  );
};
