/** Long list. Its first page is shown from the device at once, and more pages on request. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import type { Done } from "../core/api/nodes.ts";
import { explain } from "../core/api/problems.ts";
import { t } from "../core/texts/paged/index.ts";
import { Button } from "../ui/forms/button.tsx";
import { toast } from "../ui/layout/toast.tsx";
import { Shown } from "./shown.tsx";

export type Page<T> = { data: T[]; next_cursor?: string | null };
type Paged<T, P extends Page<T>> = {
  /** Name under which the first page is stored on the device. */
  name: string;
  read: (cursor?: string) => Promise<Done<P>>;
  children: (rows: T[], first: P) => ComponentChildren;
};

/** Maximum number of empty pages that one load skips. An empty page need not be the last one. */
const EMPTY_PAGES = 20;

export const Paged = <T, P extends Page<T>>({ name, read, children }: Paged<T, P>) => {
  const more = useSignal<T[]>([]);
  /**
   * Cursor of the next page. `undefined` before the second page was requested, and empty at the
   * end.
   */
  const cursor = useSignal<string | undefined>();
  const readFilled = async (from?: string, left = EMPTY_PAGES): Promise<Done<P>> => {
    const page = await read(from);
    const { data, next_cursor: next } = page.value;
    return data.length === 0 && next && left > 0 ? readFilled(next, left - 1) : page;
  };
  return (
    <Shown<P> key={name} name={name} read={() => readFilled()}>
      {(first) => {
        const next = cursor.value ?? first.next_cursor ?? "";
        const rows = [...first.data, ...more.value];
        const load = async () => {
          try {
            const { value } = await readFilled(next);
            more.value = [...more.value, ...value.data];
            cursor.value = value.next_cursor ?? "";
          } catch (error) {
            toast({ text: explain(error).text, kind: "bad" });
          }
        };
        return (
          <>
            {(rows.length > 0 || !next) && children(rows, first)}
            {next && <Button onPress={load}>{t("show_more")}</Button>}
          </>
        );
      }}
    </Shown>
  );
};
