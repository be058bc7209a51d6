/** Dialog that finds the account of a new colleague. */

import type { PersonFound } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { Submit } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { usePeople } from "../find/people.ts";
import { pages } from "../pages.ts";
import { Listed } from "../parts/listed.tsx";
import { closeOver } from "../parts/over.ts";
import { shortOf } from "../parts/short.ts";

export const FindColleague = ({ onFound }: { onFound: (person: PersonFound) => void }) => {
  const [typed, asked] = [useText(), useText()];
  const people = usePeople(asked.value);
  const find = (event: Event) => {
    event.preventDefault();
    if (asked.value === typed.value.trim()) void people.again();
    asked.value = typed.value.trim();
  };
  const link = <code>{location.origin + pages.to("now")}</code>;
  return (
    <Sheet title={t("add_colleague")} onClose={closeOver}>
      <p>{t.parts("colleague_steps", { link })}</p>
      <form class="stack" onSubmit={find}>
        <Field label={t("colleague_contact")} value={typed} autocomplete="off" />
        <Submit icon="search">{t("find")}</Submit>
      </form>
      {asked.value && (
        <Listed
          of={people}
          empty={{ icon: "person", title: t("nothing_found", { text: asked.value }) }}
        >
          {(found) => (
            <Rows>
              {found.map((one) => (
                <Row
                  key={one.account_id}
                  title={<bdi>{one.name}</bdi>}
                  detail={t("compare_id", { id: shortOf(one.account_id) })}
                  onPress={() => onFound(one)}
                />
              ))}
            </Rows>
          )}
        </Listed>
      )}
    </Sheet>
  );
};
