import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { inOrderOfName, peopleByIds } from "#slices/identity/api.ts";
import { keepingObligations } from "../obligations/update.ts";
import { operation } from "../tables.ts";
import { distribute, shuffled } from "./distribution.ts";
import { addMember } from "./group-members.ts";
import { isStaffOfSet } from "./group-policy.ts";
import { groupMembersMax, groupSetIdField, placementsPerCallMax } from "./group-schema.ts";

const seedMax = 0xffff_ffff;

/**
 * Assigns students without a group, filling the smallest groups first. No one with a group is moved. The same seed
 * gives the same result.
 */
export const distributeGroupMembers = operation({
  name: "courses.distributeGroupMembers",
  summary: `Assigns students without a group to the groups of a set, up to ${placementsPerCallMax} per request.`,
  kind: "command",
  input: z.strictObject({
    groupSetId: groupSetIdField,
    order: z
      .enum(["random", "by_name"])
      .default("random")
      .meta({ description: "The order in which students are assigned." }),
    seed: z.int().min(0).max(seedMax).optional().meta({
      description:
        "Use the same seed to get the same random order again. By default, a new one is chosen and returned.",
    }),
  }),
  output: z.object({
    placed: z.int(),
    withoutGroup: z.int().meta({ description: "The number of students who still have no group." }),
    isDone: z.boolean().meta({
      description: "False if there is room for more students. Send another request with the returned seed.",
    }),
    seed: z.int(),
  }),
  policy: isStaffOfSet,
  refusals: { no_groups: "failed_precondition" },
  async handle(context) {
    const { input, tx, random } = context;
    const { row: set } = context.found;
    const rooms = await tx
      .selectFrom("course_groups")
      .leftJoin("group_members", "group_members.group_id", "course_groups.id")
      .select(["course_groups.id as groupId", (each) => each.fn.count("group_members.person_id").as("count")])
      .where("course_groups.group_set_id", "=", set.id)
      .where("course_groups.removed_at", "is", null)
      .groupBy("course_groups.id")
      .orderBy("course_groups.id")
      .execute();
    if (rooms.length === 0) throw new Refusal("no_groups", "This set has no groups yet. Add some first.");
    const waiting = await tx
      .selectFrom("enrollments")
      .leftJoin("group_members", (join) =>
        join
          .onRef("group_members.person_id", "=", "enrollments.person_id")
          .on("group_members.group_set_id", "=", set.id),
      )
      .select("enrollments.person_id as personId")
      .where("enrollments.course_id", "=", set.course_id)
      .where("enrollments.role", "=", "student")
      .where("enrollments.ended_at", "is", null)
      .where("group_members.person_id", "is", null)
      .execute();
    const seed = input.seed ?? Buffer.from(random(4)).readUInt32BE();
    const ids = waiting.map(({ personId }) => personId);
    const queue = input.order === "random" ? shuffled(ids, seed) : await byName(tx, ids);
    const placements = distribute(
      queue,
      rooms.map(({ groupId, count }) => ({ groupId, memberCount: Number(count) })),
      set.size_max ?? groupMembersMax,
    );
    const now = placements.slice(0, placementsPerCallMax);
    const where = { courseId: set.course_id, groupSetId: set.id };
    const change = {
      courseId: set.course_id,
      only: { groupSetId: set.id },
      studentIds: now.map(({ personId }) => personId),
      joinedIds: now.map(({ groupId }) => groupId),
    };
    await keepingObligations(context, change, async () => {
      for (const placement of now) await addMember(context, { ...where, ...placement });
    });
    return {
      placed: now.length,
      withoutGroup: ids.length - now.length,
      isDone: now.length === placements.length,
      seed,
    };
  },
});

async function byName(db: Parameters<typeof peopleByIds>[0], ids: readonly string[]): Promise<string[]> {
  const people = await peopleByIds(db, ids);
  return inOrderOfName(people.values()).map(({ personId }) => personId);
}
