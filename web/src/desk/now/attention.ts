/** Announces new urgent tasks on every page, also in a tab in the background. */

import { useEffect, useRef } from "preact/hooks";
import { keepSound, ringOnce } from "../../core/device/alarm.ts";
import { t } from "../../core/texts/desk/index.ts";
import { toast } from "../../ui/layout/toast.tsx";
import { pages } from "../pages.ts";
import { isUrgent, load, overview } from "./overview.ts";

/** Time between two loads. Silence and delays cause no event. */
const LOOK_MS = 10_000;

const beep = () => {
  // Browsers allow sound and vibration only after the user has touched the page.
  if (!navigator.userActivation?.hasBeenActive) return;
  navigator.vibrate?.(300);
  void ringOnce("hurry");
};

export const useAttention = (isAtWork: boolean) => {
  useEffect(() => {
    if (!isAtWork) return;
    const timer = setInterval(load, LOOK_MS);
    const end = new AbortController();
    keepSound({ rests: true, signal: end.signal });
    return () => {
      clearInterval(timer);
      end.abort();
    };
  }, [isAtWork]);
  const needs = isAtWork ? overview().value?.needs : undefined;
  // A late order that is on its way needs nobody at once.
  const tasks = needs?.filter((need) => isUrgent(need) && need.kind !== "order_late");
  const before = useRef(tasks);
  useEffect(() => {
    const fresh = tasks?.find(({ kind, order_id }) =>
      before.current?.every((old) => old.kind !== kind || old.order_id !== order_id),
    );
    before.current = tasks;
    const count = tasks?.length ? `(${tasks.length}) ` : "";
    document.title = document.title.replace(/^(\(\d+\) )?/, count);
    if (!fresh) return;
    const action = { text: t("look"), onPress: () => pages.go(pages.to("now")) };
    const text = `${t("needs_you")}: ${fresh.number}`;
    toast({ text, kind: "bad", action: pages.now.value.name === "now" ? undefined : action });
    beep();
  });
};
