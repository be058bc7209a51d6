/** API keys and webhooks of the city, or of one restaurant. */

import { useSignal } from "@preact/signals";
import type { ComponentChild } from "preact";
import { t } from "../../core/texts/integrations/index.ts";
import { Keys } from "./keys.tsx";
import { Webhooks } from "./webhooks.tsx";

export const Integrations = ({ restaurantId }: { restaurantId?: string }) => {
  const sheet = useSignal<ComponentChild>(null);
  const show = (next: ComponentChild) => {
    sheet.value = next;
  };
  return (
    <div class="stack">
      <p class="soft">{t("about")}</p>
      <Keys restaurant_id={restaurantId} show={show} />
      <Webhooks restaurant_id={restaurantId} show={show} />
      {sheet.value}
    </div>
  );
};
