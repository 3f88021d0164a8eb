/** Everyone's score, the rerun, and which grades would change. */

import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import type { TestScore } from "../../client/contract.ts";
import { useCommand, useRead } from "../../client/data.ts";
import { IfOpen } from "../../shared/course/if-open.tsx";
import { pointsText } from "../../shared/grading/points-text.ts";
import { submissionColumn } from "../../shared/grading/submission-column.tsx";
import { StudentName } from "../../shared/people/student-name.tsx";
import { useActivityPage } from "../../shared/work/page-context.tsx";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Badge } from "../../ui/elements.tsx";
import { limitOf } from "../../ui/forms/form-for.ts";
import { Notice } from "../../ui/notice.tsx";
import { Table } from "../../ui/table.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { RerunButton } from "./rerun.tsx";
import type { TestsProps } from "./tests-frame.tsx";
import "./messages.ts";

export function Scores({ assignment }: Pick<TestsProps, "assignment">) {
  const found = useRead("autograders.listTestScores", { assignmentId: assignment.assignmentId });
  return (
    <section className="section">
      <h2>{text("scores.title")}</h2>
      <Loaded of={found}>
        {({ scores, hasTwoGraders, needsRubric }) =>
          scores.length === 0 ? (
            <p className="soft">{text("scores.none")}</p>
          ) : (
            <>
              <p className="soft">
                {text(
                  hasTwoGraders ? "scores.twoGraders" : needsRubric ? "scores.needsRubric" : "scores.lead",
                )}
              </p>
              <Actions assignment={assignment} scores={scores} needsRubric={needsRubric} />
              <ScoreTable assignment={assignment} scores={scores} />
            </>
          )
        }
      </Loaded>
    </section>
  );
}

type ScoresProps = Pick<TestsProps, "assignment"> & { readonly scores: readonly TestScore[] };

const goesDown = ({ points, newPoints }: TestScore) =>
  points !== null && newPoints !== null && newPoints < points;

function Actions({
  assignment: { assignmentId, dueAt, untilAt, pointsMax },
  scores,
  needsRubric,
}: ScoresProps & { readonly needsRubric: boolean }) {
  const { look } = useActivityPage();
  const apply = useCommand("autograders.applyTestScores");
  const [asked, setAsked] = useState<readonly { submissionId: string; newGrade: number }[] | null>(null);
  const changes = scores.flatMap(({ submissionId, newGrade, hasMoreTime }) =>
    newGrade === null || hasMoreTime ? [] : { submissionId, newGrade },
  );
  // Students who still have more time are left out, because releasing their grades would end their attempts.
  const leftOut = scores.filter(({ newGrade, hasMoreTime }) => newGrade !== null && hasMoreTime).length;
  const waiting = scores.filter(({ isDone }) => !isDone).length;
  const failed = scores.filter(({ isDone, failure }) => isDone && failure !== null).length;
  const outdated = scores.filter(({ isOutdated }) => isOutdated).length;
  const askedIds = new Set(asked?.map(({ submissionId }) => submissionId));
  const isStillOpen =
    (untilAt ?? dueAt ?? Number.POSITIVE_INFINITY) > Date.now() &&
    scores.some(({ submissionId, isProvisional }) => askedIds.has(submissionId) && isProvisional);
  const highest = Math.max(
    0,
    ...scores.flatMap(({ submissionId, newPoints }) => (askedIds.has(submissionId) ? (newPoints ?? []) : [])),
  );
  const lower = scores.filter((score) => askedIds.has(score.submissionId) && goesDown(score)).length;

  async function applyAll() {
    const size = limitOf("autograders.applyTestScores", "changes.length");
    let count = 0;
    for (let left = asked ?? []; left.length > 0; left = left.slice(size))
      count += (await apply.run({ assignmentId, changes: left.slice(0, size) })).applied;
    toast(text("scores.applied", { count }));
  }

  return (
    <>
      {outdated > 0 && <Notice tone="warm">{text("scores.outdated", { count: outdated })}</Notice>}
      {failed > 0 && <Notice tone="warm">{text("scores.failed", { count: failed })}</Notice>}
      {leftOut > 0 && <Notice>{text("scores.leftOut", { count: leftOut })}</Notice>}
      <div className="row">
        <IfOpen>
          <Button look={look} isDisabled={changes.length === 0} onPress={() => setAsked(changes)}>
            {text("scores.apply")}
          </Button>
          <RerunButton assignmentId={assignmentId} />
        </IfOpen>
        <span className="soft" role="status">
          {waiting > 0
            ? text("scores.waiting", { count: waiting })
            : changes.length === 0
              ? text("scores.noChanges")
              : text("scores.changes", { count: changes.length })}
        </span>
      </div>
      <ConfirmDialog
        title={text("scores.applyTitle", { count: asked?.length ?? 0 })}
        confirmLabel={text("scores.apply")}
        cancelLabel={text("cancel")}
        isOpen={asked !== null}
        onClose={() => setAsked(null)}
        onConfirm={applyAll}
      >
        <p>
          {text("scores.highest", { points: pointsText(highest), max: pointsText(pointsMax) })}{" "}
          {text("scores.applyHint")}
        </p>
        {lower > 0 && <Notice tone="warm">{text("scores.lower", { count: lower })}</Notice>}
        {waiting > 0 && <Notice tone="warm">{text("scores.waiting", { count: waiting })}</Notice>}
        {highest < pointsMax && !needsRubric && <p>{text("scores.restByHand")}</p>}
        {isStillOpen && <Notice tone="warm">{text("scores.stillOpen")}</Notice>}
      </ConfirmDialog>
    </>
  );
}

/** What needs a look comes first. */
const urgencyOf = (score: TestScore) =>
  score.failure !== null ? 3 : goesDown(score) ? 2 : score.grade !== null && score.newGrade !== null ? 1 : 0;

function ScoreTable({ assignment: { courseId, assignmentId }, scores }: ScoresProps) {
  const points = (value: number | null) => (value === null ? null : pointsText(value));
  return (
    <Table
      caption={text("scores.title")}
      rows={scores.toSorted((a, b) => urgencyOf(b) - urgencyOf(a))}
      keyOf={({ submissionId }) => submissionId}
      columns={[
        {
          title: text("scores.student"),
          isLead: true,
          cell: ({ studentId, name }) =>
            studentId ? <StudentName personId={studentId} name={name} /> : name,
        },
        submissionColumn<TestScore>({ courseId, assignmentId }, ({ name }) => name),
        {
          title: text("scores.score"),
          align: "end",
          cell: ({ isDone, failure, score }) =>
            !isDone ? (
              <Badge>{text("scores.testing")}</Badge>
            ) : failure === null ? (
              points(score)
            ) : (
              <Badge tone="warm">{text("scores.noScore")}</Badge>
            ),
        },
        { title: text("scores.grade"), align: "end", cell: (score) => points(score.points) },
        {
          title: text("scores.newGrade"),
          align: "end",
          cell: ({ newGrade, newPoints, isGradedByHand, hasMoreTime }) =>
            hasMoreTime && newGrade !== null ? (
              <span className="faint">{text("scores.moreTime")}</span>
            ) : isGradedByHand ? (
              <span className="faint">{text("scores.byHand")}</span>
            ) : newGrade === null ? null : (
              <strong>{points(newPoints)}</strong>
            ),
        },
      ]}
    />
  );
}
