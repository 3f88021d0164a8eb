import { z } from "zod";
import { PersonName } from "#slices/courses/api.ts";
import { namesOf } from "#slices/identity/api.ts";
import { operation } from "../tables.ts";
import { readsMessage } from "./policy.ts";
import { interventionIdField } from "./schema.ts";

/** Returns a message as its recipients see it: without why it was sent, and without the other recipients. */
export const getMessage = operation({
  name: "progress.getMessage",
  summary: "Returns a message that an instructor wrote to you.",
  kind: "read",
  input: z.strictObject({ interventionId: interventionIdField }),
  output: z
    .object({
      title: z.string(),
      body: z.string().meta({ description: "Plain text." }),
      from: PersonName,
      at: z.int().meta({ description: "When it was sent, in milliseconds UTC." }),
    })
    .meta({ id: "InstructorMessage" }),
  policy: readsMessage,
  async handle({ found: { row }, db }) {
    const nameOf = await namesOf(db, [row.created_by]);
    return {
      title: row.title,
      body: row.body,
      from: { personId: row.created_by, name: nameOf(row.created_by) },
      at: row.created_at,
    };
  },
});
