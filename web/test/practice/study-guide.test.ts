/** A student reports a card, and the instructor reviews the study guide with the keyboard. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { OutputOf } from "../../../src/app/client-types.ts";
import { keepQuestions } from "../../../src/slices/practice/fixtures.ts";
import { updateSkillsNow } from "../../../src/slices/skills/api.ts";
import { findings } from "../axe.ts";
import { type Demo, openDemo } from "../demo.ts";

const text = `## Coasts

A **lagoon** is a shallow body of salt water behind a sandbar or a reef. An **estuary** is the wide mouth of a river where
fresh water meets the tide.

### Inlets

A **fjord** is a deep and narrow inlet that a glacier has carved between cliffs. Sand that piles up where the current
slows down is called a **spit**. A low island of sand on top of a coral reef is called a **cay**.`;

let demo: Demo;
before(async () => {
  demo = await openDemo();
  await updateSkillsNow(demo.kernel, demo.courseId);
  await keepQuestions(demo.kernel, demo.courseId, (input) =>
    demo.call("ines", "practice.approveTerms", input),
  );
});
after(() => demo?.close());

test("a report reaches the instructor, and their edits reach the student", async () => {
  const { courseId } = demo;
  const { moduleId } = await demo.call<{ moduleId: string }>("ines", "courses.createModule", {
    courseId,
    title: "Geography",
    published: true,
  });
  await demo.call("ines", "materials.createPage", {
    courseId,
    moduleId,
    title: "Notes",
    text,
    published: true,
  });
  await updateSkillsNow(demo.kernel, courseId);
  // With their questions dropped, the cards that students get are left for "Mark as reviewed".
  const { waiting } = await demo.call<OutputOf<"practice.getGuideReview">>(
    "ines",
    "practice.getGuideReview",
    { courseId },
  );
  const subjectIds = waiting.flatMap(({ status, question }) =>
    status === "automatic" && question ? question.questionId : [],
  );
  await demo.call("ines", "practice.setRule", { courseId, kind: "extract", subjectIds, rule: "excluded" });
  const path = `/courses/${courseId}/guide?module=${moduleId}`;

  const student = await demo.openAs("mira", `/courses/${courseId}/practice/cards`, {
    width: 390,
    height: 844,
  });
  await student.locator(".flashcard-turn").click();
  await student.getByRole("button", { name: "Report a problem" }).click();
  await student.getByText("Reported.").waitFor();

  const { cards } = await demo.call<{ cards: { path: string }[] }>("ines", "progress.getToday", { courseId });
  assert.equal(cards[0]?.path, `/courses/${courseId}/guide#waiting`);
  const page = await demo.openAs("ines", path);
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  await page.getByText("Reports: 1").waitFor();
  await page.locator("#waiting").click();
  await button("Cay").press("d");
  await button("Cay").waitFor({ state: "hidden" });
  assert.deepEqual(await findings(page), []);
  await page.getByText(/^Select these/).click();
  await button("Keep selected").click();
  await page.locator("#waiting").waitFor({ state: "detached" });
  await button("Coasts").press("ArrowDown");
  await page.keyboard.press("d");
  await button("Lagoon").waitFor({ state: "hidden" });
  await page.keyboard.press("e");
  await page.getByRole("textbox", { name: "Term" }).fill("Tidal estuary");
  await page.keyboard.press("Enter");
  await button("Tidal estuary").waitFor();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await button("Coasts").press("p");
  await page.getByText("Pinned", { exact: true }).waitFor();
  await button("Undo").click();
  await page.getByText("Pinned", { exact: true }).waitFor({ state: "detached" });
  await button("Coasts").press("s");
  await button("Split topic").press("Enter");
  await button("Inlets").press("m");
  await button("Undo").click();
  await button("Mark as reviewed").click();
  await button("Mark as reviewed").waitFor({ state: "hidden" });

  await student.goto(path);
  for (const topic of ["Coasts", "Inlets"]) await student.locator("summary", { hasText: topic }).click();
  await student.getByRole("term").filter({ hasText: "Fjord" }).waitFor();
  assert.deepEqual(await student.getByRole("term").allTextContents(), ["Tidal estuary", "Fjord", "Spit"]);
  assert.equal(await student.getByText("Made automatically").count(), 0);
  assert.deepEqual(await findings(student), []);
});
