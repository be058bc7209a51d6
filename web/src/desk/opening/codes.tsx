/** One-time codes and other messages of a city that sends none yet. */

import { call } from "../../core/api/nodes.ts";
import { time } from "../../core/format.ts";
import type { OpeningStep } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-opening/index.ts";
import { Fresh } from "../parts/fresh.tsx";
import { may } from "../rights.ts";
import { checklist, openingPage } from "./checklist.ts";

const LOOK_MS = 3_000;

export const Codes = () => (
  <>
    <h2>{t("codes")}</h2>
    <p class="soft">{t("codes_about")}</p>
    <Fresh read={() => call("GET /v1/admin/notices/unsent")} every_ms={LOOK_MS}>
      {({ messages }) => (
        <ul class="stack">
          {messages.length === 0 && <li>{t("no_codes")}</li>}
          {messages.map(({ at, hint, title, text }) => (
            <li key={`${at} ${hint} ${text}`} class="opening-message">
              <b>{[time(at), hint, title].filter(Boolean).join(" · ")}</b>
              <p>{text}</p>
            </li>
          ))}
        </ul>
      )}
    </Fresh>
  </>
);

/** Link to the codes, for operators of a city that sends no messages. */
export const CodesLink = ({ steps = checklist().value?.steps }: { steps?: OpeningStep[] }) =>
  may("operator") && steps?.some(({ step, test_only }) => step === "messages" && test_only) ? (
    <a href={openingPage("codes")}>{t("codes")}</a>
  ) : null;
