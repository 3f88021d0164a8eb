/** Checks the seeds from the first argument to the second. With `--shorten`, it prints the shortest story for each broken law. */
import { parseArgs } from "node:util";
import { batchesOf } from "#base/batches.ts";
import { check, lawNames, openSchool, shortestStory } from "./check.ts";
import type { LawName } from "./laws.ts";

/** A school gets slower as it fills. */
const seedsPerSchool = 50;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { shorten: { type: "boolean" } },
});
const [first = 1, last = first] = positionals.map(Number);
const seeds = Array.from({ length: last - first + 1 }, (_, at) => first + at);
const checked: LawName[] = [];
for (const batch of batchesOf(seeds, seedsPerSchool)) {
  await using school = await openSchool();
  for (const seed of batch)
    for (const [name, found] of await check(school.term, seed)) {
      checked.push(name);
      if (found.length === 0) continue;
      process.exitCode = 1;
      const short = `Seed ${seed} breaks the law that ${name}: ${found.join("; ")}`;
      console.log(values.shorten ? await shortestStory(school.term, seed, name) : short);
    }
}
const { user, system } = process.cpuUsage();
console.log(
  `Seeds ${first} to ${last}, ${((user + system) / 1e6 / seeds.length).toFixed(1)} CPU seconds each`,
);
for (const name of lawNames)
  console.log(`${checked.filter((each) => each === name).length} stories tried whether ${name}`);
