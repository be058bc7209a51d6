/** Parts that the forms and pages of a restaurant's own business share. */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { explain } from "../../core/api/problems.ts";
import { drawKey } from "../../core/api/requests.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { copyFrom } from "../../ui/copy.ts";
import { Button } from "../../ui/forms/button.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import "./shops.css";
import type { Order } from "../../core/schema.ts";

const REST_MS = 300;

/** Explains an error in one text, with the rules of the fields that it names. */
export const refusalText = (error: unknown): string => {
  for (const code of ["credit_limit", "standing_delivery_unknown", "tariff_missing"] as const)
    if (isRefused(error, code)) return shop(code);
  const { text, fields } = explain(error);
  return [...new Set([text, ...Object.values(fields)])].join(" ");
};

export const RefusalNote = ({ text }: { text: string | undefined }) =>
  text ? (
    <p class="problem" role="alert">
      {text}
    </p>
  ) : null;

/** Sends a form. Its key stays until it succeeds, so a lost answer makes no second order. */
export const useSending = () => {
  const problem = useSignal<string | undefined>();
  const key = useRef(drawKey());
  const send = async (act: (key: string) => Promise<unknown>) => {
    problem.value = undefined;
    try {
      await act(key.current);
      key.current = drawKey();
    } catch (error) {
      problem.value = refusalText(error);
    }
  };
  return { problem: problem.value, send };
};

/** Keeps the fields of a form, and returns a function that changes some of them. */
export const useFields = <T extends object>(first: T): [T, (change: Partial<T>) => void] => {
  const all = useSignal(first);
  return [
    all.value,
    (change) => {
      all.value = { ...all.value, ...change };
    },
  ];
};

/** Asks again whenever the question rests, and never returns the answer to an earlier one. */
export const useAnswer = <Q, A>(question: Q | undefined, ask: (question: Q) => Promise<A>) => {
  const round = useSignal(0);
  const text = JSON.stringify([question, round.value]);
  const last = useSignal<{ text?: string; value?: A; problem?: string }>({});
  useEffect(() => {
    let isWanted = true;
    const timer = setTimeout(async () => {
      if (question === undefined) return;
      const found = await ask(question).then(
        (value) => ({ value }),
        (error) => ({ problem: refusalText(error) }),
      );
      if (isWanted) last.value = { text, ...found };
    }, REST_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [text]);
  return { ...(last.value.text === text ? last.value : {}), again: () => void round.value++ };
};

export const LinkLine = ({ label, text }: { label: string; text: string }) => {
  const shown = useRef<HTMLElement>(null);
  const copy = async () =>
    (await copyFrom(shown.current)) && toast({ text: shop("copied"), kind: "good" });
  return (
    <div class="shop-link">
      <p class="strong">{label}</p>
      <div class="side wrap">
        <code ref={shown} dir="ltr">
          {text}
        </code>
        <Button onPress={copy}>{shop("copy")}</Button>
      </div>
    </div>
  );
};

const ALIKE: Record<string, string> = {
  preparing: "accepted",
  at_store: "assigned",
  returning: "failed",
  no_show: "failed",
  rejected: "cancelled",
  expired: "cancelled",
};

/** Names the state of an order for people outside the kitchen. */
export const stateText = ({
  state,
  delivery_state: ride,
}: Pick<Order, "state" | "delivery_state">) =>
  shop.find(`is_${ALIKE[ride ?? ""] ?? ride}`) ?? shop.find(`is_${ALIKE[state] ?? state}`) ?? state;
