/** Shows which dishes and options need a look at their allergens, and leads through them. */

import { useSignal } from "@preact/signals";
import { contentsOf } from "../../core/food/contents.ts";
import { groupsOf } from "../../core/food/options.ts";
import type { Dish, DishOption, Menu } from "../../core/schema.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Problem } from "../board/problem.tsx";
import { named } from "../words.ts";
import { dishesInOrder, putStatements, type Statement } from "./edit.ts";
import { change } from "./menu.ts";
import { StatementField } from "./statement-field.tsx";

type Part = Dish | DishOption;
/** A dish, or the options of one group. */
type Step = { title: string; detail: string; parts: Part[] };

/** Number of dishes that are named to tell option groups with the same title apart. */
const DISHES_NAMED = 5;

const idOf = (part: Part): string => ("option_id" in part ? part.option_id : part.dish_id);

/** Finds what is wrong with the allergens of a dish or option. */
const flawOf = (part: Part) => {
  const contents = contentsOf(part);
  if (!contents.isStated) return "missing";
  return contents.named.length > 0 ? "doubtful" : undefined;
};
const FLAWS = ["missing", "doubtful"] as const;
type Flaw = (typeof FLAWS)[number];

/** Lists the parts with this flaw. An option that stands for a dish is settled with that dish. */
export const stepsOf = (menu: Menu, flaw: Flaw): Step[] => {
  const sorted = dishesInOrder(menu);
  const used = sorted.flatMap((dish) => groupsOf(menu, dish));
  const dishes = sorted.map(
    (dish): Step => ({
      title: named(dish.title),
      detail: named(dish.description),
      parts: [dish],
    }),
  );
  const groups = [...new Set([...used, ...menu.option_groups])].map(
    (group): Step => ({
      title: named(group.title),
      detail: sorted
        .filter((dish) => dish.option_group_ids.includes(group.option_group_id))
        .slice(0, DISHES_NAMED)
        .map((dish) => named(dish.title))
        .join(", "),
      parts: group.options.filter((option) => !option.dish_id),
    }),
  );
  return [...dishes, ...groups]
    .map((step) => ({ ...step, parts: step.parts.filter((part) => flawOf(part) === flaw) }))
    .filter(({ parts }) => parts.length > 0);
};

/** Marks a row if one of its parts has a flaw. */
export const FlawBadge = ({ of }: { of: Part[] }) => {
  const flaw = FLAWS.find((one) => of.some((part) => flawOf(part) === one));
  if (!flaw) return null;
  return (
    <span class="flaw">
      <Badge kind="warm" icon="alert">
        {m(`allergens_${flaw}`)}
      </Badge>
    </span>
  );
};

/** Number of parts with each flaw, and buttons to work through them. */
export const Review = ({ menu }: { menu: Menu }) => {
  const steps = useSignal<Step[]>([]);
  const show = (next: Step[]) => () => {
    steps.value = next;
  };
  const [step] = steps.value;
  return (
    <>
      {FLAWS.map((flaw) => {
        const open = stepsOf(menu, flaw);
        const count = open.flatMap(({ parts }) => parts).length;
        return count === 0 ? null : (
          <div key={flaw} class="card side wrap">
            <p>{m(`count_${flaw}`, { count })}</p>
            <Button icon="shield" onPress={show(open)}>
              {m(`review_${flaw}`)}
            </Button>
          </div>
        );
      })}
      {step && (
        <ReviewSheet
          key={steps.value.length}
          step={step}
          left={steps.value.length}
          onNext={() => {
            steps.value = steps.value.filter((one) => one !== step);
          }}
          onClose={show([])}
        />
      )}
    </>
  );
};

type ReviewSheet = { step: Step; left: number; onNext: () => void; onClose: () => void };

export const ReviewSheet = ({
  step: { title, detail, parts },
  left,
  onNext,
  onClose,
}: ReviewSheet) => {
  const given = useSignal<Record<string, Statement>>({});
  const problem = useSignal<string | undefined>();
  const state = (part: Part, statement: Statement) => {
    given.value = { ...given.value, [idOf(part)]: statement };
  };
  const save = async () => {
    problem.value = await change(putStatements(given.value));
    if (!problem.value) onNext();
  };
  // Sizes are settled with one tap, but not options whose words suggest an allergen.
  const arePlain = parts.length > 1 && contentsOf(...parts).named.length === 0;
  const isUntouched = Object.keys(given.value).length === 0;
  const stateNone = () => {
    for (const part of parts) state(part, { allergens: [], no_allergens: true });
  };
  return (
    <Sheet
      aside
      title={title}
      onClose={onClose}
      foot={
        <>
          <Button large onPress={onNext}>
            {m("review_skip")}
          </Button>
          <Button kind="main" large wide disabled={isUntouched} onPress={save}>
            {m("save")}
          </Button>
        </>
      }
    >
      <Problem text={problem.value} />
      <p class="soft small">{m("review_left", { count: left })}</p>
      {detail && (
        <p>
          <bdi>{detail}</bdi>
        </p>
      )}
      {arePlain && (
        <Button disabled={!isUntouched} onPress={stateNone}>
          {m("none_in_all", { names: parts.map((part) => named(part.title)).join(", ") })}
        </Button>
      )}
      {parts.map((part) => (
        <StatementField
          key={idOf(part)}
          label={"option_id" in part ? named(part.title) : m("allergens")}
          value={given.value[idOf(part)] ?? part}
          isOption={"option_id" in part}
          named={part.named_allergens}
          onChange={(statement) => state(part, statement)}
        />
      ))}
    </Sheet>
  );
};
