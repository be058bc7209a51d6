/** Guard of a commission that rises without the usual notice. */

import type { Signal } from "@preact/signals";
import { answer } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { t } from "../../core/texts/desk-decisions/index.ts";
import { Switch } from "../../ui/forms/switch.tsx";

/** `all` is true for the commission of the whole city. */
export const Consent = ({ value, all }: { value: Signal<boolean>; all?: boolean }) => (
  <Switch
    label={t(all ? "agreed" : "agreed_one")}
    on={value.value}
    onChange={(on) => {
      value.value = on;
    }}
  />
);

/** Commission of the city. `undefined` until it is read. */
export const useCityRate = (): number | null | undefined =>
  useContent("city rate", () => answer("GET /v1/admin/settings")).value?.now.commission_millionths;
