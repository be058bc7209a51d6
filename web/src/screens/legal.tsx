/** Links to the legal texts of the company. */

import { pathOf } from "../core/api/requests.ts";
import { language } from "../core/language.ts";
import type { LegalPage } from "../core/schema.ts";
import { t } from "../core/texts/company/index.ts";
import { city } from "./city.ts";

/** Link to a legal text. It opens in a new tab, so that a half-filled form stays. */
export const LegalLink = ({ page, version }: { page: LegalPage; version?: number }) => {
  const query = { city: city().value?.slug, lang: language.value, version };
  return (
    <a href={pathOf("GET /legal/{page}", { page }, query)} target="_blank" rel="noopener">
      {t(page)}
    </a>
  );
};

export const LegalLinks = () => {
  const pages = city().value?.company?.legal ?? [];
  if (pages.length === 0) return null;
  return (
    <p class="company-links small">
      {pages.map((page) => (
        <LegalLink key={page} page={page} />
      ))}
    </p>
  );
};
