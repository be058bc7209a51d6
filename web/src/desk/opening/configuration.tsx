/** Step that ends the test setting for webhooks, which only a node's file can do. */

import { t } from "../../core/texts/desk-opening/index.ts";
import { Copyable } from "./copyable.tsx";

export const ConfigurationStep = () => (
  <>
    <p>{t("configure")}</p>
    <Copyable text={"[webhooks]\nplain_on_loopback = false"} />
    <p class="soft small">{t("manual", { page: "docs/operate/configuration.md" })}</p>
  </>
);
