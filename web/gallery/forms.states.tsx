import { signal } from "@preact/signals";
import { AnyOf } from "../src/ui/forms/any-of.tsx";
import { OneOf } from "../src/ui/forms/choice.tsx";
import { Field } from "../src/ui/forms/field.tsx";
import { PhotoInput } from "../src/ui/forms/photo-input.tsx";
import { PinPad } from "../src/ui/forms/pin-pad.tsx";
import { Switch } from "../src/ui/forms/switch.tsx";
import type { States } from "./states.ts";

const nothing = () => {};
const set =
  <T,>(of: { value: T }) =>
  (value: T) => {
    of.value = value;
  };
const kind = signal("all");
const size = signal<string | undefined>("m");
const extras = signal<string[]>(["egg"]);
const isOpen = signal(true);
const pin = signal("47");

const states: States = {
  title: "Forms",
  states: {
    Fields: () => (
      <div class="stack">
        <Field
          bare
          icon="search"
          type="search"
          label="Dish or restaurant"
          placeholder="Dish or restaurant"
          value={signal("")}
        />
        <Field
          label="Street and number"
          value={signal("Calle del Faro 12")}
          hint="The courier can see this."
        />
        <Field label="Door, floor, bell" optional value={signal("")} />
        <Field
          label="Mobile number"
          type="tel"
          value={signal("61 22")}
          problem="Enter a valid phone number."
        />
        <Field label="Note for the kitchen" lines={3} value={signal("No onions, please")} />
        <Field label="Contact" disabled value={signal("ana@example.org")} />
      </div>
    ),
    Chips: () => (
      <OneOf
        chips
        bare
        label="Cuisine"
        value={kind.value}
        onChange={set(kind)}
        options={["all", "ramen", "pizza", "fish", "burgers", "vegan"].map((value) => ({
          value,
          text: value,
        }))}
      />
    ),
    "Single choice": () => (
      <div class="card">
        <OneOf
          label="Size"
          hint="Choose one"
          value={size.value}
          onChange={set(size)}
          options={[
            { value: "m", text: "Regular" },
            { value: "l", text: "Large", end: "+ €2.50" },
            {
              value: "xl",
              text: "For two",
              detail: "Sold out until tomorrow",
              end: "+ €6.00",
              disabled: true,
            },
          ]}
        />
      </div>
    ),
    "Multiple choice": () => (
      <div class="card">
        <AnyOf
          label="Extras"
          hint="Up to 2"
          most={2}
          values={extras.value}
          onChange={set(extras)}
          options={[
            { value: "egg", text: "Egg", detail: "Contains egg", end: "+ €1.50" },
            { value: "corn", text: "Corn", end: "+ €1.00" },
            { value: "nori", text: "Nori", end: "+ €0.80" },
          ]}
        />
      </div>
    ),
    Switches: () => (
      <div class="card">
        <Switch
          label="Take deliveries"
          detail="Your location is shared while this is on."
          on={isOpen.value}
          onChange={set(isOpen)}
        />
        <Switch label="Accept orders automatically" on={false} onChange={nothing} />
      </div>
    ),
    Photo: () => <PhotoInput value={undefined} onChange={nothing} />,
    PIN: () => <PinPad label="PIN of the customer" value={pin.value} onChange={set(pin)} />,
    "Wrong PIN": () => (
      <PinPad
        label="PIN again"
        value="4712"
        onChange={nothing}
        problem="This PIN is wrong. 2 attempts left."
      />
    ),
  },
};
export default states;
