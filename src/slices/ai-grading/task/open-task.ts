import { z } from "zod";
import { changedBy, courseIdField, idField, isCourseStaff, nextVersion } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { ownerOf, unsorted } from "./task.ts";

/** Everyone who grades the same work shares one task. */
export const openTask = operation({
  name: "ai-grading.openTask",
  summary:
    "Opens an assignment, or a question of a quiz or on paper, for grading with AI. Nothing is read or sent yet.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    workId: idField("the assignment, quiz or paper exam"),
    partId: idField("the question, unless it's an assignment").optional(),
  }),
  output: z.object({ taskId: z.string() }),
  policy: isCourseStaff,
  async handle({ input: { courseId, workId, partId = "" }, tx, slices, actor, now, newId }) {
    const { title } = await ownerOf(tx, slices, { courseId, workId, partId });
    return tx
      .insertInto("ai_grading_tasks")
      .values({
        id: newId(),
        course_id: courseId,
        work_id: workId,
        part_id: partId,
        title,
        notes: "",
        reference: "",
        sorting: unsorted,
        trials: [],
        ...nextVersion({ version: 0 }, changedBy(actor), now),
      })
      .onConflict((conflict) => conflict.columns(["course_id", "work_id", "part_id"]).doUpdateSet({ title }))
      .returning("id as taskId")
      .executeTakeFirstOrThrow();
  },
});
