/** Shows a page from the second script of the app. */

import { laterPages } from "../../screens/later.tsx";

export const Later = laterPages("desk-later", () => import("../later.ts"));
