/** The gradebook's categories in imports and exports, and the places of imported activities in them. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { emptyPortableItem, type ImportStep, portableKindFor } from "#contributions/portable.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { percentField, rankWeightsField, type TotalMethod } from "#shared/grade-totals/schema.ts";
import { activitiesIn, setActivity } from "#slices/activities/api.ts";
import { changedBy, nextVersion } from "#slices/courses/api.ts";
import { schemeUpdated } from "./events.ts";
import { type Book, loadBook } from "./gradebook.ts";
import { categoriesMax, dropLowestMax, titleLengthMax } from "./schema.ts";
import { usualScheme } from "./scheme.ts";
import type { GradesTables } from "./tables.ts";

const Settings = z.object({
  weight: percentField.default(0),
  dropLowest: z.int().min(0).max(dropLowestMax).default(0),
  rankWeights: rankWeightsField.default([]),
  /** Whether the original's total was weighted, if it has weights. */
  isWeighted: z.boolean().default(true),
});

const categoriesIn = (db: Kysely<GradesTables>, courseId: string) =>
  db.selectFrom("grade_categories").selectAll().where("course_id", "=", courseId).execute();

/** No two categories of a course have the same name. */
function unusedTitle(wanted: string, categories: readonly { readonly title: string }[]): string {
  const taken = new Set(categories.map(({ title }) => title.toLowerCase()));
  const start = wanted
    .slice(0, titleLengthMax - 5)
    .toWellFormed()
    .trim();
  let title = start;
  for (let number = 2; taken.has(title.toLowerCase()); number++) title = `${start} (${number})`;
  return title;
}

/** Whether an import may turn weights on. In a gradebook that is already in use, that would change the existing totals. */
const canStartWeights = ({ columns, scheme }: Book) =>
  columns.length === 0 && scheme.categories.every(({ weight }) => weight === 0);

/** Also raises the version, so that a form that was opened earlier can't remove a category that it doesn't know. */
async function touchScheme(step: ImportStep<GradesTables>, method: TotalMethod | null): Promise<void> {
  const { tx, now, actor, courseId, emit } = step;
  const row = await tx
    .selectFrom("grading_schemes")
    .selectAll()
    .where("course_id", "=", courseId)
    .executeTakeFirst();
  const changes = {
    method: method ?? (row ?? usualScheme).method,
    ...nextVersion(row ?? { version: 1 }, changedBy(actor), now),
  };
  await tx
    .insertInto("grading_schemes")
    .values({ ...usualScheme, course_id: courseId, ...changes })
    .onConflict((conflict) => conflict.column("course_id").doUpdateSet(changes))
    .execute();
  emit(schemeUpdated, { courseId });
}

export const portableCategories = portableKindFor<GradesTables>()({
  kind: "grade_category",
  textLengthMax: 0,
  path: ({ courseId }) => `/courses/${courseId}/grades/scheme`,
  check: ({ settings }) => void Settings.parse(settings),
  async adapt({ db, slices, courseId }, { title, settings }) {
    const book = await loadBook(db, courseId, slices);
    const unused = unusedTitle(title, book.scheme.categories);
    const notes = unused === title ? [] : [`Here, it's named "${unused}".`];
    const isWeighted = Number(settings.weight) > 0;
    if (book.scheme.method === "weighted")
      notes.push("This course already has weights. Check that they still add up as you want.");
    else if (isWeighted && !canStartWeights(book))
      notes.push(
        "This course already uses its gradebook, so this weight only counts once you turn on weights there.",
      );
    return { settings: {}, notes };
  },
  async add(step, { id, title, settings }) {
    const { tx, courseId, slices } = step;
    const { weight, dropLowest, rankWeights, isWeighted } = Settings.parse(settings);
    const categories = await categoriesIn(tx, courseId);
    if (categories.length >= categoriesMax)
      throw new Refusal("failed_precondition", `A gradebook can have at most ${categoriesMax} categories.`);
    const startsWeights = isWeighted && weight > 0 && canStartWeights(await loadBook(tx, courseId, slices));
    await tx
      .insertInto("grade_categories")
      .values({
        id,
        course_id: courseId,
        title: unusedTitle(title, categories),
        weight: Math.round(weight * 100),
        drop_lowest: dropLowest,
        rank_weights: rankWeights.length === 0 ? null : rankWeights,
        position: Math.max(-1, ...categories.map(({ position }) => position)) + 1,
      })
      .execute();
    await touchScheme(step, startsWeights ? "weighted" : null);
  },
  async remove(step, id) {
    const { tx, courseId } = step;
    if ((await activitiesIn(tx, [courseId])).some(({ category_id }) => category_id === id))
      throw new Refusal("failed_precondition", "It has other things in it.");
    await tx.deleteFrom("grade_categories").where("id", "=", id).execute();
    const hasWeights = (await categoriesIn(tx, courseId)).some(({ weight }) => weight > 0);
    await touchScheme(step, hasWeights ? null : "points");
  },
  existing: categoriesIn,
  async list(db, courseId) {
    const scheme = await db
      .selectFrom("grading_schemes")
      .select("method")
      .where("course_id", "=", courseId)
      .executeTakeFirst();
    const isWeighted = scheme?.method === "weighted";
    return (await categoriesIn(db, courseId))
      .sort((one, other) => one.position - other.position)
      .map(({ id, title, weight, drop_lowest, rank_weights }) => ({
        ...emptyPortableItem,
        id,
        title,
        isPublished: true,
        settings: {
          weight: weight / 100,
          dropLowest: drop_lowest,
          isWeighted,
          ...(rank_weights && { rankWeights: rank_weights }),
        },
      }));
  },
});

/** Gives the column of an imported activity its settings. A category that the course doesn't have counts as none. */
export async function addImportedColumn(
  step: { readonly tx: Database; readonly courseId: string },
  workId: string,
  { categoryId, counts }: { readonly categoryId: string | null; readonly counts: boolean },
): Promise<void> {
  const { courseId } = step;
  const tx = tablesOf<GradesTables>(step.tx);
  const category = (await categoriesIn(tx, courseId)).find(({ id }) => id === categoryId);
  await setActivity(tx, workId, { category_id: category?.id ?? null, ...(!counts && { in_total: false }) });
}

/** Removes an activity with `removeWork`. Refuses if grades were entered in the gradebook. */
export async function removeWithColumn(
  database: Database,
  { courseId, workId }: { readonly courseId: string; readonly workId: string },
  removeWork: () => Promise<void>,
): Promise<void> {
  const tx = tablesOf<GradesTables>(database);
  const graded = await tx
    .selectFrom("grade_cells")
    .select("student_id")
    .where("course_id", "=", courseId)
    .where("column_id", "=", workId)
    .where("hundredths", "is not", null)
    .limit(1)
    .executeTakeFirst();
  if (graded !== undefined) throw new Refusal("failed_precondition", "It has grades in the gradebook.");
  await removeWork();
}
