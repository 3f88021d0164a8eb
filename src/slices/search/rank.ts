/** Ranks passages for a question. It needs only an index and a model, so `npm run eval` measures this very code. */
import { type Embedder, type GateThresholds, normalized } from "#engines/embedder/port.ts";
import type { AllowedSource, Ranking, RankQuestion, TextIndex } from "#engines/text-index/port.ts";
import { withoutTypos } from "./typos.ts";

export interface SearchEngines {
  readonly textIndex: TextIndex;
  readonly embedder: Embedder;
}

export interface Asked {
  readonly question: string;
  /** A guess at the answer, whose words and meaning are added to the question's (HyDE, Gao and others, 2023). */
  readonly expansion?: string | undefined;
  readonly sources: readonly AllowedSource[];
  readonly limit: number;
  /** Steps to leave out, to measure what they add. */
  readonly without?: readonly ("words" | "meaning" | "typos")[] | undefined;
}

export interface Ranked extends Ranking {
  /** The question with its typos corrected, which is what was searched for. Null if it had none. */
  readonly corrected: string | null;
  /** What to compare `relevance` with. Null without a model. */
  readonly gate: GateThresholds | null;
}

/** How many characters of a question are searched for. The rest is ignored. */
const charactersMax = 2_000;

export async function rank(
  engines: SearchEngines,
  asked: Asked & Pick<RankQuestion, "withBareTitles">,
): Promise<Ranked> {
  const { textIndex, embedder } = engines;
  const { sources, limit, withBareTitles, without = [] } = asked;
  const typed = asked.question.slice(0, charactersMax);
  const expansion = asked.expansion?.slice(0, charactersMax) ?? "";
  const question = without.includes("typos") ? typed : await withoutTypos(engines, typed, sources);
  const model = without.includes("meaning") || sources.length === 0 ? null : await embedder.model();
  const vector = model && (await vectorOf(embedder, question, expansion));
  const meaning = model && vector && { modelId: model.id, isEnglishOnly: model.isEnglishOnly, vector };
  const words = without.includes("words") ? "" : question;
  const ranking = await textIndex.rank({ words, expansion, meaning, sources, withBareTitles, limit });
  return { ...ranking, corrected: question === typed ? null : question, gate: model?.gate ?? null };
}

async function vectorOf(
  embedder: Embedder,
  question: string,
  expansion: string,
): Promise<Float32Array | null> {
  const [own = null] = (await embedder.embed([question], "question")) ?? [];
  if (own === null || expansion === "") return own;
  const [added] = (await embedder.embed([expansion], "passage")) ?? [];
  return normalized(own.map((value, at) => value + (added?.[at] ?? 0)));
}
