/**
 * The noninterference test covers every table and every read, unless `excuses.ts` says why not. This takes seconds,
 * because it builds one pair of schools and stops asking a read as soon as it answers.
 */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { slices } from "#app/slices.ts";
import { personalPage } from "#kernel/access/view.ts";
import type { Operation } from "#kernel/declare/operation.ts";
import type { Result } from "#kernel/testing.ts";
import { tablesThatDiffer } from "./differences.ts";
import {
  type Excuses,
  excused,
  refusedInViews,
  unansweredReads,
  uncalledReads,
  uncoveredTables,
} from "./excuses.ts";
import { buildBoth } from "./pair.ts";
import { control, pairs } from "./pairs.ts";
import type { School } from "./school.ts";
import type { Role } from "./secret.ts";
import type { Targets } from "./targets.ts";

const reads = slices
  .flatMap<Operation>(({ operations }) => operations)
  // `observe` asks the tutor its own questions, and the control pair fails if those get no answer.
  .filter(({ kind, name }) => kind !== "command" && name !== "tutor.askLlm");

const stack = new AsyncDisposableStack();
let built: Awaited<ReturnType<typeof buildBoth>>;
before(async () => {
  built = await buildBoth(stack, { ...control, spies: ["admin", "classmate"], settlesOnce: true });
});
after(() => stack.disposeAsync());

function requireExcuses(names: readonly string[], excuses: Excuses): void {
  const [found, listed] = [new Set(names), new Set(excused(excuses))];
  const wrong = {
    withoutExcuse: [...found.difference(listed)],
    needlesslyExcused: [...listed.difference(found)],
  };
  assert.deepEqual(
    wrong,
    { withoutExcuse: [], needlesslyExcused: [] },
    `${JSON.stringify(wrong)}: add a secret in test/noninterference/secrets that covers them, or change excuses.ts.`,
  );
}

/** Calls each read with its inputs until a result is final. Returns those results, by the name of the read. */
async function askUntil(
  isFinal: (result: Result) => boolean,
  { test: kernel, people }: School,
  who: Role | "nobody",
  calls: Targets["reads"],
): Promise<Map<string, Result>> {
  const results = new Map<string, Result>();
  for (const { operation, input } of calls) {
    if (results.has(operation)) continue;
    const result = await kernel.call(who === "nobody" ? null : people[who].token, operation, input);
    if (isFinal(result)) results.set(operation, result);
  }
  return results;
}

const isAnswer = (result: Result) => "output" in result;
const isForbidden = (result: Result) => "failure" in result && result.failure.kind === "forbidden";
const isPrivate = (result: Result) => "failure" in result && result.failure.message === personalPage.message;

test("every secret is kept from the spies of some pair", () => {
  const known = control.secrets.filter((secret) =>
    Object.values(pairs).every(
      ({ secrets, spies }) =>
        !secrets.includes(secret) || secret.knownTo.some((role) => spies.includes(role)),
    ),
  );
  assert.deepEqual(
    known.map(({ name }) => name),
    [],
  );
});

test("every table differs between the schools, or has an excuse", () => {
  const covered = tablesThatDiffer(built.first.rows, built.second.rows, built.shared);
  const tables = slices.flatMap((slice) => Object.keys(slice.tables));
  requireExcuses(
    tables.filter((table) => !covered.includes(table)),
    uncoveredTables,
  );
});

test("every read answers some spy, or has an excuse", async () => {
  const unanswered = new Set(reads.map(({ name }) => name));
  // Most reads answer staff, so asking them first leaves few for the others.
  const spies = new Set(["admin", "teacher", ...Object.values(pairs).flatMap((pair) => pair.spies)] as const);
  for (const { school } of [built.second, built.first])
    for (const who of spies) {
      const calls = built.targets.reads.filter(({ operation }) => unanswered.has(operation));
      for (const name of (await askUntil(isAnswer, school, who, calls)).keys()) unanswered.delete(name);
    }
  requireExcuses([...unanswered], { ...uncalledReads, ...unansweredReads });
});

test("no page stops working in a view by accident", async () => {
  const { school } = built.second;
  const { people } = school;
  const openInViews = new Set(
    reads.filter(({ underView }) => underView !== "closed").map(({ name }) => name),
  );
  const calls = built.targets.reads.filter(({ operation }) => openInViews.has(operation));
  const refused: string[] = [];
  for (const { spies, views = [] } of Object.values(pairs))
    for (const who of spies.filter((spy) => spy !== "nobody"))
      for (const [operation, of] of views) {
        await people[who].does(operation, { personId: people[of].id });
        const results = await askUntil(
          (result) => isAnswer(result) || isPrivate(result) || isForbidden(result),
          school,
          who,
          calls,
        );
        for (const [name, result] of results) if (isPrivate(result)) refused.push(name);
        await people[who].does("identity.endView");
      }
  requireExcuses(refused, refusedInViews);
});
