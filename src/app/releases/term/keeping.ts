/** What it takes to make a kept school: play its stories, and pack it. */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { installSnapshot } from "#engines/store/sqlite/restore/restore.ts";
import { openSchool, pack } from "../kept-school.ts";
import type { Course } from "./course.ts";
import type { KeptTerm } from "./kept-term.ts";
import { day, type Term } from "./term.ts";

/** What happens in one course. It yields the day on which it goes on. */
export type Story = AsyncGenerator<number, Course, void>;

/** Runs the stories side by side, day by day. */
export async function play(term: Term, stories: readonly ((term: Term) => Story)[]): Promise<Course[]> {
  const courses: Course[] = [];
  const waiting = new Map(stories.map((story) => [story(term), 0]));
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

interface Keeping {
  /** The school's folder. */
  readonly folder: string;
  readonly zip: string;
  readonly courses: readonly Course[];
  /** The courses that the school had before this term. */
  readonly earlierCourses: KeptTerm["courses"];
  /** The people whose account was merged into another, so they can't sign in. */
  readonly merged: readonly string[];
}

/** Closes the school and packs it. */
export async function keepTerm(term: Term, keeping: Keeping): Promise<void> {
  const { folder, zip } = keeping;
  const courses = [
    ...keeping.earlierCourses,
    ...keeping.courses.map(({ code, courseId, students, work }) => ({
      code,
      courseId,
      students: students(),
      work,
    })),
  ].map((each) => ({ ...each, students: each.students.filter((name) => !keeping.merged.includes(name)) }));
  const people: Record<string, { id: string; token: string }> = {};
  for (const name of new Set(["grace", ...courses.flatMap(({ students }) => students)]))
    people[name] = { id: term.person(name).id, token: await term.tokenOf(name) };
  const kept: KeptTerm = {
    now: term.school().clock.now(),
    people,
    courses,
    names: Object.fromEntries(term.names),
  };
  await closeAndShrink(term, folder);
  await pack(folder, kept, zip);
}
