import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { courseIdField, idField } from "#slices/courses/api.ts";
import { practicesInCourse } from "../policy.ts";
import { loadCatalog } from "../questions/catalog.ts";
import { loadRound, practicingOf } from "../rounds/rounds.ts";
import { positionField, roundIdField } from "../schema.ts";
import { operation } from "../tables.ts";

/** The most reports kept for one card or question. More would say nothing new, and one command must be able to delete them all. */
const reportersMax = 200;

/** Instructors see how many students have reported it, but not who. Each person counts once. */
export const reportProblem = operation({
  name: "practice.reportProblem",
  summary:
    "Tells the instructors that something is wrong with a flashcard, or with a question of one of your rounds.",
  kind: "command",
  audience: "staff",
  input: z.strictObject({
    courseId: courseIdField,
    cardId: idField("the flashcard").optional(),
    roundId: roundIdField.optional(),
    position: positionField.optional(),
  }),
  output: z.object({}),
  policy: practicesInCourse,
  prepare: ({ read, services: { slices }, ...call }) =>
    read(async (db) => {
      const { courseId, cardId = "", roundId, position } = call.input;
      const practicing = practicingOf(db, { ...call, slices });
      const subjectId =
        roundId === undefined
          ? (await (await loadCatalog(practicing)).cards([cardId]))[0]?.id
          : (await loadRound(practicing, roundId)).rows.find((row) => row.position === position)?.question_id;
      if (subjectId === undefined)
        throw new Refusal("not_found", "This flashcard or question is no longer in the course.");
      return { course_id: courseId, subject_id: subjectId, person_id: practicing.studentId };
    }),
  async handle({ facts: report, tx, skipAudit }) {
    const { course_id, subject_id } = report;
    const earlier = await tx
      .selectFrom("practice_reports")
      .select("person_id")
      .where((row) => row.and({ course_id, subject_id }))
      .execute();
    if (earlier.length < reportersMax)
      await tx
        .insertInto("practice_reports")
        .values(report)
        .onConflict((conflict) => conflict.doNothing())
        .execute();
    skipAudit();
    return {};
  },
});
