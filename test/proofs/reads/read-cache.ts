/**
 * The cache never shows what a fresh read wouldn't. Compares both answers on every node: after a lock, an exam, a lost
 * right, a failure and an erasure, and then under random commands and a moving clock. `count` is the number of those.
 * At last, time alone passes: to just before each instant at which an answer says that it ends, and to that instant.
 */

import assert from "node:assert/strict";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import { assertEvery } from "#base/assert-every.ts";
import { batchesOf } from "#base/batches.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs, minuteMs } from "#base/time-units.ts";
import type { Store } from "#engines/store/port.ts";
import { asRefusal } from "#kernel/declare/errors.ts";
import { parseInput } from "#kernel/declare/problems.ts";
import { storeWithTextKeys, textKeysOf } from "#kernel/encryption/encrypted-texts.ts";
import { canBeWatched } from "#kernel/live/protocol.ts";
import { ReadCache } from "#kernel/reads/read-cache.ts";
import type { CallAnswer } from "#kernel/run/call.ts";
import { answerRead } from "#kernel/run/read.ts";
import { openTestKernel, type TestKernel } from "#kernel/testing.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { chanceOf } from "../../../nemesis/chance.ts";
import { buildMatrixSchool, type MatrixSchool } from "../../all-slices/matrix-school.ts";
import type { ProofOptions } from "../run.ts";
import { randomCommands, roles } from "./random-commands.ts";
import { type SetUp, setUps } from "./set-ups.ts";

/** After a random command, a node repeats one in so many reads. So kept rows have all ages. */
const sampleOneIn = 12;

export async function prove({ count, seed, print }: ProofOptions): Promise<void> {
  const chance = chanceOf(seed);
  const below = (limit: number) => chance.below(limit);
  for (const [title, open] of Object.entries(setUps)) {
    await using cleanUp = new AsyncDisposableStack();
    const setUp = await open(cleanUp, below);
    const test = await openTestKernel({ slices, authenticator: createAuthenticator, store: setUp.store });
    cleanUp.defer(() => test.close());
    const school = await buildMatrixSchool(test);
    await test.kernel.settle();
    const { compare, nextEnd, summary } = await comparing(test, school, setUp);
    await compare("the start", () => true);
    for await (const [event, shownBy] of hardCases(test, school, setUp)) {
      const changed = await compare(event, (read) => read === shownBy || below(sampleOneIn) === 0);
      assert(changed.has(shownBy), `${event} didn't change ${shownBy}, so it proves nothing`);
    }
    let commands = 0;
    for await (const name of randomCommands(test, school, below)) {
      test.clock.advance(below(minuteMs));
      const slice = name.slice(0, name.indexOf(".") + 1);
      await compare(name, (read) => below(read.startsWith(slice) ? 2 : sampleOneIn) === 0);
      if (++commands >= count) break;
    }
    await compare("the last command", () => true);
    let changedByTime = 0;
    for (let instants = 0; instants < count / 2 && nextEnd() !== null; instants++) {
      const { at, names } = present(nextEnd(), "an answer that ends");
      const isChosen = (read: string) => names.includes(read) || below(sampleOneIn) === 0;
      test.clock.advance(Math.max(0, at - 1 - test.clock.now()));
      await compare("nearly all of its time", isChosen);
      test.clock.advance(Math.max(0, at - test.clock.now()));
      changedByTime += (await compare("its time", isChosen)).size;
    }
    assert(changedByTime > 0, "no answer changed with the time, so that proves nothing");
    test.clock.advance(2 * dayMs);
    await compare("two days", () => true);
    print(`${title}, ${commands} random commands: ${summary()}`);
  }
}

/** Makes things happen. Yields each with a read whose answer it must change. */
async function* hardCases(test: TestKernel, { people, inputs }: MatrixSchool, setUp: SetUp) {
  const call = (role: string, name: string, more: JsonObject = {}) =>
    test.must<Record<"version" | "quizId" | "attemptId" | "id", string>>(
      present(people[role], role).token,
      name,
      { ...inputs[name]?.(), ...more },
    );
  const material = "materials.getCourseContents as student";
  const release = async (availableUntil: number | null) => {
    const { version } = await call("teacher", "materials.getMaterial");
    await call("teacher", "materials.setMaterialRelease", { version, availableUntil });
  };
  await release(test.clock.now() + 1_000);
  yield ["setting a lock", material] as const;
  test.clock.advance(1_000);
  yield ["a lock that begins", material] as const;
  await setUp.fail();
  await release(null);
  yield ["a change after a failure", material] as const;

  const { quizId } = await call("teacher", "quizzes.createQuiz", {
    timeLimitMinutes: 10,
    closesAt: test.clock.now() + 10 * minuteMs,
  });
  await call("student", "quizzes.startAttempt", { quizId });
  yield ["an exam that starts", "practice.getOverview as student"] as const;
  test.clock.advance(15 * minuteMs);
  await test.kernel.settle();
  yield ["an exam that ends", "practice.getOverview as student"] as const;

  await call("teacher", "courses.endEnrollment");
  yield ["a lost right", "courses.getCourse as student"] as const;
  await call("teacher", "courses.restoreEnrollment");
  yield ["a restored right", "courses.getCourse as student"] as const;

  const { id: personId, email } = present(people.classmate, "a classmate");
  await call("admin", "identity.setPersonActive", { personId, active: false });
  const { id: erasureId } = await call("admin", "identity.previewErasure", { personId });
  await test.kernel.settle();
  yield ["a deactivation", "identity.listPeople as admin"] as const;
  await call("admin", "identity.erasePerson", { erasureId, confirmEmail: email });
  await test.kernel.settle();
  yield ["an erasure", "identity.listPeople as admin"] as const;
}

async function comparing(
  { kernel, clock, tokens }: TestKernel,
  { people, inputs }: MatrixSchool,
  setUp: SetUp,
) {
  const authenticator = createAuthenticator(tokens);
  const { value: keys } = await kernel.store.read(async (database) => textKeysOf(database));
  const origin = { transport: "http", address: null, agent: null } as const;
  const reads = kernel.registry.operations
    .filter((each) => each.kind === "read" && canBeWatched(each) && each.prepareRead === null)
    .flatMap((operation) => {
      const input = parseInput(
        operation.input,
        present(inputs[operation.name], operation.name)(),
      ) as JsonObject;
      return roles.map((role) => {
        const claims = { sessionId: present(people[role], role).sessionId, expiresAt: Infinity };
        const planned = {
          operation: operation.name,
          input,
          claims,
          internalActor: null,
          atLeast: null,
          origin,
        };
        return { name: `${operation.name} as ${role}`, operation, planned, last: "", endsAt: Infinity };
      });
    });
  const caches = (await setUp.nodes()).map(() => new ReadCache());
  let compared = 0;
  const textOf = (answer: Promise<CallAnswer>) =>
    answer.then(
      ({ output, serialized }) => serialized?.json ?? JSON.stringify(output),
      (error: unknown) => asRefusal(error)?.code ?? Promise.reject(error),
    );

  /** Returns the reads whose answer has changed. */
  async function compare(event: string, isChosen: (read: string) => boolean): Promise<Set<string>> {
    const changed = new Set<string>();
    const check = async (store: Store, cache: ReadCache, read: (typeof reads)[number]) => {
      const parts = { store: storeWithTextKeys(store, keys), slices, authenticator };
      const planned = { ...read.planned, now: clock.now() };
      const answer = cache.request(parts, read.operation, planned, false);
      const cached = await textOf(answer);
      read.endsAt = await answer.then(
        // Those that are polled would take every turn.
        ({ output, serialized }) =>
          read.operation.recheckMs(output as never, planned.now) === null
            ? (serialized?.validUntil ?? Infinity)
            : Infinity,
        () => Infinity,
      );
      assert.equal(
        cached,
        await textOf(answerRead(parts, read.operation, planned)),
        `${read.name} is outdated after ${event}`,
      );
      if (cached !== read.last) changed.add(read.name);
      read.last = cached;
      compared++;
    };
    for (const [at, store] of (await setUp.nodes()).entries())
      for (const page of batchesOf(
        reads.filter(({ name }) => isChosen(name)),
        4,
      ))
        await Promise.all(page.map((read) => check(store, present(caches[at], "a cache"), read)));
    return changed;
  }

  /** The next instant at which answers end, and their names. */
  function nextEnd() {
    const at = Math.min(...reads.map(({ endsAt }) => endsAt));
    const names = reads.filter(({ endsAt }) => endsAt === at).map(({ name }) => name);
    return at === Infinity ? null : { at, names };
  }

  function summary(): string {
    const whole = caches.reduce((sum, { answers }) => sum + answers.hits, 0);
    assert(whole > compared / 10, `only ${whole} of ${compared} answers were kept whole`);
    const shares = caches.map(({ tracer: { rows } }) =>
      Math.round((100 * rows.hits) / (rows.hits + rows.misses)),
    );
    assertEvery(shares, (share) => share > 50, `the caches were hardly used: ${shares}%`);
    return `${compared} answers were equal: ${whole} were kept whole, and the rest had ${shares.join("%, ")}% of statements from the cache`;
  }
  return { compare, nextEnd, summary };
}
