/** Shared by the tests of this slice: a complete kernel with identity and a school, on one engine. */
import crypto from "node:crypto";
import type { TestContext } from "node:test";
import { promisify } from "node:util";
import { ManualClock } from "#base/clock.ts";
import type { TestEngine } from "#engines/store/testing/each-engine.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { openTestKernel, type TestKernel, type TestKernelOptions } from "#kernel/testing.ts";
import { type BuiltSchool, buildSchool } from "./fixtures.ts";
import type { TaughtCourse } from "./schema.ts";
import { createAuthenticator } from "./sessions/authenticator.ts";
import { identitySlice } from "./slice.ts";

/** Who teaches what in these tests, by email address. Courses themselves belong to another slice. */
export interface TestSchool extends TestKernel {
  readonly school: BuiltSchool;
  /** Lets the person with this id teach these courses. */
  teach(personId: string, ...courses: TaughtCourse[]): void;
}

const argon2 = promisify(crypto.argon2);
const hashes = new Map<string, Promise<Buffer<ArrayBuffer>>>();

/** The real argon2, but only once for the same input. Tests use the same few passwords and salts hundreds of times. */
const rememberingArgon2: typeof crypto.argon2 = (algorithm, parameters, done) => {
  const input = JSON.stringify([algorithm, parameters]);
  const hash = hashes.get(input) ?? argon2(algorithm, parameters);
  hashes.set(input, hash);
  hash.then(
    (bytes) => setImmediate(done, null, bytes),
    (error: Error) => done(error, Buffer.alloc(0)),
  );
};

/** A kernel with only the identity slice, closed after the test. */
export async function openIdentity(
  t: TestContext,
  engine: TestEngine,
  options: Pick<TestKernelOptions, "publicUrl"> = {},
): Promise<TestKernel & Pick<TestSchool, "teach">> {
  t.mock.method(crypto, "argon2", rememberingArgon2);
  const taught = new Map<string, TaughtCourse[]>();
  const clock = new ManualClock();
  const slices = [
    identitySlice({ coursesTaughtBy: async (_database, personId) => taught.get(personId) ?? [] }),
  ];
  const store = await engine.open(t, { clock, migrations: migrationsOf(slices) });
  const kernel = await openTestKernel({
    ...options,
    store,
    clock,
    slices,
    authenticator: createAuthenticator,
  });
  t.after(() => kernel.close());
  return { ...kernel, teach: (personId, ...courses) => void taught.set(personId, courses) };
}

/** The same, with a school. */
export async function openSchool(
  t: TestContext,
  engine: TestEngine,
  options: Pick<TestKernelOptions, "publicUrl"> = {},
): Promise<TestSchool> {
  const kernel = await openIdentity(t, engine, options);
  return { ...kernel, school: await buildSchool(kernel) };
}
