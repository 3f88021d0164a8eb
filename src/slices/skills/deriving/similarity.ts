/** Compares texts with the skills of a course: by words (TF-IDF), and by meaning where there is an embedding model. */
import { setImmediate } from "node:timers/promises";
import { cosine, type Embedder } from "#engines/embedder/port.ts";
import { searchTerms } from "#slices/search/api.ts";
import type { SkillSource } from "../stored-values.ts";

export interface DescribedSkill {
  readonly skillId: string;
  readonly moduleId: string;
  readonly title: string;
  readonly text: string;
  readonly sources: readonly SkillSource[];
}

/** A skill's title says more about it than any one sentence of its text. */
const titleWeight = 4;
const comparedCharactersMax = 12_000;
/** The model only reads the beginning anyway. */
const embeddedCharactersMax = 600;
const textsAtOnce = 12;
/** Below this cosine, two texts only share words by chance. */
const sharedWordsMin = 0.1;

type TermVector = ReadonlyMap<string, number>;

/** The cosine of a text with each skill, by words. */
export type WordScores = (text: string) => number[];

export const describe = ({ title, text }: DescribedSkill): string =>
  `${`${title} `.repeat(titleWeight)}${text.slice(0, comparedCharactersMax)}`;

export async function compareByWords(skills: readonly DescribedSkill[]): Promise<WordScores> {
  const documents: string[][] = [];
  const frequencies = new Map<string, number>();
  for (const skill of skills) {
    const terms = searchTerms(describe(skill));
    documents.push(terms);
    for (const term of new Set(terms)) frequencies.set(term, (frequencies.get(term) ?? 0) + 1);
    await setImmediate();
  }
  const vectorOf = (terms: readonly string[]): TermVector => {
    const weights = [...Map.groupBy(terms, (term) => term)].map(([term, { length }]): [string, number] => [
      term,
      (1 + Math.log(length)) * Math.log(1 + skills.length / (frequencies.get(term) ?? skills.length)),
    ]);
    const length = Math.hypot(...weights.map(([, weight]) => weight));
    return new Map(weights.map(([term, weight]) => [term, weight / length]));
  };
  const vectors = documents.map(vectorOf);
  return (text) => {
    const asked = [...vectorOf(searchTerms(text))];
    return vectors.map((vector) =>
      asked.reduce((sum, [term, weight]) => sum + weight * (vector.get(term) ?? 0), 0),
    );
  };
}

/** The index of the highest score that is allowed, or null. */
function best(scores: readonly number[], isAllowed: (at: number) => boolean): number | null {
  let found: number | null = null;
  for (const [at, score] of scores.entries())
    if (isAllowed(at) && (found === null || score > (scores[found] ?? 0))) found = at;
  return found;
}

/** For each skill, the earlier one whose words it uses most. That is usually what it builds on. */
export async function likelyPrerequisites(
  skills: readonly DescribedSkill[],
  byWords: WordScores,
): Promise<Map<string, string>> {
  const found = new Map<string, string>();
  for (const [position, skill] of skills.entries()) {
    const scores = byWords(describe(skill));
    const earlier = skills[best(scores, (at) => at < position && (scores[at] ?? 0) >= sharedWordsMin) ?? -1];
    if (earlier !== undefined) found.set(skill.skillId, earlier.skillId);
    await setImmediate();
  }
  return found;
}

export interface MatchedText {
  readonly text: string;
  /** Only this module's skills can match. */
  readonly moduleId?: string | undefined;
}

export interface Matcher {
  /** The id of the embedding model, or empty. */
  readonly modelId: string;
  /** The best skill for each text, or null if none is close. `modelId` is empty if only words were compared. */
  match(texts: readonly MatchedText[]): Promise<{ skillIds: (string | null)[]; modelId: string }>;
}

/** Vectors are never stored, so it doesn't matter on which node this runs. Skills are embedded on first use. */
export async function createMatcher(
  embedder: Embedder,
  skills: readonly DescribedSkill[],
  byWords: WordScores,
): Promise<Matcher> {
  const model = await embedder.model();
  async function embed(texts: readonly string[]): Promise<Float32Array[] | null> {
    const vectors: Float32Array[] = [];
    for (let start = 0; start < texts.length; start += textsAtOnce) {
      const some = texts
        .slice(start, start + textsAtOnce)
        .map((text) => text.slice(0, embeddedCharactersMax));
      const embedded = await embedder.embed(some, "index");
      if (embedded === null) return null;
      vectors.push(...embedded);
    }
    return vectors;
  }
  let skillVectors: Float32Array[] | null = null;
  return {
    modelId: model?.id ?? "",
    async match(texts) {
      if (model !== null) skillVectors ??= await embed(skills.map(({ title, text }) => `${title}. ${text}`));
      const vectors = skillVectors === null ? null : await embed(texts.map(({ text }) => text));
      const skillIds = texts.map(({ text, moduleId }, position) => {
        const vector = vectors?.[position];
        const words = byWords(text);
        const meaning = vector === undefined ? [] : (skillVectors ?? []).map((each) => cosine(vector, each));
        const isClose = (at: number) =>
          (words[at] ?? 0) >= sharedWordsMin || (meaning[at] ?? -1) >= (model?.gate.closest ?? 1);
        const found = best(
          words.map((score, at) => score + (meaning[at] ?? 0)),
          (at) => isClose(at) && (moduleId === undefined || skills[at]?.moduleId === moduleId),
        );
        return skills[found ?? -1]?.skillId ?? null;
      });
      return { skillIds, modelId: vectors === null ? "" : (model?.id ?? "") };
    },
  };
}
