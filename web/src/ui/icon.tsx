/**
 * Icons made of lines, each in a field of 24 by 24 units. There is always a text with the same
 * meaning.
 */

import { signal } from "@preact/signals";
import type { MORE_LINES } from "./more-icons.ts";
import "./icon.css";

/** Icons of the customer's first page. */
const LINES = {
  alert: "M12 4 21 20H3zM12 10v4.5M12 17.3v.01",
  back: "M14.5 5.5 8 12l6.5 6.5",
  bag: "M5.5 8h13l1 12.500h-15zM8.8 10.500V7a3.2 3.2 0 0 1 6.4 0v3.5",
  bike: "M5.5 18.500a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7M18.5 18.500a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7M5.5 15l4-6h6l3 6M9.5 9l3.5 6M15.5 9l-1-3H12",
  check: "M5 12.800l4.5 4.400L19 7.2",
  city: "M4 20.500V9.500h6v11M10 20.500V4h8v16.500M3 20.500h18M13 8h2M13 12h2M13 16h2",
  clock: "M12 3.800a8.2 8.2 0 1 0 0 16.4 8.2 8.2 0 0 0 0-16.400M12 7.800v4.400l3 1.9",
  close: "M6 6l12 12M18 6L6 18",
  down: "M5.5 9.5 12 16l6.5-6.5",
  heart: "M12 20s-8-5-8-11a4.5 4.5 0 0 1 8-2.800A4.5 4.5 0 0 1 20 9c0 6-8 11-8 11",
  home: "M3.5 11.5 12 4l8.5 7.500M6 9.800v10.200h12V9.8",
  map: "M3.5 6.5 9 4l6 2.500L20.5 4v13.500L15 20l-6-2.500L3.5 20zM9 4v13.500M15 6.500V20",
  next: "M9.5 5.5 16 12l-6.5 6.5",
  note: "M5 4h14v12l-4.5 4.500H5zM14.5 20.500V16H19M8.5 8.500h7M8.5 12h5",
  person:
    "M12 11.800a3.9 3.9 0 1 0 0-7.8 3.9 3.9 0 0 0 0 7.800M4.8 20.500c0-4 3-6 7.2-6s7.2 2 7.2 6",
  phone:
    "M5 4h4l1.5 4.5-2 1.500a11 11 0 0 0 5.5 5.500l1.5-2L20 15v4a1 1 0 0 1-1 1A15 15 0 0 1 4 5a1 1 0 0 1 1-1",
  place:
    "M12 21s7-6.5 7-12A7 7 0 0 0 5 9c0 5.5 7 12 7 12M12 11.500a2.5 2.5 0 1 0 0-5 2.5 2.5 0 0 0 0 5",
  pot: "M4 10h16M5.5 10v7a3 3 0 0 0 3 3h7a3 3 0 0 0 3-3v-7M9 6.500c0-1 1-1 1-2.500M13 6.500c0-1 1-1 1-2.5",
  search: "M11 4a7 7 0 1 0 0 14 7 7 0 0 0 0-14M20 20l-4-4",
  settings:
    "M4 7h9M17 7h3M15 9.200a2.2 2.2 0 1 0 0-4.4 2.2 2.2 0 0 0 0 4.400M4 17h3M11 17h9M9 19.200a2.2 2.2 0 1 0 0-4.4 2.2 2.2 0 0 0 0 4.4",
  star: "M12 3.800l2.6 5.3 5.8.8-4.2 4.1 1 5.8-5.2-2.7-5.2 2.7 1-5.8-4.2-4.1 5.8-.8z",
  wifi_off:
    "M4 4l16 16M8.5 13.300a5 5 0 0 1 3-1.300M5 9.800c1-.9 2.1-1.6 3.3-2M12 7c2.7 0 5 1 7 2.800M15 12.900l.5.400M12 17.500v.01",
} as const;

export type IconName = keyof typeof LINES | keyof typeof MORE_LINES;

/** Icons that are loaded. `more-icons.ts` adds the others. */
export const icons = signal<Partial<Record<IconName, string>>>(LINES);

/** Shows an icon. `filled` is for a selected heart or star. */
export const Icon = ({ name, filled }: { name: IconName; filled?: boolean }) => (
  <svg
    class={filled ? "icon filled" : "icon"}
    data-icon={name}
    viewBox="0 0 24 24"
    aria-hidden="true"
  >
    <path d={icons.value[name]} />
  </svg>
);
