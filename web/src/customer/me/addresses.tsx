/** Saved addresses, at most 20. Each has a name and a note for the courier. */

import { type Signal, useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { type Explained, explain } from "../../core/api/problems.ts";
import { contentOf } from "../../core/api/store.ts";
import type { SavedAddresses } from "../../core/schema.ts";
import { t } from "../../core/texts/customer-me/index.ts";
import { Shown } from "../../screens/shown.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { Row, Rows } from "../../ui/row.tsx";
import { PlaceSearch } from "../find/place-search.tsx";
import { type Door, doorLines, doorOf } from "../wish.ts";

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

/** Shows the street, or the search for one. */
const Place = ({ of, unit }: { of: Signal<Door | undefined>; unit: Signal<string> }) => {
  const choose = (door: Door | undefined) => {
    of.value = door;
    unit.value = door?.unit ?? "";
  };
  if (!of.value) return <PlaceSearch onChoose={choose} />;
  return (
    <div class="side">
      <p class="grow">
        <Icon name="place" /> <bdi class="strong">{of.value.street}</bdi>
      </p>
      <Button kind="quiet" onPress={() => choose(undefined)}>
        {t("change")}
      </Button>
    </div>
  );
};

const Edit = ({ door, onClose }: { door: Door | undefined; onClose: () => void }) => {
  const place = useSignal(door);
  const label = useText(door?.label ?? "");
  const unit = useText();
  const note = useText(door?.note ?? "");
  const problem = useSignal<Explained | undefined>();
  const { value } = place;
  const id = door?.address_id;
  const isWhole = value && !(value.lacksNumber && !unit.value.trim());
  const save = async () => {
    if (!value) return;
    const body = {
      label: label.value.trim() || undefined,
      lines: doorLines({ ...value, unit: unit.value }),
      point: value.point,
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
          <Button kind="main" wide disabled={!isWhole} onPress={save}>
            {t("save")}
          </Button>
        </>
      }
    >
      <Place of={place} unit={unit} />
      {value && !value.address_id && (
        <Field
          label={value.lacksNumber ? t("number_and_floor") : t("floor")}
          optional={!value.lacksNumber}
          value={unit}
          problem={problem.value?.fields["/lines"]}
        />
      )}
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
