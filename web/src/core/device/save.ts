/** Saves content as a file on the user's device. */

/** Time for which a file stays readable. Safari asks the user before it reads it. */
const KEEP_MS = 60_000;
/** Mark without which Excel does not read UTF-8. Reading an answer as text removes it. */
const BYTE_ORDER_MARK = "\ufeff";

export const saveFile = (name: string, content: Blob | string) => {
  const mark = typeof content === "string" && name.endsWith(".csv") ? BYTE_ORDER_MARK : "";
  const file = content instanceof Blob ? content : new Blob([mark, content]);
  const link = document.createElement("a");
  link.href = URL.createObjectURL(file);
  link.download = name;
  link.click();
  setTimeout(URL.revokeObjectURL, KEEP_MS, link.href);
};
