import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  this_city: "Diese Stadt",
  needs: "Zu erledigen: {count}",
  asking: "Wird geladen …",
  silent: "Keine Antwort. Prüfen Sie ihre Knoten.",
  home_silent: "Anmeldung nicht prüfbar: Ihre Heimatstadt antwortet nicht.",
  no_role: "Sie haben hier keine Rolle. Fragen Sie die Leitung dieser Stadt.",
  log_in_there: "Öffnen Sie diese Stadt und bestätigen Sie dort Ihr Konto.",
  home: "Heimatstadt",
  ban_everywhere: "In allen Städten sperren",
  ban_everywhere_hint:
    "Sie müssen auch in der Heimatstadt der Person zur Leitung gehören. Eine Sperre dort gilt immer überall.",
  ban_at_home: "Diese Person hat sich hier registriert. Die Sperre gilt daher in allen Städten.",
  unban_everywhere:
    "Die Sperre kommt aus der Heimatstadt {city} und endet in allen Städten. Sie müssen auch dort zur Leitung gehören.",
  region: "Region",
  standby: "Reserve",
  standby_hint:
    "Hält eine Kopie für eine Übernahme. Er hat keine Stimme und erhält keine Anfragen.",
  round_trip: "Umlaufzeit",
  ban_here: "Die Person kann diese Stadt nicht mehr nutzen. Andere Städte bleiben ihr offen.",
  reset_factor: "Zweiten Faktor zurücksetzen",
  reset_factor_what:
    "Danach öffnet ein Passwort oder Code allein dieses Konto. Prüfen Sie zuerst, wer fragt, etwa durch einen Rückruf.",
  set_aside:
    "Niemand kann sich bei diesem Konto anmelden. Sein Kontakt hat einen Code erhalten, der ohne das Passwort benutzt wurde.",
  returned:
    "Dieses Konto wurde zurückgegeben. Bis zur ersten Anmeldung lässt sich sein Kontakt noch korrigieren.",
  correct_contact: "Kontakt korrigieren",
  return_account: "Konto zurückgeben",
  return_account_what:
    "Wer diesen Kontakt hat, erhält das Konto mit seinen Bestellungen und meldet sich mit Code an. Prüfen Sie zuerst, wer fragt, etwa anhand der Adresse und der letzten Bestellung.",
  return_contact: "Telefonnummer oder E-Mail der Person",
};
