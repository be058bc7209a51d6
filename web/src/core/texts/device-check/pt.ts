import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  title: "Verificar este dispositivo",
  about: "Teste cada ponto. Demora poucos minutos.",
  try: "Testar",
  yes: "Sim",
  no: "Não",
  untried: "Por testar",
  open: "Ainda sem resultado",
  works: "Funciona",
  partly: "Funciona em parte",
  fails: "Não funciona",
  late: "O dispositivo não respondeu a tempo. Se perguntar algo, responda e teste de novo.",
  needs_https: "É preciso um endereço começado por https://. Peça-o ao operador.",
  report: "Resultado para o operador",
  copy: "Copiar o resultado",
  copied: "Copiado",
  not_copied: "Selecione o texto e copie-o.",
  sound: "Som",
  sound_question: "Ouviu o alarme, com volume suficiente para trabalhar?",
  sound_apple:
    "Termine as chamadas, desligue o modo de silêncio e os auscultadores e aumente o volume enquanto toca.",
  sound_android: "Aumente o volume de multimédia e desligue «Não incomodar» e os auscultadores.",
  sound_desktop: "Verifique o altifalante, o volume e se este separador está sem som.",
  push: "Notificações",
  push_question: "A cidade enviou uma mensagem de teste. Apareceu?",
  push_seen: "Chegou uma mensagem real da cidade.",
  local_question: "Este dispositivo criou ele próprio uma mensagem de teste. Apareceu?",
  local_seen:
    "O dispositivo mostra as suas mensagens, mas a cidade ainda não as pode enviar. Avise o operador.",
  push_apple:
    "Permita-as para esta app em Definições › Notificações. Desligue os modos de concentração.",
  push_android:
    "Permita-as nas definições do site e em Definições › Aplicações. Desligue «Não incomodar» e a poupança de bateria.",
  push_desktop:
    "Permita-as no ícone junto ao endereço e, para este navegador, nas definições do computador.",
  location: "Localização",
  location_found: "Precisão de {metres} m, após {seconds} s.",
  location_found_miles: "Precisão de {metres} ft, após {seconds} s.",
  location_tracker: "Com o ecrã desligado, só um localizador envia posições.",
  location_outside: "Depois teste de novo ao ar livre.",
  location_apple:
    "Em Definições › Privacidade e segurança › Serviços de localização, permita os sites do Safari, com localização exata.",
  location_android:
    "Ligue a localização. Permita-a nas definições do site e dê ao navegador a localização exata em Definições › Aplicações.",
  location_desktop: "Permita a localização no ícone junto ao endereço, ou use um telemóvel.",
  screen: "Ecrã ligado",
  screen_question:
    "Não toque no dispositivo durante mais tempo do que costuma levar a apagar-se. O ecrã ficou ligado?",
  screen_held: "A poupança de bateria ainda o pode desligar. Mantenha o dispositivo carregado.",
  screen_apple:
    "Desligue o modo de baixo consumo e use o iOS 18.4 ou posterior. Ou ponha Definições › Ecrã e brilho › Bloqueio automático em Nunca.",
  screen_android:
    "Desligue a poupança de bateria, ou escolha o maior tempo limite em Definições › Ecrã.",
  screen_desktop: "Desligue a suspensão nas definições de energia.",
  storage: "Armazenamento",
  storage_kept: "Um texto e um ficheiro foram guardados e lidos. O navegador aceitou mantê-los.",
  storage_loose:
    "É possível guardar, mas o navegador pode apagar os dados, e com eles a sua sessão.",
  storage_install: "Escolha «Instalar aplicação» no menu do navegador.",
  storage_room: "Mantenha algum espaço livre no dispositivo.",
  storage_broken:
    "Use uma janela não privada, permita que este site guarde dados e liberte espaço. Depois abra a app de novo.",
  print: "Impressão",
  print_question: "O talão de teste saiu, inteiro e numa só página?",
  print_dialog: "Se abriu uma janela, alguém tem de confirmar aí cada talão.",
  print_unreported:
    "O navegador não comunicou a impressão, pelo que os talões reais ficariam à espera com um aviso. Atualize o navegador ou use outro.",
  print_apple:
    "A impressora precisa de AirPrint e da mesma rede Wi-Fi. Escolha-a na janela de impressão.",
  print_android:
    "Instale o serviço de impressão do fabricante e escolha a impressora na janela de impressão.",
  print_desktop:
    "Torne a impressora de talões a predefinida, com papel de 80 mm e sem cabeçalhos nem rodapés.",
  test_ticket: "Talão de teste. Não é um pedido.",
};
