/**
 * A school of `count` people moves to PostgreSQL and SeaweedFS and back, while someone keeps creating courses and
 * uploading files. The first attempt in each direction is killed. Nothing acknowledged may be missing afterwards.
 */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { eventually } from "#app/testing/two-processes.ts";
import { seedSchool } from "../../../bench/school/seed.ts";
import type { ProofOptions } from "../run.ts";
import { startEngines } from "./storage/engines.ts";
import { type Environment, launch, recording, signIn, startNode } from "./storage/nodes.ts";

export const hasSample = false;

const betweenWritesMs = 250;

export async function prove({ count: people, seed, print }: ProofOptions): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const engines = await startEngines(cleanUp);
  const small = { LYCEUM_DATA: join(engines.folder, "small") };
  const large = {
    LYCEUM_DATA: join(engines.folder, "large"),
    LYCEUM_DATABASE_URL: await engines.newDatabase("school"),
    LYCEUM_BLOBS_URL: engines.bucketUrl("school"),
  };
  const smallAgain = { LYCEUM_DATA: join(engines.folder, "small-again") };
  // Everyone is in one course. With the work of a whole year, seeding alone would take a quarter of an hour.
  const size = {
    people,
    courses: Math.ceil(people / 100),
    studentsPerCourse: Math.min(100, Math.ceil(people / 2)),
    assignments: 2,
    materials: 3,
    threads: 3,
  };
  const school = await seedSchool({
    data: small.LYCEUM_DATA,
    databaseUrl: null,
    size,
    seed,
    print: () => {},
  });
  print(`${people} people in ${size.courses} courses`);

  let node = await startNode(cleanUp, small, "serve");
  const admin = await signIn(node.url, { email: school.admin, password: school.password });
  const acknowledged: { courseId: string; file?: { id: string; bytes: Buffer } }[] = [];
  let longestGapMs = 0;
  let isWriting = true;
  const writing = (async () => {
    for (let nth = 0, lastAt = performance.now(); isWriting; nth++, await sleep(betweenWritesMs)) {
      try {
        const { url } = node;
        const work: (typeof acknowledged)[number] = { courseId: await admin.createCourse(url, `NEW-${nth}`) };
        acknowledged.push(work);
        longestGapMs = Math.max(longestGapMs, performance.now() - lastAt);
        lastAt = performance.now();
        const bytes = recording(randomBytes(20_000));
        work.file = { id: await admin.addFile(url, work.courseId, bytes), bytes };
      } catch (error) {
        assert.doesNotMatch(String(error), /"bug"/);
      }
    }
  })();
  cleanUp.defer(() => {
    isWriting = false;
  });
  const moreWork = () => {
    const before = acknowledged.length;
    return eventually(() => acknowledged.length > before + 2);
  };

  async function move(from: Environment, to: Environment): Promise<void> {
    const flags = Object.entries(to).flatMap(([name, value = ""]) => [
      name.replace("LYCEUM", "--to").replaceAll("_", "-").toLowerCase(),
      value,
    ]);
    const killed = launch(cleanUp, ["move", ...flags], from);
    await killed.lineWith(" files, ");
    await sleep(500);
    await killed.stop("SIGKILL");
    await moreWork();
    longestGapMs = 0;

    const startedAt = performance.now();
    const moving = launch(cleanUp, ["move", ...flags], from);
    while (
      !moving.output().includes("Pausing") &&
      (await Promise.race([moving.ended, sleep(100)])) === undefined
    );
    await moving.lineWith("The school is now in");
    const seconds = (performance.now() - startedAt) / 1_000;
    const old = node;
    node = await startNode(cleanUp, to, "serve");
    assert.match((await old.ended).output, /the school has moved to/);
    await moreWork();
    const { status, output } = await moving.ended;
    assert.equal(status, 0, output);
    for (const line of output.split("\n")) if (/took|hash|equal/.test(line)) print(line);
    print(
      `${seconds.toFixed(0)} s to move; no writes for ${(longestGapMs / 1_000).toFixed(1)} s, with the new node's start`,
    );
    const refused = await launch(cleanUp, ["serve", "--web-root", engines.folder], from).ended;
    assert.match(refused.output, /This school has moved to/);
  }
  await move(small, large);
  await move(large, smallAgain);

  isWriting = false;
  await writing;
  for (const { courseId, file } of acknowledged) {
    await admin.json(admin.send(node.url, `courses/get-course?courseId=${courseId}`));
    if (file !== undefined) await admin.demandFile(node.url, file.id, file.bytes);
  }
  print(`all ${acknowledged.length} courses that were created meanwhile are there, with their files`);
}
