/** Button with the dialog that it opens. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { Button } from "../forms/button.tsx";
import type { IconName } from "../icon.tsx";

type Opens = {
  text: string;
  icon?: IconName;
  kind?: "quiet" | "main";
  /** Whether only the icon is visible. */
  round?: boolean;
  children: (close: () => void) => ComponentChildren;
};

export const Opens = ({ text, round, children, ...look }: Opens) => {
  const isOpen = useSignal(false);
  const open = (value: boolean) => () => {
    isOpen.value = value;
  };
  return (
    <>
      <Button {...look} label={round ? text : undefined} onPress={open(true)}>
        {round ? undefined : text}
      </Button>
      {isOpen.value && children(open(false))}
    </>
  );
};
