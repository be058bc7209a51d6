import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  report: "Denunciar",
  report_why: "Qual é o problema desta avaliação?",
  report_hint: "O nosso apoio decide se oculta o texto. As estrelas continuam a contar.",
  personal_data: "Dados privados",
  abuse: "Insultos ou ameaças",
  spam: "Publicidade ou spam",
  off_topic: "Não é sobre a encomenda",
  untrue: "Afirmações falsas",
  reported: "Denunciada, em análise",
  kept: "Analisada: continua visível",
  text_hidden: "Texto ocultado pelo apoio",
  reply_hidden: "Resposta ocultada pelo apoio",
  reply: "Resposta do restaurante",
  reviews: "Avaliações",
  show: "Mostrar",
  list_reported: "Avaliações denunciadas",
  list_hidden: "Avaliações e respostas ocultas",
  list_of: "Todas de {name}",
  none: "Não há avaliações deste tipo",
  hide_text: "Ocultar o texto",
  keep_text: "Manter o texto",
  show_text: "Voltar a mostrar o texto",
  hide_reply: "Ocultar a resposta",
  show_reply: "Voltar a mostrar a resposta",
  decision_hint:
    "O restaurante vê a sua decisão, que pode alterar mais tarde. As estrelas continuam a contar.",
  reason_hint: "Fica no registo, por isso não repita dados privados.",
  own_matter: "Trabalha neste restaurante, por isso a decisão cabe a um colega.",
  decided: "A decisão foi guardada",
};
