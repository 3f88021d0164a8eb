/** Improves on the first search with a strong model: other wordings, and a better order. */
import { wordsOf } from "#engines/prose/wording.ts";
import type { Passage } from "#slices/search/api.ts";
import type { Pieces } from "../pipeline/pieces.ts";
import { traced } from "../pipeline/trace.ts";
import type { Evidence } from "../quotation/evidence.ts";
import type { Answering } from "./answering.ts";
import { reranked } from "./assess.ts";
import { hypotheticalAnswer, merged, stepBackQuestion, subQuestions } from "./expand.ts";
import { orElse } from "./request.ts";
import { questionText, requireReadable } from "./sources.ts";
import { memoryOf, standaloneQuestion } from "./understand.ts";

const candidatesMax = 10;
/** The start of a passage is enough to rank it. */
const rankedCharactersMax = 700;

/** The best passages after the stages that are in use, best first. Null if none of them changed anything. */
export async function* betterPassages(
  { model, tools, options, uses }: Answering,
  evidence: Evidence,
): Pieces<readonly Passage[] | null> {
  const search = async (text: string, expansion?: string) =>
    (await tools.retrieve(text, candidatesMax, expansion)).passages;
  const first = evidence.retrieved.passages.slice(0, candidatesMax);
  let passages: readonly Passage[] = first;
  let question = questionText(evidence.question);

  if (uses("follow_up") && evidence.follows !== undefined && !evidence.isSameTopic) {
    const rewrite = () => standaloneQuestion(model, questionText(evidence.asked), memoryOf(options));
    question = yield* orElse(question, traced(tools, "follow_up", rewrite, String));
    passages = await search(question);
  }
  if (uses("hyde")) {
    const imagine = () => hypotheticalAnswer(model, question, options.courseTitle);
    const describe = (text: string) => `${wordsOf(text).length} words added to the search`;
    const draft = yield* orElse("", traced(tools, "hyde", imagine, describe));
    if (draft !== "") passages = await search(question, draft);
  }
  const variants: string[] = [];
  if (uses("step_back")) {
    const stepBack = async () => [await stepBackQuestion(model, question, options.courseTitle)];
    variants.push(...(yield* orElse([], traced(tools, "step_back", stepBack, String))));
  }
  if (uses("sub_questions")) {
    const describe = (parts: string[]) => parts.join(" · ") || "one question";
    const split = () => subQuestions(model, question);
    variants.push(...(yield* orElse([], traced(tools, "sub_questions", split, describe))));
  }
  if (variants.length > 0) {
    const merge = async () =>
      merged([passages, ...(await Promise.all(variants.map((each) => search(each))))]);
    const describe = ({ length }: Passage[]) => `${variants.length + 1} searches found ${length}`;
    passages = (yield* traced(tools, "merge", merge, describe)).slice(0, candidatesMax);
  }
  if (!uses("rerank") || passages.length < 2) return passages === first ? null : passages;
  await requireReadable(passages, tools);
  const texts = passages.map(({ text }) =>
    questionText(text.slice(0, rankedCharactersMax)).replaceAll("\n", " "),
  );
  const describe = (order: number[]) => order.map((at) => at + 1).join(", ");
  const rerank = () => reranked(model, question, texts);
  const order = yield* orElse([...passages.keys()], traced(tools, "rerank", rerank, describe));
  return order.flatMap((at) => passages[at] ?? []);
}
