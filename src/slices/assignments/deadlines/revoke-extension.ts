import { z } from "zod";
import { versionField } from "#slices/courses/api.ts";
import { extensionRevoked } from "../events.ts";
import { extensionRows, teachesExtension } from "../policy.ts";
import { operation } from "../tables.ts";
import { extensionIdField } from "./extension-schema.ts";

/** Revokes an extension. The dates for everyone apply again. Existing submissions aren't affected. */
export const revokeExtension = operation({
  name: "assignments.revokeExtension",
  summary: "Removes an extension. The assignment's own dates apply again.",
  kind: "command",
  input: z.strictObject({ extensionId: extensionIdField, version: versionField("the extension") }),
  output: z.object({ extensionId: z.string() }).meta({ id: "RevokedExtension" }),
  policy: teachesExtension,
  refusals: { stale_version: "conflict" },
  async handle({ input: { extensionId, version }, found: { row }, tx, emit }) {
    await extensionRows.requireVersion(tx, row, version);
    await tx.deleteFrom("assignment_extensions").where("id", "=", extensionId).execute();
    emit(extensionRevoked, { assignmentId: row.assignment_id, courseId: row.course_id, extensionId });
    return { extensionId };
  },
});
