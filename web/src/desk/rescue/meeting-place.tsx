/** Place of a hand-over: a pin, and directions that also search for an address. */

import { type Signal, useSignal } from "@preact/signals";
import type { Point } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-rescue/index.ts";
import { city } from "../../screens/city.ts";
import { useSuggestions } from "../../screens/restaurant/place-field.tsx";
import { withNumber } from "../../screens/restaurant/profile.ts";
import { Field, useText } from "../../ui/forms/field.tsx";
import { MapView } from "../../ui/map-view.tsx";
import { Row, Rows } from "../../ui/row.tsx";

type MeetingPlace = {
  /** Last position of the courier, which counts until `place` is chosen. */
  last?: Point;
  place: Signal<Point | undefined>;
  note: Signal<string>;
};

export const MeetingPlace = ({ last, place, note }: MeetingPlace) => {
  const { map, centre = { lat: 0, lng: 0 } } = city().value ?? {};
  const at = place.value ?? last;
  const middle = useSignal(at ?? centre);
  const searched = useText();
  const found = useSuggestions(map ? searched.value : "");
  const move = (to: Point) => {
    place.value = to;
  };
  return (
    <>
      <h3>{t("place")}</h3>
      <MapView
        key={middle.value}
        label={t("place")}
        fit={[middle.value]}
        pins={at ? [{ name: "food", at, label: t("place"), icon: "bag", onMove: move }] : []}
        onPlace={move}
      />
      <p class={at ? "soft small" : "problem"}>{t(last ? "place_hint" : "place_unknown")}</p>
      <Field
        label={t("note")}
        autocomplete="off"
        maxLength={200}
        value={note}
        onInput={(text) => {
          searched.value = text.trim();
        }}
      />
      {found.length > 0 && (
        <Rows>
          {found.map(({ kind, label, detail, position }) => (
            <Row
              key={`${label}${position.lat}`}
              title={<bdi>{label}</bdi>}
              detail={<bdi>{detail}</bdi>}
              onPress={() => {
                note.value = kind === "street" ? withNumber(label, note.value) : label;
                [searched.value, middle.value] = ["", position];
                move(position);
              }}
            />
          ))}
        </Rows>
      )}
    </>
  );
};
