/** Staff submit a file that a student gave them in another way. */
import { useState } from "react";
import type { Assignment, SubmissionListLine } from "../../../client/contract.ts";
import { UploadField } from "../../../shared/attachments/upload-field.tsx";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { useUploads } from "../../../shared/files/upload-queue.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../../../shared/grading/team-messages.ts";

const form = formFor("assignments.submitForStudent", ["reason", "receivedAt"]);

interface SubmitForStudentProps {
  readonly assignment: Assignment;
  readonly line: SubmissionListLine;
  readonly onClose: () => void;
}

export function SubmitForStudent({ assignment, line, onClose }: SubmitForStudentProps) {
  const { assignmentId, timeZone } = assignment;
  const { studentId, studentName: name } = line;
  const [uploadId, setUploadId] = useState("");
  const uploads = useUploads(async (id) => setUploadId(id));
  const latest = uploads.items.at(-1);
  return (
    <FormDialog
      form={form}
      given={{ assignmentId, studentId, uploadId }}
      title={text("forStudent.title", { name })}
      submitLabel={text("forStudent.submit")}
      canSubmit={latest?.state === "done"}
      draft={`submit-for:${assignmentId}:${studentId}`}
      onDone={() => toast(text("forStudent.done", { name }))}
      onClose={onClose}
    >
      <p className="soft">{text(line.submissionId === null ? "forStudent.lead" : "forStudent.replaces")}</p>
      <UploadField
        uploads={{ ...uploads, items: uploads.items.slice(-1) }}
        room={1}
        label={text("forStudent.file")}
        hint={text("forStudent.fileHint")}
        showsDone
      />
      <TextField {...form.field("reason")} label={text("reason")} hint={text("forStudent.reasonHint")} />
      <CourseDateField
        {...form.field("receivedAt")}
        // A date without a time means the start of that day, because the end of today would be in the future.
        day="start"
        label={text("forStudent.receivedAt")}
        hint={text("forStudent.receivedAtHint")}
        at={null}
        timeZone={timeZone}
      />
    </FormDialog>
  );
}
