/** The steps of `.ci/run` for a choice of tests, and which of them run at the same time. */
import { batchesOf } from "#base/batches.ts";
import { type Choice, isClusterProof, type SlowTier } from "./choice.ts";
import type { Step } from "./steps.ts";

/** Steps that start in order, `concurrency` at a time. GitHub has a job for each part. */
export interface Part {
  readonly name: string;
  readonly steps: readonly Step[];
  readonly concurrency: number;
}

/** The README's command comes first, because it must work without the tools that `check` installs. */
export const alwaysRun: readonly Step[] = [
  { name: "fast", command: "npm test" },
  { name: "check", command: "npm run check" },
];

const slowTiers = ["postgres", "system", "browser", "noninterference"] as const;
export const partNames = [...alwaysRun.map(({ name }) => name), ...slowTiers, "cluster", "proofs"];

/** About as many as two cores run in four minutes. */
const filesPerPiece: Readonly<Record<SlowTier, number>> = {
  postgres: 120,
  system: 24,
  browser: 16,
  noninterference: 1,
};

export interface PlanOptions {
  /** Where the simulator's new seeds begin. */
  readonly seed: number;
  /** Without it, each tier with any chosen test runs whole, as one step. */
  readonly inPieces: boolean;
}

/**
 * The phases follow each other, and the parts of one phase run at the same time. Each choice adds what the earlier ones
 * don't have.
 */
export function slowPhasesFor(choices: readonly Choice[], { seed, inPieces }: PlanOptions): Part[][] {
  const planned = new Set<string>();
  function isNew(key: string): boolean {
    if (planned.has(key)) return false;
    planned.add(key);
    return true;
  }
  const newSteps = (steps: readonly Step[]) => steps.filter(({ command }) => isNew(command));
  const pieceCounts = new Map<SlowTier, number>();

  function tierPart(tier: SlowTier, { tests }: Choice): Part {
    const files = tests[tier].filter((file) => isNew(`${tier} ${file}`));
    const command = `npm run test:all -- --tier ${tier}`;
    if (!inPieces)
      return { name: tier, steps: files.length > 0 ? [{ name: tier, command }] : [], concurrency: 1 };
    const steps = [...batchesOf(files, filesPerPiece[tier])].map((piece) => {
      const number = (pieceCounts.get(tier) ?? 0) + 1;
      pieceCounts.set(tier, number);
      return { name: `${tier}-${number}`, command: [command, ...piece].join(" ") };
    });
    return { name: tier, steps, concurrency: 1 };
  }

  return choices.flatMap((choice) => {
    const proofs = (isCluster: boolean) =>
      choice.proofs
        .filter((name) => isClusterProof(name) === isCluster)
        .map((name) => ({ name, command: `npm run prove -- --sample --seed 1 ${name}` }));
    const bench = choice.bench ? [{ name: "bench", command: "npm run bench -- --sample school" }] : [];
    return [
      // Each tier keeps two cores busy, and a browser that has to wait for a third gets flaky.
      ...slowTiers.map((tier) => [tierPart(tier, choice)]),
      [
        // Two clusters under load would slow each other's elections down.
        {
          name: "cluster",
          steps: newSteps([...proofs(true), ...(choice.simulator ? simulator(seed) : [])]),
          concurrency: 1,
        },
        { name: "proofs", steps: newSteps([...proofs(false), ...bench]), concurrency: 2 },
      ],
    ];
  });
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
