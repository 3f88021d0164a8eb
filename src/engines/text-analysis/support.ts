/** Finds where a text says something. Code makes every reference to a source, so a model can't invent one. */
import { type Prose, teachingPartsOf } from "./statements.ts";
import { shareIn, termsOf } from "./wording.ts";

/** The share of a claim's terms that its source must have. */
const shareMin = { quoted: 0.85, reworded: 0.6 };
const spanMax = 3;

/** The fewest sentences in a row that have the words of a claim, and all its numbers, and don't deny it. Null if there are none. */
export function supportFor<One extends Prose>(
  claim: string,
  passages: readonly One[],
  manner: keyof typeof shareMin,
): { readonly passage: One; readonly quote: string } | null {
  const wanted = new Set([...termsOf(claim)].filter((term) => !/^\d+$/.test(term)));
  if (manner === "quoted" && wanted.size < 2) return null;
  const numbers = numbersIn(claim);
  let best: { passage: One; quote: string } | null = null;
  let bestScore = 0;
  for (const passage of passages) {
    const parts = teachingPartsOf(passage);
    for (const at of parts.keys())
      for (let length = 1; length <= spanMax; length++) {
        const span = parts.slice(at, at + length);
        const terms = new Set(span.flatMap((part) => part.terms));
        const share = wanted.size === 0 ? Math.sign(numbers.length) : shareIn(wanted, terms);
        const score = share - 0.15 * length;
        if (share < shareMin[manner] || score <= bestScore) continue;
        const quote = span.map(({ text }) => text).join(" ");
        if (
          numbers.every((each) => numbersIn(quote).includes(each)) &&
          !denies(claim, quote) &&
          !denies(quote, claim)
        )
          [best, bestScore] = [{ passage, quote }, score];
      }
  }
  return best;
}

/** Matches a negating word and the rest of its clause. */
const negation = /(?:\b(?:not(?! only)|never|no|cannot|neither|nor|without)|n['’]t)\b[^.,;:!?]*/gi;

/** Whether one text negates a term that the other simply states. "Not" is a stop word, so shares don't see it. */
export function denies(one: string, other: string): boolean {
  const statedIn = (text: string) => termsOf(text.replaceAll(negation, " "));
  return (one.match(negation) ?? []).some((clause) => {
    const [term = ""] = termsOf(clause.replace(/^\S+/, ""));
    return statedIn(other).has(term) && !statedIn(one).has(term);
  });
}

/** The numbers of a text, in order. */
export function numbersIn(text: string): number[] {
  return (text.match(/\d+(?:,\d{3})*(?:\.\d+)?/g) ?? []).map((typed) => Number(typed.replaceAll(",", "")));
}

/** What a model gets to read of a passage. */
export function sourceTextOf(passage: Prose): string {
  const lines = teachingPartsOf(passage).flatMap(({ head, markdown, block }, at, parts) =>
    head !== "" && parts[at - 1]?.block !== block ? [head, markdown] : [markdown],
  );
  return [passage.heading, ...lines].join("\n");
}

/** Matches links, URLs and email addresses. A prompt injection in a material could make the model send students to one. */
const address =
  /\]\([^()]{0,200}|(?<![\w\]])\[[^[\]]{1,200}\]:\s{0,9}\S+|(?:\b[a-z]{2,10}:\/\/|www\.|mailto:|\b[\w.]{1,64}@)[\w./:@-]+\w/gi;

/** Whether a text has a link or an address that its source lacks. */
export function hasOtherAddress(text: string, source: string): boolean {
  return (text.match(address) ?? []).some((each) => !hasWhole(source, each));
}

/** Whether `source` has the address as a whole, not just as a prefix: `example.co` is the start of `example.com`, but another site. */
function hasWhole(source: string, found: string): boolean {
  return source
    .split(found)
    .slice(1)
    .some((rest) => !/^\.?[\w@-]/.test(rest));
}
