/** Secrets of graded work: keys, answers and grades. */
import { toolAt } from "#slices/lti/fixtures.ts";
import { scope } from "#slices/lti/protocol/claims.ts";
import { addSamplePackage } from "#slices/scorm/fixtures.ts";
import { type Person, secret, staff, staffAndStudent } from "../secret.ts";

const family = [...staffAndStudent, "parent"] as const;
export const essay = { title: "Essay", pointsMax: 10, acceptsText: true, published: true };

/** Adds a question to the bank, and returns its id. */
export async function question(teacher: Person, key = "xylem") {
  const content = {
    type: "short_text",
    text: "Which tissue carries water upward?",
    answers: [{ text: key }],
  };
  return (await teacher.does("question-bank.createItem", { content })).itemId;
}

/** The settings of a quiz that shows nothing until its results are released. */
export const exam = (itemId: string | undefined) => ({
  title: "Exam",
  published: true,
  parts: [{ slots: [{ itemId }] }],
  reviewGrade: "on_release",
  reviewAnswers: "on_release",
  reviewSolutions: "on_release",
});

export async function take(student: Person, quizId: string | undefined, text: string) {
  const { attemptId } = await student.does("quizzes.startAttempt", { quizId });
  await student.does("quizzes.saveAnswer", { attemptId, position: 0, sequence: 1, response: { text } });
  await student.does("quizzes.submitAttempt", { attemptId });
}

export async function submit(student: Person, assignmentId: string | undefined, text = "My essay") {
  const uploadId = await student.uploads(text);
  return (await student.does("assignments.submitAssignment", { assignmentId, uploadId })).submissionId;
}

export const workSecrets = [
  secret("why a final grade was overridden", ["admin", "teacher"], async ({ teacher, student, either }) => {
    await teacher.does("grades.overrideTotal", {
      studentId: student.id,
      letter: "I",
      reason: either("Ill", "Cheated"),
    });
    await teacher.does("grades.finalizeGrades", {});
  }),
  secret(
    "a grade that was entered before its work's release",
    staff,
    async ({ teacher, student, either }) => {
      const work = { title: "Recital", pointsMax: 10, published: true };
      const { assignmentId: columnId } = await teacher.does("assignments.createAssignment", work);
      const cell = { columnId, studentId: student.id, version: 1, points: either(3, 7), excused: false };
      await teacher.does("grades.setGradeCells", { cells: [cell] });
    },
  ),
  secret("the key of an exam, and so the score", staff, async ({ teacher, student, either }) => {
    const itemId = await question(teacher, either("xylem", "phloem"));
    const { quizId } = await teacher.does("quizzes.createQuiz", exam(itemId));
    await take(student, quizId, "xylem");
  }),
  secret(
    "an answer in an attempt that is still open",
    staffAndStudent,
    async ({ teacher, student, text }) => {
      const { quizId } = await teacher.does("quizzes.createQuiz", exam(await question(teacher)));
      // A closed book would keep the student out of all later secrets.
      await teacher.does("tutor.setWorkMode", { workId: quizId, mode: "hints" });
      const { attemptId } = await student.does("quizzes.startAttempt", { quizId });
      await student.does("quizzes.saveAnswer", {
        attemptId,
        position: 0,
        sequence: 1,
        response: { text: text() },
      });
    },
  ),
  secret("the school's networks", ["admin"], ({ admin, either }) =>
    admin.does("identity.setSchoolNetworks", { networks: [either("198.18.0.0/16", "2001:db8::/32")] }),
  ),
  secret("who got more time in an exam", family, async ({ teacher, student, friend, either }) => {
    const settings = { ...exam(await question(teacher)), timeLimitMinutes: 30 };
    const { quizId } = await teacher.does("quizzes.createQuiz", settings);
    await teacher.does("quizzes.addStudentTime", {
      quizId,
      studentId: either(student, friend).id,
      minutes: 5,
    });
  }),
  secret("the key of a live game before the reveal", staff, async ({ teacher, student, friend, either }) => {
    const itemIds = [await question(teacher, either("xylem", "phloem"))];
    const settings = { seconds: null, countdownSeconds: 0 };
    const { gameId } = await teacher.does("games.createGame", { itemIds, settings, isGraded: true });
    const room = { room: "games.game", id: gameId };
    await student.sends(room, "join", { name: "Owl" });
    await friend.sends(room, "join", { name: "Fox" });
    await teacher.sends(room, "next", { phase: "lobby", number: 0 });
    await student.sends(room, "answer", { number: 1, text: "xylem" });
  }),
  secret(
    "who is behind a name in a game",
    family,
    async ({ teacher, student, friend, either, later, text }) => {
      const homework = {
        itemIds: [await question(teacher)],
        settings: { pace: "homework" },
        closesAt: later,
      };
      const { gameId } = await teacher.does("games.createGame", homework);
      const player = either(student, friend);
      await player.does("games.startHomework", { gameId, name: "Owl" });
      await player.does("games.answerHomework", { gameId, number: 1, answer: { text: text() } });
    },
  ),
  secret("a deduction that graders share", staff, async ({ teacher, either, text }) => {
    const { assignmentId } = await teacher.does("assignments.createAssignment", essay);
    const deduction = { activityId: assignmentId, title: text(), points: either(1, 2) };
    await teacher.does("assignments.addDeduction", deduction);
  }),
  secret("an unreleased grade", staff, async ({ teacher, student, either, text }) => {
    const { assignmentId } = await teacher.does("assignments.createAssignment", essay);
    const submissionId = await submit(student, assignmentId);
    const deduction = { activityId: assignmentId, title: "Sign error", points: 1 };
    const { deductionId } = await teacher.does("assignments.addDeduction", deduction);
    await teacher.does("assignments.gradeSubmission", {
      submissionId,
      version: 1,
      points: either(2, 9),
      deductionIds: [deductionId],
      feedback: text(),
    });
  }),
  secret("a released grade in a hidden column", staff, async ({ teacher, student, either }) => {
    const { columnId } = await teacher.does("grades.addGradeColumn", {
      title: "Oral",
      pointsMax: 10,
      posted: false,
    });
    const cell = { columnId, studentId: student.id, version: 1, points: either(2, 9), excused: false };
    await teacher.does("grades.setGradeCells", { cells: [cell] });
  }),
  secret("who grades, and a first grade", staff, async ({ teacher, assistant, student, either }) => {
    const { assignmentId } = await teacher.does("assignments.createAssignment", essay);
    const [first, second] = [either(teacher, assistant), either(assistant, teacher)];
    const graders = { firstGraders: [first.id], secondGraders: [second.id] };
    await teacher.does("assignments.updateGrading", {
      assignmentId,
      version: 0,
      workflow: "double_blind",
      ...graders,
    });
    const submissionId = await submit(student, assignmentId);
    await first.does("assignments.gradeSubmission", { submissionId, version: 1, points: either(2, 9) });
  }),
  secret("grading with AI", staff, async ({ teacher, student, friend, test, either, text, maybe }) => {
    const { assignmentId } = await teacher.does("assignments.createAssignment", essay);
    const [answerId, sameId] = [await submit(friend, assignmentId), await submit(student, assignmentId)];
    const { taskId } = await teacher.does("ai-grading.openTask", { workId: assignmentId });
    await teacher.does("ai-grading.startStep", { taskId, step: "prepare" });
    await test.kernel.settle();
    await teacher.does("ai-grading.updateNotes", { taskId, version: 1, notes: text(), reference: text() });
    await teacher.does("ai-grading.decideGrade", { taskId, answerId, version: 1, points: either(2, 9) });
    await teacher.does("ai-grading.gradeGroup", {
      taskId,
      answerId,
      version: 2,
      answers: [{ answerId: sameId, version: 1 }],
    });
    await maybe(() => teacher.does("ai-grading.startStep", { taskId, step: "similarity" }));
    await maybe(() => teacher.does("ai-grading.compareCode", { assignmentId }));
  }),
  secret(
    "a student's work, extension, grade and regrade request",
    family,
    async ({ teacher, student, maybe, text }) => {
      const { assignmentId } = await teacher.does("assignments.createAssignment", essay);
      await maybe(async () => {
        // The second one leaves the first as a former extension.
        for (const version of [0, 1])
          await teacher.does("activities.setExtension", {
            activityId: assignmentId,
            studentId: student.id,
            extraAttempts: 1,
            version,
          });
        const submissionId = await submit(student, assignmentId, text());
        await teacher.does("assignments.gradeSubmission", { submissionId, version: 1, points: 5 });
        await teacher.does("assignments.releaseGrades", { assignmentId, submissionIds: [submissionId] });
        await student.does("assignments.openRegradeRequest", { submissionId, reason: text() });
      });
    },
  ),
  secret("a file that isn't submitted yet", ["admin", "student"], async ({ teacher, student, either }) => {
    const { assignmentId } = await teacher.does("assignments.createAssignment", essay);
    await student.does("assignments.addDraftFile", {
      assignmentId,
      uploadId: await student.uploads(either("Yes", "No!")),
    });
  }),
  secret("a student's quiz result and accommodation", family, async ({ teacher, student, either, maybe }) => {
    const { quizId } = await teacher.does("quizzes.createQuiz", exam(await question(teacher)));
    await take(student, quizId, either("xylem", "bark"));
    await teacher.does("quizzes.releaseResults", { quizId });
    await maybe(() => teacher.does("activities.setExtension", { studentId: student.id, timeFactor: 1.5 }));
  }),
  secret("a regrade request in a quiz", staffAndStudent, async ({ teacher, student, maybe, text, test }) => {
    const itemId = await question(teacher);
    const { quizId } = await teacher.does("quizzes.createQuiz", exam(itemId));
    await take(student, quizId, "bark");
    await teacher.does("quizzes.releaseResults", { quizId });
    // The jobs that announce the quiz and its results run side by side, and notifying staff could change which ends first.
    await test.kernel.settle();
    const { answerId } = await teacher.does("quizzes.getAnswerToGrade", { quizId, itemId });
    await maybe(() => student.does("quizzes.requestAnswerRegrade", { answerId, reason: text() }));
  }),
  secret("a submission with several files", staffAndStudent, async ({ teacher, student, text }) => {
    const { assignmentId } = await teacher.does("assignments.createAssignment", { ...essay, filesMax: 2 });
    for (const name of ["one.txt", "two.txt"])
      await student.does("assignments.addDraftFile", {
        assignmentId,
        uploadId: await student.uploads(name + text(), name),
      });
    await student.does("assignments.submitDraft", { assignmentId, version: 2 });
  }),
  secret("that another group has submitted", staff, async ({ teacher, friend, maybe }) => {
    const { groupSetId } = await teacher.does("courses.createGroupSet", { name: "Teams", groupCount: 1 });
    const { groupId } = await teacher.does("courses.listGroups", { groupSetId });
    await teacher.does("courses.setGroupOfPerson", { groupSetId, groupId, personId: friend.id });
    const { assignmentId } = await teacher.does("assignments.createAssignment", { ...essay, groupSetId });
    await maybe(() => submit(friend, assignmentId));
  }),
  secret("a file in a quiz", staffAndStudent, async ({ teacher, student, text }) => {
    const { itemId } = await teacher.does("question-bank.createItem", {
      content: { type: "file_upload", text: "Draw." },
    });
    const { quizId } = await teacher.does("quizzes.createQuiz", exam(itemId));
    const { attemptId } = await student.does("quizzes.startAttempt", { quizId });
    const place = { attemptId, position: 0 };
    const { fileId } = await student.does("quizzes.addAnswerFile", {
      ...place,
      uploadId: await student.uploads(text()),
    });
    await student.does("quizzes.saveAnswer", { ...place, sequence: 1, response: { fileIds: [fileId] } });
    await student.does("quizzes.submitAttempt", { attemptId });
  }),
  secret("a draft game", staff, async ({ teacher, later, either }) => {
    const settings = { pace: "homework", scoring: either("accuracy", "speed") };
    const { gameId } = await teacher.does("games.createGame", {
      itemIds: [await question(teacher)],
      settings,
      closesAt: later,
    });
    await teacher.does("activities.updateActivity", { activityId: gameId, published: false });
  }),
  secret("a draft SCORM package", staff, async ({ test, courseId, teacher, text }) => {
    const packageId = await addSamplePackage(test.kernel, {
      courseId,
      title: text(),
      isPublished: false,
      number: 53,
    });
    await teacher.does("scorm.updateScormPackage", { packageId, version: 1, description: text() });
  }),
  secret("a SCORM score", family, async ({ test, courseId, student, either }) => {
    const packageId = await addSamplePackage(test.kernel, {
      courseId,
      title: "Safety",
      isPublished: true,
      number: 1,
    });
    const values = [{ name: "cmi.core.score.raw", value: either("20", "90") }];
    await student.does("scorm.saveScormAttempt", { packageId, values });
  }),
  secret("an essay as a model gets it", staff, async ({ teacher, friend, text }) => {
    const { assignmentId } = await teacher.does("assignments.createAssignment", essay);
    await submit(friend, assignmentId, text());
    const { taskId } = await teacher.does("ai-grading.openTask", { workId: assignmentId });
    await teacher.does("ai-grading.startStep", { taskId, step: "prepare" });
  }),
  secret("a score from a tool", family, async (scene) => {
    const { admin, teacher, student, courseId, either, system } = scene;
    const { toolId = "" } = await admin.does("lti.saveTool", toolAt("https://tool.example"));
    const { linkId = "" } = await teacher.does("lti.addToolLink", { toolId, title: "Lab" });
    await teacher.does("lti.updateToolLink", { linkId, isPublished: true });
    const caller = { toolId, courseId, scope: scope.lineItems };
    const item = { label: "Lab", scoreMaximum: 10, resourceLinkId: linkId };
    const { id: lineItemId = "" } = await system("lti.saveLineItem", { ...caller, lineItemId: null, item });
    const score = {
      userId: student.id,
      timestamp: new Date(scene.test.clock.now()).toISOString(),
      activityProgress: either("Completed", "InProgress"),
      gradingProgress: "FullyGraded",
      scoreGiven: either(2, 9),
      scoreMaximum: 10,
    };
    await system("lti.saveScore", { ...caller, lineItemId, score });
  }),
  secret("the column of a tool's draft", staff, async ({ admin, teacher, courseId, text, system }) => {
    const { toolId = "" } = await admin.does("lti.saveTool", toolAt("https://draft.example"));
    const { linkId = "" } = await teacher.does("lti.addToolLink", { toolId, title: "Next lab" });
    const item = { label: text(), tag: text(), scoreMaximum: 10, resourceLinkId: linkId };
    await system("lti.saveLineItem", { toolId, courseId, scope: scope.lineItems, lineItemId: null, item });
  }),
];
