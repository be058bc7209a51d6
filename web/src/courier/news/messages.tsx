/** List of the news about the courier's work, the newest first. */

import { answer } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { ago, money, time } from "../../core/format.ts";
import { t } from "../../core/texts/courier/index.ts";
import { meeting } from "../../core/texts/courier-meeting/index.ts";
import { SupportContact } from "../../screens/company.tsx";
import { TalkButton } from "../../screens/orders/messages.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Icon, type IconName } from "../../ui/icon.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import type { Item, NewsKind } from "./news.ts";

const SIGNS: Record<NewsKind, IconName> = {
  answer: "note",
  approved: "check",
  changed: "edit",
  cash: "alert",
  banned: "alert",
  unbanned: "check",
  measured: "chart",
  disposed: "bag",
  lost: "bag",
  hand_over: "people",
  handed_over: "check",
  not_needed: "bag",
  resumed: "home",
  unassigned: "close",
  withdrawn: "close",
  joined: "add",
  swapped: "turn",
  tipped: "heart",
  delayed: "clock",
  ready: "bag",
  paid_out: "card",
};

/** Text of a news item, for this list and for the notification when it happens. */
export const newsText = ({ kind, number = "", other = "", amount, until }: Item): string => {
  switch (kind) {
    case "tipped":
    case "cash":
      return t(`news_${kind}`, { number, amount: amount ? money(amount) : "" });
    case "paid_out":
      if (!amount || amount.amount <= 0) return t("news_settled");
      return t("news_paid_out", { amount: money(amount) });
    case "delayed":
      return t("news_delayed", { number, time: until ? time(until) : "" });
    case "joined":
    case "swapped":
      return t(`news_${kind}`, { number, other });
    case "hand_over":
    case "handed_over":
    case "not_needed":
      return meeting(`news_${kind}`, { number });
    case "approved":
    case "banned":
    case "unbanned":
    case "measured":
      return t(`news_${kind}`);
    default:
      return t(`news_${kind}`, { number });
  }
};

/** Opens the messages of a delivery that has ended before support answered. */
const Answer = ({ id }: { id: string }) => {
  const read = () => answer("GET /v1/order/{order_id}", { path: { order_id: id } });
  const order = useContent(`answered/${id}`, read);
  const of = order.value?.conversation;
  return <TalkButton round orderId={id} of={of} own="courier" onSent={() => order.refresh(read)} />;
};

export const Messages = ({ items }: { items: Item[] }) =>
  items.length === 0 ? (
    <Empty icon="bell" title={t("no_messages")}>
      {t("no_messages_detail")}
    </Empty>
  ) : (
    <Rows>
      {items.map((item) => (
        <Row
          key={item.id}
          picture={<Icon name={SIGNS[item.kind]} />}
          title={newsText(item)}
          detail={[ago(item.at), item.kind === "banned" && <SupportContact key="support" />]}
          end={item.kind === "answer" && item.order_id && <Answer id={item.order_id} />}
        />
      ))}
    </Rows>
  );
