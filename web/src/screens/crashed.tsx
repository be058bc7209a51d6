/** Notices that take the place of a page which has failed, so that no page stays blank. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useErrorBoundary } from "preact/hooks";
import { pageChanges } from "../core/router.ts";
import { shared } from "../core/texts/shared/index.ts";
import { Empty } from "../ui/empty.tsx";
import { Button } from "../ui/forms/button.tsx";
import { Skeleton } from "../ui/skeleton.tsx";

/** Time after which a script that is still loading counts as missing. */
const SCRIPT_MS = 15_000;

/** Only a reload helps: browsers remember a failed import, and the node may have a new version. */
export const Crashed = ({ hint = shared("crashed_hint") }: { hint?: string }) => (
  <div class="crashed" role="alert">
    <Empty
      icon="alert"
      title={shared("crashed")}
      action={<Button onPress={() => location.reload()}>{shared("reload")}</Button>}
    >
      {hint}
    </Empty>
  </div>
);

type Guarded = {
  /** Adds navigation to the notice, if the children have the page's frame in them. */
  around?: (notice: ComponentChildren) => ComponentChildren;
  children: ComponentChildren;
};

/** Shows a notice if its children throw an error, and tries them again on the next page. */
export const Guarded = ({ around, children }: Guarded) => {
  const failedAt = useSignal(-1);
  useErrorBoundary((error) => {
    reportError(error);
    failedAt.value = pageChanges.peek();
  });
  if (failedAt.value < 0 || failedAt.value !== pageChanges.value) return <>{children}</>;
  // The frame may be what has failed.
  return around ? <Guarded key="notice">{around(<Crashed />)}</Guarded> : <Crashed />;
};

/** Placeholder for a page whose script is loading, and a notice if it fails or takes too long. */
export const AwaitedScript = ({ hasFailed, rows }: { hasFailed: boolean; rows?: number }) => {
  const isLate = useSignal(false);
  useEffect(() => {
    const timer = setTimeout(() => {
      isLate.value = true;
    }, SCRIPT_MS);
    return () => clearTimeout(timer);
  }, []);
  if (hasFailed || isLate.value) return <Crashed hint={shared("page_missing")} />;
  return <Skeleton rows={rows} />;
};
