/** Questions for tests, asked through the operations. */

import type { JsonObject } from "#base/json.ts";
import { postsKey } from "#kernel/access/posting.ts";
import type { BuiltCourse, Persona } from "../courses/fixtures.ts";
import type { Thread } from "./schema.ts";

/** A question about the test course, asked by the student unless you say otherwise. */
export function buildThread(
  { test, people, course }: BuiltCourse,
  { as = "student" as Persona, title = "Why two wells?", body = "One shadow would do, no?", about = {} } = {},
): Promise<Thread> {
  const input = { courseId: course.courseId, title, body, ...about };
  // Tests ask many questions while the clock stands still.
  test.kernel.services.limiter.forget(postsKey(people[as].id, "staff"));
  return test.must<Thread>(people[as].token, "forum.createThread", input);
}

export interface BuiltThread {
  readonly built: BuiltCourse;
  readonly thread: Thread;
}

/** A valid input for each operation, for the authorization matrix. */
export const matrixInputs = {
  "forum.createThread": ({ built }) => ({
    courseId: built.course.courseId,
    title: "Why a year?",
    body: "And not a month?",
  }),
  "forum.listThreads": ({ built }) => ({ courseId: built.course.courseId }),
  "forum.getThread": ({ thread }) => ({ threadId: thread.threadId }),
  "forum.replyToThread": ({ thread }) => ({
    threadId: thread.threadId,
    body: "Because one shadow has no angle.",
  }),
  "forum.closeThread": ({ thread }) => ({ threadId: thread.threadId }),
  "forum.reopenThread": ({ thread }) => ({ threadId: thread.threadId }),
  "forum.followUpThread": ({ thread }) => ({ threadId: thread.threadId, body: "And the second one?" }),
  "forum.askSameQuestion": ({ thread }) => ({ threadId: thread.threadId }),
  "forum.editThread": ({ thread }) => ({ threadId: thread.threadId, version: 1, body: "One shadow, no?" }),
  "forum.listRevisions": ({ thread }) => ({ threadId: thread.threadId }),
  "forum.setThreadVisibility": ({ thread }) => ({ threadId: thread.threadId, visibility: "staff" }),
  "forum.unmergeThread": ({ thread }) => ({ threadId: thread.threadId }),
  "forum.announceAnswering": ({ thread }) => ({ threadId: thread.threadId }),
  "forum.mergeThreads": ({ thread }) => ({ threadId: thread.threadId, duplicateIds: [thread.threadId] }),
} as const satisfies Readonly<Record<string, (fixtures: BuiltThread) => JsonObject>>;
