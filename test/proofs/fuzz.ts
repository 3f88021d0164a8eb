/**
 * Calls every operation over HTTP with what no one should send: wrong types, ids of something else, texts that are too
 * long or not text at all, incomplete bodies. No answer may be an internal error, a refused command must change nothing,
 * and no one may see what they are not allowed to.
 */

import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";
import { eventsOf } from "#shared/stream-events.ts";
import { type Asked, createInputs } from "./fuzz/inputs.ts";
import { type FuzzedSchool, openFuzzedSchool, type Somebody } from "./fuzz/school.ts";
import type { ProofOptions } from "./run.ts";

/** Calls for each of `count`, so that the full proof makes 200 000. Samples make fewer. */
const callsPerCount = 400;
const callsPerCountOfSample = 125;
/** Start with a new school after this many calls, because the effects of one wrong call would hide many others. */
const callsPerSchool = 2_000;
/** How often it reports its progress. */
const schoolsPerLine = 10;
const problemBytesMax = 65_536;
const triesMax = 10;
const retryPauseMs = 2_000;
/** What no answer may contain: our code, our statements, a password's hash. */
const ourInsides = /\.ts:\d+|node_modules|SqliteError|SQLITE_|ERR_[A-Z]|\$argon2id\$|insert into "|select "/;

export async function prove(options: ProofOptions): Promise<void> {
  const { count, seed, print } = options;
  const calls = count * (count < 100 ? callsPerCountOfSample : callsPerCount);
  const byStatus = new Map<number, number>();
  const accepted = new Set<string>();
  let told = "";
  let done = 0;
  for (let schools = 0; done < calls; schools++) {
    const folder = await mkdtemp(join(tmpdir(), "lyceum-prove-fuzz-"));
    try {
      const school = await openFuzzedSchool(folder);
      try {
        const some = { calls: Math.min(callsPerSchool, calls - done), seed: seed + schools };
        done += await fuzz(school, some, { byStatus, accepted });
        told = `${school.operations.length} operations (${accepted.size} of them done at least once) by ${school.everybody.length} people`;
      } finally {
        await school.close();
      }
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
    if (done < calls && (schools + 1) % schoolsPerLine === 0) print(`${done} of ${calls} calls: all is well`);
  }
  const statuses = [...byStatus]
    .sort(([a], [b]) => a - b)
    .map(([status, times]) => `${status} ${times} times`);
  print(
    `fuzz: ${calls} calls of ${told}: no fault, no change by what was refused, nothing shown that is hidden; ` +
      `${statuses.join(", ")} (seed ${seed})`,
  );
}

/** Returns the number of calls. There are fewer if one of them locked the school's own people out. */
async function fuzz(
  school: FuzzedSchool,
  { calls, seed }: { calls: number; seed: number },
  { byStatus, accepted }: { byStatus: Map<number, number>; accepted: Set<string> },
): Promise<number> {
  const random = seededRandom(seed);
  const below = (max: number) => Buffer.from(random.bytes(4)).readUInt32LE(0) % max;
  const pick = <T>(values: readonly T[]): T => present(values[below(values.length)], "a list with entries");
  const inputs = createInputs({ below, pick, ids: await school.knownIds(), now: Date.now() });
  let before = await school.digest();

  let call = 0;
  let isWhole = true;
  for (; call < calls && isWhole; call++) {
    const operation = pick(school.operations);
    const somebody = pick(school.everybody);
    const asked = inputs.next(operation);
    let answer = await school.ask(operation, somebody, asked);
    // On a busy machine a search can run out of time, which is a correct answer: it says to try again.
    for (let tries = 1; answer.status === 503 && !operation.writes && tries < triesMax; tries++) {
      await sleep(retryPauseMs);
      answer = await school.ask(operation, somebody, asked);
    }
    byStatus.set(answer.status, (byStatus.get(answer.status) ?? 0) + 1);
    if (answer.status < 300) accepted.add(operation.name);

    const what = describeCall({ call, seed, operation, somebody, asked });
    assert.ok(answer.status < 500, `${what}\n  was answered ${answer.status}: ${answer.text.slice(0, 500)}`);
    assert.doesNotMatch(answer.text, ourInsides, what);
    if (answer.status >= 400) demandProblem(answer, what);
    else if (operation.kind === "stream") await demandCleanEnd(answer.text, what);
    for (const secret of school.hiddenFrom(somebody))
      assert.ok(!answer.text.includes(secret), `${what}\n  showed ${somebody.name} «${secret}»`);

    const after = await school.digest();
    if (answer.status >= 400)
      assert.deepEqual(after, before, `${what}\n  was refused, and changed something`);
    if (!operation.writes) assert.deepEqual(after, before, `${what}\n  only reads, and changed something`);
    if (after === before) continue;
    isWhole = await school.mend();
    before = await school.digest();
  }
  assert.deepEqual(school.faults, [], "faults in the log");
  return call;
}

/** A refusal must be a problem document that says what is wrong, and must not echo a megabyte. */
function demandProblem(answer: { readonly text: string; readonly type: string }, what: string): void {
  assert.match(answer.type, /^application\/problem\+json/, what);
  assert.ok(
    answer.text.length <= problemBytesMax,
    `${what}\n  was answered with ${answer.text.length} bytes`,
  );
  const { code, detail } = JSON.parse(answer.text) as JsonObject;
  assert.match(String(code), /^[a-z][a-z_]+$/, what);
  assert.notEqual(detail, "", what);
}

/** The status of a stream is sent first, so a fault only shows in its last event. */
async function demandCleanEnd(text: string, what: string): Promise<void> {
  const last = (await Array.fromAsync(eventsOf(new Response(text)))).at(-1);
  const isClean = last?.event === "end" || (last?.event === "error" && last.data.status < 500);
  assert.ok(isClean, `${what}\n  ended with ${JSON.stringify(last)}`);
}

function describeCall(call: {
  readonly call: number;
  readonly seed: number;
  readonly operation: RegisteredOperation;
  readonly somebody: Somebody;
  readonly asked: Asked;
}): string {
  const sent = "body" in call.asked ? call.asked.body : JSON.stringify(call.asked.query);
  const { operation, somebody } = call;
  return `call ${call.call} of seed ${call.seed}: ${operation.name} by ${somebody.name} with ${sent.slice(0, 400)}`;
}
