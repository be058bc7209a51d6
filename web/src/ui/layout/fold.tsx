/** Row that shows a choice, and opens on a tap to change it. */

import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { Icon, type IconName } from "../icon.tsx";
import "./fold.css";

type Fold = {
  title: string;
  icon?: IconName;
  /** Present choice. It is shown while the row is closed. */
  value?: ComponentChildren;
  /** Opens the row when it becomes true. Only the user closes it, so no field hides while typing. */
  opens?: boolean;
  children: ComponentChildren;
};

export const Fold = ({ title, icon, value, opens, children }: Fold) => {
  const row = useRef<HTMLDetailsElement>(null);
  useLayoutEffect(() => {
    if (opens && row.current) row.current.open = true;
  }, [opens]);
  return (
    <details ref={row} class="fold">
      <summary class="side">
        {icon && <Icon name={icon} />}
        <span class="grow">
          <b>{title}</b>
          {value && <span class="soft value">{value}</span>}
        </span>
        <Icon name="down" />
      </summary>
      <div class="stack">{children}</div>
    </details>
  );
};
