/** Warns while the words in the form suggest an alcoholic drink that is not marked as one. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { here } from "../shift/tablet.ts";
import { alcoholAge, type DishForm } from "./dish-form.ts";

/** Pause in typing after which the words are checked. */
const PAUSE_MS = 300;
/** Number of letters of the description that are sent, so that they fit into an address. */
const LETTERS = 300;

export const AlcoholWarning = ({ form, category }: { form: DishForm; category: string }) => {
  const isNamed = useSignal(false);
  const name = form.title.value;
  const description = form.description.value.slice(0, LETTERS);
  useEffect(() => {
    let isCurrent = true;
    const check = async () => {
      const asked = { path: here(), query: { name, category, description } };
      const words = await call("GET /v1/restaurant/{id}/menu/alcohol", asked).catch(() => null);
      if (isCurrent && words) isNamed.value = words.named;
    };
    const timer = setTimeout(check, PAUSE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [name, category, description]);
  if (!isNamed.value || form.hasAlcohol.value) return null;
  const mark = () => {
    form.hasAlcohol.value = true;
    form.age.value = Math.max(form.age.value, alcoholAge());
  };
  return (
    <>
      <p class="problem" role="alert">
        {m("alcohol_named")}
      </p>
      <Button onPress={mark}>{m("alcohol_mark")}</Button>
    </>
  );
};
