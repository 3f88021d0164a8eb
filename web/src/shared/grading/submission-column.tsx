/** In every list of an assignment's submissions, the name opens the student's panel, and this column opens the grader. */
import type { Column } from "../../ui/table.tsx";
import { text } from "../../ui/text.ts";
import { PlaceLink, places } from "../links/place-link.tsx";
import "./grading-messages.ts";

/** `nameOf` tells screen readers whose submission a link opens. */
export function submissionColumn<Row extends { readonly submissionId: string | null }>(
  { courseId, assignmentId }: Readonly<Record<"courseId" | "assignmentId", string>>,
  nameOf: (row: Row) => string,
): Column<Row> {
  return {
    title: text("grading.submissionColumn"),
    cell: (row) =>
      row.submissionId === null ? null : (
        <PlaceLink className="one-line" href={places.grade(courseId, assignmentId, row.submissionId)}>
          {text("grading.openSubmission")} <span className="visually-hidden">{nameOf(row)}</span>
        </PlaceLink>
      ),
  };
}
