/**
 * Made the school of 0.4, and recorded its grades. It runs on release 0.4 only, because the tests are about what that
 * release stored. To add a case, copy `src/app/releases` into a checkout of 0.4, and run it there.
 *
 * It goes on from the school of 0.3 in that checkout, so it also has what the update to 0.4 left for instructors to correct.
 */
import { randomUUID } from "node:crypto";
import { mkdtempDisposable, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startRunnerServer } from "#engines/sandbox/remote/server.ts";
import { scriptedRunner } from "#slices/autograders/fixtures.ts";
import { unpack } from "../kept-school.ts";
import { keepTerm, play } from "../term/keeping.ts";
import type { KeptTerm } from "../term/kept-term.ts";
import { continueTerm } from "../term/term.ts";
import { english } from "./english.ts";
import { physics } from "./physics.ts";
import { programming } from "./programming.ts";
import { gradedTermZip, gradeReadings, gradesFile } from "./readings.ts";

await using parent = await mkdtempDisposable(join(tmpdir(), "lyceum-graded-term-"));
const folder = join(parent.path, "school");
const token = randomUUID();
const runner = await startRunnerServer(scriptedRunner, {
  ...{ host: "127.0.0.1", port: 0, token, tls: null },
  onBug: console.error,
});
try {
  const earlier = await unpack<KeptTerm>(join(import.meta.dirname, "../term/testdata/0.3.0.zip"), folder);
  const settings = { LYCEUM_RUNNER_URL: `http://127.0.0.1:${runner.port}`, LYCEUM_RUNNER_TOKEN: token };
  const term = await continueTerm(folder, earlier, settings);
  const courses = await play(term, [physics, english, programming]);
  const facts = await keepTerm(term, {
    ...{ folder, zip: gradedTermZip, courses },
    ...{ earlierCourses: earlier.courses, readings: gradeReadings },
  });
  await writeFile(gradesFile, facts);
} finally {
  await runner.close();
}
