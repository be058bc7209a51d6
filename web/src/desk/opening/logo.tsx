/** Field for the logo, which also becomes the icon of the installed apps. */

import { type Signal, useSignal } from "@preact/signals";
import { addressOf, call } from "../../core/api/nodes.ts";
import { explain } from "../../core/api/problems.ts";
import { t } from "../../core/texts/desk-opening/index.ts";
import { shared } from "../../core/texts/shared/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { PhotoInput } from "../../ui/forms/photo-input.tsx";
import { toast } from "../../ui/layout/toast.tsx";

/** Size of the icon that manifests state, in pixels. */
const SIDE = 640;

/** Centres a picture on a white square. */
const squared = async (file: Blob): Promise<Blob> => {
  const picture = await createImageBitmap(file);
  const canvas = new OffscreenCanvas(SIDE, SIDE);
  const context = canvas.getContext("2d");
  if (!context) return file;
  const scale = SIDE / Math.max(picture.width, picture.height);
  const [width, height] = [picture.width * scale, picture.height * scale];
  context.fillStyle = "#fff";
  context.fillRect(0, 0, SIDE, SIDE);
  context.drawImage(picture, (SIDE - width) / 2, (SIDE - height) / 2, width, height);
  return canvas.convertToBlob();
};

export const LogoField = ({ hash }: { hash: Signal<string> }) => {
  const isSending = useSignal(false);
  const choose = async (file?: Blob) => {
    isSending.value = true;
    try {
      hash.value = file ? (await call("POST /v1/images", { body: await squared(file) })).hash : "";
    } catch (error) {
      toast({ text: explain(error).text, kind: "bad" });
    }
    isSending.value = false;
  };
  // The mark keeps the form from being saved without the new logo.
  if (isSending.value)
    return (
      <button type="button" class="button" data-invalid="">
        {shared("sending")}
      </button>
    );
  if (!hash.value)
    return <PhotoInput label={t("choose_logo")} value={undefined} onChange={choose} />;
  return (
    <div class="side">
      <img class="opening-logo" src={addressOf(`/img/${hash.value}-320.jpg`)} alt={t("logo")} />
      <Button onPress={() => choose()}>{t("remove_logo")}</Button>
    </div>
  );
};
