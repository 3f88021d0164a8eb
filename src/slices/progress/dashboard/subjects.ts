/** What decisions and interventions can be about, and which students have opened a module. */

import { lookUp } from "#base/look-up.ts";
import { studyItems } from "#contributions/study-items.ts";
import { workInGradebook } from "#slices/activities/api.ts";
import { outlineOf } from "#slices/courses/api.ts";
import { courseSkills } from "#slices/skills/api.ts";
import type { Sources } from "../sources.ts";
import type { DecisionTopic } from "./schema.ts";

/** The titles of what a topic can be about in a course, by id, in the course's order. */
export async function subjectTitles(
  { db, slices }: Sources,
  courseId: string,
  topic: DecisionTopic,
): Promise<Map<string, string>> {
  switch (topic) {
    case "needs_help":
      return new Map();
    case "missing_work": {
      const work = await workInGradebook({ database: db, slices }, courseId);
      return new Map(work.map(({ id, title }) => [id, title]));
    }
    case "unopened_module": {
      const { modules, headings } = await outlineOf(db, courseId, { drafts: false });
      const all = [...modules, ...headings.flatMap((heading) => heading.modules)];
      return new Map(all.map(({ moduleId, title }) => [moduleId, title]));
    }
    case "weak_skill":
      return new Map((await courseSkills(db, courseId)).map(({ skillId, title }) => [skillId, title]));
  }
}

/**
 * When each of these students first opened something, by module and student. Only modules with something that every
 * student can open, so that no one is blamed for a lock.
 */
export async function moduleOpenings(
  { db, slices }: Sources,
  {
    courseId,
    studentIds,
    now,
  }: { readonly courseId: string; readonly studentIds: readonly string[]; readonly now: number },
): Promise<Map<string, Map<string, number>>> {
  const modules = new Map<string, Map<string, number>>();
  if (studentIds.length === 0) return modules;
  for (const { inCourse, openToAll, uses } of studyItems.of(slices)) {
    if (openToAll === undefined) continue;
    const items = await inCourse(db, courseId, now);
    const open = await openToAll(db, { courseId, ids: items.map(({ id }) => id), now });
    const moduleOf = new Map(items.map(({ id, position }) => [id, position?.moduleId ?? ""]));
    for (const [id, moduleId] of moduleOf)
      if (open.has(id) && !modules.has(moduleId)) modules.set(moduleId, new Map());
    for (const { id, studentId, at } of await uses(db, courseId, studentIds)) {
      const opened = lookUp(modules, moduleOf.get(id));
      opened?.set(studentId, Math.min(at, opened.get(studentId) ?? at));
    }
  }
  return modules;
}
