/** Adds this version's school to those that `upgrade.test.ts` opens, and freezes its migrations. Run it once for each release. */
import { cp, mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freezeMigrations } from "../migrations/released.ts";
import { version } from "../version.ts";
import { keptFolder, openSchool, pack, storedNames } from "./kept-school.ts";
import { leaveWorkWaiting } from "./waiting-work.ts";

const folder = await mkdtemp(join(tmpdir(), "lyceum-release-"));
const [waiting, finished] = [join(folder, "waiting"), join(folder, "finished")];
try {
  const school = await openSchool(waiting);
  const calls = await leaveWorkWaiting(school).finally(school.close);

  await cp(waiting, finished, { recursive: true });
  const copy = await openSchool(finished);
  const answers = [];
  for (const call of calls) {
    await copy.finishWork();
    answers.push({ call, output: await copy.call(...call) });
  }
  await copy.close();

  await mkdir(keptFolder, { recursive: true });
  await pack(waiting, { names: storedNames(), answers }, join(keptFolder, `${version}.zip`));
  freezeMigrations();
} finally {
  await rm(folder, { recursive: true, force: true });
}
