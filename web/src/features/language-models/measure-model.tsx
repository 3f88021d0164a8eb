/** Tries the chat model on an admin's own course: what it writes, how soon, and at what cost. */
import { useState } from "react";
import { CallError } from "../../client/client.ts";
import type { StreamChunk } from "../../client/contract.ts";
import { usePages } from "../../client/data.ts";
import { useStream } from "../../client/stream.ts";
import { Markdown } from "../../shared/markdown/markdown.tsx";
import { Button } from "../../ui/button.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { moneyText, numberText } from "./amounts.ts";
import "./messages.ts";

type Result = StreamChunk<"tutor.measureModel">["result"];

export function MeasureModel({ currency }: { readonly currency: string }) {
  const courses = usePages("courses.listCourses", {}).data?.pages;
  const taught = courses?.flatMap(({ items }) => items).filter(({ mayTeach }) => mayTeach);
  const [chosen, setChosen] = useState<string | null>(null);
  const [typed, setTyped] = useState("");
  const { state, chunks, error, start, stop } = useStream("tutor.measureModel");
  if (taught === undefined) return null;
  const courseId = chosen ?? taught[0]?.courseId;
  const questions = typed.split("\n").filter((line) => line.trim() !== "");
  const results = chunks.map(({ result }) => result);
  const isRunning = state === "running";
  const problem = error instanceof CallError ? error.problems[0] : undefined;
  return (
    <section className="section" aria-labelledby="measure-model">
      <h2 id="measure-model">{text("language-models.measure.title")}</h2>
      <p className="soft prose">
        {text(courseId === undefined ? "language-models.measure.noCourse" : "language-models.measure.lead")}
      </p>
      {courseId !== undefined && (
        <div className="stack prose">
          <Select
            label={text("language-models.measure.course")}
            options={taught.map((each) => ({ value: each.courseId, label: `${each.code} · ${each.title}` }))}
            value={courseId}
            onChange={setChosen}
          />
          <TextField
            label={text("language-models.measure.questions")}
            hint={text("language-models.measure.hint")}
            rows={4}
            isRequired
            value={typed}
            onChange={setTyped}
          />
          <div className="row">
            <Button
              icon={isRunning ? "pause" : "play"}
              isDisabled={!isRunning && questions.length === 0}
              onPress={isRunning ? stop : () => start({ courseId, questions })}
            >
              {text(isRunning ? "language-models.test.stop" : "language-models.measure.start")}
            </Button>
            <p className="soft" role="status">
              {isRunning && text("language-models.test.running")}
              {state === "done" && text("language-models.test.done")}
            </p>
          </div>
          {problem === undefined ? (
            <ErrorNotice error={error} />
          ) : (
            <Notice tone="danger" title={problem.message} />
          )}
          {results.length > 0 && <Figures results={results} currency={currency} />}
          {results.map((result, at) => (
            <Reply
              key={results
                .slice(0, at + 1)
                .map(({ question }) => question)
                .join()}
              result={result}
            />
          ))}
        </div>
      )}
    </section>
  );
}

function Figures({ results, currency }: { readonly results: readonly Result[]; readonly currency: string }) {
  const waits = results.flatMap(({ firstWordMs }) => firstWordMs ?? []).sort((a, b) => a - b);
  const median = waits[waits.length >> 1];
  const cost = results.reduce((sum, result) => sum + result.cost, 0);
  return (
    <dl className="facts">
      <dt>{text("language-models.measure.explained")}</dt>
      <dd>{text("language-models.measure.share", { part: waits.length, all: results.length })}</dd>
      {median !== undefined && (
        <>
          <dt>{text("language-models.test.firstWord")}</dt>
          <dd>{text("language-models.test.seconds", { seconds: numberText(median / 1_000) })}</dd>
        </>
      )}
      <dt>{text("language-models.cost")}</dt>
      <dd>
        {text(cost === 0 ? "language-models.test.free" : "language-models.test.cost", {
          amount: moneyText((1_000 * cost) / results.length, currency),
        })}
      </dd>
    </dl>
  );
}

function Reply({ result: { question, explanation, failure } }: { readonly result: Result }) {
  return (
    <div className="stack-tight model-text">
      <h3>{question}</h3>
      {explanation === "" ? (
        <p className="soft">{failure ?? text("language-models.measure.unexplained")}</p>
      ) : (
        <Markdown source={explanation} knownLinks={[]} />
      )}
    </div>
  );
}
