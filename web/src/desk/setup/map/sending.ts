/** Sends an extract in parts. This goes on while the operator opens other pages of the desk. */

import { signal } from "@preact/signals";
import { CallError } from "../../../core/api/call-error.ts";
import { answer, call } from "../../../core/api/nodes.ts";
import { explain } from "../../../core/api/problems.ts";
import { contentOf } from "../../../core/api/store.ts";
import type { MapStatus } from "../../../core/schema.ts";

/** Parts grow while they are quick, since a node waits only 10 seconds for each. */
const PART_BYTES = { least: 64 << 10, most: 4 << 20 };
const QUICK_MS = 1_000;

export const mapStatus = () => contentOf<MapStatus>("map");
export const readStatus = () => answer("GET /v1/admin/map");

/** Failure of a step. `detail` is shown if the desk has no text for the reason. */
export type MapFailure = { reason?: string; detail?: string; about?: string };
export const failure = signal<MapFailure | undefined>(undefined);
/** Ends the transfer of this tab. `undefined` while it sends nothing. */
export const transfer = signal<AbortController | undefined>(undefined);

/** Runs a step, keeps its failure, and reads the new state. */
export const attempt = async (step: () => Promise<unknown>) => {
  failure.value = undefined;
  try {
    await step();
  } catch (error) {
    const refusal =
      error instanceof CallError && "problem" in error.failure && error.failure.problem;
    failure.value = { ...(refusal as MapFailure), detail: explain(error).text };
  }
  await mapStatus().refresh(readStatus);
};

const sendParts = async (file: File, signal: AbortSignal) => {
  const extract = { name: file.name, bytes: file.size };
  const { upload } = await call("POST /v1/admin/map/uploads", { body: extract });
  void mapStatus().refresh(readStatus);
  let [offset, size] = [upload?.progress?.received ?? 0, PART_BYTES.least];
  while (upload && offset < file.size) {
    const [began, body] = [performance.now(), file.slice(offset, offset + size)];
    const part = { path: { upload: upload.id }, query: { offset }, body, signal };
    offset = (await call("POST /v1/admin/map/uploads/{upload}/parts", part)).received;
    size *= performance.now() - began < QUICK_MS ? 2 : 0.5;
    size = Math.min(Math.max(size, PART_BYTES.least), PART_BYTES.most);
  }
};

/** Begins an upload, or continues that of the same file. */
export const sendExtract = async (file: File, mostBytes: number) => {
  if (file.size > mostBytes) {
    failure.value = { reason: "huge" };
    return;
  }
  transfer.value = new AbortController();
  const { signal } = transfer.value;
  await attempt(() =>
    sendParts(file, signal).catch((why) => signal.aborted || Promise.reject(why)),
  );
  transfer.value = undefined;
};

export const cancelUpload = (upload: number) => {
  transfer.value?.abort();
  return attempt(() => call("DELETE /v1/admin/map/uploads/{upload}", { path: { upload } }));
};
