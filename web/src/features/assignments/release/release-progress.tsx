/** The progress of the latest release, with a way to undo it. */
import { useState } from "react";
import { useRead } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { JobProgress } from "../../../shared/job.tsx";
import { Button } from "../../../ui/button.tsx";
import { DateTime } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../../../shared/grading/grading-messages.ts";

const form = formFor("assignments.hideGrades", ["reason"]);

export interface ReleaseProgressProps {
  readonly assignmentId: string;
  readonly mayManage: boolean;
}

export function ReleaseProgress({ assignmentId, mayManage }: ReleaseProgressProps) {
  const [isHiding, setHiding] = useState(false);
  const latest = useRead("assignments.getGradeRelease", { assignmentId });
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
    <div className="row row-apart">
      <p className="soft">
        {text("grading.lastRelease", { done: release.done, total: release.total })} · {release.madeBy.name},{" "}
        <DateTime at={release.madeAt} />
      </p>
      {mayManage && (
        <Button onPress={() => setHiding(true)}>
          {text(isUndo ? "grading.undoRelease" : "grading.hide")}
        </Button>
      )}
      {isHiding && (
        <HideDialog
          assignmentId={assignmentId}
          releaseId={release.releaseId}
          needsReason={!isUndo}
          onClose={() => setHiding(false)}
        />
      )}
    </div>
  );
}

interface HideDialogProps {
  readonly assignmentId: string;
  readonly releaseId: string;
  readonly needsReason: boolean;
  readonly onClose: () => void;
}

function HideDialog({ assignmentId, releaseId, needsReason, onClose }: HideDialogProps) {
  return (
    <FormDialog
      form={form}
      title={text("grading.hideTitle")}
      onClose={onClose}
      submitLabel={text("grading.hide")}
      draft={`hide-grades:${assignmentId}`}
      given={{ assignmentId, releaseId }}
      onDone={({ hidden }) => toast(text("grading.hidden", { count: hidden }))}
    >
      <p>{text("grading.hideText")}</p>
      <TextField {...form.field("reason")} label={text("reason")} isRequired={needsReason} />
    </FormDialog>
  );
}
