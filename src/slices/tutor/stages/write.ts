/** Writes the answer, streams it, and has it checked against its sources. */

import { numbered, tagged } from "#engines/chat/untrusted.ts";
import { wordsOf } from "#engines/prose/wording.ts";
import { solvesGradedWork } from "../hints/giveaways.ts";
import type { Pieces } from "../pipeline/pieces.ts";
import { traced } from "../pipeline/trace.ts";
import { type Basis, unsupportedClaims } from "./assess.ts";
import { checkedReply, type Statement } from "./output/checked-reply.ts";
import { type Answering, type Model, orElse, requestFor, UnusableReply } from "./request.ts";
import { attachmentNote, citing, requireReadable, type Source, sourceText, workText } from "./sources.ts";
import { memoryOf } from "./understand.ts";

/** Shorter sentences, such as "Yes.", can't be checked alone. */
const claimWordsMin = 3;

/** The model's answer, one checked statement at a time. */
export function writtenAnswer(
  model: Model,
  question: string,
  { sources, work = "", memory = "", tokensMax = 500 }: Basis & { memory?: string; tokensMax?: number },
): AsyncGenerator<Statement> {
  const parts = [
    numbered("source", sources),
    tagged("conversation", memory),
    tagged("work", work),
    tagged("question", question),
  ];
  const request = requestFor(model, { prompt: "write", parts, tokensMax });
  return checkedReply(model, request, { sources, context: `${work}\n${question}` });
}

/** Streams an answer and flags what its sources don't support. Throws if that is most of it. Returns whether it flagged. */
export async function* write(
  answering: Answering,
  question: string,
  sources: readonly Source[],
): Pieces<boolean> {
  const { model, tools, options, switches } = answering;
  const basis = { sources: sources.map(sourceText), work: workText(options) };
  const statements: Statement[] = [];
  async function* stream(): Pieces {
    await requireReadable(sources, tools);
    const piecesOf = citing(sources, tools);
    const memory = switches.follow_up ? memoryOf(options.history) : "";
    for await (const statement of writtenAnswer(model, question, { ...basis, memory })) {
      if (solvesGradedWork(statement, basis.sources, options))
        throw new UnusableReply("The answer came too close to graded work.");
      statements.push(statement);
      yield* await piecesOf(statement);
    }
    yield* attachmentNote(options);
  }
  const cited = () =>
    basis.sources.filter((_text, at) => statements.some((each) => each.sources.includes(at)));
  yield* traced(
    tools,
    "write",
    stream(),
    () => `${model.chat.name}, ${cited().length} of ${sources.length} sources cited`,
  );

  const claims = statements
    .filter(
      ({ kind, text, sources }) =>
        kind === "prose" && (sources.length > 0 || wordsOf(text).length >= claimWordsMin),
    )
    .map(({ text }) => text);
  if (!switches.judge_answer) return false;
  const check = () => unsupportedClaims(model, claims, { ...basis, sources: cited() });
  const describe = ({ length }: string[]) =>
    `${claims.length - length} of ${claims.length} sentences supported`;
  const unsupported = yield* orElse(claims, traced(tools, "judge_answer", check, describe));
  if (2 * unsupported.length > claims.length)
    throw new UnusableReply("The sources didn't confirm the model's answer.");
  await requireReadable(sources, tools);
  for (const claim of unsupported) yield { flag: { claim } };
  return unsupported.length > 0;
}
