/** Error message for operators: the text for the error, and the rule that a field violates. */

import { CallError } from "../../core/api/call-error.ts";
import { explain } from "../../core/api/problems.ts";
import { count } from "../../core/format.ts";
import { t } from "../../core/texts/desk/index.ts";

/** Names the fields of a form, and formats their numbers. */
export type FieldWords = {
  name: (field: string) => string | undefined;
  number: (field: string, value: number) => string;
};

const PLAIN: FieldWords = { name: (field) => t.find(field), number: (_, value) => count(value) };

/** Translates a rule of the server. An unknown one is quoted, since it says what to change. */
const ruleOf = (rule: string, show: (value: number) => string): string => {
  const [, least, most, rest] = /from (\d+) to (\d+)( letters| of them)?$/.exec(rule) ?? [];
  if (least && most) {
    if (!rest) return t("rule_between", { least: show(Number(least)), most: show(Number(most)) });
    return t(rest === " letters" ? "rule_letters" : "rule_items", { least, most });
  }
  if (rule.endsWith("in the future")) return t("rule_future");
  if (rule.endsWith("within a year")) return t("rule_year");
  return t("rule_other", { rule });
};

/** Explains an error. It contains the name of the invalid field, because forms can be long. */
export const said = (error: unknown, words = PLAIN): string => {
  const { text, fields } = explain(error);
  if (!(error instanceof CallError && error.failure.kind === "refused")) return text;
  const own = t.find(`problem_${error.code}`);
  if (own) return own;
  const rules = (error.failure.problem.errors ?? []).map(({ pointer, detail }) => {
    const field = pointer.split("/").findLast((part) => !/^\d*$/.test(part)) ?? "";
    if (field === "q") return t("find_help");
    if (field === "area") return t("rule_area");
    if (["login", "phone", "email"].includes(field)) return fields[pointer];
    const rule = ruleOf(detail, (value) => words.number(field, value));
    const name = words.name(field) ?? t.find(field) ?? field.replaceAll("_", " ");
    return name ? `${name}: ${rule}` : rule;
  });
  return rules.length > 0 ? rules.join(" ") : text;
};
