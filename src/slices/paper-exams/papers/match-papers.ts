/** Whose paper is it? Lyceum only proposes, because one wrong digit can be a classmate's number. A person confirms. */

import { z } from "zod";
import { lookUp } from "#base/look-up.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { gradesIn, loadClass } from "#slices/activities/api.ts";
import { idField, loadAssigned } from "#slices/courses/api.ts";
import { nameForStaff, peopleByIds } from "#slices/identity/api.ts";
import { notReadyRefusals, requireBlank } from "../exam/exams.ts";
import { fileReader } from "../files.ts";
import { isStaffOfExam } from "../policy.ts";
import { examIdField, paperIdField } from "../schema.ts";
import { type Db, type ExamRow, operation } from "../tables.ts";
import { forMatching, isStaffOfMatchedPaper, ownPaperId, recordReveal, revealName } from "./hidden-names.ts";
import { paperById, papersByStudent, papersOf, setPaper } from "./papers.ts";
import { settlePaper, unmatch } from "./settle.ts";

const Student = z
  .object({ personId: z.string(), name: z.string(), studentNumber: z.string() })
  .meta({ id: "PaperStudent" });
type Student = z.output<typeof Student>;

const papersPerPage = 20;

/** The students that a paper can be matched with: everyone the exam was assigned to, even if they have left the course. */
async function loadCandidates(db: Db, exam: ExamRow) {
  const { studentIds, isEnrolled } = await loadClass(db, exam.course_id);
  const assigned = await loadAssigned(db, [exam.course_id]);
  return { candidates: new Set(studentIds.filter((id) => assigned.isFor(exam.id, id))), isEnrolled };
}

/** A grid has no letters, and students pad short numbers with zeros. */
const digitsOf = (number: string) => number.replaceAll(/\D/g, "").replace(/^0+/, "");

/** The student for each paper whose printed name and filled-in number agree, and name no one that another paper names. */
export function proposeStudents(
  papers: readonly { readonly id: string; readonly printedFor: string | null; readonly digits: string }[],
  students: readonly Student[],
): Map<string, string> {
  const byDigits = Map.groupBy(students, ({ studentNumber }) => digitsOf(studentNumber));
  const named = papers.map(({ id, printedFor, digits }) => {
    const numbered = digitsOf(digits) === "" ? [] : (byDigits.get(digitsOf(digits)) ?? []);
    return {
      id,
      studentIds: [...new Set([printedFor ?? [], numbered.map(({ personId }) => personId)].flat())],
    };
  });
  const claims = Map.groupBy(
    named.flatMap(({ studentIds }) => studentIds),
    (id) => id,
  );
  return new Map(
    named.flatMap(({ id, studentIds: [only, other] }) =>
      only !== undefined && other === undefined && claims.get(only)?.length === 1 ? [[id, only]] : [],
    ),
  );
}

export const listToMatch = operation({
  name: "paper-exams.listPapersToMatch",
  summary:
    "Lists papers with the handwritten name and the student it may be, and the students who have no paper.",
  kind: "read",
  returns: "blobs",
  input: z.strictObject({
    examId: examIdField,
    show: z.enum(["proposed", "unknown", "matched"]).default("proposed").meta({ id: "PaperMatchFilter" }),
    after: z.int().min(0).default(0).meta({ description: "Only papers with a higher number." }),
  }),
  output: z.object({
    papers: z
      .array(
        z
          .object({
            paperId: z
              .string()
              .meta({ description: "While names are hidden, it only works for matching and unmatching." }),
            number: z
              .int()
              .meta({ description: "While names are hidden, it only gives the order of this list." }),
            file: FileReference.nullable().meta({
              description: "The name, or the top of the first page. Null if that page is missing.",
            }),
            digits: z
              .string()
              .meta({ description: "What is filled in on the grid. Empty if that isn't clear." }),
            student: Student.nullable().meta({ description: "The one who is matched or proposed." }),
          })
          .meta({ id: "PaperToMatch" }),
      )
      .meta({ description: `At most ${papersPerPage}, by number.` }),
    hasMore: z.boolean(),
    counts: z
      .object({ proposed: z.int(), unknown: z.int(), matched: z.int() })
      .meta({ id: "PaperMatchCounts" }),
    withoutPaper: z.array(Student).meta({ description: "By name." }),
    formerStudents: z
      .array(Student)
      .meta({ description: "Students who have left the course and have no paper yet." }),
  }),
  policy: isStaffOfExam,
  async handle({ input: { show, after }, found: { row: exam }, db }) {
    const all = forMatching(exam, await papersOf(db, exam));
    const { candidates, isEnrolled } = await loadCandidates(db, exam);
    const matchedIds = new Set(all.flatMap((paper) => paper.student_id ?? []));
    const people = await peopleByIds(db, candidates.union(matchedIds));
    const students = new Map(
      [...people].map(([personId, person]) => [
        personId,
        { personId, name: nameForStaff(person), studentNumber: person.studentNumber ?? "" },
      ]),
    );
    const firstPages = await db
      .selectFrom("paper_pages")
      .select(["id", "course_id", "paper_id", "grid_digits"])
      .where("exam_id", "=", exam.id)
      .where("state", "=", "placed")
      .where("number", "=", 1)
      .execute();
    const firstPageOf = new Map(firstPages.map((page) => [page.paper_id, page]));
    const unmatched = all.filter((paper) => paper.student_id === null);
    const proposals = proposeStudents(
      unmatched.map(({ id, printed_for }) => ({
        id,
        printedFor: printed_for,
        digits: firstPageOf.get(id)?.grid_digits ?? "",
      })),
      [...students.values()],
    );
    for (const [id, studentId] of proposals)
      if (matchedIds.has(studentId) || !candidates.has(studentId)) proposals.delete(id);
    const groups = Object.groupBy(all, ({ id, student_id }) =>
      student_id !== null ? "matched" : proposals.has(id) ? "proposed" : "unknown",
    );
    const rest = (groups[show] ?? []).filter(({ number }) => number > after);
    const shown = rest.slice(0, papersPerPage);
    const fileOf = await fileReader(
      db,
      shown.flatMap(({ id }) => firstPageOf.get(id) ?? []),
      // While names are hidden, leave out the original scan, because it shows answers next to the name.
      exam.hides_names && exam.name_box !== null ? ["name"] : ["name", "original"],
    );
    const withoutPaper = [...candidates.difference(matchedIds)]
      .flatMap((id) => students.get(id) ?? [])
      .sort((one, other) => one.name.localeCompare(other.name));
    return {
      papers: shown.map(({ id, paperId, number, student_id }) => {
        const page = firstPageOf.get(id);
        const file = page ? (fileOf(page, "name") ?? fileOf(page, "original")) : null;
        return {
          paperId,
          number,
          // Use a neutral file name, because the stored one contains part of the page's id.
          file: file && { ...file, fileName: "name.jpg" },
          digits: page?.grid_digits ?? "",
          student: lookUp(students, student_id ?? proposals.get(id)) ?? null,
        };
      }),
      hasMore: rest.length > shown.length,
      counts: {
        proposed: groups.proposed?.length ?? 0,
        unknown: groups.unknown?.length ?? 0,
        matched: groups.matched?.length ?? 0,
      },
      withoutPaper: withoutPaper.filter(({ personId }) => isEnrolled(personId)),
      formerStudents: withoutPaper.filter(({ personId }) => !isEnrolled(personId)),
    };
  },
});

export const matchPapers = operation({
  name: "paper-exams.matchPapers",
  summary: "Says whose papers these are. Changes all of them or none.",
  kind: "command",
  assistantsMay: "sort papers",
  input: z.strictObject({
    examId: examIdField,
    matches: z
      .array(
        z
          .strictObject({ paperId: paperIdField, studentId: idField("the student") })
          .meta({ id: "PaperMatch" }),
      )
      .min(1)
      .max(papersPerPage),
  }),
  output: z.object({}),
  policy: isStaffOfExam,
  refusals: { already_matched: "conflict", ...notReadyRefusals },
  async handle(context) {
    const {
      input,
      tx,
      found: { row: exam },
    } = context;
    requireBlank(exam);
    const { candidates } = await loadCandidates(tx, exam);
    for (const [at, { paperId, studentId }] of input.matches.entries()) {
      const paper = await paperById(tx, await ownPaperId(tx, paperId));
      if (paper?.exam_id !== exam.id || paper.page_count === 0)
        throw invalidField(`matches.${at}.paperId`, "This exam has no such paper.");
      // Using the paper's real id reveals the name: graders know that id, and the list for matching shows which paper has changed.
      if (paperId === paper.id) revealName(context.emit, context.found, paper.id);
      // An unchanged match is skipped, except by real id while names are hidden. Success would then confirm a guess about whose
      // paper it is.
      if (paper.student_id === studentId && !(exam.hides_names && paperId === paper.id)) continue;
      if (!candidates.has(studentId))
        throw invalidField(`matches.${at}.studentId`, "Choose a student that this exam is for.");
      const own = (await papersByStudent(tx, exam.id, [studentId])).get(studentId);
      const { number } = own?.page_count ? own : paper;
      if (paper.student_id !== null || number !== paper.number)
        throw new Refusal(
          "already_matched",
          exam.hides_names
            ? "This paper or this student is already matched. Remove that match first."
            : `Paper ${number} is already matched. Remove that match first.`,
        );
      await setPaper(tx, paper, { student_id: studentId });
      await settlePaper(context, paper.id);
    }
    return {};
  },
});

/** The grades stay with the paper. The student loses it immediately. */
export const unmatchPaper = operation({
  name: "paper-exams.unmatchPaper",
  summary: "Takes a paper from the student it was matched with by mistake.",
  kind: "command",
  assistantsMay: "sort papers",
  input: z.strictObject({ paperId: paperIdField }),
  output: z.object({}),
  policy: isStaffOfMatchedPaper,
  refusals: notReadyRefusals,
  changesGrades: ({ found }) => gradesIn(found.parent),
  async handle(context) {
    const { row: paper, parent: exam } = context.found;
    requireBlank(exam);
    if (context.input.paperId === paper.id)
      revealName(context.emit, { ...context.found, row: exam }, paper.id);
    // Assistants have to correct matches, although the counts then tell whether this student's paper is graded.
    else recordReveal(context.emit, exam, paper.id);
    await unmatch(context, paper);
    await settlePaper(context, paper.id);
    return {};
  },
});
