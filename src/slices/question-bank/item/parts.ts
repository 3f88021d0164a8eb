/** The parts of an item: options, accepted answers, gaps, regions and parameters. */
import { z } from "zod";

/** How many parts of each kind one item can have. */
export const partsMax = 100;
export const partTextLengthMax = 4_000;
/** The most characters that a student can type as a short text, a number or into a gap. */
export const typedLengthMax = 500;

export const partIdField = z
  .string()
  .regex(/^[\w-]{1,40}$/, "Use up to 40 letters, digits and dashes.")
  .meta({
    description:
      "Stays the same in all versions. Name a new part as you like: it gets a random id when it's saved.",
  });
const shortText = z.string().max(partTextLengthMax).meta({
  description: "Shown as typed, except for `code`, $math$, images, and words in *italics* or **bold**.",
});
const feedback = z
  .string()
  .max(partTextLengthMax)
  .default("")
  .meta({ description: "Markdown, for students who give this answer." });
const credit = z.number().min(-1).max(1).meta({ description: "The share of the points, from -1 to 1." });
const formula = z.string().max(500);

/** A list that is empty by default. */
export const listOf = <Part extends z.ZodType>(part: Part, max = partsMax) =>
  z.array(part).max(max).default([]);

export const ItemOption = z
  .strictObject({ id: partIdField, text: shortText, credit: credit.default(0), feedback })
  .meta({ id: "ItemOption" });
export type ItemOption = z.output<typeof ItemOption>;

export const ItemPrompt = z
  .strictObject({ id: partIdField, text: shortText, optionId: z.string().max(40), feedback })
  .meta({ id: "ItemPrompt", description: "Something to match, and the option that belongs to it." });
export type ItemPrompt = z.output<typeof ItemPrompt>;

export const MathForm = z.enum(["any", "factored", "expanded", "simplified"]).meta({
  id: "MathForm",
  description:
    "As far as the key is: `factored` into as many factors, `expanded` into as few terms, or `simplified` to its length.",
});
export type MathForm = z.output<typeof MathForm>;

export const MathConstant = z.enum(["none", "optional", "required"]).meta({
  id: "MathConstant",
  description:
    "Unless it's `none`, answers may differ from the key by a constant. With `required` they must have + C, which is the default for a key in one variable that ends so.",
});
export type MathConstant = z.output<typeof MathConstant>;

export const MathVariable = z
  .strictObject({
    name: z
      .string()
      .max(50)
      .refine(
        (name) => /^\p{L}{1,20}(?:_?\d{1,9}|_[\p{L}\d]{1,20})?'{0,3}$/u.test(name),
        "Write it like x, v0, E_kin or theta.",
      ),
    kind: z.enum(["real", "positive", "whole"]).default("real"),
    min: z.number().optional(),
    max: z.number().optional(),
  })
  .meta({
    id: "MathVariable",
    description: "An answer must equal the key for these values of the variable.",
  });
export type MathVariable = z.output<typeof MathVariable>;

export const MathReason = z
  .enum([
    "equivalent",
    "different",
    "not_factored",
    "not_expanded",
    "not_simplified",
    "no_constant",
    "rounded",
    "other_variables",
    "unreadable",
    "ambiguous",
    "undecided",
  ])
  .meta({ id: "MathReason", description: "Why an answer is right or wrong. The last three need a person." });
export type MathReason = z.output<typeof MathReason>;

export const AcceptedText = z
  .strictObject({
    text: z.string().max(typedLengthMax),
    match: z.enum(["exact", "wildcard", "pattern"]).default("exact").meta({
      description:
        "In a wildcard, * is any text and \\* is a star. A pattern (RE2) must match the whole answer.",
    }),
    form: MathForm.optional(),
    constant: MathConstant.optional(),
    credit: credit.default(1),
    feedback,
  })
  .meta({ id: "AcceptedText" });
export type AcceptedText = z.output<typeof AcceptedText>;

export const AcceptedNumber = z
  .strictObject({
    value: formula.default("").meta({ description: "A number, or a formula such as sqrt(a^2 + b^2)." }),
    match: z.enum(["absolute", "relative", "range", "digits", "any"]).default("absolute").meta({
      description:
        "Within the tolerance, from `value` to `upTo`, equal in significant digits, or any number.",
    }),
    tolerance: z
      .number()
      .min(0)
      .default(0)
      .meta({ description: "An amount, a percentage if relative, or a count of digits." }),
    upTo: formula.default(""),
    credit: credit.default(1),
    feedback,
  })
  .meta({ id: "AcceptedNumber" });
export type AcceptedNumber = z.output<typeof AcceptedNumber>;

export const ItemUnit = z
  .strictObject({
    name: z.string().max(40),
    multiplier: z
      .number()
      .positive()
      .default(1)
      .meta({ description: "100 for cm, if the accepted numbers are in m." }),
  })
  .meta({ id: "ItemUnit" });
export type ItemUnit = z.output<typeof ItemUnit>;

export const significantFiguresField = z
  .int()
  .min(0)
  .max(14)
  .optional()
  .meta({ description: "How many a typed number must have. 0 for any." });

/** The key of a whole item or of one gap. */
export const keyFields = {
  options: listOf(ItemOption).meta({
    description: "To choose from, to match with, or in the correct order.",
  }),
  answers: listOf(AcceptedText).meta({
    description: "For typed text or mathematics. The first that matches counts.",
  }),
  isCaseSensitive: z.boolean().default(false),
  typos: z
    .int()
    .min(0)
    .max(2)
    .default(0)
    .meta({ description: "Typos to forgive, but none in numbers or short words." }),
  numbers: listOf(AcceptedNumber, 20).meta({
    description: "For a typed number. The first that matches counts.",
  }),
  significantFigures: significantFiguresField,
  shuffle: z.boolean().default(true).meta({ description: "Whether a quiz may shuffle the options." }),
};

export const GapKind = z.enum(["text", "number", "dropdown", "math"]).meta({ id: "GapKind" });

export const ItemGap = z
  .strictObject({
    id: partIdField.meta({
      description: "The gap 1 is where the text says [[1]]. Students can see this id.",
    }),
    kind: GapKind,
    prompt: feedback.unwrap().optional().meta({ description: "Of a step: what it asks, in Markdown." }),
    hint: feedback
      .unwrap()
      .optional()
      .meta({ description: "Of a step: Markdown that students can open at any time." }),
    weight: z.number().positive().max(1_000).default(1),
    ...keyFields,
  })
  .meta({ id: "ItemGap" });
export type ItemGap = z.output<typeof ItemGap>;

export const ImagePoint = z
  .strictObject({ x: z.number().min(0).max(1), y: z.number().min(0).max(1) })
  .meta({ id: "ImagePoint", description: "Shares of the width and height, from the top left." });
export type ImagePoint = z.output<typeof ImagePoint>;

export const ItemRegion = z
  .strictObject({
    id: partIdField,
    shape: z.enum(["rectangle", "ellipse", "polygon"]),
    points: listOf(ImagePoint).meta({
      description: "A polygon's corners, or two opposite corners of the shape's box.",
    }),
    label: z
      .string()
      .max(200)
      .default("")
      .meta({ description: "For students who choose from a list instead of pointing." }),
    credit: credit.default(1),
    feedback,
  })
  .meta({ id: "ItemRegion" });
export type ItemRegion = z.output<typeof ItemRegion>;

export const ItemParameter = z
  .strictObject({
    name: z.string().regex(/^[A-Za-z_]\w{0,29}$/, "Start with a letter, and use only letters and digits."),
    kind: z
      .enum(["range", "list", "column", "formula"])
      .default("range")
      .meta({ description: "Lists are drawn separately. All columns take their value from the same row." }),
    min: z.number().default(1),
    max: z.number().default(10),
    step: z.number().positive().default(1),
    values: listOf(z.number(), 200),
    formula: formula.default("").meta({ description: "Can use the parameters before it." }),
  })
  .meta({ id: "ItemParameter" });
export type ItemParameter = z.output<typeof ItemParameter>;
