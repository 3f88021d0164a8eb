/** Lets students test themselves with a problem or a round of practice. */

import { translatable } from "#shared/languages.ts";
import type { Chunks, Verdict } from "../pipeline/chunks.ts";
import type { AnswerOptions, Message, Tools } from "../pipeline/tools.ts";
import { findEvidence } from "./evidence.ts";
import { reply } from "./nothing-found.ts";

const passagesMax = 30;
/** Later passages only mention the topic. */
const placesMax = 3;

/** Offers existing practice. The tutor doesn't make up questions from the materials, because emphasized words often aren't key terms. */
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
      round.kind === "problem"
        ? "Here's a problem from your course, to work step by step. It isn't graded."
        : "Here's a short round, with feedback after each answer. It isn't graded.",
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
  return yield* reply(
    "small_talk",
    "There's nothing to practice on this yet. You can still test yourself: explain a topic in your own words, then ask me about it and compare.",
    await tools.topics(),
  );
}
