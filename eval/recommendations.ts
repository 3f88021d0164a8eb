/**
 * Measures recommendations with the product's own ranking. Halfway through each test student's history, it recommends
 * ten items, and counts how many of the ten that the student used next are among them.
 */
import { CoUseCounter } from "#slices/recommendations/ranking/co-use.ts";
import { recommend } from "#slices/recommendations/ranking/recommend.ts";
import {
  behaviorSignals,
  nextSignal,
  popularSignal,
  type Signal,
} from "#slices/recommendations/ranking/signals.ts";
import { mean, type Report, table } from "./figures.ts";
import { BadInput } from "./inputs.ts";

const depth = 10;

export interface Learner {
  /** Oldest first, without repeats. */
  readonly history: readonly string[];
  readonly interests: readonly string[];
}

export interface Usage {
  readonly title: string;
  readonly items: readonly string[];
  readonly train: readonly Learner[];
  readonly test: readonly Learner[];
  /** For items with texts. They are in the order of an outline then. */
  readonly byContent?: (question: {
    recent: string[];
    interests: readonly string[];
    candidates: string[];
  }) => Promise<Signal[]>;
}

/** With the first `seenOf(length)` items of each history as what is known. */
async function measure({ items, train, test, byContent }: Usage, seenOf: (length: number) => number) {
  const counter = new CoUseCounter();
  for (const { history } of train) counter.add(history);
  const use = counter.result();
  const popular = popularSignal(use);
  const results = new Map<string, { recalls: number[]; shown: Set<string> }>();
  for (const { history, interests } of test.filter((each) => each.history.length >= 4)) {
    const seen = history.slice(0, seenOf(history.length));
    const next = history.slice(seen.length, seen.length + depth);
    const recent = seen.toReversed();
    const candidates = items.filter((id) => !seen.includes(id));
    const seeds = recent.map((id) => ({ id, title: id }));
    const behavior = [...behaviorSignals(seeds, use), popular];
    const content = (await byContent?.({ recent, interests, candidates })) ?? [];
    const outline = byContent ? [nextSignal(items, recent[0], new Set(seen))] : [];
    const variants = {
      popular: [popular],
      ...(byContent && { outline, content }),
      behavior,
      combined: [...behavior, ...content, ...outline],
    };
    for (const [name, signals] of Object.entries(variants)) {
      const ids = recommend(candidates, signals, depth).map(({ id }) => id);
      const result = results.get(name) ?? { recalls: [], shown: new Set() };
      results.set(name, result);
      result.recalls.push(next.filter((id) => ids.includes(id)).length / next.length);
      for (const id of ids) result.shown.add(id);
    }
  }
  if (results.size === 0) throw new BadInput("No test student has used four or more items.");
  return Object.fromEntries(
    [...results].map(([name, { recalls, shown }]) => [
      name,
      { recall10: mean(recalls), coverage: shown.size / items.length },
    ]),
  );
}

export async function evaluateRecommendations(usage: Usage): Promise<Report> {
  const halfway = await measure(usage, (length) => Math.floor(length / 2));
  // Nothing is known about the student, and no one has taken the course before.
  const firstDay = usage.byContent && (await measure({ ...usage, train: [] }, () => 0));
  const rows = Object.entries(halfway).map(([name, { recall10, coverage }]) => ({
    "ranked by": name,
    "recall@10": recall10,
    coverage,
    ...(firstDay && { "recall@10 on the first day": firstDay[name]?.recall10 ?? null }),
  }));
  return { json: { ...halfway, ...(firstDay && { firstDay }) }, text: `${usage.title}\n\n${table(rows)}` };
}
