import type { ComponentChild } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { CallError } from "../../src/core/api/call-error.ts";
import { cities, openCity } from "../../src/core/cities.ts";
import type { ErrorCode } from "../../src/core/schema.ts";
import { CityRow } from "../../src/desk/now/cities.tsx";
import { BanDeed } from "../../src/desk/people/ban.tsx";
import { CityList } from "../../src/screens/city-list.tsx";
import { LinkSheet } from "../../src/screens/login/link.tsx";
import { Rows } from "../../src/ui/row.tsx";
import type { States } from "../states.ts";
import { atWork } from "./at-work.tsx";

const MARISOL = { slug: "marisol", number: 1, name: "Marisol" };
const GAIA = { slug: "gaia", number: 2, name: "Vila Nova de Gaia" };
const nothing = () => {};
const refused = (status: number, code: ErrorCode) =>
  new CallError({
    kind: "refused",
    problem: { type: "", title: code, status, code, retryable: false },
  });

/** Lists two cities while its content is shown. */
const TwoCities = ({ children }: { children: ComponentChild }) => {
  useLayoutEffect(() => {
    cities.value = [MARISOL, GAIA];
    openCity.value = MARISOL;
    return () => {
      cities.value = [];
      openCity.value = undefined;
    };
  }, []);
  return <>{children}</>;
};
const page = (child: ComponentChild) => () =>
  atWork("operator", { title: "All cities", open: -1 }, () => <TwoCities>{child}</TwoCities>);

const states: States = {
  title: "Cities",
  alone: true,
  size: { width: 390, height: 844 },
  states: {
    list: () => (
      <TwoCities>
        <CityList />
      </TwoCities>
    ),
    "without figures": page(
      <Rows>
        <CityRow city={MARISOL} />
        <CityRow city={GAIA} error={new CallError({ kind: "not_done", last: "no_node" })} />
        <CityRow city={GAIA} error={refused(403, "forbidden")} />
        <CityRow city={GAIA} error={refused(409, "link_needed")} />
      </Rows>,
    ),
    link: page(
      <LinkSheet
        asked={{ why: "needed", answer: nothing }}
        contact="ana@example.org"
        onOther={nothing}
      />,
    ),
    ban: page(<BanDeed subject="acc_visitor" onDone={nothing} />),
  },
};
export default states;
