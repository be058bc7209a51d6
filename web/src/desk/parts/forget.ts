/**
 * Deletes data about orders and people from the device, because the computers of operators can be
 * shared.
 */

import { large } from "../../core/device/device.ts";

/**
 * Deletes all stored content whose name contains an id, such as `order/ord_..`, and the names of
 * couriers. Called at each start of the app.
 */
export const forgetPeople = async (): Promise<void> => {
  const stored = await large.all<{ name: string }>("content", "").catch(() => []);
  const own = stored.filter(({ name }) => name.includes("/") || name === "couriers");
  await Promise.all(own.map(({ name }) => large.forget("content", name))).catch(() => undefined);
};
