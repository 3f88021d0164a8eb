/** The jobs that write an outline and slides. Each slide is saved as soon as it's written. */
import { z } from "zod";
import { chatModel } from "#engines/language-models/chat-model.ts";
import { type ChatModel, ModelFailure } from "#engines/language-models/port.ts";
import { type AnyNodeRun, lanes } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import { nextVersion } from "#slices/courses/api.ts";
import { modelsForJob, type NoModelReason } from "#slices/language-models/api.ts";
import { materialSubject, quoteStudents } from "#slices/materials/api.ts";
import { loadGuideReview } from "#slices/question-bank/api.ts";
import { passagesOfSources } from "#slices/search/api.ts";
import { deckFailed, deckWritten } from "../events.ts";
import { slidesOf } from "../slides/slides.ts";
import { type DeckRow, job, type SlideRow, type SlidesTables } from "../tables.ts";
import { slidesTrial } from "../trial.ts";
import type { Writer } from "../writing/writer.ts";
import { findDeck } from "./decks.ts";

const Order = z.object({ deckId: z.string(), courseId: z.string(), personId: z.string() });
type Order = z.output<typeof Order>;
type Run = AnyNodeRun<SlidesTables, Order, never>;

/** Null if the deck no longer waits for this job, as when an admin runs a canceled one again. */
async function begin(run: Run): Promise<{ deck: DeckRow; writer: Writer } | null> {
  const { deckId, courseId, personId } = run.input;
  const deck = await run.read((db) => findDeck(db, deckId));
  if (deck?.job_id !== run.jobId) return null;
  run.progress(0, "Reading the materials");
  const passages = await passagesOfSources(run, {
    courseId,
    kind: materialSubject.kind,
    sourceIds: deck.material_ids,
  });
  const models = await modelsForJob(run, {
    personId,
    courseId,
    purpose: "slides",
    ability: slidesTrial.trial.ability,
    quotesOthers: await run.read((db) => quoteStudents(db, courseId, passages)),
  });
  const review = await run.read((db) => loadGuideReview(db, run.services.slices, courseId));
  const chat = models.chat ?? failingModel(models.reason);
  return {
    deck,
    writer: {
      chat,
      isStrong: models.can("tools"),
      passages,
      review,
      prompt: deck.prompt,
      signal: run.signal,
    },
  };
}

/** Replaces a model that is down or over its budget, so that each slide says why it was made without it. */
function failingModel(reason: NoModelReason | null): ChatModel | null {
  if (reason !== "down" && reason !== "limit_reached") return null;
  const refuse = () => {
    throw new ModelFailure(reason === "down" ? "down" : "not_allowed");
  };
  return chatModel(refuse, { name: "", seesImages: false });
}

async function fail({
  input: { deckId, courseId, personId },
  emit,
  newId,
}: Step<SlidesTables> & { readonly input: Order }) {
  emit(deckFailed, { deckId, courseId, personId, runId: newId() });
}

export const outlineJob = job<
  Order & { slideCount: number },
  { written: Pick<DeckRow, "outline" | "repairs"> | null }
>({
  name: "slides.planDeck",
  title: "Write the outline of a deck",
  lane: lanes.inference,
  where: "anyNode",
  inputSchema: Order.extend({ slideCount: z.int() }),
  async run(run) {
    const begun = await begin(run);
    if (begun === null) return { written: null };
    run.progress(0.3, "Planning the slides");
    const { writeOutline } = await import("../writing/write-outline.ts");
    const { outline, repairs } = await writeOutline(begun.writer, {
      title: begun.deck.title,
      slideCount: run.input.slideCount,
    });
    return { written: { outline, repairs } };
  },
  async finish({ tx, now, input, result: { written } }) {
    const deck = await findDeck(tx, input.deckId);
    if (deck === undefined || written === null) return;
    await tx
      .updateTable("slide_decks")
      .set({ ...written, ...nextVersion(deck, input.personId, now), job_id: null })
      .where("id", "=", deck.id)
      .execute();
  },
  fail,
});

const keptFigure = { what: "Kept the slide as it was", why: "Images can't be regenerated." };

type WrittenSlide = Pick<SlideRow, "id" | "version" | "title" | "content" | "repairs">;

export const slidesJob = job<Order, { count: number | null }, WrittenSlide>({
  name: "slides.fillSlides",
  title: "Write slides",
  lane: lanes.inference,
  where: "anyNode",
  inputSchema: Order,
  async run(run) {
    const begun = await begin(run);
    if (begun === null) return { count: null };
    const { writeSlide } = await import("../writing/write-slide.ts");
    const waiting = await run.read((db) =>
      slidesOf(db, begun.deck.id).selectAll().where("wish", "is not", null).execute(),
    );
    let done = run.chunksSaved;
    const count = done + waiting.length;
    for (const { id, version, entry, content: previous, wish } of waiting) {
      run.progress(done / count, `Slide ${++done} of ${count}`);
      const again = previous === null ? undefined : { previous, wish: wish ?? "" };
      const { slide, repairs } = previous?.figure
        ? { slide: previous, repairs: [keptFigure] }
        : await writeSlide(begun.writer, entry, again);
      await run.save({
        id,
        version,
        title: slide.title,
        content: slide,
        repairs,
      });
    }
    return { count };
  },
  async save({ tx, now, input, chunk: { id, ...written } }) {
    await tx
      .updateTable("slides")
      .set((each) => ({
        ...written,
        ...nextVersion(written, input.personId, now),
        previous: each.ref("content"),
        wish: null,
      }))
      .where("id", "=", id)
      // If someone has edited or locked the slide in the meantime, that cleared `wish`, and the slide must not be overwritten.
      .where("wish", "is not", null)
      .execute();
  },
  async finish({ tx, now, input, result: { count }, emit, newId }) {
    if (count === null) return;
    await tx
      .updateTable("slide_decks")
      .set({ job_id: null, updated_at: now })
      .where("id", "=", input.deckId)
      .execute();
    // A single slide needs no notification, because people wait for it on the page.
    if (count > 1) emit(deckWritten, { ...input, runId: newId() });
  },
  fail,
});
