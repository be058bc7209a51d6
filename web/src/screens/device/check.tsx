/** "Check this device": tries each part, says what to change, and gives the result as a text. */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { deviceKind, isAppleApp } from "../../core/device/kind.ts";
import { date, time } from "../../core/format.ts";
import { t } from "../../core/texts/device-check/index.ts";
import { now } from "../../core/time/clock.ts";
import { Badge } from "../../ui/badge.tsx";
import { copyFrom } from "../../ui/copy.ts";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { type Outcome, outcomeOf, type Part, type Trial } from "./trials.ts";
import "./check.css";

type Outcomes = Partial<Record<Part, Outcome>>;

const LOOKS = {
  untried: {},
  open: {},
  works: { kind: "good", icon: "check" },
  partly: { kind: "warm", icon: "alert" },
  fails: { kind: "bad", icon: "close" },
} as const;

export const DeviceCheckLink = ({ href }: { href: string }) => (
  <ButtonLink kind="quiet" icon="shield" href={href}>
    {t("title")}
  </ButtonLink>
);

type Card = { trial: Trial; outcome?: Outcome; onOutcome: (outcome: Outcome) => void };

const Card = ({ trial, outcome, onOutcome }: Card) => {
  const { state = "untried", text, reason, answers } = outcome ?? {};
  const name = t(trial.part);
  const card = useRef<HTMLElement>(null);
  const running = useRef<AbortController>(null);
  const end = () => running.current?.abort();
  useEffect(() => end, []);
  const show = (found: Outcome) => {
    if (!found.answers) end();
    onOutcome(found);
  };
  const run = async () => {
    show({ state: "open" });
    running.current = new AbortController();
    show(await outcomeOf(trial, running.current.signal));
  };
  const answer = (given: Outcome) => {
    // The pressed button disappears.
    card.current?.querySelector("button")?.focus();
    show(given);
  };
  return (
    <section ref={card} class="card stack" aria-label={name}>
      <div class="side wrap">
        <h2 class="grow">{name}</h2>
        <Button label={`${t("try")}: ${name}`} onPress={run}>
          {t("try")}
        </Button>
      </div>
      <div class="finding stack" role="status">
        <Badge {...LOOKS[state]}>{t(state)}</Badge>
        {text && <p class={answers && "strong"}>{text}</p>}
        {reason && (
          <p class="soft small" lang="en" dir="ltr">
            {reason}
          </p>
        )}
      </div>
      {answers && (
        <div class="answers side wrap">
          <Button onPress={() => answer(answers.yes())}>{t("yes")}</Button>
          <Button onPress={() => answer(answers.no())}>{t("no")}</Button>
        </div>
      )}
    </section>
  );
};

const reportOf = (trials: Trial[], outcomes: Outcomes): string => {
  const lines = trials.map(({ part }) => {
    const { state = "untried", text, reason } = outcomes[part] ?? {};
    return [`${t(part)}: ${t(state)}.`, text, reason].filter(Boolean).join(" ");
  });
  const device = `${deviceKind()}${isAppleApp() ? " (Home Screen)" : ""}: ${navigator.userAgent}`;
  return [...lines, `${date(now())}, ${time(now())}, ${location.host}`, device].join("\n");
};

export const DeviceCheck = ({ trials, first = {} }: { trials: Trial[]; first?: Outcomes }) => {
  const outcomes = useSignal(first);
  const report = useRef<HTMLParagraphElement>(null);
  const copy = async () =>
    toast({ text: t((await copyFrom(report.current)) ? "copied" : "not_copied") });
  return (
    <div class="device-check stack">
      <p class="soft">{t("about")}</p>
      {trials.map((trial) => (
        <Card
          key={trial.part}
          trial={trial}
          outcome={outcomes.value[trial.part]}
          onOutcome={(outcome) => {
            outcomes.value = { ...outcomes.value, [trial.part]: outcome };
          }}
        />
      ))}
      <section class="card stack">
        <h2>{t("report")}</h2>
        <p ref={report} class="findings soft small">
          {reportOf(trials, outcomes.value)}
        </p>
        <Button icon="note" onPress={copy}>
          {t("copy")}
        </Button>
      </section>
    </div>
  );
};
