/** What new items and their parts start with. */
import type { ItemContent, ItemType, NewItem } from "../item-types.ts";

export type Option = ItemContent["options"][number];
export type Gap = ItemContent["gaps"][number];
export type Region = ItemContent["regions"][number];

export const newOption = (text = "", credit = 0): Option => ({
  id: crypto.randomUUID(),
  text,
  credit,
  feedback: "",
});
export const newAnswer = (text = ""): Gap["answers"][number] => ({
  text,
  match: "exact",
  credit: 1,
  feedback: "",
});
export const newNumber = (value = ""): Gap["numbers"][number] => ({
  value,
  match: "absolute",
  tolerance: 0,
  upTo: "",
  credit: 1,
  feedback: "",
});
export const newPrompt = ({ id: optionId }: Option) => ({
  id: crypto.randomUUID(),
  text: "",
  optionId,
  feedback: "",
});

/**
 * An answer key for each kind, so that people can switch kinds. The server drops what isn't used.
 * Without an `answer`, no option is correct: a preselected one could be saved by mistake.
 */
export function newKey(answer = "") {
  return {
    options: [newOption(answer, Number(answer !== "")), newOption(), newOption()],
    answers: [newAnswer(answer)],
    numbers: [newNumber(answer)],
    isCaseSensitive: false,
    typos: 0,
    shuffle: true,
  };
}

/** Correct options share the points, and wrong ones the deduction. So selecting everything earns nothing. */
export function balanced(options: readonly Option[]): Option[] {
  const correct = options.filter(({ credit }) => credit > 0).length;
  return options.map((option) => ({
    ...option,
    credit: option.credit > 0 ? 1 / correct : -1 / (options.length - correct),
  }));
}

/** Keeps as much of what was written as the other type can use. */
export function withType(content: ItemContent, type: ItemType): ItemContent {
  const written = content.type === "true_false" ? newKey().options : content.options;
  const correct = written.find(({ credit }) => credit > 0);
  let options = written.map((option) => ({ ...option, credit: Number(option === correct) }));
  if (type === "multiple_choice") options = balanced(written);
  if (type === "true_false")
    options = [
      { ...newOption("True"), id: "true" },
      { ...newOption("False"), id: "false" },
    ];
  const prompts = options.map(
    (option) => content.prompts.find(({ optionId }) => optionId === option.id) ?? newPrompt(option),
  );
  const first: Gap = { ...newKey(), id: "1", kind: "math", weight: 1 };
  // Steps and the gaps of a text can't replace each other.
  const gaps = type === "steps" ? [first] : content.type === "steps" ? [] : content.gaps;
  return { ...content, type, options, prompts, gaps, scoring: "partial" };
}

export function newItem(category: string[]): NewItem {
  const content: ItemContent = {
    ...newKey(),
    type: "single_choice",
    text: "",
    feedback: "",
    feedbackIfCorrect: "",
    feedbackIfPartial: "",
    feedbackIfWrong: "",
    hints: [],
    parameters: [],
    scoring: "partial",
    units: [],
    unitPenalty: 0,
    prompts: [],
    gaps: [],
    image: "",
    regions: [],
    modelAnswer: "",
    graderNotes: "",
    rubric: [],
    template: "",
    wordsMin: 0,
    wordsMax: 0,
    filesMax: 1,
    extensions: [],
  };
  return { content, title: "", category, tags: [], difficulty: "medium", points: 1 };
}
