/** A model writes down the pages of a PDF that have no text yet. Each is saved as it's read, so none is paid for twice. */
import type { Kysely } from "kysely";
import { z } from "zod";
import { pagePictures } from "#engines/documents/page-pictures.ts";
import { ModelFailure } from "#engines/language-models/port.ts";
import { type AnyNodeRun, FinalFailure, lanes } from "#kernel/declare/job.ts";
import type { CommandContext } from "#kernel/declare/operation.ts";
import type { Step } from "#kernel/declare/step.ts";
import { changedBy } from "#slices/courses/api.ts";
import { modelsForJob, readsNewPages } from "#slices/language-models/api.ts";
import { materialUpdated } from "../events.ts";
import { job, type MaterialsTable, type MaterialsTables } from "../tables.ts";
import { pageReadingOffer } from "./offer.ts";
import { putText, textsOf, unreadPagesOf } from "./pdf-texts.ts";
import { isUnusableReply, readPage, readsPages } from "./read-page.ts";

const Input = z.object({
  materialId: z.string(),
  courseId: z.string(),
  sha256: z.string(),
  personId: z.string(),
  /** No one has asked for this file, so only its pages with formulas are read. */
  isAutomatic: z.boolean().default(false),
});
type Input = z.output<typeof Input>;
type Page = { page: number; markdown: string };
type Run = AnyNodeRun<MaterialsTables, Input, Page>;

/** Starting the process that draws them takes longer than drawing. */
const pagesAtOnce = 6;
/** The longer side of a picture. Small print is still legible. */
const pixels = 1_600;

export const readPdfWithModel = job<Input, Record<string, never>, Page>({
  name: "materials.readPdfWithModel",
  title: "Read a PDF with AI",
  lane: lanes.inference,
  where: "anyNode",
  attemptsMax: 3,
  inputSchema: Input,
  async run(run) {
    await readPages(run).catch((error: unknown) => {
      // The budget or the consent has run out. The instructor can still start the rest.
      const isRefused =
        error instanceof FinalFailure || (error instanceof ModelFailure && error.kind === "not_allowed");
      if (!(run.input.isAutomatic && isRefused)) throw error;
    });
    return {};
  },
  async save({ tx, input, chunk }) {
    const material = await materialOf(tx, input);
    // An instructor may have written the page's text in the meantime.
    if (
      !material ||
      (await textsOf(tx, material).select("page").where("page", "=", chunk.page).executeTakeFirst())
    )
      return;
    await putText(tx, {
      ...chunk,
      material_id: material.id,
      file_hash: material.sha256,
      is_by_model: true,
      version: 1,
    });
  },
  finish: announce,
  fail: announce,
});

/** Call it when a material gets a new file. */
export async function wantFormulas(
  {
    tx,
    actor,
    now,
    enqueue,
  }: Pick<CommandContext<MaterialsTables, unknown, unknown>, "tx" | "actor" | "now" | "enqueue">,
  { id: materialId, course_id: courseId, sha256, media_type }: MaterialsTable,
): Promise<void> {
  if (media_type !== "application/pdf" || !(await readsNewPages(tx))) return;
  const use = { personId: changedBy(actor), courseId };
  if ((await pageReadingOffer(tx, { ...use, now, pages: 1 })) !== null)
    await enqueue(readPdfWithModel, { ...use, materialId, sha256, isAutomatic: true }, { courseId });
}

async function readPages(run: Run): Promise<void> {
  const { input, read, services, signal } = run;
  const unread = await pagesToRead(run);
  const { chat } = await modelsForJob(run, { ...input, purpose: "pages", ability: readsPages });
  if (!chat?.seesSlides) throw new FinalFailure("No model can read pages for this course right now.");
  const isWanted = () =>
    read(
      async (db) => (await materialOf(db, input)) !== undefined && (!input.isAutomatic || readsNewPages(db)),
    );
  for (let first = 0; first < unread.length; first += pagesAtOnce) {
    const pages = unread.slice(first, first + pagesAtOnce);
    const path = await services.blobs.localPath(input.sha256);
    for (const [at, png] of (
      await pagePictures(services.documents, path, { pages, pixels }, signal)
    ).entries()) {
      if (!(await isWanted())) return;
      run.progress((first + at) / unread.length, `Page ${first + at + 1} of ${unread.length}`);
      const markdown = await readPage(chat, png, signal).catch((error: unknown) => {
        if (isUnusableReply(error)) return null;
        throw error;
      });
      if (markdown !== null) await run.save({ page: pages[at] ?? 0, markdown });
    }
  }
}

async function pagesToRead({ input, read, services: { blobs, documents }, signal }: Run): Promise<number[]> {
  const unread = await read(async (db) => {
    const material = await materialOf(db, input);
    return material === undefined ? [] : unreadPagesOf(db, material);
  });
  if (!input.isAutomatic || unread.length === 0) return unread;
  const options = { purpose: "text", onPassages: async () => true, signal } as const;
  const { formulaPages } = await documents.readPassages(
    await blobs.localPath(input.sha256),
    "application/pdf",
    options,
  );
  return unread.filter((page) => formulaPages?.includes(page));
}

/** Undefined if it was removed, or has another file. */
function materialOf(db: Kysely<MaterialsTables>, { materialId, sha256 }: Input) {
  return db
    .selectFrom("materials")
    .selectAll()
    .where("id", "=", materialId)
    .where("sha256", "=", sha256)
    .where("removed_at", "is", null)
    .executeTakeFirst();
}

/** Announces that the material has changed. Search then indexes the whole file again, so this is only done at the end of the job. */
async function announce({
  tx,
  emit,
  input,
}: Step<MaterialsTables> & { readonly input: Input }): Promise<void> {
  const material = await materialOf(tx, input);
  if (material !== undefined)
    emit(materialUpdated, { materialId: material.id, courseId: material.course_id });
}
