/** How well one item works, and whether it looks wrong. */
import { mean } from "simple-statistics";
import { discriminationOf, studentsEnough, studentsMin } from "#slices/grading/api.ts";
import type { ItemContent, ItemResponse } from "#slices/question-bank/api.ts";
import type { ItemStatistics } from "./statistics-schema.ts";

/** One student's answer to the item. */
export interface Observation {
  /** The student's share of the item's points, from 0 to 1. */
  readonly share: number;
  /** Their share of the points for all their other items. Null if there are none. */
  readonly rest: number | null;
  readonly response: ItemResponse | null;
  /** The version that they saw, if it may differ from the newest. */
  readonly seen?: ItemContent | undefined;
}

type Analysis = Pick<
  ItemStatistics,
  "answers" | "blank" | "facility" | "discrimination" | "choices" | "findings"
>;
type Choice = Analysis["choices"][number];
type Finding = Analysis["findings"][number];

const typedAnswersMax = 8;
/** Below this, Ebel (1965) calls an item poor. */
const discriminationMin = 0.2;

/** An item is only said to discriminate badly if chance is an unlikely explanation. */
export function analyzeItem(content: ItemContent, given: readonly Observation[]): Analysis {
  const { item, observed } = withoutLoneGap(content, given);
  const answers = observed.length;
  const facility = answers === 0 ? null : mean(observed.map(({ share }) => share));
  const discrimination = discriminationOf(observed);
  const choices = choicesOf(item, observed);
  const blank = observed.filter(({ response }) => response === null).length;
  const numbers = { answers, blank, facility, discrimination: discrimination?.value ?? null, choices };
  if (facility === null || answers < studentsMin) return { ...numbers, findings: [] };
  const facts = { answers, facility, choices, atMost: discrimination?.atMost ?? 1 };
  const isSkipped = blank > answers / 2;
  const suspicion: Remark | null = isSkipped ? { kind: "skipped", choice: "" } : suspicionOf(item, facts);
  const findings =
    suspicion === null
      ? remarksOn(facts).map((remark) => ({ ...remark, isSuspicious: false }))
      : [{ ...suspicion, isSuspicious: true }];
  return { ...numbers, findings };
}

const typeOfGap = { dropdown: "single_choice", text: "short_text", number: "numeric", math: "math" } as const;

/** A text with one gap, like most generated questions, is a choice or a typed answer in another form. */
function withoutLoneGap(item: ItemContent, observed: readonly Observation[]) {
  const [gap, second] = item.gaps;
  if (gap === undefined || second !== undefined) return { item, observed };
  const { kind, options, isCaseSensitive } = gap;
  const unwrapped = (response: ItemResponse): ItemResponse => {
    const value = response.parts[0]?.value ?? "";
    return { ...response, optionIds: [value], text: value };
  };
  return {
    item: { ...item, type: typeOfGap[kind], options, isCaseSensitive },
    observed: observed.map((each) => ({ ...each, response: each.response && unwrapped(each.response) })),
  };
}

interface Facts extends Pick<Analysis, "answers" | "choices"> {
  readonly facility: number;
  /** The highest discrimination that is plausible. */
  readonly atMost: number;
}
type Remark = Pick<Finding, "kind" | "choice">;

function suspicionOf(item: ItemContent, { answers, facility, choices, atMost }: Facts): Remark | null {
  const byCount = choices.toSorted((one, other) => other.count - one.count);
  const key = byCount.findLast(({ isCorrect }) => isCorrect);
  const rival = byCount.find(({ isCorrect }) => !isCorrect);
  if (rival !== undefined && rival.count >= answers / 3) {
    if (item.options.length === 0) return { kind: "common_answer", choice: rival.text };
    const isPopular = rival.count > (key?.count ?? 0);
    const isOfStronger = (rival.restMean ?? 0) > (key?.restMean ?? 0);
    if (isOfStronger && (isPopular || atMost < 0)) return { kind: "other_key", choice: rival.text };
  }
  if (atMost < 0) return { kind: "negative", choice: "" };
  return facility < 0.2 ? { kind: "very_hard", choice: "" } : null;
}

function remarksOn({ answers, facility, choices, atMost }: Facts): Remark[] {
  if (answers < studentsEnough) return [];
  if (facility > 0.95) return [{ kind: "very_easy", choice: "" }];
  const unused = choices
    .filter(({ isCorrect, count }) => !isCorrect && count === 0)
    .map(({ text }): Remark => ({ kind: "unused_option", choice: text }));
  return atMost < discriminationMin ? [{ kind: "weak", choice: "" }, ...unused] : unused;
}

function choicesOf(item: ItemContent, observed: readonly Observation[]): Choice[] {
  if (["single_choice", "multiple_choice", "true_false"].includes(item.type))
    return optionChoices(item, observed);
  // With parameters, each student had a different answer to find.
  if (!["short_text", "numeric", "math"].includes(item.type) || item.parameters.length > 0) return [];
  const typed = ({ response }: Observation) => response?.text.trim() ?? "";
  const groups = Map.groupBy(observed, (each) =>
    item.isCaseSensitive || item.type !== "short_text" ? typed(each) : typed(each).toLowerCase(),
  );
  groups.delete("");
  return [...groups]
    .map(([text, group]) =>
      choiceOf(
        text,
        group.every(({ share }) => share > 0),
        group,
      ),
    )
    .sort((one, other) => other.count - one.count)
    .slice(0, typedAnswersMax);
}

/** Options count by their text, because an id can mean something else after an edit. Earlier options come last. */
function optionChoices(item: ItemContent, observed: readonly Observation[]): Choice[] {
  const chosen = observed.flatMap((observation) => {
    const { seen = item, response } = observation;
    return [seen, ...seen.gaps]
      .flatMap(({ options }) => options.filter(({ id }) => response?.optionIds.includes(id)))
      .map((option) => ({ ...option, observation }));
  });
  const chosenBy = Map.groupBy(chosen, ({ text }) => text);
  const current = Map.groupBy(item.options, ({ text }) => text);
  return [...new Set([...current.keys(), ...chosenBy.keys()])].map((text) =>
    choiceOf(
      text,
      (current.get(text) ?? chosenBy.get(text) ?? []).some(({ credit }) => credit > 0),
      [...new Set(chosenBy.get(text)?.map(({ observation }) => observation))],
    ),
  );
}

function choiceOf(text: string, isCorrect: boolean, chosenBy: readonly Observation[]): Choice {
  const rests = chosenBy.flatMap(({ rest }) => rest ?? []);
  return { text, isCorrect, count: chosenBy.length, restMean: rests.length === 0 ? null : mean(rests) };
}
