/** Opens the page of a tapped notification, also if the tap came before this page listened. */

/** Age after which a stored tap is no longer what the user is waiting for. */
const FRESH_MS = 60_000;

/** Removes the tap that the service worker has stored, and returns its address. */
const takeTap = async (path: string): Promise<string | undefined> => {
  const taps = await caches.open("fd-taps");
  const tap = await (await taps.match(path))?.json();
  const isTaken = tap && (await taps.delete(path));
  return isTaken && Date.now() - tap.at < FRESH_MS ? tap.address : undefined;
};

export const followTaps = (path: string, open: (address: string) => void) => {
  const take = () => takeTap(path).catch(() => undefined);
  const show = (address: unknown, shown = location.href) => {
    if (typeof address !== "string" || !address.startsWith(path)) return;
    if (location.origin + address !== shown) open(address);
  };
  navigator.serviceWorker.addEventListener("message", ({ data }) => {
    show(data?.open);
    void take();
  });
  document.addEventListener("visibilitychange", () => document.hidden || take().then(show));
  // A window that was opened at the tap's address has shown it, and the user may have moved on.
  void take().then((address) => show(address, performance.getEntriesByType("navigation")[0]?.name));
};
