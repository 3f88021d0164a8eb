/** What happens after a deadline never erases missing work, or loses work that was done. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { adding } from "#app/releases/term/add-work.ts";
import { addCourse } from "#app/releases/term/course.ts";
import { doing } from "#app/releases/term/do-work.ts";
import { day } from "#app/releases/term/term.ts";
import { agreedStates, ask, requireFactsRecorded, termFor } from "./pages.ts";

test("changes afterwards", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, {
    code: "BIO",
    title: "Biology",
    teams: [["ada", "fay"], ["ben"], ["cleo"]],
  });
  const { groupSetId, idOf } = course;
  const [add, work] = [adding(course), doing(course)];
  const cleo = term.person("cleo");
  const { sectionId } = await ask(course, "grace", "courses.createSection", { name: "Evening" });
  const putIn = (sectionIds: string[]) =>
    ask(course, "grace", "courses.setSectionsOfPeople", { people: [{ personId: cleo.id, sectionIds }] });
  const enrollAs = (role: string) =>
    ask(course, "grace", "courses.enrollPerson", { email: cleo.email, role });
  await putIn([sectionId]);
  await add.assignment("Essay", {
    dueAt: day(1),
    assignTo: { everyoneElse: false, assignees: [{ kind: "section", id: sectionId }] },
  });
  await add.assignment("Project", { dueAt: day(1), groupSetId });

  await t.test("a student has their earlier team's work again if the new team withdraws", async () => {
    await work.submit("ada", "Project");
    await course.putInTeam("fay", 1);
    await work.submit("ben", "Project");
    await term.act("ben", "assignments.withdrawSubmission", { assignmentId: idOf("Project"), attempt: 1 });
    await work.grade("Project", { ada: 90 });
    await work.release("Project");
    assert.equal((await agreedStates(course, "fay")).Project, "graded");
    await requireFactsRecorded(course);
  });

  await term.skipTo(day(2));
  const changes = {
    "leaving the section and coming back": [() => putIn([]), () => putIn([sectionId])],
    "being an observer for a while": [() => enrollAs("observer"), () => enrollAs("student")],
    "being removed as an observer": [
      () => enrollAs("observer"),
      () => course.remove("cleo"),
      () => enrollAs("student"),
    ],
    "coming back as an observer first": [
      () => course.remove("cleo"),
      () => enrollAs("observer"),
      () => enrollAs("student"),
    ],
    "leaving the team": [
      () => term.teach("courses.setGroupOfPerson", { groupSetId, personId: cleo.id, groupId: null }),
    ],
  };
  for (const [title, steps] of Object.entries(changes))
    await t.test(`work is still missing after ${title}`, async () => {
      for (const step of steps) await step();
      assert.deepEqual(await agreedStates(course, "cleo"), { Essay: "missing", Project: "missing" });
    });

  await t.test("the duplicate of a graded discussion has its own thread", async () => {
    await add.discussion("Debate", day(9));
    const copy = await term.teach<{ activityId: string }>("activities.duplicateActivity", {
      activityId: idOf("Debate"),
      title: "Again",
    });
    await term.teach("activities.updateActivity", { activityId: copy.activityId, published: true });
    const { items } = await ask(course, "ada", "forum.listThreads", { assignmentId: copy.activityId });
    await term.act("ada", "forum.replyToThread", { threadId: items[0]?.threadId ?? "", body: "I agree." });
    assert.partialDeepStrictEqual(await agreedStates(course, "ada"), { Debate: "to_do", Again: "submitted" });
    await term.teach("activities.deleteActivity", { activityId: idOf("Debate") });
    const { counts } = await ask(course, "grace", "courses.previewCourseCopy");
    assert.equal(counts.find(({ choice }) => choice === "discussions")?.items, 1);
  });
});
