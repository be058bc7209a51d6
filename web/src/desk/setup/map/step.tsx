/** The step of the checklist in which an operator uploads an extract, and the city makes its map. */

import { useEffect } from "preact/hooks";
import { answer } from "../../../core/api/nodes.ts";
import { count, date, list, longUnit, percent } from "../../../core/format.ts";
import type { MapStatus, MapUpload, UploadedMap } from "../../../core/schema.ts";
import { t } from "../../../core/texts/desk-map/index.ts";
import { city, loadCity } from "../../../screens/city.ts";
import { Shown } from "../../../screens/shown.tsx";
import { Button } from "../../../ui/forms/button.tsx";
import { MapView } from "../../../ui/map-view.tsx";
import { checklist, readChecklist } from "../../opening/checklist.ts";
import { may } from "../../rights.ts";
import { BoundaryForm } from "./boundary.tsx";
import { FileButton } from "./file-button.tsx";
import {
  cancelUpload,
  failure,
  type MapFailure,
  mapStatus,
  readStatus,
  sendExtract,
  transfer,
} from "./sending.ts";
import { circle } from "./sketch.ts";
import "./map.css";

const LOOK_MS = { working: 1_000, idle: 10_000 };
const EXTRACTS = "download.geofabrik.de";

const Failure = ({ of }: { of?: MapFailure | null }) =>
  of ? (
    <div role="alert">
      <p class="opening-error">{t.find(`why_${of.reason}`) ?? of.detail}</p>
      {of.about && <bdi>{of.about}</bdi>}
    </div>
  ) : null;

const Current = ({ name, made_at, streets, addresses, roads_km }: UploadedMap) => {
  const centre = city().value?.centre;
  const counts = {
    streets: count(streets),
    addresses: count(addresses),
    km: count((roads_km * 1_000) / longUnit()[1]),
  };
  return (
    <>
      <h3>{t("in_use")}</h3>
      <p>
        <bdi>{name}</bdi> · {date(made_at)}
        <br />
        {t("counts", counts)}
      </p>
      {centre && <MapView label={t("centre")} pins={[]} fit={circle(centre, 1_000, 4)} />}
    </>
  );
};

const Progress = ({ progress, node_id }: MapUpload) => {
  if (!progress) return <p role="status">{t("silent", { node: `${node_id}` })}</p>;
  const { stage } = progress;
  if (stage === "choosing") return null;
  return (
    <label>
      {t(stage === "receiving" && !transfer.value ? "resume" : stage)}
      <progress value={progress.percent} max={100} />
      {percent(progress.percent / 100)}
    </label>
  );
};

export const MapUploadView = ({ status }: { status: MapStatus }) => {
  const { current, upload, set_in_file, most_bytes } = status;
  const [stage, centre, mayChange] = [
    upload?.progress?.stage,
    city().value?.centre,
    may("operator"),
  ];
  const isChoosing = stage === "choosing" && mayChange;
  const failed = <Failure of={failure.value ?? status.problem} />;
  return (
    <div class="map-upload stack">
      {set_in_file.length > 0 && <p class="strong">{t("in_file", { keys: list(set_in_file) })}</p>}
      {!upload && current && (current.loaded ? <Current {...current} /> : <p>{t("making")}</p>)}
      {upload ? (
        <>
          <bdi class="strong">{upload.name}</bdi>
          <Progress {...upload} />
        </>
      ) : (
        <p>
          {t("how", { most: count(most_bytes / 1e6) })}{" "}
          <a href={`https://${EXTRACTS}`} target="_blank" rel="noreferrer">
            {EXTRACTS}
          </a>
        </p>
      )}
      {/* The form stays while the map is made, so that a failure does not lose the drawing. */}
      {upload && centre && stage !== "receiving" && stage !== "reading" && (
        <div key={upload.id} hidden={!isChoosing}>
          <Shown name={`map-survey/${upload.id}`} read={readSurvey(upload.id)}>
            {(survey) => (
              <BoundaryForm
                upload={upload.id}
                survey={survey}
                centre={centre}
                hasBoundary={status.has_boundary}
              >
                {isChoosing && failed}
              </BoundaryForm>
            )}
          </Shown>
        </div>
      )}
      {!isChoosing && failed}
      {mayChange && !transfer.value && (!upload || stage === "receiving") && (
        <FileButton
          label={t("choose_extract")}
          accept=".pbf"
          onFile={(file) => sendExtract(file, most_bytes)}
        />
      )}
      {mayChange && upload && (
        <Button kind="quiet" onPress={() => cancelUpload(upload.id)}>
          {t("cancel")}
        </Button>
      )}
    </div>
  );
};

const readSurvey = (upload: number) => () =>
  answer("GET /v1/admin/map/uploads/{upload}/survey", { path: { upload } });

export const MapStep = () => {
  const { upload, current } = mapStatus().value ?? {};
  const isWorking = upload ? upload.progress?.stage !== "choosing" : current?.loaded === false;
  useEffect(() => {
    const look = () => document.hidden || mapStatus().load(readStatus);
    const timer = setInterval(look, isWorking ? LOOK_MS.working : LOOK_MS.idle);
    return () => clearInterval(timer);
  }, [isWorking]);
  const loaded = current?.loaded && current.id;
  useEffect(() => {
    if (loaded) void Promise.all([loadCity(), checklist().refresh(readChecklist)]);
  }, [loaded]);
  return (
    <Shown name="map" read={readStatus}>
      {(status) => <MapUploadView status={status} />}
    </Shown>
  );
};
