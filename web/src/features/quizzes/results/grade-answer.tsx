/** The grade of one answer. Type the points or the levels' numbers, and press Enter. */

import { type KeyboardEvent, useEffect, useRef, useState } from "react";
import { CallError, command } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { refresh } from "../../../client/data.ts";
import { forgetDraft } from "../../../client/drafts.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { CommentLibrary } from "../../../shared/grading/comment-library.tsx";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { RubricLevels } from "../../../shared/grading/rubric-levels.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Button } from "../../../ui/button.tsx";
import { DateTime } from "../../../ui/elements.tsx";
import { ConflictNotice } from "../../../ui/forms/conflict-notice.tsx";
import { Draft, textRows, useKeptState } from "../../../ui/forms/draft.tsx";
import { Form, notSent } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { pressSubmit } from "../../../ui/forms/plain-form.tsx";
import { text } from "../../../ui/text.ts";

const form = formFor("quizzes.gradeAnswer", ["points", "comment"]);

export type Answer = ReadOutput<"quizzes.getAnswerToGrade">;
type Grade = Answer["grades"][number];
type Level = Pick<Grade["levels"][number], "criterionId" | "levelId" | "note">;

interface Props {
  readonly answer: Answer;
  readonly onSaved: () => void;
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

function Fields({ answer, onSaved, onReset }: Props & { readonly onReset: () => void }) {
  const {
    answerId,
    criteria,
    pointsMax,
    grades: [latest],
  } = answer;
  const version = latest?.version ?? 0;
  const draft = `answer-grade:${answerId}`;
  const isOpenCourse = useIsOpen();
  const [comment, setComment] = useState(latest?.comment ?? "");
  const [levels, setLevels, draftVersion] = useKeptState<readonly Level[]>({
    name: draft,
    version,
    field: "levels",
    initial: latest?.levels ?? [],
    parse: textRows<Level>(["criterionId", "levelId", "note"]),
  });
  const [keepsMine, setKeepsMine] = useState(false);
  const isContested = draftVersion !== version && !keepsMine;
  const chosen = Object.fromEntries(
    levels.map(({ criterionId, levelId, note }) => [criterionId, { levelId, note }]),
  );
  // A grade that was given before the rubric was written stays as points, until someone chooses a level.
  const usesRubric = criteria.length > 0 && (levels.length > 0 || latest?.points == null);
  const rubricMax = criteria.reduce(
    (sum, each) => sum + Math.max(...each.levels.map(({ points }) => points)),
    0,
  );
  const hasKey = answer.item.type !== "essay" && answer.item.type !== "file_upload";
  const place = useRef<HTMLFieldSetElement>(null);
  useEffect(() => {
    const first = place.current?.querySelector("input");
    first?.focus({ preventScroll: true });
    first?.select();
  }, []);

  async function save({ points = null }: ValuesOf<typeof form>, key: string) {
    const given = usesRubric
      ? {
          levels: criteria.flatMap(({ criterionId }) =>
            chosen[criterionId] ? { criterionId, ...chosen[criterionId] } : [],
          ),
        }
      : { points };
    const isUnchanged =
      points === (usesRubric ? null : (latest?.points ?? null)) &&
      JSON.stringify(levels) === JSON.stringify(latest?.levels ?? []) &&
      comment === (latest?.comment ?? "");
    try {
      if (!isUnchanged) await command("quizzes.gradeAnswer", { answerId, version, comment, ...given }, key);
    } catch (error) {
      if (!(error instanceof CallError) || error.code !== "stale_version") throw error;
      await refresh();
      return notSent;
    }
    // First, or the grade that was just saved would look like someone else's.
    forgetDraft(draft);
    await refresh();
    return onSaved();
  }

  function onKeyDown(event: KeyboardEvent) {
    if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    pressSubmit(place.current);
  }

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
          <fieldset
            ref={place}
            className="bare stack"
            aria-labelledby="graded-answer"
            disabled={!isOpenCourse || isContested}
            onKeyDownCapture={onKeyDown}
          >
            {criteria.length > 0 && (
              // The notes are kept with the levels.
              <Draft name={null}>
                <RubricLevels
                  rubric={{ criteria, pointsMax: rubricMax }}
                  chosen={chosen}
                  isRequired={usesRubric && answer.response !== null}
                  onChange={(next) =>
                    setLevels(Object.entries(next).map(([criterionId, level]) => ({ criterionId, ...level })))
                  }
                />
                {rubricMax !== pointsMax && (
                  <p className="faint">{text("grader.scaled", { count: pointsMax })}</p>
                )}
              </Draft>
            )}
            {!usesRubric && (
              <NumberField
                {...form.field("points")}
                label={text("grader.points", { max: pointsText(pointsMax) })}
                {...(hasKey && { hint: text("grader.byKeyHint") })}
                max={pointsMax}
                defaultValue={String(latest?.points ?? "")}
                isRequired={!hasKey && answer.response !== null}
              />
            )}
            <RichTextField
              {...form.field("comment")}
              label={text("grader.comment")}
              rows={3}
              value={comment}
              onChange={setComment}
            />
            <Button type="submit" look="primary" isPending={isPending}>
              {text("grading.saveNext")}
            </Button>
            <p className="faint quiz-keys">{text("grader.keys")}</p>
            <CommentLibrary feedback={comment} onAdd={(saved) => setComment(`${comment}\n${saved}`.trim())} />
          </fieldset>
        </>
      )}
    </Form>
  );
}

export function GradeLine({
  grade: { points, levels, comment, graderName, gradedAt },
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
      {comment !== "" && <Markdown source={comment} />}
      <p className="faint">
        {graderName} · <DateTime at={gradedAt} />
      </p>
    </div>
  );
}
