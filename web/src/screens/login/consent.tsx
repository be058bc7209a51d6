/** Sentence beside a button that signs up or orders. */

import { t } from "../../core/texts/consent/index.ts";
import { city } from "../city.ts";
import { LegalLink } from "../legal.tsx";

export const LegalConsent = () => {
  const pages = (["terms", "privacy"] as const).filter((it) =>
    city().value?.company?.legal.includes(it),
  );
  if (pages.length === 0) return null;
  return (
    <p class="soft small">
      {pages.map((page) => [t.parts(`consent_${page}`, { link: <LegalLink page={page} /> }), " "])}
    </p>
  );
};
