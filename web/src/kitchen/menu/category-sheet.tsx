/** Dialog for a category of the menu: its name, and the times at which its dishes are sold. */

import { useSignal } from "@preact/signals";
import type { Category, CategoryInput } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { named } from "../words.ts";
import { dropCategory, putCategory } from "./edit.ts";
import { rewritten, written } from "./language.ts";
import { change } from "./menu.ts";
import { newKey } from "./new-key.ts";

export const CategorySheet = (props: { category?: Category; onClose: () => void }) => {
  const { category, onClose } = props;
  const title = useText(written(category?.title));
  const problem = useSignal<string | undefined>();
  const save = async () => {
    const words = rewritten(category?.title, title.value);
    if (Object.keys(words).length === 0) {
      problem.value = m("name_missing");
      return;
    }
    const before: CategoryInput = category
      ? { ...strip(category), dishes: category.dish_ids }
      : { ref: newKey(), dishes: [], title: {} };
    problem.value = await change(putCategory({ ...before, title: words }));
    if (!problem.value) onClose();
  };
  const drop = async () => {
    problem.value = await change(dropCategory(category?.category_id ?? ""));
    if (!problem.value) onClose();
  };
  return (
    <Sheet
      title={category ? named(category.title) : m("add_category")}
      onClose={onClose}
      foot={
        <Button kind="main" large wide onPress={save}>
          {m("save")}
        </Button>
      }
    >
      <Field
        label={m("name")}
        hint={m("category_hint")}
        value={title}
        maxLength={200}
        problem={problem.value}
      />
      {category && category.dish_ids.length === 0 && (
        <Button kind="bad" onPress={drop}>
          {m("remove_category")}
        </Button>
      )}
    </Sheet>
  );
};

const strip = ({ dish_ids: _, ...category }: Category) => category;
