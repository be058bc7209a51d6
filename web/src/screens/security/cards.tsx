/** Cards of the account's settings for contacts and second factors. */

import { me } from "../../core/login/session.ts";
import { t } from "../../core/texts/account/index.ts";
import { t as loginText } from "../../core/texts/visits/index.ts";
import { ContactList } from "./contacts.tsx";
import { FactorList } from "./factors.tsx";
import { WithWays } from "./ways.tsx";

/** Customers and kitchen staff are not offered a second factor, since no money goes to them. */
const isOffered = () => {
  const { operator, courier_id, restaurants = [] } = me.value ?? {};
  return Boolean(operator || courier_id) || restaurants.some(({ role }) => role !== "kitchen");
};

export const SecurityCards = () => (
  <WithWays>
    {(ways) => (
      <div class="stack">
        <section class="card stack">
          <h2>{t("contacts")}</h2>
          <ContactList ways={ways} />
        </section>
        {(isOffered() || ways.factors.length > 0) && (
          <section class="card stack">
            <h2>{loginText("second_factor")}</h2>
            <FactorList ways={ways} />
          </section>
        )}
      </div>
    )}
  </WithWays>
);
