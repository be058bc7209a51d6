/**
 * Content that is loaded again after each event about it, unless the stream sends it. Nothing is
 * computed from events, so two tablets can never show different results.
 */

import { isRefused } from "../../core/api/call-error.ts";
import { pauseFor } from "../../core/api/nodes.ts";
import { type Content, contentOf, type Read } from "../../core/api/store.ts";

/** Pause before loading is repeated after a failure. The event that caused it is sent only once. */
const AGAIN_MS = 2_000;

export type Followed<T> = {
  /** Returns the last known content. */
  content: () => Content<T>;
  /**
   * Loads the content, and repeats this if it fails. A call during a request causes another request
   * afterwards, because the change may be newer than the answer.
   */
  refresh: () => Promise<void>;
};

/** Creates such content. `name` returns its name, which contains the id of the restaurant. */
export const followed = <T>(name: () => string, read: Read<T>): Followed<T> => {
  const content = () => contentOf<T>(name());
  let isAsked = false;
  let reading: Promise<void> | undefined;
  const readAll = async () => {
    while (isAsked) {
      isAsked = false;
      const wanted = content();
      await wanted.load(read);
      const { error } = wanted;
      if (error !== undefined && !isRefused(error)) void again(wanted);
    }
  };
  const again = async (failed: Content<T>) => {
    await pauseFor(AGAIN_MS);
    // The user or the restaurant has changed meanwhile. The new content is loaded separately.
    if (failed === content()) await refresh();
  };
  const refresh = (): Promise<void> => {
    isAsked = true;
    reading ??= readAll().finally(() => {
      reading = undefined;
    });
    return reading;
  };
  return { content, refresh };
};
