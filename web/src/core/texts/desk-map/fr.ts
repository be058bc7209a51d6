import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  how: "Téléchargez l’extrait OpenStreetMap de votre région en .osm.pbf, {most} Mo au plus, et choisissez-le ici. Une petite région va plus vite.",
  choose_extract: "Choisir un extrait",
  in_use: "La carte est prête",
  counts: "Rues : {streets}. Adresses : {addresses}. Routes : {km} km.",
  in_file:
    "Le fichier du serveur définit {keys}. Cela prime sur un envoi, tant que ce n’est pas retiré.",
  receiving: "Envoi de l’extrait. Gardez cet onglet ouvert.",
  resume: "L’extrait est encore incomplet. Choisissez le même fichier pour continuer.",
  reading: "Recherche des limites dans l’extrait.",
  making: "Création de la carte et des routes. Vous pouvez quitter cette page.",
  silent: "Le serveur {node} a l’extrait et ne répond pas. Attendez, ou annulez et renvoyez-le.",
  cancel: "Annuler l’envoi",
  boundary: "Limite de la ville",
  boundary_hint: "Les restaurants et les adresses enregistrées doivent s’y trouver.",
  keep: "Garder l’actuelle",
  circle: "Un cercle autour du centre",
  draw: "La dessiner",
  file: "D’un fichier GeoJSON",
  choose_file: "Choisir un fichier",
  draw_how: "Déplacez les coins. Appuyez sur la carte pour en ajouter un.",
  radius: "Rayon en km",
  radius_range: "Saisissez de 0,5 à 50.",
  centre: "Centre de la ville",
  make: "Créer la carte",
  leave_outside: "Les laisser dehors",
  why_huge: "Le fichier est trop gros. Téléchargez l’extrait d’une région plus petite.",
  why_no_extract: "Ce n’est pas un extrait OpenStreetMap. Choisissez un fichier en .osm.pbf.",
  why_damaged: "L’extrait est tronqué ou endommagé. Téléchargez-le à nouveau.",
  why_other_place:
    "L’extrait n’a aucune rue près du centre. Choisissez celui de votre région. Si la ville est mal située, il faut en fonder une autre avec --name et --centre.",
  why_no_roads: "Cette zone n’a pas de routes pour les livreurs. Élargissez la limite.",
  why_memory: "Le serveur manque de mémoire pour cette carte. Réduisez la limite ou l’extrait.",
  why_too_large: "La carte serait trop grande. Réduisez la limite.",
  why_disk_full:
    "Le disque du serveur est trop plein. Libérez de la place ou choisissez un extrait plus petit.",
  why_busy: "Un autre envoi est en cours. Attendez sa fin ou annulez-le.",
  why_ended: "Cet envoi est terminé. Choisissez à nouveau l’extrait.",
  why_out_of_turn: "Quelqu’un d’autre a poursuivi cet envoi.",
  why_interrupted:
    "Le serveur a redémarré avant la fin de la carte. Choisissez à nouveau l’extrait.",
  why_abandoned: "Personne n’a poursuivi l’envoi pendant un jour. Choisissez à nouveau l’extrait.",
  why_failed: "Le serveur n’a pas pu créer la carte. Consultez son journal et réessayez.",
  why_no_boundary: "Cette limite est inutilisable. Il faut des polygones de 20 000 coins au plus.",
  why_centre_outside: "Le centre est en dehors. Choisissez une limite qui le contient.",
  why_too_wide: "La limite va à plus de 100 km du centre. Réduisez-la.",
  why_restaurants_outside:
    "Ces restaurants sont en dehors et ne pourraient plus enregistrer leur profil. Élargissez la limite.",
};
