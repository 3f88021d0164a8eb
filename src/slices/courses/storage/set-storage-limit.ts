import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { bytesMaxField, idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { defaultsId, schoolBytesMax } from "./storage.ts";

/** Sets the storage limit of one course, or the default for all others. Existing files stay. */
export const setStorageLimit = operation({
  name: "courses.setStorageLimit",
  summary: "Sets the storage limit for the files of a course, or the default limit for all courses.",
  kind: "command",
  input: z.strictObject({
    courseId: idField("the course. Leave out to set the default limit").optional(),
    bytesMax: bytesMaxField.nullable().meta({ description: "Null to use the default limit for a course." }),
  }),
  output: z.object({ bytesMax: z.int().meta({ description: "The limit that now applies." }) }),
  policy: hasRole("admin"),
  refusals: { unknown_course: "not_found" },
  async handle({ input, tx }) {
    const { courseId, bytesMax } = input;
    if (courseId !== undefined) {
      const row = await tx
        .updateTable("courses")
        .set({ storage_bytes_max: bytesMax })
        .where("id", "=", courseId)
        .returning("id")
        .executeTakeFirst();
      if (row === undefined)
        throw new Refusal("unknown_course", "This course doesn't exist.", { kind: "not_found" });
    } else if (bytesMax === null) {
      await tx.deleteFrom("course_defaults").where("id", "=", defaultsId).execute();
    } else {
      await tx
        .insertInto("course_defaults")
        .values({ id: defaultsId, storage_bytes_max: bytesMax })
        .onConflict((conflict) => conflict.column("id").doUpdateSet({ storage_bytes_max: bytesMax }))
        .execute();
    }
    return { bytesMax: bytesMax ?? (await schoolBytesMax(tx)) };
  },
});
