/** How the activities of a kind are copied: with their course, as a duplicate, or into another course. */

import type { Subject } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import type { CopySource, CopyStep, CoursePart } from "#kernel/declare/course-life.ts";
import { coursePartFor } from "#kernel/declare/course-life.ts";
import { nextVersion } from "#slices/courses/api.ts";
import { activitiesIn, insertActivity } from "../activity/rows.ts";
import { loadIsInHiddenModule } from "../activity/visibility.ts";
import { earlierHashesOf } from "../standing/over.ts";
import type { ActivityRow } from "../tables.ts";
import { copiedReplaces, type PortableActivity, portableActivity } from "./portable-activity.ts";

interface ActivityPartSpec<Tables, Table extends keyof Tables> {
  readonly about: Subject;
  /** The copy choice that includes them. Null if they are only copied one at a time. */
  readonly choice: string | null;
  /** The kind's own table, if it has one. */
  readonly table?: Table;
  /** False if the preview of a copy shouldn't count them, because they are details of something else. */
  readonly isItem?: false;
  /** How many rows copying one activity writes, including holds on files. */
  readonly rowsEach?: number;
  /** How they travel in an export. */
  readonly portable: PortableActivity<Tables, Tables[Table] & ActivityRow>;
  /** Whether this one is copied with its course. By default, all are. */
  isCopied?(row: Tables[Table] & ActivityRow): boolean;
  /** What differs in the copy, beyond what does for every activity. `copy` has that already. */
  change?(
    step: CopyStep<Tables>,
    copy: Tables[Table] & ActivityRow,
    original: Tables[Table] & ActivityRow,
  ): Partial<Tables[Table] & ActivityRow> | Promise<Partial<Tables[Table] & ActivityRow>>;
}

/** The fields that the preview of a copy names. */
const previewFields = { opens_at: "available_from", due_at: "due_at", closes_at: "until_at" } as const;

/** Declares the part for the kind's `course.parts`. Students' work, extensions and the trash are never copied. */
export function activityPartFor<Tables>() {
  return <Table extends keyof Tables & string>(spec: ActivityPartSpec<Tables, Table>): CoursePart => {
    type Row = Tables[Table] & ActivityRow;
    const { about, table } = spec;
    return coursePartFor<Tables>()<{ readonly row: Row; readonly isInHiddenModule?: boolean }>({
      choice: spec.choice,
      isItem: spec.isItem ?? true,
      rowsEach: spec.rowsEach ?? 4,
      withActivity: "always",
      async read({ db, courseId, only, slices }) {
        const activities = (await activitiesIn(db, [courseId], about.kind))
          .filter(({ id }) => only?.activityIds.includes(id) ?? true)
          .sort((one, other) => (one.id < other.id ? -1 : 1));
        const ids = activities.map(({ id }) => id);
        const tables = tablesOf<Record<string, { id: string }>>(db);
        const ownRows =
          table === undefined || ids.length === 0
            ? []
            : await tables.selectFrom<string>(table).selectAll().where("id", "in", ids).execute();
        const own = new Map(ownRows.map((row) => [row.id, row]));
        const isInHiddenModule = await loadIsInHiddenModule(db, activities);
        const rows = await gather(activities, async (activity) => {
          const earlier_hashes = slices ? await earlierHashesOf({ database: db, slices }, activity) : null;
          return [{ ...own.get(activity.id), ...activity, earlier_hashes } as Row];
        });
        return rows
          .filter((row) => only !== undefined || (spec.isCopied?.(row) ?? true))
          .map((row) => ({ row, isInHiddenModule: isInHiddenModule(row) }));
      },
      idOf: ({ row }) => row.id,
      portable: portableActivity<Tables, Row>(about, table, spec.portable),
      dates: ({ row }) =>
        (["opens_at", "due_at", "closes_at"] as const).flatMap((column) => {
          const at: number | null = row[column];
          return at === null ? [] : [{ title: row.title, field: previewFields[column], at }];
        }),
      async write(step, rows) {
        const { tx, now, by, courseId, newIdOf, newIdIfCopied, shift } = step;
        for (const { row, isInHiddenModule = false } of rows) {
          const moduleId = newIdIfCopied(row.module_id || null);
          // The copy stays a draft if the original had been ended, or was hidden by a module that isn't copied. Otherwise
          // students would suddenly see it.
          const isHeldBack =
            row.parent_id === null && ((isInHiddenModule && moduleId === null) || row.ended_at !== null);
          const common: Partial<ActivityRow> = {
            id: newIdOf(row.id),
            course_id: courseId,
            parent_id: newIdIfCopied(row.parent_id),
            published: row.published && !isHeldBack,
            module_id: row.module_id === null ? null : (moduleId ?? ""),
            opens_at: shift(row.opens_at),
            due_at: shift(row.due_at),
            closes_at: shift(row.closes_at),
            ended_at: null,
            // Groups are copied without members, so group work stays group work.
            group_set_id: newIdIfCopied(row.group_set_id),
            category_id: newIdIfCopied(row.category_id),
            open_materials: row.open_materials && {
              all: row.open_materials.all,
              ids: row.open_materials.ids.flatMap((id) => newIdIfCopied(id) ?? []),
            },
            replaces: copiedReplaces(row.replaces, newIdIfCopied),
            duplicate_of_id: null,
            // Duplicates still belong together if the work that they were made from stays behind.
            first_id: newIdIfCopied(row.first_id) ?? row.first_id,
            copied_at: now,
            reopened_at: null,
            trash_periods: null,
            released_at: null,
            facts_cursor: null,
            ...nextVersion({ version: 0 }, by, now),
          };
          const copy: Row = { ...row, ...common };
          await insertActivity(tx, { ...copy, ...(await spec.change?.(step, copy, row)) }, table);
        }
      },
    });
  };
}

/** The ids of the activities that are copied, for the parts with their details. It's never empty, so it fits `in`. */
export async function copiedIds({ db, courseId, only }: CopySource<Database>): Promise<string[]> {
  return ["", ...(only?.activityIds ?? (await activitiesIn(db, [courseId])).map(({ id }) => id))];
}
