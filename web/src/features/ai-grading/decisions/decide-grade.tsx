/** The form that accepts or changes a proposal, or grades without one. Number keys choose levels, and Enter saves. */

import { useEffect, useRef, useState } from "react";
import { numberIn } from "../../../../../src/shared/text/typed-number.ts";
import { CallError, command } from "../../../client/client.ts";
import { refresh } from "../../../client/data.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { useKeys } from "../../../shared/grading/keys.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { RubricLevels } from "../../../shared/grading/rubric-levels.tsx";
import { Button } from "../../../ui/button.tsx";
import { textRows, useKeptState } from "../../../ui/forms/draft.tsx";
import { Form, notSent } from "../../../ui/forms/form.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { pressSubmit } from "../../../ui/forms/plain-form.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { StateBadge } from "../task/answer-list.tsx";
import { inBatches, type OpenAnswer, seenOf } from "../task/task.ts";

const form = formFor("ai-grading.decideGrade", ["points", "feedback"]);

type Level = NonNullable<OpenAnswer["grade"]>["levels"][number];

interface DecideGradeProps {
  readonly taskId: string;
  readonly found: OpenAnswer;
  /** The ids of the answers in its group that get the same grade. */
  readonly others: readonly string[];
  readonly onSaved: () => Promise<void>;
  /** The form starts again with the latest version, so the page shows this error. */
  readonly onConflict: (error: unknown) => void;
}

export function DecideGrade({ taskId, found, others, onSaved, onConflict }: DecideGradeProps) {
  const { answer, grade, proposed, criteria, reasons } = found;
  const { answerId, version } = answer;
  const draft = `proposal-grade:${answerId}`;
  const [kept, setLevels] = useKeptState<readonly Level[]>({
    name: draft,
    version,
    field: "levels",
    initial: grade?.levels ?? proposed?.levels.map((level) => ({ ...level, note: "" })) ?? [],
    parse: textRows<Level>(["criterionId", "levelId", "note"]),
  });
  // The rubric may have changed since.
  const levels = kept.filter((level) => titleOf(found, level) !== undefined);
  const [points, setPoints] = useState(String((grade ?? proposed)?.points ?? ""));
  const [feedback, setFeedback] = useState(grade?.feedback ?? "");
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const first = (selector: string) => place.current?.querySelector<HTMLElement>(selector);
    (first("input:checked") ?? first("input"))?.focus({ preventScroll: true });
  }, []);

  const hasRubric = criteria.length > 0;
  const isAsProposed = hasRubric
    ? proposed?.levels.every((one) =>
        levels.some((other) => one.criterionId === other.criterionId && one.levelId === other.levelId),
      )
    : proposed?.points === numberIn(points);
  const group = found.group.map((each) => each.answer).filter((each) => others.includes(each.answerId));
  const openCriteria = criteria.length - levels.length;

  async function save(key: string) {
    // A grade that the proposal didn't change stays the person's own.
    const followsProposal =
      proposed !== null && (grade === null || (isAsProposed && grade.points !== proposed.points));
    const seen = followsProposal && answer.runId !== null ? { runId: answer.runId } : {};
    const given = hasRubric ? { levels } : { points: numberIn(points) };
    const saved = await command(
      "ai-grading.decideGrade",
      { taskId, answerId, version, feedback, ...seen, ...given },
      key,
    );
    const done = await inBatches(group.map(seenOf), (answers) =>
      command("ai-grading.gradeGroup", { taskId, ...seenOf(saved), answers }),
    );
    if (group.length > 0)
      toast(
        text(done === group.length ? "ai.saved" : "ai.savedSome", {
          count: done + 1,
          total: group.length + 1,
        }),
      );
    await onSaved();
  }

  async function showConflict(error: unknown) {
    if (!(error instanceof CallError) || error.status !== 409) throw error;
    onConflict(error);
    await refresh();
    return notSent;
  }

  useKeys((event) => {
    const isInField = event.target instanceof HTMLInputElement && place.current?.contains(event.target);
    if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey || isInField)) return;
    event.preventDefault();
    // A key that is held down must not accept one answer after the other.
    if (!event.repeat && openCriteria === 0) pressSubmit(place.current);
  });

  const reasonsFor = (wanted?: string) =>
    reasons
      .filter(({ criterionId }) => (wanted ?? criterionId) === criterionId)
      .map((each) => <Reason key={each.criterionId} found={found} reason={each} />);
  const saveLabel = text(grade === null && isAsProposed ? "ai.accept" : "ai.save", {
    count: group.length + 1,
  });

  return (
    <div ref={place}>
      <Form draft={draft} version={version} onSubmit={(_, key) => save(key).catch(showConflict)}>
        {({ isPending }) => (
          <>
            <Summary found={found} />
            {hasRubric ? (
              <RubricLevels
                rubric={found}
                chosen={Object.fromEntries(levels.map((level) => [level.criterionId, level]))}
                onChange={(chosen) =>
                  setLevels(Object.entries(chosen).map(([criterionId, level]) => ({ ...level, criterionId })))
                }
                adviceFor={reasonsFor}
              />
            ) : (
              <>
                {reasonsFor()}
                <NumberField
                  {...form.field("points")}
                  label={text("ai.pointsField", { max: pointsText(found.pointsMax) })}
                  max={found.pointsMax}
                  value={points}
                  onChange={setPoints}
                />
              </>
            )}
            <RichTextField
              {...form.field("feedback")}
              label={text("ai.feedback")}
              rows={3}
              value={feedback}
              onChange={setFeedback}
            />
            {reasons.length > 0 && feedback === "" && (
              <div>
                <Button
                  look="quiet"
                  icon="copy"
                  onPress={() => setFeedback(reasons.map(({ reason }) => reason).join("\n\n"))}
                >
                  {text("ai.useReasons")}
                </Button>
              </div>
            )}
            <div className="ai-save stack-tight">
              <Button type="submit" look="primary" isPending={isPending} isDisabled={openCriteria > 0}>
                {saveLabel}
              </Button>
              <p className="faint">
                {openCriteria > 0 ? (
                  text("ai.openCriteria", { count: openCriteria })
                ) : (
                  <span className="ai-keys">{text("ai.keys")}</span>
                )}
              </p>
            </div>
          </>
        )}
      </Form>
    </div>
  );
}

function titleOf({ criteria }: OpenAnswer, chosen: Omit<Level, "note">): string | undefined {
  return criteria
    .find(({ criterionId }) => criterionId === chosen.criterionId)
    ?.levels.find(({ levelId }) => levelId === chosen.levelId)?.title;
}

function Summary({
  found: { answer, grade, proposed, model, runs, pointsMax },
}: {
  readonly found: OpenAnswer;
}) {
  const pointsOf = (points: number) =>
    text("ai.points", { points: pointsText(points), max: pointsText(pointsMax) });
  return (
    <div className="stack-tight">
      <p className="row">
        <StateBadge state={answer.state} /> {grade !== null && pointsOf(grade.points)}
      </p>
      {proposed !== null && (
        <p>
          {text(model === null ? "ai.neighborsPropose" : "ai.modelProposes", {
            model: model ?? "",
            points: pointsOf(proposed.points),
          })}{" "}
          {runs.length > 1 && (
            <span className="faint">{text("ai.runs", { points: runs.map(pointsText).join(" · ") })}</span>
          )}
        </p>
      )}
    </div>
  );
}

function Reason({
  found,
  reason,
}: {
  readonly found: OpenAnswer;
  readonly reason: OpenAnswer["reasons"][number];
}) {
  const level = titleOf(found, reason);
  return (
    <div className="ai-reason stack-tight">
      <p>
        {level !== undefined && <strong>{text("ai.proposedLevel", { level })} </strong>}
        {reason.reason}{" "}
        {reason.votes < found.runs.length &&
          text("ai.votes", { votes: reason.votes, runs: found.runs.length })}
      </p>
      {[...new Set(reason.evidence)].map((quote) => (
        <blockquote key={quote} className="ai-quote" dir="auto">
          {quote}
        </blockquote>
      ))}
    </div>
  );
}
