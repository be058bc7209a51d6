import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  payer_name: "Nome do titular da conta",
  payer_email: "Endereço de e-mail",
  payer_phone: "Telemóvel registado no seu banco",
  payer_code: "Código de seis dígitos da app do seu banco",
  check: "Verifique: {field}",
  at_once: "Paga já. Se o restaurante recusar, o dinheiro é devolvido automaticamente.",
  go_on: "Continuar para {name}",
  in_bank_app: "Abra a app do seu banco e confirme lá o pagamento.",
  paid_already: "Já pagou? Avançamos assim que o seu banco nos avisar.",
  other_way: "Pagar de outra forma",
  not_completed: "O pagamento com {name} não foi concluído.",
  unowed:
    "Devolvemos-lhe {amount} por {name}, porque esta encomenda não usou esse valor. Pode demorar alguns dias.",
  new_total:
    "Pague todo o novo total. O primeiro pagamento será devolvido, o que pode demorar alguns dias.",
  result_waiting: "O seu banco ainda não confirmou o pagamento",
  result_paid: "Recebemos o seu pagamento",
  result_failed: "O pagamento não foi efetuado",
  result_returned: "Este pagamento não foi usado e será devolvido",
  go_back: "Para seguir a encomenda, volte à app ou ao navegador onde a fez.",
  show_here: "Entrar e ver aqui",
  twice: "Se já pagou, aguarde. Um segundo pagamento demora dias a ser devolvido.",
  finish_change: "Se estava a alterar o pedido, conclua lá a alteração.",
  comes_back: "O que pagou e não deve é devolvido automaticamente.",
};
