/**
 * Takes the midterm from its blank PDF to the first returned papers. The scans have no QR codes, because those differ in
 * every school, so Lyceum recognizes the pages by their look.
 */
import { present } from "#base/assert.ts";
import type { PageArea } from "#engines/documents/cutting/strips.ts";
import type { Instructor } from "./instructor.ts";
import { deductions, papers, rightChoice } from "./papers.ts";

/** Without the page's margins and the top of the next heading, an answer is easier to read on a phone. */
const trimmed = (area: PageArea): PageArea => ({
  ...area,
  left: area.left + 50,
  right: area.right - 40,
  bottom: area.bottom - 18,
});

export async function seedExam(instructor: Instructor, categoryId: string | null): Promise<void> {
  const { call, courseId, upload, until } = instructor;
  const { examId } = await call("paper-exams.createPaperExam", { courseId, title: "Midterm", categoryId });
  await call("paper-exams.uploadBlankExam", { examId, uploadId: await upload("midterm.pdf") });
  const { version, questions, nameBox } = await until(
    "paper-exams.getPaperExamLayout",
    { examId },
    (layout) => layout.questions.length > 0,
  );
  await call("paper-exams.savePaperQuestions", {
    examId,
    version,
    nameBox,
    questions: questions.map((question, at) => ({
      ...question,
      areas: question.areas.map(trimmed),
      correct: at === 0 ? [rightChoice] : [],
    })),
  });
  await call("paper-exams.uploadScans", { examId, uploadId: await upload("midterm-scans.pdf") });
  for (const [at, { questionId }] of questions.slice(1).entries())
    await gradeQuestion(instructor, { examId, questionId }, at);
  // Show the names although some answers are left for the demo's visitors to grade, so that the gradebook can show the graded papers.
  await call("paper-exams.showPaperNames", { examId });
  await matchNames(instructor, examId);
  await call("paper-exams.returnPapers", { examId });
}

/** `place` counts the written questions from 0. */
async function gradeQuestion(
  { call, until }: Instructor,
  question: { readonly examId: string; readonly questionId: string },
  place: number,
): Promise<void> {
  const part = { activityId: question.examId, partId: question.questionId };
  const ids = new Map<string, string>();
  for (const deduction of deductions[place] ?? [])
    ids.set(deduction.title, (await call("assignments.addDeduction", { ...part, ...deduction })).deductionId);
  const { answers } = await until(
    "paper-exams.listPaperAnswers",
    question,
    (listed) => listed.answers.length === papers.length,
  );
  for (const { answerId, paperNumber } of answers) {
    const { deducted, comment = "" } = present(papers[paperNumber - 1]?.answers[place], "it was written");
    if (deducted === undefined) continue;
    const { version } = await call("paper-exams.getPaperAnswer", { answerId });
    const deductionIds = deducted.map(({ title }) => present(ids.get(title), "the question has it"));
    await call("paper-exams.gradePaperAnswer", { answerId, version, deductionIds, comment });
  }
}

async function matchNames({ call, idOf }: Instructor, examId: string): Promise<void> {
  const unknown = await call("paper-exams.listPapersToMatch", { examId, show: "unknown" });
  const matches = unknown.papers.map(({ paperId, number }) => ({
    paperId,
    studentId: idOf(present(papers[number - 1], "it was written").student),
  }));
  await call("paper-exams.matchPapers", { examId, matches });
}
