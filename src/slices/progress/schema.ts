/** The API's types for progress, and all limits. */

import { z } from "zod";
import { news } from "#contributions/news.ts";
import { courseReading, MaterialLock, readingStates } from "#contributions/reading.ts";
import { pathField, subjectKindField } from "#contributions/subject.ts";
import { personField } from "#kernel/access/person-field.ts";
import { declaredKinds } from "#kernel/contributions/declared-kinds.ts";
import { activityKind, WorkState } from "#slices/activities/api.ts";
import { CourseName, PersonName } from "#slices/courses/api.ts";

export const studentIdField = personField("the student");

/** Items per list on the home page. */
export const dueMax = 60;
export const newsMax = 30;
export const recentMax = 3;
export const waitingMax = 20;

/** Students per page for an observer. Each takes a few queries. */
export const observedPageMax = 20;
/** How long a grade is new for observers. */
export const newGradesMs = 14 * 86_400_000;

/** How long a visit lasts. What was new at its start stays new, however often the page is opened. */
export const visitMs = 4 * 3_600_000;
/** Older things are never new, however long someone was away. */
export const newsMsMax = 30 * 86_400_000;
/** How far back to look on someone's first visit. */
export const firstNewsMs = 14 * 86_400_000;

export const DueBucket = z.enum(["overdue", "today", "week", "later", "undated"]).meta({
  id: "DueBucket",
  description:
    "When it's due in your time zone. `week` means within the six days after today, `undated` means no due date.",
});
export type DueBucket = z.output<typeof DueBucket>;

const instant = (what: string) => z.int().meta({ description: `${what}, in milliseconds UTC.` });
const CourseLabel = {
  courseId: z.string(),
  courseCode: z.string(),
};

export const DueItem = z
  .object({
    ...CourseLabel,
    assignmentId: z.string().meta({ description: "The id of the work. `kind` says what it is." }),
    title: z.string(),
    bucket: DueBucket,
    state: WorkState,
    isDone: z.boolean().meta({ description: "Whether you've submitted it." }),
    dueAt: instant("Your due date").nullable(),
    untilAt: instant("The closing date").nullable(),
    isOwnDate: z.boolean().meta({ description: "Whether you have an extension." }),
    isInPerson: z.boolean().meta({ description: "Whether it takes place on `dueAt`, outside Lyceum." }),
    timeZone: z.string().meta({ description: "The course's time zone." }),
    kind: subjectKindField,
    path: pathField,
  })
  .meta({ id: "DueItem" });
export type DueItem = z.output<typeof DueItem>;

export const NewsItem = z
  .object({
    ...CourseLabel,
    kind: declaredKinds((slices) => ["grade", ...news.of(slices).map(({ kind }) => kind)]),
    subjectId: z.string().meta({
      description: "The id of the thing that it's about.",
    }),
    title: z.string(),
    at: instant("When it was added"),
    path: pathField,
  })
  .meta({ id: "NewsItem" });
export type NewsItem = z.output<typeof NewsItem>;

export const OpenReading = z
  .object({
    ...CourseLabel,
    materialId: z.string(),
    title: z.string(),
    place: z
      .int()
      .nullable()
      .meta({ description: "Your place: the page, or the second of an audio or video file." }),
    pages: z.int().nullable().meta({ description: "The number of pages. Null if it has none." }),
    openedAt: instant("When you last opened it"),
  })
  .meta({ id: "OpenReading" });

export const WaitingGrading = z
  .object({
    ...CourseLabel,
    assignmentId: z.string().meta({ description: "The id of the work. `kind` says what it is." }),
    title: z.string(),
    toGrade: z.int().meta({ description: "The number of submissions to grade." }),
    toRelease: z.int().meta({
      description: "The number of grades that students can't see yet. 0 if you can't release them.",
    }),
    waitingSince: instant("How long the oldest one has been waiting"),
    kind: subjectKindField,
    path: pathField,
  })
  .meta({ id: "WaitingGrading" });

const WaitingRegradeRequests = z
  .object({
    ...CourseLabel,
    title: z.string().meta({ description: "The title of the assignment or quiz." }),
    count: z.int(),
    waitingSince: instant("How long the oldest one has been waiting"),
    path: pathField,
  })
  .meta({ id: "WaitingRegradeRequests" });

const WaitingCards = z
  .object({ ...CourseLabel, count: z.int(), path: pathField })
  .meta({ id: "WaitingCards" });

export const WaitingQuestion = z
  .object({
    ...CourseLabel,
    threadId: z.string(),
    title: z.string(),
    waitingSince: instant("How long it has been waiting"),
  })
  .meta({ id: "WaitingQuestion" });

const LiveItem = z.object({ ...CourseLabel, title: z.string(), path: pathField }).meta({ id: "LiveItem" });

export const Today = z
  .object({
    studies: z.boolean().meta({ description: "Whether you're a student in any course." }),
    teaches: z.boolean().meta({ description: "Whether you teach any course." }),
    timeZone: z.string().meta({ description: "Your time zone." }),
    now: instant("When today began in your time zone"),
    due: z.array(DueItem),
    news: z.array(NewsItem).meta({ description: "What is new since your last visit, latest first." }),
    newsSince: instant("When the period for news starts"),
    recordsVisit: z.boolean().meta({
      description: "Whether this is a new visit. If so, call `recordVisit`.",
    }),
    reading: z.array(OpenReading).meta({ description: "What you've been reading, latest first." }),
    regradeRequests: z
      .array(WaitingRegradeRequests)
      .meta({ description: "For people who teach: longest waiting first." }),
    grading: z.array(WaitingGrading).meta({ description: "For people who teach: longest waiting first." }),
    live: z.array(LiveItem).meta({ description: "What you can join right now, such as a live class." }),
    threads: z.array(WaitingQuestion).meta({ description: "For people who teach: longest waiting first." }),
    cards: z
      .array(WaitingCards)
      .meta({ description: "For people who teach: flashcards that students only get once you keep them." }),
  })
  .meta({ id: "Today" });

export const ProgressItem = z
  .object({
    kind: declaredKinds((slices) =>
      [...courseReading.of(slices), ...activityKind.of(slices)].map(({ about }) => about.kind),
    ),
    id: z.string(),
    title: z.string(),
    state: z.enum([...readingStates, ...WorkState.options]),
    isDone: z.boolean(),
    isCounted: z.boolean().meta({
      description:
        "Whether it counts toward the percentage. It doesn't if it's excused, over, or for other students.",
    }),
    locks: z.array(MaterialLock).meta({ description: "Why the student can't open it." }),
    dueAt: instant("The student's due date").nullable(),
    place: z
      .int()
      .nullable()
      .meta({ description: "The student's place: a page, or the second of an audio or video file." }),
    path: pathField,
  })
  .meta({ id: "ProgressItem" });
export type ProgressItem = z.output<typeof ProgressItem>;

export const ProgressModule = z
  .object({
    moduleId: z.string().nullable().meta({ description: "Null if it's not in a module." }),
    title: z.string(),
    heading: z.string().nullable().meta({ description: "The module's heading." }),
    items: z.array(ProgressItem),
  })
  .meta({ id: "ProgressModule" });

export const ProgressCount = z
  .object({
    read: z.int(),
    materials: z.int().meta({ description: "The number of materials that count." }),
    submitted: z.int(),
    assignments: z.int().meta({ description: "The number of assignments and other activities that count." }),
    percent: z.int().nullable().meta({
      description: "The percentage of items that are read or submitted. Null if nothing counts.",
    }),
  })
  .meta({ id: "ProgressCount" });
export type ProgressCount = z.output<typeof ProgressCount>;

export const NextStep = z
  .object({
    why: z.enum(["overdue", "due_soon", "go_on", "read", "submit"]),
    item: ProgressItem,
  })
  .meta({ id: "NextStep" });
export type NextStep = z.output<typeof NextStep>;

export const CourseProgress = z
  .object({
    course: CourseName,
    student: PersonName,
    timeZone: z.string().meta({ description: "The course's time zone." }),
    count: ProgressCount,
    next: NextStep.nullable().meta({ description: "Null if there is nothing to do now." }),
    modules: z.array(ProgressModule),
    unnamed: z.int().meta({
      description: "The number of assignments that are graded anonymously. Only the student can see them.",
    }),
  })
  .meta({ id: "CourseProgress" });

export const reasonsMax = 3;

export const HelpBand = z.enum(["high", "medium", "low", "unknown"]).meta({
  id: "HelpBand",
  description:
    "How likely a student is to need help. `unknown` without a forecast: nothing was due or graded, or they turned personalization off. Only for people who teach the course.",
});
export type HelpBand = z.output<typeof HelpBand>;

/** A reason why a student may need help. The API's name for this type dates from before there were bands. */
export const HelpReason = z
  .object({
    kind: z.enum([
      "missing",
      "inactive",
      "reading",
      "late",
      "low_grade",
      "falling_grades",
      "below_class",
      "no_submissions",
      "submits_last",
    ]),
    count: z.int().nullable().meta({
      description:
        "For `missing` and `late`, the number of assignments. For `inactive`, the days since the last activity, or null for never. For `reading`, the number of materials read. For `low_grade`, the total, and for `falling_grades`, the mean of the last two grades, and for `below_class`, the mean of all grades, in percent. For `no_submissions`, the days since the last one.",
    }),
    of: z.int().nullable().meta({
      description:
        "For `missing`, the number of assignments that were due. For `reading`, the number of materials that at least half the class has read. For `low_grade`, the percentage that is expected. For `falling_grades`, the mean of the earlier grades. For `below_class`, the class's mean in the same work.",
    }),
  })
  .meta({ id: "BehindReason" });
export type HelpReason = z.output<typeof HelpReason>;

export const StudentProgress = z
  .object({
    student: PersonName,
    count: ProgressCount,
    late: z.int(),
    missing: z
      .int()
      .meta({ description: "The number of assignments that are past their due date and not submitted." }),
    lastActiveAt: instant(
      "When they last opened, submitted, practiced, attended or asked something",
    ).nullable(),
    totalPercent: z.number().nullable().meta({ description: "As in the gradebook. Null if nothing counts." }),
    reasons: z.array(HelpReason).meta({
      description: `Why they may need help: up to ${reasonsMax} things that they can change, the most important first.`,
    }),
    band: HelpBand,
  })
  .meta({ id: "StudentProgress" });
export type StudentProgress = z.output<typeof StudentProgress>;

export const ProgressFilter = z.enum(["all", "behind", "missing", "inactive"]).meta({
  id: "ProgressFilter",
  description: "Which students to return. `behind` means students who may need help.",
});
export type ProgressFilter = z.output<typeof ProgressFilter>;

export const ProgressSort = z
  .enum(["behind", "name", "read", "submitted", "missing", "late", "active", "total"])
  .meta({ id: "ProgressSort", description: "Most urgent first, or by name." });
export type ProgressSort = z.output<typeof ProgressSort>;

export const ObservedStudent = z
  .object({
    linkId: z.string(),
    student: PersonName,
    courses: z.int().meta({ description: "The number of the student's current courses." }),
    due: z.int().meta({ description: "What is due today or within six days and not submitted." }),
    overdue: z.int().meta({ description: "What is past its due date and not submitted." }),
    newGrades: z.int().meta({ description: "Grades released in the last two weeks." }),
  })
  .meta({ id: "ObservedStudent" });

export const ObservedCourse = z
  .object({ courseId: z.string(), code: z.string(), title: z.string(), isArchived: z.boolean() })
  .meta({ id: "ObservedCourse" });

export const ObservedStudentNow = z
  .object({
    student: PersonName,
    timeZone: z.string().meta({ description: "Your time zone." }),
    courses: z.array(ObservedCourse).meta({ description: "The student's courses." }),
    due: z.array(DueItem).meta({ description: "Most urgent first." }),
    newGrades: z
      .array(NewsItem)
      .meta({ description: "Grades released in the last two weeks, latest first." }),
  })
  .meta({ id: "ObservedStudentNow" });
