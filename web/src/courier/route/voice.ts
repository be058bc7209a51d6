/** Speaks directions with the browser's speech synthesis, if the courier has switched it on. */

import { type ReadonlySignal, signal } from "@preact/signals";
import { small } from "../../core/device/device.ts";
import { language } from "../../core/language.ts";

const NAME = "voice";
const isOn = signal(false);

export const canSpeak = (): boolean => "speechSynthesis" in globalThis;

/** Whether the courier wants to hear the directions. */
export const isSpeaking: ReadonlySignal<boolean> = isOn;

/** Applies the choice that was made on this phone. Must be called once. */
export const startVoice = () => {
  isOn.value = canSpeak() && small.read<boolean>(NAME) === true;
};

export const chooseVoice = (on: boolean) => {
  small.write(NAME, on);
  if (!on) speechSynthesis.cancel();
  isOn.value = on;
};

/** Speaks a sentence after the current one. Sentences that still wait are out of date. */
export const speak = (text: string) => {
  if (!isOn.peek()) return;
  if (speechSynthesis.pending) speechSynthesis.cancel();
  const sentence = new SpeechSynthesisUtterance(text);
  sentence.lang = language.peek();
  speechSynthesis.speak(sentence);
};
