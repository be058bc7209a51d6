/** Reviews of the fake restaurant as its staff and operators see them. */

import type { ModeratedReview } from "../../../src/core/schema.ts";
import { madeReviews } from "./business.ts";

/** The second review is reported, and the replies are hidden. */
export const moderatedReviews = (): ModeratedReview[] =>
  madeReviews().map((review, place) => ({
    ...review,
    restaurant_id: "res_1",
    restaurant_name: "Ramen del Puerto",
    report: place === 1 ? { reason: "untrue", at: review.rated_at, decided: false } : undefined,
    text_hidden: false,
    reply_hidden: Boolean(review.reply),
  }));
