/** An operator invites a server, revokes the invitation, and removes a lost node. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { invitation, invitations } from "../stand-in/desk/city.ts";
import { deskPart } from "../stand-in/desk.ts";
import type { Part } from "../stand-in/server.ts";
import { openApps, skip } from "./opened.ts";

test("operator gets a line for a corrected address, and removes a node", { skip }, async (t) => {
  const sent: unknown[] = [];
  const servers: Part = {
    "GET /v1/admin/cluster/invitations": () => ({
      ...invitations,
      single: true,
      open: sent.length === 1 ? [invitation] : [],
    }),
    "POST /v1/admin/cluster/invitations": ({ body }) => {
      sent.push(body.address);
      return invitation;
    },
    "DELETE /v1/admin/cluster/invitations/{id}": ({ path }) => void sent.push(`line ${path.id}`),
    "DELETE /v1/admin/cluster/nodes/{id}": ({ path }) => void sent.push(`node ${path.id}`),
  };
  const { open } = await openApps(t, [servers, deskPart()]);
  const page = await open("/desk/city/nodes");
  await page.getByLabel("Mobile number or e-mail").fill("operator@marisol.example");
  await page.getByLabel("Password").fill("correct horse");
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Add a server" }).click();
  const [dialog, address] = [page.getByRole("dialog"), page.getByLabel("Address of this server")];
  assert.equal(await address.inputValue(), "10.0.0.1");
  await address.fill("10.0.0.9");
  await page.getByRole("button", { name: "Show the line" }).click();
  await dialog.getByText(invitation.line).waitFor();
  await dialog.getByText("node2.food.example.net").waitFor();
  await dialog.getByText("know only the present servers").waitFor();
  await page.keyboard.press("Escape");
  await dialog.waitFor({ state: "hidden" });
  for (const name of ["Revoke", "Remove node 3"]) {
    await page.getByRole("button", { name }).click();
    await dialog.getByRole("button", { name }).click();
    await dialog.waitFor({ state: "hidden" });
  }
  assert.deepEqual(sent, ["10.0.0.9", "line 4", "node 3"]);
  // Without one of the two nodes that run, the city would stop.
  assert.equal(await page.getByRole("button", { name: /Remove node [12]/ }).count(), 0);
});
