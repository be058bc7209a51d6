/** Keys of a search field with suggestions. */

/** The arrows move through the field and its suggestions. Outside a form, Enter takes the first. */
export const chooseByKeys = (event: KeyboardEvent) => {
  const stops = [
    ...(event.currentTarget as Element).querySelectorAll<HTMLElement>(
      "[type=search], .suggested, button.row",
    ),
  ];
  const at = stops.indexOf(event.target as HTMLElement);
  const takes = event.key === "Enter" && at === 0 && !stops[0]?.closest("form");
  const step = takes ? 1 : { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const next = step && at >= 0 && stops[at + step];
  if (!next) return;
  event.preventDefault();
  if (takes) next.click();
  else next.focus();
};
