/** Lets a page add content to its dialogs, without loading their code. */

import { type ComponentChildren, createContext } from "preact";

/** Content at the end of every dialog. The page behind a dialog cannot be used. */
export const SheetEnd = createContext<ComponentChildren>(null);
