/**
 * Page for users who are not logged in: a description of the work, and buttons to log in or apply.
 */

import { t } from "../../core/texts/courier/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import type { Place } from "../../map/projection.ts";
import { Button, ButtonLink } from "../../ui/forms/button.tsx";
import { Icon, type IconName } from "../../ui/icon.tsx";
import { MapView } from "../../ui/map-view.tsx";
import { Stage } from "../delivery/stage.tsx";
import "./welcome.css";

type Welcome = {
  city: string;
  centre?: Place;
  applyHref: string;
  onLogIn: () => unknown;
};

export const Welcome = ({ city, centre, applyHref, onLogIn }: Welcome) => (
  <Stage
    map={centre && <MapView still label={city} pins={[]} fit={[centre]} />}
    ways={
      <ButtonLink large wide href={applyHref}>
        {t("apply")}
      </ButtonLink>
    }
    foot={
      <Button kind="main" large wide onPress={onLogIn}>
        {shared("log_in")}
      </Button>
    }
  >
    <div class="welcome">
      <h2>{city ? t("welcome", { city }) : t("app")}</h2>
      <ul>
        <Point icon="map" text={t("promise_pay")} />
        <Point icon="heart" text={t("promise_no")} />
        <Point icon="wifi_off" text={t("promise_offline")} />
      </ul>
    </div>
  </Stage>
);

const Point = ({ icon, text }: { icon: IconName; text: string }) => (
  <li>
    <Icon name={icon} />
    {text}
  </li>
);

/** Page for applicants whose application was not decided by an operator yet. */
export const InReview = () => (
  <Stage>
    <div class="welcome alone">
      <span class="sign">
        <Icon name="clock" />
      </span>
      <h2>{t("in_review")}</h2>
      <p class="soft">{t("in_review_detail")}</p>
    </div>
  </Stage>
);
