/** Finds out whether this browser can get push messages. */

/** Reason why push messages cannot be switched on. */
export type Obstacle = "needs_https" | "needs_install" | "unsupported";

export type Abilities = {
  isSecure: boolean;
  hasPush: boolean;
  /** `navigator.standalone`: whether the page runs as an installed app. Only Apple has it. */
  standalone?: boolean;
  hasTouch: boolean;
};

export const obstacleOf = (browser: Abilities): Obstacle | undefined => {
  if (!browser.isSecure) return "needs_https";
  if (browser.hasPush) return undefined;
  // iPhones and iPads offer push only to apps on the Home Screen.
  return browser.standalone === false && browser.hasTouch ? "needs_install" : "unsupported";
};

export const thisBrowser = (): Abilities => ({
  isSecure: isSecureContext,
  hasPush: "serviceWorker" in navigator && "PushManager" in window && "Notification" in window,
  standalone: (navigator as { standalone?: boolean }).standalone,
  hasTouch: navigator.maxTouchPoints > 0,
});
