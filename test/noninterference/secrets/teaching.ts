/** What instructors prepare, and what happens in another course. */
import { readFileSync } from "node:fs";
import { sampleImage } from "#slices/slides/fixtures.ts";
import { addSampleWebsite } from "#slices/websites/fixtures.ts";
import { generationInputs } from "../../all-slices/matrix/generation.ts";
import { secret, staff, wholeClass } from "../secret.ts";
import { essay, exam, question } from "./work.ts";

const image = readFileSync(sampleImage);

export const teachingSecrets = [
  secret("that there is a hidden module with work in it", staff, ({ teacher, test, maybe, text, later }) =>
    maybe(async () => {
      const { moduleId } = await teacher.does("courses.createModule", { title: text(), published: false });
      const page = {
        moduleId,
        title: text(),
        text: `**Xylem** is the tissue that carries water upward. ${text()}.`,
      };
      const { materialId } = await teacher.does("materials.createPage", { ...page, published: true });
      await teacher.does("materials.addPageImage", {
        materialId,
        uploadId: await teacher.uploads(image, "a.png"),
      });
      const { assignmentId } = await teacher.does("assignments.createAssignment", {
        ...essay,
        dueAt: later,
        published: false,
      });
      await teacher.does("assignments.addAssignmentAttachment", {
        assignmentId,
        uploadId: await teacher.uploads(text()),
      });
      await teacher.does("assignments.updateGrading", { assignmentId, version: 0, regradeRequestDays: 3 });
      await test.kernel.settle();
      await teacher.does("materials.placeAssignment", { assignmentId, moduleId });
      await teacher.does("assignments.updateAssignment", { assignmentId, version: 1, published: true });
      await teacher.does("tutor.setWorkMode", { workId: assignmentId, mode: "hints" });
    }),
  ),
  secret("that there are drafts", staff, ({ teacher, test, courseId, maybe, text, later }) =>
    maybe(async () => {
      const { materialId = "" } = await teacher.does("materials.createPage", {
        title: text(),
        text: text(),
        published: false,
      });
      await generationInputs(test, teacher.token, { courseId, materialId }, text());
      await teacher.does("quizzes.createQuiz", {
        ...exam(await question(teacher)),
        closesAt: later,
        published: false,
      });
      await teacher.does("courses.postAnnouncement", { title: text(), publishAt: later });
      const { toolId } = await teacher.does("lti.listToolLinks");
      await teacher.does("lti.addToolLink", { toolId, title: text() });
      await teacher.does("question-bank.addItemImage", { uploadId: await teacher.uploads(image, "a.png") });
      const { deckId } = await teacher.does("slides.createDeck", { title: text() });
      await teacher.does("slides.addDeckImage", { deckId, uploadId: await teacher.uploads(image, "a.png") });
    }),
  ),
  secret("files of members and grades", staff, async ({ teacher, student, either }) => {
    const members = `email\n${either("bo", "carla")}@lindenhof.example\n`;
    await teacher.does("courses.uploadRoster", { uploadId: await teacher.uploads(members, "members.csv") });
    const grades = `Email,Oral\n${student.email},${either(3, 10)}\n`;
    await teacher.does("grades.uploadGradeImport", { uploadId: await teacher.uploads(grades, "grades.csv") });
  }),
  secret("a link to join", ["admin", "teacher"], ({ teacher, text }) =>
    teacher.does("courses.createCourseLink", { label: text() }),
  ),
  secret(
    "who else got a message",
    [...staff, "student"],
    ({ teacher, student, friend, classmate, either }) => {
      const studentIds = [classmate.id, either(student, friend).id];
      return teacher.does("progress.recordIntervention", {
        action: "message",
        studentIds,
        title: "Hello",
        body: "All well?",
      });
    },
  ),
  secret(
    "the groups and rules of the course",
    [...wholeClass, "observer", "parent", "as student"],
    ({ teacher, friend, maybe, text }) =>
      maybe(async () => {
        const { groupSetId } = await teacher.does("courses.createGroupSet", { name: text(), groupCount: 1 });
        const { groupId } = await teacher.does("courses.listGroups", { groupSetId });
        for (const group of [groupId, null])
          await teacher.does("courses.setGroupOfPerson", { groupSetId, personId: friend.id, groupId: group });
        const before = await teacher.does("materials.createPage", { title: text() });
        const { materialId } = await teacher.does("materials.createPage", { title: text() });
        const after = [{ kind: "material", id: before.materialId }];
        await teacher.does("materials.setMaterialRelease", {
          materialId,
          version: 1,
          groupIds: [groupId],
          after,
        });
        await teacher.does("courses.addCourseImage", { uploadId: await teacher.uploads(image, "a.png") });
        await teacher.does("forum.updateForumSettings", {
          version: 1,
          allowsAnonymous: true,
          categories: [],
        });
        await teacher.does("tutor.updateCourseRules", { version: 1 });
        const scheme = { version: 1, method: "points", missing: "zero", showsTotal: true, letters: [] };
        await teacher.does("grades.updateGradingScheme", {
          ...scheme,
          categories: [{ title: text(), weight: 100 }],
        });
      }),
  ),
  secret(
    "a student's other course",
    ["admin", "colleague", "student", "parent"],
    async ({ colleague, student, test, maybe, text, later }) => {
      const { courseId = "" } = await colleague.does("courses.createCourse", {
        code: "CHEM",
        term: "Spring",
        title: text(),
      });
      await maybe(async () => {
        await colleague.does("courses.enrollPerson", { courseId, email: student.email, role: "student" });
        await colleague.does("courses.postAnnouncement", { courseId, title: text() });
        await colleague.does("assignments.createAssignment", { ...essay, courseId, dueAt: later });
        await colleague.does("grades.addGradeColumn", { courseId, title: text(), pointsMax: 10 });
        const { groupSetId } = await colleague.does("courses.createGroupSet", {
          courseId,
          name: text(),
          groupCount: 1,
        });
        await colleague.does("courses.distributeGroupMembers", { groupSetId });
        const { materialId } = await colleague.does("materials.createPage", {
          courseId,
          title: text(),
          text: text(),
          published: true,
        });
        await student.does("materials.markMaterialRead", { materialId });
        const { roomId } = await student.does("chat.openRoom", { courseId });
        await colleague.does("chat.postMessage", { roomId, text: text() });
        await student.does("forum.createThread", { courseId, title: text(), body: text() });
        await addSampleWebsite(test.kernel, {
          courseId,
          title: text(),
          text: text(),
          number: 4,
          now: test.clock.now(),
        });
        const content = { type: "numeric", text: "How many lungs?", numbers: [{ value: "2" }] };
        const { itemId } = await colleague.does("question-bank.createItem", { courseId, content });
        await colleague.does("practice.setRule", {
          courseId,
          kind: "question",
          subjectIds: [itemId],
          rule: "allowed",
        });
        const { roundId } = await student.does("practice.startRound", { courseId });
        test.clock.advance(50_000);
        await student.does("practice.answerQuestion", {
          courseId,
          roundId,
          position: 0,
          response: { text: "3" },
        });
      });
    },
  ),
];
