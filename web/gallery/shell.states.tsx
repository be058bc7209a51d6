import type { ComponentProps } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { small } from "../src/core/device/device.ts";
import { type Purpose, recallCode } from "../src/core/login/codes.ts";
import { LoginSheet } from "../src/screens/login/sheet.tsx";
import { Button } from "../src/ui/forms/button.tsx";
import { OneOf } from "../src/ui/forms/choice.tsx";
import { Sheet } from "../src/ui/layout/sheet.tsx";
import { Shell, type Way } from "../src/ui/layout/shell.tsx";
import { toast } from "../src/ui/layout/toast.tsx";
import { Row, Rows } from "../src/ui/row.tsx";
import type { States } from "./states.ts";

const nothing = () => {};
const ways: Way[] = [
  { text: "Search", href: "#find", icon: "search", open: true },
  { text: "Orders", href: "#orders", icon: "bag", count: 1 },
  { text: "Account", href: "#me", icon: "person" },
];
const Page = (props: Partial<ComponentProps<typeof Shell>>) => (
  <Shell title="Search" app="Marisol" ways={ways} connection="on" {...props}>
    <Rows>
      <Row title="Ramen del Puerto" detail="20–30 min" href="#1" />
      <Row title="Horno de la Lonja" detail="25–35 min" href="#2" />
    </Rows>
  </Shell>
);
const Messages = () => {
  useEffect(() => {
    const action = { text: "Undo", onPress: nothing };
    toast({ text: "Gyoza was added to your basket", kind: "good", action });
    toast({ text: "This could not be sent to the kitchen", kind: "bad" });
  }, []);
  return <Page />;
};
const asked = { why: "needed", answer: nothing } as const;
const Code = ({ purpose }: { purpose: Purpose }) => {
  useMemo(() => {
    small.write("code", { contact: "+34600000001", purpose, sent_at: Date.now() });
    recallCode();
    small.forget("code");
  }, []);
  return <Page over={<LoginSheet asked={asked} />} />;
};

const states: States = {
  title: "Shell",
  alone: true,
  states: {
    plain: () => <Page />,
    searching: () => <Page connection="searching" back={{ href: "#up" }} />,
    step: () => <Page menu="step" back={{ href: "#up" }} />,
    offline: () => <Page connection="off" connectionDetail="3 updates are waiting to be sent" />,
    messages: () => <Messages />,
    sheet: () => (
      <Page
        over={
          <Sheet
            title="Tonkotsu ramen"
            onClose={nothing}
            foot={
              <Button kind="main" large wide onPress={nothing}>
                Add · €13.50
              </Button>
            }
          >
            <p class="soft">Broth of twelve hours, pork, egg, spring onion</p>
            <OneOf
              label="Size"
              value="m"
              onChange={nothing}
              options={[
                { value: "m", text: "Regular" },
                { value: "l", text: "Large", end: "+ €2.50" },
              ]}
            />
          </Sheet>
        }
      />
    ),
    login: () => <Page over={<LoginSheet asked={asked} />} />,
    "new password": () => <Code purpose="reset" />,
    "login ended": () => (
      <Page over={<LoginSheet asked={{ ...asked, why: "ended" }} first="password" />} />
    ),
  },
};
export default states;
