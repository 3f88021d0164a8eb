import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { idField } from "#slices/courses/api.ts";
import { idColumn, loadRecords, recordIdOf, selectExternalIds } from "./external-ids.ts";
import { externalIdField, Kind } from "./schema.ts";
import { operation } from "./tables.ts";

const ExternalId = z
  .object({
    id: z.string(),
    externalId: z.string(),
    personId: z.string().nullable().meta({ description: "Of a person or an enrollment." }),
    courseId: z.string().nullable().meta({ description: "Of a course or an enrollment." }),
  })
  .meta({ id: "ExternalId" });

export const listExternalIds = operation({
  name: "rosters.listExternalIds",
  summary:
    "Lists the external ids of people, terms, courses or enrollments, or looks one up in either direction.",
  kind: "read",
  input: z.strictObject({
    kind: Kind,
    id: idField("the only one to return").optional(),
    externalId: externalIdField.optional(),
    ...pageFields,
  }),
  output: pageOf(ExternalId),
  policy: hasRole("admin"),
  examples: [{ summary: "Find a student by their number", input: { kind: "person", externalId: "S-20417" } }],
  async handle({ input, db }) {
    const { kind, id, externalId } = input;
    let select = selectExternalIds(db, kind);
    if (id !== undefined) select = select.where(idColumn(kind), "=", id);
    if (externalId !== undefined) select = select.where("external_id", "=", externalId);
    const { items, nextCursor } = await pageById(select, input, "oldest first");
    // A term can be removed, and so can an enrollment when accounts are merged.
    const existing = await loadRecords(db, kind, items.map(recordIdOf));
    return {
      nextCursor,
      items: items
        .filter((row) => existing.has(recordIdOf(row)))
        .map((row) => ({
          id: recordIdOf(row),
          externalId: row.external_id,
          personId: row.person_id,
          courseId: row.course_id,
        })),
    };
  },
});
