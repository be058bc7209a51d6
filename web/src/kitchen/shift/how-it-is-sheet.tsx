/**
 * Dialog for times with too many orders: the restaurant can announce longer times or pause. Both
 * end automatically.
 */

import { useSignal } from "@preact/signals";
import { explain } from "../../core/api/problems.ts";
import { minutes, time } from "../../core/format.ts";
import type { Availability } from "../../core/schema.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { now } from "../../core/time/clock.ts";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Problem } from "../board/problem.tsx";
import { into } from "../into.ts";
import { sayHowItIs } from "./house.ts";

const MINUTE_MS = 60_000;
const LONGER = [10, 20, 30] as const;
/** Duration in minutes that can be chosen. An empty value means the rest of the day. */
const BUSY_FOR = ["30", "60", "120", ""] as const;
const PAUSES = [15, 30, 60] as const;

const inMinutes = (count: number) => new Date(now() + count * MINUTE_MS).toISOString();

/** Saves the change and closes the dialog, or shows the error. */
const useSaying = (onClose: () => void) => {
  const problem = useSignal<string | undefined>();
  const say = async (said: Pick<Availability, "mode" | "until" | "extra_minutes">) => {
    try {
      await sayHowItIs(said);
      onClose();
    } catch (error) {
      problem.value = explain(error).text;
    }
  };
  return { problem, say };
};

export const BusySheet = ({ onClose }: { onClose: () => void }) => {
  const { problem, say } = useSaying(onClose);
  const lasts = useSignal<string>("60");
  const until = () => (lasts.value ? inMinutes(Number(lasts.value)) : undefined);
  return (
    <Sheet title={t("busy_title")} onClose={onClose}>
      <p class="soft">{t("busy_hint")}</p>
      <Problem text={problem.value} />
      <OneOf
        chips
        label={t("for_how_long")}
        value={lasts.value}
        options={BUSY_FOR.map((value) => ({
          value,
          text: value ? minutes(Number(value)) : t("rest_of_day"),
        }))}
        onChange={into(lasts)}
      />
      {LONGER.map((more) => (
        <Button
          key={more}
          large
          wide
          onPress={() => say({ mode: "busy", extra_minutes: more, until: until() })}
        >
          {t("longer_by", { longer: minutes(more) })}
        </Button>
      ))}
    </Sheet>
  );
};

export const PauseSheet = ({ onClose }: { onClose: () => void }) => {
  const { problem, say } = useSaying(onClose);
  return (
    <Sheet title={t("pause_title")} onClose={onClose}>
      <p class="soft">{t("pause_hint")}</p>
      <Problem text={problem.value} />
      {PAUSES.map((count) => (
        <Button
          key={count}
          large
          wide
          onPress={() => say({ mode: "paused", until: inMinutes(count) })}
        >
          {t("pause_until", { minutes: minutes(count), time: time(inMinutes(count)) })}
        </Button>
      ))}
      <Button large wide onPress={() => say({ mode: "paused" })}>
        {t("rest_of_day")}
      </Button>
    </Sheet>
  );
};
