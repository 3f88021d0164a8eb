import { z } from "zod";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { listedItems } from "#slices/question-bank/api.ts";
import { courseCriteria } from "../deriving/match-tasks.ts";
import { skillIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { courseSkills } from "./skills.ts";

const SkillTask = z
  .object({
    taskId: z.string().meta({ description: "For a question, its id in the bank." }),
    kind: z.enum(["question", "criterion"]),
    title: z.string(),
    isManual: z.boolean().meta({ description: "Whether an instructor chose its skill." }),
  })
  .meta({ id: "SkillTask" });

export const listSkillTasks = operation({
  name: "skills.listSkillTasks",
  summary: "Lists the questions and rubric criteria that test a skill, or those that test none.",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField,
    skillId: skillIdField.optional().meta({ description: "Leave out for those without a skill." }),
    ...pageFields,
  }),
  output: pageOf(SkillTask),
  policy: isCourseStaff,
  async handle({ input: { courseId, skillId, cursor, limit }, db, slices }) {
    const [after = ""] = cursor === undefined ? [] : decodeCursor(cursor, ["text"]);
    const skillIds = (await courseSkills(db, courseId)).map((skill) => skill.skillId);
    const rows = await db
      .selectFrom("skill_matches")
      .selectAll()
      .where("course_id", "=", courseId)
      .where((each) =>
        skillId === undefined
          ? each("skill_id", "is", null).or("skill_id", "not in", ["", ...skillIds])
          : each("skill_id", "=", skillId),
      )
      .where("task_id", ">", after)
      .orderBy("task_id")
      .limit(limit + 1)
      .execute();
    const items = await listedItems(
      db,
      courseId,
      rows.map((row) => row.task_id),
    );
    const criteria = new Map((await courseCriteria(db, slices, courseId)).map((each) => [each.id, each]));
    const page = cutPage(
      rows,
      limit,
      (row) => [row.task_id],
      (row) => row,
    );
    return {
      ...page,
      items: page.items.flatMap(({ task_id: taskId, kind, is_manual }) => {
        const title = (items.get(taskId) ?? criteria.get(taskId))?.title;
        return title === undefined ? [] : { taskId, kind, title, isManual: is_manual };
      }),
    };
  },
});
