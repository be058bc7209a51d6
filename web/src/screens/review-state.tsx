/** Badges for the report about a review and its outcome, for restaurants and operators. */

import type { ModeratedReview } from "../core/schema.ts";
import { r } from "../core/texts/reviews/index.ts";
import { Badge } from "../ui/badge.tsx";

export const ReviewState = ({ review }: { review: ModeratedReview }) => {
  const { report, text_hidden: isHidden, reply_hidden: isReplyHidden } = review;
  if (!(report || isHidden || isReplyHidden)) return null;
  return (
    <p class="side wrap">
      {report && !isHidden && (
        <Badge kind={report.decided ? "plain" : "warm"}>
          {r(report.decided ? "kept" : "reported")}
        </Badge>
      )}
      {isHidden && <Badge kind="bad">{r("text_hidden")}</Badge>}
      {isReplyHidden && <Badge kind="bad">{r("reply_hidden")}</Badge>}
      {report && <span class="soft small">{r.find(report.reason)}</span>}
    </p>
  );
};
