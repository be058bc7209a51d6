/** Parts of the pages for people who apply as a courier or with a restaurant. */

import { explain } from "../core/api/problems.ts";
import { sendCode } from "../core/login/send-code.ts";
import { askForCode, me } from "../core/login/session.ts";
import { a } from "../core/texts/applying/index.ts";
import { Button } from "../ui/forms/button.tsx";
import { toast } from "../ui/layout/toast.tsx";
import { useChannels, whyNoCode } from "./login/channels.ts";
import "./applicant.css";

/** The user's contact if it is not confirmed, and the city can send a code to it. */
export const useUnconfirmed = (): string | undefined => {
  const channels = useChannels();
  const { contact, verified } = me.value ?? {};
  return contact && verified === false && !whyNoCode(channels, contact) ? contact : undefined;
};

export const ConfirmContact = () => {
  const contact = useUnconfirmed();
  if (!contact) return null;
  const confirm = () =>
    sendCode(contact, "login").then(askForCode, (error) =>
      toast({ text: explain(error).text, kind: "bad" }),
    );
  return (
    <div class="stack applicant-note">
      <p>{a("unconfirmed", { contact })}</p>
      <Button onPress={confirm}>{a("confirm")}</Button>
    </div>
  );
};

export const Rejection = ({ reason }: { reason: string }) => (
  <>
    <h2>{a("rejected")}</h2>
    <blockquote class="applicant-note" dir="auto">
      {reason}
    </blockquote>
    <p class="soft">{a("mend")}</p>
  </>
);
