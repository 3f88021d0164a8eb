/** The list of what to look at before finalizing, each with the way to fix it. */
import { useQueries } from "@tanstack/react-query";
import { useMemo } from "react";
import type { ReadOutput } from "../../../client/contract.ts";
import { readQuery } from "../../../client/data.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { percentText } from "../../../shared/numbers.ts";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { useActivities } from "../../activities/activity/use-activities.ts";
import type { Book, Row } from "../book.ts";
import { filteredPath } from "../use-view.ts";
import { type ColumnProblem, columnProblems, schemeProblems } from "./problems.ts";

export interface Check {
  readonly title: string;
  /** What happens to the grades if it stays so. */
  readonly effect: string;
  readonly path: string;
}

/** Undefined until everything has been checked. */
export function useChecks(
  book: Book,
  rows: readonly Row[],
  { regradeRequests }: ReadOutput<"grades.getFinalGrades">,
): readonly Check[] | undefined {
  const { courseId } = book.course;
  const activities = useActivities(courseId).data;
  const assignments = book.columns.flatMap(({ work, ...column }) =>
    work?.kind === "assignment" && column.counts ? { ...column, work } : [],
  );

  // With late days, deductions always follow today's dates.
  const deductions = useQueries({
    queries: (book.scheme.lateDays > 0 ? [] : assignments).map(({ columnId }) =>
      readQuery("assignments.previewLateDeductions", { assignmentId: columnId, limit: 1 }),
    ),
  });
  const ofColumns = useMemo(() => columnProblems(book, rows), [book, rows]);
  if (activities === undefined || deductions.some(({ data }) => data === undefined)) return undefined;

  const drafts = activities.filter(
    (each) =>
      each.isGraded &&
      each.countsInTotal &&
      !book.columns.some(({ columnId }) => columnId === each.activityId),
  );
  const ofAssignments = assignments.flatMap(({ title, work }, at) => {
    const outdated = deductions[at]?.data?.changes ?? 0;
    return outdated === 0 ? [] : check("deduction", withCount(title, outdated), work.path);
  });
  return [
    ...ofColumns.map((problem) =>
      check(problem.kind, withCount(problem.column.title, problem.count), pathOf(courseId, problem)),
    ),
    ...regradeRequests.map(({ path, ...values }) =>
      check("regrade", text("final.check.regrade", values), path),
    ),
    ...ofAssignments,
    ...drafts.map(({ title, path }) => check("draft", title, path)),
    ...schemeProblems(book).map(({ kind, title = "", percent = 0 }) =>
      check(
        kind,
        kind === "empty_category" ? title : text(`final.check.${kind}`, { percent: percentText(percent) }),
        `/courses/${courseId}/grades/scheme`,
      ),
    ),
  ];
}

type Kind =
  | ColumnProblem["kind"]
  | ReturnType<typeof schemeProblems>[number]["kind"]
  | "regrade"
  | "deduction"
  | "draft";

const check = (kind: Kind, title: string, path: string): Check => ({
  title,
  effect: text(`final.effect.${kind}`),
  path,
});
const withCount = (title: string, count: number) => text("final.check.students", { title, count });

function pathOf(courseId: string, { kind, column: { columnId, work, posted } }: ColumnProblem): string {
  if (work !== null && (kind === "anonymous" || kind === "to_grade" || (kind === "unreleased" && posted)))
    return work.gradingPath;
  return filteredPath(
    courseId,
    kind === "anonymous" || kind === "above_max" || kind === "not_counted" ? "all" : kind,
    columnId,
  );
}

export function CheckList({ checks }: { readonly checks: readonly Check[] }) {
  if (checks.length === 0) return <Notice tone="good" title={text("final.allClear")} />;
  return [...Map.groupBy(checks, ({ effect }) => effect)].map(([effect, same]) => (
    <Notice key={effect} tone="warm" title={effect}>
      <ul className="plain-list stack-tight">
        {same.map(({ title, path }) => (
          <li key={path + title}>
            <PlaceLink href={path}>{title}</PlaceLink>
          </li>
        ))}
      </ul>
    </Notice>
  ));
}
