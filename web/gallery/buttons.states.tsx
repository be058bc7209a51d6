import { signal } from "@preact/signals";
import { Badge, Count } from "../src/ui/badge.tsx";
import { Countdown } from "../src/ui/countdown.tsx";
import { Button, ButtonLink } from "../src/ui/forms/button.tsx";
import { Stars } from "../src/ui/forms/stars.tsx";
import { Stepper } from "../src/ui/forms/stepper.tsx";
import { Rating } from "../src/ui/rating.tsx";
import type { States } from "./states.ts";

const nothing = () => {};
const number = signal(2);
const stars = signal(4);
const set =
  <T,>(of: { value: T }) =>
  (value: T) => {
    of.value = value;
  };
/** Never ends, so that the picture shows a button that is sending. */
const never = () => new Promise(nothing);
const press = (element: HTMLElement | null) => element?.querySelector("button")?.click();

const states: States = {
  title: "Buttons",
  states: {
    "One main action": () => (
      <div class="side wrap">
        <Button kind="main" onPress={nothing}>
          Place order · €31.50
        </Button>
        <Button onPress={nothing}>Receipt</Button>
        <Button kind="quiet" onPress={nothing}>
          Not now
        </Button>
        <Button kind="bad" icon="close" onPress={nothing}>
          Cancel the order
        </Button>
      </div>
    ),
    "Large, with an icon": () => (
      <div class="side wrap">
        <Button kind="main" large icon="check" onPress={nothing}>
          Ready
        </Button>
        <Button large label="+5 min for this order" onPress={nothing}>
          +5 min
        </Button>
        <Button large icon="print" label="Print again" onPress={nothing} />
        <Button icon="phone" label="Call" onPress={nothing} />
      </div>
    ),
    "Sending, disabled, pressed": () => (
      <div class="side wrap">
        <span ref={press}>
          <Button kind="main" onPress={never}>
            Order
          </Button>
        </span>
        <Button kind="main" disabled onPress={nothing}>
          Sold out
        </Button>
        <Button pressed icon="heart" onPress={nothing}>
          Favourite
        </Button>
        <ButtonLink href="#menu" icon="bag">
          Menu
        </ButtonLink>
      </div>
    ),
    Badges: () => (
      <div class="side wrap">
        <Badge>Opens 18:30</Badge>
        <Badge kind="good" icon="check">
          Open until 23:00
        </Badge>
        <Badge kind="warm" icon="clock">
          New
        </Badge>
        <Badge kind="bad" icon="alert">
          +14 min
        </Badge>
        <Count value={3} />
        <Count value={1280} />
      </div>
    ),
    Countdown: () => (
      <div class="side wrap">
        <Countdown until={Date.now() + 228_000} />
        <Countdown until={Date.now() + 12_000} />
        <Countdown until={Date.now() - 1_000} />
      </div>
    ),
    Quantity: () => (
      <div class="side wrap">
        <Stepper name="Tonkotsu ramen" value={number.value} onChange={set(number)} />
        <Stepper name="Gyoza" value={0} onChange={nothing} />
      </div>
    ),
    Stars: () => (
      <div class="stack">
        <Rating value={4.7} people={318} />
        <Stars label="How was the food?" value={stars.value} onChange={set(stars)} />
        <Stars label="And Marta, who brought it?" value={undefined} onChange={nothing} />
      </div>
    ),
  },
};
export default states;
