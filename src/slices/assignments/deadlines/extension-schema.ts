/** The API's types and limits for extensions: more time or attempts for one student or group. */
import { z } from "zod";
import { idField, PersonName } from "#slices/courses/api.ts";

const extensionReasonLengthMax = 2_000;
export const extraAttemptsMax = 50;
export const extensionIdField = idField("the extension");
export const extensionReasonField = z
  .string()
  .max(extensionReasonLengthMax)
  .meta({ description: "The reason. Only people who teach the course can see it." });
/** An extension as instructors see it. */
export const Extension = z
  .object({
    extensionId: z.string(),
    assignmentId: z.string(),
    studentId: z.string().nullable(),
    groupId: z.string().nullable(),
    name: z.string().meta({ description: "The name of the student or group." }),
    dueAt: z
      .int()
      .nullable()
      .meta({ description: "Milliseconds UTC. Null if the assignment's own date applies." }),
    untilAt: z.int().nullable(),
    extraAttempts: z.int(),
    reason: z.string(),
    version: z.int(),
    updatedBy: PersonName,
    updatedAt: z.int().meta({ description: "Milliseconds UTC." }),
  })
  .meta({ id: "Extension" });
export type Extension = z.output<typeof Extension>;
