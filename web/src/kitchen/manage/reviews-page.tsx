/** Reviews of customers. The restaurant can publish one answer to each, and report it. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { date } from "../../core/format.ts";
import type { ModeratedReview, ReportReason } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { r } from "../../core/texts/reviews/index.ts";
import { shared } from "../../core/texts/shared-later/index.ts";
import { type Page, Paged } from "../../screens/paged.tsx";
import { ReviewState } from "../../screens/review-state.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Rating } from "../../ui/rating.tsx";
import { Problem } from "../board/problem.tsx";
import { into } from "../into.ts";
import { house } from "../shift/house.ts";
import { here, manages } from "../shift/tablet.ts";
import "./cards.css";

const PAGE = 30;
const FIVE = [1, 2, 3, 4, 5];
const REASONS: ReportReason[] = ["personal_data", "abuse", "spam", "off_topic", "untrue"];

const read = (cursor?: string) =>
  answer("GET /v1/restaurant/{id}/reviews", { path: here(), query: { limit: PAGE, cursor } });

export const ReviewsPage = () => (
  <Paged<ModeratedReview, Page<ModeratedReview>> name={`own-reviews/${here().id}`} read={read}>
    {(reviews) =>
      reviews.length === 0 ? (
        <Empty icon="star" title={m("no_reviews")}>
          {m("no_reviews_hint")}
        </Empty>
      ) : (
        <>
          <Mean />
          <ul class="cards">
            {reviews.map((review) => (
              <ReviewCard key={review.rating_id} review={review} />
            ))}
          </ul>
        </>
      )
    }
  </Paged>
);

const Mean = () => {
  const { rating, rating_count: people = 0 } = house.content().value ?? {};
  return rating == null ? null : (
    <p class="mean">
      <Rating value={rating} people={people} />
    </p>
  );
};

const ReviewCard = (props: { review: ModeratedReview }) => {
  const sheet = useSignal<"reply" | "report" | undefined>();
  const open = into(sheet);
  // Later pages of the list are not read again, so the card keeps what the city has accepted.
  const sent = useSignal<Partial<ModeratedReview>>({});
  const review = { ...props.review, ...sent.value };
  const close = (change?: Partial<ModeratedReview>) => {
    sent.value = { ...sent.value, ...change };
    open(undefined);
  };
  const { stars, text, reply, rated_at: at } = review;
  return (
    <li class="card stack">
      <div class="side">
        <span class="given-stars grow">
          <span class="heard">{shared("stars", { count: stars })}</span>
          {FIVE.map((star) => (
            <Icon key={star} name="star" filled={star <= stars} />
          ))}
        </span>
        <span class="soft">{date(at)}</span>
      </div>
      {text && <bdi>{text}</bdi>}
      {reply && (
        <blockquote>
          {m("you_said")} <bdi>{reply}</bdi>
        </blockquote>
      )}
      <ReviewState review={review} />
      {manages() && (
        <div class="side wrap">
          {!reply && <Button onPress={() => open("reply")}>{m("reply")}</Button>}
          {text && !review.report && (
            <Button kind="quiet" onPress={() => open("report")}>
              {r("report")}
            </Button>
          )}
        </div>
      )}
      {sheet.value === "reply" && <ReplySheet review={review} onClose={close} />}
      {sheet.value === "report" && <ReportSheet review={review} onClose={close} />}
    </li>
  );
};

type ReviewSheet = {
  review: ModeratedReview;
  onClose: (change?: Partial<ModeratedReview>) => void;
};

const ReportSheet = ({ review, onClose }: ReviewSheet) => {
  const reason = useSignal<ReportReason | undefined>();
  const problem = useSignal<string | undefined>();
  const send = async () => {
    if (!reason.value) return;
    try {
      const path = { ...here(), rating_id: review.rating_id };
      const body = { reason: reason.value };
      await call("POST /v1/restaurant/{id}/reviews/{rating_id}/report", { path, body });
      onClose({ report: { ...body, at: new Date().toISOString(), decided: false } });
    } catch (error) {
      problem.value = explain(error).text;
    }
  };
  return (
    <Sheet
      title={r("report")}
      onClose={() => onClose()}
      foot={
        <Button kind="main" large wide disabled={!reason.value} onPress={send}>
          {m("send")}
        </Button>
      }
    >
      <Problem text={problem.value} />
      <OneOf
        label={r("report_why")}
        value={reason.value}
        options={REASONS.map((value) => ({ value, text: r(value) }))}
        onChange={into(reason)}
      />
      <p class="soft">{r("report_hint")}</p>
    </Sheet>
  );
};

const ReplySheet = ({ review, onClose }: ReviewSheet) => {
  const text = useText();
  const problem = useSignal<string | undefined>();
  const send = async () => {
    const said = text.value.trim();
    if (!said) {
      problem.value = m("text_missing");
      return;
    }
    try {
      const path = { ...here(), rating_id: review.rating_id };
      const body = { text: said };
      await call("POST /v1/restaurant/{id}/reviews/{rating_id}/reply", { path, body });
      onClose({ reply: said });
    } catch (error) {
      problem.value = explain(error).text;
    }
  };
  return (
    <Sheet
      title={m("reply")}
      onClose={() => onClose()}
      foot={
        <Button kind="main" large wide onPress={send}>
          {m("publish")}
        </Button>
      }
    >
      {review.text && (
        <blockquote>
          <bdi>{review.text}</bdi>
        </blockquote>
      )}
      <Field
        label={m("your_reply")}
        hint={m("reply_hint")}
        lines={4}
        maxLength={2000}
        value={text}
        problem={problem.value}
      />
    </Sheet>
  );
};
