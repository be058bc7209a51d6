/** Shows where payouts go, and the form for a bank account. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { CallError } from "../../core/api/call-error.ts";
import { explain } from "../../core/api/problems.ts";
import { date, money, time } from "../../core/format.ts";
import { compact, ibanFault } from "../../core/iban.ts";
import type { BankAccountRequest, PayoutAccount } from "../../core/schema.ts";
import { t } from "../../core/texts/payouts/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { AccountForm, type Problems } from "../login/form.tsx";
import { ContactList } from "../security/contacts.tsx";
import { FactorList } from "../security/factors.tsx";
import { WithWays } from "../security/ways.tsx";
import "./money.css";

/** Length of a holder's name in a SEPA file. */
const HOLDER_LETTERS = 70;

export const explainAccount = (error: unknown): string => {
  const code = error instanceof CallError ? error.code : undefined;
  return code === "gateway_silent" ? t(code) : explain(error).text;
};

const ibanProblem = (iban: string): string | undefined => {
  const found = ibanFault(iban);
  if (found?.fault === "length") return t("iban_length", found);
  return found && t(`iban_${found.fault}`);
};

const REFUSED = {
  "/holder": "holder_refused",
  "/iban": "iban_refused",
  "/bic": "bic_wrong",
  "/initiator_id": "initiator_hint",
} as const;

type Save = (body: BankAccountRequest) => Promise<unknown>;
type BankSheet = { of: PayoutAccount; title?: string; save: Save; onClose: () => void };

export const BankSheet = ({ of, title = t("account"), save, onClose }: BankSheet) => {
  const [holder, iban, bic] = [useText(of.bank?.holder), useText(), useText()];
  const initiator = useText(of.bank?.initiator_id ?? undefined);
  const isSpanish = of.owner === "company" && compact(iban.value).startsWith("ES");
  const send = async (): Promise<Problems | undefined> => {
    const body = {
      holder: holder.value.trim(),
      iban: compact(iban.value),
      bic: compact(bic.value) || undefined,
      initiator_id: (isSpanish && initiator.value) || undefined,
    };
    const typed = {
      "/holder": body.holder ? undefined : t("holder_missing"),
      "/iban": ibanProblem(body.iban),
    };
    if (Object.values(typed).some(Boolean)) return typed;
    try {
      await save(body);
    } catch (error) {
      const { fields } = explain(error);
      const found = Object.entries(REFUSED).find(([pointer]) => pointer in fields);
      return found ? { [found[0]]: t(found[1]) } : { "": explainAccount(error) };
    }
    toast({ text: t("saved"), kind: "good" });
    onClose();
    return undefined;
  };
  const form = (
    <AccountForm action={t("save")} onSend={send}>
      {(problems) => (
        <>
          <Field
            label={t("holder")}
            value={holder}
            hint={t("holder_hint")}
            maxLength={HOLDER_LETTERS}
            problem={problems["/holder"]}
          />
          <Field label="IBAN" value={iban} autocomplete="off" problem={problems["/iban"]} />
          <Field
            optional
            label="BIC"
            value={bic}
            autocomplete="off"
            hint={t("bic_hint")}
            problem={problems["/bic"]}
          />
          {isSpanish && (
            <Field
              optional
              label={t("initiator")}
              value={initiator}
              hint={t("initiator_hint")}
              problem={problems["/initiator_id"]}
            />
          )}
          {of.way && of.owner !== "company" && <p class="money-note">{t("will_hold")}</p>}
        </>
      )}
    </AccountForm>
  );
  return (
    <Sheet title={title} onClose={onClose}>
      {of.needs_second_factor ? (
        <WithWays>
          {(ways) =>
            ways.factors.length > 0 ? (
              form
            ) : (
              <>
                <p>{t("factor_first")}</p>
                {!ways.verified && <ContactList ways={ways} />}
                <FactorList ways={ways} />
              </>
            )
          }
        </WithWays>
      ) : (
        form
      )}
    </Sheet>
  );
};

type BankCard = {
  of: PayoutAccount;
  title?: string;
  /** Stores the account and shows it. `undefined` if the user may not change it. */
  save?: Save;
  children?: ComponentChildren;
};

export const BankCard = ({ of, title = t("account"), save, children }: BankCard) => {
  const isOpen = useSignal(false);
  const show = (on: boolean) => () => {
    isOpen.value = on;
  };
  const { way, bank, held_until: held } = of;
  return (
    <section class="card stack">
      <h2>{title}</h2>
      {way === "connect" ? (
        <p>{t("connected")}</p>
      ) : bank ? (
        <p>
          <bdi class="strong money-below">{bank.holder}</bdi>
          <bdi class="number">{bank.iban}</bdi>
        </p>
      ) : (
        <p class="soft">{t("no_account")}</p>
      )}
      {of.is_restricted && <p class="money-note">{t("restricted")}</p>}
      {held && <p class="money-note">{t("held", { date: date(held), time: time(held) })}</p>}
      {of.uncollected && (
        <p class="money-note">{t("uncollected", { amount: money(of.uncollected) })}</p>
      )}
      {save && (
        <Button wide icon={way ? "edit" : "add"} onPress={show(true)}>
          {t(bank && way !== "connect" ? "change_account" : "add_account")}
        </Button>
      )}
      {children}
      {save && isOpen.value && (
        <BankSheet of={of} title={title} save={save} onClose={show(false)} />
      )}
    </section>
  );
};
