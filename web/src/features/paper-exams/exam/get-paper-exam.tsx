/** The page of an exam: its steps for staff, and their paper for students. */

import { Loaded } from "../../../app/frame/loaded.tsx";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { Button } from "../../../ui/button.tsx";
import { Skeleton } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { ActivityHead } from "../../activities/activity/activity-head.tsx";
import { downloadFile, useExam } from "../exam-page.tsx";
import { FilesBeingRead, UnreadableFiles } from "../papers/unreadable-files.tsx";

const Steps = lazyPart(async () => (await import("./exam-steps.tsx")).ExamSteps, <Skeleton />);
const MyPaper = lazyPart(async () => (await import("../papers/get-my-paper.tsx")).MyPaper, <Skeleton />);

export function ExamPage() {
  const { courseId, examId, found } = useExam();
  return (
    <Loaded of={found}>
      {(exam) => (
        <>
          <ActivityHead
            courseId={courseId}
            activityId={examId}
            title={exam.title}
            // Returning its papers publishes an exam.
            {...(!exam.isHomework && { onPublish: null })}
          >
            {exam.hasBlank && (
              <Button icon="download" onPress={() => downloadFile(examId, "blank")}>
                {text(exam.isHomework ? "paper.downloadQuestions" : "paper.downloadBlank")}
              </Button>
            )}
          </ActivityHead>
          {exam.progress === null ? (
            <MyPaper exam={exam} />
          ) : (
            <div className="stack">
              <FilesBeingRead />
              <UnreadableFiles />
              <Steps exam={exam} progress={exam.progress} />
            </div>
          )}
        </>
      )}
    </Loaded>
  );
}
