/** Link or lines of configuration, with a button that copies them. */

import { useRef } from "preact/hooks";
import { inCity } from "../../core/cities.ts";
import { t } from "../../core/texts/desk-opening/index.ts";
import { copyFrom } from "../../ui/copy.ts";
import { Button } from "../../ui/forms/button.tsx";
import { toast } from "../../ui/layout/toast.tsx";

/** Link to an app. The desk's own host name may serve no other app. */
export const appLink = (publicUrl: string, app: string) => inCity(`${publicUrl}/${app}/`);

export const Copyable = ({ text }: { text: string }) => {
  const shown = useRef<HTMLPreElement>(null);
  const copy = async () => {
    if (await copyFrom(shown.current)) toast({ text: t("copied"), kind: "good" });
    else toast({ text: t("copy_by_hand"), kind: "bad" });
  };
  return (
    <div class="side wrap">
      <pre ref={shown} class="grow" dir="ltr">
        {text}
      </pre>
      <Button onPress={copy}>{t("copy")}</Button>
    </div>
  );
};
