/** Selects the page for the current address and adds the frame of the app. */

import { useEffect } from "preact/hooks";
import { type Asking, account, type FactorAsking } from "../core/login/session.ts";
import { t } from "../core/texts/customer/index.ts";
import { city } from "../screens/city.ts";
import { Frame } from "../screens/frame.tsx";
import type { Way } from "../ui/layout/shell.tsx";
import { loadFavourites } from "./favourites.ts";
import { FromLater } from "./from-later.tsx";
import { headOf } from "./heads.tsx";
import { loadOrders, openOrders } from "./order/orders.ts";
import { home, only, pages } from "./pages.ts";
import { Screen } from "./screen.tsx";
import "./customer.css";

const Login = ({ asked }: { asked: Asking | FactorAsking }) => (
  <FromLater>{({ LoginSheet }) => <LoginSheet asked={asked} />}</FromLater>
);

export const Page = () => {
  const place = pages.now.value;
  const { name } = place;
  const { isStep, ...head } = headOf(place);
  const open = openOrders().length;
  const ways: Way[] = [
    { text: t(only ? "menu" : "find"), href: home(), icon: "search", open: name === "find" },
    {
      text: t("orders"),
      href: pages.to("orders"),
      icon: "bag",
      open: name === "orders",
      count: open,
    },
    { text: t("me"), href: pages.to("me"), icon: "person", open: name === "me" },
  ];
  useEffect(() => {
    if (!account.value) return;
    void loadOrders();
    void loadFavourites();
  }, [account.value]);
  return (
    <Frame
      {...head}
      login={Login}
      app={city().value?.name ?? t("app")}
      ways={ways}
      menu={isStep ? "step" : "side"}
    >
      <Screen />
    </Frame>
  );
};
