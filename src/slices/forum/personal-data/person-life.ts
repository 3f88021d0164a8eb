/** Deletes someone's questions with their account. Answers by instructors stay, without a name. */
import { personLifeFor, rowErasureFor } from "#kernel/declare/person-life.ts";
import type { ForumTables } from "../tables.ts";
import { eraseReply, eraseAttachment, eraseThread, eraseSame } from "./erase-person.ts";
import { askedThreads, attachedFiles, writtenReplies } from "./export-person.ts";
import { mergeInForum } from "./merge-person.ts";

/** The ballot still counts, or the change in the totals would reveal it. */
const disown = rowErasureFor<ForumTables>()(async ({ tx, newId }, [id = ""]) => {
  await tx.updateTable("forum_ballots").set({ person_id: newId() }).where("id", "=", id).execute();
  return false;
});

const marks = {
  key: ["id"],
  theirs: ["person_id"],
  unique: [["course_id", "post_id", "person_id"]],
} as const;

export const forumPerson = personLifeFor<ForumTables>()({
  merge: mergeInForum,
  tables: {
    threads: { key: ["id"], theirs: ["asker_id"], shown: { by: askedThreads.name }, erase: eraseThread },
    replies: {
      key: ["id"],
      theirs: ["author_id"],
      authored: ["endorsed_by"],
      shown: { by: writtenReplies.name },
      erase: eraseReply,
    },
    same_questions: {
      key: ["thread_id", "person_id"],
      theirs: ["person_id"],
      shown: "Questions marked as theirs too",
      erase: eraseSame,
    },
    thread_revisions: { key: ["id"], authored: ["written_by"] },
    thread_answering: {
      key: ["thread_id", "person_id"],
      theirs: ["person_id"],
      shown: { never: "only shows for a minute that someone is writing an answer" },
    },
    thread_attachments: {
      key: ["id"],
      theirs: ["added_by"],
      shown: { by: attachedFiles.name },
      erase: eraseAttachment,
    },
    forum_settings: { key: ["course_id"], authored: ["updated_by"] },
    forum_votes: { ...marks, shown: "Posts marked as helpful" },
    forum_follows: { ...marks, shown: "Followed threads" },
    forum_ballots: { ...marks, shown: "Votes in polls", isPrivate: true, disown },
  },
  sections: [askedThreads, writtenReplies, attachedFiles],
});
