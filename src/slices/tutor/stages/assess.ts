/** The stages in which the model assesses texts. It only returns numbers and choices, so none of its words are shown. */
import { z } from "zod";
import { numbered, tagged } from "#engines/chat/untrusted.ts";
import { type Model, requestFor } from "./request.ts";

/** The positions of all sources, best first (Sun and others, RankGPT, EMNLP 2023). Those it forgets come last. */
export async function reranked(
  model: Model,
  question: string,
  sources: readonly string[],
): Promise<number[]> {
  const parts = [numbered("source", sources), tagged("question", question)];
  const schema = z.object({ order: z.array(z.int()).max(sources.length) });
  const request = requestFor(model, { prompt: "rerank", parts, tokensMax: 80 });
  const { order } = await model.chat.object({ ...request, schema });
  const named = order.map((number) => number - 1).filter((at) => sources[at] !== undefined);
  return [...new Set([...named, ...sources.keys()])];
}

const Sufficiency = z.enum(["yes", "partly", "no"]);
export type Sufficiency = z.output<typeof Sufficiency>;

/** What a question is answered from. */
export interface Basis {
  readonly sources: readonly string[];
  /** What the student attached or selected. */
  readonly work?: string;
}

/** Whether the sources answer the question (Yan and others, "Corrective Retrieval Augmented Generation", 2024). */
export async function sufficiencyOf(
  model: Model,
  question: string,
  { sources, work }: Basis,
): Promise<Sufficiency> {
  const parts = [numbered("source", sources), tagged("work", work), tagged("question", question)];
  const request = requestFor(model, { prompt: "judge-evidence", parts, tokensMax: 30 });
  return (await model.chat.object({ ...request, schema: z.object({ enough: Sufficiency }) })).enough;
}

/** The claims that the sources don't support (Gao and others, ALCE, EMNLP 2023). */
export async function unsupportedClaims(
  model: Model,
  claims: readonly string[],
  { sources, work }: Basis,
): Promise<string[]> {
  const parts = [numbered("source", sources), tagged("work", work), numbered("claim", claims)];
  const schema = z.object({ supported: z.array(z.boolean()).length(claims.length) });
  const request = requestFor(model, { prompt: "judge-answer", parts, tokensMax: 30 + 5 * claims.length });
  const { supported } = await model.chat.object({ ...request, schema });
  return claims.filter((_claim, at) => !supported[at]);
}
