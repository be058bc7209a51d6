/**
 * Sounds of the apps, calculated as samples, because no sound files are loaded.
 *
 * Kitchens are loud below 1 kHz because of hoods and fans. So most of each sound is above this
 * frequency.
 */

type Note = { at: number; hertz: number };
type Sound = {
  /** Time in seconds after which the sound is repeated. */
  length: number;
  notes: Note[];
  /** Time in seconds in which a note becomes three times quieter. */
  fades: number;
};

/** Sounds for a new order, a lost connection, an order nearly due, a cancellation and an offer. */
export type Bell = "order" | "alarm" | "hurry" | "cancelled" | "offer";

const SOUNDS: Record<Bell, Sound> = {
  order: {
    length: 2.4,
    fades: 0.28,
    notes: [
      { at: 0, hertz: 1_318.5 },
      { at: 0.16, hertz: 1_046.5 },
      { at: 0.32, hertz: 1_318.5 },
      { at: 0.64, hertz: 1_568 },
    ],
  },
  alarm: {
    length: 1.6,
    fades: 0.6,
    notes: [0, 0.2, 0.4, 0.6].map((at, place) => ({ at, hertz: place % 2 ? 932.3 : 1_244.5 })),
  },
  cancelled: {
    length: 2.4,
    fades: 0.35,
    notes: [1_760, 1_396.9, 1_046.5].map((hertz, place) => ({ at: place * 0.3, hertz })),
  },
  offer: {
    length: 1.8,
    fades: 0.15,
    notes: [1_319, 1_760, 2_217].map((hertz, place) => ({ at: place * 0.16, hertz })),
  },
  hurry: {
    length: 1.2,
    fades: 0.3,
    notes: [
      { at: 0, hertz: 1_568 },
      { at: 0.2, hertz: 1_568 },
    ],
  },
};

/**
 * Overtones of a small bell. Each has its frequency and volume relative to the main tone, and how
 * much faster it fades.
 */
const PARTIALS = [
  [1, 1, 1],
  [2, 0.55, 1.6],
  [2.99, 0.4, 2.2],
  [4.2, 0.22, 3.5],
] as const;
const ATTACK_S = 0.003;
/**
 * Factor by which the sound is amplified before it is limited. It makes a bell louder without a
 * higher peak.
 */
const DRIVE = 1.6;

/**
 * Calculates the samples of a sound. It ends in silence, so that it can be repeated without a
 * click.
 */
export const samplesOf = (bell: Bell, rate: number): Float32Array<ArrayBuffer> => {
  const { length, notes, fades } = SOUNDS[bell];
  const samples = new Float32Array(Math.round(length * rate));
  for (const { at, hertz } of notes) {
    const from = Math.round(at * rate);
    for (let place = from; place < samples.length; place++) {
      const since = (place - from) / rate;
      const begins = Math.min(1, since / ATTACK_S);
      let sum = 0;
      for (const [times, loud, faster] of PARTIALS) {
        const level = loud * Math.exp((-since * faster) / fades);
        sum += level * Math.sin(2 * Math.PI * hertz * times * since);
      }
      samples[place] = (samples[place] ?? 0) + begins * sum;
    }
  }
  const end = Math.round(0.02 * rate);
  return samples.map((sample, place) => {
    const closes = Math.min(1, (samples.length - 1 - place) / end);
    return Math.tanh(sample * DRIVE) * 0.95 * closes;
  });
};
