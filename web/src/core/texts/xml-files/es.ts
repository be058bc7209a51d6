import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  company: "Introduzca la razón social y la dirección en Ciudad › Puesta en marcha.",
  country:
    "No se conoce el país de la ciudad. Quien administra los servidores debe indicar city.country.",
  tax_number: "Introduzca primero el número fiscal de su empresa.",
  no_seller:
    "Ningún vendedor tiene aún sus datos fiscales completos, y el archivo quedaría vacío. Complételos primero.",
  company_address:
    "A la dirección de la plataforma le faltan código postal y localidad. Sus operadores los añaden en Ciudad › Puesta en marcha.",
  company_number:
    "El NIF de la plataforma no es válido. Sus operadores lo corrigen en Ciudad › Puesta en marcha.",
  support:
    "La factura necesita el teléfono y el correo de soporte. Los operadores de la plataforma los introducen en Ciudad › Puesta en marcha.",
  restaurant_postcode:
    "Falta el código postal del restaurante. Su titular lo introduce en «Datos fiscales», en la página de pagos.",
  restaurant_number:
    "El perfil del restaurante necesita un NIF-IVA válido. Si no lo tiene, su titular indica en «Datos fiscales» un correo (Alemania) o el SIREN como número de registro (Francia).",
  buyer_address:
    "La dirección del comprador necesita calle, código postal y localidad. Elija «Cambiar el nombre del recibo» en el pedido.",
  buyer_number:
    "El NIF del comprador no es válido. Elija «Cambiar el nombre del recibo» en el pedido, y corríjalo o déjelo vacío.",
  rate: "Francia no acepta el tipo impositivo o la moneda de esta factura. Use el PDF y avise al soporte.",
};
