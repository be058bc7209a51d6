/**
 * Shows what the restaurant proposes for a missing dish. If the customer does not answer, the dish
 * is removed from the order.
 */

import { useSignal } from "@preact/signals";
import { call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { useContent } from "../../core/api/store.ts";
import { type Contents, contentsOf } from "../../core/food/contents.ts";
import { list, money } from "../../core/format.ts";
import type { Menu, Order, Substitution } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { allergenWords } from "../../screens/dishes/allergens.ts";
import { ContentsNote, isRisky, RiskWarning } from "../../screens/dishes/contents-note.tsx";
import { Countdown } from "../../ui/countdown.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { contentsOfLine } from "../menu/fit.ts";
import { menuName, readMenu } from "../menu/read.ts";

type Proposal = { order: Order; proposal: Substitution; onChange: () => Promise<void> };
type Answer = "accept" | "cancel_line" | "cancel_order";

/** Contents of the proposed line. The menu adds the allergens that its words name. */
const useContents = (
  id: string,
  { instead, new_allergens: added }: Substitution,
): Contents | undefined => {
  const menu = useContent<Menu>(menuName(id), readMenu(id)).value;
  if (!instead) return undefined;
  const contents = menu ? contentsOfLine(menu, instead, instead) : contentsOf(instead);
  const named = added.filter((one) => !contents.declared.includes(one));
  return { ...contents, named: [...new Set([...contents.named, ...named])] };
};

export const Proposal = ({ order, proposal, onChange }: Proposal) => {
  const problem = useSignal<string | undefined>();
  const { line, instead, new_allergens: allergens, answer_by: until, revision } = proposal;
  const before = order.receipt.lines[line];
  const contents = useContents(order.restaurant_id, proposal);
  const isAdvised = contents && !isRisky(contents, order.allergies);
  const answer = (answer: Answer) => async () => {
    try {
      await call("POST /v1/order/{order_id}/substitution", {
        path: { order_id: order.order_id },
        body: { answer, revision },
      });
    } catch (error) {
      problem.value = explain(error).text;
    }
    await onChange();
  };
  const dish = before?.title ?? "";
  const isFewer = instead?.dish_id === before?.dish_id;
  return (
    <section class="card stack attention" aria-label={t("proposal")}>
      <div class="side">
        <h2 class="grow">{t("proposal_title", { dish })}</h2>
        <Countdown until={until} urgent_s={60} onEnd={onChange} />
      </div>
      {instead && (
        <p>
          {isFewer ? t("proposal_fewer") : t("proposal_instead")}{" "}
          <b>
            {instead.quantity} × <bdi>{instead.title}</bdi>
          </b>{" "}
          · {money(instead.total)}
          <bdi class="small detail">{instead.options.map(({ title }) => title).join(", ")}</bdi>
          {contents && <ContentsNote of={contents} />}
        </p>
      )}
      {allergens.length > 0 && (
        <p class="problem">
          <Icon name="alert" />
          {t("new_allergens", { allergens: list(allergenWords(allergens)) })}
        </p>
      )}
      {contents && <RiskWarning of={[contents]} allergies={order.allergies} />}
      {problem.value && (
        <p class="problem" role="alert">
          {problem.value}
        </p>
      )}
      <div class="stack">
        {instead && (
          <Button kind={isAdvised ? "main" : "plain"} wide onPress={answer("accept")}>
            {t("take_it")}
          </Button>
        )}
        <Button kind={isAdvised ? "plain" : "main"} wide onPress={answer("cancel_line")}>
          {t("leave_it_out", { amount: before ? money(before.total) : "" })}
        </Button>
        <Button kind="quiet" wide onPress={answer("cancel_order")}>
          {t("cancel_all")}
        </Button>
      </div>
    </section>
  );
};
