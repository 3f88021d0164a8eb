/** How the class did on each question, all papers, and their PDFs. */

import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { RefreshButton } from "../../../app/frame/refresh-button.tsx";
import { read } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { runCommand, useRead } from "../../../client/data.ts";
import { atNode } from "../../../client/nodes.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { GradingReport } from "../../../shared/grading/grading-report.tsx";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { hasStopped, JobProgress } from "../../../shared/job.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { StudentName } from "../../../shared/people/student-name.tsx";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import { orToast, StepHead, useExam } from "../exam-page.tsx";
import { pointsOfText } from "./graded-paper.tsx";

type Statistics = ReadOutput<"paper-exams.getPaperStatistics">;

const figure = (value: number | null) => (value === null ? "–" : pointsText(value));

export function ResultsPage() {
  const { courseId, examId, path, found } = useExam();
  const course = useRead("courses.getCourse", { courseId }).data;
  const hasWholeCourse = course !== undefined && !course.isLimited;
  const { hasPdfs = false, pdfJob = null, papers = 0, hidesNames = false } = found.data?.progress ?? {};
  const listed = useRead("paper-exams.listPapers", { examId });
  const download = async () =>
    location.assign(atNode((await read("paper-exams.downloadPaperPdfs", { examId })).url));
  return (
    <>
      <StepHead title={text("paper.results")}>
        {hidesNames && course?.mayManage && <ShowNames examId={examId} />}
        {hasWholeCourse && !hidesNames && papers > 0 && (pdfJob === null || hasStopped(pdfJob)) && (
          <Button
            icon="download"
            onPress={() =>
              orToast(hasPdfs ? download() : runCommand("paper-exams.makePaperPdfs", { examId }))
            }
          >
            {text(hasPdfs ? "paper.downloadPdfs" : "paper.makePdfs")}
          </Button>
        )}
      </StepHead>
      <div className="stack-wide">
        {hidesNames && <p className="soft prose">{text("paper.namesHidden")}</p>}
        {pdfJob !== null && <JobProgress job={pdfJob} label={text("paper.makingPdfs")} />}
        {hasWholeCourse && papers > 0 && (
          <QuestionStatistics
            examId={examId}
            mayManage={course.mayManage}
            hasLateWork={listed.data?.papers.some(({ isLate }) => isLate) === true}
          />
        )}
        <Loaded of={listed}>
          {({ papers: rows }) =>
            rows.length === 0 ? (
              <EmptyState icon="file" title={text("paper.noPapers")} />
            ) : (
              <section className="stack">
                <h2>{text("paper.papers")}</h2>
                <Table
                  caption={text("paper.allPapers")}
                  rows={rows}
                  keyOf={({ paperId }) => paperId}
                  columns={[
                    {
                      title: text("paper.paperNumber"),
                      isLead: true,
                      cell: ({ paperId, number }) => (
                        <PlaceLink href={`${path}/results/${paperId}`}>
                          {text("paper.numbered", { number })}
                        </PlaceLink>
                      ),
                    },
                    {
                      title: text("grading.student"),
                      cell: ({ student, isLate }) => (
                        <>
                          {student ? (
                            <StudentName {...student} />
                          ) : (
                            text(hidesNames ? "paper.nameHidden" : "paper.unmatched")
                          )}{" "}
                          {isLate && <Badge tone="warm">{text("grading.late")}</Badge>}
                        </>
                      ),
                    },
                    { title: text("grading.points"), align: "end", cell: ({ points }) => figure(points) },
                    {
                      title: text("grading.sort.state"),
                      cell: ({ isReturned, points }) =>
                        text(
                          points === null
                            ? "grading.toGrade"
                            : isReturned
                              ? "paper.isReturned"
                              : "paper.toReturn",
                        ),
                    },
                  ]}
                />
              </section>
            )
          }
        </Loaded>
      </div>
    </>
  );
}

function ShowNames({ examId }: { readonly examId: string }) {
  const [isAsking, setIsAsking] = useState(false);
  return (
    <IfOpen>
      <Button onPress={() => setIsAsking(true)}>{text("grading.showNames")}</Button>
      <ConfirmDialog
        title={text("grading.showNamesTitle")}
        isOpen={isAsking}
        confirmLabel={text("grading.showNames")}
        cancelLabel={text("cancel")}
        onClose={() => setIsAsking(false)}
        onConfirm={async (key) => void (await runCommand("paper-exams.showPaperNames", { examId }, key))}
      >
        <p>{text("paper.showNamesText")}</p>
      </ConfirmDialog>
    </IfOpen>
  );
}

function Histogram({ counts }: { readonly counts: readonly number[] }) {
  const most = Math.max(1, ...counts);
  return (
    <span
      className="paper-histogram"
      role="img"
      dir="ltr"
      aria-label={text("paper.histogram", { counts: counts.join(", ") })}
    >
      {Object.entries(counts).map(([tenth, count]) => (
        <span key={tenth} style={{ blockSize: `${(100 * count) / most}%` }} />
      ))}
    </span>
  );
}

function QuestionStatistics({
  examId,
  mayManage,
  hasLateWork,
}: {
  readonly examId: string;
  readonly mayManage: boolean;
  readonly hasLateWork: boolean;
}) {
  const statistics = useRead("paper-exams.getPaperStatistics", { examId });
  const [partId, setPartId] = useState<string | null>(null);
  const rowsOf = ({ questions, total }: Statistics) => [
    ...questions,
    { questionId: "", label: text("grading.sum"), summary: total, discrimination: null },
  ];
  return (
    <section className="stack">
      <div className="row row-apart">
        <h2>{text("paper.questions")}</h2>
        <RefreshButton of={statistics} />
      </div>
      {hasLateWork && <p className="soft">{text("paper.beforeLate")}</p>}
      <Loaded of={statistics}>
        {(found) => (
          <Table
            caption={text("paper.statistics")}
            rows={rowsOf(found)}
            keyOf={({ questionId }) => questionId}
            columns={[
              {
                title: text("paper.label"),
                isLead: true,
                cell: ({ questionId, label }) =>
                  mayManage && questionId !== "" ? (
                    <Button look="link" onPress={() => setPartId(questionId)}>
                      {text("paper.question", { label })}
                    </Button>
                  ) : (
                    label
                  ),
              },
              {
                title: text("gradingReport.grades"),
                align: "end",
                cell: ({ summary }) => figure(summary.count),
              },
              {
                title: text("paper.mean"),
                align: "end",
                cell: ({ summary: { mean, pointsMax } }) => pointsOfText({ points: mean, pointsMax }),
              },
              { title: text("paper.median"), align: "end", cell: ({ summary }) => figure(summary.median) },
              {
                title: text("paper.deviation"),
                align: "end",
                cell: ({ summary }) => figure(summary.standardDeviation),
              },
              {
                title: text("paper.discrimination"),
                align: "end",
                cell: ({ discrimination }) => figure(discrimination),
              },
              {
                title: text("paper.distribution"),
                cell: ({ summary }) => <Histogram counts={summary.histogram} />,
              },
            ]}
          />
        )}
      </Loaded>
      <p className="faint prose">{text("paper.statisticsHint")}</p>
      {partId !== null && (
        <GradingReport part={{ activityId: examId, partId }} onClose={() => setPartId(null)} />
      )}
    </section>
  );
}
