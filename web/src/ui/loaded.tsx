/** Content that is loaded, in all its states: loading, loaded, outdated, failed or empty. */

import type { ComponentChildren } from "preact";
import { ago, lacksRegion } from "../core/format.ts";
import { shared } from "../core/texts/shared/index.ts";
import { now } from "../core/time/clock.ts";
import { Empty } from "./empty.tsx";
import { Button } from "./forms/button.tsx";
import { Skeleton } from "./skeleton.tsx";
import "./loaded.css";

/** Maximum age of content that is shown without its age. */
const FRESH_MS = 60_000;

type Loaded<T> = {
  value: T | undefined;
  /** Time at which the content was received. */
  at?: number;
  /** Error message if newer content could not be loaded. */
  problem?: string;
  onRetry: () => unknown;
  /** Placeholder until the content is loaded. */
  waiting?: ComponentChildren;
  children: (value: T) => ComponentChildren;
};

export const Loaded = <T,>({ value, at, problem, onRetry, waiting, children }: Loaded<T>) => {
  const retry = <Button onPress={onRetry}>{shared("try_again")}</Button>;
  if (value === undefined || lacksRegion.value) {
    if (!problem) return <>{waiting ?? <Skeleton />}</>;
    return <Empty icon="alert" title={problem} action={retry} />;
  }
  const isOld = problem !== undefined && at !== undefined && now() - at > FRESH_MS;
  return (
    <>
      {isOld && (
        <p class="aged" role="status">
          <span class="grow">{shared("as_of", { ago: ago(at) })}</span>
          {retry}
        </p>
      )}
      {children(value)}
    </>
  );
};
