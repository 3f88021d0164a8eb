/** A row under Grade: something that is graded in one go, such as a question, and how far that is. */
import type { ReactNode } from "react";
import { ProgressBar } from "../../ui/progress.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

interface GradingRowProps {
  readonly title: ReactNode;
  readonly hint?: ReactNode;
  readonly graded: number;
  readonly total: number;
  /** Its buttons. */
  readonly children: ReactNode;
}

/** The label of the row's button that opens the grader. */
export const gradingLabel = (toGrade: number) =>
  toGrade > 0 ? text("work.step.grade", { count: toGrade }) : text("gradingRow.review");

/** Put it in a `list`. */
export function GradingRow({ title, hint, graded, total, children }: GradingRowProps) {
  return (
    <li className="grading-row">
      <div className="grow">
        <p className="item-title">{title}</p>
        {hint && <p className="faint">{hint}</p>}
        <ProgressBar
          label={text("gradingRow.graded", { count: graded, total })}
          percent={(100 * graded) / (total || 1)}
          detail=""
        />
      </div>
      <span className="row">{children}</span>
    </li>
  );
}
