/**
 * Large button for the next step. After a tap, the button of the following step appears in the same
 * place. It ignores taps for a moment, so that a double tap does not skip a step.
 */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { Icon, type IconName } from "../../ui/icon.tsx";

const SETTLE_MS = 600;

type NextStep = {
  text: string;
  icon?: IconName;
  disabled?: boolean;
  onPress: () => unknown;
};

export const NextStep = ({ text, icon, disabled, onPress }: NextStep) => {
  const isSettled = useSignal(false);
  const isBusy = useSignal(false);
  useEffect(() => {
    isSettled.value = false;
    const timer = setTimeout(() => {
      isSettled.value = true;
    }, SETTLE_MS);
    return () => clearTimeout(timer);
  }, [text, isSettled]);
  const press = async () => {
    if (!isSettled.value || isBusy.value || disabled) return;
    isBusy.value = true;
    try {
      await onPress();
    } finally {
      isBusy.value = false;
    }
  };
  const isOff = !isSettled.value || isBusy.value;
  return (
    <button
      type="button"
      class="button main large wide"
      disabled={disabled}
      aria-disabled={isOff || undefined}
      onClick={press}
    >
      {isBusy.value ? <span class="busy" /> : icon && <Icon name={icon} />}
      {text}
    </button>
  );
};
