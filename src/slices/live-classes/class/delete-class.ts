import type { Kysely } from "kysely";
import { z } from "zod";
import type { Step } from "#kernel/declare/step.ts";
import { largeRowsAtOnce } from "#kernel/declare/step.ts";
import { recordAllFacts } from "#slices/activities/api.ts";
import { removeRoom } from "#slices/chat/api.ts";
import { dropAssignTo } from "#slices/courses/api.ts";
import { classDeleted } from "../events.ts";
import { classRoom } from "../live/room.ts";
import { mayDeleteClass } from "../policy.ts";
import { attendanceIn, gradesOfAttendance } from "../roll-call/column.ts";
import { classIdField } from "../schema.ts";
import { job, type LiveClassesTables, operation } from "../tables.ts";
import { requireNotLive } from "./classes.ts";
import { classFiles } from "./files.ts";

const rowsAtOnce = 300;

/** A job deletes what people did in it, because that can be very much. Materials that were made of it stay. */
export const deleteClass = operation({
  name: "live-classes.deleteClass",
  summary: "Deletes a live class with its attendance, chat, questions, polls and whiteboard.",
  kind: "command",
  input: z.strictObject({ classId: classIdField }),
  output: z.object({}),
  policy: mayDeleteClass,
  refusals: { class_is_live: "failed_precondition" },
  changesGrades: gradesOfAttendance,
  async handle(context) {
    const { tx, emit, enqueue } = context;
    const { row, courseId } = context.found;
    requireNotLive(row);
    await dropClass(context, row.id);
    await dropAssignTo(tx, row.id);
    const column = await attendanceIn(tx, courseId);
    if (column !== undefined) await recordAllFacts(tx, column.id);
    if (row.chat_room_id !== null) await removeRoom(context, row.chat_room_id);
    await enqueue(dropActivityJob, { classId: row.id });
    emit(classDeleted, { classId: row.id, courseId });
    return {};
  },
});

export const dropActivityJob = job({
  name: "live-classes.dropActivity",
  title: "Delete what happened in a live class",
  inputSchema: z.object({ classId: z.string() }),
  async run({ input, write }) {
    let hasMore = true;
    while (hasMore) hasMore = await write(({ tx }) => dropSomeActivity(tx, input.classId));
    return {};
  },
});

/** Deletes a class with its few own rows, and closes its room. */
export async function dropClass(step: Step<LiveClassesTables>, classId: string): Promise<void> {
  const { tx } = step;
  await classFiles.drop(step, { class_id: classId });
  for (const table of ["live_class_stages", "live_class_polls"] as const)
    await tx.deleteFrom(table).where("class_id", "=", classId).execute();
  await tx.deleteFrom("live_classes").where("id", "=", classId).execute();
  await classRoom.reload(tx, classId);
}

/** Deletes some of what people did in a class. Returns whether there was any. */
export async function dropSomeActivity(tx: Kysely<LiveClassesTables>, classId: string): Promise<boolean> {
  const vote = await tx
    .selectFrom("live_class_votes")
    .select("subject_id")
    .where("class_id", "=", classId)
    .limit(1)
    .executeTakeFirst();
  if (vote !== undefined) return dropSomeVotes(tx, classId, vote.subject_id);
  for (const table of ["live_class_shapes", "live_class_questions"] as const) {
    const some = tx.selectFrom(table).select("id").where("class_id", "=", classId).limit(largeRowsAtOnce);
    const ids = (await some.execute()).map(({ id }) => id);
    if (ids.length === 0) continue;
    await tx.deleteFrom(table).where("class_id", "=", classId).where("id", "in", ids).execute();
    return true;
  }
  if (await dropSomePeople(tx, "live_class_attendance", classId)) return true;
  return dropSomePeople(tx, "attendance_marks", classId);
}

async function dropSomePeople(
  tx: Kysely<LiveClassesTables>,
  table: "live_class_attendance" | "attendance_marks",
  classId: string,
): Promise<boolean> {
  const some = tx.selectFrom(table).select("person_id").where("class_id", "=", classId);
  const ids = (await some.limit(rowsAtOnce).execute()).map(({ person_id }) => person_id);
  if (ids.length === 0) return false;
  await tx.deleteFrom(table).where("class_id", "=", classId).where("person_id", "in", ids).execute();
  return true;
}

/** Deletes some of the votes for a question or in a poll. Returns whether there were any. */
export async function dropSomeVotes(
  tx: Kysely<LiveClassesTables>,
  classId: string,
  subjectId: string,
): Promise<boolean> {
  const votes = await tx
    .selectFrom("live_class_votes")
    .select("person_id")
    .where("class_id", "=", classId)
    .where("subject_id", "=", subjectId)
    .limit(rowsAtOnce)
    .execute();
  const ids = votes.map(({ person_id }) => person_id);
  if (ids.length === 0) return false;
  await tx
    .deleteFrom("live_class_votes")
    .where("class_id", "=", classId)
    .where("subject_id", "=", subjectId)
    .where("person_id", "in", ids)
    .execute();
  return true;
}
