/**
 * Layout of a page with a map at the top, the task below it, and one large button near the thumb.
 * On wide screens map and task are side by side.
 */

import { type ComponentChildren, createContext } from "preact";
import { useContext } from "preact/hooks";
import "./stage.css";

type Stage = {
  map?: ComponentChildren;
  /** Buttons for other actions, directly above the main one. */
  ways?: ComponentChildren;
  /** Content that stays visible at the bottom. */
  foot?: ComponentChildren;
  children: ComponentChildren;
};

/** Messages that stand above the task, whichever step it is at. */
export const StageNews = createContext<ComponentChildren>(null);

export const Stage = ({ map, ways, foot, children }: Stage) => (
  <div class={map ? "stage" : "stage bare"}>
    {map}
    <div class="panel">
      <div class="stack">
        {useContext(StageNews)}
        {children}
      </div>
      {ways}
      {foot && <div class="foot">{foot}</div>}
    </div>
  </div>
);
