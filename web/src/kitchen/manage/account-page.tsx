/** The user's account, the support contact and the legal texts. */

import { logOut } from "../../core/login/logins.ts";
import { AccountSettings } from "../../screens/account.tsx";
import { SupportContact } from "../../screens/company.tsx";
import { LegalLinks } from "../../screens/legal.tsx";
import { pages } from "../pages.ts";
import { endShift } from "../shift/shift.ts";
import "./cards.css";

const leave = async () => {
  endShift();
  pages.go(pages.to("board"));
  await logOut();
};

export const AccountPage = () => (
  <div class="tablet-page">
    <SupportContact />
    <AccountSettings onLogOut={leave} />
    <LegalLinks />
  </div>
);
