/** Saved cards. The default card pays all orders that name no other card. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import type { SavedPaymentMethod, SavedPaymentMethods } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-me/index.ts";
import { t as orderText } from "../../core/texts/customer-order/index.ts";
import { Shown } from "../../screens/shown.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { cardName, loadCards, takesCards } from "../pay/means.tsx";

export const CardsPage = () => {
  const open = useSignal<SavedPaymentMethod | undefined>();
  return (
    <div class="column stack">
      <Shown<SavedPaymentMethods> name="cards" read={() => answer("GET /v1/me/payment-methods")}>
        {({ payment_methods: all }) =>
          all.length === 0 ? (
            <Empty icon="card" title={t("no_cards")}>
              {takesCards() ? t("no_cards_hint") : orderText("cash_only")}
            </Empty>
          ) : (
            <Rows>
              {all.map((card) => (
                <Row
                  key={card.payment_method_id}
                  title={cardName(card)}
                  end={card.default ? <Badge kind="good">{t("used_first")}</Badge> : undefined}
                  onPress={() => {
                    open.value = card;
                  }}
                />
              ))}
            </Rows>
          )
        }
      </Shown>
      {open.value && (
        <CardSheet
          card={open.value}
          onClose={() => {
            open.value = undefined;
          }}
        />
      )}
    </div>
  );
};

const CardSheet = ({ card, onClose }: { card: SavedPaymentMethod; onClose: () => void }) => {
  const problem = useSignal<string | undefined>();
  const path = { id: card.payment_method_id };
  const change = async (done: Promise<unknown>) => {
    try {
      await done;
      await loadCards();
      onClose();
    } catch (error) {
      problem.value = explain(error).text;
    }
  };
  return (
    <Sheet
      title={cardName(card)}
      onClose={onClose}
      foot={
        <>
          <Button
            kind="bad"
            wide
            onPress={() => change(call("DELETE /v1/me/payment-methods/{id}", { path }))}
          >
            {t("delete")}
          </Button>
          {!card.default && (
            <Button
              kind="main"
              wide
              onPress={() => change(call("PUT /v1/me/payment-methods/{id}/default", { path }))}
            >
              {t("use_first")}
            </Button>
          )}
        </>
      }
    >
      <p class="soft">{t("card_hint")}</p>
      {problem.value && (
        <p class="problem" role="alert">
          {problem.value}
        </p>
      )}
    </Sheet>
  );
};
