/** Secrets of sections, and what a teaching assistant must not know once they're limited to theirs. */
import { type Secret, secret, staff } from "../secret.ts";
import { participationSecrets } from "./participation.ts";
import { reviewSecrets } from "./reviews.ts";
import { essay, exam, question, submit, take, workSecrets } from "./work.ts";

const instructors = ["admin", "teacher"] as const;

export const sectionSecrets = [
  secret("a classmate's section", staff, async ({ teacher, friend, text, maybe }) => {
    const { sectionId } = await teacher.does("courses.createSection", { name: text() });
    await maybe(() =>
      teacher.does("courses.setSectionsOfPeople", {
        people: [{ personId: friend.id, sectionIds: [sectionId] }],
      }),
    );
  }),
];

/** These also differ in the work itself or in its graders, which every assistant may know. */
const aboutContent =
  /key of|who grades|graders share|tool's draft|draft game|draft SCORM|review that is turned off/;

/** The assistant's only student is `classmate`, so the usual secrets of `student` and `friend` are closed to them. */
export const otherSectionSecrets: readonly Secret[] = [
  secret(
    "another section and its work",
    instructors,
    async ({ teacher, assistant, classmate, student, text, maybe }) => {
      const { enrollmentId } = await teacher.does("courses.enrollPerson", {
        email: assistant.email,
        role: "teaching_assistant",
      });
      await teacher.does("courses.limitAssistant", { enrollmentId, isLimited: true });
      for (const [name, members] of [
        ["Own lab", [assistant, classmate]],
        [text(), [student]],
      ] as const) {
        const { sectionId } = await teacher.does("courses.createSection", { name });
        await teacher.does("courses.setSectionsOfPeople", {
          people: members.map(({ id }) => ({ personId: id, sectionIds: [sectionId] })),
        });
      }
      const { assignmentId } = await teacher.does("assignments.createAssignment", essay);
      const { quizId } = await teacher.does("quizzes.createQuiz", exam(await question(teacher)));
      await submit(classmate, assignmentId);
      await take(classmate, quizId, "xylem");
      await maybe(async () => {
        await submit(student, assignmentId, text());
        await take(student, quizId, text());
        await teacher.does("progress.recordIntervention", {
          action: "message",
          studentIds: [student.id],
          title: text(),
          body: text(),
        });
      });
    },
  ),
  ...[
    ...workSecrets,
    ...reviewSecrets,
    ...participationSecrets.filter(({ knownTo }) => knownTo.includes("student")),
  ]
    .filter(({ name }) => !aboutContent.test(name))
    .map((each) => ({ ...each, knownTo: instructors })),
];
