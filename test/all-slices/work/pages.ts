/** Plays terms for the tests in this folder, and asks every page where a student stands. */

import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";
import type { OperationName, OutputOf } from "#app/client-types.ts";
import type { Course } from "#app/releases/term/course.ts";
import { beginTerm, type Student, type Term } from "#app/releases/term/term.ts";
import type { JsonObject } from "#base/json.ts";
import { activitiesIn } from "#slices/activities/api.ts";
import { factsOfAll } from "#slices/activities/standing/facts.ts";

/** A school that is closed and deleted after the test. */
export async function termFor(t: TestContext): Promise<Term> {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-work-"));
  const term = await beginTerm(folder);
  t.after(() => term.close().finally(() => rm(folder, { recursive: true, force: true })));
  return term;
}

/** Calls an operation about the course. Grace is its instructor. */
export const ask = <Name extends OperationName>(
  { term, courseId }: Course,
  who: Student | "grace",
  name: Name,
  input: JsonObject = {},
) => term.act<OutputOf<Name>>(who, name, { courseId, ...input });

/** The student's state in each activity that they see, by title. Fails if any page says something else. */
export async function agreedStates(
  course: Course,
  who: Student,
): Promise<Record<string, string | undefined>> {
  const { items } = await ask(course, who, "activities.listActivities", { limit: 100 });
  const assignments = await ask(course, who, "assignments.listAssignments");
  const quizzes = await ask(course, who, "quizzes.listQuizzes");
  const progress = await ask(course, who, "progress.getCourseProgress");
  const grades = await ask(course, who, "grades.getStudentGrades");
  const { due } = await course.term.act<OutputOf<"progress.getToday">>(who, "progress.getToday", {});
  const book = await ask(course, "grace", "grades.listGradebookRows");
  const row = book.items.find(({ student }) => student.personId === course.term.person(who).id);
  for (const { activityId: id, title, mine } of items) {
    const state = mine?.state;
    const others = {
      assignments: assignments.items.find((each) => each.assignmentId === id)?.mine?.state,
      quizzes: quizzes.items.find((each) => each.quizId === id)?.mine?.state,
      progress: progress.modules.flatMap((each) => each.items).find((each) => each.id === id)?.state,
      home: due.find((each) => each.assignmentId === id)?.state,
    };
    for (const [page, other] of Object.entries(others))
      assert.equal(other ?? state, state, `${who}, ${title}, ${page}`);
    assert.equal(
      quizzes.items.find((each) => each.quizId === id)?.mine?.points ?? mine?.points,
      mine?.points,
      `${who}, ${title}, points of the quiz`,
    );
    // Until an entered grade is released, its student has their work's state.
    const shownCells = row?.cells.filter((cell) => cell.isReleased || !cell.isOverride) ?? [];
    for (const cell of [...grades.cells, ...shownCells].filter(({ columnId }) => columnId === id))
      assert.equal(cell.isMissing, state === "missing", `${who}, ${title}, gradebook`);
    assert.equal(
      grades.cells.find(({ columnId }) => columnId === id)?.points ?? null,
      mine?.points,
      `${who}, ${title}, points`,
    );
  }
  return Object.fromEntries(items.map(({ title, mine }) => [title, mine?.state]));
}

/** Fails if a kind has changed someone's work without recording its facts. */
export async function requireFactsRecorded({ term, courseId }: Course): Promise<void> {
  const { kernel } = term.school();
  await kernel.store.read(async (database) => {
    const rows = await activitiesIn(database, [courseId]);
    const school = { database, slices: kernel.registry.slices };
    const [stored, derived] = [
      await factsOfAll(school, rows),
      await factsOfAll(
        school,
        rows.map((row) => ({ ...row, facts_cursor: "" })),
      ),
    ];
    const byKey = (facts: typeof stored) =>
      new Map(
        facts.map((each) => [
          `${term.names.get(each.activity_id)} ${term.names.get(each.owner_id)}`,
          { ...each },
        ]),
      );
    assert.deepEqual(byKey(stored), byKey(derived));
  });
}
