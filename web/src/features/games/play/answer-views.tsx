/** One answer, and how everyone answered. Players and the projector show the same, in different sizes. */
import { text } from "../../../ui/text.ts";
import type { Answer, Distribution, Question } from "../game-types.ts";
import { OptionText } from "./rich-text.tsx";
import { Shape } from "./shapes.tsx";

const colorCount = 8;

/** The chosen options in their order, or the typed text. */
export function AnswerView({ question, answer }: { readonly question: Question; readonly answer: Answer }) {
  if (answer.optionIds.length === 0)
    return (
      <p className="typed-answer" dir="auto">
        {answer.text}
      </p>
    );
  return (
    <ol className="chips" data-ordered={question.type === "ordering"}>
      {answer.optionIds.map((id) => {
        const index = question.options.findIndex((option) => option.id === id);
        return (
          <li key={id} data-color={index}>
            <Shape of={index} />
            <OptionText source={question.options[index]?.text ?? ""} />
          </li>
        );
      })}
    </ol>
  );
}

/** Bars for options and typed answers, and a cloud for words. */
export function DistributionView(props: {
  readonly question: Question;
  readonly distribution: Distribution;
}) {
  const { question, distribution } = props;
  const { counts, answered } = distribution;
  if (question.type === "word_cloud") return <WordCloud counts={counts} />;
  const isInjection = question.type === "ordering";
  const hasKey = question.type !== "poll";
  return (
    <ol className="bars">
      {counts.map(({ value, count, isCorrect }, at) => {
        const index = question.options.findIndex((option) => option.id === value);
        const option = question.options[index];
        return (
          <li
            key={`${isCorrect}${value}`}
            data-color={option ? index : isCorrect ? 3 : 1}
            data-wrong={hasKey && !isCorrect}
          >
            <span className="bar-fill" style={{ inlineSize: `${(100 * count) / Math.max(1, answered)}%` }} />
            {isInjection && <b>{at + 1}</b>}
            {option && <Shape of={index} />}
            <div className="grow" dir="auto">
              {option ? <OptionText source={option.text} /> : value}
            </div>
            {isCorrect && !isInjection && (
              <span className="bar-check">
                <Shape of="correct" />
                <span className="visually-hidden">{text("play.correct")}</span>
              </span>
            )}
            {isInjection ? <small>{text("host.inPlace", { count })}</small> : <Count count={count} />}
          </li>
        );
      })}
    </ol>
  );
}

function Count({ count, isHidden = false }: { readonly count: number; readonly isHidden?: boolean }) {
  return (
    <>
      {!isHidden && <b aria-hidden="true">{count}</b>}
      <span className="visually-hidden">{text("play.answers", { count })}</span>
    </>
  );
}

function WordCloud({ counts }: Pick<Distribution, "counts">) {
  const most = counts[0]?.count ?? 1;
  // Fewer words can be larger.
  const largestEm = counts.length > 15 ? 2.6 : 3.6;
  return (
    <ul className="cloud">
      {counts.map(({ value, count }, at) => (
        <li
          key={value}
          dir="auto"
          data-color={at % colorCount}
          // The most common words go in the middle.
          style={{
            order: at % 2 === 0 ? at : -at,
            fontSize: `${0.9 + (largestEm - 0.9) * (count / most)}em`,
          }}
        >
          {value}
          <Count count={count} isHidden />
        </li>
      ))}
    </ul>
  );
}
