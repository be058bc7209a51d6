/** Ratings: a single star with a number for display, and five stars for input. */

import { useId } from "preact/hooks";
import { count } from "../../core/format.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { Icon } from "../icon.tsx";
import "./stars.css";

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

type Stars = { label: string; value: number | undefined; onChange: (value: number) => void };

/**
 * Field for a rating. It consists of radio buttons that look like stars, so the arrow keys work.
 */
export const Stars = ({ label, value = 0, onChange }: Stars) => {
  const id = useId();
  return (
    <fieldset class="stars">
      <legend class="strong">{label}</legend>
      <div class="all">
        {[1, 2, 3, 4, 5].map((star) => (
          <label key={star} class={star <= value ? "given" : undefined}>
            <input
              type="radio"
              name={id}
              checked={star === value}
              onChange={() => onChange(star)}
            />
            <Icon name="star" filled={star <= value} />
            <span class="heard">{shared("stars", { count: star })}</span>
          </label>
        ))}
      </div>
    </fieldset>
  );
};
