/** Reads the examples of a model. Training, testing and exports all get them here, so opting out holds for each. */
import { createHash } from "node:crypto";
import { setImmediate } from "node:timers/promises";
import { batchesOf } from "#base/batches.ts";
import { gather } from "#kernel/contributions/point.ts";
import { examplesMax } from "../schema.ts";
import {
  type Example,
  type ExampleSource,
  type TrainableModel,
  trainingOptOuts,
} from "../trainable-model.ts";

export interface LoadedExamples {
  readonly examples: readonly Example[];
  /** Whether there were too many, so that only some of the students are included. */
  readonly isSample: boolean;
}

interface LoadOptions {
  /** Only these people. Default: everyone. */
  readonly only?: ReadonlySet<string> | undefined;
  readonly signal: AbortSignal;
  readonly onPage: (countSoFar: number) => void;
}

const peoplePerQuery = 500;
const examplesPerTurn = 5_000;

/** All examples up to `asOf`, without people who opted out. At most `examplesMax`. */
export async function loadExamples(
  model: TrainableModel,
  source: ExampleSource,
  { only, signal, onPage }: LoadOptions,
): Promise<LoadedExamples> {
  /** A fixed random number for each person. The sample is those below `share`. */
  const draws = new Map<string, number>();
  let share = 1;
  const isIncluded = ({ personId }: Example) => (draws.get(personId) ?? Infinity) < share;
  let examples: Example[] = [];
  for await (const page of model.examples(source)) {
    signal.throwIfAborted();
    const newcomers = [...new Set(page.map(({ personId }) => personId))].filter((id) => !draws.has(id));
    const optedOut = await optedOutAmong(source, newcomers);
    for (const id of newcomers) {
      const isAllowed = !optedOut.has(id) && (only?.has(id) ?? true);
      draws.set(id, isAllowed ? drawFor("sample", id) : Infinity);
    }
    for (const example of page) if (example.at <= source.asOf && isIncluded(example)) examples.push(example);
    while (examples.length > examplesMax) {
      share *= 0.8;
      examples = examples.filter(isIncluded);
    }
    onPage(examples.length);
    await setImmediate();
  }
  return { examples, isSample: share < 1 };
}

/** Those of these people who have turned personalization off. */
export async function optedOutAmong(
  { read, slices }: Pick<ExampleSource, "read" | "slices">,
  personIds: readonly string[],
): Promise<Set<string>> {
  const optedOut = new Set<string>();
  for (const some of batchesOf(personIds, peoplePerQuery)) {
    const found = await read(async (database) =>
      gather(trainingOptOuts.of(slices), (ask) => ask(database, some)),
    );
    for (const id of found) optedOut.add(id);
  }
  return optedOut;
}

/** A number from 0 to 1 that looks random, but is always the same for a person and a purpose. */
export function drawFor(purpose: string, personId: string): number {
  return createHash("sha256").update(`${purpose} ${personId}`).digest().readUInt32BE() / 2 ** 32;
}

export function studentCount(examples: readonly Example[]): number {
  const students = new Set<string>();
  for (const { personId } of examples) students.add(personId);
  return students.size;
}

/** Visits each example, and lets other work run in between. */
export async function eachExample(
  examples: readonly Example[],
  visit: (example: Example, index: number) => void,
): Promise<void> {
  for (const [index, example] of examples.entries()) {
    if (index % examplesPerTurn === 0) await setImmediate();
    visit(example, index);
  }
}

/** The SHA-256 of the examples. Two runs with the same hash had the same data. */
export async function dataHash(examples: readonly Example[]): Promise<string> {
  const hash = createHash("sha256");
  await eachExample(examples, ({ personId, key = "", at, outcome, features }) => {
    hash.update(`${personId} ${key}\n`).update(Float64Array.of(at, outcome, ...features));
  });
  return hash.digest("hex");
}
