/** Error message next to the button that caused it. Screen readers read it at once. */

import { Icon } from "../../ui/icon.tsx";

/** Scrolls to a new message, since a long dialog may show only its button. */
const reveal = (message: HTMLElement | null) => message?.scrollIntoView({ block: "nearest" });

export const Problem = ({ text }: { text: string | undefined }) => (
  <div role="alert">
    {text && (
      <p key={text} class="problem" ref={reveal}>
        <Icon name="alert" />
        {text}
      </p>
    )}
  </div>
);
