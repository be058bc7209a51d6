/**
 * Stripe's card form, and the confirmation of payments by a bank. This is the only script from
 * another website. It is loaded when a customer enters or confirms a card, if the city uses Stripe.
 * Card numbers are sent only to Stripe.
 */

import type {
  PaymentMethodResult,
  Stripe,
  StripeCardElement,
  StripeElementLocale,
} from "@stripe/stripe-js";
import type { Money, PaymentMethodRequest } from "../../core/schema.ts";

const ORIGIN = "https://js.stripe.com";
const SCRIPT = `${ORIGIN}/endive/stripe.js`;
/** Prefix of confirmation addresses that need Stripe's script. */
const SECRET = "stripe:";

/** Element of Stripe's card form. */
export type CardElement = StripeCardElement;

type Policies = {
  createPolicy: (name: string, rules: { createScriptURL: (url: string) => string }) => unknown;
};
type Page = { Stripe?: (key: string) => Stripe; trustedTypes?: Policies };

/** A page can create its default policy only once. */
let hasPolicy = false;

/** Allows Stripe's script to load further scripts from Stripe. All other addresses stay blocked. */
const letStripeIn = ({ trustedTypes }: Page) => {
  const createScriptURL = (url: string) => {
    const { origin } = new URL(url, location.href);
    if (/^https:\/\/([\w-]+\.)?js\.stripe\.com$/.test(origin)) return url;
    throw new Error(`${url} is no script of Stripe's`);
  };
  if (!hasPolicy) trustedTypes?.createPolicy("default", { createScriptURL });
  hasPolicy = true;
};

const load = async (key: string): Promise<Stripe> => {
  const page = window as unknown as Page;
  const loaded = page.Stripe?.(key);
  if (loaded) return loaded;
  letStripeIn(page);
  await new Promise((resolve, reject) => {
    const script = document.createElement("script");
    script.src = SCRIPT;
    script.onload = resolve;
    script.onerror = () => reject(new Error(`${SCRIPT} cannot be loaded`));
    document.head.append(script);
  });
  if (!page.Stripe) throw new Error(`${SCRIPT} is not what it was`);
  return page.Stripe(key);
};

let loading: Promise<Stripe> | undefined;
let usedKey: string | undefined;
/** Loads Stripe's script once. If this fails, the next call tries again. */
const stripe = (key: string): Promise<Stripe> => {
  // An operator can enter other keys while the app is open.
  if (key !== usedKey) loading = undefined;
  usedKey = key;
  loading ??= load(key).catch((error: unknown) => {
    loading = undefined;
    throw error;
  });
  return loading;
};

/** Shows the card form on the page, in the colours of the page. */
export const showCardForm = async (
  key: string,
  host: HTMLElement,
  locale: string,
): Promise<CardElement> => {
  const { color, fontSize } = getComputedStyle(host);
  const base = { color, fontSize, iconColor: color };
  const look = { hidePostalCode: true, disableLink: true, style: { base } };
  const element = (await stripe(key))
    .elements({ locale: locale as StripeElementLocale })
    .create("card", look);
  element.mount(host);
  return element;
};

/**
 * Reads the card from the form, in the format that the server expects. Returns Stripe's error
 * message if the card is invalid.
 */
export const readCard = async (
  key: string,
  card: CardElement,
): Promise<PaymentMethodRequest | string> =>
  cardOf(await (await stripe(key)).createPaymentMethod({ type: "card", card }));

const cardOf = ({ paymentMethod, error }: PaymentMethodResult): PaymentMethodRequest | string => {
  if (!paymentMethod) return error?.message ?? "";
  const { id, card: shown } = paymentMethod;
  return { method: "card", token: id, brand: shown?.brand, last_four: shown?.last4 };
};

/** Whether the payment is confirmed on this page and not on that of the bank. */
export const isConfirmedHere = (url: string): boolean => url.startsWith(SECRET);

/**
 * Starts the confirmation of a payment by the customer's bank. Returns Stripe's error message if it
 * fails.
 */
export const confirmPayment = async (key: string, url: string): Promise<string | undefined> => {
  const clientSecret = url.slice(SECRET.length);
  const { error } = await (await stripe(key)).handleNextAction({ clientSecret });
  return error && (error.message ?? "");
};

/** Currencies that Stripe counts in another unit than ISO 4217, with the factor. */
const UNITS: Record<string, number> = { ISK: 100, UGX: 100, MGA: 0.01 };

/** Shows the buttons of those wallets that the device has. Returns a function that removes them. */
export const showWallets = async (
  key: string,
  host: HTMLElement,
  types: string[],
  { amount, currency }: Money,
  onCard: (card: PaymentMethodRequest | string) => unknown,
  mayOpen: () => boolean,
): Promise<() => void> => {
  const loaded = await stripe(key);
  const elements = loaded.elements({
    mode: "payment",
    amount: Math.round(amount * (UNITS[currency] ?? 1)),
    currency: currency.toLowerCase(),
    captureMethod: "manual",
    paymentMethodCreation: "manual",
    allowedPaymentMethodTypes: ["card"],
  });
  const shown = (type: string) => (types.includes(type) ? "auto" : "never");
  const buttons = elements.create("expressCheckout", {
    paymentMethods: { applePay: shown("apple_pay"), googlePay: shown("google_pay"), link: "never" },
    buttonType: { applePay: "buy", googlePay: "buy" },
  });
  buttons.on("click", (press) => (mayOpen() ? press.resolve() : press.reject()));
  buttons.on("confirm", async (sheet) => {
    const { error } = await elements.submit();
    const card = cardOf(error ? { error } : await loaded.createPaymentMethod({ elements }));
    if (typeof card === "string") sheet.paymentFailed({ reason: "fail" });
    onCard(typeof card === "string" ? card : { ...card, method: "wallet" });
  });
  buttons.mount(host);
  return () => buttons.destroy();
};
