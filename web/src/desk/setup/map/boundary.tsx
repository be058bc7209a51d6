/** Choice of the city's boundary: an area of the extract, a circle, a drawing or a file. */

import { type Signal, useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import { call } from "../../../core/api/nodes.ts";
import { count, longUnit } from "../../../core/format.ts";
import type { BoundaryChoice, MapSurvey, Point } from "../../../core/schema.ts";
import { t } from "../../../core/texts/desk-map/index.ts";
import type { Ground } from "../../../map/tiles.ts";
import { longSign } from "../../../screens/number.ts";
import { Button } from "../../../ui/forms/button.tsx";
import { OneOf } from "../../../ui/forms/choice.tsx";
import { Field } from "../../../ui/forms/field.tsx";
import { MapView, type Pin } from "../../../ui/map-view.tsx";
import { ZoneMap } from "../../city/zones.tsx";
import { FileButton } from "./file-button.tsx";
import { attempt, failure } from "./sending.ts";
import { circle, placeAt, sketchOf } from "./sketch.ts";

const RADIUS_M = { least: 500, first: 5_000, most: 50_000 };
const GEOJSON_BYTES = 3 << 20;

type BoundaryForm = {
  upload: number;
  survey: MapSurvey;
  centre: Point;
  hasBoundary: boolean;
  /** Message about the last attempt. */
  children?: ComponentChildren;
};

const polygonOf = (corners: Point[]) => {
  const ring = [...corners, ...corners.slice(0, 1)].map(({ lng, lat }) => [lng, lat]);
  return JSON.stringify({ type: "Polygon", coordinates: [ring] });
};

const optionsOf = ({ survey, hasBoundary }: BoundaryForm) => [
  ...(hasBoundary ? [{ value: "keep", text: t("keep") }] : []),
  ...survey.areas.map(({ id, name, km2 }) => ({
    value: `${id}`,
    text: <bdi>{name}</bdi>,
    end: `${count((km2 * 1e6) / longUnit()[1] ** 2, km2 < 10 ? 1 : 0)} ${longSign()}²`,
  })),
  ...(["circle", "draw", "file"] as const).map((value) => ({ value, text: t(value) })),
];

export const BoundaryForm = (props: BoundaryForm) => {
  const { upload, survey, centre } = props;
  const options = optionsOf(props);
  const kind = useSignal(options[0]?.value ?? "circle");
  const radius = useSignal(`${Math.round(RADIUS_M.first / longUnit()[1])}`);
  const drawn = useSignal(circle(centre, RADIUS_M.first, 8));
  const file = useSignal<{ name: string; text: string } | undefined>(undefined);
  const ground = useMemo(() => sketchOf(survey), [upload]);
  const metres = Math.round(Number(radius.value.replace(",", ".")) * longUnit()[1]);
  const isRadius = metres >= RADIUS_M.least && metres <= RADIUS_M.most;
  const area = survey.areas.find(({ id }) => `${id}` === kind.value);
  const choices: Record<string, BoundaryChoice> = {
    circle: { radius_m: metres },
    draw: { geojson: polygonOf(drawn.value) },
    file: { geojson: file.value?.text ?? "" },
  };
  const make = (leave_restaurants_outside: boolean) => () => {
    const body = { area_id: area?.id, ...choices[kind.value], leave_restaurants_outside };
    return attempt(() =>
      call("PUT /v1/admin/map/uploads/{upload}/boundary", { path: { upload }, body }),
    );
  };
  const take = async (chosen: File) => {
    file.value = { name: chosen.name, text: await chosen.slice(0, GEOJSON_BYTES).text() };
  };
  const choose = (value: string) => {
    [kind.value, failure.value] = [value, undefined];
  };
  const round = kind.value === "circle" && isRadius ? [circle(centre, metres, 24)] : undefined;
  const rings = area?.polygons.flat().map((ring) => ring.map(placeAt)) ?? round;
  const marks: Pin[] = [{ name: "centre", at: centre, label: t("centre"), kind: "dot free" }];
  const view = { label: t("boundary"), ground };
  return (
    <div class="map-sketch stack">
      <OneOf
        label={view.label}
        hint={t("boundary_hint")}
        options={options}
        value={kind.value}
        onChange={choose}
      />
      {kind.value === "circle" && <RadiusField value={radius} isValid={isRadius} />}
      {kind.value === "file" && (
        <FileButton
          label={file.value?.name ?? t("choose_file")}
          accept=".geojson,.json"
          onFile={take}
        />
      )}
      {kind.value === "draw" && <Drawing {...view} marks={marks} corners={drawn} />}
      {rings && <MapView {...view} key={kind.value} pins={marks} {...outlined(rings)} />}
      {props.children}
      {failure.value?.reason === "restaurants_outside" && (
        <Button saves onPress={make(true)}>
          {t("leave_outside")}
        </Button>
      )}
      <Button kind="main" onPress={make(false)}>
        {t("make")}
      </Button>
    </div>
  );
};

const outlined = (rings: Point[][]) => ({
  fit: rings.flat(),
  areas: rings.map((corners, at) => ({ name: `${at}`, corners, chosen: true })),
});

const RadiusField = ({ value, isValid }: { value: Signal<string>; isValid: boolean }) => (
  <Field
    label={t("radius")}
    value={value}
    inputMode="decimal"
    invalid={isValid ? undefined : t("radius_range")}
  />
);

type Drawing = { label: string; ground: Ground; marks: Pin[]; corners: Signal<Point[]> };

const Drawing = ({ corners, ...view }: Drawing) => (
  <>
    <p class="soft">{t("draw_how")}</p>
    <ZoneMap
      {...view}
      zones={[{ name: view.label, area: corners.value, fee: {} }]}
      at={0}
      isFixed={false}
      onChange={({ area }) => {
        corners.value = area;
      }}
    />
  </>
);
