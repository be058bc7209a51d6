/** Address and position of a restaurant: by search and pin, or by coordinates without a map. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import type { PlaceFound, Point } from "../../core/schema.ts";
import { r } from "../../core/texts/restaurant/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { MapView } from "../../ui/map-view.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { city } from "../city.ts";
import { pointOf, pointText, withNumber } from "./profile.ts";

const REST_MS = 200;
const LEAST_LETTERS = 3;
const LIMIT = 5;
const POSITION_MS = 15_000;

type Place = { address?: string; position?: Point };
type PlaceField = Place & {
  /** Marks missing values, after the first attempt to save. */
  isChecked: boolean;
  /** True for somebody else's door, where this device is not. */
  isRemote?: boolean;
  problem?: string;
  onChange: (change: Place) => void;
};

/** Searches addresses. If that fails, there are none, and the pin still works. */
export const useSuggestions = (q: string): PlaceFound[] => {
  const found = useSignal<PlaceFound[]>([]);
  useEffect(() => {
    if (q.length < LEAST_LETTERS) {
      found.value = [];
      return undefined;
    }
    const end = new AbortController();
    const timer = setTimeout(async () => {
      const asked = { query: { q, limit: LIMIT, ...city().value?.centre }, signal: end.signal };
      const places = await call("GET /v1/places", asked).catch(() => undefined);
      if (!end.signal.aborted) found.value = places?.data ?? [];
    }, REST_MS);
    return () => {
      clearTimeout(timer);
      end.abort();
    };
  }, [q]);
  return found.value;
};

const positionOfDevice = () =>
  new Promise<Point>((resolve, reject) => {
    const found = ({ coords }: GeolocationPosition) =>
      resolve({ lat: coords.latitude, lng: coords.longitude });
    navigator.geolocation.getCurrentPosition(found, reject, {
      enableHighAccuracy: true,
      timeout: POSITION_MS,
    });
  });

export const PlaceField = ({
  address,
  position,
  isRemote,
  isChecked,
  problem,
  onChange,
}: PlaceField) => {
  const { map, centre = { lat: 0, lng: 0 } } = city().value ?? {};
  const street = useText(address);
  const searched = useText();
  const coordinates = useText(position && pointText(position));
  // The map follows a search, but not the pin, which would run away from the finger.
  const middle = useSignal(position);
  const suggestions = useSuggestions(map ? searched.value : "");
  const move = (to?: Point) => onChange({ position: to });
  const jump = (to: Point) => {
    middle.value = to;
    coordinates.value = pointText(to);
    searched.value = "";
    move(to);
  };
  const choose = ({ kind, label, position: at }: PlaceFound) => {
    street.value = kind === "street" ? withNumber(label, street.value) : label;
    onChange({ address: street.value });
    jump(at);
  };
  const locate = () =>
    positionOfDevice().then(jump, () => toast({ text: r("no_position"), kind: "bad" }));
  const lacksPin = map && !position ? r("pin_missing") : undefined;
  const lacking = address ? lacksPin : r("required");
  const example = r("coordinates_hint", { example: pointText(centre) });
  const pin = {
    name: "entrance",
    label: r("entrance"),
    icon: isRemote ? "home" : "pot",
    onMove: move,
  } as const;
  return (
    <>
      <Field
        label={r("address")}
        icon="place"
        autocomplete="off"
        maxLength={200}
        value={street}
        invalid={isChecked ? lacking : undefined}
        problem={problem}
        onInput={(text) => {
          searched.value = text.trim();
          // Another street or number needs another pin. A floor after the number does not.
          if (isRemote && map && houseOf(address) && houseOf(address) !== houseOf(text))
            move(undefined);
          onChange({ address: text.trim() });
        }}
      />
      {suggestions.length > 0 && (
        <Rows>
          {suggestions.map((place) => (
            <Row
              key={`${place.label}${pointText(place.position)}`}
              title={<bdi>{place.label}</bdi>}
              detail={<bdi>{place.detail}</bdi>}
              onPress={() => choose(place)}
            />
          ))}
        </Rows>
      )}
      {map ? (
        <>
          <MapView
            key={pointText(middle.value ?? centre)}
            label={r("entrance")}
            fit={[middle.value ?? centre]}
            pins={position ? [{ ...pin, at: position }] : []}
            onPlace={move}
          />
          <p class="soft small">{r("pin_hint")}</p>
        </>
      ) : (
        <Field
          label={r("coordinates")}
          value={coordinates}
          hint={example}
          invalid={isChecked && !position ? example : undefined}
          onInput={(text) => move(pointOf(text))}
        />
      )}
      {!isRemote && (
        <Button icon="map" onPress={locate}>
          {r("use_position")}
        </Button>
      )}
    </>
  );
};

const houseOf = (lines = "") => /^\D+\d+|^\d+\s+\p{L}+/u.exec(lines.trim())?.[0];
