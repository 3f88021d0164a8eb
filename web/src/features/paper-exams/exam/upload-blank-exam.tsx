/** The Questions section: the blank PDF first, and then the editor for what was found in it. */

import { runCommand } from "../../../client/data.ts";
import { UploadField } from "../../../shared/attachments/upload-field.tsx";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { useUploads } from "../../../shared/files/upload-queue.ts";
import { Notice } from "../../../ui/notice.tsx";
import { ProgressBar } from "../../../ui/progress.tsx";
import { text } from "../../../ui/text.ts";
import { type StaffProps, useExam } from "../exam-page.tsx";
import { QuestionEditor } from "./save-paper-questions.tsx";

export function Questions({ exam, progress }: StaffProps) {
  const { examId } = useExam();
  const uploads = useUploads(
    async (uploadId, _file, key) =>
      void (await runCommand("paper-exams.uploadBlankExam", { examId, uploadId }, key)),
  );
  const kind = exam.isHomework ? "homework" : "exam";
  const upload = (
    <IfOpen>
      <UploadField
        uploads={uploads}
        room={1}
        label={text(`paper.blank.${kind}`)}
        hint={text(`paper.blankHint.${kind}`)}
        accept={[".pdf"]}
      />
    </IfOpen>
  );
  if (progress.isReadingBlank)
    return <ProgressBar label={text("paper.readingBlank")} percent={40} detail="" />;
  return (
    <div className="stack">
      {progress.failure !== "" && <Notice tone="danger">{progress.failure}</Notice>}
      {progress.pages === 0 && upload}
      {(progress.pages > 0 || exam.isHomework) && <QuestionEditor isHomework={exam.isHomework} />}
      {progress.pages > 0 && (exam.isHomework || !progress.hasScans) && (
        <details>
          <summary>{text("paper.replaceBlank")}</summary>
          <div className="stack-tight">
            <p className="faint">{text(`paper.replaceHint.${kind}`)}</p>
            {upload}
          </div>
        </details>
      )}
    </div>
  );
}
