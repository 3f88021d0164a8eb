import { z } from "zod";
import type { ActivityCommand, ExtensionRow } from "#slices/activities/api.ts";
import { dropExtension, gradesOfFoundExtension } from "#slices/activities/api.ts";
import { versionField } from "#slices/courses/api.ts";
import { extensionRevoked } from "../events.ts";
import { extensionRows, isStaffOfExtension } from "../policy.ts";
import { operation } from "../tables.ts";
import { extensionIdField } from "./extension-schema.ts";

/** Revokes an extension. The dates for everyone apply again. Existing submissions aren't affected. */
export const revokeExtension = operation({
  name: "assignments.revokeExtension",
  summary: "Removes an extension. The assignment's own dates apply again.",
  replacedBy: "activities.removeExtension",
  kind: "command",
  assistantsMay: "give extensions",
  input: z.strictObject({ extensionId: extensionIdField, version: versionField("the extension") }),
  output: z.object({ extensionId: z.string() }).meta({ id: "RevokedExtension" }),
  policy: isStaffOfExtension,
  refusals: { stale_version: "conflict" },
  changesGrades: gradesOfFoundExtension,
  async handle(context) {
    const { extensionId, version } = context.input;
    await extensionRows.requireVersion(context.tx, context.found.row, version);
    await revoke(context, context.found.row);
    return { extensionId };
  },
});

/** Deletes it, with its event. */
export async function revoke({ tx, now, emit }: ActivityCommand, row: ExtensionRow): Promise<void> {
  await dropExtension(tx, row, now);
  emit(extensionRevoked, { assignmentId: row.scope_id, courseId: row.course_id, extensionId: row.id });
}
