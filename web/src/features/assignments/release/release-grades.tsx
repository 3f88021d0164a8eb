/** What releasing an assignment's grades does: how many students will see theirs, and how to undo it. */

import { runCommand, useRead } from "../../../client/data.ts";
import type { ReleaseProps } from "../../../shared/feature.ts";
import { ReleaseDialog } from "../../../shared/work/release-dialog.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { BeforeRelease } from "../../autograders/tests-on-page.ts";
import "../../../shared/grading/grading-messages.ts";

export function ReleaseAssignment({ activityId: assignmentId, fallback, onClose }: ReleaseProps) {
  const { data, error } = useRead("assignments.listSubmissions", { assignmentId, limit: 1 });
  if (data === undefined) return <ErrorNotice error={error} />;
  const { graded, partlyGraded, toGrade } = data.counts;
  if (graded + partlyGraded === 0) return fallback;
  const ungraded = toGrade - partlyGraded;
  async function release(key: string) {
    const { released } = await runCommand("assignments.releaseGrades", { assignmentId }, key);
    toast(text("grading.releaseDone", { count: released }));
  }
  return (
    <ReleaseDialog activityId={assignmentId} onRelease={release} onClose={onClose}>
      <p>{text("grading.releaseText", { count: graded + partlyGraded })}</p>
      <BeforeRelease assignmentId={assignmentId} />
      {partlyGraded > 0 && (
        <Notice tone="warm" title={text("grading.releasePartly", { count: partlyGraded })} />
      )}
      {ungraded > 0 && <p className="soft">{text("grading.releaseUngraded", { count: ungraded })}</p>}
    </ReleaseDialog>
  );
}
