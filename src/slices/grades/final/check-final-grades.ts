import type { Kysely } from "kysely";
import { z } from "zod";
import type { Time } from "#base/time.ts";
import { pathsOf, waitingRegradeRequests, workInCourse } from "#slices/activities/api.ts";
import {
  courseIdField,
  managesCourse,
  sectionIdsByPerson,
  sectionsOf,
  studentsByName,
} from "#slices/courses/api.ts";
import { type Book, loadBook, loadLines } from "../gradebook.ts";
import { categoryIn } from "../scheme.ts";
import { type GradesTables, operation } from "../tables.ts";
import { Finding, FindingKind, finding } from "./finding-schema.ts";
import type { CheckedStudent } from "./findings.ts";
import { overridesOf } from "./overrides.ts";

type Db = Kysely<GradesTables>;

const linesAtOnce = 200;

/** A finding isn't always a mistake, so an instructor can finalize anyway, unless work is still anonymous. */
export const checkFinalGrades = operation({
  name: "grades.checkFinalGrades",
  summary: "Lists what could make a course's final grades wrong, such as a missed exam or a mistyped grade.",
  kind: "read",
  cost: "heavy",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({ findings: z.array(Finding).meta({ description: "The most serious kinds first." }) }),
  policy: managesCourse,
  async handle({ found, input: { courseId }, db, slices, now }) {
    const { findingsIn } = await import("./findings.ts");
    const book = await loadBook(db, courseId, slices);
    const students = await loadStudents(db, book, now);
    const columns = book.columns.map((column, at) => {
      const work = book.activities[at];
      const isExam = work?.is_exam === true || work?.declared.isExam === true;
      return {
        ...column,
        isExam,
        isUncategorized: work?.category_id === null,
        isParticipation: work?.declared.isParticipation === true,
      };
    });
    const sectionNames = new Map(
      (await sectionsOf(db, courseId)).map(({ sectionId, name }) => [sectionId, name]),
    );
    const requests = await waitingRegradeRequests({ database: db, slices }, [found], () => true);
    const findings = [
      ...findingsIn({ courseId, scheme: book.scheme, columns, students, sectionNames }),
      ...requests.map(({ title, path, count }) => ({ ...finding("regrade", title, path), count })),
      ...(await notRegraded(db, book)),
      ...(await drafts(db, book)),
    ];
    const rank = ({ kind }: Finding) => FindingKind.options.indexOf(kind);
    return { findings: findings.sort((one, other) => rank(one) - rank(other)) };
  },
});

/** All students by name. Only a few standings are in memory at a time. */
async function loadStudents(db: Db, book: Book, now: Time) {
  const { courseId } = book;
  const sectionIds = await sectionIdsByPerson(db, [courseId]);
  const students: CheckedStudent[] = [];
  let cursor: string | undefined;
  do {
    const page = await studentsByName(db, courseId, { cursor, limit: linesAtOnce });
    const studentIds = page.items.map(({ personId }) => personId);
    const lines = await loadLines(db, book, { studentIds, reader: "staff", now });
    const overrides = await overridesOf(db, courseId, studentIds);
    for (const { personId: studentId, name } of page.items) {
      const line = lines.get(studentId);
      students.push({
        studentId,
        name,
        sectionIds: sectionIds.get(studentId) ?? [],
        cells: new Map(line?.cells.map((cell) => [cell.columnId, cell])),
        inProgressIds: book.activities.flatMap(({ id }) => (line?.standingIn(id).isInProgress ? id : [])),
        overriddenLetter: overrides.get(studentId)?.letter ?? null,
      });
    }
    cursor = page.nextCursor ?? undefined;
  } while (cursor !== undefined);
  return students;
}

async function notRegraded(db: Db, { activities }: Book): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const work of activities) {
    const path = await work.declared.pathToRegrade?.(db, work);
    if (path) findings.push(finding("not_regraded", work.title, path));
  }
  return findings;
}

/** Work that would count, but has no column because students can't see it. */
async function drafts(db: Db, { courseId, slices, scheme, columns }: Book): Promise<Finding[]> {
  const all = await workInCourse({ database: db, slices }, courseId);
  const categoryOf = categoryIn(scheme, all);
  return all
    .filter((work) => work.graded && work.in_total && !categoryOf(work).isWeightless)
    .filter((work) => !columns.some(({ columnId }) => columnId === work.id))
    .map((work) => finding("draft", work.title, pathsOf(work.declared, work).path));
}
