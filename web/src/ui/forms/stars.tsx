/** Five stars for giving a rating. */

import { useId } from "preact/hooks";
import { shared } from "../../core/texts/shared-later/index.ts";
import { Icon } from "../icon.tsx";
import "./stars.css";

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
