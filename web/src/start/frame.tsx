/**
 * Frame of every page, with the state of the connection, the data of the city, and the login
 * dialog.
 */

import type { ComponentProps } from "preact";
import { connection } from "../core/connection.ts";
import { loginAsked } from "../core/session.ts";
import { contentRevision } from "../core/store.ts";
import { Shell } from "../ui/shell.tsx";
import { LoginSheet } from "./login/sheet.tsx";

type Frame = Omit<ComponentProps<typeof Shell>, "connection"> & {
  /** Way to log in that this app offers first, if it is not a code. */
  login?: Pick<ComponentProps<typeof LoginSheet>, "first">;
};

export const Frame = ({ login, over, children, ...shell }: Frame) => (
  <Shell
    {...shell}
    connection={connection.value}
    over={
      <>
        {over}
        {loginAsked.value && <LoginSheet {...login} asked={loginAsked.value} />}
      </>
    }
  >
    {/* After a change of the account the key changes, so that all pages are created again. */}
    <div key={contentRevision.value} class="page">
      {children}
    </div>
  </Shell>
);
