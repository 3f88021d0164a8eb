/** From the blank exam to returned papers. The step that is next has the filled button. */

import { useRouter } from "@tanstack/react-router";
import type { ReactNode } from "react";
import { useState } from "react";
import { command, read } from "../../../client/client.ts";
import { runCommand, useRead } from "../../../client/data.ts";
import { UploadField } from "../../../shared/attachments/upload-field.tsx";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { useUploads } from "../../../shared/files/upload-queue.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { ProgressBar } from "../../../ui/progress.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { Exam } from "../exam-page.tsx";
import { orToast, useExam } from "../exam-page.tsx";
import { PrintCopies } from "./print-paper-copies.tsx";
import { ReturnPapersDialog } from "./return-papers.tsx";

type Progress = NonNullable<Exam["progress"]>;
type Look = "primary" | "plain";
type StepName = "prepare" | "scan" | "match" | "grade" | "return";

interface StepsProps {
  readonly exam: Exam;
  readonly progress: Progress;
}

function nextStep({ exam, progress }: StepsProps): StepName {
  if (exam.questions.every(({ pointsMax }) => pointsMax === 0)) return "prepare";
  if (!exam.isHomework && progress.papers === 0) return "scan";
  if (progress.unplacedPages + progress.incompletePapers > 0) return "scan";
  if (progress.matched < progress.papers) return "match";
  return progress.questions.some(({ answers, graded }) => graded < answers) ? "grade" : "return";
}

function Step({ name, children }: { readonly name: StepName | "print"; readonly children: ReactNode }) {
  return (
    <li className="card stack">
      <h2>{text(`paper.step.${name}`)}</h2>
      {children}
    </li>
  );
}

export function ExamSteps(props: StepsProps) {
  const { exam, progress } = props;
  const { courseId, examId, path } = useExam();
  const course = useRead("courses.getCourse", { courseId }).data;
  const hasWholeCourse = course !== undefined && !course.isLimited;
  // Publishing is the filled button of homework that is a draft.
  const lookOf = (name: StepName) =>
    nextStep(props) === name && (exam.isPublished || !exam.isHomework) ? "primary" : "plain";
  const isScanned = !exam.isHomework && progress.pages > 0 && hasWholeCourse;
  const toCheck = progress.unplacedPages + progress.incompletePapers;
  return (
    <ol className="paper-steps stack">
      {hasWholeCourse && (
        <Step name="prepare">
          <Prepare {...props} look={lookOf("prepare")} />
        </Step>
      )}
      {isScanned && (
        <>
          <Step name="print">
            <PrintCopies examId={examId} progress={progress} />
          </Step>
          <Step name="scan">
            <div className="row">
              <p className="grow soft">
                {progress.papers === 0
                  ? text("paper.scanHint")
                  : text("paper.scanned", { count: progress.papers })}
              </p>
              {toCheck > 0 && <Badge tone="warm">{text("paper.toCheck", { count: toCheck })}</Badge>}
              <PlaceLink look={lookOf("scan")} href={`${path}/scans`}>
                {text(progress.hasScans ? "paper.checkScans" : "paper.uploadScans")}
              </PlaceLink>
            </div>
          </Step>
          <Step name="match">
            <div className="row">
              <p className="grow soft">
                {text("paper.matched", { count: progress.matched, total: progress.papers })}
              </p>
              <PlaceLink look={lookOf("match")} href={`${path}/names`}>
                {text("paper.step.match")}
              </PlaceLink>
            </div>
          </Step>
        </>
      )}
      {exam.questions.length > 0 && (
        <>
          <Step name="grade">
            <QuestionQueues {...props} />
          </Step>
          <Step name="return">
            <div className="row">
              <p className="grow soft">
                {text("paper.returnedOf", {
                  count: progress.returned,
                  total: progress.papers,
                  ready: progress.toReturn,
                })}
              </p>
              <PlaceLink look="plain" href={`${path}/results`}>
                {text("paper.results")}
              </PlaceLink>
              {course?.mayManage && progress.toReturn > 0 && (
                <IfOpen>
                  <ReturnPapers examId={examId} progress={progress} look={lookOf("return")} />
                </IfOpen>
              )}
            </div>
          </Step>
        </>
      )}
    </ol>
  );
}

function Prepare({ exam, progress, look }: StepsProps & { readonly look: Look }) {
  const { examId, path } = useExam();
  const uploads = useUploads(
    async (uploadId, _file, key) =>
      void (await runCommand("paper-exams.uploadBlankExam", { examId, uploadId }, key)),
  );
  const kind = exam.isHomework ? "homework" : "exam";
  const points = pointsText(exam.questions.reduce((sum, { pointsMax }) => sum + pointsMax, 0));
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
    <>
      {progress.failure !== "" && <Notice tone="danger">{progress.failure}</Notice>}
      {progress.pages === 0 && upload}
      {(progress.pages > 0 || exam.isHomework) && (
        <div className="row">
          <p className="grow soft">{text("paper.questionCount", { count: exam.questions.length, points })}</p>
          <PlaceLink look={look} href={`${path}/questions`}>
            {text("paper.checkQuestions")}
          </PlaceLink>
        </div>
      )}
      {progress.pages > 0 && (exam.isHomework || !progress.hasScans) && (
        <details>
          <summary>{text("paper.replaceBlank")}</summary>
          <div className="stack-tight">
            <p className="faint">{text(`paper.replaceHint.${kind}`)}</p>
            {upload}
          </div>
        </details>
      )}
    </>
  );
}

function QuestionQueues({ exam, progress }: StepsProps) {
  const { examId, path } = useExam();
  const { history } = useRouter();
  const labelOf = (id: string) => exam.questions.find(({ questionId }) => questionId === id)?.label ?? "";

  async function start(questionId: string, isDone: boolean) {
    const claimed = isDone
      ? undefined
      : (await command("paper-exams.claimPaperAnswers", { examId, questionId }, crypto.randomUUID()))
          .answerIds[0];
    if (claimed !== undefined) return history.push(`${path}/answers/${claimed}`);
    // The other grader may have left, so the last of theirs opens all the same.
    const { answers } = await read("paper-exams.listPaperAnswers", { examId, questionId });
    if (!isDone) toast(text("paper.withOthers"));
    history.push(
      `${path}/answers/${(answers.findLast(({ points }) => points === null) ?? answers[0])?.answerId}`,
    );
  }

  if (progress.questions.every(({ answers }) => answers === 0))
    return <p className="soft">{text(exam.isHomework ? "paper.noHomework" : "paper.noAnswers")}</p>;
  return (
    <>
      {progress.regradeRequests.length > 0 && (
        <Notice tone="warm" title={text("grading.regradeRequests")}>
          <ul>
            {progress.regradeRequests.map(({ answerId, questionId, paperNumber }) => (
              <li key={answerId}>
                <PlaceLink href={`${path}/answers/${answerId}`}>
                  {text("paper.answerName", { label: labelOf(questionId), number: paperNumber })}
                </PlaceLink>
              </li>
            ))}
          </ul>
        </Notice>
      )}
      <ul className="paper-queues">
        {progress.questions.map(({ questionId, answers, graded, isAutomatic }) => {
          const label = labelOf(questionId);
          return (
            <li key={questionId}>
              <ProgressBar
                label={text(isAutomatic ? "paper.automaticQuestion" : "paper.question", { label })}
                percent={(100 * graded) / (answers || 1)}
                detail={text("grading.submittedOf", { count: graded, total: answers })}
              />
              <Button
                isDisabled={answers === 0}
                aria-label={text(graded < answers ? "paper.gradeQuestion" : "paper.reviewQuestion", {
                  label,
                })}
                look={graded < answers ? "plain" : "quiet"}
                onPress={() => orToast(start(questionId, graded === answers))}
              >
                {text(graded < answers ? "paper.step.grade" : "paper.review")}
              </Button>
            </li>
          );
        })}
      </ul>
    </>
  );
}

function ReturnPapers({
  examId,
  progress,
  look,
}: {
  readonly examId: string;
  readonly progress: Progress;
  readonly look: Look;
}) {
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <Button look={look} onPress={() => setAsking(true)}>
        {text("paper.return")}
      </Button>
      {isAsking && (
        <ReturnPapersDialog examId={examId} progress={progress} onClose={() => setAsking(false)} />
      )}
    </>
  );
}
