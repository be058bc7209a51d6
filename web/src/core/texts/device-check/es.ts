import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  title: "Comprobar este dispositivo",
  about: "Pruebe cada punto. Se tarda unos minutos.",
  try: "Probar",
  yes: "Sí",
  no: "No",
  untried: "Sin probar",
  open: "Aún sin resultado",
  works: "Funciona",
  partly: "Funciona en parte",
  fails: "No funciona",
  late: "El dispositivo no respondió a tiempo. Si pregunta algo, responda y pruebe de nuevo.",
  needs_https: "Hace falta una dirección que empiece por https://. Pídala al operador.",
  report: "Resultado para el operador",
  copy: "Copiar el resultado",
  copied: "Copiado",
  not_copied: "Seleccione el texto y cópielo.",
  sound: "Sonido",
  sound_question: "¿Ha oído la alarma, con volumen suficiente para trabajar?",
  sound_apple:
    "Termine las llamadas, quite el modo silencio y los auriculares, y suba el volumen mientras suena.",
  sound_android: "Suba el volumen multimedia y quite «No molestar» y los auriculares.",
  sound_desktop: "Compruebe el altavoz, su volumen y que esta pestaña no esté silenciada.",
  push: "Notificaciones",
  push_question: "La ciudad ha enviado un mensaje de prueba. ¿Ha aparecido?",
  push_seen: "Ha llegado un mensaje real de la ciudad.",
  local_question: "Este dispositivo ha creado él mismo un mensaje de prueba. ¿Ha aparecido?",
  local_seen:
    "El dispositivo muestra sus propios mensajes, pero la ciudad aún no puede enviarlos. Avise al operador.",
  push_apple:
    "Permítalas para esta app en Ajustes › Notificaciones. Desactive los modos de concentración.",
  push_android:
    "Permítalas en los ajustes del sitio del navegador y en Ajustes › Aplicaciones. Quite «No molestar» y el ahorro de batería.",
  push_desktop:
    "Permítalas en el icono junto a la dirección, y para este navegador en los ajustes del ordenador.",
  location: "Ubicación",
  location_found: "Precisión de {metres} m, tras {seconds} s.",
  location_found_miles: "Precisión de {metres} ft, tras {seconds} s.",
  location_tracker: "Con la pantalla apagada, solo un rastreador envía posiciones.",
  location_outside: "Luego pruebe de nuevo al aire libre.",
  location_apple:
    "En Ajustes › Privacidad y seguridad › Localización, permita los sitios web de Safari, con ubicación exacta.",
  location_android:
    "Active la ubicación. Permítala en los ajustes del sitio, y dé al navegador la ubicación precisa en Ajustes › Aplicaciones.",
  location_desktop: "Permita la ubicación en el icono junto a la dirección, o use un móvil.",
  screen: "Pantalla encendida",
  screen_question:
    "No toque el dispositivo durante más tiempo del que suele tardar en apagarse. ¿Ha seguido encendida la pantalla?",
  screen_held: "El ahorro de batería aún puede apagarla. Mantenga el dispositivo cargado.",
  screen_apple:
    "Quite el modo de bajo consumo y use iOS 18.4 o posterior. O ponga Ajustes › Pantalla y brillo › Bloqueo automático en Nunca.",
  screen_android:
    "Quite el ahorro de batería, o elija el mayor tiempo de espera en Ajustes › Pantalla.",
  screen_desktop: "Desactive la suspensión en los ajustes de energía.",
  storage: "Almacenamiento",
  storage_kept:
    "Se han guardado y leído un texto y un archivo. El navegador ha aceptado conservarlos.",
  storage_loose:
    "Se puede guardar, pero el navegador puede borrar los datos, y con ellos su sesión.",
  storage_install: "Elija «Instalar aplicación» en el menú del navegador.",
  storage_room: "Deje algo de espacio libre en el dispositivo.",
  storage_broken:
    "Use una ventana no privada, permita que este sitio guarde datos y libere espacio. Luego abra la app de nuevo.",
  print: "Impresión",
  print_question: "¿Ha salido el tique de prueba, entero y en una página?",
  print_dialog: "Si se abrió un diálogo, alguien debe confirmar allí cada tique.",
  print_unreported:
    "El navegador no ha informado de la impresión, así que los tiques reales esperarían con un aviso. Actualice el navegador o use otro.",
  print_apple:
    "La impresora necesita AirPrint y la misma wifi que este dispositivo. Elíjala en el diálogo de impresión.",
  print_android:
    "Instale el servicio de impresión del fabricante y elija la impresora en el diálogo de impresión.",
  print_desktop:
    "Ponga la impresora de tiques como predeterminada, con papel de 80 mm y sin encabezados ni pies.",
  test_ticket: "Tique de prueba. No es un pedido.",
};
