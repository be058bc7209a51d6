/**
 * Keeps the allergens and diets of the device and of the account the same. Safari deletes the
 * storage of a website after a week without a visit, and the next login then brings them back.
 */

import { effect, untracked } from "@preact/signals";
import { call } from "../core/api/nodes.ts";
import { small } from "../core/device/device.ts";
import { list } from "../core/format.ts";
import { account } from "../core/login/session.ts";
import type { FoodFilter } from "../core/schema.ts";
import { t } from "../core/texts/customer-menu/index.ts";
import { allergenWords } from "../screens/dishes/allergens.ts";
import { type Avoided, avoid, avoided } from "../screens/dishes/avoid.ts";
import { toast } from "../ui/layout/toast.tsx";

/** Name on the device of the filter that the account had when the two were last the same. */
const AGREED = "avoid-agreed";
const NONE: Avoided = { allergens: [], diets: [] };

const textOf = (it: Avoided) =>
  [...it.allergens, ...it.diets].sort((a, b) => a.localeCompare(b)).join();

/** Keeps all that either side has, except what one of them has removed since they agreed. */
const merged = (here: Avoided, saved: Avoided, agreed: Avoided): Avoided => {
  const merge = (part: keyof Avoided) =>
    [...new Set([...here[part], ...saved[part]])].filter(
      (it) => !agreed[part].includes(it) || (here[part].includes(it) && saved[part].includes(it)),
    );
  return { allergens: merge("allergens"), diets: merge("diets") };
};

const show = (filter: Avoided) => {
  avoid(filter);
  const allergens = list(allergenWords(filter.allergens));
  const words = [
    ...(filter.allergens.length > 0 ? [t("avoid_chosen", { allergens })] : []),
    ...filter.diets.map((it) => t.find(it) ?? it),
  ].join(" · ");
  toast({ text: words ? t("filter_from_account", { filter: words }) : t("filter_gone") });
};

const agree = async (who: string) => {
  const me = await call("GET /v1/me");
  if (me.account_id !== who) return;
  const saved = me.food_filter ?? NONE;
  const before = small.read<Avoided & { who: string }>(AGREED);
  // Without its own filter the device has lost it, and has removed nothing.
  const agreed = before?.who === who && small.read("avoid") ? before : NONE;
  const both = merged(avoided(), saved, agreed);
  if (textOf(both) !== textOf(avoided())) show(both);
  small.write(AGREED, { ...saved, who });
  if (textOf(both) === textOf(saved)) return;
  await call("PATCH /v1/me", { body: { food_filter: both as FoodFilter } });
  small.write(AGREED, { ...both, who });
};

let last = Promise.resolve();

/** Compares the two after each login and change. After a failure, the next comparison catches up. */
export const keepFilter = () => {
  const compare = () => {
    const who = account.peek();
    if (who) last = last.then(() => agree(who)).catch(() => undefined);
  };
  effect(() => {
    if (account.value && avoided()) untracked(compare);
  });
  window.addEventListener("online", compare);
};
