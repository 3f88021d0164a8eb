/** One part of a problem: try it, get help, reveal the solution, and compare. */

import { type FormEvent, type ReactNode, useId, useState } from "react";
import { CallError } from "../../../client/client.ts";
import type { ReadInput, ReadOutput } from "../../../client/contract.ts";
import { runCommand, useRead } from "../../../client/data.ts";
import { forgetDraft } from "../../../client/drafts.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { answerLanguage } from "../../../shared/math/answer-language.ts";
import { MathField } from "../../../shared/math/math-field.tsx";
import { QuantityHint } from "../../../shared/quantities/quantity-hint.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { keptText, useKeptState } from "../../../ui/forms/draft.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { AskAbout } from "../../tutor/chat/ask-button.tsx";
import { TeachingSlide } from "./find-slide.tsx";

type Part = ReadOutput<"problems.getProblem">["parts"][number];
export type PartAddress = ReadInput<"problems.findSlide">;

interface PartWorkProps {
  readonly address: PartAddress;
  readonly part: Part;
  /** Shows some of the instructor's file. */
  readonly original: (markdown: string) => ReactNode;
}

export function PartWork({ address, part, original }: PartWorkProps) {
  const { hasKey, hasTried, steps, stepsLeft, finalAnswer, credit } = part;
  const [showsSlide, setShowsSlide] = useState(false);
  const [wrongStep, setWrongStep] = useState(0);
  const [error, setError] = useState<unknown>(null);
  const [isBusy, setBusy] = useState(false);
  const coach = useRead("problems.getCoach", { courseId: address.courseId }).data;
  const shown = steps.length + Number(finalAnswer !== "");
  const hasSolution = shown + stepsLeft > 0;
  const isOpen = credit === null;
  const isUnclear = error instanceof CallError && error.code === "answer_unclear";
  const draft = `problem:${address.problemId}:${address.partId}`;

  async function send(work: () => Promise<unknown>) {
    if (isBusy) return;
    setBusy(true);
    setError(null);
    await work().catch(setError);
    setBusy(false);
  }
  const reveal = (upTo: number) => runCommand("problems.revealSteps", { ...address, upTo });
  const answer = (given: { answer?: string; isStuck?: boolean }) =>
    runCommand("problems.answerPart", { ...address, ...given, language: answerLanguage });
  const check = (typed: string) => send(() => answer({ answer: typed }).then(() => forgetDraft(draft)));
  const compare = () =>
    send(async () => {
      await answer({});
      if (hasSolution) await reveal(1);
    });

  return (
    <div className="problem-work stack">
      {isOpen && hasKey && stepsLeft > 0 && <AnswerForm draft={draft} part={part} onCheck={check} />}
      {isUnclear && <ErrorNotice error={error} />}
      {isOpen && !hasTried && (
        <>
          {!hasKey && <p className="soft">{text("problem.tryFirst")}</p>}
          <div className="row">
            <Button look={hasKey ? "plain" : "primary"} onPress={() => void compare()}>
              {text(hasKey ? "problem.onPaper" : "problem.compare")}
            </Button>
            <Button onPress={() => void send(() => answer({ isStuck: true }))}>
              {text("problem.stuck")}
            </Button>
          </div>
        </>
      )}
      {isOpen && part.isStuck && shown === 0 && (
        <p className="soft" role="status">
          {text("problem.stuckLead")}
        </p>
      )}
      <div className="row problem-help">
        {isOpen && part.offersHint && part.hint === "" && (
          <Button
            look="quiet"
            icon="sun"
            onPress={() => void send(() => runCommand("problems.takeHint", address))}
          >
            {text("problem.hint")}
          </Button>
        )}
        <Button
          look="quiet"
          icon="slides"
          aria-expanded={showsSlide}
          onPress={() => setShowsSlide(!showsSlide)}
        >
          {text("problem.slide")}
        </Button>
        {(coach?.isAvailable || coach?.needsConsent) && (
          <AskAbout
            look="quiet"
            id={`ask-tutor-${part.partId}`}
            courseId={address.courseId}
            about={part.label && text("problem.part", { label: part.label })}
          />
        )}
      </div>
      {part.hint !== "" && (
        <Notice title={text("problem.hintTitle")}>
          <Markdown source={part.hint} />
        </Notice>
      )}
      {showsSlide && <TeachingSlide address={address} />}
      <div className="stack" aria-live="polite">
        {steps.map((step, at) => {
          const number = at + 1;
          return (
            <div key={number} className="problem-step">
              <div className="row row-apart">
                <h3>{text("problem.step", { number })}</h3>
                {isOpen && steps.length + stepsLeft > 1 && (
                  <Checkbox
                    isSelected={wrongStep === number}
                    onChange={(is) => setWrongStep(is ? number : 0)}
                  >
                    {text("problem.wrongHere")}
                  </Checkbox>
                )}
              </div>
              {original(step)}
            </div>
          );
        })}
        {finalAnswer !== "" && (
          <p className="problem-step">
            {text("problem.finalAnswer")} <strong dir="ltr">{finalAnswer}</strong>
          </p>
        )}
      </div>
      {hasTried && stepsLeft > 0 && (
        <div className="row">
          <Button
            look={isOpen && !hasKey ? "primary" : "plain"}
            onPress={() => void send(() => reveal(shown + 1))}
          >
            {text(shown === 0 ? "problem.firstStep" : "problem.nextStep")}
          </Button>
          {stepsLeft > 1 && (
            <Button look="quiet" onPress={() => void send(() => reveal(shown + stepsLeft))}>
              {text("problem.allSteps")}
            </Button>
          )}
        </div>
      )}
      {isOpen && hasTried && (shown > 0 || !hasSolution) && (
        <fieldset className="bare stack-tight">
          <legend className="field-label">
            {text(hasSolution ? "problem.howDid" : "problem.noSolution")}
          </legend>
          <div className="row">
            {(["missed", "partly", "right"] as const).map(
              (rating) =>
                (rating !== "right" || !part.isStuck) && (
                  <Button
                    key={rating}
                    onPress={() =>
                      void send(() => runCommand("problems.ratePart", { ...address, rating, wrongStep }))
                    }
                  >
                    {text(`problem.rating.${rating}`)}
                  </Button>
                ),
            )}
          </div>
        </fieldset>
      )}
      {credit !== null && (
        <p role="status">
          <Badge tone={credit === 1 ? "good" : "warm"}>
            {part.isSelfRated
              ? text(`problem.rating.${credit === 1 ? "right" : credit > 0 ? "partly" : "missed"}`)
              : text(credit === 1 ? "problem.correct" : "problem.correctWithHelp")}
          </Badge>
        </p>
      )}
      {!isUnclear && <ErrorNotice error={error} />}
    </div>
  );
}

function AnswerForm({
  draft,
  part: { answers, isKeyInWords, isKeyQuantity, variables },
  onCheck,
}: {
  readonly draft: string;
  readonly part: Part;
  readonly onCheck: (typed: string) => Promise<void>;
}) {
  const [typed, setTyped] = useKeptState({
    name: draft,
    field: "answer",
    initial: answers.at(-1) ?? "",
    parse: keptText,
  });
  const hintId = useId();
  const field = {
    label: text("problem.answer"),
    maxLength: limitOf("problems.answerPart", "answer"),
    value: typed,
    onChange: setTyped,
  };
  function submit(event: FormEvent) {
    event.preventDefault();
    if (typed.trim() !== "") void onCheck(typed);
  }
  return (
    <form className="stack-tight" onSubmit={submit}>
      {isKeyInWords ? (
        <TextField {...field} isRequired />
      ) : isKeyQuantity ? (
        <>
          <TextField
            {...field}
            isRequired
            autoComplete="off"
            autoCorrect="off"
            spellCheck="false"
            aria-describedby={hintId}
          />
          <QuantityHint id={hintId} value={typed} language={answerLanguage} />
        </>
      ) : (
        <MathField {...field} variables={variables} language={answerLanguage} />
      )}
      {answers.at(-1) === typed.trim() && (
        <Notice tone="warm" title={text("problem.wrong")}>
          <p>{text("problem.wrongLead")}</p>
        </Notice>
      )}
      <div>
        <Button look="primary" type="submit" isDisabled={typed.trim() === ""}>
          {text("problem.check")}
        </Button>
      </div>
    </form>
  );
}
