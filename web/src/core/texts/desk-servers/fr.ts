import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  servers: "Serveurs",
  too_few:
    "La ville s’arrête si un serveur tombe en panne. Avec trois serveurs, elle continue sans perdre de commande.",
  one_more:
    "Ajoutez un troisième serveur. D’ici là, le deuxième garde seulement une copie, et la ville s’arrête sans le premier.",
  copying:
    "Les nouveaux serveurs comptent dès qu’ils ont toutes les données et joignent tous les autres.",
  even: "Un nombre pair de serveurs n’apporte pas plus de sécurité. Retirez celui que vous avez remplacé ou ajoutez-en un.",
  enough:
    "La ville fonctionne tant que la majorité de ses serveurs fonctionne. Pour en remplacer un, ajoutez d’abord le nouveau.",
  add: "Ajouter un serveur",
  add_what:
    "Vous recevez une ligne à exécuter sur le nouveau serveur, qui doit avoir la même version de fdnode. Les commandes continuent.",
  address: "Adresse de ce serveur",
  address_hint:
    "L’adresse IP fixe à laquelle les nouveaux serveurs joignent l’actuel. Elle ne peut plus changer après le premier ajout.",
  folders:
    "Des sauvegardes ou d’anciennes données se trouvent dans {list}. Déplacez-les d’abord dans un bucket, sauf si tous les serveurs partagent cet emplacement.",
  show_line: "Afficher la ligne",
  port: "Dans le pare-feu de chaque serveur, ouvrez le port TCP {port} aux autres serveurs.",
  run: "Exécutez ensuite cette ligne sur un seul nouveau serveur, avant {time} :",
  secret:
    "Gardez-la secrète : qui l’exécute reçoit toutes les clés et données de la ville. Elle ne sera plus affichée.",
  dns: "Dans le DNS, faites pointer node1.{domain}, node2.{domain}, etc. vers le serveur de ce numéro, et {domain} vers tous ceux en service. Ouvrez à tous leurs ports 80 et 443.",
  open: "Invitation {id}, valable jusqu’à {time}",
  revoke: "Révoquer",
  revoke_what:
    "La ligne ne fonctionnera plus. Si un serveur l’a déjà utilisée, retirez plutôt ce nœud.",
  joining: "En cours d’ajout",
  for_nodes: "Adresse pour les nœuds",
  remove: "Retirer le nœud {id}",
  remove_what:
    "Le nœud ne pourra pas revenir. Retirez-le du DNS et effacez son dossier, qui contient les clés et les données de la ville.",
  remove_few:
    "Il restera moins de trois serveurs, donc la prochaine panne arrêtera la ville. Ajoutez plutôt d’abord le nouveau.",
  reload:
    "Une fois tous les serveurs ajoutés, rechargez deux fois cette page et les tablettes des cuisines. Les pages ouvertes ne connaissent que les serveurs actuels.",
};
