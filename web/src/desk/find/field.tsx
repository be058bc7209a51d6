/** Search field for orders and people on every page. Ctrl+K sets the focus. */

import { useEffect, useRef } from "preact/hooks";
import { t } from "../../core/texts/desk/index.ts";
import { Field, useText } from "../../ui/forms/field.tsx";
import { pageOf, pages } from "../pages.ts";
import { wanted } from "./wanted.ts";
import "./field.css";

export const FindField = ({ text }: { text: string }) => {
  const typed = useText(text);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    const jump = (event: KeyboardEvent) => {
      if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== "k") return;
      event.preventDefault();
      form.current?.querySelector("input")?.select();
    };
    document.addEventListener("keydown", jump);
    return () => document.removeEventListener("keydown", jump);
  }, []);
  const submit = (event: Event) => {
    event.preventDefault();
    const { id } = wanted(typed.value);
    const page = id && pageOf(id);
    if (typed.value.trim()) pages.go(page ?? pages.to("find", {}, { q: typed.value.trim() }));
  };
  return (
    <form ref={form} class="find" role="search" onSubmit={submit}>
      <Field
        bare
        icon="search"
        type="search"
        label={t("find_label")}
        placeholder={t("find_hint")}
        value={typed}
        autocomplete="off"
      />
      <kbd>Ctrl K</kbd>
    </form>
  );
};
