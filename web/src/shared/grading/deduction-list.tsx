/** The deductions in a grade, as students and the history show them. */
import type { Grade } from "../../client/contract.ts";
import { text } from "../../ui/text.ts";
import { pointsText } from "./points-text.ts";
import "./team-messages.ts";

/** Such as "−2". */
export function deductionText(points: number): string {
  return points === 0 ? pointsText(0) : text("deduction.points", { points: pointsText(points) });
}

/** Shows nothing without any. With `startPoints`, it begins with what they were taken from. */
export function DeductionList({
  deductions,
  startPoints,
}: Pick<Grade, "deductions"> & Partial<Pick<Grade, "startPoints">>) {
  if (deductions.length === 0) return null;
  return (
    <ul className="list" aria-label={text("deduction.title")}>
      {startPoints !== undefined && (
        <li className="soft">
          <span className="grow">{text("deduction.start")}</span>
          <span className="number">{pointsText(startPoints)}</span>
        </li>
      )}
      {deductions.map(({ deductionId, title, points }) => (
        <li key={deductionId}>
          <bdi className="grow">{title}</bdi>
          <span className="number">{deductionText(points)}</span>
        </li>
      ))}
    </ul>
  );
}
