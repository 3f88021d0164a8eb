import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { requireStorage } from "#slices/courses/api.ts";
import { materialRestored } from "../events.ts";
import { changesMaterial, materialRows } from "../policy.ts";
import { shownToStaff } from "../reading/viewing.ts";
import { Material, materialIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { blobsOf, holdFilesAgain } from "./material-files.ts";
import { bytesOfMaterial, storageRefusals } from "./storage.ts";

/** Restores a removed material while its file still exists and the course has room for it. It's safe to repeat. */
export const restoreMaterial = operation({
  name: "materials.restoreMaterial",
  summary: "Restores a removed material.",
  kind: "command",
  input: z.strictObject({ materialId: materialIdField }),
  output: Material,
  policy: changesMaterial,
  refusals: { ...storageRefusals, file_gone: "failed_precondition", upload_expired: "failed_precondition" },
  async prepare({ input, read, services }) {
    const files = await read((db) => blobsOf(db, input.materialId));
    const found = await Promise.all(files.map(({ sha256 }) => services.blobs.stat(sha256)));
    if (found.includes(null))
      throw new Refusal(
        "file_gone",
        "This material was removed too long ago, and its file has been deleted. Upload it again.",
      );
  },
  async handle({ found: { row }, actor, tx, now, emit, blobs, slices }) {
    if (row.removed_at === null) return shownToStaff(tx, row, now);
    const bytes = await bytesOfMaterial(tx, row);
    if (bytes > 0) await requireStorage({ tx, slices }, row.course_id, bytes);
    // Refuses if deletion of the file has started since `prepare` checked.
    await holdFilesAgain({ tx, blobs }, row.id);
    const updated = await materialRows.update({ tx, actor, now }, row, { removed_at: null });
    emit(materialRestored, { materialId: row.id, courseId: row.course_id });
    return shownToStaff(tx, updated, now);
  },
});
