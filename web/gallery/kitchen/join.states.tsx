import { untracked } from "@preact/signals";
import type { Restaurant } from "../../src/core/schema.ts";
import { Manage } from "../../src/kitchen/manage/manage.tsx";
import { pages } from "../../src/kitchen/pages.ts";
import type { States } from "../states.ts";
import { atWork } from "./made-up.tsx";

const at = (address: string, house?: Partial<Restaurant>) => () => {
  untracked(() => {
    atWork({ house });
    if (location.pathname !== address) pages.go(address, "replace");
  });
  return <Manage />;
};

const states: States = {
  title: "Joining",
  alone: true,
  touch: "large",
  states: {
    profile: at(pages.to("profile")),
    waiting: at(pages.to("setup"), { approved: false, dish_count: 0 }),
    "invented menu": at(pages.to("menu"), { sample: true }),
  },
};
export default states;
