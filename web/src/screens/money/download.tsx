/** Button that saves an answer of the API as a file. A link could not send the login. */

import type { ComponentProps } from "preact";
import { explain } from "../../core/api/problems.ts";
import { Button } from "../../ui/forms/button.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { saveFile } from "../save.tsx";

type Download = Omit<ComponentProps<typeof Button>, "onPress"> & {
  /** Name of the file. */
  name: string;
  /** Requests the file. With `format=csv` the answer is a text, unlike the type of its route. */
  read: () => Promise<unknown>;
  /** Shows an error in another way than as a toast. Returns whether it has done so. */
  onError?: (error: unknown) => boolean;
};

export const Download = ({ name, read, onError, ...look }: Download) => {
  const save = async () => {
    try {
      const content = await read();
      saveFile(name, content instanceof Blob ? content : String(content));
    } catch (error) {
      if (onError?.(error)) return;
      const { text, fields } = explain(error);
      toast({ text: [...new Set([text, ...Object.values(fields)])].join(" "), kind: "bad" });
    }
  };
  return <Button icon="download" {...look} onPress={save} />;
};
