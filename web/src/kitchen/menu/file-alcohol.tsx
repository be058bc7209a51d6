/** Shows which categories of a menu file count as alcohol, for the owner to correct and confirm. */

import type { Signal } from "@preact/signals";
import type { FileDish } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { Select } from "../../ui/forms/select.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { into } from "../into.ts";
import type { Answers } from "./file-reading.tsx";

type Props = {
  all: FileDish[];
  onAnswer: (answers: Answers) => unknown;
  /** `undefined` if there is nothing to confirm. */
  isConfirmed?: Signal<boolean>;
};

/** Writes a title or a cell as the key of an answer. Commas separate the answers. */
const keyOf = (text: string) => text.replaceAll(",", " ");

/** Returns the answers that still apply after a file has changed, with its dishes' new cells. */
export const movedAnswers = (answers: Answers, before: FileDish[], after: FileDish[]): Answers =>
  answers.flatMap(([key, to]): Answers => {
    const old = before.find(({ cell }) => keyOf(cell) === key);
    if (!old) return after.some((it) => keyOf(it.category ?? "-") === key) ? [[key, to]] : [];
    const same = after.filter((it) => it.name === old.name && it.category === old.category);
    return same.map(({ cell }) => [keyOf(cell), to]);
  });

export const Alcohol = ({ all, onAnswer, isConfirmed }: Props) => {
  const categories = new Map<string, FileDish[]>();
  for (const dish of all) {
    const title = dish.category ?? "-";
    categories.set(title, [...(categories.get(title) ?? []), dish]);
  }
  return (
    <div class="remarks stack">
      <h3>{m("file_alcohol")}</h3>
      <p>{m("file_alcohol_hint")}</p>
      <div class="file-answers">
        {[...categories].map(([title, dishes]) => (
          <Category key={title} title={title} all={dishes} onAnswer={onAnswer} />
        ))}
      </div>
      {isConfirmed && (
        <Switch
          label={m("file_alcohol_right")}
          on={isConfirmed.value}
          onChange={into(isConfirmed)}
        />
      )}
    </div>
  );
};

const Category = ({ title, all, onAnswer }: Props & { title: string }) => {
  const count = all.filter((dish) => dish.alcohol).length;
  const isMixed = count > 0 && count < all.length;
  // The answer for a category replaces those for its dishes.
  const answer = (to: string) =>
    onAnswer([[keyOf(title), to], ...all.map(({ cell }): Answers[0] => [keyOf(cell), ""])]);
  return (
    <div>
      <Select
        label={title === "-" ? m("file_no_category") : title}
        value={isMixed ? "" : count > 0 ? "yes" : "no"}
        options={[
          ...(isMixed ? [{ value: "", text: m("file_alcohol_some") }] : []),
          { value: "yes", text: m("file_alcohol_yes") },
          { value: "no", text: m("file_alcohol_no") },
        ]}
        onChange={answer}
      />
      <details open={isMixed || undefined}>
        <summary>{m("file_alcohol_count", { marked: count, all: all.length })}</summary>
        {all.map(({ cell, name, alcohol }) => (
          <Switch
            key={cell}
            label={name}
            on={alcohol ?? false}
            onChange={(on) => onAnswer([[keyOf(cell), on ? "yes" : "no"]])}
          />
        ))}
      </details>
    </div>
  );
};
