/** Endorsed answers as sources for the tutor. They have no names, and search shows their threads instead. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import {
  editionOf,
  idsOf,
  plainText,
  type SourceChange,
  searchable,
} from "#kernel/declare/indexed-source.ts";
import { audienceOfCourse, loadAccessByCourse, takesPart } from "#slices/courses/api.ts";
import { isNotDeleted } from "../deleting/deleted-threads.ts";
import { threadAnswered, threadChanged } from "../events.ts";
import { threadSubject } from "../subjects.ts";
import type { ForumTables } from "../tables.ts";

const kind = "endorsed_answer";

/** A source is a question with its endorsed answers. */
export const indexedEndorsedAnswers = searchable({
  kind,
  isUnlisted: true,
  path: threadSubject.path,
  changed: on([threadAnswered, threadChanged], ({ threadId }) => threadId),
  async changes(database, sourceIds) {
    const sources = await endorsedIn(database, sourceIds);
    return sourceIds.map((sourceId): SourceChange => {
      const source = sources.get(sourceId);
      if (source === undefined) return { kind, sourceId, change: "remove" };
      const { courseId, title, replies, edition } = source;
      return {
        kind,
        sourceId,
        change: "replace",
        part: "about",
        audiences: [audienceOfCourse(courseId)],
        entries: replies.map(({ id, body }) => ({
          place: `reply=${id}`,
          title,
          heading: "",
          body: plainText(body),
          markdown: body,
        })),
        edition,
      };
    });
  },
  idsAfter: idsOf<ForumTables>()("threads"),
  async readable({ database, actor }, sourceIds) {
    const sources = [...(await endorsedIn(database, sourceIds))];
    const access = await loadAccessByCourse(
      database,
      actor,
      sources.map(([, { courseId }]) => courseId),
    );
    return new Map(
      sources.filter(([, { courseId }]) => takesPart(access.get(courseId) ?? { kind: "outsider" })),
    );
  },
  async authorsOf(database, sourceIds) {
    const sources = [...(await endorsedIn(database, sourceIds)).values()];
    // The title is from the person who asked.
    return sources.flatMap(({ replies }) => replies.flatMap((row) => [row.asker_id, row.author_id]));
  },
});

/** Only what the whole class sees. Questions about assignments are left out, because the tutor must not give solutions. */
async function endorsedIn(database: Database, threadIds: readonly string[]) {
  const rows = await tablesOf<ForumTables>(database)
    .selectFrom("replies")
    .innerJoin("threads", "threads.id", "replies.thread_id")
    .select(["replies.id", "replies.body", "replies.version", "thread_id", "course_id", "title"])
    .select(["asker_id", "author_id"])
    .where("thread_id", "in", threadIds)
    .where("endorsed_by", "is not", null)
    .where("visibility", "=", "class")
    .where("assignment_id", "is", null)
    .where(isNotDeleted)
    .orderBy("replies.id")
    .execute();
  return new Map(
    [...Map.groupBy(rows, (row) => row.thread_id)].map(([threadId, replies]) => {
      const { course_id: courseId = "", title = "" } = replies[0] ?? {};
      const edition = editionOf(title, ...replies.flatMap(({ id, version }) => [id, version]));
      return [threadId, { courseId, title, replies, edition }];
    }),
  );
}
