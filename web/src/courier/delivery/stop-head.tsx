/** Heading of a stop: a large name, the address, a note, and buttons for navigation and calls. */

import type { ComponentChildren } from "preact";
import { distance } from "../../core/format.ts";
import { t } from "../../core/texts/courier/index.ts";
import { Icon, type IconName } from "../../ui/icon.tsx";
import "./stop-head.css";
import { type Goal, wayTo } from "../../core/device/way-to.ts";

type StopHead = {
  /** Task at the stop, for example "Pick up". */
  what?: string;
  /** Whether the heading is small, to leave room for other content. */
  small?: boolean;
  /** Distance in metres from the courier. */
  far?: number;
  /** Content at the end of the first line, such as a time. */
  aside?: ComponentChildren;
  name: string;
  address?: string;
  /** Name on the bell. */
  bell?: string | null;
  note?: string | null;
};

export const StopHead = ({ what, small, far, aside, name, address, bell, note }: StopHead) => (
  <div class={small ? "stop-head small-head" : "stop-head"}>
    {what && (
      <p class="side wrap">
        <span class="what grow">
          {what}
          {far !== undefined && <span class="number far">{distance(far)}</span>}
        </span>
        {aside}
      </p>
    )}
    <h2>
      <bdi>{name}</bdi>
    </h2>
    {address && (
      <p class="address">
        <bdi>{address}</bdi>
      </p>
    )}
    {bell && (
      <p class="address side strong">
        <Icon name="bell" />
        <bdi class="grow">{bell}</bdi>
      </p>
    )}
    {note && (
      <p class="note">
        <Icon name="note" />
        <bdi>{note}</bdi>
      </p>
    )}
  </div>
);

type Way = { text: string; icon: IconName } & ({ href: string } | { onPress: () => void });

/** Row of large buttons for other actions at this stop, each with an icon and a word. */
export const Ways = ({ ways }: { ways: Way[] }) => (
  <div class="ways">
    {ways.map((way) => {
      const inside = (
        <>
          <Icon name={way.icon} />
          {way.text}
        </>
      );
      return "href" in way ? (
        <a key={way.text} href={way.href}>
          {inside}
        </a>
      ) : (
        <button key={way.text} type="button" onClick={way.onPress}>
          {inside}
        </button>
      );
    })}
  </div>
);

/** Creates the link to the phone's navigation app. */
export const navigationTo = (stop: Goal): Way => ({
  text: t("navigate"),
  icon: "way",
  href: wayTo(stop, navigator.userAgent),
});
