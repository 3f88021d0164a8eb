/** Everything that belongs to the queries slice. */

import { approvedAnswers } from "#contributions/approved-answers.ts";
import { news, unansweredQuestions } from "#contributions/news.ts";
import { lastActive } from "#contributions/work.ts";
import { isPerson, type Question } from "#kernel/declare/policy.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { announceAnswering } from "./answers/announce-answering.ts";
import { answerQuery } from "./answers/answer-query.ts";
import { approvedQueryAnswers } from "./answers/approved.ts";
import { editAnswer } from "./answers/edit-answer.ts";
import { endorseAnswer } from "./answers/endorse-answer.ts";
import { indexedEndorsedAnswers } from "./answers/endorsed.ts";
import { askSameQuery } from "./ask-same-query.ts";
import { addAttachment } from "./attachments/add-attachment.ts";
import { dropUnsent } from "./attachments/drop-unsent.ts";
import { getAttachment } from "./attachments/get-attachment.ts";
import { closeQuery } from "./close-query.ts";
import { queriesLife } from "./course-life.ts";
import { createQuery } from "./create-query.ts";
import { deleteAnswer } from "./deleting/delete-answer.ts";
import { deleteQuery } from "./deleting/delete-query.ts";
import { editQuery } from "./edit-query.ts";
import { followUpQuery } from "./follow-up-query.ts";
import { discussionsChoice } from "./forum/course-parts.ts";
import { followQuery } from "./forum/follow-query.ts";
import { getForumHealth } from "./forum/get-forum-health.ts";
import { getForumSettings } from "./forum/get-forum-settings.ts";
import { discussionFiles } from "./forum/graded-replies.ts";
import { moderatedPosts } from "./forum/moderated.ts";
import { organizeQuery } from "./forum/organize-query.ts";
import { portableDiscussions } from "./forum/portable.ts";
import { startDiscussion } from "./forum/start-discussion.ts";
import { updateForumSettings } from "./forum/update-forum-settings.ts";
import { voteForPost } from "./forum/vote-for-post.ts";
import { voteInPoll } from "./forum/vote-in-poll.ts";
import { getQueries } from "./get-queries.ts";
import { getQuery } from "./get-query.ts";
import { indexedQueries } from "./indexed.ts";
import { listRevisions } from "./list-revisions.ts";
import { mergeQueries } from "./merge-queries.ts";
import { queries } from "./migrations/0001-queries.ts";
import { forTheClass } from "./migrations/0002-for-the-class.ts";
import { forum } from "./migrations/0003-forum.ts";
import { queriesNotifications } from "./notifications.ts";
import { queriesPerson } from "./personal-data/person-life.ts";
import { answersSince, lastAsked, waitingQueries } from "./recent.ts";
import { reopenQuery } from "./reopen-query.ts";
import { setQueryVisibility } from "./set-query-visibility.ts";
import { querySubject } from "./subjects.ts";
import { queriesTables } from "./tables.ts";

import { queriesActs, queriesThings } from "./things.ts";
import { unmergeQuery } from "./unmerge-query.ts";

type Audience = { readonly visibility: string };

export const queriesSlice = {
  name: "queries",
  grpcService: "QueriesService",
  summary: "The forum: questions, discussions and their replies.",
  operations: [
    createQuery,
    getQueries,
    getQuery,
    answerQuery,
    closeQuery,
    reopenQuery,
    followUpQuery,
    askSameQuery,
    endorseAnswer,
    editQuery,
    editAnswer,
    listRevisions,
    setQueryVisibility,
    mergeQueries,
    unmergeQuery,
    announceAnswering,
    addAttachment,
    getAttachment,
    getForumSettings,
    updateForumSettings,
    startDiscussion,
    voteForPost,
    voteInPoll,
    followQuery,
    organizeQuery,
    getForumHealth,
    deleteQuery,
    deleteAnswer,
  ],
  staysOpen: [
    {
      reason: "The forum's page, which then only lists their private questions.",
      only: [getQueries, getForumSettings, addAttachment],
    },
    {
      reason: "Private questions to instructors, such as about a mistake in the task.",
      only: [createQuery, getQuery, followUpQuery, editQuery, closeQuery, reopenQuery],
      when: ({ row }: { row?: Audience }, { input }: Question<Audience>) =>
        (row ?? input).visibility === "staff",
    },
    {
      reason: "The files of their own questions.",
      only: [getAttachment],
      when: ({ row }: { row: { added_by: string } }, { actor }) => isPerson(actor, row.added_by),
    },
  ],
  migrations: [queries, forTheClass, forum],
  schedules: [dropUnsent],
  withinSections: [{ reason: "The forum is for the whole course.", only: "all" }],
  tables: queriesTables,
  things: queriesThings,
  course: queriesLife,
  person: queriesPerson,
  contributes: [
    discussionFiles,
    ...queriesActs,
    ...queriesNotifications,
    indexedQueries,
    indexedEndorsedAnswers,
    ...moderatedPosts,
    discussionsChoice,
    portableDiscussions,
    news({ kind: "answer", about: querySubject, since: answersSince }),
    unansweredQuestions(waitingQueries),
    lastActive(lastAsked),
    approvedAnswers(approvedQueryAnswers),
  ],
} as const satisfies Slice;
