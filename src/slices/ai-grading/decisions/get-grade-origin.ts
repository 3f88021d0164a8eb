import { z } from "zod";
import { belongsToCourse, changedBy, courseIdField } from "#slices/courses/api.ts";
import { personById } from "#slices/identity/api.ts";
import { answerIdField, GradeSource, modelField } from "../schema.ts";
import { operation } from "../tables.ts";
import { keysOf } from "../task/entries.ts";
import { loadTask, taskRow } from "../task/task.ts";

/** Compares the proposal with the current grade, so the answer stays true after a regrade. */
export const getGradeOrigin = operation({
  name: "ai-grading.getGradeOrigin",
  summary: "Shows what proposed your grade, and who decided.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, answerId: answerIdField }),
  output: z.object({
    origin: z
      .object({
        source: GradeSource,
        model: modelField,
        decidedBy: z.string().meta({ description: "The grader's name." }),
        isChanged: z.boolean().meta({ description: "Whether your grade differs from the proposal." }),
      })
      .nullable()
      .meta({ description: "Null if nothing was proposed, or you can't see the grade." }),
  }),
  policy: belongsToCourse,
  async handle({ input: { courseId, answerId }, db, slices, actor, now }) {
    const decision = await db
      .selectFrom("ai_grading_decisions")
      .selectAll()
      .where("student_id", "=", changedBy(actor))
      .where("answer_id", "=", answerId)
      .where("course_id", "=", courseId)
      .executeTakeFirst();
    if (decision === undefined) return { origin: null };
    const { owner } = await loadTask(db, slices, await taskRow(db, decision.task_id));
    const grade = await owner.ownGrade({ actor, now }, answerId);
    if (grade?.edition !== decision.edition) return { origin: null };
    return {
      origin: {
        source: decision.source,
        model: decision.model,
        decidedBy: (await personById(db, grade.by))?.name ?? "",
        isChanged: !keysOf(grade).includes(decision.proposed),
      },
    };
  },
});
