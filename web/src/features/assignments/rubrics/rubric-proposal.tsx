/** Shows whose grades a changed rubric would change, before it's applied. */

import { useParams } from "@tanstack/react-router";
import { useState } from "react";
import type { Rubric } from "../../../client/contract.ts";
import { useCommand, usePages, useRead } from "../../../client/data.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { canScale, ScaleChoice } from "../../../shared/grading/scale-choice.tsx";
import { JobProgress } from "../../../shared/job.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../../../shared/grading/grading-messages.ts";

export function RubricProposal({
  assignmentId,
  proposal,
}: {
  readonly assignmentId: string;
  readonly proposal: Rubric;
}) {
  return proposal.state === "applying" ? (
    <Applying assignmentId={assignmentId} />
  ) : (
    <Preview assignmentId={assignmentId} proposal={proposal} />
  );
}

interface ProposalProps {
  readonly assignmentId: string;
  readonly proposal: Rubric;
}

function Applying({ assignmentId }: Pick<ProposalProps, "assignmentId">) {
  const { data } = useRead("assignments.getRubric", { assignmentId });
  return <JobProgress job={data?.job ?? null} label={text("rubric.applying")} />;
}

const outOf = (points: number, max: number) =>
  text("grading.pointsOf", { points: pointsText(points), max: pointsText(max) });

function Preview({ assignmentId, proposal }: ProposalProps) {
  const current = useRead("assignments.getRubric", { assignmentId }).data?.rubric;
  // Making room for tests doesn't change what a grader's points are worth.
  const [scales, setScales] = useState(proposal.testPoints === (current?.testPoints ?? 0));
  const { courseId } = useParams({ strict: false });
  const course = useRead("courses.getCourse", courseId === undefined ? null : { courseId }).data;
  const scalesGrades = course?.mayManage === true && scales;
  const preview = usePages("assignments.previewRubric", { assignmentId, scalesGrades });
  const apply = useCommand("assignments.applyRubric");
  const discard = useCommand("assignments.discardRubric");
  const { version } = proposal;
  const head = preview.data?.pages[0];
  const moves = preview.data?.pages.flatMap(({ items }) => items) ?? [];
  return (
    <section className="card stack" aria-labelledby="rubric-proposal">
      <h2 id="rubric-proposal">{text("rubric.previewTitle")}</h2>
      <ErrorNotice error={preview.error ?? apply.error ?? discard.error} />
      {head !== undefined && (
        <>
          {canScale(head.pointsMaxBefore, String(head.pointsMax)) && (
            <ScaleChoice
              before={head.pointsMaxBefore}
              typed={String(head.pointsMax)}
              scales={scalesGrades}
              hint={current ? text("rubric.scaleHint") : undefined}
              onChange={setScales}
            />
          )}
          <p>
            {head.moves > 0 && text("rubric.moves", { count: head.moves })}{" "}
            {text("rubric.regrades", { count: head.regrades })}{" "}
            {head.pointsMax === head.pointsMaxBefore
              ? text("rubric.stays", { count: head.stays })
              : head.stays > 0 &&
                text("rubric.keepsPoints", { count: head.stays, max: pointsText(head.pointsMax) })}
          </p>
          {head.releasedMoves > 0 && (
            <Notice tone="warm" title={text("rubric.releasedMoves", { count: head.releasedMoves })} />
          )}
        </>
      )}
      {head !== undefined && moves.length > 0 && (
        <Table
          caption={text("rubric.previewTitle")}
          rows={moves}
          keyOf={({ submissionId, studentId }) => `${submissionId} ${studentId}`}
          columns={[
            { title: text("grading.student"), isLead: true, cell: ({ studentName }) => studentName },
            {
              title: text("rubric.before"),
              align: "end",
              cell: ({ pointsBefore }) => (
                <span className="number">{outOf(pointsBefore, head.pointsMaxBefore)}</span>
              ),
            },
            {
              title: text("rubric.after"),
              align: "end",
              cell: ({ outcome, points, pointsUntilRegraded }) => {
                const after = points ?? pointsUntilRegraded;
                return (
                  <>
                    {outcome === "regrade" && <Badge tone="warm">{text("rubric.lookAgain")}</Badge>}{" "}
                    {after !== null && <span className="number">{outOf(after, head.pointsMax)}</span>}
                  </>
                );
              },
            },
          ]}
        />
      )}
      {preview.hasNextPage && (
        <div>
          <Button onPress={() => void preview.fetchNextPage()}>{text("more")}</Button>
        </div>
      )}
      <div className="row">
        <Button
          isPending={discard.isPending}
          onPress={() => void discard.run({ assignmentId, version }).catch(() => undefined)}
        >
          {text("rubric.discard")}
        </Button>
        <Button
          look="primary"
          isPending={apply.isPending}
          onPress={() =>
            void apply
              .run({ assignmentId, version, scalesGrades })
              .then(() => toast(text("rubric.applied")))
              .catch(() => undefined)
          }
        >
          {text("rubric.apply")}
        </Button>
      </div>
    </section>
  );
}
