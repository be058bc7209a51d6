import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  lists_title: "Listes et recherche",
  lists:
    "Les restaurants ouverts et les plus proches viennent d'abord, sauf si vous choisissez un autre tri. Personne ne peut acheter une meilleure place, et la commission ne joue aucun rôle.",
  search:
    "Dans une recherche, un mot pèse {name} dans le nom, {cuisine} dans la cuisine et {description} dans la description. Un résultat à {half} compte moitié moins. La note détermine {rating} du score.",
  recommended:
    "Les plats conseillés viennent des commandes de la ville, et des vôtres si vous êtes connecté.",
  reviews_title: "Avis",
  reviews:
    "Seul le client d'une commande peut la noter, sous {rate_days} jours. Personne ne lit un avis avant sa parution, mais un texte avec des coordonnées n'est pas affiché. Chacun peut en signaler un, et une personne décide. Les avis masqués et ceux des comptes bloqués ne comptent pas.",
  quality_title: "Score de qualité",
  quality:
    "Un restaurant perd une partie de 1 000 points pour les commandes refusées, tardives, erronées ou mauvaises des {score_days} derniers jours. Il est automatiquement averti sous {warning}, limité sous {limit} et suspendu sous {pause}.",
  dispatch: "Offres, rémunération et suivi",
  offers_title: "Offres",
  planned:
    "Un programme planifie toutes les livraisons pour réduire l'attente totale des clients. Il utilise votre position, votre véhicule, vos autres livraisons, votre service et l'heure où le repas est prêt. Si vous refusez souvent, il vous sollicite plus tôt.",
  soonest:
    "Un programme propose chaque livraison au livreur qui peut l'apporter le plus tôt, selon sa position et son véhicule.",
  offers:
    "Vos étoiles et votre score ne jouent aucun rôle. Vous avez {seconds} secondes pour répondre, et refuser ne coûte aucun point.",
  vehicle: "au plus {orders} à la fois, {near} jusqu'au restaurant et {far} jusqu'à la porte",
  pay_title: "Rémunération",
  pay: "Une livraison rapporte {base}, et {per_km} par kilomètre. Un trajet inutile rapporte {callout}. Pour une commande tardive ou perdue, rien n'est retenu sans la confirmation d'une personne. Un remboursement par votre faute retire au plus {loss} de la rémunération de cette livraison.",
  pay_miles:
    "Une livraison rapporte {base}, et {per_km} par mile. Un trajet inutile rapporte {callout}. Pour une commande tardive ou perdue, rien n'est retenu sans la confirmation d'une personne. Un remboursement par votre faute retire au plus {loss} de la rémunération de cette livraison.",
  position_title: "Votre position",
  position:
    "Nous n'utilisons votre position que pendant un service ou une livraison. Nos opérateurs la voient alors, ainsi que le client et le restaurant pendant leur commande. Le trajet d'une livraison est gardé {trail_days} jours. Un programme cherche les signes de fausses positions.",
  arrivals: "Votre position signale aussi votre arrivée au restaurant et à la porte.",
  quarantine: "Si les positions semblent fausses, une personne décide d'arrêter ou non vos offres.",
  score:
    "Vous perdez une partie de 1 000 points pour de mauvaises notes et pour les livraisons perdues, tardives ou rendues des {score_days} derniers jours. Si vous ne venez pas au restaurant, un programme réattribue la livraison, qui compte comme rendue. Sous {warning}, vous recevez un avertissement automatique. Seule une personne peut vous limiter, vous suspendre ou vous exclure.",
  review:
    "Chaque décision fait l'objet d'un message. Sur demande, une personne la réexamine sous {answer_days} jours.",
  choices: "Vos dernières comparaisons",
  no_choices: "Vous n'étiez parmi les livreurs les plus proches pour aucune commande récente.",
  chosen: "Vous avez été choisi, avec {door} jusqu'à la porte.",
  dearer:
    "Il vous fallait {door} jusqu'à la porte. Les clients auraient attendu {more} de plus au total.",
  no_place: "Elle ne convenait pas à votre véhicule, votre service ou vos autres livraisons.",
  declined: "Vous l'aviez refusée, manquée ou rendue.",
  unfit: "Vous étiez hors service, en pause ou sans position récente.",
  pay_waits: "Une rémunération sans argent encaissé peut attendre un contrôle avant son versement.",
  short_pay: "Vous gagnez {base} par livraison et {per_km} par kilomètre.",
  short_pay_miles: "Vous gagnez {base} par livraison et {per_km} par mile.",
  short_system:
    "Un logiciel fait les offres, suit votre position pendant le travail et tient une note de qualité. Vous pouvez faire réexaminer une décision par une personne.",
  read_all: "Lire toutes les règles",
};
