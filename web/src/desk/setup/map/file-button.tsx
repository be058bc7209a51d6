/** Button that lets the operator choose a file. */

import "./map.css";

type FileButton = { label: string; accept: string; onFile: (file: File) => unknown };

export const FileButton = ({ label, accept, onFile }: FileButton) => (
  <label class="button plain map-file">
    <input
      type="file"
      class="heard"
      accept={accept}
      onChange={({ currentTarget }) => {
        const file = currentTarget.files?.[0];
        // Otherwise the same file could not be chosen again.
        currentTarget.value = "";
        if (file) onFile(file);
      }}
    />
    <bdi>{label}</bdi>
  </label>
);
