/** The API's types for groups, and all limits. */
import { z } from "zod";
import { instantField } from "#kernel/declare/instant-field.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { idField, PersonName } from "../schema.ts";

/** Group sets per course, without removed ones. */
export const groupSetsMax = 20;
/** Groups per set, without removed ones. */
export const groupsMax = 1_000;
/** Groups that one call can create. */
export const groupsPerCallMax = 200;
/** Members per group, whatever its set allows. */
export const groupMembersMax = 150;
export const groupNameLengthMax = 80;
/** People that one call of `distributeGroupMembers` assigns. It says whether there are more. */
export const placementsPerCallMax = 200;

export const groupSetIdField = idField("the group set");
export const groupIdField = idField("the group");
export const groupSetNameField = lineField(groupNameLengthMax, "What the set is for, such as Lab groups.");
export const groupNameField = lineField(groupNameLengthMax, "The group's name, unique in its set.");
export const groupCountField = z
  .int()
  .min(0)
  .max(groupsPerCallMax)
  .meta({ description: `The number of groups to create, up to ${groupsPerCallMax} at a time.` });
export const groupSizeField = z
  .int()
  .min(1)
  .max(groupMembersMax)
  .nullable()
  .meta({
    description: `The maximum size of a group when students choose or are assigned. Null for up to ${groupMembersMax}.`,
  });
export const signUpField = z
  .boolean()
  .meta({ description: "Whether students can choose a group themselves." });
export const signUpUntilField = instantField(
  "end",
  "When students can no longer choose a group. Null for no limit.",
).nullable();

/** A group, as other types refer to it. */
export const GroupName = z.object({ groupId: z.string(), name: z.string() }).meta({ id: "GroupName" });
export type GroupName = z.output<typeof GroupName>;

export const GroupSet = z
  .object({
    groupSetId: z.string(),
    courseId: z.string(),
    name: z.string(),
    sizeMax: z.int().nullable(),
    signUp: z.boolean(),
    signUpUntil: z.int().nullable().meta({ description: "Milliseconds UTC. Null for no limit." }),
    signUpOpen: z.boolean().meta({ description: "Whether students can choose a group now." }),
    groupCount: z.int(),
    memberCount: z.int().meta({ description: "The number of people who are in one of its groups." }),
    studentCount: z.int().meta({ description: "The number of students in the course." }),
    myGroup: GroupName.nullable().meta({ description: "Your group in this set." }),
    removedAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null unless it was removed." }),
    version: z.int(),
    updatedAt: z.int().meta({ description: "Milliseconds UTC." }),
  })
  .meta({ id: "GroupSet" });
export type GroupSet = z.output<typeof GroupSet>;

export const Group = z
  .object({
    groupId: z.string(),
    groupSetId: z.string(),
    name: z.string(),
    memberCount: z.int(),
    isMine: z.boolean(),
    members: z.array(PersonName).meta({
      description:
        "The group's members. Only for people who teach the course and for the members themselves. Otherwise empty.",
    }),
  })
  .meta({ id: "Group" });
export type Group = z.output<typeof Group>;
