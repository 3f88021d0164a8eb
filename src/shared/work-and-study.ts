/**
 * What each kind of work or study takes part in. Contribution points are optional, so a new kind could miss one without
 * anyone noticing. `test/architecture/work-and-study.test.ts` compares every cell with what the slices contribute.
 */

/** `yes`, or a sentence that says why not. */
type Cell = "yes" | `${string}.`;

export interface Coverage {
  /** The slice that owns it. */
  readonly slice: string;
  /** Whether Lyceum's own export has it. Instructors read these reasons on the export page, and in the guide. */
  readonly export: Cell;
  /** Whether a copy of the course has it. */
  readonly copy: Cell;
  /** Whether doing it counts as being active in the course. */
  readonly activity: Cell;
  /** Whether search or the tutor finds it. */
  readonly search: Cell;
  /** Whether some notification is about it. Reminders of due dates, which all work has, don't count. */
  readonly notifications: Cell;
  /** Whether webhooks get some event about it. */
  readonly webhooks: Cell;
}

/** For a feature that is simply missing, not left out on purpose. */
const notYet = "No one has added this yet.";
const onlyColumn = "It's only a column of the gradebook.";
const onlyForStaff = "Only staff see it, until they publish it as a material.";
const ownPace = "Students do it when they like, and Study suggests what is next.";

const all = {
  export: "yes",
  copy: "yes",
  activity: "yes",
  search: "yes",
  notifications: "yes",
  webhooks: "yes",
} as const;

/** By the name of the kind. */
export const workAndStudy = {
  assignment: { ...all, slice: "assignments" },
  quiz: { ...all, slice: "quizzes" },
  review_round: { ...all, slice: "reviews", search: "It's found through its assignment.", webhooks: notYet },
  survey: {
    ...all,
    slice: "surveys",
    activity: "Responses have no time, because it could reveal who wrote an anonymous one.",
    search: notYet,
    webhooks: notYet,
  },
  game: {
    ...all,
    slice: "games",
    copy: "A game is played once. Its questions are copied.",
    webhooks: notYet,
  },
  paper_exam: {
    ...all,
    slice: "paper-exams",
    activity: "Staff scan the papers, so Lyceum doesn't know when a student wrote one.",
  },
  handwritten_homework: { ...all, slice: "paper-exams" },
  scorm_package: { ...all, slice: "scorm", search: notYet, notifications: notYet, webhooks: notYet },
  tool_link: {
    ...all,
    slice: "lti",
    activity: "Students work in the tool. Only the grades that it sends have a time.",
    search: notYet,
    notifications: notYet,
    webhooks: notYet,
  },
  tool_grade: { ...all, slice: "lti", search: onlyColumn, notifications: notYet, webhooks: notYet },
  grade_column: { ...all, slice: "grades", activity: onlyColumn, search: onlyColumn, notifications: notYet },
  attendance: {
    ...all,
    slice: "live-classes",
    search: onlyColumn,
    notifications: onlyColumn,
    webhooks: notYet,
  },

  material: { ...all, slice: "materials" },
  web_page: {
    ...all,
    slice: "websites",
    activity: "Lyceum doesn't record who reads one.",
    notifications: notYet,
  },
  deck: { ...all, slice: "slides", activity: onlyForStaff, search: onlyForStaff, webhooks: notYet },
  problem: {
    ...all,
    slice: "problems",
    search: "Sheets have their solutions, so they stay out of the index.",
    notifications: ownPace,
    webhooks: notYet,
  },
  practice_round: {
    ...all,
    slice: "practice",
    search: "Its questions come from the question bank and the materials.",
    notifications: ownPace,
    webhooks: notYet,
  },
  flashcard: {
    ...all,
    slice: "practice",
    activity: "A student's reviews are private, even from instructors.",
    notifications: ownPace,
    webhooks: "A student's reviews are private, even from admins.",
  },
  live_class: { ...all, slice: "live-classes", webhooks: notYet },
  thread: { ...all, slice: "forum", webhooks: notYet },
  tutor_conversation: {
    slice: "tutor",
    export: "Conversations with the tutor, because they belong to the students.",
    copy: "It belongs to the student.",
    activity: "It's private, even from instructors.",
    search: "It's private, so it stays out of the index.",
    notifications: "The tutor answers right away.",
    webhooks: "It's private, even from admins.",
  },
} as const satisfies Readonly<Record<string, Coverage>>;

/** What an export leaves out of kinds that it has. Instructors read these too. */
const partlyExported = {
  live_class_notes:
    "The notes of live classes, because they quote students, and links to meetings, because students still have them.",
  archived_question:
    "Archived questions, and games that ask one. A quiz that asks one arrives as a draft without it.",
  unknown_tool: "Links to external tools that the other school hasn't registered.",
  chosen_people:
    "Who grades what, who is in a section or group, and which students work is assigned to. Announcements, live classes and ungraded discussions for named students are left out whole.",
  staff_discussion: "The files and polls of discussions that only staff can see.",
  grading_notes: "Your notes and reference answers for grading with AI.",
  assistants:
    "Whatever only instructors can copy, if a teaching assistant exports the course. That file only has modules, materials, assignments, questions, quizzes, discussions and tools, all as drafts.",
  course_settings:
    "The course's title, description, time zone, language and place in the catalog. The course that you import into keeps its own.",
} as const;

type Kinds = typeof workAndStudy;
type Unexported = { [Kind in keyof Kinds]: Kinds[Kind]["export"] extends "yes" ? never : Kind }[keyof Kinds];

/** The notice of an export: what it leaves out, each with the name under which the app translates it. */
export const leftOutOfExport = [
  ...Object.entries(partlyExported),
  ...Object.entries(workAndStudy).flatMap(([kind, row]) =>
    row.export === "yes" ? [] : [[kind, row.export] as const],
  ),
] as readonly (readonly [name: Unexported | keyof typeof partlyExported, sentence: string])[];
