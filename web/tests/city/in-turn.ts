/** Tests that continue where the previous one ended. */

import { test } from "node:test";

/** Returns a function that defines such tests. After a failure the later ones are skipped. */
export const inTurn = () => {
  let hasFailed = false;
  return (name: string, run: () => Promise<void>) =>
    test(name, async (t) => {
      if (hasFailed) return t.skip("an earlier story has failed");
      hasFailed = true;
      await run();
      hasFailed = false;
    });
};
