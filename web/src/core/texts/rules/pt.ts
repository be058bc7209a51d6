import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  lists_title: "Listas e pesquisa",
  lists:
    "Primeiro vêm os restaurantes abertos e mais próximos, salvo se escolher outra ordem. Ninguém pode pagar por um lugar melhor, e a comissão não conta.",
  search:
    "Numa pesquisa, uma palavra pesa {name} no nome, {cuisine} na cozinha e {description} na descrição. Um resultado a {half} vale metade. A avaliação decide {rating} da pontuação.",
  recommended:
    "Os pratos recomendados baseiam-se nas encomendas da cidade, e nas suas se tiver sessão iniciada.",
  reviews_title: "Avaliações",
  reviews:
    "Só o cliente de uma encomenda a pode avaliar, em {rate_days} dias. Ninguém lê uma avaliação antes de aparecer, mas textos com contactos não são mostrados. Qualquer pessoa a pode denunciar, e uma pessoa decide. As ocultas e as de contas bloqueadas não contam.",
  quality_title: "Pontuação de qualidade",
  quality:
    "Um restaurante perde parte de 1000 pontos por encomendas recusadas, atrasadas, erradas ou más dos últimos {score_days} dias. É automaticamente avisado abaixo de {warning}, limitado abaixo de {limit} e pausado abaixo de {pause}.",
  dispatch: "Ofertas, pagamento e monitorização",
  offers_title: "Ofertas",
  planned:
    "Um programa planeia todas as entregas para os clientes esperarem o mínimo. Usa a sua posição, veículo, outras entregas e turno, e a hora a que a comida fica pronta. Se recusar muitas vezes, pergunta-lhe mais cedo.",
  soonest:
    "Um programa oferece cada entrega ao estafeta que a pode levar mais cedo, pela posição e pelo veículo.",
  offers:
    "As suas estrelas e a sua pontuação não contam. Tem {seconds} segundos para responder, e recusar não tira pontos.",
  vehicle: "no máximo {orders} de cada vez, {near} até ao restaurante e {far} até à porta",
  pay_title: "Pagamento",
  pay: "Uma entrega paga {base}, e {per_km} por quilómetro. Uma viagem em vão paga {callout}. O pagamento de uma encomenda atrasada ou perdida só é retido se uma pessoa o confirmar. Um reembolso por culpa sua tira no máximo {loss} do pagamento dessa entrega.",
  pay_miles:
    "Uma entrega paga {base}, e {per_km} por milha. Uma viagem em vão paga {callout}. O pagamento de uma encomenda atrasada ou perdida só é retido se uma pessoa o confirmar. Um reembolso por culpa sua tira no máximo {loss} do pagamento dessa entrega.",
  position_title: "A sua posição",
  position:
    "Só usamos a sua posição durante o turno ou uma entrega. Veem-na os nossos operadores, e o cliente e o restaurante durante a encomenda. O percurso de uma entrega fica guardado {trail_days} dias. Um programa procura sinais de posições falsas.",
  arrivals: "A sua posição também indica a chegada ao restaurante e à porta.",
  quarantine: "Se as posições parecerem falsas, uma pessoa decide se as suas ofertas param.",
  score:
    "Perde parte de 1000 pontos por poucas estrelas e por entregas perdidas, atrasadas ou devolvidas dos últimos {score_days} dias. Se não for ao restaurante, um programa dá a entrega a outro e conta como devolvida. Abaixo de {warning} recebe um aviso automático. Só uma pessoa o pode limitar, pausar ou bloquear.",
  review: "Cada decisão vem com uma mensagem. A pedido, uma pessoa revê-a em {answer_days} dias.",
  choices: "As suas últimas comparações",
  no_choices: "Não esteve entre os estafetas mais próximos em nenhuma encomenda recente.",
  chosen: "Foi escolhido, com {door} até à porta.",
  dearer: "Precisava de {door} até à porta. Os clientes teriam esperado mais {more} no total.",
  no_place: "Não encaixava no seu veículo, turno ou outras entregas.",
  declined: "Tinha-a recusado, perdido ou devolvido.",
  unfit: "Estava fora do turno, em pausa ou sem posição recente.",
  pay_waits:
    "Um pagamento para o qual não entrou dinheiro pode aguardar uma verificação antes de ser feito.",
  short_pay: "Ganha {base} por entrega e {per_km} por quilómetro.",
  short_pay_miles: "Ganha {base} por entrega e {per_km} por milha.",
  short_system:
    "Um programa faz as ofertas, segue a sua posição enquanto trabalha e mantém uma pontuação de qualidade. Pode pedir que uma pessoa reveja uma decisão.",
  read_all: "Ler todas as regras",
};
