/** Makes a kind of work searchable by its title alone, so that neither search nor the tutor can reveal what it asks. */

import {
  editionOf,
  type IndexedKind,
  type SourceChange,
  searchable,
} from "#kernel/declare/indexed-source.ts";
import { audienceOfCourse } from "#slices/courses/api.ts";
import { activitiesByIds } from "./rows.ts";
import type { activitySubject } from "./visibility.ts";

/** `source.changed` lists the events after which an activity may be new, renamed or gone. */
export function searchableTitles(
  about: ReturnType<typeof activitySubject>,
  source: Pick<IndexedKind, "changed" | "idsAfter">,
) {
  const { kind, path } = about;
  return searchable({
    kind,
    path,
    ...source,
    async changes(database, ids) {
      const rows = new Map((await activitiesByIds(database, ids, kind)).map((row) => [row.id, row]));
      return ids.map((sourceId): SourceChange => {
        const row = rows.get(sourceId);
        if (row === undefined) return { kind, sourceId, change: "remove" };
        return {
          kind,
          sourceId,
          change: "replace",
          part: "about",
          audiences: [audienceOfCourse(row.course_id)],
          entries: [{ place: "", title: row.title, heading: "", body: "" }],
          edition: editionOf(row.title),
        };
      });
    },
    async readable(viewing, ids) {
      const seen = await about.seenBy(viewing, ids);
      return new Map([...seen].map(([id, work]) => [id, { ...work, edition: editionOf(work.title) }]));
    },
  });
}
