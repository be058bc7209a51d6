import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  title: "Escolha o seu acesso",
  facts:
    "Vai gerir {name}, com a moeda {currency} e o fuso horário {zone}. Estes três dados não podem ser alterados depois.",
  sample:
    "Esta é a cidade de exemplo. Para a sua, execute fdnode serve com uma pasta vazia e a opção --name.",
  contact_hint: "Use um contacto real: é para lá que vão os códigos e os avisos.",
  password_hint: "Pelo menos 8 caracteres.",
  begin: "Começar a configuração",
  taken: "Uma conta de cliente já tem este contacto. Use outro.",
  incomplete: "Esta ligação está incompleta ou desatualizada. Copie a ligação inteira do terminal.",
  used: "Esta ligação já foi usada",
  used_what:
    "Inicie sessão com a palavra-passe que escolheu. Se a esqueceu, execute fdnode recover no servidor.",
  open: "Abrir a aplicação",
};
