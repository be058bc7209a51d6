/**
 * Layout of a page with a map at the top, the task below it, and one large button near the thumb.
 * On wide screens map and task are side by side.
 */

import type { ComponentChildren } from "preact";
import "./stage.css";

type Stage = {
  map?: ComponentChildren;
  /** Buttons for other actions, directly above the main one. */
  ways?: ComponentChildren;
  /** Content that stays visible at the bottom. */
  foot?: ComponentChildren;
  children: ComponentChildren;
};

export const Stage = ({ map, ways, foot, children }: Stage) => (
  <div class={map ? "stage" : "stage bare"}>
    {map}
    <div class="panel">
      <div class="stack">{children}</div>
      {ways}
      {foot && <div class="foot">{foot}</div>}
    </div>
  </div>
);
