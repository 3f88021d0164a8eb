/** An assignment of 10 points for tests of grading, with a rubric of 3 points that leaves 7 to its code tests. */
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { activitiesSlice } from "#slices/activities/slice.ts";
import { buildAssignment, buildSubmission } from "#slices/assignments/fixtures.ts";
import { assignmentsSlice } from "#slices/assignments/slice.ts";
import { coursesTaughtBy } from "#slices/courses/api.ts";
import { type BuiltCourse, buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { coursesSlice } from "#slices/courses/slice.ts";
import { gradingSlice } from "#slices/grading/slice.ts";
import { identitySlice } from "#slices/identity/slice.ts";
import { scriptedRunner } from "./fixtures.ts";
import { autogradersSlice } from "./slice.ts";

export let built: BuiltCourse;
/** The student and their classmate are in its only group. */
let groupSetId: string;

/** Call it before the tests of a file, and `closeCourse` after them. */
export async function openCourse(): Promise<void> {
  const slices = [
    identitySlice({ coursesTaughtBy }),
    coursesSlice,
    activitiesSlice,
    gradingSlice,
    assignmentsSlice,
    autogradersSlice,
  ];
  built = await buildCourse(await openTestKernel({ slices, runner: scriptedRunner }));
  const { courseId } = built.course;
  ({ groupSetId } = await send("courses.createGroupSet", { courseId, name: "Teams", groupCount: 1 }));
  const [{ groupId = "" } = {}] = (await send("courses.listGroups", { groupSetId })).items;
  for (const { id } of [built.people.student, built.people.classmate])
    await send("courses.setGroupOfPerson", { groupSetId, personId: id, groupId });
}

export const closeCourse = () => built.test.close();

export const send = <Name extends OperationName>(
  name: Name,
  input: InputOf<Name>,
  as: Persona = "instructor",
) => built.test.must<OutputOf<Name>>(built.people[as].token, name, input as JsonObject);

export async function settle(): Promise<void> {
  for (let round = 0; round < 3; round++) {
    await built.test.kernel.settle();
    await built.test.clock.advance(2_000);
  }
}

export const criterionOf = (title: string, best: number) => ({
  title,
  levels: [best, 0].map((points) => ({ title: `${points}`, points })),
});

export type Given = Partial<InputOf<"assignments.gradeSubmission">>;

/** The rubric comes first, and the student has submitted a program that prints "typo". */
export async function rubricFirst(settings: Partial<InputOf<"assignments.updateAssignment">> = {}) {
  const assignment = await buildAssignment(built);
  const { assignmentId } = assignment;
  await send("assignments.updateAssignment", { assignmentId, version: 1, ...settings });
  const criteria = [criterionOf("Style", 3)];
  let rubric = await send("assignments.setRubric", { assignmentId, version: 0, criteria, testPoints: 7 });
  async function submit(prints: string) {
    const receipt = await buildSubmission(built, assignment, {
      fileName: "main.py",
      text: `<<<${prints}>>>`,
    });
    await settle();
    return receipt;
  }
  const { submissionId } = await submit("typo");
  const open = () => send("assignments.getSubmission", { submissionId });
  const scores = () => send("autograders.listTestScores", { assignmentId });
  let testsVersion = 0;
  return {
    ...{ assignment, assignmentId, submissionId, submit, open, scores },
    grade: async () => (await open()).work.grade,
    /** With the best level of each criterion. */
    async give(
      given: Given = {},
      as: Persona = "instructor",
      name: `assignments.${"gradeSubmission" | "agreeGrade"}` = "assignments.gradeSubmission",
    ) {
      const levels = rubric.criteria.map(({ criterionId, levels: [best] }) => ({
        criterionId,
        levelId: present(best?.levelId, "a criterion has a level"),
      }));
      const { version } = (await open()).work;
      return (await send(name, { submissionId, version, levels, ...given }, as)).grade;
    },
    /** Sets one test, runs it, and applies the scores. */
    async expect(expected: string, { applies = true, points = 7 } = {}) {
      const program = { language: "python" as const, tests: [{ name: "All", expected, points }] };
      await send("autograders.setTests", { assignmentId, version: testsVersion++, program });
      await send("autograders.rerunTests", { assignmentId });
      await settle();
      for (const { newGrade } of (await scores()).scores)
        if (applies && newGrade !== null)
          await send("autograders.applyTestScores", { assignmentId, changes: [{ submissionId, newGrade }] });
    },
    criteria: rubric.criteria,
    async changeRubric(
      criteria: InputOf<"assignments.setRubric">["criteria"],
      testPoints: number,
      { scalesGrades = true } = {},
    ) {
      rubric = await send("assignments.setRubric", {
        assignmentId,
        version: rubric.version,
        criteria,
        testPoints,
        takesPoints: true,
      });
      if (rubric.state === "proposed")
        await send("assignments.applyRubric", { assignmentId, version: rubric.version, scalesGrades });
      await settle();
    },
  };
}

/** The same for a group of the student and their classmate. */
export async function groupWork(settings: Parameters<typeof rubricFirst>[0] = {}) {
  const work = await rubricFirst({ groupSetId, ...settings });
  const memberPoints = async () =>
    (await work.open()).memberPoints.map(({ points }) => points ?? -1).sort((one, other) => one - other);
  return { ...work, memberPoints };
}
