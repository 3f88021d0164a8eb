/** What the tutor says when there is nothing to quote. Each reply offers a next step. */
import { asMarkdown } from "#engines/documents/passages/blocks.ts";
import type { Chunks, Outcome, Verdict } from "../pipeline/chunks.ts";
import type { AnswerOptions, Tools } from "../pipeline/tools.ts";
import type { Evidence } from "./evidence.ts";
import { otherLanguage } from "./language.ts";
import { refersBack, subjectTerms } from "./question.ts";

export const stillReading = "I'm still reading this course's materials, so try again in a minute.";
export const noMaterials =
  "This course has no materials that I can read yet. I can tell you what's due, or you can ask your instructor.";
export const inOtherLanguage =
  "Your question seems to be in a different language from the materials, so I may miss the answer. Try asking in the language of the course.";
const suggestionsMax = 3;

/** Says why there is no quotation. Only a search by meaning in the whole course can call a question off topic. */
export async function* nothingFound(
  evidence: Evidence,
  tools: Tools,
  { courseTitle, history = [] }: AnswerOptions,
): Chunks<Verdict> {
  const { asked, question, retrieved, gate, isSameTopic } = evidence;
  if (retrieved.isIndexing)
    return yield* reply("not_in_materials", `I haven't found anything on this yet. ${stillReading}`);
  const topics = await tools.topics();
  if (topics.length === 0) return yield* reply("no_materials", noMaterials);
  if (subjectTerms(question).length === 0)
    return yield* reply(
      "asked_back",
      "What would you like to know? Name a topic, or select some text in a material and ask about it.",
      topics,
    );
  if (isSameTopic)
    return yield* reply(
      "not_in_materials",
      "I found nothing more on this. Your instructor can explain it another way.",
    );
  if ((await otherLanguage(evidence)) !== null) return yield* reply("not_in_materials", inOtherLanguage);
  if (gate !== "off_topic" || retrieved.relevance === null || (history.length > 0 && refersBack(asked)))
    return yield* reply(
      "not_in_materials",
      "I couldn't find this in the materials. Try the words that the course uses, or ask your instructor.",
      topics,
    );
  return yield* reply(
    "off_topic",
    `I found nothing about that in ${asMarkdown(courseTitle)}. I can help with the course's materials, due dates and your grades. For anything else, you can ask your instructor.`,
    topics,
  );
}

/** A fixed text, with some of `topics` to choose from. */
export async function* reply(
  outcome: Outcome,
  text: string,
  topics: readonly string[] = [],
): Chunks<Verdict> {
  yield { text };
  for (const label of topics.slice(0, suggestionsMax)) yield { choice: { label, question: label } };
  return { outcome, offersInstructor: outcome !== "small_talk" && outcome !== "asked_back" };
}
