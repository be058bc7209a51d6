/**
 * Loads content and shows it on a page: `<Shown name="orders" read={..}>{(orders) => ..}</Shown>`.
 */

import type { ComponentChildren } from "preact";
import { explain } from "../core/api/problems.ts";
import { type Read, useContent } from "../core/api/store.ts";
import { Loaded } from "../ui/loaded.tsx";

type Shown<T> = {
  /** Name of the stored content on the device. It contains ids, for example `menu/res_1`. */
  name: string;
  read: Read<T>;
  /** Placeholder until the content is loaded. */
  waiting?: ComponentChildren;
  children: (value: T) => ComponentChildren;
};

export const Shown = <T,>({ name, read, waiting, children }: Shown<T>) => {
  const content = useContent<T>(name, read);
  const { value, at, error } = content;
  return (
    <Loaded
      value={value}
      at={at}
      problem={error === undefined ? undefined : explain(error).text}
      onRetry={() => content.load(read)}
      waiting={waiting}
    >
      {children}
    </Loaded>
  );
};
