/**
 * Data that an app stores on the device: small values in `localStorage`, large ones in IndexedDB.
 *
 * The names of the values contain the app, because all apps of a website share this storage.
 * They also contain the number of their city, except for the first city of the device. So the data
 * of a city stays in place when others join its address.
 */

/** Values that hold in all cities. */
const COMMON = ["cities", "first-city", "last-city", "language", "avoid", "look", "voice"];

let app = "fd";
let openCity: number | undefined;
let firstCity: number | undefined;

/** Sets the app whose data is read and written. Must be called once, before anything is read. */
export const nameDevice = (name: string) => {
  app = name;
};

/** Sets the city whose data is read and written, and the one whose names have no number. */
export const keepForCity = (open: number, first: number) => {
  openCity = open;
  firstCity = first;
};

const appIn = (city = openCity) => (city === firstCity ? app : `${app}@${city}`);

/** Full name of a value in the browser's storage, by default in the city of the page. */
export const keptAs = (name: string, city?: number) =>
  `fd.${COMMON.includes(name) ? app : appIn(city)}.${name}`;

/**
 * Small values, which can be read at once. Without storage, as in some private windows, they are
 * lost when the page is closed.
 */
export const small = {
  read<T>(name: string, city?: number): T | undefined {
    try {
      const text = localStorage.getItem(keptAs(name, city));
      return text === null ? undefined : (JSON.parse(text) as T);
    } catch {
      return undefined;
    }
  },
  write(name: string, value: unknown, city?: number) {
    try {
      localStorage.setItem(keptAs(name, city), JSON.stringify(value));
    } catch {
      // The storage is full or not allowed. The value is kept in memory until the page is closed.
    }
  },
  forget(name: string, city?: number) {
    try {
      localStorage.removeItem(keptAs(name, city));
    } catch {
      // There is no storage, so nothing has to be deleted.
    }
  },
};

/** `content` can be deleted, because the server has it too. `work` is not on the server yet. */
export type Shelf = "content" | "work";
const SHELVES: Shelf[] = ["content", "work"];
const opened = new Map<string, Promise<IDBDatabase>>();

const open = (name: string): Promise<IDBDatabase> =>
  new Promise((resolve, reject) => {
    const request = indexedDB.open(name, 1);
    request.onupgradeneeded = () => {
      for (const shelf of SHELVES) request.result.createObjectStore(shelf);
    };
    request.onerror = () => reject(request.error);
    request.onsuccess = () => {
      // A later version of the app may need another layout. This page must not block its upgrade.
      request.result.onversionchange = () => request.result.close();
      request.result.onclose = () => opened.delete(name);
      resolve(request.result);
    };
  });

const database = (city?: number): Promise<IDBDatabase> => {
  const name = `fd-${appIn(city)}`;
  const database = opened.get(name) ?? open(name);
  opened.set(name, database);
  database.catch(() => opened.delete(name));
  return database;
};

const within = async <T>(
  shelf: Shelf,
  mode: IDBTransactionMode,
  act: (store: IDBObjectStore) => IDBRequest<T>,
  city?: number,
): Promise<T> => {
  const transaction = (await database(city)).transaction(shelf, mode);
  return new Promise((resolve, reject) => {
    const request = act(transaction.objectStore(shelf));
    // The promise is fulfilled only when the whole transaction is stored on the device.
    transaction.oncomplete = () => resolve(request.result);
    transaction.onabort = () => reject(transaction.error ?? request.error);
  });
};

/** Large values. Each call is a transaction of its own, and fails if there is no IndexedDB. */
export const large = {
  read: <T>(shelf: Shelf, key: string): Promise<T | undefined> =>
    within(shelf, "readonly", (store) => store.get(key) as IDBRequest<T | undefined>),
  /** Returns all values whose key begins with this text, sorted by key. */
  all: <T>(shelf: Shelf, beginning: string): Promise<T[]> => {
    const range = IDBKeyRange.bound(beginning, `${beginning}\uffff`);
    return within(shelf, "readonly", (store) => store.getAll(range) as IDBRequest<T[]>);
  },
  write: async (shelf: Shelf, key: string, value: unknown): Promise<void> => {
    await within(shelf, "readwrite", (store) => store.put(value, key));
  },
  forget: (shelf: Shelf, key: string): Promise<void> =>
    within(shelf, "readwrite", (store) => store.delete(key)),
  clear: (shelf: Shelf, city?: number): Promise<void> =>
    within(shelf, "readwrite", (store) => store.clear(), city),
};
