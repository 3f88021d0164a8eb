/** A student's papers in the export and the erasure of their data. */

import { present } from "#base/assert.ts";
import { gather } from "#kernel/contributions/point.ts";
import type { ExportedFile } from "#kernel/declare/person-life.ts";
import { personLifeFor, personSectionFor, rowErasureFor } from "#kernel/declare/person-life.ts";
import { isVisibleToStudents } from "#slices/activities/api.ts";
import { dropAnswerScores } from "#slices/grading/api.ts";
import { examById } from "./exam/exams.ts";
import { hasCopy } from "./exam/print-copies.ts";
import { fileReader, paperFiles } from "./files.ts";
import { loadPaper } from "./papers/get-paper.ts";
import { isPlaced, isReturned, pagesOfPaper, paperById, setPaper } from "./papers/papers.ts";
import { isHomework } from "./policy.ts";
import { deletePage, setPage } from "./scans/pages.ts";
import { stacksOfPaper } from "./scans/upload-scans.ts";
import type { PaperExamsTables } from "./tables.ts";

const erasePaper = rowErasureFor<PaperExamsTables>()(async (step, [id = ""], personId) => {
  const { tx, count } = step;
  const paper = await paperById(tx, id);
  if (paper === undefined) return false;
  if (paper.printed_for === personId) {
    // Delete the print files with this student's copy, because their name is in them along with those of the whole class.
    const prints = (
      await paperFiles.list(tx, { course_id: paper.course_id, owner_id: paper.exam_id })
    ).filter((file) => hasCopy(file, paper.number));
    await paperFiles.remove(step, prints);
    count({ files: prints.length });
  }
  // Another student may have written on the copy that was printed for this person. That paper stays.
  if (paper.student_id !== personId) {
    await setPaper(tx, paper, { printed_for: null });
    return false;
  }
  const [page] = await pagesOfPaper(tx, paper);
  if (page !== undefined) {
    // A page that was only suggested for this person's paper may be a classmate's, so it's detached instead of deleted.
    if (page.state === "unplaced" && page.reason !== "duplicate")
      await setPage(tx, page, { paper_id: null, paper_number: null });
    else if (await deletePage(step, page)) count({ rows: 1, files: page.pictures.length + 1 });
    return true;
  }
  const stacks = await stacksOfPaper(tx, paper);
  await paperFiles.drop(step, {
    course_id: paper.course_id,
    owner_id: [id, ...stacks.map((stack) => stack.id)],
  });
  for (const table of ["paper_stacks", "paper_answers"] as const)
    await tx.deleteFrom(table).where("course_id", "=", paper.course_id).where("paper_id", "=", id).execute();
  await dropAnswerScores(tx, id);
  await tx.deleteFrom("papers").where("id", "=", id).execute();
  count({ rows: 1 });
  return false;
});

/** A scanned exam is only included once it's returned. Until then, no one has checked that it's theirs. Its pages have the questions, so it's also left out while it's hidden. */
const papersSection = personSectionFor<PaperExamsTables>()({
  name: "papers",
  title: "Paper exams and handwritten homework",
  async page({ db, personId, now }, { limit, offset }) {
    const papers = await db
      .selectFrom("papers")
      .selectAll()
      .where("student_id", "=", personId)
      .orderBy("id")
      .limit(limit)
      .offset(offset)
      .execute();
    const files: ExportedFile[] = [];
    const rows = await gather(papers, async (paper) => {
      const exam = present(await examById(db, paper.exam_id), "a paper has an exam");
      const isShown = isReturned(exam, paper) && (await isVisibleToStudents(db, exam));
      if (!isShown && !isHomework(exam)) return [];
      const pages = (await pagesOfPaper(db, paper)).filter((page) => isHomework(exam) || isPlaced(page));
      const fileOf = await fileReader(db, pages, ["original"]);
      for (const [at, page] of pages.entries()) {
        const { bytes, sha256 } = present(fileOf(page, "original"), "each page has its original");
        files.push({
          path: `${paper.id}/page-${at + 1}.jpg`,
          bytes,
          sha256,
          modifiedAt: paper.submitted_at ?? paper.returned_at ?? now,
        });
      }
      const { questions = [] } = isShown ? await loadPaper(db, exam, paper, now) : {};
      const grades = questions.map(({ label, points, pointsMax, levels, deductions, comment, notes }) => ({
        label,
        points,
        pointsMax,
        levels,
        deductions,
        comment,
        notes,
      }));
      return [
        {
          paperId: paper.id,
          courseId: paper.course_id,
          title: exam.title,
          submittedAt: paper.submitted_at,
          grades,
        },
      ];
    });
    return { rows, files };
  },
});

export const paperExamsPerson = personLifeFor<PaperExamsTables>()({
  erase: { papers: erasePaper },
  sections: [papersSection],
});
