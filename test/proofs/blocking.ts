/**
 * Calls every operation with its largest input and on large data, and lists each one that blocks the event loop for
 * more than 250 ms of CPU. Inputs are grown from their schemas, so a new operation is covered without a change here.
 *
 * 1. Each command's input grows field by field, as far as the command accepts it. These calls are rolled back.
 * 2. Commands that accept much are repeated for real, up to `count` times, to fill the lists that reads return.
 * 3. Every operation is called on that data, in a large class, and on the largest quizzes that the school accepts.
 * 4. One student sends many calls that each take that long (`blocking/flood.ts`).
 *
 * Heavy reads are left out, because they run in their own process. So are the contents of files (see `bad-files`).
 */

import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { systemOnly } from "#kernel/declare/policy.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";
import { proveFloods } from "./blocking/flood.ts";
import { studentCopier } from "./blocking/large-class.ts";
import { largeQuizzes, type Scene } from "./blocking/large-data.ts";
import {
  fillers,
  growingFields,
  grownInputs,
  mostMistakes,
  withLargestPage,
} from "./blocking/largest-input.ts";
import { longestBlock, type MeasuredSchool, openMeasuredSchool } from "./blocking/school.ts";
import type { ProofOptions } from "./run.ts";

const blockedMsMax = 250;
/** An input of this size is worth storing many times. */
const largeBytesMin = 2_000;
/** As many as the largest page has. */
const repeatsMax = 200;
/** … but no more than this, to keep the proof short. */
const storedBytesMax = 10_000_000;
/** The full proof has a class of 2,000. */
const studentsPerRepeat = 10;
/** How many smaller versions of a field are tried if the largest is refused. */
const triesMax = 8;
/** How often something is measured before it counts as blocking. */
const measurementsMax = 3;
const callers = ["teacher", "student", "admin", "nobody"];
const notifyingEveryone = ["courses.postAnnouncement", "assignments.createAssignment", "quizzes.createQuiz"];
const denials = ["unauthenticated", "forbidden", "not_found"];

/** The longest block of each operation, and what it was called with. */
type Worst = Map<string, { readonly blockedMs: number; readonly about: string }>;

export async function prove({ count, print }: ProofOptions): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-prove-blocking-"));
  const school = await openMeasuredSchool(folder);
  const worst: Worst = new Map();
  try {
    await callEverything(school, { worst, repeats: Math.min(count, repeatsMax), print });
  } finally {
    await school.close();
    await rm(folder, { recursive: true, force: true });
  }
  const ranked = [...worst].sort(([, one], [, other]) => other.blockedMs - one.blockedMs);
  const blocking = ranked.filter(([, { blockedMs }]) => blockedMs > blockedMsMax).map(([name]) => name);
  for (const [name, { blockedMs, about }] of ranked.slice(0, blocking.length + 10))
    print(`${blockedMs.toFixed(0).padStart(6)} ms  ${name} (${about})`);
  assert.deepEqual(blocking, [], `these block the event loop for more than ${blockedMsMax} ms of CPU`);
  await proveFloods(blockedMsMax, print);
}

async function callEverything(
  school: MeasuredSchool,
  { worst, repeats, print }: { worst: Worst; repeats: number; print: ProofOptions["print"] },
): Promise<void> {
  const { kernel } = school.test;
  const operations = kernel.registry.operations.filter(
    ({ policy, heavy }) => policy !== systemOnly && !heavy,
  );
  const isSample = repeats < repeatsMax;
  const accepted = new Set<string>();
  let calls = 0;

  function note(name: string, blockedMs: number, about: string): void {
    if (blockedMs > blockedMsMax) print(`found: ${name}, ${blockedMs.toFixed(0)} ms`);
    if (blockedMs > (worst.get(name)?.blockedMs ?? -1)) worst.set(name, { blockedMs, about });
  }

  async function call(operation: RegisteredOperation, by: string, input: JsonObject, about: string) {
    // It's on the list already, and more calls could take minutes.
    if ((worst.get(operation.name)?.blockedMs ?? 0) > blockedMsMax) return "left out";
    let outcome = "";
    const blockedMs = await repeatableBlock(async () => {
      const measured = await school.measure(operation, { by, input });
      outcome ||= measured.outcome;
      return measured.blockedMs;
    });
    calls++;
    note(operation.name, blockedMs, `${by}, ${about}`);
    if (outcome === "done") accepted.add(operation.name);
    return outcome;
  }

  /** The largest input that the operation treats like the small one. */
  async function grow(operation: RegisteredOperation, by: string, small: JsonObject, filler: string) {
    const usual = await call(operation, by, small, "small input");
    let largest = small;
    for (const field of usual === "left out" ? [] : growingFields(operation)) {
      const inputs = grownInputs(operation, largest, { field, filler }).take(triesMax);
      for (const input of inputs) {
        const outcome = await call(operation, by, input, `largest ${field} of ${JSON.stringify(filler)}`);
        if (outcome === "left out") return small;
        if (outcome !== usual && outcome !== "done") continue;
        largest = input;
        break;
      }
    }
    return largest;
  }

  const smallInput = (operation: RegisteredOperation) =>
    withLargestPage(operation, present(school.matrix.inputs[operation.name], operation.name)());
  const allowed = new Map<RegisteredOperation, string[]>();
  const largest = new Map<RegisteredOperation, JsonObject>();
  for (const operation of operations) {
    const small = smallInput(operation);
    const people = [];
    for (const by of operation.policy.claim === "anyone" ? ["nobody"] : callers)
      if (!denials.includes(await call(operation, by, small, "small input"))) people.push(by);
    const [by = "teacher"] = people;
    allowed.set(operation, operation.kind === "command" ? [by] : people.slice(0, 2));
    await call(operation, by, mostMistakes(operation, small), "most mistakes");
    for (const filler of fillers.slice(0, isSample ? 2 : undefined).toReversed())
      largest.set(operation, await grow(operation, by, small, filler));
  }

  print(`${calls} calls with the largest inputs`);
  const addStudents = await studentCopier(school);
  const scenes = await largeQuizzes(school, isSample);
  print(`${scenes.length} attempts at large quizzes`);
  for (const [operation, input] of largest) {
    const bytes = JSON.stringify(input).length;
    if (!operation.writes || bytes < largeBytesMin) continue;
    const [by = "teacher"] = allowed.get(operation) ?? [];
    const blockedMs = await repeatableBlock(async () => {
      for (let done = 0; done < Math.min(repeats, storedBytesMax / bytes); done++)
        if ((await school.measure(operation, { by, input, isKept: true })).outcome !== "done") break;
      return longestBlock(() => kernel.settle());
    });
    note(`work after ${operation.name}`, blockedMs, "largest input");
  }

  await addStudents(repeats * studentsPerRepeat);
  const notifyingMs = await repeatableBlock(async () => {
    for (const name of notifyingEveryone) {
      const operation = present(kernel.registry.byName(name), name);
      const input = { ...smallInput(operation), ...(name.includes("create") ? { published: true } : {}) };
      await school.measure(operation, { by: "teacher", input, isKept: true });
    }
    return longestBlock(() => kernel.settle());
  });
  note("notifying a large class", notifyingMs, "several things at once");
  print("stored the largest inputs");
  for (const operation of operations)
    for (const by of allowed.get(operation) ?? []) {
      const small = smallInput(operation);
      await call(operation, by, small, "large data");
      await call(operation, by, largest.get(operation) ?? small, "largest input, large data");
      for (const scene of scenes) {
        const input = inScene(small, scene);
        if (input !== null) await call(operation, by, input, scene.about);
      }
    }
  print(
    `${calls} calls of ${operations.length} operations, of which ${accepted.size} succeeded at least once`,
  );
  assert(accepted.size > operations.length / 2, "Most calls were refused, so little was measured.");
}

/**
 * Measures again while the result is a little above the limit, and returns the lowest. Loading a library, collecting
 * garbage or sharing a core can slow down any one call. What a caller can repeat counts.
 */
async function repeatableBlock(measure: () => Promise<number>): Promise<number> {
  let lowest = await measure();
  const isDoubtful = () => lowest > blockedMsMax && lowest < blockedMsMax * 4;
  for (let count = 1; count < measurementsMax && isDoubtful(); count++)
    lowest = Math.min(lowest, await measure());
  return lowest;
}

/** Null if the input has none of the scene's fields. */
function inScene(input: JsonObject, { fields }: Scene): JsonObject | null {
  const shared = Object.entries(fields).filter(([name]) => name in input);
  return shared.length === 0 ? null : { ...input, ...Object.fromEntries(shared) };
}
