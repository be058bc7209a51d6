import { Badge } from "../src/ui/badge.tsx";
import { Empty } from "../src/ui/empty.tsx";
import { Button } from "../src/ui/forms/button.tsx";
import { Tabs } from "../src/ui/layout/tabs.tsx";
import { Loaded } from "../src/ui/loaded.tsx";
import { Money, Receipt } from "../src/ui/money.tsx";
import { Picture } from "../src/ui/pictures/picture.tsx";
import { Rating } from "../src/ui/rating.tsx";
import { Row, Rows } from "../src/ui/row.tsx";
import type { States } from "./states.ts";

const nothing = () => {};
const eur = (amount: number) => ({ amount, currency: "EUR" });

const states: States = {
  title: "Lists",
  states: {
    Restaurants: () => (
      <Rows apart>
        <Row
          href="#1"
          picture={<Picture drawing="ramen" />}
          title={
            <span class="side wrap">
              <span>Ramen del Puerto</span>
              <Rating value={4.7} people={318} />
            </span>
          }
          detail={
            <>
              Broth since this morning
              <br />
              <b>20–30 min</b> · €1.90 delivery
            </>
          }
          end={<span />}
        />
        <Row
          href="#2"
          pale
          picture={<Picture drawing="burger" />}
          title="Plaza Burger with a name that is much longer than its line"
          detail={<Badge icon="clock">Opens 18:30</Badge>}
        />
      </Rows>
    ),
    "Rows in a card": () => (
      <Rows>
        <Row title="Calle del Faro 12" detail="Home" onPress={nothing} />
        <Row title="Visa ·· 42" detail="Until 08/28" end={<Badge kind="good">Default</Badge>} />
        <Row
          picture={<Picture size="small" drawing="cake" />}
          title="Mochi"
          detail="Until 05:00"
          end={<Button onPress={nothing}>Available</Button>}
        />
      </Rows>
    ),
    "Drawn dishes": () => (
      <div class="side wrap">
        {Object.keys(import.meta.glob("../src/ui/pictures/drawings/*/*.svg", { eager: true })).map(
          (file) => (
            <Picture key={file} drawing={/(\w+)\.svg/.exec(file)?.[1]} />
          ),
        )}
      </div>
    ),
    Receipt: () => (
      <div class="card">
        <Receipt
          lines={[
            { text: "2 × Tonkotsu ramen", detail: "extra egg, hot", amount: eur(2700) },
            { text: "Delivery", amount: eur(190) },
            { text: "Coupon FARO", amount: eur(-300) },
            { text: "Total", amount: eur(2590), total: true },
          ]}
        />
        <Money of={eur(540)} />
      </div>
    ),
    Tabs: () => (
      <Tabs
        label="Orders"
        open="new"
        onOpen={nothing}
        tabs={[
          { name: "new", text: "New", count: 2 },
          { name: "cooking", text: "Preparing" },
          { name: "ready", text: "Ready", count: 1 },
        ]}
      >
        <p>Two orders are waiting for an answer.</p>
      </Tabs>
    ),
    Empty: () => (
      <Empty
        icon="bag"
        title="No orders yet"
        action={
          <Button kind="main" onPress={nothing}>
            Find a restaurant
          </Button>
        }
      >
        Your orders and receipts appear here.
      </Empty>
    ),
    Loading: () => (
      <Loaded value={undefined} onRetry={nothing}>
        {() => null}
      </Loaded>
    ),
    "Saved content, offline": () => (
      <Loaded
        value="Ramen del Puerto"
        at={Date.now() - 480_000}
        problem="offline"
        onRetry={nothing}
      >
        {(name) => (
          <Rows>
            <Row title={name} />
          </Rows>
        )}
      </Loaded>
    ),
    "Loading failed": () => (
      <Loaded
        value={undefined}
        problem="We cannot be reached at the moment. Please try again."
        onRetry={nothing}
      >
        {() => null}
      </Loaded>
    ),
  },
};
export default states;
