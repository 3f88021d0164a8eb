/** Every kind of work is created through its form, in a weighted course, and gets the same page. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Page } from "playwright-core";
import type { Activity } from "../../src/client/contract.ts";
import { say } from "../app-text.ts";
import { findings } from "../axe.ts";
import { type Demo, openDemo } from "../demo.ts";
import { follow } from "../navigation/follow.ts";
import { chooseAction, chooseNew, openTab, publish } from "../navigation/work-menus.ts";
import { soon } from "../soon.ts";

let demo: Demo;
let page: Page;
let courseId: string;
before(async () => {
  demo = await openDemo();
  const course = { code: "TIDE-1", term: "Spring", title: "Tides", timeZone: "Asia/Tokyo" };
  ({ courseId } = await demo.call<{ courseId: string }>("ines", "courses.createCourse", course));
  await demo.call("ines", "grades.updateGradingScheme", {
    ...{ courseId, version: 1, method: "weighted", missing: "ignored", showsTotal: true, letters: [] },
    categories: ["Homework", "Exams"].map((title) => ({ title, weight: 50, dropLowest: 0 })),
  });
  page = await demo.openAs("ines", `/courses/${courseId}/work`);
});
after(() => demo?.close());

const endOfDay = Date.parse("2040-03-05T23:59:59.999+09:00");
const allTabs = ["overview", "setUp", "submissions", "grade", "statistics"].map((tab) =>
  say(`work.tab.${tab}`),
);

/** `answer` is the text's key of the choice in the form. `step` is that of the page's filled button. */
const kinds = {
  assignment: { entry: "assignment", kind: "assignment", step: "work.publish" },
  programming_assignment: {
    entry: "assignment",
    answer: "assignments.new.code",
    kind: "assignment",
    step: "work.publish",
  },
  handwritten_homework: {
    entry: "assignment",
    answer: "paper.create.homework",
    kind: "handwritten_homework",
    step: "paper.addQuestions",
  },
  quiz: { entry: "quiz", kind: "quiz", step: "quiz.addQuestions" },
  exam: { entry: "exam", kind: "quiz", step: "quiz.addQuestions" },
  paper_exam: { entry: "exam", answer: "paper.create.exam", kind: "paper_exam", step: "paper.addQuestions" },
  graded_discussion: { entry: "graded_discussion", kind: "assignment" },
  survey: { entry: "survey", kind: "survey" },
} as const;

/** What is made from something else has a form of its own. */
const ownForms = ["grade_column", "review_round", "roll_call", "game"];
/** These need a package or another server, so `content/scorm.test.ts` and the proof of LTI create them. */
const elsewhere = ["scorm_package", "tool_link"];

const countControls = `[...document.querySelectorAll("form :is(input, textarea, button, a, summary, .choice, [contenteditable=true])")]
  .filter((control) => control.checkVisibility() && control.closest("[style*='clip']") === null).length`;

const dialog = () => page.getByRole("dialog");
const submit = () => dialog().locator("[type=submit]").click();

async function begin(entry: string, title: string): Promise<void> {
  await follow(page, `/courses/${courseId}/work`);
  await chooseNew(page, entry);
  await dialog().getByLabel(say("title")).fill(title);
  const count = await page.evaluate<number>(countControls);
  assert(count <= 10, `the form for ${entry} starts with ${count} controls`);
}

async function chooseExams(): Promise<void> {
  await dialog()
    .getByRole("button", { name: say("category.label") })
    .click();
  await page.getByRole("option", { name: "Exams" }).click();
}

async function saved(title: string): Promise<Activity | undefined> {
  const { items } = await demo.call<{ items: Activity[] }>("ines", "activities.listActivities", { courseId });
  return items.find((each) => each.title === title);
}

test("New has five entries, and every kind behind them is created by a test", async () => {
  await page.getByRole("button", { name: say("work.new"), exact: true }).click();
  await soon(async () =>
    assert.deepEqual(await page.getByRole("menuitem").allInnerTexts(), [
      "Assignment",
      "Quiz",
      "Exam",
      "Discussion",
      "More",
    ]),
  );
  await page.keyboard.press("Escape");
  const names = globSync(join(import.meta.dirname, "../../src/features/*/en/labels.json")).flatMap(
    (file) => readFileSync(file, "utf8").match(/(?<="new\.)\w+/g) ?? [],
  );
  assert.deepEqual(names.sort(), [...Object.keys(kinds), ...ownForms, ...elsewhere].sort());
});

for (const [name, { entry, kind, ...more }] of Object.entries(kinds))
  test(`${name} must be given a category, and a day without a time means its end`, async () => {
    await begin(entry, name);
    if ("answer" in more)
      await dialog()
        .getByRole("radio", { name: say(more.answer) })
        .click();
    if (name === "graded_discussion")
      await dialog().getByLabel(say("discussion.prompt")).fill("Why two tides a day?");
    if (name === "survey") await dialog().getByLabel(say("newWork.points")).fill("2");
    await dialog().locator("[type=date]").fill("2040-03-05");
    await submit();
    await dialog()
      .locator(".field-error", { hasText: say("category.choose") })
      .waitFor();
    if (name === "assignment") assert.deepEqual(await findings(page), []);
    await chooseExams();
    await submit();
    await page.getByRole("heading", { level: 1, name }).waitFor();

    const { scheme } = await demo.call<{ scheme: { categories: { categoryId: string }[] } }>(
      "ines",
      "grades.getGradebook",
      { courseId },
    );
    const categoryId = scheme.categories[1]?.categoryId;
    assert.partialDeepStrictEqual(await saved(name), {
      kind,
      dueAt: endOfDay,
      categoryId,
      isExam: name === "exam",
    });
    if (!("step" in more)) return;
    await openTab(page, "work.tab.overview");
    assert.deepEqual(await page.locator(".work-tabs a").allInnerTexts(), allTabs);
    await soon(async () =>
      assert.deepEqual(await page.locator('.button[data-look="primary"]').allInnerTexts(), [say(more.step)]),
    );
  });

test("practice is a switch on a quiz, and asks for no category", async () => {
  await begin("quiz", "Warm-up");
  await dialog().getByText(say("quiz.isPractice")).click();
  await submit();
  await page.getByRole("heading", { level: 1, name: "Warm-up" }).waitFor();
  assert.partialDeepStrictEqual(await saved("Warm-up"), { isGraded: false, isExam: false });
});

test("a time limit leaves students their tutor, and Publish says when an exam takes it", async () => {
  const { itemId } = await demo.call<{ itemId: string }>("ines", "question-bank.createItem", {
    courseId,
    content: {
      type: "true_false",
      text: "The Moon pulls.",
      options: [
        { id: "true", text: "True", credit: 1 },
        { id: "false", text: "False" },
      ],
    },
  });
  for (const [title, says] of [
    ["quiz", say("publish.tutor.hints")],
    ["exam", "students lose the course's tutor and search"],
  ] as const) {
    const { activityId: quizId, path, version } = (await saved(title)) ?? assert.fail(title);
    await demo.call("ines", "quizzes.setQuizParts", {
      quizId,
      version,
      parts: [{ slots: [{ itemId, points: 4 }] }],
    });
    await follow(page, `${path}/settings`);
    await page.locator(".page-head").getByText("4 points").waitFor();
    await page.getByLabel(say("quiz.field.timeLimitMinutes")).fill("10");
    const said = await publish(page);
    assert(
      said.includes(says) && said.includes("4 points in Exams (50%)") && said.includes("10 minutes"),
      said,
    );
    assert.partialDeepStrictEqual(await saved(title), { isPublished: true, isExam: title === "exam" });
  }
});

test("Publish says if homework has no task, and if its questions aren't saved", async () => {
  await follow(page, `${(await saved("handwritten_homework"))?.path}/questions`);
  await page.getByRole("textbox", { name: "Points" }).fill("10");
  await page.getByRole("button", { name: say("save"), exact: true }).click();
  await page.locator(".page-head").getByText("10 points").waitFor();
  await page.getByLabel(say("paper.instructions")).fill("Show your work.");
  await follow(page, `/courses/${courseId}/work`);
  await chooseAction(page, "handwritten_homework", "work.publish");
  await page.getByText(say("paper.publishWithoutTask")).waitFor();
  await page.getByRole("link", { name: say("work.openUnsaved") }).click();
  await page.getByLabel(say("paper.instructions")).waitFor();
  assert(!(await publish(page)).includes(say("paper.publishWithoutTask")));
  await openTab(page, "work.tab.overview");
  await page.getByText("Show your work.").waitFor();
});

test("the forms under More create their kinds, and ask for the category of what is graded", async () => {
  const fill: Record<string, () => Promise<unknown>> = {
    grade_column: () => dialog().getByLabel(say("name")).fill("Poster").then(chooseExams),
    async review_round() {
      await dialog().getByRole("button", { name: "assignment", exact: true }).click();
      await dialog().getByLabel(say("peer.points")).fill("2");
      await chooseExams();
    },
    roll_call: () => dialog().getByLabel(say("title")).fill("Lab"),
    async game() {
      await dialog().getByText(say("games.more")).click();
      await dialog().getByText(say("games.isGraded")).click();
      await chooseExams();
    },
  };
  for (const entry of ownForms) {
    await follow(page, `/courses/${courseId}/work`);
    await chooseNew(page, entry);
    await fill[entry]?.();
    await submit();
    await dialog().waitFor({ state: "detached" });
  }
  const { items } = await demo.call<{ items: Activity[] }>("ines", "activities.listActivities", { courseId });
  assert.equal(
    items.length,
    Object.keys(kinds).length + 4,
    "with the practice quiz, and without the roll call, which is a class",
  );
  assert.equal(new Set(items.flatMap(({ isGraded, categoryId }) => (isGraded ? [categoryId] : []))).size, 1);
});
