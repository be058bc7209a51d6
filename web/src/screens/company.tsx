/** Brand, support contact and legal links of the company. Parts that are not set are left out. */

import { addressOf } from "../core/api/nodes.ts";
import { pathOf } from "../core/api/requests.ts";
import { needsSupport } from "../core/api/support.ts";
import { language } from "../core/language.ts";
import { spacedPhone } from "../core/phone.ts";
import type { LegalPage } from "../core/schema.ts";
import { t } from "../core/texts/company/index.ts";
import { shared } from "../core/texts/shared/index.ts";
import { Button } from "../ui/forms/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { city } from "./city.ts";
import "./company.css";

const company = () => city().value?.company;
const hasSupport = () => Boolean(company()?.support_phone || company()?.support_email);

/** Logo and name of the brand. */
export const Brand = () => {
  const { brand, logo } = company() ?? {};
  const source = logo?.urls[0]?.url;
  if (!brand && !source) return null;
  return (
    <span class="company-brand">
      {source && <img src={addressOf(source)} alt="" />}
      <bdi>{brand}</bdi>
    </span>
  );
};

/** Links that call support and write to it. */
export const SupportContact = () => {
  if (!hasSupport()) return null;
  const { support_phone: phone, support_email: mail } = company() ?? {};
  return (
    <p class="company-links support-contact">
      <b>{t("support")}</b>
      {phone && (
        <a href={`tel:${phone}`}>
          <Icon name="phone" />
          <bdi>{spacedPhone(phone)}</bdi>
        </a>
      )}
      {mail && (
        <a href={`mailto:${mail.split("@").map(encodeURIComponent).join("@")}`}>
          <Icon name="note" />
          {mail}
        </a>
      )}
    </p>
  );
};

/** Shows the support contact after an error that names it. Each page and dialog contains this. */
export const SupportAfterError = () => {
  if (!(needsSupport.value && hasSupport())) return null;
  const close = () => {
    needsSupport.value = false;
  };
  return (
    <div class="support-after-error side" role="status">
      <SupportContact />
      <Button kind="quiet" icon="close" label={shared("close")} onPress={close} />
    </div>
  );
};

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
  const pages = company()?.legal ?? [];
  if (pages.length === 0) return null;
  return (
    <p class="company-links small">
      {pages.map((page) => (
        <LegalLink key={page} page={page} />
      ))}
    </p>
  );
};

/** Sentence beside a button that signs up or orders. */
export const LegalConsent = () => {
  const pages = (["terms", "privacy"] as const).filter((it) => company()?.legal.includes(it));
  if (pages.length === 0) return null;
  return (
    <p class="soft small">
      {pages.map((page) => [t.parts(`consent_${page}`, { link: <LegalLink page={page} /> }), " "])}
    </p>
  );
};
