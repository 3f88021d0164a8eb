/** Students hear about something when they can see it, and not before. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { eachCourse } from "../courses/testing.ts";
import { materialsSlice } from "../materials/slice.ts";
import { questionBankSlice } from "../question-bank/slice.ts";
import { buildItem, buildQuiz } from "../quizzes/fixtures.ts";
import { quizzesSlice } from "../quizzes/slice.ts";
import type { Notification } from "./schema.ts";
import { notificationsSlice } from "./slice.ts";

eachCourse(
  "notifications about hidden things",
  [materialsSlice, questionBankSlice, quizzesSlice, notificationsSlice],
  (built) => {
    const teach = (name: string, input: JsonObject) =>
      built().test.must<
        Record<"courseId" | "enrollmentId" | "headingId" | "moduleId" | "materialId", string>
      >(...([built().people.instructor.token, name, input] as const));

    async function titlesAbout(id: string, reader = built().people.student) {
      const kernel = built().test;
      // Subscribers, the schedule for openings and jobs follow each other.
      for (let round = 0; round < 3; round++) {
        kernel.clock.advance(10_000);
        await kernel.kernel.settle();
      }
      const { items } = await kernel.must<{ items: Notification[] }>(
        reader.token,
        "notifications.listNotifications",
        {},
      );
      return items.filter(({ subjectId }) => subjectId === id).map(({ title }) => title);
    }

    test("students hear nothing of a draft quiz, whatever its accommodations or results", async () => {
      const { course, people } = built();
      const { itemId } = await buildItem(built(), { type: "numeric", text: "n", numbers: [{ value: "4" }] });
      const quizId = await buildQuiz(built(), [{ itemId }], { published: false, reviewGrade: "on_release" });
      await teach("activities.setExtension", {
        ...{ courseId: course.courseId, activityId: quizId, studentId: people.student.id, extraAttempts: 1 },
      });
      await teach("quizzes.releaseResults", { quizId });
      assert.deepEqual(await titlesAbout(quizId), []);
    });

    test("a page in a draft module is announced when it's moved out, or when the module can be seen", async () => {
      const { courseId } = built().course;
      const draft = { courseId, title: "Later", published: false };
      const { headingId } = await teach("courses.createHeading", draft);
      const { moduleId } = await teach("courses.createModule", { ...draft, headingId });
      const createPage = async (title: string) =>
        (await teach("materials.createPage", { courseId, moduleId, title, text: "x", published: true }))
          .materialId;
      const [moved, kept] = [await createPage("Moved"), await createPage("Kept")];
      assert.deepEqual(await titlesAbout(moved), []);
      await teach("materials.moveMaterial", { materialId: moved, moduleId: null });
      await teach("courses.updateModule", { moduleId, version: 1, published: true });
      assert.deepEqual(await titlesAbout(moved), ["Moved"]);
      assert.deepEqual(await titlesAbout(kept), []);
      await teach("courses.updateHeading", { headingId, version: 1, published: true });
      assert.deepEqual(await titlesAbout(kept), ["Kept"]);
    });

    test("students hear nothing from a draft course, and once it's published that they were added", async () => {
      const { test: kernel, people } = built();
      const draft = { code: "DRAFT-1", term: "Fall", title: "Comets", published: false };
      const { courseId } = await teach("courses.createCourse", draft);
      await teach("courses.enrollPerson", { courseId, email: people.student.email, role: "student" });
      const { itemId } = await buildItem(built(), { type: "essay", text: "Why?" }, { courseId });
      const closesAt = kernel.clock.now() + 3_600_000;
      const quizId = await buildQuiz(built(), [{ itemId }], { courseId, closesAt });
      // Until reminders are sent.
      kernel.clock.advance(5 * 60_000);
      assert.deepEqual(await titlesAbout(quizId), []);
      assert.deepEqual(await titlesAbout(courseId), []);
      await teach("courses.publishCourse", { courseId });
      assert.deepEqual(await titlesAbout(courseId), ["Comets"]);
      kernel.clock.advance(5 * 60_000);
      assert.equal((await titlesAbout(quizId)).length, 1, "the reminder has waited for the course");
    });

    test("republishing a course sends no new notifications, not even to students who joined by code", async () => {
      const { test: kernel, people, course } = built();
      const { courseId, title, joinCode } = course;
      await kernel.must(people.outsider.token, "courses.joinCourse", { joinCode });
      await teach("courses.unpublishCourse", { courseId });
      await teach("courses.publishCourse", { courseId });
      assert.deepEqual(await titlesAbout(courseId), [title]);
      assert.deepEqual(await titlesAbout(courseId, people.outsider), []);
    });

    test("someone who is added right before or after publishing is told once, and again if they're added back", async () => {
      const { outsider } = built().people;
      for (const order of [
        ["publishCourse", "enrollPerson"],
        ["enrollPerson", "publishCourse"],
      ]) {
        const course = {
          code: order.join("-").slice(0, 12),
          term: "Spring",
          title: "Moons",
          published: false,
        };
        const { courseId } = await teach("courses.createCourse", course);
        const person = { courseId, email: outsider.email, role: "student" };
        await Promise.all(
          order.map((name) => teach(`courses.${name}`, name === "enrollPerson" ? person : { courseId })),
        );
        assert.deepEqual(await titlesAbout(courseId, outsider), ["Moons"]);
        const { enrollmentId } = await teach("courses.enrollPerson", person);
        await teach("courses.endEnrollment", { enrollmentId });
        await teach("courses.enrollPerson", person);
        assert.deepEqual(await titlesAbout(courseId, outsider), ["Moons", "Moons"]);
      }
    });
  },
);
