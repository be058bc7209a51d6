/** One-time codes and other messages of a city that sends none yet. */

import { time } from "../../core/format.ts";
import { call } from "../../core/nodes.ts";
import { t } from "../../core/texts/desk-opening/index.ts";
import { Fresh } from "./fresh.tsx";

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
