/** Selection of the way to pay: a saved card, a new one, or cash. */

import { type ReadonlySignal, type Signal, useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { answer } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import { language } from "../../core/language.ts";
import { account } from "../../core/login/session.ts";
import type {
  PayerDetails,
  PaymentMethodRequest,
  SavedPaymentMethod,
  SavedPaymentMethods,
} from "../../core/schema.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { t as paying } from "../../core/texts/paying/index.ts";
import { city, loadCity } from "../../screens/city.ts";
import { OneOf, type Option } from "../../ui/forms/choice.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { Icon } from "../../ui/icon.tsx";
import { lastOrder } from "../order/orders.ts";
import {
  type Means,
  type MeansChoice,
  paymentOf,
  TEST_CARDS,
  type TestCard,
  testCardsOf,
} from "./cards.ts";
import type { Entry } from "./entries.ts";
import { hasOwnOrders } from "./entries.ts";
import { localMethods, localPayment, PayerFields } from "./local.tsx";
import { type CardElement, readCard, showCardForm } from "./stripe.ts";

/** Current selection of the way to pay. */
export type Wallet = {
  choice: Entry<MeansChoice | undefined>;
  keep: Entry<boolean>;
  form: { current: CardElement | null };
  problem: Signal<string | undefined>;
  /** Details that were typed for a local method. */
  payer: Signal<PayerDetails>;
  /** Card that the device's wallet has just given. It goes before the choice. */
  device: { current: PaymentMethodRequest | undefined };
  /** Whether the customer can pay in cash. */
  cash: boolean;
  /**
   * Whether the request must contain the id of the card, as for a tip. For orders the server finds
   * the saved card itself.
   */
  named: boolean;
  /** Returns the way to pay. `undefined` if something is missing. `problem` then explains it. */
  ready: () => Promise<Means | undefined>;
};

export const cards = () => contentOf<SavedPaymentMethods>("cards");
export const loadCards = () => cards().refresh(() => answer("GET /v1/me/payment-methods"));

/** Name of a card for the customer: "Visa ·· 4242" */
export const cardName = ({
  brand,
  last_four: four,
  method,
}: Partial<SavedPaymentMethod>): string => {
  const name = brand ? brand.slice(0, 1).toUpperCase() + brand.slice(1) : t(method ?? "card");
  return four ? `${name} ·· ${four}` : name;
};

export const takesCards = (): boolean => city().value?.payment.gateway !== "none";

const usable = ({ named }: Wallet) =>
  (cards().value?.payment_methods ?? []).filter(
    (card) => takesCards() && (!named || paymentOf({ kind: "saved", card }) !== undefined),
  );

/**
 * The selected way to pay, or else the default one: cash or a local method as for the last order,
 * a saved card, a new card, or cash in a city without cards.
 */
export const choiceOf = (wallet: Wallet): MeansChoice => {
  const saved = usable(wallet);
  const own = saved.find((card) => card.default) ?? saved[0];
  if (wallet.choice.value) return wallet.choice.value;
  if (!takesCards()) return "cash";
  const last = wallet.cash && !wallet.named ? lastOrder() : undefined;
  if (last?.payment_state === "cash_collected" && !city().value?.payment.no_cash) return "cash";
  const local = localMethods().find(({ name }) => name === last?.payments?.at(-1)?.method_name);
  if (local) return `local:${local.type}`;
  if (own) return `saved:${own.payment_method_id}`;
  return city().value?.payment.gateway === "stripe" ? "card" : "test:accepted";
};

const readMeans = async (wallet: Wallet): Promise<Means | undefined> => {
  const choice = choiceOf(wallet);
  wallet.problem.value = undefined;
  if (wallet.device.current) return { kind: "new", card: wallet.device.current, keep: false };
  if (choice === "cash") return { kind: "cash" };
  const local = chosenLocal(wallet);
  if (local) {
    const payment = localPayment(local, wallet.payer.value);
    if (typeof payment !== "string") return { kind: "local", payment };
    wallet.problem.value = payment;
    return undefined;
  }
  const keep = wallet.keep.value;
  if (choice === "card") {
    const form = wallet.form.current;
    const key = city().value?.payment.public_key ?? "";
    const card = form ? await readCard(key, form) : t("card_form_missing");
    if (typeof card !== "string") return { kind: "new", card, keep };
    wallet.problem.value = card || t("card_form_missing");
    return undefined;
  }
  const [kind, name = ""] = choice.split(":");
  if (kind === "test") return { kind: "new", card: TEST_CARDS[name as TestCard], keep };
  if (!cards().value) await loadCards();
  const card = usable(wallet).find((one) => one.payment_method_id === name);
  return card && { kind: "saved", card };
};

/** Keeps the selection in the component, unless `choice` and `keep` are given. */
export const useWallet = (
  how: Partial<Pick<Wallet, "cash" | "named" | "choice" | "keep">> = {},
): Wallet => {
  const choice = useSignal<MeansChoice | undefined>();
  const keep = useSignal(false);
  const problem = useSignal<string | undefined>();
  const form = useRef<CardElement | null>(null);
  useEffect(() => {
    if (account.value) void loadCards();
  }, [account.value]);
  // An operator may have entered another gateway since the app was opened.
  useEffect(() => void loadCity(), []);
  const payer = useSignal<PayerDetails>({});
  const device = useRef<PaymentMethodRequest | undefined>(undefined);
  const wallet = { choice, payer, device, keep, problem, form, cash: false, named: false, ...how };
  const whole: Wallet = { ...wallet, ready: () => readMeans(whole) };
  return whole;
};

const optionsOf = (wallet: Wallet): Option<MeansChoice>[] => {
  const gateway = city().value?.payment.gateway ?? "embedded";
  const options: Option<MeansChoice>[] = usable(wallet).map((card) => ({
    value: `saved:${card.payment_method_id}`,
    text: cardName(card),
  }));
  for (const { type, name } of localMethods()) options.push({ value: `local:${type}`, text: name });
  if (gateway === "stripe")
    options.push({ value: "card", text: t(options.length > 0 ? "new_card" : "card") });
  else if (takesCards()) {
    for (const name of testCardsOf(gateway)) {
      options.push({
        value: `test:${name}`,
        text: t(`test_${name}`),
        detail: cardName(TEST_CARDS[name]),
      });
    }
  }
  if (wallet.cash && !city().value?.payment.no_cash)
    options.push({ value: "cash", text: t("cash") });
  return options;
};

export const chosenName = (wallet: Wallet) =>
  optionsOf(wallet).find(({ value }) => value === choiceOf(wallet))?.text;

/** Returns whether the customer has yet to choose a way, or to type something for it. */
export const needsInput = (wallet: Wallet): boolean => {
  const local = chosenLocal(wallet);
  if (wallet.problem.value) return true;
  if (!(hasOwnOrders() && (cards().value || cards().error))) return false;
  if (local) return typeof localPayment(local, wallet.payer.value) === "string";
  const choice = choiceOf(wallet);
  return choice === "card" || (!lastOrder() && !choice.startsWith("saved:") && takesCards());
};

export const hasNoWay = (wallet: Wallet): boolean => optionsOf(wallet).length === 0;

/** Returns whether the chosen way is not offered any more, as after its card was deleted. */
export const isChoiceGone = (wallet: Wallet): boolean =>
  Boolean(city().value && cards().value) &&
  !optionsOf(wallet).some(({ value }) => value === choiceOf(wallet));

/** With `once`, a new card cannot be saved. */
export const Ways = ({ wallet, once }: { wallet: Wallet; once?: boolean }) => {
  const gateway = city().value?.payment.gateway;
  const choice = choiceOf(wallet);
  const local = chosenLocal(wallet);
  const isNew = takesCards() && (choice === "card" || choice.startsWith("test:"));
  return (
    <div class="stack">
      {gateway !== "stripe" && (
        <p class="soft small">{t(takesCards() ? "test_city" : "cash_only")}</p>
      )}
      <OneOf
        bare
        label={t("pay_with")}
        value={choice}
        options={optionsOf(wallet)}
        onChange={(value) => {
          wallet.choice.value = value;
          wallet.problem.value = undefined;
        }}
      />
      {local && <PayerFields of={local} typed={wallet.payer} />}
      {local?.flow === "at_once" && wallet.cash && <p class="soft small">{paying("at_once")}</p>}
      {isNew && choice === "card" && <CardForm wallet={wallet} />}
      {isNew && !once && (
        <Switch
          label={t("keep_card")}
          on={wallet.keep.value}
          onChange={(on) => {
            wallet.keep.value = on;
          }}
        />
      )}
      <Wrong words={wallet.problem} />
    </div>
  );
};

const Wrong = ({ words }: { words: ReadonlySignal<string | undefined> }) =>
  words.value ? (
    <p class="problem" role="alert">
      <Icon name="alert" />
      {words.value}
    </p>
  ) : null;

/** Container for Stripe's card form. */
const CardForm = ({ wallet }: { wallet: Wallet }) => {
  const host = useRef<HTMLDivElement>(null);
  const key = city().value?.payment.public_key;
  useEffect(() => {
    let isGone = false;
    const show = async () => {
      if (!(host.current && key)) throw new Error("the city has no public key");
      const form = await showCardForm(key, host.current, language.peek());
      if (isGone) return form.destroy();
      wallet.form.current = form;
      form.on("change", ({ error }) => {
        wallet.problem.value = error?.message;
      });
    };
    show().catch(() => {
      wallet.problem.value = t("card_form_missing");
    });
    return () => {
      isGone = true;
      wallet.form.current?.destroy();
      wallet.form.current = null;
    };
  }, [key]);
  return <div ref={host} class="box card-form" />;
};

const chosenLocal = (wallet: Wallet) =>
  localMethods().find(({ type }) => choiceOf(wallet) === `local:${type}`);
