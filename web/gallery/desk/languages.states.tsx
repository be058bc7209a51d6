import type { ComponentChild } from "preact";
import { t } from "../../src/core/texts/desk-languages/index.ts";
import { Refusal, SwitchOff, Upload } from "../../src/desk/city/languages.tsx";
import { CityPage } from "../../src/desk/city/page.tsx";
import { BAD_LINES, stateOf } from "../../tests/stand-in/desk/languages.ts";
import type { States } from "../states.ts";
import { atWork, SIZE } from "./at-work.tsx";

const nothing = () => {};
const page = (child: ComponentChild, over?: ComponentChild) => () =>
  atWork("operator", { title: "City", open: 6, over }, () => child);

const states: States = {
  title: "Languages",
  alone: true,
  size: SIZE,
  states: {
    list: page(<CityPage part="languages" />),
    "new language": page(null, <Upload onDone={nothing} />),
    refused: () => page(<Refusal text={t("refused")} lines={BAD_LINES} />)(),
    "switch off": page(null, <SwitchOff of={stateOf("pl")} onDone={nothing} />),
  },
};
export default states;
