/** Form for a rating: stars, single dishes, a text, and a tip. Each part is optional. */

import { type Signal, useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { inCurrency, money } from "../../core/format.ts";
import type { Order } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { Shown } from "../../screens/shown.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Stars } from "../../ui/forms/stars.tsx";
import { Icon } from "../../ui/icon.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { pages } from "../pages.ts";
import { TipChoice } from "../pay/extras.tsx";
import { Ways } from "../pay/means.tsx";
import { useTipQuestion } from "../pay/tip-question.tsx";
import { rememberRated } from "./rated.ts";
import { explainTip, mayTip, useTipping } from "./tips.tsx";

export const RatePage = ({ id }: { id: string }) => (
  <Shown<Order>
    name={`order/${id}`}
    read={() => answer("GET /v1/order/{order_id}", { path: { order_id: id } })}
  >
    {(order) => <Rate order={order} />}
  </Shown>
);

/** Stars for a thumb up. A thumb down is one star. */
const UP = 5;
const DOWN = 1;

type Said = {
  restaurant: number | undefined;
  courier: number | undefined;
  dishes: Record<string, number>;
  text: string;
};

const sendStars = async (order: Order, { restaurant, courier, dishes, text }: Said) => {
  const { order_id, courier_id } = order;
  if (restaurant) {
    const body = {
      restaurant: { stars: restaurant },
      courier: courier ? { stars: courier } : undefined,
      dishes,
      text: text.trim() || undefined,
    };
    await call("POST /v1/rate/order/{order_id}", { path: { order_id }, body });
  } else if (courier && courier_id) {
    const body = { stars: courier, order_id };
    await call("POST /v1/rate/courier/{courier_id}", { path: { courier_id }, body });
  }
};

/** Sends the rating, and then the tip. The order's page shows what the bank says to the tip. */
const useRating = (order: Order) => {
  const restaurant = useSignal<number | undefined>();
  const courier = useSignal<number | undefined>();
  const dishes = useSignal<Record<string, number>>({});
  const tip = useSignal(0);
  const text = useText();
  const problem = useSignal<string | undefined>();
  const { wallet, send: sendTip } = useTipping(order);
  const { isMeant, sheet } = useTipQuestion();
  const needsKitchen = !restaurant.value && (text.value.trim() || hasThumbs(dishes));
  const send = async () => {
    problem.value = needsKitchen ? t("stars_first") : undefined;
    if (needsKitchen) return;
    const { total, tip: before } = order.receipt;
    if (!(await isMeant(tip.value, total.amount - before.amount))) return;
    try {
      const said = { restaurant: restaurant.value, courier: courier.value };
      await sendStars(order, { ...said, dishes: dishes.value, text: text.value });
      if (tip.value === 0) toast({ text: t("thanks"), kind: "good" });
      else if (!(await sendTip(tip.value))) return;
      rememberRated(order.order_id);
      pages.back(pages.to("order", { id: order.order_id }));
    } catch (error) {
      problem.value = explainTip(error);
    }
  };
  return { restaurant, courier, dishes, tip, text, problem, wallet, sheet, send };
};

const Given = ({ label, stars }: { label: string; stars: Signal<number | undefined> }) => (
  <Stars
    label={label}
    value={stars.value}
    onChange={(value) => {
      stars.value = value;
    }}
  />
);

const Rate = ({ order }: { order: Order }) => {
  const { restaurant, courier, dishes, tip, text, problem, wallet, sheet, send } = useRating(order);
  return (
    <div class="column stack">
      <section class="card stack">
        <Given label={order.restaurant_name ?? t("restaurant")} stars={restaurant} />
        <Thumbs order={order} dishes={dishes} />
        <Field label={t("your_review")} optional lines={3} value={text} maxLength={2_000} />
      </section>
      {order.courier_id && (
        <section class="card stack">
          <Given label={t("courier")} stars={courier} />
        </section>
      )}
      {mayTip(order) && (
        <section class="card stack" aria-label={t("tip")}>
          <h2>{t("tip")}</h2>
          <TipChoice tip={tip} dishes={order.receipt.dishes.amount} />
          {tip.value > 0 && <Ways wallet={wallet} />}
        </section>
      )}
      {problem.value && (
        <p class="problem" role="alert">
          <Icon name="alert" />
          {problem.value}
        </p>
      )}
      <Button kind="main" large wide onPress={send}>
        {tip.value > 0 ? t("send_with_tip", { amount: money(inCurrency(tip.value)) }) : t("send")}
      </Button>
      {sheet}
    </div>
  );
};

const hasThumbs = (dishes: Signal<Record<string, number>>) => Object.keys(dishes.value).length > 0;

type Thumbs = { order: Order; dishes: Signal<Record<string, number>> };

const Thumbs = ({ order, dishes }: Thumbs) => (
  <ul class="thumbs">
    {order.receipt.lines.map(({ dish_id: id, title }, at) => {
      const given = dishes.value[id];
      const give = (stars: number) => () => {
        const { [id]: before, ...others } = dishes.value;
        dishes.value = before === stars ? others : { ...others, [id]: stars };
      };
      return (
        <li key={`${id}${at}`} class="side">
          <bdi class="grow">{title}</bdi>
          <Button
            icon="like"
            pressed={given === UP}
            label={t("liked_it", { dish: title })}
            onPress={give(UP)}
          />
          <Button
            icon="dislike"
            pressed={given === DOWN}
            label={t("not_liked", { dish: title })}
            onPress={give(DOWN)}
          />
        </li>
      );
    })}
  </ul>
);
