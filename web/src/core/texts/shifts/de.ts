import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  until_when: "Bis wann arbeiten Sie?",
  other_time: "Andere Zeit",
  until_time: "Bis {time}",
  end: "Schichtende",
  end_hint: "Die Schicht endet dann von selbst. Angenommene Lieferungen werden noch zugestellt.",
  no_end: "Ohne festes Ende",
  next: "Nächste Schicht",
  next_hint: "Die Schicht beginnt, wenn sie in der Kurier-App eingeschaltet wird.",
  not_announced: "Nicht angekündigt",
  is_due: "Ihre Schicht beginnt. Schalten Sie sie unten ein.",
  day: "Tag",
  from: "Von",
  until: "Bis",
  next_day: "Am Tag danach",
  save: "Speichern",
  withdraw: "Schicht absagen",
  enter_time: "Geben Sie eine Uhrzeit ein.",
  bad_day: "Wählen Sie einen Tag in den nächsten zwei Wochen.",
  has_passed: "Diese Zeit ist vorbei. Wählen Sie eine spätere.",
  ends_soon: "Ihre Schicht endet um {time}.",
  extend_by: "{time} länger arbeiten",
  keep_end: "OK",
  has_ended: "Ihre Schicht ist zu Ende.",
  finish_work: "Bitte stellen Sie Angenommenes noch zu.",
  further: "Weitere Schicht",
  add: "Ankündigen",
  overlaps:
    "Das überschneidet sich mit einer anderen Schicht. Ändern Sie diese oder wählen Sie andere Zeiten.",
};
