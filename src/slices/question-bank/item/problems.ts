/** What must be fixed before an item can be saved. */

import type { Problem } from "#kernel/declare/errors.ts";
import { variableName } from "#shared/math/names.ts";
import { imageIdsIn, imageIn } from "#shared/questions/image-ids.ts";
import { pointIn } from "#shared/questions/regions.ts";
import { blankItem, type ItemContent, tidied } from "./content.ts";
import { formulaProblems } from "./formula-problems.ts";
import { patternSource } from "./match-text.ts";
import { mathKeyProblems } from "./math/explain.ts";
import type { AcceptedText, ItemGap, ItemOption } from "./parts.ts";
import { compilePattern, costOf, patternCostMax, patternSizeMax } from "./patterns.ts";
import { variantOf } from "./variant.ts";

const itemBytesMax = 128 * 1024;
const itemImagesMax = 50;
export const stepsMax = 12;
export const mathAnswersMax = 8;

const when = (isWrong: boolean, field: string, message: string): Problem[] =>
  isWrong ? [{ field, message }] : [];
const isEmpty = (text: string) => text.trim() === "";

/** Empty if students can answer the item and get full points. Fields are paths in the content. */
export function problemsOf(given: ItemContent): Problem[] {
  const content = tidied(given);
  if (Buffer.byteLength(JSON.stringify(content)) > itemBytesMax)
    return [{ field: "text", message: "This question is too long. Split it into several." }];
  return [
    ...when(isEmpty(content.text), "text", "Write the question."),
    ...when(imageIdsIn(content).length > itemImagesMax, "text", `Use at most ${itemImagesMax} images.`),
    ...content.hints.flatMap((hint, at) =>
      when(isEmpty(hint), `hints.${at}`, "Write the hint, or remove it."),
    ),
    ...variableProblems(content),
    ...problemsOfType(content),
    ...patternProblems(content),
    ...formulaProblems(content),
  ];
}

function problemsOfType(content: ItemContent): Problem[] {
  const { options, prompts, gaps, units, rubric } = content;
  switch (content.type) {
    case "single_choice":
      return choiceProblems(options, "options");
    case "true_false":
      return [
        ...choiceProblems(options, "options"),
        ...when(
          options
            .map(({ id }) => id)
            .sort()
            .join() !== "false,true",
          "options",
          "Give two options, with the ids true and false.",
        ),
      ];
    case "multiple_choice": {
      const total = options.reduce((sum, { credit }) => sum + Math.max(0, credit), 0);
      const isOff = total > 0 && content.scoring !== "all_or_nothing" && Math.abs(total - 1) > 0.011;
      return [
        ...listProblems(options, "options", 2),
        ...when(total === 0, "options", "Mark at least one option as correct."),
        ...when(isOff, "options", `The correct options add up to ${Math.round(total * 100)}%. Make it 100%.`),
      ];
    }
    case "short_text":
      return answerProblems(content.answers, "answers");
    case "math":
      return mathProblems(content, content.answers, "answers");
    case "steps":
      return [
        ...when(gaps.length === 0, "gaps", "Add at least one step."),
        ...when(gaps.length > stepsMax, "gaps", `Use at most ${stepsMax} steps.`),
        ...twice(
          gaps.map(({ id }) => id),
          "gaps",
        ),
        ...gaps
          .slice(0, stepsMax)
          .flatMap((gap, at) => [
            ...when(isEmpty(gap.prompt ?? ""), `gaps.${at}.prompt`, "Say what this step asks."),
            ...(gap.kind === "math"
              ? mathProblems(content, gap.answers, `gaps.${at}.answers`)
              : gapProblems(gap, `gaps.${at}`)),
          ]),
      ];
    case "numeric":
      return [
        ...keyProblems(content.numbers, "numbers"),
        ...units.flatMap(({ name }, at) => when(isEmpty(name), `units.${at}.name`, "Name the unit.")),
        ...twice(
          units.map(({ name }) => name),
          "units",
        ),
      ];
    case "ordering":
      return listProblems(options, "options", 2);
    case "matching":
      return [
        ...listProblems(prompts, "prompts", 1),
        ...listProblems(options, "options", 2),
        ...prompts.flatMap(({ optionId }, at) =>
          when(!options.some(({ id }) => id === optionId), `prompts.${at}.optionId`, "Give this a match."),
        ),
      ];
    case "gap_text":
      return [
        ...when(gaps.length === 0, "gaps", "Add at least one gap."),
        ...twice(
          gaps.map(({ id }) => id),
          "gaps",
        ),
        ...gaps.flatMap((gap, at) => [
          ...when(
            content.text.split(`[[${gap.id}]]`).length !== 2,
            "text",
            `Put [[${gap.id}]] in the text exactly once.`,
          ),
          ...when(
            gap.kind === "math",
            `gaps.${at}.kind`,
            "For mathematical answers, use a question with steps.",
          ),
          ...gapProblems(gap, `gaps.${at}`),
        ]),
      ];
    case "hotspot":
      return hotspotProblems(content);
    default: {
      const levels = rubric.flatMap((criterion) => criterion.levels);
      return [
        ...when(
          content.wordsMax > 0 && content.wordsMin > content.wordsMax,
          "wordsMax",
          "Can't be less than the minimum.",
        ),
        ...when(
          levels.length > 0 && levels.every(({ points }) => points === 0),
          "rubric",
          "Give at least one level some points.",
        ),
        ...twice(
          rubric.map(({ title }) => title),
          "rubric",
        ),
        ...twice(
          rubric.flatMap(({ criterionId }) => criterionId ?? []),
          "rubric",
        ),
        ...twice(
          levels.flatMap(({ levelId }) => levelId ?? []),
          "rubric",
        ),
      ];
    }
  }
}

function twice(names: readonly string[], field: string): Problem[] {
  const repeated = names.find((name, at) => names.indexOf(name) !== at);
  return when(repeated !== undefined, field, `“${repeated}” is used twice.`);
}

function emptyTexts(parts: readonly { text: string }[], field: string): Problem[] {
  return parts.flatMap(({ text }, at) =>
    when(isEmpty(text), `${field}.${at}.text`, "Fill in or remove empty rows."),
  );
}

function listProblems(
  parts: readonly { id: string; text: string }[],
  field: string,
  least: number,
): Problem[] {
  return [
    ...when(
      parts.length < least,
      field,
      least === 1 ? "Add at least one pair." : `Add at least ${least} options.`,
    ),
    ...emptyTexts(parts, field),
    ...twice(
      parts.map(({ id }) => id),
      field,
    ),
  ];
}

function keyProblems(parts: readonly { credit: number }[], field: string): Problem[] {
  return when(
    !parts.some(({ credit }) => credit === 1),
    field,
    "One answer must be correct, with 100% credit.",
  );
}

function choiceProblems(options: readonly ItemOption[], field: string): Problem[] {
  return [...listProblems(options, field, 2), ...keyProblems(options, field)];
}

function answerProblems(answers: readonly AcceptedText[], field: string): Problem[] {
  return [...emptyTexts(answers, field), ...keyProblems(answers, field)];
}

function variableProblems({ variables = [] }: ItemContent): Problem[] {
  return [
    ...twice(
      variables.map(({ name }) => variableName(name)),
      "variables",
    ),
    ...variables.flatMap(({ kind, min = -Infinity, max = Infinity }, at) => {
      const least = { real: min, positive: Math.max(0, min), whole: Math.ceil(min) }[kind];
      return when(
        (kind === "whole" ? Math.floor(max) : max) <= least,
        `variables.${at}.max`,
        "The range must have more than one value.",
      );
    }),
  ];
}

function mathProblems(
  { parameters, variables }: ItemContent,
  answers: readonly AcceptedText[],
  field: string,
): Problem[] {
  if (answers.length > mathAnswersMax)
    return [
      { field, message: `List at most ${mathAnswersMax} answers. Equivalent ones are accepted anyway.` },
    ];
  const variant = variantOf({ ...blankItem, type: "math", parameters, variables, answers: [...answers] }, 1);
  for (const [at, message] of mathKeyProblems(variant).entries())
    if (message !== null && !isEmpty(answers[at]?.text ?? ""))
      return [{ field: `${field}.${at}.text`, message }];
  return answerProblems(answers, field);
}

function gapProblems(gap: ItemGap, field: string): Problem[] {
  if (gap.kind === "dropdown") return choiceProblems(gap.options, `${field}.options`);
  return gap.kind === "text"
    ? answerProblems(gap.answers, `${field}.answers`)
    : keyProblems(gap.numbers, `${field}.numbers`);
}

function hotspotProblems({ image, regions }: ItemContent): Problem[] {
  return [
    ...when(imageIn(image) === null, "image", "Add an image."),
    ...keyProblems(regions, "regions"),
    ...twice(
      regions.map(({ id }) => id),
      "regions",
    ),
    ...regions.flatMap((region, at) =>
      when(
        pointIn(region) === undefined || (region.shape !== "polygon" && region.points.length !== 2),
        "regions",
        `Draw area ${at + 1} again.`,
      ),
    ),
  ];
}

/** Stops at the first one, so that a hostile item can't make us compile hundreds. */
function patternProblems(content: ItemContent): Problem[] {
  let [size, cost] = [0, 0];
  for (const [place, { answers, isCaseSensitive }] of [content, ...content.gaps].entries())
    for (const [at, { text, match }] of answers.entries()) {
      if (match !== "pattern") continue;
      const field = `${place === 0 ? "" : `gaps.${place - 1}.`}answers.${at}.text`;
      // A random value could become a repetition count, and make the pattern larger than we measured.
      if (content.parameters.length > 0 && text.includes("{{"))
        return [{ field, message: "A pattern can't use random values." }];
      // Measure the pattern in the form in which it will run. An invisible character could otherwise hide a repetition count.
      const source = patternSource(text);
      const pattern = compilePattern(source, isCaseSensitive);
      if (typeof pattern === "string") return [{ field, message: pattern }];
      size += pattern.programSize();
      cost += costOf(source, isCaseSensitive);
      if (size > patternSizeMax || cost > patternCostMax)
        return [{ field, message: "The patterns of this question are too large. Simplify them." }];
    }
  return [];
}
