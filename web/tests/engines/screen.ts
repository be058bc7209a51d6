/** Virtual screen for a browser that needs a window. */

import { spawn } from "node:child_process";
import { once } from "node:events";

/** Starts Xvfb on a free display. It ends with `close`, or when its last program has ended. */
export const openScreen = async () => {
  const options = "-displayfd 1 -screen 0 2000x2000x24 -nolisten tcp -terminate".split(" ");
  const server = spawn("Xvfb", options, { stdio: ["ignore", "pipe", "ignore"] });
  const [number] = await Promise.race([once(server.stdout, "data"), once(server, "exit")]);
  if (server.exitCode !== null) throw new Error("Xvfb does not start");
  const env = { ...process.env, DISPLAY: `:${String(number).trim()}`, GDK_BACKEND: "x11" };
  return { env, close: () => void server.kill() };
};
