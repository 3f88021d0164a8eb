/** What people are called, for slices that only have their ids. */
import { tablesOf } from "#engines/store/port.ts";
import { actsOn, type ThingKind } from "#kernel/declare/things.ts";
import { getPerson } from "./people/get-person.ts";
import type { IdentityTables } from "./tables.ts";

export const identityThings: readonly ThingKind[] = [
  {
    kind: "person",
    async named(database, ids) {
      const rows = await tablesOf<IdentityTables>(database)
        .selectFrom("people")
        .select(["id", "name"])
        .where("id", "in", ids)
        .execute();
      return new Map(rows.map(({ id, name }) => [id, { title: name, courseId: null }]));
    },
  },
];

export const identityActs = [
  actsOn({
    kind: "person",
    acts: [{ act: "see", operation: getPerson, input: ({ id }) => ({ personId: id }) }],
  }),
];
