/** Who may be in the audio and video of a class, and what they may send. Tokens and the regular check both ask here. */

import type { Kysely } from "kysely";
import type { MediaSource } from "#engines/media-server/port.ts";
import { mutedAmong } from "#slices/chat/api.ts";
import { loadAssigned, rolesIn, runningAmong, staffRoles } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { stageOfClass } from "../class/classes.ts";
import { seesClass } from "../policy.ts";
import type { AttendanceRow, LiveClassesTables, StageRow } from "../tables.ts";

export interface MediaRights {
  /** The name of the class's room on the media server. */
  readonly room: string;
  /** What each person who may be in the call can send, by their id. */
  readonly sources: ReadonlyMap<string, readonly MediaSource[]>;
  readonly attendance: ReadonlyMap<string, AttendanceRow>;
}

export const mediaRoomName = ({ class_id, media_round }: StageRow) => `class_${class_id}_${media_round}`;

/** The class that a room on the media server belongs to, or null for the rooms of other programs. */
export function classOfMediaRoom(room: string): string | null {
  return /^class_([\da-f-]{36})_\d+$/.exec(room)?.[1] ?? null;
}

/** The rights of these people. Null unless the class is live with the built-in video, in a course that is open. */
export async function mediaRights(
  db: Kysely<LiveClassesTables>,
  { classId, personIds, now }: { classId: string; personIds: readonly string[]; now: number },
): Promise<MediaRights | null> {
  const actor = { kind: "system", name: "live-classes" } as const;
  const decision = await seesClass.decide({ actor, input: { classId }, database: db, now });
  const stage = await stageOfClass(db, classId);
  if (!decision.allowed || decision.closed !== null || stage === undefined) return null;
  const { row, courseId } = decision.found;
  if (row.live_since === null || row.meeting_url !== "") return null;
  const room = mediaRoomName(stage);
  if (personIds.length === 0) return { room, sources: new Map(), attendance: new Map() };

  // A few queries for everyone, because asking the policy takes several for each person.
  const people = await peopleByIds(db, personIds);
  const roles = await rolesIn(db, courseId, personIds);
  const isClosed = !(await runningAmong(db, [courseId])).has(courseId);
  const attendance = await db
    .selectFrom("live_class_attendance")
    .selectAll()
    .where("class_id", "=", classId)
    .where("person_id", "in", personIds)
    .execute();
  const assigned = await loadAssigned(db, [courseId], personIds);
  const muted = await mutedAmong(db, courseId, personIds);
  const sources = new Map<string, readonly MediaSource[]>();
  for (const { person_id: id, removed, invited } of attendance) {
    const person = people.get(id);
    const role = roles.get(id);
    if (person?.active !== true) continue;
    const isHost = person.roles.includes("admin") || staffRoles.some((each) => each === role);
    if (!isHost && (role !== "student" || isClosed || removed || !assigned.isFor(classId, id))) continue;
    if (isHost || invited) sources.set(id, ["microphone", "camera", "screen"]);
    else sources.set(id, stage.students_speak && !muted.includes(id) ? ["microphone", "camera"] : []);
  }
  return { room, sources, attendance: new Map(attendance.map((each) => [each.person_id, each])) };
}
