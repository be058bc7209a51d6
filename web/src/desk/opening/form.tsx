/** Form that saves a part of the company, and its text fields. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren, ComponentProps } from "preact";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { account } from "../../core/login/session.ts";
import type { CompanyWithTexts } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-opening/index.ts";
import { city } from "../../screens/city.ts";
import { Submit } from "../../ui/forms/button.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { pages } from "../pages.ts";
import { Fresh } from "../parts/fresh.tsx";
import { may } from "../rights.ts";
import { checklist, openingPage, readChecklist } from "./checklist.ts";
import { CompanyDraft } from "./draft.ts";

/** Length up to which another operator's text is quoted. */
const QUOTED = 300;

/** Unsaved edits by account and step. They outlast a visit to another page. */
const drafts = new Map<string, CompanyDraft>();

const openDraft = async (): Promise<CompanyDraft> => {
  const key = `${account.peek()} ${pages.now.peek().query.get("step")}`;
  const saved = await call("GET /v1/company");
  const draft = drafts.get(key) ?? new CompanyDraft(saved);
  draft.problems.value = rebase(draft, saved);
  drafts.set(key, draft);
  return draft;
};

/** Goes on from a newer version. Returns a message for each field that both have edited. */
const rebase = (draft: CompanyDraft, newer: CompanyWithTexts): Record<string, string> =>
  Object.fromEntries(
    draft
      .rebase(newer)
      .map(([pointer, theirs]) => [pointer, t("theirs", { text: theirs.slice(0, QUOTED) })]),
  );

const save = async (draft: CompanyDraft) => {
  const headers = { "If-Match": `"${draft.version}"` };
  const { company } = await call("PATCH /v1/admin/company", { headers, body: draft.change() });
  for (const [key, kept] of drafts) if (kept === draft) drafts.delete(key);
  const known = city().value;
  if (known) city().set({ ...known, company });
  await checklist().refresh(readChecklist);
  toast({ text: t("saved"), kind: "good" });
  pages.go(openingPage());
};

/** Marks the fields that an error concerns, and returns its text. */
const markFields = async (draft: CompanyDraft, error: unknown): Promise<string> => {
  const { text, fields } = explain(error);
  if (isRefused(error, "version_changed")) {
    // If this fails, the next attempt to save is refused again.
    const newer = await call("GET /v1/company").catch(() => undefined);
    if (newer) Object.assign(fields, rebase(draft, newer));
  }
  draft.problems.value = fields;
  return fields["/legal"] ? t("all_too_long") : text;
};

const Form = ({ draft, children }: { draft: CompanyDraft; children: ComponentChildren }) => {
  const isBusy = useSignal(false);
  const problem = useSignal("");
  const submit = async (event: Event) => {
    event.preventDefault();
    if (isBusy.value) return;
    isBusy.value = true;
    problem.value = await save(draft).then(
      () => "",
      (error) => markFields(draft, error),
    );
    isBusy.value = false;
  };
  return (
    <form class="stack" onSubmit={submit} noValidate>
      <fieldset class="stack" disabled={!may("operator")}>
        {children}
      </fieldset>
      {problem.value && (
        <p class="opening-error" role="alert">
          {problem.value}
        </p>
      )}
      {may("operator") ? (
        <Submit busy={isBusy.value}>{t("save")}</Submit>
      ) : (
        <p class="soft">{t("only_operators")}</p>
      )}
    </form>
  );
};

export const CompanyForm = (props: { children: (draft: CompanyDraft) => ComponentChildren }) => (
  <Fresh read={openDraft}>{(draft) => <Form draft={draft}>{props.children(draft)}</Form>}</Fresh>
);

type DraftField = Omit<ComponentProps<typeof Field>, "value"> & {
  draft: CompanyDraft;
  at: string;
  /** Maximum number of characters. A longer text is marked, and not cut off when it is pasted. */
  most?: number;
};

export const DraftField = ({ draft, at, most = 300, ...field }: DraftField) => {
  const value = draft.field(at);
  const { [at]: problem, ...others } = draft.problems.value;
  const clear = () => {
    if (problem) draft.problems.value = others;
  };
  const invalid = [...value.value].length > most ? t("too_long", { most }) : field.invalid;
  return <Field {...field} value={value} problem={problem} invalid={invalid} onInput={clear} />;
};
