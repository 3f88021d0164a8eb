/** Calls every read, so that a new one can't break a view as a student, or date something whose author it hides. */
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { slices } from "#app/slices.ts";
import { rowsOf } from "#app/testing/known-ids.ts";
import { codeOf, openTestKernel } from "#kernel/testing.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { buildMatrixSchool } from "../matrix-school.ts";

const kernel = await openTestKernel({ slices, authenticator: createAuthenticator });
after(() => kernel.close());
const { people, inputs } = await buildMatrixSchool(kernel);
const { registry, store } = kernel.kernel;
const reads = registry.operations.filter(({ kind, underView }) => kind === "read" && underView !== "closed");
const person = (who: string) => people[who] ?? assert.fail(who);
const call = (who: string, name: string) => kernel.call(person(who).token, name, inputs[name]?.() ?? {});

/** Their times are on the page anyway. `anonymous-grading.test.ts` checks submissions whose names are hidden. */
const datedOpenly = ["threads", "replies", "moderation_cases", "submissions"];
/** A paper has no name, and shows when its regrade requests were opened. */
const isRequestOnPaper = (table: string, read: string) =>
  table === "part_regrade_requests" && read.startsWith("paper-exams.");

test("an id has no time if it stands for a student's row and the answer doesn't name them", async () => {
  const tables = new Map(registry.slices.flatMap((slice) => Object.entries(slice.tables)));
  const timed = (
    await rowsOf(
      store,
      [...tables.keys()].filter((name) => !datedOpenly.includes(name)),
    )
  ).flatMap(([table, rows]) =>
    rows.flatMap((row) =>
      [person("student"), person("classmate")]
        .filter(({ id }) => tables.get(table)?.person?.theirs?.some((column) => row[column] === id))
        .filter(() => /^.{14}7.{21}$/.test(String(row.id)))
        .map((owner) => ({ table, id: String(row.id), owner })),
    ),
  );
  const found = new Set<string>();
  for (const who of ["student", "classmate", "teacher"])
    for (const { name } of reads) {
      const answer = JSON.stringify(await call(who, name));
      for (const { table, id, owner } of timed)
        if (
          owner !== person(who) &&
          !isRequestOnPaper(table, name) &&
          answer.includes(id) &&
          !answer.includes(owner.id) &&
          !answer.includes(owner.name)
        )
          found.add(`${table} in ${name}`);
    }
  assert.deepEqual([...found], [], "make these ids with uuidv4");
});

test("a view has the person's pages, except those that are declared closed", async () => {
  // What staff read in private tables is `whileLocked`, and closed to every view.
  const pages = reads.filter(({ whileLocked }) => whileLocked === null);
  const refused: string[] = [];
  for (const who of ["student", "teacher"]) {
    await kernel.must(person("admin").token, "identity.viewAs", { personId: person(who).id });
    for (const { name } of pages)
      if (codeOf(await call("admin", name)) === "read_only_view" && codeOf(await call(who, name)) === "done")
        refused.push(`${who}: ${name}`);
    await kernel.must(person("admin").token, "identity.endView", {});
  }
  assert.deepEqual(refused, []);
});
