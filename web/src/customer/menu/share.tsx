/** Button that shares the link of a restaurant, or copies it if the device cannot share. */

import type { Restaurant } from "../../core/schema.ts";
import { t } from "../../core/texts/storefront/index.ts";
import { city } from "../../screens/city.ts";
import { Button } from "../../ui/forms/button.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { only, pages } from "../pages.ts";

const share = async ({ restaurant_id: id, name: title }: Restaurant) => {
  // Several cities may use the same address.
  const slug = city().value?.slug;
  const url =
    location.origin +
    pages.to("menu", { id }, { ...(slug && { city: slug }), ...(only && { only: "1" }) });
  try {
    if (navigator.share) return await navigator.share({ title, url });
    await navigator.clipboard.writeText(url);
    toast({ text: t("link_copied") });
  } catch (error) {
    const isCancelled = error instanceof DOMException && error.name === "AbortError";
    if (!isCancelled) toast({ text: t("link_not_copied") });
  }
};

export const ShareButton = ({ of }: { of: Restaurant }) => (
  <Button icon="share" label={t("share")} onPress={() => void share(of)} />
);
