/** What the caller of a command learns about the grades that it changes. */

import { hash } from "node:crypto";
import { decideOperation } from "#kernel/access/view.ts";
import type {
  GradeChanges,
  GradeComparison,
  GradeScope,
  WatchedCommand,
} from "#kernel/contributions/grade-changes.ts";
import { changesListedMax } from "#kernel/contributions/grade-changes.ts";
import { loadCourseAccess, visibleStudents } from "#slices/courses/api.ts";
import { namesForStaff } from "#slices/identity/api.ts";
import { getGradebook } from "../get-gradebook.ts";
import type { changedGrades, changedTotals } from "./seen-grades.ts";

interface Differences extends Pick<GradeChanges, "anonymousWork"> {
  readonly grades: ReturnType<typeof changedGrades>;
  readonly totals: ReturnType<typeof changedTotals>;
}

const byName = new Intl.Collator("en").compare;

/** Null if nothing that the caller may know of has changed. */
export async function reportOf(
  command: WatchedCommand,
  { courseId, isGiven }: GradeScope,
  { anonymousWork, ...all }: Differences,
): Promise<GradeComparison | null> {
  const { database, actor } = command;
  const visible = await visibleStudents(database, {
    courseId,
    access: await loadCourseAccess(database, actor, courseId),
  });
  const isVisible = ({ studentId }: { readonly studentId: string }) => visible?.has(studentId) ?? true;
  const [grades, totals] = [all.grades.filter(isVisible), all.totals.filter(isVisible)];
  if (grades.length + totals.length + anonymousWork.length === 0) return null;

  // An access token may be allowed to change dates, but not to read grades.
  const { allowed } = await decideOperation(getGradebook, { ...command, input: { courseId } });
  const readable = allowed ? { grades, totals } : { grades: [], totals: [] };
  const nameOf = await namesForStaff(
    database,
    new Set([...readable.grades, ...readable.totals].map((row) => row.studentId)),
  );
  const listed = <Row extends { readonly studentId: string }>(rows: readonly Row[]) =>
    rows
      .map((row) => ({ ...row, studentName: nameOf(row.studentId) }))
      .sort((one, other) => byName(one.studentName, other.studentName))
      .slice(0, changesListedMax);
  const summary = { gradeCount: grades.length, totalCount: totals.length, anonymousWork };
  return {
    changes: {
      ...summary,
      grades: listed(readable.grades).map(({ hidesNames: _, ...grade }) => grade),
      totals: listed(readable.totals),
      digest: hash("sha256", JSON.stringify([summary, readable]), "hex").slice(0, 24),
    },
    hasSideEffects:
      totals.length + anonymousWork.length > 0 ||
      grades.some(({ activityId, studentId }) => !isGiven?.(activityId, studentId)),
  };
}
