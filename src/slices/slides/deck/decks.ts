/** What the operations and jobs of a deck share. */
import type { Kysely } from "kysely";
import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import type { Step } from "#kernel/declare/step.ts";
import { withdrawJob } from "#kernel/jobs/job-admin.ts";
import { titleLengthMax } from "../content/slide.ts";
import { ThemeName } from "../content/themes.ts";
import type { DeckRow, SlidesTables } from "../tables.ts";

export const deckTitleField = lineField(titleLengthMax, "The title of the deck.");

export const Deck = z
  .object({
    deckId: z.string(),
    courseId: z.string(),
    title: z.string(),
    theme: ThemeName,
    stage: z.enum(["outline", "slides"]),
    version: z.int(),
    updatedAt: z.int().meta({ description: "Milliseconds UTC." }),
  })
  .meta({ id: "Deck", description: "A slide deck." });
export type Deck = z.output<typeof Deck>;

const stageOf = (row: DeckRow) => (row.outline === null ? "slides" : "outline");

export function deckOf(row: DeckRow): Deck {
  return {
    deckId: row.id,
    courseId: row.course_id,
    title: row.title,
    theme: row.theme,
    stage: stageOf(row),
    version: row.version,
    updatedAt: row.updated_at,
  };
}

export const stageRefusals = { wrong_stage: "failed_precondition" } as const;

export function requireStage(row: DeckRow, stage: Deck["stage"]): void {
  if (stageOf(row) === stage) return;
  throw new Refusal(
    "wrong_stage",
    stage === "slides"
      ? "Write the slides from the outline first."
      : "This deck already has slides. Edit those instead.",
  );
}

/** The deck, unless it was deleted. */
export function findDeck(db: Kysely<SlidesTables>, deckId: string): Promise<DeckRow | undefined> {
  return db
    .selectFrom("slide_decks")
    .selectAll()
    .where("id", "=", deckId)
    .where("removed_at", "is", null)
    .executeTakeFirst();
}

/** A deck has one writing job at a time. This cancels the current one, and records the next. */
export async function replaceJob(
  { tx, now }: Step<SlidesTables>,
  deck: DeckRow,
  jobId: string | null,
): Promise<void> {
  if (deck.job_id !== null) await withdrawJob(tx, deck.job_id, now);
  await tx.updateTable("slide_decks").set({ job_id: jobId }).where("id", "=", deck.id).execute();
}
