/** Picture that requires a login. It is deleted from memory when the page is closed. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import "./photo.css";

type Photo = { name: string; label: string; read: () => Promise<Blob> };

export const Photo = ({ name, label, read }: Photo) => {
  const url = useSignal<string | undefined>(undefined);
  useEffect(() => {
    let made: string | undefined;
    let isGone = false;
    read()
      .then((picture) => {
        if (isGone) return;
        made = URL.createObjectURL(picture);
        url.value = made;
      })
      .catch(() => undefined);
    return () => {
      isGone = true;
      if (made) URL.revokeObjectURL(made);
    };
  }, [name]);
  if (!url.value) return null;
  return (
    <a href={url.value} target="_blank" rel="noreferrer">
      <img class="proof-photo" src={url.value} alt={label} />
    </a>
  );
};
