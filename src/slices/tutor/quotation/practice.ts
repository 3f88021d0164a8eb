/** Lets students test themselves: they recall what a term means, and then look it up with one click. */
import { plainText } from "#base/plain-text.ts";
import { definedTermsIn } from "#engines/prose/defined-terms.ts";
import type { Passage } from "#slices/search/api.ts";
import type { Pieces, Verdict } from "../pipeline/pieces.ts";
import type { AnswerOptions, Message, Tools } from "../pipeline/tools.ts";
import { findEvidence } from "./evidence.ts";
import { reply } from "./nothing-found.ts";
import { explaining } from "./summary.ts";

const termsMax = 4;
const passagesMax = 30;

/** Offers the terms that the course introduces on a topic. Without one, it asks for a topic. */
export async function* offerPractice(
  message: Message,
  tools: Tools,
  options: AnswerOptions,
): Pieces<Verdict> {
  const { gate, question } = yield* findEvidence(message, tools, options);
  const found = gate === "answer" ? (await tools.retrieve(question, passagesMax)).passages : [];
  const terms = [...new Set((await tools.stillReadable(found)).flatMap(markedTerms))].slice(0, termsMax);
  const verdict = yield* terms.length === 0
    ? reply(
        "small_talk",
        "You can test yourself: explain a topic in your own words, then ask me about it and compare. For some terms to try, name a topic: “Quiz me on …”.",
        await tools.topics(),
      )
    : reply(
        "small_talk",
        "Test yourself: explain each of these in your own words, without looking. Then choose it to compare with the course.",
      );
  for (const label of terms) yield { choice: { label, question: `What is meant by ${label}?` } };
  return verdict;
}

function markedTerms({ markdown, heading }: Passage): string[] {
  return explaining(markdown, heading)
    .flatMap((part) => definedTermsIn(part.markdown))
    .flatMap(({ term, isMarked }) => (isMarked ? plainText(term) : []));
}
