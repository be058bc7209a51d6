/** The buttons of a delivery that the restaurant makes itself. */

import type { OwnDeliveryReport } from "../../core/schema.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { stillMeant } from "../second-thoughts.ts";
import { RefusalNote, useFields, useSending } from "./parts.tsx";

type OwnSteps = {
  number: string;
  isOut: boolean /** Replaces the text of the first step. */;
  first?: string;
  report: (body: OwnDeliveryReport) => Promise<unknown>;
};

export const OwnSteps = ({ number, isOut, first, report }: OwnSteps) => {
  const [{ hasFailed, isSending }, set] = useFields({ hasFailed: false, isSending: false });
  const { problem, send } = useSending();
  const step = (body: OwnDeliveryReport) => async () => {
    set({ hasFailed: false, isSending: true });
    if (await stillMeant(`${number}: ${shop(body.status)}`)) await send(() => report(body));
    set({ isSending: false });
  };
  if (isSending) return <p class="soft">{shared("sending")}</p>;
  return (
    <div class="stack">
      <RefusalNote text={problem} />
      <Button
        kind={first ? "plain" : "main"}
        large
        wide
        onPress={step({ status: isOut ? "delivered" : "out" })}
      >
        {first ?? shop(isOut ? "delivered" : "out")}
      </Button>
      {isOut && (
        <Button wide onPress={() => set({ hasFailed: !hasFailed })}>
          {shop("failed")}
        </Button>
      )}
      {hasFailed &&
        (["customer_absent", "wrong_address", "refused", "damaged"] as const).map((reason) => (
          <Button key={reason} kind="bad" wide onPress={step({ status: "failed", reason })}>
            {shop(`why_${reason}`)}
          </Button>
        ))}
    </div>
  );
};
