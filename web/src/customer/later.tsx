/**
 * All pages except the first one. They are in a second script, which is loaded after the first
 * page.
 */

export { LoginSheet } from "../start/login/sheet.tsx";
export { FilterSheet } from "./find/filter-sheet.tsx";
export { Found } from "./find/found.tsx";
export { Liked } from "./find/liked.tsx";
export { NobodyOpen } from "./find/nobody-open.tsx";
export { Where } from "./find/where.tsx";
export { WithoutMap } from "./find/without-map.tsx";
export { AddressesPage } from "./me/addresses.tsx";
export { CardsPage } from "./me/cards.tsx";
export { DataPage } from "./me/data.tsx";
export { LoginsPage } from "./me/logins.tsx";
export { MePage } from "./me/me.tsx";
export { MessagesPage } from "./me/messages.tsx";
export { OrdersPage } from "./me/orders.tsx";
export { MenuPage } from "./menu/menu.tsx";
export { HelpPage } from "./order/help.tsx";
export { OrderPage } from "./order/order.tsx";
export { RatePage } from "./order/rate.tsx";
export { PayPage } from "./pay/pay.tsx";
export { HomeShelf } from "./recommended/recommended.tsx";
export { ListShortage } from "./shortage.tsx";
