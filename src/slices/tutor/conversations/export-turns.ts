/** Conversations in a person's export. An export that an admin downloads has none. */
import { personSectionFor } from "#kernel/declare/person-life.ts";
import { isPerson } from "#kernel/declare/policy.ts";
import { conversationTexts, type TutorTables } from "../tables.ts";
import { turnsOf } from "./turns.ts";

export const exportedTurns = personSectionFor<TutorTables>()({
  name: "conversations",
  title: "Conversations with the tutor",
  async page({ db, personId, ...reader }, { limit, offset }) {
    if (!isPerson(reader.actor, personId)) return { rows: [] };
    const rows = await db
      .selectFrom("tutor_turns")
      .innerJoin("tutor_conversations", "tutor_conversations.id", "conversation_id")
      .selectAll("tutor_turns")
      .select("title")
      .where("tutor_turns.person_id", "=", personId)
      .orderBy("conversation_id")
      .orderBy("tutor_turns.id")
      .limit(limit)
      .offset(offset)
      .execute();
    const turns = await turnsOf({ ...reader, database: db }, rows);
    const conversations = await conversationTexts.decrypt(
      db,
      rows.map(({ conversation_id: id, title }) => ({ id, title })),
    );
    return {
      rows: turns.map((turn, at) => ({
        course_id: rows[at]?.course_id ?? null,
        conversation: conversations[at]?.title ?? null,
        asked_at: turn.askedAt,
        question: turn.question,
        selection: turn.selection,
        file: turn.attachment?.file.fileName ?? null,
        answer: `${turn.answer.explanation}\n\n${turn.answer.text}`.trim(),
        sources: turn.answer.citations.map(({ number, title }) => `[${number}] ${title}`),
        rating: turn.rating,
        comment: turn.ratingComment,
      })),
      files: turns.flatMap(({ attachment, askedAt }) =>
        attachment === null
          ? []
          : { ...attachment.file, path: `files/${attachment.file.fileName}`, modifiedAt: askedAt },
      ),
    };
  },
});
