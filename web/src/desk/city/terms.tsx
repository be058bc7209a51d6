/**
 * Frame for all settings of the city. It shows the current and planned values, the effect of a
 * change on recent orders, and changes by other operators.
 */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { count, date, money, time } from "../../core/format.ts";
import type { DryRun, TermsPut } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-city/index.ts";
import { t as decideText } from "../../core/texts/desk-decisions/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { afterNotice } from "../../core/time/periods.ts";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { useText } from "../../ui/forms/field.tsx";
import { useUnsaved } from "../../ui/forms/unsaved.ts";
import { Skeleton } from "../../ui/skeleton.tsx";
import { Consent } from "../parts/consent.tsx";
import { Deed } from "../parts/deed.tsx";
import { Draft } from "../parts/draft.ts";
import { SETTING_WORDS } from "../parts/fields.tsx";
import { useTold } from "../parts/live.ts";
import { beginningOf, dayOf } from "../parts/local.ts";
import { openOver } from "../parts/over.ts";
import { said } from "../parts/said.ts";
import { Until } from "../parts/until.tsx";
import { may } from "../rights.ts";
import { Others } from "./others.tsx";
import "./terms.css";

type Planned = { effective_from?: string | null; commission_millionths?: number | null };
type Section<T> = { version: number; now: T; next?: T };
type Put<T> = (asked: {
  body: T;
  headers: { "If-Match": string };
  query: { dry_run?: boolean };
}) => Promise<TermsPut>;

type Terms<T> = {
  read: () => Promise<Section<T>>;
  put: Put<T>;
  /** Purpose of the settings, in a sentence or two. */
  about?: string;
  /** Fields of the settings. They are read-only for users who must not change them. */
  children: (draft: Draft<T>, isFixed: boolean) => ComponentChildren;
};

/** Content of the form: the planned settings if there are any, otherwise the current ones. */
const contentOf = <T extends Planned>({ now, next }: Section<T>): T => {
  const { effective_from: _, ...content } = next ?? now;
  return content as T;
};

export const Terms = <T extends Planned>({ read, put, about, children }: Terms<T>) => {
  const section = useSignal<Section<T> | undefined>(undefined);
  const problem = useSignal<string | undefined>(undefined);
  const draft = useSignal<Draft<T> | undefined>(undefined);
  useUnsaved(draft.value?.isChanged);
  const load = async () => {
    try {
      const found = await read();
      section.value = found;
      if (draft.value) draft.value.arrive(contentOf(found), found.version);
      else draft.value = new Draft(contentOf(found), found.version);
      problem.value = undefined;
    } catch (error) {
      problem.value = said(error);
    }
  };
  useEffect(() => void load(), []);
  useTold({ types: ["city.terms_changed"] }, load);
  if (!(draft.value && section.value)) {
    if (!problem.value) return <Skeleton plain rows={6} />;
    const retry = <Button onPress={load}>{shared("try_again")}</Button>;
    return <Empty icon="alert" title={problem.value} action={retry} />;
  }
  const isFixed = !may("operator");
  const from = section.value.next?.effective_from;
  const raises =
    (draft.value.value.value.commission_millionths ?? 0) >
    (section.value.now.commission_millionths ?? 0);
  return (
    <div class="terms" key={draft.value.resets.value}>
      {about && <p class="soft">{about}</p>}
      {from && <p class="note">{t("planned_from", { date: date(from), time: time(from) })}</p>}
      {isFixed && <p class="note">{t("only_operators")}</p>}
      <Others of={draft.value.others.value} />
      {children(draft.value, isFixed)}
      {!isFixed && (
        <Foot draft={draft.value} put={put} onOld={load} planned={from} raises={raises} />
      )}
    </div>
  );
};

type Foot<T> = {
  draft: Draft<T>;
  put: Put<T>;
  onOld: () => Promise<void>;
  planned?: string | null;
  /** True if the commission rises, which needs notice. */
  raises: boolean;
};

/**
 * Sends a change with the version that was edited. The server rejects it if there is a newer
 * version.
 */
const ask = async <T,>({ draft, put, onOld }: Foot<T>, from?: string, dry_run?: boolean) => {
  const headers = { "If-Match": `"${draft.version}"` };
  const body = { ...draft.value.peek(), effective_from: from };
  try {
    return await put({ body, headers, query: { dry_run } });
  } catch (error) {
    // The form now shows the other operator's changes. If the user saves again, they are taken into
    // account.
    if (isRefused(error, "version_changed")) await onOld();
    throw error;
  }
};

const Foot = <T,>(props: Foot<T>) => {
  const { draft } = props;
  const tried = useSignal<DryRun | string | undefined>(undefined);
  // The result of the preview belongs to earlier values, so it is removed.
  useMemo(() => {
    tried.value = undefined;
  }, [draft.value.value]);
  if (!draft.isChanged) return null;
  const test = async () => {
    try {
      tried.value = (await ask(props, undefined, true)).dry_run ?? undefined;
    } catch (error) {
      tried.value = said(error, SETTING_WORDS);
    }
  };
  const { value } = tried;
  return (
    <footer class="foot side wrap">
      <div class="grow" role="status">
        {typeof value === "string" ? (
          <p class="problem">{value}</p>
        ) : value ? (
          <Effect of={value} />
        ) : (
          <p>{t("not_saved")}</p>
        )}
      </div>
      <Button kind="quiet" onPress={() => draft.reset()}>
        {t("take_back")}
      </Button>
      <Button saves onPress={test}>
        {t("try_out")}
      </Button>
      <Button kind="main" onPress={() => openOver(<PutDeed {...props} />)}>
        {t("put_in_force")}
      </Button>
    </footer>
  );
};

const Effect = ({ of }: { of: DryRun }) =>
  of.orders === 0 ? (
    <p>{t("put_what")}</p>
  ) : (
    <p>
      {t("would_have", { count: of.orders, dearer: count(of.dearer), cheaper: count(of.cheaper) })}{" "}
      {of.not_deliverable > 0 && <b>{t("would_not_deliver", { count: of.not_deliverable })} </b>}
      {t("totals", { before: money(of.before), after: money(of.after) })}
    </p>
  );

const PutDeed = <T,>(props: Foot<T>) => {
  const from = useText(dayOf(props.planned) || (props.raises ? afterNotice() : ""));
  const effect = useSignal<DryRun | undefined>(undefined);
  useEffect(() => {
    ask(props, undefined, true).then(
      ({ dry_run }) => {
        effect.value = dry_run ?? undefined;
      },
      () => undefined,
    );
  }, []);
  const hasAgreed = useSignal(false);
  const isSudden = props.raises && from.value < (dayOf(props.planned) || afterNotice());
  const save = async () => {
    await ask(props, beginningOf(from.value));
    await props.onOld();
    // The server completes the values, such as the id of a new zone. That is nobody else's change.
    props.draft.reset();
  };
  return (
    <Deed
      title={t("put_in_force")}
      what={effect.value ? <Effect of={effect.value} /> : t("put_what")}
      act={t("put_in_force")}
      done={t("in_force")}
      words={SETTING_WORDS}
      onDo={save}
      waits={isSudden && !hasAgreed.value}
    >
      <Until
        value={from}
        label={t("from_day")}
        hint={props.raises ? decideText("notice") : t("at_once")}
      />
      {isSudden && <Consent all value={hasAgreed} />}
    </Deed>
  );
};
