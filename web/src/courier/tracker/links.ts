/** Links that install, set up, start and stop the tracker apps Traccar Client and OwnTracks. */

export const TRACKERS = {
  traccar: { name: "Traccar Client", android: "org.traccar.client", ios: "id843156974" },
  owntracks: { name: "OwnTracks", android: "org.owntracks.android", ios: "id692424691" },
} as const;
export type TrackerApp = keyof typeof TRACKERS;

export const TRACCAR_START = "org.traccar.client://action/start";
export const TRACCAR_STOP = "org.traccar.client://action/stop";
/** User name for OwnTracks, which needs one. The server reads only the password. */
export const OWNTRACKS_USER = "courier";
const TRACCAR_EVERY_S = 5;
const OWNTRACKS_EVERY_S = 10;

export const storesOf = (app: TrackerApp) => ({
  "Google Play": `https://play.google.com/store/apps/details?id=${TRACKERS[app].android}`,
  "App Store": `https://apps.apple.com/app/${TRACKERS[app].ios}`,
});

/** Address to which a tracker app reports. */
export const serverOf = (app: TrackerApp, origin: string, city: string): string =>
  `${origin}/v1/track/${app === "traccar" ? "osmand" : app}?${new URLSearchParams({ city })}`;

/** Link that gives a tracker app the server, the key, and settings for frequent positions. */
export const setupLink = (app: TrackerApp, url: string, key: string): string => {
  if (app === "traccar") {
    const often = { accuracy: "highest", distance: "0", interval: `${TRACCAR_EVERY_S}` };
    const query = new URLSearchParams({ url, id: key, ...often, stop_detection: "false" });
    return `org.traccar.client://config?${query}`;
  }
  const settings = {
    _type: "configuration",
    // Mode 3 is HTTP, and monitoring 2 is the mode "Move".
    mode: 3,
    monitoring: 2,
    url,
    auth: true,
    username: OWNTRACKS_USER,
    password: key,
    deviceId: "phone",
    tid: "fd",
    // In that mode, iOS reads the first interval and Android the second.
    locatorInterval: OWNTRACKS_EVERY_S,
    moveModeLocatorInterval: OWNTRACKS_EVERY_S,
  };
  // Android would read a plain "+" as a space.
  return `owntracks:///config?inline=${encodeURIComponent(btoa(JSON.stringify(settings)))}`;
};
