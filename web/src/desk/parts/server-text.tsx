/** Technical text of a node or a provider. It is English, so other languages show it on request. */

import { language } from "../../core/language.ts";
import { t } from "../../core/texts/desk/index.ts";

export const ServerText = ({ of }: { of: (string | null | undefined)[] }) => {
  const lines = of.flatMap((text) =>
    text ? (
      <p key={text} lang="en">
        {text}
      </p>
    ) : (
      []
    ),
  );
  if (lines.length === 0 || language.value === "en") return <>{lines}</>;
  return (
    <details>
      <summary>{t("server_text")}</summary>
      {lines}
    </details>
  );
};
