import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  report: "Denunciar",
  report_why: "¿Qué ocurre con esta reseña?",
  report_hint: "Nuestro soporte decide si oculta el texto. Las estrellas siguen contando.",
  personal_data: "Datos privados",
  abuse: "Insultos o amenazas",
  spam: "Publicidad o spam",
  off_topic: "No trata del pedido",
  untrue: "Afirmaciones falsas",
  reported: "Denunciada, en revisión",
  kept: "Revisada: sigue visible",
  text_hidden: "Texto ocultado por soporte",
  reply_hidden: "Respuesta ocultada por soporte",
  reply: "Respuesta del restaurante",
  reviews: "Reseñas",
  show: "Mostrar",
  list_reported: "Reseñas denunciadas",
  list_hidden: "Reseñas y respuestas ocultas",
  list_of: "Todas de {name}",
  none: "No hay reseñas de este tipo",
  hide_text: "Ocultar el texto",
  keep_text: "Mantener el texto",
  show_text: "Volver a mostrar el texto",
  hide_reply: "Ocultar la respuesta",
  show_reply: "Volver a mostrar la respuesta",
  decision_hint:
    "El restaurante ve su decisión, y usted puede cambiarla después. Las estrellas siguen contando.",
  reason_hint: "Queda en el registro, así que no repita datos privados.",
  own_matter: "Usted trabaja en este restaurante, así que debe decidir otra persona.",
  decided: "Decisión guardada",
};
