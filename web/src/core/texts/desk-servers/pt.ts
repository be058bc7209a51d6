import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  servers: "Servidores",
  too_few:
    "A cidade para se um servidor falhar. Com três servidores continua e não perde nenhum pedido.",
  one_more:
    "Adicione um terceiro servidor. Até lá o segundo só guarda uma cópia, e sem o primeiro a cidade para.",
  copying: "Os novos servidores contam assim que têm todos os dados e alcançam todos os outros.",
  even: "Um número par de servidores não dá mais segurança. Remova o que substituiu ou adicione mais um.",
  enough:
    "A cidade funciona enquanto a maioria dos servidores funcionar. Para substituir um, adicione primeiro o novo.",
  add: "Adicionar um servidor",
  add_what:
    "Recebe uma linha para executar no novo servidor, que precisa da mesma versão do fdnode. Os pedidos continuam.",
  address: "Endereço deste servidor",
  address_hint:
    "O endereço IP fixo em que os novos servidores alcançam o atual. Não pode mudar depois de um se juntar.",
  folders:
    "Há cópias de segurança ou dados antigos em {list}. Passe-os primeiro para um bucket, a menos que todos os servidores partilhem esse local.",
  show_line: "Mostrar a linha",
  port: "Na firewall de cada servidor, abra a porta TCP {port} aos outros servidores.",
  run: "Depois execute esta linha num só servidor novo, antes das {time}:",
  secret:
    "Mantenha-a em segredo: quem a executar recebe todas as chaves e dados da cidade. Não volta a ser mostrada.",
  dns: "No DNS, aponte node1.{domain}, node2.{domain}, etc. para o servidor com esse número, e {domain} para todos os que funcionam. Abra a todos as portas 80 e 443.",
  open: "Convite {id}, válido até às {time}",
  revoke: "Revogar",
  revoke_what: "A linha deixa de funcionar. Se um servidor já a usou, remova esse nó.",
  joining: "A juntar-se",
  for_nodes: "Endereço para nós",
  remove: "Remover o nó {id}",
  remove_what:
    "O nó não pode voltar. Retire-o do DNS e apague a sua pasta, que contém as chaves e os dados da cidade.",
  remove_few:
    "Ficam menos de três servidores, pelo que a próxima falha para a cidade. É melhor adicionar primeiro o novo.",
  reload:
    "Depois de juntar todos os servidores, recarregue duas vezes esta página e os tablets das cozinhas. As páginas abertas só conhecem os servidores atuais.",
};
