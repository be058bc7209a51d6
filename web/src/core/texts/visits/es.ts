import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  home_silent:
    "La ciudad donde se registró no responde. Inténtelo más tarde. Si ya ha usado aquí su cuenta confirmada, puede iniciar sesión con un código.",
  link_title: "¿Es esta su cuenta?",
  link_why:
    "En {city} ya hay una cuenta de {contact}. Confirme una vez que es suya. Conserva sus pedidos, y un solo inicio de sesión abrirá las dos.",
  link_password: "Contraseña en {city}",
  link_wrong: "Esta no es la contraseña de la cuenta de {city}.",
  link: "Vincular cuentas",
  link_not: "Entrar sin vincular",
  orders_silent: "{city} no responde. Sus pedidos de allí pueden faltar o no estar al día.",
  orders_need_login: "{city} mostrará sus pedidos cuando inicie sesión allí.",
  export_missing:
    "El archivo está incompleto. No incluye: {cities}. Descárguelo de nuevo más tarde.",
  erasure_pending:
    "Aún sin confirmar: {cities}. Los datos de allí se borrarán automáticamente cuando la ciudad responda y terminen los pedidos en curso.",
  in_all_cities: "Se aplica a todas las ciudades.",
  login_fresh: "Por su seguridad, vuelva a entrar. Lo que ha escrito se conserva.",
  second_factor: "Segundo factor",
  use_passkey: "Usar llave de acceso",
  passkey_failed: "El dispositivo no dio una llave de acceso. Reinténtalo o elige otra forma.",
  factor_code: "Código de tu app de autenticación o de recuperación",
  recovery_code: "Código de recuperación",
  factor_lost: "Si lo has perdido todo, un operador puede restablecer tu segundo factor.",
  factor_locked:
    "Demasiados códigos incorrectos. Usa una llave de acceso o un código de recuperación, o espera.",
  own_contact: "Entra con el contacto actual de tu cuenta: {contact}",
  passkey_elsewhere: "Tu llave de acceso solo vale en la dirección donde la añadiste.",
};
