/** The job that writes the drafts that a generation still lacks. Each is saved immediately, so the review can begin. */
import type { Kysely } from "kysely";
import { z } from "zod";
import { systemRandom } from "#base/random.ts";
import { focusOn } from "#engines/text-analysis/focus.ts";
import { type Job, type JobType, lanes } from "#kernel/declare/job.ts";
import { placeAddress } from "#shared/place-address.ts";
import { modelsForJob, type NoModelReason } from "#slices/language-models/api.ts";
import { materialSubject, quoteStudents } from "#slices/materials/api.ts";
import { type IndexedPassage, passagesOfSources } from "#slices/search/api.ts";
import { draftsWritten } from "../events.ts";
import { NewItem } from "../schema.ts";
import type { Asked } from "../stored-values.ts";
import { job, type QuestionBankTables } from "../tables.ts";
import { countDrafts, draftsOf, findGeneration, updateGeneration } from "./generations.ts";
import { loadGuideReview } from "./guide-reviews.ts";
import type { DraftSource, DraftState } from "./schema.ts";
import type { ItemDraftsTable, ItemGenerationsTable } from "./tables.ts";
import { questionsTrial } from "./trial.ts";
import type { Flaw } from "./writing/checks.ts";
import { contentOf } from "./writing/content-of.ts";
import type { Question } from "./writing/question.ts";
import { writeQuestions } from "./writing/write-questions.ts";

/** New questions are compared with this many of the newest drafts, and as many items. */
const comparedMax = 500;

const Order = z.object({ generationId: z.string(), courseId: z.string(), personId: z.string() });
type Order = z.output<typeof Order>;
type Chunk =
  | { draft: Pick<ItemDraftsTable, "item" | "source" | "asked" | "model"> }
  | { flaw: Flaw }
  | { reason: NoModelReason };

export const writeDrafts: Job & JobType<Order> = job<Order, { wanted: number | null }, Chunk>({
  name: "question-bank.writeDrafts",
  title: "Generate questions",
  lane: lanes.inference,
  where: "anyNode",
  inputSchema: Order,
  async run(run) {
    const { input, read, save, progress, signal } = run;
    const row = await read((db) => findGeneration(db, input.generationId));
    if (row?.job_id !== run.jobId) return { wanted: null };
    const { wanted, course_id: courseId } = row;
    let done = await read((db) => countDrafts(db, row.id));
    const report = () => progress(done / wanted, `${done} of ${wanted} questions`);
    report();
    const all = await passagesOfSources(run, {
      courseId,
      kind: materialSubject.kind,
      sourceIds: row.material_ids,
    });
    const passages = await focusOn(all, row.topic);
    const quotesOthers = await read((db) => quoteStudents(db, courseId, passages));
    const use = { ...input, purpose: "questions", ability: questionsTrial.trial.ability, quotesOthers };
    const models = row.uses_model ? await modelsForJob(run, use) : null;
    if (models?.reason) await save({ reason: models.reason });
    const writing = {
      passages,
      asked: await read((db) => askedBefore(db, row, ["accepted", "rejected"])),
      review: (await read((db) => loadGuideReview(db, run.services.slices, courseId)))?.terms,
      embedder: run.services.embedder,
      random: systemRandom,
      signal,
    };
    for await (const outcome of writeQuestions(writing, {
      chat: models?.chat ?? null,
      isStrong: models?.can("tools") ?? false,
      count: wanted - done,
    })) {
      if (outcome.kind === "question") {
        await save({ draft: { ...columnsOf(outcome.question, row), model: outcome.model } });
        done++;
        report();
      } else await save(outcome);
    }
    return { wanted };
  },
  async save(step) {
    const { tx, newId, input, chunk } = step;
    const row = await findGeneration(tx, input.generationId);
    if (row === undefined) return;
    if ("reason" in chunk) return updateGeneration(step, row.id, { no_model_reason: chunk.reason });
    if ("flaw" in chunk) {
      const { dropped } = row;
      dropped[chunk.flaw] = (dropped[chunk.flaw] ?? 0) + 1;
      return updateGeneration(step, row.id, { dropped });
    }
    const position = await countDrafts(tx, row.id);
    await tx
      .insertInto("item_drafts")
      .values({
        ...chunk.draft,
        id: newId(),
        course_id: row.course_id,
        generation_id: row.id,
        position,
        state: "waiting",
      })
      .execute();
  },
  async finish(step) {
    const { tx, enqueue, emit, input, result } = step;
    const row = await findGeneration(tx, input.generationId);
    if (row === undefined || result.wanted === null) return;
    // Someone asked for a replacement in the meantime.
    const wantsMore = row.wanted > result.wanted;
    await updateGeneration(step, row.id, { job_id: wantsMore ? await enqueue(writeDrafts, input) : null });
    emit(draftsWritten, input);
  },
  isAwaited: async (db, { generationId }, jobId) =>
    (await findGeneration(db, generationId))?.job_id === jobId,
});

/**
 * The questions that must not be repeated: the bank's, other generations' drafts that are in one of `states`, and all drafts of
 * this generation.
 */
export async function askedBefore(
  db: Kysely<QuestionBankTables>,
  { id, course_id }: Pick<ItemGenerationsTable, "course_id"> & { readonly id: string | null },
  states: readonly DraftState[],
): Promise<Asked[]> {
  const items = await db
    .selectFrom("items")
    .select("search_key")
    .where("course_id", "=", course_id)
    .where("archived_at", "is", null)
    .orderBy("id", "desc")
    .limit(comparedMax)
    .execute();
  const others = await db
    .selectFrom("item_drafts")
    .select("asked")
    .where("course_id", "=", course_id)
    .$if(id !== null, (query) => query.where("generation_id", "!=", id))
    .where("state", "in", states)
    .orderBy("id", "desc")
    .limit(comparedMax)
    .execute();
  const own = id === null ? [] : await draftsOf(db, id).select("asked").execute();
  return [
    ...items.map(({ search_key }) => ({ text: search_key, key: "", quote: "" })),
    ...[...others.reverse(), ...own].map(({ asked }) => asked),
  ];
}

/** A question as a draft stores it. `cited` are all passages that its writer has named. */
export function columnsOf(
  question: Question,
  row: Pick<ItemGenerationsTable, "course_id" | "title">,
  cited: readonly IndexedPassage[] = [],
) {
  const { text, key, quote, passage } = question;
  function stored({ sourceId, title, heading, place, markdown }: IndexedPassage, words?: string) {
    const path = placeAddress(materialSubject.path({ courseId: row.course_id, id: sourceId }), place, words);
    return { title, heading, place, path, markdown };
  }
  const others = [...new Set(cited)].filter((each) => each !== passage).map((each) => stored(each));
  const item = NewItem.parse({
    content: contentOf(question, systemRandom),
    category: [row.title],
    tags: ["generated"],
  });
  return {
    item,
    source: { ...stored(passage, quote), quote, others } satisfies DraftSource,
    asked: { text, key, quote } satisfies Asked,
  };
}
