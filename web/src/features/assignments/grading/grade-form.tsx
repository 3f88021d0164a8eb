/**
 * The form for points, rubric levels and feedback. Nothing typed is lost, even if two people grade at the same time.
 */

import { useRef, useState } from "react";
import { CallError } from "../../../client/client.ts";
import type {
  CommandInput,
  RegradeThread,
  SubmissionToGrade,
  SubmittedWork,
} from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { replaceDraft } from "../../../client/drafts.ts";
import { useEditing } from "../../../client/live/editing.ts";
import { IfOpen, useIsOpen } from "../../../shared/course/if-open.tsx";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { levelsInput, openCriteria, pointsOf, sumOf } from "../../../shared/grading/chosen-levels.ts";
import { CommentLibrary } from "../../../shared/grading/comment-library.tsx";
import { Deductions, useChosenDeductions } from "../../../shared/grading/deductions.tsx";
import { GradeActions } from "../../../shared/grading/grade-actions.tsx";
import {
  type GradeDraft,
  gradeDraftName,
  savedGrade,
  useGradeDraft,
} from "../../../shared/grading/grade-draft.ts";
import { GraderRubric } from "../../../shared/grading/grader-rubric.tsx";
import { useGradeKeys } from "../../../shared/grading/keys.ts";
import { lateAmountText } from "../../../shared/grading/late-rule.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { RequestsToAnswer, useRegradeReply } from "../../../shared/grading/regrade-requests.tsx";
import { useUnsavedGrade } from "../../../shared/work/unsaved-grades.ts";
import { Button } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { DraftLine, useKeptState } from "../../../ui/forms/draft.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { listText } from "../../../ui/list-text.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { ExtraPoints, useExtraPoints } from "./extra-points.tsx";
import { GivenGrade } from "./given-grade.tsx";
import { GradeConflict } from "./grade-conflict.tsx";
import { adjustmentsOf, MemberPoints, memberPointsOf, typedPointsOf } from "./member-points.tsx";
import { TestPoints, useTestsByHand } from "./test-points.tsx";
import "../../../shared/grading/grading-messages.ts";

export interface GradeFormProps {
  readonly found: SubmissionToGrade;
  /** What automatic tests gave, and the grade that follows from it if that isn't saved yet. */
  readonly testScore: number | null;
  readonly newGrade: number | null;
  /** From the tests. The points can exceed the assignment's by this much. */
  readonly extraCredit: number;
  /** Whose points to show if two people grade. */
  readonly graderId: string;
  /** Reloads the submission after someone else has changed it. */
  readonly onStale: () => Promise<unknown>;
  /** Opens the next student; null for the last one. */
  readonly onNext: (() => void) | null;
}

/** What is typed for an earlier attempt is kept apart. The latest one's draft stays if a newer attempt comes in, and the grader is asked. */
export const draftIdOf = ({ submissionId, attempt, attempts }: SubmittedWork) =>
  attempt >= (attempts.at(-1)?.attempt ?? 0) ? submissionId : `${submissionId}:${attempt}`;

export function GradeForm({
  found,
  testScore,
  newGrade,
  extraCredit,
  graderId,
  onStale,
  onNext,
}: GradeFormProps) {
  const isOpenCourse = useIsOpen();
  const { work, rubric, grading, provisionalGrades, gradesGiven } = found;
  const isShared = grading.workflow !== "single";
  const isAgreeing = isShared && gradesGiven === 2;
  const own = provisionalGrades.find(({ grader }) => grader.personId === graderId);
  const saved = savedGrade(work, work.grade ?? own ?? null);
  const { pointsMax } = found.assignment;
  const max = Math.round(100 * (pointsMax + extraCredit)) / 100;
  const fromTests = newGrade ?? (work.grade?.attempt === work.attempt ? null : testScore);
  const start = fromTests === null ? saved : { ...saved, points: String(fromTests) };
  const { draft: shown, isDirty, change, settle } = useGradeDraft(draftIdOf(work), start);
  const byRubric = rubric && sumOf(rubric.criteria, shown.levels);
  const give = useCommand("assignments.gradeSubmission");
  const agree = useCommand("assignments.agreeGrade");
  const decline = useCommand("assignments.answerRegradeRequest");
  const reopen = useCommand("assignments.reopenRegradeRequest");
  const reply = useRegradeReply(found.regradeRequests);
  const part = { activityId: found.assignment.assignmentId };
  const { deductionIds, deducted } = useChosenDeductions(part, shown.deductionIds);
  const save = isAgreeing ? agree : give;
  const [isTold, setTold] = useState(false);
  const [isWrong, setWrong] = useState(false);
  const name = gradeDraftName(draftIdOf(work));
  useUnsavedGrade(part.activityId, name);
  const [waives, setWaives] = useKeptState<boolean>({
    name,
    field: "waives",
    initial: work.grade?.attempt === work.attempt && work.grade.isLateWaived,
    parse: (kept) => (typeof kept === "boolean" ? kept : null),
  });
  const byHand = useTestsByHand(name, found);
  const savedExtra = (work.grade ?? own)?.extraPoints ?? 0;
  const extra = useExtraPoints(name, savedExtra, pointsMax);
  const addedByTests = byHand.max > 0 ? (byHand.points ?? Math.min(testScore ?? 0, max)) : 0;
  const { memberPoints } = found;
  const [typedPoints, setTypedPoints] = useKeptState({
    name,
    field: "memberPoints",
    parse: typedPointsOf,
    initial: () => memberPointsOf(memberPoints, work.grade?.rawPoints ?? null),
  });
  // The work must not change while someone reads it to give a grade.
  useEditing(true);
  const isStale = isDirty && shown.version !== work.version;
  const isRefusedAsStale = save.error instanceof CallError && save.error.code === "stale_version";
  const missing = rubric === null ? [] : openCriteria(rubric.criteria, shown.levels);
  const points =
    shown.points.trim() === "" && deductionIds.length > 0 ? pointsMax : pointsOf(shown.points, max);
  const canSave = isOpenCourse && !isStale && !found.isWithdrawn;
  const place = useRef<HTMLFormElement>(null);
  useGradeKeys(place, (goesOn) => {
    // An unchanged grade isn't saved again, because that would record this grader as its author.
    if (goesOn && !isDirty && found.queue === null && saved.points !== "" && newGrade === null) onNext?.();
    else if (canSave && !save.isPending) void submit(goesOn);
  });

  function type(part: Partial<GradeDraft>) {
    setTold(false);
    setWrong(false);
    const { version, attempt } = isDirty ? shown : work;
    change({ version, attempt, ...part });
  }

  async function submit(goOn: boolean) {
    const adjustments = adjustmentsOf(typedPoints, max);
    if (adjustments === null || byHand.points === null || extra.points === null) return;
    if (rubric === null ? points === null : missing.length > 0) {
      setWrong(true);
      return;
    }
    const { submissionId, studentId } = work;
    const input: CommandInput<"assignments.gradeSubmission"> = {
      submissionId,
      // With this, the server refuses points that were meant for another student.
      studentId,
      attempt: work.attempt,
      feedback: shown.feedback,
      reason: shown.reason,
      waivesLateness: waives,
      ...(adjustments.length === 0 ? {} : { adjustments }),
      version: isDirty ? shown.version : work.version,
      // Levels can be left from a rubric that was removed.
      ...(rubric === null
        ? { points: points ?? 0, replacesLevels: true }
        : { levels: levelsInput(rubric.criteria, shown.levels) }),
      ...(byHand.points === undefined
        ? { countsTestScore: byHand.isOffered }
        : { testPointsByHand: byHand.points }),
      deductionIds,
      extraPoints: extra.points,
      ...reply.accepts,
    };
    try {
      await save.run(input);
      byHand.setTyped(null);
      extra.setTyped(null);
      settle();
      reply.settle();
      setTold(true);
      // If more attempts need regrading, the next one replaces this form, so a message confirms the save.
      if (found.hasMoreToRegrade) toast(text("grading.savedAttempt"));
      if (goOn) onNext?.();
    } catch (error) {
      if (error instanceof CallError && error.code === "stale_version") await onStale();
    }
  }

  async function declineRequest({ regradeRequestId, version }: RegradeThread) {
    await decline.run({ regradeRequestId, version, outcome: "unchanged", answer: reply.answer });
    settle();
    reply.settle();
    onNext?.();
  }

  const { open } = reply;
  // The total includes the tests' current score, which may not be part of the saved grade yet.
  const isUnsaved = isDirty || (newGrade !== null && !isTold);
  const problem =
    isWrong && missing.length > 0 ? (
      <Notice tone="danger" title={text("grading.levelsOpen", { criteria: listText(missing) })} />
    ) : (
      <ErrorNotice error={(isRefusedAsStale ? null : save.error) ?? decline.error ?? reopen.error} />
    );
  if (found.isWithdrawn) return <Notice tone="warm" title={text("grading.withdrawn")} />;
  return (
    <form
      className="stack"
      ref={place}
      onSubmit={(event) => {
        event.preventDefault();
        void submit(false);
      }}
    >
      <DraftLine name={name} />
      {isStale && (
        <GradeConflict
          work={work}
          seenAttempt={shown.attempt}
          isShared={isShared}
          onKeepMine={() => change({ version: work.version, attempt: work.attempt })}
          onTakeTheirs={() => {
            replaceDraft(name, {});
          }}
        />
      )}
      <RequestsToAnswer
        reply={reply}
        timeZone={found.assignment.timeZone}
        onReopen={(request) => void reopen.run(request).catch(() => undefined)}
      />
      {work.grade !== null && work.grade.attempt !== work.attempt && (
        <Notice>{text("attempts.ungraded", { attempt: work.grade.attempt })}</Notice>
      )}
      {isAgreeing && <Notice title={text("grading.agreeHint")} />}
      {rubric === null ? (
        <TextField
          label={text("grading.points")}
          hint={
            testScore === null
              ? text("deduction.pointsHint", { max: pointsText(max) })
              : text("grading.withTests", { points: pointsText(testScore), max: pointsText(max) })
          }
          inputMode="decimal"
          autoComplete="off"
          value={shown.points}
          onChange={(points) => type({ points })}
          isRequired
          validationBehavior="aria"
          validate={() => (isWrong ? text("grading.pointsWrong", { max: pointsText(max) }) : null)}
        />
      ) : (
        <GraderRubric rubric={rubric} chosen={shown.levels} onChange={(levels) => type({ levels })} />
      )}
      {byHand.max > 0 && (
        <TestPoints
          score={testScore && Math.min(testScore, max)}
          byHand={byHand}
          onChange={(typed) => {
            byHand.setTyped(typed);
            type({});
          }}
        />
      )}
      <Deductions
        part={part}
        chosenIds={deductionIds}
        onChange={(deductionIds) => type({ deductionIds })}
        isDisabled={!isOpenCourse}
      />
      {work.notCountedFor.length > 0 && (
        <Notice tone="warm">
          {text("grading.alsoWithOthers", { names: listText(work.notCountedFor.map(({ name }) => name)) })}
        </Notice>
      )}
      {(memberPoints.length > 1 || memberPoints[0]?.isOwn) && !(isShared && !isAgreeing) && (
        <MemberPoints
          members={memberPoints}
          pointsMax={max}
          typed={typedPoints}
          onChange={(next) => {
            setTypedPoints(next);
            type({});
          }}
        />
      )}
      {found.latePercent + found.lateDays > 0 && (
        <div className="stack-tight">
          <p className="soft">
            {waives || found.latePercent === 0
              ? text("grading.lateFree")
              : text("grading.lateCosts", { amount: lateAmountText(found) })}{" "}
            {!waives && found.lateDays > 0 && text("grading.lateDays", { count: found.lateDays })}
          </p>
          <Checkbox
            isSelected={waives}
            onChange={(next) => {
              setWaives(next);
              type({});
            }}
          >
            {text("grading.waive")}
          </Checkbox>
        </div>
      )}
      <RichTextField
        label={text("grading.feedback")}
        {...(isOpenCourse && !work.grade?.releasedAt ? { hint: text("grading.feedbackHint") } : {})}
        rows={2}
        isCompact
        maxLength={limitOf("assignments.gradeSubmission", "feedback")}
        value={shown.feedback}
        onChange={(feedback) => type({ feedback })}
      />
      <IfOpen>
        <CommentLibrary
          feedback={shown.feedback}
          onAdd={(comment) =>
            type({ feedback: shown.feedback === "" ? comment : `${shown.feedback}\n\n${comment}` })
          }
        />
      </IfOpen>
      {(rubric !== null || savedExtra !== 0) && (
        <ExtraPoints
          extra={extra}
          onChange={(typed) => {
            extra.setTyped(typed);
            type({});
          }}
        />
      )}
      {work.grade !== null && isDirty && (
        <TextField
          label={text("grading.reason")}
          hint={text("onlyStaff")}
          maxLength={limitOf("assignments.gradeSubmission", "reason")}
          value={shown.reason}
          onChange={(reason) => type({ reason })}
        />
      )}
      <GradeActions
        startPoints={
          rubric === null ? points : byRubric === null ? null : Math.min(max, byRubric + addedByTests)
        }
        deducted={deducted - (extra.points ?? 0)}
        late={found.latePercent > 0 && !waives ? found : undefined}
        pointsMax={pointsMax}
        isOverridden={found.isOverridden}
        hasRubric={rubric !== null}
        problem={problem}
        status={
          (isUnsaved || isTold) && (
            <span className="faint">{text(isUnsaved ? "grading.draft" : "grading.saved")}</span>
          )
        }
      >
        {open ? (
          <Button
            isDisabled={reply.answer.trim() === ""}
            isPending={decline.isPending}
            onPress={() => void declineRequest(open).catch(() => undefined)}
          >
            {text("regradeRequest.sayUnchanged")}
          </Button>
        ) : (
          <Button
            type="submit"
            look={onNext || (found.queue === null && !isDirty) ? "plain" : "primary"}
            isPending={save.isPending}
            isDisabled={!canSave}
          >
            {text(isAgreeing ? "grading.agree" : isShared ? "grading.saveOwnGrade" : "save")}
          </Button>
        )}
        {(open || onNext) && (
          <Button look="primary" isDisabled={!canSave || save.isPending} onPress={() => void submit(true)}>
            {text(open ? "regradeRequest.sayChanged" : "grading.saveNext")}
          </Button>
        )}
      </GradeActions>
      <GivenGrade found={found} />
    </form>
  );
}
