/**
 * Policies explain themselves. Every read that is not open to everyone records its facts, every act on a thing names an
 * operation that accepts its input, and the pages have words for each fact, kind and act.
 */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { slices } from "#app/slices.ts";
import type { Fact } from "#kernel/access/explain-policy.ts";
import { systemOnly } from "#kernel/declare/policy.ts";
import { parseInput } from "#kernel/declare/problems.ts";
import { actsOn } from "#kernel/declare/things.ts";
import { openTestKernel, type TestKernel } from "#kernel/testing.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { buildMatrixSchool, type MatrixSchool } from "./matrix-school.ts";

let kernel: TestKernel;
let school: MatrixSchool;

before(async () => {
  kernel = await openTestKernel({ slices, authenticator: createAuthenticator });
  school = await buildMatrixSchool(kernel);
});
after(() => kernel.close());

const catalogs = globSync(
  join(import.meta.dirname, "../../web/src/features/{access-explanations/en/access,*/en/labels}.json"),
);
const messages: Record<string, string> = Object.assign(
  {},
  ...catalogs.map((file) => JSON.parse(readFileSync(file, "utf8"))),
);

/** The facts that the policy of `name` finds for one of the matrix's people, and the rules it consists of. */
async function foundBy(name: string, actorName: string) {
  const operation = kernel.kernel.registry.byName(name);
  const [actor, input] = [school.actors[actorName], school.inputs[name]?.()];
  assert(operation && actor && input, `${name} stands in the matrix`);
  const question = { actor, input: parseInput(operation.input, input) as never, now: kernel.clock.now() };
  const { value } = await kernel.kernel.store.read(async (database) =>
    operation.policy.decide({ ...question, database, inDetail: true }),
  );
  return { facts: value.facts ?? [], rules: value.rules ?? [] };
}

test("every read that is not for anyone says what it found, whoever asks", async () => {
  const unsaid: string[] = [];
  for (const { name, kind, policy } of kernel.kernel.registry.operations) {
    // No person can call what only Lyceum itself may, so no page explains it.
    if (kind === "command" || policy.claim === "anyone" || policy === systemOnly) continue;
    for (const actor of ["admin", "teacher", "student", "outsider"]) {
      const { facts, rules } = await foundBy(name, actor);
      if (facts.length + rules.length === 0) unsaid.push(`${name} as ${actor}`);
    }
  }
  assert.deepEqual(
    unsaid,
    [],
    "use withFact to say what the policy decided by (src/kernel/access/explain-policy.ts)",
  );
});

test("the pages have words for every fact, and for what it is about", async () => {
  const facts: Fact[] = [];
  for (const { name } of kernel.kernel.registry.operations)
    for (const actor of ["admin", "teacher", "student"]) facts.push(...(await foundBy(name, actor)).facts);
  const wanted = new Set(
    facts.flatMap(({ about, found }) => [
      `kind.${about}`,
      ...Object.keys(found).map((fact) => `access.fact.${fact}`),
    ]),
  );
  assert.deepEqual(
    [...wanted].filter((key) => messages[key] === undefined).toSorted(),
    [],
    "add them to en/labels.json in the feature's folder",
  );
});

test("what may be done with a thing is an operation that takes its input, and has a word", () => {
  const id = "01890a5d-ac96-774b-bcce-b302099a8057";
  for (const { kind, acts } of actsOn.of(slices))
    for (const { act, operation, input } of acts) {
      const { name } = operation;
      assert(kernel.kernel.registry.byName(name), `${name}, of ${kind}, is in its slice's list`);
      assert.doesNotThrow(() => parseInput(operation.input, input({ id, personId: id })), name);
      assert(messages[`kind.${kind}`] !== undefined, `kind.${kind}`);
      assert(messages[`access.act.${act}`] !== undefined, `access.act.${act}`);
    }
});
