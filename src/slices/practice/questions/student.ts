/** Brings together what a student can practice and what they know, for the policy. */

import { isPersonalized, type MasteryFacts, masteryOfStudent } from "#slices/skills/api.ts";
import { mistakesIn } from "../mistakes/mistakes.ts";
import type { Learner } from "../rounds/plan-round.ts";
import { standingsOf } from "../rounds/standing.ts";
import { loadCatalog, type Practicing, questionsOfSkills } from "./catalog.ts";

export type Student = Awaited<ReturnType<typeof loadStudent>>;

/** Answers in quizzes and games count too, so no one has to practice what they have already shown. */
export async function loadStudent(practicing: Practicing, loaded?: MasteryFacts) {
  const { db, studentId, now } = practicing;
  const catalog = await loadCatalog(practicing, loaded?.reading);
  const mastery = await masteryOfStudent(db, practicing, loaded);
  const questions = await questionsOfSkills(practicing, catalog, mastery.skills);
  const mistakes = mistakesIn(mastery, now);
  const learner: Learner = {
    skills: mastery.skills.flatMap(({ skillId: id, prerequisiteIds }) => {
      const questionCount = questions.get(id)?.length ?? 0;
      return questionCount === 0
        ? []
        : { id, prerequisiteIds, questionCount, isPinned: catalog.rules.pinned.has(id) };
    }),
    standings: standingsOf(mastery.evidence.filter(({ credit }) => credit !== null)),
    missedSkillIds: mistakes.flatMap(({ skillId, isWaiting }) =>
      isWaiting && skillId !== undefined ? skillId : [],
    ),
    now,
  };
  return {
    catalog,
    questions,
    learner,
    mistakes,
    skills: new Map(mastery.skills.map((skill) => [skill.skillId, skill])),
    isPersonalized: await isPersonalized(db, studentId),
  };
}
