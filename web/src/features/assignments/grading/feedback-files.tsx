/** Files that the student gets with the grade. */

import { command, read } from "../../../client/client.ts";
import type { SubmissionToGrade } from "../../../client/contract.ts";
import { refresh, useCommand } from "../../../client/data.ts";
import type { AttachmentListProps } from "../../../shared/attachments/attachment-list.tsx";
import { AttachmentList } from "../../../shared/attachments/attachment-list.tsx";
import { UploadField } from "../../../shared/attachments/upload-field.tsx";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { useUploads } from "../../../shared/files/upload-queue.ts";
import { text } from "../../../ui/text.ts";
import "../../../shared/grading/grading-messages.ts";

type Files = SubmissionToGrade["feedbackFiles"];

export interface FeedbackFilesProps {
  readonly submissionId: string;
  readonly studentId: string;
  readonly files: Files;
}

export function FeedbackFiles({ submissionId, studentId, files }: FeedbackFilesProps) {
  const isOpenCourse = useIsOpen();
  const remove = useCommand("assignments.removeFeedbackFile");
  const uploads = useUploads(async (uploadId, _file, key) => {
    await command("assignments.addFeedbackFile", { submissionId, studentId, uploadId }, key);
    await refresh();
  });
  return (
    <details className="grade-more" open={files.length > 0}>
      <summary>{text("grading.files", { count: files.length })}</summary>
      <div className="stack-tight">
        <FileLinks
          files={files}
          onRemove={isOpenCourse ? ({ feedbackFileId }) => remove.run({ feedbackFileId }) : undefined}
        />
        {isOpenCourse && (
          <UploadField
            uploads={uploads}
            label={text("grading.filesDrop")}
            hint={text("grading.filesHint")}
            showsDone
          />
        )}
      </div>
    </details>
  );
}

/** Links to the files. Graders can also remove them. */
export function FileLinks({
  files,
  onRemove,
}: { readonly files: Files } & Pick<AttachmentListProps<Files[number]>, "onRemove">) {
  return (
    <AttachmentList
      items={files}
      keyOf={({ feedbackFileId }) => feedbackFileId}
      linkOf={({ feedbackFileId }) => read("assignments.downloadFeedbackFile", { feedbackFileId })}
      onRemove={onRemove}
    />
  );
}
