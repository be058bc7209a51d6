import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  change_name: "Alterar o seu nome",
  save: "Guardar",
  export: "Descarregar os seus dados",
  export_hint: "Tudo o que está guardado sobre si, num ficheiro.",
  download: "Descarregar",
  change_password: "Alterar palavra-passe",
  old_password: "Palavra-passe atual",
  old_wrong: "Esta palavra-passe está errada. Tente novamente.",
  programs: "Programas com o seu acesso",
  programs_hint:
    "Continuam a funcionar após uma nova palavra-passe. Remova em Integrações os que não conhecer.",
  contacts: "Acesso e mensagens",
  unconfirmed: "Por confirmar",
  confirm_contact: "Confirmar contacto",
  change_contact: "Novo telefone ou e-mail",
  replaces: "Isto substitui {contact} e termina a sessão noutros dispositivos.",
  contact_taken:
    "Outra conta tem este contacto. Entre nela com um código e apague-a ou mude o contacto.",
  remove: "Remover",
  remove_hint: "Deixa de servir para entrar, e a sessão termina noutros dispositivos.",
  factor_off:
    "Com um segundo fator, uma palavra-passe ou um código roubados não abrem a sua conta. O primeiro termina a sessão nos outros dispositivos, também no tablet de uma cozinha.",
  factor_on: "Cada acesso pede um destes.",
  passkey: "Chave de acesso",
  authenticator: "App de autenticação",
  add_passkey: "Adicionar chave de acesso",
  add_authenticator: "Adicionar app de autenticação",
  last_used: "Último uso: {day}",
  device_name: "Nome do dispositivo",
  scan: "Leia isto com a sua app de autenticação, ou escreva nela a chave abaixo.",
  app_code: "Código que a app mostra",
  setup_expired: "Passou demasiado tempo. Feche e comece de novo.",
  recovery_codes: "Os seus códigos de recuperação",
  codes_hint:
    "Cada código deixa entrar uma vez se perder o dispositivo. Guarde-os à parte. Não voltam a ser mostrados.",
  codes_saved: "Já os guardei",
  codes_left: "Códigos de recuperação por usar: {left}",
  new_codes: "Criar novos códigos de recuperação",
  new_codes_hint: "Os códigos de recuperação atuais deixam de funcionar.",
  no_passkeys:
    "As chaves de acesso precisam de um navegador recente e de um endereço com HTTPS ou localhost.",
  read_code: "Ler o código noutro separador",
};
