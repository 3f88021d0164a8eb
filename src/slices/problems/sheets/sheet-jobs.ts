/** The jobs that read a sheet's file and cut its problems. */

import { z } from "zod";
import { type Cut, cutPages, type Picture, readStrips } from "#engines/documents/cutting/cut.ts";
import { withScannedText } from "#engines/documents/cutting/scanned-text.ts";
import { readingTypeOf } from "#engines/documents/port.ts";
import type { AnyNodeRun } from "#kernel/declare/job.ts";
import { lanes } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import { problemsChanged } from "../events.ts";
import { proposeMarks } from "../marks/find-marks.ts";
import { FileRole, lastMarkIdOf, type Mark } from "../marks/marks.ts";
import type { ProblemsTables } from "../tables.ts";
import { job } from "../tables.ts";
import type { CutProblem } from "./cut-problems.ts";
import { cutProblems } from "./cut-problems.ts";
import type { Stored } from "./files.ts";
import {
  dropPicturesExcept,
  keepFiles,
  loadStrips,
  ofSheet,
  pictureIdsIn,
  sheetFiles,
  storePicture,
} from "./files.ts";
import { courseConventions } from "./propose-marks.ts";
import { asFailure, type Failed, failSheet, Order, release, waitingSheet } from "./waiting.ts";

const Source = z.object({
  file_name: z.string(),
  media_type: z.string(),
  bytes: z.int(),
  sha256: z.string(),
});
const ReadOrder = Order.extend({ role: FileRole, source: Source });

/** How many files are saved in one commit. Saving each changes three rows. */
const filesPerChunk = 40;
const cutsMax = 1_500;

const shared = {
  lane: lanes.documents,
  attemptsMax: 3,
  async save(step: Step<ProblemsTables> & { input: Order; chunk: { files: Stored[] } }) {
    const sheet = await waitingSheet(step.tx, step.input);
    if (sheet !== undefined) await keepFiles(step, sheet, step.chunk.files);
  },
  fail: failSheet,
} as const;

/** Stores pictures as they come, and commits them a chunk at a time. */
function pictureSaver(
  { services, save, progress }: AnyNodeRun<ProblemsTables, Order, { files: Stored[] }>,
  role: Stored["role"],
  expected: number,
) {
  const ids: string[] = [];
  const waiting: Stored[] = [];
  const flush = () => save({ files: waiting.splice(0) });
  async function onPicture(picture: Picture): Promise<void> {
    progress(ids.push(picture.imageId) / Math.max(expected, ids.length + 4), `${ids.length} pictures made`);
    if (waiting.push(await storePicture(services, role, picture)) === filesPerChunk) await flush();
  }
  return { ids, onPicture, flush };
}

type Read = { marks: Mark[]; count: number; strips: Stored };

/**
 * Reads an uploaded file and proposes marks, which say where each problem, part or solution begins. An unreadable file
 * leaves the sheet's files and marks unchanged. Uploading solutions keeps the marks in the problems file.
 */
export const readSheet = job<z.output<typeof ReadOrder>, Read | Failed, { files: Stored[] }>({
  ...shared,
  where: "anyNode",
  name: "problems.readSheet",
  title: "Find the problems in a file",
  inputSchema: ReadOrder,
  async run(run) {
    const { input, services, signal } = run;
    const { role, source } = input;
    const sheet = await run.read((db) => waitingSheet(db, input));
    if (sheet === undefined) return { failure: "" };
    const { onPicture, flush } = pictureSaver(run, role, 0);
    const cutting = {
      documents: services.documents,
      path: await services.blobs.localPath(source.sha256),
      signal,
      onPicture,
    };
    const read = await readStrips(cutting, readingTypeOf(source.media_type, source.file_name)).catch(
      asFailure,
    );
    if ("failure" in read) return read;
    await flush();
    const file = await withScannedText(cutting, read);
    const own = role === "problems" ? [] : sheet.marks.filter((mark) => mark.file === "problems");
    const files = { ...(await loadStrips(run, services.blobs, sheet)), [role]: file };
    const conventions = await courseConventions(run, services.blobs, sheet);
    const marks = proposeMarks(files, {
      marks: own,
      conventions,
      // Students' work is linked to mark ids. A new problems file gets no `lastId`, so its marks are numbered from 1
      // again and match the existing work.
      ...(role === "solutions" && { only: role, lastId: lastMarkIdOf(sheet) }),
    });
    const { sha256, bytes } = await storeBytes(
      services,
      "system:problems",
      Buffer.from(JSON.stringify(file)),
    );
    const stored = { role, name: "strips", media_type: "application/json", sha256, bytes };
    return { marks, count: file.strips.length, strips: stored };
  },
  async finish(step) {
    const { tx, input, result } = step;
    const sheet = await waitingSheet(tx, input);
    if (sheet === undefined) return;
    if ("failure" in result) return release(tx, sheet, result);
    const [replaced] = await sheetFiles.list(tx, { ...ofSheet(sheet), role: input.role, name: "source" });
    const earlier = replaced && { earlier_hashes: [...new Set(sheet.earlier_hashes).add(replaced.sha256)] };
    await keepFiles(step, sheet, [result.strips, { ...input.source, role: input.role, name: "source" }]);
    const count =
      input.role === "problems" ? { problem_strips: result.count } : { solution_strips: result.count };
    const texts = sheet.texts?.filter(({ file }) => file !== input.role) ?? null;
    // The list of removed marks only stays valid for a file whose marks were kept: the problems file, when new solutions are uploaded.
    const removed =
      sheet.removed_marks?.filter(({ file }) => file === "problems" && input.role !== file) ?? null;
    await release(tx, sheet, { marks: result.marks, removed_marks: removed, texts, ...count, ...earlier });
  },
});

/** Makes the problems that students get. Until it has finished, they keep those that were confirmed before. */
export const cutSheet = job<Order, { problems: CutProblem[] } | Failed, { files: Stored[] }>({
  ...shared,
  where: "anyNode",
  name: "problems.cutSheet",
  title: "Cut a sheet into problems",
  inputSchema: Order,
  async run(run) {
    const { input, services, signal } = run;
    const sheet = await run.read((db) => waitingSheet(db, input));
    if (sheet === undefined) return { failure: "" };
    const files = await loadStrips(run, services.blobs, sheet);
    const marked = { marks: sheet.marks, texts: sheet.texts ?? [] };
    // The first pass only finds out which pictures are needed.
    const areas: Record<FileRole, Cut[]> = { problems: [], solutions: [] };
    cutProblems(marked, files, (file, area) => String(areas[file].push(area)));
    const count = areas.problems.length + areas.solutions.length;
    if (count > cutsMax) return { failure: "This sheet has too many parts. Split it into smaller files." };
    const { ids, onPicture, flush } = pictureSaver(run, "cuts", count);
    const imageIds = new Map<string, string>();
    for (const { role, sha256 } of await run.read((db) =>
      sheetFiles.list(db, { ...ofSheet(sheet), name: "source" }),
    )) {
      const [wanted, first] = [
        role === "cuts" ? [] : areas[role].toSorted((one, other) => one.page - other.page),
        ids.length,
      ];
      const cutting = {
        documents: services.documents,
        path: await services.blobs.localPath(sha256),
        signal,
        onPicture,
      };
      const failed = await cutPages(cutting, wanted).catch(asFailure);
      if (failed) return failed;
      for (const [at, area] of wanted.entries())
        imageIds.set(JSON.stringify([role, area]), ids[first + at] ?? "");
    }
    await flush();
    return {
      problems: cutProblems(marked, files, (file, area) => imageIds.get(JSON.stringify([file, area])) ?? ""),
    };
  },
  async finish(step) {
    const { tx, input, result, newId, emit } = step;
    const sheet = await waitingSheet(tx, input);
    if (sheet === undefined) return;
    if ("failure" in result) return release(tx, sheet, result);
    const earlier = await tx
      .deleteFrom("problems")
      .where((row) => row.and(ofSheet(sheet)))
      .returning(["id", "mark_id"])
      .execute();
    for (const [position, problem] of result.problems.entries()) {
      const id = earlier.find((row) => row.mark_id === problem.mark_id)?.id ?? newId();
      await tx
        .insertInto("problems")
        .values({ ...problem, ...ofSheet(sheet), id, position, needs_key_review: false })
        .execute();
    }
    await dropPicturesExcept(step, sheet, "cuts", pictureIdsIn(result.problems));
    await release(tx, sheet, { state: "confirmed" });
    emit(problemsChanged, { courseId: sheet.course_id, sheetId: sheet.id });
  },
});
