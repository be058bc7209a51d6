/** Large field for choosing or dropping a CSV file or spreadsheet. */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { Icon } from "../icon.tsx";
import "./choose-table.css";

const TYPES = ".csv,.tsv,.txt,.xlsx,.xls,.ods";

export const ChooseTable = (props: { text: string; onChoose: (file: File) => unknown }) => {
  const input = useRef<HTMLInputElement>(null);
  const isReading = useSignal(false);
  const choose = async (files: FileList | null | undefined) => {
    const [file] = files ?? [];
    if (!file) return;
    isReading.value = true;
    await props.onChoose(file);
    isReading.value = false;
    // The field is cleared, so that the same file can be chosen again after it was corrected.
    if (input.current) input.current.value = "";
  };
  return (
    <label
      class="choose-file"
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        void choose(event.dataTransfer?.files);
      }}
    >
      <input
        ref={input}
        type="file"
        accept={TYPES}
        onChange={({ currentTarget }) => choose(currentTarget.files)}
      />
      {isReading.value ? <span class="busy" /> : <Icon name="list" />}
      <bdi>{props.text}</bdi>
    </label>
  );
};
