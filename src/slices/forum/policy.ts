/**
 * Who may ask, see and answer questions. A question is between the student who asked and the instructors. If the
 * student shares it with the class, other students can see and answer it. Observers see none.
 */

import type { CourseAccess } from "#contributions/membership.ts";
import type { Viewing } from "#contributions/subject.ts";
import { withFact } from "#kernel/access/explain-policy.ts";
import { allow, type Decision, denyForbidden, denyNotFound, isPerson } from "#kernel/declare/policy.ts";
import { hiddenTaskIds } from "#slices/assignments/api.ts";
import {
  coursePolicy,
  courseRow,
  isLimited,
  only,
  optionalCoursePolicy,
  studies,
  takesPart,
  teaches,
} from "#slices/courses/api.ts";
import type { Visibility } from "./schema.ts";
import type { ForumTables, ThreadsTable } from "./tables.ts";

/** What the decisions depend on. */
export interface ThreadFacts {
  readonly isOwn: boolean;
  readonly visibility: Visibility;
  readonly isDiscussion?: boolean;
}

const unseen = denyNotFound("thread");

/** Whether someone may see a thread. */
export function decideSee(access: CourseAccess, { isOwn, visibility }: ThreadFacts): Decision {
  return teaches(access) || (studies(access) && (isOwn || visibility === "class")) ? allow : unseen;
}

/** Whether someone may answer a question: instructors, and classmates if it is shared with the class. */
export function decideAnswer(access: CourseAccess, facts: ThreadFacts): Decision {
  const seen = decideSee(access, facts);
  if (!seen.allowed || teaches(access)) return seen;
  return facts.isOwn && !facts.isDiscussion
    ? denyForbidden("This is your own question. Add a follow-up instead.")
    : allow;
}

/** Whether someone may edit or delete a thread as its author. */
export function decideOwn(access: CourseAccess, facts: ThreadFacts): Decision {
  const seen = decideSee(access, facts);
  if (!seen.allowed) return seen;
  return facts.isOwn && (studies(access) || facts.isDiscussion)
    ? allow
    : denyForbidden("Only the person who asked the question can do this.");
}

/** Whether someone may close, reopen and hide a question: the student who asked, and instructors. In a discussion, only instructors. */
export function decideSettle(access: CourseAccess, facts: ThreadFacts): Decision {
  const seen = decideSee(access, facts);
  if (!seen.allowed) return seen;
  if (facts.isDiscussion) return decideTeach(access, facts);
  return facts.isOwn || teaches(access)
    ? allow
    : denyForbidden("Only the person who asked the question and people who teach the course can do this.");
}

/** Whether someone may say "me too": classmates who see the question. */
export function decideAskSame(access: CourseAccess, facts: ThreadFacts): Decision {
  const seen = decideSee(access, facts);
  if (!seen.allowed) return seen;
  return studies(access) && !facts.isOwn
    ? allow
    : denyForbidden("Only other students in the course can do this.");
}

/** Whether someone may merge questions and endorse answers. */
export function decideTeach(access: CourseAccess, facts: ThreadFacts): Decision {
  const seen = decideSee(access, facts);
  if (!seen.allowed) return seen;
  return teaches(access) ? allow : denyForbidden("Only people who teach the course can do this.");
}

/** Students of the course. */
export const asksInCourse = coursePolicy(
  "is a student of the course",
  only(studies, "Only students of the course can ask questions."),
);

/** Everyone who can ask or answer questions in the course. */
export const writesInCourse = coursePolicy(
  "is a student of the course or teaches it",
  only(takesPart, "Observers of a course can't ask or answer questions."),
);

/** Everyone for the questions they may see. For one course, people who can ask or answer there. */
export const listsThreads = optionalCoursePolicy(
  only(takesPart, "Observers of a course can't see its questions."),
);

/** The assignment that grades a thread, or null. The thread is hidden whenever its task is. */
export const gradedAs = (row: ThreadsTable) => (row.kind === "discussion" ? row.assignment_id : null);

async function isHiddenWork(viewing: Viewing, row: ThreadsTable, access: CourseAccess): Promise<boolean> {
  return (
    row.kind === "discussion" &&
    !teaches(access) &&
    (await hiddenTaskIds(viewing, [row.course_id])).includes(gradedAs(row) ?? row.id)
  );
}

const threadRows = courseRow<ForumTables>()({
  table: "threads",
  noun: "thread",
  idField: "threadId",
  partOf: gradedAs,
});

const replyRows = threadRows.child({
  table: "replies",
  noun: "reply",
  idField: "replyId",
  parentId: (row) => row.thread_id,
});

function ofThread(claim: string, decide: (access: CourseAccess, facts: ThreadFacts) => Decision) {
  return threadRows.policy(claim, async ({ row, access }, question) => {
    if (await isHiddenWork(question, row, access)) return unseen;
    const { visibility } = row;
    const isOwn = isPerson(question.actor, row.asker_id);
    const decision = decide(access, { isOwn, visibility, isDiscussion: row.kind === "discussion" });
    return withFact(decision, "thread", row.id, { own: isOwn, visibility });
  });
}

/** The same decision for what discussions don't have, such as follow-ups. */
function onlyInQuestions(decide: (access: CourseAccess, facts: ThreadFacts) => Decision): typeof decide {
  return (access, facts) => {
    const decision = decide(access, facts);
    return decision.allowed && facts.isDiscussion
      ? denyForbidden("This only works for questions, not discussions.")
      : decision;
  };
}

function ofReply(
  claim: string,
  decide: (access: CourseAccess, facts: ThreadFacts & { readonly isAuthor: boolean }) => Decision,
) {
  return replyRows.policy(claim, async ({ row, parent, access }, question) => {
    if (await isHiddenWork(question, parent, access)) return unseen;
    const { visibility } = parent;
    const isOwn = isPerson(question.actor, parent.asker_id);
    const isAuthor = isPerson(question.actor, row.author_id);
    const seen = decideSee(access, { isOwn, visibility });
    const decision = seen.allowed ? decide(access, { isOwn, isAuthor, visibility }) : seen;
    return withFact(decision, "reply", row.id, { own: isAuthor, ownThread: isOwn, visibility });
  });
}

/** The student who asked, instructors, and classmates if it is shared with the class. */
export const seesThread = ofThread(
  "asked the question, teaches its course, or is a student there and the class can see it",
  decideSee,
);

/** Instructors, and classmates if it is shared with the class. */
export const repliesToThread = ofThread(
  "teaches the question's course, or is a student there and the class can see it",
  decideAnswer,
);

/** The author of the thread. */
export const asksOn = ofThread("asked the question", decideOwn);

/** The student who asked. */
export const followsUp = ofThread(asksOn.claim, onlyInQuestions(decideOwn));

/** The student who asked, and instructors. */
export const settlesThread = ofThread("asked the question, or teaches its course", decideSettle);

/**
 * Who can change a question's visibility: the student who asked, and instructors. Staff of the whole course can also publish a
 * discussion that was imported as a draft.
 */
export const sharesThread = ofThread(settlesThread.claim, (access, facts) =>
  facts.visibility === "staff" && !isLimited(access)
    ? decideSettle(access, facts)
    : onlyInQuestions(decideSettle)(access, facts),
);

/** Students of the course who see it and didn't ask it. */
export const asksTheSame = ofThread(
  "is a student of the question's course, and the class can see it",
  onlyInQuestions(decideAskSame),
);

/** Instructors of the course. */
export const isStaffOfThread = ofThread("teaches the question's course", decideTeach);

/** Instructors of the course. */
export const isStaffOfReply = ofReply("teaches the answer's course", decideTeach);

/** Its author, as long as they may see it. */
export const wroteReply = ofReply("wrote the answer", (_access, { isAuthor }) =>
  isAuthor ? allow : denyForbidden("Only the person who wrote an answer can edit or delete it."),
);
