/**
 * Finds the forms of a page by pressing its buttons, as someone would who wants to know what there is. Everything runs inside
 * the page, so that hundreds of buttons take seconds.
 */
import type { Page } from "playwright-core";
import { say } from "./app-text.ts";

/** The buttons that lead to a form, by their names, one after the other; none for what is on the page itself. */
export type Way = readonly string[];
export type Fields = Readonly<Record<string, string>>;

/** What no form may keep: typed into every field for secrets, and looked for afterwards. */
export const secret = "never-to-be-kept-7";

/** Buttons that leave the page or close what is open. */
const leaving = [
  ...["account.signOut", "signIn.title", "preview.begin", "viewAs.begin", "cancel", "close", "done"].map(
    (key) => say(key),
  ),
];
/** A press takes effect immediately, but what it opens may have to load something. */
const pressedMs = 60;
const openedMsMax = 3_000;

/**
 * Fields with text that someone would miss. Not among them: secrets, which may not be kept; searches and filters, which are
 * no work; what confirms a single act; and cells of a grid, where Escape undoes what was typed, as in any spreadsheet.
 */
const kinds = ["hidden", "password", "search", "file", "checkbox", "radio", "range", "color"];
const spared = [
  ...kinds.map((kind) => `[type=${kind}]`),
  ...[
    "[readonly]",
    "[disabled]",
    "[data-unkept]",
    "[data-unkept] *",
    "[autocomplete*=password]",
    "[autocomplete=one-time-code]",
  ],
  ...["[role=grid] *", "search *", ".pdf-toolbar *", "[data-filter] *"],
].join();

const twoWordsOf = (text: string) => text.split(" ").slice(0, 2).join(" ");

/** What tells a form from others: its fields, and how the title above them begins. Empty if there are no fields. */
export async function formOn(page: Page): Promise<string> {
  const labels = Object.keys(await valuesIn(page)).join();
  const titles = await page.locator("h1, [role=dialog] h2, [role=alertdialog] h2").allTextContents();
  return labels && `${twoWordsOf(titles.at(-1) ?? "")}: ${labels}`;
}

/** The ways that begin with one press more than `way`, which is open now; of buttons that open the same, one. */
export async function waysFrom(page: Page, way: Way): Promise<Way[]> {
  const buttons = await page.evaluate(() => {
    const scope = [...document.querySelectorAll("[role=dialog], [role=alertdialog]")].at(-1);
    return [...(scope ?? document.querySelector("main") ?? document).querySelectorAll<HTMLElement>("button")]
      .filter(
        (button) => button.offsetParent !== null && !button.matches("[disabled], [type=submit], .editor *"),
      )
      .filter((button) => button.getAttribute("aria-haspopup") !== "listbox")
      .map((button) => ({
        name: (button.getAttribute("aria-label") ?? button.textContent ?? "").trim(),
        calendar: /\bcalendar-[a-z]+/.exec(button.className)?.[0],
        isMenu: button.hasAttribute("aria-haspopup"),
      }));
  });
  // "Actions for Orion" and "Actions for Mira" open the same, and so do all days and all events in the calendar.
  const distinct = new Map(buttons.map((each) => [each.calendar ?? twoWordsOf(each.name), each]));
  const ways: Way[] = [];
  for (const { name, isMenu } of distinct.values()) {
    if (leaving.includes(name)) continue;
    if (!isMenu) {
      ways.push([...way, name]);
      continue;
    }
    await press(page, name);
    const items = await page.getByRole("menuitem").allTextContents();
    ways.push(...items.filter((item) => !leaving.includes(item)).map((item) => [...way, name, item]));
    await page.keyboard.press("Escape");
  }
  return ways;
}

/** Presses one button after the other; false when one of them is not there. */
export async function go(page: Page, way: Way): Promise<boolean> {
  for (const name of way) if (!(await press(page, name))) return false;
  // If a dialog can't load what it needs, it shows an error or keeps waiting. Either way it's open.
  await page
    .waitForFunction(() => document.querySelector(".skeleton") === null, null, { timeout: openedMsMax })
    .catch(() => {});
  return true;
}

async function press(page: Page, name: string): Promise<boolean> {
  const isThere = await page.evaluate((name) => {
    const scope = [...document.querySelectorAll("[role=menu], [role=dialog], [role=alertdialog]")].at(-1);
    const found = [
      ...(scope ?? document.querySelector("main") ?? document).querySelectorAll<HTMLElement>(
        "button, [role=menuitem]",
      ),
    ].find((each) => (each.getAttribute("aria-label") ?? each.textContent ?? "").trim() === name);
    found?.focus();
    found?.click();
    return found !== undefined;
  }, name);
  if (isThere) await page.waitForTimeout(pressedMs);
  return isThere;
}

/** The values of the fields in the open dialog or, without one, on the page, by their labels. */
export function valuesIn(page: Page): Promise<Fields> {
  return page.evaluate(visitFields, { spared, secret: null });
}

/** Types into all of them, and `secret` into those for passwords; gives what was typed. */
export function fillIn(page: Page): Promise<Fields> {
  return page.evaluate(visitFields, { spared, secret });
}

/** Runs in the page. */
function visitFields({ spared, secret }: { spared: string; secret: string | null }): Record<string, string> {
  const samples: Record<string, string> = {
    number: "7",
    date: "2027-03-04",
    "datetime-local": "2027-03-04T10:30",
    time: "10:30",
    email: "typed@example.org",
    url: "https://example.org/typed",
  };
  const type = (field: HTMLInputElement | HTMLTextAreaElement, value: string) => {
    const { prototype } = field instanceof HTMLTextAreaElement ? HTMLTextAreaElement : HTMLInputElement;
    Object.getOwnPropertyDescriptor(prototype, "value")?.set?.call(field, value);
    field.dispatchEvent(new Event("input", { bubbles: true }));
  };
  const scope = [...document.querySelectorAll("[role=dialog], [role=alertdialog]")].at(-1);
  const fields = (scope ?? document.querySelector("main") ?? document).querySelectorAll<
    HTMLInputElement | HTMLTextAreaElement
  >("input, textarea");
  const values: Record<string, string> = {};
  for (const field of fields) {
    if (field.offsetParent === null || field.matches(":disabled")) continue;
    if (secret !== null && field.matches("[autocomplete*=password], [autocomplete=one-time-code]"))
      type(field, secret);
    if (field.matches(spared)) continue;
    let name = (field.labels?.[0]?.textContent ?? field.getAttribute("aria-label") ?? field.name).trim();
    while (name in values) name += "'";
    const kind =
      /^(numeric|decimal)$/.test(field.inputMode) || "number" in field.dataset ? "number" : field.type;
    if (secret !== null) type(field, samples[kind] ?? `typed ${Object.keys(values).length}`);
    values[name] = field.value;
  }
  for (const editor of (scope ?? document).querySelectorAll<HTMLElement>(
    ".editor-text[contenteditable=true]",
  )) {
    if (editor.offsetParent === null || editor.matches(spared)) continue;
    const name =
      document.getElementById(editor.getAttribute("aria-labelledby") ?? "")?.textContent.trim() ?? "";
    if (secret !== null) editor.innerHTML = `<p>typed ${Object.keys(values).length}</p>`;
    values[name] = editor.textContent;
  }
  return values;
}
