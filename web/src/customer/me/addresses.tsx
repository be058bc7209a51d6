/** Saved addresses, at most 20. Each has a name and a note for the courier. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { type Explained, explain } from "../../core/api/problems.ts";
import { contentOf } from "../../core/api/store.ts";
import type { Address, SavedAddresses } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-me/index.ts";
import { AddressField } from "../../screens/places/address-field.tsx";
import { Shown } from "../../screens/shown.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { type Door, doorOf } from "../wish.ts";

const NAME = "addresses";
const read = () => answer("GET /v1/me/addresses");
const load = () => contentOf<SavedAddresses>(NAME).refresh(read);

export const AddressesPage = () => {
  const open = useSignal<Door | "new" | undefined>();
  const close = () => {
    open.value = undefined;
  };
  const add = (
    <Button
      kind="main"
      icon="add"
      onPress={() => {
        open.value = "new";
      }}
    >
      {t("add_address")}
    </Button>
  );
  return (
    <div class="column stack">
      <Shown<SavedAddresses> name={NAME} read={read}>
        {({ addresses }) =>
          addresses.length === 0 ? (
            <Empty icon="home" title={t("no_addresses")} action={add}>
              {t("no_addresses_hint")}
            </Empty>
          ) : (
            <>
              <Rows>
                {addresses.map(doorOf).map((door) => (
                  <Row
                    key={door.address_id}
                    picture={<Icon name="home" />}
                    title={<bdi>{door.label ?? door.street}</bdi>}
                    detail={<bdi>{door.label ? door.street : door.note}</bdi>}
                    onPress={() => {
                      open.value = door;
                    }}
                  />
                ))}
              </Rows>
              {add}
            </>
          )
        }
      </Shown>
      {open.value && <Edit door={open.value === "new" ? undefined : open.value} onClose={close} />}
    </div>
  );
};

const Edit = ({ door, onClose }: { door: Door | undefined; onClose: () => void }) => {
  const place = useSignal<Partial<Address>>({ lines: door?.street, point: door?.point });
  const label = useText(door?.label ?? "");
  const note = useText(door?.note ?? "");
  const problem = useSignal<Explained | undefined>();
  const { lines, point } = place.value;
  const id = door?.address_id;
  const save = async () => {
    if (!(lines && point)) return;
    const body = {
      label: label.value.trim() || undefined,
      lines,
      point,
      door_note: note.value.trim() || undefined,
    };
    await finish(
      id
        ? call("PUT /v1/me/addresses/{id}", { path: { id }, body })
        : call("POST /v1/me/addresses", { body }),
    );
  };
  const finish = async (done: Promise<unknown>) => {
    try {
      await done;
      await load();
      onClose();
    } catch (error) {
      problem.value = explain(error);
    }
  };
  return (
    <Sheet
      title={door ? t("change_address") : t("add_address")}
      onClose={onClose}
      foot={
        <>
          {id && (
            <Button
              kind="bad"
              onPress={() => finish(call("DELETE /v1/me/addresses/{id}", { path: { id } }))}
            >
              {t("delete")}
            </Button>
          )}
          <Button kind="main" wide disabled={!(lines && point)} onPress={save}>
            {t("save")}
          </Button>
        </>
      }
    >
      <AddressField
        isHere
        {...{ lines, point }}
        problem={problem.value?.fields["/lines"]}
        onChange={(to) => {
          place.value = to;
        }}
      />
      <Field
        label={t("address_name")}
        optional
        placeholder={t("address_names")}
        value={label}
        problem={problem.value?.fields["/label"]}
      />
      <Field
        label={t("door_note")}
        optional
        value={note}
        problem={problem.value?.fields["/door_note"]}
        maxLength={300}
      />
      {problem.value && (
        <p class="problem" role="alert">
          {problem.value.text}
        </p>
      )}
    </Sheet>
  );
};
