import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  title: "Localizador",
  about:
    "Esta aplicação só partilha a sua localização enquanto está no ecrã. Um localizador gratuito continua com o telemóvel no bolso ou durante a navegação.",
  off_shift: "As localizações recebidas fora do seu turno são logo descartadas.",
  install: "1. Instale um localizador",
  which: "Localizador",
  traccar_about: "Pode iniciá-lo e pará-lo na página do turno.",
  owntracks_about: "Inicia-se e para-se na própria aplicação.",
  connect: "2. Ligue-o",
  key_about: "O localizador precisa de uma chave. Ela só serve para enviar a sua localização.",
  replaces:
    "Para ligar outra aplicação ou outro telemóvel, crie uma nova chave. A anterior deixa de funcionar.",
  make: "Criar uma chave",
  make_new: "Criar uma nova chave",
  set_up: "Configurar {app}",
  key_once: "A ligação contém a sua chave e só é mostrada agora. Não a partilhe.",
  owntracks_links:
    "Permita primeiro a configuração externa nas definições do OwnTracks. Desative-a depois.",
  by_hand: "Introduzir as definições à mão",
  server: "URL do servidor",
  identifier: "Identificador do dispositivo",
  user: "Nome de utilizador",
  password: "Palavra-passe",
  traccar_settings:
    "Escolha a precisão máxima, a distância 0 e um intervalo de 5 segundos. Desative a deteção de paragens.",
  owntracks_settings: "Escolha o modo de ligação HTTP e um intervalo de 10 segundos.",
  copy: "Copiar",
  copied: "Copiado",
  selected: "O texto está selecionado. Copie-o.",
  run: "3. Use-o durante os turnos",
  allow:
    "Permita que o localizador use sempre a sua localização e desative para ele a poupança de bateria.",
  owntracks_modes: "No OwnTracks, escolha o modo «Move» para o turno e «Quiet» no fim.",
  start: "Iniciar Traccar",
  stop: "Parar Traccar",
  start_about: "Partilha a sua localização com o ecrã apagado.",
  stop_about: "Assim poupa bateria até ao próximo turno.",
  invite: "Partilhar a localização com o ecrã apagado",
  yours: "O seu localizador",
  active: "Chave válida",
  heard: "Último sinal: {day}, {time}",
  not_heard: "Ainda sem sinal. Inicie-o e espere alguns segundos.",
  end: "Anular a chave",
};
