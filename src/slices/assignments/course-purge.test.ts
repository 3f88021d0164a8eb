/** Deleting a course for good removes all rows and files of its assignments, even rows that don't name the course. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { BlobTables } from "#kernel/files/blob-holds.ts";
import type { Persona } from "../courses/fixtures.ts";
import { eachCourse } from "../courses/testing.ts";
import { sendFile } from "../materials/fixtures.ts";
import { materialsSlice } from "../materials/slice.ts";
import { buildAssignment, buildExtension, buildGrade, buildSubmission } from "./fixtures.ts";
import type { Rubric } from "./grading/grading-schema.ts";
import { assignmentsSlice } from "./slice.ts";
import type { SubmittedWork } from "./submissions/submission-schema.ts";
import { type AssignmentsTables, assignmentsTables } from "./tables.ts";
import { deskOf, setting } from "./testing.ts";

const tables = Object.keys(assignmentsTables) as readonly (keyof AssignmentsTables)[];
/** These belong to people and stay when a course is deleted. */
const ofPeople: readonly (keyof AssignmentsTables)[] = ["grading_comments"];

eachCourse("a course with work and grades, deleted for good", [materialsSlice, assignmentsSlice], (built) => {
  const must = <Output>(as: Persona, operation: string, input: JsonObject) =>
    built().test.must<Output>(built().people[as].token, operation, input);
  const give = async (as: Persona, fileName: string) =>
    sendFile(built(), built().people[as], fileName, Buffer.from(`# ${fileName}\n`));

  /** The number of rows in each table. */
  async function counted(): Promise<Readonly<Record<string, number>>> {
    const { value } = await built().test.kernel.store.read(async (database) => {
      const counts: Record<string, number> = {};
      for (const table of tables) {
        const { count } = await tablesOf<AssignmentsTables>(database)
          .selectFrom(table)
          .select(({ fn }) => fn.countAll<number>().as("count"))
          .executeTakeFirstOrThrow();
        counts[table] = Number(count);
      }
      return counts;
    });
    return value;
  }

  async function held(): Promise<readonly string[]> {
    const { value } = await built().test.kernel.store.read((database) =>
      tablesOf<BlobTables>(database).selectFrom("blob_holders").select("holder").execute(),
    );
    return value.map(({ holder }) => holder);
  }

  /** Two graders, a rubric that changes, and hidden names: a released grade with a regrade request and a feedback file. */
  async function graded(): Promise<void> {
    const assignment = await setting(built(), { isAnonymous: true });
    const { assignmentId } = assignment;
    const level = (title: string, points: number) => ({ title, points });
    const criteria = [{ title: "Method", levels: [level("none", 0), level("good", 10)] }];
    const rubric = await must<Rubric>("instructor", "assignments.setRubric", {
      ...{ assignmentId, version: 0, criteria },
    });
    await must("instructor", "assignments.updateGrading", {
      ...{ assignmentId, version: 1, workflow: "double_blind" },
      firstGraders: [built().people.assistant.id],
    });
    const { submissionId } = await buildSubmission(built(), assignment);
    const levels = rubric.criteria.map(({ criterionId, levels: [, best] }) => ({
      ...{ criterionId, levelId: best?.levelId ?? "" },
    }));
    const grade = async (as: Persona, operation: string) => {
      const { work } = await must<{ work: SubmittedWork }>(as, "assignments.getSubmission", { submissionId });
      await must(as, operation, { submissionId, levels, version: work.version });
    };
    await grade("assistant", "assignments.gradeSubmission");
    await grade("instructor", "assignments.gradeSubmission");
    await grade("instructor", "assignments.agreeGrade");
    const { sha256 } = await must<{ sha256: string }>("student", "assignments.downloadSubmission", {
      submissionId,
    });
    await must("instructor", "assignments.saveAnnotation", {
      submissionId,
      annotationId: "0198c0de-0000-7000-8000-000000000001",
      sha256,
      shape: { kind: "comment", page: 1, coordinates: [], offset: 0, quote: "" },
      comment: "Label this.",
    });
    const uploadId = await give("assistant", "annotated.md");
    await must("assistant", "assignments.addFeedbackFile", { submissionId, uploadId });
    await must("instructor", "assignments.releaseGrades", { assignmentId });
    await must("student", "assignments.openRegradeRequest", { submissionId, reason: "Page 2." });
    const changed = rubric.criteria.map(({ levels: [none, best], ...criterion }) => ({
      ...criterion,
      levels: [none, best].map((each) => ({ ...each, description: "As it says." })),
    }));
    await must("instructor", "assignments.setRubric", {
      ...{ assignmentId, version: rubric.version, criteria: changed as unknown as JsonObject[] },
    });
    await must("assistant", "assignments.saveGradingComment", { text: "Name the weakest step." });
  }

  /** A draft, several files, a second attempt, an extension and a file in the description. */
  async function submitted(): Promise<void> {
    const assignment = await setting(built(), { acceptsText: true, filesMax: 3 });
    const desk = deskOf(built(), assignment);
    await desk.add("one.md", "1\n");
    const { version } = await desk.add("two.md", "2\n");
    await desk.submit(version);
    const draft = await desk.write("Once more.", version + 1);
    await desk.add("three.md", `${draft.version}\n`);
    await buildExtension(built(), assignment);
    const uploadId = await give("instructor", "sheet.md");
    await must("instructor", "assignments.addAssignmentAttachment", {
      ...{ assignmentId: assignment.assignmentId, uploadId },
    });
    const other = await buildAssignment(built());
    const submission = await buildSubmission(built(), other);
    await buildSubmission(built(), other, { text: "Better.\n" });
    await buildGrade(built(), submission, { version: 2 });
    const deduction = { activityId: other.assignmentId, title: "No units", points: 1 };
    await must("assistant", "assignments.addDeduction", deduction);
  }

  async function inGroups(): Promise<void> {
    const { courseId } = built().course;
    const { groupSetId } = await must<{ groupSetId: string }>("instructor", "courses.createGroupSet", {
      ...{ courseId, name: "Partners", groupCount: 1 },
    });
    await must("instructor", "courses.distributeGroupMembers", { groupSetId, seed: 7 });
    const desk = deskOf(built(), await setting(built(), { groupSetId, acceptsText: true }));
    await desk.submit((await desk.write("Together.", 0)).version);
  }

  /** What is left after merging two accounts of one person. */
  async function merged(): Promise<void> {
    const { courseId } = built().course;
    await built().test.kernel.store.write((tx) =>
      tablesOf<AssignmentsTables>(tx.database)
        .insertInto("moved_attempts")
        .values({
          ...{ submission_id: "merged", attempt: 1, course_id: courseId },
          ...{ to_submission_id: "kept", to_attempt: 2 },
        })
        .execute(),
    );
  }

  test("no row is left in any table, and no file is held", async () => {
    await graded();
    await submitted();
    await inGroups();
    await merged();
    await built().test.kernel.store.write(async ({ database }) => {
      const db = tablesOf<AssignmentsTables>(database);
      const { id } = await db
        .selectFrom("assignments")
        .select("id")
        .where("course_id", "=", built().course.courseId)
        .executeTakeFirstOrThrow();
      await db
        .insertInto("seen_work")
        .values({ assignment_id: id, student_id: built().people.student.id, seen_at: 0 })
        .execute();
    });
    const before = await counted();
    for (const table of tables) assert(before[table] !== 0, `the school has something in ${table}`);
    assert((await held()).length >= 6, "files are held");

    const { courseId } = built().course;
    await must("instructor", "courses.trashCourse", { courseId });
    built().test.clock.advance(31 * dayMs);
    await built().test.kernel.settle();
    const after = await counted();
    assert.deepEqual(
      tables.filter((table) => after[table] !== 0),
      ofPeople,
      "delete these in `purge` of course-life.ts",
    );
    assert.deepEqual(await held(), []);
  });
});
