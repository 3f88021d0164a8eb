/** The answers with which we try out a file's scoring rules. */
import { ItemResponse } from "../../item/answering.ts";
import type { ItemContent } from "../../item/content.ts";
import { tidyNumber } from "../../item/formula.ts";
import type { ItemGap } from "../../item/parts.ts";
import { boundsOf } from "../answers.ts";

/** The ids or typed text for each slot: a gap, a prompt, or the whole question. */
export type Answer = readonly (readonly string[])[];

export interface Slot {
  /** What students can answer here, each with the part of the item that scores it. */
  readonly candidates: readonly {
    readonly value: string;
    readonly part: { credit: number; feedback: string };
  }[];
  /** Answers that are nearly right, or just wrong. */
  readonly others: readonly string[];
}

export type Keyed = Pick<ItemGap, "options" | "answers" | "numbers" | "isCaseSensitive">;

export const keyedOf = (content: ItemContent): Keyed[] =>
  content.type === "gap_text" ? content.gaps : [content];
export const inOtherCase = (text: string): string =>
  text === text.toUpperCase() ? text.toLowerCase() : text.toUpperCase();

export function slotsOf(content: ItemContent): Slot[] {
  if (content.type !== "matching") return keyedOf(content).map(slotOf);
  // Options have no credit of their own in a matching, so each prompt gets copies.
  return content.prompts.map(() => slotOf({ ...content, options: structuredClone(content.options) }));
}

function slotOf({ options, answers, numbers }: Keyed): Slot {
  const bounds = numbers.map(boundsOf);
  const along = ([min, max]: [number, number], shares: number[]) =>
    shares.map((share) => tidyNumber(min + share * (max - min)));
  const numberFor = (at: number) => {
    const inside = along(bounds[at] ?? [0, 0], [0.5, 0.01, 0.99]);
    return (
      inside.find((value) => bounds.findIndex(([min, max]) => min <= value && value <= max) === at) ??
      inside[0]
    );
  };
  return {
    candidates: [
      ...options.map((part) => ({ value: part.id, part })),
      ...answers.map((part) => ({ value: part.text, part })),
      ...numbers.map((part, at) => ({ value: String(numberFor(at)), part })),
    ],
    others: [
      ...answers.flatMap(({ text }) => [inOtherCase(text), `${text} or not`]),
      // A file can leave the ends out of a range, and we can't.
      ...numbers.flatMap(({ match, value, upTo }) => (match === "range" ? [value, upTo] : [])),
      ...bounds
        .flatMap((each) => [...along(each, [-0.01, 0.01, 0.99, 1.01]), each[0] - 1e6, each[1] + 1e6])
        .map(String),
    ],
  };
}

/** With more options than this, there are too many combinations to try them all. */
const combinedMax = 8;

export const toggled = (ids: readonly string[], id: string): string[] =>
  ids.includes(id) ? ids.filter((each) => each !== id) : [...ids, id];

/** Answers that differ from this one in each way that can matter. */
export function trialsAround(best: Answer, { type, options }: ItemContent, slots: readonly Slot[]): Answer[] {
  const ids = options.map(({ id }) => id);
  const [chosen = []] = best;
  if (type === "ordering")
    return ids
      .flatMap((id, from) => ids.map((_, to) => [ids.toSpliced(from, 1).toSpliced(to, 0, id)]))
      .slice(0, 200)
      .concat([[ids.toReversed()]]);
  if (type === "multiple_choice")
    return ids.length > combinedMax
      ? ids.flatMap((id) => [[[id]], [toggled(chosen, id)]])
      : Array.from({ length: 2 ** ids.length - 1 }, (_, bits) => [
          ids.filter((_, at) => (bits + 1) & (1 << at)),
        ]);
  const valuesOf = ({ candidates, others }: Slot) => [...candidates.map(({ value }) => value), ...others];
  const worst: Answer = slots.map((slot, at) =>
    valuesOf(slot)
      .filter((value) => value !== best[at]?.[0])
      .slice(-1),
  );
  return slots
    .flatMap((slot, at): Answer[] => [
      ...valuesOf(slot).map((value) => best.with(at, [value])),
      worst.with(at, best[at] ?? []),
    ])
    .concat([worst], type === "gap_text" ? acrossGaps(best, slots) : []);
}

/** Rules can compare gaps, as in "name three, in any order". These answers move correct entries to other gaps. */
function acrossGaps(best: Answer, slots: readonly Slot[]): Answer[] {
  const first = best.slice(0, combinedMax);
  const accepts = (at: number, [entry]: readonly string[]) =>
    slots[at]?.candidates.some(({ value }) => value === entry);
  return first
    .flatMap((entry, from): Answer[] => [
      [...best.slice(from), ...best.slice(0, from)],
      best.map(() => entry),
      ...first.slice(0, from).map((other, to) => best.with(to, entry).with(from, other)),
    ])
    .filter((answer) => answer.every((entry, at) => accepts(at, entry)));
}

const blank = ItemResponse.parse({});

/** The answer as a student would send it. */
export function responseOf({ type, gaps, prompts }: ItemContent, answer: Answer): ItemResponse {
  const [first = []] = answer;
  if (type === "short_text" || type === "numeric") return { ...blank, text: first[0] ?? "" };
  const parts = [...gaps, ...prompts].map(({ id }, at) => ({ id, value: answer[at]?.[0] ?? "" }));
  return parts.length > 0 ? { ...blank, parts } : { ...blank, optionIds: [...first] };
}
