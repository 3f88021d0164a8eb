import { z } from "zod";
import { foldText } from "#base/folding.ts";
import type { CourseRole } from "#contributions/membership.ts";
import type { Database } from "#engines/store/port.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { directory, withoutConsent } from "#slices/consent/api.ts";
import {
  courseIdField,
  courseStaff,
  everEnrolledQuery,
  membersOfGroup,
  roleOf,
  rolesIn,
  staffRoles,
} from "#slices/courses/api.ts";
import { namesQuery } from "#slices/identity/api.ts";
import { chatsInCourse, roomsSeenBy } from "../policy.ts";
import { roomIdField } from "../schema.ts";
import { type ChatRoomsTable, operation } from "../tables.ts";
import { partnersIn } from "./members.ts";
import { personIdOf } from "./rooms.ts";
import { directMessagesRule, rolesInReach } from "./writing.ts";

const shownMax = 8;
/** How many matches we load. It's enough to leave some after observers and people who have left are filtered out. */
const candidatesMax = 100;

/**
 * Searches names only. Searching addresses would let students guess those of their classmates. Students don't find
 * classmates who withhold their directory information.
 */
export const findChatPeople = operation({
  name: "chat.findChatPeople",
  summary: "Finds people that you can mention in a chat room, or write to directly.",
  kind: "read",
  underView: "closed",
  input: z.strictObject({
    courseId: courseIdField,
    roomId: roomIdField
      .optional()
      .meta({ description: "Without it, finds people that you can write to directly." }),
    search: z.string().max(100).default("").meta({ description: "The start of a first or last name." }),
  }),
  output: z.object({
    people: z.array(
      z.object({ personId: z.string(), name: z.string(), isStaff: z.boolean() }).meta({ id: "ChatPerson" }),
    ),
  }),
  policy: chatsInCourse,
  async handle({ input: { courseId, roomId, search }, db, actor }) {
    const ownId = personIdOf(actor);
    const [room] = await roomsSeenBy(db, actor, roomId === undefined ? [] : [roomId]);
    if (roomId !== undefined && room?.course_id !== courseId)
      throw refusalOfDecision(denyNotFound("chat room"));
    const ownRole = (await roleOf(db, courseId, ownId)) ?? undefined;
    const wanted: readonly CourseRole[] =
      room === undefined ? rolesInReach(await directMessagesRule(db), ownRole) : [...staffRoles, "student"];
    const few = wanted.includes("student") ? await fewIn(db, room, ownId) : await courseStaff(db, courseId);
    if (few?.length === 0) return { people: [] };
    const start = foldText(search);
    const patterns = [`${start}%`, `% ${start}%`];
    const found = await namesQuery(db)
      .clearSelect()
      .select(["id", "name"])
      .where("id", "in", few ?? everEnrolledQuery(db, courseId))
      .where("id", "!=", ownId)
      .where("active", "=", true)
      .where((person) => person.or(patterns.map((pattern) => person("search_key", "like", pattern))))
      .orderBy("name_key")
      .orderBy("id")
      .limit(candidatesMax)
      .execute();
    // The key also has the official name and the email address, which classmates must not find someone by.
    const candidates = found.filter(({ name }) => ` ${foldText(name)}`.includes(` ${start}`));
    const roles = await rolesIn(
      db,
      courseId,
      candidates.map(({ id }) => id),
    );
    // People in a group or a conversation already know each other.
    const strangers =
      ownRole === "student" && few === null ? [...roles].filter(([, role]) => role === "student") : [];
    const unlisted = await withoutConsent(
      db,
      directory,
      strangers.map(([id]) => id),
    );
    const people = candidates
      .filter(({ id }) => !unlisted.has(id))
      .filter(({ id }) => wanted.some((role) => role === roles.get(id)))
      .map(({ id, name }) => ({ personId: id, name, isStaff: roles.get(id) !== "student" }));
    return { people: people.slice(0, shownMax) };
  },
});

/** The people of a room that isn't for the whole course. Null if it is. */
async function fewIn(
  database: Database,
  room: ChatRoomsTable | undefined,
  ownId: string,
): Promise<readonly string[] | null> {
  if (room?.kind === "direct") return [...(await partnersIn(database, [room.id], ownId)).values()];
  if (room?.group_id == null) return null;
  return [
    ...(await membersOfGroup(database, room.group_id)),
    ...(await courseStaff(database, room.course_id)),
  ];
}
