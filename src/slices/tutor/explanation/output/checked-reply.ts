/**
 * Everything that a model writes for a student passes through here. The model is treated as hostile, but no sentence is
 * ever cut out: a reply is accepted or refused as a whole.
 */
import { sanitizeText, withoutHidden } from "#base/folding.ts";
import { type ChatRequest, ModelFailure } from "#engines/chat/port.ts";
import { sentenceGap } from "#engines/prose/sentence-ends.ts";
import { hasPhrase, sharedCount, termsOf, wordsOf } from "#engines/prose/wording.ts";
import { instructionsOf, type Model, UnusableReply } from "../request.ts";
import { hasCarrier, requireNoPrompt, withoutKnownNames } from "./leaks.ts";
import { hasActiveMarkup, hasOpenLiteral, normalized, passageLabels, proseOf } from "./markup.ts";

/** What a reply may draw on. */
export interface Grounds {
  readonly sources: string;
  /** The question, and whatever came with it. */
  readonly context: string;
}

/** Control characters could move the cursor of a terminal. */
const control = /(?![\n\t])\p{Cc}/gu;
const picture = /!\[([^[\]]{0,999})\](\(image:[\w/-]{1,200}\))/g;
/** Four or more words in quotation marks, right before a citation. Other quotation marks are everyday speech. */
const citedQuotation = /["“«„](?:[^\s"“”«»„]{1,40} ){3}[^"“”«»„]{1,500}["”»“](?=[.,]? ?`?\[P?\d)/g;
/** A sentence has only ended once the next one begins. */
const upToLastSentence = /^.*(?:\p{Sentence_Terminal}(?=\s{1,3}[\p{Lu}\p{Lo}¿¡])|[。！？])/su;
/** A reply can outgrow its tokens when names are put back. A stream is checked again with each sentence. */
const charactersMax = { whole: 8_000, streamed: 2_000 };
/** Anything shorter can be a step that rightly comes up again. */
const statementWordsMin = 8;

const unrelated = () => new UnusableReply("The model's answer wasn't based on the course.");

/** The whole reply. Throws `UnusableReply` if it fails a check or didn't get to its end. */
export async function checkedReply(model: Model, request: ChatRequest, grounds: Grounds): Promise<string> {
  let reply = "";
  for await (const chunk of model.chat.stream(request)) {
    if (chunk.type === "text") reply += chunk.text;
    if (reply.length > charactersMax.whole) throw new ModelFailure("endless");
    if (chunk.type === "end" && chunk.isTruncated)
      throw new UnusableReply("The model's answer was too long.");
  }
  const text = checked(reply, request, grounds);
  if (!isRelated(text, grounds)) throw unrelated();
  return text;
}

/**
 * The same for a short reply from a slow model: yields all of it so far, whenever a sentence is complete and checked.
 * At the token limit, it ends with the last complete sentence.
 */
export async function* growingReply(
  model: Model,
  request: ChatRequest,
  grounds: Grounds,
): AsyncGenerator<string> {
  let [reply, complete, shown] = ["", "", ""];
  for await (const chunk of model.chat.stream(request)) {
    if (chunk.type === "text") reply += chunk.text;
    if (reply.length > charactersMax.streamed) throw new ModelFailure("endless");
    const isWhole = chunk.type === "end" && !chunk.isTruncated;
    const next = isWhole ? reply : (upToLastSentence.exec(reply)?.[0] ?? "");
    if (!isWhole && (next === complete || hasOpenLiteral(normalized(next)))) continue;
    complete = next;
    const text = checked(complete, request, grounds);
    // Otherwise the student would see something other than what was checked.
    if (!text.startsWith(shown)) throw new ModelFailure("malformed");
    if (text === shown || !isRelated(text, grounds)) continue;
    shown = text;
    yield shown;
  }
  if (shown === "") throw unrelated();
}

function checked(reply: string, request: ChatRequest, { sources, context }: Grounds): string {
  const given = `${sources}\n${context}`;
  const visible = sanitizeText(withoutHidden(reply).replaceAll(control, "")).trim();
  const text = normalized(visible);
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
  if (text.match(citedQuotation)?.some((quotation) => !hasPhrase(given, quotation)))
    throw new UnusableReply("The sources didn't confirm the model's answer.");
  if (changesSubject(visible, `${given}\n${instructionsOf(request)}`)) throw unrelated();
  return text;
}

function isRelated(text: string, { sources, context }: Grounds): boolean {
  return sharedCount(termsOf(text.replaceAll(passageLabels, "")), termsOf(`${sources}\n${context}`)) > 0;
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
function changesSubject(reply: string, prompt: string): boolean {
  const paragraphs = proseOf(reply).split("\n\n");
  const terms = paragraphs.map((each) => termsOf(proseOf(normalized(each)).replaceAll(/\S?\d/g, " ")));
  const known = termsOf(prompt);
  return terms.some((own, at) => {
    const paragraph = paragraphs[at] ?? "";
    const isCited = own.size > 1 && /\[P?\d/.test(paragraph);
    return isCited && [known, ...terms].every((other) => other === own || own.isDisjointFrom(other));
  });
}
