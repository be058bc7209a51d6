/** Tabs at the top of a page. Each has its own address. */

import type { ComponentChildren } from "preact";
import { Count } from "../../ui/badge.tsx";
import "./parts.css";

export type Part = { name: string; text: string; href: string; count?: number };

type Parts = { label: string; parts: Part[]; open: string; children: ComponentChildren };

const reveal = (tab: Element | null) => {
  requestAnimationFrame(() => tab?.scrollIntoView({ block: "nearest", inline: "center" }));
};

export const Parts = ({ label, parts, open, children }: Parts) => (
  <div class="parted">
    <nav class="parts" aria-label={label}>
      {parts.map(({ name, text, href, count }) => (
        <a
          key={name}
          href={href}
          ref={name === open ? reveal : undefined}
          aria-current={name === open ? "page" : undefined}
        >
          {text} {count ? <Count value={count} /> : null}
        </a>
      ))}
    </nav>
    {children}
  </div>
);
