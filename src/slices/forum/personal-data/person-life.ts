/** Deletes someone's questions with their account. Answers by instructors stay, without a name. */
import { personLifeFor, rowErasureFor } from "#kernel/declare/person-life.ts";
import type { ForumTables } from "../tables.ts";
import { eraseAttachment, eraseReply, eraseSame, eraseThread } from "./erase-person.ts";
import { askedThreads, attachedFiles, writtenReplies } from "./export-person.ts";
import { mergeInForum } from "./merge-person.ts";

/** Gives an erased person's ballot a random owner instead of deleting it, because the change in the totals would reveal their vote. */
const disown = rowErasureFor<ForumTables>()(async ({ tx, newId }, [id = ""]) => {
  await tx.updateTable("forum_ballots").set({ person_id: newId() }).where("id", "=", id).execute();
  return false;
});

export const forumPerson = personLifeFor<ForumTables>()({
  merge: mergeInForum,
  erase: {
    threads: eraseThread,
    replies: eraseReply,
    same_questions: eraseSame,
    thread_attachments: eraseAttachment,
  },
  disown: { forum_ballots: disown },
  sections: [askedThreads, writtenReplies, attachedFiles],
});
