/**
 * Every operation through every transport: three schools that are identical down to the ids, one behind HTTP, one behind
 * gRPC, one behind the command line. The same people ask each of them the same, in the same order. All answers and
 * refusals must be the same. So must the files that go in and come out.
 */
import assert from "node:assert/strict";
import type { JsonValue } from "#base/json.ts";
import { systemOnly } from "#kernel/declare/policy.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";
import { cleaned, isSame } from "./parity/alike.ts";
import { compareFiles } from "./parity/files.ts";
import { type Asker, askers, openSchools, type SchoolBehindTransport } from "./parity/schools.ts";
import type { Outcome } from "./parity/transport.ts";
import type { ProofOptions } from "./run.ts";

export async function prove(options: ProofOptions): Promise<void> {
  // Each part gets new schools, because the unfinished uploads that files leave behind differ by transport.
  for (const compare of [compareAnswers, compareFiles]) {
    const schools = await openSchools();
    try {
      await compare(schools, options);
    } finally {
      for (const school of schools) await school.close();
    }
  }
}

async function compareAnswers(
  schools: readonly SchoolBehindTransport[],
  { count, print }: ProofOptions,
): Promise<void> {
  const asking = count < 100 ? askers.slice(0, 1) : askers.slice(0, 4);
  const differences: string[] = [];
  let calls = 0;
  const done = new Set<string>();
  const refusedWith = new Set<string>();
  const operations = inOrder(schools[0]?.operations ?? []);
  for (const operation of operations)
    for (const asker of asking) {
      const outcomes: Outcome[] = [];
      for (const school of schools) outcomes.push(await school.ask(operation, asker));
      calls += outcomes.length;
      const [first, ...others] = outcomes.map(comparable);
      for (const [index, other] of others.entries())
        if (!isSame(first, other))
          differences.push(describe(operation, asker, schools[index + 1]?.transport, [first, other]));
      const outcome = outcomes[0];
      if (outcome !== undefined && "output" in outcome) done.add(operation.name);
      else if (outcome !== undefined) refusedWith.add(outcome.code);
    }
  assert.deepEqual(differences, []);
  print(
    `${calls} calls of ${operations.length} operations by ${asking.length} kinds of people through HTTP, gRPC and the command ` +
      `line: answered alike; ${done.size} operations were done, the others refused alike, for ${refusedWith.size} reasons`,
  );
}

/** Reads first, then changes, and deletions last, so that there is always something to read. */
function inOrder(operations: readonly RegisteredOperation[]): readonly RegisteredOperation[] {
  const rank = ({ kind, name }: RegisteredOperation) => {
    if (kind !== "command") return 0;
    if (
      /\.(changePassword|erase|merge|beginTotp|confirmTotp|\w*TwoStep|setPersonActive|\w*[Rr]eset\w*)/.test(
        name,
      )
    )
      return 3;
    return /\.(remove|trash|end|archive|unpublish|logout)/.test(name) ? 2 : 1;
  };
  // Each school has its own node, with a random name.
  return operations
    .filter(({ name }) => !/^cluster\.get/.test(name))
    .filter(
      (each) => each.policy !== systemOnly && each.accepts !== "blob" && (each.returns ?? "json") === "json",
    )
    .toSorted((a, b) => rank(a) - rank(b));
}

function comparable(outcome: Outcome): JsonValue {
  return "code" in outcome ? { code: outcome.code } : cleaned(outcome.output);
}

function describe(
  operation: RegisteredOperation,
  asker: Asker,
  transport: string | undefined,
  [first, other]: readonly [JsonValue | undefined, JsonValue | undefined],
): string {
  const shown = (value: JsonValue | undefined) => JSON.stringify(value)?.slice(0, 600);
  return `${operation.name} by ${asker}: HTTP ${shown(first)}, ${transport} ${shown(other)}`;
}
