import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  title: "Choisissez votre identifiant",
  facts:
    "Vous allez gérer {name}, avec la devise {currency} et le fuseau horaire {zone}. Ces trois données ne pourront plus être modifiées.",
  sample:
    "Ceci est la ville d’exemple. Pour la vôtre, lancez fdnode serve avec un dossier vide et l’option --name.",
  contact_hint: "Indiquez un vrai contact. Il recevra les codes et les alertes.",
  password_hint: "Au moins 8 caractères.",
  begin: "Commencer la configuration",
  taken: "Un compte client a déjà ce contact. Utilisez-en un autre.",
  incomplete: "Ce lien est incomplet ou périmé. Copiez le lien entier depuis le terminal.",
  used: "Ce lien a déjà été utilisé",
  used_what:
    "Connectez-vous avec le mot de passe choisi. Si vous l’avez oublié, lancez fdnode recover sur le serveur.",
  open: "Ouvrir l’application",
};
