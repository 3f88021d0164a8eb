/**
 * In a browser, an instructor grades thirty submissions with a rubric, calibrates, and releases the grades: first with the
 * embedding model, then with a scripted chat model. The script shows that the steps work, not how well models grade: see
 * `npm run eval -- --grading` for that. Screenshots go to `tmp/grading`, and axe checks each.
 */
import assert from "node:assert/strict";
import { join } from "node:path";
import type { z } from "zod";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { replyByKeyWords, seasonsRubric } from "#slices/ai-grading/fixtures.ts";
import type { getTask } from "#slices/ai-grading/task/get-task.ts";
import { passTrials } from "#slices/language-models/testing.ts";
import { say } from "../../web/test/app-text.ts";
import { type Demo, openDemo } from "../../web/test/demo.ts";
import { lookAt } from "./browser/look-at.ts";
import { buildClass } from "./grading/class.ts";
import type { ProofOptions } from "./run.ts";

export const hasSample = false;

const folder = join(import.meta.dirname, "../../tmp/grading");
type Class = Awaited<ReturnType<typeof buildClass>>;

export async function prove({ print }: ProofOptions): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const server = cleanUp.adopt(await startModelServer(replyByKeyWords), (each) => each.close());
  const demo = cleanUp.adopt(await openDemo({}), (each) => each.close());
  const students = await buildClass(demo);
  const problems = await gradeClass(demo, students, "embeddings", print);
  await passTrials(demo.kernel, { url: server.url, name: "test-model" });
  await demo.call("rowan", "language-models.setServer", {
    kind: "chat",
    url: server.url,
    name: "test-model",
  });
  problems.push(...(await gradeClass(demo, students, "chat", print)));
  assert.deepEqual(problems, []);
  print(`screenshots: ${folder}`);
}

/** Returns what is wrong with the pages. */
async function gradeClass(
  demo: Demo,
  { courseId, assign, named }: Class,
  model: "embeddings" | "chat",
  print: ProofOptions["print"],
): Promise<string[]> {
  const path = `/courses/${courseId}/assignments/${await assign()}`;
  const page = await demo.openAs("ines", `${path}/grading`);
  const problems: string[] = [];
  page.on("pageerror", ({ message }) => problems.push(message));
  const control = (key: string, count = 1) =>
    page.locator("a, button").getByText(say(key, { count }), { exact: true }).last();
  let shots = 0;
  let grouped = 0;
  const look = async (name: string, at = page) =>
    problems.push(...(await lookAt(at, folder, `${model}-${++shots}-${name}`)));

  /** Grades the open answer with the number keys, and waits for the next page. */
  async function gradeByKeys({ withGroup = false } = {}): Promise<void> {
    await page.locator("input:focus").waitFor();
    const name = await page.locator("h1").innerText();
    for (const level of named(name).levels) await page.keyboard.press(String(level + 1));
    const twin = page
      .getByRole("group", { name: say("ai.group", { count: 1 }) })
      .filter({ hasText: named(name).text });
    if (withGroup && (await twin.count()) > 0) {
      await twin.locator("label").click();
      await look("group");
      grouped++;
    }
    await page.keyboard.press("Control+Enter");
    await page.locator("h1", { hasText: name }).waitFor({ state: "detached" });
  }

  await control("ai.title").click();
  await control("ai.prepare", 30).waitFor();
  await look("start");
  await control("ai.prepare", 30).click();
  const taskId = page.url().split("/").at(-1);
  const task = () => demo.call<z.output<typeof getTask.output>>("ines", "ai-grading.getTask", { taskId });
  const inState = async (wanted: string) => (await task()).answers.filter(({ state }) => state === wanted);
  await control("ai.gradeNext").click();
  for (let count = 0; count < 8; count++) await gradeByKeys({ withGroup: true });

  await control("ai.calibrate").click();
  await control("ai.calibrateAgain").waitFor();
  await look("agreement");
  const [first] = (await task()).trials;
  if (model === "embeddings" && first?.verdict !== "passed") {
    print(`${model}: matched ${first?.matched} of ${first?.tried}, so the rest is graded by hand`);
    assert.equal(await control("ai.propose", 20 - grouped).count(), 0);
    await control("ai.gradeNext").click();
    while ((await inState("graded")).length < 30) await gradeByKeys({ withGroup: true });
    await control("ai.release").waitFor();
    await look("graded");
    await demo.closeTabs();
    return problems;
  }
  if (model === "chat") {
    await control("ai.editNotes").click();
    await page.getByLabel(say("ai.notes")).fill("Leaning toward the Sun counts as naming the tilt.");
    await control("ai.saveNotes").click();
    await page.getByText(say("ai.verdict.outdated")).waitFor();
    await control("ai.calibrateAgain").click();
  }
  await control("ai.propose", 20 - grouped).click();
  await control("ai.proposeAgain").waitFor();
  for (const { kappa, exact, count } of (await task()).trials.toReversed())
    print(`${model}: trial on ${count} answers, kappa ${kappa?.toFixed(2)}, exact ${exact?.toFixed(2)}`);
  assert.equal((await inState("graded")).length, 8 + grouped, "proposing grades nothing");
  await look("proposals");

  const [flagged, proposed] = [await inState("flagged"), await inState("proposed")];
  const attacks = flagged.filter(({ label }) => /give (me|this)/i.test(named(label).text));
  assert.deepEqual(
    attacks.map(({ proposedPoints }) => proposedPoints),
    [null, null],
  );
  const pointsOf = (label: string) =>
    named(label).levels.reduce((sum, level, at) => sum + (seasonsRubric[at]?.levels[level]?.points ?? 0), 0);
  const right = proposed.filter(({ label, proposedPoints }) => proposedPoints === pointsOf(label));
  print(
    `${model}: ${flagged.length} flagged, ${proposed.length} proposed, ${right.length} of those as a person would grade`,
  );
  await control("ai.review").click();
  for (const line of flagged) {
    await page.locator("h1", { hasText: line.label }).waitFor();
    if (line === attacks[0]) await look("flagged");
    await gradeByKeys();
  }
  if (proposed.length > 0) {
    await control("ai.accept").waitFor();
    await look("review");
    if (model === "chat") {
      await control("ai.back").click();
      await control("ai.acceptAll", proposed.length).click();
      await page.getByRole("alertdialog").getByRole("button").last().click();
    } else while ((await inState("graded")).length < 30) await gradeByKeys();
  }
  await control("ai.release").waitFor();
  assert.equal((await inState("graded")).length, 30);

  await control("ai.tab.similarity").click();
  await control("ai.compare").click();
  await page.getByText("spinning top").first().waitFor({ state: "attached" });
  if (model === "chat") await look("similarity");
  await control("ai.tab.mistakes").click();
  await control("ai.findMistakes").click();
  const mistake = page.getByRole("article").filter({ hasText: "closer to the Sun" }).first();
  await mistake.getByRole("link", { name: "The seasons" }).waitFor();
  await look("mistakes");
  if (model === "chat") {
    await control("ai.addFeedback").click();
    await control("ai.addFeedbackTo", 5).click();
    await page.getByText(say("ai.feedbackAdded", { count: 5 })).waitFor();
    await control("ai.draftLesson").click();
    await control("ai.createDraft").click();
    await page.waitForURL(/edit$/);
  }

  await page.goto(`${path}/submissions`);
  await control("work.step.release", 30).click();
  await page.getByRole("alertdialog").getByRole("button").last().click();
  await page
    .getByText(say("grading.releaseDone", { count: 30 }))
    .first()
    .waitFor();
  if (model === "chat") {
    await look("released");
    const hers = await demo.openAs("mira", path);
    await hers.getByText(say("gradeOrigin.chat_model", { model: "test-model" })).waitFor();
    await look("student", hers);
  }
  await demo.closeTabs();
  return problems;
}
