/** Homework can be submitted before its files are read, so that a busy server makes no one late. Their pages follow. */

import { questionsOf } from "../exam/exams.ts";
import { isPlaced, pagesOfPaper, paperById, papersBeingRead, setPaper } from "../papers/papers.ts";
import { settlePaper } from "../papers/settle.ts";
import type { PaperRow, StackRow, Writing } from "../tables.ts";
import { cutPagesJob } from "./cut-pages.ts";
import { takeOut } from "./pages.ts";

/** Adds the rest of a file's pages to the submitted ones. No one has said what they answer, so graders see them for every question. */
export async function placeRest(step: Writing, paper: PaperRow, stack: StackRow): Promise<void> {
  const pages = await pagesOfPaper(step.tx, paper);
  const question_ids = (await questionsOf(step.tx, { id: paper.exam_id })).map(({ id }) => id);
  let position = pages.filter(isPlaced).length;
  for (const page of pages.toSorted((one, other) => one.position - other.position))
    if (page.stack_id === stack.id && !isPlaced(page))
      await takeOut(step, page, { state: "placed", position: position++, question_ids });
}

/** Whether homework has submitted pages, or may still get some. */
export async function hasWork({ tx }: Writing, paper: PaperRow): Promise<boolean> {
  return (
    (await pagesOfPaper(tx, paper)).some(isPlaced) ||
    (await papersBeingRead(tx, paper.exam_id, [paper])).size > 0
  );
}

/** Settles homework whose submitted pages have changed, and has them cut. */
export async function prepareForGrading(step: Writing, { id, course_id, exam_id }: PaperRow): Promise<void> {
  await settlePaper(step, id);
  await step.enqueue(cutPagesJob, { courseId: course_id, examId: exam_id, stackId: null, paperIds: [id] });
}

/** For a submitted file whose reading has ended. The time of submission stays, unless there turns out to be no page at all. */
export async function completeSubmission(step: Writing, stack: StackRow): Promise<void> {
  const paper = await paperById(step.tx, stack.paper_id ?? "");
  if (paper === undefined) return;
  await placeRest(step, paper, stack);
  if (!(await hasWork(step, paper))) await setPaper(step.tx, paper, { submitted_at: null });
  await prepareForGrading(step, paper);
}
