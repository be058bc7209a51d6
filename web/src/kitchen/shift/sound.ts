/**
 * Plays sounds. Browsers allow this only after a tap on the page. A sound is repeated by the audio
 * system itself, so it continues while the page is busy or prints.
 */

import { type ReadonlySignal, signal } from "@preact/signals";
import { pauseFor } from "../../core/api/nodes.ts";
import { ignoreSilentMode } from "../../core/device/audio-session.ts";
import { type Bell, samplesOf } from "./bells.ts";

const PATIENCE_MS = 1_000;

let context: AudioContext | undefined;
const buffers = new Map<Bell, AudioBuffer>();
let ringing: { bell: Bell; source: AudioBufferSourceNode | undefined } | undefined;

const isAudible = signal(false);
/** Whether the page can play sounds. If not, it needs a tap. */
export const canRing: ReadonlySignal<boolean> = isAudible;
const isMissing = signal(false);
/** Whether the device plays no sound although the page was tapped. */
export const hasNoSound: ReadonlySignal<boolean> = isMissing;

const look = () => {
  isAudible.value = context?.state === "running";
  if (isAudible.value) isMissing.value = false;
};

/**
 * Opens the audio system. `undefined` on a device without sound. The page then works without it.
 */
const opened = (): AudioContext | undefined => {
  try {
    if (!context) {
      ignoreSilentMode();
      context = new AudioContext({ latencyHint: "interactive" });
      // This also happens if the system stops the sound, for example during a call.
      context.onstatechange = look;
    }
    return context;
  } catch {
    return undefined;
  }
};

/** Allows the page to play sounds. Must be called during a tap. */
export const unlockSound = async (): Promise<void> => {
  const audio = opened();
  // Without a tap or a loudspeaker, the browser never completes this promise.
  if (audio && audio.state !== "running") {
    await Promise.race([audio.resume().catch(() => undefined), pauseFor(PATIENCE_MS)]);
  }
  look();
  const wasTouched = (navigator as Partial<Navigator>).userActivation?.hasBeenActive ?? true;
  isMissing.value = wasTouched && !isAudible.value;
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

/** Repeats this sound until the next call. `undefined` stops it. */
export const ring = (bell: Bell | undefined) => {
  if (ringing?.bell === bell) return;
  ringing?.source?.stop();
  ringing = bell && { bell, source: start(bell, true) };
};

/** Plays a sound once, in addition to the repeated one. */
export const ringOnce = (bell: Bell) => {
  start(bell, false);
};
