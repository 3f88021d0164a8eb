/** Decides which answers to choice questions get their points without a grader. */
import { isSameJson } from "#base/json.ts";
import type { Reading } from "../stored-values.ts";
import type { AnswerRow, PageRow, QuestionRow } from "../tables.ts";

/** How much more of its box an answer may cover than the student's usual one. */
const extraCoverageMax = 0.25;

/** A cross or a tick covers less than `crossBelow` of its box, and a neat fill more than `solidAbove`. */
const [crossBelow, solidAbove] = [0.55, 0.97];

/**
 * A cross that is scribbled over looks like a filled box. So we compare it with the student's other answers:
 * someone who crosses any other box, or has marked two to correct an answer, may have canceled this one. With nothing to
 * compare, only a solid fill counts.
 */
function mayBeCanceled({ coverage }: Reading, others: readonly Reading[]): boolean {
  if (coverage === undefined) return false;
  const marksOtherwise = ({ isSure, marked, coverage: covered = 1 }: Reading) =>
    marked.length > 0 && (covered < crossBelow || (!isSure && marked.length > 1));
  if (coverage > solidAbove && others.some(marksOtherwise)) return true;
  const coverages = others.flatMap((other) => (other.isSure ? (other.coverage ?? []) : []));
  // The lower third, because some of the others may be canceled too.
  const usual = coverages.toSorted((one, other) => one - other)[Math.floor(coverages.length / 3)];
  return usual === undefined
    ? coverage > crossBelow && coverage < solidAbove
    : coverage > usual + extraCoverageMax;
}

/**
 * What the boxes earn, in hundredths. Null if a person has to look. `pages` are all placed pages of the paper.
 * `returned` is the answer as its student has it, if the paper was returned.
 */
export function automaticPoints(
  question: Pick<QuestionRow, "id" | "correct" | "hundredths_max">,
  pages: readonly Pick<PageRow, "readings" | "question_ids">[],
  returned?: Pick<AnswerRow, "hundredths">,
): number | null {
  const readings = pages.flatMap((page) => page.readings);
  const reading = readings.find(({ questionId }) => questionId === question.id);
  const { correct } = question;
  if (
    correct.length === 0 ||
    !reading?.isSure ||
    pages.some((page) => page.question_ids.includes(question.id))
  )
    return null;
  // One mark too many is often a correction.
  if (reading.marked.length > correct.length) return null;
  // A wrong answer earns nothing, whether or not it was canceled.
  if (!isSameJson(reading.marked, correct)) return 0;
  // A returned answer keeps its points. Reading the pages again can change the student's usual coverage, and would lower the
  // grade without anyone being asked.
  if ((returned?.hundredths ?? 0) > 0) return question.hundredths_max;
  const others = readings.filter((other) => other !== reading);
  return mayBeCanceled(reading, others) ? null : question.hundredths_max;
}
