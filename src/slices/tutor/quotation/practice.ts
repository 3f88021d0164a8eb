/** Lets students test themselves: in a round of practice, or by recalling what a term means and then looking it up. */

import { definedTermsIn } from "#engines/text-analysis/defined-terms.ts";
import { translatable } from "#shared/languages.ts";
import { plainText } from "#shared/text/plain-text.ts";
import type { Passage } from "#slices/search/api.ts";
import type { Chunks, Verdict } from "../pipeline/chunks.ts";
import type { AnswerOptions, Message, Tools } from "../pipeline/tools.ts";
import { findEvidence } from "./evidence.ts";
import { reply } from "./nothing-found.ts";
import { explaining } from "./summary.ts";

const termsMax = 4;
const passagesMax = 30;
/** Later passages only mention the topic. */
const placesMax = 3;

/** Offers a round. If there are no questions, it offers the terms that the course introduces on the topic. */
export async function* offerPractice(
  message: Message,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Verdict> {
  const { gate, question } = yield* findEvidence(message, tools, options);
  const found = gate === "answer" ? (await tools.retrieve(question, passagesMax)).passages : [];
  const readable = await tools.stillReadable(found);
  const places = readable
    .slice(0, placesMax)
    .map(({ sourceId, heading }) => ({ materialId: sourceId, heading }));
  const isOffTopic = message.topic !== "" && places.length === 0;
  const round = isOffTopic ? null : await tools.offerRound?.(places);
  if (round) {
    const verdict = yield* reply(
      "small_talk",
      "Here's a short round, with feedback after each answer. It isn't graded.",
    );
    yield {
      link: {
        label:
          round.title === "" ? translatable("Start practice") : translatable(`Practice “${round.title}”`),
        path: round.path,
      },
    };
    return verdict;
  }
  const terms = [...new Set(readable.flatMap(markedTerms))].slice(0, termsMax);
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
