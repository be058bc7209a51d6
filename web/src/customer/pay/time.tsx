/**
 * Selection of the delivery time: as soon as possible, or one of the free time slots of 15 minutes.
 */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { day, span, time } from "../../core/format.ts";
import type { Quote } from "../../core/schema.ts";
import { t as checkoutText } from "../../core/texts/checkout/index.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Times } from "../find/times.tsx";
import { lacksCourier } from "../order/arrival.ts";
import { restaurantOf } from "../restaurant.ts";
import { useSlots } from "../slots.ts";
import { missedTime, wish, wishFor } from "../wish.ts";
import type { Answer } from "./answers.ts";
import { Part } from "./part.tsx";

const OFFERED = 3;

const isSameTime = (a: string, b = "") => Date.parse(a) === Date.parse(b);

type TimePart = {
  id: string;
  quote: Quote | undefined;
  answer: Answer | undefined;
  problem: string | undefined;
};

export const TimePart = ({ id, quote, answer, problem }: TimePart) => {
  const isOurs = answer?.about === "time";
  const isChoosing = useSignal(false);
  const at = wish().at ?? missedTime();
  const slots = useSlots(id, isOurs || isChoosing.value || at !== undefined);
  // The time was chosen before the restaurant, so it may not be free there.
  const isFree = !missedTime() && (slots?.some((one) => isSameTime(one, at)) ?? true);
  const gone =
    at && !isFree ? checkoutText("time_gone", { day: day(at), time: time(at) }) : undefined;
  const next = slots?.find((one) => at && one >= at) ?? slots?.[0];
  const offered = offeredTimes(answer, slots);
  const first = slots?.[0];
  useEffect(() => {
    // The customer may have chosen a time since this effect was scheduled.
    if (isChoosing.value && !(at ?? wish().at) && first) wishFor({ at: first });
  }, [isChoosing.value, at, first]);
  const choose = (from: string | undefined) => {
    wishFor({ at: from });
    isChoosing.value = false;
  };
  const window =
    quote && !gone && !lacksCourier(quote)
      ? span(quote.promised.from, quote.promised.to)
      : undefined;
  const canBeSoon = restaurantOf(id).value?.[wish().fulfilment].open !== false;
  return (
    <Part
      title={t("when")}
      row={{
        icon: "clock",
        value: at ? `${day(at)}, ${window ?? time(at)}` : (window ?? t("as_soon_as_possible")),
      }}
      problem={gone ?? (isOurs ? problem : undefined)}
      answers={
        <>
          {(isOurs ? offered : next ? [next] : []).map((from) => (
            <Button key={from} onPress={() => choose(from)}>
              {t("at_time", { day: day(from), time: time(from) })}
            </Button>
          ))}
          {at && canBeSoon && (
            <Button onPress={() => choose(undefined)}>{t("as_soon_as_possible")}</Button>
          )}
        </>
      }
    >
      {quote && window && (
        <p class="promised number">
          {at && <span class="soft">{day(quote.promised.from)} </span>}
          {window}
        </p>
      )}
      <OneOf
        chips
        bare
        label={t("when")}
        value={at || isChoosing.value ? "later" : "soon"}
        options={[
          { value: "soon", text: t("as_soon_as_possible") },
          { value: "later", text: t("later") },
        ]}
        onChange={(value) => {
          isChoosing.value = value === "later";
          if (value === "soon") wishFor({ at: undefined });
        }}
      />
      {(at || isChoosing.value) && slots && slots.length > 0 && (
        <Times
          possible={slots}
          value={slots.find((one) => isSameTime(one, at))}
          onChange={(from) => wishFor({ at: from })}
        />
      )}
      {(at || isChoosing.value) && slots?.length === 0 && <p class="soft">{t("no_slots")}</p>}
    </Part>
  );
};

/** First free times after the chosen one was rejected. */
const offeredTimes = (answer: Answer | undefined, slots: string[] | undefined): string[] => {
  if (answer?.about !== "time") return [];
  if (answer.slots.length > 0) return answer.slots.slice(0, OFFERED);
  const from = answer.from ?? "";
  return (slots ?? []).filter((one) => one >= from).slice(0, OFFERED);
};
