/** Steps for the first restaurant and the first courier. */

import { t } from "../../core/texts/desk-opening/index.ts";
import { ButtonLink } from "../../ui/forms/button.tsx";
import { pages } from "../pages.ts";
import { appLink, Copyable } from "./copyable.tsx";
import type { StepProps } from "./steps.ts";

export const JoiningStep = ({ step, publicUrl }: StepProps) => {
  const isCourier = step.step === "courier";
  return (
    <>
      <p>{t(isCourier ? "courier_how" : "restaurant_how")}</p>
      <Copyable text={appLink(publicUrl, isCourier ? "courier" : "kitchen")} />
      <div class="side wrap">
        <ButtonLink kind="main" href={pages.to("queue", { part: "approvals" })}>
          {t("applications")}
        </ButtonLink>
        {!isCourier && (
          <ButtonLink href={pages.to("list", { part: "restaurants" })}>
            {t("add_yourself")}
          </ButtonLink>
        )}
      </div>
    </>
  );
};
