import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  methods: "Carteiras e métodos locais",
  methods_about:
    "Ative um método primeiro na Stripe e depois aqui. Os clientes veem-no dentro de um minuto.",
  flow_card: "Funciona como um cartão",
  flow_hold: "Reservado e cobrado na entrega",
  flow_at_once: "Pago de imediato; uma recusa é reembolsada",
  trial: "Testar a Stripe",
  trial_about:
    "Com chaves de teste, ensaia uma cobrança e um pagamento na Stripe. As suas contas não mudam. As chaves reais são recusadas.",
  start: "Iniciar o teste",
  hold: "Reserva",
  capture: "Cobrança",
  refund: "Reembolso",
  webhook: "Webhook",
  account: "Conta ligada",
  transfer: "Transferência",
  passed: "Passou",
  failed: "Falhou",
  skipped: "Não testado",
  waits: "Aguarda por si",
  fill_in: "Preencha os dados de teste da Stripe e repita",
  funds:
    "Na Stripe há {available} disponíveis e {pending} pendentes. As transferências precisam de {needed}.",
  covered: "Pagar só até {date}",
  execution: "O banco paga em",
  date_passed:
    "A data do ficheiro, {date}, já passou. Se o banco ainda não o tem, descarregue-o com uma nova data.",
  names:
    "Os ficheiros SEPA não têm acentos: o banco pode perguntar se «Simoes» é «Simões». Confirme, e verifique qualquer outra diferença.",
  exports: "Contabilista",
  month: "As contas de um período",
  month_about: "Um ZIP com o diário, os pagamentos e todos os documentos em PDF e XML.",
  get_month: "Descarregar as contas",
  get_tables: "Só as tabelas",
  sellers: "Relatório anual de vendedores (DAC7)",
  tax_number: "Número fiscal da sua empresa, para o ficheiro XML",
  sellers_lack:
    "Vendedores sem dados fiscais completos ({count}): {names}. Introduza-os nas suas páginas, em Pessoas.",
  without_them: "Descarregar {year} sem eles",
  sellers_about:
    "Entrega até 31 de janeiro. O ficheiro XML segue o formato da OCDE. Na tabela, a coluna details_missing mostra a quem faltam dados fiscais.",
};
