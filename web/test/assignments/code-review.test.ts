/** Reviewing code in a real browser. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { after, afterEach, before, test } from "node:test";
import type { Page } from "playwright-core";
import { say } from "../app-text.ts";
import { findings } from "../axe.ts";
import { uploadAs } from "../content/upload.ts";
import { zipOf } from "../content/zip-of.ts";
import { type Demo, openDemo } from "../demo.ts";
import { soon } from "../soon.ts";

let demo: Demo;

before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

const first = "def mean(values):\n    total = sum(values)\n    return total / 2\n";
const second = first.replace("/ 2", "/ len(values)");
const project = await zipOf({
  "lena/main.py": second,
  "lena/lena_notes.py": "pass\n",
  "lena/env/pyvenv.cfg": "home = /usr/bin\n",
});

/** An assignment for which Lena has submitted two loose files, and then a ZIP file. */
async function submittedTwice(isAnonymous = false) {
  const { assignmentId } = await demo.call<{ assignmentId: string }>("ines", "assignments.createAssignment", {
    ...{ courseId: demo.courseId, title: "Means", pointsMax: 10, filesMax: 2, published: true, isAnonymous },
  });
  const submit = async (files: Record<string, Uint8Array>) => {
    for (const [name, bytes] of Object.entries(files))
      await demo.call("lena", "assignments.addDraftFile", {
        assignmentId,
        uploadId: await uploadAs(demo, "lena", name, bytes),
      });
    const mine = await demo.call<{ draft: { version: number } }>("lena", "assignments.getMySubmission", {
      assignmentId,
    });
    return demo.call<{ submissionId: string; sha256: string }>("lena", "assignments.submitDraft", {
      assignmentId,
      version: mine.draft.version,
    });
  };
  await submit({ "main.py": Buffer.from(first), "lena_notes.py": Buffer.from("pass\n") });
  const receipt = await submit({ "lena.zip": project });
  return { ...receipt, assignmentId, path: `/courses/${demo.courseId}/assignments/${assignmentId}` };
}

const treeOf = (page: Page) => page.getByRole("navigation", { name: say("code.files") });

async function assertUnder(page: Page, comment: string, code: string): Promise<void> {
  const line = await page.locator(".cm-line", { hasText: code }).boundingBox();
  const note = await page.locator(".line-note", { hasText: comment }).boundingBox();
  const gap = line && note && note.y - line.y - line.height;
  assert.ok(gap !== null && gap >= 0 && gap < 16, `"${comment}" is ${gap} px under "${code}"`);
}

test("a grader compares attempts, writes a note and deducts by keyboard, and the student sees the same", async () => {
  const { assignmentId, submissionId, sha256, path } = await submittedTwice();
  await demo.call("ines", "assignments.addDeduction", {
    activityId: assignmentId,
    title: "No check",
    points: 2,
  });
  // Notes without lines. The first quote is in one place, and the second in two.
  for (const [quote, comment] of [
    ["def mean", "A good name"],
    ["total", "Say what it sums"],
  ] as const) {
    const shape = { kind: "comment", page: 1, coordinates: [], offset: 7, quote };
    await demo.call("ines", "assignments.saveAnnotation", {
      submissionId,
      annotationId: randomUUID(),
      sha256,
      shape,
      comment,
    });
  }
  const ines = await demo.openAs("ines", `${path}/grade`);
  await ines.locator(".cm-line span", { hasText: "def" }).waitFor();
  await treeOf(ines)
    .getByText(say("code.fileCount", { count: 1 }))
    .first()
    .waitFor();
  await ines.getByText(say("code.compare", { attempt: 1 })).click();
  await ines.locator(".cm-deletedLine", { hasText: "total / 2" }).waitFor();
  assert.equal(
    await treeOf(ines)
      .getByRole("img", { name: say("code.change.changed") })
      .count(),
    1,
  );

  await ines.getByRole("textbox", { name: "main.py" }).focus();
  for (const key of ["Control+Home", "ArrowDown", "Shift+ArrowDown", "Shift+End", "Alt+n"])
    await ines.keyboard.press(key);
  await ines.keyboard.type("an empty list fails");
  await ines.route("**/save-annotation", (route) => route.abort());
  await ines.keyboard.type(" here");
  await ines.reload();
  await ines.locator(".cm-deletedLine").waitFor();
  await ines.locator(".line-note textarea:focus").waitFor();
  await ines.unrouteAll();
  await ines.keyboard.press("Escape");
  await ines.getByRole("textbox", { name: "main.py" }).and(ines.locator(":focus")).waitFor();
  // The cursor steps over the note, one line at a time.
  for (const key of ["Control+End", "ArrowUp"]) await ines.keyboard.press(key);
  await ines.locator(".cm-activeLine", { hasText: "len(values)" }).waitFor();
  await ines.keyboard.press("a");
  await ines.getByRole("checkbox", { name: "No check", checked: true }).waitFor();
  assert.deepEqual(await findings(ines), []);
  await ines.keyboard.press("Enter");
  await ines.getByText(say("grading.saved"), { exact: true }).waitFor();
  await soon(async () =>
    assert.match(
      JSON.stringify(await demo.call("ines", "assignments.listAnnotations", { submissionId })),
      /fails here/,
    ),
  );
  await demo.call("ines", "assignments.releaseGrades", { assignmentId });

  const lena = await demo.openAs("lena", path, { width: 390, height: 844 });
  const toNotes = lena.getByRole("link", { name: say("grade.notes", { count: 3 }) });
  await toNotes.waitFor();
  assert.equal(await lena.getByText(say("grade.noFeedback")).count(), 0);
  await toNotes.click();
  await lena.locator(".line-note", { hasText: say("code.lines", { first: 2, last: 3 }) }).waitFor();
  await soon(() => assertUnder(lena, "an empty list fails here", "len(values)"));
  await soon(() => assertUnder(lena, "A good name", "def mean"));
  await lena.locator(".line-note", { hasText: "Say what it sums" }).getByText(say("code.noLine")).waitFor();
  await lena.getByText(say("code.compare", { attempt: 1 })).click();
  await lena.locator(".cm-deletedLine", { hasText: "total / 2" }).waitFor();
  assert.equal(await lena.getByRole("button", { name: say("notes.add") }).count(), 0);
});

test("no letter of a note is lost or taken for a deduction, while the mouse is down or the note is being saved", async () => {
  const { assignmentId, path } = await submittedTwice();
  await demo.call("ines", "assignments.addDeduction", { activityId: assignmentId, title: "Slow", points: 2 });
  const ines = await demo.openAs("ines", `${path}/grade`);
  await ines.locator(".cm-lineNumbers").getByText("2", { exact: true }).hover();
  const saved = ines.waitForResponse("**/save-annotation");
  await ines.mouse.down();
  await ines.keyboard.type("a");
  await ines.mouse.up();
  const field = await ines.locator(".line-note textarea").elementHandle();
  await saved;
  await ines.keyboard.type(" bad name");
  // A field that was replaced in between would have lost the focus, and any key of that moment.
  assert.equal(await field?.inputValue(), "a bad name");
  assert.equal(await ines.getByRole("checkbox", { name: "Slow" }).isChecked(), false);
});

test("while names are hidden, no file names the student, and there is no earlier attempt", async () => {
  const { path } = await submittedTwice(true);
  const ines = await demo.openAs("ines", `${path}/grade`);
  await treeOf(ines).getByRole("button", { name: "file-1.py" }).click();
  await ines.locator(".cm-line", { hasText: "pass" }).waitFor();
  assert.doesNotMatch(await ines.locator(".grade-work").innerHTML(), /lena|attempt/i);
});
