/** Writes the explanation, streams it, and has it checked against its sources. */
import { phrasesIn, wordsOf } from "#engines/prose/wording.ts";
import type { Citation, Pieces } from "../pipeline/pieces.ts";
import { traced } from "../pipeline/trace.ts";
import type { Answering } from "./answering.ts";
import { type Basis, unsupportedClaims } from "./assess.ts";
import { checkedReply, type Statement } from "./output/checked-reply.ts";
import { departsFromSources } from "./output/contradictions.ts";
import { type Call, type Model, orElse, requestFor, UnusableReply } from "./request.ts";
import { attachmentNote, citing, requireReadable, type Source } from "./sources.ts";

/** A question that the student asked in another language than the course's. */
export interface Foreign {
  /** Its English name. */
  readonly language: string;
  readonly question: string;
}

/** What the model is asked to write. */
export interface Writing {
  /** `explain`, or one of its variants in `prompts/`. */
  readonly prompt: string;
  readonly sources: readonly Pick<Source, "text">[];
  readonly question: string;
  readonly earlier?: string | undefined;
  readonly work?: string;
  /** See `Grounds`. */
  readonly background?: string;
  readonly foreign?: Foreign | undefined;
  /** The longer a small model writes, the more it invents. */
  readonly isBrief: boolean;
}

const lengths = {
  brief: { words: "in two short sentences", tokensMax: 100 },
  full: { words: "in at most 120 words of Markdown, with the main point first", tokensMax: 400 },
};
/** Shorter sentences, such as "Yes.", can't be checked alone. */
const claimWordsMin = 3;

/** The sections of the prompt. The checks get the same ones, so the server reads them only once. */
export function basisOf({ sources, earlier, work, question }: Writing): Basis {
  return { sources: sources.map(({ text }) => text).join("\n\n"), earlier, work, question };
}

/** The prompt for an explanation. The training set has the same one. */
export function explanationCall(writing: Writing): Call {
  const { prompt, foreign, isBrief } = writing;
  const { words, tokensMax } = lengths[isBrief ? "brief" : "full"];
  const values = { length: foreign === undefined ? words : `in ${foreign.language}, ${words}` };
  return { prompt, values, sections: basisOf(writing), tokensMax };
}

/** The model's explanation, one checked statement at a time. */
export function writtenAnswer(model: Model, writing: Writing): AsyncGenerator<Statement> {
  const { foreign, question, earlier = "", work = "", background = "" } = writing;
  return checkedReply(model, requestFor(model, explanationCall(writing)), {
    sources: writing.sources.map(({ text }) => text),
    context: [earlier, work, question, foreign?.question].join("\n"),
    background,
    isTranslated: foreign !== undefined,
    // No second call checks what a small model writes.
    forbidsNewNumbers:
      writing.isBrief && writing.prompt !== "explain-example" && !/\d/.test(earlier + work + question),
  });
}

/** What the student already has, and what they must not get. */
export interface Setting {
  readonly citations: readonly Citation[];
  readonly quotedText: string;
  isForbidden(statement: Statement, sources: readonly string[]): boolean;
}

/** Streams an explanation and flags what its sources don't support. Throws if that is most of it. Returns whether it flagged. */
export async function* write(
  { model, tools, options, uses }: Answering,
  writing: Writing & { readonly sources: readonly Source[] },
  { citations, quotedText, isForbidden }: Setting,
): Pieces<boolean> {
  const sources: readonly Source[] = writing.sources;
  const origins = sources.map(({ origin }) => origin);
  const texts = sources.map(({ text }) => text);
  const statements: Statement[] = [];
  async function* stream(): Pieces {
    await requireReadable(origins, tools);
    const piecesOf = citing(sources, citations, tools);
    const isQuoted = phrasesIn(quotedText);
    let sent = 0;
    for await (const statement of writtenAnswer(model, writing)) {
      if (isForbidden(statement, texts)) throw new UnusableReply("The answer came too close to graded work.");
      if (writing.isBrief && statement.kind === "prose" && departsFromSources(statement.text, texts))
        throw new UnusableReply("The sources didn't confirm the model's answer.");
      statements.push(statement);
      // The quotation is right below, so a copy of it is no explanation.
      if (statements.every(({ text }) => isQuoted(text))) continue;
      for (const each of statements.slice(sent)) yield* await piecesOf(each);
      sent = statements.length;
    }
    if (sent === 0) throw new UnusableReply("The model had nothing to add to the quotation.");
    yield* attachmentNote(options);
  }
  yield* traced(tools, "write", stream(), () => model.chat.name);

  if (!uses("judge_answer")) return false;
  const claims = statements
    .filter(
      ({ kind, text, source }) =>
        kind === "prose" && (source !== null || wordsOf(text).length >= claimWordsMin),
    )
    .map(({ text }) => text);
  const check = () => unsupportedClaims(model, claims, basisOf(writing));
  const describe = ({ length }: string[]) =>
    `${claims.length - length} of ${claims.length} sentences supported`;
  const unsupported = yield* orElse(claims, traced(tools, "judge_answer", check, describe));
  if (2 * unsupported.length > claims.length)
    throw new UnusableReply("The sources didn't confirm the model's answer.");
  await requireReadable(origins, tools);
  for (const claim of unsupported) yield { flag: { claim } };
  return unsupported.length > 0;
}
