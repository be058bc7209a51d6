import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  waiting: "Esperan respuesta",
  all: "Todas las decisiones",
  none: "No hay nada",
  overdue: "Vencido",
  proposal: "Es solo una propuesta. Sin su confirmación caduca.",
  made: "Confirmar",
  dismissed: "Descartar",
  upheld: "Mantener",
  reversed: "Anular",
  hide: "Ocultar el contenido",
  made_what: "Se aplica ahora. La persona recibe un aviso y puede pedir una revisión.",
  dismissed_what: "No se retiene ni se oculta nada, y nada cuenta en la puntuación.",
  upheld_what: "La decisión se mantiene. Aún podrá anularla después.",
  reversed_what:
    "La restricción termina o la solicitud se aprueba. El pago y la puntuación se restituyen a cargo de la plataforma. Es definitivo.",
  to_reporter: "Respuesta al denunciante (opcional)",
  also: "Anular también estas",
  end_quarantine: "Terminar la cuarentena",
  end_what: "El repartidor vuelve a recibir ofertas.",
  notice:
    "Se avisa ya a los restaurantes. Deles al menos 15 días antes de subir la comisión, salvo que estén de acuerdo. Vacío significa de inmediato.",
  first_day: "Primer día",
  city_rate: "la de la ciudad",
  agreed_one: "Esto sube la comisión sin preaviso. El restaurante está de acuerdo.",
  agreed: "Esto sube la comisión sin preaviso. Todos los restaurantes están de acuerdo.",
};
