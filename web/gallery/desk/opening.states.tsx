import { ChannelList, TestResult } from "../../src/desk/opening/channels.tsx";
import { OpeningView } from "../../src/desk/opening/page.tsx";
import { checklistOf, STEP_NAMES } from "../../tests/stand-in/desk/company.ts";
import { CHANNELS, SMS_REASON } from "../../tests/stand-in/reach.ts";
import type { States } from "../states.ts";
import { atWork } from "./at-work.tsx";

const at = (open?: string) => () =>
  atWork("operator", { title: "City", open: 6 }, () => (
    <OpeningView list={checklistOf(STEP_NAMES.slice(2))} open={open} />
  ));

const states: States = {
  title: "Opening",
  alone: true,
  states: {
    checklist: at(),
    company: at("company"),
    taxes: at("taxes"),
    seller: at("seller"),
    availability: at("availability"),
    "first restaurant": at("restaurant"),
    messages: () =>
      atWork("operator", { title: "City", open: 6 }, () => (
        <div class="opening stack">
          <ChannelList of={CHANNELS} />
          <TestResult of={{ sent: false, provider: "twilio", reason: SMS_REASON }} />
        </div>
      )),
  },
};
export default states;
