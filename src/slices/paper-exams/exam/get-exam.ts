/** The page of an exam, and its files. */

import { z } from "zod";
import type { Time } from "#base/time.ts";
import { hasCome } from "#base/time.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { denyNotFound, personOf, refusalOfDecision } from "#kernel/declare/policy.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { jobAbout, jobField } from "#kernel/jobs/progress.ts";
import { loadDates } from "#slices/activities/api.ts";
import type { FoundRow } from "#slices/courses/api.ts";
import {
  assignedStudents,
  isAmong,
  isLimited,
  onlyAmong,
  teaches,
  visibleInWork,
  visibleStudents,
} from "#slices/courses/api.ts";
import { fromHundredths, unansweredRequests } from "#slices/grading/api.ts";
import { namesForStaff } from "#slices/identity/api.ts";
import { fileNamed, ofOwner, paperFiles } from "../files.ts";
import { namesRefusals, requireNamesShown } from "../papers/hidden-names.ts";
import { pdfJob } from "../papers/paper-pdfs.ts";
import { canBeReturned, homeworkTiming, isIncomplete, papersOf } from "../papers/papers.ts";
import { isHomework, seesExam } from "../policy.ts";
import { filesBeingRead, unreadableFiles } from "../scans/submitted-files.ts";
import { examIdField } from "../schema.ts";
import type { Db, ExamRow, PaperRow, QuestionRow } from "../tables.ts";
import { operation } from "../tables.ts";
import { hasScans, questionsOf } from "./exams.ts";
import { hasCopy, isPrint, printJob } from "./print-copies.ts";

const Progress = z
  .object({
    pages: z.int().meta({ description: "Of the blank exam." }),
    isReadingBlank: z.boolean(),
    failure: serverText.meta({
      description: "Why the last file couldn't be read or printed. Empty if it could.",
    }),
    prints: z.array(z.object({ name: z.string(), fileName: z.string() }).meta({ id: "PrintedCopies" })),
    students: z.int(),
    hasScans: z.boolean(),
    unreadable: z
      .array(
        z
          .object({
            stackId: z.string(),
            paperId: z.string(),
            title: z.string(),
            studentName: z.string(),
            holdsUpPages: z
              .boolean()
              .meta({ description: "Whether other pages wait for `acceptMissingPages`." }),
          })
          .meta({ id: "UnreadableHomeworkFile" }),
      )
      .meta({ description: "Submitted files of homework that couldn't be read." }),
    filesBeingRead: z.int().meta({ description: "Submitted files of homework that are still being read." }),
    hidesNames: z.boolean().meta({ description: "Whether graders get numbers instead of names." }),
    papers: z.int(),
    unplacedPages: z.int(),
    incompletePapers: z.int(),
    matched: z.int(),
    toReturn: z.int().meta({ description: "Papers that are matched and fully graded." }),
    returned: z.int(),
    questions: z.array(
      z
        .object({ questionId: z.string(), answers: z.int(), graded: z.int(), isAutomatic: z.boolean() })
        .meta({ id: "PaperQuestionProgress" }),
    ),
    regradeRequests: z.array(
      z
        .object({ answerId: z.string(), questionId: z.string(), paperNumber: z.int() })
        .meta({ id: "OpenPaperRegradeRequest" }),
    ),
    printJob: jobField,
    pdfJob: jobField,
    hasPdfs: z.boolean().meta({ description: "Whether every paper has a PDF that is up to date." }),
  })
  .meta({ id: "PaperExamProgress" });

async function progressOf(
  db: Db,
  found: FoundRow<ExamRow>,
  questions: readonly QuestionRow[],
): Promise<z.output<typeof Progress>> {
  const { row: exam, courseId } = found;
  const among = await visibleInWork(db, found, exam);
  const papers = await papersOf(db, exam, among);
  const counts = await db
    .selectFrom("paper_answers")
    .innerJoin("papers", "papers.id", "paper_answers.paper_id")
    .select(({ fn }) => [
      "question_id",
      fn.countAll().as("answers"),
      fn.count("paper_answers.hundredths").as("graded"),
    ])
    .where("paper_answers.exam_id", "=", exam.id)
    .where("is_ready", "=", true)
    .where(isAmong("student_id", among))
    .groupBy("question_id")
    .execute();
  const { unplaced } = await db
    .selectFrom("paper_pages")
    .select(({ fn }) => fn.countAll().as("unplaced"))
    .where("exam_id", "=", exam.id)
    .where("state", "=", "unplaced")
    .executeTakeFirstOrThrow();
  const numbers = new Map(papers.map(({ id, number }) => [id, number]));
  const regradeRequests = (await unansweredRequests(db, [exam.id])).flatMap((row) => {
    const paperNumber = numbers.get(row.work_id);
    return paperNumber === undefined ? [] : { answerId: row.target_id, questionId: row.part_id, paperNumber };
  });
  const files = among === undefined ? await paperFiles.list(db, ofOwner(exam)) : [];
  const pdfs = await paperFiles.list(db, {
    course_id: courseId,
    owner_id: db.selectFrom("papers").select("id").where("exam_id", "=", exam.id),
  });
  const count = (fits: (paper: PaperRow) => boolean) => papers.filter(fits).length;
  return {
    pages: exam.pages.length,
    isReadingBlank: exam.job_token !== null,
    failure: exam.failure,
    prints: files.filter(isPrint).map(({ name, file_name }) => ({ name, fileName: file_name })),
    students: onlyAmong(await assignedStudents(db, exam.course_id, exam.id), among).size,
    hasScans: among === undefined ? await hasScans(db, exam) : papers.length > 0,
    hidesNames: exam.hides_names,
    unreadable: await shownUnreadable(db, exam, among),
    filesBeingRead: (await filesBeingRead(db, exam.id, among)).length,
    papers: papers.length,
    unplacedPages: among === undefined ? Number(unplaced) : 0,
    incompletePapers: count(isIncomplete),
    matched: count((paper) => paper.student_id !== null),
    toReturn: count(canBeReturned),
    returned: count((paper) => paper.returned_at !== null),
    questions: questions.map(({ id, correct }) => {
      const { answers = 0, graded = 0 } = counts.find((row) => row.question_id === id) ?? {};
      return {
        questionId: id,
        answers: Number(answers),
        graded: Number(graded),
        isAutomatic: correct.length > 0,
      };
    }),
    regradeRequests,
    printJob: await jobAbout(db, [printJob], exam.id),
    pdfJob: await jobAbout(db, [pdfJob], exam.id),
    hasPdfs: among === undefined && papers.length > 0 && pdfs.length >= papers.length,
  };
}

/** Students never get a blank exam, and get homework once it has opened for them. */
async function seesQuestions(
  db: Db,
  { row: exam, access }: FoundRow<ExamRow>,
  actor: Actor,
  now: Time,
): Promise<boolean> {
  if (teaches(access) || !isHomework(exam)) return teaches(access);
  const { opensAt } = await loadDates(db, homeworkTiming, exam, personOf(actor).personId);
  return opensAt === null || hasCome(opensAt, now);
}

export const getExam = operation({
  name: "paper-exams.getPaperExam",
  summary: "Gets a paper exam or handwritten homework. Staff also see how far scanning and grading are.",
  kind: "read",
  input: z.strictObject({ examId: examIdField }),
  output: z.object({
    courseId: z.string(),
    title: z.string(),
    isHomework: z.boolean(),
    isPublished: z.boolean(),
    instructions: z.string().meta({ description: "Markdown. Empty until you may see the questions." }),
    hasBlank: z.boolean().meta({ description: "Whether you can download the file `blank`." }),
    questions: z.array(
      z
        .object({ questionId: z.string(), label: z.string(), pointsMax: z.number() })
        .meta({ id: "ListedPaperQuestion" }),
    ),
    progress: Progress.nullable().meta({ description: "Only for staff." }),
  }),
  policy: seesExam,
  async handle({ found, db, actor, now }) {
    const { row: exam } = found;
    const isOpen = await seesQuestions(db, found, actor, now);
    const questions = isOpen ? await questionsOf(db, exam) : [];
    return {
      courseId: exam.course_id,
      title: exam.title,
      isHomework: isHomework(exam),
      isPublished: exam.published,
      instructions: isOpen ? exam.instructions : "",
      hasBlank: isOpen && exam.pages.length > 0,
      questions: questions.map(({ id, label, hundredths_max }) => ({
        questionId: id,
        label,
        pointsMax: fromHundredths(hundredths_max),
      })),
      progress: teaches(found.access) ? await progressOf(db, found, questions) : null,
    };
  },
});

export const downloadExamFile = operation({
  name: "paper-exams.downloadPaperExamFile",
  summary: "Downloads the blank exam, the questions of homework, or copies to print.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({
    examId: examIdField,
    name: z.string().max(40).default("blank").meta({
      description: "`blank`, the name of one of the exam's `prints`, or the `stackId` of an unreadable file.",
    }),
  }),
  output: FileReference,
  policy: seesExam,
  refusals: namesRefusals,
  async handle({ input: { name }, found, db, actor, now }) {
    const { row: exam, access } = found;
    const may =
      name === "blank"
        ? await seesQuestions(db, found, actor, now)
        : isPrint({ name }) && teaches(access) && !isLimited(access);
    const unreadable = teaches(access)
      ? await unreadableFiles(db, exam.id, await visibleStudents(db, found))
      : [];
    const stack = unreadable.find(({ id }) => id === name);
    const file = may ? await fileNamed(db, exam, name) : stack && (await fileNamed(db, stack, "stack"));
    if (file === undefined) throw refusalOfDecision(denyNotFound("file"));
    const scanned = isPrint(file) ? await papersOf(db, exam) : [];
    if (scanned.some(({ printed_for, number }) => printed_for !== null && hasCopy(file, number)))
      requireNamesShown(exam);
    return fileOf(file);
  },
});

async function shownUnreadable(db: Db, exam: ExamRow, among: ReadonlySet<string> | undefined) {
  const rows = await unreadableFiles(db, exam.id, among);
  const nameOf = await namesForStaff(
    db,
    rows.flatMap((row) => row.student_id ?? []),
  );
  return rows.map((row) => ({
    stackId: row.id,
    paperId: row.paper_id,
    title: row.title,
    studentName: row.student_id === null ? "" : nameOf(row.student_id),
    holdsUpPages: row.page_count > 0 && !row.accepts_gaps,
  }));
}
