/**
 * The customer's own page: name, language, and links to orders, addresses, cards and other
 * settings.
 */

import { useSignal } from "@preact/signals";
import { needLogin } from "../../core/login/session.ts";
import { isLoggedIn } from "../../core/login/visits.ts";
import { t as companyText } from "../../core/texts/company/index.ts";
import { t } from "../../core/texts/customer-me/index.ts";
import { AccountSettings } from "../../screens/account.tsx";
import { sends } from "../../screens/channels.ts";
import { SupportContact } from "../../screens/company.tsx";
import { LegalLinks } from "../../screens/legal.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { pages } from "../pages.ts";
import { takesCards } from "../pay/means.tsx";
import { LikedDishes } from "./liked-dishes.tsx";
import "./me.css";

export const MePage = () => (
  <div class="column stack">
    <AccountSettings hasDataPage>{isLoggedIn() ? <Links /> : <LoggedOut />}</AccountSettings>
    <Rows>
      <Row
        picture={<Icon name="note" />}
        title={companyText("decisions")}
        href={pages.to("decisions")}
      />
    </Rows>
    <SupportContact />
    <LegalLinks />
  </div>
);

const LoggedOut = () => (
  <section class="card stack">
    <h2>{t("nobody")}</h2>
    <p class="soft">{t("nobody_hint")}</p>
    <Button kind="main" wide large icon="person" onPress={needLogin}>
      {t("log_in")}
    </Button>
  </section>
);

const Links = () => {
  const isOpen = useSignal(false);
  const show = (on: boolean) => () => {
    isOpen.value = on;
  };
  return (
    <>
      <Rows>
        <Row picture={<Icon name="home" />} title={t("addresses")} href={pages.to("addresses")} />
        {takesCards() && (
          <Row picture={<Icon name="card" />} title={t("cards")} href={pages.to("cards")} />
        )}
        <Row
          picture={<Icon name="heart" />}
          title={t("liked_dishes")}
          onPress={() => void needLogin().then((isIn) => show(isIn)())}
        />
        {(sends("push") || sends("sms") || sends("email")) && (
          <Row picture={<Icon name="bell" />} title={t("messages")} href={pages.to("messages")} />
        )}
        <Row picture={<Icon name="lock" />} title={t("logins")} href={pages.to("logins")} />
        <Row picture={<Icon name="shield" />} title={t("my_data")} href={pages.to("data")} />
      </Rows>
      {isOpen.value && <LikedDishes onClose={show(false)} />}
    </>
  );
};
