/** Pages, files and links in imports and exports, and the places of imported activities. */
import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import { type ImportStep, type PortableItem, portableKindFor } from "#contributions/portable.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { columnsOfFile, fileOf } from "#kernel/attachments/file-columns.ts";
import { changedBy } from "#kernel/declare/actor.ts";
import { pagesOf } from "#kernel/files/file-kinds.ts";
import { courseImageExporter, importCourseImages, portableImageAddress } from "#slices/courses/api.ts";
import { wantDocument } from "../documents/documents.ts";
import { requireAddress } from "../material/link-address.ts";
import { pageImages } from "../material/material-files.ts";
import { addMaterial, emptyRevision, type NewMaterial } from "../material/new-material.ts";
import { wantFormulas } from "../page-texts/read-pdf-job.ts";
import { pageText } from "../pages/pages.ts";
import { descriptionLengthMax, pageTextLengthMax, urlField } from "../schema.ts";
import { materialSubject } from "../subjects.ts";
import type { MaterialKindName, MaterialsTables } from "../tables.ts";
import { itemsOf } from "./contents.ts";
import { placeActivity } from "./place-assignment.ts";
import { markRemoved } from "./remove-material.ts";

type Db = Kysely<MaterialsTables>;
type Step = ImportStep<MaterialsTables>;

const portableKind = portableKindFor<MaterialsTables>();

const selectOfKind = (db: Db, courseId: string, kind: MaterialKindName) =>
  db
    .selectFrom("materials")
    .where("course_id", "=", courseId)
    .where("kind", "=", kind)
    .where("removed_at", "is", null);

/** What all three kinds do alike. */
function materialsOfKind(kind: MaterialKindName) {
  return {
    kind,
    textLengthMax: kind === "page" ? pageTextLengthMax : descriptionLengthMax,
    path: materialSubject.path,
    existing: (db: Db, courseId: string) => selectOfKind(db, courseId, kind).select("id").execute(),
    list: (db: Db, courseId: string) => listOfKind(db, courseId, kind),
    async remove(step: Step, id: string) {
      const [row] = await selectOfKind(step.tx, step.courseId, kind)
        .selectAll()
        .where("id", "=", id)
        .execute();
      if (row !== undefined) await markRemoved(step, row);
    },
  };
}

function addImported(
  step: Step,
  { id, title, moduleId, isPublished }: PortableItem,
  material: Pick<NewMaterial, "kind" | "description" | "content">,
) {
  return addMaterial(step, {
    ...material,
    id,
    courseId: step.courseId,
    moduleId,
    title,
    published: isPublished,
  });
}

const addressOf = ({ settings }: PortableItem) => requireAddress(urlField.parse(settings.url));

export const portableMaterials = [
  portableKind({
    ...materialsOfKind("page"),
    async add(step, item) {
      const description = String(item.settings.description ?? "").slice(0, descriptionLengthMax);
      await addImported(step, item, { kind: "page", description, content: emptyRevision });
      let { text } = item;
      for (const image of item.images) {
        const id = step.newId();
        const added = { id, material_id: item.id, created_by: changedBy(step.actor), created_at: step.now };
        await pageImages.insert(step, { ...columnsOfFile(image), ...added });
        text = text.replaceAll(`(${portableImageAddress(image)})`, `(image:${id})`);
      }
      await step.tx
        .insertInto("material_page_texts")
        .values({ material_id: item.id, revision: 1, text })
        .execute();
    },
  }),
  portableKind({
    ...materialsOfKind("file"),
    inspect: async (file, services) => ({
      settings: { pages: await pagesOf({ ...file, sentBy: "system:import" }, services) },
    }),
    async add(step, item) {
      const file = columnsOfFile(present(item.file, "a file without its bytes is refused"));
      const content = { ...emptyRevision, ...file, pages: Number(item.settings.pages) || null };
      const row = await addImported(step, item, {
        kind: "file",
        description: await importCourseImages(step, item),
        content,
      });
      await wantDocument(step, content, { courseId: step.courseId });
      await wantFormulas(step, row);
    },
  }),
  portableKind({
    ...materialsOfKind("link"),
    check: (item) => void addressOf(item),
    async add(step, item) {
      const content = { ...emptyRevision, url: addressOf(item) };
      await addImported(step, item, {
        kind: "link",
        description: await importCourseImages(step, item),
        content,
      });
    },
  }),
];

async function listOfKind(db: Db, courseId: string, kind: MaterialKindName) {
  const withImages = await courseImageExporter(db, courseId);
  const items: (PortableItem & { order: number })[] = [];
  // A package can't mark a page as quoting students, so after an import it would pass for the instructor's own.
  const exported = selectOfKind(db, courseId, kind).where("quotes_students", "=", false);
  for (const row of await exported.selectAll().orderBy("id").execute()) {
    const images = kind === "page" ? await pageImages.list(db, { material_id: row.id }) : [];
    const text = kind === "page" ? await pageText(db, row.id, row.revision) : row.description;
    items.push({
      id: row.id,
      title: row.title,
      ...withImages(text, new Map(images.map((image) => [image.id, fileOf(image)]))),
      // Only Lyceum's own export format has release rules, so a material with rules is exported as a draft. Otherwise it could be
      // imported unlocked.
      isPublished: row.published && !(await hasReleaseRules(db, row)),
      moduleId: row.module_id || null,
      order: row.place,
      file: kind === "file" ? fileOf(row) : null,
      settings: { page: { description: row.description }, link: { url: row.url }, file: {} }[kind],
    });
  }
  return items;
}

async function hasReleaseRules(db: Db, row: MaterialsTables["materials"]): Promise<boolean> {
  if ((row.publish_at ?? row.available_from ?? row.available_until) !== null) return true;
  for (const table of ["material_groups", "material_prerequisites"] as const)
    if (await db.selectFrom(table).select("material_id").where("material_id", "=", row.id).executeTakeFirst())
      return true;
  return false;
}

/** Puts a new activity at the end of a module, or of the general contents for null. */
export async function placeInModule(
  { tx, slices, courseId }: Pick<ImportStep<unknown>, "slices" | "courseId"> & { readonly tx: Database },
  { id, moduleId }: Pick<PortableItem, "id" | "moduleId">,
): Promise<void> {
  const place = { courseId, assignmentId: id, placed: true, moduleId, beforeId: null };
  await placeActivity(tablesOf<MaterialsTables>(tx), slices, place);
}

/** The ids of the materials and activities in a module. */
export async function idsInModule(database: Database, courseId: string, moduleId: string): Promise<string[]> {
  return (await itemsOf(tablesOf<MaterialsTables>(database), courseId, moduleId)).map(({ id }) => id);
}
