/** A model reads the pages of a sheet that it hasn't read yet, and then proposes its marks. Each page is saved as it's read. */

import { z } from "zod";
import { cutPages } from "#engines/documents/cutting/cut.ts";
import { type ChatModel, ModelFailure } from "#engines/language-models/port.ts";
import { type AnyNodeRun, lanes } from "#kernel/declare/job.ts";
import { modelsForJob } from "#slices/language-models/api.ts";
import { isUnusableReply, readsPages } from "#slices/materials/api.ts";
import {
  charactersIn,
  lastMarkIdOf,
  type Mark,
  type SheetText,
  sheetTextCharactersMax,
  textsMax,
} from "../marks/marks.ts";
import { loadStrips, ofSheet, sheetFiles } from "../sheets/files.ts";
import { asFailure, type Failed, failSheet, Order, release, waitingSheet } from "../sheets/waiting.ts";
import { job, type ProblemSheetsTable, type ProblemsTables } from "../tables.ts";
import { findStructure } from "./find-structure.ts";
import { readLines, type SheetPage, unreadPages } from "./read-lines.ts";

const ModelOrder = Order.extend({ personId: z.string() });
type ModelOrder = z.output<typeof ModelOrder>;
type Run = AnyNodeRun<ProblemsTables, ModelOrder, { texts: SheetText[] }>;
type Result = { marks: Mark[]; failure: string } | Failed;

export const readWithModel = job<ModelOrder, Result, { texts: SheetText[] }>({
  name: "problems.readWithModel",
  title: "Read a sheet with AI",
  lane: lanes.inference,
  where: "anyNode",
  attemptsMax: 2,
  inputSchema: ModelOrder,
  run: (run) => read(run).catch(failureOf),
  async save({ tx, input, chunk }) {
    const sheet = await waitingSheet(tx, input);
    const [first] = chunk.texts;
    // A page comes again if the node stopped just after it.
    if (sheet === undefined || sheet.texts?.some(({ file, at }) => file === first?.file && at === first.at))
      return;
    const texts = [...(sheet.texts ?? []), ...chunk.texts].sort(
      (one, other) => one.file.localeCompare(other.file) || one.at - other.at,
    );
    await tx.updateTable("problem_sheets").set({ texts }).where("id", "=", sheet.id).execute();
  },
  async finish({ tx, input, result }) {
    const sheet = await waitingSheet(tx, input);
    if (sheet !== undefined) await release(tx, sheet, result);
  },
  fail: failSheet,
});

async function read(run: Run): Promise<Result> {
  const { input, services, signal } = run;
  const current = () => run.read((db) => waitingSheet(db, input));
  let sheet = await current();
  if (sheet === undefined) return { failure: "" };
  const files = await loadStrips(run, services.blobs, sheet);
  const { chat } = await modelsForJob(run, { ...input, purpose: "pages", ability: readsPages });
  if (!chat?.seesSlides) return { failure: "No model can read pages for this course right now." };
  const pages = unreadPages(files, sheet.texts ?? []);
  let hasGaps = false;
  for (const [at, page] of pages.entries()) {
    run.progress(at / (pages.length + 1), `Page ${at + 1} of ${pages.length}`);
    const texts = await readPage(run, { chat, sheet, page });
    const all = [...(sheet.texts ?? []), ...texts];
    if (all.length > textsMax || charactersIn(all) > sheetTextCharactersMax)
      return { failure: "This sheet has too much text for the model. Split it into smaller files." };
    hasGaps ||= texts.length === 0;
    await run.save({ texts });
    sheet = await current();
    if (sheet === undefined || sheet.removed_at !== null) return { failure: "" };
  }
  run.progress(pages.length / (pages.length + 1), "Finding problems, steps and hints");
  const marks = await findStructure(
    chat,
    {
      files,
      texts: sheet.texts ?? [],
      marks: sheet.marks,
      removed: sheet.removed_marks ?? [],
      lastId: lastMarkIdOf(sheet),
    },
    signal,
  );
  if (marks === null) return { failure: "The model found no problems in this sheet." };
  return {
    marks,
    failure: hasGaps ? "The model couldn't read some pages. Ask it again, and it reads only those." : "",
  };
}

/** Empty if the reply couldn't be used. One such page doesn't end the others. */
async function readPage(
  { read, services, signal }: Run,
  {
    chat,
    sheet,
    page,
  }: { readonly chat: ChatModel; readonly sheet: ProblemSheetsTable; readonly page: SheetPage },
): Promise<SheetText[]> {
  const [source] = await read((db) =>
    sheetFiles.list(db, { ...ofSheet(sheet), role: page.file, name: "source" }),
  );
  if (source === undefined) return [];
  let png: Uint8Array = new Uint8Array();
  const path = await services.blobs.localPath(source.sha256);
  await cutPages(
    {
      documents: services.documents,
      path,
      signal,
      async onPicture({ bytes }) {
        png = bytes;
      },
    },
    [page.cut],
  );
  return readLines(chat, page, png, signal).catch((error: unknown) => {
    if (isUnusableReply(error)) return [];
    throw error;
  });
}

/** The instructor decides whether to pay for another try. */
function failureOf(error: unknown): Failed {
  return error instanceof ModelFailure ? { failure: error.message } : asFailure(error);
}
