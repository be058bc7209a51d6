import { Invitation, PushCard } from "../src/screens/push/card.tsx";
import type { States } from "./states.ts";

const nothing = () => undefined;
const refused = { text: "The test was not sent.", isBad: true, reason: "403: BadJwtToken" };

const states: States = {
  title: "Push",
  states: {
    off: () => <PushCard state="off" />,
    on: () => <PushCard state="on" />,
    "test refused": () => <PushCard state="on" first={refused} />,
    blocked: () => <PushCard state="blocked" />,
    "iPhone, not installed": () => <PushCard state="needs_install" />,
    "no HTTPS": () => <PushCard state="needs_https" />,
    unsupported: () => <PushCard state="unsupported" />,
    "city without a key": () => <PushCard state="unavailable" />,
    invitation: () => <Invitation app="customer" state="off" onDismiss={nothing} />,
    "invitation on an iPhone": () => (
      <Invitation app="courier" state="needs_install" onDismiss={nothing} />
    ),
  },
};
export default states;
