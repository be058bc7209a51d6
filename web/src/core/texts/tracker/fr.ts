import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  title: "Traceur",
  about:
    "Cette application ne partage votre position que si elle est à l’écran. Un traceur gratuit continue quand le téléphone est dans votre poche ou pendant le guidage.",
  off_shift: "Les positions reçues en dehors de votre service sont aussitôt supprimées.",
  install: "1. Installez un traceur",
  which: "Traceur",
  traccar_about: "Se démarre et s’arrête depuis la page du service.",
  owntracks_about: "Se démarre et s’arrête dans sa propre application.",
  connect: "2. Connectez-le",
  key_about: "Le traceur a besoin d’une clé. Elle sert seulement à envoyer votre position.",
  replaces:
    "Pour connecter une autre application ou un autre téléphone, créez une nouvelle clé. L’ancienne cessera de fonctionner.",
  make: "Créer une clé",
  make_new: "Créer une nouvelle clé",
  set_up: "Configurer {app}",
  key_once: "Le lien contient votre clé et n’est affiché que maintenant. Ne le transmettez pas.",
  owntracks_links:
    "Autorisez d’abord la configuration externe dans les réglages d’OwnTracks. Désactivez-la ensuite.",
  by_hand: "Saisir les réglages à la main",
  server: "URL du serveur",
  identifier: "Identifiant de l’appareil",
  user: "Nom d’utilisateur",
  password: "Mot de passe",
  traccar_settings:
    "Choisissez la précision maximale, la distance 0 et un intervalle de 5 secondes. Désactivez la détection d’arrêt.",
  owntracks_settings: "Choisissez le mode de connexion HTTP et un intervalle de 10 secondes.",
  copy: "Copier",
  copied: "Copié",
  selected: "Le texte est sélectionné. Copiez-le vous-même.",
  run: "3. Activez-le pendant le service",
  allow:
    "Autorisez le traceur à toujours utiliser votre position, et désactivez pour lui l’économie de batterie.",
  owntracks_modes: "Dans OwnTracks, choisissez le mode « Move » pour le service, puis « Quiet ».",
  start: "Démarrer Traccar",
  stop: "Arrêter Traccar",
  start_about: "Il partage votre position quand l’écran est éteint.",
  stop_about: "Cela ménage la batterie jusqu’au prochain service.",
  invite: "Partager votre position avec l’écran éteint",
  yours: "Votre traceur",
  active: "Clé valide",
  heard: "Dernier signal : {day}, {time}",
  not_heard: "Aucun signal pour l’instant. Démarrez-le et attendez quelques secondes.",
  end: "Supprimer la clé",
};
