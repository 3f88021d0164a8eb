/** An open question on a player's device. Options are chosen by a tap, or with the keys 1 to 8. */
import { type KeyboardEvent, type ReactNode, useState } from "react";
import { plainShortText } from "../../../../../src/shared/text/short-text.ts";
import { answerLanguage } from "../../../shared/math/answer-language.ts";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import type { Answer, Question } from "../game-types.ts";
import { LineForm } from "./line-form.tsx";
import { OptionText, QuestionCard } from "./rich-text.tsx";
import { type Problem, Scene } from "./scene.tsx";
import { Shape } from "./shapes.tsx";

const typedLengthMax = limitOf("games.game.answer", "text");
const wordLengthMax = 30;

interface AskProps {
  readonly question: Question;
  readonly title: string;
  readonly timer: ReactNode;
  readonly onAnswer: (answer: Answer) => Promise<Problem | null>;
}

export function Ask(props: AskProps) {
  return props.question.options.length === 0 ? <AskTyped {...props} /> : <AskOptions {...props} />;
}

function AskTyped({ question, title, timer, onAnswer }: AskProps) {
  const { type, needsUnit, significantFigures: figures } = question;
  const hasNumberPad = type === "numeric" && !needsUnit;
  const label = typedLabel(question);
  return (
    <Scene kind="question" title={title} top={timer}>
      <QuestionCard source={question.text} />
      <LineForm
        label={figures === undefined ? label : `${label} · ${text("play.figures", { figures })}`}
        action={text("play.submit")}
        hasSignKey={hasNumberPad}
        field={{
          inputMode: hasNumberPad ? "decimal" : "text",
          autoCapitalize: "none",
          maxLength: type === "word_cloud" ? wordLengthMax : typedLengthMax,
        }}
        onSubmit={(typed) =>
          onAnswer({ optionIds: [], text: typed, ...(type === "numeric" && { language: answerLanguage }) })
        }
      />
    </Scene>
  );
}

function typedLabel({ type, unit, needsUnit }: Question): string {
  if (type === "word_cloud") return text("play.word");
  if (needsUnit) return text("play.withUnit");
  return unit === "" ? text(`play.type.${type}`) : text("play.inUnit", { unit });
}

function AskOptions({ question: { type, text: source, options }, title, timer, onAnswer }: AskProps) {
  const [chosen, setChosen] = useState<string[]>([]);
  const [isPending, setPending] = useState(false);
  const [problem, setProblem] = useState<Problem | null>(null);
  const takesSeveral = type === "multiple_choice" || type === "ordering";
  const isComplete = type === "ordering" ? chosen.length === options.length : chosen.length > 0;

  async function submit(optionIds: string[]) {
    if (isPending) return;
    setChosen(optionIds);
    setPending(true);
    setProblem(await onAnswer({ optionIds, text: "" }));
    setPending(false);
  }

  function choose(id: string) {
    if (!takesSeveral) void submit([id]);
    else if (!isPending)
      setChosen((ids) => (ids.includes(id) ? ids.filter((other) => other !== id) : [...ids, id]));
  }

  function press({ key, target, currentTarget, ctrlKey, metaKey, altKey, repeat }: KeyboardEvent) {
    if (ctrlKey || metaKey || altKey || repeat) return;
    const option = options[Number(key) - 1];
    if (option !== undefined) choose(option.id);
    if (key === "Enter" && target === currentTarget && isComplete) void submit(chosen);
  }

  return (
    <Scene kind="question" title={title} top={timer} onKeyDown={press}>
      <QuestionCard source={source} />
      <p className={problem === null ? "hint" : "problem"} aria-live="polite">
        {isPending ? text("play.sending") : (problem?.message ?? text(`play.type.${type}`))}
      </p>
      <div
        className="tiles"
        data-wide={type === "ordering" || options.some((option) => option.text.length > 28)}
        data-pending={isPending}
      >
        {options.map(({ id, text: label }, index) => {
          const position = chosen.indexOf(id) + 1;
          const isPlaced = type === "ordering" && position > 0;
          return (
            <button
              key={id}
              type="button"
              className="tile"
              data-color={index}
              data-chosen={position > 0}
              aria-pressed={takesSeveral ? position > 0 : undefined}
              aria-keyshortcuts={`${index + 1}`}
              aria-label={
                plainShortText(label) + (isPlaced ? `, ${text("play.position", { number: position })}` : "")
              }
              onClick={() => choose(id)}
            >
              <Shape of={index} />
              <OptionText source={label} />
              {takesSeveral && (
                <span className="tile-mark" data-position={isPlaced ? position : undefined}>
                  {!isPlaced && position > 0 && <Shape of="correct" />}
                </span>
              )}
            </button>
          );
        })}
      </div>
      {takesSeveral && (
        <button type="button" className="action" disabled={!isComplete} onClick={() => void submit(chosen)}>
          {text("play.submit")}
        </button>
      )}
    </Scene>
  );
}
