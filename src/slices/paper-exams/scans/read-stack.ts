/** The jobs that store the pages of a stack and then sort them. After a crash, each goes on where it was. */

import { z } from "zod";
import { present } from "#base/assert.ts";
import { batchesOf } from "#base/batches.ts";
import type { Finding, StackChunk } from "#engines/documents/scans/scans.ts";
import { readStack } from "#engines/documents/scans/scans.ts";
import { counter } from "#engines/telemetry/measurements.ts";
import { gather } from "#kernel/contributions/point.ts";
import { lanes } from "#kernel/declare/job.ts";
import { translatable } from "#shared/languages.ts";
import { codeOf, examById } from "../exam/exams.ts";
import { blankPictureName } from "../exam/upload-blank.ts";
import type { StoredFile } from "../files.ts";
import {
  contentOf,
  failureOf,
  fileNamed,
  fileReader,
  holdFiles,
  ofOwner,
  paperFiles,
  scansLane,
  sourceOf,
  storeFile,
} from "../files.ts";
import { paperNumbered } from "../papers/papers.ts";
import { settlePaper } from "../papers/settle.ts";
import { isHomework } from "../policy.ts";
import { homeworkPagesMax, paperPagesMax, scannedPagesMax, stackPagesMax } from "../schema.ts";
import type { Db, PageRow, PaperRow, StackRow, Writing } from "../tables.ts";
import { job } from "../tables.ts";
import { cutPagesJob } from "./cut-pages.ts";
import { putInto, setPage } from "./pages.ts";
import type { Sorted } from "./sort-stack.ts";
import { sortStack } from "./sort-stack.ts";
import { completeSubmission } from "./submitted-files.ts";

const Order = z.object({ courseId: z.string(), stackId: z.string() });
type Order = z.output<typeof Order>;

type ReadPage = { position: number; finding: Finding; file: StoredFile };
type Chunk = { count: number; pages: ReadPage[] };

const pagesPerChunk = 8;

const countPage = counter<"finding">(
  "scan_pages_total",
  "Scanned pages that were read, by what they turned out to be.",
);
const countUnreadable = counter(
  "scan_files_unreadable_total",
  "Files of scans that were damaged, or too much for the reader's time or memory.",
);

function stackById(db: Db, id: string): Promise<StackRow | undefined> {
  return db.selectFrom("paper_stacks").selectAll().where("id", "=", id).executeTakeFirst();
}

export async function setStack(tx: Db, id: string, columns: Partial<StackRow>): Promise<void> {
  await tx.updateTable("paper_stacks").set(columns).where("id", "=", id).execute();
}

/** How many more pages an exam, or a student's homework, can take. */
async function roomFor(db: Db, { exam_id, paper_id }: StackRow): Promise<number> {
  const pages = db.selectFrom("paper_pages").select(({ fn }) => fn.countAll().as("count"));
  const { count } = await (paper_id === null
    ? pages.where("exam_id", "=", exam_id)
    : pages.where("paper_id", "=", paper_id)
  ).executeTakeFirstOrThrow();
  return (paper_id === null ? scannedPagesMax : homeworkPagesMax) - Number(count);
}

export function newPage({ newId }: Writing, stack: StackRow, { position, finding }: ReadPage): PageRow {
  const isCoded = finding.kind === "coded";
  return {
    id: newId(),
    course_id: stack.course_id,
    exam_id: stack.exam_id,
    stack_id: stack.id,
    position,
    state: finding.kind === "blank" ? "blank" : "unsorted",
    reason: finding.kind === "other_exam" ? "other_exam" : null,
    paper_id: stack.paper_id,
    number: 0,
    paper_number: isCoded ? finding.copy : null,
    candidates: isCoded ? [finding.page] : finding.kind === "recognized" ? finding.pages : [],
    has_codes: isCoded,
    map: "map" in finding ? finding.map : null,
    turns: 0,
    question_ids: [],
    cut_for: 0,
    pictures: [],
    readings: [],
    grid_digits: "",
    version: 1,
  };
}

/**
 * Deletes the file, because it has many students' pages. What was read of a damaged one is sorted all the same. Submitted homework
 * that couldn't be read is kept, because the file is all there is of that work.
 */
async function endReading(step: Writing, input: Order, failure: string): Promise<void> {
  const stack = await stackById(step.tx, input.stackId);
  if (stack?.state !== "reading" && stack?.state !== "submitted") return;
  if (stack.state === "submitted" && failure !== "") {
    await setStack(step.tx, stack.id, { failure });
    return completeSubmission(step, { ...stack, failure });
  }
  await paperFiles.drop(step, ofOwner(stack));
  await setStack(step.tx, stack.id, { failure, state: stack.paper_id === null ? "sorting" : "done" });
  if (stack.paper_id === null) await step.enqueue(sortStackJob, input);
  if (stack.state === "submitted") await completeSubmission(step, stack);
}

export const readStackJob = job<Order, { failure: string }, Chunk>({
  name: "paper-exams.readStack",
  title: "Read scanned pages",
  where: "anyNode",
  lane: scansLane,
  inputSchema: Order,
  async run(run) {
    const { input, read, services, save, progress } = run;
    const found = await read(async (db) => {
      const stack = await stackById(db, input.stackId);
      const exam = stack && (await examById(db, stack.exam_id));
      const file = stack && (await fileNamed(db, stack, "stack"));
      return (
        stack &&
        exam &&
        file && { stack, exam, file, room: await roomFor(db, stack), fileOf: await fileReader(db, [exam]) }
      );
    });
    if (found === undefined) return { failure: "" };
    const { stack, exam, file, room, fileOf } = found;
    const pictures = await gather(isHomework(exam) ? [] : [...exam.pages.keys()], async (at) => [
      await contentOf(services, present(fileOf(exam, blankPictureName(at)), "each page has a picture")),
    ]);
    const blank = isHomework(exam) ? null : { exam: codeOf(exam), pages: exam.pages, pictures };
    const pagesMax = Math.min(stackPagesMax, stack.pages_read + room);
    const pages: ReadPage[] = [];
    let [done, total] = [stack.pages_read, Infinity];
    async function onChunk(chunk: StackChunk): Promise<void> {
      if ("count" in chunk) total = chunk.count;
      else {
        const stored = await storeFile(
          services,
          "original",
          `scan-${stack.id.slice(-8)}-${done + 1}.jpg`,
          chunk.jpeg,
        );
        pages.push({ position: done++, finding: chunk.finding, file: stored });
        countPage({ finding: isHomework(exam) ? "homework" : chunk.finding.kind });
        progress(done / total, `${done} of ${total} pages`);
        if (pages.length === pagesPerChunk || done === total)
          await save({ count: total, pages: pages.splice(0) });
      }
    }
    while (done < total) {
      const order = { mediaType: file.media_type, from: done, pagesMax, blank };
      const failed = await readStack(await sourceOf(run, file), order, onChunk).catch(failureOf);
      if (pages.length > 0) await save({ count: total, pages: pages.splice(0) });
      // Adding 0 starts the series, so that Prometheus sees the first failure as an increase.
      countUnreadable({}, failed ? 1 : 0);
      if (failed) return failed;
      if (total > pagesMax)
        return { failure: `This file has ${total} pages, and there is only room for ${pagesMax}.` };
    }
    return { failure: "" };
  },
  async save(step) {
    const { tx, input, chunk } = step;
    const stack = await stackById(tx, input.stackId);
    if (stack?.state !== "reading" && stack?.state !== "submitted") return;
    const printed = (await examById(tx, stack.exam_id))?.last_number ?? 0;
    const fresh = chunk.pages.filter(({ position }) => position >= stack.pages_read);
    for (const read of fresh) {
      // Anyone can print a page code, so a copy number that we never printed is treated as a page of another exam.
      const isForged =
        read.finding.kind === "coded" && (read.finding.copy < 1 || read.finding.copy > printed);
      const page = newPage(step, stack, isForged ? { ...read, finding: { kind: "other_exam" } } : read);
      await tx.insertInto("paper_pages").values(page).execute();
      await holdFiles(step, page, [read.file], stack.paper_id !== null);
    }
    await setStack(tx, stack.id, { page_count: chunk.count, pages_read: stack.pages_read + fresh.length });
  },
  finish: (step) => endReading(step, step.input, step.result.failure),
  fail: (step) =>
    endReading(
      step,
      step.input,
      translatable("The server couldn't finish this file. Upload it again to go on where it stopped."),
    ),
});

async function placeSorted(
  step: Writing,
  page: PageRow,
  sorted: Sorted,
  paper: PaperRow | null,
): Promise<void> {
  // Adding a page to a paper that was already returned would hide that paper from its student again, so a person has to place it.
  if (
    sorted.isCertain &&
    paper?.returned_at === null &&
    (await putInto(step, page, paper, { number: sorted.number }))
  )
    return;
  // A blank back goes with the paper before it, so that it's erased with that student's pages.
  if (page.state === "blank")
    return setPage(step.tx, page, { paper_id: paper?.id ?? null, paper_number: paper?.number ?? null });
  const reason = page.reason ?? (page.candidates.length > 0 ? "no_code" : "unknown");
  const paper_number = reason === "other_exam" ? null : (paper?.number ?? null);
  const has_codes = sorted.paper !== null && "copy" in sorted.paper;
  await setPage(step.tx, page, {
    state: "unplaced",
    reason,
    paper_id: paper_number === null ? null : (paper?.id ?? null),
    paper_number,
    number: sorted.number,
    has_codes,
  });
}

/** One paper per step, so that a paper without codes is never left half made. */
export const sortStackJob = job<Order, Record<string, never>>({
  name: "paper-exams.sortStack",
  title: "Sort scanned pages into papers",
  lane: lanes.bulk,
  inputSchema: Order,
  async run({ input, read, write }) {
    const unsorted = (db: Db) =>
      db
        .selectFrom("paper_pages")
        .selectAll()
        .where("stack_id", "=", input.stackId)
        .where("state", "in", ["unsorted", "blank"])
        .where("paper_id", "is", null);
    const pages = await read((db) => unsorted(db).orderBy("position").execute());
    const [first] = pages;
    const exam = first && (await read((db) => examById(db, first.exam_id)));
    if (exam === undefined) return {};
    const sorted = sortStack(pages, exam.pages.length).map((place, at) => ({
      place,
      id: present(pages[at], "each page has a place").id,
    }));
    for (const group of Map.groupBy(sorted, ({ place }) => JSON.stringify(place.paper)).values()) {
      let paperNumber: number | null = null;
      for (const batch of batchesOf(group, paperPagesMax))
        paperNumber = await write(async (step) => {
          const rows = await unsorted(step.tx)
            .where(
              "id",
              "in",
              batch.map(({ id }) => id),
            )
            .execute();
          const target = batch[0]?.place.paper ?? null;
          const paper =
            target === null || rows.length === 0
              ? null
              : await paperNumbered(step, exam, "copy" in target ? target.copy : paperNumber);
          for (const { place, id } of batch) {
            const page = rows.find((row) => row.id === id);
            if (page !== undefined) await placeSorted(step, page, place, paper);
          }
          if (paper !== null) await settlePaper(step, paper.id);
          return paper?.number ?? null;
        });
    }
    return {};
  },
  async finish({ tx, input, enqueue }) {
    const stack = await stackById(tx, input.stackId);
    if (stack?.state !== "sorting") return;
    await setStack(tx, stack.id, { state: "done" });
    await enqueue(cutPagesJob, { ...input, examId: stack.exam_id, paperIds: [] });
  },
  isAwaited: async (db, { stackId }) => (await stackById(db, stackId))?.state === "sorting",
});
