/** Pages about the whole city: settings, audit log and nodes. */

import { t } from "../../core/texts/desk-city/index.ts";
import { Integrations } from "../../screens/integrations/page.tsx";
import { Lost } from "../../screens/lost.tsx";
import { OpeningPage } from "../opening/page.tsx";
import { pages } from "../pages.ts";
import { Parts } from "../parts/parts.tsx";
import { may } from "../rights.ts";
import { Audit } from "./audit.tsx";
import { Coupons } from "./coupons.tsx";
import { DayStartPage } from "./day-start.tsx";
import { DispatchPage } from "./dispatch.tsx";
import { FeesPage } from "./fees.tsx";
import { HolidaysPage } from "./holidays.tsx";
import { Nodes } from "./nodes.tsx";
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
  holidays: HolidaysPage,
  day_start: DayStartPage,
  coupons: Coupons,
  rules: Rules,
  ranking: RankingPage,
  audit: Audit,
  integrations: () =>
    may("operator") ? <Integrations /> : <p class="note">{t("only_operators")}</p>,
  nodes: Nodes,
} as const;
type Name = keyof typeof PARTS;
const NAMES = Object.keys(PARTS) as Name[];

export const CityPage = ({ part = "zones" }: { part?: string }) => {
  const open = NAMES.find((name) => name === part);
  if (!open) return <Lost start={pages.to("city")} />;
  const Page = PARTS[open];
  const parts = NAMES.map((name) => ({
    name,
    text: t(name),
    href: pages.to("part", { part: name }),
  }));
  return (
    <Parts label={t("city")} parts={parts} open={open}>
      <Page key={open} />
    </Parts>
  );
};
