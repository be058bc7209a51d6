/**
 * Address on the payment page, with floor, note for the courier, and the way of handing over the
 * food.
 */

import { type Signal, useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { t as checkoutText } from "../../core/texts/checkout/index.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { PinWarning } from "../../screens/places/pin-warning.tsx";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { Icon } from "../../ui/icon.tsx";
import { MapView } from "../../ui/map-view.tsx";
import { checkoutOf, putCheckout } from "../basket-changes.ts";
import { Doors } from "../find/doors.tsx";
import { PlaceSearch } from "../find/place-search.tsx";
import { Where } from "../find/where.tsx";
import { ownOrders } from "../order/orders.ts";
import { only, pages } from "../pages.ts";
import { restaurantOf } from "../restaurant.ts";
import { type Door, doorLines, wish, wishFor } from "../wish.ts";
import type { Answer } from "./answers.ts";
import { entryOf, hasOwnOrders } from "./entries.ts";
import { Part } from "./part.tsx";

type DoorPart = {
  id: string;
  answer: Answer | undefined;
  problem: string | undefined;
  /** Reason why the order cannot be left at the door. */
  conflict: string | undefined;
  /** Number of times that the customer tried to continue without an address. */
  asked: Signal<number>;
};

export const DoorPart = (props: DoorPart) => {
  const { id, answer, problem, asked } = props;
  const isOpen = useSignal(false);
  const { door, fulfilment } = wish();
  const open = (value: boolean) => () => {
    isOpen.value = value;
    asked.value = 0;
  };
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // After an attempt to continue, the first missing field is scrolled into view.
    if (asked.value > 0) place.current?.querySelector("input")?.focus();
  }, [asked.value]);
  const isOurs = answer?.about === "door" || answer?.about === "fulfilment";
  const other = fulfilment === "pickup" ? "delivery" : "pickup";
  return (
    <Part
      title={fulfilment === "pickup" ? t("pick_up_at") : t("bring_to")}
      row={{
        icon: "place",
        value: (
          <bdi>
            {fulfilment === "pickup" ? restaurantOf(id).value?.address : door && choiceOf(id, door)}
          </bdi>
        ),
        opens: fulfilment === "delivery" && (asked.value > 0 || isNewDoor(door)),
      }}
      problem={isOurs ? problem : props.conflict}
      answers={
        !isOurs ? (
          <InPerson id={id} />
        ) : (
          <>
            <Button onPress={() => wishFor({ fulfilment: other })}>{t(`take_${other}`)}</Button>
            {answer?.about === "door" && (
              <>
                <Button onPress={open(true)}>{t("other_address")}</Button>
                {!only && <ButtonLink href={pages.to("find")}>{t("other_restaurants")}</ButtonLink>}
              </>
            )}
          </>
        )
      }
    >
      {fulfilment === "pickup" ? (
        <Street text={restaurantOf(id).value?.address} onChange={open(true)} />
      ) : (
        <div ref={place} class="stack">
          <Street text={door?.street} onChange={open(true)} />
          {door ? <DoorFields key={door.street} {...props} door={door} /> : <Choose />}
        </div>
      )}
      {isOpen.value && <Where done={checkoutText("address_done")} onClose={open(false)} />}
    </Part>
  );
};

/** Returns whether the address may lack a floor or a note, since no order has gone there yet. */
const isNewDoor = (door: Door | undefined) =>
  !door ||
  (hasOwnOrders() &&
    !door.address_id &&
    !ownOrders().value?.data.some((it) => it.address?.lines === doorLines(door)));

const choiceOf = (id: string, door: Door) => {
  const { contactless, pin } = checkoutOf(id);
  const way = contactless ? t("at_the_door") : pin && t("for_a_pin");
  return [doorLines(door), door.note?.trim(), way].filter(Boolean).join(" · ");
};

const Street = ({ text, onChange }: { text?: string; onChange: () => void }) => (
  <div class="side">
    <bdi class="grow strong">{text}</bdi>
    <Button kind="quiet" onPress={onChange}>
      {t("change")}
    </Button>
  </div>
);

/** Button that takes back the wish to leave the order at the door. */
export const InPerson = ({ id }: { id: string }) => (
  <Button onPress={() => putCheckout(id, { contactless: false })}>{t("into_my_hands")}</Button>
);

/** Search for an address, for customers who have not entered one yet. */
const Choose = () => {
  const choose = (door: Door) => wishFor({ door });
  return (
    <div class="stack">
      <PlaceSearch onChoose={choose} />
      <Doors takesOnly onChoose={choose} />
    </div>
  );
};

/**
 * Map for correcting the position of the address, because the search may only know the middle of
 * the street.
 */
const Spot = ({ door }: { door: Door }) => {
  const first = useRef(door.point).current;
  return (
    <div class="spot">
      <MapView
        label={t("your_door")}
        pins={[]}
        fit={[first]}
        onMove={(point) =>
          wishFor({ door: { ...(wish().door ?? door), point, address_id: undefined } })
        }
      >
        <span class="middle" aria-hidden="true">
          <Icon name="home" />
        </span>
      </MapView>
      <p class="soft small">{t("move_map")}</p>
    </div>
  );
};

const DoorFields = ({ id, door, asked }: DoorPart & { door: Door }) => {
  const contactless = entryOf(id, "contactless");
  const pin = entryOf(id, "pin");
  const moves = useSignal(0);
  const isLacking = door.lacksNumber && !door.unit?.trim();
  // A saved address is sent unchanged. If the customer edits it, it is sent as a new one.
  const change = (words: Partial<Door>) =>
    wishFor({ door: { ...(wish().door ?? door), ...words, address_id: undefined } });
  return (
    <div class="stack">
      {door.lacksNumber && <Spot key={moves.value} door={door} />}
      {door.lacksNumber && (
        <PinWarning
          lines={doorLines(door)}
          point={door.point}
          onMove={(point) => {
            change({ point });
            moves.value++;
          }}
        />
      )}
      <Field
        label={
          !door.lacksNumber ? t("floor") : door.street ? t("number_and_floor") : t("whole_address")
        }
        optional={!door.lacksNumber}
        value={{ value: door.unit ?? "" }}
        invalid={asked.value > 0 && isLacking ? t("number_missing") : undefined}
        onInput={(value) => change({ unit: value })}
      />
      <Field
        label={t("door_note")}
        optional
        value={{ value: door.note ?? "" }}
        maxLength={300}
        placeholder={t("door_note_example")}
        onInput={(value) => change({ note: value })}
      />
      <OneOf
        chips
        bare
        label={t("handing_over")}
        value={contactless.value ? "door" : "hand"}
        options={[
          { value: "hand", text: t("into_my_hands") },
          { value: "door", text: t("at_the_door") },
        ]}
        onChange={(value) => {
          contactless.value = value === "door";
        }}
      />
      {!contactless.value && (
        <Switch
          label={t("for_a_pin")}
          detail={t("for_a_pin_hint")}
          on={pin.value}
          onChange={(on) => {
            pin.value = on;
          }}
        />
      )}
    </div>
  );
};

export const OwnDeliveryNote = ({ id }: { id: string }) =>
  wish().fulfilment === "delivery" && restaurantOf(id).value?.delivers_itself ? (
    <p class="soft">{shop("delivers_itself")}</p>
  ) : null;
