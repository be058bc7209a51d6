/** List that is loaded page by page. It also shows that it is loading, empty or rejected. */

import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { t } from "../../core/texts/desk/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import type { IconName } from "../../ui/icon.tsx";
import { Skeleton } from "../../ui/skeleton.tsx";
import type { Rows } from "./rows.ts";
import { Table, type TableOf } from "./table.tsx";

/** Text for an empty list, with a hint about the next step. */
export type Nothing = {
  icon: IconName;
  title: string;
  text?: string;
  action?: ComponentChildren;
};
type Listed<T> = {
  of: Rows<T>;
  empty: Nothing;
  children: (rows: T[]) => ComponentChildren;
};

export const Listed = <T,>({ of, empty, children }: Listed<T>) => {
  const { all, problem, hasMore } = of;
  const retry = (
    <Button onPress={() => (hasMore ? of.more() : of.again())}>{shared("try_again")}</Button>
  );
  if (all === undefined) {
    return problem ? <Empty icon="alert" title={problem} action={retry} /> : <Skeleton rows={8} />;
  }
  if (of.isEmpty) {
    const { icon, title, text, action } = empty;
    return (
      <Empty icon={icon} title={title} action={action}>
        {text}
      </Empty>
    );
  }
  return (
    <>
      {all.length > 0 ? children(all) : !problem && <p role="status">{t("still_searching")}</p>}
      {problem && (
        <p class="side problem" role="alert">
          <span class="grow">{problem}</span>
          {retry}
        </p>
      )}
      {hasMore && !problem && <More key={of.cursor} onPress={() => of.more()} />}
    </>
  );
};

/**
 * Table that is loaded page by page. `where` hides loaded rows, for example by a word in their
 * name, and `sort` orders them.
 */
export const Tabled = <T,>(
  props: TableOf<T> & {
    of: Rows<T>;
    empty: Nothing;
    where?: (row: T) => boolean;
    sort?: (one: T, other: T) => number;
  },
) => {
  const { of, empty, where, sort, ...table } = props;
  return (
    <Listed of={of} empty={empty}>
      {(rows) => {
        const shown = where ? rows.filter(where) : rows;
        if (shown.length > 0 || of.hasMore)
          return <Table {...table} rows={sort ? shown.toSorted(sort) : shown} />;
        return (
          <Empty icon={empty.icon} title={empty.title}>
            {empty.text}
          </Empty>
        );
      }}
    </Listed>
  );
};

/** Button for the next page. It is pressed automatically when it comes into view. */
const More = ({ onPress }: { onPress: () => Promise<void> }) => {
  const end = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!end.current) return;
    const near = { rootMargin: "600px" };
    const watch = new IntersectionObserver(([seen]) => seen?.isIntersecting && onPress(), near);
    watch.observe(end.current);
    return () => watch.disconnect();
  }, []);
  return (
    <div ref={end} class="more">
      <Button onPress={onPress}>{t("more")}</Button>
    </div>
  );
};
