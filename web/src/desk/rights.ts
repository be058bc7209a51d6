/** Rights of the logged-in user. Buttons for actions without permission are hidden. */

import { me } from "../core/login/session.ts";

const ROLES = ["auditor", "support", "operator"];
export type Role = "auditor" | "support" | "operator";

/**
 * Whether the user has at least this role. Auditors can read, support staff can help with orders,
 * and operators can decide about people and the city.
 */
export const may = (least: Role): boolean =>
  ROLES.indexOf(me.value?.operator ?? "") >= ROLES.indexOf(least);

type Concerned = {
  account_id?: string | null;
  restaurant_id?: string | null;
  courier_id?: string | null;
};

/**
 * Whether something belongs to the user. The server does not allow decisions about one's own order,
 * restaurant or deliveries.
 */
export const isOwn = ({ account_id, restaurant_id, courier_id }: Concerned): boolean => {
  const own = me.value;
  if (!own) return false;
  return (
    own.account_id === account_id ||
    (courier_id != null && own.courier_id === courier_id) ||
    own.restaurants.some((place) => place.restaurant_id === restaurant_id && !place.unasked)
  );
};

/** Whether the user has the role for a decision, and is not concerned personally. */
export const mayJudge = (least: Role, concerned: Concerned): boolean =>
  may(least) && !isOwn(concerned);
