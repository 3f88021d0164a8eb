/** What search can find of materials: titles, descriptions, and the text of pages and files. */
import { mediaTypeOfDocument } from "#engines/inspector/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import {
  editionOf,
  idsOf,
  plainText,
  type SourceChange,
  searchable,
} from "#kernel/declare/indexed-source.ts";
import { audienceOfCourse } from "#slices/courses/api.ts";
import { openMaterials } from "./contents/open-materials.ts";
import { formatOf } from "./documents/documents.ts";
import {
  materialAdded,
  materialPublished,
  materialRemoved,
  materialRestored,
  materialUnpublished,
  materialUpdated,
} from "./events.ts";
import { materialSubject } from "./subjects.ts";
import type { MaterialsTable, MaterialsTables } from "./tables.ts";

const kind = "material";

export const indexedMaterials = searchable({
  kind,
  path: materialSubject.path,
  changed: on(
    [
      materialAdded,
      materialUpdated,
      materialPublished,
      materialUnpublished,
      materialRemoved,
      materialRestored,
    ],
    ({ materialId }) => materialId,
  ),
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
    const found = new Map(rows.map((row) => [row.id, row]));
    return sourceIds.flatMap((sourceId): SourceChange[] => {
      const row = found.get(sourceId);
      return row === undefined ? [{ kind, sourceId, change: "remove" }] : changesOf(row);
    });
  },
  idsAfter: idsOf<MaterialsTables>()("materials", { kept: true }),
  async readable({ database, actor, now }, sourceIds) {
    const open = await openMaterials(database, actor, { materialIds: sourceIds, now });
    return new Map(
      [...open].map(([id, { courseId, title, description, revision, file }]) => [
        id,
        { courseId, title, sha256: file?.sha256 ?? "", edition: editionOf(title, description, revision) },
      ]),
    );
  },
});

/** Drafts are indexed for everyone too, because they can be published automatically. */
function changesOf(row: MaterialsTable & { readonly page_text: string | null }): SourceChange[] {
  const source = { kind, sourceId: row.id, audiences: [audienceOfCourse(row.course_id)] };
  const { title, sha256, bytes } = row;
  const edition = editionOf(title, row.description, row.revision);
  // Markdown files can't be recognized by their bytes.
  const isMarkdown = row.media_type === "text/plain" && /\.(md|markdown)$/i.test(row.file_name);
  const format = formatOf(row);
  const known = format === null ? row.media_type : mediaTypeOfDocument(format);
  const mediaType = isMarkdown ? "text/markdown" : known;
  const about = [{ place: "", title, heading: "", body: plainText(row.description) }];
  const page = plainText(row.page_text ?? "");
  const text = page === "" ? [] : [{ place: "", title: "", heading: "", body: page }];
  const changes: SourceChange[] = [
    { ...source, change: "replace", part: "about", entries: about, edition },
    // A part of its own, so that a search shows what matches in the description and in the text.
    { ...source, change: "replace", part: "text", entries: text, edition },
  ];
  if (sha256 !== "") changes.push({ ...source, change: "file", file: { sha256, mediaType, bytes, title } });
  return changes;
}
