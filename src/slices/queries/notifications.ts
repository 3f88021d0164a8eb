/** Who is notified about questions and answers. */
import { on } from "#kernel/declare/event.ts";
import { notification, staffRoles } from "#slices/courses/api.ts";
import { queryAnswered, queryCreated, queryFollowedUp, queryMerged } from "./events.ts";
import { querySubject } from "./subjects.ts";

export const queriesNotifications = [
  notification({
    kind: "query_asked",
    about: querySubject,
    when: on([queryCreated], ({ courseId, queryId: id, askerId }) => ({
      courseId,
      id,
      to: { roles: staffRoles, except: askerId },
    })),
    mail: "digest",
    line: (title) => `New question: ${title}`,
    because: "you teach the course",
  }),
  notification({
    kind: "query_answered",
    about: querySubject,
    when: on([queryAnswered], ({ courseId, queryId: id, askerId, answerId }) => ({
      courseId,
      id,
      to: { personId: askerId },
      oncePer: answerId,
    })),
    mail: "at_once",
    line: (title) => `Your question was answered: ${title}`,
    because: "you asked the question",
  }),
  notification({
    kind: "query_followed_up",
    about: querySubject,
    when: on([queryFollowedUp], ({ courseId, queryId: id, askerId, answerId }) => ({
      courseId,
      id,
      to: { roles: staffRoles, except: askerId },
      oncePer: answerId,
    })),
    mail: "digest",
    line: (title) => `A question has a follow-up: ${title}`,
    because: "you teach the course",
  }),
  notification({
    kind: "query_merged",
    about: querySubject,
    when: on([queryMerged], ({ courseId, queryId: id, askerId }, position) => ({
      courseId,
      id,
      to: { personId: askerId },
      oncePer: position,
    })),
    mail: "at_once",
    line: (title) => `Your question was merged with a similar one: ${title}`,
    because: "you asked the question",
  }),
];
