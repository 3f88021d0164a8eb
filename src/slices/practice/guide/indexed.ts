/** The definitions that instructors have written, for the tutor. It finds all others in the materials. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import {
  editionOf,
  plainText,
  type ReadableSource,
  type SourceChange,
  searchable,
} from "#kernel/declare/indexed-source.ts";
import { audienceOfCourse } from "#slices/courses/api.ts";
import { openMaterials } from "#slices/materials/api.ts";
import { keyTermSaved } from "../events.ts";
import type { PracticeTables } from "../tables.ts";
import { loadTermFilter } from "./decisions.ts";

const kind = "key_term";

/** A term has the same id in every course. */
const sourceIdOf = (courseId: string, termId: string) => `${courseId}_${termId}`;

function keyOf(sourceId: string) {
  const [course_id = "", id = ""] = sourceId.split("_");
  return { course_id, id };
}

export const indexedTerms = searchable({
  kind,
  isUnlisted: true,
  path: ({ courseId }) => `/courses/${courseId}/guide`,
  changed: on([keyTermSaved], ({ courseId, termId }) => sourceIdOf(courseId, termId)),
  async changes(database, sourceIds) {
    const rows = await rowsOf(database, sourceIds);
    return sourceIds.map((sourceId): SourceChange => {
      const row = rows.find(({ course_id, id }) => sourceIdOf(course_id, id) === sourceId);
      if (row === undefined) return { kind, sourceId, change: "remove" };
      const markdown = `**${row.term}**: ${row.definition}`;
      return {
        kind,
        sourceId,
        change: "replace",
        part: "about",
        audiences: [audienceOfCourse(row.course_id)],
        entries: [{ place: "", title: row.term, heading: "", body: plainText(markdown), markdown }],
        edition: editionOf(row.term, row.definition),
      };
    });
  },
  async idsAfter(database, { after, limit, courseId }) {
    const last = keyOf(after);
    const rows = await writtenTerms(database)
      .select(["course_id", "id"])
      .where((row) => row(row.refTuple("course_id", "id"), ">", row.tuple(last.course_id, last.id)))
      .$call((all) => (courseId === undefined ? all : all.where("course_id", "=", courseId)))
      .orderBy("course_id")
      .orderBy("id")
      .limit(limit)
      .execute();
    return rows.map(({ course_id, id }) => sourceIdOf(course_id, id));
  },
  /** A term is shown and hidden with its material. */
  async readable({ database, actor, now, slices }, sourceIds) {
    const rows = await rowsOf(database, sourceIds);
    const open = await openMaterials(database, actor, {
      materialIds: rows.map((row) => row.material_id),
      now,
      slices,
    });
    const readable = new Map<string, ReadableSource>();
    for (const [courseId, terms] of Map.groupBy(rows, (row) => row.course_id)) {
      const isKept = await loadTermFilter(database, courseId);
      for (const { id, term, definition, heading, material_id: materialId, skill_id: skillId } of terms)
        if (open.has(materialId) && isKept({ id, heading, materialId, skillId }))
          readable.set(sourceIdOf(courseId, id), {
            courseId,
            title: term,
            edition: editionOf(term, definition),
          });
    }
    return readable;
  },
});

function writtenTerms(database: Database) {
  return tablesOf<PracticeTables>(database).selectFrom("practice_terms").where("decision", "=", "written");
}

async function rowsOf(database: Database, sourceIds: readonly string[]) {
  if (sourceIds.length === 0) return [];
  return writtenTerms(database)
    .selectAll()
    .where((row) => row.or(sourceIds.map((sourceId) => row.and(keyOf(sourceId)))))
    .execute();
}
