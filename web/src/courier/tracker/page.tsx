/** Page that sets up a tracker app, which sends positions while the screen is off. */

import { signal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { contentOf } from "../../core/api/store.ts";
import { day, time } from "../../core/format.ts";
import { onForget } from "../../core/login/session.ts";
import { t } from "../../core/texts/tracker/index.ts";
import { city } from "../../screens/city.ts";
import { Shown } from "../../screens/shown.tsx";
import { Badge } from "../../ui/badge.tsx";
import { copyFrom } from "../../ui/copy.ts";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import {
  OWNTRACKS_USER,
  serverOf,
  setupLink,
  storesOf,
  TRACCAR_START,
  TRACCAR_STOP,
  TRACKERS,
  type TrackerApp,
} from "./links.ts";
import {
  chooseTrackerApp,
  ownPath,
  readTracker,
  TRACKER,
  type Tracker,
  trackerApp,
} from "./state.ts";
import "./page.css";

/** Interval for asking whether the tracker was heard. No event tells of that. */
const LOOK_MS = 5_000;
const APPS: TrackerApp[] = ["traccar", "owntracks"];

const refresh = () => contentOf<Tracker>(TRACKER).refresh(readTracker);
const complain = (error: unknown) => toast({ text: explain(error).text, kind: "bad" });

/** The key of this visit. It outlives the page, because an offer may take the page's place. */
const shownKey = signal<string | undefined>();
onForget(() => {
  shownKey.value = undefined;
});

export const TrackerPage = () => {
  useEffect(() => {
    const timer = setInterval(() => document.hidden || refresh(), LOOK_MS);
    return () => clearInterval(timer);
  }, []);
  const make = async () => {
    shownKey.value = (await call("POST /v1/delivery/{id}/tracker", { path: ownPath() })).key;
    await refresh();
  };
  const end = async () => {
    await call("DELETE /v1/delivery/{id}/tracker", { path: ownPath() });
    shownKey.value = undefined;
    await refresh();
  };
  return (
    <Shown<Tracker> name={TRACKER} read={readTracker}>
      {(tracker) => (
        <TrackerSetup
          tracker={tracker}
          app={trackerApp()}
          secret={tracker.active ? shownKey.value : undefined}
          onMake={() => make().catch(complain)}
          onEnd={() => end().catch(complain)}
        />
      )}
    </Shown>
  );
};

export type TrackerSetup = {
  tracker: Tracker;
  app: TrackerApp;
  /** Key that was just made. The server shows it only once. */
  secret?: string;
  onMake: () => Promise<unknown>;
  onEnd: () => Promise<unknown>;
};

export const TrackerSetup = ({ tracker, app, secret, onMake, onEnd }: TrackerSetup) => (
  <div class="tracker-page stack">
    <p>{t("about")}</p>
    <p class="soft">{t("off_shift")}</p>
    {tracker.active && !secret && <Heard of={tracker} onEnd={onEnd} />}
    <section class="card stack">
      <h2>{t("install")}</h2>
      <OneOf
        bare
        label={t("which")}
        value={app}
        options={APPS.map((value) => ({
          value,
          text: TRACKERS[value].name,
          detail: t(`${value}_about`),
        }))}
        onChange={chooseTrackerApp}
      />
      <div class="pair">
        {Object.entries(storesOf(app)).map(([store, href]) => (
          <a key={store} class="button plain" href={href} target="_blank" rel="noreferrer">
            {store}
          </a>
        ))}
      </div>
    </section>
    <section class="card stack">
      <h2>{t("connect")}</h2>
      {secret ? (
        <Connect app={app} secret={secret} />
      ) : (
        <>
          <p class="soft">{t(tracker.active ? "replaces" : "key_about")}</p>
          <Button kind={tracker.active ? "plain" : "main"} icon="lock" onPress={onMake}>
            {t(tracker.active ? "make_new" : "make")}
          </Button>
        </>
      )}
    </section>
    <section class="card stack">
      <h2>{t("run")}</h2>
      <p class="soft">{t("allow")}</p>
      {app === "owntracks" && <p class="soft">{t("owntracks_modes")}</p>}
      {app === "traccar" && tracker.active && (
        <div class="pair">
          <ButtonLink href={TRACCAR_START}>{t("start")}</ButtonLink>
          <ButtonLink href={TRACCAR_STOP}>{t("stop")}</ButtonLink>
        </div>
      )}
    </section>
    {/* During the set-up this comes last, so that the steps do not move. */}
    {secret && <Heard of={tracker} onEnd={onEnd} />}
  </div>
);

const Heard = ({ of: { heard_at }, onEnd }: { of: Tracker; onEnd: () => Promise<unknown> }) => (
  <section class="card stack">
    <div class="side wrap">
      <h2 class="grow">{t("yours")}</h2>
      <Badge kind="good" icon="check">
        {t("active")}
      </Badge>
    </div>
    <p>{heard_at ? t("heard", { day: day(heard_at), time: time(heard_at) }) : t("not_heard")}</p>
    <Button onPress={onEnd}>{t("end")}</Button>
  </section>
);

const Connect = ({ app, secret }: { app: TrackerApp; secret: string }) => {
  const url = serverOf(app, location.origin, city().value?.slug ?? "");
  return (
    <>
      {app === "owntracks" && <p>{t("owntracks_links")}</p>}
      <ButtonLink kind="main" href={setupLink(app, url, secret)}>
        {t("set_up", { app: TRACKERS[app].name })}
      </ButtonLink>
      <p class="soft">{t("key_once")}</p>
      <details>
        <summary>{t("by_hand")}</summary>
        <div class="stack">
          <Value name={t("server")} text={url} />
          {app === "owntracks" && <Value name={t("user")} text={OWNTRACKS_USER} />}
          <Value name={t(app === "traccar" ? "identifier" : "password")} text={secret} />
          <p class="soft">{t(`${app}_settings`)}</p>
        </div>
      </details>
    </>
  );
};

const Value = ({ name, text }: { name: string; text: string }) => {
  const shown = useRef<HTMLElement>(null);
  const copy = async () =>
    toast({ text: t((await copyFrom(shown.current)) ? "copied" : "selected") });
  return (
    <div class="side">
      <p class="grow">
        <span class="soft small">{name}</span>
        <code ref={shown} dir="ltr">
          {text}
        </code>
      </p>
      <Button label={`${t("copy")}: ${name}`} onPress={copy}>
        {t("copy")}
      </Button>
    </div>
  );
};
