/** Lets sounds play on an iPhone that is switched to silent. Must be called before they start. */
export const ignoreSilentMode = () => {
  const { audioSession } = navigator as { audioSession?: { type: string } };
  if (audioSession) audioSession.type = "playback";
};
