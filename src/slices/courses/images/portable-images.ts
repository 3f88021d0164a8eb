/** Converts between the images of imports and exports, which are named by their content, and those of a course. */

import type { ImportStep, PortableItem } from "#contributions/portable.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { columnsOfFile, fileOf } from "#kernel/attachments/file-columns.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import type { CoursesTables } from "../tables.ts";
import { courseImages } from "./course-images.ts";

/** The address of an image in the text of a `PortableItem`. */
export const portableImageAddress = ({ sha256 }: Pick<FileReference, "sha256">) =>
  `image:${sha256.slice(0, 20)}`;

/** Adds an item's images to the course, unless it has them, and returns the text that shows them. */
export async function importCourseImages<Tables>(
  step: ImportStep<Tables>,
  { text, images }: Pick<PortableItem, "text" | "images">,
): Promise<string> {
  const writer: Pick<Step<CoursesTables>, "tx" | "blobs"> = {
    tx: tablesOf<CoursesTables>(step.tx),
    blobs: step.blobs,
  };
  let shown = text;
  for (const image of images) {
    const [known] = await courseImages.list(writer.tx, { course_id: step.courseId, sha256: image.sha256 });
    const id = known?.id ?? step.newId();
    if (known === undefined)
      await courseImages.insert(writer, { ...columnsOfFile(image), id, course_id: step.courseId });
    shown = shown.replaceAll(`(${portableImageAddress(image)})`, `(image:course/${id})`);
  }
  return shown;
}

/** Returns a function that gives a text of this course, with its images, the form for an export. */
export async function courseImageExporter(database: Database, courseId: string) {
  const rows = await courseImages.list(tablesOf<CoursesTables>(database), { course_id: courseId });
  const shared = new Map(rows.map((row) => [`course/${row.id}`, fileOf(row)]));
  /** `own` has the images that only this text can show, by id. */
  return (
    stored: string,
    own?: ReadonlyMap<string, FileReference>,
  ): Pick<PortableItem, "text" | "images"> => {
    const images = new Set<FileReference>();
    const text = stored.replaceAll(/(?<=\]\()image:([\w/-]+)/g, (address, id: string) => {
      const file = own?.get(id) ?? shared.get(id);
      if (file === undefined) return address;
      images.add(file);
      return portableImageAddress(file);
    });
    return { text, images: [...images] };
  };
}
