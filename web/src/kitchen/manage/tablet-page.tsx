/** Settings of this tablet: printing and sound. The shift can be ended here. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/nodes.ts";
import { explain } from "../../core/problems.ts";
import type { AlertPhone } from "../../core/schema.ts";
import { contentOf } from "../../core/store.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { Shown } from "../../start/shown.tsx";
import { Button } from "../../ui/button.tsx";
import { Switch } from "../../ui/choice.tsx";
import { Field, useText } from "../../ui/field.tsx";
import { pages } from "../pages.ts";
import { endShift } from "../shift/shift.ts";
import { ringOnce } from "../shift/sound.ts";
import { changeTablet, here, isOnShift, manages, tablet } from "../shift/tablet.ts";
import "./cards.css";

export const TabletPage = () => {
  const end = () => {
    endShift();
    pages.go(pages.to("board"));
  };
  return (
    <div class="tablet-page">
      <section class="card stack">
        <Switch
          label={t("prints")}
          detail={m("prints_hint")}
          on={tablet.value?.prints ?? false}
          onChange={(prints) => changeTablet({ prints })}
        />
        <Button icon="bell" onPress={() => ringOnce("order")}>
          {m("ring_test")}
        </Button>
      </section>
      <section class="card stack">
        <h2>{m("alert_phone")}</h2>
        <p class="soft">{m("alert_phone_hint")}</p>
        <Phone />
      </section>
      {isOnShift() && (
        <section class="card stack">
          <Button onPress={end}>{m("end_shift")}</Button>
          <p class="soft">{m("end_shift_hint")}</p>
        </section>
      )}
    </div>
  );
};

const Phone = () => {
  const { id } = here();
  const name = `alert-phone/${id}`;
  const phone = useText();
  const problem = useSignal<string | undefined>();
  const save = async (number: string | null) => {
    try {
      const body = { phone: number };
      const shown = await call("PUT /v1/restaurant/{id}/alert-phone", { path: here(), body });
      contentOf<AlertPhone>(name).set(shown);
      phone.value = "";
      problem.value = undefined;
    } catch (error) {
      const { text, fields } = explain(error);
      problem.value = Object.values(fields)[0] ?? text;
    }
  };
  const read = () => answer("GET /v1/restaurant/{id}/alert-phone", { path: here() });
  return (
    <Shown<AlertPhone> name={name} read={read}>
      {({ phone_ends: ends }) => (
        <>
          <p class="strong">{ends ? m("phone_ends", { digits: ends }) : m("owners_are_called")}</p>
          {manages() && (
            <div class="side bottom">
              <div class="grow">
                <Field
                  type="tel"
                  autocomplete="tel"
                  label={m("other_phone")}
                  value={phone}
                  problem={problem.value}
                />
              </div>
              <Button disabled={!phone.value.trim()} onPress={() => save(phone.value.trim())}>
                {m("save")}
              </Button>
            </div>
          )}
          {manages() && ends && (
            <Button kind="quiet" onPress={() => save(null)}>
              {m("call_owners")}
            </Button>
          )}
        </>
      )}
    </Shown>
  );
};
