import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  servers: "Server",
  too_few:
    "Die Stadt steht still, wenn ein Server ausfällt. Mit drei Servern läuft sie weiter und verliert keine Bestellung.",
  one_more:
    "Fügen Sie einen dritten Server hinzu. Bis dahin hält der zweite nur eine Kopie, und ohne den ersten steht die Stadt still.",
  copying: "Neue Server zählen, sobald sie alle Daten haben und alle anderen Server erreichen.",
  even: "Eine gerade Zahl von Servern bringt nicht mehr Sicherheit. Entfernen Sie den ersetzten oder fügen Sie noch einen hinzu.",
  enough:
    "Die Stadt läuft, solange die Mehrheit ihrer Server läuft. Um einen zu ersetzen, fügen Sie zuerst den neuen hinzu.",
  add: "Server hinzufügen",
  add_what:
    "Sie erhalten eine Befehlszeile für den neuen Server. Er braucht dieselbe Version von fdnode. Bestellungen laufen weiter.",
  address: "Adresse dieses Servers",
  address_hint:
    "Die feste IP-Adresse, unter der neue Server den jetzigen erreichen. Nach dem ersten Beitritt ist sie nicht mehr änderbar.",
  folders:
    "Sicherungen oder alte Daten liegen in {list}. Verlegen Sie sie zuerst in einen Bucket, wenn nicht alle Server diesen Ort teilen.",
  show_line: "Zeile anzeigen",
  port: "Öffnen Sie in der Firewall jedes Servers den TCP-Port {port} für die anderen Server.",
  run: "Führen Sie dann vor {time} diese Zeile auf einem neuen Server aus:",
  secret:
    "Halten Sie sie geheim: Wer sie ausführt, erhält alle Schlüssel und Daten der Stadt. Sie wird nicht wieder angezeigt.",
  dns: "Lassen Sie im DNS node1.{domain}, node2.{domain} usw. auf den Server mit dieser Nummer zeigen und {domain} auf alle laufenden. Öffnen Sie deren Ports 80 und 443 für alle.",
  open: "Einladung {id}, gültig bis {time}",
  revoke: "Widerrufen",
  revoke_what:
    "Die Zeile gilt dann nicht mehr. Hat ein Server sie schon benutzt, entfernen Sie stattdessen diesen Knoten.",
  joining: "Tritt bei",
  for_nodes: "Adresse für Knoten",
  remove: "Knoten {id} entfernen",
  remove_what:
    "Der Knoten kann nicht zurückkehren. Nehmen Sie ihn aus dem DNS und löschen Sie seinen Ordner mit den Schlüsseln und Daten der Stadt.",
  remove_few:
    "Es bleiben weniger als drei Server, der nächste Ausfall hält also die Stadt an. Fügen Sie besser zuerst den neuen hinzu.",
  reload:
    "Laden Sie diese Seite und die Tablets der Küchen zweimal neu, wenn alle Server beigetreten sind. Offene Seiten kennen nur die bisherigen Server.",
};
