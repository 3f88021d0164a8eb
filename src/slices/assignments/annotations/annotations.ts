/** Who sees which annotations. Pages and the export of personal data both ask here. */
import type { Kysely } from "kysely";
import { invalidField } from "#kernel/declare/errors.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { assignmentRow } from "../assignment/assignments.ts";
import { gradesGiven } from "../grading/grade-work.ts";
import { gradingRow } from "../grading/grading-settings.ts";
import type { AnnotationsTable } from "../grading/grading-tables.ts";
import { placesSeenBy } from "../grading/two-graders.ts";
import { loadParticipation } from "../submissions/own-attempts.ts";
import type { AssignmentsTables, SubmissionsTable } from "../tables.ts";
import type { Annotation, AnnotationShape } from "./annotation-schema.ts";

type Db = Kysely<AssignmentsTables>;

function loadAnnotations(db: Db, submissionId: string): Promise<AnnotationsTable[]> {
  return db
    .selectFrom("annotations")
    .selectAll()
    .where("submission_id", "=", submissionId)
    .orderBy("created_at")
    .orderBy("id")
    .execute();
}

/** Graders see each other's annotations when they may see each other's grades. */
export async function annotationsForGrader(
  db: Db,
  work: SubmissionsTable,
  graderId: string,
): Promise<AnnotationsTable[]> {
  const rows = await loadAnnotations(db, work.id);
  const { workflow } = await gradingRow(db, await assignmentRow(db, work.assignment_id));
  if (workflow === "single") return rows;
  const given = (await gradesGiven(db, work.id)).filter(({ attempt }) => attempt === work.attempt);
  const places = placesSeenBy(graderId, { workflow, given });
  if (places.length === 2) return rows;
  const authors = given.filter(({ place }) => places.includes(place)).map(({ graderId }) => graderId);
  return rows.filter(({ author_id }) => author_id === graderId || authors.includes(author_id));
}

/** Students see annotations once their grade is released: on their own attempts, up to the graded one. */
export async function annotationsForStudent(
  db: Db,
  submissionId: string,
  studentId: string,
): Promise<AnnotationsTable[]> {
  const grade = await db
    .selectFrom("grades")
    .select("attempt")
    .where("submission_id", "=", submissionId)
    .where("student_id", "=", studentId)
    .where("released_at", "is not", null)
    .executeTakeFirst();
  if (grade === undefined) return [];
  const { ownsAttempt } = await loadParticipation(db, [submissionId]);
  const rows = await loadAnnotations(db, submissionId);
  return rows.filter(
    (row) =>
      row.attempt <= grade.attempt &&
      ownsAttempt(studentId, row) &&
      !isBlankAnnotation(row.shape, row.comment),
  );
}

/** A comment that someone placed but never wrote. */
export function isBlankAnnotation(shape: AnnotationShape, comment: string): boolean {
  return comment.trim() === "" && shape.kind === "comment";
}

/** Refuses coordinates that don't fit the kind of shape. */
export function requireFittingShape(shape: AnnotationShape): void {
  const { lines } = shape;
  if (lines !== undefined && (shape.kind !== "comment" || lines.last < lines.first))
    throw invalidField(
      "shape.lines",
      "Only a comment can have lines, and the last can't be before the first.",
    );
  if (!hasFittingCoordinates(shape))
    throw invalidField("shape.coordinates", `These coordinates don't describe a ${shape.kind}.`);
}

function hasFittingCoordinates({ kind, coordinates, offset, lines }: AnnotationShape): boolean {
  const { length } = coordinates;
  if (lines !== undefined) return length === 0 && offset === null;
  if (offset === null && coordinates.some((value) => value < 0 || value > 1)) return false;
  if (kind === "drawing") return length >= 4 && length % 2 === 0;
  if (offset !== null) return length === 0;
  return kind === "comment" ? length === 2 : length > 0 && length % 4 === 0;
}

/** The rows as the API returns them, with the names of their authors. */
export async function toAnnotations(db: Db, rows: readonly AnnotationsTable[]): Promise<Annotation[]> {
  const people = await peopleByIds(db, [...new Set(rows.map(({ author_id }) => author_id))]);
  return rows.map((row) => ({
    annotationId: row.id,
    sha256: row.sha256,
    shape: row.shape,
    comment: row.comment,
    author: { personId: row.author_id, name: people.get(row.author_id)?.name ?? "" },
  }));
}
