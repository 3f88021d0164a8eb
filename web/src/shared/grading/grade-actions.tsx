/** The end of a grading form, always in sight: the total, the buttons and the keys. */
import type { ReactNode } from "react";
import { fromHundredths, toHundredths } from "../../../../src/shared/grade-totals/points.ts";
import { afterDeduction } from "../../../../src/shared/grade-totals/work-grade.ts";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { pointsText } from "./points-text.ts";
import "./grading-messages.ts";
import "./team-messages.ts";
import "./grader.css";

interface GradeActionsProps {
  /** Before the deductions. Null while there are no points. */
  readonly startPoints: number | null;
  readonly deducted: number;
  /** What lateness costs after that, if anything. */
  readonly late?: { readonly latePercent: number; readonly latePoints: number | null } | undefined;
  readonly pointsMax: number;
  readonly hasRubric: boolean;
  /** Whether a grade in the gradebook counts instead of this one. */
  readonly isOverridden: boolean;
  /** What has happened to the grade, such as "Saved". */
  readonly status?: ReactNode;
  /** Why it wasn't saved. */
  readonly problem?: ReactNode;
  /** The buttons. */
  readonly children: ReactNode;
}

function afterLateness(
  points: number,
  { latePercent, latePoints }: NonNullable<GradeActionsProps["late"]>,
): number {
  const lateHundredths = latePoints === null ? null : toHundredths(latePoints);
  return fromHundredths(afterDeduction(toHundredths(points), { latePercent, lateHundredths }));
}

export function GradeActions(props: GradeActionsProps) {
  const { startPoints, deducted, late, pointsMax, hasRubric, isOverridden, status, problem, children } =
    props;
  const given = startPoints === null ? null : Math.max(0, startPoints - deducted);
  const points = given === null ? "–" : pointsText(late ? afterLateness(given, late) : given);
  const keys = [
    hasRubric ? (["1–9", "level"] as const) : (["0–9", "points"] as const),
    ...(hasRubric ? [["0", "between"] as const] : []),
    ["A–Z", "deduction"],
    ["-", "newDeduction"],
    ["+", "feedback"],
    ["Enter", "save"],
  ] as const;
  return (
    <div className="grade-actions">
      {problem}
      {isOverridden && <Notice tone="warm">{text("grading.replacesEntered")}</Notice>}
      <div className="row row-apart">
        <div role="status">
          <strong className="number grade-total">
            {text("grading.pointsOf", { points, max: pointsText(pointsMax) })}
          </strong>{" "}
          {late && given !== null && (
            <span className="soft">{text("gradeTotal.beforeLate", { points: pointsText(given) })} </span>
          )}
          {status}
        </div>
        <div className="row">{children}</div>
      </div>
      <ul className="grade-keys faint" aria-label={text("gradeKey.title")}>
        {keys.map(([key, name]) => (
          <li key={name}>
            <kbd className="level-key">{key}</kbd> {text(`gradeKey.${name}`)}
          </li>
        ))}
      </ul>
    </div>
  );
}
