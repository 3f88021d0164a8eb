import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { changedBy, idField } from "#slices/courses/api.ts";
import { addItems, addingRefusals, checkMath } from "../bank/add-items.ts";
import { NewItem } from "../schema.ts";
import { operation, type QuestionBankTables } from "../tables.ts";
import { countDrafts, updateGeneration } from "./generations.ts";
import { reviewsDraft } from "./policy.ts";
import { draftsMax, ItemDraft } from "./schema.ts";
import type { ItemGenerationsTable } from "./tables.ts";
import { writeDrafts } from "./write-drafts.ts";

const stateAfter = { accept: "accepted", reject: "rejected", replace: "rejected", undo: "waiting" } as const;

/** The only way from a draft into the bank. It takes one draft, because each needs a person's look. */
export const reviewDraft = operation({
  name: "question-bank.reviewDraft",
  summary: "Accepts a generated question into the question bank, rejects or replaces it, or undoes that.",
  kind: "command",
  input: z.strictObject({
    draftId: idField("the draft"),
    decision: z.enum(["accept", "reject", "replace", "undo"]).meta({
      description:
        "`replace` rejects it and generates another. `undo` archives the question if it was accepted.",
    }),
    item: NewItem.optional().meta({ description: "Your edited question, to accept instead." }),
  }),
  output: ItemDraft.pick({ state: true, itemId: true }),
  policy: reviewsDraft,
  refusals: {
    ...addingRefusals,
    already_reviewed: "failed_precondition",
    too_many_drafts: "failed_precondition",
  },
  prepare: ({ input, found }) =>
    checkMath(input.decision === "accept" ? (input.item ?? found.row.item).content : undefined),
  async handle(context) {
    const {
      tx,
      now,
      actor,
      input: { decision, item: edited },
      found: { row, parent },
    } = context;
    const [state, by] = [stateAfter[decision], changedBy(actor)];
    if (edited !== undefined && decision !== "accept")
      throw invalidField("item", "Only send a question when you accept it.");
    if (row.state !== "waiting" && decision !== "undo")
      throw new Refusal(
        "already_reviewed",
        `This question was already ${row.state === "accepted" ? "accepted" : "rejected"}. Undo that first.`,
      );
    const item: NewItem = edited ?? row.item;
    let itemId = edited === undefined ? row.item_id : null;
    if (itemId === null && state === "accepted")
      [itemId = null] = await addItems(context, {
        courseId: row.course_id,
        by,
        items: [item],
        isMathChecked: true,
      });
    else if (state === "accepted" || row.state === "accepted")
      await tx
        .updateTable("items")
        .set({ archived_at: state === "accepted" ? null : now })
        .where("id", "=", itemId)
        .execute();
    await tx
      .updateTable("item_drafts")
      .set({ state, item, item_id: itemId })
      .where("id", "=", row.id)
      .execute();
    await updateGeneration(
      context,
      parent.id,
      decision === "replace" ? await oneMore(context, parent, by) : {},
    );
    return { state, itemId: state === "accepted" ? itemId : null };
  },
});

/** A generation has one job at a time, so that two can't write the same question. */
async function oneMore(
  { tx, enqueue }: Step<QuestionBankTables>,
  row: ItemGenerationsTable,
  personId: string,
) {
  const wanted = (row.job_id === null ? await countDrafts(tx, row.id) : row.wanted) + 1;
  if (wanted > draftsMax)
    throw new Refusal("too_many_drafts", `A set can have ${draftsMax} drafts. Generate a new one.`);
  const order = { generationId: row.id, courseId: row.course_id, personId };
  return { wanted, job_id: row.job_id ?? (await enqueue(writeDrafts, order)) };
}
