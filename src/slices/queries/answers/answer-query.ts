import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { changedBy, teaches } from "#slices/courses/api.ts";
import { queryFiles } from "../attachments/attachments.ts";
import { queryAnswered } from "../events.ts";
import { answersQuery } from "../policy.ts";
import { askersOf, lifeOf, moveQuery } from "../queries.ts";
import { answer, answerAsClassmate } from "../query.ts";
import { answersMax, attachmentIdsField, bodyField, QueryThread, queryIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { threadOf } from "../thread.ts";

/**
 * Adds an answer. An instructor's marks the question as answered, with all questions merged into it. A classmate's only
 * does once an instructor endorses it.
 */
export const answerQuery = operation({
  name: "queries.answerQuery",
  summary: "Answers a question.",
  kind: "command",
  input: z.strictObject({
    queryId: queryIdField,
    body: bodyField,
    attachmentIds: attachmentIdsField,
    answersSeen: z.int().min(0).optional().meta({
      description:
        "The number of answers you've seen. If there are more by now, the request fails, so that no one answers twice.",
    }),
  }),
  output: QueryThread,
  policy: answersQuery,
  refusals: {
    query_closed: "failed_precondition",
    query_merged: "failed_precondition",
    too_many_answers: "failed_precondition",
    answered_meanwhile: "conflict",
  },
  async handle({ input, found: { row, access }, actor, tx, now, newId, emit }) {
    const isStaff = teaches(access);
    const life = (isStaff ? answer : answerAsClassmate)(lifeOf(row));
    if (row.merged_into !== null)
      throw new Refusal(
        "query_merged",
        "This question was merged into another one. Answer that one instead.",
      );
    if (row.answer_count >= answersMax)
      throw new Refusal("too_many_answers", `A question can have at most ${answersMax} answers.`);
    if (input.answersSeen !== undefined && row.answer_count > input.answersSeen)
      throw new Refusal(
        "answered_meanwhile",
        "Someone else answered while you were writing. Read their answer, then decide whether to send yours.",
      );
    const answerId = newId();
    const personId = changedBy(actor);
    await tx
      .insertInto("answers")
      .values({
        id: answerId,
        query_id: row.id,
        author_id: personId,
        body: input.body,
        created_at: now,
        kind: "answer",
        author_role: isStaff ? "staff" : "classmate",
        endorsed_by: null,
        endorsed_at: null,
        version: 1,
        edited_at: null,
      })
      .execute();
    const { course_id: courseId } = row;
    await queryFiles.send(tx, input.attachmentIds, {
      courseId,
      personId,
      to: { query_id: row.id, answer_id: answerId },
    });
    await tx
      .deleteFrom("query_answering")
      .where("query_id", "=", row.id)
      .where("person_id", "=", personId)
      .execute();
    const moved = await moveQuery(tx, row, { life, now, answers: 1 });
    const askers = isStaff ? await askersOf(tx, row) : [{ queryId: row.id, askerId: row.asker_id }];
    for (const asker of askers) emit(queryAnswered, { ...asker, courseId, answerId });
    return threadOf(tx, moved, actor, now);
  },
});
