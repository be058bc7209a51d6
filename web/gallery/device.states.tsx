import type { ComponentChildren } from "preact";
import { t } from "../src/core/texts/device-check/index.ts";
import { DeviceCheck } from "../src/screens/device/check.tsx";
import { type Outcome, type Part, screenTrial, soundTrial } from "../src/screens/device/trials.ts";
import { FileSheet } from "../src/screens/save.tsx";
import type { States } from "./states.ts";

const tried = () => {
  const works = (): Outcome => ({ state: "works" });
  const first: Record<Part, Outcome> = {
    sound: { state: "open", text: t("sound_question"), answers: { yes: works, no: works } },
    push: { state: "fails", text: t("push_android"), reason: "403: BadJwtToken" },
    location: { state: "works", text: t("location_found", { metres: 12, seconds: 3 }) },
    screen: { state: "fails", text: t("screen_apple") },
    storage: { state: "partly", text: `${t("storage_loose")} ${t("storage_install")}` },
    print: { state: "partly", text: t("print_unreported") },
  };
  const trials = (Object.keys(first) as Part[]).map((part) => ({ ...screenTrial, part }));
  return <DeviceCheck trials={trials} first={first} />;
};

const inPage = (content: () => ComponentChildren) => () => (
  <main class="gallery">
    <h1>{t("title")}</h1>
    {content()}
  </main>
);

const states: States = {
  title: "Device",
  touch: "large",
  alone: true,
  states: {
    untried: inPage(() => <DeviceCheck trials={[soundTrial("offer"), screenTrial]} />),
    tried: inPage(tried),
    "file to share": inPage(() => (
      <FileSheet file={new File([], "payouts-2026-03-02.xml")} onClose={() => undefined} />
    )),
  },
};
export default states;
