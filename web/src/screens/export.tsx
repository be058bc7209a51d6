/** Downloads all personal data of the user. */

import { useSignal } from "@preact/signals";
import { call } from "../core/api/nodes.ts";
import { explain } from "../core/api/problems.ts";
import { guest } from "../core/login/session.ts";
import { t } from "../core/texts/account/index.ts";
import { t as visitText } from "../core/texts/visits/index.ts";
import { Button } from "../ui/forms/button.tsx";
import { cityNames } from "./city-names.ts";
import { saveFile } from "./save.tsx";

export const ExportCard = () => {
  const problem = useSignal<string | undefined>();
  const take = async () => {
    problem.value = undefined;
    try {
      const archive = await call("POST /v1/me/export", { city: guest.value?.city });
      saveFile("my-data.json", JSON.stringify(archive, null, 2));
      if (archive.missing?.length) {
        problem.value = visitText("export_missing", { cities: cityNames(archive.missing) });
      }
    } catch (error) {
      problem.value = explain(error).text;
    }
  };
  return (
    <section class="card stack">
      <h2>{t("export")}</h2>
      <p class="soft">{t("export_hint")}</p>
      <Button icon="receipt" onPress={take}>
        {t("download")}
      </Button>
      {problem.value && (
        <p class="problem" role="alert">
          {problem.value}
        </p>
      )}
    </section>
  );
};
