/** Page on which the user chooses a city, and the link to it. */

import { useSignal } from "@preact/signals";
import {
  cities,
  findCity,
  hasCities,
  type ListedCity,
  linkedCity,
  openCity,
  startIn,
} from "../core/cities.ts";
import { small } from "../core/device/device.ts";
import { t } from "../core/texts/cities/index.ts";
import { Button, ButtonLink } from "../ui/forms/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { Shell } from "../ui/layout/shell.tsx";
import { Row, Rows } from "../ui/row.tsx";
import { cityAt, positionOfDevice } from "./find-city.ts";
import "./city-list.css";

/** Address in a city of the page that was asked for, unless that names another city. */
const addressIn = ({ slug }: ListedCity) =>
  linkedCity(location.href) === undefined
    ? `${location.pathname}${location.search ? `${location.search}&` : "?"}city=${slug}`
    : startIn(slug);

export const CityList = () => {
  const isLost = useSignal(false);
  const locate = async () => {
    const city = await positionOfDevice().then(cityAt, () => undefined);
    if (city) location.assign(addressIn(city));
    isLost.value = !city;
  };
  const last = findCity(small.read<number>("last-city"));
  const back = last && { back: { href: startIn(last.slug) } };
  return (
    <Shell title={t("choose")} app={t("choose")} menu="none" connection="on" {...back}>
      <div class="city-list stack">
        {Boolean(linkedCity(location.href)) && <p role="alert">{t("unknown")}</p>}
        <Button icon="map" onPress={locate}>
          {t("locate")}
        </Button>
        {isLost.value && <p role="alert">{t("not_located")}</p>}
        <Rows>
          {cities.value
            .toSorted((a, b) => a.name.localeCompare(b.name))
            .map((city) => (
              <Row
                key={city.slug}
                picture={<Icon name="city" />}
                title={<bdi>{city.name}</bdi>}
                href={addressIn(city)}
              />
            ))}
        </Rows>
      </div>
    </Shell>
  );
};

/** Names the city of the page and leads to the list. A city alone shows nothing. */
export const CitySwitch = ({ href = startIn() }: { href?: string }) => {
  const city = openCity.value?.name;
  return hasCities() && city ? (
    <div class="city-switch">
      <ButtonLink icon="city" href={href} label={t("change", { city })}>
        <bdi>{city}</bdi>
        <Icon name="down" />
      </ButtonLink>
    </div>
  ) : null;
};
