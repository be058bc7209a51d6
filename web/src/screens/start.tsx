/** Starts an app: reads the login, the stored data and the city, and shows the first page. */

import { type ComponentType, render } from "preact";
import { connection } from "../core/api/connection.ts";
import { forgetOldContent } from "../core/api/store.ts";
import { hasCities } from "../core/cities.ts";
import { nameDevice } from "../core/device/device.ts";
import { findLanguage } from "../core/language.ts";
import { account, guest, learnMe, me, needLogin, startSession } from "../core/login/session.ts";
import { loadTexts } from "../core/texts/files.ts";
import { shared } from "../core/texts/shared/index.ts";
import { followCity, loadCity } from "./city.ts";
import { CityList } from "./city-list.tsx";
import { enterCity } from "./find-city.ts";
import { keepApp } from "./version.ts";

type App = {
  name: "customer" | "kitchen" | "courier" | "desk";
  /** Path of the app, for example `/app/`. */
  path: string;
  /** Whether buttons are large, for users with gloves or in a kitchen. */
  touch?: "large";
  page: ComponentType;
  /** Called before the first page, as soon as the stored data of its city can be read. */
  onStart: () => void;
};

/** Time between two attempts to reach a node while none answers. */
const LOOK_MS = 5_000;

/** Whether the browser has the newest features that the apps use: for requests, toasts and colours. */
const isRecent = () =>
  "any" in AbortSignal && "popover" in document.body && CSS.supports("color:light-dark(red,red)");

export const startApp = async ({ name, path, touch, page: Page, onStart }: App) => {
  nameDevice(name);
  if (touch) document.documentElement.dataset.touch = touch;
  findLanguage();
  const root = document.getElementById("app");
  if (!root) throw new Error('index.html has no <div id="app">');
  const texts = loadTexts(name);
  if (!isRecent()) return texts.then(() => render(<p class="card">{shared("too_old")}</p>, root));
  if (!(await enterCity())) return texts.then(() => render(<CityList />, root));
  startSession();
  if (account.peek() && !me.peek()) void learnMe();
  // Roles belong to a city, so people at work need their account there at once.
  if (name !== "customer" && guest.peek()) void needLogin();
  void followCity();
  onStart();
  // Back can restore a page from memory, which has missed a logout in another city.
  window.addEventListener(
    "pageshow",
    ({ persisted }) => persisted && hasCities() && location.reload(),
  );
  void texts.then(() => render(<Page />, root));
  setInterval(() => {
    if (connection.value !== "on" && !document.hidden) void loadCity();
  }, LOOK_MS);
  // Apps stay open for days, while operators change the support contact or the legal texts.
  document.addEventListener("visibilitychange", () => document.hidden || loadCity());
  // This is done later, so that the first page appears sooner.
  const later = () => {
    void forgetOldContent();
    if (import.meta.env.PROD) keepApp(path).catch(() => undefined);
  };
  if (document.readyState === "complete") later();
  else window.addEventListener("load", later, { once: true });
};
