/**
 * Copies the text of an element. Pages without HTTPS have no clipboard, so there the text is
 * selected too, for the user to copy. Returns whether it was copied.
 */
export const copyFrom = async (element: Element | null): Promise<boolean> => {
  if (!element) return false;
  try {
    await navigator.clipboard.writeText(element.textContent ?? "");
    return true;
  } catch {
    getSelection()?.selectAllChildren(element);
    return document.execCommand("copy");
  }
};
