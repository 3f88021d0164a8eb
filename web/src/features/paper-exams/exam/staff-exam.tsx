/** How a paper exam or handwritten homework fills the page of all work for people who teach. */

import { useRead } from "../../../client/data.ts";
import { useIsLimited } from "../../../shared/course/if-open.tsx";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { Skeleton } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { ActivityPageProps } from "../../activities/page/activity-head.tsx";
import { ActivityPage } from "../../activities/page/activity-page.tsx";
import type { Steps } from "../../activities/page/next-step.ts";
import { downloadFile, type StaffProps } from "../exam-page.tsx";
import { QuestionQueues, useOpenGrader } from "../grading/question-queues.tsx";
import { ExamOverview } from "./exam-overview.tsx";
import { questionsDraftOf } from "./layout.ts";
import { PrintCopies } from "./print-paper-copies.tsx";

const waiting = <Skeleton />;
const Details = lazyPart(
  async () => (await import("../../activities/activity/update-activity.tsx")).ActivityDetails,
  waiting,
);
const Questions = lazyPart(async () => (await import("./upload-blank-exam.tsx")).Questions, waiting);
const Scans = lazyPart(async () => (await import("../scans/list-scans.tsx")).Scans, waiting);
const Names = lazyPart(async () => (await import("../papers/match-papers.tsx")).Names, waiting);
const Papers = lazyPart(async () => (await import("../papers/list-papers.tsx")).Papers, waiting);
const Statistics = lazyPart(
  async () => (await import("../papers/get-paper-statistics.tsx")).Statistics,
  waiting,
);

export function StaffExam({ head, ...props }: StaffProps & { readonly head: ActivityPageProps }) {
  const { exam, progress } = props;
  const examId = head.activityId;
  const hasWholeCourse = !useIsLimited();
  const takesScans = hasWholeCourse && !exam.isHomework && progress.pages > 0;
  const version = useRead("activities.getActivity", { activityId: examId }).data?.version ?? 0;
  const openGrader = useOpenGrader();
  const ungraded = progress.questions.find(({ answers, graded }) => graded < answers);
  const hasTask = !exam.isHomework || exam.hasBlank || exam.instructions.trim() !== "";
  return (
    <ActivityPage
      {...head}
      // The blank exam is only in the menu, because staff should print the copies with codes instead.
      actions={
        exam.hasBlank
          ? [{ id: "blank", label: text("paper.downloadBlank"), run: () => downloadFile(examId, "blank") }]
          : []
      }
      steps={{
        ...(hasWholeCourse && ownSteps(props)),
        grade: ungraded ? () => openGrader(ungraded.questionId, false) : "grading",
      }}
      beforePublishing={!hasTask && <Notice tone="warm">{text("paper.publishWithoutTask")}</Notice>}
      tabs={{
        overview: [{ content: <ExamOverview {...props} /> }],
        setUp: [
          hasWholeCourse && {
            content: <Details activityId={examId} />,
            hasMainButton: true,
            draft: `activity:${examId}`,
          },
          hasWholeCourse && {
            address: "questions",
            label: text("paper.questions"),
            content: <Questions {...props} />,
            draft: questionsDraftOf(examId, version),
            hasMainButton: true,
          },
          takesScans && {
            address: "print",
            label: text("paper.step.print"),
            content: <PrintCopies examId={examId} progress={progress} />,
          },
        ],
        submissions: [
          { content: <Papers /> },
          takesScans && { address: "scans", label: text("paper.scans"), content: <Scans /> },
          takesScans && {
            address: "names",
            label: text("paper.step.match"),
            content: <Names />,
            hasMainButton: progress.matched < progress.papers,
          },
        ],
        grade: [{ content: <QuestionQueues {...props} /> }],
        statistics: [hasWholeCourse && { content: <Statistics {...props} /> }],
      }}
    />
  );
}

/** What comes before publishing, and what comes between that and grading. */
function ownSteps({ exam, progress }: StaffProps): Steps {
  if (exam.questions.every(({ pointsMax }) => pointsMax === 0))
    return {
      prepare: {
        label: text(exam.questions.length === 0 ? "paper.addQuestions" : "paper.checkQuestions"),
        address: "questions",
      },
    };
  if (exam.isHomework) return {};
  const toCheck = progress.unplacedPages + progress.incompletePapers;
  const toMatch = progress.papers - progress.matched;
  if (toCheck > 0) return { collect: { label: text("paper.checkScans"), address: "scans" } };
  if (!progress.hasScans && progress.prints.length === 0)
    return { collect: { label: text("paper.printCopies"), address: "print" } };
  if (progress.papers === 0) return { collect: { label: text("paper.uploadScans"), address: "scans" } };
  return {
    collect: toMatch > 0 && { label: text("paper.matchCount", { count: toMatch }), address: "names" },
  };
}
