/** Lets the tabs of an app take turns. */

/** Time after which a tab loses its turn. Phones suspend tabs in the middle of a request. */
const TURN_MS = 25_000;

const turns = new Map<string, Promise<unknown>>();

const amongTabs = <T>(name: string, act: () => Promise<T>): Promise<T> => {
  // Pages without HTTPS have no locks, and those without storage are refused one.
  const locks = typeof navigator === "undefined" ? undefined : navigator.locks;
  if (!locks) return act();
  let result: Promise<T> | undefined;
  const once = () => {
    result ??= act();
    return result;
  };
  return locks
    .request(name, { signal: AbortSignal.timeout(TURN_MS) }, once)
    .catch(() => result ?? locks.request(name, { steal: true }, once))
    .catch(once) as Promise<T>;
};

/** Runs `act` when no other with this name runs. */
export const alone = <T>(name: string, act: () => Promise<T>): Promise<T> => {
  const run = () => amongTabs(name, act);
  const result = Promise.resolve(turns.get(name)).then(run, run);
  turns.set(name, result);
  return result;
};
