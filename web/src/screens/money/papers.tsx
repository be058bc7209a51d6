/** Receipts, credit notes, commission invoices and statements, each with its PDF. */

import { call } from "../../core/api/nodes.ts";
import { money } from "../../core/format.ts";
import type { PaperRow } from "../../core/schema.ts";
import { t } from "../../core/texts/papers/index.ts";
import { calendar } from "../../core/time/periods.ts";
import { Download } from "./download.tsx";
import "./papers.css";

export const readPdf = (id: string) => () =>
  call("GET /v1/papers/{id}/pdf", { path: { id }, slow: true });

const titleOf = ({ kind, number }: PaperRow) => `${t.find(kind) ?? kind} ${number}`;

const detailsOf = ({ date, month, corrects, no_invoice }: PaperRow) =>
  [
    month ? calendar(month, "month") : calendar(date),
    corrects && t("corrects", { number: corrects }),
    no_invoice && t("no_invoice"),
  ].filter(Boolean);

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
        {paper.has_xml && (
          <Download
            kind="quiet"
            name={`${paper.number}.xml`}
            read={() => call("GET /v1/papers/{id}/xml", { path: { id: paper.paper_id } })}
          >
            XML
          </Download>
        )}
        <Download
          label={t("download", { name: titleOf(paper) })}
          name={`${paper.number}.pdf`}
          read={readPdf(paper.paper_id)}
        />
      </li>
    ))}
  </ul>
);
