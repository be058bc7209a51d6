/**
 * An address with its pin: by search and map, or by coordinates in a city without a map. It keeps a
 * typed floor, and cannot be saved with the pin of another house.
 */

import { useSignal } from "@preact/signals";
import type { PlaceFound, Point } from "../../core/schema.ts";
import { t } from "../../core/texts/address/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { chooseByKeys } from "../../ui/forms/suggestions.ts";
import type { IconName } from "../../ui/icon.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { MapView } from "../../ui/map-view.tsx";
import { city } from "../city.ts";
import { pointOf, pointText } from "../restaurant/profile.ts";
import { PinWarning } from "./pin-warning.tsx";
import { PlaceRows, usePlaces } from "./places.tsx";
import { isSameHouse, withTypedRest } from "./typed-rest.ts";

const POSITION_MS = 15_000;
const SUGGESTIONS = 4;

type Place = { lines?: string; point?: Point };
type AddressField = Place & {
  label?: string;
  icon?: IconName;
  /** Marks missing values, after the first attempt to save. */
  isChecked?: boolean;
  /** True if this device may be at the address. */
  isHere?: boolean;
  problem?: string;
  onChange: (change: Place) => void;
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

export const AddressField = (props: AddressField) => {
  const { lines = "", point, icon = "home", isChecked, onChange } = props;
  const { map, centre = { lat: 0, lng: 0 } } = city().value ?? {};
  const typed = useText(lines);
  /** Address for which the pin was set. */
  const pinned = useText(lines);
  const isRough = useSignal(false);
  const coordinates = useText(point && pointText(point));
  // The map follows a search, but not the pin, which would run away from the finger.
  const middle = useSignal(point);
  const { found, search } = usePlaces();
  const move = (to?: Point) => {
    [pinned.value, isRough.value] = [typed.value, false];
    search("");
    onChange({ lines: typed.value.trim(), point: to });
  };
  const jump = (to: Point) => {
    [middle.value, coordinates.value] = [to, pointText(to)];
    move(to);
  };
  const choose = (place: PlaceFound) => {
    typed.value = withTypedRest(typed.value, place);
    jump(place.position);
    isRough.value = place.kind === "street";
  };
  const locate = () =>
    positionOfDevice().then(jump, () => toast({ text: t("no_position"), kind: "bad" }));
  const isOld = point && lines && !isSameHouse(pinned.value, lines);
  const lacking = lines ? map && !point && t("pin_missing") : t("required");
  const lacksNumber = isRough.value && !/\d/.test(lines);
  const example = t("coordinates_hint", { example: pointText(centre) });
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keys come from the field and buttons
    <div class="stack address-field" onKeyDown={chooseByKeys}>
      <Field
        label={props.label ?? t("lines")}
        type="search"
        icon="place"
        autocomplete="off"
        maxLength={200}
        value={typed}
        invalid={
          isOld
            ? t("pin_old")
            : lacksNumber
              ? t("number_missing")
              : (isChecked && lacking) || undefined
        }
        problem={props.problem}
        onInput={(text) => {
          search(text);
          onChange({ lines: text.trim(), point });
        }}
      />
      <PlaceRows places={found.value?.slice(0, SUGGESTIONS)} onChoose={choose} />
      {map ? (
        <>
          <MapView
            key={pointText(middle.value ?? centre)}
            label={t("door")}
            fit={[middle.value ?? centre]}
            pins={point ? [{ name: "door", at: point, label: t("door"), icon, onMove: move }] : []}
            onPlace={move}
          />
          <p class={isRough.value ? "pin-warning" : "soft small"}>
            {t(isRough.value ? "pin_rough" : "pin_hint")}
          </p>
        </>
      ) : (
        <Field
          label={t("coordinates")}
          value={coordinates}
          hint={example}
          invalid={isChecked && !point ? example : undefined}
          onInput={(text) => move(pointOf(text))}
        />
      )}
      {isOld && <Button onPress={() => move(point)}>{t("pin_right")}</Button>}
      {point && !isOld && <PinWarning lines={lines} point={point} onMove={jump} />}
      {props.isHere && (
        <Button icon="map" onPress={locate}>
          {t("use_position")}
        </Button>
      )}
    </div>
  );
};
