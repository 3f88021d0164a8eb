/** The progress of the latest release, with a way to undo it. */
import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { JobProgress, useJob } from "../../../shared/job.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { DateTime } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../../../shared/grading/grading-messages.ts";

export interface ReleaseProgressProps {
  readonly assignmentId: string;
  readonly mayManage: boolean;
}

export function ReleaseProgress({ assignmentId, mayManage }: ReleaseProgressProps) {
  const [isHiding, setHiding] = useState(false);
  const latest = useJob("assignments.getGradeRelease", { assignmentId });
  const release = latest.data?.release ?? null;
  if (release === null || release.isUndone || (release.kind === "hide" && release.isFinished)) return null;
  if (!release.isFinished)
    return (
      <JobProgress
        job={latest.data?.job ?? null}
        label={text(release.kind === "release" ? "grading.releasing" : "grading.hiding")}
      />
    );
  const isUndo = Date.now() < release.undoUntil;
  return (
    <Notice title={text("grading.lastRelease", { done: release.done, total: release.total })}>
      <p className="faint">
        {release.madeBy.name}, <DateTime at={release.madeAt} />
      </p>
      {mayManage && (
        <div>
          <Button onPress={() => setHiding(true)}>
            {text(isUndo ? "grading.undoRelease" : "grading.hide")}
          </Button>
        </div>
      )}
      {isHiding && (
        <HideDialog
          assignmentId={assignmentId}
          releaseId={release.releaseId}
          needsReason={!isUndo}
          onClose={() => setHiding(false)}
        />
      )}
    </Notice>
  );
}

interface HideDialogProps {
  readonly assignmentId: string;
  readonly releaseId: string;
  readonly needsReason: boolean;
  readonly onClose: () => void;
}

function HideDialog({ assignmentId, releaseId, needsReason, onClose }: HideDialogProps) {
  const hide = useCommand("assignments.hideGrades");
  return (
    <Dialog title={text("grading.hideTitle")} isOpen onClose={onClose}>
      <Form
        draft={`hide-grades:${assignmentId}`}
        onSubmit={async ({ reason = "" }, key) => {
          const { hidden } = await hide.run({ assignmentId, releaseId, reason }, key);
          toast(text("grading.hidden", { count: hidden }));
          onClose();
        }}
      >
        {({ isPending }) => (
          <>
            <p>{text("grading.hideText")}</p>
            <TextField label={text("reason")} name="reason" maxLength={2_000} isRequired={needsReason} />
            <DialogActions isPending={isPending} onCancel={onClose}>
              {text("grading.hide")}
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}
