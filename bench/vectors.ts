/**
 * The ten nearest of many generated vectors, next to sqlite-vec. Both sides store 8-bit vectors in an SQLite file and
 * search all of them on one core. `retrieval.ts` measures the whole index, with words.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { median, milliseconds, quantile } from "./cluster/figures.ts";
import type { Measured } from "./vectors/side.ts";

interface Options {
  readonly rounds: number;
  readonly sample: boolean;
  readonly print: (line: string) => void;
}

export async function bench(options: Options): Promise<void> {
  for (const count of options.sample ? [10_000] : [10_000, 100_000, 1_000_000]) await compare(count, options);
}

async function compare(count: number, { rounds, print }: Options): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "lyceum-bench-vectors-"));
  const [ours, theirs] = [startSide("ours", folder, count), startSide("theirs", folder, count)];
  const pairs = rounds * (count < 1_000_000 ? 15 : 7);
  try {
    const order = [ours, theirs];
    for (let pair = 0; pair <= pairs; pair++) for (const side of order.reverse()) await side.ask(pair);
  } finally {
    await Promise.all([ours.end(), theirs.end()]);
    rmSync(folder, { recursive: true });
  }
  const ratio = median(ours.answers.map(({ ms }, at) => (theirs.answers[at]?.ms ?? 0) / ms).slice(1));
  const agreed = ours.answers.flatMap(({ nearest }, at) =>
    nearest.map((id) => theirs.answers[at]?.nearest.includes(id)),
  );
  const percent = Math.round((100 * agreed.filter(Boolean).length) / agreed.length);
  print(
    `${count.toLocaleString("en")} vectors, ${pairs} pairs: ratio ${ratio.toFixed(1)}, ${percent}% the same results`,
  );
  print(`  Lyceum      ${figuresOf(ours.answers)}`);
  print(`  sqlite-vec  ${figuresOf(theirs.answers)}`);
}

function startSide(side: "ours" | "theirs", folder: string, count: number) {
  const child = fork(join(import.meta.dirname, "vectors/side.ts"), [side, join(folder, side), String(count)]);
  const gone = new AbortController();
  const ended = once(child, "exit").then(() => gone.abort());
  const answers: Measured[] = [];
  return {
    answers,
    async ask(number: number) {
      child.send(number);
      answers.push((await once(child, "message", { signal: gone.signal }))[0] as Measured);
    },
    end() {
      child.kill();
      return ended;
    },
  };
}

function figuresOf([build, ...searches]: readonly Measured[]): string {
  const times = searches.map(({ ms }) => ms);
  return [
    `memory ${Math.round((searches.at(-1)?.bytes ?? 0) / 1024 ** 2)} MB`,
    `build ${milliseconds(build?.ms ?? 0)}`,
    `p50 ${milliseconds(median(times))}`,
    `p99 ${milliseconds(quantile(times, 0.99))}`,
  ].join(", ");
}
