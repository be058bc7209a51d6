/**
 * Imports a menu from a file of a till system, a delivery platform or a spreadsheet program. It
 * shows a preview first.
 */

import { type Signal, useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { money } from "../../core/format.ts";
import type { FileDish, FileRemark, FileSize, MenuFileTaken } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { ChooseTable } from "../../ui/forms/choose-table.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Select } from "../../ui/forms/select.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Problem } from "../board/problem.tsx";
import { into } from "../into.ts";
import { pages } from "../pages.ts";
import { here } from "../shift/tablet.ts";
import { allergen, diet } from "./allergens.ts";
import { type Answers, Codes, Columns } from "./file-reading.tsx";
import { fileLanguages, writing } from "./language.ts";
import { menu } from "./menu.ts";
import "./file-page.css";

const BADGES = { added: "good", changed: "warm", unchanged: "plain" } as const;
/** Number of dishes in the preview that are shown at first. */
const SHOWN = 200;

/** Creates the owner's settings for reading a file. */
const useReading = () => ({
  language: useSignal<string | undefined>(),
  currency: useText(),
  headingRow: useText(),
  sizes: useText(),
  columns: useSignal<Answers>([]),
  codes: useSignal<Answers>([]),
  marksAlcohol: useSignal(true),
});
type Reading = ReturnType<typeof useReading>;

const listed = (answers: Answers) => answers.map((one) => one.join("=")).join() || undefined;

const queryOf = (reading: Reading) => ({
  language: reading.language.value ?? writing(),
  currency: reading.currency.value.trim() || undefined,
  heading_row: reading.headingRow.value.trim() ? Number(reading.headingRow.value) : undefined,
  sizes: reading.sizes.value.trim() || undefined,
  columns: listed(reading.columns.value),
  codes: listed(reading.codes.value),
  mark_alcohol: reading.marksAlcohol.value && undefined,
});
type Query = ReturnType<typeof queryOf> & { dry_run?: boolean; leave_out?: boolean };

export const FilePage = () => {
  const file = useSignal<File | undefined>();
  const found = useSignal<MenuFileTaken | undefined>();
  const problem = useSignal<string | undefined>();
  const reading = useReading();
  /** Settings of the newest preview, which the import uses too. */
  const asked = useRef(queryOf(reading));
  const isStale = useSignal(false);

  const send = async (query: Query) => {
    if (!file.value) return undefined;
    problem.value = undefined;
    // No content type is sent, because Windows reports CSV files as Excel files. The server detects
    // the format by the content.
    const body = new Blob([file.value], { type: "application/octet-stream" });
    try {
      return await call("POST /v1/restaurant/{id}/menu/file", { path: here(), query, body });
    } catch (error) {
      problem.value = explain(error).text;
      return undefined;
    }
  };
  const look = async () => {
    const query = queryOf(reading);
    asked.current = query;
    isStale.value = true;
    const preview = await send({ ...query, dry_run: true });
    if (asked.current !== query) return;
    found.value = preview;
    isStale.value = false;
  };
  const take = async () => {
    const leaveOut = (found.value?.problems.length ?? 0) > 0;
    const taken = await send({ ...asked.current, leave_out: leaveOut });
    if (!taken) return;
    await menu.refresh();
    toast({ text: m("file_taken", { count: taken.added + taken.changed }), kind: "good" });
    pages.go(pages.to("menu"));
  };
  const choose = (chosen: File) => {
    // A corrected file keeps its codes, but its rows and columns may have moved.
    if (chosen.name !== file.value?.name) reading.codes.value = [];
    reading.columns.value = [];
    reading.headingRow.value = "";
    file.value = chosen;
    return look();
  };

  return (
    <div class="file-page">
      <p>{m("file_hint")}</p>
      <ChooseTable text={file.value?.name ?? m("choose_file")} onChoose={choose} />
      <Settings reading={reading} onLook={file.value && look} />
      <Problem text={problem.value} />
      {found.value && <Guesses found={found.value} reading={reading} onLook={look} />}
      {found.value && <Preview found={found.value} isStale={isStale.value} onTake={take} />}
    </div>
  );
};

type Settings = {
  reading: Reading;
  /** Reads the file again with these settings. `undefined` while no file is chosen. */
  onLook?: () => Promise<void>;
};

/** Settings that few files need. */
const Settings = ({ reading: { language, currency, headingRow, sizes }, onLook }: Settings) => (
  // Fields report a change when they are left, so no setting is missing from the preview.
  <details onChange={onLook}>
    <summary>{m("file_more")}</summary>
    <div class="stack">
      <Select
        label={m("file_language")}
        value={language.value ?? writing()}
        options={fileLanguages()}
        onChange={into(language)}
      />
      <Field
        optional
        label={m("file_currency")}
        hint={m("file_currency_hint")}
        value={currency}
        maxLength={3}
      />
      <Field optional label={m("file_heading_row")} value={headingRow} inputMode="numeric" />
      <Field optional label={m("file_sizes")} value={sizes} maxLength={200} />
      <Button disabled={!onLook} onPress={() => onLook?.()}>
        {m("file_again")}
      </Button>
    </div>
  </details>
);

/** Columns, codes and alcohol as they were read. Each correction updates the preview. */
const Guesses = ({ found, reading, onLook }: Settings & { found: MenuFileTaken }) => {
  const { columns = [], codes = [], marked_alcohol: drinks = 0 } = found;
  const answer = (given: Signal<Answers>) => (more: Answers) => {
    const kept = given.value.filter(([key]) => !more.some(([other]) => other === key));
    given.value = [...kept, ...more.filter(([, meaning]) => meaning)];
    return onLook?.();
  };
  const isOpen = found.dishes.length === 0 || reading.columns.value.length > 0;
  return (
    <>
      {columns.length > 0 && (
        <Columns all={columns} isOpen={isOpen} onAnswer={answer(reading.columns)} />
      )}
      {codes.length > 0 && (
        <Codes all={codes} given={reading.codes.value} onAnswer={answer(reading.codes)} />
      )}
      {(drinks > 0 || !reading.marksAlcohol.value) && (
        <Switch
          label={m("file_alcohol")}
          on={reading.marksAlcohol.value}
          onChange={(on) => {
            reading.marksAlcohol.value = on;
            void onLook?.();
          }}
        />
      )}
    </>
  );
};

/** Field for choosing a file. It can also be dropped there. */
type Preview = { found: MenuFileTaken; isStale: boolean; onTake: () => Promise<void> };

const Preview = ({ found, isStale, onTake }: Preview) => {
  const { added, changed, unchanged, kept, unpriced, problems, dishes } = found;
  const notes = found.notes.filter((note) => !note.warning);
  const count = added + changed;
  return (
    <section class="stack" aria-label={m("preview")}>
      <h2>{m("preview")}</h2>
      <p class="side wrap">
        {added > 0 && <Badge kind="good">{m("file_added", { count: added })}</Badge>}
        {changed > 0 && <Badge kind="warm">{m("file_changed", { count: changed })}</Badge>}
        {unchanged > 0 && <Badge>{m("file_unchanged", { count: unchanged })}</Badge>}
        {kept > 0 && <Badge>{m("file_kept", { count: kept })}</Badge>}
      </p>
      {problems.length > 0 && (
        <div class="remarks bad">
          <h3>{m("file_problems", { count: problems.length })}</h3>
          <p>{m("file_problems_hint")}</p>
          <Remarks all={problems} />
        </div>
      )}
      <Warnings found={found} />
      {unpriced > 0 && <p>{m("file_unpriced", { count: unpriced })}</p>}
      {notes.length > 0 && (
        <details class="remarks">
          <summary>{m("file_notes", { count: notes.length })}</summary>
          <Remarks all={notes} />
        </details>
      )}
      {count === 0 && !found.changed_groups ? (
        <p class="strong">{m("file_nothing")}</p>
      ) : (
        <Button kind="main" large disabled={isStale} onPress={onTake}>
          {count > 0
            ? m(problems.length > 0 ? "file_take_rest" : "file_take", { count })
            : m("from_file")}
        </Button>
      )}
      <Dishes all={dishes} />
    </section>
  );
};

/** Facts about price, safety and availability. Unlike notes, they are never folded away. */
const Warnings = ({ found }: { found: MenuFileTaken }) => {
  const { unstated = 0, unread_columns: unread = [] } = found;
  const warnings = found.notes.filter((note) => note.warning);
  const hidden = found.dishes.filter((dish) => dish.hidden).length;
  if (unstated + unread.length + warnings.length + hidden === 0) return null;
  return (
    <div class="remarks stack">
      <h3>{m("file_check")}</h3>
      {unstated > 0 && <p>{m("file_unstated", { count: unstated })}</p>}
      {hidden > 0 && <p>{m("file_hidden", { count: hidden })}</p>}
      {unread.length > 0 && <p>{m("file_unread", { columns: unread.join(", ") })}</p>}
      {warnings.length > 0 && <Remarks all={warnings} />}
    </div>
  );
};

const allergensOf = ({ allergens, no_allergens: isNone }: FileDish | FileSize): string =>
  allergens?.map(allergen).join(", ") || (isNone ? m("file_none") : m("file_not_stated"));

/** Allergens of a dish, and of each size that has others. */
const Allergens = ({ dish }: { dish: FileDish }) => (
  <>
    {allergensOf(dish)}
    {dish.sizes
      ?.filter((size) => allergensOf(size) !== allergensOf(dish))
      .map((size) => (
        <p key={size.name}>
          <bdi>{size.name}</bdi>: {allergensOf(size)}
        </p>
      ))}
  </>
);

/** Diets, minimum age and tax class of a dish, and whether it is hidden. */
const Labels = ({ dish }: { dish: FileDish }) => (
  <p class="side wrap">
    {dish.hidden && <Badge kind="warm">{m("file_is_hidden")}</Badge>}
    {dish.diet?.map((name) => (
      <Badge key={name}>{diet(name)}</Badge>
    ))}
    {dish.min_age && <Badge>{m("file_age", { age: dish.min_age })}</Badge>}
    {dish.tax_class && <Badge>{m("file_tax", { name: dish.tax_class })}</Badge>}
  </p>
);

const Remarks = ({ all }: { all: FileRemark[] }) => (
  <ul>
    {all.map(({ cell, text }, at) => (
      <li key={at}>
        {cell && <b class="number">{cell}</b>}
        <bdi>{text}</bdi>
      </li>
    ))}
  </ul>
);

const Dishes = ({ all }: { all: FileDish[] }) => (
  <div class="scrolls">
    <table>
      <thead>
        <tr>
          <th scope="col">{m("cell")}</th>
          <th scope="col">{m("name")}</th>
          <th scope="col">{m("category")}</th>
          <th scope="col">{m("price")}</th>
          <th scope="col">{m("allergens")}</th>
          <th scope="col">{m("what_happens")}</th>
        </tr>
      </thead>
      <tbody>
        {all.slice(0, SHOWN).map((dish) => (
          <tr key={dish.cell}>
            <td class="soft number">{dish.cell}</td>
            <td>
              <bdi class="strong">{dish.name}</bdi>
              {dish.sizes?.map(({ name, price }) => (
                <p key={name} class="soft">
                  <bdi>{name}</bdi> {money(price)}
                </p>
              ))}
              <Labels dish={dish} />
            </td>
            <td>
              <bdi>{dish.category}</bdi>
            </td>
            <td class="number">{dish.price ? money(dish.price) : m("no_price")}</td>
            <td>
              <Allergens dish={dish} />
            </td>
            <td>
              <Badge kind={BADGES[dish.change]}>{m(`file_is_${dish.change}`)}</Badge>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
    {all.length > SHOWN && <p class="soft">{m("and_more", { count: all.length - SHOWN })}</p>}
  </div>
);
