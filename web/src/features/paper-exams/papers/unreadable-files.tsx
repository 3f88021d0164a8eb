/** Homework that was submitted, but that graders can't get as pages, or not yet. */

import { runCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { downloadFile, orToast, useExam } from "../exam-page.tsx";

export function FilesBeingRead() {
  const count = useExam().found.data?.progress?.filesBeingRead ?? 0;
  return count > 0 && <Notice>{text("paper.filesBeingRead", { count })}</Notice>;
}

export function UnreadableFiles() {
  const { examId, found } = useExam();
  return found.data?.progress?.unreadable.map(({ stackId, paperId, title, studentName, holdsUpPages }) => (
    <Notice key={stackId} tone="warm" title={text("paper.unreadable", { name: studentName, file: title })}>
      <div className="stack-tight">
        <p>{text("paper.unreadableText")}</p>
        <div className="row">
          <Button icon="download" onPress={() => downloadFile(examId, stackId)}>
            {text("paper.downloadUnreadable")}
          </Button>
          {holdsUpPages && (
            <Button onPress={() => orToast(runCommand("paper-exams.acceptMissingPages", { paperId }))}>
              {text("paper.gradeOtherPages")}
            </Button>
          )}
        </div>
      </div>
    </Notice>
  ));
}
