import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { listedItems } from "#slices/question-bank/api.ts";
import { courseCriteria } from "../deriving/match-tasks.ts";
import { skillIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { requestUpdate, settlingMs } from "../updates/requests.ts";
import { courseSkills } from "./skills.ts";

/** All answers to the question or criterion move to the new skill, including past ones. */
export const setTaskSkill = operation({
  name: "skills.setTaskSkill",
  summary: "Chooses the skill that a question or rubric criterion tests.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    taskId: z
      .string()
      .min(1)
      .max(100)
      .meta({ description: "The id of a question, or a `taskId` from `listSkillTasks`." }),
    skillId: skillIdField.nullable().meta({ description: "Null if it should count toward no skill." }),
  }),
  output: z.object({}),
  policy: isCourseStaff,
  async handle({ input: { courseId, taskId, skillId }, tx, now, slices }) {
    const isQuestion = (await listedItems(tx, courseId, [taskId])).size > 0;
    if (!isQuestion && !(await courseCriteria(tx, slices, courseId)).some(({ id }) => id === taskId))
      throw new Refusal("not_found", "This question or criterion isn't in the course.");
    if (skillId !== null && !(await courseSkills(tx, courseId)).some((skill) => skill.skillId === skillId))
      throw invalidField("skillId", "This skill isn't in the course.");
    const choice = { skill_id: skillId, is_manual: true, fingerprint: "" } as const;
    await tx
      .insertInto("skill_matches")
      .values({
        course_id: courseId,
        task_id: taskId,
        kind: isQuestion ? "question" : "criterion",
        ...choice,
      })
      .onConflict((conflict) => conflict.columns(["course_id", "task_id"]).doUpdateSet(choice))
      .execute();
    await requestUpdate(tx, { courseId, kind: "class", dueAt: now + settlingMs });
    return {};
  },
});
