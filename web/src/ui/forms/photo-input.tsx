/**
 * Field for a photo from the camera or the device. The photo is reduced in size before it is sent.
 */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { shared } from "../../core/texts/shared-later/index.ts";
import { Icon } from "../icon.tsx";
import { smallerPhoto } from "./smaller-photo.ts";
import "./photo-input.css";

type Photo = {
  label?: string;
  value: Blob | undefined;
  onChange: (photo: Blob | undefined) => void;
  /** Whether the camera opens at once, for example for a proof of delivery. */
  camera?: boolean;
};

export const PhotoInput = ({ label, value, onChange, camera }: Photo) => {
  const problem = useSignal<string | undefined>();
  const shown = useSignal<string | undefined>();
  useEffect(() => {
    const address = value && URL.createObjectURL(value);
    shown.value = address;
    return () => address && URL.revokeObjectURL(address);
  }, [value, shown]);
  const take = async (input: HTMLInputElement) => {
    const [file] = input.files ?? [];
    if (!file) return;
    const photo = await smallerPhoto(file);
    problem.value = photo ? undefined : shared("photo_unreadable");
    if (photo) onChange(photo);
    // The field is cleared, so that the same file can be chosen again.
    input.value = "";
  };
  return (
    <div class="photo">
      {shown.value && <img src={shown.value} alt={label ?? shared("other_photo")} />}
      <label class={value ? "button" : "take"}>
        <input
          type="file"
          accept="image/*"
          capture={camera ? "environment" : undefined}
          onChange={({ currentTarget }) => take(currentTarget)}
        />
        <Icon name="camera" />
        {value ? shared("other_photo") : (label ?? shared("add_photo"))}
      </label>
      {value && (
        <button type="button" class="button quiet" onClick={() => onChange(undefined)}>
          {shared("remove_photo")}
        </button>
      )}
      {problem.value && (
        <p class="problem" role="alert">
          <Icon name="alert" />
          {problem.value}
        </p>
      )}
    </div>
  );
};
