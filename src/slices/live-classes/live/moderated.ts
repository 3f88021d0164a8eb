/** How the questions of a class are reported, classified and hidden. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { loadCourseAccess, takesPart } from "#slices/courses/api.ts";
import { moderatedContent } from "#slices/moderation/api.ts";
import { classSubject } from "../contributions.ts";
import { questionAsked } from "../events.ts";
import type { LiveClassesTables } from "../tables.ts";
import { classRoom } from "./room.ts";

export const moderatedQuestions = moderatedContent({
  kind: "class_question",
  looksFor: ["abuse", "distress"],
  written: on([questionAsked], ({ courseId, questionId }) => ({ courseId, ids: [questionId] })),
  load: async (database, courseId, ids) =>
    new Map(
      (await questionRows(database, courseId, ids)).map((row) => [
        row.id,
        {
          authorId: row.person_id,
          text: row.text,
          path: classSubject.path({ courseId, id: row.class_id }),
          isHidden: row.hidden_at !== null,
        },
      ]),
    ),
  // Withdrawn questions count too. Otherwise an author could escape a report that someone is still writing.
  async seenBy({ database, actor }, courseId, ids) {
    if (!takesPart(await loadCourseAccess(database, actor, courseId))) return new Set();
    const rows = await questionRows(database, courseId, ids);
    return new Set(rows.filter((row) => row.hidden_at === null).map(({ id }) => id));
  },
  async setHidden({ tx, now }, { courseId, id }, isHidden) {
    const [row] = await questionRows(tx, courseId, [id]);
    if (row === undefined) return;
    await tablesOf<LiveClassesTables>(tx)
      .updateTable("live_class_questions")
      .set({ hidden_at: isHidden ? now : null })
      .where("class_id", "=", row.class_id)
      .where("id", "=", id)
      .execute();
    await classRoom.reload(tx, row.class_id);
  },
});

function questionRows(database: Database, courseId: string, ids: readonly string[]) {
  const db = tablesOf<LiveClassesTables>(database);
  return db
    .selectFrom("live_class_questions")
    .selectAll()
    .where("class_id", "in", db.selectFrom("live_classes").select("id").where("course_id", "=", courseId))
    .where("id", "in", ids)
    .execute();
}
