import type { Kysely } from "kysely";
import { z } from "zod";
import { present } from "#base/assert.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import {
  AbsenceRule,
  MissingPolicy,
  percentField,
  rankWeightsField,
  TotalMethod,
} from "#shared/grade-totals/schema.ts";
import {
  changedBy,
  courseIdField,
  idField,
  nextVersion,
  requireVersion,
  versionField,
} from "#slices/courses/api.ts";
import { gradesOfScheme } from "./changes/scopes.ts";
import { schemeUpdated } from "./events.ts";
import { keepsGradebook } from "./policy.ts";
import {
  categoriesMax,
  categoryIdField,
  charactersMax,
  dropLowestMax,
  GradingScheme,
  Letter,
  lateDaysEachField,
  lateDaysField,
  titleField,
} from "./schema.ts";
import { loadScheme } from "./scheme.ts";
import { type GradesTables, operation } from "./tables.ts";

const CategoryInput = z
  .strictObject({
    categoryId: categoryIdField.optional().meta({ description: "Leave out to add a new one." }),
    title: titleField,
    weight: percentField,
    dropLowest: z.int().min(0).max(dropLowestMax).default(0),
    rankWeights: rankWeightsField.optional().meta({
      description:
        "The relative weights of its grades, from the best down. Empty to add up points. Default: as before.",
    }),
  })
  .meta({ id: "GradeCategoryWish" });

/** Replaces the grading scheme of a course. Work in a removed category then counts like work without one. */
export const updateGradingScheme = operation({
  name: "grades.updateGradingScheme",
  summary: "Sets how a course's totals are calculated: categories, weights and letter grades.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    version: versionField("the grading scheme"),
    method: TotalMethod,
    missing: MissingPolicy,
    letters: z
      .array(Letter)
      .max(charactersMax)
      .meta({ description: "In any order. Empty for no letter grades." }),
    showsTotal: z.boolean(),
    categories: z
      .array(CategoryInput)
      .max(categoriesMax)
      .meta({ description: "The categories, in the order to show them." }),
    lateDays: lateDaysField.optional(),
    lateDaysEach: lateDaysEachField.optional(),
    absences: AbsenceRule.nullable()
      .optional()
      .meta({ description: "Null if absences don't lower the total. Default: as before." }),
    defaultCategoryId: idField("the category for work without one").nullable().optional(),
    defaultCategoryIndex: z.int().min(0).max(categoriesMax).optional().meta({
      description:
        "Replaces `defaultCategoryId`, for a new category: its place in `categories`, from 0. Default: the same as before, or the first with a weight.",
    }),
  }),
  output: GradingScheme,
  policy: keepsGradebook,
  refusals: { stale_version: "conflict" },
  changesGrades: gradesOfScheme,
  async handle({ input, actor, tx, now, newId, emit }) {
    const { courseId } = input;
    const row = await tx
      .selectFrom("grading_schemes")
      .selectAll()
      .where("course_id", "=", courseId)
      .executeTakeFirst();
    const before = row ?? { version: 1, updated_by: "system", updated_at: now };
    await requireVersion(tx, "the grading scheme", before, input.version);
    requireDistinct(input);
    const old = await loadScheme(tx, courseId);
    const { lateDays = old.lateDays, lateDaysEach = old.lateDaysEach, absences = old.absences } = input;
    const categoryIds = await replaceCategories(tx, courseId, input.categories, newId);
    const scheme = {
      default_category_id: defaultOf(input, categoryIds, old.defaultCategoryId),
      late_days: lateDays,
      late_days_each: lateDaysEach,
      absence_rule: absences ?? null,
      method: input.method,
      missing: input.missing,
      letters: input.letters.map(({ letter, from }) => ({ letter, from: Math.round(from * 100) })),
      shows_total: input.showsTotal,
      ...nextVersion(input, changedBy(actor), now),
    };
    await tx
      .insertInto("grading_schemes")
      .values({ course_id: courseId, ...scheme })
      .onConflict((conflict) => conflict.column("course_id").doUpdateSet(scheme))
      .execute();
    emit(schemeUpdated, { courseId });
    return loadScheme(tx, courseId);
  },
});

/** Decides the default category. The choice is stored, so that reordering the categories doesn't move any work to another one. */
function defaultOf(
  {
    categories,
    defaultCategoryId,
    defaultCategoryIndex,
  }: {
    readonly categories: readonly z.output<typeof CategoryInput>[];
    readonly defaultCategoryId?: string | null | undefined;
    readonly defaultCategoryIndex?: number | undefined;
  },
  categoryIds: readonly string[],
  before: string | null,
): string | null {
  const weighted = categoryIds.filter((_, at) => (categories[at]?.weight ?? 0) > 0);
  if (defaultCategoryIndex === undefined)
    return weighted.find((id) => id === (defaultCategoryId ?? before)) ?? weighted[0] ?? null;
  const chosen = weighted.find((id) => id === categoryIds[defaultCategoryIndex]);
  if (chosen === undefined)
    throw invalidField("defaultCategoryIndex", "Choose a category with a weight above 0.");
  return chosen;
}

/** Why these letters can't be used together, or null if they can. */
export function problemOfLetters(letters: readonly z.output<typeof Letter>[]): string | null {
  const froms = letters.map(({ from }) => from);
  if (new Set(froms).size < froms.length)
    return "Two letters start at the same percentage. Change one of them.";
  const names = letters.map(({ letter }) => letter.trim());
  return new Set(names).size < names.length ? "The same letter is listed twice." : null;
}

function requireDistinct({
  method,
  letters,
  categories,
}: {
  readonly method: TotalMethod;
  readonly letters: readonly z.output<typeof Letter>[];
  readonly categories: readonly z.output<typeof CategoryInput>[];
}): void {
  const problem = problemOfLetters(letters);
  if (problem !== null) throw invalidField("letters", problem);
  const titles = categories.map(({ title }) => title.trim().toLowerCase());
  if (new Set(titles).size < titles.length)
    throw invalidField("categories", "Two categories have the same name. Rename one of them.");
  if (method === "weighted" && categories.every(({ weight }) => weight === 0))
    throw invalidField("categories", "If categories are weighted, at least one needs a weight above 0.");
}

async function replaceCategories(
  tx: Kysely<GradesTables>,
  courseId: string,
  requests: readonly z.output<typeof CategoryInput>[],
  newId: () => string,
): Promise<string[]> {
  const known = await tx
    .selectFrom("grade_categories")
    .select("id")
    .where("course_id", "=", courseId)
    .execute();
  const ids = new Set(known.map(({ id }) => id));
  const kept = new Set(requests.flatMap(({ categoryId }) => categoryId ?? []));
  for (const categoryId of kept)
    if (!ids.has(categoryId))
      throw invalidField(
        "categories",
        "This course doesn't have this category. Leave out the id to add a new one.",
      );
  if (kept.size < requests.filter(({ categoryId }) => categoryId !== undefined).length)
    throw invalidField("categories", "The same category is listed twice.");
  const gone = [...ids].filter((id) => !kept.has(id));
  if (gone.length > 0) await tx.deleteFrom("grade_categories").where("id", "in", gone).execute();
  const categoryIds = requests.map(({ categoryId }) => categoryId ?? newId());
  for (const [position, request] of requests.entries()) {
    const facts = {
      title: request.title.trim(),
      weight: Math.round(request.weight * 100),
      drop_lowest: request.dropLowest,
      ...(request.rankWeights && {
        rank_weights: request.rankWeights.length === 0 ? null : request.rankWeights,
      }),
      position,
    };
    await tx
      .insertInto("grade_categories")
      .values({
        id: present(categoryIds[position], "each has an id"),
        course_id: courseId,
        rank_weights: null,
        ...facts,
      })
      .onConflict((conflict) => conflict.column("id").doUpdateSet(facts))
      .execute();
  }
  return categoryIds;
}
