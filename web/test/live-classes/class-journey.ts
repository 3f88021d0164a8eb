/** A whole class in two browsers: the host on a desktop, and a student on a phone. The proof with LiveKit adds to it. */
import assert from "node:assert/strict";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { people } from "../../../src/app/demo/school.ts";
import { say } from "../app-text.ts";
import { findings } from "../axe.ts";

export const desktop = { width: 1280, height: 800 };
export const phone = { width: 390, height: 780 };

const title = "Parallax, live";
const content = join(import.meta.dirname, "../../../src/app/demo/content/sky");

export interface Journey {
  readonly host: Page;
  readonly student: Page;
  /** Checks a page with axe. With `SCREENSHOTS=FOLDER`, also saves it there. */
  look(page: Page, name: string): Promise<void>;
  /** What axe found, and errors in the pages, such as breaches of the content security policy. */
  readonly problems: string[];
}

export const button = (page: Page, key: string, values = {}) =>
  page.getByRole("button", { name: say(key, values), exact: true });
export const choose = (page: Page, name: string | RegExp) => page.getByRole("radio", { name }).click();
const inDialog = (page: Page, key: string) =>
  page.locator(".dialog").getByRole("button", { name: say(key), exact: true });

/** Waits until an expression is true in the page. It's text, because proofs are compiled without the browser's types. */
export async function until(page: Page, expression: string): Promise<void> {
  for (let attempt = 1; !(await page.evaluate(expression)); attempt++) {
    assert(attempt < 600, `it never became true: ${expression}`);
    await page.waitForTimeout(100);
  }
}

export function beginJourney(host: Page, student: Page, folder = process.env.SCREENSHOTS): Journey {
  const problems: string[] = [];
  for (const page of [host, student]) {
    page.on("pageerror", (error) => problems.push(error.message));
    page.on("console", (message) => {
      if (message.text().includes("Content Security Policy")) problems.push(message.text());
    });
  }
  async function look(page: Page, name: string) {
    if (folder !== undefined) await page.screenshot({ path: join(folder, `${name}.png`) });
    if (await page.evaluate("document.documentElement.scrollWidth > innerWidth"))
      problems.push(`${name} scrolls sideways`);
    // For a few seconds, React Aria keeps its announcement of a busy button, even if the button is gone.
    await page.evaluate(`document.querySelector("[data-live-announcer]")?.remove()`);
    problems.push(...(await findings(page)).map((finding) => `${name}: ${finding}`));
  }
  return { host, student, look, problems };
}

/** The host schedules and starts the class, and the student finds it on the home page. */
export async function startAndJoin(
  { host, student }: Journey,
  courseId: string,
  inLobby: (page: Page) => Promise<void> = async () => {},
): Promise<void> {
  await Promise.all([host.goto(`/courses/${courseId}/live-classes`), student.goto("/")]);
  await button(host, "live-classes.new").click();
  await host.getByLabel(say("title")).fill(title);
  await button(host, "live-classes.schedule").click();
  await inLobby(host);
  await button(host, "live-classes.start").click();
  await student
    .getByRole("list", { name: say("today.live") })
    .getByRole("link", { name: title })
    .click();
  await inLobby(student);
  await button(student, "live-classes.join").click();
  await host.getByRole("radio", { name: say("live-classes.peopleCount", { count: 2 }) }).waitFor();
}

export async function presentAndDraw({ host, student, look }: Journey): Promise<void> {
  await choose(host, say("live-classes.shows.slides"));
  await host.locator(".dialog input[type=file]").setInputFiles(join(content, "02-light-as-a-messenger.pdf"));
  await host.locator('.pdf-page[data-page="1"] canvas').waitFor();
  await button(host, "live-classes.next").click();
  await student.locator('.pdf-page[data-page="2"] canvas').waitFor();

  await choose(host, say("live-classes.shows.board"));
  await drag(host, [0.2, 0.7], [0.4, 0.3], [0.6, 0.7]);
  await student.locator(".class-board path").waitFor({ state: "attached" });
  await choose(host, say("live-classes.board.text"));
  await drag(host, [0.1, 0.15]);
  await host.locator(".class-board textarea:focus").fill("Half the angle");
  await choose(host, say("live-classes.board.arrow"));
  await student.getByRole("img", { name: /Half the angle/ }).waitFor();
  await drag(host, [0.7, 0.2], [0.6, 0.25], [0.45, 0.3]);
  await student.locator(".class-board path").nth(1).waitFor({ state: "attached" });
  await look(host, "board-host");
  await look(student, "board-student");
  await button(host, "undo").click();
  await student.locator(".class-board path").nth(1).waitFor({ state: "detached" });
}

/** Moves the pointer over the editor, through points that are shares of its width and height. */
export async function drag(page: Page, ...points: readonly (readonly [number, number])[]): Promise<void> {
  const editor = page.locator(".class-board .imageEditorContainer");
  await editor.waitFor();
  const box = await editor.boundingBox();
  assert(box !== null);
  for (const [index, [x, y]] of points.entries()) {
    await page.mouse.move(box.x + x * box.width, box.y + y * box.height, { steps: index === 0 ? 1 : 4 });
    if (index === 0) await page.mouse.down();
  }
  await page.mouse.up();
}

export async function talk({ host, student, look }: Journey): Promise<void> {
  await student.getByRole("textbox", { name: say("messages.field") }).fill("Which star is that?");
  await button(student, "messages.send").click();
  await host.getByText("Which star is that?").first().waitFor();

  await choose(student, say("live-classes.questions"));
  await student.getByLabel(say("live-classes.question.yours")).fill("Why half a year?");
  await button(student, "live-classes.question.ask").click();
  await student.getByRole("button", { name: /Why half a year/ }).click();
  await button(student, "live-classes.raiseHand").click();
  await host.getByText(say("live-classes.hand", { name: people.mira.name })).waitFor();

  await button(host, "live-classes.poll.new").click();
  await host
    .getByLabel(say("live-classes.poll.question"), { exact: true })
    .fill("Is a nearer star's parallax larger?");
  await button(host, "live-classes.poll.open").click();
  await student.getByRole("button", { name: "Yes", exact: true }).click();
  await host.getByText(say("live-classes.votes", { count: 1 }), { exact: true }).waitFor();
  await choose(host, say("live-classes.questionCount", { count: 1 }));
  await look(host, "poll-host");
  await look(student, "poll-student");
  await button(host, "live-classes.poll.close").click();
  await student.getByText("100%").waitFor();
  await button(host, "live-classes.question.answer").click();
}

export async function playGame({ host, student }: Journey): Promise<void> {
  await choose(host, say("live-classes.shows.game"));
  await button(host, "live-classes.game.playTitle", { title: "Night sky challenge" }).click();
  await student
    .frameLocator("iframe")
    .getByRole("button", { name: say("play.join"), exact: true })
    .click();
  await host.frameLocator("iframe").getByText(/Mira/).first().waitFor();
}

export async function endAndKeep({ host, student, look }: Journey): Promise<void> {
  await button(host, "live-classes.end").click();
  await inDialog(host, "live-classes.end").click();
  await host.getByText(say("live-classes.attendance.count", { count: 1 })).waitFor();
  await look(host, "afterward-host");
  await button(host, "live-classes.after.add").click();
  await host
    .locator(".dialog input[type=file]")
    .setInputFiles(join(content, "08-a-shadow-through-the-day.webm"));
  await host.getByText(say("live-classes.after.publish")).click();
  await inDialog(host, "live-classes.after.add").click();
  await student.getByRole("link", { name: say("live-classes.after.notes") }).click();
  await student.getByRole("link", { name: "Watch the recording" }).waitFor();
  for (const words of ["Which star is that?", "Why half a year?", "100%"])
    await student.getByText(words).first().waitFor();
  await student.locator("img[alt*=whiteboard]").scrollIntoViewIfNeeded();
  await until(student, `document.querySelector("img[alt*=whiteboard]").naturalWidth === 1600`);
}
