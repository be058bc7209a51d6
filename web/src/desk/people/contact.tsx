/** Button that shows phone numbers and e-mail addresses. They are never stored on the device. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { spacedPhone } from "../../core/phone.ts";
import type { ContactCard, OrderParty } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-order/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { said } from "../parts/said.ts";
import { may } from "../rights.ts";
import "./contact.css";

type Whose = { account: string } | { order: string; party: OrderParty };

const read = (of: Whose) =>
  "account" in of
    ? call("POST /v1/admin/people/{account_id}/contact", { path: { account_id: of.account } })
    : call("POST /v1/admin/order/{id}/contact", {
        path: { id: of.order },
        body: { party: of.party },
      });

/** Shows nothing to auditors. The server records each press in the audit log. */
export const ShowContact = (of: Whose) =>
  may("support") ? <Contacts key={Object.values(of).join()} of={of} /> : null;

const Contacts = ({ of }: { of: Whose }) => {
  const cards = useSignal<ContactCard[] | undefined>();
  const problem = useSignal<string | undefined>();
  const show = async () => {
    problem.value = undefined;
    try {
      cards.value = (await read(of)).data;
    } catch (error) {
      problem.value = said(error);
    }
  };
  const isCustomer = "party" in of && of.party === "customer";
  return (
    <div class="contacts" aria-live="polite">
      {cards.value?.map(({ account_id, name, phone, login, verified }) => (
        <div key={account_id ?? phone}>
          <bdi class="strong">{name}</bdi>
          {phone && <Link to={phone} note={isCustomer && !account_id ? t("for_order") : ""} />}
          {login && <Link to={login} note={t(verified ? "confirmed" : "unconfirmed")} />}
        </div>
      ))}
      {cards.value ? (
        <p class="soft small">{t(cards.value.length > 0 ? "recorded" : "no_contact")}</p>
      ) : (
        <Button icon="phone" onPress={show}>
          {t("show_contact")}
        </Button>
      )}
      {problem.value && <p class="problem">{problem.value}</p>}
    </div>
  );
};

const Link = ({ to, note }: { to: string; note: string }) => {
  // A `?` in an address must not add headers to the mail.
  const mail = `mailto:${to.split("@").map(encodeURIComponent).join("@")}`;
  return (
    <p>
      <a href={to.includes("@") ? mail : `tel:${to}`} dir="ltr">
        {spacedPhone(to)}
      </a>{" "}
      <small class="soft">{note}</small>
    </p>
  );
};
