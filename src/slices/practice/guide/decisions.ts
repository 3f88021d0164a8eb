/** What instructors have approved and written in the study guide. */
import type { Kysely } from "kysely";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { guideReviews } from "#slices/question-bank/api.ts";
import { courseSkills, loadTopicFinder } from "#slices/skills/api.ts";
import { withDecisions } from "../extracts/make-extracts.ts";
import { practiceRulesOf } from "../rules/rules.ts";
import type { PracticeTables, PracticeTermsTable } from "../tables.ts";

/** All of a course, in a fixed order. */
export async function decisionsIn(database: Database, courseId: string): Promise<PracticeTermsTable[]> {
  return tablesOf<PracticeTables>(database)
    .selectFrom("practice_terms")
    .selectAll()
    .where("course_id", "=", courseId)
    .orderBy("id")
    .execute();
}

/** Replaces an earlier decision on the term, which stays in its topic. */
export async function storeDecision(tx: Kysely<PracticeTables>, row: PracticeTermsTable): Promise<void> {
  const { course_id, id, skill_id, ...changes } = row;
  await tx
    .insertInto("practice_terms")
    .values(row)
    .onConflict((conflict) =>
      conflict.columns(["course_id", "id"]).doUpdateSet({ ...changes, ...(skill_id !== "" && { skill_id }) }),
    )
    .execute();
}

/** Returns a function that is false for a term if an instructor has dropped it, or its topic. */
export async function loadTermFilter(database: Database, courseId: string) {
  const { excluded } = await practiceRulesOf(database, courseId);
  const topicOf = await loadTopicFinder(database, courseId);
  return (term: Readonly<Record<"id" | "materialId" | "heading" | "skillId", string>>): boolean =>
    !excluded.has(term.id) && topicOf(term) !== null;
}

/** Generate and slides use the same terms and topics as practice. */
export const reviewedGuide = guideReviews(async (database, courseId) => {
  const decisions = await decisionsIn(database, courseId);
  const isKept = await loadTermFilter(database, courseId);
  const topicOf = await loadTopicFinder(database, courseId);
  const titles = new Map(
    (await courseSkills(database, courseId)).map(({ skillId, title }) => [skillId, title]),
  );
  return {
    terms: (found) =>
      withDecisions(found, decisions).filter((term) =>
        isKept({ ...term, materialId: term.passage.sourceId }),
      ),
    topics: (found) =>
      found.flatMap((topic) => {
        const parts = Map.groupBy(topic.sections, ({ heading }) =>
          topicOf({ materialId: topic.sourceId, heading, skillId: "" }),
        );
        return [...parts].flatMap(([skillId, sections], at) =>
          skillId === null
            ? []
            : {
                ...topic,
                name: titles.get(skillId) ?? topic.name,
                sections,
                ...(at > 0 && { objectives: [] }),
              },
        );
      }),
  };
});
