import type { Kysely } from "kysely";
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { Step } from "#kernel/declare/step.ts";
import { setRoomClosed } from "#slices/chat/api.ts";
import { classEnded } from "../events.ts";
import { classRoom } from "../live/room.ts";
import { syncMediaJob } from "../media/sync-media.ts";
import { hostsClass } from "../policy.ts";
import { type Ending, recordAbsencesJob } from "../roll-call/record-absences.ts";
import { classDurationMsMax, classIdField, LiveClass } from "../schema.ts";
import { type ClassRow, type LiveClassesTables, operation } from "../tables.ts";
import { selectClasses, shownClass } from "./classes.ts";

/** Long enough for a break, or for a host to find another computer. */
const hostAwayMsMax = 30 * minuteMs;

/** Ending a class that isn't live changes nothing. */
export const endClass = operation({
  name: "live-classes.endClass",
  summary:
    "Ends a live class for everyone, with its audio and video. Its chat becomes read-only. In a room, it ends the check-in.",
  kind: "command",
  assistantsMay: "give grades",
  input: z.strictObject({ classId: classIdField }),
  output: LiveClass,
  policy: hostsClass,
  async handle(context) {
    return shownClass(await end(context, context.found.row, {}));
  },
});

/** Ends classes that their hosts have forgotten. */
export const endForgottenClasses = scheduleFor<LiveClassesTables>()({
  name: "live-classes.endForgottenClasses",
  everyMs: 5 * minuteMs,
  async run({ read, write, now }) {
    const overdue = await read((db) => outsideTheirTime(db, now).execute());
    for (const { id } of overdue)
      await write(async (step) => {
        const row = await outsideTheirTime(step.tx, now).where("id", "=", id).executeTakeFirst();
        if (row !== undefined && (await isForgotten(step, row))) await end(step, row, { isForgotten: true });
      });
    return false;
  },
});

function outsideTheirTime(db: Kysely<LiveClassesTables>, now: number) {
  return selectClasses(db)
    .where("live_since", "<", now - hostAwayMsMax)
    .where((row) => row("ends_at", "<", now).or("starts_at", ">", now + hostAwayMsMax));
}

/** No host has been there for a while, or one has left the page open overnight. */
async function isForgotten({ tx, now }: Step<LiveClassesTables>, row: ClassRow): Promise<boolean> {
  if (now - (row.live_since ?? now) > classDurationMsMax) return true;
  const host = await tx
    .selectFrom("live_class_attendance")
    .select("person_id")
    .where("class_id", "=", row.id)
    .where("is_host", "=", true)
    .where("seen_at", ">", now - hostAwayMsMax)
    .executeTakeFirst();
  return host === undefined;
}

async function end(
  step: Step<LiveClassesTables>,
  row: ClassRow,
  how: Omit<Ending, "classId">,
): Promise<ClassRow> {
  if (row.live_since === null) return row;
  const { tx, now, emit, enqueue } = step;
  const columns = { live_since: null, ended_at: now };
  await tx.updateTable("live_classes").set(columns).where("id", "=", row.id).execute();
  await tx.updateTable("live_class_polls").set({ is_open: false }).where("class_id", "=", row.id).execute();
  if (row.chat_room_id !== null) await setRoomClosed(step, row.chat_room_id, true);
  await classRoom.reload(tx, row.id);
  await enqueue(syncMediaJob, { classId: row.id });
  await enqueue(recordAbsencesJob, { classId: row.id, ...how });
  emit(classEnded, { classId: row.id, courseId: row.course_id });
  return { ...row, ...columns };
}
