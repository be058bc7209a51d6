import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  title: "Vérifier cet appareil",
  about: "Testez chaque point. Il faut quelques minutes.",
  try: "Tester",
  yes: "Oui",
  no: "Non",
  untried: "Non testé",
  open: "En attente",
  works: "Fonctionne",
  partly: "En partie",
  fails: "Ne fonctionne pas",
  late: "L’appareil n’a pas répondu à temps. S’il pose une question, répondez puis réessayez.",
  needs_https: "Il faut une adresse commençant par https://. Demandez-la à l’opérateur.",
  report: "Résultat pour l’opérateur",
  copy: "Copier le résultat",
  copied: "Copié",
  not_copied: "Sélectionnez le texte et copiez-le.",
  sound: "Son",
  sound_question: "Avez-vous entendu l’alarme, assez fort pour le travail ?",
  sound_apple:
    "Terminez tout appel, coupez le mode silence et les écouteurs, et montez le volume pendant l’alarme.",
  sound_android: "Montez le volume des médias, et coupez « Ne pas déranger » et les écouteurs.",
  sound_desktop: "Vérifiez le haut-parleur, son volume, et que cet onglet n’est pas muet.",
  push: "Notifications",
  push_question: "La ville a envoyé un message de test. Est-il apparu ?",
  push_seen: "Un vrai message de la ville est arrivé.",
  local_question: "Cet appareil a créé lui-même un message de test. Est-il apparu ?",
  local_seen:
    "L’appareil affiche ses propres messages, mais la ville ne peut pas encore en envoyer. Prévenez l’opérateur.",
  push_apple:
    "Autorisez-les pour cette app dans Réglages › Notifications. Coupez tout mode de concentration.",
  push_android:
    "Autorisez-les dans les paramètres du site et dans Paramètres › Applications. Coupez « Ne pas déranger » et l’économie de batterie.",
  push_desktop:
    "Autorisez-les via l’icône près de l’adresse, et pour ce navigateur dans les réglages de l’ordinateur.",
  location: "Position",
  location_found: "Précise à {metres} m, après {seconds} s.",
  location_found_miles: "Précise à {metres} ft, après {seconds} s.",
  location_tracker: "Écran éteint, seul un traceur envoie la position.",
  location_outside: "Réessayez ensuite dehors.",
  location_apple:
    "Dans Réglages › Confidentialité et sécurité › Service de localisation, autorisez les sites Safari, avec la position exacte.",
  location_android:
    "Activez la position. Autorisez-la dans les paramètres du site, et la position exacte du navigateur dans Paramètres › Applications.",
  location_desktop:
    "Autorisez la position via l’icône près de l’adresse, ou utilisez un téléphone.",
  screen: "Écran allumé",
  screen_question:
    "Ne touchez pas l’appareil pendant plus longtemps que son délai de veille. L’écran est-il resté allumé ?",
  screen_held: "L’économie de batterie peut encore l’éteindre. Gardez l’appareil chargé.",
  screen_apple:
    "Coupez le mode économie d’énergie et passez à iOS 18.4 ou plus. Ou mettez Réglages › Luminosité et affichage › Verrouillage automatique sur Jamais.",
  screen_android:
    "Coupez l’économie de batterie, ou choisissez la veille la plus tardive dans Paramètres › Affichage.",
  screen_desktop: "Désactivez la veille dans les réglages d’alimentation.",
  storage: "Stockage",
  storage_kept:
    "Un texte et un fichier ont été enregistrés puis relus. Le navigateur a accepté de les garder.",
  storage_loose:
    "L’enregistrement fonctionne, mais le navigateur peut effacer les données, et donc votre connexion.",
  storage_install: "Choisissez « Installer l’application » dans le menu du navigateur.",
  storage_room: "Gardez de l’espace libre sur l’appareil.",
  storage_broken:
    "Utilisez une fenêtre non privée, laissez ce site stocker des données et libérez de l’espace. Rouvrez ensuite l’app.",
  print: "Impression",
  print_question: "Le ticket de test est-il sorti, entier et sur une page ?",
  print_dialog: "Si une fenêtre s’est ouverte, quelqu’un doit y confirmer chaque ticket.",
  print_unreported:
    "Le navigateur n’a pas signalé l’impression. Les vrais tickets attendraient donc avec un avertissement. Mettez-le à jour ou utilisez-en un autre.",
  print_apple:
    "L’imprimante doit avoir AirPrint et le même Wi-Fi que cet appareil. Choisissez-la dans la fenêtre d’impression.",
  print_android:
    "Installez le service d’impression du fabricant, et choisissez l’imprimante dans la fenêtre d’impression.",
  print_desktop:
    "Faites de l’imprimante à tickets celle par défaut, en papier de 80 mm, sans en-têtes ni pieds de page.",
  test_ticket: "Ticket de test. Ce n’est pas une commande.",
};
