/** List of all management pages, each with its current state, such as open complaints. */

import type { ComponentChild } from "preact";
import { answer } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { ago, count, money } from "../../core/format.ts";
import type { Page_Claim, Quality, Restaurant } from "../../core/schema.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { useBalance } from "../money/payouts-page.tsx";
import { house } from "../shift/house.ts";
import { here, isOnShift } from "../shift/tablet.ts";
import { isOut, stock } from "../stock/stock.ts";
import type { Part, PartOfManage } from "./manage.tsx";

export const Overview = ({ parts }: { parts: PartOfManage[] }) => (
  <div class="stack">
    {!isOnShift() && <p class="soft">{t("off_shift")}</p>}
    {[...new Set(parts.map(({ group }) => group))].map((group) => (
      <section key={group} class="stack">
        <h2>{group}</h2>
        <Rows>
          {parts
            .filter((it) => it.group === group)
            .map(({ name, icon, text, href }) => {
              const State = STATES[name];
              return (
                <Row
                  key={name}
                  picture={<Icon name={icon} />}
                  title={text}
                  detail={State && <State />}
                  href={href}
                />
              );
            })}
        </Rows>
      </section>
    ))}
  </div>
);

const Claims = () => {
  const { id } = here();
  const { value } = useContent<Page_Claim>(`claims-open/${id}`, () =>
    answer("GET /v1/restaurant/{id}/claims", { path: { id }, query: { state: ["open"] } }),
  );
  const [first] = value?.data ?? [];
  if (!value || !first) return m("no_claims");
  return (
    <Badge kind="bad">
      {m("claims_wait", { count: value.data.length, time: ago(first.answer_by ?? first.made_at) })}
    </Badge>
  );
};

const Owed = () => {
  const balance = useBalance();
  return balance ? m("owed", { amount: money(balance) }) : null;
};

const Score = () => {
  const { id } = here();
  const { value } = useContent<Quality>(`quality/${id}`, () =>
    answer("GET /v1/restaurant/{id}/quality", { path: { id } }),
  );
  return value?.score == null ? null : m("points", { count: value.score });
};

const of = (say: (known: Restaurant) => string | undefined) => () => {
  const { value } = house.content();
  return value ? say(value) : null;
};

/** Short state of a page that is shown in this list. */
const STATES: Partial<Record<Part, () => ComponentChild>> = {
  stock: () => <>{m("out_now", { count: (stock.content().value ?? []).filter(isOut).length })}</>,
  menu: of(({ dish_count: dishes }) => m("dishes", { count: dishes })),
  claims: Claims,
  reviews: of(({ rating, rating_count: people }) =>
    rating == null ? undefined : m("stars_of", { stars: count(rating, 1), count: people }),
  ),
  sales: Owed,
  quality: Score,
};
