/** Plays the sound of an offer, and says what to do if nothing is heard. */

import { t } from "../../core/texts/courier/index.ts";
import { toast } from "../../ui/layout/toast.tsx";
import { testSound } from "./alarm.ts";

export const trySound = () => {
  testSound();
  toast({ text: t("test_sound_hint") });
};
