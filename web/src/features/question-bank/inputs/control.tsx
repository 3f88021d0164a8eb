/** What the controls of all item types share. */
import { formulaPattern } from "../../../../../src/shared/text/plain-text.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { ShortText } from "../../../shared/markdown/short-text.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import type { ItemResponse, ItemScore, ItemSolution, ShownItem } from "../item-types.ts";
import "./messages.ts";

export interface ControlProps {
  readonly item: ShownItem;
  readonly response: ItemResponse;
  /** Replaces the whole response. Null if it can't be changed. */
  readonly answer: ((fields: Partial<ItemResponse>) => void) | null;
  readonly scores: ItemScore["parts"];
  /** How the server interpreted the mathematics that was typed. */
  readonly readings?: Pick<ItemScore, "reading" | "parts"> | null | undefined;
  readonly regions: ItemSolution["regions"];
  readonly imageUrl: (id: string) => string | null;
  /** The element with the question, which screen readers read with the control. */
  readonly questionId: string;
}

export const blankResponse: ItemResponse = { optionIds: [], text: "", parts: [], fileIds: [] };

/** The browser must not suggest or correct answers. */
export const unaided = {
  autoComplete: "off",
  autoCapitalize: "none",
  autoCorrect: "off",
  spellCheck: false,
} as const;

/** As much as the server accepts for a short text, a number or a gap. */
export const typedLengthMax = limitOf("quizzes.saveAnswer", "response.parts.value");

/** The value of one prompt or gap, and the function that changes it. */
export function partOf({ response, answer }: ControlProps, id: string) {
  const others = response.parts.filter((part) => part.id !== id);
  return {
    value: response.parts.find((part) => part.id === id)?.value ?? "",
    onChange:
      answer && ((value: string) => answer({ parts: value === "" ? others : [...others, { id, value }] })),
  };
}

/** Text that names a control. Browsers leave MathML out of names, so formulas are repeated as typed. */
export function LabelText({
  source,
  imageUrl,
}: { readonly source: string } & Pick<ControlProps, "imageUrl">) {
  const formulas = source.match(new RegExp(formulaPattern, "g"));
  return (
    <>
      <ShortText source={source} imageUrl={imageUrl} />
      {formulas && <span className="visually-hidden">{formulas.join(", ").replaceAll("$", "")}</span>}
    </>
  );
}

/** Says in words and color how good an answer is. */
export function Verdict({ fraction }: { readonly fraction: number }) {
  if (fraction >= 1) return <Badge tone="good">{text("input.correct")}</Badge>;
  return (
    <Badge tone={fraction > 0 ? "warm" : "danger"}>
      {text(fraction > 0 ? "input.partial" : "input.wrong")}
    </Badge>
  );
}

/** The verdict and feedback for one option, prompt or gap, once it's scored. */
export function PartScore({
  of,
  id,
}: {
  readonly of: Pick<ControlProps, "scores" | "imageUrl">;
  readonly id: string;
}) {
  const score = of.scores.find((part) => part.id === id);
  if (score === undefined) return null;
  return (
    <div className="answer-score">
      {score.needsPerson ? <Badge>{text("input.needsPerson")}</Badge> : <Verdict fraction={score.fraction} />}
      {score.feedback !== "" && <Markdown source={score.feedback} imageUrl={of.imageUrl} />}
    </div>
  );
}
