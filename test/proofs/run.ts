/**
 * `npm run prove` runs the long proofs, one after the other. Each is a file in this folder that exports `prove` and
 * throws if a promise is broken. The samples need only npm. Proofs in `servers/` need other programs.
 *
 *   npm run prove                      everything in full (500 kills each; many hours)
 *   npm run prove -- --sample          a few of each, for CI
 *   npm run prove -- store-crash       this proof, or else those whose names begin like this
 *   npm run prove -- --count 50 --seed 7
 *
 * It ends with a table. The exit status is 1 if a proof failed, or else 69 if one can't run on this machine.
 */
import { parseArgs } from "node:util";
import { MissingPrograms } from "#app/fleet/local/programs.ts";
import { CannotRun } from "./needs.ts";
import { proofFiles } from "./test-files/proof-files.ts";

/** The options of every proof. */
export interface ProofOptions {
  /** How much to try; each proof defines what it counts. */
  readonly count: number;
  /** The same seed repeats the same run. */
  readonly seed: number;
  readonly print: (line: string) => void;
}

interface Proof {
  prove(options: ProofOptions): Promise<void>;
}

/** EX_UNAVAILABLE in sysexits.h. */
const cannotRunStatus = 69;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    sample: { type: "boolean" },
    count: { type: "string" },
    seed: { type: "string" },
  },
});
const count = Number(values.count ?? (values.sample ? 8 : 500));
const seed = Number(values.seed ?? Date.now() % 1_000_000);
const unknown = positionals.filter((prefix) => !proofFiles.some(({ name }) => name.startsWith(prefix)));
if (unknown.length > 0) {
  console.error(
    `There is no proof named ${unknown}. Choose from: ${proofFiles.map(({ name }) => name).join(", ")}`,
  );
  process.exit(64);
}
const isNamedBy = (word: string, name: string) =>
  proofFiles.some((proof) => proof.name === word) ? name === word : name.startsWith(word);
const proofs = proofFiles.filter(({ name, hasSample }) =>
  positionals.length > 0 ? positionals.some((word) => isNamedBy(word, name)) : hasSample || !values.sample,
);

type Outcome = "passed" | "failed" | "can't run";

/** Repeated below the table, because CI may only keep the end of a long log. */
const failures: string[] = [];

async function outcomeOf(name: string, file: string): Promise<Outcome> {
  try {
    const proof: Proof = await import(`./${file}`);
    await proof.prove({ count, seed, print: (line) => console.log(`  ${line}`) });
    return "passed";
  } catch (error) {
    const isUnmetNeed = error instanceof CannotRun || error instanceof MissingPrograms;
    console.error(isUnmetNeed ? `  ${error.message}` : error);
    failures.push(`${name}: ${String(error).slice(0, 500)}`);
    return isUnmetNeed ? "can't run" : "failed";
  }
}

const results: { name: string; outcome: Outcome; seconds: number }[] = [];
for (const { file, name } of proofs) {
  const start = performance.now();
  console.log(`\n## ${name} (count ${count}, seed ${seed})`);
  const outcome = await outcomeOf(name, file);
  results.push({ name, outcome, seconds: Math.round((performance.now() - start) / 1000) });
  console.log(`  ${outcome}`);
}
console.log("\n| Proof | Result | Seconds |\n|---|---|--:|");
for (const { name, outcome, seconds } of results) console.log(`| ${name} | ${outcome} | ${seconds} |`);
for (const failure of failures) console.log(`\n${failure}`);
const outcomes = new Set(results.map(({ outcome }) => outcome));
if (outcomes.has("failed")) process.exitCode = 1;
else if (outcomes.has("can't run")) process.exitCode = cannotRunStatus;
