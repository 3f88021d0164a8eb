/**
 * No change goes unnoticed. Runs the commands of the authorization matrix in random order. After each, every read whose
 * answer differs must be among those that its dependencies name. `count` is the number of commands that succeed.
 */

import assert from "node:assert/strict";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import type { Dependency } from "#engines/store/change-history.ts";
import type { Store } from "#engines/store/port.ts";
import { asRefusal } from "#kernel/declare/errors.ts";
import { parseInput } from "#kernel/declare/problems.ts";
import { DependencyIndex, touchedBy } from "#kernel/live/dependency-index.ts";
import { canBeWatched, digestOf } from "#kernel/live/protocol.ts";
import { isWholeTable } from "#kernel/reads/dependencies.ts";
import { Tracer } from "#kernel/reads/dependency-tracer.ts";
import { answerRead } from "#kernel/run/read.ts";
import { openTestKernel, type TestKernel } from "#kernel/testing.ts";
import { actorOfSession, createAuthenticator } from "#slices/identity/api.ts";
import { chanceOf } from "../../../nemesis/chance.ts";
import { buildMatrixSchool } from "../../all-slices/matrix-school.ts";
import type { ProofOptions } from "../run.ts";
import { randomCommands, roles } from "./random-commands.ts";

export async function prove(options: ProofOptions): Promise<void> {
  const test = await openTestKernel({ slices, authenticator: createAuthenticator });
  try {
    await runCommands(test, options);
  } finally {
    await test.close();
  }
}

async function runCommands(test: TestKernel, { count, seed, print }: ProofOptions): Promise<void> {
  const school = await buildMatrixSchool(test);
  const { store, registry } = test.kernel;
  const inputOf = (name: string) => present(school.inputs[name], `an input for ${name}`)();
  const reads = registry.operations
    .filter((each) => each.kind === "read" && canBeWatched(each) && each.prepareRead === null)
    .flatMap((operation) => {
      const input = parseInput(operation.input, inputOf(operation.name)) as JsonObject;
      return roles.map((role) => ({ operation, input, role, answer: "" }));
    });
  type Read = (typeof reads)[number];
  const tracer = new Tracer();
  const index = new DependencyIndex<Read>();
  const broad = new Set<string>();
  const due = new Set(reads);
  store.onChange((changes) => {
    for (const read of changes === null ? reads : index.affectedBy(touchedBy(changes))) due.add(read);
  });

  function answerOf({ operation, input, role }: Read, from: Pick<Store, "read">): Promise<string> {
    return answerRead({ store: from, slices, authenticator: { actorOf: actorOfSession } }, operation, {
      operation: operation.name,
      input,
      claims: null,
      internalActor: present(school.actors[role], role),
      now: test.clock.now(),
      atLeast: null,
      origin: { transport: "internal", address: null, agent: null },
    }).then(
      ({ output }) => digestOf(operation, output),
      (error: unknown) => asRefusal(error)?.code ?? Promise.reject(error),
    );
  }

  /** Returns how many answers have changed. */
  async function compare(command: string): Promise<number> {
    let changed = 0;
    for (const read of reads) {
      if (!due.delete(read)) {
        assert.equal(
          await answerOf(read, store),
          read.answer,
          `${read.operation.name} as ${read.role} missed ${command}`,
        );
        continue;
      }
      const found: Dependency[] = [];
      const answer = await answerOf(read, {
        read: (work) => store.read((database) => tracer.trace(database, found, work)),
      });
      index.set(read, found);
      for (const { table } of found.filter(isWholeTable)) broad.add(`${read.operation.name} (${table})`);
      if (answer !== read.answer) changed++;
      read.answer = answer;
    }
    return changed;
  }

  const chance = chanceOf(seed);
  await test.kernel.settle();
  await compare("");
  test.clock.advance(1_001);
  await compare("the clock: name such fields in clockFields");
  const total = { commands: 0, repeated: 0, changed: 0 };
  for await (const name of randomCommands(test, school, (limit) => chance.below(limit))) {
    total.repeated += due.size;
    total.changed += await compare(name);
    if (++total.commands >= count && total.changed > 0) break;
  }
  assert(total.changed > 0, "no command changed any answer");
  print(`Reads that depend on a whole table: ${[...broad].join(", ")}`);
  print(
    `${reads.length} reads after each of ${total.commands} commands: ${total.repeated} were repeated, ${total.changed} had changed, none was missed`,
  );
}
