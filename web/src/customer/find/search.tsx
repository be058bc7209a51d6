/** Field for a search by words. It shows suggestions while the customer types. */

import { useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { call } from "../../core/api/nodes.ts";
import type { Point } from "../../core/schema.ts";
import { t } from "../../core/texts/customer/index.ts";
import { Field, useText } from "../../ui/forms/field.tsx";
import { chooseByKeys } from "../../ui/forms/suggestions.ts";
import { Icon } from "../../ui/icon.tsx";
import { pages } from "../pages.ts";
import { choose } from "./chosen.ts";

const REST_MS = 120;
/** Pause in the typing after which the results follow. */
const RESULTS_MS = 400;
const LIMIT = 6;

/** Suggested search texts that begin with the typed one. */
const useSuggestions = (point: Point) => {
  const found = useSignal<string[]>([]);
  const asked = useRef<AbortController | undefined>(undefined);
  const clear = () => {
    asked.current?.abort();
    found.value = [];
  };
  const ask = async (q: string) => {
    asked.current?.abort();
    if (!q.trim()) return clear();
    const asking = new AbortController();
    asked.current = asking;
    await new Promise((resolve) => setTimeout(resolve, REST_MS));
    if (asking.signal.aborted) return;
    const query = { q, ...point, limit: LIMIT };
    const { signal } = asking;
    // The search also works without suggestions.
    const answered = await call("GET /v1/autocomplete", { query, signal }).catch(() => undefined);
    if (!signal.aborted) found.value = answered?.suggestions ?? [];
  };
  return { found, ask, clear };
};

export const SearchBox = ({ words, point }: { words: string; point: Point }) => {
  const text = useText(words);
  const { found, ask, clear } = useSuggestions(point);

  useLayoutEffect(() => {
    if (text.peek().trim() !== words) text.value = words;
  }, [words, text]);
  const show = (q: string) => {
    choose({ cuisine: undefined });
    const how = words || !q.trim() ? "replace" : undefined;
    pages.go(pages.to("find", {}, q.trim() ? { q: q.trim() } : {}), how);
  };
  const search = (q: string) => {
    clear();
    clearTimeout(timer.current);
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
    show(q);
  };
  const timer = useRef(0);
  useLayoutEffect(() => () => clearTimeout(timer.current), []);
  const type = (q: string) => {
    void ask(q);
    clearTimeout(timer.current);
    if (q.trim().length !== 1) timer.current = window.setTimeout(show, RESULTS_MS, q);
  };
  return (
    <form
      class="search"
      role="search"
      onKeyDown={chooseByKeys}
      onSubmit={(event) => {
        event.preventDefault();
        search(text.value);
      }}
    >
      <Field
        bare
        label={t("search")}
        placeholder={t("search")}
        icon="search"
        type="search"
        autocomplete="off"
        value={text}
        onInput={type}
      />
      {found.value.length > 0 && (
        <ul class="suggestions">
          {found.value.map((words) => (
            <li key={words}>
              <button type="button" class="suggested" onClick={() => search(words)}>
                <Icon name="search" />
                <bdi>{words}</bdi>
              </button>
            </li>
          ))}
        </ul>
      )}
    </form>
  );
};
