/** The dialog that releases grades. It says how many students will see theirs, and how to undo it. */

import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import type { ReleaseProps } from "../../../shared/feature.ts";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../../../shared/grading/grading-messages.ts";

export interface ReleaseGradesDialogProps {
  readonly assignmentId: string;
  readonly counts: ReadOutput<"assignments.listSubmissions">["counts"];
  readonly onClose: () => void;
}

/** For the gradebook, which only knows the assignment's id. */
export function ReleaseAssignment({ activityId: assignmentId, fallback, onClose }: ReleaseProps) {
  const { data, error } = useRead("assignments.listSubmissions", { assignmentId, limit: 1 });
  if (data === undefined) return <ErrorNotice error={error} />;
  if (data.counts.graded + data.counts.partlyGraded === 0) return fallback;
  return <ReleaseGradesDialog assignmentId={assignmentId} counts={data.counts} onClose={onClose} />;
}

export function ReleaseGradesDialog({ assignmentId, counts, onClose }: ReleaseGradesDialogProps) {
  const release = useCommand("assignments.releaseGrades");
  const ungraded = counts.toGrade - counts.partlyGraded;
  return (
    <ConfirmDialog
      title={text("grading.releaseTitle")}
      isOpen
      isLive
      onClose={onClose}
      confirmLabel={text("grading.releaseConfirm")}
      cancelLabel={text("cancel")}
      onConfirm={async (key) => {
        const { released } = await release.run({ assignmentId }, key);
        toast(text("grading.releaseDone", { count: released }));
      }}
    >
      <p>{text("grading.releaseText", { count: counts.graded + counts.partlyGraded })}</p>
      {counts.partlyGraded > 0 && (
        <Notice tone="warm" title={text("grading.releasePartly", { count: counts.partlyGraded })} />
      )}
      {ungraded > 0 && <p className="soft">{text("grading.releaseUngraded", { count: ungraded })}</p>}
    </ConfirmDialog>
  );
}
