/**
 * Creates a unique temporary key for a new part of the menu, until the server has assigned an id.
 */

import { drawKey } from "../../core/api/requests.ts";

export const newKey = (): string => `new-${drawKey().slice(0, 16)}`;
