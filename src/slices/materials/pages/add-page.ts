/** Lets another slice add a page that it has written, such as the notes of a live class. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { columnsOfFile, type FileColumns, fileOf } from "#kernel/attachments/file-columns.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import type { Step } from "#kernel/declare/step.ts";
import { pageImages } from "../material/material-files.ts";
import { addMaterial, emptyRevision, type NewMaterial } from "../material/new-material.ts";
import { titleLengthMax } from "../schema.ts";
import type { MaterialsTables } from "../tables.ts";

export interface NewPage extends Pick<NewMaterial, "courseId" | "moduleId" | "title" | "published"> {
  /** Whether it has anything that students wrote. Then AI assistants can't read it. */
  readonly quotesStudents: boolean;
  /** A file that is already stored, and counted toward the course's storage. */
  readonly image: FileColumns | null;
  /** Returns the Markdown, at most `pageTextLengthMax` characters. It can show the image with `image:ID`. */
  text(imageId: string | null): string;
}

/** Returns the id of the material. Refuses with one of `addingRefusals`. It checks no access. */
export async function addPage(
  command: Omit<Step<never>, "tx"> & { readonly tx: Database; readonly actor: Actor },
  { image, text, title, ...page }: NewPage,
): Promise<string> {
  const context = { ...command, tx: tablesOf<MaterialsTables>(command.tx) };
  const { id, created_by, created_at } = await addMaterial(context, {
    ...page,
    title: title.slice(0, titleLengthMax).toWellFormed(),
    description: "",
    kind: "page",
    content: emptyRevision,
  });
  const imageRow = image && {
    id: context.newId(),
    material_id: id,
    created_by,
    created_at,
    ...columnsOfFile(fileOf(image)),
  };
  if (imageRow !== null) await pageImages.insert(context, imageRow);
  await context.tx
    .insertInto("material_page_texts")
    .values({ material_id: id, revision: 1, text: text(imageRow?.id ?? null) })
    .execute();
  return id;
}
