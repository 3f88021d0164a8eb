/** One question of a round, and the feedback that slides in below it. */

import { type FormEvent, useRef, useState } from "react";
import type { ReadOutput } from "../../../client/contract.ts";
import { refresh, useRead } from "../../../client/data.ts";
import { forgetDraft } from "../../../client/drafts.ts";
import { commandOrQueue } from "../../../client/offline/outbox/outbox.ts";
import { useIsOffline } from "../../../client/offline/use-device.ts";
import { askIfSignedOut } from "../../../client/session.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { imageUrlOf } from "../../../shared/markdown/picture.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { useKeptState } from "../../../ui/forms/draft.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { ItemInput } from "../../question-bank/inputs/item-input.tsx";
import { Solution } from "../../question-bank/inputs/solution.tsx";
import type { ItemResponse } from "../../question-bank/item-types.ts";
import { AskAbout } from "../../tutor/chat/ask-button.tsx";
import { ReportProblem } from "../guide/report-problem.tsx";
import { PassageQuote } from "../passage.tsx";
import { Footer, StepHeading } from "../screen.tsx";
import { MistakesPlan } from "./mistakes-plan.tsx";
import { roundPath } from "./offline-rounds.ts";

type Question = ReadOutput<"practice.getRound">["questions"][number];
type Result = NonNullable<Question["result"]>;

interface AnswerProps {
  readonly address: { readonly courseId: string; readonly roundId: string; readonly position: number };
  readonly question: Question;
  /** Whether it's asked again if the answer isn't correct. */
  readonly comesBack: boolean;
  readonly onAnswer: () => void;
  readonly onContinue: () => void;
}

export function AnswerQuestion(props: AnswerProps) {
  const { address, question, onAnswer, onContinue } = props;
  const { item, images, reason, skillTitle } = question;
  const draft = `practice:${address.roundId}:${address.position}`;
  const [response, setResponse] = useKeptState<ItemResponse | null>({
    name: draft,
    field: "response",
    // An ordering question starts with an answer, because the order in which the options are shown is already one.
    initial: () =>
      item.type === "ordering"
        ? { optionIds: item.options.map(({ id }) => id), text: "", parts: [], fileIds: [] }
        : null,
    parse: responseOf,
  });
  const [answered, setAnswered] = useState<Result | null>(null);
  const [error, setError] = useState<unknown>(null);
  const [isSending, setSending] = useState(false);
  const refreshing = useRef<Promise<void> | null>(null);
  const isOffline = useIsOffline();
  const result = answered ?? question.result;

  /** Not `useCommand`: the feedback shows immediately, while the rest of the round loads. */
  async function send(given: ItemResponse | null) {
    if (isSending) return;
    onAnswer();
    setSending(true);
    setError(null);
    try {
      const feedback = await commandOrQueue({
        kind: "practice",
        operation: "practice.answerQuestion",
        input: { ...address, response: given },
        key: crypto.randomUUID(),
        title: text("practice.kind.practice"),
        path: roundPath(address.courseId, address.roundId),
      });
      forgetDraft(draft);
      // The device doesn't have the solution, so there is nothing to show yet.
      if (feedback === null) return onContinue();
      setAnswered(feedback);
    } catch (failure) {
      askIfSignedOut(failure);
      setError(failure);
    }
    setSending(false);
    refreshing.current = refresh();
  }

  async function submit(event: FormEvent) {
    event.preventDefault();
    if (result !== null) {
      await refreshing.current;
      onContinue();
    } else if (response !== null) await send(response);
  }

  const tag = (["retry", "missed", "review", "pinned", "new"] as const).find((each) => each === reason);
  const beginsWithOther =
    address.position === 0 && props.comesBack && reason !== "missed" && reason !== "chosen";
  return (
    <form className="practice-step" onSubmit={(event) => void submit(event)}>
      <div className="practice-column practice-body">
        <div className="row practice-label">
          <StepHeading>
            {/* The skill's title is often the answer. */}
            <bdi>{(result !== null && skillTitle) || text("practice.question")}</bdi>
          </StepHeading>
          {tag && <Badge tone={tag === "new" ? "accent" : "warm"}>{text(`practice.tag.${tag}`)}</Badge>}
        </div>
        <ItemInput
          item={item}
          images={images}
          response={result === null ? response : result.response}
          onChange={result === null ? setResponse : undefined}
          score={result?.response ? result.score : null}
        />
        {beginsWithOther && result === null && <MistakesPlan courseId={address.courseId} />}
        {isOffline && result === null && <p className="faint">{text("practice.offlineHint")}</p>}
        <ReportProblem about={address} />
        <ErrorNotice error={error} />
      </div>
      {result === null ? (
        <Footer>
          <div className="practice-actions">
            <Button onPress={() => void send(null)}>{text("practice.unknown")}</Button>
            <Button look="primary" type="submit" isDisabled={response === null}>
              {text(isOffline ? "practice.saveAnswer" : "practice.check")}
            </Button>
          </div>
        </Footer>
      ) : (
        <Feedback {...props} result={result} />
      )}
    </form>
  );
}

function responseOf(kept: unknown): ItemResponse | null {
  const { text: typed, optionIds, parts, fileIds }: Partial<ItemResponse> = kept ?? {};
  return typeof typed === "string" && [optionIds, parts, fileIds].every(Array.isArray)
    ? (kept as ItemResponse)
    : null;
}

function Feedback({
  address,
  question: { item, images },
  result,
  comesBack,
}: AnswerProps & { readonly result: Result }) {
  const passage = useRead("practice.findPassage", address, { live: false }).data?.passage;
  const { score, solution } = result;
  const verdict = verdictOf(result);
  const isCorrect = verdict === "correct";
  const explanation = [score.feedback, solution.feedback].join("\n\n").trim();
  return (
    <Footer tone={isCorrect ? "good" : "warm"}>
      <section
        className="practice-feedback"
        id="feedback"
        aria-labelledby="verdict"
        tabIndex={isCorrect ? -1 : 0}
      >
        <h3 id="verdict" className="practice-verdict">
          <Icon name={isCorrect ? "check" : "again"} />
          {text(`practice.verdict.${verdict}`)}
        </h3>
        {!isCorrect && (
          <div className="stack-tight">
            <p className="field-label">{text(comesBack ? "practice.solutionAgain" : "practice.solution")}</p>
            <Solution item={item} images={[...images, ...result.images]} solution={solution} />
          </div>
        )}
        {explanation !== "" && <Markdown source={explanation} imageUrl={imageUrlOf(result.images)} />}
        {passage && <PassageQuote passage={passage} />}
      </section>
      <div className="practice-actions">
        <AskAbout courseId={address.courseId} about={passage?.quote || item.text} />
        <Button look="primary" type="submit" autoFocus aria-describedby="feedback">
          {text("practice.continue")}
        </Button>
      </div>
    </Footer>
  );
}

function verdictOf({ response, score: { fraction } }: Result) {
  if (response === null) return "unknown";
  if (fraction === 1) return "correct";
  return (fraction ?? 0) > 0 ? "partial" : "wrong";
}
