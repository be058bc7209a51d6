import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  servers: "Servidores",
  too_few:
    "La ciudad se detiene si falla un servidor. Con tres servidores sigue funcionando y no pierde ningún pedido.",
  one_more:
    "Añada un tercer servidor. Hasta entonces el segundo solo guarda una copia, y sin el primero la ciudad se detiene.",
  copying:
    "Los servidores nuevos cuentan en cuanto tienen todos los datos y llegan a todos los demás.",
  even: "Un número par de servidores no da más seguridad. Quite el que ha sustituido o añada otro.",
  enough:
    "La ciudad funciona mientras lo haga la mayoría de sus servidores. Para sustituir uno, añada primero el nuevo.",
  add: "Añadir un servidor",
  add_what:
    "Recibirá una línea para ejecutar en el nuevo servidor, que necesita la misma versión de fdnode. Los pedidos continúan.",
  address: "Dirección de este servidor",
  address_hint:
    "La dirección IP fija en la que los nuevos servidores llegan al actual. No se puede cambiar cuando ya se ha unido uno.",
  folders:
    "Hay copias de seguridad o datos antiguos en {list}. Páselos antes a un bucket, salvo que todos los servidores compartan ese lugar.",
  show_line: "Mostrar la línea",
  port: "En el cortafuegos de cada servidor, abra el puerto TCP {port} para los demás.",
  run: "Después ejecute esta línea en un solo servidor nuevo, antes de las {time}:",
  secret:
    "Manténgala en secreto: quien la ejecute recibe todas las claves y los datos de la ciudad. No se vuelve a mostrar.",
  dns: "En el DNS, apunte node1.{domain}, node2.{domain}, etc. al servidor con ese número, y {domain} a todos los que funcionan. Abra a todos sus puertos 80 y 443.",
  open: "Invitación {id}, válida hasta las {time}",
  revoke: "Revocar",
  revoke_what: "La línea deja de funcionar. Si un servidor ya la ha usado, quite ese nodo.",
  joining: "Uniéndose",
  for_nodes: "Dirección para nodos",
  remove: "Quitar el nodo {id}",
  remove_what:
    "El nodo no puede volver. Quítelo del DNS y borre su carpeta, que contiene las claves y los datos de la ciudad.",
  remove_few:
    "Quedan menos de tres servidores, así que el próximo fallo detiene la ciudad. Mejor añada primero el nuevo.",
  reload:
    "Cuando se hayan unido todos los servidores, recargue dos veces esta página y las tabletas de las cocinas. Las páginas abiertas solo conocen los servidores actuales.",
};
