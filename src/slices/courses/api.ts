/** What other slices and the composition root may use from courses. Everything else in this folder is private. */

export {
  belongs,
  type CourseAccess,
  decideResults,
  denyOutside,
  isLimited,
  manages,
  studies,
  takesPart,
  teaches,
} from "./access/course-access.ts";
export { courseRow, type FoundRow } from "./access/course-row.ts";
export {
  coursePolicy,
  decideInCourse,
  type InCourse,
  only,
  onlyMembers,
  onlyStaff,
  optionalCoursePolicy,
} from "./access/decide-in-course.ts";
export { loadAccessByCourse, loadCourseAccess } from "./access/load-course-access.ts";
export { type Assigned, everyoneElse, loadAssigned } from "./assign/assigned.ts";
export { type Dates, decideDates } from "./assign/dates.ts";
export { keepGroupWork } from "./assign/keep-work.ts";
export {
  assignedDeadlines,
  assignedStudents,
  notAssignedTo,
  onlyAssigned,
} from "./assign/look-ups.ts";
export {
  dropAssignTo,
  insertAssignTo,
  postponeClosing,
  saveAssignTo,
  splitByTime,
} from "./assign/save-assign-to.ts";
export { AssignTo, assignedDatesField } from "./assign/schema.ts";
export { loadCalendarDates, loadStaffDates } from "./assign/shown-dates.ts";
export { type ApprovedAnswer, approvedAnswers } from "./contributions/approved-answers.ts";
export {
  type CalendarQuestion,
  calendarDates,
  type DatedThing,
  dateKinds,
  dateMeanings,
} from "./contributions/calendar.ts";
export {
  type ActivityChange,
  activityPositions,
  type ContentsPosition,
  courseContents,
} from "./contributions/contents.ts";
export { copyChoice, groupSetUses } from "./contributions/course-setup.ts";
export {
  type CourseEvidence,
  type Evidence,
  type GradedCriterion,
  learningEvidence,
} from "./contributions/evidence.ts";
export {
  type Deciding,
  type GivenGrade,
  type GradableAnswer,
  type GradableTask,
  gradableWork,
  type TaskAddress,
} from "./contributions/gradable.ts";
export {
  type ColumnQuestion,
  type GradeStanding,
  gradebookFacts,
  type TotalsQuestion,
  type WorkRecord,
} from "./contributions/gradebook.ts";
export {
  type GradedWork,
  type GraderQuestion,
  type GradeSource,
  gradedWork,
  type ItemUse,
  markKey,
  type NewGrade,
  type NewGradesQuestion,
  type OpenWork,
  type StudentMark,
  taskFiles,
  type UseState,
  unmarked,
  type WaitingWork,
} from "./contributions/grades.ts";
export { launchable } from "./contributions/launchable.ts";
export { liveNow } from "./contributions/live-now.ts";
export {
  type NewsQuestion,
  type NewThing,
  news,
  type UnansweredQuestion,
  unansweredQuestions,
} from "./contributions/news.ts";
export {
  type DueDate,
  type NotificationKind,
  notification,
  type Occasion,
} from "./contributions/notifications.ts";
export { courseParts } from "./contributions/parts.ts";
export {
  emptyPortableItem,
  type ImportStep,
  type Inspection,
  type PortableItem,
  type PortableKind,
  type PortableKindName,
  portableContent,
  portableKindFor,
  portableKinds,
} from "./contributions/portable.ts";
export { type PracticeOffer, type PracticeWish, practiceOffers } from "./contributions/practice.ts";
export {
  courseReading,
  MaterialLock,
  type OwnReading,
  type ReaderQuestion,
  readingStates,
  type StartedQuestion,
  type StartedReading,
  type StudentReading,
} from "./contributions/reading.ts";
export { StudyMedium, studyItems } from "./contributions/study-items.ts";
export {
  pathField,
  type SeenSubject,
  type Subject,
  subjectKindField,
  type Viewing,
} from "./contributions/subject.ts";
export {
  type ClassQuestion,
  type CourseWork,
  dueWork,
  lastActive,
  type OwnWork,
  type PersonQuestion,
  type StudentWork,
  WorkState,
} from "./contributions/work.ts";
export { coursesArchivedBefore, trashExpiredCourse } from "./course/expired-courses.ts";
export { foldKey } from "./course/keys.ts";
export { courseLanguage, courseLanguagesAfter } from "./course/languages.ts";
export {
  archivedSince,
  courseIdByCode,
  courseName,
  courseNames,
  coursesOf,
  coursesTaughtBy,
  courseTimeZone,
  draftCourseIds,
  isLiveCourse,
  liveCourseIds,
} from "./course/look-ups.ts";
export {
  courseCopied,
  courseCreated,
  courseDeleted,
  courseStateChanged,
  courseUpdated,
  enrolmentEnded,
  enrolmentRoleChanged,
  enrolmentStarted,
  groupJoined,
  modulesShown,
  outlineChanged,
  sectionsChanged,
} from "./events.ts";
export { GroupName } from "./groups/group-schema.ts";
export {
  groupIn,
  groupNamesOf,
  groupSetById,
  groupsByIds,
  groupsOfPerson,
  groupsOfPersonAnywhere,
  groupsOfPersonByCourse,
  membersBySet,
  membersInCourse,
  membersOfGroup,
  membersOfGroups,
} from "./groups/groups-of-people.ts";
export { courseImageExporter, importCourseImages, portableImageAddress } from "./images/portable-images.ts";
export { syncedCourses, syncedEnrolments, syncedTerms } from "./imports/synced-records.ts";
export {
  type AttendedCourse,
  attendedCourses,
  coursesStudiedBy,
} from "./members/attended.ts";
export {
  audienceOfCourse,
  audienceOfPerson,
  audienceOfStaff,
} from "./members/audiences.ts";
export { type RunningCourse, runningCourses } from "./members/catalog.ts";
export { joinCourseAs, lowerRole } from "./members/enrolments.ts";
export {
  courseOffering,
  coursesTakenBy,
  enrolledPeopleAfter,
  type StudentEnrolment,
  studentEnrolments,
} from "./members/history.ts";
export {
  courseStaff,
  courseStudents,
  everEnrolledQuery,
  membersOfCourse,
} from "./members/people-of-course.ts";
export {
  enrolmentIn,
  joinedAt,
  roleOf,
  rolesIn,
  studentIdsOf,
  studentsByName,
  studentsQuery,
  studentsSince,
  studiesAtPresent,
} from "./members/students.ts";
export {
  hiddenModuleIds,
  moduleOf,
  outlineOf,
  shownModuleIds,
  studentsSeeModule,
} from "./outline/outline.ts";
export { belongsToCourse, managesCourse, teachesCourse } from "./policy.ts";
export {
  CourseName,
  CourseRole,
  codeField,
  codeLengthMax,
  courseIdField,
  dayField,
  idField,
  PersonName,
  staffRoles,
  termField,
  termLengthMax,
  titleField,
  versionField,
} from "./schema.ts";
export { sectionsText, sectionTexts } from "./sections/named-sections.ts";
export { denyWholeCourse } from "./sections/section-guard.ts";
export { sectionFilterField, sectionNameLengthMax } from "./sections/section-schema.ts";
export {
  isAmong,
  onlyAmong,
  sectionIdsByPerson,
  sectionsOf,
  visibleStudents,
} from "./sections/sections-of-people.ts";
export { requireStorage } from "./storage/storage.ts";
export { changedBy, nextVersion, requireVersion, type Versioned } from "./versions.ts";
export { instructorSettings } from "./work/assistant-limits.ts";
export { type ClosedBook, closedAmong, closedBooks } from "./work/closed-book.ts";
export {
  type Asking,
  type DeclaredWork,
  dueWorkOf,
  hiddenByModules,
  workInCourse,
  workInGradebook,
  workOpenTo,
  workSeenBy,
} from "./work/course-work.ts";
