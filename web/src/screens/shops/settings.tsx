/** A restaurant's choices about its own business, and the link and QR code of its page. */

import { renderSVG } from "uqr";
import { answer, call } from "../../core/api/nodes.ts";
import { useContent } from "../../core/api/store.ts";
import { money } from "../../core/format.ts";
import type { Shop, ShopPatch } from "../../core/schema.ts";
import { t as shop } from "../../core/texts/shops/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field } from "../../ui/forms/field.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { toast } from "../../ui/layout/toast.tsx";
import { QrCode } from "../../ui/qr-code.tsx";
import { Skeleton } from "../../ui/skeleton.tsx";
import { sends } from "../channels.ts";
import { NumberField } from "../number-field.tsx";
import { saveFile } from "../save.tsx";
import { LinkLine, RefusalNote, refusalText, useFields, useSending } from "./parts.tsx";

const BUTTON_STYLE =
  "display:inline-block;padding:.75em 1.5em;border-radius:.5em;background:#222;color:#fff";

export const useShop = (id: string) => {
  const read = () => answer("GET /v1/restaurant/{id}/shop", { path: { id } });
  const content = useContent<Shop>(`shop/${id}`, read);
  return { value: content.value, error: content.error, reload: () => content.refresh(read) };
};

export const ShopCredit = ({ of }: { of: Shop }) => (
  <p class="soft">
    {shop("credit_left", { amount: money(of.credit_left) })}
    {of.debt && of.debt.amount > 0 && <b> · {shop("debt", { amount: money(of.debt) })}</b>}
  </p>
);

const slugOf = (typed: string) =>
  typed
    .normalize("NFD")
    .replace(/\p{M}/gu, "")
    .toLowerCase()
    .replaceAll("ß", "ss")
    .match(/[a-z\d]+/g)
    ?.join("-") ?? typed;

export const ShopSettings = ({ id }: { id: string }) => {
  const { value, error, reload } = useShop(id);
  if (!value) return error ? <RefusalNote text={refusalText(error)} /> : <Skeleton />;
  return (
    <div class="stack">
      <Choices key={value.slug} id={id} saved={value} onSaved={reload} />
      <OwnPage url={value.page_url} />
    </div>
  );
};

const Choices = ({ id, saved, onSaved }: { id: string; saved: Shop; onSaved: () => unknown }) => {
  const [patch, set] = useFields<ShopPatch>({});
  const { problem, send } = useSending();
  const of = { ...saved, ...patch };
  const save = async () => {
    await call("PATCH /v1/restaurant/{id}/shop", {
      path: { id },
      body: { ...patch, slug: patch.slug ? slugOf(patch.slug) : undefined },
    });
    await onSaved();
    toast({ text: shop("saved"), kind: "good" });
  };
  return (
    <section class="card stack">
      <OneOf
        label={shop("who_delivers")}
        value={of.delivered_by ?? "city"}
        options={(["city", "restaurant", "both"] as const).map((value) => ({
          value,
          text: shop(`by_${value}`),
        }))}
        onChange={(delivered_by) => set({ delivered_by })}
      />
      {of.delivered_by !== "city" && (
        <NumberField
          label={shop("ride")}
          hint={shop("ride_hint")}
          unit="count"
          least={1}
          most={120}
          value={of.ride_minutes}
          onChange={(ride_minutes) => set({ ride_minutes })}
        />
      )}
      {(["sms", "hidden"] as const)
        .filter((it) => it !== "sms" || sends(it))
        .map((name) => (
          <Switch
            key={name}
            label={shop(name)}
            on={of[name] ?? false}
            onChange={(on) => set({ [name]: on })}
          />
        ))}
      <Field
        label={shop("slug")}
        hint={shop("slug_hint")}
        maxLength={40}
        value={{ value: of.slug ?? "" }}
        onInput={(slug) => set({ slug })}
      />
      <RefusalNote text={problem} />
      <Button kind="main" onPress={() => send(save)}>
        {shop("save")}
      </Button>
    </section>
  );
};

const OwnPage = ({ url }: { url: Shop["page_url"] }) => (
  <section class="card stack" aria-label={shop("own_page")}>
    <h2>{shop("own_page")}</h2>
    {url ? (
      <>
        <LinkLine label={shop("link")} text={url} />
        <QrCode text={url} />
        <Button
          icon="download"
          onPress={() =>
            saveFile(
              "qr-code.svg",
              new Blob([renderSVG(url, { border: 4, ecc: "M" })], { type: "image/svg+xml" }),
            )
          }
        >
          {shop("download")}
        </Button>
        <LinkLine
          label={shop("button")}
          text={`<a href="${url}" style="${BUTTON_STYLE}">${shop("order_online")}</a>`}
        />
      </>
    ) : (
      <p class="soft">{shop("no_page")}</p>
    )}
  </section>
);
