/** The company on a receipt, with the legal texts as they were when the order was placed. */

import { answer } from "../core/api/nodes.ts";
import type { Company } from "../core/schema.ts";
import { t } from "../core/texts/company/index.ts";
import { city } from "./city.ts";
import { LegalLink } from "./legal.tsx";
import { Shown } from "./shown.tsx";

const details = (
  { legal_name, brand, address, vat_id, legal, version }: Company,
  title: string,
) => {
  const lines = [legal_name || brand, address, vat_id && `${t("vat_id")}: ${vat_id}`];
  return (
    <div class="small">
      {lines.some(Boolean) && <b>{title}</b>}
      <p class="company-address">{lines.filter(Boolean).join("\n")}</p>
      <p class="company-links">
        {legal.map((page) => (
          <LegalLink key={page} page={page} version={version} />
        ))}
      </p>
    </div>
  );
};

export const Seller = ({
  version,
  title = t("seller"),
}: {
  version?: number | null;
  title?: string;
}) => {
  const { company, slug } = city().value ?? {};
  if (!version) return null;
  if (company?.version === version) return details(company, title);
  const read = () => answer("GET /v1/company", { query: { version } });
  return (
    <Shown name={`company/${slug}/${version}`} read={read}>
      {(old) => details(old.company, title)}
    </Shown>
  );
};
