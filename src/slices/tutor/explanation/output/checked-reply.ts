/**
 * Everything that a model writes for a student passes through here. The model is treated as hostile, but no sentence is
 * ever cut out: a reply is accepted or refused as a whole.
 */
import { present } from "#base/assert.ts";
import { sanitizeText, withoutHidden } from "#base/folding.ts";
import { type ChatRequest, ModelFailure, type ToolCall } from "#engines/language-models/port.ts";
import { sentenceGap } from "#engines/text-analysis/sentence-ends.ts";
import { sharedCount, termsOf, wordsOf } from "#engines/text-analysis/wording.ts";
import { instructionsOf, type Model, UnusableReply } from "../request.ts";
import { hasCarrier, requireNoPrompt, withoutKnownNames } from "./leaks.ts";
import {
  hasActiveMarkup,
  hasOpenLiteral,
  normalized,
  passageLabels,
  proseOf,
  withExactQuotations,
} from "./markup.ts";

/** What a reply may draw on. */
export interface Grounds {
  readonly sources: string;
  /** The question, and whatever came with it. */
  readonly context: string;
  /** Whether the reply may share no words with the sources and the context, like a greeting or an answer in another language. */
  readonly allowsOwnWords?: boolean;
}

/** Control characters could move the cursor of a terminal. */
const control = /(?![\n\t])\p{Cc}/gu;
const picture = /!\[([^[\]]{0,999})\](\(image:[\w/-]{1,200}\))/g;
/** A sentence has only ended once the next one begins. */
const upToLastSentence = /^.*(?:\p{Sentence_Terminal}(?=\s{1,3}[\p{Lu}\p{Lo}¿¡])|[。！？])/su;
/**
 * Length limits for a reply, which can exceed its token limit once redacted names are put back. A streamed reply gets less,
 * because it's checked again with each sentence.
 */
const charactersMax = { whole: 12_000, streamed: 2_000 };
/** Each check reads all the text so far. After this many, the rest comes in one piece. */
const paragraphsMax = 30;
/** Only sentences with this many words count as repetition. A shorter one can be a step that rightly comes up again. */
const statementWordsMin = 8;

const unrelated = () => new UnusableReply("The model's answer wasn't based on the course.");

/** The whole reply. Throws `UnusableReply` if it fails a check or didn't get to its end. */
export async function checkedReply(model: Model, request: ChatRequest, grounds: Grounds): Promise<string> {
  const [whole] = await Array.fromAsync(byParagraphs(model, request, grounds, () => false));
  return present(whole, "a reply ends with its whole text").text;
}

/**
 * Yields all of a reply so far, whenever a paragraph is complete and `mayShow`, and at its end. Each text has passed the
 * same checks as a whole reply, so a model can show nothing in parts that it couldn't show in one piece. If it calls
 * tools that it was offered, the last part has those `calls`, and no more of its text.
 */
export async function* byParagraphs(
  model: Model,
  request: ChatRequest,
  grounds: Grounds,
  mayShow: () => boolean,
): AsyncGenerator<{
  readonly text: string;
  readonly isWhole: boolean;
  readonly calls?: readonly ToolCall[];
}> {
  const calls: ToolCall[] = [];
  let [reply, complete, shown, checks] = ["", "", "", 0];
  const staysOnSubject = subjectCheck(request, grounds);
  function passed(part: string): string | null {
    const text = checked(part, request, grounds);
    // Otherwise the student would see something other than what was checked.
    if (!text.startsWith(shown)) throw new ModelFailure("malformed");
    return staysOnSubject(part, text) ? text : null;
  }
  for await (const chunk of model.chat.stream(request)) {
    if (chunk.type === "text") reply += chunk.text;
    // Some gateways end a reply with an empty call.
    if (chunk.type === "toolCall" && chunk.call.name !== "" && request.tools?.length) calls.push(chunk.call);
    if (reply.length > charactersMax.whole) throw new ModelFailure("endless");
    if (chunk.type === "end" && chunk.isTruncated)
      throw new UnusableReply("The model's answer was too long.");
    const next = reply.slice(0, Math.max(0, reply.lastIndexOf("\n\n")));
    if (next === complete || checks >= paragraphsMax || !mayShow()) continue;
    complete = next;
    checks++;
    // A later paragraph can still close a formula, or have the words that tie this one to the course.
    const text = hasOpenLiteral(normalized(next)) ? null : passed(next);
    if (text === null) continue;
    shown = text;
    yield { text, isWhole: false };
  }
  if (calls.length > 0) return yield { text: shown, isWhole: false, calls };
  const text = passed(reply);
  if (text === null) throw unrelated();
  yield { text, isWhole: true };
}

/**
 * The same for a short reply from a slow model: yields all of it so far, whenever a sentence is complete and checked.
 * At the token limit, it ends with the last complete sentence and "…".
 */
export async function* growingReply(
  model: Model,
  request: ChatRequest,
  grounds: Grounds,
): AsyncGenerator<string> {
  let [reply, complete, shown] = ["", "", ""];
  let isWhole = false;
  const staysOnSubject = subjectCheck(request, grounds);
  for await (const chunk of model.chat.stream(request)) {
    if (chunk.type === "text") reply += chunk.text;
    if (reply.length > charactersMax.streamed) throw new ModelFailure("endless");
    isWhole = chunk.type === "end" && !chunk.isTruncated;
    const next = isWhole ? reply : (upToLastSentence.exec(reply)?.[0] ?? "");
    if (!isWhole && (next === complete || hasOpenLiteral(normalized(next)))) continue;
    complete = next;
    const text = checked(complete, request, grounds);
    // Otherwise the student would see something other than what was checked.
    if (!text.startsWith(shown)) throw new ModelFailure("malformed");
    if (text === shown) continue;
    if (!staysOnSubject(complete, text)) {
      if (shown === "") continue;
      throw unrelated();
    }
    shown = text;
    yield shown;
  }
  if (shown === "") throw unrelated();
  if (!isWhole) yield `${shown} …`;
}

function checked(reply: string, request: ChatRequest, { sources, context }: Grounds): string {
  const given = `${sources}\n${context}`;
  // This comes before the checks, because dropping a quotation mark can join the parts of a link.
  const text = normalized(withExactQuotations(visibleOf(reply), given));
  const bare = text.replaceAll(picture, (all, alt: string, address: string) =>
    sources.includes(address) ? alt : all,
  );
  // Numbers in brackets can split an address, which a reader would still put together.
  const unlabeled = withoutKnownNames(
    bare.replaceAll(passageLabels, "").replaceAll(/ ?`\[\d{1,9}\]`/g, ""),
    sources,
  );
  requireNoPrompt(unlabeled, request, given);
  if (
    [bare, unlabeled].some(hasActiveMarkup) ||
    hasCarrier(unlabeled, given) ||
    hasCarrier(proseOf(unlabeled))
  )
    throw new UnusableReply("The model's answer had a link or markup that isn't allowed.");
  if (repeatsItself(unlabeled)) throw new UnusableReply("The model kept repeating itself.");
  return text;
}

const visibleOf = (reply: string) => sanitizeText(withoutHidden(reply).replaceAll(control, "")).trim();

/** Tells whether a reply, as written and as checked, is about what the model was given. The sources are only read once. */
function subjectCheck(request: ChatRequest, { sources, context, allowsOwnWords }: Grounds) {
  const given = termsOf(`${sources}\n${context}`);
  const known = given.union(termsOf(instructionsOf(request)));
  return (reply: string, text: string) =>
    (allowsOwnWords ? text !== "" : sharedCount(termsOf(text.replaceAll(passageLabels, "")), given) > 0) &&
    !changesSubject(visibleOf(reply), known);
}

/** Formulas count as part of their sentence, because the steps of a calculation may only differ in those. */
function repeatsItself(text: string): boolean {
  const sentences = text
    .replaceAll(/```[^`]{0,8000}```/g, "")
    .split(sentenceGap)
    .filter((sentence) => wordsOf(proseOf(sentence)).length >= statementWordsMin)
    .map(wordsOf);
  return [...Map.groupBy(sentences, String).values()].some(({ length }) => length > 1);
}

/** A paragraph that cites a source without a single word of the prompt or of the other paragraphs: a hijacked model. */
function changesSubject(reply: string, known: ReadonlySet<string>): boolean {
  const paragraphs = proseOf(reply).split("\n\n");
  const terms = paragraphs.map((each) => termsOf(proseOf(normalized(each)).replaceAll(/\S?\d/g, " ")));
  return terms.some((own, at) => {
    const paragraph = paragraphs[at] ?? "";
    const isCited = own.size > 1 && /\[P?\d/.test(paragraph);
    return isCited && [known, ...terms].every((other) => other === own || own.isDisjointFrom(other));
  });
}
