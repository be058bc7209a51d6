/** The button beside the name of a restaurant. */

import { t } from "../../core/texts/customer-find/index.ts";
import { ButtonLink } from "../../ui/forms/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { only, pages } from "../pages.ts";
import { isLiked, like } from "./like.ts";

const Heart = ({ id }: { id: string }) => {
  const isOn = isLiked(id);
  return (
    <button
      type="button"
      class={isOn ? "heart on" : "heart"}
      aria-pressed={isOn}
      aria-label={t("like")}
      onClick={() => like(id, !isOn)}
    >
      <Icon name="heart" filled={isOn} />
    </button>
  );
};

export const MenuTools = ({ id }: { id: string }) =>
  only ? (
    <ButtonLink icon="bag" label={t("orders")} href={pages.to("orders")} />
  ) : (
    <Heart id={id} />
  );
