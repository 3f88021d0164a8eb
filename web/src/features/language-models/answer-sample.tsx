/** One answer of the tutor without and with a chat model, so that an admin sees what they are choosing. */

import { useStream } from "../../client/stream.ts";
import { Markdown } from "../../shared/markdown/markdown.tsx";
import { Button } from "../../ui/button.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

export function AnswerSample({ model }: { readonly model: string | null }) {
  const { start, chunks, state, error } = useStream("tutor.answerSample");
  const [question, passage] = [
    text("language-models.sample.question"),
    text("language-models.sample.passage"),
  ];
  const { explanation, failure } = chunks.at(-1) ?? {};
  return (
    <section className="section" aria-labelledby="answer-sample">
      <h2 id="answer-sample">{text("language-models.sample.title")}</h2>
      <p className="soft prose">{text("language-models.sample.lead", { question })}</p>
      <div className="model-sample">
        <div className="stack-tight">
          <h3>{text("language-models.sample.without")}</h3>
          <Markdown source={`> ${passage}`} />
        </div>
        <div className="stack-tight" aria-live="polite">
          <h3>{text("language-models.sample.with")}</h3>
          {explanation === undefined ? (
            <p className="soft">
              {text(model === null ? "language-models.sample.choose" : "language-models.sample.hint")}
            </p>
          ) : (
            <Markdown source={explanation} knownLinks={[]} />
          )}
          {failure !== undefined && <Notice tone="warm" title={failure} />}
          <ErrorNotice error={error} />
          {model !== null && (
            <div>
              <Button isPending={state === "running"} onPress={() => start({ question, passage })}>
                {text("language-models.sample.ask")}
              </Button>
            </div>
          )}
        </div>
      </div>
    </section>
  );
}
