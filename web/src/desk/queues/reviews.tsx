/** Reviews that restaurants have reported, hidden ones, and all reviews of one restaurant. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { date } from "../../core/format.ts";
import type { ModeratedReview, RestaurantSummary } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { r } from "../../core/texts/reviews/index.ts";
import { shared } from "../../core/texts/shared-later/index.ts";
import { ReviewState } from "../../screens/review-state.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { useText } from "../../ui/forms/field.tsx";
import { load } from "../now/overview.ts";
import { pageOf } from "../pages.ts";
import { Cards } from "../parts/cards.tsx";
import { Choose } from "../parts/choose.tsx";
import { Deed, Explanation, Reason } from "../parts/deed.tsx";
import { useTold } from "../parts/live.ts";
import { openOver } from "../parts/over.ts";
import { PAGE, useRows } from "../parts/rows.ts";
import { shortOf } from "../parts/short.ts";
import { restaurants } from "../people/restaurants.ts";
import { isOwn, mayJudge } from "../rights.ts";

const DECISIONS = {
  hide_text: { text_hidden: true },
  keep_text: { text_hidden: false },
  show_text: { text_hidden: false },
  hide_reply: { reply_hidden: true },
  show_reply: { reply_hidden: false },
};
type Decision = keyof typeof DECISIONS;

export const Reviews = () => {
  const chosen = useSignal<string | undefined>("reported");
  const places = useSignal<RestaurantSummary[]>([]);
  useEffect(() => {
    void restaurants()
      .catch(() => [])
      .then((all) => {
        places.value = all;
      });
  }, []);
  const options = [
    { value: "reported", text: r("list_reported") },
    { value: "hidden", text: r("list_hidden") },
    ...places.value.map(({ restaurant_id: value, name }) => ({
      value,
      text: r("list_of", { name }),
    })),
  ];
  return (
    <div class="stack">
      <Choose label={r("show")} value={chosen} options={options} />
      <ReviewList key={chosen.value} list={chosen.value ?? "reported"} />
    </div>
  );
};

const ReviewList = ({ list }: { list: string }) => {
  const which = list.startsWith("res_") ? { restaurant_id: list } : { hidden: list === "hidden" };
  const rows = useRows<ModeratedReview>(list, (cursor) =>
    call("GET /v1/admin/reviews", { query: { ...which, cursor, limit: PAGE } }),
  );
  const again = () => Promise.all([rows.again(), load()]);
  useTold({ types: ["rating."] }, again);
  return (
    <Cards of={rows} empty={{ icon: "check", title: r("none") }}>
      {(review) => <ReviewCard key={review.rating_id} review={review} onDone={again} />}
    </Cards>
  );
};

const decisionsOf = ({ text, reply, report, text_hidden, reply_hidden }: ModeratedReview) => {
  const possible: Decision[] = [];
  const waits = report?.decided === false;
  if (text_hidden) possible.push("show_text");
  else if (text || waits) possible.push("hide_text");
  if (waits) possible.push("keep_text");
  if (reply) possible.push(reply_hidden ? "show_reply" : "hide_reply");
  return possible;
};

type ReviewProps = { review: ModeratedReview; onDone: () => unknown };

export const ReviewCard = (props: ReviewProps) => {
  const { review } = props;
  const { text, reply, order_id: order } = review;
  return (
    <article class="card stack">
      <h2>
        <a href={pageOf(review.restaurant_id)}>
          <bdi>{review.restaurant_name}</bdi>
        </a>
      </h2>
      <p class="soft side wrap">
        <span>
          {shared("stars", { count: review.stars })} · {date(review.rated_at)}
        </span>
        {order && (
          <a href={pageOf(order)}>
            {t("order")} {shortOf(order)}
          </a>
        )}
      </p>
      {text && <bdi>{text}</bdi>}
      {reply && (
        <p>
          <span class="soft">{r("reply")}:</span> <bdi>{reply}</bdi>
        </p>
      )}
      <ReviewState review={review} />
      {isOwn(review) && <p class="soft">{r("own_matter")}</p>}
      {mayJudge("support", review) && (
        <div class="side wrap">
          {decisionsOf(review).map((decision) => (
            <Button
              key={decision}
              onPress={() => openOver(<Decide {...props} decision={decision} />)}
            >
              {r(decision)}
            </Button>
          ))}
        </div>
      )}
    </article>
  );
};

const Decide = ({ review, decision, onDone }: ReviewProps & { decision: Decision }) => {
  const reason = useText();
  const explanation = useText();
  const decide = async () => {
    const body = {
      ...DECISIONS[decision],
      reason: reason.value.trim(),
      explanation: explanation.value || undefined,
    };
    const path = { rating_id: review.rating_id };
    await call("POST /v1/admin/reviews/{rating_id}/moderate", { path, body });
    await onDone();
  };
  return (
    <Deed
      title={r(decision)}
      what={r("decision_hint")}
      act={r(decision)}
      done={r("decided")}
      waits={!reason.value.trim() || (decision.startsWith("hide") && !explanation.value.trim())}
      onDo={decide}
    >
      <Reason value={reason} hint={r("reason_hint")} />
      {decision.startsWith("hide") && <Explanation value={explanation} />}
    </Deed>
  );
};
