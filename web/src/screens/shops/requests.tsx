/** A shop's couriers on request: the list, and each delivery with its actions. */

import { answer, call } from "../../core/api/nodes.ts";
import { usePolling } from "../../core/api/polling.ts";
import { contentOf, useContent } from "../../core/api/store.ts";
import { day, money, span, time } from "../../core/format.ts";
import type { NewDelivery, RequestedDelivery } from "../../core/schema.ts";
import { t as fix } from "../../core/texts/corrections/index.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { Skeleton } from "../../ui/skeleton.tsx";
import { Photo } from "../photo.tsx";
import { stillMeant } from "../second-thoughts.ts";
import { LinkLine, RefusalNote, refusalText, stateText, useAnswer, useFields } from "./parts.tsx";
import { RequestSheet, shortageText } from "./request-sheet.tsx";
import { ShopCredit, useShop } from "./settings.tsx";

type RequestPage = { data: RequestedDelivery[]; next_cursor?: string | null };

const readRequest = (id: string, order_id: string) =>
  call("GET /v1/restaurant/{id}/deliveries/{order_id}", { path: { id, order_id } });

const readRequests = (id: string) => () =>
  answer("GET /v1/restaurant/{id}/deliveries", { path: { id }, query: { limit: 50 } });

const requestState = (of: RequestedDelivery) =>
  of.delivery_state === "waiting" ? shop("booked") : stateText(of);

export const reloadRequests = (id: string) => contentOf(`requests/${id}`).refresh(readRequests(id));

/** Says when a delivery is wanted at the door, or else when it is ready. */
export const whenText = ({
  arrive_between: window,
  ready_at,
}: Pick<NewDelivery, "arrive_between" | "ready_at">) =>
  window
    ? `${day(window.from)} ${span(window.from, window.to)}`
    : ready_at && `${day(ready_at)} ${time(ready_at)}`;

export const Requests = ({ id }: { id: string }) => {
  const [{ sheet, older }, set] = useFields({ sheet: "", older: [] as RequestPage[] });
  const read = readRequests(id);
  const all = useContent(`requests/${id}`, read);
  const settings = useShop(id);
  const reload = () => Promise.all([all.refresh(read), settings.reload()]);
  usePolling(true, reload);
  const close = () => {
    set({ sheet: "" });
    void reload();
  };
  const cursor = (older.at(-1) ?? all.value)?.next_cursor;
  const readOlder = async (cursor: string) => {
    const page = await call("GET /v1/restaurant/{id}/deliveries", {
      path: { id },
      query: { limit: 50, cursor },
    });
    // New deliveries push rows off the first page, so its present rows are kept too.
    set({ older: [...older, { data: all.value?.data ?? [] }, page] });
  };
  const rows = [all.value, ...older].flatMap((page) => page?.data ?? []);
  const shown = rows.filter(
    (it, at) => rows.findIndex((one) => one.order_id === it.order_id) === at,
  );
  return (
    <section class="card stack" aria-label={shop("requests")}>
      <Button kind="main" icon="bike" onPress={() => set({ sheet: "new" })}>
        {shop("call_courier")}
      </Button>
      {settings.value && <ShopCredit of={settings.value} />}
      <RefusalNote text={all.error ? refusalText(all.error) : undefined} />
      <Rows>
        {shown.map((it) => (
          <Row
            key={it.order_id}
            title={
              <bdi>{[it.number, it.recipient, it.address?.lines].filter(Boolean).join(" · ")}</bdi>
            }
            detail={[
              requestState(it),
              whenText(it),
              money(it.fee),
              it.courier_shortage && shortageText(it.courier_shortage),
            ]
              .filter(Boolean)
              .join(" · ")}
            onPress={() => set({ sheet: it.order_id })}
          />
        ))}
      </Rows>
      {cursor && <Button onPress={() => readOlder(cursor)}>{shop("older")}</Button>}
      {sheet === "new" ? (
        <RequestSheet id={id} onClose={close} />
      ) : (
        sheet && <RequestDetails id={id} orderId={sheet} onClose={close} />
      )}
    </section>
  );
};

export const RequestDetails = ({
  id,
  orderId,
  onClose,
}: {
  id: string;
  orderId: string;
  onClose: () => void;
}) => {
  const [{ isEditing }, set] = useFields({ isEditing: false });
  const { value, problem } = useAnswer(orderId, (it) => readRequest(id, it));
  if (value && isEditing) return <RequestSheet id={id} old={value} onClose={onClose} />;
  const fee = value?.cancel_fee;
  return (
    <Sheet title={`${shop("delivery")} ${value?.number ?? ""}`} onClose={onClose}>
      <RefusalNote text={problem} />
      {value ? <RequestFacts of={value} /> : !problem && <Skeleton />}
      {value?.pictures?.map((kind) => (
        <Photo
          key={kind}
          name={orderId}
          label={shop.find(kind) ?? kind}
          read={() =>
            call("GET /v1/restaurant/{id}/deliveries/{order_id}/proof/{kind}", {
              path: { id, order_id: orderId, kind },
            })
          }
        />
      ))}
      {fee && (
        <>
          <Button icon="edit" onPress={() => set({ isEditing: true })}>
            {shop("change")}
          </Button>
          <Button
            kind="bad"
            onPress={() => {
              onClose();
              cancelRequest(id, value).catch((error) =>
                toast({ text: refusalText(error), kind: "bad" }),
              );
            }}
          >
            {fee.amount > 0 ? shop("cancel_for", { fee: money(fee) }) : shop("cancel_free")}
          </Button>
        </>
      )}
    </Sheet>
  );
};

const cancelRequest = async (
  id: string,
  { order_id, number, cancel_fee: seen }: RequestedDelivery,
) => {
  if (!(await stillMeant(fix("will_end", { number })))) return;
  // A page that is closing has no time for another read.
  const fee = document.hidden ? seen : (await readRequest(id, order_id)).cancel_fee;
  if ((fee?.amount ?? 0) > (seen?.amount ?? 0))
    return void toast({ text: shop("cancel_costs"), kind: "bad" });

  const ended = await call("POST /v1/restaurant/{id}/deliveries/{order_id}/cancel", {
    path: { id, order_id },
    keepalive: true,
  });
  toast({ text: `${number}: ${stateText(ended)} · ${shop("fee", { fee: money(ended.fee) })}` });
  await reloadRequests(id);
};

const RequestFacts = ({ of }: { of: RequestedDelivery }) => (
  <>
    <p class="strong">
      {requestState(of)}
      {of.arrival && ` · ${shop("expected", { time: span(of.arrival.from, of.arrival.to) })}`}
      {of.ended_at && ` · ${day(of.ended_at)} ${time(of.ended_at)}`}
    </p>
    {of.fail_reason && of.state !== "completed" && (
      <p>{shop.find(`why_${of.fail_reason}`) ?? shop("why_other")}</p>
    )}
    {of.arrive_between && (
      <p>
        {shop("between")}: {whenText(of)}
      </p>
    )}
    {of.courier_shortage && <p class="strong">{shortageText(of.courier_shortage)}</p>}
    <p>
      <bdi>
        {[
          of.recipient,
          of.phone,
          of.address?.lines,
          of.reference ?? (!of.standing_id && of.external_id),
        ]
          .filter(Boolean)
          .join(" · ")}
      </bdi>
    </p>
    <p>
      {shop("fee", { fee: money(of.fee) })} ·{" "}
      {of.cash_to_collect.amount > 0
        ? shop("collect", { amount: money(of.cash_to_collect) })
        : shop("no_cash")}
    </p>
    {of.delivery_state === "returning" && (
      <p class="strong">{shop("return_code", { code: of.handover_code ?? "" })}</p>
    )}
    {of.arrival && <LinkLine label={shop("tracking_link")} text={of.tracking_url} />}
  </>
);
