/** The school of the authorization matrix, which has a valid input for every operation, with a stopwatch. */

import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { slices } from "#app/slices.ts";
import { ManualClock } from "#base/clock.ts";
import type { JsonObject } from "#base/json.ts";
import type { Store } from "#engines/store/port.ts";
import { openMigratedStore } from "#engines/store/testing/migrated-store.ts";
import { postsKey } from "#kernel/access/posting.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { buildMatrixSchool } from "../../all-slices/matrix-school.ts";

export type MeasuredSchool = Awaited<ReturnType<typeof openMeasuredSchool>>;

export interface Measured {
  /** The most CPU time that the main thread used without letting anything else run. */
  readonly blockedMs: number;
  /** `done`, or the kind of the refusal. */
  readonly outcome: string;
}

interface MeasuredCall {
  /** A key of the matrix's people. Anyone else has no session. */
  readonly by: string;
  readonly input: JsonObject;
  /** By default, a command is rolled back, so that the next call finds the same school. */
  readonly isKept?: boolean;
}

class RolledBack extends Error {}

export async function openMeasuredSchool(folder: string) {
  const clock = new ManualClock();
  const store = await openMigratedStore(join(folder, "store"), clock, migrationsOf(slices));
  let rollsBack = false;
  const write: Store["write"] = async (work) => {
    if (!rollsBack) return store.write(work);
    let result: Awaited<ReturnType<typeof work>> | undefined;
    await store
      .write(async (tx) => {
        result = await work(tx);
        throw new RolledBack();
      })
      .catch((error: unknown) => {
        if (!(error instanceof RolledBack)) throw error;
      });
    return { value: result as never, position: store.status().position };
  };
  const undoing = new Proxy(store, {
    get(target, name) {
      const member = Reflect.get(target, name);
      return name === "write" ? write : typeof member === "function" ? member.bind(target) : member;
    },
  });
  const test = await openTestKernel({ slices, store: undoing, clock, authenticator: createAuthenticator });
  const matrix = await buildMatrixSchool(test);
  await test.kernel.settle();

  async function measure(operation: RegisteredOperation, call: MeasuredCall): Promise<Measured> {
    const person = matrix.people[call.by];
    // The clock stands still, so the limit on posts would soon refuse them all.
    for (const audience of ["class", "staff"] as const)
      test.kernel.services.limiter.forget(postsKey(person?.id ?? "", audience));
    const input = { ...call.input };
    if (operation.accepts !== null)
      input.uploadId = await test.upload(`person:${person?.id}`, "notes.txt", Buffer.from("Cells divide."));
    const body = JSON.stringify(input);
    let outcome = "";
    rollsBack = call.isKept !== true;
    const blockedMs = await longestBlock(async () => {
      // Like a transport, which parses the request and serializes the answer on the same thread.
      const result = await test.call(person?.token ?? null, operation.name, JSON.parse(body));
      JSON.stringify(result);
      outcome = "failure" in result ? result.failure.kind : "done";
    }).finally(() => {
      rollsBack = false;
    });
    return { blockedMs, outcome };
  }

  return {
    test,
    store,
    matrix,
    measure,
    async close() {
      await test.close();
      await store.close();
    },
  };
}

/** The most CPU time of this thread between two turns of the event loop. Unlike wall time, it ignores other programs. */
export async function longestBlock(work: () => Promise<unknown>): Promise<number> {
  let longest = 0;
  let last = cpuMs();
  const look = () => {
    longest = Math.max(longest, cpuMs() - last);
    last = cpuMs();
  };
  const timer = setInterval(look, 2);
  try {
    await work();
    look();
  } finally {
    clearInterval(timer);
  }
  // Lets the timers and sockets of the store have a turn before the next call.
  await nextTurn();
  return longest;
}

/** The CPU time that this thread has used. */
export function cpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
}
