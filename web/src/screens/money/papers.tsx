/** Receipts, credit notes, commission invoices and statements, each with its PDF. */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { money } from "../../core/format.ts";
import type { InvoicedDelivery, PaperRow } from "../../core/schema.ts";
import { t } from "../../core/texts/papers/index.ts";
import { calendar } from "../../core/time/periods.ts";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { Download } from "./download.tsx";
import { explainLack } from "./xml-lack.ts";
import "./papers.css";

export const readPdf = (id: string) => () =>
  call("GET /v1/papers/{id}/pdf", { path: { id }, slow: true });

const titleOf = ({ kind, number }: PaperRow) => `${t.find(kind) ?? kind} ${number}`;

const detailsOf = ({ date, month, corrects, no_invoice, payment }: PaperRow) =>
  [
    month ? calendar(month, "month") : calendar(date),
    corrects && t("corrects", { number: corrects }),
    no_invoice && t("no_invoice"),
    payment && t("pay_by", { amount: money(payment.amount), day: calendar(payment.due_on) }),
    payment?.iban && `IBAN ${payment.iban.replace(/.{4}(?=.)/g, "$& ")}`,
  ].filter(Boolean);

/** Opens the deliveries of an invoice, each with the shop's own reference. */
const InvoicedDeliveries = ({ of }: { of: PaperRow }) => {
  const all = useSignal<InvoicedDelivery[] | undefined>();
  const read = (format?: string) =>
    call("GET /v1/papers/{id}/deliveries", {
      path: { id: of.paper_id },
      query: { format },
      slow: true,
    });
  const open = async () => {
    all.value = await read().then(
      (page) => page.data,
      (error) => void toast({ text: explain(error).text, kind: "bad" }),
    );
  };
  const close = () => {
    all.value = undefined;
  };
  return (
    <>
      <Button kind="quiet" onPress={open}>
        {t("deliveries")}
      </Button>
      {all.value && (
        <Sheet
          title={titleOf(of)}
          onClose={close}
          foot={
            <Download name={`${of.number}.csv`} read={() => read("csv")}>
              CSV
            </Download>
          }
        >
          <Rows>
            {all.value.map((it) => (
              <Row
                key={it.order_id}
                title={<bdi>{it.reference || it.number}</bdi>}
                detail={`${calendar(it.date)} · ${it.number}`}
                end={<span class="number">{money(it.fee)}</span>}
              />
            ))}
          </Rows>
        </Sheet>
      )}
    </>
  );
};

/** The remedy for a missing detail is too long for a toast. */
const XmlDownload = ({ of }: { of: PaperRow }) => {
  const lack = useSignal<string | undefined>();
  return (
    <>
      <Download
        kind="quiet"
        name={`${of.number}.xml`}
        read={() => call("GET /v1/papers/{id}/xml", { path: { id: of.paper_id } })}
        onError={(error) => {
          lack.value = explainLack(error);
          return Boolean(lack.value);
        }}
      >
        XML
      </Download>
      {lack.value && (
        <Sheet
          title={titleOf(of)}
          onClose={() => {
            lack.value = undefined;
          }}
        >
          <p>{lack.value}</p>
        </Sheet>
      )}
    </>
  );
};

type PaperList = {
  of: PaperRow[];
  /** Names the party that a paper concerns. The default is its issuer. */
  partyOf?: (paper: PaperRow) => string;
};

export const PaperList = ({ of, partyOf = ({ issuer }) => issuer }: PaperList) => (
  <ul class="paper-list">
    {of.map((paper) => (
      <li key={paper.paper_id} class="side">
        <span class="grow">
          <span class="paper-title">
            <b>
              {t.find(paper.kind) ?? paper.kind} <span class="paper-number">{paper.number}</span>
            </b>
            <span class="number">{money(paper.total)}</span>
          </span>
          <span class="soft small">
            {partyOf(paper) && (
              <>
                <bdi>{partyOf(paper)}</bdi> ·{" "}
              </>
            )}
            {detailsOf(paper).join(" · ")}
          </span>
        </span>
        {paper.has_deliveries && <InvoicedDeliveries of={paper} />}
        {paper.has_xml && <XmlDownload of={paper} />}
        <Download
          label={t("download", { name: titleOf(paper) })}
          name={`${paper.number}.pdf`}
          read={readPdf(paper.paper_id)}
        />
      </li>
    ))}
  </ul>
);
