/** Files that every program gets next to its own, for tests from the form. */

import { z } from "zod";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { uploadOf } from "#kernel/files/held-blobs.ts";
import { assignmentIdField, isStaffOfAssignment } from "#slices/assignments/api.ts";
import { noteNewFiles, replaceFile, requireUsable, uploadInput, uploadRefusals } from "./edit-tests.ts";
import { autograderFiles, dataFilesOf } from "./rows.ts";
import { readFiles } from "./runs/submitted-files.ts";
import { operation } from "./tables.ts";

export const dataFilesMax = 20;
/** The limit for all data files together, unpacked. Each run gets them twice, with the submission. */
const dataBytesMax = 10_000_000;

export const addDataFile = operation({
  name: "autograders.addTestDataFile",
  summary:
    "Adds a file that students' programs can read during the tests. A ZIP is unpacked. It replaces a file of the same name.",
  kind: "command",
  accepts: "blob",
  input: uploadInput,
  output: z.object({}),
  policy: isStaffOfAssignment,
  refusals: uploadRefusals,
  async prepare(context) {
    const upload = uploadOf(context);
    const earlier = await context.read((db) => dataFilesOf(db, context.found.row.id));
    const stored = [...earlier.map(fileOf).filter(({ fileName }) => fileName !== upload.fileName), upload];
    const files = await requireUsable(() => readFiles(context.services, stored));
    if (files.reduce((sum, { content }) => sum + content.length, 0) > dataBytesMax)
      throw invalidField("uploadId", "The data files can have at most 10 MB together.");
  },
  async handle(context) {
    const assignment = context.found.row;
    await replaceFile(context, assignment, `data:${uploadOf(context).fileName}`);
    if ((await dataFilesOf(context.tx, assignment.id)).length > dataFilesMax)
      throw invalidField("uploadId", `There can be at most ${dataFilesMax} data files. Put more into a ZIP.`);
    await noteNewFiles(context, assignment);
    return {};
  },
});

export const removeDataFile = operation({
  name: "autograders.removeTestDataFile",
  summary: "Removes a data file from the tests.",
  kind: "command",
  input: z.strictObject({ assignmentId: assignmentIdField, fileName: z.string().max(300) }),
  output: z.object({}),
  policy: isStaffOfAssignment,
  async handle(context) {
    const assignment = context.found.row;
    const name = `data:${context.input.fileName}` as const;
    if ((await autograderFiles.drop(context, { assignment_id: assignment.id, name })) > 0)
      await noteNewFiles(context, assignment);
    return {};
  },
});
