/** Key figures as tiles, and tables of figures. */

import type { ComponentChildren } from "preact";
import "./figures.css";

export type KeyFigure = {
  name: string;
  value: string;
  /** Explanation below the value. */
  about?: ComponentChildren;
  isBad?: boolean;
};

export const KeyFigures = ({ of }: { of: KeyFigure[] }) => (
  <dl class="key-figures">
    {of.map(({ name, value, about, isBad }) => (
      <div key={name} class="card">
        <dt class="soft">{name}</dt>
        <dd class={isBad ? "number value is-bad" : "number value"}>{value}</dd>
        {about && <dd class="soft small">{about}</dd>}
      </div>
    ))}
  </dl>
);

type FigureTable = {
  label: string;
  heads: string[];
  /** The first cell of a row names it, and the others are numbers. */
  rows: ComponentChildren[][];
  sum?: ComponentChildren[];
  /** Column by which the rows are sorted. */
  order?: { at: number; isRising: boolean };
  /** Makes the heads buttons. */
  onSort?: (column: number) => void;
};

const cellsOf = ([name, ...numbers]: ComponentChildren[], key = 0) => (
  <tr key={key}>
    <th scope="row">{name}</th>
    {numbers.map((number, at) => (
      <td key={at}>{number}</td>
    ))}
  </tr>
);

/** Table that scrolls by itself if it is too long or too wide. */
export const FigureTable = ({ label, heads, rows, sum, order, onSort }: FigureTable) => (
  // biome-ignore lint/a11y/noNoninteractiveTabindex: the arrow keys scroll it
  <section class="figure-table" aria-label={label} tabIndex={0}>
    <table class="number">
      <thead>
        <tr>
          {heads.map((head, at) => (
            <th
              key={head}
              scope="col"
              aria-sort={
                order?.at === at ? (order.isRising ? "ascending" : "descending") : undefined
              }
            >
              {onSort ? (
                <button type="button" onClick={() => onSort(at)}>
                  {head}
                </button>
              ) : (
                head
              )}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{rows.map(cellsOf)}</tbody>
      {sum && <tfoot>{cellsOf(sum)}</tfoot>}
    </table>
  </section>
);
