import type { Kysely } from "kysely";
import { z } from "zod";
import type { Viewing } from "#contributions/subject.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { transcriptOf } from "#slices/chat/api.ts";
import { courseStaff, studentIdsOf } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import {
  addingRefusals,
  addPage,
  materialIdField,
  materialSubject,
  moduleIdField,
  openMaterials,
  pageTextLengthMax,
} from "#slices/materials/api.ts";
import { requireNotLive } from "../class/classes.ts";
import { classFiles } from "../class/files.ts";
import { hostsClass } from "../policy.ts";
import { classIdField } from "../schema.ts";
import { type ClassRow, type LiveClassesTables, operation } from "../tables.ts";
import { type ChatLine, withoutMentions, writeNotes } from "./notes.ts";
import { loadResults } from "./results.ts";

const messagesAtOnce = 200;

/** Upload the picture of the whiteboard first. If the notes exist already, it only links the recording to the class. */
export const addToMaterials = operation({
  name: "live-classes.addToMaterials",
  summary:
    "Makes a page among the course materials with the whiteboard, polls, questions and chat of a class.",
  kind: "command",
  input: z.strictObject({
    classId: classIdField,
    moduleId: moduleIdField.default(null),
    published: z
      .boolean()
      .default(false)
      .meta({ description: "Whether students can see the page immediately." }),
    includesChat: z.boolean().default(true),
    recordingId: materialIdField
      .optional()
      .meta({ description: "A material of the course with the recording." }),
  }),
  output: z.object({ materialId: z.string().meta({ description: "The page." }) }),
  policy: hostsClass,
  refusals: { ...addingRefusals, class_is_live: "failed_precondition" },
  async prepare({ input, found: { row }, read }) {
    requireNotLive(row);
    const chat: ChatLine[] = [];
    const roomId = input.includesChat ? row.chat_room_id : null;
    for (let afterSeq = 0, length = 0; roomId !== null && length < pageTextLengthMax;) {
      const lines = await read((db) => transcriptOf(db, roomId, { afterSeq, limit: messagesAtOnce }));
      chat.push(...lines);
      // The label of each line takes space too.
      length += lines.reduce((sum, { text }) => sum + text.length + 15, 0);
      if (lines.length < messagesAtOnce) break;
      afterSeq = lines.at(-1)?.seq ?? afterSeq;
    }
    const results = await read((db) => loadResults(db, row.id));
    const { hostIds, names } = await read((db) => peopleIn(db, row));
    return {
      ...results,
      hostIds,
      chat: chat.map((line) => ({ ...line, text: withoutMentions(line.text, names) })),
    };
  },
  async handle(context) {
    const { input, actor, tx, now, facts } = context;
    const { row, courseId } = context.found;
    requireNotLive(row);
    const existing = (id: string | null) => materialIn({ database: tx, actor, now }, courseId, id);
    const recordingId = await existing(input.recordingId ?? row.recording_id);
    if (input.recordingId !== undefined && recordingId === null)
      throw invalidField("recordingId", "This course has no such material.");
    const recordingPath = recordingId && materialSubject.path({ courseId, id: recordingId });
    const [board] = await classFiles.list(tx, { class_id: row.id, kind: "board" });
    const notesId =
      (await existing(row.notes_id)) ??
      (await addPage(context, {
        courseId,
        moduleId: input.moduleId,
        published: input.published,
        title: `Notes: ${row.title}`,
        quotesStudents: true,
        image: board ?? null,
        text: (boardImageId) =>
          writeNotes(
            { ...facts, description: row.description, recordingPath, boardImageId },
            pageTextLengthMax,
          ),
      }));
    await classFiles.drop(context, { class_id: row.id, kind: "board" });
    const columns = { notes_id: notesId, recording_id: recordingId };
    await tx.updateTable("live_classes").set(columns).where("id", "=", row.id).execute();
    return { materialId: notesId };
  },
});

/** `id`, if that is a material of the course that hasn't been removed. */
async function materialIn(viewing: Viewing, courseId: string, id: string | null): Promise<string | null> {
  if (id === null) return null;
  const material = (
    await openMaterials(viewing.database, viewing.actor, { materialIds: [id], now: viewing.now })
  ).get(id);
  return material?.courseId === courseId ? id : null;
}

/** Hosts are the staff, and admins who have joined. `names` are those of everyone who can be mentioned. */
async function peopleIn(db: Kysely<LiveClassesTables>, row: ClassRow) {
  const hosts = await db
    .selectFrom("live_class_attendance")
    .select("person_id")
    .where("class_id", "=", row.id)
    .where("is_host", "=", true)
    .execute();
  const hostIds = new Set([
    ...(await courseStaff(db, row.course_id)),
    ...hosts.map(({ person_id }) => person_id),
  ]);
  const people = await peopleByIds(db, [...hostIds, ...(await studentIdsOf(db, row.course_id))]);
  return { hostIds, names: new Set([...people.values()].map(({ name }) => name)) };
}
