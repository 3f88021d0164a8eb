/** Merges two accounts of one person in questions: they can't say "me too" twice, or to their own question. */
import type { AccountMerge } from "#kernel/declare/person-life.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { ForumTables } from "../tables.ts";

const rowsPerStep = 100;

/** Removes the next entries that would count one person twice. Returns whether there are more. */
export async function mergeInForum(
  { tx }: Step<ForumTables>,
  { from, into }: AccountMerge,
): Promise<boolean> {
  const both = [from, into];
  const doubled = await tx
    .selectFrom("same_questions")
    .innerJoin("threads", "threads.id", "same_questions.thread_id")
    .select(["same_questions.thread_id as threadId", "same_questions.person_id as personId"])
    .where("same_questions.person_id", "in", both)
    .where((each) =>
      each.or([
        each("threads.asker_id", "in", both),
        each.and([
          each("same_questions.person_id", "=", from),
          each.exists(
            each
              .selectFrom("same_questions as kept")
              .select("kept.thread_id")
              .whereRef("kept.thread_id", "=", "same_questions.thread_id")
              .where("kept.person_id", "=", into),
          ),
        ]),
      ]),
    )
    .limit(rowsPerStep)
    .execute();
  for (const { threadId, personId } of doubled) {
    await tx
      .deleteFrom("same_questions")
      .where("thread_id", "=", threadId)
      .where("person_id", "=", personId)
      .execute();
    await tx
      .updateTable("threads")
      .set((each) => ({ same_count: each("same_count", "-", 1) }))
      .where("id", "=", threadId)
      .execute();
  }
  return doubled.length === rowsPerStep;
}
