/** Tests that continue where the previous one ended. */

import { test } from "node:test";
import type { Devices } from "./devices.ts";

/**
 * Returns a function that defines such tests. A failure prints what the devices show, and the later
 * tests are skipped.
 */
export const inTurn = (devices?: Devices) => {
  let hasFailed = false;
  return (name: string, run: () => Promise<void>) =>
    test(name, async (t) => {
      if (hasFailed) return t.skip("an earlier story has failed");
      hasFailed = true;
      await run().catch(async (error) => {
        for (const line of (await devices?.describe()) ?? []) t.diagnostic(line);
        throw error;
      });
      hasFailed = false;
    });
};
