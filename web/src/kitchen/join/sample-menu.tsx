/** Tells the owner of an imported restaurant that its menu is invented, and offers two ways out. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { j } from "../../core/texts/kitchen-join/index.ts";
import { AccountForm } from "../../screens/login/form.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { menu } from "../menu/menu.ts";
import { house } from "../shift/house.ts";
import { here } from "../shift/tablet.ts";

type Way = "clear" | "confirm";

/** `version` is that of the menu on the screen. A newer one is neither removed nor confirmed. */
export const SampleMenu = ({ version }: { version: number }) => {
  const opened = useSignal<Way | undefined>();
  if (!house.content().value?.sample) return null;
  const way = opened.value;
  const open = (to?: Way) => () => {
    opened.value = to;
  };
  const act = async () => {
    const path = here();
    const headers = { "If-Match": `"${version}"` };
    try {
      if (way === "clear")
        await call("PUT /v1/restaurant/{id}/menu", {
          path,
          headers,
          body: { categories: [], dishes: [] },
        });
      else await call("POST /v1/restaurant/{id}/confirm-menu", { path, body: { version } });
      opened.value = undefined;
    } finally {
      await Promise.all([menu.refresh(), house.refresh()]);
    }
  };
  return (
    <section class="card stack">
      <h2>{j("sample")}</h2>
      <p>{j("menu_invented")}</p>
      <div class="side wrap">
        <Button icon="erase" onPress={open("clear")}>
          {j("clear")}
        </Button>
        <Button icon="check" onPress={open("confirm")}>
          {j("confirm")}
        </Button>
      </div>
      {way && (
        <Sheet title={j(way)} onClose={open()}>
          <AccountForm action={j(`${way}_act`)} onSend={act}>
            {() => <p>{j(`${way}_what`)}</p>}
          </AccountForm>
        </Sheet>
      )}
    </section>
  );
};
