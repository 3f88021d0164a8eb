/** A mathematical answer, and a question in steps. */
import { useId } from "react";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { MathField } from "../../../shared/math/math-field.tsx";
import { QuantityHint } from "../../../shared/quantities/quantity-hint.tsx";
import { text } from "../../../ui/text.ts";
import type { ShownItem } from "../item-types.ts";
import { type ControlProps, PartScore, partOf, typedLengthMax, unaided } from "./control.tsx";
import { OptionSelect } from "./option-select.tsx";
import { Written } from "./typed.tsx";

const formHint = (form: ShownItem["form"]) =>
  form === undefined || form === "any" ? undefined : text(`input.form.${form}`);

export function MathAnswer({ item, response, answer, questionId }: ControlProps) {
  if (answer === null) return <Written value={response.text} />;
  return (
    <MathField
      label={text("input.answer")}
      describedBy={questionId}
      hint={formHint(item.form)}
      maxLength={typedLengthMax}
      value={response.text}
      onChange={(typed) => answer({ text: typed })}
    />
  );
}

export function Steps(props: ControlProps) {
  return (
    <ol className="answer-steps">
      {props.item.gaps.map((step, at) => (
        <Step key={step.id} of={props} step={step} label={text("input.step", { number: at + 1 })} />
      ))}
    </ol>
  );
}

function Step({
  of,
  step,
  label,
}: {
  readonly of: ControlProps;
  readonly step: ShownItem["gaps"][number];
  readonly label: string;
}) {
  const promptId = useId();
  const hintId = useId();
  const { value, onChange } = partOf(of, step.id);

  function control() {
    if (step.kind === "dropdown")
      return <OptionSelect of={of} partId={step.id} options={step.options} aria-label={label} />;
    if (onChange === null) return <Written value={value} />;
    if (step.kind === "math")
      return (
        <MathField
          label={label}
          describedBy={promptId}
          hint={formHint(step.form)}
          maxLength={typedLengthMax}
          value={value}
          onChange={onChange}
        />
      );
    return (
      <label className="field answer-short">
        <span className="field-label">{label}</span>
        <input
          {...unaided}
          className="input"
          dir="auto"
          aria-describedby={step.kind === "number" ? `${promptId} ${hintId}` : promptId}
          maxLength={typedLengthMax}
          value={value}
          onChange={({ target }) => onChange(target.value)}
        />
      </label>
    );
  }

  return (
    <li>
      <div className="stack-tight">
        <div id={promptId} dir="auto">
          <Markdown source={step.prompt ?? ""} imageUrl={of.imageUrl} />
        </div>
        {control()}
        {step.kind === "number" && onChange !== null && (
          <QuantityHint
            id={hintId}
            value={value}
            language={of.response.language}
            units={[]}
            significantFigures={step.significantFigures}
          />
        )}
        {step.hint && onChange !== null && (
          <details>
            <summary>{text("input.stepHint")}</summary>
            <Markdown source={step.hint} imageUrl={of.imageUrl} />
          </details>
        )}
        <PartScore of={of} id={step.id} />
      </div>
    </li>
  );
}
