/** Questions from the users' view: asking, answering, and who never learns of one. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { encodeCursor } from "#kernel/declare/paging.ts";
import { buildAssignment } from "../assignments/fixtures.ts";
import { assignmentsSlice } from "../assignments/slice.ts";
import { type BuiltCourse, buildBareCourse, type Persona } from "../courses/fixtures.ts";
import { eachCourse, runScenarios, type Scenario, turnedAway } from "../courses/testing.ts";
import { languageModelsSlice } from "../language-models/slice.ts";
import { buildMaterial, pdfOf } from "../materials/fixtures.ts";
import { materialsSlice } from "../materials/slice.ts";
import { buildThread, matrixInputs } from "./fixtures.ts";
import type { Reply, Thread } from "./schema.ts";
import { forumSlice } from "./slice.ts";

interface Given {
  readonly thread: Thread;
}
type Row = Scenario<keyof typeof matrixInputs, Given>;

const slices = [languageModelsSlice, materialsSlice, assignmentsSlice, forumSlice];
const staff: readonly Persona[] = ["admin", "instructor", "assistant"];

const asked = async (built: BuiltCourse): Promise<Given> => ({ thread: await buildThread(built) });
const closed = async (built: BuiltCourse): Promise<Given> => {
  const given = await asked(built);
  const { threadId } = given.thread;
  await built.test.must(built.people.student.token, "forum.closeThread", { threadId });
  return given;
};
const away = (
  operation: Row["operation"],
  allowed: readonly Persona[],
  member: "forbidden" | "not_found" = "forbidden",
) =>
  turnedAway<Row["operation"], Given>(
    { operation, given: asked, input: (built, given) => matrixInputs[operation]({ built, ...given }) },
    allowed,
    member,
  ).map((row): Row => ({ ...row, hides: (_built, { thread }) => [thread.title, thread.body] }));
const input = (operation: Row["operation"], extra: object = {}) => ({
  operation,
  input: (built: BuiltCourse, given: Given) => ({
    ...matrixInputs[operation]({ built, ...given }),
    ...extra,
  }),
});

/** A question about something that is refused by the name of its field. */
const refusesSubject = (
  about: string,
  subject: (built: BuiltCourse) => Promise<object>,
  says: RegExp,
): Row => {
  const subjects = new WeakMap<Given, object>();
  return {
    operation: "forum.createThread",
    as: "student",
    about,
    given: async (built) => {
      const given = { thread: {} as Thread };
      subjects.set(given, await subject(built));
      return given;
    },
    input: (built, given) => ({
      courseId: built.course.courseId,
      title: "What is this?",
      body: "I wonder.",
      ...subjects.get(given),
    }),
    outcome: "invalid_input",
    says,
  };
};
const otherCourse = ({ test: kernel, people }: BuiltCourse, code: string) =>
  buildBareCourse(kernel, people.instructor, { code });

const scenarios: readonly Row[] = [
  ...away("forum.createThread", ["student", "classmate"]),
  {
    operation: "forum.createThread",
    as: "student",
    given: asked,
    input: async ({ course: { courseId } }) => ({ courseId, title: " Why? ", body: "Why\nnot?" }),
    outcome: "done",
    output({ threadId: _id, ...output }, { test: kernel, people, course }) {
      const now = kernel.clock.now();
      assert.deepEqual(output, {
        courseId: course.courseId,
        asker: { personId: people.student.id, name: people.student.name },
        materialId: null,
        page: null,
        assignmentId: null,
        title: "Why?",
        body: "Why\nnot?",
        state: "open",
        waitingSince: now,
        replyCount: 0,
        isOwn: true,
        visibility: "staff",
        anonymous: false,
        sameCount: 0,
        isSameAsMine: false,
        isDraft: false,
        isDeleted: false,
        kind: "question",
        isByStaff: false,
        categoryId: null,
        isPinned: false,
        hasPoll: false,
        isHidden: false,
        voteCount: 0,
        hasVoted: false,
        isMerged: false,
        mergedInto: null,
        version: 1,
        editedAt: null,
        createdAt: now,
        updatedAt: now,
      });
    },
    events: ["thread.created"],
  },
  refusesSubject(
    "about a material of another course",
    async (built) => {
      const { courseId } = await otherCourse(built, "OTHER-1");
      const { materialId } = await buildMaterial(built, { courseId, published: true });
      return { materialId };
    },
    /this course doesn't have this material/i,
  ),
  refusesSubject(
    "about a draft",
    async (built) => ({ materialId: (await buildMaterial(built)).materialId }),
    /or you can't see it/,
  ),
  refusesSubject(
    "about an assignment of another course",
    async (built) => {
      const { courseId } = await otherCourse(built, "OTHER-2");
      return { assignmentId: (await buildAssignment(built, { courseId })).assignmentId };
    },
    /this course doesn't have this assignment/i,
  ),
  refusesSubject(
    "about a page behind the last",
    async (built) => {
      const file = { fileName: "two.pdf", bytes: pdfOf(2), published: true };
      return { materialId: (await buildMaterial(built, file)).materialId, page: 3 };
    },
    /has 2 pages/,
  ),
  refusesSubject("about a page of nothing", async () => ({ page: 3 }), /send its materialId/),
  refusesSubject(
    "about two things",
    async (built) => ({
      materialId: (await buildMaterial(built, { published: true })).materialId,
      assignmentId: (await buildAssignment(built)).assignmentId,
    }),
    /not both/,
  ),

  ...away("forum.listThreads", [...staff, "student", "classmate"]),
  {
    ...input("forum.listThreads", { limit: 100 }),
    as: "classmate",
    about: "of somebody else",
    given: asked,
    outcome: "done",
    output: ({ items }) => assert.deepEqual(items, []),
    hides: (_built, { thread }) => [thread.title, thread.body],
  },
  {
    ...input("forum.listThreads", { cursor: encodeCursor([0, "soon", "x"]) }),
    as: "student",
    about: "from a forged cursor",
    given: asked,
    outcome: "invalid_input",
    says: /isn't from this list/,
  },
  {
    operation: "forum.listThreads",
    as: "outsider",
    about: "of no course at all",
    input: () => ({}),
    outcome: "done",
    output: (output) => assert.deepEqual(output, { items: [], nextCursor: null }),
  },
  {
    operation: "forum.listThreads",
    as: "teacherAsStudent",
    about: "of the courses that they teach otherwise",
    given: asked,
    input: () => ({}),
    outcome: "done",
    output: ({ items }) => assert.deepEqual(items, []),
  },

  ...away("forum.getThread", [...staff, "student"], "not_found"),
  {
    ...input("forum.getThread"),
    as: "student",
    given: asked,
    outcome: "done",
    output: (output, _built, { thread }) =>
      assert.deepEqual(output, {
        thread,
        attachments: [],
        replies: [],
        merged: [],
        answering: [],
        page: 1,
        pageCount: 1,
        endorsedElsewhere: [],
        poll: null,
        isFollowing: false,
      }),
  },

  ...away("forum.replyToThread", [...staff, "student"], "not_found"),
  { ...input("forum.replyToThread"), as: "student", given: asked, outcome: "forbidden" },
  {
    ...input("forum.replyToThread"),
    as: "assistant",
    given: asked,
    outcome: "done",
    output({ thread, replies }, { people }) {
      const [reply] = replies as unknown as Reply[];
      const { state, waitingSince, replyCount } = thread as unknown as Thread;
      assert.deepEqual([state, waitingSince, replyCount], ["answered", null, 1]);
      assert.deepEqual(reply?.author, { personId: people.assistant.id, name: people.assistant.name });
    },
    events: ["thread.replied", "thread.answered"],
  },
  {
    ...input("forum.replyToThread"),
    as: "instructor",
    given: closed,
    outcome: "thread_closed",
    says: /Reopen/,
  },
  {
    ...input("forum.replyToThread", { body: " \n " }),
    as: "instructor",
    about: "with nothing",
    given: asked,
    outcome: "invalid_input",
    says: /^body: /,
  },

  ...away("forum.closeThread", [...staff, "student"], "not_found"),
  {
    ...input("forum.closeThread"),
    as: "student",
    given: asked,
    outcome: "done",
    output: ({ thread }) => assert.equal((thread as unknown as Thread).state, "closed"),
    events: ["thread.closed"],
  },
  { ...input("forum.closeThread"), as: "assistant", about: "a second time", given: closed, outcome: "done" },

  ...away("forum.reopenThread", [...staff, "student"], "not_found"),
  {
    ...input("forum.reopenThread"),
    as: "student",
    given: closed,
    outcome: "done",
    output: ({ thread }, { test: kernel }) => {
      const { state, waitingSince } = thread as unknown as Thread;
      assert.deepEqual([state, waitingSince], ["open", kernel.clock.now()]);
    },
    events: ["thread.reopened"],
  },

  ...away("forum.followUpThread", [...staff, "student"], "not_found"),
  { ...input("forum.followUpThread"), as: "instructor", given: asked, outcome: "forbidden" },
  {
    ...input("forum.followUpThread"),
    as: "student",
    about: "after it was closed",
    given: closed,
    outcome: "done",
    output: ({ thread, replies }) => {
      assert.equal((thread as unknown as Thread).state, "open");
      assert.equal((replies as unknown as Reply[])[0]?.kind, "follow_up");
    },
    events: ["thread.replied", "thread.followed_up"],
  },
  ...away("forum.askSameQuestion", [...staff, "student"], "not_found"),
  { ...input("forum.askSameQuestion"), as: "student", given: asked, outcome: "forbidden" },
  ...away("forum.editThread", [...staff, "student"], "not_found"),
  { ...input("forum.editThread"), as: "admin", given: asked, outcome: "forbidden" },
  {
    ...input("forum.editThread"),
    as: "student",
    given: asked,
    outcome: "done",
    output: ({ thread }) => {
      const { body, version, editedAt } = thread as unknown as Thread;
      assert.deepEqual([body, version], ["One shadow, no?", 2]);
      assert.notEqual(editedAt, null);
    },
    events: ["thread.changed"],
  },
  {
    ...input("forum.editThread", { version: 7 }),
    as: "student",
    about: "from another version",
    given: asked,
    outcome: "edited_meanwhile",
  },
  ...away("forum.listRevisions", [...staff, "student"], "not_found"),
  ...away("forum.setThreadVisibility", [...staff, "student"], "not_found"),
  {
    ...input("forum.setThreadVisibility", { visibility: "class" }),
    as: "instructor",
    about: "to the class",
    given: asked,
    outcome: "asker_decides",
  },
  ...away("forum.announceAnswering", [...staff, "student"], "not_found"),
  { ...input("forum.announceAnswering"), as: "student", given: asked, outcome: "forbidden" },
  ...away("forum.mergeThreads", [...staff, "student"], "not_found"),
  { ...input("forum.mergeThreads"), as: "student", given: asked, outcome: "forbidden" },
  {
    ...input("forum.mergeThreads"),
    as: "instructor",
    about: "into itself",
    given: asked,
    outcome: "invalid_input",
    says: /itself/,
  },
  ...away("forum.unmergeThread", [...staff, "student"], "not_found"),
  { ...input("forum.unmergeThread"), as: "instructor", given: asked, outcome: "not_merged" },
];

runScenarios("threads", slices, scenarios);

test("every operation of the slice has scenarios", () => {
  assert.deepEqual(
    [...new Set(scenarios.map(({ operation }) => operation))].sort(),
    Object.keys(matrixInputs).sort(),
  );
});

eachCourse("queries over time", slices, (built) => {
  test("those who teach see the longest waiting first, page after page, then the rest", async () => {
    const { test: kernel, people } = built();
    const titles = ["first", "second", "third", "fourth"];
    const ids = new Map<string, string>();
    for (const title of titles) {
      kernel.clock.advance(1_000);
      ids.set(
        title,
        (await buildThread(built(), { title, as: title === "third" ? "classmate" : "student" })).threadId,
      );
    }
    const move = (operation: string, title: string, extra: object = {}) => {
      kernel.clock.advance(1_000);
      return kernel.must(people.instructor.token, operation, { threadId: ids.get(title) ?? "", ...extra });
    };
    await move("forum.replyToThread", "first", { body: "So." });
    await move("forum.closeThread", "second");
    await move("forum.replyToThread", "fourth", { body: "Thus." });
    await move("forum.reopenThread", "first");

    const seen: string[] = [];
    let cursor: string | null = null;
    do {
      const page: { items: Thread[]; nextCursor: string | null } = await kernel.must(
        people.assistant.token,
        "forum.listThreads",
        { limit: 1, ...(cursor === null ? {} : { cursor }) },
      );
      seen.push(...page.items.map(({ title }) => title));
      cursor = page.nextCursor;
    } while (cursor !== null);
    assert.deepEqual(seen, ["third", "first", "fourth", "second"]);

    const own = await kernel.must<{ items: Thread[] }>(people.student.token, "forum.listThreads", {
      state: "open",
    });
    assert.deepEqual(
      own.items.map(({ title }) => title),
      ["first"],
    );
  });

  onSqlite().test("so many may wait at once, and no more", async () => {
    const { test: kernel, people, course } = built();
    const input = { courseId: course.courseId, title: "Again", body: "And again." };
    const results: string[] = [];
    for (let count = 0; count < 51; count++) {
      kernel.clock.advance(5_000);
      const result = await kernel.call(people.classmate.token, "forum.createThread", input);
      if ("failure" in result) results.push(result.failure.code);
    }
    assert(results.length > 0);
    assert.deepEqual(new Set(results), new Set(["too_many_open_threads"]));
  });
});
