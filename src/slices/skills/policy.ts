/** People who teach a course edit its skills. Students see their own mastery, and instructors everyone's. */
import { denyNotFound } from "#kernel/declare/policy.ts";
import { coursePolicy, courseRow, decideResults, onlyStaff, roleOf } from "#slices/courses/api.ts";
import type { SkillsTables } from "./tables.ts";

export const skillRow = courseRow<SkillsTables>()({ table: "skills", noun: "skill", idField: "skillId" });

export const editsSkill = skillRow.policy("teaches the skill's course", onlyStaff, {
  exists: ({ row }) => row.removed_at === null,
});
export const removesSkill = skillRow.policy("teaches the skill's course, also if it's removed", onlyStaff);

export const seesMastery = coursePolicy<{
  readonly courseId: string;
  readonly studentId?: string | undefined;
}>(
  "is a student of the course, for their own skills; teaches it, for any student's",
  async ({ access, courseId }, { actor, database, input: { studentId } }) => {
    const isOwn = actor.kind === "person" && (studentId ?? actor.personId) === actor.personId;
    const decision = decideResults(access, "skills", { isOwn, studentId });
    if (!decision.allowed || isOwn) return decision;
    return studentId !== undefined && (await roleOf(database, courseId, studentId)) === "student"
      ? decision
      : denyNotFound("student");
  },
);
