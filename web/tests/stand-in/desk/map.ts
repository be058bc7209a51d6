/** Made-up states of the upload of a map. */

import type { MapStage, MapStatus, MapSurvey, UploadedMap } from "../../../src/core/schema.ts";

const [name, bytes] = ["asturias.osm.pbf", 200_000];

export const MADE: UploadedMap = {
  id: 7,
  name,
  made_at: "2026-03-01T18:30:00.000Z",
  streets: 412,
  addresses: 9_310,
  roads_km: 655,
  loaded: true,
};

export const mapAt = (stage?: MapStage, received = 80_000): MapStatus => ({
  upload: stage && { id: 7, name, bytes, node_id: 1, progress: { stage, percent: 40, received } },
  set_in_file: [],
  has_boundary: false,
  most_bytes: 2e9,
});

const ring = [0, 1, 2, 3, 4, 5, 0].map((n) => [-5.92 + Math.cos(n) / 20, 43.55 + Math.sin(n) / 30]);

export const SURVEY: MapSurvey = {
  areas: [{ id: 3, name: "Concejo", km2: 43, polygons: [[ring]] }],
  roads: ring.map((end) => [[-5.92, 43.55], end]),
  waters: [ring.slice(1, 4)],
  towns: [{ name: "Marisol", at: [-5.92, 43.556] }],
};
