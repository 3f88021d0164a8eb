/**
 * `npm run bench` compares us with the peer. Each file in this folder that exports `bench` runs alternating pairs in
 * one run and prints the median ratio, because absolute figures mean little on a shared machine. Needs only npm.
 *
 *   npm run bench                 everything, seven pairs each
 *   npm run bench -- --sample     two short pairs each, to check that they run
 *   npm run bench -- store        only the benchmarks whose names begin like this
 *   npm run bench -- pages --against DIR    compares with another checkout, installed and built
 */
import { readdirSync } from "node:fs";
import { cpus, loadavg } from "node:os";
import { parseArgs } from "node:util";

interface Benchmark {
  bench(options: {
    rounds: number;
    sample: boolean;
    against: string | null;
    print: (line: string) => void;
  }): Promise<void>;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { sample: { type: "boolean" }, rounds: { type: "string" }, against: { type: "string" } },
});
const sample = values.sample === true;
const rounds = Number(values.rounds ?? (sample ? 2 : 7));
const names = readdirSync(import.meta.dirname)
  .filter((file) => file.endsWith(".ts") && file !== "run.ts" && !file.endsWith(".test.ts"))
  .map((file) => file.slice(0, -3))
  .filter((name) => positionals.length === 0 || positionals.some((prefix) => name.startsWith(prefix)));

console.log(
  `${cpus().length} cores, Node ${process.version}, load ${loadavg()
    .map((each) => each.toFixed(1))
    .join(" ")}`,
);
for (const name of names) {
  const benchmark = (await import(`./${name}.ts`)) as Partial<Benchmark>;
  if (benchmark.bench === undefined) continue;
  console.log(`\n## ${name}`);
  await benchmark.bench({
    rounds,
    sample,
    against: values.against ?? null,
    print: (line) => console.log(`  ${line}`),
  });
}
