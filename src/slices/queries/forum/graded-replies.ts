/** In a graded discussion, a student's replies are their submission. Rubrics, due dates and the gradebook then just work. */
import { submitText, type TextSubmitting } from "#slices/assignments/api.ts";
import { changedBy } from "#slices/courses/api.ts";
import type { Db } from "../queries.ts";
import { querySubject } from "../subjects.ts";
import type { QueriesTable } from "../tables.ts";

/** Far more than any discussion asks for. */
const repliesMax = 50;

/** Submits the actor's replies again, after they have added or edited one. Does nothing in other threads. */
export async function submitReplies(
  context: TextSubmitting & { readonly tx: Db },
  row: QueriesTable,
): Promise<void> {
  if (row.kind !== "discussion" || row.assignment_id === null) return;
  const replies = await context.tx
    .selectFrom("answers")
    .select(["id", "body"])
    .where("query_id", "=", row.id)
    .where("author_id", "=", changedBy(context.actor))
    .where("hidden_at", "is", null)
    .orderBy("id")
    .limit(repliesMax)
    .execute();
  const path = querySubject.path({ courseId: row.course_id, id: row.id });
  const text = replies
    .map(({ id, body }, at) => `[Reply ${at + 1}](${path}#answer=${id})\n\n${body}`)
    .join("\n\n");
  await submitText(context, row.assignment_id, text);
}
