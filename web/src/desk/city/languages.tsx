/** Languages of the city: how complete each one is, and the files for translators. */

import { useSignal } from "@preact/signals";
import { CallError } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import type { LanguageState } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-languages/index.ts";
import { loadCity } from "../../screens/city.ts";
import { languageName } from "../../screens/languages.ts";
import { Download } from "../../screens/money/download.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Deed } from "../parts/deed.tsx";
import { Facts } from "../parts/facts.tsx";
import { Fresh } from "../parts/fresh.tsx";
import { closeOver, openOver } from "../parts/over.ts";
import { said } from "../parts/said.ts";
import { may } from "../rights.ts";
import { FileButton } from "../setup/map/file-button.tsx";
import "./terms.css";

const MOST_BYTES = 8 * 1024 * 1024;

type Changed = { onDone: (state?: LanguageState) => void };

export const LanguagesPage = () => {
  const revision = useSignal(0);
  /** Only the answer to an upload counts fuzzy entries. */
  const last = useSignal<LanguageState | undefined>();
  const onDone = (state?: LanguageState) => {
    last.value = state;
    revision.value++;
    void loadCity();
  };
  return (
    <div class="stack">
      <p class="soft">{t("about")}</p>
      <div class="side wrap">
        {may("operator") && (
          <Button kind="main" icon="add" onPress={() => openOver(<Upload onDone={onDone} />)}>
            {t("add")}
          </Button>
        )}
        <Download name="fd.pot" read={() => call("GET /v1/admin/languages/template")}>
          {t("template")}
        </Download>
      </div>
      <Fresh read={() => call("GET /v1/admin/languages")} revision={revision.value}>
        {({ languages }) => (
          <div class="cards">
            {languages
              .toSorted((a, b) => Number(a.built_in) - Number(b.built_in))
              .map((it) => (it.tag === last.value?.tag ? { ...it, fuzzy: last.value.fuzzy } : it))
              .map((it) => (
                <LanguageCard key={it.tag} of={it} onDone={onDone} />
              ))}
          </div>
        )}
      </Fresh>
    </div>
  );
};

const Texts = ({ tag }: { tag: string }) => (
  <Download
    name={`${tag}.po`}
    read={() => call("GET /v1/admin/languages/{tag}", { path: { tag } })}
  >
    {t("download")}
  </Download>
);

/** Whether the city has a file for the language, even one whose texts are all outdated. */
const hasUpload = ({ uploaded, outdated, built_in, shipped }: LanguageState) =>
  uploaded + outdated > 0 || !(built_in || shipped);

const LanguageCard = ({ of, onDone }: Changed & { of: LanguageState }) => {
  const { tag, built_in, on, uploaded, outdated, fuzzy = 0 } = of;
  const enable = () =>
    call("POST /v1/admin/languages/{tag}/enable", { path: { tag } }).then(onDone, (error) =>
      toast({ text: said(error), kind: "bad" }),
    );
  return (
    <section class="card stack" aria-label={languageName(tag)}>
      <div class="side wrap">
        <h2 class="grow">
          {languageName(tag)} <bdi class="soft small">{tag}</bdi>
        </h2>
        <Badge kind={on && !built_in ? "good" : "plain"}>
          {t(built_in ? "built_in" : on ? "on" : "off")}
        </Badge>
      </div>
      {of.shipped && <p class="note">{t("by_model")}</p>}
      {!built_in && (
        <Facts
          of={of.parts.map(({ part, texts, translated }) => [
            t.find(`part_${part}`) ?? part,
            t("progress", { translated, texts }),
          ])}
        />
      )}
      {uploaded > 0 && <p>{t("uploaded", { count: uploaded })}</p>}
      {outdated > 0 && <p class="note">{t("outdated", { count: outdated })}</p>}
      {fuzzy > 0 && <p class="note">{t("fuzzy", { count: fuzzy })}</p>}
      <div class="side wrap">
        {may("operator") && !on && <Button onPress={enable}>{t("switch_on")}</Button>}
        <Texts tag={tag} />
        {may("operator") && (
          <Button onPress={() => openOver(<Upload tag={tag} onDone={onDone} />)}>
            {t("upload")}
          </Button>
        )}
        {may("operator") && (built_in ? hasUpload(of) : on) && (
          <Button kind="quiet" onPress={() => openOver(<SwitchOff of={of} onDone={onDone} />)}>
            {t(built_in ? "reset" : "switch_off")}
          </Button>
        )}
      </div>
    </section>
  );
};

export const SwitchOff = ({ of, onDone }: Changed & { of: LanguageState }) => (
  <Deed
    title={languageName(of.tag)}
    what={[!of.built_in && t("switch_off_what"), " ", hasUpload(of) && t("deletes")]}
    act={t(of.built_in ? "reset" : "switch_off")}
    bad={hasUpload(of)}
    onDo={async (key) => {
      await call("DELETE /v1/admin/languages/{tag}", { path: { tag: of.tag }, key });
      onDone();
    }}
  >
    {hasUpload(of) && <Texts tag={of.tag} />}
  </Deed>
);

/** A typed tag in its usual spelling: `pt-BR` for "pt_br". `undefined` if it is no tag. */
const tagOf = (typed: string): string | undefined => {
  const tag = typed.trim().replaceAll("_", "-");
  try {
    // The browser would also take a word such as "polish" for a tag.
    return /^[a-z]{2,3}(-|$)/i.test(tag) ? Intl.getCanonicalLocales(tag)[0] : undefined;
  } catch {
    return undefined;
  }
};

type Failure = { text: string; lines?: string[] };

const failureOf = (error: unknown): Failure => {
  const isRefusal = error instanceof CallError && error.failure.kind === "refused";
  const lines = isRefusal ? error.failure.problem.errors?.map(({ detail }) => detail) : undefined;
  return { text: lines?.length ? t("refused") : said(error), lines };
};

export const Refusal = ({ text, lines = [] }: Failure) => (
  <div class="stack" role="alert">
    <p class="problem">{text}</p>
    <ul class="stack small" lang="en" dir="ltr">
      {lines.map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  </div>
);

/** Dialog for the file of a language. Without a tag it asks for one. */
export const Upload = ({ tag: given, onDone }: Changed & { tag?: string }) => {
  const typed = useText();
  const file = useSignal<File | undefined>();
  const failure = useSignal<Failure | undefined>();
  const tag = given ?? tagOf(typed.value);
  const choose = (chosen: File) => {
    const fits = chosen.size <= MOST_BYTES;
    file.value = fits ? chosen : undefined;
    failure.value = fits ? undefined : { text: t("too_large") };
  };
  const send = async () => {
    if (!(tag && file.value)) return;
    const body = new Blob([file.value], { type: "text/x-gettext-translation" });
    try {
      onDone(await call("PUT /v1/admin/languages/{tag}", { path: { tag }, body }));
      closeOver();
      toast({ text: t("saved"), kind: "good" });
    } catch (error) {
      failure.value = failureOf(error);
      // A browser cannot read a file again after it was changed.
      if (failure.value.lines) file.value = undefined;
    }
  };
  return (
    <Sheet harmless title={given ? languageName(given) : t("add")} onClose={closeOver}>
      {!given && (
        <Field
          label={t("tag")}
          value={typed}
          hint={tag ? languageName(tag) : t("tag_hint")}
          invalid={!tag && (file.value || typed.value.length > 5) ? t("tag_invalid") : undefined}
          autocomplete="off"
          maxLength={35}
        />
      )}
      <div class="side wrap">
        {tag && !given && <Texts tag={tag} />}
        <FileButton label={file.value?.name ?? t("choose")} accept=".po" onFile={choose} />
      </div>
      <p class="soft">{t("upload_what")}</p>
      {failure.value && <Refusal {...failure.value} />}
      <Button kind="main" disabled={!(tag && file.value)} onPress={send}>
        {t("send")}
      </Button>
    </Sheet>
  );
};
