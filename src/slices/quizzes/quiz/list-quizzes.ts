import { z } from "zod";
import { pageFields, pageOf, pageOfList } from "#kernel/declare/paging.ts";
import { knownTo } from "#slices/activities/api.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { takesPartInCourse } from "../policy.ts";
import { operation } from "../tables.ts";
import { QuizSummary, summariesOf } from "./quiz-view.ts";
import { quizzesIn } from "./quizzes.ts";

/** Lists quizzes by closing date. Students don't see drafts. */
export const listQuizzes = operation({
  name: "quizzes.listQuizzes",
  summary: "Lists the quizzes of a course.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, ...pageFields }),
  output: pageOf(QuizSummary),
  policy: takesPartInCourse,
  async handle(context) {
    const { db, actor, input } = context;
    const known = await knownTo({ database: db, actor }, await quizzesIn(db, [input.courseId]));
    const { items, nextCursor } = pageOfList(known, input);
    return { items: await summariesOf(context, items), nextCursor };
  },
});
