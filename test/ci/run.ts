/** What `.ci/run` does after it has installed the packages. The top of that file lists the options. */
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { root } from "../architecture/imports.ts";
import { baseOf, changedSince, commitCount } from "./changes.ts";
import { type Choice, canBreakEverything, choicesFor, everything } from "./choice.ts";
import { alwaysRun, partNames, slowPhasesFor } from "./plan.ts";
import { countsOf, failuresOf, type Outcome, runSteps, type Step, tableOfTimes } from "./steps.ts";

/** No slow step starts after this many minutes, so the run ends within about an hour, even on a slow machine. */
const lastStartMinutes = 35;

const { values: flags, positionals: namedParts } = readArguments();
for (const name of namedParts)
  if (!partNames.includes(name))
    refuse(`There is no part named ${name}. Choose from: ${partNames.join(", ")}`);
const isNamed = ({ name }: { readonly name: string }) => namedParts.length === 0 || namedParts.includes(name);
const firstSteps = alwaysRun.filter(isNamed);
const phases = slowPhasesFor(choose(), { seed: randomInt(1, 1e9), inPieces: !flags.all }).map((parts) =>
  parts.filter(isNamed),
);
const slowSteps = phases.flat().flatMap(({ steps }) => steps);

for (const step of [...firstSteps, ...slowSteps]) console.log(lineOf(step));
if (!flags.plan) await run();

async function run(): Promise<void> {
  const install = { name: "install", hasPassed: true, seconds: Number(flags["install-seconds"]) };
  const seconds = () => install.seconds + process.uptime();
  const mayStart = () => flags.all === true || seconds() < lastStartMinutes * 60;
  const outcomes: Outcome[] = await runSteps(firstSteps);
  for (const parts of phases) {
    const running = parts.map(({ steps, concurrency }) => runSteps(steps, { concurrency, mayStart }));
    outcomes.push(...(await Promise.all(running)).flat());
  }
  const left = slowSteps.filter((step) => !outcomes.some(({ command }) => command === step.command));
  if (left.length > 0) {
    console.log(`\nThese didn't start within ${lastStartMinutes} minutes. That is no failure. To run them:`);
    for (const step of left) console.log(lineOf(step));
  }
  console.log(`\n${tableOfTimes([install, ...outcomes], seconds())}`);
  const failures = failuresOf(outcomes);
  for (const failure of failures) console.log(failure);
  console.log(`\n${countsOf(outcomes)}`);
  if (failures.length > 0) process.exitCode = 1;
}

function lineOf({ name, command }: Step): string {
  return `  ${name}: ${command}`;
}

function choose(): Choice[] {
  if (flags.all) return [everything];
  const base = flags.since ?? baseOf(root);
  const changed = base === null ? null : changedSince(base, root);
  if (changed !== null) {
    console.log(`Files that have changed since ${base}: ${changed.length}`);
    const reason = changed.find(canBreakEverything);
    if (reason !== undefined) console.log(`Everything is chosen, because any test may depend on ${reason}.`);
    return choicesFor(changed, commitCount(root));
  }
  if (flags.since !== undefined) refuse(`There is no commit named ${flags.since}.`);
  console.log("Git has no earlier commit to compare with, so everything is chosen.");
  return [everything];
}

function readArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        all: { type: "boolean" },
        plan: { type: "boolean" },
        since: { type: "string" },
        "install-seconds": { type: "string", default: "0" },
      },
    });
  } catch {
    return refuse("Usage: .ci/run [--all] [--since REF] [--plan] [PART…]");
  }
}

function refuse(message: string): never {
  console.error(message);
  process.exit(64);
}
