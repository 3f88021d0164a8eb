/** Group members who get different points from the rest of their group. */
import type { SubmissionToGrade } from "../../../client/contract.ts";
import { pointsOf } from "../../../shared/grading/chosen-levels.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { TextField } from "../../../ui/forms/fields.tsx";
import { text } from "../../../ui/text.ts";
import "../../../shared/grading/grading-messages.ts";

export interface MemberPointsProps {
  readonly members: SubmissionToGrade["memberPoints"];
  readonly pointsMax: number;
  /** By the member's id; empty if they get the group's points. */
  readonly typed: Readonly<Record<string, string>>;
  readonly onChange: (typed: Readonly<Record<string, string>>) => void;
}

export function MemberPoints({ members, pointsMax, typed, onChange }: MemberPointsProps) {
  return (
    <details className="grade-more" open={Object.values(typed).some((points) => points !== "")}>
      <summary>{text("grading.memberPoints")}</summary>
      <div className="stack-tight">
        <p className="faint">{text("grading.memberPointsHint")}</p>
        {members.map(({ studentId, name }) => (
          <TextField
            key={studentId}
            label={name}
            inputMode="decimal"
            autoComplete="off"
            value={typed[studentId] ?? ""}
            onChange={(points) => onChange({ ...typed, [studentId]: points })}
            validationBehavior="aria"
            validate={(points) =>
              points.trim() === "" || pointsOf(points, pointsMax) !== null
                ? null
                : text("grading.pointsWrong", { max: pointsText(pointsMax) })
            }
          />
        ))}
      </div>
    </details>
  );
}

/** Members whose points differ from the group's. With a rubric, that can be all of them. */
export function memberPointsOf(
  members: SubmissionToGrade["memberPoints"],
  groupPoints: number | null,
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    members.flatMap(({ studentId, points, isOwn }) =>
      points === null || (points === groupPoints && !isOwn) ? [] : [[studentId, String(points)]],
    ),
  );
}

/** Checks what the browser has kept. */
export function typedPointsOf(kept: unknown): Readonly<Record<string, string>> | null {
  const isTyped =
    typeof kept === "object" &&
    kept !== null &&
    Object.values(kept).every((each) => typeof each === "string");
  return isTyped ? (kept as Readonly<Record<string, string>>) : null;
}

/** Returns null if any input isn't a valid number of points. */
export function adjustmentsOf(
  typed: Readonly<Record<string, string>>,
  pointsMax: number,
): { readonly studentId: string; readonly points: number }[] | null {
  const given = Object.entries(typed).filter(([, points]) => points.trim() !== "");
  const read = given.map(([studentId, points]) => ({ studentId, points: pointsOf(points, pointsMax) }));
  return read.some(({ points }) => points === null)
    ? null
    : read.map(({ studentId, points }) => ({ studentId, points: points ?? 0 }));
}
