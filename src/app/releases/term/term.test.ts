/**
 * This version opens a school of 0.3 with a term's work, and gives the same answers. If you change a state or a list on
 * purpose, run this with `REWRITE=1`, and review the files in `testdata` that list the changes.
 */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { acceptCorrections } from "../accept-corrections.ts";
import { afterUpdate, openSchool, unpack } from "../kept-school.ts";
import { differencesIn, intended, intendedFile } from "./compare.ts";
import { type KeptTerm, termZip } from "./kept-term.ts";
import { readTerm } from "./read-term.ts";

test("a school of 0.3 with a term's work is updated", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-term-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const kept = await unpack<KeptTerm>(termZip, folder);
  const found = differencesIn(await afterUpdate(folder, kept.now, (school) => readTerm(school, kept)));

  await t.test("all dates, points, totals and settings are the same", () =>
    assert.deepEqual(found.facts, []),
  );
  for (const part of ["states", "lists"] as const)
    await t.test(`${part} only change on purpose`, () => {
      if (process.env.REWRITE === "1")
        writeFileSync(intendedFile(part), found[part].map((line) => `${line}\n`).join(""));
      assert.deepEqual(found[part], intended(part), "review the change, then run with REWRITE=1");
    });

  await t.test(
    "instructors see which totals 0.3 got wrong, and get those that they were shown",
    async (t) => {
      const school = await openSchool(folder, kept.now);
      t.after(school.close);
      assert.deepEqual(await acceptCorrections(school, kept), {
        ART: [],
        BIO: ["enrollment", "team"],
        GEO: [],
        HIS: ["enrollment", "review", "team"],
      });
    },
  );
});
