/** Straightens placed pages, cuts out their regions and reads their boxes. It always starts from the original. */

import { z } from "zod";
import { present } from "#base/assert.ts";
import type { CutOrder } from "#engines/documents/scans/scans.ts";
import { cutScans, pagesPerProcess } from "#engines/documents/scans/scans.ts";
import { examById, questionsOf } from "../exam/exams.ts";
import type { StoredFile } from "../files.ts";
import {
  contentOf,
  fileReader,
  holdFiles,
  ofOwner,
  paperFiles,
  scansLane,
  sourceOf,
  storeFile,
} from "../files.ts";
import { settlePaper } from "../papers/settle.ts";
import { isHomework } from "../policy.ts";
import type { Db, ExamRow, PageRow, QuestionRow } from "../tables.ts";
import { job } from "../tables.ts";

const Order = z.object({
  courseId: z.string(),
  examId: z.string(),
  /** `stackId` and `paperIds` limit which pages the job cuts, so that two jobs don't cut the same pages. */
  stackId: z.string().nullable(),
  paperIds: z.array(z.string()),
});
type Order = z.output<typeof Order>;

type Cut = {
  pageId: string;
  version: number;
  files: StoredFile[];
  columns: Pick<PageRow, "cut_for" | "pictures" | "readings" | "grid_digits">;
};

/** Each changes three rows. */
const filesPerChunk = 24;

/** The pictures of a question's regions have names that begin with this. */
export const regionPrefix = ({ id }: QuestionRow) => `${id}-`;

function layoutOf(exam: ExamRow, questions: readonly QuestionRow[], row: PageRow): CutOrder["layout"] {
  const { number, has_codes: hasCodes } = row;
  const page = exam.pages[number - 1];
  if (page === undefined) return null;
  return {
    number,
    page,
    hasCodes,
    map: row.candidates.includes(number) ? row.map : null,
    regions: questions.flatMap((question) =>
      question.areas.flatMap((box, at) =>
        box.page === number ? { name: `${regionPrefix(question)}${at}`, box } : [],
      ),
    ),
    choices: questions.flatMap(({ id, areas: [region], boxes }) =>
      region?.page === number && boxes.length > 0 ? { questionId: id, region, boxes } : [],
    ),
    nameBox: number === 1 ? exam.name_box : null,
    grid: number === 1 && hasCodes ? exam.number_grid : null,
  };
}

/** The next pages that aren't cut for the exam as it is now, and how many there are. */
async function nextPages(db: Db, { examId, stackId, paperIds }: Order) {
  const exam = await examById(db, examId);
  if (exam === undefined) return null;
  const waiting = db
    .selectFrom("paper_pages")
    .where("exam_id", "=", examId)
    .where("state", "=", "placed")
    .where("cut_for", "!=", exam.layout)
    .$call((all) => (stackId === null ? all : all.where("stack_id", "=", stackId)))
    .$if(paperIds.length > 0, (some) => some.where("paper_id", "in", paperIds));
  const pages = await waiting.selectAll().orderBy("paper_id").orderBy("id").limit(pagesPerProcess).execute();
  const { left } = await waiting.select(({ fn }) => fn.countAll().as("left")).executeTakeFirstOrThrow();
  const fileOf = await fileReader(db, [exam, ...pages], ["blank", "original"]);
  return pages.length === 0
    ? null
    : { exam, pages, left: Number(left), questions: await questionsOf(db, exam), fileOf };
}

export const cutPagesJob = job<Order, Record<string, never>, { cuts: Cut[] }>({
  name: "paper-exams.cutPages",
  title: "Cut scanned pages into answers",
  where: "anyNode",
  lane: scansLane,
  inputSchema: Order,
  async run(run) {
    const { input, read, services, save, progress } = run;
    let done = 0;
    for (
      let next = await read((db) => nextPages(db, input));
      next !== null;
      next = await read((db) => nextPages(db, input))
    ) {
      const { exam, pages, questions, fileOf } = next;
      const [total, waiting, cuts] = [done + next.left, [...pages], [] as Cut[]];
      const originalOf = (page: PageRow | undefined) =>
        present(page && fileOf(page, "original"), "each page has its original");
      async function* orders(): AsyncGenerator<CutOrder, void> {
        for (const page of pages)
          yield {
            jpeg: await contentOf(services, originalOf(page)),
            turns: page.turns,
            layout: layoutOf(exam, questions, page),
          };
      }
      // Homework needs no blank, and the process then doesn't open its file.
      await cutScans(
        await sourceOf(run, fileOf(exam, "blank") ?? originalOf(pages[0])),
        orders(),
        async ({ pictures, choices, studentNumber }) => {
          const { id, version } = present(waiting.shift(), "pages come back in order");
          const files = await Promise.all(
            pictures.map(({ name, jpeg }) =>
              storeFile(services, name, `${id.slice(-8)}-${name.slice(-10)}.jpg`, jpeg),
            ),
          );
          const columns = {
            cut_for: exam.layout,
            pictures: pictures.map(({ name, box }) => ({ name, box })),
            readings: choices,
            grid_digits: studentNumber,
          };
          cuts.push({ pageId: id, version, files, columns });
          done++;
          progress(done / total, `${done} of ${total} pages`);
          if (cuts.flatMap((cut) => cut.files).length >= filesPerChunk) await save({ cuts: cuts.splice(0) });
        },
      );
      if (cuts.length > 0) await save({ cuts });
    }
    return {};
  },
  async save(step) {
    const { tx, input, chunk } = step;
    const exam = await examById(tx, input.examId);
    const paperIds = new Set<string>();
    for (const { pageId, version, files, columns } of chunk.cuts) {
      const page = await tx.selectFrom("paper_pages").selectAll().where("id", "=", pageId).executeTakeFirst();
      // A page that was moved in the meantime is cut again.
      if (
        exam === undefined ||
        page?.version !== version ||
        page.paper_id === null ||
        columns.cut_for < page.cut_for
      )
        continue;
      const gone = page.pictures
        .map(({ name }) => name)
        .filter((name) => !files.some((file) => file.name === name));
      await paperFiles.drop(step, { ...ofOwner(page), name: gone });
      await holdFiles(step, page, files, isHomework(exam));
      await tx.updateTable("paper_pages").set(columns).where("id", "=", pageId).execute();
      paperIds.add(page.paper_id);
    }
    for (const id of paperIds) await settlePaper(step, id);
  },
  isAwaited: async (db, input) => (await nextPages(db, input)) !== null,
});
