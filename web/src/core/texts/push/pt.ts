import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  title: "Notificações",
  on: "Ativadas",
  off: "Desativadas",
  blocked: "Bloqueadas",
  on_about: "Este dispositivo recebe notificações, mesmo com a aplicação fechada.",
  off_about: "Receba notificações neste dispositivo, mesmo com a aplicação fechada.",
  blocked_about:
    "O seu navegador bloqueia as notificações. Permita-as no ícone junto ao endereço ou, se instalou a aplicação, nas definições do dispositivo.",
  unavailable_about: "Esta cidade ainda não pode enviar notificações.",
  needs_https_about: "As notificações precisam de um endereço seguro que comece por https://.",
  needs_install_about:
    "Num iPhone ou iPad, toque primeiro em Partilhar e depois em «Adicionar ao ecrã principal». Abra aí a aplicação e inicie sessão.",
  unsupported_about:
    "Este navegador não consegue mostrar notificações. Tente outro navegador ou uma janela que não seja privada.",
  turn_on: "Ativar notificações",
  turn_off: "Desativar",
  not_now: "Agora não",
  failed: "O navegador não conseguiu alterar as notificações. Verifique a ligação e tente de novo.",
  test: "Enviar-me um teste",
  test_sent:
    "O teste está a caminho. Se nada aparecer, verifique «Não incomodar» e as definições de notificações do dispositivo.",
  test_failed:
    "O teste não foi enviado. Desative e volte a ativar as notificações e tente de novo.",
  why_customer: "Receba avisos do seu pedido, mesmo depois de fechar esta página.",
  why_kitchen: "Saiba dos novos pedidos, mesmo com esta aplicação fechada.",
  why_courier: "Receba ofertas com o telemóvel no bolso.",
  why_desk: "Receba alertas, mesmo com esta página fechada.",
};
