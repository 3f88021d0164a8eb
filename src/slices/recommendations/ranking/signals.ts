/** The signals for recommending an item. Each scores items from 0 to 1. The signal that adds most to an item is shown as the reason. */
import type { AllowedSource } from "#engines/text-index/port.ts";
import { type SearchEngines, similarSources } from "#slices/search/api.ts";
import type { RecommendationReason } from "../schema.ts";
import type { ItemUse } from "./co-use.ts";

export interface Signal {
  readonly reason: RecommendationReason;
  readonly weight: number;
  /** Counts instead of `weight` until the signal has been a reason once. */
  readonly firstWeight?: number;
  readonly scores: ReadonlyMap<string, number>;
}

/** How much each kind of signal counts. See docs/results.md. */
export const weights = {
  pinned: 100,
  weak_skill: 1.2,
  used_together: 1,
  interest: 1,
  similar: 0.5,
  next: 0.25,
  popular: 0.05,
} as const satisfies Partial<Record<RecommendationReason["kind"], number>>;

/** More than all weaker signals together, so that each weak skill gets one item ahead of theirs. */
const weakSkillFirstWeight = 7;

/** The materials that teach a skill. */
export function skillSignal(kind: "pinned" | "weak_skill", title: string, ids: readonly string[]): Signal {
  return {
    reason: { kind, about: title },
    weight: weights[kind],
    ...(kind === "weak_skill" && { firstWeight: weakSkillFirstWeight }),
    scores: new Map(ids.map((id) => [id, 1])),
  };
}

/** Each older item counts this much of the one after it. */
const decay = 0.6;
/** Each text takes a call to the embedding model, so fewer items are compared by their content. */
export const seedsMax = { behavior: 5, content: 2, interests: 3 };
const openingLengthMax = 400;

/** Something that the student used, with the title that they know it by. */
export interface Seed {
  readonly id: string;
  readonly title: string;
}

/** What other students used together with `recent`, which starts with the latest. */
export function behaviorSignals(recent: readonly Seed[], use: ReadonlyMap<string, ItemUse>): Signal[] {
  return recent.slice(0, seedsMax.behavior).map(({ id, title }, age) => ({
    reason: { kind: "used_together", about: title },
    weight: weights.used_together * decay ** age,
    scores: new Map(use.get(id)?.neighbors),
  }));
}

export function popularSignal(use: ReadonlyMap<string, Pick<ItemUse, "people">>): Signal {
  const most = [...use.values()].reduce((highest, { people }) => Math.max(highest, people), 1);
  return {
    reason: { kind: "popular", about: null },
    weight: weights.popular,
    scores: new Map([...use].map(([id, { people }]) => [id, people / most])),
  };
}

/** What follows the latest item in the outline, then what was skipped. It's all there is on the first day. */
export function nextSignal(
  outline: readonly string[],
  latestId: string | undefined,
  used: ReadonlySet<string>,
): Signal {
  const from = latestId === undefined ? 0 : outline.indexOf(latestId) + 1;
  const rest = [...outline.slice(from), ...outline.slice(0, from)].filter((id) => !used.has(id));
  return {
    reason: { kind: "next", about: null },
    weight: weights.next,
    scores: new Map(rest.map((id, at) => [id, 1 / (at + 1)])),
  };
}

export interface ContentQuestion {
  /** The latest first. */
  readonly recent: readonly (Seed & { readonly source: AllowedSource })[];
  readonly interests: readonly string[];
  /** What can be recommended. Scores are by `sourceId`. */
  readonly sources: readonly AllowedSource[];
}

/** What is close in meaning to the student's interests, and to what they used last. */
export async function contentSignals(
  engines: SearchEngines,
  { recent, interests, sources }: ContentQuestion,
): Promise<Signal[]> {
  const signals: Signal[] = [];
  if (sources.length === 0) return signals;
  for (const interest of interests.slice(0, seedsMax.interests))
    signals.push({
      reason: { kind: "interest", about: interest },
      weight: weights.interest,
      scores: await similarSources(engines, interest, sources),
    });
  for (const [age, { title, source }] of recent.slice(0, seedsMax.content).entries()) {
    const [opening] = await engines.textIndex.entries({ versions: [""], ...source }, { offset: 0, limit: 1 });
    const text = `${title}. ${opening?.body.slice(0, openingLengthMax) ?? ""}`;
    signals.push({
      reason: { kind: "similar", about: title },
      weight: weights.similar * decay ** age,
      scores: await similarSources(engines, text, sources),
    });
  }
  return signals;
}
