import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  lines: "Rua, número e andar",
  lines_number_first: "Número, rua e andar",
  door: "Porta",
  pin_hint: "O estafeta vai para este ponto. Escolha uma sugestão ou toque no mapa para o mudar.",
  pin_missing: "Escolha uma morada sugerida ou toque na entrada no mapa.",
  required: "Este campo é obrigatório.",
  coordinates: "Coordenadas",
  coordinates_hint: "Copie-as de uma app de mapas, por exemplo {example}.",
  use_position: "Usar a minha localização",
  no_position: "O dispositivo não deu a localização. Indique o local à mão.",
  pin_old: "O marcador ainda está na morada anterior. Escolha uma sugestão ou mova o marcador.",
  pin_right: "O marcador está certo",
  pin_far: "O marcador está a {distance} de {place}. O estafeta vai ao marcador.",
  pin_elsewhere: "O marcador está em {place}, que não é esta rua. O estafeta vai ao marcador.",
  pin_rough: "O mapa só conhece a rua. Mova o marcador para a porta.",
  move_pin: "Levar o marcador para lá",
  number_missing: "Acrescente o número ou mova o marcador para a porta.",
};
