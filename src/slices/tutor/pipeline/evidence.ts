/** Finds what the course has on a question, and passes it through the gate. */
import { type Retrieved, searchTerms } from "#slices/search/api.ts";
import { closeness, type Gate, gate } from "./gate.ts";
import type { Outcome, Pieces } from "./pieces.ts";
import { askedNames, completed, refersBack, subjectTerms } from "./question.ts";
import type { AnswerOptions, Tools } from "./tools.ts";
import { traced } from "./trace.ts";

export interface Evidence {
  /** What the student wrote. */
  readonly asked: string;
  /** What was searched for: with what it refers to, and without typos. */
  readonly question: string;
  readonly retrieved: Retrieved;
  readonly gate: Gate;
  /** A chat model has read the passages and found no answer in them. */
  readonly isInsufficient?: boolean;
}

const passagesMax = 10;
/** A common term is used in many passages and defined in one. */
const passagesForDefinitionMax = 40;
/** The embedding model reads no further. */
const searchedLettersMax = 1_000;
/** A question with more words of its own needs no context. */
const followUpTermsMax = 2;
const aboutSubject: readonly (Outcome | undefined)[] = ["quoted", "written", "closest", "outside", "hint"];

/** Searches for a question. One that can't stand alone gets the selected text, the attachment or the last question. */
export async function* findEvidence(asked: string, tools: Tools, options: AnswerOptions): Pieces<Evidence> {
  const found = yield* traced(
    tools,
    "retrieve",
    () => searchInContext(asked.slice(0, searchedLettersMax).trim(), tools, options),
    ({ retrieved: { passages } }) => (passages.length === 1 ? "1 passage" : `${passages.length} passages`),
  );
  const { retrieved } = found;
  const measure = retrieved.relevance === null ? "words" : "meaning";
  const decision = yield* traced(
    tools,
    "gate",
    () => gate(retrieved, found.question),
    (result) => `${result.replace("_", " ")}, ${closeness(retrieved).toFixed(2)} by ${measure}`,
  );
  return { asked, question: found.question, retrieved, gate: decision };
}

async function searchInContext(asked: string, tools: Tools, options: AnswerOptions) {
  const search = async (text: string) => {
    const question = text.slice(0, searchedLettersMax);
    const retrieved = await (askedNames(question).length > 0
      ? tools.retrieve(withoutSubject(question, options.courseTitle), passagesForDefinitionMax)
      : tools.retrieve(question, passagesMax));
    return { question: retrieved.corrected ?? question, retrieved };
  };
  const own = subjectTerms(asked);
  const shown = options.selectedText || options.attachmentText;
  const earlier = earlierQuestions(options);
  const context = shown || (/\bthis (?:page|chapter|material|document)\b/i.test(asked) ? "" : earlier.at(-1));
  if (!context) return search(asked);
  if (own.length === 0) return search(context);
  if (shown) return search(askedNames(asked).length > 0 && !refersBack(asked) ? asked : `${asked} ${shown}`);
  const whole = completed(asked, earlier);
  if (whole !== undefined) return search(whole);
  if (own.length > followUpTermsMax || !refersBack(asked)) return search(asked);
  // After another follow-up, the topic is still what that one referred to.
  const referred = / \(([^()]{1,200})\)$/.exec(context)?.[1];
  const together = await search(`${asked} (${referred ?? (askedNames(context).join(", ") || context)})`);
  if (/\b(?:he|she|his|her)\b/i.test(asked)) return together;
  // "Is it raining?" only looks like a follow-up. A real one has its own words in the passages on the topic.
  const topic = subjectTerms(context);
  const best = together.retrieved.passages
    .slice(0, 3)
    .map(({ heading, text }) => searchTerms(`${heading} ${text}`));
  const onTopic = best.filter((terms) => topic.some((term) => terms.includes(term)));
  if (onTopic.some((terms) => own.every((term) => terms.includes(term)))) return together;
  const alone = await search(asked);
  const isRelated = own.some((term) => onTopic.flat().includes(term));
  return isRelated && gate(alone.retrieved, alone.question) !== "answer" ? together : alone;
}

/** In a course about Python, "in Python" only finds the passages that happen to say so. */
function withoutSubject(question: string, courseTitle: string): string {
  return question.replace(/ in (\p{L}{1,30})(?=\W{0,3}$)/u, (all, word: string) =>
    courseTitle.toLowerCase().split(/\P{L}/u).includes(word.toLowerCase()) ? "" : all,
  );
}

/** The questions about the subject so far, as they were understood. */
function earlierQuestions({ history = [] }: AnswerOptions): string[] {
  const turns = history.filter(({ verdict }) => aboutSubject.includes(verdict?.outcome));
  return turns.map(({ question, verdict }) => verdict?.searchedFor ?? question);
}
