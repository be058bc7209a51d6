/** Tells senders that the page is being hidden or closed, so that they wait for no answer. */

let leftAt = 0;

export const noteLeaving = (): void => {
  leftAt = Date.now();
};
export const isLeaving = (): boolean => Date.now() - leftAt < 1_000;
