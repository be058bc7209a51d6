/** Made-up outside services. */

import type { ServiceList } from "../../../src/core/schema.ts";

const changed = { version: 1, changed_at: "2026-05-04T10:00:00Z", changed_by: "Olga" };

export const SERVICES: ServiceList = {
  can_enter: true,
  folders: "/srv/fd",
  silent_nodes: [],
  services: [
    { service: "payments", version: 0, exceptions: [{ node: 2, file_keys: ["payments.gateway"] }] },
    { service: "mail", version: 0, exceptions: [] },
    { service: "twilio", version: 0, exceptions: [] },
    { service: "heartbeat", version: 0, exceptions: [] },
    {
      service: "backup",
      ...changed,
      settings: { place: { to: "s3://marisol/backup", access_key_id: "AKIA1" } },
      exceptions: [],
    },
    {
      service: "cold",
      ...changed,
      settings: { place: { to: "cold" } },
      exceptions: [{ node: 3, file_keys: [], problem: "place.to: this node allows no folder" }],
    },
  ],
};
