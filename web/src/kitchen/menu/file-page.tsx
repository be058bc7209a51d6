/**
 * Imports a menu from a file of a till system, a delivery platform or a spreadsheet program. It
 * shows a preview first.
 */

import { type Signal, useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useRef } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import type { FileRemark, MenuFileTaken } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { ChooseTable } from "../../ui/forms/choose-table.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Select } from "../../ui/forms/select.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Problem } from "../board/problem.tsx";
import { into } from "../into.ts";
import { pages } from "../pages.ts";
import { here } from "../shift/tablet.ts";
import { Alcohol, movedAnswers } from "./file-alcohol.tsx";
import { Dishes } from "./file-dishes.tsx";
import { type Answers, Codes, Columns } from "./file-reading.tsx";
import { fileLanguages, writing } from "./language.ts";
import { menu } from "./menu.ts";
import "./file-page.css";

/** Creates the owner's settings for reading a file. */
const useReading = () => ({
  language: useSignal<string | undefined>(),
  currency: useText(),
  headingRow: useText(),
  sizes: useText(),
  columns: useSignal<Answers>([]),
  codes: useSignal<Answers>([]),
  alcohol: useSignal<Answers>([]),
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
  alcohol: listed(reading.alcohol.value),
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
  const isConfirmed = useSignal(false);
  /** The last answers about alcohol, and the dishes that their cells refer to. */
  const answered = useRef<[Answers, MenuFileTaken["dishes"]]>([[], []]);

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
  const preview = async () => {
    const query = queryOf(reading);
    asked.current = query;
    isStale.value = true;
    const read = await send({ ...query, dry_run: true });
    if (asked.current !== query) return;
    found.value = read;
    if (read && query.alcohol) answered.current = [reading.alcohol.value, read.dishes];
    // A confirmation holds only for what was shown.
    isConfirmed.value = false;
    isStale.value = false;
  };
  // Another reading may have other categories and cells.
  const look = async () => {
    reading.alcohol.value = [];
    await preview();
    // A newer reading is under way, and moves the answers itself.
    if (isStale.value) return;
    reading.alcohol.value = movedAnswers(...answered.current, found.value?.dishes ?? []);
    if (reading.alcohol.value.length > 0) await preview();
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
      {found.value && (
        <Preview
          found={found.value}
          isReady={!isStale.value && (isConfirmed.value || !hasChanges(found.value))}
          onTake={take}
        >
          {found.value.dishes.length > 0 && (
            <Alcohol
              all={found.value.dishes}
              onAnswer={answering(reading.alcohol, preview)}
              isConfirmed={hasChanges(found.value) ? isConfirmed : undefined}
            />
          )}
        </Preview>
      )}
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

/** Returns a function that adds answers and updates the preview. An empty one is withdrawn. */
const answering = (given: Signal<Answers>, onLook: Settings["onLook"]) => (more: Answers) => {
  const kept = given.value.filter(([key]) => !more.some(([other]) => other === key));
  given.value = [...kept, ...more.filter(([, meaning]) => meaning)];
  return onLook?.();
};

/** Columns and codes as they were read. Each correction updates the preview. */
const Guesses = ({ found, reading, onLook }: Settings & { found: MenuFileTaken }) => {
  const { columns = [], codes = [] } = found;
  const answer = (given: Signal<Answers>) => answering(given, onLook);
  const isOpen = found.dishes.length === 0 || reading.columns.value.length > 0;
  return (
    <>
      {columns.length > 0 && (
        <Columns all={columns} isOpen={isOpen} onAnswer={answer(reading.columns)} />
      )}
      {codes.length > 0 && (
        <Codes all={codes} given={reading.codes.value} onAnswer={answer(reading.codes)} />
      )}
    </>
  );
};

type Preview = {
  found: MenuFileTaken;
  isReady: boolean;
  onTake: () => Promise<void>;
  /** Questions that stand before the main button. */
  children: ComponentChildren;
};

/** A changed dish can be a new one too, under a key that the till has used before. */
const hasChanges = ({ added, changed }: Preview["found"]) => added + changed > 0;

const Preview = ({ found, isReady, onTake, children }: Preview) => {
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
      {children}
      {count === 0 && !found.changed_groups ? (
        <p class="strong">{m("file_nothing")}</p>
      ) : (
        <Button kind="main" large disabled={!isReady} onPress={onTake}>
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
