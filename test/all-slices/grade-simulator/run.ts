/** Plays the seeds from the first argument to the second, or just the first. It prints the story of each that fails, or with `--verbose` of all. */
import { parseArgs } from "node:util";
import { reportOf, simulate } from "./simulator.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { verbose: { type: "boolean" } },
});
const [first = 1, last = first] = positionals.map(Number);
const failed: number[] = [];
for await (const outcome of simulate(first, last)) {
  if (outcome.disagreements.length > 0) failed.push(outcome.seed);
  if (outcome.disagreements.length > 0 || values.verbose) console.log(`${reportOf(outcome)}\n`);
}
const { user, system } = process.cpuUsage();
const cost = `${((user + system) / 1e6 / (last - first + 1)).toFixed(1)} CPU seconds each`;
console.log(
  `Seeds ${first} to ${last}, ${cost}: ${failed.length > 0 ? `${failed.join(", ")} failed` : "all agree"}`,
);
process.exitCode = failed.length > 0 ? 1 : 0;
