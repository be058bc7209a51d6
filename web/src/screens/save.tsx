/** Saves content as a file on the user's device. Every file of the apps goes through here. */

import { useSignal } from "@preact/signals";
import { render } from "preact";
import { isAppleApp } from "../core/device/kind.ts";
import { shared } from "../core/texts/shared-later/index.ts";
import { Button } from "../ui/forms/button.tsx";
import { Sheet } from "../ui/layout/sheet.tsx";

/** Time for which a file stays readable. Safari asks the user before it reads it. */
const KEEP_MS = 60_000;
/** Mark without which Excel does not read UTF-8. Reading an answer as text removes it. */
const BYTE_ORDER_MARK = "\ufeff";

const download = (file: File) => {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(file);
  link.download = file.name;
  link.click();
  setTimeout(URL.revokeObjectURL, KEEP_MS, link.href);
};

/**
 * Sharing needs a tap of its own, since the one that asked for the file has expired meanwhile. The
 * dialog stays until the file is handed over, because some files are given out only once.
 */
export const FileSheet = ({ file, onClose }: { file: File; onClose: () => void }) => {
  const hasFailed = useSignal(false);
  const share = () =>
    navigator.share({ files: [file] }).then(onClose, (error: Error) => {
      hasFailed.value = error.name !== "AbortError";
    });
  return (
    <Sheet title={shared("file_ready")} onClose={onClose}>
      <bdi>{file.name}</bdi>
      {hasFailed.value && (
        <p class="problem" role="alert">
          {shared("file_failed")}
        </p>
      )}
      <Button kind="main" icon="share" onPress={share}>
        {shared("save_file")}
      </Button>
    </Sheet>
  );
};

export const saveFile = (name: string, content: Blob | string) => {
  const mark = typeof content === "string" && name.endsWith(".csv") ? BYTE_ORDER_MARK : "";
  const file = new File(
    [mark, content],
    name,
    content instanceof Blob ? { type: content.type } : {},
  );
  // In an app on Apple's Home Screen, a download does nothing, or opens a page with no way back.
  if (!(isAppleApp() && navigator.canShare?.({ files: [file] }))) return download(file);
  const host = document.body.appendChild(document.createElement("div"));
  const close = () => {
    render(null, host);
    host.remove();
  };
  render(<FileSheet file={file} onClose={close} />, host);
};
