/**
 * `npm run bench` compares us with the peer. Each file in this folder that exports `bench` runs alternating pairs in
 * one run and prints the median ratio, because absolute figures mean little on a shared machine. Needs only npm.
 *
 *   npm run bench                 everything, seven pairs each
 *   npm run bench -- --sample     two short pairs each, to check that they run
 *   npm run bench -- store        only the benchmarks whose names begin like this
 *   npm run bench -- pages --against DIR    compares with another checkout, installed and built
 *   npm run bench -- costs --keep DIR       keeps the generated schools there, for the next run
 *   npm run bench -- crowd --url URL        a load test of a running school (docs/operate/load-test.md)
 *   npm run bench -- tutor --book DIR       the tutor on a textbook (eval/README.md says where to get it)
 *   npm run -s bench -- game --players 5000 --json    one line of JSON, and nothing else
 */
import { readdirSync } from "node:fs";
import { isIP } from "node:net";
import { cpus, loadavg } from "node:os";
import { parseArgs } from "node:util";

export interface BenchOptions {
  readonly rounds: number;
  readonly sample: boolean;
  readonly against: string | null;
  /** A folder for generated schools that outlasts the run. */
  readonly keep: string | null;
  /** For games. Null for the benchmark's own size. */
  readonly players: number | null;
  /** For the rushes: `single`, `raft` or `postgres`. Null for all three. */
  readonly layout: string | null;
  /** For the crowd: a running school, and the addresses of this machine to send from. */
  readonly url: string | null;
  readonly from: readonly string[];
  /** For the tutor: the folder of a textbook. */
  readonly book: string | null;
  readonly isJson: boolean;
  readonly print: (line: string) => void;
}

interface Benchmark {
  bench(options: BenchOptions): Promise<void>;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    sample: { type: "boolean" },
    rounds: { type: "string" },
    against: { type: "string" },
    keep: { type: "string" },
    players: { type: "string" },
    layout: { type: "string" },
    url: { type: "string" },
    from: { type: "string", multiple: true },
    book: { type: "string" },
    json: { type: "boolean" },
  },
});
const sample = values.sample === true;
const rounds = Number(values.rounds ?? (sample ? 2 : 7));
const names = readdirSync(import.meta.dirname)
  .filter((file) => file.endsWith(".ts") && file !== "run.ts" && !file.endsWith(".test.ts"))
  .map((file) => file.slice(0, -3))
  .filter((name) => positionals.length === 0 || positionals.some((prefix) => name.startsWith(prefix)));
const isJson = values.json === true;
const players = values.players === undefined ? null : Number(values.players);
if (players !== null && !(Number.isInteger(players) && players > 0))
  throw new RangeError("--players takes a whole number from 1.");
if (![undefined, "single", "raft", "postgres"].includes(values.layout))
  throw new RangeError("--layout takes single, raft or postgres.");
if (isJson && names.join() !== "game") throw new RangeError("--json only works with the benchmark game.");
if (values.url !== undefined && (names.join() !== "crowd" || values.against !== undefined))
  throw new RangeError("--url only works with the benchmark crowd, and without --against.");
if (values.url !== undefined && !/^https?:$/.test(URL.parse(values.url)?.protocol ?? ""))
  throw new RangeError("--url takes an address such as https://test.school.example.");
if (values.from?.some((address) => values.url === undefined || isIP(address) === 0))
  throw new RangeError("--from takes an IP address of this machine, and needs --url.");

if (!isJson)
  console.log(
    `${cpus().length} cores, Node ${process.version}, load ${loadavg()
      .map((each) => each.toFixed(1))
      .join(" ")}`,
  );
for (const name of names) {
  const benchmark = (await import(`./${name}.ts`)) as Partial<Benchmark>;
  if (benchmark.bench === undefined) continue;
  if (!isJson) console.log(`\n## ${name}`);
  await benchmark.bench({
    rounds,
    sample,
    against: values.against ?? null,
    keep: values.keep ?? null,
    players,
    layout: values.layout ?? null,
    url: values.url === undefined ? null : new URL(values.url).origin,
    from: values.from ?? [],
    book: values.book ?? null,
    isJson,
    print: (line) => console.log(isJson ? line : `  ${line}`),
  });
}
