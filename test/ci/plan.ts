/** The steps of `.ci/run` for a choice of tests, and which of them run at the same time. */
import { checks, checksAtOnce } from "./check.ts";
import { type Choice, everything, isClusterProof, type SlowTier } from "./choice.ts";
import type { Step } from "./steps.ts";

/** Steps that start in order, `concurrency` at a time. GitHub has a job for each part. */
export interface Part {
  readonly name: string;
  readonly steps: readonly Step[];
  readonly concurrency: number;
}

/**
 * The phases follow each other, and the parts of one phase run at the same time. What fails most often and soonest comes
 * first. `seed` is where the simulator's new seeds begin.
 */
export function phasesFor(choice: Choice, seed: number): Part[][] {
  const proofs = (isCluster: boolean) =>
    choice.proofs
      .filter((name) => isClusterProof(name) === isCluster)
      .map((name) => ({ name, command: `npm run prove -- --sample --seed 1 ${name}` }));
  const bench = choice.bench ? [{ name: "bench", command: "npm run bench -- --sample school" }] : [];
  return [
    [{ name: "check", steps: checks, concurrency: checksAtOnce }],
    [{ name: "fast", steps: [{ name: "fast", command: "npm test -- --enforce-budget" }], concurrency: 1 }],
    // Each tier keeps two cores busy, and a browser that has to wait for a third gets flaky.
    ...(["postgres", "noninterference", "system", "browser"] as const).map((tier) => [
      tierPart(tier, choice),
    ]),
    [
      // Two clusters under load would slow each other's elections down.
      {
        name: "cluster",
        steps: [...proofs(true), ...(choice.simulator ? simulator(seed) : [])],
        concurrency: 1,
      },
      { name: "proofs", steps: [...proofs(false), ...bench], concurrency: 2 },
    ],
  ];
}

function tierPart(tier: SlowTier, { tests }: Choice): Part {
  const files = tests[tier].length === everything.tests[tier].length ? [] : tests[tier];
  const command = ["npm run test:all -- --tier", tier, ...files].join(" ");
  return { name: tier, steps: tests[tier].length === 0 ? [] : [{ name: tier, command }], concurrency: 1 };
}

/** Seeds that are known to pass, and some that no one has tried. */
function simulator(seed: number): Step[] {
  return [
    { name: "simulator", command: "npm run sim -- --seeds 400 --start 1" },
    { name: "simulator-new-seeds", command: `npm run sim -- --seeds 200 --start ${seed}` },
    { name: "store-simulator", command: "npm run sim -- --store --seeds 40 --start 1" },
    { name: "store-simulator-new-seeds", command: `npm run sim -- --store --seeds 20 --start ${seed}` },
  ];
}
