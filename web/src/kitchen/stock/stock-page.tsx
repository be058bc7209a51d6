/**
 * Page for sold-out dishes. One tap marks a dish as sold out until the next morning, and another
 * one makes it available again.
 */

import { useSignal } from "@preact/signals";
import { useMemo } from "preact/hooks";
import { explain } from "../../core/api/problems.ts";
import { day, time } from "../../core/format.ts";
import type { StockLine } from "../../core/schema.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Stepper } from "../../ui/forms/stepper.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { Problem } from "../board/problem.tsx";
import { named } from "../words.ts";
import { bringBack, changeStock, idOf, isOut, sorted, stock, UNTIL_MORNING } from "./stock.ts";
import "./stock-page.css";
import { into } from "../into.ts";

export const StockPage = () => {
  const { value, at, error } = stock.content();
  return (
    <Loaded
      value={value}
      at={at}
      problem={error === undefined ? undefined : explain(error).text}
      onRetry={stock.refresh}
    >
      {(lines) =>
        lines.length === 0 ? (
          <Empty icon="pot" title={t("no_dishes")}>
            {t("no_dishes_hint")}
          </Empty>
        ) : (
          <Lines lines={lines} />
        )
      }
    </Loaded>
  );
};

const Lines = ({ lines }: { lines: StockLine[] }) => {
  const wanted = useText();
  const counted = useSignal<StockLine | undefined>();
  const word = wanted.value.trim().toLowerCase();
  // The order of the list is determined when the page opens, so that a dish does not move after a
  // tap.
  const places = useMemo(() => sorted(lines).map(idOf), [lines.length]);
  const found = lines
    .filter(({ title, state }) => state !== "hidden" && named(title).toLowerCase().includes(word))
    .sort((one, other) => places.indexOf(idOf(one)) - places.indexOf(idOf(other)));
  return (
    <div class="stock">
      <Field
        bare
        type="search"
        icon="search"
        label={t("find_dish")}
        placeholder={t("find_dish")}
        value={wanted}
      />
      <p class="soft">{t(found.length === 0 ? "none_found" : "touch_to_take_off")}</p>
      <ul>
        {found.map((line) => (
          <Line
            key={idOf(line)}
            line={line}
            onCount={() => {
              counted.value = line;
            }}
          />
        ))}
      </ul>
      {counted.value && (
        <CountSheet
          line={counted.value}
          onClose={() => {
            counted.value = undefined;
          }}
        />
      )}
    </div>
  );
};

const Line = ({ line, onCount }: { line: StockLine; onCount: () => void }) => {
  const isSending = useSignal(false);
  const out = isOut(line);
  const name = named(line.title);
  const turn = async () => {
    if (isSending.value) return;
    isSending.value = true;
    const off = { ...bringBack(line), state: "out_of_stock", until: UNTIL_MORNING } as const;
    const text = await changeStock([out ? bringBack(line) : off]);
    if (text) toast({ text, kind: "bad" });
    isSending.value = false;
  };
  return (
    <li class={out ? "dish out" : "dish"}>
      <button type="button" aria-pressed={out} aria-busy={isSending.value} onClick={turn}>
        <span class="grow">
          <bdi class="name">{name}</bdi>
          <span class="state">{stateOf(line)}</span>
        </span>
        {isSending.value ? <span class="busy" /> : <Icon name={out ? "close" : "check"} />}
      </button>
      <Button label={t("count_dish", { dish: name })} onPress={onCount}>
        {t("count")}
      </Button>
    </li>
  );
};

const stateOf = (line: StockLine): string => {
  const { until, left } = line;
  if (isOut(line)) {
    return until ? t("out_until", { day: day(until), time: time(until) }) : t("sold_out");
  }
  return left == null ? t("there") : t("portions_left", { count: left });
};

/**
 * Dialog for the number of portions that are left. When it reaches 0, the dish is marked as sold
 * out.
 */
const CountSheet = ({ line, onClose }: { line: StockLine; onClose: () => void }) => {
  const count = useSignal(line.left ?? 5);
  const problem = useSignal<string | undefined>();
  const name = named(line.title);
  const change = async (state: "quantity" | "in_stock") => {
    const quantity = state === "quantity" ? count.value : undefined;
    problem.value = await changeStock([{ ...bringBack(line), state, quantity }]);
    if (!problem.value) onClose();
  };
  return (
    <Sheet
      title={name}
      onClose={onClose}
      foot={
        <Button kind="main" large wide onPress={() => change("quantity")}>
          {t("sell_so_many", { count: count.value })}
        </Button>
      }
    >
      <p class="soft">{t("count_hint")}</p>
      <Problem text={problem.value} />
      <div class="portions">
        <Stepper name={name} value={count.value} most={999} onChange={into(count)} />
        {[5, 10, 20].map((portions) => (
          <Button
            key={portions}
            pressed={count.value === portions}
            onPress={() => {
              count.value = portions;
            }}
          >
            <span class="number">{portions}</span>
          </Button>
        ))}
      </div>
      {line.left != null && (
        <Button large wide onPress={() => change("in_stock")}>
          {t("do_not_count")}
        </Button>
      )}
    </Sheet>
  );
};
