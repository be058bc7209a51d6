import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  title: "Notifications",
  on: "Activées",
  off: "Désactivées",
  blocked: "Bloquées",
  on_about: "Cet appareil reçoit des notifications, même si l’application est fermée.",
  off_about: "Recevez des notifications sur cet appareil, même si l’application est fermée.",
  blocked_about:
    "Votre navigateur bloque les notifications. Autorisez-les par l’icône à côté de l’adresse ou, pour une application installée, dans les réglages de l’appareil.",
  unavailable_about: "Cette ville ne peut pas encore envoyer de notifications.",
  needs_https_about: "Les notifications demandent une adresse sécurisée qui commence par https://.",
  needs_install_about:
    "Sur iPhone ou iPad, touchez d’abord Partager, puis « Sur l’écran d’accueil ». Ouvrez-y l’application et connectez-vous.",
  unsupported_about:
    "Ce navigateur ne peut pas afficher de notifications. Essayez un autre navigateur ou une fenêtre non privée.",
  turn_on: "Activer les notifications",
  turn_off: "Désactiver",
  not_now: "Plus tard",
  failed:
    "Le navigateur n’a pas pu modifier les notifications. Vérifiez la connexion et réessayez.",
  test: "M’envoyer un test",
  test_sent:
    "Le test est en route. Si rien n’apparaît, vérifiez « Ne pas déranger » et les réglages de notification de l’appareil.",
  test_failed:
    "Le test n’a pas été envoyé. Désactivez puis réactivez les notifications, et réessayez.",
  why_customer: "Suivez votre commande, même après avoir fermé cette page.",
  why_kitchen: "Soyez averti des nouvelles commandes, même si cette application est fermée.",
  why_courier: "Recevez des offres avec le téléphone dans la poche.",
  why_desk: "Recevez les alertes, même si cette page est fermée.",
};
