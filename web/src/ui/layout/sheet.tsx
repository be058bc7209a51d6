/**
 * Dialog above the page. On a phone it comes from below, and on a wide screen it is in the middle.
 * Escape and Back close it, and the focus returns to the element that opened it.
 */

import type { ComponentChildren } from "preact";
import { useContext, useEffect, useId, useLayoutEffect, useRef } from "preact/hooks";
import { closeByBack } from "../../core/history.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { mayDiscard } from "../forms/unsaved.ts";
import { Icon } from "../icon.tsx";
import { SheetEnd } from "./sheet-end.ts";
import "./sheet.css";

type Sheet = {
  title: string;
  onClose: () => void;
  children: ComponentChildren;
  /** Content that stays visible at the bottom, such as the main button. */
  foot?: ComponentChildren;
  /** Picture or map above the title, in full width. */
  head?: ComponentChildren;
  /**
   * Whether the dialog is at the side, so that the page stays visible, as for orders in the app for
   * operators.
   */
  aside?: boolean;
  /** Whether the children are two columns on a tablet. */
  wide?: boolean;
  /** Whether closing loses nothing that is worth a question, as with filters or a login. */
  harmless?: boolean;
  /** Whether there is unsaved input. By default, typed text counts as that. */
  changed?: boolean;
};

const FIELD = "textarea, input:not([type=radio], [type=checkbox], [type=file], [type=date])";

/** Shows the dialog as long as it is rendered: `{open.value && <Sheet ..>}`. */
export const Sheet = (props: Sheet) => {
  const { title, onClose, children, foot, head, aside, harmless, changed } = props;
  const dialog = useRef<HTMLDialogElement>(null);
  const id = useId();
  const end = useContext(SheetEnd);
  const typedIn = useRef(new Set<HTMLInputElement>()).current;
  const isTyped = (it: HTMLInputElement) =>
    it.isConnected && it.value && it.matches(FIELD) && it.type !== "search";
  const hasInput = () => !harmless && (changed ?? [...typedIn].some(isTyped));
  const dismiss = () => {
    if (!hasInput() || mayDiscard()) onClose();
  };
  const latest = useRef({ dismiss, hasInput });
  latest.current = { dismiss, hasInput };
  useLayoutEffect(() => closeByBack(() => latest.current.dismiss()), []);
  useLayoutEffect(() => {
    const warn = (event: Event) => latest.current.hasInput() && event.preventDefault();
    window.addEventListener("beforeunload", warn);
    return () => window.removeEventListener("beforeunload", warn);
  }, []);
  useEffect(() => {
    const { current } = dialog;
    const opener = document.activeElement;
    if (!current?.open) current?.showModal();
    // The first field gets the focus, unless it is a note below choices: on a phone the
    // keyboard would cover them. Otherwise it is the title, where screen readers then begin.
    const field = current?.querySelector<HTMLElement>(FIELD);
    const isBelow = field?.matches("textarea") && current?.querySelector("input");
    const first = field && !isBelow ? field : current?.querySelector("h2");
    first?.focus();
    return () => {
      // This runs a frame after the dialog has gone. A control that has the focus by then keeps it.
      const { activeElement: active } = document;
      const isTaken = active instanceof HTMLElement && active.tabIndex >= 0;
      const next = isTaken && !current?.contains(active) ? active : opener;
      current?.close();
      if (next instanceof HTMLElement) next.focus();
    };
  }, []);
  const closeOutside = (event: MouseEvent) => {
    if (event.target === dialog.current) dismiss();
  };
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape closes it, as every dialog
    <dialog
      ref={dialog}
      class={aside ? "sheet aside" : props.wide ? "sheet two-columns" : "sheet"}
      aria-labelledby={id}
      onClick={closeOutside}
      onInput={({ target }) => typedIn.add(target as HTMLInputElement)}
      onCancel={(event) => {
        // Leaving the file picker of a photo field sends this event, too.
        if (event.target !== dialog.current) return;
        event.preventDefault();
        dismiss();
      }}
    >
      <div class="inside">
        {head}
        <header class="side">
          <h2 id={id} class="grow" tabIndex={-1}>
            {title}
          </h2>
          <button type="button" class="shut" aria-label={shared("close")} onClick={dismiss}>
            <Icon name="close" />
          </button>
        </header>
        <div class="body stack">
          {children}
          {end}
        </div>
        {foot && <footer class="side">{foot}</footer>}
      </div>
    </dialog>
  );
};
