/** Someone else has saved a grade in the meantime: shows both and lets the grader choose. */
import { useEffect, useRef } from "react";
import type { SubmittedWork } from "../../../client/contract.ts";
import { DeductionList } from "../../../shared/grading/deduction-list.tsx";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { RubricResult } from "../../../shared/grading/rubric-result.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Button } from "../../../ui/button.tsx";
import { DateTime } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import "../../../shared/grading/grading-messages.ts";

export interface GradeConflictProps {
  readonly work: SubmittedWork;
  /** The attempt that the grader saw while typing. */
  readonly seenAttempt: number;
  /** Whether two people grade, so the other one may have saved points but no grade. */
  readonly isShared: boolean;
  readonly onKeepMine: () => void;
  readonly onTakeTheirs: () => void;
}

export function GradeConflict({ work, seenAttempt, isShared, onKeepMine, onTakeTheirs }: GradeConflictProps) {
  const { grade, attempt } = work;
  const choice = useRef<HTMLDivElement>(null);
  // It appears above the form, far from the button that was pressed.
  useEffect(() => choice.current?.focus(), []);
  return (
    <div ref={choice} tabIndex={-1} className="grade-conflict">
      <Notice tone="warm" title={text("grading.conflict")}>
        <p>{text("grading.conflictHint")}</p>
        {seenAttempt < attempt ? (
          <p>{text("grading.newAttempt")}</p>
        ) : (
          isShared && grade === null && <p>{text("grading.otherGrade")}</p>
        )}
        {grade !== null && (
          <div className="grade-theirs stack-tight">
            <p className="faint">
              {text("grading.theirs", { name: grade.gradedBy.name })}, <DateTime at={grade.gradedAt} />
            </p>
            <p className="number">
              {text("grading.pointsOf", {
                points: pointsText(grade.rawPoints),
                max: pointsText(grade.pointsMax),
              })}
            </p>
            {grade.levels.length > 0 && <RubricResult levels={grade.levels} />}
            <DeductionList deductions={grade.deductions} />
            {grade.feedback !== "" && <Markdown source={grade.feedback} />}
          </div>
        )}
        <div className="row">
          <Button onPress={onKeepMine}>{text("keepMine")}</Button>
          {grade !== null && <Button onPress={onTakeTheirs}>{text("useTheirs")}</Button>}
        </div>
      </Notice>
    </div>
  );
}
