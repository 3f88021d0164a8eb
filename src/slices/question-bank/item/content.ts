/** What an item asks, and its key. All types share one flat object, which JSON and proto both carry as it is. */
import { z } from "zod";
import { CriterionInput, criteriaMax } from "#slices/grading/api.ts";
import {
  ItemGap,
  ItemParameter,
  ItemPrompt,
  ItemRegion,
  ItemUnit,
  keyFields,
  listOf,
  MathVariable,
  partTextLengthMax,
} from "./parts.ts";

export const itemTextLengthMax = 20_000;
export const responseFilesMax = 10;

export const ItemType = z
  .enum([
    "single_choice",
    "multiple_choice",
    "true_false",
    "short_text",
    "numeric",
    "matching",
    "ordering",
    "gap_text",
    "hotspot",
    "essay",
    "file_upload",
    "math",
    "steps",
  ])
  .meta({ id: "ItemType" });
export type ItemType = z.output<typeof ItemType>;

const long = z.string().max(itemTextLengthMax);
const short = z.string().max(partTextLengthMax);

export const ItemContent = z
  .strictObject({
    type: ItemType,
    text: long.meta({
      description:
        "Markdown, with ![description](image:ID), gaps as [[1]], and parameters as {{a}} or {{=a*b}}.",
    }),
    feedback: long.default("").meta({ description: "For everyone, whatever they answered." }),
    feedbackIfCorrect: short.default(""),
    feedbackIfPartial: short.default(""),
    feedbackIfWrong: short.default(""),
    hints: listOf(short, 10).meta({ description: "One after each wrong try." }),
    parameters: listOf(ItemParameter, 20),
    variables: z.array(MathVariable).max(30).optional().meta({
      description: "Of mathematical answers. Those that aren't listed are found in the keys.",
    }),
    ...keyFields,
    scoring: z.enum(["partial", "all_or_nothing", "position"]).default("partial").meta({
      description:
        "In an ordering, `partial` counts the longest run in order, and `position` the exact places.",
    }),
    units: listOf(ItemUnit, 20),
    unitPenalty: z
      .number()
      .min(0)
      .max(1)
      .default(0)
      .meta({ description: "The share lost without a unit. 0 makes it optional." }),
    onlyListedUnits: z
      .boolean()
      .optional()
      .meta({ description: "Other units aren't converted, because converting is the task." }),
    prompts: listOf(ItemPrompt),
    gaps: listOf(ItemGap).meta({ description: "The gaps of a text, or the steps of a question." }),
    image: short.default("").meta({ description: "The image to point at, as ![description](image:ID)." }),
    regions: listOf(ItemRegion).meta({ description: "Where they overlap, the first counts." }),
    modelAnswer: long.default(""),
    graderNotes: long.default("").meta({ description: "Never shown to students." }),
    rubric: listOf(CriterionInput, criteriaMax).meta({
      description: "Its best levels together earn full points.",
    }),
    template: long.default("").meta({ description: "The text that an essay starts with." }),
    wordsMin: z.int().min(0).max(10_000).default(0),
    wordsMax: z.int().min(0).max(10_000).default(0).meta({ description: "0 for no limit." }),
    filesMax: z.int().min(1).max(responseFilesMax).default(1),
    extensions: listOf(z.string().regex(/^[a-z0-9]{1,12}$/, "Write it like pdf or docx."), 30).meta({
      description: "Empty for any file.",
    }),
  })
  .meta({ id: "ItemContent" });
export type ItemContent = z.output<typeof ItemContent>;
export type ItemContentInput = z.input<typeof ItemContent>;

const always = ["type", "text", "feedback", "parameters"] as const;
const scored = [...always, "feedbackIfCorrect", "feedbackIfPartial", "feedbackIfWrong", "hints"] as const;
const byHand = [...always, "modelAnswer", "graderNotes", "rubric"] as const;

/** The fields that each type uses. The others are reset when an item is saved. */
export const fieldsOfType: Readonly<Record<ItemType, readonly (keyof ItemContent)[]>> = {
  single_choice: [...scored, "options", "shuffle"],
  multiple_choice: [...scored, "options", "shuffle", "scoring"],
  true_false: [...scored, "options"],
  short_text: [...scored, "answers", "isCaseSensitive", "typos"],
  numeric: [...scored, "numbers", "units", "unitPenalty", "onlyListedUnits", "significantFigures"],
  matching: [...scored, "prompts", "options", "shuffle", "scoring"],
  ordering: [...scored, "options", "scoring"],
  gap_text: [...scored, "gaps", "scoring"],
  math: [...scored, "answers", "variables"],
  steps: [...scored, "gaps", "scoring", "variables"],
  hotspot: [...scored, "image", "regions"],
  essay: [...byHand, "template", "wordsMin", "wordsMax"],
  file_upload: [...byHand, "filesMax", "extensions"],
};

/** Whether a person has to grade the answers. */
export const isGradedByHand = (type: ItemType): boolean => fieldsOfType[type].includes("rubric");

export const blankItem = ItemContent.parse({ type: "essay", text: "" });

/** The content without what its type doesn't use. */
export function tidied(content: ItemContent): ItemContent {
  const used: ItemContent = {
    ...blankItem,
    ...Object.fromEntries(
      fieldsOfType[content.type].filter((name) => name in content).map((name) => [name, content[name]]),
    ),
  };
  const gaps = used.gaps.map((gap) => ({
    ...gap,
    options: gap.kind === "dropdown" ? gap.options : [],
    answers: gap.kind === "text" || gap.kind === "math" ? gap.answers : [],
    numbers: gap.kind === "number" ? gap.numbers : [],
  }));
  return { ...used, gaps };
}
