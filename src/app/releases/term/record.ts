/**
 * Records what this version answers about its kept term. To compare more of an earlier release's school, copy this folder
 * into a checkout of that release, and run it there. Its `openSchool` must set the clock to the given time.
 */
import assert from "node:assert/strict";
import { mkdtempDisposable, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { version } from "../../version.ts";
import { openSchool, unpack } from "../kept-school.ts";
import { type KeptTerm, termFile } from "./kept-term.ts";
import { readTerm } from "./read-term.ts";
import { readingsOf } from "./readings.ts";

await using folder = await mkdtempDisposable(join(tmpdir(), "lyceum-record-"));
const kept = await unpack<KeptTerm>(termFile(version, "zip"), folder.path);
const school = await openSchool(folder.path, kept.now);
try {
  assert.equal(school.clock.now(), kept.now);
  await school.finishWork();
  await writeFile(termFile(version, "txt"), await readTerm(school, kept, readingsOf(version)));
} finally {
  await school.close();
}
