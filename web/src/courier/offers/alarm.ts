/**
 * Plays a sound for a new offer, loud enough for a street. Browsers allow sounds only after the
 * user has touched the page. Until then the page shows a hint.
 */

import { type ReadonlySignal, signal } from "@preact/signals";
import { ignoreSilentMode } from "../../core/device/audio-session.ts";

/** Frequencies of the three notes in hertz. Traffic is less loud at these frequencies. */
const NOTES = [1_319, 1_760, 2_217];
const NOTE_S = 0.16;
const EVERY_S = 1.8;
/** Time in which the notes and the vibration are over. */
const ONCE_MS = 1_200;
const VIBRATION = [250, 100, 250, 100, 400];

let context: AudioContext | undefined;
const isLocked = signal(true);

/** Whether the browser blocks sounds, because the user has not touched the page yet. */
export const isSilent: ReadonlySignal<boolean> = isLocked;

const unlock = async () => {
  ignoreSilentMode();
  context ??= new AudioContext();
  await context.resume();
  isLocked.value = context.state !== "running";
  // The audio device is closed after the sound, because it uses power even if it plays nothing.
  if (ringing === 0) await context.suspend();
};

/** Enables sounds at the first touch of the page. Must be called once. */
export const prepareSound = () => {
  const touched = () => {
    unlock()
      .then(() => {
        if (isLocked.value) return;
        for (const kind of TOUCHES) document.removeEventListener(kind, touched);
      })
      .catch(() => undefined);
  };
  for (const kind of TOUCHES) document.addEventListener(kind, touched);
};
const TOUCHES = ["pointerup", "keyup"] as const;

/** Number of sounds that are playing. An offer can come during a single one. */
let ringing = 0;

/** Plays the sound until `signal` ends it, or until `seconds` are over. */
export const ring = (seconds: number, signal: AbortSignal) => {
  ringing++;
  const vibrate = () => navigator.vibrate?.(VIBRATION);
  vibrate();
  const timer = setInterval(vibrate, EVERY_S * 1_000);
  const loud = context?.createGain();
  if (context && loud) {
    loud.connect(context.destination);
    // All notes are scheduled at once, because timers are slow while the page is in the background.
    for (let at = 0; at < seconds; at += EVERY_S) chime(context, loud, context.currentTime + at);
    void context.resume();
  }
  const end = () => {
    ringing--;
    clearInterval(timer);
    loud?.disconnect();
    if (ringing > 0) return;
    navigator.vibrate?.(0);
    void context?.suspend();
  };
  signal.addEventListener("abort", end, { once: true });
};

/** Plays the sound once, unless it is already playing for an offer. */
export const ringOnce = () => {
  if (ringing === 0) ring(NOTE_S, AbortSignal.timeout(ONCE_MS));
};

/** Plays the sound of an offer as a test. Must be called by a tap. */
export const testSound = () => {
  unlock().catch(() => undefined);
  ringOnce();
};

const chime = (on: AudioContext, to: AudioNode, from: number) => {
  for (const [place, pitch] of NOTES.entries()) {
    const begin = from + place * NOTE_S;
    const note = on.createOscillator();
    const volume = on.createGain();
    note.type = "triangle";
    note.frequency.value = pitch;
    volume.gain.setValueAtTime(0, begin);
    volume.gain.linearRampToValueAtTime(0.9, begin + 0.01);
    volume.gain.exponentialRampToValueAtTime(0.001, begin + 2 * NOTE_S);
    note.connect(volume).connect(to);
    note.start(begin);
    note.stop(begin + 2 * NOTE_S);
  }
};
