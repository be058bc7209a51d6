/** Brand, support contact and legal links of the company. Parts that are not set are left out. */

import { addressOf } from "../core/api/nodes.ts";
import { needsSupport } from "../core/api/support.ts";
import { spacedPhone } from "../core/phone.ts";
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
