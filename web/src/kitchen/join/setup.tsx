/** State of a restaurant's application, and the steps that are left. */

import { useEffect, useRef } from "preact/hooks";
import { answer, call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { readMe } from "../../core/login/session.ts";
import type { Restaurant, RestaurantSetup } from "../../core/schema.ts";
import { a } from "../../core/texts/applying/index.ts";
import { j } from "../../core/texts/kitchen-join/index.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { ConfirmContact, Rejection } from "../../screens/applicant.tsx";
import { city } from "../../screens/city.ts";
import { ProfileEditor } from "../../screens/restaurant/editor.tsx";
import { Badge } from "../../ui/badge.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { pages } from "../pages.ts";
import { followed } from "../shift/followed.ts";
import { house } from "../shift/house.ts";
import { here, isOnShift, manages } from "../shift/tablet.ts";
import { useLooking } from "./access.ts";
import { isUnfinished, stepsOf } from "./steps.ts";
import "./join.css";

const setup = followed<RestaurantSetup>(
  () => `setup/${here().id}`,
  () => answer("GET /v1/restaurant/{id}/setup", { path: here() }),
);

/** Returns whether the restaurant is known to lack its approval. A shift is then useless. */
export const lacksApproval = (): boolean => house.content().value?.approved === false;

export const ProfilePage = () => (
  <ProfileEditor id={here().id} onDone={() => Promise.all([house.refresh(), readMe()])} />
);

export const SetupPage = () => (
  <div class="card joining">
    <Setup always />
  </div>
);

/** Shows nothing when the restaurant can sell, unless `always` is set. */
export const Setup = ({ always }: { always?: boolean }) => {
  const place = house.content().value;
  const isWaiting = lacksApproval();
  const look = () => isWaiting && Promise.all([house.refresh(), manages() && setup.refresh()]);
  useLooking(look, isWaiting, here().id);
  const waiting = useRef<string | undefined>(undefined);
  useEffect(() => {
    if (place?.approved && waiting.current === here().id)
      toast({ text: j("approved"), kind: "good" });
    waiting.current = isWaiting ? here().id : undefined;
  });
  if (!(place && (always || isUnfinished(place)))) return null;
  if (!manages()) return isWaiting ? <p>{j("not_approved")}</p> : null;
  return <Steps place={place} />;
};

const reapply = async () => {
  await call("POST /v1/restaurant/{id}/reapply", { path: here() }).catch((error: unknown) =>
    toast({ text: explain(error).text, kind: "bad" }),
  );
  await setup.refresh();
};

const Steps = ({ place }: { place: Restaurant }) => {
  const steps = stepsOf(place);
  const isDone = steps.every(({ task }) => !task);
  const reason = place.approved ? undefined : setup.content().value?.rejection;
  return (
    <div class="stack setup">
      <div class="stack" role="status">
        {place.approved && <h2>{j(isDone ? "approved" : "unfinished")}</h2>}
        {reason != null && <Rejection reason={reason} />}
        {!place.approved && reason == null && (
          <>
            <h2>{j("waiting")}</h2>
            <p class="soft">{j(isDone ? "waiting_done" : "waiting_steps")}</p>
          </>
        )}
      </div>
      {!place.approved && <ConfirmContact />}
      <Rows>
        {steps.map(({ page, icon, task }) => (
          <Row
            key={page}
            href={pages.to(page)}
            picture={<Icon name={icon} />}
            title={m(`way_${page}`)}
            detail={
              task ? (
                j(task)
              ) : (
                <Badge kind="good" icon="check">
                  {j("done")}
                </Badge>
              )
            }
          />
        ))}
      </Rows>
      {reason != null && (
        <Button kind="main" large onPress={reapply}>
          {a("again")}
        </Button>
      )}
    </div>
  );
};

/** Leads from other pages back to the steps. */
export const SetupBar = () => {
  const place = house.content().value;
  const { name } = pages.now.value;
  if (!(place && manages() && isUnfinished(place)) || name === "setup" || name === "register")
    return null;
  // A city that is being tried out sells invented menus.
  if (name === "board" && place.sample && !city().value?.samples_blocked) return null;
  return (
    <a class="bar warm setup-bar" href={pages.to(isOnShift() ? "setup" : "board")}>
      <span>{j(place.approved ? "unfinished" : "not_approved")}</span>
      <span>{j("to_steps")}</span>
    </a>
  );
};
