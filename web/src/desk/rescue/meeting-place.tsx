/** Place of a hand-over: a pin, and directions that also search for an address. */

import { type Signal, useSignal } from "@preact/signals";
import type { Point } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-rescue/index.ts";
import { city } from "../../screens/city.ts";
import { PinWarning } from "../../screens/places/pin-warning.tsx";
import { PlaceRows, usePlaces } from "../../screens/places/places.tsx";
import { withTypedRest } from "../../screens/places/typed-rest.ts";
import { Field } from "../../ui/forms/field.tsx";
import { MapView } from "../../ui/map-view.tsx";

type MeetingPlace = {
  /** Last position of the courier, which counts until `place` is chosen. */
  last?: Point;
  place: Signal<Point | undefined>;
  note: Signal<string>;
};

export const MeetingPlace = ({ last, place, note }: MeetingPlace) => {
  const { centre = { lat: 0, lng: 0 } } = city().value ?? {};
  const at = place.value ?? last;
  const middle = useSignal(at ?? centre);
  const { found, search } = usePlaces();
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
      <Field label={t("note")} autocomplete="off" maxLength={200} value={note} onInput={search} />
      <PlaceRows
        places={found.value}
        onChoose={(it) => {
          [note.value, middle.value] = [withTypedRest(note.value, it), it.position];
          search("");
          move(it.position);
        }}
      />
      {at && /\d/.test(note.value) && <PinWarning lines={note.value} point={at} onMove={move} />}
    </>
  );
};
