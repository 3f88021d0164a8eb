/** What one student can study in a course, and what they have already opened. */

import type { Time } from "#base/time.ts";
import { studyItems } from "#contributions/study-items.ts";
import type { Database } from "#engines/store/port.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import type { Person } from "#kernel/declare/actor.ts";
import { activityPositions } from "#slices/activities/api.ts";
import { outlineOf } from "#slices/courses/api.ts";
import type { Recommendation } from "./schema.ts";

export interface CourseItem extends Omit<Recommendation, "reason"> {
  /** Null if the student hasn't opened it. */
  readonly usedAt: number | null;
}

export interface StudentInCourse {
  readonly actor: Person;
  readonly courseId: string;
  readonly slices: Contributors;
  readonly now: Time;
}

/** Only what the student can open now, as the slice that owns it decides, in the order of the outline. */
export async function itemsOfStudent(
  database: Database,
  { actor, courseId, slices, now }: StudentInCourse,
): Promise<CourseItem[]> {
  const { modules, headings } = await outlineOf(database, courseId, { drafts: false });
  const outline = [
    { moduleId: "", title: "" },
    ...modules,
    ...headings.flatMap((heading) => heading.modules),
  ];
  const placed = await activityPositions(database, courseId);
  const items = await gather(studyItems.of(slices), async ({ about, inCourse, uses }) => {
    const all = await inCourse(database, courseId, now);
    if (all.length === 0) return [];
    const seen = await about.seenBy(
      { database, actor, now },
      all.map(({ id }) => id),
    );
    const usedAt = new Map((await uses(database, courseId, [actor.personId])).map(({ id, at }) => [id, at]));
    return all.flatMap(({ id, medium, position: own }) => {
      const title = seen.get(id)?.title;
      if (title === undefined) return [];
      const position = own ?? placed.get(id);
      const moduleIndex = outline.findIndex(({ moduleId }) => moduleId === position?.moduleId);
      const item = {
        kind: about.kind,
        id,
        title,
        medium,
        moduleTitle: outline[moduleIndex]?.title ?? "",
        path: about.path({ courseId, id }),
        usedAt: usedAt.get(id) ?? null,
      };
      // What has no place comes last.
      return [
        { item, moduleIndex: moduleIndex === -1 ? outline.length : moduleIndex, order: position?.order ?? 0 },
      ];
    });
  });
  return items
    .sort(
      (one, other) =>
        one.moduleIndex - other.moduleIndex ||
        one.order - other.order ||
        (one.item.id < other.item.id ? -1 : 1),
    )
    .map(({ item }) => item);
}
