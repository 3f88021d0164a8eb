/** Everything that belongs to the forum slice. */

import { approvedAnswers } from "#contributions/approved-answers.ts";
import { lastActive } from "#contributions/last-active.ts";
import { news, unansweredQuestions } from "#contributions/news.ts";
import { isPerson, type Question } from "#kernel/declare/policy.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { askSameQuestion } from "./ask-same-question.ts";
import { addAttachment } from "./attachments/add-attachment.ts";
import { dropUnsent } from "./attachments/drop-unsent.ts";
import { getAttachment } from "./attachments/get-attachment.ts";
import { closeThread } from "./close-thread.ts";
import { forumLife } from "./course-life.ts";
import { createThread } from "./create-thread.ts";
import { deleteReply } from "./deleting/delete-reply.ts";
import { deleteThread } from "./deleting/delete-thread.ts";
import { discussionsChoice } from "./discussions/course-parts.ts";
import { followThread } from "./discussions/follow-thread.ts";
import { getForumHealth } from "./discussions/get-forum-health.ts";
import { getForumSettings } from "./discussions/get-forum-settings.ts";
import { discussionFiles, discussionPrompts } from "./discussions/graded-replies.ts";
import { moderatedPosts } from "./discussions/moderated.ts";
import { organizeThread } from "./discussions/organize-thread.ts";
import { discussionsOfWork, portableDiscussions } from "./discussions/portable.ts";
import { startDiscussion } from "./discussions/start-discussion.ts";
import { updateForumSettings } from "./discussions/update-forum-settings.ts";
import { voteForPost } from "./discussions/vote-for-post.ts";
import { voteInPoll } from "./discussions/vote-in-poll.ts";
import { followWorkTitle, gradedDiscussions } from "./discussions/work-title.ts";
import { editThread } from "./edit-thread.ts";
import { followUpThread } from "./follow-up-thread.ts";
import { getThread } from "./get-thread.ts";
import { indexedThreads } from "./indexed.ts";
import { listRevisions } from "./list-revisions.ts";
import { listThreads } from "./list-threads.ts";
import { mergeThreads } from "./merge-threads.ts";
import { migrations } from "./migrations.ts";
import { forumNotifications } from "./notifications.ts";
import { forumPerson } from "./personal-data/person-life.ts";
import { answersSince, lastPosted, waitingThreads } from "./recent.ts";
import { reopenThread } from "./reopen-thread.ts";
import { announceAnswering } from "./replies/announce-answering.ts";
import { approvedForumAnswers } from "./replies/approved.ts";
import { editReply } from "./replies/edit-reply.ts";
import { endorseReply } from "./replies/endorse-reply.ts";
import { indexedEndorsedAnswers } from "./replies/endorsed.ts";
import { replyToThread } from "./replies/reply-to-thread.ts";
import { setThreadVisibility } from "./set-thread-visibility.ts";
import { staffReplies } from "./staff-replies.ts";
import { threadSubject } from "./subjects.ts";
import { forumTables } from "./tables.ts";
import { forumActs, forumThings } from "./things.ts";
import { unmergeThread } from "./unmerge-thread.ts";

type Audience = { readonly visibility: string };

export const forumSlice = {
  name: "forum",
  grpcService: "QueriesService",
  uses: ["identity", "courses", "activities", "materials", "assignments", "moderation"],
  summary: "The forum: questions, discussions and their replies.",
  operations: [
    createThread,
    listThreads,
    getThread,
    replyToThread,
    closeThread,
    reopenThread,
    followUpThread,
    askSameQuestion,
    endorseReply,
    editThread,
    editReply,
    listRevisions,
    setThreadVisibility,
    mergeThreads,
    unmergeThread,
    announceAnswering,
    addAttachment,
    getAttachment,
    getForumSettings,
    updateForumSettings,
    startDiscussion,
    voteForPost,
    voteInPoll,
    followThread,
    organizeThread,
    getForumHealth,
    deleteThread,
    deleteReply,
  ],
  staysOpen: [
    {
      reason: "The forum's page, which then only lists their private questions.",
      only: [listThreads, getForumSettings, addAttachment],
    },
    {
      reason: "Private questions to instructors, such as about a mistake in the task.",
      only: [createThread, getThread, followUpThread, editThread, closeThread, reopenThread],
      when: ({ row }: { row?: Audience }, { input }: Question<Audience>) =>
        (row ?? input).visibility === "staff",
    },
    {
      reason: "The files of their own questions.",
      only: [getAttachment],
      when: ({ row }: { row: { added_by: string } }, { actor }) => isPerson(actor, row.added_by),
    },
  ],
  migrations,
  schedules: [dropUnsent],
  subscribers: [followWorkTitle],
  withinSections: [
    {
      reason: "The forum is for the whole course.",
      only: [
        listThreads,
        getThread,
        replyToThread,
        closeThread,
        reopenThread,
        endorseReply,
        editThread,
        editReply,
        deleteThread,
        deleteReply,
        listRevisions,
        setThreadVisibility,
        mergeThreads,
        unmergeThread,
        announceAnswering,
        addAttachment,
        getAttachment,
        getForumSettings,
        startDiscussion,
        voteForPost,
        voteInPoll,
        followThread,
        followUpThread,
        organizeThread,
        getForumHealth,
      ],
    },
  ],
  openInExamRoom: [
    {
      reason: "Asking staff in private. The replies appear in the attempt.",
      only: [createThread],
      alsoFor: "other_sign_ins",
      when: (_found, { input }: Question<Audience>) => input.visibility === "staff",
    },
  ],
  tables: forumTables,
  things: forumThings,
  course: forumLife,
  person: forumPerson,
  contributes: [
    discussionPrompts,
    gradedDiscussions,
    staffReplies,
    discussionFiles,
    discussionsOfWork,
    ...forumActs,
    ...forumNotifications,
    indexedThreads,
    indexedEndorsedAnswers,
    ...moderatedPosts,
    discussionsChoice,
    portableDiscussions,
    news({ kind: "answer", about: threadSubject, since: answersSince }),
    unansweredQuestions(waitingThreads),
    lastActive({ kinds: ["thread"], read: lastPosted }),
    approvedAnswers(approvedForumAnswers),
  ],
} as const satisfies Slice;
