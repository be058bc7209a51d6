import type { ComponentChild } from "preact";
import { InviteDeed, JoinLine, RemoveDeed, Servers } from "../../src/desk/setup/servers.tsx";
import type { States } from "../states.ts";
import { atWork } from "./at-work.tsx";

const nothing = () => {};
const made = {
  id: 4,
  expires_at: "2026-03-06T20:00:00Z",
  line: `fdnode serve marisol --join fd1_${"q7Zk0aXw".repeat(11)}`,
};
const of = {
  single: true,
  address: "10.0.0.1",
  port: 9080,
  domain: "food.example.net",
  folders: ["/srv/fd/backup"],
  open: [made],
  waiting: [2],
};
const page = (child: ComponentChild) => () =>
  atWork("operator", { title: "City", open: -1 }, () => child);

const states: States = {
  title: "Servers",
  alone: true,
  size: { width: 390, height: 844 },
  states: {
    waiting: page(<Servers of={of} voters={1} onDone={nothing} />),
    invite: page(<InviteDeed of={of} onDone={nothing} />),
    line: page(<JoinLine of={of} made={made} />),
    remove: page(<RemoveDeed id={1} leavesTooFew onDone={nothing} />),
  },
};
export default states;
