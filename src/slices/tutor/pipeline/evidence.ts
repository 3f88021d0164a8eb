/** Finds what the course has on a question, and passes it through the gate. */
import { type Retrieved, searchTerms } from "#slices/search/api.ts";
import { closeness, type Gate, gate } from "./gate.ts";
import type { Outcome, Pieces } from "./pieces.ts";
import { askedNames, refersBack, subjectTerms } from "./question.ts";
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
    const limit = askedNames(question).length > 0 ? passagesForDefinitionMax : passagesMax;
    const retrieved = await tools.retrieve(question, limit);
    return { question: retrieved.corrected ?? question, retrieved };
  };
  const own = subjectTerms(asked);
  const shown = options.selectedText || options.attachmentText;
  const context = shown || lastQuestion(options);
  if (!context) return search(asked);
  if (own.length === 0) return search(context);
  if (shown) return search(askedNames(asked).length > 0 && !refersBack(asked) ? asked : `${asked} ${shown}`);
  if (own.length > followUpTermsMax || !refersBack(asked)) return search(asked);
  const together = await search(`${asked} (${askedNames(context).join(", ") || context})`);
  // "Is it raining?" only looks like a follow-up.
  const found = together.retrieved.passages.flatMap(({ text }) => searchTerms(text));
  return own.some((term) => found.includes(term)) ? together : search(asked);
}

/** The last question about the subject, as it was understood. */
export function lastQuestion({ history = [] }: AnswerOptions): string | undefined {
  const turn = history.findLast(({ verdict }) => aboutSubject.includes(verdict?.outcome));
  return turn?.verdict?.searchedFor ?? turn?.question;
}
