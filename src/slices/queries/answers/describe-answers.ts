/** Replies for the API. This decides whose name and which text a viewer gets. */
import { plainText } from "#base/plain-text.ts";
import { namesOf } from "#slices/identity/api.ts";
import { attachmentOf, queryFiles } from "../attachments/attachments.ts";
import { loadVotes } from "../forum/marks.ts";
import type { Db, Viewer } from "../queries.ts";
import type { Answer } from "../schema.ts";
import type { AnswersTable, QueriesTable } from "../tables.ts";

const excerptLengthMax = 140;

/** Replies that are shown in the thread `row`, in the given order. Classmates only see that a hidden reply was there. */
export async function describeAnswers(
  db: Db,
  row: QueriesTable,
  answers: readonly AnswersTable[],
  viewer: Viewer,
): Promise<Answer[]> {
  if (answers.length === 0) return [];
  const parents = await parentsOf(db, row.id, answers);
  const nameOf = await namesOf(
    db,
    [...answers, ...parents.values()].flatMap((answer) => [
      answer.author_id,
      answer.endorsed_by ?? answer.author_id,
    ]),
  );
  const files = await queryFiles.list(db, {
    query_id: [...new Set(answers.map((answer) => answer.query_id))],
    answer_id: answers.map(({ id }) => id),
  });
  const posts = answers.map(({ id }) => ({ id, course_id: row.course_id }));
  const votesFor = await loadVotes(db, posts, viewer.personId);

  const person = (personId: string) => ({ personId, name: nameOf(personId) });
  const seesAll = (answer: AnswersTable) =>
    answer.author_id === viewer.personId || viewer.teaches(row.course_id);
  const isReadable = (answer: AnswersTable) => answer.hidden_at == null || seesAll(answer);
  // Replies by the thread's author are marked as theirs, so they can't be more or less anonymous than the thread.
  const isAnonymous = (answer: AnswersTable) =>
    (answer.author_role === "asker" ? row : answer).anonymous === 1;
  const authorOf = (answer: AnswersTable) =>
    seesAll(answer) || (isReadable(answer) && !isAnonymous(answer)) ? person(answer.author_id) : null;

  return answers.map((answer) => {
    const parent = parents.get(answer.reply_to ?? "");
    return {
      answerId: answer.id,
      author: authorOf(answer),
      authorRole: answer.author_role,
      anonymous: isAnonymous(answer),
      kind: answer.kind,
      isOwn: answer.author_id === viewer.personId,
      isShared: answer.query_id !== row.id,
      isHidden: answer.hidden_at != null,
      body: isReadable(answer) ? answer.body : "",
      replyTo:
        parent === undefined || !isReadable(answer)
          ? null
          : { answerId: parent.id, author: authorOf(parent), excerpt: excerptOf(parent.body) },
      ...votesFor(answer.id),
      endorsedBy: answer.endorsed_by === null ? null : person(answer.endorsed_by),
      version: answer.version,
      editedAt: answer.edited_at,
      attachments: files
        .filter((file) => file.answer_id === answer.id && isReadable(answer))
        .map(attachmentOf),
      createdAt: answer.created_at,
    };
  });
}

/** What these replies respond to, by id. Only from this thread, because a shared answer comes from a private one. */
async function parentsOf(db: Db, queryId: string, answers: readonly AnswersTable[]) {
  const ids = answers.flatMap((answer) => answer.reply_to ?? []);
  const rows =
    ids.length === 0
      ? []
      : await db
          .selectFrom("answers")
          .selectAll()
          .where("id", "in", ids)
          .where("query_id", "=", queryId)
          .where("hidden_at", "is", null)
          .execute();
  return new Map(rows.map((parent) => [parent.id, parent]));
}

function excerptOf(body: string): string {
  const characters = [...plainText(body.slice(0, 4 * excerptLengthMax)).replaceAll(/\s+/g, " ")];
  const excerpt = characters.slice(0, excerptLengthMax).join("").toWellFormed();
  return characters.length > excerptLengthMax ? `${excerpt}…` : excerpt;
}
