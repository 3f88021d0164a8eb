/** Improves on the first search: other wordings, a better order, and a wider search if the evidence is weak. */

import { wordsOf } from "#engines/prose/wording.ts";
import type { Passage } from "#slices/search/api.ts";
import type { Evidence } from "../pipeline/evidence.ts";
import type { Pieces } from "../pipeline/pieces.ts";
import { traced } from "../pipeline/trace.ts";
import { reranked, type Sufficiency, sufficiencyOf } from "./assess.ts";
import { hypotheticalAnswer, merged, stepBackQuestion, subQuestions } from "./expand.ts";
import { type Answering, orElse } from "./request.ts";
import { sourcesMax, sourceText, workText } from "./sources.ts";

const candidatesMax = 10;
/** The start of a passage is enough to rank it. */
const rankedLettersMax = 700;

/** The best passages for a question, after the stages that are switched on. */
export async function* bestPassages(answering: Answering, evidence: Evidence): Pieces<readonly Passage[]> {
  const { model, tools, options, switches } = answering;
  const { question } = evidence;
  const search = async (text: string, expansion?: string) =>
    (await tools.retrieve(text, candidatesMax, expansion)).passages;
  let passages: readonly Passage[] = evidence.retrieved.passages.slice(0, candidatesMax);

  if (switches.hyde) {
    const imagine = () => hypotheticalAnswer(model, question, options.courseTitle);
    const draft = yield* orElse(
      "",
      traced(tools, "hyde", imagine, (text) => `${wordsOf(text).length} words added to the search`),
    );
    if (draft !== "") passages = await search(question, draft);
  }
  const variants: string[] = [];
  if (switches.step_back) {
    const stepBack = async () => [await stepBackQuestion(model, question, options.courseTitle)];
    variants.push(...(yield* orElse([], traced(tools, "step_back", stepBack, String))));
  }
  if (switches.sub_questions) {
    const split = () => subQuestions(model, question);
    variants.push(
      ...(yield* orElse(
        [],
        traced(tools, "sub_questions", split, (parts) => parts.join(" · ") || "one question"),
      )),
    );
  }
  if (variants.length > 0) {
    const merge = async () =>
      merged([passages, ...(await Promise.all(variants.map((each) => search(each))))]);
    const all = yield* traced(
      tools,
      "merge",
      merge,
      ({ length }) => `${variants.length + 1} searches found ${length}`,
    );
    passages = all.slice(0, candidatesMax);
  }
  if (!switches.rerank || passages.length < 2) return passages;
  const texts = passages.map((passage) => sourceText(passage).slice(0, rankedLettersMax));
  const describe = (order: number[]) => order.map((at) => at + 1).join(", ");
  const order = yield* orElse(
    [...passages.keys()],
    traced(tools, "rerank", () => reranked(model, question, texts), describe),
  );
  return order.flatMap((at) => passages[at] ?? []);
}

export interface Judged {
  readonly passages: readonly Passage[];
  /** Null if the model wasn't asked, or gave no usable reply. */
  readonly sufficiency: Sufficiency | null;
}

const findings = { yes: "enough to answer", partly: "enough for a part", no: "not enough" };
/** How many passages a wider search keeps of those that answered a part. */
const keptMax = 3;

/** The passages to answer from. If the first few aren't enough, it searches wider, once. */
export async function* judgedPassages(
  answering: Answering,
  question: string,
  ranked: readonly Passage[],
): Pieces<Judged> {
  const { model, tools, options, switches } = answering;
  function assess(passages: readonly Passage[]): Pieces<Sufficiency | null> {
    const ask = () =>
      sufficiencyOf(model, question, { sources: passages.map(sourceText), work: workText(options) });
    return orElse(
      null,
      traced(tools, "judge_evidence", ask, (result) => findings[result]),
    );
  }
  const passages = ranked.slice(0, sourcesMax);
  const first = { passages, sufficiency: switches.judge_evidence ? yield* assess(passages) : null };
  if (first.sufficiency === null || first.sufficiency === "yes") return first;

  const searchWider = async () =>
    merged([ranked, (await tools.retrieve(question, 2 * candidatesMax)).passages]).filter(
      ({ id }) => !passages.some((seen) => seen.id === id),
    );
  const others = yield* traced(tools, "retrieve", searchWider, ({ length }) => `wider, ${length} more`);
  if (others.length === 0) return first;
  const kept = first.sufficiency === "partly" ? passages.slice(0, keptMax) : [];
  const wider = [...kept, ...others].slice(0, sourcesMax);
  const sufficiency = yield* assess(wider);
  const isBetter = sufficiency === "yes" || (sufficiency === "partly" && first.sufficiency === "no");
  return isBetter ? { passages: wider, sufficiency } : first;
}
