/** Tries the parts of a device that work depends on. Each trial must be started directly by a tap. */

import { CallError } from "../../core/api/call-error.ts";
import { pauseFor } from "../../core/api/nodes.ts";
import { atMost } from "../../core/api/patience.ts";
import { explain } from "../../core/api/problems.ts";
import { ringOnce } from "../../core/device/alarm.ts";
import { canStayAwake } from "../../core/device/awake.ts";
import type { Bell } from "../../core/device/bells.ts";
import { large, small } from "../../core/device/device.ts";
import { deviceKind, isAppleApp } from "../../core/device/kind.ts";
import { inMiles } from "../../core/format.ts";
import { t } from "../../core/texts/device-check/index.ts";
import { t as pushText } from "../../core/texts/push/index.ts";
import { pushState, sendPushTest, turnPushOn } from "../push/device.ts";
import { obstacleOf, thisBrowser } from "../push/support.ts";

export type Part = "sound" | "push" | "location" | "screen" | "storage" | "print";
export type Outcome = {
  state: "open" | "works" | "partly" | "fails";
  /** Finding, advice or question. */
  text?: string;
  /** Error of the browser or the push service, in English. */
  reason?: string | null;
  /** Outcomes after the user's answer, where only a person can tell. */
  answers?: Record<"yes" | "no", () => Outcome>;
};
/** `signal` ends when the trial has a result, is repeated, or its page is left. */
export type Trial = {
  part: Part;
  within_ms: number;
  run: (signal: AbortSignal) => Promise<Outcome>;
};

/** Accuracy in metres from which the city discards a tracker's positions. */
const EXACT_M = 100;
const LOCATION_MS = 12_000;
const NAME = "device-check";

/** Says what to change on this kind of device. */
const adviceOn = (part: Part) =>
  t(part === "storage" ? "storage_broken" : `${part}_${deviceKind()}`);
const fails = (text: string, reason?: string | null): Outcome => ({ state: "fails", text, reason });
const asks = (part: Part, text: string, yes = (): Outcome => ({ state: "works" })): Outcome => ({
  state: "open",
  text,
  answers: { yes, no: () => fails(adviceOn(part)) },
});

/** Runs a trial. It ends within its time and never throws, whatever the browser does. */
export const outcomeOf = async ({ part, within_ms, run }: Trial, signal: AbortSignal) => {
  const tried = run(signal).catch((error: unknown) =>
    error instanceof CallError ? fails(explain(error).text) : fails(adviceOn(part), String(error)),
  );
  return (await atMost(within_ms, tried)) ?? fails(`${t("late")} ${adviceOn(part)}`);
};

export const soundTrial = (bell: Bell): Trial => ({
  part: "sound",
  within_ms: 3_000,
  run: async () =>
    (await ringOnce(bell)) ? asks("sound", t("sound_question")) : fails(adviceOn("sound")),
});

const notifyLocally = async (): Promise<Outcome> => {
  if ((await Notification.requestPermission()) !== "granted") return fails(adviceOn("push"));
  await (await navigator.serviceWorker.ready).showNotification(t("title"));
  return asks("push", t("local_question"), () => ({ state: "partly", text: t("local_seen") }));
};

export const pushTrial: Trial = {
  part: "push",
  within_ms: 20_000,
  run: async () => {
    const obstacle = obstacleOf(thisBrowser());
    if (obstacle) return fails(pushText(`${obstacle}_about`));
    if (pushState() === "unavailable") return notifyLocally();
    try {
      await turnPushOn();
    } catch (error) {
      if (error instanceof CallError) throw error;
      return fails(pushText("failed"), String(error));
    }
    if (pushState() !== "on") return fails(adviceOn("push"));
    const { sent, reason } = await sendPushTest();
    if (!sent) return fails(pushText("test_failed"), reason);
    return asks("push", t("push_question"), () => ({ state: "works", text: t("push_seen") }));
  },
};

/** Waits for an exact position, because a phone's first one often comes from the mobile network. */
const locate = async (): Promise<Outcome> => {
  if (!isSecureContext) return fails(t("needs_https"));
  const [began, advice] = [performance.now(), adviceOn("location")];
  const outdoors = deviceKind() === "desktop" ? advice : `${advice} ${t("location_outside")}`;
  let [outcome, watch] = [fails(outdoors), 0];
  const settled = new Promise<void>((resolve) => {
    const found = ({ coords: { accuracy } }: GeolocationPosition) => {
      const seconds = Math.ceil((performance.now() - began) / 1_000);
      const text = t("location_found", {
        metres: Math.ceil(accuracy / (inMiles() ? 0.3048 : 1)),
        seconds,
      });
      outcome = fails(`${text} ${outdoors}`);
      if (accuracy > EXACT_M) return;
      outcome = { state: "works", text: `${text} ${t("location_tracker")}` };
      resolve();
    };
    const missed = ({ code, message, PERMISSION_DENIED }: GeolocationPositionError) => {
      if (code !== PERMISSION_DENIED) return;
      outcome = fails(advice, message);
      resolve();
    };
    watch = navigator.geolocation.watchPosition(found, missed, { enableHighAccuracy: true });
  });
  await atMost(LOCATION_MS, settled);
  navigator.geolocation.clearWatch(watch);
  return outcome;
};

export const locationTrial: Trial = {
  part: "location",
  within_ms: LOCATION_MS + 1_000,
  run: locate,
};

export const screenTrial: Trial = {
  part: "screen",
  within_ms: 4_000,
  run: async (signal) => {
    if (!canStayAwake()) return fails(isSecureContext ? adviceOn("screen") : t("needs_https"));
    const lock = await navigator.wakeLock.request("screen");
    if (signal.aborted) await lock.release();
    signal.addEventListener("abort", () => void lock.release());
    // A device that saves power may take the lock back at once.
    await pauseFor(1_000);
    if (lock.released) return fails(adviceOn("screen"));
    // Some devices give a lock that does nothing.
    return asks("screen", t("screen_question"), () => ({ state: "works", text: t("screen_held") }));
  },
};

export const storageTrial: Trial = {
  part: "storage",
  within_ms: 8_000,
  run: async () => {
    const written = String(Math.random());
    small.write(NAME, written);
    // A value that the storage refuses is still read back, from memory.
    const text = small.isStored(NAME) && small.read(NAME);
    small.forget(NAME);
    await large.write("content", NAME, new Blob([written]));
    const file = await (await large.read<Blob>("content", NAME))?.text();
    await large.forget("content", NAME);
    if (text !== written || file !== written) return fails(adviceOn("storage"));
    // Firefox asks the user, who may not answer.
    const asked = (navigator as Partial<Navigator>).storage?.persist?.();
    if (asked && (await atMost(4_000, asked))) return { state: "works", text: t("storage_kept") };
    const install =
      deviceKind() === "apple" ? pushText("needs_install_about") : t("storage_install");
    const isInstalled = isAppleApp() || matchMedia("(display-mode: standalone)").matches;
    const advice = isInstalled ? t("storage_room") : install;
    return { state: "partly", text: `${t("storage_loose")} ${advice}` };
  },
};

/** No browser reports whether paper came out, and its dialog may stay open for any time. */
export const printTrial = (print: (onPrinted: () => void) => Promise<unknown>): Trial => ({
  part: "print",
  within_ms: 3_000,
  run: async () => {
    let ifSeen: Outcome = { state: "partly", text: t("print_unreported") };
    const onPrinted = () => {
      ifSeen = { state: "works", text: t("print_dialog") };
    };
    await Promise.race([print(onPrinted), pauseFor(1_000)]);
    return asks("print", t("print_question"), () => ifSeen);
  },
});
