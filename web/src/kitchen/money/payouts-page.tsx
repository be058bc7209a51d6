/** Balance of the restaurant, its payouts, and the account to which they go. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { answer, call } from "../../core/api/nodes.ts";
import { contentOf, useContent } from "../../core/api/store.ts";
import { money, taxRate } from "../../core/format.ts";
import type { BankAccountRequest, Earnings, PayoutAccount } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { t } from "../../core/texts/payouts/index.ts";
import { now } from "../../core/time/clock.ts";
import { BankCard, explainAccount } from "../../screens/money/bank-account.tsx";
import { negative } from "../../screens/money/parts.ts";
import { Payouts } from "../../screens/money/payouts.tsx";
import { filtersOf } from "../../screens/money/period.tsx";
import { TaxCard } from "../../screens/money/tax-details.tsx";
import { Shown } from "../../screens/shown.tsx";
import { KeyFigures } from "../../ui/figures.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { pages } from "../pages.ts";
import { here, workplace } from "../shift/tablet.ts";

const accountName = () => `payout-account/${here().id}`;
const readAccount = () => answer("GET /v1/restaurant/{id}/payout-account", { path: here() });
const kept = () => contentOf<PayoutAccount>(accountName());

/** Returns the amount that the restaurant has earned and not received yet. */
export const useBalance = () =>
  useContent<Earnings>(`earnings-now/${here().id}`, () =>
    answer("GET /v1/restaurant/{id}/earnings", {
      path: here(),
      query: { from: new Date(now()).toISOString() },
    }),
  ).value?.balance;

const save = async (body: BankAccountRequest) =>
  kept().set(await call("PUT /v1/restaurant/{id}/payout-account", { path: here(), body }));

export const PayoutsPage = () => {
  const balance = useBalance();
  const isOwner = workplace()?.role === "owner";
  const rate = kept().value?.commission_millionths;
  const isDebt = balance !== undefined && balance.amount < 0;
  const figure = {
    name: m(isDebt ? "you_owe" : "owed_to_you"),
    value: balance ? money(isDebt ? negative(balance) : balance) : "–",
    about: rate != null && m("your_commission", { rate: taxRate(rate) }),
  };
  return (
    <div class="money-pair">
      <div class="money-page">
        <KeyFigures of={[figure]} />
        <Shown<PayoutAccount> name={accountName()} read={readAccount}>
          {(account) => (
            <BankCard of={account} save={isOwner ? save : undefined}>
              {isOwner ? (
                account.can_connect && <Connect of={account} />
              ) : (
                <p class="soft small">{t("only_owners")}</p>
              )}
            </BankCard>
          )}
        </Shown>
        {isOwner && <TaxCard key={here().id} id={here().id} />}
      </div>
      <Payouts
        payee={here().id}
        read={(cursor) =>
          answer("GET /v1/restaurant/{id}/payouts", { path: here(), query: { cursor } })
        }
      />
    </div>
  );
};

/** Leads the owner to the gateway, which sends them back with `connect=done` or `connect=again`. */
const Connect = ({ of }: { of: PayoutAccount }) => {
  const problem = useSignal<string | undefined>();
  const attempt = (act: () => Promise<void>) => async () => {
    problem.value = undefined;
    await act().catch((error: unknown) => {
      problem.value = explainAccount(error);
    });
  };
  const asked = { path: here(), slow: true };
  const check = attempt(async () => {
    await call("POST /v1/restaurant/{id}/payout-account/connect/check", asked);
    await kept().refresh(readAccount);
  });
  const open = (link: "url" | "dashboard_url") =>
    attempt(async () => {
      const { account, [link]: url } = await call(
        "POST /v1/restaurant/{id}/payout-account/connect",
        asked,
      );
      kept().set(account);
      if (url) location.assign(url);
      else if (link !== "url") problem.value = t("gateway_silent");
    });
  const filters = filtersOf(pages);
  const back = filters.get("connect");
  useEffect(() => {
    if (!back) return;
    // Coming back proves nothing, so the gateway is asked.
    if (back === "done") void check();
    else problem.value = t("connect_expired");
    filters.set({ connect: "" });
  }, [back]);
  const isConnected = of.way === "connect";
  const isBegun = of.connect_ready === false || of.is_restricted;
  return (
    <>
      {isBegun && !isConnected && <p class="money-note">{t("connect_open")}</p>}
      {problem.value && (
        <p class="problem" role="alert">
          {problem.value}
        </p>
      )}
      {(isBegun || !isConnected) && (
        <Button wide kind={of.way === "sepa" ? "plain" : "main"} icon="lock" onPress={open("url")}>
          {t(isBegun ? "connect_on" : "connect")}
        </Button>
      )}
      {isConnected && (
        <Button wide onPress={open("dashboard_url")}>
          {t("dashboard")}
        </Button>
      )}
      {isBegun && (
        <Button kind="quiet" onPress={check}>
          {t("connect_check")}
        </Button>
      )}
      {of.way === "sepa" && <p class="soft small">{t("will_hold")}</p>}
    </>
  );
};
