/** What the operations on slides share. */
import type { Kysely } from "kysely";
import { z } from "zod";
import type { Actor } from "#kernel/declare/actor.ts";
import type { Step } from "#kernel/declare/step.ts";
import { changedBy } from "#slices/courses/api.ts";
import type { OutlineEntry } from "../content/outline.ts";
import { kindOf, type Slide, SlideRepair, slidesMax } from "../content/slide.ts";
import type { DeckRow, SlideRow, SlidesTables } from "../tables.ts";

type Db = Kysely<SlidesTables>;

export const positionField = z
  .int()
  .min(0)
  .max(slidesMax)
  .meta({ description: "The position in the deck, from 0." });

export const SlideSummary = z
  .object({
    slideId: z.string(),
    title: z.string(),
    version: z.int().meta({ description: "Changes with what the slide says." }),
    isLocked: z.boolean().meta({ description: "Locked slides are never regenerated." }),
    isWaiting: z.boolean().meta({ description: "Whether it's about to be written." }),
    isWritten: z.boolean(),
    repairs: z.array(SlideRepair).meta({ description: "What was repaired when it was written." }),
  })
  .meta({ id: "SlideSummary" });

export const summaryColumns = ["id", "title", "version", "locked", "wish", "repairs"] as const;

/** The first version of every slide is only its plan. */
const plannedVersion = 1;

export function summaryOf(
  row: Pick<SlideRow, (typeof summaryColumns)[number]>,
): z.output<typeof SlideSummary> {
  return {
    slideId: row.id,
    title: row.title,
    version: row.version,
    isLocked: row.locked,
    isWaiting: row.wish !== null,
    isWritten: row.version > plannedVersion,
    repairs: row.repairs,
  };
}

/** The slides of a deck, in order. */
export function slidesOf(db: Db, deckId: string) {
  return db.selectFrom("slides").where("deck_id", "=", deckId).orderBy("position");
}

export async function countSlides(db: Db, deckId: string): Promise<number> {
  return (await slidesOf(db, deckId).select("position").execute()).length;
}

/** A slide that waits to be written. */
export function newSlide(
  { newId, actor, now }: Step<SlidesTables> & { readonly actor: Actor },
  deck: DeckRow,
  position: number,
  entry: OutlineEntry,
): SlideRow {
  return {
    id: newId(),
    course_id: deck.course_id,
    deck_id: deck.id,
    position,
    title: entry.title,
    entry,
    content: null,
    previous: null,
    repairs: [],
    locked: false,
    wish: "",
    version: plannedVersion,
    updated_by: changedBy(actor),
    updated_at: now,
  };
}

/** What changes when a person writes a slide. Its plan follows, so that regenerating keeps the new title and kind. */
export function editOf(row: SlideRow, slide: Slide) {
  const entry: OutlineEntry = { ...row.entry, title: slide.title, kind: kindOf(slide) };
  return {
    title: slide.title,
    entry,
    content: slide,
    previous: row.content,
    repairs: [],
    wish: null,
  };
}

/** Moves the slides at the positions `from` through `to` by one. */
export async function shiftSlides(
  tx: Db,
  deckId: string,
  { from, to = slidesMax, by }: { readonly from: number; readonly to?: number; readonly by: 1 | -1 },
): Promise<void> {
  await tx
    .updateTable("slides")
    .set((each) => ({ position: each("position", "+", by) }))
    .where("deck_id", "=", deckId)
    .where("position", ">=", from)
    .where("position", "<=", to)
    .execute();
}
