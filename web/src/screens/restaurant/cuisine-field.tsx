/** Choice of a restaurant's cuisines: some common ones, and a search for all others. */

import { CUISINES, cuisineName } from "../../core/food/cuisines.ts";
import { r } from "../../core/texts/restaurant/index.ts";
import { AnyOf } from "../../ui/forms/any-of.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";

const COMMON = ["regional", "pizza", "burger", "sushi", "indian", "chinese"];
/** Most cuisines that the server accepts for a restaurant. */
const MOST = 12;

const plain = (text: string) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();

export const CuisineField = (props: { values: string[]; onChange: (values: string[]) => void }) => {
  const search = useText();
  const typed = search.value.trim().toLowerCase();
  const found = CUISINES.filter((key) => plain(cuisineName(key)).includes(plain(typed)));
  // A cuisine that has no translation can be added as it was typed.
  const matches = found.length > 0 ? found.slice(0, MOST) : [typed];
  const offered = new Set([...(typed ? matches : COMMON), ...props.values]);
  return (
    <>
      <AnyOf
        {...props}
        chips
        label={r("cuisines")}
        most={MOST}
        options={[...offered].map((value) => ({ value, text: cuisineName(value) }))}
      />
      <Field
        bare
        icon="search"
        maxLength={40}
        label={r("find_cuisine")}
        placeholder={r("find_cuisine")}
        value={search}
      />
    </>
  );
};
