/** The question as students get it, scored by the server exactly as in a quiz. */

import { keepPreviousData, useMutation, useQuery } from "@tanstack/react-query";
import { useContext, useState } from "react";
import { CallError, type FieldProblem } from "../../../client/client.ts";
import type { StreamInput } from "../../../client/contract.ts";
import { stream } from "../../../client/stream-call.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { imageUrlOf } from "../../../shared/markdown/markdown-image.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { useSettled } from "../../../ui/settled.ts";
import { Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import { ItemInput } from "../inputs/item-input.tsx";
import type { ItemContent, ItemResponse, KeyReadings, Trial } from "../item-types.ts";
import { Explanation } from "./explanation.tsx";
import { EditorContext } from "./slot.ts";
import { Fold } from "./slot-fields.tsx";
import "../bank/messages.ts";

export interface Tried {
  readonly problems: readonly FieldProblem[];
  readonly trial: Trial | null;
  readonly readings: KeyReadings | null;
}

/** Has the server try the question. Input that the schema refuses is returned as a problem like any other. */
export async function tryItem(
  input: StreamInput<"question-bank.tryItem">,
  signal = new AbortController().signal,
): Promise<Tried> {
  const problems: FieldProblem[] = [];
  let trial: Trial | null = null;
  let readings: KeyReadings | null = null;
  try {
    for await (const chunk of stream("question-bank.tryItem", input, signal))
      if (chunk.problem) problems.push({ ...chunk.problem, field: `content.${chunk.problem.field}` });
      else if (chunk.readings) readings = chunk.readings;
      else trial = chunk.trial;
  } catch (error) {
    if (!(error instanceof CallError) || error.problems.length === 0) throw error;
    problems.push(...error.problems);
  }
  return { problems, trial, readings };
}

/** Tries the content whenever people pause. The last result stays until the next one arrives. */
export function useTrial(courseId: string, content: ItemContent, seed: number) {
  const input = useSettled(JSON.stringify({ courseId, content, seed, withReadings: true }));
  return useQuery({
    queryKey: ["trial", input],
    queryFn: ({ signal }) => tryItem(JSON.parse(input), signal),
    placeholderData: keepPreviousData,
    staleTime: Infinity,
    gcTime: 0,
  });
}

export function ProblemList({ problems }: Pick<Tried, "problems">) {
  // The messages about a rubric's fields don't name them.
  const messages = problems.map(({ field, message }) =>
    /^content\.rubric\b.*\.(title|points)$/.test(field) ? text("bank.rubricUnfinished") : message,
  );
  return (
    <ul className="bank-problems">
      {[...new Set(messages)].map((message) => (
        <li key={message}>{message}</li>
      ))}
    </ul>
  );
}

export interface TryItProps {
  readonly content: ItemContent;
  readonly tried: Tried;
  readonly seed: number;
  readonly onSeed: (seed: number) => void;
}

export function TryIt({ content, tried: { trial, problems, readings }, seed, onSeed }: TryItProps) {
  const { images } = useContext(EditorContext);
  if (trial === null)
    return (
      <>
        <Markdown source={content.text} imageUrl={imageUrlOf(images)} />
        <div className="faint">
          <p>{text("bank.unfinished")}</p>
          <ProblemList problems={problems} />
        </div>
      </>
    );
  const { samples } = trial;
  // Warnings about an answer key are left out here, because they're shown under that key.
  const warnings = trial.warnings.filter(
    (each) => !readings?.keys.some((key) => key.warnings.includes(each)),
  );
  const clashes = samples.filter(({ hasClash }) => hasClash).length;
  return (
    <>
      <Answering key={JSON.stringify(trial.shown)} content={content} trial={trial} seed={seed} />
      {warnings.map((warning) => (
        <Notice key={warning} tone="warm">
          {warning}
        </Notice>
      ))}
      {clashes > 0 && (
        <Notice
          tone="warm"
          title={text(samples.length > 1 ? "bank.clashes" : "bank.clash", { clashes, all: samples.length })}
        >
          {text("bank.clashHint")}
        </Notice>
      )}
      {samples.length > 1 && (
        <Fold title={text("bank.variants", { all: samples.length })} isUsed>
          <Table
            caption={text("bank.variants", { all: samples.length })}
            rows={samples}
            keyOf={(sample) => String(sample.seed)}
            columns={[
              {
                title: text("bank.values"),
                isLead: true,
                cell: (sample) => (
                  <Button look="link" aria-current={sample.seed === seed} onPress={() => onSeed(sample.seed)}>
                    {sample.values.map(({ name, value }) => `${name} = ${value}`).join(", ")}
                  </Button>
                ),
              },
              {
                title: text("bank.solution"),
                cell: ({ answer, hasClash }) => (
                  <span>
                    {answer} {hasClash && <Badge tone="warm">{text("bank.clash")}</Badge>}
                  </span>
                ),
              },
            ]}
          />
        </Fold>
      )}
    </>
  );
}

function Answering({
  content,
  trial,
  seed,
}: Pick<TryItProps, "content" | "seed"> & { readonly trial: Trial }) {
  const { courseId, images } = useContext(EditorContext);
  const [response, setResponse] = useState<ItemResponse | null>(null);
  const [tries, setTries] = useState(0);
  const check = useMutation({
    mutationFn: (asked: string) => tryItem(JSON.parse(asked)),
    onSuccess: () => setTries(tries + 1),
  });
  const input = JSON.stringify({ courseId, content, seed, response });
  // A result is only shown for the key and the answer that it's about.
  const score = check.variables === input ? check.data?.trial?.score : undefined;
  const explanations = check.data?.trial?.explanations ?? [];
  const hint = score?.fraction === 1 ? undefined : trial.hints[tries - 1];
  return (
    <>
      <ItemInput
        item={trial.shown}
        images={images}
        response={response}
        onChange={setResponse}
        score={score}
      />
      <ErrorNotice error={check.error} />
      {score && (
        <Notice
          tone={score.fraction === 1 ? "good" : "accent"}
          title={
            score.fraction === null
              ? text("bank.byHand")
              : text("bank.earned", { percent: Math.round(score.fraction * 100) })
          }
        >
          <Markdown
            source={`${score.feedback}\n\n${hint ?? trial.solution.feedback}`}
            imageUrl={imageUrlOf(images)}
          />
          {explanations.length > 0 && (
            <div className="stack-tight">
              <h3 className="field-label">{text("bank.why")}</h3>
              {explanations.map((each) => (
                <Explanation key={each.step} {...each} />
              ))}
            </div>
          )}
        </Notice>
      )}
      {trial.shown.type !== "file_upload" && (
        <div className="row">
          <Button
            isDisabled={response === null}
            isPending={check.isPending}
            onPress={() => check.mutate(input)}
          >
            {text("bank.check")}
          </Button>
          <Button look="quiet" onPress={() => setResponse(trial.solution.response)}>
            {text("bank.fill")}
          </Button>
        </div>
      )}
    </>
  );
}
