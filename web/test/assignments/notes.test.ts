/**
 * Notes on submitted work, in a real browser. `npm run prove -- thorough` grades 30 papers, and `npm run test:all` grades 4.
 */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, afterEach, before, test } from "node:test";
import { degrees, PDFArray, PDFDict, PDFDocument, PDFHexString, PDFName } from "@cantoo/pdf-lib";
import type { Locator, Page } from "playwright-core";
import { isThorough } from "../../../src/base/thorough.ts";
import { say } from "../app-text.ts";
import { bigPdf } from "../content/big-pdf.ts";
import { type Demo, openDemo } from "../demo.ts";
import { joinSchool } from "./join-school.ts";

let demo: Demo;

before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

interface Note {
  readonly comment: string;
  readonly shape: { readonly kind: string; readonly page: number; readonly quote: string };
}

async function createAssignment(title: string) {
  const input = { courseId: demo.courseId, title, pointsMax: 50, acceptsText: true, published: true };
  const { assignmentId } = await demo.call<{ assignmentId: string }>(
    "ines",
    "assignments.createAssignment",
    input,
  );
  return { assignmentId, path: `/courses/${demo.courseId}/assignments/${assignmentId}` };
}

async function listNotes(submissionId: string, token: string): Promise<Note[]> {
  return (await demo.post<{ annotations: Note[] }>("assignments.listAnnotations", { submissionId }, token))
    .annotations;
}

async function addNoteByKeyboard(page: Page, comment: string, words: string): Promise<void> {
  await page.keyboard.press("Alt+n");
  await page.locator(".annotation-editor textarea:focus").waitFor();
  await page.keyboard.insertText(comment);
  await page.keyboard.press("Tab");
  await page.keyboard.insertText(words);
}

async function allSent(page: Page): Promise<void> {
  const hasUnsent = () =>
    page.evaluate("Object.keys(localStorage).some((key) => key.endsWith(':annotations'))");
  while (await hasUnsent()) await page.waitForTimeout(100);
}

async function assertCovers(highlight: Locator, words: Locator): Promise<void> {
  const [one, other] = [await highlight.boundingBox(), await words.boundingBox()];
  assert.ok(one !== null && other !== null);
  for (const side of ["x", "y", "width", "height"] as const)
    assert.ok(
      Math.abs(one[side] - other[side]) < 8,
      `${JSON.stringify(one)} covers ${JSON.stringify(other)}`,
    );
}

test("papers graded by keyboard while the network drops: each note is where it belongs, for the student too", async () => {
  const { assignmentId, path } = await createAssignment("Many papers");
  const students = [];
  for (let number = 10; number < (isThorough ? 40 : 14); number++) {
    const email = `student${number}@lindenfeld.example`;
    const token = await joinSchool(demo, { name: `Student ${number}`, email });
    await demo.call("ines", "courses.enrollPerson", { courseId: demo.courseId, email, role: "student" });
    const text = `The shadow was **length${number}** at noon.`;
    await demo.post("assignments.saveDraft", { assignmentId, text, version: 0 }, token);
    const receipt = await demo.post<{ submissionId: string }>(
      "assignments.submitDraft",
      { assignmentId, version: 1 },
      token,
    );
    students.push({ number, token, submissionId: receipt.submissionId });
  }
  const profile = await demo.profileOf("ines");
  const page = await profile.newPage();
  let losesAnswers = true;
  // The school gets every second note, but the page never hears so.
  await page.route("**/save-annotation", async (route) => {
    losesAnswers = !losesAnswers;
    if (!losesAnswers) return route.continue();
    await route.fetch();
    return route.abort();
  });
  await page.goto(`${path}/grade`);
  for (const { number } of students) {
    await page.locator(".sheet strong", { hasText: `length${number}` }).waitFor();
    await page.getByRole("textbox", { name: say("grading.points") }).fill(String(number));
    await page.keyboard.press("Control+Enter");
    await page.getByText(say("grading.saved"), { exact: true }).waitFor();
    const isOffline = number % 2 === 1;
    await profile.setOffline(isOffline);
    await addNoteByKeyboard(page, `Note ${number}`, `length${number}`);
    // Moves on in the middle of the note.
    await page.keyboard.press("Alt+PageDown");
    if (isOffline) await page.getByText(/kept in this browser/).waitFor();
    await profile.setOffline(false);
    if (number % 3 === 0) await page.reload();
  }
  await page.locator(".annotation-row").waitFor();
  await allSent(page);
  await demo.call("ines", "assignments.releaseGrades", { assignmentId });
  await demo.kernel.settle();
  for (const { number, token, submissionId } of students)
    assert.deepEqual(
      (await listNotes(submissionId, token)).map(({ comment, shape }) => [comment, shape.kind, shape.quote]),
      [[`Note ${number}`, "highlight", `length${number}`]],
    );
  await profile.close();
});

test("notes on the last page of a rotated 300-page PDF: on the student's screen, and in their copy", async () => {
  const { assignmentId, path } = await createAssignment("A thesis");
  const pdf = await PDFDocument.load(new Uint8Array(bigPdf(300, 30_000)));
  for (const each of pdf.getPages()) each.setRotation(degrees(90));
  const lena = await demo.openAs("lena", path);
  const file = { name: "thesis.pdf", mimeType: "application/pdf", buffer: Buffer.from(await pdf.save()) };
  await lena.locator('main input[type="file"]').last().setInputFiles(file);
  await lena.getByRole("button", { name: say("attach.remove", { file: file.name }) }).waitFor();
  await lena.getByRole("button", { name: say("submit.submit"), exact: true }).click();
  await lena.getByText(say("submit.waiting")).waitFor();

  const ines = await demo.openAs("ines", `${path}/grade`);
  const line = "This is page 300 of the big book";
  await ines.getByText("This is page 1 of the big book").waitFor();
  await ines.locator(".pdf-page-box input").fill("300");
  await ines.keyboard.press("Enter");
  await ines.getByText(line).waitFor();
  await addNoteByKeyboard(ines, "Schön: 很好", line);
  await ines.keyboard.press("Enter");
  await ines.getByRole("radio", { name: say("notes.tool.drawing") }).click();
  const desk = await ines.locator(".pdf-desk").boundingBox();
  assert.ok(desk !== null);
  await ines.mouse.move(desk.x + 100, desk.y + desk.height - 120);
  await ines.mouse.down();
  await ines.mouse.move(desk.x + 200, desk.y + desk.height - 80, { steps: 4 });
  await ines.mouse.up();
  await ines.getByRole("textbox", { name: say("grading.points") }).fill("40");
  await ines.keyboard.press("Control+Enter");
  await ines.getByText(say("grading.saved"), { exact: true }).waitFor();
  await allSent(ines);
  await demo.call("ines", "assignments.releaseGrades", { assignmentId });

  await lena.getByRole("link", { name: say("grade.notes", { count: 2 }) }).click();
  await lena.getByText("This is page 1 of the big book").waitFor();
  await lena.getByRole("button", { name: /Schön/ }).click();
  await assertCovers(lena.locator(".annotation-highlight"), lena.locator(".textLayer").getByText(line));
  const downloading = lena.waitForEvent("download");
  await lena.getByRole("button", { name: say("notes.download") }).click();
  const copy = await PDFDocument.load(await readFile(await (await downloading).path()));
  assert.equal(copy.getPageCount(), 301);
  const note = copy.getPage(299).node.Annots()?.lookup(0, PDFDict);
  assert.equal(note?.lookup(PDFName.of("Contents"), PDFHexString).decodeText(), "Schön: 很好");
  // The number is in the margin of the line. On the turned page, that's the PDF's bottom edge.
  const { x, y } = note.lookup(PDFName.of("Rect"), PDFArray).asRectangle();
  assert.ok(Math.hypot(x - 72, y) < 30, `the note is at ${x}, ${y}`);
});
