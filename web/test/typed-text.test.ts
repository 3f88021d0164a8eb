/**
 * Nothing that was typed is lost. Goes over every form and dialog of the app in a real browser: types into all fields, presses
 * Escape, loads the page again, opens the form again, and expects to find everything. Forms are found by pressing every
 * button, with commands refused on the way, so that a new form is covered without being listed here. That takes
 * minutes, so `npm run test:all` visits a few pages and `npm run prove -- pages` all of them.
 */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { BrowserContext, Page } from "playwright-core";
import { pagesOf } from "./all-pages.ts";
import { type Demo, openDemo } from "./demo.ts";
import { type Fields, fillIn, formOn, go, secret, valuesIn, type Way, waysFrom } from "./forms.ts";
import { openSettled, settledAfter, visitSettled } from "./settled.ts";

/** These pages ask for an address, a password or a join code, which a shared browser should not keep. */
const keepsNothing = ["sign-in", "sign-up"];
/** It has no fields. Its buttons open a window and fill the screen, and this test then waits forever. */
const presenter = "deck-presenter";
/** A list in a dialog may open a form in its turn. */
const pressesMax = 3;
/** They have each kind of form: on the page, in a dialog, behind a menu, and with a password. */
const sample = ["account", "announcements", "assignment-to-do", "grade"];
const isSample = process.env.ALL_PAGES !== "1";

let demo: Demo;

before(async () => {
  demo = await openDemo();
});
after(() => demo?.close());

test("no form loses what was typed, by Escape or by a reload, and none keeps a secret", async (t) => {
  const chosen = (await pagesOf(demo)).filter(({ name }) => !isSample || sample.includes(name));
  // One page of each kind: the forms around a PDF are those around a picture.
  const distinct = new Map(chosen.map((page) => [`${page.who} ${routeOf(page.path)}`, page]));
  const pages = Map.groupBy(distinct.values(), ({ who }) => who);
  // The same form can be opened from several pages.
  const seen = new Set<string>();
  await Promise.all(
    [...pages].map(async ([who, theirs]) => {
      const context = await demo.profileOf(who);
      await refuseCommands(context);
      const page = await context.newPage();
      for (const { name, path } of theirs)
        if (![...keepsNothing, presenter].includes(name))
          await t.test(name, async () => assert.deepEqual(await lostOn(page, path, seen), []));
      await context.close();
    }),
  );
  assert(seen.size > (isSample ? sample.length : 40), `only ${seen.size} forms were found`);
});

/** So that pressing every button changes nothing. Done in the page, because Playwright's routes turn off the cache. */
async function refuseCommands(context: BrowserContext): Promise<void> {
  await context.addInitScript(() => {
    const send = fetch;
    globalThis.fetch = async (url, init) =>
      init?.method === "POST"
        ? Response.json({ code: "refused", detail: "Not in this test." }, { status: 422 })
        : send(url, init);
  });
}

interface Typed {
  readonly way: Way;
  readonly fields: Fields;
}

/** What is lost on the page at `path`: in its own fields, and in what its buttons open. */
async function lostOn(page: Page, path: string, seen: Set<string>): Promise<string[]> {
  const lost: string[] = [];
  const inDialogs: Typed[] = [];
  await openSettled(page, path);
  const own = await formOn(page);
  const ways: Way[] = [[]];
  for (let way = ways.shift(); way !== undefined; way = ways.shift()) {
    if (!(await go(page, way))) {
      // A press before this one has changed the page, or left a toast that only a reload removes.
      await openSettled(page, path);
      if (!(await go(page, way))) continue;
    }
    const form = await formOn(page);
    const isDialog = await hasDialog(page);
    if ((way.length === 0 || (isDialog && form === "")) && way.length < pressesMax)
      ways.push(...(await waysFrom(page, way)));
    if (form !== "" && !seen.has(form) && (way.length === 0 || form !== own)) {
      seen.add(form);
      // What is typed into a dialog leaves the page as it is. So one reload is enough for all dialogs.
      if (isDialog) inDialogs.push({ way, fields: await fillIn(page) });
      else lost.push(...(await lostInPage(page, path, way)));
    }
    await leave(page, path, { isInPage: !isDialog && way.length > 0 && form !== own });
  }
  if (inDialogs.length > 0) await openSettled(page, path);
  for (const typed of inDialogs) {
    await go(page, typed.way);
    if ((await differences(page, typed)).length > 0) lost.push(...(await lostAlone(page, path, typed.way)));
    await leave(page, path);
  }
  return [...lost, ...(await forget(page, []))];
}

/**
 * Checks one dialog again, from a fresh page and without hurry. The quick way can find another dialog after the reload, because
 * earlier presses had added a button with the same name, or none, because it was still loading.
 */
async function lostAlone(page: Page, path: string, way: Way): Promise<string[]> {
  async function open() {
    await openSettled(page, path);
    for (const name of way) await settledAfter(page, () => go(page, [name]));
  }
  await open();
  const fields = await fillIn(page);
  assert.notDeepEqual(fields, {}, `${way.join(" › ")} opens its form again`);
  await page.keyboard.press("Escape");
  await open();
  return differences(page, { way, fields });
}

/** Types into the fields on the page itself, loads it again, and compares. Leaves the page as it was. */
async function lostInPage(page: Page, path: string, way: Way): Promise<string[]> {
  const before = await draftsOn(page);
  const fields = await fillIn(page);
  await openSettled(page, path);
  let lost = await differences(page, { way, fields });
  // What a button added to the page can be kept with the text, or needs another press.
  if (lost.length > 0 && way.length > 0 && (await go(page, way)))
    lost = await differences(page, { way, fields });
  lost.push(...(await forget(page, before)));
  await openSettled(page, path);
  await go(page, way);
  return lost;
}

async function differences(page: Page, { way, fields }: Typed): Promise<string[]> {
  const found = await valuesIn(page);
  const place = way.length === 0 ? "on the page" : way.join(" › ");
  return Object.entries(fields)
    .filter(([field, value]) => found[field] !== value)
    .map(([field, value]) => `${place}: "${field}" was ${value}, and is ${found[field]}`);
}

const draftsOn = (page: Page) => page.evaluate(() => [localStorage, sessionStorage].flatMap(Object.keys));

/** Deletes what the browser keeps, except `kept`. Complains if there is a secret. */
async function forget(page: Page, kept: readonly string[]): Promise<string[]> {
  const texts = await page.evaluate((kept) => {
    const deleted: string[] = [];
    for (const store of [localStorage, sessionStorage])
      for (const key of Object.keys(store)) {
        if (kept.includes(key)) continue;
        deleted.push(store.getItem(key) ?? "");
        store.removeItem(key);
      }
    return deleted;
  }, kept);
  return texts.some((text) => text.includes(secret)) ? ["a secret was kept"] : [];
}

const hasDialog = async (page: Page) => (await page.getByRole("dialog").count()) > 0;

/** Back to the page as it was: by Escape, or by opening it again if that isn't enough. */
async function leave(page: Page, path: string, { isInPage = false } = {}): Promise<void> {
  await page.keyboard.press("Escape");
  const isElsewhere = placeOf(page.url()) !== placeOf(new URL(path, demo.url).href);
  if (isElsewhere || isInPage || (await hasDialog(page))) await visitSettled(page, path);
}

/** The address without what differs from one thing to the next. */
function routeOf(path: string): string {
  return path.replace(/[?#].*/, "").replaceAll(/[\da-f-]{36}/g, "*");
}

/** Without the fragment, in which a reader keeps its page. */
function placeOf(url: string): string {
  return url.split("#")[0] ?? "";
}
