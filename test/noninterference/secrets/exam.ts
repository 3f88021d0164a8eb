/** What a student must not learn during a closed-book exam. The second secret starts it, and it lasts through the others. */

import { inExamBrowser } from "#slices/quizzes/exams/testing.ts";
import { secret, staff } from "../secret.ts";
import { liveClass } from "./talk.ts";
import { essay, exam, question, take } from "./work.ts";

const others = [...staff, "classmate"] as const;

export const examSecrets = [
  secret("a material that the exam doesn't allow", others, async ({ teacher, text }) => {
    await teacher.does("materials.createPage", { title: "Lecture", text: text(), published: true });
  }),
  secret(
    "the key, and a classmate's answer",
    staff,
    async ({ teacher, student, classmate, either, later }) => {
      const key = either("xylem", "phloem");
      const { threadId } = await student.does("forum.startDiscussion", {
        title: "Help me",
        body: "Reply here.",
      });
      const { quizId } = await teacher.does("quizzes.createQuiz", {
        ...exam(await question(teacher, key)),
        closesAt: later,
      });
      await teacher.does("tutor.setWorkMode", { workId: quizId, mode: "closed_book" });
      const answer = { position: 0, sequence: 1 };
      const own = await student.does("quizzes.startAttempt", { quizId });
      await student.does("quizzes.saveAnswer", {
        ...answer,
        attemptId: own.attemptId,
        response: { text: "xylem" },
      });
      const { attemptId } = await classmate.does("quizzes.startAttempt", { quizId });
      await classmate.does("quizzes.saveAnswer", { ...answer, attemptId, response: { text: key } });
      await classmate.does("quizzes.submitAttempt", { attemptId });
      await classmate.does("forum.replyToThread", { threadId, body: key });
    },
  ),
  secret("a classmate's posts and messages", others, async ({ admin, student, classmate, text }) => {
    const mentionIds = [student.id];
    await classmate.does("forum.startDiscussion", {
      title: text(),
      body: `[@Ada](#person=${student.id}) ${text()}`,
    });
    await admin.does("chat.updateChatSettings", { directMessages: "everyone" });
    for (const whose of [{}, { personId: student.id }]) {
      const { roomId } = await classmate.does("chat.openRoom", whose);
      const { attachmentId } = await classmate.does("chat.addChatFile", {
        uploadId: await classmate.uploads(text()),
      });
      await classmate.does("chat.postMessage", {
        roomId,
        text: text(),
        mentionIds,
        attachmentIds: [attachmentId],
      });
    }
  }),
  secret("what a classmate asks and draws in a live class", others, async (scene) => {
    const { teacher, classmate, either, text } = scene;
    const room = await liveClass(scene);
    await teacher.sends(room, "setStage", { studentsDraw: true });
    await classmate.sends(room, "ask", { text: text() });
    await classmate.sends(room, "draw", {
      shapes: [{ id: "1", color: "#000000", size: 2, path: either("M0,0L9,9", "M9,0L0,9") }],
      erased: [],
    });
  }),
  secret("a classmate's name in a game", others, async ({ teacher, classmate, either }) => {
    const { gameId } = await teacher.does("games.createGame", { itemIds: [await question(teacher)] });
    await classmate.sends({ room: "games.game", id: gameId }, "join", { name: either("Xylem", "Phloem") });
  }),
  secret("a group's draft and submission", others, async ({ teacher, classmate, text }) => {
    const { groupSetId } = await teacher.does("courses.createGroupSet", { name: "Teams", groupCount: 1 });
    await teacher.does("courses.distributeGroupMembers", { groupSetId });
    const { assignmentId } = await teacher.does("assignments.createAssignment", { ...essay, groupSetId });
    await classmate.does("assignments.saveDraft", { assignmentId, version: 0, text: text() });
    await classmate.does("assignments.submitAssignment", {
      assignmentId,
      uploadId: await classmate.uploads(text(), `${text()}.txt`),
    });
  }),
];

/** What must neither enter nor leave an exam in a room. The last secret starts it. */
export const roomSecrets = [
  secret("notes that the student has prepared", staff, async ({ teacher, student, text }) => {
    const { assignmentId } = await teacher.does("assignments.createAssignment", essay);
    await student.does("assignments.saveDraft", { assignmentId, version: 0, text: text() });
    await student.does("forum.createThread", { title: text(), body: text() });
    await take(
      student,
      (
        await teacher.does("quizzes.createQuiz", {
          ...exam(await question(teacher)),
          reviewGrade: "after_submit",
          reviewAnswers: "after_submit",
        })
      ).quizId,
      text(),
    );
  }),
  secret("a friend's other course", staff, async ({ colleague, student, text }) => {
    const { courseId } = await colleague.does("courses.createCourse", {
      code: "HELP",
      term: "Now",
      title: text(),
      summary: text(),
    });
    await colleague.does("courses.enrollPerson", { courseId, email: student.email, role: "student" });
    await colleague.does("courses.postAnnouncement", { courseId, title: text(), body: text() });
  }),
  ...examSecrets.filter(({ name }) => !name.startsWith("the key")),
  secret("the questions of an exam in a room", ["admin", "teacher", "exam browser"], async (scene) => {
    const { test, teacher, text, "exam browser": browser } = scene;
    const content = { type: "essay", text: text() };
    const { itemId } = await teacher.does("question-bank.createItem", { content });
    const { quizId = "" } = await teacher.does("quizzes.createQuiz", {
      ...exam(itemId),
      requiresExamBrowser: true,
    });
    browser.options = await inExamBrowser(test, quizId);
    await test.must(browser.token, "quizzes.startAttempt", { quizId }, browser.options);
  }),
];
