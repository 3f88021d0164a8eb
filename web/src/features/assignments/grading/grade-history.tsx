/** Who changed a grade, when, how and why. */
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import { usePages } from "../../../client/data.ts";
import { DeductionList } from "../../../shared/grading/deduction-list.tsx";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { DateTime } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import "../../../shared/grading/grading-messages.ts";

export function GradeHistory({ submissionId }: { readonly submissionId: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details className="grade-more" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{text("grading.history")}</summary>
      <p className="faint">{text("grading.historyHint")}</p>
      {isOpen && <Changes submissionId={submissionId} />}
    </details>
  );
}

function Changes({ submissionId }: { readonly submissionId: string }) {
  const changes = usePages("assignments.getGradeHistory", { submissionId });
  return (
    <Paged of={changes}>
      {(items) =>
        items.length === 0 ? (
          <p className="faint">{text("grading.historyNone")}</p>
        ) : (
          <ol className="list">
            {items.map((change) => (
              <li key={`${change.changedAt} ${change.kind} ${change.studentId} ${change.attempt}`}>
                <div className="stack-tight">
                  <p>
                    <strong>{text(`grading.change.${change.kind}`)}</strong>{" "}
                    <span className="number">
                      {change.pointsBefore !== null && change.pointsBefore !== change.points
                        ? text("grading.fromTo", {
                            from: pointsText(change.pointsBefore),
                            to: pointsText(change.points),
                          })
                        : pointsText(change.points)}
                    </span>
                  </p>
                  {items.some(({ attempt }) => attempt > 1) && (
                    <p className="soft">{text("grading.attempt", { count: change.attempt })}</p>
                  )}
                  <DeductionList deductions={change.deductions} />
                  {change.reason !== "" && <p>{change.reason}</p>}
                  <p className="faint">
                    {change.changedBy.name}, <DateTime at={change.changedAt} />
                  </p>
                </div>
              </li>
            ))}
          </ol>
        )
      }
    </Paged>
  );
}
