/**
 * Frame of every page: title, menu, and the state of the connection. The menu is at the bottom on a
 * phone, and at the side in the app for operators.
 */

import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { shared } from "../../core/texts/shared/index.ts";
import { Count } from "../badge.tsx";
import { Icon, type IconName } from "../icon.tsx";
import { ConnectionBar } from "./connection-bar.tsx";
import { watchTop } from "./room.ts";
import { Toasts } from "./toast.tsx";
import "../tokens.css";
import "../base.css";
import "./focus.ts";
import "./shell.css";

export type Way = {
  text: string;
  href: string;
  icon: IconName;
  open?: boolean;
  count?: number;
  /** Heading above the first of several entries, in a menu at the side. */
  group?: string;
};

type Shell = {
  /** Title of the page and of the window. Screen readers read it after a change of the page. */
  title: string;
  /** Name of the app or city, which follows in the title of the window. */
  app: string;
  ways?: Way[];
  /**
   * Position of the menu. `foot` is at the bottom. `side` is a column on wide screens. `none` is
   * for pages with a single task. `step` is like `side`, but hides the menu on a phone, as for
   * paying.
   */
  menu?: "foot" | "side" | "step" | "none";
  /** Content that replaces the title, such as an address or a switch. */
  head?: ComponentChildren;
  /** Buttons at the end of the header. */
  tools?: ComponentChildren;
  /** Link to the page above this one. */
  back?: { href: string };
  connection: "on" | "searching" | "off";
  connectionDetail?: string;
  /** Whether the page uses the full width, for example for a map. */
  full?: boolean;
  /** Dialogs above the page, such as the login. */
  over?: ComponentChildren;
  children: ComponentChildren;
};

export const Shell = (props: Shell) => {
  const { title, app, ways = [], menu = "foot", head, tools, back, full } = props;
  const heading = useRef<HTMLHeadingElement>(null);
  const isFirst = useRef(true);
  useEffect(() => {
    document.title = title === app ? app : `${title} · ${app}`;
    // After a change of the page, the title gets the focus, so that screen readers begin there.
    if (!isFirst.current) heading.current?.focus({ preventScroll: true });
    isFirst.current = false;
  }, [title, app]);
  return (
    <div class={`shell menu-${menu === "step" ? "side menu-step" : menu}${full ? " full" : ""}`}>
      <a class="skip" href="#content">
        {shared("to_content")}
      </a>
      <div ref={watchTop} class="top">
        <ConnectionBar state={props.connection} detail={props.connectionDetail} />
        <header class="side">
          {back && (
            <a class="back" href={back.href} aria-label={shared("back")}>
              <Icon name="back" />
            </a>
          )}
          <h1 ref={heading} tabIndex={-1} class={head ? "heard" : "grow"}>
            {title}
          </h1>
          {head && <div class="grow">{head}</div>}
          {tools}
        </header>
      </div>
      {menu !== "none" && ways.length > 0 && (
        <nav aria-label={shared("main_menu")}>
          {(menu === "side" || menu === "step") && <b class="name">{app}</b>}
          {ways.map(({ text, href, icon, open, count, group }, at) => [
            group !== ways[at - 1]?.group && (
              <small key={group} class="soft">
                {group}
              </small>
            ),
            <a key={href} href={href} aria-current={open ? "page" : undefined}>
              <span class="sign">
                <Icon name={icon} />
                {count ? <Count value={count} /> : null}
              </span>
              {text}
            </a>,
          ])}
        </nav>
      )}
      <main id="content">{props.children}</main>
      <Toasts />
      {props.over}
    </div>
  );
};
