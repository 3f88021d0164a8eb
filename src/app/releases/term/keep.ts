/**
 * Made the school with a term's work, and recorded its answers. It runs on release 0.3 only, because the tests are about
 * what that release stored. To add a case, copy this folder and `kept-school.ts` into a checkout of 0.3, and run it there.
 */
import assert from "node:assert/strict";
import { mkdtempDisposable, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { adding } from "./add-work.ts";
import { biology } from "./biology.ts";
import type { Course } from "./course.ts";
import { doing } from "./do-work.ts";
import { keepTerm, play } from "./keeping.ts";
import { termFile, termZip } from "./kept-term.ts";
import { readings } from "./readings.ts";
import { art, geography, history } from "./stories.ts";
import { beginTerm, day, type Term } from "./term.ts";

/** The school stops before its subscribers have seen these. */
async function leaveEventsWaiting(term: Term, course: Course): Promise<void> {
  await term.school().finishWork();
  await adding(course).assignment("Just published", { dueAt: day(75) });
  await doing(course).submit("cleo", "Essay 2");
}

await using parent = await mkdtempDisposable(join(tmpdir(), "lyceum-term-"));
const folder = join(parent.path, "school");
const term = await beginTerm(folder);
const courses = await play(term, [biology, history, art, geography]);
await leaveEventsWaiting(term, courses.find(({ code }) => code === "BIO") ?? assert.fail());
const answers = await keepTerm(term, { folder, zip: termZip, courses, earlierCourses: [], readings });
for (const [part, text] of Object.entries(answers)) await writeFile(termFile(`${part}.txt`), text);
