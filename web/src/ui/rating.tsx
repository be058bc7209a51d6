/** Average rating: a single star with a number. */

import { count } from "../core/format.ts";
import { shared } from "../core/texts/shared/index.ts";
import { Icon } from "./icon.tsx";
import "./rating.css";

/** Shows an average rating from 1 to 5, and the number of ratings. */
export const Rating = ({ value, people }: { value: number; people: number }) => (
  <span class="rating number">
    <span class="heard">{shared("rated", { stars: count(value, 1), count: people })}</span>
    <span aria-hidden="true">
      <Icon name="star" filled /> <b>{count(value, 1)}</b>{" "}
      <span class="soft">({count(people)})</span>
    </span>
  </span>
);
