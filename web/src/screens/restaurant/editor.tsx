/** Creates a restaurant, or loads and saves its profile. */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { answer, call } from "../../core/api/nodes.ts";
import { drawKey } from "../../core/api/requests.ts";
import { contentOf } from "../../core/api/store.ts";
import type { Capacity, Profile, Restaurant } from "../../core/schema.ts";
import { r } from "../../core/texts/restaurant/index.ts";
import { toast } from "../../ui/layout/toast.tsx";
import { Shown } from "../shown.tsx";
import { AlertPhoneCard } from "./alert-phone.tsx";
import { profileOf } from "./profile.ts";
import { type CompanyChange, ProfileForm } from "./profile-form.tsx";

export const NewRestaurant = (props: { action: string; onDone: (id: string) => unknown }) => {
  // All attempts have one key, so that a lost answer creates no second restaurant.
  const key = useRef(drawKey()).current;
  const create = async (_: unknown, body: Profile) =>
    props.onDone((await call("POST /v1/restaurant", { body, key })).restaurant_id);
  return <ProfileForm action={props.action} onSave={create} />;
};

type Stored = { place: Restaurant; capacity: Capacity };

export const ProfileEditor = ({ id, onDone }: { id: string; onDone: () => unknown }) => {
  const name = `profile/${id}`;
  const read = async () => {
    const [done, { capacity }] = await Promise.all([
      answer("GET /v1/restaurants/{id}", { path: { id } }),
      call("GET /v1/restaurant/{id}/setup", { path: { id } }),
    ]);
    return { ...done, value: { place: done.value, capacity } };
  };
  const saved = async () => {
    await contentOf<Stored>(name).refresh(read);
    await onDone();
    toast({ text: r("saved"), kind: "good" });
  };
  return (
    <Shown<Stored> name={name} read={read}>
      {/* The device's copy comes first. The form starts anew if the server's differs. */}
      {(stored) => <Editor key={JSON.stringify(stored)} {...stored} onDone={saved} />}
    </Shown>
  );
};

const Editor = ({ place, capacity, onDone }: Stored & { onDone: () => unknown }) => {
  const path = { id: place.restaurant_id };
  const limits = useSignal(capacity);
  const save = async (changes: Partial<Profile>, _: Profile, company?: CompanyChange) => {
    if (company) {
      const { legal_name, vat_id } = { ...place, ...changes };
      const body = { legal_name: legal_name ?? "", vat_id: vat_id ?? "", sold: company === "sold" };
      await call("PUT /v1/restaurant/{id}/company", { path, body });
    }
    // Reads the restaurant again, to keep what others have changed meanwhile, such as the hours.
    const body = { ...profileOf(await call("GET /v1/restaurants/{id}", { path })), ...changes };
    await call("PUT /v1/restaurant/{id}", { path, body });
    if (JSON.stringify(limits.value) !== JSON.stringify(capacity)) {
      await call("PUT /v1/restaurant/{id}/capacity", { path, body: limits.value });
    }
    await onDone();
  };
  return (
    <ProfileForm place={place} capacity={limits} action={r("save")} onSave={save}>
      <AlertPhoneCard id={path.id} />
    </ProfileForm>
  );
};
