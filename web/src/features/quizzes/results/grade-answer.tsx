/** The grade of one answer. Type the points or the levels' numbers, and press Enter. */

import { useEffect, useRef, useState } from "react";
import { CallError, command } from "../../../client/client.ts";
import type { CommandInput, ReadOutput, RegradeThread } from "../../../client/contract.ts";
import { refresh, useCommand } from "../../../client/data.ts";
import { forgetDraft } from "../../../client/drafts.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { useAnswerLevels } from "../../../shared/grading/answer-levels.ts";
import { levelsInput, pointsOf } from "../../../shared/grading/chosen-levels.ts";
import { CommentLibrary } from "../../../shared/grading/comment-library.tsx";
import { DeductionList } from "../../../shared/grading/deduction-list.tsx";
import type { Part } from "../../../shared/grading/deductions.tsx";
import { Deductions, useChosenDeductions } from "../../../shared/grading/deductions.tsx";
import { GradeActions } from "../../../shared/grading/grade-actions.tsx";
import { GraderRubric } from "../../../shared/grading/grader-rubric.tsx";
import { useGradeKeys, useShortcut } from "../../../shared/grading/keys.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { RequestsToAnswer, useRegradeReply } from "../../../shared/grading/regrade-requests.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { useUnsavedGrade } from "../../../shared/work/unsaved-grades.ts";
import { Button } from "../../../ui/button.tsx";
import { DateTime } from "../../../ui/elements.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { ConflictNotice } from "../../../ui/forms/conflict-notice.tsx";
import { useKeptState } from "../../../ui/forms/draft.tsx";
import { Form, notSent, pressSubmit } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";

const form = formFor("quizzes.gradeAnswer", ["points", "comment"]);

export type Answer = ReadOutput<"quizzes.getAnswerToGrade">;
type Grade = Answer["grades"][number];
interface Props {
  readonly answer: Answer;
  readonly part: Part;
  /** The chosen section. Equal answers are only looked for within it. */
  readonly section: { readonly sectionId?: string };
  readonly onSaved: () => Promise<void>;
}

/** Starts over whenever the grade changes. What people have typed comes back from their draft. */
export function GradeForm(props: Props) {
  const [resets, setResets] = useState(0);
  return (
    <Fields
      key={`${props.answer.grades[0]?.version} ${resets}`}
      {...props}
      onReset={() => setResets(resets + 1)}
    />
  );
}

function Fields({ answer, part, section, onSaved, onReset }: Props & { readonly onReset: () => void }) {
  const {
    answerId,
    criteria,
    pointsMax,
    grades: [latest],
  } = answer;
  const version = latest?.version ?? 0;
  const draft = `answer-grade:${answerId}`;
  useUnsavedGrade(part.activityId, draft);
  const isOpenCourse = useIsOpen();
  const [comment, setComment] = useState(latest?.comment ?? "");
  const savedIds = (latest?.deductions ?? []).map(({ deductionId }) => deductionId);
  const savedPoints = latest?.points == null ? null : latest.startPoints;
  const [typed, setTyped] = useState(String(savedPoints ?? ""));
  const [chosenIds, setChosenIds] = useKeptState<readonly string[]>({
    name: draft,
    version,
    field: "deductionIds",
    initial: savedIds,
    parse: (kept) => (Array.isArray(kept) ? kept.map(String) : null),
  });
  const { deductionIds, deducted } = useChosenDeductions(part, chosenIds);
  const [gradesEqual, setGradesEqual] = useState(false);
  const reply = useRegradeReply(answer.regradeRequests);
  const decline = useCommand("quizzes.declineAnswerRegrade");
  const reopen = useCommand("quizzes.reopenAnswerRegrade");
  const { chosen, choose, draftVersion, hasSameLevels, usesRubric, rubricMax, rubricPoints } =
    useAnswerLevels(
      { name: draft, version },
      { criteria, pointsMax, saved: latest?.levels ?? [], isGraded: latest?.points != null },
    );
  const [keepsMine, setKeepsMine] = useState(false);
  const isContested = draftVersion !== version && !keepsMine;
  const isDisabled = !isOpenCourse || isContested;
  const byPoints = typed.trim() === "" && deductionIds.length > 0 ? pointsMax : pointsOf(typed, pointsMax);
  const hasKey =
    answer.item.type !== "essay" &&
    answer.item.type !== "file_upload" &&
    answer.score?.fraction !== null &&
    !answer.tries.some((each) => each.needsGrade);
  const place = useRef<HTMLFieldSetElement>(null);
  useEffect(() => {
    const first = place.current?.querySelector<HTMLInputElement>("[type=radio], [name=points]");
    first?.focus({ preventScroll: true });
    first?.select();
  }, []);
  useGradeKeys(place, () => pressSubmit(place.current));
  useShortcut("=", answer.equalAnswers > 0 && !isDisabled ? () => setGradesEqual(!gradesEqual) : null);

  async function save({ points = null }: ValuesOf<typeof form>, key: string) {
    const given = usesRubric ? { levels: levelsInput(criteria, chosen) } : { points };
    const isUnchanged =
      points === (usesRubric ? null : savedPoints) &&
      hasSameLevels &&
      JSON.stringify(deductionIds) === JSON.stringify(savedIds) &&
      comment === (latest?.comment ?? "");
    const input = { answerId, version, comment, deductionIds, ...given, ...reply.accepts };
    try {
      const saved = isUnchanged && !reply.open ? input : await command("quizzes.gradeAnswer", input, key);
      const hasPoints = usesRubric || byPoints !== null;
      if (gradesEqual && hasPoints) await gradeEqualAnswers({ answerId, version: saved.version, ...section });
    } catch (error) {
      if (!(error instanceof CallError) || error.code !== "stale_version") throw error;
      await refresh();
      return notSent;
    }
    // Forget the draft first, or the grade that was just saved would look like someone else's change.
    forgetDraft(draft);
    reply.settle();
    await refresh();
    return onSaved();
  }

  async function declineRequest({ regradeRequestId, version }: RegradeThread) {
    await decline.run({ regradeRequestId, version, answer: reply.answer });
    forgetDraft(draft);
    reply.settle();
    await onSaved();
  }

  const { open } = reply;
  return (
    <Form form={form} draft={draft} version={version} onSubmit={save}>
      {({ isPending }) => (
        <>
          {isContested && latest !== undefined && (
            <ConflictNotice
              title={text("grader.conflict", { name: latest.graderName })}
              onKeepMine={() => setKeepsMine(true)}
              onUseTheirs={() => {
                forgetDraft(draft);
                onReset();
              }}
            >
              <GradeLine grade={latest} />
            </ConflictNotice>
          )}
          <fieldset ref={place} className="bare stack" aria-labelledby="graded-answer" disabled={isDisabled}>
            <RequestsToAnswer
              reply={reply}
              onReopen={(request) => void reopen.run(request).catch(() => undefined)}
            />
            {criteria.length > 0 && (
              <>
                <GraderRubric
                  rubric={{ criteria, pointsMax: rubricMax }}
                  chosen={chosen}
                  isRequired={usesRubric && answer.response !== null}
                  onChange={choose}
                />
                {rubricMax !== pointsMax && (
                  <p className="faint">{text("grader.scaled", { count: pointsMax })}</p>
                )}
              </>
            )}
            {!usesRubric && (
              <NumberField
                {...form.field("points")}
                label={text("grader.points", { max: pointsText(pointsMax) })}
                {...(hasKey && { hint: text("grader.byKeyHint") })}
                max={pointsMax}
                value={typed}
                onChange={setTyped}
                isRequired={!hasKey && answer.response !== null && deductionIds.length === 0}
              />
            )}
            <Deductions
              part={part}
              chosenIds={deductionIds}
              onChange={setChosenIds}
              isDisabled={isDisabled}
            />
            <RichTextField
              {...form.field("comment")}
              label={text("grading.feedback")}
              rows={2}
              isCompact
              value={comment}
              onChange={setComment}
            />
            <CommentLibrary feedback={comment} onAdd={(saved) => setComment(`${comment}\n${saved}`.trim())} />
            {answer.equalAnswers > 0 && (
              <Checkbox isSelected={gradesEqual} onChange={setGradesEqual}>
                {text("equalAnswers.also", { count: answer.equalAnswers })} <kbd className="level-key">=</kbd>
              </Checkbox>
            )}
            <GradeActions
              startPoints={usesRubric ? rubricPoints : byPoints}
              deducted={deducted}
              pointsMax={pointsMax}
              isOverridden={answer.isOverridden}
              hasRubric={criteria.length > 0}
              problem={<ErrorNotice error={decline.error ?? reopen.error} />}
            >
              {open && (
                <Button
                  isDisabled={reply.answer.trim() === ""}
                  isPending={decline.isPending}
                  onPress={() => void declineRequest(open).catch(() => undefined)}
                >
                  {text("regradeRequest.sayUnchanged")}
                </Button>
              )}
              <Button type="submit" look="primary" isPending={isPending}>
                {text(open ? "regradeRequest.sayChanged" : "grading.saveNext")}
              </Button>
            </GradeActions>
          </fieldset>
        </>
      )}
    </Form>
  );
}

/** The server grades a few in each command. */
async function gradeEqualAnswers(input: CommandInput<"quizzes.gradeEqualAnswers">): Promise<void> {
  let count = 0;
  for (let left = 1; left > 0;) {
    const step = await command("quizzes.gradeEqualAnswers", input);
    count += step.graded;
    left = step.left;
  }
  toast(text("equalAnswers.done", { count }));
}

export function GradeLine({
  grade: { points, levels, deductions, comment, graderName, gradedAt },
}: {
  readonly grade: Grade;
}) {
  return (
    <div>
      <p className="item-title">
        {points === null ? text("grader.noPoints") : text("quiz.points", { count: points })}
      </p>
      {levels.map(({ criterionId, criterion, level }) => (
        <p key={criterionId}>{`${criterion}: ${level}`}</p>
      ))}
      <DeductionList deductions={deductions} />
      {comment !== "" && <Markdown source={comment} />}
      <p className="faint">
        {graderName} · <DateTime at={gradedAt} />
      </p>
    </div>
  );
}
