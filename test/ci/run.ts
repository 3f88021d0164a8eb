/** What `.ci/run` does after it has installed the packages. The top of that file lists the options. */
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { root } from "../architecture/imports.ts";
import { changedSince, exactCommit, lastPassed, recordFile, recordPassed } from "./changes.ts";
import { type Choice, canBreakEverything, choiceFor, everything, proofsInTurn } from "./choice.ts";
import { phasesFor } from "./plan.ts";
import { failuresOf, type Outcome, runSteps, tableOfTimes } from "./steps.ts";

const { values: flags, positionals: namedParts } = readArguments();
const commit = exactCommit(root);
const passed = lastPassed(root);
const turn = passed?.turn ?? 0;
const choice = choose();
const allPhases = phasesFor(choice, randomInt(1, 1e9));
const partNames = allPhases.flat().map(({ name }) => name);
for (const name of namedParts)
  if (!partNames.includes(name))
    refuse(`There is no part named ${name}. Choose from: ${partNames.join(", ")}`);
const phases = allPhases.map((parts) =>
  parts.filter(({ name }) => namedParts.length === 0 || namedParts.includes(name)),
);

for (const { name, steps } of phases.flat()) {
  console.log(steps.length === 0 ? `${name}: not chosen for these changes` : `${name}:`);
  for (const { command } of steps) console.log(`  ${command}`);
}
if (!flags.plan) await run();

async function run(): Promise<void> {
  const outcomes: Outcome[] = [];
  for (const parts of phases)
    outcomes.push(
      ...(await Promise.all(parts.map(({ steps, concurrency }) => runSteps(steps, concurrency)))).flat(),
    );
  const install = { name: "install", hasPassed: true, seconds: Number(flags["install-seconds"]) };
  console.log(`\n${tableOfTimes([install, ...outcomes], install.seconds + process.uptime())}`);
  const failures = failuresOf(outcomes);
  for (const failure of failures) console.log(failure);
  if (failures.length > 0) process.exitCode = 1;
  else if (namedParts.length === 0 && flags.since === undefined) record();
}

function choose(): Choice {
  if (flags.all) return everything;
  const base = flags.since ?? passed?.commit ?? null;
  const changed = base === null ? null : changedSince(base, root);
  if (changed !== null) {
    console.log(`Files that have changed since ${base}: ${changed.length}`);
    const reason = changed.find(canBreakEverything);
    if (reason !== undefined) console.log(`Everything runs, because any test may depend on ${reason}.`);
    return choiceFor(changed, turn);
  }
  if (flags.since !== undefined) refuse(`There is no commit named ${flags.since}.`);
  console.log(`${recordFile} names no commit of this repository, so everything runs.`);
  return everything;
}

/** Only a commit can be recorded, and only if it's what all the steps have seen. */
function record(): void {
  if (commit === null || exactCommit(root) !== commit) {
    console.log("\nThis run isn't recorded, because the files weren't those of one commit throughout.");
    return;
  }
  const wasTheirTurn = proofsInTurn(turn).every((name) => choice.proofs.includes(name));
  recordPassed({ commit, turn: wasTheirTurn ? turn + 1 : turn }, root);
  console.log(`\nCommit ${recordFile}, so that the next run only tests what changes after this one.`);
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
