/**
 * Keeps this version's school with a term's work. Run it once for each release, with a course that has what is new in it. It goes
 * on from the school of the release before, so it also has what that update has left.
 */
import { randomUUID } from "node:crypto";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startRunnerServer } from "#engines/sandbox/remote/server.ts";
import { scriptedRunner } from "#slices/autograders/fixtures.ts";
import { version } from "../../version.ts";
import { unpack } from "../kept-school.ts";
import { chemistry, merged } from "./chemistry.ts";
import { keepTerm, play } from "./keeping.ts";
import { type KeptTerm, termFile } from "./kept-term.ts";
import { continueTerm } from "./term.ts";

const releaseBefore = "0.4.0";

await using parent = await mkdtempDisposable(join(tmpdir(), "lyceum-term-"));
const folder = join(parent.path, "school");
const token = randomUUID();
const runner = await startRunnerServer(scriptedRunner, {
  ...{ host: "127.0.0.1", port: 0, token, tls: null },
  onBug: console.error,
});
try {
  const earlier = await unpack<KeptTerm>(termFile(releaseBefore, "zip"), folder);
  const settings = { LYCEUM_RUNNER_URL: `http://127.0.0.1:${runner.port}`, LYCEUM_RUNNER_TOKEN: token };
  const term = await continueTerm(folder, earlier, settings);
  const courses = await play(term, [chemistry]);
  await keepTerm(term, {
    folder,
    zip: termFile(version, "zip"),
    courses,
    earlierCourses: earlier.courses,
    merged,
  });
} finally {
  await runner.close();
}
await import("./record.ts");
