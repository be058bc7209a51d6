/**
 * Page for starting a shift: the restaurant, whether this tablet prints, and a button that also
 * allows sound.
 */

import { useSignal } from "@preact/signals";
import { answer } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { canRing, ringOnce } from "../../core/device/alarm.ts";
import { canStayAwake } from "../../core/device/awake.ts";
import { account, me, needLogin } from "../../core/login/session.ts";
import type { AlertPhone, Workplace } from "../../core/schema.ts";
import { t } from "../../core/texts/kitchen/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { sends } from "../../screens/channels.ts";
import { DeviceCheckLink } from "../../screens/device/check.tsx";
import { PushInvitation } from "../../screens/push/card.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { Icon } from "../../ui/icon.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Skeleton } from "../../ui/skeleton.tsx";
import { NoRestaurant, RegisterButton } from "../join/register.tsx";
import { lacksApproval, Setup } from "../join/setup.tsx";
import { startShift } from "./shift.ts";
import { changeTablet, here, tablet } from "./tablet.ts";
import "./start.css";
import { into } from "../into.ts";
import { pages } from "../pages.ts";

export const Start = () => {
  if (!account.value) {
    return (
      <Empty
        icon="pot"
        title={t("start_title")}
        action={
          <>
            <Button kind="main" large onPress={needLogin}>
              {shared("log_in")}
            </Button>
            <RegisterButton />
          </>
        }
      >
        {t("log_in_hint")}
      </Empty>
    );
  }
  const places = me.value?.restaurants;
  if (!places) return <Skeleton />;
  return places.length > 0 ? <Choose places={places} /> : <NoRestaurant />;
};

const Choose = ({ places }: { places: Workplace[] }) => {
  const { id } = here();
  const prints = useSignal(tablet.value?.prints ?? false);
  const start = async () => {
    await startShift(id, prints.value);
    // A bar on the next page shows this error.
    if (!canRing.value) return;
    toast({ text: t("heard"), action: { text: t("once_more"), onPress: () => ringOnce("order") } });
  };
  return (
    <section class="start-shift card">
      <h2>{places.length === 1 ? <bdi>{places[0]?.name}</bdi> : t("start_title")}</h2>
      {places.length > 1 && (
        <OneOf
          label={t("where")}
          value={id}
          options={places.map(({ restaurant_id: value, name }) => ({
            value,
            text: <bdi>{name}</bdi>,
          }))}
          onChange={(restaurant_id) => changeTablet({ restaurant_id })}
        />
      )}
      {!lacksApproval() && (
        <>
          <Switch
            label={t("prints")}
            detail={t("prints_hint")}
            on={prints.value}
            onChange={into(prints)}
          />
          <Button kind="main" large wide icon="bell" onPress={start}>
            {t("start_shift")}
          </Button>
          <p class="soft">{t("start_hint")}</p>
          {!canStayAwake() && <p class="soft">{t("screen_hint")}</p>}
          <DeviceCheckLink href={pages.to("check")} />
          <PushInvitation app="kitchen" />
          <Phone key={id} id={id} />
        </>
      )}
      {/* The steps load later, so they stand below the button that they would move. */}
      <Setup />
      <ButtonLink large wide icon="settings" href={pages.to("manage")}>
        {t("manage")}
      </ButtonLink>
      <RegisterButton />
    </section>
  );
};

/** Field for the phone number that is called if nobody answers new orders. */
const Phone = ({ id }: { id: string }) => {
  const read = () => answer("GET /v1/restaurant/{id}/alert-phone", { path: { id } });
  const { value } = useContent<AlertPhone>(`alert-phone/${id}`, read);
  if (!(value && sends("voice"))) return null;
  return (
    <p class="soft side">
      <Icon name="phone" />
      {value.phone_ends ? t("we_call", { digits: value.phone_ends }) : t("we_call_owners")}
    </p>
  );
};
