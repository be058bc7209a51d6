/** Page for downloading all personal data, and for deleting the account. */

import { signal, useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { drawKey } from "../../core/api/requests.ts";
import { hasCities } from "../../core/cities.ts";
import { leaveForGood, resetPassword } from "../../core/login/logins.ts";
import { digitsOf, sendCode } from "../../core/login/send-code.ts";
import { askForCode } from "../../core/login/session.ts";
import { learnHome, user, userHasPassword } from "../../core/login/visits.ts";
import { t } from "../../core/texts/customer-me/index.ts";
import { problem as refusal } from "../../core/texts/problems/index.ts";
import { shared } from "../../core/texts/shared-later/index.ts";
import { t as visitText } from "../../core/texts/visits/index.ts";
import { cityNames } from "../../screens/city-names.ts";
import { ExportCard } from "../../screens/export.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { loadOrders, openOrders } from "../order/orders.ts";
import { home, pages } from "../pages.ts";
import { hasOpenOrderElsewhere } from "./city-orders.ts";

/** Cities that have not confirmed the deletion yet. It outlasts the logout, unlike the page. */
const pendingIn = signal("");

export const DataPage = () => {
  const isLeaving = useSignal(false);
  useEffect(() => void learnHome(), []);
  if (pendingIn.value && !user()) {
    return (
      <Empty icon="clock" title={t("left")}>
        {visitText("erasure_pending", { cities: pendingIn.value })}
      </Empty>
    );
  }
  return (
    <div class="column stack">
      <ExportCard />
      <section class="card stack">
        <h2>{t("leave")}</h2>
        <p class="soft">{t("leave_hint")}</p>
        <Button
          kind="bad"
          onPress={() => {
            isLeaving.value = true;
          }}
        >
          {t("leave")}
        </Button>
      </section>
      {isLeaving.value && (
        <Leave
          onClose={() => {
            isLeaving.value = false;
          }}
        />
      )}
    </div>
  );
};

/**
 * Deletes the account. The server requires a password, so that nobody else can do this with an
 * unlocked phone. Customers without a password get a code instead, and the app uses it to set a
 * random password.
 */
const useLeaving = () => {
  const way = useSignal<"password" | "code">("password");
  const secret = useText();
  const problem = useSignal<string | undefined>();
  // Another tap must repeat the same request, whose code may be spent.
  const password = useRef(drawKey()).current;
  const drawn = useRef<string | undefined>(undefined);
  const contact = user()?.contact ?? "";
  const isByCode = way.value === "code";
  const attempt = async (act: () => Promise<void>) => {
    problem.value = undefined;
    try {
      await act();
    } catch (error) {
      problem.value = isRefused(error, "credentials_wrong")
        ? t("password_wrong")
        : explain(error).text;
    }
  };
  const sendIt = () =>
    attempt(async () => {
      // A refused deletion would leave the random password behind.
      await loadOrders();
      if (openOrders().length > 0 || (await hasOpenOrderElsewhere())) {
        problem.value = refusal("orders_open");
        return;
      }
      await call("POST /v1/otp", { body: { login: contact, purpose: "reset" }, anonymous: true });
      secret.value = "";
      way.value = "code";
    });
  const forgot = () => attempt(() => sendCode(contact, "reset").then(askForCode));
  const leave = () =>
    attempt(async () => {
      if (isByCode && !drawn.current) {
        await resetPassword(contact, digitsOf(secret.value) ?? secret.value, password);
        drawn.current = password;
      }
      const { pending = [] } = await leaveForGood(drawn.current ?? secret.value);
      pendingIn.value = cityNames(pending);
      if (pendingIn.value) return;
      toast({ text: t("left") });
      pages.go(home());
    });
  return { contact, isByCode, secret, problem, sendIt, forgot, leave };
};

const Leave = ({ onClose }: { onClose: () => void }) => {
  const { contact, isByCode, secret, problem, sendIt, forgot, leave } = useLeaving();
  const hasPassword = userHasPassword();
  return (
    <Sheet
      title={t("leave")}
      onClose={onClose}
      foot={
        <Button kind="bad" wide large disabled={!secret.value} onPress={leave}>
          {t("leave_now")}
        </Button>
      }
    >
      <p>
        <Icon name="alert" /> {t("leave_what")} {hasCities() && visitText("in_all_cities")}
      </p>
      <p>{t("leave_loses")}</p>
      <ul class="stack soft small">
        <li>{t("leave_books")}</li>
        <li>{t("leave_stars")}</li>
        <li>{t("leave_debts")}</li>
        {user()?.courier_id && <li>{t("leave_courier")}</li>}
        <li>{t("leave_copies")}</li>
      </ul>
      {isByCode ? (
        <Field
          key="code"
          label={t("code_sent", { contact })}
          inputMode="numeric"
          autocomplete="one-time-code"
          value={secret}
        />
      ) : hasPassword ? (
        <Field
          key="password"
          label={t("password")}
          type="password"
          autocomplete="current-password"
          value={secret}
        />
      ) : (
        <p>{t("leave_code", { contact })}</p>
      )}
      {hasPassword && !isByCode ? (
        <Button kind="quiet" onPress={forgot}>
          {shared("forgot_password")}
        </Button>
      ) : (
        <Button onPress={sendIt}>{shared(isByCode ? "send_again" : "send_code")}</Button>
      )}
      {problem.value && (
        <p class="problem" role="alert">
          {problem.value}
        </p>
      )}
    </Sheet>
  );
};
