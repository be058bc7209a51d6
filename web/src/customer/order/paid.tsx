/** The page to which a bank returns. It only shows what the gateway has told the city. */

import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { small } from "../../core/device/device.ts";
import { money } from "../../core/format.ts";
import { account, needLogin } from "../../core/login/session.ts";
import { t as paying } from "../../core/texts/paying/index.ts";
import { stateText } from "../../screens/shops/parts.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { pages } from "../pages.ts";
import { BACK, type WayBack } from "../pay/local.tsx";
import { useLink } from "./links.tsx";

export const PaidPage = () => {
  const { query } = pages.now.value;
  const path = { payment_id: query.get("payment_id") || "-", proof: query.get("proof") || "-" };
  const { value: of, instead } = useLink(() =>
    call("GET /v1/payment-results/{payment_id}/{proof}", { path, anonymous: true }),
  );
  useEffect(() => {
    const back = small.read<WayBack>(BACK);
    if (back?.payment_id === path.payment_id) pages.go(back.page, "replace");
  }, []);
  if (!of) return instead;
  const show = async () => {
    await needLogin();
    if (account.value) pages.go(pages.to("order", { id: of.order_id }));
  };
  return (
    <section class="card stack">
      <bdi class="soft">
        {of.restaurant_name} · {of.number} · {money(of.amount)}
      </bdi>
      <h2 aria-live="polite">{paying.find(`result_${of.result}`)}</h2>
      <p class="strong">{stateText({ state: of.order_state })}</p>
      <p>
        {paying("go_back")} {paying("finish_change")}
      </p>
      <Button wide onPress={show}>
        {paying("show_here")}
      </Button>
    </section>
  );
};
