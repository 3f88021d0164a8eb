/** The order of headings and modules, as whole numbers that are rewritten after a move. */
import type { Kysely } from "kysely";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { CourseHeadingsTable, CoursesTables } from "../tables.ts";

type Tx = Kysely<CoursesTables>;

/** `ids` with `moved` after `after`, or at the front if that is null. Returns null if there is no such `after`. */
export function reordered(ids: readonly string[], moved: string, after: string | null): string[] | null {
  const others = ids.filter((id) => id !== moved);
  const index = after === null ? 0 : others.indexOf(after) + 1;
  if (after !== null && index === 0) return null;
  return [...others.slice(0, index), moved, ...others.slice(index)];
}

/** Moves a heading after another one of its course, or to the front. */
export async function placeHeading(
  tx: Tx,
  { courseId, headingId, after }: { courseId: string; headingId: string; after: string | null },
): Promise<void> {
  const rows = await tx
    .selectFrom("course_headings")
    .select(["id", "position"])
    .where("course_id", "=", courseId)
    .orderBy("position")
    .orderBy("id")
    .execute();
  await writePositions(tx, "course_headings", rows, headingId, { field: "afterHeadingId", after });
}

/** Moves a module under a heading (or none if `headingId` is null), after another module or to the front. */
export async function placeModule(
  tx: Tx,
  { courseId, moduleId, headingId, after }: ModulePlacing,
): Promise<void> {
  const rows = await tx
    .selectFrom("course_modules")
    .select(["id", "position"])
    .where("course_id", "=", courseId)
    .where("heading_id", headingId === null ? "is" : "=", headingId)
    .where("removed_at", "is", null)
    .orderBy("position")
    .orderBy("id")
    .execute();
  await writePositions(tx, "course_modules", rows, moduleId, { field: "afterModuleId", after });
}

export interface ModulePlacing {
  readonly courseId: string;
  readonly moduleId: string;
  readonly headingId: string | null;
  readonly after: string | null;
}

async function writePositions(
  tx: Tx,
  table: "course_headings" | "course_modules",
  rows: readonly { readonly id: string; readonly position: number }[],
  moved: string,
  { field, after }: { readonly field: string; readonly after: string | null },
): Promise<void> {
  const ids = rows.map(({ id }) => id);
  const order = reordered(ids, moved, after);
  if (order === null)
    throw invalidField(field, "Someone moved or removed this in the meantime. Reload to see the changes.");
  const before = new Map(rows.map(({ id, position }) => [id, position]));
  for (const [index, id] of order.entries())
    if (before.get(id) !== index + 1)
      await tx
        .updateTable(table)
        .set({ position: index + 1 })
        .where("id", "=", id)
        .execute();
}

/** The position after the last module of a heading. */
export async function lastModulePosition(
  tx: Tx,
  courseId: string,
  headingId: string | null,
): Promise<number> {
  const { last } = await tx
    .selectFrom("course_modules")
    .select((each) => each.fn.max<number | null>("position").as("last"))
    .where("course_id", "=", courseId)
    .where("heading_id", headingId === null ? "is" : "=", headingId)
    .executeTakeFirstOrThrow();
  return Number(last ?? 0);
}

/** Refuses a heading of another course. */
export async function requireHeading(tx: Tx, courseId: string, headingId: string): Promise<void> {
  const row = await tx
    .selectFrom("course_headings")
    .select("id")
    .where("id", "=", headingId)
    .where("course_id", "=", courseId)
    .executeTakeFirst();
  if (row === undefined) throw invalidField("headingId", "This heading no longer exists.");
}

/** Refuses to change a removed module. */
export function requirePresent({ removed_at }: { readonly removed_at: number | null }): void {
  if (removed_at !== null) throw new Refusal("module_removed", "This module was removed. Restore it first.");
}

/** Moves the modules of a removed heading to the end of another one. If the heading was hidden, they become drafts. */
export async function liftModules(
  tx: Tx,
  { id, course_id, published }: CourseHeadingsTable,
  target: string | null,
): Promise<void> {
  let position = await lastModulePosition(tx, course_id, target);
  const rows = await tx
    .selectFrom("course_modules")
    .select("id")
    .where("course_id", "=", course_id)
    .where("heading_id", "=", id)
    .orderBy("position")
    .orderBy("id")
    .execute();
  for (const row of rows)
    await tx
      .updateTable("course_modules")
      .set({ heading_id: target, position: ++position, ...(published ? {} : { published: false }) })
      .where("id", "=", row.id)
      .execute();
}
