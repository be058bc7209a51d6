/** Page of a person: debts, roles, work, orders, and requests about personal data. */

import { useSignal } from "@preact/signals";
import { answer, call } from "../../core/api/nodes.ts";
import { cityName, hasCities } from "../../core/cities.ts";
import { count, date, money } from "../../core/format.ts";
import type { PeopleFound, PersonFound, Role, Tab } from "../../core/schema.ts";
import { t } from "../../core/texts/desk/index.ts";
import { t as cityText } from "../../core/texts/desk-cities/index.ts";
import { say } from "../../core/texts/desk-words/index.ts";
import { t as visitText } from "../../core/texts/visits/index.ts";
import { cityNames } from "../../screens/city-names.ts";
import { saveFile } from "../../screens/save.tsx";
import { Shown } from "../../screens/shown.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Button } from "../../ui/forms/button.tsx";
import { OneOf } from "../../ui/forms/choice.tsx";
import { Field, useText } from "../../ui/forms/field.tsx";
import { Sheet } from "../../ui/layout/sheet.tsx";
import { VoucherButton } from "../money/remedies.tsx";
import { couriers, readCouriers } from "../now/overview.ts";
import { OrdersOf } from "../order/orders.tsx";
import { pageOf } from "../pages.ts";
import { Deed, Reason } from "../parts/deed.tsx";
import { Facts } from "../parts/facts.tsx";
import { useTold } from "../parts/live.ts";
import { closeOver, openOver } from "../parts/over.ts";
import { useRows } from "../parts/rows.ts";
import { shortOf } from "../parts/short.ts";
import { courierName } from "../plans/courier-name.ts";
import { DecisionsAbout } from "../queues/decisions.tsx";
import { may, mayJudge } from "../rights.ts";
import { BanState } from "./ban.tsx";
import { ShowContact } from "./contact.tsx";
import { EndRoleDeed, RoleDeed } from "./roles.tsx";
import { SetAside } from "./set-aside.tsx";

/** Loads and shows a person. Each visit of this page is recorded in the audit log. */
export const Person = ({ id }: { id: string }) => (
  <Shown<PeopleFound>
    name={`person/${id}`}
    read={() => answer("GET /v1/admin/accounts", { query: { q: id } })}
  >
    {({ accounts: [found] }) =>
      found ? (
        <PersonView id={id} of={found} />
      ) : (
        <Empty icon="person" title={t("person_gone")}>
          {t("person_gone_more")}
        </Empty>
      )
    }
  </Shown>
);

const PersonView = ({ id, of }: { id: string; of: PersonFound }) => {
  const { name, created_at: since, home_city: home } = of;
  const tab = useRows<Tab>(id, async () => ({
    data: [await call("GET /v1/admin/accounts/{id}/tab", { path: { id } })],
  }));
  const roles = useRows<Role>(id, () => call("GET /v1/admin/roles"));
  const riders = couriers();
  useRows(id, async () => {
    await riders.load(readCouriers);
    return { data: [] };
  });
  useTold({ id }, () => Promise.all([tab.again(), roles.again()]));
  const role = roles.all?.find(({ account_id, holds }) => account_id === id && holds);
  const rider = riders.value?.data.find(({ account_id }) => account_id === id);
  const owed = tab.all?.[0];
  return (
    <div class="stack apart">
      {(of.is_set_aside || of.is_returned) && <SetAside of={of} />}
      <section class="card side wrap top">
        <Facts
          of={[
            [t("since_when"), date(since)],
            [cityText("home"), home ? cityName(home) : undefined],
            [t("id"), <code key="id">{id}</code>],
            [t("role"), role && say("role", role.role)],
            [
              t("courier"),
              rider && <a href={pageOf(rider.courier_id)}>{courierName(rider.courier_id)}</a>,
            ],
            [t("charged_orders"), owed && count(owed.charged_orders)],
            [t("debt"), owed && money(owed.debt)],
          ]}
        />
        <ShowContact account={id} />
        <div class="side wrap grow ends">
          {may("support") && owed && owed.debt.amount > 0 && (
            <Button onPress={() => openOver(<DebtDeed of={owed} onDone={() => tab.again()} />)}>
              {t("clear_debt")}
            </Button>
          )}
          {may("operator") && (
            <Button onPress={() => openOver(<RoleDeed id={id} onDone={() => roles.again()} />)}>
              {t("give_role")}
            </Button>
          )}
          {may("operator") && role && (
            <Button
              kind="bad"
              onPress={() => openOver(<EndRoleDeed id={id} onDone={() => roles.again()} />)}
            >
              {t("end_role")}
            </Button>
          )}
          {mayJudge("operator", { account_id: id }) && (
            <Button onPress={() => openOver(<FactorDeed id={id} />)}>
              {cityText("reset_factor")}
            </Button>
          )}
          {may("operator") && <Data id={id} name={name} />}
          <VoucherButton id={id} />
          <BanState subject={id} />
        </div>
      </section>
      <DecisionsAbout subject={id} />
      <h2>{t("orders")}</h2>
      <OrdersOf account_id={id} />
    </div>
  );
};

const DebtDeed = ({ of, onDone }: { of: Tab; onDone: () => unknown }) => {
  const how = useSignal<"paid" | "forgiven">("paid");
  const reason = useText();
  const clear = async () => {
    const body = { debt: of.debt.amount, how: how.value, reason: reason.value };
    await call("POST /v1/admin/accounts/{id}/clear-debt", { path: { id: of.account_id }, body });
    await onDone();
  };
  const amount = money(of.debt);
  return (
    <Deed
      title={t("clear_debt")}
      what={
        how.value === "paid" ? t("debt_paid_what", { amount }) : t("debt_gone_what", { amount })
      }
      act={t("clear_debt")}
      done={t("debt_cleared")}
      waits={!reason.value.trim()}
      onDo={clear}
    >
      <OneOf
        chips
        bare
        label={t("clear_debt")}
        value={how.value}
        options={(["paid", "forgiven"] as const).map((value) => ({
          value,
          text: say("debt", value),
        }))}
        onChange={(value) => {
          how.value = value;
        }}
      />
      <Reason value={reason} />
    </Deed>
  );
};

/** Buttons for requests that people can make by law: a copy of their data, and its deletion. */
const Data = ({ id, name }: { id: string; name: string }) => (
  <>
    <Button onPress={() => openOver(<ExportDeed id={id} />)}>{t("export")}</Button>
    <Button kind="bad" onPress={() => openOver(<EraseDeed id={id} name={name} />)}>
      {t("erase")}
    </Button>
  </>
);

/** Result that some cities are missing from. It stays until the operator has read it. */
const Unfinished = ({ title, text }: { title: string; text: string }) => (
  <Sheet title={title} onClose={closeOver}>
    <p role="alert">{text}</p>
  </Sheet>
);

const ExportDeed = ({ id }: { id: string }) => {
  const reason = useText();
  const read = async () => {
    const body = { reason: reason.value };
    const path = { account_id: id };
    const archive = await call("POST /v1/admin/people/{account_id}/export", { path, body });
    saveFile(`${id}.json`, JSON.stringify(archive, null, 2));
    if (!archive.missing?.length) return undefined;
    return (
      <Unfinished
        title={t("export")}
        text={visitText("export_missing", { cities: cityNames(archive.missing) })}
      />
    );
  };
  return (
    <Deed
      title={t("export")}
      what={t("export_what")}
      act={t("export_act")}
      done={t("exported")}
      waits={!reason.value.trim()}
      onDo={read}
    >
      <Reason value={reason} hint={t("letter")} />
    </Deed>
  );
};

const FactorDeed = ({ id }: { id: string }) => {
  const reason = useText();
  const reset = () =>
    call("POST /v1/admin/accounts/{id}/reset-second-factor", {
      path: { id },
      body: { reason: reason.value },
    });
  const title = cityText("reset_factor");
  return (
    <Deed
      bad
      title={title}
      what={cityText("reset_factor_what")}
      act={title}
      done={t("decided")}
      waits={!reason.value.trim()}
      onDo={reset}
    >
      <Reason value={reason} />
    </Deed>
  );
};

const EraseDeed = ({ id, name }: { id: string; name: string }) => {
  const reason = useText();
  const again = useText();
  const end = shortOf(id);
  const erase = async () => {
    const body = { reason: reason.value };
    const path = { account_id: id };
    const { index, pending } = await call("POST /v1/admin/people/{account_id}/erase", {
      path,
      body,
    });
    const done = t("erased", { index: `${index}` });
    if (!pending?.length) return done;
    const rest = visitText("erasure_pending", { cities: cityNames(pending) });
    return <Unfinished title={t("erase")} text={`${done} ${rest}`} />;
  };
  return (
    <Deed
      bad
      title={t("erase_title", { name })}
      what={
        <>
          {t("erase_what")} {hasCities() && visitText("in_all_cities")}
        </>
      }
      act={t("erase_act")}
      done={t("decided")}
      waits={!reason.value.trim() || again.value.trim().toUpperCase() !== end}
      onDo={erase}
    >
      <Reason value={reason} hint={t("letter")} />
      <Field label={t("type_again", { end })} value={again} autocomplete="off" maxLength={4} />
    </Deed>
  );
};
