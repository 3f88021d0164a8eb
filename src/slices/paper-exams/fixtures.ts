/** Exams and papers for tests, without the jobs that read and cut scans. */

import { present } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import type { JsonObject } from "#base/json.ts";
import { type Random, seededRandom } from "#base/random.ts";
import { wholePage } from "#engines/documents/scans/sheet.ts";
import { stepsOf } from "#kernel/declare/step.ts";
import type { TestKernel } from "#kernel/testing.ts";
import { setHidesNames } from "#slices/activities/api.ts";
import { examById, questionsOf, setExam } from "./exam/exams.ts";
import { blankPictureName } from "./exam/upload-blank.ts";
import { holdFiles, storeFile } from "./files.ts";
import { paperNumbered, setPaper } from "./papers/papers.ts";
import { answersOf, settlePaper } from "./papers/settle.ts";
import { isHomework } from "./policy.ts";
import { regionPrefix } from "./scans/cut-pages.ts";
import { newPage } from "./scans/read-stack.ts";
import type { PageRow, PaperExamsTables, StackRow, Writing } from "./tables.ts";

type Builder = Pick<TestKernel, "kernel" | "must"> & { readonly clock: Clock };

/** One random generator per test school, so that schools that a test compares get the same ids. */
const randoms = new WeakMap<object, Random>();

const size = { width: 595, height: 842 };

export function write<Result>(
  { kernel, clock }: Builder,
  work: (step: Writing) => Promise<Result>,
): Promise<Result> {
  const random = randoms.get(kernel) ?? seededRandom(clock.now());
  randoms.set(kernel, random);
  return stepsOf<PaperExamsTables>({ store: kernel.store, clock, random }).write(work);
}

/** A published exam of one page, with one question for 10 points. Its names are shown, unless it `hidesNames`. */
export async function buildPaperExam(
  test: Builder,
  token: string,
  { text = "Why?", hidesNames = false, ...input }: JsonObject,
) {
  const { examId } = await test.must<{ examId: string }>(token, "paper-exams.createPaperExam", {
    title: "Midterm",
    ...input,
  });
  const file = await storeFile(test.kernel.services, "blank", "blank.pdf", Buffer.from(`The exam: ${text}`));
  const exam = await write(test, async (step) => {
    const row = present(await examById(step.tx, examId), "it was created");
    await holdFiles(step, row, [file, { ...file, name: blankPictureName(0), file_name: "page-1.png" }]);
    await setExam(step.tx, examId, { pages: [{ ...size, scale: 1, x: 0, y: 0 }] });
    if (!hidesNames) await setHidesNames(step.tx, examId, false);
    return row;
  });
  const question = {
    label: "1",
    text,
    points: 10,
    areas: isHomework(exam) ? [] : [{ page: 1, ...wholePage(size) }],
  };
  await test.must(token, "paper-exams.savePaperQuestions", { examId, version: 1, questions: [question] });
  await test.must(token, "activities.updateActivity", { activityId: examId, published: true });
  const { questions } = await test.must<{ questions: { questionId: string }[] }>(
    token,
    "paper-exams.getPaperExam",
    { examId },
  );
  return { examId, questionId: present(questions[0], "the question was saved").questionId };
}

/** A paper that is ready to be graded. `writing` is the content of its scan. */
export async function buildPaper(
  test: Builder,
  examId: string,
  studentId: string | null,
  writing = "An answer",
) {
  const file = await storeFile(test.kernel.services, "original", "scan.jpg", Buffer.from(writing));
  return write(test, async (step) => {
    const { tx, now, newId } = step;
    const exam = present(await examById(tx, examId), "it was built");
    const question = present((await questionsOf(tx, exam))[0], "it has a question");
    const paper = await paperNumbered(step, exam, null);
    const stack: StackRow = {
      ...{
        id: newId(),
        course_id: exam.course_id,
        exam_id: examId,
        paper_id: isHomework(exam) ? paper.id : null,
      },
      ...{ title: "Stack", digest: file.sha256, state: "done", page_count: 1, pages_read: 1, failure: "" },
    };
    const names = ["page", `${regionPrefix(question)}0`];
    const page: PageRow = {
      ...newPage(step, stack, { position: 0, finding: { kind: "unknown" }, file }),
      ...{ state: "placed", paper_id: paper.id, cut_for: exam.layout },
      ...(isHomework(exam) ? { question_ids: [question.id] } : { number: 1 }),
      pictures: names.map((name) => ({ name, box: wholePage(size) })),
    };
    await tx.insertInto("paper_stacks").values(stack).execute();
    await tx.insertInto("paper_pages").values(page).execute();
    await holdFiles(step, page, [
      file,
      ...names.map((name, at) => ({
        ...file,
        name,
        file_name: `${paper.number}-${at}.jpg`,
        media_type: "image/jpeg",
      })),
    ]);
    await setPaper(tx, paper, { student_id: studentId, submitted_at: isHomework(exam) ? now : null });
    await settlePaper(step, paper.id);
    return { paperId: paper.id, pageId: page.id, answerId: (await answersOf(tx, paper))[0]?.id ?? "" };
  });
}
