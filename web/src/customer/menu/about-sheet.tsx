/** Dialog with the address, contact, opening hours, legal details and reviews of a restaurant. */

import { answer } from "../../core/api/nodes.ts";
import { date, weekday } from "../../core/format.ts";
import { spacedPhone } from "../../core/phone.ts";
import type { Hours, Restaurant, Review, Reviews } from "../../core/schema.ts";
import { t as companyText } from "../../core/texts/company/index.ts";
import { t } from "../../core/texts/customer-menu/index.ts";
import { t as store } from "../../core/texts/storefront/index.ts";
import { DAYS } from "../../core/time/week.ts";
import { rangesText } from "../../screens/opening-hours.ts";
import { Paged } from "../../screens/paged.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { pages } from "../pages.ts";
import { ReportButton } from "./report.tsx";

/** Some Monday. The names of the weekdays are formatted from the days after it. */
const MONDAY = Date.UTC(2024, 0, 1, 12);
const DAY_MS = 24 * 3_600_000;

const HoursTable = ({ hours }: { hours: Hours }) => (
  <dl class="hours">
    {DAYS.map((name, at) => (
      <div key={name}>
        <dt>{weekday(MONDAY + at * DAY_MS)}</dt>
        <dd class="number">{rangesText(hours[name] ?? []) || t("closed")}</dd>
      </div>
    ))}
  </dl>
);

export const AboutSheet = ({ of, onClose }: { of: Restaurant; onClose: () => void }) => (
  <Sheet title={of.name} onClose={onClose}>
    {of.address && (
      <p class="side">
        <Icon name="place" /> <bdi class="grow">{of.address}</bdi>
      </p>
    )}
    {of.phone && (
      <a class="side" href={`tel:${of.phone.replace(/[^+\d]/g, "")}`}>
        <Icon name="phone" /> <bdi dir="ltr">{spacedPhone(of.phone)}</bdi>
      </a>
    )}
    <section class="stack">
      <h3>{t("hours")}</h3>
      {of.sample_hours && <p class="soft">{store("hours_guessed")}</p>}
      <HoursTable hours={of.hours} />
      {(of.closings ?? []).map(({ closing_id: id, from, to, reason }) => (
        <p key={id} class="small">
          <Badge icon="alert" kind="warm">
            {t("closed_from_to", { from: date(`${from}T12:00Z`), to: date(`${to}T12:00Z`) })}
          </Badge>{" "}
          <bdi>{reason}</bdi>
        </p>
      ))}
    </section>
    {(of.legal_name || of.vat_id) && (
      <section>
        <h3>{store("run_by")}</h3>
        <p>
          <bdi>{of.legal_name}</bdi>
        </p>
        {of.vat_id && <p>{store("vat_id", { id: of.vat_id })}</p>}
      </section>
    )}
    {of.picture && <ReportButton restaurant_id={of.restaurant_id} kinds={["picture"]} />}
    <ReviewList id={of.restaurant_id} />
  </Sheet>
);

const ReviewList = ({ id }: { id: string }) => (
  <section class="stack">
    <h3>{t("reviews")}</h3>
    <a class="small" href={pages.to("ranking")}>
      {companyText("ranking")}
    </a>
    <Paged<Review, Reviews>
      name={`reviews/${id}`}
      read={(cursor) =>
        answer("GET /v1/restaurants/{id}/reviews", { path: { id }, query: { limit: 20, cursor } })
      }
    >
      {(data) => (
        <ul class="stack">
          {data.length === 0 && <li class="soft">{t("no_reviews")}</li>}
          {data.map((review) => (
            <Said key={review.rating_id} review={review} at={id} />
          ))}
        </ul>
      )}
    </Paged>
  </section>
);

const Said = ({
  review: { rating_id, stars, rated_at, text, reply },
  at,
}: {
  review: Review;
  at: string;
}) => (
  <li class="review">
    <p class="side">
      <span class="rating number">
        <Icon name="star" filled /> <b>{stars}</b>
      </span>
      <span class="soft small">{date(rated_at)}</span>
    </p>
    {text && (
      <p>
        <bdi>{text}</bdi>
      </p>
    )}
    {reply && (
      <p class="reply soft">
        <b>{t("answer")}</b> <bdi>{reply}</bdi>
      </p>
    )}
    <ReportButton
      restaurant_id={at}
      id={rating_id}
      kinds={reply ? ["review", "reply"] : ["review"]}
    />
  </li>
);
