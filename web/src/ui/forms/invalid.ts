/** Keeps a form from being saved while one of its fields is invalid. */

/**
 * Moves the focus to the first invalid field of the form, dialog or page around a button. `false` if
 * there is none.
 */
export const showInvalidField = (button: Element): boolean => {
  const around = button.closest("form, dialog") ?? document;
  // A date that is half typed has an empty value, which would be saved as no date.
  const field = around.querySelector<HTMLInputElement>(
    "[data-invalid]:enabled, [type=date]:invalid",
  );
  if (!field) return false;
  field.closest("details")?.setAttribute("open", "");
  field.focus();
  field.scrollIntoView({ block: "center" });
  if (field.type === "date") field.reportValidity();
  return true;
};
