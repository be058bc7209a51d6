/** Finds out when a page of the gallery has loaded its content and no longer changes. */

/** Number of frames without a change. Effects of a component run one frame after it is shown. */
const QUIET_FRAMES = 3;

let requests = 0;
let changes = 0;

const send = globalThis.fetch.bind(globalThis);
globalThis.fetch = async (...asked) => {
  requests++;
  try {
    const response = await send(...asked);
    const isStream = response.headers.get("Content-Type") === "text/event-stream";
    if (!isStream) await response.clone().arrayBuffer();
    return response;
  } finally {
    requests--;
    changes++;
  }
};
new MutationObserver(() => changes++).observe(document.body, { childList: true, subtree: true });

/** Whether a screen shows grey shapes. A page with several states may show them for ever. */
const isLoading = () => document.querySelector(".skeleton:not(.gallery *)") !== null;

/** Waits until no request is open, and nothing on the page loads or changes. */
export const settled = async (): Promise<void> => {
  for (let quiet = 0; quiet < QUIET_FRAMES;) {
    const before = changes;
    await new Promise(requestAnimationFrame);
    quiet = requests === 0 && changes === before && !isLoading() ? quiet + 1 : 0;
  }
};
