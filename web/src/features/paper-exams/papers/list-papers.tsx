/** The Submissions tab: all papers, and their PDFs. */

import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { read } from "../../../client/client.ts";
import { runCommand, useRead } from "../../../client/data.ts";
import { atNode } from "../../../client/nodes.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { StepsLine } from "../../../shared/grading/grade-steps.tsx";
import { hasStopped, JobProgress } from "../../../shared/job.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { StudentName } from "../../../shared/people/student-name.tsx";
import { figureText } from "../../../shared/work/grade-summary.tsx";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import { orToast, useExam } from "../exam-page.tsx";

export function Papers() {
  const { courseId, examId, path, found } = useExam();
  const course = useRead("courses.getCourse", { courseId }).data;
  const hasWholeCourse = course !== undefined && !course.isLimited;
  const { hasPdfs = false, pdfJob = null, papers = 0, hidesNames = false } = found.data?.progress ?? {};
  const listed = useRead("paper-exams.listPapers", { examId });
  const download = async () =>
    location.assign(atNode((await read("paper-exams.downloadPaperPdfs", { examId })).url));
  return (
    <>
      <div className="row">
        {hidesNames && papers > 0 && <p className="grow soft">{text("paper.namesHidden")}</p>}
        {hidesNames && papers > 0 && course?.mayManage && <ShowNames examId={examId} />}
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
      </div>
      <div className="stack-wide">
        {pdfJob !== null && <JobProgress job={pdfJob} label={text("paper.makingPdfs")} />}
        <Loaded of={listed}>
          {({ papers: rows }) =>
            rows.length === 0 ? (
              <EmptyState icon="file" title={text("paper.noPapers")} />
            ) : (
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
                  {
                    title: text("grading.points"),
                    align: "end",
                    cell: ({ points, steps }) => (
                      <div>
                        {figureText(points)}
                        <StepsLine steps={steps} />
                      </div>
                    ),
                  },
                  {
                    title: text("grading.sort.state"),
                    cell: ({ isReturned, points }) =>
                      text(
                        points === null
                          ? "grading.toGrade"
                          : isReturned
                            ? "grading.released"
                            : "grading.private",
                      ),
                  },
                ]}
              />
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
