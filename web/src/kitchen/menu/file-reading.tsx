/** Shows how the columns and codes of a menu file are read, and lets the owner correct it. */

import { ALLERGENS } from "../../core/food/contents.ts";
import type { FileCode, FileColumn } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Select } from "../../ui/forms/select.tsx";
import { allergen, DIETS, diet } from "./allergens.ts";
import { fileLanguages } from "./language.ts";

/** Columns or codes with their meanings, in the order in which the owner gave them. */
export type Answers = [key: string, meaning: string][];
type Asking<One> = { all: One[]; onAnswer: (answers: Answers) => unknown };

/** Meanings of columns, with the keys of their texts. */
const MEANINGS = {
  name: "name",
  description: "description",
  category: "category",
  price: "price",
  cents: "column_cents",
  size_price: "column_size_price",
  size: "column_size",
  key: "column_key",
  allergens: "allergens",
  diets: "diets",
  alcohol: "alcohol",
  age: "min_age",
  tax: "tax_class",
  available: "column_available",
  ignore: "column_ignore",
} as const;
const TEXTS = ["name", "description", "category"];

export const Columns = ({ all, onAnswer, isOpen }: Asking<FileColumn> & { isOpen: boolean }) => (
  <details class="remarks" open={isOpen || all.some((one) => one.guessed)}>
    <summary>{m("file_columns")}</summary>
    <div class="file-answers">
      {all.map((one) => (
        <Column key={one.column} of={one} onChange={(to) => onAnswer([[one.column, to]])} />
      ))}
    </div>
  </details>
);

const Column = ({ of, onChange }: { of: FileColumn; onChange: (meaning: string) => void }) => {
  const { column, heading, meaning, language, examples, guessed } = of;
  const set = (to: string, tag = language) =>
    onChange(tag && TEXTS.includes(to) ? `${to}:${tag}` : to);
  return (
    <div>
      <Select
        label={heading ? `${column} · ${heading}` : column}
        value={meaning === "other" ? "" : meaning}
        options={[
          { value: "", text: m("column_automatic") },
          ...Object.entries(MEANINGS).map(([value, key]) => ({ value, text: m(key) })),
        ]}
        onChange={set}
      />
      <p class="soft">
        {guessed && <Badge kind="warm">{m("column_guessed")}</Badge>}{" "}
        <bdi>{examples.join(" · ")}</bdi>
      </p>
      {TEXTS.includes(meaning) && (
        <Select
          label={m("column_language", { column })}
          value={language ?? ""}
          options={[{ value: "", text: m("file_language") }, ...fileLanguages(language)]}
          onChange={(tag) => set(meaning, tag)}
        />
      )}
    </div>
  );
};

const keyOf = ({ among, code }: FileCode) => `${among}:${code}`;

/** Asks what codes mean. A suggestion counts only after the owner has confirmed it. */
export const Codes = ({ all, given, onAnswer }: Asking<FileCode> & { given: Answers }) => {
  // The preview may not have the newest answer yet.
  const answers = new Map(given);
  const suggested = all.filter((one) => !answers.has(keyOf(one)) && one.suggestion);
  const confirm = async () => {
    await onAnswer(suggested.map((one) => [keyOf(one), one.suggestion ?? ""]));
  };
  const diets = DIETS.map((value) => ({ value, text: diet(value) }));
  const allergens = ALLERGENS.map((value) => ({ value, text: allergen(value) }));
  return (
    <div class="remarks stack">
      <h3>{m("file_codes")}</h3>
      <p>{m("file_codes_hint")}</p>
      <div class="file-answers">
        {all.map((one) => (
          <Select<string>
            key={keyOf(one)}
            label={`${m(one.among === "diets" ? "diets" : "allergens")}: ${one.code}`}
            value={answers.get(keyOf(one)) ?? one.suggestion ?? ""}
            options={[
              ...(one.suggestion ? [] : [{ value: "", text: "?" }]),
              ...(one.among === "diets" ? [...diets, ...allergens] : [...allergens, ...diets]),
              { value: "nothing", text: m("code_nothing") },
            ]}
            onChange={(meaning) => onAnswer([[keyOf(one), meaning]])}
          />
        ))}
      </div>
      {suggested.length > 0 && (
        <Button kind="main" onPress={confirm}>
          {m("codes_confirm")}
        </Button>
      )}
    </div>
  );
};
