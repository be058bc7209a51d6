/** Devices on which the customer is logged in. */

import { answer, call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { contentOf } from "../../core/api/store.ts";
import { ago } from "../../core/format.ts";
import { logOut } from "../../core/login/logins.ts";
import { guest } from "../../core/login/session.ts";
import type { Session, Sessions } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-me/index.ts";
import { Shown } from "../../screens/shown.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { deviceName } from "./device-name.ts";

const NAME = "sessions";
const read = () => answer("GET /v1/me/sessions", { city: guest.value?.city });
const complain = (error: unknown) => toast({ text: explain(error).text, kind: "bad" });

export const LoginsPage = () => (
  <div class="column stack">
    <Shown<Sessions> name={NAME} read={read}>
      {({ sessions }) => (
        <Rows>
          {sessions.map((session) => (
            <Login key={session.session_id} session={session} />
          ))}
        </Rows>
      )}
    </Shown>
    <Button kind="bad" wide onPress={() => logOut("everywhere").catch(complain)}>
      {t("log_out_everywhere")}
    </Button>
  </div>
);

const Login = ({ session }: { session: Session }) => {
  const end = async () => {
    await call("DELETE /v1/me/sessions/{session_id}", {
      path: { session_id: session.session_id },
      city: guest.value?.city,
    });
    await contentOf<Sessions>(NAME).refresh(read);
  };
  const isHere = session.this_login;
  return (
    <Row
      title={<bdi>{session.device ? deviceName(session.device) : t("some_device")}</bdi>}
      detail={t("seen", { ago: ago(session.seen_at ?? session.opened_at) })}
      end={
        isHere ? (
          <Badge kind="good">{t("this_device")}</Badge>
        ) : (
          <Button onPress={() => end().catch(complain)}>{t("log_out")}</Button>
        )
      }
    />
  );
};
