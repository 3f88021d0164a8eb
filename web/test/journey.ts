/**
 * The main job, by what people see and press: a course with a book, read in the page; a large file submitted; a question
 * answered; a grade released and seen. It runs against one node in the tests, and against a cluster in
 * `npm run prove -- balancer`.
 */

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { beginningOf, say } from "./app-text.ts";
import { bigPdf } from "./content/big-pdf.ts";
import { fillDate } from "./navigation/dates.ts";
import { follow } from "./navigation/follow.ts";
import { chooseNew, publish } from "./navigation/work-menus.ts";
import { soon } from "./soon.ts";
import { type Wait, waitsOf } from "./waits.ts";

/** A school with the demo's people, as a browser reaches it. */
export interface School {
  readonly browser: Browser;
  readonly url: string;
  readonly password: string;
}

export interface Journey {
  /** The code of the course that it creates. */
  readonly code: string;
  /** How large the book and the submitted file are, at least. */
  readonly fileBytes: number;
}

/** What was acknowledged on the way, to be looked for afterwards. */
export interface Traveled {
  readonly courseId: string;
  readonly code: string;
  /** The hash of the submitted file, in hexadecimal. */
  readonly sha256: string;
  /** The longest that either of them waited for one thing. */
  readonly longestWait: Wait;
}

/** Takes Inês and Mira from an empty course to a grade; throws with the name of the step that failed. */
export async function travel(school: School, { code, fileBytes }: Journey): Promise<Traveled> {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-journey-"));
  const pages: Page[] = [];
  const waits = waitsOf();
  try {
    for (const name of ["Inês Carvalho", "Mira Osei"]) pages.push(await signIn(school, name));
    const [teacher, student] = pages as [Page, Page];
    const done = await walk({
      teacher: waits.timed(teacher),
      student: waits.timed(student),
      step: waits.step,
      folder,
      code,
      fileBytes,
    });
    return { ...done, longestWait: waits.longest() };
  } catch (error) {
    const shown = await Promise.all(pages.map((page) => page.locator("body").innerText()));
    throw new Error(
      `${error instanceof Error ? error.message : error}\nThe pages show:\n${shown.join("\n---\n")}`,
      {
        cause: error,
      },
    );
  } finally {
    await Promise.all(pages.map((page) => page.context().close()));
    await rm(folder, { recursive: true, force: true });
  }
}

async function walk({
  teacher,
  student,
  step,
  folder,
  code,
  fileBytes,
}: Journey & {
  readonly teacher: Page;
  readonly student: Page;
  /** A part of the journey; what it is called is told when it fails, and nothing after it is tried. */
  readonly step: (name: string, run: () => Promise<void>) => Promise<void>;
  readonly folder: string;
}): Promise<Omit<Traveled, "longestWait">> {
  const book = join(folder, "the-big-book.pdf");
  const work = join(folder, "my-work.pdf");
  const workBytes = bigPdf(3, fileBytes);
  const sha256 = createHash("sha256").update(workBytes).digest("hex");
  const question = `Why so slowly in ${code}?`;
  await writeFile(book, bigPdf(40, fileBytes));
  await writeFile(work, workBytes);
  let courseAt = "";
  let joinCode = "";

  await step("the instructor creates a course", async () => {
    await follow(teacher, "/courses");
    await teacher
      .getByRole("button", { name: say("courses.create") })
      .first()
      .click();
    const dialog = teacher.getByRole("dialog");
    await dialog.getByLabel(say("title"), { exact: true }).fill("Slow Reading");
    await dialog.getByLabel(say("courses.code")).fill(code);
    await dialog.getByLabel(say("courses.term")).fill("Winter 2026");
    await dialog.getByRole("button", { name: say("courses.create") }).click();
    await teacher.getByRole("heading", { level: 1, name: "Slow Reading" }).waitFor();
    courseAt = new URL(teacher.url()).pathname;
  });

  await step("uploads a book and publishes it", async () => {
    await teacher.locator(".folder-drop input[multiple]").setInputFiles(book);
    await teacher.getByRole("button", { name: say("folder.accept", { count: 1 }) }).click();
    const row = teacher.getByRole("list", { name: say("materials.list") }).getByRole("listitem");
    await row.getByText(say("materials.draft")).waitFor();
    await row.getByRole("switch").press("Space");
    await row.getByText(say("materials.draft")).waitFor({ state: "detached" });
    await soon(async () => assert.match((await row.textContent()) ?? "", /40 pages/));
  });

  await step("sets an assignment that students see", async () => {
    await follow(teacher, `${courseAt}/work`);
    await chooseNew(teacher, "assignment");
    await teacher.getByLabel(say("title"), { exact: true }).fill("One page, slowly");
    await teacher.getByLabel(say("assignments.points")).fill("10");
    await fillDate(teacher.getByLabel(say("newWork.date.due")), "2030-05-04T17:00");
    await teacher.getByRole("button", { name: say("newWork.create") }).click();
    await teacher.getByLabel(say("assignments.instructions")).fill("Read one page.");
    assert.match(await publish(teacher), /due Sat, 4 May 2030, 19:00 CEST/);
    await follow(teacher, `${courseAt}/people`);
    joinCode = (await teacher.getByText(/^[A-Z0-9]{4}-[A-Z0-9]{4}$/).textContent())?.trim() ?? "";
    assert.notEqual(joinCode, "");
  });

  await step("the student joins by the code and reads page 30 in the page", async () => {
    await follow(student, "/join");
    await student.getByLabel(say("join.code")).fill(joinCode.toLowerCase());
    await student.getByRole("button", { name: say("join.submit"), exact: true }).click();
    await student.getByRole("heading", { level: 1, name: "Slow Reading" }).waitFor();
    await student.getByRole("link", { name: /big.book/i }).click();
    await student.getByText("This is page 1 of the big book").waitFor();
    await student.goto(`${new URL(student.url()).pathname}#page=30`);
    await student.getByText("This is page 30 of the big book").waitFor();
    await student.reload();
    await student.getByText("This is page 30 of the big book").waitFor();
    assert((await inkIn(student)) > 20, "the page is drawn, not blank");
  });

  await step("asks about that page", async () => {
    await student.getByRole("button", { name: say("reader.questions") }).click();
    await student.getByRole("button", { name: say("forum.askHere") }).click();
    await student.getByLabel(say("title"), { exact: true }).fill(question);
    await student.getByLabel(say("ask.body")).fill("I read page 30 twice and still wonder.");
    await student.getByRole("button", { name: say("ask.submit"), exact: true }).click();
    await student
      .getByRole("list", { name: say("forum.list"), exact: true })
      .getByText(question)
      .click();
    await student.getByRole("link", { name: say("forum.open") }).click();
    await student.getByRole("heading", { level: 1, name: question }).waitFor();
    await student.getByRole("link", { name: /page 30/ }).waitFor();
  });

  await step("submits a large file and gets a receipt with the file's fingerprint", async () => {
    await follow(student, `${courseAt}/work`);
    await student.getByRole("link", { name: "One page, slowly" }).click();
    await student.getByText(/Sat, 4 May 2030, 19:00 CEST/).waitFor();
    await student.getByLabel(say("submit.answer")).fill("Read slowly.");
    await student.getByText(beginningOf("submit.savedAt")).waitFor();
    await student.locator('input[type="file"]').setInputFiles(work);
    await student.getByText(say("submit.notYet")).waitFor();
    // What is in the draft is there after a reload, as it would be on another device.
    await student.reload();
    await student.getByText(say("submit.notYet")).waitFor();
    await soon(async () =>
      assert.equal(await student.getByLabel(say("submit.answer")).innerText(), "Read slowly."),
    );
    await student.getByRole("button", { name: say("submit.submit"), exact: true }).click();
    const receipt = student.getByRole("status").filter({ hasText: say("submit.attempt", { attempt: 1 }) });
    await receipt.waitFor();
    await soon(async () => assert.match((await receipt.textContent()) ?? "", new RegExp(sha256)));
  });

  await step("the instructor answers the query from home", async () => {
    await follow(teacher, "/");
    // What has waited longest comes first, so the newest question is at the end.
    const waiting = teacher.getByRole("region", { name: say("today.waiting") });
    const showAll = waiting.getByRole("button", { name: beginningOf("today.newsAll") });
    const link = waiting.getByRole("link", { name: question });
    // In a school with other courses, the list is cut short.
    await showAll.or(link).first().waitFor();
    if (await showAll.isVisible()) await showAll.click();
    await link.click();
    await teacher.getByLabel(say("thread.answerLabel")).fill("Because it is worth it.");
    await teacher.getByRole("button", { name: say("thread.answer") }).click();
    // Until it is sent, the form holds the same words.
    const answers = { name: say("thread.answersTitle") };
    await teacher.getByRole("region", answers).getByText("Because it is worth it.").waitFor();
    await follow(student, "/forum");
    await student.getByRole("link", { name: question }).click();
    await student.getByRole("region", answers).getByText("Because it is worth it.").waitFor();
  });

  await step("opens the work beside the form, grades it and releases the grade", async () => {
    await follow(teacher, `${courseAt}/work`);
    await teacher.getByRole("link", { name: "One page, slowly" }).click();
    await teacher.getByRole("link", { name: say("work.step.grade", { count: 1 }) }).click();
    await teacher.getByText("Read slowly.").waitFor();
    await teacher.getByRole("button", { name: say("notes.file", { count: 2 }) }).click();
    await teacher.getByRole("option", { name: "my-work.pdf" }).click();
    await teacher.getByText("This is page 1 of the big book").waitFor();
    await teacher.getByLabel(say("grading.points")).fill("8.5");
    await teacher
      .getByRole("textbox", { name: say("grading.feedback") })
      .fill("You took your time, **well done**.");
    await teacher.getByRole("button", { name: say("save"), exact: true }).click();
    await teacher.getByText(say("grading.saved"), { exact: true }).waitFor();
    await student.goto(`${courseAt}/grades`);
    // The grade is not released yet, so nothing of it appears.
    await student.getByText(say("myGrades.awaitsGrade")).waitFor();
    await teacher.getByRole("button", { name: say("work.step.release", { count: 1 }) }).click();
    await teacher
      .getByRole("alertdialog")
      .getByText(say("grading.releaseText", { count: 1 }))
      .waitFor();
    await teacher
      .getByRole("alertdialog")
      .getByRole("button", { name: say("grading.releaseConfirm"), exact: true })
      .click();
    await teacher.getByText(say("grading.releaseDone", { count: 1 })).waitFor();
  });

  await step("the student sees the grade and the feedback", async () => {
    await follow(student, `${courseAt}/grades`);
    await student.getByRole("link", { name: "One page, slowly" }).click();
    await student.getByText(say("grade.of", { pointsMax: 10 })).waitFor();
    await student.getByText("well done").waitFor();
  });
  return { courseId: courseAt.split("/").at(-1) ?? "", code, sha256 };
}

/** Signs in as people do: by the page, with one press for the demo account. */
export async function signIn({ browser, url, password }: School, name: string): Promise<Page> {
  const context = await browser.newContext({
    baseURL: url,
    locale: "en-GB",
    timezoneId: "Europe/Berlin",
    reducedMotion: "reduce",
    serviceWorkers: "block",
  });
  context.setDefaultTimeout(60_000);
  const page = await context.newPage();
  await page.goto("/forum");
  await page.waitForURL(/\/sign-in\?next=%2Fforum$/);
  await page.getByRole("button", { name }).click();
  await page.getByLabel(say("signIn.password")).fill(password);
  await page.getByRole("button", { name: say("signIn.title"), exact: true }).click();
  await page.waitForURL(/\/forum$/);
  return page;
}

/** What is used of a canvas, for programs that are compiled without the browser's types. */
interface Canvas {
  readonly width: number;
  readonly height: number;
  getContext(kind: "2d"): {
    getImageData(x: number, y: number, width: number, height: number): { readonly data: Uint8ClampedArray };
  } | null;
}

/** How many dark pixels the drawn pages show: none when fonts are missing and text comes out blank. */
function inkIn(page: Page): Promise<number> {
  return page.locator("canvas").evaluateAll((canvases) => {
    let dark = 0;
    for (const canvas of canvases as unknown as Canvas[]) {
      const pixels = canvas.getContext("2d")?.getImageData(0, 0, canvas.width, canvas.height).data ?? [];
      for (let at = 0; at < pixels.length; at += 4)
        if ((pixels[at + 3] ?? 0) > 128 && (pixels[at] ?? 255) < 100) dark++;
    }
    return dark;
  });
}
