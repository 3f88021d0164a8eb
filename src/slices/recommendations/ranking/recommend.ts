/** Adds up signals into a list with reasons. It knows no database, so `npm run eval` measures this very code. */
import type { RecommendationReason } from "../schema.ts";
import type { Signal } from "./signals.ts";

/** A signal counts this much less each time it was the reason, so that one interest or skill can't fill the list. */
const repeatShare = 0.8;

export interface Ranked {
  readonly id: string;
  readonly reason: RecommendationReason;
}

/** The best of `candidates` first. Their order decides between equals. Those that nothing speaks for are left out. */
export function recommend(
  candidates: readonly string[],
  signals: readonly Signal[],
  limit: number,
): Ranked[] {
  const current = signals.map((signal) => ({
    ...signal,
    weight: signal.firstWeight ?? signal.weight,
    usualWeight: signal.weight,
  }));
  const rest = new Set(candidates.filter((id) => signals.some(({ scores }) => scores.has(id))));
  const ranked: Ranked[] = [];
  while (ranked.length < limit) {
    const part = ({ weight, scores }: Signal, id: string) => weight * (scores.get(id) ?? 0);
    const id = highest(rest, (each) => current.reduce((sum, signal) => sum + part(signal, each), 0));
    const strongest = id === undefined ? undefined : highest(current, (signal) => part(signal, id));
    if (id === undefined || strongest === undefined) break;
    ranked.push({ id, reason: strongest.reason });
    rest.delete(id);
    strongest.weight = repeatShare * Math.min(strongest.weight, strongest.usualWeight);
  }
  return ranked;
}

/** The first one with the highest score above 0. */
function highest<Item>(items: Iterable<Item>, scoreOf: (item: Item) => number): Item | undefined {
  let best: { item?: Item; score: number } = { score: 0 };
  for (const item of items) {
    const score = scoreOf(item);
    if (score > best.score) best = { item, score };
  }
  return best.item;
}
