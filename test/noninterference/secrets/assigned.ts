/** What is assigned to other students. */
import { hourMs } from "#base/time-units.ts";
import { type Scene, secret, staff } from "../secret.ts";
import { essay, exam, question, submit } from "./work.ts";

/** Puts `friend` in a new section, and returns that as an assignee. */
async function friendsSection({ teacher, friend }: Scene, name: string) {
  const { sectionId } = await teacher.does("courses.createSection", { name });
  await teacher.does("courses.setSectionsOfPeople", {
    people: [{ personId: friend.id, sectionIds: [sectionId] }],
  });
  return { kind: "section", id: sectionId };
}

export const assignedSecrets = [
  secret("the dates that are assigned to another section", staff, async (scene) => {
    const { teacher, later, either } = scene;
    const section = await friendsSection(scene, "Tuesday lab");
    const at = later + either(1, 2) * hourMs;
    const assignTo = (dates: object) => ({ everyoneElse: true, assignees: [{ ...section, ...dates }] });
    await teacher.does("assignments.createAssignment", {
      ...essay,
      dueAt: later,
      assignTo: assignTo({ dueAt: at }),
    });
    await teacher.does("quizzes.createQuiz", {
      ...exam(await question(teacher)),
      closesAt: later,
      assignTo: assignTo({ closesAt: at }),
    });
  }),
  secret("that something is assigned only to another section", staff, async (scene) => {
    const { teacher, friend, test, later, text, maybe } = scene;
    const assignees = [await friendsSection(scene, "Thursday lab")];
    const quiz = exam(await question(teacher));
    await maybe(async () => {
      const theirs = { title: text(), assignTo: { everyoneElse: false, assignees } };
      const { assignmentId } = await teacher.does("assignments.createAssignment", {
        ...essay,
        ...theirs,
        instructions: text(),
        dueAt: later,
      });
      await teacher.does("quizzes.createQuiz", { ...quiz, ...theirs, closesAt: later });
      const { fileId } = await teacher.does("courses.addAnnouncementFile", {
        uploadId: await teacher.uploads(text()),
      });
      await teacher.does("courses.postAnnouncement", { ...theirs, body: text(), fileIds: [fileId] });
      await teacher.does("forum.startDiscussion", { ...theirs, body: text(), grading: { pointsMax: 5 } });
      const { threadId } = await teacher.does("forum.startDiscussion", { ...theirs, body: text() });
      await friend.does("forum.replyToThread", { threadId, body: text() });
      const { classId } = await teacher.does("live-classes.createClass", {
        ...theirs,
        startsAt: later,
        endsAt: later + hourMs,
      });
      await teacher.does("live-classes.startClass", { classId });
      await test.kernel.settle();
      await teacher.does("materials.placeAssignment", { assignmentId, moduleId: null });
      await submit(friend, assignmentId);
      await teacher.does("courses.setSectionsOfPeople", {
        people: [{ personId: friend.id, sectionIds: [] }],
      });
    });
  }),
];
