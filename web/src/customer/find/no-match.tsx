/** Shown if the filters or the customer's allergens leave no result. */

import { t } from "../../core/texts/customer-find/index.ts";
import { avoided } from "../../screens/dishes/avoid.ts";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { clearFilters, isFiltered } from "./chosen.ts";

export const NoMatch = () => (
  <Empty
    icon="settings"
    title={t("nobody_like_this")}
    action={isFiltered() && <Button onPress={clearFilters}>{t("no_filters")}</Button>}
  >
    {avoided().allergens.length > 0 && t("only_stated")}
  </Empty>
);
