import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { personField } from "#kernel/declare/person-field.ts";
import { denyNotFound, personOf, refusalOfDecision } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import { courseIdField, groupNamesOf, groupsOfPerson, idField, teaches } from "#slices/courses/api.ts";
import { chatsInCourse } from "../policy.ts";
import { type ChatTables, operation } from "../tables.ts";
import { directRoomIdsOf } from "./members.ts";
import { insertRoom, selectRooms } from "./rooms.ts";
import { canWriteDirectly } from "./writing.ts";

/** Finds a room, or creates it the first time. So courses and groups that never chat have none. */
export const openRoom = operation({
  name: "chat.openRoom",
  summary: "Opens the chat room of a course or a group, or a direct conversation with someone in the course.",
  kind: "command",
  audience: "none",
  // Admins must not learn who writes to whom.
  isPrivate: true,
  input: z.strictObject({
    courseId: courseIdField,
    groupId: idField("a group, to open its room").optional(),
    personId: personField("a person, to write to them directly").optional(),
  }),
  output: z.object({ roomId: z.string() }),
  policy: chatsInCourse,
  refusals: { direct_messages_not_allowed: "forbidden" },
  async handle(context) {
    const { input, actor, tx, found } = context;
    const { courseId, groupId, personId } = input;
    const ownId = personOf(actor).personId;
    if (groupId !== undefined && personId !== undefined)
      throw invalidField("personId", "Name a group or a person, not both.");
    if (personId !== undefined) return { roomId: await openDirect(context, courseId, [ownId, personId]) };
    if (groupId === undefined) {
      const first = await selectRooms(tx, courseId, "course").executeTakeFirst();
      const room =
        first ?? (await insertRoom(context, { course_id: courseId, kind: "course", name: "General" }));
      return { roomId: room.id };
    }
    const mayOpen = teaches(found.access)
      ? (await groupNamesOf(tx, courseId, [groupId])).has(groupId)
      : (await groupsOfPerson(tx, courseId, ownId)).some((group) => group.groupId === groupId);
    if (!mayOpen) throw refusalOfDecision(denyNotFound("group"));
    const known = await selectRooms(tx, courseId, "group").where("group_id", "=", groupId).executeTakeFirst();
    const room =
      known ?? (await insertRoom(context, { course_id: courseId, kind: "group", group_id: groupId }));
    return { roomId: room.id };
  },
});

async function openDirect(
  step: Step<ChatTables>,
  courseId: string,
  pair: readonly [string, string],
): Promise<string> {
  const { tx } = step;
  const own = new Set(await directRoomIdsOf(tx, courseId, pair[0]));
  if (!(await canWriteDirectly(tx, courseId, pair)))
    throw new Refusal("direct_messages_not_allowed", "You can't write to this person directly.", {
      kind: "forbidden",
    });
  const shared = (await directRoomIdsOf(tx, courseId, pair[1])).find((id) => own.has(id));
  if (shared !== undefined) return shared;
  const { id } = await insertRoom(step, { course_id: courseId, kind: "direct" });
  await tx
    .insertInto("chat_direct_members")
    .values(pair.map((personId) => ({ room_id: id, person_id: personId, course_id: courseId })))
    .execute();
  return id;
}
