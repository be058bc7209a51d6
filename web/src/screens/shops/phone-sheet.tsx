/** The form for an order by telephone. */

import { answer, call } from "../../core/api/nodes.ts";
import { ALLERGENS, contentsOf } from "../../core/food/contents.ts";
import { money, span } from "../../core/format.ts";
import type { Allergen, BasketLine, Dish, Order, Quote, When } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { now } from "../../core/time/clock.ts";
import { AnyOf } from "../../ui/forms/any-of.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { Fold } from "../../ui/layout/fold.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { sends } from "../channels.ts";
import { city } from "../city.ts";
import { allergenWords } from "../dishes/allergens.ts";
import { RiskWarning } from "../dishes/contents-note.tsx";
import { TimeChoice } from "../orders/change.tsx";
import { Shown } from "../shown.tsx";
import type { CallerDraft } from "./caller.tsx";
import { CallerFields, draftAddress, isNamed, useCaller } from "./caller.tsx";
import { DishPicker } from "./dish-picker.tsx";
import { Entered, Unpaid } from "./entered.tsx";
import { RefusalNote, useAnswer, useFields, useSending } from "./parts.tsx";

type PhoneDraft = CallerDraft & {
  fulfilment: "delivery" | "pickup";
  basket: BasketLine[];
  when: When;
  note: string;
  allergies: Allergen[];
  pays?: "in_cash" | "by_link";
  isChecked?: boolean;
  placed?: Order;
  /** Dish whose options are open. */
  asked?: Dish;
};

const EMPTY: PhoneDraft = {
  phone: "",
  recipient: "",
  fulfilment: "delivery",
  basket: [],
  when: "asap",
  note: "",
  allergies: [],
};

/** Lists the ways to pay. Staff pass a link on themselves only if the city takes no cash. */
const waysToPay = (getsSms: boolean) => {
  const { no_cash, gateway } = city().value?.payment ?? {};
  const link = getsSms ? "by_link" : no_cash && "by_own_link";
  return [
    ...(no_cash ? [] : [{ value: "in_cash", text: shop("in_cash") } as const]),
    ...(gateway !== "none" && link ? [{ value: "by_link", text: shop(link) } as const] : []),
  ];
};

export const PhoneSheet = ({
  id,
  name,
  onClose,
}: {
  id: string;
  name?: string;
  onClose: () => void;
}) => {
  const [of, set] = useFields(EMPTY);
  const { problem, send } = useSending();
  const { phone, recipient, fulfilment, basket, when, note, allergies, point, placed } = of;
  const known = useCaller(id, of);
  const isWithheld = fulfilment === "pickup" && !phone.trim();
  const ways = waysToPay(sends("sms") && !known?.no_sms && !isWithheld);
  const pays = (ways.find((it) => it.value === of.pays) ?? ways[0])?.value;
  const hasDoor = fulfilment === "delivery";
  // The quote belongs to the member of staff, so it does not get the caller's street.
  const wanted = {
    restaurant_id: id,
    fulfilment,
    when,
    address: hasDoor && point ? { point, lines: "-" } : undefined,
  };
  const isPriced = basket.length > 0 && Boolean(point || !hasDoor) && !placed;
  const quote = useAnswer(isPriced ? { ...wanted, basket } : undefined, (body) =>
    call("POST /v1/quotes", { body }),
  );
  if (placed) return <Entered first={placed} onClose={onClose} />;
  const total = quote.value?.receipt.total;
  const submit = async (key: string) => {
    const address = hasDoor ? draftAddress(of) : undefined;
    set({ isChecked: true });
    if (of.asked) return document.querySelector(".shop-add")?.scrollIntoView({ block: "nearest" });
    if (!isNamed(of, hasDoor) || (hasDoor && !address)) return;
    if (!total) return quote.again();
    const body = {
      phone,
      recipient,
      basket,
      address,
      when,
      note,
      allergies,
      pay_by_link: pays === "by_link",
      expected_total: total.amount,
    };
    set({
      placed: await call("POST /v1/restaurant/{id}/phone-orders", {
        path: { id },
        body,
        key,
      }).finally(quote.again),
    });
  };
  const isPricing = isPriced && !(quote.value ?? quote.problem);
  const lacking = of.asked ? "dish_open" : basket.length === 0 && "no_dishes";
  const foot = (
    <div class="stack grow shop-foot">
      <OneOf
        chips
        bare
        label={shop("payment")}
        value={pays}
        options={ways}
        onChange={(pays) => set({ pays })}
      />
      <div class="stack">
        <RefusalNote text={of.isChecked && lacking ? shop(lacking) : (quote.problem ?? problem)} />
        {quote.value && <Promised of={quote.value} allergies={allergies} />}
        <Button kind="main" wide disabled={isPricing} onPress={() => send(submit)}>
          {total ? shop("order_for", { total: money(total) }) : shop("order")}
        </Button>
      </div>
    </div>
  );
  return (
    <Sheet wide title={shop("phone_order")} onClose={onClose} foot={foot} changed={of !== EMPTY}>
      <div class="stack">
        {name && <bdi class="strong">{name}</bdi>}
        {of === EMPTY && <Unpaid id={id} onOpen={(placed) => set({ placed })} />}
        <OneOf
          chips
          bare
          label={shop("way")}
          value={fulfilment}
          options={(["delivery", "pickup"] as const).map((value) => ({ value, text: shop(value) }))}
          onChange={(fulfilment) => set({ fulfilment })}
        />
        <CallerFields
          {...{ of, known, hasDoor }}
          isChecked={of.isChecked ?? false}
          onChange={set}
        />
      </div>
      <div class="stack">
        <Shown
          name={`caller-menu/${id}`}
          read={() => answer("GET /v1/restaurants/{id}/menu", { path: { id } })}
        >
          {(menu) => (
            <DishPicker
              menu={menu}
              fulfilment={fulfilment}
              at={when === "asap" ? now() : Date.parse(when.slot)}
              basket={basket}
              onChange={(basket) => set({ basket })}
              asked={of.asked}
              onAsk={(asked) => set({ asked })}
            />
          )}
        </Shown>
        <TimeChoice
          order={{ ...wanted, order_id: `${id}/${fulfilment}` }}
          when={when}
          onChange={(when) => set({ when })}
        />
        <Wishes of={of} set={set} />
      </div>
    </Sheet>
  );
};

const Wishes = ({ of, set }: { of: PhoneDraft; set: (change: Partial<PhoneDraft>) => void }) => (
  <>
    <Field
      label={fix("kitchen_note")}
      maxLength={300}
      value={{ value: of.note }}
      onInput={(note) => set({ note })}
    />
    <Fold title={shop("allergies")} value={allergenWords(of.allergies).join(", ")}>
      <AnyOf
        chips
        bare
        label={shop("allergies")}
        values={of.allergies}
        options={ALLERGENS.map((value) => ({ value, text: allergenWords([value]).join() }))}
        onChange={(allergies) => set({ allergies })}
      />
    </Fold>
  </>
);

const Promised = ({ of, allergies }: { of: Quote; allergies: string[] }) => (
  <>
    <RiskWarning of={of.receipt.lines.map((it) => contentsOf(it))} allergies={allergies} />
    <p role="status">
      {shop("expected", { time: span(of.promised.from, of.promised.to) })}{" "}
      {of.courier_shortage && <b>{shop("few_couriers")}</b>}
    </p>
  </>
);
