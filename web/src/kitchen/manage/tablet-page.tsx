/** Settings of this tablet: printing and sound. The shift can be ended here. */

import { t } from "../../core/texts/kitchen/index.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { DeviceCheckLink } from "../../screens/device/check.tsx";
import { AlertPhoneCard } from "../../screens/restaurant/alert-phone.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { pages } from "../pages.ts";
import { endShift } from "../shift/shift.ts";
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
        <DeviceCheckLink href={pages.to("check")} />
      </section>
      <AlertPhoneCard id={here().id} canChange={manages()} />
      {isOnShift() && (
        <section class="card stack">
          <Button onPress={end}>{m("end_shift")}</Button>
          <p class="soft">{m("end_shift_hint")}</p>
        </section>
      )}
    </div>
  );
};
