/** Packages come into a course through an import, on their own or inside a Moodle backup, and leave with an export. */

import { z } from "zod";
import { present } from "#base/assert.ts";
import { portableKindFor } from "#contributions/portable.ts";
import { columnsOfFile, fileOf } from "#kernel/attachments/file-columns.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import { newActivity } from "#slices/activities/api.ts";
import { courseImageExporter, importCourseImages } from "#slices/courses/api.ts";
import { packageRows } from "../policy.ts";
import { descriptionLengthMax, Part, packagesMax, partsMax, pointsMaxField, Standard } from "../schema.ts";
import { packageSubject } from "../subjects.ts";
import type { ScormTables } from "../tables.ts";
import { dropPackage, holdFiles, packagesIn } from "./packages.ts";
import type { Chunk } from "./read-process.ts";

const program = new URL("./read-process.ts", import.meta.url);

/** All but the points come from `inspect`. */
const Settings = z.object({
  pointsMax: pointsMaxField.catch(100),
  standard: Standard,
  parts: z.array(Part).min(1).max(partsMax),
  indexSha256: z.string(),
  indexBytes: z.int(),
});

export const portablePackages = portableKindFor<ScormTables>()({
  kind: "scorm_package",
  textLengthMax: descriptionLengthMax,
  path: packageSubject.path,
  async inspect(file, services, signal) {
    const chunks: Chunk[] = [];
    const onChunk = async (chunk: Chunk) => void chunks.push(chunk);
    await services.documents.readWith(
      await services.blobs.localPath(file.sha256),
      { program, onChunk },
      signal,
    );
    const found = present(chunks[0], "the program answers once");
    if ("reason" in found) throw new Refusal("invalid_input", found.reason);
    const index = await storeBytes(services, "system:scorm", Buffer.from(found.index));
    const settings = {
      standard: found.standard,
      parts: [...found.parts],
      indexSha256: index.sha256,
      indexBytes: index.bytes,
    };
    const noHost = "Students can't open it until an admin gives SCORM packages a web address of their own.";
    return { settings, notes: services.servesPackages ? found.notes : [noHost, ...found.notes] };
  },
  async add(step, item) {
    const { courseId, tx } = step;
    if ((await packagesIn(tx, courseId)).length >= packagesMax)
      throw new Refusal("failed_precondition", `A course can have at most ${packagesMax} SCORM packages.`);
    const settings = Settings.parse(item.settings);
    const hundredths = Math.round(settings.pointsMax * 100);
    const row = newActivity(step, {
      id: item.id,
      kind: packageSubject.kind,
      course_id: courseId,
      title: item.title,
      description: await importCourseImages(step, item),
      standard: settings.standard,
      parts: settings.parts,
      points_max_hundredths: hundredths,
      graded: hundredths > 0,
      in_total: false,
      published: item.isPublished,
      ...columnsOfFile(present(item.file, "a package without its file is refused")),
      index_sha256: settings.indexSha256,
      index_bytes: settings.indexBytes,
    });
    await holdFiles(step, row);
    await packageRows.insert(tx, row);
  },
  async remove(step, packageId) {
    const [row] = await packageRows.byIds(step.tx, [packageId]);
    if (row === undefined) return;
    await dropPackage(step, row);
  },
  existing: packagesIn,
  async list(db, courseId) {
    const withImages = await courseImageExporter(db, courseId);
    return (await packagesIn(db, courseId)).map((row) => ({
      id: row.id,
      title: row.title,
      ...withImages(row.description),
      isPublished: row.published,
      moduleId: null,
      file: fileOf(row),
      settings: { pointsMax: row.points_max_hundredths / 100 },
    }));
  },
});
