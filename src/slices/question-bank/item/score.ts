/** Scores an answer. Options that the item doesn't have count for nothing. */

import { contains, listedRegions } from "#shared/questions/regions.ts";
import type { ItemResponse, ItemScore } from "./answering.ts";
import { isGradedByHand } from "./content.ts";
import { calculate } from "./formula.ts";
import { formulasOf } from "./match-number.ts";
import { matchText } from "./match-text.ts";
import { questionOfStep } from "./math/key.ts";
import { matchMath } from "./math/match-math.ts";
import { type ItemGap, type ItemOption, typedLengthMax } from "./parts.ts";
import { matchNumeric } from "./quantities/match-numeric.ts";
import { isBlank } from "./response.ts";
import type { Variant } from "./variant.ts";
import { saysTheSame } from "./wording.ts";

/** Without a credit, a person has to grade it. */
type Match =
  { readonly credit: number | null; readonly feedback: string; readonly reading?: string } | undefined;

const sum = (numbers: readonly number[]) => numbers.reduce((all, each) => all + each, 0);
const readingOf = (match: Match) => (match?.reading === undefined ? {} : { reading: match.reading });
const whole = (match: Match): ItemScore => ({
  fraction: match === undefined ? 0 : match.credit,
  feedback: match?.feedback ?? "",
  parts: [],
  ...readingOf(match),
});
const part = (id: string, match: Match) => ({
  id,
  fraction: match?.credit ?? 0,
  feedback: match?.feedback ?? "",
  ...readingOf(match),
  ...(match?.credit === null && { needsPerson: true }),
});
const paragraphs = (...texts: string[]) => texts.filter((text) => text !== "").join("\n\n");

/** The part with the most credit, and of those the first. */
export const bestOf = <Part extends { readonly credit: number }>(parts: readonly Part[]): Part | undefined =>
  parts.toSorted((one, other) => other.credit - one.credit)[0];

/** The share of the points and the feedback. A blank answer gets 0, also for an essay. */
export function score(variant: Variant, response: ItemResponse | null): ItemScore {
  if (response === null || isBlank(response)) return whole(undefined);
  if (isGradedByHand(variant.type) || lacksKey(variant)) return { fraction: null, parts: [], feedback: "" };
  const scored = scoreByType(variant, response);
  if (scored.fraction === null) return scored;
  const share = Math.round(scored.fraction * 1e9) / 1e9;
  const fraction = variant.scoring === "all_or_nothing" && share < 1 ? 0 : share;
  const ifNotCorrect = fraction > 0 ? variant.feedbackIfPartial : variant.feedbackIfWrong;
  const feedback = paragraphs(scored.feedback, fraction === 1 ? variant.feedbackIfCorrect : ifNotCorrect);
  return { ...scored, fraction, feedback };
}

/** A rare draw can divide by zero. That isn't the student's fault, so a person decides. */
export function lacksKey({ numbers, gaps, values }: Variant): boolean {
  return [...numbers, ...gaps.flatMap((gap) => gap.numbers)]
    .filter(({ credit }) => credit > 0)
    .flatMap(formulasOf)
    .some(([, formula]) => calculate(formula, values).problem !== null);
}

function scoreByType(variant: Variant, response: ItemResponse): ItemScore {
  const { optionIds, point } = response;
  const typed = response.text.slice(0, typedLengthMax);
  const given = (id: string) => response.parts.find((each) => each.id === id)?.value ?? "";
  switch (variant.type) {
    case "multiple_choice":
      return scoreChoices(variant, optionIds);
    case "short_text": {
      const match = matchText(variant, typed);
      // The key *peat* also fits the question "Is it peat or sand?".
      const isCopy = match?.match !== "exact" && saysTheSame(typed, variant.text);
      return whole(isCopy && (match?.credit ?? 0) > 0 ? { credit: null, feedback: "" } : match);
    }
    case "math":
      return whole(matchMath(variant, typed, response));
    case "numeric":
      return whole(matchNumeric(variant, typed, response.language));
    case "ordering":
      return scoreOrder(variant, optionIds);
    case "matching":
      return mean(
        variant.prompts.map(({ id, optionId, feedback }) => {
          const isCorrect = alike(variant.options, given(id)).some((option) => option.id === optionId);
          return part(id, given(id) === "" ? undefined : { credit: Number(isCorrect), feedback });
        }),
      );
    case "gap_text":
    case "steps":
      return mean(
        variant.gaps.map((gap) => part(gap.id, matchGap(variant, gap, given(gap.id), response))),
        variant.gaps.map(({ weight }) => weight),
      );
    case "hotspot":
      return whole(
        point === undefined
          ? listedRegions(variant.regions).find(({ id }) => id === optionIds[0])
          : variant.regions.find((region) => contains(region, point)),
      );
    default: {
      const parts = optionIds.map((id) => part(id, bestOf(alike(variant.options, id))));
      return { fraction: parts.length === 1 ? (parts[0]?.fraction ?? 0) : 0, parts, feedback: "" };
    }
  }
}

/** The options that read like this one. Students can't tell them apart, so any of them will do. */
function alike(options: readonly ItemOption[], id: string | undefined): ItemOption[] {
  const chosen = options.find((option) => option.id === id);
  return options.filter(({ text }) => text === chosen?.text);
}

function mean(parts: ItemScore["parts"], weights = parts.map(() => 1)): ItemScore {
  if (parts.some(({ needsPerson }) => needsPerson)) return { fraction: null, parts, feedback: "" };
  const earned = sum(parts.map(({ fraction }, at) => fraction * (weights[at] ?? 0)));
  return { fraction: Math.max(0, earned / sum(weights)), parts, feedback: "" };
}

function matchGap(variant: Variant, gap: ItemGap, given: string, { language }: ItemResponse): Match {
  const { values } = variant;
  if (gap.kind === "dropdown") return bestOf(alike(gap.options, given));
  if (gap.kind === "math") return matchMath(questionOfStep(variant, gap), given, { language });
  if (gap.kind === "text") return matchText(gap, given);
  return matchNumeric(
    { ...gap, text: gap.prompt ?? variant.text, values, units: [], unitPenalty: 0 },
    given,
    language,
  );
}

function scoreChoices({ options, scoring }: Variant, ids: readonly string[]): ItemScore {
  const chosen = options.filter(({ id }) => ids.includes(id));
  const isExact = options.every((option) => option.credit > 0 === chosen.includes(option));
  // Three times 33.3% must be full points.
  const share =
    sum(chosen.map(({ credit }) => credit)) / sum(options.map(({ credit }) => Math.max(0, credit)));
  const parts = chosen.map(({ id, credit, feedback }) => ({ id, fraction: Number(credit > 0), feedback }));
  return {
    fraction: scoring === "all_or_nothing" ? Number(isExact) : Math.max(0, share),
    parts,
    feedback: "",
  };
}

function scoreOrder({ options, scoring }: Variant, ids: readonly string[]): ItemScore {
  const given = [...new Set(ids)].flatMap((id) => options.find((option) => option.id === id) ?? []);
  const inPlace = given.filter(({ text }, at) => text === options[at]?.text);
  const correct = scoring === "position" ? inPlace : longestRun(given, options);
  const parts = given.map((option) =>
    part(option.id, { ...option, credit: Number(correct.includes(option)) }),
  );
  return { fraction: correct.length / options.length, parts, feedback: "" };
}

/** The longest common subsequence, so that one misplaced option doesn't make all the others wrong. One alone is no run. */
function longestRun(given: readonly ItemOption[], key: readonly ItemOption[]): ItemOption[] {
  let above: ItemOption[][] = [];
  for (const option of given) {
    const row: ItemOption[][] = [];
    for (const [at, { text }] of key.entries()) {
      const [left = [], up = [], diagonal = []] = [row[at - 1], above[at], above[at - 1]];
      const longer = left.length > up.length ? left : up;
      row.push(text === option.text ? [...diagonal, option] : longer);
    }
    above = row;
  }
  const run = above.at(-1) ?? [];
  return run.length > 1 ? run : [];
}
