/**
 * A fixture for upgrade tests: a small school saved by an earlier release, with jobs and events still pending. Its ZIP
 * file has the data folder, and the API responses that the earlier release gave after finishing the pending work.
 */
import assert from "node:assert/strict";
import { createWriteStream } from "node:fs";
import { mkdir, readdir, readFile } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { pipeline } from "node:stream/promises";
import yauzl from "yauzl";
import yazl from "yazl";
import { ManualClock } from "#base/clock.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { openNode } from "../compose.ts";
import { readConfig } from "../settings/config.ts";
import { settings } from "../settings/settings.ts";
import { slices } from "../slices.ts";
import { withoutModel } from "../testing/environment.ts";

export const keptFolder = join(import.meta.dirname, "testdata");

/** A session's token, an operation and its input. */
export type Call = readonly [token: string | null, operation: string, input: JsonObject];

export interface Release {
  readonly names: readonly string[];
  /** In order. Background work finishes before each call. */
  readonly answers: readonly { readonly call: Call; readonly output: JsonValue }[];
}

/** Names that are stored in a school's database or settings, so that later releases have to know them. */
export function storedNames(): string[] {
  return [
    ...Object.values(settings).map(({ name }) => `setting ${name}`),
    ...slices.flatMap(({ jobs = [] }: Slice) => jobs.map(({ name }) => `job ${name}`)),
    ...slices.flatMap(({ subscribers = [] }: Slice) => subscribers.map(({ name }) => `subscriber ${name}`)),
  ];
}

export type OpenSchool = Awaited<ReturnType<typeof openSchool>>;

/** The settings of the school in `folder`, with `more`. */
export function configOf(folder: string, more: NodeJS.ProcessEnv = {}) {
  const flags = { data: join(folder, "data"), "public-url": "http://localhost" };
  return readConfig({ flags, environment: { ...withoutModel, ...more }, file: null }).config;
}

/** Opens the school in `folder`. Its clock is stopped, so that sessions and imports never expire. `more` adds settings. */
export async function openSchool(
  folder: string,
  now = Date.UTC(2027, 0, 11, 9),
  more: NodeJS.ProcessEnv = {},
  ownSlices: readonly Slice[] = slices,
) {
  const clock = new ManualClock(now);
  const errors: unknown[] = [];
  const { kernel, close } = await openNode({
    config: configOf(folder, more),
    clock,
    webRoot: null,
    slices: ownSlices,
    log(level, message, facts) {
      if (level === "error") errors.push({ message, ...facts });
    },
  });
  async function call<Output = JsonValue>(...[token, operation, input]: Call): Promise<Output> {
    const { output } = await kernel.call({
      operation,
      input,
      token,
      idempotencyKey: null,
      atLeast: null,
      requestId: "kept-school",
      origin: { transport: "internal", address: null, agent: null },
    });
    return output as Output;
  }
  /** Jobs emit events, which enqueue more jobs, so this takes a few rounds. */
  async function finishWork(): Promise<void> {
    for (let round = 0; round < 3; round++) await kernel.settle();
  }
  return { kernel, clock, tokens: kernel.services.tokens, errors, call, finishWork, close };
}

/** Starts this version on the school in `folder`, and reads it once the update and all waiting work are done. Fails if it logs an error. */
export async function afterUpdate<Result>(
  folder: string,
  now: number,
  read: (school: OpenSchool) => Promise<Result>,
  more: NodeJS.ProcessEnv = {},
): Promise<Result> {
  const school = await openSchool(folder, now, more);
  const result = await school
    .finishWork()
    .then(() => read(school))
    .finally(school.close);
  assert.deepEqual(school.errors, []);
  return result;
}

export async function pack<Kept = Release>(folder: string, release: Kept, file: string): Promise<void> {
  const zip = new yazl.ZipFile();
  zip.addBuffer(Buffer.from(JSON.stringify(release, null, 2)), "release.json");
  for (const entry of await readdir(folder, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    // A school that was unpacked still has the file of its earlier release.
    if (entry.isFile() && entry.name !== "release.json") zip.addFile(path, relative(folder, path));
  }
  zip.end();
  await pipeline(zip.outputStream, createWriteStream(file));
}

export async function unpack<Kept = Release>(file: string, folder: string): Promise<Kept> {
  const zip = await yauzl.fromBufferPromise(await readFile(file), { lazyEntries: true });
  for await (const entry of zip.eachEntry()) {
    const path = join(folder, entry.fileName);
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    await pipeline(await zip.openReadStreamPromise(entry), createWriteStream(path, { mode: 0o600 }));
  }
  return JSON.parse(await readFile(join(folder, "release.json"), "utf8")) as Kept;
}
