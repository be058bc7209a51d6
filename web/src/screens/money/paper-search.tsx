/** Page with the papers of the city or of a restaurant, by kind and period. */

import type { ComponentChildren, ComponentProps } from "preact";
import type { Done } from "../../core/api/nodes.ts";
import type { PaperKind, PaperRow } from "../../core/schema.ts";
import { t } from "../../core/texts/papers/index.ts";
import { t as periodText } from "../../core/texts/periods/index.ts";
import type { Days } from "../../core/time/periods.ts";
import { today } from "../../core/time/periods.ts";
import { Empty } from "../../ui/empty.tsx";
import { Select } from "../../ui/forms/select.tsx";
import { type Page, Paged } from "../paged.tsx";
import { Download } from "./download.tsx";
import { PaperList } from "./papers.tsx";
import { type Filters, fileDays, PeriodChoice, periodOf } from "./period.tsx";

const KINDS = ["receipt", "credit_note", "commission_invoice", "statement"] as const;
const PAGE = 50;

type Query = Partial<Days> & { kind?: PaperKind; cursor?: string; limit?: number; format?: "csv" };
type PaperSearch = Pick<ComponentProps<typeof PaperList>, "partyOf"> & {
  /** Id of the restaurant, or another word for the whole city. */
  subject: string;
  filters: Filters;
  read: (query: Query) => Promise<Done<unknown>>;
  /** Further filters. */
  children?: ComponentChildren;
};

export const PaperSearch = ({ subject, filters, read, partyOf, children }: PaperSearch) => {
  // Papers have the date of the calendar.
  const period = periodOf(filters, "always", today(0));
  const kind = KINDS.find((one) => one === filters.get("kind"));
  const query = { ...period.days, kind };
  const name = `papers/${subject}/${kind}/${fileDays(period.days)}`;
  const kinds = KINDS.map((value) => ({ value, text: t(value) }));
  return (
    <div class="money-page">
      <PeriodChoice of={period} />
      <div class="money-filters">
        <Select
          label={t("kind")}
          value={kind ?? ""}
          options={[{ value: "", text: t("all_kinds") }, ...kinds]}
          onChange={(value) => filters.set({ kind: value })}
        />
        {children}
        <Download
          name={`${kind ?? "documents"}-${fileDays(period.days)}.csv`}
          read={async () => (await read({ ...query, format: "csv" })).value}
        >
          {periodText("csv")}
        </Download>
      </div>
      <Paged<PaperRow, Page<PaperRow>>
        key={name}
        name={name}
        read={(cursor) => read({ ...query, cursor, limit: PAGE }) as Promise<Done<Page<PaperRow>>>}
      >
        {(rows) =>
          rows.length === 0 ? (
            <Empty icon="receipt" title={t("nothing")}>
              {t("nothing_more")}
            </Empty>
          ) : (
            <>
              {rows.some(({ no_invoice }) => no_invoice === "details_missing") && (
                <p class="money-note">{t("details_missing")}</p>
              )}
              <div class="card">
                <PaperList of={rows} partyOf={partyOf} />
              </div>
            </>
          )
        }
      </Paged>
    </div>
  );
};
