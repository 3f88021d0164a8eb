/** Gives a stored question its wrong options. They are chosen late, so that they are terms that this student may see. */
import { present } from "#base/assert.ts";
import { seededRandom } from "#base/random.ts";
import { contentOfQuestion, gapMark, type ItemContent, withOptions } from "#slices/question-bank/api.ts";
import type { OpenExtract } from "./extracts.ts";

const blank = "\\_\\_\\_";

type Asking = Pick<OpenExtract, "question">;

function worded(extract: Asking, termIds: ReadonlySet<string>) {
  const question = present(extract.question, "only questions are worded");
  const rivals = question.rivals.filter(({ term }) => termIds.has(term));
  return { rivals, wording: withOptions({ ...question, rivals }) };
}

/** Returns a function that words the questions of one round, with no wrong option twice. It gives null if too few are left. */
export function roundWriter(
  termIds: readonly string[],
): (extract: Asking, seed: number) => ItemContent | null {
  const unused = new Set(termIds);
  return (extract, seed) => {
    const { rivals, wording } = worded(extract, unused);
    if (wording === null) return null;
    for (const { term, option } of rivals) if (wording.distractors.includes(option)) unused.delete(term);
    // On a phone, options are easier to tap than a menu in the middle of a sentence.
    const tapped = wording.distractors.length > 0 && {
      isGap: false,
      text: wording.text.replace(gapMark, blank),
    };
    // The explanation is the sentence itself, which the student gets as the passage.
    return contentOfQuestion({ ...wording, ...tapped, explanation: "" }, seededRandom(seed));
  };
}

/** A question as it would start a round, for someone who reviews it. */
export function sampleOf(extract: Asking, termIds: ReadonlySet<string>) {
  const { wording } = worded(extract, termIds);
  return (
    wording && {
      text: wording.text.replace(gapMark, blank),
      key: wording.key,
      wrong: [...wording.distractors],
    }
  );
}
