/**
 * Stops the clock of the fake server and of the pages, so that a check sees the same content at any
 * time of day and on a slow machine. Import it before any made-up data.
 */

import { subscribe } from "node:diagnostics_channel";
import type { ServerResponse } from "node:http";

const stopDate = () => {
  const moment = Date.parse("2026-09-23T18:08:00Z");
  Date.now = () => moment;
  globalThis.Date = new Proxy(Date, {
    construct: (real, values) => Reflect.construct(real, values.length > 0 ? values : [moment]),
  });
};

/** Timers of a second or more end messages, give up requests and load content again. */
const stopLongTimers = () => {
  for (const name of ["setTimeout", "setInterval"] as const) {
    const start = window[name].bind(window);
    Object.assign(window, {
      [name]: (act: () => void, ms = 0) => (ms < 1000 ? start(act, ms) : 0),
    });
  }
};

/** Script that stops the clock of a page. */
export const STOPPED_CLOCK = `(${stopDate})(); (${stopLongTimers})();`;

stopDate();
// Pages would learn the real time from the header `Date`.
subscribe("http.server.request.start", (message) => {
  (message as { response: ServerResponse }).response.sendDate = false;
});
