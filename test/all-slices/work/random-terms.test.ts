/** Random terms, in which students submit, change teams and sections, leave and return, and staff grade and excuse. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { adding } from "#app/releases/term/add-work.ts";
import { addCourse } from "#app/releases/term/course.ts";
import { doing } from "#app/releases/term/do-work.ts";
import { day, type Student, type Term } from "#app/releases/term/term.ts";
import { present } from "#base/assert.ts";
import { seededRandom } from "#base/random.ts";
import { isThorough } from "#base/thorough.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { agreedStates, ask, requireFactsRecorded, termFor } from "./pages.ts";

const teams = [
  ["ada", "ben"],
  ["cleo", "dev"],
] as const;
const students = teams.flat();
const titles = ["Essay", "Project", "Evening essay", "Quiz"] as const;
const stepsPerDay = 14;

/** A course, and a step for it that depends only on `seed`. `isEager` grades each submission as it comes in. */
async function randomCourse(term: Term, code: string, seed: number, isEager: boolean) {
  const course = await addCourse(term, { code, title: code, teams });
  const { courseId, groupSetId } = course;
  const [add, work] = [adding(course), doing(course)];
  const { sectionId } = await ask(course, "grace", "courses.createSection", { name: "Evening" });
  const evening = { kind: "section", id: sectionId };
  await course.setScheme({ missing: "zero" });
  await add.assignment("Essay", {
    attemptsMax: 1,
    dueAt: day(1),
    assignTo: { everyoneElse: true, assignees: [{ ...evening, dueAt: day(3) }] },
  });
  await add.assignment("Project", { dueAt: day(2), groupSetId, attemptsMax: 1 });
  await add.assignment("Evening essay", {
    attemptsMax: 1,
    assignTo: { everyoneElse: false, assignees: [{ ...evening, dueAt: day(2) }] },
  });
  await add.quiz("Quiz", { closesAt: day(2) });

  const random = seededRandom(seed);
  const pick = <Item>(items: readonly Item[]) =>
    present(items[(random.bytes(1)[0] ?? 0) % items.length], "there are items");
  const away = new Set<Student>();
  /** Each submission is worth what its place in the order says, whenever it's graded. */
  const submissionIds = new Set<string>();
  const grade = (id: string) => work.gradeSubmission(id, 50 + 3 * [...submissionIds].indexOf(id));
  async function submit(who: Student, title: string) {
    const id = await work.submit(who, title);
    submissionIds.add(id);
    if (isEager) await grade(id);
  }
  const steps: readonly ((who: Student) => Promise<unknown>)[] = [
    (who) => submit(who, "Project"),
    (who) => submit(who, pick(["Essay", "Evening essay"])),
    (who) => work.draft(who, "Project"),
    (who) => work.take(who, "Quiz", pick(["6", "7"])),
    (who) => course.enter(pick(titles), { [who]: pick(["excused", 12] as const) }),
    (who) => course.putInTeam(who, pick([0, 1])),
    (who) => course.putInTeam(who, pick([0, 1])).then(() => submit(who, "Project")),
    (who) =>
      term.teach("courses.setSectionsOfPeople", {
        courseId,
        people: [{ personId: term.person(who).id, sectionIds: pick([[], [sectionId]]) }],
      }),
    async (who) => {
      const comeBack = pick([course.enroll, course.restore]);
      await (away.delete(who) ? comeBack(who) : course.remove(who).then(() => away.add(who)));
    },
  ];
  return {
    course,
    enrolled: () => students.filter((who) => !away.has(who)),
    /** A step may be refused, such as a second attempt. That is part of the term too. */
    step: () =>
      pick(steps)(pick(students)).catch((error: Error) => assert(error.cause instanceof Refusal, error)),
    async finish() {
      for (const who of away) await course.enroll(who);
      away.clear();
      for (const id of isEager ? submissionIds : [...submissionIds].reverse())
        await grade(id).catch((error: Error) => assert(error.cause instanceof Refusal, error));
      for (const title of titles.slice(0, 3)) await work.release(title);
      const { items } = await ask(course, "grace", "grades.listGradebookRows");
      return items.map(({ student, cells, total }) => [
        student.name,
        cells.map(({ points }) => points),
        total.percent,
      ]);
    },
  };
}

for (let seed = 1; seed <= (isThorough ? 40 : 1); seed++)
  test(`all pages agree, and the order of grading changes no total (seed ${seed})`, async (t) => {
    const term = await termFor(t);
    const [eager, lazy] = [
      await randomCourse(term, "EAGER", seed, true),
      await randomCourse(term, "LAZY", seed, false),
    ];
    for (let today = 1; today <= 4; today++) {
      for (let count = 0; count < stepsPerDay; count++) for (const each of [eager, lazy]) await each.step();
      await requireFactsRecorded(eager.course);
      await term.skipTo(day(today, 23));
      for (const who of eager.enrolled()) await agreedStates(eager.course, who);
    }
    assert.deepEqual(await eager.finish(), await lazy.finish());
    for (const who of students)
      assert.deepEqual(await agreedStates(eager.course, who), await agreedStates(lazy.course, who));
    await requireFactsRecorded(lazy.course);
  });
