/** A PDF of each paper with its grades. `settlePaper` deletes one when its paper changes, so none is ever out of date. */

import { hash } from "node:crypto";
import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import type { MarkedPaper } from "#engines/documents/scans/scans.ts";
import { writePapers } from "#engines/documents/scans/scans.ts";
import { gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Services } from "#kernel/declare/services.ts";
import { Archive } from "#kernel/files/archive.ts";
import { safeName, uniqueNames } from "#kernel/files/archive-names.ts";
import { hasStopped, jobAbout } from "#kernel/jobs/progress.ts";
import { requireStorage } from "#slices/courses/api.ts";
import { namesForStaff } from "#slices/identity/api.ts";
import { examById } from "../exam/exams.ts";
import type { StoredFile } from "../files.ts";
import { contentOf, fileNamed, fileReader, holdFiles, scansLane, storeFile } from "../files.ts";
import { isStaffOfExam } from "../policy.ts";
import { examIdField } from "../schema.ts";
import type { Db } from "../tables.ts";
import { job, operation } from "../tables.ts";
import { loadPaper } from "./get-paper.ts";
import { namesRefusals, requireNamesShown } from "./hidden-names.ts";
import { isPlaced, pagesOfPaper, paperById, papersOf } from "./papers.ts";

/** A paper as its PDF shows it. */
async function loadPrintable(db: Db, paperId: string, now: number) {
  const row = await paperById(db, paperId);
  const exam = row && (await examById(db, row.exam_id));
  if (row === undefined || exam === undefined) return null;
  const { pages, questions, number, points, pointsMax } = await loadPaper(db, exam, row, now);
  const name = row.student_id === null ? "" : (await namesForStaff(db, [row.student_id]))(row.student_id);
  const graded = questions.map(({ regradeEndsAt, regradeRequests, pictures, ...question }) => question);
  const first = (await pagesOfPaper(db, row)).find((page) => isPlaced(page) && page.number === 1);
  const [box, file] = [
    first?.pictures.find((each) => each.name === "name")?.box,
    first && (await fileNamed(db, first, "name")),
  ];
  const written = box && file ? { pageId: file.owner_id, box, sha256: file.sha256 } : null;
  return { title: exam.title, name, written, number, points, pointsMax, pages, questions: graded };
}

const digestOf = (printable: unknown) => hash("sha256", JSON.stringify(printable));

type Printable = NonNullable<Awaited<ReturnType<typeof loadPrintable>>>;

/** The content of a graded paper's PDF. It has only numbers and what graders wrote, so it needs no translation. */
async function markedPaper(
  services: Services,
  { title, name, written, number, points, pointsMax, pages, questions }: Printable,
): Promise<MarkedPaper> {
  const notes = questions.flatMap(({ label, notes }) =>
    notes.map((note, at) => ({ ...note, label: `${label}.${at + 1}` })),
  );
  return {
    lines: [
      { text: `${title}  ·  #${number}`, isBold: true },
      { text: `${name}  ${points ?? "–"} / ${pointsMax}`.trim(), isBold: true },
      ...questions.flatMap(({ label, points, pointsMax, levels, deductions, comment, notes }) => [
        { text: `${label}:  ${points ?? "–"} / ${pointsMax}`, isBold: true },
        ...[
          ...levels.flatMap((each) => [
            `${each.criterion}: ${each.level}  ${each.points} / ${each.pointsMax}`,
            ...each.note.split("\n"),
          ]),
          ...deductions.map((each) => `−${each.points}  ${each.title}`),
          ...notes.map(({ text }, at) => `[${label}.${at + 1}]  ${text}`),
          ...comment.split("\n"),
        ]
          .filter((text) => text !== "")
          .map((text) => ({ text, isBold: false })),
      ]),
    ],
    pages: await gather(pages, async ({ picture: { pageId, box, file } }) => [
      {
        box,
        jpeg: await contentOf(services, file),
        name:
          written?.pageId === pageId ? { box: written.box, jpeg: await contentOf(services, written) } : null,
        notes: notes.filter((note) => note.pageId === pageId),
      },
    ]),
  };
}

type Made = { paperId: string; digest: string; file: StoredFile };

export const pdfJob = job<{ courseId: string; examId: string }, Record<string, never>, Made>({
  name: "paper-exams.makePdfs",
  title: "Make a PDF of every paper",
  where: "anyNode",
  lane: scansLane,
  inputSchema: z.object({ courseId: z.string(), examId: z.string() }),
  async run(run) {
    const { input, read, services, save, progress, now } = run;
    const papers = await read((db) => papersOf(db, { id: input.examId }));
    const total = papers.length;
    for (const batch of batchesOf([...papers.entries()], 40)) {
      let current = { paperId: "", digest: "", fileName: "" };
      async function* orders() {
        for (const [done, paper] of batch) {
          progress(done / total, `${done} of ${total} papers`);
          const printable = await read(async (db) =>
            (await fileNamed(db, paper, "pdf")) ? null : loadPrintable(db, paper.id, now),
          );
          if (printable === null) continue;
          current = {
            paperId: paper.id,
            digest: digestOf(printable),
            fileName: `${safeName(`${printable.name} ${paper.number}`.trim())}.pdf`,
          };
          yield await markedPaper(services, printable);
        }
      }
      await writePapers({ ...run, documents: services.documents }, orders(), async (pdf) => {
        const { fileName, ...about } = current;
        await save({ ...about, file: await storeFile(services, "pdf", fileName, pdf) });
      });
    }
    return {};
  },
  async save(step) {
    const {
      tx,
      now,
      input,
      chunk: { paperId, digest, file },
    } = step;
    if (digestOf(await loadPrintable(tx, paperId, now)) === digest)
      await holdFiles(step, { id: paperId, course_id: input.courseId }, [file]);
  },
});

export const makePdfs = operation({
  name: "paper-exams.makePaperPdfs",
  summary: "Starts to make a PDF of every paper, with its grades. `downloadPaperPdfs` then has them.",
  kind: "command",
  input: z.strictObject({ examId: examIdField }),
  output: z.object({}),
  policy: isStaffOfExam,
  refusals: { ...namesRefusals, course_storage_full: "too_large" },
  async handle(context) {
    const {
      tx,
      enqueue,
      found: { row: exam, courseId },
    } = context;
    requireNamesShown(exam);
    await requireStorage(context, courseId, 1);
    if (hasStopped(await jobAbout(tx, [pdfJob], exam.id)))
      await enqueue(pdfJob, { courseId, examId: exam.id });
    return {};
  },
});

export const downloadPdfs = operation({
  name: "paper-exams.downloadPaperPdfs",
  summary: "Downloads the PDFs of all papers as a ZIP archive.",
  kind: "read",
  returns: "archive",
  input: z.strictObject({ examId: examIdField }),
  output: Archive,
  policy: isStaffOfExam,
  refusals: { pdfs_not_ready: "failed_precondition" },
  async handle({ found: { row: exam }, db }) {
    const papers = await papersOf(db, exam);
    const fileOf = await fileReader(db, papers);
    const nameOf = uniqueNames();
    const entries = papers.map((paper) => {
      const file = fileOf(paper, "pdf");
      if (file === null)
        throw new Refusal(
          "pdfs_not_ready",
          "Some papers have changed, or have no PDF yet. Make the PDFs first.",
        );
      return {
        path: nameOf(file.fileName),
        bytes: file.bytes,
        sha256: file.sha256,
        text: null,
        modifiedAt: paper.returned_at ?? exam.updated_at,
      };
    });
    return { fileName: `${safeName(exam.title)}.zip`, entries };
  },
});
