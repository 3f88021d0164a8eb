import { z } from "zod";
import { courseIdField, GroupName, groupsOfPerson, roleOf } from "#slices/courses/api.ts";
import { chatsInCourse } from "../policy.ts";
import { ChatRoom } from "../schema.ts";
import { operation } from "../tables.ts";
import { listedRooms, personIdOf, shownRooms } from "./rooms.ts";
import { directMessagesRule, rolesInReach } from "./writing.ts";

/** Lists your rooms in a course. It reads no messages, so open pages aren't disturbed by them. */
export const listRooms = operation({
  name: "chat.listRooms",
  summary: "Lists your chat rooms and direct conversations in a course.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    rooms: z.array(ChatRoom),
    groupsWithoutRoom: z
      .array(GroupName)
      .meta({ description: "Your groups whose room no one has opened yet." }),
    canWriteDirectly: z.boolean().meta({ description: "Whether you can start a direct conversation." }),
  }),
  policy: chatsInCourse,
  async handle({ db, actor, found }) {
    const visitor = { ...found, actor };
    const rooms = await shownRooms(db, visitor, await listedRooms(db, visitor));
    const groups = await groupsOfPerson(db, found.courseId, personIdOf(actor));
    const role = await roleOf(db, found.courseId, personIdOf(actor));
    return {
      rooms,
      groupsWithoutRoom: groups
        .filter(({ groupId }) => !rooms.some((room) => room.groupId === groupId))
        .map(({ groupId, name }) => ({ groupId, name })),
      canWriteDirectly: rolesInReach(await directMessagesRule(db), role ?? undefined).length > 0,
    };
  },
});
