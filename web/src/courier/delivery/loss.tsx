/** Card that says why the courier has lost a delivery. */

import { t } from "../../core/texts/courier/index.ts";
import { w } from "../../core/texts/courier-waiting/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { dismissLoss, type Loss, take } from "../work/taking.ts";

export const LossCard = ({ loss }: { loss: Loss }) => (
  <div class="refusals" role="alert">
    <section class="card stack">
      <h2>{t("news_unassigned", { number: loss.number })}</h2>
      <p>{w(loss.reason)}</p>
      <div class="side">
        {loss.may_take && loss.reason !== "kitchen_late" && (
          <Button kind="main" wide onPress={() => take(loss.order_id)}>
            {w("take_back")}
          </Button>
        )}
        <Button onPress={() => dismissLoss(loss)}>{t("ok")}</Button>
      </div>
    </section>
  </div>
);
