/** Releases or hides the grades of the selected students. */

import { useState } from "react";
import type { SubmissionListLine } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { ReleaseDialog } from "../../../shared/work/release-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { BeforeRelease } from "../../autograders/tests-on-page.ts";
import "../../../shared/grading/grading-messages.ts";

const form = formFor("assignments.hideGrades", ["reason"]);

export interface ChosenBarProps {
  readonly assignmentId: string;
  /** Students without a grade are skipped. */
  readonly chosen: readonly SubmissionListLine[];
  readonly onDone: () => void;
}

export function ChosenBar({ assignmentId, chosen, onDone }: ChosenBarProps) {
  const [open, setOpen] = useState<"release" | "hide" | null>(null);
  const release = useCommand("assignments.releaseGrades");
  const hide = useCommand("assignments.hideGrades");
  const idsOf = (state: SubmissionListLine["state"]) =>
    chosen.flatMap((line) => (line.state === state && line.submissionId !== null ? [line.submissionId] : []));
  const graded = idsOf("graded");
  const released = idsOf("released");
  const undo = (releaseId: string | null) =>
    releaseId === null ? undefined : () => void hide.run({ assignmentId, releaseId }).catch(() => undefined);
  if (chosen.length === 0) return null;
  return (
    <div className="row chosen-bar" role="toolbar" aria-label={text("grading.chosen")}>
      <span role="status">{text("grading.chosenCount", { count: chosen.length })}</span>
      <Button isDisabled={graded.length === 0} onPress={() => setOpen("release")}>
        {text("grading.releaseChosen", { count: graded.length })}
      </Button>
      <Button isDisabled={released.length === 0} onPress={() => setOpen("hide")}>
        {text("grading.hideChosen", { count: released.length })}
      </Button>
      <Button look="quiet" onPress={onDone}>
        {text("grading.chooseNone")}
      </Button>
      {open === "release" && (
        <ReleaseDialog
          activityId={assignmentId}
          onClose={() => setOpen(null)}
          onRelease={async (key) => {
            const done = await release.run({ assignmentId, submissionIds: graded }, key);
            toast(text("grading.releaseDone", { count: done.released }), undo(done.releaseId));
            onDone();
          }}
        >
          <p>{text("grading.releaseText", { count: graded.length })}</p>
          <BeforeRelease assignmentId={assignmentId} />
        </ReleaseDialog>
      )}
      <FormDialog
        form={form}
        title={text("grading.hideTitle")}
        isOpen={open === "hide"}
        onClose={() => setOpen(null)}
        submitLabel={text("grading.hide")}
        draft={`hide-grades:${assignmentId}`}
        given={{ assignmentId, submissionIds: released }}
        onDone={({ hidden }) => {
          toast(text("grading.hidden", { count: hidden }));
          onDone();
        }}
      >
        <p>{text("grading.hideText")}</p>
        <TextField {...form.field("reason")} label={text("reason")} isRequired />
      </FormDialog>
    </div>
  );
}
