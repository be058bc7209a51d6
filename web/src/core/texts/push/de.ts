import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  title: "Mitteilungen",
  on: "An",
  off: "Aus",
  blocked: "Blockiert",
  on_about: "Dieses Gerät erhält Mitteilungen, auch wenn die App geschlossen ist.",
  off_about: "Erhalten Sie Mitteilungen auf diesem Gerät, auch wenn die App geschlossen ist.",
  blocked_about:
    "Ihr Browser blockiert Mitteilungen. Erlauben Sie sie über das Symbol neben der Adresse, bei einer installierten App in den Einstellungen des Geräts.",
  unavailable_about: "Diese Stadt kann noch keine Mitteilungen senden.",
  needs_https_about: "Mitteilungen brauchen eine sichere Adresse, die mit https:// beginnt.",
  needs_install_about:
    "Tippen Sie auf iPhone oder iPad zuerst auf „Teilen“ und dann auf „Zum Home-Bildschirm“. Öffnen Sie die App dort und melden Sie sich an.",
  unsupported_about:
    "Dieser Browser kann keine Mitteilungen zeigen. Versuchen Sie einen anderen Browser oder ein Fenster, das nicht privat ist.",
  turn_on: "Mitteilungen einschalten",
  turn_off: "Ausschalten",
  not_now: "Nicht jetzt",
  failed:
    "Der Browser konnte die Mitteilungen nicht ändern. Prüfen Sie die Verbindung und versuchen Sie es erneut.",
  test: "Test an mich senden",
  test_sent:
    "Der Test ist unterwegs. Wenn nichts erscheint, prüfen Sie „Nicht stören“ und die Einstellungen für Mitteilungen auf diesem Gerät.",
  test_failed:
    "Der Test wurde nicht gesendet. Schalten Sie die Mitteilungen aus und wieder ein und versuchen Sie es erneut.",
  why_customer: "Bleiben Sie über Ihre Bestellung informiert, auch wenn Sie diese Seite schließen.",
  why_kitchen: "Erfahren Sie von neuen Bestellungen, auch wenn diese App geschlossen ist.",
  why_courier: "Erhalten Sie Angebote, während das Handy in der Tasche ist.",
  why_desk: "Erhalten Sie Warnungen, auch wenn diese Seite geschlossen ist.",
};
