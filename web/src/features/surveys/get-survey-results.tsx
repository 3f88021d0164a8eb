/** How many students have answered, and what. */
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { RefreshButton } from "../../app/frame/refresh-button.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand, useRead } from "../../client/data.ts";
import { IfOpen } from "../../shared/course/if-open.tsx";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Notice } from "../../ui/notice.tsx";
import { ProgressBar } from "../../ui/progress.tsx";
import { text } from "../../ui/text.ts";
import { reasonOf, toast } from "../../ui/toast.tsx";
import type { Survey } from "./get-survey.tsx";

interface SurveyResultsProps {
  readonly survey: Survey;
  readonly progress: NonNullable<Survey["progress"]>;
}

export function SurveyResults({ survey, progress: { answerCount, results } }: SurveyResultsProps) {
  const { surveyId, version, state, isAnonymous } = survey;
  const [isEnding, setEnding] = useState(false);
  const update = useCommand("surveys.updateSurvey");
  const isEnded = state === "ended";
  const toggle = () => update.run({ surveyId, version, isEnded: !isEnded });
  const press = () =>
    isAnonymous && !isEnded ? setEnding(true) : void toggle().catch((error) => toast(reasonOf(error)));
  return (
    <>
      <div className="row row-apart">
        <h2>{text("surveys.responses", { number: answerCount })}</h2>
        {!(isAnonymous && results === "shown") && (
          <IfOpen>
            <Button look={results === "sealed" ? "primary" : "plain"} onPress={press}>
              {text(isEnded ? "surveys.reopen" : "surveys.end")}
            </Button>
          </IfOpen>
        )}
      </div>
      {results === "shown" ? (
        <Answers surveyId={surveyId} />
      ) : (
        <Notice>{text(`surveys.results.${results}`)}</Notice>
      )}
      <ConfirmDialog
        title={text("surveys.endTitle")}
        isOpen={isEnding}
        onClose={() => setEnding(false)}
        confirmLabel={text("surveys.end")}
        cancelLabel={text("cancel")}
        onConfirm={async () => void (await toggle())}
      >
        <p>{text("surveys.endHint")}</p>
      </ConfirmDialog>
    </>
  );
}

function Answers({ surveyId }: { readonly surveyId: string }) {
  const results = useRead("surveys.getSurveyResults", { surveyId });
  return (
    <Loaded of={results}>
      {({ questions, isFinal }) => (
        <>
          {!isFinal && (
            <div>
              <RefreshButton of={results} />
            </div>
          )}
          {questions.map((question) => (
            <QuestionResult key={question.text} {...question} />
          ))}
        </>
      )}
    </Loaded>
  );
}

function QuestionResult(question: ReadOutput<"surveys.getSurveyResults">["questions"][number]) {
  const { type, answerCount, values } = question;
  return (
    <section className="stack-tight">
      <h3 className="survey-question" dir="auto">
        {question.text}
      </h3>
      <p className="faint">{text("surveys.responses", { number: answerCount })}</p>
      <ul className={type === "text" ? "list" : "stack-tight"} hidden={values.length === 0}>
        {values.map(({ value, count, names }) => (
          <li key={value}>
            <div className="grow">
              {type === "text" ? (
                <p className="survey-text" dir="auto">
                  {value} {count > 1 && <span className="faint">× {count}</span>}
                </p>
              ) : (
                <ProgressBar
                  label={value}
                  percent={(100 * count) / (answerCount || 1)}
                  detail={String(count)}
                />
              )}
              {names.length > 0 && (
                <details className="faint" open={type === "text"}>
                  <summary>{text("surveys.who")}</summary>
                  {names.join(" · ")}
                </details>
              )}
            </div>
          </li>
        ))}
      </ul>
    </section>
  );
}
