import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  stops: "Arrêts",
  hours: "Prochaines heures",
  period: "Période",
  next_hours: "{count} heures",
  no_gap: "Il y a assez de livreurs pour ces heures.",
  gap: {
    one: "{when} : il manque un livreur",
    other: "{when} : il manque jusqu’à {count} livreurs",
  },
  hour: "Heure",
  orders: "Commandes prévues",
  couriers: "Livreurs présents / requis",
  scheduled: { one: "{count} programmée", other: "{count} programmées" },
  missing: { one: "manque {count}", other: "manque {count}" },
  unknown: "encore inconnu",
  basis_weeks: "Les livraisons sont estimées d’après le même jour des dernières semaines.",
  basis_days: "La première semaine, les livraisons sont estimées d’après les jours précédents.",
  basis_last_hour: "Le premier jour, les livraisons sont estimées d’après la dernière heure.",
  basis_nothing:
    "Les heures sans historique demandent un livreur tant qu’un restaurant est ouvert.",
  measured: "Ici, une livraison occupe un livreur environ {time}.",
  assumed: "En attendant les premières livraisons, chacune compte pour {time}.",
  counting:
    "Chaque heure montre son minimum de livreurs. Un service sans heure de fin compte pour les trois premières heures.",
  who_works: "Qui travaille quand",
  nobody_works: "Personne n’est en service ni n’en a annoncé.",
  whom_to_call: "Qui appeler",
  nobody_to_call:
    "Il n’y a pas d’autre livreur. Les nouveaux postulent dans l’application livreur.",
  more: { one: "Un autre livreur", other: "{count} autres livreurs" },
  is_absent: "Pas venu",
  is_silent: "Pas de signal",
  is_working: "En service",
  is_coming: "Attendu",
  is_off: "Hors service",
  not_counted: "Non compté dans les heures.",
  booked: "Réservé par les commerces",
  booked_hour: { one: "{count} livraison", other: "{count} livraisons" },
  booked_couriers: "coursiers en service : {there} sur {needed} nécessaires",
  rota: "Planning",
  worked: "Heures travaillées",
  week: "Semaine",
  more_gaps: { one: "Un autre manque suit.", other: "{count} autres manques suivent." },
};
