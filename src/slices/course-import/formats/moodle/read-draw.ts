/** Reads what a random question of a Moodle quiz is drawn from. How that is written changed in Moodle 3.5, 4.0 and 4.3. */
import { z } from "zod";
import type { Xml } from "#engines/xml/xml.ts";
import type { QuestionBank } from "./read-questions.ts";

/** A pool in Lyceum's terms: the questions in or below a category that have all of the tags. */
export interface Draw {
  readonly category: readonly string[];
  readonly tags: readonly string[];
  /** How many imported questions it has. */
  readonly size: number;
  /** Whether it can have questions that Moodle didn't draw from. */
  readonly isWider: boolean;
}

/** The conditions as Moodle has them. */
interface Conditions {
  readonly categoryId: string;
  readonly hasSubcategories: boolean;
  readonly tags?: readonly string[];
  /** Whether Moodle has further filter conditions, which a Lyceum pool can't express. */
  readonly hasOthers?: boolean;
}

export const questionIdOf = (slot: Xml): string => slot.value("questionid") ?? slot.value("question") ?? "";

/** Undefined for a slot that names its question. */
export function drawOf(slot: Xml, bank: QuestionBank): Draw | undefined {
  const conditions = conditionsOf(slot, bank);
  if (conditions === undefined) return undefined;
  const category = bank.categories.get(conditions.categoryId);
  const tags = (conditions.tags ?? []).map((tag) => tag.toLowerCase());
  if (category === undefined) return { category: [], tags, size: 0, isWider: false };
  const pool = [...bank.drawable.values()].filter(
    (question) =>
      category.every((name, depth) => question.category[depth] === name) &&
      tags.every((tag) => question.tags.includes(tag)),
  );
  const gainsSubcategories =
    !conditions.hasSubcategories && pool.some((question) => question.category.length > category.length);
  // Moodle's top category has no name here, so its pool is the course's whole question bank.
  const isWider = gainsSubcategories || category.length === 0 || conditions.hasOthers === true;
  return { category, tags, size: pool.length, isWider };
}

function conditionsOf(slot: Xml, bank: QuestionBank): Conditions | undefined {
  const json = slot.child("question_set_reference")?.value("filtercondition");
  if (json !== undefined) return filterConditions(json, bank);
  const categoryId = slot.value("questioncategoryid");
  if (categoryId === undefined) return bank.oldDraws.get(questionIdOf(slot));
  return {
    categoryId,
    hasSubcategories: slot.value("includingsubcategories") === "1",
    tags: slot.all("tag").flatMap((tag) => tag.value("tagname") ?? []),
  };
}

/** PHP writes numbers and booleans as they come: 1, "1" or true. */
const Id = z.coerce.string();
const Flag = z
  .unknown()
  .transform((value) => Number(value) === 1)
  .optional();
const Filter = z.object({
  jointype: z.coerce.number().optional(),
  values: z.array(Id).catch([]),
  includesubcategories: Flag,
  filteroptions: z.object({ includesubcategories: Flag }).catch({}),
});
const FilterCondition = z.object({
  questioncategoryid: Id.optional(),
  includingsubcategories: Flag,
  tags: z.array(z.string()).catch([]),
  filter: z.record(z.string(), Filter).optional().catch(undefined),
});

const joinTypes = { any: 1, all: 2 };

function filterConditions(json: string, bank: QuestionBank): Conditions {
  const { filter, ...before43 } = FilterCondition.parse(JSON.parse(json));
  if (filter === undefined)
    return {
      categoryId: before43.questioncategoryid ?? "",
      hasSubcategories: before43.includingsubcategories === true,
      // Each is an id and a name: "4,moon".
      tags: before43.tags.map((tag) => tag.slice(tag.indexOf(",") + 1)),
    };
  // Moodle never draws hidden questions or drafts, whatever the filters for those say.
  const { category, qtagids, hidden: _, status: __, ...others } = filter;
  const { values: tagIds = [], jointype = joinTypes.all } = qtagids ?? {};
  const needsAll =
    jointype === joinTypes.all || tagIds.length === 0 || (jointype === joinTypes.any && tagIds.length === 1);
  return {
    categoryId: category?.values[0] ?? "",
    hasSubcategories:
      (category?.filteroptions.includesubcategories ?? category?.includesubcategories) === true,
    tags: needsAll ? tagIds.map((id) => bank.tagNames.get(id) ?? id) : [],
    hasOthers: !needsAll || Object.values(others).some(({ values }) => values.length > 0),
  };
}
