/** Plans the copy of a course: reads everything that was chosen on one snapshot. */

import { copyChoice, partsCopiedBy } from "#contributions/course-setup.ts";
import type { Database } from "#engines/store/port.ts";
import type { CopyNote, CourseDate, CoursePart } from "#kernel/declare/course-life.ts";
import type { Slice } from "#kernel/declare/slice.ts";

/** One part of one slice, with the rows to copy. */
export interface PlannedPart {
  readonly part: CoursePart;
  readonly rows: readonly unknown[];
}

/** Everything that was chosen, read on one snapshot so that it fits together. */
export async function planCopy(
  db: Database,
  source: {
    readonly slices: readonly Slice[];
    readonly courseId: string;
    readonly choices: readonly string[];
  },
): Promise<PlannedPart[]> {
  const wanted = partsCopiedBy(
    copyChoice.of(source.slices).filter(({ name }) => source.choices.includes(name)),
  );
  const planned: PlannedPart[] = [];
  for (const { course } of source.slices)
    for (const part of course?.parts ?? [])
      if (part.choice !== null && wanted.includes(part.choice))
        planned.push({
          part,
          rows: await part.read({ db: db as never, courseId: source.courseId, slices: source.slices }),
        });
  return planned;
}

/** All dates that change, in order. */
export function datesOf(plan: readonly PlannedPart[]): CourseDate[] {
  return plan
    .flatMap(({ part, rows }) => rows.flatMap((row) => part.dates(row as never)))
    .sort((one, other) => one.at - other.at);
}

/** The ids of everything to copy. New ids are created in this order, so that lists by id keep theirs. */
export function plannedIds(plan: readonly PlannedPart[]): string[] {
  return plan.flatMap(({ part, rows }) => rows.flatMap((row) => part.idOf(row as never) ?? []));
}

/** What will be different in the copy. */
export function notesOf(plan: readonly PlannedPart[]): CopyNote[] {
  const copied = new Set(plannedIds(plan));
  const isCopied = (id: string) => copied.has(id);
  return plan.flatMap(({ part, rows }) => rows.flatMap((row) => part.notes(row as never, isCopied)));
}

const uuid = /[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g;

/** Replaces all known ids in `text`, so that links within the course lead to the copy. */
export function relinked(text: string, newIds: ReadonlyMap<string, string>): string {
  return text.replaceAll(uuid, (id) => newIds.get(id) ?? id);
}
