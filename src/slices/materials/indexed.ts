/** What search can find of materials: titles, descriptions, and the text of pages and files. */

import { passagesOf } from "#engines/documents/passages/markdown.ts";
import { readingTypeOf } from "#engines/documents/port.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import {
  editionOf,
  idsOf,
  plainText,
  type SourceChange,
  searchable,
} from "#kernel/declare/indexed-source.ts";
import { audienceOfCourse } from "#slices/courses/api.ts";
import { isRecording } from "./captions/captions.ts";
import { openMaterials } from "./contents/open-materials.ts";
import { materialChanges } from "./events.ts";
import { textsOf } from "./page-texts/pdf-texts.ts";
import { materialSubject } from "./subjects.ts";
import type { CaptionsTable, MaterialsTable, MaterialsTables } from "./tables.ts";

const kind = "material";
/** Only a page of nothing but headings has more. */
const pagePassagesMax = 2_000;

export const indexedMaterials = searchable({
  kind,
  path: materialSubject.path,
  changed: on(materialChanges, ({ materialId }) => materialId),
  hasLongTexts: true,
  async changes(database, sourceIds) {
    const rows = await tablesOf<MaterialsTables>(database)
      .selectFrom("materials")
      .leftJoin("material_page_texts as page", (join) =>
        join.onRef("page.material_id", "=", "materials.id").onRef("page.revision", "=", "materials.revision"),
      )
      .selectAll("materials")
      .select("page.text as page_text")
      .where("id", "in", sourceIds)
      .where("removed_at", "is", null)
      .execute();
    const captions = await firstCaptions(
      database,
      rows.filter((row) => isRecording(row.media_type)).map(({ id }) => id),
    );
    const pdfIds = rows.flatMap((row) => (row.media_type === "application/pdf" ? row.id : []));
    const texts = await pdfTextVersions(database, pdfIds);
    const found = new Map(rows.map((row) => [row.id, row]));
    return sourceIds.flatMap((sourceId): SourceChange[] => {
      const row = found.get(sourceId);
      return row === undefined
        ? [{ kind, sourceId, change: "remove" }]
        : changesOf(row, captions.get(sourceId), texts.get(sourceId));
    });
  },
  async pageTexts(database, { sourceId: id, sha256 }) {
    const rows = await textsOf(tablesOf<MaterialsTables>(database), { id, sha256 })
      .select(["page", "markdown"])
      .execute();
    return new Map(rows.map(({ page, markdown }) => [page, markdown]));
  },
  async pagesWithText(database, { sourceIds, pages }) {
    const rows = await currentPdfTexts(database, sourceIds)
      .select(["material_id", "page", "is_by_model"])
      .where("page", "in", pages)
      .where("markdown", "!=", "")
      .execute();
    return rows.map((row) => ({ sourceId: row.material_id, page: row.page, isByModel: row.is_by_model }));
  },
  idsAfter: idsOf<MaterialsTables>()("materials", { kept: true }),
  async readable({ database, actor, now, slices }, sourceIds) {
    const open = await openMaterials(database, actor, { materialIds: sourceIds, now, slices });
    const captions = await firstCaptions(
      database,
      [...open.values()]
        .filter((each) => isRecording(each.file?.mediaType ?? ""))
        .map(({ materialId }) => materialId),
    );
    return new Map(
      [...open].map(([id, { courseId, title, description, revision, file }]) => [
        id,
        {
          courseId,
          title,
          sha256: (captions.get(id) ?? file)?.sha256 ?? "",
          edition: editionOf(title, description, revision),
        },
      ]),
    );
  },
});

/** A recording is found by the captions that its player shows first. They take the place of its file. */
async function firstCaptions(
  database: Database,
  materialIds: readonly string[],
): Promise<ReadonlyMap<string, CaptionsTable>> {
  if (materialIds.length === 0) return new Map();
  const rows = await tablesOf<MaterialsTables>(database)
    .selectFrom("material_captions")
    .selectAll()
    .where("material_id", "in", materialIds)
    .orderBy("id", "desc")
    .execute();
  return new Map(rows.map((row) => [row.material_id, row]));
}

/** A query for the texts of the pages of these materials' current files. */
const currentPdfTexts = (database: Database, materialIds: readonly string[]) =>
  tablesOf<MaterialsTables>(database)
    .selectFrom("material_pdf_texts as texts")
    .innerJoin("materials", (join) =>
      join.onRef("materials.id", "=", "material_id").onRef("sha256", "=", "file_hash"),
    )
    .where("material_id", "in", materialIds);

/** For each material with texts of its pages, a number that grows with each new or corrected one. */
async function pdfTextVersions(
  database: Database,
  materialIds: readonly string[],
): Promise<ReadonlyMap<string, number>> {
  if (materialIds.length === 0) return new Map();
  const rows = await currentPdfTexts(database, materialIds)
    .select(({ fn }) => ["material_id", fn.sum("texts.version").as("versions")])
    .groupBy("material_id")
    .execute();
  return new Map(rows.map((row) => [row.material_id, Number(row.versions)]));
}

/** Drafts are indexed for everyone too, because they can be published automatically. */
function changesOf(
  row: MaterialsTable & { readonly page_text: string | null },
  captions: CaptionsTable | undefined,
  textVersion: number | undefined,
): SourceChange[] {
  const source = { kind, sourceId: row.id, audiences: [audienceOfCourse(row.course_id)] };
  const { title } = row;
  const { sha256, bytes } = captions ?? row;
  const edition = editionOf(title, row.description, row.revision);
  const mediaType = captions ? "text/vtt" : readingTypeOf(row.media_type, row.file_name);
  // People search for "syllabus", whatever its file is called.
  const heading = row.is_syllabus ? "Syllabus" : "";
  const about = [{ place: "", title, heading, body: plainText(row.description) }];
  const text = passagesOf(row.page_text ?? "")
    .slice(0, pagePassagesMax)
    .map((passage) => ({ ...passage, title }));
  const changes: SourceChange[] = [
    { ...source, change: "replace", part: "about", entries: about, edition },
    // A part of its own, so that a search shows what matches in the description and in the text.
    { ...source, change: "replace", part: "text", entries: text, edition },
  ];
  // With the id, so that another course with the same file doesn't get these texts.
  const texts = textVersion !== undefined && { pageTextsEdition: `${row.id} ${textVersion}` };
  if (sha256 !== "")
    changes.push({ ...source, change: "file", file: { sha256, mediaType, bytes, title, ...texts } });
  return changes;
}
