/**
 * Frame of every page, with the state of the connection, the data of the city, and the login
 * dialog.
 */

import type { ComponentProps, ComponentType } from "preact";
import { useEffect } from "preact/hooks";
import { connection } from "../core/api/connection.ts";
import { contentRevision } from "../core/api/store.ts";
import { needsSupport } from "../core/api/support.ts";
import { type Asking, type FactorAsking, factorAsked, loginAsked } from "../core/login/session.ts";
import { SheetEnd } from "../ui/layout/sheet-end.ts";
import { Shell } from "../ui/layout/shell.tsx";
import { city } from "./city.ts";
import { SupportAfterError } from "./company.tsx";
import { Guarded } from "./crashed.tsx";

type Frame = Omit<ComponentProps<typeof Shell>, "connection"> & {
  /** Login dialog. Each app names it, so that it can be in a later script. */
  login: ComponentType<{ asked: Asking | FactorAsking }>;
};

/** Puts the brand in place of the city's name, or after any other name. */
const branded = (app: string): string => {
  const { name, company } = city().value ?? {};
  if (!company?.brand || app === company.brand) return app;
  return app === name ? company.brand : `${app} · ${company.brand}`;
};

export const Frame = ({ login: Login, over, children, ...shell }: Frame) => {
  useEffect(() => {
    needsSupport.value = false;
  }, [shell.title]);
  return (
    <SheetEnd.Provider value={<SupportAfterError />}>
      <Shell
        {...shell}
        app={branded(shell.app)}
        connection={connection.value}
        over={
          <>
            {over}
            {loginAsked.value && <Login asked={loginAsked.value} />}
            {factorAsked.value && <Login asked={factorAsked.value} />}
          </>
        }
      >
        {/* After a change of the account the key changes, so that all pages are created again. */}
        <div key={contentRevision.value} class="page">
          <Guarded>{children}</Guarded>
        </div>
        <SupportAfterError />
      </Shell>
    </SheetEnd.Provider>
  );
};
