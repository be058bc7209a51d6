/** Choice of several restaurants. In a large city they are found by name. */

import { t } from "../../core/texts/desk/index.ts";
import { AnyOf } from "../../ui/forms/any-of.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Listed } from "../parts/listed.tsx";
import { useRows } from "../parts/rows.ts";
import { like, restaurants } from "../people/restaurants.ts";

/** Maximum number of restaurants that are offered besides the chosen ones. */
const OFFERED = 12;

type RestaurantChoice = {
  chosen: string[];
  hint: string;
  problem?: string;
  onChange: (ids: string[]) => void;
};

export const RestaurantChoice = ({ chosen, ...group }: RestaurantChoice) => {
  const words = useText();
  const rows = useRows("restaurants", async () => ({ data: await restaurants("fresh") }));
  return (
    <Listed of={rows} empty={{ icon: "pot", title: t("no_restaurants"), text: group.problem }}>
      {(all) => {
        const found = all.filter((one) => like(`${one.name} ${one.address}`, words.value));
        const offered = found.slice(0, OFFERED);
        const options = all
          .filter((one) => offered.includes(one) || chosen.includes(one.restaurant_id))
          .map(({ restaurant_id: value, name, address }) => ({
            value,
            text: <bdi>{name}</bdi>,
            detail: address,
          }));
        return (
          <>
            {all.length > OFFERED && (
              <Field label={t("find_restaurant")} icon="search" type="search" value={words} />
            )}
            <AnyOf {...group} label={t("restaurants")} values={chosen} options={options} />
            {found.length === 0 && <p class="soft">{t("nothing_found", { text: words.value })}</p>}
          </>
        );
      }}
    </Listed>
  );
};
