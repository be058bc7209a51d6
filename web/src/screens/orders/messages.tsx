/** Messages in an order, for its customer, its courier and the desk. */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { isRefused } from "../../core/api/call-error.ts";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { drawKey } from "../../core/api/requests.ts";
import { time } from "../../core/format.ts";
import { spacedPhone } from "../../core/phone.ts";
import type {
  Conversation,
  MessageParty,
  MessageRequest,
  OrderMessage,
  Phrase,
} from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Opens } from "../../ui/layout/opens.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import "./orders.css";

const LETTERS = 300;
const PHRASES: Record<string, Phrase[]> = {
  customer: ["coming_down", "bell_broken", "please_call", "understood"],
  courier: ["at_door", "back_entrance", "cannot_find", "running_late", "understood"],
  desk: ["please_call", "running_late", "understood"],
};

/** Phrases that make sense as a message to support. */
const FOR_DESK: Phrase[] = ["please_call", "cannot_find", "running_late", "understood"];

export type Talk = {
  orderId: string;
  of?: Conversation | null;
  own: MessageParty;
  onSent: () => unknown;
  /** Number of the customer, for a courier whose message gets no answer. */
  phone?: string | null;
};

const partyName = (party: string) => fix.find(`party_${party}`) ?? party;
const phraseText = (phrase: string) => fix.find(`phrase_${phrase}`) ?? phrase;

const Bubble = ({ of: { from, to, at, text, phrase }, own }: { of: OrderMessage; own: string }) => (
  <li class={from === own ? "own" : undefined}>
    <small>
      {partyName(from)}
      {to !== own && ` → ${partyName(to)}`} · {time(at)}
    </small>
    <bdi>{text ?? phraseText(phrase ?? "")}</bdi>
  </li>
);

/** The last message of each sender that has no answer yet. A courier also keeps typed ones. */
export const Unanswered = ({ of, own, about }: Pick<Talk, "of" | "own"> & { about?: string }) => {
  const all = of?.messages ?? [];
  const isLast = (one: OrderMessage) =>
    one ===
    all.findLast(({ from, to }) => [from, to].includes(one.from) && [from, to].includes(own));
  // Such a text may be the code of a gate, which is needed long after the answer.
  const isKept = (one: OrderMessage) => own === "courier" && one.from === "customer" && one.text;
  const open = all.filter((one) => one.to === own && (isLast(one) || isKept(one)));
  if (open.length === 0) return null;
  return (
    <div role="status">
      {about && <b class="number">{about}</b>}
      <ul class="talk newest" tabIndex={open.length > 2 ? 0 : undefined}>
        {open.map((one, place) => (
          <Bubble key={place} of={one} own={own} />
        ))}
      </ul>
    </div>
  );
};

/** All messages, with the field for the next one. */
export const TalkView = ({ orderId, of, own, onSent, phone }: Talk) => {
  const { messages = [], may_write_to: allowed = [] } = of ?? {};
  // A message that arrives meanwhile must not change the recipient.
  const chosen = useSignal(messages.findLast((it) => it.to === own)?.from ?? allowed[0]);
  const to = allowed.find((it) => it === chosen.value);
  const text = useText();
  const problem = useSignal<string | undefined>();
  const attempt = useRef({ content: "", key: "" });
  const send = async (words: Pick<MessageRequest, "text" | "phrase">) => {
    if (!to) return;
    const body = { to, ...words };
    const content = JSON.stringify(body);
    if (attempt.current.content !== content) attempt.current = { content, key: drawKey() };
    try {
      await call("POST /v1/order/{order_id}/messages", {
        path: { order_id: orderId },
        body,
        key: attempt.current.key,
      });
      attempt.current.content = "";
      problem.value = undefined;
      if (words.text) text.value = "";
    } catch (error) {
      problem.value = isRefused(error, "limit_reached") ? fix("too_many") : explain(error).text;
    }
    await onSent();
  };
  const last = messages.findLast((it) => [it.from, it.to].includes("customer"));
  return (
    <>
      {messages.length > 0 && (
        <ol class="talk" aria-live="polite">
          {messages.map((one, place) => (
            <Bubble key={place} of={one} own={own} />
          ))}
        </ol>
      )}
      {phone && last?.from === own && last.phrase !== "understood" && (
        <div class="side wrap">
          <p class="soft">{fix("call_instead")}</p>
          <ButtonLink icon="phone" href={`tel:${phone}`}>
            <bdi>{spacedPhone(phone)}</bdi>
          </ButtonLink>
        </div>
      )}
      <OneOf
        chips
        label={fix("write_to")}
        value={to}
        options={allowed.map((value) => ({ value, text: partyName(value) }))}
        onChange={(value) => {
          chosen.value = value;
        }}
      />
      <div class="phrases">
        {PHRASES[own]
          ?.filter((it) => to !== "desk" || FOR_DESK.includes(it))
          .map((phrase) => (
            <Button key={phrase} disabled={!to} onPress={() => send({ phrase })}>
              {phraseText(phrase)}
            </Button>
          ))}
      </div>
      <Field
        label={fix("own_words")}
        lines={2}
        value={text}
        maxLength={LETTERS}
        hint={fix("messages_hint")}
        problem={problem.value}
      />
      <Button
        kind="main"
        disabled={!(to && text.value.trim())}
        onPress={() => send({ text: text.value })}
      >
        {fix("send")}
      </Button>
    </>
  );
};

/** Button that opens the messages. With the text `main`, it is the main action of its page. */
export const TalkButton = ({ round, main, ...talk }: Talk & { round?: boolean; main?: string }) =>
  talk.of ? (
    <Opens
      icon="note"
      text={main ?? fix("messages")}
      kind={main ? "main" : undefined}
      round={round}
    >
      {(close) => (
        <Sheet title={fix("messages")} onClose={close}>
          <TalkView {...talk} />
        </Sheet>
      )}
    </Opens>
  ) : null;
