import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { fileRefusals } from "#kernel/files/file-kinds.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { requireStorage, versionField } from "#slices/courses/api.ts";
import { requireThere } from "../material/materials.ts";
import { storageRefusals } from "../material/storage.ts";
import { changesMaterial, materialRows } from "../policy.ts";
import { shownToStaff } from "../reading/viewing.ts";
import { reviseMaterial } from "../revisions/revise-material.ts";
import { Material, materialIdField, revisionNoteField } from "../schema.ts";
import { operation } from "../tables.ts";
import { wantTranscript } from "../transcripts/transcripts.ts";
import { checkedFile } from "./course-material-upload.ts";

/** Replaces the file of a material, as a new revision. Links to the old one still open that. */
export const replaceMaterialFile = operation({
  name: "materials.replaceMaterialFile",
  summary: "Replaces the file of a material. The old file is kept as an earlier revision.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({
    materialId: materialIdField,
    version: versionField("the material"),
    note: revisionNoteField.default(""),
    uploadId: uploadIdField,
  }),
  output: Material,
  policy: changesMaterial,
  refusals: {
    ...fileRefusals,
    ...storageRefusals,
    stale_version: "conflict",
    material_removed: "failed_precondition",
    not_a_file: "failed_precondition",
  },
  prepare: ({ blob, services }) => checkedFile(uploadOf({ blob }), services),
  async handle(context) {
    const { input, tx, now, blob, facts } = context;
    const { row } = context.found;
    const file = uploadOf({ blob });
    requireThere(row);
    if (row.kind !== "file")
      throw new Refusal("not_a_file", `This material is a ${row.kind}. Add the file as a new material.`);
    await materialRows.requireVersion(tx, row, input.version);
    await requireStorage(context, row.course_id, file.bytes);
    const content = {
      url: "",
      file_name: file.fileName,
      media_type: file.mediaType,
      bytes: file.bytes,
      sha256: file.sha256,
      pages: facts.pages,
    };
    const revised = await reviseMaterial(context, row, { content, note: input.note });
    await wantTranscript(context, revised);
    return shownToStaff(tx, revised, now);
  },
});
