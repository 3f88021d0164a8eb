/** Homework that was submitted, but that graders can't get as pages. */

import { read } from "../../../client/client.ts";
import { runCommand } from "../../../client/data.ts";
import { atNode } from "../../../client/nodes.ts";
import { Button } from "../../../ui/button.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { orToast, useExam } from "../exam-page.tsx";

export function UnreadableFiles() {
  const { examId, found } = useExam();
  const download = async (name: string) =>
    location.assign(atNode((await read("paper-exams.downloadPaperExamFile", { examId, name })).url));
  return found.data?.progress?.unreadable.map(({ stackId, paperId, title, studentName, holdsUpPages }) => (
    <Notice key={stackId} tone="warm" title={text("paper.unreadable", { name: studentName, file: title })}>
      <div className="stack-tight">
        <p>{text("paper.unreadableText")}</p>
        <div className="row">
          <Button icon="download" onPress={() => orToast(download(stackId))}>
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
