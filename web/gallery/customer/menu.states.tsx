import { untracked } from "@preact/signals";
import { AboutSheet } from "../../src/customer/menu/about-sheet.tsx";
import { DishSheet } from "../../src/customer/menu/dish-sheet.tsx";
import { avoid } from "../../src/screens/dishes/avoid.ts";
import { menuOf } from "../../tests/stand-in/customer/menus.ts";
import { restaurantOf } from "../../tests/stand-in/customer/restaurants.ts";
import type { States } from "../states.ts";
import { HOME, Stage } from "./stage.tsx";

const menu = menuOf("res_1");
const Dish = ({ id }: { id: string }) => {
  const dish = menu.dishes.find(({ dish_id }) => dish_id === id);
  return (
    <main>
      <h1>Ramen del Puerto</h1>
      {dish && <DishSheet menu={menu} dish={dish} name="Ramen" onClose={() => {}} />}
    </main>
  );
};

const states: States = {
  title: "Customer menu",
  alone: true,
  states: {
    open: () => (
      <Stage path="r/res_1" wish={HOME} basket={[{ dish_id: "dsh_gyoza", quantity: 2 }]} />
    ),
    "offer without an address": () => <Stage path="r/res_2" isLoggedOut />,
    "details of a sample": () => {
      const of = restaurantOf("res_3");
      const legal = {
        phone: "+34985000111",
        legal_name: "Casa del Mar S.L.",
        vat_id: "ESB12345678",
      };
      return (
        <>
          <Stage path="r/res_3" wish={HOME} />
          {of && <AboutSheet of={{ ...of, ...legal }} onClose={() => {}} />}
        </>
      );
    },
    closed: () => <Stage path="r/res_8" wish={HOME} />,
    dish: () => <Dish id="dsh_tonkotsu" />,
    "dish with an avoided allergen": () => {
      untracked(() => avoid({ allergens: ["eggs"] }));
      return <Dish id="dsh_tonkotsu" />;
    },
    "dish with a minimum age": () => <Dish id="dsh_beer" />,
    "dish sold out": () => <Dish id="dsh_shoyu" />,
  },
};
export default states;
