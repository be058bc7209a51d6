/** Frame of all pages of the courier app, with the menu and the changes that wait to be sent. */

import type { ComponentProps } from "preact";
import { connection } from "../core/api/connection.ts";
import { account, needLogin, owner } from "../core/login/session.ts";
import { t } from "../core/texts/courier/index.ts";
import { shared } from "../core/texts/shared/index.ts";
import { city } from "../screens/city.ts";
import { DecisionBanner } from "../screens/decisions/banner.tsx";
import { Frame } from "../screens/frame.tsx";
import { LoginSheet } from "../screens/login/sheet.tsx";
import { Button } from "../ui/forms/button.tsx";
import type { Way } from "../ui/layout/shell.tsx";
import { Giving } from "./delivery/giving.tsx";
import { LossCard } from "./delivery/loss.tsx";
import { Refused } from "./delivery/refused.tsx";
import { unread } from "./news/news.ts";
import { offered } from "./offers/offers.ts";
import { pages } from "./pages.ts";
import { EndWarning } from "./shift/shift-times.tsx";
import { turns } from "./shift/turns.ts";
import { outbox } from "./work/outbox.ts";
import { losses } from "./work/taking.ts";
import { sayAgain, work } from "./work/work.ts";

/** Time after which an unsent step is shown in spite of a connection. "Undo" ends before it. */
const LATE_MS = 6_000;

/** Shows on every page that changes wait for a login, or that the server has rejected some. */
const Pending = () => {
  const own = outbox.refused.value.filter((entry) => entry.owner === owner.value);
  const dismiss = async (order_id: string) => {
    const entries = own.filter(({ work: said }) => said.order_id === order_id);
    await Promise.all(entries.map(({ key }) => outbox.dismiss(key)));
  };
  // Taking a lost delivery again also sends its rejected steps.
  const final = own.filter(
    ({ work: said }) => !losses.value.some((it) => it.may_take && it.order_id === said.order_id),
  );
  const isUnstored = outbox.unstored.value.length + turns.unstored.value.length > 0;
  return (
    <>
      {isUnstored && (
        <section class="refusals" role="alert">
          <p class="refusal">{t("nothing_kept")}</p>
        </section>
      )}
      {owner.value && !account.value && (
        <section class="refusals">
          {!isUnstored && <p class="refusal">{t("steps_wait_login")}</p>}
          <Button kind="main" large wide onPress={needLogin}>
            {shared("log_in")}
          </Button>
        </section>
      )}
      {!offered.value && losses.value.map((loss) => <LossCard key={loss.id} loss={loss} />)}
      {!offered.value && <Giving />}
      <Refused entries={final} onAgain={sayAgain} onDismiss={dismiss} />
    </>
  );
};

type Screen = Omit<ComponentProps<typeof Frame>, "app" | "ways" | "login" | "connectionDetail">;

export const Screen = ({ children, ...screen }: Screen) => {
  const { name } = pages.now.value;
  const ways: Way[] = [
    {
      text: t("shift"),
      href: pages.to("shift"),
      icon: "bike",
      open: name === "shift",
      count: work.value?.deliveries.length,
    },
    {
      text: t("pay"),
      href: pages.to("pay"),
      icon: "card",
      open: name === "pay" || name === "payouts",
    },
    {
      text: t("messages"),
      href: pages.to("messages"),
      icon: "bell",
      open: name === "messages",
      count: unread(),
    },
    {
      text: t("me"),
      href: pages.to("me"),
      icon: "person",
      open: ["me", "tracker", "check", "rota", "hours"].includes(name),
    },
  ];
  const waiting = outbox.waiting.value.filter((entry) => entry.owner === owner.value);
  const isLate = ({ at }: { at: number }) => connection.value !== "on" || Date.now() - at > LATE_MS;
  return (
    <Frame
      login={LoginSheet}
      app={city().value?.name ?? t("app")}
      ways={ways}
      connectionDetail={
        waiting.some(isLate) ? t("steps_wait", { count: waiting.length }) : undefined
      }
      {...screen}
    >
      <Pending />
      {name === "pay" && (
        <DecisionBanner kinds={["pay"]} href={pages.to("decisions")} trigger={unread()} />
      )}
      {!offered.value && <EndWarning />}
      {children}
    </Frame>
  );
};
