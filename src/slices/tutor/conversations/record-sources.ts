/** A student's own records count as sources of an answer. So a stored answer is hidden while one of its grades is. */
import type { Actor } from "#kernel/declare/actor.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { gradesOfStudent } from "#slices/grades/api.ts";
import { tutorRules } from "../rules/tutor-rules.ts";
import type { SourceVersion } from "./schema.ts";
import { totalText } from "./school-facts.ts";
import type { Reading } from "./turns.ts";

/** What a personal lookup has read. */
export interface Found {
  readonly lines: readonly string[];
  readonly sources?: readonly SourceVersion[];
}

const recordKind = "own_record";

/**
 * A source that represents one of the student's records. Every personal lookup records the source `any`. A `grade` and its
 * `feedback` belong to a column of the gradebook.
 */
export function recordSource(what: "any" | "total" | "grade" | "feedback", columnId = ""): SourceVersion {
  return { kind: recordKind, sourceId: `${what}:${columnId}`, version: "" };
}

/** Whether a source is from `recordSource`. */
export const isRecord = ({ kind }: SourceVersion) => kind === recordKind;

/** A stored answer can mix records from many areas, so a token that is limited to some doesn't get it. */
export const worksInAllAreas = (actor: Actor) => !personOf(actor).limits?.areas.length;

/** The records among these sources that the reader can still see. */
export async function readableRecords<Source extends SourceVersion>(
  reading: Reading,
  courseId: string,
  sources: readonly Source[],
): Promise<Source[]> {
  const records = sources.filter(isRecord);
  if (records.length === 0 || !worksInAllAreas(reading.actor)) return [];
  const { grades, total } = await releasedGrades(reading, courseId);
  const open = await openWorkIds(reading, courseId);
  const readable = [
    recordSource("any"),
    ...(total === null ? [] : [recordSource("total")]),
    ...grades.map(({ columnId }) => recordSource("grade", columnId)),
    ...grades.flatMap(({ columnId }) => (open.has(columnId) ? [] : recordSource("feedback", columnId))),
  ];
  const ids = new Set(readable.map(({ sourceId }) => sourceId));
  return records.filter(({ sourceId }) => ids.has(sourceId));
}

/** The grades on the reader's own page, each with its column, and their total as text. */
export async function releasedGrades({ database, actor, now, slices }: Reading, courseId: string) {
  const studentId = personOf(actor).personId;
  const { columns, cells, total } = await gradesOfStudent(database, {
    courseId,
    studentId,
    reader: "own",
    now,
    slices,
  });
  const grades = columns.flatMap((column) => {
    const cell = cells.find(({ columnId }) => columnId === column.columnId);
    return cell && (cell.points !== null || cell.isExcused) ? { ...column, ...cell } : [];
  });
  return { grades, total: totalText(total) };
}

/** The work that the tutor must not solve for the reader now. */
export async function openWorkIds(reading: Reading, courseId: string): Promise<Set<string>> {
  const { openWork } = await tutorRules(reading, courseId);
  return new Set(openWork.filter(({ mode }) => mode !== "full").map(({ id }) => id));
}
