import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  home_silent:
    "A cidade onde se registou não responde. Tente mais tarde. Se já usou aqui a sua conta confirmada, pode iniciar sessão com um código.",
  link_title: "Esta conta é sua?",
  link_why:
    "{city} já tem uma conta de {contact}. Confirme uma vez que é sua. As encomendas mantêm-se, e um só início de sessão passa a abrir as duas.",
  link_password: "Palavra-passe ({city})",
  link_wrong: "Esta não é a palavra-passe desta conta ({city}).",
  link: "Associar contas",
  link_not: "Entrar sem associar",
  orders_silent:
    "{city} não responde. As suas encomendas nessa cidade podem faltar ou estar desatualizadas.",
  orders_need_login: "{city} mostra as suas encomendas depois de lá iniciar sessão.",
  export_missing:
    "O ficheiro está incompleto. Em falta: {cities}. Descarregue-o novamente mais tarde.",
  erasure_pending:
    "Ainda por confirmar: {cities}. Esses dados são apagados automaticamente assim que a cidade responder e as encomendas em curso terminarem.",
  in_all_cities: "Aplica-se a todas as cidades.",
  login_fresh: "Para sua segurança, entre de novo. O que escreveu é mantido.",
  second_factor: "Segundo fator",
  use_passkey: "Usar chave de acesso",
  passkey_failed: "O dispositivo não deu uma chave de acesso. Tente de novo ou de outra forma.",
  factor_code: "Código da app de autenticação ou de recuperação",
  recovery_code: "Código de recuperação",
  factor_lost: "Se perdeu tudo, um operador pode repor o seu segundo fator.",
  factor_locked:
    "Demasiados códigos errados. Use uma chave de acesso ou um código de recuperação, ou aguarde.",
  own_contact: "Entre com o contacto atual da sua conta: {contact}",
  passkey_elsewhere: "A sua chave de acesso só vale no endereço onde a adicionou.",
};
