/**
 * Dialogs for a delivery: offer it to a courier, take it from one, or decide about a failed
 * delivery.
 */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { distance } from "../../core/format.ts";
import { call } from "../../core/nodes.ts";
import type { Courier, DirectRequest, Point } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { metresBetween } from "../../map/projection.ts";
import { OneOf } from "../../ui/choice.tsx";
import { Empty } from "../../ui/empty.tsx";
import { useText } from "../../ui/field.tsx";
import { couriers, load, readCouriers } from "../now/overview.ts";
import { Deed, Reason } from "../parts/deed.tsx";
import { restaurant } from "../people/restaurants.ts";
import { courierName } from "../plans/courier-name.ts";

type Done = { onDone?: () => unknown };

/** Maximum number of couriers that are listed, the nearest first. */
const NEAR = 12;
/** Maximum number of other deliveries of a courier who can get this one as well. */
const MOST_CARRIED = 2;

export const candidates = (all: Courier[], from: Point | undefined) =>
  all
    .filter(({ online, offered, carrying }) => online && !offered && carrying.length < MOST_CARRIED)
    .map((courier) => ({
      courier,
      metres: from && courier.position ? metresBetween(from, courier.position) : undefined,
    }))
    .sort((a, b) => (a.metres ?? 1e9) - (b.metres ?? 1e9))
    .slice(0, NEAR);

export const OfferDeed = (props: { deliveryId: string; from: string } & Done) => {
  const { deliveryId: id, from, onDone = load } = props;
  const chosen = useSignal<string | undefined>(undefined);
  useEffect(() => void couriers().load(readCouriers), []);
  const near = candidates(couriers().value?.data ?? [], restaurant(from)?.position);
  const offer = async () => {
    await call("POST /v1/admin/delivery/{id}/offer", {
      path: { id },
      body: { courier_id: chosen.value ?? "" },
    });
    await onDone();
  };
  return (
    <Deed
      title={t("offer_title")}
      what={t("offer_what")}
      act={t("offer")}
      done={t("offered")}
      waits={!chosen.value}
      onDo={offer}
    >
      {near.length === 0 ? (
        <Empty icon="bike" title={t("nobody_free")} />
      ) : (
        <OneOf
          label={t("couriers")}
          value={chosen.value}
          options={near.map(({ courier, metres }) => ({
            value: courier.courier_id,
            text: `${courierName(courier.courier_id)} · ${say("vehicle", courier.vehicle)}`,
            detail:
              courier.carrying.length === 0
                ? t("free")
                : t("carries", { count: courier.carrying.length }),
            end: metres === undefined ? t("no_position") : distance(metres),
          }))}
          onChange={(value) => {
            chosen.value = value;
          }}
        />
      )}
    </Deed>
  );
};

export const UnassignDeed = ({ deliveryId: id, onDone = load }: { deliveryId: string } & Done) => {
  const reason = useText();
  const take = async () => {
    const body = { reason: reason.value };
    await call("POST /v1/admin/delivery/{id}/unassign", { path: { id }, body });
    await onDone();
  };
  return (
    <Deed
      bad
      title={t("unassign_title")}
      what={t("unassign_what")}
      act={t("unassign")}
      done={t("unassigned")}
      waits={!reason.value.trim()}
      onDo={take}
    >
      <Reason value={reason} />
    </Deed>
  );
};

type To = DirectRequest["to"];
/** Decisions that are possible in each state of a delivery. */
const WAYS: Record<string, To[]> = {
  failed: ["resumed", "returning", "returned", "disposed", "lost"],
  returning: ["returned", "resumed", "disposed", "lost"],
  picked_up: ["delivered", "lost"],
  at_door: ["delivered", "lost"],
};
export const canBeDirected = (state: string | null | undefined): boolean => (state ?? "") in WAYS;

export const DirectDeed = (props: { deliveryId: string; state: string } & Done) => {
  const { deliveryId: id, state, onDone = load } = props;
  const to = useSignal<To | undefined>(undefined);
  const reason = useText();
  const direct = async () => {
    const body = { to: to.value ?? "resumed", reason: reason.value };
    await call("POST /v1/admin/delivery/{id}/direct", { path: { id }, body });
    await onDone();
  };
  return (
    <Deed
      title={t("direct_title")}
      what={t("direct_what")}
      act={to.value ? say("to", to.value) : t("decide")}
      bad={to.value === "lost" || to.value === "disposed"}
      done={t("decided")}
      waits={!(to.value && reason.value.trim())}
      onDo={direct}
    >
      <OneOf
        label={t("what_now")}
        value={to.value}
        options={(WAYS[state] ?? []).map((way) => ({
          value: way,
          text: say("to", way),
          detail: say("then", way),
        }))}
        onChange={(value) => {
          to.value = value;
        }}
      />
      <Reason value={reason} />
    </Deed>
  );
};
