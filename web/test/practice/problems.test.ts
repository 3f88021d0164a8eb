/** An instructor confirms a sheet, and a student works on it on a phone. */

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { printedPdf } from "#engines/documents/sample-pdfs.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { passTrials } from "#slices/language-models/testing.ts";
import { agreeableReply } from "#slices/tutor/explanation/testing.ts";
import { say } from "../app-text.ts";
import { findings } from "../axe.ts";
import { uploadAs } from "../content/upload.ts";
import { type Demo, openDemo } from "../demo.ts";
import { isInView, soon } from "../soon.ts";

const sheet = `1- First

A stick casts a shadow as long as itself. Expand $(x+1)^2$ while you wait.

**Solution:** Multiply each term with each.

2- Second

Why is the shadow shortest at noon?

**Solution:** The Sun is highest then.`;

const phone = { width: 390, height: 844 };

let demo: Demo;
before(async () => {
  demo = await openDemo();
});
after(() => demo?.close());

test("a confirmed sheet is checked by its final answer, or coached and rated against its solution", async () => {
  const at = `/courses/${demo.courseId}`;
  const instructor = await demo.openAs("ines", `${at}/guide`);
  await instructor
    .locator("input[type=file]")
    .setInputFiles({ name: "Shadows.md", mimeType: "text/markdown", buffer: Buffer.from(sheet) });
  // No rule knows this way of numbering.
  await instructor.getByRole("button", { name: "Divide here" }).first().press("Enter");
  await instructor.getByRole("button", { name: "Add them" }).click();
  await instructor.getByText("2 problems, 2 with a solution").waitFor();
  await instructor.getByRole("button", { name: "Add a final answer or a hint" }).first().click();
  await instructor.getByLabel("Final answer").first().fill("x^2+2x+1");
  assert.deepEqual(await findings(instructor), []);
  // After a reload, the steps back are gone, and the button says what it would do.
  await instructor.reload();
  await instructor.getByRole("button", { name: "Discard changes" }).waitFor();
  await instructor.getByRole("button", { name: "Confirm for students" }).click();
  await instructor.getByText("This file has solutions too").waitFor();
  await instructor.getByRole("button", { name: "Confirm for students" }).last().click();

  // This reply is scripted.
  const reply = "What makes a shadow long?";
  const server = await startModelServer((request) => {
    if (request.text.includes("<reference>"))
      return { json: { verdict: "wrong", step: "It is warmest", reply } };
    const isChecked = request.text.includes("Results of tools");
    return (
      agreeableReply(request) ?? (isChecked ? reply : { toolCalls: [{ name: "check_work", input: {} }] })
    );
  });
  await using _closing = { [Symbol.asyncDispose]: server.close };
  const model = { url: server.url, name: "test-model" };
  await passTrials(demo.kernel, model);
  await demo.call("rowan", "language-models.setServer", { kind: "chat", ...model, seesImages: true });

  const page = await demo.openAs("mira", `${at}/practice`, phone);
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  await page.getByRole("link", { name: "Shadows, problem 1: New" }).click();
  const answer = page.getByRole("textbox", { name: "Your final answer" });
  await answer.fill("1 + 2x + x^2");
  await page.reload();
  assert.equal(await answer.inputValue(), "1 + 2x + x^2");
  assert.deepEqual(await findings(page), []);
  await button("Check").click();
  await page.getByText("Solved on your own").waitFor();

  await page.getByRole("link", { name: "Next problem" }).click();
  await page.getByText("Why is the shadow shortest").waitFor();
  await button("Ask the tutor").click();
  await page.getByRole("textbox", { name: "Your question" }).fill("It is warmest at noon.");
  await button("Send question").click();
  await page.locator(".chat-written").getByText(reply).waitFor();
  await button("Close the tutor").click();
  await button("Ask the tutor").click();
  await page.locator(".chat-written").getByText(reply).waitFor();
  await button("Close the tutor").click();
  await button("Reveal the first step").waitFor();

  assert.deepEqual(await findings(page), []);
  assert.equal(await page.getByText("The Sun is highest").count(), 0);
  await button("Reveal the first step").click();
  await page.getByText("The Sun is highest").waitFor();
  await button("Missed it").click();
  await page.getByText("This one comes back").waitFor();
});

test("a correction of a page's text outlives its panel, and a search result scrolls to its words", async () => {
  const uploadId = await uploadAs(
    demo,
    "ines",
    "Tides.pdf",
    printedPdf([[[60, 100, "Tides rise twice a day."]]]),
  );
  const { courseId } = demo;
  const { materialId } = await demo.call<{ materialId: string }>("ines", "materials.courseMaterialUpload", {
    courseId,
    title: "Tides",
    uploadId,
  });
  await demo.kernel.settle();
  await demo.call("ines", "materials.savePdfText", {
    materialId,
    page: 1,
    revision: 1,
    version: 0,
    markdown: `${"Tides rise.\n\n".repeat(60)}The Moon pulls the water.`,
  });
  const page = await demo.openAs("ines", `/courses/${courseId}/materials/${materialId}`);
  const toggle = page.getByRole("button", { name: "As text" });
  await toggle.click();
  await page.getByRole("button", { name: "Correct", exact: true }).click();
  const field = page.getByLabel("Text of this page");
  await field.fill("Tides rise twice.");
  await toggle.click();
  await toggle.click();
  assert.equal(await field.inputValue(), "Tides rise twice.");

  // This is the address of a search result.
  const searching = await demo.openAs(
    "ines",
    `/courses/${courseId}/materials/${materialId}#page=1&text=&quote=The+Moon+pulls`,
  );
  await isInView(searching.getByText("The Moon pulls the water."));
});

test("on a phone, Undo stays in view, and a problem's pictures start enlarged", async () => {
  const lines = [1, 2, 3, 4].flatMap((n) => [
    `Problem ${n}`,
    "How long is the shadow of a stick at noon in winter, and why is that so?",
  ]);
  const buffer = printedPdf([lines.map((line, at) => [60, 100 + 40 * at, line])]);
  const at = `/courses/${demo.courseId}`;
  const instructor = await demo.openAs("ines", `${at}/guide`, phone);
  await instructor
    .locator("input[type=file]")
    .setInputFiles({ name: "Sticks.pdf", mimeType: "application/pdf", buffer });
  await instructor.getByText(say("sheet.addSolutions")).waitFor();
  const warning = instructor.getByText(say("sheet.beforeReplacing"));
  assert.equal(await warning.count(), 0);
  await instructor.locator("input[type=file]").setInputFiles({
    name: "Solutions.md",
    mimeType: "text/markdown",
    buffer: Buffer.from("Problem 1\n\nIt's long, because the Sun is low."),
  });
  await warning.waitFor();
  await instructor.getByLabel(say("sheet.label")).first().fill("A");
  await isInView(instructor.getByRole("button", { name: "Undo" }));
  await instructor.getByRole("button", { name: "Confirm for students" }).click();
  await instructor.getByRole("alertdialog").getByRole("button", { name: "Confirm for students" }).click();

  const page = await demo.openAs("mira", `${at}/practice`, phone);
  await page.getByRole("link", { name: "Sticks, problem A: New" }).click();
  const picture = page.getByRole("img", { name: "How long is the shadow" });
  const widthOf = async () => (await picture.boundingBox())?.width ?? 0;
  await soon(async () => assert.ok((await widthOf()) > phone.width));
  await page.getByRole("button", { name: say("problem.smaller") }).click();
  await soon(async () => assert.ok((await widthOf()) <= phone.width));
});
