/** Deductions, points between levels and the report, as graders and students use them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { compareGraders } from "#slices/grading/api.ts";
import type { Persona } from "../../courses/fixtures.ts";
import { eachCourse } from "../../courses/testing.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { buildAssignment, buildSubmission } from "../fixtures.ts";
import type { GradeChange, Rubric } from "../grading/grading-schema.ts";
import type { Assignment } from "../schema.ts";
import { assignmentsSlice } from "../slice.ts";
import type { SubmittedWork } from "../submissions/submission-schema.ts";
import { deskOf, setting } from "../testing.ts";

test("a harsh grader is named, and equal graders rarely are", () => {
  const random = seededRandom(55);
  const verdicts = (harshness: number) =>
    compareGraders(
      Array.from({ length: 240 }, (_, at) => ({
        graderId: String(at % 6),
        share: 0.5 + (random.bytes(1)[0] ?? 0) / 512 - (at % 6 === 0 ? harshness : 0),
      })),
    );
  const falseAlarms = Array.from({ length: 100 }, () => verdicts(0)).filter((team) =>
    team.some(({ verdict }) => verdict !== "similar"),
  );
  assert.ok(falseAlarms.length <= 6, `${falseAlarms.length} of 100 teams`);
  assert.partialDeepStrictEqual(verdicts(0.12)[0], { graderId: "0", verdict: "harsher" });
});

eachCourse("deductions", [materialsSlice, assignmentsSlice], (built) => {
  const must = <Output>(as: Persona, name: string, input: JsonObject) =>
    built().test.must<Output>(built().people[as].token, `assignments.${name}`, input);
  const outcome = async (as: Persona, name: string, input: JsonObject) => {
    const result = await built().test.call(built().people[as].token, `assignments.${name}`, input);
    return "failure" in result ? result.failure.code : "done";
  };
  const add = async ({ assignmentId: activityId }: Assignment, title: string, points: number) =>
    (await must<{ deductionId: string }>("assistant", "addDeduction", { activityId, title, points }))
      .deductionId;
  const workOf = async (submissionId: string) =>
    (await must<{ work: SubmittedWork }>("assistant", "getSubmission", { submissionId })).work;
  const grade = async (submissionId: string, given: JsonObject, as: Persona = "assistant") =>
    must<SubmittedWork>(as, "gradeSubmission", {
      submissionId,
      version: (await workOf(submissionId)).version,
      ...given,
    });
  async function change(name: string, input: JsonObject) {
    built().test.clock.advance(1_000);
    await must("instructor", name, input);
    await built().test.kernel.settle();
  }

  test("once it's used, only an instructor changes it, after a preview, and every grade follows", async () => {
    const assignment = await buildAssignment(built());
    const { assignmentId } = assignment;
    const [sign, units] = [await add(assignment, "Sign error", 5), await add(assignment, "No units", 6)];
    const edit = { deductionId: sign, title: "Sign error" };
    await must("assistant", "updateDeduction", { ...edit, version: 1, points: 6 });
    const one = (await buildSubmission(built(), assignment)).submissionId;
    const other = (await buildSubmission(built(), assignment, { as: "classmate" })).submissionId;
    assert.equal((await grade(one, { deductionIds: [sign, units] })).grade?.points, 0);
    assert.equal((await grade(other, { points: 9, deductionIds: [sign] })).grade?.points, 3);
    await must("instructor", "releaseGrades", { assignmentId, submissionIds: [one] });

    const milder = { ...edit, version: 2, points: 1 };
    assert.equal(await outcome("assistant", "updateDeduction", { ...milder, uses: 2 }), "forbidden");
    assert.equal(await outcome("instructor", "updateDeduction", milder), "stale_preview");
    assert.partialDeepStrictEqual(
      await must("instructor", "previewDeduction", { deductionId: sign, points: 1 }),
      {
        ...{ uses: 2, moves: 2, releasedMoves: 1 },
      },
    );
    await change("updateDeduction", { ...milder, uses: 2 });
    assert.partialDeepStrictEqual((await deskOf(built(), assignment).mine()).submission?.grade, {
      points: 3,
      startPoints: 10,
      deductions: [
        { title: "Sign error", points: 1 },
        { title: "No units", points: 6 },
      ],
      gradedBy: { personId: built().people.assistant.id },
    });
    assert.equal((await workOf(other)).grade?.points, 8);
    const history = await must<{ items: GradeChange[] }>("assistant", "getGradeHistory", {
      submissionId: other,
    });
    assert.partialDeepStrictEqual(history.items[0], {
      pointsBefore: 3,
      points: 8,
      reason: "Sign error: -6 → -1",
    });
    assert.partialDeepStrictEqual(
      await must("instructor", "getGradingReport", { activityId: assignmentId }),
      {
        deductions: [{ uses: 2 }, { uses: 1 }],
        graders: [{ grades: 2, meanPoints: 5.5, verdict: "too_few" }],
      },
    );

    await change("deleteDeduction", { deductionId: sign, version: 3, uses: 2 });
    assert.partialDeepStrictEqual((await workOf(other)).grade, { points: 9, startPoints: 9 });
    await assert.rejects(grade(other, { deductionIds: [sign] }), /isn't in the list/);
    await assert.rejects(add(assignment, "no units", 1), /already a deduction/);
    await assert.rejects(add(assignment, "Everything", 11), /10 or less/);
  });

  test("points between levels and deductions survive a changed rubric", async () => {
    const assignment = await buildAssignment(built());
    const { assignmentId } = assignment;
    const levels = [0, 4, 10].map((points) => ({ title: `Level ${points}`, points }));
    const rubric = await must<Rubric>("instructor", "setRubric", {
      ...{ assignmentId, version: 0, criteria: [{ title: "Method", levels }] },
    });
    const { criterionId = "", levels: saved = [] } = rubric.criteria[0] ?? {};
    const between = (points: number) => [{ criterionId, levelId: saved[1]?.levelId ?? "", points }];
    const { submissionId } = await buildSubmission(built(), assignment);
    await assert.rejects(grade(submissionId, { levels: between(11) }), /0 to 10 points for “Method”/);
    await grade(submissionId, { levels: between(6.5), deductionIds: [await add(assignment, "Untidy", 1)] });
    const criteria = [
      { criterionId, title: "Way", levels: saved.map((level) => ({ ...level, points: level.points || 1 })) },
    ];
    await must("instructor", "setRubric", { assignmentId, version: 1, criteria });
    await change("applyRubric", { assignmentId, version: 2 });
    assert.partialDeepStrictEqual((await workOf(submissionId)).grade, {
      points: 5.5,
      levels: [{ criterion: "Way", points: 6.5, isBetweenLevels: true }],
    });
  });

  test("a preview of anonymous work shows no names, and a grade that isn't final follows too", async () => {
    const anonymous = await setting(built(), { isAnonymous: true });
    const deductionId = await add(anonymous, "Sign error", 2);
    await grade((await buildSubmission(built(), anonymous)).submissionId, { deductionIds: [deductionId] });
    const preview = await must<{ items: { name: string }[] }>("instructor", "previewDeduction", {
      deductionId,
      points: 1,
    });
    assert.match(preview.items[0]?.name ?? "", /^Student \w{4}-\w{4}$/);

    const shared = await buildAssignment(built());
    await must("instructor", "updateGrading", {
      assignmentId: shared.assignmentId,
      version: 0,
      workflow: "double_blind",
    });
    const edit = { deductionId: await add(shared, "Sign error", 2), title: "Sign error" };
    const { submissionId } = await buildSubmission(built(), shared);
    await grade(submissionId, { deductionIds: [edit.deductionId] });
    await change("updateDeduction", { ...edit, version: 1, points: 3 });
    assert.partialDeepStrictEqual(await must("assistant", "getSubmission", { submissionId }), {
      provisionalGrades: [{ points: 7 }],
    });
  });
});
