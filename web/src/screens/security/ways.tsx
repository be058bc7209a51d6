/** Loads the user's contacts and second factors, and has the parts that both lists share. */

import type { ComponentChildren } from "preact";
import { answer } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import { learnMe } from "../../core/login/session.ts";
import type { LoginWays } from "../../core/schema.ts";
import { t } from "../../core/texts/account/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { AccountForm } from "../login/form.tsx";
import { Shown } from "../shown.tsx";

const NAME = "login-ways";
const read = () => answer("GET /v1/me/login");

export const WithWays = ({ children }: { children: (ways: LoginWays) => ComponentChildren }) => (
  <Shown name={NAME} read={read}>
    {children}
  </Shown>
);

/** Reads everything again that a change of the login affects. */
export const readWays = () => {
  void contentOf<LoginWays>(NAME).refresh(read);
  void learnMe();
};

type WayRow = { name: string; detail?: string; onRemove?: () => void };

export const WayRow = ({ name, detail, onRemove }: WayRow) => (
  <div class="side">
    <div class="grow">
      <p class="strong">
        <bdi>{name}</bdi>
      </p>
      {detail && <p class="soft small">{detail}</p>}
    </div>
    {onRemove && <Button icon="close" label={`${t("remove")}: ${name}`} onPress={onRemove} />}
  </div>
);

type RemoveSheet = { name: string; remove: () => Promise<unknown>; onClose: () => void };

export const RemoveSheet = ({ name, remove, onClose }: RemoveSheet) => (
  <Sheet title={`${t("remove")}: ${name}`} onClose={onClose}>
    <AccountForm action={t("remove")} onSend={() => remove().then<void, never>(onClose)}>
      {() => <p>{t("remove_hint")}</p>}
    </AccountForm>
  </Sheet>
);
