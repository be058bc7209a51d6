/** The address of a running order, and the ways to change it or to add dishes. */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { answer, call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { useContent } from "../../core/api/store.ts";
import { withRefusals } from "../../core/food/options.ts";
import { day, inCurrency, list, money, time } from "../../core/format.ts";
import type { Address, BasketLine, Dish, Menu, Order } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t as paying } from "../../core/texts/paying/index.ts";
import { now } from "../../core/time/clock.ts";
import { metresBetween } from "../../map/projection.ts";
import { RiskWarning } from "../../screens/dishes/contents-note.tsx";
import { inWords } from "../../screens/dishes/menus.ts";
import { priceOf } from "../../screens/dishes/prices.ts";
import { ChangeSheet } from "../../screens/orders/change.tsx";
import {
  type CardSource,
  type Correcting,
  CorrectionSheet,
  refuseChange,
} from "../../screens/orders/correction.tsx";
import { Shown } from "../../screens/shown.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Opens } from "../../ui/layout/opens.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { DishSheet } from "../menu/dish-sheet.tsx";
import { contentsOfLine } from "../menu/fit.ts";
import { menuName, readMenu } from "../menu/read.ts";
import { paymentOf } from "../pay/cards.ts";
import { useWallet, Ways } from "../pay/means.tsx";
import { forgetDoor, wishFor } from "../wish.ts";
import { Confirm, declineOf } from "./pay-again.tsx";

type Changing = Pick<Correcting, "order" | "onChange">;

const MOST_DISHES = 30;

/** Shows the address, and the changes that wait for an answer. */
export const Corrections = ({ order, onChange }: Changing) => {
  const { address, addition } = order;
  const dishes = list(addition?.lines.map((it) => `${it.quantity} × ${it.title}`) ?? []);
  return (
    <>
      <Proposed {...{ order, onChange }} />
      {address && (
        <p>
          <Icon name="home" /> <bdi class="strong">{address.lines}</bdi>
          {address.door_note && (
            <>
              {" "}
              · <bdi>{address.door_note}</bdi>
            </>
          )}
        </p>
      )}
      {addition && (
        <p role="status">
          {fix.find(`addition_${addition.state}`)} <bdi>{dishes}</bdi>
        </p>
      )}
    </>
  );
};

export const ChangeButton = ({ kind, ...props }: Changing & { kind?: "main" }) => (
  <Opens icon="edit" kind={kind} text={fix("change_order")}>
    {(onClose) => <Change {...props} onClose={onClose} />}
  </Opens>
);

export const AddButton = ({ order, onChange }: Changing) => {
  const withdraw = async () => {
    await call("POST /v1/order/{order_id}/addition", {
      path: { order_id: order.order_id },
      body: { basket: [] },
    }).catch(complain);
    await onChange();
  };
  if (order.addition?.state === "asked")
    return (
      <Button icon="turn" onPress={withdraw}>
        {fix("withdraw")}
      </Button>
    );
  return ["placed", "accepted", "preparing"].includes(order.state) ? (
    <Opens icon="add" text={fix("add_dishes")}>
      {(onClose) => <Add {...{ order, onChange, onClose }} />}
    </Opens>
  ) : null;
};

const Proposed = ({ order, onChange }: Changing) => {
  if (!order.proposed_change) return null;
  return (
    <section class="card stack" aria-label={fix("proposed")}>
      <h2>{fix("proposed")}</h2>
      <p role="status">{fix("proposed_hint")}</p>
      <Opens icon="edit" kind="main" text={fix("look_at_it")}>
        {(onClose) => <Agree {...{ order, onChange, onClose }} />}
      </Opens>
    </section>
  );
};

const Agree = (props: Correcting) => {
  const { order, onChange, onClose } = props;
  // A newer proposal must not take the place of the one that the customer is reading.
  const seen = useSignal(order.proposed_change).value;
  const card = useCard(order);
  if (!seen) return null;
  const { lines, address, when, revision } = seen;
  const [total, path] = [money(seen.total), { order_id: order.order_id }];
  return (
    <CorrectionSheet
      {...props}
      card={card}
      title={fix("proposed")}
      act={fix("agree", { total })}
      body={{ accept: true, revision }}
      isTyped={false}
      send={(body, key) => call("POST /v1/order/{order_id}/proposed-change", { path, body, key })}
    >
      {lines.map((line, place) => (
        <p key={place} class="side">
          <bdi class="grow strong">
            + {line.quantity} × {line.title}
          </bdi>
          {money(line.total)}
        </p>
      ))}
      {address && (
        <p>
          <Icon name="home" /> <bdi class="strong">{address.lines}</bdi>
        </p>
      )}
      {when && (
        <p>
          <Icon name="clock" />{" "}
          {when === "asap" ? fix("asap") : `${day(when.slot)}, ${time(when.slot)}`}
        </p>
      )}
      <p>{fix("new_total", { total, before: money(order.receipt.total) })}</p>
      <Button wide onPress={() => refuseChange(order).then(onChange).then(onClose)}>
        {fix("keep_order")}
      </Button>
    </CorrectionSheet>
  );
};

const readSaved = () => answer("GET /v1/me/addresses");

const complain = (error: unknown) => toast({ text: explain(error).text, kind: "bad" });

export const SaveAddress = ({ address }: { address: Address }) => {
  const saved = useContent("addresses", readSaved);
  if (saved.value?.addresses.every(({ lines }) => lines !== address.lines) !== true) return null;
  const save = () =>
    call("POST /v1/me/addresses", { body: address }).then(() => saved.refresh(readSaved), complain);
  return (
    <Button icon="heart" onPress={save}>
      {fix("save_address")}
    </Button>
  );
};

const useCard = ({ payments }: Order): CardSource => {
  const wallet = useWallet({ named: true });
  return {
    read: () => wallet.ready().then((means) => means && paymentOf(means)),
    show: (attempt, again, giveUp) => {
      if (attempt?.action_url)
        return (
          <>
            <Confirm of={attempt} stays hint={fix("bank_waits")} onChange={again} />
            <Button wide onPress={giveUp}>
              {paying("other_way")}
            </Button>
          </>
        );
      if (attempt && attempt.state !== "failed") return <p role="status">{fix("bank_waits")}</p>;
      return (
        <>
          <p role="status">
            {attempt && declineOf(attempt)}{" "}
            {payments?.some((it) => it.at_once && it.state === "authorized")
              ? paying("new_total")
              : fix("card_again")}
          </p>
          <Ways wallet={wallet} once />
        </>
      );
    },
  };
};

/** Distance up to which another pin is a correction of a saved address, and not another place. */
const CORRECTION_M = 200;

const Change = (props: Correcting) => {
  const old = useRef(props.order.address).current;
  const all = useContent("addresses", readSaved);
  const saved = all.value?.addresses.find(({ lines }) => lines === old?.lines);
  const isUsual = (to: Address) => !saved || metresBetween(saved.point, to.point) <= CORRECTION_M;
  const keep = async (to: Address) => {
    const door = { street: to.lines, point: to.point, note: to.door_note ?? undefined };
    forgetDoor(old?.lines ?? "");
    wishFor({ door });
    if (!saved) return;
    const [path, body] = [{ id: saved.address_id }, { ...to, label: saved.label }];
    await call("PUT /v1/me/addresses/{id}", { path, body }).catch(complain);
    await all.refresh(readSaved);
  };
  return <ChangeSheet {...props} card={useCard(props.order)} memory={{ isUsual, keep }} />;
};

const Add = (props: Correcting) => {
  const { order_id, restaurant_id: id, restaurant_name: name, allergies } = props.order;
  const basket = useSignal<BasketLine[]>([]);
  const opened = useSignal<Dish | undefined>();
  const words = useText();
  const open = (dish?: Dish) => () => {
    opened.value = dish;
  };
  const put = (lines: BasketLine[]) => {
    basket.value = lines;
  };
  const fits = (dish: Dish) =>
    inWords(dish.title).toLowerCase().includes(words.value.trim().toLowerCase());
  return (
    <CorrectionSheet
      {...props}
      card={useCard(props.order)}
      title={fix("add_dishes")}
      act={fix("show_price")}
      body={basket.value.length > 0 ? { basket: basket.value } : undefined}
      send={(body, key) =>
        call("POST /v1/order/{order_id}/addition", { path: { order_id }, body, key })
      }
    >
      <p class="soft">{fix("add_hint")}</p>
      <Shown<Menu> name={menuName(id)} read={readMenu(id)}>
        {(menu) => (
          <>
            {basket.value.map((line, place) => (
              <p key={place} class="side">
                <bdi class="grow strong">
                  {line.quantity} ×{" "}
                  {inWords(menu.dishes.find((it) => it.dish_id === line.dish_id)?.title)}
                </bdi>
                <Button kind="quiet" onPress={() => put(basket.value.toSpliced(place, 1))}>
                  {fix("remove")}
                </Button>
              </p>
            ))}
            <RiskWarning
              of={basket.value.map((line) => contentsOfLine(menu, line))}
              allergies={allergies}
            />
            <Field type="search" icon="search" label={fix("find_dish")} value={words} />
            <Rows>
              {menu.dishes
                .filter(fits)
                .slice(0, MOST_DISHES)
                .map((dish) => (
                  <Row
                    key={dish.dish_id}
                    title={<bdi>{inWords(dish.title)}</bdi>}
                    detail={money(inCurrency(priceOf(dish, props.order.fulfilment, now())))}
                    onPress={open(dish)}
                  />
                ))}
            </Rows>
            {opened.value && (
              <DishSheet
                {...{ menu, name }}
                dish={opened.value}
                onClose={open()}
                onAdd={(line) => put([...basket.value, withRefusals(menu, line)])}
              />
            )}
          </>
        )}
      </Shown>
    </CorrectionSheet>
  );
};
