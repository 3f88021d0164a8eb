/** Counts the SQL statements of a student's home page with an empty cache, in courses that have every kind of work. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mock } from "node:test";
import { addEveryKind } from "#app/releases/term/add-work.ts";
import { addCourse } from "#app/releases/term/course.ts";
import { doEveryKind } from "#app/releases/term/do-work.ts";
import { beginTerm, day, type Term } from "#app/releases/term/term.ts";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { Connection } from "#engines/store/sqlite/connection.ts";
import { parseInput } from "#kernel/declare/problems.ts";
import { ReadCache } from "#kernel/reads/read-cache.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { pages, type Read } from "./crowd/pages.ts";
import type { BenchOptions } from "./run.ts";

export async function bench({ sample, print }: BenchOptions): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-home-"));
  const term = await beginTerm(folder);
  const { first, later } = pages.home();
  // The page asks for the coming week, and this school has its own clock.
  const week = { from: day(0, 0), to: day(7, 0) };
  const home = [...first, ...later].map((each) => ("from" in each.input ? { ...each, input: week } : each));
  try {
    let courses = 0;
    for (const wanted of sample ? [1] : [1, 4, 8]) {
      while (courses < wanted) await addBusyCourse(term, ++courses);
      const counts = await countStatements(term, home);
      const alone = await countStatements(term, [{ read: "progress.getToday", input: {} }]);
      const sum = (each: Map<string, number>) => each.values().reduce((all, count) => all + count, 0);
      print(`courses: ${courses}, statements: ${sum(counts)}, progress.getToday alone: ${sum(alone)}`);
      print(`  ${[...counts].map(([read, count]) => `${read} ${count}`).join(", ")}`);
    }
  } finally {
    await term.close();
    await rm(folder, { recursive: true, force: true });
  }
}

/** It has every kind of work twice. Ada has done the first half, and the second is due this week. */
async function addBusyCourse(term: Term, number: number): Promise<void> {
  const course = await addCourse(term, { code: `SKY-${number}`, title: "The sky", teams: [["ada", "ben"]] });
  await addEveryKind(course, 1, { classAt: day(0, 7), dueAt: day(2) });
  await doEveryKind(course, 1, "ada", 80);
  await addEveryKind(course, 2, { classAt: day(4, 7), dueAt: day(5) });
  await term.school().finishWork();
}

/** Runs the reads in order, with one cache that is empty at first. This includes finding out who asks. */
async function countStatements(term: Term, reads: readonly Read[]): Promise<Map<string, number>> {
  const { kernel, clock, tokens } = term.school();
  const authenticator = createAuthenticator(tokens);
  const now = clock.now();
  const claims = await authenticator.verify(await term.tokenOf("ada"), now);
  const origin = { transport: "http", address: null, agent: null } as const;
  const cache = new ReadCache();
  const counts = new Map<string, number>();
  for (const { read, input } of reads) {
    const operation = present(kernel.registry.byName(read), read);
    const planned = {
      ...{ operation: read, input: parseInput(operation.input, input) as JsonObject },
      ...{ claims, internalActor: null, now, atLeast: null, origin },
    };
    const run = mock.method(Connection.prototype, "run");
    await cache
      .repeat({ store: kernel.store, slices, authenticator }, operation, planned, [])
      .finally(() => run.mock.restore());
    // The store itself asks for the tables and their columns, once.
    const own = run.mock.calls.filter((each) => !/sqlite_master|pragma_table_info/.test(each.arguments[0]));
    counts.set(read, own.length);
  }
  return counts;
}
