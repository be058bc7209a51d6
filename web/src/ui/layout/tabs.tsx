/** Tabs of a page. The arrow keys move between them, as screen readers expect it. */

import type { ComponentChildren } from "preact";
import { useId, useRef } from "preact/hooks";
import { Count } from "../badge.tsx";
import "./tabs.css";

type Tab<Name extends string> = { name: Name; text: string; count?: number };
type Tabs<Name extends string> = {
  label: string;
  tabs: Tab<Name>[];
  open: Name;
  onOpen: (name: Name) => void;
  /** Content of the open tab. */
  children: ComponentChildren;
};

export const Tabs = <Name extends string>({ label, tabs, open, onOpen, children }: Tabs<Name>) => {
  const id = useId();
  const bar = useRef<HTMLDivElement>(null);
  const move = (event: KeyboardEvent) => {
    const isTurned = getComputedStyle(event.currentTarget as Element).direction === "rtl";
    const steps: Record<string, number> = {
      ArrowRight: isTurned ? -1 : 1,
      ArrowLeft: isTurned ? 1 : -1,
    };
    const at = tabs.findIndex(({ name }) => name === open);
    const to = { Home: 0, End: tabs.length - 1 }[event.key] ?? at + (steps[event.key] ?? 0);
    const next = tabs[(to + tabs.length) % tabs.length];
    if (!next || next.name === open) return;
    event.preventDefault();
    onOpen(next.name);
    bar.current?.querySelector<HTMLElement>(`[data-name="${next.name}"]`)?.focus();
  };
  return (
    <div class="tabs">
      <div ref={bar} class="tab-bar" role="tablist" aria-label={label} onKeyDown={move}>
        {tabs.map(({ name, text, count }) => (
          <button
            key={name}
            type="button"
            role="tab"
            id={`${id}-${name}`}
            data-name={name}
            aria-selected={name === open}
            aria-controls={`${id}-open`}
            tabIndex={name === open ? 0 : -1}
            onClick={() => onOpen(name)}
          >
            {text} {count ? <Count value={count} /> : null}
          </button>
        ))}
      </div>
      <div role="tabpanel" id={`${id}-open`} aria-labelledby={`${id}-${open}`}>
        {children}
      </div>
    </div>
  );
};
