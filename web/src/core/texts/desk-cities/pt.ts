import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  this_city: "Esta cidade",
  needs: "Por tratar: {count}",
  asking: "A carregar…",
  silent: "Sem resposta. Verifique os nós.",
  home_silent: "Sessão por verificar: a sua cidade de origem não responde.",
  no_role: "Não tem função aqui. Peça à direção desta cidade.",
  log_in_there: "Abra esta cidade para lá confirmar a sua conta.",
  home: "Cidade de origem",
  ban_everywhere: "Bloquear em todas as cidades",
  ban_everywhere_hint:
    "Também tem de ser da direção na cidade de origem da pessoa. Um bloqueio aí vale sempre em todas.",
  ban_at_home: "Esta pessoa registou-se aqui, pelo que o bloqueio vale em todas as cidades.",
  unban_everywhere:
    "O bloqueio vem da cidade de origem, {city}, e termina em todas. Também tem de ser da direção nessa cidade.",
  region: "Região",
  standby: "Reserva",
  standby_hint: "Guarda uma cópia para assumir o serviço. Não vota nem recebe pedidos.",
  round_trip: "Ida e volta",
  ban_here: "A pessoa deixa de poder usar o serviço nesta cidade, mas não nas outras.",
  reset_factor: "Repor segundo fator",
  reset_factor_what:
    "Depois basta uma palavra-passe ou um código para entrar. Confirme primeiro quem o pede, por exemplo com uma chamada.",
  set_aside:
    "Ninguém pode entrar nesta conta. O seu contacto recebeu um código, que foi usado sem a palavra-passe.",
  returned: "Esta conta foi devolvida. Até alguém entrar, ainda é possível corrigir o contacto.",
  correct_contact: "Corrigir o contacto",
  return_account: "Devolver a conta",
  return_account_what:
    "Quem tiver este contacto recebe a conta com as encomendas e entra com um código. Confirme primeiro quem o pede, por exemplo pela morada e pela última encomenda.",
  return_contact: "Telefone ou e-mail da pessoa",
};
