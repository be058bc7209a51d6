/** Setting for push messages on this device, and the invitation to switch them on. */

import { useSignal } from "@preact/signals";
import { CallError } from "../../core/api/call-error.ts";
import { explain } from "../../core/api/problems.ts";
import { small } from "../../core/device/device.ts";
import { account } from "../../core/login/session.ts";
import { t } from "../../core/texts/push/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import {
  isPushSettled,
  type PushingApp,
  type PushState,
  pushState,
  sendPushTest,
  turnPushOff,
  turnPushOn,
} from "./device.ts";
import "./card.css";

const DISMISSED = "push-dismissed";
/** Time after "Not now" until the invitation is shown again. */
const DISMISSED_MS = 30 * 86_400_000;

/** Result of the last action. `reason` is the push service's own, in English. */
type Outcome = { text: string; isBad?: boolean; reason?: string | null };

const textOf = (error: unknown) => (error instanceof CallError ? explain(error).text : t("failed"));

export const PushCard = ({
  state = pushState(),
  first,
}: {
  state?: PushState;
  first?: Outcome;
}) => {
  const outcome = useSignal(first);
  const run = (act: () => Promise<unknown>) => async () => {
    outcome.value = undefined;
    await act().catch((error: unknown) => {
      outcome.value = { text: textOf(error), isBad: true };
    });
  };
  const test = async () => {
    const { sent, reason } = await sendPushTest();
    outcome.value = { text: t(sent ? "test_sent" : "test_failed"), isBad: !sent, reason };
  };
  const { text, isBad, reason } = outcome.value ?? {};
  return (
    <section class="card stack push-card">
      <div class="side wrap">
        <h2 class="grow">{t("title")}</h2>
        {state === "on" ? (
          <Badge kind="good" icon="check">
            {t("on")}
          </Badge>
        ) : (
          <Badge kind={state === "blocked" ? "warm" : "plain"}>
            {t(state === "blocked" ? "blocked" : "off")}
          </Badge>
        )}
      </div>
      <p class="soft">{t(`${state}_about`)}</p>
      {state === "off" && (
        <Button icon="bell" onPress={run(turnPushOn)}>
          {t("turn_on")}
        </Button>
      )}
      {state === "on" && (
        <div class="side wrap">
          <Button icon="bell" onPress={run(test)}>
            {t("test")}
          </Button>
          <Button kind="quiet" onPress={run(turnPushOff)}>
            {t("turn_off")}
          </Button>
        </div>
      )}
      {text && (
        <div role={isBad ? "alert" : "status"}>
          <p class={isBad ? "problem" : undefined}>{text}</p>
          {reason && (
            <p class="soft small" lang="en" dir="ltr">
              {reason}
            </p>
          )}
        </div>
      )}
    </section>
  );
};

const turnOn = async () => {
  try {
    await turnPushOn();
    const state = pushState();
    if (state === "on") toast({ text: t("on_about"), kind: "good" });
    if (state === "blocked") toast({ text: t("blocked_about"), kind: "bad" });
  } catch (error) {
    toast({ text: textOf(error), kind: "bad" });
  }
};

type Invitation = { app: PushingApp; state: PushState; onDismiss: () => void };

export const Invitation = ({ app, state, onDismiss }: Invitation) => (
  <div class="push-invitation stack">
    <div class="side">
      <p class="grow strong">{t(`why_${app}`)}</p>
      <Button kind="quiet" icon="close" label={t("not_now")} onPress={onDismiss} />
    </div>
    {state === "off" ? (
      <Button icon="bell" onPress={turnOn}>
        {t("turn_on")}
      </Button>
    ) : (
      <p>{t("needs_install_about")}</p>
    )}
  </div>
);

/** Invites the user to switch push on, if they can and have not decided yet. */
export const PushInvitation = ({ app }: { app: PushingApp }) => {
  const dismissed = useSignal(small.read<number>(DISMISSED) ?? 0);
  const state = pushState();
  const isOpen = (state === "off" || state === "needs_install") && !isPushSettled();
  if (!(isOpen && account.value) || Date.now() - dismissed.value < DISMISSED_MS) return null;
  const dismiss = () => {
    dismissed.value = Date.now();
    small.write(DISMISSED, dismissed.value);
  };
  return <Invitation app={app} state={state} onDismiss={dismiss} />;
};
