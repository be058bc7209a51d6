/** Stripe in the browser, for tests. */

import type { BrowserContext } from "playwright-core";

const STRIPE = "https://js.stripe.com/";
/** Replacement for Stripe's script. The test chooses the card and plays the bank. */
const SCRIPT = `
  window.Stripe = () => ({
        elements: ({ amount }) => ({
      submit: async () => ({}),
      create: (type) => {
        const shown = document.createElement(type === "card" ? "span" : "button");
        shown.type = "button";
        shown.append(type === "card" ? "Card form" : "Wallet " + amount);
        const acts = {};
        const on = (name, act) => (acts[name] = act);
        const reject = () => shown.append(" stayed closed");
        shown.onclick = () => acts.click?.({ resolve: acts.confirm, reject });
        return { mount: (host) => host.append(shown), destroy: () => shown.remove(), on };
      },

    }),
    createPaymentMethod: async () => ({
      paymentMethod: { id: await typedCard(), card: { brand: "visa", last4: "4242" } },
    }),
    handleNextAction: ({ clientSecret }) => askBank(clientSecret.split("_secret")[0]),
  });`;

/** Gives the device that script, whose form returns this card. */
export const giveStripe = async (device: BrowserContext, card: () => string) => {
  await device.route(`${STRIPE}**`, (route) =>
    route.fulfill({ contentType: "text/javascript", body: SCRIPT }),
  );
  await device.exposeFunction("typedCard", card);
};

/** Puts that script into each page before it is asked for, since WebKit's tests have no routes. */
export const presetStripe = (device: BrowserContext, card: string) =>
  device.addInitScript(`${SCRIPT} window.typedCard = () => ${JSON.stringify(card)};`);

/** Returns the complaints of devices, but for their requests for that script. */
export const exceptStripe = (complaints: string[]) =>
  complaints.filter((one) => !one.startsWith(`asked for ${STRIPE}`));
