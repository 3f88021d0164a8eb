/** The API's types for courses, and all limits. */

import { z } from "zod";
import { dayMs, minuteMs } from "#base/time-units.ts";
import { copyChoicesOf } from "#contributions/course-setup.ts";
import { CourseRole } from "#contributions/membership.ts";
import { declaredKinds, kindsMax } from "#kernel/contributions/declared-kinds.ts";
import { languageField } from "#kernel/declare/language-field.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { jobField } from "#kernel/jobs/progress.ts";

export const codeLengthMax = 32;
export const termLengthMax = 40;
export const titleLengthMax = 200;
export const summaryLengthMax = 4_000;
/** Length of a search in a list of members. */
export const searchLengthMax = 200;
/** Active enrollments per course. */
export const enrollmentsMax = 5_000;
/** How long a course in the trash can be restored. */
export const trashMsMax = 30 * dayMs;
/** How far a copy can move dates: about ten years. */
const shiftDaysMax = 3_660;
/** Copies that one person can have in progress. */
export const copiesOpenMax = 10;
/** Dates shown in a preview. */
export const datesShownMax = 1_000;
/** Copies that take longer than this are canceled. */
export const copyMsMax = dayMs;
/** How long we keep the record of a finished copy. */
export const copyRecordsMsMax = 30 * dayMs;
/** Terms per school. */
export const termsMax = 200;
/** Courses that one command can move to a renamed term. */
export const renamedCoursesMax = 400;
/** The default storage limit of a course: 20 GB. */
export const courseBytesDefault = 20_000_000_000;
/** The highest storage limit: a petabyte. */
const courseBytesMax = 1_000_000_000_000_000;
/** Headings per course. */
export const headingsMax = 100;
/** Modules per course, including removed ones. */
export const modulesMax = 400;
/** Wrong join codes per person within `joinAttemptsWindowMs`. */
export const joinAttemptsMax = 20;
export const joinAttemptsWindowMs = 10 * minuteMs;

/** The roles that teach. */
export const staffRoles: readonly CourseRole[] = ["instructor", "teaching_assistant"];

/** How someone joined. */
export const EnrollmentOrigin = z
  .enum(["creator", "join_code", "instructor", "admin", "link", "import", "catalog", "lti"])
  .meta({ id: "EnrollmentOrigin" });
export type EnrollmentOrigin = z.output<typeof EnrollmentOrigin>;

export const idField = (what: string) =>
  z
    .string()
    .min(1)
    .max(64)
    .meta({ description: `The id of ${what}.` });
export const courseIdField = idField("the course");
export const headingIdField = idField("the heading");
export const moduleIdField = idField("the module");
export const versionField = (what: string) =>
  z
    .int()
    .min(1)
    .meta({
      description: `The version of ${what} that you last read. The request fails if it has changed since.`,
    });

export const codeField = lineField(codeLengthMax, "The course code, unique in its term, such as ASTRO-101.");
export const termField = lineField(termLengthMax, "The name of the term, such as Autumn 2026.");
export const titleField = lineField(titleLengthMax, "The course title.");
export const summaryField = z
  .string()
  .max(summaryLengthMax)
  .meta({ description: "What the course is about, in plain text or Markdown." });

export const headingTitleField = lineField(titleLengthMax, "The heading, in one line.");
export const moduleTitleField = lineField(titleLengthMax, "The title of the module, such as Week 1: Light.");
export const publishedField = z.boolean().meta({ description: "Whether students and observers can see it." });

const OutlineState = z.enum(["draft", "published"]).meta({ id: "OutlineState" });

const moduleShape = {
  moduleId: z.string(),
  courseId: z.string(),
  headingId: z.string().nullable().meta({ description: "The module's heading. Null for none." }),
  title: z.string(),
  summary: z.string(),
  state: OutlineState,
  version: z.int(),
  removedAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null unless it was removed." }),
};
export const CourseModule = z.object(moduleShape).meta({ id: "CourseModule" });
export type CourseModule = z.output<typeof CourseModule>;

const headingShape = {
  headingId: z.string(),
  courseId: z.string(),
  title: z.string(),
  state: OutlineState,
  version: z.int(),
};
export const CourseHeading = z.object(headingShape).meta({ id: "CourseHeading" });
export type CourseHeading = z.output<typeof CourseHeading>;

export const CourseOutline = z
  .object({
    courseId: z.string(),
    modules: z.array(CourseModule).meta({ description: "Modules without a heading. They come first." }),
    headings: z.array(
      z.object({ ...headingShape, modules: z.array(CourseModule) }).meta({ id: "CourseOutlineHeading" }),
    ),
  })
  .meta({ id: "CourseOutline" });
export type CourseOutline = z.output<typeof CourseOutline>;

/** The state of a course: visible to instructors only, visible to everyone in it, or read-only. */
export const CourseState = z.enum(["draft", "published", "archived"]).meta({ id: "CourseState" });
export type CourseState = z.output<typeof CourseState>;

const copyStates = ["waiting", "running", "done", "failed"] as const;
export const CopyState = z.enum(copyStates).meta({ id: "CopyState" });
export type CopyState = z.output<typeof CopyState>;

export const Course = z
  .object({
    courseId: z.string(),
    code: z.string(),
    term: z.string(),
    title: z.string(),
    summary: z.string(),
    myRole: CourseRole.nullable().meta({
      description: "Your role in this course for this session. Null for admins who aren't enrolled.",
    }),
    mayTeach: z.boolean().meta({ description: "Whether you can add materials, grade and answer questions." }),
    mayManage: z.boolean().meta({ description: "Whether you can change the course and its members." }),
    hasSections: z
      .boolean()
      .optional()
      .meta({ description: "Only `getCourse` sets it, for people who teach a course with sections." }),
    isLimited: z
      .boolean()
      .optional()
      .meta({ description: "Only `getCourse` sets it, for assistants who are limited to their sections." }),
    ownActivityIds: z.array(z.string()).optional().meta({
      description: "With `isLimited`: the activities that are only for your sections, which you can change.",
    }),
    joinCode: z.string().nullable().meta({
      description:
        "The code that students use to join. Null if it's turned off or you don't manage the course.",
    }),
    version: z.int(),
    createdAt: z.int().meta({ description: "Milliseconds UTC." }),
    updatedAt: z.int().meta({ description: "Milliseconds UTC." }),
    timeZone: z.string().meta({ description: "The course's time zone, such as Europe/Vienna." }),
    language: languageField.meta({ description: "The language of the course's content." }),
    state: CourseState.meta({
      description: "Only the people who teach a draft can see it. An archived course can't be changed.",
    }),
  })
  .meta({ id: "Course" });
export type Course = z.output<typeof Course>;

/** A course, as other types refer to it. */
export const CourseName = z
  .object({ courseId: z.string(), code: z.string(), term: z.string(), title: z.string() })
  .meta({ id: "CourseName" });
export type CourseName = z.output<typeof CourseName>;

const CopyChoice = declaredKinds((slices) => copyChoicesOf(slices).map(({ name }) => name)).meta({
  id: "CopyChoice",
});

/** The source and options of a copy, for its preview and itself. */
export const copyFields = {
  courseId: courseIdField,
  shiftDays: z
    .int()
    .min(-shiftDaysMax)
    .max(shiftDaysMax)
    .default(0)
    .meta({ description: "The number of days to move every date by, in the course's time zone." }),
  keepWeekdays: z
    .boolean()
    .default(true)
    .meta({ description: "Rounds to whole weeks, so that a Friday stays a Friday." }),
  choices: z.array(CopyChoice).max(kindsMax).optional().meta({
    description:
      "What to copy. Default: the outline and contents, without announcements. People and their work are never copied.",
  }),
};

/** Notes per copy. */
export const copyNotesMax = 200;
const copyNotesField = z
  .array(
    z
      .object({
        kind: declaredKinds((slices) => copyChoicesOf(slices).flatMap(({ notes = [] }) => notes)).meta({
          id: "CopyNoteKind",
        }),
        title: z.string().meta({ description: "What the note is about." }),
      })
      .meta({ id: "CopyNote" }),
  )
  .meta({
    description: `Differences between the copy and the original, such as groups without members. Lists the first ${copyNotesMax}.`,
  });

export const CourseCopy = z
  .object({
    copyId: z.string(),
    source: CourseName.nullable().meta({ description: "Null if the course was permanently deleted." }),
    course: CourseName.nullable().meta({ description: "The new course. Null if it couldn't be created." }),
    choices: z.array(CopyChoice),
    shiftDays: z.int(),
    state: CopyState,
    done: z.int().meta({ description: "The number of items copied so far." }),
    total: z
      .int()
      .nullable()
      .meta({ description: "The total number of items. Null until they are counted." }),
    reason: serverText.nullable().meta({ description: "Why it failed. Otherwise null." }),
    askedAt: z.int().meta({ description: "Milliseconds UTC." }),
    endedAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null until it's done." }),
    notes: copyNotesField,
    job: jobField,
  })
  .meta({ id: "CourseCopy" });
export type CourseCopy = z.output<typeof CourseCopy>;

export const CourseCopyPreview = z
  .object({
    timeZone: z.string(),
    shiftDays: z
      .int()
      .meta({ description: "The number of days that dates would move, after rounding to weeks." }),
    counts: z.array(z.object({ choice: CopyChoice, items: z.int() }).meta({ id: "CopyCount" })),
    dates: z.array(
      z
        .object({
          title: z.string().meta({ description: "The item that the date belongs to." }),
          field: z.string().meta({ description: "The name of the date, such as due_at." }),
          at: z.int().meta({ description: "The current date, in milliseconds UTC." }),
          newAt: z.int().meta({ description: "The new date." }),
        })
        .meta({ id: "CopiedDate" }),
    ),
    datesTotal: z
      .int()
      .meta({ description: `The number of all dates. The first ${datesShownMax} are returned.` }),
    notes: copyNotesField,
  })
  .meta({ id: "CourseCopyPreview" });

/** A day in a term's dates. */
export const dayField = (what: string) =>
  z.iso.date("Enter a date such as 2026-09-01.").meta({ description: `${what}, such as 2026-09-01.` });

export const bytesMaxField = z.int().min(0).max(courseBytesMax);

export const Term = z
  .object({
    termId: z.string(),
    name: z.string(),
    firstDay: z.string(),
    lastDay: z.string(),
    isCurrent: z.boolean(),
    courses: z.int().meta({ description: "The number of courses in this term." }),
    version: z.int(),
  })
  .meta({ id: "Term" });
export type Term = z.output<typeof Term>;

export const UnlistedTerm = z.object({ name: z.string(), courses: z.int() }).meta({ id: "UnlistedTerm" });

export const CourseStorage = z
  .object({
    courseId: z.string(),
    bytes: z
      .int()
      .meta({ description: "Files added by the people who teach the course. The limit applies to these." }),
    submittedBytes: z
      .int()
      .meta({ description: "Files submitted by students. They don't count toward the limit." }),
    bytesMax: z.int(),
    bytesLeft: z.int(),
    isOwnLimit: z.boolean().meta({ description: "Whether the course has its own limit." }),
  })
  .meta({ id: "CourseStorage" });
export type CourseStorage = z.output<typeof CourseStorage>;

export const CourseStorageEntry = z
  .object({ course: CourseName, isInTrash: z.boolean(), storage: CourseStorage })
  .meta({ id: "CourseStorageEntry" });

export const TrashedCourse = z
  .object({
    courseId: z.string(),
    code: z.string(),
    term: z.string(),
    title: z.string(),
    trashedAt: z.int().meta({ description: "Milliseconds UTC." }),
    trashedBy: z.string().meta({ description: "The name of the person who deleted it." }),
    deletedAt: z.int().meta({ description: "When it will be permanently deleted, in milliseconds UTC." }),
  })
  .meta({ id: "TrashedCourse" });

/** A person, as people in a course see each other. */
export const PersonName = z.object({ personId: z.string(), name: z.string() }).meta({ id: "PersonName" });
export type PersonName = z.output<typeof PersonName>;

export const Enrollment = z
  .object({
    enrollmentId: z.string(),
    courseId: z.string(),
    personId: z.string(),
    name: z.string(),
    sortName: z.string().meta({ description: "The name in the school's records." }),
    email: z.string(),
    role: CourseRole,
    sectionIds: z.array(z.string()),
    isLimited: z
      .boolean()
      .meta({ description: "Whether this teaching assistant only sees their own sections." }),
    origin: EnrollmentOrigin,
    originLabel: z.string().nullable().meta({
      description: "The label of the link, or the name of the imported file. Otherwise null.",
    }),
    active: z.boolean().meta({ description: "Whether the person's account is active." }),
    hasJoined: z.boolean().meta({ description: "Whether the person has ever signed in." }),
    since: z.int().meta({ description: "Milliseconds UTC." }),
    endedAt: z.int().nullable().meta({
      description: "Milliseconds UTC. Null while the enrollment is active. The person's work is kept.",
    }),
  })
  .meta({ id: "Enrollment" });
export type Enrollment = z.output<typeof Enrollment>;
