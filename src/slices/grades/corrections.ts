/**
 * Totals that faults of 0.3 made wrong. The update leaves every total as it was, and an instructor sees the differences
 * here before they accept them.
 */
import { z } from "zod";
import type { Contributors } from "#kernel/contributions/point.ts";
import { gather } from "#kernel/contributions/point.ts";
import { activityKind, allActivitiesIn, setActivity } from "#slices/activities/api.ts";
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

const Reason = z.enum(["category", "team", "enrollment", "review"]).meta({
  id: "CorrectionReason",
  description:
    "`category`: work without one had no weight. `team`: an earlier team's grade counted, or leaving a team erased missing work. `enrollment`: adding them again erased their missing work. `review`: they missed the peer review of work that was excused or graded by hand.",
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
      .meta({ description: "Work that has no weight yet, and would count in the default category." }),
    studentCount: z.int(),
    students: z
      .array(Correction)
      .meta({ description: `The first ${studentsShownMax} whose total would change.` }),
  }),
  policy: managesCourse,
  async handle({ input: { courseId }, db, now, slices }) {
    if ((await archivedSince(db, [courseId])).size > 0)
      return { uncategorized: [], studentCount: 0, students: [] };
    const book = await loadBook(db, courseId, slices);
    const { defaultCategoryId } = book.scheme;
    const uncategorized = book.activities.filter(
      (row) => row.skips_default_category && row.in_total && defaultCategoryId !== null,
    );
    const isUncategorized = (columnId: string) => uncategorized.some(({ id }) => id === columnId);
    const columns = book.columns.map((each) =>
      isUncategorized(each.columnId) ? { ...each, categoryId: defaultCategoryId } : each,
    );
    const oldRules = new Map(
      book.activities.flatMap((row) =>
        row.has_old_rules ? [[row.id, row.group_set_id === null ? "review" : "team"]] : [],
      ),
    );
    const activities = book.activities.map((row) => ({ ...row, has_old_rules: false }));
    const corrected = {
      facts: await gather(correctedKinds(slices), ({ find }) => find(db, courseId)),
      since: await overwrittenStarts(db, courseId),
    };
    const changedTeams = new Set(corrected.facts.map(({ studentId }) => studentId));
    const studentIds = [...(await studentIdsOf(db, courseId))].filter(
      (id) => uncategorized.length + oldRules.size > 0 || changedTeams.has(id) || corrected.since.has(id),
    );
    const question = { studentIds, reader: "staff", now } as const;
    const before = await loadLines(db, book, question);
    const after = await loadLines(db, { ...book, columns, activities }, { ...question, corrected });
    const nameOf = await namesForStaff(db, studentIds);
    const students = studentIds.flatMap((personId) => {
      const [old, right] = [before.get(personId), after.get(personId)];
      if (old === undefined || right === undefined || old.total.percent === right.total.percent) return [];
      const byOldRules = old.cells.flatMap((cell, at) =>
        cell.isMissing === right.cells[at]?.isMissing ? [] : oldRules.get(cell.columnId),
      );
      const applies = {
        category: old.cells.some(({ columnId, fate }) => fate === "weightless" && isUncategorized(columnId)),
        team: changedTeams.has(personId) || byOldRules.includes("team"),
        enrollment: corrected.since.has(personId),
        review: byOldRules.includes("review"),
      };
      const reasons = Reason.options.filter((reason) => applies[reason]);
      return {
        student: { personId, name: nameOf(personId) },
        before: old.total.percent,
        after: right.total.percent,
        reasons,
      };
    });
    return {
      uncategorized: uncategorized.map(({ id, title }) => ({ activityId: id, title })),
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
  async handle({ input: { courseId }, tx, slices, emit }) {
    for (const row of await allActivitiesIn(tx, [courseId]))
      if (row.skips_default_category || row.has_old_rules)
        await setActivity(tx, row.id, { skips_default_category: false, has_old_rules: false });
    for (const { accept } of correctedKinds(slices)) await accept(tx, courseId);
    await restoreStarts(tx, courseId);
    emit(schemeUpdated, { courseId });
    return {};
  },
});
