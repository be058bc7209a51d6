/** Thin bar at the top of the page while no node answers or work is late. The page stays usable. */

import { shared } from "../../core/texts/shared/index.ts";
import { Icon } from "../icon.tsx";
import "./connection-bar.css";

type Bar = {
  state: "on" | "searching" | "off";
  /** Hint about what happens next, such as "3 steps wait to be sent". */
  detail?: string;
};

export const ConnectionBar = ({ state, detail }: Bar) => (
  <div class="connection" role="status">
    {state === "on" && detail && (
      <p class="searching">
        <span class="busy" />
        {detail}
      </p>
    )}
    {state !== "on" && (
      <p class={state}>
        {state === "off" ? <Icon name="wifi_off" /> : <span class="busy" />}
        {shared(state === "off" ? "offline" : "connecting")}
        {detail && <span class="soft">{detail}</span>}
      </p>
    )}
  </div>
);
