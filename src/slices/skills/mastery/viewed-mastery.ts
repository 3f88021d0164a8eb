/** A student's mastery for the API, whether they or their instructor is looking. */
import type { z } from "zod";
import { isToldToOthers } from "#kernel/access/view.ts";
import type { ReadContext } from "#kernel/declare/operation.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { type InCourse, teaches } from "#slices/courses/api.ts";
import { personById } from "#slices/identity/api.ts";
import type { StudentSkill } from "../schema.ts";
import type { SkillsTables } from "../tables.ts";
import { answersToTell, type SkillMastery } from "./fold.ts";
import { masteryOfStudent, type StudentMastery } from "./student-mastery.ts";

type Context = ReadContext<SkillsTables, { readonly studentId?: string | undefined }, undefined, InCourse>;

export async function viewedMastery({ input, found: { courseId, access }, actor, db, slices, now }: Context) {
  const studentId = input.studentId ?? personOf(actor).personId;
  const mastery = await masteryOfStudent(db, {
    slices,
    courseId,
    studentId,
    now,
    isForGraders: teaches(access) || isToldToOthers(actor),
  });
  return {
    ...mastery,
    student: { personId: studentId, name: (await personById(db, studentId))?.name ?? "" },
  };
}

/** A percentage after one or two answers would claim more than we know. */
export const toldChance = ({ chance, answers }: SkillMastery): number | null =>
  answers < answersToTell ? null : chance;

export function studentSkillOf(skill: StudentMastery["skills"][number]): z.output<typeof StudentSkill> {
  const { skillId, title, moduleId, moduleTitle, level, answers, right, rightInARow } = skill;
  const prerequisiteIds = [...skill.prerequisiteIds];
  return {
    skillId,
    title,
    moduleId,
    moduleTitle,
    prerequisiteIds,
    level,
    chance: toldChance(skill),
    answers,
    right,
    rightInARow,
  };
}
