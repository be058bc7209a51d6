import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  company: "Saisissez la raison sociale et l’adresse sous Ville › Mise en route.",
  country:
    "Le pays de la ville est inconnu. La personne qui gère les serveurs doit définir city.country.",
  tax_number: "Saisissez d’abord le numéro fiscal de votre entreprise.",
  no_seller:
    "Aucun vendeur n’a encore d’informations fiscales complètes, et le fichier serait vide. Complétez-les d’abord.",
  company_address:
    "Il manque le code postal et la ville dans l’adresse de la plateforme. Ses exploitants les ajoutent sous Ville › Mise en route.",
  company_number:
    "Le n° de TVA de la plateforme n’est pas valide. Ses exploitants le corrigent sous Ville › Mise en route.",
  support:
    "La facture exige le téléphone et l’e-mail de l’assistance. Les exploitants de la plateforme les saisissent sous Ville › Mise en route.",
  restaurant_postcode:
    "Le code postal du restaurant manque. Son propriétaire le saisit sous « Données fiscales », sur la page des versements.",
  restaurant_number:
    "Le profil du restaurant doit avoir un n° de TVA valide. À défaut, son propriétaire saisit sous « Données fiscales » un e-mail (Allemagne) ou le SIREN comme numéro d’immatriculation (France).",
  buyer_address:
    "L’adresse de l’acheteur doit avoir rue, code postal et ville. Choisissez « Changer le nom sur le reçu » dans la commande.",
  buyer_number:
    "Le n° de TVA de l’acheteur n’est pas valide. Choisissez « Changer le nom sur le reçu » dans la commande, puis corrigez-le ou laissez-le vide.",
  rate: "La France n’accepte pas le taux de TVA ou la devise de cette facture. Utilisez le PDF et prévenez l’assistance.",
};
