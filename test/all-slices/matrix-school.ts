/** The school for the authorization matrix: one course with everything in it, and everyone around it. */

import { readFileSync } from "node:fs";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { type Actor, anonymous } from "#kernel/declare/actor.ts";
import type { TestKernel } from "#kernel/testing.ts";
import { chatInputs } from "#slices/chat/fixtures.ts";
import { courseImportInputs, scormInputs } from "#slices/course-import/testing/matrix-inputs.ts";
import { forumInputs } from "#slices/forum/discussions/fixtures.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import {
  type BuiltPerson,
  buildPerson,
  buildSchool,
  fixturePassword,
  matrixInputs as identityInputs,
} from "#slices/identity/fixtures.ts";
import { sampleImage } from "#slices/slides/fixtures.ts";
import { ssoInputs } from "#slices/sso/testing/matrix-inputs.ts";
import { activityInputs } from "./matrix/activities.ts";
import { aiGradingInputs } from "./matrix/ai-grading.ts";
import { assistantInputs } from "./matrix/assistants.ts";
import { autograderInputs } from "./matrix/autograders.ts";
import { bankInputs } from "./matrix/bank.ts";
import { consentInputs } from "./matrix/consent.ts";
import { gameInputs } from "./matrix/games.ts";
import { generationInputs } from "./matrix/generation.ts";
import { interventionInputs, recommendationInputs } from "./matrix/help.ts";
import { itemFileInputs } from "./matrix/item-files.ts";
import { classInputs } from "./matrix/live-classes.ts";
import { ltiInputs } from "./matrix/lti.ts";
import { paperExamInputs } from "./matrix/paper-exams.ts";
import { practiceInputs } from "./matrix/practice.ts";
import { predictionInputs } from "./matrix/predictions.ts";
import { problemInputs } from "./matrix/problems.ts";
import { quizInputs } from "./matrix/quizzes.ts";
import { reviewInputs } from "./matrix/reviews.ts";
import { rosterInputs, webhookInputs } from "./matrix/rosters.ts";
import { skillInputs } from "./matrix/skills.ts";
import { deckInputs } from "./matrix/slides.ts";
import { surveyInputs } from "./matrix/surveys.ts";
import { websiteInputs } from "./matrix/websites.ts";

export interface MatrixSchool {
  /** By the name of the column. */
  readonly actors: Readonly<Record<string, Actor>>;
  /** The people behind the actors. */
  readonly people: Readonly<Record<string, BuiltPerson>>;
  /** By the operation's name. The rows describe an input if that matters. */
  readonly inputs: Readonly<Record<string, () => JsonObject>>;
  /** More rows, for the same operation on something in another state. */
  readonly furtherRows: readonly {
    readonly operation: string;
    readonly about: string;
    readonly input: JsonObject;
  }[];
  /** Changes the state of the course: `courses.archiveCourse`, `courses.trashCourse`. */
  readonly setCourseState: (operation: string) => Promise<unknown>;
}

const year2030 = Date.UTC(2030, 0, 1);

export async function buildMatrixSchool(kernel: TestKernel): Promise<MatrixSchool> {
  const school = await buildSchool(kernel);
  const random = seededRandom(7);
  const person = (name: string, role: "instructor" | "student") =>
    buildPerson(kernel, { name, email: `${name.toLowerCase()}@lindenhof.example`, roles: [role] }, random);
  const assistant = await person("Tess", "student");
  const observer = await person("Olga", "student");
  // Teaches this course and is a student of the school, because a session with the scope `student` must follow the
  // scope.
  const double = await buildPerson(
    kernel,
    { name: "Dora", email: "dora@lindenhof.example", roles: ["instructor", "student"] },
    random,
  );

  const { instructor, student, otherStudent } = school;
  const make = (name: string, by: BuiltPerson, input: JsonObject) =>
    kernel.must<Record<string, string>>(by.token, name, input);
  const { courseId = "" } = await make("courses.createCourse", instructor, course("BIO-1"));
  const enroll = (who: BuiltPerson, role: string) =>
    make("courses.enrollPerson", instructor, { courseId, email: who.email, role });
  const { enrollmentId = "" } = await enroll(student, "student");
  await enroll(otherStudent, "student");
  await enroll(assistant, "teaching_assistant");
  await enroll(observer, "observer");
  await enroll(double, "instructor");
  await make("courses.createCourse", school.otherInstructor, course("CHEM-1"));

  const { linkId: observerLinkId = "" } = await make("observers.linkObserver", school.admin, {
    observerId: observer.id,
    studentId: student.id,
  });
  const { pairingCode } = await kernel.must<{ pairingCode: { pairingCodeId: string } }>(
    student.token,
    "observers.createPairingCode",
    {},
  );

  const { announcementId = "" } = await make("courses.postAnnouncement", instructor, {
    courseId,
    title: "Hello",
  });

  const { announcementId: scheduledId = "" } = await make("courses.postAnnouncement", instructor, {
    ...{ courseId, title: "Later", publishAt: kernel.clock.now() + 86_400_000 },
  });
  const { copyId = "" } = await make("courses.copyCourse", instructor, {
    courseId,
    code: "BIO-COPY",
    term: "Autumn 2027",
  });
  const { headingId = "" } = await make("courses.createHeading", instructor, { courseId, title: "Near" });
  const { moduleId = "" } = await make("courses.createModule", instructor, {
    courseId,
    headingId,
    title: "Cells",
  });
  const { moduleId: draftModuleId = "" } = await make("courses.createModule", instructor, {
    courseId,
    title: "Draft",
    published: false,
  });
  const { sectionId = "" } = await make("courses.createSection", instructor, { courseId, name: "Lab 1" });
  const { groupSetId = "" } = await make("courses.createGroupSet", instructor, {
    courseId,
    name: "Lab groups",
    groupCount: 1,
    signUp: true,
  });
  const groups = await kernel.must<{ items: { groupId: string }[] }>(instructor.token, "courses.listGroups", {
    groupSetId,
  });
  const { groupId } = groups.items[0] ?? { groupId: "" };

  const { linkId: courseLinkId } = (
    await kernel.must<{ link: { linkId: string } }>(instructor.token, "courses.createCourseLink", {
      courseId,
      label: "For guests",
    })
  ).link;
  const { importId = "" } = await make("courses.uploadRoster", instructor, {
    courseId,
    uploadId: await kernel.upload(
      `person:${instructor.id}`,
      "members.csv",
      new TextEncoder().encode("email\n"),
    ),
  });

  const courseAnswer = { courseId, question: "How small is a cell?", answer: "Too small to see." };
  const { courseAnswerId = "" } = await make("tutor.createCourseAnswer", instructor, courseAnswer);

  const lectures = await kernel.must<{ items: { eventId: string }[] }>(
    instructor.token,
    "calendar.createEvent",
    { courseId, title: "Lecture 1", startsAt: year2030, endsAt: year2030 + 1_000 },
  );
  const { eventId } = lectures.items[0] ?? { eventId: "" };

  const upload = (by: BuiltPerson) =>
    kernel.upload(`person:${by.id}`, "notes.txt", new TextEncoder().encode("Cells are small."));
  const { fileId = "" } = await make("courses.addAnnouncementFile", instructor, {
    courseId,
    uploadId: await upload(instructor),
  });
  await make("courses.updateAnnouncement", instructor, { announcementId, version: 1, fileIds: [fileId] });
  const { imageId = "" } = await make("courses.addCourseImage", instructor, {
    courseId,
    uploadId: await kernel.upload(`person:${instructor.id}`, "orion.png", readFileSync(sampleImage)),
  });
  const material = async (published: boolean) =>
    (
      await make("materials.courseMaterialUpload", instructor, {
        courseId,
        title: published ? "Cells" : "Draft",
        published,
        uploadId: await upload(instructor),
      })
    ).materialId ?? "";
  const [materialId, draftMaterialId] = [await material(true), await material(false)];
  const { materialId: pageId = "" } = await make("materials.createPage", instructor, {
    ...{ courseId, title: "A page", published: true },
  });
  const { materialId: linkId = "" } = await make("materials.addLink", instructor, {
    ...{ courseId, title: "A link", url: "https://sky.example/", published: true },
  });
  const assignment = async (published: boolean) =>
    (
      await make("assignments.createAssignment", instructor, {
        courseId,
        title: published ? "Draw a cell" : "Draft",
        pointsMax: 10,
        dueAt: null,
        published,
      })
    ).assignmentId ?? "";
  const [assignmentId, draftAssignmentId] = [await assignment(true), await assignment(false)];
  const { submissionId = "" } = await make("assignments.submitAssignment", student, {
    assignmentId,
    uploadId: await upload(student),
  });
  const { attachmentId: sheetId = "" } = await make("assignments.addAssignmentAttachment", instructor, {
    assignmentId,
    uploadId: await upload(instructor),
  });
  const gradedAssignmentId = await assignment(true);
  const { submissionId: gradedSubmissionId = "" } = await make("assignments.submitAssignment", student, {
    assignmentId: gradedAssignmentId,
    uploadId: await upload(student),
  });
  const annotation = {
    submissionId: gradedSubmissionId,
    annotationId: "0198c0de-0000-7000-8000-000000000001",
    sha256: (
      await kernel.must<{ sha256: string }>(student.token, "assignments.downloadSubmission", {
        submissionId: gradedSubmissionId,
      })
    ).sha256,
    shape: { kind: "comment", page: 1, coordinates: [0.5, 0.5], offset: null, quote: "" },
    comment: "Label this.",
  };
  await make("assignments.saveAnnotation", instructor, annotation);
  const { feedbackFileId = "" } = await make("assignments.addFeedbackFile", instructor, {
    submissionId: gradedSubmissionId,
    uploadId: await upload(instructor),
  });
  const addDeduction = { activityId: gradedAssignmentId, title: "No units", points: 2 };
  const { deductionId = "" } = await make("assignments.addDeduction", instructor, addDeduction);
  await make("assignments.gradeSubmission", instructor, {
    submissionId: gradedSubmissionId,
    points: 7,
    deductionIds: [deductionId],
    version: 1,
  });
  await make("assignments.releaseGrades", instructor, { assignmentId: gradedAssignmentId });
  const { regradeRequestId = "" } = await make("assignments.openRegradeRequest", student, {
    submissionId: gradedSubmissionId,
    reason: "I see it differently.",
  });
  const { commentId = "" } = await make("assignments.saveGradingComment", instructor, { text: "Well done." });
  const { extensionId = "" } = await make("activities.setExtension", instructor, {
    courseId,
    activityId: assignmentId,
    studentId: student.id,
    extraAttempts: 1,
  });
  const { threadId = "" } = await make("forum.createThread", student, {
    courseId,
    title: "Why?",
    body: "Why?",
  });
  const { columnId = "" } = await make("grades.addGradeColumn", instructor, {
    courseId,
    title: "Oral",
    pointsMax: 10,
  });
  const { importId: gradeImportId = "" } = await make("grades.uploadGradeImport", instructor, {
    courseId,
    uploadId: await upload(instructor),
  });
  const { threadId: classThreadId = "" } = await make("forum.createThread", student, {
    courseId,
    title: "When?",
    body: "When?",
    visibility: "class",
  });
  const { replies } = await kernel.must<{ replies: { replyId: string }[] }>(
    otherStudent.token,
    "forum.replyToThread",
    { threadId: classThreadId, body: "Then." },
  );
  const replyId = replies[0]?.replyId ?? "";
  const { attachmentId = "" } = await make("forum.addAttachment", student, {
    courseId,
    uploadId: await upload(student),
  });
  await make("tutor.attachFile", student, { courseId, uploadId: await upload(student) });
  const question = { courseId, question: "How small are cells?" };
  const [{ turn }] = await kernel.must<[{ turn: { conversationId: string; turnId: string } }]>(
    student.token,
    "tutor.askLlm",
    question,
  );
  const { token: studentScope } = await kernel.must<{ token: string }>(null, "identity.studentLogin", {
    email: double.email,
    password: fixturePassword,
  });

  const actorOf = async (token: string) => {
    const now = kernel.clock.now();
    const authenticator = createAuthenticator(kernel.tokens);
    const claims = await authenticator.verify(token, now);
    return (await kernel.kernel.store.read(async (database) => authenticator.actorOf(database, claims, now)))
      .value;
  };
  const forum = await forumInputs(kernel, school, { courseId, replyId });
  const chat = await chatInputs(kernel, school, courseId);
  const drafting = await assistantInputs(kernel, { courseId, materialId });
  const websites = await websiteInputs(kernel, courseId);
  const owned = {
    courses: {
      createCourse: course("NEW-1"),
      updateCourse: { courseId, version: 1, title: "Biology" },
      listCourses: {},
      getCourse: { courseId },
      joinCourse: { joinCode: "XXXXXXXX" },
      renewJoinCode: { courseId },
      enrollPerson: { courseId, email: school.thirdStudent.email, role: "student" },
      listEnrollments: { courseId },
      endEnrollment: { enrollmentId },
      listSections: { courseId },
      createSection: { courseId, name: "Lab 2" },
      renameSection: { sectionId, name: "Lab 3" },
      deleteSection: { sectionId },
      setSectionsOfPeople: { courseId, people: [{ personId: student.id, sectionIds: [sectionId] }] },
      limitAssistant: { enrollmentId, isLimited: true },
      postAnnouncement: { courseId, title: "Tomorrow in room 204" },
      removeAnnouncement: { announcementId },
      listAnnouncements: { courseId },
      getAnnouncement: { announcementId },
      updateAnnouncement: { announcementId, version: 1, title: "Hello!" },
      markAnnouncementsRead: { courseId },
      countUnreadAnnouncements: { courseId },
      listFilledParts: { courseId },
      listAnnouncementReaders: { announcementId },
      getAssignTo: { courseId, activityId: announcementId },
      addAnnouncementFile: { courseId, uploadId: "any" },
      getAnnouncementFile: { fileId },
      addCourseImage: { courseId, uploadId: "any" },
      getCourseImage: { imageId },
      viewAsStudent: { courseId, personId: student.id },
      previewAsStudent: { courseId },
      createHeading: { courseId, title: "Far" },
      updateHeading: { headingId, version: 1, title: "Nearer" },
      moveHeading: { headingId, afterHeadingId: null },
      removeHeading: { headingId },
      createModule: { courseId, title: "Plants" },
      updateModule: { moduleId, version: 1, title: "Cells!" },
      moveModule: { moduleId, headingId: null, afterModuleId: null },
      removeModule: { moduleId },
      restoreModule: { moduleId },
      getOutline: { courseId },
      createGroupSet: { courseId, name: "Pairs" },
      updateGroupSet: { groupSetId, version: 1, name: "Labs" },
      removeGroupSet: { groupSetId },
      listGroupSets: { courseId },
      addGroups: { groupSetId },
      renameGroup: { groupId, name: "Reds" },
      removeGroup: { groupId },
      listGroups: { groupSetId },
      listPeopleWithoutGroup: { groupSetId },
      setGroupOfPerson: { groupSetId, personId: student.id, groupId },
      distributeGroupMembers: { groupSetId },
      signUpForGroup: { groupId },
      leaveMyGroup: { groupSetId },
      publishCourse: { courseId },
      unpublishCourse: { courseId },
      archiveCourse: { courseId },
      reopenCourse: { courseId },
      trashCourse: { courseId },
      restoreCourse: { courseId },
      listTrashedCourses: {},
      previewCourseCopy: { courseId },
      copyCourse: { courseId, code: "BIO-1", term: "Spring 2027" },
      getCourseCopy: { copyId },
      getCourseStorage: { courseId },
      listCourseStorage: {},
      setStorageLimit: { courseId, bytesMax: 1_000_000_000 },
      listTerms: {},
      restoreEnrollment: { enrollmentId },
      setJoinCode: { courseId, on: true },
      createCourseLink: { courseId, label: "For guests" },
      showCourseLink: { linkId: courseLinkId },
      listCourseLinks: { courseId },
      revokeCourseLink: { linkId: courseLinkId },
      openCourseLink: { linkToken: "any" },
      joinByLink: { linkToken: "any" },
      addPeople: { courseId, role: "student", people: [{ email: student.email }] },
      openJoinCode: { joinCode: "XXXXXXXX" },
      beginJoinPasskey: { joinCode: "XXXXXXXX", name: "Ada" },
      askToJoin: { joinCode: "XXXXXXXX", name: "Ada" },
      getJoinRequest: { requestId: courseId },
      listJoinRequests: { courseId },
      admitStudents: { courseId, requestIds: [courseId] },
      declineJoinRequests: { courseId, requestIds: [courseId] },
      createStudentReset: { courseId, personId: student.id },
      uploadRoster: { courseId, uploadId: "any" },
      getRosterImport: { importId },
      listRosterImports: { courseId },
      listRosterRows: { importId },
      applyRoster: { importId },
      cancelRoster: { importId },
      getRosterReport: { importId },
      issueRosterInvitations: { importId },
      listGroupSetUses: { groupSetId },
      createTerm: { name: "Autumn 2026", firstDay: "2026-09-01", lastDay: "2027-01-31" },
      updateTerm: { termId: courseId, version: 1 },
      removeTerm: { termId: courseId },
    },
    materials: {
      courseMaterialUpload: { courseId, title: "More", uploadId: "any" },
      getCourseContents: { courseId },
      getMaterial: { materialId },
      getCourseMaterial: { materialId },
      updateMaterial: { materialId, version: 1, title: "Cells!" },
      removeMaterial: { materialId },
      restoreMaterial: { materialId },
      addLink: { courseId, title: "Stars", url: "https://stars.example/" },
      createPage: { courseId, title: "Welcome" },
      publishMaterials: { courseId, materialIds: [materialId], published: true },
      setMaterialRelease: { materialId, version: 1, availableUntil: 4_000_000_000_000 },
      moveMaterial: { materialId, moduleId: null },
      placeAssignment: { courseId, assignmentId },
      listPlacedAssignments: { courseId },
      setOpenMaterials: { activityId: assignmentId, materialIds: [materialId] },
      getOpenMaterials: { activityId: assignmentId },
      listActivities: { courseId },
      replaceMaterialFile: { materialId, version: 1, uploadId: "an-upload" },
      changeLink: { materialId: linkId, version: 1, url: "https://moons.example/" },
      listMaterialRevisions: { materialId },
      restoreMaterialRevision: { materialId, version: 1, revision: 1 },
      withdrawMaterialRevision: { materialId, revision: 1 },
      getPage: { materialId: pageId },
      savePage: { materialId: pageId, baseRevision: 1, text: "Ahoy!" },
      savePageDraft: { materialId: pageId, baseRevision: 1, text: "Ahoy" },
      getPageDraft: { materialId: pageId },
      discardPageDraft: { materialId: pageId },
      addPageImage: { materialId: pageId, uploadId: "an-upload" },
      addCaptions: { materialId, language: "en", label: "English", uploadId: "an-upload" },
      removeCaptions: { materialId, captionId: "some-captions" },
      getCaptions: { materialId, captionId: "some-captions" },
      getPdfText: { materialId, page: 1 },
      savePdfText: { materialId, page: 1, revision: 1, version: 0, markdown: "A cell" },
      getPdfModel: { materialId },
      startPdfModel: { materialId },
      stopPdfModel: { materialId },
      startTranscript: { materialId },
      getTranscript: { materialId },
      saveTranscript: { materialId, version: 1 },
      discardTranscript: { materialId },
      recordReading: { materialId, place: 2 },
      markMaterialRead: { materialId },
      listRecentReading: { courseId },
      listReaders: { materialId },
      listStudentReading: { courseId },
      listMaterialReaders: { courseId },
      downloadMaterials: { courseId },
      getMaterialDocument: { materialId },
    },
    assignments: {
      createAssignment: { courseId, title: "More", pointsMax: 5, dueAt: null },
      updateAssignment: { assignmentId, version: 1, title: "Draw!" },
      listAssignments: { courseId },
      getAssignment: { assignmentId },
      submitAssignment: { assignmentId, uploadId: "any" },
      saveDraft: { assignmentId, text: "Cells.", version: 0 },
      addDraftFile: { assignmentId, uploadId: "any" },
      removeDraftFile: { assignmentId, fileId: "any" },
      downloadDraftFile: { assignmentId, fileId: "any" },
      submitDraft: { assignmentId, version: 0 },
      withdrawSubmission: { assignmentId, attempt: 1 },
      verifyReceipt: { receipt: "any" },
      getMySubmission: { assignmentId },
      getSubmittedAssignment: { assignmentId },
      downloadSubmission: { submissionId },
      gradeSubmission: { submissionId, points: 7, feedback: "Good.", version: 1 },
      releaseGrades: { assignmentId },
      getGrades: { courseId },
      setRubric: { assignmentId, version: 0, criteria: [] },
      copyRubric: { assignmentId: draftAssignmentId, fromAssignmentId: assignmentId, version: 0 },
      getRubric: { assignmentId },
      previewRubric: { assignmentId },
      applyRubric: { assignmentId, version: 2 },
      discardRubric: { assignmentId, version: 2 },
      agreeGrade: { submissionId, points: 7, version: 1 },
      chooseAttempt: { submissionId, attempt: null, version: 1 },
      getGradeHistory: { submissionId },
      hideGrades: { assignmentId, submissionIds: [submissionId], reason: "A mistake." },
      getGradeRelease: { assignmentId },
      updateGrading: { assignmentId, version: 0, regradeRequestDays: 7 },
      getGrading: { assignmentId },
      showNames: { assignmentId, reason: "All are graded." },
      openRegradeRequest: { submissionId: gradedSubmissionId, reason: "I see it differently." },
      answerRegradeRequest: { regradeRequestId, version: 1, outcome: "unchanged", answer: "It stays." },
      reopenRegradeRequest: { regradeRequestId, version: 1 },
      listDeductions: { activityId: gradedAssignmentId },
      addDeduction: { ...addDeduction, title: "Sign error" },
      previewDeduction: { deductionId, points: 1 },
      updateDeduction: { deductionId, version: 1, uses: 1, title: "No units", points: 1 },
      deleteDeduction: { deductionId, version: 1, uses: 1 },
      getGradingReport: { activityId: gradedAssignmentId },
      submitForStudent: { assignmentId, studentId: student.id, uploadId: "any", reason: "It came by email." },
      addFeedbackFile: { submissionId, uploadId: "any" },
      saveAnnotation: { ...annotation, annotationId: "0198c0de-0000-7000-8000-000000000002" },
      removeAnnotation: { submissionId: gradedSubmissionId, annotationId: annotation.annotationId },
      listAnnotations: { submissionId: gradedSubmissionId },
      removeFeedbackFile: { feedbackFileId },
      downloadFeedbackFile: { feedbackFileId },
      saveGradingComment: { text: "Name the weakest step." },
      listGradingComments: {},
      removeGradingComment: { commentId },
      listSubmissions: { assignmentId },
      getSubmission: { submissionId },
      claimSubmission: { assignmentId, submissionId },
      downloadSubmissions: { assignmentId },
      listObservedWork: { courseId, studentId: student.id },
      addAssignmentAttachment: { assignmentId, uploadId: "any" },
      addUnsentAttachment: { courseId, uploadId: "any" },
      replaceAssignmentAttachment: { attachmentId: sheetId, version: 1, uploadId: "any" },
      removeAssignmentAttachment: { attachmentId: sheetId, version: 1 },
      downloadAssignmentAttachment: { attachmentId: sheetId },
    },
    calendar: {
      getCalendar: { from: year2030, to: year2030 + 1, courseId },
      createEvent: { courseId, title: "Lecture", startsAt: year2030, endsAt: year2030 + 1 },
      updateEvent: { eventId, version: 1, title: "Exam" },
      removeEvent: { eventId },
      getFeed: {},
      openFeed: {},
      closeFeed: {},
      readFeed: { token: "any" },
    },
    forum: {
      createThread: { courseId, title: "How?", body: "How?" },
      listThreads: { courseId },
      getThread: { threadId },
      replyToThread: { threadId, body: "Because." },
      closeThread: { threadId },
      reopenThread: { threadId },
      followUpThread: { threadId, body: "And?" },
      askSameQuestion: { threadId },
      endorseReply: { replyId },
      editThread: { threadId, version: 1, body: "Why so?" },
      editReply: { replyId, version: 1, body: "Then!" },
      listRevisions: { threadId },
      setThreadVisibility: { threadId, visibility: "staff" },
      mergeThreads: { threadId, duplicateIds: [classThreadId] },
      unmergeThread: { threadId },
      announceAnswering: { threadId },
      addAttachment: { courseId, uploadId: "any" },
      getAttachment: { attachmentId },
      ...forum.threads,
    },
    moderation: forum.moderation,
    grades: {
      getGradebook: { courseId },
      unlockGrades: { courseId },
      listGradebookRows: { courseId },
      getStudentGrades: { courseId },
      updateGradingScheme: {
        ...{ courseId, version: 1, method: "points", missing: "zero", showsTotal: true },
        ...{ letters: [], categories: [] },
      },
      addGradeColumn: { courseId, title: "Taking part", pointsMax: 10 },
      updateGradeColumn: { courseId, columnId, counts: false },
      removeGradeColumn: { courseId, columnId },
      setGradeCells: {
        courseId,
        cells: [{ columnId, studentId: student.id, version: 1, points: 7, excused: false }],
      },
      listGradeChanges: { courseId, columnId, studentId: student.id },
      exportGradebook: { courseId },
      curveGradeColumn: { courseId, columnId, curve: { method: "add", amount: 1, isCapped: true } },
      overrideTotal: { courseId, studentId: student.id, letter: "I", reason: "Finishes in spring" },
      finalizeGrades: { courseId },
      checkFinalGrades: { courseId },
      getFinalGrades: { courseId },
      getFinalCalculation: { courseId, studentId: student.id },
      exportFinalGrades: { courseId },
      uploadGradeImport: { courseId, uploadId: "any" },
      getGradeImport: { importId: gradeImportId },
      listGradeImports: { courseId },
      listGradeImportCells: { importId: gradeImportId },
      resolveGradeConflicts: { importId: gradeImportId, choice: "here" },
      applyGradeImport: { importId: gradeImportId },
      cancelGradeImport: { importId: gradeImportId },
      getGradeImportReport: { importId: gradeImportId },
    },
    "ai-grading": await aiGradingInputs(kernel, instructor.token, { courseId, assignmentId, submissionId }),
    notifications: {
      listNotifications: {},
      countNotifications: {},
      markNotificationsRead: { notificationIds: [courseId] },
      getNotificationPreferences: {},
      updateNotificationPreferences: { version: 1, digestMinute: 60 },
      unsubscribe: { token: "any" },
      beginPushSubscription: {},
      subscribeToPush: { endpoint: "https://push.example/device", p256dh: "any", auth: "any" },
      unsubscribeFromPush: {},
    },
    observers: {
      createPairingCode: {},
      revokePairingCode: { pairingCodeId: pairingCode.pairingCodeId },
      redeemPairingCode: { code: "AAAAA-AAAAA" },
      linkObserver: { observerId: school.thirdStudent.id, studentId: student.id },
      endLink: { linkId: observerLinkId },
      getObservers: {},
      listObserved: {},
    },
    progress: {
      getToday: {},
      recordVisit: {},
      getCourseProgress: { courseId },
      listStudentProgress: { courseId },
      listObservedStudents: {},
      getObservedStudent: { studentId: student.id },
      ...(await interventionInputs(kernel, instructor.token, { courseId, studentId: student.id })),
    },
    recommendations: recommendationInputs(courseId),
    "language-models": {
      getSettings: {},
      findServers: {},
      testServer: { candidate: { kind: "search", url: "http://127.0.0.1:1", name: "searxng" } },
      setServer: { kind: "search", url: "http://127.0.0.1:1", name: "searxng" },
      removeServer: { kind: "chat" },
      updateRules: {},
      getUsage: {},
      listRequests: {},
      getCourseModel: { courseId },
      getTest: {},
      startTest: {},
      listServerModels: { url: "http://127.0.0.1:1" },
      listModels: {},
      pullModel: { name: "phi-3-mini" },
      deleteModel: { name: "phi-3-mini" },
      setAdapter: { uploadId: "none" },
      removeAdapter: {},
      reportDownload: { name: "x", sha256: "", machineId: "", machine: "", isReady: true, bytesDone: 0 },
      getConsent: {},
      setConsent: { consent: "school" },
      beginCall: { person: student.id, course: courseId, day: "2030-01-01", answers: 1, cost: 0 },
      settleCall: { person: student.id, course: courseId, day: "2030-01-01", answers: 0, cost: 1 },
    },
    search: {
      search: { text: "cell" },
      rebuildIndex: {},
      readPassages: { courseId, sourceId: materialId },
      findSimilar: { courseId, text: "Why are cells small?" },
      getCourseIndex: { courseId, kind: "material" },
      getIndexState: {},
    },
    system: {
      getRestore: {},
      getBackup: {},
      setNightlyBackups: { isOn: false },
      backUpNow: {},
      getCertificate: {},
      openSchool: {},
      checkFiles: {},
      activateMasterKey: {},
      listJobs: {},
      retryJob: { jobId: courseId },
      cancelJob: { jobId: courseId },
      listAuditEntries: {},
      exportAuditEntries: {},
    },
    access: {
      explainAccess: { personId: student.id, kind: "material", id: materialId },
      listAccess: { kind: "material", id: materialId },
      explainOperation: { personId: student.id, operation: "courses.getCourse", input: "{}" },
    },
    cluster: {
      getLeader: {},
      getCluster: {},
      createJoinToken: {},
      removeNode: { nodeId: "4f2a9c01d7e3" },
      transferLeadership: { nodeId: null },
      writeProbe: { key: "check", value: "1" },
      readProbe: { key: "check" },
      admitNode: {
        token: "any",
        certificateRequest: "any",
        name: "node-2",
        peerAddress: "192.0.2.7:7400",
        httpUrl: null,
        grpcAddress: null,
        schemaKnown: 1,
      },
      addNode: { nodeId: "4f2a9c01d7e3" },
      keepAuthority: { sealed: "any" },
    },
    tutor: {
      askLlm: question,
      stopAnswer: { courseId, stopKey: "first" },
      attachFile: { courseId, uploadId: "none" },
      rateAnswer: { turnId: turn.turnId, rating: "helpful" },
      listConversations: { courseId },
      getConversation: { conversationId: turn.conversationId },
      renameConversation: { conversationId: turn.conversationId, title: "Cells" },
      deleteConversation: { conversationId: turn.conversationId },
      storeTurn: {
        ...question,
        ...turn,
        isFirst: true,
        personId: student.id,
        byStudent: true,
        selection: "",
        chunks: "[]",
        sources: [],
        durationMs: 1,
      },
      noteHelp: { courseId, personId: student.id, problemId: courseId, partId: 1 },
      getTutorStatus: { courseId },
      getSchoolRules: {},
      updateSchoolRules: { version: 1 },
      getCourseRules: { courseId },
      updateCourseRules: { courseId, version: 1 },
      listWorkModes: { courseId },
      setWorkMode: { courseId, workId: assignmentId, mode: "hints" },
      createCourseAnswer: courseAnswer,
      updateCourseAnswer: { courseAnswerId, version: 1 },
      removeCourseAnswer: { courseAnswerId },
      getCourseAnswer: { courseAnswerId },
      getInsights: { courseId },
      listTopics: { courseId },
      listAskedQuestions: { courseId },
      exportRatings: { courseId },
      exportTrainingSet: {},
      answerSample: { question: "Why does ice float?", passage: "Ice is less dense than water." },
      measureModel: { courseId, questions: ["Why does ice float?"] },
      listCourseAnswers: { courseId },
    },
    lti: await ltiInputs(kernel, school, courseId),
    rosters: await rosterInputs(kernel, school, courseId),
    consent: await consentInputs(kernel, school, courseId),
    webhooks: await webhookInputs(kernel, school),
    reviews: await reviewInputs(kernel, school, courseId),
    scorm: await scormInputs(kernel, student, courseId),
    websites: websites.inputs,
    "course-import": await courseImportInputs(kernel, instructor, courseId),
    assistants: drafting.assistants,
    slides: { ...(await deckInputs(kernel, instructor, courseId)), ...drafting.slides },
    "question-bank": {
      ...(await generationInputs(kernel, instructor.token, { courseId, materialId })),
      ...drafting.bank,
      ...(await itemFileInputs(kernel, instructor, courseId)),
      ...(await bankInputs(kernel, instructor.token, courseId)),
    },
    sso: await ssoInputs(kernel, school),
    quizzes: await quizInputs(kernel, school, courseId),
    chat: chat.inputs,
    games: await gameInputs(kernel, school, courseId),
    activities: activityInputs({ courseId, activityId: assignmentId, studentId: student.id, extensionId }),
    surveys: await surveyInputs(kernel, school, courseId),
    "live-classes": await classInputs(kernel, school, courseId),
    practice: { ...(await practiceInputs(kernel, school, { courseId, materialId })), ...drafting.practice },
    problems: await problemInputs(kernel, school, { courseId, materialId }),
    autograders: await autograderInputs(kernel, school, courseId),
    "paper-exams": await paperExamInputs(kernel, school, courseId),
    skills: await skillInputs(kernel, school, { courseId, materialId }),
    // Last, because a student who turns off personalization stops the exports so far.
    predictions: await predictionInputs(kernel, school.admin.id),
  } satisfies Record<string, Record<string, JsonObject>>;

  const inputs: Record<string, () => JsonObject> = {};
  for (const [name, input] of Object.entries(identityInputs)) inputs[name] = () => input(school);
  for (const [slice, operations] of Object.entries(owned))
    for (const [name, input] of Object.entries(operations)) inputs[`${slice}.${name}`] = () => input;

  return {
    actors: {
      nobody: anonymous,
      admin: await actorOf(school.admin.token),
      teacher: await actorOf(instructor.token),
      assistant: await actorOf(assistant.token),
      student: await actorOf(student.token),
      classmate: await actorOf(otherStudent.token),
      observer: await actorOf(observer.token),
      "as student": await actorOf(studentScope),
      colleague: await actorOf(school.otherInstructor.token),
      outsider: await actorOf(school.thirdStudent.token),
    },
    people: {
      ...{ admin: school.admin, teacher: instructor, assistant, student, classmate: otherStudent, observer },
      ...{ double, colleague: school.otherInstructor, outsider: school.thirdStudent },
    },
    inputs,
    setCourseState: (operation) => make(operation, instructor, { courseId }),
    furtherRows: [
      ...chat.furtherRows,
      ...websites.furtherRows,
      {
        operation: "progress.getCourseProgress",
        about: "of the student",
        input: { courseId, studentId: student.id },
      },
      {
        operation: "grades.getStudentGrades",
        about: "of the student",
        input: { courseId, studentId: student.id },
      },
      ...["getObservers", "listObserved"].map((name) => ({
        operation: `observers.${name}`,
        about: "of the student",
        input: { personId: student.id },
      })),
      ...["getThread", "replyToThread", "closeThread", "followUpThread", "askSameQuestion"].map((name) => ({
        operation: `forum.${name}`,
        about: "the class sees it",
        input: { threadId: classThreadId, ...(/reply|follow/.test(name) ? { body: "So." } : {}) },
      })),
      ...["getAnnouncement", "updateAnnouncement", "removeAnnouncement", "listAnnouncementReaders"].map(
        (name) => ({
          operation: `courses.${name}`,
          about: "scheduled",
          input: { announcementId: scheduledId, ...(name === "updateAnnouncement" ? { version: 1 } : {}) },
        }),
      ),
      {
        operation: "courses.listAnnouncements",
        about: "scheduled",
        input: { courseId, list: "scheduled" },
      },
      { operation: "courses.removeModule", about: "a draft", input: { moduleId: draftModuleId } },
      { operation: "materials.getMaterial", about: "a draft", input: { materialId: draftMaterialId } },
      { operation: "materials.getCourseMaterial", about: "a draft", input: { materialId: draftMaterialId } },
      {
        operation: "assignments.getAssignment",
        about: "a draft",
        input: { assignmentId: draftAssignmentId },
      },
      {
        operation: "assignments.submitAssignment",
        about: "a draft",
        input: { assignmentId: draftAssignmentId, uploadId: "any" },
      },
    ],
  };
}

function course(code: string): JsonObject {
  return { code, term: "Autumn 2026", title: `The course ${code}`, summary: "" };
}
