/** Links below the results: to the explanation of their order, and to the legal texts. */

import { t as companyText } from "../../core/texts/company/index.ts";
import { LegalLinks } from "../../screens/legal.tsx";
import { pages } from "../pages.ts";
export const FooterLinks = () => (
  <>
    <p class="company-links small">
      <a href={pages.to("ranking")}>{companyText("ranking")}</a>
    </p>
    <LegalLinks />
  </>
);
