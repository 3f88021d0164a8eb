/**
 * Totals that faults of earlier versions made wrong. An update leaves every total as it was, and an instructor sees the differences
 * here before they accept them.
 */
import { z } from "zod";
import type { Contributors } from "#kernel/contributions/point.ts";
import { gather } from "#kernel/contributions/point.ts";
import { activityKind, allActivitiesIn, dropKeptGrades, loadKeptGrades } from "#slices/activities/api.ts";
import {
  archivedSince,
  courseIdField,
  managesCourse,
  overwrittenStarts,
  PersonName,
  restoreStarts,
  studentIdsOf,
} from "#slices/courses/api.ts";
import { namesForStaff } from "#slices/identity/api.ts";
import { schemeUpdated } from "./events.ts";
import { loadBook, loadLines } from "./gradebook.ts";
import { operation } from "./tables.ts";

const studentsShownMax = 200;

const Reason = z.enum(["category", "team", "enrollment", "review", "deduction", "late_days"]).meta({
  id: "CorrectionReason",
  description:
    "`deduction`: the dates or the late policy changed after grading. `late_days`: they were spent on other work. `team`: an earlier team's grade counted, or leaving a team erased missing work. `enrollment`: adding them again erased their missing work. `review`: they missed the peer review of work that was excused or graded by hand. `category` no longer occurs.",
});

const Correction = z
  .object({
    student: PersonName,
    before: z.number().nullable().meta({ description: "Their total now, as a percentage." }),
    after: z.number().nullable(),
    reasons: z.array(Reason),
  })
  .meta({ id: "TotalCorrection" });

const correctedKinds = (slices: Contributors) =>
  activityKind.of(slices).flatMap(({ corrections }) => corrections ?? []);

export const listCorrections = operation({
  name: "grades.listCorrections",
  grpcMethod: "ListTotalCorrections",
  summary:
    "Lists the totals of a course that faults of an earlier version made wrong, before and after correcting them.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    uncategorized: z
      .array(z.object({ activityId: z.string(), title: z.string() }).meta({ id: "UncategorizedWork" }))
      .meta({
        description: "Always empty. Work that 0.3 gave no weight is now in a category of weight 0.",
      }),
    studentCount: z.int(),
    students: z
      .array(Correction)
      .meta({ description: `The first ${studentsShownMax} whose total or grades would change.` }),
  }),
  policy: managesCourse,
  async handle({ input: { courseId }, db, now, slices }) {
    if ((await archivedSince(db, [courseId])).size > 0)
      return { uncategorized: [], studentCount: 0, students: [] };
    const book = await loadBook(db, courseId, slices);
    const kept = await loadKeptGrades({ database: db }, book.activities);
    const withKept = new Set([...kept.values()].map((row) => row.student_id));
    const corrected = {
      facts: await gather(correctedKinds(slices), ({ find }) => find(db, courseId)),
      since: await overwrittenStarts(db, courseId),
    };
    const changedTeams = new Set(corrected.facts.map(({ studentId }) => studentId));
    const studentIds = [...(await studentIdsOf(db, courseId))].filter(
      (id) => withKept.has(id) || changedTeams.has(id) || corrected.since.has(id),
    );
    const question = { studentIds, reader: "staff", now } as const;
    const before = await loadLines(db, book, question);
    const after = await loadLines(db, book, { ...question, isCorrected: true, corrected });
    const nameOf = await namesForStaff(db, studentIds);
    const students = studentIds.flatMap((personId) => {
      const [old, right] = [before.get(personId), after.get(personId)];
      if (old === undefined || right === undefined) return [];
      // A grade can differ although the total doesn't, if it's dropped or doesn't count.
      const hasOtherGrade = old.cells.some(({ points }, at) => points !== right.cells[at]?.points);
      if (!hasOtherGrade && old.total.percent === right.total.percent) return [];
      const found = new Set<z.output<typeof Reason>>(
        book.activities.flatMap(({ id }) => old.standingIn(id).kept?.reason ?? []),
      );
      if (changedTeams.has(personId)) found.add("team");
      if (corrected.since.has(personId)) found.add("enrollment");
      const reasons = Reason.options.filter((reason) => found.has(reason));
      return {
        student: { personId, name: nameOf(personId) },
        before: old.total.percent,
        after: right.total.percent,
        reasons,
      };
    });
    return {
      uncategorized: [],
      studentCount: students.length,
      students: students
        .sort((one, other) => one.student.name.localeCompare(other.student.name, "en"))
        .slice(0, studentsShownMax),
    };
  },
});

/** It's safe to repeat. */
export const acceptCorrections = operation({
  name: "grades.acceptCorrections",
  summary: "Corrects the totals of a course that faults of an earlier version made wrong.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({}),
  policy: managesCourse,
  announcesGrades: ({ input: { courseId } }) => ({ courseId }),
  async handle({ input: { courseId }, tx, slices, emit }) {
    await dropKeptGrades(tx, await allActivitiesIn(tx, [courseId]));
    for (const { accept } of correctedKinds(slices)) await accept(tx, courseId);
    await restoreStarts(tx, courseId);
    emit(schemeUpdated, { courseId });
    return {};
  },
});
