/** Orders that the desk enters, and the actions for orders that are not from the app. */

import { call } from "../../core/api/nodes.ts";
import { money } from "../../core/format.ts";
import type { Order } from "../../core/schema.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { OwnSteps } from "../../screens/shops/own-steps.tsx";
import { LinkLine, useFields } from "../../screens/shops/parts.tsx";
import { PhoneSheet } from "../../screens/shops/phone-sheet.tsx";
import { RequestSheet } from "../../screens/shops/request-sheet.tsx";
import { RequestDetails } from "../../screens/shops/requests.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { pageOf } from "../pages.ts";
import { closeOver, openOver } from "../parts/over.ts";
import { knownRestaurants, useRestaurants } from "../people/restaurants.ts";
import { may } from "../rights.ts";

export const EnterButtons = () =>
  may("support") ? (
    <div class="side wrap">
      <Button icon="phone" onPress={() => openOver(<ForRestaurant what="phone_order" />)}>
        {shop("phone_order")}
      </Button>
      <Button icon="bike" onPress={() => openOver(<ForRestaurant what="call_courier" />)}>
        {shop("call_courier")}
      </Button>
    </div>
  ) : null;

const ForRestaurant = ({ what }: { what: "phone_order" | "call_courier" }) => {
  const [{ id, name, typed }, set] = useFields({ id: "", name: "", typed: "" });
  useRestaurants();
  if (id)
    return what === "phone_order" ? (
      <PhoneSheet name={name} id={id} onClose={closeOver} />
    ) : (
      <RequestSheet name={name} id={id} onClose={closeOver} />
    );
  const found = knownRestaurants().filter((it) =>
    it.name.toLowerCase().includes(typed.trim().toLowerCase()),
  );
  return (
    <Sheet title={shop(what)} onClose={closeOver}>
      <Field
        type="search"
        label={shop("restaurant")}
        value={{ value: typed }}
        onInput={(typed) => set({ typed })}
      />
      <Rows>
        {found.slice(0, 20).map((it) => (
          <Row
            key={it.restaurant_id}
            title={<bdi>{it.name}</bdi>}
            detail={<bdi>{it.address}</bdi>}
            onPress={() => set({ id: it.restaurant_id, name: `${it.name}, ${it.address}` })}
          />
        ))}
      </Rows>
    </Sheet>
  );
};

const SOURCES: Record<string, "phone_order" | "own_page" | "requests"> = {
  phone: "phone_order",
  own_page: "own_page",
  courier_request: "requests",
};

export const OrderKindCard = ({ order, onDone }: { order: Order; onDone: () => unknown }) => {
  const { kind, restaurant_id: id, order_id } = order;
  if (!kind) return null;
  const [source, isOwn] = [SOURCES[kind.source], kind.delivered_by === "restaurant"];
  return (
    <section class="card stack">
      <p class="side wrap">
        {source && <Badge>{shop(source)}</Badge>}
        {isOwn && <Badge>{shop("own_delivery")}</Badge>}
        {kind.courier_fee && shop("fee", { fee: money(kind.courier_fee) })}
        {kind.entered_by && <a href={pageOf(kind.entered_by)}>{shop("entered_by")}</a>}
      </p>
      {kind.tracking_url && <LinkLine label={shop("tracking_link")} text={kind.tracking_url} />}
      {may("support") && source === "requests" && (
        <Button
          onPress={() =>
            openOver(<RequestDetails id={id} orderId={order_id} onClose={closeOver} />)
          }
        >
          {shop("delivery")} {order.number}
        </Button>
      )}
      {may("support") &&
        isOwn &&
        ["accepted", "preparing", "ready", "handed_off"].includes(order.state) && (
          <OwnSteps
            isOut={order.state === "handed_off"}
            number={order.number}
            report={(body) =>
              call("POST /v1/restaurant/{id}/order/{order_id}/own-delivery", {
                path: { id, order_id },
                body,
              }).then(onDone)
            }
          />
        )}
    </section>
  );
};
