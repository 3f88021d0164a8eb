/** A mathematical answer, and a question in steps. */
import { useId } from "react";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { MathField } from "../../../shared/math/math-field.tsx";
import { ReadAs } from "../../../shared/math/read-as.tsx";
import { usePreview } from "../../../shared/math/use-preview.ts";
import { QuantityHint } from "../../../shared/quantities/quantity-hint.tsx";
import { text } from "../../../ui/text.ts";
import type { ItemResponse, ShownItem } from "../item-types.ts";
import { type ControlProps, PartScore, partOf, typedLengthMax, unaided } from "./control.tsx";
import { OptionSelect } from "./option-select.tsx";
import { Written } from "./typed.tsx";

const formHint = (form: ShownItem["form"]) =>
  form === undefined || form === "any" ? undefined : text(`input.form.${form}`);

export function MathAnswer({ item, response, answer, readings, questionId }: ControlProps) {
  if (answer === null) return <WrittenMath value={response.text} reading={readings?.reading} />;
  return (
    <MathField
      label={text("input.answer")}
      describedBy={questionId}
      hint={formHint(item.form)}
      variables={item.variables}
      language={response.language}
      maxLength={typedLengthMax}
      value={response.text}
      onChange={(typed) => answer({ text: typed })}
    />
  );
}

/** The reading is the stored one, which was graded. Today's grammar might read the text differently. */
function WrittenMath({ value, reading }: { readonly value: string; readonly reading: string | undefined }) {
  return (
    <div className="stack-tight">
      <Written value={value} />
      {reading !== undefined && value.trim() !== "" && <ReadAs tex={reading} />}
    </div>
  );
}

/** Returns a test for whether the response to the item at a position has mathematics that can't be read. */
export function useIsUnclear(items: readonly ShownItem[]) {
  const previewOf = usePreview(items.some(({ type }) => type === "math" || type === "steps"));
  return (position: number, response: ItemResponse | null): boolean => {
    const item = items[position];
    if (previewOf === undefined || item === undefined || response === null) return false;
    const isUnclear = ({ variables = [] }: Pick<ShownItem, "variables">, typed = "") =>
      typed.trim() !== "" && previewOf(typed, { variables, language: response.language }).unclear !== null;
    if (item.type === "math") return isUnclear(item, response.text);
    return item.gaps.some(
      (gap) => gap.kind === "math" && isUnclear(gap, response.parts.find(({ id }) => id === gap.id)?.value),
    );
  };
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
    if (onChange === null)
      return (
        <WrittenMath value={value} reading={of.readings?.parts.find(({ id }) => id === step.id)?.reading} />
      );
    if (step.kind === "math")
      return (
        <MathField
          label={label}
          describedBy={promptId}
          hint={formHint(step.form)}
          variables={step.variables}
          language={of.response.language}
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
