/** The tables of groups and their members. */

import { z } from "zod";
import { flag, integer, json, text } from "#kernel/declare/column.ts";
import { table } from "#kernel/declare/table.ts";

export const groupTables = {
  group_sets: table({
    columns: {
      id: text,
      course_id: text,
      name: text,
      /** The normalized name, which must be unique in the course. */
      name_key: text,
      size_max: integer.orNull,
      /** True if students choose their own groups. */
      sign_up: flag,
      sign_up_until: integer.orNull,
      /** When students could choose. Null if the two settings above have never changed. */
      sign_up_periods: json(z.array(z.object({ from: z.number(), until: z.number().nullable() }))).orNull,
      removed_at: integer.orNull,
      version: integer,
      updated_by: text,
      updated_at: integer,
    },
    key: ["id"],
    indexes: { group_sets_by_course: ["course_id", "id"] },
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  course_groups: table({
    columns: {
      id: text,
      group_set_id: text,
      name: text,
      name_key: text,
      removed_at: integer.orNull,
    },
    key: ["id"],
    parent: { table: "group_sets", column: "group_set_id" },
    indexes: { course_groups_by_set: ["group_set_id", "id"] },
    personal: [],
  }),

  /** The current members of groups. */
  group_members: table({
    columns: { group_set_id: text, person_id: text, group_id: text, since: integer },
    assistantsMay: "do anything",
    // This key allows only one group per person and set.
    key: ["group_set_id", "person_id"],
    parent: { table: "course_groups", column: "group_id" },
    indexes: { group_members_by_group: ["group_id", "person_id"], group_members_by_person: ["person_id"] },
    personal: ["person_id"],
    person: { theirs: ["person_id"], shown: { by: "groups" }, inView: true },
  }),

  /** Former members of groups. A student who comes back to the course gets their groups back from here. */
  former_group_members: table({
    columns: {
      id: text,
      group_set_id: text,
      group_id: text,
      person_id: text,
      since: integer,
      until: integer,
      ended_by: text,
    },
    assistantsMay: "do anything",
    key: ["id"],
    parent: { table: "course_groups", column: "group_id" },
    indexes: {
      former_group_members_by_group: ["group_id", "id"],
      former_group_members_by_person: ["person_id"],
    },
    personal: ["person_id", "ended_by"],
    person: { theirs: ["person_id"], authored: ["ended_by"], shown: "Former groups", inView: true },
  }),
};
