/** Bar chart. It is a picture for screen readers, so a table with its values belongs beside it. */

import "./chart.css";

export type Bar = { name: string; value: number };
/** Further values for each bar, on the same scale. An earlier series is drawn paler. */
type Series = { name: string; values: number[]; look: "bar" | "line"; isEarlier: boolean };
type BarChart = {
  /** Description for screen readers. */
  label: string;
  bars: Bar[];
  /** Name of the bars in the legend, which a chart with `series` has. */
  name?: string;
  series?: Series[];
  /** Formats a value, which is an integer. */
  show: (value: number) => string;
};

/** Top and bottom of the bars, in percent of the height. The names are below. */
const [TOP, BOTTOM] = [8, 88];
/** Maximum number of names below the bars, so that they fit on a phone. */
const NAMES = 4;
/** Number of short names, such as numbers, that fit. */
const SHORT_NAMES = 7;

/** Distance between the lines of a scale: 1, 2 or 5 with zeros. */
const stepFor = (range: number): number => {
  const power = 10 ** Math.floor(Math.log10(Math.max(range / 4, 1)));
  return power * ([1, 2, 5].find((factor) => factor * power * 4 >= range) ?? 10);
};

export const BarChart = ({ label, bars, name, series = [], show }: BarChart) => {
  const values = [...bars.map(({ value }) => value), ...series.flatMap((it) => it.values)];
  const [least, most] = [Math.min(0, ...values), Math.max(1, ...values)];
  const step = stepFor(most - least);
  const [low, high] = [Math.floor(least / step) * step, Math.ceil(most / step) * step];
  const lines = Array.from({ length: (high - low) / step + 1 }, (_, at) => low + at * step);
  const y = (value: number) => TOP + ((high - value) / (high - low)) * (BOTTOM - TOP);
  const slot = 100 / bars.length;
  const width = Math.min(slot * 0.7, 14);
  const isShort = bars.every(({ name }) => name.length <= 5);
  const every = Math.ceil(bars.length / (isShort ? SHORT_NAMES : NAMES));
  const margin = `${Math.max(...lines.map((value) => show(value).length)) + 1}ch`;
  const classOf = (it: Series) => `series-${it.look}${it.isEarlier ? " earlier" : ""}`;
  const mark = (of: Series, value: number, at: number) => {
    const top = `${y(value)}%`;
    if (of.look === "line") {
      return <line key={at} x1={`${at * slot}%`} x2={`${(at + 1) * slot}%`} y1={top} y2={top} />;
    }
    const x = `${(at + 0.5) * slot - (of.isEarlier ? width / 2 : 0)}%`;
    return <rect key={at} x={x} width={`${width / 2}%`} y={top} height={`${y(0) - y(value)}%`} />;
  };
  return (
    <div class={name ? "bar-chart with-series" : "bar-chart"} style={{ "--scale": margin }}>
      <svg role="img" aria-label={label}>
        {lines.map((value) => (
          <g key={value}>
            <line
              class={value === 0 ? "zero" : undefined}
              x2="100%"
              y1={`${y(value)}%`}
              y2={`${y(value)}%`}
            />
            <text x="-6" y={`${y(value)}%`} dy="0.35em" text-anchor="end">
              {show(value)}
            </text>
          </g>
        ))}
        {bars.map(({ name, value }, at) => (
          <g key={at}>
            <rect
              class={value < 0 ? "below" : undefined}
              x={`${(at + 0.5) * slot - width / 2}%`}
              width={`${width}%`}
              y={`${y(Math.max(value, 0))}%`}
              height={`${Math.abs(y(value) - y(0))}%`}
              rx="2"
            >
              <title>{`${name}: ${show(value)}`}</title>
            </rect>
            {at % every === Math.floor((every - 1) / 2) && (
              <text x={`${(at + 0.5) * slot}%`} y="97%" text-anchor="middle">
                {name}
              </text>
            )}
          </g>
        ))}
        {series.map((one) => (
          <g key={one.name} class={classOf(one)}>
            {one.values.map((value, at) => mark(one, value, at))}
          </g>
        ))}
      </svg>
      {name && (
        <ul class="side wrap" aria-hidden="true">
          <li>{name}</li>
          {series.map((one) => (
            <li key={one.name} class={classOf(one)}>
              {one.name}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
};
