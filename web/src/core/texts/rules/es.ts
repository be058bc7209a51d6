import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  lists_title: "Listas y búsqueda",
  lists:
    "Primero van los restaurantes abiertos y más cercanos, salvo que elija otro orden. Nadie puede pagar por un puesto mejor, y la comisión no influye.",
  search:
    "En una búsqueda, una palabra pesa {name} en el nombre, {cuisine} en la cocina y {description} en la descripción. Un resultado a {half} puntúa la mitad. La valoración decide el {rating} de la puntuación.",
  recommended:
    "Los platos recomendados se basan en los pedidos de la ciudad, y en los suyos si ha iniciado sesión.",
  reviews_title: "Reseñas",
  reviews:
    "Solo el cliente de un pedido puede valorarlo, en {rate_days} días. Nadie lee una reseña antes de publicarla, pero no se muestran textos con datos de contacto. Cualquiera puede denunciarla, y decide una persona. No cuentan las ocultas ni las de cuentas bloqueadas.",
  quality_title: "Puntuación de calidad",
  quality:
    "Un restaurante pierde parte de 1000 puntos por pedidos rechazados, tardíos, erróneos o malos de los últimos {score_days} días. Automáticamente recibe un aviso bajo {warning}, menos pedidos bajo {limit} y una pausa bajo {pause}.",
  dispatch: "Ofertas, pago y seguimiento",
  offers_title: "Ofertas",
  planned:
    "Un programa planifica todas las entregas para que los clientes esperen lo mínimo. Usa su posición, vehículo, otras entregas y turno, y la hora en que la comida está lista. Si rechaza a menudo, le pregunta antes.",
  soonest:
    "Un programa ofrece cada entrega al repartidor que puede llevarla antes, según posición y vehículo.",
  offers:
    "Sus estrellas y su puntuación no influyen. Tiene {seconds} segundos para responder, y rechazar no resta puntos.",
  vehicle: "como máximo {orders} a la vez, {near} al restaurante y {far} a la puerta",
  pay_title: "Pago",
  pay: "Una entrega paga {base}, y {per_km} por kilómetro. Un viaje en vano paga {callout}. El pago de un pedido tardío o perdido solo se retiene si lo confirma una persona. Un reembolso por su culpa resta como máximo el {loss} del pago de esa entrega.",
  pay_miles:
    "Una entrega paga {base}, y {per_km} por milla. Un viaje en vano paga {callout}. El pago de un pedido tardío o perdido solo se retiene si lo confirma una persona. Un reembolso por su culpa resta como máximo el {loss} del pago de esa entrega.",
  position_title: "Su posición",
  position:
    "Solo usamos su posición durante el turno o una entrega. La ven nuestros operadores, y el cliente y el restaurante durante su pedido. El recorrido de una entrega se guarda {trail_days} días. Un programa busca señales de posiciones falsas.",
  arrivals: "Su posición también avisa de su llegada al restaurante y a la puerta.",
  quarantine: "Si las posiciones parecen falsas, una persona decide si se detienen sus ofertas.",
  score:
    "Pierde parte de 1000 puntos por pocas estrellas y por entregas perdidas, tardías o devueltas de los últimos {score_days} días. Si no acude al restaurante, un programa da la entrega a otro y cuenta como devuelta. Bajo {warning} recibe un aviso automático. Solo una persona puede limitarle, pausarle o bloquearle.",
  review:
    "Cada decisión llega con un mensaje. Si se pide, una persona la revisa en {answer_days} días.",
  choices: "Sus últimas comparaciones",
  no_choices: "No estuvo entre los repartidores más cercanos en ningún pedido reciente.",
  chosen: "Se le eligió, con {door} hasta la puerta.",
  dearer: "Necesitaba {door} hasta la puerta. Los clientes habrían esperado en total {more} más.",
  no_place: "No encajaba con su vehículo, turno u otras entregas.",
  declined: "La había rechazado, perdido o devuelto.",
  unfit: "Estaba fuera de turno, en pausa o sin posición reciente.",
  pay_waits: "El pago por el que no entró dinero puede esperar una comprobación antes de abonarse.",
  short_pay: "Gana {base} por entrega y {per_km} por kilómetro.",
  short_pay_miles: "Gana {base} por entrega y {per_km} por milla.",
  short_system:
    "Un programa hace las ofertas, sigue su posición mientras trabaja y lleva una puntuación de calidad. Puede pedir que una persona revise una decisión.",
  read_all: "Leer todas las reglas",
};
