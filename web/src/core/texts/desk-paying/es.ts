import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  methods: "Monederos y métodos locales",
  methods_about:
    "Active un método primero en Stripe y luego aquí. Los clientes lo ven en un minuto.",
  flow_card: "Funciona como una tarjeta",
  flow_hold: "Se reserva y se cobra al entregar",
  flow_at_once: "Se paga al momento; un rechazo se reembolsa",
  trial: "Probar Stripe",
  trial_about:
    "Con claves de prueba, ensaya un cobro y un pago en Stripe. Sus cuentas no cambian. Las claves reales se rechazan.",
  start: "Iniciar la prueba",
  hold: "Reserva",
  capture: "Cobro",
  refund: "Reembolso",
  webhook: "Webhook",
  account: "Cuenta conectada",
  transfer: "Transferencia",
  passed: "Correcto",
  failed: "Ha fallado",
  skipped: "Sin probar",
  waits: "Le espera",
  fill_in: "Rellene los datos de prueba de Stripe y repita",
  funds:
    "En Stripe hay {available} disponibles y {pending} pendientes. Las transferencias necesitan {needed}.",
  covered: "Pagar solo hasta el {date}",
  execution: "El banco paga el",
  date_passed:
    "La fecha del fichero, {date}, ya pasó. Si su banco aún no lo tiene, descárguelo de nuevo con otra fecha.",
  names:
    "Los ficheros SEPA no llevan tildes: su banco puede preguntar si «Munoz» es «Muñoz». Confírmelo, y revise cualquier otra diferencia.",
  exports: "Gestoría",
  month: "Las cuentas de un periodo",
  month_about: "Un ZIP con el diario, los pagos y todos los documentos en PDF y XML.",
  get_month: "Descargar las cuentas",
  get_tables: "Solo las tablas",
  sellers: "Informe anual de vendedores (DAC7)",
  tax_number: "Número fiscal de su empresa, para el archivo XML",
  sellers_lack:
    "Vendedores sin datos fiscales completos ({count}): {names}. Introdúzcalos en sus páginas, en Personas.",
  without_them: "Descargar {year} sin ellos",
  sellers_about:
    "Vence el 31 de enero. El archivo XML sigue el formato de la OCDE. En la tabla, la columna details_missing indica a quién le faltan datos fiscales.",
};
