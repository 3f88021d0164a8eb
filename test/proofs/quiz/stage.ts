/** People with browsers, and what they do with a question. */
import assert from "node:assert/strict";
import { join } from "node:path";
import type { Browser, Locator, Page } from "playwright-core";
import { type BuiltPerson, fixturePassword } from "#slices/identity/fixtures.ts";
import type { ItemResponse, ShownItem } from "#slices/question-bank/api.ts";
import { say } from "../../../web/test/app-text.ts";
import { findings } from "../../../web/test/axe.ts";
import { type QuizSchool, until } from "./school.ts";

const devices = {
  laptop: { viewport: { width: 1280, height: 860 }, colorScheme: "light" },
  phone: { viewport: { width: 390, height: 844 }, colorScheme: "dark", hasTouch: true },
} as const;

export type Stage = ReturnType<typeof stageOf>;

export function stageOf(school: QuizSchool, browser: Browser, folder: string) {
  const teach = school.as(school.instructor);
  const problems: string[] = [];
  let shots = 0;
  return {
    school,
    teach,
    /** Errors of pages, and what is wrong in screenshots. */
    problems,

    /** A new session. */
    async signIn(
      { email }: BuiltPerson,
      device: keyof typeof devices,
      baseURL = school.urls[0],
    ): Promise<Page> {
      const context = await browser.newContext({
        ...devices[device],
        baseURL,
        reducedMotion: "reduce",
        serviceWorkers: "block",
      });
      const response = await context.request.post("/api/v1/identity/sign-in", {
        headers: { "lyceum-session": "cookie" },
        data: { email, password: fixturePassword },
      });
      assert(response.ok());
      const page = await context.newPage();
      return page
        .on("pageerror", (error) => problems.push(String(error)))
        .on("dialog", (dialog) => void dialog.accept());
    },

    /** Saves a screenshot, and checks the page's accessibility and width. */
    async shoot(page: Page, name: string, { fullPage = false } = {}): Promise<void> {
      if (fullPage) await page.evaluate("scrollTo(0, 0)");
      await page.screenshot({
        path: join(folder, `${String(++shots).padStart(2, "0")}-${name}.png`),
        fullPage,
      });
      await page.evaluate("scrollTo(0, 0)");
      // What React Aria has announced stays for seconds, and can name a button that is gone.
      await page.evaluate(
        "document.querySelectorAll('[data-live-announcer] [role=img]').forEach((old) => old.remove())",
      );
      problems.push(...(await findings(page)).map((finding) => `${name}: ${finding}`));
      if (await page.evaluate("document.documentElement.scrollWidth > innerWidth"))
        problems.push(`${name}: too wide`);
    },

    /** The questions of an attempt with their correct answers. The quiz must have no draws. */
    async keyOf(quizId: string, attemptId: string) {
      const { questions } = await until("the attempt has reached this node", () =>
        teach("quizzes.reviewAttempt", { attemptId }).catch(() => false as const),
      );
      return Promise.all(
        questions.map(async ({ item, position }) => {
          const { solution } = await teach("quizzes.checkPreview", { quizId, position });
          assert(solution !== null);
          return { item, position, response: solution.response };
        }),
      );
    },
  };
}

export const button = (within: Page | Locator, key: string, values = {}) =>
  within.getByRole("button", { name: say(key, values), exact: true });
export const shows = (within: Page | Locator, key: string, values = {}) =>
  within.getByText(say(key, values), { exact: true }).first().waitFor();
export const cardAt = (page: Page, position: number) => page.locator(`#question-${position + 1}`);
export const idInAddress = (page: Page) => page.url().split("/").at(-1) ?? "";

/** Presses a button, and then the same one in its dialog. */
export async function confirm(page: Page, key: string): Promise<void> {
  await button(page, key).click();
  await button(page.locator(".dialog"), key).click();
  await page.locator(".dialog").waitFor({ state: "detached" });
}

/** Gives this response with the keyboard alone. */
export async function enter(
  page: Page,
  { position, item, response }: { position: number; item: ShownItem; response: ItemResponse },
): Promise<void> {
  const card = cardAt(page, position);
  const order = item.options.map(({ id }) => id);
  if (item.type === "file_upload")
    await card
      .locator("[type=file]")
      .setInputFiles({ name: "log.txt", mimeType: "text/plain", buffer: Buffer.from("Clear sky") });
  if (response.text !== "") await card.getByRole("textbox").pressSequentially(response.text);
  for (const [to, id] of response.optionIds.entries()) {
    const from = order.indexOf(id);
    if (item.type !== "ordering") {
      await card.locator(".answer input").nth(from).press("Space");
      continue;
    }
    // The focus must move with the option.
    await button(card, "input.up").nth(from).focus();
    for (let at = from; at > to; at--) await page.keyboard.press("Enter");
    order.splice(to, 0, ...order.splice(from, 1));
  }
  for (const [at, part] of [...item.prompts, ...item.gaps].entries()) {
    const value = response.parts.find(({ id }) => id === part.id)?.value ?? "";
    const field = card.locator(".answer .input").nth(at);
    const choice = (item.gaps[at] ?? item).options.findIndex(({ id }) => id === value);
    if (choice === -1) await field.pressSequentially(value);
    else {
      await field.press("ArrowDown");
      await page.locator("[role=option]:focus").waitFor();
      for (const key of [...Array<string>(choice).fill("ArrowDown"), "Enter"]) await page.keyboard.press(key);
      await field.and(page.locator(":focus")).waitFor();
    }
  }
  const { x = 0.5, y = 0.5 } = response.point ?? {};
  for (const [way, share] of Object.entries({ Left: 0.5 - x, Right: x - 0.5, Up: 0.5 - y, Down: y - 0.5 }))
    for (let step = 0; step < Math.round(share * 10); step++)
      await card.locator(".answer-image").press(`Shift+Arrow${way}`);
}
