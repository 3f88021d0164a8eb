/** Runs the reranker. */
import { serveModel } from "../llama/serve-model.ts";

export interface RankCall {
  readonly question: string;
  readonly texts: readonly string[];
}

export interface RankAnswer {
  readonly scores: readonly number[];
}

/** Room for the special tokens around the question and the passage, plus one token that the library keeps free. */
const tokensReserved = 5;
const questionShareMax = 0.25;

serveModel<RankCall, RankAnswer>(async (model, options) => {
  const context = await model.createRankingContext(options);
  return async ({ question, texts }) => {
    const asked = model.tokenize(question).slice(0, questionShareMax * options.contextSize);
    const room = options.contextSize - tokensReserved - asked.length;
    const scores = await context.rankAll(
      asked,
      texts.map((text) => model.tokenize(text).slice(0, room)),
    );
    if (!scores.every(Number.isFinite)) throw new Error("it returns no scores");
    return { scores };
  };
});
