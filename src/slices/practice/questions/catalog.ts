/** What one student can practice in a course right now: skills, questions and flashcards. */

import type { Kysely } from "kysely";
import type { Time } from "#base/time.ts";
import type { OwnReading } from "#contributions/reading.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { loadItemUses } from "#slices/activities/api.ts";
import { listMaterialOutline, readingOfStudent } from "#slices/materials/api.ts";
import { excerptsInBank, ItemPool, itemsInPools, listedItems } from "#slices/question-bank/api.ts";
import { type Skill, skillByQuestion } from "#slices/skills/api.ts";
import { currentExtracts, type Extract } from "../extracts/extracts.ts";
import { type PracticeRules, practiceRulesOf } from "../rules/rules.ts";
import { bankQuestionsMax } from "../schema.ts";
import type { PracticeTables } from "../tables.ts";
import { availabilityOf, isInPractice } from "./availability.ts";

/** Who practices where, and when. */
export interface Practicing {
  readonly db: Kysely<PracticeTables>;
  readonly slices: Contributors;
  readonly courseId: string;
  readonly studentId: string;
  readonly now: Time;
  /** Whether someone is viewing the course as the student. Then the student's anonymous work must not unlock anything. */
  readonly isForGraders: boolean;
}

/** A student in one or more courses. */
export interface Attending extends Omit<Practicing, "courseId"> {
  readonly courseIds: readonly string[];
}

export interface Question {
  readonly id: string;
  /** The version, if it's an item of the question bank. Null for an extract. */
  readonly version: number | null;
  readonly extract: Extract | null;
}

export type Catalog = Awaited<ReturnType<typeof loadCatalog>>;

/** The rules of the course, and the materials that the student can open and that aren't excluded. */
export async function loadCatalog(practicing: Practicing, loadedReading?: readonly OwnReading[]) {
  const { db, courseId } = practicing;
  const rules = await practiceRulesOf(db, courseId);
  const all = loadedReading ?? (await readingOfStudent(db, practicing));
  const reading = all.filter(({ id, locks }) => locks.length === 0 && !rules.excluded.has(id));
  const open = new Set(reading.map(({ id }) => id));
  const materials = (await listMaterialOutline(db, courseId)).filter(({ materialId }) =>
    open.has(materialId),
  );
  const isIncluded = (extract: Extract) => reachesStudents(extract, rules);
  const extracts = async (kind: Extract["kind"], ids?: readonly string[]) =>
    (await currentExtracts(db, { courseId, materials, kind, ids })).filter(isIncluded);
  return {
    rules,
    reading,
    materials,
    /** All flashcards, or those among `ids`, in reading order. */
    cards: (ids?: readonly string[]) => extracts("card", ids),
    /** Those of `ids` that were made from materials, even if the bank has them too. */
    generated: (ids: readonly string[]) => extracts("question", ids),
    /** All questions, or those among `ids`: the bank's, then those made from materials. */
    async questions(ids?: readonly string[]): Promise<Question[]> {
      const generated = await extracts("question", ids);
      // Instructors generate exam questions from the same materials. If the bank has one, its rules apply.
      const inBank = await excerptsInBank(
        db,
        courseId,
        generated.map(({ prompt }) => prompt),
      );
      return [
        ...(await bankQuestions(practicing, rules, ids)),
        ...generated.flatMap((extract) =>
          inBank.has(extract.prompt) ? [] : { id: extract.id, version: null, extract },
        ),
      ];
    },
  };
}

/** Whether students get an extract once they can open its material. */
export const reachesStudents = (extract: Extract, rules: PracticeRules): boolean =>
  extract.status !== "suggested" && !isExcluded(extract, rules);

/** Whether an instructor has dropped it or its term, or left its topic or material out of practice. */
export const isExcluded = (
  { id, termId, skillId, materialId }: Extract,
  { excluded }: PracticeRules,
): boolean => [id, termId, skillId, materialId].some((each) => excluded.has(each));

async function bankQuestions(
  practicing: Practicing,
  rules: PracticeRules,
  ids: readonly string[] | undefined,
): Promise<Question[]> {
  const { db, courseId } = practicing;
  const uses = await loadItemUses({ ...practicing, database: db }, courseId);
  async function candidates(): Promise<string[]> {
    const revealing = uses.filter(({ state }) => state === "revealed");
    const pools = await itemsInPools(
      db,
      courseId,
      revealing.flatMap((use) => use.pools.map((pool) => ItemPool.parse(pool))),
    );
    const drawn = [...new Set(pools)].flatMap((pool) =>
      pool.slice(-bankQuestionsMax).map(({ itemId }) => itemId),
    );
    const all = new Set([...rules.allowed, ...revealing.flatMap(({ itemIds }) => itemIds), ...drawn]);
    return [...all].sort().slice(-bankQuestionsMax);
  }
  const items = await listedItems(db, courseId, ids ?? (await candidates()));
  return [...items.values()]
    .filter((item) => isInPractice(availabilityOf(item, uses, rules).availability))
    .map(({ itemId, version }) => ({ id: itemId, version, extract: null }));
}

/**
 * The questions of each of the student's skills. Those of hidden and excluded skills are left out, and those that fit no
 * skill are under the empty id.
 */
export async function questionsOfSkills(
  { db, courseId }: Practicing,
  catalog: Catalog,
  skills: readonly Skill[],
): Promise<Map<string, Question[]>> {
  const matches = await skillByQuestion(db, courseId);
  const bySkill = Map.groupBy(await catalog.questions(), ({ id, extract }) =>
    extract === null ? (matches.get(id) ?? "") : extract.skillId,
  );
  const shown = new Set(["", ...skills.map(({ skillId }) => skillId)]);
  return new Map([...bySkill].filter(([id]) => shown.has(id) && !catalog.rules.excluded.has(id)));
}
