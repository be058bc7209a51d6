/**
 * Price of the basket, calculated by the server. It is calculated again after each relevant change,
 * and before it expires. If the price changes without an action of the customer, the page says so.
 */

import { type Signal, useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { CallError, type Refusal } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { account } from "../../core/login/session.ts";
import type { Money, Quote, QuoteRequest } from "../../core/schema.ts";
import { now } from "../../core/time/clock.ts";

const REST_MS = 350;
/** Time before the end of a quote at which the next one is requested. */
const EARLY_MS = 20_000;
/** Time after which a quote is requested again if there was no answer. */
const AGAIN_MS = 5_000;

export type Pricing = {
  /** Newest quote. While `isAsking` is true, it may belong to earlier data. */
  quote: Signal<Quote | undefined>;
  isAsking: Signal<boolean>;
  /** Whether the quote belongs to the current data. Otherwise nothing can be ordered. */
  isCurrent: boolean;
  /** Error with which the server has rejected the quote or the order. */
  refused: Signal<Refusal | undefined>;
  /** Error if no node has answered. */
  lost: Signal<unknown>;
  /** Previous price, if it has changed without an action of the customer. */
  was: Signal<Money | undefined>;
  /** Requests a new quote. The error message of a rejected order stays visible. */
  refresh: () => Promise<void>;
};

/**
 * Returns the error of the API if the server has rejected a request. `undefined` for other errors.
 */
export const refusalOf = (error: unknown): Refusal | undefined =>
  error instanceof CallError && error.failure.kind === "refused"
    ? error.failure.problem
    : undefined;

/**
 * Loads the price for a component. `wanted` is `undefined` while data is missing, such as the
 * address.
 */
export const usePricing = (wanted: QuoteRequest | undefined): Pricing => {
  const quote = useSignal<Quote | undefined>();
  const isAsking = useSignal(false);
  const refused = useSignal<Refusal | undefined>();
  const lost = useSignal<unknown>();
  const was = useSignal<Money | undefined>();
  const priced = useSignal("");
  const asked = useRef({ text: "", turn: 0 });
  const text = account.value && wanted ? JSON.stringify(wanted) : "";

  const ask = async (isNew: boolean) => {
    if (!text) return;
    const turn = ++asked.current.turn;
    const isLast = () => turn === asked.current.turn;
    isAsking.value = true;
    try {
      const body = JSON.parse(text) as QuoteRequest;
      const next = await call("POST /v1/quotes", { body });
      if (!isLast()) return;
      lost.value = undefined;
      const before = quote.value?.receipt.total;
      const isOther = before && before.amount !== next.receipt.total.amount;
      if (isNew) was.value = undefined;
      else if (isOther) was.value = before;
      quote.value = next;
      priced.value = text;
      if (isNew || refused.value?.code === "no_courier") refused.value = undefined;
    } catch (error) {
      if (!isLast()) return;
      quote.value = undefined;
      const problem = refusalOf(error);
      refused.value = problem ?? refused.value;
      lost.value = problem ? undefined : error;
    } finally {
      if (isLast()) isAsking.value = false;
    }
  };

  useEffect(() => {
    if (!text) {
      quote.value = undefined;
      return;
    }
    isAsking.value = true;
    // Several changes in a row cause one request. The first one is sent at once.
    const timer = setTimeout(() => ask(true), asked.current.text ? REST_MS : 0);
    asked.current.text = text;
    return () => clearTimeout(timer);
  }, [text]);

  const isLost = lost.value !== undefined && !quote.value;
  useEffect(() => {
    if (!isLost) return;
    const timer = setInterval(() => ask(true), AGAIN_MS);
    return () => clearInterval(timer);
  }, [isLost, text]);

  const ends = quote.value?.expires_at;
  useEffect(() => {
    if (!ends) return;
    const left = Date.parse(ends) - now() - EARLY_MS;
    const timer = setTimeout(() => ask(false), Math.max(left, 1_000));
    return () => clearTimeout(timer);
  }, [ends, text]);

  const isCurrent = text !== "" && priced.value === text;
  return { quote, isAsking, isCurrent, refused, lost, was, refresh: () => ask(false) };
};
