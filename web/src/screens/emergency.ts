/** Knows the phone number for emergencies in the city's country. */

import { customs } from "../core/format.ts";

export const emergencyNumber = (): string => customs.value.emergency ?? "112";
