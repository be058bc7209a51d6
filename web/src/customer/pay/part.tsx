/** Section of the payment page. It shows errors about its content, and buttons to correct them. */

import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { IconName } from "../../ui/icon.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Fold } from "../../ui/layout/fold.tsx";

type Part = {
  title: string;
  /** Makes the section a row that shows the choice, and opens on a tap. */
  row?: { icon: IconName; value?: ComponentChildren; opens?: boolean };
  /** Content that is visible although the row is closed. */
  below?: ComponentChildren;
  /** Button at the end of the title that changes the content of this section. */
  tools?: ComponentChildren;
  /** Error about this section. */
  problem?: string;
  /** Buttons to correct the error. */
  answers?: ComponentChildren;
  children?: ComponentChildren;
};

export const Part = ({ title, row, below, tools, problem, answers, children }: Part) => {
  const part = useRef<HTMLElement>(null);
  useEffect(() => {
    if (!problem) return;
    part.current?.scrollIntoView({ block: "center", behavior: "smooth" });
  }, [problem]);
  const error = problem && (
    <div class="answer stack">
      <p class="problem" role="alert">
        <Icon name="alert" />
        {problem}
      </p>
      {answers && <div class="side wrap">{answers}</div>}
    </div>
  );
  const look = ["part", !row && "card", problem && "asks"].filter(Boolean).join(" ");
  return (
    <section ref={part} class={look} aria-label={title}>
      {row ? (
        <Fold {...row} title={title} opens={row.opens || Boolean(problem)}>
          {error}
          {children}
        </Fold>
      ) : (
        <>
          <div class="side">
            <h2 class="grow">{title}</h2>
            {tools}
          </div>
          {error}
          {children}
        </>
      )}
      {below}
    </section>
  );
};
