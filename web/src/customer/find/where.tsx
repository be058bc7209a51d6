/** Dialog for the address and the time of the delivery. */

import { useSignal } from "@preact/signals";
import { t } from "../../core/texts/customer-find/index.ts";
import { now } from "../../core/time/clock.ts";
import { CitySwitch } from "../../screens/city-list.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { type Door, wish, wishFor } from "../wish.ts";
import { Doors } from "./doors.tsx";
import { PlaceSearch } from "./place-search.tsx";
import { Times } from "./times.tsx";

const HALF_HOUR_MS = 30 * 60_000;
const DAYS_MS = 6 * 24 * 3_600_000;

/** Every half hour from 30 minutes ahead until the latest time for which orders are accepted. */
const halfHours = (): string[] => {
  const first = Math.ceil((now() + HALF_HOUR_MS) / HALF_HOUR_MS) * HALF_HOUR_MS;
  const count = Math.floor(DAYS_MS / HALF_HOUR_MS);
  return Array.from({ length: count }, (_, at) =>
    new Date(first + at * HALF_HOUR_MS).toISOString(),
  );
};

const When = () => {
  const { at } = wish();
  const halves = useSignal(halfHours()).value;
  // A time that was chosen for one restaurant may not be a full half hour, so it is added to the
  // list.
  const possible =
    at && !halves.includes(at) ? [...halves, at].sort((a, b) => a.localeCompare(b)) : halves;
  return (
    <div class="stack">
      <OneOf
        chips
        label={t("when")}
        value={at ? "later" : "soon"}
        options={[
          { value: "soon", text: t("soon") },
          { value: "later", text: t("later") },
        ]}
        onChange={(value) => wishFor({ at: value === "soon" ? undefined : possible[0] })}
      />
      {at && (
        <Times possible={possible} value={at} onChange={(chosen) => wishFor({ at: chosen })} />
      )}
    </div>
  );
};

/** `done` is the text of the button that closes the dialog. */
export const Where = ({ done, onClose }: { done: string; onClose: () => void }) => {
  const choose = (door: Door) => {
    wishFor({ door });
    onClose();
  };
  return (
    <Sheet
      harmless
      title={t("where_and_when")}
      onClose={onClose}
      foot={
        <Button kind="main" wide large onPress={onClose}>
          {done}
        </Button>
      }
    >
      <OneOf
        chips
        bare
        label={t("way")}
        value={wish().fulfilment}
        options={[
          { value: "delivery", text: t("delivery") },
          { value: "pickup", text: t("pickup") },
        ]}
        onChange={(fulfilment) => wishFor({ fulfilment })}
      />
      <CitySwitch />
      <PlaceSearch onChoose={choose} />
      <Doors onChoose={choose} />
      <When />
    </Sheet>
  );
};
