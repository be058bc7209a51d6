/** Delivery zones with their fees. Their borders can be changed on a map. */

import { type Signal, useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { answer, call } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import type { Point, Zone, Zones } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { isIn } from "../../map/areas.ts";
import type { Ground } from "../../map/tiles.ts";
import { city } from "../../screens/city.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { showInvalidField } from "../../ui/forms/invalid.ts";
import { MapView, type Pin } from "../../ui/map-view.tsx";
import type { Draft } from "../parts/draft.ts";
import { Fields } from "../parts/fields.tsx";
import { rounded, square, withCorner, withMiddle } from "./corners.ts";
import { WAY } from "./fees.tsx";
import { Terms } from "./terms.tsx";
import "./zones.css";

const LEAST = 3;

export const ZonesPage = () => {
  const chosen = useSignal(0);
  return (
    <Terms<Zones>
      about={t("zones_about")}
      read={() => call("GET /v1/admin/zones")}
      put={async (asked) => (await answer("PUT /v1/admin/zones", asked)).value}
    >
      {(draft, isFixed) => <Editor draft={draft} chosen={chosen} isFixed={isFixed} />}
    </Terms>
  );
};

type Edited = { draft: Draft<Zones>; chosen: Signal<number>; isFixed: boolean };

export const Editor = ({ draft, chosen, isFixed }: Edited) => {
  const { zones } = draft.value.value;
  const at = Math.min(chosen.value, zones.length - 1);
  const zone = zones[at];
  const put = (changed?: Zone) =>
    draft.set({ zones: zones.flatMap((one, place) => (place === at ? (changed ?? []) : one)) });
  const fees = useContent("fees", () => answer("GET /v1/admin/fees"));
  const add = () => {
    const area = square(centreOf(zones));
    const names = [t("new_zone"), ...zones.map((_, place) => `${t("new_zone")} ${place + 2}`)];
    const name = names.find((free) => zones.every((one) => one.name !== free)) ?? "";
    draft.set({ zones: [...zones, { name, area, fee: fees.value?.now.delivery ?? {} }] });
    chosen.value = zones.length;
    scrollTo(0, 0);
  };
  // An invalid field must stay in view: its zone would be saved with the last valid value.
  const choose = (place: number) => {
    if (!showInvalidField(document.body)) chosen.value = place;
  };
  const taken = zones.filter((one) => one !== zone).map(({ name }) => name);
  return (
    <div class="zones">
      {/* A new map shows all zones, wherever the old one was moved. */}
      <ZoneMap
        key={zones.length}
        zones={zones}
        at={at}
        isFixed={isFixed}
        onChoose={choose}
        onChange={put}
      />
      <div class="stack">
        {zones.length > 0 && (
          <ol class="rows card">
            {zones.map(({ name, zone_id }, place) => (
              <li key={zone_id ?? place}>
                <button
                  type="button"
                  class="row"
                  aria-pressed={place === at}
                  onClick={() => choose(place)}
                >
                  <bdi class="grow">{name}</bdi>
                </button>
              </li>
            ))}
          </ol>
        )}
        {zones.length === 0 && <p class="soft">{t("no_zones")}</p>}
        {!isFixed && (
          <Button saves icon="add" onPress={add}>
            {t("add_zone")}
          </Button>
        )}
        {zone && (
          <section class="card stack" key={`${at}of${zones.length}`}>
            <ZoneFields zone={zone} taken={taken} isFixed={isFixed} onChange={put} />
            {!isFixed && (
              <Button kind="bad" onPress={() => put()}>
                {t("remove_zone")}
              </Button>
            )}
          </section>
        )}
      </div>
    </div>
  );
};

const centreOf = (zones: Zone[]): Point =>
  city().value?.centre ?? zones[0]?.area[0] ?? { lat: 0, lng: 0 };

type Shaped = {
  isFixed: boolean;
  onChoose?: (at: number) => void;
  label?: string;
  ground?: Ground;
  /** Pins besides the corners. */
  marks?: Pin[];
  zones: Zone[];
  at: number;
  onChange: (zone: Zone) => void;
};

/** Map with all zones. The corners of the selected one can be moved. */
export const ZoneMap = ({ zones, at, isFixed, onChoose, onChange, ...view }: Shaped) => {
  const corner = useSignal<number | undefined>(undefined);
  // The map section does not change while a corner is being moved.
  const fit = useSignal(
    zones.length > 0 ? zones.flatMap(({ area }) => area) : square(centreOf(zones)),
  );
  useEffect(() => {
    corner.value = undefined;
  }, [at]);
  const zone = zones[at];
  const area = zone?.area ?? [];
  const shape = (changed: Point[]) => zone && onChange({ ...zone, area: changed });
  const mayRemove = corner.value !== undefined && area.length > LEAST;
  const remove = () => {
    if (mayRemove) shape(area.filter((_, place) => place !== corner.value));
    corner.value = undefined;
  };
  const press = (place: Point) => {
    const found = zones.findIndex((one) => isIn(place, one.area));
    if (found >= 0 && !isIn(place, area)) onChoose?.(found);
    else if (!isFixed) shape(withCorner(area, place));
  };
  const pins = area.map((place, number) => ({
    name: `${number}`,
    at: place,
    label: t("corner", { number: `${number + 1}` }),
    kind: number === corner.value ? ("bad" as const) : ("dot" as const),
    onPress: () => {
      corner.value = number;
    },
    onMove: (to: Point) => shape(area.map((one, which) => (which === number ? rounded(to) : one))),
  }));
  const areas = zones.map((one, place) => ({
    name: `${one.zone_id ?? place}`,
    corners: one.area,
    chosen: place === at,
  }));
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keys of the corners in it
    <div class="stack" onKeyDown={({ key }) => key === "Delete" && remove()}>
      {zone && !isFixed && (
        <div class="side">
          <Button onPress={() => shape(withMiddle(area))}>{t("add_corner")}</Button>
          <Button disabled={!mayRemove} onPress={remove}>
            {t("remove_corner")}
          </Button>
        </div>
      )}
      <MapView
        label={view.label ?? t("zones")}
        ground={view.ground}
        fit={fit.value}
        areas={areas}
        onPlace={press}
        pins={[...(view.marks ?? []), ...(isFixed ? [] : pins)]}
      />
    </div>
  );
};

type One = { zone: Zone; taken: string[]; isFixed: boolean; onChange: (zone: Zone) => void };

const ZoneFields = ({ zone, taken, isFixed, onChange }: One) => {
  const name = useSignal(zone.name);
  return (
    <>
      <Field
        label={t("name")}
        value={name}
        disabled={isFixed}
        maxLength={80}
        invalid={["", ...taken].includes(name.value.trim()) ? t("own_name") : undefined}
        onInput={(text) => onChange({ ...zone, name: text.trim() })}
      />
      <Fields
        of={zone.fee ?? {}}
        names={WAY}
        disabled={isFixed}
        onChange={(members) => onChange({ ...zone, fee: { ...zone.fee, ...members } })}
      />
    </>
  );
};
