/** Pages that are not needed first. They are in a second script, which is loaded when needed. */

export { AccountSettings } from "../screens/account.tsx";
export { CityPage } from "./city/page.tsx";
export { ShiftLines } from "./hours/couriers.tsx";
export { PlanTabs } from "./hours/page.tsx";
export { OrderPapers } from "./money/cards.tsx";
export { OwedButton } from "./money/cash.tsx";
export { MoneyPage } from "./money/page.tsx";
export { Differences } from "./money/remedies.tsx";
export { RunPage } from "./money/run.tsx";
export { CitiesPage } from "./now/cities.tsx";
export { TimeNotice } from "./now/city-time.tsx";
export { DisruptionCard, SteerDeed } from "./now/steering.tsx";
export { FactorNeeded } from "./opening/logins.tsx";
export { OrderCorrections, OrderTalk } from "./order/corrections.tsx";
export { EnterButtons, OrderKindCard } from "./order/entering.tsx";
export { RefundDeed } from "./order/refund.tsx";
export { PeoplePage } from "./people/page.tsx";
export { Person } from "./people/person.tsx";
export { NewRestaurantSheet, RestaurantCards } from "./people/restaurant.tsx";
export { Work } from "./people/work.tsx";
export { Why } from "./plans/why.tsx";
export { Fraud } from "./queues/fraud.tsx";
export { Messages } from "./queues/messages.tsx";
export { Rescue } from "./rescue/sheet.tsx";
export { FirstOperator } from "./setup/first-operator.tsx";
export { RestoredNotice } from "./setup/restored.tsx";
