import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  waiting: "À espera de resposta",
  all: "Todas as decisões",
  none: "Nada aqui",
  overdue: "Em atraso",
  proposal: "É apenas uma proposta. Sem a sua confirmação, caduca.",
  made: "Confirmar",
  dismissed: "Arquivar",
  upheld: "Manter",
  reversed: "Anular",
  hide: "Ocultar o conteúdo",
  made_what: "Tem efeito imediato. A pessoa é avisada e pode pedir uma revisão.",
  dismissed_what: "Nada é retido ou ocultado, e nada conta para a pontuação.",
  upheld_what: "A decisão mantém-se. Ainda a pode anular depois.",
  reversed_what:
    "A restrição termina ou a candidatura é aprovada. O pagamento e a pontuação são repostos a cargo da plataforma. É definitivo.",
  to_reporter: "Resposta a quem denunciou (opcional)",
  also: "Anular também estas",
  end_quarantine: "Terminar a quarentena",
  end_what: "O estafeta volta a receber ofertas.",
  notice:
    "Os restaurantes são avisados agora. Dê-lhes pelo menos 15 dias antes de subir a comissão, salvo acordo. Vazio significa de imediato.",
  first_day: "Primeiro dia",
  city_rate: "a da cidade",
  agreed_one: "Isto sobe a comissão sem pré-aviso. O restaurante concordou.",
  agreed: "Isto sobe a comissão sem pré-aviso. Todos os restaurantes concordaram.",
};
