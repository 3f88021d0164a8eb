/**
 * An update of a school with a term's work can be interrupted at any commit, be it a migration or a later step. A copy of
 * the data folder from that moment is what a killed process leaves behind: the log has the entry, and the database doesn't.
 */

import assert from "node:assert/strict";
import { cpSync, statSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync, StatementSync } from "node:sqlite";
import { mock, test } from "node:test";
import { isThorough } from "#base/thorough.ts";
import { afterUpdate, openSchool, unpack } from "./kept-school.ts";
import { keptTerms } from "./kept-terms.ts";
import type { KeptTerm } from "./term/kept-term.ts";

/** Updates a new copy of the school, and calls `beforeCommit` with the number of each commit, from 1. */
async function watchUpdate(zip: string, folder: string, beforeCommit: (number: number) => void) {
  const kept = await unpack<KeptTerm>(zip, folder);
  let commits = 0;
  const notice = (sql: string) => sql === "COMMIT" && beforeCommit(++commits);
  const { exec } = DatabaseSync.prototype;
  const { run } = StatementSync.prototype;
  const hooks = [
    mock.method(DatabaseSync.prototype, "exec", function (this: DatabaseSync, sql: string) {
      notice(sql);
      exec.call(this, sql);
    }),
    mock.method(StatementSync.prototype, "run", function (this: StatementSync, ...values: unknown[]) {
      notice(this.sourceSQL);
      return Reflect.apply(run, this, values);
    }),
  ];
  try {
    const school = await openSchool(folder, kept.now);
    const whileOpening = commits;
    const inAll = await school
      .finishWork()
      .then(() => commits)
      .finally(school.close);
    return { kept, whileOpening, inAll };
  } finally {
    for (const hook of hooks) hook.mock.restore();
  }
}

/** `count` of the numbers from `first` to `last`, evenly spread. */
function sample(first: number, last: number, count: number): number[] {
  const all = Array.from({ length: last - first + 1 }, (_, at) => first + at);
  if (isThorough || all.length <= count) return all;
  return Array.from({ length: count }, (_, at) => first + Math.floor((at * all.length) / count));
}

/** Another thread writes the search index, which is built again anyway. Sockets and shared memory end with the process. */
const outlastsProcess = (path: string) => !/text-index$|-shm$/.test(path) && !statSync(path).isSocket();

for (const term of keptTerms)
  test(`an update from ${term.release} ends with the same school, even if it was interrupted`, async (t) => {
    const folder = await mkdtemp(join(tmpdir(), "lyceum-interrupted-"));
    t.after(() => rm(folder, { recursive: true, force: true }));
    const { kept, whileOpening, inAll } = await watchUpdate(term.zip, join(folder, "counted"), () => {});
    // The last commits while opening are those of conversions.
    const converting = Math.max(1, whileOpening - 8);
    const moments = [
      ...sample(1, converting, 3),
      ...sample(converting + 1, whileOpening, 2),
      ...sample(whileOpening + 1, inAll, 1),
    ];
    assert(moments.length > 1, "the commits of the first start are noticed");

    const first = join(folder, "first");
    const copies = new Map<number, string>();
    await watchUpdate(term.zip, first, (number) => {
      if (!moments.includes(number)) return;
      const copy = join(folder, `commit-${number}`);
      cpSync(first, copy, { recursive: true, filter: outlastsProcess });
      copies.set(number, copy);
    });
    assert(copies.size > 1, "the start was interrupted");

    for (const [number, copy] of copies)
      await t.test(`at commit ${number} of ${inAll}`, () =>
        afterUpdate(copy, kept.now, (school) => term.compare(school, kept)),
      );
  });
