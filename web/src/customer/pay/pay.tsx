/**
 * Payment page: dishes, address, time, way to pay, and all fees. Customers who are not logged in
 * can do it here, because a login is needed only for the order itself.
 */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { withRefusals } from "../../core/options.ts";
import { explain, explainProblem } from "../../core/problems.ts";
import type { Menu, QuoteRequest, Restaurant } from "../../core/schema.ts";
import { account, needLogin } from "../../core/session.ts";
import { t } from "../../core/texts/customer-order/index.ts";
import { Shown } from "../../start/shown.tsx";
import { Button, ButtonLink } from "../../ui/button.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Field, useText } from "../../ui/field.tsx";
import { answerTo } from "../answers.ts";
import { isChecking } from "../attempt.ts";
import { linesOf } from "../baskets.ts";
import { contentsOfLine } from "../menu/fit.ts";
import { pages } from "../pages.ts";
import {
  menuName,
  menuOf,
  readMenu,
  readRestaurant,
  restaurantName,
  restaurantOf,
} from "../restaurant.ts";
import { addressOf, type Door, whenOf, wish } from "../wish.ts";
import { DoorPart } from "./door.tsx";
import { CouponPart, TipChoice } from "./extras.tsx";
import { Lines } from "./lines.tsx";
import { useWallet, Ways } from "./means.tsx";
import { type Said, sendOrder } from "./ordering.ts";
import { Part } from "./part.tsx";
import { usePricing } from "./pricing.ts";
import { dishesSum, Summary } from "./summary.tsx";
import { TimePart } from "./time.tsx";
import { useTipQuestion } from "./tip-question.tsx";
import "./pay.css";

export const PayPage = ({ id }: { id: string }) => (
  <Shown<Restaurant> key={restaurantName(id)} name={restaurantName(id)} read={readRestaurant(id)}>
    {() => (
      <Shown<Menu> name={menuName(id)} read={readMenu(id)}>
        {(menu) => <Pay id={id} menu={menu} />}
      </Shown>
    )}
  </Shown>
);

const hasDoor = (door: Door | undefined): door is Door =>
  door !== undefined && !(door.lacksNumber && !door.unit?.trim());

/** Data for which the price is calculated. `undefined` if the address is missing. */
const questionOf = (id: string, menu: Menu, coupon: string): QuoteRequest | undefined => {
  const now = wish();
  const { door, fulfilment } = now;
  const basket = linesOf(id).map((line) => withRefusals(menu, line));
  if (basket.length === 0 || (fulfilment === "delivery" && !hasDoor(door))) return undefined;
  const address = fulfilment === "delivery" && door ? addressOf(door) : undefined;
  const coupon_code = coupon || undefined;
  return { restaurant_id: id, basket, address, fulfilment, when: whenOf(now), coupon_code };
};

const Pay = ({ id, menu }: { id: string; menu: Menu }) => {
  const coupon = useSignal("");
  const tip = useSignal(0);
  const contactless = useSignal(false);
  const pin = useSignal(false);
  const asked = useSignal(0);
  const note = useText();
  const said: Said = { coupon, tip, note, contactless, pin };
  const pricing = usePricing(questionOf(id, menu, coupon.value));
  const wallet = useWallet({ cash: true });
  const { fulfilment, door } = wish();
  const largeTip = useTipQuestion();
  const problem = pricing.refused.value;
  const answer = problem && answerTo(problem, linesOf(id));
  const words = problem && explainProblem(problem).text;
  const quote = pricing.quote.value;
  const isMissingDoor = fulfilment === "delivery" && !hasDoor(door);
  // Warnings and refused extras come from the menu, so it must be as new as the server's answer.
  const isMenuOld = (quote?.receipt.menu_version ?? 0) > menu.version || answer?.about === "lines";
  useEffect(() => {
    if (isMenuOld) void menuOf(id).refresh(readMenu(id));
  }, [isMenuOld, quote]);
  if (isChecking.value) return <Checking />;
  if (linesOf(id).length === 0) return <NothingThere id={id} />;
  const priced = pricing.isCurrent ? quote?.receipt.lines : undefined;
  const contents = linesOf(id).map((line, place) => contentsOfLine(menu, line, priced?.[place]));
  const part = { id, answer, problem: words, quote };
  const goOn = async () => {
    if (isMissingDoor) asked.value++;
    if (!isMissingDoor && (account.value || (await needLogin()))) {
      const total = fulfilment === "delivery" ? quote?.receipt.total.amount : undefined;
      if (total !== undefined && !(await largeTip.isMeant(tip.value, total))) return;
      await sendOrder(id, pricing, said, wallet);
    }
  };
  return (
    <div class="pay column">
      <div class="stack">
        <Lines {...part} priced={quote?.receipt.lines} contents={contents} />
        <DoorPart {...part} contactless={contactless} pin={pin} asked={asked} />
        <TimePart {...part} />
        {account.value ? (
          <>
            <Part title={t("pay_with")} problem={answer?.about === "means" ? words : undefined}>
              <Ways wallet={wallet} />
            </Part>
            {fulfilment === "delivery" && (
              <Part title={t("tip")} problem={answer?.about === "tip" ? words : undefined}>
                <TipChoice tip={tip} dishes={quote?.receipt.dishes.amount ?? dishesSum(id)} />
              </Part>
            )}
            <CouponPart {...part} coupon={coupon} />
          </>
        ) : (
          <Who />
        )}
        <Part title={t("for_kitchen")} problem={answer?.about === "note" ? words : undefined}>
          <Field bare label={t("for_kitchen")} placeholder={t("kitchen_example")} value={note} />
        </Part>
      </div>
      <Summary
        id={id}
        pricing={pricing}
        contents={contents}
        tip={fulfilment === "delivery" ? tip.value : 0}
        problem={answer?.about === "nothing" ? words : undefined}
        lost={pricing.lost.value ? explain(pricing.lost.value).text : undefined}
        isMissingDoor={isMissingDoor}
        onOrder={goOn}
      />
      {largeTip.sheet}
    </div>
  );
};

const Who = () => (
  <Part title={t("who")}>
    <p class="soft">{t("who_hint")}</p>
    <Button icon="person" onPress={needLogin}>
      {t("log_in_or_guest")}
    </Button>
  </Part>
);

const Checking = () => (
  <div class="checking card" role="status">
    <span class="busy" />
    <h2>{t("checking")}</h2>
    <p class="soft">{t("checking_hint")}</p>
  </div>
);

const NothingThere = ({ id }: { id: string }) => {
  const name = restaurantOf(id).value?.name ?? "";
  return (
    <Empty
      icon="bag"
      title={t("basket_empty")}
      action={
        <ButtonLink kind="main" href={pages.to("menu", { id })}>
          {t("to_menu", { name })}
        </ButtonLink>
      }
    />
  );
};
