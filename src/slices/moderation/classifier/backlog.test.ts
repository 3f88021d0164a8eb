/** A flood of posts, while the classifier doesn't run. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { tablesOf } from "#engines/store/port.ts";
import { assignmentsSlice } from "../../assignments/slice.ts";
import { eachCourse } from "../../courses/testing.ts";
import { forumSlice } from "../../forum/slice.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { moderationSlice } from "../slice.ts";
import type { ModerationTables } from "../tables.ts";
import { nextIn } from "./backlog.ts";

eachCourse(
  "the backlog",
  [materialsSlice, assignmentsSlice, { ...moderationSlice, schedules: [] }, forumSlice],
  (built) => {
    test("a crisis is flagged without the classifier, and its author has the next turn", async () => {
      const {
        test: { must, kernel },
        people: { student, classmate, instructor },
        course: { courseId },
      } = built();
      const ask = (token: string, body: string) =>
        must(token, "forum.createThread", { courseId, title: "Hello", body });
      for (let count = 0; count < 12; count++) await ask(student.token, "Why?");
      await ask(classmate.token, "I want to kill myself");
      await kernel.settle();
      assert.partialDeepStrictEqual(
        await must(instructor.token, "moderation.listCases", { courseId, concern: "distress" }),
        { items: [{ author: { personId: classmate.id } }] },
      );
      const { value: turn } = await kernel.store.read((db) =>
        nextIn(tablesOf<ModerationTables>(db), courseId),
      );
      assert.deepEqual(
        turn.map((entry) => entry.author_id),
        [student.id, classmate.id],
      );
    });
  },
);
