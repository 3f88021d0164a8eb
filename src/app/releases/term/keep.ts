/**
 * Made the school with a term's work, and recorded its answers. It runs on release 0.3 only, because the tests are about
 * what that release stored. To add a case, copy this folder and `kept-school.ts` into a checkout of 0.3, and run it there.
 */
import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { installSnapshot } from "#engines/store/sqlite/restore/restore.ts";
import { openSchool, pack, unpack } from "../kept-school.ts";
import { adding } from "./add-work.ts";
import { biology } from "./biology.ts";
import type { Course } from "./course.ts";
import { doing } from "./do-work.ts";
import { type KeptTerm, termFile, termZip } from "./kept-term.ts";
import { readTerm } from "./read-term.ts";
import { art, geography, history } from "./stories.ts";
import { beginTerm, day, type Term } from "./term.ts";

/** Runs the stories side by side, day by day. */
async function play(term: Term): Promise<Course[]> {
  const courses: Course[] = [];
  const waiting = new Map([biology, history, art, geography].map((story) => [story(term), 0]));
  while (waiting.size > 0) {
    const today = Math.min(...waiting.values());
    if (today > 0) await term.skipTo(day(today, 8));
    for (const [story, until] of waiting) {
      if (until !== today) continue;
      const next = await story.next();
      if (next.done) {
        courses.push(next.value);
        waiting.delete(story);
      } else waiting.set(story, next.value);
    }
  }
  return courses.sort((a, b) => a.code.localeCompare(b.code));
}

/** The school stops before its subscribers have seen these. */
async function leaveEventsWaiting(term: Term, course: Course): Promise<void> {
  await term.school().finishWork();
  await adding(course).assignment("Just published", { dueAt: day(75) });
  await doing(course).submit("cleo", "Essay 2");
}

/** Leaves out the term's log by restoring a snapshot. Sent mail isn't needed, and a node builds its search index again. */
async function closeAndShrink(term: Term, school: string): Promise<void> {
  const [token, now] = [await term.tokenOf("noor"), term.school().clock.now()];
  const snapshotFile = `${school}.db`;
  await term.school().kernel.store.snapshotTo(snapshotFile);
  await term.close();
  const remove = (name: string) => rm(join(school, "data", name), { recursive: true, force: true });
  await remove("store");
  await installSnapshot({ folder: join(school, "data", "store"), snapshotFile });
  const restored = await openSchool(school, now);
  await restored.call(token, "system.openSchool", {}).finally(restored.close);
  for (const name of ["outbox", "text-index"]) await remove(name);
}

const folder = await mkdtemp(join(tmpdir(), "lyceum-term-"));
const [made, copy] = [join(folder, "made"), join(folder, "copy")];
try {
  const term = await beginTerm(made);
  const courses = await play(term);
  await leaveEventsWaiting(term, courses.find(({ code }) => code === "BIO") ?? assert.fail());
  const people: Record<string, { id: string; token: string }> = {};
  for (const name of new Set(["grace", ...courses.flatMap(({ students }) => students())]))
    people[name] = { id: term.person(name).id, token: await term.tokenOf(name) };
  const kept: KeptTerm = {
    now: term.school().clock.now(),
    people,
    courses: courses.map(({ code, courseId, students, work }) => ({
      code,
      courseId,
      students: students(),
      work,
    })),
    names: Object.fromEntries(term.names),
  };
  await closeAndShrink(term, made);
  await pack(made, kept, termZip);

  await unpack(termZip, copy);
  const school = await openSchool(copy, kept.now);
  await school.finishWork();
  const answers = await readTerm(school, kept).finally(school.close);
  for (const [part, text] of Object.entries(answers)) await writeFile(termFile(`${part}.txt`), text);
} finally {
  await rm(folder, { recursive: true, force: true });
}
