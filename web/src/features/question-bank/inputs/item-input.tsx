/** A question as students see it, with the controls for its type. */
import { type ReactNode, useId } from "react";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { imageUrlOf } from "../../../shared/markdown/markdown-image.tsx";
import { answerLanguage } from "../../../shared/math/answer-language.ts";
import { text } from "../../../ui/text.ts";
import type { ItemImage, ItemResponse, ItemScore, ItemSolution, ShownItem } from "../item-types.ts";
import { Choices } from "./choices.tsx";
import { blankResponse, type ControlProps } from "./control.tsx";
import { Gaps } from "./gaps.tsx";
import { Hotspot } from "./hotspot.tsx";
import { Matching } from "./matching.tsx";
import { MathAnswer, Steps } from "./math.tsx";
import { Ordering } from "./ordering.tsx";
import { Essay, ShortAnswer } from "./typed.tsx";
import "./inputs.css";

export interface ItemInputProps {
  readonly item: ShownItem;
  readonly images: readonly ItemImage[];
  readonly response: ItemResponse | null;
  /** Gets null for an empty answer. Without it, the answer can't be changed. */
  readonly onChange?: ((response: ItemResponse | null) => void) | undefined;
  /** Shows a verdict and feedback at each option, prompt or gap. */
  readonly score?: Pick<ItemScore, "fraction" | "parts" | "reading"> | null | undefined;
  /** Shows how mathematics was read, where there should be no verdicts. By default, `score` says so. */
  readonly readings?: ControlProps["readings"];
  /** Outlines these on a hotspot's image. */
  readonly regions?: ItemSolution["regions"];
  /** For a second answer to the same question, such as the solution. */
  readonly hidesQuestion?: boolean;
}

const controls: Readonly<Record<ShownItem["type"], (props: ControlProps) => ReactNode>> = {
  single_choice: Choices,
  multiple_choice: Choices,
  true_false: Choices,
  short_text: ShortAnswer,
  numeric: ShortAnswer,
  matching: Matching,
  ordering: Ordering,
  gap_text: Gaps,
  hotspot: Hotspot,
  essay: Essay,
  file_upload: FileRule,
  math: MathAnswer,
  steps: Steps,
};

const typesWithNumbers: readonly ShownItem["type"][] = ["numeric", "gap_text", "math", "steps"];

export function ItemInput({
  item,
  images,
  response,
  onChange,
  score,
  readings = score,
  regions = [],
  hidesQuestion,
}: ItemInputProps) {
  const questionId = useId();
  const imageUrl = imageUrlOf(images);
  const Control = controls[item.type];
  // If everything is correct, saying so once is enough.
  const scores = score?.parts.filter(({ feedback }) => score.fraction !== 1 || feedback !== "") ?? [];
  function answer(fields: Partial<ItemResponse>) {
    const next = { ...blankResponse, ...fields };
    if (JSON.stringify(next) === JSON.stringify(blankResponse)) return onChange?.(null);
    // An answer keeps its language, so that 1.250 doesn't change its value on another device.
    const language = response?.language ?? answerLanguage;
    onChange?.(typesWithNumbers.includes(item.type) ? { ...next, language } : next);
  }
  return (
    <div className="answer stack">
      {item.type !== "gap_text" && (
        <div id={questionId} dir="auto" hidden={hidesQuestion}>
          <Markdown source={item.text} imageUrl={imageUrl} />
        </div>
      )}
      <Control
        item={item}
        response={response ?? blankResponse}
        answer={onChange === undefined ? null : answer}
        scores={scores}
        readings={readings}
        regions={regions}
        imageUrl={imageUrl}
        questionId={questionId}
      />
    </div>
  );
}

/** Files belong to an attempt, so its page adds the field for them. */
function FileRule({ item }: ControlProps) {
  const endings = item.extensions.map((extension) => `.${extension}`).join(", ");
  return (
    <p className="field-hint">
      {[text("input.files", { count: item.filesMax }), endings].filter(Boolean).join(" · ")}
    </p>
  );
}
