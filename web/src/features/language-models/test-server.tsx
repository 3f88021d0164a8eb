/** Checks the connection to a server before it's saved, and shows each result as it arrives. */
import { Fragment } from "react";
import { CallError } from "../../client/client.ts";
import type { CommandInput, StreamChunk } from "../../client/contract.ts";
import { useStream } from "../../client/stream.ts";
import { Button } from "../../ui/button.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { moneyText, numberText } from "./amounts.ts";
import "./messages.ts";

interface ServerTestProps {
  readonly server: CommandInput<"language-models.setServer">;
  readonly currency: string;
}

export function ServerTest({ server, currency }: ServerTestProps) {
  const { state, chunks, error, start, stop } = useStream("language-models.testServer");
  const kind = server.kind;
  const isRunning = state === "running";
  const isIncomplete = Object.values(server).some((value) => value === "" || Number.isNaN(value));
  const failure = chunks.at(-1)?.failure;
  const problem = error instanceof CallError ? error.problems[0] : undefined;
  const facts = chunks.flatMap((chunk) => factsOf(chunk, currency));
  return (
    <>
      <div className="row">
        <Button
          icon={isRunning ? "pause" : "play"}
          isDisabled={isIncomplete}
          onPress={isRunning ? stop : () => start({ candidate: server })}
        >
          {text(isRunning ? "language-models.test.stop" : "language-models.test.connection")}
        </Button>
        <p className="soft" role="status">
          {isRunning && text("language-models.test.running")}
          {state === "done" && failure === undefined && text("language-models.test.done")}
        </p>
      </div>
      {facts.length > 0 && (
        <dl className="facts">
          {facts.map(([label, value]) => (
            <Fragment key={label}>
              <dt>{label}</dt>
              <dd className="model-text">{value}</dd>
            </Fragment>
          ))}
        </dl>
      )}
      {failure !== undefined && (
        <FailureNotice failure={failure} kind={kind === "embedding" ? "chat" : kind} />
      )}
      {problem === undefined ? (
        <ErrorNotice error={error} />
      ) : (
        <Notice tone="danger" title={problem.message} />
      )}
    </>
  );
}

interface FailureNoticeProps {
  readonly failure: NonNullable<StreamChunk<"language-models.testServer">["failure"]>;
  /** `own` is a model that has no address or key on this page. */
  readonly kind: "chat" | "search" | "transcription" | "own";
}

/** Why a model or a search didn't answer, and what to do. */
export function FailureNotice({ failure, kind }: FailureNoticeProps) {
  if (kind === "own")
    return (
      <Notice tone="danger" title={text("language-models.fix.own")}>
        <p className="model-text">{failure.detail || failure.message}</p>
      </Notice>
    );
  const outage = (["down", "unauthorized", "no_credit", "no_model", "rate_limited", "slow"] as const).find(
    (each) => each === failure.kind,
  );
  return (
    <Notice tone="danger" title={failure.message}>
      <p>{text(outage === undefined ? `language-models.${kind}.fix` : `language-models.fix.${outage}`)}</p>
      {failure.detail !== "" && <p className="mono model-text">{failure.detail}</p>}
    </Notice>
  );
}

function factsOf(
  { speed, window, cost, ability, search }: StreamChunk<"language-models.testServer">,
  currency: string,
): [label: string, value: string][] {
  if (speed !== undefined)
    return [
      [text("language-models.test.sample"), speed.sample],
      [
        text("language-models.test.firstWord"),
        text("language-models.test.seconds", { seconds: numberText(speed.firstWordMs / 1_000) }),
      ],
      [
        text("language-models.test.speed"),
        text("language-models.test.words", { words: numberText(speed.wordsPerSecond) }),
      ],
    ];
  if (window !== undefined)
    return [
      [
        text("language-models.window"),
        text(`language-models.window.${window.source}`, { tokens: numberText(window.tokens) }),
      ],
    ];
  if (cost !== undefined) {
    const amount = moneyText(cost.perThousandAnswers, currency);
    return [
      [
        text("language-models.cost"),
        text(cost.perThousandAnswers === 0 ? "language-models.test.free" : "language-models.test.cost", {
          amount,
        }),
      ],
    ];
  }
  if (ability !== undefined)
    return [
      [
        text(`language-models.ability.${ability.name}`),
        text(ability.works ? "language-models.test.yes" : "language-models.test.no"),
      ],
    ];
  return search === undefined ? [] : [[text("language-models.test.results"), numberText(search.results)]];
}
