/** Ways to reach the courier, the restaurant and the support, and the place of a pickup. */

import { wayTo } from "../../core/device/way-to.ts";
import { spacedPhone } from "../../core/phone.ts";
import type { Order, OrderStatus } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { SupportContact } from "../../screens/company.tsx";
import { ButtonLink } from "../../ui/forms/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { useRestaurantOf } from "./live.ts";

export const Contacts = ({ order, status }: { order: Order; status?: OrderStatus }) => {
  const calls = [
    { title: t("call_courier"), phone: status?.courier_phone },
    { title: t("call_restaurant"), phone: useRestaurantOf(order)?.phone },
  ].filter(({ phone }) => phone);
  return (
    <>
      {calls.length > 0 && (
        <Rows>
          {calls.map(({ title, phone }) => (
            <Row
              key={title}
              picture={<Icon name="phone" />}
              title={title}
              detail={<bdi>{spacedPhone(phone ?? "")}</bdi>}
              href={`tel:${phone}`}
            />
          ))}
        </Rows>
      )}
      <SupportContact />
      <p class="soft small">{t("name_the_order", { number: order.number })}</p>
    </>
  );
};

export const PickupPlace = ({ order, isMain }: { order: Order; isMain?: boolean }) => {
  const restaurant = useRestaurantOf(order);
  if (!restaurant) return null;
  const { name, address, position: point, phone } = restaurant;
  return (
    <>
      <p>
        {t("collect_at")} <bdi class="strong">{name}</bdi>
        <br />
        <bdi>{address}</bdi>
      </p>
      <div class="side wrap ways">
        <ButtonLink
          kind={isMain ? "main" : "plain"}
          icon="way"
          href={wayTo({ point, label: name }, navigator.userAgent)}
        >
          {t("directions")}
        </ButtonLink>
        {phone && (
          <ButtonLink icon="phone" href={`tel:${phone}`}>
            {t("call_restaurant")}
          </ButtonLink>
        )}
      </div>
    </>
  );
};
