/** Tells an instructor when their questions are written. With a chat model, that can take minutes. */

import { notification } from "#contributions/notifications.ts";
import type { Subject } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { loadAccessByCourse, teaches } from "#slices/courses/api.ts";
import { draftsWritten } from "../events.ts";
import type { QuestionBankTables } from "../tables.ts";

export const generationSubject: Subject = {
  kind: "generation",
  path: ({ courseId, id }) => `/courses/${courseId}/question-bank/generate/${id}`,
  async seenBy({ database, actor }, ids) {
    const rows = await tablesOf<QuestionBankTables>(database)
      .selectFrom("item_generations")
      .select(["id", "course_id", "title"])
      .where("id", "in", ids)
      .execute();
    const access = await loadAccessByCourse(
      database,
      actor,
      rows.map((row) => row.course_id),
    );
    const taught = rows.filter((row) => teaches(access.get(row.course_id) ?? { kind: "outsider" }));
    return new Map(taught.map(({ id, title }) => [id, { title }]));
  },
};

export const draftsReady = notification({
  kind: "items_generated",
  about: generationSubject,
  when: on([draftsWritten], ({ generationId, courseId, personId }) => ({
    courseId,
    id: generationId,
    to: { personId },
  })),
  mail: "digest",
  line: (title) => `Finished generating questions: ${title}`,
  because: "you generated questions",
});
