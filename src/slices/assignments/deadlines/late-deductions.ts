/**
 * Until 0.4, late deductions were stored, and had to be recalculated. Now they always follow the dates, so these operations only
 * concern grades that the update has kept as they were.
 */

import { z } from "zod";
import type { Looking } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { cutPage, decodeCursor, pageFields } from "#kernel/declare/paging.ts";
import { activitiesByIds, dropKeptGrades, gradesOfActivity, loadKeptGrades } from "#slices/activities/api.ts";
import { versionField } from "#slices/courses/api.ts";
import { fromHundredths } from "#slices/grading/api.ts";
import { namesForStaff } from "#slices/identity/api.ts";
import { loadCountedGrades } from "../grading/counted-grades.ts";
import { assignmentRows, isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { type AssignmentsTable, type AssignmentsTables, operation } from "../tables.ts";

const LateDeductionChange = z
  .object({
    submissionId: z.string(),
    studentId: z.string(),
    studentName: z.string(),
    latePercentBefore: z.int(),
    latePercent: z.int().meta({ description: "The deduction by the current dates and late policy." }),
    pointsBefore: z.number(),
    points: z.number(),
    isReleased: z.boolean().meta({ description: "Whether the student can already see the grade." }),
  })
  .meta({ id: "LateDeductionChange" });

/** The kept grades of an assignment, next to today's. None while names are hidden, because they tell who was late. */
async function keptDeductions(looking: Looking, assignment: AssignmentsTable) {
  const kept = await loadKeptGrades(looking, assignment.hides_names ? [] : [assignment]);
  const studentIds = [...kept.values()].map((row) => row.student_id);
  const rows = await tablesOf<AssignmentsTables>(looking.database)
    .selectFrom("grades")
    .selectAll()
    .where("assignment_id", "=", assignment.id)
    .where("student_id", "in", ["", ...studentIds])
    .orderBy("submission_id")
    .orderBy("student_id")
    .execute();
  const gradeOf = await loadCountedGrades(looking, rows, "staff");
  const nameOf = await namesForStaff(looking.database, studentIds);
  return rows.flatMap((row) => {
    const grade = gradeOf(row);
    const old = grade.standing?.kept;
    const today = grade.recount(grade.scores);
    if (!old || old.hundredths === null || today.hundredths === null) return [];
    return {
      submissionId: row.submission_id,
      studentId: row.student_id,
      studentName: nameOf(row.student_id),
      latePercentBefore: old.late_percent,
      latePercent: today.attempts.at(-1)?.latePercent ?? 0,
      pointsBefore: fromHundredths(old.hundredths),
      points: fromHundredths(today.hundredths),
      isReleased: row.released_at !== null,
    };
  });
}

export const previewLateDeductions = operation({
  name: "assignments.previewLateDeductions",
  summary:
    "Lists the grades that still have a late deduction from Lyceum 0.4, with what they would be today.",
  kind: "read",
  input: z.strictObject({ assignmentId: assignmentIdField, ...pageFields }),
  output: z
    .object({
      version: z.int().meta({
        description: "The version of the assignment used for this preview. Send it when you recalculate.",
      }),
      changes: z
        .int()
        .meta({ description: "The number of grades that would change. 0 while names are hidden." }),
      releasedChanges: z.int().meta({ description: "How many of these grades students can already see." }),
      items: z.array(LateDeductionChange),
      nextCursor: z.string().nullable(),
    })
    .meta({ id: "LateDeductionsPreview" }),
  policy: isStaffOfAssignment,
  async handle({ input, found: { row: assignment }, db, slices, now }) {
    const changes = await keptDeductions({ database: db, slices, now }, assignment);
    const from = input.cursor === undefined ? 0 : decodeCursor(input.cursor, ["integer"])[0];
    return {
      version: assignment.version,
      changes: changes.length,
      releasedChanges: changes.filter(({ isReleased }) => isReleased).length,
      ...cutPage(
        changes.slice(from, from + input.limit + 1),
        input.limit,
        (change) => [changes.indexOf(change) + 1],
        (change) => change,
      ),
    };
  },
});

export const recalculateLateDeductions = operation({
  name: "assignments.recalculateLateDeductions",
  summary: "Replaces the late deductions that an assignment still has from Lyceum 0.4 with today's.",
  kind: "command",
  input: z.strictObject({ assignmentId: assignmentIdField, version: versionField("the assignment") }),
  output: z
    .object({
      assignmentId: z.string(),
      changed: z.int().meta({ description: "The number of grades that have changed." }),
      remaining: z.int().meta({ description: "Always 0." }),
    })
    .meta({ id: "RecalculatedLateDeductions" }),
  policy: isStaffOfAssignment,
  refusals: { stale_version: "conflict" },
  announcesGrades: gradesOfActivity,
  async handle({ input: { assignmentId, version }, found: { row }, tx, slices, now }) {
    await assignmentRows.requireVersion(tx, row, version);
    const changes = await keptDeductions({ database: tx, slices, now }, row);
    if (changes.length > 0) await dropKeptGrades(tx, [row]);
    return { assignmentId, changed: changes.length, remaining: 0 };
  },
});

/** Finishes what 0.4 had begun when the school was updated. Nothing starts it anymore. */
export const lateDeductionsJob = jobFor<AssignmentsTables>()({
  name: "assignments.recalculateLateDeductions",
  title: "Recalculate late deductions",
  inputSchema: z.object({ assignmentId: z.string() }),
  async run({ input, write }) {
    await write(async ({ tx }) => dropKeptGrades(tx, await activitiesByIds(tx, [input.assignmentId])));
    return {};
  },
});
