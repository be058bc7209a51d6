import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  lines: "Rue, numéro et étage",
  lines_number_first: "Numéro, rue et étage",
  door: "Porte",
  pin_hint:
    "Le livreur se rend à ce point. Choisissez une suggestion ou touchez la carte pour le déplacer.",
  pin_missing: "Choisissez une adresse proposée ou touchez l’entrée sur la carte.",
  required: "Ce champ est obligatoire.",
  coordinates: "Coordonnées",
  coordinates_hint: "Copiez-les depuis une appli de cartes, par exemple {example}.",
  use_position: "Utiliser ma position",
  no_position: "L’appareil n’a donné aucune position. Indiquez le lieu à la main.",
  pin_old: "Le repère indique encore l’ancienne adresse. Choisissez une suggestion ou déplacez-le.",
  pin_right: "Le repère est correct",
  pin_far: "Le repère est à {distance} de {place}. Le livreur se rend au repère.",
  pin_elsewhere: "Le repère est à {place}, pas dans cette rue. Le livreur se rend au repère.",
  pin_rough: "La carte ne connaît que la rue. Déplacez le repère jusqu’à la porte.",
  move_pin: "Y placer le repère",
  number_missing: "Ajoutez le numéro ou déplacez le repère jusqu’à la porte.",
};
