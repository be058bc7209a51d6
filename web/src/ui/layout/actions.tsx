/** Actions beside the main one: as a quiet list, or in a menu. */

import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { shared } from "../../core/texts/shared-later/index.ts";
import { Icon } from "../icon.tsx";
import "./actions.css";

/** Shows buttons and links as the rows of a list. */
export const ActionList = ({ children }: { children: ComponentChildren }) => (
  <div class="action-list">{children}</div>
);

/** Closes after any click, so a dialog that an action opens must lie outside it. */
export const MoreMenu = ({ children }: { children: ComponentChildren }) => {
  const menu = useRef<HTMLDetailsElement>(null);
  useEffect(() => {
    const close = (event: Event) => {
      const opener = menu.current?.querySelector("summary");
      const stays =
        event instanceof KeyboardEvent
          ? event.key !== "Escape"
          : opener?.contains(event.target as Node);
      if (stays || !menu.current?.open) return;
      // A dialog gives the focus back to the element that had it.
      if (menu.current.contains(document.activeElement)) opener?.focus();
      menu.current.open = false;
    };
    const end = new AbortController();
    for (const type of ["click", "keydown"]) addEventListener(type, close, { signal: end.signal });
    return () => end.abort();
  }, []);
  return (
    <details ref={menu} class="more-menu">
      <summary class="button plain">
        {shared("more_actions")} <Icon name="down" />
      </summary>
      <ActionList>{children}</ActionList>
    </details>
  );
};
