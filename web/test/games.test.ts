/**
 * A whole game in real browsers: the host on a desktop, and three players on phones. One is signed in, and one only uses
 * the keyboard. axe checks every screen. With `SCREENSHOTS=FOLDER`, each is also saved there.
 */

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { after, afterEach, before, test } from "node:test";
import type { Page } from "playwright-core";
import { sampleImage } from "#slices/slides/fixtures.ts";
import { people } from "../../src/app/demo/school.ts";
import { say } from "./app-text.ts";
import { findings } from "./axe.ts";
import { uploadAs } from "./content/upload.ts";
import { type Demo, demoPassword, openDemo } from "./demo.ts";
import { chooseAction } from "./navigation/work-menus.ts";
import { soon } from "./soon.ts";

const phone = { width: 390, height: 720 };
const projector = { width: 1280, height: 720 };

let demo: Demo;
let problems: string[] = [];

before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const heading = (page: Page, name: string) => page.getByRole("heading", { name, exact: true }).waitFor();
/** Waits until the screen has taken the focus, as it must for people who only have a keyboard. */
const focused = (page: Page, selector: string) => page.locator(`${selector}:focus`).waitFor();

async function look(page: Page, name: string): Promise<void> {
  const folder = process.env.SCREENSHOTS;
  if (folder !== undefined)
    await page.screenshot({ path: join(folder, `${name}.png`), animations: "disabled" });
  // After a reload, the text is fitted to the stage a moment after it appears.
  const fitting = page.waitForFunction(
    () => {
      const stage = document.querySelector(".host-stage");
      return (
        document.documentElement.scrollWidth <= innerWidth &&
        (stage === null || stage.scrollHeight <= stage.clientHeight + 1)
      );
    },
    null,
    { timeout: 5_000, polling: 100 },
  );
  const overflows = await fitting.then(
    () => false,
    () => true,
  );
  for (const found of [...(await findings(page)), ...(overflows ? ["doesn't fit"] : [])])
    problems.push(`${name}: ${found}`);
}

async function open(...where: Parameters<Demo["openAs"]>): Promise<Page> {
  const page = await demo.openAs(...where);
  page.on("pageerror", (error) => problems.push(error.message));
  return page;
}

async function type(page: Page, typed: string): Promise<void> {
  await focused(page, "input");
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.type(typed);
  await page.keyboard.press("Enter");
}

async function choose(page: Page, label: string, option: string): Promise<void> {
  await page.getByRole("button", { name: new RegExp(`${label}$`) }).click();
  await page.getByRole("option", { name: option, exact: true }).click();
}

async function addImage(): Promise<string> {
  const uploadId = await uploadAs(demo, "ines", "sky.png", await readFile(sampleImage));
  const input = { courseId: demo.courseId, uploadId };
  return (await demo.call<{ imageId: string }>("ines", "question-bank.addItemImage", input)).imageId;
}

async function addQuiz(): Promise<string> {
  const { courseId } = demo;
  const options = (...texts: string[]) =>
    texts.map((text, at) => ({ id: `o${at}`, text, credit: Number(at === 0) }));
  const contents = [
    {
      type: "single_choice",
      text: `Which constellation is this?\n\n![Three stars in a row](image:${await addImage()})`,
      options: options("Orion", "Cassiopeia", "The Big Dipper", "Leo"),
      feedback: "The three stars in a row are the hunter's belt.",
    },
    {
      type: "ordering",
      text: "Put these in order, from nearest to farthest.",
      options: options("The Moon", "The Sun", "Sirius"),
    },
    {
      type: "numeric",
      text: "The distance is $d = \\frac{1}{p}$. What does this print?\n\n```python\np = 0.25\nprint(1 / p)\n```",
      numbers: [{ value: "4" }],
    },
    { type: "essay", text: "Why do stars twinkle?" },
  ];
  const slots = [];
  for (const content of contents)
    slots.push({
      itemId: (await demo.call<{ itemId: string }>("ines", "question-bank.createItem", { courseId, content }))
        .itemId,
    });
  const quiz = { courseId, title: "Reading the sky", isGraded: false, parts: [{ slots }] };
  return (await demo.call<{ quizId: string }>("ines", "quizzes.createQuiz", quiz)).quizId;
}

/** Chooses the longest times, so that a slow machine can't miss a phase. */
async function startGame(): Promise<Page> {
  const host = await open("ines", `/courses/${demo.courseId}/quizzes/${await addQuiz()}`, projector);
  await chooseAction(host, "Reading the sky", "games.playLive");
  await host.getByText("3 questions").waitFor();
  await look(host, "01-create");
  await choose(host, say("games.time"), "120 seconds");
  await host.getByText(say("games.more")).click();
  await choose(host, say("games.teams"), "2 teams");
  await choose(host, say("games.countdown"), "20 seconds");
  await host.getByText(say("games.simulated")).click();
  await host.getByText(say("games.isGraded")).click();
  await button(host, say("games.addWordCloud")).click();
  await host.getByLabel(say("games.word_cloud")).fill("Describe the night sky in one word.");
  await look(host, "02-create-more");
  await button(host, say("games.create")).click();
  await heading(host, "7 players");
  return host;
}

test("a class plays a whole game, through refreshes, and the results count", async () => {
  problems = [];
  const host = await startGame();
  const code = (await host.locator(".invitation-code").innerText()).replace(" ", "");
  const next = (phase: string) => button(host, say(`host.next.${phase}`)).click();

  const keys = await open(null, "/play", phone);
  await focused(keys, "input");
  await look(keys, "03-code");
  await type(keys, code);
  await heading(keys, "Reading the sky");
  await type(keys, "<script>");
  await keys.getByText("Use only letters").waitFor();
  await look(keys, "04-name");
  await type(keys, "Kit");
  // She arrives as a guest, and signs in from there.
  const mira = await open(null, `/play/${code}`, phone);
  await mira.getByRole("link", { name: say("play.signInToCount") }).click();
  await mira.getByLabel(say("signIn.account")).fill(people.mira.email);
  await mira.getByLabel(say("signIn.password"), { exact: true }).fill(demoPassword);
  await mira.keyboard.press("Enter");
  await button(mira, say("play.join")).click();
  await heading(mira, say("play.youAreIn", { name: "Mira" }));
  await look(mira, "05-lobby");
  const guest = await open(null, `/play/${code}`, phone);
  await type(guest, "Zoë");
  await heading(host, "10 players");
  await look(host, "06-host-lobby");
  const players = [keys, mira, guest];

  await next("lobby");
  await keys.waitForFunction(() => (document.querySelector("img")?.naturalWidth ?? 0) > 0);
  await look(keys, "07-countdown");
  await look(host, "08-host-countdown");
  await next("countdown");
  await button(mira, "Orion").waitFor();
  await look(mira, "09-choice");
  await button(mira, "Orion").click();
  await heading(mira, say("play.answered"));
  await mira.reload();
  await heading(mira, say("play.answered"));
  await look(mira, "10-answered");
  await host.reload();
  await host.getByText("Cassiopeia").waitFor();
  await look(host, "11-host-question");
  await guest.reload();
  await button(guest, "Leo").click();
  const keyFor = async (name: string) => (await button(keys, name).getAttribute("aria-keyshortcuts")) ?? "";
  await keys.keyboard.press(await keyFor("Orion"));
  await heading(keys, say("play.correct"));
  await heading(guest, say("play.wrong"));
  await look(keys, "12-correct");
  await look(guest, "13-wrong");
  await look(host, "14-host-reveal");
  await next("reveal");
  await heading(guest, say("play.leaderboard"));
  await look(guest, "15-leaderboard");
  await look(host, "16-host-leaderboard");

  await next("leaderboard");
  await next("countdown");
  await focused(keys, 'main[data-kind="question"]');
  for (const name of ["The Moon", "The Sun", "Sirius"]) {
    await keys.keyboard.press(await keyFor(name));
    await button(mira, name).click();
  }
  await look(mira, "17-ordering");
  await keys.keyboard.press("Enter");
  await button(mira, say("play.submit")).click();
  for (const page of [keys, mira]) await heading(page, say("play.answered"));
  await next("question");
  await heading(guest, say("play.unanswered"));
  await keys.getByText("2 in a row").waitFor();
  await look(host, "18-host-ordering");
  await next("reveal");

  await next("leaderboard");
  await next("countdown");
  await focused(guest, "input");
  await guest.locator("math").waitFor();
  await look(guest, "19-number");
  await look(host, "20-host-number");
  for (const page of players) await type(page, page === mira ? "4" : "0.25");
  await heading(mira, say("play.correct"));
  await look(host, "21-host-number-reveal");
  await button(host, say("host.manage")).click();
  await look(host, "22-host-players");
  await button(host, say("host.removeName", { name: "Zoë" })).click();
  await heading(guest, say("play.removed"));
  await look(guest, "23-removed");
  await button(host, say("host.close")).click();
  await next("reveal");

  await next("leaderboard");
  await next("countdown");
  for (const page of [keys, mira]) await type(page, "vast");
  await heading(mira, say("play.voted"));
  await look(host, "24-host-cloud");
  await next("reveal");
  await keys.getByText(/^Place \d of 9$/).waitFor();
  await look(keys, "25-podium");
  await look(host, "26-host-podium");

  await host.getByRole("link", { name: say("host.report") }).click();
  await host.getByText("9 players").waitFor();
  await look(host, "27-report");
  await host.getByRole("radio", { name: say("games.view.players") }).click();
  const points = (await mira.locator(".player-bar b").innerText()).split(" ")[0];
  await soon(async () =>
    assert.match(await host.getByRole("row", { name: /Mira/ }).innerText(), new RegExp(`${points}\\s+3 / 3`)),
  );
  await look(host, "28-report-players");
  await mira.goto(`/courses/${demo.courseId}/grades`);
  await mira.getByText("Reading the sky").waitFor();
  assert.deepEqual(problems, []);
});

test("a student plays homework alone, and comes back to the same question", async () => {
  problems = [];
  const page = await open("jonas", "/games", phone);
  await page.getByRole("link", { name: "Play: Night sky warm-up" }).click();
  await button(page, say("play.start")).click();
  await button(page, "Venus").click();
  await heading(page, say("play.correct"));
  await look(page, "30-homework");
  await button(page, say("play.next")).click();
  await heading(page, say("play.number", { number: 2, count: 6 }));
  await page.reload();
  await button(page, "True").click();
  await heading(page, say("play.wrong"));
  assert.deepEqual(problems, []);
});
