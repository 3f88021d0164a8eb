import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { Archive } from "#kernel/files/archive.ts";
import { exportPerson } from "#kernel/person/person-export.ts";
import { findPerson } from "../people/people.ts";
import { beganExport } from "../people/person-policy.ts";
import { idField } from "../schema.ts";
import { findSchool } from "../school/school.ts";
import { operation } from "../tables.ts";

/**
 * Returns a person's data as one file. It goes through all slices, so it runs in its own
 * process.
 */
export const getPersonExport = operation({
  name: "identity.getPersonExport",
  summary:
    "Downloads a person's data as a ZIP archive with a folder for each area: JSON, readable pages and files.",
  kind: "read",
  cost: "heavy",
  returns: "archive",
  input: z.strictObject({
    exportId: idField.meta({ description: "The export's id, from `exportPerson`." }),
    area: z
      .string()
      .max(64)
      .optional()
      .meta({ description: "Download only this area, by the name of its folder: `assignments`." }),
  }),
  output: Archive,
  policy: beganExport,
  underView: "closed",
  refusals: { export_too_large: "too_large" },
  async handle({ input, actor, db, now, slices }) {
    const row = await db
      .selectFrom("person_exports")
      .select("person_id")
      .where("id", "=", input.exportId)
      .executeTakeFirstOrThrow();
    const person = await findPerson(db, row.person_id);
    const merged = await db
      .selectFrom("people")
      .select("id")
      .where("merged_into", "=", row.person_id)
      .execute();
    const school = await findSchool(db);
    if (input.area !== undefined && !slices.some(({ name }) => name === input.area))
      throw invalidField(
        "area",
        `There is no area named ${input.area}. The areas are: ${slices.map(({ name }) => name).join(", ")}.`,
      );
    const day = new Date(exactTime(now)).toISOString().slice(0, 10);
    return {
      fileName: `${person?.name ?? "person"} ${day}.zip`,
      entries: await exportPerson(db, {
        slices,
        area: input.area,
        actor,
        personId: row.person_id,
        mergedIds: merged.map(({ id }) => id),
        personName: person?.name ?? "",
        schoolName: school?.name ?? "",
        now: exactTime(now),
      }),
    };
  },
});
