/** Loads papers, and says what state they're in. */

import { uuidv4 } from "#base/ids.ts";
import { tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { FactSource } from "#slices/activities/api.ts";
import { isAmong } from "#slices/courses/api.ts";
import { setExam } from "../exam/exams.ts";
import { homeworkSubject } from "../policy.ts";
import { papersMax } from "../schema.ts";
import type { Db, ExamRow, PageRow, PaperExamsTables, PaperRow, Writing } from "../tables.ts";

/** Homework has the dates of an assignment. */
export const homeworkTiming = { dates: ["opensAt", "dueAt", "closesAt"] } as const;

/** The papers that have pages, by number. `among` is from `visibleInWork`. */
export function papersOf(
  db: Db,
  { id }: Pick<ExamRow, "id">,
  among?: ReadonlySet<string>,
): Promise<PaperRow[]> {
  return db
    .selectFrom("papers")
    .selectAll()
    .where("exam_id", "=", id)
    .where("page_count", ">", 0)
    .where(isAmong("student_id", among))
    .orderBy("number")
    .execute();
}

/** How many scanned papers have no student yet, by exam. Exams without any are left out. */
export async function countUnmatchedPapers(db: Db, examIds: readonly string[]): Promise<Map<string, number>> {
  const rows = await db
    .selectFrom("papers")
    .select(({ fn }) => ["exam_id", fn.countAll().as("papers")])
    .where("exam_id", "in", examIds)
    .where("page_count", ">", 0)
    .where("student_id", "is", null)
    .groupBy("exam_id")
    .execute();
  return new Map(rows.map(({ exam_id, papers }) => [exam_id, Number(papers)]));
}

export async function hasReturnedPapers(db: Db, { id }: Pick<ExamRow, "id">): Promise<boolean> {
  const returned = db
    .selectFrom("papers")
    .select("id")
    .where("exam_id", "=", id)
    .where("returned_at", "is not", null);
  return (await returned.limit(1).executeTakeFirst()) !== undefined;
}

export function paperById(db: Db, id: string): Promise<PaperRow | undefined> {
  return db.selectFrom("papers").selectAll().where("id", "=", id).executeTakeFirst();
}

/** Each student's paper. After two accounts were merged there can be two, and the better one counts. */
export async function papersByStudent(
  db: Db,
  examId: string,
  studentIds: readonly string[],
): Promise<Map<string, PaperRow>> {
  const rows = await db
    .selectFrom("papers")
    .selectAll()
    .where("student_id", "in", studentIds)
    .where("exam_id", "=", examId)
    .orderBy("number")
    .$narrowType<{ student_id: string }>()
    .execute();
  const worth = (paper: PaperRow) => (paper.page_count === 0 ? -2 : (paper.hundredths ?? -1));
  return new Map(rows.sort((one, other) => worth(one) - worth(other)).map((row) => [row.student_id, row]));
}

/** All its pages, whatever their state. Those of the exam come first, in order. */
export async function pagesOfPaper(db: Db, { id }: Pick<PaperRow, "id">): Promise<PageRow[]> {
  const rows = await db
    .selectFrom("paper_pages")
    .selectAll()
    .where("paper_id", "=", id)
    .orderBy("id")
    .execute();
  return inOrder(rows);
}

/** Sorts the pages of one paper. */
export function inOrder(pages: readonly PageRow[]): PageRow[] {
  const orderOf = ({ state, number, position }: PageRow) =>
    number || (state === "placed" ? 100 + position : Infinity);
  return pages.toSorted((one, other) => orderOf(one) - orderOf(other) || 0);
}

export const isPlaced = ({ state }: PageRow) => state === "placed";

/** Whether the student sees their paper and its grades. Pages, downloads, exports, skills and regrade requests all ask here. */
export const isReturned = (exam: Pick<ExamRow, "posted">, paper: PaperRow) =>
  exam.posted && paper.returned_at !== null && paper.hundredths !== null;

export const canBeReturned = (paper: PaperRow) =>
  paper.student_id !== null && paper.hundredths !== null && paper.returned_at === null;

export const isIncomplete = (paper: PaperRow) => paper.missing_pages.length > 0 && !paper.accepts_gaps;

export const papersRefusals = { too_many_papers: "failed_precondition" } as const;

/** Refuses a paper with a higher number than an exam can have. */
export function requireRoomForPapers(number: number): void {
  if (number > papersMax)
    throw new Refusal("too_many_papers", `An exam can have at most ${papersMax} copies.`);
}

/** The row of a paper without pages. */
export function newPaper({ random }: Pick<Writing, "random">, exam: ExamRow, number: number): PaperRow {
  return {
    // A time in the id would tell a grader whose homework it is.
    id: uuidv4(random(16)),
    course_id: exam.course_id,
    exam_id: exam.id,
    number,
    student_id: null,
    printed_for: null,
    matching_id: uuidv4(random(16)),
    accepts_gaps: false,
    submitted_at: null,
    page_count: 0,
    missing_pages: [],
    is_ready: false,
    hundredths: null,
    returned_at: null,
  };
}

/** The paper with this number, which is added if it has no row yet. Null adds one with the next number. */
export async function paperNumbered(step: Writing, exam: ExamRow, wanted: number | null): Promise<PaperRow> {
  const { tx } = step;
  const { last_number } = await tx
    .selectFrom("paper_exams")
    .select("last_number")
    .where("id", "=", exam.id)
    .executeTakeFirstOrThrow();
  const number = wanted ?? last_number + 1;
  const known = await tx
    .selectFrom("papers")
    .selectAll()
    .where("exam_id", "=", exam.id)
    .where("number", "=", number)
    .executeTakeFirst();
  if (known !== undefined) return known;
  const paper = newPaper(step, exam, number);
  await tx.insertInto("papers").values(paper).execute();
  if (number > last_number) await setExam(tx, exam.id, { last_number: number });
  return paper;
}

export async function setPaper(
  tx: Db,
  { id }: Pick<PaperRow, "id">,
  columns: Partial<PaperRow>,
): Promise<void> {
  await tx.updateTable("papers").set(columns).where("id", "=", id).execute();
}

/** The ids of the papers that were submitted with a file that is still being read, or couldn't be. */
export async function papersWithUnreadFiles(
  db: Db,
  examId: string,
  papers: readonly PaperRow[],
): Promise<Set<string | null>> {
  const ids = papers.flatMap(({ id, submitted_at }) => (submitted_at === null ? [] : id));
  if (ids.length === 0) return new Set();
  const stacks = await db
    .selectFrom("paper_stacks")
    .select("paper_id")
    .where("exam_id", "=", examId)
    .where("paper_id", "in", ids)
    .where("state", "=", "submitted")
    .execute();
  return new Set(stacks.map(({ paper_id }) => paper_id));
}

/** A paper counts once it has a student, and pages or a submitted file. */
export const paperFacts: FactSource = async (database, { id, kind }, studentIds) => {
  const db = tablesOf<PaperExamsTables>(database);
  const papers = await papersByStudent(db, id, studentIds);
  const unread = await papersWithUnreadFiles(db, id, [...papers.values()]);
  return [...papers].map(([studentId, paper]) => [
    studentId,
    paper.page_count === 0 && !unread.has(paper.id)
      ? { is_in_progress: kind === homeworkSubject.kind }
      : {
          is_started: true,
          is_submitted: true,
          submitted_at: paper.submitted_at,
          to_grade: paper.hundredths === null ? 1 : 0,
          hundredths: paper.hundredths,
          released_at: paper.hundredths === null ? null : paper.returned_at,
        },
  ]);
};
