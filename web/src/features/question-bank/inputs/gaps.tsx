/** A text with fields in it. Where no field fits, as in a formula, the gap shows its number and the field follows below. */
import { useId, useMemo } from "react";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { tokensOf } from "../../../shared/markdown/markdown-tokens.ts";
import { QuantityHint } from "../../../shared/quantities/quantity-hint.tsx";
import { text } from "../../../ui/text.ts";
import type { ShownItem } from "../item-types.ts";
import { type ControlProps, PartScore, partOf, typedLengthMax, unaided } from "./control.tsx";
import { OptionSelect } from "./option-select.tsx";

/** Private-use characters, because Markdown would read brackets as links. */
const markerOf = (at: number) => `\uE000${at}\uE001`;
const boxOf = (at: number) => `\\boxed{\\text{${text("input.gap", { number: at + 1 })}}}`;
const marker = /\uE000(\d+)\uE001/;

export function Gaps(props: ControlProps) {
  const { item, imageUrl } = props;
  const { source, below } = useMemo(() => layoutOf(item), [item]);
  const fill = (run: string) =>
    run
      .split(marker)
      .map((segment, at) => (at % 2 === 0 ? segment : <Gap key={segment} of={props} at={Number(segment)} />));
  return (
    <div className="stack-tight" dir="auto">
      <Markdown source={source} imageUrl={imageUrl} fill={fill} />
      {below.map((at) => (
        <div key={at} className="row">
          {text("input.gap", { number: at + 1 })}
          <Gap of={props} at={at} />
        </div>
      ))}
    </div>
  );
}

function layoutOf({ text, gaps }: ShownItem) {
  const marked = gaps.reduce((source, { id }, at) => source.replace(`[[${id}]]`, markerOf(at)), text);
  const plain = plainRunsOf(tokensOf(marked));
  const below = [...gaps.keys()].filter((at) => !plain.includes(markerOf(at)));
  return { below, source: below.reduce((source, at) => source.replace(markerOf(at), boxOf(at)), marked) };
}

/** All text in these tokens that can hold a field. */
function plainRunsOf(node: unknown): string {
  if (typeof node !== "object" || node === null || "href" in node) return "";
  if ("text" in node && !("tokens" in node)) return String(node.text);
  return Object.values(node).map(plainRunsOf).join("");
}

function Gap({ of, at }: { readonly of: ControlProps; readonly at: number }) {
  const hintId = useId();
  const gap = of.item.gaps[at];
  if (gap === undefined) return null;
  const label = text("input.gap", { number: at + 1 });
  const { value, onChange } = partOf(of, gap.id);
  const hasHint = gap.kind === "number" && onChange !== null;
  return (
    <span className="answer-gap">
      {gap.kind === "dropdown" ? (
        <OptionSelect of={of} partId={gap.id} options={gap.options} aria-label={label} />
      ) : (
        <input
          {...unaided}
          className="input"
          aria-label={label}
          aria-describedby={hasHint ? hintId : undefined}
          size={Math.max(10, value.length)}
          maxLength={typedLengthMax}
          readOnly={onChange === null}
          value={value}
          onChange={({ target }) => onChange?.(target.value)}
        />
      )}
      {hasHint && (
        <QuantityHint
          isBrief
          id={hintId}
          value={value}
          language={of.response.language}
          units={[]}
          significantFigures={gap.significantFigures}
        />
      )}
      <PartScore of={of} id={gap.id} />
    </span>
  );
}
