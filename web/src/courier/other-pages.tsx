/** Loads the data for the pages about pay, messages and the courier's account. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { answer, call } from "../core/api/nodes.ts";
import { explain } from "../core/api/problems.ts";
import { contentOf, useContent } from "../core/api/store.ts";
import { day } from "../core/format.ts";
import { logOut } from "../core/login/logins.ts";
import type { Courier, Earnings, Notifications, Quality } from "../core/schema.ts";
import { t } from "../core/texts/courier/index.ts";
import { now } from "../core/time/clock.ts";
import { localOf } from "../core/time/local.ts";
import { city } from "../screens/city.ts";
import { Shown } from "../screens/shown.tsx";
import { toast } from "../ui/layout/toast.tsx";
import { Me } from "./me/me.tsx";
import { Messages } from "./news/messages.tsx";
import { markRead, news } from "./news/news.ts";
import { dayStart, monday } from "./pay/days.ts";
import { Pay, PeriodBar } from "./pay/pay.tsx";
import { ACCOUNT, readAccount } from "./pay/payouts.tsx";
import { assigned, readCourier } from "./work/work.ts";

const path = { id: "me" };

export const PayPage = () => {
  const unit = useSignal<"day" | "week">("day");
  const back = useSignal(0);
  const zone = city().value?.time_zone ?? "UTC";
  const begin = unit.value === "day" ? dayStart : monday;
  const [from, to] = [begin(now(), zone, -back.value), begin(now(), zone, 1 - back.value)];
  const query = { from: new Date(from).toISOString(), to: new Date(to).toISOString() };
  const name = `earned/${query.from}/${unit.value}`;
  const read = () => answer("GET /v1/delivery/{id}/earnings", { path, query });
  // The assignments are loaded again after each event that may change the pay.
  useEffect(() => void contentOf<Earnings>(name).refresh(read), [assigned.value]);
  const account = useContent(ACCOUNT, readAccount).value;
  const table = {
    name: `earnings-${localOf(query.from, zone)[0]}.csv`,
    read: () =>
      call("GET /v1/delivery/{id}/earnings", { path, query: { ...query, format: "csv" } }),
  };
  return (
    <>
      <PeriodBar
        unit={unit.value}
        back={back.value}
        name={unit.value === "day" ? day(from) : `${day(from)} – ${day(to - 1)}`}
        onTurn={(next, weeks) => {
          unit.value = next;
          back.value = weeks;
        }}
      />
      <Shown<Earnings> key={name} name={name} read={read}>
        {(earnings) => (
          <Pay
            isEmployed={assigned.value?.is_employed}
            earnings={earnings}
            lacksAccount={account && !account.way}
            table={table}
          />
        )}
      </Shown>
    </>
  );
};

const complain = (error: unknown) => toast({ text: explain(error).text, kind: "bad" });

export const MessagesPage = () => {
  // All messages count as read when the courier leaves the page.
  useEffect(() => markRead, []);
  return <Messages items={news().value?.items ?? []} />;
};

export const MePage = () => {
  const quality = useContent<Quality>("quality", () =>
    answer("GET /v1/delivery/{id}/quality", { path }),
  );
  const notifications = useContent<Notifications>("notifications", () =>
    answer("GET /v1/me/notifications"),
  );
  const change = async (next: Notifications) => {
    try {
      await call("PUT /v1/me/notifications", { body: next });
      contentOf<Notifications>("notifications").set(next);
      toast({ text: t("saved"), kind: "good" });
    } catch (error) {
      complain(error);
    }
  };
  const courier = useContent<Courier>("courier", readCourier);
  const accept = async (auto_accept: boolean) => {
    try {
      await call("PUT /v1/delivery/{id}/rules", { path, body: { auto_accept } });
      await courier.refresh(readCourier);
      toast({ text: t("saved"), kind: "good" });
    } catch (error) {
      complain(error);
    }
  };
  return (
    <Me
      quality={quality.value}
      notifications={notifications.value}
      onNotifications={change}
      autoAccept={courier.value && (courier.value.auto_accept ?? false)}
      onAutoAccept={accept}
      onLogOut={(where) => logOut(where).catch(complain)}
    />
  );
};
