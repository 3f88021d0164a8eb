/**
 * `npm run prove` runs the long proofs, one after the other. Each is a file in this folder that exports `prove` and
 * throws if a promise is broken. The samples need only npm. Proofs in `servers/` need other programs.
 *
 *   npm run prove                      everything in full (500 kills each; about an hour)
 *   npm run prove -- --sample          a few of each, for CI
 *   npm run prove -- store-crash       only the proofs whose names begin like this
 *   npm run prove -- --except cluster  all others; can be repeated
 *   npm run prove -- --count 50 --seed 7
 */
import { globSync } from "node:fs";
import { basename } from "node:path";
import { parseArgs } from "node:util";

/** The options of every proof. */
export interface ProofOptions {
  /** How much to try; each proof defines what it counts. */
  readonly count: number;
  /** The same seed repeats the same run. */
  readonly seed: number;
  readonly print: (line: string) => void;
}

interface Proof {
  /** False for a proof that has no short form: `--sample` leaves it out unless it is named. */
  readonly hasSample?: boolean;
  prove(options: ProofOptions): Promise<void>;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    sample: { type: "boolean" },
    count: { type: "string" },
    seed: { type: "string" },
    except: { type: "string", multiple: true, default: [] },
  },
});
const count = Number(values.count ?? (values.sample ? 8 : 500));
const seed = Number(values.seed ?? Date.now() % 1_000_000);
const named = globSync(["*.ts", "reads/*.ts", "servers/*.ts"], { cwd: import.meta.dirname })
  .filter((file) => file !== "run.ts" && !file.endsWith(".test.ts"))
  .sort()
  .map((file) => ({ file, name: basename(file, ".ts") }))
  .filter(({ name }) => positionals.length === 0 || positionals.some((prefix) => name.startsWith(prefix)));
const proofs = named.filter(({ name }) => !values.except.some((prefix) => name.startsWith(prefix)));

let failed = 0;
let held = 0;
for (const { file, name } of proofs) {
  const proof = (await import(`./${file}`)) as Partial<Proof>;
  if (proof.prove === undefined) continue;
  if (values.sample && positionals.length === 0 && proof.hasSample === false) continue;
  const start = performance.now();
  console.log(`\n## ${name} (count ${count}, seed ${seed})`);
  try {
    await proof.prove({ count, seed, print: (line) => console.log(`  ${line}`) });
    held++;
    console.log(`  held, ${((performance.now() - start) / 1000).toFixed(1)} s`);
  } catch (error) {
    failed++;
    console.error(`  BROKEN: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
  }
}
console.log(`\n${held} proofs held, ${failed} broken`);
// A name that matches nothing is a mistake. But CI excludes all proofs if a change affects none.
process.exitCode = failed > 0 || (held === 0 && proofs.length === named.length) ? 1 : 0;
