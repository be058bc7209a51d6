/** Steps that are done in the configuration files of the nodes. They show the lines to set. */

import { inCity } from "../../core/cities.ts";
import type { City } from "../../core/schema.ts";
import { t } from "../../core/texts/desk-opening/index.ts";
import { city } from "../../screens/city.ts";
import { may } from "../rights.ts";
import { ChannelsLink } from "./channels.tsx";
import { openingPage } from "./checklist.ts";
import { Copyable } from "./copyable.tsx";
import type { StepProps } from "./steps.ts";

/** Degrees around the city's centre that the suggested map covers. */
const MAP_REACH = 0.15;

/** `first` follows the text `NAME_how`, and `manual` is a page in `docs/operate`. */
type Recipe = { first?: string[]; lines: string[]; manual: string };

const recipes = ({ slug, centre }: City, publicUrl: string): Record<string, Recipe> => {
  const corners = [-MAP_REACH, MAP_REACH].flatMap((by) => [centre.lng + by, centre.lat + by]);
  const extract = `region.osm.pbf --bbox ${corners.map((it) => it.toFixed(2)).join(",")}`;
  const url = publicUrl.startsWith("https:") ? publicUrl : `https://${slug}.example.net`;
  return {
    payments: {
      first: [inCity(`${url}/v1/gateway/stripe`)],
      lines: [
        "[payments]",
        'gateway = "stripe"',
        'public_key = "pk_live_YOURS"',
        'key_file = "secrets/stripe-key"',
        'webhook_secret_file = "secrets/stripe-webhook"',
      ],
      manual: "payments",
    },
    messages: {
      lines: [
        "[notices]",
        'adapter = "http"',
        'email_url = "smtps://user@mail.example.net"',
        'mail_from = "orders@example.net"',
        'mail_password_file = "secrets/mail-password"',
        // A city with HTTPS has its addresses, and must keep all of them.
        ...(url === publicUrl ? [] : ["", "[http]", `public_urls = ["${url}"]`]),
      ],
      manual: "messages",
    },
    map: {
      first: [
        `fdctl map make ${extract} --out ${slug}.map`,
        `fdctl map roads ${extract} --out ${slug}.roads`,
      ],
      lines: ["[map]", `file = "${slug}.map"`, `roads = "${slug}.roads"`],
      manual: "map",
    },
    backup: {
      first: ["fdctl backup status"],
      lines: [
        "[backup]",
        `to = "s3://fd-backup/${slug}"`,
        'credentials_file = "secrets/backup-credentials"',
        `vault = { to = "s3://fd-vault/${slug}", credentials_file = "secrets/vault-credentials" }`,
      ],
      manual: "backup",
    },
    webhooks: { lines: ["[webhooks]", "plain_on_loopback = false"], manual: "configuration" },
  };
};

export const ConfigurationStep = ({ step: { step, test_only }, publicUrl }: StepProps) => {
  const known = city().value;
  const recipe = known && recipes(known, publicUrl)[step];
  if (!recipe) return null;
  const how = t.find(`${step}_how`);
  return (
    <>
      {step === "messages" && test_only && may("operator") && (
        <a href={openingPage("codes")}>{t("codes")}</a>
      )}
      {step === "messages" && <ChannelsLink />}
      {how && <p>{how}</p>}
      {recipe.first && <Copyable text={recipe.first.join("\n")} />}
      <p>{t("configure")}</p>
      <Copyable text={recipe.lines.join("\n")} />
      {step === "payments" && (
        <>
          <p>{t("without_cards")}</p>
          <Copyable text={'[payments]\ngateway = "none"'} />
        </>
      )}
      <p class="soft small">{t("manual", { page: `docs/operate/${recipe.manual}.md` })}</p>
    </>
  );
};
