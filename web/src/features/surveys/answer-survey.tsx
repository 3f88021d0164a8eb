/** Answers stay on the device until they're submitted, so the server never has a draft with a name. */
import { useId } from "react";
import { useCommand } from "../../client/data.ts";
import { useIsOpen } from "../../shared/course/if-open.tsx";
import { Button } from "../../ui/button.tsx";
import { textRows, useKeptState } from "../../ui/forms/draft.tsx";
import { Form } from "../../ui/forms/form.tsx";
import { limitOf } from "../../ui/forms/form-for.ts";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { Choices } from "../question-bank/inputs/choices.tsx";
import { blankResponse } from "../question-bank/inputs/control.tsx";
import type { Survey } from "./get-survey.tsx";
import "../question-bank/inputs/inputs.css";

type Question = Survey["questions"][number];
/** By the question's text, so that a draft still fits after the questions were reordered. */
type Given = Readonly<Record<"question" | "value", string>>;

export function AnswerSurvey({ survey }: { readonly survey: Survey }) {
  const isCourseOpen = useIsOpen();
  const { surveyId, version, questions, description, state } = survey;
  const send = useCommand("surveys.answerSurvey");
  const draft = `survey-answers:${surveyId}`;
  const [given, setGiven] = useKeptState<readonly Given[]>({
    name: draft,
    field: "answers",
    initial: [],
    parse: textRows<Given>(["question", "value"]),
  });
  if (survey.hasAnswered) return <Notice tone="good" title={text("surveys.thanks")} />;
  if (state !== "open" || !isCourseOpen) return <Notice title={text("surveys.notOpen")} />;

  const valuesOf = ({ text: asked, type, options }: Question) =>
    given
      .filter(({ question, value }) => question === asked && (type === "text" || options.includes(value)))
      .map(({ value }) => value);
  const answer = (question: string, values: readonly string[]) =>
    setGiven([
      ...given.filter((each) => each.question !== question),
      ...values.map((value) => ({ question, value })),
    ]);
  const answers = questions.map((question) => ({ values: valuesOf(question) }));
  return (
    <Form draft={draft} onSubmit={() => send.run({ surveyId, version, answers })}>
      {({ isPending }) => (
        <>
          <Notice>{text(survey.isAnonymous ? "surveys.anonymousHint" : "surveys.namedHint")}</Notice>
          {description !== "" && (
            <p className="survey-text" dir="auto">
              {description}
            </p>
          )}
          {questions.map((question) => (
            <QuestionInput
              key={question.text}
              question={question}
              values={valuesOf(question)}
              onChange={(values) => answer(question.text, values)}
            />
          ))}
          <p className="faint">{text("surveys.submitHint")}</p>
          <div>
            <Button type="submit" look="primary" isPending={isPending}>
              {text("surveys.submit")}
            </Button>
          </div>
        </>
      )}
    </Form>
  );
}

interface QuestionInputProps {
  readonly question: Question;
  readonly values: string[];
  readonly onChange: (values: readonly string[]) => void;
}

function QuestionInput({ question: { text, type, options }, values, onChange }: QuestionInputProps) {
  const id = useId();
  return (
    <div className="answer stack-tight">
      <h2 id={id} className="survey-question" dir="auto">
        {text}
      </h2>
      {type === "text" ? (
        <textarea
          className="input"
          dir="auto"
          rows={4}
          maxLength={limitOf("surveys.answerSurvey", "answers.values")}
          aria-labelledby={id}
          value={values[0] ?? ""}
          onChange={({ target }) => onChange([target.value])}
        />
      ) : (
        <Choices
          item={{ type, options: options.map((option) => ({ id: option, text: option })) }}
          response={{ ...blankResponse, optionIds: values }}
          answer={({ optionIds = [] }) => onChange(optionIds)}
          scores={[]}
          imageUrl={() => null}
          questionId={id}
        />
      )}
    </div>
  );
}
