import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  company: "Introduza a firma e a morada em Cidade › Configuração.",
  country: "O país da cidade é desconhecido. Quem gere os servidores tem de definir city.country.",
  tax_number: "Introduza primeiro o número fiscal da sua empresa.",
  no_seller:
    "Ainda nenhum vendedor tem os dados fiscais completos, e o ficheiro ficaria vazio. Complete-os primeiro.",
  company_address:
    "Faltam o código postal e a localidade na morada da plataforma. Os operadores acrescentam-nos em Cidade › Configuração.",
  company_number:
    "O NIF da plataforma não é válido. Os operadores corrigem-no em Cidade › Configuração.",
  support:
    "A fatura precisa do telefone e do e-mail do apoio. Os operadores da plataforma introduzem-nos em Cidade › Configuração.",
  restaurant_postcode:
    "Falta o código postal do restaurante. O proprietário introdu-lo em «Dados fiscais», na página de pagamentos.",
  restaurant_number:
    "O perfil do restaurante precisa de um número de IVA válido. Sem ele, o proprietário indica em «Dados fiscais» um e-mail (Alemanha) ou o SIREN como número de registo (França).",
  buyer_address:
    "A morada do comprador precisa de rua, código postal e localidade. Escolha «Alterar o nome no recibo» no pedido.",
  buyer_number:
    "O NIF do comprador não é válido. Escolha «Alterar o nome no recibo» no pedido, e corrija-o ou deixe-o vazio.",
  rate: "A França não aceita a taxa ou a moeda desta fatura. Use o PDF e avise o apoio.",
};
