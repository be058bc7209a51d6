/** List of current problems, each with a button for the most useful action. */

import type { ComponentChild } from "preact";
import { call } from "../../core/api/nodes.ts";
import { date, minutes, time } from "../../core/format.ts";
import type { Need } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { PushInvitation } from "../../screens/push/card.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { openingPage } from "../opening/checklist.ts";
import { AnswerDeed, nextOf } from "../order/answer.tsx";
import { DirectDeed } from "../order/carrying.tsx";
import { pageOf, pages } from "../pages.ts";
import { minutesSince } from "../parts/clock.ts";
import { Deed } from "../parts/deed.tsx";
import { Later } from "../parts/later.tsx";
import { openOver } from "../parts/over.ts";
import { said } from "../parts/said.ts";
import { ServerText } from "../parts/server-text.tsx";
import { step } from "../parts/table.tsx";
import { firstWaiting, waiting } from "../queues/page.tsx";
import { may } from "../rights.ts";
import { Steering } from "./disruptions.tsx";
import { isUrgent, load, overview, STUCK } from "./overview.ts";
import { Reopen } from "./reopen.tsx";

/** Address of the page that shows the record with the problem. */
export const placeOf = ({
  kind,
  order_id,
  case_id,
  claim_id,
  advice,
  restaurant_id,
  courier_id,
  account_id,
  date: day,
}: Need): string => {
  if (kind === "failed_notice") return pages.to("queue", { part: "messages" });
  if (kind.startsWith("payment")) return pages.to("queue", { part: "unsettled" });
  if (kind === "last_shift_ends") return pages.to("hours", {}, { next: "12" });
  if (kind === "hours_to_check") return pages.to("worked", {}, { day: day ?? "" });
  if (kind === "locked_out") return pages.to("person", { id: account_id ?? "" });
  if (kind === "setup_incomplete" || kind === "backup_missing") return openingPage();
  if (kind.startsWith("backup_")) return openingPage("backup");
  if (kind === "mail_fails" || kind === "sms_fails") return openingPage("channels");
  if (advice) return pages.to("part", { part: "nodes" });
  if (case_id) return pages.to("queue", { part: "fraud" });
  if (claim_id) return pages.to("queue", { part: "complaints" });
  return pageOf(order_id ?? restaurant_id ?? courier_id ?? "") ?? pages.to("orders");
};

/** Counts what waits for an operator without being a task of its own. */
const undecided = () => {
  const of = overview().value?.counts;
  return waiting(of && { ...of, claims: 0, fraud_cases: 0, failed_notices: 0 });
};

export const Needs = ({ needs, at }: { needs: Need[]; at: number }) => (
  <section class="needs" aria-labelledby="needs">
    <Steering />
    <h2 id="needs">{t("needs_you")}</h2>
    <Reopen />
    <PushInvitation app="desk" />
    {needs.length > 0 && (
      <ul class="rows card" onKeyDown={step}>
        {needs.map((need) => (
          <One
            key={`${need.kind}${need.order_id ?? need.restaurant_id}${need.notice_id}${need.account_id ?? need.courier_id}${need.date}${need.date && need.detail}`}
            need={need}
            at={at}
          />
        ))}
      </ul>
    )}
    {undecided() > 0 ? (
      <Rows>
        <Row
          title={t("decisions_wait", { count: undecided() })}
          href={firstWaiting(overview().value?.counts)}
        />
      </Rows>
    ) : (
      needs.length === 0 && (
        <Empty icon="check" title={t("all_well")}>
          {t("all_well_more")}
        </Empty>
      )
    )}
  </section>
);

const One = ({ need, at }: { need: Need; at: number }) => {
  const { kind, number, detail, since, title, advice } = need;
  const name = need.restaurant_name ?? need.courier_name;
  const passed = minutesSince(since, at);
  const more =
    kind === "last_shift_ends"
      ? detail && time(detail)
      : kind !== "failed_notice" &&
        detail &&
        (say.find(need.date ? "check" : "cause", detail) ?? say("fail", detail));
  return (
    <li class="need">
      <span>
        <a class="title" href={placeOf(need)}>
          {say.find("need", kind) ?? title}
        </a>
        <span class="soft small detail">
          {number && <b class="number">{number}</b>} {name && <bdi>{name}</bdi>}{" "}
          {need.date && date(need.date, "UTC")} {advice ?? (more && <span>({more})</span>)}
        </span>
      </span>
      <Badge kind={isUrgent(need) ? "bad" : "warm"}>
        <time class="number" dateTime={since}>
          {passed < 100 ? minutes(passed) : t("hours", { count: Math.round(passed / 60) })}
        </time>
      </Badge>
      <Act need={need} />
      {advice && (
        <div class="findings soft small">
          <ServerText of={detail?.split("\n") ?? []} isFolded={kind === "backup_fails"} />
        </div>
      )}
    </li>
  );
};

/** Failures after which the customer still wants the food. */
const MISHAPS = ["damaged", "lost", "accident", "vehicle"];

/** Button for the action. Users who may only read get a link to the page instead. */
const Act = ({ need }: { need: Need }) => {
  const { kind, order_id, delivery_id, restaurant_id, notice_id } = need;
  const look = (
    <ButtonLink
      href={placeOf(need)}
      label={`${t("look")}: ${need.number ?? say.find("need", kind) ?? ""}`}
    >
      {t("look")}
    </ButtonLink>
  );
  if (!may("support")) return look;
  const button = (text: string, sheet: ComponentChild) => (
    <Button label={`${text}: ${need.number ?? ""}`} onPress={() => openOver(sheet)}>
      {text}
    </Button>
  );
  const rescue = delivery_id && order_id && (
    <Later page="Rescue" deliveryId={delivery_id} orderId={order_id} />
  );
  if (kind === "courier_missing") return button(t("find_courier"), rescue);
  if (STUCK.includes(kind)) return button(t("rescue"), rescue);
  if (kind === "delivery_failed" && delivery_id) {
    return (
      <>
        {button(
          t("decide"),
          <DirectDeed deliveryId={delivery_id} state="failed" orderId={order_id} />,
        )}
        {MISHAPS.includes(need.detail ?? "") && button(t("rescue"), rescue)}
      </>
    );
  }
  if (kind === "pin_locked" && delivery_id) {
    return button(t("decide"), <DirectDeed deliveryId={delivery_id} state="at_door" />);
  }
  if (kind === "kitchen_silent" && order_id && restaurant_id) {
    const next = nextOf(need.detail === "not_started" ? "accepted" : "placed", "");
    const sheet = <AnswerDeed orderId={order_id} restaurantId={restaurant_id} next={next} />;
    return button(t("answer_short"), sheet);
  }
  if (kind === "backup_history" && may("operator")) {
    const act = t("real_city");
    const keep = () => call("POST /v1/admin/cluster/backup/keep").then(load);
    const deed = <Deed title={act} what={t("real_city_what")} act={act} bad onDo={keep} />;
    return <Button onPress={() => openOver(deed)}>{act}</Button>;
  }
  if (kind === "failed_notice" && notice_id) {
    return <Button onPress={() => sendAgain(notice_id)}>{t("send_again")}</Button>;
  }
  return look;
};

export const sendAgain = async (id: string): Promise<void> => {
  try {
    await call("POST /v1/admin/notices/{id}/retry", { path: { id } });
    toast({ text: t("sent_again"), kind: "good" });
    await load();
  } catch (error) {
    toast({ text: said(error), kind: "bad" });
  }
};
