/** Favourite dishes: the button in a dish's dialog, and their list in the account. */

import { answer, call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { useContent } from "../../core/api/store.ts";
import { needLogin } from "../../core/login/session.ts";
import type { FavouriteDish, Favourites } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-me/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { inWords } from "../../screens/dishes/menus.ts";
import { Shown } from "../../screens/shown.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { favourites, loadFavourites } from "../favourites.ts";
import { menuName, readMenu, readRestaurant } from "../menu/read.ts";
import { pages } from "../pages.ts";
import { restaurantName } from "../restaurant.ts";

const likeDish = async ({ restaurant_id: id, dish_id }: FavouriteDish, on: boolean) => {
  if (!(await needLogin())) return;
  const path = { id, dish_id };
  try {
    if (on) await call("PUT /v1/me/favourites/restaurants/{id}/dishes/{dish_id}", { path });
    else await call("DELETE /v1/me/favourites/restaurants/{id}/dishes/{dish_id}", { path });
    await loadFavourites();
  } catch (error) {
    toast({ text: explain(error).text, kind: "bad" });
  }
};

export const LikeDish = (dish: FavouriteDish) => {
  const isOn = favourites().value?.dishes.some(({ dish_id }) => dish_id === dish.dish_id);
  return (
    <Button kind="quiet" icon="heart" onPress={() => likeDish(dish, !isOn)}>
      {t(isOn ? "unlike_dish" : "like_dish")}
    </Button>
  );
};

export const LikedDishes = ({ onClose }: { onClose: () => void }) => (
  <Sheet title={t("liked_dishes")} onClose={onClose}>
    <Shown<Favourites> name="favourites" read={() => answer("GET /v1/me/favourites")}>
      {({ dishes }) =>
        dishes.length === 0 ? (
          <p class="soft">{t("liked_dishes_hint")}</p>
        ) : (
          <ul class="stack">
            {dishes.map((dish) => (
              <LikedDish key={dish.dish_id} {...dish} />
            ))}
          </ul>
        )
      }
    </Shown>
  </Sheet>
);

const LikedDish = (liked: FavouriteDish) => {
  const id = liked.restaurant_id;
  const menu = useContent(menuName(id), readMenu(id));
  const restaurant = useContent(restaurantName(id), readRestaurant(id)).value;
  const dish = menu.value?.dishes.find(({ dish_id }) => dish_id === liked.dish_id);
  const unread = menu.error ? explain(menu.error).text : shared("loading");
  return (
    <li class="side">
      <a class="grow" href={pages.to("menu", { id }, { dish: liked.dish_id })}>
        <bdi class="strong">
          {dish ? inWords(dish.title) : menu.value ? t("dish_gone") : unread}
        </bdi>
        <bdi class="soft small detail">{restaurant?.name}</bdi>
      </a>
      <Button icon="close" label={t("unlike_dish")} onPress={() => likeDish(liked, false)} />
    </li>
  );
};
