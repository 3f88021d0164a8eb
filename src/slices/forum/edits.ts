/** Edits questions and answers, and keeps earlier versions. */
import { Refusal } from "#kernel/declare/errors.ts";
import { editsMax } from "./schema.ts";
import type { ThreadRevisionsTable } from "./tables.ts";
import type { Db } from "./threads.ts";

/** Refuses with `edited_meanwhile` if the text has changed since the author saw it, and after too many edits. */
export function requireEditable(version: number, seen: number): void {
  if (version !== seen)
    throw new Refusal(
      "edited_meanwhile",
      "This text was edited in the meantime, perhaps in another window. Reload to see the latest version.",
      {
        kind: "conflict",
      },
    );
  if (version > editsMax)
    throw new Refusal(
      "too_many_edits",
      `A text can be edited at most ${editsMax} times. Add a new message instead.`,
    );
}

/** What a moderator hid stays as they saw it, so that showing it again holds no surprise. */
export function requireNotHidden(isHidden: boolean): void {
  if (isHidden) throw new Refusal("thread_hidden", "A moderator hid this post, so it can't be changed.");
}

/** Reasons to refuse an edit, apart from its policy. */
export const editRefusals = {
  edited_meanwhile: "conflict",
  too_many_edits: "failed_precondition",
  thread_hidden: "failed_precondition",
} as const;

/** Keeps the current text as an earlier version. */
export async function keepRevision(tx: Db, revision: ThreadRevisionsTable): Promise<void> {
  await tx.insertInto("thread_revisions").values(revision).execute();
}
