/** Dialogs for banning a person, restaurant, device or card, and for ending a ban. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import { cityName, hasCities } from "../../core/cities.ts";
import { date } from "../../core/format.ts";
import type { Ban, PeopleFound } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { t as cityText } from "../../core/texts/desk-cities/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { useText } from "../../ui/forms/field.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { MoreMenu } from "../../ui/layout/actions.tsx";
import { Deed, Explanation, Reason } from "../parts/deed.tsx";
import { useTold } from "../parts/live.ts";
import { endOf } from "../parts/local.ts";
import { openOver } from "../parts/over.ts";
import { shortOf } from "../parts/short.ts";
import { Until } from "../parts/until.tsx";
import { may } from "../rights.ts";
import { nameOf } from "./restaurants.ts";

const KINDS: Record<string, string> = {
  acc: "account",
  res: "restaurant",
  cou: "courier",
  dmk: "device",
  cmk: "card",
};
const kindOf = (subject: string) => KINDS[subject.slice(0, 3)] ?? "account";

/** Field of a request that names the banned person or object. */
export const about = (subject: string) => {
  const kind = kindOf(subject);
  return { [kind === "device" || kind === "card" ? kind : `${kind}_id`]: subject };
};

type Banned = { subject: string; onDone: () => unknown };

export const BanDeed = ({ subject, onDone }: Banned) => {
  const kind = kindOf(subject);
  const reason = useText();
  const explanation = useText();
  const until = useText();
  const cancel_open = useSignal(false);
  const everywhere = useSignal(false);
  const person = contentOf<PeopleFound>(`person/${subject}`).value?.accounts[0];
  const ban = async () => {
    const body = {
      ...about(subject),
      reason: reason.value,
      explanation: explanation.value,
      expires_at: endOf(until.value),
      cancel_open: cancel_open.value,
      everywhere: everywhere.value || undefined,
    };
    await call("POST /v1/admin/bans", { body });
    await onDone();
  };
  return (
    <Deed
      bad
      title={t("ban_title", {
        who: /^(cou|res)_/.test(subject)
          ? nameOf(subject)
          : `${say("kind", kind)} ${shortOf(subject)}`,
      })}
      what={person?.home_city && !everywhere.value ? cityText("ban_here") : say("banned", kind)}
      act={t("ban")}
      done={t("banned")}
      waits={!reason.value.trim() || !explanation.value.trim()}
      onDo={ban}
    >
      <Reason value={reason} />
      <Explanation value={explanation} />
      <Until value={until} hint={t("for_good")} />
      {(kind === "account" || kind === "restaurant") && (
        <Switch
          label={t("cancel_open")}
          on={cancel_open.value}
          onChange={(on) => {
            cancel_open.value = on;
          }}
        />
      )}
      {kind === "account" &&
        hasCities() &&
        (person && !person.home_city ? (
          <p class="soft">{cityText("ban_at_home")}</p>
        ) : (
          <Switch
            label={cityText("ban_everywhere")}
            detail={cityText("ban_everywhere_hint")}
            on={everywhere.value}
            onChange={(on) => {
              everywhere.value = on;
            }}
          />
        ))}
    </Deed>
  );
};

export const UnbanDeed = ({ subject, home, onDone }: Banned & { home?: number | null }) => {
  const reason = useText();
  const lift = async () => {
    const body = { ...about(subject), reason: reason.value, everywhere: home ? true : undefined };
    await call("DELETE /v1/admin/bans", { body });
    await onDone();
  };
  return (
    <Deed
      title={t("unban")}
      what={home ? cityText("unban_everywhere", { city: cityName(home) }) : t("unban_what")}
      act={t("unban")}
      done={t("unbanned")}
      waits={!reason.value.trim()}
      onDo={lift}
    >
      <Reason value={reason} />
    </Deed>
  );
};

export const AppealDeed = ({ subject, onDone }: Banned) => {
  const note = useText();
  const write = async () => {
    await call("PATCH /v1/admin/bans", { body: { subject, note: note.value } });
    await onDone();
  };
  return (
    <Deed
      title={t("appeal")}
      what={t("appeal_note")}
      act={t("write_down")}
      done={t("written")}
      waits={!note.value.trim()}
      onDo={write}
    >
      <Reason value={note} hint={t("last_note")} />
    </Deed>
  );
};

/** Finds the current ban of a person or object. */
const find = async (subject: string): Promise<Ban | undefined> => {
  for (let cursor: string | undefined; ;) {
    const query = { kind: kindOf(subject) as Ban["kind"], limit: 100, cursor };
    const { data, next_cursor: next } = await call("GET /v1/admin/bans", { query });
    const found = data.find((ban) => ban.subject === subject);
    if (found || !next) return found;
    cursor = next;
  }
};

/** Shows whether a person or object is banned, with a button to change it. */
export const BanState = ({ subject }: { subject: string }) => {
  const ban = useSignal<Ban | undefined | "unknown">("unknown");
  const look = () =>
    find(subject).then(
      (found) => {
        ban.value = found;
      },
      () => undefined,
    );
  useEffect(() => void look(), [subject]);
  useTold({ id: subject }, look);
  const { value } = ban;
  if (value === "unknown") return null;
  if (!value) {
    if (!may("operator")) return null;
    const open = () => openOver(<BanDeed subject={subject} onDone={look} />);
    return (
      <MoreMenu>
        <Button kind="bad" onPress={open}>
          {t("ban")}
        </Button>
      </MoreMenu>
    );
  }
  return (
    <>
      <Badge kind="bad" icon="lock">
        {value.expires_at ? t("banned_until", { date: date(value.expires_at) }) : t("banned")}:{" "}
        <bdi>{value.reason}</bdi>
      </Badge>
      <BanActs ban={value} onDone={look} />
    </>
  );
};

export const BanActs = ({
  ban: { subject, home_city },
  onDone,
}: {
  ban: Ban;
  onDone: () => unknown;
}) => (
  <>
    {may("support") && (
      <Button onPress={() => openOver(<AppealDeed subject={subject} onDone={onDone} />)}>
        {t("appeal")}
      </Button>
    )}
    {may("operator") && (
      <Button
        onPress={() => openOver(<UnbanDeed subject={subject} home={home_city} onDone={onDone} />)}
      >
        {t("unban")}
      </Button>
    )}
  </>
);
