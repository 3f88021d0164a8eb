import { z } from "zod";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { PersonName } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { editsItem } from "../policy.ts";
import { itemIdField } from "../schema.ts";
import { operation } from "../tables.ts";

/** Who changed an item and when, newest first. */
export const listItemVersions = operation({
  name: "question-bank.listItemVersions",
  summary: "Lists the versions of a question.",
  kind: "read",
  input: z.strictObject({ itemId: itemIdField, ...pageFields }),
  output: pageOf(
    z.object({
      version: z.int(),
      createdBy: PersonName,
      createdAt: z.int().meta({ description: "Milliseconds UTC." }),
    }),
  ),
  policy: editsItem,
  async handle({ input, found: { row }, db }) {
    const [before] =
      input.cursor === undefined ? ([row.version + 1] as const) : decodeCursor(input.cursor, ["integer"]);
    const rows = await db
      .selectFrom("item_versions")
      .select(["version", "created_by", "created_at"])
      .where("item_id", "=", row.id)
      .where("version", "<", before)
      .orderBy("version", "desc")
      .limit(input.limit + 1)
      .execute();
    const people = await peopleByIds(
      db,
      rows.map((each) => each.created_by),
    );
    return cutPage(
      rows,
      input.limit,
      ({ version }) => [version],
      ({ version, created_by: personId, created_at: createdAt }) => ({
        version,
        createdBy: { personId, name: people.get(personId)?.name ?? "Lyceum" },
        createdAt,
      }),
    );
  },
});
