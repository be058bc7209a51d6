/** Fake server for the web apps, with the answers for all of them. `npm run dev` starts it. */

import { cityPart, mapFiles } from "./stand-in/city.ts";
import { courierPart } from "./stand-in/courier.ts";
import { customerPart } from "./stand-in/customer.ts";
import { decisionsPart } from "./stand-in/decisions.ts";
import { deskPart } from "./stand-in/desk.ts";
import { joiningPart } from "./stand-in/joining.ts";
import { kitchenPart } from "./stand-in/kitchen.ts";
import { moneyPart } from "./stand-in/money.ts";
import { peoplePart } from "./stand-in/people.ts";
import { reach } from "./stand-in/reach.ts";
import { type Files, type Part, serve } from "./stand-in/server.ts";

/** Creates the fake server. Answers in `more` have priority, so a test can replace some of them. */
export const standIn = (more: Part[] = [], files: Files[] = [], port = 0) => {
  // The first answer to a request counts. A courier's own part answers for couriers only.
  const parts = [
    peoplePart(),
    reach().part,
    customerPart(),
    kitchenPart(),
    courierPart(),
    deskPart(),
    moneyPart(),
    decisionsPart(),
    joiningPart(),
    cityPart(),
  ];
  return serve([...more, ...parts], [mapFiles, ...files], port);
};
