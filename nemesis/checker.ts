/**
 * Checks a run. It compares what the clients did and saw with what the nodes have in the end, and reports what was
 * lost, duplicated or stale. Its test shows that it fails on bad histories.
 */
import { checkLinearizable } from "../sim/linearizability.ts";
import { registerModel } from "../sim/register-model.ts";
import { elementsOf } from "./appends.ts";
import type { History, Intended } from "./history.ts";

/** What every node returns once all is well again. */
export interface FinalState {
  /** The value of each key of the probe. */
  readonly registers: ReadonlyMap<string, string | null>;
  /** The titles of the announcements of each course. */
  readonly posts: ReadonlyMap<string, readonly string[]>;
}

export interface Judgement {
  /** One sentence for each broken promise. */
  readonly violations: readonly string[];
  /** Keys whose histories took too long to check. They are neither right nor wrong. */
  readonly undecided: readonly string[];
  readonly judged: {
    readonly operations: number;
    readonly unknown: number;
    readonly keys: number;
    readonly appends: number;
    readonly posts: number;
    readonly sessionReads: number;
    readonly replays: number;
  };
}

export function judge(history: History, final: FinalState): Judgement {
  const violations = [...history.findings];
  const undecided: string[] = [];
  const keys = new Set(history.operations.map(({ input }) => input.key));
  const endedAt = history.operations.reduce((last, each) => Math.max(last, each.returned?.at ?? 0), 0) + 1;
  for (const key of keys) {
    const operations = history.operations.filter(({ input }) => input.key === key);
    // The final value is one more read, which overlaps with nothing.
    const last = {
      client: "the end",
      input: { kind: "read", key } as const,
      called: endedAt,
      returned: {
        at: endedAt + 1,
        output: { kind: "value", value: final.registers.get(key) ?? null } as const,
      },
    };
    const verdict = checkLinearizable([...operations, last], registerModel);
    if (verdict.outcome === "violated") violations.push(`not linearizable: ${verdict.explanation}`);
    if (verdict.outcome === "undecided") undecided.push(verdict.explanation ?? key);
  }
  violations.push(
    ...countOnce("list", history.appends, (key) => elementsOf(final.registers.get(key) ?? null)),
    ...countOnce("course", history.posts, (courseId) => final.posts.get(courseId) ?? []),
  );
  return {
    violations,
    undecided,
    judged: {
      operations: history.operations.length,
      unknown: history.operations.filter(({ returned }) => returned === null).length,
      keys: keys.size,
      appends: history.appends.filter(({ outcome }) => outcome === "acknowledged").length,
      posts: history.posts.filter(({ outcome }) => outcome === "acknowledged").length,
      sessionReads: history.sessionReads,
      replays: history.replays,
    },
  };
}

/** Acknowledged elements must be in their place once, unknown ones at most once, and nothing else may be there. */
function countOnce(
  what: string,
  intended: readonly Intended[],
  contentOf: (place: string) => readonly string[],
): string[] {
  const violations: string[] = [];
  const byPlace = Map.groupBy(intended, ({ place }) => place);
  for (const [place, requests] of byPlace) {
    const counts = new Map<string, number>();
    for (const element of contentOf(place)) counts.set(element, (counts.get(element) ?? 0) + 1);
    for (const { element, outcome } of requests) {
      const count = counts.get(element) ?? 0;
      counts.delete(element);
      if (count === 0 && outcome === "acknowledged")
        violations.push(`lost: ${element} was acknowledged and is not in ${what} ${place}`);
      if (count > 1) violations.push(`doubled: ${element} is ${count} times in ${what} ${place}`);
      if (count > 0 && outcome === "refused")
        violations.push(`done in spite of a refusal: ${element} is in ${what} ${place}`);
    }
    for (const element of counts.keys())
      violations.push(`nobody meant it: ${element} is in ${what} ${place}`);
  }
  return violations;
}
