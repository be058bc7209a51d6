/** Page for downloading all personal data, and for deleting the account. */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { isRefused } from "../../core/call-error.ts";
import { digitsOf, sendCode } from "../../core/codes.ts";
import { call } from "../../core/nodes.ts";
import { explain } from "../../core/problems.ts";
import { drawKey } from "../../core/requests.ts";
import { askForCode, leaveForGood, me, resetPassword } from "../../core/session.ts";
import { t } from "../../core/texts/customer-me/index.ts";
import { problem as refusal } from "../../core/texts/problems/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { Button } from "../../ui/button.tsx";
import { Field, useText } from "../../ui/field.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Sheet } from "../../ui/sheet.tsx";
import { toast } from "../../ui/toast.tsx";
import { loadOrders, openOrders } from "../orders.ts";
import { pages } from "../pages.ts";

/** Downloads content as a file. */
const download = (name: string, content: unknown) => {
  const file = new Blob([JSON.stringify(content, null, 2)], { type: "application/json" });
  const link = document.createElement("a");
  link.href = URL.createObjectURL(file);
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
};

export const DataPage = () => {
  const isLeaving = useSignal(false);
  const problem = useSignal<string | undefined>();
  const take = async () => {
    problem.value = undefined;
    try {
      download("my-data.json", await call("POST /v1/me/export"));
    } catch (error) {
      problem.value = explain(error).text;
    }
  };
  return (
    <div class="column stack">
      <section class="card stack">
        <h2>{t("export")}</h2>
        <p class="soft">{t("export_hint")}</p>
        <Button icon="receipt" onPress={take}>
          {t("download")}
        </Button>
        {problem.value && (
          <p class="problem" role="alert">
            {problem.value}
          </p>
        )}
      </section>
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
  const drawn = useRef<string | undefined>(undefined);
  const contact = me.value?.contact ?? "";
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
      if (openOrders().length > 0) {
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
        const password = drawKey();
        await resetPassword(contact, digitsOf(secret.value) ?? secret.value, password);
        drawn.current = password;
      }
      await leaveForGood(drawn.current ?? secret.value);
      toast({ text: t("left") });
      pages.go(pages.to("find"));
    });
  return { contact, isByCode, secret, problem, sendIt, forgot, leave };
};

const Leave = ({ onClose }: { onClose: () => void }) => {
  const { contact, isByCode, secret, problem, sendIt, forgot, leave } = useLeaving();
  const hasPassword = me.value?.has_password;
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
        <Icon name="alert" /> {t("leave_what")}
      </p>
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
