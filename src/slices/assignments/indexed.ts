/** What search can find of assignments: titles and instructions. */

import { on } from "#kernel/declare/event.ts";
import {
  editionOf,
  idsOf,
  plainText,
  type SourceChange,
  searchable,
} from "#kernel/declare/indexed-source.ts";
import { audienceOfCourse } from "#slices/courses/api.ts";
import { assignmentsSeenBy } from "./assignment/seen-assignments.ts";
import {
  assignmentCreated,
  assignmentDeleted,
  assignmentPublished,
  assignmentRestored,
  assignmentUnpublished,
  assignmentUpdated,
} from "./events.ts";
import { assignmentRows } from "./policy.ts";
import { assignmentSubject } from "./subjects.ts";
import type { AssignmentsTable, AssignmentsTables } from "./tables.ts";

const kind = "assignment";

export const indexedAssignments = searchable({
  kind,
  path: assignmentSubject.path,
  changed: on(
    [
      assignmentCreated,
      assignmentUpdated,
      assignmentPublished,
      assignmentUnpublished,
      assignmentDeleted,
      assignmentRestored,
    ],
    ({ assignmentId }) => assignmentId,
  ),
  async changes(database, sourceIds) {
    const rows = await assignmentRows.byIds(database, sourceIds);
    const found = new Map(rows.map((row) => [row.id, row]));
    return sourceIds.map((sourceId): SourceChange => {
      const row = found.get(sourceId);
      if (row === undefined) return { kind, sourceId, change: "remove" };
      const entries = [{ place: "", title: row.title, heading: "", body: plainText(row.instructions) }];
      const audiences = [audienceOfCourse(row.course_id)];
      return {
        kind,
        sourceId,
        change: "replace",
        part: "about",
        audiences,
        entries,
        edition: editionOfRow(row),
      };
    });
  },
  idsAfter: idsOf<AssignmentsTables>()("assignments"),
  /** Search doesn't find assignments that aren't open yet. The words that find one would reveal its content. */
  async readable({ database, actor, now }, sourceIds) {
    const seen = await assignmentsSeenBy(database, actor, { assignmentIds: sourceIds, now });
    const open = [...seen].filter(([, { visibility }]) => visibility === "everything");
    if (open.length === 0) return new Map();
    const rows = await assignmentRows.byIds(
      database,
      open.map(([id]) => id),
    );
    const editions = new Map(rows.map((row) => [row.id, editionOfRow(row)]));
    return new Map(
      open.map(([id, { courseId, title }]) => [id, { courseId, title, edition: editions.get(id) ?? "" }]),
    );
  },
});

function editionOfRow({ title, instructions }: Pick<AssignmentsTable, "title" | "instructions">): string {
  return editionOf(title, instructions);
}
