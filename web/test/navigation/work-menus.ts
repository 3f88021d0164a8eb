/** Uses the menus that all kinds of work share. */
import type { Page } from "playwright-core";
import { say } from "../app-text.ts";

/** On the list of work, chooses an entry of the New menu. */
export async function chooseNew(page: Page, entry: string): Promise<void> {
  await page.getByRole("button", { name: say("work.new"), exact: true }).click();
  await page.getByRole("menuitem", { name: say(`new.${entry}`), exact: true }).click();
}

/** Chooses the entry with this text's key in the menu of an activity. */
export async function chooseAction(page: Page, title: string, key: string): Promise<void> {
  await page.getByRole("button", { name: say("actionsFor", { name: title }), exact: true }).click();
  await page.getByRole("menuitem", { name: say(key), exact: true }).click();
}
