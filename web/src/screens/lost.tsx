/** Page for an unknown address, with a link to the first page. */

import { shared } from "../core/texts/shared/index.ts";
import { Empty } from "../ui/empty.tsx";
import { ButtonLink } from "../ui/forms/button.tsx";

export const Lost = ({ start }: { start: string }) => (
  <Empty
    icon="map"
    title={shared("page_unknown")}
    action={<ButtonLink href={start}>{shared("to_start")}</ButtonLink>}
  />
);
