import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  title: "Entregas disponíveis",
  take: "Aceitar entrega",
  take_back: "Retomar",
  gone: "Esta entrega já não está livre. Talvez outro estafeta tenha sido mais rápido.",
  silent:
    "O seu telemóvel não enviou a localização durante vários minutos. Durante a entrega, mantenha esta aplicação no ecrã ou use um localizador.",
  no_progress:
    "Passou muito tempo sem se aproximar ou sem recolher a comida. Isto baixa a sua pontuação de qualidade.",
  kitchen_late:
    "O restaurante está atrasado, por isso fica livre para outras entregas. A sua pontuação de qualidade não muda.",
  removed: "O apoio vai dar esta entrega a outro estafeta.",
  shift_ended: "O seu turno terminou antes de recolher a comida.",
  end_shift: "Devolver e terminar o turno",
  end_shift_detail:
    "Ao terminar o turno, devolve tudo o que não recolheu. Ainda tem de entregar o que leva no saco.",
};
