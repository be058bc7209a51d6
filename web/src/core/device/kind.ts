/** Tells kinds of devices apart, where no feature shows the difference. */

export type DeviceKind = "apple" | "android" | "desktop";

/** `apple` is an iPhone or iPad. iPads call themselves Macintosh, but no Mac has a touch screen. */
export const deviceKind = (): DeviceKind => {
  const { userAgent, maxTouchPoints } = navigator;
  if (/Android/.test(userAgent)) return "android";
  const isPad = /Macintosh/.test(userAgent) && maxTouchPoints > 1;
  return isPad || /iPhone|iPad/.test(userAgent) ? "apple" : "desktop";
};

/** Whether the page was opened from the Home Screen of an iPhone or iPad. */
export const isAppleApp = (): boolean =>
  deviceKind() === "apple" && (navigator as { standalone?: boolean }).standalone === true;
