/** One question of an open attempt. Each change is saved, and gets its tick when the server has it. */

import { hashKey } from "@tanstack/react-query";
import { memo, useId, useRef, useState } from "react";
import { stakes } from "../../../../../src/shared/questions/certainty.ts";
import { withoutLanguage } from "../../../../../src/shared/questions/same-response.ts";
import { useCommand } from "../../../client/data.ts";
import { pointsText } from "../../../shared/numbers.ts";
import { Button } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { ItemInput } from "../../question-bank/inputs/item-input.tsx";
import type { ItemType } from "../../question-bank/item-types.ts";
import { FilesField } from "./answer-files.tsx";
import type { Answer } from "./answer-queue.ts";
import { Feedback, QuestionCard } from "./attempt-elements.tsx";
import type { OpenQuestionProps } from "./sitting.ts";
import { tab } from "./this-tab.ts";

/** Keys that are pressed within this time are saved together. */
const gatherMs: Partial<Record<ItemType, number>> = {
  short_text: 1_000,
  numeric: 1_000,
  gap_text: 1_000,
  math: 1_000,
  steps: 1_000,
  hotspot: 300,
  essay: 3_000,
};

export const OpenQuestion = memo(function OpenQuestion(props: OpenQuestionProps) {
  const {
    sitting: { clock, queue, scoring, images },
    question,
    entry: { answer, state, error },
  } = props;
  const { position, item, result, isGradedByHand } = question;
  const isFinal = result?.triesLeft === 0;
  // People can type while the last check is on its way, but only the checked answer counts.
  const response = isFinal ? result.response : answer.response;
  const isChecked =
    result !== null && hashKey([withoutLanguage(response)]) === hashKey([withoutLanguage(result.response)]);
  function change(fields: Partial<Answer>, wishedMs = 0) {
    const at = clock.now();
    // Near the deadline, nothing is held back for long.
    queue.change(
      position,
      { response, ...fields },
      {
        at,
        delayMs: Math.min(wishedMs, Math.max(0, (clock.endsAt ?? Infinity) - at) / 10),
      },
    );
  }
  const corner = (
    <>
      {answer.sequence > 0 && (
        <span className="take-state" data-state={state}>
          {state !== "saving" && <Icon name={state === "saved" ? "check" : "warn"} />}
          {text(`take.state.${state}`)}
        </span>
      )}
      <Button
        look="quiet"
        aria-pressed={answer.isFlagged}
        onPress={() => change({ isFlagged: !answer.isFlagged })}
      >
        {text("take.flag")}
      </Button>
    </>
  );
  return (
    <QuestionCard question={question} points={isFinal ? result.points : null} corner={corner}>
      <ItemInput
        item={item}
        images={images}
        response={response}
        score={isChecked ? result.score : null}
        onChange={isFinal ? undefined : (next) => change({ response: next }, gatherMs[item.type])}
      />
      {item.type === "file_upload" && <FilesField {...props} />}
      {scoring.asksCertainty && !isGradedByHand && (
        <Certainty {...props} onChange={(certainty) => change({ certainty })} />
      )}
      {state === "refused" && <ErrorNotice error={error} onRetry={() => change({})} />}
      {scoring.feedback !== "deferred" && !isGradedByHand && <Check {...props} isChecked={isChecked} />}
    </QuestionCard>
  );
});

function Certainty({
  question,
  entry,
  onChange,
}: OpenQuestionProps & { readonly onChange: (certainty: number) => void }) {
  const name = useId();
  const points = (share: number) => pointsText(share * question.pointsMax);
  return (
    <fieldset className="bare take-certainty" disabled={question.result !== null}>
      <legend className="field-label">{text("take.certainty")}</legend>
      {([1, 2, 3] as const).map((level) => (
        <label key={level} className="answer-choice">
          <input
            type="radio"
            name={name}
            checked={(entry.answer.certainty ?? 1) === level}
            onChange={() => onChange(level)}
          />
          <span>
            {text(`take.certainty.${level}`)}{" "}
            <span className="faint">
              {text("take.stake", {
                correct: points(stakes[level].correct),
                wrong: points(stakes[level].wrong),
              })}
            </span>
          </span>
        </label>
      ))}
    </fieldset>
  );
}

function Check({
  sitting: { attemptId, queue, scoring, images },
  question,
  isChecked,
}: OpenQuestionProps & { readonly isChecked: boolean }) {
  const { position, result } = question;
  const check = useCommand("quizzes.checkAnswer");
  const [error, setError] = useState<unknown>(null);
  const feedback = useRef<HTMLDivElement>(null);
  async function run() {
    setError(null);
    const entry = (await queue.flush())[position];
    if (entry?.state !== "saved") throw entry?.error;
    await check.run({ attemptId, tab, position, sequence: entry.answer.sequence });
    // The button is gone after the last try.
    feedback.current?.focus();
  }
  const isUndecided = isChecked && result?.score?.fraction === null;
  const tries = [
    text("take.triesLeft", { count: result?.triesLeft ?? scoring.triesMax }),
    scoring.tryPenaltyPercent > 0 ? text("take.penalty", { percent: scoring.tryPenaltyPercent }) : "",
  ];
  return (
    <div className="stack-tight">
      <div ref={feedback} role="status" tabIndex={-1}>
        {isUndecided && <Notice>{text("take.undecided")}</Notice>}
        {result && (
          <Feedback
            question={question}
            result={isChecked ? result : { hint: result.hint }}
            images={images}
            hidesVerdict={isUndecided}
          />
        )}
      </div>
      <ErrorNotice error={error} />
      {result?.triesLeft !== 0 && (
        <div className="row">
          <Button isPending={check.isPending} onPress={() => void run().catch(setError)}>
            {text("take.check")}
          </Button>
          <span className="faint">
            {scoring.feedback === "immediate" ? text("take.checkOnce") : tries.join(" ")}
          </span>
        </div>
      )}
    </div>
  );
}
