/** Staff of the restaurant with their rights. Only owners can change them. */

import { j } from "../../core/texts/kitchen-join/index.ts";
import { m } from "../../core/texts/kitchen-manage/index.ts";
import { StaffList } from "../../screens/restaurant/staff.tsx";
import { lacksApproval } from "../join/setup.tsx";
import { here, workplace } from "../shift/tablet.ts";

export const PeoplePage = () => {
  const isOwner = workplace()?.role === "owner";
  const canChange = isOwner && !lacksApproval();
  return (
    <div class="card stack">
      <StaffList id={here().id} canChange={canChange} />
      {!canChange && <p class="soft">{isOwner ? j("staff_later") : m("owners_decide")}</p>}
    </div>
  );
};
