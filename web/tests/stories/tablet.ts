/** Steps and parts of the kitchen app that several stories use. */

import type { Page } from "playwright-core";

export const LANDSCAPE = { viewport: { width: 1280, height: 800 } };

export const begin = async (page: Page) => {
  await page.getByRole("button", { name: "Log in" }).click();
  await page.getByRole("button", { name: "Use a password" }).click();
  await page.getByLabel("Mobile number or e-mail").fill("kitchen@marisol.example");
  await page.getByLabel("Password").fill("ramen ramen");
  await page.getByLabel("Password").press("Enter");
  await page.getByRole("button", { name: "Start the shift" }).click();
  await page.getByRole("heading", { name: "New" }).waitFor();
};
export const ticket = (page: Page, number: string) =>
  page.getByRole("article", { name: `Order ${number}` });
export const column = (page: Page, name: string) => page.getByRole("region", { name });
