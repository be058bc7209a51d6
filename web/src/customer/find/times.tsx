/** Selection of a day and a time from a list of possible times. */

import { useId } from "preact/hooks";
import { date, day, time } from "../../core/format.ts";
import { t } from "../../core/texts/customer-find/index.ts";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Icon } from "../../ui/icon.tsx";

type Times = {
  /** Possible times in ascending order. */
  possible: string[];
  value: string | undefined;
  onChange: (at: string) => void;
};

export const Times = ({ possible, value, onChange }: Times) => {
  const id = useId();
  const chosen = value && possible.includes(value) ? value : possible[0];
  const days = new Map<string, string>();
  for (const at of possible) if (!days.has(date(at))) days.set(date(at), at);
  const chosenDay = chosen && date(chosen);
  return (
    <div class="times stack">
      <OneOf
        chips
        bare
        label={t("day")}
        value={chosenDay}
        options={[...days].map(([value, first]) => ({ value, text: day(first) }))}
        onChange={(name) => onChange(days.get(name) ?? name)}
      />
      <div class="field">
        <label class="name" for={id}>
          {t("time")}
        </label>
        <div class="box">
          <Icon name="clock" />
          <select
            id={id}
            value={chosen}
            onChange={({ currentTarget }) => onChange(currentTarget.value)}
          >
            {possible
              .filter((at) => date(at) === chosenDay)
              .map((at) => (
                <option key={at} value={at}>
                  {time(at)}
                </option>
              ))}
          </select>
        </div>
      </div>
    </div>
  );
};
