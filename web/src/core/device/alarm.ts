/**
 * Plays sounds. Browsers allow this only after a tap on the page. A sound is repeated by the audio
 * system itself, so it continues while the page is busy or prints.
 */

import { type ReadonlySignal, signal } from "@preact/signals";
import { atMost } from "../api/patience.ts";
import { type Bell, samplesOf } from "./bells.ts";

const PATIENCE_MS = 1_000;
/** Time between two attempts to get the sound back, as after a call. */
const RETRY_MS = 3_000;

let context: AudioContext | undefined;
const buffers = new Map<Bell, AudioBuffer>();
let ringing: { bell: Bell; source: AudioBufferSourceNode | undefined } | undefined;
/** Number of single sounds that are playing. */
let singles = 0;
/** Whether the audio system is to pause between sounds, and whether it does so now. */
let mayRest = false;
let isResting = false;

const isAudible = signal(false);
/** Whether the page can play sounds. If not, it needs a tap. */
export const canRing: ReadonlySignal<boolean> = isAudible;
const isMissing = signal(false);
/** Whether the device plays no sound although the page was tapped. */
export const hasNoSound: ReadonlySignal<boolean> = isMissing;

const taps = () => (navigator as Partial<Navigator>).userActivation;
const isNeeded = () => !mayRest || ringing !== undefined || singles > 0;

const look = () => {
  // A pause that the page has not asked for, or the state `interrupted`, comes from the system.
  isResting &&= context?.state === "suspended" || context?.state === "running";
  isAudible.value = isResting || context?.state === "running";
  if (isAudible.peek()) isMissing.value = false;
};

/** On an iPhone, only `playback` is heard in silent mode. But it stops the music of other apps. */
const chooseSession = () => {
  const { audioSession } = navigator as { audioSession?: { type: string } };
  if (audioSession) audioSession.type = isNeeded() ? "playback" : "ambient";
};

const rest = () => {
  if (isNeeded()) return;
  if (context?.state === "running") {
    isResting = true;
    context.suspend().catch(() => undefined);
  }
  chooseSession();
};

/**
 * Opens the audio system. `undefined` on a device without sound. The page then works without it.
 */
const opened = (): AudioContext | undefined => {
  try {
    if (!context) {
      context = new AudioContext({ latencyHint: "interactive" });
      // This also happens if the system stops the sound, for example during a call.
      context.onstatechange = look;
    }
    return context;
  } catch {
    return undefined;
  }
};

/** Allows the page to play sounds. Without a tap, the browser may refuse. */
export const unlockSound = async (): Promise<void> => {
  const isTap = taps()?.isActive ?? true;
  chooseSession();
  const audio = opened();
  const mustResume = isResting || audio?.state !== "running";
  isResting = false;
  // Without a tap or a loudspeaker, the browser never completes this promise.
  if (audio && mustResume) await atMost(PATIENCE_MS, audio.resume());
  look();
  if (isTap) isMissing.value = !isAudible.peek();
  rest();
};

/**
 * Takes every chance to get the sound, and to get it back, until `signal` ends that. With `rests`,
 * the audio system pauses between sounds, which saves power and leaves music playing.
 */
export const keepSound = ({ rests, signal }: { rests: boolean; signal?: AbortSignal }) => {
  mayRest = rests;
  const regain = () => isAudible.peek() || unlockSound();
  for (const kind of ["pointerup", "click", "keydown"]) {
    document.addEventListener(kind, regain, { signal });
  }
  // An interruption during a pause shows only at the next attempt to play.
  const onReturn = () => context && !document.hidden && unlockSound();
  document.addEventListener("visibilitychange", onReturn, { signal });
  const timer = setInterval(() => context && taps()?.hasBeenActive && regain(), RETRY_MS);
  signal?.addEventListener("abort", () => clearInterval(timer));
};

const start = (bell: Bell, loop: boolean): AudioBufferSourceNode | undefined => {
  const audio = opened();
  if (!audio) return undefined;
  let buffer = buffers.get(bell);
  if (!buffer) {
    const samples = samplesOf(bell, audio.sampleRate);
    buffer = audio.createBuffer(1, samples.length, audio.sampleRate);
    buffer.copyToChannel(samples, 0);
    buffers.set(bell, buffer);
  }
  const source = audio.createBufferSource();
  source.buffer = buffer;
  source.loop = loop;
  source.connect(audio.destination);
  source.start();
  return source;
};

/** Repeats this sound until the next call, or for at most `seconds`. `undefined` stops it. */
export const ring = (bell: Bell | undefined, seconds?: number) => {
  if (ringing?.bell === bell) return;
  ringing?.source?.stop();
  ringing = bell && { bell, source: undefined };
  if (!ringing) return rest();
  void unlockSound();
  ringing.source = start(ringing.bell, true);
  // Timers are slow while the page is in the background.
  if (context && seconds !== undefined) ringing.source?.stop(context.currentTime + seconds);
};

/** Plays a sound once, in addition to the repeated one. Returns whether the browser plays it. */
export const ringOnce = async (bell: Bell): Promise<boolean> => {
  singles++;
  const unlocked = unlockSound();
  const source = start(bell, false);
  await unlocked;
  const end = () => {
    // A sound that was blocked must not come later, when it means nothing.
    source?.disconnect();
    singles--;
    rest();
  };
  setTimeout(end, (source?.buffer?.duration ?? 0) * 1_000);
  return isAudible.peek();
};
