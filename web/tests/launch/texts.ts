/** Texts of the apps, by which the story finds its buttons in any language. */

export { t as account } from "../../src/core/texts/account/index.ts";
export { a as applying } from "../../src/core/texts/applying/index.ts";
export { t as checkout } from "../../src/core/texts/checkout/index.ts";
export { t as company } from "../../src/core/texts/company/index.ts";
export { t as riding } from "../../src/core/texts/courier/index.ts";
export { t as finding } from "../../src/core/texts/customer/index.ts";
export { t as menu } from "../../src/core/texts/customer-menu/index.ts";
export { t as order } from "../../src/core/texts/customer-order/index.ts";
export { t as operating } from "../../src/core/texts/desk-city/index.ts";
export { j as deciding } from "../../src/core/texts/desk-join/index.ts";
export { t as paying } from "../../src/core/texts/desk-money/index.ts";
export { t as opening } from "../../src/core/texts/desk-opening/index.ts";
export { t as contacts } from "../../src/core/texts/desk-order/index.ts";
export { t as cooking } from "../../src/core/texts/kitchen/index.ts";
export { j as joining } from "../../src/core/texts/kitchen-join/index.ts";
export { m as managing } from "../../src/core/texts/kitchen-manage/index.ts";
export { t as papers } from "../../src/core/texts/papers/index.ts";
export { t as payouts } from "../../src/core/texts/payouts/index.ts";
export { t as periods } from "../../src/core/texts/periods/index.ts";
export { problem } from "../../src/core/texts/problems/index.ts";
export { t as recommended } from "../../src/core/texts/recommended/index.ts";
export { t as reports } from "../../src/core/texts/reports/index.ts";
export { r as profile } from "../../src/core/texts/restaurant/index.ts";
export { shared } from "../../src/core/texts/shared/index.ts";
export { t as visits } from "../../src/core/texts/visits/index.ts";
