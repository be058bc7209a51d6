/** Form for the profile of a new or an existing restaurant, for owners and operators. */

import { type Signal, useSignal } from "@preact/signals";
import type { ComponentChildren, ComponentProps } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { addressOf, call } from "../../core/api/nodes.ts";
import { type Explained, explain } from "../../core/api/problems.ts";
import type { Capacity, Profile, Restaurant } from "../../core/schema.ts";
import { r } from "../../core/texts/restaurant/index.ts";
import { shared } from "../../core/texts/shared-later/index.ts";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { PhotoInput } from "../../ui/forms/photo-input.tsx";
import { Switch } from "../../ui/forms/switch.tsx";
import { useUnsaved } from "../../ui/forms/unsaved.ts";
import { Picture } from "../../ui/pictures/picture.tsx";
import { NumberField } from "../number-field.tsx";
import { AddressField } from "../places/address-field.tsx";
import { CuisineField } from "./cuisine-field.tsx";
import { profileOf } from "./profile.ts";
import "./restaurant.css";

const DEFAULTS = { minimum: 0, delivery_fee: 0, delivery_radius_m: 5_000, preparation_minutes: 20 };
/** Highest capacity that the server accepts. */
const MOST = 100_000;

type Changes = Partial<Profile>;
const COMPANY_CHANGES = ["same", "sold"] as const;
/** Reason why the legal name or the VAT id was replaced. */
export type CompanyChange = (typeof COMPANY_CHANGES)[number];
type ProfileForm = {
  /** Restaurant to change. `undefined` for a new one. */
  place?: Restaurant;
  capacity?: Signal<Capacity>;
  action: string;
  /** Saves the fields that the user has changed. `whole` has the other required ones too. */
  onSave: (changes: Changes, whole: Profile, company?: CompanyChange) => Promise<unknown>;
  /** Content below the button. */
  children?: ComponentChildren;
};

export const ProfileForm = ({ place, capacity, action, onSave, children }: ProfileForm) => {
  const changes = useSignal<Changes>({});
  const saved = useSignal(changes.value);
  useUnsaved(saved.value !== changes.value);
  const photo = useSignal<Blob | undefined>();
  const wrong = useSignal<Explained | undefined>();
  const failures = useSignal(0);
  const form = useRef<HTMLDivElement>(null);
  useEffect(
    () => form.current?.querySelector<HTMLElement>("[aria-invalid]")?.focus(),
    [failures.value],
  );
  const draft: Changes = { ...(place ? profileOf(place) : DEFAULTS), ...changes.value };
  const change = (more: Changes) => {
    changes.value = { ...changes.value, ...more };
    wrong.value = undefined;
  };
  const company = useSignal<CompanyChange | undefined>();
  const asksWhy = (["legal_name", "vat_id"] as const).some(
    (field) => place?.[field] && draft[field] && draft[field] !== place[field],
  );
  const lacksWhy = asksWhy && !company.value;
  const save = async () => {
    const { name, address, position } = draft;
    if (!(name && address && position) || lacksWhy) {
      failures.value++;
      return;
    }
    try {
      const taken = photo.value && (await call("POST /v1/images", { body: photo.value }));
      const changed = { ...changes.value, ...(taken && { picture: taken.hash }) };
      await onSave(
        changed,
        { hours: {}, ...draft, ...changed, name, address, position },
        asksWhy ? company.value : undefined,
      );
      saved.value = changes.value;
    } catch (error) {
      wrong.value = explain(error);
      failures.value++;
    }
  };
  const problems = wrong.value?.fields ?? {};
  const isChecked = failures.value > 0;
  const text = (field: "name" | "description" | "phone" | "legal_name" | "vat_id") => ({
    label: r(field),
    first: place?.[field] ?? "",
    problem: problems[`/${field}`],
    onInput: (typed: string) => change({ [field]: typed.trim() }),
  });
  const number = (field: keyof typeof DEFAULTS) => ({
    label: r(field),
    value: draft[field],
    problem: problems[`/${field}`],
    onChange: (value: number | null) => change({ [field]: value }),
  });
  const cover = draft.picture === "" ? undefined : place?.picture?.urls.at(-1)?.url;
  return (
    <div class="stack profile-form" ref={form}>
      <section class="card stack">
        <h2>{r("about")}</h2>
        <TextField
          {...text("name")}
          invalid={isChecked && !draft.name ? r("required") : undefined}
        />
        <AddressField
          isHere
          icon="pot"
          label={r("address")}
          lines={draft.address}
          point={draft.position}
          isChecked={isChecked}
          problem={problems["/position"] ? r("outside") : problems["/address"]}
          onChange={({ lines, point }) => change({ address: lines, position: point })}
        />
        <CuisineField values={draft.cuisines ?? []} onChange={(cuisines) => change({ cuisines })} />
        <TextField {...text("description")} optional lines={3} maxLength={500} />
        <Cover url={cover} photo={photo} onRemove={() => change({ picture: "" })} />
      </section>
      <section class="card stack">
        <h2>{r("business")}</h2>
        <p class="soft">{r("business_hint")}</p>
        <TextField {...text("phone")} type="tel" />
        <TextField {...text("legal_name")} />
        <TextField {...text("vat_id")} />
        {asksWhy && <CompanyChoice chosen={company} isMissing={isChecked && lacksWhy} />}
      </section>
      <section class="card stack">
        <h2>{r("orders")}</h2>
        <NumberField {...number("minimum")} unit="money" />
        <NumberField {...number("delivery_fee")} unit="money" hint={r("fee_hint")} />
        <NumberField {...number("delivery_radius_m")} unit="metres" least={100} most={50_000} />
        <NumberField {...number("preparation_minutes")} unit="count" least={1} most={180} />
        {capacity && <CapacityFields capacity={capacity} />}
        <Switch
          label={r("auto_accept")}
          detail={r("auto_accept_hint")}
          on={draft.auto_accept ?? false}
          onChange={(auto_accept) => change({ auto_accept })}
        />
      </section>
      {wrong.value && (
        <p class="problem" role="alert">
          {wrong.value.text}
        </p>
      )}
      <Button kind="main" large wide onPress={save}>
        {action}
      </Button>
      {children}
    </div>
  );
};

type CompanyChoice = { chosen: Signal<CompanyChange | undefined>; isMissing: boolean };

const CompanyChoice = ({ chosen, isMissing }: CompanyChoice) => (
  <div tabIndex={-1} aria-invalid={isMissing || undefined}>
    <OneOf
      label={r("why_company")}
      problem={isMissing ? r("required") : undefined}
      value={chosen.value}
      options={COMPANY_CHANGES.map((value) => ({
        value,
        text: r(`company_${value}`),
        detail: r(`company_${value}_about`),
      }))}
      onChange={(value) => {
        chosen.value = value;
      }}
    />
  </div>
);

type TextField = Omit<ComponentProps<typeof Field>, "value"> & { first: string };

const TextField = ({ first, ...field }: TextField) => (
  <Field maxLength={200} {...field} value={useText(first)} />
);

type Cover = { url?: string; photo: Signal<Blob | undefined>; onRemove: () => void };

const Cover = ({ url, photo, onRemove }: Cover) => (
  <>
    {url && !photo.value && (
      <div class="side wrap">
        <Picture size="large" src={addressOf(url)} alt={r("cover")} />
        <Button kind="quiet" onPress={onRemove}>
          {shared("remove_photo")}
        </Button>
      </div>
    )}
    <PhotoInput
      label={r("cover")}
      value={photo.value}
      onChange={(chosen) => {
        photo.value = chosen;
      }}
    />
  </>
);

const CapacityFields = ({ capacity }: { capacity: Signal<Capacity> }) => {
  const limit = (field: keyof Capacity) => ({
    label: r(`capacity_${field}`),
    value: capacity.value[field],
    empty: r("no_limit"),
    least: 1,
    onChange: (value: number | null) => {
      capacity.value = { ...capacity.value, [field]: value };
    },
  });
  return (
    <>
      <NumberField {...limit("orders")} unit="count" most={MOST} />
      <NumberField {...limit("dishes")} unit="count" most={MOST} />
      <NumberField {...limit("money")} unit="money" />
    </>
  );
};
