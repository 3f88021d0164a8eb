/** How the activities of a kind travel in Lyceum's own export, with the columns that all kinds share. */
import { z } from "zod";
import type { Subject } from "#contributions/subject.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import type { ArrivalStep, PortablePart } from "#kernel/imports/portable-part.ts";
import { reset, rowSchema } from "#kernel/schema/row-schema.ts";
import { areInOrder } from "#slices/courses/api.ts";
import { LateSettings } from "../activity/late-settings.ts";
import { activitiesByIds, moveToTrash, removeActivity, setActivity } from "../activity/rows.ts";
import { hasWork } from "../guards/started-work.ts";
import { canBeDraft, kindOf } from "../kind.ts";
import { type ActivityRow, activitiesTables } from "../tables.ts";

interface OwnColumns {
  /** The `rowSchema` of the kind's table, and any of the activity's columns for which the kind has other rules. */
  readonly columns?: z.ZodObject;
  /** Those of `columns` that only instructors can set. They're null if a teaching assistant imports. */
  readonly instructorColumns?: readonly string[];
}

/** Describes a kind of activity that is exported and copied only as table rows. */
interface AsRows<Tables, Row> extends OwnColumns {
  /** The most in a course, or in its parent. */
  readonly max: number;
  /** The kind that it belongs to, if any. */
  readonly parent?: string;
  readonly needsInstructor?: true;
  readonly isSingle?: true;
  isExported?(row: Row): boolean;
  /** Fits it into the course, or throws a `Refusal`. */
  adapt?(step: ArrivalStep<Tables>, row: Row): Promise<Row>;
}

/** Describes a kind of activity that is also `portableContent`. Its row only adds what the content's settings leave out. */
interface AsContent extends OwnColumns {
  readonly isPortableContent: true;
}

export type PortableActivity<Tables, Row> = AsRows<Tables, Row> | AsContent;

const common = rowSchema(activitiesTables.activities, {
  title: lineField(250, "The title."),
  parent_id: reset(null),
  place: reset(0),
  due_after_ms: reset(null),
  group_set_id: reset(null),
  time_limit_minutes: reset(null),
  is_exam: reset(false),
  points_max_hundredths: z.int().min(0).max(10_000_000),
  hides_names: reset(false),
  grade_release: reset("after_submit"),
  late_policy: LateSettings.shape.latePolicy.default("none"),
  late_percent: LateSettings.shape.latePercent.default(0),
  late_floor_percent: LateSettings.shape.lateFloorPercent.default(0),
  late_unit: LateSettings.shape.lateUnit.default("percent_of_grade"),
  late_hundredths: z.int().min(0).max(10_000_000).default(0),
  counted_attempt: reset("best"),
  duplicate_of_id: reset(null),
  copied_at: reset(null),
  reopened_at: reset(null),
  trash_periods: reset(null),
  released_at: reset(null),
  facts_cursor: reset(null),
  deleted_at: reset(null),
});

/** The module is only there so that work whose module is refused arrives as a draft. */
const beyondContent = common
  .pick({
    id: true,
    module_id: true,
    open_materials: true,
    category_id: true,
    in_total: true,
    replaces: true,
    first_id: true,
    earlier_hashes: true,
    posted: true,
  })
  .extend({ is_exam: z.boolean() });

const noDates = { opens_at: null, due_at: null, closes_at: null };

/** The `portable` of an activity's part. */
export function portableActivity<Tables, Row extends ActivityRow>(
  about: Subject,
  table: string | undefined,
  spec: PortableActivity<Tables, Row>,
): PortablePart<Tables, { readonly row: Row }, { readonly row: Row }> {
  const name = about.kind;
  const schemaWith = (shape: z.ZodRawShape) =>
    z.object({ row: z.object({ ...shape, ...spec.columns?.shape }) }) as unknown as z.ZodType<{ row: Row }>;
  const unset = Object.fromEntries(
    ["open_materials", ...(spec.instructorColumns ?? [])].map((name) => [name, null]),
  );
  const allowed = ({ isInstructor }: ArrivalStep<Tables>, row: Row): Row =>
    isInstructor ? row : { ...row, ...unset };
  if ("isPortableContent" in spec)
    return {
      name: `${name}_settings`,
      schema: schemaWith(beyondContent.shape),
      max: 1,
      owners: [name],
      ownerOf: ({ row }) => row.id,
      complete: (step, { row }) => completeActivity(step, allowed(step, row), table),
    };
  const { parent, max, needsInstructor, isSingle } = spec;
  const parent_id = parent === undefined ? reset(null) : z.string();
  const rows = {
    name,
    schema: schemaWith({ ...common.shape, kind: z.literal(name), parent_id }),
    max,
    ...(needsInstructor && { needsInstructor }),
    ...(isSingle && { nameOf: () => name }),
    isExported: ({ row }: { readonly row: Row }) => spec.isExported?.(row) ?? true,
    async adapt(step: ArrivalStep<Tables>, { row }: { readonly row: Row }) {
      // An activity with a parent needn't be hidden itself, because it's hidden with its parent.
      const isHeldBack = !step.mayPublish && parent === undefined;
      const hidden = canBeDraft(kindOf(step.slices, row)) ? { published: false } : { posted: false };
      // The import puts it at the end of its module afterward.
      const chosen = {
        ...allowed(step, row),
        module_id: null,
        ...(isHeldBack && hidden),
        ...(!step.keepsDates && noDates),
      };
      if (!areInOrder({ opensAt: chosen.opens_at, dueAt: chosen.due_at, closesAt: chosen.closes_at }))
        throw new Refusal("failed_precondition", "Its dates are out of order.");
      return { row: (await spec.adapt?.(step, chosen)) ?? chosen };
    },
  };
  return parent === undefined
    ? {
        ...rows,
        titleOf: ({ row }) => row.title,
        path: about.path,
        remove: (step, id) => removeImported(step, id, table),
      }
    : { ...rows, owners: [parent], ownerOf: ({ row }) => row.parent_id };
}

/** The `replaces` setting of a copy: it names the copies of the activities that the original replaces. */
export function copiedReplaces(
  replaces: ActivityRow["replaces"],
  newIdIfCopied: (id: string) => string | null,
): ActivityRow["replaces"] {
  const activityIds = replaces?.activityIds.flatMap((id) => newIdIfCopied(id) ?? []) ?? [];
  return replaces === null || activityIds.length === 0 ? null : { rule: replaces.rule, activityIds };
}

async function completeActivity<Tables>(
  { tx, now, keepsDates, newIdIfCopied }: ArrivalStep<Tables>,
  { id, module_id: _, ...row }: Pick<ActivityRow, "id" | "module_id"> & Partial<ActivityRow>,
  table: string | undefined,
): Promise<void> {
  const { open_materials: open } = row;
  const columns = {
    ...row,
    ...(!keepsDates && noDates),
    copied_at: now,
    category_id: newIdIfCopied(row.category_id ?? null),
    group_set_id: newIdIfCopied(row.group_set_id ?? null),
    replaces: copiedReplaces(row.replaces ?? null, newIdIfCopied),
    open_materials: open
      ? { all: open.all, ids: open.ids.flatMap((each) => newIdIfCopied(each) ?? []) }
      : null,
  };
  await setActivity(tx, id, columns, table);
}

/**
 * Undoes the import of an activity by moving it to the trash, with its details. A plain gradebook column has no details and is
 * deleted for good, because in the trash it would block a new one.
 */
async function removeImported<Tables>(
  step: ArrivalStep<Tables>,
  id: string,
  table: string | undefined,
): Promise<void> {
  const [row] = await activitiesByIds(step.tx, [id]);
  if (row === undefined) return;
  if (await hasWork({ database: step.tx, slices: step.slices }, row))
    throw new Refusal("failed_precondition", "Students have started to work on it.");
  await (table === undefined ? removeActivity(step, row) : moveToTrash(step, row));
}
