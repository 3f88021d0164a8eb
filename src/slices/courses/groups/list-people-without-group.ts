import { z } from "zod";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { studentIdsOf, studentsByName } from "../members/students.ts";
import { PersonName } from "../schema.ts";
import { operation } from "../tables.ts";
import { isStaffOfSet } from "./group-policy.ts";
import { groupSetIdField } from "./group-schema.ts";

/** Lists the students without a group in the set, by name. */
export const listPeopleWithoutGroup = operation({
  name: "courses.listPeopleWithoutGroup",
  summary: "Lists the students who don't have a group in a set yet.",
  kind: "read",
  input: z.strictObject({ groupSetId: groupSetIdField, ...pageFields }),
  output: pageOf(PersonName),
  policy: isStaffOfSet,
  async handle({ input, found: { row: set }, db }) {
    const members = await db
      .selectFrom("group_members")
      .select("person_id")
      .where("group_set_id", "=", set.id)
      .execute();
    const placed = new Set(members.map((row) => row.person_id));
    const students = await studentIdsOf(db, set.course_id);
    const among = new Set([...students].filter((id) => !placed.has(id)));
    return studentsByName(db, set.course_id, { ...input, among });
  },
});
