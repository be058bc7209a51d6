/** List of the addresses that a customer has used before. */

import { useEffect } from "preact/hooks";
import { answer } from "../../core/api/nodes.ts";
import { contentOf } from "../../core/api/store.ts";
import { account } from "../../core/login/session.ts";
import type { SavedAddresses } from "../../core/schema.ts";
import { Icon } from "../../ui/icon.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { type Door, doorLines, doorOf, recentDoors } from "../wish.ts";

/** Addresses that the customer has saved, or that were used on this device. */
const useDoors = (): Door[] => {
  const saved = contentOf<SavedAddresses>("addresses");
  useEffect(() => {
    if (account.value) void saved.load(() => answer("GET /v1/me/addresses"));
  }, [account.value, saved]);
  const own = account.value ? (saved.value?.addresses ?? []).map(doorOf) : [];
  const others = recentDoors().filter(
    ({ street }) => street && !own.some((door) => door.street === street),
  );
  return [...own, ...others];
};

type Doors = {
  onChoose: (door: Door) => void;
  /** Whether a customer with only one address, which is saved, need not choose it. */
  takesOnly?: boolean;
};

export const Doors = ({ onChoose, takesOnly }: Doors) => {
  const doors = useDoors();
  const only = takesOnly && doors.length === 1 ? doors[0] : undefined;
  useEffect(() => {
    if (only?.address_id) onChoose(only);
  }, [only?.address_id]);
  if (doors.length === 0) return null;
  return (
    <Rows>
      {doors.map((door) => (
        <Row
          key={`${door.address_id}${door.street}`}
          picture={<Icon name={door.label ? "home" : "clock"} />}
          title={<bdi>{door.label ?? doorLines(door)}</bdi>}
          detail={door.label && <bdi>{doorLines(door)}</bdi>}
          onPress={() => onChoose(door)}
        />
      ))}
    </Rows>
  );
};
