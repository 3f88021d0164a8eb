/** Answers that people type: a short text, a number or an essay. */
import { useId, useState } from "react";
import { splitQuantity } from "../../../../../src/shared/quantities/numbers.ts";
import { plainText } from "../../../../../src/shared/text/plain-text.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { QuantityHint } from "../../../shared/quantities/quantity-hint.tsx";
import { Button } from "../../../ui/button.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { type ControlProps, typedLengthMax, unaided } from "./control.tsx";

const essayLengthMax = limitOf("quizzes.saveAnswer", "response.text");
const words = new Intl.Segmenter(undefined, { granularity: "word" });

/** Numbers get the full keyboard too, because a phone's number pad has no minus sign or units. */
export function ShortAnswer({ item, response, answer, questionId }: ControlProps) {
  const hintId = useId();
  if (answer === null) return <Written value={response.text} />;
  const label = item.unit === "" ? text("input.answer") : text("input.answerIn", { unit: item.unit });
  const isNumeric = item.type === "numeric";
  return (
    <div className="field">
      <label className="field answer-short">
        <span className="field-label">{item.needsUnit ? text("input.answerWithUnit") : label}</span>
        <input
          {...unaided}
          className="input"
          dir="auto"
          aria-describedby={isNumeric ? `${questionId} ${hintId}` : questionId}
          maxLength={typedLengthMax}
          value={response.text}
          onChange={({ target }) => answer({ text: target.value })}
        />
      </label>
      {isNumeric && (
        <QuantityHint
          id={hintId}
          value={response.text}
          language={response.language}
          units={item.needsUnit ? undefined : (item.units ?? [])}
          significantFigures={item.significantFigures}
        />
      )}
    </div>
  );
}

/** Whether the answer to a numeric question can't be read. Only the server knows all units, so with units any digit will do. */
export function lacksNumber({ type, unit, needsUnit }: ControlProps["item"], typed: string): boolean {
  if (type !== "numeric" || typed.trim() === "") return false;
  if (unit !== "" || needsUnit) return !/\p{N}/u.test(typed);
  const unitName = splitQuantity(typed)?.unitName;
  return unitName !== "" && unitName !== "%";
}

export function Essay({ item, response, answer, questionId }: ControlProps) {
  const countId = useId();
  // The template must not come back when people delete everything.
  const [isTouched, setTouched] = useState(false);
  if (answer === null && response.text === "") return <Written value="" />;
  if (answer === null) return <WrittenEssay source={response.text} />;
  const value = isTouched || response.text !== "" ? response.text : item.template;
  let count = 0;
  for (const { isWordLike } of words.segment(plainText(value))) if (isWordLike) count++;
  const facts = [
    text("input.words", { count }),
    count < item.wordsMin && text("input.wordsMin", { count: item.wordsMin }),
    item.wordsMax > 0 && text("input.wordsMax", { count: item.wordsMax }),
  ];
  return (
    <div className="field">
      <RichTextField
        label={text("input.answer")}
        describedBy={`${questionId} ${countId}`}
        rows={8}
        maxLength={essayLengthMax}
        marksOptional={false}
        value={value}
        onChange={(written) => {
          setTouched(true);
          answer({ text: written });
        }}
      />
      <p id={countId} className={item.wordsMax > 0 && count > item.wordsMax ? "field-error" : "field-hint"}>
        {facts.filter(Boolean).join(" · ")}
      </p>
    </div>
  );
}

/** Essays that come through the API may be plain text. As Markdown, their code and numbering can look different. */
function WrittenEssay({ source }: { readonly source: string }) {
  const [isAsTyped, setAsTyped] = useState(false);
  return (
    <div className="stack-tight">
      {isAsTyped ? (
        <Written value={source} />
      ) : (
        <div className="answer-given">
          <Markdown source={source} />
        </div>
      )}
      <div>
        <Button look="link" onPress={() => setAsTyped(!isAsTyped)}>
          {text(isAsTyped ? "input.showFormatted" : "input.showAsTyped")}
        </Button>
      </div>
    </div>
  );
}

export function Written({ value }: { readonly value: string }) {
  return (
    <p className="answer-given preserve" dir="auto">
      {value || <em className="soft">{text("input.none")}</em>}
    </p>
  );
}
