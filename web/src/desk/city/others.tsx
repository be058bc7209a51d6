/** Lists changes that another operator made while this form was open. */

import { t } from "../../core/texts/desk-city/index.ts";
import { say } from "../../core/texts/desk-terms/index.ts";
import { Icon } from "../../ui/icon.tsx";
import { SETTING_WORDS } from "../parts/fields.tsx";
import type { Change } from "../parts/merge.ts";

const shown = (value: unknown, field = ""): string => {
  if (value === undefined || value === null) return "–";
  if (typeof value === "number") return SETTING_WORDS.number(field, value);
  if (typeof value === "boolean") return value ? "✓" : "–";
  if (typeof value !== "object") return `${value}`;
  const { name } = value as { name?: unknown };
  return typeof name === "string" ? name : "…";
};

export const Others = ({ of }: { of: Change[] }) =>
  of.length === 0 ? null : (
    <section class="others" role="alert">
      <h2 class="side">
        <Icon name="alert" /> {t("others_changed")}
      </h2>
      <ul>
        {of.map(({ path, was, is, isOurs }) => (
          <li key={path.join()}>
            <bdi>{path.map((name) => say("field", name)).join(" › ")}</bdi>:{" "}
            {shown(was, path.at(-1))} → <b>{shown(is, path.at(-1))}</b>{" "}
            {isOurs && <span class="soft">({t("yours_stays")})</span>}
          </li>
        ))}
      </ul>
    </section>
  );
